//! The arguments of `ackward explain`.

use clap::Args;

use crate::cli::{check::BrokerArgs, reading::ReadingArgs, report_file::OutputArgs, txn_window::InputArgs};

#[derive(Args, Clone, Debug)]
#[command(mut_arg("paths", |paths| paths.help("Files or directories from which to answer first")))]
// The window's inputs apply only to the topic `exactly-once`.
#[command(mut_args(|arg| if arg.get_help_heading() == Some("Inputs") { arg.hide_short_help(true) } else { arg }))]
pub struct ExplainArgs {
    /// An exception, error code, message, file of errors (- reads standard input), question in quotes, rule,
    /// setting, guarantee or directory, or a topic: acks, errors, exactly-once, flink, guarantees, idempotence,
    /// metrics, ordering, terms, transactions, window (with the critical commit interval)
    #[arg(value_name = "WHAT", allow_negative_numbers = true)]
    pub(super) what: String,

    #[command(flatten)]
    pub(crate) reading: ReadingArgs,

    #[command(flatten)]
    pub(crate) broker: BrokerArgs,

    #[command(flatten)]
    pub(super) window: InputArgs,

    /// Print the general text even if the files show a cause
    #[arg(short, long, help_heading = "Output")]
    pub(super) verbose: bool,

    #[command(flatten)]
    pub(super) output: OutputArgs,
}
