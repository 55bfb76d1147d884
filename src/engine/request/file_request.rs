//! Turns the paths of a command into the list of requested files.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use ignore::gitignore::Gitignore;

use super::{
    files::{self, FoundInputs, Input},
    lookup::Lookup,
    scope::Scope,
};
#[cfg(feature = "system")]
use crate::workspace::git::WorkTree;
use crate::{
    base::{
        sort::sorted_unique,
        source::{normalize_path, slash_path},
        text::pluralize,
        vfs::{FileSystem, ListingCache, Memory, Recording},
    },
    engine::{error::Error, notices::Notices},
    workspace::{
        build_files::{BuildFileDependents, is_build_file},
        project::{FILE_NAME, Sourced},
    },
};

/// The files that a command was run on, with the lookup for their settings.
#[derive(Clone)]
pub(crate) struct FileRequest {
    pub(crate) lookup: Lookup,
    /// The requested files, sorted by display path and without excluded ones.
    pub(crate) inputs: Vec<Input>,
    /// Whether any requested path was missing or unreadable.
    pub(crate) failed: bool,
    /// Whether files were found and all of them are excluded.
    pub(crate) all_excluded: bool,
    /// The names of the files that their project excludes.
    pub(crate) excluded: Vec<String>,
    /// The paths that the search and the lookup have accessed, if they are recorded.
    pub(crate) recording: Option<Arc<Recording>>,
    /// Whether the current pass also reads files of the base revision, which the recording does not show.
    #[cfg(feature = "system")]
    pub(crate) reads_base: bool,
    /// The state of the repository, if it was read already.
    #[cfg(feature = "system")]
    pub(crate) work_tree: Option<Arc<WorkTree>>,
}

impl FileRequest {
    /// Finds the files of a scope. In-memory sources replace the files with the same names.
    pub(crate) fn new(
        file_system: Arc<dyn FileSystem>,
        scope: &Scope,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        Self::find(file_system, scope, &|files| files, notices)
    }

    /// Like [`Self::new`], but records every path that a check of the request depends on.
    pub(crate) fn recorded(
        file_system: Arc<dyn FileSystem>,
        scope: &Scope,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let recording = Arc::new(Recording::with_searches(Arc::clone(&file_system)));
        let request = Self::find(file_system, scope, &|files| Arc::new(recording.wrap(files)), notices)?;
        Ok(Self { recording: Some(recording), ..request })
    }

    /// Finds the files of a scope. `wrap` is applied to the file systems of the search and of the lookup.
    fn find(
        file_system: Arc<dyn FileSystem>,
        scope: &Scope,
        wrap: &dyn Fn(Arc<dyn FileSystem>) -> Arc<dyn FileSystem>,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let mut overlay = Memory::over(file_system);
        for source in &scope.given {
            overlay.insert(scope.here.join(source.name()), source.bytes());
        }

        let Scope { here: working_dir, config, isolated, overrides, .. } = scope;
        let named = named_project_files(scope, &overlay);
        let mut roots = search_roots(scope, &named);
        let overlay = Arc::new(overlay);
        let (mut found, listings) = files::find_in(&*wrap(overlay.clone()), scope, &roots);

        // The lookup reuses the directory listings of the search.
        let file_system = wrap(Arc::new(ListingCache::new(listings, overlay)));
        let mut lookup =
            Lookup::new_in(file_system, working_dir, config.as_deref(), *isolated, overrides.clone())?;
        add_dependents(scope, &named, &lookup, &mut roots, &mut found);
        add_released_clients(scope, &lookup, &mut roots, &mut found);
        lookup = lookup.with_roots(&roots);
        lookup.exclusions = Arc::new(scope.exclusions().unwrap_or_else(|_| Gitignore::empty()));

        found.errors.retain(|error| !is_excluded_directory(error, &lookup));
        for error in &found.errors {
            notices.error(error);
        }
        for note in &found.notices {
            notices.note(note);
        }

        let mut inputs = Vec::with_capacity(found.inputs.len());
        let mut excluded = Vec::new();
        for input in found.inputs {
            // Named files are excluded too, because hooks and editors name every file.
            match lookup.project_of(&input)?.excluded(Path::new(&input.shown)) {
                Some(pattern) => {
                    log::debug!("{}: skipped: {} excludes it", input.shown, pattern.by);
                    excluded.push((input, pattern));
                }
                None => inputs.push(input),
            }
        }

        match inputs.first() {
            // Reports an invalid release even if no file turns out to configure a client.
            Some(first) => drop(lookup.settings_for(first, notices)?),
            None => note_excluded(&excluded, notices),
        }
        Ok(Self {
            failed: !found.errors.is_empty(),
            all_excluded: inputs.is_empty() && !excluded.is_empty(),
            excluded: excluded.into_iter().map(|(input, _)| input.shown).collect(),
            ..Self::for_inputs(lookup, inputs)
        })
    }

    /// Creates a request for `inputs`, reusing the roots and exclusions of `lookup`.
    pub(crate) fn for_inputs(lookup: Lookup, inputs: Vec<Input>) -> Self {
        Self {
            lookup,
            inputs,
            failed: false,
            all_excluded: false,
            excluded: Vec::new(),
            recording: None,
            #[cfg(feature = "system")]
            reads_base: false,
            #[cfg(feature = "system")]
            work_tree: None,
        }
    }

    /// Fails if standard input is empty or contains an error message, which suggests that the upstream command
    /// failed. This check runs only if a requirement or `--fail-on-unchecked` applies.
    pub(crate) fn reject_empty_input(&self) -> Result<(), Error> {
        for input in &self.inputs {
            let files::InputSource::Given(bytes) = &input.place else { continue };
            let options = self.lookup.options();
            let project = self.lookup.project_of(input)?;
            let has_gate = options.required.is_some()
                || self.lookup.fails_on_unchecked(&project)
                || !project.requirements(Path::new(&input.shown)).is_empty();
            let text = crate::base::source::decode(bytes);
            let mut lines = text.split(['\n', '\r']).map(str::trim);
            let first = lines.find(|line| {
                !matches!(*line, "" | "---" | "..." | "{}" | "[]" | "null") && !line.starts_with('#')
            });
            // With `2>&1`, the pipe contains the error message of helm, kustomize or kubectl.
            if has_gate && first.is_none_or(|line| line.starts_with("Error: ") || line.starts_with("error: "))
            {
                let state = if first.is_some() { "an error message" } else { "empty" };
                let cause = format!(
                    "standard input is {state}, so nothing was checked; check the command that writes it"
                );
                return Err(Error::Read { path: input.shown.clone(), error: std::io::Error::other(cause) });
            }
        }
        Ok(())
    }

    /// Returns the first file of each project, and of each combination of its overrides and pipelines.
    #[cfg(feature = "system")]
    pub(crate) fn one_input_for_each_policy(&self) -> Result<Vec<&Input>, Error> {
        let mut seen = HashSet::new();
        let mut inputs = Vec::new();
        for input in &self.inputs {
            let project = self.lookup.project_of(input)?;
            let blocks =
                project.has_overrides().then(|| project.matching_blocks(&input.path(&self.lookup.here)));
            if seen.insert((Arc::as_ptr(&project), blocks)) {
                inputs.push(input);
            }
        }
        Ok(inputs)
    }

    /// Returns the current files, to compare them with those of another revision. The hook's record must not take that
    /// for a dependency of the pass. Other runs keep no record, and may have edited the files.
    #[cfg(feature = "system")]
    pub(crate) fn files_to_compare(&self) -> &dyn FileSystem {
        match &self.recording {
            Some(recording) if self.lookup.options().reads_index => recording.unrecorded(),
            _ => &*self.lookup.file_system,
        }
    }

    /// Whether a file is inside a requested directory.
    pub(crate) fn covers(&self, path: &Path) -> bool {
        self.lookup.roots.iter().any(|root| path.starts_with(root))
    }

    /// Whether `--exclude` or the project excludes a file.
    pub(crate) fn excludes(&self, input: &Input) -> bool {
        self.lookup.excludes(input)
    }
}

/// Returns the build files and `ackward.toml` files among a scope's paths. Empty for an isolated run.
fn named_project_files(scope: &Scope, file_system: &dyn FileSystem) -> Vec<PathBuf> {
    let given = scope.given.iter().map(|source| PathBuf::from(source.name()));
    let paths = scope.roots().into_iter().chain(given);
    let exists = |path: &Path| file_system.is_file(&normalize_path(scope.here.join(path)));
    let may_govern =
        |path: &Path| path.ends_with(FILE_NAME) || is_build_file(&slash_path(&scope.here.join(path)));
    paths.filter(|path| !scope.isolated && may_govern(path) && exists(path)).collect()
}

/// Returns the scope's paths, plus the directories configured by the build files and `ackward.toml` files in
/// `named`.
fn search_roots(scope: &Scope, named: &[PathBuf]) -> Vec<PathBuf> {
    let mut roots = scope.roots();
    let governed = named.iter().filter_map(|path| directory_configured_by(path));
    let mut directories: Vec<PathBuf> = governed.map(|directory| Path::new(".").join(directory)).collect();
    directories.sort_unstable();
    directories.dedup_by(|inner, outer| {
        normalize_path(scope.here.join(inner)).starts_with(normalize_path(scope.here.join(outer)))
    });
    roots.append(&mut directories);
    roots
}

/// Returns the directory that a build file or `ackward.toml` applies to.
fn directory_configured_by(path: &Path) -> Option<&Path> {
    let parent = path.parent()?;
    if path.ends_with(FILE_NAME) {
        return Some(parent);
    }

    let build_directory = match path.extension().and_then(|extension| extension.to_str()) {
        Some("sbt" | "scala") if parent.ends_with("project") => Some(parent),
        Some("txt" | "in") if parent.ends_with("requirements") => Some(parent),
        _ => parent
            .ancestors()
            .find(|directory| directory.ends_with("buildSrc"))
            .or_else(|| parent.ends_with("gradle").then_some(parent)),
    };
    build_directory.map_or(Some(parent), Path::parent)
}

/// Adds the files outside `roots` whose release comes from a named build file, as with a parent POM in a sibling
/// directory. The whole project is searched for them.
fn add_dependents(
    scope: &Scope,
    named: &[PathBuf],
    lookup: &Lookup,
    roots: &mut Vec<PathBuf>,
    search_result: &mut FoundInputs,
) {
    let absolute = |path: &Path| normalize_path(scope.here.join(path));
    let build_files: Vec<PathBuf> =
        named.iter().filter(|path| !path.ends_with(FILE_NAME)).map(|path| absolute(path)).collect();
    let mut searched = sorted_unique(build_files.iter().filter_map(|path| {
        let root = lookup.project(path.parent()?).ok()?.root(&lookup.here).to_owned();
        (root.parent().is_some() && path.starts_with(&root)).then_some(root)
    }));

    // A project inside a requested directory has been searched already.
    let requested =
        std::cell::LazyCell::new(|| roots.iter().map(|root| absolute(root)).collect::<HashSet<_>>());
    let is_requested = |path: &Path| path.ancestors().any(|ancestor| requested.contains(ancestor));
    searched.retain(|root| !is_requested(root));
    if searched.is_empty() {
        return;
    }

    let mut dependents = BuildFileDependents::of(&build_files, &lookup.file_system);
    let mut by_directory = HashMap::new();
    let mut is_dependent = |path: &Path| {
        let Some(directory) = path.parent() else { return false };
        if is_requested(path) {
            return false;
        }
        *by_directory.entry(directory.to_owned()).or_insert_with(|| {
            // A dependent file reports its invalid `ackward.toml` later.
            let top = lookup.project(directory).map(|project| project.top.clone());
            dependents.contains(directory, &top.unwrap_or_else(|_| searched[0].clone()))
        })
    };

    let (FoundInputs { mut inputs, mut errors, .. }, _) =
        files::find_in(&*lookup.file_system, scope, &searched);
    inputs.retain(|input| !input.named && is_dependent(&input.path(&scope.here)));
    errors.retain(
        |error| matches!(error, Error::Read { path, .. } if is_dependent(&absolute(Path::new(path)))),
    );

    if !inputs.is_empty() {
        roots.append(&mut searched);
    }
    add_found(search_result, inputs, errors);
}

/// Adds the directories whose release a named file of `client-from` gives, as for a named build file.
fn add_released_clients(
    scope: &Scope,
    lookup: &Lookup,
    roots: &mut Vec<PathBuf>,
    search_result: &mut FoundInputs,
) {
    let named = search_result.inputs.iter().filter(|input| input.named);
    let paths: Vec<_> = named.map(|input| normalize_path(input.path(&scope.here))).collect();
    let directories =
        sorted_unique(paths.iter().filter_map(|path| lookup.directory_released_by(path)).map(Path::to_owned));
    if !directories.is_empty() {
        let (FoundInputs { inputs, errors, .. }, _) =
            files::find_in(&*lookup.file_system, scope, &directories);
        add_found(search_result, inputs, errors);
        roots.extend(directories);
    }
}

fn add_found(search_result: &mut FoundInputs, inputs: Vec<Input>, errors: Vec<Error>) {
    search_result.errors.extend(errors);
    search_result.inputs.extend(inputs);
    search_result.inputs.sort_by(|a, b| a.shown.cmp(&b.shown));
    search_result.inputs.dedup_by(|a, b| a.shown == b.shown);
}

/// Whether the error is about a directory whose contents the project excludes.
fn is_excluded_directory(error: &Error, lookup: &Lookup) -> bool {
    let Error::Read { path, error } = error else { return false };
    if error.kind() == std::io::ErrorKind::NotADirectory {
        return false;
    }
    let project = lookup.project(&normalize_path(lookup.here.join(path)));
    project.is_ok_and(|project| project.excluded(&Path::new(path).join("*")).is_some())
}

fn note_excluded(excluded: &[(Input, Sourced<String>)], notices: &mut dyn Notices) {
    let (subject, pattern) = match excluded {
        [] => return,
        [(input, pattern)] if input.named => (format!("{} is", input.shown), pattern),
        [(_, pattern), ..] => (pluralize(excluded.len(), "file"), pattern),
    };
    notices.note(&format!("{subject} excluded (`{}`, {}), so nothing to check", pattern.value, pattern.by));
}
