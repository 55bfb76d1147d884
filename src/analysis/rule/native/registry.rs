//! Checks the Schema Registry settings of serializers and converters.

use crate::analysis::rule::{
    definition::{Argument, FileRule},
    file_context::FileContext,
    message::display_value,
    text::literal,
};

/// Returns the prefix before `name` in `key`, if it is empty or a converter prefix. Other prefixes belong to
/// other programs.
fn converter_prefix<'a>(key: &'a str, name: &str) -> Option<&'a str> {
    key.strip_suffix(name).filter(|prefix| prefix.is_empty() || prefix.ends_with("converter."))
}

/// Reports credentials that are ignored. By default, `RestService` of Confluent Platform 5.0 to 7.9 takes them
/// from the URL.
pub(super) fn check_credentials_source(cx: &mut FileContext<'_>) {
    let file = cx.file;
    for entry in file.client.entries() {
        // `CachedSchemaRegistryClient` strips `schema.registry.` from the keys that have it.
        let names = ["schema.registry.basic.auth.user.info", "basic.auth.user.info"];
        let Some(prefix) = names.iter().find_map(|name| converter_prefix(entry.key, name)) else { continue };
        let get = |name: &str| file.get(&format!("{prefix}{name}"));
        let source = get("basic.auth.credentials.source")
            .or_else(|| get("schema.registry.basic.auth.credentials.source"));
        let is_read = source.is_some_and(|source| !source.equals_ignore_case("URL"));
        // Kafka's own converters use no registry.
        let converter = prefix.strip_suffix('.').and_then(|key| file.get(key));
        let needs_credentials = get("schema.registry.url")
            .is_some_and(|url| !url.marked_value().contains('@'))
            && converter.is_none_or(|class| {
                class.literal().is_some_and(|name| !name.starts_with("org.apache.kafka."))
            });
        if needs_credentials && !is_read && !entry.trimmed_marked_value().is_empty() {
            let source_key = format!("{prefix}basic.auth.credentials.source");
            cx.report_at(FileRule::RegistryLoginUnread, entry)
                .keys([entry.key, &source_key])
                .arg(Argument::Meant, source_key);
        }
    }
}

/// Reports a Schema Registry URL that `java.net.URL` rejects.
pub(super) fn check_url_scheme(cx: &mut FileContext<'_>) {
    for entry in cx.file.entries_where(|entry| converter_prefix(entry.key, "schema.registry.url").is_some()) {
        let mut addresses = entry.marked_value().split(',').filter_map(literal);
        if let Some(address) = addresses.find(|address| address.contains(':') && !address.contains("://")) {
            cx.report_at(FileRule::RegistryAddressWithoutScheme, entry)
                .arg(Argument::Part, display_value(entry.key, address));
        }
    }
}
