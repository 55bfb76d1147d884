//! The implementation of each command, independent of flags and output formats.

pub(crate) mod boundary;
pub(crate) mod check;
#[cfg(feature = "system")]
pub(crate) mod compare;
pub(crate) mod edit;
pub(crate) mod error;
pub(crate) mod load;
pub(crate) mod notices;
mod parallel;
pub(crate) mod pass;
pub(crate) mod request;
pub(crate) mod rules;
pub mod simulate;
#[cfg(feature = "system")]
pub(crate) mod txn_window;
pub mod upgrade;
pub(crate) mod window;
