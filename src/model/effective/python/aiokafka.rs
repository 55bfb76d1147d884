//! Models the constructors of `AIOKafkaProducer`, `AIOKafkaConsumer` and their underlying `AIOKafkaClient`.

use super::{
    super::resolution::Resolution,
    arguments::{
        VALUE_ERROR, acks_is_none_of, check_acks, check_compression, check_offset_reset,
        check_security_protocol, expect_one_of, key_enabling_idempotence,
    },
};
use crate::{
    kafka::{
        ClientType, Value,
        family::keyword::{
            ACKS, ENABLE_IDEMPOTENCE, ISOLATION_LEVEL, MAX_POLL_RECORDS, REBALANCE_TIMEOUT_MS,
            SASL_MECHANISM, SASL_PLAIN_PASSWORD, SASL_PLAIN_USERNAME, SECURITY_PROTOCOL, SESSION_TIMEOUT_MS,
            SSL_CONTEXT, TRANSACTIONAL_ID,
        },
    },
    model::effective::{Cause, Impact, Reason},
};

const MECHANISMS: &[&str] = &["PLAIN", "GSSAPI", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"];

pub(super) fn construct(config: &mut Resolution<'_>) {
    match config.client {
        ClientType::Producer => construct_producer(config),
        ClientType::Consumer => construct_consumer(config),
        ClientType::Admin => {}
    }

    check_security_protocol(config, VALUE_ERROR);
    if matches!(config.text(SECURITY_PROTOCOL), Some("SSL" | "SASL_SSL")) && config.is_missing(SSL_CONTEXT) {
        config.report(VALUE_ERROR, Reason::Missing, &[SSL_CONTEXT, SECURITY_PROTOCOL]);
    }
    if matches!(config.text(SECURITY_PROTOCOL), Some("SASL_PLAINTEXT" | "SASL_SSL")) {
        expect_one_of(config, VALUE_ERROR, SASL_MECHANISM, MECHANISMS);
        let lacks_credentials =
            config.is_missing(SASL_PLAIN_USERNAME) || config.is_missing(SASL_PLAIN_PASSWORD);
        if config.text(SASL_MECHANISM) == Some("PLAIN") && lacks_credentials {
            let keys = [SASL_PLAIN_USERNAME, SECURITY_PROTOCOL, SASL_PLAIN_PASSWORD];
            config.report(VALUE_ERROR, Cause::SaslNeedsCredentials, &keys);
        }
    }
}

fn construct_producer(config: &mut Resolution<'_>) {
    check_acks(config, VALUE_ERROR);
    check_compression(config);

    if config.has_value(TRANSACTIONAL_ID) {
        config.replace(ENABLE_IDEMPOTENCE, Value::Boolean(true), "transactional_id always enables it");
    }

    match config.flag(ENABLE_IDEMPOTENCE) {
        Some(true) => {
            config.derive_default(ACKS, Some(-1), "idempotence requires it");
            if acks_is_none_of(config, &[-1]) {
                config.report(
                    VALUE_ERROR,
                    Reason::IdempotenceNeedsAcksAll,
                    &[ACKS, key_enabling_idempotence(config)],
                );
            }
        }
        Some(false) => {}
        None => config.derive_default(ACKS, None, "depends on enable_idempotence"),
    }
}

fn construct_consumer(config: &mut Resolution<'_>) {
    if !matches!(config.value(MAX_POLL_RECORDS), Value::Null | Value::Unknown | Value::Number(1..)) {
        config.report(VALUE_ERROR, Reason::NotInRange, &[MAX_POLL_RECORDS]).accepted =
            &["a positive integer"];
    }
    if !config.has_value(REBALANCE_TIMEOUT_MS) {
        config.replace(
            REBALANCE_TIMEOUT_MS,
            config.value(SESSION_TIMEOUT_MS).clone(),
            "follows session_timeout_ms",
        );
    }
    check_offset_reset(config);
    // The isolation level is not validated until `start()` creates the fetcher.
    expect_one_of(config, Impact::STARTS, ISOLATION_LEVEL, &["read_uncommitted", "read_committed"]);
}
