//! Models Sarama's constructors and `Config.Validate`, which checks both producer and consumer fields.

use super::{
    Cause, Guarantees, Impact, Reason,
    go::{self, is_called, is_non_empty, require_at_least},
    resolution::Resolution,
};
use crate::{
    base::rule_id,
    base::version::Version,
    kafka::{
        ClientType, KeyId,
        family::keys::sarama::{
            CALLS, CONSTRUCTOR, CONSUMER_GROUP_HEARTBEAT_INTERVAL as HEARTBEAT,
            CONSUMER_GROUP_SESSION_TIMEOUT as SESSION, CONSUMER_ISOLATION_LEVEL as ISOLATION,
            CONSUMER_OFFSETS_AUTO_COMMIT_ENABLE as AUTO_COMMIT,
            CONSUMER_OFFSETS_AUTO_COMMIT_INTERVAL as COMMIT_INTERVAL, ENABLE_AUTO_OFFSET_STORE,
            NET_MAX_OPEN_REQUESTS as IN_FLIGHT, PRODUCER_COMPRESSION as COMPRESSION,
            PRODUCER_IDEMPOTENT as IDEMPOTENT, PRODUCER_REQUIRED_ACKS as ACKS, PRODUCER_RETRY_MAX as RETRIES,
            PRODUCER_RETURN_ERRORS, PRODUCER_RETURN_SUCCESSES, PRODUCER_TRANSACTION_ID as TRANSACTION_ID,
            VERSION,
        },
    },
};

const ERROR: Impact = Impact::throws("ConfigurationError");
const LZ4: i64 = 3;
const ZSTD: i64 = 4;

pub(super) fn run(config: &mut Resolution<'_>) {
    go::apply_settings(config);

    if config.text(CONSTRUCTOR) == Some("NewSyncProducer") {
        for key in [PRODUCER_RETURN_ERRORS, PRODUCER_RETURN_SUCCESSES] {
            if config.flag(key) == Some(false) {
                config.report(ERROR, Cause::Named("sync-producer-needs-results"), &[key]);
            }
        }
    }
    validate_producer(config);
    validate_consumer(config);
    let has_group = config.text(CONSTRUCTOR) == Some("NewConsumerGroup");
    if has_group {
        require_version(config, CONSTRUCTOR, &["V0_10_2_0"]);
    }

    let producer = producer_guarantees(config);
    config.guarantees = match config.client {
        ClientType::Producer => producer,
        ClientType::Consumer => consumer_guarantees(config, has_group),
        ClientType::Admin => Guarantees::default(),
    };
}

fn validate_producer(config: &mut Resolution<'_>) {
    require_at_least(config, ERROR, IN_FLIGHT, 1.0, &["at least 1"]);
    require_at_least(config, ERROR, ACKS, -1.0, &["NoResponse", "WaitForLocal", "WaitForAll"]);
    require_at_least(config, ERROR, RETRIES, 0.0, &["at least 0"]);

    match config.integer(COMPRESSION) {
        Some(LZ4) => require_version(config, COMPRESSION, &["V0_10_0_0"]),
        Some(ZSTD) if config.version_at_least(&[1, 27]) => {
            require_version(config, COMPRESSION, &["V2_1_0_0"]);
        }
        _ => {}
    }

    match config.flag(IDEMPOTENT) {
        Some(true) => {
            require_version(config, IDEMPOTENT, &["V0_11_0_0"]);
            for (is_violated, reason, key) in [
                (config.integer(RETRIES) == Some(0), Reason::IdempotenceNeedsRetries, RETRIES),
                (config.number(ACKS) > -1.0, Reason::IdempotenceNeedsAcksAll, ACKS),
                (config.number(IN_FLIGHT) > 1.0, Reason::IdempotenceNeedsInFlight1, IN_FLIGHT),
            ] {
                if is_violated {
                    config.report(ERROR, reason, &[key, IDEMPOTENT]);
                }
            }
        }
        Some(false) if is_non_empty(config, TRANSACTION_ID) == Some(true) => {
            config.report(ERROR, Reason::TransactionalNeedsIdempotence, &[TRANSACTION_ID, IDEMPOTENT]);
        }
        _ => {}
    }
}

fn validate_consumer(config: &mut Resolution<'_>) {
    const NANOSECOND: f64 = 1e-6;
    require_at_least(config, ERROR, COMMIT_INTERVAL, NANOSECOND, &["a positive duration"]);
    match config.text(ISOLATION) {
        Some("read_committed") => require_version(config, ISOLATION, &["V0_11_0_0"]),
        Some("read_uncommitted") | None => {}
        Some(_) => {
            config.report(ERROR, Reason::NotInEnum, &[ISOLATION]).accepted =
                &["ReadUncommitted", "ReadCommitted"];
        }
    }
    require_at_least(config, ERROR, SESSION, 2.0 + NANOSECOND / 2.0, &["more than 2*time.Millisecond"]);
    require_at_least(config, ERROR, HEARTBEAT, 1.0, &["at least time.Millisecond"]);
    if config.number(HEARTBEAT) >= config.number(SESSION) && config.number(SESSION) > 2.0 {
        config.report(ERROR, Reason::HeartbeatNotBelowSession, &[HEARTBEAT, SESSION]);
    }
}

/// Reports an error if the configured protocol version is too old for `key`. `needed` names the Sarama
/// constant for the minimum version.
fn require_version(config: &mut Resolution<'_>, key: KeyId, needed: &'static [&'static str; 1]) {
    let actual = config.text(VERSION).and_then(Version::parse);
    if actual.is_some() && actual < Version::parse(&needed[0][1..].replace('_', ".")) {
        config.report(ERROR, Cause::Named(rule_id::PROTOCOL_VERSION_TOO_OLD), &[VERSION, key]).accepted =
            needed;
    }
}

fn producer_guarantees(config: &mut Resolution<'_>) -> Guarantees {
    let idempotent = config.flag(IDEMPOTENT);
    if config.client == ClientType::Producer && !config.is_set(ACKS) && idempotent == Some(false) {
        config.report(Impact::STARTS, Cause::Named(rule_id::ACKS_ONE_BY_DEFAULT), &[ACKS]);
    }

    let never_retries = config.integer(RETRIES).map(|retries| retries == 0);
    let transactional = match (idempotent, is_non_empty(config, TRANSACTION_ID)) {
        (Some(false), _) | (_, Some(false)) => Some(false),
        (idempotent, has_id) => idempotent.and(has_id),
    };
    let guarantees = go::producer_guarantees(config, ACKS, idempotent, never_retries, None);

    // From 1.48.0, a partition has one batch in flight, so a retry cannot fall behind later records.
    let may_reorder = config.text(CONSTRUCTOR) == Some("NewAsyncProducer")
        && !config.version_at_least(&[1, 48])
        && never_retries != Some(true);
    let ordered = if may_reorder { None } else { guarantees.ordered };
    Guarantees { transactional, ordered, ..guarantees }
}

fn consumer_guarantees(config: &mut Resolution<'_>, has_group: bool) -> Guarantees {
    config.set_note(ENABLE_AUTO_OFFSET_STORE, "only the offsets that the application marks are committed");
    let commits = is_called(config, CALLS, "Commit") || is_called(config, CALLS, "ToTxn");
    if has_group && config.flag(AUTO_COMMIT) == Some(false) && is_called(config, CALLS, "Mark") && !commits {
        config.report(Impact::STARTS, Cause::Named(rule_id::OFFSETS_NEVER_COMMITTED), &[AUTO_COMMIT]);
    }
    let auto_commit = if has_group { config.flag(AUTO_COMMIT) } else { Some(false) };
    Guarantees { auto_commit, reads: go::read_isolation(config, ISOLATION), ..Guarantees::default() }
}
