//! What a client guarantees on two releases → what of it changes, and what decides that.

use super::way::Way;
use crate::{
    base::version::Version,
    kafka::{KeyId, Value, key},
    model::effective::{Acknowledged, Effective, GroupProtocol, Guarantees, Reads, Setting},
};

/// One of the things that a client guarantees, in order of weight.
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

/// What a client says to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Answer {
    /// Yes or no.
    Is(bool),
    /// A word of the JSON contract.
    Word(&'static str),
}

/// Whether a change promises more or less.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Turn {
    /// Less than before.
    Weaker,
    /// More than before.
    Stronger,
    /// Something else.
    Other,
}

/// A guarantee that is another one than before.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct GuaranteeChange {
    /// Which.
    pub guarantee: Guarantee,
    /// The answer before.
    pub from: Answer,
    /// The answer at the end.
    pub to: Answer,
    /// The first release from which that one holds without a break; `None` where no way leads there.
    pub since: Option<Version>,
    /// The setting that decides it.
    pub key: KeyId,
    /// The entry that writes that, where one does.
    pub entry: Option<usize>,
    /// What decides it.
    pub because: &'static str,
}

impl GuaranteeChange {
    /// Whether it promises more or less.
    pub fn turn(&self) -> Turn {
        let place = |answer| self.guarantee.answers().iter().position(|other| *other == answer);
        match self.guarantee {
            Guarantee::AutoCommit | Guarantee::GroupProtocol => Turn::Other,
            _ if place(self.to) > place(self.from) => Turn::Weaker,
            _ => Turn::Stronger,
        }
    }
}

impl Guarantee {
    /// All of them, the weightiest first.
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

    /// The name in the JSON contract.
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

    /// What a client answers; `None` where the question does not arise, or the answer is not known.
    pub fn answer(self, of: &Guarantees) -> Option<Answer> {
        match self {
            Self::DuplicatesOnRetry => of.duplicates_on_retry.map(Answer::Is),
            Self::Idempotent => of.idempotent.map(Answer::Is),
            Self::Ordered => of.ordered.map(Answer::Is),
            Self::AcknowledgedBy => of.acknowledged_by.map(Acknowledged::name).map(Answer::Word),
            Self::Transactional => of.transactional.map(Answer::Is),
            Self::Reads => of.reads.map(Reads::name).map(Answer::Word),
            Self::AutoCommit => of.auto_commit.map(Answer::Is),
            Self::GroupProtocol => of.group_protocol.map(GroupProtocol::name).map(Answer::Word),
        }
    }

    /// Every answer, the strongest first.
    pub const fn answers(self) -> &'static [Answer] {
        match self {
            Self::DuplicatesOnRetry | Self::AutoCommit => &[Answer::Is(false), Answer::Is(true)],
            Self::Idempotent | Self::Ordered | Self::Transactional => &[Answer::Is(true), Answer::Is(false)],
            Self::AcknowledgedBy => &[Answer::Word("all"), Answer::Word("leader"), Answer::Word("nobody")],
            Self::Reads => &[Answer::Word("committed"), Answer::Word("uncommitted")],
            Self::GroupProtocol => &[Answer::Word("consumer"), Answer::Word("classic")],
        }
    }

    /// The setting that decides the answer, and how.
    fn decided(self, effective: &Effective<'_>) -> (KeyId, &'static str) {
        let said = |key: KeyId, otherwise: &'static str| {
            let setting = effective.setting(key);
            let because = setting.and_then(|setting| setting.because);
            let written = setting.and_then(Setting::entry).map(|_| "set explicitly");
            (key, because.or(written).unwrap_or(otherwise))
        };
        match self {
            Self::DuplicatesOnRetry | Self::Ordered => retry(self, effective),
            Self::Idempotent => idempotence(effective),
            Self::AcknowledgedBy => said(key::ACKS, "the default of acks"),
            Self::Transactional if effective.guarantees.transactional == Some(true) => {
                (key::TRANSACTIONAL_ID, "the client supports transactions, and transactional.id is set")
            }
            Self::Transactional => (key::TRANSACTIONAL_ID, "this configuration does not use transactions"),
            Self::Reads => said(key::ISOLATION_LEVEL, "the client does not support isolation.level"),
            Self::AutoCommit => said(key::ENABLE_AUTO_COMMIT, "the default of enable.auto.commit"),
            Self::GroupProtocol => said(key::GROUP_PROTOCOL, "the client does not support group.protocol"),
        }
    }
}

/// What decides whether a producer is idempotent.
fn idempotence(effective: &Effective<'_>) -> (KeyId, &'static str) {
    let is_written = |key| effective.is_written(key);
    let Some(setting) = effective.setting(key::ENABLE_IDEMPOTENCE) else {
        return (key::ENABLE_IDEMPOTENCE, "the client does not support idempotence");
    };
    let default = setting.because.unwrap_or("the default of enable.idempotence");
    if is_written(key::ENABLE_IDEMPOTENCE) {
        return (key::ENABLE_IDEMPOTENCE, "set explicitly");
    }
    if effective.guarantees.idempotent == Some(true) {
        let by_id = is_written(key::TRANSACTIONAL_ID);
        return if by_id {
            (key::TRANSACTIONAL_ID, "required by transactional.id")
        } else {
            (key::ENABLE_IDEMPOTENCE, default)
        };
    }
    let number = |key| effective.value(key).and_then(Value::as_number);
    let weakens = |key: &KeyId| match *key {
        key::RETRIES => number(*key) == Some(0),
        key::ACKS => effective.value(*key).and_then(Value::as_text) != Some("-1"),
        _ => number(*key).is_some_and(|in_flight| in_flight > 5),
    };
    let weaker = [key::RETRIES, key::ACKS, key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION];
    let at = weaker.into_iter().find(|key| is_written(*key) && weakens(key));
    (at.filter(|_| setting.because.is_some()).unwrap_or(key::ENABLE_IDEMPOTENCE), default)
}

/// What decides what a retry can do to the records of a partition.
fn retry(guarantee: Guarantee, effective: &Effective<'_>) -> (KeyId, &'static str) {
    let Guarantees { idempotent, acknowledged_by, ordered, duplicates_on_retry, .. } = effective.guarantees;
    let number = |key| effective.value(key).and_then(Value::as_number);
    let is_good = if guarantee == Guarantee::Ordered {
        ordered == Some(true)
    } else {
        duplicates_on_retry == Some(false)
    };
    let (at, _) = idempotence(effective);
    match guarantee {
        Guarantee::Ordered if !is_good => {
            (at, "without idempotence, other requests in flight can overtake a retry")
        }
        _ if !is_good => (at, "without idempotence the broker stores retried batches again"),
        Guarantee::Ordered if idempotent == Some(true) => (at, "idempotence preserves order"),
        _ if idempotent == Some(true) => (at, "with idempotence the broker discards duplicates"),
        _ if number(key::RETRIES) == Some(0) => (key::RETRIES, "there are no retries"),
        _ if acknowledged_by == Some(Acknowledged::Nobody) => {
            (key::ACKS, "the producer does not wait for acknowledgements")
        }
        _ => (key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, "one request is in flight at a time"),
    }
}

/// The guarantees that are others at the end of the way, those that are weaker first.
pub(super) fn changed<'a>(from: &Effective<'a>, to: &Effective<'a>, way: &Way<'a>) -> Vec<GuaranteeChange> {
    let changes = Guarantee::ALL.into_iter().filter_map(|guarantee| {
        let (before, after) = (guarantee.answer(&from.guarantees)?, guarantee.answer(&to.guarantees)?);
        if before == after {
            return None;
        }
        let (key, because) = guarantee.decided(to);
        Some(GuaranteeChange {
            guarantee,
            from: before,
            to: after,
            since: way.since(|effective| guarantee.answer(&effective.guarantees) == Some(after)),
            key,
            entry: to.setting(key).and_then(Setting::entry),
            because,
        })
    });
    let mut changes: Vec<GuaranteeChange> = changes.collect();
    changes.sort_by_key(|change| (change.turn(), change.guarantee));
    changes
}
