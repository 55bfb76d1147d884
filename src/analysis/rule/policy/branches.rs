//! Drops a finding about ignored settings if the code that creates the client reads them on another branch.

use std::collections::HashSet;

use super::{
    action::retain_findings,
    keys::{entries, tested_keys},
};
use crate::{
    analysis::{
        finding::Finding,
        rule::definition::{Predicate, rule},
    },
    base::source::FileSpan,
    input::client::{Client, ClientEntry},
    kafka::KeyId,
};

/// Drops the findings whose settings are only unused while a condition in code switches their feature off. An example is
/// a login that is always set, beside a protocol that is set only if a variable asks for it. `parts` are the clients of
/// the findings' file.
pub(in crate::analysis::rule) fn drop_if_read_on_other_branch(findings: &mut Vec<Finding>, parts: &[Client]) {
    let ignored_by_part: HashSet<(usize, FileSpan)> = findings
        .iter()
        .flat_map(|finding| {
            let part = finding.client.part;
            ignored_entries(finding, &parts[part]).map(move |entry| (part, entry.location()))
        })
        .collect();

    retain_findings(findings, |finding| {
        let client = &parts[finding.client.part];
        let is_read = |entry: ClientEntry<'_>| {
            parts.iter().enumerate().any(|(part, other)| {
                are_branches_of_one_call(client, other)
                    && may_switch_differently(finding, client, other)
                    && other.last(entry.key).is_some_and(|same| same.location() == entry.location())
                    && !ignored_by_part.contains(&(part, entry.location()))
            })
        };
        let mut ignored = ignored_entries(finding, client).peekable();
        ignored.peek().is_none() || !ignored.all(is_read)
    });
}

/// Returns the settings that a finding calls unused because of another setting's value.
fn ignored_entries<'a>(finding: &'a Finding, client: &'a Client) -> impl Iterator<Item = ClientEntry<'a>> {
    let is_unread = rule(finding.rule).is_some_and(|rule| matches!(rule.predicate, Predicate::Unread(_)));
    let involved = is_unread.then(|| entries(finding, client)).into_iter().flatten();
    involved.filter(|entry| tested_keys(finding).all(|switch| switch.name() != entry.key))
}

/// Whether `other` may give another value to a setting that the finding's rule tests. The lack of a finding does not show
/// that, because a branch also has none if it leaves one of the settings undecided.
fn may_switch_differently(finding: &Finding, client: &Client, other: &Client) -> bool {
    tested_keys(finding).map(KeyId::name).any(|switch| {
        let [ours, theirs] = [client, other].map(|branch| {
            let is_open = branch.layered().is_some_and(|layered| layered.may_override(switch));
            (branch.last(switch).map(|entry| entry.marked_value()), is_open)
        });
        let setting = other.last(switch).and_then(|entry| entry.setting());
        ours != theirs && setting.is_none_or(|setting| !setting.is_undecided)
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
