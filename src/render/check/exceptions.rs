//! Counts and lists the findings that comments and baselines accept, so that no exception goes unnoticed.

use crate::analysis::{
    report::{Report, SecretsCache},
    suppress::{Suppressed, SuppressedBy},
};

/// Counts the findings that would be shown without suppression comments.
pub(super) fn count_suppressed(report: &Report) -> usize {
    let by_comment = report.suppressed.iter().filter(|suppressed| suppressed.by == SuppressedBy::Comment);
    super::merge::count_merged(report, &by_comment.map(|suppressed| &suppressed.finding).collect::<Vec<_>>())
}

/// Returns the reason for an exception and its last day, with secrets hidden.
pub(crate) fn describe_reason(exception: &Suppressed, secrets: &mut SecretsCache<'_>) -> String {
    let reason = match (&exception.reason, exception.by) {
        (Some(reason), _) => secrets.file(exception.finding.file).clean(reason).into_owned(),
        (None, SuppressedBy::Baseline) => "in the baseline".into(),
        (None, SuppressedBy::Comment) => "none".into(),
    };
    reason + &exception.until.map_or_default(|day| format!("; until {day}"))
}

/// Returns one line for each exception, with its reason.
#[cfg(feature = "system")]
pub(crate) fn describe_exceptions(report: &Report, exceptions: &[Suppressed]) -> Vec<String> {
    let mut secrets = SecretsCache::new(report);
    let describe = |exception: &Suppressed| {
        let finding = &exception.finding;
        let reason = describe_reason(exception, &mut secrets);
        let path = crate::render::escaped(report.file(finding.file).source().name());
        let position = report.position(finding).map_or_default(|position| format!(":{position}"));
        let message = secrets.file(finding.file).clean(&finding.message.to_string()).into_owned();
        format!("{path}{position}: suppressed[{}] {message} (reason: {reason})", finding.rule)
    };
    exceptions.iter().map(describe).collect()
}
