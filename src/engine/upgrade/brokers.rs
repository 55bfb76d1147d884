//! Finds the new requirements that a client places on its brokers after a change of release.

use super::{compare::Comparison, release_path::ReleasePath};
use crate::{
    base::version::{Family, Version},
    model::effective::{
        Effective,
        brokers::{
            IDEMPOTENCE_WITHOUT_ACL, MinBrokerRelease, NEW_PROTOCOL, OLDEST_WORKING_CLIENT,
            PROTOCOL_BASELINE, min_broker_release, writes_idempotently,
        },
    },
    model::resolve::ClientRef,
};

/// A requirement that the target release places on its environment, such as a broker or Java version.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Prerequisite {
    /// A description of the requirement, such as "Java 11 or newer".
    pub need: String,
    /// The first client release from which the requirement applies without interruption.
    pub since: Option<Version>,
    /// The consequence of not meeting the requirement.
    pub because: String,
}

/// Returns the broker requirements that are new in the target release. If the brokers' release is known,
/// omits the requirements that it already meets.
pub(super) fn broker_prerequisites(
    client: &ClientRef<'_>,
    changes: &Comparison<'_>,
    brokers: Option<Version>,
) -> Vec<Prerequisite> {
    let (Some(before), Some(after)) = (&changes.before, &changes.after) else { return Vec::new() };
    if after.version.family() != Family::Java {
        return Vec::new();
    }

    let mut needs = Vec::new();
    let MinBrokerRelease { release: minimum, because, .. } = min_broker_release(after);
    let minimum_before = min_broker_release(before).release;
    if minimum > minimum_before && brokers.is_none_or(|brokers| brokers < minimum) {
        needs.push(Prerequisite {
            need: format!("brokers {minimum} or later"),
            since: ReleasePath::of(client, before.version, after.version)
                .true_since(|effective| min_broker_release(effective).release >= minimum),
            because: because.into(),
        });
    }

    let is_too_old = |effective: &Effective<'_>| effective.version < PROTOCOL_BASELINE;
    if is_too_old(after) && !is_too_old(before) && brokers.is_none_or(|brokers| brokers >= NEW_PROTOCOL) {
        let because = if after.version < OLDEST_WORKING_CLIENT {
            "newer brokers disconnect this client (KIP-896)"
        } else {
            "Apache does not support this client with newer brokers, although ordinary use works (KIP-896)"
        };
        needs.push(Prerequisite {
            need: format!("brokers before {NEW_PROTOCOL}"),
            since: ReleasePath::of(client, before.version, after.version).true_since(is_too_old),
            because: because.into(),
        });
    }

    if writes_idempotently(after)
        && !writes_idempotently(before)
        && brokers.is_none_or(|brokers| brokers < IDEMPOTENCE_WITHOUT_ACL)
    {
        needs.push(Prerequisite {
            need: format!(
                "the IdempotentWrite cluster ACL on brokers before {IDEMPOTENCE_WITHOUT_ACL} that use ACLs"
            ),
            since: ReleasePath::of(client, before.version, after.version).true_since(writes_idempotently),
            because: "without it the first send fails with ClusterAuthorizationException".into(),
        });
    }
    needs
}
