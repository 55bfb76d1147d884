//! The broker options: `--broker`, `--broker-set` and `--broker-version`.

use std::path::PathBuf;

use clap::{Args, ValueHint};

use crate::{
    cli::{
        CliError,
        reading::{ReadingArgs, is_stdin, read_stdin},
    },
    engine::request::brokers::Brokers,
};

// Options that describe the brokers.
#[derive(Args, Clone, Debug, Default)]
#[command(next_help_heading = "Brokers")]
pub struct BrokerArgs {
    /// Broker configuration; - reads the output of kafka-configs.sh --describe --all from standard input
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub broker: Option<PathBuf>,

    /// A broker setting; can be repeated
    #[arg(long, value_name = "KEY=VALUE", value_parser = parse_assignment)]
    pub broker_set: Vec<(String, String)>,

    /// The broker release, whose defaults then apply
    #[arg(long, value_name = "VERSION")]
    pub broker_version: Option<String>,
}

impl BrokerArgs {
    /// Converts the options to `Brokers`, reading standard input for `--broker -`. Fails if standard input is
    /// also a file to check.
    pub fn read(&self, files: &ReadingArgs) -> Result<Brokers, CliError> {
        let Self { broker, broker_set, broker_version } = self.clone();
        let (given, file) = match broker {
            Some(path) if is_stdin(&path) && files.reads_stdin() => return Err(CliError::StdinTwice),
            Some(path) if is_stdin(&path) => (Some(read_stdin(None)?), None),
            file => (None, file),
        };
        Ok(Brokers { given, file, settings: broker_set, version: broker_version })
    }
}

fn parse_assignment(text: &str) -> Result<(String, String), String> {
    let (key, value) =
        text.split_once('=').ok_or_else(|| format!("`{text}` has no `=`; expected KEY=VALUE"))?;
    if key.trim().is_empty() {
        Err(format!("`{text}` has no key; expected KEY=VALUE"))
    } else {
        Ok((key.trim().into(), value.into()))
    }
}
