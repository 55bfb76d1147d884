//! Expands path arguments into the files to read, in reporting order.

use std::{
    env, fs, io,
    path::{Component, Path, PathBuf},
    sync::Arc,
};

use ignore::gitignore::Gitignore;

use super::{
    logs::read_stream,
    scope::Scope,
    walk::{WalkEntry, walk},
};
use crate::{
    base::{
        source::{Source, normalize_path, slash_path},
        vfs::{Disk, FileKind, FileSystem, Listings, MAX_FILE_SIZE},
    },
    engine::error::Error,
};

/// The maximum size of an input file in bytes, far above that of any client configuration.
pub const MAX_INPUT_SIZE: u64 = MAX_FILE_SIZE;

/// A file to read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Input {
    /// The source of the file's contents.
    pub place: InputSource,
    /// The display path: `/`-separated, and relative to the working directory if the file is inside it.
    pub shown: String,
    /// Whether the file was specified explicitly rather than found in a directory.
    pub named: bool,
}

impl Input {
    /// Returns the absolute path. For in-memory contents, it is derived from the display path.
    pub(crate) fn path(&self, working_dir: &Path) -> PathBuf {
        match &self.place {
            InputSource::Disk(path) => {
                normalize_path(working_dir.join(path.strip_prefix(".").unwrap_or(path)))
            }
            InputSource::Given(_) => normalize_path(working_dir.join(&self.shown)),
        }
    }
}

/// The source of an input file's contents.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum InputSource {
    /// Contents supplied by the caller, such as standard input.
    Given(Arc<[u8]>),
    /// A file at this path.
    Disk(PathBuf),
}

/// The result of searching a scope's paths for input files.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct FoundInputs {
    /// The files, sorted by display path and without duplicates.
    pub inputs: Vec<Input>,
    /// Errors for missing paths and unreadable directories.
    pub errors: Vec<Error>,
    /// Notes about skipped paths that the user may not expect, such as links that are not followed.
    pub notices: Vec<String>,
}

/// Finds the files of a scope. Directories are searched for file names that can contain client configuration,
/// skipping untracked files that match `.gitignore`. An explicitly named file bypasses both filters.
pub fn find(scope: &Scope) -> FoundInputs {
    find_in(&Disk, scope, &scope.roots()).0
}

/// Collects a scope's in-memory sources and the files under `roots`. Also returns the directory listings that
/// were read.
pub(crate) fn find_in(
    file_system: &dyn FileSystem,
    scope: &Scope,
    roots: &[PathBuf],
) -> (FoundInputs, Listings) {
    let is_current_dir = env::current_dir().is_ok_and(|current| current == scope.here);
    let excluded = match scope.exclusions() {
        Ok(excluded) => excluded,
        Err(error) => {
            return (FoundInputs { errors: vec![error], ..FoundInputs::default() }, Listings::default());
        }
    };

    let mut search = FileSearch {
        file_system,
        working_dir: &scope.here,
        is_current_dir,
        excluded,
        found: FoundInputs::default(),
        listings: Listings::default(),
        searched: Vec::new(),
        links: Vec::new(),
    };

    for source in &scope.given {
        let shown = search.display_path(Path::new(source.name()));
        search.push_input(InputSource::Given(source.bytes().into()), shown, true);
    }
    for path in roots {
        if file_system.is_on_disk() {
            search.add_disk_path(path);
        } else {
            search.add_memory_path(&normalize_path(scope.here.join(path)));
        }
    }
    search.note_unread_links();

    let FileSearch { mut found, excluded, listings, .. } = search;
    // Standard input is never excluded: with `--fix` its text has to be written back.
    found
        .inputs
        .retain(|input| matches!(input.place, InputSource::Given(_)) || !is_excluded(&excluded, input));

    // Remove duplicates, preferring the explicitly named entry.
    found.inputs.sort_by(|a, b| a.shown.cmp(&b.shown).then(b.named.cmp(&a.named)));
    found.inputs.dedup_by(|a, b| a.shown == b.shown);
    (found, listings)
}

/// Creates the input for an explicitly named file, resolving `path` against `working_dir`.
pub fn named_input(path: &Path, working_dir: &Path) -> Input {
    Input {
        place: InputSource::Disk(working_dir.join(path)),
        shown: display_path(working_dir, path),
        named: true,
    }
}

/// Reads an input from memory or from disk.
pub fn read(input: &Input) -> Result<Source, Error> {
    let bytes = match &input.place {
        InputSource::Given(bytes) => bytes.to_vec(),
        // Opening a FIFO blocks until something writes to it.
        InputSource::Disk(path) if !input.named && fs::metadata(path).is_ok_and(|data| !data.is_file()) => {
            return Err(Error::Read {
                path: input.shown.clone(),
                error: io::Error::other("not a regular file"),
            });
        }
        InputSource::Disk(path) => read_from_disk(path, input)?,
    };
    Ok(Source::new(input.shown.clone(), bytes))
}

/// Reads an explicitly specified input from `file_system`.
pub(crate) fn read_in(
    file_system: &dyn FileSystem,
    input: &Input,
    working_dir: &Path,
) -> Result<Source, Error> {
    // A `..` is left inside a name only if it follows a link, which the disk has to resolve.
    if file_system.is_on_disk() && input.shown.trim_start_matches("../").contains("/../") {
        return read(input);
    }
    match file_system.read_source(&input.path(working_dir), &input.shown) {
        Ok(source) => Ok(source),
        // The user may name a pipe.
        Err(_) if file_system.is_on_disk() || matches!(input.place, InputSource::Given(_)) => read(input),
        Err(error) => Err(read_error(input, &error)),
    }
}

pub(crate) fn read_error(input: &Input, error: &io::Error) -> Error {
    let path = input.shown.clone();
    match (error.kind(), error.raw_os_error()) {
        (io::ErrorKind::FileTooLarge, _) => Error::TooLarge { path, limit: MAX_INPUT_SIZE },
        (_, Some(code)) => Error::Read { path, error: io::Error::from_raw_os_error(code) },
        (kind, None) => Error::Read { path, error: io::Error::new(kind, error.to_string()) },
    }
}

fn read_from_disk(path: &Path, input: &Input) -> Result<Vec<u8>, Error> {
    let contents = fs::File::open(path).and_then(|file| {
        // Only a named file can be a log, which may have any size.
        if input.named || file.metadata()?.len() <= MAX_INPUT_SIZE {
            read_stream(&input.shown, file)
        } else {
            Ok(None)
        }
    });
    let contents = contents.map_err(|error| Error::Read { path: input.shown.clone(), error })?;
    contents.ok_or_else(|| Error::TooLarge { path: input.shown.clone(), limit: MAX_INPUT_SIZE })
}

struct FileSearch<'a> {
    file_system: &'a dyn FileSystem,
    working_dir: &'a Path,
    /// Whether `working_dir` is the process's current directory, so that relative paths can be used as they
    /// are.
    is_current_dir: bool,
    excluded: Gitignore,
    found: FoundInputs,
    listings: Listings,
    /// The absolute paths of the directories that were searched.
    searched: Vec<PathBuf>,
    /// The directory links found during the search, each with its display path.
    links: Vec<(PathBuf, String)>,
}

impl FileSearch<'_> {
    /// Adds a file or directory from a file system that has no links.
    fn add_memory_path(&mut self, path: &Path) {
        match self.file_system.kind(path) {
            Some(FileKind::Directory) => self.walk(path),
            Some(_) => self.push_input(InputSource::Disk(path.into()), self.display_path(path), true),
            None => self
                .found
                .errors
                .push(Error::NoSuchPath { path: self.display_path(path), named: path.into() }),
        }
    }

    fn add_disk_path(&mut self, typed: &Path) {
        // Keep the path relative if possible: resolving a long absolute path adds a cost to every file.
        let path = &self.resolve_parent_components(&if self.is_current_dir {
            typed.into()
        } else {
            self.working_dir.join(typed)
        });

        let is_directory = fs::metadata(path).map(|data| data.is_dir()).or_else(|error| {
            // An earlier commit has files that are no longer on the disk.
            let absolute = normalize_path(self.working_dir.join(path));
            match self.file_system.kind(&absolute) {
                Some(kind) if !absolute.exists() => Ok(kind == FileKind::Directory),
                _ => Err(error),
            }
        });

        match is_directory {
            Ok(true) => self.walk(path),
            Ok(false) => self.push_input(InputSource::Disk(path.into()), self.display_path(path), true),
            // Windows calls a wildcard without a match an invalid name.
            Err(error)
                if matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::InvalidFilename)
                    && fs::symlink_metadata(path).is_err() =>
            {
                self.found
                    .errors
                    .push(Error::NoSuchPath { path: self.display_path(path), named: typed.into() });
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                self.found
                    .errors
                    .push(Error::DanglingLink { path: self.display_path(path), target: link_target(path) });
            }
            Err(error) => self.found.errors.push(Error::Read { path: self.display_path(path), error }),
        }
    }

    /// Resolves `..` components, turning `x/../a` into `a`, so that each file has one name. If `x` is a link
    /// to another location, returns the canonical path.
    fn resolve_parent_components(&self, typed: &Path) -> PathBuf {
        if !typed.components().any(|part| part == Component::ParentDir) {
            return typed.into();
        }

        let absolute = normalize_path(self.working_dir.join(typed));
        let real = |path: &Path| fs::canonicalize(path).ok();
        let is_same_file = real(typed).is_some_and(|target| real(&absolute) == Some(target));
        if !is_same_file {
            return real(typed).unwrap_or_else(|| typed.into());
        }

        match absolute.strip_prefix(self.working_dir) {
            Ok(relative) if relative.as_os_str().is_empty() => ".".into(),
            Ok(relative) => relative.into(),
            Err(_) => normalize_path(typed),
        }
    }

    /// Adds the files under a directory that could contain configuration.
    fn walk(&mut self, typed: &Path) {
        // The default scope has an empty working directory, which means the current one.
        let root = self.working_dir.join(typed);
        let absolute = if self.file_system.is_on_disk() { std::path::absolute(&root).ok() } else { None };
        let root = normalize_path(absolute.unwrap_or(root));

        let shown_root = self.display_path(typed);
        let is_ancestor =
            self.working_dir != root && self.working_dir.starts_with(&root) && typed.is_absolute();
        let working_dir = self.working_dir;
        let shown = |path: &Path| {
            let relative = path.to_str().zip(root.to_str()).and_then(|(path, root)| path.strip_prefix(root));
            if !is_ancestor && let Some(relative) = relative.and_then(|relative| relative.strip_prefix('/')) {
                return if shown_root == "." {
                    relative.to_owned()
                } else {
                    format!("{shown_root}/{relative}")
                };
            }
            display_path(working_dir, &typed.join(path.strip_prefix(&root).unwrap_or(path)))
        };

        for entry in walk(&root, &self.excluded, self.file_system, &mut self.listings) {
            match entry {
                WalkEntry::File(path) => {
                    let shown = shown(&path);
                    self.push_input(InputSource::Disk(path), shown, false);
                }
                WalkEntry::Skipped(path, note) => {
                    self.found.notices.push(format!("{}: {note}", shown(&path)));
                }
                WalkEntry::LinkedDirectory(path) => self.links.push((path.clone(), shown(&path))),
                WalkEntry::Unreadable(path, error) => {
                    self.found.errors.push(Error::Read { path: shown(&path), error });
                }
            }
        }
        self.searched.push(root);
    }

    /// Adds a note for each directory link whose target was not searched under any name.
    fn note_unread_links(&mut self) {
        if self.links.is_empty() {
            return;
        }

        let roots: Vec<_> =
            self.searched.iter().filter_map(|root| Some((root, root.canonicalize().ok()?))).collect();
        let is_listed = |target: PathBuf| {
            roots.iter().any(|(root, real)| {
                target.strip_prefix(real).is_ok_and(|relative| {
                    self.listings.contains_key(normalize_path(root.join(relative)).as_os_str())
                })
            })
        };

        for (_, shown) in self.links.iter().filter(|(link, _)| !link.canonicalize().is_ok_and(is_listed)) {
            let note =
                format!("{shown}: skipped: symbolic link to a directory; add it to the paths to check it");
            self.found.notices.push(note);
        }
    }

    fn push_input(&mut self, place: InputSource, shown: String, named: bool) {
        self.found.inputs.push(Input { place, shown, named });
    }

    fn display_path(&self, path: &Path) -> String {
        display_path(self.working_dir, path)
    }
}

/// Formats a path for display, relative to `working_dir` if it is inside it.
fn display_path(working_dir: &Path, path: &Path) -> String {
    let shown =
        slash_path(path.strip_prefix(working_dir).or_else(|_| path.strip_prefix(".")).unwrap_or(path));
    if shown.is_empty() { ".".into() } else { shown }
}

pub(crate) fn is_excluded(patterns: &Gitignore, input: &Input) -> bool {
    !patterns.is_empty()
        && patterns.matched_path_or_any_parents(without_root(&input.shown), false).is_ignore()
}

/// Strips the root from a path, because ignore patterns cannot match absolute paths.
fn without_root(path: &str) -> PathBuf {
    Path::new(path).components().filter(|part| matches!(part, Component::Normal(_))).collect()
}

fn link_target(path: &Path) -> String {
    fs::read_link(path).map_or_default(|target| target.to_string_lossy().into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_shown_relative_and_with_slashes() {
        for (path, shown) in [
            ("./a/b.properties", "a/b.properties"),
            ("/srv/here/a.properties", "a.properties"),
            ("/elsewhere/a.properties", "/elsewhere/a.properties"),
            ("../a.properties", "../a.properties"),
            ("a/./b//c", "a/b/c"),
            (".", "."),
        ] {
            assert_eq!(super::display_path(Path::new("/srv/here"), Path::new(path)), shown);
        }
    }
}
