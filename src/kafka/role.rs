//! The kinds of Kafka component that a file, or a part of one, can configure.
//!
//! Rule files use the same names, so the build script that reads them also compiles this module.

use std::{fmt, str::FromStr};

use serde::Deserialize;

/// The kind of component that a file configures.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Deserialize, strum::IntoStaticStr)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[allow(missing_docs, reason = "doc comments would appear in the JSON schema")]
#[strum(serialize_all = "kebab-case")]
pub enum Role {
    Producer,
    Consumer,
    // From 3.9.0.
    ShareConsumer,
    // From 0.11.0.0.
    Admin,
    // Several clients in one file. This role is only inferred; users cannot declare it.
    #[serde(skip)]
    Shared,
    Streams,
    ConnectWorker,
    Connector,
    // MirrorMaker 2, whose keys name clusters and flows.
    MirrorMaker,
    Broker,
}

impl Role {
    /// Every role.
    pub const ALL: [Self; 10] = [
        Self::Producer,
        Self::Consumer,
        Self::ShareConsumer,
        Self::Admin,
        Self::Shared,
        Self::Streams,
        Self::ConnectWorker,
        Self::Connector,
        Self::MirrorMaker,
        Self::Broker,
    ];

    /// Returns the name used on the command line and in JSON, such as `share-consumer`.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

impl fmt::Display for Role {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Role {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let role = Self::ALL.into_iter().find(|role| role.name() == text);
        role.ok_or_else(|| {
            format!("unknown role `{text}`; use one of {}", Self::ALL.map(Self::name).join(", "))
        })
    }
}
