//! Defines `Client`, and the `ParsedFile` that lists it.

use std::{
    collections::HashMap,
    fmt,
    sync::{Arc, Mutex, OnceLock},
};

use super::{setting::LayerSetting, stack::LayeredClient};
use crate::{
    base::source::{FileSpan, Source, Span},
    input::document::{
        ClientIdentity, ClientMetadata, Document, DocumentId, Gap, KeyIndex, Separator, SyntaxProblem,
    },
};

/// A Kafka client, or a worker, connector or broker, with the entries that it receives.
///
/// Rules and fixes read every input through this type. The entries are those of one document, or the winning
/// settings of several layers. They are ordered by file and position, and the last one for a key takes effect. A clone shares
/// them.
#[derive(Clone)]
pub struct Client {
    pub(super) settings: Settings,
    /// What the enclosing file says about the client. `None` if the client is a whole file that says nothing.
    pub(super) metadata: Option<Arc<ClientMetadata>>,
    pub(super) gaps: Vec<Gap>,

    /// The Connect worker that runs this connector, if it is known.
    pub(super) worker: Option<Arc<Client>>,
    /// The service and name of the client, which depend on the other files of a run.
    pub(super) identity: OnceLock<Arc<ClientIdentity>>,
}

/// Where the entries of a client are stored.
#[derive(Clone)]
pub(super) enum Settings {
    /// The client receives the entries of a document as they are written.
    Plain(Document),
    Layered(Arc<Flattened>),
}

/// The layers of a client, and their settings that take effect.
pub(super) struct Flattened {
    pub(super) layered: LayeredClient,
    pub(super) winners: Box<[Winner]>,
    /// The place of the first malformed escape among the winners.
    pub(super) malformed: Option<FileSpan>,
    /// The file that the client is listed under, or the client that it was split from.
    pub(super) owner: Client,
    /// The files of all clients that were attached together, in the order of the entries. The first lists them.
    pub(super) sources: Arc<[Source]>,
    pub(super) problems: Arc<ProblemCache>,
    pub(super) by_key: OnceLock<KeyIndex>,
    pub(super) by_raw_key: OnceLock<KeyIndex>,
}

/// The syntax problems of documents. The clients of one file share them.
pub(super) type ProblemCache = Mutex<HashMap<DocumentId, Arc<[SyntaxProblem]>>>;

/// A setting from a file that no later layer overrides.
pub(super) struct Winner {
    /// The index of the layer, and of the setting in it.
    pub(super) position: (usize, usize),
    /// The index of its file in [`Flattened::sources`].
    pub(super) file: usize,
    pub(super) marked_value: Box<str>,
    pub(super) key_span: Span,
    pub(super) value_span: Span,
    pub(super) separator: Separator,
    pub(super) line: usize,
    pub(super) last_line: usize,
    pub(super) has_lone_surrogate: bool,
    pub(super) is_malformed: bool,
}

impl Flattened {
    /// Returns the setting behind the entry at `index`.
    pub(super) fn setting(&self, index: usize) -> &LayerSetting {
        let (layer, setting) = self.winners[index].position;
        &self.layered.layers[layer].settings[setting]
    }
}

/// Returns the index of a file among `sources`, or their number if it is not one of them.
pub(super) fn position_of(source: &Source, sources: &[Source]) -> usize {
    sources.iter().position(|other| other.name() == source.name()).unwrap_or(sources.len())
}

/// A file, with the clients that are listed under it.
///
/// Most properties files configure one client as a whole. Other files have a *part* for each client, such as a
/// connector in a JSON list, or a Spring producer in one profile.
#[derive(Clone)]
pub struct ParsedFile {
    pub(super) whole: Client,
    pub(super) parts: Vec<Client>,
    /// This file, and then the others that contribute to its parts. Empty if it has no layered part.
    pub(super) sources: Arc<[Source]>,
    /// The entries of all parts, sorted by place and without duplicates.
    pub(super) part_entries: OnceLock<Box<[PartEntry]>>,
}

/// An entry that belongs to one or more parts of a file.
#[derive(Clone)]
pub(super) struct PartEntry {
    /// The place of the key and the value.
    pub(super) at: FileSpan,
    /// The index of the first part that contains the entry.
    pub(super) part: usize,
    /// Whether all parts that contain the entry have the same profile.
    pub(super) has_one_profile: bool,
}

/// Omits the entries, because they may contain secrets.
impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Client").field("source", self.source()).finish_non_exhaustive()
    }
}

impl fmt::Debug for ParsedFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ParsedFile").field("document", self.document()).finish_non_exhaustive()
    }
}
