//! Parses one log line: its JSON envelope, colour codes, prefix and `key = value` pairs.

use std::borrow::Cow;

use serde_json::Value;

/// The text that ends the first line of every configuration dump.
pub(super) const HEADER: &str = "Config values:";

/// The fields in which JSON layouts and log collectors put the message.
const MESSAGE_FIELDS: [&str; 10] = [
    "message",
    "msg",
    "log",
    "@message",
    "formattedMessage",
    "short_message",
    "textPayload",
    "jsonPayload",
    "body",
    "line",
];

/// Converts a log line to plain text. A JSON event may expand to several lines, each with the original
/// prefix.
pub(super) fn plain_text(line: &str) -> Cow<'_, str> {
    let mut text = expand_json_event(line).map_or(Cow::Borrowed(line), Cow::Owned);
    if text.contains('\u{1b}') {
        text = without_colors(&text).into();
    }
    // Logs that were copied from a web page.
    if text.contains('\u{a0}') {
        text = text.replace('\u{a0}', " ").into();
    }
    // Syslog and logfmt escape the line breaks of an event.
    if text.contains("#012#011") || text.contains("\\n\\t") {
        for escape in ["#012", "#011", "\\r", "\\n", "\\t"] {
            text = text.replace(escape, "\t").into();
        }
    }

    let is_joined = |line: &str| line.split_once(HEADER).is_some_and(|(_, rest)| !rest.trim().is_empty());
    if !text.contains('\n') && is_joined(&text) {
        text = split_events(&text).into();
    }
    text
}

/// Returns the message of a JSON event with the event's prefix on each line, or `None` if `line` has no such event.
fn expand_json_event(line: &str) -> Option<String> {
    if !line.ends_with('}') {
        return None;
    }
    let start = line.find('{')?;
    let message = event_message(&serde_json::from_str(&line[start..]).ok()?)?;

    let prefix = prefix_words(&line[..start]).collect::<Vec<_>>().join(" ");
    let lines = message.lines().filter(|line| !line.is_empty()).take(1000);
    Some(lines.flat_map(|line| [&prefix, " ", line, "\n"]).collect())
}

/// Restores the line breaks between log events that were joined with spaces.
///
/// An event starts at its log level, or at the timestamps and bracketed words before the level.
fn split_events(text: &str) -> String {
    let mut lines = String::with_capacity(text.len());
    let mut starts = None;
    let mut previous = "";
    let mut in_brackets = false;

    for word in text.split_inclusive(' ') {
        let bare = word.trim();
        let is_value = previous == "=";
        let is_time = bare.starts_with(|first: char| first.is_ascii_digit()) && bare.contains([':', '-']);
        if !is_value && ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"].contains(&bare.trim_matches(['[', ']'])) {
            let event = lines.split_off(starts.take().unwrap_or(lines.len()));
            lines.extend(["\n", &event]);
        } else if !is_value && (in_brackets || is_time || bare.starts_with('[')) {
            starts.get_or_insert(lines.len());
            in_brackets = (in_brackets || bare.starts_with('[')) && !bare.contains(']');
        } else if !bare.is_empty() {
            starts = None;
        }

        previous = if bare.is_empty() { previous } else { bare };
        lines.push_str(word);
    }
    lines
}

fn event_message(event: &Value) -> Option<String> {
    match event {
        // Docker wraps an application's JSON event in its own.
        Value::String(text) => serde_json::from_str(text)
            .ok()
            .filter(Value::is_object)
            .and_then(|inner| event_message(&inner))
            .or_else(|| Some(text.clone())),
        Value::Object(fields) => MESSAGE_FIELDS.iter().find_map(|name| {
            event_message(fields.iter().find(|(field, _)| field.eq_ignore_ascii_case(name))?.1)
        }),
        _ => None,
    }
}

fn without_colors(text: &str) -> String {
    let mut pieces = text.split("\u{1b}[");
    let first = pieces.next();
    first
        .into_iter()
        .chain(pieces.map(|piece| piece.split_once(char::is_alphabetic).map_or("", |(_, rest)| rest)))
        .collect()
}

/// The leading words that identify a line's container and thread. Timestamps are left out.
pub(super) fn prefix_words(text: &str) -> impl Iterator<Item = &str> {
    let is_timestamp =
        |word: &str| word.trim_start_matches('[').starts_with(|first: char| first.is_ascii_digit());
    text.split_whitespace().filter(move |word| !is_timestamp(word) && word.len() < 300).take(12)
}

/// A `key = value` pair and the offset of its key.
pub(super) struct Pair<'a> {
    pub start: usize,
    pub key: &'a str,
    pub value: &'a str,
}

/// Parses the `key = value` pairs of a line. Each value ends where the next key begins.
pub(super) fn pairs(text: &str) -> Vec<Pair<'_>> {
    let is_key_character = |character: char| character.is_ascii_alphanumeric() || "._-".contains(character);
    let keys = memchr::memchr_iter(b'=', text.as_bytes()).filter_map(|equals| {
        let before = text[..equals].strip_suffix(' ')?;
        let start = before.trim_end_matches(is_key_character).len();
        let is_separate = text[equals + 1..].chars().next().is_none_or(char::is_whitespace);
        (is_separate && before[start..].starts_with(char::is_lowercase)).then_some((start, equals))
    });

    let mut keys = keys.peekable();
    let mut pairs = Vec::new();
    while let Some((start, equals)) = keys.next() {
        let end = keys.peek().map_or(text.len(), |(next, _)| *next);
        pairs.push(Pair {
            start,
            key: &text[start..equals - 1],
            value: strip_trailing_comment(&text[equals + 1..end]),
        });
    }
    pairs
}

/// Removes a trailing logger name, or a comment that someone added to a pasted log.
fn strip_trailing_comment(value: &str) -> &str {
    let markers = ["\t", " <-", " <=", " <<", " ←", " //", " #", " (org.", " (kafka.", " ...", " (...)"];
    let starts_comment =
        |(index, _): &(usize, &str)| markers.iter().any(|marker| value[*index..].starts_with(marker));
    value[..value.match_indices([' ', '\t']).find(starts_comment).map_or(value.len(), |(index, _)| index)]
        .trim()
}

/// The text between two markers.
pub(super) fn text_between<'a>(text: &'a str, start: &str, end: &[char]) -> Option<&'a str> {
    text.split_once(start)?.1.split(end).next()
}
