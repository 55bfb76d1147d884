//! Models the checks of Kafka Streams' `StreamsConfig`, from 0.10.0.0.

use super::{
    FrameworkClient, FrameworkConfig, keys,
    table::{ConditionState, Conditions, Framework},
};
use crate::{
    base::version::{Version, release},
    kafka::{Type, Value, java_trim, key},
    model::effective::{RawSetting, Reason, Refusal, is_unknown},
};

/// The default of `commit.interval.ms` with exactly-once.
pub(super) const EXACTLY_ONCE_COMMIT_INTERVAL_MS: i64 = 100;
const TRANSACTION_TIMEOUT: &str = "producer.transaction.timeout.ms";

/// Determines the processing mode that `processing.guarantee` selects.
pub(super) fn evaluate_conditions(
    file: &FrameworkConfig<'_>,
    version: Version,
    complete: bool,
) -> ConditionState {
    if keys::find(Framework::Streams, version, "processing.guarantee").is_none() {
        return ConditionState { met: Conditions::AT_LEAST_ONCE, unknown: Conditions::default() };
    }

    let every_mode =
        Conditions::AT_LEAST_ONCE.union(Conditions::EXACTLY_ONCE_V1).union(Conditions::EXACTLY_ONCE_V2);
    let text = file.last_setting("processing.guarantee").map_or("", |explicit| java_trim(explicit.value));
    let met = match text {
        // Later releases reject it, so it is treated like any other invalid value.
        "exactly_once" if version < release!("4.0.0") => Conditions::EXACTLY_ONCE_V1,
        "exactly_once_beta" | "exactly_once_v2" => Conditions::EXACTLY_ONCE_V2,
        text if is_unknown(text, complete) => {
            return ConditionState { met: Conditions::default(), unknown: every_mode };
        }
        _ => Conditions::AT_LEAST_ONCE,
    };
    ConditionState { met, unknown: Conditions::default() }
}

/// Runs the checks that the `StreamsConfig` constructor performs after parsing every value.
pub(super) fn validate(
    file: &FrameworkConfig<'_>,
    version: Version,
    state: ConditionState,
    complete: bool,
) -> Vec<Refusal> {
    let checks = [
        check_metrics_push(file, version),
        check_rack_tags(file, version, complete),
        check_static_membership(file, version),
        check_commit_interval(file, version, state, complete),
    ];
    checks.into_iter().flatten().collect()
}

/// Rejects a prefixed `enable.metrics.push`. `StreamsConfig.verifyClientTelemetryConfigs` (4.0.0) casts the
/// value, which fails for a string from a file.
fn check_metrics_push(file: &FrameworkConfig<'_>, version: Version) -> Option<Refusal> {
    let names =
        ["main.consumer.enable.metrics.push", "consumer.enable.metrics.push", "admin.enable.metrics.push"];
    let is_set = version >= release!("4.0.0") && names.iter().any(|name| file.last_setting(name).is_some());
    is_set.then(|| Refusal {
        exception: "ClassCastException",
        ..keys::config_error(Reason::FrameworkValueRefused, key::ENABLE_METRICS_PUSH.name())
    })
}

/// Checks that each rack-aware assignment tag has a value
/// (`StreamsConfig.validateRackAwarenessConfiguration`, 3.2.0).
fn check_rack_tags(file: &FrameworkConfig<'_>, version: Version, complete: bool) -> Option<Refusal> {
    if version < release!("3.2.0") {
        return None;
    }

    let tags = file.last_setting("rack.aware.assignment.tags")?;
    let lacks = |tag: &str| !tag.is_empty() && file.last_setting(&format!("client.tag.{tag}")).is_none();
    let is_invalid = !is_unknown(tags.value, complete) && tags.value.split(',').map(java_trim).any(lacks);
    is_invalid.then(|| keys::config_error(Reason::FrameworkValueRefused, "rack.aware.assignment.tags"))
}

/// Whether the application may use the Streams group protocol (KIP-1071, 4.1.0).
pub(super) fn may_use_own_protocol(file: &FrameworkConfig<'_>, version: Version, complete: bool) -> bool {
    let Some(protocol) = file.last_setting("group.protocol") else { return false };
    version >= release!("4.1.0")
        && (java_trim(protocol.value).eq_ignore_ascii_case("streams") || is_unknown(protocol.value, complete))
}

/// Rejects static membership with the Streams group protocol
/// (`StreamsConfig.verifyStreamsProtocolCompatibility`, 4.1.0 to 4.3.1).
fn check_static_membership(file: &FrameworkConfig<'_>, version: Version) -> Option<Refusal> {
    let protocol = file.last_setting("group.protocol")?;
    let names = ["group.instance.id", "consumer.group.instance.id", "main.consumer.group.instance.id"];
    let is_invalid = (release!("4.1.0")..release!("4.4.0")).contains(&version)
        && java_trim(protocol.value).eq_ignore_ascii_case("streams")
        && names.iter().any(|name| file.last_setting(name).is_some());
    is_invalid.then(|| keys::config_error(Reason::FrameworkValueRefused, key::GROUP_PROTOCOL.name()))
}

/// Checks that the commit interval does not exceed the transaction timeout.
/// `StreamsConfig.verifyEOSTransactionTimeoutCompatibility` (3.0.0) reads only the prefixed timeout.
fn check_commit_interval(
    file: &FrameworkConfig<'_>,
    version: Version,
    state: ConditionState,
    complete: bool,
) -> Option<Refusal> {
    let exactly_once = Conditions::EXACTLY_ONCE_V1.union(Conditions::EXACTLY_ONCE_V2);
    if version < release!("3.0.0") || state.meets(exactly_once) != Some(true) {
        return None;
    }

    let number = |name, kind, default| {
        let Some(explicit) = file.last_setting(name) else { return Some(default) };
        Value::parse(kind, explicit.value).ok().and_then(|value| value.as_number())
    };
    let interval = number("commit.interval.ms", Type::Long, EXACTLY_ONCE_COMMIT_INTERVAL_MS)?;
    let Some(timeout) = number(TRANSACTION_TIMEOUT, Type::Int, 10_000) else {
        let is_placeholder = file
            .last_setting(TRANSACTION_TIMEOUT)
            .is_some_and(|explicit| is_unknown(explicit.value, complete));
        return (!is_placeholder)
            .then(|| keys::config_error(Reason::FrameworkValueRefused, TRANSACTION_TIMEOUT));
    };

    (timeout < interval).then(|| Refusal {
        exception: "IllegalArgumentException",
        with: vec![key::TRANSACTION_TIMEOUT_MS],
        ..keys::config_error(Reason::CommitIntervalAboveTransactionTimeout, "commit.interval.ms")
    })
}

/// Applies the changes and checks that Streams makes when it builds the main consumer's settings.
pub(super) fn finalize_main_consumer<'f>(
    file: &'f FrameworkConfig<'_>,
    client: &mut FrameworkClient<'f>,
    version: Version,
    complete: bool,
) {
    if client.name != "main-consumer" {
        return;
    }
    client.refusals.extend(check_segment_size(file, version, complete));
    // Each stream thread is a separate group member.
    if version >= release!("2.3.0")
        && let Some(id) =
            client.settings.iter_mut().find(|setting| setting.key == key::GROUP_INSTANCE_ID.name())
        && let Some((_, text)) =
            id.by.entry().and_then(|entry| file.instance_ids.iter().find(|(of, _)| *of == entry))
    {
        id.value = text;
    }
}

/// Checks that a log segment is at least as large as a producer batch
/// (`StreamsConfig.getMainConsumerConfigs`, 2.2.1).
fn check_segment_size(file: &FrameworkConfig<'_>, version: Version, complete: bool) -> Option<Refusal> {
    if version < release!("2.2.1") {
        return None;
    }

    let segment = file.last_setting("topic.segment.bytes")?;
    let batch = file.last_setting("producer.batch.size").or_else(|| file.last_setting("batch.size"))?;
    if is_unknown(segment.value, complete) || is_unknown(batch.value, complete) {
        return None;
    }

    // Streams parses these values without trimming them.
    let number = |explicit: &RawSetting<'_>| explicit.value.parse::<i32>().ok();
    let exception = match (number(segment), number(batch)) {
        (Some(segment), Some(batch)) if segment >= batch => return None,
        (Some(_), Some(_)) => "IllegalArgumentException",
        _ => "NumberFormatException",
    };
    Some(Refusal { exception, ..keys::config_error(Reason::FrameworkValueRefused, "topic.segment.bytes") })
}

/// Checks the in-flight limit under exactly-once, for each client that receives the key
/// (`StreamsConfig.verifyMaxInFlightRequestPerConnection`, 2.0.0). Up to 2.0.1 any string fails; from 2.1.0
/// numbers up to 5 are accepted.
pub(super) fn check_in_flight(
    file: &FrameworkConfig<'_>,
    explicit: Option<RawSetting<'_>>,
    version: Version,
    state: ConditionState,
    complete: bool,
) -> Option<Refusal> {
    let exactly_once = Conditions::EXACTLY_ONCE_V1.union(Conditions::EXACTLY_ONCE_V2);
    let setting = explicit?;
    if file.framework != Framework::Streams
        || version < release!("2.0.0")
        || state.meets(exactly_once) != Some(true)
    {
        return None;
    }

    let number = Value::parse(Type::Int, setting.value).ok().and_then(|value| value.as_number());
    let refusal =
        keys::config_error(Reason::FrameworkValueRefused, key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION.name());
    if version < release!("2.1.0") {
        Some(Refusal { exception: "ClassCastException", ..refusal })
    } else {
        number.map_or(!is_unknown(setting.value, complete), |number| number > 5).then_some(refusal)
    }
}
