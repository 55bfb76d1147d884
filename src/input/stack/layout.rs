//! Finds the clients and the environments of a `[[properties]]` block from the paths of its files.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    block::PropertiesBlock,
    pattern::{Captures, ENV, NAME, SERVICE},
};
use crate::{
    base::{
        sort::{group_by_key, sorted_unique},
        stage::{Stage, means_production},
        vfs::FileSystem,
    },
    input::document::RenderedEnvironment,
};

const DEFAULT: &str = "default";

/// The index of a pattern, and what it matched.
type Match = (usize, Captures);

pub(crate) struct Layout {
    pub(crate) block: Arc<PropertiesBlock>,
    files: HashMap<Match, PathBuf>,
    /// Each environment, with the one whose files it loads. They differ only in a base revision.
    environments: BTreeMap<String, String>,
}

/// The files of one client.
pub(crate) struct ClientFiles {
    pub(crate) service: Option<String>,
    pub(crate) name: Option<String>,
    /// The path of its first own pattern, with `*` for the service and the environment.
    pub(crate) template: PathBuf,
    pub(crate) stacks: Vec<Stack>,
}

/// The files that a client loads in some environments, in order.
pub(crate) struct Stack {
    pub(crate) environments: Vec<Arc<RenderedEnvironment>>,
    /// Each path, and whether it is the client's own.
    pub(crate) files: Vec<(PathBuf, bool)>,
}

impl Stack {
    pub(crate) fn own_files(&self) -> impl DoubleEndedIterator<Item = &Path> {
        self.files.iter().filter(|(_, is_own)| *is_own).map(|(path, _)| &**path)
    }
}

impl Layout {
    /// Gives each file of a block its pattern. The error is a file that has two readings, with the reason.
    pub(crate) fn of(
        block: &Arc<PropertiesBlock>,
        files: &dyn FileSystem,
    ) -> Result<Self, (PathBuf, &'static str)> {
        let matches = block.patterns.iter().enumerate().flat_map(|(index, pattern)| {
            pattern
                .find(files)
                .into_iter()
                .filter_map(move |path| pattern.captures(&path).map(|values| (path, (index, values))))
        });
        let matches = group_by_key(matches);
        let all: HashSet<_> = matches.iter().flat_map(|(_, own)| own).map(|(_, values)| values).collect();
        let rank = |(index, [service, name, environment]): &Match| {
            let (directories, characters) = block.patterns[*index].literal_counts();
            // Without `order.properties`, `order-producer.properties` has no environment.
            let has_base = all.contains(&[service.clone(), name.clone(), None]);
            (directories, environment.is_none() || has_base, environment.is_some(), characters)
        };
        let (mut files, mut rejected) = (HashMap::new(), HashSet::new());
        for (path, own) in &matches {
            let best = own.iter().map(rank).max();
            let winners: Vec<_> = own.iter().filter(|one| Some(rank(one)) == best).collect();
            let [winner] = winners[..] else {
                return Err((path.clone(), "matches two patterns equally well"));
            };
            files.insert(winner.clone(), path.clone());
            rejected.extend(own.iter().filter(|one| *one != winner).map(|(_, values)| (winner.0, values)));
        }
        // `mail-prod.properties` cannot be an environment's file and also the base of `mail-prod-eu.properties`.
        let contradictory = files.iter().filter(|((index, [service, name, environment]), _)| {
            let base = [service.clone(), name.clone(), None];
            environment.is_some() && rejected.contains(&(*index, &base))
        });
        if let Some(path) = contradictory.map(|(_, path)| path).min() {
            return Err((
                path.clone(),
                "does not show where its {env} starts; use a separator that no name contains, or write the service's name out if only the environment contains it",
            ));
        }
        let environments = files
            .keys()
            .filter_map(|(_, values)| values[ENV].clone())
            .map(|name| (name.clone(), name))
            .collect();
        Ok(Self { block: Arc::clone(block), files, environments })
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.files.is_empty()
    }

    /// Returns the patterns that all clients load first, but that match no file. A later one may be a local override.
    pub(crate) fn unmatched_shared_patterns(&self) -> impl Iterator<Item = PathBuf> {
        let unmatched = self
            .block
            .patterns
            .iter()
            .enumerate()
            .take_while(|(index, _)| !self.block.is_own(*index))
            .filter(|(index, pattern)| !pattern.has(ENV) && self.files.keys().all(|(own, _)| own != index));
        unmatched.map(|(_, pattern)| pattern.fill(&Captures::default()))
    }

    pub(crate) fn environments(&self) -> impl Iterator<Item = &String> {
        self.environments.keys()
    }

    /// Adds the environments that only a later revision has, so that they can be compared. Each loads the files of a
    /// removed environment that it may replace, and otherwise those that all environments load.
    pub(crate) fn anticipate(&mut self, later: &BTreeSet<String>) {
        let removed: Vec<_> = self.environments().filter(|name| !later.contains(*name)).cloned().collect();
        let is_early = |name: &str| Stage::preferring_production(name).is_early();
        for name in later {
            let similar = removed.iter().filter(|old| is_early(old) == is_early(name));
            let replaced =
                similar.max_by_key(|old| old.chars().zip(name.chars()).take_while(|(a, b)| a == b).count());
            self.environments.entry(name.clone()).or_insert_with(|| replaced.unwrap_or(name).clone());
        }
    }

    pub(crate) fn clients(&self) -> Vec<ClientFiles> {
        let mut names = sorted_unique(self.environments().cloned());
        if names.iter().all(|name| name != DEFAULT && means_production(name) != Some(true)) {
            names.insert(0, DEFAULT.into());
        }
        let environment = |name: &String| RenderedEnvironment {
            name: name.clone(),
            alternatives: names.clone(),
            may_be_any_stage: name != DEFAULT && Stage::of_any_word(name) == Stage::Unnamed,
            ..RenderedEnvironment::default()
        };
        let environments: Vec<_> = names.iter().map(environment).map(Arc::new).collect();
        let (own, shared): (Vec<_>, Vec<_>) =
            self.files.keys().partition(|(index, _)| self.block.is_own(*index));
        let names_in =
            |files: &[&Match]| sorted_unique(files.iter().filter_map(|(_, values)| values[NAME].clone()));
        let (shared_names, mut clients) = (names_in(&shared), Vec::new());
        for (service, files) in group_by_key(own.into_iter().map(|one| (&one.1[SERVICE], one))) {
            let own_names = names_in(&files);
            let names = if own_names.is_empty() { &shared_names } else { &own_names };
            // A service's file for all of its clients is shared among them.
            let is_own = |index| {
                self.block.is_own(index) && (own_names.is_empty() || self.block.patterns[index].has(NAME))
            };
            let names = names.iter().cloned().map(Some).chain(names.is_empty().then_some(None));
            clients
                .extend(names.filter_map(|name| self.client(service.clone(), name, &environments, is_own)));
        }
        clients
    }

    fn client(
        &self,
        service: Option<String>,
        name: Option<String>,
        environments: &[Arc<RenderedEnvironment>],
        is_own: impl Fn(usize) -> bool,
    ) -> Option<ClientFiles> {
        let patterns = || self.block.patterns.iter().enumerate();
        let files_in = |environment: &str| -> Vec<_> {
            let values = [service.as_ref(), name.as_ref(), self.environments.get(environment)];
            let present = patterns().filter_map(|(index, pattern)| {
                let own = [SERVICE, NAME, ENV].map(|at| values[at].filter(|_| pattern.has(at)).cloned());
                Some((self.files.get(&(index, own))?.clone(), is_own(index)))
            });
            present.collect()
        };
        let stacks = group_by_key(environments.iter().map(|one| (files_in(&one.name), Arc::clone(one))));
        let stacks = stacks.into_iter().map(|(files, environments)| Stack { environments, files });
        let stacks = stacks.filter(|stack| stack.own_files().next().is_some()).collect();
        let template = patterns().find(|(index, _)| is_own(*index))?.1.fill(&[None, name.clone(), None]);
        Some(ClientFiles { service, name, template, stacks })
    }
}
