//! The inputs of a run, and the caller's overrides of the project settings.

use std::{
    io,
    path::{Path, PathBuf},
};

use ignore::gitignore::{Gitignore, GitignoreBuilder};

use crate::{
    analysis::rule::{RuleSet, rules},
    base::source::Source,
    engine::lint::{Error, Notices},
    kafka::Role,
    workspace::project::{FailOn, Settings, Sourced, anchor_leading_dot, nearest, settings::RuleToggle},
};

/// The files that a command reads, and the source of their settings.
///
/// A scope can mix paths with in-memory sources. The default searches the current directory and uses the
/// nearest `ackward.toml`.
#[derive(Debug, Default)]
pub struct Scope {
    /// The working directory, against which relative paths are resolved.
    pub here: PathBuf,
    /// The files to read and directories to search. Defaults to `here` if there are no paths and no in-memory
    /// sources. As in git, `:(exclude)PATTERN` excludes paths: see [`Scope::exclude`].
    pub paths: Vec<PathBuf>,
    /// In-memory sources, such as an editor buffer or standard input. Each replaces the file with the same
    /// name.
    pub given: Vec<Source>,
    /// A project configuration file to use instead of the nearest `ackward.toml`.
    pub config: Option<PathBuf>,
    /// Whether to ignore the project configuration and build files.
    pub isolated: bool,
    /// Settings that take precedence over the project configuration.
    pub overrides: Overrides,
}

const EXCLUDE: &str = ":(exclude)";

impl Scope {
    /// Skips the files and directories that match a `.gitignore` pattern, relative to `here`.
    pub fn exclude(&mut self, pattern: &str) {
        self.paths.push(format!("{EXCLUDE}{pattern}").into());
    }

    /// The files and directories to search.
    pub(crate) fn roots(&self) -> Vec<PathBuf> {
        let roots: Vec<_> =
            self.paths.iter().filter(|path| exclusion_pattern(path).is_none()).cloned().collect();
        if roots.is_empty() && self.given.is_empty() { vec![".".into()] } else { roots }
    }

    /// Returns a scope with the same settings and exclusions that reads only `roots`.
    pub(crate) fn with_roots(&self, roots: &[PathBuf]) -> Self {
        let exclusions = self.paths.iter().filter(|path| exclusion_pattern(path).is_some());
        Self {
            here: self.here.clone(),
            paths: roots.iter().chain(exclusions).cloned().collect(),
            given: Vec::new(),
            config: self.config.clone(),
            isolated: self.isolated,
            overrides: self.overrides.clone(),
        }
    }

    /// The matcher for the patterns passed to [`Scope::exclude`].
    pub(crate) fn exclusions(&self) -> Result<Gitignore, Error> {
        let invalid = |error| Error::Read { path: "--exclude".into(), error: io::Error::other(error) };
        let mut builder = GitignoreBuilder::new(&self.here);
        for pattern in self.paths.iter().filter_map(|path| exclusion_pattern(path)) {
            builder.add_line(None, &anchor_leading_dot(pattern)).map_err(invalid)?;
        }
        builder.build().map_err(invalid)
    }
}

fn exclusion_pattern(path: &Path) -> Option<&str> {
    path.to_str()?.strip_prefix(EXCLUDE)
}

/// Settings that take precedence over the project configuration. Each field corresponds to the flag of the
/// same name.
#[derive(Clone, Debug, Default)]
pub struct Overrides {
    /// The client releases, in the syntax of `--client`.
    pub client: Option<String>,
    /// The role of the files, or `None` to use the configured or detected one.
    pub role: Option<Role>,
    /// Whether each file is its client's complete configuration.
    pub complete: bool,
    /// If not empty, the only rules or groups to run.
    pub select: Vec<String>,
    /// The rules or groups to disable.
    pub ignore: Vec<String>,
    /// The minimum severity that fails the run.
    pub fail_on: Option<FailOn>,
}

/// Overrides only the release, in the syntax of `--client`.
impl From<&str> for Overrides {
    fn from(client: &str) -> Self {
        Self { client: Some(client.into()), ..Self::default() }
    }
}

/// A sentinel in [`Overrides::select`] that enables preview rules. Adding a field to `Overrides` would be a
/// breaking change.
const PREVIEW: &str = "+preview";

/// The prefix of a sentinel in [`Overrides::select`] that activates a profile.
const PROFILE: &str = "+profile=";

impl Overrides {
    /// Activates exactly these profiles, as `--profile` does. Call it after setting `select`.
    pub fn with_profiles(mut self, profiles: &[String]) -> Self {
        self.select.extend(profiles.iter().map(|profile| format!("{PROFILE}{}", profile.trim())));
        self
    }

    pub(crate) fn profiles(&self) -> Option<Vec<String>> {
        let mut profiles = self.select.iter().filter_map(|name| name.strip_prefix(PROFILE)).peekable();
        profiles.peek()?;
        Some(profiles.filter(|profile| !profile.is_empty()).map(str::to_owned).collect())
    }

    /// Enables preview rules, as `--preview` does. Call it after setting `select`.
    pub fn with_preview(mut self) -> Self {
        self.select.push(PREVIEW.to_owned());
        self
    }

    /// Whether `--select` or `--ignore` is set.
    pub(crate) fn filters_rules(&self) -> bool {
        self.selectors().chain(&self.ignore).next().is_some()
    }

    fn selectors(&self) -> impl Iterator<Item = &String> {
        self.select.iter().filter(|name| *name != PREVIEW && !name.starts_with(PROFILE))
    }

    /// Validates the rule names. An unknown name is an error in `select` and a warning in `ignore`.
    pub fn check_names(&self, notices: &mut dyn Notices) -> Result<(), Error> {
        let is_unknown = |name: &&String| RuleSet::named(name.trim()).is_none();
        if let Some(name) = self.selectors().find(is_unknown) {
            return Err(unknown_rule_error(name));
        }
        for name in self.ignore.iter().filter(is_unknown) {
            notices.warning(&unknown_rule_error(name).to_string());
        }
        Ok(())
    }

    /// Applies these overrides to a file's project settings.
    pub(super) fn apply_to(&self, mut settings: Settings) -> Settings {
        if let Some(client) = &self.client {
            settings.client = Sourced::flag(client.clone(), "--client");
            settings.is_client_exact = true;
        }
        if self.role.is_some() {
            settings.role = Sourced::flag(self.role, "--role");
        }
        if self.complete {
            settings.complete = Sourced::flag(true, "--complete");
        }
        if let Some(fail_on) = self.fail_on {
            settings.fail_on = Sourced::flag(fail_on, "--fail-on");
        }

        if self.select.iter().any(|name| name == PREVIEW) {
            settings.preview = Sourced::flag(true, "--preview");
        }
        if self.selectors().next().is_some() {
            let named = |name: &String| Sourced::flag(name.trim().to_owned(), "--select");
            settings.select = Some(self.selectors().map(named).collect());
            settings.steps.clear();
        }

        let step = |name: &String| RuleToggle {
            rule: Sourced::flag(name.trim().to_owned(), "--ignore"),
            applies: false,
        };
        settings.steps.extend(self.ignore.iter().map(step));
        settings
    }
}

fn unknown_rule_error(name: &str) -> Error {
    let name = name.trim();
    let set_names: Vec<String> = RuleSet::names().collect();
    let names = rules().iter().map(|rule| rule.id).chain(set_names.iter().map(String::as_str));
    Error::UnknownRule { rule: name.into(), near: nearest::similar_names(&name.to_lowercase(), names) }
}
