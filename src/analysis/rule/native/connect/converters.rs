//! Checks the settings of converters.

use crate::{
    analysis::{
        finding::{Outcome, Severity},
        rule::{
            definition::{Argument, FileRule},
            file_context::FileContext,
            input::RuleInput,
            nearest,
        },
    },
    input::client::ClientEntry,
    kafka::Role,
};

const CONVERTERS: [&str; 3] = ["key.converter", "value.converter", "header.converter"];

/// The entries that configure a converter.
fn converter_settings<'a>(file: &RuleInput<'a>, converter: &str) -> Vec<ClientEntry<'a>> {
    file.entries_where(|entry| entry.key.strip_prefix(converter).is_some_and(|rest| rest.starts_with('.')))
}

/// Reports misspelled settings of the JSON converter.
pub(in crate::analysis::rule) fn check_keys(cx: &mut FileContext<'_>) {
    /// The commonly used keys of `JsonConverterConfig`, 1.1.0 to 4.4.0.
    const JSON_KEYS: [&str; 4] =
        ["decimal.format", "replace.null.with.default", "schemas.cache.size", "schemas.enable"];
    let file = cx.file;
    if let Some(entry) = file.get("schemas.enable") {
        cx.report_at(FileRule::MisspeltKey, entry).arg(Argument::Meant, "value.converter.schemas.enable");
    }

    let is_json = |class: ClientEntry<'_>| {
        class.trimmed_marked_value() == "org.apache.kafka.connect.json.JsonConverter"
    };
    for converter in CONVERTERS.into_iter().filter(|key| file.get(key).is_some_and(is_json)) {
        for entry in converter_settings(file, converter) {
            let name = &entry.key[converter.len() + 1..];
            if let Some(intended) =
                nearest::closest_word(JSON_KEYS.into_iter(), name).filter(|intended| *intended != name)
            {
                cx.report_at(FileRule::MisspeltKey, entry)
                    .arg(Argument::Meant, format!("{converter}.{intended}"));
            }
        }
    }
}

/// Reports converter settings in a connector that sets no converter class. `Plugins.newConverter` then uses
/// the worker's converter and settings.
pub(in crate::analysis::rule) fn check_settings_without_class(cx: &mut FileContext<'_>) {
    let file = cx.file;
    for converter in CONVERTERS.into_iter().filter(|key| !file.has(key)) {
        cx.report_all(FileRule::ConverterSettingsUnread, &converter_settings(file, converter))
            .list_keys()
            .arg(Argument::OtherKey, converter);
    }
}

/// Reports a Confluent converter without `schema.registry.url`, for which `AbstractKafkaSchemaSerDeConfig`
/// has no default.
pub(in crate::analysis::rule) fn check_registry_url(cx: &mut FileContext<'_>) {
    const NEED_REGISTRY: [&str; 3] = [
        "io.confluent.connect.avro.AvroConverter",
        "io.confluent.connect.json.JsonSchemaConverter",
        "io.confluent.connect.protobuf.ProtobufConverter",
    ];
    let file = cx.file;
    // With this key, Confluent Cloud supplies its own registry.
    let is_managed =
        file.get("confluent.custom.schema.registry.auto").is_some_and(|entry| entry.may_equal("true"));
    if is_managed || file.client.has_external_settings() {
        return;
    }
    for class in CONVERTERS.into_iter().filter_map(|key| file.get(key)) {
        let needed = format!("{}.schema.registry.url", class.key);
        if NEED_REGISTRY.contains(&class.trimmed_marked_value()) && !file.has(&needed) {
            cx.report_at(FileRule::ConverterWithoutRegistry, class)
                // A connector may bring its own converter instead of the worker's.
                .grade_if(file.role == Role::ConnectWorker, Severity::Warning, Outcome::FailsLater)
                .arg(Argument::Meant, needed);
        }
    }
}
