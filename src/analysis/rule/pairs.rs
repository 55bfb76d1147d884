//! Runs the rules that compare two clients, such as a consumer and a transactional producer.

use super::{
    client_context::{ClientContext, ClientState},
    collector::Collector,
    completeness::Completeness,
    definition::{KeyRef, Predicate, Rule},
    evaluate::evaluate,
    input::RuleInput,
    options::Options,
    policy,
};
use crate::{
    analysis::finding::Finding,
    base::version::VersionSet,
    kafka::{Role, java_trim, key},
    model::effective::is_placeholder,
};

/// A rule that compares two clients, with the role of the partner client.
type PairRule = (&'static Rule, Role);

/// One side of a comparison: a file or part, and the releases to check it against.
type PairSide<'s, 'a> = (&'s RuleInput<'a>, VersionSet);

/// Compares the clients that share one file.
pub(super) fn check_shared_file(
    input: &RuleInput<'_>,
    options: &Options,
    releases: VersionSet,
    findings: &mut Collector,
) {
    if input.views.len() > 1 && !input.is_undecided {
        for rule in pair_rules(options) {
            check_pair(rule, (input, releases), (input, releases), options, findings);
        }
    }
}

/// Runs the pair rules on a group of related clients. Each rule reports a client only for the first partner
/// that triggers it.
pub(super) fn check_clients(inputs: &[RuleInput<'_>], options: &Options) -> Vec<Finding> {
    let mut findings = Vec::new();
    for pair_rule @ (rule, _) in pair_rules(options) {
        let partners: Vec<_> = inputs.iter().filter(|other| may_trigger(rule, other)).collect();
        for subject in inputs.iter().filter(|subject| !subject.is_undecided) {
            let others = partners.iter().filter(|other| {
                !std::ptr::eq(subject, **other) && !are_on_different_clusters(subject, other)
            });

            for other in others {
                let mut collector = Collector::default();
                check_pair(
                    pair_rule,
                    (subject, subject.releases),
                    (other, other.releases),
                    options,
                    &mut collector,
                );
                let of_pair =
                    policy::apply_to_pair(collector.finish(subject.client), subject, other, options);
                if !of_pair.is_empty() {
                    findings.extend(of_pair);
                    break;
                }
            }
        }
    }
    findings
}

fn pair_rules(options: &Options) -> impl Iterator<Item = PairRule> {
    options.rules.iter().filter(|rule| options.is_enabled(rule)).filter_map(|rule| {
        let role = |key: &KeyRef| if let KeyRef::Of(role, _) = key { Some(*role) } else { None };
        let required = if let Predicate::Require(key, _) = &rule.predicate { role(key) } else { None };
        Some((rule, rule.when.iter().find_map(|(key, _)| role(key)).or(required)?))
    })
}

/// Whether `other` sets the keys that a rule requires of the partner client. This cheap test avoids resolving
/// every pair.
fn may_trigger(rule: &Rule, other: &RuleInput<'_>) -> bool {
    rule.when.iter().all(|(key, test)| match key {
        KeyRef::Of(_, key) if test.written == Some(true) => {
            other.sets_key(*key)
                || other.client.framework_settings().iter().any(|supplied| supplied.key == key.name())
        }
        _ => true,
    })
}

/// Whether two clients of an application have no bootstrap address in common.
fn are_on_different_clusters(subject: &RuleInput<'_>, other: &RuleInput<'_>) -> bool {
    let [Some(ours), Some(theirs)] = [subject.client, other.client].map(|client| {
        client
            .last(key::BOOTSTRAP_SERVERS.name())
            .map(|entry| entry.marked_value())
            .filter(|value| !is_placeholder(value))
    }) else {
        return false;
    };
    subject.is_application()
        && !ours.split(',').any(|a| theirs.split(',').any(|b| java_trim(a) == java_trim(b)))
}

fn check_pair(
    (rule, other_role): PairRule,
    (subject, clients): PairSide<'_, '_>,
    (other, other_clients): PairSide<'_, '_>,
    options: &Options,
    findings: &mut Collector,
) {
    let Some(other_view) = other.views.iter().find(|view| view.role == other_role) else { return };
    for view in subject.views.iter().filter(|view| rule.roles.contains(&view.role)) {
        for version in clients.intersection(rule.releases()).iter().rev() {
            let other_version =
                if other_clients.contains(version) { Some(version) } else { other_clients.newest() };
            let ours = view.resolve_known_settings(version, subject.completeness == Completeness::Complete);
            let theirs = other_version.and_then(|version| {
                other_view.resolve_known_settings(version, other.completeness == Completeness::Complete)
            });
            let (Some(ours), Some(theirs)) = (&ours, &theirs) else { continue };

            let cx = ClientContext {
                own: ClientState { file: subject, effective: ours },
                other: Some(ClientState { file: other, effective: theirs }),
                inner: None,
                facts: &options.facts,
            };
            evaluate(rule, &cx, findings);
        }
    }
}
