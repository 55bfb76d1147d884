//! Decides which factory serves a module's templates and listeners, following the conditions in Spring Boot's
//! `KafkaAutoConfiguration` and `KafkaAnnotationDrivenConfiguration`.

use std::collections::BTreeMap;

use super::{
    bean_index::{Bean, BeanIndex, Condition},
    channels::declared_bindings,
    regions::encloses,
    selection::{DEFAULT_CONTAINER_FACTORY, selected_container_factories},
    spare_maps::{called_references, has_no_settings, spare_maps},
    unread_libraries::roles_of_unread_libraries,
    visibility::{Surroundings, main_classes, scanned_factory},
};
use crate::{
    base::{
        rule_id,
        sort::sorted_unique,
        source::{FileSpan, Source},
    },
    input::{
        client::{Correction, LayeredClient, Problem},
        code::{
            clients::libraries::client_kind_of,
            jvm::SPRING,
            site::{CodeClient, Location},
            target::Configuration,
        },
        document::ClientKind,
        frameworks::spring::RequestedClients,
    },
    kafka::Role,
};

/// The most combinations of conditions for which the wiring is worked out separately.
const MAX_VARIANTS: usize = 16;
const PRODUCER_FACTORIES: [&str; 2] = ["ProducerFactory", "DefaultKafkaProducerFactory"];
const CONSUMER_FACTORIES: [&str; 2] = ["ConsumerFactory", "DefaultKafkaConsumerFactory"];
const TEMPLATES: [&str; 4] =
    ["KafkaTemplate", "KafkaOperations", "ReplyingKafkaTemplate", "RoutingKafkaTemplate"];
const CONTAINER_FACTORIES: [&str; 3] = [
    "KafkaListenerContainerFactory",
    "ConcurrentKafkaListenerContainerFactory",
    "AbstractKafkaListenerContainerFactory",
];
/// The annotations that make a listener send through a template.
const SENDING_ANNOTATIONS: [&str; 2] = ["RetryableTopic", "SendTo"];

/// The factories and bindings that a module uses.
#[derive(Default)]
pub(in super::super) struct Wiring {
    pub declared: RequestedClients,
    /// Whether the listeners use container factories of the application that have no transaction manager.
    pub has_plain_containers: bool,
    /// The roles for which a factory bean replaces Spring Boot's.
    pub replaced: Vec<Role>,
    /// The roles for which it is unknown whose factory is used.
    pub contested: Vec<Role>,
    /// For each role, the file of a library whose bean replaces Spring Boot's factory.
    pub library_factories: BTreeMap<Role, Source>,
    /// The roles for which no bean can take the place of Spring Boot's factory.
    pub unrivalled: Vec<ClientKind>,
    /// The annotation of the main class, if the module is an application.
    pub application: Option<Location>,
    /// The source of consumers for each container factory that a listener selects. `None` unless all are known.
    providers: Option<Vec<(String, Provider)>>,
    /// The bean methods that no listener or other code uses.
    unused: Vec<Location>,
    /// The maps of settings that feed another client, or that nothing uses.
    spare_maps: Vec<Location>,
    called_references: Vec<Location>,
    /// The consumer factory beans that Spring Boot ignores although they seem meant for its listeners, each with
    /// the variant of the message that gives the cause.
    ignored: Vec<(Location, &'static str)>,
}

/// The place where the consumer factory of a listener is constructed.
#[derive(Clone)]
pub(in super::super) enum Provider {
    Boot,
    Bean(Location),
}

impl Provider {
    pub(in super::super) fn provides(&self, factory: &LayeredClient) -> bool {
        match self {
            Self::Boot => factory.role.is_none(),
            Self::Bean(bean) => factory
                .site
                .is_some_and(|span| encloses(bean, &Location { source: factory.file.clone(), span })),
        }
    }
}

/// The facts that the decisions share.
struct Context<'a> {
    index: &'a BeanIndex<'a>,
    clients: &'a [&'a CodeClient],
    surroundings: Surroundings,
    /// The names of the container factories that listeners select.
    selected: Vec<String>,
}

impl Wiring {
    /// Reads the wiring of a module. `clients` are those that its code constructs outside tests.
    pub(in super::super) fn of(index: &BeanIndex<'_>, clients: &[&CodeClient]) -> Self {
        let mut wiring = Self::for_beans(index, clients);
        let launches = &index.activation.launches;
        let variants: BTreeMap<_, _> =
            launches.iter().map(|launch| (launch.outcomes.clone(), launch)).collect();
        if !(2..=MAX_VARIANTS).contains(&variants.len()) {
            return wiring;
        }

        let mut uses_by_outcomes = BTreeMap::new();
        for (outcomes, launch) in variants {
            let launch_index =
                BeanIndex::for_launches(index.module, index.activation, std::slice::from_ref(launch));
            uses_by_outcomes
                .insert(outcomes, Self::for_beans(&launch_index, clients).declared.uses_boot_client);
        }

        // If only code names a launch's profiles, that launch shares the properties of the first one.
        let sharing = launches.iter().filter(|launch| launch.is_only_in_code).chain(launches.first());
        let shared_uses: Vec<_> = sharing.map(|launch| &uses_by_outcomes[&launch.outcomes]).collect();
        let first_uses = used_in_any(&shared_uses);
        uses_by_outcomes.insert(launches[0].outcomes.clone(), first_uses);

        wiring.declared.uses_boot_client = used_in_any(&uses_by_outcomes.values().collect::<Vec<_>>());
        wiring.declared.uses_by_outcomes = uses_by_outcomes;
        wiring.declared.conditions.clone_from(&index.activation.conditions);
        wiring
    }

    fn for_beans(index: &BeanIndex<'_>, clients: &[&CodeClient]) -> Self {
        let clients: &[_] =
            &clients.iter().copied().filter(|code| index.may_run(&code.site)).collect::<Vec<_>>();
        let cx = Context {
            index,
            clients,
            surroundings: Surroundings::of(index),
            selected: selected_container_factories(index),
        };
        let mut wiring = Self {
            declared: declared_bindings(index, &cx.surroundings),
            application: main_classes(index).into_iter().next(),
            ..Self::default()
        };

        let uses = [
            (Role::Producer, "buildProducerProperties", wiring.wire_producers(&cx)),
            (Role::Consumer, "buildConsumerProperties", wiring.wire_consumers(&cx)),
            (Role::Streams, "buildStreamsProperties", cx.uses_boot_streams()),
        ];
        wiring.contested.extend(
            roles_of_unread_libraries(index.module)
                .into_iter()
                .filter(|role| !wiring.replaced.contains(role)),
        );

        // If no code uses Kafka at all, the settings must be for code that is not in view.
        let uses_kafka = uses.iter().any(|(.., is_used)| *is_used == Some(true))
            || clients.iter().any(|code| code.target.role != Role::Admin)
            || index.has_any(&["StreamListener"])
            || !wiring.declared.functions.is_empty()
            || !wiring.declared.bindings.is_empty();

        for (role, builder, is_used) in uses {
            let Some(is_used) = is_used else { continue };
            let is_passed_on =
                clients.iter().any(|code| code.target.role == role && code.uses_spring_properties());
            let is_surely_unused = || uses_kafka && (is_passed_on || !index.has_any(&[builder]));
            if is_used || is_surely_unused() {
                wiring.declared.uses_boot_client.insert(client_kind_of(role), is_used);
            }
        }

        for (role, classes) in
            [(ClientKind::Producer, PRODUCER_FACTORIES), (ClientKind::Consumer, CONSUMER_FACTORIES)]
        {
            let has_rival = !index.of_type(&classes).is_empty() || cx.surroundings.may_have(&classes);
            if !has_rival {
                wiring.unrivalled.push(role);
            }
        }

        wiring.spare_maps = spare_maps(index, clients, &wiring.declared);
        wiring.called_references = called_references(clients);
        if !wiring.contested.contains(&Role::Consumer) {
            let names = sorted_unique(&cx.selected).into_iter();
            wiring.providers = names.map(|name| Some((name.clone(), cx.provider(name)?))).collect();
        }
        wiring
    }

    /// Returns the source of the consumers of the container factory called `name`, if it is known.
    pub(in super::super) fn provider(&self, name: &str) -> Option<Provider> {
        let (_, provider) = self.providers.as_ref()?.iter().find(|(container, _)| container == name)?;
        Some(provider.clone())
    }

    /// Whether a client is constructed in a bean that nothing uses.
    pub(in super::super) fn is_unused(&self, code: &CodeClient) -> bool {
        (code.target.library, code.target.role) == (SPRING, Role::Consumer)
            && code.option_call("createConsumer").is_none()
            && self.unused.iter().any(|bean| encloses(bean, &code.site))
    }

    /// Whether `code` is a map that reaches no known client, but is no client of its own either.
    fn is_spare_map(&self, code: &CodeClient) -> bool {
        code.is_inferred() && self.spare_maps.contains(&code.site)
    }

    /// Marks the client of an unused bean, and reports the bean if Spring Boot ignores it.
    pub(in super::super) fn mark_if_unused(&self, client: &mut LayeredClient, code: &CodeClient) {
        let is_reference = has_no_settings(code) && self.called_references.contains(&code.site);
        client.is_unused = self.is_unused(code) || self.is_spare_map(code) || is_reference;
        if client.is_unused
            && let Some((_, cause)) = self.ignored.iter().find(|(bean, _)| encloses(bean, &code.site))
        {
            let at = FileSpan { source: code.site.source.clone(), span: code.site.callee_span() };
            let problem =
                Problem::for_setting(rule_id::CONSUMER_FACTORY_IGNORED).variant(cause).with_location(at);
            client.problems.push(problem.with_corrections([Correction::IGNORED_SETTINGS]));
        }
    }

    /// Records who provides the producer factory. Returns whether Spring Boot's is used, if that is known.
    fn wire_producers(&mut self, cx: &Context<'_>) -> Option<bool> {
        let Context { index, surroundings, .. } = cx;
        self.has_plain_containers = cx.uses_boot_container() == Some(false)
            && !index.has_any(&[
                "ConcurrentKafkaListenerContainerFactoryConfigurer",
                "kafkaAwareTransactionManager",
                "setKafkaAwareTransactionManager",
                "setTransactionManager",
                "containerProperties.transactionManager",
            ]);

        // A factory bean of the application or of a library may take the place of Spring Boot's.
        let factories = index.of_type(&PRODUCER_FACTORIES);
        let templates = index.of_type(&TEMPLATES);
        if factories.iter().any(|bean| bean.is_certain()) {
            self.replaced.push(Role::Producer);
            return Some(!cx.constructs(Role::Producer));
        }

        self.declared.lends_producer_to_listeners = !cx.selected.is_empty()
            && (cx.uses_boot_container() != Some(false)
                || index.has_any(&["ConcurrentKafkaListenerContainerFactoryConfigurer", "Transactional"]));

        if surroundings.dependency_has(PRODUCER_FACTORIES[1]) {
            self.contested.push(Role::Producer);
            let scanned = scanned_factory(index, &PRODUCER_FACTORIES, &[]);
            self.library_factories.extend(scanned.map(|file| (Role::Producer, file)));
            let sends = index.has_any(&TEMPLATES) || surroundings.dependency_has(TEMPLATES[0]);
            return (sends && !cx.constructs(Role::Producer)).then_some(true);
        }
        if cx.is_undecided(Role::Producer, &factories) {
            return None;
        }

        // Code may use Spring Boot's factory directly, or through a template bean.
        let mut injections = index.injections(&PRODUCER_FACTORIES);
        injections
            .retain(|at| !templates.iter().any(|bean| bean.contains(at) && cx.only_copies_factory(bean)));
        if cx.is_injected(Role::Producer, &injections) {
            return Some(true);
        }
        let has_template = templates.iter().any(|bean| bean.is_certain());
        if has_template && !cx.constructs(Role::Producer) {
            self.contested.push(Role::Producer);
            return Some(true);
        }

        // Code may send through Spring Boot's template.
        let senders = index.injections(&TEMPLATES);
        let sends = cx.is_injected(Role::Producer, &senders)
            || (!cx.selected.is_empty() && index.has_any(&SENDING_ANNOTATIONS))
            || surroundings.dependency_has(TEMPLATES[0]);
        if sends && !has_template {
            return (!cx.is_undecided(Role::Producer, &templates)).then_some(true);
        }

        // No use is certain. The factory counts as unused only if no use is possible either.
        let may_send = !senders.is_empty()
            || surroundings.may_use(Role::Producer, &TEMPLATES)
            || surroundings.may_use(Role::Producer, &SENDING_ANNOTATIONS);
        let may_be_used = (may_send && !has_template)
            || !injections.is_empty()
            || index.has_any(&["Externalized", "KafkaTransactionManager"])
            || surroundings.may_use(Role::Producer, &PRODUCER_FACTORIES);
        (!may_be_used).then_some(false)
    }

    /// Records who provides the consumer factory. Returns whether a consumer is built from Spring Boot's
    /// properties, if that is known.
    fn wire_consumers(&mut self, cx: &Context<'_>) -> Option<bool> {
        let factories = cx.index.of_type(&CONSUMER_FACTORIES);
        let uses_boot_container = cx.uses_boot_container();
        self.find_unused_beans(cx, &factories, uses_boot_container);
        if !factories.iter().any(|bean| bean.is_certain()) {
            return self.wire_boot_consumer_factory(cx, &factories, uses_boot_container);
        }

        let is_accepted =
            factories.iter().any(|bean| bean.is_certain() && suits_boot_container(bean) == Some(true));
        if is_accepted || uses_boot_container != Some(true) {
            self.replaced.push(Role::Consumer);
            return (is_accepted || uses_boot_container == Some(false))
                .then(|| !cx.constructs(Role::Consumer));
        }

        if factories.iter().any(|bean| suits_boot_container(bean) != Some(false)) {
            self.contested.push(Role::Consumer);
        } else {
            let cause = |bean: &Bean<'_>| if cx.has_container_factory(bean) { "unselected" } else { "type" };
            self.ignored = factories.iter().map(|bean| (bean.location.clone(), cause(bean))).collect();
        }
        Some(true)
    }

    /// Decides whether Spring Boot's consumer factory is used, given that no bean always replaces it.
    fn wire_boot_consumer_factory(
        &mut self,
        cx: &Context<'_>,
        factories: &[&Bean<'_>],
        uses_boot_container: Option<bool>,
    ) -> Option<bool> {
        if cx.surroundings.dependency_has(CONSUMER_FACTORIES[1]) {
            self.contested.push(Role::Consumer);
            // Spring Boot's own container factory may build a consumer from the properties despite another factory.
            let mut containers: Vec<_> = cx.selected.iter().map(String::as_str).collect();
            if cx.surroundings.dependency_has("@KafkaListener") {
                containers.push(DEFAULT_CONTAINER_FACTORY);
            }
            let scanned = scanned_factory(cx.index, &CONSUMER_FACTORIES, &containers);
            self.library_factories.extend(scanned.map(|file| (Role::Consumer, file)));

            // The application keeps a row beside the library's, or a requirement on it alone would pass.
            let listens = !cx.selected.is_empty() || cx.surroundings.dependency_has("@KafkaListener");
            let uses_library = listens && !cx.constructs(Role::Consumer);
            return (uses_library || uses_boot_container == Some(true)).then_some(true);
        }

        let injections = self.outside_unused_beans(cx.index.injections(&CONSUMER_FACTORIES));
        let is_injected =
            || cx.is_injected(Role::Consumer, &injections) && !cx.is_undecided(Role::Consumer, factories);
        let listens_without_own_factory = || !cx.selected.is_empty() && !cx.constructs(Role::Consumer);
        if uses_boot_container == Some(true) || is_injected() || listens_without_own_factory() {
            return Some(true);
        }

        let may_be_used = uses_boot_container.is_none()
            || !injections.is_empty()
            || cx.surroundings.may_use(Role::Consumer, &CONSUMER_FACTORIES);
        (!may_be_used).then_some(false)
    }

    /// Finds the container factories that no listener selects, and then the consumer factories that nothing
    /// else refers to.
    fn find_unused_beans(
        &mut self,
        cx: &Context<'_>,
        factories: &[&Bean<'_>],
        uses_boot_container: Option<bool>,
    ) {
        if cx.selected.is_empty()
            || cx.may_create_other_containers()
            || cx.surroundings.may_have(&CONSUMER_FACTORIES)
        {
            return;
        }

        for bean in cx.index.of_type(&CONTAINER_FACTORIES) {
            if !cx.selected.iter().any(|name| bean.may_be_named(name)) {
                self.add_if_unreferenced(cx, bean);
            }
        }

        if self.outside_unused_beans(cx.index.injections(&CONSUMER_FACTORIES)).is_empty() {
            for bean in factories {
                if uses_boot_container == Some(false) || suits_boot_container(bean) == Some(false) {
                    self.add_if_unreferenced(cx, bean);
                }
            }
        }
    }

    fn add_if_unreferenced(&mut self, cx: &Context<'_>, bean: &Bean<'_>) {
        let references = self.outside_unused_beans(cx.index.mentions(&[&bean.function.name]));
        let is_alias_used =
            |name: &String| **name != *bean.function.name && cx.index.mentions(&[name]).len() != 1;
        if references.iter().all(|at| bean.contains(at)) && !bean.names.iter().any(is_alias_used) {
            self.unused.push(bean.location.clone());
        }
    }

    fn outside_unused_beans(&self, mut places: Vec<Location>) -> Vec<Location> {
        places.retain(|at| !self.unused.iter().any(|bean| encloses(bean, at)));
        places
    }
}

impl Context<'_> {
    fn constructions(&self, role: Role) -> impl Iterator<Item = &Location> {
        let is_factory = move |code: &&&CodeClient| (code.target.library, code.target.role) == (SPRING, role);
        self.clients.iter().filter(is_factory).map(|code| &code.site)
    }

    /// Whether the module constructs a Spring factory for `role`, which is then listed as a client.
    fn constructs(&self, role: Role) -> bool {
        self.constructions(role).next().is_some()
    }

    /// Whether a condition that is not evaluated chooses between one of `beans` and Spring Boot's.
    fn is_undecided(&self, role: Role, beans: &[&Bean<'_>]) -> bool {
        let activation = self.index.activation;
        // A container that sets a condition's property to an unknown value may get either client.
        let may_be_off =
            |bean: &Bean<'_>| activation.is_deployed && activation.is_conditional(&bean.location);
        self.constructs(role)
            && beans.iter().any(|bean| bean.condition == Condition::Unknown && !may_be_off(bean))
    }

    /// Whether one of `places` gets its object from Spring, rather than from a construction in its own file.
    fn is_injected(&self, role: Role, places: &[Location]) -> bool {
        places.iter().any(|at| {
            let is_parameter = |bean: &Bean<'_>| {
                bean.contains(at)
                    && bean.function.body.as_ref().is_some_and(|body| at.span.start < body.span.start)
            };
            self.index.beans.iter().any(is_parameter)
                || self.constructions(role).all(|site| site.source.name() != at.source.name())
        })
    }

    /// Whether a template bean only uses its parameters to make a copy of a factory, with overrides.
    fn only_copies_factory(&self, bean: &Bean<'_>) -> bool {
        let is_used_once =
            |name: &str| self.index.mentions(&[name]).iter().filter(|at| bean.contains(at)).count() == 2;
        self.clients
            .iter()
            .any(|code| code.target.configuration == Configuration::Overrides && bean.contains(&code.site))
            && bean.function.parameters.iter().all(|parameter| is_used_once(&parameter.name))
    }

    /// Whether a container factory bean names a consumer `factory`, or may get it by its type.
    fn has_container_factory(&self, factory: &Bean<'_>) -> bool {
        let uses =
            [self.index.mentions(&[&factory.function.name]), self.index.injections(&CONSUMER_FACTORIES)]
                .concat();
        self.index.of_type(&CONTAINER_FACTORIES).iter().any(|bean| uses.iter().any(|at| bean.contains(at)))
    }

    /// Whether anything but the module's listener annotations may use a container factory.
    fn may_create_other_containers(&self) -> bool {
        self.surroundings.may_use(Role::Consumer, &["@KafkaListener", CONTAINER_FACTORIES[0]])
            || self.index.has_any(&[
                "KafkaListenerConfigurer",
                "createContainer",
                "createListenerContainer",
                "registerListenerContainer",
            ])
            || !self.index.injections(&CONTAINER_FACTORIES).is_empty()
    }

    /// Whether a listener gets Spring Boot's container factory, if that is known.
    fn uses_boot_container(&self) -> Option<bool> {
        let is_rival = |bean: &&Bean<'_>| {
            bean.is_named(DEFAULT_CONTAINER_FACTORY)
                || (CONTAINER_FACTORIES.contains(&bean.class) && bean.may_be_named(DEFAULT_CONTAINER_FACTORY))
        };
        let mut rivals: Vec<_> = self.index.beans.iter().filter(is_rival).collect();
        if rivals.iter().any(|bean| bean.is_certain() && bean.is_named(DEFAULT_CONTAINER_FACTORY)) {
            return Some(false);
        }

        if self.selected.iter().any(|name| name == DEFAULT_CONTAINER_FACTORY)
            || self.surroundings.dependency_has("@KafkaListener")
        {
            rivals.retain(|bean| bean.condition != Condition::Profile);
            return (rivals.is_empty() && !self.surroundings.dependency_has(CONTAINER_FACTORIES[0]))
                .then_some(true);
        }

        let is_defined = |name: &String| self.index.beans.iter().any(|bean| bean.is_named(name));
        (self.selected.iter().all(is_defined) && !self.may_create_other_containers()).then_some(false)
    }

    /// Follows the container factory called `name` to its consumer factory.
    fn provider(&self, name: &str) -> Option<Provider> {
        let mut factories = self.index.of_type(&CONSUMER_FACTORIES);
        let containers = self.index.of_type(&CONTAINER_FACTORIES);
        let constructions_in = |bean: &Bean<'_>| {
            let sites = self.constructions(Role::Consumer).filter(|site| bean.contains(site));
            sorted_unique(sites.map(|site| site.span)).len()
        };

        let is_plain_factory = |bean: &&Bean<'_>| {
            bean.is_certain()
                && constructions_in(bean) == 1
                && bean.function.modifiers.annotation(&["Primary"]).is_none()
        };
        let is_in_bean =
            |site: &Location| factories.iter().chain(&containers).any(|bean| bean.contains(site));
        if !factories.iter().all(is_plain_factory) || !self.constructions(Role::Consumer).all(is_in_bean) {
            return None;
        }

        // Keep only the consumer factories that the container factory can get.
        let named: Vec<_> = containers.into_iter().filter(|bean| bean.may_be_named(name)).collect();
        let may_be_boot = match named[..] {
            [] if name == DEFAULT_CONTAINER_FACTORY && self.uses_boot_container() == Some(true) => {
                factories.retain(|bean| suits_boot_container(bean) != Some(false));
                true
            }
            [container] if container.is_certain() && container.is_named(name) => {
                let inline_count = constructions_in(container);
                if inline_count > 0 {
                    return (inline_count == 1).then(|| Provider::Bean(container.location.clone()));
                }

                let factory_count = factories.len();
                factories.retain(|bean| {
                    factory_count == 1
                        || self.index.mentions(&[&bean.function.name]).iter().any(|at| container.contains(at))
                });
                factory_count == 0
            }
            _ => return None,
        };

        match factories[..] {
            [] => may_be_boot.then_some(Provider::Boot),
            [only] => Some(Provider::Bean(only.location.clone())),
            _ => None,
        }
    }

    /// Whether Kafka Streams runs with Spring Boot's configuration, if that is known.
    fn uses_boot_streams(&self) -> Option<bool> {
        const ENABLE: [&str; 1] = ["EnableKafkaStreams"];
        const DEFAULT: &str = "defaultKafkaStreamsConfig";
        let beans = self.index.of_type(&["KafkaStreamsConfiguration", "StreamsConfig"]);
        let has_streams_client = self.clients.iter().any(|code| code.target.role == Role::Streams);
        if let Some(bean) = beans.iter().find(|bean| bean.may_be_named(DEFAULT)) {
            return (has_streams_client && bean.is_certain() && bean.is_named(DEFAULT)).then_some(false);
        }

        if self.index.has_any(&ENABLE) {
            return Some(true);
        }
        let may_be_used = self.surroundings.may_have(&ENABLE)
            || self.index.has_any(&["KStream", "KTable", "StreamsBuilder", "StreamsBuilderFactoryBean"]);
        (!may_be_used).then_some(false)
    }
}

/// Returns for each role whether one of several launches uses Spring Boot's client, if that is known.
fn used_in_any(launches: &[&BTreeMap<ClientKind, bool>]) -> BTreeMap<ClientKind, bool> {
    let answers = launches.iter().copied().flatten().map(|(role, is_used)| (*role, *is_used));
    answers
        .filter(|(role, is_used)| *is_used || launches.iter().all(|uses| uses.get(role) == Some(&false)))
        .collect()
}

/// Whether a bean matches the `ConsumerFactory<Object, Object>` that Spring Boot's container factory asks for.
/// `None` if that depends on type inference or on the version of Spring.
fn suits_boot_container(bean: &Bean<'_>) -> Option<bool> {
    let arguments: Vec<&str> = bean.type_arguments.as_ref()?.split(',').map(str::trim).collect();
    if arguments.iter().all(|name| ["", "?", "*", "Object", "Any", "Any?"].contains(name)) {
        return Some(true);
    }
    // A single letter is a type variable.
    let is_class = |name: &&str| name.len() > 1 && !name.starts_with('?') && !name.contains(' ');
    arguments.iter().all(is_class).then_some(false)
}
