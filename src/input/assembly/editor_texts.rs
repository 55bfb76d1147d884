//! The texts of whole modules, which an editor keeps from one check to the next.

use std::{
    collections::BTreeMap,
    fmt,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use super::cache::Cache;

/// The modules that an editor's checks have read, by their directories. The editor must report every change of a
/// file that is not open.
#[derive(Default)]
pub(crate) struct KeptModules(Mutex<BTreeMap<PathBuf, Arc<Cache>>>);

impl KeptModules {
    /// Drops the modules that contain `changed`, or are below it.
    #[cfg(feature = "lsp")]
    pub(crate) fn forget(&self, changed: &Path) {
        lock(&self.0).retain(|root, _| !changed.starts_with(root) && !root.starts_with(changed));
    }
}

/// The access of one check to the editor's [`KeptModules`].
#[cfg_attr(not(feature = "lsp"), allow(dead_code, reason = "only the language server creates it"))]
pub(crate) struct EditorTexts {
    kept: Arc<KeptModules>,
    /// The files whose kept text may be out of date.
    pub(crate) open_files: Vec<PathBuf>,
    searched: Mutex<Vec<PathBuf>>,
}

impl EditorTexts {
    #[cfg(feature = "lsp")]
    pub(crate) fn new(kept: Arc<KeptModules>, open_files: Vec<PathBuf>) -> Self {
        Self { kept, open_files, searched: Mutex::default() }
    }

    /// Returns the texts of the module in the directory `root`, and calls `read` unless they were kept.
    pub(crate) fn module<T: Send + Sync + 'static>(&self, root: &Path, read: impl FnOnce() -> T) -> Arc<T> {
        lock(&self.searched).push(root.into());
        let cache = Arc::clone(lock(&self.kept.0).entry(root.into()).or_default());
        cache.get_or_init(root, read)
    }

    /// Returns the directories of the modules that the check searched. It depends on every file in them.
    #[cfg(feature = "lsp")]
    pub(crate) fn searched_modules(&self) -> Vec<PathBuf> {
        lock(&self.searched).clone()
    }
}

/// Omits the texts, which may include secrets.
impl fmt::Debug for EditorTexts {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("EditorTexts").finish_non_exhaustive()
    }
}

/// A check that panicked leaves only complete values behind.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
