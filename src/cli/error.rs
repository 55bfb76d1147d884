//! Errors that abort a command.

use std::{io, path::PathBuf};

use crate::{
    base::source::{escaped, slash_path},
    engine::{
        error::{Error, describe_io_error, did_you_mean},
        window::SizingError,
    },
};

/// An error that aborts a command. It is printed as one line, and the exit status is 2.
#[derive(Debug, thiserror::Error)]
pub enum CliError {
    /// An error from the engine.
    #[error(transparent)]
    Lint(#[from] Error),
    /// `init` found an existing configuration file.
    #[error("{}: already exists and was not changed", escaped(.0))]
    Exists(String),
    /// More than one format would be written to standard output.
    #[error("only one format can go to standard output; write the others as FORMAT=FILE")]
    FormatsOverlap,
    /// More than one format would be written to the same file.
    #[error("{}: only one format can go to a file", escaped(&slash_path(.0)))]
    FileTwice(PathBuf),
    /// `--stdin-filename` was used with paths that do not include `-`.
    #[error("--stdin-filename applies to standard input; add - as a PATH, or omit the paths")]
    StdinNotAsked,
    /// Both `--broker` and a path argument refer to standard input.
    #[error("--broker and PATH cannot both read standard input; use a file for one of them")]
    StdinTwice,
    /// An output file could not be written.
    #[error("{}: {}", escaped(&slash_path(.path)), describe_io_error(.error))]
    Write {
        /// The path as the user specified it.
        path: PathBuf,
        /// The underlying I/O error.
        #[source]
        error: io::Error,
    },
    /// The argument of `explain` matches no error, rule, setting or topic.
    #[error("unknown error, rule, setting or topic `{}`{}", escaped(.what), did_you_mean(.near))]
    NothingToExplain {
        /// The unrecognised query.
        what: String,
        /// Similar names to suggest.
        near: Vec<String>,
    },
    /// The transaction timeout could not be calculated.
    #[error(transparent)]
    Sizing(#[from] SizingError),
    /// The request is not possible for this input: a check depends on a value that could not be read, or the
    /// arguments conflict.
    #[error("{}", escaped(.0))]
    Unread(String),
    /// A transaction window option was passed to an `explain` page that does not use it.
    #[error("--{0} applies only to `explain exactly-once`")]
    Unused(&'static str),
    /// The user cancelled an interactive prompt.
    #[error("cancelled")]
    Cancelled,
    /// An interactive prompt failed.
    #[error("the prompt failed: {0}")]
    Prompt(String),
    /// Writing to standard output failed.
    #[error("standard output: {}", describe_io_error(.0))]
    Output(#[from] io::Error),
}

impl CliError {}
