//! Reads Kubernetes resources: workloads, the custom resources of operators, and ConfigMaps and Secrets that
//! contain properties files, individual keys or variables.

use std::collections::HashSet;

use super::{
    Part,
    confluent::read_confluent_resource,
    env_var::ContainerEnv,
    environment::{ContainerSpec, read_workload},
    neighbours::Neighbours,
    resources::{ResourceRef, VariableSources, containers, overridden_keys, pod_items, resources},
    strimzi::read_strimzi_resource,
};
use crate::{
    input::{
        document::{ClientKind, Host, UNKNOWN},
        syntax::{
            tree::{Content, Node, is_properties},
            variables::{EnvVar, images::Image},
        },
    },
    kafka::KeyId,
};

/// Information about the other resources and neighbouring files, needed to read one resource.
pub(super) struct ManifestContext<'a> {
    sources: VariableSources,
    neighbours: &'a dyn Neighbours,
    /// The tokens of this file's commands that rewrite settings before start-up. Any key in this set is
    /// treated as having an unknown value.
    rewritten: HashSet<String>,
    has_node_pools: bool,
    has_one_workload: bool,
}

impl<'a> ManifestContext<'a> {
    pub(super) fn of(documents: &[Node<'_>], neighbours: &'a dyn Neighbours) -> Self {
        let mut sources = VariableSources::default();
        sources.add(documents, None);

        let all_resources = || documents.iter().flat_map(resources);
        let has_node_pools =
            all_resources().any(|resource| string_field(resource, "kind") == "KafkaNodePool");
        let has_one_workload =
            all_resources().filter(|resource| containers(resource).next().is_some()).count() == 1;
        Self {
            sources,
            neighbours,
            rewritten: all_resources().flat_map(rewritten_keys).collect(),
            has_node_pools,
            has_one_workload,
        }
    }

    fn variables(&self, resource: &ResourceRef) -> Option<Vec<EnvVar>> {
        let local = self.sources.get(resource).map(<[_]>::to_vec);
        let variables =
            local.or_else(|| self.neighbours.variable_sources().get(resource).map(<[_]>::to_vec))?;
        let is_extended = resource.id.starts_with("Secret")
            && (self.sources.extends(resource) || self.neighbours.extends(resource));
        (!is_extended).then_some(variables)
    }
}

/// Returns the tokens of command and script lines that run `sed`, append to a file or pass `--override`.
fn rewritten_keys(resource: &Node<'_>) -> Vec<String> {
    let all_containers = pod_items(resource, "containers").chain(pod_items(resource, "initContainers"));
    let commands = all_containers.map(|container| container.join_fields(&["command", "args"]));
    let files = resource.get("data").into_iter().flat_map(Node::members);
    let scripts = files.filter(|file| file.name.rsplit('.').next() == Some("sh"));
    let scripts = scripts.filter_map(|script| Some(script.value.whole_text()?.0.to_owned()));
    let code = commands.chain(scripts).collect::<Vec<_>>().join("\n").replace("\\\n", " ").replace('\\', "");

    let lines =
        code.lines().filter(|line| ["sed ", ">>", "--override"].iter().any(|word| line.contains(word)));
    let words = lines.flat_map(|line| line.split(|next: char| !next.is_ascii_alphanumeric() && next != '.'));
    words.map(|word| word.trim_matches('.')).chain(overridden_keys(&code)).map(str::to_owned).collect()
}

/// Whether the file has a Service named `kafka`, for which Kubernetes injects `KAFKA_PORT` into every
/// container. Headless Services do not count.
pub(super) fn has_kafka_service(documents: &[Node<'_>]) -> bool {
    documents.iter().flat_map(resources).filter(|resource| string_field(resource, "kind") == "Service").any(
        |service| {
            let is_headless =
                service.get("spec").is_some_and(|spec| string_field(spec, "clusterIP") == "None");
            !is_headless && service.metadata("name").and_then(Node::text) == Some("kafka")
        },
    )
}

/// Reads the clients and brokers of a resource, or of each one in a `List` or a `Template`.
pub(super) fn read_manifest<'a>(root: &'a Node<'_>, context: &ManifestContext<'_>) -> Vec<Part<'a>> {
    resources(root).flat_map(|root| read_resource(root, context)).collect()
}

fn string_field<'a>(node: &'a Node<'_>, name: &str) -> &'a str {
    node.get(name).and_then(Node::text).unwrap_or_default()
}

fn read_resource<'a>(root: &'a Node<'_>, context: &ManifestContext<'_>) -> Vec<Part<'a>> {
    let api_version = string_field(root, "apiVersion");
    let kind = string_field(root, "kind");
    // IBM ships the same operator under its own name.
    if ["kafka.strimzi.io/", "eventstreams.ibm.com/"].iter().any(|group| api_version.starts_with(group)) {
        return read_strimzi_resource(
            kind,
            root,
            context.has_node_pools,
            context.neighbours.defines_resources(),
        );
    }
    if api_version.starts_with("platform.confluent.io/") {
        return read_confluent_resource(kind, root, context.neighbours).into_iter().collect();
    }
    match kind {
        "ConfigMap" => read_data_map(root, "data", Host::ConfigMap, context),
        "Secret" => read_data_map(root, "stringData", Host::Secret, context),
        "" => Vec::new(),
        // Custom resources can be workloads too.
        _ => read_workload(
            root,
            &|resource| context.variables(resource),
            context.has_one_workload,
            context.neighbours,
        ),
    }
}

/// Reads the properties and application files in a ConfigMap or Secret. The remaining members are treated as
/// container variables, or else as the keys of one configuration.
fn read_data_map<'a>(
    root: &'a Node<'_>,
    field: &str,
    host: Host,
    context: &ManifestContext<'_>,
) -> Vec<Part<'a>> {
    let Some(data) = root.get(field) else { return Vec::new() };
    let resource = ResourceRef::of(root);
    let is_replaced = |key: &str| {
        context.rewritten.contains(key)
            || resource.as_ref().is_some_and(|resource| context.neighbours.is_overridden(resource, key))
    };

    let mut parts = Vec::new();
    let mut keys = Part::new(host, None);
    for member in data.members() {
        match &*member.value.content {
            Content::Lines(text) if is_properties(&member.name) => {
                let mut part =
                    Part::from_embedded(&member.name, host, text).with_application(data.span.start);
                for setting in part.settings.iter_mut().filter(|setting| is_replaced(&setting.key)) {
                    setting.value = UNKNOWN.into();
                }
                parts.push(part);
            }
            Content::Lines(text) if is_yaml(&member.name) && !is_jmx_exporter_config(text.text()) => {
                let part =
                    Part::from_embedded(&member.name, host, text).with_client_kind(ClientKind::Application);
                parts.push(part.with_application(data.span.start));
            }
            Content::Text(_) | Content::Bare(_) => keys.add_member(member),
            Content::Lines(_) if KeyId::named(&member.name).is_some() => keys.add_member(member),
            _ => {}
        }
    }

    // Under `envFrom`, the keys are variables, and the image decides what their names mean.
    if keys.count() > 0
        && let Some(resource) = &resource
    {
        let image = context.neighbours.consumer_image_in_any_file(resource);
        keys.has_unknown_image = image.is_some_and(|image| !Image::is_known(&image));
    }

    let variables = parts_from_variables(root, data, host, context.neighbours);
    if variables.is_empty() && keys.count() > 0 {
        parts.push(keys);
    }
    parts.extend(variables);
    parts
}

/// Whether YAML configures the Prometheus JMX exporter, whose rules name Kafka's metrics.
pub(crate) fn is_jmx_exporter_config(text: &str) -> bool {
    ["lowercaseOutputName:", "whitelistObjectNames:", "includeObjectNames:"]
        .iter()
        .any(|key| text.contains(key))
        && !text.contains("spring")
}

/// Whether a file name has a YAML extension, so that it may contain an application's settings.
fn is_yaml(name: &str) -> bool {
    [".yml", ".yaml"].iter().any(|extension| name.ends_with(extension))
}

/// Returns the clients configured by the variables of a ConfigMap or Secret. If a workload loads them, they
/// are checked as part of that workload instead.
fn parts_from_variables<'a>(
    root: &Node<'_>,
    data: &Node<'_>,
    host: Host,
    neighbours: &dyn Neighbours,
) -> Vec<Part<'a>> {
    let environment = ContainerEnv::of(data.members().iter().map(EnvVar::from_member));
    let standalone = ContainerSpec { site: Some(data.span), ..ContainerSpec::new(host, "", environment) };
    let consumer =
        ResourceRef::of(root).and_then(|resource| Some((neighbours.consumer_image(&resource)?, resource)));
    let Some((image, resource)) = consumer else { return standalone.parts() };
    let is_checked_elsewhere = neighbours.variable_sources().get(&resource).is_some();
    let parts = ContainerSpec { image, is_partial: true, ..standalone }.parts();
    parts.into_iter().map(|part| Part { is_checked_elsewhere, ..part }).collect()
}
