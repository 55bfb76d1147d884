//! Access to the files that may be loaded before a fragment.

use std::sync::Arc;

use super::types::{Bases, Document, Entry};

impl Bases {
    pub(crate) fn client(&self) -> &Document {
        &self.stacked.parts()[0]
    }

    /// Whether an entry of the stacked client is a line of a base.
    pub(crate) fn is_inherited(&self, entry: Entry<'_>) -> bool {
        entry.source().name() != self.stacked.source().name()
    }
}

impl Document {
    /// Returns the bases, if this is a fragment or its only part.
    pub(crate) fn bases(&self) -> Option<&Bases> {
        self.bases.as_deref()
    }

    pub(crate) fn base_names(&self) -> Vec<String> {
        self.bases().into_iter().flat_map(|bases| &bases.files).map(|file| file.name().to_owned()).collect()
    }

    pub(crate) fn with_bases(mut self, bases: Bases) -> Self {
        let bases = Arc::new(bases);
        for part in &mut self.parts {
            part.bases = Some(Arc::clone(&bases));
        }
        Self { bases: Some(bases), ..self }
    }
}
