//! Looks for keys in the files of a block.

use std::path::Path;

use crate::{
    input::{assembly::Files, client::split_own_name, document::Document},
    kafka::is_known_setting,
};

pub(crate) fn is_kafka_key(key: &str) -> bool {
    is_known_setting(key) || split_own_name(key).is_some()
}

pub(crate) fn has_key(path: &Path, files: &Files, is_wanted: impl Fn(&str) -> bool) -> bool {
    files
        .parsed(path)
        .is_ok_and(|file| as_intended(file.document()).entries().any(|entry| is_wanted(entry.key)))
}

/// Returns a file as its author sees it. A client reads no key of a UTF-16 file, but the keys still show the role.
pub(crate) fn as_intended(file: &Document) -> &Document {
    file.decoded_as_utf16().unwrap_or(file)
}
