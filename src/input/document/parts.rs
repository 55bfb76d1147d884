//! Access to the parts of a document, one for each client, and to their metadata.

use super::{
    metadata::{ClientKind, ClientMetadata, Container, DeclaredReleases, FrameworkSetting},
    record::{Lookups, PartEntry},
    types::Document,
};
use crate::{base::source::Span, base::version::VersionSet};

impl Document {
    /// Returns one sub-document for each client that the file configures separately. An entry may belong to
    /// several parts, and has the same span in each.
    #[must_use]
    pub fn parts(&self) -> &[Self] {
        &self.parts
    }

    /// Returns the document's parts, or the document itself if it has none.
    pub(crate) fn parts_or_self(&self) -> &[Self] {
        if self.parts.is_empty() { std::slice::from_ref(self) } else { &self.parts }
    }

    /// Returns the name of the file or, for a part, of the embedded file, such as `consumer.properties`.
    #[must_use]
    pub fn file_name(&self) -> &str {
        self.metadata.as_ref().map_or_else(|| self.source.file_name(), |metadata| &metadata.name)
    }

    /// Returns the kind of client that reads this part, if the enclosing file determines it.
    #[must_use]
    pub fn client_kind(&self) -> Option<ClientKind> {
        self.metadata.as_ref().and_then(|metadata| metadata.reader)
    }

    /// Returns the Kafka releases that the enclosing file declares for this part.
    #[must_use]
    pub fn release(&self) -> Option<&DeclaredReleases> {
        self.metadata.as_ref().and_then(|metadata| metadata.release.as_ref())
    }

    /// Whether the client also receives settings from another source.
    #[must_use]
    pub fn has_external_settings(&self) -> bool {
        self.metadata.as_ref().is_some_and(|metadata| metadata.is_completed)
    }

    /// Returns the settings that a framework, image or operator supplies to the client.
    #[must_use]
    pub fn framework_settings(&self) -> &[FrameworkSetting] {
        self.metadata.as_ref().map_or(&[], |metadata| &metadata.given)
    }

    /// Returns the entries that apply only to some releases, as pairs of entry index and releases.
    #[must_use]
    pub fn release_limited_entries(&self) -> &[(usize, VersionSet)] {
        self.metadata.as_ref().map_or(&[], |metadata| &metadata.partly)
    }

    /// Returns the application profile, such as `prod`, of the setting at `span`, falling back to this part's
    /// profile.
    #[must_use]
    pub fn profile(&self, span: Option<Span>) -> Option<&str> {
        match span.and_then(|span| self.part_entry_at(span.start)) {
            Some(indexed) if indexed.has_one_profile => self.parts[indexed.part].profile(None),
            Some(_) => None,
            None => self.metadata.as_ref()?.profile.as_deref(),
        }
    }

    /// Returns the indices of the sibling parts that configure this client's brokers.
    #[must_use]
    pub fn brokers(&self) -> &[usize] {
        self.metadata.as_ref().map_or(&[], |metadata| &metadata.brokers)
    }

    /// Returns the deployment details of the client's container, if this document is a part.
    #[must_use]
    pub fn container(&self) -> Option<&Container> {
        self.metadata.as_ref().map(|metadata| &metadata.container)
    }

    /// Whether this document represents one client within a file.
    #[must_use]
    pub fn is_part(&self) -> bool {
        self.metadata.is_some()
    }

    /// Turns the document into a part with the specified metadata.
    #[must_use]
    pub fn with_metadata(self, metadata: ClientMetadata) -> Self {
        Self { metadata: Some(metadata), ..self }
    }

    /// Returns the kind of source, such as `compose`, of the setting at `span`. Without a span, returns the
    /// kind that all clients in the file share.
    #[must_use]
    pub fn source_kind(&self, span: Option<Span>) -> Option<&'static str> {
        if let Some(span) = span {
            return self.part_at(span.start).unwrap_or(self).source_kind(None);
        }

        let file_kind = self.metadata.as_ref().and_then(|metadata| metadata.holder);
        let mut kinds = self.parts.iter().map(|part| part.source_kind(None));
        let first = kinds.next().unwrap_or(file_kind)?;
        kinds.all(|other| other == Some(first)).then_some(first)
    }

    /// Returns the first part with an entry at `offset`.
    pub(crate) fn part_at(&self, offset: usize) -> Option<&Self> {
        self.part_entry_at(offset).map(|indexed| &self.parts[indexed.part])
    }

    /// Returns the part entry that contains `offset` or ends at it.
    fn part_entry_at(&self, offset: usize) -> Option<&PartEntry> {
        let indexed = self.lookups.part_entries.get_or_init(|| self.index_part_entries());
        let next = indexed.partition_point(|indexed| indexed.span.start <= offset);
        indexed.get(next.checked_sub(1)?).filter(|indexed| offset <= indexed.span.end)
    }

    fn index_part_entries(&self) -> Box<[PartEntry]> {
        let indexed = self.parts.iter().enumerate().flat_map(|(index, part)| {
            part.entries().map(move |entry| PartEntry {
                span: entry.span(),
                part: index,
                has_one_profile: true,
            })
        });
        let mut indexed: Vec<PartEntry> = indexed.collect();
        indexed.sort_by_key(|indexed| indexed.span);

        // An entry that several parts share is listed once, under the first of them.
        let profile = |indexed: &PartEntry| self.parts[indexed.part].profile(None);
        indexed.dedup_by(|next, first| {
            let is_same = next.span == first.span;
            if is_same && profile(next) != profile(first) {
                first.has_one_profile = false;
            }
            is_same
        });
        indexed.into()
    }

    /// Replaces the document's parts.
    #[must_use]
    pub fn replace_parts(self, parts: Vec<Self>) -> Self {
        // The cached lookups do not cover the new parts.
        Self { parts: parts.into(), lookups: Lookups::default(), ..self }
    }

    /// Appends parts for more clients.
    #[must_use]
    pub fn with_parts(self, more: Vec<Self>) -> Self {
        let parts = self.parts.into_iter().chain(more).collect();
        Self { parts, lookups: Lookups::default(), ..self }
    }

    /// Consumes the document and returns its parts.
    #[must_use]
    pub fn into_parts(self) -> Vec<Self> {
        self.parts.into()
    }

    /// Replaces each part with the documents that `expand` returns for it.
    #[must_use]
    pub fn with_each_part(self, expand: impl FnMut(Self) -> Vec<Self>) -> Self {
        let parts = self.parts.into_iter().flat_map(expand).collect();
        Self { parts, ..self }
    }

    /// Returns the file offset of the application that creates this client.
    #[must_use]
    pub fn application(&self) -> usize {
        self.metadata.as_ref().map_or(0, |metadata| metadata.application)
    }
}
