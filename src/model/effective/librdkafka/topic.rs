//! A producer's topic configuration: `rd_kafka_topic_conf_finalize` and `rd_kafka_topic_new`.
//!
//! The library checks it when the client is created if some topic property is set, and otherwise only when
//! the first topic is used.

use super::{
    super::resolution::{Resolution, number_value},
    parse::FAILS,
    producer::report_idempotence_conflict,
};
use crate::{
    kafka::{
        Role, Value,
        family::property::{
            COMPRESSION_CODEC, COMPRESSION_LEVEL, ENABLE_IDEMPOTENCE, MESSAGE_TIMEOUT_MS,
            QUEUE_BUFFERING_MAX_MS as LINGER_MS, QUEUING_STRATEGY, REQUEST_REQUIRED_ACKS,
            TOPIC_COMPRESSION_CODEC, TRANSACTION_TIMEOUT_MS, TRANSACTIONAL_ID,
        },
    },
    model::effective::{Cause, Impact, Reason},
};

pub(super) fn finalize(config: &mut Resolution<'_>, sets_topic_property: bool) {
    // A `linger.ms` that reaches `message.timeout.ms` is an error before 1.5, and from 1.9 if it is explicit.
    let rejects_explicit_linger = config.version_at_least(&[1, 9]) && config.is_set(LINGER_MS);
    let rejects_linger = !config.version_at_least(&[1, 5]) || rejects_explicit_linger;
    if !rejects_linger {
        config.propagate_unknown(LINGER_MS, &[MESSAGE_TIMEOUT_MS]);
    }

    let conflicts_early =
        sets_topic_property && config.version_at_least(&[1, 6]) && has_linger_timeout_conflict(config);
    if conflicts_early && rejects_linger {
        report_linger_timeout_conflict(config, sets_topic_property);
    } else if conflicts_early {
        cap_linger_below_timeout(config);
    }

    if config.flag(ENABLE_IDEMPOTENCE) == Some(true) {
        check_idempotence(config);
    } else if config.role == Role::Producer
        && config.integer(REQUEST_REQUIRED_ACKS).is_some_and(|acks| acks > 1)
    {
        // The library accepts up to 1000, but brokers answer with INVALID_REQUIRED_ACKS.
        config.report(Impact::STARTS, Cause::InvalidWhenUsed, &[REQUEST_REQUIRED_ACKS]).accepted =
            &["0", "1", "-1", "all"];
    }

    // This check comes last, so it sees a `message.timeout.ms` that a transactional id has changed.
    if !conflicts_early && has_linger_timeout_conflict(config) {
        if rejects_linger {
            report_linger_timeout_conflict(config, sets_topic_property);
        } else if !config.version_at_least(&[1, 6]) {
            cap_linger_below_timeout(config);
        }
    }
}

fn check_idempotence(config: &mut Resolution<'_>) {
    if config.integer(REQUEST_REQUIRED_ACKS).is_some_and(|acks| acks != -1) {
        report_idempotence_conflict(config, Reason::IdempotenceNeedsAcksAll, REQUEST_REQUIRED_ACKS);
    }
    if config.text(QUEUING_STRATEGY) == Some("lifo") {
        report_idempotence_conflict(config, Cause::IdempotenceNeedsFifo, QUEUING_STRATEGY);
    }

    if config.has_value(TRANSACTIONAL_ID) {
        config.derive_default(
            MESSAGE_TIMEOUT_MS,
            config.integer(TRANSACTION_TIMEOUT_MS),
            "follows transaction.timeout.ms",
        );
        if config.number(MESSAGE_TIMEOUT_MS) > config.number(TRANSACTION_TIMEOUT_MS) {
            config.report(
                FAILS,
                Cause::MessageTimeoutAboveTransaction,
                &[MESSAGE_TIMEOUT_MS, TRANSACTION_TIMEOUT_MS],
            );
        }
    }
}

fn has_linger_timeout_conflict(config: &Resolution<'_>) -> bool {
    let is_unlimited = config.integer(MESSAGE_TIMEOUT_MS) == Some(0) && config.version_at_least(&[1, 2]);
    config.version_at_least(&[1])
        && !is_unlimited
        && config.number(MESSAGE_TIMEOUT_MS) <= config.number(LINGER_MS)
}

fn report_linger_timeout_conflict(config: &mut Resolution<'_>, at_creation: bool) {
    if at_creation {
        config.report(FAILS, Cause::MessageTimeoutNotAboveLinger, &[MESSAGE_TIMEOUT_MS, LINGER_MS]);
    } else {
        config.report(Impact::STARTS, Cause::FirstTopicFails, &[LINGER_MS, MESSAGE_TIMEOUT_MS]);
    }
}

fn cap_linger_below_timeout(config: &mut Resolution<'_>) {
    let linger = number_value((config.number(MESSAGE_TIMEOUT_MS) * 10.0 - 1.0) / 10.0);
    config.replace(LINGER_MS, linger, "lowered to just below message.timeout.ms");
}

pub(super) fn limit_compression_level(config: &mut Resolution<'_>) {
    config.propagate_unknown(COMPRESSION_LEVEL, &[TOPIC_COMPRESSION_CODEC, COMPRESSION_CODEC]);
    let topic_codec = config.text(TOPIC_COMPRESSION_CODEC).filter(|codec| *codec != "inherit");
    let level = match topic_codec.or(config.text(COMPRESSION_CODEC)).zip(config.integer(COMPRESSION_LEVEL)) {
        Some(("gzip", level)) => level.min(9),
        Some(("lz4", -1)) => 0,
        Some(("zstd", -1)) => 3,
        Some(("lz4" | "zstd", _)) | None => return,
        Some(_) => -1,
    };
    config.replace(COMPRESSION_LEVEL, Value::Number(level), "adjusted to the codec");
}
