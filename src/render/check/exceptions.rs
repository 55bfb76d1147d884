//! Counts and lists the findings that comments suppress, so that no exception goes unnoticed.

use crate::analysis::{
    report::Report,
    suppress::{Suppressed, SuppressedBy},
};

pub(super) fn suppressed_by_comments(report: &Report) -> impl Iterator<Item = &Suppressed> {
    report.suppressed.iter().filter(|suppressed| suppressed.by == SuppressedBy::Comment)
}

/// Returns one line for each finding that a comment suppresses, with the comment's reason.
#[cfg(feature = "system")]
pub(crate) fn describe_exceptions(report: &Report) -> Vec<String> {
    let mut secrets = crate::analysis::report::SecretsCache::new(report);
    let describe = |Suppressed { finding, reason, .. }: &Suppressed| {
        let path = crate::render::escaped(report.file(finding.file).source().name());
        let position = report.position(finding).map(|position| format!(":{position}")).unwrap_or_default();
        let text = format!("{} (reason: {})", finding.message, reason.as_deref().unwrap_or("none"));
        format!("{path}{position}: suppressed[{}] {}", finding.rule, secrets.file(finding.file).clean(&text))
    };
    suppressed_by_comments(report).map(describe).collect()
}
