//! Compares the guarantees of clients with those at the base revision, and reports the lost ones.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use super::{run::Run, task::Task};
use crate::{
    analysis::{
        finding::{FileId, Finding},
        report::ReportedFile,
        rule::{
            ListedClient, ListedGuarantee,
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
        },
        suppress,
    },
    base::sort::group_by_key,
    base::text::join_and,
    input::client::EvidenceLevel,
    kafka::Role,
    model::resolve::{PairedBy, PairingKey, pair_clients},
};

/// A client whose guarantees differ from those at the base revision.
pub(crate) struct ChangedClient {
    pub(crate) before: ListedClient,
    pub(crate) now: ListedClient,
}

impl ChangedClient {
    /// Whether `other` has the identity and guarantees of this client's current version.
    pub(super) fn matches_current(&self, other: &ListedClient) -> bool {
        let now = &self.now;
        (&now.path, now.role, &now.name, &now.profile)
            == (&other.path, other.role, &other.name, &other.profile)
            && now.has_same_guarantees(other)
    }

    /// Returns each changed guarantee with its old and new status.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (&ListedGuarantee, Option<bool>, Option<bool>)> {
        let all = self
            .before
            .guarantees
            .iter()
            .map(|old| (old, old.answer.holds, self.now.has_guarantee(old.guarantee)));
        all.filter(|(_, before, now)| before != now)
    }
}

/// Matches clients with their versions at the base revision, and returns those whose guarantees changed.
/// `before` must use the current paths.
pub(super) fn compare(before: &[ListedClient], now: &[ListedClient]) -> Vec<ChangedClient> {
    let sides = [before, now].map(|clients| -> Vec<&ListedClient> {
        clients.iter().filter(|client| client.evidence != EvidenceLevel::Test).collect()
    });
    let keys = sides.each_ref().map(|side| side.iter().map(|client| pairing_key(client)).collect::<Vec<_>>());
    let mut pairs = pair_clients([&keys[0], &keys[1]]);
    pairs.retain(|(_, by)| *by != PairedBy::Surplus);
    let paired: HashSet<usize> = pairs.iter().map(|([old, _], _)| *old).collect();
    let [before, now] = sides;
    let by_path: HashMap<_, _> =
        group_by_key(now.iter().map(|client| (&client.path, *client))).into_iter().collect();
    let vanished =
        before.iter().enumerate().filter(|(index, _)| !paired.contains(index)).filter_map(|(_, old)| {
            let in_file = by_path.get(&old.path)?;
            let unread = in_file.iter().find(|other| other.role.is_none());
            let unread = unread.map(|now| ChangedClient { before: (*old).clone(), now: (*now).clone() });
            unread.or_else(|| change_to_defaults(old, in_file))
        });
    let pairs = pairs.iter().map(|([old, new], _)| (before[*old], now[*new]));
    let changed = pairs.filter(|(before, now)| !before.has_same_guarantees(now));
    let changed = changed.map(|(before, now)| ChangedClient { before: before.clone(), now: now.clone() });
    changed.chain(vanished.filter(|client| client.changes().next().is_some())).collect()
}

fn pairing_key(client: &ListedClient) -> PairingKey<'_> {
    let holds: Vec<_> = client.guarantees.iter().map(|listed| listed.answer.holds).collect();
    // The environments of a conditional bean are the profiles that create it.
    let is_conditional = !client.is_deployment && client.environments != ["default"];
    let profiles = if is_conditional { &client.environments } else { &client.profiles };
    PairingKey {
        service: &client.identity.service,
        location: &client.identity.location,
        path: &client.path,
        kind: client.role.map_or("", Role::name).into(),
        name: client.identity.full_name(client.inner.clone()),
        profiles: profiles.iter().map(String::as_str).collect(),
        is_base: client.profile.is_empty()
            && (*profiles == client.profiles || profiles.iter().any(|name| name == "default")),
        container: client.environments.first().filter(|_| client.is_deployment).map(String::as_str),
        behavior: format!("{holds:?}"),
    }
}

/// Returns a change for an auto-configured client whose last property was removed. The framework may still
/// create it with defaults.
fn change_to_defaults(client: &ListedClient, now: &[&ListedClient]) -> Option<ChangedClient> {
    let is_auto_configured =
        client.name.is_none() && client.profile.is_empty() && !client.profiles.is_empty();
    let is_listed = now.iter().any(|other| other.role == client.role || other.role.is_none());
    let sibling =
        now.iter().find(|other| other.path == client.path).filter(|_| is_auto_configured && !is_listed)?;
    let unread =
        Some("no property configures it any more, so it has the defaults if it is still used".into());
    let now = ListedClient { name: None, role: None, guarantees: Vec::new(), unread, ..(*sibling).clone() };
    Some(ChangedClient { before: client.clone(), now })
}

/// Adds a finding for the guarantees that each client has lost.
pub(super) fn report_lost_guarantees(
    changed: &[ChangedClient],
    unread: &mut Vec<(Arc<Task>, ReportedFile)>,
    run: &mut Run,
) {
    for client in changed {
        for (task, file) in unread.extract_if(.., |(_, file)| file.source().name() == client.now.path) {
            run.tasks.push(task);
            run.report.files.push(file);
        }
        let mut losses = Vec::new();
        for (old, ..) in client.changes().filter(|(_, before, _)| *before == Some(true)) {
            let now = client.now.guarantees.iter().find(|now| now.guarantee == old.guarantee);
            let cause =
                now.map(|now| (now.answer.holds, now.answer.key.name(), &now.answer.because, &now.location));
            losses.push((cause, format!("`{}`", old.guarantee.name())));
        }
        for (cause, lost) in group_by_key(losses) {
            let file_named =
                |path: &str| run.report.files.iter().position(|file| file.source().name() == path);
            let at_entry = cause.and_then(|(.., place)| place.as_ref());
            let at_entry = at_entry.and_then(|(path, span, _)| Some((file_named(path)?, Some(*span))));
            let Some((file, span)) =
                at_entry.or_else(|| Some((file_named(&client.now.path)?, client.now.span)))
            else {
                continue;
            };
            let reason = cause.map(|(_, _, reason, _)| reason).or(client.now.unread.as_ref());
            let variant = if cause.is_some_and(|(holds, ..)| holds.is_some()) {
                Variant::Lost
            } else {
                Variant::Unknown
            };
            let details = Details {
                variant: Some(variant),
                ..Details::new([
                    (Argument::Client, describe_client(client)),
                    (Argument::Accepted, join_and(&lost)),
                    (Argument::Fault, reason.cloned().unwrap_or_default() + &describe_release_change(client)),
                ])
            };
            let finding = Finding {
                keys: Vec::from_iter(cause.map(|(_, key, ..)| key.to_owned())),
                roles: Vec::from_iter(client.before.role),
                clients: if client.now.releases.is_empty() {
                    client.before.releases
                } else {
                    client.now.releases
                },
                ..engine_finding(FileRule::GuaranteeLost, FileId(file), span, &details)
            };
            add_finding(finding, run);
        }
    }
    run.report.sort();
}

/// Describes a client for a message, such as `the producer (binding orders-out-0, profile prod)`.
fn describe_client(client: &ChangedClient) -> String {
    let names = client.now.title().map(|title| format!(" ({title})")).unwrap_or_default();
    format!("the {}{names}", client.before.role.map_or("client", Role::name))
}

fn describe_release_change(ChangedClient { before, now }: &ChangedClient) -> String {
    if before.releases == now.releases || now.releases.is_empty() {
        return String::new();
    }
    format!(
        "; {} replaces {} ({})",
        now.releases.format_with_library(),
        before.releases.format_with_library(),
        now.release_reason
    )
}

fn add_finding(mut finding: Finding, run: &mut Run) {
    let selection = &run.tasks[finding.file.0].applied.selection;
    if !selection.is_selected(&finding) {
        return;
    }
    selection.adjust(&mut finding);
    let (reported, suppressed) =
        suppress::silence(&run.report.file(finding.file).document, finding.file, vec![finding]);
    run.report
        .findings
        .extend(reported.into_iter().filter(|new| !run.report.findings.contains(new)).collect::<Vec<_>>());
    run.report.suppressed.extend(suppressed);
}
