//! The severity and the outcome of a finding.
//!
//! Rule files use the same enums, so the build script compiles this module too.

use serde::Deserialize;

/// The severity of a finding.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Deserialize, strum::IntoStaticStr)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "lowercase")]
pub enum Severity {
    /// For information only.
    Info,
    /// The client runs, but not as the file suggests, or a guarantee is silently weaker.
    Warning,
    /// The client or the broker rejects the configuration.
    Error,
}

impl Severity {
    /// Returns the lower-case name: `info`, `warning` or `error`.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

/// The consequence of a finding at run time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Deserialize, strum::IntoStaticStr)]
#[cfg_attr(ackward_schema, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
#[non_exhaustive]
pub enum Outcome {
    /// The client's constructor throws an exception.
    RefusesToStart,
    /// The client starts, but fails in a call, in a handshake or on the broker.
    FailsLater,
    /// The client uses a value other than the configured one.
    SilentlyDifferent,
    /// The client runs as configured, but guarantees less than it appears to.
    WeakerGuarantee,
    /// The setting is ignored.
    Ignored,
    /// The configuration works, but could be clearer.
    Hygiene,
}

impl Outcome {
    /// Returns the name used in JSON output, such as `refuses-to-start`.
    pub fn name(self) -> &'static str {
        self.into()
    }
}
