//! Gives each file of a `[[properties]]` block one pattern, and finds the names that are unclear.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
};

use super::{
    block::PropertiesBlock,
    pattern::{Captures, ENV, NAME, SERVICE},
};
use crate::base::{sort::group_by_key, stage::Stage, vfs::FileSystem};

/// The index of a pattern, and what it matched.
pub(super) type Match = (usize, Captures);

/// A file that has two readings, with the reason.
pub(super) type Ambiguity = (PathBuf, &'static str);

#[derive(Default)]
pub(crate) struct MatchedFiles {
    pub(super) files: HashMap<Match, PathBuf>,
    /// The files that seem to be for an environment which the block's list lacks, each with that name.
    pub(crate) unlisted: Vec<(PathBuf, String)>,
    /// The files that were taken for an environment but may be a client of their own, each with that name.
    pub(crate) unclear: Vec<(PathBuf, String)>,
}

impl MatchedFiles {
    pub(super) fn of(block: &PropertiesBlock, files: &dyn FileSystem) -> Result<Self, Ambiguity> {
        let mut found = Self::default();
        let mut matches = Vec::new();
        for (index, pattern) in block.patterns.iter().enumerate() {
            for path in pattern.find(files) {
                if let Some(values) = pattern.captures(&path, &block.environments) {
                    matches.push((path, (index, values)));
                } else if let Some([.., Some(name)]) =
                    pattern.captures(&path, &[]).filter(|_| !block.matches(&path))
                {
                    found.unlisted.push((path, name));
                }
            }
        }
        found.choose_patterns(block, &group_by_key(matches))?;
        let is_only_file = |name: &String| {
            found.files.keys().filter(|(_, values)| values[ENV].as_ref() == Some(name)).nth(1).is_none()
        };
        found.unclear.retain(|(_, name)| Stage::of_any_word(name) == Stage::Unnamed && is_only_file(name));
        if !block.environments.is_empty() {
            found.unclear.clear();
            let known = found
                .files
                .keys()
                .map(|(_, [service, name, _])| [service.clone(), name.clone(), None])
                .collect();
            for ((_, values), path) in &found.files {
                found.unlisted.extend(
                    stage_in_client_name(block, path, values, &known).map(|name| (path.clone(), name)),
                );
            }
        }
        found.unlisted.sort();
        Ok(found)
    }

    fn choose_patterns(
        &mut self,
        block: &PropertiesBlock,
        matches: &[(PathBuf, Vec<Match>)],
    ) -> Result<(), Ambiguity> {
        let all = matches.iter().flat_map(|(path, own)| own.iter().map(move |(_, values)| (values, path)));
        let all: HashMap<_, _> = group_by_key(all).into_iter().collect();
        let mut rejected = HashSet::new();
        for (path, own) in matches {
            let rank = |(index, [service, name, environment]): &Match| {
                let pattern = &block.patterns[*index];
                let (directories, characters) = pattern.literal_counts();
                // Without `order.properties`, `order-producer.properties` has no environment.
                let has_base = all
                    .get(&[service.clone(), name.clone(), None])
                    .is_some_and(|bases| bases.iter().any(|base| *base != path));
                let is_plausible = environment.is_none() || has_base || !block.environments.is_empty();
                ((pattern.is_literal(), directories), is_plausible, environment.is_some(), characters)
            };
            let best = own.iter().map(rank).max();
            let (winners, losers): (Vec<_>, Vec<_>) = own.iter().partition(|one| Some(rank(one)) == best);
            let [winner] = winners[..] else {
                return Err((
                    path.clone(),
                    "matches two patterns equally well; write out more of one, or list the `environments`",
                ));
            };
            self.files.insert(winner.clone(), path.clone());
            if losers.iter().any(|loser| loser.1[ENV].is_none() && rank(loser).0 == rank(winner).0) {
                self.unclear.extend(winner.1[ENV].clone().map(|name| (path.clone(), name)));
            }
            rejected.extend(losers.into_iter().map(|(_, values)| (winner.0, values)));
        }
        // `mail-prod.properties` cannot be an environment's file and also the base of `mail-prod-eu.properties`.
        let contradictory = self.files.iter().filter(|((index, [service, name, environment]), _)| {
            environment.is_some() && rejected.contains(&(*index, &[service.clone(), name.clone(), None]))
        });
        let reason =
            "does not show where its {env} starts; list the `environments`, as in [\"prod\", \"prod-eu\"]";
        contradictory.map(|(_, path)| path).min().map_or(Ok(()), |path| Err((path.clone(), reason)))
    }
}

/// Returns `prod-us` for the file of a client `billing-prod-us`, if it would be one of `billing` in that environment.
fn stage_in_client_name(
    block: &PropertiesBlock,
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
