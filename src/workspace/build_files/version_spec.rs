//! Resolves a version string from a build file to the kafka-clients releases that it can refer to.

use crate::{
    base::text::is_digits,
    base::version::{RELEASES, Version, VersionSet},
    kafka::{apache_release_for_platform, releases_beginning_with},
};

/// The result of matching a version string against the known releases.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ReleaseMatch {
    /// A non-empty set of releases, with a note on how the string was interpreted if it is not an exact
    /// release.
    Releases(VersionSet, Option<String>),
    /// A release of a later feature release than the newest known one.
    Newer,
    /// A release older than the oldest supported one.
    TooOld,
    /// The release could not be determined, for this reason.
    Unclear(String),
}

/// Parses a version in the syntax of Maven, Gradle, sbt or a lock file.
pub(super) fn parse(text: &str) -> ReleaseMatch {
    let text = text.trim();
    if let Some(platform) = confluent_platform_version(text) {
        let Some(apache) = apache_release_for_platform(&platform) else {
            return ReleaseMatch::Unclear(format!(
                "a build of the unknown Confluent Platform version {platform}"
            ));
        };
        let releases = releases_beginning_with(apache);
        let note = Some(format!("{text} is Confluent's build of {apache}"));
        return if releases.is_empty() {
            ReleaseMatch::TooOld
        } else {
            ReleaseMatch::Releases(releases, note)
        };
    }

    if let Some(range) = text.strip_prefix(['[', '(', ']']) {
        return parse_range(text, range)
            .unwrap_or_else(|| ReleaseMatch::Unclear("unrecognised version range".into()));
    }
    if let Some(stem) = text.strip_suffix('+') {
        return select_newest(text, releases_beginning_with(stem.trim_end_matches('.')));
    }
    if matches!(text, "latest.release" | "latest.milestone" | "latest.integration" | "RELEASE" | "LATEST") {
        return select_newest(text, VersionSet::ALL);
    }

    parse_exact(text)
}

/// Returns the Apache release of a vendor's build, and a note that says so. For Confluent's, that has no patch number.
pub(crate) fn vendor_release(text: &str) -> Option<(String, String)> {
    if let Some(platform) = confluent_platform_version(text) {
        let apache = apache_release_for_platform(&platform)?;
        return Some((apache.into(), format!("{text} is Confluent's build of {apache}")));
    }
    let (release, _) = text.split_once(".redhat-")?;
    Some((release.into(), format!("{text} is Red Hat's build of {release}")))
}

/// Parses the version of a fork, which adds its own suffix to a release: `2.0.0.37`, `2.8.1-acme`.
pub(super) fn parse_fork(text: &str) -> ReleaseMatch {
    const QUALIFIERS: [&str; 7] = ["alpha", "beta", "final", "m", "rc", "release", "snapshot"];
    let is_base = |release: &&Version| {
        let suffix =
            text.strip_prefix(&release.to_string()).and_then(|rest| rest.strip_prefix(['.', '-', '_']));
        suffix.is_some_and(|suffix| {
            !QUALIFIERS.contains(&suffix.to_lowercase().trim_matches(|c: char| !c.is_alphabetic()))
        })
    };
    match RELEASES.iter().find(is_base) {
        Some(base) => {
            ReleaseMatch::Releases(VersionSet::one(*base), Some(format!("read as a fork of {base}")))
        }
        None => ReleaseMatch::Unclear("not Apache Kafka's artifact".into()),
    }
}

/// Parses a fixed version, ignoring anything after the Kafka release number: `3.9.1`, `3.7.0.redhat-00007`,
/// `3.4.1.7.1.9.0-387`.
fn parse_exact(text: &str) -> ReleaseMatch {
    let numbers: Vec<&str> = text.split(['.', '-', '_']).take_while(|part| is_digits(part)).collect();
    let expected_len = if numbers.first() == Some(&"0") { 4 } else { 3 };
    let release = numbers[..expected_len.min(numbers.len())].join(".");
    let Some(version) = Version::parse(&release) else {
        return ReleaseMatch::Unclear("not a Kafka version".into());
    };

    if version.is_newer_than_tables() {
        return ReleaseMatch::Newer;
    }
    if numbers.len() >= expected_len && version.index().is_some() {
        return ReleaseMatch::Releases(
            VersionSet::one(version),
            (release != text).then(|| format!("{text} read as {release}")),
        );
    }

    let nearest =
        if numbers.len() < expected_len { releases_beginning_with(&release).newest() } else { None };
    let Some(nearest) =
        nearest.or_else(|| RELEASES.iter().rev().find(|earlier| **earlier <= version).copied())
    else {
        return ReleaseMatch::TooOld;
    };
    let note = format!("{text} is not a known release; using {nearest}, the nearest earlier one");
    ReleaseMatch::Releases(VersionSet::one(nearest), Some(note))
}

/// Returns the Confluent Platform version of a build, such as `7.6` for `7.6.1-ccs`. Also accepts
/// `7.6.1-0-ccs` and `8.1.0-cp2`.
fn confluent_platform_version(text: &str) -> Option<String> {
    let (platform, suffix) = text.split_once('-')?;
    let build = suffix.rsplit('-').next()?;
    // Before Platform 5.3, a `-cp1` build carried the Apache Kafka version.
    let is_patch = build.strip_prefix("cp").is_some_and(is_digits)
        && !matches!(platform.split('.').next(), Some("0" | "1" | "2"));
    if !matches!(build, "ccs" | "ce") && !is_patch {
        return None;
    }
    Some(platform.split('.').take(2).collect::<Vec<_>>().join("."))
}

/// Resolves a range such as `[3.0,4.0)`, `[3.9.1]` or `[3.0,)` to its newest release, as Maven and Gradle do.
fn parse_range(text: &str, range: &str) -> Option<ReleaseMatch> {
    let inner = range.trim_end_matches([')', ']', '[']);
    // A union of ranges; the last one is the newest.
    let inner = inner.rsplit(['[', '(']).next()?;
    let (low, high) = inner.split_once(',').unwrap_or((inner, inner));
    let (low, high) = (low.trim(), high.trim());

    // A missing bound includes the oldest or newest known release.
    let closed_below = low.is_empty() || text.starts_with('[');
    let closed_above = high.is_empty() || (range.ends_with(']') && !range.ends_with("[]"));
    let bound = |text: &str, open: Version| if text.is_empty() { Some(open) } else { Version::parse(text) };
    let (low, high) = (bound(low, Version::OLDEST)?, bound(high, Version::NEWEST)?);

    let releases: VersionSet = RELEASES
        .iter()
        .filter(|release| **release >= low && **release <= high)
        .filter(|release| (closed_below || **release != low) && (closed_above || **release != high))
        .copied()
        .collect();
    Some(if releases.is_empty() && high <= Version::OLDEST {
        ReleaseMatch::TooOld
    } else {
        select_newest(text, releases)
    })
}

fn select_newest(text: &str, releases: VersionSet) -> ReleaseMatch {
    match releases.newest() {
        Some(newest) => {
            let note = format!("{text} read as {newest}, the newest known release that it allows");
            ReleaseMatch::Releases(VersionSet::one(newest), Some(note))
        }
        None => ReleaseMatch::Unclear("it matches no known release".into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn describe_releases(text: &str) -> String {
        match parse(text) {
            ReleaseMatch::Releases(clients, _) => clients.to_string(),
            ReleaseMatch::Newer => "newer".into(),
            ReleaseMatch::TooOld => "too old".into(),
            ReleaseMatch::Unclear(reason) => reason,
        }
    }

    #[test]
    fn parses_releases_and_vendor_builds() {
        for (text, expected) in [
            ("3.9.1", "3.9.1"),
            (" 0.10.2.2 ", "0.10.2.2"),
            ("3.7.0.redhat-00007", "3.7.0"),
            ("3.4.1.7.1.9.0-387", "3.4.1"),
            ("3.6.0-SNAPSHOT", "3.6.0"),
            ("7.6.1-ccs", "3.6.0 to 3.6.2"),
            ("5.5.1-ce", "2.5.0 to 2.5.1"),
            ("8.1.0-ccs", "4.1.0 to 4.1.2"),
            ("5.3.0-0-ccs", "2.3.0 to 2.3.1"),
            ("1.0.1-cp1", "1.0.1"),
            ("2.1.0-cp1", "2.1.0"),
            ("99.0.0-ccs", "a build of the unknown Confluent Platform version 99.0"),
            ("3.9", "3.9.2"),
            ("3.9.77", "3.9.2"),
            ("99.0.0", "newer"),
            ("0.8.2.2", "too old"),
            ("kafka", "not a Kafka version"),
            ("", "not a Kafka version"),
        ] {
            assert_eq!(describe_releases(text), expected, "{text}");
        }
        let release = |text| VersionSet::one(Version::parse(text).unwrap());
        assert_eq!(parse("3.9.1"), ReleaseMatch::Releases(release("3.9.1"), None));
        let note = Some("3.7.0.redhat-00007 read as 3.7.0".into());
        assert_eq!(parse("3.7.0.redhat-00007"), ReleaseMatch::Releases(release("3.7.0"), note));
    }

    #[test]
    fn ranges_and_dynamic_versions_resolve_to_the_newest_match() {
        let newest = Version::NEWEST.to_string();
        for (text, expected) in [
            ("[3.9.1]", "3.9.1"),
            ("[3.0,4.0)", "3.9.2"),
            ("[3.0.0, 3.9.1]", "3.9.1"),
            ("(,3.0.1)", "3.0.0"),
            ("[3.0,)", newest.as_str()),
            ("[2.0,3.0),[3.3,3.5)", "3.4.1"),
            ("3.+", "3.9.2"),
            ("3.6.+", "3.6.2"),
            ("+", newest.as_str()),
            ("latest.release", newest.as_str()),
            ("latest.milestone", newest.as_str()),
            ("[0.8.1,0.9)", "too old"),
            ("[99.0,)", "it matches no known release"),
            ("[a,b)", "unrecognised version range"),
        ] {
            assert_eq!(describe_releases(text), expected, "{text}");
        }
    }
}
