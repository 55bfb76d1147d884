//! The exception handlers and timestamp extractors bundled with Kafka Streams.

use crate::base::version::{Version, VersionSet, releases};

/// A class bundled with Kafka Streams that can be used as a setting value.
#[derive(Clone, Copy, Debug)]
pub struct StreamsClass {
    /// The simple class name, without its package.
    pub name: &'static str,
    /// A word that identifies the keys that accept this class, such as `timestamp`.
    pub word: &'static str,
    /// The releases that include the class.
    pub releases: VersionSet,
}

const fn streams_class(name: &'static str, word: &'static str, releases: VersionSet) -> StreamsClass {
    StreamsClass { name, word, releases }
}

/// Every exception handler and timestamp extractor bundled with Kafka Streams.
pub const STREAMS_CLASSES: [StreamsClass; 11] = [
    streams_class("ConsumerRecordTimestampExtractor", "timestamp", releases!("0.10.0.0"..="0.10.1.1")),
    streams_class("DefaultProductionExceptionHandler", "production", releases!("1.1.0"..)),
    streams_class("FailOnInvalidTimestamp", "timestamp", releases!("0.10.2.0"..)),
    streams_class("LogAndContinueExceptionHandler", "deserialization", releases!("1.0.0"..)),
    streams_class("LogAndContinueProcessingExceptionHandler", "processing", releases!("3.9.0"..)),
    streams_class("LogAndFailExceptionHandler", "deserialization", releases!("1.0.0"..)),
    streams_class("LogAndFailProcessingExceptionHandler", "processing", releases!("3.9.0"..)),
    streams_class("LogAndSkipOnInvalidTimestamp", "timestamp", releases!("0.10.2.0"..)),
    streams_class("UsePartitionTimeOnInvalidTimestamp", "timestamp", releases!("2.5.0"..)),
    streams_class("UsePreviousTimeOnInvalidTimestamp", "timestamp", releases!("0.10.2.0"..="2.8.2")),
    streams_class("WallclockTimestampExtractor", "timestamp", releases!("0.10.0.0"..)),
];

/// Name suffixes of other classes in the same packages: handler interfaces and the types that they handle.
const OTHER_CLASS_SUFFIXES: [&str; 8] = [
    "Exception",
    "DeserializationExceptionHandler",
    "ProcessingExceptionHandler",
    "ProductionExceptionHandler",
    "StreamsUncaughtExceptionHandler",
    "TimestampExtractor",
    "Context",
    "Store",
];

impl StreamsClass {
    /// The packages of the exception handlers and the timestamp extractors, in that order.
    pub const PACKAGES: [&str; 2] =
        ["org.apache.kafka.streams.errors.", "org.apache.kafka.streams.processor."];

    /// Returns the fully qualified class name.
    #[must_use]
    pub fn full_name(&self) -> String {
        let [handlers, extractors] = Self::PACKAGES;
        let package = if self.name.ends_with("Handler") { handlers } else { extractors };
        format!("{package}{}", self.name)
    }

    /// Whether a class cannot exist: it is a bundled class without its package or from another release, or an
    /// unknown class in a package reserved for Streams.
    pub(super) fn is_missing(text: &str, version: Version) -> bool {
        let in_package = Self::PACKAGES.iter().find_map(|package| text.strip_prefix(package));
        let bundled = STREAMS_CLASSES.iter().find(|class| class.name == in_package.unwrap_or(text));
        match (in_package, bundled) {
            (None, bundled) => bundled.is_some(),
            (Some(_), Some(class)) => class.full_name() != text || !class.releases.contains(version),
            (Some(name), None) => !OTHER_CLASS_SUFFIXES.iter().any(|other| name.ends_with(other)),
        }
    }
}
