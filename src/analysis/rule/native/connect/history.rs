//! Checks the clients with which Debezium stores its schema history.

use super::{super::framework_keys::HISTORY_PREFIXES, tasks::is_secure};
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        input::RuleInput,
    },
    input::client::ClientEntry,
    kafka::{KeyId, key},
};

/// Reports history settings with their Debezium 1 names in a connector for Debezium 2.
pub(in crate::analysis::rule) fn check_legacy_names(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let [new, old] = HISTORY_PREFIXES;
    let package = file
        .get("connector.class")
        .and_then(|class| class.trimmed_marked_value().strip_prefix("io.debezium.connector."));
    let database = package.and_then(|package| package.split('.').next());
    let has_history = matches!(database, Some("db2" | "mariadb" | "mysql" | "oracle" | "sqlserver"));
    // A file with both names may be for both versions.
    let is_version_2 = file.has("topic.prefix") && !file.has("database.server.name");
    if !has_history || !is_version_2 || file.client.entries().any(|entry| entry.key.starts_with(new)) {
        return;
    }
    for entry in file.entries_where(|entry| entry.key.starts_with(old)) {
        cx.report_at(FileRule::HistoryUnderOldName, entry)
            .arg(Argument::Meant, entry.key.replacen(old, new, 1));
    }
}

/// Reports schema history settings that lack a client prefix or secure only one client.
/// `KafkaSchemaHistory.configure` passes each client only the settings with its prefix.
pub(super) fn check_client_prefixes(cx: &mut FileContext<'_>) {
    for history in HISTORY_PREFIXES {
        for entry in cx.file.client.entries() {
            let Some(rest) = entry.key.strip_prefix(history) else { continue };
            let key = KeyId::named(rest.strip_prefix("kafka.").unwrap_or(rest));
            let Some(key) = key.filter(|key| *key != key::BOOTSTRAP_SERVERS) else { continue };
            cx.report_at(FileRule::ConnectorKeyWithoutOverride, entry).variant(Variant::OfHistory).arg(
                Argument::Meant,
                format!("{history}{}{}", key.producer_or_consumer().prefix(), key.name()),
            );
        }

        let (protocol, other) = match security_protocols(cx.file, history) {
            [Some(producer), None] if is_secure(producer) => (producer, "consumer"),
            [None, Some(consumer)] if is_secure(consumer) => (consumer, "producer"),
            _ => continue,
        };
        let missing = format!("{history}{other}.security.protocol");
        cx.report_at(FileRule::HistoryNotSecured, protocol)
            .keys([&missing, protocol.key])
            .variant(Variant::Written)
            .arg(Argument::Client, other)
            .arg(Argument::Meant, missing);
    }
}

/// Reports schema history clients that connect in plain text to brokers for which the worker uses TLS or
/// SASL.
pub(in crate::analysis::rule) fn check_protocol_against_worker(
    cx: &mut FileContext<'_>,
    worker: &RuleInput<'_>,
) {
    let Some(protocol) = worker.get("security.protocol").filter(|entry| is_secure(*entry)) else { return };
    for history in HISTORY_PREFIXES {
        if let Some(brokers) = cx.file.get(&format!("{history}kafka.bootstrap.servers"))
            && worker
                .get("bootstrap.servers")
                .is_some_and(|entry| entry.marked_value() == brokers.marked_value())
            && let [None, None] = security_protocols(cx.file, history)
        {
            let missing = format!("{history}producer.security.protocol");
            cx.report_at(FileRule::HistoryNotSecured, brokers)
                .keys([&missing, brokers.key])
                .variant(Variant::OfWorker)
                .arg(Argument::Worker, protocol.trimmed_marked_value())
                .arg(Argument::Meant, missing);
        }
    }
}

/// Returns the `security.protocol` entries of Debezium's schema history producer and consumer.
fn security_protocols<'a>(file: &RuleInput<'a>, history: &str) -> [Option<ClientEntry<'a>>; 2] {
    ["producer", "consumer"].map(|client| file.get(&format!("{history}{client}.security.protocol")))
}
