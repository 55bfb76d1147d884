//! Compares our properties parser with the java-properties crate. They must agree, except that ours follows
//! the JDK on inputs for which the crate does not.

use ackward::properties::{load_utf16, read};
use ackward::source::Source;
use java_properties::{Line, LineContent, PropertiesIter};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

type Pairs = Vec<(String, String)>;

/// Parses `bytes` as ISO 8859-1 with our parser. Returns `None` if Java would throw.
fn parse_with_ackward(bytes: &[u8]) -> Option<Pairs> {
    let text = |units: Vec<u16>| String::from_utf16_lossy(&units);
    let pairs = load_utf16(bytes).ok()?;
    Some(pairs.into_iter().map(|(key, value)| (text(key), text(value))).collect())
}

/// Parses `bytes` with the java-properties crate. Returns `None` on an error.
fn parse_with_crate(bytes: &[u8]) -> Option<Pairs> {
    PropertiesIter::new(bytes)
        .filter_map(|line| match line.map(Line::consume_content) {
            Ok(LineContent::KVPair(key, value)) => Some(Ok((key, value))),
            Ok(LineContent::Comment(_)) => None,
            Err(e) => Some(Err(e)),
        })
        .collect::<Result<_, _>>()
        .ok()
}

/// Tests inputs on which the java-properties crate differs from the JDK. The expected results are the JDK's.
#[test]
fn parser_follows_the_jdk_when_the_crate_does_not() {
    let pair = |key: &str, value: &str| (key.to_owned(), value.to_owned());
    for (bytes, jdk) in [
        // The crate decodes windows-1252, and looks for byte order marks.
        (&b"a=\x80"[..], Some(vec![pair("a", "\u{80}")])),
        (b"\xef\xbb\xbfa=b", Some(vec![pair("\u{ef}\u{bb}\u{bf}a", "b")])),
        // The crate rejects all surrogates, and accepts `+` as a digit.
        (br"a=\ud83d\ude00", Some(vec![pair("a", "\u{1f600}")])),
        (br"a=\u+041", None),
        // The crate processes escapes in comments.
        (b"# C:\\users", Some(vec![])),
        // After a line continuation, the crate strips more than Java's three whitespace characters.
        (b"a=b\\\n\x0bc", Some(vec![pair("a", "b\u{b}c")])),
        (b"a=b\\\n\xa0c", Some(vec![pair("a", "b\u{a0}c")])),
        // The crate drops a last line that ends with a backslash.
        (b"a=b\\", Some(vec![pair("a", "b")])),
        // The crate finds no entry if a file ends with a lone backslash.
        (b"\\\n", Some(vec![pair("", "")])),
    ] {
        assert_eq!(parse_with_ackward(bytes), jdk, "of {:?}", bytes.escape_ascii().to_string());
        assert_ne!(parse_with_crate(bytes), jdk, "of {:?}", bytes.escape_ascii().to_string());
    }
}

/// Whether the input avoids all known differences between the crate and the JDK.
fn avoids_known_differences(bytes: &[u8]) -> bool {
    let has = |part: &[u8]| bytes.windows(part.len()).any(|window| window == part);
    let lines_fit = bytes.split(|byte| matches!(byte, b'\r' | b'\n')).all(|line| {
        let line = line.trim_ascii_start();
        let comment_with_escape = matches!(line, [b'#' | b'!', ..]) && has(br"\u");
        let non_java_whitespace = matches!(line, [b'\x0b' | b'\xa0' | b'\x85', ..]);
        line != br"\" && !comment_with_escape && !non_java_whitespace
    });
    let marks: [&[u8]; 3] = [b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff"];
    lines_fit
        && !bytes.ends_with(br"\")
        && !has(br"u+")
        && !has(br"ud")
        && !marks.iter().any(|mark| bytes.starts_with(mark))
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 2048,
        rng_seed: RngSeed::Fixed(9),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn parser_matches_the_crate_except_for_known_differences(parts in prop::collection::vec(
        prop::sample::select(vec![
            "\\", "\\", "\n", "\r", "\r\n", " ", "\t", "\x0c", "=", ":", "#", "!", "a", "key", "u",
            "\\u0041", "\\u00", "4", "n", "\0", "\u{e9}", "\u{a0}", "\\\n", "\\\r\n ", "\\\\",
        ]),
        0..12,
    )) {
        let bytes: Vec<u8> = parts.concat().chars().map(|c| u8::try_from(c).unwrap()).collect();
        if avoids_known_differences(&bytes) {
            prop_assert_eq!(parse_with_ackward(&bytes), parse_with_crate(&bytes));
        }
    }

    /// Arbitrary bytes can be parsed, and every span points to the matching source text.
    #[test]
    fn spans_match_the_source_text(bytes in prop::collection::vec(any::<u8>(), 0..64),
                                   text in "(?s)([a =:#\\\\\r\n]|\\\\u00e9|.){0,40}") {
        for bytes in [bytes, text.into_bytes()] {
            let document = read(Source::new("a.properties", bytes));
            let source = document.source();
            let mut previous_end = 0;
            for entry in document.entries() {
                prop_assert!(previous_end <= entry.key_span.start);
                prop_assert!(entry.key_span.end <= entry.value_span.start);
                prop_assert_eq!(source.line_at(entry.key_span.start), entry.line);
                previous_end = entry.value_span.end;
                for (at, c) in entry.marked_value().char_indices() {
                    let span = entry.value_part(at..at + c.len_utf8());
                    let raw = source.text(span);
                    prop_assert!(raw.starts_with('\\') || raw == c.to_string());
                }
            }
            prop_assert!(previous_end <= source.bytes().len());
        }
    }
}
