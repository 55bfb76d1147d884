//! Identifies the frameworks, platforms and input kinds that need special handling in readers, rules and
//! commands.

use strum::{EnumString, IntoStaticStr};

use super::types::{Client, ParsedFile};
use crate::input::document::ClientMetadata;

/// The origin of a client's settings: a framework, a platform or a kind of input.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, EnumString, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Host {
    Spring,
    Quarkus,
    Micronaut,
    Camel,
    Flink,
    Kubernetes,
    Strimzi,
    /// A map of Kafka keys under an application-defined name.
    Application,
    Code,
    Log,
}

impl Host {
    /// Returns the name used in [`ClientMetadata::holder`] and as `source` in JSON output.
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    /// Returns the host of a client.
    pub(crate) fn of(client: &Client) -> Option<Self> {
        client.source_kind()?.parse().ok()
    }

    /// Returns the host of a file's clients, if they all have the same one.
    pub(crate) fn of_file(file: &ParsedFile) -> Option<Self> {
        file.source_kind(None)?.parse().ok()
    }

    pub(crate) fn is_source_of(self, metadata: &ClientMetadata) -> bool {
        metadata.holder == Some(self.name())
    }
}
