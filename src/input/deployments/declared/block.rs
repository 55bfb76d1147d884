//! One validated `[[properties]]` block.

use std::{cmp::Reverse, path::Path, sync::Arc};

use super::pattern::{ENV, NAME, Pattern, SERVICE};
use crate::base::sort::sorted_unique;

#[derive(Debug)]
pub(crate) struct DeclaredBlock {
    /// The file and line of the block.
    pub(crate) origin: String,
    /// The directory of that file.
    pub(crate) directory: Arc<Path>,
    /// The offset of the block, which tells apart several on one line.
    pub(crate) offset: usize,
    /// The files in the order of loading.
    pub(crate) patterns: Vec<Pattern>,
    /// The prefixes of each client, in the order of loading. Empty if ackward guesses them.
    pub(crate) prefixes: Vec<Vec<String>>,
    /// The listed environments, the longest name first. Empty if they come from the paths.
    pub(crate) environments: Vec<String>,
}

impl DeclaredBlock {
    /// Sorts the names of environments in the order in which `{env}` tries them.
    pub(crate) fn longest_first(mut names: Vec<String>) -> Vec<String> {
        names.sort_by_key(|name| Reverse(name.len()));
        names
    }

    /// Whether this is the block `old`, at most with further environments in its list.
    pub(crate) fn continues(&self, old: &Self) -> bool {
        (&self.patterns, &self.prefixes) == (&old.patterns, &old.prefixes)
            && self.environments.is_empty() == old.environments.is_empty()
            && old.environments.iter().all(|name| self.environments.contains(name))
    }

    pub(crate) fn matches(&self, path: &Path) -> bool {
        self.patterns.iter().any(|pattern| pattern.captures(path, &self.environments).is_some())
    }

    /// Whether a path may be that of one environment's file.
    pub(crate) fn names_environment(&self, path: &Path) -> bool {
        self.patterns
            .iter()
            .any(|pattern| pattern.has(ENV) && pattern.captures(path, &self.environments).is_some())
    }

    /// Whether a client whose last own file is `path` loads `other` too.
    pub(crate) fn loads_with(&self, path: &Path, other: &Path) -> bool {
        let mut readings =
            self.patterns.iter().filter_map(|pattern| pattern.captures(path, &self.environments));
        readings.any(|values| self.patterns.iter().any(|pattern| pattern.fill(&values) == other))
    }

    /// Returns the text of a block without prefixes, for an `ackward.toml` in `directory`.
    pub(crate) fn toml(&self, directory: &Path) -> String {
        let paths = self.quoted_paths(directory);
        let files = match &paths[..] {
            [only] => format!("files = [{only}]"),
            _ => format!("files = [\n  {},\n]", paths.join(",\n  ")),
        };
        let lines: Vec<_> =
            ["[[properties]]".into(), files].into_iter().chain(self.environments_key()).collect();
        lines.join("\n") + "\n"
    }

    /// Returns the keys of that text, each on one line.
    pub(crate) fn toml_keys(&self, directory: &Path) -> Vec<String> {
        let files = format!("files = [{}]", self.quoted_paths(directory).join(", "));
        [files].into_iter().chain(self.environments_key()).collect()
    }

    fn quoted_paths(&self, directory: &Path) -> Vec<String> {
        self.patterns.iter().map(|pattern| toml::Value::from(pattern.text(directory)).to_string()).collect()
    }

    fn environments_key(&self) -> Option<String> {
        let names = sorted_unique(self.environments.iter().cloned());
        (!names.is_empty()).then(|| format!("environments = {}", toml::Value::from(names)))
    }

    /// Whether the files of a pattern belong to single clients. Other files are shared.
    pub(super) fn is_own(&self, index: usize) -> bool {
        let is_used = |placeholder: &usize| self.patterns.iter().any(|pattern| pattern.has(*placeholder));
        match [SERVICE, NAME].into_iter().find(is_used) {
            Some(placeholder) => self.patterns[index].has(placeholder),
            None => self.patterns[index + 1..].iter().all(|pattern| pattern.has(ENV)),
        }
    }
}
