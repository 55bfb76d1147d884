//! The line-independent identity of a finding: its file, rule, role, keys and values.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    fmt,
    path::{Path, PathBuf},
    sync::Arc,
};

use serde::{Deserialize, Serialize};

use crate::{
    analysis::{
        finding::{AffectedClients, Finding, short_digest},
        report::{CheckedClients, Report, ReportedFile, SecretsCache, keys::Values},
    },
    base::{
        source::{Source, normalize_path, relative_path},
        vfs::{Disk, FileSystem},
    },
    input::client::{Client, DeclaredInstance},
    kafka::{HIDDEN, is_public_setting, redacted},
};

/// The identity of a finding in a baseline. It has no line number, so it survives unrelated edits.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Known {
    /// The path of the file, relative to the baseline's directory and with `/` separators.
    pub(super) path: String,
    /// The rule id.
    pub(super) rule: String,
    /// The role of the affected client.
    pub(super) role: String,
    /// The finding's keys and their values, with null for a key that is not set. Only a short digest of a
    /// secret is stored.
    pub(super) keys: BTreeMap<String, Option<String>>,
    #[serde(flatten)]
    pub(in crate::analysis::report) reach: AffectedClients,
}

impl Known {
    /// Replaces the entry's path if `path` is `Some`.
    #[must_use]
    pub(in crate::analysis::report) fn with_path(mut self, path: Option<String>) -> Self {
        if let Some(path) = path {
            self.path = path;
        }
        self
    }

    /// Returns the entry with only some of its declared clients, unless none remains.
    pub(super) fn limited_to(&self, is_kept: impl Fn(&DeclaredInstance) -> bool) -> Option<Self> {
        Some(Self { reach: self.reach.limited_to(is_kept)?, ..self.clone() })
    }

    /// Whether the entry has a value for a key that `file` does not set.
    pub(super) fn has_key_missing_from(&self, file: &Client) -> bool {
        self.keys.iter().any(|(key, value)| value.is_some() && file.last_by_raw_key(key).is_none())
    }

    /// Returns the path of the file, relative to the baseline's directory.
    pub fn path(&self) -> &str {
        &self.path
    }
}

/// Formats an entry as `a/producer.properties: idempotence-silently-off (acks)`.
impl fmt::Display for Known {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.path, self.rule)?;
        let keys: Vec<&str> = self.keys.keys().map(String::as_str).collect();
        if keys.is_empty() { Ok(()) } else { write!(f, " ({})", keys.join(", ")) }
    }
}

/// The directory that a baseline's paths are relative to. Converts report paths, which are relative to the
/// working directory.
#[derive(Clone, Debug)]
pub struct BaselineRoot {
    working_dir: PathBuf,
    directory: PathBuf,
    file_system: Arc<dyn FileSystem>,
    /// The absolute paths of the files and directories that are not checked out, and so are missing but not deleted.
    not_checked_out: HashSet<PathBuf>,
    /// The names of the files whose release is assumed, because a build file cannot be parsed or is not checked out.
    with_unread_build: HashSet<String>,
}

impl BaselineRoot {
    /// Creates the root for the baseline at `file`, for a run in `working_dir`.
    pub fn of(file: &Path, working_dir: &Path) -> Self {
        Self::in_file_system(Arc::new(Disk), file, working_dir)
    }

    pub(crate) fn in_file_system(file_system: Arc<dyn FileSystem>, file: &Path, working_dir: &Path) -> Self {
        let mut directory = normalize_path(working_dir.join(file));
        directory.pop();
        Self {
            working_dir: normalize_path(working_dir),
            directory,
            file_system,
            not_checked_out: HashSet::new(),
            with_unread_build: HashSet::new(),
        }
    }

    #[cfg(feature = "system")]
    pub(crate) fn with_paths_not_checked_out(self, not_checked_out: HashSet<PathBuf>) -> Self {
        Self { not_checked_out, ..self }
    }

    #[cfg(feature = "system")]
    pub(crate) fn with_unread_builds(self, with_unread_build: HashSet<String>) -> Self {
        Self { with_unread_build, ..self }
    }

    /// Returns the path of a file relative to the baseline's directory.
    pub(crate) fn relative_path(&self, name: &str) -> String {
        relative_path(&normalize_path(self.working_dir.join(name)), &self.directory)
    }

    /// Returns the absolute path for the path of an entry.
    pub(crate) fn absolute_path(&self, path: &str) -> PathBuf {
        normalize_path(self.directory.join(path))
    }

    /// Returns a function that gives the part of an entry that the report did not check: all of it, some of its
    /// declared clients, or nothing. An entry of a deleted file counts as checked.
    pub(super) fn unchecked_part(&self, report: &Report) -> impl Fn(&Known) -> Option<Known> {
        let reported = self.reported_paths(report);
        let undecided: BTreeSet<_> =
            self.undecided_files(report).into_iter().map(|name| self.relative_path(name)).collect();
        let partly_checked: BTreeMap<_, _> =
            report.partly_checked.iter().map(|(name, clients)| (self.relative_path(name), clients)).collect();
        move |entry| {
            if undecided.contains(&entry.path) {
                return Some(entry.clone());
            }
            let Some(checked) = partly_checked.get(&entry.path) else {
                return (!reported.contains(&entry.path) && self.file_exists(entry)).then(|| entry.clone());
            };
            if let CheckedClients::InProfiles(profiles) = checked {
                return (!entry.reach.is_limited_to(profiles)).then(|| entry.clone());
            }
            // An entry without declared clients covers them all.
            if entry.reach.declared().is_empty() {
                return Some(entry.clone());
            }
            entry.limited_to(|client| !checked.contains(client))
        }
    }

    /// Returns the names of the files whose findings may be hidden, because a file that decides one of their clients could not be
    /// read.
    fn undecided_files<'a>(&self, report: &'a Report) -> HashSet<&'a str> {
        let is_broken = |file: &&ReportedFile| {
            file.parsed.document().has_parse_error()
                || file.parsed.gaps().iter().any(|gap| gap.is_syntax_error)
                || self.with_unread_build.contains(file.source().name())
        };
        let broken: HashSet<_> =
            report.files.iter().filter(is_broken).map(|file| file.source().name()).collect();

        let mut undecided = broken.clone();
        for client in report.files.iter().flat_map(|file| file.parsed.parts()).filter_map(Client::layered) {
            if client.sources().any(|source| broken.contains(source.name())) {
                undecided.extend(client.sources().map(Source::name));
            }
        }
        undecided
    }

    /// Returns the paths of a report's files, relative to the baseline's directory.
    pub(super) fn reported_paths(&self, report: &Report) -> BTreeSet<String> {
        report.files.iter().map(|file| self.relative_path(file.source().name())).collect()
    }

    /// Whether the file that an entry refers to exists, even if it is not checked out.
    pub(super) fn file_exists(&self, entry: &Known) -> bool {
        let file = self.absolute_path(&entry.path);
        self.file_system.kind(&file).is_some()
            || file.ancestors().any(|path| self.not_checked_out.contains(path))
    }
}

/// Converts the findings of a report to baseline entries, in the same order.
pub(in crate::analysis::report) fn baseline_entries(report: &Report, base: &BaselineRoot) -> Vec<Known> {
    let mut secrets = SecretsCache::new(report);
    let mut values = Values::of(report);

    let mut to_entry = |finding: &Finding| {
        let secrets = secrets.file(finding.file);
        let keys = values.by_key(finding, |key, value| {
            let is_public = value.is_empty() || is_public_setting(key, value);
            let stored =
                if is_public { secrets.scrub(&redacted(key, value)).into_owned() } else { HIDDEN.into() };
            if stored == value { stored } else { format!("{stored} {}", short_digest(key, value)) }
        });

        Known {
            path: base.relative_path(report.file(finding.file).source().name()),
            reach: finding.reach.clone(),
            rule: finding.rule.to_owned(),
            role: finding.role().name().to_owned(),
            keys: keys.into_iter().map(|(key, value)| (secrets.scrub(&key).into_owned(), value)).collect(),
        }
    };
    report.findings.iter().map(&mut to_entry).collect()
}
