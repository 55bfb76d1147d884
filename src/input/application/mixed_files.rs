//! Recognises a plain client's file that also has keys of Spring or Quarkus, such as a pasted line.

use std::collections::HashSet;

use super::has_application_file_name;
use crate::{
    base::placeholder,
    input::{
        client::{ClientLayer, LayeredClient},
        document::{Document, Syntax},
    },
    kafka::{KeyId, key},
};

/// The starts of the Kafka keys of Spring and Quarkus. `%` starts a profile of Quarkus.
const FRAMEWORK_PREFIXES: [&str; 6] =
    ["%", "kafka-streams.", "mp.messaging.", "quarkus.kafka", "spring.cloud.stream.", "spring.kafka."];

/// Whether a key is for the Kafka support of Spring or Quarkus.
pub(crate) fn is_framework_key(name: &str) -> bool {
    FRAMEWORK_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

/// Whether a file has a framework's keys, and its bare keys are a client all the same.
pub(crate) fn is_mixed_file(file: &Document) -> bool {
    let name = file.file_name();
    if file.syntax() != Syntax::Properties
        || has_application_file_name(name)
        || name.starts_with("microprofile-")
    {
        return false;
    }
    // The console tools take the address from their command line, so their files often lack it.
    let is_named_for_role =
        ["producer", "consumer"].iter().any(|role| name.to_ascii_lowercase().contains(role));
    if file.last(key::BOOTSTRAP_SERVERS.name()).is_none() && !is_named_for_role {
        return false;
    }
    if !file.entries().any(|entry| is_framework_key(entry.key)) {
        return false;
    }

    // A bare key may only hold the value for one of the framework's.
    let in_placeholders: HashSet<_> =
        file.entries().flat_map(|entry| placeholder::names(entry.value)).collect();
    file.entries().any(|entry| {
        KeyId::named(entry.key).is_some_and(|own| own != key::BOOTSTRAP_SERVERS)
            && !in_placeholders.contains(entry.key)
    })
}

/// Returns the client that the bare keys of a mixed file form.
pub(super) fn plain_client(file: &Document) -> Option<LayeredClient> {
    if !is_mixed_file(file) {
        return None;
    }
    let mut layer = ClientLayer::of(file);
    layer.settings.retain(|setting| !is_framework_key(&setting.key));

    Some(LayeredClient::of_files(file, vec![layer]))
}
