//! Merges the violations that several clients share, and keeps track of those clients.

use std::{
    collections::{BTreeSet, HashMap, hash_map::Entry},
    path::Path,
};

use super::finding_settings::FindingSettings;
use crate::{
    analysis::{
        finding::{Edit, FileId, Finding},
        rule::Violation,
    },
    base::rule_id,
    base::source::Span,
    engine::lint::load::{
        inventory::Inventory,
        loaded::{ClientId, LoadedFile},
    },
};

/// A rule violation and the client in which it was found.
pub(super) struct ClientViolation {
    pub(super) violation: Violation,
    pub(super) client: ClientId,
    pub(super) is_affected: bool,
    /// The other clients with the same finding.
    pub(super) also_in: Vec<ClientId>,
    /// The locations in charts and overlays that hold the finding's values. Only values that may be shown are
    /// included.
    pub(super) public: Vec<(FileId, Span)>,
    /// The reasons why a timeout does not fit its saved window.
    pub(super) problems: BTreeSet<String>,
}

/// Merges the requirement findings about an unset key that occur both in a module and in a container that runs it.
/// The module's finding is kept.
pub(super) fn merge_deployed_defaults(
    by_file: Vec<Vec<ClientViolation>>,
    files: &[LoadedFile],
) -> Vec<ClientViolation> {
    let part = |found: &ClientViolation| &files[found.client.file].parts()[found.client.part];
    let key = |found: &ClientViolation| {
        let Violation { finding: Finding { message, keys, .. }, shortfall, .. } = &found.violation;
        (shortfall.as_ref().is_some_and(|shortfall| !shortfall.is_set) && !keys.is_empty()).then(|| {
            let part = part(found);
            (&part.identity().service, &part.identity().name, part.profile(None), message.clone())
        })
    };
    let (deployed, mut all): (Vec<_>, Vec<_>) = by_file.into_iter().flatten().partition(|found| {
        key(found).is_some() && part(found).client().is_some_and(|client| client.deployed_module.is_some())
    });
    let positions: HashMap<_, _> =
        all.iter().enumerate().filter_map(|(index, found)| Some((key(found)?, index))).collect();
    for found in deployed {
        match key(&found).and_then(|key| positions.get(&key)) {
            Some(index) => all[*index].merge(&found),
            None => all.push(found),
        }
    }
    all
}

/// Merges a rendered connector's requirement finding into that of its worker, whose line sets the value.
pub(super) fn merge_inherited_from_workers(
    all: Vec<ClientViolation>,
    inventory: &Inventory,
) -> Vec<ClientViolation> {
    let (inherited, mut all): (Vec<_>, Vec<_>) = all.into_iter().partition(|found| {
        found.violation.shortfall.as_ref().is_some_and(|facts| facts.is_from_worker)
            && rendered_environment(found.client, &inventory.files).is_some()
    });
    for found in inherited {
        let is_cause = |other: &&mut ClientViolation| {
            let shortfalls = found.violation.shortfall.as_ref().zip(other.violation.shortfall.as_ref());
            shortfalls.is_some_and(|(own, other)| own.has_same_cause(other))
                && inventory.links.contains(&(found.client, other.client))
        };
        match all.iter_mut().find(is_cause) {
            Some(cause) => cause.merge(&found),
            None => all.push(found),
        }
    }
    all
}

/// Returns the name of the rendered environment that a read or unread client belongs to.
pub(super) fn rendered_environment(client: ClientId, files: &[LoadedFile]) -> Option<&String> {
    let file = &files[client.file];
    let unread = || file.unread_clients.get()?.first()?.1.rendered.as_ref();
    Some(&file.parts()[client.part].identity().rendered.as_ref().or_else(unread)?.name)
}

/// Merges identical findings of several clients at one location. Keeps the most severe, preferring a client
/// without a profile.
pub(super) fn merge_duplicates(mut all: Vec<ClientViolation>, files: &[LoadedFile]) -> Vec<ClientViolation> {
    if all.len() < 2 {
        return all;
    }
    all.sort_by_key(|found| {
        let file = &files[found.client.file];
        let severity = std::cmp::Reverse(found.violation.finding.severity);
        // Prefer the application's client to its container's, because its help text suits the application's
        // files.
        let directory = |index: usize| Path::new(&files[index].task.input.shown).parent();
        let is_remote = directory(found.client.file) != directory(found.violation.finding.file.0);
        (
            severity,
            found.violation.evidence,
            file.parts()[found.client.part].profile(None),
            is_remote,
            &file.task.input.shown,
        )
    });
    let mut merged: Vec<ClientViolation> = Vec::with_capacity(all.len());
    let mut positions: HashMap<_, usize> = HashMap::new();
    for found in all {
        let Finding { rule, span, message, .. } = &found.violation.finding;
        match positions.entry((*rule, *span, message.clone())) {
            Entry::Occupied(first) if found.is_duplicate_of(&merged[*first.get()]) => {
                let first = &mut merged[*first.get()];
                // The services that load a shared line may use different releases.
                if files[found.client.file].parts()[found.client.part].declared().is_some() {
                    let finding = &mut first.violation.finding;
                    finding.clients = finding.clients.union(found.violation.finding.clients);
                }
                first.merge(&found);
            }
            entry => {
                entry.or_insert(merged.len());
                merged.push(found);
            }
        }
    }
    merged
}

impl ClientViolation {
    pub(super) fn new(violation: Violation, client: ClientId, is_affected: bool) -> Self {
        Self {
            violation,
            client,
            is_affected,
            also_in: Vec::new(),
            public: Vec::new(),
            problems: BTreeSet::new(),
        }
    }

    /// Returns the settings that apply to the finding where it now is.
    pub(super) fn settings(&self, files: &[LoadedFile]) -> FindingSettings {
        let file = &files[self.violation.finding.file.0].task;
        let of_client = |id: &ClientId| {
            let listing = &files[id.file];
            FindingSettings::of_client(listing.parts()[id.part].declared(), &listing.task, file)
        };
        self.also_in.iter().map(of_client).fold(of_client(&self.client), FindingSettings::and)
    }

    /// Whether this violation duplicates `first`. One client's findings for different roles or releases are
    /// not duplicates, even with the same message.
    fn is_duplicate_of(&self, first: &Self) -> bool {
        self.client != first.client
            || (&self.violation.finding.roles, self.violation.finding.clients, &self.violation.finding.inner)
                == (
                    &first.violation.finding.roles,
                    first.violation.finding.clients,
                    &first.violation.finding.inner,
                )
    }

    fn merge(&mut self, repeat: &Self) {
        self.is_affected |= repeat.is_affected;
        self.problems.extend(repeat.problems.iter().cloned());
        let corrections = &mut self.violation.corrections;
        for correction in &repeat.violation.corrections {
            corrections.extend((!corrections.contains(correction)).then(|| correction.clone()));
        }
        if let (Some(own), Some(other)) = (&mut self.violation.shortfall, &repeat.violation.shortfall) {
            own.clients.extend_from_slice(&other.clients);
        }
        self.also_in.extend(repeat.also_in.iter().chain([&repeat.client]));
    }

    /// Marks a fix as unsafe if it edits a setting shared with clients in another file that do not have this
    /// finding. For a declared client, so is any edit of a shared file.
    pub(super) fn mark_fix_unsafe_if_shared(
        &mut self,
        files: &[LoadedFile],
        dependents: &HashMap<usize, Vec<usize>>,
    ) {
        // The plan of a window has already judged the other clients of its line.
        if self.violation.finding.rule == rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT {
            return;
        }

        let Some(fix) = self.violation.finding.fix.as_mut().filter(|fix| fix.safe) else { return };
        if let Some(declared) = files[self.client.file].parts()[self.client.part].declared() {
            fix.safe = fix.edits.iter().all(|edit| {
                let is_own =
                    declared.own_files().any(|own| own.name() == files[edit.file.0].document.source().name());
                let readers = dependents.get(&edit.file.0).into_iter().flatten().chain([&edit.file.0]);
                let mut clients = readers.flat_map(|&file| {
                    (0..files[file].document.parts().len()).map(move |part| ClientId { file, part })
                });
                is_own
                    && clients.all(|id| {
                        id == self.client
                            || self.also_in.contains(&id)
                            || declared.files.len() == 1 && id.file == self.client.file
                    })
            });
            return;
        }
        let reaches = |edit: &Edit, other: &LoadedFile| {
            let source = files[edit.file.0].document.source();
            let span = other.document.source_map().and_then(|map| map.global_span(source, edit.span));
            let mut entries =
                other.document.parts().iter().flat_map(crate::input::document::Document::entries);
            span.is_some_and(|span| {
                entries.any(|entry| entry.span().start < span.end && span.start < entry.span().end)
            })
        };
        fix.safe = !fix.edits.iter().any(|edit| {
            let readers = dependents.get(&edit.file.0).into_iter().flatten().chain([&edit.file.0]);
            let mut others = readers.filter(|file| {
                **file != self.client.file && self.also_in.iter().all(|other| other.file != **file)
            });
            others.any(|other| reaches(edit, &files[*other]))
        });
    }
}
