//! Entries → what in their syntax does not mean what it looks like.

mod joins;
mod keys;
mod mended;
mod search;
mod values;

pub(super) use self::mended::mended;
use self::search::Search;
use super::decode;
use crate::{
    base::source::Span,
    input::document::{Document, Entry, SyntaxKind, SyntaxProblem},
};

/// Everything of the kind in a file, in its order. `is_key` says whether a name is a key that some
/// client knows: it tells a stray line from an accident.
#[must_use]
pub(super) fn problems(document: &Document, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
    let mut search =
        Search { document, is_key, index: 0, torn_off_until: 0, in_conflict: false, found: Vec::new() };
    for entry in document.entries() {
        search.index = entry.index;
        check_entry(&mut search, entry);
    }
    search.found.sort_by_key(|problem| problem.span);
    let bytes = document.source().bytes();
    if bytes.starts_with(b"\xff\xfe") || bytes.starts_with(b"\xfe\xff") {
        let span = Span::new(0, 2);
        search.found.insert(0, SyntaxProblem { kind: SyntaxKind::Utf16, span, entry: None });
    }
    search.found
}

/// Looks for every kind of problem at an entry.
fn check_entry<'a>(search: &mut Search<'a>, entry: Entry<'a>) {
    let raw = search.bytes(entry.span());
    if !raw.is_ascii() {
        keys::byte_order_mark(search, entry);
        values::invisible(search, entry);
    }
    let mut joined_by_mistake = false;
    if raw.contains(&b'\\') {
        if !escapes(search, entry) {
            values::eaten_backslash(search, entry);
        }
        joins::lost_continuation(search, entry);
        joined_by_mistake = joins::swallowed(search, entry);
    }
    joins::missing_continuation(search, entry);
    keys::shapes(search, entry);
    if search.index >= search.torn_off_until {
        values::quoted(search, entry);
    }
    if !joined_by_mistake {
        values::inline_comment(search, entry);
    }
    joins::broken_jaas(search, entry);
}

/// Escapes that stand for no character; whether one is malformed.
fn escapes(search: &mut Search<'_>, entry: Entry<'_>) -> bool {
    if !entry.has_lone_surrogate && search.document.malformed().is_none() {
        return false;
    }
    let mut text = decode::Text::new(search.document.source());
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
