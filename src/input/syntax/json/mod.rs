//! Parses JSON into a tree the way Jackson does in Connect's REST API: the syntax is strict, numbers and
//! booleans are read as strings, and the last of two duplicate keys wins. Parsing continues after an error,
//! so the rest of the file is still read.
//!
//! `scan.rs` splits the text into tokens, and `parse.rs` builds a tree from them. `grammar.rs` makes the edits for fixes.

pub(in crate::input) mod grammar;
pub(in crate::input) mod parse;
mod scan;

pub(crate) use self::grammar::escape_string;
use self::parse::{ParsedJson, parse};
use crate::{
    base::source::Span,
    input::{document::Limit, syntax::tree::Node},
};

pub(crate) const SIZE_LIMIT: Limit = Limit::new(262_144, "tokens, or 100 levels of nesting, in JSON");

/// Whether the contents start like JSON, for files whose name does not identify the format. No line of a
/// properties file starts this way.
#[must_use]
pub(crate) fn looks_like_json(bytes: &[u8]) -> bool {
    let mut characters = bytes.iter().filter(|byte| !byte.is_ascii_whitespace());
    match characters.next() {
        Some(b'{') => characters.next() == Some(&b'"'),
        Some(b'[') => characters.next() == Some(&b'{') && characters.next() == Some(&b'"'),
        _ => false,
    }
}

/// Parses JSON that is part of another file. Fails with the position and cause of the first error.
pub(crate) fn parse_embedded(text: &str) -> Result<Node<'_>, (Span, String)> {
    match parse(text) {
        Some(ParsedJson { first_error: Some(error), .. }) => Err(error),
        Some(ParsedJson { root: Some(root), .. }) => Ok(root),
        _ => Err((Span::at(0), SIZE_LIMIT.exceeded().reason)),
    }
}
