//! Tests the settings that Spring Boot, Quarkus, Micronaut and Camel pass to their Kafka clients.

pub(crate) mod boot_module;
mod bridges;
mod custom_blocks;
mod examples;
mod false_errors;
mod help;
mod limits;
mod mistakes;
mod mixed_file_grid;
mod mixed_files;
mod profile_conditions;
mod recorded;
mod running;
mod settings_files;
mod single_files;
mod starters;
mod stray_keys;
mod transaction_managers;
mod wiring;

use serde_json::Value;

fn items(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
