//! Reads the `…Config values:` dumps in the start-up log of a Java client or broker.
//!
//! A log can be far larger than memory, so it is read in two steps. [`condense`] streams it and keeps only the
//! distinct dumps. The result takes the place of the file's contents, and [`read`] turns it into clients.
//!
//! Read `digest.rs` first: it defines what passes between the two steps. `scanner.rs` has the first step, and
//! `document.rs` and `clients.rs` have the second.

mod clients;
mod digest;
mod document;
mod line;
mod scanner;

pub(crate) use document::read;
pub(crate) use scanner::{condense, has_dump_header};
