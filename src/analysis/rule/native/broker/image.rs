//! Environment variables that make a container exit before it starts a broker.

use crate::analysis::rule::{
    definition::{Argument, FileRule, Variant},
    file_context::FileContext,
};

/// The predecessors of `advertised.listeners`, which Confluent's images reject.
const OBSOLETE_KEYS: [&str; 4] = ["advertised.host", "advertised.port", "host", "port"];

/// Reports environment variables that make the broker image exit, including the `KAFKA_PORT` that Kubernetes
/// derives from a Service called `kafka`.
pub(in crate::analysis::rule) fn check_obsolete_variables(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let Some(container) = file.client.container().filter(|container| container.refuses_port) else {
        return;
    };

    for entry in OBSOLETE_KEYS.iter().filter_map(|key| file.get(key)).filter(|entry| !entry.has_empty_value())
    {
        cx.report_at(FileRule::VariableEndsImage, entry)
            .variant(Variant::Written)
            .arg(Argument::Part, format!("KAFKA_{}", entry.key.replace('.', "_").to_ascii_uppercase()));
    }

    if container.has_port_of_service
        && !file.has("port")
        && let Some(first) = file.client.entries().next()
    {
        cx.report_at(FileRule::VariableEndsImage, first)
            .keys(["KAFKA_PORT"])
            .variant(Variant::OfService)
            .arg(Argument::Part, "KAFKA_PORT");
    }
}
