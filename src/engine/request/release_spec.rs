//! Parses release specifications, such as the value of `--client`.

use std::path::Path;

use super::patches::Patches;
use crate::{
    base::{
        text::format_releases,
        version::{Family, Version, VersionSet},
    },
    engine::error::Error,
    kafka::apache_release_for_platform,
    model::effective::Era,
    workspace::build_files::{DeclaredRelease, Detected, vendor_release},
};

/// The client releases to check against, from a specification such as `3.0.0..3.9.1` or from build files.
#[derive(Clone, Debug)]
pub struct ReleaseSpec {
    /// The selected releases.
    pub set: VersionSet,
    /// The reason for the selection as shown in JSON output, such as `--client 3.9.1`.
    pub because: String,
    /// Notes for the user on how partial versions were interpreted.
    pub notes: Vec<String>,
    /// The patch releases left unchecked because a partial version such as `3.0` selects only its newest
    /// patch.
    pub partial: Vec<Patches>,
    /// Whether the releases are assumed rather than specified.
    pub assumed: bool,
}

impl ReleaseSpec {
    /// Parses a release, a comma-separated list, an inclusive range, `all`, `latest` or `auto`. Releases of
    /// non-Java clients start with their family: `librdkafka-2.6.1`, `aiokafka-all`.
    pub fn parse(spec: &str) -> Result<Self, Error> {
        let spec = spec.trim();
        let mut parsed = Self::of(VersionSet::NONE, format!("--client {spec}"));
        match spec {
            "auto" => return Ok(Self::newest_known()),
            "all" => parsed.set = VersionSet::ALL,
            _ => {
                for item in spec.split(',') {
                    let set = parsed.parse_item(item.trim())?;
                    parsed.set = parsed.set.union(set);
                }
            }
        }

        // A patch that another item selects is checked after all.
        for patches in &mut parsed.partial {
            patches.others = patches.others.difference(parsed.set);
        }
        parsed.partial.retain(|patches| !patches.others.is_empty());
        Ok(parsed)
    }

    /// Fails unless `spec` selects exactly one known release.
    pub fn expect_one(spec: &str) -> Result<(), Error> {
        Self::expect_known(spec)?;
        let is_one = Self::parse(spec)?.set.len() == 1;
        if is_one { Ok(()) } else { Err(Error::SeveralReleases(spec.into())) }
    }

    /// Fails if `spec` names a release after the newest known one. A comparison would claim that it changes nothing.
    pub(crate) fn expect_known(spec: &str) -> Result<(), Error> {
        future_releases(spec)
            .next()
            .map_or(Ok(()), |version| Err(Error::UnknownRelease { text: version.to_string(), version }))
    }

    /// Whether `spec` names a feature release of `family` whose keys and defaults are not known yet.
    pub(crate) fn is_newer_than_tables(spec: &str, family: Family) -> bool {
        future_releases(spec).any(|version| version.family() == family && version.is_newer_than_tables())
    }

    /// Selects exactly these releases, with no notes.
    pub fn of(set: VersionSet, because: String) -> Self {
        Self { set, because, notes: Vec::new(), partial: Vec::new(), assumed: false }
    }

    /// Selects the releases detected in build files. If the release is unclear or older than all known ones,
    /// selects the newest possible release and explains that in `because`.
    pub fn from_build_files(detected: &Detected, working_dir: &Path) -> Self {
        Self::from_build(detected, detected.reason(working_dir))
    }

    pub(super) fn from_build(detected: &Detected, lines: String) -> Self {
        if let Some(guess) = detected.guessed_release() {
            // A newer guess must not hide a release on which the default for idempotence has no effect.
            let set =
                VersionSet::one(guess).union(Era::DefaultNotApplied.among(detected.possible_releases()));
            return Self { assumed: true, ..Self::of(set, format!("a guess from {lines}")) };
        }
        if let Some(bound) = detected.upper_bound() {
            let because = format!("the newest release that the build can use: {lines}");
            return Self { assumed: true, ..Self::of(VersionSet::one(bound), because) };
        }

        let because = match detected.says {
            DeclaredRelease::Releases(set) => return Self::of(set, lines),
            DeclaredRelease::TooOld => lines,
            DeclaredRelease::Unclear => {
                format!("the newest known release, since it is not clear which is used: {lines}")
            }
        };
        Self { because, ..Self::newest_known() }
    }

    /// Selects the newest known release, which is the default if none is specified.
    pub fn newest_known() -> Self {
        let newest = Self::of(
            VersionSet::one(Version::NEWEST),
            "the newest known release, because none was specified".into(),
        );
        Self { assumed: true, ..newest }
    }

    fn parse_item(&mut self, item: &str) -> Result<VersionSet, Error> {
        let (family, number) = Family::split_prefix(item.trim_start_matches(".."));
        if number == "all" {
            return Ok(VersionSet::all_of(family));
        }
        let Some((first, last)) = item.split_once("..") else {
            let item = &*self.without_vendor_suffix(item);
            let releases = matching_or_newest(item)?;
            let newest = releases.newest().ok_or_else(|| Error::NotARelease(item.into()))?;
            self.note_resolved_version(item, newest, releases);
            return Ok(VersionSet::one(newest));
        };
        // An open end extends to the oldest or newest known release.
        let end = |text: &str| {
            if text.is_empty() { Ok(VersionSet::all_of(family)) } else { matching_or_newest(text) }
        };
        let from = end(first)?.iter().next().unwrap_or(Version::OLDEST);
        // The second end may omit the family.
        let is_bare = family != Family::Java && last.starts_with(|first: char| first.is_ascii_digit());
        let last = &if is_bare { format!("{family}-{last}") } else { last.to_owned() };
        let last_releases = end(last)?;
        let to =
            last_releases.of_family(from.family()).newest().ok_or_else(|| Error::NotARelease(item.into()))?;
        if from > to {
            return Err(Error::BackwardsRange(item.into()));
        }
        if !last.is_empty() {
            self.note_resolved_version(last, to, last_releases);
        }
        Ok(VersionSet::range(from, to))
    }

    /// Returns the Apache release of a vendor's build, such as `7.9.1-ccs` or `3.9.0.redhat-00005`, as in a build file.
    fn without_vendor_suffix(&mut self, item: &str) -> String {
        let Some((release, note)) = vendor_release(item) else { return item.into() };
        self.notes.push(note);
        release
    }

    fn note_resolved_version(&mut self, typed: &str, newest: Version, releases: VersionSet) {
        if typed.ends_with("latest") || typed == newest.to_string() {
            return;
        }
        if future_release(typed).is_some() {
            let known =
                if newest == Version::newest_of(newest.family()) { "release" } else { "patch of its line" };
            self.notes.push(format!("{typed} is newer than any known {known}, so {newest} is assumed"));
        } else if newest.family() != Family::Java {
            self.notes.push(format!("{typed} read as {newest}, the nearest measured release"));
        } else if releases.len() > 1 {
            let with_bug = Era::DefaultNotApplied.among(releases);
            let doubt = if with_bug.is_empty() {
                String::new()
            } else {
                format!("; it may also mean {}, with the default bug", format_releases(with_bug, releases))
            };
            self.notes.push(format!("{typed} read as {newest}, the newest of {releases}{doubt}"));
            self.partial.push(Patches { read_as: newest, others: releases });
        } else if Version::parse(typed) != Some(newest) || is_partial(typed) {
            self.notes.push(format!("{typed} read as {newest}"));
        }
    }
}

/// Parses a single Java release. A partial version resolves to its newest patch.
pub(super) fn parse_release(text: &str) -> Result<Version, Error> {
    matching_releases(text)?.of_family(Family::Java).newest().ok_or_else(|| Error::NotARelease(text.into()))
}

/// Like [`matching_releases`], but the newest known release before it stands in for a later one.
fn matching_or_newest(text: &str) -> Result<VersionSet, Error> {
    let newest = future_release(text).map(|version| VersionSet::one(version.nearest_release()));
    newest.map_or_else(|| matching_releases(text), Ok)
}

fn future_releases(spec: &str) -> impl Iterator<Item = Version> {
    let items = spec.split(',').flat_map(|item| item.split("..")).map(str::trim);
    items
        .filter_map(|item| future_release(vendor_release(item).as_ref().map_or(item, |(release, _)| release)))
}

/// Parses a release that comes after the newest known one, or after the newest known patch of its line. A version that looks
/// like one of Confluent Platform is none.
fn future_release(text: &str) -> Option<Version> {
    let version = Version::parse_qualified(text)?;
    let newest = Version::newest_of(version.family());
    // Confluent's major version is several ahead of Apache's.
    let is_platform =
        || apache_release_for_platform(text).is_some() || version.numbers()[0] > newest.numbers()[0] + 1;
    let nearest = version.nearest_release();
    let is_next_patch =
        matches!(version.numbers(), [(1..), _, _, 0]) && nearest.numbers()[..2] == version.numbers()[..2];
    let is_later = (version > newest && !is_platform()) || is_next_patch;
    (is_later && matching_releases(text).is_err()).then_some(version)
}

/// Returns the known releases that match `text`: one for a full version, or all with that prefix for a
/// partial version.
fn matching_releases(text: &str) -> Result<VersionSet, Error> {
    let (family, number) = Family::split_prefix(text);
    let named = Family::ALL.iter().copied().find(|family| family.name() == text);
    if number == "latest" || named.is_some() {
        return Ok(VersionSet::one(Version::newest_of(named.unwrap_or(family))));
    }

    let platform = text.trim_end_matches("-ccs").trim_end_matches("-ce");
    let version = Version::parse_qualified(platform).ok_or_else(|| Error::NotARelease(text.into()))?;
    let set: VersionSet = if is_partial(number) || platform != text {
        let has_prefix = |release: &Version| format!("{release}.").starts_with(&format!("{text}."));
        VersionSet::all_of(family).iter().filter(has_prefix).collect()
    } else {
        VersionSet::one(version)
    };
    if !set.is_empty() {
        return Ok(set);
    }

    // Only some releases of the other families were measured.
    let nearest = version.nearest_release();
    let is_between = nearest < version && nearest < Version::newest_of(family);
    if family != Family::Java && (is_between || nearest.numbers()[..2] == version.numbers()[..2]) {
        return Ok(VersionSet::one(nearest));
    }
    Err(Error::UnknownRelease { text: text.into(), version })
}

/// Whether a version has fewer components than a release: three, or four before 1.0.
fn is_partial(text: &str) -> bool {
    let numbers = text.split('.').count();
    numbers < if text == "0" || text.starts_with("0.") { 4 } else { 3 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::version::releases;

    fn parse_to_string(spec: &str) -> String {
        ReleaseSpec::parse(spec).map_or_else(|error| error.to_string(), |spec| spec.set.to_string())
    }

    #[test]
    fn parses_releases_lists_ranges_and_keywords() {
        assert_eq!(parse_to_string("3.9.1"), "3.9.1");
        assert_eq!(parse_to_string("3.0.0,3.9.1"), "3.0.0, 3.9.1");
        assert_eq!(parse_to_string("3.0.0..3.0.2, 4.1.0"), "3.0.0 to 3.0.2, 4.1.0");
        assert_eq!(parse_to_string("4.2.0.."), releases!("4.2.0"..).to_string());
        assert_eq!(parse_to_string("all"), VersionSet::ALL.to_string());
        assert_eq!(parse_to_string("auto"), Version::NEWEST.to_string());
    }

    #[test]
    fn partial_version_selects_newest_patch_with_a_note() {
        for (spec, set, note) in [
            (
                "3.0",
                "3.0.2",
                "3.0 read as 3.0.2, the newest of 3.0.0 to 3.0.2; it may also mean 3.0.0, with the default bug",
            ),
            ("0.10.2", "0.10.2.2", "0.10.2 read as 0.10.2.2, the newest of 0.10.2.0 to 0.10.2.2"),
            (
                "3.0..3.1",
                "3.0.0 to 3.1.2",
                "3.1 read as 3.1.2, the newest of 3.1.0 to 3.1.2; it may also mean 3.1.0, with the default bug",
            ),
        ] {
            let clients = ReleaseSpec::parse(spec).unwrap();
            assert_eq!((clients.set.to_string().as_str(), clients.notes), (set, vec![note.to_owned()]));
        }
        assert!(ReleaseSpec::parse("3.0.0").unwrap().notes.is_empty());
    }

    #[test]
    fn a_later_patch_is_checked_as_the_newest_of_its_line_but_not_compared() {
        let spec = ReleaseSpec::parse("3.9.9").unwrap();
        assert_eq!(spec.notes, ["3.9.9 is newer than any known patch of its line, so 3.9.2 is assumed"]);
        assert_eq!(spec.set.to_string(), "3.9.2");
        assert!(ReleaseSpec::expect_one("3.9.9").is_err());
        for spec in ["3.19.1", "0.10.3.0", "3.9.1.1"] {
            assert!(ReleaseSpec::parse(spec).is_err(), "{spec}");
        }
    }

    #[test]
    fn unselected_patches_are_recorded() {
        let others = |spec| {
            let partial = ReleaseSpec::parse(spec).unwrap().partial;
            partial.into_iter().map(|patches| patches.others.to_string()).collect::<Vec<_>>()
        };
        assert_eq!(others("3.0, 3.1"), ["3.0.0 to 3.0.1", "3.1.0 to 3.1.1"]);
        assert_eq!(others("3.0,3.0.1"), ["3.0.0"]);
        assert_eq!(others("3.0..3.1"), [""; 0]);
        assert_eq!(others("3.0.2,2.4.1"), [""; 0]);
    }

    #[test]
    fn unknown_release_suggests_the_nearest() {
        assert_eq!(
            parse_to_string("99.9.9"),
            format!(
                "99.9.9 is not a known release of kafka-clients; the newest known is {}",
                Version::NEWEST
            )
        );
        assert_eq!(
            parse_to_string("0.8.2.1"),
            "0.8.2.1 is not a known release of kafka-clients; the oldest known is 0.9.0.0"
        );
        assert_eq!(
            parse_to_string("3.10"),
            "3.10 is not a known release of kafka-clients; the nearest are 3.9.2 and 4.0.0"
        );
        assert!(
            parse_to_string("banana")
                .starts_with("`banana` is not a kafka-clients release; known releases are 0.9.0.0 to")
        );
        assert!(parse_to_string("3.9.1,").starts_with("`` is not a kafka-clients release"));
        assert_eq!(
            parse_to_string("4.0.0..3.0.0"),
            "4.0.0..3.0.0 is a reversed range; put the older release first"
        );
    }
}
