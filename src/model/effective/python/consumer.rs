//! Models `kafka.KafkaConsumer.__init__`.

use super::{
    super::resolution::{Resolution, number_value},
    arguments::{
        ASSERTION_ERROR, CONFIGURATION_ERROR, api_version_is_below, check_dns_lookup, check_offset_reset,
        reject,
    },
};
use crate::{
    kafka::{
        Value,
        family::keyword::{
            API_VERSION, AUTO_OFFSET_RESET, CONNECTIONS_MAX_IDLE_MS, ENABLE_AUTO_COMMIT, FETCH_MAX_BYTES,
            FETCH_MAX_WAIT_MS, GROUP_ID, GROUP_INSTANCE_ID, HEARTBEAT_INTERVAL_MS, ISOLATION_LEVEL,
            MAX_PARTITION_FETCH_BYTES, MAX_POLL_INTERVAL_MS, RECEIVE_MESSAGE_MAX_BYTES, REQUEST_TIMEOUT_MS,
            SESSION_TIMEOUT_MS,
        },
    },
    model::effective::{Cause, Reason},
};

/// The first broker version with separate session and rebalance timeouts.
const SEPARATE_POLL_INTERVAL: &[u32] = &[0, 10, 1];

pub(super) fn construct(config: &mut Resolution<'_>) {
    for (old, new) in [("smallest", "earliest"), ("largest", "latest")] {
        if config.text(AUTO_OFFSET_RESET) == Some(old) {
            config.replace(AUTO_OFFSET_RESET, Value::Text(new.into()), "the current name of this policy");
        }
    }
    check_offset_reset(config);

    check_request_timeout(config);
    fit_receive_limit_to_fetch_sizes(config);
    check_dns_lookup(config);
    adapt_to_api_version(config);
    check_group(config);
    check_isolation_level(config);
    check_coordinator(config);
}

fn check_request_timeout(config: &mut Resolution<'_>) {
    for (longer, shorter, cause) in [
        (REQUEST_TIMEOUT_MS, FETCH_MAX_WAIT_MS, Reason::RequestNotAboveSessionAndFetchWait.into()),
        (CONNECTIONS_MAX_IDLE_MS, REQUEST_TIMEOUT_MS, Cause::IdleNotAboveRequest),
    ] {
        if config.number(longer) <= config.number(shorter) {
            config.report(CONFIGURATION_ERROR, cause, &[longer, shorter]);
        }
    }
}

/// Raises `receive_message_max_bytes` to the size of the largest fetch response, from 3.0.13.
fn fit_receive_limit_to_fetch_sizes(config: &mut Resolution<'_>) {
    if !config.version_at_least(&[3, 0, 13]) {
        return;
    }

    let response = config.number(FETCH_MAX_BYTES) + config.number(MAX_PARTITION_FETCH_BYTES);
    config.propagate_unknown(RECEIVE_MESSAGE_MAX_BYTES, &[FETCH_MAX_BYTES, MAX_PARTITION_FETCH_BYTES]);
    if config.number(RECEIVE_MESSAGE_MAX_BYTES) < response {
        config.replace(
            RECEIVE_MESSAGE_MAX_BYTES,
            number_value(response),
            "raised to fit the largest fetch response",
        );
    }
}

fn adapt_to_api_version(config: &mut Resolution<'_>) {
    let because = "the default for this api_version";
    config.propagate_unknown_if_unset(SESSION_TIMEOUT_MS, &[API_VERSION]);
    config.propagate_unknown_if_unset(MAX_POLL_INTERVAL_MS, &[API_VERSION]);
    if api_version_is_below(config, SEPARATE_POLL_INTERVAL) {
        let session = if config.is_set(MAX_POLL_INTERVAL_MS) {
            config.integer(MAX_POLL_INTERVAL_MS)
        } else {
            Some(30_000)
        };
        config.derive_default(SESSION_TIMEOUT_MS, session, because);
        config.derive_default(MAX_POLL_INTERVAL_MS, config.integer(SESSION_TIMEOUT_MS), because);
    } else if config.version_at_least(&[3]) && api_version_is_below(config, &[3, 0]) {
        config.derive_default(SESSION_TIMEOUT_MS, Some(30_000), because);
    }
}

fn check_group(config: &mut Resolution<'_>) {
    if config.is_missing(GROUP_ID) {
        config.replace(ENABLE_AUTO_COMMIT, Value::Boolean(false), "there is no group_id");
        if config.text(GROUP_INSTANCE_ID).is_some() {
            config.report(CONFIGURATION_ERROR, Reason::Missing, &[GROUP_ID, GROUP_INSTANCE_ID]);
        }
    }
    let is_too_short = config.number(REQUEST_TIMEOUT_MS) <= config.number(SESSION_TIMEOUT_MS);
    if config.has_value(GROUP_ID) && !config.version_at_least(&[3]) && is_too_short {
        let keys = [REQUEST_TIMEOUT_MS, SESSION_TIMEOUT_MS];
        config.report(CONFIGURATION_ERROR, Reason::RequestNotAboveSessionAndFetchWait, &keys);
    }
}

fn check_isolation_level(config: &mut Resolution<'_>) {
    const LEVELS: &[&str] = &["read_uncommitted", "read_committed"];
    let Some(level) = config.text(ISOLATION_LEVEL) else { return };
    let level = if config.version_at_least(&[3]) { level.to_lowercase() } else { level.to_owned() };
    if !LEVELS.contains(&level.as_str()) {
        reject(config, CONFIGURATION_ERROR, ISOLATION_LEVEL, LEVELS);
    }
}

fn check_coordinator(config: &mut Resolution<'_>) {
    let heartbeat = config.number(HEARTBEAT_INTERVAL_MS);
    let session = config.number(SESSION_TIMEOUT_MS);
    let timeouts_differ = (config.number(MAX_POLL_INTERVAL_MS) - session).abs() > 0.0;
    if timeouts_differ && api_version_is_below(config, SEPARATE_POLL_INTERVAL) {
        let keys = [API_VERSION, MAX_POLL_INTERVAL_MS, SESSION_TIMEOUT_MS];
        config.report(CONFIGURATION_ERROR, Cause::ApiVersionTooOld, &keys);
    }

    let (is_too_slow, exception) = if config.version_at_least(&[2, 2, 15]) {
        (heartbeat >= session, CONFIGURATION_ERROR)
    } else {
        (heartbeat > session, ASSERTION_ERROR)
    };
    if is_too_slow && config.has_value(GROUP_ID) {
        config.report(
            exception,
            Reason::HeartbeatNotBelowSession,
            &[HEARTBEAT_INTERVAL_MS, SESSION_TIMEOUT_MS],
        );
    }
}
