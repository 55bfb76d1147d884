//! The arguments of `ackward explain`.

use clap::Args;

use crate::cli::{check::BrokerArgs, reading::ReadingArgs, txn_window::InputArgs};

#[derive(Args, Debug)]
#[command(mut_arg("paths", |paths| paths.help("Files or directories in which to look for the cause of the error")))]
pub struct ExplainArgs {
    /// An exception, error code, message or stack trace (- reads standard input), a question in quotes, a
    /// rule, a setting, or a topic: acks, errors, exactly-once, flink, idempotence, metrics, ordering, transactions,
    /// window (with the critical commit interval)
    #[arg(value_name = "WHAT", allow_negative_numbers = true)]
    pub(super) what: String,

    #[command(flatten)]
    pub(super) reading: ReadingArgs,

    #[command(flatten)]
    pub(super) broker: BrokerArgs,

    #[command(flatten)]
    pub(super) window: InputArgs,
}
