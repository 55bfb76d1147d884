//! Streams: `StreamsConfig`, from 0.10.0.0.

use super::{
    File, Inner, keys,
    table::{Conditions, Framework, State},
};
use crate::{
    base::version::{Version, release},
    kafka::{Type, Value, java_trim, key},
    model::effective::{Reason, Refusal, Written, is_unknown},
};

const TRANSACTION_TIMEOUT: &str = "producer.transaction.timeout.ms";

/// What `processing.guarantee` asks for.
pub(super) fn state(file: &File<'_>, version: Version, complete: bool) -> State {
    let all = Conditions::AT_LEAST_ONCE.and(Conditions::EXACTLY_ONCE_V1).and(Conditions::EXACTLY_ONCE_V2);
    let text = file.last("processing.guarantee").map_or("", |written| java_trim(written.value));
    let is_known = keys::named(Framework::Streams, version, "processing.guarantee").is_some();
    let holds = match text {
        _ if !is_known => Conditions::AT_LEAST_ONCE,
        // Later releases reject it, so it is treated like any other invalid value.
        "exactly_once" if version < release!("4.0.0") => Conditions::EXACTLY_ONCE_V1,
        "exactly_once_beta" | "exactly_once_v2" => Conditions::EXACTLY_ONCE_V2,
        text if is_unknown(text, complete) => {
            return State { holds: Conditions::default(), is_open: all };
        }
        _ => Conditions::AT_LEAST_ONCE,
    };
    State { holds, is_open: Conditions::default() }
}

/// What `new StreamsConfig` looks at once every value is parsed.
pub(super) fn refusals(file: &File<'_>, version: Version, state: State, complete: bool) -> Vec<Refusal> {
    let checks = [
        metrics_push(file, version),
        tags(file, version, complete),
        static_members(file, version),
        commit_interval(file, version, state, complete),
    ];
    checks.into_iter().flatten().collect()
}

/// `StreamsConfig.verifyClientTelemetryConfigs`, 4.0.0: it casts what stands behind these prefixes, and a
/// file has texts.
fn metrics_push(file: &File<'_>, version: Version) -> Option<Refusal> {
    let names =
        ["main.consumer.enable.metrics.push", "consumer.enable.metrics.push", "admin.enable.metrics.push"];
    let is_written = version >= release!("4.0.0") && names.iter().any(|name| file.last(name).is_some());
    is_written.then(|| Refusal {
        exception: "ClassCastException",
        ..keys::refused(Reason::FrameworkValueRefused, key::ENABLE_METRICS_PUSH.name())
    })
}

/// `StreamsConfig.validateRackAwarenessConfiguration`, 3.2.0: each tag wants a value of its own.
fn tags(file: &File<'_>, version: Version, complete: bool) -> Option<Refusal> {
    let tags = file.last("rack.aware.assignment.tags").filter(|_| version >= release!("3.2.0"))?;
    let lacks = |tag: &str| !tag.is_empty() && file.last(&format!("client.tag.{tag}")).is_none();
    let is_refused = !is_unknown(tags.value, complete) && tags.value.split(',').map(java_trim).any(lacks);
    is_refused.then(|| keys::refused(Reason::FrameworkValueRefused, "rack.aware.assignment.tags"))
}

/// `StreamsConfig.verifyStreamsProtocolCompatibility`, 4.1.0 to 4.3.1: the protocol of Streams has no static
/// members.
fn static_members(file: &File<'_>, version: Version) -> Option<Refusal> {
    let protocol = file.last("group.protocol")?;
    let names = ["group.instance.id", "consumer.group.instance.id", "main.consumer.group.instance.id"];
    let is_refused = (release!("4.1.0")..release!("4.4.0")).contains(&version)
        && java_trim(protocol.value).eq_ignore_ascii_case("streams")
        && names.iter().any(|name| file.last(name).is_some());
    is_refused.then(|| keys::refused(Reason::FrameworkValueRefused, key::GROUP_PROTOCOL.name()))
}

/// `StreamsConfig.verifyEOSTransactionTimeoutCompatibility`, 3.0.0: it looks at the prefixed timeout only.
fn commit_interval(file: &File<'_>, version: Version, state: State, complete: bool) -> Option<Refusal> {
    let exactly_once = Conditions::EXACTLY_ONCE_V1.and(Conditions::EXACTLY_ONCE_V2);
    if version < release!("3.0.0") || state.meets(exactly_once) != Some(true) {
        return None;
    }
    let number = |name, kind, otherwise| {
        let Some(written) = file.last(name) else { return Some(otherwise) };
        Value::parse(kind, written.value).ok().and_then(|value| value.as_number())
    };
    let interval = number("commit.interval.ms", Type::Long, 100)?;
    let Some(timeout) = number(TRANSACTION_TIMEOUT, Type::Int, 10_000) else {
        let is_open =
            file.last(TRANSACTION_TIMEOUT).is_some_and(|written| is_unknown(written.value, complete));
        return (!is_open).then(|| keys::refused(Reason::FrameworkValueRefused, TRANSACTION_TIMEOUT));
    };
    (timeout < interval).then(|| Refusal {
        exception: "IllegalArgumentException",
        with: vec![key::TRANSACTION_TIMEOUT_MS],
        ..keys::refused(Reason::CommitIntervalAboveTransactionTimeout, "commit.interval.ms")
    })
}

/// What the getter of the main consumer's settings changes and refuses.
pub(super) fn finish<'f>(file: &'f File<'_>, client: &mut Inner<'f>, version: Version, complete: bool) {
    if client.name != "main-consumer" {
        return;
    }
    client.refusals.extend(segment_size(file, version, complete));
    // Each thread of the application is a member of its own.
    if version >= release!("2.3.0")
        && let Some(id) =
            client.settings.iter_mut().find(|setting| setting.key == key::GROUP_INSTANCE_ID.name())
        && let Some((_, text)) =
            id.by.entry().and_then(|entry| file.members.iter().find(|(of, _)| *of == entry))
    {
        id.value = text;
    }
}

/// `StreamsConfig.getMainConsumerConfigs`, 2.2.1: a segment holds a batch at least.
fn segment_size(file: &File<'_>, version: Version, complete: bool) -> Option<Refusal> {
    let segment = file.last("topic.segment.bytes").filter(|_| version >= release!("2.2.1"))?;
    let batch = file.last("producer.batch.size").or_else(|| file.last("batch.size"))?;
    if is_unknown(segment.value, complete) || is_unknown(batch.value, complete) {
        return None;
    }
    // It parses them untrimmed.
    let number = |written: &Written<'_>| written.value.parse::<i32>().ok();
    let exception = match (number(segment), number(batch)) {
        (Some(segment), Some(batch)) if segment >= batch => return None,
        (Some(_), Some(_)) => "IllegalArgumentException",
        _ => "NumberFormatException",
    };
    Some(Refusal { exception, ..keys::refused(Reason::FrameworkValueRefused, "topic.segment.bytes") })
}

/// `StreamsConfig.verifyMaxInFlightRequestPerConnection`, 2.0.0: of every client that is given the key. Up to
/// 2.0.1 it takes no text, from 2.1.0 numbers up to 5.
pub(super) fn in_flight(
    file: &File<'_>,
    written: Option<Written<'_>>,
    version: Version,
    state: State,
    complete: bool,
) -> Option<Refusal> {
    let exactly_once = Conditions::EXACTLY_ONCE_V1.and(Conditions::EXACTLY_ONCE_V2);
    let setting = written?;
    if file.framework != Framework::Streams
        || version < release!("2.0.0")
        || state.meets(exactly_once) != Some(true)
    {
        return None;
    }
    let number = Value::parse(Type::Int, setting.value).ok().and_then(|value| value.as_number());
    let refused =
        keys::refused(Reason::FrameworkValueRefused, key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION.name());
    if version < release!("2.1.0") {
        Some(Refusal { exception: "ClassCastException", ..refused })
    } else {
        number.map_or(!is_unknown(setting.value, complete), |number| number > 5).then_some(refused)
    }
}
