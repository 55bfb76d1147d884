//! The settings that Spark's and Flink's Kafka sources and sinks reject or replace before they create a client.

use crate::{
    base::rule_id,
    input::client::{ClientLayer, Correction, LayerSetting, LayerValue, LayeredClient, Problem},
    input::code::{
        jvm::{FLINK, SPARK},
        site::{CodeClient, OpenReason, RuntimeType, Write},
        target::Lifecycle,
    },
    input::document::FrameworkDefault,
    kafka::Role,
};

pub(super) fn check_connector_options(client: &mut LayeredClient, code: &CodeClient) {
    match (code.target.library, code.target.role) {
        (SPARK, role) => {
            client.problems.extend(code.writes().filter_map(|write| spark_option_problem(role, write)));
        }
        (FLINK, Role::Consumer) if code.target.lifecycle == Lifecycle::Builder => {
            check_flink_source(client, code);
            client.problems.extend(offset_reset_problem(code));
        }
        _ => {}
    }
}

/// Returns a problem if Spark rejects the option. Follows `KafkaSourceProvider.validateGeneralOptions` and
/// `kafkaParamsForProducer`.
fn spark_option_problem(role: Role, write: &Write) -> Option<Problem> {
    if !write.is_certain {
        return None;
    }

    let variant = match (role, write.key.strip_prefix("kafka.")?) {
        (Role::Consumer, "auto.offset.reset") => "offsets",
        (
            Role::Consumer,
            "enable.auto.commit" | "interceptor.classes" | "key.deserializer" | "value.deserializer",
        )
        | (Role::Producer, "key.serializer" | "value.serializer") => "reserved",
        _ => return None,
    };
    Some(
        write
            .problem(rule_id::OPTION_REJECTED_BY_SPARK)
            .variant(variant)
            .with_exception("IllegalArgumentException"),
    )
}

/// Applies the defaults and validation of Flink's source builder. Follows
/// `KafkaSourceBuilder.parseAndSetRequiredProperties` and `sanityCheck`.
fn check_flink_source(client: &mut LayeredClient, code: &CodeClient) {
    const BYTES: &str = "org.apache.kafka.common.serialization.ByteArrayDeserializer";
    let lacks_group =
        !code.is_branch && !client.is_open() && code.writes().all(|write| &*write.key != "group.id");
    for (key, default) in
        [("enable.auto.commit", "false"), ("key.deserializer", BYTES), ("value.deserializer", BYTES)]
    {
        let last = code.writes().filter(|write| &*write.key == key).last();
        let Some(write) = last.filter(|write| write.is_certain && !client.may_override(key)) else {
            continue;
        };
        match (&write.value.runtime_type, write.value.known_text()) {
            (Some(RuntimeType::Boolean | RuntimeType::Class), _) => {
                let reason = FrameworkDefault::FlinkBuilder;
                client.layers.push(ClientLayer::new([LayerSetting::from_framework(
                    key,
                    LayerValue::from(default),
                    reason,
                )]));
            }
            (_, Some("true")) if lacks_group => {
                // Without the line, the source's default of false applies.
                let problem = write.problem(rule_id::FLINK_SOURCE_REJECTS_SETTING).variant("group");
                client.problems.push(problem.with_corrections(Correction::sets(&write.key, Some("false"))));
            }
            (_, Some(class))
                if class.starts_with("org.apache.kafka.common.serialization.") && class != BYTES =>
            {
                client.problems.push(write.problem(rule_id::FLINK_SOURCE_REJECTS_SETTING).variant("bytes"));
            }
            _ => {}
        }
    }
}

/// Returns a problem if Flink overrides an explicit `auto.offset.reset`. It derives the value from the
/// starting offsets, which default to the earliest.
fn offset_reset_problem(code: &CodeClient) -> Option<Problem> {
    const INITIALIZERS: [(&str, &str); 4] = [
        (".earliest()", "earliest"),
        (".latest()", "latest"),
        (".EARLIEST)", "earliest"),
        (".LATEST)", "latest"),
    ];

    let write = code.writes().filter(|write| &*write.key == "auto.offset.reset").last()?;
    let instead = match code.option_call("setStartingOffsets") {
        None if code.open_reason() == Some(OpenReason::Escaped) => return None,
        None => "earliest",
        Some(call) => {
            let text = call.location.source.text(call.location.span);
            let is_plain = !code.is_branch && !text.contains('?') && !text.contains("if");
            INITIALIZERS.iter().find(|(snippet, _)| is_plain && text.contains(snippet))?.1
        }
    };

    let is_replaced = write.is_certain && !write.value.known_text()?.trim().eq_ignore_ascii_case(instead);
    is_replaced.then(|| write.problem(rule_id::FLINK_OFFSET_RESET_REPLACED).with_arg("instead", instead))
}
