//! The clients of Spring Cloud Stream's Kafka Streams binder.

use std::collections::BTreeMap;

use super::{
    bindings::{BINDERS, KAFKA, STREAM, anchor},
    boot_properties,
    declared::RequestedClients,
    property_binder::Binder,
    stream::{BINDER, brokers},
};
use crate::{
    base::version::{VersionSet, releases},
    input::{
        client::LayerSetting,
        document::{ClientKind, Host},
        frameworks::config_source::{ClientDraft, is_for_other_role, known_text},
    },
    kafka::{DeliveryUse, KeyId},
};

/// Adds the properties of the Kafka Streams binder to Spring Boot's Streams client.
pub(super) fn add_streams_binder(binder: &Binder<'_>, draft: &mut ClientDraft) {
    let prefix = format!("{KAFKA}.streams.binder");
    // The binder chooses an application id for each function.
    draft.settings.retain(|setting| setting.key != "application.id" || setting.location().is_some());
    draft.settings.extend([BINDER, &prefix].into_iter().flat_map(|prefix| brokers(binder, prefix)));
    draft.settings.extend(binder.bind_map(&format!("{prefix}.configuration")));
    draft.map = prefix.split('.').chain(["configuration"]).map(str::to_owned).collect();
    draft.settings.extend(streams_client_settings(binder, &prefix));
}

/// The copied keys that the binder or Streams replaces afterwards.
const REPLACED_KEYS: [&str; 11] = [
    "allow.auto.create.topics",
    "bootstrap.servers",
    "client.id",
    "enable.auto.commit",
    "group.id",
    "group.protocol",
    "key.deserializer",
    "key.serializer",
    "partition.assignment.strategy",
    "value.deserializer",
    "value.serializer",
];

/// Returns the settings that the Streams binder copies from the producer's and the consumer's properties, as
/// `streamConfigGlobalProperties` does. They get a client prefix and come last, so they win over all other keys.
fn streams_client_settings(binder: &Binder<'_>, prefix: &str) -> Vec<LayerSetting> {
    // Binder 3.0, for Spring Boot 2.3 and older, copies nothing.
    let copying = binder.boot_releases(releases!("2.6.0"..));
    let definitions = binder.environment.definitions_under("spring");
    let mut copied = Vec::new();
    for (role, side) in [(ClientKind::Producer, "producer"), (ClientKind::Consumer, "consumer")] {
        let mut merged = boot_properties::kafka_properties(binder, role, "ByteArray");
        merged.extend(binder.bind_map(&format!("{prefix}.configuration")));
        merged.extend(binder.bind_map(&format!("{prefix}.{side}-properties")));
        merged.retain(|LayerSetting { key, .. }| {
            KeyId::named(key).is_some() && !is_for_other_role(key, role) && !REPLACED_KEYS.contains(&&**key)
        });
        // Spring Boot's defaults equal Kafka's, so they matter only if they override a property.
        merged.retain(|setting| {
            setting.location().is_some()
                || definitions.iter().any(|definition| definition.property.name.ends_with(&setting.key))
        });
        copied.extend(merged.into_iter().map(|setting| LayerSetting {
            key: format!("{side}.{}", setting.key),
            releases: Some(setting.releases.map_or(copying, |releases| releases.intersection(copying))),
            ..setting
        }));
    }
    copied
}

/// Returns the `configuration` map of a function's first input, unless that binding may have another name.
fn input_configuration(binder: &Binder<'_>, function: &str) -> Option<String> {
    let renamed = binder.environment.definitions_under(&format!("{STREAM}.function.bindings"));
    renamed.is_empty().then(|| format!("{KAFKA}.streams.bindings.{function}-in-0.consumer.configuration"))
}

/// Whether a binding or a named binder sets a guarantee or the transaction window, outside the maps in `applied`.
fn has_unread_settings(binder: &Binder<'_>, applied: &[String]) -> bool {
    let mut unread = binder.environment.definitions_under(BINDERS);
    unread.retain(|definition| definition.property.name.contains(".kafka.streams."));
    for map in ["bindings", "default"] {
        unread.extend(binder.environment.definitions_under(&format!("{KAFKA}.streams.{map}")));
    }
    unread.retain(|definition| !applied.iter().any(|map| definition.property.name.starts_with(map)));

    // Streams always disables auto-commit.
    let keys = DeliveryUse::RunTimeValue.keys().filter(|key| *key != "enable.auto.commit");
    keys.chain(["transaction.timeout.ms"])
        .any(|key| unread.iter().any(|definition| definition.property.name.ends_with(key)))
}

/// Returns a Streams client for each function that needs its own. A function needs one if it has its own
/// `configuration`, or if there are several Streams functions.
///
/// Each of these clients starts from the settings of `shared`, the binder's client. Marks `shared` as unused if every
/// function has its own client.
pub(super) fn function_clients(
    binder: &Binder<'_>,
    code: &RequestedClients,
    shared: &mut ClientDraft,
) -> Vec<ClientDraft> {
    let prefix = format!("{KAFKA}.streams.binder.functions");
    let bound = code.bound_functions(binder.environment);

    // Collect the functions that need their own client.
    let mut functions = BTreeMap::new();
    for declared in binder.environment.definitions_under(&prefix) {
        if let Some((name, _)) = declared.property.name_after(&prefix).split_once(".configuration.") {
            functions.entry(name).or_insert(declared);
        }
    }
    let streams: Vec<_> = bound.iter().flatten().filter(|function| function.is_streams).collect();
    if streams.len() > 1
        && let Some(declared) = anchor(binder.environment, STREAM)
    {
        for function in &streams {
            functions.entry(function.name.as_str()).or_insert(declared);
        }
    }

    // The settings of an input are applied only if it is known which client runs its function.
    let is_only_function = streams.len() == 1
        && bound.iter().all(Option::is_some)
        && code.uses(ClientKind::Streams) != Some(true);
    let placed =
        streams.iter().filter(|function| is_only_function || functions.contains_key(&*function.name));
    let inputs: Vec<_> = placed.filter_map(|function| input_configuration(binder, &function.name)).collect();
    if has_unread_settings(binder, &inputs) {
        shared.overridden_by = Some("a Streams binding or a named binder has delivery settings");
    }

    let first_uses_shared = streams.first().is_some_and(|function| !functions.contains_key(&*function.name));
    shared.is_unused = code.uses(ClientKind::Streams) != Some(true)
        && !streams.is_empty()
        && bound.iter().all(|function| {
            function
                .as_ref()
                .is_some_and(|function| !function.is_streams || functions.contains_key(&*function.name))
        });

    let clients = functions.into_iter().map(|(name, declared)| {
        let map = format!("{prefix}.{name}.configuration");
        ClientDraft {
            name: Some(format!("function {name}")),
            settings: shared
                .settings
                .iter()
                .filter(|setting| setting.key != "application.id")
                .cloned()
                .chain(binder.bind_map(&map))
                .chain(input_configuration(binder, name).iter().flat_map(|input| binder.bind_map(input)))
                .collect(),
            overridden_by: shared.overridden_by,
            ..ClientDraft::new(Host::Spring, ClientKind::Streams, &map, declared)
        }
    });
    let mut clients: Vec<_> = clients.collect();

    // The input's settings are added only now, so that the clients above do not copy them from `shared`.
    if first_uses_shared && let Some(input) = inputs.first() {
        shared.settings.extend(binder.bind_map(input));
    }

    for client in clients.iter_mut().chain([shared]) {
        drop_forced_copies(client);
        apply_copied_isolation(client);
    }
    clients
}

/// Removes the copied settings that exactly-once processing overrides. They are meant for other clients, so
/// they must not be reported as having no effect.
fn drop_forced_copies(draft: &mut ClientDraft) {
    let guarantee = draft.winning_setting("processing.guarantee").and_then(known_text);
    if guarantee.is_some_and(|value| value.starts_with("exactly_once")) {
        draft.settings.retain(|setting| {
            !matches!(&*setting.key, "consumer.isolation.level" | "producer.enable.idempotence")
                || setting.location().is_some_and(|at| at.raw_key.to_lowercase().contains("streams"))
        });
    }
}

/// Lets the copy of Spring Boot's default, `read_uncommitted`, win over an `isolation.level` without a prefix.
fn apply_copied_isolation(draft: &mut ClientDraft) {
    let default =
        draft.winning_setting("consumer.isolation.level").filter(|setting| setting.location().is_none());
    let Some(overridden) = default.and_then(|setting| setting.releases) else { return };
    for setting in draft.settings.iter_mut().filter(|setting| setting.key == "isolation.level") {
        setting.releases = Some(setting.releases.unwrap_or(VersionSet::ALL).difference(overridden));
    }
}
