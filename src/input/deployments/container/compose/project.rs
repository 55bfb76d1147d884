//! Resolves services in the order that Compose does: `extends`, override files, interpolation, `env_file`.

use std::{
    collections::{HashMap, HashSet},
    path::PathBuf,
};

use super::{
    dockerfile::base_image,
    file::{Build, ComposeFile, Service},
    interpolation::{Definitions, Interpolator},
};
use crate::{
    base::{
        rule_id,
        source::{Source, normalize_path},
    },
    input::{
        client::{Problem, UnreadSource, Workload},
        deployments::container::{env_var::EnvLayer, environment::ContainerSpec, neighbours::Neighbours},
        document::Host,
        syntax::variables::EnvVar,
    },
};

/// The maximum length of an `extends` chain. A longer one is reported as circular.
const MAX_EXTENDS: usize = 16;

/// A Compose project: its `.env` file, and access to the files that its services name.
pub(super) struct ComposeProject<'a> {
    pub(super) neighbours: &'a dyn Neighbours,
    dotenv: Definitions,
    dotenv_files: Vec<Source>,
}

impl<'a> ComposeProject<'a> {
    pub(super) fn new(neighbours: &'a dyn Neighbours) -> Self {
        Self { neighbours, dotenv: Definitions::new(), dotenv_files: Vec::new() }
            .subproject(&[neighbours.directory().join(".env")])
    }

    /// Creates an included project. Its `env_files` only define the variables that this project lacks.
    pub(super) fn subproject(&self, env_files: &[PathBuf]) -> Self {
        let mut dotenv = Definitions::new();
        for variable in env_files.iter().filter_map(|path| self.neighbours.env_file(path, false)).flatten() {
            let resolved = Interpolator(&[&self.dotenv, &dotenv]).resolve_variable(&variable);
            dotenv.extend(resolved.map(|resolved| (variable.name, resolved)));
        }
        dotenv.extend(self.dotenv.clone());
        let dotenv_files = env_files.iter().filter_map(|path| self.neighbours.source(path)).collect();
        Self { neighbours: self.neighbours, dotenv, dotenv_files }
    }

    /// Interpolates an included service, escaping the result so that the parent project does not interpolate
    /// it again. The outermost project resolves the contents of its `env_file`.
    pub(super) fn interpolate_included_service(&self, mut service: Service) -> Service {
        let escape = |text: String| text.replace('$', "$$");
        let arguments = service.build.iter_mut().flat_map(|build| &mut build.arguments);
        for variable in service.environment.variables_mut().chain(arguments) {
            if let Some(resolved) = Interpolator(&[&self.dotenv]).resolve_variable(variable) {
                *variable = EnvVar { value: resolved.value.map(escape), ..resolved };
            }
        }
        for file in &mut service.env_files {
            file.path = escape(self.interpolate(file.path.trim_start_matches("./")));
        }
        for text in service.image.iter_mut().chain(&mut service.replicas) {
            *text = escape(self.interpolate(text));
        }
        service.sources.extend_from_slice(&self.dotenv_files);
        service.without_tags()
    }

    /// Merges the services of `files`. Later files override earlier ones.
    pub(super) fn merged_services(&self, files: &[ComposeFile]) -> Vec<Service> {
        let mut seen = HashSet::new();
        let names = files.iter().flat_map(|file| &file.services).map(|service| &service.name);
        let merged = names.filter(|name| seen.insert(*name)).filter_map(|name| {
            files
                .iter()
                .filter_map(|file| self.resolve_extends(file, name, 0))
                .reduce(|base, upper| upper.merge_over(base))
        });
        merged.collect()
    }

    /// Returns the named service merged over the service that it extends.
    fn resolve_extends(&self, file: &ComposeFile, name: &str, depth: usize) -> Option<Service> {
        if depth >= MAX_EXTENDS {
            return None;
        }
        let mut service = file.service(name)?.clone();
        let Some((path, parent)) = service.extends.take() else { return Some(service) };

        let base = match path {
            None => self.resolve_extends(file, &parent, depth + 1),
            Some(path) => {
                let other = self
                    .neighbours
                    .compose_file(&normalize_path(file.directory.join(self.interpolate(&path))));
                other.and_then(|other| self.resolve_extends(&other, &parent, depth + 1))
            }
        };
        let Some(mut base) = base else {
            let reason = format!("extended service {parent} is missing, unreadable or circular");
            service.environment.layers.insert(0, EnvLayer::open(reason));
            return Some(service);
        };

        for layer in &mut base.environment.layers {
            layer.is_inherited = true;
        }
        self.drop_restored_values(&mut service, &base);
        Some(service.merge_over(base))
    }

    /// Drops variables that restore a grandparent's value after the parent has changed it. Compose 5.5 does
    /// not append a `NAME=value` that the chain of `extends` already contains.
    fn drop_restored_values(&self, service: &mut Service, base: &Service) {
        let value = |variable: &EnvVar| variable.value.as_deref().map(|template| self.interpolate(template));
        let mut history: HashMap<&str, Vec<Option<String>>> = HashMap::new();
        for variable in base.environment.variables() {
            history.entry(&variable.name).or_default().push(value(variable));
        }
        service.environment = service.environment.filter_map(|variable| {
            let new = value(variable);
            let earlier = history.get(&*variable.name);
            let is_restored =
                earlier.is_some_and(|earlier| earlier.contains(&new) && earlier.last() != Some(&new));
            (!is_restored).then(|| variable.clone())
        });
    }

    /// Builds the container definition for a merged service.
    pub(super) fn container(&self, service: &Service) -> ContainerSpec {
        let mut problems = Vec::new();
        let environment = service
            .environment
            .filter_map(|variable| Some(interpolate_variable(variable, &[&self.dotenv], &mut problems)));

        let mut container = ContainerSpec {
            workload: Some(Workload::Compose { service: service.name.clone() }),
            site: service.site,
            command: service.command.clone(),
            volumes: service.volumes.clone(),
            replicas: service.replicas.as_ref().and_then(|replicas| self.interpolate(replicas).parse().ok()),
            is_partial: service.is_partial(),
            depends_on: service.sources.iter().chain(&self.dotenv_files).cloned().collect(),
            problems,
            ..ContainerSpec::new(
                Host::Compose,
                &self.interpolate(service.image.as_deref().unwrap_or_default()),
                environment,
            )
        };
        self.add_env_files(service, &mut container);

        let Some(build) = &service.build else { return container };
        container.build.push(build.context());
        if let Some((dockerfile, image)) = self.base_image(build) {
            container.dockerfile = dockerfile.whole_text().into();
            container.base_image = Some(image);
            container.is_partial |= ["CONNECT_", "KAFKA_"]
                .iter()
                .any(|prefix| memchr::memmem::find(dockerfile.bytes(), prefix.as_bytes()).is_some());
            container.depends_on.push(dockerfile);
        }

        // The Dockerfile's directory is more likely the module than the context is, if the Dockerfile names it.
        let mut directory = build.dockerfile();
        directory.pop();
        let is_named =
            directory.file_name().is_some_and(|name| container.dockerfile.contains(&*name.to_string_lossy()));
        container.build.insert(usize::from(!is_named), directory);
        container
    }

    /// Adds each `env_file` as a layer below `environment`. Its values can refer to `.env`, to `environment`
    /// and to earlier lines.
    fn add_env_files(&self, service: &Service, container: &mut ContainerSpec) {
        let inline = index_by_name(container.environment.variables().cloned());
        let mut earlier = Definitions::new();
        let mut seen = HashSet::new();
        let mut layers = Vec::new();
        for file in &service.env_files {
            let path = normalize_path(file.directory.join(self.interpolate(&file.path)));
            // Compose compares the paths as written, so it loads `./a` and `a` both.
            if !seen.insert((&file.directory, &file.path)) {
                continue;
            }

            let Some(variables) = self.neighbours.env_file(&path, file.is_raw) else {
                let reason = format!("env_file {} is missing or unreadable", file.path);
                let is_outside = !file.path.contains('$') && self.neighbours.source(&path).is_none();
                if file.is_required {
                    layers.push(EnvLayer::open(UnreadSource::outside_if(is_outside, reason)));
                }
                container.is_partial = true;
                continue;
            };

            container.depends_on.extend(self.neighbours.source(&path));
            layers.push(EnvLayer::new(variables.into_iter().map(|variable| {
                let resolved = interpolate_variable(
                    &variable,
                    &[&self.dotenv, &inline, &earlier],
                    &mut container.problems,
                );
                earlier.insert(variable.name, resolved.clone());
                resolved
            })));
        }

        container.environment.layers.splice(0..0, layers);
    }

    fn base_image(&self, build: &Build) -> Option<(Source, String)> {
        let dockerfile = self.neighbours.source(&build.dockerfile())?;
        let arguments = build
            .arguments
            .iter()
            .filter_map(|argument| Interpolator(&[&self.dotenv]).resolve_variable(argument));
        let image = base_image(&dockerfile.whole_text(), &index_by_name(arguments))?;
        Some((dockerfile, image))
    }

    pub(super) fn interpolate(&self, template: &str) -> String {
        Interpolator(&[&self.dotenv]).interpolate(template).unwrap_or_else(|| template.to_owned())
    }
}

fn index_by_name(variables: impl Iterator<Item = EnvVar>) -> Definitions {
    variables.map(|variable| (variable.name.clone(), variable)).collect()
}

fn interpolate_variable(variable: &EnvVar, scopes: &[&Definitions], problems: &mut Vec<Problem>) -> EnvVar {
    Interpolator(scopes).resolve_variable(variable).unwrap_or_else(|| {
        // `${{ … }}` is replaced by a CI system before Compose sees it.
        if !variable.text().contains("{{") {
            problems.push(variable.problem(rule_id::COMPOSE_INTERPOLATION_INVALID));
        }
        EnvVar { value: None, ..variable.clone() }
    })
}
