//! Compares the guarantees of clients with those at the base revision, and reports the lost ones.

use std::{
    collections::{HashMap, HashSet},
    ptr,
    sync::Arc,
};

use crate::{
    analysis::{
        finding::{FileId, Finding},
        report::ReportedFile,
        rule::{
            ListedClient, ListedGuarantee,
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
            shortfall::Shortfall,
        },
        suppress,
    },
    base::sort::{group_by_key, sorted_unique},
    base::text::join_and,
    engine::lint::{pass::run::Run, request::task::Task},
    input::client::EvidenceLevel,
    input::document::describe_environments,
    kafka::{DeliveryGuarantee, Role},
    workspace::project::preset::Edition,
};

/// A client whose guarantees differ from those at the base revision.
pub(crate) struct ChangedClient {
    pub(crate) before: ListedClient,
    pub(crate) now: ListedClient,
    /// Whether the application's files left a config repository, so that `now` has only the shared files.
    is_removed: bool,
}

impl ChangedClient {
    /// Marks the application as removed. An old guarantee is kept for comparison only if it held before and an
    /// explicit setting now rules it out.
    pub(super) fn into_removed(mut self) -> Self {
        self.before.guarantees.retain(|old| {
            old.answer.holds == Some(true)
                && self.now.guarantees.iter().any(|now| {
                    now.guarantee == old.guarantee
                        && now.answer.holds == Some(false)
                        && now.location.is_some()
                })
        });
        Self { is_removed: true, ..self }
    }

    /// Whether `other` is the same client, and changed in the same way because of the same lines.
    fn has_same_change(&self, other: &Self) -> bool {
        let [own, theirs] = [self, other].map(|client| {
            client.now.guarantees.iter().map(|listed| (&listed.answer.because, &listed.location))
        });
        (self.before.id(), self.now.id(), &self.now.unread)
            == (other.before.id(), other.now.id(), &other.now.unread)
            && self.before.has_same_guarantees(&other.before)
            && self.now.has_same_guarantees(&other.now)
            && own.eq(theirs)
    }

    /// Whether the loss of `old` is only a consequence of losing idempotence, which counts as a loss of its own.
    ///
    /// This is the case if `old` is the `transactional` guarantee, no file set a transactional id, and the change
    /// disabled idempotence.
    fn only_rules_out_transactions(&self, old: &ListedGuarantee) -> bool {
        old.guarantee == DeliveryGuarantee::Transactional
            && old.location.is_none()
            && self
                .changes()
                .any(|(other, _, now)| other.guarantee == DeliveryGuarantee::Idempotent && now == Some(false))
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

/// Returns the pairs of an old and a current client whose guarantees differ.
///
/// In a merge, the changes that the other parent made are left out. `merged` pairs the other parent's clients with
/// the current clients. `inherited` pairs the clients of the merge base with the other parent's clients.
pub(crate) fn compare(
    pairs: &[[&ListedClient; 2]],
    merged: &[[&ListedClient; 2]],
    inherited: &[[&ListedClient; 2]],
) -> Vec<ChangedClient> {
    let [merged, inherited] = [merged, inherited].map(|pairs| {
        HashMap::<_, _>::from_iter(group_by_key(pairs.iter().map(|[old, new]| (ptr::from_ref(*new), *old))))
    });
    let remaining =
        pairs.iter().filter(|[before, now]| before.is_unlinked_container() || !now.is_unlinked_container());
    let remaining: HashSet<_> = remaining.map(|[before, _]| &before.identity.service).collect();
    let differing = pairs
        .iter()
        .filter(|[before, now]| now.evidence != EvidenceLevel::Test && !before.has_same_guarantees(now));
    let changed = differing.map(|&[before, now]| {
        let mut before = before.clone();
        // If a module is gone but its container remains, only the container's environment variables can cause a loss.
        if !remaining.contains(&before.identity.service) {
            before.guarantees.retain(|listed| now.has_guarantee(listed.guarantee).is_some());
        }
        for &theirs in merged.get(&ptr::from_ref(now)).into_iter().flatten() {
            before.guarantees.retain(|listed| {
                let differs = |other: &&ListedClient| {
                    other.has_guarantee(listed.guarantee) != theirs.has_guarantee(listed.guarantee)
                };
                differs(&now)
                    || inherited.get(&ptr::from_ref(theirs)).is_some_and(|base| !base.iter().any(differs))
            });
        }
        ChangedClient { before, now: now.clone(), is_removed: false }
    });
    let mut distinct: Vec<ChangedClient> = Vec::new();
    for client in changed.filter(|client| client.changes().next().is_some()) {
        let mut earlier = distinct.iter_mut().take_while(|_| client.now.identity.rendered.is_some());
        match earlier.find(|known| known.now.identity.rendered.is_some() && known.has_same_change(&client)) {
            Some(known) => known.now.environments.extend(client.now.environments),
            None => distinct.push(client),
        }
    }
    distinct
}

/// Adds a finding for the guarantees that each client has lost.
pub(super) fn report_lost_guarantees(
    changed: &[ChangedClient],
    unread: &mut Vec<(Arc<Task>, ReportedFile)>,
    run: &mut Run,
) {
    for client in changed {
        add_unread_file(&client.now.path, unread, run);
        let mut losses = Vec::new();
        let task = run.tasks.iter().find(|task| task.input.shown == client.now.path);
        let can_lose_unknown =
            task.is_some_and(|task| task.applied.settings.preset.value.includes(Edition::V2026_4));
        let lost = client.changes().filter(|(old, before, now)| {
            before.unwrap_or(
                can_lose_unknown && *now == Some(false) && !client.only_rules_out_transactions(old),
            )
        });
        for (old, before, _) in lost {
            let now = client.now.guarantees.iter().find(|now| now.guarantee == old.guarantee);
            let cause = now.map(|now| {
                (before.and(now.answer.holds), now.answer.key.name(), &now.answer.because, &now.location)
            });
            losses.push((cause, (format!("`{}`", old.guarantee.name()), now)));
        }
        for (cause, lost) in group_by_key(losses) {
            let mut shortfall = lost[0].1.map(|now| Shortfall::of_loss(&now.answer)).unwrap_or_default();
            if client.now.identity.rendered.is_some() {
                shortfall.environments = sorted_unique(client.now.environments.clone());
            }
            let lost: Vec<String> = lost.into_iter().map(|(name, _)| name).collect();
            let file_named =
                |path: &str| run.report.files.iter().position(|file| file.source().name() == path);
            let at_entry = cause.and_then(|(.., place)| place.as_ref());
            let at_entry = at_entry.and_then(|(path, span, _)| {
                Some((
                    file_named(path)?,
                    Some(*span).filter(|span| span.end > 0 || client.now.identity.rendered.is_none()),
                ))
            });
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
            let mut finding = Finding {
                keys: Vec::from_iter(cause.map(|(_, key, ..)| key.to_owned())),
                roles: Vec::from_iter(client.before.role),
                clients: if client.now.releases.is_empty() {
                    client.before.releases
                } else {
                    client.now.releases
                },
                ..engine_finding(FileRule::GuaranteeLost, FileId(file), span, &details)
            };
            if client.is_removed {
                let service = client.before.identity.service.escape_debug();
                finding.message = format!("if {service} still runs, {}", finding.message);
                finding.help = Some(format!("restore the file of {service}, or add `# ackward: ignore[guarantee-lost] {service} is retired` above this line").into());
            }
            let is_strict = run.tasks[file].applied.project.has_strict_requirements();
            run.report.record_shortfall(&finding, Shortfall { is_strict, ..shortfall });
            add_finding(finding, run);
        }
    }
    run.report.sort();
}

/// Describes a client and its environment for a message, such as `the producer (service orders, profile prod)`.
fn describe_client(ChangedClient { before, now, .. }: &ChangedClient) -> String {
    let container = now.identity.container.as_ref().or(before.identity.container.as_ref());
    // The settings without a profile take over from a removed profile.
    let profile =
        (now.profile.is_empty() && !before.profile.is_empty()).then(|| format!("profile {}", before.profile));
    let has_failed = now.identity.rendered.as_ref().is_some_and(|own| own.has_failed);
    let title = if has_failed { before.title() } else { now.title() };
    let rendered = now
        .identity
        .rendered
        .as_ref()
        .map(|_| describe_environments(&sorted_unique(now.environments.clone())));
    let environment = rendered.or_else(|| container.map(|id| id.environment.clone())).or(profile);
    let environment =
        environment.filter(|name| title.iter().flat_map(|title| title.split(", ")).all(|part| part != name));
    let names =
        title.into_iter().chain(environment).reduce(|title, environment| format!("{title}, {environment}"));
    let names = names.map(|names| format!(" ({names})")).unwrap_or_default();
    format!("the {}{names}", before.role.map_or("client", Role::name))
}

fn describe_release_change(ChangedClient { before, now, .. }: &ChangedClient) -> String {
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

/// Moves the file named `name` from `unread` to the report, so that a finding can point at it.
pub(super) fn add_unread_file(name: &str, unread: &mut Vec<(Arc<Task>, ReportedFile)>, run: &mut Run) {
    for (task, file) in unread.extract_if(.., |(_, file)| file.source().name() == name) {
        run.tasks.push(task);
        run.report.files.push(file);
    }
}

pub(crate) fn add_finding(mut finding: Finding, run: &mut Run) {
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
