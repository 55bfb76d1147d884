//! Resolves producer idempotence, the defaults that depend on it and the settings that conflict with it.

use std::borrow::Cow;

use super::{
    Effective, Era, Reason,
    problem::Impact,
    resolution::{LoggedValue, Resolution},
};
use crate::{
    base::{
        text::{intern, join_and},
        version::Family,
    },
    kafka::{KeyId, Value, key, rules_out_idempotence},
};

/// Returns whether the producer is idempotent on releases that enable this by default
/// (`ProducerConfig.postProcessAndValidateIdempotenceConfigs`, from 3.0.1).
pub(super) fn resolve_default_idempotence(config: &mut Resolution<'_>, era: Era) -> Option<bool> {
    let mut idempotent = config.flag(key::ENABLE_IDEMPOTENCE);
    let mut disabled_by = Vec::new();

    if idempotent == Some(true) {
        // Decide which requirements are enforced, so that a conflict stops the producer. All are enforced if
        // idempotence is set explicitly. From 4.0.0, the in-flight limit is also enforced by default.
        let is_explicit = config.is_set(key::ENABLE_IDEMPOTENCE);
        let enforces_in_flight = is_explicit || era == Era::StrictInFlight;
        let requirements = [
            (key::RETRIES, Reason::IdempotenceNeedsRetries, is_explicit),
            (key::ACKS, Reason::IdempotenceNeedsAcksAll, is_explicit),
            (
                key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
                Reason::IdempotenceNeedsInFlight5,
                enforces_in_flight,
            ),
        ];

        // Check each requirement. A conflict either stops the producer or silently disables idempotence.
        for (key, reason, is_enforced) in requirements {
            match conflicts(config, key) {
                Some(false) => {}
                Some(true) if is_enforced => {
                    config.reject(reason, key, &[key::ENABLE_IDEMPOTENCE], Impact::CONFIG);
                }
                Some(true) => disabled_by.push(key),
                // A conflicting value would stop the producer, so one that runs is idempotent.
                None if is_enforced && config.is_unknown(key) => {}
                // The placeholder may resolve to a conflicting value.
                None => idempotent = None,
            }
        }

        // Override the default if a conflict disables it, or if an unknown value might.
        if !disabled_by.is_empty() {
            let because = DisablingCauses::of(config).describe();
            config.override_with(key::ENABLE_IDEMPOTENCE, Value::Boolean(false), because, LoggedValue::After);
            idempotent = Some(false);
        } else if may_be_silently_disabled(config, era) {
            let because = "a value that is not known may disable it";
            config.override_with(key::ENABLE_IDEMPOTENCE, Value::Unknown, because, LoggedValue::After);
        }
    }

    // Reject transactions without idempotence, whether the user or a conflict disabled it.
    if idempotent == Some(false) && config.is_set(key::TRANSACTIONAL_ID) {
        let with: Vec<_> = std::iter::once(key::ENABLE_IDEMPOTENCE).chain(disabled_by).collect();
        config.reject(Reason::TransactionalNeedsIdempotence, key::TRANSACTIONAL_ID, &with, Impact::CONFIG);
    }

    idempotent
}

fn conflicts(config: &Resolution<'_>, key: KeyId) -> Option<bool> {
    rules_out_idempotence(key, config.known_value(key)?)
}

/// The reasons why a producer's default idempotence is disabled. Removing only one of them changes nothing.
#[derive(Clone, Copy)]
pub(super) struct DisablingCauses {
    /// The value of `acks`, if it is 0 or 1.
    pub(super) acks: Option<usize>,
    pub(super) never_retries: bool,
    pub(super) exceeds_in_flight: bool,
    /// Whether the release does not apply the default (KAFKA-13598).
    pub(super) has_bug: bool,
}

impl DisablingCauses {
    /// Returns the causes in a Java producer.
    pub(super) fn of(config: &Resolution<'_>) -> Self {
        Self {
            acks: ["0", "1"].into_iter().position(|acks| config.text(key::ACKS) == Some(acks)),
            never_retries: conflicts(config, key::RETRIES) == Some(true),
            exceeds_in_flight: conflicts(config, key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION) == Some(true),
            has_bug: Era::of(config.version) == Era::DefaultNotApplied,
        }
    }

    /// Names every cause, as in `disabled by acks=1 and retries=0`.
    pub(super) fn describe(self) -> &'static str {
        let causes = [
            (self.acks == Some(0), "acks=0"),
            (self.acks == Some(1), "acks=1"),
            (self.never_retries, "retries=0"),
            (self.exceeds_in_flight, "more than 5 requests in flight"),
            (self.has_bug, "a bug in 3.0.0 and 3.1.0 (KAFKA-13598); the start-up log says true"),
        ];
        let names: Vec<_> = causes.iter().filter(|(applies, _)| *applies).map(|(_, name)| name).collect();
        match names.len() {
            0 => "disabled by a conflicting setting",
            1 if self.has_bug => {
                "3.0.0 and 3.1.0 ignore their own default of true (KAFKA-13598), although the start-up log says true"
            }
            _ => intern(format!("disabled by {}", join_and(&names))),
        }
    }
}

/// Whether a value that is only known at run time could disable idempotence without stopping the producer.
fn may_be_silently_disabled(config: &Resolution<'_>, era: Era) -> bool {
    if config.is_set(key::ENABLE_IDEMPOTENCE) || config.is_set(key::TRANSACTIONAL_ID) {
        return false;
    }

    let in_flight_may_disable =
        era != Era::StrictInFlight && config.is_unknown(key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
    config.is_unknown(key::ACKS) || config.is_unknown(key::RETRIES) || in_flight_may_disable
}

pub(super) const BY_TRANSACTIONAL_ID: &str = "enabled by transactional.id";
const BY_IDEMPOTENCE: &str = "idempotence raises the default";

/// Returns whether idempotence is requested, explicitly or through `transactional.id`. Records a failure if
/// the two conflict.
pub(super) fn resolve_requested_idempotence(config: &mut Resolution<'_>, throws: Impact) -> Option<bool> {
    let is_explicit = config.is_set(key::ENABLE_IDEMPOTENCE);
    let value = config.flag(key::ENABLE_IDEMPOTENCE);
    if !config.is_set(key::TRANSACTIONAL_ID) {
        return if is_explicit { value } else { Some(false) };
    }

    // A transactional id enables idempotence, unless the user explicitly disables it.
    if !is_explicit {
        return Some(true);
    }
    if value == Some(false) {
        config.reject(
            Reason::TransactionalNeedsIdempotence,
            key::TRANSACTIONAL_ID,
            &[key::ENABLE_IDEMPOTENCE],
            throws,
        );
        return None;
    }
    value
}

/// Returns the explicitly set key that enables idempotence.
fn key_enabling_idempotence(config: &Resolution<'_>) -> KeyId {
    if config.is_set(key::ENABLE_IDEMPOTENCE) { key::ENABLE_IDEMPOTENCE } else { key::TRANSACTIONAL_ID }
}

pub(super) fn resolve_retries(config: &mut Resolution<'_>, idempotent: Option<bool>, throws: Impact) {
    if config.integer(key::RETRIES) == Some(0) {
        config.propagate_unknown_if_unset(key::RETRIES, &[key::ENABLE_IDEMPOTENCE]);
    }
    if idempotent != Some(true) {
        return;
    }

    // Idempotence raises a default of 0, but rejects an explicit 0.
    if !config.is_set(key::RETRIES) {
        if config.integer(key::RETRIES) == Some(0) {
            config.override_with(
                key::RETRIES,
                Value::Number(i64::from(i32::MAX)),
                BY_IDEMPOTENCE,
                LoggedValue::Before,
            );
        }
    } else if conflicts(config, key::RETRIES) == Some(true) {
        config.reject(
            Reason::IdempotenceNeedsRetries,
            key::RETRIES,
            &[key_enabling_idempotence(config)],
            throws,
        );
    }
}

pub(super) fn resolve_acks(
    config: &mut Resolution<'_>,
    idempotent: Option<bool>,
    throws: Impact,
    logged: LoggedValue,
) {
    let is_too_weak = conflicts(config, key::ACKS) == Some(true);
    if is_too_weak {
        config.propagate_unknown_if_unset(key::ACKS, &[key::ENABLE_IDEMPOTENCE]);
    }
    if idempotent != Some(true) || !is_too_weak {
        return;
    }

    // Idempotence raises a weaker default, but rejects a weaker explicit value.
    if config.is_set(key::ACKS) {
        config.reject(
            Reason::IdempotenceNeedsAcksAll,
            key::ACKS,
            &[key_enabling_idempotence(config)],
            throws,
        );
    } else {
        config.override_with(key::ACKS, Value::Text(Cow::Borrowed("-1")), BY_IDEMPOTENCE, logged);
    }
}

/// Applies the in-flight limit of an idempotent producer: one request in 0.11, and up to five later
/// (`KafkaProducer.configureInflightRequests`).
pub(super) fn resolve_in_flight(config: &mut Resolution<'_>, era: Era, idempotent: Option<bool>) {
    let key = key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
    if era == Era::OneInFlight {
        config.propagate_unknown_if_unset(key, &[key::ENABLE_IDEMPOTENCE]);
    }
    if idempotent != Some(true) {
        return;
    }
    let Some(in_flight) = config.integer(key) else { return };

    let throws = Impact::throws_wrapped("ConfigException");
    if era == Era::OneInFlight {
        if !config.is_set(key) {
            config.override_with(
                key,
                Value::Number(1),
                "idempotence allows one request in flight in 0.11",
                LoggedValue::Before,
            );
        } else if in_flight != 1 {
            config.reject(
                Reason::IdempotenceNeedsInFlight1,
                key,
                &[key_enabling_idempotence(config)],
                throws,
            );
        }
    } else if conflicts(config, key) == Some(true) {
        config.reject(Reason::IdempotenceNeedsInFlight5, key, &[key_enabling_idempotence(config)], throws);
    }
}

impl Effective<'_> {
    /// Whether this producer cannot be idempotent with its value of `key`. Returns `None` if the value is unknown.
    pub(crate) fn conflicts_with_idempotence(&self, key: KeyId) -> Option<bool> {
        let value = self.value(key)?;
        if key == key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION && self.allows_one_in_flight() {
            return Some(value.as_number()? != 1);
        }
        rules_out_idempotence(key, value)
    }

    /// Returns a value of `key` that does not conflict with idempotence.
    pub(crate) fn value_for_idempotence(&self, key: KeyId) -> &'static str {
        match key {
            key::ACKS => "all",
            key::RETRIES => "2147483647",
            key::ENABLE_IDEMPOTENCE => "true",
            _ if self.allows_one_in_flight() => "1",
            _ => "5",
        }
    }

    fn allows_one_in_flight(&self) -> bool {
        match self.version.family() {
            Family::Java => Era::of(self.version) == Era::OneInFlight,
            Family::KafkaPython => self.version.numbers()[0] < 3,
            _ => false,
        }
    }
}
