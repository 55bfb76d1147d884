//! Infers from a file's keys whether it configures a producer, a consumer or an admin client.

use super::{
    file_name::FileName,
    kind::Kind,
    mark::KeyMark,
    tally::{Tally, client_prefix_mark},
    verdict::{InferredKind, format_reason},
};
use crate::kafka::{ClientType, DeliveryUse, Role, key};

pub(super) fn infer_client(tally: &Tally<'_>, name: &FileName) -> InferredKind {
    let prefixed: Vec<KeyMark> = ClientType::ALL
        .into_iter()
        .filter(|&client| tally.uses_prefix_for(client))
        .map(client_prefix_mark)
        .collect();
    if !prefixed.is_empty() {
        return infer_from_client_prefixes(tally, &prefixed);
    }

    let producer_reason =
        || format_reason(tally, &[KeyMark::Serializer, KeyMark::Producer], "is a producer setting");
    let consumer_reason = || {
        let marks = [KeyMark::ShareConsumer, KeyMark::Deserializer, KeyMark::Consumer];
        format_reason(tally, &marks, "is a consumer setting")
    };
    let is_stray_auto_commit = || name.client() == Some(ClientType::Producer) && has_only_auto_commit(tally);
    let is_stray_group = || name.client() == Some(ClientType::Producer) && has_only_group_id(tally);

    let has_producer_keys = tally.evidence_score(ClientType::Producer) > 0;
    let has_consumer_keys = tally.evidence_score(ClientType::Consumer) > 0;
    match (has_producer_keys, has_consumer_keys) {
        (false, false) => infer_from_common_keys(tally, name),
        (true, false) => (Kind::Role(Role::Producer), producer_reason()),
        (false, true) if (is_stray_auto_commit() || is_stray_group()) && !tally.is_under_prefix() => {
            infer_from_common_keys(tally, name)
        }
        (false, true) => (Kind::Role(consumer_role(tally, name)), consumer_reason()),
        (true, true) => {
            if is_stray_auto_commit() || has_only_strays(tally, name, ClientType::Producer) {
                (Kind::Role(Role::Producer), producer_reason())
            } else if has_only_strays(tally, name, ClientType::Consumer) {
                (Kind::Role(consumer_role(tally, name)), consumer_reason())
            } else {
                (Kind::Role(Role::Shared), format!("{}, {}", producer_reason(), consumer_reason()))
            }
        }
    }
}

/// Whether nothing but `enable.auto.commit` suggests a consumer.
pub(super) fn has_only_auto_commit(tally: &Tally<'_>) -> bool {
    let has = |wanted| tally.client_keys().any(|key| key == wanted);
    has(key::ENABLE_AUTO_COMMIT)
        && !tally.uses_prefix_for(ClientType::Consumer)
        && tally.evidence_score(ClientType::Consumer) == 1 + u32::from(has(key::AUTO_COMMIT_INTERVAL_MS))
}

/// Whether nothing but `group.id` suggests a consumer.
fn has_only_group_id(tally: &Tally<'_>) -> bool {
    tally.has(KeyMark::GroupId) && tally.evidence_score(ClientType::Consumer) == tally.count(KeyMark::GroupId)
}

/// Whether the file's name and its serializers or deserializers agree on `client`, and the keys of the other role are
/// left over.
fn has_only_strays(tally: &Tally<'_>, name: &FileName, client: ClientType) -> bool {
    const MAX_STRAYS: u32 = 2;
    let (other, [own_serde, other_serde]) = match client {
        ClientType::Producer => (ClientType::Consumer, [KeyMark::Serializer, KeyMark::Deserializer]),
        _ => (ClientType::Producer, [KeyMark::Deserializer, KeyMark::Serializer]),
    };

    name.client() == Some(client)
        && tally.has(own_serde)
        && !tally.has(other_serde)
        && tally.evidence_score(other) <= MAX_STRAYS
        && tally.client_keys().all(|key| match key {
            key::ENABLE_AUTO_COMMIT if !tally.has(KeyMark::GroupId) => true,
            _ => key.is_known_to(client) || !DeliveryUse::Decisive.includes(key.name()),
        })
}

/// Whether the file configures a Scala client, which used different key names. Such a file has no Java
/// bootstrap or serializer setting, and more Scala keys than Java-only keys.
pub(super) fn is_scala(tally: &Tally<'_>) -> bool {
    let scala_keys = tally.sum(&SCALA_PRODUCER) + tally.sum(&SCALA_CONSUMER);
    let java = [KeyMark::Bootstrap, KeyMark::Serializer, KeyMark::Deserializer];
    tally.sum(&java) == 0 && scala_keys > tally.count(KeyMark::NotScala)
}

const SCALA_PRODUCER: [KeyMark; 2] = [KeyMark::ScalaProducer, KeyMark::LibrdkafkaOrScalaProducer];
const SCALA_CONSUMER: [KeyMark; 3] =
    [KeyMark::ScalaConsumer, KeyMark::LibrdkafkaOrScalaConsumer, KeyMark::Zookeeper];

/// Whether the role is based only on the file name, or on a single key that other software also uses.
pub(super) fn has_weak_evidence(tally: &Tally<'_>, kind: Kind, name: &FileName) -> bool {
    let Some(client) = kind.role().and_then(Role::client) else { return false };
    let votes = tally.evidence_score(client);
    let is_hint = votes == 1 && tally.has(KeyMark::Hint) && name.client() != Some(client);
    !tally.uses_prefix_for(client) && !is_scala(tally) && (votes == 0 || is_hint)
}

/// Chooses between a consumer and a share consumer. Each rejects keys that only the other accepts. In a file that is named
/// for a share consumer, a key that it rejects is a mistake. But a name alone never hides the main check of `isolation.level`.
pub(super) fn consumer_role(tally: &Tally<'_>, name: &FileName) -> Role {
    let has_share_key = tally.has(KeyMark::ShareConsumer);
    let is_share = if name.suggests_share_consumer() {
        has_share_key || !tally.has_key("isolation.level")
    } else {
        has_share_key && !tally.has(KeyMark::NotShareConsumer)
    };
    if is_share { Role::ShareConsumer } else { Role::Consumer }
}

fn infer_from_client_prefixes(tally: &Tally<'_>, prefixed: &[KeyMark]) -> InferredKind {
    let present: Vec<ClientType> =
        ClientType::ALL.into_iter().filter(|&client| tally.has_evidence_for(client)).collect();
    let kind = match present[..] {
        [client] => Kind::Role(client.into()),
        _ => Kind::Role(Role::Shared),
    };
    let parts: Vec<String> =
        prefixed.iter().map(|&mark| format_reason(tally, &[mark], "has a client prefix")).collect();
    (kind, parts.join(", "))
}

fn infer_from_common_keys(tally: &Tally<'_>, name: &FileName) -> InferredKind {
    if tally.has(KeyMark::Admin) {
        return (
            Kind::Role(Role::Admin),
            format_reason(tally, &[KeyMark::Admin], "is an admin client setting"),
        );
    }

    let scala_reason = |marks| format_reason(tally, marks, "is a setting of the Scala clients (up to 1.1.1)");
    match (tally.sum(&SCALA_PRODUCER), tally.sum(&SCALA_CONSUMER)) {
        (0, 0) => {}
        (producer, consumer) if producer >= consumer => {
            return (Kind::Role(Role::Producer), scala_reason(&SCALA_PRODUCER));
        }
        _ => return (Kind::Role(Role::Consumer), scala_reason(&SCALA_CONSUMER)),
    }

    let because = format_reason(
        tally,
        &[KeyMark::Distinctive, KeyMark::Common],
        "is common to all clients, like the other settings",
    );
    match name.client() {
        Some(ClientType::Consumer) => (
            Kind::Role(consumer_role(tally, name)),
            format!("{because}, and the file name suggests a consumer"),
        ),
        Some(ClientType::Admin) => {
            (Kind::Role(Role::Admin), format!("{because}, and the file name suggests an admin client"))
        }
        Some(ClientType::Producer) => {
            (Kind::Role(Role::Producer), format!("{because}, and the file name suggests a producer"))
        }
        None => (Kind::Client, because),
    }
}
