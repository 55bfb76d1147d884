//! Implements the evaluator's look-ups in other files, both in the module and in the rest of the build.

use std::{
    cell::RefCell,
    collections::BTreeMap,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    build::{IndexedFileId, ModuleListing},
    clients::imports::JVM_PACKAGES,
    eval::{ANY_OBJECT, DeclarationRef, EvalEnvironment, Interpolated},
    headers::SUPERTYPES,
    ir::{CompilationUnit, PARENT_PACKAGE, THIS_PACKAGE, simple_name},
    module::Module,
    source_file::SourceFile,
};
use crate::{
    base::source::{Source, file_name},
    input::assembly::WrittenDefault,
    input::layout::{go_module_path, source_root},
};

/// The limits beyond which a search is abandoned.
#[derive(Clone, Copy)]
struct SearchLimits {
    /// The maximum number of matching files.
    max_files: usize,
    /// The maximum total size of the files that one evaluation consults. Parsing them is most of its cost.
    max_bytes: usize,
}

const USAGE_LIMITS: SearchLimits = SearchLimits { max_files: 24, max_bytes: 128 << 10 };
const DECLARATION_LIMITS: SearchLimits = SearchLimits { max_files: 256, max_bytes: 256 << 10 };
const MAX_FILES_TO_SEARCH: usize = 500;
const MAX_BYTES_FOR_TEST: usize = 48 << 10;

/// The evaluator's view of a module, restricted to the files that are visible from `file`.
pub(super) struct ModuleView<'a> {
    pub module: &'a Module<'a>,
    pub file: &'a SourceFile,
    /// Resolves the placeholders in a string. The flag allows falling back to their defaults.
    pub interpolate: &'a dyn Fn(&str, bool) -> Option<Interpolated>,
    pub variable: &'a dyn Fn(&str) -> Option<Interpolated>,
    /// The other files that the evaluation has read, by name.
    pub consulted: RefCell<BTreeMap<String, Source>>,
}

/// Encodes a directory as the first segment of a Python or Go package name. Dots are escaped, because they
/// separate segments.
fn encode_directory(directory: &Path) -> String {
    format!("<{}>", directory.to_string_lossy().replace('.', "\0"))
}

/// Decodes a package name to a file system path. Its first segment must come from [`encode_directory`].
fn package_path(package: &str) -> Option<PathBuf> {
    let mut names = package.split('.');
    let directory = names.next()?.strip_prefix('<')?.strip_suffix('>')?.replace('\0', ".");
    Some(names.fold(PathBuf::from(directory), |path, name| path.join(name))).filter(|path| path.has_root())
}

/// Whether a Python or Go file could import `module`: it is inside the module's directory, or mentions a
/// directory on the path to it.
fn may_import(importer: &SourceFile, module: &Path) -> bool {
    let directories =
        module.ancestors().skip(1).map(|directory| (directory, importer.path.starts_with(directory)));
    let distance = directories.clone().take_while(|(_, is_shared)| !is_shared).count();
    distance == 0
        || directories.take(distance + 1).any(|(directory, _)| importer.has_word(file_name(directory)))
}

impl ModuleView<'_> {
    /// Parses the candidates that are visible from this file and satisfy `matches`. Returns `None` if a limit
    /// is exceeded or a file cannot be parsed.
    fn parse_matching<'f>(
        &self,
        candidates: impl Iterator<Item = &'f SourceFile>,
        search: SearchLimits,
        matches: impl Fn(&SourceFile) -> bool,
    ) -> Option<Vec<Arc<CompilationUnit>>> {
        let current = &self.file.front_end.dialect;
        let is_visible = |file: &SourceFile| {
            let dialect = &file.front_end.dialect;
            let is_compatible = dialect.name == current.name || (dialect.is_jvm && current.is_jvm);
            is_compatible && (self.file.is_test || !file.is_test)
        };
        let matching: Vec<_> =
            candidates.filter(|file| is_visible(file) && matches(file)).take(search.max_files + 1).collect();
        if matching.len() > search.max_files {
            return None;
        }

        let mut consulted = self.consulted.borrow_mut();
        let is_new = |file: &&&SourceFile| !consulted.contains_key(file.source.name());
        let new: Vec<&Source> = matching.iter().filter(is_new).map(|file| &file.source).collect();
        let size =
            || consulted.values().chain(new.iter().copied()).map(|file| file.bytes().len()).sum::<usize>();
        let limit =
            if self.file.is_test { search.max_bytes.min(MAX_BYTES_FOR_TEST) } else { search.max_bytes };
        // The module's files that mention a client are parsed anyway.
        let is_parsed = |file: &&SourceFile| {
            !self.file.is_test && file.has_marker && self.module.file(&file.source).is_some()
        };
        if !matching.iter().filter(is_new).all(is_parsed) && size() > limit {
            return None;
        }

        consulted.extend(new.into_iter().map(|file| (file.name().to_owned(), file.clone())));
        matching.iter().map(|file| file.unit().cloned()).collect()
    }

    fn local_files<'f>(&'f self, indexes: &'f [usize]) -> impl Iterator<Item = &'f SourceFile> {
        indexes.iter().map(|index| &self.module.sources[*index])
    }

    fn external_files(
        &self,
        ids: impl IntoIterator<Item = IndexedFileId>,
    ) -> impl Iterator<Item = &SourceFile> {
        ids.into_iter().filter_map(|id| self.module.build().file(id, self.module.files))
    }

    fn path_of(&self, name: &str) -> PathBuf {
        self.module.files.path(&Source::new(name, Vec::new()))
    }

    /// Parses the files in `directory` whose names satisfy `is_wanted` and that may declare `name`.
    fn search_directory(
        &self,
        directory: &Path,
        name: &str,
        is_wanted: impl Fn(&str) -> bool,
    ) -> Option<Vec<Arc<CompilationUnit>>> {
        let files = self.module.files;
        let declares = |file: &SourceFile| file.may_declare(name);
        let is_candidate = |path: &Path| path.parent() == Some(directory) && is_wanted(file_name(path));

        let root = source_root(directory, files);
        if root == self.module.root {
            return self.parse_matching(
                self.module.sources.iter().filter(|file| is_candidate(&file.path)),
                DECLARATION_LIMITS,
                declares,
            );
        }

        let listing = ModuleListing::for_root(root, files);
        let entries = listing.entries.iter().filter(|entry| is_candidate(&entry.path));
        self.parse_matching(
            entries.filter_map(|entry| listing.shared_file(entry, files)),
            DECLARATION_LIMITS,
            declares,
        )
    }

    fn search_jvm_package(&self, package: &str, name: &str) -> Option<Vec<Arc<CompilationUnit>>> {
        let local = self.module.files_in_package(package);
        let declares = |file: &SourceFile| file.may_declare(name);
        let local_units = self.parse_matching(self.local_files(local), DECLARATION_LIMITS, declares)?;
        // A repository may have the source of a client library.
        let is_library =
            JVM_PACKAGES.iter().any(|library| package.starts_with(library.trim_end_matches('.')));
        if package.is_empty()
            || is_library
            || local_units.iter().any(|unit| unit.declared_names().any(|declared| declared == name))
        {
            return Some(local_units);
        }

        self.parse_matching(
            self.external_files(self.module.external_files_in_package(package).iter().copied()),
            DECLARATION_LIMITS,
            declares,
        )
    }

    /// Returns the directory from which Python imports a top-level name: the importer's nearest ancestor that
    /// contains it.
    fn python_root(&self, directory: &Path, name: &str) -> Option<PathBuf> {
        let files = self.module.files;
        let file = format!("{name}.py");
        let has =
            |directory: &Path, name: &str| files.list(directory).iter().any(|entry| entry.name() == name);
        let has_code = |package: &Path| {
            let entries = files.list(package);
            let mut names = entries.iter().map(|entry| entry.name().rsplit_once('.'));
            names.any(|name| name.is_none_or(|(_, extension)| extension == "py"))
        };
        let has_name = |root: &PathBuf| has(root, &file) || (has(root, name) && has_code(&root.join(name)));

        let ancestors = files.ancestors(directory).filter(|root| {
            root.starts_with(self.module.search_root()) || directory.starts_with(root.join(name))
        });
        // A directory with `__init__.py` is a package. It is on Python's search path only for a script inside it.
        let roots = ancestors
            .flat_map(|root| [root.to_owned(), root.join("src")])
            .filter(|root| !has(root, "__init__.py"));
        roots.chain([directory.to_owned()]).find(has_name)
    }

    /// Returns the directory of a Go package in the importer's module.
    fn go_directory(&self, directory: &Path, path: &str) -> Option<PathBuf> {
        let files = self.module.files;
        let (root, module) =
            files.ancestors(directory).find_map(|root| Some((root, go_module_path(root, files)?)))?;
        if path.contains("..") {
            return None;
        }
        let relative = Path::new(path).strip_prefix(module).ok()?;
        Some(root.components().chain(relative.components()).collect())
    }
}

impl EvalEnvironment for ModuleView<'_> {
    fn locate(&self, importer: &str, path: &str) -> Option<String> {
        let importer = self.path_of(importer);
        let mut directory = importer.parent()?;
        if let Some(mut rest) = path.strip_prefix(THIS_PACKAGE) {
            while let Some(further) = rest.strip_prefix(PARENT_PACKAGE) {
                directory = directory.parent()?;
                rest = further;
            }
            return Some(encode_directory(directory) + rest);
        }
        if !self.file.front_end.dialect.is_python() {
            return self.go_directory(directory, path).map(|directory| encode_directory(&directory));
        }
        let root = self.python_root(directory, path.split('.').next()?)?;
        Some(format!("{}.{path}", encode_directory(&root)))
    }

    fn files_declaring(&self, package: &str, name: &str) -> Option<Vec<Arc<CompilationUnit>>> {
        let dialect = &self.file.front_end.dialect;
        if dialect.is_jvm {
            return self.search_jvm_package(package, name);
        }
        let Some(path) = package_path(package) else { return Some(Vec::new()) };
        if !dialect.is_python() {
            return self.search_directory(&path, name, |_| true);
        }
        if self.module.files.list(&path).iter().any(|entry| entry.name() == "__init__.py") {
            return self.search_directory(&path, name, |file| file == "__init__.py");
        }
        self.search_directory(path.parent()?, name, |file| {
            file.strip_suffix(".py") == Some(simple_name(package))
        })
    }

    fn files_mentioning(&self, class: &str, member: &str) -> Option<Vec<Arc<CompilationUnit>>> {
        // A Python or Go object can be passed to another directory without an import.
        if class == ANY_OBJECT && !self.file.front_end.dialect.is_jvm {
            let ids = self.module.build().files_with_extension(self.file.path.extension()?);
            if !self.module.build().is_complete || ids.len() > MAX_FILES_TO_SEARCH {
                return None;
            }
            return self.parse_matching(self.external_files(ids), USAGE_LIMITS, |file| {
                file.mentions(member, |before| before.ends_with(b"."))
            });
        }
        let users = self
            .module
            .files_mentioning_both(if matches!(class, "" | ANY_OBJECT) { member } else { class }, member);
        self.parse_matching(self.local_files(&users), USAGE_LIMITS, |_| true)
    }

    fn files_extending(&self, class: &str) -> Option<Vec<Arc<CompilationUnit>>> {
        self.parse_matching(self.local_files(self.module.files_extending(class)), USAGE_LIMITS, |_| true)
    }

    fn files_importing(&self, declaration: &DeclarationRef) -> Option<Vec<Arc<CompilationUnit>>> {
        let DeclarationRef { file, package, class, member } = declaration;
        let is_jvm = self.file.front_end.dialect.is_jvm;
        if is_jvm && package.is_empty() {
            return Some(Vec::new());
        }
        if !self.module.build().is_complete {
            return None;
        }

        let outermost = class.split('.').next().filter(|name| !name.is_empty()).or(member.as_deref())?;
        let class = simple_name(class);
        let path = self.path_of(file);
        let uses = |file: &SourceFile| {
            (class.is_empty() || file.has_word(class))
                && (is_jvm || may_import(file, &path))
                && (!is_jvm || file.has_word(package))
                && match member {
                    Some(member) => file.has_word(member),
                    None => file.source.keys(&SUPERTYPES).contains(class.as_bytes()),
                }
        };

        let search = || {
            let mut ids = self.module.importers(&path, package, &[outermost]);
            ids.retain(|id| self.module.build().file(*id, self.module.files).is_some_and(uses));
            ids
        };
        let ids = self.module.users.borrow_mut().entry(declaration.clone()).or_insert_with(search).clone();
        self.parse_matching(self.external_files(ids), USAGE_LIMITS, |_| true)
    }

    fn may_override(&self, default: &WrittenDefault) -> bool {
        self.file.is_test
            || self.module.files.project().may_override(default, self.module.root, self.module.files)
    }

    fn resource(&self, path: &str) -> Option<Source> {
        let is_plain = !path.starts_with('/') && !path.contains(['\\', ':']) && !path.contains("..");
        let path = Some(Path::new(path)).filter(|path| {
            is_plain && path.extension().is_some_and(|name| name == "properties" || name == "config")
        })?;
        let mut directories =
            ["test/resources", "main/resources", ""].into_iter().skip(usize::from(!self.file.is_test));
        directories
            .find_map(|directory| self.module.files.source(&self.module.root.join(directory).join(path)).ok())
    }

    fn variable(&self, name: &str) -> Option<Interpolated> {
        (self.variable)(name)
    }

    fn interpolate(&self, template: &str, uses_defaults: bool) -> Option<Interpolated> {
        (self.interpolate)(template, uses_defaults)
    }
}
