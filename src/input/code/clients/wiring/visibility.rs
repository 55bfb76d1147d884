//! Decides whether code outside a module may use or define its Spring beans.

use std::{
    cell::LazyCell,
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
};

use super::bean_index::BeanIndex;
use crate::{
    base::{sort::sorted_unique, source::Source},
    input::{
        code::{
            build::ModuleListing,
            ir::{Modifiers, simple_name},
            keys::is_delivery_key,
            module::Module,
            site::Location,
            source_file::SourceFile,
        },
        frameworks::application::Application,
        layout::{Dependencies, Dependency, runtime_modules, source_root},
        search::{without_comments, words},
    },
    kafka::Role,
};

/// The words that mark the main class of a Spring Boot application.
pub(super) const APPLICATION: [&str; 2] = ["SpringBootApplication", "EnableAutoConfiguration"];

/// The words with which code starts a Spring Boot application, or marks the class that is started.
const LAUNCHERS: [&str; 5] = [
    "SpringApplication",
    "SpringBootConfiguration",
    "SpringApplicationBuilder",
    "SpringBootServletInitializer",
    "runApplication",
];

/// The words that show that XML or an adapter of Spring Integration may use any bean.
const INDIRECT_USES: [&str; 2] = ["ImportResource", "integration.kafka"];

/// The substrings that are looked for in other modules.
const WORDS: [&str; 15] = [
    INDIRECT_USES[0],
    INDIRECT_USES[1],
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

/// Returns the annotations of a module's main classes. Libraries use `EnableAutoConfiguration` too, so it counts only if
/// the module starts an application.
pub(super) fn main_classes(index: &BeanIndex<'_>) -> Vec<Location> {
    let annotations = index.mentions(&APPLICATION);
    // A main function may use a launcher from another module.
    let has_main = annotations.iter().any(|annotation| annotation.source.contains_any(&[" main("]));
    if has_main || index.has_any(&LAUNCHERS) {
        return annotations;
    }
    index.mentions(&APPLICATION[..1])
}

/// The [`WORDS`] that occur in the other modules of a build.
#[derive(Default)]
pub(super) struct Surroundings {
    /// Whether the module is an application, and nothing suggests Kafka code outside the repository.
    is_in_view: bool,
    /// Whether the module depends on other modules of the project, or on ready-made functions.
    pub has_libraries: bool,
    /// The roles that no property configures, if only an unfamiliar group of dependencies suggests outside code.
    unconfigured: Vec<Role>,
    /// The words in the modules that this one depends on, directly or not.
    in_dependencies: BTreeSet<&'static str>,
    /// The words in all modules that may be on the class path.
    in_libraries: BTreeSet<&'static str>,
}

struct LibraryWords(Vec<&'static str>);

struct WordsByModule(BTreeMap<PathBuf, BTreeSet<&'static str>>);

impl Surroundings {
    pub(super) fn of(index: &BeanIndex<'_>) -> Self {
        let module = index.module;
        let Some(main_class) = main_classes(index).pop() else { return Self::default() };
        let dependencies = module.dependencies();
        let mut surroundings = Self::in_other_modules(module, dependencies);

        let may_have_hidden_uses = !module.build().is_complete
            || module.sources.iter().any(|file| !file.is_test && file.source.contains_any(&INDIRECT_USES))
            || INDIRECT_USES.iter().any(|word| surroundings.dependency_has(word))
            || dependencies.libraries.iter().any(may_use_messaging_beans);
        if may_have_hidden_uses {
            return surroundings;
        }

        surroundings.is_in_view = !dependencies.has_unfamiliar_library();
        let application = Application::for_source_file(&module.files.path(&main_class.source), module.files);
        surroundings.unconfigured = vec![Role::Producer, Role::Consumer];
        if let Some(application) = &application {
            surroundings.unconfigured.retain(|role| !may_configure(application, *role));
        }
        surroundings
    }

    fn in_other_modules(module: &Module<'_>, dependencies: &Dependencies) -> Self {
        let is_application_code = |library: &Dependency| {
            matches!(library, Dependency::Project(_))
                || library
                    .group()
                    .is_some_and(|group| group.contains("cloud.fn") || group.contains("stream.app"))
        };
        let has_libraries =
            !dependencies.modules.is_empty() || dependencies.libraries.iter().any(is_application_code);
        let mut surroundings = Self { has_libraries, ..Self::default() };

        for library in &dependencies.modules {
            let root = &library.join("src");
            let words = module.files.cached(root, || {
                let sources = ModuleListing::for_root(root, module.files).sources(module.files);
                LibraryWords(sorted_unique(sources.iter().filter(|file| !file.is_test).flat_map(words_in)))
            });
            surroundings.in_dependencies.extend(&words.0);
            surroundings.in_libraries.extend(&words.0);
        }

        let modules = module.files.cached(module.search_root(), || WordsByModule::of(module));
        let may_hide_module = dependencies.may_hide_module();
        for (root, words) in modules.0.iter().filter(|(root, _)| *root != module.root) {
            let is_library = !words.contains(APPLICATION[0]);
            let is_dependency = (is_library && may_hide_module) || module.depends_on(root);
            if is_dependency {
                surroundings.in_dependencies.extend(words);
            }
            if is_dependency || is_library {
                surroundings.in_libraries.extend(words);
            }
        }
        surroundings
    }

    /// Whether code outside the module may mention one of `words`.
    pub(super) fn may_have(&self, words: &[&str]) -> bool {
        !self.is_in_view || words.iter().any(|word| self.in_libraries.contains(word))
    }

    /// Whether code outside the module may use Spring Boot's client for `role` through one of `words`.
    pub(super) fn may_use(&self, role: Role, words: &[&str]) -> bool {
        let may_be_used_unseen = !self.is_in_view && !self.unconfigured.contains(&role);
        may_be_used_unseen || words.iter().any(|word| self.in_libraries.contains(word))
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
                modules
                    .entry(source_root(directory, module.files).to_owned())
                    .or_default()
                    .extend(words_in(file));
            }
        }
        Self(modules)
    }
}

/// Returns the [`WORDS`] in a file. A bean method that returns a factory counts as a use of its default class, because
/// a helper may construct it.
fn words_in(file: &SourceFile) -> impl Iterator<Item = &'static str> {
    let code = LazyCell::new(|| without_comments(file.source.file_name(), file.source.bytes()));
    WORDS.into_iter().filter(move |word| {
        let is_in_code = file.source.contains_any(&[word]) && code.contains(word);
        is_in_code
            || word.strip_prefix("DefaultKafka").is_some_and(|interface| {
                file.source.contains_any(&["@Bean"]) && has_method_returning(file, interface)
            })
    })
}

fn has_method_returning(file: &SourceFile, class: &str) -> bool {
    if !file.source.contains_any(&[class]) {
        return false;
    }
    let Some(unit) = file.unit() else { return false };

    let mut methods = unit.all_classes().flat_map(|owner| &owner.functions);
    methods.any(|method| {
        method.return_type.as_deref().map(simple_name) == Some(class)
            && method.modifiers.annotation(&["Bean"]).is_some()
    })
}

fn may_configure(application: &Application, role: Role) -> bool {
    application.scenarios.iter().map(|scenario| &scenario.environment).any(|environment| {
        let shared = environment.definitions_under("spring.kafka.properties");
        !environment.unresolved.is_empty()
            || !environment.definitions_under(&format!("spring.kafka.{}", role.name())).is_empty()
            || shared.iter().any(|definition| is_delivery_key(&definition.property.name))
    })
}

/// Whether a library may send or listen through the application's beans, as a company's Kafka starter does.
fn may_use_messaging_beans(library: &Dependency) -> bool {
    const MESSAGING: [&str; 5] = ["-kafka", "kafka-", "messaging", "outbox", "-bus"];
    const PASSIVE: [&str; 14] = [
        "cloud-bus",
        "starter-bus-",
        "spring-integration-kafka",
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
    library.group().into_iter().chain([library.name()]).flat_map(|name| name.split('.')).any(is_unknown)
}

/// Finds an unconditional bean of one of `classes` in a library, in a class that the application scans or imports. That
/// class must also define the beans called `names`.
pub(super) fn scanned_factory(index: &BeanIndex<'_>, classes: &[&str], names: &[&str]) -> Option<Source> {
    let module = index.module;
    let main = index.mentions(&APPLICATION[..1]).pop()?;
    let main_package = &module.file(&main.source)?.unit()?.package;
    if main.source.contains_any(&["excludeFilters"]) {
        return None;
    }

    // Without a list of packages, Spring scans the package of the main class and those below it.
    let text = without_comments(main.source.file_name(), main.source.bytes());
    let scans = ["scanBasePackage", "ComponentScan("].into_iter().flat_map(|start| text.split(start).skip(1));
    let scans: String = scans.filter_map(|rest| rest.split_inclusive(')').next()).collect();
    let is_scanned = |package: &str| {
        package.match_indices('.').map(|(dot, _)| &package[..dot]).chain([package]).any(|above| {
            if scans.is_empty() { *above == **main_package } else { scans.contains(&format!("\"{above}\"")) }
        })
    };

    let imports: String = text.split("@Import(").skip(1).filter_map(|rest| rest.split(')').next()).collect();
    let is_imported = |package: &str, class: &str| {
        words(&imports).any(|word| word.trim_end_matches(".class") == class)
            && text.contains(&format!("import {package}.{class}"))
    };

    // Any other annotation may be a condition.
    let is_plain = |modifiers: &Modifiers, wanted: &str| {
        modifiers.annotation(&[wanted]).is_some()
            && modifiers.annotations.iter().all(|annotation| {
                [wanted, "EnableKafka", "Primary", "Qualifier", "RequiredArgsConstructor", "Slf4j"]
                    .contains(&&*annotation.name)
            })
    };

    let defines_factory = |file: &SourceFile| {
        if file.is_test || !file.source.contains_any(classes) {
            return false;
        }
        let Some(unit) = file.unit() else { return false };
        let [class] = &unit.classes[..] else { return false };
        let is_loaded = is_scanned(&unit.package) || is_imported(&unit.package, &class.name);
        if !is_loaded || !is_plain(&class.modifiers, "Configuration") {
            return false;
        }

        let beans: Vec<_> =
            class.functions.iter().filter(|method| is_plain(&method.modifiers, "Bean")).collect();
        let unnamed = beans.iter().filter(|bean| {
            bean.modifiers.annotations.iter().all(|annotation| annotation.arguments.is_empty())
        });
        let mut return_types = beans.iter().filter_map(|bean| bean.return_type.as_deref());
        names.iter().all(|name| unnamed.clone().any(|bean| *bean.name == **name))
            && return_types.any(|name| classes.contains(&simple_name(name)))
    };

    runtime_modules(module.root.parent()?, module.files).iter().find_map(|library| {
        let sources = ModuleListing::for_root(&library.join("src"), module.files).sources(module.files);
        sources.iter().find(|file| defines_factory(file)).map(|file| file.source.clone())
    })
}
