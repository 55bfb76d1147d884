//! Removes the comments from a text of any syntax.
//!
//! A marker that may have another meaning is not treated as a comment, because that would hide signs.

use memchr::memmem;

use crate::{base::source::Source, input::layout::FileType};

/// The markers that make a whole line a comment, if they start it.
const LINE_MARKERS: [&str; 9] = ["#", "//", ";", "!", ":: ", "-- ", "% ", "REM ", "rem "];
/// The starts of code that look like a comment: directives of C and ytt, and interpolation.
const NOT_COMMENTS: [&str; 3] = ["#include", "#@", "#{"];
/// The comments of XML and of template languages.
const BLOCKS: [(&str, &str); 5] =
    [("<!--", "-->"), ("{{/*", "*/"), ("{{- /*", "*/"), ("{# ", "#}"), ("<%#", "%>")];

/// Returns a file's text without its comments, unless the file has none of `words` anywhere.
pub(crate) fn code_with(source: &Source, words: &[&str]) -> Option<String> {
    source.contains_any(words).then(|| without_comments(source.file_name(), source.bytes()))
}

/// Whether a file has any of `words` outside its comments.
pub(crate) fn has_outside_comments(source: &Source, words: &[&str]) -> bool {
    code_with(source, words).is_some_and(|text| words.iter().any(|word| text.contains(word)))
}

/// Returns a text in ASCII with spaces in place of its comments. All offsets stay the same.
pub(crate) fn without_comments(file_name: &str, bytes: &[u8]) -> String {
    let is_code = FileType::of(file_name) == FileType::SourceCode;
    let is_python = file_name.rsplit('.').next() == Some("py");
    let mut text = bytes.to_vec();
    // Spaces in place of a byte order mark would indent the first line.
    if let Some(mark) = text.get_mut(..3).filter(|start| *start == "\u{feff}".as_bytes()) {
        mark.fill(b'\n');
    }

    let mut at = 0;
    let mut is_line_start = true;
    let mut quote = None;
    // A block without an end is not a comment. Remembering that keeps the time linear.
    let mut missing_ends = Vec::new();

    while let Some(&byte) = text.get(at) {
        let mut length = 0;
        match byte {
            b'\r' if text.get(at + 1) != Some(&b'\n') => {
                text[at] = b'\n';
                continue;
            }
            b'\n' => (is_line_start, quote) = (true, None),
            0x80.. => (text[at], is_line_start) = (b'?', false),
            b' ' | b'\t' if is_line_start => {
                at += text[at..].iter().take_while(|next| matches!(next, b' ' | b'\t')).count();
                continue;
            }
            _ if !is_line_start && is_plain(byte) => {
                at += text[at..].iter().take_while(|next| is_plain(**next)).count();
                continue;
            }
            _ => {
                let rest = &text[at..];
                let ends_code =
                    |byte: u8| is_code && !is_python && b";,{})".contains(&byte) && rest[0] == b'/';
                let may_follow = at == 0 || text[at - 1].is_ascii_whitespace() || ends_code(text[at - 1]);

                if let Some((start, end)) = block_at(rest, is_line_start, is_code, is_python)
                    && quote.is_none()
                    && !missing_ends.contains(&end)
                {
                    match memmem::find(&rest[start.len()..], end.as_bytes()) {
                        Some(inner) => length = start.len() + inner + end.len(),
                        None => missing_ends.push(end),
                    }
                } else if quote.is_none() && starts_line_comment(rest, is_line_start, may_follow, is_code) {
                    length = memchr::memchr2(b'\n', b'\r', rest).unwrap_or(rest.len());
                } else if matches!(byte, b'"' | b'\'') && (at == 0 || text[at - 1] != b'\\') {
                    quote = if quote == Some(byte) { None } else { quote.or(Some(byte)) };
                }
                is_line_start &= length > 0;
            }
        }

        for byte in &mut text[at..at + length] {
            *byte = if *byte == b'\n' { b'\n' } else { b' ' };
        }
        at += length.max(1);
    }
    String::from_utf8(text).unwrap_or_default()
}

/// Whether a byte stays as it is, and starts neither a comment nor a string, unless it is the first of its line.
const fn is_plain(byte: u8) -> bool {
    !matches!(byte, b'\n' | b'\r' | b'"' | b'\'' | b'#' | b'/' | b'<' | b'{' | 0x80..)
}

/// Prepares a text that is not code. A quoted string may hold a whole file, so its line breaks become real. The
/// options of Kafka's tools configure no service, so they are removed. All offsets stay the same.
pub(super) fn settings_text(text: &str) -> String {
    const TOOLS: [&str; 6] =
        ["-console-consumer", "-console-producer", "er-perf-test", "kafka-verifiable-", "kafkacat", "kcat"];

    // `${A:-1}` is 1 in a shell, but -1 in Spring.
    let is_shell =
        text.contains(":-1}") && ["export ", "ENV ", "exec "].iter().any(|word| text.contains(word));
    let unescaped = text.replace("\\n", " \n");
    let mut bytes = if is_shell { unescaped.replace(":-1}", ":1} ") } else { unescaped }.into_bytes();

    for start in TOOLS.iter().flat_map(|tool| memmem::find_iter(text.as_bytes(), tool)) {
        let name_length = text[start..].bytes().take(40).position(|byte| byte == b' ' || byte == b'\n');
        let mut at = start + name_length.unwrap_or(0);
        if !matches!(bytes[at..], [b' ', b'-' | b'\\', ..]) {
            continue;
        }

        while let Some(&byte) = bytes.get(at).filter(|byte| !b"\n;&|".contains(byte)) {
            if text.as_bytes()[at - 1].is_ascii_whitespace() && is_for_another_program(&text[at..]) {
                break;
            }
            bytes[at] = b' ';
            at += 1;
            // A backslash continues the command on the next line.
            if byte == b'\\'
                && let Some(line_end) = bytes[at..].iter().take(2).position(|next| *next == b'\n')
            {
                at += line_end + 1;
            }
        }
    }
    String::from_utf8(bytes).unwrap_or_default()
}

/// Whether a text starts with a variable or an application's option. Kafka's tools take neither.
fn is_for_another_program(rest: &str) -> bool {
    let after_variable = rest.trim_start_matches(|next| matches!(next, 'A'..='Z' | '0'..='9' | '_' | '"'));
    after_variable.starts_with('=')
        || rest.starts_with("--spring.")
        || (rest.starts_with("-D") && !rest.starts_with("-D "))
}

/// Returns the markers of the block comment or long Python string that starts `rest`.
fn block_at(
    rest: &[u8],
    is_line_start: bool,
    is_code: bool,
    is_python: bool,
) -> Option<(&'static str, &'static str)> {
    match rest {
        // In configuration, `/*` is usually a pattern of paths.
        [b'/', b'*', next, ..] if (is_code && !is_python) || (is_line_start && b" *\r\n".contains(next)) => {
            Some(("/*", "*/"))
        }
        // Any long string is skipped, because its closing quotes would otherwise look like the start of a docstring.
        [b'"', b'"', b'"', ..] if is_python => Some(("\"\"\"", "\"\"\"")),
        [b'<' | b'{', ..] => BLOCKS.into_iter().find(|(start, _)| rest.starts_with(start.as_bytes())),
        _ => None,
    }
}

/// `may_follow` is whether a comment may follow the character before `rest`.
fn starts_line_comment(rest: &[u8], is_line_start: bool, may_follow: bool, is_code: bool) -> bool {
    let starts_with = |markers: &[&str]| markers.iter().any(|marker| rest.starts_with(marker.as_bytes()));
    let is_marked = if is_line_start {
        starts_with(&LINE_MARKERS) && !(is_code && matches!(rest[0], b'!' | b':'))
    } else {
        may_follow && starts_with(&LINE_MARKERS[..2])
    };
    is_marked && !starts_with(&NOT_COMMENTS)
}
