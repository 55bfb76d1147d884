//! Gives each file of a `[[properties]]` block one pattern, and finds the names that are unclear.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
};

use super::{
    block::DeclaredBlock,
    pattern::{Captures, ENV, NAME, SERVICE},
};
use crate::base::{sort::group_by_key, stage::Stage, vfs::FileSystem};

/// One way in which a pattern matches a file.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Match {
    /// The index of the pattern in its block.
    pub(super) pattern: usize,
    pub(super) values: Captures,
}

/// A file that has two readings.
pub(crate) struct Ambiguity {
    pub(crate) path: PathBuf,
    /// The rest of a sentence that starts with the file's name.
    pub(crate) reason: &'static str,
}

/// How well a pattern fits a file that several match. The first field that differs decides.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    written_out: WrittenOut,
    /// False for an unlisted environment without a base file. Without `order.properties`, the `producer` in
    /// `order-producer.properties` is no environment.
    is_plausible: bool,
    has_environment: bool,
    literal_characters: usize,
}

/// How much of a path a pattern writes out.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct WrittenOut {
    is_whole_path: bool,
    directories: usize,
}

/// The files that any pattern matches with the same values.
type FilesByValues<'a> = HashMap<&'a Captures, Vec<&'a PathBuf>>;

#[derive(Default)]
pub(crate) struct MatchedFiles {
    pub(super) files: HashMap<Match, PathBuf>,
    /// The files that seem to be for an environment which the block's list lacks, each with that name.
    pub(crate) unlisted: Vec<(PathBuf, String)>,
    /// The files that were taken for an environment but may be a client of their own, each with that name.
    pub(crate) unclear: Vec<(PathBuf, String)>,
}

impl MatchedFiles {
    pub(super) fn of(block: &DeclaredBlock, files: &dyn FileSystem) -> Result<Self, Ambiguity> {
        let mut found = Self::default();
        let mut matches = Vec::new();
        for (index, pattern) in block.patterns.iter().enumerate() {
            for path in pattern.find(files) {
                if let Some(values) = pattern.captures(&path, &block.environments) {
                    matches.push((path, Match { pattern: index, values }));
                } else if let Some([.., Some(name)]) =
                    pattern.captures(&path, &[]).filter(|_| !block.matches(&path))
                {
                    found.unlisted.push((path, name));
                }
            }
        }
        found.choose_patterns(block, &group_by_key(matches))?;
        let is_only_file =
            |name: &String| found.files.keys().filter(|one| one.environment() == Some(name)).nth(1).is_none();
        found.unclear.retain(|(_, name)| Stage::of_any_word(name) == Stage::Unnamed && is_only_file(name));
        if !block.environments.is_empty() {
            found.unclear.clear();
            let known = found.files.keys().map(Match::without_environment).collect();
            for (Match { values, .. }, path) in &found.files {
                found.unlisted.extend(
                    stage_in_client_name(block, path, values, &known).map(|name| (path.clone(), name)),
                );
            }
        }
        found.unlisted.sort();
        Ok(found)
    }

    /// Gives each file the one of its `matches` that fits best.
    fn choose_patterns(
        &mut self,
        block: &DeclaredBlock,
        matches: &[(PathBuf, Vec<Match>)],
    ) -> Result<(), Ambiguity> {
        let all = matches.iter().flat_map(|(path, own)| own.iter().map(move |one| (&one.values, path)));
        let by_values: FilesByValues<'_> = group_by_key(all).into_iter().collect();
        let mut rejected = HashSet::new();
        for (path, own) in matches {
            let fit = |one: &Match| one.fit(path, block, &by_values);
            let best = own.iter().map(fit).max();
            let (winners, losers): (Vec<_>, Vec<_>) = own.iter().partition(|one| Some(fit(one)) == best);
            let [winner] = winners[..] else {
                let reason =
                    "matches two patterns equally well; write out more of one, or list the `environments`";
                return Err(Ambiguity { path: path.clone(), reason });
            };
            self.files.insert(winner.clone(), path.clone());
            // If no pattern wrote out more of the path, the file may just as well be a client of its own.
            let is_as_likely = |loser: &&Match| {
                loser.environment().is_none() && fit(loser).written_out == fit(winner).written_out
            };
            if losers.iter().any(is_as_likely) {
                self.unclear.extend(winner.environment().map(|name| (path.clone(), name.clone())));
            }
            rejected.extend(
                losers
                    .into_iter()
                    .map(|loser| Match { pattern: winner.pattern, values: loser.values.clone() }),
            );
        }
        self.check_bases(&rejected)
    }

    /// Fails if an environment's file needs a base that was itself taken for an environment's file.
    ///
    /// `mail-prod.properties` cannot be `mail` in `prod`, and also the base of `mail-prod-eu.properties`. `rejected` has the
    /// values that each file did not get, with the pattern that it got instead.
    fn check_bases(&self, rejected: &HashSet<Match>) -> Result<(), Ambiguity> {
        let contradictory = self.files.iter().filter(|(one, _)| {
            one.environment().is_some()
                && rejected.contains(&Match { pattern: one.pattern, values: one.without_environment() })
        });
        let Some(path) = contradictory.map(|(_, path)| path).min() else { return Ok(()) };
        let reason =
            "does not show where its {env} starts; list the `environments`, as in [\"prod\", \"prod-eu\"]";
        Err(Ambiguity { path: path.clone(), reason })
    }
}

impl Match {
    pub(super) const fn environment(&self) -> Option<&String> {
        self.values[ENV].as_ref()
    }

    /// Returns the values of the file that the same client loads in every environment.
    fn without_environment(&self) -> Captures {
        [self.values[SERVICE].clone(), self.values[NAME].clone(), None]
    }

    fn fit(&self, path: &Path, block: &DeclaredBlock, by_values: &FilesByValues<'_>) -> Fit {
        let pattern = &block.patterns[self.pattern];
        let (directories, literal_characters) = pattern.literal_counts();
        let has_environment = self.environment().is_some();
        let has_base = by_values
            .get(&self.without_environment())
            .is_some_and(|bases| bases.iter().any(|base| *base != path));
        Fit {
            written_out: WrittenOut { is_whole_path: pattern.is_literal(), directories },
            is_plausible: !has_environment || has_base || !block.environments.is_empty(),
            has_environment,
            literal_characters,
        }
    }
}

/// Returns `prod-us` for the file of a client `billing-prod-us`, if it would be one of `billing` in that environment.
fn stage_in_client_name(
    block: &DeclaredBlock,
    path: &Path,
    values: &Captures,
    known: &HashSet<Captures>,
) -> Option<String> {
    let shorter = [SERVICE, NAME].into_iter().flat_map(|placeholder| {
        let text = values[placeholder].as_deref().unwrap_or_default();
        let splits = text
            .match_indices(['-', '_', '.'])
            .flat_map(|(at, _)| [(&text[..at], &text[at + 1..]), (&text[at + 1..], &text[..at])]);
        splits.filter(|(_, rest)| Stage::of_any_word(rest) != Stage::Unnamed).map(move |(name, _)| {
            let mut other = [values[SERVICE].clone(), values[NAME].clone(), None];
            other[placeholder] = Some(name.into());
            other
        })
    });
    let environment =
        |other| block.patterns.iter().find_map(|pattern| pattern.captures_with(path, &other)?[ENV].take());
    shorter
        .filter(|other| known.contains(other))
        .filter_map(environment)
        .find(|name| !block.environments.contains(name))
}
