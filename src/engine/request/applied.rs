//! The settings that apply to a file, and the releases that its clients are checked against.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{patches::Patches, release_spec::ReleaseSpec};
use crate::{
    analysis::{finding::Severity, rule::ReleaseCertainty},
    base::{
        text::and_more,
        version::{Family, VersionSet},
    },
    input::{
        client::{Client, ClientLibrary, LayeredClient, ParsedFile, ReleaseSource},
        document::{ClientKind, RequestedReleases},
    },
    kafka::Role,
    workspace::project::{Project, Selection, SettingSource, Settings, Sourced},
};

/// The facts from a file's build that change how the rules treat the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct BuildFacts {
    /// Whether the build or the settings name a newer release of kafka-clients than the rules know.
    pub(crate) is_release_newer: bool,
    /// Whether the release is assumed because a build file cannot be parsed.
    pub(crate) is_invalid: bool,
    /// Whether a Gradle `Test` task runs the file's source set.
    pub(crate) is_run_by_test_task: bool,
    /// Whether the file's directory is named like tests, but is an environment.
    pub(crate) is_in_test_environment: bool,
    /// Whether the file's module uses Kafka Streams. It is looked up only if a finding may depend on it.
    pub(crate) uses_streams: bool,
    /// For a declared client, its own file in the deepest module. The build of that module gives the release.
    pub(crate) file_in_module: Option<PathBuf>,
}

/// The resolved ackward settings for a file.
///
/// They combine the command line, `ackward.toml` and the build files, and are shared between files with the
/// same settings. A client may declare another release than its file; `releases_for` accounts for that.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct FileSettings {
    /// The Java client releases to check the file against.
    pub releases: VersionSet,
    /// The patch releases left unchecked by a partial version such as `3.0`.
    pub partial: Vec<Patches>,
    /// An explanation of why these releases were chosen.
    pub client_because: Arc<str>,
    /// The source of the release selection.
    pub client_from: ReleaseOrigin,
    pub(crate) certainty: ReleaseCertainty,
    pub(crate) library: FileLibrary,
    pub(crate) build: BuildFacts,
    /// The explicitly configured role of the file, and where it was set.
    pub role: Option<(Role, String)>,
    /// Whether the file is its client's complete configuration.
    pub complete: bool,
    /// The minimum severity that fails the run, or `None` to never fail.
    pub fail_on: Option<Severity>,
    /// The enabled rules and their severities.
    pub selection: Selection,
    /// The merged project settings, each with its source.
    pub settings: Settings,
    /// The project that contains the file.
    pub project: Arc<Project>,
}

/// The releases for the clients of a file. Those of a client that declares its own follow from `certainty`.
pub(crate) struct DecidedRelease {
    pub(crate) spec: ReleaseSpec,
    pub(crate) from: ReleaseOrigin,
    pub(crate) certainty: ReleaseCertainty,
    /// Whether the build or the settings name a newer release than the rules know.
    pub(crate) is_newer: bool,
    /// Whether the release is assumed because a build file cannot be parsed.
    pub(crate) is_build_invalid: bool,
}

/// The client library of a properties file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FileLibrary {
    /// The file's name and keys, and the project's dependencies, decide.
    ByContents,
    /// A JVM module holds the file, so a key of librdkafka is a mistake.
    Java,
    /// Only `client` says that a key of librdkafka is a mistake.
    ProbablyJava,
    /// One key suggests librdkafka, and the project names no library or several.
    Undecided,
}

impl FileLibrary {
    /// Whether the project makes the file the Java client's, despite its keys.
    pub(crate) const fn is_java(self) -> bool {
        matches!(self, Self::Java | Self::ProbablyJava)
    }
}

/// The releases that a file is checked against, and how they were chosen.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ReleaseSelection {
    /// The selected releases.
    pub releases: VersionSet,
    /// An explanation of why these releases were chosen.
    pub because: Arc<str>,
    /// The source of the selection.
    pub from: ReleaseOrigin,
}

impl ReleaseSelection {
    fn for_non_java_client(client: &LayeredClient) -> Option<Self> {
        let from = if client.library == ClientLibrary::LibrdkafkaOrJava {
            ReleaseOrigin::File
        } else {
            match client.release_source {
                ReleaseSource::Requested => ReleaseOrigin::Settings,
                ReleaseSource::Pinned | ReleaseSource::Allowed => ReleaseOrigin::BuildFiles,
                ReleaseSource::Newer => ReleaseOrigin::Unclear,
                ReleaseSource::Newest => ReleaseOrigin::Nobody,
            }
        };
        let release = client.metadata.release.as_ref()?;
        Some(Self { releases: release.releases, because: release.because.as_str().into(), from })
    }

    fn union(self, other: &Self) -> Self {
        let is_repeat = self.because.contains(&*other.because);
        Self {
            releases: self.releases.union(other.releases),
            because: if is_repeat {
                self.because
            } else {
                format!("{}; {}", self.because, other.because).into()
            },
            from: if self.from == other.from { self.from } else { ReleaseOrigin::File },
        }
    }
}

/// The source of the releases that a file is checked against.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[non_exhaustive]
pub enum ReleaseOrigin {
    /// A flag or the project's configuration.
    Settings,
    /// The checked file itself declares the release.
    File,
    /// The release was detected in build files.
    BuildFiles,
    /// Build files specify the release, but it could not be determined.
    Unclear,
    /// Build files specify a release older than all known ones, so no rule applies.
    TooOld,
    /// No release was specified or detected.
    Nobody,
}

/// The reason why a file's release was guessed, for the closing line of a check.
#[cfg(feature = "system")]
pub(crate) struct ReleaseProblem {
    /// The file and the reason.
    pub(crate) description: String,
    /// Whether the description mentions `--client`, so that the line need not suggest that flag again.
    pub(crate) names_flag: bool,
    /// The notes about the requested release that the description repeats.
    pub(crate) notes: Vec<String>,
}

/// The maximum number of release declarations to cite for one file.
const MAX_CITED_DECLARATIONS: usize = 3;

impl FileSettings {
    /// Returns the releases to use if the file does not declare its own.
    #[must_use]
    pub fn default_releases(&self) -> ReleaseSelection {
        ReleaseSelection {
            releases: self.releases,
            because: Arc::clone(&self.client_because),
            from: self.client_from,
        }
    }

    /// Returns the releases of a client. Those that its file declares count unless a flag, an override or a pipeline
    /// chose others.
    #[must_use]
    pub fn releases_for(&self, client: &Client) -> ReleaseSelection {
        self.releases_for_all(std::slice::from_ref(client))
    }

    /// Returns the releases of all clients of a file together.
    #[must_use]
    pub fn releases_for_file(&self, file: &ParsedFile) -> ReleaseSelection {
        self.releases_for_all(file.clients())
    }

    /// Returns the releases of a file for a note on their source. That cites a service's file as it does a build file.
    #[cfg(feature = "system")]
    pub(crate) fn releases_to_note(&self, file: &ParsedFile) -> ReleaseSelection {
        let mut selection = self.releases_for_file(file);
        if self.settings.replaced_client.is_some() && selection.from == ReleaseOrigin::Settings {
            selection.from = ReleaseOrigin::BuildFiles;
        }
        selection
    }

    fn releases_for_all(&self, clients: &[Client]) -> ReleaseSelection {
        let has_java = clients.iter().any(|client| client.family() == Family::Java);
        let others =
            clients.iter().filter_map(Client::non_java).filter_map(ReleaseSelection::for_non_java_client);
        let selections = has_java.then(|| self.java_releases_in(clients)).into_iter().chain(others);
        selections.reduce(|union, next| union.union(&next)).unwrap_or_else(|| self.java_releases_in(clients))
    }

    /// Returns the releases at which a comparison of releases can start. It reads a partial version as its newest patch, so
    /// those that are checked only because they may be meant are left out.
    pub(crate) fn releases_to_compare(&self, file: &ParsedFile) -> ReleaseSelection {
        self.releases_to_compare_for(file.clients())
    }

    /// Like [`Self::releases_to_compare`], for some of a file's clients.
    pub(crate) fn releases_to_compare_for(&self, clients: &[Client]) -> ReleaseSelection {
        let mut selection = self.releases_for_all(clients);
        let ReleaseCertainty { named, in_doubt, added_by_build, .. } = self.certainty;
        if selection.releases.overlaps(named) {
            selection.releases = selection.releases.difference(in_doubt.difference(added_by_build));
        }
        selection
    }

    /// Returns the releases of a file whose clients run in `host`, as connectors do in a worker.
    pub(crate) fn with_inherited(&self, host: &ReleaseSelection) -> ReleaseSelection {
        let own = self.default_releases();
        if self.certainty.named.is_empty() {
            host.clone()
        } else if host.from == ReleaseOrigin::File && !host.releases.difference(own.releases).is_empty() {
            ReleaseSelection { from: ReleaseOrigin::Settings, ..own.union(host) }
        } else {
            own
        }
    }

    /// Returns the releases of any family that a flag or `ackward.toml` specifies.
    pub(crate) fn requested_releases(&self) -> VersionSet {
        let requested = ReleaseSpec::parse(&self.settings.client.value).ok();
        requested.filter(|spec| !spec.assumed).map_or(VersionSet::NONE, |spec| spec.set)
    }

    /// Describes the value of `client`.
    pub(crate) fn request(&self) -> RequestedReleases {
        let spec = &self.settings.client;
        let releases = self.requested_releases();
        let is_flag = matches!(spec.by, SettingSource::Flag(_));
        let newer =
            releases.families().filter(|family| ReleaseSpec::is_newer_than_tables(&spec.value, *family));
        RequestedReleases { releases, because: cite_client(spec), is_flag, newer: newer.collect() }
    }

    /// Returns the role that a pipeline gives the file.
    pub(crate) fn role_in_pipeline(&self) -> Option<Role> {
        if self.settings.has_role_from_pipeline() { self.settings.role.value } else { None }
    }

    /// Returns the file whose build gives the release to the clients of `file`.
    pub(crate) fn built_file<'a>(&'a self, file: &'a Path) -> &'a Path {
        self.build.file_in_module.as_deref().unwrap_or(file)
    }

    /// Lets the file's content decide its role.
    pub(crate) fn remove_role(&mut self) {
        self.role = None;
        self.settings.role = Settings::default().role;
    }

    pub(crate) fn set_release(&mut self, release: DecidedRelease) {
        self.releases = release.spec.set;
        self.partial = release.spec.partial;
        self.client_because = release.spec.because.into();
        self.client_from = release.from;
        self.certainty = release.certainty;
        self.build.is_release_newer = release.is_newer;
        self.build.is_invalid = release.is_build_invalid;
    }

    /// Whether the release of this part of a file is a guess. Always false for a broker, which has no client
    /// release.
    pub(crate) fn is_release_guessed(&self, part: &Client) -> bool {
        let is_guess = |client: &LayeredClient| {
            client.release_source.is_assumed() || client.library == ClientLibrary::LibrdkafkaOrJava
        };
        part.client_kind() != Some(ClientKind::Broker)
            && (part.non_java().is_some_and(is_guess)
                || self.is_release_newer(part)
                || matches!(self.releases_for(part).from, ReleaseOrigin::Nobody | ReleaseOrigin::Unclear))
    }

    /// Whether the release of this part of a file is newer than all known releases.
    pub(crate) fn is_release_newer(&self, part: &Client) -> bool {
        match part.non_java() {
            Some(client) => client.release_source == ReleaseSource::Newer,
            None if part.has_listed_release() => {
                part.listed_releases().is_some_and(|listed| listed.newer.contains(&Family::Java))
            }
            None => {
                self.build.is_release_newer
                    && matches!(
                        self.releases_for(part).from,
                        ReleaseOrigin::Settings | ReleaseOrigin::Unclear
                    )
            }
        }
    }

    /// Returns the reason for a guessed release, if users need it even without `-v`: the build file is invalid, the
    /// release is newer than all known ones, or checks are skipped because the library is unclear.
    #[cfg(feature = "system")]
    pub(crate) fn release_problem(&self, file: &ParsedFile) -> Option<ReleaseProblem> {
        let is_library_unclear = |part: &Client| {
            part.non_java().is_some_and(|client| client.library == ClientLibrary::LibrdkafkaOrJava)
        };
        let mut guessed = file.clients().iter().filter(|part| self.is_release_guessed(part));
        let part = guessed
            .find(|part| self.build.is_invalid || self.is_release_newer(part) || is_library_unclear(part))?;

        let releases = self.releases_for(part);
        let requested = (releases.from == ReleaseOrigin::Settings).then_some(&self.settings.client);
        Some(ReleaseProblem {
            description: format!("{}: {}", file.source().name(), releases.because),
            names_flag: is_library_unclear(part)
                || requested.is_some_and(|spec| matches!(spec.by, SettingSource::Flag(_))),
            notes: requested
                .and_then(|spec| ReleaseSpec::parse(&spec.value).ok())
                .map_or_default(|spec| spec.notes),
        })
    }

    /// Returns the guessed releases of a file's clients, if any.
    pub(crate) fn guessed_releases(&self, file: &ParsedFile) -> Option<ReleaseSelection> {
        let guessed = file
            .clients()
            .iter()
            .filter(|part| self.is_release_guessed(part))
            .map(|part| self.releases_for(part));
        guessed.reduce(|union, next| union.union(&next))
    }

    /// Returns the releases of all clients of a file, each of which may declare its own, and cites those declarations.
    fn java_releases_in(&self, parts: &[Client]) -> ReleaseSelection {
        let fallback = self.default_releases();
        if self.certainty.is_exact || self.client_from == ReleaseOrigin::TooOld {
            return fallback;
        }

        let named = self.certainty.named;
        let uses_named = |part: &Client| !named.is_empty() && !part.has_listed_release();
        let mut all = VersionSet::NONE;
        let mut because = BTreeSet::new();
        let mut uses_fallback = false;
        for part in parts {
            if part.client_kind() == Some(ClientKind::Broker) {
                continue;
            }
            let releases = self.certainty.releases_of(part, self.releases);
            match part.release() {
                None => uses_fallback = true,
                // A declaration that adds no Java release to `client` is not worth citing.
                Some(_) if uses_named(part) && (part.family() != Family::Java || releases == named) => {
                    all = all.union(named);
                }
                Some(declared) => {
                    all = all.union(releases);
                    because.insert(declared.because.as_str());
                }
            }
        }
        if all.is_empty() || (because.is_empty() && (uses_fallback || all == fallback.releases)) {
            return fallback;
        }

        let others = and_more(because.len().saturating_sub(MAX_CITED_DECLARATIONS));
        let lines: Vec<&str> = because.into_iter().take(MAX_CITED_DECLARATIONS).collect();
        let mut reasons: Vec<String> =
            (!lines.is_empty()).then(|| lines.join(", ") + &others).into_iter().collect();
        if uses_fallback {
            all = all.union(fallback.releases);
            reasons.push(format!("for the rest {}", fallback.because));
        } else if parts.iter().any(uses_named) {
            reasons.insert(0, self.settings.client.by.to_string());
        }
        let from = if named.is_empty() { ReleaseOrigin::File } else { ReleaseOrigin::Settings };
        ReleaseSelection { releases: all, because: reasons.join("; ").into(), from }
    }
}

/// Names the flag with its value, or the line, that sets `client`.
pub(super) fn cite_client(client: &Sourced<String>) -> String {
    match &client.by {
        SettingSource::Flag(flag) => format!("{flag} {}", client.value.trim()),
        by => by.to_string(),
    }
}

/// Whether a file counts as complete when requirements are checked.
///
/// The `--complete` flag is always enough. If `complete` comes from a nested `ackward.toml`, the enclosing project
/// whose requirements the file inherits must set it too.
pub(crate) fn is_complete_for_requirements(settings: &Settings, project: &Project, path: &Path) -> bool {
    settings.complete.value
        && (matches!(settings.complete.by, SettingSource::Flag(_))
            || project.requiring_ancestor(path).is_none_or(|outer| outer.settings(path).complete.value))
}
