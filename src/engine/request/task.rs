//! A file together with the settings that apply to it.

use std::{path::Path, sync::Arc};

use super::{applied::FileSettings, files::Input};
use crate::{
    base::{
        source::{normalize_path, slash_path},
        stage::Stage,
        version::Family,
    },
    input::client::ParsedFile,
    kafka::{KeyId, Role},
    model::{
        classify::{self, Classification, Kind},
        effective::exists,
        family::is_librdkafka_by_keys_alone,
    },
    workspace::project::SettingSource,
};

/// An input file together with its resolved settings.
#[derive(Debug)]
pub struct Task {
    /// The file to read.
    pub input: Input,
    /// The settings that apply to the file.
    pub applied: Arc<FileSettings>,
}

impl Task {
    /// Determines what the file configures. A configured role overrides the content, except for unrelated
    /// files found by a directory search.
    pub fn classify(&self, file: &ParsedFile) -> Classification {
        let classification = self.classify_with_detected_library(file);
        if self.forces_java_client(file, &classification) {
            return self.classify_as_java_client(file);
        }
        classification
    }

    pub(crate) fn classify_as_java_client(&self, file: &ParsedFile) -> Classification {
        match &self.applied.role {
            Some((role, reason)) => classify::classify_as(file, *role, reason.clone()),
            None => classify::classify_as_java_client(file),
        }
    }

    /// Like [`Self::classify`], but does not treat a file with librdkafka's keys as a Java client just
    /// because a flag names a Java release.
    pub(crate) fn classify_with_detected_library(&self, file: &ParsedFile) -> Classification {
        if self.applied.library.is_java() {
            return self.classify_as_java_client(file);
        }
        let Some((role, reason)) = &self.applied.role else { return self.classify_by_contents(file) };
        if !self.input.named {
            let classification = classify::classify(file);
            let keeps_kind = match classification.kind {
                Kind::NotKafka => !self.is_client_named_by_pipeline(file),
                kind => matches!(kind, Kind::Dialect(_)),
            };
            if keeps_kind {
                return classification;
            }
        }
        classify::classify_as(file, *role, reason.clone())
    }

    fn classify_by_contents(&self, file: &ParsedFile) -> Classification {
        let classification = classify::classify(file);
        if self.rules_out_share_consumer(file, &classification) {
            return classify::without_share_consumers(file, &classification);
        }
        classification
    }

    /// Whether a file's contents suggest a share consumer, but none of its releases has one.
    pub(crate) fn rules_out_share_consumer(
        &self,
        file: &ParsedFile,
        classification: &Classification,
    ) -> bool {
        classification.zip_clients(file).any(|(_, part)| part.kind == Kind::Role(Role::ShareConsumer))
            && !self.applied.releases.iter().any(|release| exists(Role::ShareConsumer, release))
    }

    /// Whether a pipeline names the file as a client. For a producer or a consumer, one of Kafka's keys is then enough
    /// signs.
    fn is_client_named_by_pipeline(&self, file: &ParsedFile) -> bool {
        match self.applied.role_in_pipeline() {
            None | Some(Role::Broker) => false,
            Some(Role::Producer | Role::Consumer) => {
                file.whole().entries().any(|entry| KeyId::named(entry.key).is_some())
            }
            Some(_) => file.whole().entries().next().is_some(),
        }
    }

    /// Whether the project or `--client` forces a file with librdkafka's keys to be checked as a Java client, for which
    /// those keys are mistakes.
    pub(crate) fn forces_java_client(&self, file: &ParsedFile, classification: &Classification) -> bool {
        let settings = &self.applied.settings;
        self.applied.library.is_java()
            || (is_librdkafka_by_keys_alone(file, classification)
                && settings.client.by == SettingSource::Flag("--client")
                && self.applied.requested_releases().families().eq([Family::Java]))
    }

    /// Whether the file belongs to tests.
    pub(crate) fn is_test(&self, working_dir: &Path) -> bool {
        let path = normalize_path(self.input.path(working_dir));
        let FileSettings { project, build, .. } = &*self.applied;
        build.is_run_by_test_task
            || (project.is_test_file(&path, project.root(working_dir)) && !build.is_in_test_environment)
    }

    /// Returns the stage that the file's path names. Directories above its repository do not count.
    pub(crate) fn path_stage(&self, working_dir: &Path) -> Stage {
        let path = normalize_path(self.input.path(working_dir));
        let below = path.strip_prefix(self.applied.project.root(working_dir));
        below.map_or(Stage::Unnamed, |below| Stage::preferring_production(&slash_path(below)))
    }
}
