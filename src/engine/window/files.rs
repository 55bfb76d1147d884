//! Loads the named files, and gives each its role in the pipeline.

use std::{
    path::{Path, PathBuf},
    slice,
    sync::Arc,
};

use super::{
    error::SizingError,
    participant::{Participant, roles_in_window, select_for_role, timeout_owner},
    pipeline::LocatedPipeline,
    sizer::Sizer,
    transactional,
};
use crate::{
    base::source::{file_name, normalize_path},
    engine::{
        notices::Notices,
        rules::{
            code_signs::starts_by_itself,
            deployed::{Configuration, DeployedClient, DeployedClients},
        },
    },
    input::{frameworks::config_source::is_application_file, layout::is_properties, reader},
    kafka::Role,
    model::classify::classify,
    workspace::project::pipeline::Pipeline,
};

/// Returns the pipeline's configuration file, if any, for each role.
pub(super) fn files_by_role(pipeline: &Pipeline) -> [(Role, Option<&PathBuf>); 6] {
    [
        (Role::Producer, pipeline.producer.as_ref()),
        (Role::Consumer, pipeline.consumer.as_ref()),
        (Role::Streams, pipeline.streams.as_ref()),
        (Role::ConnectWorker, pipeline.worker.as_ref()),
        (Role::Connector, pipeline.connector.as_ref()),
        (Role::Broker, pipeline.broker.as_ref()),
    ]
}

impl Sizer<'_> {
    /// Loads the participants from the files of the flags and `paths`, and from the pipeline's files for the
    /// remaining roles. `client` supplies the writer, if it is known already. `loaded` may have the other files, whose
    /// loading would search the project again for each window.
    pub(crate) fn load_participants(
        &self,
        located: &LocatedPipeline,
        paths: &[PathBuf],
        client: Option<&DeployedClient>,
        loaded: Option<&DeployedClients>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Participant>, SizingError> {
        let mut participants = client.map_or_default(transactional::participants);
        // `--worker` replaces the worker that was found for a connector.
        participants.truncate(if self.flags.worker.is_some() { 1 } else { 2 });

        let mut add = |role: Option<Role>, path: &Path, participants: &mut Vec<Participant>| {
            let absolute = normalize_path(self.lookup.here.join(path));
            let is_writers_file = located.writer().is_some_and(|(_, file)| file == absolute);
            let is_loaded = client.is_some_and(|client| client.reads(&absolute) || is_writers_file);
            // A file of `client` may also configure the consumer or the worker.
            let adds_role = role.is_some_and(|role| {
                matches!(role, Role::Consumer | Role::ConnectWorker) && !has_role(participants, role)
            });
            if is_loaded && !adds_role {
                return Ok(());
            }

            // All writers of a window share its consumer.
            let is_shared =
                loaded.is_some() && role == Some(Role::Consumer) && !has_role(participants, Role::Consumer);
            if is_shared && let Some(consumer) = self.consumers.borrow().get(&absolute) {
                participants.push(consumer.clone());
                return Ok(());
            }

            // Reuse what the run has loaded.
            let configurations: &[Configuration] = match (loaded, role) {
                (Some(loaded), Some(Role::Consumer | Role::Broker)) => loaded.configurations(&absolute),
                (Some(loaded), _) => loaded.named_configurations(&absolute),
                (None, _) => &[],
            };
            self.select_from_file(role, path, configurations, participants, notices)?;

            if is_shared && let Some(consumer) = participants.last() {
                self.consumers.borrow_mut().insert(absolute, consumer.clone());
            }
            Ok::<_, SizingError>(())
        };

        // The command line comes first, because the pipeline only fills the roles that are left.
        for (role, path) in files_by_role(self.flags) {
            if let Some(path) = path {
                add(Some(role), path, &mut participants)?;
            }
        }
        for path in paths {
            add(None, path, &mut participants)?;
        }

        // The saved input comes before a consumer that the command line does not name as the input.
        let is_reader = self.names_only_readers(located, paths);
        if let Some(input) = located.saved_input() {
            let writer = timeout_owner(&participants).map(|writer| writer.input.clone());
            let is_unnamed = |part: &Participant| is_reader || Some(&part.input) == writer.as_ref();
            participants.retain(|part| {
                part.role != Role::Consumer || self.flags.consumer.is_some() || !is_unnamed(part)
            });
            if let Some(path) = input.file()
                && !has_role(&participants, Role::Consumer)
            {
                add(Some(Role::Consumer), &located.directory.join(path), &mut participants)?;
            }
        }
        let is_input_settled =
            located.saved_input().is_some() || (has_role(&participants, Role::Consumer) && !is_reader);

        for (role, path) in files_by_role(&located.pipeline) {
            if let Some(path) = path
                && !has_role(&participants, role)
                && !(role == Role::Consumer && is_input_settled)
            {
                add(Some(role), &located.directory.join(path), &mut participants)?;
            }
        }

        if !is_input_settled {
            if self.is_consumer_downstream(located, &participants) {
                participants.retain(|part| part.role != Role::Consumer);
            }
            for part in &mut participants {
                part.is_only_possible = part.role == Role::Consumer;
            }
        }
        self.drop_loaders_of_other_applications(&mut participants);
        Ok(participants)
    }

    /// Adds a participant for `role`, or else for each role of the file. Without `configurations`, it loads the file's clients.
    fn select_from_file(
        &self,
        role: Option<Role>,
        path: &Path,
        configurations: &[Configuration],
        participants: &mut Vec<Participant>,
        notices: &mut dyn Notices,
    ) -> Result<(), SizingError> {
        let input = self.input(path);
        let file = Arc::new(reader::read(self.read(&input)?));
        let mut candidates: Vec<_> = if configurations.is_empty() {
            Participant::load(&input, file.source(), &self.lookup, notices)?
        } else {
            configurations.iter().flat_map(|config| Participant::all_of(config, &input)).collect()
        };

        // A worker affects its connectors, but each connector has a separate window. A Compose file that runs the
        // application may also have a broker, which this file does not configure.
        candidates.retain(|candidate| {
            !matches!(candidate.role, Role::Connector | Role::Broker)
                || candidate.configured.source().name() == input.shown
                || role == Some(Role::Broker)
        });

        let is_pipeline_producer = role == Some(Role::Producer) && self.flags.producer.is_none();
        let is_framework = is_pipeline_producer && has_only_framework_producers(&candidates);
        let roles = match role {
            Some(role) if !is_framework => vec![role],
            _ => roles_in_window(&candidates),
        };
        if roles.is_empty() {
            return Err(SizingError::NoPart { path: input.shown, because: classify(&file).because });
        }

        for role in roles {
            if let Some(first) = participants.iter().find(|part| part.role == role) {
                return Err(SizingError::TwoFiles {
                    role,
                    first: first.input.shown.clone(),
                    second: input.shown,
                });
            }

            let participant = match select_for_role(&candidates, role, notices) {
                Some(selected) => selected,
                // No client of the file has the role that the user gave, so the whole file takes it.
                None => Participant {
                    role,
                    applied: self.lookup.settings_for(&input, notices)?,
                    input: input.clone(),
                    configured: file.whole().clone(),
                    whole_file: Some(Arc::clone(&file)),
                    loaders: Vec::new(),
                    file_for_new_lines: None,
                    is_only_possible: false,
                },
            };
            participants.push(participant);
        }
        Ok(())
    }

    /// Whether the command line has only the pipeline's own readers as paths. That does not make one the writer's input.
    fn names_only_readers(&self, located: &LocatedPipeline, paths: &[PathBuf]) -> bool {
        if self.flags.consumer.is_some() || paths.is_empty() {
            return false;
        }

        let readers = located.pipeline.members().filter(|(role, _)| *role == Role::Consumer);
        let readers: Vec<_> = readers.map(|(_, path)| located.absolute(path)).collect();
        paths.iter().all(|path| readers.contains(&normalize_path(self.lookup.here.join(path))))
    }

    /// Whether a pipeline's consumer only reads the writer's output, because each starts as an application of its own.
    /// The writer then cannot commit its offsets.
    fn is_consumer_downstream(&self, located: &LocatedPipeline, participants: &[Participant]) -> bool {
        let Some(writer) = timeout_owner(participants) else { return false };
        let Some(consumer) = participants.iter().find(|part| part.role == Role::Consumer) else {
            return false;
        };

        // Any application may load a plain file.
        let is_plain = |path: &Path| is_properties(file_name(path)) && !is_application_file(file_name(path));
        if located.pipeline.members().any(|(_, path)| is_plain(path)) {
            return false;
        }

        self.run_apart(writer, consumer)
    }

    /// Keeps the values of another application out of the writer's input, although it loads the same consumer's file.
    fn drop_loaders_of_other_applications(&self, participants: &mut [Participant]) {
        let Some(writer) = timeout_owner(participants).cloned() else { return };
        let writers = if writer.loaders.is_empty() { slice::from_ref(&writer) } else { &writer.loaders };

        for consumer in participants.iter_mut().filter(|part| part.role == Role::Consumer) {
            consumer.loaders.retain(|loader| !writers.iter().all(|writer| self.run_apart(writer, loader)));
        }
    }

    /// Whether two clients are each seen to start as an application of its own.
    fn run_apart(&self, writer: &Participant, consumer: &Participant) -> bool {
        let [first, second] = [writer, consumer].map(|part| part.configured.identity());
        if first.service_name().short == second.service_name().short && first.location == second.location {
            return false;
        }
        [writer, consumer].into_iter().all(|part| starts_by_itself(&part.configured, self.files()))
    }
}

fn has_role(participants: &[Participant], role: Role) -> bool {
    participants.iter().any(|part| part.role == role)
}

/// Whether Streams or Connect creates a file's producers, so that a pipeline's `producer` does not give it that role.
fn has_only_framework_producers(candidates: &[Participant]) -> bool {
    let is_framework = |candidate: &Participant| {
        matches!(candidate.role, Role::Streams | Role::Connector | Role::ConnectWorker)
            && candidate.applied.role.is_none()
    };
    candidates.iter().any(is_framework) && !has_role(candidates, Role::Producer)
}
