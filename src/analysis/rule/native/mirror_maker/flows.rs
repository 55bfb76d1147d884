//! Checks the clusters and flows of a MirrorMaker 2 file.

use super::key_parts::{KeyParts, MirrorKeyScope, known_clusters};
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule, Variant},
        file_context::FileContext,
        nearest,
        text::literal,
    },
    base::sort::group_by_key,
    kafka::{KeyId, prefix::PrefixKind},
    model::framework::FrameworkConfig,
};

/// Reports aliases that `clusters` does not list. Their settings are ignored.
pub(in crate::analysis::rule) fn check_cluster_aliases(cx: &mut FileContext<'_>) {
    let Some(clusters) = known_clusters(cx.file) else { return };

    // Quotes have their own rule.
    let is_name = |alias: &&str| literal(alias).is_some() && !alias.starts_with(['"', '\'']);
    let entries = cx.file.client.entries();
    let unknown =
        entries.filter_map(|entry| Some((unlisted_alias(entry.key, &clusters).filter(is_name)?, entry)));
    for (alias, entries) in group_by_key(unknown) {
        cx.report_all(FileRule::ClusterUnknown, &entries)
            .arg(Argument::Part, alias)
            .arg(Argument::Meant, nearest::closest_word(clusters.iter().copied(), alias).unwrap_or_default());
    }
}

fn unlisted_alias<'a>(key: &'a str, clusters: &[&'a str]) -> Option<&'a str> {
    if let Some((source, rest)) = key.split_once("->") {
        let is_target = |alias: &&str| rest.strip_prefix(*alias).is_some_and(|rest| rest.starts_with('.'));
        if !clusters.contains(&source) {
            return Some(source);
        }
        return if clusters.iter().any(is_target) { None } else { Some(rest.split_once('.')?.0) };
    }
    // Without an arrow, only a connection setting or a client's key shows that the first word is an alias.
    let (alias, rest) = key.split_once('.')?;
    let is_security = ["sasl.", "security.", "ssl."].iter().any(|start| rest.starts_with(start));
    let name = PrefixKind::Plain.split(rest).map(|(_, name)| name).or(is_security.then_some(rest));
    let is_setting = rest == "bootstrap.servers" || name.and_then(KeyId::named).is_some();
    let is_known = clusters.contains(&alias)
        || PrefixKind::Plain.split(key).is_some()
        || matches!(alias, "source" | "target");
    (is_setting && !is_known).then_some(alias)
}

/// Reports flows that are configured but not enabled, and a file without any flow.
pub(in crate::analysis::rule) fn check_flows_enabled(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let Some(clusters) = known_clusters(file) else { return };
    // Without a prefix, the key applies to every flow.
    if file.has("enabled") {
        return;
    }

    let mut flow_entries = Vec::new();
    for entry in file.client.entries() {
        let parts = KeyParts::of(entry.key, &clusters);
        // Disabled flows still send heartbeats by default.
        if let MirrorKeyScope::Flow(source, target) = parts.scope
            && !parts.name.starts_with("emit.heartbeats")
        {
            flow_entries.push((format!("{source}->{target}"), entry));
        }
    }
    for (flow, entries) in
        group_by_key(flow_entries).into_iter().filter(|(flow, _)| !file.has(&format!("{flow}.enabled")))
    {
        cx.report_at(FileRule::FlowNotEnabled, entries[0])
            .variant(Variant::Written)
            .arg(Argument::Meant, format!("{flow}.enabled=true"))
            .arg(Argument::Part, flow);
    }

    if let ([source, target, ..], Some(entry)) = (&clusters[..], file.get("clusters"))
        && clusters.iter().all(|cluster| file.has(&format!("{cluster}.bootstrap.servers")))
        && !file.client.entries().any(|entry| entry.key.contains("->"))
    {
        cx.report_at(FileRule::FlowNotEnabled, entry)
            .arg(Argument::Meant, format!("{source}->{target}.enabled=true"))
            .arg(Argument::Part, "");
    }
}

/// Reports exactly-once support without the internal REST server. Workers on several nodes must reach their
/// leader before they write in transactions, and dedicated mode starts that server only on request (KIP-710).
pub(in crate::analysis::rule) fn check_internal_rest(cx: &mut FileContext<'_>) {
    const INTERNAL_REST: &str = "dedicated.mode.enable.internal.rest";
    let file = cx.file;
    if known_clusters(file).is_none()
        || file.get(INTERNAL_REST).is_some_and(|entry| !entry.equals_ignore_case("false"))
    {
        return;
    }
    for (_, target) in file.frameworks.iter().filter_map(FrameworkConfig::flow_clusters) {
        let support = file.get(&format!("{target}.exactly.once.source.support"));
        if let Some(entry) = support.filter(|entry| entry.equals_ignore_case("enabled")) {
            cx.report_at(FileRule::ExactlyOnceOnOneNode, entry)
                .arg(Argument::Meant, format!("{INTERNAL_REST}=true"));
        }
    }
}
