//! Models franz-go's `NewClient`, which validates both producer and consumer options.

use super::{
    Cause, Guarantees, Impact, Reason,
    go::{self, is_non_empty, require_at_least},
    resolution::Resolution,
};
use crate::kafka::{
    ClientType, KeyId, Value,
    family::keys::franz_go::{
        AUTO_COMMIT_INTERVAL, AUTO_COMMIT_MARKS, CONSTRUCTOR, CONSUME_PARTITIONS, CONSUMER_GROUP,
        DISABLE_AUTO_COMMIT, DISABLE_IDEMPOTENT_WRITE, ENABLE_AUTO_COMMIT, ENABLE_AUTO_OFFSET_STORE,
        ENABLE_IDEMPOTENCE, FETCH_ISOLATION_LEVEL, GREEDY_AUTO_COMMIT, HEARTBEAT_INTERVAL,
        MAX_PRODUCE_REQUESTS_INFLIGHT_PER_BROKER as IN_FLIGHT, MAX_VERSIONS, RECORD_RETRIES, REQUIRED_ACKS,
        SESSION_TIMEOUT, SHARE_GROUP, TRANSACTION_TIMEOUT, TRANSACTIONAL_ID,
    },
};

const ERROR: Impact = Impact::throws("");

pub(super) fn run(config: &mut Resolution<'_>) {
    go::apply_settings(config);

    if config.text(CONSTRUCTOR) == Some("NewGroupTransactSession") {
        require_group(config, CONSTRUCTOR);
    }
    validate_producer(config);
    if config.version_at_least(&[1, 22]) {
        require_transactional_id(config);
    }
    validate_limits(config);
    validate_group(config);

    let producer = producer_guarantees(config);
    config.guarantees = match config.client {
        ClientType::Producer => producer,
        ClientType::Consumer if !config.is_set(SHARE_GROUP) => consumer_guarantees(config),
        ClientType::Consumer => {
            let because = "a share group acknowledges records instead of committing offsets";
            config.derive_from(ENABLE_AUTO_OFFSET_STORE, Value::Unknown, SHARE_GROUP, because);
            Guarantees::default()
        }
        ClientType::Admin => Guarantees::default(),
    };
}

fn validate_producer(config: &mut Resolution<'_>) {
    match config.flag(DISABLE_IDEMPOTENT_WRITE) {
        Some(true) => {
            if config.is_set(TRANSACTIONAL_ID) {
                let keys = [TRANSACTIONAL_ID, DISABLE_IDEMPOTENT_WRITE];
                config.report(ERROR, Reason::TransactionalNeedsIdempotence, &keys);
            }
            require_at_least(config, ERROR, IN_FLIGHT, 1.0, &["at least 1"]);
        }
        Some(false) => {
            if config.number(REQUIRED_ACKS) > -1.0 {
                config.report(
                    ERROR,
                    Reason::IdempotenceNeedsAcksAll,
                    &[REQUIRED_ACKS, DISABLE_IDEMPOTENT_WRITE],
                );
            }
            if config.integer(IN_FLIGHT).is_some_and(|count| count != 1) {
                config.report(
                    ERROR,
                    Reason::IdempotenceNeedsInFlight1,
                    &[IN_FLIGHT, DISABLE_IDEMPOTENT_WRITE],
                );
            }
        }
        None => {}
    }
}

fn require_transactional_id(config: &mut Resolution<'_>) {
    if config.text(TRANSACTIONAL_ID) == Some("") {
        config.report(ERROR, Reason::NotInEnum, &[TRANSACTIONAL_ID]).accepted = &["an id that is not empty"];
    }
}

fn validate_limits(config: &mut Resolution<'_>) {
    const SHORTEST: &[&str] = &["at least 100*time.Millisecond"];
    let is_strict = config.version_at_least(&[1, 21]);
    for key in [TRANSACTION_TIMEOUT, SESSION_TIMEOUT] {
        if is_strict && config.number(key) > f64::from(i32::MAX) {
            config.report(ERROR, Reason::AboveMax, &[key]).accepted =
                &["at most 2147483647*time.Millisecond"];
        }
    }
    require_at_least(config, ERROR, SESSION_TIMEOUT, 100.0, SHORTEST);
    require_at_least(config, ERROR, AUTO_COMMIT_INTERVAL, 100.0, SHORTEST);
    let session = config.number(SESSION_TIMEOUT);
    if is_strict && config.number(HEARTBEAT_INTERVAL) > session && session >= 100.0 {
        config.report(ERROR, Reason::HeartbeatNotBelowSession, &[HEARTBEAT_INTERVAL, SESSION_TIMEOUT]);
    }
}

fn validate_group(config: &mut Resolution<'_>) {
    let has_group = is_non_empty(config, CONSUMER_GROUP);
    if has_group == Some(true) && config.is_set(CONSUME_PARTITIONS) {
        config.report(ERROR, Cause::MutuallyExclusive, &[CONSUME_PARTITIONS, CONSUMER_GROUP]);
    }
    if config.version_at_least(&[1, 21]) && !config.version_at_least(&[1, 22]) {
        require_transactional_id(config);
    }

    let mut modes = vec![DISABLE_AUTO_COMMIT, GREEDY_AUTO_COMMIT, AUTO_COMMIT_MARKS];
    modes.retain(|key| config.flag(*key) == Some(true));
    if let [first, second, ..] = modes[..] {
        config.report(ERROR, Cause::MutuallyExclusive, &[second, first]);
    }
    if let Some(mode) = modes.first() {
        require_group(config, *mode);
    }

    if has_group == Some(true) && config.is_set(TRANSACTIONAL_ID) && config.problems.is_empty() {
        config.replace(DISABLE_AUTO_COMMIT, Value::Boolean(true), "TransactionalID disables it");
    }
}

/// Reports an error if no consumer group is configured. `key` is the option or constructor that requires one.
fn require_group(config: &mut Resolution<'_>, key: KeyId) {
    if is_non_empty(config, CONSUMER_GROUP) == Some(false)
        && config.is_complete
        && !config.is_set(SHARE_GROUP)
    {
        config.report(ERROR, Reason::Missing, &[CONSUMER_GROUP, key]);
    }
}

/// Whether `MaxVersions` allows the requests of Kafka 0.11, which added producer ids and isolation levels.
fn allows_kafka_0_11_requests(config: &Resolution<'_>) -> Option<bool> {
    let versions = config.text(MAX_VERSIONS)?;
    Some(!versions.starts_with("V0_") || versions.starts_with("V0_11"))
}

fn producer_guarantees(config: &mut Resolution<'_>) -> Guarantees {
    let mut idempotent = config.flag(DISABLE_IDEMPOTENT_WRITE).map(|is_disabled| !is_disabled);
    if idempotent != Some(true) {
        let value = idempotent.map_or(Value::Unknown, Value::Boolean);
        config.derive_from(
            ENABLE_IDEMPOTENCE,
            value,
            DISABLE_IDEMPOTENT_WRITE,
            "DisableIdempotentWrite is set",
        );
    }

    let has_producer_id = allows_kafka_0_11_requests(config);
    if idempotent != Some(false) && has_producer_id != Some(true) {
        idempotent = has_producer_id;
        let value = idempotent.map_or(Value::Unknown, Value::Boolean);
        config.derive_from(
            ENABLE_IDEMPOTENCE,
            value,
            MAX_VERSIONS,
            "MaxVersions below 0.11 disables idempotence",
        );
    }

    // Whether the first attempt counts as a retry differs between releases.
    let never_retries = config.integer(RECORD_RETRIES).filter(|retries| *retries > 1).map(|_| false);
    let one_at_a_time = config.integer(IN_FLIGHT).map(|count| count == 1);
    let transactional = if config.text(TRANSACTIONAL_ID) == Some("") {
        None
    } else if config.is_set(TRANSACTIONAL_ID) {
        has_producer_id
    } else {
        Some(false)
    };

    let guarantees = go::producer_guarantees(config, REQUIRED_ACKS, idempotent, never_retries, one_at_a_time);
    Guarantees { transactional, ..guarantees }
}

fn consumer_guarantees(config: &mut Resolution<'_>) -> Guarantees {
    // A group that is only known at run time is presumed not to be empty.
    let (auto_commit, cause, because) = if is_non_empty(config, CONSUMER_GROUP) == Some(false) {
        (Some(false), CONSUMER_GROUP, "a client without ConsumerGroup cannot commit")
    } else if config.is_set(TRANSACTIONAL_ID) {
        (Some(false), TRANSACTIONAL_ID, "TransactionalID disables it")
    } else {
        match config.flag(DISABLE_AUTO_COMMIT) {
            Some(false) => (Some(true), DISABLE_AUTO_COMMIT, "ConsumerGroup enables it"),
            is_disabled => (is_disabled.map(|_| false), DISABLE_AUTO_COMMIT, "DisableAutoCommit is set"),
        }
    };
    config.derive_from(
        ENABLE_AUTO_COMMIT,
        auto_commit.map_or(Value::Unknown, Value::Boolean),
        cause,
        because,
    );

    // The commit mode decides which offsets an automatic commit includes.
    let (stores, cause, because) = match [AUTO_COMMIT_MARKS, GREEDY_AUTO_COMMIT].map(|key| config.flag(key)) {
        [Some(true), _] => (Value::Boolean(false), AUTO_COMMIT_MARKS, "only marked offsets are committed"),
        [_, Some(true)] => (Value::Boolean(true), GREEDY_AUTO_COMMIT, "the latest poll is committed"),
        _ => (
            Value::Unknown,
            AUTO_COMMIT_MARKS,
            "the previous poll is committed, whether or not it was processed",
        ),
    };
    if auto_commit != Some(false) {
        config.derive_from(ENABLE_AUTO_OFFSET_STORE, stores, cause, because);
    }

    if config.text(FETCH_ISOLATION_LEVEL) != Some("read_uncommitted")
        && allows_kafka_0_11_requests(config) != Some(true)
    {
        let level = allows_kafka_0_11_requests(config)
            .map_or(Value::Unknown, |_| Value::Text("read_uncommitted".into()));
        config.replace(FETCH_ISOLATION_LEVEL, level, "MaxVersions below 0.11 sends no isolation level");
    }

    Guarantees {
        auto_commit,
        reads: go::read_isolation(config, FETCH_ISOLATION_LEVEL),
        ..Guarantees::default()
    }
}
