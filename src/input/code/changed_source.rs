//! Decides whether a change to a JVM source file matters only to the modules that are connected to its own.

use std::path::{Path, PathBuf};

use super::{
    clients::{spring_names_in, words_in},
    file_references::quoted_paths,
    languages::front_end,
    source_file::SourceFile,
};
use crate::{
    base::source::{Source, file_name},
    input::{
        assembly::Files,
        layout::{is_source_tree, source_root},
    },
};

/// A JVM source file that a change edits, adds or deletes.
pub(crate) struct ChangedSource {
    /// The `src` of its module.
    pub(super) root: PathBuf,
    pub(super) old: Option<SourceFile>,
    pub(super) now: Option<SourceFile>,
}

/// What the searches through a whole build find in a file. Any module may depend on this, without referring to the file.
#[derive(Default, PartialEq, Eq)]
struct BuildWideFacts {
    has_marker: bool,
    mentions_kafka: bool,
    words: Vec<&'static str>,
    quoted_paths: Vec<String>,
    spring_names: Vec<String>,
}

impl ChangedSource {
    /// Returns `None` unless the file is JVM code in a source tree. Python and Go can use an object without an import.
    pub(crate) fn new(path: &Path, old: Option<Source>, now: Option<Source>, files: &Files) -> Option<Self> {
        let front_end = front_end(file_name(path)).filter(|front_end| front_end.dialect.is_jvm)?;
        let root = Some(source_root(path.parent()?, files)).filter(|root| is_source_tree(root, files))?;
        let file = |source| SourceFile::new(path, source, front_end, root, files);
        Some(Self { root: root.into(), old: old.map(file), now: now.map(file) })
    }

    pub(crate) fn may_affect_whole_build(&self) -> bool {
        self.old.as_ref().map_or_default(BuildWideFacts::of)
            != self.now.as_ref().map_or_default(BuildWideFacts::of)
    }

    pub(super) fn versions(&self) -> impl Iterator<Item = &SourceFile> {
        self.old.iter().chain(&self.now)
    }
}

impl BuildWideFacts {
    fn of(file: &SourceFile) -> Self {
        Self {
            has_marker: file.has_marker,
            mentions_kafka: file.mentions_kafka(),
            words: words_in(file).collect(),
            quoted_paths: quoted_paths(file.source.bytes()).collect(),
            spring_names: spring_names_in(&file.source),
        }
    }
}
