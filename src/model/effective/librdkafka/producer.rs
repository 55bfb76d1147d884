//! Models the producer part of `rd_kafka_conf_finalize`.

use super::{
    super::resolution::{Resolution, number_value},
    parse::FAILS,
};
use crate::{
    kafka::{
        KeyId, Value,
        family::property::{
            ALLOW_AUTO_CREATE_TOPICS, ENABLE_GAPLESS_GUARANTEE, ENABLE_IDEMPOTENCE,
            MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION as MAX_IN_FLIGHT, MESSAGE_SEND_MAX_RETRIES,
            QUEUE_BUFFERING_BACKPRESSURE_THRESHOLD, QUEUE_BUFFERING_MAX_MS, SESSION_TIMEOUT_MS,
            SOCKET_TIMEOUT_MS, STICKY_PARTITIONING_LINGER_MS, TRANSACTION_TIMEOUT_MS, TRANSACTIONAL_ID,
        },
    },
    model::effective::{Cause, Reason},
};

pub(super) fn finalize(config: &mut Resolution<'_>) {
    if config.has_value(TRANSACTIONAL_ID) {
        if !config.is_set(ENABLE_IDEMPOTENCE) {
            config.replace(ENABLE_IDEMPOTENCE, Value::Boolean(true), "transactional.id requires it");
        } else if config.flag(ENABLE_IDEMPOTENCE) == Some(false) {
            config.report(
                FAILS,
                Reason::TransactionalNeedsIdempotence,
                &[TRANSACTIONAL_ID, ENABLE_IDEMPOTENCE],
            );
        }
        limit_socket_timeout(config);
    }

    match config.value(ENABLE_IDEMPOTENCE) {
        Value::Boolean(true) => make_idempotent(config),
        Value::Unknown => config.derive_default(MAX_IN_FLIGHT, None, "depends on enable.idempotence"),
        _ => {
            if config.flag(ENABLE_GAPLESS_GUARANTEE) == Some(true) {
                let keys = [ENABLE_GAPLESS_GUARANTEE, ENABLE_IDEMPOTENCE];
                config.report(FAILS, Cause::GaplessNeedsIdempotence, &keys);
            }
        }
    }

    let sticky = number_value((2.0 * config.number(QUEUE_BUFFERING_MAX_MS)).trunc()).as_number();
    config.derive_default(STICKY_PARTITIONING_LINGER_MS, sticky.map(|ms| ms.min(900_000)), "twice linger.ms");
    if config.version_at_least(&[1, 6]) && !config.is_set(ALLOW_AUTO_CREATE_TOPICS) {
        config.replace(ALLOW_AUTO_CREATE_TOPICS, Value::Boolean(true), "the default for producers");
    }
}

/// Records a conflict between `key` and the setting that enables idempotence.
pub(super) fn report_idempotence_conflict(config: &mut Resolution<'_>, cause: impl Into<Cause>, key: KeyId) {
    let enabler = if config.is_set(ENABLE_IDEMPOTENCE) { ENABLE_IDEMPOTENCE } else { TRANSACTIONAL_ID };
    config.report(FAILS, cause, &[key, enabler]);
}

fn limit_socket_timeout(config: &mut Resolution<'_>) {
    let transaction = config.integer(TRANSACTION_TIMEOUT_MS);
    // 1.4 tests the wrong property.
    if !config.is_set(if config.version_at_least(&[1, 5]) { SOCKET_TIMEOUT_MS } else { SESSION_TIMEOUT_MS }) {
        let timeout = transaction.map_or(Value::Unknown, |ms| Value::Number((ms - 100).max(900)));
        return config.replace(SOCKET_TIMEOUT_MS, timeout, "transaction.timeout.ms minus 100");
    }
    // The library adds in 32 bits.
    let limit = transaction.and_then(|ms| i32::try_from(ms).ok()).map(|ms| ms.wrapping_add(100));
    if limit.is_some_and(|limit| f64::from(limit) < config.number(SOCKET_TIMEOUT_MS)) {
        config.report(
            FAILS,
            Cause::SocketTimeoutAboveTransaction,
            &[SOCKET_TIMEOUT_MS, TRANSACTION_TIMEOUT_MS],
        );
    }
}

fn make_idempotent(config: &mut Resolution<'_>) {
    config.derive_default(MAX_IN_FLIGHT, Some(5), "the limit with idempotence");
    config.derive_default(MESSAGE_SEND_MAX_RETRIES, Some(i32::MAX.into()), "the default with idempotence");
    if config.number(MAX_IN_FLIGHT) > 5.0 {
        report_idempotence_conflict(config, Reason::IdempotenceNeedsInFlight5, MAX_IN_FLIGHT);
    }
    if config.integer(MESSAGE_SEND_MAX_RETRIES) == Some(0) {
        report_idempotence_conflict(config, Reason::IdempotenceNeedsRetries, MESSAGE_SEND_MAX_RETRIES);
    }
    if config.number(QUEUE_BUFFERING_BACKPRESSURE_THRESHOLD) > 1.0 {
        report_idempotence_conflict(
            config,
            Cause::IdempotenceNeedsBackpressure1,
            QUEUE_BUFFERING_BACKPRESSURE_THRESHOLD,
        );
    }
}
