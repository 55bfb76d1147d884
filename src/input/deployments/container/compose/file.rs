//! Parses the services of one Compose file, and merges service definitions.

use std::{
    collections::HashMap,
    path::{Path, PathBuf},
};

use super::scalar::reformat;
use crate::{
    base::source::{Source, Span, normalize_path},
    input::{
        deployments::container::env_var::{ContainerEnv, EnvLayer},
        document::{Limit, Syntax},
        syntax::{
            tree::{Content, Member, MergeTag, MergeTags, Node},
            variables::EnvVar,
        },
    },
};

pub(super) const VARIABLES: Limit = Limit::new(262_144, "environment variables in one Compose file");

/// A Compose file before interpolation.
#[derive(Clone, Default)]
pub(crate) struct ComposeFile {
    pub(super) directory: PathBuf,
    pub(super) services: Vec<Service>,
    pub(super) includes: Vec<Include>,
    by_name: HashMap<String, usize>,
    /// Whether services were omitted because the [`VARIABLES`] limit was exceeded.
    pub(super) is_truncated: bool,
}

/// An entry in a Compose file's `include` list.
#[derive(Clone)]
pub(super) struct Include {
    /// The included files. Later ones override earlier ones.
    pub(super) paths: Vec<String>,
    pub(super) project_directory: Option<String>,
    pub(super) env_files: Vec<String>,
    /// The span of the item, if it is in the current file.
    pub(super) site: Option<Span>,
    pub(super) source: Option<Source>,
}

/// The attributes of a service that affect a Kafka client.
#[derive(Clone, Default)]
pub(super) struct Service {
    pub(super) name: String,
    /// The span of the service name, if the service is defined in the current file.
    pub(super) site: Option<Span>,
    pub(super) image: Option<String>,
    pub(super) build: Option<Build>,
    /// The `extends` target, as an optional file path and a service name.
    pub(super) extends: Option<(Option<String>, String)>,
    pub(super) env_files: Vec<EnvFile>,
    pub(super) environment: ContainerEnv,
    pub(super) hosts: Vec<String>,
    /// The services under `depends_on`.
    pub(super) dependencies: Vec<String>,
    pub(super) network_mode: Option<String>,
    pub(super) replicas: Option<String>,
    /// The entrypoint and the command.
    pub(super) command: String,
    pub(super) volumes: String,
    /// The other files that define the service.
    pub(super) sources: Vec<Source>,
    /// Whether `environment` is a list. `!reset` on a variable only works over a map (Compose 5.5).
    is_list: bool,
    reset_variables: Vec<String>,
    /// The attributes that are tagged `!reset` or `!override`.
    replaced: Vec<&'static str>,
}

#[derive(Clone)]
pub(super) struct Build {
    directory: PathBuf,
    context: String,
    dockerfile: String,
    pub(super) arguments: Vec<EnvVar>,
}

#[derive(Clone)]
pub(super) struct EnvFile {
    pub(super) directory: PathBuf,
    pub(super) path: String,
    pub(super) is_required: bool,
    /// Whether the file has `format: raw`, which disables quoting and interpolation.
    pub(super) is_raw: bool,
}

impl ComposeFile {
    /// Reads the services and includes of a Compose file. `source` is `None` for the current file.
    pub(crate) fn new(root: &Node<'_>, tags: &MergeTags, directory: &Path, source: Option<&Source>) -> Self {
        let declared = root.get("services").map_or(&[][..], Node::members);
        let mut variables = 0;
        let services = declared.iter().map(|member| Service::new(member, tags, directory, source));
        let services = services.take_while(|service| {
            variables += service.environment.variables().count();
            variables <= VARIABLES.max
        });
        let services: Vec<Service> = services.collect();

        let by_name = services.iter().map(|service| service.name.clone()).zip(0..).collect();
        let includes = root.get("include").into_iter().flat_map(Node::items);
        Self {
            directory: directory.to_owned(),
            is_truncated: services.len() < declared.len(),
            services,
            by_name,
            includes: includes.map(|include| Include::new(include, source)).collect(),
        }
    }

    pub(super) fn service(&self, name: &str) -> Option<&Service> {
        self.by_name.get(name).map(|index| &self.services[*index])
    }

    /// Adds a service, or merges it over the one of the same name.
    pub(super) fn merge(&mut self, service: Service) {
        if let Some(&index) = self.by_name.get(&service.name) {
            self.services[index] = service.merge_over(std::mem::take(&mut self.services[index]));
        } else {
            self.by_name.insert(service.name.clone(), self.services.len());
            self.services.push(service);
        }
    }

    /// Returns a copy whose relative paths are resolved against `directory`.
    pub(super) fn with_directory(&self, directory: &Path) -> Self {
        let mut file = Self { directory: directory.into(), ..self.clone() };
        for service in &mut file.services {
            for env_file in &mut service.env_files {
                env_file.directory = directory.into();
            }
            if let Some(build) = &mut service.build {
                build.directory = directory.into();
            }
        }
        file
    }

    /// Returns the paths of the files that this file includes directly.
    pub(crate) fn included_paths(&self) -> impl Iterator<Item = PathBuf> {
        self.includes
            .iter()
            .flat_map(|include| &include.paths)
            .map(|path| normalize_path(self.directory.join(path)))
    }

    /// Returns the file and name of each external service that this file extends.
    pub(crate) fn extended_services(&self) -> impl Iterator<Item = (PathBuf, &str)> {
        let parents = self.services.iter().filter_map(|service| service.extends.as_ref());
        parents.filter_map(|(file, name)| {
            Some((normalize_path(self.directory.join(file.as_ref()?)), name.as_str()))
        })
    }
}

impl Service {
    fn new(member: &Member<'_>, tags: &MergeTags, directory: &Path, source: Option<&Source>) -> Self {
        let node = &member.value;
        let is_reset = |node: &Node<'_>| tags.get(&node.span.start) == Some(&MergeTag::Reset);
        let attribute = |name: &str| node.get(name).filter(|value| !is_reset(value));
        let is_tagged =
            |name: &&str| node.get(name).is_some_and(|value| tags.contains_key(&value.span.start));

        let environment = attribute("environment");
        let reset = environment.into_iter().flat_map(Node::members).filter(|member| is_reset(&member.value));
        let reset_variables: Vec<String> = reset.map(|member| member.name.to_string()).collect();
        let layer = environment.map(|environment| {
            let kept =
                read_variables(environment).filter(|variable| !reset_variables.contains(&variable.name));
            let file = source.map(|source| (source.clone(), Syntax::Yaml));
            EnvLayer::new(kept.map(|variable| EnvVar { file: file.clone(), ..variable }))
        });

        let env_files =
            attribute("env_file").into_iter().flat_map(|files| files.items().iter().chain([files]));
        Self {
            name: member.name.to_string(),
            site: source.is_none().then_some(member.name_span),
            image: string_field(node, "image"),
            build: attribute("build").map(|build| Build::new(build, directory)),
            extends: attribute("extends").and_then(|parent| {
                Some((
                    string_field(parent, "file"),
                    parent.get("service").unwrap_or(parent).text()?.to_owned(),
                ))
            }),
            env_files: env_files.filter_map(|file| EnvFile::new(file, directory)).collect(),
            environment: ContainerEnv { layers: layer.into_iter().collect() },
            hosts: ["hostname", "container_name"]
                .into_iter()
                .filter_map(|name| string_field(node, name))
                .collect(),
            dependencies: string_list(attribute("depends_on")),
            network_mode: string_field(node, "network_mode"),
            replicas: attribute("deploy")
                .and_then(|deploy| string_field(deploy, "replicas"))
                .or_else(|| string_field(node, "scale"))
                // A service with profiles starts only on request.
                .or_else(|| attribute("profiles").map(|_| "0".into())),
            command: node.join_fields(&["entrypoint", "command"]),
            volumes: node.join_fields(&["volumes", "configs"]),
            sources: source.cloned().into_iter().collect(),
            is_list: environment.is_some_and(|environment| !environment.items().is_empty()),
            reset_variables,
            replaced: ["environment", "env_file"].into_iter().filter(is_tagged).collect(),
        }
    }

    /// Whether the service needs a definition in another file in order to run.
    pub(super) const fn is_partial(&self) -> bool {
        self.image.is_none() && self.build.is_none() && self.extends.is_none()
    }

    /// Clears the merge tags, which have no effect outside an included project.
    pub(super) fn without_tags(self) -> Self {
        Self { reset_variables: Vec::new(), replaced: Vec::new(), is_list: false, ..self }
    }

    /// Merges this definition over another, as override files and `extends` do.
    pub(super) fn merge_over(self, mut base: Self) -> Self {
        if self.replaced.contains(&"environment") {
            base.environment = ContainerEnv::default();
            base.is_list = false;
        }
        if self.replaced.contains(&"env_file") {
            base.env_files.clear();
        }
        if !base.is_list {
            for layer in &mut base.environment.layers {
                layer.variables.retain(|variable| !self.reset_variables.contains(&variable.name));
            }
        }

        let layers = [base.environment.layers, self.environment.layers].concat();
        Self {
            site: self.site.or(base.site),
            image: self.image.or(base.image),
            build: self.build.or(base.build),
            env_files: [base.env_files, self.env_files].concat(),
            is_list: self.is_list || base.is_list || layers.len() > 1,
            environment: ContainerEnv { layers },
            hosts: if self.hosts.is_empty() { base.hosts } else { self.hosts },
            dependencies: [base.dependencies, self.dependencies].concat(),
            network_mode: self.network_mode.or(base.network_mode),
            replicas: self.replicas.or(base.replicas),
            command: if self.command.is_empty() { base.command } else { self.command },
            volumes: base.volumes + &self.volumes,
            sources: [base.sources, self.sources].concat(),
            ..self
        }
    }
}

impl Build {
    fn new(node: &Node<'_>, directory: &Path) -> Self {
        let context = node.get("context").unwrap_or(node).text().unwrap_or(".");
        let dockerfile = node.get("dockerfile").and_then(Node::text).unwrap_or("Dockerfile");
        let arguments = node.get("args").into_iter().flat_map(read_variables).collect();
        Self {
            directory: directory.into(),
            context: context.into(),
            dockerfile: dockerfile.into(),
            arguments,
        }
    }

    pub(super) fn context(&self) -> PathBuf {
        normalize_path(self.directory.join(&self.context))
    }

    pub(super) fn dockerfile(&self) -> PathBuf {
        normalize_path(self.context().join(&self.dockerfile))
    }
}

impl EnvFile {
    fn new(node: &Node<'_>, directory: &Path) -> Option<Self> {
        Some(Self {
            directory: directory.to_owned(),
            path: node.get("path").unwrap_or(node).text()?.to_owned(),
            is_required: node.get("required").and_then(Node::text) != Some("false"),
            is_raw: node.get("format").and_then(Node::text) == Some("raw"),
        })
    }
}

impl Include {
    fn new(node: &Node<'_>, source: Option<&Source>) -> Self {
        Self {
            paths: string_list(node.get("path").or(node.text().map(|_| node))),
            project_directory: string_field(node, "project_directory"),
            env_files: string_list(node.get("env_file")),
            site: source.is_none().then_some(node.span),
            source: source.cloned(),
        }
    }
}

/// Collects a single string, the strings of a list or the keys of a map.
fn string_list(node: Option<&Node<'_>>) -> Vec<String> {
    let Some(node) = node else { return Vec::new() };
    let keys = node.members().iter().map(|member| &*member.name);
    node.items().iter().chain([node]).filter_map(Node::text).chain(keys).map(str::to_owned).collect()
}

fn string_field(node: &Node<'_>, name: &str) -> Option<String> {
    node.get(name)?.text().map(str::to_owned)
}

fn read_variables(node: &Node<'_>) -> impl Iterator<Item = EnvVar> {
    let members = node.members().iter().map(|member| {
        let mut variable = EnvVar::from_member(member);
        if let Content::Bare(text) = &*member.value.content {
            variable.value = reformat(text).or(variable.value);
        }
        variable
    });
    members.chain(node.items().iter().filter_map(EnvVar::from_assignment))
}
