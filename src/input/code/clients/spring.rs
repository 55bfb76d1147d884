//! Corrects the clients of an application for what its source code does.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use super::{
    accounting::UNRESOLVED,
    assembler::{ModuleClients, module_clients, module_root},
    beans::FrameworkUsage,
    libraries::reader_of,
    plugins::note_misnamed_classes,
};
use crate::{
    base::sort::sorted_unique,
    base::source::{file_name, plain},
    base::version::Version,
    input::application::Applications,
    input::assembly::{Assembler, Assembly, Files},
    input::client::{Client, Layer, Problem, Setting, Value},
    input::code::{keys::is_delivery_key, languages::front_end},
    input::config_source::is_application_file,
    input::document::{Gap, Host, Reader},
    kafka::{self, KeyId, Role},
};

const OWN_FACTORY: &str = "the application defines its own factory";

/// Assembles applications, and then takes their code into account.
pub(crate) struct ApplicationsWithCode;

impl Assembler for ApplicationsWithCode {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        if front_end(file_name(path)).is_none_or(|language| !language.dialect.is_jvm) {
            return Applications.roots(path, files);
        }
        let module = path.parent().and_then(|directory| module_root(directory, files));
        module
            .map(|module| files.cached(&module, || ApplicationRoots::of(&module, files)).0.clone())
            .unwrap_or_default()
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        let Some(module) = module_root(root, files) else { return Applications.assemble(root, files) };
        let code = module_clients(&module, files);
        let usage = &code.usage;
        let is_built = |role: &Role| {
            usage.replaced.contains(role)
                || code
                    .assembly
                    .clients
                    .iter()
                    .any(|own| own.role == Some(*role) && !own.is_test && !own.is_unattached())
        };
        let injected: Vec<Reader> =
            usage.injected.iter().filter(|role| !is_built(role)).copied().map(reader_of).collect();
        let mut assembly = Applications::assemble_with(root, files, &usage.micronaut.clients, &injected);
        if !usage.replaced.contains(&Role::Consumer)
            && !assembly.clients.iter().any(is_consumed)
            && !root.ends_with("test/resources")
        {
            let unchecked = usage.listeners.settings().filter_map(Setting::location).map(|at| {
                let reason =
                    "the listener's properties are not checked, because no file configures a consumer";
                (
                    at.source().clone(),
                    Gap::new(UNRESOLVED, "clients configured at run time", reason).at(at.value_span),
                )
            });
            assembly.gaps.extend(unchecked);
        }
        correct_all(&mut assembly.clients, &code, &usage.micronaut.unread);
        note_misnamed_classes(&mut assembly.clients, &module, files);
        assembly
    }
}

/// Whether it is the consumer that Spring Boot gives to listeners.
fn is_consumed(client: &Client) -> bool {
    Host::Spring.holds(&client.place)
        && client.place.reader == Some(Reader::Consumer)
        && client.name.is_none()
}

/// The applications of a module, whose clients may get settings from its annotations.
struct ApplicationRoots(Vec<PathBuf>);

impl ApplicationRoots {
    fn of(module: &Path, files: &Files) -> Self {
        let listings =
            ["", "main/resources", "main/resources/config"].map(|name| files.list(&plain(module.join(name))));
        let named = listings
            .iter()
            .flat_map(|entries| entries.iter())
            .filter(|entry| is_application_file(entry.name()));
        Self(sorted_unique(named.flat_map(|entry| Applications.roots(&entry.path, files))))
    }
}

/// The clients of the application in `resources`. `None` if its code replaces a factory.
pub(crate) fn corrected_for_code(
    mut clients: Vec<Client>,
    resources: &Path,
    files: &Files,
) -> Option<Vec<Client>> {
    let Some(module) = module_root(resources, files).filter(|_| !clients.is_empty()) else {
        return Some(clients);
    };
    let code = module_clients(&module, files);
    correct_all(&mut clients, &code, &code.usage.micronaut.with_settings);
    note_misnamed_classes(&mut clients, &module, files);
    code.usage.replaced.is_empty().then_some(clients)
}

/// `annotated` are the roles whose Micronaut annotations have settings that the clients lack.
fn correct_all(clients: &mut Vec<Client>, code: &ModuleClients, annotated: &[Reader]) {
    code.usage.own_properties.mark(clients);
    for client in clients.iter_mut().filter(|client| Host::Application.holds(&client.place)) {
        add_keys_set_in_code(client, &code.assembly.clients);
    }
    for client in clients.iter_mut().filter(|client| Host::Micronaut.holds(&client.place)) {
        let is_annotated = annotated.iter().any(|role| client.place.reader == Some(*role));
        client.layers.extend(is_annotated.then(|| Layer::open("an annotation adds settings")));
    }
    for client in clients.iter_mut().filter(|client| Host::Quarkus.holds(&client.place)) {
        let may_get_an_id = code.usage.uses_quarkus_transactions
            && client.place.reader == Some(Reader::Producer)
            && client.settings().all(|setting| setting.key != "transactional.id");
        if may_get_an_id {
            client.layers.push(Layer::open("KafkaTransactions may make the channel transactional"));
        }
    }
    for client in clients.iter_mut().filter(|client| Host::Camel.holds(&client.place)) {
        let is_overridden = code.usage.has_endpoint_options;
        client.layers.extend(is_overridden.then(|| Layer::open("an endpoint's URI has delivery options")));
    }
    // The binder of Spring Cloud Stream reads `spring.kafka.*` whatever beans there are.
    let has_bindings = clients.iter().any(|client| client.name.is_some());
    clients.retain_mut(|client| !Host::Spring.holds(&client.place) || correct(client, code, has_bindings));
    if !code.usage.replaced.contains(&Role::Consumer) {
        let listeners = &code.usage.listeners;
        let instances =
            |client| if is_consumed(&client) { listeners.consumers(client) } else { vec![client] };
        *clients = std::mem::take(clients).into_iter().flat_map(instances).collect();
    }
}

/// The code that passes on an application's own block may add the delivery settings that it gives any client.
fn add_keys_set_in_code(block: &mut Client, in_code: &[Client]) {
    let is_peer = |client: &&Client| !client.is_test && client.role.map(reader_of) == block.place.reader;
    let keys = in_code.iter().filter(is_peer).flat_map(Client::settings).map(|setting| &*setting.key);
    let keys: BTreeSet<&str> = keys.filter(|key| is_delivery_key(key)).collect();
    let unknown = |key| Setting::framework(key, Value::Unknown, "the application's code may set it");
    block.layers.insert(0, Layer::new(keys.into_iter().map(unknown)));
}

/// Corrects one client, and returns whether anything is left to check.
fn correct(client: &mut Client, code: &ModuleClients, has_bindings: bool) -> bool {
    let usage = &code.usage;
    retain_settings(client, |setting| !is_unbound(setting) || !usage.reads(&setting.key));
    let is_role = |role: &Role| client.name.is_none() && client.place.reader == Some(reader_of(*role));
    let role = [Role::Producer, Role::Consumer].into_iter().find(is_role);
    usage.add_plugin_keys(client);
    let doubt = usage.properties_doubt(client.place.reader == Some(Reader::Streams));
    client.layers.extend(doubt.map(|reason| Layer::open(reason.describe())));
    let Some(role) = role else {
        let is_replaced = client.place.reader == Some(Reader::Clients) && !usage.replaced.is_empty();
        client.layers.extend(is_replaced.then(|| Layer::open(OWN_FACTORY)));
        return true;
    };
    if !usage.replaced.contains(&role) {
        if role == Role::Consumer && usage.listeners.are_unread {
            client.layers.push(Layer::open("a listener adds consumer properties"));
        }
        client.layers.extend(
            usage.customized.contains(&role).then(|| Layer::open("a customizer changes the factory")),
        );
        return true;
    }
    let own: Vec<&Client> = code
        .assembly
        .clients
        .iter()
        .filter(|own| own.role == Some(role) && !own.is_test && own.inference.is_none())
        .collect();
    let is_understood = !own.is_empty() && own.iter().all(|own| !own.is_open());
    let is_passed_on = own.iter().any(|own| own.uses_application);
    if is_understood && !usage.uses_kafka_properties && !has_bindings && !client.is_test {
        let lost: Vec<_> =
            client.settings().filter_map(|setting| not_passed_on(setting, role, &own, usage)).collect();
        client.problems.extend(lost);
    }
    // The clients in the code stand for this one. What concerns Spring Boot's own binding stays.
    if is_understood && (is_passed_on || !usage.uses_kafka_properties) {
        retain_settings(client, |setting| setting.key.starts_with("spring.kafka."));
    }
    client.application = None;
    client.layers.push(Layer::open(OWN_FACTORY));
    client.settings().next().is_some() || !client.problems.is_empty()
}

/// Whether Spring Boot passes the property to no client, and it does not configure the listeners.
fn is_unbound(setting: &Setting) -> bool {
    setting.key.starts_with("spring.kafka.") && setting.key != "spring.kafka.listener.ack-mode"
}

fn retain_settings(client: &mut Client, keeps: impl Fn(&Setting) -> bool) {
    client.layers.iter_mut().for_each(|layer| layer.settings.retain(&keeps));
}

/// Reports a setting that only Spring Boot's factory would read, unless the client has that value anyway.
fn not_passed_on(setting: &Setting, role: Role, own: &[&Client], usage: &FrameworkUsage) -> Option<Problem> {
    let (at, text) = (setting.location()?, setting.value.text()?);
    let definition = KeyId::named(&setting.key)?.definition(role.client()?, Version::NEWEST)?;
    let is_default =
        kafka::Value::parse(definition.kind, &text).is_ok_and(|value| value == definition.default.value());
    // Code that sets another value of a delivery setting makes the property misleading.
    let canonical = |text: &str| if text == "all" { "-1".into() } else { text.trim().to_lowercase() };
    let differs = |other: &Setting| {
        is_delivery_key(&other.key)
            && matches!((&setting.value, &other.value), (Value::Known(a), Value::Known(b)) if canonical(a) != canonical(b))
    };
    let mut in_code =
        own.iter().flat_map(|client| client.settings()).filter(|other| other.key == setting.key);
    let is_set_in_code = in_code.clone().next().is_some();
    let is_lost = if is_set_in_code { in_code.all(differs) } else { !is_default };
    let is_for_role = at.written.starts_with(&format!("spring.kafka.{}.", role.name()));
    (is_for_role && is_lost && !usage.reads(&at.written)).then(|| {
        Problem::new("setting-not-passed-on", &at.written).at(at.entry()).with("client", role.name())
    })
}
