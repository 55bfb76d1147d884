//! Finds Kubernetes resources and their containers, and the ConfigMaps and Secrets that these refer to.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use crate::{
    base::source::{Source, Span},
    input::{
        document::Syntax,
        syntax::{tree::Node, variables::EnvVar},
    },
};

/// A reference to a ConfigMap or Secret.
#[derive(Clone)]
pub(crate) struct ResourceRef {
    /// The kind and name of the resource, such as `ConfigMap worker`.
    pub(crate) id: String,
    namespace: Option<String>,
}

impl ResourceRef {
    pub(super) fn of(resource: &Node<'_>) -> Option<Self> {
        Self::from_reference(resource.get("kind")?.text()?, resource.get("metadata")?, resource)
    }

    /// Returns the ConfigMap or Secret referenced by one of a workload's `envFrom` entries.
    pub(super) fn from_env_from_item(item: &Node<'_>, workload: &Node<'_>) -> Option<Self> {
        let named = |kind, field| Self::from_reference(kind, item.get(field)?, workload);
        named("ConfigMap", "configMapRef").or_else(|| named("Secret", "secretRef"))
    }

    /// Identifies the resource in the `name` field of `reference`, within the namespace of `referrer`.
    pub(super) fn from_reference(kind: &str, reference: &Node<'_>, referrer: &Node<'_>) -> Option<Self> {
        let namespace = referrer.metadata("namespace").and_then(Node::text).map(str::to_owned);
        let name = reference.get("name").or_else(|| reference.get("secretName"))?.text()?;
        Some(Self { id: format!("{kind} {name}"), namespace })
    }

    /// Whether two resources may be in the same namespace. An unset namespace matches any, because it is
    /// chosen when the file is applied.
    pub(crate) fn may_share_namespace(&self, other: &Self) -> bool {
        self.namespace.is_none() || other.namespace.is_none() || self.namespace == other.namespace
    }
}

/// The contents of ConfigMaps and Secrets, as variables.
#[derive(Default)]
pub(crate) struct VariableSources {
    defined: HashMap<String, Vec<(ResourceRef, Vec<EnvVar>)>>,
    /// The Secrets to which some resource adds further keys.
    extended: Vec<ResourceRef>,
}

impl VariableSources {
    /// Adds the resources of a file. `source` is `None` for the file that is being read.
    pub(crate) fn add(&mut self, documents: &[Node<'_>], source: Option<&Source>) {
        let file = source.map(|source| (source.clone(), Syntax::Yaml));
        for resource in documents.iter().flat_map(resources) {
            let (plain, encoded) = match resource.get("kind").and_then(Node::text) {
                Some("ConfigMap") => (resource.get("data"), None),
                Some("Secret") => (resource.get("stringData"), resource.get("data")),
                _ => {
                    if let Some(secret) = GeneratedSecret::of(resource) {
                        self.add_generated_secret(secret, file.as_ref());
                    }
                    continue;
                }
            };
            let Some(reference) = plain.or(encoded).and_then(|_| ResourceRef::of(resource)) else { continue };

            // Base64 values are never decoded.
            let encoded = encoded.into_iter().flat_map(Node::members).map(EnvVar::from_member);
            let variables = encoded
                .map(|variable| EnvVar { value: None, ..variable })
                .chain(plain.into_iter().flat_map(Node::members).map(EnvVar::from_member))
                .map(|variable| EnvVar { file: file.clone(), ..variable });
            self.defined.entry(reference.id.clone()).or_default().push((reference, variables.collect()));
        }
    }

    fn add_generated_secret(&mut self, secret: GeneratedSecret, file: Option<&(Source, Syntax)>) {
        let GeneratedSecret { reference, keys, is_complete } = secret;
        if is_complete {
            let variables = keys.into_iter().map(|key| EnvVar { value: None, file: file.cloned(), ..key });
            self.defined.entry(reference.id.clone()).or_default().push((reference, variables.collect()));
        } else {
            self.extended.push(reference);
        }
    }

    pub(crate) fn extends(&self, secret: &ResourceRef) -> bool {
        self.extended.iter().any(|extended| extended.id == secret.id && extended.may_share_namespace(secret))
    }

    /// Returns the variables of the referenced resource, if exactly one resource matches.
    pub(crate) fn get(&self, reference: &ResourceRef) -> Option<&[EnvVar]> {
        let same_name = self.defined.get(&reference.id)?;
        let mut matching = same_name.iter().filter(|(resource, _)| resource.may_share_namespace(reference));
        let (_, variables) = matching.next()?;
        matching.next().is_none().then_some(variables)
    }
}

/// The Secret that an operator creates for an `ExternalSecret` or a `SealedSecret`.
struct GeneratedSecret {
    reference: ResourceRef,
    keys: Vec<EnvVar>,
    /// Whether the resource lists all keys of the Secret.
    is_complete: bool,
}

impl GeneratedSecret {
    fn of(resource: &Node<'_>) -> Option<Self> {
        let spec = resource.get("spec")?;
        let members = |node: Option<&Node<'_>>| -> Vec<_> {
            node.into_iter().flat_map(Node::members).map(EnvVar::from_member).collect()
        };

        let (target, template, listed) = match resource.get("kind")?.text()? {
            "SealedSecret" => (None, spec.get("template"), members(spec.get("encryptedData"))),
            "ExternalSecret" => {
                let key = |item: &Node<'_>| {
                    let key = item.get("secretKey")?;
                    Some(EnvVar::new(key.text()?, key.span, None, Span::at(key.span.end)))
                };
                let target = spec.get("target");
                let items = spec.get("data").into_iter().flat_map(Node::items);
                (
                    target,
                    target.and_then(|target| target.get("template")),
                    items.map(key).collect::<Option<_>>()?,
                )
            }
            _ => return None,
        };

        let has_other_keys = spec.get("dataFrom").is_some()
            || target.and_then(|target| target.get("creationPolicy")?.text()) == Some("Merge")
            || template.is_some_and(|template| template.get("templateFrom").is_some());
        let named =
            target.filter(|target| target.get("name").is_some()).or_else(|| resource.get("metadata"))?;
        Some(Self {
            reference: ResourceRef::from_reference("Secret", named, resource)?,
            keys: [listed, members(template.and_then(|template| template.get("data")))].concat(),
            is_complete: !has_other_keys,
        })
    }
}

/// Returns the id and the known keys of each ConfigMap and Secret that the documents define, also through an operator
/// or a Kustomize generator. The keys are `None` if a generator takes them from other files.
pub(crate) fn defined_resources(documents: &[Node<'_>]) -> Vec<(String, Option<Vec<EnvVar>>)> {
    let mut sources = VariableSources::default();
    sources.add(documents, None);
    let plain = sources.defined.into_values().flatten().map(|(reference, keys)| (reference.id, Some(keys)));
    let secrets = documents.iter().flat_map(resources).filter_map(GeneratedSecret::of);
    let partial = secrets.filter(|secret| !secret.is_complete);
    let mut defined: Vec<_> =
        plain.chain(partial.map(|secret| (secret.reference.id, Some(secret.keys)))).collect();

    for (kind, field) in [("ConfigMap", "configMapGenerator"), ("Secret", "secretGenerator")] {
        for generator in documents.iter().filter_map(|root| root.get(field)).flat_map(Node::items) {
            let Some(reference) = ResourceRef::from_reference(kind, generator, generator) else { continue };
            let literals = generator.get("literals").into_iter().flat_map(Node::items);
            let has_files = ["env", "envs", "files"].iter().any(|name| generator.get(name).is_some());
            let keys = if has_files { None } else { literals.map(EnvVar::from_assignment).collect() };
            defined.push((reference.id, keys));
        }
    }
    defined
}

/// Returns the resources loaded with `envFrom`, each paired with the image of the container that loads it.
pub(crate) fn env_from_references(documents: &[Node<'_>]) -> Vec<(ResourceRef, String)> {
    let mut references = Vec::new();
    for workload in documents.iter().flat_map(resources) {
        for container in containers(workload) {
            let image = container.get("image").and_then(Node::text).unwrap_or_default();
            let entries = container.get("envFrom").into_iter().flat_map(Node::items);
            let loaded = entries.filter_map(|entry| ResourceRef::from_env_from_item(entry, workload));
            references.extend(loaded.map(|resource| (resource, image.to_owned())));
        }
    }
    references
}

/// Returns the keys that `command` sets with `--override KEY=VALUE`. These take precedence over the broker's
/// configuration file.
pub(super) fn overridden_keys(command: &str) -> impl Iterator<Item = &str> {
    command.split("--override").skip(1).filter_map(|rest| {
        let argument = rest.strip_prefix([' ', '\n', '='])?.trim_start_matches([' ', '\n', '\\', '"', '\'']);
        let (key, _) = argument.split_once('=')?;
        key.chars().all(|next| next.is_ascii_alphanumeric() || "._-".contains(next)).then_some(key)
    })
}

/// Returns each mounted ConfigMap, paired with the keys that its workload sets with `--override`.
pub(crate) fn mounted_config_map_overrides(
    documents: &[Node<'_>],
) -> Vec<(ResourceRef, Arc<HashSet<String>>)> {
    let mut overrides = Vec::new();
    for workload in documents.iter().flat_map(resources) {
        let commands: Vec<String> =
            containers(workload).map(|container| container.join_fields(&["command", "args"])).collect();
        let keys = commands.iter().flat_map(|command| overridden_keys(command)).map(str::to_owned);
        let keys = Arc::new(keys.collect());
        let maps = pod_items(workload, "volumes").filter_map(|volume| {
            ResourceRef::from_reference("ConfigMap", volume.get("configMap")?, workload)
        });
        overrides.extend(maps.map(|map| (map, Arc::clone(&keys))));
    }
    overrides
}

/// Iterates over the items of a `List` or the objects of an OpenShift `Template`. Any other `root` is one resource.
pub(super) fn resources<'a, 't>(root: &'a Node<'t>) -> impl Iterator<Item = &'a Node<'t>> {
    let items = match root.get("kind").and_then(Node::text) {
        Some("List") => root.get("items"),
        Some("Template") => root.get("objects"),
        _ => None,
    };
    let itself = items.is_none().then_some(root);
    items.into_iter().flat_map(Node::items).filter(|item| !item.is_alias).chain(itself)
}

/// Returns the containers that keep running: the ordinary ones, and then the native sidecars.
pub(super) fn containers<'a, 't>(workload: &'a Node<'t>) -> impl Iterator<Item = &'a Node<'t>> {
    let is_sidecar =
        |container: &&Node<'_>| container.get("restartPolicy").and_then(Node::text) == Some("Always");
    pod_items(workload, "containers").chain(pod_items(workload, "initContainers").filter(is_sidecar))
}

/// Returns the items of a list, such as `volumes`, in each of a resource's pod specs.
pub(super) fn pod_items<'a, 't>(
    workload: &'a Node<'t>,
    list: &'static str,
) -> impl Iterator<Item = &'a Node<'t>> {
    pod_specs(workload).into_iter().filter_map(move |pod| pod.get(list)).flat_map(Node::items)
}

/// Returns the pod spec of a Pod, a CronJob or a resource with a pod template. A custom resource, such as KEDA's
/// `ScaledJob`, may instead have pod specs anywhere below its `spec`.
pub(super) fn pod_specs<'a, 't>(workload: &'a Node<'t>) -> Vec<&'a Node<'t>> {
    let Some(spec) = workload.get("spec") else { return Vec::new() };
    let job = spec.get("jobTemplate").and_then(|job| job.get("spec")).unwrap_or(spec);
    let usual = job.get("template").and_then(|template| template.get("spec")).unwrap_or(job);
    let mut pods = Vec::new();
    if usual.get("containers").is_none() {
        find_pod_specs(spec, &mut pods);
    }
    if pods.is_empty() { vec![usual] } else { pods }
}

/// Collects the maps that have containers with an image. Without an image they are patches, such as those of a policy.
fn find_pod_specs<'a, 't>(node: &'a Node<'t>, pods: &mut Vec<&'a Node<'t>>) {
    let has_image = |container: &Node<'_>| container.get("image").is_some();
    if node.get("containers").is_some_and(|list| list.items().iter().any(has_image)) {
        pods.push(node);
        return;
    }

    // The values for a chart, in a resource of Argo CD or Flux, are not yet a workload.
    let members = node.members().iter().filter(|member| !member.name.starts_with("values"));
    // Aliases can expand a small file enormously.
    for child in members.map(|member| &member.value).chain(node.items()).filter(|child| !child.is_alias) {
        find_pod_specs(child, pods);
    }
}
