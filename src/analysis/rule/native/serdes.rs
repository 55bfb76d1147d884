//! Settings that third-party serializers and deserializers require.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            completeness::Completeness,
            definition::{Argument, FileRule, Variant},
            file_context::FileContext,
        },
    },
    input::client::{Client, ClientEntry},
    kafka::{Role, java_trim, key},
    model::resolve::ClientSettings,
};

/// The keys that name a class for record keys or values, including the delegates of wrapping deserializers.
const CLASS_KEYS: [(&str, &str); 8] = [
    ("key", "key.serializer"),
    ("key", "key.deserializer"),
    ("key", "spring.deserializer.key.delegate.class"),
    ("key", "default.key.serde"),
    ("value", "value.serializer"),
    ("value", "value.deserializer"),
    ("value", "spring.deserializer.value.delegate.class"),
    ("value", "default.value.serde"),
];

/// Reports each configured serializer or deserializer whose required setting is missing.
pub(super) fn check_required_settings(cx: &mut FileContext<'_>) {
    let file = cx.file;
    // A file that has the brokers' addresses is expected to have these settings too.
    let is_complete = |view: &&ClientSettings<'_>| {
        let has_brokers = || view.last_setting(key::BOOTSTRAP_SERVERS.name()).is_some();
        file.completeness == Completeness::Complete || (has_brokers() && !file.client.has_external_settings())
    };

    for view in file.views.iter().filter(is_complete) {
        for (side, slot) in CLASS_KEYS {
            let Some((class, entry)) = view.last_setting(slot) else { continue };
            let class = java_trim(class);

            // Kafka Streams gives its clients byte array serializers, whatever is configured.
            let is_replaced = file.role == Role::Streams && slot.ends_with("serializer");
            // The delegate of a deserializer that the client does not get is never created.
            let outer = || view.last_setting(&format!("{side}.deserializer"));
            let is_unused = slot.ends_with(".delegate.class")
                && file.client.layered().is_some_and(|client| !client.is_plain())
                && outer().is_none_or(|(class, _)| class.starts_with("org.apache.kafka."));
            let is_wrong_kind = slot.ends_with(".serializer") && class.ends_with("Deserializer");
            if is_replaced || is_unused || is_wrong_kind {
                continue;
            }

            if let Some((variant, outcome, needed)) = required_settings(class, side)
                && !needed.iter().any(|name| may_be_set(file.client, view, name))
            {
                cx.report_at(FileRule::SerializerSettingMissing, entry)
                    .keys([entry.key, &needed[0]])
                    .grade(Severity::Warning, outcome)
                    .variant(variant)
                    .arg(Argument::Part, class)
                    .arg(Argument::Meant, &needed[0]);
            }
        }
    }
}

fn may_be_set(client: &Client, view: &ClientSettings<'_>, name: &str) -> bool {
    // A list that Spring fails to bind has its own rule.
    let is_list =
        |entry: ClientEntry<'_>| entry.key.strip_suffix("[0]").is_some_and(|key| key.ends_with(name));
    view.last_setting(name).is_some()
        || client.framework_settings().iter().any(|supplied| supplied.key == name)
        || client.entries().any(is_list)
        || client.layered().is_some_and(|layered| layered.may_override(name))
}

/// Looks up the settings that a serializer or deserializer class requires. Returns the message variant and
/// outcome to report if none is set, and the alternative settings, most common first.
fn required_settings(class: &str, side: &str) -> Option<(Variant, Outcome, Vec<String>)> {
    let only = |key: String| (Variant::NoSetting, Outcome::RefusesToStart, vec![key]);
    let Some(name) = class.strip_prefix("org.springframework.kafka.support.serializer.") else {
        let uses_registry = class.starts_with("io.confluent.kafka.")
            && ["Avro", "JsonSchema", "Protobuf"].iter().any(|format| class.contains(format));
        return uses_registry.then(|| only("schema.registry.url".to_owned()));
    };

    match name {
        "ErrorHandlingDeserializer" | "ErrorHandlingDeserializer2" => {
            Some(only(format!("spring.deserializer.{side}.delegate.class")))
        }
        "JsonDeserializer" | "JacksonJsonDeserializer" => {
            let shared = ["trusted.packages", "type.mapping"].map(|name| format!("spring.json.{name}"));
            let for_side = ["default.type", "type.method"].map(|name| format!("spring.json.{side}.{name}"));
            let deprecated = [format!("spring.json.default.{side}.type")];
            Some((Variant::NoTypes, Outcome::FailsLater, [&shared[..], &for_side, &deprecated].concat()))
        }
        _ => None,
    }
}
