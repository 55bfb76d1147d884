//! Escapes keys and values so that Java reads them back unchanged in any file encoding. Every non-ASCII
//! character becomes `\uXXXX`.

use std::io::{self, Write};

/// Writes one escaped `key=value` line.
pub fn write_pair(out: &mut dyn Write, key: &str, value: &str) -> io::Result<()> {
    writeln!(out, "{}={}", escape_key(key), escape_value(value))
}

/// Escapes a key for a properties file.
#[must_use]
pub fn escape_key(key: &str) -> String {
    escape(key, |at, c| matches!(c, ' ' | '=' | ':') || (at == 0 && matches!(c, '#' | '!')))
}

/// Escapes a value for a properties file, using as few escapes as possible so that it stays readable.
#[must_use]
pub fn escape_value(value: &str) -> String {
    let leading_spaces = value.len() - value.trim_start_matches(' ').len();
    escape(value, |at, c| at < leading_spaces || (at == 0 && matches!(c, '=' | ':')))
}

fn escape(text: &str, needs_backslash: impl Fn(usize, char) -> bool) -> String {
    let mut escaped = String::with_capacity(text.len());
    for (at, c) in text.char_indices() {
        match c {
            '\t' => escaped.push_str(r"\t"),
            '\n' => escaped.push_str(r"\n"),
            '\r' => escaped.push_str(r"\r"),
            '\x0c' => escaped.push_str(r"\f"),
            ' '..='~' => {
                if c == '\\' || needs_backslash(at, c) {
                    escaped.push('\\');
                }
                escaped.push(c);
            }
            _ => escaped.push_str(&unicode_escape(c)),
        }
    }
    escaped
}

/// Returns the `\uXXXX` escape of a character, as a surrogate pair if necessary.
pub(super) fn unicode_escape(c: char) -> String {
    let units = &mut [0; 2];
    let escapes: Vec<String> = c.encode_utf16(units).iter().map(|unit| format!("\\u{unit:04x}")).collect();
    escapes.concat()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::input::syntax::properties::load_utf16;

    #[test]
    fn values_are_minimally_escaped() {
        for (value, expected) in [
            ("a.example:9092,b.example:9092", "a.example:9092,b.example:9092"),
            ("C:\\kafka\\new", "C:\\\\kafka\\\\new"),
            ("  x = y # z ", "\\ \\ x = y # z "),
            (":CLIENT_ID:", "\\:CLIENT_ID:"),
            ("a\nb\u{1}é😀", "a\\nb\\u0001\\u00e9\\ud83d\\ude00"),
        ] {
            assert_eq!(escape_value(value), expected);
        }
        assert_eq!(escape_key("# a:b=c#"), "\\#\\ a\\:b\\=c#");
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: proptest::test_runner::RngSeed::Fixed(1),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        #[test]
        fn escaped_pairs_round_trip(key in "(?s).{0,9}", value in "(?s)([ =:#!\\\\\t\n]|.){0,9}") {
            let mut lines = Vec::new();
            write_pair(&mut lines, &key, &value).unwrap();
            // After an empty key, a space would be indentation rather than a separator.
            let between = if key.is_empty() { "=" } else { " " };
            for separator in ["=", ":", " = ", between] {
                let line = format!("{}{separator}{}\r\n", escape_key(&key), escape_value(&value));
                lines.extend(line.bytes());
            }
            let pair = (key.encode_utf16().collect(), value.encode_utf16().collect());
            prop_assert_eq!(load_utf16(&lines), Ok(vec![pair; 5]));
        }
    }
}
