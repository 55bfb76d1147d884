//! Turns the environment of a container into the configuration that its image or its application reads.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use super::{entrypoint, tags};
use crate::{
    base::{
        source::{Source, Span},
        version::VersionSet,
    },
    input::{
        client::{Problem, Workload},
        deployments::container::{
            LoadedMounts, ModuleLink, ModuleQuery, MountedFile, Neighbours, Part, SETTING_ARGUMENTS,
            env_var::{ContainerEnv, EnvLayer},
            module_link::{arguments, has_unknown_options, is_setting_name},
            mounts::is_application_file,
            resources::overridden_keys,
        },
        document::{ClientKind, FrameworkSetting, Gap, GapKind, Host, UNKNOWN},
        syntax::{
            properties,
            tree::is_properties,
            variables::{EnvVar, images::Image},
        },
    },
};

/// The prefixes of variables that configure the clients of an application.
const APPLICATION_PREFIXES: [&str; 7] = [
    "SPRING_KAFKA_",
    "SPRING_CLOUD_STREAM_",
    "SPRING_APPLICATION_JSON",
    "spring.kafka.",
    "spring.cloud.stream.",
    "MP_MESSAGING_",
    "mp.messaging.",
];

/// The mount point of a `server.properties` to which the Apache image appends its variables.
const SHARED_CONFIG: &str = "/mnt/shared/config";

/// A container definition, independent of the kind of file that it comes from.
///
/// Compose services, Kubernetes workloads and environment files are all reduced to this type, so that the
/// behaviour of images is implemented once.
pub(crate) struct ContainerSpec {
    pub(crate) host: Host,
    pub(crate) workload: Option<Workload>,
    pub(crate) site: Option<Span>,
    pub(crate) image: String,
    /// The base image in the container's Dockerfile.
    pub(crate) base_image: Option<String>,
    pub(crate) dockerfile: String,
    /// The directories that the image may be built from, the most likely first.
    pub(crate) build: Vec<PathBuf>,
    pub(crate) module: Option<ModuleLink>,
    pub(crate) environment: ContainerEnv,
    pub(crate) command: String,
    pub(crate) volumes: String,
    pub(crate) mounted: Vec<MountedFile>,
    /// The paths of the volumes that were not read, each with whether its source is outside the repository.
    pub(crate) unread_mounts: Vec<(String, bool)>,
    pub(crate) replicas: Option<usize>,
    /// Whether unknown files may add more variables.
    pub(crate) is_partial: bool,
    pub(crate) depends_on: Vec<Source>,
    pub(crate) problems: Vec<Problem>,
}

impl ContainerSpec {
    pub(crate) fn new(host: Host, image: &str, environment: ContainerEnv) -> Self {
        Self {
            host,
            image: image.to_owned(),
            environment,
            workload: None,
            site: None,
            base_image: None,
            dockerfile: String::new(),
            build: Vec::new(),
            module: None,
            command: String::new(),
            volumes: String::new(),
            mounted: Vec::new(),
            unread_mounts: Vec::new(),
            replicas: None,
            is_partial: false,
            depends_on: Vec::new(),
            problems: Vec::new(),
        }
    }

    /// Returns the worker or broker that the image runs, and any application that reads the variables
    /// directly.
    pub(crate) fn parts<'a>(&self) -> Vec<Part<'a>> {
        let parts = self.image_part().into_iter().chain(self.application_part());
        parts.filter(|part| part.count() > 0 || part.module.is_some() || part.mounts.is_some()).collect()
    }

    /// Links the container to the module that it runs, unless it is a single instance that configures nothing.
    pub(crate) fn link(&mut self, name: &str, is_alone: bool, neighbours: &dyn Neighbours) {
        if self.base_image.iter().chain([&self.image]).any(|name| Image::is_known(name)) {
            return;
        }
        let modules =
            neighbours.modules(&ModuleQuery { build: &self.build, image: &self.image, name, is_alone });

        let mut link = ModuleLink::default();
        link.read_dockerfile(&self.dockerfile);
        if self.build.is_empty() {
            self.read_dockerfiles_of(&modules, &mut link, neighbours);
        }
        link.image_argument_profiles = link.argument_profiles.take();

        let replaces_arguments = !self.command.is_empty()
            || self.environment.variables().any(|variable| variable.name.contains("_OPT"));
        link.may_lack_image_profiles |= replaces_arguments && link.image_argument_profiles.is_some();
        link.read_volumes(&self.volumes, &self.mounted, &self.unread_mounts);
        for text in self.texts() {
            link.read_arguments(text);
        }

        // A container that configures nothing matters only if it has several replicas.
        let has_variables = self.environment.is_open() || self.environment.variables().next().is_some();
        if !has_variables
            && link == ModuleLink::default()
            && self.replicas.is_none_or(|replicas| replicas < 2)
        {
            return;
        }

        let variables = self.environment.effective_variables();
        for options in variables.into_iter().filter(|variable| has_unknown_options(variable)) {
            link.has_outside_options |= options.value.is_none();
            link.has_setting_arguments |= options.value.is_some();
        }

        link.modules = modules;
        // A container without an image is a patch for another one.
        link.is_certain = link.modules.len() == 1 && !(self.image.is_empty() && self.build.is_empty());
        self.module = Some(link).filter(|link| !link.modules.is_empty());
    }

    /// Records what the Dockerfiles of `modules` put into the image of a container that is not built in place.
    fn read_dockerfiles_of(
        &mut self,
        modules: &[PathBuf],
        link: &mut ModuleLink,
        neighbours: &dyn Neighbours,
    ) {
        for module in modules {
            let read = |name: &str| neighbours.source(&module.join(name));
            let Some(dockerfile) = read("Dockerfile").or_else(|| read("Containerfile")) else { continue };
            link.read_dockerfile(&dockerfile.whole_text());
            self.depends_on.push(dockerfile);
        }

        // An empty string means that the profiles are unknown.
        let is_ambiguous = modules.len() > 1;
        if is_ambiguous && let Some(profiles) = &mut link.image_profiles {
            profiles.clear();
        }
        // The container's own command may replace the one in the Dockerfile that selects profiles.
        if (is_ambiguous || !self.command.is_empty())
            && let Some(profiles) = &mut link.argument_profiles
        {
            profiles.clear();
        }
    }

    /// Returns the command and the values of the variables, any of which may hold arguments.
    fn texts(&self) -> impl Iterator<Item = &str> {
        self.environment.variables().map(EnvVar::text).chain([&*self.command])
    }

    fn arguments(&self) -> impl Iterator<Item = (&str, &str)> {
        self.texts().flat_map(arguments).filter_map(|argument| argument.split_once('='))
    }

    /// Whether the JVM gets options that are not in the project, which may set any system property.
    fn has_unknown_options(&self) -> bool {
        self.environment.effective_variables().into_iter().any(has_unknown_options)
    }

    fn image_part<'a>(&self) -> Option<Part<'a>> {
        let names: Vec<&str> = self.environment.variables().map(|variable| &*variable.name).collect();
        let image = Image::identify(&self.image, &names)?;

        let has_custom_command = !entrypoint::runs_start_script(&self.command);
        let replaced = if has_custom_command {
            Vec::new()
        } else {
            entrypoint::overwritten_variables(image, &self.environment)
        };
        let overridden: BTreeSet<&str> = if image.reader == ClientKind::Broker {
            overridden_keys(&self.command).collect()
        } else {
            BTreeSet::new()
        };

        let settings = self.environment.filter_map(|variable| {
            let key = image.key(&variable.name)?.into_owned();
            if replaced.contains(&variable.name) {
                return None;
            }
            let is_reassigned =
                overridden.contains(&*key) || self.command.contains(&format!("{}=", variable.name));
            let value =
                if is_reassigned { None } else { variable.value.as_deref().map(decode_property_value) };
            Some(EnvVar { key, value, ..variable.clone() })
        });

        let mut part = self.build_part(image.reader, settings);
        let override_setting =
            |key: &str| FrameworkSetting::new(key.to_owned(), UNKNOWN, "set by --override", VersionSet::ALL);
        part.metadata.given.extend(overridden.into_iter().map(override_setting));
        part.image = Some(image);
        part.has_unknown_image =
            !self.base_image.iter().chain([&self.image]).any(|name| Image::is_known(name));
        part.metadata.is_completed |= ["export ", "source "].iter().any(|word| self.command.contains(word));
        part.metadata.release =
            self.base_image.iter().chain([&self.image]).find_map(|image| tags::release(image));
        part.metadata.container.is_whole =
            image.uses_only_variables() && !self.volumes.contains(SHARED_CONFIG);
        part.metadata.container.refuses_port =
            image.rejects_port_variables() && !self.command.contains("unset KAFKA_PORT");

        if !has_custom_command {
            entrypoint::apply_start_script(image, &self.environment, &mut part);
        } else if image.reader != ClientKind::Broker {
            part.mounts = self.worker_file();
            part.is_checked_elsewhere = part.mounts.is_some() || self.starts_worker_from_project_file();
        }
        Some(part)
    }

    /// Returns the path in the container of the file with which the command starts a worker.
    fn worker_path(&self) -> Option<&str> {
        let is_script = |word: &str| {
            ["connect-distributed", "connect-standalone"]
                .iter()
                .any(|name| word.trim_end_matches(".sh").ends_with(name))
        };
        self.command.split_whitespace().skip_while(|word| !is_script(word)).nth(1)
    }

    /// Whether Compose mounts the worker's file, or its directory, from a relative path. That file is checked by itself.
    fn starts_worker_from_project_file(&self) -> bool {
        let Some(path) = self.worker_path().map(Path::new) else { return false };
        let words: Vec<_> = self.volumes.split([' ', ':']).collect();

        words
            .windows(2)
            .any(|pair| pair[0].starts_with('.') && pair[1].starts_with('/') && path.starts_with(pair[1]))
    }

    /// Returns the mounted file with which the command starts a worker. The worker then ignores the variables.
    fn worker_file(&self) -> Option<LoadedMounts> {
        let path = self.worker_path()?;
        let file = self.mounted.iter().find(|file| file.path == path && is_properties(file.name()))?;
        Some(LoadedMounts { files: vec![file.clone()], site: self.site, arguments: Vec::new() })
    }

    /// Returns the mounted files that a framework loads, if they may configure a client.
    fn application_files(&self) -> Option<LoadedMounts> {
        if self.mounted.is_empty() || self.is_partial {
            return None;
        }

        let has =
            |file: &MountedFile, words: &[&str]| words.iter().any(|word| file.text.text().contains(word));
        let is_for_framework =
            |file: &MountedFile| has(file, &["spring", "mp.", "mp:", "quarkus", "micronaut", "camel"]);
        let is_named = |file: &MountedFile| self.texts().any(|text| text.contains(&file.path));
        let is_loaded = |file: &&MountedFile| {
            is_application_file(&file.path) || (is_for_framework(file) && is_named(file))
        };

        let files: Vec<MountedFile> = self.mounted.iter().filter(is_loaded).cloned().collect();
        let arguments = self.arguments().map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        let has_client =
            files.iter().any(|file| is_for_framework(file) && has(file, &["kafka", "messaging"]));
        has_client.then_some(LoadedMounts { files, site: self.site, arguments })
    }

    fn application_part<'a>(&self) -> Option<Part<'a>> {
        let has_prefix =
            |variable: &EnvVar| APPLICATION_PREFIXES.iter().any(|prefix| variable.name.starts_with(prefix));
        let mounts = self.application_files();
        let has_files = self.module.is_some() || mounts.is_some();
        let has_client_settings = self.environment.variables().any(has_prefix);
        if !has_files && !has_client_settings {
            return None;
        }

        let has_channels = self.environment.variables().any(|variable| variable.name.starts_with("MP_"));
        let settings = self.environment.filter_map(|variable| {
            let is_channel_default = has_channels && variable.name.starts_with("KAFKA_");
            // Any variable may fill a placeholder in the application's files.
            (has_files || has_prefix(variable) || is_channel_default).then(|| variable.clone())
        });
        let names =
            ["SPRING_KAFKA_BOOTSTRAP_SERVERS", "SPRING_KAFKA_BOOTSTRAPSERVERS", "KAFKA_BOOTSTRAP_SERVERS"];
        let address = names.iter().find_map(|name| settings.get(name)).map_or("", EnvVar::text).to_owned();

        // The application's own files supply the rest.
        let mut part = self.build_part(ClientKind::Application, settings).with_external_settings();
        // The module may have no client.
        if !has_client_settings {
            part.gaps.clear();
        }
        // With files, the arguments are applied together with them.
        let has_setting_arguments = !has_files && self.arguments().any(|(name, _)| is_setting_name(name));
        if has_setting_arguments || (self.module.is_none() && self.has_unknown_options()) {
            part.environment.layers.push(EnvLayer::open(SETTING_ARGUMENTS));
        }

        Some(Part {
            address: address.into(),
            module: self.module.clone(),
            mounts,
            ..part.with_application(self.site.map_or(0, |site| site.start))
        })
    }

    fn build_part<'a>(&self, reader: ClientKind, environment: ContainerEnv) -> Part<'a> {
        let unread = environment.layers.iter().filter_map(|layer| Some(layer.open.clone()?.reason));
        let gap = |reason| Gap {
            span: self.site,
            ..Gap::new(GapKind::ENVIRONMENT, "environment variables", reason)
        };
        let mut part = Part {
            name: self.workload.as_ref().and_then(Workload::client_prefix),
            workload: self.workload.clone(),
            replicas: self.replicas,
            depends_on: self.depends_on.clone(),
            client_problems: self.problems.clone(),
            gaps: unread.map(gap).collect(),
            ..Part::new(self.host, Some(reader))
        };
        part.metadata.is_completed = self.is_partial || environment.is_open();

        for variable in
            environment.effective_variables().into_iter().filter(|variable| variable.file.is_none())
        {
            part.set_variable(variable);
        }
        Part { environment, ..part }
    }
}

/// Decodes a value as a properties file would. Images write `key=value` to such a file, where a backslash
/// escapes characters and joins lines.
fn decode_property_value(value: &str) -> String {
    if !value.contains(['\\', '\n']) {
        return value.to_owned();
    }
    let document = properties::read(Source::new("", format!("value={value}").into_bytes()));
    document.entries().next().map_or(value, |entry| entry.marked_value()).to_owned()
}
