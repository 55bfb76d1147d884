//! Models `kafka.KafkaProducer.__init__`.

use super::{
    super::{idempotence::DisablingCauses, resolution::Resolution},
    arguments::{
        ASSERTION_ERROR, CONFIGURATION_ERROR, acks_is_none_of, api_version_is_below, check_acks,
        check_compression, check_dns_lookup, key_enabling_idempotence, producer_validation_error,
    },
};
use crate::{
    kafka::{
        Value,
        family::keyword::{
            ACKS, API_VERSION, COMPRESSION_TYPE, DELIVERY_TIMEOUT_MS, ENABLE_IDEMPOTENCE, LINGER_MS,
            MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION as MAX_IN_FLIGHT, REQUEST_TIMEOUT_MS, RETRIES,
            TRANSACTIONAL_ID,
        },
    },
    model::effective::{Cause, Impact, Reason},
};

pub(super) fn construct(config: &mut Resolution<'_>) {
    check_dns_lookup(config);
    if config.version_at_least(&[2, 0, 2])
        && config.text(COMPRESSION_TYPE) == Some("zstd")
        && api_version_is_below(config, &[2, 1])
    {
        config.report(
            producer_validation_error(config),
            Cause::ApiVersionTooOld,
            &[API_VERSION, COMPRESSION_TYPE],
        );
    }
    check_compression(config);

    let is_transactional = config.has_value(TRANSACTIONAL_ID) && config.text(TRANSACTIONAL_ID) != Some("");
    if is_transactional && !config.is_set(ENABLE_IDEMPOTENCE) {
        config.replace(ENABLE_IDEMPOTENCE, Value::Boolean(true), "transactional_id requires it");
    } else if is_transactional && config.flag(ENABLE_IDEMPOTENCE) == Some(false) {
        config.report(
            CONFIGURATION_ERROR,
            Reason::TransactionalNeedsIdempotence,
            &[TRANSACTIONAL_ID, ENABLE_IDEMPOTENCE],
        );
    }

    match (config.value(ENABLE_IDEMPOTENCE), config.version_at_least(&[3])) {
        (Value::Boolean(true), true) => {
            resolve_idempotence_since_v3(config, is_transactional || config.is_set(ENABLE_IDEMPOTENCE));
        }
        (Value::Boolean(true), false) => resolve_idempotence_before_v3(config),
        (Value::Unknown, false) => {
            for key in [ACKS, MAX_IN_FLIGHT] {
                config.derive_default(key, None, "depends on enable_idempotence");
            }
        }
        _ => {}
    }

    if config.number(DELIVERY_TIMEOUT_MS) < config.number(LINGER_MS) + config.number(REQUEST_TIMEOUT_MS) {
        let keys = [DELIVERY_TIMEOUT_MS, LINGER_MS, REQUEST_TIMEOUT_MS];
        config.report(CONFIGURATION_ERROR, Reason::DeliveryBelowLingerPlusRequest, &keys);
    }
    check_acks(config, Impact::STARTS);
}

fn resolve_idempotence_before_v3(config: &mut Resolution<'_>) {
    let enabler = key_enabling_idempotence(config);
    if api_version_is_below(config, &[0, 11]) {
        config.report(ASSERTION_ERROR, Cause::ApiVersionTooOld, &[API_VERSION, enabler]);
    }

    config.derive_default(MAX_IN_FLIGHT, Some(1), "the limit with idempotence");
    config.derive_default(ACKS, Some(-1), "idempotence requires it");

    for (key, conflicts, reason) in [
        (RETRIES, config.integer(RETRIES) == Some(0), Reason::IdempotenceNeedsRetries),
        (
            MAX_IN_FLIGHT,
            config.integer(MAX_IN_FLIGHT).is_some_and(|limit| limit != 1),
            Reason::IdempotenceNeedsInFlight1,
        ),
        (ACKS, acks_is_none_of(config, &[-1]), Reason::IdempotenceNeedsAcksAll),
    ] {
        if conflicts {
            config.report(CONFIGURATION_ERROR, reason, &[key, enabler]);
        }
    }
}

/// Resolves idempotence for 3.0 and later, which enable it by default. A conflicting setting is an error if
/// idempotence was requested, and otherwise disables it.
fn resolve_idempotence_since_v3(config: &mut Resolution<'_>, is_requested: bool) {
    let never_retries = config.integer(RETRIES) == Some(0);
    let exceeds_in_flight = config.number(MAX_IN_FLIGHT) > 5.0;
    let checks = [
        (ACKS, acks_is_none_of(config, &[-1]), Reason::IdempotenceNeedsAcksAll.into()),
        (RETRIES, never_retries, Reason::IdempotenceNeedsRetries.into()),
        (MAX_IN_FLIGHT, exceeds_in_flight, Reason::IdempotenceNeedsInFlight5.into()),
        (API_VERSION, api_version_is_below(config, &[0, 11]), Cause::ApiVersionTooOld),
    ];
    if !is_requested && checks.iter().any(|(key, ..)| *config.value(*key) == Value::Unknown) {
        config.replace(ENABLE_IDEMPOTENCE, Value::Unknown, "a value that is not known may disable it");
    }

    let causes = DisablingCauses {
        acks: [0, 1].into_iter().position(|acks| config.integer(ACKS) == Some(acks)),
        never_retries,
        exceeds_in_flight,
        has_bug: false,
    };
    for (key, _, cause) in checks.into_iter().filter(|(_, conflicts, _)| *conflicts) {
        if is_requested {
            config.report(CONFIGURATION_ERROR, cause, &[key, key_enabling_idempotence(config)]);
        } else {
            config.replace(ENABLE_IDEMPOTENCE, Value::Boolean(false), causes.describe());
        }
    }
}
