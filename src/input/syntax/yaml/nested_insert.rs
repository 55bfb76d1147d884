//! Inserts an entry at a key path in nested YAML maps, under the innermost map of the path that already
//! exists.

use super::scalar::format_scalar;
use crate::{
    base::source::{Source, Span},
    input::document::{Change, Entry, NewEntry},
};

/// The maximum number of lines to scan for one insertion. Nothing is inserted into a longer map.
const MAX_SCANNED_LINES: usize = 2000;

/// A line that starts with a map key, with or without a value.
struct YamlKeyLine {
    line: usize,
    indent: usize,
    name: String,
}

/// Returns the edit that inserts `new` at `path`, reusing the maps that enclose the closest of `entries` and
/// creating the missing ones. Returns `None` if the maps are not in block style.
pub(crate) fn insert_nested<'a>(
    source: &Source,
    entries: impl Iterator<Item = Entry<'a>>,
    path: &[String],
    new: NewEntry<'_>,
) -> Option<Change> {
    let shared_length = |entry: &Entry<'_>| {
        let dotted = path.join(".");
        dotted.bytes().zip(entry.raw_key().bytes()).take_while(|(wanted, actual)| wanted == actual).count()
    };
    let levels = key_path(source, entries.max_by_key(shared_length)?)?;

    // Find the innermost of the enclosing maps that is on the path.
    let (map, matched) = (1..levels.len()).rev().find_map(|depth| {
        let dotted = join_keys(levels[..depth].iter().map(|level| level.name.as_str()));
        let matched = (1..path.len())
            .find(|matched| join_keys(path[..*matched].iter().map(String::as_str)) == dotted)?;
        Some((depth - 1, matched))
    })?;
    let child = &levels[map + 1];
    let map = &levels[map];
    let rest = &path[matched..];
    if contains_key(source, map, child.indent, &rest[0])? {
        return None;
    }

    // The missing maps are indented by the same step as the existing one.
    let step = child.indent - map.indent;
    let lines = rest.iter().enumerate().map(|(depth, name)| {
        let indent = " ".repeat(child.indent + depth * step);
        let name = format_scalar(name, false);
        if depth + 1 == rest.len() {
            format!("{}{indent}{name}: {}\n", new.comment(&indent), format_scalar(new.value, true))
        } else {
            format!("{indent}{name}:\n")
        }
    });
    let text = lines.collect();
    Some(Change { span: Span::at(source.line_span(map.line + 1)?.start), text })
}

/// Joins keys into a dotted path. Each key may itself contain dots, as `spring.kafka` does.
fn join_keys<'a>(names: impl Iterator<Item = &'a str>) -> String {
    names.map(|name| name.trim_matches('"')).collect::<Vec<_>>().join(".")
}

/// Returns the keys of the maps that enclose an entry, outermost first, followed by the entry's key.
fn key_path(source: &Source, entry: Entry<'_>) -> Option<Vec<YamlKeyLine>> {
    let mut levels = vec![parse_key_line(source, entry.line)?];
    let start = source.line_span(entry.line)?.start;
    // A key inside a flow map does not start its line.
    let is_first =
        source.text(Span::new(start, entry.key_span.start)).trim_matches([' ', '"', '\'', '[']).is_empty();
    for line in (1..entry.line).rev().take(MAX_SCANNED_LINES).take_while(|_| is_first) {
        let indent = levels.last().map_or(0, |level| level.indent);
        if indent == 0 {
            break;
        }
        if indent_of(source, line).is_some_and(|outer| outer < indent) {
            levels.push(parse_key_line(source, line).filter(|level| is_map(source, level))?);
        }
    }
    levels.reverse();
    levels.first().is_some_and(|level| level.indent == 0 && is_first).then_some(levels)
}

/// Returns the indentation of a line, or `None` if it is blank or a comment.
fn indent_of(source: &Source, line: usize) -> Option<usize> {
    let text = source.text(source.line_span(line)?);
    let bare = text.trim_start_matches(' ');
    (!bare.trim().is_empty() && !bare.starts_with('#')).then(|| text.len() - bare.len())
}

/// Parses the key at the start of a line.
fn parse_key_line(source: &Source, line: usize) -> Option<YamlKeyLine> {
    let text = source.text(source.line_span(line)?);
    let bare = text.trim_start_matches(' ');
    let (name, _) = bare.split_once(':').filter(|(name, _)| !name.starts_with(['-', '?', '{', '*', '&']))?;
    let name = name.trim().trim_matches(['"', '\'', '[', ']']).to_owned();
    Some(YamlKeyLine { line, indent: text.len() - bare.len(), name })
}

/// Whether a key has no value on its line, and so opens a nested block.
fn is_map(source: &Source, level: &YamlKeyLine) -> bool {
    let text = source.line_span(level.line).map_or_default(|span| source.text(span));
    let value = text.split_once(':').map_or("", |(_, value)| value).trim();
    value.is_empty() || value.starts_with('#')
}

/// Whether `map` has the key `name`, or a dotted key that starts with it. Returns `None` if the map is too
/// long to scan.
fn contains_key(source: &Source, map: &YamlKeyLine, indent: usize, name: &str) -> Option<bool> {
    for line in (map.line + 1..).take(MAX_SCANNED_LINES) {
        if source.line_span(line).is_none() {
            return Some(false);
        }
        match indent_of(source, line) {
            Some(inner) if inner <= map.indent => return Some(false),
            Some(inner) if inner == indent => {
                let other = parse_key_line(source, line)?.name;
                let is_match =
                    other.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
                if is_match {
                    return Some(true);
                }
            }
            _ => {}
        }
    }
    None
}
