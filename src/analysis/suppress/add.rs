//! Builds the comments that suppress findings.

use super::comment::{is_suppression_rule, split_demand};
use crate::{
    analysis::{
        finding::{Edit, FileId, Finding},
        rule::demands::MIN_CLIENT,
    },
    base::{
        sort::{group_by_key, sorted_unique},
        source::{Source, Span},
        text::join_and,
    },
    input::document::{Change, Document},
};

/// Returns the edits that suppress `findings` in a file: a comment above each setting, and a file-level
/// comment for findings without a line. A finding is skipped if no comment can be inserted above its line.
/// The suppression of a requirement is limited to the demands of its finding.
pub fn add(file: FileId, document: &Document, findings: &[Finding], reason: &str) -> Vec<Edit> {
    let reason: String = reason.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();

    // Group by the line that the comment goes above. `None` means the whole file.
    let mut by_line = Vec::new();
    for finding in
        findings.iter().filter(|finding| finding.file == file && !is_suppression_rule(finding.rule))
    {
        // No line causes an old release, so that finding moves when a line is added above it.
        let span = if finding.demands() == [MIN_CLIENT] { None } else { finding.span() };
        let line = span.map(|span| document.source().line_at(span.start));
        let entry = line.and_then(|line| document.entry_on(line));
        let line = entry.map(|entry| document.first_joined_line(entry.line)).or(line);

        let demands = finding.demands();
        if demands.is_empty() {
            by_line.push((line, (entry, finding.rule.to_owned())));
        }
        for demand in demands {
            by_line.push((line, (entry, format!("{}:{demand}", finding.rule))));
        }
    }

    let changes = group_by_key(by_line).into_iter().filter_map(|(line, suppressions)| {
        let (entry, _) = suppressions[0];
        let rules = sorted_unique(suppressions.iter().map(|(_, rule)| rule.as_str()));
        if let (Some(line), None) = (line, entry) {
            return comment_above(document.source(), line, &format_directive("ignore", &rules, &reason));
        }
        let verb = if entry.is_some() { "ignore" } else { "ignore-file" };
        document.with_comment(entry, &format_directive(verb, &rules, &reason))
    });

    let mut edits: Vec<Edit> = Vec::new();
    for change in changes {
        match edits.first_mut() {
            // Merge two insertions at the same offset.
            Some(first) if first.at.span.start == change.span.start => first.text.push_str(&change.text),
            _ => edits.push(Edit::of(file, (document.source().clone(), change))),
        }
    }
    edits
}

/// Tells the user which comment suppresses `rules` at `span`, and where to put it.
pub(crate) fn describe_comment(document: &Document, span: Option<Span>, rules: &[&str]) -> String {
    let source = document.source();
    let line = span.map(|span| source.line_at(span.start));
    let directive = |verb| format_directive(verb, rules, super::REASON_PLACEHOLDER);
    let above = line.and_then(|line| match document.entry_on(line) {
        entry @ Some(_) => document.with_comment(entry, &directive("ignore")),
        None => comment_above(source, line, &directive("ignore")),
    });
    if let Some(change) = above
        && let Some(line) = line
        && source.line_at(change.span.start) == line
    {
        // Some findings are printed without their line, so the help names it.
        return format!("add `{}` above {}:{line}", change.text.trim(), source.name());
    }

    match source.file_name().rsplit('.').next().unwrap_or_default() {
        "json" | "xml" => {
            let ids = sorted_unique(rules.iter().map(|rule| split_demand(rule).0));
            format!("ignore {} for this file with an [[override]] in ackward.toml", join_and(&ids))
        }
        _ => {
            format!("add `{} {}` to this file", code_marker(source).unwrap_or("#"), directive("ignore-file"))
        }
    }
}

fn code_marker(source: &Source) -> Option<&'static str> {
    if source.file_name().split('.').any(|part| part == "Dockerfile") {
        return Some("#");
    }
    match source.file_name().rsplit_once('.')?.1 {
        "py" => Some("#"),
        "java" | "kt" | "scala" | "go" | "js" | "mjs" | "cjs" | "ts" | "cs" | "rs" => Some("//"),
        _ => None,
    }
}

/// Inserts a comment above a line of source code that was not parsed, unless the line may continue a string.
fn comment_above(source: &Source, line: usize, text: &str) -> Option<Change> {
    let marker = code_marker(source)?;
    let line = source.line_span(line)?;
    let before = source.text(Span::new(0, line.start));
    let is_joined = before.trim_end().ends_with('\\')
        || ["\"", "\"\"\"", "'''", "`"].iter().any(|quote| before.matches(quote).count() % 2 == 1);
    let indent: String = source.text(line).chars().take_while(|c| matches!(c, ' ' | '\t')).collect();
    // Java decodes `\u` even in comments.
    (!is_joined && !text.contains("\\u"))
        .then(|| Change { span: Span::at(line.start), text: format!("{indent}{marker} {text}\n") })
}

fn format_directive(verb: &str, rules: &[&str], reason: &str) -> String {
    format!("ackward: {verb}[{}] {reason}", rules.join(", ").trim_end())
}
