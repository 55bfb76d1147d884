//! Resolves HOCON assignments: later ones override earlier ones, and substitutions copy values or objects.

use std::{
    cell::Cell,
    collections::{BTreeMap, BTreeSet},
};

use super::parse::{Assignment, Piece};
use crate::input::document::{Gap, Limit};

const WORK: Limit = Limit::new(16_000_000, "steps to resolve HOCON substitutions");

/// The maximum length of a chain of substitutions. A longer one is treated as circular, and its value is
/// unknown.
const MAX_CHAIN: usize = 16;

/// The assignments of a file by path, including those inherited through `child = ${parent}`.
pub(crate) struct HoconConfig<'a> {
    /// The assignments to each path, the lowest priority first.
    paths: BTreeMap<String, Vec<&'a Assignment>>,
    /// A map from `child` to `parent` for each `child = ${parent}` assignment.
    parents: BTreeMap<&'a str, &'a str>,
    work: Cell<usize>,
}

impl<'a> HoconConfig<'a> {
    pub(crate) fn new(assignments: &'a [Assignment]) -> Self {
        let mut config = Self { paths: BTreeMap::new(), parents: BTreeMap::new(), work: Cell::new(0) };
        // A substitution sees the final object, so each round copies from the result of the one before.
        for _ in 0..MAX_CHAIN {
            let mut paths: BTreeMap<String, Vec<&Assignment>> = BTreeMap::new();
            for assignment in assignments {
                for parent in substitutions(assignment).filter(|parent| *parent != assignment.path) {
                    config.parents.insert(&assignment.path, parent);
                    for (key, inherited) in config.children(&format!("{parent}.")) {
                        let path = format!("{}.{key}", assignment.path);
                        if !config.consume_budget(path.len() + inherited.len()) {
                            break;
                        }
                        paths.entry(path).or_default().extend(inherited);
                    }
                }
                paths.entry(assignment.path.clone()).or_default().push(assignment);
            }

            let size = |paths: &BTreeMap<String, Vec<_>>| paths.values().map(Vec::len).sum::<usize>();
            let is_stable = size(&paths) == size(&config.paths);
            config.paths = paths;
            if is_stable {
                break;
            }
        }
        config
    }

    /// Iterates over the paths that start with `prefix`, yielding the rest of each path and its assignments.
    pub(crate) fn children<'s>(
        &'s self,
        prefix: &str,
    ) -> impl Iterator<Item = (&'s str, &'s [&'a Assignment])> {
        let following = self.paths.range(prefix.to_owned()..);
        following
            .map_while(move |(path, assignments)| Some((path.strip_prefix(prefix)?, assignments.as_slice())))
    }

    /// Returns the paths of all objects that `path` or its enclosing objects inherit from, directly or
    /// indirectly.
    pub(crate) fn ancestors(&self, path: &str) -> BTreeSet<&'a str> {
        let enclosing = path.match_indices('.').map(|(dot, _)| &path[..dot]);
        let parent = |path: &str| self.parents.get(path).copied();
        enclosing
            .flat_map(|path| std::iter::successors(parent(path), |path| parent(path)).take(MAX_CHAIN))
            .collect()
    }

    /// Returns the winning assignment of a path, with its value if the file determines it. Returns `None` for
    /// `null`.
    ///
    /// An earlier value stays in effect under `${?VARIABLE}`, unless it is an empty placeholder.
    pub(crate) fn value(&self, assignments: &[&'a Assignment]) -> Option<(&'a Assignment, Option<String>)> {
        self.value_at_depth(assignments, 0)
    }

    /// Returns a gap if resolving substitutions exceeded the work limit.
    pub(crate) fn exceeded_limit(&self) -> Option<Gap> {
        (self.work.get() > WORK.max).then(|| WORK.exceeded())
    }

    fn value_at_depth(
        &self,
        assignments: &[&'a Assignment],
        depth: usize,
    ) -> Option<(&'a Assignment, Option<String>)> {
        let (&last, earlier) = assignments.split_last()?;
        if depth == MAX_CHAIN || !self.consume_budget(last.value.len()) {
            return Some((last, None));
        }

        match last.value.as_slice() {
            [Piece::Null] => None,
            [Piece::Substitution { path, is_optional: true }] if !self.paths.contains_key(path) => {
                let default = self.value_at_depth(earlier, depth + 1);
                default.filter(|(_, value)| value.as_deref() != Some("")).or(Some((last, None)))
            }
            pieces => {
                let text = |piece: &Piece| match piece {
                    Piece::Text(text) => self.consume_budget(text.len()).then(|| text.clone()),
                    Piece::Null => Some("null".to_owned()),
                    Piece::Include(_) => None,
                    Piece::Substitution { path, .. } => {
                        let target = if *path == last.path { earlier } else { self.paths.get(path)? };
                        self.value_at_depth(target, depth + 1)?.1
                    }
                };
                Some((last, pieces.iter().map(text).collect()))
            }
        }
    }

    fn consume_budget(&self, steps: usize) -> bool {
        self.work.set(self.work.get().saturating_add(steps));
        self.work.get() <= WORK.max
    }
}

fn substitutions(assignment: &Assignment) -> impl Iterator<Item = &str> {
    assignment.value.iter().filter_map(|piece| match piece {
        Piece::Substitution { path, .. } => Some(path.as_str()),
        _ => None,
    })
}
