//! Renders findings as GitHub Actions workflow commands, each of which becomes an annotation.

use std::io::{self, Write};

use super::display::{DisplayFinding, path_from_root};
use crate::{
    analysis::finding::Severity,
    analysis::report::{Report, Review},
    render::escaped,
};

/// Writes `::warning file=…,line=…,title=…::message` for each finding, and a notice for anything that was not
/// checked. The review's notices come first, because GitHub shows only ten.
pub(super) fn write(report: &Report, review: &Review, out: &mut dyn Write) -> io::Result<()> {
    for notice in review.shown_notices() {
        let path = escape_property(&path_from_root(report, &notice.path));
        writeln!(out, "::notice file={path},title={}::{}", notice.title(), escape_data(&notice.message))?;
    }
    for shown in DisplayFinding::all(report) {
        let command = match shown.finding.severity {
            Severity::Error => "error",
            Severity::Warning => "warning",
            Severity::Info => "notice",
        };
        write!(out, "::{command} file={}", escape_property(&shown.path))?;
        if let (Some(start), Some(end)) = (shown.start, shown.end) {
            write!(out, ",line={},endLine={}", start.line, end.line)?;
            // Columns are only valid for a single-line annotation.
            if start.line == end.line {
                write!(out, ",col={},endColumn={}", start.column, end.column)?;
            }
        }
        write!(out, ",title={}::{}", escape_property(shown.finding.rule), escape_data(&shown.message))?;
        if let Some(help) = &shown.help {
            write!(out, "%0Ahelp: {}", escape_data(help))?;
        }
        writeln!(out)?;
    }
    for gap in report.gaps_without_finding() {
        let path = escape_property(&path_from_root(report, &gap.path));
        let line = gap.line.map_or_default(|line| format!(",line={line}"));
        writeln!(out, "::notice file={path}{line},title=not checked::{}", escape_data(&gap.because))?;
    }
    Ok(())
}

/// Escapes the message of a workflow command, which follows the `::`.
fn escape_data(text: &str) -> String {
    escaped(text).replace('%', "%25")
}

/// Escapes a property value of a workflow command. Line endings are encoded losslessly, because a path must
/// be exact.
fn escape_property(text: &str) -> String {
    let text = text
        .replace('%', "%25")
        .replace('\r', "%0D")
        .replace('\n', "%0A")
        .replace(':', "%3A")
        .replace(',', "%2C");
    escaped(&text).into_owned()
}
