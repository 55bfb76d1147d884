//! Derives the `[[properties]]` blocks that a repository's layout suggests. They are then used as if they were written,
//! so no later step has a second kind of client.
//!
//! `survey` finds the fragments, `input/deployments/declared/derive` turns them into blocks, and `doubt` decides where the assumption
//! must not pass. The blocks depend on the whole project, and never on the files that a run has requested.

mod doubt;
mod plain_file;
mod statement;
mod survey;

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use self::{doubt::find_doubts, survey::Survey};
pub(crate) use self::{
    doubt::{Doubt, DoubtKind},
    statement::AssumedOrder,
};
use crate::{
    base::{
        sort::{group_by_key, sorted_unique},
        source::file_name,
    },
    engine::request::lookup::Lookup,
    input::{
        assembly::{Files, ProjectInfo as _},
        deployments::declared::{DeclaredBlock, DerivedBlock, Layout, derive_blocks},
        layout::is_properties,
    },
};

/// The blocks that a run assumes.
#[derive(Debug, Default)]
pub(crate) struct AssumedBlocks {
    pub(crate) blocks: Vec<DerivedBlock>,
    /// The index of each client's block, by the last file that the client loads.
    by_last_file: HashMap<PathBuf, usize>,
    doubts: HashMap<PathBuf, Doubt>,
}

impl AssumedBlocks {
    /// Derives the blocks of the projects in which `paths` may be layers. `declared` has files that written blocks match.
    pub(crate) fn derive<'a>(
        paths: impl Iterator<Item = &'a Path>,
        declared: &HashSet<PathBuf>,
        lookup: &Lookup,
        files: &Files,
    ) -> Self {
        let layouts = lookup.compared_layouts.clone().unwrap_or_else(|| {
            let mut layouts = Vec::new();
            for (root, requested) in by_root(paths, lookup) {
                let survey = Survey { root: &root, lookup, files, declared };
                if lookup.is_requested(&root) || survey.may_concern(&requested) {
                    layouts.push(survey.layout(&requested));
                }
            }
            layouts.into()
        });

        let projects = group_by_key(layouts.iter().map(|layout| (&layout.root, layout)));
        let blocks: Vec<_> = projects.iter().flat_map(|(_, revisions)| derive_blocks(revisions)).collect();

        let last_files = blocks.iter().enumerate().flat_map(|(index, derived)| {
            derived.stacks.iter().filter_map(move |stack| Some((stack.last()?.clone(), index)))
        });
        Self { by_last_file: last_files.collect(), doubts: find_doubts(&blocks, lookup, files), blocks }
    }

    /// Whether a derived client loads this absolute path last.
    pub(crate) fn has_client(&self, last_file: &Path) -> bool {
        self.by_last_file.contains_key(last_file)
    }

    pub(crate) fn doubt_about(&self, last_file: &Path) -> Option<&Doubt> {
        self.doubts.get(last_file)
    }

    /// Returns the absolute paths of all fragments and bases.
    pub(crate) fn files(&self) -> impl Iterator<Item = &PathBuf> {
        self.blocks.iter().flat_map(|derived| &derived.stacks).flatten()
    }

    /// Returns the addresses of the blocks that have a file in doubt, or share a file with such a block. The layout is derived
    /// from the undeclared files, so it only stays the same if none of these is declared.
    #[cfg(feature = "system")]
    pub(crate) fn blocks_in_doubt(&self) -> HashSet<*const DeclaredBlock> {
        let mut undeclared: HashSet<_> =
            self.files().filter(|path| self.doubt_about(path).is_some()).collect();
        let mut in_doubt = HashSet::new();
        loop {
            let count = in_doubt.len();
            for derived in &self.blocks {
                let files = derived.stacks.iter().flatten();
                let has_undeclared_file = files.clone().any(|path| undeclared.contains(path));
                if has_undeclared_file && in_doubt.insert(Arc::as_ptr(&derived.block)) {
                    undeclared.extend(files);
                }
            }
            if in_doubt.len() == count {
                return in_doubt;
            }
        }
    }

    /// Returns the blocks of some clients, and those that keep one of their bases a client. Writing only the first would
    /// leave that base unchecked.
    pub(crate) fn blocks_of(&self, last_files: &[PathBuf]) -> Vec<&Arc<DeclaredBlock>> {
        let indexes_of = |paths: Vec<&PathBuf>| {
            sorted_unique(paths.into_iter().filter_map(|path| self.by_last_file.get(path).copied()))
        };
        let own = indexes_of(last_files.iter().collect());
        let all = indexes_of(own.iter().flat_map(|index| &self.blocks[*index].stacks).flatten().collect());
        all.into_iter().map(|index| &self.blocks[index].block).collect()
    }
}

/// Returns the layouts of the projects of `paths` and of the working directory, in each of the `revisions`.
#[cfg(feature = "system")]
pub(crate) fn layouts_of_revisions(paths: &[PathBuf], revisions: &[&Lookup]) -> Arc<[Layout]> {
    let mut layouts = Vec::new();
    let Some(current) = revisions.first() else { return layouts.into() };
    let mut projects = by_root(paths.iter().map(PathBuf::as_path), current);
    // The change may have deleted the last settings file.
    if let Some(root) = current.layout_root(&current.here.join("*")) {
        projects.entry(root).or_default();
    }

    for lookup in revisions {
        let files = &super::file_cache::cache_for(lookup);
        for (root, requested) in &projects {
            layouts.push(Survey { root, lookup, files, declared: &HashSet::new() }.layout(requested));
        }
    }
    layouts.into()
}

/// Groups the settings files among `paths` by the roots of their projects.
fn by_root<'a>(paths: impl Iterator<Item = &'a Path>, lookup: &Lookup) -> BTreeMap<PathBuf, Vec<&'a Path>> {
    let settings_files = paths.filter(|path| is_properties(file_name(path)));
    group_by_key(settings_files.filter_map(|path| Some((lookup.layout_root(path)?, path))))
        .into_iter()
        .collect()
}
