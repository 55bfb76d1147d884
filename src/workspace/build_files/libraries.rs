//! Maps a framework version to the kafka-clients release that it depends on.

use crate::{base::version::Version, input::layout::is_well_known_group};

/// A framework that depends on kafka-clients, or manages its version.
#[derive(Debug)]
pub struct Library {
    /// The library's name in `libraries.tsv`.
    pub name: &'static str,
    /// The `group:artifact` coordinates that identify the library, without a Scala suffix.
    artifacts: &'static [&'static str],
    /// Whether the library is a BOM or parent POM that manages the version of kafka-clients, and so overrides
    /// transitive versions.
    pub manages: bool,
    /// The build property that overrides the managed kafka-clients version.
    pub property: Option<&'static str>,
}

const LIBRARIES: [Library; 14] = [
    Library {
        name: "spring-boot",
        artifacts: &[
            "org.springframework.boot:spring-boot-dependencies",
            "org.springframework.boot:spring-boot-starter-parent",
            "org.springframework.boot:spring-boot-gradle-plugin",
            // The marker artifact, through which `buildSrc` depends on a plugin by its id.
            "org.springframework.boot:org.springframework.boot.gradle.plugin",
        ],
        manages: true,
        property: Some("kafka.version"),
    },
    Library {
        name: "quarkus",
        artifacts: &[
            "io.quarkus.platform:quarkus-bom",
            "io.quarkus:quarkus-bom",
            "io.quarkus:quarkus-universe-bom",
            // Red Hat rebuilds a release under the same number, as in `3.15.3.redhat-00002`.
            "com.redhat.quarkus.platform:quarkus-bom",
            "com.redhat.quarkus:quarkus-universe-bom",
        ],
        manages: true,
        property: None,
    },
    Library {
        name: "micronaut",
        artifacts: &[
            "io.micronaut:micronaut-bom",
            "io.micronaut:micronaut-parent",
            "io.micronaut.platform:micronaut-platform",
            "io.micronaut.platform:micronaut-parent",
        ],
        manages: true,
        property: Some("kafka.version"),
    },
    library("spring-kafka", &["org.springframework.kafka:spring-kafka"]),
    library(
        "spring-cloud-stream",
        &[
            "org.springframework.cloud:spring-cloud-stream-binder-kafka",
            "org.springframework.cloud:spring-cloud-starter-stream-kafka",
            "org.springframework.cloud:spring-cloud-stream-binder-kafka-streams",
        ],
    ),
    library("camel-kafka", &["org.apache.camel:camel-kafka"]),
    library("micronaut-kafka", &["io.micronaut.kafka:micronaut-kafka"]),
    library("reactor-kafka", &["io.projectreactor.kafka:reactor-kafka"]),
    library("akka-stream-kafka", &["com.typesafe.akka:akka-stream-kafka"]),
    library("pekko-connectors-kafka", &["org.apache.pekko:pekko-connectors-kafka"]),
    library(
        "flink-connector-kafka",
        &["org.apache.flink:flink-connector-kafka", "org.apache.flink:flink-sql-connector-kafka"],
    ),
    library("flink-connector-kafka-0.10", &["org.apache.flink:flink-connector-kafka-0.10"]),
    library("flink-connector-kafka-0.11", &["org.apache.flink:flink-connector-kafka-0.11"]),
    library(
        "spark-sql-kafka",
        &["org.apache.spark:spark-sql-kafka-0-10", "org.apache.spark:spark-streaming-kafka-0-10"],
    ),
];

/// The BOMs that select the version of Cloud Stream's binder. They say nothing about the release of kafka-clients.
const BINDER_BOMS: [Library; 2] = [
    library(
        "spring-cloud-bom",
        &[
            "org.springframework.cloud:spring-cloud-dependencies",
            "org.springframework.cloud:spring-cloud-starter-parent",
        ],
    ),
    library("spring-cloud-stream-bom", &["org.springframework.cloud:spring-cloud-stream-dependencies"]),
];

pub(super) const KAFKA_GROUP: &str = "org.apache.kafka";
pub(super) const CLIENTS: &str = "kafka-clients";

/// The id of Spring Boot's Gradle plugin, whose version is also that of its BOM.
pub(super) const SPRING_BOOT_PLUGIN: &str = "org.springframework.boot";

const fn library(name: &'static str, artifacts: &'static [&'static str]) -> Library {
    Library { name, artifacts, manages: false, property: None }
}

/// The version table, with the columns `library  first  last  kafka-clients`. Each row is a range of library
/// versions that use the same release. `tests/harness/run tables` generates it from the POMs on Maven
/// Central.
const TABLE: &str = include_str!("libraries.tsv");

/// The kafka-clients release that a library version depends on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BundledClients {
    /// The release of kafka-clients.
    pub release: &'static str,
    /// How the library's version was interpreted, if it is not in the table.
    pub note: Option<String>,
}

impl Library {
    /// Looks up a library by its Maven group and artifact ids.
    pub fn of(group: &str, artifact: &str) -> Option<&'static Self> {
        let artifact = strip_scala_suffix(artifact);
        LIBRARIES.iter().find(|library| library.has_artifact(group, artifact))
    }

    /// Looks up a BOM that selects the version of Cloud Stream's binder.
    pub(super) fn binder_bom(group: &str, artifact: &str) -> Option<&'static Self> {
        BINDER_BOMS.iter().find(|bom| bom.has_artifact(group, artifact))
    }

    fn has_artifact(&self, group: &str, artifact: &str) -> bool {
        self.artifacts
            .iter()
            .any(|listed| listed.ends_with(artifact) && listed.split_once(':') == Some((group, artifact)))
    }

    /// Looks up a library by its name in the version table.
    pub fn named(name: &str) -> Option<&'static Self> {
        LIBRARIES.iter().find(|library| library.name == name)
    }

    /// Returns the kafka-clients release that this library uses at `version`, or the reason why it is
    /// unknown. A patch version that is newer than the table is treated as the latest listed patch.
    pub fn clients_release(&self, version: &str) -> Result<BundledClients, String> {
        let open = version.strip_suffix('+').or((version == "latest.release").then_some(""));
        if let Some(stem) = open {
            let stem: Vec<u32> = stem.split('.').map_while(|part| part.parse().ok()).collect();
            let allowed = self
                .rows()
                .filter(|(_, last, _)| version_numbers(last).is_some_and(|last| last.starts_with(&stem)));
            let (_, last, release) = allowed.last().ok_or("it matches no known version")?;
            let note = format!("{version} read as {last}, the newest known version that it allows");
            return Ok(BundledClients { release, note: Some(note) });
        }

        let requested = version_numbers(version).ok_or("unrecognised version")?;
        let mut before = None;
        for (first, last, release) in self.rows() {
            let (Some(from), Some(to)) = (version_numbers(first), version_numbers(last)) else { continue };
            if from <= requested && requested <= to {
                return Ok(BundledClients { release, note: None });
            }
            if to < requested {
                before = Some((to, last, release));
            }
        }

        match before {
            Some((to, last, release)) if to[..2] == requested[..2] => {
                let note = format!(
                    "{} {version} is newer than the table of {}; read as {last}",
                    self.name,
                    table_date()
                );
                Ok(BundledClients { release, note: Some(note) })
            }
            _ => Err(format!("the kafka-clients release of {} {version} is unknown", self.name)),
        }
    }

    /// Returns an upper bound on the kafka-clients release for a library version that is not in the table,
    /// taken from the next listed version.
    pub(super) fn upper_bound(&self, version: &str) -> Option<Version> {
        let requested = version_numbers(version)?;
        let (.., release) = self.rows().find(|(first, ..)| version_numbers(first) > Some(requested))?;
        Version::parse(release)
    }

    /// Whether a version that the table lacks comes after all of its rows.
    pub(super) fn is_newer(&self, version: &str) -> bool {
        version_numbers(version).is_some()
            && self.upper_bound(version).is_none()
            && self.clients_release(version).is_err()
    }

    fn rows(&self) -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
        TABLE.lines().filter_map(|line| {
            let mut columns = line.split('\t');
            (columns.next()? == self.name).then_some(())?;
            Some((columns.next()?, columns.next()?, columns.next()?))
        })
    }
}

/// Whether an artifact is part of Apache Kafka and depends on the same release of kafka-clients.
pub(super) fn is_kafka_artifact(group: &str, artifact: &str) -> bool {
    let artifact = strip_scala_suffix(artifact);
    group == "org.apache.kafka"
        && (matches!(artifact, "kafka" | "kafka-clients" | "kafka-tools" | "kafka-test-common")
            || artifact.starts_with("kafka-streams")
            || artifact.starts_with("connect-")
            || artifact.starts_with("kafka-server"))
}

/// Whether an artifact outside Kafka's Maven group has a name that suggests a Kafka fork.
pub(super) fn may_be_fork(group: &str, artifact: &str) -> bool {
    matches!(artifact, CLIENTS | "org.apache.servicemix.bundles.kafka-clients")
        || (group == "com.linkedin.kafka" && is_kafka_artifact(KAFKA_GROUP, artifact))
}

/// Whether a known artifact depends on kafka-clients directly, rather than possibly through other artifacts.
pub(super) fn depends_directly(group: &str, artifact: &str) -> bool {
    match Library::of(group, artifact) {
        Some(library) => library.name != "spring-cloud-stream",
        None => {
            matches!(
                strip_scala_suffix(artifact),
                "kafka" | "kafka-clients" | "kafka-streams" | "connect-api"
            )
        }
    }
}

/// Whether the name of an artifact suggests that it depends on kafka-clients.
pub(super) fn may_depend_on_clients(group: &str, artifact: &str) -> bool {
    matches!(group, "io.confluent" | "io.debezium")
        || (group != "org.testcontainers" && (group.contains("kafka") || artifact.contains("kafka")))
}

/// Whether a BOM or a parent POM that is not in the table may manage the version of kafka-clients.
pub(super) fn may_manage_clients(group: &str, artifact: &str) -> bool {
    /// The prefixes of the well-known groups that ship or use a Kafka client.
    const WITH_CLIENTS: [&str; 5] =
        ["com.google.cloud.", "io.confluent", "io.projectreactor", "org.apache.", "org.spring"];
    const OTHER_UNRELATED: [&str; 6] = [
        "com.amazonaws",
        "io.ktor",
        "io.netty",
        "org.apache.logging.log4j",
        "org.sonatype.oss",
        "software.amazon.awssdk",
    ];
    let is_unrelated = OTHER_UNRELATED.contains(&group)
        || (is_well_known_group(group) && !WITH_CLIENTS.iter().any(|prefix| group.starts_with(prefix)));
    !is_unrelated && artifact != "spring-cloud-dependencies"
}

/// Whether a build script line mentions Kafka or a library that depends on it, in any notation.
pub(super) fn mentions_kafka(line: &str) -> bool {
    let names = ["kafka-clients", "kafka_clients", "kafkaClients", "kafka.clients"];
    // If a dot follows, this is a Java package and not the group.
    let is_group = || line.split("org.apache.kafka").skip(1).any(|after| !after.starts_with('.'));
    let libraries = || {
        LIBRARIES.iter().flat_map(|library| library.artifacts).filter_map(|artifact| artifact.split_once(':'))
    };
    is_group()
        || names.iter().any(|name| line.contains(name))
        || libraries().any(|(group, artifact)| line.contains(group) && line.contains(artifact))
        || ['"', '\''].iter().any(|quote| line.contains(&format!("{SPRING_BOOT_PLUGIN}{quote}")))
}

/// Strips the Scala version suffix from an artifact id.
fn strip_scala_suffix(artifact: &str) -> &str {
    match artifact.rsplit_once('_') {
        Some((stem, suffix)) if suffix.starts_with(['2', '3', '$']) => stem,
        _ => artifact,
    }
}

/// Returns the date on which the version table was generated.
fn table_date() -> &'static str {
    TABLE.lines().next().and_then(|line| line.rsplit(' ').next()).unwrap_or_default()
}

/// Parses the numeric components of a version, such as `2.3.1.RELEASE` or `3.30.0.1`.
fn version_numbers(version: &str) -> Option<[u32; 4]> {
    let mut numbers = [0; 4];
    // Flink's connectors append the Flink version: `4.0.1-2.0`.
    let parts = version
        .split('-')
        .next()?
        .split('.')
        .take_while(|part| part.bytes().all(|byte| byte.is_ascii_digit()));
    let mut count = 0;
    for (number, part) in numbers.iter_mut().zip(parts) {
        *number = part.parse().ok()?;
        count += 1;
    }
    (count >= 2).then_some(numbers)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn table_is_complete_sorted_and_lists_known_releases() {
        for line in TABLE.lines().skip(1) {
            let columns: Vec<&str> = line.split('\t').collect();
            assert_eq!(columns.len(), 4, "{line}");
            assert!(Library::named(columns[0]).is_some(), "{line}");
            assert!(version_numbers(columns[1]).unwrap() <= version_numbers(columns[2]).unwrap(), "{line}");
            assert!(Version::parse(columns[3]).unwrap().index().is_some(), "{line}");
        }
        for library in &LIBRARIES {
            let ends: Vec<_> = library
                .rows()
                .flat_map(|(first, last, _)| [version_numbers(first), version_numbers(last)])
                .collect();
            assert!(!ends.is_empty() && ends.is_sorted(), "{}", library.name);
        }
        assert_eq!(table_date().len(), 10);
    }

    #[test]
    fn library_is_identified_by_its_artifacts() {
        let name = |group, artifact| Library::of(group, artifact).map(|library| library.name);
        assert_eq!(name("org.springframework.boot", "spring-boot-starter-parent"), Some("spring-boot"));
        assert_eq!(name("com.typesafe.akka", "akka-stream-kafka_2.13"), Some("akka-stream-kafka"));
        assert_eq!(name("org.springframework.boot", "spring-boot-starter-web"), None);
        assert!(is_kafka_artifact("org.apache.kafka", "kafka_2.13"));
        assert!(is_kafka_artifact("org.apache.kafka", "kafka-streams-scala_2.13"));
        assert!(!is_kafka_artifact("org.apache.kafka", "generator"));
    }

    #[test]
    fn maps_spring_boot_versions_to_client_releases() {
        let boot = Library::named("spring-boot").unwrap();
        let release = |version| {
            boot.clients_release(version).map_or_else(|reason| reason, |bundled| bundled.release.into())
        };
        assert_eq!(release("1.5.22.RELEASE"), "0.10.1.1");
        assert_eq!(release("2.0.0.RELEASE"), "1.0.0");
        assert_eq!(release("2.3.12.RELEASE"), "2.5.1");
        assert_eq!(release("3.2.0"), "3.6.0");
        assert_eq!(release("3.2.4"), "3.6.1");
        assert_eq!(release("3.2.+"), "3.6.2");
        assert_eq!(
            release("1.4.0.RELEASE"),
            "the kafka-clients release of spring-boot 1.4.0.RELEASE is unknown"
        );
        assert_eq!(release("99.0.0"), "the kafka-clients release of spring-boot 99.0.0 is unknown");
        assert_eq!(release("99.+"), "it matches no known version");
        assert_eq!(release("${boot}"), "unrecognised version");
        let newer = boot.clients_release("3.2.99").unwrap();
        assert_eq!(newer.release, "3.6.2");
        assert!(newer.note.unwrap().starts_with("spring-boot 3.2.99 is newer than the table of 20"));
    }

    #[test]
    fn table_was_generated_after_the_newest_release() {
        let read = TABLE.lines().next().unwrap();
        assert!(
            read.contains(&format!("kafka-clients {} was the newest", Version::NEWEST)),
            "tests/harness/run tables reads it anew: {read}"
        );
    }
}
