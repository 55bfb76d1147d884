//! The facts that the grammars of YAML, JSON and environment files share.

use std::sync::Arc;

use super::{tree::Embedded, variables::images::Image};
use crate::{
    base::source::Span,
    input::document::{Document, Entry, SyntaxProblem},
};

/// The information that a grammar needs to edit a document and report its problems.
#[derive(Default)]
pub(crate) struct GrammarContext {
    /// The syntax problems of the document.
    pub problems: Vec<SyntaxProblem>,
    /// The embedded properties file that the document represents, if any.
    pub text: Option<Arc<Embedded>>,
    /// The image that converts variables to settings, if the document is a container's environment.
    pub image: Option<Image>,
    /// The key spans of settings outside the main map. New settings cannot be inserted next to them.
    pub beside: Vec<Span>,
}

impl GrammarContext {
    /// Returns the last entry after which a new one can be inserted.
    pub(crate) fn last<'d>(&self, document: &'d Document) -> Option<Entry<'d>> {
        document.entries().rfind(|entry| !self.beside.contains(&entry.key_span))
    }

    /// Returns the file's spelling of a client key, or `None` if the key cannot be expressed in this file.
    pub(crate) fn name(&self, key: &str) -> Option<String> {
        self.image.map_or_else(|| Some(key.to_owned()), |image| image.variable(key))
    }
}
