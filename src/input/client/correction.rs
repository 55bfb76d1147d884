//! The effects of following a finding's advice on the few settings whose change leaves work for the user.

use serde::Deserialize;

use crate::{
    input::document::UNKNOWN,
    kafka::{Value, key, rules_out_idempotence},
};

const CONNECTOR_NAME: &str = "name";

/// Spring's ack modes in which listeners acknowledge their records, in lower case and without separators.
pub(crate) const MANUAL_ACK_MODES: [&str; 2] = ["manual", "manualimmediate"];

/// A change after which an application loses or repeats records, or stops, unless its user takes a further step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum RiskyChange {
    AutoCommitOff,
    /// Spring's container or the binder leaves it to the listeners to acknowledge.
    ManualAckMode,
    TransactionalId,
    /// A Streams application starts to use transactions.
    ExactlyOnce,
    NewGroupId,
    NewApplicationId,
    /// A producer gets more requests in flight than idempotence allows.
    TooManyInFlight,
    /// Settings that are not known in full start to reach a client, so any of the other effects may follow.
    IgnoredSettings,
}

/// A setting as it will be once the advice of a finding has been followed.
///
/// A rule or a reader records the key and the value that the author intended, whether or not it can offer a fix. It
/// need not know which keys matter, or whether the client already has that value: the constructors drop all other
/// settings, and `analysis::rule::steps` compares the rest with the client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Correction {
    /// The effect, if the client does not have this value yet.
    pub(crate) effect: RiskyChange,
    /// The key with any prefix, or the name of a framework's property.
    pub(crate) key: String,
    /// The new value, or `None` if the user chooses it or it is only known at run time. It is never printed.
    pub(crate) value: Option<String>,
    pub(crate) receiver: Receiver,
    /// Whether the finding's fix makes this change too, rather than only its help asking for it.
    pub(crate) is_in_fix: bool,
}

/// The client that gets a corrected setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Receiver {
    /// The client of the finding. Nothing changes if its role does not read the setting.
    Own,
    /// The client of the finding if its role reads the setting, and otherwise one that is not in view.
    ByRole,
    /// A client that is known to lack the setting, whatever the resolved settings of the finding's client say.
    Other,
}

impl Correction {
    pub(crate) const IGNORED_SETTINGS: Self = Self {
        effect: RiskyChange::IgnoredSettings,
        key: String::new(),
        value: None,
        receiver: Receiver::Own,
        is_in_fix: true,
    };

    /// Records that the client of the finding gets a setting. Returns `None` if that can leave no step.
    pub(crate) fn sets(key: &str, value: Option<&str>) -> Option<Self> {
        let value = value.map(str::trim).filter(|text| !text.contains("${") && !text.contains(UNKNOWN));
        let effect = possible_effect(key, value)?;
        let value = value.map(str::to_owned);
        Some(Self { effect, key: key.into(), value, receiver: Receiver::Own, is_in_fix: true })
    }

    /// Records that a misplaced setting moves to where a client of its role reads it.
    pub(crate) fn moves(key: &str, value: Option<&str>) -> Option<Self> {
        Some(Self { receiver: Receiver::ByRole, ..Self::sets(key, value)? })
    }

    /// Records that the help asks for auto-commit to be off, although the fix changes something else.
    pub(crate) fn suggests_manual_commits() -> Option<Self> {
        Some(Self { is_in_fix: false, ..Self::sets("enable.auto.commit", Some("false"))? })
    }

    /// Whether the key is a connector's name, after which Connect names the group of a sink.
    pub(crate) fn renames_connector(&self) -> bool {
        self.key == CONNECTOR_NAME
    }

    /// Returns the group that the client will join, if the correction changes it and the new name is known.
    pub(crate) fn new_group(&self) -> Option<String> {
        if !matches!(self.effect, RiskyChange::NewGroupId | RiskyChange::NewApplicationId) {
            return None;
        }
        let name = self.value.as_deref()?;
        Some(if self.renames_connector() { format!("connect-{name}") } else { name.into() })
    }
}

/// Returns the effect that a setting has on a client without it. Libraries and frameworks spell a key in different
/// ways, so only its letters count.
fn possible_effect(key: &str, value: Option<&str>) -> Option<RiskyChange> {
    let letters = |text: &str| text.replace(|char: char| !char.is_ascii_alphanumeric(), "").to_lowercase();
    let name = letters(key);
    let is_named = |endings: &[&str]| endings.iter().any(|ending| name.ends_with(ending));
    let may_be = |words: &[&str]| value.is_none_or(|text| words.contains(&&*letters(text)));

    if value == Some("") {
        return None;
    }
    if is_named(&["enableautocommit"]) {
        return may_be(&["false", "0"]).then_some(RiskyChange::AutoCommitOff);
    }
    if is_named(&["ackmode"]) {
        return may_be(&MANUAL_ACK_MODES).then_some(RiskyChange::ManualAckMode);
    }
    // The binder's switch from before it had an ack mode.
    if is_named(&["autocommitoffset"]) {
        return may_be(&["false"]).then_some(RiskyChange::ManualAckMode);
    }
    if is_named(&["transactionalid", "transactionidprefix"]) {
        return Some(RiskyChange::TransactionalId);
    }
    if is_named(&["processingguarantee"]) {
        return may_be(&["exactlyonce", "exactlyoncebeta", "exactlyoncev2"])
            .then_some(RiskyChange::ExactlyOnce);
    }
    if is_named(&["maxinflightrequestsperconnection", "maxinflight"]) {
        let requests = Value::Number(value?.parse().ok()?);
        let is_too_high = rules_out_idempotence(key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, &requests)?;
        return is_too_high.then_some(RiskyChange::TooManyInFlight);
    }
    // A binding calls its group `group`.
    if is_named(&["groupid"]) || key.rsplit('.').next() == Some("group") || key == CONNECTOR_NAME {
        return Some(RiskyChange::NewGroupId);
    }
    is_named(&["applicationid"]).then_some(RiskyChange::NewApplicationId)
}
