//! The errors of `txn-window`.

use crate::{
    analysis::txn_window::{answer::SolveError, latencies::LatencyError},
    base::{source::escaped, text::join_and},
    engine::error::Error,
    kafka::Role,
};

/// An error that prevents computing a transaction window.
#[derive(Debug, thiserror::Error)]
#[cfg_attr(not(feature = "system"), allow(unreachable_pub, reason = "the command line's error exposes it"))]
pub enum SizingError {
    /// The engine failed to load an input.
    #[error(transparent)]
    Lint(#[from] Error),
    /// Inputs are missing or invalid.
    #[error("{}{}", pipeline_prefix(.pipeline.as_deref()), escaped(&.error.to_string()))]
    Answer {
        /// The name of the pipeline, if the inputs belong to one.
        pipeline: Option<String>,
        /// The missing or invalid inputs.
        #[source]
        error: SolveError,
    },
    /// A file of latencies is invalid.
    #[error("{}: {}", escaped(.path), escaped(&.error.to_string()))]
    Latencies {
        /// The path of the latency file.
        path: String,
        /// The parse error.
        #[source]
        error: LatencyError,
    },
    /// A pipeline was requested, but there is no `ackward.toml`.
    #[error("no ackward.toml found between here and the repository root")]
    NoProject,
    /// The requested pipeline does not exist or has no transaction inputs.
    #[error("{} has no {}", escaped(.path), describe_missing(.name.as_deref(), .known))]
    NoPipeline {
        /// The path of the project configuration.
        path: String,
        /// The requested pipeline name, if any.
        name: Option<String>,
        /// The names of the existing pipelines.
        known: Vec<String>,
    },
    /// Two files have the same role.
    #[error("{} and {} both configure a {role}; specify one file per role", escaped(.first), escaped(.second))]
    TwoFiles {
        /// The role that both files have.
        role: Role,
        /// The path of the first file.
        first: String,
        /// The path of the second file.
        second: String,
    },
    /// The role of a file cannot be detected.
    #[error(
        "{}: cannot determine its role ({}); specify it with --producer, --consumer, --streams, --worker, \
         --connector or --broker",
        escaped(.path),
        escaped(.because)
    )]
    NoPart {
        /// The path of the file.
        path: String,
        /// The reason why no role was detected.
        because: String,
    },
}

fn describe_missing(name: Option<&str>, existing: &[String]) -> String {
    match name {
        None => "[[pipeline]] with [pipeline.transaction]".to_owned(),
        Some(name) if existing.is_empty() => format!("pipeline {}", escaped(name)),
        Some(name) => format!("pipeline {}; it has {}", escaped(name), escaped(&join_and(existing))),
    }
}

fn pipeline_prefix(name: Option<&str>) -> String {
    name.map_or_default(|name| format!("pipeline {}: ", escaped(name)))
}
