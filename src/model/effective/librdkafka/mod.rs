//! Models librdkafka's handling of configuration, from `rd_kafka_conf_set` through `rd_kafka_new` to the
//! first `rd_kafka_topic_new`.

mod consumer;
mod numbers;
mod parse;
mod producer;
mod security;
mod topic;

use self::parse::FAILS;
use super::{family_guarantees, resolution::Resolution};
use crate::{
    kafka::{
        ClientType, Value,
        family::{Trait, property},
    },
    model::effective::Cause,
};

/// The broker versions that cannot be queried for their supported API versions.
const LEGACY_BROKERS: [&str; 4] = ["0.8.0", "0.8.1", "0.8.2", "0.9.0"];

pub(super) fn run(config: &mut Resolution<'_>) {
    let entries = config.raw_settings.clone();
    for entry in &*entries {
        parse::set_property(config, *entry);
    }
    security::check_settings(config);
    if config.client == ClientType::Consumer {
        consumer::finalize(config);
        finalize_common(config);
    } else {
        // The bindings' admin clients are producers.
        producer::finalize(config);
        finalize_common(config);
        let mut definitions = entries.iter().filter_map(|entry| config.definition_of(entry.key));
        let sets_topic_property = definitions.any(|definition| definition.has_trait(Trait::Topic));
        topic::finalize(config, sets_topic_property);
    }
    // Producers set up assignors too.
    consumer::check_assignors(config);
    consumer::derive_remote_assignor(config);
    security::check_protocol(config);
    topic::limit_compression_level(config);
    // Keep a topic property that shares its name with a global one only if it is explicitly set.
    config.settings.retain(|setting| {
        let definition = setting.definition;
        setting.by.is_some()
            || !(definition.has_trait(Trait::Topic) && definition.key.name().starts_with("topic."))
    });
    family_guarantees::derive(config);
}

fn finalize_common(config: &mut Resolution<'_>) {
    let backoffs = [property::RECONNECT_BACKOFF_MAX_MS, property::RECONNECT_BACKOFF_MS];
    if config.number(backoffs[0]) < config.number(backoffs[1]) {
        config.report(FAILS, Cause::ReconnectMaxBelowBackoff, &backoffs);
    }

    let refresh = config.integer(property::TOPIC_METADATA_REFRESH_INTERVAL_MS);
    let max_age = refresh.map(|refresh| if refresh > 0 { refresh * 3 } else { 900_000 });
    config.derive_default(
        property::METADATA_MAX_AGE_MS,
        max_age,
        "three times topic.metadata.refresh.interval.ms",
    );
    if config.version_at_least(&[2, 3]) {
        let backoff = config.integer(property::RETRY_BACKOFF_MS);
        config.derive_default(
            property::TOPIC_METADATA_REFRESH_FAST_INTERVAL_MS,
            backoff,
            "follows retry.backoff.ms",
        );
    }

    if config.text(property::METADATA_BROKER_LIST).is_some_and(|list| list.to_lowercase().contains("azure")) {
        config.derive_default(
            property::CONNECTIONS_MAX_IDLE_MS,
            Some(230_000),
            "the default for an Azure address",
        );
    }

    config.propagate_unknown(property::LOG_LEVEL, &[property::DEBUG]);
    if config.text(property::DEBUG).is_some() {
        config.replace(property::LOG_LEVEL, Value::Number(7), "debug is set");
    }

    let fallback = config.text(property::BROKER_VERSION_FALLBACK);
    if fallback.is_some_and(|version| !LEGACY_BROKERS.iter().any(|legacy| version.starts_with(legacy))) {
        let because = "always enabled if broker.version.fallback is 0.10 or later";
        config.replace(property::API_VERSION_REQUEST, Value::Boolean(true), because);
    }
}
