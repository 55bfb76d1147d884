//! Saves the inputs that the user entered for clients as pipelines in `ackward.toml`.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use strum::VariantArray as _;

use super::{config_file::EditedConfig, options::Sizing};
use crate::{
    analysis::fix::lock_directories,
    base::source::{Source, normalize_path, relative_path, slash_path},
    engine::lint::{
        NoNotices, files, load_clients,
        window::{LocatedPipeline, Participant, Query, SizingError, takes_precedence},
    },
    input::document::Document,
    kafka::Role,
    model::classify::{classify, classify_as},
    txn_window::{inputs::InputName, sources::Origin},
    workspace::{
        git::display_path,
        project::{
            FILE_NAME,
            pipeline::{edit::PipelineEdit, role_key},
        },
    },
};

/// A pipeline that was written.
pub(crate) struct SavedPipeline {
    /// The display path of its `ackward.toml`.
    pub(crate) path: String,
    pub(crate) name: String,
}

/// A pipeline to create or update.
struct Target {
    config: PathBuf,
    writer: PathBuf,
    id: Option<String>,
    edit: PipelineEdit,
}

impl Target {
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
    ) -> Result<Vec<SavedPipeline>, SizingError> {
        let configs = configs_of(&self.targets(clients, name, has_profile)?);
        let _locks = lock_directories(&configs);

        // Another process may have taken a name while this one waited.
        let targets = self.targets(clients, name, has_profile)?;
        self.edit_configs(&configs, &targets)?.into_iter().try_for_each(EditedConfig::write)?;

        let saved = |target: Target| SavedPipeline {
            path: display_path(&target.config, &self.here),
            name: target.edit.name,
        };
        Ok(targets.into_iter().map(saved).collect())
    }

    /// Returns the new text of each `ackward.toml` that [`Self::save`] would change.
    pub(crate) fn preview_save(
        &self,
        clients: &[&Query],
        name: Option<&str>,
        has_profile: bool,
    ) -> Result<Vec<Source>, SizingError> {
        let targets = self.targets(clients, name, has_profile)?;
        let configs = configs_of(&targets);

        let edited = self.edit_configs(&configs, &targets)?;
        Ok(edited.into_iter().filter_map(EditedConfig::into_change).collect())
    }

    fn edit_configs<'a>(
        &self,
        configs: &'a BTreeSet<PathBuf>,
        targets: &[Target],
    ) -> Result<Vec<EditedConfig<'a>>, SizingError> {
        let mut edited = Vec::new();
        for config in configs {
            let mut own = targets.iter().filter(|target| target.config == *config);
            let apply = |text: &str| own.try_fold(text.to_owned(), |text, target| target.edit.apply(&text));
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
        let mut targets: Vec<Target> = Vec::new();
        for query in clients {
            let files = query.writer().map(|writer| self.files_of(writer)).unwrap_or_default();
            let covering = targets.iter_mut().find(|known| match &query.pipeline {
                Some(own) => own.name == known.edit.name && own.config_file().as_ref() == Some(&known.config),
                None => {
                    files.contains(&known.writer)
                        && known.id.as_ref().is_none_or(|id| query.client_id().as_ref() == Some(id))
                }
            });
            if let Some(known) = covering {
                known.keep_needed_inputs(&self.typed_inputs(query, &|path| slash_path(path)));
            } else {
                targets.push(self.target(query, self.writer_file(query, has_profile), name, &targets)?);
            }
        }
        Ok(targets)
    }

    /// Returns the absolute paths of the files that configure a participant.
    fn files_of(&self, participant: &Participant) -> BTreeSet<PathBuf> {
        participant.sources().map(|source| self.absolute(source.name())).collect()
    }

    fn absolute(&self, path: impl AsRef<Path>) -> PathBuf {
        normalize_path(self.here.join(path))
    }

    /// Returns the file that a new pipeline names. For a declared client, that is its first own file among the requested
    /// paths, which covers the most environments.
    fn writer_file(&self, query: &Query, has_profile: bool) -> PathBuf {
        let Some(Participant { document, .. }) = query.writer() else { return self.here.join(FILE_NAME) };
        let requested =
            self.paths.iter().map(PathBuf::as_path).chain(self.said.writers().map(|(_, path)| path));
        let requested: Vec<_> = requested.map(|path| self.absolute(path)).collect();
        let declared = document.declared().filter(|_| !has_profile);
        let mut own =
            declared.iter().flat_map(|client| client.own_files()).map(|file| self.absolute(file.name()));
        own.find(|file| requested.iter().any(|path| file.starts_with(path)))
            .unwrap_or_else(|| self.absolute(document.source().name()))
    }

    /// Finds the client's pipeline, or plans a new one whose name differs from those in `planned`.
    fn target(
        &self,
        query: &Query,
        file: PathBuf,
        name: Option<&str>,
        planned: &[Target],
    ) -> Result<Target, SizingError> {
        let sizer = self.sizer(&[])?;
        let writer = query.writer();
        let directory = file.parent().unwrap_or(&self.here);
        let project = sizer.lookup.project(directory)?;
        let declared: Vec<_> = project.layers.iter().flat_map(LocatedPipeline::all_in).collect();
        let is_reusable = |located: &&LocatedPipeline| {
            !query.is_one_of_several
                && located.pipeline.transaction.is_none()
                && located.pipeline.writers().map(|(_, path)| located.absolute(path)).eq([file.clone()])
                && name.is_none_or(|name| name == located.name)
        };
        let existing = query.pipeline.as_deref().or_else(|| declared.iter().find(is_reusable));
        let config =
            existing.and_then(LocatedPipeline::config_file).unwrap_or_else(|| match project.layers.first() {
                Some(nearest) => {
                    nearest.folder.join(Path::new(&*nearest.shown).file_name().unwrap_or_default())
                }
                None if project.top.parent().is_some() => project.top.join(FILE_NAME),
                None => if file.starts_with(&self.here) { &self.here } else { directory }.join(FILE_NAME),
            });
        let relative =
            |path: &Path| relative_path(&self.absolute(path), config.parent().unwrap_or(&self.here));
        let mut edit = PipelineEdit {
            inputs: self.typed_inputs(query, &relative),
            driver: query.request.driver,
            ..PipelineEdit::default()
        };
        let mut id = None;
        if let Some(existing) = existing {
            edit.name.clone_from(&existing.name);
        } else if let Some(writer) = writer {
            let is_taken = |name: &String| {
                declared.iter().any(|one| one.name == *name)
                    || planned.iter().any(|one| one.edit.name == *name)
            };
            let base = name.map_or_else(|| default_name(writer), str::to_owned);
            let numbered = (2..=usize::MAX).map(|number| format!("{base}-{number}"));
            edit.name =
                [base.clone()].into_iter().chain(numbered).find(|name| !is_taken(name)).unwrap_or(base);
            id = (query.is_one_of_several || self.role_would_change(writer, &file)?)
                .then(|| query.client_id())
                .flatten();
        }
        for participant in &query.participants {
            let path = Path::new(&participant.input.shown);
            let is_writer = writer.is_some_and(|writer| std::ptr::eq(writer, participant));
            let is_named = self
                .paths
                .iter()
                .map(PathBuf::as_path)
                .chain(self.said.members().map(|(_, path)| path))
                .chain(self.said.broker.as_deref())
                .any(|named| self.absolute(named) == self.absolute(path));
            let is_found_with_writer = participant.role == Role::Consumer
                && self.said.consumer.is_none()
                && query.reads(&participant.input.shown);
            let is_listed = existing.is_some_and(|located| {
                let mut readers =
                    located.pipeline.consumers.iter().filter(|_| participant.role == Role::Consumer);
                readers.any(|own| located.absolute(own) == self.absolute(path))
            });
            if is_writer && existing.is_none_or(|existing| existing.writer().is_none()) {
                edit.keys.insert(0, (role_key(participant.role), relative(&file)));
            } else if is_named && !is_writer && !is_found_with_writer && !is_listed {
                edit.keys.push((role_key(participant.role), relative(path)));
            }
        }
        edit.keys.extend(id.clone().map(|id| ("id", id)));
        edit.keys.extend(self.said.broker_version.clone().map(|version| ("broker-version", version)));
        Ok(Target { config, writer: file, id, edit })
    }

    /// Returns the keys of `[pipeline.transaction]` for the inputs that the user entered. The value is `None` if the
    /// files supply the input, or if the user withdrew it at the prompt.
    fn typed_inputs(
        &self,
        query: &Query,
        relative: &dyn Fn(&Path) -> String,
    ) -> Vec<(&'static str, Option<String>)> {
        let flags = self.said.transaction.clone().unwrap_or_default();
        let mut keys = Vec::from_iter(flags.driver.map(|driver| ("for", Some(driver.name().to_owned()))));
        for &input in InputName::VARIANTS {
            let supplied = query.supplied.iter().find(|(name, _)| *name == input).map(|(_, own)| own.value);
            match query.request.sources.get(input) {
                Some(typed) if matches!(typed.origin, Origin::Flag(_) | Origin::Prompt) => {
                    // An equal timeout confirms one that an outside source may replace.
                    let confirms = input == InputName::Timeout
                        && query.request.unread.iter().any(|(unread, _)| *unread == input);
                    let is_supplied = supplied.is_some_and(|own| {
                        own == typed.value && !confirms || takes_precedence(input, own, typed.value)
                    });
                    keys.push((input.name(), (!is_supplied).then(|| typed.value.as_flag())));
                }
                Some(_) => {}
                None => keys.push((input.name(), None)),
            }
        }
        let measured = [
            ("latencies", flags.latencies.as_deref().map(relative)),
            ("latency-column", flags.latency_column),
            (
                "latency-percentile",
                flags.latency_percentile.map(|percentile| <&str>::from(percentile).into()),
            ),
            ("latency-unit", flags.latency_unit.map(|unit| <&str>::from(unit).into())),
        ];
        keys.extend(measured.into_iter().filter(|(_, value)| value.is_some()));
        keys
    }

    /// Whether listing `file` under the writer's role would change the results of `check`. The role can change which
    /// clients are found in the file, or how certain they are. A pipeline with an `id` avoids this, because it sets
    /// no roles.
    fn role_would_change(&self, writer: &Participant, file: &Path) -> Result<bool, SizingError> {
        if self.said.writers().any(|(_, path)| self.absolute(path) == file) {
            return Ok(false);
        }
        let input = files::named_input(display_path(file, &self.here).as_ref(), &self.here);
        let (loaded, _) = load_clients(self.sizer(&[])?.lookup, vec![input.clone()], &mut NoNotices)?;
        let is_inferred = |part: &Document| part.client().is_some_and(|client| client.inference.is_some());
        let changes = |document: &Document| {
            let detected = classify(document);
            detected.roles() != classify_as(document, writer.role, "").roles()
                || detected.is_prefixed
                || document.parts().iter().any(is_inferred)
        };
        // A declared client is loaded under the file of its environment, but takes the role of its base file.
        let is_declared = |part: &Document| part.declared().is_some();
        let mut affected = loaded.iter().filter(|(task, document)| {
            task.input.shown == input.shown || document.parts_or_self().iter().any(is_declared)
        });
        Ok(writer.role == Role::MirrorMaker || affected.any(|(_, document)| changes(document)))
    }
}

fn configs_of(targets: &[Target]) -> BTreeSet<PathBuf> {
    targets.iter().map(|target| target.config.clone()).collect()
}

/// Names a pipeline after its service. A service that is only a path loses its extension.
fn default_name(writer: &Participant) -> String {
    let identity = writer.document.identity();
    let file = writer.document.source().file_name();
    let service = identity.service_name().short;
    match service {
        "" | "." => slash_path(&Path::new(file).with_extension("")),
        path if path.ends_with(file) => slash_path(&Path::new(path).with_extension("")),
        _ => service.into(),
    }
}
