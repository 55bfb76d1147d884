//! The implementation of each command, independent of flags and output formats.

pub mod lint;
pub mod simulate;
pub(crate) mod sizing;
pub mod upgrade;
