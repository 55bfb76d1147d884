//! Runs the client rules on the clients that Streams, Connect and MirrorMaker 2 create.

use super::{
    certainty::DEFAULT_IDEMPOTENCE_RULES,
    client_context::{ClientContext, ClientState},
    collector::Collector,
    definition::{MessagePiece, Rule, RuleSet, rule},
    evaluate::evaluate,
    facts::BrokerFacts,
    input::RuleInput,
    options::Options,
    refusal::{report_refusal, reportable_refusals},
};
use crate::{
    analysis::finding::{Finding, Outcome, Severity},
    base::version::{VersionSet, releases},
    kafka::{KeyId, Role, java_trim},
    model::effective::Effective,
    model::framework::{FrameworkClient, FrameworkInstance},
};

/// Checks every client that a file's framework creates.
pub(super) fn check_inner_clients(
    file: &RuleInput<'_>,
    releases: VersionSet,
    options: &Options,
    findings: &mut Collector,
) {
    let topic_overrides =
        if file.role == Role::Connector { options.facts.with_topic_overrides(file.client) } else { None };
    let facts = topic_overrides.as_ref().unwrap_or(&options.facts);

    for framework in &file.frameworks {
        for version in releases.iter().rev() {
            let Some(resolved) = framework.instantiate(version, options.complete) else { continue };
            for client in &resolved.clients {
                check_inner_client(file, &resolved, client, facts, options, findings);
            }
        }
    }
}

/// Returns the start-up failures of a connector's clients that occur only in combination with its worker's
/// settings.
pub(super) fn check_with_worker(
    connector: &RuleInput<'_>,
    worker: &RuleInput<'_>,
    releases: VersionSet,
    options: &Options,
) -> Vec<Finding> {
    let (Some(connector_config), Some(worker_config)) =
        (connector.frameworks.first(), worker.frameworks.first())
    else {
        return Vec::new();
    };

    // An override that the worker rejects never reaches a client, and has its own rule.
    let policy = worker.client.last("connector.client.config.override.policy");
    let releases = match policy.map(|policy| java_trim(policy.marked_value())) {
        Some("All") => releases,
        None => releases.intersection(releases!("3.0.0"..)),
        Some(_) => return Vec::new(),
    };
    if connector_config.client_entries().next().is_none() {
        return Vec::new();
    }

    let joined = connector_config.on_worker(worker_config);
    let mut findings = Collector::default();
    for version in releases.iter().rev() {
        let (Some(alone), Some(resolved)) = (
            connector_config.instantiate(version, options.complete),
            joined.instantiate(version, options.complete),
        ) else {
            continue;
        };

        let is_created =
            |client: &&FrameworkClient<'_>| alone.clients.iter().any(|created| created.name == client.name);
        for client in resolved.clients.iter().filter(is_created) {
            check_inner_client(connector, &resolved, client, &options.facts, options, &mut findings);
        }
    }
    let mut findings = findings.finish(connector.client);

    let mut without_worker = Collector::default();
    check_inner_clients(connector, releases, options, &mut without_worker);
    let without_worker = without_worker.finish(connector.client);

    // For anything less than a failure, the worker's setting may be the cause.
    findings
        .retain(|finding| finding.severity == Severity::Error && finding.outcome == Outcome::RefusesToStart);
    findings.retain(|finding| {
        !without_worker.iter().any(|other| (other.rule, &other.at) == (finding.rule, &finding.at))
    });
    findings
}

fn check_inner_client(
    file: &RuleInput<'_>,
    resolved: &FrameworkInstance<'_>,
    client: &FrameworkClient<'_>,
    facts: &BrokerFacts,
    options: &Options,
    findings: &mut Collector,
) {
    let mut triggered = RuleSet::NONE;
    for key in client.settings.iter().filter_map(|setting| KeyId::named(setting.key)) {
        triggered.add_triggered(key);
    }
    // Streams leaves idempotence to the producer's default. Later releases of Connect turn it off on purpose.
    if file.role == Role::Streams {
        triggered.add(DEFAULT_IDEMPOTENCE_RULES.into_iter().filter_map(rule).collect());
    }

    let Some(mut effective) = resolved.resolve_in_isolation(client) else { return };
    let is_member = effective.role == Role::ConnectWorker;
    if is_member {
        // A worker joins its group as a consumer does.
        effective.role = Role::Consumer;
    }
    let cx = ClientContext {
        own: ClientState { file, effective: &effective },
        other: None,
        inner: Some(client),
        facts,
    };

    let rules = triggered.and(options.rules);
    // The task's own producer receives the same settings, and reads those that this one ignores.
    let reads_less = client.name == "dead-letter-producer"
        && resolved.clients.iter().any(|client| client.name == "task-producer");
    let is_enabled = |rule: &&'static Rule| {
        rule.applies_to(effective.role, effective.version)
            && options.is_enabled(rule)
            && !(reads_less && rule.outcome == Outcome::Ignored)
    };
    for rule in rules.iter().filter(is_enabled) {
        if !is_member || has_all_message_keys(rule, &effective) {
            evaluate(rule, &cx, findings);
        }
    }

    // A value that the framework rejects never reaches the client, so it causes nothing else.
    let arrives = |key: &KeyId| client.refusals.iter().all(|refusal| refusal.key != Some(*key));
    let is_complete = !client.is_late || !allows_connector_overrides(file);
    // Start-up failures of the framework itself have separate rules.
    let refusals =
        reportable_refusals(&effective.refusals).filter(|refusal| !resolved.refusals.contains(refusal));
    for refusal in refusals.filter(|refusal| refusal.with.iter().all(arrives)) {
        if refusal.certain || is_complete {
            report_refusal(refusal, &cx, options, findings);
        }
    }
}

/// Whether a worker lets connectors override client settings, such as credentials.
fn allows_connector_overrides(file: &RuleInput<'_>) -> bool {
    let policy = file.client.last("connector.client.config.override.policy");
    file.role == Role::ConnectWorker
        && policy.is_some_and(|policy| java_trim(policy.marked_value()) != "None")
}

/// Whether a client supports every key that a rule's message refers to. A Connect worker's group membership
/// client supports only a few.
fn has_all_message_keys(rule: &Rule, effective: &Effective<'_>) -> bool {
    rule.texts.message.templates().flatten().all(|piece| match piece {
        MessagePiece::Value(key) => key.key().is_none_or(|key| effective.setting(key).is_some()),
        MessagePiece::Written(key) => effective.setting(*key).is_some(),
        MessagePiece::Text(_)
        | MessagePiece::Argument(_)
        | MessagePiece::OptOut
        | MessagePiece::Removal(_) => true,
    })
}
