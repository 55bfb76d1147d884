//! The Go front end: confluent-kafka-go, and the clients that are written in Go.
//!
//! A file's syntax tree goes in, and its IR comes out. Read `lower_file` in `declarations.rs` first.
//! This file describes the constructors of confluent-kafka-go. Each of the other libraries has its own file.

mod declarations;
mod expressions;
mod franz_go;
mod kafka_go;
mod sarama;
mod statements;

use self::declarations::CONFLUENT_GO;
use super::{
    bindings::TOPIC_SETTINGS,
    ir::LanguageSpec,
    syntax::FrontEnd,
    target::{ClientTarget, Conversion},
};
use crate::{input::client::ClientLibrary, kafka::Role};

pub(super) static FRONT_END: FrontEnd = FrontEnd {
    dialect: LanguageSpec {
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
    file: declarations::lower_file,
    expression: statements::lower_statement,
    blocks: &["source_file", "block", "statement_list"],
};

const LIBRARIES: &[&[ClientTarget]] = &[CONFLUENT, sarama::TARGETS, kafka_go::TARGETS, franz_go::TARGETS];

static TARGETS: [ClientTarget; target_count(LIBRARIES)] = {
    let mut targets = [CONFLUENT[0]; target_count(LIBRARIES)];
    let mut index = 0;
    while index < targets.len() {
        targets[index] = nth_target(LIBRARIES, index);
        index += 1;
    }
    targets
};

const fn target_count(libraries: &[&[ClientTarget]]) -> usize {
    if let [first, others @ ..] = libraries { first.len() + target_count(others) } else { 0 }
}

const fn nth_target(libraries: &[&[ClientTarget]], index: usize) -> ClientTarget {
    match libraries {
        [first, others @ ..] if index >= first.len() => nth_target(others, index - first.len()),
        _ => libraries[0][index],
    }
}

const CONFLUENT: &[ClientTarget] = &[
    confluent_target(Role::Producer, &["confluent-kafka-go.NewProducer"]),
    confluent_target(Role::Consumer, &["confluent-kafka-go.NewConsumer"]),
    confluent_target(Role::Admin, &["confluent-kafka-go.NewAdminClient"]),
    confluent_target(Role::Producer, &[]),
    confluent_target(Role::Consumer, &[]),
];

const fn confluent_target(role: Role, paths: &'static [&'static str]) -> ClientTarget {
    ClientTarget {
        client_library: ClientLibrary::ConfluentGo,
        client_key: |role, key| (!is_binding_key(role, key)).then_some(key),
        conversion: Conversion::GoString,
        ..ClientTarget::new(CONFLUENT_GO, role, paths)
    }
}

/// Whether `key` is handled by the confluent-kafka-go binding rather than by librdkafka.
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
