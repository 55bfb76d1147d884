//! Writes a setting into source code, in the style of the lines around it.

use crate::{
    base::source::{FileSpan, Source, Span},
    input::{
        client::{Client, ClientEntry, ExactlyOnceSink, FileChange},
        document::Change,
        reader,
    },
};

/// Returns the text from the start of the line up to `offset`, and the line's start offset.
fn line_before(source: &Source, offset: usize) -> Option<(&str, usize)> {
    let start = memchr::memrchr(b'\n', &source.bytes()[..offset]).map_or(0, |end| end + 1);
    Some((source.borrowed_text(Span::new(start, offset))?, start))
}

/// Returns the indentation of an entry's line, or `usize::MAX` if the entry is not in code.
pub(super) fn indentation(entry: ClientEntry<'_>) -> usize {
    let FileSpan { source, span } = &entry.key_location();
    if !reader::is_source_code(source.file_name()) {
        return usize::MAX;
    }
    line_before(source, span.start).map_or(usize::MAX, |(text, _)| text.len() - text.trim_start().len())
}

/// Adds `setProperty` to the builder of a Flink sink, before the call that selects exactly-once.
pub(super) fn insert_builder_call(sink: &Client, key: &str, value: &str) -> Option<FileChange> {
    let FileSpan { source, span } = &ExactlyOnceSink::of(sink)?.guarantee;
    let receiver = line_before(source, span.start)?.0.strip_suffix('.')?;
    let indent = if receiver.trim().is_empty() { format!("\n{receiver}") } else { String::new() };
    let text = format!("setProperty(\"{key}\", \"{value}\"){indent}.");
    Some((source.clone(), Change { span: Span::at(span.start), text }))
}

/// Returns an edit that inserts a line setting `key` next to `entry`, copying its style:
/// `props.put(key, value);` or `key: value,`.
pub(super) fn insert_similar_line(entry: ClientEntry<'_>, key: &str, value: &str) -> Option<FileChange> {
    let source = entry.source();
    let [key_span, value_span] = [entry.key_location().span, entry.value_location().span];
    let (before, start) = line_before(source, key_span.start)?;
    let between = source.borrowed_text(Span::new(key_span.end, value_span.start.max(key_span.end)))?;
    let after = source.bytes().get(value_span.end..)?.split(|byte| *byte == b'\n').next()?;
    let after = std::str::from_utf8(after).ok()?.trim_end();

    let is_receiver = |text: &str| text.chars().all(|c| c.is_alphanumeric() || "._".contains(c));
    let opens_with = |open| before.trim_start().strip_suffix(open).is_some_and(is_receiver);
    let is_call = opens_with("put(") || opens_with("setProperty(");
    let next_line = source.whole_line(key_span.start).end;
    let is_continued = [&b"."[..], b"else"]
        .iter()
        .any(|word| source.bytes()[next_line..].trim_ascii_start().starts_with(word));

    let (end, offset) = match (between.trim(), after) {
        // `.put(key, value)` in a chain. The new call goes before it, because this one may end the statement.
        (",", ");" | ")") if is_call && before.trim_start().starts_with('.') => (")", start),
        // `props.put(key, value);`
        (",", ");" | ")") if is_call && !is_continued => (after, next_line),
        // `props[key] = value`
        ("] =", "") if opens_with("[") => (after, next_line),
        // An entry of a map literal. The new one goes before it, because the last one may have no comma.
        (":" | "to" | "->", "," | "") if before.trim().is_empty() => (",", start),
        _ => return None,
    };

    let text = format!("{before}\"{key}\"{between}\"{value}\"{end}\n");
    source.bytes()[..offset]
        .ends_with(b"\n")
        .then(|| (source.clone(), Change { span: Span::at(offset), text }))
}

/// Replaces a value in code that consists only of literals, such as `10 * 60 * 1000 + ""`.
pub(super) fn replace_arithmetic(entry: ClientEntry<'_>, value: &str) -> Option<FileChange> {
    let FileSpan { source, span } = entry.value_location();
    if !reader::is_source_code(source.file_name()) {
        return None;
    }

    let expression = source.borrowed_text(span)?;
    let numbers = ["String.valueOf", "Integer.toString", ".toString", "\"\""]
        .iter()
        .fold(expression.to_owned(), |rest, word| rest.replace(word, ""));
    // An expression that was converted to a string is replaced with a string.
    let text = if numbers == expression { value.to_owned() } else { format!("\"{value}\"") };
    let is_arithmetic = numbers.chars().all(|c| c.is_ascii_digit() || " *+()_L".contains(c));
    is_arithmetic.then_some((source, Change { span, text }))
}
