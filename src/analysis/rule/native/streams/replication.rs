//! Compares the replication factor of an application's internal topics with their minimum of in-sync replicas.

use memchr::memmem;

use super::super::transactions::MIN_ISR_CAPPED_SINCE;
use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            definition::{Argument, FileRule, Variant},
            facts::BrokerFacts,
            file_context::FileContext,
            input::RuleInput,
        },
    },
    base::version::{Version, release},
    input::client::LayeredClient,
    kafka::{Role, key},
    model::{effective::Acknowledged, framework::FrameworkInstance},
};

const FACTOR: &str = "replication.factor";
const BROKER_MINIMUM: &str = "min.insync.replicas";
const TOPIC_MINIMUM: &str = "topic.min.insync.replicas";

/// Reports internal topics that have too few replicas for any write with `acks=all`.
pub(in crate::analysis::rule) fn check_internal_topics(
    cx: &mut FileContext<'_>,
    resolved: &FrameworkInstance<'_>,
    version: Version,
) {
    let file = cx.file;
    let facts = &cx.options.facts;
    if facts.version.is_some_and(|broker| broker >= MIN_ISR_CAPPED_SINCE) {
        return;
    }

    let (minimum_key, minimum) = match file.get(TOPIC_MINIMUM) {
        Some(entry) => (TOPIC_MINIMUM, entry.parse_long()),
        None => (BROKER_MINIMUM, facts.value(BROKER_MINIMUM).and_then(|value| value.as_number())),
    };
    let Some(minimum) = minimum else { return };
    let Some((variant, replicas)) = replication_factor(file, facts, version) else { return };
    if !(1..minimum).contains(&replicas) {
        return;
    }

    let producer = resolved.clients.iter().find(|client| client.role == Role::Producer);
    let Some(producer) = producer.and_then(|client| resolved.resolve_in_isolation(client)) else { return };
    if producer.guarantees.acknowledged_by != Some(Acknowledged::All) {
        return;
    }

    let acks_may_differ = || !producer.is_set(key::ACKS) && may_be_overridden(file, key::ACKS.name());
    let is_uncertain = facts.version.is_none() || may_be_overridden(file, TOPIC_MINIMUM) || acks_may_differ();
    let entry = [FACTOR, TOPIC_MINIMUM, "application.id"].into_iter().find_map(|key| file.get(key));
    cx.report_at(FileRule::StreamsReplicationBelowMinInsync, entry)
        .keys([FACTOR])
        .grade_if(is_uncertain, Severity::Info, Outcome::FailsLater)
        .variant(variant)
        .arg(Argument::Given, replicas)
        .arg(Argument::OtherKey, minimum_key)
        .arg(Argument::Limit, minimum);
}

/// Returns the message variant for the origin of the replication factor, and the factor, if it is known.
fn replication_factor(file: &RuleInput<'_>, facts: &BrokerFacts, version: Version) -> Option<(Variant, i64)> {
    let (variant, factor) = match file.get(FACTOR) {
        Some(entry) => (Variant::Written, entry.parse_long()?),
        None if factor_may_be_set_elsewhere(file) => return None,
        None => (Variant::Default, if version < release!("3.0.0") { 1 } else { -1 }),
    };
    if factor != -1 {
        return Some((variant, factor));
    }
    let of_brokers = match facts.settings.get("default.replication.factor") {
        Some(fact) => fact.value.trim().parse().ok()?,
        None => facts.whole_file.then_some(1)?,
    };
    Some((Variant::OfBrokers, of_brokers))
}

fn factor_may_be_set_elsewhere(file: &RuleInput<'_>) -> bool {
    // Spring Cloud Stream's binder passes on a property of its own.
    let mut sources = file.client.layered().into_iter().flat_map(LayeredClient::sources);
    let names = ["replicationFactor", "replication-factor"];
    may_be_overridden(file, FACTOR)
        || file.client.has_external_settings()
        || (!file.is_application() && !file.has_bootstrap_servers())
        || sources
            .any(|source| names.iter().any(|name| memmem::find(source.bytes(), name.as_bytes()).is_some()))
}

fn may_be_overridden(file: &RuleInput<'_>, key: &str) -> bool {
    file.client.layered().is_some_and(|client| client.may_override(key))
}
