//! `ackward guarantees`: lists each producer and consumer with its delivery guarantees.

use clap::{Args, ValueEnum};

use super::{
    CliError, Status, Terminal,
    progress::render_progress,
    reading::{ReadingArgs, build_scope},
};
use crate::{
    base::text::pluralize,
    engine::lint::{GateOptions, Notices, list_clients_in_scope},
    input::client::EvidenceLevel,
    render::guarantees::GuaranteesFormat,
    workspace::rendering::Renderer,
};

#[derive(Args, Debug)]
pub struct GuaranteesArgs {
    #[command(flatten)]
    reading: ReadingArgs,

    /// Run helm and kustomize, and read each values file and overlay as an environment
    #[arg(long)]
    render: bool,

    /// Output format
    #[arg(long, value_enum, default_value_t, hide_default_value = true)]
    format: FormatName,

    /// Also list the clients of tests
    #[arg(long)]
    tests: bool,

    /// Show the line or default responsible for each "no" and "unknown"
    #[arg(short, long)]
    verbose: bool,
}

#[derive(Clone, Copy, Default, Debug, ValueEnum)]
enum FormatName {
    #[default]
    Text,
    Json,
    Csv,
    Markdown,
}

pub(super) fn run(args: &GuaranteesArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    if args.render {
        crate::analysis::fix::finish_writes_on_signal();
    }
    let gate = GateOptions {
        renderer: args.render.then(|| Renderer::with_progress(render_progress(false)).into()),
        finds_deciding_lines: args.verbose || matches!(args.format, FormatName::Json | FormatName::Csv),
        ..GateOptions::default()
    };
    let (mut clients, is_complete) =
        list_clients_in_scope(&build_scope(&args.reading, (&args.reading).into())?, gate, terminal)?;
    let hidden =
        clients.extract_if(.., |client| !args.tests && client.evidence == EvidenceLevel::Test).count();
    let format = match args.format {
        FormatName::Text => GuaranteesFormat::Text,
        FormatName::Json => GuaranteesFormat::Json,
        FormatName::Csv => GuaranteesFormat::Csv,
        FormatName::Markdown => GuaranteesFormat::Markdown,
    };
    let style = terminal.look;
    format.write(clients, args.verbose, style, terminal.out())?;
    if hidden > 0 {
        terminal.note(&format!("--tests also lists {} in tests", pluralize(hidden, "client")));
    }
    Ok(if is_complete { Status::Clean } else { Status::Failed })
}
