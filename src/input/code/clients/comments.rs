//! Tells code from comments in Java, Kotlin and Scala without parsing the file.

use memchr::{memchr2, memchr3, memmem};

use crate::input::code::source_file::SourceFile;

/// Returns the offsets of a whole word outside comments.
pub(super) fn code_occurrences<'a>(file: &'a SourceFile, word: &'a str) -> impl Iterator<Item = usize> {
    let mut position = 0;
    let mut is_comment = false;
    file.occurrences(word).filter(move |at| {
        let text = file.source.bytes();
        while let Some(skipped) = text.get(position..*at).and_then(|rest| memchr3(b'/', b'"', b'\'', rest)) {
            let start = position + skipped;
            is_comment = text[start] == b'/';
            position = start + token_length(text, start).unwrap_or(1);
        }
        position = position.max(*at);
        !is_comment || position == *at
    })
}

/// Returns the length of the comment, string or quote character that starts at `start`, if there is one.
fn token_length(text: &[u8], start: usize) -> Option<usize> {
    // A path such as `a/*` may be in a string within an interpolation.
    let is_in_path =
        text[..start].last().is_some_and(|byte| byte.is_ascii_alphanumeric() || b"\"*".contains(byte));
    match &text[start..] {
        rest @ [b'/', b'/', ..] => memchr2(b'\n', b'\r', rest).or(Some(rest.len())),
        [b'/', b'*', rest @ ..] if !is_in_path => Some(memmem::find(rest, b"*/").unwrap_or(rest.len()) + 4),
        [b'"', b'"', b'"', rest @ ..] => Some(memmem::find(rest, b"\"\"\"")? + 6),
        [b'"', rest @ ..] => {
            let mut is_escaped = false;
            let end = rest.iter().position(|byte| {
                let ends = !is_escaped && b"\"\r\n".contains(byte);
                is_escaped = !is_escaped && *byte == b'\\';
                ends
            });
            Some(end.unwrap_or(rest.len()) + 2)
        }
        [b'\'', b'"', b'\'', ..] | [b'\'', b'\\', b'"', ..] => Some(3),
        _ => None,
    }
}
