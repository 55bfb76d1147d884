//! Finds maps of Kafka keys that a JVM application declares under custom names and passes to its clients:
//! `orders.consumer-properties: {group.id: …, auto.offset.reset: …}`.

use std::collections::HashSet;

use super::{Part, environment::OVERRIDES, part::is_smallrye_config};
use crate::{
    base::source::Span,
    input::{
        client::Inference,
        document::{ClientKind, Host},
        syntax::tree::{Content, Member, Node, is_properties},
    },
    kafka::{ClientType, KeyId},
};

/// The `source` name of these settings in JSON output.
const HOST: Host = Host::Application;

/// The top-level keys that frameworks interpret themselves.
const FRAMEWORK_ROOTS: [&str; 3] = ["mp", "quarkus", "spring"];

/// Returns a client for each application-defined map of Kafka keys in an application's file.
#[must_use]
pub(crate) fn application_maps<'a>(root: &'a Node<'_>) -> Vec<Part<'a>> {
    let uses_smallrye = is_smallrye_config(root);
    let is_framework_key = |name: &str| {
        let root_key = name.split('.').next().unwrap_or_default();
        FRAMEWORK_ROOTS.contains(&root_key) || (uses_smallrye && root_key == "kafka")
    };

    let mut parts = Vec::new();
    for member in root.members().iter().filter(|member| !is_framework_key(&member.name)) {
        collect_maps(member, &|node| Some(client_kind_of_map(node)), &mut parts);
    }
    drop_merged_maps(parts, root)
}

/// Finds maps of Kafka keys and embedded properties files in a document of unknown kind, such as Helm values.
/// Their roles can only be inferred from their settings.
pub(super) fn find_config_maps<'a>(root: &'a Node<'_>) -> Vec<Part<'a>> {
    let mut parts = Vec::new();
    for member in root.members() {
        collect_maps(member, &|_| None, &mut parts);
    }
    drop_merged_maps(parts, root)
}

/// Drops maps that are merged into others with YAML's `<<`. Their settings are checked at the merge site.
fn drop_merged_maps<'a>(mut parts: Vec<Part<'a>>, root: &Node<'_>) -> Vec<Part<'a>> {
    if parts.is_empty() {
        return parts;
    }

    // A merged member keeps the span that it has at its anchor, which is before the map.
    let mut inherited: HashSet<Span> = HashSet::new();
    let mut pending = vec![root];
    while let Some(node) = pending.pop() {
        let names = node.members().iter().map(|member| member.name_span);
        inherited.extend(names.filter(|name| name.start < node.span.start));
        let children = node.members().iter().map(|member| &member.value).chain(node.items());
        pending.extend(children.filter(|child| !child.is_alias));
    }

    parts.retain(|part| {
        let mut declared = part.settings.iter().filter(|setting| setting.key_span.start >= part.map_start);
        !declared.any(|setting| inherited.contains(&setting.key_span))
    });
    parts
}

fn collect_maps<'a>(
    member: &'a Member<'_>,
    reader: &dyn Fn(&Node<'_>) -> Option<ClientKind>,
    parts: &mut Vec<Part<'a>>,
) {
    if member.name == OVERRIDES {
        return;
    }
    if let Content::Lines(text) = &*member.value.content
        && is_properties(&member.name)
    {
        parts.push(Part::from_embedded(&member.name, HOST, text).with_external_settings());
    }
    collect_nested_maps(&member.value, reader, parts);
}

fn collect_nested_maps<'a>(
    node: &'a Node<'_>,
    reader: &dyn Fn(&Node<'_>) -> Option<ClientKind>,
    parts: &mut Vec<Part<'a>>,
) {
    if node.is_alias {
        return;
    }

    let keys: Vec<KeyId> = node.members().iter().filter_map(|member| distinctive_key(&member.name)).collect();
    // A single Kafka key may be a coincidence, unless it is `bootstrap.servers`.
    if keys.len() > 1 || node.get("bootstrap.servers").is_some() {
        let mut part = Part::new(HOST, reader(node)).with_external_settings();
        part.map_start = node.span.start;
        part.inference = Some(Inference::CustomMap);
        for member in node.members().iter().filter(|member| member.value.text().is_some()) {
            part.add_member(member);
        }
        parts.push(part);
    }

    for member in node.members() {
        collect_maps(member, reader, parts);
    }
    for element in node.items() {
        collect_nested_maps(element, reader, parts);
    }
}

/// Looks up a client key, ignoring names without a dot because other software uses them too.
fn distinctive_key(name: &str) -> Option<KeyId> {
    if name.contains('.') { KeyId::named(name) } else { None }
}

/// Reads a document that has Kafka keys at the top level, like a properties file.
pub(crate) fn read_top_level_keys<'a>(root: &'a Node<'_>) -> Option<Part<'a>> {
    let keys = root.members().iter().filter(|member| distinctive_key(&member.name).is_some()).count();
    let is_connector = root.get("connector.class").is_some();
    if keys < 2 && root.get("bootstrap.servers").is_none() && !is_connector {
        return None;
    }

    let mut part =
        Part::new(Host::Yaml, is_connector.then_some(ClientKind::Connector)).with_external_settings();
    for member in root.members().iter().filter(|member| member.value.whole_text().is_some()) {
        part.add_member(member);
    }
    Some(part)
}

fn client_kind_of_map(node: &Node<'_>) -> ClientKind {
    infer_client_kind(node.members().iter().map(|member| &*member.name))
}

/// Infers the kind of client from the keys that only one kind accepts.
pub(crate) fn infer_client_kind<'n>(names: impl Iterator<Item = &'n str>) -> ClientKind {
    let names: Vec<&str> = names.collect();
    if names.contains(&"application.id") {
        return ClientKind::Streams;
    }

    let keys: Vec<KeyId> = names.iter().copied().filter_map(distinctive_key).collect();
    let has_exclusive_key = |client: ClientType| {
        let is_exclusive = |key: &&KeyId| {
            ClientType::ALL.into_iter().all(|other| key.is_known_to(other) == (other == client))
        };
        keys.iter().any(|key| is_exclusive(&key))
    };
    match (has_exclusive_key(ClientType::Producer), has_exclusive_key(ClientType::Consumer)) {
        (true, false) => ClientKind::Producer,
        (false, true) => ClientKind::Consumer,
        _ => ClientKind::Clients,
    }
}

/// Whether a value is a duration or size, such as `10s`, which the application converts itself.
pub(crate) fn has_unit(value: &str) -> bool {
    let unit = value.trim_start_matches(|next: char| next.is_ascii_digit() || next == '.');
    unit.len() < value.len() && !unit.is_empty() && unit.trim_start().chars().all(char::is_alphabetic)
}
