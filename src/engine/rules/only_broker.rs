//! Finds the settings of a project's brokers.

use std::path::PathBuf;

use crate::{
    analysis::rule::BrokerFacts,
    base::source::{Source, normalize_path},
    engine::{
        parallel,
        request::{files, lookup::Lookup, scope::Scope},
    },
    input::{
        assembly::ProjectInfo,
        client::{Client, ParsedFile},
        document::ClientKind,
        reader,
    },
    kafka::{Role, java_trim},
    model::classify::classify,
};

/// Returns the settings of each broker under `roots`, except those of tests, if any sets a limit that a window depends on.
/// A Compose file counts only if no other file defines any.
pub(crate) fn brokers_with_limits(roots: &[PathBuf], lookup: &Lookup) -> Vec<BrokerFacts> {
    let file_system = &*lookup.file_system;
    let here = &lookup.here;
    let mut inputs =
        files::find_in(file_system, &Scope { here: here.clone(), ..Scope::default() }, roots).0.inputs;
    inputs.retain(|input| {
        !reader::is_source_code(&input.shown)
            && !lookup.is_excluded_or_test(&normalize_path(input.path(here)))
    });
    let read = |input| files::read_in(file_system, input, here).ok();
    // Callers need only these limits, and most projects set none.
    if !inputs
        .iter()
        .filter_map(read)
        .any(|source| sets_transaction_limit(&source) || sets_session_limit(&source))
    {
        return Vec::new();
    }

    let brokers = parallel::map(inputs.iter().collect(), |input| {
        let source = read(input)?;
        let is_compose = reader::is_compose(&source);
        let file = reader::read(source);
        let brokers = nodes_in(&file).into_iter().filter(|node| !is_only_controller(node));
        Some(brokers.map(|broker| (is_compose, BrokerFacts::of_broker(broker))).collect::<Vec<_>>())
    });
    let (local, deployed): (Vec<_>, Vec<_>) =
        brokers.into_iter().flatten().flatten().partition(|(is_compose, _)| *is_compose);
    let preferred = if deployed.is_empty() { local } else { deployed };
    preferred.into_iter().map(|(_, facts)| facts).collect()
}

/// Whether a file may set a broker's limit on transactions.
pub(crate) fn sets_transaction_limit(source: &Source) -> bool {
    mentions_any_setting(source, &["transaction.max", "transaction.abort"])
}

/// Whether a file may set a broker's limit on the session of a consumer, under any group protocol.
fn sets_session_limit(source: &Source) -> bool {
    mentions_any_setting(source, &["group.max.session", "group.consumer.session", "group.streams.session"])
}

/// Whether a file has one of these dotted names, as a property or as a variable in lower or upper case.
fn mentions_any_setting(source: &Source, names: &[&str]) -> bool {
    names.iter().any(|name| {
        let with_underscores = name.replace('.', "_");
        source.contains_any(&[name, &with_underscores, &with_underscores.to_uppercase()])
    })
}

/// Whether a file defines brokers.
pub(crate) fn defines_brokers(input: &files::Input, lookup: &Lookup) -> bool {
    if reader::is_source_code(&input.shown) {
        return false;
    }

    // `read_in` would consume a named pipe.
    let Ok(bytes) = lookup.file_system.read(&input.path(&lookup.here)) else { return false };
    !nodes_in(&reader::read(Source::new(input.shown.clone(), bytes))).is_empty()
}

/// Returns the brokers and controllers that a file defines.
fn nodes_in(file: &ParsedFile) -> Vec<&Client> {
    let parts = file.parts().iter().filter(|part| part.client_kind() == Some(ClientKind::Broker));
    let parts: Vec<_> = parts.collect();

    if parts.is_empty() && classify(file).roles().contains(&Role::Broker) {
        vec![file.whole()]
    } else {
        parts
    }
}

/// Whether a node is a controller and no broker. It then coordinates neither transactions nor groups.
pub(super) fn is_only_controller(node: &Client) -> bool {
    node.last("process.roles").is_some_and(|roles| roles.known_value().map(java_trim) == Some("controller"))
}
