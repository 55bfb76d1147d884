//! Renders findings in reviewdog's diagnostic format.

use std::io::{self, Write};

use serde::Serialize;

use super::display::{DisplayFinding, REPOSITORY_URL, merge_edits, rule_url};
use crate::{
    analysis::finding::{FileId, Severity},
    analysis::report::{Redactions, Report, SecretsCache},
    base::source::{Source, Span},
    render::{LazySequence, write_json},
};

#[derive(Serialize)]
struct Diagnostics<All> {
    source: Tool,
    diagnostics: All,
}

#[derive(Serialize)]
struct Tool {
    name: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    url: Option<&'static str>,
}

#[derive(Serialize)]
struct Diagnostic {
    message: String,
    location: RdjsonLocation,
    severity: &'static str,
    code: Code,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    suggestions: Vec<Suggestion>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    related_locations: Vec<RdjsonRelated>,
}

#[derive(Serialize)]
struct Code {
    value: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    url: Option<String>,
}

#[derive(Serialize)]
struct RdjsonLocation {
    path: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    range: Option<RdjsonRange>,
}

#[derive(Serialize)]
struct RdjsonRelated {
    message: String,
    location: RdjsonLocation,
}

#[derive(Serialize)]
struct Suggestion {
    range: RdjsonRange,
    text: String,
}

#[derive(Serialize)]
struct RdjsonRange {
    start: RdjsonPosition,
    end: RdjsonPosition,
}

/// A 1-based line and column. Columns count UTF-8 bytes.
#[derive(Serialize)]
struct RdjsonPosition {
    line: usize,
    column: usize,
}

/// Writes an object with a diagnostic for each finding.
pub(super) fn write(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let mut secrets = SecretsCache::new(report);
    let mut redactions = Redactions::new(report);
    let diagnostics = report.findings.iter().map(|finding| {
        let shown = DisplayFinding::of(report, finding, &mut secrets);
        let suggestion = shown.fix.as_ref().and_then(|fix| {
            let source = report.file(finding.file).source();
            let (span, text) = merge_edits(fix.fix, finding.file, source, &mut redactions)?;
            Some(Suggestion { range: span_to_range(source, span), text })
        });

        let location = |file: FileId, path: &str, span: Option<Span>| RdjsonLocation {
            path: path.to_owned(),
            range: span.map(|span| span_to_range(report.file(file).source(), span)),
        };
        let related = finding.related.iter().zip(&shown.related).map(|(other, place)| RdjsonRelated {
            message: place.message.clone(),
            location: location(other.file, &place.path, Some(other.at.span)),
        });

        Diagnostic {
            location: location(finding.file, &shown.path, finding.span()),
            severity: match finding.severity {
                Severity::Error => "ERROR",
                Severity::Warning => "WARNING",
                Severity::Info => "INFO",
            },
            code: Code { value: finding.rule, url: rule_url(finding.rule) },
            suggestions: suggestion.into_iter().collect(),
            related_locations: related.collect(),
            message: match shown.help {
                Some(help) => format!("{}\nhelp: {help}", shown.message),
                None => shown.message,
            },
        }
    });

    let tool = Tool { name: "ackward", url: REPOSITORY_URL };
    write_json(&Diagnostics { diagnostics: LazySequence::new(diagnostics), source: tool }, out)
}

fn span_to_range(source: &Source, span: Span) -> RdjsonRange {
    let position = |offset: usize| {
        let start = source.whole_line(offset).start;
        RdjsonPosition {
            line: source.line_at(offset),
            column: 1 + source.text(Span::new(start, offset)).len(),
        }
    };
    RdjsonRange { start: position(span.start), end: position(span.end) }
}
