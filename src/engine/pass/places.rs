//! Moves a finding from its client's file to the place at which it is reported.

use crate::{
    analysis::{
        finding::{FileId, Finding, Related},
        suppress,
    },
    base::{
        rule_id,
        source::{FileSpan, Span},
    },
    engine::load::{inventory::Inventory, loaded::LoadedFile},
    input::client::ClientEntry,
};

/// Moves a finding, its related locations and its edits from the client's file to the files that they are in.
pub(super) fn relocate(finding: &mut Finding, inventory: &Inventory) {
    let move_to = |file: &mut FileId, at: &FileSpan| {
        if let Some(index) = inventory.id_of(&at.source) {
            *file = index;
        }
    };

    if let Some(at) = &finding.at {
        move_to(&mut finding.file, at);
    }
    for related in &mut finding.related {
        move_to(&mut related.file, &related.at);
    }
    for edit in finding.fix.iter_mut().flat_map(|fix| &mut fix.edits) {
        move_to(&mut edit.file, &edit.at);
    }
}

/// Moves a finding from a shared file to one of its client's own files, such as a profile, if a comment there
/// suppresses it.
pub(super) fn move_to_suppressing_file(finding: &mut Finding, inventory: &Inventory) {
    let client = finding.client;
    let suppressed_in = |file: FileId| {
        let parsed = &inventory.files[file].parsed;
        let related = finding.related.iter().find(|related| related.file == file);
        let at =
            if file == finding.file { finding.at.clone() } else { related.map(|related| related.at.clone()) };
        let moved = vec![Finding { file, at, ..finding.clone() }];
        let (_, mut suppressed) = suppress::silence(parsed.document(), file, moved);
        suppressed.pop()
    };

    let declared = client.client(&inventory.files).declared();
    let own_files = declared.into_iter().flat_map(|client| client.own_files().rev());
    let mut others = vec![client.file];
    others.extend(own_files.filter_map(|source| inventory.id_of(source)));
    others.retain(|id| {
        *id != finding.file && inventory.files[*id].parsed.document().comments().next().is_some()
    });
    if others.is_empty() {
        return;
    }

    // The finding's own file comes before the earlier ones, so that a comment on its line is not left unused.
    let last = others.first().copied().filter(|id| *id == client.file);
    let mut candidates = last.into_iter().chain([finding.file]).chain(others);
    if let Some(moved) = candidates.find_map(suppressed_in) {
        *finding = moved.finding;
    }
}

/// Gives a line to a requirement's finding that has none.
pub(super) fn anchor_requirement(finding: &mut Finding, files: &[LoadedFile]) {
    finding
        .anchor_requirement(finding.client.client(files), &|finding| is_covered_by_comment(finding, files));
}

fn is_covered_by_comment(finding: &Finding, files: &[LoadedFile]) -> bool {
    let (reported, _) =
        suppress::silence(files[finding.file].parsed.document(), finding.file, vec![finding.clone()]);
    reported.is_empty()
}

/// Moves a requirement's finding to the override that causes it, unless a comment suppresses it at the client or at
/// the override's gap. The client's line stays as a related place, where baselines find it.
pub(super) fn move_to_override(finding: &mut Finding, inventory: &Inventory) {
    let Some(place) = finding.shortfall.as_ref().and_then(|facts| facts.overriding.clone()) else { return };
    let Some(file) = inventory.id_named(&place.file) else { return };
    anchor_requirement(finding, &inventory.files);

    let is_suppressed = |finding: &Finding| is_covered_by_comment(finding, &inventory.files);
    if is_suppressed(finding) {
        return;
    }

    let source_of = |file: FileId| inventory.files[file].parsed.source();
    finding.related.push(Related {
        file: finding.file,
        at: finding.at.clone().unwrap_or_else(|| source_of(finding.file).at(Span::at(0))),
        message: "the client".into(),
    });
    finding.file = file;
    finding.relabel("may override the client");

    // The finding stays at the gap only if a comment suppresses it there.
    finding.at = place.gap.map(|span| source_of(file).at(span));
    if place.gap.is_none() || !is_suppressed(finding) {
        finding.at = Some(source_of(file).at(place.span));
    }
}

/// Moves the finding about the default of 3.0.0 from a shared file to the service whose own release causes it, unless a
/// comment suppresses it there. The shared line stays as a related place, where baselines find it.
pub(super) fn move_to_service_with_bug(finding: &mut Finding, inventory: &Inventory) {
    let files = &inventory.files;
    if finding.rule != rule_id::IDEMPOTENCE_DEFAULT_NOT_APPLIED {
        return;
    }
    let client = finding.client.client(files);
    let is_release_shared = files[finding.file].task.applied.releases.overlaps(finding.releases);
    if client.declared().is_none() || is_release_shared || is_covered_by_comment(finding, files) {
        return;
    }
    let Some(own) = client.entries().find(ClientEntry::is_in_own_file) else { return };

    if let Some(at) = finding.at.replace(own.location()) {
        finding.related.push(Related { file: finding.file, at, message: "also loaded".into() });
    }
    finding.file = finding.client.file;
}
