//! Maps of plain keys that an application of the JVM keeps under names of its own, and hands on to its
//! clients: `orders.consumer-properties: {group.id: …, auto.offset.reset: …}`.

use std::collections::HashSet;

use super::{Content, Member, Node, Part, environment::OVERRIDES, node::is_properties, part::is_of_smallrye};
use crate::{
    base::source::Span,
    input::client::Inference,
    input::document::Reader,
    kafka::{Client, KeyId},
};

/// What holds them.
const HOLDER: &str = "application";

/// What frameworks make something of, at the top of a document.
const OF_FRAMEWORKS: [&str; 3] = ["mp", "quarkus", "spring"];

/// The clients for which the file of an application has such maps.
#[must_use]
pub fn own_maps<'a>(root: &'a Node<'_>) -> Vec<Part<'a>> {
    let first = |name: &'a str| name.split('.').next().unwrap_or_default();
    let is_of_smallrye = is_of_smallrye(root);
    let own = root.members().iter().filter(|member| {
        let first = first(&member.name);
        !(OF_FRAMEWORKS.contains(&first) || first == "kafka" && is_of_smallrye)
    });
    let mut parts = Vec::new();
    own.for_each(|member| collect_maps(member, &|node| Some(reader(node)), &mut parts));
    without_merged(parts, root)
}

/// The clients and brokers for which any other document has such maps, or files under their names, as the
/// values of a Helm chart do. Nothing but their settings tells what they are for.
pub(super) fn handed_on<'a>(root: &'a Node<'_>) -> Vec<Part<'a>> {
    let mut parts = Vec::new();
    root.members().iter().for_each(|member| collect_maps(member, &|_| None, &mut parts));
    without_merged(parts, root)
}

/// Drops the maps that others inherit settings from with `<<`. Those are checked where they are merged.
fn without_merged<'a>(mut parts: Vec<Part<'a>>, root: &Node<'_>) -> Vec<Part<'a>> {
    let (mut inherited, mut pending): (HashSet<Span>, _) = (HashSet::new(), vec![root]);
    while let Some(node) = pending.pop().filter(|_| !parts.is_empty()) {
        let names = node.members().iter().map(|member| member.name_span);
        inherited.extend(names.filter(|name| name.start < node.span.start));
        let children = node.members().iter().map(|member| &member.value).chain(node.items());
        pending.extend(children.filter(|child| !child.is_alias));
    }
    parts.retain(|part| {
        let mut own = part.settings.iter().filter(|setting| setting.key_span.start >= part.map_start);
        !own.any(|setting| inherited.contains(&setting.key_span))
    });
    parts
}

fn collect_maps<'a>(
    member: &'a Member<'_>,
    reader: &dyn Fn(&Node<'_>) -> Option<Reader>,
    parts: &mut Vec<Part<'a>>,
) {
    if member.name == OVERRIDES {
        return;
    }
    if let Content::Lines(text) = &*member.value.content
        && is_properties(&member.name)
    {
        parts.push(Part::text(&member.name, HOLDER, text).completed());
    }
    collect_below(&member.value, reader, parts);
}

fn collect_below<'a>(
    node: &'a Node<'_>,
    reader: &dyn Fn(&Node<'_>) -> Option<Reader>,
    parts: &mut Vec<Part<'a>>,
) {
    if node.is_alias {
        return;
    }
    let keys: Vec<KeyId> = node.members().iter().filter_map(|member| key(&member.name)).collect();
    // One alone may be a chance, unless it says where the brokers are.
    if keys.len() > 1 || node.get("bootstrap.servers").is_some() {
        let mut part = Part::held_by(HOLDER, reader(node)).completed();
        part.map_start = node.span.start;
        part.inference = Some(Inference::OwnMap);
        let plain = node.members().iter().filter(|member| member.value.text().is_some());
        plain.for_each(|member| part.take(member));
        parts.push(part);
    }
    node.members().iter().for_each(|member| collect_maps(member, reader, parts));
    node.items().iter().for_each(|node| collect_below(node, reader, parts));
}

/// The key of a client that a name is, as nothing else is named.
fn key(name: &str) -> Option<KeyId> {
    KeyId::named(name).filter(|_| name.contains('.'))
}

/// A document that consists of plain keys, as a properties file does.
pub(crate) fn flat_map<'a>(root: &'a Node<'_>) -> Option<Part<'a>> {
    let keys = root.members().iter().filter(|member| key(&member.name).is_some()).count();
    let is_connector = root.get("connector.class").is_some();
    if keys < 2 && root.get("bootstrap.servers").is_none() && !is_connector {
        return None;
    }
    let mut part = Part::held_by("yaml", is_connector.then_some(Reader::Connector)).completed();
    root.members()
        .iter()
        .filter(|member| member.value.whole_text().is_some())
        .for_each(|member| part.take(member));
    Some(part)
}

fn reader(node: &Node<'_>) -> Reader {
    reader_of_keys(node.members().iter().map(|member| &*member.name))
}

/// The client that alone knows some of the keys.
pub(crate) fn reader_of_keys<'n>(names: impl Iterator<Item = &'n str>) -> Reader {
    let names: Vec<&str> = names.collect();
    let keys: Vec<KeyId> = names.iter().copied().filter_map(key).collect();
    let only = |client: Client| {
        let is_only =
            |key: &&KeyId| Client::ALL.into_iter().all(|other| key.is_known_to(other) == (other == client));
        keys.iter().any(|key| is_only(&key))
    };
    match (only(Client::Producer), only(Client::Consumer)) {
        _ if names.contains(&"application.id") => Reader::Streams,
        (true, false) => Reader::Producer,
        (false, true) => Reader::Consumer,
        _ => Reader::Clients,
    }
}

/// Whether a value is a duration or size, such as `10s`, which the application converts itself.
pub(crate) fn has_unit(value: &str) -> bool {
    let unit = value.trim_start_matches(|next: char| next.is_ascii_digit() || next == '.');
    unit.len() < value.len() && !unit.is_empty() && unit.trim_start().chars().all(char::is_alphabetic)
}
