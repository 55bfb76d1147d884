//! Builds clients from sections that use the library's native key names.

use super::section::Section;
use crate::{
    base::version::Family,
    input::{
        client::{ClientEntry, ClientLayer, ClientLibrary, Inference, LayerValue, LayeredClient},
        document::Syntax,
    },
    kafka::{KeyId, family::closest_name},
};

/// Builds a client that receives every entry of the section unchanged.
pub(crate) fn verbatim_client(section: &Section<'_>, library: ClientLibrary) -> LayeredClient {
    build_client(section, library, |_, entry| Some(entry.marked_value().into()))
}

/// Builds a client from a section that application code loads. Application-defined keys are left out.
pub(crate) fn loaded_client(section: &Section<'_>, library: ClientLibrary) -> LayeredClient {
    let is_passed =
        |key: &str, entry: ClientEntry<'_>| is_client_setting(library.family(), key, entry.marked_value());
    let passed_value =
        |key: &str, entry: ClientEntry<'_>| if is_passed(key, entry) { loaded_value(entry) } else { None };
    let client = build_client(section, library, passed_value);

    // The library rejects unknown keys, so if the map contains any, the application must be filtering it.
    let is_mixed = section.whole.syntax() != Syntax::Properties
        && section.entries.iter().any(|(key, entry)| !is_passed(key, *entry));
    LayeredClient { inference: is_mixed.then_some(Inference::CustomMap), ..client }
}

fn build_client(
    section: &Section<'_>,
    library: ClientLibrary,
    value: impl Fn(&str, ClientEntry<'_>) -> Option<LayerValue>,
) -> LayeredClient {
    let layers = [&section.inherited, &section.entries].map(|entries| {
        let settings = entries.iter().filter_map(|(key, entry)| {
            Some(entry.to_setting(*key, value(key, *entry)?).with_key_as_display_name())
        });
        ClientLayer { reports_duplicates: true, ..ClientLayer::new(settings) }
    });

    let mut client = section.client(library, layers.into());
    if section.whole.syntax() == Syntax::Properties {
        client.insertion = Some(section.whole.insertion_under(String::new()));
    } else {
        client.metadata.is_completed = true;
    }
    client
}

/// Whether `key` is a setting of this library or of the Java client, or a misspelling of one of this
/// library's settings.
fn is_client_setting(family: Family, key: &str, value: &str) -> bool {
    match key {
        // Applications have settings of these names too.
        "debug" => {
            !["true", "false", "0", "1", "yes", "no", "on", "off"].contains(&&*value.trim().to_lowercase())
        }
        // A loader turns such a name into an object, which the binding removes before librdkafka sees it.
        "key.serializer" | "value.serializer" | "key.deserializer" | "value.deserializer" => {
            family != Family::Librdkafka || value.contains('.')
        }
        "log_level" => value.trim().parse::<u8>().is_ok_and(|level| level <= 7),
        _ => {
            KeyId::named_in(family, key).is_some()
                || KeyId::named(key).is_some()
                || (key.contains('.') && closest_name(family, key).is_some())
        }
    }
}

/// Normalises a value as configuration loaders commonly do, for example by removing quotes and trailing
/// comments. Returns `None` if it is left empty for code to fill in.
fn loaded_value(entry: ClientEntry<'_>) -> Option<LayerValue> {
    let uncommented =
        [" #", " ;"].iter().fold(entry.marked_value(), |text, mark| text.split(mark).next().unwrap_or(text));
    let text = uncommented.trim().trim_matches(['"', '\'']);
    if text.is_empty() {
        return None;
    }
    if text.contains("%(") || text.contains("env(") {
        return Some(LayerValue::Unknown);
    }
    if entry.client().syntax() != Syntax::Yaml {
        return Some(text.into());
    }

    // YAML 1.1 allows underscores in numbers, and has more words for booleans.
    if text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'_') {
        return Some(LayerValue::Known(text.replace('_', "")));
    }
    Some(match text.to_ascii_lowercase().as_str() {
        "yes" | "on" => "true".into(),
        "no" | "off" => "false".into(),
        _ => text.into(),
    })
}
