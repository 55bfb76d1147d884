//! Adjusts the clients that a framework builds from properties to reflect the application's source code.

use std::collections::BTreeSet;

use super::{beans::FrameworkUsage, libraries::client_kind_of};
use crate::{
    base::{rule_id, version::Version},
    input::{
        client::{
            ClientLayer, Correction, LayerSetting, LayerValue, LayeredClient, Problem, Receiver,
            SettingLocation,
        },
        code::keys::is_delivery_key,
        document::{ClientKind, Host},
        frameworks::spring::{ACK_MODE, is_transaction_prefix},
    },
    kafka::{self, KeyId, Role},
};

const CUSTOM_FACTORY: &str = "the application defines its own factory";

/// Whether `client` is the consumer that Spring Boot provides to listeners.
pub(super) fn is_listener_consumer(client: &LayeredClient) -> bool {
    client.metadata.host == Some(Host::Spring)
        && client.metadata.reader == Some(ClientKind::Consumer)
        && client.name.is_none()
}

/// Whether to report Spring Boot's transaction prefix if code does not pass it to a custom factory.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PrefixCheck {
    Run,
    Skip,
}

/// Adjusts all clients to reflect the module's code. `annotated` lists the roles whose Micronaut annotations
/// have settings that the clients lack.
pub(super) fn adjust_clients(
    clients: &mut Vec<LayeredClient>,
    usage: &FrameworkUsage,
    in_code: &[LayeredClient],
    annotated: &[ClientKind],
    prefix_check: PrefixCheck,
) {
    usage.property_reads.mark_read_settings(clients);

    for client in clients.iter_mut().filter(|client| client.metadata.host == Some(Host::Application)) {
        client.is_unused = feeds_client_in_code(client, usage, in_code);
        add_keys_set_in_code(client, in_code);
    }

    for client in clients.iter_mut().filter(|client| client.metadata.host == Some(Host::Micronaut)) {
        let is_annotated = annotated.iter().any(|role| client.metadata.reader == Some(*role));
        if is_annotated {
            client.layers.push(ClientLayer::open("an annotation adds settings"));
        }
    }

    for client in clients.iter_mut().filter(|client| client.metadata.host == Some(Host::Quarkus)) {
        usage.quarkus.adjust(client);
        let may_get_an_id = usage.uses_quarkus_transactions
            && usage.quarkus.may_have_transactions(client)
            && client.metadata.reader == Some(ClientKind::Producer)
            && client.settings().all(|setting| setting.key != "transactional.id");
        if may_get_an_id {
            client.layers.push(ClientLayer::open("KafkaTransactions may make the channel transactional"));
        }
    }

    for client in clients.iter_mut().filter(|client| client.metadata.host == Some(Host::Camel)) {
        if usage.has_endpoint_options {
            client.layers.push(ClientLayer::open("an endpoint's URI has delivery options"));
        }
    }

    // The binder of Spring Cloud Stream reads `spring.kafka.*` regardless of the application's beans.
    let has_bindings = clients.iter().any(|client| client.name.is_some())
        || usage.wiring.declared.functions.iter().any(|function| function.is_streams);
    clients.retain_mut(|client| {
        client.metadata.host != Some(Host::Spring)
            || adjust_spring_client(client, usage, in_code, has_bindings, prefix_check)
    });

    if let Some(transaction) = &usage.default_transaction
        && !usage.wiring.replaced.contains(&Role::Producer)
    {
        for client in clients.iter_mut() {
            transaction.report(client);
        }
    }

    if !usage.wiring.replaced.contains(&Role::Consumer) {
        for client in clients.iter_mut().filter(|client| is_listener_consumer(client)) {
            usage.ack_parameters.report(client);
        }
        let listeners = &usage.listeners;
        let instances =
            |client| if is_listener_consumer(&client) { listeners.consumers(client) } else { vec![client] };
        *clients = std::mem::take(clients).into_iter().flat_map(instances).collect();
    }
}

/// Whether an application-defined block only supplies values to a client that the module's code constructs.
fn feeds_client_in_code(block: &LayeredClient, usage: &FrameworkUsage, in_code: &[LayeredClient]) -> bool {
    let clients =
        in_code.iter().filter(|client| !client.is_test && !client.is_unused && client.inference.is_none());
    let is_peer = |client: &LayeredClient| client.role.map(client_kind_of) == block.metadata.reader;
    let is_read = |setting: &LayerSetting| {
        setting.location().is_some_and(|at| usage.property_reads.contains(&at.raw_key))
    };

    let is_received = |setting: &LayerSetting| {
        let may_be_equal = |other: &LayerSetting| match (&setting.value, &other.value) {
            (LayerValue::Known(a), LayerValue::Known(b)) => a.eq_ignore_ascii_case(b),
            _ => true,
        };
        clients.clone().any(|client| {
            let is_open_for_key = is_peer(client) && client.may_override(&setting.key);
            is_open_for_key || client.settings().any(|other| other.key == setting.key && may_be_equal(other))
        })
    };

    // `retries` may be the application's own option.
    let mut delivery = block
        .settings()
        .filter(|setting| is_delivery_key(&setting.key) && setting.key != "retries")
        .peekable();
    if delivery.peek().is_none() {
        return clients.clone().any(is_peer) && block.settings().any(is_received);
    }
    delivery.all(|setting| is_read(setting) && is_received(setting))
}

/// Gives an application-defined settings block an unknown default for each delivery key that code sets on a
/// client of the same role. The code that uses the block may set those keys too.
fn add_keys_set_in_code(block: &mut LayeredClient, in_code: &[LayeredClient]) {
    let is_peer =
        |client: &&LayeredClient| !client.is_test && client.role.map(client_kind_of) == block.metadata.reader;
    let keys = in_code.iter().filter(is_peer).flat_map(LayeredClient::settings).map(|setting| &*setting.key);
    let keys: BTreeSet<&str> = keys.filter(|key| is_delivery_key(key)).collect();
    let unknown =
        |key| LayerSetting::from_framework(key, LayerValue::Unknown, "the application's code may set it");
    block.layers.insert(0, ClientLayer::new(keys.into_iter().map(unknown)));
}

/// Adjusts one Spring client to reflect the module's code. Returns whether anything is left to check.
fn adjust_spring_client(
    client: &mut LayeredClient,
    usage: &FrameworkUsage,
    in_code: &[LayeredClient],
    has_bindings: bool,
    prefix_check: PrefixCheck,
) -> bool {
    retain_settings(client, |setting| !is_unbound(setting) || !usage.reads_property(&setting.key));
    client.problems.retain(|problem| {
        problem.rule != rule_id::BINDING_SETTING_MISPLACED
            || !problem.keys.iter().any(|key| usage.property_reads.contains(key))
    });

    let is_role =
        |role: &Role| client.name.is_none() && client.metadata.reader == Some(client_kind_of(*role));
    let role = [Role::Producer, Role::Consumer].into_iter().find(is_role);
    client.code.serves_no_listener = role == Some(Role::Producer)
        && usage.wiring.declared.uses(ClientKind::Consumer) == Some(false)
        && !usage.wiring.replaced.contains(&Role::Consumer)
        && in_code.iter().all(|other| other.is_test || other.role != Some(Role::Consumer));
    client.code.is_used_to_send =
        role == Some(Role::Producer) && usage.wiring.declared.uses(ClientKind::Producer) == Some(true);

    usage.add_written_keys(client);
    if !client.is_unused {
        usage.hooks.apply(client);
    }
    let open_reason = usage.properties_open_reason(client.metadata.reader == Some(ClientKind::Streams));
    client.layers.extend(open_reason.map(|reason| ClientLayer::open(reason.describe())));

    let Some(role) = role else {
        let is_replaced =
            client.metadata.reader == Some(ClientKind::Clients) && !usage.wiring.replaced.is_empty();
        if is_replaced {
            client.layers.push(ClientLayer::open(CUSTOM_FACTORY));
        }
        return true;
    };
    if !usage.wiring.replaced.contains(&role) {
        adjust_boot_factory(client, role, usage);
        return true;
    }

    // The application's own factory replaces Spring Boot's.
    let custom: Vec<&LayeredClient> = in_code
        .iter()
        .filter(|custom| custom.role == Some(role) && !custom.is_test && custom.inference.is_none())
        .collect();
    let is_understood = !custom.is_empty() && custom.iter().all(|custom| !custom.is_open());
    let is_passed_on = custom.iter().any(|custom| custom.code.uses_application);

    // The properties apply wherever a deployment switches the factories off.
    let is_optional = custom.iter().all(|custom| usage.activation.can_switch(custom));

    if is_understood && !is_optional && !has_bindings && !client.is_test {
        // `KafkaProperties` builds a map of every property but the prefix, which code must pass to the factory.
        let misses_prefix = prefix_check == PrefixCheck::Run
            && !usage.updated.contains(&role)
            && custom
                .iter()
                .flat_map(|custom| custom.settings())
                .all(|setting| setting.key != "transactional.id");

        let problem = |setting: &LayerSetting| {
            if let Some(at) = setting.location()
                && misses_prefix
                && is_transaction_prefix(&at.raw_key)
            {
                return Some(not_passed_on(setting, at, role));
            }
            if usage.uses_kafka_properties {
                return None;
            }
            unused_setting_problem(setting, role, &custom, usage)
        };
        let lost: Vec<_> = client.settings().filter_map(problem).collect();
        client.problems.extend(lost);
    }

    // The clients in the code replace this one. Keep only the settings that concern Spring Boot's own
    // binding.
    if is_understood && (is_passed_on || !usage.uses_kafka_properties) {
        retain_settings(client, |setting| setting.key.starts_with("spring.kafka."));
    }
    client.application.id = None;
    client.layers.push(ClientLayer::open(CUSTOM_FACTORY));
    client.settings().next().is_some() || !client.problems.is_empty()
}

/// Records what code may change in the client of a factory that the application does not replace.
fn adjust_boot_factory(client: &mut LayeredClient, role: Role, usage: &FrameworkUsage) {
    let has_unread_listeners = role == Role::Consumer && usage.listeners.are_unread;
    if has_unread_listeners {
        client.layers.push(ClientLayer::open("a listener adds consumer properties"));
    }
    let is_updated = usage.updated.contains(&role);
    if is_updated {
        client.layers.push(ClientLayer::open("other code changes a factory"));
    }

    let is_adjusted = is_updated || has_unread_listeners;
    client.code.replaced_by =
        if is_adjusted { None } else { usage.wiring.library_factories.get(&role).cloned() };
    if usage.wiring.contested.contains(&role) {
        client.layers.push(ClientLayer::open("another factory may replace Spring Boot's"));
    }
}

/// Whether a setting is a `spring.kafka.*` property that Spring Boot does not pass to a client. The
/// listeners' `ack-mode` is excluded.
fn is_unbound(setting: &LayerSetting) -> bool {
    setting.key.starts_with("spring.kafka.") && setting.key != ACK_MODE
}

fn retain_settings(client: &mut LayeredClient, predicate: impl Fn(&LayerSetting) -> bool) {
    for layer in &mut client.layers {
        layer.settings.retain(&predicate);
    }
}

/// Returns a problem if a property has no effect because a custom factory replaces Spring Boot's. Returns
/// `None` if the client gets the same value anyway.
fn unused_setting_problem(
    setting: &LayerSetting,
    role: Role,
    custom: &[&LayeredClient],
    usage: &FrameworkUsage,
) -> Option<Problem> {
    let at = setting.location()?;
    let text = setting.value.text()?;
    let definition = KeyId::named(&setting.key)?.definition(role.client()?, Version::NEWEST)?;
    let is_default =
        kafka::Value::parse(definition.kind, &text).is_ok_and(|value| value == definition.default.value());

    // Code that sets another value of a delivery setting makes the property misleading.
    let canonical = |text: &str| if text == "all" { "-1".into() } else { text.trim().to_lowercase() };
    let differs = |other: &LayerSetting| {
        is_delivery_key(&other.key)
            && matches!((&setting.value, &other.value), (LayerValue::Known(a), LayerValue::Known(b)) if canonical(a) != canonical(b))
    };
    let mut in_code =
        custom.iter().flat_map(|client| client.settings()).filter(|other| other.key == setting.key);
    let is_set_in_code = in_code.clone().next().is_some();
    let is_lost = if is_set_in_code { in_code.all(differs) } else { !is_default };

    let is_for_role = at.raw_key.starts_with(&format!("spring.kafka.{}.", role.name()));
    (is_for_role && is_lost && !usage.reads_property(&at.raw_key)).then(|| not_passed_on(setting, at, role))
}

fn not_passed_on(setting: &LayerSetting, at: &SettingLocation, role: Role) -> Problem {
    // The finding belongs to Spring Boot's default, but the custom factory gets the setting.
    let correction = Correction::sets(&setting.key, setting.value.text().as_deref());
    let correction = correction.map(|correction| Correction { receiver: Receiver::Other, ..correction });

    Problem::new(rule_id::SETTING_NOT_PASSED_ON, &at.raw_key)
        .with_location(at.entry())
        .variant(if is_transaction_prefix(&at.raw_key) { "prefix" } else { "default" })
        .with_arg("client", role.name())
        .with_corrections(correction)
}
