//! Builds an application's clients from the drafts of all its environments, removing duplicates.

use std::{
    collections::{BTreeSet, HashMap},
    hash::{DefaultHasher, Hash, Hasher},
    sync::Arc,
};

use super::{
    draft::{BoundClients, ClientDraft},
    environment::{ConfigDialect, Environment, Level},
    insertion::{Assignments, KeyAssignment, PropertyInsertion, VariableInsertion},
};
use crate::{
    base::{
        sort::append_missing,
        source::{FileSpan, Source},
    },
    input::{
        client::{ClientLayer, Inference, LayerOrigin, LayerSetting, LayeredClient, OwnNames, UnreadSource},
        document::{ClientKind, Host, Limit, Syntax},
    },
    kafka::DeliveryUse,
};

const SETTINGS: Limit = Limit::new(1_000_000, "settings in all clients and profiles of one application");

/// The reason for the open layer of an application whose own files were not read.
const APPLICATION_FILES: &str = "the application's own files may set other keys";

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
    let known_profiles: BTreeSet<String> =
        environments.iter().flat_map(|environment| profile_names(environment)).collect();
    let known_profiles: Arc<[String]> = known_profiles.into_iter().collect();
    let unmentioned: Arc<[String]> =
        environments.iter().filter_map(|environment| environment.unmentioned_profile.clone()).collect();

    let mut clients = Vec::<LayeredClient>::new();
    let mut seen = HashMap::new();
    for (environment, bound) in bound {
        let profile = is_specific(environment, &bound).then(|| environment.profiles.join(","));
        // The profiles in a request replace those that a served file activates.
        let is_default_launch = environment.is_default_launch && environment.served_name.is_none();
        let drafts: Vec<_> =
            bound.clients.into_iter().map(|draft| (fingerprint(&draft, environment), draft)).collect();
        // Rules about transactions compare all clients of one profile, including those that the profile does not
        // change.
        let needs_all = drafts.iter().any(|(fingerprint, _)| !seen.contains_key(fingerprint))
            && drafts.iter().any(|(_, draft)| draft.is_set_in_file("transactional.id"));

        for (fingerprint, draft) in drafts {
            let first = *seen.entry(fingerprint).or_insert(clients.len());
            if !needs_all && let Some(equal) = clients.get_mut(first) {
                append_missing(&mut equal.application.profiles.active, profile_names(environment));
                equal.application.profiles.is_default_launch |= is_default_launch;
                continue;
            }

            let assignments = Arc::clone(&assignments[&draft_id(&draft)]);
            let mut client = match container {
                Some(container) => new_client_for_container(&draft, container),
                None => new_client_for_file(&draft, environment, assignments),
            };
            client.metadata.profile.clone_from(&profile);
            client.application.profiles.active = profile_names(environment);
            client.application.profiles.known = Arc::clone(&known_profiles);
            client.application.profiles.is_default_launch = is_default_launch;
            client.application.profiles.unmentioned = Arc::clone(&unmentioned);

            let mut client = finish_client(client, draft, environment);
            // Anything that may override the container's variables may also override the properties that they
            // set.
            let top = container.and_then(|container| container.layers.last()?.open.as_ref());
            client.layers.extend(top.cloned().map(ClientLayer::open));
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
    let mut by_environment = Vec::new();
    let mut size = 0;
    for &environment in environments {
        let mut bound = bind(environment);
        let imported = environment.if_imported.as_deref().map_or_default(bind);
        for draft in &mut bound.clients {
            let same = imported.clients.iter().filter(|other| draft_id(other) == draft_id(draft));
            draft.if_imported = same
                .flat_map(ClientDraft::delivery_settings)
                .filter(|other| {
                    draft.winning_setting(&other.key).and_then(|setting| setting.value.text())
                        != other.value.text()
                })
                .filter_map(|other| Some((other.key.clone(), other.value.text()?)))
                .collect();
            draft.problems.extend(environment.problems.iter().chain(&bound.problems).cloned());

            size += draft.settings.len() + draft.problems.len();
            if size > SETTINGS.max {
                environment.exceeded.get_or_init(|| (draft.declared.0.source.clone(), SETTINGS.exceeded()));
                return by_environment;
            }
        }
        by_environment.push((environment, bound));
    }
    by_environment
}

fn draft_id(draft: &ClientDraft) -> DraftId {
    (draft.framework, draft.role, draft.name.clone())
}

fn collect_assignments(bound: &[(&Environment, BoundClients)]) -> HashMap<DraftId, Arc<Assignments>> {
    let mut by_draft: HashMap<DraftId, Assignments> = HashMap::new();
    for (environment, bound) in bound {
        let sources: Arc<[_]> = environment.levels.iter().map(|level| Arc::clone(&level.source)).collect();
        for draft in &bound.clients {
            let keys = by_draft.entry(draft_id(draft)).or_default();
            for setting in &draft.settings {
                let Some(location) = setting.location() else { continue };
                let Some(rank) = setting.rank() else { continue };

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
    by_draft.into_iter().map(|(id, keys)| (id, Arc::new(keys))).collect()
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
        &draft.if_imported,
        environment.unresolved.is_empty(),
        environment.unresolved.iter().all(|(_, gap)| gap.is_outside),
    )
        .hash(&mut hasher);

    for setting in &draft.settings {
        let position = setting.location().map(|location| (location.source().name(), location.value_span));
        (&setting.key, setting.value.text(), position).hash(&mut hasher);
    }
    for caveat in &draft.caveats {
        (&caveat.reason, caveat.effect).hash(&mut hasher);
    }
    for problem in &draft.problems {
        (problem.file.as_ref().map(Source::name), problem.span).hash(&mut hasher);
    }
    hasher.finish()
}

fn is_shared(level: &Level) -> bool {
    level.served.as_ref().is_some_and(|scope| scope.is_shared)
}

/// Returns the property source to list a client under. This is `owner`, unless a config server serves `owner`.
///
/// In that case, a file of the client's module is preferred, because the module's build determines the release. The
/// next choice is a served file that belongs only to the client's service.
fn listing_level<'a>(owner: &'a Level, environment: &'a Environment) -> &'a Level {
    if owner.served.is_none() {
        return owner;
    }

    let others =
        environment.levels.iter().filter(|level| level.source.file.is_some() && !level.is_from_library);
    let preference = |level: &&Level| {
        (level.served.is_none(), !is_shared(level), level.is_profile_specific == owner.is_profile_specific)
    };
    others.chain([owner]).max_by_key(preference).unwrap_or(owner)
}

fn new_client_for_file(
    draft: &ClientDraft,
    environment: &Environment,
    assignments: Arc<Assignments>,
) -> LayeredClient {
    let level = &environment.levels[owning_level(draft, environment)];
    // Declared variables have no file to list a client under, and the file of a library serves many applications.
    let level = [level]
        .into_iter()
        .chain(&environment.levels)
        .find(|level| level.source.file.is_some() && !level.is_from_library)
        .unwrap_or(level);
    let home = listing_level(level, environment);

    // A key that is added to a shared file would reach other services.
    let can_insert =
        !is_shared(level) || (!is_shared(home) && home.is_profile_specific == level.is_profile_specific);
    let level = if is_shared(level) { home } else { level };
    let target = Arc::clone(&level.source);

    let declared = &draft.declared.0;
    let file = home.source.file.as_ref().map_or(&declared.source, |file| file.document.source()).clone();
    let nests_keys = environment.dialect == ConfigDialect::SmallRye;
    let is_properties = target.file.as_ref().is_some_and(|file| file.document.syntax() == Syntax::Properties);
    let needs_brackets =
        draft.framework == Host::Camel && (is_properties || environment.dialect == ConfigDialect::Spring);

    LayeredClient {
        site: (declared.source.name() == file.name()).then_some(declared.span),
        insertion: can_insert.then(|| {
            Arc::new(PropertyInsertion {
                target,
                is_profile_specific: level.is_profile_specific,
                map: draft.map.clone(),
                nests_keys,
                needs_brackets,
                assignments,
            }) as _
        }),
        ..LayeredClient::new(&file, Vec::new())
    }
}

fn new_client_for_container(draft: &ClientDraft, container: &LayeredClient) -> LayeredClient {
    let insertion = VariableInsertion { variables: container.insertion.clone(), map: draft.map.clone() };
    let mut client = LayeredClient {
        layers: container.open_layers().collect(),
        insertion: Some(Arc::new(insertion)),
        ..container.clone()
    };
    client.metadata.is_completed = false;
    client
}

/// Adds an open layer for the application's own files, which were not read. It goes above the framework's defaults.
///
/// Those files may also define placeholders that delivery settings use. If so, returns a second open layer for these
/// settings, which the caller must put on top.
fn open_lower_layers(
    client: &mut LayeredClient,
    draft: &mut ClientDraft,
    environment: &Environment,
) -> Option<ClientLayer> {
    let is_default = |setting: &mut LayerSetting| !matches!(setting.origin, LayerOrigin::File(_));
    let mut defaults: Vec<_> = draft.settings.extract_if(.., is_default).collect();
    client.application.lacks_own_files = true;
    defaults.retain(|setting| !draft.is_set_in_file(&setting.key));
    if environment.has_only_variables() {
        // Variables are a small part of an application, so only the defaults that the written answers need are kept.
        defaults.retain(|setting| DeliveryUse::Code.includes(&setting.key));
    }

    let open = ClientLayer::open(UnreadSource {
        is_application_files: true,
        ..UnreadSource::outside(APPLICATION_FILES)
    });
    client.layers.splice(..0, [ClientLayer::new(defaults), open.clone()]);
    if environment.has_only_variables() {
        return None;
    }

    // The missing files are unlikely to define an environment variable.
    let assumed = draft.delivery_settings().filter(|setting| {
        setting
            .provenance
            .iter()
            .flat_map(|provenance| &provenance.unset_names)
            .any(|name| name.contains(char::is_lowercase))
    });
    let keys: Vec<_> = assumed.map(|setting| setting.key.clone()).collect();
    (!keys.is_empty()).then_some(ClientLayer { open_keys: Some(keys), ..open })
}

fn finish_client(
    mut client: LayeredClient,
    mut draft: ClientDraft,
    environment: &Environment,
) -> LayeredClient {
    let placeholders =
        if environment.is_fragment { open_lower_layers(&mut client, &mut draft, environment) } else { None };
    let mut layers = build_layers(draft.settings, environment);
    if let Some(reason) = draft.open {
        // Insert the open layer above the framework's defaults, which are the first layer.
        layers.insert(layers.len().min(1), ClientLayer::open(reason));
    }
    client.layers.extend(layers);
    client.layers.extend(draft.overridden_by.map(ClientLayer::open));
    client.application.lacks_only_module =
        environment.is_fragment && !environment.has_only_variables() && client.open_reasons().count() == 1;
    client.layers.extend(placeholders);

    client.application.if_imported = draft.if_imported;
    client.application.profiles.served_files.extend(environment.levels.iter().filter_map(|level| {
        let profile = level.served.as_ref()?.profile.clone()?;
        Some((level.source.file.as_ref()?.document.source().name().to_owned(), profile))
    }));
    let shared = environment.levels.iter().filter(|level| is_shared(level));
    client.application.shared_files =
        shared.filter_map(|level| Some(level.source.file.as_ref()?.document.source().clone())).collect();
    client.application.served_name.clone_from(&environment.served_name);

    client.application.channel = draft.channel;
    client.application.is_binding = draft.is_binding;
    client.caveats = draft.caveats;
    client.commits.offset_links = draft.offset_links;
    client.commits.by_framework = draft.framework_commits;
    client.is_unused = draft.is_unused;
    client.deployment.replicas = client.deployment.replicas.or(draft.replicas);
    client.depends_on.extend(draft.depends_on);

    if draft.framework == Host::Application {
        client.inference = Some(Inference::CustomMap);
        client.metadata.is_completed = true;
        client.insertion = Some(Arc::new(OwnNames::of(client.settings(), draft.map.join(".") + ".")));
    }

    client.name = client.nested_name(draft.name);
    client.problems.extend(draft.problems);
    client.depends_on.extend(environment.sources().cloned());
    client.depends_on.dedup_by(|next, previous| next.name() == previous.name());
    client.metadata.host = Some(draft.framework);
    client.metadata.reader = Some(draft.role);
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
    layers.extend(environment.unresolved.iter().map(|(source, gap)| ClientLayer {
        opened_at: gap.span.map(|span| FileSpan { source: source.clone(), span }),
        ..ClientLayer::open(UnreadSource {
            cause: gap.cause().map(str::to_owned),
            ..UnreadSource::outside_if(gap.is_outside, &gap.reason)
        })
    }));
    layers
}
