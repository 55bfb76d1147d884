//! Checks the file of a Connect worker.

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Rule},
        file_context::FileContext,
    },
    base::version::releases,
    input::client::Correction,
    kafka::{KeyId, prefix::PrefixKind},
    model::framework::Framework,
};

pub(super) const OVERRIDE_POLICY: &str = "connector.client.config.override.policy";

/// Reports override prefixes, which only connectors can use, and an unknown override policy.
pub(in crate::analysis::rule) fn check_override_settings(cx: &mut FileContext<'_>) {
    for entry in cx.file.entries_where(|entry| PrefixKind::Override.split(entry.key).is_some()) {
        let intended = entry.key.replacen("override.", "", 1);
        cx.report_at(FileRule::OverridePrefixInWorker, entry)
            .corrects(Correction::sets(&intended, Some(entry.marked_value())));
    }
    let Some(entry) = cx.file.get(OVERRIDE_POLICY) else { return };
    // The worker looks up a plugin by this exact name.
    let (releases, expected, suggestion) = match ["None", "Principal", "All", "Allowlist"]
        .into_iter()
        .find(|name| entry.equals_ignore_case(name))
    {
        Some(name) if name != entry.trimmed_marked_value() => {
            (releases!("2.3.0"..), "None, Principal, All (case-sensitive) or a class name", name)
        }
        Some("Allowlist") => (releases!("2.3.0"..="4.1.2"), "None, Principal, All or a class name", ""),
        _ => return,
    };
    cx.report_at(FileRule::FrameworkValueRefused, entry)
        .only_on(releases)
        .arg(Argument::Accepted, expected)
        .arg(Argument::Meant, suggestion)
        .arg(Argument::Owner, "worker");
}

/// Reports distributed-mode keys in a standalone worker's configuration.
pub(in crate::analysis::rule) fn check_standalone_keys(cx: &mut FileContext<'_>) {
    if !cx.file.frameworks.iter().any(|file| file.framework() == Framework::Standalone) {
        return;
    }
    let is_distributed_only = |key: &str| {
        KeyId::named(key).is_none()
            && Framework::Distributed.has_key(key)
            && !Framework::Standalone.has_key(key)
    };
    let rule = Rule::of(FileRule::DistributedKeyInStandalone);
    for entry in cx.file.entries_where(|entry| is_distributed_only(entry.key)) {
        // A user who sets this key relies on its guarantee.
        let is_guarantee = entry.key == "exactly.once.source.support";
        cx.report_at(rule, entry).grade_if(is_guarantee, rule.severest, rule.outcome);
    }
}

/// Reports a worker file that sets `bootstrap.servers` and lacks exactly one required key. A worker reads no
/// other configuration, so such a file is assumed to be complete.
pub(in crate::analysis::rule) fn check_required_keys(cx: &mut FileContext<'_>) {
    const DISTRIBUTED: [&str; 4] =
        ["group.id", "config.storage.topic", "offset.storage.topic", "status.storage.topic"];
    let file = cx.file;
    let is_set = |key: &str| {
        file.get(key).is_some_and(|entry| !entry.trimmed_marked_value().is_empty())
            || file.client.framework_settings().iter().any(|supplied| supplied.key == key)
    };
    let Some(brokers) = file.get("bootstrap.servers").filter(|entry| is_set(entry.key)) else { return };
    if cx.options.complete || file.client.has_external_settings() {
        return;
    }

    let for_mode: &[&str] = if is_set("offset.storage.file.filename") { &[] } else { &DISTRIBUTED };
    let mut missing = ["key.converter", "value.converter"].iter().chain(for_mode).filter(|key| !is_set(key));
    if let (Some(key), None) = (missing.next(), missing.next()) {
        cx.report_at(FileRule::WorkerKeyMissing, brokers).keys([key]).arg(Argument::Meant, key);
    }
}
