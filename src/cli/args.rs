//! The top-level arguments and the list of subcommands.

use std::ffi::OsString;

use clap::{
    Arg, ArgAction, ColorChoice, CommandFactory, FromArgMatches, Parser, Subcommand, error::ErrorKind,
    parser::ValueSource,
};

use super::{
    check::CheckArgs, completions::Target, diff::DiffArgs, effective::EffectiveArgs, explain::ExplainArgs,
    rules::RulesArgs, schema::SchemaOf, simulate::SimulateArgs, suggestions, txn_window,
    upgrade::UpgradeArgs,
};

/// The commands by purpose, in the order of the help.
const GROUPS: [(&str, &[&str]); 4] = [
    ("Check", &["check", "guarantees", "init"]),
    ("Size", &["txn-window"]),
    ("Investigate", &["explain", "effective", "upgrade", "diff", "simulate"]),
    ("Tooling", &["rules", "schema", "lsp", "completions"]),
];

const EXAMPLES: &str = "\
Examples:
  ackward                                      Check the current directory
  ackward producer.properties --client 3.9.1   Check one file on one release
  ackward --diff-base origin/main              Report only new findings
  ackward txn-window                           Size a timeout, with prompts
  ackward guarantees                           List what each client guarantees
  ackward explain linger.ms                    Explain a setting, rule or error

`ackward check --help` lists all options of the default command.
Exit status: 0 passed, 1 findings at or above --fail-on, 2 incomplete run.";

/// Lint Kafka client configuration and size transaction timeouts
#[derive(Parser, Debug)]
#[command(name = "ackward", version)]
#[command(override_usage = "ackward [OPTIONS] [PATH]...\n       ackward <COMMAND>")]
#[command(after_help = EXAMPLES)]
pub struct Cli {
    /// The subcommand to run.
    #[command(subcommand)]
    pub command: Option<Command>,

    #[command(flatten)]
    #[allow(missing_docs, reason = "a doc comment would become the help text")]
    pub check: CheckArgs,

    /// Colour the output
    #[arg(
        long,
        global = true,
        value_enum,
        value_name = "WHEN",
        default_value_t,
        hide_default_value = true,
        help_heading = "Output"
    )]
    pub color: ColorChoice,
}

impl Cli {
    /// Parses the command line. A subcommand's options are rejected if they precede it, because they would be
    /// parsed as options of the default command and ignored.
    pub fn read(args: impl IntoIterator<Item = OsString>) -> Result<Self, clap::Error> {
        let mut command = Self::command();
        let args = Vec::from_iter(args);

        if args.iter().any(|arg| arg == "txn-window" || arg == "explain")
            && let Some(message) = suggestions::split_duration_error(&args)
        {
            return Err(clap::Error::raw(ErrorKind::InvalidValue, message + "\n").with_cmd(&command));
        }
        if let Some(message) = suggestions::foreign_command_error(&args) {
            return Err(clap::Error::raw(ErrorKind::InvalidSubcommand, message + "\n").with_cmd(&command));
        }

        let matches = match command.try_get_matches_from_mut(&args) {
            Err(error) if error.kind() == ErrorKind::DisplayHelp => {
                let mut help = Self::top_level_help();
                if args.iter().any(|arg| arg == "--help" || arg == "help") {
                    help = help.mut_subcommand("check", |check| check.defer(with_all_flags_of_check));
                }
                help.try_get_matches_from(&args)?
            }
            Err(error)
                if error.kind() == ErrorKind::DisplayVersion && !Self::asks_only_for_version(&args) =>
            {
                let message = "--version prints ackward's own version and checks nothing\n\n  \
                               tip: to choose the Kafka release, use '--client RELEASE'";
                return Err(command.error(ErrorKind::ArgumentConflict, message));
            }
            Err(error) if error.kind() == ErrorKind::UnknownArgument => {
                return Err(suggestions::with_flag_tip(error, Self::command(), &args));
            }
            result => result?,
        };

        if let Some((name, _)) = matches.subcommand() {
            let is_typed =
                |id: &&clap::Id| matches.value_source(id.as_str()) == Some(ValueSource::CommandLine);
            let is_check_option =
                |id: &clap::Id| id != "color" && command.get_arguments().any(|arg| arg.get_id() == id);
            if matches.ids().filter(is_typed).any(is_check_option) {
                let message = format!("options for `{name}` must follow it: ackward {name} [OPTIONS] …");
                return Err(command.error(ErrorKind::ArgumentConflict, message));
            }
        }
        Self::from_arg_matches(&matches)
    }

    /// Whether a command line with `--version` has no path, release or subcommand. With one, the user expects a
    /// check, and exit status 0 would look like a pass.
    fn asks_only_for_version(args: &[OsString]) -> bool {
        let flag = Arg::new("version").long("version").short('V').action(ArgAction::Count);
        let matches = Self::command().disable_version_flag(true).arg(flag).try_get_matches_from(args);
        matches.is_ok_and(|matches| !matches.contains_id("paths") && matches.subcommand().is_none())
    }

    /// Builds the command for the top-level help, which hides the options listed by `check --help`.
    fn top_level_help() -> clap::Command {
        let command = Self::command()
            .mut_args(|arg| if arg.is_global_set() || arg.is_positional() { arg } else { arg.hide(true) });
        // clap has one heading for all subcommands, so the template lists them.
        let template = format!(
            "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{}{{all-args}}{{after-help}}",
            format_groups(&command)
        );
        command.mut_subcommands(|subcommand| subcommand.hide(true)).help_template(template)
    }
}

/// Adds the flags of `check` with none hidden. clap would otherwise give each flag a paragraph in the long help.
fn with_all_flags_of_check(check: clap::Command) -> clap::Command {
    <CheckArgs as clap::Args>::augment_args(check).mut_args(|arg| arg.hide_short_help(false))
}

fn format_groups(command: &clap::Command) -> String {
    let heading = command.get_styles().get_header();
    let literal = command.get_styles().get_literal();
    let format_command = |name: &&str| {
        let about = command.find_subcommand(name)?.get_about()?;
        Some(format!("  {literal}{name:<11}{literal:#}  {about}\n"))
    };
    let groups = GROUPS.map(|(title, names)| {
        format!(
            "{heading}{title}:{heading:#}\n{}\n",
            names.iter().filter_map(format_command).collect::<String>()
        )
    });
    groups.concat()
}

/// The available subcommands.
#[derive(Subcommand, Debug)]
// Only the chosen command's arguments are built. A doc comment on an `Args` struct would replace its summary.
#[command(defer = true)]
pub enum Command {
    /// Check client configuration (the default command)
    Check(Box<CheckArgs>),
    /// List each producer and consumer with its delivery guarantees
    Guarantees(super::guarantees::GuaranteesArgs),
    /// Show each client's effective values and where they come from
    Effective(EffectiveArgs),
    /// Show what another client release changes for the same files
    Upgrade(Box<UpgradeArgs>),
    /// Compare the effective values of two files, releases or profiles
    Diff(Box<DiffArgs>),
    /// Explain an error, a rule, a setting or a topic
    Explain(Box<ExplainArgs>),
    /// Show what a failure does to the records of a producer
    Simulate(Box<SimulateArgs>),
    /// List the rules
    Rules(RulesArgs),
    /// Print the JSON schema of an output or an input
    Schema {
        /// The schema to print
        #[arg(value_enum, value_name = "WHAT")]
        of: SchemaOf,
    },
    /// Calculate or check transaction.timeout.ms
    TxnWindow(Box<txn_window::WindowArgs>),
    /// Create an ackward.toml, and install the commit hook
    Init(super::init::InitArgs),
    /// Run the language server for editors
    #[cfg(feature = "lsp")]
    Lsp(super::lsp::LspArgs),
    /// Print completions for a shell, or the manual page
    Completions {
        /// The shell, or man for the manual page
        #[arg(value_enum, value_name = "SHELL")]
        target: Target,
    },
}

/// Suggests a subcommand for an argument that is not an existing path.
pub(super) fn suggest_subcommand(typed: &str) -> Option<String> {
    suggestions::suggest_command(&Cli::command(), typed)
}
