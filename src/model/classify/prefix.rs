//! Detects the application-defined prefixes on client keys, such as `atlas.kafka.` before `group.id`.

use std::collections::{BTreeSet, HashMap, HashSet};

use super::{file_name::FileName, kind::Kind};
use crate::{
    base::sort::group_by_key,
    input::{
        client::{Client, ClientEntry, split_own_name},
        frameworks::application::is_framework_key,
        search::mentions,
    },
    kafka::{ClientType, DeliveryUse, KeyId, is_known_setting, key, prefix::PrefixKind},
};

/// A client key under an application's prefix, such as `atlas.kafka.consumer.group.id`.
struct PrefixedKey<'a> {
    /// The part before the key and any client prefix, such as `atlas.kafka.`.
    prefix: &'a str,
    /// The client whose prefix follows, such as `consumer.`.
    client: Option<ClientType>,
    key: KeyId,
}

/// Returns the prefix shared by nearly all client keys, including its trailing dot. At least two settings
/// must use it.
pub(super) fn common_prefix(configured: &Client) -> Option<&str> {
    // A prefix that names a client, such as `order-producer.`, is left to `split_by_prefix`.
    let names_client =
        |prefix: &str| ClientType::ALL.into_iter().any(|client| prefix.ends_with(client.prefix()));
    let prefixes = configured.entries().filter_map(|entry| Some(PrefixedKey::of(entry.key)?.prefix));
    let groups = group_by_key(prefixes.filter(|prefix| !names_client(prefix)).map(|prefix| (prefix, ())));

    let count_within = |outer: &str| -> usize {
        groups.iter().filter(|(prefix, _)| prefix.starts_with(outer)).map(|(_, keys)| keys.len()).sum()
    };
    let (prefix, keys) = groups.iter().max_by_key(|(_, keys)| keys.len())?;
    // A nested prefix such as `atlas.kafka.hook.` counts towards `atlas.kafka.`.
    (keys.len() > 1 && count_within(prefix) * 4 >= count_within("") * 3).then_some(*prefix)
}

/// Returns the prefixes that may configure a client. `whole` is the kind of the file if it is read as one, and `is_plain`
/// says whether its bare keys form a client.
pub(super) fn client_prefixes(
    configured: &Client,
    whole: Kind,
    is_prefixed: bool,
    is_plain: bool,
) -> BTreeSet<&str> {
    let keys: Vec<_> = prefixed_keys(configured).collect();
    let addresses = keys.iter().filter(|(prefixed, _)| prefixed.key == key::BOOTSTRAP_SERVERS);
    let mut prefixes: BTreeSet<_> = addresses.map(|(prefixed, _)| prefixed.prefix).collect();

    // Keys other than an address can show a client too.
    let has_address =
        |prefix: &str| prefix.match_indices('.').any(|(dot, _)| prefixes.contains(&prefix[..=dot]));
    let is_kafka_file = whole != Kind::NotKafka;
    let sizes: HashMap<_, _> =
        group_by_key(keys.iter().map(|(prefixed, _)| (prefixed.prefix, ()))).into_iter().collect();
    let telling_keys = keys.iter().filter(|&&(PrefixedKey { prefix, client, key }, entry)| {
        // If one prefix covers the file, a lone `hook.group.id` below it may be the application's own key.
        let is_role_key = key == key::GROUP_ID || key.name().ends_with("serializer");
        let names_role = client.is_some() || (is_role_key && (!is_prefixed || sizes[prefix].len() > 1));
        let is_stray = || {
            looks_foreign(prefix, key, entry)
                && !has_address(prefix)
                && sizes[prefix].len() == 1
                && prefixed_names(configured).filter(|(_, other, _)| *other == prefix).nth(1).is_none()
        };

        (is_delivery_setting(key, entry, is_kafka_file) && !is_stray())
            || (names_role && has_address(prefix))
            || (prefix == "kafka." && is_kafka_file && !is_plain)
    });
    let other_prefixes: BTreeSet<_> = telling_keys.map(|(prefixed, _)| prefixed.prefix).collect();

    // In a plain client's file, a rule reports a single prefix such as `kafka.` as a mistake.
    let is_mistake = |(prefixed, _): &(PrefixedKey<'_>, _)| {
        other_prefixes.contains(prefixed.prefix)
            && (prefixed.client.is_some() || prefixed.prefix.ends_with("kafka."))
    };
    if !(is_plain && other_prefixes.len() == 1 && keys.iter().any(is_mistake)) {
        prefixes.extend(other_prefixes);
    }
    prefixes
}

/// Returns the prefixes that have both serializers or both deserializers. A slip of the prefix does not repeat like that.
pub(super) fn prefixes_with_both_serdes(client: &Client) -> BTreeSet<&str> {
    let keys: HashSet<_> =
        prefixed_keys(client).map(|(prefixed, _)| (prefixed.prefix, prefixed.key)).collect();
    let has_partner = |(prefix, serde): &&(&str, KeyId)| match *serde {
        key::KEY_SERIALIZER => keys.contains(&(prefix, key::VALUE_SERIALIZER)),
        key::KEY_DESERIALIZER => keys.contains(&(prefix, key::VALUE_DESERIALIZER)),
        _ => false,
    };

    keys.iter().filter(has_partner).map(|(prefix, _)| *prefix).collect()
}

/// Whether a key is more likely another library's if its prefix has no other, as with `solr.enableAutoCommit`.
pub(super) fn looks_foreign(prefix: &str, key: KeyId, entry: ClientEntry<'_>) -> bool {
    !entry.raw_key().ends_with(key.name()) && !mentions(prefix, "kafka producer consumer")
}

/// Whether the keys without a prefix are a client of their own, even beside a prefixed one.
pub(super) fn bare_keys_form_client(client: &Client) -> bool {
    if client
        .entries()
        .any(|entry| shows_client(PrefixKind::Plain.split(entry.key).map_or(entry.key, |(_, name)| name)))
    {
        return true;
    }

    let Some(role) = FileName::of(client.file_name()).client() else { return false };
    !prefixed_keys(client).any(|(prefixed, entry)| {
        prefixed.key == key::BOOTSTRAP_SERVERS
            && FileName::of(entry.key).client().is_none_or(|named| named == role)
    })
}

/// Whether a key is one that an application would not have for itself.
pub(super) fn shows_client(name: &str) -> bool {
    match KeyId::named(name) {
        Some(key::BOOTSTRAP_SERVERS | key::GROUP_ID) => true,
        Some(key::RETRIES) => false,
        Some(key) => decides_guarantee(key) || name.ends_with("serializer"),
        None => name == "metadata.broker.list",
    }
}

/// Whether the part of a name before a client's key may be an application's prefix.
fn may_have_own_prefix(name: &str) -> bool {
    // Spring's keys are listed without `spring.kafka.`, so they look like an application's.
    let starts_with_role = PrefixKind::Plain.split(name).is_some() || name.starts_with("streams.");
    if is_known_setting(name) && !starts_with_role {
        return false;
    }
    // Confluent's interceptors carry no records of the application, and other libraries have `request.required.acks`.
    !name.contains("confluent.monitoring.interceptor.")
        && !name.contains("request.required.")
        && !name.split('.').any(|segment| matches!(segment, "rdkafka" | "librdkafka"))
}

/// Whether a prefix says that its keys are for the clients under other prefixes.
pub(super) fn is_named_as_shared(prefix: &str) -> bool {
    ["common.", "default.", "defaults.", "shared."].iter().any(|end| prefix.ends_with(end))
}

/// Whether a prefixed `key` decides a guarantee, and is not another library's key of the same name.
pub(super) fn is_delivery_setting(key: KeyId, entry: ClientEntry<'_>, is_kafka_file: bool) -> bool {
    let names_kafka = || mentions(entry.key, "kafka producer consumer");
    match key {
        key::RETRIES => entry.key.ends_with("producer.retries"),
        key::ISOLATION_LEVEL => names_kafka() || (is_kafka_file && entry.marked_value().starts_with("read_")),
        key => decides_guarantee(key) && (is_kafka_file || names_kafka()),
    }
}

/// Returns each entry that has a client's key in any spelling under an application's prefix, with the two parts.
pub(super) fn prefixed_names(client: &Client) -> impl Iterator<Item = (ClientEntry<'_>, &str, KeyId)> {
    let is_framework = |segment| matches!(segment, "camel" | "micronaut" | "mp" | "quarkus" | "spring");
    client.entries().filter(|entry| KeyId::named(entry.key).is_none()).filter_map(move |entry| {
        let (prefix, key) = split_own_name(entry.key)?;
        (may_have_own_prefix(entry.key) && !prefix.split('.').any(is_framework))
            .then_some((entry, prefix, key))
    })
}

fn prefixed_keys(client: &Client) -> impl Iterator<Item = (PrefixedKey<'_>, ClientEntry<'_>)> {
    let keys = client.entries().filter_map(|entry| Some((PrefixedKey::of(entry.key)?, entry)));
    keys.filter(|(_, entry)| may_have_own_prefix(entry.key) && !is_framework_key(entry.key))
}

/// Whether a key, with or without a prefix, decides a guarantee.
pub(super) fn decides_guarantee(key: KeyId) -> bool {
    DeliveryUse::Guarantee.includes(key.name()) || key == key::TRANSACTIONAL_ID
}

impl<'a> PrefixedKey<'a> {
    fn of(name: &'a str) -> Option<Self> {
        let mut starts = name.match_indices('.').map(|(dot, _)| dot + 1);
        let (before, key) = starts.find_map(|start| Some((&name[..start], KeyId::named(&name[start..])?)))?;
        let strip = |client: ClientType| {
            let rest =
                before.strip_suffix(client.prefix()).filter(|rest| rest.is_empty() || rest.ends_with('.'));
            Some((rest?, Some(client)))
        };
        let (prefix, client) = ClientType::ALL.into_iter().find_map(strip).unwrap_or((before, None));
        (!prefix.is_empty()).then_some(Self { prefix, client, key })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{base::source::Source, input::syntax::properties};

    /// `split_by_prefix` relies on this. Some keys end in another, as `sasl.login.retry.backoff.ms` does.
    #[test]
    fn no_client_key_counts_as_prefixed() {
        let count_prefixed = |name: &str| {
            let document = properties::read(Source::new("a.properties", format!("{name}=1").into_bytes()));
            prefixed_keys(&document.into()).count()
        };

        assert_eq!(count_prefixed("orders.retry.backoff.ms"), 1);
        for key in KeyId::all() {
            assert_eq!(count_prefixed(key.name()), 0, "{}", key.name());
        }
    }

    #[test]
    fn detects_prefix_shared_by_nearly_all_keys() {
        let detect = |text: &str| {
            let document = properties::read(Source::new("a.properties", text.as_bytes().to_vec()));
            common_prefix(&document.into()).map(ToOwned::to_owned)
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
