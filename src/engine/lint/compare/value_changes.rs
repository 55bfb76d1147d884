//! Lists the effective values that differ between the paired clients. This fails nothing, and is only for a reviewer.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use crate::{
    analysis::{
        report::{ChangeStatus, ClientChange},
        rows::ListedClient,
    },
    base::{
        sort::{group_by_key, sorted_unique},
        version::VersionSet,
    },
    input::client::EvidenceLevel,
};

/// Returns the changes of each client, with one entry for each group of environments in which they are equal.
pub(super) fn find(
    before: &[ListedClient],
    now: &[ListedClient],
    pairs: &[[&ListedClient; 2]],
) -> Vec<ClientChange> {
    let pairs = &with_merged_environments(before, pairs);
    let mut earlier_rows = HashMap::<_, Vec<&ListedClient>>::new();
    for [old, now] in pairs {
        earlier_rows.entry(std::ptr::from_ref(*now)).or_default().push(old);
    }
    let mut changes: Vec<_> = pairs
        .iter()
        .filter_map(|[old, now]| compare(old, now, &earlier_rows[&std::ptr::from_ref(*now)]))
        .collect();

    // A client that gains or loses an environment is still the same client.
    let paired: [HashSet<String>; 2] = [0, 1].map(|side| pairs.iter().map(|pair| pair[side].id()).collect());
    for row in
        before.iter().filter(|row| is_listed(row) && !row.is_anticipated() && !paired[0].contains(&row.id()))
    {
        changes.extend(change_of(row, ChangeStatus::Removed, [row.releases, VersionSet::NONE]));
    }
    for row in now.iter().filter(|row| is_listed(row) && !paired[1].contains(&row.id())) {
        changes.extend(change_of(row, ChangeStatus::Added, [VersionSet::NONE, row.releases]));
    }
    if changes.is_empty() {
        return changes;
    }

    let mut environments = BTreeMap::<String, BTreeSet<&String>>::new();
    for row in now.iter().filter(|row| is_listed(row)) {
        environments.entry(row.id()).or_default().extend(&row.environments);
    }

    let by_client = group_by_key(changes.into_iter().map(|change| (change.id.clone(), change)));
    let mut merged: Vec<_> =
        by_client.into_iter().flat_map(|(_, changes)| merge_environments(changes)).collect();
    for change in &mut merged {
        let all = environments.get(&change.id).into_iter().flatten();
        change.all_environments = all.map(|name| (*name).clone()).collect();
    }
    merged.sort_by(|a, b| (&a.id, &a.environments).cmp(&(&b.id, &b.environments)));
    merged
}

/// Adds a pair for each old row that has none, if its environments are now part of another row of its client. That
/// happens when the file of one environment is deleted.
fn with_merged_environments<'a>(
    before: &'a [ListedClient],
    pairs: &[[&'a ListedClient; 2]],
) -> Vec<[&'a ListedClient; 2]> {
    let paired: HashSet<_> = pairs.iter().map(|[old, _]| std::ptr::from_ref(*old)).collect();
    let mut all = pairs.to_vec();
    for row in before.iter().filter(|row| is_listed(row) && !paired.contains(&std::ptr::from_ref(*row))) {
        let id = row.id();
        let takes_place = |[old, now]: &&[&ListedClient; 2]| {
            old.identity.service == row.identity.service
                && old.id() == id
                && (now.environments == ["default"]
                    || row.environments.iter().any(|name| now.environments.contains(name)))
        };
        // The row for `default` only stands in if no other has the environment.
        let successor =
            pairs.iter().filter(takes_place).min_by_key(|[_, now]| now.environments == ["default"]);
        all.extend(successor.map(|[_, now]| [row, *now]));
    }
    all
}

fn is_listed(row: &ListedClient) -> bool {
    row.values.is_some() && !row.is_redundant && row.evidence != EvidenceLevel::Test
}

fn change_of(row: &ListedClient, status: ChangeStatus, releases: [VersionSet; 2]) -> Option<ClientChange> {
    Some(ClientChange {
        service: row.identity.service.clone(),
        id: row.id(),
        role: row.role?,
        environments: row.environments.clone(),
        all_environments: Vec::new(),
        status,
        releases,
        settings: Vec::new(),
    })
}

/// Compares a pair. `earlier_rows` are all rows whose place `now` takes.
fn compare(old: &ListedClient, now: &ListedClient, earlier_rows: &[&ListedClient]) -> Option<ClientChange> {
    if !is_listed(now) {
        return None;
    }

    let settings = old.values.as_ref()?.changes_in(now.values.as_ref()?);
    if settings.is_empty() && old.releases == now.releases {
        return None;
    }

    let change = change_of(now, ChangeStatus::Changed, [old.releases, now.releases])?;
    Some(ClientChange { settings, environments: compared_environments(old, now, earlier_rows), ..change })
}

/// Returns the environments in which `now` takes the place of `old`.
fn compared_environments(
    old: &ListedClient,
    now: &ListedClient,
    earlier_rows: &[&ListedClient],
) -> Vec<String> {
    let mut environments = now.environments.clone();
    // A client is listed under `default` once it has no file for any environment, but no deployment moved there.
    environments.retain(|name| name != "default" || old.environments.contains(name));
    for other in earlier_rows.iter().filter(|other| !std::ptr::eq(**other, old)) {
        environments.retain(|name| old.environments.contains(name) || !other.environments.contains(name));
    }

    // An environment that lost its own file now runs with the settings of another.
    if environments.is_empty() { old.environments.clone() } else { environments }
}

/// Merges the changes of one client that differ only in their environments. Their lines may differ too.
fn merge_environments(changes: Vec<ClientChange>) -> Vec<ClientChange> {
    let has_same_effect = |a: &ClientChange, b: &ClientChange| {
        let mut settings = a.settings.iter().zip(&b.settings);
        (a.status, a.releases, a.settings.len()) == (b.status, b.releases, b.settings.len())
            && settings.all(|(a, b)| (a.key, &a.from, &a.to) == (b.key, &b.from, &b.to))
    };

    let mut merged: Vec<ClientChange> = Vec::new();
    for change in changes {
        match merged.iter_mut().find(|earlier| has_same_effect(earlier, &change)) {
            Some(earlier) => {
                earlier.environments =
                    sorted_unique(earlier.environments.drain(..).chain(change.environments));
            }
            None => merged.push(change),
        }
    }
    merged
}
