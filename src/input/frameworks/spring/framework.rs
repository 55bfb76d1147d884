//! Decides which clients a Spring application has.

use std::collections::BTreeMap;
#[cfg(feature = "tree-sitter")]
use std::sync::Arc;

use super::{
    binding_levels::{check_default_block, check_levels},
    bindings::{self, KAFKA, STREAM},
    boot_properties::{self, PREFIX, TRANSACTION_PREFIX},
    declared::RequestedClients,
    keys,
    misplaced::correct_misplaced_property,
    profiles,
    property_binder::Binder,
    reactive,
    stray_keys::check_stray_keys,
    stream, streams_binder,
};
#[cfg(feature = "tree-sitter")]
use crate::input::frameworks::config_source::{ConfigFile, Level};
use crate::{
    base::rule_id,
    input::{
        client::{
            Caveat, FrameworkCommits, LayerSetting, MANUAL_ACK_MODES, OffsetLink, OffsetRoute, OtherReader,
        },
        document::{ClientKind, Host},
        frameworks::config_source::{
            AppFramework, BoundClients, ClientDraft, Environment, LaunchContext, PropertyDefinition,
            Versions, audit, is_for_other_role, relaxed_name,
        },
    },
};

/// Spring Boot with spring-kafka and Spring Cloud Stream.
pub(crate) struct Spring;

impl AppFramework for Spring {
    fn host(&self) -> Host {
        Host::Spring
    }

    fn environments(&self, context: &LaunchContext<'_>) -> Vec<Environment> {
        profiles::environments(context)
    }

    fn bind(&self, environment: &Environment, versions: &Versions) -> BoundClients {
        Self::bind_with_code(environment, versions, &RequestedClients::default())
    }
}

impl Spring {
    /// Binds the clients that the properties configure and those that the application's `code` asks for.
    pub(crate) fn bind_with_code(
        environment: &Environment,
        versions: &Versions,
        code: &RequestedClients,
    ) -> BoundClients {
        let mut code = code.under(environment);
        if versions.has_cloud_bus && environment.text("spring.cloud.bus.enabled").as_deref() != Some("false")
        {
            let bindings = [
                (ClientKind::Producer, "springCloudBusOutput"),
                (ClientKind::Consumer, "springCloudBusInput"),
            ];
            code.to_mut().bindings.extend(bindings.map(|(role, name)| (role, name.into())));
        }

        let binder = Binder::new(environment, versions);
        let code = &*code;
        let mut clients = binder_clients(&binder, code);
        add_boot_clients(&binder, code, &mut clients);
        clients.extend(stream::streams_dead_letter_client(environment));

        // Unbound properties go to the clients under their full names, so that rules can suggest the correct ones.
        for (role, definition) in unbound_properties(environment) {
            if clients.is_empty() {
                clients.push(boot_properties::client(&binder, role, definition));
            }
            let has_role = clients.iter().any(|client| client.role == role);
            let owners = clients.iter_mut().filter(|client| !has_role || client.role == role);
            // A shared property may be meant for any kind of client.
            let mut roles = Vec::new();
            for client in owners {
                if !roles.contains(&client.role) {
                    roles.push(client.role);
                    client.settings.push(environment.setting(definition, &definition.property.name));
                }
            }
        }

        for client in clients.iter_mut().filter(|client| client.name.is_none()) {
            client.is_unused |= uses_boot_client(environment, code, client.role) == Some(false);
        }
        mark_timeout_for_streams(&mut clients);
        let unlisted = unlisted_properties(environment, versions);
        for client in &mut clients {
            client.caveats.extend(unlisted.iter().cloned());
        }
        clients.sort_by_key(|client| client.role);

        let problems = [binder.failures.into_inner(), check_default_block(environment)].concat();
        let mut bound = BoundClients { clients, problems };
        if !bound.clients.is_empty() {
            bound.problems.extend(check_stray_keys(environment, &bound));
        }
        bound
    }
}

/// The result of `KafkaProperties.build…Properties()`, which source code may pass to its own factory.
pub(crate) fn kafka_properties(
    environment: &Environment,
    versions: &Versions,
    role: ClientKind,
) -> Vec<LayerSetting> {
    boot_properties::kafka_properties(&Binder::new(environment, versions), role, "String")
}

/// Returns the result of [`kafka_properties`] for an application that has only one file.
#[cfg(feature = "tree-sitter")]
pub(crate) fn kafka_properties_in(file: &Arc<ConfigFile>, role: ClientKind) -> Vec<LayerSetting> {
    let levels =
        super::sources::from_file(file).into_iter().map(|source| Level::new(Arc::new(source), false));
    let environment = Environment { levels: levels.collect(), ..Environment::default() };
    kafka_properties(&environment, &Versions::default(), role)
}

/// Whether the application creates Spring Boot's client for `role`, if that is known.
fn uses_boot_client(environment: &Environment, code: &RequestedClients, role: ClientKind) -> Option<bool> {
    let has = |prefix: &str| !environment.definitions_under(prefix).is_empty();
    match role {
        ClientKind::Clients => {
            let is_unused = |role| uses_boot_client(environment, code, role) == Some(false);
            (is_unused(ClientKind::Producer) && is_unused(ClientKind::Consumer)).then_some(false)
        }
        // A listener container starts transactions and forwards to retry topics without any code that sends.
        ClientKind::Producer
            if code.lends_producer_to_listeners
                && (has("spring.kafka.retry") || !environment.get(TRANSACTION_PREFIX).is_empty()) =>
        {
            Some(true)
        }
        ClientKind::Streams
            if has(&format!("{KAFKA}.streams")) || has_streams_function(environment, code) =>
        {
            Some(true)
        }
        _ => code.uses(role),
    }
}

fn has_streams_function(environment: &Environment, code: &RequestedClients) -> bool {
    code.bound_functions(environment).iter().flatten().any(|function| function.is_streams)
}

fn binder_clients(binder: &Binder<'_>, code: &RequestedClients) -> Vec<ClientDraft> {
    let mut clients = Vec::new();
    for (name, bindings) in bindings::group_by_binder(binder.environment, binder.versions, code) {
        let prefix: Vec<_> = name.iter().map(|name| format!("{}.{name}", bindings::BINDERS)).collect();
        let caveats = audit::CLOUD_STREAM.for_properties("named-binder", &prefix, binder.environment);
        let link = OffsetLink { route: OffsetRoute::Binder(name.clone()), is_certain: true };

        // A named binder has an environment of its own.
        let nested = name.map(|name| bindings::binder_environment(binder.environment, &name));
        let nested = nested.as_ref().map(|environment| Binder::new(environment, binder.versions));
        let scoped = nested.as_ref().unwrap_or(binder);

        let mut binding_clients: Vec<ClientDraft> = bindings
            .iter()
            .map(|binding| {
                let mut client = stream::client(scoped, binding);
                if binding.role == ClientKind::Consumer {
                    reactive::record_acknowledgement(scoped, binding, code, &mut client);
                    let mode = binding.option(scoped.environment, "ack-mode").and_then(|(_, mode)| mode);
                    if mode.is_some_and(|mode| MANUAL_ACK_MODES.contains(&&*mode)) {
                        client.framework_commits = Some(FrameworkCommits::OnAcknowledgement);
                    }
                }
                if binding.option(scoped.environment, "transaction-manager").is_none() {
                    client.offset_links.push(link.clone());
                }
                client.problems.extend(check_levels(binder, binding));
                client
            })
            .chain(bindings.iter().filter_map(|binding| stream::dead_letter_client(scoped, binding)))
            .collect();

        // Merge the bindings that share a client, as all outputs do if transactions are enabled.
        binding_clients.sort_by_key(|client| client.role);
        binding_clients.dedup_by(|next, previous| {
            if (next.role, &next.name) != (previous.role, &previous.name) {
                return false;
            }
            previous.is_unused &= next.is_unused;
            previous.caveats.append(&mut next.caveats);
            next.problems.retain(|problem| problem.rule == rule_id::BINDING_SETTING_MISPLACED);
            previous.problems.append(&mut next.problems);
            true
        });

        for client in &mut binding_clients {
            client.caveats.extend(caveats.iter().cloned());
        }
        if let Some(nested) = nested {
            binder.failures.borrow_mut().extend(nested.failures.into_inner());
        }
        clients.extend(binding_clients);
    }
    clients
}

/// Adds a client for each role that code uses, and for each that `spring.kafka` configures and no binding has.
fn add_boot_clients(binder: &Binder<'_>, code: &RequestedClients, clients: &mut Vec<ClientDraft>) {
    let environment = binder.environment;
    let streams_binder = environment.definitions_under(&format!("{KAFKA}.streams")).first().copied();

    // Collect the roles that properties configure.
    let mut roles = BTreeMap::new();
    roles.extend(streams_binder.map(|first| (ClientKind::Streams, first)));
    for definition in environment.definitions_under(PREFIX) {
        roles
            .entry(boot_properties::role_of(&relaxed_name(definition.property.name_after(PREFIX))))
            .or_insert(definition);
    }
    let shared = format!("{PREFIX}.properties");
    for definition in environment.definitions_under(&shared) {
        if boot_properties::is_for_streams(binder, definition.property.name_after(&shared)) {
            roles.entry(ClientKind::Streams).or_insert(definition);
        }
    }

    // Add the roles that code uses.
    let uses = |role| uses_boot_client(environment, code, role);
    let candidates = [ClientKind::Producer, ClientKind::Consumer, ClientKind::Streams];
    // Shared properties alone stand for a producer and a consumer, until code shows that one is unused.
    let splits_shared = clients.is_empty()
        && roles.keys().eq([&ClientKind::Clients])
        && candidates.iter().any(|role| uses(*role).is_some());
    for role in candidates {
        if uses(role).unwrap_or(splits_shared && role != ClientKind::Streams)
            && let Some(declared) = bindings::anchor(environment, PREFIX)
        {
            roles.entry(role).or_insert(declared);
        }
    }

    for (role, declared) in roles {
        let is_covered = clients.iter().any(|client| {
            // Dead letters do not explain the producer settings of code that is not in view.
            let is_incidental =
                client.name.as_ref().is_some_and(|name| name.starts_with(stream::DEAD_LETTERS));
            let covers_role = client.role == role && (!is_incidental || uses(role).is_some());
            covers_role || role == ClientKind::Clients
        });
        let has_own_transactions =
            role == ClientKind::Producer && !environment.get(TRANSACTION_PREFIX).is_empty();
        if !is_covered || has_own_transactions || uses(role) == Some(true) {
            let mut client = boot_properties::client(binder, role, declared);
            if role == ClientKind::Streams
                && (streams_binder.is_some() || has_streams_function(environment, code))
            {
                streams_binder::add_streams_binder(binder, &mut client);
                clients.extend(streams_binder::function_clients(binder, code, &mut client));
            }
            clients.push(client);
        }
    }

    // A shared key that no client so far reads, such as `acks` when there is only a consumer, implies a
    // client of the other role.
    for declared in environment.definitions_under(&shared) {
        let is_read_by = |role: &ClientKind| !is_for_other_role(declared.property.name_after(&shared), *role);
        if !clients.iter().any(|client| is_read_by(&client.role)) {
            let role = [ClientKind::Producer, ClientKind::Consumer].into_iter().find(is_read_by);
            clients.extend(role.map(|role| boot_properties::client(binder, role, declared)));
        }
    }
}

/// Returns the properties that Spring does not bind, each with the kind of client that it seems intended for.
/// Rules suggest the correct name.
fn unbound_properties(environment: &Environment) -> Vec<(ClientKind, PropertyDefinition<'_>)> {
    let boot_properties = environment.definitions_under(PREFIX).into_iter().filter_map(|definition| {
        let name = relaxed_name(definition.property.name_after(PREFIX));
        let role = boot_properties::role_of(&name);
        let parts: Vec<&str> = name.split('.').collect();
        let is_bound = keys::lookup(&name).is_some()
            || parts.get(usize::from(role != ClientKind::Clients)) == Some(&"properties")
            || matches!(parts[..], ["listener", _] | ["listener" | "template", "admin", "properties", ..]);
        (!is_bound).then_some((role, definition))
    });

    let stream_properties = environment.definitions_under(STREAM).into_iter().filter_map(|definition| {
        let is_producer = correct_misplaced_property(&definition.property.name)?.contains(".producer.");
        Some((if is_producer { ClientKind::Producer } else { ClientKind::Consumer }, definition))
    });

    boot_properties
        .chain(stream_properties)
        .filter(|(_, definition)| !definition.property.text.trim().is_empty())
        .collect()
}

/// Returns the caveats of the Kafka properties that the audits lack. The entries of maps are keys of clients.
fn unlisted_properties(environment: &Environment, versions: &Versions) -> Vec<Caveat> {
    let names = |prefix: String, skipped: usize| {
        environment.definitions_under(&prefix).into_iter().filter_map(move |definition| {
            let name = definition.property.name_after(&prefix).splitn(skipped + 1, '.').last()?;
            let is_entry =
                ["roperties.", "configuration.", "jaas.", "topic."].iter().any(|map| name.contains(map));
            (!is_entry).then(|| (name.to_owned(), definition.property.file_span()))
        })
    };

    let of_binder = names(format!("{KAFKA}.binder"), 0)
        .chain(names(format!("{KAFKA}.bindings"), 2))
        .chain(names(format!("{KAFKA}.default"), 1));
    [
        audit::SPRING.for_unlisted(names(PREFIX.into(), 0), versions),
        audit::CLOUD_STREAM.for_unlisted(of_binder, versions),
    ]
    .concat()
}

/// Marks a producer's transaction timeout if a Streams application gets the same line, as under the Streams binder.
fn mark_timeout_for_streams(clients: &mut [ClientDraft]) {
    let line = |setting: &LayerSetting| {
        if !setting.key.ends_with("transaction.timeout.ms") {
            return None;
        }
        let at = setting.location()?;
        Some((at.source().name().to_owned(), at.value_span))
    };
    let streams = clients.iter().filter(|client| client.role == ClientKind::Streams);
    let lines: Vec<_> = streams.flat_map(|client| &client.settings).filter_map(line).collect();

    let producers = clients.iter_mut().filter(|client| client.role == ClientKind::Producer);
    for setting in producers.flat_map(|client| &mut client.settings) {
        if line(setting).is_some_and(|producer_line| lines.contains(&producer_line)) {
            setting.other_reader = Some(OtherReader::Client);
        }
    }
}
