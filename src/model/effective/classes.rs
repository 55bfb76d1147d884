//! Determines which classes each release of the Java client can load and instantiate.

use super::{Reason, problem::Impact, resolution::Resolution};
use crate::{
    base::version::{Version, release, releases},
    kafka::{Class, ClassKind, KeyId, Value, class_named, key},
};

/// The result of looking up a class name.
#[derive(Clone, Copy)]
pub(super) enum ClassLookup {
    /// A plug-in class that kafka-clients ships.
    Known(&'static Class),
    /// A class that exists but implements no Kafka plug-in interface.
    Unrelated,
    /// A class that cannot be on any class path.
    Missing,
    /// A class that may or may not be on the application's class path.
    External,
}

/// Returns the exception that a client throws for a missing class.
///
/// This is `default` unless the name is an existing class spelled with slashes. From 2.2.2 (except 2.3.0),
/// the client tries the class loader first, which finds that class and then throws `NoClassDefFoundError`.
pub(super) fn missing_class_exception(name: &str, version: Version, default: &'static str) -> &'static str {
    let by_loader = version == release!("2.2.2") || version >= release!("2.3.1");
    let loader_finds_class =
        by_loader && name.contains('/') && class_named(&name.replace('/', "."), version).is_some();
    if loader_finds_class { "NoClassDefFoundError" } else { default }
}

/// Looks up a class as a client of the given release would.
pub(super) fn lookup(name: &str, version: Version) -> ClassLookup {
    if let Some(class) = class_named(name, version) {
        return ClassLookup::Known(class);
    }
    if name.is_empty()
        || name.contains(['/', ' ', ';', ',', '"', '\'', '-'])
        || LIBRDKAFKA_ASSIGNORS.contains(&name)
    {
        return ClassLookup::Missing;
    }
    if JAVA_CLASSES.contains(&name) || UNRELATED_PACKAGES.iter().any(|package| name.starts_with(package)) {
        return ClassLookup::Unrelated;
    }
    // A kafka-clients class without its package. Assume that the default package has no class of that name.
    if !name.contains('.') && Class::all().iter().any(|class| class.name.rsplit('.').next() == Some(name)) {
        return ClassLookup::Missing;
    }
    // Applications do not add classes to these packages.
    let reserved = ["org.apache.kafka.clients.", "org.apache.kafka.common.", "java."];
    if reserved.iter().any(|package| name.starts_with(package)) {
        ClassLookup::Missing
    } else {
        ClassLookup::External
    }
}

/// Returns the exception thrown when a framework parses a class name, if the class cannot be on any class
/// path.
#[must_use]
pub fn missing_class(name: &str, version: Version) -> Option<&'static str> {
    matches!(lookup(name, version), ClassLookup::Missing)
        .then(|| missing_class_exception(name, version, "ConfigException"))
}

/// The names of librdkafka's assignors. The default Java package is assumed to have no classes with these
/// names.
const LIBRDKAFKA_ASSIGNORS: [&str; 3] = ["range", "roundrobin", "sticky"];

/// Packages that implement no Kafka interface, but contain classes that an IDE suggests for
/// `StringSerializer`.
const UNRELATED_PACKAGES: [&str; 5] = [
    "com.esotericsoftware.kryo.",
    "com.fasterxml.jackson.",
    "com.google.gson.",
    "org.codehaus.jackson.",
    "tools.jackson.",
];

/// Java standard library classes that appear in examples and mistaken settings.
const JAVA_CLASSES: [&str; 7] = [
    "java.lang.Integer",
    "java.lang.Long",
    "java.lang.Object",
    "java.lang.String",
    "java.util.ArrayList",
    "java.util.HashMap",
    "java.util.Properties",
];

impl Resolution<'_> {
    /// Checks that the client's constructor can instantiate a CLASS setting
    /// (`AbstractConfig.getConfiguredInstance`).
    pub(super) fn instantiate(&mut self, key: KeyId, kind: ClassKind) {
        let Some(Value::Text(name)) = self.known_value(key) else { return };
        match lookup(name, self.version) {
            ClassLookup::Known(class) if !class.instantiable => {
                self.reject(Reason::NotInstantiable, key, &[], Impact::throws_wrapped("KafkaException"));
            }
            ClassLookup::Known(class) if class.kind != kind => {
                self.reject(Reason::WrongClass, key, &[], Impact::throws_wrapped("KafkaException"));
            }
            ClassLookup::Known(class) if self.lacks_element_class(key, class.name) => {
                self.reject(Reason::NotInstantiable, key, &[], Impact::throws_wrapped("ConfigException"));
            }
            ClassLookup::Unrelated => {
                self.reject(Reason::WrongClass, key, &[], Impact::throws_wrapped("KafkaException"));
            }
            _ => {}
        }
    }

    /// Checks a CLASS setting that the client instantiates with `Utils.newInstance` and then casts.
    pub(super) fn instantiate_and_cast(&mut self, key: KeyId, kind: ClassKind) {
        let Some(class) = self.configured_class(key) else { return };
        match class {
            ClassLookup::Known(class) if !class.instantiable => {
                self.reject(Reason::NotInstantiable, key, &[], Impact::throws_wrapped("KafkaException"));
            }
            ClassLookup::Known(class) if class.kind == kind => {}
            ClassLookup::Known(_) | ClassLookup::Unrelated => {
                self.reject(Reason::ClassCast, key, &[], Impact::throws_wrapped("ClassCastException"));
            }
            ClassLookup::Missing | ClassLookup::External => {}
        }
    }

    /// Looks up the class configured for `key`, if any.
    pub(super) fn configured_class(&self, key: KeyId) -> Option<ClassLookup> {
        let name = self.text(key)?;
        Some(lookup(name, self.version))
    }

    /// Whether a `ListSerializer` or `ListDeserializer` (3.0.0, KIP-466) lacks the settings for its element
    /// or list type. Those settings are not client keys.
    fn lacks_element_class(&self, key: KeyId, class: &str) -> bool {
        let side = if matches!(key, key::KEY_SERIALIZER | key::KEY_DESERIALIZER) { "key" } else { "value" };
        let lacks = |part| {
            !self.raw_settings.iter().any(|line| line.key == format!("default.list.{side}.serde.{part}"))
        };
        if class.ends_with(".ListSerializer") {
            return lacks("inner");
        }
        class.ends_with(".ListDeserializer") && (lacks("type") || lacks("inner"))
    }

    /// Checks that the metrics reporters can be instantiated. From 3.7.0 to 3.9.2, a failure triggers a bug
    /// in the producer and consumer: they clean up a telemetry reporter that does not exist yet, and throw
    /// `bug` instead.
    pub(super) fn instantiate_reporters(&mut self, bug: Option<Impact>) {
        let before = self.problems.len();
        self.instantiate_all(key::METRIC_REPORTERS, ClassKind::MetricsReporter);
        if let Some(bug) = bug
            && releases!("3.7.0".."4.0.0").contains(self.version)
        {
            for problem in &mut self.problems[before..] {
                problem.cause = Reason::NullPointerBug.into();
                problem.with.extend(problem.key.take());
                problem.impact = bug.certain_if(problem.impact.is_fatal());
            }
        }

        if self.version >= release!("0.10.0.0") {
            self.check_client_id_for_jmx();
        }
    }

    /// Checks that the client id is valid in an MBean name, which uses it unescaped up to 0.11.0.3. The
    /// failure occurs with the first metric, which 0.9 creates late.
    pub(super) fn check_client_id_for_jmx(&mut self) {
        if self.version >= release!("1.0.0") {
            return;
        }
        let Some(id) = self.text(key::CLIENT_ID) else { return };

        // `javax.management.ObjectName` has separate rules for a quoted value.
        let quoted = id.len() > 1
            && id.starts_with('"')
            && id.ends_with('"')
            && !id[1..id.len() - 1].contains(['"', '\\', '*', '?']);
        let has_unquoted_delimiter = !quoted && id.contains([':', ',', '=', '"']);

        let exception = if id.contains('\n') || has_unquoted_delimiter {
            "KafkaException"
        } else if id.contains(['*', '?']) {
            "IllegalArgumentException"
        } else {
            return;
        };
        self.reject(Reason::ClientIdNotAJmxName, key::CLIENT_ID, &[], Impact::throws_wrapped(exception));
    }

    /// Checks that the assignors can be instantiated. A class of the wrong type causes a `ClassCastException`
    /// only up to 2.3.1.
    pub(super) fn instantiate_assignors(&mut self) {
        let before = self.problems.len();
        self.instantiate_all(key::PARTITION_ASSIGNMENT_STRATEGY, ClassKind::Assignor);
        if self.version >= release!("2.4.0") {
            let problems = self.problems[before..].iter_mut();
            for problem in problems.filter(|problem| problem.cause == Reason::ClassCast.into()) {
                problem.cause = Reason::WrongClass.into();
                problem.impact.exception = "KafkaException";
            }
        }
    }

    /// Checks that the client's constructor can instantiate each class in a LIST setting
    /// (`AbstractConfig.getConfiguredInstances`).
    pub(super) fn instantiate_all(&mut self, key: KeyId, kind: ClassKind) {
        let Some(Value::List(list)) = self.known_value(key) else { return };
        // Classes that a framework sets are always on its class path.
        if !self.is_set(key) || self.is_set_by_framework(key) {
            return;
        }

        let names: Vec<String> = list.iter().map(|name| (*name).to_owned()).collect();
        for name in names {
            let (reason, exception, certain) = match lookup(&name, self.version) {
                ClassLookup::Known(class) if !class.instantiable => {
                    (Reason::NotInstantiable, "KafkaException", true)
                }
                ClassLookup::Known(class) if class.kind != kind => {
                    (Reason::ClassCast, "ClassCastException", true)
                }
                ClassLookup::Unrelated => (Reason::ClassCast, "ClassCastException", true),
                ClassLookup::Known(_) => continue,
                ClassLookup::Missing => (
                    Reason::ClassNotFoundLate,
                    missing_class_exception(&name, self.version, "KafkaException"),
                    true,
                ),
                ClassLookup::External => (Reason::ClassNotFoundLate, "KafkaException", false),
            };
            self.record(reason, Some(key), &[], Impact::throws_wrapped(exception).certain_if(certain)).part =
                Some(name);
        }
    }
}
