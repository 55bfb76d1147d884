//! Maps Confluent Platform versions to the Apache Kafka releases that they are built from.

use crate::base::version::VersionSet;

/// Each Confluent Platform version with the Apache release of its clients, from Confluent's page on supported
/// versions.
const PLATFORMS: &str = include_str!("confluent.tsv");

/// Returns the minor Apache release that a Confluent Platform version is built from, such as `3.5` for
/// `7.5.0`.
pub fn apache_release_for_platform(version: &str) -> Option<&'static str> {
    let platform: Vec<&str> = version.split('.').take(2).collect();
    PLATFORMS.lines().find_map(|line| line.strip_prefix(&platform.join("."))?.strip_prefix('\t'))
}

/// Returns the known Kafka releases whose leading components are `prefix`. An empty prefix matches all
/// releases.
pub fn releases_beginning_with(prefix: &str) -> VersionSet {
    let prefix = if prefix.is_empty() { String::new() } else { format!("{prefix}.") };
    VersionSet::ALL.iter().filter(|release| format!("{release}.").starts_with(&prefix)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::version::RELEASES;

    #[test]
    fn platform_table_covers_every_release() {
        for release in RELEASES {
            let minor = release.minor().iter().map(u16::to_string).collect::<Vec<_>>().join(".");
            assert!(
                PLATFORMS.lines().any(|line| line.split('\t').nth(1) == Some(&minor)),
                "src/kafka/confluent.tsv has no row for Apache {minor}: see Confluent's page on supported \
                 versions; where no platform has it yet, the row is `-\t{minor}`"
            );
        }
    }
}
