//! A version in a build file → what it says about the release of kafka-clients.

use std::path::{Path, PathBuf};

use super::{
    libraries::{self, Brought, Library},
    reading::{self, Reading},
};
use crate::{
    base::version::{Version, VersionSet},
    input::assembly::FrameworkVersion,
    input::document::Named,
};

/// What a version is the version of.
#[derive(Clone, Copy, Debug)]
pub enum Kind {
    /// kafka-clients itself.
    Clients,
    /// Another artifact of Kafka, which brings the clients of its own release along.
    Kafka,
    /// An artifact of Kafka under another group. It may also be an unrelated library of the same name.
    Fork,
    /// A framework that brings kafka-clients along, or manages its version.
    Library(&'static Library),
}

impl Kind {
    /// What an artifact tells about kafka-clients.
    pub fn of(group: &str, artifact: &str) -> Option<Self> {
        if group == "org.apache.kafka" && artifact == "kafka-clients" {
            Some(Self::Clients)
        } else if libraries::is_of_kafka(group, artifact) {
            Some(Self::Kafka)
        } else if libraries::may_be_fork(group, artifact) {
            Some(Self::Fork)
        } else {
            Library::of(group, artifact).map(Self::Library)
        }
    }

    /// Whether it is a BOM or a parent that manages the version of kafka-clients.
    pub(super) const fn is_bom(self) -> bool {
        matches!(self, Self::Library(Library { manages: true, .. }))
    }
}

/// What a build file says about the release of kafka-clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Says {
    /// It is one of these.
    Releases(VersionSet),
    /// It is older than the oldest that is known.
    TooOld,
    /// It is named in a way that is not understood.
    Unclear,
}

/// A line of a build file that names the release.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Evidence {
    /// The file.
    pub path: PathBuf,
    /// The line, from 1.
    pub line: usize,
    /// What it says.
    pub says: Says,
    /// How it was read, where the text is no release as it stands; why not, where it could not be.
    pub note: Option<String>,
    /// What stands there: `kafka.version is 3.9.1`.
    how: String,
    /// The version as the build file has it.
    pub(super) version: String,
    /// Whether the build tool may select another release. `note` has the reason.
    pub(super) is_guess: bool,
    /// The framework whose version the line names.
    pub(super) framework: Option<FrameworkVersion>,
    /// The newest possible release, if the exact one is unclear.
    pub(super) upper_bound: Option<Version>,
}

impl Evidence {
    /// What a version says. `property` is the name under which the version stands at that line.
    pub fn new(
        kind: Kind,
        artifact: &str,
        version: &str,
        path: &Path,
        line: usize,
        property: Option<&str>,
    ) -> Self {
        let name = property.unwrap_or(artifact);
        let written = version.to_owned();
        // In Gradle, `!!` follows a strict version and precedes a preferred one.
        let version = version.trim_end_matches("!!").rsplit("!!").next().unwrap_or_default();
        let (reading, note, how) = match kind {
            Kind::Clients | Kind::Kafka => (reading::read(version), None, format!("{name} is {version}")),
            Kind::Fork => (reading::read_fork(version), None, format!("{name} is {version}")),
            Kind::Library(library) => match library.brings(version) {
                Ok(Brought { release, note }) => (
                    reading::read(release),
                    note,
                    format!("{artifact} {version} uses kafka-clients {release}"),
                ),
                Err(why) => (Reading::Unclear(why), None, format!("{name} is {version}")),
            },
        };
        let (says, own) = match reading {
            Reading::Releases(clients, own) => (Says::Releases(clients), own),
            Reading::TooOld => {
                (Says::TooOld, Some(format!("older than {}, the oldest supported release", Version::OLDEST)))
            }
            Reading::Unclear(why) => (Says::Unclear, Some(why)),
        };
        let framework = match (kind, says) {
            (Kind::Library(library), Says::Releases(clients)) => clients.newest().map(|client| {
                let mut parts = version.split(['.', '-']).map(|part| part.parse().unwrap_or(u32::MAX));
                FrameworkVersion {
                    library: library.name,
                    numbers: std::array::from_fn(|_| parts.next().unwrap_or_default()),
                    client,
                }
            }),
            _ => None,
        };
        let upper_bound = match (kind, says) {
            (Kind::Library(library), Says::Unclear) => library.upper_bound(version),
            _ => None,
        };
        Self {
            path: path.into(),
            line,
            says,
            note: note.or(own),
            how,
            version: written,
            is_guess: matches!(kind, Kind::Fork) && says != Says::Unclear,
            framework,
            upper_bound,
        }
    }

    /// An image that has Kafka in it.
    pub fn of_image(named: Named, path: &Path, line: usize) -> Self {
        let Named { releases, because } = named;
        Self {
            path: path.into(),
            line,
            says: Says::Releases(releases),
            note: None,
            how: because,
            version: String::new(),
            is_guess: false,
            framework: None,
            upper_bound: None,
        }
    }

    /// A line that names a release in a way that is not understood: what stands there, and why.
    pub fn unclear(_: Kind, path: &Path, line: usize, how: String, why: &str) -> Self {
        Self {
            path: path.into(),
            line,
            says: Says::Unclear,
            note: Some(why.into()),
            how,
            version: String::new(),
            is_guess: false,
            framework: None,
            upper_bound: None,
        }
    }

    /// The line and what stands there, as it follows the name of the file: `12: kafka.version is 3.9.1`.
    pub fn because(&self) -> String {
        format!("{}: {}", self.line, self.how)
    }

    /// The same release as a guess, if there is a reason to doubt it.
    pub(super) fn doubted(self, reason: Option<impl Into<String>>) -> Self {
        match reason.filter(|_| self.says != Says::Unclear && !self.is_guess) {
            Some(reason) => Self { is_guess: true, note: Some(reason.into()), ..self },
            None => self,
        }
    }

    /// The newest release that the line allows.
    pub(super) fn newest(&self) -> Option<Version> {
        if let Says::Releases(releases) = self.says { releases.newest() } else { None }
    }

    /// The highest version. Confluent's numbers are above Apache's. It is a guess if another one is unclear.
    pub(super) fn highest<'a>(all: impl DoubleEndedIterator<Item = &'a Self> + Clone) -> Option<Self> {
        let order = |one: &&Self| {
            let is_confluent = one.version.ends_with("-ccs") || one.version.ends_with("-ce");
            (one.says != Says::Unclear, is_confluent, one.newest(), one.upper_bound)
        };
        let doubt = all.clone().find_map(|one| match one.says {
            Says::Unclear => Some(format!("but {}", one.how)),
            _ => one.note.clone().filter(|_| one.is_guess),
        });
        Some(all.rev().max_by_key(order)?.clone().doubted(doubt))
    }

    /// Those that win: what is understood before what is not; of several that say the same, the first.
    pub fn strongest(mut all: Vec<Self>) -> Vec<Self> {
        let weight =
            |one: &Self| (one.says == Says::Unclear, one.upper_bound.is_none(), one.says == Says::TooOld);
        let Some(best) = all.iter().map(weight).min() else { return all };
        all.retain(|one| weight(one) == best);
        let mut kept: Vec<Self> = Vec::new();
        for evidence in all {
            if kept.iter().all(|other| (other.says, other.is_guess) != (evidence.says, evidence.is_guess)) {
                kept.push(evidence);
            }
        }
        kept
    }

    /// The first answer that is understood; where none is, the first with an upper bound, or else the first.
    pub fn first_understood(answers: impl Iterator<Item = Vec<Self>>) -> Vec<Self> {
        let is_bounded = |answer: &[Self]| answer.iter().any(|one| one.upper_bound.is_some());
        let mut first = Vec::new();
        for mut answer in answers {
            if first.is_empty() || is_bounded(&answer) && !is_bounded(&first) {
                first.clone_from(&answer);
            }
            answer.retain(|one| one.says != Says::Unclear);
            if !answer.is_empty() {
                return answer;
            }
        }
        first
    }
}
