//! A source file, with cheap text-based queries and lazily built IR.

use std::{
    path::{Path, PathBuf},
    sync::{
        Arc, OnceLock,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
};

use memchr::memmem;

use super::{
    clients::imports::imports_client_library,
    eval::incremental,
    headers::{MAX_HEADER, PACKAGE},
    ir::{CompilationUnit, simple_name},
    languages::front_end,
    markers::HAS_MARKER,
    python_markers,
    syntax::FrontEnd,
};
use crate::{
    base::source::{Place, Source, file_name},
    input::{
        assembly::Files,
        document::{Gap, GapKind, Limit},
        layout::is_test_code,
        search::is_worth_searching,
    },
};

/// The size limit for source files. Larger ones are generated code, and parsing them needs too much memory.
const SIZE_LIMIT: Limit = Limit::new(1_048_576, "bytes in a source file that imports a Kafka client library");

pub(super) struct SourceFile {
    pub path: PathBuf,
    pub source: Source,
    pub front_end: &'static FrontEnd,
    pub is_test: bool,
    /// Whether a substring search suggests that the file configures a client.
    pub has_marker: bool,
    unit: Arc<OnceLock<Option<Arc<CompilationUnit>>>>,
}

impl SourceFile {
    pub(super) fn read(path: &Path, root: &Path, files: &Files) -> Option<Self> {
        let front_end = front_end(file_name(path))?;
        let source = files.scan_code(path, is_worth_searching).ok()?;
        Some(Self::new(path, source, front_end, root, files))
    }

    fn new(path: &Path, source: Source, front_end: &'static FrontEnd, root: &Path, files: &Files) -> Self {
        Self {
            path: path.to_owned(),
            has_marker: if front_end.dialect.is_python() {
                python_markers::may_configure_client(front_end, path, &source, files)
            } else {
                source.probe(&HAS_MARKER)
            },
            source,
            front_end,
            is_test: is_test_code(path, root, files),
            unit: Arc::default(),
        }
    }

    /// Returns a copy that owns its IR and frees it when dropped. The IR stays shared if it is likely to be needed
    /// again: a module is often evaluated for another one first, and assembled later.
    pub(super) fn detached_copy(&self) -> Self {
        let is_shared = self.has_marker || self.unit.get().is_some();
        let unit = if is_shared { Arc::clone(&self.unit) } else { Arc::default() };
        Self { path: self.path.clone(), source: self.source.clone(), unit, ..*self }
    }

    pub(super) fn mentions_kafka(&self) -> bool {
        self.has_marker || self.source.contains_any(&["afka", "reactive.messaging"])
    }

    /// Returns the file's IR, lowering it on first use. `None` if the file is too large or cannot be parsed.
    pub(super) fn unit(&self) -> Option<&Arc<CompilationUnit>> {
        let lower = || incremental::cached_unit(&self.source, || self.front_end.lower(&self.source));
        self.unit.get_or_init(|| (!self.source.is_larger_than(SIZE_LIMIT.max)).then(lower)?).as_ref()
    }

    /// Returns the reason why a file that may configure a client cannot be checked, if any.
    pub(super) fn reason_to_skip(&self) -> Option<Gap> {
        if self.source.is_larger_than(SIZE_LIMIT.max) {
            return imports_client_library(self.front_end, self.source.bytes())
                .then(|| SIZE_LIMIT.exceeded());
        }
        let is_unparsed = self.has_marker && self.unit().is_none();
        is_unparsed.then(|| {
            Gap::new(GapKind::SOURCE_CODE, "source code", "the parser cannot recover from a syntax error")
        })
    }

    pub(super) fn stem(&self) -> &str {
        self.source.file_name().split('.').next().unwrap_or_default()
    }

    /// Returns the file's package, found without parsing. A Python file counts as its own package.
    pub(super) fn package(&self) -> String {
        if self.front_end.dialect.is_python() {
            return self.stem().to_owned();
        }
        self.source.probe(&PACKAGE)
    }

    pub(super) fn has_word(&self, word: &str) -> bool {
        self.source.has(word, Place::WholeWord)
    }

    /// Whether the file contains `word` at a position whose preceding text satisfies `accepts`.
    pub(super) fn mentions(&self, word: &str, accepts: impl Fn(&[u8]) -> bool) -> bool {
        self.occurrences(word).any(|at| accepts(self.source.bytes()[..at].trim_ascii_end()))
    }

    /// Returns the offsets at which a whole word occurs.
    pub(super) fn occurrences<'a>(&'a self, word: &'a str) -> impl Iterator<Item = usize> + 'a {
        self.source.occurrences(word)
    }

    pub(super) fn may_declare(&self, name: &str) -> bool {
        const KEYWORDS: &[&str] = &["class", "object", "interface", "trait", "fun", "def", "val", "var"];
        if name.is_empty() {
            return true;
        }

        let dialect = &self.front_end.dialect;
        if dialect.name == "java" {
            self.stem() == name
        } else if dialect.is_jvm {
            self.mentions(name, |before| {
                let is_generic_or_extension = matches!(before.last(), Some(b'.' | b'>'))
                    && last_segment_contains(before, b"\n(=", &["fun ", "val "]);
                is_generic_or_extension || KEYWORDS.iter().any(|keyword| before.ends_with(keyword.as_bytes()))
            })
        } else if dialect.name == "go" {
            self.occurrences(simple_name(name)).any(|at| {
                // In a group of declarations, the name starts its line.
                let before = &self.source.bytes()[..at];
                let line =
                    before.rsplit(|byte| b"\n;(".contains(byte)).next().unwrap_or_default().trim_ascii();
                matches!(line.last(), None | Some(b',' | b')'))
                    || ["func", "type", "var", "const"]
                        .iter()
                        .any(|keyword| line.ends_with(keyword.as_bytes()))
            })
        } else {
            self.has_word(name)
        }
    }
}

/// Whether `text` contains any of `words` after its last delimiter.
pub(super) fn last_segment_contains(text: &[u8], delimiters: &[u8], words: &[&str]) -> bool {
    let near = &text[text.len().saturating_sub(MAX_HEADER)..];
    let last = near.rsplit(|byte| delimiters.contains(byte)).next().unwrap_or_default();
    words.iter().any(|word| memmem::find(last, word.as_bytes()).is_some())
}

/// Parses a large module on several threads. Avoids rayon's pool, whose workers may be waiting for this
/// module.
pub(super) fn parse_all(files: &[&SourceFile]) {
    const BYTES_PER_THREAD: usize = 1 << 17;
    const MAX_THREADS: usize = 8;
    let threads = files.iter().map(|file| file.source.bytes().len()).sum::<usize>() / BYTES_PER_THREAD;
    if threads < 2 {
        return;
    }
    let next = AtomicUsize::new(0);
    let work = || {
        while let Some(file) = files.get(next.fetch_add(1, Ordering::Relaxed)) {
            file.unit();
        }
    };
    thread::scope(|scope| {
        for _ in 1..thread::available_parallelism().map_or(1, usize::from).min(threads).min(MAX_THREADS) {
            // If a thread cannot start, this one does its work.
            drop(thread::Builder::new().spawn_scoped(scope, work));
        }
        work();
    });
}
