//! What a module's code does with its framework's Kafka properties, apart from constructing clients.

use memchr::memmem;

use super::{
    annotations, listeners::Listeners, micronaut::Annotations, own_properties::OwnProperties, scan::Scanned,
};
use crate::{
    input::application::{Application, Scenario},
    input::camel::has_endpoint_with_delivery_option,
    input::code::{
        ir::{Class, Modifiers, simple_name},
        jvm::CHANGE_FACTORY,
        module::Module,
        site::Write,
    },
    kafka::Role,
};

#[derive(Default)]
pub(super) struct FrameworkUsage {
    /// The normalized `spring.kafka` properties and prefixes that string literals name.
    named: Vec<String>,
    /// The roles for which a factory bean replaces Spring Boot's.
    pub replaced: Vec<Role>,
    /// The roles for which code changes Spring Boot's factory.
    pub customized: Vec<Role>,
    /// The roles for which code changes a factory that it did not build.
    pub updated: Vec<Role>,
    pub micronaut: Annotations,
    pub uses_kafka_properties: bool,
    /// The roles that code uses through `KafkaTemplate` or `@KafkaListener`.
    pub injected: Vec<Role>,
    /// Whether code uses Quarkus's `KafkaTransactions`, which makes a channel transactional.
    pub uses_quarkus_transactions: bool,
    /// Whether the URI of a Camel endpoint may override a delivery setting of the component.
    pub has_endpoint_options: bool,
    pub listeners: Listeners,
    pub own_properties: OwnProperties,
}

const FACTORIES: [(Role, &str); 2] =
    [(Role::Producer, "ProducerFactory"), (Role::Consumer, "ConsumerFactory")];

impl FrameworkUsage {
    pub(super) fn of(module: &Module<'_>, scanned: &[Scanned<'_>]) -> Self {
        let mut usage = Self {
            micronaut: Annotations::read(module),
            own_properties: OwnProperties::of(module),
            ..Self::default()
        };
        for file in module.sources.iter().filter(|file| !file.is_test && file.front_end.dialect.is_jvm) {
            let text = file.source.bytes();
            memmem::find_iter(text, "afka").for_each(|at| usage.note(text.split_at(at)));
            usage.has_endpoint_options |= has_endpoint_with_delivery_option(&file.source);
        }
        for Scanned { file, evaluation, .. } in scanned.iter().filter(|scanned| !scanned.file.is_test) {
            if evaluation.job_calls.iter().any(|call| CHANGE_FACTORY.contains(&&*call.name)) {
                let named = FACTORIES
                    .iter()
                    .filter(|(_, name)| memmem::find(file.source.bytes(), name.as_bytes()).is_some());
                usage.updated.extend(named.map(|(role, _)| *role));
            }
        }
        usage.customized.extend(&usage.updated);
        let units =
            scanned.iter().filter(|scanned| !scanned.file.is_test).filter_map(|scanned| scanned.file.unit());
        usage.replaced =
            units.flat_map(|unit| &unit.classes).flat_map(|class| factory_beans(class)).collect();
        usage.listeners = Listeners::read(module, scanned, usage.replaced.contains(&Role::Consumer));
        usage
    }

    /// The settings in annotations that reach a client. Their files need entries for suppression comments.
    pub(super) fn annotated_writes(&self, module: &Module<'_>) -> Vec<Write> {
        let of_micronaut =
            self.micronaut.clients.iter().flat_map(|one| one.defaults.iter().chain(&one.overrides));
        let has_client = |write: &Write| {
            let application =
                Application::of_source(&module.files.path(&write.place.key.source), module.files);
            self.replaced.contains(&Role::Consumer)
                || application
                    .iter()
                    .flat_map(|one| &one.scenarios)
                    .flat_map(Scenario::sources)
                    .any(|file| file.contains_any(&["afka"]))
        };
        let writes = self.listeners.settings().chain(of_micronaut).filter_map(|setting| {
            let at = setting.location()?;
            Some(annotations::write(at.source(), &setting.key, at.entry().value.into(), at.value_span))
        });
        writes.filter(has_client).collect()
    }

    /// Looks at one mention of Kafka, split after its first letter.
    fn note(&mut self, (before, rest): (&[u8], &[u8])) {
        if before.ends_with(b"\"spring.k") || before.ends_with(b"{spring.k") {
            let name = rest.split(|byte| b"\":}$\n".contains(byte)).next().unwrap_or_default();
            self.named.push(normalized(&format!("spring.k{}", String::from_utf8_lossy(name))));
        }
        self.uses_kafka_properties |= before.ends_with(b"K") && rest.starts_with(b"afkaProperties");
        self.uses_quarkus_transactions |= before.ends_with(b"K") && rest.starts_with(b"afkaTransactions<");
        for (role, start, name) in
            [(Role::Producer, " K", "afkaTemplate<"), (Role::Consumer, "@K", "afkaListener(")]
        {
            let is_used = (before.ends_with(start.as_bytes()) || before.ends_with(b"(K"))
                && rest.starts_with(name.as_bytes());
            if is_used && !self.injected.contains(&role) {
                self.injected.push(role);
            }
        }
        for (role, factory) in FACTORIES {
            if rest["afka".len()..]
                .strip_prefix(factory.as_bytes())
                .is_some_and(|rest| rest.starts_with(b"Customizer"))
            {
                self.customized.push(role);
            }
        }
    }

    /// Whether code reads a property, by its name or through a prefix.
    pub(super) fn reads(&self, property: &str) -> bool {
        let property = normalized(property);
        self.named.iter().any(|name| property.starts_with(name))
    }
}

fn normalized(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

/// The roles of the factories that a configuration class always defines.
fn factory_beans(class: &Class) -> impl Iterator<Item = Role> {
    let is_active = |modifiers: &Modifiers, names| {
        let is_condition = |name: &str| name == "Profile" || name.starts_with("Conditional");
        modifiers.annotation(names).is_some()
            && !modifiers.annotations.iter().any(|annotation| is_condition(&annotation.name))
    };
    let is_configuration =
        is_active(&class.modifiers, &["Configuration", "Component", "SpringBootApplication"][..]);
    let beans = class
        .functions
        .iter()
        .filter(move |function| is_configuration && is_active(&function.modifiers, &["Bean"][..]));
    beans.filter_map(|bean| {
        let returned = simple_name(bean.return_type.as_ref()?).trim_start_matches("DefaultKafka");
        FACTORIES.iter().find(|(_, name)| *name == returned).map(|(role, _)| *role)
    })
}
