//! Models the construction of the producer (`ProducerConfig` and `KafkaProducer`) in each idempotence era.

use std::borrow::Cow;

use super::{
    Era, Guarantees, Reason,
    idempotence::{
        BY_TRANSACTIONAL_ID, DisablingCauses, resolve_acks, resolve_default_idempotence, resolve_in_flight,
        resolve_requested_idempotence, resolve_retries,
    },
    problem::Impact,
    resolution::{LoggedValue, Resolution},
};
use crate::{
    base::version::{release, releases},
    kafka::{ClassKind, Value, equals_ignoring_case, java_trim, key},
};

/// Runs the construction steps in the same order as the producer.
pub(super) fn run(config: &mut Resolution<'_>) {
    let era = Era::of(config.version);

    // Parse and post-process the settings.
    config.require_keys_before_parsing([key::KEY_SERIALIZER, key::VALUE_SERIALIZER]);
    config.load_providers();
    config.parse();
    config.check_sasl_mechanism();
    config.resolve_reconnect_backoff();
    config.cap_initial_backoffs();
    normalize_acks(config);

    // The era decides when idempotence is validated, and so which failure comes first.
    let idempotent = match era {
        Era::None => Some(false),
        Era::OneInFlight | Era::FiveInFlight | Era::DeliveryTimeout => construct_producer_v0_11(config, era),
        Era::InConfig | Era::DefaultNotApplied => construct_producer_v2_5(config, era),
        Era::OnByDefault | Era::StrictInFlight => {
            let idempotent = resolve_default_idempotence(config, era);
            check_two_phase_commit(config);
            generate_client_id(config);
            instantiate_plugins(config);
            resolve_delivery_timeout(config);
            config.check_bootstrap_servers();
            check_rack_and_buffer_strategy(config);
            config.set_up_channel();
            idempotent
        }
    };
    if era == Era::None {
        generate_client_id(config);
        construct_legacy_producer(config);
    }

    clamp_batch_size(config);
    derive_guarantees(config, idempotent);
}

/// Runs the construction steps of 0.9 and 0.10, including the legacy timeouts. Up to 0.10.0.1, serializers
/// and interceptors are instantiated last.
fn construct_legacy_producer(config: &mut Resolution<'_>) {
    if config.version < release!("0.10.1.0") {
        instantiate_reporters(config);
        config.instantiate(key::PARTITIONER_CLASS, ClassKind::Partitioner);
        check_compression_type(config);
        if config.version < release!("0.10.0.0") {
            config.check_client_id_for_jmx();
        }
        config.check_bootstrap_servers();
        config.set_up_channel();
        instantiate_serializers(config);
        config.instantiate_all(key::INTERCEPTOR_CLASSES, ClassKind::Interceptor);
    } else {
        instantiate_plugins(config);
        config.check_bootstrap_servers();
        config.set_up_channel();
    }
    apply_legacy_timeouts(config);
}

/// Runs the construction steps of 0.11.0.0 to 2.4.1, which validate idempotence in
/// `KafkaProducer.configureTransactionState` and related methods. Returns whether the producer is idempotent.
fn construct_producer_v0_11(config: &mut Resolution<'_>, era: Era) -> Option<bool> {
    generate_client_id(config);
    instantiate_plugins(config);

    let idempotent = resolve_requested_idempotence(config, Impact::throws_wrapped("ConfigException"));
    if idempotent == Some(true) && !config.is_set(key::ENABLE_IDEMPOTENCE) {
        config.override_with(
            key::ENABLE_IDEMPOTENCE,
            Value::Boolean(true),
            BY_TRANSACTIONAL_ID,
            LoggedValue::Before,
        );
    }

    if era == Era::DeliveryTimeout {
        resolve_delivery_timeout(config);
        config.check_bootstrap_servers();
        resolve_in_flight(config, era, idempotent);
        config.set_up_channel();
        resolve_retries(config, idempotent, Impact::throws_wrapped("ConfigException"));
        resolve_acks(config, idempotent, Impact::throws_wrapped("ConfigException"), LoggedValue::Before);
    } else {
        resolve_retries(config, idempotent, Impact::throws_wrapped("ConfigException"));
        resolve_in_flight(config, era, idempotent);
        resolve_acks(config, idempotent, Impact::throws_wrapped("ConfigException"), LoggedValue::Before);
        config.check_bootstrap_servers();
        config.set_up_channel();
    }
    idempotent
}

/// Runs the construction steps of 2.5.0 to 3.0.0 and 3.1.0, which validate idempotence in
/// `ProducerConfig.postProcessParsedConfig`. Returns whether the producer is idempotent.
fn construct_producer_v2_5(config: &mut Resolution<'_>, era: Era) -> Option<bool> {
    let idempotent = resolve_requested_idempotence(config, Impact::CONFIG);
    resolve_retries(config, idempotent, Impact::CONFIG);
    resolve_acks(config, idempotent, Impact::CONFIG, LoggedValue::After);

    if era == Era::InConfig && idempotent == Some(true) && !config.is_set(key::ENABLE_IDEMPOTENCE) {
        config.override_with(
            key::ENABLE_IDEMPOTENCE,
            Value::Boolean(true),
            BY_TRANSACTIONAL_ID,
            LoggedValue::After,
        );
    }
    if era == Era::DefaultNotApplied && idempotent == Some(false) && !config.is_set(key::ENABLE_IDEMPOTENCE) {
        let because = DisablingCauses::of(config).describe();
        config.set_actual_default(key::ENABLE_IDEMPOTENCE, Value::Boolean(false), because);
    }

    generate_client_id(config);
    instantiate_plugins(config);
    resolve_delivery_timeout(config);
    config.check_bootstrap_servers();
    // The constructor still checks the in-flight limit itself.
    resolve_in_flight(config, era, idempotent);
    config.set_up_channel();
    idempotent
}

/// Rejects any explicit `transaction.timeout.ms` if two-phase commit is enabled (`ProducerConfig`, 4.1.0,
/// KIP-939).
fn check_two_phase_commit(config: &mut Resolution<'_>) {
    if config.flag(key::TRANSACTION_TWO_PHASE_COMMIT_ENABLE) == Some(true) {
        if config.is_set(key::TRANSACTION_TIMEOUT_MS) {
            let with = [key::TRANSACTION_TWO_PHASE_COMMIT_ENABLE];
            config.reject(
                Reason::TwoPhaseCommitForbidsTimeout,
                key::TRANSACTION_TIMEOUT_MS,
                &with,
                Impact::CONFIG,
            );
        }
        config.set_note(
            key::TRANSACTION_TWO_PHASE_COMMIT_ENABLE,
            "the released clients never send it; transactions still expire",
        );
    }
}

/// Checks the plug-ins and the compression type, which the constructor sets up before timeouts and addresses.
fn instantiate_plugins(config: &mut Resolution<'_>) {
    instantiate_reporters(config);
    config.instantiate(key::PARTITIONER_CLASS, ClassKind::Partitioner);
    instantiate_serializers(config);
    config.instantiate_all(key::INTERCEPTOR_CLASSES, ClassKind::Interceptor);
    check_compression_type(config);
}

fn instantiate_reporters(config: &mut Resolution<'_>) {
    config.instantiate_reporters(Some(Impact::throws("NullPointerException")));
}

fn instantiate_serializers(config: &mut Resolution<'_>) {
    config.instantiate(key::KEY_SERIALIZER, ClassKind::Serializer);
    config.instantiate(key::VALUE_SERIALIZER, ClassKind::Serializer);
}

/// Checks `compression.type` like `CompressionType.forName`, which is its only validation up to 3.2.3.
fn check_compression_type(config: &mut Resolution<'_>) {
    // Later releases list their codecs in the key table, so a new codec needs no change here.
    if config.version >= release!("3.3.0") {
        return;
    }
    let Some(name) = config.text(key::COMPRESSION_TYPE) else { return };
    let is_supported = ["none", "gzip", "snappy", "lz4"].contains(&name)
        || (name == "zstd" && config.version >= release!("2.1.0"));
    if !is_supported {
        config.reject(
            Reason::NotInEnum,
            key::COMPRESSION_TYPE,
            &[],
            Impact::throws_wrapped("IllegalArgumentException"),
        );
    }
}

/// Ensures that `delivery.timeout.ms` is at least `linger.ms + request.timeout.ms`
/// (`KafkaProducer.configureDeliveryTimeout`, 2.1.0, KIP-91).
fn resolve_delivery_timeout(config: &mut Resolution<'_>) {
    let max = i64::from(i32::MAX);
    if config.integer(key::LINGER_MS).is_some_and(|linger| linger > max) {
        config.override_with(
            key::LINGER_MS,
            Value::Number(max),
            "the producer stores it as an int",
            LoggedValue::Before,
        );
    }

    config.propagate_unknown_if_unset(key::DELIVERY_TIMEOUT_MS, &[key::LINGER_MS, key::REQUEST_TIMEOUT_MS]);
    let (Some(delivery), Some(linger), Some(request)) = (
        config.integer(key::DELIVERY_TIMEOUT_MS),
        config.integer(key::LINGER_MS),
        config.integer(key::REQUEST_TIMEOUT_MS),
    ) else {
        return;
    };

    let clamps = config.version >= release!("2.2.1");
    let sum = if clamps { (linger + request).min(max) } else { i64::from(wrap_to_int(linger + request)) };
    if delivery >= sum {
        return;
    }

    // The producer rejects an explicit timeout that is too short, but raises its default.
    if config.is_set(key::DELIVERY_TIMEOUT_MS) {
        let with = [key::LINGER_MS, key::REQUEST_TIMEOUT_MS];
        let throws = Impact::throws_wrapped("ConfigException");
        config.reject(Reason::DeliveryBelowLingerPlusRequest, key::DELIVERY_TIMEOUT_MS, &with, throws);
    } else {
        config.override_with(
            key::DELIVERY_TIMEOUT_MS,
            Value::Number(sum),
            "raised to linger.ms + request.timeout.ms; the start-up log shows the default",
            LoggedValue::Before,
        );
    }
}

/// Wraps a sum to a Java `int`, reproducing the overflow in 2.1.0 to 2.2.0.
#[allow(clippy::cast_possible_truncation, reason = "that is what the client does")]
const fn wrap_to_int(sum: i64) -> i32 {
    sum as i32
}

/// Checks that `partitioner.rack.aware` has a rack, and that incremental buffer allocation is not combined
/// with compression (4.4.0).
fn check_rack_and_buffer_strategy(config: &mut Resolution<'_>) {
    let throws = Impact::throws_wrapped("ConfigException");
    let rack_is_blank = config.text(key::CLIENT_RACK).is_some_and(|rack| java_trim(rack).is_empty());
    if config.flag(key::PARTITIONER_RACK_AWARE) == Some(true) && rack_is_blank {
        config.reject(Reason::RackAwareNeedsRack, key::CLIENT_RACK, &[key::PARTITIONER_RACK_AWARE], throws);
    }

    let strategy = config.text(key::BUFFER_MEMORY_ALLOCATION_STRATEGY);
    if !strategy.is_some_and(|strategy| equals_ignoring_case(strategy, "incremental")) {
        return;
    }

    if config.is_unknown(key::BATCH_SIZE) {
        config.propagate_unknown(key::BUFFER_MEMORY_ALLOCATION_STRATEGY, &[key::BATCH_SIZE]);
    } else if config.integer(key::BATCH_SIZE).is_some_and(|size| size < 16_384) {
        config.override_with(
            key::BUFFER_MEMORY_ALLOCATION_STRATEGY,
            Value::Text(Cow::Borrowed("full")),
            "batch.size is below 16384, so the producer allocates whole batches",
            LoggedValue::Before,
        );
    } else if config.text(key::COMPRESSION_TYPE).is_some_and(|name| name != "none") {
        let with = [key::BUFFER_MEMORY_ALLOCATION_STRATEGY];
        config.reject(Reason::IncrementalBufferForbidsCompression, key::COMPRESSION_TYPE, &with, throws);
    }
}

/// Raises a `batch.size` of zero to one byte (`RecordAccumulator`, from 3.3.2).
fn clamp_batch_size(config: &mut Resolution<'_>) {
    if config.version >= release!("3.3.2") && config.integer(key::BATCH_SIZE) == Some(0) {
        config.override_with(
            key::BATCH_SIZE,
            Value::Number(1),
            "the accumulator uses at least 1",
            LoggedValue::Before,
        );
    }
}

/// Applies the legacy timeout settings that override their replacements in 0.9 and 0.10 (`KafkaProducer`,
/// 0.9.0.0).
fn apply_legacy_timeouts(config: &mut Resolution<'_>) {
    if config.is_set(key::TIMEOUT_MS) {
        let value = config.value(key::TIMEOUT_MS).clone();
        config.override_with(key::REQUEST_TIMEOUT_MS, value, "overridden by timeout.ms", LoggedValue::Before);
    }

    if config.flag(key::BLOCK_ON_BUFFER_FULL) == Some(true) {
        config.override_with(
            key::MAX_BLOCK_MS,
            Value::Number(i64::MAX),
            "block.on.buffer.full=true blocks indefinitely",
            LoggedValue::Before,
        );
    } else if config.is_set(key::METADATA_FETCH_TIMEOUT_MS) {
        let value = config.value(key::METADATA_FETCH_TIMEOUT_MS).clone();
        config.override_with(
            key::MAX_BLOCK_MS,
            value,
            "overridden by metadata.fetch.timeout.ms",
            LoggedValue::Before,
        );
    }
    config.propagate_unknown(key::MAX_BLOCK_MS, &[key::BLOCK_ON_BUFFER_FULL]);
}

/// Generates a client id if none is set: `producer-N`, or `producer-<transactional.id>` from 2.4.0.
fn generate_client_id(config: &mut Resolution<'_>) {
    let absent = match config.raw_value(key::CLIENT_ID) {
        None => true,
        Some(text) => config.version < release!("2.5.0") && java_trim(text).is_empty(),
    };
    if !absent {
        return;
    }
    let logged = if config.version < release!("2.5.0") { LoggedValue::Before } else { LoggedValue::After };
    let id = match config.known_value(key::TRANSACTIONAL_ID) {
        None if config.is_set(key::TRANSACTIONAL_ID) => Value::Unknown,
        // 2.4 uses the untrimmed value.
        Some(Value::Text(id)) if releases!("2.4.0".."2.5.0").contains(config.version) => {
            Value::Text(format!("producer-{}", config.raw_value(key::TRANSACTIONAL_ID).unwrap_or(id)).into())
        }
        Some(Value::Text(id)) if config.version >= release!("2.4.0") => {
            Value::Text(format!("producer-{id}").into())
        }
        _ => Value::Text(Cow::Borrowed("producer-N")),
    };
    config.override_with(key::CLIENT_ID, id, "generated because it is not set", logged);
}

/// Converts `acks=all` to `-1`, the number sent on the wire.
fn normalize_acks(config: &mut Resolution<'_>) {
    if config.text(key::ACKS) == Some("all") {
        config.set_canonical(key::ACKS, Value::Text(Cow::Borrowed("-1")));
    }
}

fn derive_guarantees(config: &mut Resolution<'_>, idempotent: Option<bool>) {
    let never_retries = config.integer(key::RETRIES).map(|retries| retries == 0);
    let in_flight = config.integer(key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
    // Before 0.10.0.0 one request in flight does not keep the order (KAFKA-3197).
    let one_at_a_time = in_flight.map(|in_flight| in_flight == 1 && config.version >= release!("0.10.0.0"));
    config.guarantees =
        Guarantees::for_producer(idempotent, never_retries, one_at_a_time, config.text(key::ACKS));
    if config.is_set(key::TRANSACTIONAL_ID) {
        config.guarantees.transactional = idempotent;
    }
}
