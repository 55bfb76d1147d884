//! Sections of `appsettings.json` that are bound to Confluent.Kafka's `ProducerConfig` or `ConsumerConfig`.

use std::sync::Arc;

use super::section::{Section, role_in_name};
use crate::{
    base::version::Family,
    input::{
        client::{ClientLayer, ClientLibrary, FileChange, Insertion, LayerValue, LayeredClient},
        document::{Entry, NewEntry},
    },
    kafka::{self, KeyId, SASL_MECHANISMS, Type, Validator, family::property},
};

const ASSIGNORS: &[&str] = &["range", "roundrobin", "cooperative-sticky"];

pub(crate) fn is_appsettings_name(file_name: &str) -> bool {
    file_name.to_ascii_lowercase().starts_with("appsettings")
}

/// Builds the client that a section configures, if any. Keys that Confluent.Kafka does not define are treated
/// as application settings and skipped.
pub(crate) fn client(section: &Section<'_>) -> Option<LayeredClient> {
    let path = section.name.to_ascii_lowercase();
    let last = path.rsplit('.').next().unwrap_or_default();
    let is_client = section.keys().any(|key| key.eq_ignore_ascii_case("BootstrapServers"))
        || matches!(last, "producerconfig" | "consumerconfig" | "kafka")
        || (path.contains("kafka") && role_in_name(last).is_some());
    if !is_client {
        return None;
    }

    let entries = section.entries.iter().filter(|(_, entry)| !entry.has_empty_value());
    let layer = ClientLayer::new(entries.filter_map(|(name, entry)| {
        let key = KeyId::all_in(Family::Librdkafka).find(|key| names_match(dotnet_key_name(*key), name))?;
        Some(
            entry
                .to_setting(dotnet_key_name(key), to_librdkafka_value(key, entry.marked_value())?)
                .with_key_as_display_name(),
        )
    }));
    if layer.settings.is_empty() {
        return None;
    }

    let mut client = section.client(ClientLibrary::ConfluentDotnet, vec![layer]);
    client.metadata.is_completed = true;
    Some(LayeredClient { insertion: Some(Arc::new(PropertyNames)), ..client })
}

/// Returns the name or alias that Confluent.Kafka uses for a librdkafka property.
fn dotnet_key_name(key: KeyId) -> &'static str {
    match key {
        property::MESSAGE_SEND_MAX_RETRIES
        | property::MESSAGE_TIMEOUT_MS
        | property::SASL_OAUTHBEARER_CLIENT_ID
        | property::SASL_OAUTHBEARER_CLIENT_SECRET => key.name(),
        _ => key.aliases().next().unwrap_or(key.name()),
    }
}

/// Compares two names, ignoring case and separators, so that `SaslSsl` equals `sasl_ssl`.
fn names_match(left: &str, right: &str) -> bool {
    let [left, right] = [left, right]
        .map(|text| text.bytes().filter(u8::is_ascii_alphanumeric).map(|byte| byte.to_ascii_lowercase()));
    left.eq(right)
}

/// Converts a configured value to the value that librdkafka receives. Returns `None` if the setting must be
/// application-defined.
fn to_librdkafka_value(key: KeyId, text: &str) -> Option<LayerValue> {
    let definition = key.definitions(kafka::ClientType::Producer).last()?;
    let lower = text.to_ascii_lowercase();
    let is_number = text.parse::<f64>().is_ok();
    let members = match (key, definition.validator) {
        (property::LOG_LEVEL, _) => return None,
        (property::DEBUG, _) if matches!(&*lower, "true" | "false") => return None,
        (property::REQUEST_REQUIRED_ACKS, _) if lower == "none" => return Some("0".into()),
        (property::REQUEST_REQUIRED_ACKS, _) if lower == "leader" => return Some("1".into()),
        (property::SASL_MECHANISMS, _) => SASL_MECHANISMS,
        (property::PARTITION_ASSIGNMENT_STRATEGY, _) => ASSIGNORS,
        (_, Validator::OneOf(words) | Validator::OneOfIgnoringCase(words))
            if definition.kind != Type::List =>
        {
            words
        }
        // The binder, not the library, would parse this text.
        (_, Validator::Range { .. }) if !is_number && lower != "all" => return Some(LayerValue::Unknown),
        _ => return Some(text.into()),
    };
    Some(match members.iter().find(|member| names_match(member, text)) {
        Some(member) => (*member).into(),
        // A numeric enum value, or an application-specific marker for "not set".
        None if is_number || lower == "none" => LayerValue::Unknown,
        None => text.into(),
    })
}

/// Formats keys as Confluent.Kafka property names, such as `BootstrapServers`.
struct PropertyNames;

impl Insertion for PropertyNames {
    fn name(&self, key: &str) -> String {
        let capitalized =
            |word: &str| word.split_at_checked(1).map(|(first, rest)| first.to_uppercase() + rest);
        KeyId::named_in(Family::Librdkafka, key)
            .map_or(key, |key| dotnet_key_name(key))
            .split('.')
            .filter_map(capitalized)
            .collect()
    }

    fn insert(&self, _: Option<Entry<'_>>, _: NewEntry<'_>) -> Option<FileChange> {
        None
    }
}
