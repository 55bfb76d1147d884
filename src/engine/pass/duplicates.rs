//! Merges the findings that several clients share, and keeps track of those clients.

use std::{
    collections::{HashMap, hash_map::Entry},
    path::Path,
};

use super::finding_settings::FindingSettings;
use crate::{
    analysis::finding::{ClientId, Edit, FileId, Finding},
    base::{rule_id, source::FileSpan},
    engine::load::{inventory::Inventory, loaded::LoadedFile},
    input::client::Client,
};

/// Merges the requirement findings about an unset key that occur both in a module and in a container that runs it.
/// The module's finding is kept.
pub(super) fn merge_deployed_defaults(by_file: Vec<Vec<Finding>>, files: &[LoadedFile]) -> Vec<Finding> {
    let part = |finding: &Finding| finding.client.client(files);
    let key = |candidate: &Finding| {
        let Finding { message, keys, shortfall, .. } = candidate;
        let is_unset = shortfall.as_ref().is_some_and(|shortfall| !shortfall.is_set) && !keys.is_empty();
        is_unset.then(|| {
            let part = part(candidate);
            (&part.identity().service, &part.identity().name, part.profile(), message.clone())
        })
    };

    let (deployed, mut merged): (Vec<_>, Vec<_>) = by_file.into_iter().flatten().partition(|finding| {
        key(finding).is_some()
            && part(finding).layered().is_some_and(|client| client.deployment.module.is_some())
    });
    let positions: HashMap<_, _> =
        merged.iter().enumerate().filter_map(|(index, finding)| Some((key(finding)?, index))).collect();
    for finding in deployed {
        match key(&finding).and_then(|key| positions.get(&key)) {
            Some(index) => merged[*index].merge(&finding),
            None => merged.push(finding),
        }
    }
    merged
}

/// Merges a rendered connector's requirement finding into that of its worker, whose line sets the value.
pub(super) fn merge_inherited_from_workers(findings: Vec<Finding>, inventory: &Inventory) -> Vec<Finding> {
    let (inherited, mut merged): (Vec<_>, Vec<_>) = findings.into_iter().partition(|candidate| {
        candidate.shortfall.as_ref().is_some_and(|facts| facts.is_from_worker)
            && rendered_environment(candidate.client, &inventory.files).is_some()
    });

    for of_connector in inherited {
        let is_cause = |other: &&mut Finding| {
            let Some(effect) = &of_connector.shortfall else { return false };
            other.shortfall.as_ref().is_some_and(|cause| effect.has_same_cause(cause))
                && inventory.links.contains(&(of_connector.client, other.client))
        };
        match merged.iter_mut().find(is_cause) {
            Some(of_worker) => of_worker.merge(&of_connector),
            None => merged.push(of_connector),
        }
    }
    merged
}

/// Returns the name of the rendered environment that a read or unread client belongs to.
pub(super) fn rendered_environment(client: ClientId, files: &[LoadedFile]) -> Option<&String> {
    let file = &files[client.file];
    let unread = || file.unread_clients.get()?.first()?.1.rendered.as_ref();
    Some(&file.part(client).identity().rendered.as_ref().or_else(unread)?.name)
}

/// Merges identical findings of several clients at one location. Keeps the most severe, preferring a client
/// without a profile.
pub(super) fn merge_duplicates(mut findings: Vec<Finding>, files: &[LoadedFile]) -> Vec<Finding> {
    if findings.len() < 2 {
        return findings;
    }

    findings.sort_by_key(|finding| {
        let client = &finding.client;
        let file = &files[client.file];
        let severity = std::cmp::Reverse(finding.severity);
        // Prefer the application's client to its container's, because its help text suits the application's
        // files.
        let directory = |id: FileId| Path::new(files[id].name()).parent();
        let is_remote = directory(client.file) != directory(finding.file);
        let profile = file.part(*client).profile();
        (severity, finding.evidence, profile, is_remote, file.name())
    });

    let mut merged: Vec<Finding> = Vec::with_capacity(findings.len());
    let mut positions: HashMap<_, usize> = HashMap::new();
    for finding in findings {
        match positions.entry(finding.appearance()) {
            Entry::Occupied(first) if finding.is_duplicate_of(&merged[*first.get()]) => {
                let first = &mut merged[*first.get()];
                // The services that load a shared line may use different releases.
                if finding.client.client(files).declared().is_some() {
                    first.releases = first.releases.union(finding.releases);
                }
                first.merge(&finding);
            }
            entry => {
                entry.or_insert(merged.len());
                merged.push(finding);
            }
        }
    }
    merged
}

impl Finding {
    /// Returns the settings that apply to the finding where it now is.
    pub(super) fn settings(&self, files: &[LoadedFile]) -> FindingSettings {
        let file = &files[self.file].task;
        let of_client = |id: &ClientId| {
            let listing = &files[id.file];
            FindingSettings::of_client(listing.part(*id).declared(), &listing.task, file)
        };
        self.also_in.iter().map(of_client).fold(of_client(&self.client), FindingSettings::and)
    }

    /// Whether this finding duplicates `first`. One client's findings for different roles or releases are
    /// not duplicates, even with the same message.
    fn is_duplicate_of(&self, first: &Self) -> bool {
        self.client != first.client
            || (&self.roles, self.releases, &self.inner) == (&first.roles, first.releases, &first.inner)
    }

    fn merge(&mut self, repeat: &Self) {
        self.is_affected |= repeat.is_affected;
        self.reach.causes.problems.extend(repeat.reach.causes.problems.iter().cloned());
        self.add_corrections(&repeat.corrections);
        self.add_clients_falling_short(repeat);
        self.also_in.extend(repeat.client_ids());
    }

    /// Marks a fix as unsafe if it edits a setting shared with clients in another file that do not have this
    /// finding. For a declared client, so is any edit of a shared file.
    pub(super) fn mark_fix_unsafe_if_shared(
        &mut self,
        files: &[LoadedFile],
        dependents: &HashMap<FileId, Vec<FileId>>,
    ) {
        // The plan of a window has already judged the other clients of its line.
        if self.rule == rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT {
            return;
        }

        let Some(fix) = self.fix.as_mut().filter(|fix| fix.safe) else { return };
        if let Some(declared) = self.client.client(files).declared() {
            fix.safe = fix.edits.iter().all(|edit| {
                let name = files[edit.file].parsed.source().name();
                let is_own = declared.own_files().any(|source| source.name() == name);
                let readers = dependents.get(&edit.file).into_iter().flatten().chain([&edit.file]);
                let mut clients = readers.flat_map(|&file| {
                    (0..files[file].parsed.parts().len()).map(move |part| ClientId { file, part })
                });
                is_own
                    && clients.all(|id| {
                        let shares_only_file = declared.files.len() == 1 && id.file == self.client.file;
                        id == self.client || self.also_in.contains(&id) || shares_only_file
                    })
            });
            return;
        }

        let changes_setting_of = |edit: &Edit, other: &LoadedFile| {
            let FileSpan { source, span } = &edit.at;
            let entries = other.parsed.parts().iter().flat_map(Client::entries);
            let mut places = entries.map(|entry| entry.location()).filter(|at| at.is_in(source));
            places.any(|at| at.span.start < span.end && span.start < at.span.end)
        };
        fix.safe = !fix.edits.iter().any(|edit| {
            let readers = dependents.get(&edit.file).into_iter().flatten().chain([&edit.file]);
            let mut others = readers.filter(|file| {
                **file != self.client.file && self.also_in.iter().all(|other| other.file != **file)
            });
            others.any(|other| changes_setting_of(edit, &files[*other]))
        });
    }
}
