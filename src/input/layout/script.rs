//! Finds the string literals and assignments in a Groovy, Kotlin, Scala, Starlark or Clojure build script.
//! The syntax that these languages share is sufficient, so none is fully parsed.

use std::{
    ops::Range,
    sync::{Mutex, OnceLock, PoisonError},
};

use foldhash::HashMap;

/// A build script whose comments are replaced with spaces, so that byte offsets and line numbers are
/// preserved.
#[derive(Debug, Default)]
pub(crate) struct Script {
    text: String,
    /// The span of each literal, and the length of its opening quotes.
    literals: OnceLock<Vec<(Range<usize>, usize)>>,
    /// A cache of the start and end offsets of the literals assigned to each variable.
    assignments: Mutex<HashMap<String, Vec<(usize, usize)>>>,
}

/// A string literal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ScriptLiteral<'a> {
    /// The text between the quotes.
    pub text: &'a str,
    /// The offset of the opening quote.
    pub start: usize,
    /// The offset just after the closing quote.
    pub end: usize,
}

/// The comment syntax of a build script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Comments {
    /// `//` line comments and `/* */` block comments.
    Slashes,
    /// `#` line comments.
    Hash,
    /// `;` line comments.
    Semicolon,
}

impl Script {
    /// Creates a script from `text`, replacing its comments with spaces.
    pub(crate) fn new(text: &str, comments: Comments) -> Self {
        let mut bytes = text.as_bytes().to_vec();
        // Groovy and Kotlin also end a line at a single CR.
        for at in memchr::memchr_iter(b'\r', text.as_bytes()).filter(|at| !text[at + 1..].starts_with('\n')) {
            bytes[at] = b'\n';
        }

        let mut at = 0;
        while at < bytes.len() {
            let rest = &bytes[at..];
            let length = match (comments, rest) {
                (_, [quote @ (b'"' | b'\''), ..]) => {
                    at += literal_length(rest, *quote);
                    continue;
                }
                (Comments::Slashes, [b'/', b'/', ..])
                | (Comments::Hash, [b'#', ..])
                | (Comments::Semicolon, [b';', ..]) => {
                    rest.iter().position(|byte| *byte == b'\n').unwrap_or(rest.len())
                }
                (Comments::Slashes, [b'/', b'*', ..]) => {
                    rest.windows(2).skip(2).position(|end| end == b"*/").map_or(rest.len(), |end| end + 4)
                }
                _ => {
                    at += 1;
                    continue;
                }
            };
            for byte in bytes[at..at + length].iter_mut().filter(|byte| **byte != b'\n') {
                *byte = b' ';
            }
            at += length;
        }

        Self {
            text: String::from_utf8_lossy(&bytes).into_owned(),
            literals: OnceLock::new(),
            assignments: Mutex::default(),
        }
    }

    /// Returns the script's text, with comments replaced by spaces.
    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    /// Returns the text with every byte of its string literals replaced by a quote.
    pub(crate) fn masked_text(&self) -> String {
        let mut bytes = self.text.as_bytes().to_vec();
        for literal in self.literals() {
            bytes[literal.start..literal.end].fill(b'"');
        }
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Returns the 1-based line number of a byte offset.
    pub(crate) fn line(&self, at: usize) -> usize {
        1 + self.text.get(..at).unwrap_or(&self.text).matches('\n').count()
    }

    /// Returns the script's string literals in source order.
    pub(crate) fn literals(&self) -> Vec<ScriptLiteral<'_>> {
        self.literals_from(0).collect()
    }

    /// Returns the string literals that start at or after `offset`, in source order.
    pub(crate) fn literals_from(&self, offset: usize) -> impl Iterator<Item = ScriptLiteral<'_>> {
        let literals = self.literals.get_or_init(|| self.find_literals());
        let first = literals.partition_point(|(span, _)| span.start < offset);
        literals[first..].iter().map(|(span, quotes)| ScriptLiteral {
            text: self.text.get(span.start + quotes..span.end - quotes).unwrap_or_default(),
            start: span.start,
            end: span.end,
        })
    }

    fn find_literals(&self) -> Vec<(Range<usize>, usize)> {
        let bytes = self.text.as_bytes();
        let mut literals = Vec::new();
        let mut at = 0;
        while let Some(start) = memchr::memchr2(b'"', b'\'', &bytes[at..]).map(|next| at + next) {
            let length = literal_length(&bytes[start..], bytes[start]);
            at = start + length;
            let quotes = if bytes[start..at].starts_with(&[bytes[start]; 3]) && length >= 6 { 3 } else { 1 };
            if length > quotes * 2 || length == 2 {
                literals.push((start..at, quotes));
            }
        }
        literals
    }

    /// Returns the literals assigned to a variable, in any of these forms: `name = "…"`, `name: '…'`,
    /// `ext['name'] = "…"`, `set("name", "…")`, `val name: String by extra("…")` and
    /// `name = findProperty(…) ?: "…"`.
    pub(crate) fn assigned_literals(&self, name: &str) -> impl Iterator<Item = ScriptLiteral<'_>> + use<'_> {
        let mut cache = self.assignments.lock().unwrap_or_else(PoisonError::into_inner);
        let spans = cache.get(name).cloned().unwrap_or_else(|| {
            let spans: Vec<_> =
                self.find_assigned_literals(name).map(|literal| (literal.start, literal.end)).collect();
            cache.insert(name.to_owned(), spans.clone());
            spans
        });
        spans.into_iter().map(|(start, end)| ScriptLiteral {
            text: &self.text[start + 1..end - 1],
            start,
            end,
        })
    }

    fn find_assigned_literals<'a>(&'a self, name: &'a str) -> impl Iterator<Item = ScriptLiteral<'a>> {
        self.text.match_indices(name).filter_map(move |(start, _)| {
            let bytes = self.text.as_bytes();
            let end = start + name.len();
            let is_part = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'$');
            if start.checked_sub(1).and_then(|before| bytes.get(before)).is_some_and(is_part)
                || bytes.get(end).is_some_and(is_part)
            {
                return None;
            }
            let mut rest = self.text[end..].trim_start_matches(['"', '\'', ']', ')', ' ', '\t']);
            // Skip a Kotlin or Scala type annotation.
            if let Some(untyped) =
                rest.strip_prefix(':').and_then(|typed| typed.trim_start().strip_prefix("String"))
            {
                rest = untyped.trim_start();
            }
            let rest = ["by extra(", "by extra {", "=", ":", ","]
                .iter()
                .find_map(|operator| rest.strip_prefix(operator))?;
            let value = rest.trim_start_matches([' ', '\t', '\r', '\n']);
            let value = if value.starts_with(['"', '\'']) { value } else { skip_to_fallback(value)? };
            let quote = value.bytes().next().filter(|byte| matches!(byte, b'"' | b'\''))?;
            let start = self.text.len() - value.len();
            let length = literal_length(value.as_bytes(), quote);
            Some(ScriptLiteral { text: value.get(1..length.checked_sub(1)?)?, start, end: start + length })
        })
    }
}

/// Returns the rest of `value`, starting at the fallback operand of `x ?: "3.9.1"` or `x ? y : "3.9.1"`.
fn skip_to_fallback(value: &str) -> Option<&str> {
    let line = value.lines().next()?;
    let at = line.rfind(':').filter(|at| line[..*at].contains('?'))?;
    Some(value[at + 1..].trim_start_matches([' ', '\t']))
}

/// Returns the length of a literal, including its quotes. An unterminated literal ends at the end of its
/// line.
fn literal_length(bytes: &[u8], quote: u8) -> usize {
    let triple = [quote; 3];
    if bytes.starts_with(&triple) {
        return bytes.windows(3).skip(3).position(|end| end == triple).map_or(bytes.len(), |end| end + 6);
    }
    let mut at = 1;
    while at < bytes.len() {
        match bytes[at] {
            b'\\' => at += 2,
            b'\n' => return at,
            // An interpolation may contain quotes: "…:${property("kafkaVersion")}".
            b'$' if quote == b'"' && bytes.get(at + 1) == Some(&b'{') => {
                let line = bytes[at..].iter().take_while(|byte| **byte != b'\n');
                at += line.enumerate().find(|(_, byte)| **byte == b'}').map_or(2, |(end, _)| end + 1);
            }
            byte if byte == quote => return at + 1,
            _ => at += 1,
        }
    }
    bytes.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn removing_comments_preserves_line_numbers() {
        let script = Script::new("a // \"x\"\n/* 'y'\n*/ \"http://z\"\n'it''s'", Comments::Slashes);
        let texts: Vec<_> =
            script.literals().iter().map(|literal| (literal.text, script.line(literal.start))).collect();
        assert_eq!(texts, [("http://z", 3), ("it", 4), ("s", 4)]);
        let script = Script::new("a(\"x:${property(\"y\")}\")", Comments::Slashes);
        assert_eq!(script.literals()[0].text, "x:${property(\"y\")}");
        let script = Script::new("# \"x\"\nload(\"y\")", Comments::Hash);
        assert_eq!(script.literals().len(), 1);
    }

    #[test]
    fn finds_literals_in_each_assignment_syntax() {
        for text in [
            "kafkaVersion = '3.9.1'",
            "def kafkaVersion = \"3.9.1\"",
            "val kafkaVersion: String = \"3.9.1\"",
            "val kafkaVersion by extra(\"3.9.1\")",
            "ext['kafkaVersion'] = '3.9.1'",
            "extra[\"kafkaVersion\"] = \"3.9.1\"",
            "ext.kafkaVersion = '3.9.1'",
            "set('kafkaVersion', '3.9.1')",
            "ext { x = 1; kafkaVersion = '3.9.1' }",
            "versions = [ kafkaVersion: '3.9.1' ]",
            "kafkaVersion = project.findProperty('kafka') ?: '3.9.1'",
            "versions[\"kafkaVersion\"] = project.hasProperty('kafka') ? project.properties['kafka'] : \
             \"3.9.1\"",
            "println(kafkaVersion == \"1\")\nval kafkaVersion = \"3.9.1\"",
            "myKafkaVersion = '1'\nkafkaVersion2 = '2'\nkafkaVersion = '3.9.1'",
        ] {
            let script = Script::new(text, Comments::Slashes);
            assert_eq!(
                script.assigned_literals("kafkaVersion").map(|value| value.text).next(),
                Some("3.9.1"),
                "{text}"
            );
        }
        assert_eq!(
            Script::new("uses(kafkaVersion)", Comments::Slashes).assigned_literals("kafkaVersion").next(),
            None
        );
        assert_eq!(
            Script::new("kafkaVersion = other", Comments::Slashes).assigned_literals("kafkaVersion").next(),
            None
        );
    }

    #[test]
    fn unterminated_literal_ends_at_the_line_break() {
        let script = Script::new("a = \"open\nb = 'x\\'y'", Comments::Slashes);
        assert_eq!(script.literals().last().unwrap().text, "x\\'y");
        for text in ["\"", "'''", "\"\"\"", "\"\\", "/*", "//"] {
            let _ = Script::new(text, Comments::Slashes).literals();
        }
    }
}
