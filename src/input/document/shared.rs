//! Support for multi-file documents, and for copying and sharing documents.

use std::{
    any::Any,
    borrow::Cow,
    sync::{Arc, LazyLock},
};

use super::{
    identity::ClientIdentity,
    metadata::ClientMetadata,
    record::Lookups,
    source_map::SourceMap,
    types::{Document, Entry},
};
use crate::base::source::{Source, Span, escaped};

impl Document {
    /// Returns the file that contains a span of this document, and the span within that file.
    ///
    /// A client that is assembled from several files has spans beyond the end of [`Document::source`].
    pub fn locate(&self, span: Span) -> (&Source, Span) {
        self.source_map.as_ref().map_or((&self.source, span), |map| map.local_span(span))
    }

    /// Returns the text at a span, from whichever file contains it.
    pub(crate) fn text(&self, span: Span) -> Cow<'_, str> {
        let (source, span) = self.locate(span);
        source.text(span)
    }

    /// Formats a location for messages: `line 3` in the document's file, or `path:3` in another.
    pub(crate) fn describe(&self, span: Span) -> String {
        let (source, span) = self.locate(span);
        self.describe_line(source, source.line_at(span.start))
    }

    pub(crate) fn describe_line(&self, source: &Source, line: usize) -> String {
        if source.name() == self.source.name() {
            format!("line {line}")
        } else {
            format!("{}:{line}", escaped(source.name()))
        }
    }

    pub(crate) fn source_map(&self) -> Option<&SourceMap> {
        self.source_map.as_deref()
    }

    pub(crate) fn with_source_map(self, map: Arc<SourceMap>) -> Self {
        Self { source_map: Some(map), ..self }
    }

    pub(crate) fn metadata(&self) -> Option<&ClientMetadata> {
        self.metadata.as_ref()
    }

    /// Returns the value that the document was built from, if it has type `T`.
    pub(crate) fn backing<T: Any>(&self) -> Option<&T> {
        self.backing.as_deref()?.downcast_ref()
    }

    pub(crate) fn with_backing(self, backing: Arc<dyn Any + Send + Sync>) -> Self {
        Self { backing: Some(backing), ..self }
    }

    /// Returns the client's service and name. They are empty if the document was parsed outside a run.
    pub(crate) fn identity(&self) -> &Arc<ClientIdentity> {
        static UNASSIGNED: LazyLock<Arc<ClientIdentity>> = LazyLock::new(Arc::default);
        self.identity.get().unwrap_or(&UNASSIGNED)
    }

    pub(crate) fn assign_identity(&self, identity: Arc<ClientIdentity>) {
        self.identity.get_or_init(|| identity);
    }

    /// The Connect worker that runs this connector, if it is known.
    pub(crate) fn worker(&self) -> Option<&Self> {
        self.worker.as_deref()
    }

    /// Sets the worker of a part, or of the whole file if it has no parts.
    pub(crate) fn set_worker(&mut self, part: usize, worker: Arc<Self>) {
        *self.parts.get_mut(part).map_or(&mut self.worker, |part| &mut part.worker) = Some(worker);
    }

    /// Returns a shared copy of the document without its parts. Only the first call copies.
    pub(crate) fn shared_copy(&self) -> Arc<Self> {
        Arc::clone(self.shared.get_or_init(|| Arc::new(self.copy_without_parts())))
    }

    /// Copies the document, including its parts.
    pub(crate) fn copy(&self) -> Self {
        Self { parts: self.parts.iter().map(Self::copy).collect(), ..self.copy_without_parts() }
    }

    /// Keeps the selected parts and the brokers that they connect to.
    pub(crate) fn retain_parts(mut self, selected: &[bool]) -> Self {
        let mut kept: Vec<usize> = (0..self.parts.len()).filter(|index| selected[*index]).collect();
        kept.extend(kept.clone().iter().flat_map(|index| self.parts[*index].brokers()));
        kept.sort_unstable();
        kept.dedup();
        let parts = std::mem::take(&mut self.parts).into_iter().enumerate();
        let mut parts: Vec<Self> =
            parts.filter(|(index, _)| kept.binary_search(index).is_ok()).map(|(_, part)| part).collect();
        for metadata in parts.iter_mut().filter_map(|part| part.metadata.as_mut()) {
            metadata.brokers =
                metadata.brokers.iter().filter_map(|index| kept.binary_search(index).ok()).collect();
        }
        self.replace_parts(parts)
    }

    fn copy_without_parts(&self) -> Self {
        Self {
            source: self.source.clone(),
            records: self.records.clone(),
            decoded: self.decoded.clone(),
            comments: self.comments.clone(),
            malformed: self.malformed,
            utf16: self.utf16.as_ref().map(|decoded| Box::new(decoded.copy())),
            parts: Box::default(),
            metadata: self.metadata.clone(),
            gaps: self.gaps.clone(),
            grammar: Arc::clone(&self.grammar),
            lookups: Lookups::default(),
            source_map: self.source_map.clone(),
            backing: self.backing.clone(),
            worker: self.worker.clone(),
            bases: self.bases.clone(),
            identity: self.identity.clone(),
            shared: std::sync::OnceLock::new(),
        }
    }
}

impl<'a> Entry<'a> {
    /// Formats the entry's location for messages, like [`Document::describe`].
    pub(crate) fn describe(&self) -> String {
        self.document().describe_line(self.source(), self.line)
    }

    /// Returns the file that contains the entry, to which [`Entry::line`] refers.
    pub(crate) fn source(&self) -> &'a Source {
        self.document().locate(self.key_span).0
    }
}
