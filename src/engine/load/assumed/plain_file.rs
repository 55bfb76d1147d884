//! Reads what a file's own lines say about its use as a layer.

use std::{path::Path, sync::Arc};

use crate::{
    engine::request::lookup::Lookup,
    input::{
        assembly::Files,
        client::split_own_name,
        deployments::declared::is_kafka_key,
        document::{Entry, Syntax},
        search::Weakening,
    },
    kafka::{DeliveryUse, KeyId, Role, is_known_setting, key},
    model::classify::{Dialect, Kind, classify},
};

/// A properties file outside tests that may be a layer of a plain client.
pub(super) struct PlainFile {
    pub(super) role: Option<Role>,
    pub(super) contents: Contents,
    pub(super) has_address: bool,
    /// Whether it has a `group.id`, or the `application.id` that Streams uses as one.
    pub(super) has_group: bool,
    /// The delivery settings, in the order of their lines.
    pub(super) delivery: Vec<DeliverySetting>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Contents {
    /// Kafka's keys, but only under the application's own prefixes.
    Prefixed,
    /// Keys that show neither a role nor an address, and may be for something else.
    Tuning,
    Client,
}

pub(super) struct DeliverySetting {
    pub(super) key: &'static str,
    /// The setting, such as `acks=1`, if its value rules out idempotence.
    pub(super) against_idempotence: Option<String>,
}

impl PlainFile {
    pub(super) fn of(path: &Path, lookup: &Lookup, files: &Files) -> Option<Arc<Self>> {
        struct Cached(Option<Arc<PlainFile>>);
        files.cached(path, || Cached(Self::read(path, lookup, files).map(Arc::new))).0.clone()
    }

    fn read(path: &Path, lookup: &Lookup, files: &Files) -> Option<Self> {
        let file = files.parsed(path).ok()?;
        if file.syntax() != Syntax::Properties || !file.parts().is_empty() {
            return None;
        }

        let entries = || file.document().entries();
        let has_value = |wanted| {
            entries()
                .any(|entry| key_of(entry.key) == Some(wanted) && !entry.marked_value().trim().is_empty())
        };
        let has_address = has_value(key::BOOTSTRAP_SERVERS);

        let classification = classify(&file);
        let is_client = |kind: Kind| {
            kind.is_client() || matches!(kind, Kind::Role(Role::Streams) | Kind::Dialect(Dialect::Librdkafka))
        };
        // An address under a prefix such as `producer.` shows that the application removes that prefix.
        let is_prefixed_address =
            |entry: Entry<'_>| entry.key.ends_with(".bootstrap.servers") && is_kafka_key(entry.key);
        let has_only_prefixes =
            entries().any(is_prefixed_address) && entries().all(|entry| key_of(entry.key).is_none());
        let contents = match classification.kind {
            kind if is_client(kind) && (classification.is_prefixed || has_only_prefixes) => {
                Contents::Prefixed
            }
            Kind::Client if !has_address => Contents::Tuning,
            kind if is_client(kind) => Contents::Client,
            Kind::NotKafka if entries().any(|entry| is_known_setting(entry.key)) => Contents::Tuning,
            Kind::NotKafka if entries().any(|entry| is_kafka_key(entry.key)) => Contents::Prefixed,
            _ => return None,
        };

        let configured = lookup.project(path.parent()?).ok()?.settings(path).role.value;
        if configured.is_some_and(|role| !is_client(Kind::Role(role)))
            || files.project().is_excluded_or_test(path)
        {
            return None;
        }

        Some(Self {
            role: configured.or_else(|| classification.kind.role()),
            contents,
            has_address,
            has_group: has_value(key::GROUP_ID) || entries().any(|entry| entry.key == "application.id"),
            delivery: entries().filter_map(DeliverySetting::of).collect(),
        })
    }

    /// Whether the file can run alone, although it may have the `bases`.
    pub(super) fn is_whole<'a>(&self, mut bases: impl Iterator<Item = &'a Self>) -> bool {
        // A file with only an address has the role of its base.
        let needs_group = self.role != Some(Role::Producer) && bases.any(|base| base.has_group);
        self.has_address && (self.has_group || !needs_group)
    }
}

impl DeliverySetting {
    fn of(entry: Entry<'_>) -> Option<Self> {
        let known = key_of(entry.key).or_else(|| Some(split_own_name(entry.key)?.1));
        let mut delivery_keys = DeliveryUse::Code.keys().chain([key::TRANSACTION_TIMEOUT_MS.name()]);
        let key = delivery_keys.find(|key| *key == known.map_or(entry.key, |known| known.name()))?;

        let limits = [key::ACKS, key::RETRIES, key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION];
        let is_limit = known.is_some_and(|known| limits.contains(&known));
        let weakening = if is_limit { Weakening::of(key, entry.marked_value().trim()) } else { None };
        Some(Self { key, against_idempotence: weakening.map(|weak| weak.setting) })
    }
}

/// Returns the Java client's key for a name of any library.
fn key_of(name: &str) -> Option<KeyId> {
    KeyId::named_in_any_family(name).next().map(KeyId::java_or_self)
}
