//! Extracts the settings of each client from a tree of maps and lists, independently of the file's syntax.
//!
//! A parser supplies the tree as [`Node`]s. The readers for Compose, Kubernetes, operators and connectors find one
//! [`Part`] for each client, worker or broker in it. [`Contents`] turns the parts into a `ParsedFile`, or into a
//! `Deployment` of layered clients (`assemble.rs`). Start with `find_clients_with_neighbours` in `clients.rs`.

pub(in crate::input) mod application_maps;
mod assemble;
mod clients;
mod compose;
mod confluent;
mod connect_clusters;
mod connector;
mod env_var;
mod environment;
mod kubernetes;
mod module_link;
mod mounts;
mod neighbours;
mod part;
mod read_only;
mod resources;
mod strimzi;
mod templated;
mod transactional_ids;

use std::collections::HashSet;

pub(crate) use application_maps::application_maps;
pub(crate) use application_maps::{has_unit, infer_client_kind, read_top_level_keys};
pub(crate) use assemble::Deployment;
pub(crate) use clients::{find_clients, find_clients_with_neighbours};
pub(crate) use compose::{ComposeFile, Definitions, Interpolator};
pub(crate) use connect_clusters::ConnectCluster;
pub(crate) use connector::connectors;
pub(crate) use environment::{Variable, release_in_image, variables};
pub(crate) use kubernetes::is_jmx_exporter_config;
pub(crate) use module_link::{ModuleLink, ModuleQuery, SETTING_ARGUMENTS, is_address_name, is_setting_name};
pub(crate) use mounts::{LoadedMounts, MountedFile};
pub(crate) use neighbours::{Companion, Neighbours, NoNeighbours};
pub(crate) use part::Part;
pub(crate) use resources::{
    ResourceRef, VariableSources, defined_resources, env_from_references, mounted_config_map_overrides,
};
pub(crate) use transactional_ids::{id_on_shared_brokers, report_shared_ids};

use crate::{
    base::source::{Source, Span},
    input::{
        client::{Client, ParsedFile},
        document::{ClientKind, Comment, Document, Draft, Grammar, ParsedEntry},
        syntax::{grammar_context::GrammarContext, tree::Node},
    },
};

/// The settings and comments of a parsed file, grouped by client.
pub(crate) struct Contents<'a> {
    /// The settings of each client in the file.
    pub parts: Vec<Part<'a>>,
    /// All settings of the file, and its syntax problems.
    pub whole: Part<'a>,
    /// The spans of the comments, in file order.
    pub comments: Vec<Span>,
}

impl<'a> Contents<'a> {
    /// Collects the contents of a file from its root nodes, clients and comments.
    #[must_use]
    pub(crate) fn of(roots: &'a [Node<'_>], parts: Vec<Part<'a>>, comments: Vec<Span>) -> Self {
        Self { parts, whole: Part::flatten(roots), comments }
    }

    /// Builds the file. A file with one client and nothing else is that client as a whole. Otherwise
    /// its document has all settings, and the clients are parts. `grammar` creates the grammar that edits
    /// them.
    pub(crate) fn into_file(
        mut self,
        source: &Source,
        grammar: impl Fn(GrammarContext) -> Box<dyn Grammar>,
    ) -> ParsedFile {
        self.separate_parts();
        if let [only] = self.parts.as_slice()
            && self.whole.settings.is_empty()
            && only.metadata.reader != Some(ClientKind::Application)
        {
            let document = build_document(&[only], &self.comments, source, &grammar);
            return Client::from(document).with_metadata(only.metadata.clone()).into();
        }
        let parts = self
            .parts
            .iter()
            .map(|part| Client::from(part.document(source, &grammar)).with_metadata(part.metadata.clone()));
        ParsedFile::from(self.whole_document(source, &grammar)).with_parts(parts.collect())
    }

    /// Removes the clients' settings from `whole`, and moves its syntax problems to the first client checked
    /// in this file.
    fn separate_parts(&mut self) {
        let claimed: HashSet<Span> =
            self.parts.iter().flat_map(|part| &part.settings).map(|setting| setting.key_span).collect();
        self.whole.settings.retain(|setting| !claimed.contains(&setting.key_span));
        if let Some(first) = self.parts.iter_mut().find(|part| !part.is_checked_elsewhere) {
            first.problems.append(&mut self.whole.problems);
        }
    }

    fn whole_document(&self, source: &Source, grammar: MakeGrammar<'_>) -> Document {
        let parts: Vec<&Part<'_>> = self.parts.iter().chain([&self.whole]).collect();
        build_document(&parts, &self.comments, source, grammar)
    }
}

type MakeGrammar<'g> = &'g dyn Fn(GrammarContext) -> Box<dyn Grammar>;

impl Part<'_> {
    fn document(&self, source: &Source, grammar: MakeGrammar<'_>) -> Document {
        build_document(&[self], &[], source, grammar)
    }
}

/// Builds one document from the settings of `parts`, in file order.
fn build_document(
    parts: &[&Part<'_>],
    comments: &[Span],
    source: &Source,
    grammar: MakeGrammar<'_>,
) -> Document {
    let mut draft = Draft::default();
    for span in comments {
        draft.comment(Comment { span: *span, line: source.line_at(span.start) });
    }

    let mut settings: Vec<&ParsedEntry<'_>> = parts.iter().flat_map(|part| &part.settings).collect();
    settings.sort_by(|a, b| (a.key_span, &a.key).cmp(&(b.key_span, &b.key)));
    settings.dedup_by(|a, b| (a.key_span, &a.key) == (b.key_span, &b.key));
    for setting in settings {
        draft.entry(source, with_line_numbers(setting, source));
    }

    let only = if let [only] = parts { Some(only) } else { None };
    let context = GrammarContext {
        problems: parts.iter().flat_map(|part| part.problems.iter().cloned()).collect(),
        text: only.and_then(|only| only.text.clone()),
        image: only.and_then(|only| only.image),
        beside: parts.iter().flat_map(|part| part.outer_keys.iter().copied()).collect(),
    };
    draft.finish(source.clone(), grammar(context))
}

/// Returns a borrowed copy of `setting` with its line numbers filled in.
fn with_line_numbers<'a>(setting: &'a ParsedEntry<'_>, source: &Source) -> ParsedEntry<'a> {
    ParsedEntry {
        key: (&*setting.key).into(),
        value: (&*setting.value).into(),
        nested: setting.nested.clone(),
        ..*setting
    }
    .with_lines(source)
}
