//! Tests of `--fix`, `--diff`, `--add-suppressions` and `--output`: what they write, what they withhold, and their
//! messages.

mod command;
mod comments;
mod edits;
mod messages;
mod remaining_steps;
#[cfg(unix)]
mod reports;
mod safety;
mod shared_files;
