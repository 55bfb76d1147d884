//! The implementation of each command, independent of flags and output formats. Nothing here prints.
//!
//! A run has these steps, each in its own directory. `window` uses rules, but a pass checks the windows first.
//!
//! ```text
//! request ──► load ──► rules ──► window ──► boundary ──► pass ──► edit ──► compare
//! (files)   (clients)           (findings)             (report)  (fixes)  (the hook)
//! ```
//!
//! `check`, `simulate`, `txn_window` and `upgrade` are the commands that run them.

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
