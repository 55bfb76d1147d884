//! A file system that shows another state of a repository at the paths of its work tree.

use std::{
    collections::BTreeMap,
    ffi::OsString,
    fmt, io,
    path::{Path, PathBuf},
    sync::OnceLock,
};

use super::{GitError, objects::StoredFile};
use crate::base::{
    source::normalize_path,
    vfs::{DirEntry, Disk, FileKind, FileSystem, MAX_FILE_SIZE},
};

/// The number of links after which a path counts as a loop, as on Linux.
const MAX_LINKS: usize = 40;

/// The disk, with some paths of a work tree hidden or replaced by files from git.
pub(crate) struct Snapshot {
    root: PathBuf,
    canonical_root: PathBuf,
    tree: Node,
    failure: OnceLock<GitError>,
}

/// A snapshot's entry for a path.
#[derive(Default)]
pub(super) enum Entry {
    #[default]
    Disk,
    /// Nothing from the disk, at this path or below it.
    Hidden,
    File(StoredFile),
    Link(PathBuf),
}

#[derive(Default)]
struct Node {
    entry: Entry,
    children: BTreeMap<OsString, Node>,
    /// Whether a file or link is below this path, which makes it a directory.
    has_files: bool,
}

/// A path after its links were followed.
struct Location<'a> {
    path: PathBuf,
    node: Option<&'a Node>,
    hides_disk: bool,
}

impl Snapshot {
    pub(super) fn new(root: &Path) -> Self {
        let canonical_root = root.canonicalize().unwrap_or_else(|_| root.into());
        Self { root: root.into(), canonical_root, tree: Node::default(), failure: OnceLock::new() }
    }

    pub(super) fn set(&mut self, path: &Path, entry: Entry) {
        let Ok(relative) = path.strip_prefix(&self.root) else { return };
        let mut node = &mut self.tree;
        for name in relative {
            node.has_files |= matches!(entry, Entry::File(_) | Entry::Link(_));
            node = node.children.entry(name.into()).or_default();
        }
        node.entry = entry;
    }

    /// Makes a directory count as the root of a repository, where searches for parent files end.
    pub(super) fn mark_repository(&mut self, directory: &Path) {
        self.set(&directory.join(".git"), Entry::Link(self.root.join(".git")));
    }

    /// Stops hiding a path and the directories that contain it.
    pub(super) fn reveal(&mut self, path: &Path) {
        let relative = self.path_in_repository(path).unwrap_or_default();
        let mut node = &mut self.tree;
        for name in &relative {
            let Some(child) = node.children.get_mut(name) else { return };
            if matches!(child.entry, Entry::Hidden) {
                child.entry = Entry::Disk;
            }
            node = child;
        }
    }

    /// Stops hiding a path. If its directory is hidden, the other entries of that directory stay hidden.
    pub(crate) fn reveal_only(&mut self, path: &Path) {
        let siblings = path.parent().and_then(|directory| Disk.list(directory).ok()).unwrap_or_default();
        for sibling in siblings {
            if self.kind(&sibling.path).is_none() {
                self.set(&sibling.path, Entry::Hidden);
            }
        }
        self.reveal(path);
    }

    /// Makes `path` lead to the files that git spells in another case, if the disk ignores case.
    pub(crate) fn accept_spelling(&mut self, path: &Path) {
        let Some(real) = self.real_path(path) else { return };
        if real != path && real.as_os_str().eq_ignore_ascii_case(path) {
            self.set(path, Entry::Link(real));
        }
    }

    /// Follows links, and returns the path relative to the root, or `None` if it is outside the repository.
    pub(crate) fn path_in_repository(&self, path: &Path) -> Option<PathBuf> {
        self.locate(path).path.strip_prefix(&self.root).ok().map(Path::to_owned)
    }

    /// Whether a path is hidden or comes from git.
    pub(crate) fn replaces(&self, path: &Path) -> bool {
        self.locate(path).hides_disk
    }

    /// Fails if git could not supply a file. Readers may have taken that file for absent.
    pub(crate) fn verify(&self) -> Result<(), GitError> {
        self.failure.get().cloned().map_or(Ok(()), Err)
    }

    /// Resolves the links on the disk, if they lead into the repository.
    fn real_path(&self, path: &Path) -> Option<PathBuf> {
        Some(self.root.join(path.canonicalize().ok()?.strip_prefix(&self.canonical_root).ok()?))
    }

    /// Rewrites a path that enters the repository through a link outside it.
    fn enter(&self, path: &Path) -> Option<PathBuf> {
        let ancestors: Vec<&Path> = path.ancestors().collect();
        let through =
            |link| Some(self.real_path(link)?.iter().chain(path.strip_prefix(link).ok()?).collect());
        ancestors.into_iter().rev().find_map(through)
    }

    fn locate(&self, path: &Path) -> Location<'_> {
        let mut path = normalize_path(path);
        'links: for _ in 0..MAX_LINKS {
            let Ok(relative) = path.strip_prefix(&self.root) else {
                let Some(inside) = self.enter(&path) else {
                    return Location { path, node: None, hides_disk: false };
                };
                path = inside;
                continue;
            };

            let mut node = &self.tree;
            let mut hides_disk = false;
            let mut names = relative.iter();
            while let Some(name) = names.next() {
                let Some(child) = node.children.get(name) else {
                    return Location { path, node: None, hides_disk };
                };
                if let Entry::Link(target) = &child.entry {
                    path = target.iter().chain(names).collect();
                    continue 'links;
                }
                hides_disk |= !matches!(child.entry, Entry::Disk);
                node = child;
            }
            return Location { path, node: Some(node), hides_disk };
        }

        Location { path, node: None, hides_disk: true }
    }

    fn read_with(&self, path: &Path, read: fn(&Disk, &Path) -> io::Result<Vec<u8>>) -> io::Result<Vec<u8>> {
        let Location { path, node, hides_disk } = self.locate(path);
        if let Some(Node { entry: Entry::File(file), .. }) = node {
            return match file.content() {
                Ok(bytes) if bytes.len() as u64 > MAX_FILE_SIZE => Err(io::ErrorKind::FileTooLarge.into()),
                Ok(bytes) => Ok(bytes.to_vec()),
                Err(error) => Err(io::Error::other(self.failure.get_or_init(|| error.clone()).clone())),
            };
        }
        if hides_disk { Err(io::ErrorKind::NotFound.into()) } else { read(&Disk, &path) }
    }
}

impl FileSystem for Snapshot {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.read_with(path, Disk::read)
    }

    fn read_listed(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.read_with(path, Disk::read_listed)
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        let Location { path, node, hides_disk } = self.locate(directory);
        let on_disk = if hides_disk { Ok(Vec::new()) } else { Disk.list(&path) };
        let mut entries = match on_disk {
            Err(_) if node.is_some_and(|node| node.has_files) && !Disk.is_directory(&path) => Vec::new(),
            listed => listed?,
        };
        if path.as_os_str() != directory.as_os_str() {
            for entry in &mut entries {
                entry.path = directory.join(entry.path.file_name().unwrap_or_default());
            }
        }

        // The snapshot's entries replace those of the same name on the disk.
        let Some(node) = node else { return Ok(entries) };
        entries.retain(|entry| !node.children.contains_key(entry.path.file_name().unwrap_or_default()));
        entries.extend(node.children.iter().filter_map(|(name, child)| {
            let path = directory.join(name);
            let kind = match (&child.entry, self.kind(&path)) {
                (Entry::Link(_), None | Some(FileKind::Directory)) => FileKind::Other,
                (_, kind) => kind?,
            };
            Some(DirEntry { path, kind })
        }));
        entries.sort_by(|a, b| a.path.as_os_str().cmp(b.path.as_os_str()));
        Ok(entries)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        let Location { path, node, hides_disk } = self.locate(path);
        match node {
            Some(Node { entry: Entry::File(_), .. }) => Some(FileKind::File),
            Some(Node { has_files: true, .. }) => Some(FileKind::Directory),
            _ if hides_disk => None,
            _ => Disk.kind(&path),
        }
    }

    fn is_on_disk(&self) -> bool {
        true
    }
}

/// Omits the file contents, which may include secrets.
impl fmt::Debug for Snapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Snapshot").field("root", &self.root).finish_non_exhaustive()
    }
}
