//! Detects syntax problems in keys and whole lines.

use super::search::SyntaxSearch;
use crate::{
    base::source::{BYTE_ORDER_MARK, Span},
    base::text::is_key_char,
    input::document::{Entry, Separator, SyntaxKind},
};

pub(super) fn check_byte_order_mark(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    if entry.key_span.start == 0 && search.bytes(entry.key_span).starts_with(BYTE_ORDER_MARK) {
        let rest = entry.key.trim_start_matches('\u{feff}');
        let blank = rest.is_empty() && entry.has_empty_value();
        let harmless = blank || rest.starts_with(['#', '!']);
        search.add(SyntaxKind::ByteOrderMark { harmless }, Span::new(0, BYTE_ORDER_MARK.len()));
    }
}

/// Reports syntax from other formats: quoted keys, shell assignments, section headers, merge conflict markers
/// and `==`.
pub(super) fn check_foreign_syntax(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    let key = entry.key;
    let value = entry.marked_value();
    let bare = matches!(entry.separator, Separator::Blank | Separator::None);

    if super::values::is_quoted(key) && key.len() > 2 {
        search.add(SyntaxKind::QuotedKey, entry.key_span);
    } else if (key == "export" || key == "set") && entry.separator == Separator::Blank {
        if let Some((name, _)) = value.split_once('=')
            && is_name(name)
        {
            search.add(SyntaxKind::ShellAssignment { name: name.to_owned() }, entry.key_span);
        }
    } else if key.starts_with('[') && bare {
        let whole = search.document.source().text(entry.span());
        let inside = whole.trim_end().strip_prefix('[').and_then(|text| text.strip_suffix(']'));
        if inside.is_some_and(|text| text.chars().all(|c| is_key_char(c) || c == ' ')) {
            search.add(SyntaxKind::SectionHeader, entry.span());
        }
    } else if ["<<<<<<<", "|||||||", ">>>>>>>"].contains(&key) && bare {
        search.in_conflict = key != ">>>>>>>";
        search.add(SyntaxKind::ConflictMarker, entry.span());
    } else if search.in_conflict && key.is_empty() && value == "======" {
        // The marker is `=======`, but Java reads its first `=` as the separator.
        search.add(SyntaxKind::ConflictMarker, entry.span());
    } else if value.len() > 1 && search.bytes(entry.value_span).starts_with(b"=") && !key.is_empty() {
        let at = entry.value_span.start;
        search.add(SyntaxKind::DoubledSeparator, Span::new(at, at + 1));
    }
}

/// Whether `text` could be the name of a setting or an environment variable.
pub(super) fn is_name(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_') && text.chars().all(is_key_char)
}
