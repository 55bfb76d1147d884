//! Loads clients again with edits that are not written yet.

use std::{collections::BTreeMap, path::Path, sync::Arc};

use super::{
    error::SizingError,
    participant::{Participant, ParticipantKey, TimeoutSource},
    sizer::Sizer,
};
use crate::{
    analysis::{
        finding::{Edit, FileId},
        fix::{SideEffect, apply_edits, verify},
    },
    base::source::Source,
    engine::{load::reading::load_with_other_branches, request::files::Input},
    input::{document::Change, reader},
    model::classify::classify,
};

/// The original and the edited contents of each changed file, by file name.
pub(crate) type EditedFiles = BTreeMap<String, [Source; 2]>;

/// The clients of any role that read some files. A client in code has one participant for each of its branches.
pub(super) type Readers = BTreeMap<ParticipantKey, Vec<Participant>>;

/// Returns the files that lead to `clients` and to all readers of the `edited` files, sorted by name.
pub(super) fn inputs_for(sizer: &Sizer<'_>, clients: &[&Participant], edited: &[&Source]) -> Vec<Input> {
    let mut inputs: Vec<_> = clients.iter().map(|client| client.input.clone()).collect();
    inputs.extend(edited.iter().map(|file| sizer.input(Path::new(file.name()))));

    inputs.sort_by(|a, b| a.shown.cmp(&b.shown));
    inputs.dedup_by(|a, b| a.shown == b.shown);
    inputs
}

/// Loads the readers of `inputs`, among which are the `clients`. The last of the `texts` with a file's name replaces it.
pub(super) fn reload(
    sizer: &Sizer<'_>,
    clients: &[&Participant],
    inputs: &[Input],
    texts: &[&Source],
) -> Result<Readers, SizingError> {
    let lookup = sizer.lookup.with_overlay(texts.iter().copied());
    let (files, _) = load_with_other_branches(lookup, inputs.to_vec())?;

    let mut readers = Readers::new();
    for (task, file) in files {
        for (configured, classification) in classify(&file).zip_clients(&file) {
            for role in classification.roles() {
                let reader = Participant::new(role, &task, &task.input, configured.clone());
                readers.entry(reader.key()).or_default().push(reader);
            }
        }
    }

    // Branches are compared by their position, and a new line in code can change the order in which they are found.
    for branches in readers.values_mut() {
        branches.sort_by_cached_key(|branch| branch.timeout_source() == TimeoutSource::UnknownInCode);
    }

    // A flag or a pipeline may have given a file a role that its content does not show.
    for &client in clients {
        if client.configured.is_part() || readers.contains_key(&client.key()) {
            continue;
        }
        let text = texts.iter().rfind(|text| text.name() == client.input.shown);
        let mut reloaded = client.clone();
        if let Some(&text) = text {
            let file = Arc::new(reader::read(text.clone()));
            reloaded.configured = file.whole().clone();
            reloaded.whole_file = Some(file);
        }
        readers.insert(client.key(), vec![reloaded]);
    }
    Ok(readers)
}

/// Applies a change to `source`. The inner result is an error if another setting would change too.
pub(super) fn apply(source: &Source, change: Change) -> Option<Result<Source, SideEffect>> {
    let edit = Edit::of(FileId(0), (source.clone(), change));
    let changed = Source::new(source.name(), apply_edits(source, std::slice::from_ref(&edit))?);
    let [before, after] = [source, &changed].map(|source| reader::read(source.clone()));
    Some(verify(&before, &after, &[&edit], &[]).map(|()| changed))
}
