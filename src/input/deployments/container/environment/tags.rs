//! Derives the Kafka release in a container image from its name and tag.

use crate::{
    base::{text::is_digits, version::VersionSet},
    input::{
        document::{DeclaredReleases, UNKNOWN},
        syntax::variables::images::split_tag,
    },
    kafka::{apache_release_for_platform, releases_beginning_with},
};

/// The versioning scheme of a vendor's image tags.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TagScheme {
    /// The tag starts with the Kafka release.
    Kafka,
    /// The Kafka release follows another version: `2.13-2.8.1`, `0.45.0-kafka-3.9.0`.
    KafkaLast,
    /// The tag is a Confluent Platform version.
    Platform,
    /// The tag is a Debezium version.
    Debezium,
}

/// The known image vendors and their tag schemes.
const VENDORS: [(&str, TagScheme); 9] = [
    ("apache", TagScheme::Kafka),
    ("bitnami", TagScheme::Kafka),
    ("bitnamilegacy", TagScheme::Kafka),
    ("bitnamisecure", TagScheme::Kafka),
    ("cnfldemos", TagScheme::Platform),
    ("confluentinc", TagScheme::Platform),
    ("debezium", TagScheme::Debezium),
    ("strimzi", TagScheme::KafkaLast),
    ("wurstmeister", TagScheme::KafkaLast),
];

/// The Kafka release in each series of Debezium images, from `kafka/*/Dockerfile` in its container-images
/// repository.
const DEBEZIUM: [(&str, &str); 26] = [
    ("1.0", "2.4.0"),
    ("1.1", "2.4.0"),
    ("1.2", "2.5.0"),
    ("1.3", "2.6.0"),
    ("1.4", "2.6.1"),
    ("1.5", "2.7.0"),
    ("1.6", "2.7.1"),
    ("1.7", "2.8.1"),
    ("1.8", "3.0.0"),
    ("1.9", "3.2.0"),
    ("2.0", "3.3.1"),
    ("2.1", "3.3.1"),
    ("2.2", "3.4.0"),
    ("2.3", "3.4.0"),
    ("2.4", "3.5.1"),
    ("2.5", "3.6.1"),
    ("2.6", "3.7.0"),
    ("2.7", "3.7.0"),
    ("3.0", "3.9.0"),
    ("3.1", "3.9.0"),
    ("3.2", "4.0.0"),
    ("3.3", "4.1.0"),
    ("3.4", "4.1.1"),
    ("3.5", "4.2.0"),
    ("3.6", "4.3.0"),
    ("3.7", "4.3.0"),
];

/// Returns the Kafka releases that an image's tag implies. Returns `None` for `latest`, for a tag that comes
/// from a variable, and for unknown vendors, whose version numbers are unrelated.
pub(crate) fn release(image: &str) -> Option<DeclaredReleases> {
    let (name, tag) = split_tag(image);
    let mut path = name.rsplit('/');
    let repository = path.next()?;
    let owner = path.next()?;
    let (_, scheme) = VENDORS.into_iter().find(|(vendor, _)| *vendor == owner)?;
    // Apache and Bitnami also publish Spark, Flink and others, with versions of their own.
    if matches!(scheme, TagScheme::Kafka | TagScheme::KafkaLast)
        && !matches!(repository, "kafka" | "kafka-native" | "kafka-connect")
    {
        return None;
    }
    let tag = tag.filter(|tag| !tag.contains('$') && !tag.contains(UNKNOWN))?;
    let mut versions = tag.split('-').filter_map(leading_version);
    // A connector's version may precede the platform's: `0.6.2-7.5.0`.
    let version = if scheme == TagScheme::Kafka { versions.next()? } else { versions.next_back()? };
    // A tag without a patch number means the newest patch.
    let newest =
        |version| releases_beginning_with(version).newest().map_or(VersionSet::NONE, VersionSet::one);
    let releases = match scheme {
        TagScheme::Kafka | TagScheme::KafkaLast => newest(&version),
        TagScheme::Platform => releases_beginning_with(apache_release_for_platform(&version)?),
        TagScheme::Debezium => {
            let has_kafka = repository.starts_with("connect") || repository == "kafka";
            let is_series = |series: &str| {
                version.strip_prefix(series).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
            };
            newest(DEBEZIUM.iter().find(|(series, _)| has_kafka && is_series(series))?.1)
        }
    };
    (!releases.is_empty()).then(|| DeclaredReleases { releases, because: format!("image {name}:{tag}") })
}

/// Returns the leading version of a tag segment if it has at least two numbers: `7.5.0` for `7.5.0.amd64`.
fn leading_version(part: &str) -> Option<String> {
    let numbers: Vec<&str> = part.split('.').take_while(|number| is_digits(number)).collect();
    (numbers.len() > 1).then(|| numbers.join("."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn image_tags_map_to_kafka_releases() {
        for (image, expected) in [
            ("confluentinc/cp-kafka-connect:7.5.0", "3.5.0 to 3.5.2"),
            ("registry:5000/confluentinc/cp-kafka:7.5.0-1-ubi8@sha256:00", "3.5.0 to 3.5.2"),
            ("cnfldemos/cp-server-connect-datagen:0.6.2-7.5.0.amd64", "3.5.0 to 3.5.2"),
            ("apache/kafka:3.9.1", "3.9.1"),
            ("docker.io/bitnami/kafka:3.6", "3.6.2"),
            ("bitnami/kafka:3.6.1-debian-11-r0", "3.6.1"),
            ("quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", "3.9.0"),
            ("bitnami/kafka:3", ""),
            ("apache/kafka:99.0.0", ""),
            ("apache/kafka:latest", ""),
            ("apache/kafka", ""),
            ("apache/spark:3.5.1", ""),
            ("confluentinc/cp-kafka-connect:${TAG:-7.5.0}", ""),
            ("confluentinc/cp-kafka-connect:1.0.0", ""),
            ("example/cp-kafka-connect:7.5.0", ""),
            ("quay.io/debezium/connect:2.1.4.Final", "3.3.1"),
            ("debezium/connect:3.10", ""),
            ("debezium/example-postgres:2.1", ""),
            ("quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", "3.9.0"),
            ("strimzi/operator:0.45.0", ""),
            ("wurstmeister/kafka:2.13-2.8.1", "2.8.1"),
        ] {
            let declared = release(image).map_or_else(String::new, |declared| declared.releases.to_string());
            assert_eq!(declared, expected, "{image}");
        }
    }
}
