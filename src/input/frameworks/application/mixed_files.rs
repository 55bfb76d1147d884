//! Decides whether a file is a plain client's, a framework's, or both.
//!
//! A *bare* key has one of Kafka's own names, such as `acks`. Beside a framework's keys, it may be part of a plain client
//! whose file has a pasted line. It may also be the application's own setting, as `batch.size` often is.

use std::collections::HashSet;

use super::has_application_file_name;
use crate::{
    base::placeholder,
    input::{client::Client, document::Syntax},
    kafka::{DeliveryUse, KeyId, key},
};

/// The starts of the Kafka keys of Spring and Quarkus. `%` starts a profile of Quarkus.
const FRAMEWORK_PREFIXES: [&str; 6] =
    ["%", "kafka-streams.", "mp.messaging.", "quarkus.kafka", "spring.cloud.stream.", "spring.kafka."];

/// The starts of the client settings that the serializers and deserializers of Spring Kafka read.
const SERIALIZER_PREFIXES: [&str; 3] = ["spring.deserializer.", "spring.json.", "spring.message."];

/// The clients that the keys of a file are for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FileUse {
    PlainClient,
    /// The bare keys, if there are any, are the application's own settings.
    Framework,
    /// A framework reads the file, but it also looks like a plain client's. Its bare `retries=0` may be for either.
    MaybeBoth,
    Both,
}

/// Whether an application is seen to load a file, or a config server to serve it.
#[derive(Clone, Copy)]
pub(crate) enum Loading<'a> {
    NotSeen,
    /// The function says whether a placeholder outside the file reads a key.
    Seen(&'a dyn Fn(&str) -> bool),
}

impl FileUse {
    pub(crate) fn of(file: &Client, loading: Loading<'_>) -> Self {
        let bare = bare_keys(file, loading);
        if bare.is_empty() {
            return Self::Framework;
        }

        let has_framework_key = file.entries().any(|entry| is_framework_key(entry.key));
        // An application can get all of its Kafka settings from the shared files of a config server.
        let may_be_served =
            matches!(loading, Loading::Seen(_)) && file.entries().any(|entry| is_spring_property(entry.key));
        if !has_framework_key && !may_be_served {
            return Self::PlainClient;
        }

        let bare = without_placeholder_values(bare, file);
        let has_client = match loading {
            Loading::Seen(_) => bare.iter().copied().any(is_only_for_clients),
            Loading::NotSeen => {
                looks_like_client_file(file) && bare.iter().any(|key| *key != key::BOOTSTRAP_SERVERS)
            }
        };

        let may_have_weak_client = may_disable_producer_retries(&bare, file);

        // Without a framework's Kafka keys, the bare keys are either a plain client's or the application's own.
        if !has_framework_key {
            let may_be_client = has_client || may_have_weak_client || bare.contains(&key::BOOTSTRAP_SERVERS);
            return if may_be_client { Self::PlainClient } else { Self::Framework };
        }

        // The file has both kinds of keys.
        let name = file.file_name();
        let is_named_for_framework = has_application_file_name(name) || name.starts_with("microprofile-");
        if is_named_for_framework {
            return Self::Framework;
        }
        if has_client {
            return Self::Both;
        }
        if may_have_weak_client {
            return Self::MaybeBoth;
        }

        // Nothing shows that a framework gets this file, so its keys must not outvote a bare `acks`.
        if bare.iter().copied().any(is_only_for_clients) { Self::PlainClient } else { Self::Framework }
    }
}

/// Whether a key is for the Kafka support of Spring or Quarkus.
pub(crate) fn is_framework_key(name: &str) -> bool {
    FRAMEWORK_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

/// Whether a key is for Spring itself. A plain client passes keys such as `spring.json.trusted.packages` to its
/// deserializer.
pub(crate) fn is_spring_property(name: &str) -> bool {
    name.starts_with("spring.") && !SERIALIZER_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

/// Whether a file's only address is a bare one, as in a plain client's file with a pasted line.
pub(super) fn has_only_bare_address(file: &Client) -> bool {
    let is_address = |name: &str| ["servers", "Servers", ".brokers"].iter().any(|end| name.ends_with(end));
    file.last(key::BOOTSTRAP_SERVERS.name()).is_some()
        && !file.entries().any(|entry| is_framework_key(entry.key) && is_address(entry.key))
}

/// Returns the bare keys that may be a plain client's, because no placeholder reads them.
pub(crate) fn possible_client_keys(file: &Client, loading: Loading<'_>) -> Vec<KeyId> {
    without_placeholder_values(bare_keys(file, loading), file)
}

/// Returns the bare keys that no placeholder outside their file reads.
fn bare_keys(file: &Client, loading: Loading<'_>) -> Vec<KeyId> {
    let mut keys: Vec<_> = file.entries().filter_map(|entry| KeyId::named(entry.key)).collect();
    if let Loading::Seen(is_read_elsewhere) = loading {
        keys.retain(|key| !is_read_elsewhere(key.name()));
    }
    keys
}

/// Removes the keys that only hold the value for another key of their file.
fn without_placeholder_values(mut keys: Vec<KeyId>, file: &Client) -> Vec<KeyId> {
    let in_placeholders: HashSet<_> =
        file.entries().flat_map(|entry| placeholder::names(entry.marked_value())).collect();
    keys.retain(|key| !in_placeholders.contains(key.name()));
    keys
}

/// Whether an application would not have a setting of this name for itself.
pub(crate) fn is_only_for_clients(key: KeyId) -> bool {
    key.name().ends_with("serializer") || (key != key::RETRIES && DeliveryUse::Code.includes(key.name()))
}

/// Whether a file has a bare `retries=0` and looks like a plain producer's.
fn may_disable_producer_retries(bare: &[KeyId], file: &Client) -> bool {
    bare.contains(&key::RETRIES)
        && looks_like_client_file(file)
        && (is_named_for("producer", file) || !is_named_for("consumer", file))
        && file.last(key::RETRIES.name()).is_some_and(|entry| entry.known_value().map(str::trim) == Some("0"))
}

fn is_named_for(role: &str, file: &Client) -> bool {
    file.source().file_name().to_ascii_lowercase().contains(role)
}

fn looks_like_client_file(file: &Client) -> bool {
    // The console tools take the address from their command line, so their files often lack it.
    let is_named_for_role = is_named_for("producer", file) || is_named_for("consumer", file);

    file.syntax() == Syntax::Properties
        && (is_named_for_role || file.last(key::BOOTSTRAP_SERVERS.name()).is_some())
}
