//! The errors of the engine.

use std::{io, path::PathBuf};

#[cfg(feature = "system")]
use crate::{analysis::fix::WriteError, workspace::git::GitError};
use crate::{
    analysis::report::BaselineError,
    base::source::{escaped, slash_path},
    base::version::{Version, VersionSet},
    kafka::apache_release_for_platform,
    workspace::project,
};

/// An error that prevents the engine from completing an operation. Each message is one line.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// A path that does not exist.
    #[error("{}: no such file or directory", escaped(.path))]
    NoSuchPath {
        /// The display path.
        path: String,
        /// The path as the user specified it.
        named: PathBuf,
    },
    /// A link whose target does not exist.
    #[error("{}: symbolic link to {}, which does not exist", escaped(.path), escaped(.target))]
    DanglingLink {
        /// The display path of the link.
        path: String,
        /// The link's target.
        target: String,
    },
    /// A file or directory that cannot be read.
    #[error("{}: {}", escaped(.path), describe_io_error(.error))]
    Read {
        /// The display path.
        path: String,
        /// The underlying I/O error.
        #[source]
        error: io::Error,
    },
    /// A file that is too large to be a configuration.
    #[error("{}: larger than the limit of {} MiB", escaped(.path), .limit >> 20)]
    TooLarge {
        /// The display path.
        path: String,
        /// The maximum file size, in bytes.
        limit: u64,
    },
    /// A requirement for directories that have no producer or consumer.
    #[error("--require found no producer or consumer outside tests, so it proves nothing; check the paths")]
    NothingRequired,
    /// A well-formed version that is not a known release.
    #[error("{} is not a known release of {}; {}", escaped(.text), .version.family(), nearest_release_hint(text, *.version))]
    UnknownRelease {
        /// The version as the user specified it.
        text: String,
        /// The parsed version.
        version: Version,
    },
    /// A string that cannot be parsed as a release.
    #[error(
        "`{}` is not a kafka-clients release; known releases are {} to {newest}, and --client accepts one, a list, \
         a range like 3.0.0..{newest}, latest, all, auto, or another client such as librdkafka-2.6.1",
        escaped(.0),
        Version::OLDEST,
        newest = Version::NEWEST
    )]
    NotARelease(String),
    /// A range of releases whose start is newer than its end.
    #[error("{} is a reversed range; put the older release first", escaped(.0))]
    BackwardsRange(String),
    /// A specification that selects several releases when exactly one is required.
    #[error("{} selects several releases; specify one, such as {}", escaped(.0), Version::NEWEST)]
    SeveralReleases(String),
    /// A file whose current client release cannot be detected.
    #[error(
        "{}: cannot detect the current kafka-clients release; use --from, or set client in ackward.toml",
        escaped(.0)
    )]
    NoReleaseInUse(String),
    /// A file whose release in the build files is unclear, or older than all known releases.
    #[error(
        "{}: {}; use --from, or set client in ackward.toml",
        escaped(.file),
        escaped(.because)
    )]
    UnclearReleaseInUse {
        /// The display path.
        file: String,
        /// A description of the release declaration in the build files.
        because: String,
    },
    /// A rule that does not exist.
    #[error("unknown rule `{}`{}", escaped(.rule), suggest_rules(.near))]
    UnknownRule {
        /// The rule id as the user specified it.
        rule: String,
        /// Similar rule ids to suggest.
        near: Vec<String>,
    },
    /// A git operation failed, such as finding the commit to compare with.
    #[cfg(feature = "system")]
    #[error("{}", escaped(&.0.to_string()))]
    Git(#[from] GitError),
    /// A file that cannot be written.
    #[error("{}: {}", escaped(&slash_path(.path)), describe_io_error(.error))]
    Write {
        /// The path as the user specified it.
        path: PathBuf,
        /// The underlying I/O error.
        #[source]
        error: io::Error,
    },
    /// A file that cannot be replaced with its new contents.
    #[cfg(feature = "system")]
    #[error("{}: {}", escaped(.path), describe_write_error(.error))]
    Replace {
        /// The display path.
        path: String,
        /// The cause of the failure.
        #[source]
        error: WriteError,
    },
    /// An invalid or unreadable project configuration.
    #[error("{}", escaped(&.0.to_string()))]
    Project(#[from] project::ProjectError),
    /// A baseline that cannot be used.
    #[error("{}", escaped(&.0.to_string()))]
    Baseline(#[from] BaselineError),
}

/// Formats an I/O error for use within a message, such as `permission denied`.
pub fn describe_io_error(error: &io::Error) -> String {
    let text = error.to_string();
    let text = text.split(" (os error").next().unwrap_or_default();
    let mut chars = text.chars();
    chars.next().map_or_default(|first| first.to_lowercase().chain(chars).collect())
}

/// Formats suggestions as a message suffix such as `; did you mean linger.ms?`. Empty if there are none.
pub fn did_you_mean(suggestions: &[String]) -> String {
    if suggestions.is_empty() { String::new() } else { format!("; did you mean {}?", suggestions.join(", ")) }
}

fn suggest_rules(near: &[String]) -> String {
    if near.is_empty() { "; `ackward rules` lists them".into() } else { did_you_mean(near) }
}

#[cfg(feature = "system")]
fn describe_write_error(error: &WriteError) -> String {
    match error {
        WriteError::Io(error) => describe_io_error(error),
        other => other.to_string(),
    }
}

/// Returns a hint for an unknown release, such as `the nearest are 3.9.2 and 4.0.0`.
fn nearest_release_hint(text: &str, version: Version) -> String {
    let is_platform = version > Version::NEWEST || text.contains("-c");
    if is_platform && let Some(apache) = apache_release_for_platform(text) {
        return format!(
            "it looks like a Confluent Platform version, which is based on Apache Kafka {apache}: \
             name the exact release of kafka-clients that your client uses"
        );
    }

    let releases = VersionSet::all_of(version.family());
    let older = releases.iter().rfind(|release| *release < version);
    let newer = releases.iter().find(|release| *release >= version);
    match (older, newer) {
        (Some(below), Some(above)) => format!("the nearest are {below} and {above}"),
        (Some(newest), None) => format!("the newest known is {newest}"),
        (None, oldest) => format!("the oldest known is {}", oldest.unwrap_or(Version::OLDEST)),
    }
}
