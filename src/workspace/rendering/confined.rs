//! Keeps readers from following a symbolic link that a render must not follow.

use std::{
    collections::HashSet,
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::base::vfs::{DirEntry, FileKind, FileSystem};

/// A file system that does not read through links from a project to its `.git` or to the outside.
#[derive(Debug)]
pub(crate) struct Confined {
    pub(crate) inner: Arc<dyn FileSystem>,
    /// The roots of the projects.
    pub(crate) roots: HashSet<PathBuf>,
    /// The files that are read wherever they lead.
    pub(crate) exempt: HashSet<PathBuf>,
}

impl Confined {
    pub(crate) fn refuses(&self, path: &Path) -> bool {
        let is_inside = |path: &Path, root: &Path| {
            path.strip_prefix(root)
                .is_ok_and(|rest| rest.iter().all(|name| !name.eq_ignore_ascii_case(".git")))
        };
        let leaves = |root: &PathBuf| {
            is_inside(path, root)
                && matches!((path.canonicalize(), root.canonicalize()), (Ok(path), Ok(root)) if !is_inside(&path, &root))
        };
        self.is_on_disk() && !self.exempt.contains(path) && self.roots.iter().any(leaves)
    }
}

impl FileSystem for Confined {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        if self.refuses(path) {
            return Err(io::Error::other("a symbolic link leads outside the project"));
        }
        self.inner.read(path)
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        self.inner.list(directory)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        self.inner.kind(path)
    }

    fn is_on_disk(&self) -> bool {
        self.inner.is_on_disk()
    }
}
