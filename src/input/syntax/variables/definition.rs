//! One definition of an environment variable, in any file format.

use std::sync::Arc;

use crate::{
    base::source::{FileSpan, Source, Span},
    input::{
        client::Problem,
        document::{Syntax, UNKNOWN},
        syntax::tree::{Content, Embedded, Member, Node},
    },
};

/// One definition of an environment variable.
#[derive(Clone)]
pub(crate) struct EnvVar {
    pub(crate) name: String,
    /// The Kafka key derived from the variable. Equal to `name` until an image's naming rules are applied.
    pub(crate) key: String,
    /// The value, or `None` if it comes from outside, as with `- NAME` in a Compose file.
    pub(crate) value: Option<String>,
    pub(crate) name_span: Span,
    pub(crate) value_span: Span,
    /// The file that defines the variable, or `None` for the current file.
    pub(crate) file: Option<(Source, Syntax)>,
    /// Whether the value was computed from others, so that a fix must not replace it.
    pub(crate) is_computed: bool,
    /// The definition that a computed value was taken from.
    pub(crate) via: Option<FileSpan>,
    /// The value as a file, if it has several lines.
    pub(crate) embedded: Option<Arc<Embedded>>,
}

impl EnvVar {
    pub(crate) fn new(name: &str, name_span: Span, value: Option<&str>, value_span: Span) -> Self {
        let key = name.to_owned();
        let value = value.map(str::to_owned);
        Self {
            name: key.clone(),
            key,
            value,
            name_span,
            value_span,
            file: None,
            is_computed: false,
            via: None,
            embedded: None,
        }
    }

    /// Parses a map member of the form `NAME: value`.
    pub(crate) fn from_member(member: &Member<'_>) -> Self {
        let (value, span) = member.value.whole_text().unzip();
        let embedded =
            if let Content::Lines(text) = &*member.value.content { Some(Arc::clone(text)) } else { None };
        Self {
            embedded,
            ..Self::new(&member.name, member.name_span, value, span.unwrap_or(Span::at(member.name_span.end)))
        }
    }

    /// Parses the Kubernetes form `{name: NAME, value: value}`.
    pub(crate) fn from_name_value_map(item: &Node<'_>) -> Option<Self> {
        let name = item.get("name")?;
        let (value, span) = item.get("value").and_then(Node::whole_text).unzip();
        Some(Self::new(name.text()?, name.span, value, span.unwrap_or(Span::at(name.span.end))))
    }

    /// Parses a list item of the form `NAME=value` or `NAME`.
    pub(crate) fn from_assignment(item: &Node<'_>) -> Option<Self> {
        let (text, Span { start, end }) = item.whole_text()?;
        let (name, value) = text.split_once('=').map_or((text, None), |(name, value)| (name, Some(value)));
        let name_end = end.min(start + name.len());
        let value_span = Span::new(end.min(name_end + 1), end);
        name.is_ascii().then(|| Self::new(name, Span::new(start, name_end), value, value_span))
    }

    /// Returns the value, or [`UNKNOWN`] if the files do not determine it.
    pub(crate) fn text(&self) -> &str {
        self.value.as_deref().unwrap_or(UNKNOWN)
    }

    pub(crate) fn span(&self) -> Span {
        self.name_span.cover(self.value_span)
    }

    /// Creates a problem for `rule`, located at this variable.
    pub(crate) fn problem(&self, rule: &'static str) -> Problem {
        let file = self.file.as_ref().map(|(source, _)| source.clone());
        Problem { file, ..Problem::new(rule, &self.name).with_span(self.span()) }
    }

    /// Returns the location of the variable if it is defined in another file.
    pub(crate) fn file_span(&self) -> Option<FileSpan> {
        self.file.as_ref().map(|(source, _)| FileSpan { source: source.clone(), span: self.span() })
    }
}
