//! Reads `kcat.conf` the way kcat 1.7 does.

use super::section::Section;
use crate::{
    base::rule_id,
    input::client::{
        Client, ClientEntry, ClientLayer, ClientLibrary, LayerSetting, LayerValue, LayeredClient, Problem,
    },
};

pub(crate) fn is_config_name(file_name: &str) -> bool {
    file_name.to_ascii_lowercase().split(['.', '-', '_']).any(|word| matches!(word, "kcat" | "kafkacat"))
}

pub(crate) fn client(client: &Client) -> LayeredClient {
    // kcat splits a line at its first `=` and does not trim the parts.
    let is_readable = |entry: &ClientEntry<'_>| {
        entry.source().bytes().get(entry.written().key_span.end) == Some(&b'=') && !entry.key.starts_with(';')
    };
    let (readable, malformed): (Vec<_>, Vec<_>) = client.entries().partition(is_readable);
    let layer =
        ClientLayer { reports_duplicates: true, ..ClientLayer::new(readable.into_iter().flat_map(settings)) };

    let is_template = |entry: &ClientEntry<'_>| entry.key.starts_with(['{', '<', '$']);
    let problems = malformed.into_iter().filter(|entry| !is_template(entry)).map(|entry| {
        Problem::new(rule_id::BINDING_REJECTS_SETTING, entry.key)
            .with_location(entry)
            .variant("line")
            .with_exception("")
    });

    LayeredClient {
        problems: problems.collect(),
        ..Section::from_whole_file(client).client(ClientLibrary::Kcat, vec![layer])
    }
}

/// Converts one `kcat.conf` entry to the librdkafka settings that kcat applies.
fn settings(entry: ClientEntry<'_>) -> Vec<LayerSetting> {
    let value = entry.marked_value().trim_end();
    match entry.key {
        "sasl.jaas.config" if is_plain_login(value) => {
            ["sasl.username", "sasl.password"].map(|key| entry.to_setting(key, LayerValue::Unknown)).into()
        }
        "ssl.endpoint.identification.algorithm" => Vec::new(),
        key if key.starts_with("schema.registry.") => Vec::new(),
        // kcat tries the topic properties first.
        "enable.auto.commit" => {
            vec![entry.to_setting("topic.enable.auto.commit", value.into())]
        }
        key => vec![entry.to_setting(key, value.into())],
    }
}

fn is_plain_login(jaas: &str) -> bool {
    ["plain.PlainLoginModule required", "username=\"", "password=\""].iter().all(|part| jaas.contains(part))
}
