//! The delivery guarantees that users can list and require.

use super::role::Role;

/// A delivery guarantee of a producer or a consumer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum DeliveryGuarantee {
    AcksAll,
    Idempotent,
    Ordered,
    Transactional,
    ReadCommitted,
    ManualCommit,
}

impl DeliveryGuarantee {
    pub(crate) const ALL: [Self; 6] = [
        Self::AcksAll,
        Self::Idempotent,
        Self::Ordered,
        Self::Transactional,
        Self::ReadCommitted,
        Self::ManualCommit,
    ];

    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|guarantee| guarantee.name() == name)
    }

    pub(crate) const fn role(self) -> Role {
        if matches!(self, Self::ReadCommitted | Self::ManualCommit) { Role::Consumer } else { Role::Producer }
    }

    /// Returns a sentence that defines the guarantee.
    pub(crate) const fn definition(self) -> &'static str {
        match self {
            Self::AcksAll => "A send succeeds only after all in-sync replicas have the record.",
            Self::Idempotent => {
                "The producer runs with idempotence on its release, so its retries write no duplicates."
            }
            Self::Ordered => "The producer's retries cannot reorder the records of a partition.",
            Self::Transactional => {
                "The producer always has a transactional id, and its framework does not send outside \
                 transactions."
            }
            Self::ReadCommitted => "The consumer does not see records of open or aborted transactions.",
            Self::ManualCommit => {
                "Offsets are committed only after the application or its framework has acknowledged the \
                 records. A mode that acknowledges on receipt does not count."
            }
        }
    }

    /// Returns a sentence that lists what the guarantee does not cover.
    pub(crate) const fn limits(self) -> &'static str {
        match self {
            Self::AcksAll => {
                "It does not cover min.insync.replicas, which may allow a single replica, or send errors \
                 that the application ignores."
            }
            Self::Idempotent => {
                "It does not cover records that the application or its framework sends again after an error \
                 or a restart."
            }
            Self::Ordered => {
                "It does not cover the choice of partition, or the order between threads or producers."
            }
            Self::Transactional => {
                "It does not cover what the code puts in a transaction, writes to other systems, or \
                 consumers that read uncommitted records."
            }
            Self::ReadCommitted => {
                "It does not cover duplicates written outside transactions, or records that are read again \
                 after a crash or rebalance."
            }
            Self::ManualCommit => {
                "It does not cover where the code acknowledges, records that are read again after a crash, \
                 or those that auto.offset.reset skips."
            }
        }
    }

    /// Returns the guarantees that apply to clients with this role.
    pub(crate) fn for_role(role: Role) -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(move |guarantee| guarantee.role() == role)
    }
}
