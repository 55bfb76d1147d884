//! Tells the findings of the sized clients from those of other clients in the same files.

use super::{participant::Participant, query::Query};
use crate::{
    analysis::finding::Finding,
    input::{
        client::{Client, ParsedFile},
        reader,
    },
    kafka::Role,
};

impl Query {
    /// Whether a finding that `check` reports in `file` is about the writer, its input, or code that loads their files.
    pub(crate) fn is_affected_by(&self, finding: &Finding, file: &ParsedFile) -> bool {
        let name = file.source().name();
        let has_line = |configured: &Client| {
            configured.entries().any(|entry| {
                entry.source().name() == name
                    && finding.span().is_some_and(|reported| entry.location().span.contains(reported.start))
            })
        };

        let is_about = |client: &Participant| {
            let is_framework = !matches!(client.role, Role::Producer | Role::Consumer);
            let is_about_inner_client = is_framework && !finding.inner.is_empty();
            let has_role =
                finding.role() == Role::Shared || finding.role() == client.role || is_about_inner_client;
            // A source file can create several clients of one role.
            let is_of_other = reader::is_source_code(file.source().file_name())
                && !has_line(&client.configured)
                && file.parts().iter().any(has_line);

            has_role && !is_of_other && client.reads(file.source())
        };

        self.all_participants()
            .filter(|client| client.role != Role::Broker)
            .flat_map(|client| client.loaders.iter().chain([client]))
            .any(is_about)
    }
}
