//! The delivery guarantees that follow from a client's effective settings.

/// A client's delivery guarantees.
///
/// They are derived from its effective settings and have the same meaning for every client library and
/// release, so clients can be compared. A field is `None` if it is unknown or does not apply to the client's
/// role.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
#[non_exhaustive]
pub struct Guarantees {
    /// Whether the broker discards duplicates caused by retries within one producer session.
    pub idempotent: Option<bool>,
    /// Whether the producer can run transactions.
    pub transactional: Option<bool>,
    /// Whether a partition's records are stored in the order in which they were sent, even after a retry. If
    /// a request from a lost connection arrives after its retry, it is discarded only for an idempotent
    /// producer.
    pub ordered: Option<bool>,
    /// The replicas that must have a record before the send succeeds.
    pub acknowledged_by: Option<Acknowledged>,
    /// Whether a retry after a lost acknowledgement can write a record twice.
    pub duplicates_on_retry: Option<bool>,
    /// Whether the consumer commits offsets automatically.
    pub auto_commit: Option<bool>,
    /// The transactional records that the consumer can read.
    pub reads: Option<Reads>,
    /// The protocol that assigns partitions to the consumer.
    pub group_protocol: Option<GroupProtocol>,
}

impl Guarantees {
    /// Derives the guarantees of a non-transactional producer. `acks` is a numeric string.
    pub(super) fn for_producer(
        idempotent: Option<bool>,
        never_retries: Option<bool>,
        one_at_a_time: Option<bool>,
        acks: Option<&str>,
    ) -> Self {
        let acknowledged_by = match acks {
            Some("-1") => Some(Acknowledged::All),
            Some("1") => Some(Acknowledged::Leader),
            Some("0") => Some(Acknowledged::Nobody),
            _ => None,
        };
        // With acks=0, a batch is sent again only if it was not written in full.
        let unanswered = acknowledged_by.map(|acks| acks == Acknowledged::Nobody);
        Self {
            idempotent,
            transactional: Some(false),
            ordered: any_true([idempotent, never_retries, one_at_a_time]),
            acknowledged_by,
            duplicates_on_retry: any_true([idempotent, never_retries, unanswered]).map(|once| !once),
            ..Self::default()
        }
    }
}

/// The replicas that must have a record before the send succeeds.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Acknowledged {
    /// All in-sync replicas.
    All,
    /// The leader of the partition.
    Leader,
    /// No acknowledgement is required (`acks=0`).
    Nobody,
}

impl Acknowledged {
    /// Returns the name used in JSON output.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

/// The transactional records that a consumer can read.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Reads {
    /// Only records of committed transactions.
    Committed,
    /// Records of open and aborted transactions as well as committed ones.
    Uncommitted,
}

impl Reads {
    /// Returns the name used in JSON output.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

/// The protocol that assigns partitions to the members of a consumer group.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum GroupProtocol {
    /// One of the consumers assigns the partitions.
    Classic,
    /// The broker assigns the partitions (KIP-848).
    Consumer,
}

impl GroupProtocol {
    /// Returns the name used in JSON output.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Classic => "classic",
            Self::Consumer => "consumer",
        }
    }
}

/// Three-valued OR: true if any input is true, otherwise unknown if any is unknown.
fn any_true(facts: [Option<bool>; 3]) -> Option<bool> {
    if facts.contains(&Some(true)) {
        Some(true)
    } else if facts.contains(&None) {
        None
    } else {
        Some(false)
    }
}
