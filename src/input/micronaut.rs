//! Micronaut: `kafka.*` for every client, under the maps `kafka.producers.NAME`, `kafka.consumers.NAME` and
//! `kafka.streams.NAME`. Its environments are checked as profiles.

use std::{collections::BTreeMap, path::PathBuf, sync::Arc};

use crate::{
    base::sort::grouped,
    base::source::Source,
    input::client::{Problem, Setting, Value},
    input::config_source::{
        Bound, ClientDraft, ConfigFile, Context, Definition, Dialect, Environment, Framework, Level,
        PROFILE_SETS, Property, PropertySource, Versions, defaults, is_for_other_role, relaxed,
    },
    input::document::{Host, Reader},
    input::yaml::Shape,
    kafka::KeyId,
};

const MAPS: [(Reader, &str); 3] = [
    (Reader::Producer, "kafka.producers"),
    (Reader::Consumer, "kafka.consumers"),
    (Reader::Streams, "kafka.streams"),
];
/// The parts of `kafka.*` that are not for clients.
const RESERVED: [&str; 6] = ["producers", "consumers", "streams", "embedded", "enabled", "health"];

pub(crate) struct Micronaut;

impl Framework for Micronaut {
    fn host(&self) -> Host {
        Host::Micronaut
    }

    fn environments(&self, context: &Context<'_>) -> Vec<Environment> {
        let empty = Environment { dialect: Dialect::Micronaut, ..Environment::default() };
        if let Some(path) = &context.layout.single_file {
            return vec![with_files(empty, context, vec![vec![path.clone()]])];
        }
        let base = with_files(empty, context, candidates(context, "application"));
        let activate = |mut environment: Environment, name: &String| {
            environment.profiles.push(name.clone());
            with_files(environment, context, candidates(context, &format!("application-{name}")))
        };
        if let Some(requested) = context.profiles {
            return vec![requested.iter().fold(base, activate)];
        }
        let names = context.profiles_with_files();
        if names.len() > PROFILE_SETS.max {
            base.exceed(PROFILE_SETS);
        }
        [base.clone()]
            .into_iter()
            .chain(names.iter().take(PROFILE_SETS.max).map(|name| activate(base.clone(), name)))
            .collect()
    }

    fn bind(&self, environment: &Environment, _: &Versions) -> Bound {
        bind(environment, &[])
    }
}

/// A client that `@KafkaClient` or `@KafkaListener` declares on a class.
#[cfg_attr(not(feature = "tree-sitter"), allow(dead_code, reason = "only source code has annotations"))]
pub(crate) struct AnnotatedClient {
    pub(crate) role: Reader,
    pub(crate) class: String,
    pub(crate) file: Source,
    /// The client id or group id, which selects a map. It may have placeholders and unknown parts.
    pub(crate) id: Option<String>,
    /// The settings below those of the files, and above them.
    pub(crate) defaults: Vec<Setting>,
    pub(crate) overrides: Vec<Setting>,
    /// Whether it has properties whose names are not known.
    pub(crate) is_open: bool,
}

/// A map such as `kafka.producers.orders`, by its role and name.
type Maps<'a> = BTreeMap<(Reader, &'a str), Vec<Definition<'a>>>;

/// One client for each annotation, and one for each map that no annotation is known to use.
pub(crate) fn bind(environment: &Environment, annotated: &[AnnotatedClient]) -> Bound {
    if environment.text("kafka.enabled").as_deref() == Some("false") {
        return Bound::default();
    }
    let mut shared = environment.under("kafka");
    shared.retain(|found| !RESERVED.iter().any(|name| found.property.name_after("kafka").starts_with(name)));
    let mut maps = Maps::new();
    for (role, prefix) in MAPS {
        for definition in environment.under(prefix) {
            if let Some((name, _)) = definition.property.name_after(prefix).split_once('.') {
                maps.entry((role, name)).or_default().push(definition);
            }
        }
    }
    let binder = Binder { environment, shared, maps };
    let selected: Vec<_> = annotated.iter().map(|client| (client, binder.select(client))).collect();
    let mut clients: Vec<_> =
        selected.iter().filter_map(|(client, map)| binder.annotated(client, *map)).collect();
    for &(role, name) in binder.maps.keys() {
        let uses = |wanted| selected.iter().any(|(client, map)| client.role == role && *map == wanted);
        if !uses(Selection::Map(name)) {
            let overridden_by = uses(Selection::Unknown).then_some("an annotation may add settings");
            clients
                .extend(binder.client(role, Some(name)).map(|draft| ClientDraft { overridden_by, ..draft }));
        }
    }
    if binder.maps.is_empty() {
        // The shared settings that no annotated client gets are checked on their own.
        let is_unused =
            |setting: &Setting| annotated.iter().all(|one| is_for_other_role(&setting.key, one.role));
        let rest = binder.client(Reader::Clients, None).filter(|all| all.settings.iter().any(is_unused));
        clients.extend(rest.and_then(|all| match annotated.first().map(|client| client.role) {
            None => Some(all),
            Some(Reader::Producer) => binder.client(Reader::Consumer, None),
            Some(_) => binder.client(Reader::Producer, None),
        }));
    }
    Bound { clients, problems: null_values(environment) }
}

/// The map that an annotation selects.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Selection<'a> {
    Map(&'a str),
    None,
    Unknown,
}

struct Binder<'a> {
    environment: &'a Environment,
    shared: Vec<Definition<'a>>,
    maps: Maps<'a>,
}

impl<'a> Binder<'a> {
    /// The map that is named like the id, or else `default`. A listener's id defaults to the application's name.
    fn select(&self, client: &AnnotatedClient) -> Selection<'a> {
        let mut names =
            self.maps.keys().filter(|(role, _)| *role == client.role).map(|(_, name)| *name).peekable();
        let id = match client.id.as_deref().map(|id| self.environment.resolve(id)) {
            _ if names.peek().is_none() => return Selection::None,
            Some(Value::Known(id)) => Some(id),
            Some(_) => return Selection::Unknown,
            None => self
                .environment
                .text("micronaut.application.name")
                .filter(|_| client.role == Reader::Consumer),
        };
        let find = |id: &str| names.clone().find(|name| relaxed(name) == relaxed(id));
        id.as_deref().and_then(find).or_else(|| find("default")).map_or(Selection::None, Selection::Map)
    }

    fn client(&self, role: Reader, name: Option<&'a str>) -> Option<ClientDraft> {
        let own = name.and_then(|name| self.maps.get(&(role, name))).map_or(&[][..], Vec::as_slice);
        let prefix = MAPS.iter().find(|(known, _)| *known == role).zip(name);
        let map = prefix.map_or("kafka".into(), |((_, prefix), name)| format!("{prefix}.{name}"));
        let mut settings = defaults(&[("bootstrap.servers", "localhost:9092")], "Micronaut's default");
        if role == Reader::Consumer {
            settings.push(Setting::framework("group.id", Value::Unknown, "a listener always has a group"));
        }
        settings.extend(self.shared.iter().map(|found| self.environment.map_entry(*found, "kafka")));
        settings.retain(|setting| !is_for_other_role(&setting.key, role));
        settings.extend(own.iter().map(|found| self.environment.map_entry(*found, &map)));
        let declared = own.iter().chain(&self.shared).chain(self.maps.values().flatten()).next()?;
        let name = name.map(|name| format!("client {name}"));
        Some(ClientDraft { name, settings, ..ClientDraft::new(Host::Micronaut, role, &map, *declared) })
    }

    fn annotated(&self, client: &AnnotatedClient, selection: Selection<'a>) -> Option<ClientDraft> {
        let mut draft =
            self.client(client.role, if let Selection::Map(name) = selection { Some(name) } else { None })?;
        let resolved = |setting: &Setting| match &setting.value {
            Value::Known(text) => Setting { value: self.environment.resolve(text), ..setting.clone() },
            _ => setting.clone(),
        };
        draft.settings.splice(1..1, client.defaults.iter().map(resolved));
        draft.settings.extend(client.overrides.iter().map(resolved));
        draft.depends_on.push(client.file.clone());
        let is_open = client.is_open || selection == Selection::Unknown;
        draft.overridden_by =
            is_open.then_some("an annotation adds settings that are only known at run time");
        if is_open || !client.defaults.is_empty() || !client.overrides.is_empty() {
            draft.name = Some(format!("class {}", client.class));
        }
        Some(draft)
    }
}

fn null_values(environment: &Environment) -> Vec<Problem> {
    let by_name =
        grouped(environment.under("kafka").iter().map(|found| (&*found.property.name, found.property)));
    let winners = by_name.into_iter().filter_map(|(_, mut properties)| properties.pop());
    let is_setting =
        |name: &str| name.match_indices('.').any(|(dot, _)| KeyId::named(&name[dot + 1..]).is_some());
    let nulls = winners.filter(|property| property.shape == Shape::Null && is_setting(&property.name));
    let problem = |property: &Property| {
        property.problem("micronaut-value-null").with("key", &property.name).throwing("NullPointerException")
    };
    nulls.map(problem).collect()
}

/// For each format, the paths that a file may have on the class path.
fn candidates(context: &Context<'_>, stem: &str) -> Vec<Vec<PathBuf>> {
    let paths =
        |extension| context.layout.classpath().map(|root| root.join(format!("{stem}.{extension}"))).collect();
    ["properties", "yaml", "yml"].map(paths).into()
}

fn with_files(
    mut environment: Environment,
    context: &Context<'_>,
    candidates: Vec<Vec<PathBuf>>,
) -> Environment {
    let mut unreadable = Vec::new();
    for paths in candidates {
        let file = paths.iter().find_map(|path| context.load(path, &mut unreadable));
        environment
            .levels
            .extend(file.map(|file| Level::new(source(&file), !environment.profiles.is_empty())));
    }
    environment.with_unreadable(unreadable)
}

fn source(file: &Arc<ConfigFile>) -> Arc<PropertySource> {
    let properties =
        file.entries().map(|(entry, leaf)| Property::of_entry(entry.key.into(), entry, leaf.shape));
    Arc::new(PropertySource::new(Some(Arc::clone(file)), properties))
}
