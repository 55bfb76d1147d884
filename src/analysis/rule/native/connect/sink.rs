//! Checks the topics of a sink and its dead letter queue.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            definition::{Argument, FileRule, Variant},
            file_context::FileContext,
            input::RuleInput,
        },
    },
    input::client::ClientEntry,
};

/// Checks that a sink sets exactly one of `topics` and `topics.regex` (`SinkConnectorConfig.validate`,
/// 1.1.0).
pub(in crate::analysis::rule) fn check_sink_topics(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let Some(class) = non_blank_entry(file, "connector.class") else { return };
    // A line with a syntax problem may be the missing setting.
    let is_fully_read =
        || file.client.problems(&|_| false).is_empty() && !file.client.has_external_settings();
    let is_sink = is_connector_kind(class, "Sink");

    match (non_blank_entry(file, "topics"), non_blank_entry(file, "topics.regex")) {
        (Some(_), Some(pattern)) => {
            cx.report_at(FileRule::SinkTopicsUnclear, pattern).variant(Variant::Both);
        }
        // The worker accepts a pattern here, but the consumers of the tasks do not.
        (Some(topics), None) if is_sink && topics.literal().is_some_and(|names| names.contains('*')) => {
            cx.report_at(FileRule::SinkTopicsUnclear, topics)
                .grade(Severity::Error, Outcome::FailsLater)
                .variant(Variant::Pattern);
        }
        // An empty `topics` is there to be filled in.
        (None, None) if is_sink && (cx.options.complete || !file.has("topics")) && is_fully_read() => {
            cx.report_at(FileRule::SinkTopicsUnclear, class).variant(Variant::Neither);
        }
        _ => {}
    }
}

/// Reports a dead letter queue that is never used. Only a sink that tolerates errors writes to one
/// (`RetryWithToleranceOperator`, 2.0.0).
pub(in crate::analysis::rule) fn check_dead_letter_queue(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let Some(class) = non_blank_entry(file, "connector.class") else { return };
    let Some(queue) = non_blank_entry(file, "errors.deadletterqueue.topic.name") else { return };
    let is_source = is_connector_kind(class, "Source")
        || class.trimmed_marked_value().starts_with("io.debezium.connector.");

    if is_source && !is_connector_kind(class, "Sink") && non_blank_entry(file, "topics").is_none() {
        cx.report_at(FileRule::DeadLettersWithoutUse, queue).variant(Variant::Source);
    } else if !file.get("errors.tolerance").is_some_and(|entry| entry.may_equal("all")) {
        cx.report_at(FileRule::DeadLettersWithoutUse, queue)
            .variant(Variant::Sink)
            .arg(Argument::Meant, "errors.tolerance=all");
    }
}

fn non_blank_entry<'a>(file: &RuleInput<'a>, key: &str) -> Option<ClientEntry<'a>> {
    file.get(key).filter(|entry| !entry.trimmed_marked_value().is_empty())
}

/// Whether a connector's class name ends with `kind` (`Sink` or `Source`), ignoring a `Connector` suffix.
fn is_connector_kind(class: ClientEntry<'_>, kind: &str) -> bool {
    let name = class.trimmed_marked_value();
    name.strip_suffix("Connector").unwrap_or(name).ends_with(kind)
}
