//! The Python front end: confluent-kafka, kafka-python and aiokafka.
//!
//! A file's syntax tree goes in, and its IR comes out. Read `lower_file` in `declarations.rs` first.
//! This file describes the client classes of the three libraries.

mod declarations;
mod expressions;
mod statements;

use super::{
    bindings::TOPIC_SETTINGS,
    ir::LanguageSpec,
    syntax::FrontEnd,
    target::{ClientTarget, Configuration, Conversion},
};
use crate::{input::client::ClientLibrary, kafka::Role};

pub(super) static FRONT_END: FrontEnd = FrontEnd {
    // Each function declares all its variables at its start, so block scope is function scope.
    dialect: LanguageSpec {
        name: "python",
        is_jvm: false,
        has_implicit_calls: false,
        targets: TARGETS,
        job_methods: &[],
        deriving_methods: &[],
    },
    extensions: &["py"],
    markers: &["confluent_kafka", "aiokafka", "from kafka", "import kafka"],
    line_comment: "#",
    grammar: || tree_sitter_python::LANGUAGE.into(),
    file: declarations::lower_file,
    expression: statements::lower_statement,
    blocks: &["module", "block"],
};

const TARGETS: &[ClientTarget] = &[
    confluent_target(Role::Producer, &["confluent_kafka.Producer", "confluent_kafka.cimpl.Producer"]),
    confluent_target(Role::Consumer, &["confluent_kafka.Consumer", "confluent_kafka.cimpl.Consumer"]),
    confluent_target(Role::Admin, &["confluent_kafka.admin.AdminClient"]),
    wrapper_target(Role::Producer, &[]),
    wrapper_target(Role::Consumer, &[]),
    kwargs_target(ClientLibrary::KafkaPython, Role::Producer, &[]),
    kwargs_target(ClientLibrary::KafkaPython, Role::Consumer, &[]),
    kwargs_target(ClientLibrary::Aiokafka, Role::Producer, &[]),
    kwargs_target(ClientLibrary::Aiokafka, Role::Consumer, &[]),
    wrapper_target(
        Role::Producer,
        &[
            "confluent_kafka.SerializingProducer",
            "confluent_kafka.serializing_producer.SerializingProducer",
            "confluent_kafka.avro.AvroProducer",
            "confluent_kafka.aio.AIOProducer",
        ],
    ),
    wrapper_target(
        Role::Consumer,
        &[
            "confluent_kafka.DeserializingConsumer",
            "confluent_kafka.deserializing_consumer.DeserializingConsumer",
            "confluent_kafka.avro.AvroConsumer",
            "confluent_kafka.aio.AIOConsumer",
        ],
    ),
    kwargs_target(
        ClientLibrary::KafkaPython,
        Role::Producer,
        &["kafka.KafkaProducer", "kafka.producer.KafkaProducer", "kafka.producer.kafka.KafkaProducer"],
    ),
    kwargs_target(
        ClientLibrary::KafkaPython,
        Role::Consumer,
        &["kafka.KafkaConsumer", "kafka.consumer.KafkaConsumer", "kafka.consumer.group.KafkaConsumer"],
    ),
    kwargs_target(
        ClientLibrary::KafkaPython,
        Role::Admin,
        &["kafka.KafkaAdminClient", "kafka.admin.KafkaAdminClient", "kafka.admin.client.KafkaAdminClient"],
    ),
    kwargs_target(
        ClientLibrary::Aiokafka,
        Role::Producer,
        &["aiokafka.AIOKafkaProducer", "aiokafka.producer.AIOKafkaProducer"],
    ),
    kwargs_target(
        ClientLibrary::Aiokafka,
        Role::Consumer,
        &["aiokafka.AIOKafkaConsumer", "aiokafka.consumer.AIOKafkaConsumer"],
    ),
    kwargs_target(ClientLibrary::Aiokafka, Role::Admin, &["aiokafka.admin.AIOKafkaAdminClient"]),
];

const fn kwargs_target(
    client_library: ClientLibrary,
    role: Role,
    paths: &'static [&'static str],
) -> ClientTarget {
    ClientTarget {
        client_library,
        configuration: Configuration::Keywords,
        conversion: Conversion::PythonObject,
        ..ClientTarget::new(client_library.family().name(), role, paths)
    }
}

const fn confluent_target(role: Role, paths: &'static [&'static str]) -> ClientTarget {
    ClientTarget {
        client_library: ClientLibrary::ConfluentPython,
        client_key: |role, key| (!is_binding_key(role, key)).then_some(key),
        conversion: Conversion::PythonString,
        ..ClientTarget::new("confluent-kafka", role, paths)
    }
}

/// Describes a confluent-kafka class that removes serializer or schema registry settings from the dictionary.
const fn wrapper_target(role: Role, paths: &'static [&'static str]) -> ClientTarget {
    ClientTarget {
        configuration: Configuration::First,
        client_key: |role, key| {
            let is_consumed = key.contains("serializer") || key.starts_with("schema.registry.");
            (!is_consumed && !is_binding_key(role, key)).then_some(key)
        },
        ..confluent_target(role, paths)
    }
}

/// Whether `key` is handled by the confluent-kafka binding rather than by librdkafka.
fn is_binding_key(role: Role, key: &str) -> bool {
    key == if role == Role::Consumer { "on_commit" } else { "on_delivery" }
        || [TOPIC_SETTINGS, "error_cb", "stats_cb", "throttle_cb", "oauth_cb", "logger"].contains(&key)
}
