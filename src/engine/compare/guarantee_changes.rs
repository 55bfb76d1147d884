//! Finds the clients whose guarantees or weak values differ from those at the base revision.

use std::{
    collections::{HashMap, HashSet},
    ptr,
};

use super::{changed_lines::ChangedLines, split_files::share_only_a_name};
use crate::{
    analysis::rows::{
        ListedClient, ListedGuarantee,
        deciding_lines::{DecidingLines, WeakLine},
    },
    base::sort::group_by_key,
    input::client::EvidenceLevel,
    kafka::{DeliveryGuarantee, key},
};

/// A client whose guarantees differ from those at the base revision.
pub(crate) struct ChangedClient {
    pub(crate) before: ListedClient,
    pub(crate) now: ListedClient,
    /// The guarantees whose change the revision is responsible for.
    pub(super) guarantees: Vec<DeliveryGuarantee>,
    /// For an inferred client, the guarantees whose answers are known and no worse for its service's observed clients.
    pub(super) kept_by_peers: Vec<DeliveryGuarantee>,
    /// Whether the application's files left a config repository, so that `now` has only the shared files.
    pub(super) is_removed: bool,
}

impl ChangedClient {
    fn new(before: &ListedClient, now: &ListedClient) -> Self {
        let guarantees = before.guarantees.iter().map(|cell| cell.guarantee).collect();
        Self {
            before: before.clone(),
            now: now.clone(),
            guarantees,
            kept_by_peers: Vec::new(),
            is_removed: false,
        }
    }

    /// Marks the application as removed. A guarantee is compared only if it held before and an explicit setting now
    /// rules it out.
    pub(super) fn into_removed(mut self) -> Self {
        self.guarantees.retain(|&guarantee| {
            let weak = self.now.cell(guarantee).and_then(ListedGuarantee::weak_value);
            self.before.has_guarantee_as_written(guarantee) == Some(true) && weak.is_some()
        });
        Self { is_removed: true, ..self }
    }

    /// Whether the change replaces the client's release with another known one.
    pub(super) fn has_other_release(&self) -> bool {
        self.before.releases != self.now.releases && !self.now.releases.is_empty()
    }

    /// Whether `other` is the same client, and changed in the same way because of the same lines.
    fn has_same_change(&self, other: &Self) -> bool {
        let [ours, theirs] = [self, other].map(|client| {
            let cells =
                client.now.guarantees.iter().flat_map(|cell| [cell, cell.weak_value().unwrap_or(cell)]);
            cells.map(|cell| (&cell.answer.because, &cell.location))
        });
        (self.before.id(), self.now.id(), &self.now.unread)
            == (other.before.id(), other.now.id(), &other.now.unread)
            && self.before.has_same_guarantees(&other.before)
            && self.now.has_same_guarantees(&other.now)
            && ours.eq(theirs)
    }

    /// Returns each changed guarantee with its old and new answer: the written one, unless only the proved one differs.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (DeliveryGuarantee, Option<bool>, Option<bool>)> {
        self.guarantees.iter().filter_map(|&guarantee| {
            let [before, now] = [&self.before, &self.now].map(|row| row.answers(guarantee));
            let mut kinds = [(before.written, now.written), (before.proved, now.proved)].into_iter();
            kinds.find(|(before, now)| before != now).map(|(before, now)| (guarantee, before, now))
        })
    }

    fn may_have_held(&self, guarantee: DeliveryGuarantee) -> bool {
        self.before.cell(guarantee).is_none_or(|old| {
            // The files in a jar outside the project may have replaced a default.
            let is_default_only =
                old.answer.holds.is_none() && old.weak_value().is_none() && !self.before.lines.has_code;
            old.without_overrides().answer.holds != Some(false) || is_default_only
        })
    }

    /// Returns the client's weak value, unless it had the same one or already lacked the guarantee.
    pub(super) fn other_weak_value(&self, guarantee: DeliveryGuarantee) -> Option<&ListedGuarantee> {
        let [old, now] = [&self.before, &self.now].map(|row| row.cell(guarantee)?.weak_value());
        now.filter(|weak| {
            self.may_have_held(guarantee)
                && old.is_none_or(|old| old.answer.setting() != weak.answer.setting())
        })
    }

    /// Returns the weak lines of which the client has more than before, unless it already lacked the guarantee.
    pub(super) fn further_weak_lines(&self, guarantee: DeliveryGuarantee) -> Vec<&WeakLine> {
        let is_further = |line: &&WeakLine| {
            let [before, now] = [&self.before, &self.now].map(|row| {
                let same = row.lines.weak.iter().filter(|other| other.covers(line));
                same.map(|other| (other.at.source.name(), other.at.span)).collect::<HashSet<_>>().len()
            });
            line.guarantee == guarantee && now > before && self.may_have_held(guarantee)
        };
        self.now.lines.weak.iter().filter(is_further).collect()
    }
}

/// Returns all that a comparison of one guarantee depends on.
fn state(row: &ListedClient, guarantee: DeliveryGuarantee) -> impl PartialEq {
    let cell = row.cell(guarantee);
    let own_answer = cell.and_then(|cell| cell.without_overrides().answer.holds);
    // An unknown answer does not show a weak value, so the value itself is compared.
    let weak_value = if own_answer.is_none() { cell.and_then(ListedGuarantee::weak_value) } else { None };
    let weak_setting = weak_value.map(|weak| weak.answer.setting());

    let weak_lines = row.lines.weak.iter().filter(|line| line.guarantee == guarantee);
    let weak_lines: Vec<_> =
        weak_lines.map(|line| (line.reason.clone(), line.is_for_development())).collect();
    let is_exactly_once = guarantee == DeliveryGuarantee::Transactional && row.lines.mode.is_exactly_once();
    (row.answers(guarantee), own_answer, weak_setting, weak_lines, is_exactly_once)
}

/// Returns the row of a library's factory if Spring Boot's default now takes over from it, and otherwise `before`.
fn running_before<'a>(before: &'a ListedClient, now: &ListedClient) -> &'a ListedClient {
    match (&before.replacement, &now.replacement) {
        (Some(factory), None) => factory,
        _ => before,
    }
}

fn differs(row: &ListedClient, other: &ListedClient, guarantee: DeliveryGuarantee) -> bool {
    state(row, guarantee) != state(other, guarantee)
}

/// Returns the pairs of an old and a current client whose guarantees differ.
///
/// In a merge, the changes that the other parent made are left out. `merged` pairs the other parent's clients with
/// the current clients. `inherited` pairs the clients of the merge base with the other parent's clients.
pub(crate) fn compare(
    pairs: &[[&ListedClient; 2]],
    merged: &[[&ListedClient; 2]],
    inherited: &[[&ListedClient; 2]],
) -> Vec<ChangedClient> {
    let [merged, inherited] = [merged, inherited].map(|pairs| {
        HashMap::<_, _>::from_iter(group_by_key(pairs.iter().map(|[old, new]| (ptr::from_ref(*new), *old))))
    });
    let remaining =
        pairs.iter().filter(|[before, now]| before.is_unlinked_container() || !now.is_unlinked_container());
    let remaining: HashSet<_> = remaining.map(|[before, _]| &before.identity.service).collect();

    let differing = pairs.iter().filter(|[before, now]| {
        now.evidence != EvidenceLevel::Test
            && before.guarantees.iter().any(|old| differs(running_before(before, now), now, old.guarantee))
    });
    let changed = differing.map(|&[before, now]| {
        let mut client = ChangedClient::new(running_before(before, now), now);
        // A library's factory runs instead of this default, so the guarantees that it gives are kept.
        if let Some(factory) = &now.replacement {
            client.guarantees.retain(|&guarantee| factory.has_guarantee_as_written(guarantee) != Some(true));
        }

        // If a module is gone but its container remains, only the container's environment variables can cause a loss.
        if !remaining.contains(&before.identity.service) {
            let is_decided =
                |cell: &ListedGuarantee| cell.answer.holds.is_some() || cell.weak_value().is_some();
            client.guarantees.retain(|&guarantee| now.cell(guarantee).is_some_and(is_decided));
        }

        // A merge is responsible if it departs from the other parent, or if that parent left the guarantee as it was.
        for &theirs in merged.get(&ptr::from_ref(now)).into_iter().flatten() {
            let at_fork = inherited.get(&ptr::from_ref(theirs));
            client.guarantees.retain(|&guarantee| {
                differs(now, theirs, guarantee)
                    || at_fork.is_some_and(|rows| rows.iter().all(|row| !differs(row, theirs, guarantee)))
            });
        }
        client
    });
    merge_rendered_environments(changed)
}

/// Makes one entry of the rendered environments in which a client changed in the same way.
fn merge_rendered_environments(changed: impl Iterator<Item = ChangedClient>) -> Vec<ChangedClient> {
    let mut distinct: Vec<ChangedClient> = Vec::new();
    let mut indices_by_id = HashMap::<String, Vec<usize>>::new();
    for client in changed {
        if client.now.identity.rendered.is_none() {
            distinct.push(client);
            continue;
        }

        let earlier = indices_by_id.entry(client.now.id()).or_default();
        if let Some(&same) = earlier.iter().find(|index| distinct[**index].has_same_change(&client)) {
            distinct[same].now.environments.extend(client.now.environments);
        } else {
            earlier.push(distinct.len());
            distinct.push(client);
        }
    }
    distinct
}

/// Returns the rows that are new although the base already had their settings. A weak value can make such a row appear.
pub(super) fn newly_listed_clients(
    pairs: &[[&ListedClient; 2]],
    [before, now]: [&[ListedClient]; 2],
    lines: &ChangedLines<'_>,
) -> Vec<ChangedClient> {
    let paired: HashSet<_> =
        pairs.iter().filter(|[old, _]| old.role.is_some()).map(|[_, new]| ptr::from_ref(*new)).collect();

    let had_settings = |row: &&ListedClient| {
        if row.evidence == EvidenceLevel::Test || row.lines.has_code || row.identity.endpoint.is_some() {
            return false;
        }
        let address = row.lines.setting(key::BOOTSTRAP_SERVERS.name());
        if address.is_some_and(|line| line.at.source.name() == row.path && !lines.is_new(&line.at)) {
            // Git may take a new service's file for the renamed file of a deleted one.
            return !before.iter().any(|old| old.path == row.path && share_only_a_name(old, row));
        }
        before.iter().any(|old| {
            old.identity.service == row.identity.service && (row.application.is_some() || old.role.is_none())
        })
    };

    // Each row is compared with a copy of itself that has neither answers nor lines.
    let first = now.iter().filter(|row| !paired.contains(&ptr::from_ref(*row))).filter(had_settings);
    first
        .map(|row| ChangedClient {
            before: ListedClient { guarantees: Vec::new(), lines: DecidingLines::default(), ..row.clone() },
            ..ChangedClient::new(row, row)
        })
        .collect()
}
