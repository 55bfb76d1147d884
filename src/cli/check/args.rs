//! The flags of `ackward check`.

use std::path::PathBuf;

use clap::{
    Args, ValueHint,
    builder::{PossibleValuesParser, TypedValueParser},
};

use super::{BaselineArgs, BrokerArgs, FixArgs, FormatSpec};
use crate::{
    cli::reading::ReadingArgs,
    kafka::DeliveryGuarantee,
    workspace::project::{FailOn, parse_guarantee},
};

#[derive(Args, Debug, Default)]
#[allow(clippy::struct_excessive_bools, reason = "independent flags")]
pub struct CheckArgs {
    #[command(flatten)]
    #[allow(missing_docs, reason = "a doc comment would become the help text")]
    pub reading: ReadingArgs,

    /// Run helm and kustomize, and read each values file and overlay as an environment
    #[arg(long)]
    pub(crate) render: bool,

    #[command(flatten)]
    #[allow(missing_docs, reason = "a doc comment would become the help text")]
    pub comparison: BaselineArgs,

    /// text, concise, json, sarif, github, gitlab, junit, checkstyle, rdjson or markdown; FORMAT=FILE writes it to
    /// a file; can be repeated
    #[arg(long, value_name = "FORMAT[=FILE]", help_heading = "Output")]
    pub format: Vec<FormatSpec>,

    /// Write the report to this file
    #[arg(short, long, value_name = "FILE", value_hint = ValueHint::FilePath, help_heading = "Output")]
    pub output: Option<PathBuf>,

    /// Exit with 1 if a finding is at least this severe: error, warning (the default), info or never
    #[arg(long, value_name = "SEVERITY", value_parser = fail_on_parser(), hide_possible_values = true)]
    #[arg(help_heading = "Output")]
    pub fail_on: Option<FailOn>,

    /// Report each file or client that could not be checked as an error
    #[arg(long, help_heading = "Output")]
    pub fail_on_unchecked: bool,

    /// Show the number of findings per rule instead of the findings
    #[arg(long, help_heading = "Output", hide_short_help = true)]
    pub statistics: bool,

    /// Show infos in the text output of a directory, instead of counting them
    #[arg(long, help_heading = "Output")]
    pub show_info: bool,

    /// List the findings that comments and baselines accept, in text, concise, Markdown and JSON
    #[arg(long, help_heading = "Output", hide_short_help = true)]
    pub show_suppressed: bool,

    /// Write SARIF for GitHub code scanning: no suppressed findings, and at most 5,000 results
    #[arg(long, help_heading = "Output", hide_short_help = true)]
    pub code_scanning: bool,

    /// Hide notes and the verdict
    #[arg(short, long, help_heading = "Output")]
    pub quiet: bool,

    /// Show where each release comes from, everything that was not checked, and infos
    #[arg(short, long, conflicts_with = "quiet", help_heading = "Output")]
    pub(crate) verbose: bool,

    /// Require these guarantees: acks-all, idempotent, ordered, transactional, read-committed, manual-commit
    #[arg(long, value_name = "NAME", value_delimiter = ',', value_parser = parse_guarantee)]
    #[arg(help_heading = "Rules")]
    pub(crate) require: Vec<DeliveryGuarantee>,

    /// Let --require accept what the files say, although Vault or a Secret could override it
    #[arg(long, requires = "require", help_heading = "Rules")]
    pub(crate) as_written: bool,

    /// Run only these rules or groups, such as group:security
    #[arg(long, value_name = "RULE", value_delimiter = ',', help_heading = "Rules")]
    pub select: Vec<String>,

    /// Disable these rules or groups
    #[arg(long, value_name = "RULE", value_delimiter = ',', help_heading = "Rules")]
    pub ignore: Vec<String>,

    /// Also run preview rules, which may still change
    #[arg(long, help_heading = "Rules", hide_short_help = true)]
    pub preview: bool,

    #[command(flatten)]
    #[allow(missing_docs, reason = "a doc comment would become the help text")]
    pub broker: BrokerArgs,

    #[command(flatten)]
    #[allow(missing_docs, reason = "a doc comment would become the help text")]
    pub fixes: FixArgs,

    /// Show the options that apply to a file and where each is set, without checking it
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, help_heading = "Project", hide_short_help = true)]
    pub show_settings: Option<PathBuf>,
}

fn fail_on_parser() -> impl TypedValueParser<Value = FailOn> {
    PossibleValuesParser::new(FailOn::ALL.map(FailOn::name))
        .map(|name| FailOn::ALL.into_iter().find(|fail_on| fail_on.name() == name).unwrap_or_default())
}
