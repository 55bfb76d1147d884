//! A file system that records which paths a result depends on.

use std::{
    collections::BTreeSet,
    ffi::OsString,
    io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use foldhash::HashMap;

use super::interface::{DirEntry, FileKind, FileSystem};
use crate::base::source::{
    Source,
    watched::{Lookups, TextUse},
};

/// Records every access to another file system, so that an editor or a comparison can tell which changes matter.
#[derive(Debug)]
pub struct Recording {
    inner: Arc<dyn FileSystem>,
    /// The accessed paths, stored as strings because those hash much faster than `PathBuf`s.
    accesses: Arc<Mutex<HashMap<OsString, Access>>>,
    /// `None` if the recording does not tell a search from any other read.
    lookups: Option<Arc<Lookups>>,
}

/// The most that a run has done with a path.
#[derive(Clone, Debug)]
pub(crate) enum Access {
    LookedFor,
    /// The text was read as a `Source`, which notes its use.
    Watched(Arc<TextUse>),
    /// The file was read, or the directory listed.
    Read,
}

impl Recording {
    /// Wraps `inner` with an empty record.
    pub fn new(inner: Arc<dyn FileSystem>) -> Self {
        Self { inner, accesses: Arc::default(), lookups: None }
    }

    /// Like [`Self::new`], but also records which files are only searched, and for what.
    pub(crate) fn with_searches(inner: Arc<dyn FileSystem>) -> Self {
        Self { lookups: Some(Arc::default()), ..Self::new(inner) }
    }

    /// Wraps another view of the same files, whose accesses go to this record.
    pub(crate) fn wrap(&self, inner: Arc<dyn FileSystem>) -> Self {
        Self { inner, accesses: Arc::clone(&self.accesses), lookups: self.lookups.clone() }
    }

    /// The files that were read or looked for, and the directories that were listed.
    ///
    /// A result is out of date when one of these changes, or when one of the directories gains or loses an entry.
    pub fn paths(&self) -> BTreeSet<PathBuf> {
        self.lock().keys().map(PathBuf::from).collect()
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<OsString, Access>> {
        self.accesses.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn record_read(&self, path: &Path) -> &dyn FileSystem {
        let path = path.into();
        self.lock().insert(path, Access::Read);
        &*self.inner
    }

    /// Returns the notes for the text at `path`, or `None` if there is no need for any.
    fn watch(&self, path: &Path) -> Option<Arc<TextUse>> {
        let lookups = self.lookups.as_ref()?;
        let path = path.into();
        let mut accesses = self.lock();
        let access = accesses.entry(path).or_insert(Access::LookedFor);
        if matches!(access, Access::LookedFor) {
            *access = Access::Watched(Arc::new(TextUse::new(Arc::clone(lookups))));
        }
        if let Access::Watched(usage) = access { Some(Arc::clone(usage)) } else { None }
    }
}

#[cfg(feature = "system")]
impl Recording {
    /// Returns the accesses to the paths that pass `is_wanted`, which must not use this recording.
    pub(crate) fn accesses(&self, is_wanted: impl Fn(&Path) -> bool) -> Vec<(PathBuf, Access)> {
        let accesses = self.lock();
        let wanted = accesses.iter().filter(|(path, _)| is_wanted(path.as_ref()));
        wanted.map(|(path, access)| (path.into(), access.clone())).collect()
    }

    /// Returns the hashes of the keys that were looked up in an index.
    pub(crate) fn looked_up_keys(&self) -> foldhash::HashSet<u64> {
        self.lookups.as_ref().map_or_default(|lookups| lookups.keys())
    }

    /// Returns the files without the recording.
    pub(crate) fn unrecorded(&self) -> &dyn FileSystem {
        &*self.inner
    }
}

impl FileSystem for Recording {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.record_read(path).read(path)
    }

    fn read_listed(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.record_read(path).read_listed(path)
    }

    fn read_source(&self, path: &Path, name: &str) -> io::Result<Source> {
        let bytes = self.inner.read(path);
        let usage = if bytes.is_ok() { self.watch(path) } else { None };
        if usage.is_none() {
            self.record_read(path);
        }
        Ok(Source::watched(name, bytes?, usage))
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        self.record_read(directory).list(directory)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        let key = path.into();
        self.lock().entry(key).or_insert(Access::LookedFor);
        self.inner.kind(path)
    }

    fn is_on_disk(&self) -> bool {
        self.inner.is_on_disk()
    }
}
