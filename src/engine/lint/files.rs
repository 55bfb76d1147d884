//! Paths as named → the files to read, in the order in which they are reported.

use std::{
    env, fs, io,
    path::{Component, Path, PathBuf},
    sync::Arc,
};

use ignore::gitignore::Gitignore;

use super::{
    Error,
    logs::read_stream,
    scope::Scope,
    walk::{Met, walk},
};
use crate::{
    base::source::{Source, plain, slashed},
    base::vfs::{Disk, FileKind, FileSystem, Listings, MAX_FILE_SIZE},
    workspace::project::ALWAYS_ISOLATED,
};

/// The most bytes that are read of one file. No client configuration comes near it.
pub const LARGEST: u64 = MAX_FILE_SIZE;

/// A file to read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Input {
    /// Where it is.
    pub place: Whereabouts,
    /// As shown: with `/`, relative to where the command runs, if it lies there.
    pub shown: String,
    /// Whether it was named itself, not found in a folder.
    pub named: bool,
}

impl Input {
    /// The absolute path of the file, or of the file that its text stands for.
    pub(super) fn path(&self, here: &Path) -> PathBuf {
        match &self.place {
            Whereabouts::Disk(path) => plain(here.join(path.strip_prefix(".").unwrap_or(path))),
            Whereabouts::Given(_) => plain(here.join(&self.shown)),
        }
    }
}

/// Where a file is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Whereabouts {
    /// Nowhere: its text was given.
    Given(Arc<[u8]>),
    /// On disk.
    Disk(PathBuf),
}

/// What the paths lead to.
#[derive(Debug, Default)]
pub struct Found {
    /// The files, by name as shown; each once.
    pub inputs: Vec<Input>,
    /// Paths that lead nowhere, and folders that cannot be read.
    pub errors: Vec<Error>,
    /// What was passed over and may surprise, such as links that are not followed.
    pub notices: Vec<String>,
}

/// Finds the files of a scope. Folders are looked through for names that can hold a client
/// configuration; untracked files that `.gitignore` matches are skipped. A named file is always taken.
pub fn find(scope: &Scope) -> Found {
    find_in(&Disk, scope, &scope.roots()).0
}

/// Finds the texts of a scope and the files below some paths. Also returns the directories that it listed.
pub(super) fn find_in(file_system: &dyn FileSystem, scope: &Scope, roots: &[PathBuf]) -> (Found, Listings) {
    let is_here = env::current_dir().is_ok_and(|here| here == scope.here);
    let excluded = match scope.exclusions() {
        Ok(excluded) => excluded,
        Err(error) => return (Found { errors: vec![error], ..Found::default() }, Listings::default()),
    };
    let (found, listings, searched, links) = Default::default();
    let mut search =
        Search { file_system, here: &scope.here, is_here, excluded, found, listings, searched, links };
    for source in &scope.given {
        let shown = search.shown(Path::new(source.name()));
        search.take(Whereabouts::Given(source.bytes().into()), shown, true);
    }
    for path in roots {
        if file_system.is_on_disk() {
            search.follow(path);
        } else {
            search.follow_in_memory(&plain(scope.here.join(path)));
        }
    }
    search.note_unread_links();
    let Search { mut found, excluded, listings, .. } = search;
    // Standard input is never excluded: with `--fix` its text has to be written back.
    found
        .inputs
        .retain(|input| matches!(input.place, Whereabouts::Given(_)) || !is_excluded(&excluded, input));
    // A file that is met twice is read once; that it was named counts.
    found.inputs.sort_by(|a, b| a.shown.cmp(&b.shown).then(b.named.cmp(&a.named)));
    found.inputs.dedup_by(|a, b| a.shown == b.shown);
    (found, listings)
}

/// The file at a path that must be one, looked for from the folder `here`.
pub fn named(path: &Path, here: &Path) -> Input {
    Input { place: Whereabouts::Disk(here.join(path)), shown: shown(here, path), named: true }
}

/// Reads a file, or says why it cannot be read.
pub fn read(input: &Input) -> Result<Source, Error> {
    let bytes = match &input.place {
        Whereabouts::Given(bytes) => bytes.to_vec(),
        // Opening a FIFO blocks until something writes to it.
        Whereabouts::Disk(path) if !input.named && fs::metadata(path).is_ok_and(|data| !data.is_file()) => {
            return Err(Error::Read {
                path: input.shown.clone(),
                error: io::Error::other("not a regular file"),
            });
        }
        Whereabouts::Disk(path) => from_disk(path, input)?,
    };
    Ok(Source::new(input.shown.clone(), bytes))
}

/// Reads a named file from the file system of a run.
pub(super) fn read_in(file_system: &dyn FileSystem, input: &Input, here: &Path) -> Result<Source, Error> {
    // A `..` is left inside a name only if it follows a link, which the disk has to resolve.
    if file_system.is_on_disk() && input.shown.trim_start_matches("../").contains("/../") {
        return read(input);
    }
    match file_system.read(&input.path(here)) {
        Ok(bytes) => Ok(Source::new(input.shown.clone(), bytes)),
        // The user may name a pipe.
        Err(_) if file_system.is_on_disk() || matches!(input.place, Whereabouts::Given(_)) => read(input),
        Err(error) => Err(read_error(input, &error)),
    }
}

pub(super) fn read_error(input: &Input, error: &io::Error) -> Error {
    let path = input.shown.clone();
    match (error.kind(), error.raw_os_error()) {
        (io::ErrorKind::FileTooLarge, _) => Error::TooLarge { path, limit: LARGEST },
        (_, Some(code)) => Error::Read { path, error: io::Error::from_raw_os_error(code) },
        (kind, None) => Error::Read { path, error: io::Error::new(kind, error.to_string()) },
    }
}

fn from_disk(path: &Path, input: &Input) -> Result<Vec<u8>, Error> {
    let contents = fs::File::open(path).and_then(|file| {
        // Only a named file can be a log, which may have any size.
        if input.named || file.metadata()?.len() <= LARGEST {
            read_stream(&input.shown, file)
        } else {
            Ok(None)
        }
    });
    let contents = contents.map_err(|error| Error::Read { path: input.shown.clone(), error })?;
    contents.ok_or_else(|| Error::TooLarge { path: input.shown.clone(), limit: LARGEST })
}

struct Search<'a> {
    file_system: &'a dyn FileSystem,
    here: &'a Path,
    /// Whether the process runs there, so that a relative path leads from there anyway.
    is_here: bool,
    excluded: Gitignore,
    found: Found,
    listings: Listings,
    /// The absolute paths of the directories that were searched.
    searched: Vec<PathBuf>,
    /// The links to directories in them, each with its name as shown.
    links: Vec<(PathBuf, String)>,
}

impl Search<'_> {
    /// Follows a path in a file system that has no links.
    fn follow_in_memory(&mut self, path: &Path) {
        match self.file_system.kind(path) {
            Some(FileKind::Directory) => self.walk(path),
            Some(_) => self.take(Whereabouts::Disk(path.into()), self.shown(path), true),
            None => self.found.errors.push(Error::NoSuchPath { path: self.shown(path), named: path.into() }),
        }
    }

    fn follow(&mut self, typed: &Path) {
        // Not made absolute without need: a long way from the root costs at every file.
        let path = &self.straight(&if self.is_here { typed.into() } else { self.here.join(typed) });
        match fs::metadata(path) {
            Ok(data) if data.is_dir() => self.walk(path),
            Ok(_) => self.take(Whereabouts::Disk(path.into()), self.shown(path), true),
            Err(error) if error.kind() == io::ErrorKind::NotFound && fs::symlink_metadata(path).is_err() => {
                self.found.errors.push(Error::NoSuchPath { path: self.shown(path), named: typed.into() });
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                self.found
                    .errors
                    .push(Error::DanglingLink { path: self.shown(path), target: target_of(path) });
            }
            Err(error) => self.found.errors.push(Error::Read { path: self.shown(path), error }),
        }
    }

    /// The path without turning back, `a` for `x/../a`, so that one file has one name. If `x` is a link
    /// that leads elsewhere, the result is the real path.
    fn straight(&self, typed: &Path) -> PathBuf {
        if !typed.components().any(|part| part == Component::ParentDir) {
            return typed.into();
        }
        let absolute = plain(self.here.join(typed));
        let real = |path: &Path| fs::canonicalize(path).ok();
        let same = real(typed).is_some_and(|one| real(&absolute) == Some(one));
        match absolute.strip_prefix(self.here) {
            _ if !same => real(typed).unwrap_or_else(|| typed.into()),
            Ok(below) if below.as_os_str().is_empty() => ".".into(),
            Ok(below) => below.into(),
            Err(_) => plain(typed),
        }
    }

    /// What lies in a folder, whatever cannot be a configuration left out.
    fn walk(&mut self, typed: &Path) {
        if ALWAYS_ISOLATED {
            return;
        }
        // The default scope has an empty `here`, which stands for the working directory.
        let root = self.here.join(typed);
        let absolute = self.file_system.is_on_disk().then(|| std::path::absolute(&root).ok()).flatten();
        let (root, shown_root) = (plain(absolute.unwrap_or(root)), self.shown(typed));
        let is_above_here = self.here != root && self.here.starts_with(&root) && typed.is_absolute();
        let here = self.here;
        let shown = |path: &Path| {
            let below = path.to_str().zip(root.to_str()).and_then(|(path, root)| path.strip_prefix(root));
            match below.and_then(|below| below.strip_prefix('/')).filter(|_| !is_above_here) {
                Some(below) if shown_root == "." => below.to_owned(),
                Some(below) => format!("{shown_root}/{below}"),
                None => shown(here, &typed.join(path.strip_prefix(&root).unwrap_or(path))),
            }
        };
        for met in walk(&root, &self.excluded, self.file_system, &mut self.listings) {
            match met {
                Met::File(path) => {
                    let shown = shown(&path);
                    self.take(Whereabouts::Disk(path), shown, false);
                }
                Met::Skipped(path, note) => self.found.notices.push(format!("{}: {note}", shown(&path))),
                Met::LinkedDirectory(path) => self.links.push((path.clone(), shown(&path))),
                Met::Unreadable(path, error) => {
                    self.found.errors.push(Error::Read { path: shown(&path), error });
                }
            }
        }
        self.searched.push(root);
    }

    /// Names each link to a directory that no search has listed, under any name.
    fn note_unread_links(&mut self) {
        if self.links.is_empty() {
            return;
        }
        let roots: Vec<_> =
            self.searched.iter().filter_map(|root| Some((root, root.canonicalize().ok()?))).collect();
        let is_listed = |target: PathBuf| {
            roots.iter().any(|(root, real)| {
                target
                    .strip_prefix(real)
                    .is_ok_and(|below| self.listings.contains_key(plain(root.join(below)).as_os_str()))
            })
        };
        for (_, shown) in self.links.iter().filter(|(link, _)| !link.canonicalize().is_ok_and(is_listed)) {
            let note =
                format!("{shown}: skipped: symbolic link to a directory; add it to the paths to check it");
            self.found.notices.push(note);
        }
    }

    fn take(&mut self, place: Whereabouts, shown: String, named: bool) {
        self.found.inputs.push(Input { place, shown, named });
    }

    fn shown(&self, path: &Path) -> String {
        shown(self.here, path)
    }
}

/// The path as shown, relative to `here` where it lies there.
fn shown(here: &Path, path: &Path) -> String {
    let shown = slashed(path.strip_prefix(here).or_else(|_| path.strip_prefix(".")).unwrap_or(path));
    if shown.is_empty() { ".".into() } else { shown }
}

pub(super) fn is_excluded(patterns: &Gitignore, input: &Input) -> bool {
    !patterns.is_empty()
        && patterns.matched_path_or_any_parents(without_root(&input.shown), false).is_ignore()
}

/// The path without its root, which patterns cannot be matched against.
fn without_root(path: &str) -> PathBuf {
    Path::new(path).components().filter(|part| matches!(part, Component::Normal(_))).collect()
}

fn target_of(path: &Path) -> String {
    fs::read_link(path).map(|target| target.to_string_lossy().into_owned()).unwrap_or_default()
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
            assert_eq!(super::shown(Path::new("/srv/here"), Path::new(path)), shown);
        }
    }
}
