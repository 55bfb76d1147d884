//! Computes the edits that fix syntax problems.

use super::values;
use crate::{
    base::source::{Source, Span},
    input::{
        document::{Change, Entry, SyntaxKind, SyntaxProblem},
        syntax::properties::line_endings::{line_ending, whole_lines},
    },
};

/// Returns the edits that fix a syntax problem in an entry, or none if the intent is unclear.
pub(crate) fn fix_problem(entry: Entry<'_>, problem: &SyntaxProblem) -> Vec<Change> {
    let source = entry.source();
    let span = problem.span;

    match &problem.kind {
        SyntaxKind::ByteOrderMark { .. }
        | SyntaxKind::InvisibleCharacter { .. }
        | SyntaxKind::DoubledSeparator => {
            vec![deletion(span)]
        }
        SyntaxKind::QuotedKey => unquote_key_and_value(entry, span),
        SyntaxKind::QuotedValue => remove_quotes(source, span),
        SyntaxKind::InlineComment => move_comment_above(entry, span),
        SyntaxKind::LostContinuation { .. } => vec![deletion(Span::new(span.start + 1, span.end))],
        SyntaxKind::MissingContinuation { .. } => {
            vec![Change { span: Span::new(span.end, entry.value_span.end), text: "\\".to_owned() }]
        }
        SyntaxKind::ShellAssignment { .. } => {
            vec![deletion(Span::new(entry.key_span.start, entry.value_span.start))]
        }
        SyntaxKind::EatenBackslash => escape_backslashes(source, entry.value_span),
        _ => Vec::new(),
    }
}

fn deletion(span: Span) -> Change {
    Change { span, text: String::new() }
}

/// Removes the quotes of a key, and those of its value if it has any.
fn unquote_key_and_value(entry: Entry<'_>, key: Span) -> Vec<Change> {
    let source = entry.source();
    let mut changes = remove_quotes(source, key);

    let value = values::trimmed_range(entry.marked_value());
    if values::is_quoted(&entry.marked_value()[value.clone()]) {
        changes.extend(remove_quotes(source, entry.value_part(value)));
    }
    changes
}

fn remove_quotes(source: &Source, span: Span) -> Vec<Change> {
    let text = source.text(span);
    let [first, last] =
        [text.chars().next(), text.chars().next_back()].map(|char| char.map_or(0, char::len_utf8));
    vec![deletion(Span::new(span.start, span.start + first)), deletion(Span::new(span.end - last, span.end))]
}

/// Moves an inline comment to a line of its own above the entry. A leading `//` becomes `#`.
fn move_comment_above(entry: Entry<'_>, span: Span) -> Vec<Change> {
    let source = entry.source();
    let comment = source.text(span);
    let comment = &comment[values::trimmed_range(&comment)];
    let comment = comment.strip_prefix("//").map_or_else(|| comment.to_owned(), |rest| format!("#{rest}"));

    let above = Span::at(whole_lines(entry).start);
    vec![Change { span: above, text: format!("{comment}{}", line_ending(source.bytes())) }, deletion(span)]
}

fn escape_backslashes(source: &Source, value: Span) -> Vec<Change> {
    let raw = &source.bytes()[value.start..value.end];
    // With an escaped backslash or a Unicode escape in the value, it is unclear which backslashes are literal.
    if raw.windows(2).any(|pair| matches!(pair, [b'\\', b'\\' | b'u'])) {
        return Vec::new();
    }

    raw.windows(2)
        .enumerate()
        .filter(|(_, pair)| pair[0] == b'\\' && pair[1].is_ascii_alphanumeric())
        .map(|(at, _)| Change { span: Span::at(value.start + at), text: "\\".to_owned() })
        .collect()
}
