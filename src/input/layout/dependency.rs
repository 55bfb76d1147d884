//! One dependency, as a build file declares it.

/// The prefixes of widely used groups. Their libraries do not wrap an application's Kafka clients.
const WELL_KNOWN: &[&str] = &[
    "ch.qos",
    "com.fasterxml",
    "com.github.ben-manes",
    "com.google",
    "com.h2database",
    "com.mysql",
    "com.squareup",
    "com.zaxxer",
    "commons-",
    "io.confluent",
    "io.github.openfeign",
    "io.github.resilience4j",
    "io.grpc",
    "io.jsonwebtoken",
    "io.micrometer",
    "io.mockk",
    "io.opentelemetry",
    "io.projectreactor",
    "io.rest-assured",
    "io.springfox",
    "io.swagger",
    "jakarta",
    "javax",
    "junit",
    "mysql",
    "net.logstash",
    "org.apache",
    "org.aspectj",
    "org.assertj",
    "org.awaitility",
    "org.flywaydb",
    "org.hibernate",
    "org.jetbrains",
    "org.junit",
    "org.liquibase",
    "org.mapstruct",
    "org.mariadb",
    "org.mockito",
    "org.modelmapper",
    "org.mongodb",
    "org.openapitools",
    "org.postgresql",
    "org.projectlombok",
    "org.slf4j",
    "org.spring",
    "org.testcontainers",
    "org.webjars",
    "redis.clients",
    "tools.jackson",
];

/// A dependency of production code.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Dependency {
    Library {
        group: String,
        artifact: String,
    },
    /// A Gradle project, by the last name of its path.
    Project(String),
    /// A variable, an entry of a version catalogue or any other expression, such as `libs.spring.kafka`.
    Unresolved(String),
}

impl Dependency {
    /// Parses coordinates such as `org.apache.kafka:kafka-clients:3.9.1`.
    pub(super) fn from_coordinates(text: &str) -> Option<Self> {
        let is_name =
            |name: &&str| !name.is_empty() && !name.contains(|c: char| c.is_whitespace() || c == '/');
        let mut names = text.split(':');
        let group = names.next().filter(is_name)?;
        let artifact = names.next().filter(is_name)?;
        Some(Self::Library { group: group.into(), artifact: artifact.into() })
    }

    /// Returns the artifact, the project's name or the expression.
    pub(crate) fn name(&self) -> &str {
        let (Self::Library { artifact: name, .. } | Self::Project(name) | Self::Unresolved(name)) = self;
        name
    }

    pub(crate) fn group(&self) -> Option<&str> {
        if let Self::Library { group, .. } = self { Some(group) } else { None }
    }

    /// Whether the name contains any of `parts`. Dots count as hyphens, as they do in a version catalogue.
    pub(crate) fn name_contains(&self, parts: &[&str]) -> bool {
        let name = self.name().replace('.', "-");
        parts.iter().any(|part| name.contains(part))
    }

    /// Whether the dependency is a widely used library, rather than one of the organisation's own.
    pub(crate) fn is_well_known(&self) -> bool {
        self.group().is_some_and(is_well_known_group)
    }
}

pub(crate) fn is_well_known_group(group: &str) -> bool {
    WELL_KNOWN.iter().any(|prefix| group.starts_with(prefix))
}
