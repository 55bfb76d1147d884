//! Tells whether a new comment would also excuse a finding that the run does not report.

use std::collections::{HashMap, HashSet};

use crate::{
    analysis::{
        finding::{ClientId, FileId, Finding},
        report::Report,
    },
    input::client::DeclaredClient,
};

/// The findings that a base revision or a baseline hides, each with one of its clients.
pub(crate) struct HiddenFindings<'a> {
    report: &'a Report,
    /// By the rule, and by each file in which a comment can suppress the finding.
    by_place: HashMap<(&'static str, FileId), Vec<(&'a Finding, ClientId)>>,
}

impl<'a> HiddenFindings<'a> {
    pub(crate) fn of(report: &'a Report) -> Self {
        let whole = report.hidden().flat_map(|finding| finding.client_ids().map(move |id| (finding, id)));
        // A reported finding is hidden for the clients that already had it.
        let in_part = report.findings.iter().flat_map(|finding| {
            finding.subject.iter().flat_map(|subject| subject.old_clients()).map(move |(id, _)| (finding, id))
        });

        let ids: HashMap<_, _> =
            report.files.with_ids().map(|(id, file)| (file.source().name(), id)).collect();
        let mut by_place = HashMap::<_, Vec<_>>::new();
        for (finding, client) in whole.chain(in_part) {
            let declared = report.client(client).and_then(|client| client.declared());
            let own_files = declared.into_iter().flat_map(DeclaredClient::own_files);
            let own_files = own_files.filter_map(|source| ids.get(source.name()).copied());
            for file in own_files.chain([finding.file, client.file]) {
                by_place.entry((finding.rule, file)).or_default().push((finding, client));
            }
        }
        Self { report, by_place }
    }

    /// Whether a comment for `finding` above its own line would excuse one of them for another client.
    pub(crate) fn are_excused_at_line(&self, finding: &Finding) -> bool {
        let Some(line) = self.line_of(finding) else { return self.are_excused_in(finding.file, finding) };
        self.matching(finding, finding.file)
            .any(|hidden| hidden.file == finding.file && self.line_of(hidden) == Some(line))
    }

    /// Whether a comment for `finding` that applies to all of `file` would excuse one of them.
    pub(super) fn are_excused_in(&self, file: FileId, finding: &Finding) -> bool {
        self.matching(finding, file).next().is_some()
    }

    /// Returns those that a comment for `finding` in `file` can match, except the same mistake on other releases.
    fn matching(&self, finding: &Finding, file: FileId) -> impl Iterator<Item = &'a Finding> {
        let own: HashSet<_> = finding.new_client_ids().into_iter().collect();
        let demands = finding.demands();
        let is_other = move |(hidden, client): &&(&Finding, ClientId)| {
            let shares_demand =
                demands.is_empty() || hidden.demands().iter().any(|name| demands.contains(name));
            shares_demand
                && (!own.contains(client) || (hidden.file, &hidden.at) != (finding.file, &finding.at))
        };
        self.by_place
            .get(&(finding.rule, file))
            .into_iter()
            .flatten()
            .filter(is_other)
            .map(|(hidden, _)| *hidden)
    }

    fn line_of(&self, finding: &Finding) -> Option<usize> {
        Some(self.report.file(finding.file).source().line_at(finding.span()?.start))
    }
}
