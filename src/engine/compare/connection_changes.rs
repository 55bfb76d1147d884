//! Gives a notice if a client gets another id, or loses TLS or SASL. The quiet hook has no table that would show it.

use std::{cell::LazyCell, collections::BTreeSet};

use super::{
    base_pass::BasePass,
    changed_files::{ChangedFile, is_for_production},
    succession::{Deployments, Succession, running_pairs},
    uncompared_files::changed_settings,
};
use crate::{
    analysis::{
        report::GateNotice,
        rows::{
            ListedClient,
            connection::{IdKind, SecurityProtocol},
        },
    },
    base::{source::FileSpan, stage::are_before_production},
    engine::pass::run::{Pass, Run},
    input::{client::EvidenceLevel, search::any_setting::WrittenSetting},
    kafka::redacted,
};

/// Returns the notices for the clients that a base has too. `files` are the changed files.
pub(super) fn connection_changes(
    base: &BasePass,
    pairs: &[[&ListedClient; 2]],
    files: &[ChangedFile],
    pass: &Pass,
) -> BTreeSet<GateNotice> {
    let deployments = LazyCell::new(|| Deployments::of(&base.pass.clients, &pass.clients));
    let mut notices = BTreeSet::new();
    for [old, now] in running_pairs([&base.pass.clients, &pass.clients], pairs) {
        let mut of_pair =
            [changed_id(old, now, &pass.run), weaker_protocol(old, now)].into_iter().flatten().peekable();
        if of_pair.peek().is_none() || now.is_redundant || now.evidence == EvidenceLevel::Test {
            continue;
        }
        let Succession::Continues(environments) = deployments.succession(old, now) else { continue };

        let is_in_production = |path: &str| is_for_production(&base.root.relative_path(path));
        if !are_before_production(&environments) && is_in_production(&now.path) {
            notices.extend(of_pair.filter(|notice| is_in_production(&notice.path)));
        }
    }

    // The text of a file is all that is known about a client that no reader finds.
    for file in files
        .iter()
        .filter(|file| file.old.as_ref().is_some_and(|old| old.contains_any(&["SSL", "SASL", "ssl", "sasl"])))
    {
        let has_protocol = |row: &ListedClient| {
            row.connection.protocol_line.as_ref().is_some_and(|at| at.source.name() == file.name())
        };
        if !pass.clients.iter().any(has_protocol) {
            notices.extend(weaker_protocols_in_text(file));
        }
    }
    notices
}

fn changed_id(old: &ListedClient, now: &ListedClient, run: &Run) -> Option<GateNotice> {
    let (before, after) = (old.connection.id.as_ref()?, now.connection.id.as_ref()?);
    // Two clients that only share their role are also a pair.
    let stays = old.id() == now.id() || old.path == now.path;
    if !stays || !before.differs_from(after) || after.line.as_ref().is_some_and(|at| is_blocked(at, run)) {
        return None;
    }

    let cost = match after.kind {
        IdKind::Application => "so Streams starts with empty state and no offsets",
        // No reader follows the attributes of Spring's listeners.
        IdKind::Group if now.application.is_some() || !now.listeners.is_empty() => {
            "so a consumer that names no group of its own loses its offsets; to keep them, stop it and copy them to the new group"
        }
        IdKind::Group => {
            "so the consumer loses its offsets; to keep them, stop it and copy them to the new group"
        }
        IdKind::Transactional => {
            "so the new producer does not fence the old one, whose open transaction blocks readers until it times out"
        }
    };
    let key = after.kind.key();
    let [from, to] = [before, after].map(|id| shortened(&redacted(key, &id.text)));
    let message = format!("{key} changes from {from} to {to}, {cost} (ackward explain id-changed)");
    Some(GateNotice::new("id-changed", path_of(after.line.as_ref(), now), message))
}

/// Whether a finding in an entry, such as an inline comment, blocks the change. That id may then never run.
fn is_blocked(entry: &FileSpan, run: &Run) -> bool {
    let lines = entry.line()..=entry.source.line_at(entry.span.end);
    let is_in_entry = |at: &FileSpan| at.source.name() == entry.source.name() && lines.contains(&at.line());
    run.report
        .findings
        .iter()
        .any(|finding| finding.at.as_ref().is_some_and(is_in_entry) && run.is_failed_by(finding))
}

/// Cuts an id before any text that a trailing comment or a joined line may have added.
fn shortened(id: &str) -> String {
    const MAX_CHARS: usize = 80;
    let start: String = id
        .chars()
        .take_while(|next| !next.is_whitespace() && !"#=".contains(*next))
        .take(MAX_CHARS)
        .collect();
    if start.len() < id.len() { start + "…" } else { start }
}

fn weaker_protocol(old: &ListedClient, now: &ListedClient) -> Option<GateNotice> {
    let path = path_of(now.connection.protocol_line.as_ref(), now);
    notice_if_weaker([old.connection.protocol?, now.connection.protocol?], path)
}

/// Returns the file of a row's `line`, unless that is rendered.
fn path_of<'a>(line: Option<&'a FileSpan>, row: &'a ListedClient) -> &'a str {
    match line {
        Some(at) if row.identity.rendered.is_none() => at.source.name(),
        _ => &row.path,
    }
}

fn weaker_protocols_in_text(file: &ChangedFile) -> Vec<GateNotice> {
    let protocol = |setting: &WrittenSetting| -> Option<SecurityProtocol> {
        let name = setting.value.split(|next: char| !next.is_ascii_alphabetic() && next != '_').next()?;
        setting.path.trim_end_matches("config").ends_with("securityprotocol").then(|| name.parse().ok())?
    };
    let [removed, added] = changed_settings(file);
    let replaced = added.iter().filter_map(|new| {
        let now = protocol(new)?;
        Some([protocol(removed.iter().find(|old| old.path == new.path)?)?, now])
    });
    replaced.filter_map(|protocols| notice_if_weaker(protocols, file.name())).collect()
}

fn notice_if_weaker([before, now]: [SecurityProtocol; 2], path: &str) -> Option<GateNotice> {
    let cost = match (before.has_tls() && !now.has_tls(), before.has_sasl() && !now.has_sasl()) {
        (true, true) => "the connection is not encrypted, and the client does not log in",
        (true, false) => "the connection is not encrypted",
        (false, true) => "the client does not log in with SASL",
        (false, false) => return None,
    };
    Some(GateNotice::new(
        "weaker-line",
        path,
        format!("security.protocol changes from {before} to {now}, so {cost}"),
    ))
}
