//! Finds the case in which a disk that ignores case stores a path.

use std::{
    ffi::{OsStr, OsString},
    path::{Component, Path, PathBuf},
    sync::{Mutex, PoisonError},
};

use foldhash::HashMap;

use super::interface::FileSystem;

/// Gives paths the case of the directory listings, against which patterns and other paths are compared.
///
/// `canonicalize` cannot do this: it follows links, and keeps the typed case on Linux. Each directory is listed
/// once, because a hook may name thousands of its files.
#[derive(Default)]
pub(crate) struct DiskCase(Mutex<HashMap<PathBuf, Vec<OsString>>>);

impl DiskCase {
    /// Returns `path`, which may be relative to `directory`, with each existing name in its stored case.
    pub(crate) fn respell(&self, file_system: &dyn FileSystem, directory: &Path, path: &Path) -> PathBuf {
        let mut respelled = PathBuf::new();
        for part in path.components() {
            let stored = match part {
                Component::Normal(name) => self.stored_name(file_system, &directory.join(&respelled), name),
                _ => None,
            };
            respelled.push(stored.as_deref().unwrap_or(part.as_os_str()));
        }
        if respelled == path { path.into() } else { respelled }
    }

    /// Returns the entry of `directory` that `name` opens, if it is spelt differently.
    fn stored_name(&self, file_system: &dyn FileSystem, directory: &Path, name: &OsStr) -> Option<OsString> {
        let exists = |name: &OsStr| file_system.kind(&directory.join(name)).is_some();
        let ignores_case = exists(&name.to_ascii_uppercase()) && exists(&name.to_ascii_lowercase());
        if !ignores_case || !exists(name) {
            return None;
        }
        let mut listings = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let names = listings.entry(directory.into()).or_insert_with(|| {
            let entries = file_system.list(directory).unwrap_or_default();
            entries.iter().filter_map(|entry| entry.path.file_name().map(OsString::from)).collect()
        });
        if names.iter().any(|stored| stored == name) {
            return None;
        }
        let lowercase = name.to_str()?.to_lowercase();
        names.iter().find(|stored| stored.to_string_lossy().to_lowercase() == lowercase).cloned()
    }
}
