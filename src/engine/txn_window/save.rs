//! Saves the inputs that the user entered for clients as pipelines in `ackward.toml`.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use strum::VariantArray as _;

use super::{config_file::EditedConfig, local_files::LocalFiles, options::Sizing, window_files::WindowFiles};
use crate::{
    analysis::{
        fix::lock_directories,
        txn_window::{driver::Driver, inputs::InputName, sources::Origin},
    },
    base::{
        sort::unique_in_order,
        source::{Source, normalize_path, relative_path, slash_path},
    },
    engine::window::{LocatedPipeline, Participant, Query, SizingError, takes_precedence},
    kafka::Role,
    workspace::{
        git::display_path,
        project::{
            FILE_NAME, Project,
            pipeline::{InputConsumer, edit::PipelineEdit, role_key},
        },
    },
};

/// A pipeline that was written.
pub(crate) struct SavedPipeline {
    /// The display path of its `ackward.toml`.
    pub(crate) path: String,
    pub(crate) name: String,
}

/// The result of saving windows, or of previewing that.
pub(crate) enum SaveOutcome<T> {
    /// The warnings name the files that other clones lack, and that were left out.
    Done { result: T, warnings: Vec<String> },
    /// The windows are not saved, because other clones lack a writer's file. The text says why they lack it.
    Refused(String),
}

impl<T> SaveOutcome<T> {
    fn done(result: T, targets: &[Target]) -> Self {
        let warnings = unique_in_order(targets.iter().flat_map(|target| target.warnings.iter().cloned()));
        Self::Done { result, warnings }
    }
}

/// A pipeline to create or update.
struct Target {
    config: PathBuf,
    writer: PathBuf,
    id: Option<String>,
    edit: PipelineEdit,
    warnings: Vec<String>,
    /// The reason why other clones lack the writer's file, if the edit would add its path.
    refusal: Option<String>,
}

impl Target {
    /// Whether this pipeline covers the client of `query`, whose writer reads these `files`.
    fn covers(&self, query: &Query, files: &BTreeSet<PathBuf>) -> bool {
        if let Some(saved) = &query.pipeline {
            return saved.name == self.edit.name && saved.config_file().as_ref() == Some(&self.config);
        }
        files.contains(&self.writer)
            && self.id.as_ref().is_none_or(|id| query.client_id().as_ref() == Some(id))
    }

    /// Saves the `typed` inputs of a further writer, although the files of the earlier writers supply them.
    fn keep_needed_inputs(&mut self, typed: &[(&'static str, Option<String>)]) {
        for (key, value) in self.edit.inputs.iter_mut().filter(|(_, value)| value.is_none()) {
            if let Some((_, needed)) = typed.iter().find(|(other, _)| other == key) {
                value.clone_from(needed);
            }
        }
    }
}

impl Sizing {
    /// Writes the inputs that came from flags or the prompt. `name` names the first new pipeline. `has_profile` says
    /// that the user chose an environment, so that the others must not get these inputs.
    pub(crate) fn save(
        &self,
        clients: &[&Query],
        name: Option<&str>,
        has_profile: bool,
    ) -> Result<SaveOutcome<Vec<SavedPipeline>>, SizingError> {
        let planned = self.targets(clients, name, has_profile)?;
        if let Some(reason) = first_refusal(&planned) {
            return Ok(SaveOutcome::Refused(reason));
        }
        let configs = configs_of(&planned);
        let _locks = lock_directories(&configs);

        // Another process may have taken a name while this one waited.
        let targets = self.targets(clients, name, has_profile)?;
        self.edit_configs(&configs, &targets)?.into_iter().try_for_each(EditedConfig::write)?;

        let saved = |target: &Target| SavedPipeline {
            path: display_path(&target.config, &self.here),
            name: target.edit.name.clone(),
        };
        Ok(SaveOutcome::done(targets.iter().map(saved).collect(), &targets))
    }

    /// Returns the new text of each `ackward.toml` that [`Self::save`] would change.
    pub(crate) fn preview_save(
        &self,
        clients: &[&Query],
        name: Option<&str>,
        has_profile: bool,
    ) -> Result<SaveOutcome<Vec<Source>>, SizingError> {
        let targets = self.targets(clients, name, has_profile)?;
        if let Some(reason) = first_refusal(&targets) {
            return Ok(SaveOutcome::Refused(reason));
        }
        let configs = configs_of(&targets);

        let edited = self.edit_configs(&configs, &targets)?;
        Ok(SaveOutcome::done(edited.into_iter().filter_map(EditedConfig::into_change).collect(), &targets))
    }

    fn edit_configs<'a>(
        &self,
        configs: &'a BTreeSet<PathBuf>,
        targets: &[Target],
    ) -> Result<Vec<EditedConfig<'a>>, SizingError> {
        let mut edited = Vec::new();
        for config in configs {
            let mut in_file = targets.iter().filter(|target| target.config == *config);
            let apply =
                |text: &str| in_file.try_fold(text.to_owned(), |text, target| target.edit.apply(&text));
            edited.push(EditedConfig::new(config, &self.here, apply)?);
        }
        Ok(edited)
    }

    /// Plans one pipeline for each client that no earlier one covers.
    fn targets(
        &self,
        clients: &[&Query],
        name: Option<&str>,
        has_profile: bool,
    ) -> Result<Vec<Target>, SizingError> {
        let mut clients: Vec<_> = clients.to_vec();
        // A base file comes before its profiles, so that one pipeline covers them all.
        clients.sort_by_key(|query| query.writer().map_or(0, |writer| self.files_of(writer).len()));

        let window_files = WindowFiles::new(self, &clients, has_profile)?;
        let mut targets: Vec<Target> = Vec::new();
        for query in clients {
            let files = query.writer().map_or_default(|writer| self.files_of(writer));
            if let Some(covering) = targets.iter_mut().find(|target| target.covers(query, &files)) {
                let local = self.local_files(query, &self.named_files(query, None), &covering.config);
                covering.keep_needed_inputs(&self.inputs_to_save(query, &local, &|path| slash_path(path)));
            } else {
                targets.push(self.target(query, &window_files, name, &targets)?);
            }
        }
        Ok(targets)
    }

    /// Returns the absolute paths of the files that configure a participant.
    fn files_of(&self, participant: &Participant) -> BTreeSet<PathBuf> {
        participant.sources().map(|source| self.absolute(source.name())).collect()
    }

    pub(super) fn absolute(&self, path: impl AsRef<Path>) -> PathBuf {
        normalize_path(self.here.join(path))
    }

    /// Finds the client's pipeline, or plans a new one whose name differs from those in `planned`.
    fn target(
        &self,
        query: &Query,
        window_files: &WindowFiles<'_>,
        name: Option<&str>,
        planned: &[Target],
    ) -> Result<Target, SizingError> {
        let candidates = window_files.candidates(query);
        let project = self.sizer(&[])?.lookup.project(candidates[0].parent().unwrap_or(&self.here))?;
        let declared: Vec<_> = project.layers.iter().flat_map(LocatedPipeline::all_in).collect();

        // A pipeline without a window may already name one of the files.
        let is_reusable = |located: &LocatedPipeline, file: &PathBuf| {
            !query.is_one_of_several
                && located.pipeline.transaction.is_none()
                && located.pipeline.writers().map(|(_, path)| located.absolute(path)).eq([file.clone()])
                && (located.pipeline.id.is_none() || located.pipeline.id == query.client_id())
                && name.is_none_or(|name| name == located.name)
                && planned.iter().all(|target| target.edit.name != located.name)
        };
        let reused = candidates
            .iter()
            .find_map(|file| Some((file, declared.iter().find(|located| is_reusable(located, file))?)));
        let file = reused.map_or(&candidates[0], |(file, _)| file).clone();
        let existing = query.pipeline.as_deref().or(reused.map(|(_, located)| located));

        let config = existing
            .and_then(LocatedPipeline::config_file)
            .unwrap_or_else(|| self.config_for_new_pipeline(&project, &file));
        let relative =
            |path: &Path| relative_path(&self.absolute(path), config.parent().unwrap_or(&self.here));
        let mut named = self.named_files(query, existing);
        let local = self.local_files(query, &named, &config);
        named.retain(|participant| !local.roles.contains(&participant.role));

        let mut keys = Vec::new();
        let mut refusal = None;
        if let Some(writer) = query.writer()
            && existing.is_none_or(|located| located.writer().is_none())
        {
            keys.push((role_key(writer.role), relative(&file)));
            refusal = self.why_local(&file, &config);
        }
        let mut input = self.input.clone().filter(|answer| *answer == InputConsumer::None);
        for other in named {
            // The dialogue asks about a consumer in all of its environments.
            let answer = self.input.as_ref().and_then(InputConsumer::file);
            if other.role == Role::Consumer && has_input(query) {
                let path = answer.unwrap_or_else(|| Path::new(&other.input.shown));
                input = Some(InputConsumer::File(relative(path).into()));
            } else {
                keys.push((role_key(other.role), relative(Path::new(&other.input.shown))));
            }
        }

        let inputs = self.inputs_to_save(query, &local, &relative);
        let mut edit = PipelineEdit { keys, inputs, input, ..PipelineEdit::default() };

        if let Some(existing) = existing {
            edit.name.clone_from(&existing.name);
        } else if let Some(writer) = query.writer() {
            let base = name.map_or_else(|| default_name(writer), str::to_owned);
            edit.name = unused_name(base, &declared, planned);
        }

        // A pipeline that selected the writer keeps its coverage.
        let id =
            if query.pipeline.is_some() { None } else { window_files.id(query, &file, reused.is_some()) };
        edit.keys.extend(id.clone().map(|id| ("id", id)));
        edit.keys.extend(self.flags.broker_version.clone().map(|version| ("broker-version", version)));
        Ok(Target { config, writer: file, id, edit, warnings: local.warnings, refusal })
    }

    /// Returns the nearest `ackward.toml` of the writer's `file`. A new one goes in the repository's root, or else in the
    /// working directory if that contains the file, or else next to the file.
    fn config_for_new_pipeline(&self, project: &Project, file: &Path) -> PathBuf {
        if let Some(nearest) = project.layers.first() {
            nearest.folder.join(Path::new(&*nearest.shown).file_name().unwrap_or_default())
        } else if project.top.parent().is_some() {
            project.top.join(FILE_NAME)
        } else if file.starts_with(&self.here) {
            self.here.join(FILE_NAME)
        } else {
            file.parent().unwrap_or(&self.here).join(FILE_NAME)
        }
    }

    /// Returns the participants other than the writer that the command line or the dialogue names. A reader that the
    /// `existing` pipeline lists is left out.
    fn named_files<'q>(&self, query: &'q Query, existing: Option<&LocatedPipeline>) -> Vec<&'q Participant> {
        let is_answered = self.input.is_some();
        let mut participants = Vec::from_iter(if is_answered { query.consumers().next() } else { None });
        for participant in &query.participants {
            let is_consumer = participant.role == Role::Consumer;
            let is_writer = query.writer().is_some_and(|writer| std::ptr::eq(writer, participant));
            if is_writer || participant.is_only_possible || (is_consumer && is_answered) {
                continue;
            }

            let absolute = self.absolute(&participant.input.shown);
            let mut named =
                self.paths.iter().map(PathBuf::as_path).chain(self.flags.files().map(|(_, file)| file));
            let is_named = named.any(|file| self.absolute(file) == absolute);

            let is_found_with_writer =
                is_consumer && self.flags.consumer.is_none() && query.reads(&participant.input.shown);
            let is_listed = is_consumer
                && !has_input(query)
                && existing.is_some_and(|located| {
                    located.pipeline.consumers.iter().any(|file| located.absolute(file) == absolute)
                });
            if is_named && !is_found_with_writer && !is_listed {
                participants.push(participant);
            }
        }
        participants
    }

    /// Returns the keys of `[pipeline.transaction]`: the typed inputs, the measurements, and the figures of the `local` files.
    fn inputs_to_save(
        &self,
        query: &Query,
        local: &LocalFiles,
        relative: &dyn Fn(&Path) -> String,
    ) -> Vec<(&'static str, Option<String>)> {
        let mut keys = self.typed_inputs(query);
        for (input, figure) in &local.figures {
            let name = saved_key(*input, query);
            keys.retain(|(key, _)| *key != name);
            keys.push((name, Some(figure.as_flag())));
        }

        let flags = self.flags.transaction.clone().unwrap_or_default();
        let measured = [
            ("latencies", flags.latencies.as_deref().map(relative)),
            ("latency-column", flags.latency_column),
            (
                "latency-percentile",
                flags.latency_percentile.map(|percentile| <&str>::from(percentile).into()),
            ),
            ("latency-unit", flags.latency_unit.map(|unit| <&str>::from(unit).into())),
        ];
        if !local.includes_measurements {
            keys.extend(measured.into_iter().filter(|(_, value)| value.is_some()));
            return keys;
        }

        // The figures replace earlier measurements. Those of Flink may be all that shows the type of application.
        keys.extend(measured.map(|(key, _)| (key, None)));
        if query.request.driver == Some(Driver::Flink) {
            keys.push(("for", Some(Driver::Flink.name().to_owned())));
        }
        keys
    }

    /// Returns the keys of `[pipeline.transaction]` for the inputs that the user entered. The value is `None` if the
    /// files supply the input, or if the user withdrew it at the prompt.
    fn typed_inputs(&self, query: &Query) -> Vec<(&'static str, Option<String>)> {
        let flags = self.flags.transaction.clone().unwrap_or_default();
        let mut keys = Vec::from_iter(flags.driver.map(|driver| ("for", Some(driver.name().to_owned()))));
        for &input in InputName::VARIANTS {
            let supplied =
                query.supplied.iter().find(|(name, _)| *name == input).map(|(_, candidate)| candidate.value);
            match query.request.sources.get(input) {
                Some(typed) if matches!(typed.origin, Origin::Flag(_) | Origin::Prompt) => {
                    // An equal timeout confirms one that an outside source may replace.
                    let confirms = input == InputName::Timeout
                        && query.request.unread.iter().any(|(unread, _)| *unread == input);
                    let is_supplied = supplied.is_some_and(|from_files| {
                        let is_redundant = from_files == typed.value && !confirms;
                        is_redundant || takes_precedence(input, from_files, typed.value)
                    });
                    keys.push((saved_key(input, query), (!is_supplied).then(|| typed.value.as_flag())));
                }
                Some(_) => {}
                None => keys.push((input.name(), None)),
            }
        }
        keys
    }
}

/// Returns the key for an input. The interruption keeps the name that the user gave, even for Flink.
fn saved_key(input: InputName, Query { request, .. }: &Query) -> &'static str {
    input.key(request.sources.interruption.or_else(|| request.interruption()))
}

/// Whether a consumer that the user names for this window is its input. Otherwise it is a reader of the pipeline.
fn has_input(query: &Query) -> bool {
    query.request.driver.is_none_or(Driver::has_input)
}

fn first_refusal(targets: &[Target]) -> Option<String> {
    targets.iter().find_map(|target| target.refusal.clone())
}

fn configs_of(targets: &[Target]) -> BTreeSet<PathBuf> {
    targets.iter().map(|target| target.config.clone()).collect()
}

/// Returns `base`, or else the first of `base-2`, `base-3` and so on that no pipeline has.
fn unused_name(base: String, declared: &[LocatedPipeline], planned: &[Target]) -> String {
    let is_taken = |name: &String| {
        declared.iter().any(|located| located.name == *name)
            || planned.iter().any(|target| target.edit.name == *name)
    };
    if !is_taken(&base) {
        return base;
    }

    let mut numbered = (2..=usize::MAX).map(|number| format!("{base}-{number}"));
    numbered.find(|name| !is_taken(name)).unwrap_or(base)
}

/// Names a pipeline after its service. A service that is only a path loses its extension.
fn default_name(writer: &Participant) -> String {
    let identity = writer.configured.identity();
    let file = writer.configured.source().file_name();
    let service = identity.service_name().short;
    match service {
        "" | "." => slash_path(&Path::new(file).with_extension("")),
        path if path.ends_with(file) => slash_path(&Path::new(path).with_extension("")),
        _ => service.into(),
    }
}
