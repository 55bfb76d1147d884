//! Recognises Kafka settings by their names, in the spelling of any framework.

use crate::kafka::{KeyId, delivery_name_endings};

/// Whether `text` contains one of the space-separated `parts`, ignoring case and the separators within names.
pub(super) fn mentions(text: &str, parts: &str) -> bool {
    let text = squash(text);
    parts.split(' ').any(|part| text.contains(part))
}

pub(super) fn squash(text: &str) -> String {
    text.chars().filter(|c| !matches!(c, '.' | '-' | '_')).map(|c| c.to_ascii_lowercase()).collect()
}

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && !".-_".contains(c)).filter(|word| !word.is_empty())
}

/// Returns the key that a variable or property sets, if that key decides a guarantee.
pub(super) fn guarantee_key(name: &str) -> Option<&'static str> {
    let squashed = squash(name);
    let (key, ending) = delivery_name_endings().find(|(_, ending)| squashed.ends_with(ending))?;
    let is_kafka = squashed == ending
        || match key {
            "acks" => {
                name.ends_with("Acks")
                    || name.rsplit(['.', '-', '_']).next().is_some_and(|last| last.len() == 4)
            }
            // Database and HTTP clients have these too.
            "retries" | "isolation.level" | "enable.auto.commit" => {
                mentions(name, "kafka producer consumer messaging enableauto")
            }
            _ => true,
        };
    is_kafka.then_some(key)
}

/// Returns the client key that a name ends with. Returns `None` for addresses, ids and credentials, because those are
/// expected to differ between environments.
pub(super) fn tuning_key(name: &str) -> Option<KeyId> {
    let name = name.to_ascii_lowercase().replace(['_', '-'], ".");
    let has_prefix = mentions(&name, "kafka producer consumer");
    let ends = name.match_indices('.').filter(|_| has_prefix).map(|(at, _)| &name[at + 1..]);
    let key = [&*name].into_iter().chain(ends).filter(|end| end.contains('.')).find_map(KeyId::named)?;
    (!mentions(key.name(), "bootstrap clientid groupid ssl sasl security")).then_some(key)
}

pub(super) fn guarantee_keys() -> impl Iterator<Item = &'static str> {
    delivery_name_endings().map(|(key, _)| key)
}

/// Whether a text has the settings of a client, a worker or a connector outside its comments.
pub(super) fn has_client_settings(text: &str) -> bool {
    const MARKERS: &str = "bootstrapservers springkafka connectorclass connectproducer connectconsumer mpmessaging \
        produceroverride consumeroverride enableidempotence configoverrides";
    let lines = || text.lines().filter(|line| !line.trim_start().starts_with('#'));
    lines().any(|line| mentions(line, MARKERS) || line.contains("kind: KafkaConnect"))
        || mentions(text, "kafka producer")
            && lines().flat_map(words).any(|word| word != "retries" && guarantee_key(word).is_some())
}
