//! Models the settings that Spring's listeners and their containers add to a factory's consumers.

use super::{
    annotations::{
        annotation_setting, array_elements, constant_text, count_annotations, is_annotation_with,
        jvm_files_mentioning, uses_micronaut, versions_of,
    },
    asynchronous::{listener_caveats, may_be_asynchronous},
    scan::ScannedFile,
    wiring::{
        DEFAULT_CONTAINER_FACTORY, LISTENER, Provider, Wiring, container_factory, listener_annotations,
    },
};
use crate::{
    input::{
        client::{
            Caveat, ClientLayer, CodeFacts, LayerSetting, LayerValue, LayeredClient, Listener, OffsetRoute,
        },
        code::{
            ir::{Expr, ExprKind, Function, Name, simple_name},
            jvm::SPRING,
            module::Module,
            site::{CodeClient, HOLE, is_known},
            source_file::SourceFile,
        },
        frameworks::{config_source::audit, spring::ACK_MODE},
    },
    kafka::Role,
};

const CREATE_CONSUMER: &str = "createConsumer";

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a module, not states")]
pub(super) struct Listeners {
    overrides: Vec<Override>,
    /// Whether there are other containers or listeners, which may use any factory.
    has_other_users: bool,
    /// The listeners that add no settings, each with its factory.
    plain: Vec<(Listener, Option<Provider>)>,
    has_one_factory: bool,
    read_only_external_topics: bool,
    /// The largest argument count among the `createConsumer` calls on a factory built elsewhere. `None` if
    /// there are no such calls.
    max_direct_arguments: Option<usize>,
    manual_modes: Vec<ManualAckMode>,
    has_plain_containers: bool,
    /// The caveats of asynchronous listeners, each with the listener's name and factory.
    caveats: Vec<(String, Option<Provider>, Vec<Caveat>)>,
    /// Whether listeners or containers have properties that are unknown or cannot be attributed to one
    /// factory.
    pub(super) are_unread: bool,
}

/// A listener that has `properties`.
struct Override {
    name: String,
    settings: Vec<LayerSetting>,
    provider: Option<Provider>,
}

/// A call that makes a container factory use manual acknowledgement.
struct ManualAckMode {
    setting: LayerSetting,
    /// The name of the enclosing function, and all names used in its body.
    names: Vec<Name>,
}

impl Listeners {
    pub(super) fn read(module: &Module<'_>, scanned: &[ScannedFile<'_>], wiring: &Wiring) -> Self {
        let is_replaced = wiring.replaced.contains(&Role::Consumer);
        let clients = scanned
            .iter()
            .filter(|scanned| !scanned.file.is_test)
            .flat_map(|scanned| &scanned.evaluation.clients);
        let mut factories = clients.filter(|code| {
            code.target.library == SPRING && code.target.role == Role::Consumer && !wiring.is_unused(code)
        });
        let has_one_factory = match factories.next() {
            Some(first) => is_replaced && factories.all(|other| other.site == first.site),
            None => !is_replaced,
        };

        let mut listeners = Self {
            has_one_factory,
            has_plain_containers: wiring.has_plain_containers,
            read_only_external_topics: super::topics::are_disjoint(module) == Some(true),
            max_direct_arguments: max_create_consumer_arguments(module, scanned),
            ..Self::default()
        };

        let mut selects_container = false;
        let mut files = jvm_files_mentioning(module, LISTENER);
        files.retain(|file| !uses_micronaut(file) && count_annotations(file, LISTENER) > 0);
        for file in files {
            listeners.add_caveats(file, LISTENER, module, wiring);
            if is_annotation_with(file, LISTENER) {
                for user in jvm_files_mentioning(module, file.stem()) {
                    listeners.add_caveats(user, file.stem(), module, wiring);
                }
            }

            // Parsing is needed only if there are properties or a container factory.
            if !file.mentions("properties", |before| matches!(before.last(), Some(b',' | b'('))) {
                if file.has_word("containerFactory") {
                    let annotations = listener_annotations(file);
                    listeners.has_other_users |= annotations.is_empty();
                    for (name, annotation) in annotations {
                        let provider = wiring.provider(&container_factory(module, file, annotation));
                        listeners.plain.push((Listener::Named(name), provider));
                    }
                } else {
                    let provider = wiring.provider(DEFAULT_CONTAINER_FACTORY);
                    listeners.plain.push((Listener::AllIn(file.source.clone()), provider));
                }
                continue;
            }

            let annotations = listener_annotations(file);
            listeners.are_unread |= annotations.len() != count_annotations(file, LISTENER);
            for (name, annotation) in annotations {
                selects_container |= annotation.argument("containerFactory").is_some();
                let provider = wiring.provider(&container_factory(module, file, annotation));
                match annotation.argument("properties").map(|value| parse_properties(module, file, value)) {
                    Some(Some(settings)) => listeners.overrides.push(Override { name, settings, provider }),
                    Some(None) => listeners.are_unread = true,
                    None => listeners.plain.push((Listener::Named(name), provider)),
                }
            }
        }

        let has_unattributed_override =
            !has_one_factory && listeners.overrides.iter().any(|listener| listener.provider.is_none());
        listeners.are_unread |= module.has_container_properties() || has_unattributed_override;
        let creates_containers = !listeners.overrides.is_empty()
            && ["createContainer", "ConcurrentMessageListenerContainer", "KafkaMessageListenerContainer"]
                .iter()
                .any(|word| !jvm_files_mentioning(module, word).is_empty());
        listeners.has_other_users |= creates_containers;

        // With overrides, it matters which container factory each listener uses.
        let applies = |function: &Function| {
            listeners.overrides.is_empty()
                || (!selects_container && &*function.name == DEFAULT_CONTAINER_FACTORY)
        };
        listeners.manual_modes = find_manual_ack_modes(module, applies);
        listeners
    }

    /// Records the asynchronous methods of a file that `annotation` makes listeners.
    fn add_caveats(&mut self, file: &SourceFile, annotation: &str, module: &Module<'_>, wiring: &Wiring) {
        let is_needed =
            may_be_asynchronous(file, module) || audit::SPRING.is_outdated(&versions_of(module, file));
        if !is_needed {
            return;
        }
        let Some(unit) = file.unit() else { return };

        for class in &unit.classes {
            for method in &class.functions {
                let on_method = method.modifiers.annotation(&[annotation, "KafkaListeners"]);
                let on_class = method
                    .modifiers
                    .annotation(&["KafkaHandler"])
                    .and(class.modifiers.annotation(&[annotation]));
                let Some(listener) = on_method.or(on_class) else { continue };

                let name =
                    on_method.map_or(class.name.to_string(), |_| format!("{}.{}", class.name, method.name));
                let factory = container_factory(module, file, listener);
                let provider = if &*listener.name == LISTENER { wiring.provider(&factory) } else { None };
                let caveats = listener_caveats(&audit::SPRING, module, file, class, method);
                self.caveats.push((name, provider, caveats));
            }
        }
    }

    /// Returns the settings of all listeners, or none if some could not be read.
    pub(super) fn settings(&self) -> impl Iterator<Item = &LayerSetting> {
        let overrides = if self.are_unread { &[][..] } else { &self.overrides[..] };
        overrides.iter().flat_map(|listener| &listener.settings)
    }

    /// Expands a Spring consumer factory into the consumers that it creates. Returns any other client
    /// unchanged.
    pub(super) fn expand_factory(&self, client: LayeredClient, code: &CodeClient) -> Vec<LayeredClient> {
        let is_factory = code.target.library == SPRING
            && code.target.role == Role::Consumer
            && !client.is_test
            && !client.is_unused;
        if is_factory && code.option_call(CREATE_CONSUMER).is_none() {
            self.consumers(client)
        } else {
            vec![client]
        }
    }

    /// Returns the consumers that are created from the settings of a factory.
    pub(super) fn consumers(&self, factory: LayeredClient) -> Vec<LayeredClient> {
        let direct =
            self.max_direct_arguments.map(|arguments| self.direct_consumer(factory.clone(), arguments));
        self.container_consumers(factory).into_iter().chain(direct).collect()
    }

    /// Returns the consumer that a direct `createConsumer` call creates. Only a listener container disables
    /// auto-commit, so that default is removed.
    fn direct_consumer(&self, mut client: LayeredClient, arguments: usize) -> LayeredClient {
        client.commits.offset_links.retain(|link| link.route != OffsetRoute::ListenerContainer);
        client.code.replaced_by = None;
        client.name = client.nested_name(Some(CREATE_CONSUMER.into()));
        for layer in &mut client.layers {
            layer.settings.retain(|setting| {
                setting.key != ACK_MODE
                    && (setting.key != "enable.auto.commit" || setting.location().is_some())
            });
        }
        let has_properties = arguments > 3;
        if has_properties || !self.has_one_factory {
            client.layers.push(ClientLayer::open("the call may add properties or use another factory"));
        }
        client
    }

    fn container_consumers(&self, mut factory: LayeredClient) -> Vec<LayeredClient> {
        factory
            .commits
            .offset_links
            .retain(|link| !self.has_plain_containers || link.route != OffsetRoute::ListenerContainer);
        factory.code.reads_only_external_topics = self.read_only_external_topics;

        // `None` stands for the listeners that share the factory's client.
        let caveats_of = |listener: Option<&str>, factory: &LayeredClient| -> Vec<Caveat> {
            let applicable = self.caveats.iter().filter(|(name, provider, _)| {
                let has_own_client =
                    !self.are_unread && self.overrides.iter().any(|other| other.name == *name);
                let may_use = self.has_one_factory
                    || provider.as_ref().is_none_or(|provider| provider.provides(factory));
                may_use && listener.map_or(!has_own_client, |listener| listener == name)
            });
            applicable.flat_map(|(.., caveats)| caveats.clone()).collect()
        };

        if self.are_unread {
            factory.caveats.extend(caveats_of(None, &factory));
            let keys =
                self.overrides.iter().flat_map(|listener| &listener.settings).map(|setting| &setting.key);
            factory.layers.push(ClientLayer::new(
                keys.map(|key| {
                    LayerSetting::from_framework(key, LayerValue::Unknown, "a listener may set it")
                }),
            ));
            return vec![factory];
        }

        let is_named = |name: &Name| factory.name.as_deref().map(simple_name) == Some(name);
        let mode =
            self.manual_modes.iter().find(|mode| self.has_one_factory || mode.names.iter().any(is_named));
        factory.layers.extend(mode.map(|mode| ClientLayer::new([mode.setting.clone()])));

        // Each listener that has `properties` gets a client of its own.
        let listener_client = |Override { name, settings, .. }: &Override| {
            let mut client = LayeredClient {
                name: factory.nested_name(Some(format!("listener {name}"))),
                code: CodeFacts {
                    listeners: vec![Listener::Named(name.clone())],
                    replaced_by: None,
                    ..factory.code.clone()
                },
                ..factory.clone()
            };
            client.layers.push(ClientLayer::new(settings.iter().cloned()));
            client.caveats.extend(caveats_of(Some(name), &factory));
            client
        };

        let is_user = |provider: Option<&Provider>| {
            self.has_one_factory || provider.is_none_or(|provider| provider.provides(&factory))
        };
        let mut clients: Vec<_> = self
            .overrides
            .iter()
            .filter(|listener| is_user(listener.provider.as_ref()))
            .map(listener_client)
            .collect();

        // The other listeners share the factory's client.
        let plain: Vec<_> = self.plain.iter().filter(|(_, provider)| is_user(provider.as_ref())).collect();
        if self.has_other_users || !plain.is_empty() || clients.is_empty() {
            let certain =
                plain.into_iter().filter(|(_, provider)| self.has_one_factory || provider.is_some());
            factory.code.listeners = certain.map(|(listener, _)| listener.clone()).collect();
            factory.caveats.extend(caveats_of(None, &factory));
            clients.insert(0, factory);
        }
        clients
    }
}

fn max_create_consumer_arguments(module: &Module<'_>, scanned: &[ScannedFile<'_>]) -> Option<usize> {
    let is_evaluated = |file: &SourceFile| {
        let clients = scanned.iter().flat_map(|scanned| &scanned.evaluation.clients);
        clients
            .filter_map(|code| code.option_call(CREATE_CONSUMER))
            .any(|call| call.location.source.name() == file.source.name())
    };
    let mut files = jvm_files_mentioning(module, CREATE_CONSUMER);
    let declaring = files.clone();
    files.retain(|file| file.has_word("ConsumerFactory") && !is_evaluated(file));
    let classes = || files.iter().filter_map(|file| file.unit()).flat_map(|unit| unit.all_classes());
    let functions = || classes().flat_map(|class| class.functions.iter().chain(&class.constructors));

    // The application's own class may have a method of the same name.
    let is_own = |receiver: &Expr| {
        let variables = classes()
            .flat_map(|class| &class.fields)
            .chain(functions().flat_map(|function| &function.parameters));
        let types: Vec<_> = variables
            .filter(|variable| receiver.last_name() == Some(&variable.name))
            .filter_map(|variable| variable.declared_type.as_deref())
            .collect();
        !types.is_empty()
            && types.iter().all(|class| {
                declaring.iter().any(|file| file.stem() == *class) && !class.ends_with("Factory")
            })
    };

    let calls = functions().flat_map(|function| function.expressions()).flat_map(Expr::descendants);
    let arguments = calls.filter_map(|part| {
        let ExprKind::Call(callee, arguments) = &part.kind else { return None };
        let ExprKind::Member(receiver, name) = &callee.kind else { return None };
        (&**name == CREATE_CONSUMER && !is_own(receiver)).then_some(arguments.len())
    });
    arguments.max()
}

/// Parses a listener's `properties` array, whose elements are lines of a properties file. Returns `None` if a
/// key is unknown.
fn parse_properties(module: &Module<'_>, file: &SourceFile, value: &Expr) -> Option<Vec<LayerSetting>> {
    let entry = |element: &Expr| {
        let line = constant_text(file, element);
        let (key, value) = line.trim_start().split_once(['=', ':', ' '])?;
        if !is_known(key) || key.contains(['$', '#']) || line.contains(['\n', '\\']) {
            return None;
        }
        let value = value.trim_start_matches([' ', '=', ':']);
        let value = if value.contains("${") || value.contains("#{") { HOLE.into() } else { value.to_owned() };
        let mut setting = annotation_setting(module, file, key, value, element.span)?;
        // The listener's other members take precedence, and the container appends a number to the client id.
        if matches!(key, "group.id" | "client.id") {
            setting.value = LayerValue::Unknown;
        }
        Some(setting)
    };
    array_elements(file, value).into_iter().map(entry).collect()
}

fn find_manual_ack_modes(module: &Module<'_>, applies: impl Fn(&Function) -> bool) -> Vec<ManualAckMode> {
    let mut files =
        [jvm_files_mentioning(module, "MANUAL"), jvm_files_mentioning(module, "MANUAL_IMMEDIATE")].concat();
    files.retain(|file| file.has_word("setAckMode") || file.has_word("ackMode"));

    let mut manual_modes = Vec::new();
    for file in files {
        let functions =
            file.unit().into_iter().flat_map(|unit| &unit.classes).flat_map(|class| &class.functions);
        for function in functions {
            if function.modifiers.annotation(&["Bean"]).is_none() || !applies(function) {
                continue;
            }
            let expressions = || function.body.iter().flat_map(Expr::descendants);
            let mut modes = expressions().filter_map(ack_mode);
            let (Some(mode), None) = (modes.next(), modes.next()) else { continue };
            let Some(name) = mode.last_name() else { continue };

            let is_conditional = expressions().any(|outer| {
                matches!(outer.kind, ExprKind::If(..))
                    && outer.descendants().any(|inner| std::ptr::eq(inner, mode))
            });
            if is_conditional || !matches!(&**name, "MANUAL" | "MANUAL_IMMEDIATE") {
                continue;
            }

            if let Some(setting) = annotation_setting(module, file, ACK_MODE, name.to_string(), mode.span) {
                let names =
                    expressions().filter_map(Expr::last_name).chain([&function.name]).cloned().collect();
                manual_modes.push(ManualAckMode { setting, names });
            }
        }
    }
    manual_modes
}

/// Returns the value in `setAckMode(value)` or `ackMode = value`.
fn ack_mode(statement: &Expr) -> Option<&Expr> {
    match &statement.kind {
        ExprKind::Call(callee, arguments) if &**callee.last_name()? == "setAckMode" => {
            Some(&arguments.first()?.value)
        }
        ExprKind::Assign(place, value) if &**place.last_name()? == "ackMode" => Some(value),
        _ => None,
    }
}
