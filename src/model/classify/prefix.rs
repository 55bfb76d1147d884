//! Detects the application-defined prefixes on client keys, such as `atlas.kafka.` before `group.id`.

use std::collections::{BTreeSet, HashMap};

use super::kind::Kind;
use crate::{
    base::sort::group_by_key,
    input::{
        document::{Document, Entry},
        evidence::mentions,
    },
    kafka::{Client, DeliveryUse, KeyId, key},
};

/// A client key under an application's prefix, such as `atlas.kafka.consumer.group.id`.
struct PrefixedKey<'a> {
    /// The part before the key and any client prefix, such as `atlas.kafka.`.
    prefix: &'a str,
    /// The client whose prefix follows, such as `consumer.`.
    client: Option<Client>,
    key: KeyId,
}

/// Returns the prefix shared by nearly all client keys, including its trailing dot. At least two settings
/// must use it.
pub(super) fn common_prefix(document: &Document) -> Option<&str> {
    // Only presets that read several prefixes read one such as `order-producer.`.
    let names_client = |prefix: &str| Client::ALL.into_iter().any(|client| prefix.ends_with(client.prefix()));
    let prefixes = document.entries().filter_map(|entry| Some(PrefixedKey::of(entry.key)?.prefix));
    let found = group_by_key(prefixes.filter(|prefix| !names_client(prefix)).map(|prefix| (prefix, ())));
    let count_within = |outer: &str| -> usize {
        found.iter().filter(|(prefix, _)| prefix.starts_with(outer)).map(|(_, keys)| keys.len()).sum()
    };
    let (prefix, keys) = found.iter().max_by_key(|(_, keys)| keys.len())?;
    // A nested prefix such as `atlas.kafka.hook.` counts towards `atlas.kafka.`.
    (keys.len() > 1 && count_within(prefix) * 4 >= count_within("") * 3).then_some(*prefix)
}

/// Returns the prefixes that may configure a client. `whole` is the kind of the file if it is read as one.
pub(super) fn client_prefixes(document: &Document, whole: Kind, is_prefixed: bool) -> BTreeSet<&str> {
    let is_plain = whole.is_client() && !is_prefixed;
    let keys = document.entries().filter_map(|entry| Some((PrefixedKey::of(entry.key)?, entry)));
    // Confluent's interceptors carry no records of the application, and other libraries have `request.required.acks`.
    let keys: Vec<_> = keys.filter(|(own, _)| !mentions(own.prefix, "confluent rdkafka required")).collect();
    let addresses = keys.iter().filter(|(own, _)| own.key == key::BOOTSTRAP_SERVERS);
    let mut found: BTreeSet<_> = addresses.map(|(own, _)| own.prefix).collect();
    let has_address =
        |prefix: &str| prefix.match_indices('.').any(|(dot, _)| found.contains(&prefix[..=dot]));
    let is_kafka_file = whole != Kind::NotKafka;
    let sizes: HashMap<_, _> =
        group_by_key(keys.iter().map(|(own, _)| (own.prefix, ()))).into_iter().collect();
    let others = keys.iter().filter(|(own, entry)| {
        // If one prefix covers the file, a lone `hook.group.id` below it may be the application's own key.
        let names_role = own.client.is_some()
            || (own.key == key::GROUP_ID || own.key.name().ends_with("serializer"))
                && (!is_prefixed || sizes[own.prefix].len() > 1);
        own.is_delivery_setting(*entry, is_kafka_file)
            || names_role && has_address(own.prefix)
            || own.prefix == "kafka." && is_kafka_file && !is_plain
    });
    let others: BTreeSet<_> = others.map(|(own, _)| own.prefix).collect();
    // In a plain client's file, a rule reports a single prefix such as `kafka.` as a mistake.
    let is_mistake = |(own, _): &(PrefixedKey<'_>, _)| {
        others.contains(own.prefix) && (own.client.is_some() || own.prefix.ends_with("kafka."))
    };
    if !(is_plain && others.len() == 1 && keys.iter().any(is_mistake)) {
        found.extend(others);
    }
    found
}

/// Whether a key, with or without a prefix, decides a guarantee.
pub(super) fn decides_guarantee(key: KeyId) -> bool {
    DeliveryUse::Guarantee.includes(key.name()) || key == key::TRANSACTIONAL_ID
}

impl<'a> PrefixedKey<'a> {
    fn of(name: &'a str) -> Option<Self> {
        let mut starts = name.match_indices('.').map(|(dot, _)| dot + 1);
        let (before, key) = starts.find_map(|start| Some((&name[..start], KeyId::named(&name[start..])?)))?;
        let strip = |client: Client| {
            let rest =
                before.strip_suffix(client.prefix()).filter(|rest| rest.is_empty() || rest.ends_with('.'));
            Some((rest?, Some(client)))
        };
        let (prefix, client) = Client::ALL.into_iter().find_map(strip).unwrap_or((before, None));
        (!prefix.is_empty()).then_some(Self { prefix, client, key })
    }

    /// Whether the key decides a guarantee, and is not another library's key of the same name.
    fn is_delivery_setting(&self, entry: Entry<'_>, is_kafka_file: bool) -> bool {
        let names_kafka = mentions(entry.key, "kafka producer consumer");
        match self.key {
            key::RETRIES => entry.key.ends_with("producer.retries"),
            key::ISOLATION_LEVEL => names_kafka || is_kafka_file && entry.value.starts_with("read_"),
            key => decides_guarantee(key) && (names_kafka || is_kafka_file),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{base::source::Source, input::properties};

    #[test]
    fn detects_prefix_shared_by_nearly_all_keys() {
        let detect = |text: &str| {
            let document = properties::read(Source::new("a.properties", text.as_bytes().to_vec()));
            common_prefix(&document).map(ToOwned::to_owned)
        };
        for (text, expected) in [
            ("a.kafka.bootstrap.servers=b:1\na.kafka.group.id=g\na.name=x", Some("a.kafka.")),
            ("kafka.bootstrap.servers=b:1\nkafka.consumer.group.id=g\nkafka.producer.acks=1", Some("kafka.")),
            ("kafka.bootstrap.servers=b:1", None),
            ("in.bootstrap.servers=b:1\nin.group.id=g\nout.bootstrap.servers=b:1\nout.acks=1", None),
            ("consumer.group.id=g\nconsumer.bootstrap.servers=b:1", None),
        ] {
            assert_eq!(detect(text).as_deref(), expected, "{text}");
        }
    }
}
