//! Finds the package, the imports and the supertypes of a source file without parsing it.

use memchr::memmem;

use super::languages::front_end;
use crate::base::{
    source::{KeyProbe, Probe, Source},
    text::is_word_byte,
};

/// The maximum number of bytes to search in a declaration's header.
pub(super) const MAX_HEADER: usize = 2048;

pub(super) static PACKAGE: Probe<String> = Probe::new("package", package);

pub(super) static IMPORTS: KeyProbe = KeyProbe {
    name: "imports",
    for_each_key: |source, add| imported_names(source).into_iter().for_each(add),
};

pub(super) static SUPERTYPES: KeyProbe =
    KeyProbe { name: "supertypes", for_each_key: |source, add| header_words(source).for_each(add) };

fn package(source: &Source) -> String {
    let text = source.bytes();
    let text = &text[..text.len().min(4 * MAX_HEADER)];
    let clauses = memmem::find_iter(text, "package ")
        .filter(|at| *at == 0 || matches!(text[at - 1], b'\n' | b'/' | 0xbf));
    let names = clauses.filter_map(|at| {
        let rest = text[at + "package".len()..].trim_ascii_start();
        rest.strip_prefix(b"object ")
            .unwrap_or(rest)
            .split(|byte| !is_word_byte(*byte) && !b".`".contains(byte))
            .next()
    });
    String::from_utf8_lossy(&names.collect::<Vec<_>>().join(&b'.')).replace('`', "")
}

/// Returns the names in a file's imports. On the JVM, these are classes, members and wildcard-imported
/// packages.
fn imported_names(source: &Source) -> Vec<&[u8]> {
    let text = source.bytes();
    let is_jvm = front_end(source.file_name()).is_some_and(|front_end| front_end.dialect.is_jvm);
    let mut names = Vec::new();
    for at in source.occurrences("import") {
        let near = &text[at.saturating_sub(128)..at];
        let start = at - near.iter().rev().take_while(|byte| **byte != b'\n').count();
        let statement = &text[start..at + statement_length(&text[at..text.len().min(at + 4 * MAX_HEADER)])];

        for path in statement.split(|byte| !is_word_byte(*byte) && !b".*".contains(byte)) {
            let mut parts = path.rsplit(|byte| *byte == b'.');
            let last = parts.next().unwrap_or_default();
            let is_whole_package = matches!(last, b"*" | b"_" | b"") && path.len() > last.len();
            if is_whole_package {
                names.push(&path[..path.len() - last.len() - 1]);
            }
            names.extend(parts.filter(|part| !is_jvm || part.first().is_some_and(u8::is_ascii_uppercase)));
            if !matches!(last, b"" | b"import") {
                names.push(last);
            }
        }
    }
    names
}

/// Returns the words in a file's class headers, which include all supertypes.
fn header_words(source: &Source) -> impl Iterator<Item = &[u8]> {
    let text = source.bytes();
    let keywords = match front_end(source.file_name()).map(|front_end| front_end.dialect.name) {
        Some("java" | "scala") => ["extends", "implements"],
        _ => ["class ", "object"],
    };
    let starts = keywords.into_iter().flat_map(move |keyword| memmem::find_iter(text, keyword));
    let headers = starts.filter_map(move |at| {
        text[at..text.len().min(at + MAX_HEADER)].split(|byte| b"{;".contains(byte)).next()
    });
    let creations = memmem::find_iter(text, "new ").filter_map(|at| anonymous_class_header(&text[at..]));
    headers
        .chain(creations)
        .flat_map(|header| header.split(|byte| !is_word_byte(*byte)))
        .filter(|word| !word.is_empty())
}

/// Returns the length of the first line of `text`, ignoring line breaks inside brackets.
fn statement_length(text: &[u8]) -> usize {
    let mut from = 0;
    while let Some(at) = memchr::memchr3(b'\n', b'(', b'{', &text[from..]).map(|at| from + at) {
        if text[at] == b'\n' {
            return at;
        }
        from = memchr::memchr2(b')', b'}', &text[at..]).map_or(text.len(), |end| at + end);
    }
    text.len()
}

/// Returns the anonymous class header at the start of `text`, if any: `new A(…) {` or `new A with B`.
fn anonymous_class_header(text: &[u8]) -> Option<&[u8]> {
    let mut depth = 0_usize;
    let end = text.iter().take(MAX_HEADER).position(|byte| {
        match byte {
            b'(' | b'[' => depth += 1,
            b')' | b']' if depth > 0 => depth -= 1,
            _ => return depth == 0 && !is_word_byte(*byte) && !b" \t.,<>?".contains(byte),
        }
        false
    });
    let (header, rest) = text.split_at(end.unwrap_or(text.len().min(MAX_HEADER)));
    let has_body = end.is_none() || matches!(rest.trim_ascii_start(), [b'{', ..] | [b':', b'\r' | b'\n', ..]);
    (has_body || memmem::find(header, b" with ").is_some()).then_some(header)
}
