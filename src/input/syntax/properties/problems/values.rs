//! Detects syntax problems in values: quotes, inline comments, invisible characters and dropped backslashes.

use std::ops::Range;

use super::search::SyntaxSearch;
use crate::{
    base::source::Span,
    input::{
        document::{Entry, SyntaxKind},
        syntax::properties::lines,
    },
};

/// Returns the range of `value` that remains after Java's `String.trim`, which every client applies.
pub(super) fn trimmed_range(value: &str) -> Range<usize> {
    let is_trimmed = |c: char| c <= ' ';
    let start = value.len() - value.trim_start_matches(is_trimmed).len();
    start..value.trim_end_matches(is_trimmed).len().max(start)
}

/// Reports a quoted value, unless the key is also quoted and so has already been reported.
pub(super) fn check_quoted_value(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    let inside = trimmed_range(entry.marked_value());
    if is_quoted(&entry.marked_value()[inside.clone()]) && !is_quoted(entry.key) {
        let span = entry.value_part(inside);
        search.add(SyntaxKind::QuotedValue, span);
    }
}

/// Whether all of `text` is enclosed in one pair of quotes, unlike `"a","b"`. A JAAS login module counts even
/// if it has inner quotes, because a JAAS value must not start with a quote.
pub(super) fn is_quoted(text: &str) -> bool {
    let Some(open) = text.chars().next() else { return false };
    let close = match open {
        '"' | '\'' => open,
        '“' => '”',
        '‘' => '’',
        _ => return false,
    };
    text[open.len_utf8()..]
        .strip_suffix(close)
        .is_some_and(|inside| !inside.contains([open, close]) || inside.contains("LoginModule"))
}

pub(super) fn check_inline_comment(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    let value = entry.marked_value();
    // Fast path: most values have no comment marker.
    if memchr::memchr2(b'#', b'/', value.as_bytes()).is_none() {
        return;
    }

    let end = trimmed_range(value).end;
    let last_quotes = ['"', '\''].map(|quote| (quote, value.rfind(quote)));
    let detect_slashes = last_quotes.iter().all(|(_, last)| last.is_none()) && !value.contains(';');
    let mut open_quotes = [false; 2];
    // The start of the whitespace before the current character, and whether that whitespace starts the value.
    let mut whitespace_start = 0;
    let mut at_value_start = true;
    for (at, c) in value[..end].char_indices() {
        let rest = &value[at..end];
        let after_whitespace = at_value_start || whitespace_start < at;
        // An open quote counts only if another one follows, so the apostrophe in `it's` hides no comment.
        let in_quotes = last_quotes.iter().zip(open_quotes).any(|((_, last), open)| open && Some(at) < *last);
        let starts_comment = match c {
            '#' if after_whitespace && !in_quotes => is_hash_comment(at_value_start, rest),
            '/' if after_whitespace && !at_value_start && detect_slashes => is_slash_comment(rest),
            _ => false,
        };
        if starts_comment {
            let span = entry.value_part(whitespace_start..value.len());
            search.add(SyntaxKind::InlineComment, span);
            return;
        }

        for ((quote, _), open) in last_quotes.iter().zip(&mut open_quotes) {
            *open ^= *quote == c;
        }
        if !is_space_or_tab(c) {
            whitespace_start = at + c.len_utf8();
            at_value_start = false;
        }
    }
}

/// Whether the `#` at the start of `rest` begins a comment, unlike `#{…}`, `#!` or `#1`. It must be followed
/// by whitespace or a letter. At the start of a value only whitespace counts, which excludes colours such as
/// `#fff`.
fn is_hash_comment(at_value_start: bool, rest: &str) -> bool {
    let rest = rest.trim_start_matches('#');
    if at_value_start {
        rest.starts_with(is_space_or_tab)
    } else {
        rest.is_empty() || rest.starts_with(|c: char| is_space_or_tab(c) || c.is_alphabetic())
    }
}

/// Whether `rest` starts with `//` and whitespace. The caller excludes URLs, which have no whitespace before
/// the slashes, and JAAS values, which may contain such comments.
fn is_slash_comment(rest: &str) -> bool {
    rest.strip_prefix("//").is_some_and(|rest| rest.starts_with(is_space_or_tab))
}

fn is_space_or_tab(c: char) -> bool {
    matches!(c, ' ' | '\t')
}

pub(super) fn check_invisible_characters(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    for (text, is_key) in [(entry.key, true), (entry.marked_value(), false)] {
        // A byte order mark at the start of the file is reported separately.
        let skip = if entry.key_span.start == 0 && is_key && text.starts_with('\u{feff}') {
            '\u{feff}'.len_utf8()
        } else {
            0
        };
        let rest = &text[skip..];
        let Some((at, character)) = rest.char_indices().find(|&(_, c)| is_invisible(c)) else {
            continue;
        };
        let run = rest[at..].find(|c| !is_invisible(c)).unwrap_or(rest.len() - at);
        let part = skip + at..skip + at + run;
        let span = if is_key { entry.key_part(part) } else { entry.value_part(part) };
        search.add(SyntaxKind::InvisibleCharacter { character }, span);
    }
}

/// Whether `c` is a zero-width character, or whitespace that Java's `String.trim` does not remove.
fn is_invisible(c: char) -> bool {
    (!c.is_ascii() && c.is_whitespace())
        || matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
        || matches!(c, '\u{2060}'..='\u{2064}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

/// Reports a backslash that Java drops because it precedes an ordinary letter or digit. `\t`, `\n`, `\r` and
/// `\f` are reported only if the value looks like a path, because elsewhere they are intentional, as in a PEM
/// key.
pub(super) fn check_dropped_backslash(search: &mut SyntaxSearch<'_>, entry: Entry<'_>) {
    let raw = search.bytes(entry.value_span);
    let looks_like_path = is_path(raw);

    let mut at = 0;
    while let Some(distance) = raw[at..].iter().position(|&byte| byte == b'\\') {
        let backslash = at + distance;
        match raw.get(backslash + 1) {
            Some(b't' | b'n' | b'r' | b'f') if !looks_like_path => {}
            Some(b'u') => {}
            Some(byte) if byte.is_ascii_alphanumeric() => {
                let start = entry.value_span.start + backslash;
                search.add(SyntaxKind::EatenBackslash, Span::new(start, start + 2));
                return;
            }
            _ => {}
        }
        at = (backslash + 2).min(raw.len());
    }
}

/// Whether a raw value looks like a path: it has a drive letter, a UNC server prefix or a known file
/// extension.
fn is_path(raw: &[u8]) -> bool {
    const EXTENSIONS: [&[u8]; 16] = [
        b".jks",
        b".p12",
        b".pfx",
        b".pem",
        b".crt",
        b".cer",
        b".der",
        b".key",
        b".keytab",
        b".keystore",
        b".truststore",
        b".conf",
        b".cfg",
        b".properties",
        b".xml",
        b".json",
    ];

    let text = raw.trim_ascii_end();
    let has_drive = text.windows(3).enumerate().any(|(at, window)| {
        let at_word_start = at == 0 || !text[at - 1].is_ascii_alphanumeric();
        at_word_start && window[0].is_ascii_alphabetic() && &window[1..] == br":\"
    });
    let has_server = text.starts_with(br"\\") && text.get(2).is_some_and(u8::is_ascii_alphanumeric);

    let tail = text[text.len().saturating_sub(16)..].to_ascii_lowercase();
    let has_extension = EXTENSIONS.iter().any(|extension| tail.ends_with(extension));
    let is_file_name = has_extension && !text.iter().any(|&byte| lines::is_whitespace(byte));
    has_drive || has_server || is_file_name
}
