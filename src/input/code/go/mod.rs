//! The Go front end: confluent-kafka-go, and the clients that are written in Go.

mod declarations;
mod expressions;
mod franz_go;
mod kafka_go;
mod sarama;
mod statements;

use self::declarations::CONFLUENT_GO;
use super::{
    bindings::TOPIC_SETTINGS,
    ir::Dialect,
    syntax::FrontEnd,
    target::{Conversion, Target},
};
use crate::{input::client::Library, kafka::Role};

pub(super) static FRONT_END: FrontEnd = FrontEnd {
    dialect: Dialect {
        name: "go",
        is_jvm: false,
        has_implicit_calls: false,
        targets: &TARGETS,
        job_methods: &[],
        deriving_methods: &[],
    },
    extensions: &["go"],
    markers: &[CONFLUENT_GO, "/sarama\"", "/sarama.v1\"", "/kafka-go\"", "/pkg/kgo\""],
    line_comment: "//",
    grammar: || tree_sitter_go::LANGUAGE.into(),
    file: declarations::file,
    expression: statements::statement,
    blocks: &["source_file", "block", "statement_list"],
};

const LIBRARIES: &[&[Target]] = &[CONFLUENT, sarama::TARGETS, kafka_go::TARGETS, franz_go::TARGETS];

static TARGETS: [Target; target_count(LIBRARIES)] = {
    let (mut all, mut index) = ([CONFLUENT[0]; target_count(LIBRARIES)], 0);
    while index < all.len() {
        all[index] = nth_target(LIBRARIES, index);
        index += 1;
    }
    all
};

const fn target_count(libraries: &[&[Target]]) -> usize {
    if let [first, others @ ..] = libraries { first.len() + target_count(others) } else { 0 }
}

const fn nth_target(libraries: &[&[Target]], index: usize) -> Target {
    match libraries {
        [first, others @ ..] if index >= first.len() => nth_target(others, index - first.len()),
        _ => libraries[0][index],
    }
}

const CONFLUENT: &[Target] = &[
    confluent(Role::Producer, &["confluent-kafka-go.NewProducer"]),
    confluent(Role::Consumer, &["confluent-kafka-go.NewConsumer"]),
    confluent(Role::Admin, &["confluent-kafka-go.NewAdminClient"]),
    confluent(Role::Producer, &[]),
    confluent(Role::Consumer, &[]),
];

const fn confluent(role: Role, paths: &'static [&'static str]) -> Target {
    Target {
        client_library: Library::ConfluentGo,
        client_key: |role, key| (!is_binding_key(role, key)).then_some(key),
        conversion: Conversion::GoString,
        ..Target::new(CONFLUENT_GO, role, paths)
    }
}

/// Whether confluent-kafka-go handles a key itself.
fn is_binding_key(role: Role, key: &str) -> bool {
    match key {
        "go.batch.producer"
        | "go.delivery.reports"
        | "go.delivery.report.fields"
        | "go.produce.channel.size" => role != Role::Consumer,
        "go.application.rebalance.enable" | "go.events.channel.enable" => role == Role::Consumer,
        _ => [TOPIC_SETTINGS, "go.events.channel.size", "go.logs.channel", "go.logs.channel.enable"]
            .contains(&key),
    }
}
