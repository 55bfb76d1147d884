//! Derives the `[[properties]]` blocks that give each fragment exactly its bases.
//!
//! A block is never trusted for its shape. Each candidate is matched against the files as a written block would be, and is
//! kept only if every client then loads the expected files. Otherwise fewer placeholders are tried, down to literal paths.

mod layout;
mod names;
mod trial;

use std::{
    collections::{BTreeSet, HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

pub(crate) use self::layout::{LayerFile, Layout, LoadedLast};
use self::{
    layout::MergedLayers,
    names::{Directories, DirectoryNames, Values},
    trial::{Outcome, Trial},
};
use super::{block::DeclaredBlock, pattern::Pattern};
use crate::{
    base::{
        sort::{group_by_key, sorted_unique},
        source::{file_name, relative_path},
    },
    input::layout::StagedName,
};

/// A block with the files of each of its clients, in the order of loading.
#[derive(Debug)]
pub(crate) struct DerivedBlock {
    pub(crate) block: Arc<DeclaredBlock>,
    pub(crate) stacks: Vec<Vec<PathBuf>>,
}

/// The placeholders that a candidate may have besides `{env}`, from the most general to the least.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Generality {
    ServiceAndName,
    Service,
    OneClient,
}

/// Returns the blocks for the `layouts` of one project, which are right for each of those revisions.
pub(crate) fn derive_blocks(layouts: &[&Layout]) -> Vec<DerivedBlock> {
    let Some(Layout { root, .. }) = layouts.first() else { return Vec::new() };
    let layers = MergedLayers::of(layouts);
    let all_paths = layouts.iter().flat_map(|layout| layout.layers.keys().chain(&layout.declared));
    let names = DirectoryNames::of(root, &all_paths.map(PathBuf::as_path).collect::<Vec<_>>());

    // The files that are no other file's base decide the patterns.
    let bases: HashSet<&Path> =
        layers.0.values().flat_map(|file| &file.bases).map(PathBuf::as_path).collect();
    let tops: Vec<&Path> = layers.0.keys().copied().filter(|path| !bases.contains(path)).collect();
    let mut deriver = Deriver {
        root,
        layouts,
        layers: &layers,
        names: &names,
        users: count_users(&tops, &layers),
        blocks: Vec::new(),
        covered: HashSet::new(),
    };
    deriver.add_blocks(tops, Generality::ServiceAndName);

    // Each client that no pattern gives gets its own paths.
    let mut remaining = BTreeSet::new();
    for (revision, layout) in layouts.iter().enumerate() {
        let needed = layout.layers.iter().filter(|(_, file)| file.loaded_last == LoadedLast::Always);
        let paths = needed.map(|(path, _)| path);
        remaining.extend(paths.filter(|path| !deriver.covered.contains(&(revision, PathBuf::clone(path)))));
    }
    for last in remaining {
        deriver.add_literal_block(last);
    }
    deriver.blocks
}

/// Counts, for each file, the `tops` whose clients load it.
fn count_users<'a>(tops: &[&'a Path], layers: &'a MergedLayers<'a>) -> HashMap<&'a Path, usize> {
    let mut users = HashMap::new();
    for path in tops.iter().flat_map(|top| layers.stack(top)) {
        *users.entry(path).or_default() += 1;
    }
    users
}

struct Deriver<'a> {
    root: &'a Path,
    layouts: &'a [&'a Layout],
    layers: &'a MergedLayers<'a>,
    names: &'a DirectoryNames<'a>,
    users: HashMap<&'a Path, usize>,
    blocks: Vec<DerivedBlock>,
    /// The files that a client of those blocks loads last, each with the index of the revision.
    covered: HashSet<(usize, PathBuf)>,
}

impl<'a> Deriver<'a> {
    /// Groups the files that one block might stand for, and splits each group for which none is right.
    fn add_blocks(&mut self, tops: Vec<&'a Path>, generality: Generality) {
        let keyed = tops.into_iter().map(|top| {
            let service = self.service(top, generality);
            let place = service.map_or_else(|| (self.names.place(top), false), |(parent, _)| (parent, true));
            ((place, (generality != Generality::ServiceAndName).then(|| name_of(top))), top)
        });

        for (_, group) in group_by_key(keyed) {
            if let Some((block, outcome)) = self.best_block(&group, generality) {
                let last_files = sorted_unique(outcome.last_files.iter().map(|(_, path)| path));
                let stacks = last_files.into_iter().map(|last| self.stack(last)).collect();
                self.blocks.push(DerivedBlock { block, stacks });
                self.covered.extend(outcome.last_files);
                continue;
            }
            match generality {
                Generality::ServiceAndName => self.add_blocks(group, Generality::Service),
                Generality::Service => self.add_blocks(group, Generality::OneClient),
                Generality::OneClient => {}
            }
        }
    }

    /// Returns the place and the name of the directory that `{service}` stands for, if a candidate may have that.
    fn service(&self, top: &'a Path, generality: Generality) -> Option<(Directories<'a>, &'a str)> {
        if generality == Generality::OneClient { None } else { self.names.service(top) }
    }

    /// Returns the block for a group that leaves the fewest clients to literal paths. It lists its environments only if
    /// that is needed, because a new one then needs no edit.
    fn best_block(&self, tops: &[&'a Path], generality: Generality) -> Option<(Arc<DeclaredBlock>, Outcome)> {
        let patterns = self.patterns(tops, generality)?;
        let trial = Trial {
            layouts: self.layouts,
            layers: self.layers,
            all_users: &self.users,
            users: count_users(tops, self.layers),
        };

        let named = sorted_unique(tops.iter().filter_map(|top| self.names.environment(top)));
        let with_default = [&["default"], &named[..]].concat();
        let lists = [&[][..], &with_default, &named];

        let mut best: Option<(_, Outcome)> = None;
        for environments in &lists[..if named.is_empty() { 1 } else { lists.len() }] {
            let block = self.block(&patterns, environments)?;
            let Some(outcome) = trial.run(&block) else { continue };
            if outcome.missing == 0 {
                return Some((block, outcome));
            }
            if best.as_ref().is_none_or(|(_, known)| outcome.missing < known.missing) {
                best = Some((block, outcome));
            }
        }
        best
    }

    /// Returns the patterns of all files of a group, in the order of loading.
    fn patterns(&self, tops: &[&'a Path], generality: Generality) -> Option<Vec<String>> {
        let has_several_names = tops.iter().any(|top| name_of(top) != name_of(tops[0]));
        let mut ranks = HashMap::new();
        for top in tops {
            let service = self.service(top, generality);
            let values = Values {
                service: service.map(|(_, name)| name),
                name: has_several_names.then(|| name_of(top)),
                environment: self.names.environment(top),
            };
            for path in self.layers.stack(top) {
                ranks.entry(self.names.pattern(path, values)).or_insert(&self.layers.0[path].rank);
            }
        }
        let ranked = sorted_unique(ranks.into_iter().map(|(pattern, rank)| (rank, pattern)));
        let patterns: Vec<_> = ranked.into_iter().map(|(_, pattern)| pattern).collect();

        // Without `{service}`, `{name}` makes every file the client's own, and a base would then name the service.
        let is_named_by_base = has_several_names
            && !patterns.iter().any(|pattern| pattern.contains("{service}"))
            && patterns.iter().filter(|pattern| !pattern.contains("{env}")).count() > 1;
        (!is_named_by_base).then_some(patterns)
    }

    fn add_literal_block(&mut self, last: &Path) {
        let stack = self.stack(last);
        let paths: Vec<_> = stack.iter().map(|path| relative_path(path, self.root)).collect();
        // A pattern has no way to escape a brace.
        let block = self.block(&paths, &[]).filter(|block| block.patterns.iter().all(Pattern::is_literal));
        self.blocks.extend(block.map(|block| DerivedBlock { block, stacks: vec![stack] }));
    }

    fn stack(&self, last: &Path) -> Vec<PathBuf> {
        self.layers.stack(last).map(Path::to_owned).collect()
    }

    fn block(&self, patterns: &[String], environments: &[&str]) -> Option<Arc<DeclaredBlock>> {
        let patterns =
            patterns.iter().map(|text| Pattern::new(text, self.root).ok()).collect::<Option<_>>()?;
        let environments =
            DeclaredBlock::longest_first(environments.iter().map(|name| (*name).to_owned()).collect());
        Some(Arc::new(DeclaredBlock {
            origin: "the assumed order".into(),
            directory: self.root.into(),
            offset: self.blocks.len(),
            patterns,
            prefixes: Vec::new(),
            environments,
        }))
    }
}

fn name_of(file: &Path) -> &str {
    StagedName::of(file_name(file)).stem
}
