//! Finds the files that a pipeline names but that do not exist, and where they may have moved.

use std::path::{Path, PathBuf};

use super::reading::load_clients;
use crate::{
    base::{
        sort::group_by_key,
        source::{normalize_path, relative_path},
        text::shell_word,
    },
    engine::lint::{
        notices::NoNotices,
        request::{files, lookup::Lookup, pipelines::file_outside_checkout, scope::Scope, task::Task},
    },
    input::{assembly::ProjectInfo as _, document::Document},
    kafka::Role,
    model::classify::classify,
    workspace::{
        git::display_path_in,
        project::{Pipeline, pipeline::role_key},
    },
};

pub(crate) struct MissingFile {
    pub(crate) role: Role,
    /// The path as the pipeline has it.
    pub(crate) written: PathBuf,
    /// The absolute paths of the likeliest files of the same role that no pipeline has.
    pub(crate) candidates: Vec<PathBuf>,
    /// Whether the candidates have the missing file's name or directory.
    pub(crate) are_similar: bool,
}

impl MissingFile {
    /// Returns the missing files of a pipeline whose paths are relative to `directory`.
    pub(crate) fn all(pipeline: &Pipeline, directory: &Path, lookup: &Lookup) -> Vec<Self> {
        if file_outside_checkout(pipeline, directory, lookup).is_some() {
            return Vec::new();
        }
        let missing = pipeline
            .files()
            .filter(|(_, path)| !lookup.file_system.is_file(&normalize_path(directory.join(path))));
        missing.map(|(role, path)| Self::search(role, path, directory, lookup)).collect()
    }

    fn search(role: Role, written: &Path, directory: &Path, lookup: &Lookup) -> Self {
        let (old, scope) = (
            normalize_path(directory.join(written)),
            Scope { here: lookup.here.clone(), ..Scope::default() },
        );
        let inputs = files::find_in(&*lookup.file_system, &scope, &[directory.into()]).0.inputs;
        let (mut loaded, _) =
            load_clients(lookup.without_gate().with_separate_notices(), inputs, &mut NoNotices)
                .unwrap_or_default();
        loaded.retain(|(task, document)| {
            classify(document).roles().contains(&role) && is_available(task, lookup)
        });
        let ranked = loaded.iter().map(|(task, document)| {
            let path = task.input.path(&lookup.here);
            let is_suitable =
                role != Role::Producer || document.parts_or_self().iter().any(Document::has_transactional_id);
            ([is_suitable, path.file_name() == old.file_name(), path.parent() == old.parent()], path)
        });
        let ranked = ranked.filter(|([is_suitable, has_name, _], _)| *is_suitable || *has_name);
        #[cfg(feature = "system")]
        let ranked =
            ranked.filter(|(_, path)| !crate::workspace::git::existed_together(directory, &old, path));
        let ([is_suitable, has_name, has_directory], candidates) =
            group_by_key(ranked).into_iter().max_by_key(|(rank, _)| *rank).unwrap_or_default();
        Self {
            role,
            written: written.into(),
            candidates,
            are_similar: is_suitable && (has_name || has_directory),
        }
    }

    /// Returns the error message for the first missing file of a pipeline, with the line to write.
    pub(crate) fn error(
        pipeline: &Pipeline,
        name: &str,
        directory: &Path,
        lookup: &Lookup,
    ) -> Option<String> {
        let missing = Self::all(pipeline, directory, lookup).into_iter().next()?;
        let shown = |path: &Path| {
            display_path_in(&*lookup.file_system, &normalize_path(directory.join(path)), &lookup.here)
        };
        let (key, save) = (role_key(missing.role), format!("--pipeline {} --save", shell_word(name)));
        let advice = match &missing.candidates[..] {
            [] => format!(
                "if it moved, write `{key} = \"NEW_PATH\"`; if it was deleted, run `ackward txn-window {save}`"
            ),
            [first, ..] => format!(
                "if it is now {}, write `{key} = {:?}` or run `ackward txn-window {} {save}`; if it was deleted, remove its line or the pipeline",
                shown(first),
                relative_path(first, directory),
                shell_word(&shown(first))
            ),
        };
        Some(format!("{}: no such file; {advice}", shown(&missing.written)))
    }
}

/// Whether a file may join a pipeline. Pipelines can share a broker or a consumer, but not a writer.
fn is_available(task: &Task, lookup: &Lookup) -> bool {
    let path = task.input.path(&lookup.here);
    !lookup.is_excluded_or_test(&path)
        && task.applied.project.enclosing_layers().all(|(_, layer)| {
            let mut writers = layer.pipelines().flat_map(|(pipeline, _)| pipeline.value.writers());
            writers.all(|(_, writer)| normalize_path(layer.folder.join(writer)) != path)
        })
}
