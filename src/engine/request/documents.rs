//! Caches parsed files to avoid reparsing unchanged files.

use std::{collections::HashMap, sync::Arc};

use super::files::{self, Input, InputSource};
use crate::{
    base::source::Source,
    engine::error::Error,
    input::{client::ParsedFile, reader},
};

/// A cache of parsed files, keyed by display path.
#[derive(Debug, Default)]
pub struct DocumentCache {
    cached: HashMap<String, Arc<ParsedFile>>,
    seeds: HashMap<String, Arc<ParsedFile>>,
}

impl DocumentCache {
    /// Creates a cache that reuses these files if their contents are unchanged.
    pub fn seeded_with(documents: impl Iterator<Item = Arc<ParsedFile>>) -> Self {
        Self { cached: HashMap::new(), seeds: index_by_name(documents) }
    }

    /// Returns a file from the cache, or reads it without adding it.
    pub fn load(&self, input: &Input) -> Result<Arc<ParsedFile>, Error> {
        let is_in_memory = matches!(input.place, InputSource::Given(_));
        if !is_in_memory && let Some(file) = self.cached.get(&input.shown) {
            return Ok(Arc::clone(file));
        }

        let source = files::read(input)?;
        let unchanged = self.seeds.get(&input.shown).filter(|seed| seed.source().bytes() == source.bytes());
        Ok(unchanged.map_or_else(|| Arc::new(reader::read(source)), Arc::clone))
    }

    /// Returns a parsed file and caches it for later calls.
    pub fn load_and_cache(&mut self, input: &Input) -> Result<Arc<ParsedFile>, Error> {
        let file = self.load(input)?;
        self.insert_all([Arc::clone(&file)].into_iter());
        Ok(file)
    }

    /// Caches these files, which then take precedence over earlier entries and the files on disk.
    pub fn insert_all(&mut self, documents: impl Iterator<Item = Arc<ParsedFile>>) {
        self.cached.extend(index_by_name(documents));
    }

    pub(crate) fn sources(&self) -> impl Iterator<Item = &Source> {
        self.cached.values().map(|file| file.source())
    }

    /// Whether a file is cached.
    pub fn has(&self, input: &Input) -> bool {
        self.cached.contains_key(&input.shown)
    }
}

fn index_by_name(documents: impl Iterator<Item = Arc<ParsedFile>>) -> HashMap<String, Arc<ParsedFile>> {
    documents.map(|file| (file.source().name().to_owned(), file)).collect()
}
