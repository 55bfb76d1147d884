//! Checks for fragile framework state: directories that a restart may empty, and topics with one replica.

use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
        text::split_list,
    },
    base::version::releases,
    input::client::ClientEntry,
    kafka::Role,
};

/// Reports paths that start with `~/`, which Java does not expand.
pub(super) fn check_home_paths(cx: &mut FileContext<'_>) {
    for key in ["state.dir", "offset.storage.file.filename", "plugin.path"] {
        let has_tilde =
            |entry: &ClientEntry<'_>| split_list(entry.marked_value()).any(|path| path.starts_with("~/"));
        if let Some(entry) = cx.file.get(key).filter(has_tilde) {
            cx.report_at(FileRule::HomeNotExpanded, entry);
        }
    }
}

/// Reports Streams state, or the offsets of a standalone worker, in a temporary directory.
pub(super) fn check_state_directory(cx: &mut FileContext<'_>) {
    let is_streams = cx.file.role == Role::Streams;
    let key = if is_streams { "state.dir" } else { "offset.storage.file.filename" };
    let is_temporary = |path: &str| {
        let mut rests = ["/tmp", "/var/tmp"].iter().filter_map(|directory| path.strip_prefix(directory));
        rests.any(|rest| rest.is_empty() || rest.starts_with('/'))
    };

    match cx.file.get(key) {
        Some(entry) if is_temporary(entry.trimmed_marked_value()) => {
            cx.report_at(FileRule::StateInTemporaryFolder, entry)
                .arg(Argument::Part, entry.trimmed_marked_value());
        }
        None if is_streams && cx.options.complete => {
            cx.report_absent(FileRule::StateInTemporaryFolder, key)
                .arg(Argument::Part, "/tmp/kafka-streams (the default)");
        }
        _ => {}
    }
}

/// Reports, in one finding, the topics that a framework creates with a single replica.
pub(super) fn check_single_replica(cx: &mut FileContext<'_>) {
    const KEY: &str = "replication.factor";
    // A single broker cannot have more than one replica.
    if cx.file.client.container().is_some_and(|container| container.nodes == 1) {
        return;
    }

    let is_replication_factor = |key: &str| {
        key == KEY
            || key.ends_with(".storage.replication.factor")
            || key.ends_with(".topic.replication.factor")
            || (key.starts_with("topic.creation.") && key.ends_with(".replication.factor"))
    };
    let single = cx
        .file
        .entries_where(|entry| is_replication_factor(entry.key) && entry.trimmed_marked_value() == "1");

    if !single.is_empty() {
        cx.report_all(FileRule::TopicsWithOneCopy, &single).list_keys();
    } else if cx.file.role == Role::Streams && cx.options.complete && !cx.file.has(KEY) {
        cx.report_absent(FileRule::TopicsWithOneCopy, KEY)
            .only_on(releases!("0.10.0.0"..="2.8.2"))
            .arg(Argument::Keys, "replication.factor (the default)");
    }
}
