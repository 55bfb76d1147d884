//! What Spring's listeners and their containers add to the consumers of a factory.

use super::{
    annotations::{count, elements, files_with, setting, text, uses_micronaut},
    scan::Scanned,
};
use crate::{
    input::client::{Client, Layer, Setting, Value},
    input::code::{
        ir::{Annotation, Expr, Function, Kind, Name, simple_name},
        jvm::SPRING,
        module::Module,
        site::{CodeClient, HOLE, is_known},
        source_file::SourceFile,
    },
    kafka::Role,
};

const LISTENER: &str = "KafkaListener";
const CREATE_CONSUMER: &str = "createConsumer";

#[derive(Default)]
pub(super) struct Listeners {
    /// The listeners that have `properties`, by name.
    overrides: Vec<(String, Vec<Setting>)>,
    /// Whether anything uses a factory's settings as they are.
    has_plain_user: bool,
    has_one_factory: bool,
    /// The most arguments with which code calls `createConsumer` on a factory from elsewhere.
    direct_call: Option<usize>,
    manual_modes: Vec<ManualMode>,
    /// Whether listeners or containers have properties that are not known, or not known to reach one factory.
    pub(super) are_unread: bool,
}

/// A call that makes a container factory use manual acknowledgement.
struct ManualMode {
    setting: Setting,
    /// The name of its function and the names in that.
    names: Vec<Name>,
}

impl Listeners {
    /// `is_replaced` says whether a factory bean replaces Spring Boot's.
    pub(super) fn read(module: &Module<'_>, scanned: &[Scanned<'_>], is_replaced: bool) -> Self {
        let clients = scanned.iter().filter(|one| !one.file.is_test).flat_map(|one| &one.evaluation.clients);
        let mut factories =
            clients.filter(|code| code.target.library == SPRING && code.target.role == Role::Consumer);
        let has_one_factory = match factories.next() {
            Some(first) => is_replaced && factories.all(|other| other.site == first.site),
            None => !is_replaced,
        };
        let mut listeners =
            Self { has_one_factory, direct_call: direct_call(module, scanned), ..Self::default() };
        let mut selects_container = false;
        for file in files_with(module, LISTENER).into_iter().filter(|file| !uses_micronaut(file)) {
            // Parsing is needed only if there are properties.
            if !file.mentions("properties", |before| matches!(before.last(), Some(b',' | b'('))) {
                listeners.has_plain_user = true;
                continue;
            }
            let found = annotations(file);
            listeners.are_unread |= found.len() != count(file, LISTENER);
            for (name, annotation) in found {
                selects_container |= annotation.argument("containerFactory").is_some();
                match annotation.argument("properties").map(|value| properties(module, file, value)) {
                    Some(Some(settings)) => listeners.overrides.push((name, settings)),
                    Some(None) => listeners.are_unread = true,
                    None => listeners.has_plain_user = true,
                }
            }
        }
        listeners.are_unread |=
            module.has_container_properties() || !has_one_factory && !listeners.overrides.is_empty();
        listeners.has_plain_user |= !listeners.overrides.is_empty()
            && ["createContainer", "ConcurrentMessageListenerContainer", "KafkaMessageListenerContainer"]
                .iter()
                .any(|word| !files_with(module, word).is_empty());
        // With overrides, it matters which container factory each listener uses.
        let applies = |function: &Function| {
            listeners.overrides.is_empty()
                || !selects_container && &*function.name == "kafkaListenerContainerFactory"
        };
        listeners.manual_modes = manual_modes(module, applies);
        listeners
    }

    /// The settings of the listeners, unless they are unread.
    pub(super) fn settings(&self) -> impl Iterator<Item = &Setting> {
        self.overrides.iter().filter(|_| !self.are_unread).flat_map(|(_, settings)| settings)
    }

    /// The clients that a construction in code leads to.
    pub(super) fn instances(&self, client: Client, code: &CodeClient) -> Vec<Client> {
        let is_factory =
            code.target.library == SPRING && code.target.role == Role::Consumer && !client.is_test;
        if is_factory && code.option(CREATE_CONSUMER).is_none() {
            self.consumers(client)
        } else {
            vec![client]
        }
    }

    /// The consumers that are created from the settings of a factory.
    pub(super) fn consumers(&self, factory: Client) -> Vec<Client> {
        let direct = self.direct_call.map(|arguments| self.without_container(factory.clone(), arguments));
        self.in_containers(factory).into_iter().chain(direct).collect()
    }

    /// The result of `createConsumer`. Only a listener container disables auto-commit.
    fn without_container(&self, mut client: Client, arguments: usize) -> Client {
        client.name = client.name_of(Some(CREATE_CONSUMER.into()));
        for layer in &mut client.layers {
            layer.settings.retain(|setting| {
                setting.key != "spring.kafka.listener.ack-mode"
                    && (setting.key != "enable.auto.commit" || setting.location().is_some())
            });
        }
        let has_properties = arguments > 3;
        if has_properties || !self.has_one_factory {
            client.layers.push(Layer::open("the call may add properties or use another factory"));
        }
        client
    }

    fn in_containers(&self, mut factory: Client) -> Vec<Client> {
        if self.are_unread {
            let keys = self.overrides.iter().flat_map(|(_, settings)| settings).map(|setting| &setting.key);
            factory.layers.push(Layer::new(
                keys.map(|key| Setting::framework(key, Value::Unknown, "a listener may set it")),
            ));
            return vec![factory];
        }
        let is_named = |name: &Name| factory.name.as_deref().map(simple_name) == Some(name);
        let mode =
            self.manual_modes.iter().find(|mode| self.has_one_factory || mode.names.iter().any(is_named));
        factory.layers.extend(mode.map(|mode| Layer::new([mode.setting.clone()])));
        let of_listener = |(name, settings): &(String, Vec<Setting>)| {
            let mut client =
                Client { name: factory.name_of(Some(format!("listener {name}"))), ..factory.clone() };
            client.layers.push(Layer::new(settings.iter().cloned()));
            client
        };
        let mut clients: Vec<_> = self.overrides.iter().map(of_listener).collect();
        if self.has_plain_user || clients.is_empty() {
            clients.insert(0, factory);
        }
        clients
    }
}

fn direct_call(module: &Module<'_>, scanned: &[Scanned<'_>]) -> Option<usize> {
    let is_evaluated = |file: &SourceFile| {
        let clients = scanned.iter().flat_map(|one| &one.evaluation.clients);
        clients
            .filter_map(|code| code.option(CREATE_CONSUMER))
            .any(|call| call.location.source.name() == file.source.name())
    };
    let mut files = files_with(module, CREATE_CONSUMER);
    files.retain(|file| file.mentions("ConsumerFactory", |_| true) && !is_evaluated(file));
    let classes = files.iter().filter_map(|file| file.unit()).flat_map(|unit| unit.all_classes());
    let functions = classes.flat_map(|class| class.functions.iter().chain(&class.constructors));
    let calls = functions.flat_map(|function| function.code()).flat_map(Expr::descendants);
    let arguments = calls.filter_map(|part| match &part.kind {
        Kind::Call(callee, arguments) if matches!(&callee.kind, Kind::Member(_, name) if &**name == CREATE_CONSUMER) => Some(arguments.len()),
        _ => None,
    });
    arguments.max()
}

/// The listener annotations of classes and methods, with the name of what they annotate.
fn annotations(file: &SourceFile) -> Vec<(String, &Annotation)> {
    let mut found = Vec::new();
    for class in file.unit().into_iter().flat_map(|unit| &unit.classes) {
        let methods =
            class.functions.iter().map(|one| (format!("{}.{}", class.name, one.name), &one.modifiers));
        for (name, modifiers) in methods.chain([(class.name.to_string(), &class.modifiers)]) {
            let own = modifiers.annotations.iter().filter(|annotation| &*annotation.name == LISTENER);
            found.extend(own.map(|annotation| (name.clone(), annotation)));
        }
    }
    found
}

/// Each element is a line of a properties file. `None` if a key is not known.
fn properties(module: &Module<'_>, file: &SourceFile, value: &Expr) -> Option<Vec<Setting>> {
    let entry = |element: &Expr| {
        let line = text(file, element);
        let (key, value) = line.trim_start().split_once(['=', ':', ' '])?;
        if !is_known(key) || key.contains(['$', '#']) || line.contains(['\n', '\\']) {
            return None;
        }
        let value = value.trim_start_matches([' ', '=', ':']);
        let value = if value.contains("${") || value.contains("#{") { HOLE.into() } else { value.to_owned() };
        let mut setting = setting(module, file, key, value, element.span)?;
        // The listener's other members take precedence, and the container appends a number to the client id.
        if matches!(key, "group.id" | "client.id") {
            setting.value = Value::Unknown;
        }
        Some(setting)
    };
    elements(file, value).into_iter().map(entry).collect()
}

fn manual_modes(module: &Module<'_>, applies: impl Fn(&Function) -> bool) -> Vec<ManualMode> {
    let mut files = [files_with(module, "MANUAL"), files_with(module, "MANUAL_IMMEDIATE")].concat();
    files.retain(|file| file.mentions("setAckMode", |_| true) || file.mentions("ackMode", |_| true));
    let mut found = Vec::new();
    for file in files {
        let functions =
            file.unit().into_iter().flat_map(|unit| &unit.classes).flat_map(|class| &class.functions);
        for function in functions.filter(|one| one.modifiers.annotation(&["Bean"]).is_some() && applies(one))
        {
            let all = || function.body.iter().flat_map(Expr::descendants);
            let mut modes = all().filter_map(ack_mode);
            let Some(mode) = modes.next().filter(|_| modes.next().is_none()) else { continue };
            let is_conditional = all().any(|outer| {
                matches!(outer.kind, Kind::If(..))
                    && outer.descendants().any(|inner| std::ptr::eq(inner, mode))
            });
            let name = mode
                .last_name()
                .filter(|name| matches!(&***name, "MANUAL" | "MANUAL_IMMEDIATE") && !is_conditional);
            let setting = name.and_then(|name| {
                setting(module, file, "spring.kafka.listener.ack-mode", name.to_string(), mode.span)
            });
            let names = all().filter_map(Expr::last_name).chain([&function.name]).cloned().collect();
            found.extend(setting.map(|setting| ManualMode { setting, names }));
        }
    }
    found
}

/// The value in `setAckMode(value)` or `ackMode = value`.
fn ack_mode(statement: &Expr) -> Option<&Expr> {
    match &statement.kind {
        Kind::Call(callee, arguments) if &**callee.last_name()? == "setAckMode" => {
            Some(&arguments.first()?.value)
        }
        Kind::Assign(place, value) if &**place.last_name()? == "ackMode" => Some(value),
        _ => None,
    }
}
