//! Decides whether a named file is a start-up log, and replaces a log with its configuration dumps.

use std::io::{self, Read};

use crate::{
    base::{
        source::{Source, decode, decode_stream},
        vfs::MAX_FILE_SIZE,
    },
    input::{
        client::{Client, ParsedFile},
        reader,
        syntax::log,
    },
};

/// Reads a stream into memory. If it exceeds the size limit, returns the configuration dumps for a log, and
/// `None` for anything else.
pub(crate) fn read_stream(name: &str, mut stream: impl Read) -> io::Result<Option<Vec<u8>>> {
    let mut bytes = Vec::new();
    if stream.by_ref().take(MAX_FILE_SIZE + 1).read_to_end(&mut bytes)? as u64 <= MAX_FILE_SIZE {
        return Ok(Some(bytes));
    }

    let start = decode(&bytes);
    let is_log =
        may_be_log(name) && (log::has_dump_header(start.as_bytes()) || has_log_level(start.as_bytes()));
    if !is_log {
        return Ok(None);
    }

    log::condense(decode_stream(bytes.as_slice().chain(stream)))
}

/// Reduces a log to its configuration dumps. Other files are returned unchanged.
pub(crate) fn condense(source: Source) -> Source {
    if !may_be_log(source.name()) {
        return source;
    }
    let text = decode(source.bytes());
    if log::has_dump_header(text.as_bytes())
        && let Ok(Some(digest)) = log::condense(text.as_bytes())
    {
        return Source::new(source.name(), digest);
    }
    source
}

/// Parses a condensed log or any other file.
pub(crate) fn parse(source: Source) -> ParsedFile {
    log::read(&source).unwrap_or_else(|| reader::parse(source))
}

pub(crate) fn has_started_client(file: &ParsedFile) -> bool {
    file.parts().iter().filter_map(Client::layered).any(|client| client.has_started)
}

/// Whether the text contains a log level, which identifies a log even before its first configuration dump.
fn has_log_level(bytes: &[u8]) -> bool {
    let levels = ["INFO", "WARN", "ERROR", "DEBUG", "TRACE", "[info]", "level=", "level\":"];
    levels.iter().any(|level| memchr::memmem::find(bytes, level.as_bytes()).is_some())
}

/// Whether a file with this name can be a log. Configuration and source files are not logs, even if they
/// quote a dump.
fn may_be_log(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    !reader::is_candidate(name) || name.rsplit('.').next() == Some("json")
}
