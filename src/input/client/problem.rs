//! Problems that a reader finds while it builds a client.

use super::correction::Correction;
use crate::base::{
    source::{FileSpan, Source, Span},
    version::VersionSet,
};

/// A violation of a rule, found by a reader. The rule's file holds the message.
#[derive(Clone, Default, Debug)]
pub(crate) struct Problem {
    /// The id of the rule.
    pub(crate) rule: &'static str,
    /// The variant of the message, if the rule has several.
    pub(crate) variant: Option<&'static str>,
    /// The values for the message's template, by name. They are printed, so they must not hold secrets.
    pub(crate) arguments: Vec<(&'static str, String)>,
    /// The keys that the problem concerns. The first one fills `{key}` in the message.
    pub(crate) keys: Vec<String>,
    /// The file of `span`. `None` means the file that the client is listed under.
    pub(crate) file: Option<Source>,
    /// The problem's location. `None` if it is attached to a setting and uses that setting's location.
    pub(crate) span: Option<Span>,
    /// The exception that stops the application before the client is created. Empty if it has no name.
    pub(crate) exception: Option<&'static str>,
    /// The releases to which the problem applies. `None` means all.
    pub(crate) releases: Option<VersionSet>,
    /// The settings that take effect if the user follows the help.
    pub(crate) corrections: Vec<Correction>,
}

impl Problem {
    pub(crate) fn new(rule: &'static str, key: impl Into<String>) -> Self {
        Self { keys: vec![key.into()], ..Self::for_setting(rule) }
    }

    /// Creates a problem that gets its key and location from the setting that it is attached to.
    pub(crate) fn for_setting(rule: &'static str) -> Self {
        Self { rule, ..Self::default() }
    }

    pub(crate) fn with_location(self, location: impl Into<FileSpan>) -> Self {
        let FileSpan { source, span } = location.into();
        Self { file: Some(source), span: Some(span), ..self }
    }

    /// Sets the problem's location to a span in the file that the client is listed under.
    pub(crate) fn with_span(self, span: Span) -> Self {
        Self { span: Some(span), ..self }
    }

    pub(crate) fn variant(self, variant: &'static str) -> Self {
        Self { variant: Some(variant), ..self }
    }

    /// Fills `{name}` in the message.
    pub(crate) fn with_arg(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.arguments.push((name, value.into()));
        self
    }

    pub(crate) fn with_corrections(mut self, corrections: impl IntoIterator<Item = Correction>) -> Self {
        self.corrections.extend(corrections);
        self
    }

    /// Marks the problem as a start-up failure. The exception is appended to the message.
    pub(crate) fn with_exception(self, exception: &'static str) -> Self {
        Self { exception: Some(exception), ..self.with_arg("exception", exception) }
    }

    pub(crate) fn with_releases(self, releases: VersionSet) -> Self {
        Self { releases: Some(releases), ..self }
    }
}
