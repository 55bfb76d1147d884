//! Detects syntax in a properties file that Java parses differently from what the author probably intended.
//!
//! A parsed document goes in, and its [`SyntaxProblem`]s come out in the order of the file. Start with `check_entry` below,
//! which runs the checks of `keys.rs`, `values.rs` and `continuations.rs`. `fixes.rs` computes the edits for a problem.

mod continuations;
mod fixes;
mod keys;
mod search;
mod values;

pub(crate) use self::continuations::is_jaas_word;
pub(super) use self::fixes::fix_problem;
use self::search::SyntaxSearch;
use super::decode;
use crate::{
    base::source::Span,
    base::source::is_utf16,
    input::document::{Document, Entry, SyntaxKind, SyntaxProblem},
};

/// Returns all syntax problems in file order. `is_key` tests whether a name is a known client setting, which
/// distinguishes a separate entry from a continuation of the previous one.
#[must_use]
pub(super) fn problems(document: &Document, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
    let mut search =
        SyntaxSearch { document, is_key, index: 0, fragments_end: 0, in_conflict: false, found: Vec::new() };
    for entry in document.entries() {
        search.index = entry.index;
        check_entry(&mut search, entry);
    }
    search.found.sort_by_key(|problem| problem.span);
    if is_utf16(document.source().bytes()) {
        let span = Span::new(0, 2);
        search.found.insert(0, SyntaxProblem { kind: SyntaxKind::Utf16, span, entry: None });
    }
    search.found
}

/// Runs every syntax check on one entry.
fn check_entry<'a>(search: &mut SyntaxSearch<'a>, entry: Entry<'a>) {
    let raw = search.bytes(entry.span());
    if !raw.is_ascii() {
        keys::check_byte_order_mark(search, entry);
        values::check_invisible_characters(search, entry);
    }

    let mut joined_by_mistake = false;
    if raw.contains(&b'\\') {
        if !check_unicode_escapes(search, entry) {
            values::check_dropped_backslash(search, entry);
        }
        continuations::check_lost_continuation(search, entry);
        joined_by_mistake = continuations::check_swallowed_lines(search, entry);
    }

    continuations::check_missing_continuation(search, entry);
    keys::check_foreign_syntax(search, entry);

    let is_stray_fragment = search.index < search.fragments_end;
    if !is_stray_fragment {
        values::check_quoted_value(search, entry);
    }
    if !joined_by_mistake {
        values::check_inline_comment(search, entry);
    }
    continuations::check_broken_jaas(search, entry);
}

/// Reports malformed `\u` escapes and unpaired surrogates. Returns whether an escape is malformed.
fn check_unicode_escapes(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) -> bool {
    if !entry.has_lone_surrogate && search.document.malformed().is_none() {
        return false;
    }
    let mut text = decode::StringDecoder::new(search.document.source());
    text.decode(entry.key_span, true);
    text.decode(entry.value_span, true);
    if let Some(span) = text.lone_surrogate {
        search.add(SyntaxKind::LoneSurrogate, span);
    }
    if let Some(span) = text.malformed {
        search.add(SyntaxKind::MalformedEscape, span);
    }
    text.malformed.is_some()
}

#[cfg(test)]
mod tests;
