//! Decides which client settings a Connect worker lets its connectors override.

use super::text::split_list;
use crate::{
    base::{
        text::simple_name,
        version::{Version, release},
    },
    input::client::{Client, ClientEntry},
    kafka::{KeyId, java_trim},
};

/// Whether a worker forbids its connectors to set `key`. Before 3.0.0, it does so by default.
pub(crate) fn rejects_override(worker: &Client, key: KeyId, release: Version) -> bool {
    let Some(policy) = worker.last("connector.client.config.override.policy") else {
        return release < release!("3.0.0");
    };
    let allowlist = worker.last(ALLOWLIST).map_or(Some(""), ClientEntry::literal);
    !policy_allows(java_trim(policy.marked_value()), allowlist, key.name())
}

pub(super) const ALLOWLIST: &str = "connector.client.config.override.allowlist";

/// Whether the policy with this alias or class name may allow `key`. `allowlist` is `None` if it is unknown.
pub(super) fn policy_allows(policy: &str, allowlist: Option<&str>, key: &str) -> bool {
    match simple_name(policy).trim_end_matches("ConnectorClientConfigOverridePolicy") {
        "None" => false,
        "Principal" => matches!(key, "sasl.jaas.config" | "sasl.mechanism" | "security.protocol"),
        "Allowlist" => allowlist.is_none_or(|names| split_list(names).any(|name| name == key)),
        _ => true,
    }
}
