//! Serdes, handlers and extractors that Streams cannot instantiate.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            definition::{Argument, FileRule, Variant},
            file_context::FileContext,
            nearest,
        },
    },
    base::version::{Version, VersionSet, release},
    input::client::ClientEntry,
    model::framework::{Framework, STREAMS_CLASSES, StreamsClass, missing_class_exception},
};

const SERIALIZATION: &str = "org.apache.kafka.common.serialization.";

/// The types for which `Serdes` has a nested class.
const SERDES: [&str; 12] = [
    "Boolean",
    "ByteArray",
    "ByteBuffer",
    "Bytes",
    "Double",
    "Float",
    "Integer",
    "Long",
    "Short",
    "String",
    "UUID",
    "Void",
];

/// The first release that loads a default serde only where the topology names none (KIP-741).
const LOADS_SERDES_ON_DEMAND: Version = release!("3.0.0");

/// The effect of a class that Streams cannot use.
#[derive(Clone, Copy)]
enum ClassFailure {
    /// The class does not exist, which `StreamsConfig` detects.
    RefusesToStart,
    FailsWhenLoaded,
    /// The class is loaded only if a step of the topology needs this setting.
    FailsIfUsed,
}

/// Reports classes that Streams cannot use, if there is an obvious replacement.
pub(in crate::analysis::rule) fn check_classes(cx: &mut FileContext<'_>) {
    for entry in cx.file.client.entries() {
        let Some((intended, releases)) = diagnose_unusable_class(entry, cx.releases) else { continue };
        for version in releases.iter().rev() {
            report(cx, entry, effect_of(entry, version), &intended, VersionSet::one(version));
        }
    }
}

/// Reports a class that does not exist, unless [`check_classes`] already reports it.
pub(in crate::analysis::rule) fn report_missing_class(cx: &mut FileContext<'_>, entry: ClientEntry<'_>) {
    if diagnose_unusable_class(entry, cx.releases).is_none() {
        report(cx, entry, ClassFailure::RefusesToStart, "", cx.releases);
    }
}

fn report(
    cx: &mut FileContext<'_>,
    entry: ClientEntry<'_>,
    effect: ClassFailure,
    intended: &str,
    releases: VersionSet,
) {
    let (variant, severity, outcome) = match effect {
        ClassFailure::RefusesToStart => (Variant::Missing, Severity::Error, Outcome::RefusesToStart),
        ClassFailure::FailsWhenLoaded => (Variant::Default, Severity::Error, Outcome::FailsLater),
        ClassFailure::FailsIfUsed => (Variant::IfUsed, Severity::Warning, Outcome::FailsLater),
    };
    cx.report_at(FileRule::StreamsClassUnusable, entry)
        .only_on(releases)
        .grade(severity, outcome)
        .variant(variant)
        .arg(Argument::Meant, intended);
}

fn effect_of(entry: ClientEntry<'_>, version: Version) -> ClassFailure {
    // This key has the type STRING, so Streams does not look for its class at start-up.
    if entry.key == "windowed.inner.class.serde" {
        return ClassFailure::FailsIfUsed;
    }
    // A name without its package, such as `StringSerde`, is no class either.
    let class = entry.trimmed_marked_value();
    if !class.starts_with("org.apache.kafka.")
        || missing_class_exception(Framework::Streams, class, version).is_some()
    {
        return ClassFailure::RefusesToStart;
    }

    match entry.key.rsplit_once(".serde") {
        Some((_, ".inner")) => ClassFailure::FailsIfUsed,
        Some((_, "")) if version >= LOADS_SERDES_ON_DEMAND => ClassFailure::FailsIfUsed,
        _ => ClassFailure::FailsWhenLoaded,
    }
}

/// If Streams cannot use an entry's class, returns the suggested class and the affected releases.
fn diagnose_unusable_class(entry: ClientEntry<'_>, releases: VersionSet) -> Option<(String, VersionSet)> {
    let value = entry.trimmed_marked_value();
    let releases = releases.intersection(Framework::Streams.releases_of(entry.key));
    if releases.is_empty() {
        None
    } else if [".serde", ".serde.inner"].iter().any(|name| entry.key.ends_with(name)) {
        intended_serde(value).filter(|intended| intended != value).map(|intended| (intended, releases))
    } else {
        let class = intended_handler(entry.key, value)?;
        let (intended, releases) = match class.full_name() {
            intended if intended == value => (String::new(), releases.difference(class.releases)),
            intended => (intended, releases),
        };
        (!releases.is_empty()).then_some((intended, releases))
    }
}

/// Returns the serde class intended by a value such as `StringSerializer`, `Serdes.String()` or
/// `Serdes.StringSerde`.
fn intended_serde(value: &str) -> Option<String> {
    let name = value.strip_prefix(SERIALIZATION).unwrap_or(value);
    let name = name.strip_prefix("Serdes").map_or(name, |rest| rest.trim_start_matches(['.', '$']));
    let name = name.split('(').next()?;
    let stem = ["Deserializer", "Serializer", "Serde"].iter().find_map(|suffix| name.strip_suffix(suffix));
    let type_name = SERDES.iter().find(|type_name| **type_name == stem.unwrap_or(name))?;
    Some(format!("{SERIALIZATION}Serdes${type_name}Serde"))
}

/// Suggests the built-in exception handler or timestamp extractor for a class name that is unqualified,
/// misspelled or of the wrong kind for `key`.
fn intended_handler(key: &str, value: &str) -> Option<&'static StreamsClass> {
    let expects_handler = key.ends_with(".exception.handler") || key.ends_with("timestamp.extractor");
    let candidates = || STREAMS_CLASSES.iter().filter(|class| expects_handler && key.contains(class.word));
    let named = |name: &str| candidates().find(|class| class.name == name);
    let in_package = StreamsClass::PACKAGES.iter().find_map(|package| value.strip_prefix(package));
    let name = in_package.unwrap_or(value);
    let is_built_in = in_package.is_some() || STREAMS_CLASSES.iter().any(|class| class.name == name);
    // Deserialization errors and processing errors each have a handler with these names.
    let counterpart = || {
        let start = ["LogAndContinue", "LogAndFail"].into_iter().find(|start| name.starts_with(start))?;
        candidates().find(|class| is_built_in && class.name.starts_with(start))
    };
    let similar = || named(nearest::closest_word(candidates().map(|class| class.name), in_package?)?);
    named(name).or_else(counterpart).or_else(similar)
}
