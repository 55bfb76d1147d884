//! Counts the clients of a summary by their role and their weakest guarantee.

use super::client_findings::ClientFindings;
use crate::{
    analysis::{
        finding::{Finding, Outcome},
        rows::ListedClient,
        rule::definition::PolicyFlag,
        symptom::is_spelling_of,
    },
    base::{sort::group_by_key, text, version::VersionSet},
    kafka::{DeliveryGuarantee, Role, key},
    model::resolve::Basis,
    render::{effective::role_name, escaped, join_and, pluralize},
};

/// The highest rank in [`client_state`] that is not a weakness.
const IDEMPOTENT_RANK: u8 = 1;
const WEAK_ACKS_RANK: u8 = 4;
const FAILURE_RANK: u8 = 5;

/// Formats the number of clients by role, such as `1 producer (idempotent) and 4 consumers`.
/// It repeats nothing that the `displayed` findings say. With `only_weaknesses`, it claims no guarantee.
pub(super) fn describe_roles(
    clients: &[&ListedClient],
    displayed: &ClientFindings<'_>,
    only_weaknesses: bool,
) -> String {
    let roles = [Role::Producer, Role::Consumer, Role::ShareConsumer].into_iter().filter_map(|role| {
        let matching: Vec<&ListedClient> =
            clients.iter().copied().filter(|client| client.role == Some(role)).collect();
        (!matching.is_empty()).then(|| {
            pluralize(matching.len(), &role_name(role))
                + &describe_states(&matching, displayed, only_weaknesses)
        })
    });
    join_and(&roles.collect::<Vec<_>>())
}

/// Summarises the clients of one role, such as ` (idempotent)` or ` (1 fails to start, 2 idempotent)`.
fn describe_states(
    clients: &[&ListedClient],
    displayed: &ClientFindings<'_>,
    only_weaknesses: bool,
) -> String {
    // Transactional producers are idempotent too, so two counts side by side would mislead.
    let names_transactions = clients
        .iter()
        .filter_map(|client| client_state(client, true))
        .all(|(rank, _)| rank != IDEMPOTENT_RANK);
    let mut states = group_by_key(clients.iter().filter_map(|client| {
        let (rank, state) = client_state(client, names_transactions)?;
        let is_reported = displayed.any_of(client, |finding| reports_state(finding, client, rank));
        (!is_reported).then_some(((rank, state), ()))
    }));
    states.retain(|((rank, _), _)| !only_weaknesses || *rank > IDEMPOTENT_RANK);
    let counts = states.into_iter().rev().map(|((_, state), members)| {
        let state = if members.len() > 1 { state.replace("fails", "fail") } else { state };
        if members.len() == clients.len() { state } else { format!("{} {state}", members.len()) }
    });
    let counts: Vec<String> = counts.collect();
    if counts.is_empty() { String::new() } else { format!(" ({})", counts.join(", ")) }
}

/// Whether a finding of `client` reports the weakness that has this rank in [`client_state`].
fn reports_state(finding: &Finding, client: &ListedClient, rank: u8) -> bool {
    let guarantee = match rank {
        ..=IDEMPOTENT_RANK => return false,
        FAILURE_RANK => return finding.outcome == Outcome::RefusesToStart,
        WEAK_ACKS_RANK => DeliveryGuarantee::AcksAll,
        _ if client.role == Some(Role::Producer) => DeliveryGuarantee::Idempotent,
        _ => DeliveryGuarantee::ManualCommit,
    };
    let Some(cell) = client.cell(guarantee) else { return false };
    let deciding = cell.as_written().answer.key;

    if let Some(shortfall) = &finding.shortfall {
        return shortfall.key == Some(deciding) || shortfall.demands().contains(&guarantee.name());
    }
    let flags = [PolicyFlag::MainCheck, PolicyFlag::RetriesDuplicate];
    flags.into_iter().any(|flag| flag.applies_to(finding))
        && finding.keys.iter().any(|name| is_spelling_of(name, deciding.java_or_self().name()))
}

/// Returns the weakest fact about a client. A higher number is worse.
fn client_state(client: &ListedClient, names_transactions: bool) -> Option<(u8, String)> {
    use DeliveryGuarantee::{AcksAll, Idempotent, ManualCommit, ReadCommitted, Transactional};
    if let Some(failure) = client.describe_failure() {
        return Some((FAILURE_RANK, failure));
    }

    let state = |rank, guarantee| Some((rank, client.describe_guarantee(guarantee)));
    if client.role != Some(Role::Producer) {
        // The fourth main check has no finding then, so the file would read like a correct one.
        let written = &client.cell(ManualCommit)?.as_written().answer;
        if written.holds.is_none()
            && written.key.name() == key::ENABLE_AUTO_COMMIT.name()
            && client.has_guarantee_as_written(ReadCommitted) == Some(true)
        {
            return Some((2, "with unknown auto-commit".into()));
        }

        let cell = client.cell(ManualCommit).filter(|cell| cell.as_written().answer.holds == Some(false))?;
        // A framework can also commit early without auto-commit, by acknowledging records on receipt.
        let is_automatic = cell.answer.holds.is_some() && cell.answer.setting().is_some();
        return if is_automatic { Some((3, "auto-commit".into())) } else { state(3, ManualCommit) };
    }

    let acks = client.cell(AcksAll)?;
    // A framework's own weak value has no line.
    let of_framework = Some(acks).filter(|cell| {
        let answer = &cell.answer;
        answer.holds == Some(false)
            && matches!(answer.basis, Basis::Assigned | Basis::Derived(_))
            && answer.key.name() == key::ACKS.name()
    });
    if let Some(weak) = acks.weak_value().or(of_framework) {
        let setting = weak.answer.assignment().unwrap_or_else(|| weak.answer.because.clone());
        return Some((WEAK_ACKS_RANK, format!("with {}", escaped(&setting))));
    }

    if names_transactions && client.has_guarantee_as_written(Transactional) == Some(true) {
        return state(0, Transactional);
    }

    let lacking = client.releases_lacking(Idempotent);
    match client.has_guarantee_as_written(Idempotent) {
        None if lacking.overlaps(VersionSet::ALL) => {
            Some((3, format!("not idempotent on {}", text::format_releases(lacking, VersionSet::ALL))))
        }
        None if !lacking.is_empty() => Some((3, "not idempotent on some releases".into())),
        None => Some((2, "with unknown idempotence".into())),
        Some(true) if client.is_idempotence_assumed() => Some((2, "with unknown idempotence".into())),
        Some(false) if acks.answer.holds == Some(false) => Some((
            WEAK_ACKS_RANK,
            [Idempotent, AcksAll].map(|guarantee| client.describe_guarantee(guarantee)).join(" and "),
        )),
        Some(holds) => state(if holds { IDEMPOTENT_RANK } else { 3 }, Idempotent),
    }
}
