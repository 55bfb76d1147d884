//! Merges the rows of a constructor call in source code, which has one row for each branch and caller, into clients.

use std::borrow::Cow;

use super::{clients::ListedClient, listed_guarantee::ListedGuarantee};
use crate::{base::sort::append_missing, input::client::EvidenceLevel};

/// Merges the branches of each call.
pub(crate) fn merge_branches(clients: Vec<ListedClient>) -> Vec<ListedClient> {
    let merged = merge(clients.into_iter().map(Cow::Owned), "in one branch", |a, b| {
        a.name == b.name && a.call.as_ref().map(|call| call.number) == b.call.as_ref().map(|call| call.number)
    });
    merged.into_iter().map(Cow::into_owned).collect()
}

/// Drops redundant rows, and merges the calls of a construction unless their known settings differ. Revisions are
/// compared before this step, because each caller can lose a guarantee separately.
pub(crate) fn rows_to_show(calls: Vec<ListedClient>) -> Vec<ListedClient> {
    borrowed_rows_to_show(calls.into_iter().map(Cow::Owned)).into_iter().map(Cow::into_owned).collect()
}

/// Like [`rows_to_show`], but copies a borrowed row only to merge it.
pub(crate) fn borrowed_rows_to_show<'a>(
    calls: impl Iterator<Item = Cow<'a, ListedClient>>,
) -> Vec<Cow<'a, ListedClient>> {
    merge(calls.filter(|row| !row.is_redundant), "for one caller", |a, b| {
        a.call.iter().zip(&b.call).all(|(a, b)| !a.contradicts(b))
            && a.guarantees.iter().zip(&b.guarantees).all(|(a, b)| is_compatible(a, b))
    })
}

/// Merges the clients of one construction that satisfy `is_same`. If a guarantee differs between them, `scope` is
/// appended to its reason, as in "for one caller".
fn merge<'a>(
    clients: impl Iterator<Item = Cow<'a, ListedClient>>,
    scope: &str,
    is_same: fn(&ListedClient, &ListedClient) -> bool,
) -> Vec<Cow<'a, ListedClient>> {
    // Rows are large, so growing the list would cost more than merging them.
    let (_, max_count) = clients.size_hint();
    let mut merged: Vec<Cow<'a, ListedClient>> = Vec::with_capacity(max_count.unwrap_or(0));
    for client in clients {
        let is_match = |row: &ListedClient| is_same_construction(row, &client) && is_same(row, &client);
        let in_file =
            merged.iter_mut().rev().take_while(|row| client.call.is_some() && row.path == client.path);
        match in_file.filter(|row| is_match(row)).last() {
            Some(row) => absorb(row.to_mut(), client.into_owned(), scope),
            None => merged.push(client),
        }
    }
    merged
}

/// Whether two clients come from one construction, in the same environment and for the same purpose.
fn is_same_construction(a: &ListedClient, b: &ListedClient) -> bool {
    let identity = |client: &ListedClient| {
        let name = client.name.as_deref().unwrap_or_default().replacen(&client.call.as_ref()?.caller, "", 1);
        Some((name.trim_matches([',', ' ']).to_owned(), client.evidence == EvidenceLevel::Test))
    };
    (a.span, a.role, a.releases, a.is_deployment) == (b.span, b.role, b.releases, b.is_deployment)
        && (&a.profile, &a.profiles, &a.environments) == (&b.profile, &b.profiles, &b.environments)
        && a.identity.container == b.identity.container
        && identity(a) == identity(b)
}

/// Whether two answers for a guarantee can be merged. Equal answers always can. An unknown answer can be merged with
/// a known one only if no explicit setting decides the known one.
fn is_compatible(a: &ListedGuarantee, b: &ListedGuarantee) -> bool {
    [(a, b), (a.as_written(), b.as_written())].iter().all(|(a, b)| match (a.answer.holds, b.answer.holds) {
        (Some(_), None) => a.location.is_none(),
        (None, Some(_)) => b.location.is_none(),
        (a, b) => a == b,
    })
}

/// Keeps in `client` only what is also true of `other`.
fn absorb(client: &mut ListedClient, mut other: ListedClient, scope: &str) {
    client.keys.append(&mut other.keys);
    client.failing_on = client.failing_on.intersection(other.failing_on);
    client.placeholder_defaults.append(&mut other.placeholder_defaults);
    client.project_facts.merge(std::mem::take(&mut other.project_facts));
    client.lines.settings.append(&mut other.lines.settings);
    client.lines.weak.append(&mut other.lines.weak);
    client.group.take_if(|group| other.group.as_ref() != Some(group));
    client.connection.merge(&other.connection);
    if let (Some(values), Some(others)) = (&mut client.values, &other.values) {
        values.merge(others);
    }
    if matches!(other.evidence, EvidenceLevel::Inferred(_)) {
        client.evidence = other.evidence;
    }

    // The order of the callers must not decide the name.
    if other.identity.name < client.identity.name {
        std::mem::swap(&mut client.name, &mut other.name);
        std::mem::swap(&mut client.call, &mut other.call);
        client.identity = other.identity;
    }

    if let (Some(call), Some(other)) = (&mut client.call, other.call) {
        append_missing(&mut call.settings, other.settings);
    }
    append_missing(&mut client.outside_sources, other.outside_sources);
    for (cell, other_cell) in client.guarantees.iter_mut().zip(other.guarantees) {
        cell.merge(other_cell, scope);
    }
}
