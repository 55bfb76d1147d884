//! Finds container variables outside Compose files and Kubernetes resources, such as in Helm values,
//! workflows and playbooks. Their purpose is inferred from their names.

use std::borrow::Cow;

use super::spec::ContainerSpec;
use crate::input::{
    deployments::container::{Part, env_var::ContainerEnv},
    document::Host,
    syntax::{
        tree::{Content, Node},
        variables::{EnvVar, images::Image},
    },
};

/// The key under which Confluent's Helm charts list settings that they convert to variables.
pub(in crate::input::deployments::container) const OVERRIDES: &str = "configurationOverrides";

/// Finds the workers, brokers and applications that are configured by variables anywhere in a document.
pub(in crate::input::deployments::container) fn find_environments<'a>(root: &'a Node<'_>) -> Vec<Part<'a>> {
    let mut parts = Vec::new();
    collect_variables("", root, &mut parts);
    parts
}

/// Searches `node` and its descendants for environments. `name` is the key of `node` in its parent.
fn collect_variables<'a>(name: &str, node: &'a Node<'_>, parts: &mut Vec<Part<'a>>) {
    let image = image_reference(node);
    for member in node.members().iter().filter(|member| !member.value.is_alias) {
        let (Content::Map(_) | Content::List(_)) = &*member.value.content else { continue };
        if names_keys_of_resources(&member.name) {
            continue;
        }
        if member.name == OVERRIDES {
            parts.extend(read_overrides(if image.is_empty() { name } else { &image }, &member.value));
            continue;
        }

        let container = ContainerSpec::new(Host::Env, &image, read_variables(&member.value));
        // A template may add variables.
        let configured =
            ContainerSpec { site: Some(member.name_span), is_partial: true, ..container }.parts();
        if configured.is_empty() {
            collect_variables(&member.name, &member.value, parts);
        }
        parts.extend(configured);
    }

    for element in node.items().iter().filter(|element| !element.is_alias) {
        collect_variables(name, element, parts);
    }
}

/// Whether a map, such as `envFromConfigMapKeys`, gives each variable the key of a ConfigMap or Secret instead of a value.
fn names_keys_of_resources(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| name.contains(word));
    has(&["configmap", "secret"]) && has(&["from", "key", "ref"])
}

/// Reads variables of the form `NAME: value` or `NAME=value`, or Kubernetes `name` and `value` pairs.
fn read_variables(node: &Node<'_>) -> ContainerEnv {
    let is_variable = |name: &str| !name.bytes().any(|byte| byte.is_ascii_lowercase());
    let by_name = node.members().iter().filter(|member| is_variable(&member.name)).map(EnvVar::from_member);
    let listed = node
        .items()
        .iter()
        .filter_map(|item| EnvVar::from_name_value_map(item).or_else(|| EnvVar::from_assignment(item)));
    ContainerEnv::of(
        by_name.chain(listed).filter(|variable| is_variable(&variable.name) && variable.value.is_some()),
    )
}

/// Returns the image of `node` as `name:tag`. Helm charts specify the two separately.
fn image_reference<'a>(node: &'a Node<'_>) -> Cow<'a, str> {
    let Some(image) = node.get("image") else { return "".into() };
    let name = image.text().or_else(|| image.get("repository")?.text()).unwrap_or_default();
    match image.get("tag").or_else(|| node.get("imageTag")).and_then(Node::text) {
        Some(tag) => format!("{name}:{tag}").into(),
        None => name.into(),
    }
}

/// Reads a `configurationOverrides` map, which uses Kafka keys instead of variable names.
fn read_overrides<'a>(image: &str, node: &'a Node<'_>) -> Option<Part<'a>> {
    let image = Image::identify(image, &[])?;
    let mut part = Part::new(Host::Env, Some(image.reader)).with_external_settings();
    for member in node.members() {
        part.add_member(member);
    }
    (part.count() > 0).then_some(part)
}
