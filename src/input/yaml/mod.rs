//! Bytes → a document, in YAML: the clients of the resources that it holds, each scalar at its place, and
//! every other text, so that it is known what is secret.

mod above;
mod deployment;
mod fault;
mod grammar;
mod neighbour;
mod parse;
mod placeholder;
mod properties;
mod scalar;
mod schemas;
mod template;

use std::{collections::HashSet, sync::Arc};

pub(crate) use self::above::below;
pub(crate) use self::deployment::{inspect, read_deployment};
pub(crate) use self::properties::{Leaf, Shape};
use self::{
    deployment::configures_client,
    grammar::Yaml,
    parse::{Parsed, parse},
    placeholder::readable,
    template::is_template,
};
#[allow(deprecated)]
pub use crate::compat::takers::{read_yaml as read, takers_in};
use crate::{
    container::{About, Contents, MergeTags, Neighbours, Node, Part, clients_among, own_maps},
    document::{Document, Grammar, LARGEST, Limit, Syntax, SyntaxKind, SyntaxProblem, unread},
    source::{Source, Span},
};

/// Without one of these a file is nothing of Kafka's, and a tree is full of such files.
const TELLING: [&str; 6] =
    ["afka", "AFKA", "CONNECT_", "bootstrap.servers", ".properties", "platform.confluent.io"];

/// Whether a file that is not named for it is YAML: a resource of Kubernetes, as `kubectl` prints it.
#[must_use]
pub fn looks_like_it(bytes: &[u8]) -> bool {
    bytes.starts_with(b"apiVersion:")
}

/// Reads a file. Any bytes give an answer, in time linear in their number.
pub(crate) fn read_among(source: &Source, neighbours: &dyn Neighbours) -> Document {
    read_with(source, |documents| clients_among(documents, &MergeTags::new(), neighbours))
}

/// Reads a file of an application, which may hand on settings to clients under names of its own.
#[must_use]
pub fn read_application(source: &Source) -> Document {
    read_with(source, |documents| documents.iter().flat_map(own_maps).collect())
}

fn read_with(source: &Source, parts: impl for<'a> Fn(&'a [Node<'_>]) -> Vec<Part<'a>>) -> Document {
    if !source.contains_any(&TELLING) {
        return unread(source, Syntax::Yaml);
    }
    let (text, foreign) = source.as_utf8(LARGEST);
    if is_template(&text) {
        return unread(source, Syntax::Template);
    }
    let (readable, opening) = readable(&text);
    let Parsed { documents, broken, comments, texts, uses, .. } = match parse(&text, &readable, &opening) {
        Ok(parsed) => parsed,
        Err(limit) => return over_limit(source, &text, limit),
    };
    let mut contents = Contents::of(&documents, parts(&documents), comments);
    if let Some((span, because)) = foreign.or(broken).or_else(|| duplicate_key_for_spring(&documents)) {
        contents.whole.problem(SyntaxProblem { kind: SyntaxKind::Broken { because }, span, entry: None });
    }
    let (texts, uses): (Arc<[_]>, Arc<[_]>) = (texts.into(), uses.into());
    contents.document(source, |about| {
        Box::new(Yaml { about, texts: Arc::clone(&texts), uses: Arc::clone(&uses) })
    })
}

/// Reads a file as the properties of an application, with the place in the tree of each entry.
pub(crate) fn read_properties(source: &Source) -> (Document, Vec<Leaf>) {
    let (text, foreign) = source.as_utf8(LARGEST);
    if is_template(&text) {
        return (unread(source, Syntax::Template), Vec::new());
    }
    let (readable, opening) = readable(&text);
    let mut parsed = match parse(&text, &readable, &opening) {
        Ok(parsed) => parsed,
        Err(limit) => return (over_limit(source, &text, limit), Vec::new()),
    };
    parsed.broken = foreign.or(parsed.broken).or_else(|| duplicate_key_for_spring(&parsed.documents));
    properties::flatten(source, &parsed)
}

/// A file that exceeds a limit. It fails the run only if it seems to have Kafka settings.
fn over_limit(source: &Source, text: &str, limit: Limit) -> Document {
    let is_application = source.file_name().starts_with("application") || text.contains("spring");
    let has_settings = configures_client(text) || is_application && text.contains("kafka");
    unread(source, Syntax::Data).with_gaps(has_settings.then(|| limit.exceeded()))
}

/// Spring rejects a file with a duplicate key, since Spring Boot 2.0. Other readers take the last value.
fn duplicate_key_for_spring(documents: &[Node<'_>]) -> Option<(Span, String)> {
    let is_for_spring =
        |root: &&Node<'_>| root.members().iter().any(|member| member.name.starts_with("spring"));
    documents.iter().filter(is_for_spring).find_map(named_twice)
}

/// How things are written back into such a file, where no properties file stands in it.
#[must_use]
pub fn grammar() -> Box<dyn Grammar> {
    Box::new(Yaml { about: About::default(), texts: Arc::new([]), uses: Arc::new([]) })
}

/// The first name that stands twice in one map.
fn named_twice(node: &Node<'_>) -> Option<(Span, String)> {
    let mut known = HashSet::new();
    // What an alias names is looked at where it is written, and a collection for a name has none.
    let own = node.members().iter().filter(|member| !member.value.is_alias && !member.name.is_empty());
    let items = node.items().iter().filter(|item| !item.is_alias);
    own.clone()
        .find(|member| !known.insert(&*member.name))
        .map(|member| (member.name_span, format!("duplicate key {}", member.name.escape_debug())))
        .or_else(|| own.map(|member| &member.value).chain(items).find_map(named_twice))
}

#[cfg(test)]
mod tests;
