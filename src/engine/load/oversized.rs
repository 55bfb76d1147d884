//! Handles files over a size limit. Such a file fails the run only if it has Kafka settings, so unrelated
//! data never blocks a run.

use std::{
    fs::File,
    io::{self, Read},
    path::Path,
    sync::Arc,
};

use crate::{
    base::source::{Source, decode, decode_stream},
    engine::request::files::{Input, InputSource},
    input::{
        client::{Client, ClientEntry, ParsedFile},
        document::{Limit, unparsed_document},
        reader,
        search::{has_client_settings, has_trigger},
    },
    kafka::KeyId,
    model::classify::{Kind, classify},
};

pub(super) const FILE_SIZE: Limit = Limit::new(16, "MiB in one file");

/// The maximum number of settings per file. Like the limits below, this bounds memory use: a finding takes
/// far more memory than the line that causes it.
const SETTINGS: Limit = Limit::new(100_000, "Kafka settings and suppression comments in one file");
const LINES: Limit = Limit::new(1_000_000, "lines in a file with Kafka settings");
const LIST_ELEMENTS: Limit = Limit::new(100_000, "list elements in the Kafka settings of one file");

/// Replaces a file that is too large to check with an empty one that records the exceeded limit.
pub(super) fn enforce_limits(file: Arc<ParsedFile>) -> Arc<ParsedFile> {
    let source = file.source();
    if source.bytes().len() <= SETTINGS.max {
        return file;
    }

    let count = |byte| memchr::memchr_iter(byte, source.bytes()).count();
    let has_too_many_lines =
        count(b'\n').max(file.whole().entries().len()) > LINES.max || count(b'\r') > LINES.max;
    let gap = if has_too_many_lines {
        if imports_client_library(source.name(), source.bytes()) == Some(false) {
            return file;
        }
        // Even classifying this many entries would take too much memory.
        let has_settings = !file.parts().is_empty()
            || !file.gaps().is_empty()
            || file.whole().entries().any(|entry| KeyId::named(entry.key).is_some())
            || names_client_setting(source.bytes());
        has_settings.then(|| LINES.exceeded())
    } else {
        match exceeded_count_limit(&file) {
            Some(limit) if classify(&file).is_checked() => Some(limit.exceeded()),
            _ => return file,
        }
    };
    Arc::new(unparsed_document(source, file.syntax()).with_gaps(gap).into())
}

fn exceeded_count_limit(file: &ParsedFile) -> Option<Limit> {
    // The whole file has unrelated entries too, and its parts repeat the entries that they share.
    let count = |weight: fn(ClientEntry<'_>) -> usize| {
        let whole: usize = file.whole().entries().map(weight).sum();
        let parts = file.parts();
        if parts.is_empty() {
            whole
        } else {
            whole.min(parts.iter().flat_map(Client::entries).map(weight).sum())
        }
    };
    let suppressions = memchr::memmem::find_iter(file.source().bytes(), b"ackward:").count();
    let elements = count(|entry| memchr::memchr_iter(b',', entry.marked_value().as_bytes()).count());
    [(SETTINGS, count(|_| 1) + suppressions), (LIST_ELEMENTS, elements)]
        .into_iter()
        .find_map(|(limit, count)| (count > limit.max).then_some(limit))
}

/// The number of bytes to search at a time.
const CHUNK: u64 = 256 << 10;

/// The overlap between consecutive chunks in bytes, so that a match across a chunk boundary is not missed.
const OVERLAP: usize = 64;

/// Whether a file that is too large to load may have Kafka settings.
pub(super) fn may_have_settings(input: &Input) -> bool {
    match &input.place {
        InputSource::Disk(path) if path.is_file() => scan_for_settings(path, &input.shown).unwrap_or(true),
        _ => true,
    }
}

/// Scans a large file in chunks for Kafka settings. Source code is searched for a client import. For other
/// files, the first chunk is classified and all chunks are searched for client markers.
fn scan_for_settings(path: &Path, name: &str) -> io::Result<bool> {
    let mut file = decode_stream(File::open(path)?);
    let mut chunk = Vec::new();
    file.by_ref().take(CHUNK).read_to_end(&mut chunk)?;
    if imports_client_library(name, &chunk).is_none()
        && classify(&reader::read(Source::new(name, chunk.clone()))).kind != Kind::NotKafka
    {
        return Ok(true);
    }
    while !imports_client_library(name, &chunk).unwrap_or_else(|| names_client_setting(&chunk)) {
        chunk.drain(..chunk.len().saturating_sub(OVERLAP));
        if file.by_ref().take(CHUNK).read_to_end(&mut chunk)? == 0 {
            return Ok(false);
        }
    }
    Ok(true)
}

fn names_client_setting(bytes: &[u8]) -> bool {
    has_trigger("", bytes) && has_client_settings(&decode(bytes))
}

/// Whether source code imports a client library. `None` for a file that is not in a supported language.
#[cfg_attr(not(feature = "tree-sitter"), allow(unused_variables, reason = "this build reads no source code"))]
fn imports_client_library(name: &str, text: &[u8]) -> Option<bool> {
    #[cfg(feature = "tree-sitter")]
    return crate::input::code::SourceCode::imports_client_library(name, text);
    #[cfg(not(feature = "tree-sitter"))]
    None
}
