//! Finds the guarantees that differ between two releases, and the setting responsible for each.

use super::release_path::ReleasePath;
use crate::{
    base::version::Version,
    input::document::Because,
    kafka::{IDEMPOTENCE_CONDITIONS, KeyId, Value, key, rules_out_idempotence},
    model::effective::{Acknowledged, Effective, GroupProtocol, Guarantees, Reads, Setting},
};

/// A guarantee that a client can provide. Variants are ordered from most to least important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[allow(missing_docs, reason = "the names are those of the fields of Guarantees")]
pub enum Guarantee {
    DuplicatesOnRetry,
    Idempotent,
    Ordered,
    AcknowledgedBy,
    Transactional,
    Reads,
    AutoCommit,
    GroupProtocol,
}

/// The value of a guarantee for one client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GuaranteeValue {
    /// A boolean value.
    Is(bool),
    /// An enumerated value, spelled as in JSON output.
    Word(&'static str),
}

/// Whether a change weakens or strengthens a guarantee.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Direction {
    /// The guarantee is weaker than before.
    Weaker,
    /// The guarantee is stronger than before.
    Stronger,
    /// The behaviour differs, but is neither weaker nor stronger.
    Other,
}

/// A change in the value of one guarantee.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct GuaranteeChange {
    /// The guarantee that changed.
    pub guarantee: Guarantee,
    /// The old value.
    pub from: GuaranteeValue,
    /// The new value.
    pub to: GuaranteeValue,
    /// The first release from which the new value applies without interruption. `None` if the comparison has
    /// no release path.
    pub since: Option<Version>,
    /// The key that determines the new value.
    pub key: KeyId,
    /// The index of the entry that sets `key`, if any.
    pub entry: Option<usize>,
    /// The reason for the new value.
    pub because: &'static str,
}

impl GuaranteeChange {
    /// Returns whether the change weakens or strengthens the guarantee.
    pub fn direction(&self) -> Direction {
        if matches!(self.guarantee, Guarantee::AutoCommit | Guarantee::GroupProtocol) {
            return Direction::Other;
        }

        let rank = |value| self.guarantee.possible_values().iter().position(|other| *other == value);
        if rank(self.to) > rank(self.from) { Direction::Weaker } else { Direction::Stronger }
    }
}

impl Guarantee {
    /// All guarantees, the most important first.
    pub const ALL: [Self; 8] = [
        Self::DuplicatesOnRetry,
        Self::Idempotent,
        Self::Ordered,
        Self::AcknowledgedBy,
        Self::Transactional,
        Self::Reads,
        Self::AutoCommit,
        Self::GroupProtocol,
    ];

    /// Returns the guarantee's name in JSON output.
    pub const fn name(self) -> &'static str {
        match self {
            Self::DuplicatesOnRetry => "duplicates_on_retry",
            Self::Idempotent => "idempotent",
            Self::Ordered => "ordered",
            Self::AcknowledgedBy => "acknowledged_by",
            Self::Transactional => "transactional",
            Self::Reads => "reads",
            Self::AutoCommit => "auto_commit",
            Self::GroupProtocol => "group_protocol",
        }
    }

    /// Returns a client's value for this guarantee, or `None` if it does not apply or is unknown.
    pub fn value_in(self, client: &Guarantees) -> Option<GuaranteeValue> {
        match self {
            Self::DuplicatesOnRetry => client.duplicates_on_retry.map(GuaranteeValue::Is),
            Self::Idempotent => client.idempotent.map(GuaranteeValue::Is),
            Self::Ordered => client.ordered.map(GuaranteeValue::Is),
            Self::AcknowledgedBy => client.acknowledged_by.map(Acknowledged::name).map(GuaranteeValue::Word),
            Self::Transactional => client.transactional.map(GuaranteeValue::Is),
            Self::Reads => client.reads.map(Reads::name).map(GuaranteeValue::Word),
            Self::AutoCommit => client.auto_commit.map(GuaranteeValue::Is),
            Self::GroupProtocol => client.group_protocol.map(GroupProtocol::name).map(GuaranteeValue::Word),
        }
    }

    /// Returns the possible values of this guarantee, the strongest first.
    pub const fn possible_values(self) -> &'static [GuaranteeValue] {
        match self {
            Self::DuplicatesOnRetry | Self::AutoCommit => {
                &[GuaranteeValue::Is(false), GuaranteeValue::Is(true)]
            }
            Self::Idempotent | Self::Ordered | Self::Transactional => {
                &[GuaranteeValue::Is(true), GuaranteeValue::Is(false)]
            }
            Self::AcknowledgedBy => {
                &[GuaranteeValue::Word("all"), GuaranteeValue::Word("leader"), GuaranteeValue::Word("nobody")]
            }
            Self::Reads => &[GuaranteeValue::Word("committed"), GuaranteeValue::Word("uncommitted")],
            Self::GroupProtocol => &[GuaranteeValue::Word("consumer"), GuaranteeValue::Word("classic")],
        }
    }

    /// Returns the key that determines this guarantee for a client, and an explanation.
    fn deciding_setting(self, effective: &Effective<'_>) -> (KeyId, &'static str) {
        let explain = |key: KeyId, otherwise: &'static str| {
            let setting = effective.setting(key);
            let because = setting.and_then(|setting| setting.because).map(Because::text);
            let explicit = setting.and_then(Setting::entry).map(|_| "set explicitly");
            (key, because.or(explicit).unwrap_or(otherwise))
        };
        match self {
            Self::DuplicatesOnRetry | Self::Ordered => retry_guarantee_cause(self, effective),
            Self::Idempotent => idempotence_cause(effective),
            Self::AcknowledgedBy => explain(key::ACKS, "the default of acks"),
            Self::Transactional if effective.guarantees.transactional == Some(true) => {
                (key::TRANSACTIONAL_ID, "the client supports transactions, and transactional.id is set")
            }
            Self::Transactional => (key::TRANSACTIONAL_ID, "this configuration does not use transactions"),
            Self::Reads => explain(key::ISOLATION_LEVEL, "the client does not support isolation.level"),
            Self::AutoCommit => explain(key::ENABLE_AUTO_COMMIT, "the default of enable.auto.commit"),
            Self::GroupProtocol => explain(key::GROUP_PROTOCOL, "the client does not support group.protocol"),
        }
    }
}

/// Returns the key that determines whether a producer is idempotent, and an explanation.
fn idempotence_cause(effective: &Effective<'_>) -> (KeyId, &'static str) {
    let is_set = |key| effective.is_set(key);
    let Some(setting) = effective.setting(key::ENABLE_IDEMPOTENCE) else {
        return (key::ENABLE_IDEMPOTENCE, "the client does not support idempotence");
    };

    let default = setting.because.map_or("the default of enable.idempotence", Because::text);
    if is_set(key::ENABLE_IDEMPOTENCE) {
        return (key::ENABLE_IDEMPOTENCE, "set explicitly");
    }
    if effective.guarantees.idempotent == Some(true) {
        return if is_set(key::TRANSACTIONAL_ID) {
            (key::TRANSACTIONAL_ID, "required by transactional.id")
        } else {
            (key::ENABLE_IDEMPOTENCE, default)
        };
    }

    if setting.because.is_none() {
        return (key::ENABLE_IDEMPOTENCE, default);
    }

    let weakens =
        |key| effective.value(key).and_then(|value| rules_out_idempotence(key, value)) == Some(true);
    // `retries=0` comes first, because the producer tests it first.
    let causes = IDEMPOTENCE_CONDITIONS.into_iter().filter(|key| is_set(*key) && weakens(*key));
    let cause = causes.min_by_key(|key| *key != key::RETRIES);
    (cause.unwrap_or(key::ENABLE_IDEMPOTENCE), default)
}

/// Returns the key that determines whether retries can duplicate or reorder a partition's records, and an
/// explanation.
fn retry_guarantee_cause(guarantee: Guarantee, effective: &Effective<'_>) -> (KeyId, &'static str) {
    let Guarantees { idempotent, acknowledged_by, ordered, duplicates_on_retry, .. } = effective.guarantees;
    let is_about_order = guarantee == Guarantee::Ordered;
    let holds = if is_about_order { ordered == Some(true) } else { duplicates_on_retry == Some(false) };
    let (cause, _) = idempotence_cause(effective);

    if !holds {
        let because = if is_about_order {
            "without idempotence, other requests in flight can overtake a retry"
        } else {
            "without idempotence the broker stores retried batches again"
        };
        (cause, because)
    } else if idempotent == Some(true) {
        let because = if is_about_order {
            "idempotence preserves order"
        } else {
            "with idempotence the broker discards duplicates"
        };
        (cause, because)
    } else if effective.value(key::RETRIES).and_then(Value::as_number) == Some(0) {
        (key::RETRIES, "there are no retries")
    } else if acknowledged_by == Some(Acknowledged::Nobody) {
        (key::ACKS, "the producer does not wait for acknowledgements")
    } else {
        (key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, "one request is in flight at a time")
    }
}

/// Returns the guarantees that differ between `from` and `to`, the weakened ones first.
pub(super) fn find_changes<'a>(
    from: &Effective<'a>,
    to: &Effective<'a>,
    path: &ReleasePath<'a>,
) -> Vec<GuaranteeChange> {
    let changes = Guarantee::ALL.into_iter().filter_map(|guarantee| {
        let before = guarantee.value_in(&from.guarantees)?;
        let after = guarantee.value_in(&to.guarantees)?;
        if before == after {
            return None;
        }

        let (key, because) = guarantee.deciding_setting(to);
        Some(GuaranteeChange {
            guarantee,
            from: before,
            to: after,
            since: path.true_since(|effective| guarantee.value_in(&effective.guarantees) == Some(after)),
            key,
            entry: to.setting(key).and_then(Setting::entry),
            because,
        })
    });

    let mut changes: Vec<GuaranteeChange> = changes.collect();
    changes.sort_by_key(|change| (change.direction(), change.guarantee));
    changes
}
