//! The texts of a whole module, with the results of the searches in them.

use std::{
    ffi::OsString,
    path::{Path, PathBuf},
    sync::{Arc, OnceLock},
};

use foldhash::HashSet;

use super::{cache::Cache, indexed_texts::IndexedTexts};

pub(crate) struct ModuleTexts {
    texts: IndexedTexts,
    results: Cache,
    paths: OnceLock<HashSet<OsString>>,
}

impl ModuleTexts {
    pub(crate) fn new(texts: IndexedTexts) -> Self {
        Self { texts, results: Cache::default(), paths: OnceLock::new() }
    }

    /// Returns the result for each matching file, and runs `search` only once for each word and type of result.
    pub(crate) fn results<T: Send + Sync + 'static>(
        &self,
        word: &str,
        search: impl FnOnce(&IndexedTexts) -> Vec<(PathBuf, T)>,
    ) -> Arc<Vec<(PathBuf, T)>> {
        self.results.get_or_init(Path::new(word), || search(&self.texts))
    }

    pub(crate) fn contains(&self, path: &Path) -> bool {
        self.paths.get_or_init(|| self.texts.paths().map(OsString::from).collect()).contains(path.as_os_str())
    }
}
