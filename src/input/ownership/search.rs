//! Runs the one search of `input::search` on the files of a project.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    base::{
        source::{FileSpan, Place, Source, file_name, slash_path},
        vfs::FileKind,
    },
    input::{
        assembly::{Files, IndexedTexts, unchanged},
        layout::{
            Walk, is_module_file, is_source_code, is_test_code, search_root, source_root, split_words,
            vendored::kafka_python_version_file,
        },
        overlays::{find_overrides, touched_names},
        reader::is_read_as_code,
        search::{
            Assignment, AssignmentSearch, SETTERS, SearchScope, Sign, is_documentation, is_searched,
            is_worth_searching, search, squash,
        },
    },
};

/// Words of the code that gives variables to another program.
const LAUNCHERS: [&str; 7] =
    ["awscdk", "aws_cdk", "pulumi", "kubernetes", "k8s.io", "ProcessBuilder", "subprocess"];

/// Returns the signs in a file. Tests, documentation and copies of a library have none.
pub(crate) fn signs_in(source: &Source, files: &Files) -> Arc<Vec<Sign>> {
    if !is_worth_searching(source) {
        return Arc::default();
    }

    let path = files.path(source);
    files.cached(&path, || {
        let Some(relative) = searched_path(&path, files) else { return Vec::new() };
        let mut signs = search_once(source, &slash_path(relative), &files.project().checked_keys(&path));
        find_overrides(source, &mut signs, files);
        signs
    })
}

/// Searches a file, unless an earlier pass did so with the same path in the project and the same checked keys.
fn search_once(source: &Source, path: &str, keys: &[&'static str]) -> Vec<Sign> {
    struct Searched(Vec<Sign>);
    let scope =
        if is_read_as_code(source.file_name()) { SearchScope::BesideCodeReader } else { SearchScope::Whole };
    let arguments = format!("{path} {keys:?}");
    unchanged::reuse(source, &arguments, || Searched(search(source, path, scope, keys))).0.clone()
}

/// Whether the search for names reads a file. Most source code only reads variables and properties.
fn may_set_names(source: &Source) -> bool {
    let name = source.file_name();
    !is_read_as_code(name)
        || is_module_file(name)
        || source.contains_any(&SETTERS)
        || source.contains_any(&LAUNCHERS)
}

/// Returns a file's path in its project, unless it is documentation, test code or a copy of a library.
pub(super) fn searched_path<'p>(path: &'p Path, files: &Files) -> Option<&'p Path> {
    let directory = path.parent()?;
    let name = file_name(path);
    let relative = files.project().root(directory).and_then(|root| path.strip_prefix(root).ok());
    let is_test = is_source_code(name) && is_test_code(path, source_root(directory, files), files);
    let is_copy = path.extension().is_some_and(|extension| extension == "py")
        && directory.ancestors().any(|above| kafka_python_version_file(above, files).is_some());

    let relative = relative.unwrap_or(Path::new(name));
    if is_test || is_copy || is_documentation(relative) { None } else { Some(relative) }
}

/// The files of a project that are searched.
pub(crate) struct ProjectSearch {
    pub(crate) root: PathBuf,
    pub(crate) paths: Vec<PathBuf>,
    /// Whether all directories were listed.
    #[cfg(feature = "tree-sitter")]
    pub(super) is_complete: bool,
}

impl ProjectSearch {
    pub(crate) fn around(directory: &Path, files: &Files) -> Arc<Self> {
        Self::below(&project_root(directory, files), files)
    }

    pub(super) fn below(root: &Path, files: &Files) -> Arc<Self> {
        files.cached(root, || {
            let mut walk = Walk::new(root, files, |_| true);
            let mut paths = Vec::new();
            for entries in walk.by_ref().map(|directory| files.list(&directory)) {
                let searched = entries
                    .iter()
                    .filter(|entry| entry.kind != FileKind::Directory && is_searched(entry.name()));
                paths.extend(searched.map(|entry| entry.path.clone()));
            }
            Self {
                root: root.into(),
                paths,
                #[cfg(feature = "tree-sitter")]
                is_complete: walk.is_complete(),
            }
        })
    }

    /// Returns the production files that may set a name, and contain all `words` in one of the usual cases.
    pub(crate) fn files_with(&self, words: &[&str], files: &Files) -> Vec<Source> {
        self.texts(files).all(files).filter(has_words(words)).collect()
    }

    fn texts(&self, files: &Files) -> Arc<IndexedTexts> {
        let may_set_name = |path: &PathBuf| {
            let source = files.scan(path).ok()?;
            (may_set_names(&source)
                && !source.has("\0", Place::Anywhere)
                && searched_path(path, files).is_some())
            .then_some(source)
        };
        let paths = self.paths.iter().filter(|path| !files.project().is_excluded_or_test(path));
        files.cached(&self.root, || IndexedTexts::new(paths.filter_map(may_set_name), files))
    }

    /// Returns the lines that may set a variable or a property.
    pub(crate) fn assignments(&self, name: &str, files: &Files) -> Arc<Vec<Assignment>> {
        files.cached(&self.root.join(format!("\0{name}")), || {
            let numbered =
                name.split(['.', '_', '-']).filter(|word| word.contains(|next: char| next.is_ascii_digit()));
            let words: Vec<_> = numbered.chain(split_words(name)).collect();
            let texts = self.texts(files);
            let sources = texts.with_word_ending(name.rsplit(['.', '-']).next().unwrap_or(name), files);
            let mut assignments = Vec::new();
            for source in sources.filter(has_words(&words)) {
                assignments.extend(files.derived(&source, AssignmentSearch::new).find(name));
            }
            assignments
        })
    }

    /// Finds a JSON patch that may change a workload's variable by its position, and so without its name.
    pub(crate) fn positional_patch(&self, variable: &FileSpan, files: &Files) -> Option<FileSpan> {
        struct Patches(Vec<Source>);
        const PATH: [&str; 3] = ["/containers/", "/env/", "/value"];
        if !variable.source.contains_any(&["containers:"]) {
            return None;
        }

        let name = squash(&variable.source.text(variable.span));
        files.cached(&self.root, || Patches(self.files_with(&PATH, files))).0.iter().find_map(|source| {
            let text = source.whole_text();
            let line = text.lines().position(|line| {
                PATH.iter().all(|part| line.contains(part)) && !line.trim_start().starts_with('#')
            })?;
            // A kustomization identifies the patch's target, and so the variable.
            let changes = touched_names(&files.path(source), files);
            if changes.is_empty() {
                return Some(FileSpan { source: source.clone(), span: source.line_span(line + 1)? });
            }
            changes
                .into_iter()
                .find(|(_, names)| names.iter().any(|touched| squash(touched).ends_with(&name)))
                .map(|(at, _)| at)
        })
    }
}

pub(super) fn project_root(directory: &Path, files: &Files) -> PathBuf {
    let build = search_root(directory, files);
    files.project().root(directory).filter(|root| build.starts_with(root)).unwrap_or_else(|| build.into())
}

fn has_words(words: &[&str]) -> impl Fn(&Source) -> bool + use<> {
    // Without its first letter, a word in lower case also matches camel case.
    let cases = |word: &&str| (word.to_uppercase(), word.to_lowercase().chars().skip(1).collect::<String>());
    let cases: Vec<_> = words.iter().map(cases).collect();
    move |source| cases.iter().all(|(upper, lower)| source.contains_any(&[lower, upper]))
}
