//! Finds the code that may change the settings of a client that Spring creates, such as a customizer.

use std::path::PathBuf;

use super::{
    bean_index::{Bean, BeanIndex},
    customizers::customizer_writes,
    factories::Wiring,
    property_sources::AddedFile,
    regions::encloses,
    selection::LISTENER,
};
use crate::{
    base::source::{FileSpan, Span},
    input::{
        client::{Caveat, ClientLayer, LayerSetting, LayeredClient},
        code::{
            clients::{
                annotations::{count_annotations, fixed_setting, jvm_files_mentioning},
                libraries::client_kind_of,
            },
            keys::{BOOTSTRAP_SERVERS, TRANSACTIONAL_ID, is_delivery_key},
            site::{CodeClient, Location, Write},
        },
        document::ClientKind::{self, Clients, Consumer, Producer, Streams},
        frameworks::{
            application::Application,
            config_source::{audit, is_for_other_role},
            spring::template_caveats,
        },
    },
    kafka::DeliveryUse,
};

/// The clients that a hook can reach.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    /// The clients of Spring Boot's factories.
    Boot,
    Bindings,
    /// The clients that are built from the application's properties.
    Properties,
    /// The clients of Spring Boot's factories and of the application's.
    Factories,
    /// The clients of the application's own factories.
    Code,
    All,
}

/// The callback types that receive a client's settings or its factory.
const CUSTOMIZERS: [(&str, ClientKind, Scope); 8] = [
    ("DefaultKafkaProducerFactoryCustomizer", Producer, Scope::Boot),
    ("DefaultKafkaConsumerFactoryCustomizer", Consumer, Scope::Boot),
    ("ProducerConfigCustomizer", Producer, Scope::Bindings),
    ("ConsumerConfigCustomizer", Consumer, Scope::Bindings),
    ("ClientFactoryCustomizer", Producer, Scope::Bindings),
    ("ClientFactoryCustomizer", Consumer, Scope::Bindings),
    ("SenderOptionsCustomizer", Producer, Scope::Bindings),
    ("ReceiverOptionsCustomizer", Consumer, Scope::Bindings),
];

/// Code that may change settings.
struct Hook {
    /// The role that it applies to. `Clients` means every role.
    role: ClientKind,
    scope: Scope,
    /// The keys that it may change. `None` means any key.
    keys: Option<Vec<String>>,
    /// The values that it always gives those keys. Empty unless all are known.
    settings: Vec<LayerSetting>,
    reason: &'static str,
    location: Location,
}

/// The hooks of a module.
#[derive(Default)]
pub(in super::super) struct Hooks {
    all: Vec<Hook>,
    caveats: Vec<(Scope, Caveat)>,
    /// The code whose writes are accounted for: that of the hooks, and code that never runs.
    bodies: Vec<Location>,
    /// The files with Spring's Kafka properties that `@PropertySource` adds to the application.
    pub property_sources: Vec<PathBuf>,
    added_files: Vec<AddedFile>,
}

impl Hooks {
    pub(in super::super) fn of(index: &BeanIndex<'_>, wiring: &Wiring) -> Self {
        let added_files = AddedFile::all(index);
        let property_sources = added_files.iter().map(|file| file.path.clone()).collect();
        let mut hooks = Self { property_sources, added_files, ..Self::default() };
        hooks.add_customizers(index, wiring);
        hooks.bodies.extend(index.activation.dead_code().cloned());

        let mut streams =
            index.mentions(&["getStreamsConfiguration", "setStreamsConfiguration", "streamsConfiguration"]);
        streams.retain(|at| {
            at.source.bytes()[..at.span.start].ends_with(b".")
                && at.source.contains_any(&["StreamsBuilderFactoryBean"])
        });
        for location in streams {
            hooks.add_enclosing_bean(index, &location);
            // A write through the getter has no effect on Spring Boot 4.0, so its values are not read.
            hooks.all.push(Hook::new(
                Streams,
                Scope::All,
                "code changes the Streams configuration",
                location,
            ));
        }

        if index.module.has_container_properties() {
            for location in index.mentions(&[
                "getKafkaConsumerProperties",
                "setKafkaConsumerProperties",
                "kafkaConsumerProperties",
            ]) {
                hooks.add_enclosing_bean(index, &location);
                if location.source.contains_any(&["ListenerContainerCustomizer", "ListenerContainerWithDlq"])
                {
                    hooks.all.push(Hook::new(
                        Consumer,
                        Scope::Bindings,
                        "a customizer adds consumer properties",
                        location,
                    ));
                }
            }
        }

        hooks.add_caveats(index);
        hooks
    }

    /// Records the code that limits the guarantees of every client of a kind.
    fn add_caveats(&mut self, index: &BeanIndex<'_>) {
        let mut add = |scope, name, Location { source, span }| {
            let caveats = audit::SPRING.for_code(name, None, &FileSpan { source, span });
            self.caveats.extend(caveats.into_iter().map(|caveat| (scope, caveat)));
        };

        for at in index.mentions(&["setAllowNonTransactional", "isAllowNonTransactional"]) {
            let rest = &at.source.bytes()[at.span.end..];
            if !["(false)", " = false", "()"].iter().any(|off| rest.starts_with(off.as_bytes())) {
                add(Scope::Factories, "setAllowNonTransactional", at);
            }
        }

        if let Some(at) = index.mentions(&["ShareKafkaListenerContainerFactory"]).into_iter().next() {
            add(Scope::Factories, "a share consumer", at);
        }

        let aliases = index.mentions(&["AliasFor"]).into_iter();
        for at in
            aliases.filter(|at| [LISTENER, "properties"].iter().all(|word| at.source.contains_any(&[word])))
        {
            add(Scope::Factories, "@AliasFor", at);
        }

        let mut handlers = jvm_files_mentioning(index.module, "StreamListener");
        handlers.retain(|file| count_annotations(file, "StreamListener") > 0);
        let is_in_handler =
            |at: &Location| handlers.iter().any(|file| file.source.name() == at.source.name());
        for at in index.mentions(&["Async"]).into_iter().filter(is_in_handler) {
            add(Scope::Bindings, "@Async", at);
        }

        // Spring Boot's template also wraps a factory that the application defines.
        let first = index.beans.first();
        let application =
            first.and_then(|bean| Application::for_source_file(&bean.file.path, index.module.files));
        for scenario in application.iter().flat_map(|application| &application.scenarios) {
            let caveats = template_caveats(&scenario.environment).into_iter();
            self.caveats.extend(caveats.map(|caveat| (Scope::Code, caveat)));
        }
    }

    fn add_enclosing_bean(&mut self, index: &BeanIndex<'_>, at: &Location) {
        self.bodies
            .extend(index.beans.iter().find(|bean| bean.contains(at)).map(|bean| bean.location.clone()));
    }

    fn add_customizers(&mut self, index: &BeanIndex<'_>, wiring: &Wiring) {
        let reason = "a customizer changes the factory";
        for (class, role, scope) in CUSTOMIZERS {
            let beans = index.of_type(&[class]);
            let mut mentions = index.mentions(&[class]);
            mentions.retain(|at| index.may_run(&next_word(at)));

            // Any other use of the type is an implementation, or code that applies it to another factory.
            let others = index
                .injections(&[class])
                .into_iter()
                .filter(|at| !beans.iter().any(|bean| bean.contains(at)));
            let (implementations, users): (Vec<_>, Vec<_>) = others.partition(|at| {
                let unit = index.module.file(&at.source).and_then(|file| file.unit());
                unit.into_iter()
                    .flat_map(|unit| &unit.classes)
                    .flat_map(|declared| &declared.parents)
                    .any(|parent| parent.ends_with(class))
            });
            let scope = if scope == Scope::Boot && !users.is_empty() { Scope::Factories } else { scope };

            for bean in &beans {
                self.bodies.push(bean.location.clone());
                let reaches_all = match scope {
                    Scope::Boot => wiring.unrivalled.contains(&role),
                    // A named binder may have an application context of its own.
                    _ => {
                        class.ends_with("ConfigCustomizer")
                            && !may_set(index, bean, "spring.cloud.stream.binders")
                    }
                };
                let mut hook = Hook::new(role, scope, reason, bean.location.clone());
                hook.read(index, bean, reaches_all);
                self.all.push(hook);
            }

            for at in &implementations {
                let file_has_beans =
                    index.beans.iter().any(|bean| bean.file.source.name() == at.source.name());
                if !file_has_beans {
                    self.bodies.push(Location { span: Span::new(0, at.source.bytes().len()), ..at.clone() });
                }
            }

            // Only beans are read, so a customizer in another form may change any key.
            let unexplained_mention =
                if beans.is_empty() && users.is_empty() { mentions.first() } else { None };
            if let Some(at) = implementations.first().or(unexplained_mention) {
                self.all.push(Hook::new(role, scope, reason, at.clone()));
            }
        }
    }

    /// Adds the writes of delivery settings that reach no known client: the `sites`, and those in the inferred
    /// `clients` that have no address of their own.
    pub(in super::super) fn add_stray_writes<'a>(
        &mut self,
        clients: &[&'a CodeClient],
        sites: impl Iterator<Item = (&'a str, Location)>,
    ) {
        let fragments = clients.iter().filter(|code| is_fragment(code)).flat_map(|code| code.writes());
        for (key, location) in fragments.map(|write| (&*write.key, write.place.key.clone())).chain(sites) {
            if is_delivery_key(key) && !self.contains(&location) {
                let keys = DeliveryUse::Code
                    .keys()
                    .filter(|delivery_key| key.ends_with(delivery_key))
                    .map(str::to_owned);
                self.all.push(Hook {
                    keys: Some(keys.collect()),
                    ..Hook::new(
                        Clients,
                        Scope::Properties,
                        "code sets it for a client that was not identified",
                        location,
                    )
                });
            }
        }
    }

    /// Whether `at` is in the code of a hook.
    pub(in super::super) fn contains(&self, at: &Location) -> bool {
        self.bodies.iter().any(|body| encloses(body, at))
    }

    /// Whether `code` is only a map through which a hook changes another client.
    pub(in super::super) fn owns_map(&self, code: &CodeClient) -> bool {
        is_fragment(code) && self.contains(&code.site)
    }

    /// Whether a customizer changes Spring Boot's factory for `role`.
    pub(in super::super) fn customizes(&self, role: ClientKind) -> bool {
        self.all.iter().any(|hook| hook.role == role && hook.scope == Scope::Boot)
    }

    /// Returns the layers that customizers add to a copy of Spring Boot's producer factory.
    pub(in super::super) fn boot_producer_layers(&self) -> Vec<ClientLayer> {
        let hooks: Vec<_> =
            self.all.iter().filter(|hook| (hook.role, hook.scope) == (Producer, Scope::Boot)).collect();
        hooks.iter().filter_map(|hook| hook.layer(Producer, hooks.len() == 1)).collect()
    }

    /// Adds a layer to a Spring client for each hook that can reach it.
    pub(in super::super) fn apply(&self, client: &mut LayeredClient) {
        let Some(role) = client.role.map(client_kind_of).or(client.metadata.reader) else { return };
        let is_from_code = client.role.is_some();
        let is_binding = !is_from_code && client.name.is_some();
        let uses_properties = !is_from_code || client.code.uses_application;
        let has_id = client.settings().any(|setting| setting.key == TRANSACTIONAL_ID);
        // A factory derives settings from its transactional id, and the binder creates it before any customizer.
        let takes_values = !has_id && !client.is_open() && !client.is_test && role != Clients;

        if uses_properties {
            for file in &self.added_files {
                if file.source.name() != client.file.name() {
                    add_file(client, role, file, takes_values && !is_from_code && !is_binding);
                }
            }
        }

        let is_in_scope = |scope| match scope {
            Scope::Boot => !is_from_code && !is_binding,
            Scope::Bindings => is_binding,
            Scope::Properties => uses_properties,
            Scope::Factories => !is_binding,
            Scope::Code => is_from_code,
            Scope::All => true,
        };
        let caveats = self.caveats.iter().filter(|(scope, caveat)| {
            is_in_scope(*scope) && [client_kind_of(caveat.guarantee.role()), Clients].contains(&role)
        });
        client.caveats.extend(caveats.map(|(_, caveat)| caveat.clone()));

        let reaches = |hook: &&Hook| {
            let has_role = [role, Clients].contains(&hook.role) || (role == Clients && hook.role != Streams);
            is_in_scope(hook.scope) && has_role
        };
        let hooks: Vec<_> = self.all.iter().filter(reaches).collect();
        for hook in &hooks {
            // The order of several hooks is unknown.
            if let Some(layer) = hook.layer(role, takes_values && hooks.len() == 1) {
                client.layers.push(layer);
                client.depends_on.push(hook.location.source.clone());
            }
        }
    }
}

impl Hook {
    /// Creates a hook that may change any key.
    const fn new(role: ClientKind, scope: Scope, reason: &'static str, location: Location) -> Self {
        Self { role, scope, keys: None, settings: Vec::new(), reason, location }
    }

    /// Reads the keys of a customizer, and their values if it `reaches_all` clients in its scope.
    fn read(&mut self, index: &BeanIndex<'_>, bean: &Bean<'_>, reaches_all: bool) {
        let Some(writes) = customizer_writes(bean) else { return };
        self.keys = Some(writes.iter().map(|write| write.key.to_string()).collect());

        let always_runs = bean.is_certain() && !index.activation.is_switchable(&bean.location);
        let setting = |write: &Write| {
            write.value.known_text()?;
            if reaches_all && always_runs && is_delivery_key(&write.key) {
                fixed_setting(index.module, write)
            } else {
                None
            }
        };
        self.settings = writes.iter().map(setting).collect::<Option<_>>().unwrap_or_default();
    }

    /// Returns the layer for a client with `role`, or `None` if the hook sets none of its keys. It is open unless
    /// the hook's values are known and the client `takes_values`.
    fn layer(&self, role: ClientKind, takes_values: bool) -> Option<ClientLayer> {
        if takes_values && !self.settings.is_empty() {
            return Some(ClientLayer::new(self.settings.clone()));
        }

        let mut layer = ClientLayer::open(self.reason);
        if let Some(mut keys) = self.keys.clone() {
            keys.retain(|key| {
                role == Streams || (!is_for_other_role(key, role) && key != "processing.guarantee")
            });
            if keys.is_empty() {
                return None;
            }
            // Streams derives many settings of its clients from one key.
            if role != Streams {
                layer = ClientLayer::open_for(keys, self.reason);
            }
        }

        let Location { source, span } = self.location.clone();
        Some(ClientLayer { opened_at: Some(FileSpan { source, span }), ..layer })
    }
}

/// Adds the delivery settings of a `@PropertySource` file to a client.
fn add_file(client: &mut LayeredClient, role: ClientKind, file: &AddedFile, takes_values: bool) {
    let (settings, keys) =
        if takes_values { file.additions(client, role) } else { (Vec::new(), file.keys.clone()) };
    if !settings.is_empty() {
        client.layers.push(ClientLayer::new(settings));
    }

    let reason = "@PropertySource adds a file that sets it";
    let hook =
        Hook { keys: Some(keys), ..Hook::new(Clients, Scope::Properties, reason, file.annotation.clone()) };
    client.layers.extend(hook.layer(role, false));
    if !file.keys.is_empty() {
        client.depends_on.push(hook.location.source);
    }
}

/// Whether the application of a bean has properties under `prefix` in any profile.
fn may_set(index: &BeanIndex<'_>, bean: &Bean<'_>, prefix: &str) -> bool {
    let application = Application::for_source_file(&bean.file.path, index.module.files);
    let mut scenarios = application.iter().flat_map(|application| &application.scenarios);
    scenarios.any(|scenario| !scenario.environment.definitions_under(prefix).is_empty())
}

/// Returns the start of the word after `at`. After a return type, that is the name of the method.
fn next_word(at: &Location) -> Location {
    let text = at.source.bytes();
    Location { span: Span::at(text.len() - text[at.span.end..].trim_ascii_start().len()), ..at.clone() }
}

/// Whether `code` is a map that reaches no known client and cannot configure one by itself.
fn is_fragment(code: &CodeClient) -> bool {
    code.is_inferred() && code.writes().all(|write| &*write.key != BOOTSTRAP_SERVERS)
}
