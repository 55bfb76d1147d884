//! The clients of Spring Cloud Stream's Kafka Streams binder.

use std::collections::BTreeMap;

use super::{
    binder::Binder,
    bindings::{BINDERS, KAFKA, STREAM, anchor},
    boot,
    declared::DeclaredClients,
    stream::{BINDER, brokers},
};
use crate::{
    input::client::LayerSetting,
    input::config_source::{ClientDraft, known_text},
    input::document::{ClientKind, Host},
    kafka::DeliveryUse,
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
    let unread = ["bindings", "default"];
    let mut named = binder.environment.definitions_under(BINDERS);
    named.retain(|found| found.property.name.contains(".kafka.streams."));
    let mut unread = unread
        .iter()
        .flat_map(|map| binder.environment.definitions_under(&format!("{KAFKA}.streams.{map}")))
        .chain(named);
    // Streams always disables auto-commit.
    let delivery = DeliveryUse::RunTimeValue.keys().filter(|key| *key != "enable.auto.commit");
    if unread.any(|found| delivery.clone().any(|key| found.property.name.ends_with(key))) {
        draft.overridden_by = Some("a Streams binding or a named binder has delivery settings");
    }
}

/// Returns the delivery settings that the Streams binder copies from the producer's and the consumer's
/// properties, as `streamConfigGlobalProperties` does. They get a client prefix, so they win over plain keys.
fn streams_client_settings(binder: &Binder<'_>, prefix: &str) -> Vec<LayerSetting> {
    let producer = ["acks", "enable.idempotence", "max.in.flight.requests.per.connection", "retries"];
    let sides = [
        (ClientKind::Producer, "producer", &producer[..]),
        (ClientKind::Consumer, "consumer", &["isolation.level"][..]),
    ];
    let definitions = binder.environment.definitions_under("spring");
    let mut copied = Vec::new();
    for (role, side, keys) in sides {
        let mut merged = boot::kafka_properties(binder, role, "ByteArray");
        merged.extend(binder.bind_map(&format!("{prefix}.configuration")));
        merged.extend(binder.bind_map(&format!("{prefix}.{side}-properties")));
        // Spring Boot's defaults equal Kafka's, so they matter only if they override a property.
        merged.retain(|setting| {
            keys.contains(&&*setting.key)
                && (setting.location().is_some()
                    || definitions.iter().any(|found| found.property.name.ends_with(&setting.key)))
        });
        copied.extend(
            merged
                .into_iter()
                .map(|setting| LayerSetting { key: format!("{side}.{}", setting.key), ..setting }),
        );
    }
    copied
}

/// Returns a Streams client for each function that needs its own. A function needs one if it has its own
/// `configuration`, or if there are several Streams functions.
///
/// Each of these clients starts from the settings of `shared`, the binder's client. Marks `shared` as unused if every
/// function has its own client.
pub(super) fn function_clients(
    binder: &Binder<'_>,
    code: &DeclaredClients,
    shared: &mut ClientDraft,
) -> Vec<ClientDraft> {
    let prefix = format!("{KAFKA}.streams.binder.functions");
    let bound = code.bound_functions(binder.environment);
    let mut functions = BTreeMap::new();
    for declared in binder.environment.definitions_under(&prefix) {
        if let Some((name, _)) = declared.property.name_after(&prefix).split_once(".configuration.") {
            functions.entry(name).or_insert(declared);
        }
    }
    let streams: Vec<_> = bound.iter().flatten().filter(|function| function.is_streams).collect();
    if let Some(declared) = anchor(binder.environment, STREAM).filter(|_| streams.len() > 1) {
        for function in &streams {
            functions.entry(function.name.as_str()).or_insert(declared);
        }
    }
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
                .collect(),
            overridden_by: shared.overridden_by,
            ..ClientDraft::new(Host::Spring, ClientKind::Streams, &map, declared)
        }
    });
    let mut clients: Vec<_> = clients.collect();
    clients.iter_mut().chain([shared]).for_each(drop_forced_copies);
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
