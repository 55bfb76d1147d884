//! Checks the connectors of MirrorMaker 2, and the workers that an operator runs them on.

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
        input::RuleInput,
        text::{literal, split_list},
    },
    input::{client::ClientEntry, document::Host},
    kafka::Role,
};

const POLICY: &str = "replication.policy.class";
const DEFAULT_POLICY: &str = "org.apache.kafka.connect.mirror.DefaultReplicationPolicy";

/// Whether a file configures MirrorMaker 2 or one of its connectors. A Strimzi connector without a class
/// counts, because the operator sets it.
pub(in crate::analysis::rule) fn is_mirror(file: &RuleInput<'_>) -> bool {
    file.role == Role::MirrorMaker
        || match file.get("connector.class") {
            Some(class) => class.trimmed_marked_value().starts_with("org.apache.kafka.connect.mirror."),
            None => file.client.host() == Some(Host::Strimzi),
        }
}

/// Reports a mirror whose target is not the workers' cluster. Workers always write to their own cluster,
/// whatever target the connectors name.
pub(in crate::analysis::rule) fn check_target_cluster(cx: &mut FileContext<'_>) {
    if let Some(span) = cx.file.client.container().and_then(|container| container.elsewhere) {
        let at = cx.file.client.source().at(span);
        cx.report_absent(FileRule::MirrorAwayFromWorkers, "connectCluster").highlight(at);
    }
}

/// Reports a missing `source.cluster.alias`, which `MirrorSourceConfig` and `MirrorCheckpointConfig` require.
pub(in crate::analysis::rule) fn check_source_alias(cx: &mut FileContext<'_>) {
    const ALIAS: &str = "source.cluster.alias";
    if let Some(class) = cx.file.get("connector.class")
        && class.trimmed_marked_value().starts_with("org.apache.kafka.connect.mirror.Mirror")
        && !cx.file.has(ALIAS)
        && !cx.file.client.has_external_settings()
    {
        cx.report_at(FileRule::MirrorWithoutSource, class).keys([ALIAS]).arg(Argument::Meant, ALIAS);
    }
}

/// Reports a checkpoint connector whose replication policy differs from the source connector's.
/// `MirrorCheckpointTask` derives the names of mirrored topics from its own policy.
pub(in crate::analysis::rule) fn check_checkpoint_policy(cx: &mut FileContext<'_>) {
    let file = cx.file;
    let client = cx.file.client;
    let Some(source) = client.container().and_then(|container| container.policy.as_deref()) else { return };
    let entry = file.get(POLICY);
    let (Some(source), Some(checkpoint)) = (literal(source), file.value_or(POLICY, "")) else { return };
    let [source, checkpoint] =
        [source, checkpoint].map(|policy| if policy.is_empty() { DEFAULT_POLICY } else { policy });

    if source != checkpoint
        && is_mirror(file)
        && let Some(entry) = entry.or_else(|| client.entries().next())
    {
        cx.report_at(FileRule::CheckpointsUnderOtherNames, entry)
            .keys([POLICY])
            .arg(Argument::Part, checkpoint)
            .arg(Argument::Meant, source);
    }
}

/// Reports listed topics that are not mirrored, because `DefaultTopicFilter` excludes names that start with
/// two underscores or end with `.replica` (2.7.2 to 4.4.0).
pub(in crate::analysis::rule) fn check_excluded_topics(cx: &mut FileContext<'_>) {
    let sets = |entry: &ClientEntry<'_>, name: &str| {
        let prefix = entry.key.strip_suffix(name);
        prefix.is_some_and(|prefix| prefix.is_empty() || (prefix.contains("->") && prefix.ends_with('.')))
    };
    let is_filter = |entry: ClientEntry<'_>| {
        ["topics.exclude", "topics.blacklist", "topic.filter.class"].iter().any(|name| sets(&entry, name))
    };
    if !is_mirror(cx.file) || cx.file.client.entries().any(is_filter) {
        return;
    }

    let is_excluded = |name: &&str| {
        (name.starts_with("__") || name.ends_with(".replica"))
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.'))
    };
    for entry in cx.file.entries_where(|entry| sets(entry, "topics")) {
        if let Some(name) = split_list(entry.marked_value()).find(is_excluded) {
            cx.report_at(FileRule::MirroredTopicExcluded, entry).arg(Argument::Part, name);
        }
    }
}
