//! The command-line interface: parses arguments, calls the library and writes the results.

mod args;
mod check;
mod command_guard;
mod completions;
mod debug_log;
mod diff;
mod effective;
mod error;
mod explain;
mod guarantees;
mod ineffective;
mod init;
#[cfg(feature = "lsp")]
mod lsp;
mod path_arguments;
mod progress;
mod reading;
mod report_file;
mod rules;
mod schema;
mod settings;
mod simulate;
mod status;
mod suggestions;
mod terminal;
mod txn_window;
mod upgrade;

use std::{ffi::OsString, process::ExitCode};

use clap::{ColorChoice, CommandFactory, error::ErrorKind};

use crate::engine::{
    notices::Notices,
    request::{lookup::Lookup, scope::Overrides},
};
pub use args::Cli;
use args::{Command, suggest_subcommand};
pub use error::CliError;
pub use status::Status;
pub use terminal::Terminal;

/// Runs the program with the given arguments and returns its exit code.
pub fn main(args: impl IntoIterator<Item = OsString>) -> ExitCode {
    let args = Vec::from_iter(args);
    // Warnings and advice need the arguments as they were typed, and parsing consumes them.
    let warnings = ineffective::in_arguments(&args);
    let arguments = args.iter().skip(1).map(|word| word.to_string_lossy().into_owned()).collect();
    let cli = match Cli::read(args) {
        Ok(cli) => cli,
        // `--help` and `--version` also arrive here. They print to standard output and succeed.
        Err(message) => {
            let _ = message.print();
            if message.kind() == ErrorKind::UnknownArgument {
                report_unusable_project();
            }
            return if message.use_stderr() { Status::Failed } else { Status::Clean }.into();
        }
    };

    let mut terminal = Terminal::new(stream_color_choice(cli.color), suggest_subcommand);
    terminal.arguments = arguments;
    debug_log::start(&mut terminal);
    for warning in &warnings {
        terminal.warning(warning);
    }

    let result = run(cli, &mut terminal).and_then(|status| terminal.flush().map(|()| status));
    match result {
        Ok(status) => status.into(),
        Err(error) => {
            terminal.print_error(&error);
            Status::Failed.into()
        }
    }
}

/// Reports why the project of the working directory cannot be loaded. It may require a newer version, which has more flags.
fn report_unusable_project() {
    let working_dir = reading::current_dir();
    let lookup = Lookup::new(&working_dir, None, false, Overrides::default());
    if let Err(error) = lookup.and_then(|lookup| lookup.project(&working_dir)) {
        Terminal::new(anstream::ColorChoice::Auto, suggest_subcommand).print_error(&error.into());
    }
}

fn run(cli: Cli, terminal: &mut Terminal) -> Result<Status, CliError> {
    let mut command = cli.command.unwrap_or(Command::Check(Box::new(cli.check)));
    path_arguments::respell(&mut command);

    match command {
        Command::Check(mut args) => check::run(&mut args, terminal),
        Command::Effective(args) => effective::run(&args, terminal),
        Command::Guarantees(args) => guarantees::run(&args, terminal),
        Command::Explain(args) => explain::run(&args, terminal),
        Command::Simulate(args) => simulate::run(&args, terminal),
        Command::Rules(args) => rules::run(&args, terminal),
        Command::Schema { of } => schema::run(of, terminal),
        Command::TxnWindow(args) => {
            terminal.quiet = args.quiet;
            txn_window::run(&args, terminal)
        }
        Command::Diff(args) => diff::run(&args, terminal),
        Command::Upgrade(args) => upgrade::run(&args, terminal),
        Command::Init(args) => init::run(&args, terminal),
        #[cfg(feature = "lsp")]
        Command::Lsp(args) => lsp::run(args, terminal),
        Command::Completions { target } => completions::run(target, Cli::command(), terminal),
    }
}

fn stream_color_choice(choice: ColorChoice) -> anstream::ColorChoice {
    match choice {
        ColorChoice::Auto => anstream::ColorChoice::Auto,
        ColorChoice::Always => anstream::ColorChoice::Always,
        ColorChoice::Never => anstream::ColorChoice::Never,
    }
}
