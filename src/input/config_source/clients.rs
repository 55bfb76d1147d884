//! Builds an application's clients from the drafts of all its environments, removing duplicates.

use std::{
    collections::{BTreeSet, HashMap},
    hash::{DefaultHasher, Hash, Hasher},
    sync::Arc,
};

use super::{
    draft::{BoundClients, ClientDraft},
    environment::{ConfigDialect, Environment},
    insertion::{Assignments, KeyAssignment, PropertyInsertion, VariableInsertion},
};
use crate::{
    base::source::Source,
    input::client::{ClientLayer, Inference, LayerOrigin, LayerSetting, LayeredClient},
    input::document::{ClientKind, Host, Limit, Syntax},
};

const SETTINGS: Limit = Limit::new(1_000_000, "settings in all clients and profiles of one application");

type DraftId = (Host, ClientKind, Option<String>);

/// Builds the clients of an application. `container` supplies the environment variables, if it runs in one.
pub(crate) fn build_clients(
    environments: &[&Environment],
    bind: &dyn Fn(&Environment) -> BoundClients,
    container: Option<&LayeredClient>,
) -> Vec<LayeredClient> {
    let mut bound = bind_all(environments, bind);
    let common_gaps = environments.iter().map(|environment| environment.unresolved.len()).min();
    let is_specific = |environment: &Environment, bound: &BoundClients| {
        depends_on_profiles(environment, bound) || Some(environment.unresolved.len()) > common_gaps
    };
    // A mistake outside every profile is reported without a profile.
    bound.sort_by_key(|(environment, bound)| is_specific(environment, bound));
    let assignments = collect_assignments(&bound);
    let known: BTreeSet<String> =
        environments.iter().flat_map(|environment| profile_names(environment)).collect();
    let known: Arc<[String]> = known.into_iter().collect();
    let unmentioned: Arc<[String]> =
        environments.iter().filter_map(|one| one.unmentioned_profile.clone()).collect();
    let (mut clients, mut seen) = (Vec::<LayeredClient>::new(), HashMap::new());
    for (environment, bound) in bound {
        let profile = is_specific(environment, &bound).then(|| environment.profiles.join(","));
        let drafts: Vec<_> =
            bound.clients.into_iter().map(|draft| (fingerprint(&draft, environment), draft)).collect();
        // Rules about transactions compare the clients of one profile, changed or not.
        let needs_all = drafts.iter().any(|(fingerprint, _)| !seen.contains_key(fingerprint))
            && drafts.iter().any(|(_, draft)| draft.is_set_in_file("transactional.id"));
        for (fingerprint, draft) in drafts {
            let first = *seen.entry(fingerprint).or_insert(clients.len());
            if let Some(equal) = clients.get_mut(first).filter(|_| !needs_all) {
                let mut names = profile_names(environment);
                names.retain(|name| !equal.profiles.active.contains(name));
                equal.profiles.active.append(&mut names);
                continue;
            }
            let assignments = Arc::clone(&assignments[&draft_id(&draft)]);
            let mut client = match container {
                Some(container) => new_client_for_container(&draft, container),
                None => new_client_for_file(&draft, environment, assignments),
            };
            client.metadata.profile.clone_from(&profile);
            (client.profiles.active, client.profiles.known) =
                (profile_names(environment), Arc::clone(&known));
            client.profiles.unmentioned = Arc::clone(&unmentioned);
            let mut client = finish_client(client, draft, environment);
            // Anything that may override the container's variables may also override the properties that they
            // set.
            let top = container.and_then(|container| container.layers.last()?.open.as_ref());
            client.layers.extend(top.map(ClientLayer::open));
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
    bind: &dyn Fn(&Environment) -> BoundClients,
) -> Vec<(&'a Environment, BoundClients)> {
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

fn draft_id(draft: &ClientDraft) -> DraftId {
    (draft.framework, draft.role, draft.name.clone())
}

fn collect_assignments(bound: &[(&Environment, BoundClients)]) -> HashMap<DraftId, Arc<Assignments>> {
    let mut all: HashMap<DraftId, Assignments> = HashMap::new();
    for (environment, bound) in bound {
        let sources: Arc<[_]> = environment.levels.iter().map(|level| Arc::clone(&level.source)).collect();
        for draft in &bound.clients {
            let keys = all.entry(draft_id(draft)).or_default();
            for setting in &draft.settings {
                let Some((location, rank)) = setting.location().zip(setting.rank()) else {
                    continue;
                };
                let assignment = KeyAssignment {
                    raw_key: location.raw_key.clone(),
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

/// Returns the index of the property source under which a client is reported. This is the highest-priority
/// source that contributes to it, with profile-specific sources preferred.
fn owning_level(draft: &ClientDraft, environment: &Environment) -> usize {
    let is_specific = |rank: &usize| environment.levels[*rank].is_profile_specific;
    let provenances = || draft.settings.iter().filter_map(|setting| setting.provenance.as_ref());
    let direct = provenances().map(|provenance| provenance.rank).chain([draft.declared.1]);
    let referenced = provenances().flat_map(|provenance| &provenance.referenced).copied().filter(is_specific);
    direct.chain(referenced).max_by_key(|rank| (is_specific(rank), *rank)).unwrap_or_default()
}

fn depends_on_profiles(environment: &Environment, bound: &BoundClients) -> bool {
    bound.clients.iter().any(|draft| environment.levels[owning_level(draft, environment)].is_profile_specific)
}

/// Hashes a draft for deduplication. Drafts with the same hash produce the same findings.
fn fingerprint(draft: &ClientDraft, environment: &Environment) -> u64 {
    let mut hasher = DefaultHasher::new();
    (
        draft_id(draft),
        draft.replicas,
        draft.is_unused,
        draft.overridden_by,
        environment.unresolved.is_empty(),
    )
        .hash(&mut hasher);
    for setting in &draft.settings {
        let position = setting.location().map(|location| (location.source().name(), location.value_span));
        (&setting.key, setting.value.text(), position).hash(&mut hasher);
    }
    draft
        .problems
        .iter()
        .for_each(|found| (found.file.as_ref().map(Source::name), found.span).hash(&mut hasher));
    hasher.finish()
}

fn new_client_for_file(
    draft: &ClientDraft,
    environment: &Environment,
    assignments: Arc<Assignments>,
) -> LayeredClient {
    let level = &environment.levels[owning_level(draft, environment)];
    // Declared variables have no file to list a client under.
    let level = [level]
        .into_iter()
        .chain(&environment.levels)
        .find(|level| level.source.file.is_some())
        .unwrap_or(level);
    let target = Arc::clone(&level.source);
    let declared = &draft.declared.0;
    let file = target.file.as_ref().map_or(&declared.source, |file| file.document.source()).clone();
    let nests_keys = environment.dialect == ConfigDialect::SmallRye;
    let is_properties = target.file.as_ref().is_some_and(|file| file.document.syntax() == Syntax::Properties);
    let needs_brackets =
        draft.framework == Host::Camel && (is_properties || environment.dialect == ConfigDialect::Spring);
    LayeredClient {
        site: (declared.source.name() == file.name()).then_some(declared.span),
        insertion: Some(Arc::new(PropertyInsertion {
            target,
            is_profile_specific: level.is_profile_specific,
            map: draft.map.clone(),
            nests_keys,
            needs_brackets,
            assignments,
        })),
        ..LayeredClient::new(&file, Vec::new())
    }
}

fn new_client_for_container(draft: &ClientDraft, container: &LayeredClient) -> LayeredClient {
    let insertion = VariableInsertion { variables: container.insertion.clone(), map: draft.map.clone() };
    let mut client = LayeredClient {
        layers: container.open_reasons().map(ClientLayer::open).collect(),
        insertion: Some(Arc::new(insertion)),
        ..container.clone()
    };
    client.metadata.is_completed = false;
    client
}

fn finish_client(
    mut client: LayeredClient,
    mut draft: ClientDraft,
    environment: &Environment,
) -> LayeredClient {
    if environment.is_fragment {
        // The application's files rank between these defaults and the variables.
        draft.settings.retain(|setting| matches!(setting.origin, LayerOrigin::File(_)));
        client.layers.insert(0, ClientLayer::open("the application's own files may set other keys"));
        client.lacks_application_files = true;
    }
    let mut layers = build_layers(draft.settings, environment);
    if let Some(reason) = draft.open {
        // Above the framework's defaults, which come first.
        layers.insert(layers.len().min(1), ClientLayer::open(reason));
    }
    client.layers.extend(layers);
    client.layers.extend(draft.overridden_by.map(ClientLayer::open));
    client.channel = draft.channel;
    client.is_unused = draft.is_unused;
    client.replicas = client.replicas.or(draft.replicas);
    client.depends_on.extend(draft.depends_on);
    if draft.framework == Host::Application {
        (client.inference, client.insertion, client.metadata.is_completed) =
            (Some(Inference::CustomMap), None, true);
    }
    client.name = client.nested_name(draft.name);
    client.problems.extend(draft.problems);
    client.depends_on.extend(environment.sources().cloned());
    client.depends_on.dedup_by(|next, previous| next.name() == previous.name());
    (client.metadata.holder, client.metadata.reader) = (Some(draft.framework.name()), Some(draft.role));
    client
}

/// Builds one layer for each run of settings from the same source, and an open layer for each unresolved
/// import.
pub(crate) fn build_layers(settings: Vec<LayerSetting>, environment: &Environment) -> Vec<ClientLayer> {
    let mut layers: Vec<ClientLayer> = Vec::new();
    for setting in settings {
        if let Some(layer) = layers.last_mut().filter(|layer| layer.settings[0].rank() == setting.rank()) {
            layer.settings.push(setting);
        } else {
            // In YAML a repeated key is a syntax error.
            let syntax = setting.location().map(|location| location.entry().document().syntax());
            let reports_duplicates = syntax == Some(Syntax::Properties) && setting.rank().is_some();
            layers.push(ClientLayer { reports_duplicates, ..ClientLayer::new([setting]) });
        }
    }
    layers.extend(environment.unresolved.iter().map(|(_, gap)| ClientLayer::open(&gap.reason)));
    layers
}
