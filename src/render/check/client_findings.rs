//! Finds the findings that belong to a row of the summary.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::{ClientKey, Finding},
        report::Report,
        rows::ListedClient,
    },
    kafka::Role,
};

/// Findings by the path and the part of each client that has them.
pub(super) struct ClientFindings<'a>(HashMap<(&'a str, usize), Vec<&'a Finding>>);

impl<'a> ClientFindings<'a> {
    pub(super) fn new(findings: impl Iterator<Item = &'a Finding>, report: &'a Report) -> Self {
        let mut by_client = HashMap::<_, Vec<_>>::new();
        for finding in findings {
            for id in finding.client_ids().filter(|id| report.files.contains(id.file)) {
                by_client.entry((report.file(id.file).source().name(), id.part)).or_default().push(finding);
            }
        }
        Self(by_client)
    }

    /// Whether one of a row's findings passes `test`.
    pub(super) fn any_of(&self, row: &ListedClient, test: impl Fn(&Finding) -> bool) -> bool {
        row.keys.iter().any(|key| {
            let ClientKey::Read { path, part, role, .. } = key else { return false };
            let is_of_role = |finding: &Finding| {
                finding.roles.iter().any(|affected| [*role, Role::Shared].contains(affected))
            };
            let findings = self.0.get(&(path.as_str(), *part));
            findings
                .is_some_and(|findings| findings.iter().any(|finding| is_of_role(finding) && test(finding)))
        })
    }
}
