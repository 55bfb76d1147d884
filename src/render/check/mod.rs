//! The output formats for findings.

mod changes;
mod checkstyle;
#[cfg(feature = "system")]
mod client_counts;
#[cfg(feature = "system")]
mod client_findings;
mod concise;
mod diff;
pub(crate) mod display;
pub(crate) mod exceptions;
mod excerpt;
mod fingerprint;
mod framework_clients;
mod github;
mod gitlab;
mod grouped_infos;
pub(super) mod json;
mod junit;
pub(super) mod markdown;
mod merge;
#[cfg(feature = "system")]
mod old_findings;
mod rdjson;
#[cfg(feature = "system")]
mod readers_at_risk;
mod repeats;
mod sarif;
mod sites;
mod style;
mod summary;
#[cfg(test)]
mod tests;
mod text;
mod unknown_release;
#[cfg(feature = "system")]
pub(crate) mod verdict;

use std::{fmt, io, io::Write, str::FromStr};

pub use diff::diff;
pub use json::CheckJson;
pub use markdown::escape_markdown;
pub use style::severity_style;
pub use summary::summary;
#[cfg(feature = "system")]
pub(crate) use {
    changes::text::write_changes, diff::write_patch, old_findings::with_old_findings,
    sarif::write_for_code_scanning, text::write_findings,
};

use super::TextStyle;
use crate::analysis::report::Review;
pub use crate::analysis::report::{Report, ReportedFile, Secrets, SecretsCache};

/// An output format for findings.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Format {
    /// Human-readable output with the source line, the problem and how to fix it.
    Text,
    /// One line per finding, for terminals and editors.
    Concise,
    /// ackward's stable JSON format.
    Json,
    /// SARIF, for code scanning and editors.
    Sarif,
    /// GitHub Actions annotations.
    Github,
    /// A GitLab code quality report.
    Gitlab,
    /// JUnit XML test results, for CI servers.
    Junit,
    /// Checkstyle XML, which most review tools read.
    Checkstyle,
    /// reviewdog's diagnostic format.
    Rdjson,
    /// A Markdown comment for a pull request.
    Markdown,
}

impl Format {
    /// Every output format.
    pub const ALL: [Self; 10] = [
        Self::Text,
        Self::Concise,
        Self::Json,
        Self::Sarif,
        Self::Github,
        Self::Gitlab,
        Self::Junit,
        Self::Checkstyle,
        Self::Rdjson,
        Self::Markdown,
    ];

    /// The name on the command line.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Whether the format is machine-readable, so that no other output may be mixed with it.
    pub const fn is_machine_readable(self) -> bool {
        !matches!(self, Self::Text | Self::Concise)
    }

    pub(crate) const fn is_for_people(self) -> bool {
        matches!(self, Self::Text | Self::Concise | Self::Markdown | Self::Github)
    }

    /// Returns the report with one finding for each mistake, if this format is for people and any are merged.
    pub(crate) fn merged(self, report: &Report) -> Option<Report> {
        let merged = if self.is_for_people() { merge::merge_mistakes(report) } else { None };
        if !matches!(self, Self::Text | Self::Markdown)
            || !unknown_release::is_repeated(merged.as_ref().unwrap_or(report))
        {
            return merged;
        }

        let mut merged = merged.unwrap_or_else(|| merge::copy_with(report, report.findings.clone()));
        unknown_release::show_once(&mut merged);
        Some(merged)
    }

    /// Writes the report's findings in this format.
    pub fn write(self, report: &Report, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
        let merged = self.merged(report);
        let review = Review { exceptions: report.suppressed.clone(), ..Review::default() };
        self.write_with_review(merged.as_ref().unwrap_or(report), &review, style, out)
    }

    /// Writes a report whose findings are already merged, and its review if the format has a place for it.
    pub(crate) fn write_with_review(
        self,
        report: &Report,
        review: &Review,
        style: TextStyle,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        match self {
            Self::Text => text::write(report, style, out),
            Self::Concise => concise::write(report, style, out),
            Self::Json => json::write(report, review, out),
            Self::Sarif => sarif::write(report, out),
            Self::Github => github::write(report, review, out),
            Self::Gitlab => gitlab::write(report, out),
            Self::Junit => junit::write(report, out),
            Self::Checkstyle => checkstyle::write(report, out),
            Self::Rdjson => rdjson::write(report, out),
            Self::Markdown => markdown::write(report, review, out),
        }
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Format {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let format = Self::ALL.into_iter().find(|format| format.name() == text);
        format.ok_or_else(|| {
            format!("unknown format `{text}`; use one of {}", Self::ALL.map(Self::name).join(", "))
        })
    }
}
