//! Decides which clients a Spring application has.

use std::collections::BTreeMap;

use super::{
    binder::Binder,
    bindings::{self, KAFKA, STREAM},
    boot::{self, PREFIX, TRANSACTION_PREFIX},
    keys,
    misplaced::home_of_stray,
    profiles, stream,
};
use crate::{
    input::client::Setting,
    input::config_source::{
        Bound, ClientDraft, Context, Definition, Environment, Framework, Versions, is_for_other_role, relaxed,
    },
    input::document::{Host, Reader},
};

/// Spring Boot with spring-kafka and Spring Cloud Stream.
pub(crate) struct Spring;

impl Framework for Spring {
    fn host(&self) -> Host {
        Host::Spring
    }

    fn environments(&self, context: &Context<'_>) -> Vec<Environment> {
        profiles::environments(context)
    }

    fn bind(&self, environment: &Environment, versions: &Versions) -> Bound {
        let binder = Binder::new(environment, versions);
        let mut clients = binder_clients(&binder);
        add_boot_clients(&binder, &mut clients);
        for (role, definition) in unbound(environment) {
            if clients.is_empty() {
                clients.push(boot::client(&binder, role, definition));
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
        clients.sort_by_key(|client| client.role);
        Bound { clients, problems: binder.failures.into_inner() }
    }
}

/// The result of `KafkaProperties.build…Properties()`, which source code may pass to its own factory.
pub(crate) fn kafka_properties(environment: &Environment, versions: &Versions, role: Reader) -> Vec<Setting> {
    boot::kafka_properties(&Binder::new(environment, versions), role, "String")
}

/// Adds the auto-configured client for each role that code uses and that no property is specific to.
pub(crate) fn add_injected(
    environment: &Environment,
    versions: &Versions,
    roles: &[Reader],
    clients: &mut Vec<ClientDraft>,
) {
    let Some(declared) = environment.under(PREFIX).first().copied() else { return };
    for role in roles {
        if clients.iter().all(|client| ![*role, Reader::Clients].contains(&client.role)) {
            clients.push(boot::client(&Binder::new(environment, versions), *role, declared));
        }
    }
}

fn binder_clients(binder: &Binder<'_>) -> Vec<ClientDraft> {
    let mut clients = Vec::new();
    for (name, bindings) in bindings::by_binder(binder.environment, binder.versions) {
        let nested = name.map(|name| bindings::binder_environment(binder.environment, &name));
        let nested = nested.as_ref().map(|environment| Binder::new(environment, binder.versions));
        let mut own: Vec<ClientDraft> = bindings
            .iter()
            .map(|binding| stream::client(nested.as_ref().unwrap_or(binder), binding))
            .collect();
        own.dedup_by(|next, previous| (next.role, &next.name) == (previous.role, &previous.name));
        binder
            .failures
            .borrow_mut()
            .extend(nested.into_iter().flat_map(|nested| nested.failures.into_inner()));
        clients.extend(own);
    }
    clients
}

/// Adds a client for each role that `spring.kafka` configures, unless bindings already use those properties.
fn add_boot_clients(binder: &Binder<'_>, clients: &mut Vec<ClientDraft>) {
    let environment = binder.environment;
    let streams_binder = environment.under(&format!("{KAFKA}.streams")).first().copied();
    let mut roles = BTreeMap::new();
    roles.extend(streams_binder.map(|first| (Reader::Streams, first)));
    for definition in environment.under(PREFIX) {
        roles.entry(boot::role_of(&relaxed(definition.property.name_after(PREFIX)))).or_insert(definition);
    }
    let shared = format!("{PREFIX}.properties");
    for definition in environment.under(&shared) {
        if boot::is_for_streams(binder, definition.property.name_after(&shared)) {
            roles.entry(Reader::Streams).or_insert(definition);
        }
    }
    for (role, declared) in roles {
        let is_covered = clients.iter().any(|client| client.role == role || role == Reader::Clients);
        let has_own_transactions =
            role == Reader::Producer && !environment.get(TRANSACTION_PREFIX).is_empty();
        if !is_covered || has_own_transactions {
            let mut client = boot::client(binder, role, declared);
            if role == Reader::Streams && streams_binder.is_some() {
                stream::add_streams_binder(binder, &mut client);
            }
            clients.push(client);
        }
    }
    // A shared key that no client so far reads, such as `acks` beside a consumer, is for the other role.
    for declared in environment.under(&shared) {
        let is_read_by = |role: &Reader| !is_for_other_role(declared.property.name_after(&shared), *role);
        if !clients.iter().any(|client| is_read_by(&client.role)) {
            let role = [Reader::Producer, Reader::Consumer].into_iter().find(is_read_by);
            clients.extend(role.map(|role| boot::client(binder, role, declared)));
        }
    }
}

/// Properties that Spring does not have, with the client that they seem to be for. Rules suggest the right name.
fn unbound(environment: &Environment) -> Vec<(Reader, Definition<'_>)> {
    let of_boot = environment.under(PREFIX).into_iter().filter_map(|definition| {
        let name = relaxed(definition.property.name_after(PREFIX));
        let role = boot::role_of(&name);
        let parts: Vec<&str> = name.split('.').collect();
        let is_bound = keys::named(&name).is_some()
            || parts.get(usize::from(role != Reader::Clients)) == Some(&"properties")
            || matches!(parts[..], ["listener", _]);
        (!is_bound).then_some((role, definition))
    });
    let of_stream = environment.under(STREAM).into_iter().filter_map(|definition| {
        let is_producer = home_of_stray(&definition.property.name)?.contains(".producer.");
        Some((if is_producer { Reader::Producer } else { Reader::Consumer }, definition))
    });
    of_boot.chain(of_stream).filter(|(_, definition)| !definition.property.text.trim().is_empty()).collect()
}
