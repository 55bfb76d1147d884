//! Reads connectors in the format of Connect's REST API: `{"name": …, "config": {…}}`, the `config` map
//! alone, or a list of either. Standalone workers also read such files since 3.8.0. A fragment of a `config`
//! map is recognised by its client overrides.

use super::Part;
use crate::input::{
    document::{ClientKind, ClientMetadata},
    syntax::tree::{Content, Node},
};

/// Returns the connectors that a file defines, or `None` if there are none.
pub(crate) fn connectors<'a>(root: &'a Node<'_>) -> Option<Vec<Part<'a>>> {
    match &*root.content {
        Content::List(items) => Some(items.iter().filter_map(read_connector).collect::<Vec<_>>())
            .filter(|parts| !parts.is_empty()),
        _ => read_connector(root).map(|part| vec![part]),
    }
}

fn read_connector<'a>(node: &'a Node<'_>) -> Option<Part<'a>> {
    let config = node.get("config").filter(|config| !config.members().is_empty());
    let settings = config.unwrap_or(node).members();
    if !settings.iter().any(|member| is_connector_only_key(&member.name)) {
        return None;
    }

    let metadata = ClientMetadata { reader: Some(ClientKind::Connector), ..ClientMetadata::default() };
    let mut part = Part { metadata, ..Part::default() };
    // The worker puts the name into the configuration.
    let name = node.members().iter().filter(|member| config.is_some() && member.name == "name");
    part.outer_keys.extend(name.clone().map(|name| name.name_span));
    for member in name.chain(settings) {
        part.add_member(member);
    }
    Some(part)
}

/// Whether a key appears only in connector configurations.
fn is_connector_only_key(name: &str) -> bool {
    let prefixes = ["producer.override.", "consumer.override.", "admin.override.", "iceberg.kafka."];
    name == "connector.class" || prefixes.iter().any(|prefix| name.starts_with(prefix))
}
