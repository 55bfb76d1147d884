//! The source files that are evaluated together. They are searched as text and parsed only on demand.

use std::{
    cell::{OnceCell, RefCell},
    path::{Path, PathBuf},
    rc::Rc,
    sync::Arc,
};

use foldhash::HashMap;

use super::{
    build::{BuildIndex, IndexedFileId, ModuleListing},
    eval::DeclarationRef,
    headers::SUPERTYPES,
    ir::CompilationUnit,
    source_file::{SourceFile, last_segment_contains},
};
use crate::{
    base::sort::sorted_unique,
    base::source::{KeyIndex, Source, file_name},
    input::assembly::Files,
    input::layout::{Dependencies, search_root, source_root},
};

/// A set of source files that are evaluated together: the `src` directory of a JVM project, or else a single
/// directory.
///
/// Look-ups by package, supertype or word use cached text searches and return indices into `sources`, so a
/// file is parsed only when it is needed. The index of the rest of the build is loaded on first use.
pub(super) struct Module<'a> {
    pub files: &'a Files,
    pub root: &'a Path,
    pub sources: Vec<SourceFile>,
    packages: OnceCell<HashMap<String, Vec<usize>>>,
    supertypes: OnceCell<KeyIndex<usize>>,
    mentions: RefCell<HashMap<String, Rc<[usize]>>>,
    references: RefCell<HashMap<String, usize>>,
    search_root: OnceCell<PathBuf>,
    build: OnceCell<Arc<BuildIndex>>,
    dependencies: OnceCell<Arc<Dependencies>>,
    /// A cache of the files in other modules that may use each declaration looked up so far.
    pub users: RefCell<HashMap<DeclarationRef, Vec<IndexedFileId>>>,
    foreign_packages: RefCell<HashMap<String, Rc<[IndexedFileId]>>>,
}

impl<'a> Module<'a> {
    pub(super) fn read(root: &'a Path, files: &'a Files) -> Self {
        let sources = ModuleListing::for_root(root, files).sources(files);
        Self {
            files,
            root,
            sources,
            packages: OnceCell::new(),
            supertypes: OnceCell::new(),
            mentions: RefCell::default(),
            references: RefCell::default(),
            search_root: OnceCell::new(),
            build: OnceCell::new(),
            dependencies: OnceCell::new(),
            users: RefCell::default(),
            foreign_packages: RefCell::default(),
        }
    }

    pub(super) fn search_root(&self) -> &Path {
        self.search_root.get_or_init(|| search_root(self.root, self.files).into())
    }

    pub(super) fn build(&self) -> &BuildIndex {
        self.build.get_or_init(|| BuildIndex::for_root(self.search_root(), self.files))
    }

    /// Returns the IR of a file of this module or of another one.
    pub(super) fn unit_of(&self, source: &Source) -> Option<Arc<CompilationUnit>> {
        if let Some(file) = self.file(source) {
            return file.unit().cloned();
        }
        let path = self.files.path(source);
        let listing = ModuleListing::for_root(source_root(path.parent()?, self.files), self.files);
        listing
            .shared_file(listing.entries.iter().find(|entry| entry.path == path)?, self.files)?
            .unit()
            .cloned()
    }

    /// Returns the files of a JVM package in the other modules that this one may use.
    pub(super) fn external_files_in_package(&self, package: &str) -> Rc<[IndexedFileId]> {
        let search = || {
            let build = self.build();
            let is_local = !self.files_in_package(package).is_empty();
            // Unrelated modules often have the same package.
            let modules = build.files_in_package(package).chunk_by(|a, b| a.0 == b.0).filter(|files| {
                let root = &build.module(files[0]).root;
                root != self.root && (!is_local || self.depends_on(root))
            });
            modules.flatten().copied().collect()
        };
        self.foreign_packages.borrow_mut().entry(package.to_owned()).or_insert_with(search).clone()
    }

    /// Returns the directory that holds the build file of a JVM module.
    pub(super) fn directory(&self) -> &Path {
        self.root.parent().unwrap_or(self.root)
    }

    pub(super) fn dependencies(&self) -> &Dependencies {
        self.dependencies.get_or_init(|| Dependencies::transitive(self.directory(), self.files))
    }

    /// Whether this module may depend on the module with the source root `other`.
    pub(super) fn depends_on(&self, other: &Path) -> bool {
        other.parent().is_some_and(|directory| self.dependencies().may_include(directory))
    }

    /// Finds the files in other modules that may import any of `names` from the file at `path`.
    pub(super) fn importers(&self, path: &Path, package: &str, names: &[&str]) -> Vec<IndexedFileId> {
        let build = self.build();
        let is_go = path.extension().is_some_and(|extension| extension == "go");
        let package = if is_go { path.parent().map_or(package, file_name) } else { package };
        let names = names.iter().chain([&package]).filter(|name| !name.is_empty());

        // A module that has a class of the same name refers to its own class.
        let mut same_named = build.files_in_package(package).to_vec();
        same_named.retain(|id| {
            build.entry(*id).path != path && build.entry(*id).path.file_name() == path.file_name()
        });

        let mut importers: Vec<IndexedFileId> =
            names.flat_map(|name| build.files_importing(name)).copied().collect();
        importers.retain(|id| {
            build.module(*id).root != self.root && same_named.iter().all(|other| other.0 != id.0)
        });
        sorted_unique(importers)
    }

    pub(super) fn file(&self, source: &Source) -> Option<&SourceFile> {
        self.sources
            .binary_search_by(|file| file.source.name().cmp(source.name()))
            .ok()
            .map(|index| &self.sources[index])
    }

    pub(super) fn files_in_package(&self, package: &str) -> &[usize] {
        let packages = self.packages.get_or_init(|| {
            let mut packages = HashMap::<_, Vec<_>>::default();
            for (index, file) in self.sources.iter().enumerate() {
                packages.entry(file.package()).or_default().push(index);
            }
            packages
        });
        packages.get(package).map_or(&[], Vec::as_slice)
    }

    /// Whether a Spring listener container adds consumer properties to those of the factory.
    pub(super) fn has_container_properties(&self) -> bool {
        !self.files_mentioning("setKafkaConsumerProperties").is_empty()
            || [
                "getContainerProperties().getKafkaConsumerProperties",
                "containerProperties.kafkaConsumerProperties",
                "containerProperties.getKafkaConsumerProperties",
            ]
            .iter()
            .any(|getter| !self.files_mentioning(getter).is_empty())
    }

    /// Whether any use of `annotation` in the module sets one of `attributes`.
    pub(super) fn has_attribute(&self, annotation: &str, attributes: &[&str]) -> bool {
        let is_attribute = |before: &[u8]| {
            matches!(before.last(), Some(b',' | b'(')) && last_segment_contains(before, b"@;", &[annotation])
        };
        let has_any = |file: &SourceFile| attributes.iter().any(|name| file.mentions(name, is_attribute));
        self.files_mentioning(annotation).iter().any(|index| has_any(&self.sources[*index]))
    }

    pub(super) fn files_extending(&self, class: &str) -> &[usize] {
        let supertypes = self.supertypes.get_or_init(|| {
            let mut supertypes = KeyIndex::default();
            for (index, file) in self.sources.iter().enumerate() {
                supertypes.insert(&file.source.keys(&SUPERTYPES), index);
            }
            supertypes
        });
        supertypes.get(class.as_bytes())
    }

    /// Counts the occurrences of a function's name in non-test code, excluding one for its declaration.
    pub(super) fn reference_count(&self, function: &str) -> usize {
        let count = || {
            let files = self.sources.iter().filter(|file| !file.is_test);
            files.flat_map(|file| file.occurrences(function)).count().saturating_sub(1)
        };
        *self.references.borrow_mut().entry(function.to_owned()).or_insert_with(count)
    }

    pub(super) fn files_mentioning(&self, word: &str) -> Rc<[usize]> {
        let search = || (0..self.sources.len()).filter(|index| self.sources[*index].has_word(word)).collect();
        self.mentions.borrow_mut().entry(word.to_owned()).or_insert_with(search).clone()
    }

    pub(super) fn files_mentioning_both(&self, class: &str, member: &str) -> Rc<[usize]> {
        let users = self.files_mentioning(class);
        let search = || users.iter().copied().filter(|index| self.sources[*index].has_word(member)).collect();
        self.mentions.borrow_mut().entry(format!("{class} {member}")).or_insert_with(search).clone()
    }
}
