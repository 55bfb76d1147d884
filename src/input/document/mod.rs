//! A file in any syntax → what everything above speaks to: its entries and comments with their places, and
//! how its syntax writes things back.
//!
//! A reader (`.properties` is the first) makes a [`Document`] with a [`Draft`], and hands it a [`Grammar`]:
//! what only that syntax knows. Nothing above asks which syntax that is in order to work with a document.
//!
//! What a reader may do:
//!
//! - give an entry a flat key, as classification and rules know keys, and beside it what the file says in its
//!   stead: the key as written and the places of the names above it ([`Nested`]);
//! - take entries from a part of the file that is decoded in a way of its own. All spans are those of the
//!   file; keys and values that are not the bytes at their spans are kept apart, and [`Grammar::locate`]
//!   finds the way back from a part of such a text. A grammar is made for one document and may hold what it
//!   needs for that;
//! - refuse: each way of writing back may answer that it cannot be done surely. Then nothing is mended;
//! - say what is wrong with the text itself ([`Grammar::problems`]), and what would mend it.

mod change;
mod draft;
mod find;
mod gap;
mod host;
mod inset;
mod joined_lines;
mod names;
mod parts;
mod place;
mod problem;
mod record;
mod seam;
mod shared;
mod source_map;
#[cfg(test)]
mod tests;
mod unread;

pub use self::change::{Change, Inset, NewEntry};
pub use self::draft::{Draft, Read};
pub(crate) use self::gap::{Gap, Limit};
pub(crate) use self::host::Host;
pub use self::inset::{Within, placed};
pub(crate) use self::joined_lines::JoinedLines;
pub use self::place::{Container, Given, Named, Place, Reader};
pub use self::problem::{SyntaxKind, SyntaxProblem};
pub use self::record::{LARGEST, Nested, Separator};
pub use self::seam::{Comment, Document, Entry, Grammar, Syntax};
pub(crate) use self::shared::UNKNOWN;
pub(crate) use self::source_map::SourceMap;
pub use self::unread::unread;
