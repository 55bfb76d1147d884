//! Lists the effective values that differ between the paired clients. This fails nothing, and is only for a reviewer.

use std::{
    cell::LazyCell,
    collections::{BTreeMap, BTreeSet, HashMap, HashSet},
};

use super::{
    changed_lines::ChangedLines,
    lone_rows::{LoneRow, LoneRows},
    succession::{DEFAULT_ENVIRONMENT, Deployments, Succession, running_pairs},
};
use crate::{
    analysis::{
        report::{ChangeStatus, ClientChange},
        rows::{ChangedValue, ListedClient, ShownValue},
    },
    base::{
        sort::{group_by_key, sorted_unique},
        source::FileSpan,
        version::VersionSet,
    },
    input::client::EvidenceLevel,
    kafka::{DeliveryGuarantee, Role},
};

/// The changes of the clients, and the lines whose effect they show.
#[derive(Default)]
pub(super) struct ComparedClients<'a> {
    pub(super) changes: Vec<ClientChange>,
    /// The lines of each revision that belong to a compared value, or to a client that is listed as a whole.
    lines: [Vec<&'a [FileSpan]>; 2],
    /// The edited calls that give their clients settings which were not read.
    pub(super) unread_edits: Vec<&'a FileSpan>,
    /// Whether a chart or an overlay changes a client.
    pub(super) has_rendered_change: bool,
}

impl<'a> ComparedClients<'a> {
    /// Finds the changes of each client, with one entry for each group of environments in which they are equal.
    pub(super) fn find(
        before: &'a [ListedClient],
        now: &'a [ListedClient],
        pairs: &[[&'a ListedClient; 2]],
        lines: &ChangedLines<'_>,
    ) -> Self {
        let mut compared = Self::default();
        let pairs = &with_merged_environments(before, &running_pairs([before, now], pairs));
        let continuing = compared.add_pairs(pairs, &Deployments::of(before, now));
        compared.add_lone_rows([before, now], &continuing, lines);
        let values =
            continuing.iter().filter(|[_, now]| is_listed(now)).filter_map(|[_, now]| now.values.as_ref());
        let calls = values.filter(|values| values.is_open).filter_map(|values| values.call.as_ref());
        compared.unread_edits = calls.filter(|call| lines.is_new(call)).collect();
        if compared.changes.is_empty() {
            return compared;
        }

        let mut environments = BTreeMap::<String, BTreeSet<&String>>::new();
        for row in now.iter().filter(|row| is_listed(row)) {
            environments.entry(row.id()).or_default().extend(&row.environments);
        }

        let by_client = group_by_key(compared.changes.drain(..).map(|change| (change.id.clone(), change)));
        compared.changes =
            by_client.into_iter().flat_map(|(_, changes)| merge_environments(changes)).collect();
        for change in &mut compared.changes {
            let all = environments.get(&change.id).into_iter().flatten();
            change.all_environments = all.map(|name| (*name).clone()).collect();
            for setting in &mut change.settings {
                setting.is_only_in_doubt = is_only_in_doubt(setting, lines);
            }
        }
        compared.changes.sort_by(|a, b| (&a.id, &a.environments).cmp(&(&b.id, &b.environments)));
        compared
    }

    /// Returns the lines of one revision whose effect is known. Side 0 is the base.
    pub(super) fn lines(&self, side: usize) -> impl Iterator<Item = &FileSpan> {
        let of_rows = self.lines[side].iter().copied().flatten();
        let settings = self.changes.iter().flat_map(|change| &change.settings);
        of_rows.chain(settings.filter_map(move |setting| setting.lines[side].as_ref()))
    }

    /// Returns the pairs whose current row is no new client.
    fn add_pairs(
        &mut self,
        pairs: &[[&'a ListedClient; 2]],
        deployments: &Deployments<'a>,
    ) -> Vec<[&'a ListedClient; 2]> {
        let mut earlier_rows = HashMap::<_, Vec<&ListedClient>>::new();
        for [old, now] in pairs {
            earlier_rows.entry(std::ptr::from_ref(*now)).or_default().push(old);
        }

        let mut continuing = Vec::new();
        for &[old, now] in pairs {
            match deployments.succession(old, now) {
                Succession::NewClient => continue,
                _ if !is_listed(now) => {}
                Succession::NewEnvironment => {
                    self.add(1, now, Some(added(now, ChangeStatus::AddedEnvironment)));
                }
                Succession::Continues(_) if old.values.is_none() => {}
                Succession::Continues(environments) => {
                    let earlier = &earlier_rows[&std::ptr::from_ref(now)];
                    let environments = compared_environments(old, environments, earlier);
                    let change = compare(old, now).map(|change| ClientChange { environments, ..change });
                    self.add_lines(0, old, change.as_ref());
                    self.add(1, now, change);
                }
            }
            continuing.push([old, now]);
        }
        continuing
    }

    fn add_lone_rows(
        &mut self,
        revisions: [&'a [ListedClient]; 2],
        continuing: &[[&'a ListedClient; 2]],
        lines: &ChangedLines<'_>,
    ) {
        for (side, rows) in revisions.into_iter().enumerate() {
            let paired: HashSet<_> = continuing.iter().map(|pair| std::ptr::from_ref(pair[side])).collect();
            let lone_rows = LazyCell::new(|| LoneRows::of(side, revisions[1 - side], continuing, is_listed));
            let is_alone = |row: &&ListedClient| !paired.contains(&std::ptr::from_ref(*row));

            for row in rows.iter().filter(|row| is_listed(row) && !row.is_anticipated()).filter(is_alone) {
                let change = match (side, lone_rows.classify(row, lines)) {
                    (_, None) => continue,
                    (0, Some(LoneRow::Client)) => removed(row, ChangeStatus::Removed),
                    (0, Some(LoneRow::Environment)) => removed(row, ChangeStatus::RemovedEnvironment),
                    (_, Some(LoneRow::Client)) => added(row, ChangeStatus::Added),
                    (_, Some(LoneRow::Environment)) => added(row, ChangeStatus::AddedEnvironment),
                };
                self.add(side, row, Some(change));
            }
        }
    }

    fn add(&mut self, side: usize, row: &'a ListedClient, change: Option<ClientChange>) {
        self.add_lines(side, row, change.as_ref());
        self.has_rendered_change |= change.is_some() && row.identity.rendered.is_some();
        self.changes.extend(change);
    }

    fn add_lines(&mut self, side: usize, row: &'a ListedClient, change: Option<&ClientChange>) {
        let Some(values) = &row.values else { return };
        // The client may have run on its real release, so a row about its start says nothing of its other lines.
        if change.is_some_and(|change| change.fails_to_start == [true, false] && change.is_release_assumed[0])
        {
            return;
        }
        self.lines[side].push(values.known_lines());
        if change.is_some_and(|change| {
            change.status != ChangeStatus::Changed || change.fails_to_start != [false; 2]
        }) {
            self.lines[side].push(values.unknown_lines());
        }
    }
}

fn is_only_in_doubt(setting: &ChangedValue, lines: &ChangedLines<'_>) -> bool {
    let [old, new] = &setting.lines;
    setting.values.contains(&ShownValue::Unknown)
        && !old.as_ref().is_some_and(|at| lines.is_gone(at))
        && !new.as_ref().is_some_and(|at| lines.is_new(at))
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
                && (now.environments == [DEFAULT_ENVIRONMENT]
                    || row.environments.iter().any(|name| now.environments.contains(name)))
        };
        // The row for `default` only stands in if no other has the environment.
        let successor =
            pairs.iter().filter(takes_place).min_by_key(|[_, now]| now.environments == [DEFAULT_ENVIRONMENT]);
        all.extend(successor.map(|[_, now]| [row, *now]));
    }
    all
}

fn is_listed(row: &ListedClient) -> bool {
    row.values.is_some() && !row.is_redundant && row.evidence != EvidenceLevel::Test
}

/// Returns the entry of a client that has the same release on both sides, and no changed value.
fn entry_of(row: &ListedClient, status: ChangeStatus) -> ClientChange {
    ClientChange {
        service: row.identity.service.clone(),
        label: label_of(row).into(),
        id: row.id(),
        call: row.call.is_some().then(|| row.location()),
        is_inferred: matches!(row.evidence, EvidenceLevel::Inferred(_)) || lacks_listener(row),
        role: row.role,
        environments: row.environments.clone(),
        all_environments: Vec::new(),
        status,
        releases: [row.releases; 2],
        is_release_assumed: [row.is_release_assumed; 2],
        guarantees: Vec::new(),
        fails_to_start: [false; 2],
        settings: Vec::new(),
    }
}

/// Whether a row is an application's default consumer, of which only the settings are known to exist.
fn lacks_listener(row: &ListedClient) -> bool {
    let is_default = row.application.is_some() && row.call.is_none() && row.identity.endpoint.is_none();
    is_default && row.role == Some(Role::Consumer) && row.listeners.is_empty()
}

/// Returns the name of a row's service, or its path if that name is only a directory that most projects have.
fn label_of(row: &ListedClient) -> &str {
    const DIRECTORIES: [&str; 7] = [".", "conf", "config", "java", "main", "resources", "src"];
    let service = &*row.identity.service;
    if DIRECTORIES.contains(&service) { &row.path } else { service }
}

fn added(row: &ListedClient, status: ChangeStatus) -> ClientChange {
    ClientChange {
        releases: [VersionSet::NONE, row.releases],
        is_release_assumed: [false, row.is_release_assumed],
        guarantees: guarantees_of(row),
        fails_to_start: [false, row.never_starts()],
        ..entry_of(row, status)
    }
}

fn removed(row: &ListedClient, status: ChangeStatus) -> ClientChange {
    ClientChange {
        releases: [row.releases, VersionSet::NONE],
        is_release_assumed: [row.is_release_assumed, false],
        ..entry_of(row, status)
    }
}

fn guarantees_of(row: &ListedClient) -> Vec<&'static str> {
    let guarantees = row.guarantees.iter().map(|cell| cell.guarantee);
    guarantees
        .filter(|guarantee| row.has_guarantee_as_written(*guarantee) == Some(true))
        .map(DeliveryGuarantee::name)
        .collect()
}

/// Compares two rows with values.
fn compare(old: &ListedClient, now: &ListedClient) -> Option<ClientChange> {
    let change = ClientChange {
        releases: [old.releases, now.releases],
        is_release_assumed: [old.is_release_assumed, now.is_release_assumed],
        settings: old.changed_values(now)?,
        ..entry_of(now, ChangeStatus::Changed)
    };
    let failed = old.never_starts();
    let fails = now.never_starts();
    if change.settings.is_empty() && !change.has_other_release() && failed == fails {
        return None;
    }
    if !failed && !fails {
        return Some(change);
    }

    // A client that does not start has no values. But a file that never starts is often a template, whose lines matter.
    let is_listed = |setting: &ChangedValue| failed && fails && setting.lines.iter().any(Option::is_some);
    Some(ClientChange {
        settings: change.settings.iter().filter(|setting| is_listed(setting)).cloned().collect(),
        guarantees: guarantees_of(now),
        fails_to_start: [failed, fails],
        ..change
    })
}

/// Returns those of a current row's `environments` in which it takes the place of `old`. `earlier_rows` are all rows whose
/// place it takes.
fn compared_environments(
    old: &ListedClient,
    mut environments: Vec<String>,
    earlier_rows: &[&ListedClient],
) -> Vec<String> {
    // A client is listed under `default` once it has no file for any environment, but no deployment moved there.
    environments.retain(|name| name != DEFAULT_ENVIRONMENT || old.environments.contains(name));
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
            && (a.fails_to_start, &a.guarantees) == (b.fails_to_start, &b.guarantees)
            && settings.all(|(a, b)| (&a.name, &a.values) == (&b.name, &b.values))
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
