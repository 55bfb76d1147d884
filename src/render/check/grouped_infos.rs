//! Collapses an informational finding that occurs in several files into one line.

use std::io::{self, Write};

use super::{TextStyle, style::severity_style};
use crate::{
    analysis::finding::{Finding, Outcome, Severity},
    analysis::report::Report,
    analysis::rule::rule,
    base::sort::group_by_key,
    render::{escaped, join_and},
};

/// The maximum number of files to list by name.
const MAX_LISTED_FILES: usize = 3;

/// Informational findings that are summarised by rule. A rule that fires in only one file is reported
/// normally.
pub(super) struct GroupedInfos<'a> {
    report: &'a Report,
    /// The first finding in each file, sorted by rule and file.
    by_rule: Vec<(&'static str, Vec<&'a Finding>)>,
}

impl<'a> GroupedInfos<'a> {
    pub(super) fn of(report: &'a Report, findings: &[&'a Finding]) -> Self {
        let mut infos: Vec<&Finding> =
            findings.iter().copied().filter(|finding| is_informational(finding)).collect();
        infos.sort_by_key(|finding| (finding.rule, report.files.position(finding.file)));
        infos.dedup_by_key(|finding| (finding.rule, finding.file));
        let mut by_rule = group_by_key(infos.into_iter().map(|finding| (finding.rule, finding)));
        by_rule.retain(|(_, files)| files.len() > 1);
        Self { report, by_rule }
    }

    /// Whether the finding is covered by one of the summary lines.
    pub(super) fn contains(&self, finding: &Finding) -> bool {
        is_informational(finding) && self.by_rule.iter().any(|(rule, _)| *rule == finding.rule)
    }

    pub(super) fn write(&self, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
        let color = severity_style(Severity::Info, style);
        for (id, files) in &self.by_rule {
            let mut locations: Vec<String> =
                files.iter().take(MAX_LISTED_FILES).map(|finding| self.format_location(finding)).collect();
            if files.len() > MAX_LISTED_FILES {
                locations.push(format!("{} more", files.len() - MAX_LISTED_FILES));
            }

            let title = rule(id).map_or(*id, |rule| rule.title);
            let text = format!(
                "{color}info[{id}]{color:#}: {title}, in {} files: {}",
                files.len(),
                join_and(&locations)
            );
            writeln!(out, "{}\n", style.fill(&text, "", "  "))?;
        }
        Ok(())
    }

    fn format_location(&self, finding: &Finding) -> String {
        let source = self.report.file(finding.file).source();
        let line = finding.span().map_or(1, |span| source.line_at(span.start));
        format!("{}:{line}", escaped(source.name()))
    }
}

/// Whether a finding is purely informational and requires no action.
fn is_informational(finding: &Finding) -> bool {
    (finding.severity, finding.outcome) == (Severity::Info, Outcome::Hygiene) && finding.help().is_none()
}
