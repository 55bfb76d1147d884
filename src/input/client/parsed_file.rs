//! Access to a file's document and to its clients.

use std::sync::{Arc, OnceLock};

use super::{
    stack::LayeredClient,
    types::{Client, ParsedFile, PartEntry},
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{FileSpan, Source},
    },
    input::document::{ClientMetadata, Document, Gap, Host, Syntax},
};

impl From<Client> for ParsedFile {
    fn from(whole: Client) -> Self {
        Self { whole, parts: Vec::new(), sources: Arc::default(), part_entries: OnceLock::new() }
    }
}

impl From<Document> for ParsedFile {
    fn from(document: Document) -> Self {
        Client::from(document).into()
    }
}

impl ParsedFile {
    /// Returns the file's entries and comments.
    #[must_use]
    pub fn document(&self) -> &Document {
        self.whole.document()
    }

    /// Returns the file's name and text.
    #[must_use]
    pub fn source(&self) -> &Source {
        self.whole.source()
    }

    /// Returns the syntax that the file was parsed as.
    #[must_use]
    pub fn syntax(&self) -> Syntax {
        self.whole.syntax()
    }

    /// Returns all entries of the file as one client. That is the file's only client, unless it has parts.
    #[must_use]
    pub const fn whole(&self) -> &Client {
        &self.whole
    }

    /// Returns the clients that the file configures separately. An entry may belong to several of them.
    #[must_use]
    pub fn parts(&self) -> &[Client] {
        &self.parts
    }

    /// Returns the parts, or the whole file if it has none.
    #[must_use]
    pub fn clients(&self) -> &[Client] {
        if self.parts.is_empty() { std::slice::from_ref(&self.whole) } else { &self.parts }
    }

    /// Returns the clients whose family is not Java.
    pub(crate) fn non_java_clients(&self) -> impl Iterator<Item = &LayeredClient> {
        self.parts.iter().chain([&self.whole]).filter_map(Client::non_java)
    }

    /// Returns the other files that contribute to the clients.
    pub(crate) fn other_sources(&self) -> &[Source] {
        self.sources.get(1..).unwrap_or_default()
    }

    /// Returns the application profile of the entry at `at`, if all clients that receive it have the same one.
    #[must_use]
    pub fn profile(&self, at: Option<&FileSpan>) -> Option<&str> {
        match at.and_then(|at| self.part_entry_at(at)) {
            Some(indexed) if indexed.has_one_profile => self.parts[indexed.part].profile(),
            Some(_) => None,
            None => self.whole.profile(),
        }
    }

    /// Returns the kind of source, such as `compose`, of the entry at `at`. Without one, returns the kind that
    /// all clients in the file share.
    #[must_use]
    pub fn source_kind(&self, at: Option<&FileSpan>) -> Option<&'static str> {
        at.and_then(|at| self.part_at(at)).map_or_else(|| self.host(), Client::host).map(Host::name)
    }

    /// Returns the host of the file's clients, if they all have the same one.
    pub(crate) fn host(&self) -> Option<Host> {
        let mut hosts = self.clients().iter().map(Client::host);
        let first = hosts.next()??;
        hosts.all(|other| other == Some(first)).then_some(first)
    }

    /// Returns the first part with an entry at the start of `at`.
    pub(crate) fn part_at(&self, at: &FileSpan) -> Option<&Client> {
        self.part_entry_at(at).map(|indexed| &self.parts[indexed.part])
    }

    /// Returns the part entry that contains the start of `at`, or ends there.
    fn part_entry_at(&self, at: &FileSpan) -> Option<&PartEntry> {
        let indexed = self.part_entries.get_or_init(|| self.index_part_entries());
        let start = (at.source.name(), at.span.start);
        let next = indexed.partition_point(|entry| (entry.at.source.name(), entry.at.span.start) <= start);
        indexed
            .get(next.checked_sub(1)?)
            .filter(|entry| entry.at.is_in(&at.source) && at.span.start <= entry.at.span.end)
    }

    fn index_part_entries(&self) -> Box<[PartEntry]> {
        let indexed = self.parts.iter().enumerate().flat_map(|(index, part)| {
            part.entries().map(move |entry| PartEntry {
                at: entry.location(),
                part: index,
                has_one_profile: true,
            })
        });
        let mut indexed: Vec<PartEntry> = indexed.collect();
        indexed.sort_by(|a, b| (a.at.source.name(), a.at.span).cmp(&(b.at.source.name(), b.at.span)));

        // An entry that several parts share is listed once, under the first of them.
        let profile = |indexed: &PartEntry| self.parts[indexed.part].profile();
        indexed.dedup_by(|next, first| {
            let is_same = next.at == first.at;
            if is_same && profile(next) != profile(first) {
                first.has_one_profile = false;
            }
            is_same
        });
        indexed.into()
    }

    /// Returns the gaps of the file and its parts, in file order and without duplicates.
    pub(crate) fn gaps(&self) -> Vec<Gap> {
        sorted_unique([&self.whole].into_iter().chain(&self.parts).flat_map(|client| &client.gaps).cloned())
    }

    /// Whether the whole file was skipped: it has gaps, but no entries or clients.
    pub(crate) fn is_skipped(&self) -> bool {
        let Self { whole, parts, .. } = self;
        !whole.gaps.is_empty() && whole.entries().len() == 0 && parts.is_empty() && !whole.is_part()
    }

    pub(crate) fn with_gaps(mut self, gaps: impl IntoIterator<Item = Gap>) -> Self {
        self.whole.gaps.extend(gaps);
        self
    }

    /// Removes the file's own gaps that `is_removed` selects.
    pub(crate) fn without_gaps(mut self, is_removed: fn(&Gap) -> bool) -> Self {
        self.whole.gaps.retain(|gap| !is_removed(gap));
        self
    }

    /// Returns a copy of the file with other parts.
    pub(crate) fn with_parts(&self, parts: Vec<Client>) -> Self {
        Self { parts, sources: Arc::clone(&self.sources), ..self.whole.clone().into() }
    }

    /// Returns a copy in which the whole file has the specified metadata.
    pub(crate) fn with_metadata(&self, metadata: ClientMetadata) -> Self {
        Self { whole: self.whole.clone().with_metadata(metadata), ..self.clone() }
    }

    /// Returns a copy with the selected parts, and the brokers that they connect to.
    pub(crate) fn with_selected_parts(&self, is_selected: impl Fn(usize) -> bool) -> Self {
        let mut kept: Vec<usize> = (0..self.parts.len()).filter(|index| is_selected(*index)).collect();
        kept.extend(kept.clone().iter().flat_map(|index| self.parts[*index].brokers()));
        let kept = sorted_unique(kept);

        let mut parts: Vec<Client> = kept.iter().map(|index| self.parts[*index].clone()).collect();
        for metadata in parts.iter_mut().filter_map(|part| part.metadata.as_mut()) {
            let brokers =
                metadata.brokers.iter().filter_map(|index| kept.binary_search(index).ok()).collect();
            Arc::make_mut(metadata).brokers = brokers;
        }
        self.with_parts(parts)
    }

    /// Sets the worker of the connector at index `client` of [`Self::clients`].
    pub(crate) fn set_worker(&mut self, client: usize, worker: Client) {
        self.parts.get_mut(client).unwrap_or(&mut self.whole).worker = Some(Arc::new(worker));
    }
}
