//! Public items of 0.1 that the engine no longer uses, their conversions, and the former names of others.
//!
//! Callers may match these enums exhaustively and construct these structs, so they never change. Each has a
//! private successor, and is re-exported at its original path. New code uses only the successors.

#![allow(deprecated)]

pub(crate) mod applications;
pub mod catalogue;
pub(crate) mod details;
pub(crate) mod engine;
#[cfg(feature = "system")]
mod git_export;
pub(crate) mod presets;
pub(crate) mod renamed;
mod renamed_methods;
pub(crate) mod resolved;
pub mod rule_format;
pub(crate) mod rule_parts;
pub(crate) mod takers;
