//! `ackward schema`: prints the JSON schema of an input or output format.

use clap::ValueEnum;
use schemars::{Schema, schema_for};

use super::{CliError, Status, Terminal};
use crate::{
    analysis::rule::file_format::RuleFile,
    engine::simulate::Simulation,
    render::{
        check::CheckJson, effective::EffectiveJson, guarantees::GuaranteesJson, txn_window,
        upgrade::UpgradeJson, write_json,
    },
    workspace::project::Config,
};

/// The formats that have a JSON schema.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum SchemaOf {
    /// The JSON of `ackward check`
    Check,
    /// The JSON of `ackward effective`
    Effective,
    /// The JSON of `ackward guarantees`
    Guarantees,
    /// The JSON of `ackward upgrade`
    Upgrade,
    /// The JSON of `ackward txn-window`
    TxnWindow,
    /// The JSON of `ackward simulate`
    Simulate,
    /// A rule file
    Rule,
    /// ackward.toml
    Config,
}

impl SchemaOf {
    fn schema(self) -> Schema {
        match self {
            Self::Check => schema_for!(CheckJson),
            Self::Effective => schema_for!(EffectiveJson),
            Self::Guarantees => schema_for!(GuaranteesJson<'_>),
            Self::Upgrade => schema_for!(UpgradeJson),
            Self::TxnWindow => txn_window::json::schema(),
            Self::Simulate => schema_for!(Simulation),
            Self::Rule => schema_for!(RuleFile),
            Self::Config => Config::schema(),
        }
    }
}

/// Prints the selected schema.
pub(super) fn run(of: SchemaOf, terminal: &mut Terminal) -> Result<Status, CliError> {
    write_json(&of.schema(), terminal.out())?;
    Ok(Status::Clean)
}
