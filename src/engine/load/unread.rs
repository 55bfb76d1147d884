//! Selects the unchecked parts of a file that may hide a client.

use std::{collections::HashSet, sync::Arc};

use super::{
    loaded::{LoadedFile, layered_clients},
    skipped::file_gaps,
};
use crate::{
    base::source::Source,
    input::{
        assembly::Files,
        client::{Client, LayerSetting, LayeredClient, SettingLocation},
        document::{ClientIdentity, Gap, GapKind},
        ownership::service_of,
        search::Weakening,
    },
    kafka::Role,
};

/// The kinds of unchecked input that cannot conceal a client, because the client is either listed with an
/// unknown value, never created, or part of an admin tool or a monitor.
const NON_HIDING_GAP_KINDS: [GapKind; 6] = [
    GapKind::UNKNOWN_VALUE,
    GapKind::NOT_LOADED,
    GapKind::EXPECTED_FAILURE,
    GapKind::of_format("control-center"),
    GapKind::of_format("cruise-control"),
    GapKind::of_format("schema-registry"),
];

pub(crate) fn gaps_outside_tests(file: &LoadedFile) -> Vec<Gap> {
    let clients = || file.parsed.parts().iter().filter_map(Client::layered);
    let mut gaps = file_gaps(file);
    gaps.retain(|gap| {
        gap.kind != GapKind::LIMIT
            && gap.kind != GapKind::EXPECTED_FAILURE
            && !clients().any(|client| client.is_test && client.site == gap.span)
    });
    gaps
}

/// Marks the files with an import that a listed client accounts for. That client may be listed under another file, as
/// it is if `bootstrap.yml` imports Vault.
pub(super) fn mark_imports_of_listed_clients(files: &mut [LoadedFile]) {
    let clients = files.iter().filter(|file| file.is_checked()).flat_map(|file| file.parsed.parts());
    let mut opening = HashSet::new();
    for client in clients.filter_map(Client::layered).filter(|client| !client.is_unused) {
        for layer in &client.layers {
            opening.extend(layer.opened_at.as_ref().map(|at| at.source.name()));
            // A source that a dependency enables has no line, so its gap may be in any file of the application.
            if layer.opened_at.is_none() && layer.open.as_ref().is_some_and(|source| source.is_outside) {
                opening.extend(client.depends_on.iter().map(Source::name));
            }
        }
    }

    let marks: Vec<bool> = files.iter().map(|file| opening.contains(file.parsed.source().name())).collect();
    for (file, mark) in files.iter_mut().zip(marks) {
        file.opens_listed_client = mark;
    }
}

/// Marks the files in which an address only mentions the clients of their service, because that service has a row.
pub(super) fn mark_addresses_of_listed_clients(files: &mut [LoadedFile], cache: &Files) {
    let service = |source: &Source| service_of(&cache.path(source), cache);
    let has_address = |file: &LoadedFile| file.parsed.gaps().iter().any(|gap| gap.is_address);
    if !files.iter().any(has_address) {
        return;
    }

    let listed = layered_clients(files).map(|(_, client)| client).filter(|client| {
        client.has_code()
            && client.role != Some(Role::Admin)
            && !client.is_test
            && !client.is_unused
            && !client.is_unattached()
    });
    let with_rows: HashSet<_> = listed.map(|client| service(&client.file)).collect();
    for file in files.iter_mut().filter(|file| has_address(file)) {
        file.is_in_listed_service = with_rows.contains(&service(file.parsed.source()));
    }
}

/// Returns the unchecked parts of a file that may contain an entire client, rather than just settings of a
/// known one.
pub(super) fn gaps_hiding_clients(file: &LoadedFile) -> Vec<Gap> {
    let clients = file.parsed.parts().iter().filter_map(Client::layered);
    let open: Vec<_> =
        clients.filter(|client| client.is_open() && !is_unattached_weak_value(client)).collect();
    let belongs_to_listed_client = |gap: &Gap| {
        let is_in_code = crate::input::reader::is_source_code(file.parsed.source().file_name());
        !gap.kind.is_of_shipper()
            && ![GapKind::OTHER_TOOL, GapKind::GITOPS, GapKind::UNCLAIMED_VARIABLE, GapKind::UNREAD_PREFIX]
                .contains(&gap.kind)
            && file.is_checked()
            && open.iter().any(|client| !is_in_code || client.site == gap.span)
    };

    let mut gaps = gaps_outside_tests(file);
    gaps.retain(|gap| gap.has_row && !(file.is_mention && gap.span.is_none()));
    gaps.retain(|gap| !only_mentions_listed_client(gap, file));
    gaps.retain(|gap| !(gap.is_outside && file.opens_listed_client));
    gaps.retain(|gap| !NON_HIDING_GAP_KINDS.contains(&gap.kind) && !belongs_to_listed_client(gap));
    gaps
}

/// Whether a gap is about an address that the listed clients of its service probably use. An option of a Flink SQL
/// table never is one, because each table has its own client.
fn only_mentions_listed_client(gap: &Gap, file: &LoadedFile) -> bool {
    if !gap.is_address || !file.is_in_listed_service {
        return false;
    }

    let source = file.parsed.source();
    let is_table_option =
        gap.span.is_some_and(|span| source.text(source.whole_line(span.start)).contains("'properties."));
    !is_table_option
}

/// Whether code sets a value such as `acks=1` that leads to no known client. Its pseudo-client has no row, so only its
/// gap can keep a requirement from passing.
fn is_unattached_weak_value(client: &LayeredClient) -> bool {
    client.is_unattached() && client.settings().any(is_weak_kafka_setting)
}

/// A lone word such as `"acks": 0` may be a counter, so the key must have a dot or be one of Kafka's constants.
fn is_weak_kafka_setting(setting: &LayerSetting) -> bool {
    let key = setting.key.replace('_', ".");
    let Some(entry) = setting.location().map(SettingLocation::entry) else { return false };

    let is_kafka_key = key.contains('.') || entry.source().text(entry.key_span).ends_with("_CONFIG");
    is_kafka_key && setting.value.text().is_some_and(|text| Weakening::of(&key, &text).is_some())
}

/// Returns the unread clients of a file that requirements apply to.
pub(crate) fn required_unread_clients(
    file: &LoadedFile,
) -> impl Iterator<Item = &(Gap, Arc<ClientIdentity>)> {
    file.unread_clients.get().into_iter().flatten().filter(|(gap, _)| !gap.kind.is_of_shipper())
}
