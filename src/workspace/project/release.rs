//! Finds the line of the project's configuration that names the release of a file.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    client_from::ClientFrom,
    config::Override,
    layers::{Layer, Project},
    settings::{SettingSource, Settings, Sourced},
    spanned::Spanned,
};
use crate::base::source::FileSpan;

/// An `[[override]]` that names a release, identified by its text so that it can be found in another revision.
#[derive(PartialEq, Eq)]
pub(crate) struct ReleaseOverride {
    file: Arc<str>,
    paths: Vec<String>,
    client: String,
}

impl ReleaseOverride {
    fn of(block: &Override, layer: &Layer) -> Option<Self> {
        Some(Self {
            file: Arc::clone(&layer.shown),
            paths: block.paths.iter().map(|path| path.value.clone()).collect(),
            client: block.client.as_ref()?.value.clone(),
        })
    }
}

impl Project {
    /// Returns the nearest `client-from`, and the directory of the project that has it or extends its file.
    pub(crate) fn client_from(&self) -> Option<(&ClientFrom, &Path)> {
        self.enclosing_layers()
            .find_map(|(project, layer)| Some((layer.client_from()?, &*project.layers[0].folder)))
    }

    /// Returns the default settings with the release for the absolute path `file`. That is the `client` of an override or
    /// a pipeline, or else the nearest general one.
    pub(super) fn settings_with_release(&self, file: Option<&Path>) -> Settings {
        let layers = || self.enclosing_layers().map(|(_, layer)| layer);
        if let Some(file) = file
            && let Some(client) = layers().find_map(|layer| layer.exact_release(file, &self.here))
        {
            return Settings { client, is_client_exact: true, ..Settings::default() };
        }

        let mut settings = Settings::default();
        if let Some((client, layer)) = layers().find_map(|layer| Some((layer.config.client.as_ref()?, layer)))
        {
            settings.client = Sourced::from_layer(client.value.clone(), client, layer);
        }
        settings
    }

    /// Returns the override that names the release of the absolute path `file`.
    pub(crate) fn release_override(&self, file: &Path) -> Option<ReleaseOverride> {
        let (_, layer) =
            self.enclosing_layers().find(|(_, layer)| layer.exact_release(file, &self.here).is_some())?;
        ReleaseOverride::of(layer.release_override(file, &self.here)?.0, layer)
    }

    /// Whether `at` is a path of an override in this project that `old` has too.
    pub(crate) fn has_path_of(&self, old: &ReleaseOverride, at: &FileSpan) -> bool {
        let layers = self.enclosing_layers().map(|(_, layer)| layer);
        let own =
            layers.filter(|layer| layer.shown == old.file && layer.contents().name() == at.source.name());
        own.flat_map(|layer| &layer.config.overrides)
            .flat_map(|block| &block.value.paths)
            .any(|path| path.source_span() == at.span && old.paths.contains(&path.value))
    }

    /// Returns the place of the override `old`, if this project has it unchanged and it matches none of `files`.
    pub(crate) fn unchanged_override_missing(
        &self,
        old: &ReleaseOverride,
        files: &[PathBuf],
    ) -> Option<SettingSource> {
        let (_, layer) = self.enclosing_layers().find(|(_, layer)| layer.shown == old.file)?;
        let mut blocks = layer.config.overrides.iter().zip(&layer.overrides);
        let (block, paths) =
            blocks.find(|(block, _)| ReleaseOverride::of(&block.value, layer).as_ref() == Some(old))?;

        let is_missed = files.iter().all(|file| paths.matching(file, &self.here).is_none());
        is_missed.then_some(Sourced::from_layer((), block.value.client.as_ref()?, layer).by)
    }
}

impl Layer {
    pub(crate) fn client_from(&self) -> Option<&ClientFrom> {
        self.config.client_from.as_ref().map(|from| &from.value)
    }

    /// Returns the `client` of the last override for `file`, or else of its last pipeline.
    fn exact_release(&self, file: &Path, working_dir: &Path) -> Option<Sourced<String>> {
        if let Some((_, client)) = self.release_override(file, working_dir) {
            return Some(Sourced::from_layer(client.value.clone(), client, self));
        }
        let named = self
            .pipelines_with(file)
            .filter_map(|pipeline| Some(Sourced::from_layer(pipeline.value.client.clone()?, pipeline, self)));
        named.last()
    }

    /// Returns the last override for `file` that has a `client`, and that key.
    fn release_override(&self, file: &Path, working_dir: &Path) -> Option<(&Override, &Spanned<String>)> {
        let blocks = self.overrides_for(file, working_dir).into_iter().rev();
        blocks
            .map(|index| &self.config.overrides[index].value)
            .find_map(|block| Some((block, block.client.as_ref()?)))
    }
}
