//! Parses suppression directives from comments.

use super::terms::Terms;
use crate::{
    base::{
        rule_id,
        source::{Encoding, Source, Span},
    },
    input::document::{Comment, Document},
};

/// A well-formed `ackward: ignore[…]` or `ackward: ignore-file[…]` comment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Directive {
    /// The part of the file that the directive applies to.
    pub(super) scope: DirectiveScope,
    /// The listed rule ids with their spans. The ids have not been validated.
    pub(super) rules: Vec<(Span, String)>,
    /// The date and the explanation after the rule list.
    pub(super) terms: Terms,
    /// The comment, from its `#` to the end of the line.
    pub(super) span: Span,
}

/// The part of a file that a directive applies to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum DirectiveScope {
    /// The whole file.
    File,
    /// The entry with this index.
    Entry(usize),
    /// The line with this number, which has an unread client or a selector instead of a setting.
    Line(usize),
    /// The directive has no effect because no setting follows it.
    Dangling,
}

/// A comment that starts with `ackward:` but is not a valid directive.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct MalformedDirective {
    pub(super) error: DirectiveError,
    /// The word after `ackward:`, or the invalid date.
    pub(super) word: String,
    /// The span of the whole comment.
    pub(super) span: Span,
}

/// A syntax error in a directive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum DirectiveError {
    /// Nothing follows `ackward:`.
    MissingVerb,
    /// The word after `ackward:` is neither `ignore` nor `ignore-file`.
    UnknownVerb,
    /// The rule list is missing or empty.
    NoRule,
    /// The rule list has no closing bracket.
    UnclosedList,
    /// No date follows `until=`.
    InvalidDate,
}

/// The rules that report an unread client or an unchecked part.
const GAP_RULES: [&str; 2] = [rule_id::REQUIREMENT_NOT_PROVED, rule_id::NOT_CHECKED];

/// Parses all directives in a document, in source order.
pub(super) fn parse_directives(document: &Document) -> Vec<Result<Directive, MalformedDirective>> {
    let source = document.source();

    // No reader lists the comments of a file that was not parsed.
    if document.entries().next().is_none()
        && document.comments().next().is_none()
        && source.contains_any(&["ignore[", "ignore-file["])
    {
        let comments = source.lines().filter(|(_, span)| is_comment_line(source, *span));
        return comments
            .filter_map(|(line, span)| parse_directive(document, None, Comment { span, line }))
            .collect();
    }

    let comments = document.comments().enumerate();
    comments.filter_map(|(index, comment)| parse_directive(document, Some(index), comment)).collect()
}

/// Returns the lines below the comments that accept an unread client or an unchecked part.
pub(crate) fn lines_with_gap_exception(document: &Document) -> std::collections::HashSet<usize> {
    let line = |directive: Directive| {
        let accepts_gap = directive.rules.iter().any(|(_, rule)| GAP_RULES.contains(&split_demand(rule).0));
        if !accepts_gap {
            return None;
        }
        match directive.scope {
            DirectiveScope::Entry(index) => Some(document.entry(index).line),
            DirectiveScope::Line(line) => Some(line),
            DirectiveScope::File | DirectiveScope::Dangling => None,
        }
    };
    parse_directives(document).into_iter().flatten().filter_map(line).collect()
}

/// Returns every valid suppression comment.
pub(crate) fn all_comments(document: &Document) -> Vec<Span> {
    parse_directives(document).into_iter().flatten().map(|directive| directive.span).collect()
}

/// Returns the comments whose reason is only the placeholder of a help.
pub(crate) fn placeholder_comments(document: &Document) -> Vec<Span> {
    let directives = parse_directives(document).into_iter().flatten();
    directives
        .filter(|directive| directive.terms.reason.as_deref() == Some(super::REASON_PLACEHOLDER))
        .map(|directive| directive.span)
        .collect()
}

/// Returns the comments that accept a lost guarantee.
pub(crate) fn loss_comments(document: &Document) -> Vec<Span> {
    if !document.source().contains_any(&[rule_id::GUARANTEE_LOST]) {
        return Vec::new();
    }
    let directives = parse_directives(document).into_iter().flatten();
    directives
        .filter(|directive| directive.rules.iter().any(|(_, rule)| rule == rule_id::GUARANTEE_LOST))
        .map(|directive| directive.span)
        .collect()
}

fn is_comment_line(source: &Source, line: Span) -> bool {
    let text = source.text(line);
    let text = text.trim_start();
    text.starts_with('#') || text.starts_with("//")
}

fn parse_directive(
    document: &Document,
    index: Option<usize>,
    comment: Comment,
) -> Option<Result<Directive, MalformedDirective>> {
    let source = document.source();
    let text = source.text(comment.span);
    let body = directive_body(&text)?;

    // A directive reads `ackward: VERB[RULE, RULE] REASON`.
    let (verb, rest) =
        body.split_at(body.find(|c: char| c == '[' || c.is_whitespace()).unwrap_or(body.len()));
    let malformed = |error: DirectiveError| {
        Some(Err(MalformedDirective { error, word: verb.to_owned(), span: comment.span }))
    };
    let file_scope = match verb {
        "ignore" => None,
        "ignore-file" => Some(DirectiveScope::File),
        "" => return malformed(DirectiveError::MissingVerb),
        _ => return malformed(DirectiveError::UnknownVerb),
    };

    let Some(list) = rest.trim_start().strip_prefix('[') else {
        return malformed(DirectiveError::NoRule);
    };
    let Some((list, reason)) = list.split_once(']') else {
        return malformed(DirectiveError::UnclosedList);
    };

    let mut rules = Vec::new();
    let mut at = offset_of(&text, list);
    for part in list.split(',') {
        let name = part.trim();
        if !name.is_empty() {
            let start = at + (part.len() - part.trim_start().len());
            rules.push((file_span(source, comment.span, &text, start, start + name.len()), name.to_owned()));
        }
        at += part.len() + 1;
    }
    if rules.is_empty() {
        return malformed(DirectiveError::NoRule);
    }

    // A finding can be on a line that no reader parsed, such as an override in a script.
    let line_scope = || {
        let mut lines = (comment.line..usize::MAX).map_while(|line| Some((line, source.line_span(line)?)));
        let (line, span) = lines.find(|(_, span)| !is_comment_line(source, *span))?;
        let is_blank = source.text(span).trim().is_empty();
        (!is_blank).then_some(DirectiveScope::Line(line))
    };
    let scope = file_scope
        .or_else(|| document.entry_of(index?).map(DirectiveScope::Entry))
        .or_else(line_scope)
        .unwrap_or(DirectiveScope::Dangling);

    Some(match Terms::parse(reason) {
        Ok(terms) => Ok(Directive { scope, rules, terms, span: comment.span }),
        Err(word) => Err(MalformedDirective {
            error: DirectiveError::InvalidDate,
            word: word.into(),
            span: comment.span,
        }),
    })
}

/// Splits an item of a rule list, such as `requirement-not-met:idempotent`, into its rule id and its demand.
pub(super) fn split_demand(item: &str) -> (&str, Option<&str>) {
    match item.split_once(':').map(|(id, demand)| (id.trim_end(), demand.trim_start())) {
        Some((id @ (rule_id::REQUIREMENT_NOT_MET | rule_id::REQUIREMENT_NOT_PROVED), demand)) => {
            (id, Some(demand))
        }
        _ => (item, None),
    }
}

/// Whether a rule checks the suppression comments themselves.
pub(super) fn is_suppression_rule(rule: &str) -> bool {
    rule.starts_with("suppression-")
}

/// The word that starts a suppression comment, in any case.
const NAME: &str = "ackward";

/// Returns the text after `ackward:`, if the comment starts with that prefix.
fn directive_body(text: &str) -> Option<&str> {
    let text = text.trim_start_matches(|c: char| matches!(c, '#' | '!' | '/' | '-') || c.is_whitespace());
    let name = text.get(..NAME.len()).filter(|name| name.eq_ignore_ascii_case(NAME))?;
    text[name.len()..].trim_start().strip_prefix(':').map(str::trim)
}

/// Returns the byte offset of `part`, which must be a subslice of `text`.
fn offset_of(text: &str, part: &str) -> usize {
    part.as_ptr() as usize - text.as_ptr() as usize
}

/// Converts a range of a comment's decoded text to a span in the file.
fn file_span(source: &Source, comment: Span, text: &str, start: usize, end: usize) -> Span {
    let at = |offset: usize| {
        comment.start
            + match source.encoding() {
                Encoding::Utf8 => offset,
                Encoding::Latin1 => text[..offset].chars().count(),
            }
    };
    Span::new(at(start), at(end))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::reader::read;

    fn single_directive(bytes: &[u8]) -> Option<Result<Directive, MalformedDirective>> {
        let mut all = parse_directives(read(Source::new("a.properties", bytes.to_vec())).document());
        assert!(all.len() < 2);
        all.pop()
    }

    fn parse_valid(text: &str) -> (DirectiveScope, Vec<String>, Option<String>) {
        let directive = single_directive(text.as_bytes()).unwrap().unwrap();
        (directive.scope, directive.rules.into_iter().map(|(_, name)| name).collect(), directive.terms.reason)
    }

    #[test]
    fn parses_both_verbs_and_comment_markers() {
        let names = |names: &[&str]| names.iter().map(|&name| name.to_owned()).collect::<Vec<_>>();
        for (text, scope, rules, reason) in [
            ("# ackward: ignore[a-b] why\nk=v", DirectiveScope::Entry(0), names(&["a-b"]), Some("why")),
            (
                "!ackward:ignore-file[a,b]: why not\nk=v",
                DirectiveScope::File,
                names(&["a", "b"]),
                Some("why not"),
            ),
            (
                "  ## Ackward : ignore [ a , b ,] \n# more\n  k=v",
                DirectiveScope::Entry(0),
                names(&["a", "b"]),
                None,
            ),
            ("x=y\n# ackward: ignore[a] - 1\n\nk=v", DirectiveScope::Dangling, names(&["a"]), Some("1")),
            ("x=y\n# ackward: ignore[a]", DirectiveScope::Dangling, names(&["a"]), None),
        ] {
            assert_eq!(parse_valid(text), (scope, rules, reason.map(str::to_owned)), "{text}");
        }
    }

    #[test]
    fn spans_use_file_offsets_in_latin1() {
        let bytes = b"# \xe9\n# ackward: ignore[\xe9x, b] \xe9\nk=v";
        let directive = single_directive(bytes).unwrap().unwrap();
        let at = |index: usize| &bytes[directive.rules[index].0.start..directive.rules[index].0.end];
        assert_eq!((at(0), at(1)), (&b"\xe9x"[..], &b"b"[..]));
    }

    #[test]
    fn reports_malformed_directives_and_ignores_other_comments() {
        for (text, error, word) in [
            ("# ackward: ignore because", DirectiveError::NoRule, "ignore"),
            ("# ackward: ignore[]", DirectiveError::NoRule, "ignore"),
            ("# ackward: ignore-file[a", DirectiveError::UnclosedList, "ignore-file"),
            ("# ackward: disable[a]", DirectiveError::UnknownVerb, "disable"),
            ("# ackward:", DirectiveError::MissingVerb, ""),
        ] {
            let malformed = single_directive(text.as_bytes()).unwrap().unwrap_err();
            assert_eq!((malformed.error, malformed.word.as_str()), (error, word), "{text}");
        }
        for text in [
            "# ackward is a linter",
            "# see ackward: ignore[a]",
            "a=b\\\n# ackward: ignore[a]",
            "#",
            "# ackw\u{e4}rd: x",
        ] {
            assert_eq!(single_directive(text.as_bytes()), None, "{text}");
        }
    }
}
