//! Finds the files that may read a changed document. An `env_file` or an import can have any name.

use std::path::PathBuf;

use aho_corasick::AhoCorasick;

use super::text_search::matching_files;
use crate::{
    base::source::file_name,
    engine::request::file_request::FileRequest,
    input::{
        assembly::Files,
        layout::{is_source_code, is_source_tree, source_root},
        overlays::charts_around,
    },
};

/// Returns the names of the requested files that have the name of one of the `documents`. Fails if code or a chart may
/// read one, because they are not searched.
pub(super) fn possible_readers<'a>(
    documents: &[PathBuf],
    request: &'a FileRequest,
    files: &Files,
) -> Result<Vec<&'a str>, &'static str> {
    if documents.is_empty() {
        return Ok(Vec::new());
    }
    for path in documents {
        if is_source_tree(source_root(path, files), files) {
            return Err("a changed document is on a class path");
        }
        if charts_around(path, files).next().is_some() {
            return Err("a changed document is in a chart");
        }
    }

    let names = AhoCorasick::new(documents.iter().map(|path| file_name(path)))
        .or(Err("too many documents change"))?;
    let candidates = request.inputs.iter().filter(|input| !is_source_code(file_name(input.shown.as_ref())));
    Ok(matching_files(candidates.collect(), &request.lookup, |text| names.is_match(text)))
}
