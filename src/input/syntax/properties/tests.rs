use super::*;
use crate::input::document::{Change, NewEntry};

fn pairs(text: &str) -> Vec<(String, String)> {
    read_text(text).entries().map(|e| (e.key.to_owned(), e.marked_value().to_owned())).collect()
}

/// The expected pairs were recorded from `java.util.Properties.load` in JDK 17.
#[test]
fn matches_java_properties_load() {
    for (text, expected) in [
        ("", &[][..]),
        ("acks=all   ", &[("acks", "all   ")]),
        ("acks = all", &[("acks", "all")]),
        ("acks:all", &[("acks", "all")]),
        ("acks all", &[("acks", "all")]),
        ("acks \t\x0c=\x0c\tall", &[("acks", "all")]),
        ("acks==all", &[("acks", "=all")]),
        ("acks : = all", &[("acks", "= all")]),
        ("acks=all # comment", &[("acks", "all # comment")]),
        ("t=C:\\kafka\\new\\trust.jks", &[("t", "C:kafka\new\trust.jks")]),
        ("acks=1\nacks=all", &[("acks", "1"), ("acks", "all")]),
        ("\u{feff}acks=1", &[("\u{feff}acks", "1")]),
        ("a=x,\\\n  y", &[("a", "x,y")]),
        ("a=x,\\\r\n  y\rb=\rc", &[("a", "x,y"), ("b", ""), ("c", "")]),
        ("a=x,\\ \ny", &[("a", "x, "), ("y", "")]),
        ("a=x\\\n# y", &[("a", "x# y")]),
        ("a=x\\\n\nb=y", &[("a", "x"), ("b", "y")]),
        ("a=x\\\\\nb=y\\\\\\\n  z", &[("a", "x\\"), ("b", "y\\z")]),
        ("\"acks\"=\"all\"", &[("\"acks\"", "\"all\"")]),
        ("[producer]", &[("[producer]", "")]),
        ("export ACKS=all", &[("export", "ACKS=all")]),
        ("=all\nacks", &[("", "all"), ("acks", "")]),
        ("  # c\n\t! c\\\na\\ b\\=c=\\ d\\#", &[("a b=c", " d#")]),
        ("a=\u{a0}b\u{200b}", &[("a", "\u{a0}b\u{200b}")]),
        ("k\\\n  ey \\\n = \\\n v\\u00\\\n  41", &[("key", "vA")]),
        ("a=\\ud83d\\\n \\ude00\\ud83d", &[("a", "\u{1f600}\u{fffd}")]),
        ("a=\\\\u0041\\u0041\\U\\q\\", &[("a", "\\u0041AUq")]),
        ("\\", &[("", "")]),
        ("\\\n", &[("", "")]),
        ("\\\r\n", &[]),
        ("\\\n#c\n\\\n\n\\\n a", &[("a", "")]),
        ("a\0=\0", &[("a\0", "\0")]),
    ] {
        let expected: Vec<_> = expected.iter().map(|&(k, v)| (k.to_owned(), v.to_owned())).collect();
        assert_eq!(pairs(text), expected, "of {text:?}");
    }
}

fn read_text(text: &str) -> Document {
    read(Source::new("a.properties", text.as_bytes().to_vec()))
}

/// Returns `text` with `change` applied.
fn apply_change(text: &str, change: &Change) -> String {
    let mut edited = text.to_owned();
    edited.replace_range(change.span.start..change.span.end, &change.text);
    edited
}

#[test]
fn a_surrogate_is_paired_only_with_another_unicode_escape() {
    assert_eq!(read_text(r"a=\ud83d\ude00").entry(0).marked_value(), "\u{1f600}");
    assert_eq!(read_text(r"a=\ud83d--de00").entry(0).marked_value(), "\u{fffd}--de00");
}

#[test]
fn part_of_an_escaped_character_maps_to_the_whole_escape_unless_it_is_empty() {
    let document = read_text(r"a=\u00e9");
    let entry = document.entry(0);

    assert_eq!(entry.value_part(0..1), Span::new(2, 8));
    assert_eq!(entry.value_part(1..1), Span::at(2));
}

#[test]
fn a_new_value_gets_a_separator_only_if_the_key_has_none() {
    for (text, expected) in [
        ("acks\n", "acks=all\n"),
        ("acks=\n", "acks=all\n"),
        ("acks: 1\n", "acks: all\n"),
        ("acks 1\n", "acks all\n"),
    ] {
        let change = read_text(text).entry(0).with_value("all").unwrap();

        assert_eq!(apply_change(text, &change), expected, "of {text:?}");
    }
}

#[test]
fn a_new_entry_gets_a_line_of_its_own_with_the_line_ending_of_the_file() {
    for (text, expected) in [
        ("", "acks=all\n"),
        ("a=b", "a=b\nacks=all"),
        ("a=b\n", "a=b\nacks=all\n"),
        ("a=b\r", "a=b\racks=all\r"),
        ("a=b\r\n", "a=b\r\nacks=all\r\n"),
    ] {
        let change = read_text(text).with_entry(None, NewEntry::new("acks", "all")).unwrap();

        assert_eq!(apply_change(text, &change), expected, "of {text:?}");
    }
}

#[test]
fn a_comment_about_an_entry_never_precedes_a_byte_order_mark() {
    let text = "\u{feff}a=b\nacks=1\n";
    let document = read_text(text);
    let change = document.with_comment(Some(document.entry(1)), "why").unwrap();

    assert_eq!(apply_change(text, &change), "\u{feff}a=b\n# why\nacks=1\n");
    assert_eq!(document.with_comment(Some(document.entry(0)), "why"), None);
}

#[test]
fn a_comment_about_a_file_with_a_byte_order_mark_follows_its_last_line() {
    for text in ["\u{feff}a=b", "\u{feff}a=b\n"] {
        let change = read_text(text).with_comment(None, "why").unwrap();

        assert_eq!(apply_change(text, &change), "\u{feff}a=b\n# why\n", "of {text:?}");
    }
}
