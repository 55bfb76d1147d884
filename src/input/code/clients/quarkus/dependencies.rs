//! Reads from a module's dependencies which connectors it has, and whether a library may use its channels.

use crate::input::{
    code::module::Module,
    layout::{BuildFiles, Dependencies, Dependency},
};

/// Whether the module uses Quarkus, and has the Kafka connector.
pub(super) fn has_kafka_connector(module: &Module<'_>) -> bool {
    let dependencies = module.dependencies();
    dependencies.has_library(&["messaging-kafka"])
        && (dependencies.has_library(&["quarkus"]) || is_application(module))
}

pub(super) fn has_other_connector(module: &Module<'_>) -> bool {
    module.dependencies().has_library(&[
        "messaging-amqp",
        "messaging-mqtt",
        "messaging-pulsar",
        "messaging-rabbitmq",
    ])
}

/// Whether the build has the plugin that packages an application.
pub(super) fn is_application(module: &Module<'_>) -> bool {
    BuildFiles::of(module.directory(), module.files).has_plugin(&["quarkus-maven-plugin", "io.quarkus"])
}

/// Whether the module is an application, and has only dependencies that use no channels.
pub(super) fn is_self_contained(module: &Module<'_>) -> bool {
    const PASSIVE: [&str; 13] = [
        "${quarkus",
        "com.fasterxml",
        "io.confluent",
        "io.quarkus",
        "io.rest-assured",
        "io.smallrye",
        "org.apache.kafka",
        "org.assertj",
        "org.awaitility",
        "org.jetbrains",
        "org.mapstruct",
        "org.projectlombok",
        "org.testcontainers",
    ];

    let is_passive = |library: &Dependency| {
        library.group().is_some_and(|group| PASSIVE.iter().any(|prefix| group.starts_with(prefix)))
    };
    let Dependencies { libraries, modules, has_outside_parent } = module.dependencies();
    is_application(module) && modules.is_empty() && !has_outside_parent && libraries.iter().all(is_passive)
}
