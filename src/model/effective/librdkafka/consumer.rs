//! Models the consumer part of `rd_kafka_conf_finalize`, and `rd_kafka_assignors_init`.

use super::{
    super::{consumer::leave_session_to_broker, resolution::Resolution},
    parse::FAILS,
};
use crate::{
    kafka::{
        Value,
        family::property::{
            ENABLE_IDEMPOTENCE, FETCH_MAX_BYTES, FETCH_MIN_BYTES, GROUP_PROTOCOL, GROUP_PROTOCOL_TYPE,
            GROUP_REMOTE_ASSIGNOR, HEARTBEAT_INTERVAL_MS, MAX_POLL_INTERVAL_MS, MESSAGE_MAX_BYTES,
            PARTITION_ASSIGNMENT_STRATEGY, QUEUED_MAX_MESSAGES_KBYTES, RECEIVE_MESSAGE_MAX_BYTES,
            SESSION_TIMEOUT_MS,
        },
    },
    model::effective::{Cause, Reason},
};

const COOPERATIVE: &str = "cooperative-sticky";
const ASSIGNORS: &[&str] = &["range", "roundrobin", COOPERATIVE];
/// The number of bytes reserved for protocol headers in a fetch response.
const FETCH_OVERHEAD: i64 = 512;

pub(super) fn finalize(config: &mut Resolution<'_>) {
    if config.integer(FETCH_MIN_BYTES).is_some_and(|bytes| !(1..=100_000_000).contains(&bytes)) {
        config.report(FAILS, Reason::NotInRange, &[FETCH_MIN_BYTES]).accepted = &["1 to 100000000"];
    }
    if config.version_at_least(&[2, 10]) {
        check_group_protocol(config);
        resolve_fetch_sizes(config);
    } else {
        resolve_fetch_sizes(config);
        check_poll_interval(config);
    }
    config.replace(ENABLE_IDEMPOTENCE, Value::Boolean(false), "a consumer does not use it");
}

fn check_group_protocol(config: &mut Resolution<'_>) {
    match config.text(GROUP_PROTOCOL) {
        Some("classic") => check_poll_interval(config),
        Some(_) => {
            for key in [
                SESSION_TIMEOUT_MS,
                PARTITION_ASSIGNMENT_STRATEGY,
                GROUP_PROTOCOL_TYPE,
                HEARTBEAT_INTERVAL_MS,
            ] {
                if config.is_set(key) {
                    config.report(FAILS, Reason::ForbiddenWithProtocol, &[key, GROUP_PROTOCOL]);
                }
            }
        }
        None => {}
    }

    if config.text(GROUP_PROTOCOL) != Some("classic") {
        leave_session_to_broker(config, true);
    }
}

fn check_poll_interval(config: &mut Resolution<'_>) {
    if config.number(MAX_POLL_INTERVAL_MS) < config.number(SESSION_TIMEOUT_MS) {
        config.report(FAILS, Cause::MaxPollBelowSession, &[MAX_POLL_INTERVAL_MS, SESSION_TIMEOUT_MS]);
    }
}

fn resolve_fetch_sizes(config: &mut Resolution<'_>) {
    if config.version_at_least(&[1, 5]) {
        let sizes = config.integer(FETCH_MAX_BYTES).zip(config.integer(QUEUED_MAX_MESSAGES_KBYTES));
        let lowered = sizes.map(|(fetch, queue)| fetch.min(queue * 1024));
        config.derive_default(FETCH_MAX_BYTES, lowered, "lowered to queued.max.messages.kbytes");
    }
    for (key, floor, margin, cause, because) in [
        (
            FETCH_MAX_BYTES,
            MESSAGE_MAX_BYTES,
            0,
            Cause::FetchMaxBelowMessageMax,
            "raised to message.max.bytes",
        ),
        (
            RECEIVE_MESSAGE_MAX_BYTES,
            FETCH_MAX_BYTES,
            FETCH_OVERHEAD,
            Cause::ReceiveMaxBelowFetchMax,
            "raised to fetch.max.bytes + 512",
        ),
    ] {
        match config.integer(key).zip(config.integer(floor)) {
            None => config.derive_default(key, None, because),
            Some((bytes, min)) if bytes >= min + margin => {}
            Some(_) if config.is_set(key) && config.version_at_least(&[1]) => {
                _ = config.report(FAILS, cause, &[key, floor]);
            }
            Some((_, min)) => config.replace(key, Value::Number(min + margin), because),
        }
    }
}

pub(super) fn check_assignors(config: &mut Resolution<'_>) {
    let Some(names) = config.text(PARTITION_ASSIGNMENT_STRATEGY).map(assignor_names) else { return };
    let supported = if config.version_at_least(&[1, 6]) { ASSIGNORS } else { &ASSIGNORS[..2] };
    // The built-in assignors only register for this protocol type.
    let registers_none = config.version_at_least(&[1, 6])
        && config.text(GROUP_PROTOCOL_TYPE).is_some_and(|kind| kind != "consumer");

    if !names.iter().all(|name| supported.contains(name)) {
        config.report(FAILS, Reason::NotInEnum, &[PARTITION_ASSIGNMENT_STRATEGY]).accepted = supported;
    } else if registers_none && !names.is_empty() {
        config
            .report(FAILS, Reason::NotInEnum, &[PARTITION_ASSIGNMENT_STRATEGY, GROUP_PROTOCOL_TYPE])
            .accepted = &["group.protocol.type=consumer"];
    } else if names.contains(&COOPERATIVE) && names.iter().any(|name| *name != COOPERATIVE) {
        config.report(FAILS, Cause::AssignorsMixed, &[PARTITION_ASSIGNMENT_STRATEGY]);
    }
}

/// Derives `group.remote.assignor` from the local assignors, as releases before 2.10 do.
pub(super) fn derive_remote_assignor(config: &mut Resolution<'_>) {
    if config.version_at_least(&[2, 10]) || config.has_value(GROUP_REMOTE_ASSIGNOR) {
        return;
    }
    config.propagate_unknown(GROUP_REMOTE_ASSIGNOR, &[GROUP_PROTOCOL]);
    if config.text(GROUP_PROTOCOL) == Some("consumer") {
        let remote = config.text(PARTITION_ASSIGNMENT_STRATEGY).map_or(Value::Unknown, |local| {
            Value::Text(if local.contains("range") { "range" } else { "uniform" }.into())
        });
        config.replace(GROUP_REMOTE_ASSIGNOR, remote, "follows partition.assignment.strategy");
    }
}

/// Splits an assignor list like librdkafka, which keeps trailing spaces in each name.
fn assignor_names(mut list: &str) -> Vec<&str> {
    let mut names = Vec::new();
    while !list.is_empty() {
        let start = list.trim_start_matches([' ', ',']);
        let (name, rest) = start.split_once(',').unwrap_or((start, ""));
        names.push(name);
        list = rest;
    }
    names
}
