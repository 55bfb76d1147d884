//! The ways to refer to a file and to a client.

use crate::{base::source::Span, kafka::Role};

/// Identifies a file by its index among those that the run loaded.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct FileId(pub usize);

/// Identifies a client by the file that lists it, and its index there.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) struct ClientId {
    pub(crate) file: FileId,
    /// The index of the part, or 0 for a file without parts.
    pub(crate) part: usize,
}

/// Identifies a client in one environment within a run. It survives when rows or findings are merged or moved.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum ClientKey {
    /// A client in a part of a file. `inner` is its name within a framework.
    Read { path: String, part: usize, role: Role, inner: Option<String> },
    /// A part of a file whose role is unknown.
    Undecided { path: String, part: usize },
    /// A place that may create a client.
    Unread { path: String, span: Option<Span>, role: Option<Role> },
}
