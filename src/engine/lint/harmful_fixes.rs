//! Withdraws the fixes that would change more than their setting, so that no output offers them.

use std::{cell::LazyCell, collections::HashMap};

use super::{findings::FileFindings, inventory::Inventory};
use crate::{
    analysis::fix::{commits_offsets, disables_auto_commit},
    input::{document::Document, yaml::UsedAnchors},
};

/// Removes each such fix, and adds the reason to the help. File ids are indices into the inventory.
pub(super) fn withdraw(findings: &mut [FileFindings], inventory: &Inventory) {
    let dependents = LazyCell::new(|| inventory.dependents());
    let (mut anchors, mut commits) = (HashMap::new(), HashMap::new());
    for finding in findings.iter_mut().flat_map(|file| &mut file.reported) {
        let reason = finding.fix.iter().flat_map(|fix| &fix.edits).find_map(|edit| {
            let index = edit.file.0;
            let document = &inventory.files[index].document;
            let anchors = anchors.entry(index).or_insert_with(|| UsedAnchors::of(document));
            if anchors.changed_by(edit.span, &edit.text).is_some() {
                return Some("there is no automatic fix, because other keys use this YAML anchor");
            }
            if !disables_auto_commit(finding, edit, document.source()) {
                return None;
            }
            let commits = commits.entry(index).or_insert_with(|| all_commit(index, &dependents, inventory));
            // The help of a rule says how to commit, but a requirement would simply pass.
            (!commits.unwrap_or(!finding.rule.starts_with("requirement-"))).then_some(
                "there is no automatic fix, because this consumer was not seen to commit its offsets",
            )
        });
        if let Some(reason) = reason {
            finding.fix = None;
            finding.help =
                Some(finding.help.take().map_or(reason.into(), |help| format!("{help}; {reason}").into()));
        }
    }
}

/// Whether every consumer that reads a file commits its offsets. `None` if no program is in view.
fn all_commit(index: usize, dependents: &HashMap<usize, Vec<usize>>, inventory: &Inventory) -> Option<bool> {
    let name = inventory.files[index].document.source().name();
    let reads_file = |part: &&Document| {
        part.source().name() == name || part.entries().any(|entry| entry.source().name() == name)
    };
    let readers = dependents.get(&index).into_iter().flatten().copied().chain([index]);
    readers
        .map(|reader| &inventory.files[reader].document)
        .flat_map(|file| file.parts().iter().filter(reads_file).map(move |part| (part, file)))
        .filter(|(part, _)| part.client().is_some_and(|client| !client.is_test))
        .filter_map(|(part, file)| commits_offsets(part, file))
        .min()
}
