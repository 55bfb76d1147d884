//! Settings in a connector that belong to its worker, or that need an override prefix to reach a client.

use super::{super::framework_keys::ICEBERG_PREFIX, history};
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        nearest,
    },
    base::version::{VersionSet, releases},
    input::client::ClientEntry,
    kafka::{ClientType, KeyId, key, prefix::PrefixKind},
    model::framework::Framework,
};

/// The packages of connectors that are known to ignore unprefixed client security settings.
const WITHOUT_SECURITY_KEYS: [&str; 8] = [
    "com.mongodb.kafka.connect.",
    "com.snowflake.kafka.connector.",
    "io.aiven.",
    "io.confluent.connect.",
    "io.debezium.connector.",
    "io.tabular.iceberg.connect.",
    "org.apache.iceberg.connect.",
    "org.apache.kafka.connect.file.",
];

/// Reports worker-only keys in a connector's configuration.
pub(in crate::analysis::rule) fn check_worker_keys(cx: &mut FileContext<'_>) {
    let worker_entries = cx.file.entries_where(|entry| {
        entry.key.contains('.')
            && KeyId::named(entry.key).is_none()
            && !entry.key.starts_with("config.providers")
            && Framework::Distributed.has_key(entry.key)
            && !Framework::SourceConnector.has_key(entry.key)
            && !Framework::SinkConnector.has_key(entry.key)
    });

    if worker_entries.len() > 1 && !cx.file.has("connector.class") {
        cx.report_all(FileRule::WorkerKeyInConnector, &worker_entries).variant(Variant::File);
    } else if worker_entries.len() > 2 {
        cx.report_all(FileRule::WorkerKeyInConnector, &worker_entries).variant(Variant::Several);
    } else {
        for entry in worker_entries {
            cx.report_at(FileRule::WorkerKeyInConnector, entry).variant(Variant::Written);
        }
    }
}

/// Reports override prefixes on releases that restrict them: they were added in 2.3.0, and up to 2.8.2 the
/// worker must allow them.
pub(in crate::analysis::rule) fn check_override_support(cx: &mut FileContext<'_>) {
    let overrides = cx.file.entries_where(|entry| PrefixKind::Override.split(entry.key).is_some());
    for entry in &overrides {
        cx.report_at(FileRule::KeyOfLaterRelease, *entry)
            .only_on(VersionSet::ALL.difference(releases!("2.3.0"..)))
            .variant(Variant::Override)
            .arg(Argument::Release, "2.3.0");
    }
    cx.report_all(FileRule::OverrideNeedsPolicy, &overrides).list_keys();
}

/// Reports client settings that reach no client, because their prefix is missing or wrong.
pub(in crate::analysis::rule) fn check_client_prefixes(cx: &mut FileContext<'_>) {
    let class = if let Some(written) = cx.file.get("connector.class") {
        written.trimmed_marked_value()
    } else {
        let supplied = cx.file.client.framework_settings();
        supplied.iter().find(|setting| setting.key == "connector.class").map_or("", |setting| &setting.value)
    };

    for entry in cx.file.client.entries() {
        if let Some((client, key)) = intended_override(entry.key, class) {
            let override_key = format!("{}override.{}", client.prefix(), key.name());
            cx.report_at(FileRule::ConnectorKeyWithoutOverride, entry).renames_to(&override_key);
        }
    }

    check_iceberg_overrides(cx);
    check_security_keys(cx, class);
    history::check_client_prefixes(cx);
}

/// Returns the client and the key that a wrongly prefixed setting was intended to override.
fn intended_override(name: &str, class: &str) -> Option<(ClientType, KeyId)> {
    if let Some((client, rest)) = PrefixKind::Plain.split(name) {
        let key = intended_key_after_prefix(rest, class)?;
        key.is_known_to(client).then_some((client, key))
    } else {
        let key = KeyId::named(name)?;
        is_ignored_by_connector(key, class).then(|| (key.producer_or_consumer(), key))
    }
}

/// Returns the key in the text after a prefix such as `producer.`, if `override.` is missing or misspelled.
fn intended_key_after_prefix(rest: &str, class: &str) -> Option<KeyId> {
    // MirrorMaker 2 passes these prefixes to its own clients: `MirrorConnectorConfig.sourceConsumerConfig`.
    let is_mirror = class.starts_with("org.apache.kafka.connect.mirror.");
    if !is_mirror && let Some(key) = KeyId::named(rest) {
        return Some(key);
    }

    // For example `producer.overrides.linger.ms`.
    let (word, name) = rest.split_once('.')?;
    let is_typo = word != "override" && nearest::closest_word(std::iter::once("override"), word).is_some();
    if is_typo { KeyId::named(name) } else { None }
}

/// Whether a connector class is known not to read a client key without a prefix.
fn is_ignored_by_connector(key: KeyId, class: &str) -> bool {
    let is_file_connector =
        class.strip_prefix("org.apache.kafka.connect.file.").unwrap_or(class).starts_with("FileStream");
    match key {
        // No connector is known to have a setting with one of these names.
        key::AUTO_OFFSET_RESET
        | key::BUFFER_MEMORY
        | key::DELIVERY_TIMEOUT_MS
        | key::ENABLE_IDEMPOTENCE
        | key::ISOLATION_LEVEL
        | key::MAX_BLOCK_MS
        | key::MAX_POLL_INTERVAL_MS
        | key::MAX_POLL_RECORDS
        | key::MAX_REQUEST_SIZE => true,
        // The file connectors have only `file`, `topic` and `batch.size`.
        _ if is_file_connector => {
            let client = if class.contains("Sink") { ClientType::Consumer } else { ClientType::Producer };
            key != key::BATCH_SIZE && key.is_known_to(client) && !key.is_known_to(ClientType::Admin)
        }
        key::FETCH_MAX_BYTES
        | key::FETCH_MAX_WAIT_MS
        | key::FETCH_MIN_BYTES
        | key::MAX_PARTITION_FETCH_BYTES
        | key::PARTITION_ASSIGNMENT_STRATEGY
        | key::SESSION_TIMEOUT_MS => {
            class.contains("Sink") && WITHOUT_SECURITY_KEYS.iter().any(|package| class.starts_with(package))
        }
        _ => false,
    }
}

/// Reports, in one finding, the security settings that have no prefix.
fn check_security_keys(cx: &mut FileContext<'_>, class: &str) {
    let file = cx.file;
    // The clients of an engine that is embedded in an application do read these settings.
    let is_embedded = file.has("offset.storage") || file.has(key::BOOTSTRAP_SERVERS.name());
    if is_embedded || !WITHOUT_SECURITY_KEYS.iter().any(|package| class.starts_with(package)) {
        return;
    }

    let is_security_key = |key: &str| key == "security.protocol" || key.starts_with("sasl.");
    let unprefixed =
        file.entries_where(|entry| is_security_key(entry.key) && KeyId::named(entry.key).is_some());
    let Some((first, rest)) = unprefixed.split_first() else { return };
    let client = if file.has("topics") || file.has("topics.regex") { "consumer" } else { "producer" };
    cx.report_all(FileRule::ConnectorKeyWithoutOverride, &unprefixed)
        .related(rest)
        .arg(Argument::Meant, format!("{client}.override.{}", first.key));
}

/// Reports `iceberg.kafka.*` settings that wrongly include an override prefix such as `producer.override.`,
/// as a single finding.
fn check_iceberg_overrides(cx: &mut FileContext<'_>) {
    let client_key = |entry: &ClientEntry<'_>| {
        let after_iceberg = entry.key.strip_prefix(ICEBERG_PREFIX)?;
        let (_, name) = PrefixKind::Override.split(after_iceberg)?;
        KeyId::named(name)
    };
    let overrides = cx.file.entries_where(|entry| client_key(entry).is_some());
    let Some(key) = overrides.first().and_then(client_key) else { return };

    cx.report_all(FileRule::ConnectorKeyWithoutOverride, &overrides)
        .related(&overrides[1..])
        .variant(Variant::OfIceberg)
        .arg(Argument::Meant, format!("{ICEBERG_PREFIX}{}", key.name()));
}
