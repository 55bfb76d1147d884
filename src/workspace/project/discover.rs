//! Finds and loads the nearest `ackward.toml` for a file, along with the files that it extends.

use std::{
    ffi::OsString,
    io,
    panic::AssertUnwindSafe,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use foldhash::HashMap;
use ignore::gitignore::{Gitignore, GitignoreBuilder};

use super::{
    config::{Config, FILE_NAME, Spanned},
    error::ProjectError,
    gate::{Gate, Require},
    glob_index::GlobIndex,
    pipeline::Pipeline,
    preset::{Edition, Preset},
};
use crate::{
    analysis::rule::Requirement,
    base::source::{Source, normalize_path},
    base::vfs::{Disk, FileSystem, read_unrestricted},
    input::assembly::{ConfigServer, DeclaredService},
    workspace::git::{display_path_in, repository_root_in},
};

/// Whether project discovery is compiled out. The web page's build sets this because it checks a single
/// pasted file, which lets the linker drop the readers of `ackward.toml`, build files and globs.
pub(crate) const ALWAYS_ISOLATED: bool = cfg!(ackward_isolated);

/// The maximum number of files in an `extends` chain.
const MAX_EXTENDS_CHAIN: usize = 8;

/// Finds the project configuration for each file in a run.
///
/// By default, a file uses the nearest `ackward.toml` in its repository, so one run can span several
/// projects. Results and errors are cached by directory, so each project is loaded once.
#[derive(Debug)]
pub struct Projects {
    working_dir: PathBuf,
    file_system: Arc<dyn FileSystem>,
    mode: Mode,
    cache: Mutex<ProjectsByDirectory>,
}

type ProjectsByDirectory = HashMap<OsString, Result<Arc<Project>, ProjectError>>;

#[derive(Debug)]
enum Mode {
    /// Each file uses the nearest `ackward.toml`.
    Nearest,
    /// All files use one explicitly specified configuration.
    Explicit(Arc<Project>),
    /// Configuration files are ignored.
    Isolated,
}

/// A loaded `ackward.toml`, together with the files that it extends.
///
/// Loading validates the required version, the globs and the names of presets and rules, so resolving a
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
    /// The `[[require]]` blocks as they are written, parallel to `requirements`.
    pub(super) blocks: Vec<Spanned<Require>>,
    /// Whether any `[[require]]` block has `profiles`.
    pub(super) requires_profiles: bool,
    /// Whether any `[[require]]` block has `services`.
    requires_services: bool,
    /// The project of the directory above, if the file was discovered and is not a root.
    pub(super) enclosing: Option<Arc<Project>>,
    /// The compiled `paths` and the contents of each `[[service]]` block. They never change, and the wrapper
    /// keeps the public types that contain a layer unwind safe.
    pub(super) services: AssertUnwindSafe<Vec<(Globs, Arc<DeclaredService>)>>,
    config_server: Option<Arc<ConfigServer>>,
    fail_on_unchecked: Option<bool>,
    /// The `id` of each `[[pipeline]]`, in order.
    pipeline_ids: Vec<Option<String>>,
    #[cfg_attr(not(feature = "system"), expect(dead_code, reason = "baselines are files"))]
    baseline: Option<PathBuf>,
    pub(super) source: Source,
}

/// A set of globs in `.gitignore` syntax, relative to a directory.
#[derive(Debug)]
pub struct Globs {
    matcher: Gitignore,
    pub(super) patterns: Vec<Spanned<String>>,
}

impl Projects {
    /// Creates a resolver that uses `config_path` for every file, if specified. Otherwise configurations are
    /// discovered on demand, unless `isolated` is set.
    pub fn new(working_dir: &Path, config_path: Option<&Path>, isolated: bool) -> Result<Self, ProjectError> {
        Self::new_in(Arc::new(Disk), working_dir, config_path, isolated)
    }

    pub(crate) fn new_in(
        file_system: Arc<dyn FileSystem>,
        working_dir: &Path,
        config_path: Option<&Path>,
        isolated: bool,
    ) -> Result<Self, ProjectError> {
        let mode = match config_path {
            _ if ALWAYS_ISOLATED => Mode::Isolated,
            Some(path) => {
                let path = normalize_path(working_dir.join(path));
                Mode::Explicit(Arc::new(Project::read(&*file_system, &path, working_dir)?))
            }
            None if isolated => Mode::Isolated,
            None => Mode::Nearest,
        };
        Ok(Self { working_dir: working_dir.into(), file_system, mode, cache: Mutex::default() })
    }

    /// Returns the project that applies to a file.
    pub fn of(&self, file: &Path) -> Result<Arc<Project>, ProjectError> {
        let path = normalize_path(self.working_dir.join(file));
        self.for_directory(path.parent().unwrap_or(&self.working_dir))
    }

    /// Returns the project that applies to the files in a directory.
    pub fn for_directory(&self, directory: &Path) -> Result<Arc<Project>, ProjectError> {
        if let Mode::Explicit(project) = &self.mode {
            return Ok(Arc::clone(project));
        }
        self.search_cached(directory, &mut self.cache.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Returns a directory's project from the cache, or searches for it. A directory without a configuration
    /// inherits its parent's.
    fn search_cached(
        &self,
        directory: &Path,
        cache: &mut ProjectsByDirectory,
    ) -> Result<Arc<Project>, ProjectError> {
        if let Some(project) = cache.get(directory.as_os_str()) {
            return project.clone();
        }
        let project = self.search(directory, cache);
        cache.insert(directory.into(), project.clone());
        project
    }

    fn search(
        &self,
        directory: &Path,
        cache: &mut ProjectsByDirectory,
    ) -> Result<Arc<Project>, ProjectError> {
        let config = directory.join(FILE_NAME);
        if !ALWAYS_ISOLATED && !matches!(self.mode, Mode::Isolated) && self.file_system.is_file(&config) {
            let mut project = Project::read(&*self.file_system, &config, &self.working_dir)?;
            let is_root = project.layers[0].config.root.as_ref().is_some_and(|root| root.value)
                || self.file_system.is_repository(directory);
            let enclosing =
                directory.parent().filter(|_| !is_root).map(|parent| self.search_cached(parent, cache));
            // An invalid file may have requirements, but older presets never read it.
            project.layers[0].enclosing =
                enclosing.filter(|found| found.is_ok() || project.has_strict_preset()).transpose()?;
            return Ok(Arc::new(project));
        }
        match directory.parent() {
            Some(parent) if !self.file_system.is_repository(directory) => self.search_cached(parent, cache),
            _ => Ok(Arc::new(Project {
                layers: Vec::new(),
                top: directory.into(),
                here: self.working_dir.clone(),
                notices: Vec::new(),
            })),
        }
    }
}

impl Project {
    fn read(file_system: &dyn FileSystem, path: &Path, working_dir: &Path) -> Result<Self, ProjectError> {
        let top = path.parent().map_or(working_dir, |directory| repository_root_in(file_system, directory));
        let mut layers = vec![Layer::read(file_system, path, working_dir)?];
        let mut paths = vec![path.to_owned()];
        while let Some(last) = layers.last()
            && let Some(extends) = &last.config.extends
        {
            let next = normalize_path(last.folder.join(&extends.value));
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
            layer.check_required_version()?;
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

    /// Whether the preset makes requirements reach into nested projects, and pass only with proof.
    pub(crate) fn has_strict_preset(&self) -> bool {
        let named = self.layers.iter().find_map(|layer| Preset::named(&layer.config.preset.as_ref()?.value));
        named.unwrap_or(Preset::DEFAULT).includes(Edition::V2026_4)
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
        let mut all = self.layers.iter().flat_map(|layer| layer.services.iter());
        all.find(|(paths, _)| paths.matching(file, &self.here).is_some()).map(|(_, service)| service)
    }

    /// Returns the nearest `[config-server]` for a file. A nested one cannot prove an inherited requirement.
    pub(crate) fn config_server(&self, file: &Path) -> Option<&Arc<ConfigServer>> {
        self.enclosing_layers().find(|(_, layer)| layer.config_server.is_some())?;
        let project = self.requiring_ancestor(file).unwrap_or(self);
        project.enclosing_layers().find_map(|(_, layer)| layer.config_server.as_ref())
    }

    pub(crate) fn has_requirements(&self) -> bool {
        self.layers.iter().any(Layer::has_requirements)
    }

    pub(crate) fn fails_on_unchecked(&self) -> bool {
        self.layers.iter().find_map(|layer| layer.fail_on_unchecked).unwrap_or(false)
    }

    /// The absolute path of the configured baseline.
    #[cfg(feature = "system")]
    pub(crate) fn baseline(&self) -> Option<&Path> {
        self.layers.iter().find_map(|layer| layer.baseline.as_deref())
    }

    /// Whether overrides, pipelines or inherited requirements can give files in the same directory different settings.
    pub fn has_overrides(&self) -> bool {
        self.layers
            .iter()
            .any(|layer| !layer.config.overrides.is_empty() || !layer.config.pipelines.is_empty())
            || self.inherits_requirements()
    }
}

impl Layer {
    fn read(file_system: &dyn FileSystem, path: &Path, working_dir: &Path) -> Result<Self, ProjectError> {
        let name = display_path_in(file_system, path, working_dir);
        let bytes = read_unrestricted(file_system, path).map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => ProjectError { place: name.clone(), message: "no such file".into() },
            _ => ProjectError::unreadable(&name, &error),
        })?;
        let source = Source::new(name, bytes);
        let config = Config::parse(&source)?;
        let directory = path.parent().unwrap_or(working_dir).to_owned();
        let exclude = Globs::new(&directory, &config.exclude, &source)?;
        let overrides: Result<Vec<Globs>, ProjectError> = config
            .overrides
            .iter()
            .map(|block| Globs::new(&directory, &block.value.paths, &source))
            .collect();
        let mut gate = Gate::parse(&source)?;
        let required = gate.require.iter_mut().flat_map(|block| &mut block.value.paths);
        for glob in required.chain(gate.service.iter_mut().flat_map(|block| &mut block.paths)) {
            // In `.gitignore` syntax, `./a` matches nothing and `/a` is relative to the file.
            let start = usize::from(glob.value.starts_with('!'));
            if glob.value[start..].starts_with("./") {
                glob.value.remove(start);
            }
        }
        let requirements = gate.require.iter().map(|block| {
            Ok((Globs::new(&directory, &block.value.paths, &source)?, block.validate(&source)?))
        });
        let services = gate.service.iter().map(|block| {
            Ok((
                Globs::new(&directory, &block.paths, &source)?,
                Arc::new(block.validate(&directory, &source)?),
            ))
        });
        Ok(Self {
            services: AssertUnwindSafe(services.collect::<Result<_, ProjectError>>()?),
            requirements: requirements.collect::<Result<_, ProjectError>>()?,
            config_server: gate.config_server.map(|table| table.validate(path, &source)).transpose()?,
            fail_on_unchecked: gate.fail_on_unchecked,
            pipeline_ids: gate.pipeline.into_iter().map(|pipeline| pipeline.id).collect(),
            baseline: gate.baseline.as_ref().map(|path| normalize_path(directory.join(path))),
            exclude,
            overrides: overrides?,
            override_index: GlobIndex::new(config.overrides.iter().map(|block| &*block.value.paths)),
            requirement_index: GlobIndex::new(gate.require.iter().map(|block| block.value.index_terms())),
            requires_profiles: gate.require.iter().any(|block| !block.value.profiles.is_empty()),
            requires_services: gate.require.iter().any(|block| !block.value.services.is_empty()),
            blocks: gate.require,
            enclosing: None,
            shown: source.name().into(),
            config,
            folder: directory,
            source,
        })
    }

    /// Returns each pipeline, with the id of the one client that it names.
    pub(crate) fn pipelines(&self) -> impl Iterator<Item = (&Spanned<Pipeline>, Option<&str>)> {
        self.config.pipelines.iter().zip(self.pipeline_ids.iter().map(Option::as_deref))
    }

    /// Returns the indexes of the `[[override]]` blocks that match `file`, in order.
    pub(super) fn overrides_for(&self, file: &Path, working_dir: &Path) -> Vec<usize> {
        let all = || (0..self.overrides.len()).collect();
        let mut blocks = self.override_index.as_ref().map_or_else(all, |index| index.candidates(file));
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
        let index = self.requirement_index.as_ref().filter(|_| service.is_some() || !self.requires_services);
        let all = || (0..self.requirements.len()).collect();
        index.map_or_else(all, |index| {
            index.candidates(&file.join(service.unwrap_or_default().trim_start_matches('/')))
        })
    }

    /// Returns the 1-based line number of a value.
    pub fn line<T>(&self, at: &Spanned<T>) -> usize {
        self.source.line_at(at.span().start)
    }

    /// Creates an error that points to a value in this file.
    pub fn error<T>(&self, at: &Spanned<T>, message: String) -> ProjectError {
        ProjectError::at(&self.source, at.span().start, message)
    }

    /// Returns an error if this version of ackward does not satisfy `required-version`.
    fn check_required_version(&self) -> Result<(), ProjectError> {
        let Some(required) = &self.config.required_version else { return Ok(()) };
        let range = semver::VersionReq::parse(&required.value).map_err(|error| {
            self.error(required, format!("invalid version range `{}`: {error}", required.value))
        })?;
        let current = env!("CARGO_PKG_VERSION");
        if semver::Version::parse(current).is_ok_and(|current| range.matches(&current)) {
            return Ok(());
        }
        Err(self.error(
            required,
            format!("this is ackward {current}, but the configuration requires {}", required.value),
        ))
    }
}

impl Globs {
    pub(super) fn new(
        directory: &Path,
        patterns: &[Spanned<String>],
        source: &Source,
    ) -> Result<Self, ProjectError> {
        let invalid_glob = |at: &Spanned<String>, error: &ignore::Error| {
            let text = error.to_string();
            let text = text.rsplit("': ").next().unwrap_or(&text);
            ProjectError::at(source, at.span().start, format!("invalid glob `{}`: {text}", at.value))
        };
        let mut builder = GitignoreBuilder::new(directory);
        for pattern in patterns {
            builder.add_line(None, &pattern.value).map_err(|error| invalid_glob(pattern, &error))?;
        }
        let matcher = builder
            .build()
            .map_err(|error| ProjectError { place: source.name().into(), message: error.to_string() })?;
        Ok(Self { matcher, patterns: patterns.to_vec() })
    }

    /// Returns the last pattern that matches a file or one of its ancestors. A file outside the
    /// configuration's directory is matched by its path relative to `working_dir`.
    pub fn matching(&self, file: &Path, working_dir: &Path) -> Option<&Spanned<String>> {
        if self.patterns.is_empty() {
            return None;
        }
        let relative =
            file.strip_prefix(self.matcher.path()).or_else(|_| file.strip_prefix(working_dir)).ok()?;
        let found = self.matcher.matched_path_or_any_parents(relative, false);
        let glob = if found.is_ignore() { found.inner() } else { None }?;
        self.patterns.iter().rev().find(|pattern| pattern.value == glob.original())
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    /// Creates a temporary repository with these files.
    fn temp_repository(files: &[(&str, &str)]) -> tempfile::TempDir {
        let directory = tempfile::tempdir().unwrap();
        fs::create_dir(directory.path().join(".git")).unwrap();
        for (path, text) in files {
            let path = directory.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        directory
    }

    fn layer_paths(directory: &Path, file: &str) -> Result<Vec<String>, String> {
        let projects = Projects::new(directory, None, false).unwrap();
        match projects.of(Path::new(file)) {
            Ok(project) => Ok(project.layers.iter().map(|layer| layer.shown.to_string()).collect()),
            Err(error) => Err(error.to_string()),
        }
    }

    #[test]
    fn uses_the_nearest_configuration_in_the_repository() {
        let outer = temp_repository(&[
            ("ackward.toml", ""),
            ("a/ackward.toml", ""),
            ("inner/.git", "gitdir: elsewhere"),
            ("a/b/c.properties", ""),
        ]);
        let at = |file| layer_paths(outer.path(), file).unwrap();
        assert_eq!(at("a/b/c.properties"), ["a/ackward.toml"]);
        assert_eq!(at("x/y.properties"), ["ackward.toml"]);
        assert_eq!(at("inner/y.properties"), [""; 0]);
    }

    #[test]
    fn extends_chain_is_loaded_and_validated() {
        let directory = temp_repository(&[
            ("base.toml", "client = \"3.0.0\""),
            ("a/ackward.toml", "root = true\nextends = \"../base.toml\""),
            ("lost/ackward.toml", "\nextends = \"nowhere.toml\""),
            ("circle/ackward.toml", "extends = \"other.toml\""),
            ("circle/other.toml", "extends = \"ackward.toml\""),
            ("twice/ackward.toml", "[[pipeline]]\nname = \"a\"\n[[pipeline]]\nname = \"a\""),
            ("bad/ackward.toml", "extends = \"bad.toml\""),
            ("bad/bad.toml", "\n\nclinet = 1"),
        ]);
        assert_eq!(layer_paths(directory.path(), "a/x").unwrap(), ["a/ackward.toml", "base.toml"]);
        let projects = Projects::new(directory.path(), None, false).unwrap();
        assert_eq!(projects.of(Path::new("a/x")).unwrap().top, directory.path().join("a"));
        let error_for = |file| layer_paths(directory.path(), file).unwrap_err();
        assert_eq!(error_for("lost/x"), "lost/ackward.toml:2:11: nowhere.toml: no such file");
        assert_eq!(
            error_for("circle/x"),
            "circle/other.toml:1:11: circular `extends`: circle/ackward.toml → circle/other.toml"
        );
        let chain: Vec<(String, String)> =
            (0..9).map(|file| (format!("{file}.toml"), format!("extends = \"{}.toml\"", file + 1))).collect();
        let chain: Vec<(&str, &str)> =
            chain.iter().map(|(path, text)| (path.as_str(), text.as_str())).collect();
        let directory = temp_repository(
            &[&chain[..], &[("ackward.toml", "extends = \"2.toml\""), ("9.toml", "")]].concat(),
        );
        assert_eq!(
            layer_paths(directory.path(), "x").unwrap_err(),
            "8.toml:1:11: the `extends` chain is longer than 8 files"
        );
        fs::write(directory.path().join("8.toml"), "").unwrap();
        assert_eq!(layer_paths(directory.path(), "x").unwrap().len(), 8);
        assert_eq!(error_for("twice/x"), "twice/ackward.toml:3:1: duplicate pipeline `a`");
        assert_eq!(error_for("bad/x"), "bad/bad.toml:3:1: unknown key `clinet`; did you mean `client`?");
    }

    #[test]
    fn unmet_required_version_is_an_error() {
        let directory = temp_repository(&[
            ("ackward.toml", "required-version = \">=77\""),
            ("a/ackward.toml", "required-version = \"newest\""),
        ]);
        let current = env!("CARGO_PKG_VERSION");
        assert_eq!(
            layer_paths(directory.path(), "x").unwrap_err(),
            format!("ackward.toml:1:20: this is ackward {current}, but the configuration requires >=77")
        );
        assert!(
            layer_paths(directory.path(), "a/x")
                .unwrap_err()
                .starts_with("a/ackward.toml:1:20: invalid version range `newest`: ")
        );
    }

    #[test]
    fn globs_use_gitignore_syntax() {
        let text = "exclude = [\"legacy/\", \"*.bak.properties\", \"/top.properties\", \"a/**/gen\", \
            \"!kept.bak.properties\"]";
        let directory = temp_repository(&[("ackward.toml", text)]);
        let projects = Projects::new(directory.path(), None, false).unwrap();
        let excluded = |file: &str| {
            let project = projects.of(Path::new(file)).unwrap();
            project.exclusion(Path::new(file)).map(|(_, glob)| glob.value.clone())
        };
        assert_eq!(excluded("x/legacy/y/z.properties").as_deref(), Some("legacy/"));
        assert_eq!(excluded("x/y.bak.properties").as_deref(), Some("*.bak.properties"));
        assert_eq!(excluded("top.properties").as_deref(), Some("/top.properties"));
        assert_eq!(excluded("a/b/c/gen/x.properties").as_deref(), Some("a/**/gen"));
        for file in ["x/top.properties", "kept.bak.properties", "legacy", "producer.properties"] {
            assert_eq!(excluded(file), None, "{file}");
        }
        let broken = temp_repository(&[("ackward.toml", "\nexclude = [\"a\", \"b/{x\"]")]);
        assert!(
            layer_paths(broken.path(), "x")
                .unwrap_err()
                .starts_with("ackward.toml:2:17: invalid glob `b/{x`: ")
        );
    }

    #[test]
    fn explicit_configuration_or_isolation_disables_discovery() {
        let directory = temp_repository(&[("ackward.toml", ""), ("other.toml", "")]);
        let layers_for = |config_path, isolated| {
            let projects = Projects::new(directory.path(), config_path, isolated)?;
            projects
                .of(Path::new("x"))
                .map(|project| project.layers.iter().map(|layer| layer.shown.to_string()).collect::<Vec<_>>())
        };
        assert_eq!(layers_for(Some(Path::new("other.toml")), false).unwrap(), ["other.toml"]);
        assert_eq!(layers_for(None, true).unwrap(), [""; 0]);
        assert_eq!(
            layers_for(Some(Path::new("none.toml")), false).unwrap_err().to_string(),
            "none.toml: no such file"
        );
    }
}
