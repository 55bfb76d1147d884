//! Loads clients again with edits that are not written yet.

use std::{collections::BTreeMap, sync::Arc};

use super::{error::SizingError, participant::Participant, sizer::Sizer};
use crate::{
    analysis::{
        finding::{Edit, FileId},
        fix::{SideEffect, apply_edits, verify},
    },
    base::source::Source,
    engine::lint::{files::Input, load::reading::load_with_other_branches},
    input::{document::Change, reader},
};

/// The original and the edited contents of each changed file, by file name.
pub(crate) type EditedFiles = BTreeMap<String, [Source; 2]>;

/// Loads the clients that `input` contributes to, with the `edited` files and then `changed` applied. `client` is one of them.
pub(super) fn reload(
    sizer: &Sizer<'_>,
    client: &Participant,
    input: &Input,
    edited: &EditedFiles,
    changed: Option<&Source>,
) -> Result<Vec<Participant>, SizingError> {
    let texts = || edited.values().map(|[_, new]| new).chain(changed);
    let source = match texts().rfind(|source| source.name() == input.shown) {
        Some(source) => source.clone(),
        None => sizer.read(input)?,
    };

    let (files, _) =
        load_with_other_branches(sizer.lookup.with_overlay(texts().chain([&source])), input.clone())?;
    let mut clients = Participant::of_files(files, input, &source);
    // A flag may have given the file a role that its content does not show.
    if !client.document.is_part()
        && *input == client.input
        && clients.iter().all(|one| one.role != client.role)
    {
        clients.push(Participant { document: Arc::new(reader::read(source)), ..client.clone() });
    }
    Ok(clients)
}

/// Applies a change to `source`. The inner result is an error if another setting would change too.
pub(super) fn apply(source: &Source, change: Change) -> Option<Result<Source, SideEffect>> {
    let edit = Edit::of(FileId(0), change);
    let changed = Source::new(source.name(), apply_edits(source, std::slice::from_ref(&edit))?);
    let [before, after] = [source, &changed].map(|source| reader::read(source.clone()));
    Some(verify(&before, &after, &[&edit], &[]).map(|()| changed))
}
