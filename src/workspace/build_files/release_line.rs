//! Derives the kafka-clients release from a version in a build file, and ranks competing results.

use std::path::{Path, PathBuf};

use super::{
    libraries::{self, BundledClients, Library},
    version_spec::{self, ReleaseMatch},
};
use crate::{
    base::version::{Version, VersionSet},
    input::assembly::FrameworkVersion,
    input::document::DeclaredReleases,
};

/// How an artifact relates to kafka-clients.
#[derive(Clone, Copy, Debug)]
pub enum ArtifactKind {
    /// kafka-clients itself.
    Clients,
    /// Another Kafka artifact, which depends on the same release of kafka-clients.
    Kafka,
    /// A Kafka artifact published under another group. It may also be an unrelated library of the same name.
    Fork,
    /// A framework that depends on kafka-clients, or manages its version.
    Library(&'static Library),
}

impl ArtifactKind {
    /// Classifies an artifact. Returns `None` if it has no known relation to kafka-clients.
    pub fn of(group: &str, artifact: &str) -> Option<Self> {
        if group == "org.apache.kafka" && artifact == "kafka-clients" {
            Some(Self::Clients)
        } else if libraries::is_kafka_artifact(group, artifact) {
            Some(Self::Kafka)
        } else if libraries::may_be_fork(group, artifact) {
            Some(Self::Fork)
        } else {
            Library::of(group, artifact).map(Self::Library)
        }
    }

    /// Whether the artifact is a BOM or parent POM that manages the version of kafka-clients.
    pub(super) const fn is_bom(self) -> bool {
        matches!(self, Self::Library(Library { manages: true, .. }))
    }
}

/// The kafka-clients release that a build file declares.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DeclaredRelease {
    /// The release is one of this set.
    Releases(VersionSet),
    /// The release is older than the oldest supported one.
    TooOld,
    /// The release could not be determined from the declaration.
    Unclear,
}

/// A line of a build file that determines the kafka-clients release.
///
/// The line may declare kafka-clients itself, a framework that depends on it, or an image that contains it.
/// The readers for all build tools produce this type, so their results can be ranked together and the user
/// can be shown why a release was chosen.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReleaseLine {
    /// The path of the build file.
    pub path: PathBuf,
    /// The 1-based line number.
    pub line: usize,
    /// The release that the line declares.
    pub says: DeclaredRelease,
    /// How the version was interpreted if it is not an exact release, or why it could not be interpreted.
    pub note: Option<String>,
    /// A summary of the declaration, such as `kafka.version is 3.9.1`.
    summary: String,
    /// The version as it appears in the build file.
    pub(super) version: String,
    /// Whether the build tool may select another release. `note` has the reason.
    pub(super) is_guess: bool,
    /// The framework whose version the line declares, if any.
    pub(super) framework: Option<FrameworkVersion>,
    /// The newest possible release, if the exact one is unclear.
    pub(super) upper_bound: Option<Version>,
    /// Whether the build file cannot be parsed.
    pub(crate) is_invalid: bool,
}

impl ReleaseLine {
    /// Creates the evidence of a POM that cannot be parsed.
    pub(super) fn invalid_xml(path: &Path, line: usize, cause: &str) -> Self {
        Self {
            is_invalid: true,
            ..Self::unclear(ArtifactKind::Clients, path, line, "invalid XML".into(), cause)
        }
    }

    /// Derives the release from an artifact's version. `property` is the variable that defines the version on
    /// that line, if any.
    pub fn new(
        kind: ArtifactKind,
        artifact: &str,
        version: &str,
        path: &Path,
        line: usize,
        property: Option<&str>,
    ) -> Self {
        let name = property.unwrap_or(artifact);
        let raw_version = version.to_owned();
        // In Gradle, `!!` follows a strict version and precedes a preferred one.
        let version = version.trim_end_matches("!!").rsplit("!!").next().unwrap_or_default();

        let (parsed, note, summary) = match kind {
            ArtifactKind::Clients | ArtifactKind::Kafka => {
                (version_spec::parse(version), None, format!("{name} is {version}"))
            }
            ArtifactKind::Fork => (version_spec::parse_fork(version), None, format!("{name} is {version}")),
            ArtifactKind::Library(library) => match library.clients_release(version) {
                Ok(BundledClients { release, note }) => (
                    version_spec::parse(release),
                    note,
                    format!("{artifact} {version} uses kafka-clients {release}"),
                ),
                Err(reason) => (ReleaseMatch::Unclear(reason), None, format!("{name} is {version}")),
            },
        };

        let is_newer = parsed == ReleaseMatch::Newer;
        let (declared, parse_note) = match parsed {
            ReleaseMatch::Newer => (
                DeclaredRelease::Releases(VersionSet::one(Version::NEWEST)),
                Some(format!("newer than {}, the newest known release", Version::NEWEST)),
            ),
            ReleaseMatch::Releases(clients, parse_note) => (DeclaredRelease::Releases(clients), parse_note),
            ReleaseMatch::TooOld => (
                DeclaredRelease::TooOld,
                Some(format!("older than {}, the oldest supported release", Version::OLDEST)),
            ),
            ReleaseMatch::Unclear(reason) => (DeclaredRelease::Unclear, Some(reason)),
        };

        let framework = match kind {
            ArtifactKind::Library(library) => {
                let client = match declared {
                    DeclaredRelease::Releases(clients) => clients.newest(),
                    _ => library.is_newer(version).then_some(Version::NEWEST),
                };
                let mut parts = version.split(['.', '-']).map(|part| part.parse().unwrap_or(u32::MAX));
                let numbers = std::array::from_fn(|_| parts.next().unwrap_or_default());
                client.map(|client| FrameworkVersion { library: library.name, numbers, client })
            }
            _ => None,
        };

        let upper_bound = match (kind, declared) {
            (ArtifactKind::Library(library), DeclaredRelease::Unclear) => library.upper_bound(version),
            _ => None,
        };

        let is_recognised_fork = matches!(kind, ArtifactKind::Fork) && declared != DeclaredRelease::Unclear;
        Self {
            path: path.into(),
            line,
            says: declared,
            note: note.or(parse_note),
            summary,
            version: raw_version,
            is_guess: is_newer || is_recognised_fork,
            framework,
            upper_bound,
            is_invalid: false,
        }
    }

    /// Creates evidence from a container image that includes Kafka.
    pub fn of_image(declared: DeclaredReleases, path: &Path, line: usize) -> Self {
        let DeclaredReleases { releases, because } = declared;
        Self {
            path: path.into(),
            line,
            says: DeclaredRelease::Releases(releases),
            note: None,
            summary: because,
            version: String::new(),
            is_guess: false,
            framework: None,
            upper_bound: None,
            is_invalid: false,
        }
    }

    /// Creates evidence for a declaration whose release cannot be determined.
    pub fn unclear(_: ArtifactKind, path: &Path, line: usize, summary: String, reason: &str) -> Self {
        Self {
            path: path.into(),
            line,
            says: DeclaredRelease::Unclear,
            note: Some(reason.into()),
            summary,
            version: String::new(),
            is_guess: false,
            framework: None,
            upper_bound: None,
            is_invalid: false,
        }
    }

    /// Formats the line number and declaration, to follow the file name: `12: kafka.version is 3.9.1`.
    pub fn reason(&self) -> String {
        format!("{}: {}", self.line, self.summary)
    }

    /// Marks the release as a guess if `reason` is `Some`, unless it is unclear or already a guess.
    pub(super) fn mark_as_guess(self, reason: Option<impl Into<String>>) -> Self {
        let Some(reason) = reason else { return self };
        if self.says == DeclaredRelease::Unclear || self.is_guess {
            return self;
        }
        Self { is_guess: true, note: Some(reason.into()), ..self }
    }

    /// Returns the known releases that match the version declared in the build file.
    pub(super) const fn releases(&self) -> VersionSet {
        if let DeclaredRelease::Releases(releases) = self.says { releases } else { VersionSet::NONE }
    }

    pub(super) fn newest_release(&self) -> Option<Version> {
        self.releases().newest()
    }

    /// Whether the line declares a release of Kafka that is newer than any known one.
    pub(super) fn is_newer_than_tables(&self) -> bool {
        self.framework.is_none()
            && self.newest_release() == Some(Version::NEWEST)
            && version_spec::parse(&self.version) == ReleaseMatch::Newer
    }

    /// Returns the evidence with the highest version, ranking Confluent's version numbers above Apache's. The
    /// result is a guess if any other version is unclear.
    pub(super) fn highest<'a>(lines: impl DoubleEndedIterator<Item = &'a Self> + Clone) -> Option<Self> {
        let order = |line: &&Self| {
            let is_confluent = line.version.ends_with("-ccs") || line.version.ends_with("-ce");
            (line.says != DeclaredRelease::Unclear, is_confluent, line.newest_release(), line.upper_bound)
        };
        let guess_reason = lines.clone().find_map(|line| {
            if line.says == DeclaredRelease::Unclear {
                Some(format!("but {}", line.summary))
            } else if line.is_guess {
                line.note.clone()
            } else {
                None
            }
        });
        Some(lines.rev().max_by_key(order)?.clone().mark_as_guess(guess_reason))
    }

    /// Keeps only the most informative evidence, preferring recognised releases to unclear ones. If several
    /// lines declare the same release, the first is kept.
    pub fn strongest(mut lines: Vec<Self>) -> Vec<Self> {
        let weight = |line: &Self| {
            (
                line.says == DeclaredRelease::Unclear,
                line.upper_bound.is_none(),
                line.says == DeclaredRelease::TooOld,
            )
        };
        let Some(best) = lines.iter().map(weight).min() else { return lines };
        lines.retain(|line| weight(line) == best);

        let mut unique: Vec<Self> = Vec::new();
        for release_line in lines {
            if unique
                .iter()
                .all(|other| (other.says, other.is_guess) != (release_line.says, release_line.is_guess))
            {
                unique.push(release_line);
            }
        }
        unique
    }

    /// Returns the first result with a recognised release. Falls back to the first with an upper bound, and
    /// then to the first that is not empty.
    pub fn first_understood(results: impl Iterator<Item = Vec<Self>>) -> Vec<Self> {
        let is_bounded = |candidate: &[Self]| candidate.iter().any(|line| line.upper_bound.is_some());
        let mut fallback = Vec::new();
        for mut candidate in results {
            if fallback.is_empty() || (is_bounded(&candidate) && !is_bounded(&fallback)) {
                fallback.clone_from(&candidate);
            }
            candidate.retain(|line| line.says != DeclaredRelease::Unclear);
            if !candidate.is_empty() {
                return candidate;
            }
        }
        fallback
    }
}
