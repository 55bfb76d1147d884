//! Runs a whole check, for the command `check`, the library and the language server.
//!
//! `entry` has the library's entry points. The command enters at `quiet_hook`, which may skip the run. `driver` runs the
//! steps in order, and `queries` runs them for the commands that list clients or their settings.

#[cfg(feature = "system")]
mod driver;
pub(crate) mod entry;
pub(crate) mod queries;
#[cfg(feature = "system")]
mod quiet_hook;
#[cfg(feature = "lsp")]
pub(crate) mod single_file;
#[cfg(test)]
#[cfg(feature = "system")]
mod tests;
