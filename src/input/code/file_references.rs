//! Searches the text of source code for the settings files that it may load.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::HashMap;
use memchr::memmem;

use super::{
    build::{BuildIndex, ModuleListing},
    constants,
};
use crate::{
    base::source::{Probe, file_name},
    input::assembly::Files,
    input::layout::{MAIN_RESOURCES, search_root},
};

const EXTENSIONS: [&str; 3] = [".properties", ".config", ".conf"];
const MAX_PATH_LENGTH: usize = 256;

pub(super) static QUOTED_PATHS: Probe<Vec<String>> =
    Probe::new("quoted paths", |source| quoted_paths(source.bytes()).collect());

/// A string literal outside tests that ends with the name of a settings file.
pub(crate) struct FileReference {
    /// The source file that contains the literal.
    pub(crate) from: PathBuf,
    written: String,
}

/// The references in those modules of a repository that mention Kafka, by file name.
pub(crate) struct FileReferences(HashMap<String, Vec<FileReference>>);

impl FileReferences {
    /// Returns the references in the repository that contains `directory`.
    pub(crate) fn around(directory: &Path, files: &Files) -> Arc<Self> {
        let root = search_root(directory, files);
        files.cached(root, || {
            let mut by_name = HashMap::<String, Vec<_>>::default();
            for file in
                BuildIndex::for_root(root, files).files_in_kafka_modules(files).filter(|file| !file.is_test)
            {
                for written in file.source.probe(&QUOTED_PATHS) {
                    let references = by_name.entry(file_name(Path::new(&written)).into()).or_default();
                    references.push(FileReference { from: file.path.clone(), written });
                }
            }
            Self(by_name)
        })
    }

    /// Returns the references that may mean the file at `path`. Any file can be mounted at an absolute path.
    pub(crate) fn to<'a>(&'a self, path: &'a Path) -> impl Iterator<Item = &'a FileReference> + Clone {
        self.0.get(file_name(path)).into_iter().flatten().filter(move |FileReference { written, .. }| {
            written.starts_with('/') || path.ends_with(written.trim_start_matches(['.', '/']))
        })
    }
}

fn quoted_paths(text: &[u8]) -> impl Iterator<Item = String> {
    let ends = EXTENSIONS
        .into_iter()
        .flat_map(move |extension| memmem::find_iter(text, extension).map(move |at| at + extension.len()));
    ends.filter(move |end| matches!(text.get(*end), Some(b'"' | b'\''))).filter_map(move |end| {
        let line = text[end.saturating_sub(MAX_PATH_LENGTH)..end].rsplit(|byte| *byte == b'\n').next()?;
        let is_comment = matches!(line.trim_ascii_start().first(), Some(b'/' | b'*' | b'#'));
        let path = line.rsplit(|byte| b"\"':= ".contains(byte)).next()?;
        (!is_comment).then(|| String::from_utf8_lossy(path).into_owned())
    })
}

/// Whether the code of a JVM module contains one of `words` outside its tests.
pub(crate) fn main_code_contains(module: &Path, words: &[&str], files: &Files) -> bool {
    let listing = ModuleListing::for_root(&module.join("src"), files);
    let mut sources = listing.entries.iter().filter_map(|entry| listing.shared_file(entry, files));
    sources.any(|file| !file.is_test && file.source.contains_any(words))
}

/// Whether the module with these main `resources` has a placeholder for `key` in its code, as in `@Value`.
///
/// Code that also has Kafka's name for the key hands the value to a client. That counts only if the placeholder
/// `is_followed` to that client, because otherwise only the file shows the value.
pub(crate) fn has_placeholder_in_code(resources: &Path, key: &str, is_followed: bool, files: &Files) -> bool {
    if !resources.ends_with(MAIN_RESOURCES) {
        return false;
    }
    let Some(module) = resources.ancestors().nth(3) else { return false };

    let literal = format!("\"{key}\"");
    let mut names: Vec<&str> = constants::names_of(key).collect();
    names.push(&literal);
    main_code_contains(module, &[&format!("${{{key}}}"), &format!("${{{key}:")], files)
        && (is_followed || !main_code_contains(module, &names, files))
}
