//! The `spring.kafka.*` properties of Spring Boot's `KafkaProperties`, and the client setting that each maps
//! to. `tests/harness/spring/run names` extracts them from Spring Boot releases.

use std::sync::LazyLock;

use crate::{
    base::version::{Version, VersionSet, release},
    input::frameworks::config_source::relaxed_name,
};

/// The property table. Its columns are the name, the value type, the client setting or `-`, and the first and
/// last kafka-clients releases bundled with a Spring Boot version that has the property.
const TABLE: &str = include_str!("keys.tsv");

/// The type to which Spring converts a property's value before passing it to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum SpringType {
    Text,
    Class,
    List,
    Boolean,
    Integer,
    Duration,
    Size,
    /// An enum with these constants, in the spelling that Kafka clients use.
    Enum(&'static [&'static str]),
    Resource,
    Map,
}

impl SpringType {
    /// Determines the type from the table's type column and the property name. The name is needed because the
    /// table uses `text` for strings, classes and integers, and does not list enum constants.
    fn from_column(column: &str, name: &str) -> Option<Self> {
        Some(match (column, name.rsplit('.').next()?) {
            (
                "text",
                "ack-count" | "attempts" | "concurrency" | "max-poll-records" | "replication-factor"
                | "retries",
            ) => Self::Integer,
            ("text", last) if last.ends_with("serializer") => Self::Class,
            ("enum", "ack-mode") => {
                Self::Enum(&["record", "batch", "time", "count", "count_time", "manual", "manual_immediate"])
            }
            ("enum", "control-flag") => Self::Enum(&["required", "requisite", "sufficient", "optional"]),
            ("enum", "isolation-level") => Self::Enum(&["read_committed", "read_uncommitted"]),
            ("enum", "type") => Self::Enum(&["single", "batch"]),
            ("text", _) => Self::Text,
            ("list", _) => Self::List,
            ("truth", _) => Self::Boolean,
            ("duration", _) => Self::Duration,
            ("size", _) => Self::Size,
            ("resource", _) => Self::Resource,
            ("map", _) => Self::Map,
            _ => return None,
        })
    }

    /// Returns a short description of the accepted values.
    pub(super) fn description(self) -> &'static str {
        match self {
            Self::Text => "a string",
            Self::Class => "a class name",
            Self::List => "a list",
            Self::Boolean => "true or false",
            Self::Integer => "an integer",
            Self::Duration => "a duration such as 500ms or 30s",
            Self::Size => "a size such as 512B or 16KB",
            Self::Enum(["record", ..]) => {
                "record (commit after each record), batch (after each poll's records; the default), time, \
                 count or count_time (after a batch, once ack-time or ack-count is reached), manual (after a \
                 batch, what the listener acknowledged) or manual_immediate (when it acknowledges)"
            }
            Self::Enum(["required", ..]) => "required, requisite, sufficient or optional",
            Self::Enum(["read_committed", ..]) => "read_committed or read_uncommitted",
            Self::Enum(["single", ..]) => "single or batch",
            Self::Enum(_) => "an enum constant, in any case",
            Self::Resource => "a resource such as file:/x or classpath:x",
            Self::Map => "a map of strings",
        }
    }
}

/// A `spring.kafka.*` property that Spring Boot defines.
pub(super) struct BootProperty {
    /// The documented name after `spring.kafka.`, such as `producer.buffer-memory`.
    pub(super) name: &'static str,
    /// The name in the normalised form used for Spring's relaxed binding.
    relaxed_name: String,
    pub(super) kind: SpringType,
    /// The Kafka setting that clients receive, or `None` if only Spring reads the property.
    pub(super) key: Option<&'static str>,
    /// The kafka-clients releases bundled with the Spring Boot versions that have this property.
    releases: VersionSet,
}

static PROPERTIES: LazyLock<Vec<BootProperty>> = LazyLock::new(|| {
    let row = |line: &'static str| {
        let mut columns = line.split('\t');
        let name = columns.next()?;
        let kind = columns.next()?;
        let key = columns.next()?;
        let (from, to) = (Version::parse(columns.next()?)?, columns.next()?);
        let to = if to == "newest" { Version::NEWEST } else { Version::parse(to)? };
        let relaxed_name = relaxed_name(name);
        Some(BootProperty {
            name,
            relaxed_name,
            kind: SpringType::from_column(kind, name)?,
            key: Some(key).filter(|key| *key != "-"),
            releases: VersionSet::range(from, to),
        })
    };
    TABLE.lines().skip(1).filter_map(row).collect()
});

/// Looks up a property by its relaxed name.
pub(super) fn lookup(relaxed_name: &str) -> Option<&'static BootProperty> {
    PROPERTIES.iter().find(|property| match relaxed_name.strip_prefix(&*property.relaxed_name) {
        Some(rest) => rest.is_empty() || (property.kind == SpringType::Map && rest.starts_with('.')),
        None => false,
    })
}

/// Returns the kafka-clients releases bundled with the Spring Boot versions that have a property. If the
/// first Spring Boot with Kafka support had it, all older releases are included too.
pub(super) fn releases(relaxed_name: &str) -> VersionSet {
    let rows = PROPERTIES.iter().filter(|property| property.relaxed_name == relaxed_name);
    let bundled = rows.map(|property| property.releases).fold(VersionSet::NONE, VersionSet::union);
    match (bundled.iter().next(), bundled.newest()) {
        (Some(first), Some(last)) if first > FIRST_BUNDLED_RELEASE => VersionSet::range(first, last),
        (_, Some(last)) => VersionSet::range(Version::OLDEST, last),
        _ => VersionSet::ALL,
    }
}

/// The kafka-clients release bundled with the first Spring Boot version that supports Kafka.
const FIRST_BUNDLED_RELEASE: Version = release!("0.10.1.1");

/// Returns the kafka-clients releases bundled with the Spring Boot versions that have the property
/// `spring.kafka.<name>`. If the first Spring Boot with Kafka support had it, all older releases are included
/// too.
#[must_use]
pub(crate) fn releases_of(name: &str) -> VersionSet {
    releases(&relaxed_name(name))
}

/// Whether Spring Boot defines the property `spring.kafka.<name>`.
#[must_use]
pub(crate) fn is_known(name: &str) -> bool {
    documented_name(name).is_some()
}

/// Returns the spelling that Spring Boot's documentation uses for `name`, a property name without the
/// `spring.kafka.` prefix.
#[must_use]
pub(crate) fn documented_name(name: &str) -> Option<&'static str> {
    lookup(&relaxed_name(name)).map(|property| property.name)
}

/// Returns the documented names of all `spring.kafka.*` properties, without that prefix.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    PROPERTIES.iter().map(|property| property.name)
}

/// Returns the allowed values of the boolean or enum property `spring.kafka.<name>`.
#[cfg(feature = "lsp")]
pub(crate) fn constants(name: &str) -> &'static [&'static str] {
    match lookup(&relaxed_name(name)).map(|property| property.kind) {
        Some(SpringType::Boolean) => &["true", "false"],
        Some(SpringType::Enum(constants)) => constants,
        _ => &[],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_is_read() {
        assert_eq!(PROPERTIES.len(), TABLE.lines().count() - 1);
    }

    #[test]
    fn every_property_is_audited() {
        for name in names() {
            assert!(
                crate::input::frameworks::config_source::audit::SPRING.has("boot", name),
                "{name} has no row in the audit"
            );
        }
    }
}
