//! Decides whether a pass would have the same result for another revision, from what the pass has accessed.
//!
//! A pass is a function of the files that it consulted, the paths that it looked for or listed, and the answers that the
//! other files gave to its searches. An edit that changes none of these is *irrelevant*. A new, moved or deleted file is
//! relevant unless it is a document, because nothing notes which names in a listing a reader cared about.

use std::path::{Path, PathBuf};

use foldhash::{HashMap, HashSet};
use serde::{Deserialize, Serialize};

use super::changed_text::has_compared_text;
use crate::{
    base::{
        hash::stable_hash,
        sort::sorted_unique,
        source::{
            Source,
            encoding::{IS_UTF16, STARTS_WITH_NUL_BYTE},
            file_name,
            query::Query,
            search::{AnyProbe, answer_alike},
            slash_path,
        },
        vfs::{Access, FileKind, FileSystem},
    },
    engine::load::parsing::PARSED_ALONE,
    input::{
        assembly::WORD_ENDINGS,
        overlays::{HAS_SETTING_NAME, MANIFEST},
        reader::is_candidate,
        search::{HAS_TRIGGER, HAS_TRIGGER_ONCE_DECODED},
    },
    workspace::git::{Revision, Snapshot, display_path},
};

/// The extensions of documents and images. No reader looks for them in a directory listing, except in a Helm chart.
const DOCUMENT_EXTENSIONS: [&str; 9] = ["adoc", "gif", "jpeg", "jpg", "md", "pdf", "png", "rst", "svg"];

/// The paths of a repository that a pass accessed, and its searches in each. No text of a file is included, so this can be stored.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Dependencies {
    /// The use of each accessed path, by its [`key_of`].
    uses: HashMap<u64, Use>,
    queries: Vec<Query>,
    /// Sets of indices in `queries`. The files of a module mostly share one.
    searches: Vec<Vec<usize>>,
    /// The hashes of the keys that were looked up in an index.
    lookups: HashSet<u64>,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
enum Use {
    LookedFor,
    /// The index of the file's queries in `searches`.
    Searched(usize),
    Consulted,
}

/// Every probe that a search uses. A stored query has only the id of its probe.
fn probes() -> Vec<&'static dyn AnyProbe> {
    let of_any_file: [&dyn AnyProbe; _] = [
        &HAS_SETTING_NAME,
        &HAS_TRIGGER,
        &HAS_TRIGGER_ONCE_DECODED,
        &IS_UTF16,
        &PARSED_ALONE,
        &STARTS_WITH_NUL_BYTE,
        &WORD_ENDINGS,
    ];
    let probes = of_any_file.into_iter();
    #[cfg(feature = "tree-sitter")]
    let probes = probes.chain(crate::input::code::PROBES);
    probes.collect()
}

/// Returns the key of a path that is relative to the repository's root. It ignores case, as the disk may.
fn key_of(path: &Path) -> u64 {
    stable_hash(slash_path(path).to_ascii_lowercase())
}

impl Dependencies {
    /// Collects the `accesses` that lead into the repository of `files`.
    pub(super) fn new<'a>(
        accesses: impl IntoIterator<Item = &'a (PathBuf, Access)>,
        lookups: HashSet<u64>,
        files: &Snapshot,
    ) -> Self {
        let mut uses = HashMap::default();
        let mut searches = HashMap::default();
        for (path, access) in accesses {
            let Some(real) = files.path_in_repository(path) else { continue };
            let this_use = match access {
                Access::LookedFor => Use::LookedFor,
                // A probe may depend on the name, which differs behind a link.
                Access::Watched(usage)
                    if path.ends_with(&real)
                        && let Some(queries) = usage.queries() =>
                {
                    let next = searches.len();
                    Use::Searched(*searches.entry(queries).or_insert(next))
                }
                Access::Watched(_) | Access::Read => Use::Consulted,
            };
            uses.entry(key_of(&real)).and_modify(|earlier| *earlier = Use::Consulted).or_insert(this_use);
        }

        let queries = sorted_unique(searches.keys().flatten().copied().collect::<HashSet<_>>());
        debug_assert!(
            queries.iter().all(
                |query| !matches!(query, Query::Probe(id) if probes().iter().all(|probe| probe.id() != *id))
            ),
            "`probes` must list every probe"
        );
        let mut indices = vec![Vec::new(); searches.len()];
        for (search, index) in searches {
            indices[index] = search.iter().filter_map(|query| queries.binary_search(query).ok()).collect();
        }
        Self { uses, queries, searches: indices, lookups }
    }

    /// Whether the pass may tell the files of `revision` from the current ones. `here` is its working directory.
    pub(super) fn may_differ(&self, revision: &Revision, now: &dyn FileSystem, here: &Path) -> bool {
        let is_relevant = |path: &&PathBuf| self.is_relevant(path, &revision.files, now, here);
        let relevant = || sorted_unique(&revision.changed).into_iter().find(is_relevant);
        revision.has_hidden_changes
            || relevant()
                .inspect(|path| log::debug!("{}: its change may matter", display_path(path, here)))
                .is_some()
    }

    fn is_relevant(&self, path: &Path, old: &Snapshot, now: &dyn FileSystem, here: &Path) -> bool {
        let used = old.path_in_repository(path).and_then(|real| self.uses.get(&key_of(&real)).copied());
        match (old.kind(path), now.kind(path)) {
            (None, None) => false,
            (Some(FileKind::File), Some(FileKind::File)) => {
                let search = match used {
                    _ if counts_without_access(path) => None,
                    None | Some(Use::LookedFor) => return false,
                    Some(Use::Searched(index)) => self.searches.get(index),
                    Some(Use::Consulted) => None,
                };
                let (Ok(before), Ok(after)) = (old.read(path), now.read(path)) else { return true };
                let differ = |before, after| {
                    let versions = [before, after].map(|bytes| Source::new(display_path(path, here), bytes));
                    search.is_none_or(|search| self.tells_apart(search, versions.each_ref()))
                };
                before != after && differ(before, after)
            }
            (None, Some(FileKind::File)) | (Some(FileKind::File), None)
                if used.is_none() && is_document(path, now) =>
            {
                path.parent().is_some_and(|directory| old.kind(directory) != now.kind(directory))
            }
            _ => true,
        }
    }

    /// Whether the queries of a search, or the comparison of changed texts, find a difference between two versions.
    fn tells_apart(&self, search: &[usize], versions: [&Source; 2]) -> bool {
        let queries: Vec<_> = search.iter().map(|index| self.queries[*index]).collect();
        !answer_alike(versions, &queries, &probes(), &self.lookups)
            || versions.into_iter().any(has_compared_text)
    }
}

/// Whether every edit to a file counts, even if the pass has not read it. Policies are compared later, and attributes change the
/// text of other files.
fn counts_without_access(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "toml") || path.ends_with(".gitattributes")
}

fn is_document(path: &Path, files: &dyn FileSystem) -> bool {
    DOCUMENT_EXTENSIONS.iter().any(|extension| path.extension().unwrap_or_default() == *extension)
        && !is_candidate(file_name(path))
        && !file_name(path).starts_with("Dockerfile")
        && !file_name(path).starts_with("env.")
        && !path.ancestors().skip(1).any(|directory| files.is_file(&directory.join(MANIFEST)))
}
