//! Recognises tools that store Kafka client settings in their own format.

use memchr::memmem;

use super::kind::Dialect;
use crate::input::client::{Client, ClientEntry};

/// The key and value prefix that identify each tool. A key that ends in a dot is matched as a prefix; any
/// other must equal the last segment of the entry's key.
const TOOL_SIGNATURES: [(Dialect, &str, &str); 10] = [
    (Dialect::Flink, "'connector'", "'kafka'"),
    (Dialect::Flink, "'connector'", "'upsert-kafka'"),
    // The parser splits `bootstrap_servers => "…"` at the `=`.
    (Dialect::Logstash, "bootstrap_servers", "> "),
    (Dialect::Micronaut, "kafka.consumers.", ""),
    (Dialect::Micronaut, "kafka.producers.", ""),
    (Dialect::Micronaut, "micronaut.", ""),
    (Dialect::Nifi, "class", "org.apache.nifi.processors.kafka."),
    (Dialect::Nifi, "type", "org.apache.nifi.processors.kafka."),
    (Dialect::OpenMessaging, "driverClass", "io.openmessaging.benchmark.driver.kafka."),
    (Dialect::Quarkus, "quarkus.", ""),
];

/// Identifies the tool that a file configures, provided that the file mentions Kafka.
pub(super) fn detect_tool(client: &Client) -> Option<(Dialect, String)> {
    memmem::find(client.source().bytes(), b"kafka")?;
    let mentions_kafka =
        |entry: ClientEntry<'_>| entry.key.contains("kafka") || entry.marked_value().contains("kafka");
    client.entries().any(mentions_kafka).then_some(())?;
    let (dialect, entry) = client.entries().find_map(|entry| {
        let last = entry.key.rsplit('.').next().unwrap_or_default();
        let matches_entry = |(_, name, value): &&(Dialect, &str, &str)| {
            let is_named = if name.ends_with('.') { entry.key.starts_with(name) } else { last == *name };
            is_named && entry.marked_value().starts_with(value)
        };
        TOOL_SIGNATURES.iter().find(matches_entry).map(|(dialect, ..)| (*dialect, entry))
    })?;
    Some((dialect, format!("line {} contains a setting of {}", entry.line, dialect.title())))
}
