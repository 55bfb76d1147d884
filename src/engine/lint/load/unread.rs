//! Selects the unchecked parts of a file that may hide a client.

use std::sync::Arc;

use super::{loaded::LoadedFile, skipped::file_gaps, unclaimed::UNCLAIMED_VARIABLE};
use crate::input::document::{ClientIdentity, Document, Gap};

/// The kinds of unchecked input that cannot conceal a client, because the client is either listed with an
/// unknown value or never created.
const NON_HIDING_GAP_KINDS: [&str; 3] = ["unknown-value", "not-loaded", "expected-failure"];

pub(crate) fn gaps_outside_tests(file: &LoadedFile) -> Vec<Gap> {
    let clients = || file.document.parts().iter().filter_map(Document::client);
    let mut gaps = file_gaps(file);
    gaps.retain(|gap| {
        gap.kind != Gap::LIMIT
            && gap.kind != "expected-failure"
            && !clients().any(|client| client.is_test && client.site == gap.span)
    });
    gaps
}

/// Returns the unchecked parts of a file that may contain an entire client, rather than just settings of a
/// known one.
pub(super) fn gaps_hiding_clients(file: &LoadedFile) -> Vec<Gap> {
    let open = || file.document.parts().iter().filter_map(Document::client).filter(|client| client.is_open());
    let belongs_to_listed_client = |gap: &Gap| {
        let is_in_code = crate::input::reader::is_source_code(file.document.source().file_name());
        gap.title != Gap::SHIPPERS
            && ![Gap::TOOL, Gap::GITOPS, UNCLAIMED_VARIABLE].contains(&gap.kind)
            && file.is_checked()
            && open().any(|client| !is_in_code || client.site == gap.span)
    };
    let mut gaps = gaps_outside_tests(file);
    gaps.retain(|gap| !NON_HIDING_GAP_KINDS.contains(&gap.kind) && !belongs_to_listed_client(gap));
    gaps.retain(|gap| gap.kind != "environment" || !configures_only_consoles(&file.document));
    gaps
}

/// Returns the unread clients of a file that requirements apply to.
pub(crate) fn required_unread_clients(
    file: &LoadedFile,
) -> impl Iterator<Item = &(Gap, Arc<ClientIdentity>)> {
    file.unread_clients.get().into_iter().flatten().filter(|(gap, _)| gap.title != Gap::SHIPPERS)
}

/// Whether all Kafka variables of a manifest belong to web consoles, which are not clients of the project.
fn configures_only_consoles(manifest: &Document) -> bool {
    const CONSOLES: [(&str, &str); 3] = [
        ("/kafka-ui", "KAFKA_CLUSTERS_"),
        ("/kafdrop", "KAFKA_BROKERCONNECT"),
        ("/kafdrop", "KAFKA_PROPERTIES"),
    ];
    let text = String::from_utf8_lossy(manifest.source().bytes());
    let consoles: Vec<_> = CONSOLES.iter().filter(|(image, _)| text.contains(image)).collect();
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    !consoles.is_empty()
        && words
            .filter(|word| {
                ["KAFKA", "CONNECT_", "SPRING_", "MP_MESSAGING"].iter().any(|part| word.contains(part))
            })
            .all(|word| consoles.iter().any(|(_, prefix)| word.starts_with(prefix)))
}
