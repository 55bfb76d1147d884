//! Renders effective settings as text, JSON or a properties file.

mod framework;
pub(super) mod json;
mod messages;
#[cfg(feature = "web")]
pub(crate) mod page;
mod profiles;
mod properties;
mod report;
#[cfg(any(feature = "system", feature = "web"))]
mod resolve;
mod text;

use std::io::{self, Write};

pub use json::EffectiveJson;
#[cfg(feature = "system")]
pub(crate) use profiles::sort_by_client;
pub use report::{ClientOfFile, EffectiveReport, ReleaseRun, differences};
pub(super) use {messages::role_name, report::redacted_value};

use super::TextStyle;

/// The output format of `ackward effective`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EffectiveFormat {
    /// Human-readable text.
    Text {
        /// Whether to also show settings that have their default value.
        all: bool,
    },
    /// The stable JSON format.
    Json,
    /// A properties file that sets every value explicitly.
    Properties,
}

impl EffectiveFormat {
    /// Writes the report in this format.
    pub fn write<'a, C>(
        self,
        report: EffectiveReport<'_, C>,
        style: TextStyle,
        out: &mut dyn Write,
    ) -> io::Result<()>
    where
        C: Iterator<Item = ClientOfFile<'a>>,
    {
        match self {
            Self::Text { all } => text::write(report, all, style, out),
            Self::Json => json::write(report, out),
            Self::Properties => properties::write(report, out),
        }
    }
}
