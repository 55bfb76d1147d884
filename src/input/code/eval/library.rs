//! Evaluates names and calls that refer to code outside the module, with models of Kafka's and Spring's APIs.

use super::{
    machine::Machine,
    methods::never_returns_null,
    names::{ClassRef, Global, KAFKA_PROPERTIES, find_client_target},
    value::{Call, Symbol, SymbolicValue, Width},
};
use crate::{
    input::code::{
        constants::{LibraryConstant, constant},
        ir::{Name, simple_name},
        jvm::FS2_CONSTANTS,
        site::{ConfigStep, RuntimeType},
        target::ClientTarget,
    },
    kafka::Role,
};

impl Machine<'_> {
    /// Returns the value of a name outside the module.
    pub(super) fn eval_external_name(&mut self, path: Name) -> SymbolicValue {
        if let Some(value) = self.library_constant(&path) {
            return value;
        }
        match (constant(&path), short_name(&path)) {
            (Some(LibraryConstant::String(text)), _) => SymbolicValue::text(text),
            (Some(LibraryConstant::Int(number)), _) => SymbolicValue::Number(number, Width::Int),
            (Some(LibraryConstant::Long(number)), _) => SymbolicValue::Number(number, Width::Long),
            (Some(LibraryConstant::Boolean(value)), _) => SymbolicValue::Boolean(value),
            (Some(LibraryConstant::Documentation(key)), _) => SymbolicValue::Documentation(key),
            (Some(LibraryConstant::Enum), _) => SymbolicValue::Enum(path),
            (_, "Integer.MAX_VALUE" | "Int.MAX_VALUE" | "Int.MaxValue") => {
                SymbolicValue::Number(i32::MAX.into(), Width::Int)
            }
            (_, "Long.MAX_VALUE" | "Long.MaxValue") => SymbolicValue::Number(i64::MAX, Width::Long),
            (_, "time.Millisecond") => SymbolicValue::Duration(1),
            (_, "time.Second") => SymbolicValue::Duration(1000),
            (_, "time.Minute") => SymbolicValue::Duration(60_000),
            (_, "time.Hour") => SymbolicValue::Duration(3_600_000),
            (_, "Boolean.TRUE") => SymbolicValue::Boolean(true),
            (_, "Boolean.FALSE") => SymbolicValue::Boolean(false),
            (_, "Map.empty") => SymbolicValue::Map(self.new_map()),
            (_, "UUID.randomUUID") => SymbolicValue::RandomUuid,
            _ if path.starts_with("io.confluent.") && path.ends_with(".SCHEMA_REGISTRY_URL_CONFIG") => {
                SymbolicValue::text("schema.registry.url")
            }
            _ => self.fs2_constant(&path).map_or(SymbolicValue::External(path), SymbolicValue::text),
        }
    }

    /// Returns the setting value that an fs2-kafka constant represents.
    fn fs2_constant(&self, path: &str) -> Option<&'static str> {
        let name = path.strip_prefix("fs2.kafka.").or_else(|| {
            self.frame.class.unit.imports.iter().any(|import| &*import.path == "fs2.kafka").then_some(path)
        })?;
        FS2_CONSTANTS.iter().find(|(constant, _)| *constant == name).map(|(_, text)| *text)
    }

    /// Constructs a settings object when a method is called directly on its class, as in
    /// `ProducerSettings[IO, K, V].withAcks(…)`.
    pub(super) fn construct_implicit_settings(
        &mut self,
        receiver: &SymbolicValue,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        let SymbolicValue::External(path) = receiver else { return None };
        if !call.name.starts_with("with") {
            return None;
        }

        let target = find_client_target(&self.frame.class.unit, path)?;
        Some(self.construct(target, Call { operands: &[], ..call }))
    }

    /// Whether `path.name` without parentheses is a call that starts a builder, as it can be in Scala.
    pub(super) fn is_implicit_library_call(&self, path: &str, name: &str) -> bool {
        self.dialect().has_implicit_calls
            && name.starts_with(char::is_lowercase)
            && (self.target_of_accessor(name).is_some()
                || find_client_target(&self.frame.class.unit, &format!("{path}.{name}")).is_some())
    }

    /// Looks up the client builder returned by a zero-argument method such as Spark's `readStream`.
    pub(super) fn target_of_accessor(&self, method: &str) -> Option<&'static ClientTarget> {
        let unit = &self.frame.class.unit;
        let is_imported = |package| unit.imports.iter().any(|import| import.path.starts_with(package));
        unit.dialect.targets.iter().find(|target| {
            target.accessors.iter().any(|(name, package)| *name == method && package.is_none_or(is_imported))
        })
    }

    /// Evaluates a class literal such as `X.class`.
    pub(super) fn class_object(&mut self, scope: &ClassRef, name: &str) -> SymbolicValue {
        match self.resolver.resolve(scope, name) {
            // Rules report any class in Kafka's own packages as missing if it is not in the jar.
            Global::Class(class) if !class.unit.package.starts_with("org.apache.kafka.") => {
                SymbolicValue::ClassObject(class.binary_name())
            }
            Global::External(path) if path.starts_with(char::is_lowercase) && path.contains('.') => {
                let class = without_package(&path);
                SymbolicValue::ClassObject(
                    format!("{}{}", &path[..path.len() - class.len()], class.replace('.', "$")).into(),
                )
            }
            _ => self.unknown_of_type(Some(&"Class".into())),
        }
    }

    /// Returns the qualified name of an external class or of an object's external type.
    fn external_type(&self, value: &SymbolicValue) -> Option<Name> {
        match value {
            SymbolicValue::External(path) => Some(path.clone()),
            SymbolicValue::Unknown(symbol) => {
                match symbol.declared_type.as_ref().map(|(name, scope)| self.resolver.resolve(scope, name))? {
                    Global::External(path) => Some(path),
                    _ => None,
                }
            }
            _ => None,
        }
    }

    /// Whether the receiver belongs to a library that never modifies a configuration passed to it.
    pub(super) fn is_kafka_library(&self, receiver: &SymbolicValue) -> bool {
        const PACKAGES: &[&str] = &[
            "org.apache.kafka.clients.",
            "org.apache.kafka.common.",
            "org.apache.kafka.streams.",
            "io.confluent.kafka.",
            "org.springframework.kafka.support.",
        ];
        self.external_type(receiver).is_some_and(|path| {
            PACKAGES.iter().any(|package| path.starts_with(package)) && !path.contains("Util")
        })
    }

    /// Calls an external function that is not modelled. The result is unknown, but has a known type if the
    /// function is a constructor.
    pub(super) fn call_external(&mut self, path: &Name, call: Call<'_>) -> SymbolicValue {
        let result = self.call_unknown(&SymbolicValue::External(path.clone()), call);
        if !self.dialect().is_jvm || !call.name.starts_with(char::is_uppercase) {
            return result;
        }
        let declared_type = Some((path.clone(), self.frame.class.clone()));
        SymbolicValue::Unknown(Symbol { declared_type, is_new: true, ..self.new_symbol() }.into())
    }

    /// Calls a constructor or static function outside the module; `None` if it is not modelled.
    pub(super) fn call_library(&mut self, path: &str, call: Call<'_>) -> Option<SymbolicValue> {
        if let Some(target) = find_client_target(&self.frame.class.unit, path) {
            return Some(self.construct(target, call));
        }
        if let Some(result) = self.call_typed_library(path, call) {
            return Some(result);
        }
        if path == "globals" {
            self.invalidate_fields(
                &SymbolicValue::Static(self.frame.class.enclosing_classes().last()?),
                call.location,
            );
        }
        if !self.dialect().is_jvm {
            return None;
        }

        let name = short_name(path);
        let is_mutable = path.contains("mutable.") && !path.contains("immutable.");
        self.create_map(name, is_mutable, call)
            .or_else(|| self.call_standard_library(name, call))
            .or_else(|| self.call_precondition(name, call))
            .or_else(|| self.call_kafka_helper(name, call))
            .or_else(|| self.call_well_known_method(&SymbolicValue::External(path.into()), call))
    }

    fn call_kafka_helper(&mut self, name: &str, call: Call<'_>) -> Option<SymbolicValue> {
        let prefix = match name {
            "StreamsConfig.producerPrefix" => "producer.",
            "StreamsConfig.consumerPrefix" => "consumer.",
            "StreamsConfig.mainConsumerPrefix" => "main.consumer.",
            "StreamsConfig.restoreConsumerPrefix" => "restore.consumer.",
            "StreamsConfig.globalConsumerPrefix" => "global.consumer.",
            "StreamsConfig.adminClientPrefix" => "admin.",
            "StreamsConfig.topicPrefix" => "topic.",
            "KafkaTestUtils.producerProps" => return Some(self.new_library_map(TEST_PRODUCER_KEYS, call)),
            "KafkaTestUtils.consumerProps" => return Some(self.new_library_map(TEST_CONSUMER_KEYS, call)),
            _ if name.starts_with("Serdes.") => {
                return Some(
                    self.unknown_of_type(Some(&"org.apache.kafka.common.serialization.Serde".into())),
                );
            }
            _ => return None,
        };
        Some(self.concatenate(&SymbolicValue::text(prefix), &call.operands.first()?.value))
    }

    /// Models a map returned by a library helper. It contains `keys` with unknown values, since those vary
    /// between library releases.
    fn new_library_map(&mut self, keys: &[&str], call: Call<'_>) -> SymbolicValue {
        let map = self.new_map();
        let place = call.library_write_location();
        for key in keys {
            let value = self.unknown();
            self.write(map, &Name::from(*key), Some(&value), &place);
        }
        SymbolicValue::Map(map)
    }

    /// Calls a method of an object whose class is outside the module; `None` if it is not modelled.
    pub(super) fn call_library_method(
        &mut self,
        receiver: &SymbolicValue,
        call: Call<'_>,
    ) -> Option<SymbolicValue> {
        let role = match &**call.name {
            "buildProducerProperties" => Role::Producer,
            "buildConsumerProperties" => Role::Consumer,
            "buildAdminProperties" => Role::Admin,
            "buildStreamsProperties" => Role::Streams,
            "getProperty" | "getRequiredProperty" if self.is_bean_of_type(receiver, SPRING_ENVIRONMENT) => {
                return self.eval_property_lookup(call);
            }
            _ => {
                return self
                    .call_scalar_method(receiver, call)
                    .or_else(|| self.call_well_known_method(receiver, call));
            }
        };

        if !self.is_bean_of_type(receiver, &KAFKA_PROPERTIES) {
            return None;
        }
        let map = self.new_map();
        self.add_step(map, ConfigStep::Application(role, call.location.clone()));
        Some(SymbolicValue::Map(map))
    }

    fn is_bean_of_type(&self, value: &SymbolicValue, classes: &[&str]) -> bool {
        matches!(value, SymbolicValue::Unknown(symbol) if symbol.is_bean)
            && self.external_type(value).is_some_and(|path| classes.contains(&&*path))
    }

    /// Evaluates a string property lookup on Spring's `Environment`.
    fn eval_property_lookup(&mut self, call: Call<'_>) -> Option<SymbolicValue> {
        let name = match call.operands {
            [name] => name,
            // Any other second argument may be a class to convert to.
            [name, default] if default.value.known_text().is_some() => name,
            _ => return None,
        };
        let name = name.value.known_text().filter(|name| !name.contains([':', '{', '}']))?;
        let default = call.operands.get(1).map(|default| format!(":{}", default.value.to_java_string()));
        let template = format!("${{{name}{}}}", default.unwrap_or_default());
        if let Some(found) = self.resolver.environment.interpolate(&template, false) {
            return self.convert_property(&found, &RuntimeType::String);
        }
        let unknown = self.symbolic_result(&template, &[]);
        let unknown = if never_returns_null(call.name) { unknown.non_null() } else { unknown };
        Some(self.with_property_default(unknown, &template, Some(&RuntimeType::String), call.location))
    }

    /// Evaluates the methods that are recognised by name alone, regardless of the receiver.
    fn call_well_known_method(&mut self, receiver: &SymbolicValue, call: Call<'_>) -> Option<SymbolicValue> {
        match (&**call.name, call.operands) {
            ("getClass" | "javaClass", []) => Some(match receiver {
                SymbolicValue::Unknown(symbol) if symbol.is_new => {
                    symbol.declared_type.as_ref().map(|(name, scope)| self.class_object(scope, name))?
                }
                _ => self.unknown_of_type(Some(&"Class".into())),
            }),
            ("getClassLoader" | "getContextClassLoader" | "getSystemClassLoader", [])
            | ("classLoader", _) => Some(self.unknown_of_type(Some(&"ClassLoader".into()))),
            ("getResourceAsStream" | "getSystemResourceAsStream", [path]) => {
                let path = path.value.known_text()?;
                // A class loader resolves paths from the root; a class does so only if the path starts with a
                // slash.
                let is_loader = self
                    .external_type(receiver)
                    .is_some_and(|name| name.to_lowercase().contains("classloader"));
                Some(SymbolicValue::Resource(if is_loader {
                    path.clone()
                } else {
                    path.strip_prefix('/')?.into()
                }))
            }
            (method, []) => Some(self.construct(self.target_of_accessor(method)?, call)),
            _ => None,
        }
    }
}

const SPRING_ENVIRONMENT: &[&str] =
    &["org.springframework.core.env.Environment", "org.springframework.core.env.ConfigurableEnvironment"];
const TEST_PRODUCER_KEYS: &[&str] = &[
    "bootstrap.servers",
    "retries",
    "batch.size",
    "linger.ms",
    "buffer.memory",
    "key.serializer",
    "value.serializer",
];
const TEST_CONSUMER_KEYS: &[&str] = &[
    "bootstrap.servers",
    "group.id",
    "enable.auto.commit",
    "auto.commit.interval.ms",
    "session.timeout.ms",
    "auto.offset.reset",
    "key.deserializer",
    "value.deserializer",
];

/// Strips the package from a name in a modelled library, giving for example `Map.of`. Other names are
/// returned unchanged.
fn short_name(path: &str) -> &str {
    const ROOTS: &[&str] = &[
        "java.",
        "kotlin.",
        "scala.",
        "collection.",
        "com.google.common.",
        "org.apache.flink.api.common.time.",
        "org.apache.kafka.",
        "org.springframework.kafka.",
    ];
    if ROOTS.iter().any(|root| path.starts_with(root)) { without_package(path) } else { path }
}

fn without_package(path: &str) -> &str {
    let mut rests = path.match_indices('.').map(|(dot, _)| &path[dot + 1..]);
    rests.find(|rest| rest.starts_with(char::is_uppercase)).unwrap_or_else(|| simple_name(path))
}
