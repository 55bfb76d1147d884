//! Shares what depends only on a file's name and text between the passes of a process.
//!
//! A comparison checks two revisions, and an editor checks after each edit. Almost every file is the same each time.
//! A value is reused only for the same bytes, so nothing has to be invalidated. The evaluation of code also depends on
//! other files, so `code/eval/incremental` keeps a record here and checks it before each use.

use std::{
    any::{Any, TypeId},
    sync::{Arc, Mutex, MutexGuard, OnceLock},
};

use foldhash::HashMap;

use crate::base::source::Source;

/// Everything is dropped once values were kept for this many bytes of text. Each version of a file counts.
const MAX_SOURCE_BYTES: usize = 128 << 20;

static KEPT: OnceLock<Mutex<KeptFiles>> = OnceLock::new();

#[derive(Default)]
struct KeptFiles {
    by_name: HashMap<String, KeptFile>,
    source_bytes: usize,
}

/// The last text of a file, and the values that were made from it, by type and arguments.
struct KeptFile {
    source: Source,
    values: HashMap<(TypeId, String), Arc<dyn Any + Send + Sync>>,
}

/// Keeps values for the rest of the process. This costs memory, so call it only if there may be several passes.
#[cfg(feature = "system")]
pub(crate) fn enable() {
    KEPT.get_or_init(Mutex::default);
}

#[cfg(feature = "tree-sitter")]
pub(crate) fn is_enabled() -> bool {
    KEPT.get().is_some()
}

/// Returns the value that an earlier pass made from the same file, or else calls `compute`. `arguments` must describe
/// everything else that the value depends on. Use a dedicated type for each purpose.
pub(crate) fn reuse<T: Any + Send + Sync>(
    source: &Source,
    arguments: &str,
    compute: impl FnOnce() -> T,
) -> Arc<T> {
    if let Some(value) = kept_files().and_then(|kept| kept.get(source, arguments)) {
        return value;
    }

    // Other threads must not wait for the lock while this one computes.
    let value = Arc::new(compute());
    if let Some(mut kept) = kept_files() {
        kept.insert(source, arguments, Arc::clone(&value));
    }
    value
}

fn kept_files() -> Option<MutexGuard<'static, KeptFiles>> {
    KEPT.get()?.lock().ok()
}

impl KeptFiles {
    fn file(&self, source: &Source) -> Option<&KeptFile> {
        self.by_name.get(source.name()).filter(|file| file.source.bytes() == source.bytes())
    }

    fn get<T: Any + Send + Sync>(&self, source: &Source, arguments: &str) -> Option<Arc<T>> {
        let value = self.file(source)?.values.get(&(TypeId::of::<T>(), arguments.into()))?;
        Arc::clone(value).downcast().ok()
    }

    fn insert<T: Any + Send + Sync>(&mut self, source: &Source, arguments: &str, value: Arc<T>) {
        if self.file(source).is_none() {
            if self.source_bytes > MAX_SOURCE_BYTES {
                *self = Self::default();
            }
            self.source_bytes += source.bytes().len();
            let file = KeptFile { source: source.clone(), values: HashMap::default() };
            self.by_name.insert(source.name().into(), file);
        }
        if let Some(file) = self.by_name.get_mut(source.name()) {
            file.values.insert((TypeId::of::<T>(), arguments.into()), value);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_kept_only_for_the_same_name_text_type_and_arguments() {
        let source = |name: &str, text: &str| Source::new(name, text.as_bytes().to_vec());
        let mut kept = KeptFiles::default();
        kept.insert(&source("a", "acks=1"), "", Arc::new(1_u8));
        kept.insert(&source("a", "acks=1"), "", Arc::new(2_u16));

        assert_eq!(kept.get::<u8>(&source("a", "acks=1"), "").as_deref(), Some(&1));
        assert_eq!(kept.get::<u8>(&source("b", "acks=1"), ""), None);
        assert_eq!(kept.get::<u8>(&source("a", "acks=0"), ""), None);
        assert_eq!(kept.get::<u32>(&source("a", "acks=1"), ""), None);
        assert_eq!(kept.get::<u8>(&source("a", "acks=1"), "linger.ms"), None);

        // The values of the old text must not pass for those of the new one.
        kept.insert(&source("a", "acks=0"), "", Arc::new(3_u8));
        assert_eq!(kept.get::<u16>(&source("a", "acks=0"), ""), None);
    }
}
