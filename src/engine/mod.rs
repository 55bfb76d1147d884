//! The implementation of each command, independent of flags and output formats.

pub mod lint;
pub mod simulate;
pub mod upgrade;
pub(crate) mod window;
