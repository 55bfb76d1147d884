//! Notes how a run uses the text of a file, so that a later run can tell whether another version would change the result.
//!
//! The text of a `Source` can only be reached through [`WatchedText`]. Any access marks the file as *consulted*, and then every change to it
//! counts. The exceptions are the methods in `search`, which note their [`Query`] instead. So a search that bypasses them
//! costs time, but cannot hide a change.

use std::{
    cell::Cell,
    sync::{
        Arc, Mutex, OnceLock, PoisonError,
        atomic::{AtomicBool, Ordering},
    },
};

use foldhash::HashSet;

use super::query::{Place, Query, Word};
use crate::base::hash::stable_hash;

thread_local! {
    /// The address of the [`TextUse`] of the file that a probe is reading on this thread.
    static PROBED: Cell<usize> = const { Cell::new(0) };
}

pub(super) enum Text {
    Utf8 { text: String, with_line_feeds: OnceLock<Option<String>> },
    Latin1 { bytes: Vec<u8>, decoded: OnceLock<Decoded> },
}

impl Text {
    pub(super) fn bytes(&self) -> &[u8] {
        match self {
            Self::Utf8 { text, .. } => text.as_bytes(),
            Self::Latin1 { bytes, .. } => bytes,
        }
    }
}

/// The contents of an ISO-8859-1 file, converted to UTF-8.
pub(super) struct Decoded {
    pub(super) text: String,
    /// The number of non-ASCII bytes before every `STEP`th offset of the file. Each takes two bytes in
    /// `text`.
    pub(super) non_ascii_counts: Vec<usize>,
}

/// The text of a file, and the notes on its use if a run keeps any.
pub(super) struct WatchedText {
    text: Text,
    usage: Option<Arc<TextUse>>,
}

/// How a run has used the text of one file.
#[derive(Debug)]
pub(crate) struct TextUse {
    is_consulted: AtomicBool,
    queries: Mutex<HashSet<Query>>,
    lookups: Arc<Lookups>,
}

/// The hashes of the keys that a run has looked up in any index.
#[derive(Debug, Default)]
pub(crate) struct Lookups(Mutex<HashSet<u64>>);

impl WatchedText {
    pub(super) const fn new(text: Text, usage: Option<Arc<TextUse>>) -> Self {
        Self { text, usage }
    }

    /// Returns the text, and marks the file as consulted.
    #[inline]
    pub(super) fn get(&self) -> &Text {
        if let Some(usage) = self.open_usage() {
            usage.consult();
        }
        &self.text
    }

    /// Returns the notes, unless the file is consulted or a probe answers for this access.
    #[inline]
    fn open_usage(&self) -> Option<&Arc<TextUse>> {
        let usage = self.usage.as_ref()?;
        (!usage.is_consulted.load(Ordering::Relaxed) && PROBED.get() != Arc::as_ptr(usage).addr())
            .then_some(usage)
    }

    /// Returns the text for a search, and notes its queries.
    pub(super) fn search(&self, queries: impl IntoIterator<Item = Query>) -> &Text {
        if let Some(usage) = self.open_usage() {
            usage.queries.lock().unwrap_or_else(PoisonError::into_inner).extend(queries);
        }
        &self.text
    }

    pub(super) fn search_words<'w>(&self, place: Place, words: impl Iterator<Item = &'w [u8]>) -> &Text {
        self.search(words.filter_map(|word| Some(Query::Word(place, Word::of(word)?))))
    }

    pub(super) fn lookups(&self) -> Option<Arc<Lookups>> {
        self.usage.as_ref().map(|usage| Arc::clone(&usage.lookups))
    }

    /// Notes `query`, and lets `answer` read the text in its name.
    pub(super) fn answer<T>(&self, query: Query, answer: impl FnOnce() -> T) -> T {
        let Some(address) = self.open_usage().map(|usage| Arc::as_ptr(usage).addr()) else { return answer() };
        self.search([query]);
        let outer = PROBED.replace(address);
        let result = answer();
        PROBED.set(outer);
        result
    }
}

impl TextUse {
    pub(crate) fn new(lookups: Arc<Lookups>) -> Self {
        Self { is_consulted: AtomicBool::new(false), queries: Mutex::default(), lookups }
    }

    pub(crate) fn consult(&self) {
        self.is_consulted.store(true, Ordering::Relaxed);
    }

    /// Returns the queries in order, or `None` if the file was consulted.
    #[cfg(feature = "system")]
    pub(crate) fn queries(&self) -> Option<Vec<Query>> {
        let queries = self.queries.lock().unwrap_or_else(PoisonError::into_inner);
        (!self.is_consulted.load(Ordering::Relaxed))
            .then(|| crate::base::sort::sorted_unique(queries.iter().copied()))
    }
}

impl Lookups {
    /// Returns the hash of a key that is being looked up, and notes it if the run has `lookups`.
    pub(super) fn note(lookups: Option<&Self>, key: &[u8]) -> u64 {
        let hash = stable_hash(key);
        if let Some(Self(keys)) = lookups {
            keys.lock().unwrap_or_else(PoisonError::into_inner).insert(hash);
        }
        hash
    }

    #[cfg(feature = "system")]
    pub(crate) fn keys(&self) -> HashSet<u64> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
