//! Renders the result of `ackward txn-window` as text, JSON, Markdown or SVG.

mod chart;
#[cfg(any(feature = "system", feature = "web"))]
pub(crate) mod command;
mod draw;
pub mod exactly_once;
pub mod json;
mod labels;
pub mod line;
pub mod markdown;
pub mod messages;
#[cfg(feature = "system")]
pub(crate) mod overview;
#[cfg(feature = "web")]
pub(crate) mod page;
#[cfg(feature = "system")]
pub(crate) mod plan;
pub(crate) mod repeats;
mod summary;
pub mod svg;
mod table;
pub mod text;
