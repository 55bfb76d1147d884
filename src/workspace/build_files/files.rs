//! Caches build files and directory listings, so that each is read once.

use std::{
    ffi::OsString,
    panic::AssertUnwindSafe,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
};

use foldhash::{HashMap, HashSet};

use crate::{
    base::source::{decode, normalize_path},
    base::vfs::{DirEntry, Disk, FileSystem},
    input::{
        assembly::{Files, NoProject},
        reader,
    },
};

/// A cache of file contents and directory listings on top of a file system.
#[derive(Debug)]
pub(super) struct BuildFileCache {
    texts: HashMap<PathBuf, Option<Arc<str>>>,
    /// The cache of the layout, which interprets the builds. The wrapper keeps the public `Detector` unwind safe.
    pub(super) layout: AssertUnwindSafe<Files>,
    listings: Mutex<HashMap<OsString, Arc<Listing>>>,
    file_system: Arc<dyn FileSystem>,
}

#[derive(Debug, Default)]
struct Listing {
    entries: Vec<DirEntry>,
    /// The names of the entries in lower case, because a file system may ignore case.
    names: HashSet<OsString>,
}

fn lowercase_name(path: &Path) -> OsString {
    path.file_name().unwrap_or_default().to_ascii_lowercase()
}

impl Default for BuildFileCache {
    fn default() -> Self {
        Self::new(Arc::new(Disk))
    }
}

impl BuildFileCache {
    pub(super) fn new(file_system: Arc<dyn FileSystem>) -> Self {
        let layout = Files::new(Arc::clone(&file_system), Path::new(""), Arc::new(NoProject), reader::read);
        Self {
            texts: HashMap::default(),
            layout: AssertUnwindSafe(layout),
            listings: Mutex::default(),
            file_system,
        }
    }

    /// Creates a cache over an in-memory file system that contains only these files.
    #[cfg(test)]
    pub(super) fn in_memory(texts: impl Iterator<Item = (PathBuf, String)>) -> Self {
        let mut memory = crate::base::vfs::Memory::default();
        texts.for_each(|(path, text)| memory.insert(path, text.as_bytes()));
        Self::new(Arc::new(memory))
    }

    /// Returns the contents of a file, or `None` if it cannot be read. Invalid UTF-8 is replaced.
    pub(super) fn text(&mut self, path: &Path) -> Option<Arc<str>> {
        let path = normalize_path(path);
        // Most requested files do not exist, and one directory listing rules them all out.
        self.list(path.parent()?);
        if self.is_absent(&path) {
            return None;
        }
        if let Some(cached) = self.texts.get(&path) {
            return cached.clone();
        }
        let text = self.file_system.read(&path).ok().map(|bytes| Arc::from(decode(&bytes)));
        self.texts.insert(path, text.clone());
        text
    }

    /// Returns the files in a directory whose names end with one of `suffixes`, in sorted order.
    pub(super) fn find_by_suffix(&self, directory: &Path, suffixes: &[&str]) -> Vec<PathBuf> {
        let has_suffix = |path: &PathBuf| {
            suffixes.iter().any(|suffix| path.as_os_str().as_encoded_bytes().ends_with(suffix.as_bytes()))
        };
        self.list(&normalize_path(directory))
            .entries
            .iter()
            .map(|entry| &entry.path)
            .filter(|path| has_suffix(path))
            .cloned()
            .collect()
    }

    /// Returns the paths in a directory, in sorted order.
    pub(super) fn entries(&self, directory: &Path) -> Vec<PathBuf> {
        self.list(&normalize_path(directory)).entries.iter().map(|entry| entry.path.clone()).collect()
    }

    /// Whether the cached listing of the nearest ancestor shows that `path` does not exist.
    fn is_absent(&self, path: &Path) -> bool {
        let listings = self.listings.lock().unwrap_or_else(PoisonError::into_inner);
        let mut steps = path.ancestors().skip(1).zip(path.ancestors());
        let nearest = steps.find_map(|(parent, child)| Some((listings.get(parent.as_os_str())?, child)));
        // A directory that cannot be listed may still have readable files.
        nearest.is_some_and(|(listing, child)| {
            !listing.names.is_empty() && !listing.names.contains(&lowercase_name(child))
        })
    }

    fn list(&self, directory: &Path) -> Arc<Listing> {
        let listings = || self.listings.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(cached) = listings().get(directory.as_os_str()) {
            return Arc::clone(cached);
        }
        if self.is_absent(directory) {
            return Arc::default();
        }
        let list = || {
            let entries = self.file_system.list(directory).unwrap_or_default();
            Arc::new(Listing {
                names: entries.iter().map(|entry| lowercase_name(&entry.path)).collect(),
                entries,
            })
        };
        Arc::clone(listings().entry(directory.into()).or_insert_with(list))
    }
}
