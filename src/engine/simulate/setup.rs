//! Translates effective values and broker facts into the parameters of the model.

use super::{
    behavior::{Behavior, Parameter},
    cause::DecidingSetting,
    outcome::DeliveryOutcome,
};
use crate::{
    analysis::rule::BrokerFacts,
    base::version::{Family, Version, release},
    kafka::{KeyId, Value, key},
    model::effective::{Acknowledged, Certainty, ValueOrigin},
    model::resolve::ResolvedClient,
};

const IN_FLIGHT: KeyId = key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
const MAX_TIMEOUT: &str = "transaction.max.timeout.ms";
const SWEEP: &str = "transaction.abort.timed.out.transaction.cleanup.interval.ms";
/// Framework settings that make a producer transactional.
const EXACTLY_ONCE_SWITCHES: [&str; 2] = ["processing.guarantee", "exactly.once.source.support"];

/// The clients and brokers of one run.
pub(super) struct Setup<'r, 'a> {
    pub producer: &'r ResolvedClient<'a>,
    pub consumer: Option<&'r ResolvedClient<'a>>,
    pub brokers: &'r BrokerFacts,
}

/// The reason why a run has no result.
pub(super) struct Obstacle {
    pub outcome: DeliveryOutcome,
    pub summary: String,
    pub causes: Vec<DecidingSetting>,
}

impl Obstacle {
    pub(super) fn unknown(summary: impl Into<String>, causes: Vec<DecidingSetting>) -> Self {
        Self { outcome: DeliveryOutcome::Unknown, summary: summary.into(), causes }
    }
}

impl Setup<'_, '_> {
    pub(super) fn family(&self) -> Family {
        self.producer.effective.version.family()
    }

    /// Returns the model's parameters, with arbitrary values for those in `unknown_parameters`.
    pub(super) fn behavior(&self) -> Behavior {
        let guarantees = self.producer.effective.guarantees;
        let count = |key| {
            self.numeric_producer_setting(key)
                .and_then(|count| usize::try_from(count).ok())
                .unwrap_or(usize::MAX)
        };
        let in_flight = if self.producer.effective.setting(IN_FLIGHT).is_none() {
            // A client without this setting waits for the response to a partition's previous batch.
            1
        } else if self.family() == Family::Librdkafka {
            // librdkafka queues one more request after those in flight, and a retry cannot overtake it.
            count(IN_FLIGHT).saturating_add(1)
        } else {
            count(IN_FLIGHT)
        };

        Behavior {
            idempotent: guarantees.idempotent == Some(true),
            transactional: guarantees.transactional == Some(true),
            acks: guarantees.acknowledged_by.unwrap_or(Acknowledged::All),
            retries: count(key::RETRIES),
            in_flight,
            auto_commit: self.auto_commit() == Some(true),
            // From 4.1.0 the largest timeout marks a two-phase commit, which the coordinator never aborts.
            expires: self.timeout_ms() != Some(i32::MAX.into()) || self.broker_release() < release!("4.1.0"),
        }
    }

    pub(super) fn unknown_parameters(&self) -> Vec<Parameter> {
        let guarantees = self.producer.effective.guarantees;
        [
            (Parameter::Transactional, guarantees.transactional.is_none()),
            (Parameter::Acks, guarantees.acknowledged_by.is_none()),
            (Parameter::Retries, self.is_unknown(key::RETRIES)),
            (Parameter::InFlight, self.is_unknown(IN_FLIGHT)),
            (Parameter::Idempotent, guarantees.idempotent.is_none()),
            (Parameter::AutoCommit, self.consumer.is_some() && self.auto_commit().is_none()),
        ]
        .into_iter()
        .filter_map(|(parameter, is_unknown)| is_unknown.then_some(parameter))
        .collect()
    }

    fn numeric_producer_setting(&self, key: KeyId) -> Option<i64> {
        self.producer.effective.certain_value(key)?.as_number()
    }

    fn is_unknown(&self, key: KeyId) -> bool {
        self.producer.effective.certainty(key) != Certainty::Certain
    }

    pub(super) fn timeout_ms(&self) -> Option<i64> {
        self.numeric_producer_setting(key::TRANSACTION_TIMEOUT_MS)
    }

    pub(super) fn sweep_interval_ms(&self) -> Result<i64, Obstacle> {
        self.numeric_broker_setting(SWEEP)
    }

    /// Checks that the clients start successfully and are able to send a record.
    pub(super) fn check_start(&self) -> Result<(), Obstacle> {
        check_construction(self.producer)?;
        if let Some(consumer) = self.consumer {
            check_construction(consumer)?;
            if consumer.effective.is_complete && consumer.effective.value(key::GROUP_ID) == Some(&Value::Null)
            {
                return Err(Obstacle::unknown(
                    "the consumer has no group, so the application decides where to resume",
                    vec![DecidingSetting::of(consumer, key::GROUP_ID)],
                ));
            }
        }

        let mut switches =
            EXACTLY_ONCE_SWITCHES.iter().filter_map(|name| self.producer.configured.last(name));
        if let Some(entry) = switches.find(|entry| entry.known_value().is_none()) {
            return Err(Obstacle::unknown(
                format!("depends on the run-time value of {}", entry.key),
                Vec::new(),
            ));
        }

        let behavior = self.behavior();
        if behavior.idempotent && self.broker_release() < release!("0.11.0.0") {
            return Err(self.producer_id_failure(
                "brokers before 0.11 do not support idempotence",
                Parameter::Idempotent,
            ));
        }
        if behavior.transactional
            && let Some(timeout) = self.timeout_ms()
        {
            self.check_timeout(timeout)?;
        }
        Ok(())
    }

    /// Returns the settings that determine the given parameters.
    pub(super) fn causes(&self, parameters: &[Parameter]) -> Vec<DecidingSetting> {
        let mut causes = Vec::new();
        for parameter in parameters {
            let client = match (parameter, self.consumer) {
                (Parameter::AutoCommit, Some(consumer)) => consumer,
                _ => self.producer,
            };
            for cause in self.keys(*parameter).into_iter().map(|key| DecidingSetting::of(client, key)) {
                if !causes.contains(&cause) {
                    causes.push(cause);
                }
            }
        }
        causes
    }

    fn keys(&self, parameter: Parameter) -> Vec<KeyId> {
        match parameter {
            Parameter::Transactional => vec![key::TRANSACTIONAL_ID],
            Parameter::Acks => vec![key::ACKS],
            Parameter::Retries => vec![key::RETRIES],
            Parameter::InFlight => vec![IN_FLIGHT],
            Parameter::Timeout => vec![key::TRANSACTION_TIMEOUT_MS],
            Parameter::AutoCommit => [key::ENABLE_AUTO_COMMIT]
                .into_iter()
                .chain(self.consumer.and_then(offset_store_key))
                .collect(),
            Parameter::Idempotent => self.idempotence_keys(),
        }
    }

    /// Returns the keys that determine idempotence: those that override `enable.idempotence`, then that key
    /// itself. If idempotence is unknown, returns the relevant keys with unknown values instead.
    fn idempotence_keys(&self) -> Vec<KeyId> {
        let producer = self.producer;
        let behavior = self.behavior();
        let mut unknown = vec![key::ENABLE_IDEMPOTENCE, key::ACKS, key::RETRIES, IN_FLIGHT];
        unknown.retain(|key| self.is_unknown(*key));
        if !unknown.is_empty() && self.unknown_parameters().contains(&Parameter::Idempotent) {
            return unknown;
        }

        let is_overridden = producer
            .effective
            .setting(key::ENABLE_IDEMPOTENCE)
            .is_some_and(|setting| setting.origin == ValueOrigin::Override);
        [
            (key::TRANSACTIONAL_ID, behavior.transactional),
            (key::ACKS, behavior.acks != Acknowledged::All),
            (key::RETRIES, behavior.retries == 0),
            (IN_FLIGHT, behavior.in_flight > 5 && !behavior.idempotent),
        ]
        .into_iter()
        .filter_map(|(key, overrides)| (is_overridden && overrides).then_some(key))
        .chain([key::ENABLE_IDEMPOTENCE])
        .collect()
    }

    fn auto_commit(&self) -> Option<bool> {
        let consumer = self.consumer?;
        let flag = |key| consumer.effective.certain_value(key)?.as_bool();
        Some(flag(key::ENABLE_AUTO_COMMIT)? && offset_store_key(consumer).map_or(Some(true), flag)?)
    }

    fn check_timeout(&self, timeout: i64) -> Result<(), Obstacle> {
        let maximum = self.numeric_broker_setting(MAX_TIMEOUT)?;
        if (1..=maximum).contains(&timeout) {
            return Ok(());
        }
        let is_assumed = timeout > 0 && self.brokers.value(MAX_TIMEOUT).is_none();
        let limit = format!("the transaction timeout must be between 1 and {MAX_TIMEOUT}");
        if is_assumed {
            let summary =
                format!("depends on the brokers: {limit} (default {maximum}); pass it with --broker-set");
            return Err(Obstacle::unknown(summary, self.causes(&[Parameter::Timeout])));
        }
        Err(self.producer_id_failure(&format!("{limit} ({maximum})"), Parameter::Timeout))
    }

    fn producer_id_failure(&self, reason: &str, parameter: Parameter) -> Obstacle {
        let summary = format!("the producer cannot get a producer id: {reason}");
        Obstacle { outcome: DeliveryOutcome::FailsToStart, summary, causes: self.causes(&[parameter]) }
    }

    fn broker_release(&self) -> Version {
        self.brokers.version.unwrap_or(Version::NEWEST)
    }

    fn numeric_broker_setting(&self, name: &str) -> Result<i64, Obstacle> {
        let value = self
            .brokers
            .value(name)
            .or_else(|| self.brokers.default_where_unknown(name, self.broker_release()));
        value.and_then(|value| value.as_number()).ok_or_else(|| {
            Obstacle::unknown(
                format!("depends on the broker setting {name}, which is not a number"),
                Vec::new(),
            )
        })
    }
}

/// Returns the librdkafka key that limits auto-commit to offsets stored by the application.
fn offset_store_key(consumer: &ResolvedClient<'_>) -> Option<KeyId> {
    consumer
        .effective
        .settings
        .iter()
        .map(|setting| setting.definition.key)
        .find(|key| key.name() == "enable.auto.offset.store")
}

fn check_construction(client: &ResolvedClient<'_>) -> Result<(), Obstacle> {
    let Some(refusal) = client.effective.refusals.iter().find(|refusal| refusal.certain) else {
        return Ok(());
    };
    let exception =
        if refusal.exception.is_empty() { String::new() } else { format!(" with {}", refusal.exception) };
    let place = |key: &KeyId| DecidingSetting { note: None, ..DecidingSetting::of(client, *key) };
    Err(Obstacle {
        outcome: DeliveryOutcome::FailsToStart,
        summary: format!(
            "the {} fails to start{exception}; run `ackward check` for the fix",
            client.effective.role
        ),
        causes: refusal.key.iter().chain(&refusal.with).map(place).collect(),
    })
}
