//! Reads Confluent for Kubernetes resources: connectors, and the `configOverrides` of workers and brokers.

use super::{Neighbours, Part, environment::release_in_image, part::split_assignment};
use crate::input::{
    document::{ClientKind, Host},
    syntax::tree::Node,
};

/// Reads the worker, connector or brokers that a Confluent resource defines.
pub(super) fn read_confluent_resource<'a>(
    kind: &str,
    root: &'a Node<'_>,
    neighbours: &dyn Neighbours,
) -> Option<Part<'a>> {
    let spec = root.get("spec")?;
    let name = root.metadata("name");
    let mut part = match kind {
        // The operator supplies the connection settings.
        "Connect" => {
            read_config_overrides(ClientKind::Worker, spec).with_external_settings().with_worker(root, name)
        }
        "Connector" => {
            let worker = spec.get("connectClusterRef").and_then(|worker| worker.get("name"));
            read_connector(spec).with_worker(root, worker)
        }
        "Kafka" => read_config_overrides(ClientKind::Broker, spec),
        _ => return None,
    };
    if let Some(name) = name.and_then(Node::text) {
        part = part.with_host_name(name);
    }
    let image = spec.get("image").and_then(|image| image.get("application")).and_then(Node::text);
    part.metadata.release = image.and_then(release_in_image);
    if kind == "Connect" && part.count() == 0 && neighbours.defines_resources() {
        part.add_operator_address(root);
        if spec.get("image").is_none() {
            part = part.with_unseen_settings("the resource has no image, so another file completes it");
        }
    }
    (part.count() > 0).then_some(part)
}

/// Reads the `key=value` items of `spec.configOverrides.server`.
fn read_config_overrides<'a>(reader: ClientKind, spec: &'a Node<'_>) -> Part<'a> {
    let mut part = Part::new(Host::Confluent, Some(reader));
    let server = spec.get("configOverrides").and_then(|overrides| overrides.get("server"));
    for (key, key_span, value, value_span) in
        server.into_iter().flat_map(Node::items).filter_map(split_assignment)
    {
        part.set(key, key_span, value, value_span);
    }
    part
}

fn read_connector<'a>(spec: &'a Node<'_>) -> Part<'a> {
    let mut part = Part::new(Host::Confluent, Some(ClientKind::Connector));
    part.add_fields(spec, &[("class", "connector.class"), ("taskMax", "tasks.max")]);
    for member in spec.get("configs").into_iter().flat_map(Node::members) {
        part.add_member(member);
    }
    part
}
