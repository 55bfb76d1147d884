//! Converts findings that occur on only one of two releases to report lines.

use std::borrow::Cow;

use crate::{
    analysis::{
        finding::{Finding, Outcome, Severity},
        report::Secrets,
    },
    base::{source::FileSpan, version::Version},
    engine::upgrade::ClientUpgrade,
    model::{effective::StartupVerdict, resolve::ClientRef},
};

/// One change in the upgrade report. Equal changes are merged across clients, so each is printed once.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct UpgradeLine {
    /// A short category label, such as `weaker` or `will not start`.
    pub kind: Cow<'static, str>,
    /// A description of the change, followed by its consequence or fix.
    pub details: Vec<String>,
    /// The release that introduced the change.
    pub since: Option<Version>,
}

/// Returns the further start-up failures that would occur once the first is fixed.
pub(super) fn other_start_failures<'a>(
    client: &'a ClientUpgrade<'_>,
    clean: &'a impl Fn(&str) -> String,
) -> impl Iterator<Item = UpgradeLine> + 'a {
    let failures = client.new.iter().filter(|finding| finding.outcome == Outcome::RefusesToStart);
    let is_further_failure = move |finding: &&Finding| {
        fails_after_upgrade(client) && client.given.inner.is_none() && !reports_start_failure(client, finding)
    };
    failures.filter(is_further_failure).map(|finding| UpgradeLine {
        kind: "will not start".into(),
        details: describe_finding(&client.given, finding, clean),
        since: None,
    })
}

/// Whether `finding` is the one that reports the client's start-up failure.
fn reports_start_failure(client: &ClientUpgrade<'_>, finding: &Finding) -> bool {
    client
        .refusal
        .as_ref()
        .is_some_and(|reported| (reported.rule, &reported.at) == (finding.rule, &finding.at))
}

/// Whether the client fails to start on the target release. A finding alone does not prove this, because it
/// may depend on settings added elsewhere.
fn fails_after_upgrade(client: &ClientUpgrade<'_>) -> bool {
    let after = client.changes.after.as_ref();
    after.is_none_or(|after| after.construction().verdict == StartupVerdict::Refuses)
}

/// Returns a finding's message with its location, followed by its help text.
pub(super) fn describe_finding(
    client: &ClientRef<'_>,
    finding: &Finding,
    clean: &impl Fn(&str) -> String,
) -> Vec<String> {
    let line = finding.at.as_ref().map_or_else(String::new, |at| {
        format!(" ({})", client.configured.describe_line(&at.source, at.line()))
    });
    let message = clean(&finding.message.to_string()) + &line;
    std::iter::once(message).chain(finding.help().as_deref().map(clean)).collect()
}

/// Returns lines for the new and resolved findings that the rest of the report does not already cover.
pub(super) fn finding_lines(client: &ClientUpgrade<'_>, hidden: &Secrets) -> Vec<UpgradeLine> {
    let clean = |text: &str| hidden.clean(text).into_owned();

    let new = client.new.iter().filter(|finding| !is_already_reported(client, finding, &client.gone)).map(
        |finding| {
            let kind = match finding.severity {
                Severity::Error => "new error",
                Severity::Warning => "new warning",
                Severity::Info => "new info",
            };
            UpgradeLine {
                kind: kind.into(),
                details: describe_finding(&client.given, finding, &clean),
                since: None,
            }
        },
    );

    let resolved =
        client.gone.iter().filter(|finding| !is_already_reported(client, finding, &client.new)).map(
            |finding| {
                let details = describe_finding(&client.given, finding, &clean).into_iter().take(1).collect();
                UpgradeLine { kind: format!("only on {}", client.from).into(), details, since: None }
            },
        );
    new.chain(resolved).collect()
}

/// Whether another line of the report already covers a finding. This is the case for a reported start-up
/// failure, a key whose status changes, a resolved finding whose setting has a new finding, and a setting
/// that both releases ignore for different reasons.
fn is_already_reported(client: &ClientUpgrade<'_>, finding: &Finding, other_findings: &[Finding]) -> bool {
    let is_resolved = finding.releases.contains(client.from);
    let is_start_reported = || {
        is_resolved
            || client.given.inner.is_some()
            || fails_after_upgrade(client)
            || reports_start_failure(client, finding)
    };
    if finding.outcome == Outcome::RefusesToStart && is_start_reported() {
        return true;
    }

    let line = |at: &FileSpan| client.given.configured.describe_line(&at.source, at.line());
    let has_key_change =
        |at| client.changes.keys.iter().any(|change| client.given.format_location(change.entry) == line(at));
    let supersedes = |other: &Finding| {
        other.at == finding.at
            && (is_resolved || (other.outcome, finding.outcome) == (Outcome::Ignored, Outcome::Ignored))
    };
    finding.at.as_ref().is_some_and(|at| has_key_change(at) || other_findings.iter().any(supersedes))
}
