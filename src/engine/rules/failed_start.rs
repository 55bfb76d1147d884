//! Keeps the findings about a producer's weaker guarantees consistent with its failure to start.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::{ClientId, Finding, InnerClient, Outcome, Severity},
        rule::rule,
    },
    base::version::VersionSet,
    kafka::Role,
};

/// A reason why a producer fails to start.
struct Failure {
    inner: Vec<InnerClient>,
    releases: VersionSet,
    /// Whether it is an error about settings that conflict with idempotence.
    is_conflict: bool,
}

/// The start-up failures of each producer.
pub(crate) struct FailedStarts(HashMap<ClientId, Vec<Failure>>);

impl FailedStarts {
    pub(crate) fn of(findings: &[Finding]) -> Self {
        let mut failures = HashMap::<_, Vec<_>>::new();
        for finding in findings.iter().filter(|finding| is_about_producer(finding, Outcome::RefusesToStart)) {
            let is_error = finding.severity == Severity::Error;
            let is_about_idempotence = finding.rule.contains("idempotence");
            if is_error || is_about_idempotence {
                failures.entry(finding.client).or_default().push(Failure {
                    inner: finding.inner.clone(),
                    releases: finding.releases,
                    is_conflict: is_error && is_about_idempotence,
                });
            }
        }
        Self(failures)
    }

    /// Adjusts a finding about a weaker guarantee if its producers fail to start.
    /// Returns whether the finding is kept.
    ///
    /// If a conflict with idempotence causes the failure, both findings report the same mistake, so only the error is
    /// kept. If the failure has another cause, the finding is kept too, because fixing the failure would not resolve
    /// it.
    pub(crate) fn adjust(&self, finding: &mut Finding) -> bool {
        if self.0.is_empty() || !is_about_producer(finding, Outcome::WeakerGuarantee) {
            return true;
        }

        let failing_releases = |only_conflicts: bool| {
            let by_client = finding.client_ids().map(|client| {
                let failures = self.0.get(&client).into_iter().flatten().filter(|failure| {
                    (failure.is_conflict || !only_conflicts)
                        && finding.inner.iter().all(|inner| failure.inner.contains(inner))
                });
                failures.map(|failure| failure.releases).fold(VersionSet::NONE, VersionSet::union)
            });
            by_client.fold(finding.releases, VersionSet::intersection)
        };
        let conflicting = failing_releases(true);
        let failing = failing_releases(false);

        if !conflicting.is_empty() && rule(finding.rule).is_some_and(|rule| rule.category == "producer") {
            finding.releases = finding.releases.difference(conflicting);
            if finding.releases.is_empty() {
                return false;
            }
        }

        if finding.releases.overlaps(failing) {
            finding.message.assume_start();
        }
        true
    }
}

fn is_about_producer(finding: &Finding, outcome: Outcome) -> bool {
    finding.outcome == outcome && (finding.roles.contains(&Role::Producer) || !finding.inner.is_empty())
}
