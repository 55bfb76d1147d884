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
    inventory::is_word_byte,
    ir::{CompilationUnit, simple_name},
    languages::front_end,
    markers::has_marker,
    python_markers,
    syntax::FrontEnd,
};
use crate::{
    base::source::{Source, file_name},
    input::{
        assembly::Files,
        document::{Gap, GapKind, Limit},
        layout::is_test_code,
        search::is_worth_searching,
    },
};

/// The size limit for source files. Larger ones are generated code, and parsing them needs too much memory.
const SIZE_LIMIT: Limit = Limit::new(1_048_576, "bytes in a source file that imports a Kafka client library");
/// The maximum number of bytes to search in a declaration's header.
const MAX_HEADER: usize = 2048;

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
        let source = files.scan_once(path, is_worth_searching).ok()?;
        Some(Self::new(path, source, front_end, root, files))
    }

    pub(super) fn new(
        path: &Path,
        source: Source,
        front_end: &'static FrontEnd,
        root: &Path,
        files: &Files,
    ) -> Self {
        Self {
            path: path.to_owned(),
            has_marker: if front_end.dialect.is_python() {
                python_markers::may_configure_client(front_end, path, &source, files)
            } else {
                has_marker(front_end, source.bytes())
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

    /// Returns the names in the file's imports. On the JVM, these are classes, members and wildcard-imported
    /// packages.
    pub(super) fn imported_names(&self) -> Vec<&[u8]> {
        let text = self.source.bytes();
        let is_jvm = self.front_end.dialect.is_jvm;
        let mut names = Vec::new();
        for at in self.occurrences("import") {
            let near = &text[at.saturating_sub(128)..at];
            let start = at - near.iter().rev().take_while(|byte| **byte != b'\n').count();
            let statement =
                &text[start..at + statement_length(&text[at..text.len().min(at + 4 * MAX_HEADER)])];

            for path in statement.split(|byte| !is_word_byte(*byte) && !b".*".contains(byte)) {
                let mut parts = path.rsplit(|byte| *byte == b'.');
                let last = parts.next().unwrap_or_default();
                let is_whole_package = matches!(last, b"*" | b"_" | b"") && path.len() > last.len();
                if is_whole_package {
                    names.push(&path[..path.len() - last.len() - 1]);
                }
                names
                    .extend(parts.filter(|part| !is_jvm || part.first().is_some_and(u8::is_ascii_uppercase)));
                if !matches!(last, b"" | b"import") {
                    names.push(last);
                }
            }
        }
        names
    }

    /// Returns the file's IR, lowering it on first use. `None` if the file is too large or cannot be parsed.
    pub(super) fn unit(&self) -> Option<&Arc<CompilationUnit>> {
        let lower = || incremental::cached_unit(&self.source, || self.front_end.lower(&self.source));
        self.unit.get_or_init(|| (self.source.bytes().len() <= SIZE_LIMIT.max).then(lower)?).as_ref()
    }

    /// Returns the reason why a file that may configure a client cannot be checked, if any.
    pub(super) fn reason_to_skip(&self) -> Option<Gap> {
        let text = self.source.bytes();
        if text.len() > SIZE_LIMIT.max {
            return imports_client_library(self.front_end, text).then(|| SIZE_LIMIT.exceeded());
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
        let text = self.source.bytes();
        let text = &text[..text.len().min(4 * MAX_HEADER)];
        let clauses = memmem::find_iter(text, "package ")
            .filter(|at| *at == 0 || matches!(text[at - 1], b'\n' | b'/' | 0xbf));
        let names = clauses.filter_map(|at| {
            let rest = text[at + "package".len()..].trim_ascii_start();
            rest.strip_prefix(b"object ")
                .unwrap_or(rest)
                .split(|byte| !is_word_byte(*byte) && !b".`".contains(byte))
                .next()
        });
        String::from_utf8_lossy(&names.collect::<Vec<_>>().join(&b'.')).replace('`', "")
    }

    /// Whether the file contains `word` at a position whose preceding text satisfies `accepts`.
    pub(super) fn mentions(&self, word: &str, accepts: impl Fn(&[u8]) -> bool) -> bool {
        self.occurrences(word).any(|at| accepts(self.source.bytes()[..at].trim_ascii_end()))
    }

    /// Returns the offsets at which a whole word occurs.
    pub(super) fn occurrences<'a>(&'a self, word: &'a str) -> impl Iterator<Item = usize> + 'a {
        let text = self.source.bytes();
        memmem::find_iter(text, word).filter(move |at| {
            let neighbours = [text[..*at].last(), text.get(at + word.len())];
            !word.is_empty() && !neighbours.into_iter().flatten().any(|byte| is_word_byte(*byte))
        })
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
            self.mentions(name, |_| true)
        }
    }

    /// Returns the words in the file's class headers, which include all supertypes.
    pub(super) fn header_words(&self) -> impl Iterator<Item = &[u8]> {
        let text = self.source.bytes();
        let keywords = match self.front_end.dialect.name {
            "java" | "scala" => ["extends", "implements"],
            _ => ["class ", "object"],
        };
        let starts = keywords.into_iter().flat_map(move |keyword| memmem::find_iter(text, keyword));
        let headers = starts.filter_map(move |at| {
            text[at..text.len().min(at + MAX_HEADER)].split(|byte| b"{;".contains(byte)).next()
        });
        let creations = memmem::find_iter(text, "new ").filter_map(|at| anonymous_class_header(&text[at..]));
        headers
            .chain(creations)
            .flat_map(|header| header.split(|byte| !is_word_byte(*byte)))
            .filter(|word| !word.is_empty())
    }
}

/// Returns the length of the first line of `text`, ignoring line breaks inside brackets.
fn statement_length(text: &[u8]) -> usize {
    let mut from = 0;
    while let Some(at) = memchr::memchr3(b'\n', b'(', b'{', &text[from..]).map(|at| from + at) {
        if text[at] == b'\n' {
            return at;
        }
        from = memchr::memchr2(b')', b'}', &text[at..]).map_or(text.len(), |end| at + end);
    }
    text.len()
}

/// Returns the anonymous class header at the start of `text`, if any: `new A(…) {` or `new A with B`.
fn anonymous_class_header(text: &[u8]) -> Option<&[u8]> {
    let mut depth = 0_usize;
    let end = text.iter().take(MAX_HEADER).position(|byte| {
        match byte {
            b'(' | b'[' => depth += 1,
            b')' | b']' if depth > 0 => depth -= 1,
            _ => return depth == 0 && !is_word_byte(*byte) && !b" \t.,<>?".contains(byte),
        }
        false
    });
    let (header, rest) = text.split_at(end.unwrap_or(text.len().min(MAX_HEADER)));
    let has_body = end.is_none() || matches!(rest.trim_ascii_start(), [b'{', ..] | [b':', b'\r' | b'\n', ..]);
    (has_body || memmem::find(header, b" with ").is_some()).then_some(header)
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
