//! The options that select input files, and their conversion to a `Scope`.

use std::{
    env, io,
    path::{MAIN_SEPARATOR, Path, PathBuf},
};

use clap::{
    Args, ValueHint,
    builder::{PossibleValuesParser, TypedValueParser},
};

use super::CliError;
use crate::{
    base::source::Source,
    engine::{
        error::Error,
        request::{
            files::MAX_INPUT_SIZE,
            logs::read_stream,
            scope::{Overrides, Scope, chosen_profiles},
        },
    },
    input::reader,
    kafka::Role,
    workspace::project::spelling::spell_as_on_disk,
};

// Input options shared by every command that reads files.
#[derive(Args, Clone, Debug, Default)]
pub struct ReadingArgs {
    /// Files or directories to read; - is standard input [default: .]
    #[arg(value_name = "PATH", value_hint = ValueHint::AnyPath)]
    pub paths: Vec<PathBuf>,

    /// Skip files and directories that match this pattern (.gitignore syntax); can be repeated
    #[arg(long, value_name = "PATTERN")]
    pub exclude: Vec<String>,

    #[command(flatten)]
    pub release: ReleaseArgs,

    /// The role of the files, if it cannot be detected from their content
    #[arg(long, value_name = "ROLE", value_parser = role_parser())]
    #[arg(default_value = "auto", hide_default_value = true)]
    pub role: RoleChoice,

    /// Treat each file as the complete configuration and report missing required settings
    #[arg(long)]
    pub complete: bool,

    /// Activate these application profiles, the last with the highest priority [default: each in turn]
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    pub profile: Vec<String>,

    /// File name for standard input; without a PATH, read standard input
    #[arg(long, value_name = "PATH", value_hint = ValueHint::FilePath, hide_short_help = true)]
    pub stdin_filename: Option<PathBuf>,

    #[command(flatten)]
    pub project: ProjectArgs,
}

// Selects the client release.
#[derive(Args, Clone, Debug, Default)]
pub struct ReleaseArgs {
    /// The client release: 3.9.1, librdkafka-2.6.1, a list, a range 3.0.0..4.4.0, latest, all, or auto
    #[arg(long, value_name = "SPEC", visible_aliases = ["kafka-version", "client-version"])]
    pub client: Option<String>,
}

// Selects the project configuration.
#[derive(Args, Clone, Debug, Default)]
pub struct ProjectArgs {
    /// Use this configuration file instead of the nearest ackward.toml
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, help_heading = "Project")]
    pub config: Option<PathBuf>,

    /// Ignore ackward.toml and build files
    #[arg(long, conflicts_with = "config", help_heading = "Project")]
    pub isolated: bool,
}

/// The value of `--role`: an explicit role, or `None` to detect it from the content.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct RoleChoice(pub Option<Role>);

fn role_parser() -> impl TypedValueParser<Value = RoleChoice> {
    let names = Role::ALL.into_iter().filter(|role| *role != Role::Shared).map(Role::name).chain(["auto"]);
    PossibleValuesParser::new(names).map(|name| RoleChoice(name.parse().ok()))
}

/// The path argument that selects standard input.
const STDIN: &str = "-";

/// Builds the input scope from the arguments, reading standard input if requested.
pub(super) fn build_scope(args: &ReadingArgs, overrides: Overrides) -> Result<Scope, CliError> {
    let paths = args.paths.iter().filter(|path| !is_stdin(path)).cloned().collect();
    let reads_stdin = args.reads_stdin();
    if args.stdin_filename.is_some() && !reads_stdin {
        return Err(CliError::StdinNotAsked);
    }
    let given =
        if reads_stdin { vec![self::read_stdin(args.stdin_filename.as_deref())?] } else { Vec::new() };
    let ProjectArgs { config, isolated } = args.project.clone();
    // In a pattern, the separator of Windows would be an escape.
    let exclude = args.exclude.iter().map(|pattern| pattern.replace(MAIN_SEPARATOR, "/")).collect();
    Ok(Scope { here: current_dir(), paths, exclude, given, config, isolated, overrides })
}

impl From<&ReadingArgs> for Overrides {
    fn from(args: &ReadingArgs) -> Self {
        Self {
            client: args.release.client.clone(),
            role: args.role.0,
            complete: args.complete,
            profiles: chosen_profiles(&args.profile),
            ..Self::default()
        }
    }
}

impl ReadingArgs {
    /// Returns the files and directories that these options name.
    pub(super) fn named_files(&self) -> impl Iterator<Item = &PathBuf> {
        self.paths.iter().chain(&self.project.config).chain(&self.stdin_filename)
    }

    /// Whether standard input is one of the files.
    pub(super) fn reads_stdin(&self) -> bool {
        let is_implied = self.paths.is_empty() && self.stdin_filename.is_some();
        is_implied || self.paths.iter().any(|path| is_stdin(path))
    }
}

/// Whether a path is standard input.
pub(super) fn is_stdin(path: &Path) -> bool {
    path.as_os_str() == STDIN
}

/// Reads standard input as a source file, named `name` if one is provided.
pub(super) fn read_stdin(name: Option<&Path>) -> Result<Source, CliError> {
    /// The stream can be read only once, but `explain` builds several scopes.
    static BYTES: std::sync::OnceLock<Vec<u8>> = std::sync::OnceLock::new();
    let name = name.map_or_else(|| reader::STDIN.into(), |name| name.to_string_lossy().into_owned());
    if let Some(bytes) = BYTES.get() {
        return Ok(Source::new(name, bytes.clone()));
    }
    let bytes = read_stream(&name, io::stdin().lock())
        .map_err(|error| Error::Read { path: name.clone(), error })?
        .ok_or_else(|| Error::TooLarge { path: name.clone(), limit: MAX_INPUT_SIZE })?;
    Ok(Source::new(name, BYTES.get_or_init(|| bytes).clone()))
}

/// Returns the working directory, or an empty path if it is unavailable.
pub(super) fn current_dir() -> PathBuf {
    spell_as_on_disk(&env::current_dir().unwrap_or_default())
}
