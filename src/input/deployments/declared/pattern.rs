//! A path with the placeholders `{service}`, `{name}` and `{env}`.

use std::path::{Path, PathBuf};

use crate::{
    base::source::{normalize_path, relative_path, slash_path},
    input::assembly::Files,
};

const PLACEHOLDERS: [&str; 3] = ["{service}", "{name}", "{env}"];
pub(super) const SERVICE: usize = 0;
pub(super) const NAME: usize = 1;
pub(super) const ENV: usize = 2;

/// The text that each placeholder matched, if the pattern has it.
pub(super) type Captures = [Option<String>; 3];

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Pattern {
    /// The directory above the first placeholder.
    pub(crate) base: PathBuf,
    rest: String,
}

impl Pattern {
    /// Parses a pattern that is relative to `directory`.
    pub(crate) fn new(text: &str, directory: &Path) -> Result<Self, String> {
        if literal_text(text).contains(['{', '}', '*']) {
            return Err(format!(
                "`{text}` may have no wildcard, and no placeholder but {{service}}, {{env}} and {{name}}"
            ));
        }
        if text.contains("${") {
            return Err(format!("`{text}` has a `$` before its placeholder; remove it, as in {{env}}"));
        }
        let literal = text.split('{').next().unwrap_or_default();
        let (base, rest) = text.split_at(literal.rfind('/').map_or(0, |slash| slash + 1));
        if rest.split('/').any(|name| matches!(name, "" | "." | "..")) || text.starts_with('/') {
            return Err(format!("`{text}` is not the relative path of a file"));
        }
        Ok(Self { base: normalize_path(directory.join(base)), rest: rest.into() })
    }

    pub(super) fn has(&self, placeholder: usize) -> bool {
        self.rest.contains(PLACEHOLDERS[placeholder])
    }

    pub(super) fn is_literal(&self) -> bool {
        !self.rest.contains('{')
    }

    /// Matches a path. If `environments` has any, `{env}` matches the first of them that fits.
    pub(super) fn captures(&self, path: &Path, environments: &[String]) -> Option<Captures> {
        if environments.is_empty() || !self.has(ENV) {
            return self.captures_with(path, &Captures::default());
        }
        environments.iter().find_map(|name| self.captures_with(path, &[None, None, Some(name.clone())]))
    }

    /// Matches a path, with fixed values for some placeholders.
    pub(super) fn captures_with(&self, path: &Path, fixed: &Captures) -> Option<Captures> {
        capture(&self.rest, &slash_path(path.strip_prefix(&self.base).ok()?), fixed)
    }

    /// Returns the path for these values, with `*` for a missing one.
    pub(super) fn fill(&self, values: &Captures) -> PathBuf {
        let values = PLACEHOLDERS.iter().zip(values);
        self.base.join(values.fold(self.rest.clone(), |text, (name, value)| {
            text.replace(name, value.as_deref().unwrap_or("*"))
        }))
    }

    /// Returns the numbers of directories and of characters that are written out.
    pub(super) fn literal_counts(&self) -> (usize, usize) {
        let directories = self.rest.rsplit('/').skip(1).filter(|name| !name.contains('{')).count();
        (
            self.base.components().count() + directories,
            self.base.as_os_str().len() + literal_text(&self.rest).len(),
        )
    }

    /// Returns the files whose names each match. It lists only the directories that can hold one.
    pub(super) fn find(&self, files: &Files) -> Vec<PathBuf> {
        let mut paths = vec![self.base.clone()];
        for name in self.rest.split('/') {
            paths = paths.iter().flat_map(|directory| entries_matching(name, directory, files)).collect();
        }
        paths.retain(|path| files.file_system().is_file(path));
        paths
    }

    /// Returns the pattern as a file in `directory` has to write it.
    pub(super) fn text(&self, directory: &Path) -> String {
        relative_path(&self.base.join(&self.rest), directory)
    }
}

/// Returns the entries of a directory that match one name of a pattern. Thousands of blocks may search one directory,
/// so this looks only at the entries that start with the name's literal text.
fn entries_matching(name: &str, directory: &Path, files: &Files) -> Vec<PathBuf> {
    let entries = files.list(directory);
    let start = name.split('{').next().unwrap_or_default();
    let first = entries.partition_point(|entry| entry.path.file_name() < Some(start.as_ref()));
    let candidates =
        entries[first..].iter().take_while(|entry| start.is_empty() || entry.name().starts_with(start));
    let matching = candidates.filter(|entry| capture(name, entry.name(), &Captures::default()).is_some());
    matching.map(|entry| entry.path.clone()).collect()
}

fn literal_text(pattern: &str) -> String {
    PLACEHOLDERS.iter().fold(pattern.into(), |text, name| text.replace(name, ""))
}

/// Matches a whole text. An earlier placeholder takes the longer match, and a repeated one must have the same value.
fn capture(pattern: &str, text: &str, fixed: &Captures) -> Option<Captures> {
    let Some(start) = pattern.find('{') else { return (pattern == text).then(|| fixed.clone()) };
    let text = text.strip_prefix(&pattern[..start])?;
    let (index, rest) = (0_usize..)
        .zip(PLACEHOLDERS)
        .find_map(|(index, name)| Some((index, pattern[start..].strip_prefix(name)?)))?;

    let splits =
        (1..=text.find('/').unwrap_or(text.len())).rev().filter_map(|end| text.split_at_checked(end));
    let is_allowed = |value: &str| fixed[index].as_deref().is_none_or(|required| required == value);
    splits.filter(|(value, _)| is_allowed(value)).find_map(|(value, text)| {
        let mut values = fixed.clone();
        values[index] = Some(value.into());
        capture(rest, text, &values)
    })
}
