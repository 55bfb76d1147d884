//! Decides whether the current row of a pair ever ran with the settings of the old one.
//!
//! A new environment is paired with another one, so that it cannot start weaker. But its values do not change.

use std::collections::{HashMap, HashSet};

use crate::{
    analysis::rows::ListedClient,
    base::sort::group_by_key,
    input::{client::EvidenceLevel, layout::is_source_code},
};

/// The environment of a client that has no settings for a named one.
pub(super) const DEFAULT_ENVIRONMENT: &str = "default";

pub(super) enum Succession {
    /// The client ran before, in these of its current environments.
    Continues(Vec<String>),
    NewEnvironment,
    NewClient,
}

/// The clients and environments of two revisions.
pub(super) struct Deployments<'a> {
    old_ids: HashSet<String>,
    /// The environments of each old client. All declared clients have those of `None`.
    old_environments: HashSet<(Option<String>, &'a str)>,
    /// The environments of each current client.
    current: HashMap<String, HashSet<&'a str>>,
}

impl<'a> Deployments<'a> {
    pub(super) fn of(before: &'a [ListedClient], now: &'a [ListedClient]) -> Self {
        let real = || before.iter().filter(|row| !row.is_anticipated());
        let mut current = HashMap::<_, HashSet<_>>::new();
        for row in now {
            current.entry(row.id()).or_default().extend(row.environments.iter().map(String::as_str));
        }
        Self {
            old_ids: real().map(ListedClient::id).collect(),
            old_environments: real()
                .flat_map(|row| row.environments.iter().map(|name| (owner_of_environments(row), &**name)))
                .collect(),
            current,
        }
    }

    pub(super) fn succession(&self, old: &'a ListedClient, now: &ListedClient) -> Succession {
        if old.is_anticipated() {
            return Succession::NewEnvironment;
        }

        let is_renamed = !self.current.contains_key(&old.id());
        // If the old row's environments are gone, they were renamed.
        let remains =
            self.current.get(&if is_renamed { now.id() } else { old.id() }).is_some_and(|environments| {
                old.environments.is_empty()
                    || old.environments.iter().any(|name| environments.contains(&**name))
            });
        if !remains {
            return Succession::Continues(now.environments.clone());
        }
        // A client in code gets another number if one is inserted above it.
        let is_renumbered = old.path == now.path && !old.own_ids.is_empty() && old.own_ids == now.own_ids;
        if !is_renamed && !is_renumbered && !self.old_ids.contains(&now.id()) {
            return Succession::NewClient;
        }

        let existed = |name: &&String| {
            *name == DEFAULT_ENVIRONMENT
                || self.old_environments.contains(&(owner_of_environments(old), name))
        };
        let environments: Vec<_> = now.environments.iter().filter(existed).cloned().collect();
        if environments.is_empty() && !now.environments.is_empty() {
            return Succession::NewEnvironment;
        }
        Succession::Continues(environments)
    }
}

/// Returns the pairs of rows whose values belong to one client. The `pairs` are those whose guarantees must be kept.
pub(super) fn running_pairs<'a>(
    revisions: [&'a [ListedClient]; 2],
    pairs: &[[&'a ListedClient; 2]],
) -> Vec<[&'a ListedClient; 2]> {
    let mut pairs = paired_by_id(revisions, pairs);
    pairs.retain(|[old, now]| !share_only_a_role(old, now));
    with_gained_roles(revisions, pairs)
}

/// Whether nothing but the role links two rows in code. One may replace the other, but its values did not change.
fn share_only_a_role(old: &ListedClient, now: &ListedClient) -> bool {
    let is_in_code = |row: &ListedClient| row.call.is_some() || is_inferred_from_code(row);
    if !is_in_code(old) || !is_in_code(now) {
        return false;
    }
    let is_same_call = old.path == now.path && old.call.is_some() && now.call.is_some();
    let has_same_ids = !old.own_ids.is_empty() && old.own_ids == now.own_ids;
    !is_same_call
        && !has_same_ids
        && old.identity.name != now.identity.name
        && old.settings_hash != now.settings_hash
}

fn is_inferred_from_code(row: &ListedClient) -> bool {
    matches!(row.evidence, EvidenceLevel::Inferred(_)) && is_source_code(&row.path)
}

/// Pairs the clients in code that keep their file and their ids. Those of one method are otherwise paired by position.
fn paired_by_id<'a>(
    revisions: [&'a [ListedClient]; 2],
    pairs: &[[&'a ListedClient; 2]],
) -> Vec<[&'a ListedClient; 2]> {
    if pairs.iter().all(|[old, now]| now.call.is_none() || old.own_ids == now.own_ids) {
        return pairs.to_vec();
    }

    let [before, now] = revisions.map(|rows| {
        let with_ids = rows.iter().filter(|row| row.call.is_some() && !row.own_ids.is_empty());
        group_by_key(with_ids.map(|row| ((&row.path, row.role, &row.environments, &row.own_ids), row)))
    });
    let now: HashMap<_, _> = now.into_iter().collect();
    let by_id = before.iter().filter_map(|(key, old)| match (&old[..], &now.get(key)?[..]) {
        (&[old], &[now]) => Some([old, now]),
        _ => None,
    });
    let mut all: Vec<_> = by_id.collect();

    let taken: HashSet<_> = all.iter().flatten().copied().map(std::ptr::from_ref).collect();
    let is_taken = |row: &ListedClient| taken.contains(&std::ptr::from_ref(row));
    // A new environment is still paired with the client that it is a copy of.
    all.extend(
        pairs
            .iter()
            .filter(|[old, now]| !is_taken(now) && (!is_taken(old) || old.environments != now.environments)),
    );
    all
}

/// Returns the `pairs`, and one for each current row of a file that only now shows its role. Such a file had no guarantees to
/// compare, but it had values.
fn with_gained_roles<'a>(
    [before, now]: [&'a [ListedClient]; 2],
    mut pairs: Vec<[&'a ListedClient; 2]>,
) -> Vec<[&'a ListedClient; 2]> {
    let is_whole_file = |row: &ListedClient| row.is_of_plain_file() && row.name.is_none();
    let without_role = before.iter().filter(|row| row.role.is_none() && is_whole_file(row));
    let mut by_file: HashMap<_, _> = without_role.map(|row| ((&row.path, &row.environments), row)).collect();
    if by_file.is_empty() {
        return pairs;
    }

    let paired: HashSet<_> = pairs.iter().flatten().copied().map(std::ptr::from_ref).collect();
    by_file.retain(|_, row| !paired.contains(&std::ptr::from_ref(*row)));
    let unpaired = now.iter().filter(|row| !paired.contains(&std::ptr::from_ref(*row)));
    pairs.extend(unpaired.filter_map(|row| Some([*by_file.get(&(&row.path, &row.environments))?, row])));
    pairs
}

fn owner_of_environments(row: &ListedClient) -> Option<String> {
    (!row.identity.is_declared).then(|| row.id())
}
