//! The syntax-independent form of a configuration file: its entries and comments, their spans, and how to
//! edit them.
//!
//! A reader builds a [`Document`] with a [`Draft`] and supplies a [`Grammar`] for the syntax-specific
//! operations. Later stages can therefore work with a document without knowing its syntax.
//! Read `types.rs` first, then `draft.rs`.
//!
//! A reader can:
//!
//! - give an entry the flat key that classification and rules expect, while recording the original spelling
//!   and the spans of its parent keys ([`Nested`]);
//! - take entries from a region that needs its own decoding. Spans always refer to the file. Keys and values
//!   that differ from the bytes at their spans are stored separately, and [`Grammar::locate`] maps a range of
//!   decoded text back to the file. Each grammar belongs to one document and may keep state for this;
//! - decline any edit that it cannot make reliably, in which case no fix is offered;
//! - report syntax problems ([`Grammar::problems`]) and the edits that fix them.

mod because;
mod by_line;
mod change;
mod draft;
mod embedded;
mod embedded_json;
mod find;
mod gap;
mod gap_kind;
mod host;
mod identity;
mod joined_lines;
mod key_index;
mod metadata;
mod problem;
mod record;
#[cfg(test)]
mod tests;
mod types;
mod unparsed;

pub use self::because::{Because, FrameworkDefault};
pub(crate) use self::by_line::read_by_line;
pub use self::change::{Change, EmbeddedText, NewEntry};
pub use self::draft::{Draft, ParsedEntry};
pub use self::embedded::{EmbeddedDocument, embed};
pub(crate) use self::embedded_json::starts_like_json;
pub(crate) use self::gap::{Gap, Limit};
pub use self::gap_kind::GapKind;
pub(crate) use self::host::Host;
pub(crate) use self::identity::NamedEnvironment;
pub(crate) use self::identity::{
    ClientIdentity, ContainerId, EndpointKind, ServiceName, describe_environments,
};
pub(crate) use self::joined_lines::JoinedLines;
pub(crate) use self::key_index::KeyIndex;
pub(crate) use self::metadata::RequestedReleases;
pub use self::metadata::{ClientKind, ClientMetadata, Container, DeclaredReleases, FrameworkSetting};
pub use self::problem::{SyntaxKind, SyntaxProblem};
pub use self::record::{MAX_OFFSET, Nested, Separator};
pub use self::types::{Comment, Document, Entry, Grammar, Syntax};
pub(crate) use self::types::{DocumentId, UNKNOWN};
pub use self::unparsed::unparsed_document;
