//! Drops a finding about ignored settings if the code that creates the client reads them on another branch.

use std::cell::OnceCell;

use super::{
    action::retain_findings,
    keys::{entries, tested_keys},
};
use crate::{
    analysis::{
        finding::Finding,
        rule::definition::{Predicate, rule},
    },
    base::rule_id,
    input::client::{Client, ClientEntry},
    kafka::key,
};

/// Drops the findings whose settings are only unused while a condition in code switches their feature off. An example is
/// a login that is always set, beside a protocol that is set only if a variable asks for it. `parts` are the clients of
/// the findings' file, and `find_unread` returns the findings about the unread settings of one, before any policy.
pub(in crate::analysis::rule) fn drop_if_read_on_other_branch(
    findings: &mut Vec<Finding>,
    parts: &[Client],
    find_unread: impl Fn(usize) -> Vec<Finding>,
) {
    let unread_by_part = vec![OnceCell::new(); parts.len()];
    let is_unread_on = |part: usize, entry: ClientEntry<'_>| {
        let unread = unread_by_part[part].get_or_init(|| find_unread(part));
        let mut ignored = unread.iter().flat_map(|finding| ignored_entries(finding, &parts[part]));
        ignored.any(|other| other.location() == entry.location())
    };

    retain_findings(findings, |finding| {
        let client = &parts[finding.client.part];
        let is_read = |entry: ClientEntry<'_>| {
            parts.iter().enumerate().any(|(part, other)| {
                are_branches_of_one_call(client, other)
                    && other.last(entry.key).is_some_and(|same| same.location() == entry.location())
                    && ((may_load_switch(finding, other) && !may_load_switch(finding, client))
                        || (has_other_switch(finding, client, other) && !is_unread_on(part, entry)))
            })
        };
        let mut ignored = ignored_entries(finding, client).peekable();
        ignored.peek().is_none() || chooses_tls_without_login(finding, client) || !ignored.all(is_read)
    });
}

/// Whether a branch that ignores its login is still meant to be secure. Its `SSL` is then a common slip for `SASL_SSL`.
fn chooses_tls_without_login(finding: &Finding, client: &Client) -> bool {
    finding.rule == rule_id::SASL_SETTINGS_UNREAD
        && client.last(key::SECURITY_PROTOCOL.name()).is_some_and(|entry| entry.equals_ignore_case("SSL"))
}

/// Returns the settings that a finding calls unused because of another setting's value.
fn ignored_entries<'a>(finding: &'a Finding, client: &'a Client) -> impl Iterator<Item = ClientEntry<'a>> {
    let is_unread = rule(finding.rule).is_some_and(|rule| matches!(rule.predicate, Predicate::Unread(_)));
    let involved = is_unread.then(|| entries(finding, client)).into_iter().flatten();
    involved.filter(|entry| tested_keys(finding).all(|switch| switch.name() != entry.key))
}

/// Whether a source that was not read may give `branch` a setting that the finding's rule tests.
fn may_load_switch(finding: &Finding, branch: &Client) -> bool {
    branch
        .layered()
        .is_some_and(|layered| tested_keys(finding).any(|switch| layered.may_override(switch.name())))
}

/// Whether `other` has another value for a setting that the finding's rule tests. A value that `other` leaves undecided does
/// not count, because each of its alternatives has a branch of its own.
fn has_other_switch(finding: &Finding, client: &Client, other: &Client) -> bool {
    tested_keys(finding).any(|switch| {
        let [ours, theirs] = [client, other].map(|branch| branch.last(switch.name()));
        ours.map(|entry| entry.marked_value()) != theirs.map(|entry| entry.marked_value())
            && theirs.and_then(|entry| entry.setting()).is_none_or(|setting| !setting.is_undecided)
    })
}

/// Whether one call creates either client. A profile or a container is no branch, because it is known to run as it is.
fn are_branches_of_one_call(client: &Client, other: &Client) -> bool {
    let Some((first, second)) = client.layered().zip(other.layered()) else { return false };
    let Some((call, other_call)) = first.code.call.as_ref().zip(second.code.call.as_ref()) else {
        return false;
    };

    (&call.caller, call.number) == (&other_call.caller, other_call.number)
        && client.site() == other.site()
        && client.profile() == other.profile()
        && first.deployment.container == second.deployment.container
}
