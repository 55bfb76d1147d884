//! Turns the paths of a command into the list of requested files.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use ignore::gitignore::Gitignore;

use super::{
    Error, Notices,
    applied::Lookup,
    files::{self, Input},
    scope::Scope,
    walk::visible_files,
};
use crate::{
    assembly::ProjectInfo as _,
    build_files::is_build_file,
    project::{ALWAYS_ISOLATED, FILE_NAME, Said},
    source::{plain, slashed},
    spoken::counted,
    vfs::{FileSystem, Listed, Memory},
};

/// The files that a command was asked about.
#[derive(Clone)]
pub(super) struct Request {
    pub(super) lookup: Lookup,
    /// Sorted by name, without excluded files.
    pub(super) inputs: Vec<Input>,
    /// The requested paths, absolute. Files below them count as requested if a client reads them.
    pub(super) roots: Vec<PathBuf>,
    /// The patterns of `--exclude`.
    exclusions: Gitignore,
    /// Whether a path could not be followed.
    pub(super) failed: bool,
    /// Whether files were found and all of them are excluded.
    pub(super) all_excluded: bool,
}

impl Request {
    /// Follows the paths of a scope. Its texts take the place of the files of the same name.
    pub(super) fn new(
        file_system: Arc<dyn FileSystem>,
        scope: &Scope,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let mut overlay = Memory::over(file_system);
        for source in &scope.given {
            overlay.insert(scope.here.join(source.name()), source.bytes());
        }
        let Scope { here, config, isolated, overrides, .. } = scope;
        let roots = with_dependents(scope, &overlay);
        let (mut found, listings) = files::find_in(&overlay, scope, &roots);
        let file_system = Arc::new(Listed::new(listings, Arc::new(overlay)));
        let lookup = Lookup::new_in(file_system, here, config.as_deref(), *isolated, overrides.clone())?;
        found.errors.retain(|error| !is_excluded_directory(error, &lookup));
        found.errors.iter().for_each(|error| notices.error(error));
        found.notices.iter().for_each(|note| notices.note(note));
        let (mut inputs, mut excluded) = (Vec::with_capacity(found.inputs.len()), Vec::new());
        for input in found.inputs {
            // Named files are excluded too, because hooks and editors name every file.
            match lookup.project_of(&input)?.excluded(Path::new(&input.shown)) {
                Some(pattern) => excluded.push((input, pattern)),
                None => inputs.push(input),
            }
        }
        match inputs.first() {
            // Reports an invalid release even if no file turns out to configure a client.
            Some(first) => drop(lookup.of(first, notices)?),
            None => note_excluded(&excluded, notices),
        }
        Ok(Self {
            roots: roots.iter().map(|root| plain(here.join(root))).collect(),
            exclusions: scope.exclusions().unwrap_or_else(|_| Gitignore::empty()),
            failed: !found.errors.is_empty(),
            all_excluded: inputs.is_empty() && !excluded.is_empty(),
            ..Self::of(lookup, inputs)
        })
    }

    /// A request for exactly these files.
    pub(super) fn of(lookup: Lookup, inputs: Vec<Input>) -> Self {
        Self {
            lookup,
            inputs,
            roots: Vec::new(),
            exclusions: Gitignore::empty(),
            failed: false,
            all_excluded: false,
        }
    }

    /// The names of the hidden and ignored inputs that their project's preset does not read.
    pub(super) fn hidden_by_preset(&self) -> HashSet<&str> {
        if ALWAYS_ISOLATED {
            return HashSet::new();
        }
        let visible = std::cell::LazyCell::new(|| {
            let files = self.roots.iter().flat_map(|root| visible_files(root, &*self.lookup.file_system));
            files.collect::<HashSet<_>>()
        });
        let is_hidden = |path: PathBuf| !self.lookup.has_2026_2(&path) && !visible.contains(&path);
        let is_configured =
            |input| self.lookup.project_of(input).is_ok_and(|project| !project.layers.is_empty());
        let hidden = self
            .inputs
            .iter()
            .filter(|input| !input.named && is_configured(input) && is_hidden(input.path(&self.lookup.here)));
        hidden.map(|input| input.shown.as_str()).collect()
    }

    /// Whether a file lies below a requested directory.
    pub(super) fn covers(&self, path: &Path) -> bool {
        self.roots.iter().any(|root| path.starts_with(root))
    }

    /// Whether `--exclude` or the project excludes a file.
    pub(super) fn excludes(&self, input: &Input) -> bool {
        files::is_excluded(&self.exclusions, input)
            || self
                .lookup
                .project_of(input)
                .is_ok_and(|project| project.excluded(Path::new(&input.shown)).is_some())
    }
}

/// The paths of a scope, and the directory that each build file or `ackward.toml` among them applies to.
fn with_dependents(scope: &Scope, file_system: &dyn FileSystem) -> Vec<PathBuf> {
    let mut roots = scope.roots();
    if scope.isolated {
        return roots;
    }
    let named =
        roots.iter().map(PathBuf::as_path).chain(scope.given.iter().map(|source| Path::new(source.name())));
    let exists = |path: &Path| file_system.is_file(&plain(scope.here.join(path)));
    let governed = named.filter_map(|path| governed_directory(path).filter(|_| exists(path)));
    let mut directories: Vec<PathBuf> = governed.map(|directory| Path::new(".").join(directory)).collect();
    directories.sort();
    directories
        .dedup_by(|inner, outer| plain(scope.here.join(inner)).starts_with(plain(scope.here.join(outer))));
    roots.append(&mut directories);
    roots
}

/// The directory whose clients may take their release or settings from a file.
fn governed_directory(path: &Path) -> Option<&Path> {
    let (name, parent) = (path.file_name()?.to_str()?, path.parent()?);
    let build_logic = match path.extension().and_then(|extension| extension.to_str()) {
        Some("sbt" | "scala") if parent.ends_with("project") => Some(parent),
        _ => parent.ancestors().find(|directory| directory.ends_with("buildSrc")),
    };
    match build_logic {
        Some(directory) if is_build_file(&slashed(path)) => directory.parent(),
        _ if is_build_file(name) && parent.ends_with("gradle") => parent.parent(),
        _ => (name == FILE_NAME || is_build_file(name)).then_some(parent),
    }
}

/// Whether the error is about a directory whose contents the project excludes.
fn is_excluded_directory(error: &Error, lookup: &Lookup) -> bool {
    let Error::Read { path, error } = error else { return false };
    if error.kind() == std::io::ErrorKind::NotADirectory {
        return false;
    }
    let project = lookup.project(&plain(lookup.here.join(path)));
    project.is_ok_and(|project| project.excluded(&Path::new(path).join("*")).is_some())
}

fn note_excluded(excluded: &[(Input, Said<String>)], notices: &mut dyn Notices) {
    let (subject, pattern) = match excluded {
        [] => return,
        [(input, pattern)] if input.named => (format!("{} is", input.shown), pattern),
        [(_, pattern), ..] => (counted(excluded.len(), "file"), pattern),
    };
    notices.note(&format!("{subject} excluded (`{}`, {}), so nothing to check", pattern.value, pattern.by));
}
