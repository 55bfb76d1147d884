//! An index of all source files in a repository, by package and by import.
//!
//! Each file is read once to build the index. The index holds only the contents of modules that mention Kafka.

use std::{
    ffi::OsStr,
    path::{Path, PathBuf},
    sync::{Arc, OnceLock},
};

use foldhash::HashMap;

use super::{headers::IMPORTS, languages::front_end, source_file::SourceFile};
use crate::{
    base::{
        source::{KeyIndex, search::Keys},
        vfs::FileKind,
    },
    input::assembly::Files,
    input::layout::{Dependencies, Walk, has_build_file, is_hidden, is_source_tree, search_root},
};

/// The number of directories to index without a repository or a build file. It is lower than the limit of a walk,
/// because every source file in these directories is read.
const MAX_DIRECTORIES_WITHOUT_BUILD: usize = 100;

/// An index of the modules that may refer to each other, usually those of one repository.
///
/// It finds the files that declare a package or import a name without parsing them. If the directory limit
/// was reached, `is_complete` is false and look-ups may miss files.
pub(super) struct BuildIndex {
    modules: Vec<Arc<ModuleListing>>,
    pub is_complete: bool,
    packages: HashMap<String, Vec<IndexedFileId>>,
    importers: KeyIndex<IndexedFileId>,
}

/// The index of a module in a build, and of a file in that module.
pub(super) type IndexedFileId = (u32, u32);

/// The source files of one module.
pub(super) struct ModuleListing {
    pub root: PathBuf,
    pub entries: Vec<IndexedFile>,
    pub has_marker: bool,
    pub mentions_kafka: bool,
    is_spring_application: bool,
}

pub(super) struct IndexedFile {
    pub path: PathBuf,
    /// The file's package, if it is JVM code.
    pub package: Option<String>,
    imports: Keys,
    file: OnceLock<Option<SourceFile>>,
}

/// Whether any source file of the project around `directory` is in the package of a JVM import.
pub(crate) fn declares_import(import: &str, directory: &Path, files: &Files) -> bool {
    // An import continues with a class, a member or a function. Only a class has a capital.
    let end = import.match_indices('.').find(|(at, _)| import[at + 1..].starts_with(char::is_uppercase));
    let package = end.map_or(import, |(at, _)| &import[..at]);
    let parent = if end.is_none() { package.rsplit_once('.').map(|(parent, _)| parent) } else { None };

    let index = BuildIndex::for_root(search_root(directory, files), files);
    [Some(package), parent.filter(|parent| parent.contains("afka") || !package.ends_with("kafka"))]
        .into_iter()
        .flatten()
        .any(|package| !index.files_in_package(package).is_empty())
}

impl ModuleListing {
    pub(super) fn for_root(root: &Path, files: &Files) -> Arc<Self> {
        files.cached(root, || Self::read(root, files))
    }

    fn read(root: &Path, files: &Files) -> Self {
        let is_tree = is_source_tree(root, files);
        let enters = |directory: &Path| is_tree && !is_hidden(directory) && !is_source_tree(directory, files);
        let mut sources = Vec::new();
        for directory in Walk::unlimited(root, files, enters) {
            let entries = files.list(&directory);
            let regular_files = entries.iter().filter(|entry| entry.kind == FileKind::File);
            sources.extend(regular_files.filter_map(|entry| SourceFile::read(&entry.path, root, files)));
        }
        sources.sort_by(|a, b| a.source.name().cmp(b.source.name()));

        let has_marker = sources.iter().any(|file| file.has_marker);
        let mentions_kafka = has_marker || sources.iter().any(SourceFile::mentions_kafka);
        let is_spring_application = !mentions_kafka
            && sources
                .iter()
                .any(|file| !file.is_test && file.source.contains_any(&["@SpringBootApplication"]));

        let entries = sources.into_iter().map(|file| IndexedFile::new(file, mentions_kafka)).collect();
        Self { root: root.into(), entries, has_marker, mentions_kafka, is_spring_application }
    }

    /// Whether the module mentions Kafka, or is an application that gets listeners or templates from a library module
    /// that does.
    pub(super) fn may_have_clients(&self, files: &Files) -> bool {
        let has_kafka_library = |module: &Path| {
            let libraries = &Dependencies::transitive(module, files).modules;
            libraries.iter().any(|library| Self::for_root(&library.join("src"), files).mentions_kafka)
        };
        self.mentions_kafka
            || (self.is_spring_application && self.root.parent().is_some_and(has_kafka_library))
    }

    /// Returns the source file for `entry`, reading it on first use. The file and its IR are shared by all
    /// dependent modules.
    pub(super) fn shared_file<'a>(&self, entry: &'a IndexedFile, files: &Files) -> Option<&'a SourceFile> {
        entry.file.get_or_init(|| SourceFile::read(&entry.path, &self.root, files)).as_ref()
    }

    /// Returns unshared copies of all the module's files, for analysing the module itself.
    pub(super) fn sources(&self, files: &Files) -> Vec<SourceFile> {
        let copy = |entry: &IndexedFile| match entry.file.get() {
            Some(file) => file.as_ref().map(SourceFile::detached_copy),
            None => SourceFile::read(&entry.path, &self.root, files),
        };
        self.entries.iter().filter_map(copy).collect()
    }
}

impl IndexedFile {
    fn new(file: SourceFile, keep_in_memory: bool) -> Self {
        let package = file.front_end.dialect.is_jvm.then(|| file.package());
        let imports = file.source.keys(&IMPORTS);
        let path = file.path.clone();
        Self {
            path,
            package,
            imports,
            file: if keep_in_memory { Some(file).into() } else { OnceLock::new() },
        }
    }
}

/// The directories whose code is analysed together: source trees, and other directories with source files.
pub(super) struct ModuleRoots {
    pub roots: Vec<PathBuf>,
    pub is_complete: bool,
}

impl ModuleRoots {
    pub(super) fn below(root: &Path, files: &Files) -> Self {
        let is_project = files.is_repository(root) || has_build_file(root, files);
        // A source tree is one module, so the walk does not enter its packages.
        let mut walk = Walk::new(root, files, |directory| {
            !is_hidden(directory) && !directory.parent().is_some_and(|parent| is_source_tree(parent, files))
        });
        let has_code = |directory: &PathBuf| {
            is_source_tree(directory, files)
                || files.list(directory).iter().any(|entry| front_end(entry.name()).is_some())
        };
        let visited = walk.by_ref().take(if is_project { usize::MAX } else { MAX_DIRECTORIES_WITHOUT_BUILD });
        let roots = visited.filter(has_code).collect();
        Self { roots, is_complete: walk.is_complete() }
    }
}

impl BuildIndex {
    pub(super) fn for_root(root: &Path, files: &Files) -> Arc<Self> {
        files.cached(root, || Self::read(root, files))
    }

    fn read(root: &Path, files: &Files) -> Self {
        let ModuleRoots { roots, is_complete } = ModuleRoots::below(root, files);
        let modules: Vec<_> = roots.iter().map(|root| ModuleListing::for_root(root, files)).collect();

        let mut packages = HashMap::<_, Vec<_>>::default();
        let mut importers = KeyIndex::default();
        for (module, listing) in (0..).zip(&modules) {
            for (file, entry) in (0..).zip(&listing.entries) {
                importers.insert(&entry.imports, (module, file));
                if let Some(package) = &entry.package {
                    packages.entry(package.clone()).or_default().push((module, file));
                }
            }
        }
        Self { modules, is_complete, packages, importers }
    }

    /// Returns the files of a JVM package.
    pub(super) fn files_in_package(&self, package: &str) -> &[IndexedFileId] {
        self.packages.get(package).map_or(&[], Vec::as_slice)
    }

    /// Returns the files that import a name, or that are in the JVM package of this name.
    pub(super) fn files_importing(&self, name: &str) -> impl Iterator<Item = &IndexedFileId> {
        self.importers.get(name.as_bytes()).iter().chain(self.files_in_package(name))
    }

    /// Returns the source files of the modules that mention Kafka, which are in memory.
    pub(super) fn files_in_kafka_modules<'a>(
        &'a self,
        files: &'a Files,
    ) -> impl Iterator<Item = &'a SourceFile> + Clone {
        let modules = self.modules.iter().filter(|module| module.mentions_kafka);
        modules.flat_map(move |module| {
            module.entries.iter().filter_map(move |entry| module.shared_file(entry, files))
        })
    }

    pub(super) fn files_with_extension(&self, extension: &OsStr) -> Vec<IndexedFileId> {
        let entries = (0..).zip(&self.modules).flat_map(|(module, listing)| {
            (0..).zip(&listing.entries).map(move |(file, entry)| ((module, file), entry))
        });
        entries.filter(|(_, entry)| entry.path.extension() == Some(extension)).map(|(id, _)| id).collect()
    }

    pub(super) fn module(&self, (module, _): IndexedFileId) -> &ModuleListing {
        &self.modules[module as usize]
    }

    pub(super) fn entry(&self, id: IndexedFileId) -> &IndexedFile {
        &self.module(id).entries[id.1 as usize]
    }

    pub(super) fn file(&self, id: IndexedFileId, files: &Files) -> Option<&SourceFile> {
        self.module(id).shared_file(self.entry(id), files)
    }
}
