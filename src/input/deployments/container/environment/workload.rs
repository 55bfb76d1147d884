//! Builds the environment of each container in a Kubernetes workload: `envFrom` in order, then `env`.

use std::collections::HashMap;

use super::spec::ContainerSpec;
use crate::input::{
    client::{UnreadSource, Workload},
    deployments::container::{
        ModuleLink, Neighbours, Part,
        env_var::{ContainerEnv, EnvLayer},
        mounts::mounted_files,
        resources::{ResourceRef, containers, pod_items, pod_specs},
    },
    document::{Host, UNKNOWN},
    syntax::{tree::Node, variables::EnvVar},
};

/// The length limit for an expanded value. Once it is exceeded, further `$(NAME)` references are treated as
/// unknown.
const MAX_LENGTH: usize = 1 << 16;

/// Finds the variables of a ConfigMap or Secret.
type ResourceLookup<'l> = &'l dyn Fn(&ResourceRef) -> Option<Vec<EnvVar>>;

/// Reads the workers, brokers and applications that run in a workload's containers.
pub(in crate::input::deployments::container) fn read_workload<'a>(
    root: &Node<'_>,
    lookup: ResourceLookup<'_>,
    is_alone: bool,
    neighbours: &dyn Neighbours,
) -> Vec<Part<'a>> {
    let links = pod_specs(root).into_iter().find_map(|pod| pod.get("enableServiceLinks")?.text());
    let mut specs = Vec::new();
    let ordinary = pod_items(root, "containers").count();
    let name = root.metadata("name").and_then(Node::text).unwrap_or_default();

    for container in containers(root) {
        // A name that a template fills in is only a placeholder here.
        let own_name = container.get("name").and_then(Node::text).filter(|name| !name.contains("$("));
        let image = container.get("image").and_then(Node::text).unwrap_or_default();
        let environment = build_environment(container, root, lookup, neighbours);
        let sources = environment
            .variables()
            .filter_map(|variable| variable.via.clone().or_else(|| variable.file_span()));
        let (mounted, unread_mounts) =
            mounted_files(container, root, lookup, &|resource| neighbours.may_define(resource));

        let mut spec = ContainerSpec {
            depends_on: sources.map(|anchor| anchor.source).collect(),
            workload: Some(Workload::Kubernetes { name: name.into(), container: own_name.map(Into::into) }),
            site: container.members().first().map(|member| member.name_span),
            command: container.join_fields(&["command", "args"]),
            volumes: container.join_fields(&["volumeMounts"]),
            mounted,
            unread_mounts,
            replicas: root.get("spec").and_then(|spec| spec.get("replicas")?.text()?.parse().ok()),
            // A container without an image is a patch.
            is_partial: image.is_empty(),
            ..ContainerSpec::new(Host::Kubernetes, image, environment)
        };

        if specs.len() >= ordinary {
            // A workload is never named after a native sidecar.
            spec.link(own_name.unwrap_or_default(), false, neighbours);
        } else {
            let link_name = if ordinary > 1 { own_name.unwrap_or(name) } else { name };
            spec.link(link_name, is_alone && ordinary == 1, neighbours);
        }
        specs.push(spec);
    }

    if ordinary > 1 && specs[..ordinary].iter().all(|spec| spec.module.is_none()) {
        // Any of the containers may be the one that the workload is named after.
        for spec in &mut specs[..ordinary] {
            spec.link(name, is_alone, neighbours);
            spec.module = spec.module.take().map(|link| ModuleLink { is_certain: false, ..link });
        }
    }

    let mut parts: Vec<Part<'a>> = specs.iter().flat_map(ContainerSpec::parts).collect();
    for part in &mut parts {
        part.metadata.container.has_port_of_service = links != Some("false");
    }
    parts
}

fn build_environment(
    container: &Node<'_>,
    workload: &Node<'_>,
    lookup: ResourceLookup<'_>,
    neighbours: &dyn Neighbours,
) -> ContainerEnv {
    let items = |name: &str| container.get(name).map_or(&[][..], Node::items);
    let layers =
        items("envFrom").iter().filter_map(|entry| env_from_layer(entry, workload, lookup, neighbours));
    let mut environment = ContainerEnv { layers: layers.collect() };

    let pair = |variable: &EnvVar| (variable.name.clone(), variable.text().to_owned());
    let mut defined: HashMap<String, String> = environment.variables().map(pair).collect();
    let variables = items("env").iter().filter_map(|entry| {
        let mut variable = EnvVar::from_name_value_map(entry)?;
        if let Some(source) = resolve_value_from(entry, workload, lookup) {
            variable = EnvVar { via: source.file_span(), value: source.value, is_computed: true, ..variable };
        } else if variable.text().contains('$') {
            variable =
                EnvVar { value: Some(expand(variable.text(), &defined)), is_computed: true, ..variable };
        }
        defined.extend([pair(&variable)]);
        Some(variable)
    });

    environment.layers.push(EnvLayer::new(variables));
    environment
}

/// Builds the environment layer for one `envFrom` entry.
fn env_from_layer(
    item: &Node<'_>,
    workload: &Node<'_>,
    lookup: ResourceLookup<'_>,
    neighbours: &dyn Neighbours,
) -> Option<EnvLayer> {
    let reference = ResourceRef::from_env_from_item(item, workload)?;
    let Some(mut variables) = lookup(&reference) else {
        return Some(EnvLayer::open(if neighbours.may_define(&reference) {
            format!("{} is defined elsewhere or in part, and was not applied", reference.id).into()
        } else {
            UnreadSource::outside(format!("{} is not in this directory or is ambiguous", reference.id))
        }));
    };
    let prefix = item.get("prefix").and_then(Node::text).unwrap_or_default();
    for variable in &mut variables {
        variable.name.insert_str(0, prefix);
        variable.key.insert_str(0, prefix);
    }
    Some(EnvLayer { is_inherited: !prefix.is_empty(), ..EnvLayer::new(variables) })
}

/// Looks up the ConfigMap key that `valueFrom` refers to. Values from Secrets and pod fields stay unknown.
fn resolve_value_from(item: &Node<'_>, workload: &Node<'_>, lookup: ResourceLookup<'_>) -> Option<EnvVar> {
    let reference = item.get("valueFrom")?.get("configMapKeyRef")?;
    let key = reference.get("key")?.text()?;
    lookup(&ResourceRef::from_reference("ConfigMap", reference, workload)?)?
        .into_iter()
        .rfind(|variable| variable.name == key)
}

/// Replaces `$(NAME)` by an earlier variable, and `$$` by `$`.
fn expand(template: &str, defined: &HashMap<String, String>) -> String {
    let mut text = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('$') {
        text.push_str(before);
        if let Some(reference) = after.strip_prefix('(') {
            let Some((name, after)) = reference.split_once(')') else { return text + "$" + after };
            let value = if text.len() < MAX_LENGTH { defined.get(name) } else { None };
            text.push_str(value.map_or(UNKNOWN, String::as_str));
            rest = after;
        } else {
            text.push('$');
            rest = after.strip_prefix('$').unwrap_or(after);
        }
    }
    text + rest
}
