//! Suggests the correct name for a misplaced Spring Cloud Stream property.

use super::{
    bindings::role_by_name,
    keys,
    names::{elements, to_kebab_case},
};
use crate::{
    input::{document::ClientKind, frameworks::config_source::relaxed_name},
    kafka::KeyId,
};

/// Returns the Kafka client setting that the trailing elements of a property name refer to, in any spelling.
pub(super) fn client_key(names: &[&str]) -> Option<KeyId> {
    let kebab: Vec<String> = names.iter().map(|name| to_kebab_case(name)).collect();
    // `compression-type` is also a property of the binder.
    if matches!(&kebab[..], [name] if name == "compression-type") {
        return None;
    }
    KeyId::named(&kebab.join(".").replace('-', "."))
}

/// Returns the binding properties that only the Kafka binder has, not Spring Cloud Stream itself: fields of
/// `KafkaProducerProperties` or `KafkaConsumerProperties`, versions 1.3 to 5.0.
pub(super) fn kafka_binding_properties(role: ClientKind) -> &'static [&'static str] {
    if role == ClientKind::Producer {
        &[
            "allownontransactional",
            "buffersize",
            "closetimeout",
            "messagekeyexpression",
            "recordmetadatachannel",
            "sendtimeoutexpression",
            "usetopicheader",
        ]
    } else {
        &[
            "ackmode",
            "autocommitoffset",
            "autocommitonerror",
            "autorebalanceenabled",
            "converterbeanname",
            "destinationispattern",
            "dlqname",
            "dlqpartitions",
            "enabledlq",
            "idleeventinterval",
            "polltimeout",
            "resetoffsets",
            "standardheaders",
            "startoffset",
            "txcommitrecovered",
        ]
    }
}

/// Whether a Kafka-specific binding property is set under the prefix that is common to all binders.
fn lacks_kafka_prefix(parts: &[&str]) -> bool {
    matches!(parts, ["bindings", _, "producer" | "consumer", property] | ["default", "producer" | "consumer", property]
        if [ClientKind::Producer, ClientKind::Consumer].into_iter()
            .any(|role| kafka_binding_properties(role).contains(property)))
}

/// Returns the correct name of a misplaced property. For example, a client setting belongs under the
/// binding's `configuration`, and a Kafka binder property under `kafka`.
#[must_use]
pub(crate) fn correct_misplaced_property(name: &str) -> Option<String> {
    let names = elements(name);
    let parts: Vec<String> = names.iter().take(7).map(|name| relaxed_name(name)).collect();
    let parts: Vec<&str> = parts.iter().map(String::as_str).collect();

    // Spring Boot has neither name.
    if let ["spring", "kafka", "binder" | "bindings", _, ..] = &parts[..] {
        return Some(format!("spring.cloud.stream.{}", names[1..].join(".")));
    }
    // Spring ignores a client's block that is accidentally indented under a sibling.
    if let [
        "spring",
        "kafka",
        "listener" | "template" | "consumer" | "producer",
        client @ ("consumer" | "producer"),
        property,
        ..,
    ] = &parts[..]
        && keys::lookup(&format!("{client}.{property}")).is_some()
    {
        return Some(format!("spring.kafka.{}", names[3..].join(".")));
    }

    let ["spring", "cloud", "stream", parts @ ..] = &parts[..] else { return None };
    if lacks_kafka_prefix(parts) {
        return Some(format!("spring.cloud.stream.kafka.{}", names[3..].join(".")));
    }
    // Transactions belong to the binder, not to a binding.
    if let ["kafka", "bindings", _, "transaction"] = parts {
        return Some(format!("spring.cloud.stream.kafka.binder.{}", names[6..].join(".")));
    }

    // A client setting belongs under `configuration`. The numbers are indices into `names`.
    let (binding_index, client, key_start) = match parts {
        ["kafka", "bindings", _, client @ ("producer" | "consumer"), ..] => (5, client, 7),
        ["kafka", "bindings", _, ..] if role_by_name(names[5]) == Some(ClientKind::Producer) => {
            (5, &"producer", 6)
        }
        ["kafka", "bindings", _, ..] => (5, &"consumer", 6),
        ["bindings", _, client @ ("producer" | "consumer"), "configuration", ..] => (4, client, 7),
        ["bindings", _, client @ ("producer" | "consumer"), ..] => (4, client, 6),
        _ => return None,
    };
    let key = client_key(&names[key_start..])?.name();
    Some(format!("spring.cloud.stream.kafka.bindings.{}.{client}.configuration.{key}", names[binding_index]))
}
