//! The inputs of a run, and the caller's overrides of the project settings.

use std::{io, path::PathBuf};

use ignore::gitignore::{Gitignore, GitignoreBuilder};

use crate::{
    analysis::rule::{RuleSet, rules},
    base::source::Source,
    engine::{error::Error, notices::Notices},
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
    /// sources.
    pub paths: Vec<PathBuf>,
    /// The `.gitignore` patterns of the files and directories to skip, relative to `here`.
    pub exclude: Vec<String>,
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

impl Scope {
    /// The files and directories to search.
    pub(crate) fn roots(&self) -> Vec<PathBuf> {
        if self.paths.is_empty() && self.given.is_empty() { vec![".".into()] } else { self.paths.clone() }
    }

    /// Returns a scope with the same settings and exclusions that reads only `roots`.
    pub(crate) fn with_roots(&self, roots: &[PathBuf]) -> Self {
        Self {
            here: self.here.clone(),
            paths: roots.into(),
            exclude: self.exclude.clone(),
            given: Vec::new(),
            config: self.config.clone(),
            isolated: self.isolated,
            overrides: self.overrides.clone(),
        }
    }

    /// The matcher for `exclude`.
    pub(crate) fn exclusions(&self) -> Result<Gitignore, Error> {
        let invalid = |error| Error::Read { path: "--exclude".into(), error: io::Error::other(error) };
        let mut builder = GitignoreBuilder::new(&self.here);
        for pattern in &self.exclude {
            builder.add_line(None, &anchor_leading_dot(pattern)).map_err(invalid)?;
        }
        builder.build().map_err(invalid)
    }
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
    /// The only profiles to activate, or `None` for each profile in turn.
    pub profiles: Option<Vec<String>>,
    /// Whether to also run the rules that are in preview.
    pub preview: bool,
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

impl Overrides {
    /// Whether `--select` or `--ignore` is set.
    pub(crate) fn filters_rules(&self) -> bool {
        !self.select.is_empty() || !self.ignore.is_empty()
    }

    /// Validates the rule names. An unknown name is an error in `select` and a warning in `ignore`.
    pub fn check_names(&self, notices: &mut dyn Notices) -> Result<(), Error> {
        let is_unknown = |name: &&String| RuleSet::named(name.trim()).is_none();
        if let Some(name) = self.select.iter().find(is_unknown) {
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

        if self.preview {
            settings.preview = Sourced::flag(true, "--preview");
        }
        if !self.select.is_empty() {
            let named = |name: &String| Sourced::flag(name.trim().to_owned(), "--select");
            settings.select = Some(self.select.iter().map(named).collect());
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

/// Converts the values of `--profile` for [`Overrides::profiles`]. An empty value selects the start without a profile.
pub(crate) fn chosen_profiles(values: &[String]) -> Option<Vec<String>> {
    let names = values.iter().map(|name| name.trim()).filter(|name| !name.is_empty());
    (!values.is_empty()).then(|| names.map(str::to_owned).collect())
}
