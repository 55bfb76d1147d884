//! Parses HOCON. `parse.rs` turns the text into assignments, `include.rs` adds those of included files, and `resolve.rs`
//! finds their values.

pub(in crate::input) mod include;
mod parse;
pub(in crate::input) mod resolve;

pub(crate) use self::include::{find_includers, has_hocon_extension};
