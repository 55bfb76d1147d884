//! Turns the drafts of all environments of an application into clients, each listed once.

use std::{
    collections::{BTreeSet, HashMap},
    hash::{DefaultHasher, Hash, Hasher},
    sync::Arc,
};

use super::{
    draft::{Bound, ClientDraft},
    environment::{Dialect, Environment},
    insertion::{Assignment, Assignments, PropertyInsertion, VariableInsertion},
};
use crate::{
    base::source::Source,
    input::client::{Client, Inference, Layer, Origin, Setting},
    input::document::{Host, Limit, Reader, Syntax},
};

const SETTINGS: Limit = Limit::new(1_000_000, "settings in all clients and profiles of one application");

type ClientId = (Host, Reader, Option<String>);

/// The clients of an application. `container` holds the environment variables, if it runs in one.
pub(crate) fn build_clients(
    environments: &[&Environment],
    bind: &dyn Fn(&Environment) -> Bound,
    container: Option<&Client>,
) -> Vec<Client> {
    let mut bound = bind_all(environments, bind);
    let common_gaps = environments.iter().map(|environment| environment.unresolved.len()).min();
    let is_specific = |environment: &Environment, bound: &Bound| {
        depends_on_profiles(environment, bound) || Some(environment.unresolved.len()) > common_gaps
    };
    // A mistake outside every profile is reported without a profile.
    bound.sort_by_key(|(environment, bound)| is_specific(environment, bound));
    let assignments = assignments(&bound);
    let known: BTreeSet<String> =
        environments.iter().flat_map(|environment| profile_names(environment)).collect();
    let known: Arc<[String]> = known.into_iter().collect();
    let (mut clients, mut seen) = (Vec::<Client>::new(), HashMap::new());
    for (environment, bound) in bound {
        let profile = is_specific(environment, &bound).then(|| environment.profiles.join(","));
        let drafts: Vec<_> =
            bound.clients.into_iter().map(|draft| (fingerprint(&draft, environment), draft)).collect();
        // Rules about transactions compare the clients of one profile, changed or not.
        let needs_all = drafts.iter().any(|(fingerprint, _)| !seen.contains_key(fingerprint))
            && drafts.iter().any(|(_, draft)| draft.sets("transactional.id"));
        for (fingerprint, draft) in drafts {
            let first = *seen.entry(fingerprint).or_insert(clients.len());
            if let Some(equal) = clients.get_mut(first).filter(|_| !needs_all) {
                let mut names = profile_names(environment);
                names.retain(|name| !equal.profiles.active.contains(name));
                equal.profiles.active.append(&mut names);
                continue;
            }
            let assignments = Arc::clone(&assignments[&id(&draft)]);
            let mut client = match container {
                Some(container) => in_container(&draft, container),
                None => in_file(&draft, environment, assignments),
            };
            client.place.profile.clone_from(&profile);
            (client.profiles.active, client.profiles.known) =
                (profile_names(environment), Arc::clone(&known));
            let mut client = complete(client, draft, environment);
            // What may override the container's variables may also override the properties that they set.
            let top = container.and_then(|container| container.layers.last()?.open.as_ref());
            client.layers.extend(top.map(Layer::open));
            clients.push(client);
        }
    }
    clients
}

fn profile_names(environment: &Environment) -> Vec<String> {
    if environment.profiles.is_empty() { vec!["default".into()] } else { environment.profiles.clone() }
}

fn bind_all<'a>(
    environments: &[&'a Environment],
    bind: &dyn Fn(&Environment) -> Bound,
) -> Vec<(&'a Environment, Bound)> {
    let (mut all, mut size) = (Vec::new(), 0);
    for &environment in environments {
        let mut bound = bind(environment);
        for draft in &mut bound.clients {
            draft.problems.extend(environment.problems.iter().chain(&bound.problems).cloned());
            size += draft.settings.len() + draft.problems.len();
            if size > SETTINGS.max {
                environment.exceeded.get_or_init(|| (draft.declared.0.source.clone(), SETTINGS.exceeded()));
                return all;
            }
        }
        all.push((environment, bound));
    }
    all
}

fn id(draft: &ClientDraft) -> ClientId {
    (draft.framework, draft.role, draft.name.clone())
}

fn assignments(bound: &[(&Environment, Bound)]) -> HashMap<ClientId, Arc<Assignments>> {
    let mut all: HashMap<ClientId, Assignments> = HashMap::new();
    for (environment, bound) in bound {
        let sources: Arc<[_]> = environment.levels.iter().map(|level| Arc::clone(&level.source)).collect();
        for draft in &bound.clients {
            let keys = all.entry(id(draft)).or_default();
            for setting in &draft.settings {
                let Some((location, rank)) = setting.location().zip(setting.rank()) else {
                    continue;
                };
                let assignment = Assignment {
                    written: location.written.clone(),
                    rank,
                    is_profile_specific: environment.levels[rank].is_profile_specific,
                    sources: Arc::clone(&sources),
                };
                keys.entry(setting.key.clone()).or_default().push(assignment);
            }
        }
    }
    all.into_iter().map(|(id, keys)| (id, Arc::new(keys))).collect()
}

/// The level that a client is listed under: the highest that contributes, preferring those of a profile.
fn home(draft: &ClientDraft, environment: &Environment) -> usize {
    let is_specific = |rank: &usize| environment.levels[*rank].is_profile_specific;
    let provenances = || draft.settings.iter().filter_map(|setting| setting.provenance.as_ref());
    let written = provenances().map(|provenance| provenance.rank).chain([draft.declared.1]);
    let referenced = provenances().flat_map(|provenance| &provenance.referenced).copied().filter(is_specific);
    written.chain(referenced).max_by_key(|rank| (is_specific(rank), *rank)).unwrap_or_default()
}

fn depends_on_profiles(environment: &Environment, bound: &Bound) -> bool {
    bound.clients.iter().any(|draft| environment.levels[home(draft, environment)].is_profile_specific)
}

/// Equal for clients that get the same findings.
fn fingerprint(draft: &ClientDraft, environment: &Environment) -> u64 {
    let mut hasher = DefaultHasher::new();
    (id(draft), draft.replicas, environment.unresolved.is_empty()).hash(&mut hasher);
    for setting in &draft.settings {
        let place = setting.location().map(|location| (location.source().name(), location.value_span));
        (&setting.key, setting.value.text(), place).hash(&mut hasher);
    }
    draft
        .problems
        .iter()
        .for_each(|found| (found.file.as_ref().map(Source::name), found.span).hash(&mut hasher));
    hasher.finish()
}

fn in_file(draft: &ClientDraft, environment: &Environment, assignments: Arc<Assignments>) -> Client {
    let level = &environment.levels[home(draft, environment)];
    let target = Arc::clone(&level.source);
    let declared = &draft.declared.0;
    let file = target.file.as_ref().map_or(&declared.source, |file| file.document.source()).clone();
    let nests_keys = environment.dialect == Dialect::SmallRye;
    let is_properties = target.file.as_ref().is_some_and(|file| file.document.syntax() == Syntax::Properties);
    let needs_brackets =
        draft.framework == Host::Camel && (is_properties || environment.dialect == Dialect::Spring);
    Client {
        site: (declared.source.name() == file.name()).then_some(declared.span),
        insertion: Some(Arc::new(PropertyInsertion {
            target,
            is_profile_specific: level.is_profile_specific,
            map: draft.map.clone(),
            nests_keys,
            needs_brackets,
            assignments,
        })),
        ..Client::new(&file, Vec::new())
    }
}

fn in_container(draft: &ClientDraft, container: &Client) -> Client {
    let insertion = VariableInsertion { variables: container.insertion.clone(), map: draft.map.clone() };
    let mut client = Client {
        layers: container.open_reasons().map(Layer::open).collect(),
        insertion: Some(Arc::new(insertion)),
        ..container.clone()
    };
    client.place.is_completed = false;
    client
}

fn complete(mut client: Client, mut draft: ClientDraft, environment: &Environment) -> Client {
    if environment.is_fragment {
        // The application's own files lie between these defaults and the variables.
        draft.settings.retain(|setting| matches!(setting.origin, Origin::File(_)));
        client.layers.insert(0, Layer::open("the application's own files may set other keys"));
        client.lacks_application_files = true;
    }
    let mut layers = layers_of(draft.settings, environment);
    if let Some(reason) = draft.open {
        // Above the framework's defaults, which come first.
        layers.insert(layers.len().min(1), Layer::open(reason));
    }
    client.layers.extend(layers);
    client.layers.extend(draft.overridden_by.map(Layer::open));
    client.replicas = client.replicas.or(draft.replicas);
    client.depends_on.extend(draft.depends_on);
    if draft.framework == Host::Application {
        (client.inference, client.insertion, client.place.is_completed) =
            (Some(Inference::OwnMap), None, true);
    }
    client.name = client.name_of(draft.name);
    client.problems.extend(draft.problems);
    client.depends_on.extend(environment.sources().cloned());
    client.depends_on.dedup_by(|next, previous| next.name() == previous.name());
    (client.place.holder, client.place.reader) = (Some(draft.framework.name()), Some(draft.role));
    client
}

/// One layer for each run of settings from the same source, and an open layer for each unresolved import.
pub(crate) fn layers_of(settings: Vec<Setting>, environment: &Environment) -> Vec<Layer> {
    let mut layers: Vec<Layer> = Vec::new();
    for setting in settings {
        if let Some(layer) = layers.last_mut().filter(|layer| layer.settings[0].rank() == setting.rank()) {
            layer.settings.push(setting);
        } else {
            // In YAML a repeated key is a syntax error.
            let syntax = setting.location().map(|location| location.entry().document().syntax());
            let reports_duplicates = syntax == Some(Syntax::Properties) && setting.rank().is_some();
            layers.push(Layer { reports_duplicates, ..Layer::new([setting]) });
        }
    }
    layers.extend(environment.unresolved.iter().map(|(_, gap)| Layer::open(&gap.reason)));
    layers
}
