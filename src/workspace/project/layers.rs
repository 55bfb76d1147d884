//! Loads an `ackward.toml` and the files that it extends.

use std::{
    collections::HashMap,
    io,
    panic::AssertUnwindSafe,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    config::Config, error::ProjectError, gate::NamedService, glob_index::GlobIndex, globs::Globs,
    pipeline::Pipeline, required_version::check_required_version, spanned::Spanned,
};
use crate::{
    analysis::{rows::Requirement, txn_window::keys::PAUSE_KEYS},
    base::{
        source::{Source, normalize_path, relative_path},
        vfs::{DiskCase, FileSystem, read_unrestricted},
    },
    input::{
        assembly::{ConfigServer, DeclaredService},
        deployments::declared::DeclaredBlock,
        layout::is_test_path,
    },
    kafka::KeyId,
    workspace::git::{display_path_in, repository_root_in},
};

/// The maximum number of files in an `extends` chain.
const MAX_EXTENDS_CHAIN: usize = 8;

/// A loaded `ackward.toml`, together with the files that it extends.
///
/// Loading validates the required version, the globs and the names of rules, so resolving a
/// file's settings cannot fail. A directory without a configuration gets a project with no layers, which
/// gives the default settings.
#[derive(Debug)]
pub struct Project {
    /// The configuration file, followed by the files that it extends, nearest first. Empty if there is no
    /// configuration.
    pub layers: Vec<Layer>,
    /// The project root, at which upward searches stop: the repository root, or the directory whose
    /// configuration sets `root = true`.
    pub top: PathBuf,
    /// The working directory.
    pub here: PathBuf,
    /// Warnings about rule names that this version does not recognise.
    pub notices: Vec<String>,
}

/// One configuration file in an `extends` chain, with its globs compiled.
#[derive(Debug)]
pub struct Layer {
    /// The parsed contents of the file.
    pub config: Config,
    /// The file's path, formatted for display.
    pub shown: Arc<str>,
    /// The directory that contains the file.
    pub folder: PathBuf,
    /// The compiled `exclude` globs.
    pub exclude: Globs,
    /// The compiled `paths` of each `[[override]]` block, in order.
    pub overrides: Vec<Globs>,
    override_index: Option<GlobIndex>,
    /// The requirement of each `[[require]]` block, paired with its compiled `paths` globs.
    pub(super) requirements: Vec<(Globs, Arc<Requirement>)>,
    requirement_index: Option<GlobIndex>,
    /// Whether any `[[require]]` block has `profiles`.
    pub(super) requires_profiles: bool,
    /// The settings that its requirements and saved windows depend on, apart from those that decide guarantees.
    pub(super) checked_keys: Vec<&'static str>,
    /// Whether any `[[require]]` block has `services`.
    requires_services: bool,
    /// The project of the directory above, if the file was discovered and is not a root.
    pub(super) enclosing: Option<Arc<Project>>,
    /// The compiled `paths` and the contents of each `[[service]]` block. They never change, and the wrapper
    /// keeps the public types that contain a layer unwind safe.
    pub(super) services: AssertUnwindSafe<Vec<(Globs, Arc<DeclaredService>)>>,
    pub(crate) properties: Vec<Arc<DeclaredBlock>>,
    config_server: Option<Arc<ConfigServer>>,
    pub(super) forbids_comments: bool,
    /// The indexes of the pipelines that list each file, by its absolute path.
    pipeline_index: HashMap<PathBuf, Vec<usize>>,
    baseline: Option<PathBuf>,
    pub(super) source: Source,
}

impl Project {
    /// Returns the root of the repository, or `working_dir` outside a repository.
    pub(crate) fn root<'a>(&'a self, working_dir: &'a Path) -> &'a Path {
        if self.top.parent().is_some() { &self.top } else { working_dir }
    }

    pub(super) fn read(
        file_system: &dyn FileSystem,
        path: &Path,
        working_dir: &Path,
    ) -> Result<Self, ProjectError> {
        let top = path.parent().map_or(working_dir, |directory| repository_root_in(file_system, directory));
        let mut layers = vec![Layer::read(file_system, path, working_dir)?];
        let mut paths = vec![path.to_owned()];
        while let Some(last) = layers.last()
            && let Some(extends) = &last.config.extends
        {
            let written = DiskCase::default().respell(file_system, &last.folder, Path::new(&extends.value));
            let next = normalize_path(last.folder.join(written));
            if paths.contains(&next) {
                let chain: Vec<&str> = layers.iter().map(|layer| &*layer.shown).collect();
                return Err(last.error(extends, format!("circular `extends`: {}", chain.join(" → "))));
            }
            if layers.len() == MAX_EXTENDS_CHAIN {
                return Err(last.error(
                    extends,
                    format!("the `extends` chain is longer than {MAX_EXTENDS_CHAIN} files"),
                ));
            }
            let layer = Layer::read(file_system, &next, working_dir).map_err(|error| {
                // Report an unreadable file at the `extends` line, which is the line to fix.
                let cannot_be_read = error.place == display_path_in(file_system, &next, working_dir);
                if cannot_be_read {
                    last.error(extends, format!("{}: {}", extends.value, error.message))
                } else {
                    error
                }
            })?;
            layers.push(layer);
            paths.push(next);
        }
        let mut notices = Vec::new();
        for layer in &layers {
            notices.extend(layer.check_names()?);
        }
        let is_root = layers[0].config.root.as_ref().is_some_and(|root| root.value);
        let top = if is_root { layers[0].folder.clone() } else { top.to_owned() };
        Ok(Self { layers, top, here: working_dir.into(), notices })
    }

    /// Returns the glob that excludes a file, and the layer that defines it.
    pub fn exclusion(&self, file: &Path) -> Option<(&Layer, &Spanned<String>)> {
        if self.layers.iter().all(|layer| layer.exclude.patterns.is_empty()) {
            return None;
        }
        let file = normalize_path(self.here.join(file));
        self.layers.iter().find_map(|layer| Some((layer, layer.exclude.matching(&file, &self.here)?)))
    }

    /// Returns the advice to remove the key `preset`, for the nearest file that has it.
    pub(crate) fn preset_note(&self) -> Option<String> {
        let index = self.layers.iter().position(|layer| layer.config.preset.is_some())?;
        let (layer, extended) = self.layers[index..].split_first()?;
        let blocks_inherited_select =
            layer.config.select.is_none() && extended.iter().any(|layer| layer.config.select.is_some());
        let step = if blocks_inherited_select {
            "replace it with `select = [\"all\"]`, or this file inherits `select`"
        } else {
            "remove it"
        };
        let line = layer.line(layer.config.preset.as_ref()?);
        Some(format!("{}:{line}: `preset` selects nothing; {step}", layer.shown))
    }

    /// Returns the name of the first `[[service]]` that matches an absolute path.
    pub(crate) fn service_name(&self, file: &Path) -> Option<&str> {
        self.service(file).map(|service| service.name.as_str())
    }

    /// Returns the first `[[service]]` that matches an absolute path. An enclosing project whose
    /// requirements select services comes first.
    pub(crate) fn service(&self, file: &Path) -> Option<&Arc<DeclaredService>> {
        let mut requiring =
            self.binding_ancestors().filter(|outer| outer.layers.iter().any(|layer| layer.requires_services));
        if let Some(service) = requiring.find_map(|outer| outer.service(file)) {
            return Some(service);
        }
        let mut services = self.layers.iter().flat_map(|layer| layer.services.iter());
        services.find(|(paths, _)| paths.matching(file, &self.here).is_some()).map(|(_, service)| service)
    }

    /// Returns the nearest `[config-server]` for a file. If the file inherits a requirement, the search starts at the
    /// project that defines it. A nested project therefore cannot meet the requirement by declaring a config server.
    pub(crate) fn config_server(&self, file: &Path) -> Option<&Arc<ConfigServer>> {
        self.enclosing_layers().find(|(_, layer)| layer.config_server.is_some())?;
        let project = self.requiring_ancestor(file).unwrap_or(self);
        project.enclosing_layers().find_map(|(_, layer)| layer.config_server.as_ref())
    }

    /// Returns the `[[properties]]` blocks of this project and of the enclosing ones.
    pub(crate) fn properties_blocks(&self) -> impl Iterator<Item = &Arc<DeclaredBlock>> {
        self.enclosing_layers().flat_map(|(_, layer)| &layer.properties)
    }

    /// Returns the directory of the outermost `ackward.toml` that applies.
    pub(crate) fn outermost_directory(&self) -> Option<&Path> {
        let (outermost, _) = self.enclosing_layers().last()?;
        Some(&outermost.layers[0].folder)
    }

    /// Whether a pipeline, an override or a requirement names a file below `root`. A glob that also matches one of the
    /// `others` does not name it.
    pub(crate) fn names_file(&self, file: &Path, root: &Path, others: &[&Path]) -> bool {
        let service = relative_path(file, root);
        let names = |globs: &Globs| {
            let place_of_match = |path: &Path| globs.matching(path, &self.here).map(Spanned::span);
            place_of_match(file)
                .is_some_and(|place| others.iter().all(|other| place_of_match(other) != Some(place.clone())))
        };
        self.enclosing_layers().any(|(_, layer)| {
            layer.pipeline_index.contains_key(file)
                || layer.overrides.iter().any(names)
                || layer
                    .requirements
                    .iter()
                    .any(|(paths, required)| names(paths) || required.services.contains(&service))
        })
    }

    /// Whether an absolute path below `root` belongs to tests. A declared environment may be called `test`.
    pub(crate) fn is_test_file(&self, file: &Path, root: &Path) -> bool {
        file.strip_prefix(root).is_ok_and(is_test_path)
            && !self.properties_blocks().any(|block| block.names_environment(file))
    }

    pub(crate) fn has_requirements(&self) -> bool {
        self.layers.iter().any(Layer::has_requirements)
    }

    pub(crate) fn fails_on_unchecked(&self) -> bool {
        self.layers.iter().find_map(|layer| layer.config.fail_on_unchecked).unwrap_or(false)
    }

    /// The absolute path of the configured baseline.
    pub(crate) fn baseline(&self) -> Option<&Path> {
        self.layers.iter().find_map(|layer| layer.baseline.as_deref())
    }

    /// Whether overrides, pipelines, services or inherited requirements can give files in the same directory different settings.
    pub fn has_overrides(&self) -> bool {
        self.enclosing_layers()
            .any(|(_, layer)| !layer.config.overrides.is_empty() || !layer.config.pipelines.is_empty())
            || self.inherits_requirements()
            || self.client_from().is_some_and(|(from, _)| from.is_by_service())
    }

    /// Returns the indexes of the overrides and the pipelines for `file`, in each configuration file that may apply to it.
    pub(crate) fn matching_blocks(&self, file: &Path) -> Vec<[Vec<usize>; 2]> {
        let mut blocks = Vec::new();
        for (_, layer) in self.enclosing_layers() {
            let pipelines = layer.pipeline_index.get(file).cloned().unwrap_or_default();
            blocks.push([layer.overrides_for(file, &self.here), pipelines]);
        }
        blocks
    }
}

fn index_pipelines(pipelines: &[Spanned<Pipeline>], directory: &Path) -> HashMap<PathBuf, Vec<usize>> {
    let mut by_file = HashMap::<_, Vec<_>>::new();
    for (index, pipeline) in pipelines.iter().enumerate() {
        for (_, path) in pipeline.value.files() {
            let indexes = by_file.entry(normalize_path(directory.join(path))).or_default();
            if indexes.last() != Some(&index) {
                indexes.push(index);
            }
        }
    }
    by_file
}

impl Layer {
    /// Returns the file's absolute path.
    #[cfg(feature = "system")]
    pub(crate) fn path(&self) -> PathBuf {
        self.folder.join(self.shown.rsplit('/').next().unwrap_or_default())
    }

    fn read(file_system: &dyn FileSystem, path: &Path, working_dir: &Path) -> Result<Self, ProjectError> {
        let name = display_path_in(file_system, path, working_dir);
        let bytes = read_unrestricted(file_system, path).map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => ProjectError { place: name.clone(), message: "no such file".into() },
            _ => ProjectError::unreadable(&name, &error),
        })?;
        let source = Source::new(name, bytes);

        // This comes first, because the file may have keys that only the required version knows.
        check_required_version(&source)?;

        let mut config = Config::parse(&source)?;
        let directory = path.parent().unwrap_or(working_dir).to_owned();
        let exclude = Globs::new(&directory, &config.exclude, &source)?;

        config.client_from.iter().try_for_each(|from| from.value.validate(&source))?;

        let case = DiskCase::default();
        let pipeline_files = config.pipelines.iter_mut().flat_map(|pipeline| pipeline.value.files_mut());
        let values_files = config.service.iter_mut().flat_map(NamedService::values_files_mut);
        for path in pipeline_files.chain(values_files).chain(&mut config.baseline) {
            *path = case.respell(file_system, &directory, path);
        }

        // Only the first invalid block is reported, so this order decides which error the user sees.
        let mut services = Vec::new();
        for block in &config.service {
            let paths = Globs::new(&directory, &block.paths, &source)?;
            services.push((paths, Arc::new(block.validate(&directory, &source)?)));
        }
        let mut requirements = Vec::new();
        for block in &config.require {
            let paths = Globs::new(&directory, &block.value.paths, &source)?;
            requirements.push((paths, block.validate(&source)?));
        }

        for pipeline in &config.pipelines {
            let Pipeline { name, transaction, .. } = &pipeline.value;
            if transaction.as_ref().is_some_and(|saved| saved.pause.is_some() && saved.restart.is_some()) {
                let message = format!("pipeline {name} has both `pause` and `restart`; keep one of them");
                return Err(ProjectError::at(&source, pipeline.span().start, message));
            }
        }

        let mut properties = Vec::new();
        for block in &config.properties {
            let repository = repository_root_in(file_system, &directory);
            let root = if repository.parent().is_some() { repository } else { &directory };
            properties.push(block.validate(&source, &directory, root)?);
        }
        let config_server = config
            .config_server
            .as_ref()
            .map(|table| table.validate(file_system, path, &source))
            .transpose()?;
        let overrides =
            config.overrides.iter().map(|block| Globs::new(&directory, &block.value.paths, &source));
        let overrides = overrides.collect::<Result<_, _>>()?;

        let required = requirements.iter().flat_map(|(_, requirement)| &requirement.settings);
        let of_serializers =
            requirements.iter().flat_map(|(_, requirement)| &requirement.serializer_settings);
        let mut checked_keys: Vec<_> =
            required.map(|(key, _)| key.name()).chain(of_serializers.map(|(key, _)| key.name)).collect();
        let has_window = config.pipelines.iter().any(|pipeline| pipeline.value.transaction.is_some());
        if has_window {
            checked_keys.extend(PAUSE_KEYS.map(KeyId::name));
        }

        Ok(Self {
            properties,
            checked_keys,
            services: AssertUnwindSafe(services),
            requirements,
            config_server,
            forbids_comments: config.suppression_comments == Some(false),
            pipeline_index: index_pipelines(&config.pipelines, &directory),
            baseline: config.baseline.as_ref().map(|path| normalize_path(directory.join(path))),
            exclude,
            overrides,
            override_index: GlobIndex::new(config.overrides.iter().map(|block| &*block.value.paths)),
            requirement_index: GlobIndex::new(config.require.iter().map(|block| block.value.index_terms())),
            requires_profiles: config.require.iter().any(|block| !block.value.profiles.is_empty()),
            requires_services: config.require.iter().any(|block| !block.value.services.is_empty()),
            enclosing: None,
            shown: source.name().into(),
            config,
            folder: directory,
            source,
        })
    }

    /// Returns the pipelines that list the file at an absolute path.
    pub(super) fn pipelines_with(&self, file: &Path) -> impl Iterator<Item = &Spanned<Pipeline>> + use<'_> {
        self.pipeline_index.get(file).into_iter().flatten().map(|index| &self.config.pipelines[*index])
    }

    /// Returns the indexes of the `[[override]]` blocks that match `file`, in order.
    pub(super) fn overrides_for(&self, file: &Path, working_dir: &Path) -> Vec<usize> {
        let mut blocks = match &self.override_index {
            Some(index) => index.candidates(file),
            None => (0..self.overrides.len()).collect(),
        };
        blocks.retain(|block| self.overrides[*block].matching(file, working_dir).is_some());
        blocks
    }

    pub(super) fn has_requirements(&self) -> bool {
        !self.requirements.is_empty()
    }

    /// Returns the requirements whose `paths` are absent or match an absolute path.
    pub(super) fn requirements_for(
        &self,
        file: &Path,
        service: Option<&str>,
        working_dir: &Path,
    ) -> Vec<Arc<Requirement>> {
        let blocks =
            self.requirement_candidates(file, service).into_iter().map(|block| &self.requirements[block]);
        let matching = blocks
            .filter(|(paths, _)| paths.patterns.is_empty() || paths.matching(file, working_dir).is_some());
        matching.map(|(_, requirement)| Arc::clone(requirement)).collect()
    }

    /// Returns the indexes of the `[[require]]` blocks that may apply to a file and, if it is given, a service.
    pub(super) fn requirement_candidates(&self, file: &Path, service: Option<&str>) -> Vec<usize> {
        // A block without paths is indexed by its services, so the index would miss it without a service's name.
        let can_use_index = service.is_some() || !self.requires_services;
        match &self.requirement_index {
            Some(index) if can_use_index => {
                index.candidates(&file.join(service.unwrap_or_default().trim_start_matches('/')))
            }
            _ => (0..self.requirements.len()).collect(),
        }
    }

    /// Returns the 1-based line number of a value.
    pub fn line<T>(&self, at: &Spanned<T>) -> usize {
        self.source.line_at(at.span().start)
    }

    /// Creates an error that points to a value in this file.
    pub fn error<T>(&self, at: &Spanned<T>, message: String) -> ProjectError {
        ProjectError::at(&self.source, at.span().start, message)
    }
}
