//! Finds the clients and the environments of a `[[properties]]` block from the paths of its files.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    block::DeclaredBlock,
    matching::{Ambiguity, Match, MatchedFiles},
    pattern::{Captures, ENV, NAME, SERVICE},
};
use crate::{
    base::{
        sort::{group_by_key, sorted_unique},
        stage::{Stage, means_production},
    },
    input::{assembly::Files, client::DeclaredFile, document::NamedEnvironment},
};

const DEFAULT: &str = "default";

/// The clients and the environments that one block declares.
pub(crate) struct DeclaredClients {
    pub(crate) block: Arc<DeclaredBlock>,
    pub(crate) matched: MatchedFiles,
    /// Each environment, with the one whose files it loads. They differ only for an anticipated one.
    environments: Vec<(Arc<NamedEnvironment>, String)>,
}

/// The files of one client, in all of its environments.
pub(crate) struct DeclaredFiles {
    pub(crate) service: Option<String>,
    pub(crate) name: Option<String>,
    /// The path of its first own pattern, with `*` for the service and the environment.
    pub(crate) template: PathBuf,
    /// The path of its last own pattern with `{env}`, which is left in it.
    pub(crate) environment_path: Option<Arc<str>>,
    pub(crate) orders: Vec<LoadOrder>,
}

/// The files that a client loads in some environments, in order.
pub(crate) struct LoadOrder {
    pub(crate) environments: Vec<Arc<NamedEnvironment>>,
    pub(crate) files: Vec<DeclaredFile<PathBuf>>,
}

impl LoadOrder {
    pub(super) fn is_default(&self) -> bool {
        self.environments.iter().any(|environment| environment.name == DEFAULT)
    }

    pub(crate) fn paths(&self) -> impl Iterator<Item = &Path> {
        self.files.iter().map(|declared| &*declared.file)
    }

    pub(crate) fn own_files(&self) -> impl DoubleEndedIterator<Item = &Path> {
        self.files.iter().filter(|declared| declared.is_own).map(|declared| &*declared.file)
    }
}

impl DeclaredClients {
    /// Finds the files and environments of a block. `profiles_of` returns the profiles that are selected for a file.
    pub(crate) fn of(
        block: &Arc<DeclaredBlock>,
        files: &Files,
        profiles_of: impl Fn(&Path) -> Vec<String>,
    ) -> Result<Self, Ambiguity> {
        let matched = MatchedFiles::of(block, files)?;
        let in_paths = matched.files.keys().filter_map(Match::environment);
        let mut names = sorted_unique(in_paths.chain(&block.environments).cloned());
        if block.environments.is_empty()
            && names.iter().all(|name| name != DEFAULT && means_production(name) != Some(true))
        {
            names.insert(0, DEFAULT.into());
        }

        // A list without production must not exempt its clients from a requirement for production.
        if !block.environments.is_empty() {
            for profile in &sorted_unique(matched.files.values().flat_map(|path| profiles_of(path))) {
                if names.iter().all(|name| environment(name, &names).is_selected_by(profile) == Some(false)) {
                    names.push(profile.clone());
                }
            }
        }

        let environments =
            names.iter().map(|name| (Arc::new(environment(name, &names)), name.clone())).collect();
        Ok(Self { block: Arc::clone(block), matched, environments })
    }

    pub(crate) fn files(&self) -> impl Iterator<Item = &PathBuf> {
        self.matched.files.values()
    }

    /// Returns the patterns that match no file. A literal path after the first own one may be a local override.
    pub(crate) fn unmatched_patterns(&self) -> impl Iterator<Item = PathBuf> {
        let unmatched = self.block.patterns.iter().enumerate().filter(|(index, pattern)| {
            let is_optional = pattern.is_literal() && (0..=*index).any(|earlier| self.block.is_own(earlier));
            !is_optional && self.matched.files.keys().all(|reading| reading.pattern != *index)
        });
        unmatched.map(|(_, pattern)| pattern.fill(&Captures::default()))
    }

    /// Whether the block matches no file, or lacks the shared file that all of its clients load first.
    pub(crate) fn lacks_files(&self) -> bool {
        let has_shared_base =
            self.block.patterns.first().is_some_and(|first| first.is_literal() && !self.block.is_own(0));
        self.files().next().is_none()
            || (has_shared_base && self.matched.files.keys().all(|reading| reading.pattern != 0))
    }

    pub(crate) fn environments(&self) -> impl Iterator<Item = &String> {
        self.environments.iter().map(|(environment, _)| &environment.name).filter(|name| *name != DEFAULT)
    }

    /// Adds the environments that only a later revision has, so that their guarantees can be compared. Each loads the
    /// files of a removed environment that it may replace, and otherwise those that all environments load.
    pub(crate) fn anticipate(&mut self, later: &Self, display: impl Fn(&Path) -> String) {
        let [old, new] =
            [&*self, later].map(|declared| declared.environments().cloned().collect::<BTreeSet<_>>());
        let is_early = |name: &str| Stage::preferring_production(name).is_early();
        for name in new.difference(&old) {
            let similar = old.difference(&new).filter(|old| is_early(old) == is_early(name));
            let replaced =
                similar.max_by_key(|old| old.chars().zip(name.chars()).take_while(|(a, b)| a == b).count());

            let files = later.matched.files.iter().filter(|(reading, _)| reading.environment() == Some(name));
            let first =
                if later.block.environments.is_empty() { files.map(|(_, path)| path).min() } else { None };
            let anticipated = NamedEnvironment {
                added_later_by: Some(first.map_or_else(|| later.block.origin.clone(), |path| display(path))),
                ..environment(name, &Vec::from_iter(new.clone()))
            };
            self.environments.push((Arc::new(anticipated), replaced.unwrap_or(name).clone()));
        }
    }

    pub(crate) fn clients(&self) -> Vec<DeclaredFiles> {
        let (own, shared): (Vec<_>, Vec<_>) =
            self.matched.files.keys().partition(|reading| self.block.is_own(reading.pattern));
        let names_in =
            |files: &[&Match]| sorted_unique(files.iter().filter_map(|reading| reading.values[NAME].clone()));
        let shared_names = names_in(&shared);

        let mut clients = Vec::new();
        for (service, files) in
            group_by_key(own.into_iter().map(|reading| (&reading.values[SERVICE], reading)))
        {
            let own_names = names_in(&files);
            let names = if own_names.is_empty() { &shared_names } else { &own_names };
            // A service's file for all of its clients is shared among them.
            let is_own = |index| {
                self.block.is_own(index) && (own_names.is_empty() || self.block.patterns[index].has(NAME))
            };

            if names.is_empty() {
                clients.extend(self.client(service.clone(), None, is_own));
            }
            for name in names {
                clients.extend(self.client(service.clone(), Some(name.clone()), is_own));
            }
        }
        clients
    }

    fn client(
        &self,
        service: Option<String>,
        name: Option<String>,
        is_own: impl Fn(usize) -> bool,
    ) -> Option<DeclaredFiles> {
        let patterns = || self.block.patterns.iter().enumerate();
        let files_in = |environment: &String| -> Vec<_> {
            let values = [service.as_ref(), name.as_ref(), Some(environment)];
            let present = patterns().filter_map(|(index, pattern)| {
                let captures =
                    [SERVICE, NAME, ENV].map(|at| if pattern.has(at) { values[at].cloned() } else { None });
                let file = self.matched.files.get(&Match { pattern: index, values: captures })?.clone();
                Some(DeclaredFile { file, is_own: is_own(index) })
            });
            present.collect()
        };

        let orders = group_by_key(self.environments.iter().map(|(environment, loaded)| {
            ((&environment.added_later_by, files_in(loaded)), Arc::clone(environment))
        }));
        let orders = orders.into_iter().map(|((_, files), environments)| LoadOrder { environments, files });
        let orders = orders.filter(|order| order.own_files().next().is_some()).collect();

        let template = patterns().find(|(index, _)| is_own(*index))?.1.fill(&[None, name.clone(), None]);
        let of_environment = patterns().rfind(|(index, pattern)| is_own(*index) && pattern.has(ENV));
        let environment_path = of_environment.map(|(_, pattern)| {
            pattern.fill(&[service.clone(), name.clone(), Some("{env}".into())]).to_string_lossy().into()
        });
        Some(DeclaredFiles { service, name, template, environment_path, orders })
    }
}

fn environment(name: &str, alternatives: &[String]) -> NamedEnvironment {
    NamedEnvironment {
        name: name.into(),
        alternatives: alternatives.to_vec(),
        may_be_any_stage: name != DEFAULT && Stage::of_any_word(name) == Stage::Unnamed,
        ..NamedEnvironment::default()
    }
}
