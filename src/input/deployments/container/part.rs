//! Collects a client's settings from map members and embedded files, and records values that cannot be
//! settings.

use std::{borrow::Cow, sync::Arc};

use super::{LoadedMounts, ModuleLink, env_var::ContainerEnv};
use crate::{
    base::source::{Source, Span},
    input::{
        client::{Inference, Problem, Workload},
        document::{
            ClientKind, ClientMetadata, Entry, FrameworkSetting, Gap, Host, Nested, ParsedEntry, SyntaxKind,
            SyntaxProblem, UNKNOWN,
        },
        syntax::{
            tree::{Content, Embedded, Member, Node, normalise_boolean, yaml_scalar},
            variables::{EnvVar, images::Image},
        },
    },
};

/// The settings of one client, worker or broker, while its file is being read.
///
/// Readers of deployment files create one part for each configuration that they find, then link the parts to
/// each other. `Contents` finally turns them into documents or layered clients. Spans in `settings` refer to
/// the current file; settings from other files appear only in `environment`.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a part, not states")]
pub(crate) struct Part<'a> {
    pub(super) metadata: ClientMetadata,
    pub(super) settings: Vec<ParsedEntry<'a>>,
    pub(super) problems: Vec<SyntaxProblem>,
    /// The embedded file that the settings come from, if any.
    pub(super) text: Option<Arc<Embedded>>,
    /// The image that derives the settings from environment variables, if any.
    pub(super) image: Option<Image>,
    /// Whether `image` is only a guess from the names of the variables.
    pub(super) has_unknown_image: bool,
    /// The key spans of settings that are declared outside the main map.
    pub(super) outer_keys: Vec<Span>,
    /// The start offset of the part's map, if it has one. Earlier settings were merged in with `<<`.
    pub(super) map_start: usize,
    /// The number of YAML aliases expanded so far.
    pub(super) expanded_aliases: usize,
    /// Whether SmallRye Config reads the YAML document that is being flattened.
    pub(super) uses_smallrye: bool,
    /// The host names by which other clients in the file reach this part.
    pub(super) host_names: Vec<String>,
    /// The broker addresses to use if `bootstrap.servers` is not set.
    pub(super) address: Cow<'a, str>,
    /// The namespace and name of this Connect worker, or of the worker that runs this connector.
    pub(super) worker: Option<(String, String)>,
    /// Whether the settings create no client or worker of their own. Rules still check them.
    pub(super) is_unused: bool,
    /// A label that distinguishes the client from others in the file, such as `service connect`.
    pub(super) name: Option<String>,
    /// The client's variables from all files. `settings` has only those of the current file.
    pub(super) environment: ContainerEnv,
    /// The reason why the client may have additional, unknown settings, if any.
    pub(super) open: Option<&'static str>,
    /// The offset in the file at which a template may add settings that override the earlier ones.
    pub(super) overridable_before: Option<usize>,
    /// Whether the settings are checked as a layer of a client in another file.
    pub(super) is_checked_elsewhere: bool,
    pub(super) workload: Option<Workload>,
    /// The module that this container runs.
    pub(super) module: Option<ModuleLink>,
    pub(super) mounts: Option<LoadedMounts>,
    pub(crate) inference: Option<Inference>,
    pub(super) replicas: Option<usize>,
    pub(super) depends_on: Vec<Source>,
    pub(super) client_problems: Vec<Problem>,
    pub(crate) gaps: Vec<Gap>,
}

/// The length limit for a flattened key. Longer paths keep only their last segment, because all paths
/// together could otherwise be much larger than the file.
const MAX_PATH_LENGTH: usize = 200;

/// The maximum number of YAML aliases to expand, which stops alias bombs.
const MAX_ALIASES: usize = 1 << 14;

impl<'a> Part<'a> {
    /// Creates an empty part for a kind of source, such as `compose`.
    pub(crate) fn new(host: Host, reader: Option<ClientKind>) -> Self {
        Self {
            metadata: ClientMetadata { host: Some(host), reader, ..ClientMetadata::default() },
            ..Self::default()
        }
    }

    /// Creates a part from an embedded properties file.
    pub(super) fn from_embedded(name: &str, host: Host, text: &'a Arc<Embedded>) -> Self {
        let metadata =
            ClientMetadata { name: name.to_owned(), host: Some(host), ..ClientMetadata::default() };
        let mut part = Self { metadata, text: Some(Arc::clone(text)), ..Self::default() };
        part.add_embedded_entries(text);
        part
    }

    /// Flattens trees into one setting per scalar, keyed by its dotted path, such as `config.acks`.
    pub(super) fn flatten(roots: &'a [Node<'_>]) -> Self {
        let mut part = Self::default();
        for root in roots {
            part.uses_smallrye = is_smallrye_config(root);
            part.flatten_children("", root);
        }
        part
    }

    /// Adds a host name by which other clients in the file reach this part.
    pub(super) fn with_host_name(mut self, host: &str) -> Self {
        self.host_names.push(host.to_owned());
        self
    }

    /// Sets the name of this worker, or of the worker that runs this connector. The name is scoped to the
    /// namespace of `resource`.
    pub(super) fn with_worker(self, resource: &Node<'_>, name: Option<&Node<'_>>) -> Self {
        let text = |node: Option<&Node<'_>>| node.and_then(Node::text).map(str::to_owned);
        let namespace = text(resource.metadata("namespace")).unwrap_or_default();
        let worker = text(name).map(|name| (namespace, name));
        Self { worker, ..self }
    }

    /// Marks the client as also receiving settings from another source.
    #[must_use]
    pub(crate) fn with_external_settings(mut self) -> Self {
        self.metadata.is_completed = true;
        self
    }

    /// Sets the kind of client that reads these settings.
    pub(super) fn with_client_kind(mut self, reader: ClientKind) -> Self {
        self.metadata.reader = Some(reader);
        self
    }

    /// Assigns the part to the application that is defined at offset `at`.
    pub(super) fn with_application(mut self, at: usize) -> Self {
        self.metadata.application = at;
        self
    }

    /// Sets the broker addresses to use if `bootstrap.servers` is not set.
    pub(super) fn with_broker_address(self, address: &'a str) -> Self {
        Self { address: address.into(), ..self }
    }

    /// Returns the number of settings.
    #[must_use]
    pub(crate) fn count(&self) -> usize {
        self.settings.len().max(self.environment.variables().count())
    }

    /// Whether the part is the environment of a container.
    pub(crate) fn is_container(&self) -> bool {
        !self.environment.layers.is_empty() || self.module.is_some()
    }

    /// Whether the part is a map or embedded file under an application-defined name.
    pub(crate) fn is_application_defined(&self) -> bool {
        self.metadata.host == Some(Host::Application)
    }

    /// Whether the part is certain to become a client, regardless of its keys.
    pub(crate) fn is_known_client(&self) -> bool {
        self.metadata.reader.is_some() && self.text.is_none()
    }

    /// Creates a placeholder part for settings that were not read.
    pub(super) fn unchecked(gap: Gap) -> Self {
        Self { gaps: vec![gap], ..Self::default() }
    }

    /// Sets the kind of source that contains the settings.
    pub(crate) fn with_host(mut self, host: Host) -> Self {
        self.metadata.host = Some(host);
        self
    }

    pub(crate) fn with_name(self, name: &str) -> Self {
        Self { name: Some(name.to_owned()).filter(|name| !name.is_empty()), ..self }
    }

    /// Marks the client as possibly having additional, unknown settings, for the given reason.
    pub(crate) fn with_unseen_settings(self, reason: &'static str) -> Self {
        Self { open: Some(reason), ..self.with_external_settings() }
    }

    /// Records that a template may override the settings before `offset`.
    pub(crate) fn with_override_offset(self, offset: Option<usize>) -> Self {
        let offset = offset.filter(|offset| self.span().is_some_and(|span| span.start < *offset));
        Self { overridable_before: offset, ..self }
    }

    /// Returns the file offset of the part's last key.
    pub(crate) fn last_key_offset(&self) -> Option<usize> {
        self.settings.iter().map(|setting| setting.key_span.start).max()
    }

    /// Adds settings that may come from several files. `files` lists every file that the part depends on.
    pub(crate) fn with_settings(mut self, settings: Vec<EnvVar>, files: &[Source]) -> Self {
        for local in settings.iter().filter(|setting| setting.file.is_none()) {
            self.set_variable(local);
        }
        Self { environment: ContainerEnv::of(settings), depends_on: files.to_vec(), ..self }
    }

    /// Marks the part as a layer of a client that is checked in another file.
    pub(crate) fn mark_checked_elsewhere(self) -> Self {
        Self { is_checked_elsewhere: true, ..self }
    }

    /// Returns the value of a key, whichever file sets it.
    pub(super) fn value(&self, key: &str) -> Option<&str> {
        let local =
            || self.settings.iter().rfind(|setting| setting.key == key).map(|setting| &*setting.value);
        self.environment.get(key).map(EnvVar::text).or_else(local)
    }

    /// Returns the span from the first setting to the last.
    pub(crate) fn span(&self) -> Option<Span> {
        self.settings.iter().map(|setting| setting.key_span.cover(setting.value_span)).reduce(Span::cover)
    }

    /// Adds a value that applies unless the key is set.
    pub(crate) fn add_default(&mut self, default: FrameworkSetting) {
        if self.value(&default.key).is_none() {
            self.metadata.given.push(default);
        }
    }

    pub(crate) fn set_variable(&mut self, variable: &EnvVar) {
        let value = variable.text().to_owned().into();
        self.set_with_raw_key(
            &variable.name,
            variable.key.clone(),
            variable.name_span,
            value,
            variable.value_span,
        );
    }

    /// Records a syntax problem.
    pub(crate) fn problem(&mut self, problem: SyntaxProblem) {
        self.problems.push(problem);
    }

    /// Adds fields of `node` outside the main map as settings. `names` maps each field name to its Kafka key.
    pub(super) fn add_fields(&mut self, node: &'a Node<'_>, names: &[(&'static str, &'static str)]) {
        for member in node.members() {
            let key = names.iter().find(|(name, _)| *name == member.name).map(|(_, key)| *key);
            if let (Some(key), Some(text)) = (key, member.value.text()) {
                self.set(key, member.name_span, text, member.value.span);
                self.outer_keys.push(member.name_span);
            }
        }
    }

    /// Adds the address that an operator supplies, so that a client without settings has a place in the file.
    pub(super) fn add_operator_address(&mut self, resource: &Node<'_>) {
        if let Some(kind) = resource.members().iter().find(|member| member.name == "kind") {
            self.set("bootstrap.servers", kind.name_span, UNKNOWN, kind.value.span);
            self.outer_keys.push(kind.name_span);
            self.metadata.is_completed = true;
        }
    }

    /// Records that a map member never reaches the client.
    pub(super) fn report_dropped(&mut self, member: &Member<'_>) {
        let kind = SyntaxKind::Dropped { key: member.name.clone().into_owned() };
        self.problem(SyntaxProblem { kind, span: member.name_span.cover(member.value.span), entry: None });
    }

    /// Adds a map member as a setting, or records a problem if its value is not a string, number or boolean.
    pub(super) fn add_member(&mut self, member: &'a Member<'_>) {
        let Member { name, name_span, value } = member;
        // A name with whitespace or quotes is a stray fragment, not a key.
        if name.is_empty()
            || name.contains(|char: char| char.is_whitespace() || matches!(char, '"' | '\'' | '='))
        {
            return;
        }
        let kind = match &*value.content {
            Content::Text(text) => return self.set(&**name, *name_span, &**text, value.span),
            Content::Bare(text) => return self.set(&**name, *name_span, yaml_scalar(text), value.span),
            Content::Lines(text) => return self.set(&**name, *name_span, text.text(), text.span()),
            Content::Null => SyntaxKind::Null { key: name.clone().into_owned() },
            Content::List(_) => SyntaxKind::Nested { key: name.clone().into_owned(), what: "a list" },
            Content::Map(_) => SyntaxKind::Nested { key: name.clone().into_owned(), what: "a map" },
        };
        self.problem(SyntaxProblem { kind, span: name_span.cover(value.span), entry: None });
    }

    pub(super) fn set(
        &mut self,
        key: impl Into<Cow<'a, str>>,
        key_span: Span,
        value: impl Into<Cow<'a, str>>,
        value_span: Span,
    ) {
        self.settings.push(ParsedEntry::new(key, key_span, value, value_span));
    }

    /// Adds a setting whose key is spelt `raw_key` in the file.
    pub(crate) fn set_with_raw_key(
        &mut self,
        raw_key: &str,
        key: String,
        key_span: Span,
        value: Cow<'a, str>,
        value_span: Span,
    ) {
        self.set(key, key_span, value, value_span);
        if let Some(setting) = self.settings.last_mut() {
            setting.nested = Some(Nested { written: raw_key.into(), parents: Box::default() });
        }
    }

    fn flatten_children(&mut self, path: &str, node: &'a Node<'_>) {
        // An aliased value is visited at its anchor. Frameworks also expose it under the alias's path.
        let is_spring = path.starts_with("spring");
        let is_smallrye = self.uses_smallrye && !path.is_empty() && !is_spring;
        for Member { name, name_span, value } in node.members() {
            if value.is_alias {
                if !(is_spring || is_smallrye) || self.expanded_aliases == MAX_ALIASES {
                    continue;
                }
                self.expanded_aliases += 1;
            }

            let is_short = !path.is_empty() && path.len() + name.len() < MAX_PATH_LENGTH;
            let path: Cow<'a, str> =
                if is_short { format!("{path}.{name}").into() } else { (&**name).into() };
            match &*value.content {
                Content::Bare(text) if is_spring => self.set(path, *name_span, yaml_scalar(text), value.span),
                Content::Bare(text) if is_smallrye => {
                    self.set(path, *name_span, normalise_boolean(text), value.span);
                }
                Content::Lines(text) if is_spring => self.set(path, *name_span, text.text(), text.span()),
                Content::Text(text) | Content::Bare(text) => self.set(path, *name_span, &**text, value.span),
                Content::Lines(text) => self.add_embedded_entries(text),
                _ => self.flatten_children(&path, value),
            }
        }

        for element in node.items().iter().filter(|element| !element.is_alias) {
            match &*element.content {
                Content::Text(text) | Content::Bare(text) => {
                    let whole_element = (path, Span::at(element.span.start), &**text, element.span);
                    let (key, key_span, value, value_span) =
                        split_assignment(element).unwrap_or(whole_element);
                    self.set(key.to_owned(), key_span, value, value_span);
                }
                Content::Lines(text) => self.add_embedded_entries(text),
                _ => self.flatten_children(path, element),
            }
        }
    }

    fn add_embedded_entries(&mut self, text: &'a Embedded) {
        let settings = text.document().entries().map(|entry: Entry<'a>| ParsedEntry {
            key: entry.key.into(),
            value: entry.marked_value().into(),
            key_span: text.outer_span(entry.key_span),
            value_span: text.outer_span(entry.value_span),
            separator: entry.separator,
            line: 0,
            last_line: 0,
            has_lone_surrogate: entry.has_lone_surrogate,
            malformed: entry
                .is_malformed
                .then(|| text.outer_span(text.document().malformed().unwrap_or(entry.value_span))),
            nested: None,
        });
        self.settings.extend(settings);
    }
}

/// Splits a `KEY=value` scalar into its key and value, each with its span.
pub(super) fn split_assignment<'a>(node: &'a Node<'_>) -> Option<(&'a str, Span, &'a str, Span)> {
    let text = node.text().filter(|text| text.len() == node.span.len())?;
    let (key, value) = text.split_once('=')?;
    // As in a properties file, the spaces around the key and before the value belong to neither.
    let (start, end) = (node.span.start + key.len() - key.trim_ascii_start().len(), node.span.end);
    let key = key.trim_ascii();
    let value = value.trim_ascii_start();
    Some((key, Span::new(start, start + key.len()), value, Span::new(end - value.len(), end)))
}

/// Whether SmallRye Config reads the document, including the keys under `kafka`.
pub(super) fn is_smallrye_config(root: &Node<'_>) -> bool {
    let is_smallrye_root = |name: &str| matches!(name.split('.').next(), Some("mp" | "quarkus"));
    root.members().iter().any(|member| is_smallrye_root(&member.name))
}
