//! The two kinds of interruption that R can stand for. They give the same window, but only a pause has further limits.

use schemars::JsonSchema;
use serde::Serialize;

use super::{driver::Driver, inputs::InputName};

/// The kind of the longest interruption. Its name is the flag without dashes, and the key in `ackward.toml`.
#[derive(
    Debug,
    Clone,
    Copy,
    Default,
    PartialEq,
    Eq,
    Serialize,
    JsonSchema,
    strum::EnumString,
    strum::IntoStaticStr,
    strum::VariantArray,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Interruption {
    /// An interruption of a running client. The client's own limits apply to it.
    // It is the stricter kind, so it counts unless the user names one.
    #[default]
    Pause,
    /// The time until a replacement process runs.
    Restart,
}

impl Interruption {
    /// Returns the kind that applies, if it is known. Flink resumes its transactions, so both names mean its restart.
    pub(crate) fn of(driver: Option<Driver>, given: Option<Self>) -> Option<Self> {
        if driver == Some(Driver::Flink) { Some(Self::Restart) } else { given }
    }

    pub(crate) fn name(self) -> &'static str {
        self.into()
    }
}

impl InputName {
    /// Returns the words for the input in a message.
    pub(crate) fn word(self, kind: Option<Interruption>) -> &'static str {
        match self {
            Self::Restart => kind.map_or("pause or restart", Interruption::name),
            _ => self.description(),
        }
    }

    /// Returns the input's key in `ackward.toml`, which is also its flag without dashes.
    pub(crate) fn key(self, kind: Option<Interruption>) -> &'static str {
        match self {
            Self::Restart => kind.unwrap_or_default().name(),
            _ => self.name(),
        }
    }

    pub(crate) fn flag(self, kind: Option<Interruption>) -> String {
        format!("--{}", self.key(kind))
    }
}
