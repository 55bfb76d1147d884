//! Finds the files that a pipeline names but that do not exist, and where they may have moved.

use std::path::{Path, PathBuf};

use super::reading::load_clients;
use crate::{
    base::{
        sort::group_by_key,
        source::{normalize_path, relative_path},
        stage::Stage,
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
            let suffix = path.iter().rev().zip(old.iter().rev()).take_while(|(new, old)| new == old).count();
            ((is_suitable, suffix, path.parent() == old.parent()), path)
        });
        let is_early = |path: &Path| Stage::preferring_production(&relative_path(path, directory)).is_early();
        let ranked = ranked
            .filter(|((is_suitable, suffix, _), _)| *is_suitable || *suffix > 0)
            .filter(|(_, path)| is_early(&old) || !is_early(path));
        #[cfg(feature = "system")]
        let ranked =
            ranked.filter(|(_, path)| !crate::workspace::git::existed_together(directory, &old, path));
        let ((is_suitable, suffix, has_directory), candidates) =
            group_by_key(ranked).into_iter().max_by_key(|(rank, _)| *rank).unwrap_or_default();
        Self {
            role,
            written: written.into(),
            candidates,
            are_similar: is_suitable && (suffix > 0 || has_directory),
        }
    }

    /// Returns the error message for the first missing file of a pipeline, with the line to write.
    pub(crate) fn error(
        pipeline: &Pipeline,
        name: &str,
        directory: &Path,
        lookup: &Lookup,
    ) -> Option<String> {
        let all = Self::all(pipeline, directory, lookup);
        let missing = all.first()?;
        let shown = |path: &Path| {
            display_path_in(&*lookup.file_system, &normalize_path(directory.join(path)), &lookup.here)
        };
        let (key, save) = (role_key(missing.role), format!("--pipeline {} --save", shell_word(name)));
        let remove = "if it was deleted, remove its line or the pipeline";
        let advice = match &missing.candidates[..] {
            [] if all.iter().all(|file| file.candidates.is_empty()) => format!(
                "if it moved, write `{key} = \"NEW_PATH\"`; if it was deleted, remove its line, or let ackward do that: run `ackward txn-window {save}`"
            ),
            [only] => {
                // The command succeeds only if it names the successor of every missing file.
                let words = all.iter().map(|file| match &file.candidates[..] {
                    [only] => Some(format!("{} ", shell_word(&shown(only)))),
                    _ => None,
                });
                let paths: Option<String> = words.collect();
                let command = paths
                    .map(|paths| format!(" or run `ackward txn-window {paths}{save}`"))
                    .unwrap_or_default();
                format!(
                    "if it is now {}, write `{key} = {:?}`{command}; {remove}",
                    shown(only),
                    relative_path(only, directory)
                )
            }
            _ => format!("if it moved, write `{key} = \"NEW_PATH\"`; {remove}"),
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
