//! Reads from a module's build file which connectors it has, and whether a library may use its channels.

use crate::{base::source::Source, input::code::module::Module};

/// Returns the module's build file if it has Quarkus's Kafka connector.
pub(super) fn build_file(module: &Module<'_>) -> Option<Source> {
    let names = ["pom.xml", "build.gradle", "build.gradle.kts"].into_iter();
    names.filter_map(|name| module.files.source(&module.root.with_file_name(name)).ok()).find(|build| {
        build.contains_any(&["quarkus"]) && build.contains_any(&["messaging-kafka", "messaging.kafka"])
    })
}

pub(super) fn has_other_connector(build: &Source) -> bool {
    build.contains_any(&["messaging-amqp", "messaging-mqtt", "messaging-pulsar", "messaging-rabbitmq"])
}

/// Whether the build has the plugin that packages an application.
pub(super) fn is_application(build: &Source) -> bool {
    build.contains_any(&["quarkus-maven-plugin", "'io.quarkus'", "\"io.quarkus\""])
}

/// Whether the module is an application, and has only dependencies that use no channels.
pub(super) fn is_self_contained(build: &Source) -> bool {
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
    /// The forms of dependencies whose groups are declared elsewhere or are not read.
    const INDIRECT: [&str; 6] = ["<parent>", "project(", "projects.", "libs", "group:", "(group"];
    let text = String::from_utf8_lossy(build.bytes());
    let is_maven = build.file_name() == "pom.xml";
    let groups: Vec<&str> = if is_maven {
        text.split("<dependency>").skip(1).filter_map(|rest| Some(rest.split_once("<groupId>")?.1)).collect()
    } else {
        text.split(['"', '\'']).filter(|part| part.contains(':') && !part.contains([' ', '/'])).collect()
    };
    is_application(build)
        && !build.contains_any(&INDIRECT)
        && groups.iter().all(|group| PASSIVE.iter().any(|known| group.starts_with(known)))
}
