//! The arguments of `ackward txn-window`.

use std::{
    io::{self, IsTerminal},
    path::PathBuf,
};

use clap::{
    ValueEnum, ValueHint,
    builder::{PossibleValue, PossibleValuesParser, TypedValueParser},
};
use strum::{EnumMessage, VariantArray};

use crate::{
    analysis::txn_window::{
        driver::Driver,
        headroom::{Headroom, parse_headroom},
        inputs::InputName,
        latencies::{Percentile, Unit},
        millis::{ParsedDuration, parse_duration},
        vary::{Range, parse_range},
    },
    cli::{
        check::BrokerArgs,
        reading::{ProjectArgs, ReleaseArgs},
        report_file::is_stdout,
    },
    engine::txn_window::{CaseOptions, PlanOptions},
    workspace::project::pipeline::{BrokerSettingValue, Duration, Factor, Pipeline, Transaction},
};

const USAGE: &str = "\
ackward txn-window [PATH]                  Ask questions, in a terminal
       ackward txn-window [PATH] INPUTS [--fix]   Size a timeout from flags
       ackward txn-window --check                 Check the saved windows";

const DETAILS: &str = "\
Answers:
  floor                     commit interval + latency + restart or pause
  ceiling                   min(visibility − sweep, broker max)
  value                     headroom × floor, rounded up
  critical commit interval  ceiling ÷ headroom − latency − restart or pause

--restart and --pause give the same window. A pause must also be within the client's own limits, such as its session. Only \
Flink resumes a transaction after a restart, so there both flags mean that restart.

The critical commit interval is the longest that keeps the headroom. Text and Markdown give it without --commit-interval.

A DURATION is 30s, 7m30s or 450000ms. A number without a unit is in milliseconds, and is rejected if it may mean seconds. \
Flags override everything else. The timeout in a client's files counts before a saved one; of other inputs, the stricter counts.

Exit status: 0 for any answer, 2 for a missing or invalid input or an unreadable file. With --check, 1 if the timeout is invalid \
or lacks the requested headroom, if the inputs leave no such timeout, or if the pause reaches a limit of the client. With --fix, \
1 unless --check then passes. Both exit with 2 if they judged no window.

  ackward txn-window .
  ackward txn-window --commit-interval 30s --commit-latency 12s \\
    --restart 180s --visibility 480s
  ackward txn-window producer.properties --commit-interval 30s \\
    --commit-latency 12s --pause 3m --fix --save
  ackward txn-window --for streams --streams app.properties \\
    --commit-latency 2s --pause 5s --check";

/// The options that `-h` shows, each with a summary of one line. `--help` shows all.
const SHORT_HELP: [(&str, &str); 12] = [
    ("driver", "Application type"),
    ("commit_interval", "Time between commits"),
    ("commit_latency", "Slowest commit"),
    ("restart", "Longest time until a replacement process runs"),
    ("pause", "Or the longest interruption of a running client"),
    ("visibility", "Longest delay that consumers accept"),
    ("paths", "A client's files, or a directory to search"),
    ("check", "Exit with 1 if the window does not fit"),
    ("fix", "Write the timeout and the client's limits"),
    ("save", "Save the inputs, for `ackward check` and its hook"),
    ("diff", "Print the changes of --fix without writing them"),
    ("verbose", "Also print the source of each input"),
];

/// Keeps `-h` to one screen.
fn shorten_help(arg: clap::Arg) -> clap::Arg {
    // The top-level help describes the global options, which would otherwise come first here.
    if arg.is_global_set() {
        return arg.hide_short_help(true).hide_long_help(true);
    }
    let Some((_, summary)) = SHORT_HELP.iter().find(|(id, _)| arg.get_id() == id) else {
        return arg.hide_short_help(true);
    };

    let full = arg.get_help().cloned().unwrap_or_default();
    arg.help(summary).long_help(full)
}

#[derive(clap::Args, Debug, Default)]
#[command(override_usage = USAGE, after_long_help = DETAILS, mut_args = shorten_help)]
#[expect(clippy::struct_excessive_bools, reason = "independent flags")]
pub struct WindowArgs {
    #[command(flatten)]
    pub inputs: InputArgs,

    #[command(flatten)]
    pub files: FileArgs,

    #[command(flatten)]
    pub broker: BrokerArgs,

    /// Vary an input over a range or a list, e.g. pause=60s..720s/60s or pause=3m,6m; repeatable
    #[arg(long, value_name = "INPUT=VALUES", value_parser = parse_range, help_heading = "Answer")]
    pub vary: Vec<Range>,

    /// Exit with 1 if the timeout does not fit or, without one, if none would; also if the client gives up sooner
    #[arg(long, help_heading = "Answer")]
    pub check: bool,

    /// With --check, exit with 2 if the window of a client could not be checked
    #[arg(long, requires = "check", help_heading = "Answer")]
    pub fail_on_unchecked: bool,

    /// Write the recommended timeout and the client's limits
    #[arg(long, conflicts_with_all = ["check", "timeout"], help_heading = "Answer")]
    pub fix: bool,

    /// Save the inputs in ackward.toml, so that `ackward check` and its hook check the window
    #[arg(long, conflicts_with_all = ["check", "diff", "vary", "isolated"], help_heading = "Answer")]
    pub save: bool,

    /// Let --fix and --diff make risky edits, such as lowering a Flink timeout or raising that of another client
    #[arg(long, help_heading = "Answer")]
    pub unsafe_fixes: bool,

    /// Print the changes of --fix as a diff without writing them
    #[arg(long, conflicts_with_all = ["check", "timeout", "format", "output"], help_heading = "Answer")]
    pub diff: bool,

    /// Also print the floor, the ceiling and the source of each input; Markdown has the whole derivation
    #[arg(short, long, help_heading = "Answer")]
    pub verbose: bool,

    /// Output format
    #[arg(long, value_enum, value_name = "FORMAT", default_value_t, help_heading = "Answer")]
    pub format: WindowFormat,

    /// Write the report to this file
    #[arg(short, long, value_name = "FILE", value_hint = ValueHint::FilePath, help_heading = "Answer")]
    pub output: Option<PathBuf>,

    /// Hide notes
    #[arg(short, long, help_heading = "Answer")]
    pub quiet: bool,
}

// The numeric inputs of the window, shared with `explain exactly-once`.
#[derive(clap::Args, Clone, Debug, Default)]
#[command(next_help_heading = "Inputs")]
pub struct InputArgs {
    /// Application type; supplies its documented defaults
    #[arg(long = "for", value_name = "TYPE", value_parser = variant_parser::<Driver>())]
    pub driver: Option<Driver>,

    /// Time between commits (loop: processing time; Flink: checkpoint interval)
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::CommitInterval), allow_hyphen_values = true)]
    #[arg(visible_aliases = ["processing-time", "checkpoint-interval"])]
    pub commit_interval: Option<ParsedDuration>,

    /// Slowest commit, p99.9 (Flink: longest checkpoint)
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::CommitLatency), allow_hyphen_values = true)]
    #[arg(visible_alias = "longest-checkpoint")]
    pub commit_latency: Option<ParsedDuration>,

    /// Longest time until a replacement process runs
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::Restart), allow_hyphen_values = true)]
    pub restart: Option<ParsedDuration>,

    /// Longest interruption of a running client, such as GC or an outage; also checks the client's own limits
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::Restart), allow_hyphen_values = true)]
    #[arg(conflicts_with = "restart")]
    pub pause: Option<ParsedDuration>,

    /// Longest acceptable delay before consumers see a committed record
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::Visibility), allow_hyphen_values = true)]
    pub visibility: Option<ParsedDuration>,

    /// How often the broker checks for timed-out transactions [default: 10s, or the broker release's]
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::Sweep), allow_hyphen_values = true)]
    pub sweep: Option<ParsedDuration>,

    /// The broker's transaction.max.timeout.ms [default: 900s]
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::BrokerMax), allow_hyphen_values = true)]
    pub broker_max: Option<ParsedDuration>,

    /// Safety factor applied to the worst case [default: 2]
    #[arg(long, value_name = "FACTOR", value_parser = parse_headroom, allow_hyphen_values = true)]
    pub headroom: Option<Headroom>,

    /// A transaction.timeout.ms to check
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::Timeout), allow_hyphen_values = true)]
    pub timeout: Option<ParsedDuration>,

    /// max.poll.interval.ms of the loop's consumer [default: 300s, with --for loop or spring]
    #[arg(long, value_name = "DURATION", value_parser = duration_of(InputName::MaxPollInterval), allow_hyphen_values = true)]
    pub max_poll_interval: Option<ParsedDuration>,
}

// Options that read inputs from files.
#[derive(clap::Args, Clone, Debug, Default)]
#[command(next_help_heading = "Inputs from files")]
pub struct FileArgs {
    /// Files to read inputs from, or directories to search for transactional clients
    #[arg(value_name = "PATH", value_hint = ValueHint::AnyPath, help_heading = "Inputs from files")]
    pub paths: Vec<PathBuf>,

    /// Measured commits: a column of latencies, a Prometheus query result, or Flink's checkpoint statistics or log
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub latencies: Option<PathBuf>,

    /// The latency column, by name or number
    #[arg(long, value_name = "COLUMN", requires = "latencies")]
    pub latency_column: Option<String>,

    /// The latency percentile to use [default: p99.9]
    #[arg(long, value_name = "FIGURE", requires = "latencies", value_parser = variant_parser::<Percentile>())]
    pub latency_percentile: Option<Percentile>,

    /// Unit for latencies without one [default: from the column header, or ms]
    #[arg(long, value_name = "UNIT", requires = "latencies", value_parser = variant_parser::<Unit>())]
    pub latency_unit: Option<Unit>,

    /// Check the effective timeout of this producer file
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub producer: Option<PathBuf>,

    /// Take max.poll.interval.ms from this consumer file
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub consumer: Option<PathBuf>,

    /// Take commit.interval.ms and the timeout from this Kafka Streams file
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub streams: Option<PathBuf>,

    /// Take offset.flush.interval.ms and the timeout from this Connect worker file
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub worker: Option<PathBuf>,

    /// Take the transaction boundary and the timeout from this source connector file
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub connector: Option<PathBuf>,

    #[command(flatten)]
    pub release: ReleaseArgs,

    /// Activate these application profiles, the last with the highest priority
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    pub profile: Vec<String>,

    /// Use only this pipeline from ackward.toml; with --save, also the name of a new one
    #[arg(long, value_name = "NAME", conflicts_with = "isolated", help_heading = "Project")]
    pub pipeline: Option<String>,

    #[command(flatten)]
    pub project: ProjectArgs,
}

impl FileArgs {
    /// Returns the files and directories that these options name.
    pub(super) fn named_files(&self) -> impl Iterator<Item = &PathBuf> {
        let flags = [
            &self.latencies,
            &self.producer,
            &self.consumer,
            &self.streams,
            &self.worker,
            &self.connector,
            &self.project.config,
        ];
        self.paths.iter().chain(flags.into_iter().flatten())
    }

    /// Returns the name of the first role flag in use, such as `producer`. `--broker` does not count.
    pub(super) fn role_flag(&self) -> Option<&'static str> {
        let flags = [
            ("producer", &self.producer),
            ("consumer", &self.consumer),
            ("streams", &self.streams),
            ("worker", &self.worker),
            ("connector", &self.connector),
        ];
        flags.into_iter().find(|(_, path)| path.is_some()).map(|(flag, _)| flag)
    }
}

impl InputArgs {
    /// Returns the name of the first input flag that is set.
    pub fn first_set_flag(&self) -> Option<&'static str> {
        let transaction = Transaction::from(self);
        let first = transaction.keys().next();
        first.or(self.driver.map(|_| "for"))
    }
}

impl From<&InputArgs> for Transaction {
    fn from(args: &InputArgs) -> Self {
        let time = |value: Option<ParsedDuration>| value.map(Duration);
        Self {
            driver: args.driver,
            commit_interval: time(args.commit_interval),
            commit_latency: time(args.commit_latency),
            restart: time(args.restart),
            pause: time(args.pause),
            visibility: time(args.visibility),
            sweep: time(args.sweep),
            broker_max: time(args.broker_max),
            headroom: args.headroom.map(Factor),
            timeout: time(args.timeout),
            max_poll_interval: time(args.max_poll_interval),
            ..Self::default()
        }
    }
}

impl WindowArgs {
    pub(super) fn case_options(&self) -> CaseOptions<'_> {
        CaseOptions {
            profiles: &self.files.profile,
            is_gate: self.check,
            varies_inputs: !self.vary.is_empty(),
            is_interactive: self.is_interactive(),
            may_ask: self.offers_dialogue(),
        }
    }

    /// Whether the user can be prompted: the session is on a terminal and `--check` is off.
    pub(super) fn is_interactive(&self) -> bool {
        !self.check && io::stdin().is_terminal() && io::stderr().is_terminal()
    }

    /// Whether to offer the dialogue, which requires that no other output was requested.
    pub(super) fn offers_dialogue(&self) -> bool {
        self.is_interactive() && self.prints_text() && !self.diff && self.vary.is_empty()
    }

    pub(super) fn plan_options(&self) -> PlanOptions<'_> {
        PlanOptions {
            profiles: &self.files.profile,
            accepts_risk: self.unsafe_fixes,
            replaces_saved_inputs: false,
        }
    }

    /// Whether a flag asks for the timeout's edit, written or as a diff.
    pub(super) const fn edits_timeout(&self) -> bool {
        self.fix || self.diff
    }

    /// Whether a flag asks to change a file, or to show that change.
    pub(super) const fn edits_files(&self) -> bool {
        self.save || self.edits_timeout()
    }

    /// Whether the flags ask for something that a list of missing inputs cannot give.
    pub(super) fn needs_window(&self) -> bool {
        self.edits_files() || self.format == WindowFormat::Svg
    }

    pub(super) fn prints_text(&self) -> bool {
        self.format == WindowFormat::Text && self.output_file().is_none()
    }

    pub(super) fn output_file(&self) -> Option<&PathBuf> {
        self.output.as_ref().filter(|path| !is_stdout(path))
    }

    /// Converts the flags to the equivalent `[[pipeline]]` table of `ackward.toml`.
    pub fn to_pipeline(&self) -> Pipeline {
        let FileArgs { latencies, latency_column, latency_percentile, latency_unit, .. } = self.files.clone();
        let inputs = Transaction::from(&self.inputs);
        let transaction =
            Transaction { latencies, latency_column, latency_percentile, latency_unit, ..inputs };

        let FileArgs { release, producer, consumer, streams, worker, connector, .. } = self.files.clone();
        let BrokerArgs { broker, broker_set, broker_version } = self.broker.clone();
        let broker_set =
            broker_set.into_iter().map(|(key, value)| (key, BrokerSettingValue(value))).collect();

        let transaction = Some(transaction).filter(|table| *table != Transaction::default());
        Pipeline {
            client: release.client,
            producer,
            consumer,
            streams,
            worker,
            connector,
            broker,
            broker_version,
            broker_set,
            transaction,
            ..Pipeline::default()
        }
    }
}

/// The output formats of `ackward txn-window`.
#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum WindowFormat {
    /// Terminal output with a number line
    #[default]
    Text,
    /// Machine-readable JSON
    Json,
    /// A Markdown report with the derivation
    Markdown,
    /// An SVG chart for light and dark themes
    Svg,
}

/// Returns a parser for the duration of an input.
fn duration_of(input: InputName) -> impl Fn(&str) -> Result<ParsedDuration, String> + Clone {
    move |text| {
        let duration = parse_duration(text).map_err(|error| error.to_string())?;
        let name = input.word(None);
        input.require_unit(duration).map_err(|advice| format!("the {name} may be in seconds; {advice}"))
    }
}

/// Returns a parser that selects an enum variant by name, and shows each variant's message in the help.
fn variant_parser<T>() -> impl TypedValueParser<Value = T>
where
    T: VariantArray + EnumMessage + Into<&'static str> + Copy + Send + Sync,
{
    let name = |variant: &T| -> &'static str { (*variant).into() };
    let value =
        |variant: &T| PossibleValue::new(name(variant)).help(variant.get_message().unwrap_or_default());
    PossibleValuesParser::new(T::VARIANTS.iter().map(value)).map(move |typed| {
        *T::VARIANTS.iter().find(|variant| name(variant) == typed).expect("clap lets no other name through")
    })
}
