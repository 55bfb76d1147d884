//! Reads Micronaut's Kafka configuration.
//!
//! `kafka.*` applies to every client, and the maps `kafka.producers.NAME`, `kafka.consumers.NAME` and
//! `kafka.streams.NAME` override it. Micronaut environments are checked as profiles.

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use crate::{
    base::{rule_id, sort::group_by_key, source::Source},
    input::{
        client::{Caveat, LayerSetting, LayerValue, Problem},
        document::{ClientKind, FrameworkDefault, Host},
        frameworks::config_source::{
            AppFramework, BoundClients, ClientDraft, ConfigDialect, ConfigFile, Environment, LaunchContext,
            Level, PROFILE_SETS, Property, PropertyDefinition, PropertySource, Versions, framework_defaults,
            is_for_other_role, relaxed_name,
        },
        syntax::yaml::Shape,
    },
    kafka::KeyId,
};

const MAPS: [(ClientKind, &str); 3] = [
    (ClientKind::Producer, "kafka.producers"),
    (ClientKind::Consumer, "kafka.consumers"),
    (ClientKind::Streams, "kafka.streams"),
];
/// The names under `kafka.` that are not shared client settings.
const RESERVED: [&str; 6] = ["producers", "consumers", "streams", "embedded", "enabled", "health"];

pub(crate) struct Micronaut;

impl AppFramework for Micronaut {
    fn host(&self) -> Host {
        Host::Micronaut
    }

    fn environments(&self, context: &LaunchContext<'_>) -> Vec<Environment> {
        let empty = Environment { dialect: ConfigDialect::Micronaut, ..Environment::default() };
        if let Some(path) = &context.layout.single_file {
            return vec![load_config_files(empty, context, vec![vec![path.clone()]]).with_outside_sources()];
        }
        let base = load_config_files(empty, context, candidate_paths(context, "application"));
        let activate = |names: &[String]| {
            let mut environment = base.clone();
            for name in names {
                environment.profiles.push(name.clone());
                let paths = candidate_paths(context, &format!("application-{name}"));
                environment = load_config_files(environment, context, paths);
            }
            // `BootstrapPropertySource` ranks the bootstrap files above the application's.
            let profiles = std::mem::take(&mut environment.profiles);
            environment = load_config_files(environment, context, candidate_paths(context, "bootstrap"));
            environment.profiles = profiles;
            for name in names {
                let paths = candidate_paths(context, &format!("bootstrap-{name}"));
                environment = load_config_files(environment, context, paths);
            }
            environment.with_outside_sources()
        };
        if let Some(requested) = context.profiles {
            return vec![activate(requested)];
        }
        let names = context.profiles_with_files();
        if names.len() > PROFILE_SETS.max {
            base.record_exceeded_limit(PROFILE_SETS);
        }
        let each = names.iter().take(PROFILE_SETS.max).map(std::slice::from_ref);
        [&[][..]].into_iter().chain(each).map(activate).collect()
    }

    fn bind(&self, environment: &Environment, _: &Versions) -> BoundClients {
        bind(environment, &[])
    }
}

/// A client that `@KafkaClient`, `@KafkaListener` or an injected `ConfiguredStreamBuilder` declares.
#[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "only source code has annotations"))]
pub(crate) struct AnnotatedClient {
    pub(crate) role: ClientKind,
    pub(crate) class: String,
    pub(crate) file: Source,
    /// The client id or group id, used to look up the client's named configuration. It may contain
    /// placeholders and unknown parts.
    pub(crate) id: Option<String>,
    /// The annotation's settings: the files override `defaults`, and `overrides` override the files.
    pub(crate) defaults: Vec<LayerSetting>,
    pub(crate) overrides: Vec<LayerSetting>,
    /// Whether the annotation has properties whose names are unknown.
    pub(crate) is_open: bool,
    pub(crate) caveats: Vec<Caveat>,
}

/// The definitions in each named map, such as `kafka.producers.orders`, keyed by role and name.
type Maps<'a> = BTreeMap<(ClientKind, &'a str), Vec<PropertyDefinition<'a>>>;

/// Builds a client for each annotation, and for each named configuration that is not matched to an
/// annotation.
pub(crate) fn bind(environment: &Environment, annotated: &[AnnotatedClient]) -> BoundClients {
    if environment.text("kafka.enabled").as_deref() == Some("false") {
        return BoundClients::default();
    }

    let mut shared = environment.definitions_under("kafka");
    shared.retain(|definition| {
        !RESERVED.iter().any(|name| definition.property.name_after("kafka").starts_with(name))
    });
    let mut maps = Maps::new();
    for (role, prefix) in MAPS {
        for definition in environment.definitions_under(prefix) {
            if let Some((name, _)) = definition.property.name_after(prefix).split_once('.') {
                maps.entry((role, name)).or_default().push(definition);
            }
        }
    }
    let binder = MicronautBinder { environment, shared, maps };

    let has_streams_map = binder.maps.keys().any(|(role, _)| *role == ClientKind::Streams);
    let declared = annotated.iter().filter(|client| client.role != ClientKind::Streams || !has_streams_map);
    let selected: Vec<_> = declared.map(|client| (client, binder.select_named_config(client))).collect();
    let mut clients: Vec<_> =
        selected.iter().filter_map(|(client, map)| binder.build_annotated_client(client, *map)).collect();

    for &(role, name) in binder.maps.keys() {
        let uses = |wanted| selected.iter().any(|(client, map)| client.role == role && *map == wanted);
        if !uses(MapSelection::Map(name)) {
            let overridden_by = uses(MapSelection::Unknown).then_some("an annotation may add settings");
            clients.extend(
                binder.build_client(role, Some(name)).map(|draft| ClientDraft { overridden_by, ..draft }),
            );
        }
    }

    if binder.maps.is_empty() {
        // The shared settings that no annotated client gets are checked on their own.
        let is_unused = |setting: &LayerSetting| {
            annotated.iter().all(|client| is_for_other_role(&setting.key, client.role))
        };
        let rest = binder
            .build_client(ClientKind::Clients, None)
            .filter(|draft| draft.settings.iter().any(is_unused));
        clients.extend(rest.and_then(|draft| match annotated.first().map(|client| client.role) {
            // Without any of Kafka's keys, the prefix belongs to the application.
            None => Some(ClientDraft { is_unused: !draft.settings.iter().any(is_kafka_property), ..draft }),
            Some(ClientKind::Producer) => binder.build_client(ClientKind::Consumer, None),
            Some(_) => binder.build_client(ClientKind::Producer, None),
        }));
    }
    BoundClients { clients, problems: null_value_problems(environment) }
}

fn is_kafka_property(setting: &LayerSetting) -> bool {
    setting.location().is_some()
        && (KeyId::named(&setting.key.replace('-', ".")).is_some() || setting.key.contains("registry"))
}

/// The result of matching an annotated client to a named configuration, such as `kafka.producers.orders`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MapSelection<'a> {
    Map(&'a str),
    None,
    Unknown,
}

struct MicronautBinder<'a> {
    environment: &'a Environment,
    shared: Vec<PropertyDefinition<'a>>,
    maps: Maps<'a>,
}

impl<'a> MicronautBinder<'a> {
    /// Selects the named configuration that matches the client's id, falling back to `default`. A listener's
    /// id defaults to the application's name.
    fn select_named_config(&self, client: &AnnotatedClient) -> MapSelection<'a> {
        let mut names =
            self.maps.keys().filter(|(role, _)| *role == client.role).map(|(_, name)| *name).peekable();
        if names.peek().is_none() {
            return MapSelection::None;
        }

        let id = match client.id.as_deref().map(|id| self.environment.resolve(id)) {
            Some(LayerValue::Known(id)) => Some(id),
            Some(_) => return MapSelection::Unknown,
            None => {
                let application_name = self.environment.text("micronaut.application.name");
                if client.role == ClientKind::Consumer { application_name } else { None }
            }
        };
        let find = |id: &str| names.clone().find(|name| relaxed_name(name) == relaxed_name(id));
        id.as_deref().and_then(find).or_else(|| find("default")).map_or(MapSelection::None, MapSelection::Map)
    }

    fn build_client(&self, role: ClientKind, name: Option<&'a str>) -> Option<ClientDraft> {
        let map_entries = name.and_then(|name| self.maps.get(&(role, name))).map_or(&[][..], Vec::as_slice);
        let prefix = MAPS.iter().find(|(map_role, _)| *map_role == role);
        let map = match (prefix, name) {
            (Some((_, prefix)), Some(name)) => format!("{prefix}.{name}"),
            _ => "kafka".into(),
        };

        let mut settings =
            framework_defaults(&[("bootstrap.servers", "localhost:9092")], FrameworkDefault::Micronaut);
        if role == ClientKind::Consumer {
            settings.push(LayerSetting::from_framework(
                "group.id",
                LayerValue::Unknown,
                "a listener always has a group",
            ));
        }

        settings.extend(
            self.shared.iter().map(|definition| self.environment.passthrough_setting(*definition, "kafka")),
        );
        settings.retain(|setting| !is_for_other_role(&setting.key, role));
        settings.extend(
            map_entries.iter().map(|definition| self.environment.passthrough_setting(*definition, &map)),
        );

        let declared = map_entries.iter().chain(&self.shared).chain(self.maps.values().flatten()).next()?;
        let name = name.map(|name| format!("client {name}"));
        Some(ClientDraft { name, settings, ..ClientDraft::new(Host::Micronaut, role, &map, *declared) })
    }

    fn build_annotated_client(
        &self,
        client: &AnnotatedClient,
        selection: MapSelection<'a>,
    ) -> Option<ClientDraft> {
        let name = if let MapSelection::Map(name) = selection { Some(name) } else { None };
        let mut draft = self.build_client(client.role, name)?;

        let resolved = |setting: &LayerSetting| match &setting.value {
            LayerValue::Known(text) => {
                LayerSetting { value: self.environment.resolve(text), ..setting.clone() }
            }
            _ => setting.clone(),
        };
        draft.settings.splice(1..1, client.defaults.iter().map(resolved));
        draft.settings.extend(client.overrides.iter().map(resolved));
        draft.depends_on.push(client.file.clone());
        draft.caveats.clone_from(&client.caveats);

        let is_open = client.is_open || selection == MapSelection::Unknown;
        draft.overridden_by = is_open.then_some(if client.role == ClientKind::Streams {
            "code changes the Streams configuration"
        } else {
            "an annotation adds settings that are only known at run time"
        });
        if is_open || !client.defaults.is_empty() || !client.overrides.is_empty() {
            draft.name = Some(format!("class {}", client.class));
        }
        Some(draft)
    }
}

fn null_value_problems(environment: &Environment) -> Vec<Problem> {
    let by_name = group_by_key(
        environment
            .definitions_under("kafka")
            .iter()
            .map(|definition| (&*definition.property.name, definition.property)),
    );
    let winners = by_name.into_iter().filter_map(|(_, mut properties)| properties.pop());
    let is_setting =
        |name: &str| name.match_indices('.').any(|(dot, _)| KeyId::named(&name[dot + 1..]).is_some());
    let nulls = winners.filter(|property| property.shape == Shape::Null && is_setting(&property.name));

    let problem = |property: &Property| {
        property
            .problem(rule_id::MICRONAUT_VALUE_NULL)
            .with_arg("key", &property.name)
            .with_exception("NullPointerException")
    };
    nulls.map(problem).collect()
}

/// Returns the possible class-path locations of the file named `stem`, grouped by format.
fn candidate_paths(context: &LaunchContext<'_>, stem: &str) -> Vec<Vec<PathBuf>> {
    let paths =
        |extension| context.layout.classpath().map(|root| root.join(format!("{stem}.{extension}"))).collect();
    ["properties", "yaml", "yml"].map(paths).into()
}

fn load_config_files(
    mut environment: Environment,
    context: &LaunchContext<'_>,
    candidates: Vec<Vec<PathBuf>>,
) -> Environment {
    let mut unreadable = Vec::new();
    for paths in candidates {
        let file = paths.iter().find_map(|path| context.load(path, &mut unreadable));
        environment
            .levels
            .extend(file.map(|file| Level::new(property_source(&file), !environment.profiles.is_empty())));
    }
    environment.with_unreadable_files(unreadable)
}

fn property_source(file: &Arc<ConfigFile>) -> Arc<PropertySource> {
    let properties =
        file.entries().map(|(entry, leaf)| Property::from_entry(entry.key.into(), entry, leaf.shape));
    Arc::new(PropertySource::new(Some(Arc::clone(file)), properties))
}
