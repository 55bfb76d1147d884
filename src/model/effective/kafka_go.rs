//! Models kafka-go's `Writer`, `NewWriter` and `NewReader`.

use super::{
    Cause, Guarantees, Impact, Reads, Reason,
    go::{self, is_called, is_non_empty, require_at_least},
    resolution::{LoggedValue, Resolution},
};
use crate::{
    base::rule_id,
    kafka::{
        ClientType, Value,
        family::keys::kafka_go::{
            CALLS, CONSTRUCTOR, ENABLE_AUTO_COMMIT, GROUP_ID, ISOLATION_LEVEL, MAX_ATTEMPTS, MAX_BYTES,
            MIN_BYTES, PARTITION, REQUIRED_ACKS, RETRIES, START_OFFSET,
        },
    },
};

const PANIC: Impact = Impact::throws("panic");

pub(super) fn run(config: &mut Resolution<'_>) {
    go::apply_settings(config);
    config.guarantees = match config.client {
        ClientType::Producer => resolve_writer(config),
        ClientType::Consumer => {
            validate_reader(config);
            resolve_reader(config)
        }
        ClientType::Admin => Guarantees::default(),
    };
}

fn resolve_writer(config: &mut Resolution<'_>) -> Guarantees {
    let is_literal = config.text(CONSTRUCTOR) != Some("NewWriter");
    match config.integer(REQUIRED_ACKS) {
        Some(0) if is_literal && config.is_set(REQUIRED_ACKS) => {}
        Some(0) if is_literal => {
            config.report(Impact::STARTS, Cause::Named(rule_id::ACKS_ZERO_BY_DEFAULT), &[REQUIRED_ACKS]);
        }
        Some(0) => {
            if config.is_set(REQUIRED_ACKS) {
                config.report(Impact::STARTS, Cause::Named(rule_id::ACKS_ZERO_REPLACED), &[REQUIRED_ACKS]);
            }
            config.replace(REQUIRED_ACKS, Value::Number(-1), "NewWriter takes 0 to mean all");
        }
        Some(-1 | 1) | None => {}
        Some(_) => {
            config.report(Impact::STARTS, Cause::InvalidWhenUsed, &[REQUIRED_ACKS]).accepted =
                &["-1", "0", "1"];
        }
    }

    if config.number(MAX_ATTEMPTS) < 1.0 {
        config.replace(MAX_ATTEMPTS, Value::Number(10), "0 or less means the default");
    }
    let retries = config.integer(MAX_ATTEMPTS).map(|attempts| attempts - 1);
    if config.is_set(MAX_ATTEMPTS) {
        let value = retries.map_or(Value::Unknown, Value::Number);
        config.derive_from(RETRIES, value, MAX_ATTEMPTS, "one less than MaxAttempts");
    }

    // Older releases write the batches of a partition concurrently.
    let one_at_a_time = config.version_at_least(&[0, 4, 20]).then_some(true);
    let never_retries = retries.map(|retries| retries == 0);
    let guarantees =
        go::producer_guarantees(config, REQUIRED_ACKS, Some(false), never_retries, one_at_a_time);

    // Without responses, consecutive batches may travel on different connections.
    let waits = matches!(config.text(REQUIRED_ACKS), Some("-1" | "1"));
    let ordered = if waits && one_at_a_time.is_some() { guarantees.ordered } else { None };
    Guarantees { ordered, ..guarantees }
}

fn validate_reader(config: &mut Resolution<'_>) {
    if config.number(PARTITION) >= f64::from(i32::MAX) {
        config.report(PANIC, Reason::AboveMax, &[PARTITION]).accepted = &["less than 2147483647"];
    }
    for key in [PARTITION, MIN_BYTES, MAX_BYTES] {
        require_at_least(config, PANIC, key, 0.0, &["at least 0"]);
    }
    if config.number(PARTITION) > 0.0 && is_non_empty(config, GROUP_ID) == Some(true) {
        config.report(PANIC, Cause::MutuallyExclusive, &[PARTITION, GROUP_ID]);
    }
    if config.number(MIN_BYTES) > config.number(MAX_BYTES) && config.number(MAX_BYTES) >= 0.0 {
        config.report(PANIC, Cause::Named("maximum-below-minimum"), &[MAX_BYTES, MIN_BYTES]).accepted =
            &["at least"];
    }
    // Only a group reads `StartOffset`.
    let is_invalid = config.integer(START_OFFSET).is_some_and(|offset| !(-2..=0).contains(&offset));
    if is_invalid && is_non_empty(config, GROUP_ID) == Some(true) {
        config.report(PANIC, Reason::NotInEnum, &[START_OFFSET]).accepted = &["FirstOffset", "LastOffset"];
    }
    if config.problems.is_empty() && config.integer(MAX_BYTES) == Some(0) {
        config.replace(MAX_BYTES, Value::Number(1_000_000), "0 means the default");
    }
    if config.problems.is_empty() && config.integer(MIN_BYTES) == Some(0) {
        let default = if config.version_at_least(&[0, 4, 20]) {
            Value::Number(1)
        } else {
            config.value(MAX_BYTES).clone()
        };
        config.replace(MIN_BYTES, default, "0 means the default");
    }
}

fn resolve_reader(config: &mut Resolution<'_>) -> Guarantees {
    if go::read_isolation(config, ISOLATION_LEVEL) == Some(Reads::Committed) {
        let level = config.value(ISOLATION_LEVEL).clone();
        config.override_with(
            ISOLATION_LEVEL,
            level,
            "kafka-go still returns aborted records",
            LoggedValue::After,
        );
        config.report(Impact::STARTS, Cause::Named(rule_id::ABORTED_RECORDS_RETURNED), &[ISOLATION_LEVEL]);
    }

    let [reads, fetches, commits] =
        ["ReadMessage", "FetchMessage", "CommitMessages"].map(|method| is_called(config, CALLS, method));
    // An id that is only known at run time is presumed not to be empty.
    let (auto_commit, because) = match (is_non_empty(config, GROUP_ID), reads, fetches) {
        (Some(false), ..) => (Some(false), "a reader without GroupID cannot commit"),
        (_, true, false) => (Some(true), "ReadMessage commits before it returns"),
        (_, false, true) => (Some(false), "FetchMessage does not commit"),
        _ => (None, "it depends on whether the code calls ReadMessage or FetchMessage"),
    };
    if is_non_empty(config, GROUP_ID) != Some(false) && fetches && !reads && !commits {
        config.report(Impact::STARTS, Cause::Named(rule_id::OFFSETS_NEVER_COMMITTED), &[GROUP_ID]);
    }

    config.derive_from(
        ENABLE_AUTO_COMMIT,
        auto_commit.map_or(Value::Unknown, Value::Boolean),
        GROUP_ID,
        because,
    );
    Guarantees { auto_commit, reads: Some(Reads::Uncommitted), ..Guarantees::default() }
}
