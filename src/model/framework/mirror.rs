//! Models the checks that MirrorMaker 2 (from 2.4.0) performs in addition to those of each flow's worker.

use super::{
    FrameworkConfig, connect, keys,
    table::{Framework, KEYS},
};
use crate::{
    base::version::{Version, release},
    model::effective::{RawSetting, Refusal},
};

/// The prefixes of the top-level keys that every flow's worker inherits (`MirrorMakerConfig.workerConfig`).
const WORKER_KEY_PREFIXES: [&str; 9] = [
    "config.providers",
    "offset.storage",
    "config.storage",
    "status.storage",
    "key.converter",
    "value.converter",
    "header.converter",
    "task",
    "worker",
];

/// Returns the settings of a flow's worker: those for its target cluster, and selected top-level ones.
pub(super) fn worker_settings<'a>(settings: &[RawSetting<'a>], target: &str) -> Vec<RawSetting<'a>> {
    let is_worker_key =
        |line: &&RawSetting<'_>| WORKER_KEY_PREFIXES.iter().any(|start| line.key.starts_with(start));
    let shared = settings.iter().filter(|line| is_connection_key(line.key)).copied();
    let for_target = settings.iter().filter_map(|line| strip_key_prefix(line, target));
    shared.chain(for_target).chain(settings.iter().filter(is_worker_key).copied()).collect()
}

/// Returns the settings of a flow's connectors: the top-level ones, followed by those for the flow.
pub(super) fn connector_settings<'a>(settings: &[RawSetting<'a>], flow: &str) -> Vec<RawSetting<'a>> {
    settings.iter().copied().chain(settings.iter().filter_map(|line| strip_key_prefix(line, flow))).collect()
}

fn strip_key_prefix<'a>(line: &RawSetting<'a>, name: &str) -> Option<RawSetting<'a>> {
    let key = line.key.strip_prefix(name)?.strip_prefix('.')?;
    Some(RawSetting { key, ..*line })
}

/// Validates the top-level settings like `MirrorMakerConfig`, and the connector settings like
/// `MirrorSourceConfig`.
pub(super) fn validate(file: &FrameworkConfig<'_>, version: Version, complete: bool) -> Vec<Refusal> {
    let check = |framework, lines: &[RawSetting<'_>], reads: &dyn Fn(&str) -> bool| {
        let lines: Vec<_> = lines.iter().filter(|line| reads(line.key)).copied().collect();
        keys::validate(framework, version, &lines, complete, false)
    };
    let mut refusals = check(Framework::Distributed, &file.top_level, &|key| is_top_level_key(key, version));
    let lines = &file.connector_settings;
    refusals.extend(check(Framework::MirrorMaker, lines, &|_| true));
    refusals.extend(check(Framework::SourceConnector, lines, &is_common_connector_key));
    refusals.extend(check(Framework::Distributed, lines, &|key| {
        is_client_security_key(key) || is_reporter_key(key)
    }));
    if complete {
        refusals.extend(connect::check_plugin_types(Framework::SourceConnector, lines, version));
    }
    refusals
}

/// Whether MirrorMaker 2 passes a cluster's key on to all of that cluster's clients
/// (`MirrorClientConfig.CLIENT_CONFIG_DEF`).
pub(super) fn is_connection_key(key: &str) -> bool {
    key == "bootstrap.servers" || is_client_security_key(key)
}

fn is_client_security_key(key: &str) -> bool {
    let is_client_tls_key = key.starts_with("ssl.") && key != "ssl.client.auth";
    key == "security.protocol" || key.starts_with("sasl.") || is_client_tls_key
}

fn is_reporter_key(key: &str) -> bool {
    matches!(key, "metric.reporters" | "auto.include.jmx.reporter")
}

/// Whether MirrorMaker 2 itself validates a top-level key. From 3.5.0 this includes the keys of the REST
/// server for its workers.
fn is_top_level_key(key: &str, version: Version) -> bool {
    let is_rest_key = matches!(key, "listeners" | "response.http.headers.config" | "ssl.client.auth");
    is_client_security_key(key) || (is_rest_key && version >= release!("3.5.0"))
}

/// Whether a key belongs to `ConnectorConfig`, which source and sink connectors share.
fn is_common_connector_key(name: &str) -> bool {
    KEYS.iter().any(|key| key.framework == Framework::SinkConnector && key.name == name)
}
