//! Recognises Kafka settings by their names, in any spelling.

use crate::{
    base::text::is_key_char,
    kafka::{KeyId, Role, delivery_name_endings},
};

/// The prefixes under which frameworks, workers and connectors take a client's settings, without separators.
pub(super) const CLIENT_PREFIXES: &str =
    "springkafka mpmessaging connectproducer connectconsumer produceroverride consumeroverride";
/// The words that may follow the name of a setting, as in `KAFKA_IDEMPOTENCE_ENABLED`.
pub(super) const SUFFIXES: [&str; 4] = ["config", "enabled", "enable", "value"];

/// Whether `word` is in the space-separated `list`, ignoring case.
pub(super) fn is_listed(word: &str, list: &str) -> bool {
    // This runs for every file name, and short words are split faster as bytes.
    list.as_bytes().split(|byte| *byte == b' ').any(|listed| listed.eq_ignore_ascii_case(word.as_bytes()))
}

/// Whether `text` contains one of the space-separated `parts`, ignoring case and the separators within names.
pub(crate) fn mentions(text: &str, parts: &str) -> bool {
    let text = squash(text);
    parts.split(' ').any(|part| text.contains(part))
}

/// Whether a name has a prefix under which a framework, a worker or a connector takes a client's settings.
pub(crate) fn has_client_prefix(name: &str) -> bool {
    mentions(name, CLIENT_PREFIXES)
}

/// Whether a name is written like an environment variable.
pub(super) fn is_variable(name: &str) -> bool {
    !name.contains(|next: char| next.is_ascii_lowercase())
}

/// Converts a text to lower case, and removes the separators within names.
pub(crate) fn squash(text: &str) -> String {
    let mut bytes = text.as_bytes().to_ascii_lowercase();
    bytes.retain(|byte| !matches!(byte, b'.' | b'-' | b'_'));
    String::from_utf8(bytes).expect("removing ASCII characters keeps UTF-8 valid")
}

pub(crate) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|next| !is_key_char(next)).filter(|word| !word.is_empty())
}

/// Returns what precedes `ending` in a name, ignoring case and separators. `ending` has neither.
pub(super) fn strip_ending<'a>(name: &'a str, ending: &str) -> Option<&'a str> {
    let mut letters = name.bytes().enumerate().rev().filter(|(_, byte)| !matches!(byte, b'.' | b'-' | b'_'));
    let matched = ending.bytes().rev().try_fold(name.len(), |_, expected| {
        letters.next().filter(|(_, byte)| byte.to_ascii_lowercase() == expected).map(|(at, _)| at)
    });
    name.get(..matched?)
}

/// A name that ends like a delivery setting.
pub(super) struct DeliveryName<'a> {
    pub(super) key: &'static str,
    /// The part of the name before the setting's own words.
    pub(super) prefix: &'a str,
    /// Whether other software uses the same words, so that only their context shows that they are Kafka's.
    pub(super) is_common: bool,
}

impl<'a> DeliveryName<'a> {
    pub(super) fn of(name: &'a str) -> Option<Self> {
        let stem = SUFFIXES.iter().find_map(|suffix| strip_ending(name, suffix)).unwrap_or(name);
        let (key, ending, prefix) = delivery_name_endings()
            .find_map(|(key, ending)| Some((key, ending, strip_ending(stem, ending)?)))?;
        // A broker's client for ZooKeeper has requests in flight too.
        if strip_ending(prefix, "zookeeper").is_some() {
            return None;
        }

        let starts_camel_case_word =
            name[prefix.len()..].starts_with('A') && prefix.ends_with(|last: char| last.is_ascii_lowercase());
        // `stacks` and `callbacks` are other words, but `REQUIREDACKS` is not.
        let starts_word = !prefix.ends_with(|last: char| last.is_ascii_alphabetic())
            || starts_camel_case_word
            || ["required", "producer", "kafka"].iter().any(|word| strip_ending(prefix, word).is_some());
        let is_common = match ending {
            "autocommit" => strip_ending(prefix, "enable").is_none(),
            _ => {
                ending.starts_with("maxinflight")
                    || is_listed(ending, "acks idempotent isolationlevel overridepolicy retries")
            }
        };
        (key != "acks" || starts_word).then_some(Self { key, prefix, is_common })
    }

    pub(super) fn role(&self) -> Option<Role> {
        match self.key {
            "enable.auto.commit" | "isolation.level" => Some(Role::Consumer),
            "connector.client.config.override.policy"
            | "exactly.once.source.support"
            | "processing.guarantee" => None,
            _ => Some(Role::Producer),
        }
    }
}

/// Returns the key that a variable or property sets, if that key decides a guarantee. The name is known to be near a
/// client, so only the words that databases and HTTP clients share need a prefix.
pub(crate) fn guarantee_key(name: &str) -> Option<&'static str> {
    let DeliveryName { key, prefix, is_common } = DeliveryName::of(name)?;
    let is_shared = is_common && is_listed(key, "enable.auto.commit isolation.level retries");
    (!is_shared || prefix.is_empty() || mentions(prefix, "kafka producer consumer messaging")).then_some(key)
}

/// Returns the client key that a name ends with. Returns `None` for addresses, ids and credentials, because those are
/// expected to differ between environments.
pub(crate) fn tuning_key(name: &str) -> Option<KeyId> {
    let name = name.to_ascii_lowercase().replace(['_', '-'], ".");
    let key_named = |end: &str| if end.contains('.') { KeyId::named(end) } else { None };
    let key = if mentions(&name, "kafka producer consumer") {
        let ends = name.match_indices('.').map(|(at, _)| &name[at + 1..]);
        [&*name].into_iter().chain(ends).find_map(key_named)?
    } else {
        key_named(&name)?
    };
    (!mentions(key.name(), "bootstrap clientid groupid ssl sasl security")).then_some(key)
}

/// Whether a fragment of YAML, or a single name, has the name of any setting of a client, a worker or a connector.
/// Unlike a sign, the name needs no value, because a patch may remove or replace it.
pub(crate) fn has_client_settings(text: &str) -> bool {
    const NAMES: &str = "bootstrapservers connectorclass enableidempotence configoverrides";
    let has_any = |squashed: &str, parts: &str| parts.split(' ').any(|part| squashed.contains(part));
    let lines = || text.lines().filter(|line| !line.trim_start().starts_with('#'));

    // Most texts have none of the names, so the lines are only searched after the whole.
    let whole = squash(text);
    let is_in_a_line = |parts| has_any(&whole, parts) && lines().any(|line| mentions(line, parts));
    let has_connect_resource =
        || text.contains("kind: KafkaConnect") && lines().any(|line| line.contains("kind: KafkaConnect"));
    let has_guarantee_key = || {
        has_any(&whole, "kafka producer")
            && lines().flat_map(words).any(|word| word != "retries" && guarantee_key(word).is_some())
    };
    is_in_a_line(CLIENT_PREFIXES) || is_in_a_line(NAMES) || has_connect_resource() || has_guarantee_key()
}
