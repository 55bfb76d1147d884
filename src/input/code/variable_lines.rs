//! Finds the lines that assign one environment variable, and groups them by the module that gets it.
//!
//! A repository may have thousands of modules. None of them may cost a search through all files or all such lines.

use std::{
    hash::BuildHasher,
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

use foldhash::{HashMap, fast::FixedState};

use super::assignments::{SearchScope, SearchedFile, normalize};
use crate::{
    base::text::simple_name,
    base::{sort::sorted_unique, source::file_name},
    input::{
        assembly::Files,
        client::FileSpan,
        config_source::{is_application_file, variable_name},
        layout::MAIN_RESOURCES,
    },
};

/// The number of variables for which the files are searched directly. An index of their words costs about as much as
/// that many searches, so it is built only for more.
const MAX_DIRECT_SEARCHES: usize = 16;

/// A line that may assign the variable.
pub(super) struct VariableLine {
    pub(super) file: Arc<SearchedFile>,
    pub(super) at: FileSpan,
    /// The normalized value.
    pub(super) value: String,
    /// The modules whose containers get the variable from this line. Their clients already have this value.
    pub(super) applied_to: Vec<PathBuf>,
}

/// The lines of a project that may assign one variable, outside tests and applications' own files.
#[derive(Default)]
pub(super) struct VariableLines {
    lines: Vec<VariableLine>,
    /// The indices of the lines that belong to a module's container.
    by_module: HashMap<PathBuf, Vec<usize>>,
    /// The indices of the other lines, which may apply to any module.
    unlinked: Vec<usize>,
}

impl VariableLines {
    /// Returns the lines for the variable `name` in the project around `directory`.
    pub(super) fn of(name: &str, directory: &Path, scope: &SearchScope, files: &Files) -> Arc<Self> {
        let project = files.project().root(directory).unwrap_or_default();
        let key = scope.root.join(format!("\0{name}\0{}", project.display()));
        files.cached(&key, || Self::find(name, directory, scope, files))
    }

    fn find(name: &str, directory: &Path, scope: &SearchScope, files: &Files) -> Self {
        let (variable, joined, normalized) =
            (variable_name(name), variable_name(&name.replace('-', "")), normalize(name));
        let spellings = [name, &variable, &joined];
        let is_spelling = |word: &str| spellings.contains(&without_dashes(word));
        let (project, mut found) = (files.project(), Self::default());
        let paths = files_mentioning(&spellings, scope, files).into_iter();
        let paths =
            paths.filter(|path| !is_application_or_project_file(path) && !project.is_excluded_or_test(path));
        for file in paths.filter_map(|path| SearchedFile::read(path, files)).map(Arc::new) {
            for (line, value) in file.assignments(&normalized) {
                let Some(at) = file.location(line) else { continue };
                if !words(&file.source.text(at.span))
                    .any(|word| is_spelling(word) || simple_name(word) == variable)
                {
                    continue;
                }
                let (index, linked) =
                    (found.lines.len(), project.linked_variables(&file.path, line, directory, files));
                found.unlinked.extend(linked.is_empty().then_some(index));
                for (_, module) in &linked {
                    found.by_module.entry(module.clone()).or_default().push(index);
                }
                let applied_to = linked
                    .into_iter()
                    .filter(|(name, _)| is_spelling(name))
                    .map(|(_, module)| module)
                    .collect();
                found.lines.push(VariableLine {
                    file: Arc::clone(&file),
                    at,
                    value: value.into(),
                    applied_to,
                });
            }
        }
        found
    }

    /// Returns the lines that may apply to a module, in the order of the files.
    pub(super) fn for_module(&self, module: Option<&Path>) -> impl Iterator<Item = &VariableLine> + use<'_> {
        let own = module.and_then(|module| self.by_module.get(module)).into_iter().flatten();
        sorted_unique(own.chain(&self.unlinked).copied()).into_iter().map(|index| &self.lines[index])
    }
}

/// Whether a file is one whose values are already applied to the service that they belong to.
fn is_application_or_project_file(path: &Path) -> bool {
    file_name(path) == "ackward.toml"
        || is_application_file(file_name(path))
            && path.ancestors().any(|above| above.ends_with(MAIN_RESOURCES))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"$-._".contains(c)).filter(|word| !word.is_empty())
}

/// Removes the start of an option, such as `-D` or `--`.
fn without_dashes(word: &str) -> &str {
    word.trim_start_matches("-D").trim_start_matches('-')
}

/// Returns at least those settings files that have one of `spellings` as a word.
fn files_mentioning<'a>(spellings: &[&str], scope: &'a SearchScope, files: &Files) -> Vec<&'a PathBuf> {
    struct Searches(AtomicUsize);
    /// The hash of each word with the index of each file that has it, sorted.
    struct WordIndex(Vec<(u64, usize)>);

    if files.cached(&scope.root, || Searches(AtomicUsize::new(0))).0.fetch_add(1, Ordering::Relaxed)
        < MAX_DIRECT_SEARCHES
    {
        let mentions = |path: &&PathBuf| files.scan(path).is_ok_and(|source| source.contains_any(spellings));
        return scope.settings.iter().filter(mentions).collect();
    }
    let hash = |word: &str| FixedState::default().hash_one(word);
    let index = files.cached(&scope.root, || {
        let sources = scope
            .settings
            .iter()
            .enumerate()
            .filter_map(|(index, path)| Some((index, files.scan(path).ok()?)));
        WordIndex(sorted_unique(sources.flat_map(|(index, source)| {
            let text = String::from_utf8_lossy(source.bytes());
            let hashes = sorted_unique(
                words(&text).flat_map(|word| [without_dashes(word), simple_name(word)]).map(hash),
            );
            hashes.into_iter().map(move |hash| (hash, index))
        })))
    });
    let found = spellings.iter().map(|word| hash(word)).flat_map(|wanted| {
        let rest = &index.0[index.0.partition_point(|(hash, _)| *hash < wanted)..];
        rest.iter().take_while(move |(hash, _)| *hash == wanted).map(|(_, file)| *file)
    });
    sorted_unique(found).into_iter().map(|file| &scope.settings[file]).collect()
}
