//! An application: its files, its framework, and its configuration under each set of profiles.

use std::{
    collections::{BTreeMap, HashSet},
    path::Path,
    sync::Arc,
};

pub(super) use super::paths::application_files;
use super::{
    custom_prefixes, detect, served,
    variables::{is_application_variable, launch, profile_variable},
};
use crate::{
    base::{placeholder, source::Source},
    input::{
        assembly::{DeclaredService, Files},
        client::{ClientLayer, LayerSetting, LayerValue, LayeredClient},
        document::{ClientKind, Gap, Host},
        frameworks::{
            camel,
            config_source::{
                AppFramework, BoundClients, ConfigFile, ConfigFiles, Environment, LaunchContext,
                ResourceLayout, Versions, build_clients, build_layers, is_yaml,
            },
            micronaut::{self, AnnotatedClient},
            quarkus::{Quarkus, has_registry_extension},
            spring::{self, RequestedClients, Spring, bootstrap_sources, stream_binders},
        },
        layout::{MAIN_RESOURCES, SourceSet},
    },
};

/// A set of configuration files that one framework loads together.
///
/// An application is loaded once per root and cached. It has one scenario for each set of profiles to check,
/// and its clients are bound from those scenarios.
pub(crate) struct Application {
    /// The application's identifier, unique within a run.
    pub(crate) id: String,
    /// The configuration under each set of profiles, the default first.
    pub(crate) scenarios: Vec<Scenario>,
    pub(super) layout: ResourceLayout,
    pub(super) framework: &'static dyn AppFramework,
    pub(super) versions: Arc<Versions>,
    /// All profiles that the application's files define, regardless of which are requested.
    pub(super) profiles: Vec<String>,
    /// The files that any profile loads, by name.
    pub(super) members: BTreeMap<String, Arc<ConfigFile>>,
    /// The container that the clients are listed under, if the scenarios have its variables.
    pub(super) container: Option<LayeredClient>,
    pub(super) declared: Option<Arc<DeclaredService>>,
}

/// An application under one set of profiles.
pub(crate) struct Scenario {
    pub(crate) environment: Environment,
    pub(super) versions: Arc<Versions>,
    /// An open layer for each of the container's sources that was not read.
    pub(super) unread: Vec<ClientLayer>,
}

impl Application {
    /// Returns the application that a source file belongs to, if it has configuration files or declared
    /// variables.
    #[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "only used to read source code"))]
    pub(crate) fn for_source_file(path: &Path, files: &Files) -> Option<Arc<Self>> {
        let source_set = path.ancestors().find_map(SourceSet::at).map(|set| set.directory);
        let resources = source_set
            .into_iter()
            .flat_map(|set| [set.join("resources"), set.with_file_name("main").join("resources")]);
        let mut roots = resources.chain(path.parent().map(Path::to_owned));
        roots
            .find(|root| !application_files(&ResourceLayout::for_source_set(root, files), files).is_empty())
            .or_else(|| {
                let has_variables = files.project().declared_service(path)?.document.entries().len() > 0;
                Some(source_set.filter(|set| has_variables && set.ends_with("main"))?.join("resources"))
            })
            .map(|root| Self::for_root(&root, files))
    }

    /// Returns the cached application at `root`, which is a resources directory or a single file.
    pub(crate) fn for_root(root: &Path, files: &Files) -> Arc<Self> {
        files.cached(root, || {
            let is_file = !root.ends_with(MAIN_RESOURCES) && !files.file_system().is_directory(root);
            let mut layout = if is_file {
                ResourceLayout::for_single_file(root)
            } else {
                ResourceLayout::for_source_set(root, files)
            };
            served::attach_repository(&mut layout, files);

            let first = application_files(&layout, files).into_iter().next().unwrap_or_else(|| root.into());
            let project = files.project();
            let versions = versions_for(&first, files);
            let id = files.name(if is_file || layout.inherited.is_some() { root } else { &layout.module });
            let declared = if layout.inherited.is_none() { project.declared_service(&first) } else { None };
            Self { id, declared, ..Self::load(files, layout, versions, project.profiles()) }
                .with_declared_variables(files)
                .with_library_bindings(files)
        })
    }

    /// Returns the files that any profile loads, except those of a config server.
    pub(super) fn own_files<'a>(&'a self, files: &'a Files) -> impl Iterator<Item = &'a Source> {
        let sources = self.members.values().map(|file| file.document.source());
        sources.filter(|source| !self.layout.is_served(&files.path(source)))
    }

    /// Whether a placeholder in one of the application's files reads `key`.
    pub(crate) fn has_placeholder(&self, key: &str) -> bool {
        let mut entries = self.members.values().flat_map(|file| file.document.entries());
        entries.any(|entry| placeholder::names(entry.marked_value()).any(|name| name == key))
    }

    /// Puts the variables that `[[service]]` declares on top of every scenario.
    fn with_declared_variables(mut self, files: &Files) -> Self {
        let variables = &self.declared.as_deref().map_or_default(DeclaredService::variables);
        if variables.is_empty() {
            return self;
        }

        let Self { layout, versions, framework, .. } = &self;
        let is_deployed = profile_variable(framework.host(), variables).is_some();
        let profiles = files.project().profiles();
        let context = LaunchContext { files, layout, versions, profiles, variables, is_deployed };
        let scenario =
            |environment| Scenario { environment, versions: Arc::clone(versions), unread: Vec::new() };
        self.scenarios = launch(*framework, &context).into_iter().map(scenario).collect();
        self
    }

    /// Puts the bindings of the library modules below every scenario.
    pub(super) fn with_library_bindings(mut self, files: &Files) -> Self {
        let levels = super::library_bindings::levels(&self.layout.resources, files);
        if self.layout.single_file.is_none() {
            for Scenario { environment, .. } in &mut self.scenarios {
                environment.levels.splice(..0, levels.iter().cloned());
            }
        }
        self
    }

    /// Builds the clients that `bind` finds in the scenarios.
    pub(super) fn build_clients(&self, bind: &dyn Fn(&Environment) -> BoundClients) -> Vec<LayeredClient> {
        let environments: Vec<&Environment> =
            self.scenarios.iter().map(|scenario| &scenario.environment).collect();
        let bind = |environment: &Environment| {
            let mut bound = bind(environment);
            for client in &mut bound.clients {
                client.settings.retain(|setting| !is_application_variable(setting, environment));
            }
            bound
        };

        let mut clients = build_clients(&environments, &bind, self.container.as_ref());
        if let Some(declared) = &self.declared {
            for client in &mut clients {
                declared.mark_settings(client);
            }
        }
        clients
    }

    pub(super) fn load(
        files: &dyn ConfigFiles,
        layout: ResourceLayout,
        versions: Versions,
        profiles: Option<&[String]>,
    ) -> Self {
        let inherited = layout
            .inherited
            .iter()
            .flat_map(|main| application_files(&ResourceLayout::for_resources(main), files));
        let paths = application_files(&layout, files).into_iter().chain(inherited);
        let named: Vec<Arc<ConfigFile>> =
            paths.filter_map(|path| files.load(&path, is_yaml(&path)).ok()).collect();

        let framework: &'static dyn AppFramework = if layout.repository.is_some() {
            &Spring
        } else {
            detect::framework_from_properties(&named.iter().map(|file| &**file).collect::<Vec<_>>())
                .unwrap_or_else(|| detect::framework_from_build_file(&versions))
        };

        let context = LaunchContext {
            files,
            layout: &layout,
            versions: &versions,
            profiles: None,
            variables: &[],
            is_deployed: false,
        };
        let environments = framework.environments(&context);
        let requested = profiles.map(|_| framework.environments(&LaunchContext { profiles, ..context }));

        // The files and profiles of an application include those that were not requested.
        let levels =
            environments.iter().chain(requested.iter().flatten()).flat_map(|environment| &environment.levels);
        let ignored = environments.iter().flat_map(|environment| &environment.ignored);
        let members = levels
            .filter_map(|level| level.source.file.clone())
            .chain(ignored.map(|(file, _)| Arc::clone(file)))
            .map(|file| (file.document.source().name().to_owned(), file))
            .collect();
        let defined_profiles =
            environments.iter().flat_map(|environment| environment.profiles.clone()).collect();

        let versions = Arc::new(versions);
        let scenarios = requested
            .unwrap_or(environments)
            .into_iter()
            .map(|environment| Scenario { environment, versions: Arc::clone(&versions), unread: Vec::new() })
            .collect();

        Self {
            id: String::new(),
            scenarios,
            layout,
            framework,
            versions,
            profiles: defined_profiles,
            members,
            container: None,
            declared: None,
        }
    }

    pub(crate) fn clients(&self) -> Vec<LayeredClient> {
        self.clients_including_code(&[], &RequestedClients::default())
    }

    /// Builds the application's clients, including those declared in code.
    pub(crate) fn clients_including_code(
        &self,
        annotated: &[AnnotatedClient],
        declared: &RequestedClients,
    ) -> Vec<LayeredClient> {
        let bind_all = |environment: &Environment| {
            let mut bound = bind_with_code(self.framework, environment, &self.versions, declared);
            if self.framework.host() == Host::Micronaut && !annotated.is_empty() {
                bound.clients.retain(|client| client.framework != Host::Micronaut);
                bound.clients.extend(micronaut::bind(environment, annotated).clients);
            }
            let reads_literals = !bound.clients.is_empty();
            bound.clients.extend(custom_prefixes::clients(
                environment,
                self.framework.host(),
                reads_literals,
            ));
            bound
        };

        let mut clients = self.build_clients(&bind_all);
        if self.container.is_none() {
            clients.extend(self.clients_for_broken_files(&clients));
        }

        let is_deployed =
            |client: &&LayeredClient| client.application.profiles.active.iter().any(|name| name != "test");
        let deployed: HashSet<_> =
            clients.iter().filter(is_deployed).map(|client| client.name.clone()).collect();
        for client in &mut clients {
            // The transactions of a producer that never runs do not concern the other clients.
            let is_independent =
                client.is_unused && client.settings().any(|setting| setting.key == "transactional.id");
            client.is_test |= self.is_only_under_test_profile(client, &deployed);
            client.application.id = (!is_independent && client.inference.is_none()).then(|| self.id.clone());
        }
        clients
    }

    /// Whether only the profile of Quarkus's tests has a channel. `deployed` has the names of the clients of the other
    /// profiles. A project that asks for the profile `test` uses it for a deployment.
    fn is_only_under_test_profile(&self, client: &LayeredClient, deployed: &HashSet<Option<String>>) -> bool {
        self.framework.host() == Host::Quarkus
            && self.container.is_none()
            && self.scenarios.first().is_some_and(|first| first.environment.profiles != ["test"])
            && client.application.channel.is_some()
            && client.application.profiles.active == ["test"]
            && !deployed.contains(&client.name)
    }

    /// Returns an empty client for each file whose Kafka settings follow a syntax error, so that the error is
    /// reported.
    fn clients_for_broken_files(&self, clients: &[LayeredClient]) -> Vec<LayeredClient> {
        let mentions_kafka = |line: &str| {
            line.split(':').next().is_some_and(|name| name.split('.').any(|part| part.trim() == "kafka"))
        };
        let broken = self.members.values().map(|file| &file.document).filter(|document| {
            let source = document.source();
            document.has_parse_error()
                // The error may come before the first property that reveals the framework.
                && detect::mentions_any(source, &[Host::Spring, Host::Quarkus, Host::Micronaut].map(Host::name))
                && source.whole_text().lines().any(mentions_kafka)
                && clients.iter().all(|client| client.file.name() != source.name())
        });
        let client = broken.map(|document| {
            let mut client = LayeredClient::new(
                document.source(),
                vec![ClientLayer { document: Some(document.clone()), ..ClientLayer::default() }],
            );
            client.metadata.host = Some(self.framework.host());
            client.metadata.reader = Some(ClientKind::Clients);
            client
        });
        client.collect()
    }

    /// Returns the application's gaps: ignored files, limits exceeded in [`Self::clients`] and, if
    /// `has_clients` is true, unresolved imports.
    pub(super) fn gaps(&self, has_clients: bool) -> Vec<(Source, Gap)> {
        let mut gaps = BTreeMap::new();
        for Scenario { environment, .. } in &self.scenarios {
            for (file, gap) in &environment.ignored {
                let source = file.document.source();
                if detect::mentions_any(source, &["kafka", "messaging"]) {
                    gaps.insert((source.name(), gap), source);
                }
            }

            let unresolved = if has_clients { environment.unresolved.as_slice() } else { &[] };
            for (source, gap) in unresolved.iter().chain(environment.exceeded.get()) {
                gaps.insert((source.name(), gap), source);
            }
        }
        gaps.into_iter().map(|((_, gap), source)| (source.clone(), gap.clone())).collect()
    }
}

/// Returns the frameworks and binders that apply to a file.
pub(crate) fn versions_for(path: &Path, files: &Files) -> Versions {
    let project = files.project();
    let directory = if project.reads_build_files() { path.parent() } else { None };
    let (bootstrap_sources, has_bootstrap_starter) =
        directory.map_or_default(|directory| bootstrap_sources(directory, files));
    Versions {
        libraries: project.frameworks(path),
        stream_binders: directory.map_or_default(|directory| stream_binders(directory, files)),
        bootstrap_sources,
        has_bootstrap_starter,
        has_cloud_bus: directory.is_some_and(|directory| spring::has_cloud_bus(directory, files)),
        has_registry_extension: directory.is_some_and(|directory| has_registry_extension(directory, files)),
    }
}

/// Binds the framework's clients, and those of any Camel component that it hosts.
pub(super) fn bind_with_code(
    framework: &dyn AppFramework,
    environment: &Environment,
    versions: &Versions,
    declared: &RequestedClients,
) -> BoundClients {
    let mut bound = match framework.host() {
        Host::Spring => Spring::bind_with_code(environment, versions, declared),
        Host::Quarkus => Quarkus::bind_with_code(environment, versions, &declared.channels),
        _ => framework.bind(environment, versions),
    };
    bound.clients.extend(camel::clients(environment, versions));
    bound
}

#[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "only used to read source code"))]
impl Scenario {
    /// Returns the active profiles as a comma-separated list, or `None` if there are no profile-specific
    /// properties.
    pub(crate) fn profile(&self) -> Option<String> {
        let Environment { levels, profiles, .. } = &self.environment;
        levels.iter().any(|level| level.is_profile_specific).then(|| profiles.join(","))
    }

    /// Returns a property as a setting keyed by the property's name, with its placeholders resolved.
    pub(crate) fn property(&self, name: &str) -> Option<LayerSetting> {
        self.environment.property(name)
    }

    /// Resolves the placeholders in a string, such as the argument of `@Value`.
    pub(crate) fn resolve(&self, text: &str) -> LayerValue {
        self.environment.resolve(text)
    }

    /// Returns the result of Spring Boot's `KafkaProperties.build…Properties()`.
    pub(crate) fn kafka_properties(&self, role: ClientKind) -> Vec<ClientLayer> {
        let settings = spring::kafka_properties(&self.environment, &self.versions, role);
        build_layers(settings, &self.environment).into_iter().chain(self.unread.iter().cloned()).collect()
    }

    pub(crate) fn sources(&self) -> impl Iterator<Item = &Source> {
        self.environment.sources()
    }
}
