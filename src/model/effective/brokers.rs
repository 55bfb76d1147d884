//! A client's requirements for its brokers: the oldest compatible release, and any additional ACL.

use super::{Effective, GroupProtocol};
use crate::{
    base::version::{Version, release},
    kafka::{KeyId, Role, Value, key},
};

/// The first broker release that allows idempotent writes without a separate ACL, for a principal that may
/// write to any topic (KIP-679).
pub const IDEMPOTENCE_WITHOUT_ACL: Version = release!("2.8.0");

/// The first release whose clients and brokers drop the protocol versions needed by peers older than 2.1.0
/// (KIP-896).
pub const NEW_PROTOCOL: Version = release!("4.0.0");

/// The oldest client and broker release that Apache supports after KIP-896 removed old protocol versions.
pub const PROTOCOL_BASELINE: Version = release!("2.1.0");

/// The oldest client whose protocol versions still suffice for sending, receiving and committing after KIP-896.
pub(crate) const OLDEST_WORKING_CLIENT: Version = release!("0.11.0.0");

/// The oldest broker release that can serve a client, and the reason.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct MinBrokerRelease {
    /// The minimum broker release.
    pub release: Version,
    /// The setting that requires this release, or `None` if the client requires it regardless of its
    /// settings.
    pub key: Option<KeyId>,
    /// A short explanation of the requirement.
    pub because: &'static str,
}

/// Whether a producer is idempotent but not transactional. A transactional producer needs the ACL for its
/// `transactional.id` instead.
#[must_use]
pub fn writes_idempotently(effective: &Effective<'_>) -> bool {
    let transacts = matches!(effective.value(key::TRANSACTIONAL_ID), Some(Value::Text(_) | Value::Unknown));
    is_idempotent(effective) && !transacts
}

/// Whether a producer is idempotent regardless of how its start-up failures are fixed.
fn is_idempotent(effective: &Effective<'_>) -> bool {
    effective.guarantees.idempotent == Some(true)
        && !effective.is_involved_in_refusal(key::ENABLE_IDEMPOTENCE)
}

/// Returns the oldest broker release that the client can work with.
#[must_use]
pub fn min_broker_release(effective: &Effective<'_>) -> MinBrokerRelease {
    let version = effective.version;

    // The client's protocol versions set a minimum, regardless of its settings.
    let (release, because) = if version >= NEW_PROTOCOL {
        (PROTOCOL_BASELINE, "the client does not support older protocol versions (KIP-896)")
    } else if version >= release!("0.10.2.0") {
        (release!("0.10.0.0"), "the client needs the broker's ApiVersions response (KIP-97)")
    } else if version >= release!("0.10.1.0") {
        (release!("0.10.1.0"), NEEDS_SAME_RELEASE)
    } else if version >= release!("0.10.0.0") {
        (release!("0.10.0.0"), NEEDS_SAME_RELEASE)
    } else {
        (release!("0.9.0.0"), NEEDS_SAME_RELEASE)
    };
    let baseline = MinBrokerRelease { release, key: None, because };

    // Some settings need a newer broker.
    let text = |key| effective.value(key).and_then(Value::as_text);
    let is_share_consumer = effective.role == Role::ShareConsumer;
    let uses_consumer_protocol = effective.guarantees.group_protocol == Some(GroupProtocol::Consumer);

    let features = [
        (
            is_idempotent(effective),
            key::ENABLE_IDEMPOTENCE,
            release!("0.11.0.0"),
            "older brokers do not support idempotence",
        ),
        (
            text(key::COMPRESSION_TYPE) == Some("zstd"),
            key::COMPRESSION_TYPE,
            release!("2.1.0"),
            "older brokers reject zstd compression",
        ),
        (
            effective.role == Role::Consumer && text(key::GROUP_INSTANCE_ID).is_some(),
            key::GROUP_INSTANCE_ID,
            release!("2.3.0"),
            "older brokers reject group.instance.id",
        ),
        (
            is_share_consumer && version >= release!("4.1.0"),
            key::GROUP_ID,
            release!("4.1.0"),
            "4.0 used a different share group protocol",
        ),
        (
            uses_consumer_protocol,
            key::GROUP_PROTOCOL,
            release!("4.0.0"),
            "among older brokers, only 3.7.0 to 3.9.2 support group.protocol=consumer, and only if enabled",
        ),
    ];
    let required = features
        .into_iter()
        .filter(|(is_used, ..)| *is_used)
        .map(|(_, key, release, because)| MinBrokerRelease { release, key: Some(key), because });

    // On a tie, prefer the client's own requirement, because no setting can change it.
    required.chain([baseline]).max_by_key(|oldest| oldest.release).unwrap_or(baseline)
}

const NEEDS_SAME_RELEASE: &str = "up to 0.10.1.1 a client requires brokers of the same or a newer release";
