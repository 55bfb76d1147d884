//! Tests documents with a toy syntax that, unlike `.properties`, has nesting, quoting and unsupported edits.

use std::ops::Range;

use super::*;
use crate::base::source::{Source, Span};

/// A grammar of `key "value"` lines. A `[name]` line nests the following keys, and `%` in a value encodes a
/// line feed.
struct Toy;

fn read(text: &str) -> Document {
    let source = Source::new("a.toy", text.as_bytes().to_vec());
    let mut draft = Draft::default();
    let mut parent: Option<(String, Span)> = None;
    let mut start = 0;
    for (line, raw) in (1..).zip(text.split_inclusive('\n')) {
        let bare = raw.trim_end();
        let at = start;
        start += raw.len();
        if bare.starts_with('#') {
            draft.comment(Comment { span: Span::new(at, at + bare.len()), line });
        } else if let Some(name) = bare.strip_prefix('[').and_then(|name| name.strip_suffix(']')) {
            parent = Some((name.to_owned(), Span::new(at + 1, at + 1 + name.len())));
        } else if let Some((key, value)) = bare.split_once(" \"") {
            let value_at = at + key.len() + 2;
            let flat = parent.as_ref().map_or(key.to_owned(), |(name, _)| format!("{name}.{key}"));
            draft.entry(
                &source,
                ParsedEntry {
                    key: flat.into(),
                    value: value.trim_end_matches('"').replace('%', "\n").into(),
                    key_span: Span::new(at, at + key.len()),
                    value_span: Span::new(value_at, at + bare.len() - 1),
                    separator: Separator::Equals,
                    line,
                    last_line: line,
                    has_lone_surrogate: false,
                    malformed: None,
                    nested: parent
                        .as_ref()
                        .map(|(_, span)| Nested { written: key.into(), parents: Box::new([*span]) }),
                },
            );
        }
    }
    draft.finish(source, Box::new(Toy))
}

impl Grammar for Toy {
    fn syntax(&self) -> Syntax {
        Syntax::Properties
    }

    fn locate(&self, _: &Source, span: Span, part: Range<usize>) -> Span {
        Span::new(span.start + part.start, span.start + part.end)
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        let text = value.replace('\n', "%");
        (!value.contains(['%', '"'])).then_some(Change { span: entry.value_span, text })
    }
}

const TEXT: &str = "acks \"all\"\n[producer]\n# why\n# and how\nclient.id \"a%b\"\n";

#[test]
fn nested_key_is_flattened_and_keeps_its_raw_spelling() {
    let document = read(TEXT);
    let all: Vec<_> =
        document.entries().map(|entry| (entry.key, entry.marked_value(), entry.raw_key())).collect();
    assert_eq!(all, [("acks", "all", "acks"), ("producer.client.id", "a\nb", "client.id")]);
    let parents: Vec<_> =
        document.entry(1).parents().iter().map(|span| document.source().text(*span)).collect();
    assert_eq!(parents, ["producer"]);
    assert!(document.entry(0).parents().is_empty());
}

#[test]
fn value_range_maps_to_its_source_span() {
    let document = read(TEXT);
    let text = |span| document.source().text(span).into_owned();
    assert_eq!(text(document.entry(0).value_part(1..3)), "ll");
    assert_eq!(text(document.entry(1).value_part(1..2)), "%", "by the grammar, since the text is another");
}

#[test]
fn entries_are_found_by_key_line_and_comment() {
    let document = read("a \"1\"\nb \"2\"\n# of the last\na \"3\"\n# of none\n");
    assert_eq!(document.last("a").map(|entry| entry.marked_value()), Some("3"));
    assert!(document.last("c").is_none());
    let on = |line| document.entry_on(line).map(|entry| entry.index);
    assert_eq!((on(1), on(3), on(4), on(9)), (Some(0), None, Some(2), None));
    assert_eq!((document.entry_of(0), document.entry_of(1)), (Some(2), None));
}

#[test]
fn unrepresentable_value_produces_no_edit() {
    let document = read(TEXT);
    let change = document.entry(0).with_value("x\ny").unwrap();
    assert_eq!((change.span, &*change.text), (document.entry(0).value_span, "x%y"));
    assert_eq!(document.entry(0).with_value("100%"), None);
}

#[test]
fn record_fits_in_28_bytes() {
    assert!(size_of::<record::Record>() <= 28, "{} bytes", size_of::<record::Record>());
}
