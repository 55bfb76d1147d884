//! Finds the channels that use the Kafka connector.

use std::collections::BTreeMap;

use super::attributes::split_channel;
use crate::{
    input::{
        document::ClientKind,
        frameworks::config_source::{Environment, PropertyDefinition, known_text},
    },
    kafka::KeyId,
};

/// An incoming or outgoing channel of SmallRye Reactive Messaging. Each channel that uses the Kafka connector
/// becomes one consumer or producer.
pub(super) struct Channel<'a> {
    pub(super) role: ClientKind,
    /// The channel name, without quotes.
    pub(super) name: &'a str,
    /// The prefix of the channel's properties, such as `mp.messaging.incoming.orders`.
    pub(super) prefix: String,
    /// The channel's first property or, if only code declares it, another one of the application.
    pub(super) declared: PropertyDefinition<'a>,
    /// The channel's properties.
    pub(super) definitions: Vec<PropertyDefinition<'a>>,
}

impl<'a> Channel<'a> {
    pub(super) fn attribute(&self, name: &str) -> Option<PropertyDefinition<'a>> {
        self.definitions
            .iter()
            .rfind(|definition| definition.property.name_after(&self.prefix) == name)
            .copied()
    }

    fn attribute_text(&self, name: &str, environment: &Environment) -> Option<String> {
        known_text(&environment.setting(self.attribute(name)?, name))
            .map(|text| text.trim().to_ascii_lowercase())
    }

    /// Whether the channel's `enabled` attribute is literally false. A placeholder's default does not count,
    /// because some deployment is expected to override it.
    fn is_disabled(&self) -> bool {
        self.attribute("enabled").is_some_and(|flag| {
            matches!(&*flag.property.text.trim().to_ascii_lowercase(), "false" | "no" | "off" | "0")
        })
    }

    fn has_kafka_key(&self) -> bool {
        let mut keys = self.definitions.iter().map(|definition| definition.property.name_after(&self.prefix));
        keys.any(|key| KeyId::named(&key.trim_matches('"').replace('_', ".")).is_some())
    }
}

const DIRECTIONS: [(ClientKind, &str); 2] =
    [(ClientKind::Producer, "mp.messaging.outgoing"), (ClientKind::Consumer, "mp.messaging.incoming")];

/// Returns the channels that have properties, whatever their connector.
fn configured(environment: &Environment) -> BTreeMap<(ClientKind, &str), Channel<'_>> {
    let mut channels: BTreeMap<(ClientKind, &str), Channel<'_>> = BTreeMap::new();
    for (role, direction) in DIRECTIONS {
        for definition in environment.definitions_under(direction) {
            let Some((name, _)) = split_channel(definition.property.name_after(direction)) else { continue };
            let new = || Channel {
                role,
                name: name.trim_matches('"'),
                prefix: format!("{direction}.{name}"),
                declared: definition,
                definitions: Vec::new(),
            };
            channels.entry((role, name)).or_insert_with(new).definitions.push(definition);
        }
    }
    channels
}

/// Whether a channel uses the in-memory connector, which replaces Kafka in tests.
pub(super) fn has_in_memory_channel(environment: &Environment) -> bool {
    configured(environment).values().any(|channel| {
        channel.attribute_text("connector", environment).as_deref() == Some("smallrye-in-memory")
    })
}

/// Returns those of the `declared` channels that Quarkus attaches to its only connector, except the `bound` ones.
pub(super) fn find_attached<'a>(
    environment: &'a Environment,
    declared: &'a [(ClientKind, String)],
    bound: &[Channel<'_>],
) -> Vec<Channel<'a>> {
    let is_off = ["messaging", "reactive-messaging"].iter().any(|name| {
        environment.text(&format!("quarkus.{name}.auto-connector-attachment")).as_deref() == Some("false")
    });
    if is_off || declared.is_empty() {
        return Vec::new();
    }
    let Some(&first) = environment.all_definitions().first() else { return Vec::new() };

    let mut configured = configured(environment);
    let new = declared.iter().filter(|(_, name)| bound.iter().all(|channel| channel.name != name));
    let channels = new.map(|(role, name)| (*role, name.as_str())).filter_map(|(role, name)| {
        let (_, direction) = DIRECTIONS.iter().find(|(client, _)| *client == role)?;
        let quote = if name.contains('.') { "\"" } else { "" };
        let quoted = format!("{quote}{name}{quote}");
        let prefix = format!("{direction}.{quoted}");

        let bare = Channel { role, name, prefix, declared: first, definitions: Vec::new() };
        let key = configured.keys().copied().find(|key| key.0 == role && key.1 == quoted);
        Some(key.and_then(|key| configured.remove(&key)).unwrap_or(bare))
    });
    channels.filter(|channel| channel.attribute("connector").is_none() && !channel.is_disabled()).collect()
}

/// Returns the enabled Kafka channels, producers first.
pub(super) fn find(environment: &Environment) -> Vec<Channel<'_>> {
    let channels = configured(environment);
    let names_kafka = |channel: &Channel<'_>| {
        channel.attribute_text("connector", environment).map(|name| name.contains("smallrye-kafka"))
    };
    let connectors: Vec<bool> = channels.values().filter_map(names_kafka).collect();
    let uses_kafka = connectors.contains(&true)
        || !environment.definitions_under("kafka").is_empty()
        || channels.values().any(Channel::has_kafka_key);
    // Quarkus attaches channels without a connector to the only one that the application has.
    let is_only_connector = uses_kafka && !connectors.contains(&false);
    let is_used = |channel: &Channel<'_>| {
        names_kafka(channel).unwrap_or_else(|| is_only_connector || channel.has_kafka_key())
            && !channel.is_disabled()
    };
    channels.into_values().filter(is_used).collect()
}
