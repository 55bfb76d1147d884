//! The producer: `ProducerConfig` and `KafkaProducer`, era by era.

use std::borrow::Cow;

use super::{
    Era, Guarantees, Reason,
    idempotence::{BY_TRANSACTIONAL_ID, acks, asked_for, in_flight, on_by_default, retries},
    problem::Impact,
    resolution::{Resolution, Shows},
};
use crate::{
    base::version::{release, releases},
    kafka::{ClassKind, Value, equals_ignoring_case, java_trim, key},
};

/// Runs every step of the construction in the producer's own order.
pub(super) fn run(config: &mut Resolution<'_>) {
    let era = Era::of(config.version);
    config.require_first([key::KEY_SERIALIZER, key::VALUE_SERIALIZER]);
    config.load_providers();
    config.parse();
    config.sasl_mechanism();
    config.reconnect_backoff();
    config.static_backoff();
    acks_as_number(config);
    let idempotent = match era {
        Era::None => Some(false),
        Era::OneInFlight | Era::FiveInFlight | Era::DeliveryTimeout => in_constructor(config, era),
        Era::InConfig | Era::DefaultNotApplied => in_config(config, era),
        Era::OnByDefault | Era::StrictInFlight => {
            let idempotent = on_by_default(config, era);
            two_phase_commit(config);
            client_id(config);
            instances(config);
            delivery_timeout(config);
            config.bootstrap();
            rack_and_buffer(config);
            config.channel();
            idempotent
        }
    };
    if era == Era::None {
        client_id(config);
        before_idempotence(config);
    }
    batch_size(config);
    guarantees(config, idempotent);
}

/// 0.9 and 0.10: the old timeouts; up to 0.10.0.1 serializers and interceptors are made last.
fn before_idempotence(config: &mut Resolution<'_>) {
    if config.version < release!("0.10.1.0") {
        reporters(config);
        config.instantiate(key::PARTITIONER_CLASS, ClassKind::Partitioner);
        compression(config);
        if config.version < release!("0.10.0.0") {
            config.client_id_as_jmx_name();
        }
        config.bootstrap();
        config.channel();
        serializers(config);
        config.instantiate_all(key::INTERCEPTOR_CLASSES, ClassKind::Interceptor);
    } else {
        instances(config);
        config.bootstrap();
        config.channel();
    }
    old_timeouts(config);
}

/// 0.11.0.0 to 2.4.1, `KafkaProducer.configureTransactionState` and its kin: whether it is idempotent.
fn in_constructor(config: &mut Resolution<'_>, era: Era) -> Option<bool> {
    client_id(config);
    instances(config);
    let idempotent = asked_for(config, Impact::wrapped("ConfigException"));
    if idempotent == Some(true) && !config.is_set(key::ENABLE_IDEMPOTENCE) {
        config.override_with(
            key::ENABLE_IDEMPOTENCE,
            Value::Boolean(true),
            BY_TRANSACTIONAL_ID,
            Shows::Before,
        );
    }
    if era == Era::DeliveryTimeout {
        delivery_timeout(config);
        config.bootstrap();
        in_flight(config, era, idempotent);
        config.channel();
        retries(config, idempotent, Impact::wrapped("ConfigException"));
        acks(config, idempotent, Impact::wrapped("ConfigException"), Shows::Before);
    } else {
        retries(config, idempotent, Impact::wrapped("ConfigException"));
        in_flight(config, era, idempotent);
        acks(config, idempotent, Impact::wrapped("ConfigException"), Shows::Before);
        config.bootstrap();
        config.channel();
    }
    idempotent
}

/// 2.5.0 to 3.0.0, and 3.1.0, `ProducerConfig.postProcessParsedConfig`: whether it is idempotent.
fn in_config(config: &mut Resolution<'_>, era: Era) -> Option<bool> {
    let idempotent = asked_for(config, Impact::CONFIG);
    retries(config, idempotent, Impact::CONFIG);
    acks(config, idempotent, Impact::CONFIG, Shows::After);
    if era == Era::InConfig && idempotent == Some(true) && !config.is_set(key::ENABLE_IDEMPOTENCE) {
        config.override_with(
            key::ENABLE_IDEMPOTENCE,
            Value::Boolean(true),
            BY_TRANSACTIONAL_ID,
            Shows::After,
        );
    }
    if era == Era::DefaultNotApplied && idempotent == Some(false) && !config.is_set(key::ENABLE_IDEMPOTENCE) {
        config.default_differs(
            key::ENABLE_IDEMPOTENCE,
            Value::Boolean(false),
            "default true, not applied by 3.0.0 and 3.1.0 (KAFKA-13598); the start-up log says true",
        );
    }
    client_id(config);
    instances(config);
    delivery_timeout(config);
    config.bootstrap();
    in_flight(config, era, idempotent);
    config.channel();
    idempotent
}

/// `ProducerConfig`, 4.1.0 (KIP-939): the flag forbids the timeout, whatever its value.
fn two_phase_commit(config: &mut Resolution<'_>) {
    if config.flag(key::TRANSACTION_TWO_PHASE_COMMIT_ENABLE) == Some(true) {
        if config.is_set(key::TRANSACTION_TIMEOUT_MS) {
            let with = [key::TRANSACTION_TWO_PHASE_COMMIT_ENABLE];
            config.refuse(
                Reason::TwoPhaseCommitForbidsTimeout,
                key::TRANSACTION_TIMEOUT_MS,
                &with,
                Impact::CONFIG,
            );
        }
        config.remark(
            key::TRANSACTION_TWO_PHASE_COMMIT_ENABLE,
            "the released clients never send it; transactions still expire",
        );
    }
}

/// What the constructor makes before it looks at timeouts and addresses.
fn instances(config: &mut Resolution<'_>) {
    reporters(config);
    config.instantiate(key::PARTITIONER_CLASS, ClassKind::Partitioner);
    serializers(config);
    config.instantiate_all(key::INTERCEPTOR_CLASSES, ClassKind::Interceptor);
    compression(config);
}

fn reporters(config: &mut Resolution<'_>) {
    config.reporters(Some(Impact::bare("NullPointerException")));
}

fn serializers(config: &mut Resolution<'_>) {
    config.instantiate(key::KEY_SERIALIZER, ClassKind::Serializer);
    config.instantiate(key::VALUE_SERIALIZER, ClassKind::Serializer);
}

/// `CompressionType.forName`, up to 3.2.3 the only check of compression.type.
fn compression(config: &mut Resolution<'_>) {
    if config.version >= release!("3.3.0") {
        return;
    }
    let Some(name) = config.text(key::COMPRESSION_TYPE) else { return };
    let known = ["none", "gzip", "snappy", "lz4"].contains(&name)
        || (name == "zstd" && config.version >= release!("2.1.0"));
    if !known {
        config.refuse(
            Reason::NotInEnum,
            key::COMPRESSION_TYPE,
            &[],
            Impact::wrapped("IllegalArgumentException"),
        );
    }
}

/// `KafkaProducer.configureDeliveryTimeout`, 2.1.0 (KIP-91).
fn delivery_timeout(config: &mut Resolution<'_>) {
    let max = i64::from(i32::MAX);
    let clamps = config.version >= release!("2.2.1");
    if clamps && config.integer(key::LINGER_MS).is_some_and(|linger| linger > max) {
        config.override_with(
            key::LINGER_MS,
            Value::Number(max),
            "the producer stores it as an int",
            Shows::Before,
        );
    }
    config.default_depends_on(key::DELIVERY_TIMEOUT_MS, &[key::LINGER_MS, key::REQUEST_TIMEOUT_MS]);
    let (Some(delivery), Some(linger), Some(request)) = (
        config.integer(key::DELIVERY_TIMEOUT_MS),
        config.integer(key::LINGER_MS),
        config.integer(key::REQUEST_TIMEOUT_MS),
    ) else {
        return;
    };
    let sum = if clamps { (linger + request).min(max) } else { i64::from(wrap_to_int(linger + request)) };
    if delivery >= sum {
        return;
    }
    if config.is_set(key::DELIVERY_TIMEOUT_MS) {
        let with = [key::LINGER_MS, key::REQUEST_TIMEOUT_MS];
        let throws = Impact::wrapped("ConfigException");
        config.refuse(Reason::DeliveryBelowLingerPlusRequest, key::DELIVERY_TIMEOUT_MS, &with, throws);
    } else {
        config.override_with(
            key::DELIVERY_TIMEOUT_MS,
            Value::Number(sum),
            "raised to linger.ms + request.timeout.ms; the start-up log shows the default",
            Shows::Before,
        );
    }
}

/// The sum of two ints in Java, which 2.1.0 to 2.2.0 let overflow.
#[allow(clippy::cast_possible_truncation, reason = "that is what the client does")]
const fn wrap_to_int(sum: i64) -> i32 {
    sum as i32
}

/// 4.4.0: `partitioner.rack.aware` needs a rack, and incremental buffers take no compression.
fn rack_and_buffer(config: &mut Resolution<'_>) {
    let throws = Impact::wrapped("ConfigException");
    let rack_is_blank = config.text(key::CLIENT_RACK).is_some_and(|rack| java_trim(rack).is_empty());
    if config.flag(key::PARTITIONER_RACK_AWARE) == Some(true) && rack_is_blank {
        config.refuse(Reason::RackAwareNeedsRack, key::CLIENT_RACK, &[key::PARTITIONER_RACK_AWARE], throws);
    }
    let strategy = config.text(key::BUFFER_MEMORY_ALLOCATION_STRATEGY);
    if !strategy.is_some_and(|strategy| equals_ignoring_case(strategy, "incremental")) {
        return;
    }
    if config.is_unknown(key::BATCH_SIZE) {
        config.depends_on(key::BUFFER_MEMORY_ALLOCATION_STRATEGY, &[key::BATCH_SIZE]);
    } else if config.integer(key::BATCH_SIZE).is_some_and(|size| size < 16_384) {
        config.override_with(
            key::BUFFER_MEMORY_ALLOCATION_STRATEGY,
            Value::Text(Cow::Borrowed("full")),
            "batch.size is below 16384, so the producer allocates whole batches",
            Shows::Before,
        );
    } else if config.text(key::COMPRESSION_TYPE).is_some_and(|name| name != "none") {
        let with = [key::BUFFER_MEMORY_ALLOCATION_STRATEGY];
        config.refuse(Reason::IncrementalBufferForbidsCompression, key::COMPRESSION_TYPE, &with, throws);
    }
}

/// From 3.3.2 (`RecordAccumulator`) a batch has at least one byte.
fn batch_size(config: &mut Resolution<'_>) {
    if config.version >= release!("3.3.2") && config.integer(key::BATCH_SIZE) == Some(0) {
        config.override_with(
            key::BATCH_SIZE,
            Value::Number(1),
            "the accumulator uses at least 1",
            Shows::Before,
        );
    }
}

/// 0.9 and 0.10: the timeouts of the producer before (`KafkaProducer`, 0.9.0.0).
fn old_timeouts(config: &mut Resolution<'_>) {
    if config.is_set(key::TIMEOUT_MS) {
        let value = config.value(key::TIMEOUT_MS).clone();
        config.override_with(key::REQUEST_TIMEOUT_MS, value, "overridden by timeout.ms", Shows::Before);
    }
    if config.flag(key::BLOCK_ON_BUFFER_FULL) == Some(true) {
        config.override_with(
            key::MAX_BLOCK_MS,
            Value::Number(i64::MAX),
            "block.on.buffer.full=true blocks indefinitely",
            Shows::Before,
        );
    } else if config.is_set(key::METADATA_FETCH_TIMEOUT_MS) {
        let value = config.value(key::METADATA_FETCH_TIMEOUT_MS).clone();
        config.override_with(
            key::MAX_BLOCK_MS,
            value,
            "overridden by metadata.fetch.timeout.ms",
            Shows::Before,
        );
    }
    config.depends_on(key::MAX_BLOCK_MS, &[key::BLOCK_ON_BUFFER_FULL]);
}

/// A client id that is generated: `producer-N`, from 2.4.0 `producer-<transactional.id>`.
fn client_id(config: &mut Resolution<'_>) {
    let absent = match config.written_text(key::CLIENT_ID) {
        None => true,
        Some(text) => config.version < release!("2.5.0") && java_trim(text).is_empty(),
    };
    if !absent {
        return;
    }
    let shows = if config.version < release!("2.5.0") { Shows::Before } else { Shows::After };
    let id = match config.known(key::TRANSACTIONAL_ID) {
        None if config.is_set(key::TRANSACTIONAL_ID) => Value::Unknown,
        // 2.4 takes the text before it is trimmed.
        Some(Value::Text(id)) if releases!("2.4.0".."2.5.0").contains(config.version) => Value::Text(
            format!("producer-{}", config.written_text(key::TRANSACTIONAL_ID).unwrap_or(id)).into(),
        ),
        Some(Value::Text(id)) if config.version >= release!("2.4.0") => {
            Value::Text(format!("producer-{id}").into())
        }
        _ => Value::Text(Cow::Borrowed("producer-N")),
    };
    config.override_with(key::CLIENT_ID, id, "generated because it is not set", shows);
}

/// `acks` as the number that goes over the wire.
fn acks_as_number(config: &mut Resolution<'_>) {
    if config.text(key::ACKS) == Some("all") {
        config.canonical(key::ACKS, Value::Text(Cow::Borrowed("-1")));
    }
}

fn guarantees(config: &mut Resolution<'_>, idempotent: Option<bool>) {
    let never_retries = config.integer(key::RETRIES).map(|retries| retries == 0);
    let in_flight = config.integer(key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION);
    // Before 0.10.0.0 one request in flight does not keep the order (KAFKA-3197).
    let one_at_a_time = in_flight.map(|in_flight| in_flight == 1 && config.version >= release!("0.10.0.0"));
    config.guarantees =
        Guarantees::of_producer(idempotent, never_retries, one_at_a_time, config.text(key::ACKS));
    if config.is_set(key::TRANSACTIONAL_ID) {
        config.guarantees.transactional = idempotent;
    }
}
