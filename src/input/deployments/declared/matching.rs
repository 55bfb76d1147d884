//! Gives each file of a `[[properties]]` block one pattern, and finds the names that are unclear.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
};

use super::{
    block::DeclaredBlock,
    pattern::{Captures, ENV, NAME, SERVICE},
};
use crate::{
    base::{sort::group_by_key, stage::Stage},
    input::assembly::Files,
};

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
    pub(super) fn of(block: &DeclaredBlock, files: &Files) -> Result<Self, Ambiguity> {
        let mut matched = Self::default();
        let mut readings = Vec::new();
        for (index, pattern) in block.patterns.iter().enumerate() {
            for path in pattern.find(files) {
                if let Some(values) = pattern.captures(&path, &block.environments) {
                    readings.push((path, Match { pattern: index, values }));
                } else if let Some([.., Some(name)]) = pattern.captures(&path, &[])
                    && !block.matches(&path)
                {
                    matched.unlisted.push((path, name));
                }
            }
        }
        matched.choose_patterns(block, &group_by_key(readings))?;

        // An environment is only unclear if it names no stage, and no second file is for it.
        let is_only_file = |name: &String| {
            matched.files.keys().filter(|reading| reading.environment() == Some(name)).nth(1).is_none()
        };
        matched.unclear.retain(|(_, name)| Stage::of_any_word(name) == Stage::Unnamed && is_only_file(name));

        if !block.environments.is_empty() {
            matched.unclear.clear();
            let clients = matched.files.keys().map(Match::without_environment).collect();
            for (Match { values, .. }, path) in &matched.files {
                if let Some(name) = stage_in_client_name(block, path, values, &clients) {
                    matched.unlisted.push((path.clone(), name));
                }
            }
        }
        matched.unlisted.sort();
        Ok(matched)
    }

    /// Gives each file the one of its `matches` that fits best.
    fn choose_patterns(
        &mut self,
        block: &DeclaredBlock,
        matches: &[(PathBuf, Vec<Match>)],
    ) -> Result<(), Ambiguity> {
        let values_and_paths = matches
            .iter()
            .flat_map(|(path, readings)| readings.iter().map(move |reading| (&reading.values, path)));
        let by_values: FilesByValues<'_> = group_by_key(values_and_paths).into_iter().collect();

        let mut rejected = HashSet::new();
        for (path, readings) in matches {
            let fit = |reading: &Match| reading.fit(path, block, &by_values);
            let best = readings.iter().map(fit).max();
            let (winners, losers): (Vec<_>, Vec<_>) =
                readings.iter().partition(|reading| Some(fit(reading)) == best);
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
        let contradictory = self.files.iter().filter(|(reading, _)| {
            reading.environment().is_some()
                && rejected
                    .contains(&Match { pattern: reading.pattern, values: reading.without_environment() })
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
    clients: &HashSet<Captures>,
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
        .filter(|other| clients.contains(other))
        .filter_map(environment)
        .find(|name| !block.environments.contains(name))
}
