//! Matches files against the globs of `ackward.toml`.

use std::path::Path;

use ignore::gitignore::{Gitignore, GitignoreBuilder};

use super::{error::ProjectError, spanned::Spanned};
use crate::base::source::Source;

/// A set of globs in `.gitignore` syntax, relative to a directory.
#[derive(Debug)]
pub struct Globs {
    matcher: Gitignore,
    pub(super) patterns: Vec<Spanned<String>>,
}

impl Globs {
    pub(super) fn new(
        directory: &Path,
        patterns: &[Spanned<String>],
        source: &Source,
    ) -> Result<Self, ProjectError> {
        let invalid_glob = |at: &Spanned<String>, error: &ignore::Error| {
            let text = error.to_string();
            let text = text.rsplit("': ").next().unwrap_or(&text);
            ProjectError::at(source, at.span().start, format!("invalid glob `{}`: {text}", at.value))
        };
        let mut builder = GitignoreBuilder::new(directory);
        let mut patterns = patterns.to_vec();
        for pattern in &mut patterns {
            pattern.value = anchor_leading_dot(&pattern.value);
            builder.add_line(None, &pattern.value).map_err(|error| invalid_glob(pattern, &error))?;
        }
        let matcher = builder
            .build()
            .map_err(|error| ProjectError { place: source.name().into(), message: error.to_string() })?;
        Ok(Self { matcher, patterns })
    }

    /// Returns the last pattern that matches a file or one of its ancestors. A file outside the
    /// configuration's directory is matched by its path relative to `working_dir`.
    pub fn matching(&self, file: &Path, working_dir: &Path) -> Option<&Spanned<String>> {
        if self.patterns.is_empty() {
            return None;
        }
        let relative =
            file.strip_prefix(self.matcher.path()).or_else(|_| file.strip_prefix(working_dir)).ok()?;
        let matched = self.matcher.matched_path_or_any_parents(relative, false);
        if !matched.is_ignore() {
            return None;
        }
        let glob = matched.inner()?;
        self.patterns.iter().rev().find(|pattern| pattern.value == glob.original())
    }
}

/// Rewrites `./a` as `/a`. In `.gitignore` syntax, the first matches nothing and the second is relative to the directory.
pub(crate) fn anchor_leading_dot(pattern: &str) -> String {
    let negation = if pattern.starts_with('!') { "!" } else { "" };
    match pattern[negation.len()..].strip_prefix("./") {
        Some(rest) => format!("{negation}/{rest}"),
        None => pattern.to_owned(),
    }
}
