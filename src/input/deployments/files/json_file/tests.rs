use super::read;
use crate::{
    base::source::{Source, Span},
    input::{
        client::{Client, ParsedFile},
        document::{Document, Entry, NewEntry, Syntax, SyntaxKind},
    },
};

fn read_json(text: &str) -> ParsedFile {
    read(&Source::new("a.json", text.as_bytes().to_vec()))
}

fn pairs(document: &Client) -> Vec<(&str, &str)> {
    document.entries().map(|entry| (entry.key, entry.marked_value())).collect()
}

/// Returns the offending text and the reason for the first syntax error.
fn syntax_error(text: &str) -> Option<(String, String)> {
    let document = read_json(text);
    let problems = document.document().problems(&|_| false);
    problems.into_iter().find_map(|problem| match problem.kind {
        SyntaxKind::Broken { because } => Some((document.source().text(problem.span).into_owned(), because)),
        _ => None,
    })
}

#[test]
fn reads_connectors_in_nested_flat_and_array_form() {
    let expected = [("name", "a"), ("connector.class", "C"), ("tasks.max", "2"), ("x", "true")];
    for text in [
        r#"{"name": "a", "config": {"connector.class": "C", "tasks.max": 2, "x": true}}"#,
        r#"{"name": "a", "connector.class": "C", "tasks.max": 2, "x": true}"#,
        r#"[{"name": "a", "config": {"connector.class": "C", "tasks.max": 2, "x": true}}]"#,
    ] {
        let document = read_json(text);
        assert_eq!(pairs(document.whole()), expected, "{text}");
        assert!(document.parts().is_empty());
    }
    let two = read_json(
        "[{\"connector.class\": \"C\", \"a\": 1},\n {\"name\": \"b\", \"config\": {\"connector.class\": \
         \"D\"}}]",
    );
    assert_eq!(
        pairs(two.whole()),
        [("connector.class", "C"), ("a", "1"), ("name", "b"), ("connector.class", "D")]
    );
    let parts: Vec<_> = two.parts().iter().map(pairs).collect();
    assert_eq!(
        parts,
        [vec![("connector.class", "C"), ("a", "1")], vec![("name", "b"), ("connector.class", "D")]]
    );
    assert_eq!(two.parts()[1].entry(1).line, 2);
}

#[test]
fn non_connector_files_are_flattened_or_skipped() {
    assert_eq!(
        pairs(read_json(r#"{"kafka": {"bootstrap.servers": "b:1", "l": [{"a": 1}]}}"#).whole()),
        [("kafka.bootstrap.servers", "b:1"), ("kafka.l.a", "1")]
    );
    assert_eq!(pairs(read_json(r#"{"name": "left-pad", "version": "1.0.0"}"#).whole()), []);
    assert_eq!(pairs(read_json("connector.class").whole()), []);
    assert_eq!(pairs(read_json("").whole()), []);
}

#[test]
fn parser_locates_syntax_errors_and_recovers() {
    for (body, at, because) in [
        (r#""a": 1,}"#, ",", "trailing comma"),
        (r#""a": 1 "b": 2}"#, "\"b\"", "missing comma"),
        (r#""a": 1"#, "1", "the file ends, but the { of line 1 is still open"),
        (r#""a": "\\x\q"}"#, r"\q", "invalid escape sequence"),
        (r#""a": "x\$Key"}"#, r"\$", "invalid escape sequence"),
        (r#""a": "\u00g0"}"#, r"\u", "invalid escape sequence"),
        ("\"a\": \"x\ty\"}", "\t", "unescaped control character in a string"),
        ("\"a\": \"x,\n\"b\": 1}", "\"x,", "the quotes are not closed"),
        (r#""a": 'x'}"#, "'x'", "JSON does not allow single quotes"),
        (r#""a": +1}"#, "+1", "unquoted string or invalid number"),
        (r#""a" 1}"#, "\"a\"", "missing colon after the key"),
        (r#""a": }"#, "}", "missing value"),
        (r#"a: 1}"#, "a", "unquoted key"),
        (r#""a": 1]"#, "]", "mismatched closing bracket"),
        (r#""a": /* x */ 1}"#, "/* x */", "JSON does not allow comments"),
    ] {
        let text = format!("{{{body}");
        let with = |rest: &str| format!(r#"{{"connector.class": "C", "z": "y", {rest}"#);
        assert_eq!(syntax_error(&with(body)), Some((at.into(), because.into())), "{text}");
        assert!(pairs(read_json(&with(body)).whole()).contains(&("z", "y")));
    }
    for valid in [
        r#"{"connector.class": "C"} x"#,
        "\u{feff}{\"connector.class\": \"\\ud83d\\ude00\\ud800\"}",
        "{\"connector.class\": ${C}}",
    ] {
        assert_eq!(syntax_error(valid), None, "{valid}");
    }
}

#[test]
fn shell_templates_are_detected() {
    for (text, syntax) in [
        (
            r#"{"connector.class": "C", "url": "jdbc:sqlite:$DB", "type": "ExtractField\$Key"}"#,
            Syntax::Template,
        ),
        (r#"{"connector.class": "C", "url": "${DB}", "type": "ExtractField\$Key"}"#, Syntax::Template),
        (r#"{"connector.class": "C", "type": "ExtractField\$Key"}"#, Syntax::Json),
        (r#"{"connector.class": "C", "url": "${file:a:b}", "type": "A$Key", "x": "^a\\$"}"#, Syntax::Json),
    ] {
        assert_eq!(read_json(text).syntax(), syntax, "{text}");
    }
}

#[test]
fn deeply_nested_or_huge_input_terminates() {
    let deep = format!("{{\"connector.class\": {}", "[".repeat(1 << 20));
    assert_eq!(read_json(&deep).syntax(), Syntax::Data);
    let long = format!("{{\"connector.class\": [{}", "1,".repeat(1 << 20));
    assert_eq!(read_json(&long).syntax(), Syntax::Data);
    let quotes = format!("{{\"connector.class\": {}", "\"a\\\"\n".repeat(1 << 16));
    assert_eq!(syntax_error(&quotes).unwrap().1, "the quotes are not closed");
}

const TEXT: &str = r#"{
  "name": "a",
  "config": {
    "connector.class": "C",
    "tasks.max": 1,
    "x": "a\n\u00e9\ud83d\ude00b"
  }
}"#;

/// Applies a change to `TEXT` and asserts that the result is valid JSON.
fn apply_change(change: impl Fn(&Document) -> Option<crate::input::document::Change>) -> String {
    let document = read_json(TEXT);
    let change = change(document.document()).unwrap();
    let mut text = TEXT.to_owned();
    text.replace_range(change.span.start..change.span.end, &change.text);
    assert_eq!(syntax_error(&text), None, "{text}");
    text
}

#[test]
fn edits_produce_valid_json() {
    let entry = |document: &Document, key: &str| document.last(key).map(|entry| entry.index).unwrap();
    let with = |key: &'static str, change: fn(Entry<'_>) -> Option<crate::input::document::Change>| {
        apply_change(move |document| change(document.entry(entry(document, key))))
    };
    assert!(with("x", |entry| entry.with_value("say \"b\"\\")).contains(r#""x": "say \"b\"\\""#));
    assert!(with("tasks.max", |entry| entry.with_value("2")).contains("\"tasks.max\": 2,"));
    assert!(with("tasks.max", |entry| entry.with_value("two")).contains("\"tasks.max\": \"two\","));
    assert!(with("tasks.max", |entry| entry.with_key("t")).contains("\"t\": 1,"));
    assert_eq!(with("tasks.max", |entry| entry.removal_edit()), TEXT.replace("\n    \"tasks.max\": 1,", ""));
    assert!(with("x", |entry| entry.removal_edit()).contains("\"tasks.max\": 1\n  }"));
    let added = apply_change(|document| document.with_entry(None, NewEntry::new("y", "1")));
    assert!(added.contains("b\",\n    \"y\": \"1\"\n  }"), "{added}");
    let added =
        apply_change(|document| document.with_entry(Some(document.entry(2)), NewEntry::new("y", "1")));
    assert!(added.contains("\"tasks.max\": 1,\n    \"y\": \"1\",\n"), "{added}");
    assert!(read_json(TEXT).document().with_comment(None, "x").is_none());
}

#[test]
fn value_ranges_are_located_across_escapes() {
    let document = read_json(TEXT);
    let entry = document.document().last("x").unwrap();
    assert_eq!(entry.marked_value(), "a\né😀b");
    for (part, raw) in [
        (0..1, "a"),
        (1..2, r"\n"),
        (2..4, r"\u00e9"),
        (4..8, r"\ud83d\ude00"),
        (8..9, "b"),
        (5..6, r"\ud83d\ude00"),
    ] {
        assert_eq!(document.source().text(entry.value_part(part.clone())), raw, "{part:?}");
    }
    let end = entry.value_span.end;
    assert_eq!(entry.value_part(9..9), Span::at(end));
}
