//! The Python front end: confluent-kafka, kafka-python and aiokafka.

mod declarations;
mod expressions;
mod statements;

use super::{
    bindings::TOPIC_SETTINGS,
    ir::Dialect,
    syntax::FrontEnd,
    target::{Configuration, Conversion, Target},
};
use crate::{input::client::Library, kafka::Role};

pub(super) static FRONT_END: FrontEnd = FrontEnd {
    // Each function declares all its variables at its start, so block scope is function scope.
    dialect: Dialect {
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
    file: declarations::file,
    expression: statements::statement,
    blocks: &["module", "block"],
};

const TARGETS: &[Target] = &[
    confluent(Role::Producer, &["confluent_kafka.Producer", "confluent_kafka.cimpl.Producer"]),
    confluent(Role::Consumer, &["confluent_kafka.Consumer", "confluent_kafka.cimpl.Consumer"]),
    confluent(Role::Admin, &["confluent_kafka.admin.AdminClient"]),
    wrapper(Role::Producer, &[]),
    wrapper(Role::Consumer, &[]),
    keywords(Library::KafkaPython, Role::Producer, &[]),
    keywords(Library::KafkaPython, Role::Consumer, &[]),
    keywords(Library::Aiokafka, Role::Producer, &[]),
    keywords(Library::Aiokafka, Role::Consumer, &[]),
    wrapper(
        Role::Producer,
        &[
            "confluent_kafka.SerializingProducer",
            "confluent_kafka.serializing_producer.SerializingProducer",
            "confluent_kafka.avro.AvroProducer",
            "confluent_kafka.aio.AIOProducer",
        ],
    ),
    wrapper(
        Role::Consumer,
        &[
            "confluent_kafka.DeserializingConsumer",
            "confluent_kafka.deserializing_consumer.DeserializingConsumer",
            "confluent_kafka.avro.AvroConsumer",
            "confluent_kafka.aio.AIOConsumer",
        ],
    ),
    keywords(
        Library::KafkaPython,
        Role::Producer,
        &["kafka.KafkaProducer", "kafka.producer.KafkaProducer", "kafka.producer.kafka.KafkaProducer"],
    ),
    keywords(
        Library::KafkaPython,
        Role::Consumer,
        &["kafka.KafkaConsumer", "kafka.consumer.KafkaConsumer", "kafka.consumer.group.KafkaConsumer"],
    ),
    keywords(
        Library::KafkaPython,
        Role::Admin,
        &["kafka.KafkaAdminClient", "kafka.admin.KafkaAdminClient", "kafka.admin.client.KafkaAdminClient"],
    ),
    keywords(
        Library::Aiokafka,
        Role::Producer,
        &["aiokafka.AIOKafkaProducer", "aiokafka.producer.AIOKafkaProducer"],
    ),
    keywords(
        Library::Aiokafka,
        Role::Consumer,
        &["aiokafka.AIOKafkaConsumer", "aiokafka.consumer.AIOKafkaConsumer"],
    ),
    keywords(Library::Aiokafka, Role::Admin, &["aiokafka.admin.AIOKafkaAdminClient"]),
];

const fn keywords(client_library: Library, role: Role, paths: &'static [&'static str]) -> Target {
    Target {
        client_library,
        configuration: Configuration::Keywords,
        conversion: Conversion::PythonObject,
        ..Target::new(client_library.family().name(), role, paths)
    }
}

const fn confluent(role: Role, paths: &'static [&'static str]) -> Target {
    Target {
        client_library: Library::ConfluentPython,
        client_key: |role, key| (!is_binding_key(role, key)).then_some(key),
        conversion: Conversion::PythonString,
        ..Target::new("confluent-kafka", role, paths)
    }
}

/// A class of confluent-kafka that takes serializer or schema registry settings out of the dictionary.
const fn wrapper(role: Role, paths: &'static [&'static str]) -> Target {
    Target {
        configuration: Configuration::First,
        client_key: |role, key| {
            let is_taken = key.contains("serializer") || key.starts_with("schema.registry.");
            (!is_taken && !is_binding_key(role, key)).then_some(key)
        },
        ..confluent(role, paths)
    }
}

/// Whether confluent-kafka handles a key itself.
fn is_binding_key(role: Role, key: &str) -> bool {
    key == if role == Role::Consumer { "on_commit" } else { "on_delivery" }
        || [TOPIC_SETTINGS, "error_cb", "stats_cb", "throttle_cb", "oauth_cb", "logger"].contains(&key)
}
