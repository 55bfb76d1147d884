//! Downgrades findings that depend on a guessed release.

use std::{
    cell::LazyCell,
    collections::{HashMap, HashSet},
};

use crate::{
    analysis::{
        finding::{ClientId, Finding, Outcome, Severity},
        rule::{DowngradeReason, FileTarget, Options, check_each_client, definition::PolicyFlag, rule},
    },
    base::{
        source::FileSpan,
        version::{Version, VersionSet, release},
    },
    input::client::{ParsedFile, ReleaseSource},
    kafka::{KeyId, Role},
    model::effective::exists,
};

/// Releases that are as likely to be in use as the newest. The releases in between rarely reject a setting
/// that these accept.
const LIKELY_RELEASES: [Version; 4] =
    [release!("3.2.3"), release!("3.6.2"), release!("3.9.2"), release!("4.0.2")];
/// An older release that is still common enough to downgrade an error, but not a warning.
const LEGACY_RELEASE: Version = release!("2.8.2");
const LAST_WITH_SCALA_CLIENTS: Version = release!("1.1.1");

/// Downgrades findings in a file whose release is unknown. A finding becomes an info if a likely release
/// accepts its settings, and an error remains an error only if the client fails on every compared release.
pub(super) fn downgrade_for_guessed_release(
    target: &FileTarget<'_>,
    options: &Options,
    findings: &mut [Finding],
) {
    let is_scala = target.subject.classification.is_scala;
    let mut likely: VersionSet = LIKELY_RELEASES.into_iter().collect();
    if is_scala {
        likely = likely.union(VersionSet::one(LAST_WITH_SCALA_CLIENTS));
    }
    let compared = likely.union(VersionSet::one(LEGACY_RELEASE));

    // Checking the file again is costly, so it waits until a finding needs the result.
    let problems =
        LazyCell::new(|| OtherProblems::new(check_each_client(&target.with_releases(compared), options)));
    let reported = LazyCell::new(|| {
        let identities = findings.iter().map(|finding| (finding.client, finding.rule, finding.at.clone()));
        identities.collect::<HashSet<_>>()
    });

    let reason_to_downgrade = |finding: &Finding| {
        let is_removed = PolicyFlag::RemovedSetting.applies_to(finding);
        if finding.severity == Severity::Info
            || !(is_removed || is_scala || may_vary_by_release(finding))
            || declares_release(target.subject.parsed, finding)
        {
            return None;
        }
        if is_removed || !finding.releases.contains(Version::NEWEST) {
            return is_removed.then_some(DowngradeReason::RemovedSetting);
        }

        let is_error = finding.severity == Severity::Error;
        let accepting = likely.difference(problems.releases_with_setting_problems(finding));
        let starting = compared.difference(problems.releases_with_error(finding));
        let instead = |release| {
            let others = problems.about_same_settings(finding).filter(|other| {
                other.at.is_some()
                    && other.releases.contains(release)
                    && !reported.contains(&(finding.client, other.rule, other.at.clone()))
            });
            others.max_by_key(|other| other.severity).map(|other| &other.message)
        };

        match [accepting, starting].map(|releases| newest_release_supporting_role(releases, finding)) {
            [_, None] => None,
            [Some(release), _] => Some(DowngradeReason::AcceptedBy(release)),
            [_, Some(release)] => is_error.then(|| DowngradeReason::NoErrorOn(release, instead(release))),
        }
    };

    let mut downgrades = Vec::new();
    let mut still_failing = HashSet::new();
    for (index, finding) in findings.iter().enumerate() {
        if let Some(reason) = reason_to_downgrade(finding) {
            downgrades.push((index, reason));
        } else if is_failure(finding) {
            still_failing.insert(finding.client);
        }
    }

    for (index, reason) in downgrades {
        let finding = &mut findings[index];
        // Unrelated mistakes can together stop the client on every release.
        let fails_everywhere = is_failure(finding) && !still_failing.contains(&finding.client) && {
            let starting = compared.difference(problems.releases_with_failure(finding));
            newest_release_supporting_role(starting, finding).is_none()
        };
        if !fails_everywhere {
            finding.downgrade(reason);
        }
    }
}

/// Downgrades the findings about unknown keys if the client's release is newer than all known releases.
/// `is_java_newer` specifies whether the file's Java clients have such a release.
pub(super) fn downgrade_for_newer_release(file: &ParsedFile, is_java_newer: bool, findings: &mut [Finding]) {
    for finding in findings {
        let Some(part) = file.clients().get(finding.client.part) else { continue };
        let is_newer = match part.non_java() {
            Some(client) => client.release_source == ReleaseSource::Newer,
            None => is_java_newer,
        };
        let is_unknown = |name: &String| KeyId::named_in(part.family(), name).is_none();
        if is_newer
            && PolicyFlag::UnknownKey.applies_to(finding)
            && finding.keys.first().is_some_and(is_unknown)
        {
            finding.downgrade(DowngradeReason::NewerRelease);
        }
    }
}

fn is_failure(finding: &Finding) -> bool {
    finding.severity == Severity::Error && finding.outcome == Outcome::RefusesToStart
}

/// Whether a finding is worth the cost of checking the file on other releases.
fn may_vary_by_release(finding: &Finding) -> bool {
    finding.severity == Severity::Error
        || finding.outcome == Outcome::RefusesToStart
        || PolicyFlag::RecentReleasesOnly.applies_to(finding)
        || rule(finding.rule)
            .is_some_and(|rule| !LIKELY_RELEASES.iter().all(|release| rule.java_releases.contains(*release)))
}

fn newest_release_supporting_role(releases: VersionSet, finding: &Finding) -> Option<Version> {
    let has_client = |release: &Version| {
        finding.roles.iter().any(|role| role.client().is_none() || exists(*role, *release))
    };
    releases.iter().rev().find(has_client)
}

/// The errors and warnings of a file on the compared releases.
struct OtherProblems {
    all: Vec<Finding>,
    /// The indices of the problems at each place, including those for which it is a related location.
    by_place: HashMap<Option<FileSpan>, Vec<usize>>,
    /// The releases on which each client fails to start, by its id and role.
    failing: HashMap<(ClientId, Role), VersionSet>,
}

impl OtherProblems {
    fn new(mut problems: Vec<Finding>) -> Self {
        problems.retain(|finding| finding.severity > Severity::Info);

        let mut by_place = HashMap::<_, Vec<_>>::new();
        let mut failing = HashMap::new();
        for (index, finding) in problems.iter().enumerate() {
            for at in places(finding) {
                by_place.entry(at.cloned()).or_default().push(index);
            }
            if is_failure(finding) {
                for role in &finding.roles {
                    let releases = failing.entry((finding.client, *role)).or_insert(VersionSet::NONE);
                    *releases = releases.union(finding.releases);
                }
            }
        }
        Self { all: problems, by_place, failing }
    }

    fn at<'a>(&'a self, at: Option<&FileSpan>) -> impl Iterator<Item = &'a Finding> + use<'a> {
        self.by_place.get(&at.cloned()).into_iter().flatten().map(|index| &self.all[*index])
    }

    /// Returns the problems of the same client that involve one of the finding's settings.
    fn about_same_settings<'a>(&'a self, finding: &Finding) -> impl Iterator<Item = &'a Finding> {
        let is_same_client = |other: &&Finding| {
            other.client == finding.client && other.roles.iter().any(|role| finding.roles.contains(role))
        };
        places(finding).flat_map(|at| self.at(at)).filter(is_same_client)
    }

    /// Returns the releases that have this error. If the error stops the client, this includes the releases on which
    /// another rule reports that the same settings stop it.
    fn releases_with_error(&self, error: &Finding) -> VersionSet {
        let same = self.at(error.at.as_ref()).filter(|other| {
            other.severity == Severity::Error
                && (other.rule, &other.at, other.keys.first()) == (error.rule, &error.at, error.keys.first())
        });
        let failures = self.about_same_settings(error).filter(|other| is_failure(error) && is_failure(other));
        same.chain(failures).map(|other| other.releases).fold(VersionSet::NONE, VersionSet::union)
    }

    /// Returns the releases on which the finding's client fails to start for any reason.
    fn releases_with_failure(&self, finding: &Finding) -> VersionSet {
        let by_role = finding.roles.iter().filter_map(|role| self.failing.get(&(finding.client, *role)));
        by_role.copied().fold(VersionSet::NONE, VersionSet::union)
    }

    /// Returns the releases on which any of the finding's settings has an error or warning.
    fn releases_with_setting_problems(&self, finding: &Finding) -> VersionSet {
        let problems =
            places(finding).flat_map(|at| self.at(at).filter(move |other| other.at.as_ref() == at));
        problems.map(|other| other.releases).fold(VersionSet::NONE, VersionSet::union)
    }
}

fn places(finding: &Finding) -> impl Iterator<Item = Option<&FileSpan>> {
    finding.related.iter().map(|related| Some(&related.at)).chain([finding.at.as_ref()])
}

/// Whether the part of the file that contains a finding declares its release.
fn declares_release(file: &ParsedFile, finding: &Finding) -> bool {
    finding.at.as_ref().and_then(|at| file.part_at(at)).unwrap_or(file.whole()).release().is_some()
}
