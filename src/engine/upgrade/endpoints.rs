//! Determines the current and the target release of each file.

use crate::{
    base::version::{Family, Version},
    engine::{
        error::Error,
        notices::Notices,
        request::{
            applied::{ReleaseOrigin, ReleaseSelection},
            release_spec::ReleaseSpec,
            task::Task,
        },
    },
    input::client::ParsedFile,
};
#[cfg(feature = "system")]
use crate::{
    engine::{compare::base_releases::BaseReleases, request::scope::Scope},
    input::document::ClientKind,
};

/// Selects the current and the target release of each file in an upgrade.
pub(super) struct UpgradeEndpoints {
    /// The target release for all files, if one was specified.
    to: Option<Version>,
    /// The releases in use at the base commit, if `--from-base` was passed.
    #[cfg(feature = "system")]
    before: Option<BaseReleases>,
}

impl UpgradeEndpoints {
    /// Parses the target release, if one was specified.
    pub(super) fn for_target(release: Option<&str>, notices: &mut dyn Notices) -> Result<Self, Error> {
        release.map(ReleaseSpec::expect_known).transpose()?;
        let to = release.map(ReleaseSpec::parse).transpose()?;
        for note in to.iter().flat_map(|to| &to.notes) {
            notices.note(note);
        }

        Ok(Self {
            to: to.and_then(|to| to.set.newest()),
            #[cfg(feature = "system")]
            before: None,
        })
    }

    /// Uses the releases at the base commit of `revision`, if specified, as the starting releases.
    #[cfg(feature = "system")]
    pub(super) fn with_base_revision(self, revision: Option<&str>, scope: &Scope) -> Result<Self, Error> {
        let before = revision.map(|revision| BaseReleases::of(revision, scope)).transpose()?;
        Ok(Self { before, ..self })
    }

    /// Returns a file's current release, which the file itself may declare, and its target release.
    pub(super) fn for_file(&self, task: &Task, parsed: &ParsedFile) -> Result<[Version; 2], Error> {
        let file = &task.input.shown;
        #[cfg(feature = "system")]
        if let Some(before) = &self.before {
            if parsed.non_java_clients().next().is_some() {
                let because = "--from-base only reads the history of JVM build files".into();
                return Err(Error::UnclearReleaseInUse { file: file.clone(), because });
            }
            let [then, now] = before.old_and_new_releases(task, parsed)?;
            // The oldest release would stand for all services, and so hide the change of another.
            if then.releases != now.releases && has_mixed_releases(task, parsed) {
                let because = "its services have different releases; pass --from and --to".into();
                return Err(Error::UnclearReleaseInUse { file: file.clone(), because });
            }
            return Ok([
                release_in_use(&then, file)?,
                self.to.map_or_else(|| release_in_use(&now, file), Ok)?,
            ]);
        }

        let mut read_as = task.applied.releases_to_compare(parsed);
        let family = self.to.map_or(read_as.releases.family(), Version::family);
        read_as.releases = read_as.releases.of_family(family);
        Ok([release_in_use(&read_as, file)?, self.to.unwrap_or(Version::newest_of(family))])
    }

    /// Returns the current release of each client of a file whose oldest release is `of_file`.
    #[cfg_attr(not(feature = "system"), expect(clippy::unused_self, reason = "only git gives a base"))]
    pub(super) fn of_clients(&self, task: &Task, parsed: &ParsedFile, of_file: Version) -> Vec<Version> {
        #[cfg(feature = "system")]
        if self.before.is_some() {
            return vec![of_file; parsed.clients().len()];
        }
        let own = |client| {
            let mut read_as = task.applied.releases_to_compare_for(std::slice::from_ref(client));
            read_as.releases = read_as.releases.of_family(of_file.family());
            release_in_use(&read_as, &task.input.shown).unwrap_or(of_file)
        };
        parsed.clients().iter().map(own).collect()
    }

    /// Returns the target release's client family if the file does not use that family, and `None` otherwise.
    pub(super) fn missing_family(&self, task: &Task, file: &ParsedFile) -> Option<Family> {
        self.to
            .map(Version::family)
            .filter(|family| task.applied.releases_for_file(file).releases.of_family(*family).is_empty())
    }
}

#[cfg(feature = "system")]
fn has_mixed_releases(task: &Task, file: &ParsedFile) -> bool {
    let clients = file.clients().iter().filter(|client| client.client_kind() != Some(ClientKind::Broker));
    let releases: Vec<_> = clients.map(|client| task.applied.releases_for(client).releases).collect();
    releases.iter().any(|other| *other != releases[0])
}

/// Returns the release in use. If there are several, picks the oldest, which has the longest upgrade path.
fn release_in_use(read_as: &ReleaseSelection, file: &str) -> Result<Version, Error> {
    let unknown = || Error::NoReleaseInUse(file.to_owned());
    match read_as.from {
        ReleaseOrigin::Nobody => Err(unknown()),
        // Other commands fall back to the newest release, but here that would report that nothing changes.
        ReleaseOrigin::Unclear | ReleaseOrigin::TooOld => {
            let because = read_as.because.trim_start_matches("the newest known release, since ");
            Err(Error::UnclearReleaseInUse { file: file.to_owned(), because: because.to_owned() })
        }
        _ => read_as.releases.iter().next().ok_or_else(unknown),
    }
}
