//! A file system that records which paths a result depends on.

use std::{
    collections::BTreeSet,
    ffi::OsString,
    io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use foldhash::HashSet;

use super::interface::{DirEntry, FileKind, FileSystem};

/// Records every access to another file system, so that an editor can detect when to check again.
#[derive(Debug)]
pub struct Recording {
    inner: Arc<dyn FileSystem>,
    /// The accessed paths, stored as strings because those hash much faster than `PathBuf`s.
    paths: Mutex<HashSet<OsString>>,
}

impl Recording {
    /// Wraps `inner` with an empty record.
    pub fn new(inner: Arc<dyn FileSystem>) -> Self {
        Self { inner, paths: Mutex::default() }
    }

    /// The files that were read or looked for, and the directories that were listed.
    ///
    /// A result is out of date when one of these changes, or when one of the directories gains or loses an entry.
    pub fn paths(&self) -> BTreeSet<PathBuf> {
        self.paths_where(|_| true)
    }

    /// Returns the recorded paths that satisfy `filter`.
    pub(crate) fn paths_where(&self, filter: impl Fn(&Path) -> bool) -> BTreeSet<PathBuf> {
        let paths = self.paths.lock().unwrap_or_else(PoisonError::into_inner);
        paths.iter().filter(|path| filter(path.as_ref())).map(PathBuf::from).collect()
    }

    fn record(&self, path: &Path) -> &dyn FileSystem {
        let path = path.into();
        self.paths.lock().unwrap_or_else(PoisonError::into_inner).insert(path);
        &*self.inner
    }
}

impl FileSystem for Recording {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.record(path).read(path)
    }

    fn read_listed(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.record(path).read_listed(path)
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        self.record(directory).list(directory)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        self.record(path).kind(path)
    }

    fn is_on_disk(&self) -> bool {
        self.inner.is_on_disk()
    }
}
