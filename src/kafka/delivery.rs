//! The settings that decide whether records are lost, duplicated or reordered, and where each of them matters.

use DeliveryUse::{Assessed, Code, Decisive, Guarantee, RunTimeValue, Shown, SmallRye};

/// A purpose for which some of the delivery settings are selected.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeliveryUse {
    /// A mistake in the setting is serious, and a file that has it probably configures a client.
    Decisive,
    /// `effective` shows the setting even at its default.
    Shown,
    /// A value that is only known at run time is listed as not checked.
    RunTimeValue,
    /// Every assignment in source code is either checked or listed as not checked.
    Code,
    /// The setting decides the guarantees of a SmallRye channel.
    SmallRye,
    /// The setting decides a guarantee of a client without transactions. It also shows that a prefix of the
    /// application's own holds a client.
    Guarantee,
    /// `explain` derives the risk of the setting from the guarantees, and not from findings.
    Assessed,
}

/// The delivery settings, as `(key, uses, name endings)`. The endings identify the setting in any spelling, such as
/// `maxinflight`. They are in lower case and have no separators.
const SETTINGS: [(&str, &[DeliveryUse], &[&str]); 14] = [
    ("acks", EVERY_USE, &["acks"]),
    ("auto.offset.reset", &[Shown], &[]),
    ("connector.client.config.override.policy", &[], &["overridepolicy"]),
    ("enable.auto.commit", EVERY_USE, &["autocommit"]),
    ("enable.idempotence", EVERY_USE, &["idempotence", "idempotent"]),
    ("exactly.once.source.support", &[RunTimeValue], &["exactlyoncesourcesupport"]),
    ("isolation.level", UNLESS_ASSESSED, &["isolationlevel"]),
    ("max.in.flight.requests.per.connection", EVERY_USE, IN_FLIGHT),
    ("processing.guarantee", &[Decisive, RunTimeValue, Code], &["processingguarantee"]),
    ("retries", EVERY_USE, &["retries"]),
    ("retry.backoff.ms", &[Decisive], &[]),
    ("transaction.timeout.ms", &[Decisive], &[]),
    ("transaction.two.phase.commit.enable", &[Decisive], &[]),
    ("transactional.id", &[Decisive, Shown, Code, SmallRye], &["transactionalid", "transactionidprefix"]),
];
const IN_FLIGHT: &[&str] =
    &["requestsperconnection", "maxinflight", "maxinflightrequest", "maxinflightrequests", "maxopenrequests"];
const EVERY_USE: &[DeliveryUse] = &[Decisive, Shown, RunTimeValue, Code, SmallRye, Guarantee, Assessed];
const UNLESS_ASSESSED: &[DeliveryUse] = &[Decisive, Shown, RunTimeValue, Code, SmallRye, Guarantee];
/// The word of each key that an application's own name for the setting usually keeps.
const STEMS: [&str; 8] =
    ["acks", "commit", "flight", "guarantee", "idempoten", "isolation", "retries", "transaction"];

impl DeliveryUse {
    /// Whether a lower-case `name` contains the stem of one of these settings.
    pub(crate) fn is_suggested_by(self, name: &str) -> bool {
        STEMS.iter().any(|stem| name.contains(stem) && self.keys().any(|key| key.contains(stem)))
    }

    /// Whether a lower-case `name` ends with the last word of one of these settings.
    pub(crate) fn may_be_named(self, name: &str) -> bool {
        self.keys().filter_map(|key| key.rsplit('.').next()).any(|word| name.ends_with(word))
    }

    /// Returns the keys that have this use, in alphabetical order.
    pub(crate) fn keys(self) -> impl Iterator<Item = &'static str> + Clone {
        SETTINGS.iter().filter(move |(_, uses, _)| uses.contains(&self)).map(|(key, ..)| *key)
    }

    pub(crate) fn includes(self, key: &str) -> bool {
        SETTINGS.iter().any(|(own, uses, _)| *own == key && uses.contains(&self))
    }
}

/// Returns a `(key, ending)` pair for each name ending that identifies a delivery setting.
pub(crate) fn delivery_name_endings() -> impl Iterator<Item = (&'static str, &'static str)> {
    SETTINGS.iter().flat_map(|(key, _, endings)| endings.iter().map(move |ending| (*key, *ending)))
}
