//! Maps a version requirement on a package to a measured release of its library.

use super::manifests::Dependency;
use crate::{
    base::version::{Version, VersionSet},
    input::client::ClientLibrary,
};

/// The binding versions that bundle a librdkafka with a different version number.
const BUNDLED: [(ClientLibrary, &[&str], &str); 15] = [
    (ClientLibrary::ConfluentPython, &["1.4.1"], "1.4.0"),
    (ClientLibrary::ConfluentPython, &["2.6.2", "2.7.0"], "2.6.1"),
    (ClientLibrary::ConfluentPython, &["2.8.1", "2.8.2", "2.9.0"], "2.8.0"),
    (ClientLibrary::ConfluentPython, &["2.12.2"], "2.12.1"),
    (ClientLibrary::ConfluentPython, &["2.16.1", "2.16.2"], "2.16.0"),
    (ClientLibrary::ConfluentGo, &["2.5.4"], "2.5.3"),
    (ClientLibrary::ConfluentGo, &["2.13.3"], "2.13.2"),
    (ClientLibrary::ConfluentDotnet, &["1.4.3"], "1.4.2"),
    (ClientLibrary::ConfluentDotnet, &["1.5.1"], "1.5.0"),
    (ClientLibrary::ConfluentDotnet, &["1.6.2", "1.6.3"], "1.6.1"),
    (ClientLibrary::ConfluentDotnet, &["1.8.1"], "1.8.0"),
    (ClientLibrary::ConfluentDotnet, &["1.9.3"], "1.9.2"),
    (ClientLibrary::ConfluentDotnet, &["2.5.1", "2.5.2"], "2.5.0"),
    (ClientLibrary::ConfluentDotnet, &["2.9.0"], "2.8.0"),
    (ClientLibrary::ConfluentDotnet, &["2.13.1"], "2.13.0"),
];

/// Selects the release for a dependency. Also returns an explanation to append to the package's name.
pub(super) fn select_release(dependency: &Dependency) -> (Version, String) {
    let Dependency { package, library, requirement, .. } = dependency;
    let family = library.family();
    let parse = |number: &str| Version::parse_qualified(&format!("{family}-{number}"));

    if *package == "kafka-python-ng"
        && let Some(base) = parse("2.0.2")
    {
        return (base, ", a fork of this release".into());
    }
    if *package == "kafka"
        && let Some(last) = parse("1.3.5")
    {
        return (last.nearest_release(), ", its name until 1.3.5; using the nearest measured release".into());
    }

    if let Some(number) = exact_version(requirement) {
        let bundled =
            BUNDLED.iter().find(|(binding, numbers, _)| binding == library && numbers.contains(&number));
        if let Some(version) = parse(bundled.map_or(number, |(.., library)| library)) {
            let nearest = version.nearest_release();
            let note = if nearest == version {
                ""
            } else if version.is_newer_than_tables() {
                " is newer than any known release"
            } else {
                "; using the nearest measured release"
            };
            return (nearest, format!(" {number}{note}"));
        }
    }

    let allowed =
        VersionSet::all_of(family).iter().rfind(|release| meets_upper_bounds(*release, requirement));
    let release =
        allowed.or_else(|| parse("0").map(Version::nearest_release)).unwrap_or(Version::newest_of(family));
    (release, format!("{requirement} is not pinned; using the newest release that it allows"))
}

/// Whether a dependency is pinned to a release that is newer than any known one.
pub(super) fn is_newer_than_tables(dependency: &Dependency) -> bool {
    let qualified = |number| Version::parse_qualified(&format!("{}-{number}", dependency.library.family()));
    exact_version(&dependency.requirement).and_then(qualified).is_some_and(Version::is_newer_than_tables)
}

/// Returns the pinned version if the requirement is exact, such as `==2.6.1`.
pub(super) fn exact_version(requirement: &str) -> Option<&str> {
    Some(requirement.trim_start_matches(['=', ' '])).filter(|number| Version::parse(number).is_some())
}

/// Whether a release meets the requirement's upper bounds. An installer selects the newest release that does.
fn meets_upper_bounds(release: Version, requirement: &str) -> bool {
    requirement.split(',').all(|clause| {
        let (operator, number) =
            clause.split_at(clause.find(|char: char| char.is_ascii_digit()).unwrap_or(0));
        let limit: Vec<u16> =
            number.trim().split('.').map_while(|part| part.parse::<u16>().ok()).take(3).collect();
        // The number of leading version components that must not increase.
        let fixed = match operator.trim() {
            "<" => return release.numbers()[..limit.len()] < limit[..],
            "<=" | "==" | "" => limit.len(),
            "~=" => limit.len().saturating_sub(1),
            "~" => limit.len().min(2),
            "^" => limit.iter().position(|number| *number > 0).map_or(limit.len(), |at| at + 1),
            _ => 0,
        };
        release.numbers()[..fixed] <= limit[..fixed]
    })
}
