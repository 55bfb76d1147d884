//! Finds the settings that apply to a file: flags first, then its project's configuration, then its build files.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use ignore::gitignore::Gitignore;

use super::{
    applied::{BuildFacts, FileLibrary, FileSettings, ReleaseOrigin},
    deciding_files::DecidingFiles,
    files::Input,
    options::RunOptions,
    release_clues::ReleaseClues,
    scope::Overrides,
};
use crate::{
    analysis::rule::ReleaseCertainty,
    base::{
        source::{Source, escaped, normalize_path},
        spelling,
        version::VersionSet,
        vfs::{Disk, FileSystem, Memory},
    },
    engine::{error::Error, notices::Notices},
    input::{
        assembly::{EditorTexts, Files},
        deployments::declared::Layout,
        layout::{SourceSet, is_in_test_environment},
        syntax::named_values::NamedValues,
    },
    kafka::Role,
    workspace::{
        build_files::{DeclaredRelease, Detector},
        project::{Project, Projects, Selection, SettingSource, Settings},
    },
};

/// Resolves the ackward settings for each file.
///
/// Flags take precedence over `ackward.toml`. Clones
/// share their caches and the record of emitted notices, so each notice appears only once.
#[derive(Clone, Debug)]
pub struct Lookup {
    /// The working directory.
    pub here: PathBuf,
    pub(crate) isolated: bool,
    pub(super) overrides: Overrides,
    pub(crate) file_system: Arc<dyn FileSystem>,
    /// The profiles selected with `--profile`.
    pub(crate) profiles: Option<Vec<String>>,
    /// The requested paths, made absolute. A file under one of them is treated as requested if a client reads
    /// it.
    pub(crate) roots: Arc<[PathBuf]>,
    /// The patterns passed to `--exclude`.
    pub(crate) exclusions: Arc<Gitignore>,
    options: Arc<RunOptions>,
    /// The rendered files in `file_system`.
    pub(crate) renders: Arc<super::rendering::renders::Renders>,
    /// For a base revision, the lookup of the current one.
    pub(crate) current: Option<Arc<Self>>,
    /// In a comparison, the layered files of both revisions.
    pub(crate) compared_layouts: Option<Arc<[Layout]>>,
    pub(crate) editor_texts: Option<Arc<EditorTexts>>,
    projects: Arc<Projects>,
    pub(super) detector: Arc<Mutex<Detector>>,
    pub(super) release_files: Arc<ReleaseFiles>,
    /// The cached settings of the most recent directory, if they are the same for all its files.
    last_settings: LastDirectory<FileSettings>,
    last_project: LastDirectory<Project>,
    /// Whether a Gradle `Test` task runs a source set, by its directory.
    test_source_sets: Arc<Mutex<HashMap<PathBuf, bool>>>,
    emitted_notices: Arc<Mutex<BTreeSet<String>>>,
}

/// The parsed files of `client-from`, by their path and the depth of the key. One inventory may serve thousands of clients.
pub(super) type ReleaseFiles = Mutex<HashMap<(PathBuf, usize), Arc<NamedValues>>>;

/// A one-entry cache keyed by directory, which suffices because files arrive sorted by directory.
type LastDirectory<T> = Arc<Mutex<Option<(PathBuf, Arc<T>)>>>;

impl Lookup {
    pub(crate) fn options(&self) -> &RunOptions {
        &self.options
    }

    pub(crate) fn with_options(self, options: RunOptions) -> Self {
        Self { options: Arc::new(options), ..self }
    }

    /// Whether a gap in `project` fails the run.
    pub(crate) fn fails_on_unchecked(&self, project: &Project) -> bool {
        self.options.fails_on_unchecked || project.fails_on_unchecked()
    }

    /// Creates a lookup for files on disk, loading the `config` file if there is one.
    pub fn new(
        working_dir: &Path,
        config: Option<&Path>,
        isolated: bool,
        overrides: Overrides,
    ) -> Result<Self, Error> {
        Self::new_in(Arc::new(Disk), working_dir, config, isolated, overrides)
    }

    pub(crate) fn new_in(
        file_system: Arc<dyn FileSystem>,
        working_dir: &Path,
        config: Option<&Path>,
        isolated: bool,
        overrides: Overrides,
    ) -> Result<Self, Error> {
        Ok(Self {
            here: working_dir.into(),
            isolated,
            profiles: overrides.profiles.clone(),
            overrides,
            options: Arc::default(),
            renders: Arc::default(),
            current: None,
            compared_layouts: None,
            editor_texts: None,
            roots: Arc::default(),
            exclusions: Arc::new(Gitignore::empty()),
            projects: Arc::new(Projects::new_in(Arc::clone(&file_system), working_dir, config, isolated)?),
            detector: Arc::new(Mutex::new(Detector::in_file_system(Arc::clone(&file_system)))),
            file_system,
            release_files: Arc::default(),
            last_settings: Arc::default(),
            last_project: Arc::default(),
            test_source_sets: Arc::default(),
            emitted_notices: Arc::default(),
        })
    }

    /// Returns a copy in which `sources` replace the files with the same names.
    pub(crate) fn with_overlay<'a>(&self, sources: impl Iterator<Item = &'a Source>) -> Self {
        let mut overlay = Memory::over(Arc::clone(&self.file_system));
        for source in sources {
            overlay.insert(self.here.join(source.name()), source.bytes());
        }
        self.with_file_system(Arc::new(overlay))
    }

    /// Returns a copy that applies the same settings to other files.
    pub(crate) fn with_file_system(&self, file_system: Arc<dyn FileSystem>) -> Self {
        Self { file_system, ..self.clone() }
    }

    /// Returns the absolute form of a display path.
    pub(crate) fn absolute(&self, name: &str) -> PathBuf {
        normalize_path(self.here.join(name))
    }

    /// Returns the directory below which the file at an absolute path may have layers. An isolated run looks for none.
    pub(crate) fn layout_root(&self, file: &Path) -> Option<PathBuf> {
        if self.isolated {
            return None;
        }
        let directory = file.parent()?;
        let project = self.project(directory).ok()?;
        let mut candidates = [&*project.top]
            .into_iter()
            .chain(project.outermost_directory())
            .chain([&*self.here])
            .chain(self.roots.iter().map(PathBuf::as_path));
        candidates.find(|root| root.parent().is_some() && directory.starts_with(root)).map(Path::to_owned)
    }

    /// Returns the directory of the `ackward.toml` in which a block for `file` belongs, whether or not that exists.
    pub(crate) fn directory_for_blocks(&self, file: &Path) -> PathBuf {
        let root = self.layout_root(file).unwrap_or_else(|| self.here.clone());
        let start = if self.here.starts_with(&root) { &self.here } else { &root };
        let configured =
            self.project(start).ok().and_then(|project| project.outermost_directory().map(Path::to_owned));
        configured.unwrap_or(root)
    }

    /// Sets the requested paths, which are relative to the working directory.
    pub(crate) fn with_roots(self, paths: &[PathBuf]) -> Self {
        Self { roots: paths.iter().map(|path| normalize_path(self.here.join(path))).collect(), ..self }
    }

    /// Returns a copy that checks a base revision with the options of the `current` one.
    pub(crate) fn as_base_of(&self, current: &Self) -> Self {
        let options = Arc::clone(&current.options);
        let compared_layouts = current.compared_layouts.clone();
        let current = Some(Arc::new(current.with_separate_notices()));
        Self { options, current, compared_layouts, ..self.with_separate_notices() }
    }

    pub(crate) const fn is_base_revision(&self) -> bool {
        self.current.is_some()
    }

    /// Returns the current settings if they name a release that this revision only guesses from the same dependencies.
    fn release_named_later(&self, files: &DecidingFiles<'_>) -> Option<Settings> {
        let current = self.current.as_ref()?;
        let is_guessed = |lookup: &Self| {
            let Ok(project) = lookup.projects.of(files.in_module) else { return false };
            let build = lookup.own_build(files.in_module, &project);
            build.is_none_or(|build| matches!(build.says, DeclaredRelease::Unclear))
        };
        let named = current.named_settings(files).ok()?;
        (named.client.value.trim() != "auto" && is_guessed(self) && is_guessed(current)).then_some(named)
    }

    /// Returns a copy for loading single clients again, which renders nothing and keeps its notices to itself.
    pub(crate) fn without_options(&self) -> Self {
        Self { options: Arc::default(), ..self.with_separate_notices() }
    }

    /// Returns a copy with a separate record of notices, so that using it does not suppress them in the
    /// original.
    pub(crate) fn with_separate_notices(&self) -> Self {
        Self { last_settings: Arc::default(), emitted_notices: Arc::default(), ..self.clone() }
    }

    /// Warns about each `--profile` that no application in the run defines.
    pub(crate) fn warn_of_unknown_profiles(&self, defined: &BTreeSet<String>, notices: &mut dyn Notices) {
        for name in
            self.profiles.iter().flatten().filter(|name| *name != "default" && !defined.contains(*name))
        {
            let Some(nearest) = defined.iter().min_by_key(|profile| spelling::distance(name, profile)) else {
                return;
            };
            let hint = if spelling::distance(name, nearest) * 3 <= name.len() {
                format!("; did you mean {}?", escaped(nearest))
            } else {
                String::new()
            };
            let text = format!("--profile {}: no checked application has this profile{hint}", escaped(name));
            self.notify_once(&text, |text| notices.warning(text));
        }
    }

    /// Whether `--exclude` or the project excludes a file.
    pub(crate) fn excludes(&self, input: &Input) -> bool {
        super::files::is_excluded(&self.exclusions, input)
            || self.project_of(input).is_ok_and(|project| project.excluded(Path::new(&input.shown)).is_some())
    }

    pub(crate) const fn role_flag(&self) -> Option<Role> {
        self.overrides.role
    }

    pub(crate) fn project_of(&self, input: &Input) -> Result<Arc<Project>, Error> {
        let directory = input.shown.rfind('/').map_or("", |end| &input.shown[..=end]);
        let mut last = self.last_project.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, project)) =
            last.as_ref().filter(|(last_directory, _)| last_directory.as_os_str() == directory)
        {
            return Ok(Arc::clone(project));
        }
        let project = self.projects.of(Path::new(&input.shown))?;
        *last = Some((directory.into(), Arc::clone(&project)));
        Ok(project)
    }

    /// Returns the settings for a file. The result is cached if all files in its directory share it.
    pub fn settings_for(&self, input: &Input, notices: &mut dyn Notices) -> Result<Arc<FileSettings>, Error> {
        if let Some(file) = self.renders.files.get(&input.shown) {
            let unit = &file.render.unit;
            let values = unit.values.last().filter(|values| values.starts_with(unit.directory()));
            return self.settings_for(
                &super::files::named_input(values.unwrap_or(&unit.manifest), &self.here),
                notices,
            );
        }

        let path = Path::new(&input.shown);
        let mut last = self.last_settings.lock().unwrap_or_else(PoisonError::into_inner);
        let directory = path.parent().unwrap_or(path);
        if let Some((last_directory, applied)) = &*last
            && last_directory.as_os_str() == directory.as_os_str()
        {
            return Ok(Arc::clone(applied));
        }

        let applied = Arc::new(self.resolve_settings(&DecidingFiles::alone(path), notices)?);
        *last = (!applied.project.has_overrides()).then(|| (directory.into(), Arc::clone(&applied)));
        Ok(applied)
    }

    /// Returns the settings of a declared client. `own_files` are in the order of loading, and its block is in
    /// `block_directory`.
    pub(crate) fn settings_for_declared(
        &self,
        own_files: &[PathBuf],
        block_directory: &Path,
        files: &Files,
        notices: &mut dyn Notices,
    ) -> Result<Option<Arc<FileSettings>>, Error> {
        let Some(deciding) = DecidingFiles::declared(own_files, block_directory, files) else {
            return Ok(None);
        };
        let mut applied = self.resolve_settings(&deciding, notices)?;
        applied.build.file_in_module = Some(deciding.in_module.into());
        Ok(Some(Arc::new(applied)))
    }

    /// Returns the project that a directory belongs to.
    pub fn project(&self, directory: &Path) -> Result<Arc<Project>, Error> {
        Ok(self.projects.for_directory(directory)?)
    }

    /// Whether `path` is in a source set that a Gradle `Test` task runs, although its name does not show that.
    pub(super) fn is_run_by_test_task(&self, path: &Path) -> bool {
        let Some(set) = path.parent().and_then(SourceSet::containing) else { return false };
        if set.has_test_name() {
            return false;
        }

        let mut cache = self.test_source_sets.lock().unwrap_or_else(PoisonError::into_inner);
        *cache.entry(set.directory.into()).or_insert_with(|| set.is_run_by_test_task(&*self.file_system))
    }

    /// Returns the settings of the project, with the release from the service's own file.
    fn named_settings(&self, files: &DecidingFiles<'_>) -> Result<Settings, Error> {
        let mut settings = files.settings(&self.projects)?;
        if !settings.is_client_exact && self.overrides.client.is_none() {
            let project = self.projects.of(files.last)?;
            settings.set_service_release(self.service_release(&project, &files.own_files(), None)?);
        }
        Ok(settings)
    }

    fn resolve_settings(
        &self,
        files: &DecidingFiles<'_>,
        notices: &mut dyn Notices,
    ) -> Result<FileSettings, Error> {
        let project = self.projects.of(files.last)?;
        for notice in &project.notices {
            self.notify_once(notice, |notice| notices.warning(notice));
        }
        if let Some(note) = project.preset_note() {
            // One note is enough, however many files have the key.
            self.notify_once("preset", |_| notices.closing_note(&note));
        }

        let mut settings = self.named_settings(files)?;
        if settings.client.value.trim() == "auto"
            && let Some(named) = self.release_named_later(files)
        {
            settings.client = named.client;
            settings.is_client_exact = named.is_client_exact;
        }
        let settings = self.overrides.apply_to(settings);

        let release =
            self.decide_release(&settings, &project, files.in_module, &ReleaseClues::default(), notices)?;
        let role = settings.role.value.map(|role| {
            let because = match &settings.role.by {
                SettingSource::Flag(flag) => format!("{flag} {role}"),
                by => by.to_string(),
            };
            (role, because)
        });

        let path = normalize_path(self.here.join(files.last));
        let build = BuildFacts {
            is_run_by_test_task: self.is_run_by_test_task(&path),
            is_in_test_environment: is_in_test_environment(
                &path,
                project.root(&self.here),
                &*self.file_system,
            ),
            ..BuildFacts::default()
        };

        let mut applied = FileSettings {
            releases: VersionSet::NONE,
            partial: Vec::new(),
            client_because: Arc::default(),
            client_from: ReleaseOrigin::Nobody,
            certainty: ReleaseCertainty::default(),
            library: FileLibrary::ByContents,
            role,
            complete: settings.complete.value,
            fail_on: settings.fail_on.value.min_severity(),
            build,
            selection: Selection::of(&settings),
            settings,
            project,
        };
        applied.set_release(release);
        Ok(applied)
    }

    pub(crate) fn notify_once(&self, text: &str, emit: impl FnOnce(&str)) {
        if self.emitted_notices.lock().unwrap_or_else(PoisonError::into_inner).insert(text.to_owned()) {
            emit(text);
        }
    }
}
