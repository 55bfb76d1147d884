//! Checks a connector against the worker that runs it.

use super::worker::OVERRIDE_POLICY;
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        input::RuleInput,
        message::display_keys,
        override_policy::{ALLOWLIST, policy_allows},
    },
    base::version::releases,
    input::client::ClientEntry,
    kafka::prefix::PrefixKind,
};

const SOURCE_SUPPORT: &str = "exactly.once.source.support";

/// Reports client overrides that the worker's `ConnectorClientConfigOverridePolicy` rejects. The policy
/// defaults to None up to 2.8.2, and to All from 3.0.0.
pub(in crate::analysis::rule) fn check_overrides_allowed(cx: &mut FileContext<'_>, worker: &RuleInput<'_>) {
    let policy = worker.get(OVERRIDE_POLICY).map(ClientEntry::trimmed_marked_value);
    let allowlist = worker.value_or(ALLOWLIST, "");
    let is_allowed = |key: &str| policy_allows(policy.unwrap_or("None"), allowlist, key);
    let rejected = cx.file.entries_where(|entry| {
        PrefixKind::Override.split(entry.key).is_some_and(|(_, key)| !is_allowed(key))
    });
    let keys: Vec<String> = rejected.iter().map(|entry| entry.key.to_owned()).collect();
    cx.report_all(FileRule::OverrideNotAllowed, &rejected)
        .only_on(if policy.is_none() { releases!("2.3.0"..="2.8.2") } else { releases!("2.3.0"..) })
        .variant(Variant::explicit_or_default(policy.is_some()))
        .arg(Argument::Keys, display_keys(&keys))
        .arg(Argument::Worker, policy.unwrap_or("None"));
}

/// Reports a connector that requires exactly-once on a worker that does not enable it
/// (`DistributedHerder.validateSourceConnectorConfig`, 3.3.0).
pub(in crate::analysis::rule) fn check_exactly_once_support(
    cx: &mut FileContext<'_>,
    worker: &RuleInput<'_>,
) {
    let Some(support) = worker.value_or(SOURCE_SUPPORT, "disabled") else { return };
    let Some(entry) = cx.file.get("exactly.once.support") else { return };
    if entry.equals_ignore_case("required") && !support.eq_ignore_ascii_case("enabled") {
        cx.report_at(FileRule::ExactlyOnceNotOffered, entry).arg(Argument::Worker, support);
    }
}

/// Reports a transaction interval above the transaction timeout. With the boundary `interval`, a transaction
/// stays open for the connector's interval, or else until the worker commits offsets
/// (`ExactlyOnceWorkerSourceTask`, 3.3.0).
pub(in crate::analysis::rule) fn check_transaction_interval(
    cx: &mut FileContext<'_>,
    worker: &RuleInput<'_>,
) {
    let Some(boundary) =
        cx.file.get("transaction.boundary").filter(|entry| entry.equals_ignore_case("interval"))
    else {
        return;
    };
    if !worker.get(SOURCE_SUPPORT).is_some_and(|entry| entry.equals_ignore_case("enabled")) {
        return;
    }

    let millis = |entry: Option<ClientEntry<'_>>| entry.map_or(Some(60_000), ClientEntry::parse_long);
    let connector_timeout = cx.file.get("producer.override.transaction.timeout.ms");
    let connector_interval = cx.file.get("transaction.boundary.interval.ms");
    if let Some(timeout) = millis(connector_timeout.or_else(|| worker.get("producer.transaction.timeout.ms")))
        && let Some(interval) = millis(connector_interval.or_else(|| worker.get("offset.flush.interval.ms")))
        && interval > timeout
    {
        cx.report_at(FileRule::TransactionBoundaryAboveTimeout, connector_interval.unwrap_or(boundary))
            .arg(Argument::Limit, timeout)
            .arg(Argument::Given, interval);
    }
}

/// Reports a sink whose consumers would join the workers' group, which `AbstractHerder` rejects.
pub(in crate::analysis::rule) fn check_sink_group(cx: &mut FileContext<'_>, worker: &RuleInput<'_>) {
    let file = cx.file;
    let Some(group) = worker.get("group.id").and_then(ClientEntry::literal) else { return };
    let clashing = match file.get("consumer.override.group.id") {
        Some(id) => Some(id).filter(|id| id.trimmed_marked_value() == group),
        None => file
            .known_entry("name")
            .filter(|name| group.strip_prefix("connect-") == Some(name.trimmed_marked_value())),
    };

    if let Some(entry) = clashing
        && (file.has("topics") || file.has("topics.regex"))
    {
        cx.report_at(FileRule::SinkInGroupOfWorker, entry).arg(Argument::Worker, group);
    }
}

/// Reports a source connector that creates topics with a `max.message.bytes` below the worker's
/// `producer.max.request.size`. If the connector overrides the request size, the producer rules check it
/// instead.
pub(in crate::analysis::rule) fn check_created_topic_size(cx: &mut FileContext<'_>, worker: &RuleInput<'_>) {
    if let Some(limit) = cx.file.get("topic.creation.default.max.message.bytes")
        && let Some(request) = worker.get("producer.max.request.size")
        && request.parse_long().zip(limit.parse_long()).is_some_and(|(request, limit)| request > limit)
        && worker.get("topic.creation.enable").is_none_or(|entry| entry.equals_ignore_case("true"))
        && !cx.file.has("producer.override.max.request.size")
    {
        cx.report_at(FileRule::CreatedTopicsBelowRequestSize, limit)
            .arg(Argument::Worker, request.trimmed_marked_value());
    }
}
