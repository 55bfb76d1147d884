//! Decides whether code outside a module may use or define its Spring beans.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
};

use super::bean_index::BeanIndex;
use crate::{
    input::application::Application,
    input::code::{
        keys::is_delivery_key,
        module::{Module, find_module_root},
    },
    kafka::Role,
};

/// The words that mark the main class of a Spring Boot application.
pub(super) const APPLICATION: [&str; 2] = ["SpringBootApplication", "EnableAutoConfiguration"];

/// The substrings that are looked for in other modules.
const WORDS: [&str; 13] = [
    APPLICATION[0],
    "@KafkaListener",
    "ConsumerFactory",
    "DefaultKafkaConsumerFactory",
    "DefaultKafkaProducerFactory",
    "EnableKafkaStreams",
    "KafkaListenerContainerFactory",
    "KafkaOperations",
    "KafkaTemplate",
    "ProducerFactory",
    "RetryableTopic",
    "SendTo",
    "cloud.stream",
];

/// The [`WORDS`] that occur in the other modules of a build.
#[derive(Default)]
pub(super) struct Surroundings {
    /// Whether the module is an application, and nothing suggests Kafka code outside the repository.
    is_in_view: bool,
    /// The roles that no property configures, if only an unfamiliar group of dependencies suggests outside code.
    unconfigured: Vec<Role>,
    /// The words in the modules that the build file names.
    in_dependencies: BTreeSet<&'static str>,
    /// The words in all modules that may be on the class path.
    in_libraries: BTreeSet<&'static str>,
}

struct WordsByModule(BTreeMap<PathBuf, BTreeSet<&'static str>>);

impl Surroundings {
    pub(super) fn of(index: &BeanIndex<'_>) -> Self {
        let module = index.module;
        let Some(main_class) = index.mentions(&APPLICATION).pop() else { return Self::default() };
        let mut found = Self::default();
        if module.build().is_complete
            && !index.has_any(&["ImportResource"])
            && !any_dependency_list(module, has_messaging_library)
        {
            found.is_in_view = !any_dependency_list(module, has_unknown_group);
            let application =
                Application::for_source_file(&module.files.path(&main_class.source), module.files);
            found.unconfigured = vec![Role::Producer, Role::Consumer];
            found
                .unconfigured
                .retain(|role| !application.as_ref().is_some_and(|one| may_configure(one, *role)));
        }
        let modules = module.files.cached(module.build_root(), || WordsByModule::of(module));
        for (root, words) in modules.0.iter().filter(|(root, _)| *root != module.root) {
            let is_dependency = module.depends_on(root);
            if is_dependency {
                found.in_dependencies.extend(words);
            }
            if is_dependency || !words.contains(APPLICATION[0]) {
                found.in_libraries.extend(words);
            }
        }
        found
    }

    /// Whether code outside the module may mention one of `words`.
    pub(super) fn may_have(&self, words: &[&str]) -> bool {
        !self.is_in_view || words.iter().any(|word| self.in_libraries.contains(word))
    }

    /// Whether code outside the module may use Spring Boot's client for `role` through one of `words`.
    pub(super) fn may_use(&self, role: Role, words: &[&str]) -> bool {
        !self.is_in_view && !self.unconfigured.contains(&role)
            || words.iter().any(|word| self.in_libraries.contains(word))
    }

    pub(super) fn dependency_has(&self, word: &str) -> bool {
        self.in_dependencies.contains(word)
    }
}

impl WordsByModule {
    fn of(module: &Module<'_>) -> Self {
        let mut modules = BTreeMap::<_, BTreeSet<_>>::new();
        for file in module.build().files_in_kafka_modules(module.files) {
            if !file.is_test
                && file.source.contains_any(&["afka", "cloud.stream", APPLICATION[0]])
                && let Some(directory) = file.path.parent()
            {
                let words = WORDS.into_iter().filter(|word| file.source.contains_any(&[*word]));
                modules
                    .entry(find_module_root(directory, module.files).to_owned())
                    .or_default()
                    .extend(words);
            }
        }
        Self(modules)
    }
}

fn may_configure(application: &Application, role: Role) -> bool {
    application.scenarios.iter().map(|scenario| &scenario.environment).any(|environment| {
        let shared = environment.definitions_under("spring.kafka.properties");
        !environment.unresolved.is_empty()
            || !environment.definitions_under(&format!("spring.kafka.{}", role.name())).is_empty()
            || shared.iter().any(|found| is_delivery_key(&found.property.name))
    })
}

/// Whether the build file has a dependency that may send or listen through the application's beans, such as a
/// company's Kafka starter.
fn has_messaging_library(dependencies: &str) -> bool {
    const MESSAGING: [&str; 5] = ["-kafka", "kafka-", "messaging", "outbox", "-bus"];
    const PASSIVE: [&str; 11] = [
        "spring-kafka",
        "spring-boot-",
        "spring-messaging",
        "stream-binder",
        "starter-stream",
        "kafka-clients",
        "kafka-streams",
        "reactor-kafka",
        "serializer",
        "schema-registry",
        "test",
    ];
    let is_unknown = |artifact: &str| {
        MESSAGING.iter().any(|part| artifact.contains(part))
            && !PASSIVE.iter().any(|part| artifact.contains(part))
    };
    dependencies.split(|next: char| !next.is_alphanumeric() && next != '-').any(is_unknown)
}

/// Whether the text of the dependencies in one of the module's build files satisfies `predicate`.
fn any_dependency_list(module: &Module<'_>, predicate: fn(&str) -> bool) -> bool {
    [("pom.xml", "<dependencies>"), ("build.gradle", "dependencies"), ("build.gradle.kts", "dependencies")]
        .iter()
        .any(|(name, start)| {
            module.files.source(&module.root.with_file_name(name)).is_ok_and(|source| {
                let text = String::from_utf8_lossy(source.bytes());
                predicate(text.split_once(start).unwrap_or_default().1)
            })
        })
}

/// Whether a Maven or Gradle dependency comes from a group that may wrap Spring's clients under any name.
fn has_unknown_group(dependencies: &str) -> bool {
    const WELL_KNOWN: &[&str] = &[
        "ch.qos",
        "com.fasterxml",
        "com.github.ben-manes",
        "com.google",
        "com.h2database",
        "com.mysql",
        "com.squareup",
        "com.zaxxer",
        "commons-",
        "io.confluent",
        "io.github.openfeign",
        "io.github.resilience4j",
        "io.grpc",
        "io.jsonwebtoken",
        "io.micrometer",
        "io.mockk",
        "io.opentelemetry",
        "io.projectreactor",
        "io.rest-assured",
        "io.springfox",
        "io.swagger",
        "jakarta",
        "javax",
        "junit",
        "mysql",
        "net.logstash",
        "org.apache",
        "org.assertj",
        "org.awaitility",
        "org.flywaydb",
        "org.hibernate",
        "org.jetbrains",
        "org.junit",
        "org.liquibase",
        "org.mapstruct",
        "org.mariadb",
        "org.mockito",
        "org.modelmapper",
        "org.mongodb",
        "org.openapitools",
        "org.postgresql",
        "org.projectlombok",
        "org.slf4j",
        "org.spring",
        "org.testcontainers",
        "org.webjars",
        "redis.clients",
    ];
    let maven =
        dependencies.split("<dependency>").skip(1).filter_map(|rest| Some(rest.split_once("<groupId>")?.1));
    let is_coordinate = |text: &&str| {
        text.contains(':')
            && !text.contains(|c: char| c.is_whitespace() || c == '/')
            && !text.starts_with(':')
    };
    let gradle = dependencies.split(['"', '\'']).filter(is_coordinate);
    // The groups in a version catalog or in Gradle's map notation are not read.
    ["libs.", "group:"].iter().any(|form| dependencies.contains(form))
        || maven
            .chain(gradle)
            .any(|group| !WELL_KNOWN.iter().any(|known| group.trim_start().starts_with(known)))
}
