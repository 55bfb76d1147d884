//! Detects which framework reads a set of configuration files.

use std::path::Path;

use super::mixed_files::is_framework_key;
use crate::{
    base::source::{Source, file_name},
    input::{
        assembly::Files,
        client::Client,
        document::{Entry, Syntax},
        frameworks::{
            config_source::{AppFramework, ConfigFile, ConfigFiles, Versions, is_yaml, relaxed_name},
            micronaut::Micronaut,
            quarkus::Quarkus,
            spring::Spring,
        },
        layout::is_source_code,
    },
    kafka::KeyId,
};

/// The property prefixes that identify a framework, the most specific first.
const MARKERS: [(&dyn AppFramework, &[&str]); 5] = [
    (&Spring, &["spring.kafka.", "spring.cloud.stream."]),
    (&Quarkus, &["mp.messaging.", "quarkus."]),
    (&Micronaut, &["micronaut."]),
    (&Quarkus, &["mp."]),
    // Camel's own main class loads files as Spring Boot does.
    (&Spring, &["spring.", "camel."]),
];

/// Returns the framework whose properties the files set.
pub(super) fn framework_from_properties(files: &[&ConfigFile]) -> Option<&'static dyn AppFramework> {
    if files.iter().any(|file| file.document.entries().any(names_other_connector)) {
        return None;
    }
    let is_marked = |prefixes: &[&str]| files.iter().any(|file| has_prefix(file, prefixes));
    MARKERS.into_iter().find(|(_, prefixes)| is_marked(prefixes)).map(|(framework, _)| framework)
}

/// Whether an entry names the Kafka connector of Helidon or Open Liberty. These implement MicroProfile without
/// SmallRye, so nothing that is known about Quarkus applies to them.
fn names_other_connector(entry: Entry<'_>) -> bool {
    ["helidon-kafka", "liberty-kafka"].iter().any(|name| {
        entry.key.contains(name)
            || (entry.key.ends_with(".connector") && entry.known_value().map(str::trim) == Some(*name))
    })
}

/// Whether a file configures `mp.messaging` channels for a framework other than the application's
/// `framework`.
pub(super) fn is_for_other_framework(file: &ConfigFile, framework: &dyn AppFramework) -> bool {
    has_prefix(file, &["mp.messaging."])
        && framework_from_properties(&[file]).is_some_and(|detected| detected.host() != framework.host())
}

pub(super) fn framework_from_build_file(versions: &Versions) -> &'static dyn AppFramework {
    if versions.get("spring-boot").is_some() {
        return &Spring;
    }
    match (versions.get("quarkus"), versions.get("micronaut-kafka")) {
        (Some(_), _) => &Quarkus,
        (None, Some(_)) => &Micronaut,
        (None, None) => &Spring,
    }
}

/// Whether a file has properties that only a framework's Kafka support reads.
pub(super) fn has_kafka_properties(file: &ConfigFile) -> bool {
    has_prefix(
        file,
        &[
            "spring.kafka.",
            "spring.cloud.stream.kafka.",
            "spring.cloud.stream.default.kafka.",
            "mp.messaging.",
            "quarkus.kafka",
            "camel.component.kafka.",
        ],
    )
}

/// Whether a file sets a framework's Kafka properties, or a client's key under `kafka.`.
pub(super) fn configures_kafka(file: &ConfigFile) -> bool {
    let has_client_key =
        |name: &str| name.match_indices('.').any(|(dot, _)| KeyId::named(&name[dot + 1..]).is_some());
    has_kafka_properties(file)
        || has_prefix(file, &["spring.cloud.stream.", "camel."])
        || file.document.entries().any(|entry| entry.key.contains("kafka") && has_client_key(entry.key))
}

pub(super) fn has_prefix(file: &ConfigFile, prefixes: &[&str]) -> bool {
    file.document.entries().any(|entry| {
        let after_profile = entry.key.strip_prefix('%').and_then(|key| key.split_once('.'));
        let name = after_profile.map_or(entry.key, |(_, name)| name);
        let initial = name.bytes().find(|byte| !b"-_".contains(byte)).map(|byte| byte.to_ascii_lowercase());
        prefixes
            .iter()
            .any(|prefix| prefix.bytes().next() == initial && relaxed_name(name).starts_with(prefix))
    })
}

/// Returns the properties or YAML file at `path`, if it has both a framework's Kafka keys and Kafka's own.
pub(crate) fn file_with_both_kinds_of_keys(path: &Path, files: &Files) -> Option<Client> {
    if is_source_code(file_name(path)) || !may_have_framework_properties(&files.scan(path).ok()?) {
        return None;
    }

    let file = if is_yaml(path) {
        Client::from(files.load(path, true).ok()?.document.clone())
    } else {
        files.parsed(path).ok().filter(|file| file.syntax() == Syntax::Properties)?.whole().clone()
    };
    let has_both = file.document().entries().any(|entry| is_framework_key(entry.key))
        && file.document().entries().any(|entry| KeyId::named(entry.key).is_some());
    has_both.then_some(file)
}

pub(super) fn mentions_any(source: &Source, words: &[&str]) -> bool {
    source.is_utf16() || source.contains_any(words)
}

/// Whether a file may contain framework properties. A cheap check before parsing a file that does not have an
/// application file name.
pub(super) fn may_have_framework_properties(source: &Source) -> bool {
    let starts = ["spring", "mp.", "mp:", "quarkus", "micronaut", "camel", "%", "\"%", "'%"];
    let is_marked =
        |line: &[u8]| starts.iter().any(|start| line.trim_ascii_start().starts_with(start.as_bytes()));
    mentions_any(source, &["spring", "messaging", "quarkus", "micronaut", "camel"])
        && mentions_any(source, &["kafka", "messaging"])
        && source.bytes().split(|byte| *byte == b'\n').any(is_marked)
}
