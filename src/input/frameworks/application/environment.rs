//! A module as it runs in one container.

use std::{
    collections::{HashMap, HashSet},
    path::Path,
    sync::Arc,
};

use super::{
    container::{add_gaps, configured_frameworks, has_prefix},
    detect::mentions_any,
    module::{Application, Scenario},
    variables::{launch, profile_variable},
};
use crate::{
    base::{source::Source, stage::Stage},
    input::{
        assembly::{DeclaredService, Files},
        client::{ClientLayer, Editable, LayerOrigin, LayerSetting, LayerValue, LayeredClient, UnreadSource},
        deployments::container::{ModuleLink, SETTING_ARGUMENTS, is_address_name, is_setting_name},
        frameworks::config_source::{
            ConfigFile, LaunchContext, are_outside_locations, is_yaml, known_text, split_list, variable_name,
        },
        layout::{MAIN_RESOURCES, MAIN_SOURCES},
    },
};

/// The prefixes of the variables that load other configuration files.
const LOADING_PREFIXES: [&str; 5] =
    ["SPRING_CONFIG_", "SPRING_CLOUD_CONFIG_", "QUARKUS_CONFIG_", "SMALLRYE_CONFIG_", "MICRONAUT_CONFIG_"];

/// One way to run a module: a Compose service or a workload, whose variables go on top of the module's settings.
pub(crate) struct ModuleEnvironment {
    /// The container. Its settings are its variables, and each source that was not read is an open layer.
    pub(crate) container: LayeredClient,
    /// The application with the container's variables and profiles, if the module is for the JVM.
    pub(crate) application: Option<Arc<Application>>,
    pub(super) declared: Option<Arc<DeclaredService>>,
}

impl ModuleEnvironment {
    pub(crate) fn new(mut container: LayeredClient, link: &ModuleLink, module: &Path, files: &Files) -> Self {
        let resources = module.join(MAIN_RESOURCES);
        container.deployment.module = Some(module.into());

        if !link.is_certain {
            for variable in container.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
                variable.value = LayerValue::Unknown;
                if let LayerOrigin::File(location) = &mut variable.origin {
                    location.editable = Editable::NONE;
                }
            }
        }

        let kustomization = files.path(&container.file).with_file_name("kustomization.yaml");
        let may_be_rescaled =
            || files.scan(&kustomization).is_ok_and(|source| source.contains_any(&["replicas"]));
        if container.deployment.replicas.is_some() && (!link.is_certain || may_be_rescaled()) {
            container.deployment.replicas = None;
        }

        // A declared variable only applies if the container lacks it, or if the container is known to run the module
        // and sets the variable to an unknown value.
        let declared = files.project().declared_service(&resources);
        let mut supplied = declared.as_deref().map_or_default(DeclaredService::variables);
        supplied.retain(|variable| {
            let in_container = container.settings().rfind(|setting| setting.key == variable.key);
            in_container.is_none_or(|setting| link.is_certain && known_text(setting).is_none())
        });
        container.layers.push(ClientLayer::new(supplied));

        if link.has_image_variables {
            container.layers.insert(0, ClientLayer::open("the Dockerfile sets environment variables"));
        }
        let application = Self::base(module, files).map(|base| {
            add_unread_sources(&mut container, link, &base, files);
            Arc::new(in_container(&base, &container, link, files))
        });
        Self { container, application, declared }
    }

    fn base(module: &Path, files: &Files) -> Option<Arc<Application>> {
        let is_jvm = files.file_system().is_directory(&module.join(MAIN_SOURCES));
        is_jvm.then(|| Application::for_root(&module.join(MAIN_RESOURCES), files))
    }

    /// Returns the files that a module's application loads under any profile.
    pub(crate) fn application_files(module: &Path, files: &Files) -> Vec<Source> {
        let base = Self::base(module, files);
        base.iter()
            .flat_map(|base| base.members.values())
            .map(|file| file.document.source().clone())
            .collect()
    }

    /// Whether the module's framework reads all client settings among a container's variables.
    pub(crate) fn binds_variables(container: &LayeredClient, module: &Path, files: &Files) -> bool {
        configured_frameworks(container)
            .all(|used| Self::base(module, files).is_some_and(|base| base.framework.host() == used.host()))
    }

    /// Completes the clients that the framework creates in this environment.
    pub(crate) fn finish_framework_clients(&self, clients: &mut [LayeredClient]) {
        if let Some(first) = self.application.as_ref().and_then(|application| application.scenarios.first()) {
            add_gaps(clients, &first.environment);
        }
        // A variable does not show whether a channel's name has hyphens, underscores or capitals.
        let mut spellings = HashMap::<_, HashSet<_>>::new();
        for name in clients.iter().filter_map(|client| client.name.clone()) {
            spellings.entry(variable_name(&name)).or_default().insert(name);
        }
        for client in clients {
            if client.name.as_ref().is_some_and(|name| spellings[&variable_name(name)].len() > 1) {
                client
                    .layers
                    .push(ClientLayer::open("an environment variable may spell its name differently"));
            }
            self.add_open_layers(client);
            self.adopt(client);
        }
    }

    /// Marks one of the module's clients as running in this environment.
    pub(crate) fn adopt(&self, client: &mut LayeredClient) {
        client.name = self.container.nested_name(client.name.take());
        client.deployment.workload.clone_from(&self.container.deployment.workload);
        client.deployment.container = self.container.container_id();
        client.deployment.module.clone_from(&self.container.deployment.module);
        client.depends_on.extend(self.container.depends_on.iter().chain([&self.container.file]).cloned());
        // A line that takes its value from another file may be right in other environments.
        for setting in client.layers.iter_mut().flat_map(|layer| &mut layer.settings) {
            if let LayerOrigin::File(location) = &mut setting.origin
                && let Some(via) = &location.via
                && location.source().name() != self.container.file.name()
                && location.source().name() != via.source.name()
            {
                location.editable = Editable::NONE;
            }
        }
        if let Some(declared) = &self.declared {
            declared.mark_settings(client);
        }
    }

    /// Puts the unread sources above the module's settings, but below the variables that override them.
    fn add_open_layers(&self, client: &mut LayeredClient) {
        if !self.container.is_open() {
            return;
        }
        let mut seen = HashSet::new();
        let winners = client.settings().rev().filter(|setting| seen.insert(&setting.key));
        let fixed = winners.filter(|setting| {
            !client.may_override(&setting.key)
                && setting.location().is_some_and(|at| !self.container.may_override(at.entry().key))
        });
        let fixed = ClientLayer::new(fixed.cloned());
        client.assumes_no_other_settings |= !client.is_open();
        client.layers.extend(self.container.open_layers().chain([fixed]));
    }
}

/// Adds an open layer for each source of properties that is not read.
fn add_unread_sources(container: &mut LayeredClient, link: &ModuleLink, base: &Application, files: &Files) {
    let has = |prefixes: &[&str]| {
        container
            .settings()
            .any(|variable| has_prefix(variable, prefixes) && known_text(variable) != Some("false"))
    };
    let is_outside_jar = base.own_files(files).any(|source| {
        !files.path(source).starts_with(&base.layout.resources)
            && mentions_any(source, &["afka", "messaging"])
    });
    let loads_outside = base.layout.repository.is_none()
        && container.settings().filter(|variable| has_prefix(variable, &LOADING_PREFIXES)).all(|variable| {
            has_prefix(variable, &["SPRING_CLOUD_CONFIG_"])
                || known_text(variable).is_some_and(are_outside_locations)
        });

    let below: [(bool, UnreadSource); 6] = [
        (link.has_other_files, "a volume or the Dockerfile may supply configuration files".into()),
        (link.has_outside_files, UnreadSource::outside("a volume may supply configuration files")),
        (
            link.mounted_files.iter().any(|(name, text)| may_change_clients(name, text, base, files)),
            "a mounted ConfigMap has further settings".into(),
        ),
        (is_outside_jar, "the image may lack the configuration files outside src/main/resources".into()),
        (
            has(&LOADING_PREFIXES),
            UnreadSource::outside_if(loads_outside, "an environment variable loads other configuration"),
        ),
        (
            has(&["SPRING_CLOUD_STREAM_KAFKA_BINDINGS_"]),
            "an environment variable may configure any binding".into(),
        ),
    ];
    container.layers.splice(
        ..0,
        below.into_iter().filter(|(applies, _)| *applies).map(|(_, source)| ClientLayer::open(source)),
    );

    if link.has_outside_options {
        let options = UnreadSource::outside("JVM options from outside the repository may set properties");
        container.layers.push(ClientLayer::open(options));
    }
    if link.has_setting_arguments {
        container.layers.push(ClientLayer::open(SETTING_ARGUMENTS));
    }
}

/// Whether a mounted application file has a client's setting, a profile, or a property that a placeholder may use.
fn may_change_clients(name: &str, text: &str, base: &Application, files: &Files) -> bool {
    let file = ConfigFile::parse(&Source::new(name, text.into()), is_yaml(Path::new(name)));
    let module_texts: Vec<_> =
        base.own_files(files).map(|source| variable_name(&source.whole_text())).collect();
    let fills_placeholder = |key: &str| {
        let name = variable_name(key);
        module_texts.iter().any(|text| text.contains(&format!("{{{name}")))
    };
    !file.is_complete()
        || file.document.entries().any(|entry| {
            is_setting_name(entry.key)
                || entry.key.contains("profile")
                || (!is_address_name(entry.key) && fills_placeholder(entry.key))
        })
}

/// Loads an application with a container's variables. If its profiles are unknown, each one is checked.
fn in_container(
    base: &Application,
    container: &LayeredClient,
    link: &ModuleLink,
    files: &Files,
) -> Application {
    let Application { layout, framework, versions, .. } = base;
    let variables: Vec<LayerSetting> = container.settings().cloned().collect();

    let variable = profile_variable(framework.host(), &variables);
    let image_default = if variable.is_none() { link.image_profiles.as_deref() } else { None };
    let from_image = link.image_argument_profiles.as_deref().or(image_default);
    // A Dockerfile may add an environment to check, but must not take the container out of a requirement.
    let choices = match (link.argument_profiles.as_deref(), from_image) {
        (None, Some(names))
            if variable.is_some()
                || link.may_lack_image_profiles
                || names.split(',').any(|name| Stage::of_any_word(name).is_early()) =>
        {
            vec![None, Some(names)]
        }
        (from_arguments, from_image) => vec![from_arguments.or(from_image)],
    };

    let is_unknown =
        |variable: &LayerSetting| variable.key.contains("PROFILE") && known_text(variable).is_none();
    let environments = choices.into_iter().flat_map(|chosen| {
        let is_deployed = match chosen {
            Some(names) => !names.is_empty(),
            None => {
                !variables.iter().any(is_unknown)
                    && variable.is_none_or(|variable| known_text(variable).is_some())
            }
        };
        let chosen = if is_deployed { chosen.map(split_list) } else { None };
        let requested = if is_deployed && variable.is_some() { None } else { files.project().profiles() };
        let profiles = chosen.as_deref().or(requested);
        let context = LaunchContext { files, layout, versions, profiles, variables: &variables, is_deployed };
        launch(*framework, &context)
    });

    let scenarios = environments.map(|environment| Scenario {
        environment,
        versions: Arc::clone(versions),
        unread: container.open_layers().collect(),
    });

    // A key that a fix adds to the application's files also reaches the container.
    let mut template = LayeredClient { name: None, insertion: None, layers: Vec::new(), ..container.clone() };
    let first = base.own_files(files).next().map(|source| files.path(source));
    template.metadata.release = files.project().release(first.as_ref().unwrap_or(&layout.resources));
    Application {
        id: container.application.id.clone().unwrap_or_default(),
        scenarios: scenarios.collect(),
        layout: layout.clone(),
        framework: *framework,
        versions: Arc::clone(versions),
        profiles: base.profiles.clone(),
        members: base.members.clone(),
        container: Some(template),
        declared: None,
    }
    .with_library_bindings(files)
}
