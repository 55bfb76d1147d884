//! Maps between environment variables and Spring property names.
//!
//! Spring Boot's `SystemEnvironmentPropertyMapper` looks for a property under two upper-case names. Both
//! replace dots with `_`; one drops hyphens and the other replaces them with `_` too. In a variable that
//! matches no Spring Boot property, each `_` becomes a dot.

use std::{collections::HashMap, sync::LazyLock};

use super::keys;
use crate::input::frameworks::config_source::variable_name;

/// Spring Boot's Kafka properties, keyed by each environment variable name that sets them, without the
/// prefix.
static PROPERTIES: LazyLock<HashMap<String, &'static str>> = LazyLock::new(|| {
    let forms =
        |name: &'static str| [variable(name), variable(&name.replace('-', ""))].map(|form| (form, name));
    keys::names().flat_map(forms).collect()
});

/// The prefix of the environment variables that set `spring.kafka.*` properties.
const BOOT_PREFIX: &str = "SPRING_KAFKA_";

/// Returns the property that an environment variable sets, such as `spring.kafka.consumer.group-id` for
/// `SPRING_KAFKA_CONSUMER_GROUPID`. Returns `None` if the variable's name is already a dotted property name.
pub(super) fn property_name(variable: &str) -> Option<String> {
    if variable.contains('.') {
        return None;
    }
    let Some(rest) = variable.strip_prefix(BOOT_PREFIX) else { return Some(binder_property_name(variable)) };

    // A trailing number is a list index.
    let indexed = rest.rsplit_once('_').filter(|(_, last)| last.bytes().all(|byte| byte.is_ascii_digit()));
    // Hyphens inside an element are ignored.
    let boot_name = PROPERTIES.get(&rest.replace('-', "")).map(|name| (*name).to_owned()).or_else(|| {
        let (list, index) = indexed?;
        PROPERTIES.get(list).map(|name| format!("{name}[{index}]"))
    });

    let name = boot_name.or_else(|| map_entry_name(rest)).unwrap_or_else(|| unknown_property_name(rest));
    Some(format!("spring.kafka.{name}"))
}

/// Returns the environment variable that sets a property, such as `SPRING_KAFKA_CONSUMER_GROUP_ID`.
#[must_use]
pub(crate) fn variable(name: &str) -> String {
    variable_name(name)
}

/// Formats `property` in the style of `example`: as an environment variable if `example` is one, and
/// otherwise unchanged.
pub(crate) fn match_name_style(example: &str, property: String) -> String {
    if example.contains('.') { property } else { variable(&property) }
}

/// Returns the dotted name of a variable that sets a client key in a `properties` map, or `None` for other
/// variables.
fn map_entry_name(name: &str) -> Option<String> {
    let maps = ["PROPERTIES_", "PRODUCER_PROPERTIES_", "CONSUMER_PROPERTIES_", "ADMIN_PROPERTIES_"];
    let is_map = maps.iter().chain(&["STREAMS_PROPERTIES_"]).any(|map| name.starts_with(map));
    is_map.then(|| to_dotted(name))
}

/// Converts a variable to a dotted property name, restoring the hyphens in the names of the binder's maps.
fn binder_property_name(variable: &str) -> String {
    let name = to_dotted(variable).replace(".binder.producer.properties.", ".binder.producer-properties.");
    name.replace(".binder.consumer.properties.", ".binder.consumer-properties.")
}

fn to_dotted(name: &str) -> String {
    name.replace('_', ".").to_ascii_lowercase()
}

/// Converts a variable that Spring Boot does not bind to a kebab-case name. If that would match a real
/// property because only a word separator is missing, uses dots instead, so that it stays unknown.
fn unknown_property_name(name: &str) -> String {
    let kebab_case = to_kebab_case_property(name);
    if keys::is_known(&kebab_case) { to_dotted(name) } else { kebab_case }
}

fn to_kebab_case_property(name: &str) -> String {
    let name = name.replace('_', "-").to_ascii_lowercase();
    let clients = ["producer-", "consumer-", "admin-", "streams-", "listener-"];
    match clients.iter().find(|client| name.starts_with(**client)) {
        Some(client) => name.replacen(client, &client.replace('-', "."), 1),
        None => name,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_map_to_properties() {
        for (variable, expected) in [
            ("SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET", "spring.kafka.consumer.auto-offset-reset"),
            ("SPRING_KAFKA_CONSUMER_AUTOOFFSETRESET", "spring.kafka.consumer.auto-offset-reset"),
            ("SPRING_KAFKA_BOOTSTRAPSERVERS_1", "spring.kafka.bootstrap-servers[1]"),
            ("SPRING_KAFKA_PROPERTIES_SECURITY_PROTOCOL", "spring.kafka.properties.security.protocol"),
            ("SPRING_KAFKA_PRODUCER_LINGER_MS", "spring.kafka.producer.linger-ms"),
            ("SPRING_KAFKA_CONSUMER_AUTO_OFFSETRESET", "spring.kafka.consumer.auto.offsetreset"),
            ("SPRING_KAFKA_SSL_TRUST-STORE-TYPE", "spring.kafka.ssl.trust-store-type"),
            ("SPRING_KAFKA_HOST", "spring.kafka.host"),
            (
                "SPRING_CLOUD_STREAM_KAFKA_BINDER_CONFIGURATION_ACKS",
                "spring.cloud.stream.kafka.binder.configuration.acks",
            ),
        ] {
            assert_eq!(property_name(variable).as_deref(), Some(expected), "{variable}");
        }
        assert_eq!(property_name("spring.kafka.client-id"), None);
    }
}
