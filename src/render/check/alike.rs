//! What is merely worth knowing, and the same of many files → one line for all of them.

use std::io::{self, Write};

use super::{Look, style::severity_style};
use crate::{
    analysis::finding::{Finding, Outcome, Severity},
    analysis::report::Report,
    analysis::rule::rule,
    base::sort::grouped,
    render::{escaped, list},
};

/// So many files are named.
const NAMED: usize = 3;

/// The findings that are told together: by their rule, the first in each file. What only one file has is told
/// as all else is.
pub(super) struct Alike<'a> {
    report: &'a Report,
    /// The first finding in each file, sorted by rule and file.
    by_rule: Vec<(&'static str, Vec<&'a Finding>)>,
}

impl<'a> Alike<'a> {
    pub(super) fn of(report: &'a Report, findings: &[&'a Finding]) -> Self {
        let mut alike: Vec<&Finding> =
            findings.iter().copied().filter(|finding| is_by_the_way(finding)).collect();
        alike.sort_by_key(|finding| (finding.rule, finding.file));
        alike.dedup_by_key(|finding| (finding.rule, finding.file));
        let mut by_rule = grouped(alike.into_iter().map(|finding| (finding.rule, finding)));
        by_rule.retain(|(_, files)| files.len() > 1);
        Self { report, by_rule }
    }

    /// Whether the finding is told with others.
    pub(super) fn tell(&self, finding: &Finding) -> bool {
        is_by_the_way(finding) && self.by_rule.iter().any(|(rule, _)| *rule == finding.rule)
    }

    pub(super) fn write(&self, look: Look, out: &mut dyn Write) -> io::Result<()> {
        let style = severity_style(Severity::Info, look);
        for (id, files) in &self.by_rule {
            let mut places: Vec<String> =
                files.iter().take(NAMED).map(|finding| self.place(finding)).collect();
            if files.len() > NAMED {
                places.push(format!("{} more", files.len() - NAMED));
            }
            let title = rule(id).map_or(*id, |rule| rule.title);
            let text =
                format!("{style}info[{id}]{style:#}: {title}, in {} files: {}", files.len(), list(&places));
            writeln!(out, "{}\n", look.fill(&text, "", "  "))?;
        }
        Ok(())
    }

    fn place(&self, finding: &Finding) -> String {
        let source = self.report.file(finding.file).source();
        let line = finding.span.map_or(1, |span| source.line_at(span.start));
        format!("{}:{line}", escaped(source.name()))
    }
}

/// Whether it asks for nothing.
fn is_by_the_way(finding: &Finding) -> bool {
    (finding.severity, finding.outcome) == (Severity::Info, Outcome::Hygiene) && finding.help.is_none()
}
