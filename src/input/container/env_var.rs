//! The environment variables of a container, in layers that may come from several files.

use std::{collections::HashSet, sync::Arc};

use crate::{
    base::source::{FileSpan, Source, Span},
    input::{
        client::{Problem, UnreadSource},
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
    pub(super) fn from_member(member: &Member<'_>) -> Self {
        let (value, span) = member.value.whole_text().unzip();
        let embedded =
            if let Content::Lines(text) = &*member.value.content { Some(Arc::clone(text)) } else { None };
        Self {
            embedded,
            ..Self::new(&member.name, member.name_span, value, span.unwrap_or(Span::at(member.name_span.end)))
        }
    }

    /// Parses the Kubernetes form `{name: NAME, value: value}`.
    pub(super) fn from_name_value_map(item: &Node<'_>) -> Option<Self> {
        let name = item.get("name")?;
        let (value, span) = item.get("value").and_then(Node::whole_text).unzip();
        Some(Self::new(name.text()?, name.span, value, span.unwrap_or(Span::at(name.span.end))))
    }

    /// Parses a list item of the form `NAME=value` or `NAME`.
    pub(super) fn from_assignment(item: &Node<'_>) -> Option<Self> {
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

    pub(super) fn span(&self) -> Span {
        self.name_span.cover(self.value_span)
    }

    /// Creates a problem for `rule`, located at this variable.
    pub(super) fn problem(&self, rule: &'static str) -> Problem {
        let file = self.file.as_ref().map(|(source, _)| source.clone());
        Problem { file, ..Problem::new(rule, &self.name).with_span(self.span()) }
    }

    /// Returns the location of the variable if it is defined in another file.
    pub(super) fn file_span(&self) -> Option<FileSpan> {
        self.file.as_ref().map(|(source, _)| FileSpan { source: source.clone(), span: self.span() })
    }
}

/// The variables from one source: an `env_file`, an `environment` map or a ConfigMap.
#[derive(Clone, Default)]
pub(crate) struct EnvLayer {
    pub(super) variables: Vec<EnvVar>,
    /// The reason why the source could not be read, in which case it may set any variable.
    pub(super) open: Option<UnreadSource>,
    /// Whether the layer belongs to another service, so that a fix must not add to it.
    pub(super) is_inherited: bool,
}

impl EnvLayer {
    pub(super) fn new(variables: impl IntoIterator<Item = EnvVar>) -> Self {
        Self { variables: variables.into_iter().collect(), ..Self::default() }
    }

    pub(super) fn open(source: impl Into<UnreadSource>) -> Self {
        Self { open: Some(source.into()), ..Self::default() }
    }
}

/// All variables of a container. Later layers override earlier ones.
#[derive(Clone, Default)]
pub(crate) struct ContainerEnv {
    pub(super) layers: Vec<EnvLayer>,
}

impl ContainerEnv {
    pub(super) fn of(variables: impl IntoIterator<Item = EnvVar>) -> Self {
        Self { layers: vec![EnvLayer::new(variables)] }
    }

    pub(super) fn variables(&self) -> impl DoubleEndedIterator<Item = &EnvVar> {
        self.layers.iter().flat_map(|layer| &layer.variables)
    }

    pub(super) fn variables_mut(&mut self) -> impl Iterator<Item = &mut EnvVar> {
        self.layers.iter_mut().flat_map(|layer| &mut layer.variables)
    }

    /// Returns the variables that are not overridden by a later layer.
    pub(super) fn effective_variables(&self) -> Vec<&EnvVar> {
        let mut keys = HashSet::new();
        let mut effective = Vec::new();
        for layer in self.layers.iter().rev() {
            effective.extend(layer.variables.iter().filter(|variable| !keys.contains(&variable.key)));
            keys.extend(layer.variables.iter().map(|variable| &variable.key));
        }
        effective
    }

    pub(super) fn get(&self, key: &str) -> Option<&EnvVar> {
        self.variables().rfind(|variable| variable.key == key)
    }

    pub(super) fn is_open(&self) -> bool {
        self.layers.iter().any(|layer| layer.open.is_some())
    }

    /// Copies the layers, replacing or dropping each variable according to `convert`.
    pub(super) fn filter_map(&self, mut convert: impl FnMut(&EnvVar) -> Option<EnvVar>) -> Self {
        let layers = self.layers.iter().map(|layer| EnvLayer {
            variables: layer.variables.iter().filter_map(&mut convert).collect(),
            open: layer.open.clone(),
            is_inherited: layer.is_inherited,
        });
        Self { layers: layers.collect() }
    }
}
