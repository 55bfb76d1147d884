//! Describes a Spring property for display to the user.

use super::{
    keys::{self, SpringType},
    names::elements,
};
use crate::{
    base::version::{VersionSet, releases},
    input::frameworks::config_source::relaxed_name,
};

/// Describes how Spring maps a property to a Kafka client setting.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PropertyDescription {
    /// A short description of the clients that the property configures, such as "producers".
    pub client: &'static str,
    /// The Kafka setting that the clients receive, or `None` if only Spring reads the property.
    pub key: Option<String>,
    /// A short description of the accepted values.
    pub value: &'static str,
    /// The kafka-clients releases bundled with the Spring Boot versions that have this property.
    pub releases: VersionSet,
}

impl PropertyDescription {
    /// Looks up a property by its full name. Returns `None` if Spring has no such property.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let raw_parts = elements(name);
        let parts: Vec<String> = raw_parts.iter().map(|part| relaxed_name(part)).collect();
        let parts: Vec<&str> = parts.iter().map(String::as_str).collect();

        // The key of a map's entry keeps the spelling that the user gave it.
        let in_map = |key: &[&str]| {
            (Some(raw_parts[raw_parts.len() - key.len()..].join(".")), SpringType::Text, VersionSet::ALL)
        };
        let (role, (key, kind, releases)) = match parts[..] {
            ["spring", "kafka", "properties", ref key @ ..] => ("", in_map(key)),
            [
                "spring",
                "kafka",
                role @ ("producer" | "consumer" | "admin" | "streams"),
                "properties",
                ref key @ ..,
            ] => (role, in_map(key)),
            ["spring", "kafka", role, ..] => {
                let name = parts[2..].join(".");
                let property = keys::lookup(&name)?;
                (role, (property.key.map(str::to_owned), property.kind, keys::releases(&name)))
            }
            ["spring", "cloud", "stream", "kafka", ref rest @ ..] => match *rest {
                ["binder", "brokers"] => {
                    ("", (Some("bootstrap.servers".into()), SpringType::List, VersionSet::ALL))
                }
                ["binder", "requiredacks"] => {
                    ("producer", (Some("acks".into()), SpringType::Text, VersionSet::ALL))
                }
                [
                    "binder",
                    role @ ("configuration" | "producerproperties" | "consumerproperties"),
                    ref key @ ..,
                ]
                | [role @ "streams", "binder", "configuration", ref key @ ..]
                | ["default", role, "configuration", ref key @ ..]
                | ["bindings", _, role, "configuration", ref key @ ..]
                | ["binder", "transaction", role, "configuration", ref key @ ..] => (role, in_map(key)),
                ["default", "consumer", "dlqproducerproperties", "configuration", ref key @ ..]
                | ["bindings", _, "consumer", "dlqproducerproperties", "configuration", ref key @ ..] => {
                    ("producer", in_map(key))
                }
                _ => return None,
            },
            _ => return None,
        };

        let client = match role {
            "producer" | "producerproperties" => "producers",
            "consumer" | "consumerproperties" | "listener" => "consumers",
            "admin" => "the admin client",
            "streams" => "Kafka Streams",
            _ => "every client",
        };
        // The first Spring Boot version with Kafka support bundles 0.10.1.1.
        let releases = releases.intersection(releases!("0.10.1.1"..));
        (key.as_deref() != Some("")).then_some(Self { client, key, value: kind.description(), releases })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn property_name_maps_to_client_and_key() {
        let lookup = |name: &str| PropertyDescription::named(name).map(|found| (found.client, found.key));
        let key = |client: &'static str, key: &str| Some((client, Some(key.to_owned())));
        assert_eq!(lookup("spring.kafka.producer.acks"), key("producers", "acks"));
        assert_eq!(lookup("spring.kafka.bootstrapServers"), key("every client", "bootstrap.servers"));
        assert_eq!(lookup("spring.kafka.consumer.properties.linger.ms"), key("consumers", "linger.ms"));
        assert_eq!(lookup("spring.kafka.properties[linger.ms]"), key("every client", "linger.ms"));
        assert_eq!(
            lookup("spring.cloud.stream.kafka.binder.configuration.acks"),
            key("every client", "acks")
        );
        assert_eq!(lookup("spring.kafka.listener.ack-mode"), Some(("consumers", None)));
        for none in ["spring.kafka", "spring.kafka.producer.ackz", "spring.cloud.stream.kafka.x", "acks"] {
            assert_eq!(lookup(none), None, "{none}");
        }
    }
}
