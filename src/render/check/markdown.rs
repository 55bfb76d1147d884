//! Renders findings as a pull request comment, in Markdown that both GitHub and GitLab support.

use std::{
    cmp::Reverse,
    fmt::Write as _,
    io::{self, Write},
};

use super::{
    changes::{self, ChangeRow, Detail, MAX_SHOWN, MAX_VALUE_CHARS, shorten::shorten},
    display::{DisplayFinding, path_from_root},
    exceptions::describe_reason,
    repeats::{OutputItem, format_omitted, truncate_repeats},
    summary::{format_counts, omission_clauses, release_clause},
};
use crate::{
    analysis::finding::Finding,
    analysis::report::{GateNotice, Report, Review, SecretsCache, UncomparedFile},
    analysis::suppress::Suppressed,
    base::rule_id,
    base::sort::{group_by_key, sorted_unique},
    base::text::and_more,
    render::{escaped, pluralize},
};

/// The maximum number of rows in a table.
const MAX_ROWS: usize = 50;

/// The maximum length in bytes of each of the four tables. GitHub limits a comment to 65,536 characters.
const MAX_TABLE_LENGTH: usize = 15_000;

/// The maximum number of characters of one message or reason.
const MAX_TEXT_LENGTH: usize = 600;

/// Writes a heading, the tables and the totals. The first line is an HTML comment that lets a script find its
/// earlier post.
pub(super) fn write(report: &Report, review: &Review, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "<!-- ackward -->\n### ackward: {}", heading(report, review))?;
    let mut rows = Rows { report, review, secrets: SecretsCache::new(report) };
    let file = |path: &str| code_span(&path_from_root(report, path));

    let mut findings: Vec<&Finding> = report.findings.iter().collect();
    findings.sort_by_key(|finding| Reverse(finding.severity));
    let findings: Vec<_> = truncate_repeats(findings, |finding| finding).collect();
    write_table(["Where", "Severity", "Finding"], findings.iter().map(|item| rows.finding(item)), out)?;

    let notices =
        review.shown_notices().map(|notice| [file(&notice.path), notice.title(), prose(&notice.message)]);
    write_table(["Where", "Notice", "Details"], notices.collect::<Vec<_>>().into_iter(), out)?;

    let (title, exceptions) = if review.lists_exceptions {
        ("Exception", group_by_place(&review.exceptions, report))
    } else {
        ("New exception", group_by_place(&review.new_exceptions, report))
    };
    write_table(["Where", title, "Reason"], exceptions.iter().map(|group| rows.exception(group)), out)?;

    let improvements = review.improvements.iter().map(|(path, text)| [file(path), prose(text)]);
    write_table(["Where", "Changed guarantees"], improvements, out)?;
    if let Some(changes) = &review.changes {
        write_changes(&changes::rows(&changes.clients), out)?;
        write_uncompared(&changes.not_compared, out)?;
    }

    let mut totals = vec![pluralize(report.files.len(), "file") + &release_clause(report)];
    totals.extend(omission_clauses(report));
    writeln!(out, "\n{}.", prose(&totals.join("; ")))
}

/// Writes the changed values, folded if there are many.
fn write_changes(rows: &[ChangeRow], out: &mut dyn Write) -> io::Result<()> {
    let cells = |row: &ChangeRow| match &row.detail {
        Detail::Values(values) => [
            code_span(&row.subject),
            shorten(values, MAX_VALUE_CHARS).map(|value| code_span(&value)).join(" → "),
            plain_text(&row.clients),
        ],
        Detail::Prose(words) => [&row.subject, words, &row.clients].map(|text| plain_text(text)),
    };

    let is_folded = rows.len() > MAX_SHOWN;
    if is_folded {
        writeln!(out, "\n<details><summary>{}</summary>", pluralize(rows.len(), "changed value"))?;
    }
    write_table(["Changed value", "From → to", "Clients"], rows.iter().map(cells), out)?;
    if is_folded { writeln!(out, "\n</details>") } else { Ok(()) }
}

fn write_uncompared(files: &[UncomparedFile], out: &mut dyn Write) -> io::Result<()> {
    const MAX_NAMED: usize = 50;
    if files.is_empty() {
        return Ok(());
    }
    let names: Vec<_> = files.iter().take(MAX_NAMED).map(|file| code_span(&file.path)).collect();
    let others = and_more(files.len() - names.len());
    writeln!(out, "\n{}: {}{others}.", changes::introduce_uncompared(files), names.join(", "))
}

fn heading(report: &Report, review: &Review) -> String {
    let mut parts = vec![format_counts(report.findings.iter())];
    parts.extend(sorted_unique(review.shown_notices().map(GateNotice::title)));
    let exceptions = group_by_place(&review.new_exceptions, report).len();
    if exceptions > 0 {
        parts.push(pluralize(exceptions, "new exception"));
    }
    parts.retain(|part| !part.is_empty());

    let has_changes = review.changes.as_ref().is_some_and(|changes| !changes.is_empty());
    match parts[..] {
        [] if !report.suppressed.is_empty() => "no new findings".into(),
        [] if report.not_checked.is_empty() && review.improvements.is_empty() && !has_changes => {
            "nothing to report".into()
        }
        [] if report.files.is_empty() && !report.not_checked.is_empty() => "no client was checked".into(),
        [] => "no findings".into(),
        _ => parts.join(", "),
    }
}

/// Groups the findings that are accepted at one place for one reason. A lost guarantee comes first.
fn group_by_place<'a>(exceptions: &'a [Suppressed], report: &Report) -> Vec<Vec<&'a Suppressed>> {
    let mut sorted: Vec<&Suppressed> = exceptions.iter().collect();
    sorted.sort_by_key(|Suppressed { finding, .. }| {
        (finding.rule != rule_id::GUARANTEE_LOST, Reverse(finding.severity))
    });
    let keyed = sorted.into_iter().map(|exception| {
        let start = exception.finding.span().map(|span| span.start);
        (
            (report.files.position(exception.finding.file), start, &exception.reason, exception.until),
            exception,
        )
    });
    group_by_key(keyed).into_iter().map(|(_, group)| group).collect()
}

/// Formats the table rows of findings, with secrets hidden.
struct Rows<'a> {
    report: &'a Report,
    review: &'a Review,
    secrets: SecretsCache<'a>,
}

impl<'a> Rows<'a> {
    fn finding(&mut self, item: &OutputItem<&'a Finding>) -> [String; 3] {
        let (OutputItem::Finding(finding) | OutputItem::Omitted(finding, _)) = *item;
        let shown = DisplayFinding::of(self.report, finding, &mut self.secrets);
        let text = if let OutputItem::Omitted(_, count) = item {
            format_omitted(finding, *count)
        } else {
            let help = shown.help.as_ref().map_or_default(|help| format!("<br>{}", prose(help)));
            format!("{}{help}<br>{}", prose(&shown.message), code_span(finding.rule))
        };
        [self.place(&shown), finding.severity.name().into(), text]
    }

    fn exception(&mut self, group: &[&'a Suppressed]) -> [String; 3] {
        let shown = DisplayFinding::of(self.report, &group[0].finding, &mut self.secrets);
        let rules = sorted_unique(group.iter().map(|exception| code_span(exception.finding.rule))).join(", ");
        let reason = describe_reason(group[0], &mut self.secrets);
        [self.place(&shown), format!("{}<br>{rules}", prose(&shown.message)), prose(&reason)]
    }

    /// Formats a finding's service, file and line.
    fn place(&self, shown: &DisplayFinding<'_>) -> String {
        let service = self.review.services.get(self.report.file(shown.finding.file).source().name());
        let service = service.map_or_default(|name| prose(name) + "<br>");
        let line = shown.start.map_or_default(|start| format!(":{}", start.line));
        service + &code_span(&format!("{}{line}", shown.path))
    }
}

/// Writes a table unless it is empty, and counts the rows that do not fit.
fn write_table<const N: usize>(
    headings: [&str; N],
    rows: impl ExactSizeIterator<Item = [String; N]>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut omitted = rows.len();
    let mut length = 0;
    if omitted > 0 {
        writeln!(out, "\n| {} |\n|{}", headings.join(" | "), "---|".repeat(N))?;
    }
    for row in rows.take(MAX_ROWS).map(|cells| format!("| {} |\n", cells.join(" | "))) {
        if length + row.len() <= MAX_TABLE_LENGTH {
            out.write_all(row.as_bytes())?;
            length += row.len();
            omitted -= 1;
        }
    }
    if omitted > 0 { writeln!(out, "\n… and {}", pluralize(omitted, "more row")) } else { Ok(()) }
}

/// Formats a message. The parts between pairs of backticks become code, and nothing else is markup or a link.
fn prose(text: &str) -> String {
    if let Some((end, _)) = text.char_indices().nth(MAX_TEXT_LENGTH) {
        return prose(&text[..end]) + "…";
    }
    if text.contains("``") || text.matches('`').count() % 2 == 1 {
        return plain_text(text);
    }
    let parts = text.split('`').enumerate();
    parts.map(|(index, part)| if index % 2 == 1 { code_span(part) } else { plain_text(part) }).collect()
}

/// Escapes text so that none of it is markup or a link.
pub(crate) fn plain_text(text: &str) -> String {
    escape_markdown(text).replace("://", "\\://").replace("www.", "www\\.")
}

/// Formats text as code, between backticks if it has no character that could end the code or its table cell.
pub(crate) fn code_span(text: &str) -> String {
    let is_simple = text.chars().all(|c| c.is_ascii_alphanumeric() || " ._-=/:,*".contains(c));
    if is_simple { format!("`{text}`") } else { inline_code(text) }
}

/// Escapes text so that it is not interpreted as markup, a mention or an issue reference.
pub fn escape_markdown(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in escaped(text).chars() {
        match c {
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '&' => out.push_str("&amp;"),
            '@' => out.push_str("&#64;"),
            '#' => out.push_str("&#35;"),
            '\\' | '`' | '*' | '_' | '[' | ']' | '|' | '~' | '$' => {
                out.push('\\');
                out.push(c);
            }
            c => out.push(c),
        }
    }
    out
}

/// Formats text as inline code. Characters that could end the code or its table cell become character
/// references.
pub(crate) fn inline_code(text: &str) -> String {
    let mut out = String::from("<code>");
    for c in escaped(text).chars() {
        if matches!(c, '&' | '<' | '>' | '|' | '`' | '*' | '_' | '[' | '~' | '$' | '@' | '#' | '\\') {
            write!(out, "&#{};", u32::from(c)).expect("a String takes every write");
        } else {
            out.push(c);
        }
    }
    out + "</code>"
}
