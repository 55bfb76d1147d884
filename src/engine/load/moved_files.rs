//! Finds the files that a pipeline names but that do not exist, and where they may have moved.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::reading::load_clients;
use crate::{
    analysis::rule::rule,
    base::{
        rule_id,
        sort::group_by_key,
        source::{normalize_path, relative_path},
        stage::Stage,
        text::shell_word,
    },
    engine::{
        error::Error,
        notices::NoNotices,
        request::{
            file_request::FileRequest,
            files,
            lookup::Lookup,
            pipelines::{exists, file_outside_checkout},
            scope::Scope,
            task::Task,
        },
    },
    input::{assembly::ProjectInfo as _, client::Client},
    kafka::Role,
    model::classify::classify,
    workspace::{
        git::display_path_in,
        project::{
            Pipeline, Selection,
            pipeline::{INPUT_KEY, role_key},
        },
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
        let missing = pipeline.files().filter(|(_, path)| !exists(directory, path, lookup));
        missing.map(|(role, path)| Self::search(role, path, directory, lookup)).collect()
    }

    fn search(role: Role, written: &Path, directory: &Path, lookup: &Lookup) -> Self {
        let old = normalize_path(directory.join(written));
        let scope = Scope { here: lookup.here.clone(), ..Scope::default() };
        let inputs = files::find_in(&*lookup.file_system, &scope, &[directory.into()]).0.inputs;
        let (mut loaded, _) =
            load_clients(lookup.without_options().with_separate_notices(), inputs, &mut NoNotices)
                .unwrap_or_default();
        loaded.retain(|(task, file)| classify(file).roles().contains(&role) && is_available(task, lookup));

        // Rank the files: by their fitness for the role, then by the end of the path, then by the directory.
        let ranked = loaded.iter().map(|(task, file)| {
            let path = task.input.path(&lookup.here);
            let is_suitable =
                role != Role::Producer || file.clients().iter().any(Client::has_transactional_id);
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
        let missing_files = Self::all(pipeline, directory, lookup);
        let missing = missing_files.first()?;
        let shown = |path: &Path| {
            display_path_in(&*lookup.file_system, &normalize_path(directory.join(path)), &lookup.here)
        };

        if let Some(mistake) = missing.describe_if_no_file_name(directory, lookup) {
            return Some(format!(
                "{}: {mistake}; a pipeline takes files, such as a service's application.yml, and [[require]] takes services",
                shown(&missing.written)
            ));
        }

        let is_input = pipeline.separate_input() == Some(&missing.written);
        let key = if is_input { INPUT_KEY } else { role_key(missing.role) };
        let save = format!("--pipeline {} --save", shell_word(name));
        let remove = "if it was deleted, remove its line or the pipeline";
        let advice = match &missing.candidates[..] {
            [] if missing_files.iter().all(|file| file.candidates.is_empty()) => format!(
                "if it moved, write `{key} = \"NEW_PATH\"`; if it was deleted, remove its line, or let ackward do that: run `ackward txn-window {save}`"
            ),
            [only] => {
                // The command succeeds only if it names the successor of every missing file.
                let words = missing_files.iter().map(|file| match &file.candidates[..] {
                    [only] => Some(format!("{} ", shell_word(&shown(only)))),
                    _ => None,
                });
                let paths: Option<String> = words.collect();
                let command =
                    paths.map_or_default(|paths| format!(" or run `ackward txn-window {paths}{save}`"));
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

    /// Describes the mistake if the path is a directory, a glob or the name of a service.
    fn describe_if_no_file_name(&self, directory: &Path, lookup: &Lookup) -> Option<&'static str> {
        if lookup.file_system.is_directory(&normalize_path(directory.join(&self.written))) {
            return Some("is a directory");
        }
        let text = self.written.to_string_lossy();
        if text.contains(['*', '?', '[', '{']) {
            return Some("patterns are not expanded");
        }
        (!text.contains(['.', '/', '\\'])).then_some("no such file")
    }
}

/// Fails if a pipeline lacks a file, and the request covers the directory of its `ackward.toml`. No requested file
/// leads to a pipeline whose files are all missing, so it would otherwise stop checking in silence.
pub(crate) fn verify_pipeline_files(request: &FileRequest) -> Result<(), Error> {
    let lookup = &request.lookup;
    let mut seen_projects = HashSet::new();
    let mut seen_layers = HashSet::new();
    // A project may have no file left to check.
    let directories = lookup.roots.iter().filter(|root| lookup.file_system.is_directory(root));
    let of_inputs = request.inputs.iter().map(|input| lookup.project_of(input));
    let projects = directories.map(|root| lookup.project(root)).chain(of_inputs).flatten();
    for project in projects.filter(|project| seen_projects.insert(Arc::as_ptr(project))) {
        let Some(directory) = project.layers.first().map(|nearest| &nearest.folder) else { continue };
        if !request.covers(directory) {
            continue;
        }
        let settings = project.settings(directory);
        let checks_windows = rule(rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT)
            .is_some_and(|rule| Selection::of(&settings).rules.contains(rule));
        // A file that is extended from another directory may describe files that this checkout never has.
        let layers = project.layers.iter().filter(|layer| layer.folder == *directory);
        for layer in layers.filter(|layer| seen_layers.insert(Arc::clone(&layer.shown))) {
            for declared in &layer.config.pipelines {
                let pipeline = &declared.value;
                let Some(cause) = MissingFile::error(pipeline, &pipeline.name, directory, lookup) else {
                    continue;
                };
                // The check of a saved window reports the missing file itself.
                if checks_windows && pipeline.transaction.is_some() && pipeline.writers().next().is_some() {
                    continue;
                }
                return Err(layer.error(declared, format!("pipeline {}: {cause}", pipeline.name)).into());
            }
        }
    }
    Ok(())
}

/// Whether a file may join a pipeline. Pipelines can share a broker or a consumer, but not a writer.
fn is_available(task: &Task, lookup: &Lookup) -> bool {
    let path = task.input.path(&lookup.here);
    !lookup.is_excluded_or_test(&path)
        && task.applied.project.enclosing_layers().all(|(_, layer)| {
            let mut writers = layer.config.pipelines.iter().flat_map(|pipeline| pipeline.value.writers());
            writers.all(|(_, writer)| normalize_path(layer.folder.join(writer)) != path)
        })
}
