//! The conditions for exactly-once delivery that go beyond one setting: commits, replicas and brokers.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            client_context::ClientContext,
            completeness::Completeness,
            definition::{Argument, FileRule, KeyRef, Variant},
            facts::LOG_REPLICAS,
            file_context::FileContext,
            message::display_key,
            report::ClientProblem,
        },
    },
    base::version::{Family, Version, release},
    input::{
        client::{Client, ClientEntry, LateCommit},
        document::Host,
    },
    kafka::{Role, Value, family::property, java_trim, key},
};

pub(super) const LOG_MIN_ISR: &str = "transaction.state.log.min.isr";

/// The first release whose brokers never require more in-sync replicas than a partition has (KIP-966).
pub(super) const MIN_ISR_CAPPED_SINCE: Version = release!("3.7.0");

/// Reports a consumer that commits offsets on a timer, or will do so once code sets its `group.id`.
pub(super) fn check_auto_commit(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let client = cx.own.effective;
    let setting = client.setting(key::ENABLE_AUTO_COMMIT)?;
    let awaits_group = setting.by.is_none()
        && cx.own.file.completeness != Completeness::Complete
        && !cx.own.file.client.layered().is_some_and(|client| client.code.has_all_keys)
        && cx.inner.is_none();
    let commits = client.guarantees.auto_commit.unwrap_or(setting.value == Value::Boolean(true));
    // If the application stores offsets itself, librdkafka only commits processed records.
    let stores =
        client.value(property::ENABLE_AUTO_OFFSET_STORE).is_none_or(|stores| *stores == Value::Boolean(true));
    ((commits || awaits_group) && stores).then(|| {
        let problem = ClientProblem::new([key::ENABLE_AUTO_COMMIT, key::ISOLATION_LEVEL]);
        if commits { problem } else { problem.variant(Variant::NoGroup) }
    })
}

/// Reports a consumer whose code commits offsets, although auto-commit can come first.
pub(super) fn check_late_commit(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let client = cx.own.file.client.layered()?;
    let effective = cx.own.effective;
    let LateCommit { at, variant, shows_loss } = client.commits.late.as_ref()?;
    let setting = effective.setting(key::ENABLE_AUTO_COMMIT)?;
    if !effective.guarantees.auto_commit? || client.may_load(setting.definition.key.name()) {
        return None;
    }
    if client.library.family() == Family::Librdkafka {
        let store = property::ENABLE_AUTO_OFFSET_STORE;
        if !effective.value(store)?.as_bool()? || client.may_load(store.name()) {
            return None;
        }
        // An interval of 0 stops the timer.
        if cx.number(property::AUTO_COMMIT_INTERVAL_MS)? == 0 {
            return None;
        }
    }
    let is_deliberate = client.library.family() == Family::Java && setting.entry().is_some() && !shows_loss;
    Some(
        ClientProblem::new([key::ENABLE_AUTO_COMMIT])
            .variant(Variant::named(variant)?)
            .grade_if(is_deliberate, Severity::Info, Outcome::WeakerGuarantee)
            .arg(Argument::Path, format!("{}:{}", at.source.file_name().escape_debug(), at.line())),
    )
}

/// Reports a constant `transactional.id` in a workload that has several replicas.
pub(super) fn check_shared_id(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let client = cx.own.file.client;
    let replicas = client.layered()?.deployment.replicas.filter(|replicas| *replicas > 1)?;
    let (_, entry) = cx.entry(KeyRef::Own(key::TRANSACTIONAL_ID))?;
    let mut unread = client.layered()?.overriding_layers(entry.key).flat_map(|layer| &layer.open);
    let may_vary = unread.any(|source| !source.is_outside)
        || entry.literal().is_none()
        || entry.raw_value().contains(['$', '{']);
    // Before 3.0, spring-kafka's listener containers append the input partition and need a common prefix.
    let is_per_partition = client.host() == Some(Host::Spring)
        && cx.own.effective.version < release!("3.3.0")
        && !client.layered()?.code.serves_no_listener;
    (!may_vary && !is_per_partition && !entry.trimmed_marked_value().is_empty()).then(|| {
        ClientProblem::new([key::TRANSACTIONAL_ID])
            .variant(Variant::Replicas)
            .arg(Argument::Key, display_key(entry.raw_key()))
            .arg(Argument::Limit, replicas)
    })
}

/// Reports a transactional client whose brokers cannot create the transaction log, or cannot write to it.
pub(super) fn check_transaction_log(cx: &mut FileContext<'_>) {
    let client = cx.file.client;
    let facts = &cx.options.facts;
    let Some(replicas) = facts.value(LOG_REPLICAS).and_then(|value| value.as_number()) else { return };
    let Some(entry) = entry_enabling_transactions(client, cx.file.role) else { return };
    let brokers = facts.count.and_then(|count| i64::try_from(count).ok()).unwrap_or(0);
    let min_isr = facts.value(LOG_MIN_ISR).and_then(|value| value.as_number()).unwrap_or(0);
    // If a broker in the same file sets the replication factor, that line has its own finding.
    let (variant, limit) = if (1..replicas).contains(&brokers) {
        (Variant::Default, brokers)
    } else if client.brokers().is_empty()
        && replicas < min_isr
        && facts.version.is_some_and(|broker| broker < MIN_ISR_CAPPED_SINCE)
    {
        (Variant::InSync, min_isr)
    } else {
        return;
    };
    cx.report_at(FileRule::TransactionLogUnavailable, entry)
        .variant(variant)
        .arg(Argument::Given, replicas)
        .arg(Argument::Limit, limit);
}

fn entry_enabling_transactions(client: &Client, role: Role) -> Option<ClientEntry<'_>> {
    let (key, prefix) = match role {
        Role::Streams => ("processing.guarantee", "exactly_once"),
        Role::ConnectWorker => ("exactly.once.source.support", "enabled"),
        _ => (key::TRANSACTIONAL_ID.name(), ""),
    };
    client
        .last(key)
        .filter(|entry| !entry.has_empty_value() && entry.trimmed_marked_value().starts_with(prefix))
}

/// Reports an idempotent producer whose brokers store records in a format without producer ids.
pub(super) fn check_message_format(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let fact = |key: &str| cx.facts.settings.get(key).map(|fact| java_trim(&fact.value));
    let starts = |text: &str, prefixes: &[&str]| prefixes.iter().any(|prefix| text.starts_with(prefix));
    let format =
        fact("log.message.format.version").filter(|format| starts(format, &["0.8", "0.9", "0.10"]))?;
    // Brokers ignore the format once their protocol version is 3.0 or later (KIP-724).
    let has_old_protocol =
        fact("inter.broker.protocol.version").is_some_and(|text| starts(text, &["0.", "1.", "2."]));
    let ignored_from = if has_old_protocol { release!("4.0.0") } else { release!("3.0.0") };
    let is_used = cx.facts.version.map_or(has_old_protocol, |broker| broker < ignored_from);
    (is_used && cx.own.effective.guarantees.idempotent == Some(true))
        .then(|| ClientProblem::new([key::ENABLE_IDEMPOTENCE]).arg(Argument::Given, display_key(format)))
}

/// Reports an exactly-once Streams application whose consumer still reads uncommitted records.
pub(super) fn check_streams_isolation(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let file = cx.own.file;
    let is_exactly_once =
        file.role == Role::Streams && entry_enabling_transactions(file.client, file.role).is_some();
    if !is_exactly_once {
        return None;
    }

    let raw_key = cx.key_name(KeyRef::Own(key::ISOLATION_LEVEL))?;
    Some(ClientProblem::new([key::ISOLATION_LEVEL]).arg(Argument::Key, display_key(raw_key)))
}
