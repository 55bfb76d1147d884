//! Decides which releases of the Java client a file is checked on, and how certain they are.

use std::{
    path::Path,
    sync::{Arc, PoisonError},
};

use super::{
    applied::{DecidedRelease, ReleaseOrigin, cite_client},
    lookup::Lookup,
    patches::Patches,
    release_clues::ReleaseClues,
    release_spec::ReleaseSpec,
};
use crate::{
    analysis::rule::ReleaseCertainty,
    base::{
        source::{normalize_path, slash_path},
        text::and_more,
        version::{Family, Version, VersionSet},
    },
    engine::{error::Error, notices::Notices},
    model::effective::Era,
    workspace::{
        build_files::{DeclaredRelease, Detected},
        git::{display_path_in, repository_root_in},
        project::{Project, ProjectError, SettingSource, Settings, Sourced},
    },
};

impl DecidedRelease {
    fn new(spec: ReleaseSpec, from: ReleaseOrigin, certainty: ReleaseCertainty) -> Self {
        Self { spec, from, certainty, is_newer: false, is_build_invalid: false }
    }

    fn assumed(spec: ReleaseSpec, from: ReleaseOrigin) -> Self {
        let certainty = ReleaseCertainty { in_doubt: spec.set, ..ReleaseCertainty::default() };
        Self::new(spec, from, certainty)
    }
}

impl Lookup {
    /// Decides the releases for the clients of `file`. The first of these that names one decides:
    ///
    /// 1. `--client`, an override or a pipeline.
    /// 2. `client-from` or else `client`, together with any other release that the file's own build is known to use.
    /// 3. The file's own build.
    /// 4. For a file in a submodule, `client` of the repository around it.
    /// 5. The newest release, as an assumption.
    pub(crate) fn decide_release(
        &self,
        settings: &Settings,
        project: &Project,
        file: &Path,
        clues: &ReleaseClues,
        notices: &mut dyn Notices,
    ) -> Result<DecidedRelease, Error> {
        let own_build = || {
            let build = self.own_build(file, project)?;
            (!clues.runs_outside_application || build.is_from_image()).then_some(build)
        };

        let mut release = if let Some(mut named) = self.named_release(&settings.client, notices)? {
            named.certainty.is_exact = settings.is_client_exact;
            if !settings.is_client_exact
                && !clues.has_only_brokers
                && let Some(build) = own_build()
            {
                self.add_other_releases(&build, &mut named);
            }
            named
        } else if let Some(build) = own_build() {
            self.improve_guess(self.release_of_build(&build), project, clues)
        } else if let Some(client) = self.release_of_superproject(project)
            && let Some(named) = self.named_release(&client, notices)?
        {
            named
        } else {
            let newest = DecidedRelease::assumed(ReleaseSpec::newest_known(), ReleaseOrigin::Nobody);
            self.improve_guess(newest, project, clues)
        };

        if clues.is_logged {
            release.from = ReleaseOrigin::File;
            release.certainty = ReleaseCertainty::default();
        }
        Ok(release)
    }

    /// Returns `client` of the repository in which the run started, if `project` is in one of its submodules.
    fn release_of_superproject(&self, project: &Project) -> Option<Sourced<String>> {
        let own_root = repository_root_in(&*self.file_system, &self.here);
        let above = project.top.parent().filter(|above| above.starts_with(own_root))?;
        // Any other nested repository is a project of its own.
        let modules = self.file_system.read(&own_root.join(".gitmodules")).ok()?;
        let path = slash_path(project.top.strip_prefix(own_root).ok()?);
        let names_path = |line: &str| {
            line.split_once('=').is_some_and(|(key, value)| key.trim() == "path" && value.trim() == path)
        };
        if !String::from_utf8_lossy(&modules).lines().any(names_path) {
            return None;
        }
        Some(self.project(above).ok()?.general_settings().client)
    }

    /// Detects the release from the build files that enclose `file`.
    pub(crate) fn own_build(&self, file: &Path, project: &Project) -> Option<Arc<Detected>> {
        if self.isolated {
            return None;
        }
        let file = normalize_path(self.here.join(file));
        let mut detector = self.detector.lock().unwrap_or_else(PoisonError::into_inner);
        detector.detect(file.parent().unwrap_or(&self.here), &project.top)
    }

    /// Lists the releases of the builds below `root`, as in `3.0.0 (app/pom.xml:7)`.
    pub(crate) fn describe_builds_below(&self, root: &Path) -> Option<String> {
        const MAX_LISTED: usize = 4;
        if self.isolated {
            return None;
        }
        let mut builds = self.detector.lock().unwrap_or_else(PoisonError::into_inner).builds_below(root);
        // A shortened list must keep the releases that ignore the default.
        builds.sort_by_key(|(releases, _)| Era::DefaultNotApplied.among(*releases).is_empty());

        let listed = builds.iter().take(MAX_LISTED).map(|(releases, line)| {
            format!(
                "{releases} ({}:{})",
                display_path_in(&*self.file_system, &line.path, &self.here),
                line.line
            )
        });
        let listed = listed.collect::<Vec<_>>().join(", ");
        (!builds.is_empty()).then(|| listed + &and_more(builds.len().saturating_sub(MAX_LISTED)))
    }

    /// Returns the releases of the Java client that a flag or `ackward.toml` names, if any.
    fn named_release(
        &self,
        client: &Sourced<String>,
        notices: &mut dyn Notices,
    ) -> Result<Option<DecidedRelease>, Error> {
        if client.value.trim() == "auto" {
            return Ok(None);
        }
        let spec = ReleaseSpec::parse(&client.value).map_err(|error| match &client.by {
            SettingSource::Line(..) => {
                ProjectError { place: client.by.to_string(), message: error.to_string() }.into()
            }
            _ => error,
        })?;

        let is_known = ReleaseSpec::expect_known(&client.value).is_ok();
        for note in &spec.notes {
            self.notify_once(
                note,
                |note| {
                    if is_known { notices.note(note) } else { notices.closing_note(note) }
                },
            );
        }

        let set = spec.set.of_family(Family::Java);
        if set.is_empty() {
            return Ok(None);
        }
        let because = cite_client(client);
        let because = if is_known { because } else { format!("{because}: {}", spec.notes.join("; ")) };

        // A partial version, such as 3.0, or a vendor's version stands for a range, as it does in a build file.
        let patches =
            spec.partial.iter().map(|patches| patches.others).fold(VersionSet::NONE, VersionSet::union);
        let in_doubt = Era::DefaultNotApplied.among(patches);

        let certainty = ReleaseCertainty { named: set, in_doubt, ..ReleaseCertainty::default() };
        let set = set.union(in_doubt);
        let unchecked = |patches: &Patches| Patches { others: patches.others.difference(set), ..*patches };
        let partial = spec.partial.iter().map(unchecked).collect();
        Ok(Some(DecidedRelease {
            is_newer: ReleaseSpec::is_newer_than_tables(&client.value, Family::Java),
            ..DecidedRelease::new(
                ReleaseSpec { set, because, partial, ..spec },
                ReleaseOrigin::Settings,
                certainty,
            )
        }))
    }

    /// Adds the releases that `build` is known to use instead of the named ones, because `client` may be outdated.
    fn add_other_releases(&self, build: &Detected, release: &mut DecidedRelease) {
        let Some(others) = build.known_beyond(release.certainty.named) else { return };
        let added = others.possible_releases();
        release.spec.set = release.spec.set.union(added);
        release.spec.because = format!("{}; {}", release.spec.because, self.cite(&others));
        release.certainty.added_by_build = added;
        release.certainty.in_doubt =
            release.certainty.in_doubt.difference(added).union(in_doubt_within(&others));
    }

    fn release_of_build(&self, build: &Detected) -> DecidedRelease {
        let spec = ReleaseSpec::from_build(build, self.cite(build));
        let from = match build.says {
            DeclaredRelease::Releases(_) => ReleaseOrigin::BuildFiles,
            DeclaredRelease::TooOld => ReleaseOrigin::TooOld,
            DeclaredRelease::Unclear => ReleaseOrigin::Unclear,
        };

        let in_doubt = if build.names_release() { in_doubt_within(build) } else { spec.set };
        let is_unclear = from == ReleaseOrigin::Unclear;
        DecidedRelease {
            is_newer: is_unclear && build.is_newer_than_tables(),
            is_build_invalid: is_unclear && build.lines.iter().any(|line| line.is_invalid),
            ..DecidedRelease::new(spec, from, ReleaseCertainty { in_doubt, ..ReleaseCertainty::default() })
        }
    }

    /// Replaces an assumed release with one that the file's contents suggest.
    fn improve_guess(
        &self,
        mut release: DecidedRelease,
        project: &Project,
        clues: &ReleaseClues,
    ) -> DecidedRelease {
        if !matches!(release.from, ReleaseOrigin::Nobody | ReleaseOrigin::Unclear) {
            return release;
        }

        if let Some(implied) = clues.implied
            && release.spec.set.contains(Version::NEWEST)
        {
            let because = "a guess from the name of Flink's connector class".into();
            let spec = ReleaseSpec::of(VersionSet::one(implied), because);
            release = DecidedRelease {
                is_build_invalid: release.is_build_invalid,
                ..DecidedRelease::assumed(spec, ReleaseOrigin::Unclear)
            };
        }

        // A container must not be checked with newer defaults than its code has.
        let builds = clues.deployed_modules.iter().map(|module| self.own_build(&module.join("src"), project));
        let builds: Vec<_> = builds.collect::<Option<_>>().unwrap_or_default();
        let guesses = builds.iter().map(|build| self.release_of_build(build));
        match guesses.min_by_key(|guess| guess.spec.set.newest()) {
            Some(oldest) if oldest.spec.set.newest() <= release.spec.set.newest() => {
                DecidedRelease { from: ReleaseOrigin::Unclear, ..oldest }
            }
            _ => release,
        }
    }

    fn cite(&self, build: &Detected) -> String {
        build.cite_lines(&*self.file_system, &self.here)
    }
}

/// Returns the releases that a build allows only as part of a range, and on which idempotence differs.
fn in_doubt_within(build: &Detected) -> VersionSet {
    let (exact, ranges): (Vec<_>, Vec<_>) =
        build.releases_by_line().partition(|releases| releases.len() == 1);
    let in_doubt =
        ranges.into_iter().map(ReleaseCertainty::in_doubt_within).fold(VersionSet::NONE, VersionSet::union);
    exact.into_iter().fold(in_doubt, VersionSet::difference)
}
