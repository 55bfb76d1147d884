//! Builds the findings for a saved window: a timeout that does not fit, and a pause that reaches the client's limits.

use std::collections::BTreeSet;

use super::{
    edit::find_edit,
    misfit::{Misfit, describe_remedy, describe_timeout, describe_window},
    overview::Overview,
    pipeline::LocatedPipeline,
    query::Query,
    saved::SizedClient,
    sizer::Sizer,
};
use crate::{
    analysis::rule::Clause,
    analysis::{
        finding::{Edit, FileId, Finding},
        rule::{
            Violation,
            definition::{Argument, FileRule},
            engine_finding,
            message::Details,
        },
    },
    base::{source::Span, version::VersionSet},
    engine::lint::load::{inventory::Inventory, loaded::ClientId},
    input::{
        client::{EvidenceLevel, ExactlyOnceSink},
        document::Entry,
    },
    kafka::{DeliveryGuarantee, Role, key},
    txn_window::{
        advice::{Advice, Solution},
        inputs::InputName,
        millis::Millis,
        sources::Origin,
    },
};

const DOES_NOT_FIT: FileRule = FileRule::TransactionTimeoutDoesNotFit;

pub(crate) struct WindowViolation {
    /// The producer, once for each of its declared environments that have this window.
    pub(crate) clients: Vec<ClientId>,
    pub(crate) violation: Violation,
    /// The names of the reasons why the timeout does not fit.
    pub(crate) problems: BTreeSet<String>,
}

/// A client that `txn-window --check` rejects.
pub(super) struct Rejected<'a> {
    located: &'a LocatedPipeline,
    client: &'a SizedClient,
    id: ClientId,
    /// The rejected releases, oldest first.
    releases: Vec<(&'a Query, Solution)>,
    /// The value to set, with the release that needs it.
    pub(super) advised: Option<(&'a Query, Solution, Millis)>,
}

impl<'a> Rejected<'a> {
    pub(super) fn new(
        located: &'a LocatedPipeline,
        client: &'a SizedClient,
        id: ClientId,
        mut releases: Vec<(&'a Query, Solution)>,
    ) -> Self {
        let longest = releases.iter().max_by_key(|(_, solution)| solution.advice.length());
        let advised = longest.and_then(|(query, solution)| match solution.advice {
            Advice::Set(timeout) => Some((*query, solution.clone(), timeout)),
            Advice::Keep(_) | Advice::None => None,
        });
        releases.retain(|(_, solution)| !solution.passes());
        Self { located, client, id, releases, advised }
    }

    /// Builds the finding. `timeouts` has the advised value of every rejected client.
    pub(super) fn violation(
        &self,
        sizer: &Sizer<'_>,
        timeouts: &[(&Query, Millis)],
        inventory: &Inventory,
    ) -> WindowViolation {
        let (query, solution) = self.releases.last().expect("a rejected client has a rejected release");
        let answer = solution.answer();
        let misfits = Misfit::all(solution);
        let listed = &self.client.listed;
        let advised = self.advised.as_ref().map(|(.., timeout)| *timeout);
        let mut details = Details::new([
            (Argument::Value, describe_timeout(answer)),
            (Argument::Owner, self.located.config_path.clone().unwrap_or_default()),
            (Argument::Accepted, describe_window(answer)),
            (Argument::Fault, misfits.first().map(|misfit| misfit.description.clone()).unwrap_or_default()),
            (Argument::Remedy, describe_remedy(solution, advised, &self.located.name)),
        ]);
        let is_editable = listed.evidence == EvidenceLevel::Observed
            && listed.identity.rendered.is_none()
            && answer.unread.is_empty()
            && !answer.origin(InputName::Timeout).is_some_and(Origin::is_override);
        let mut risk = None;
        if let Some((query, solution, timeout)) = self.advised.as_ref().filter(|_| is_editable) {
            let edit = find_edit(sizer, query, *timeout, timeouts);
            details.edits.extend(
                edit.and_then(|(source, change)| {
                    Some(Edit::of(FileId(inventory.index_of(&source)?), change))
                }),
            );
            details.arguments.push((Argument::Meant, timeout.format_assignment(answer.timeout_key)));
            risk = query.unsafe_fix_reason(solution);
            if risk.is_none() && query.has_unsized_loader() {
                risk = Some("code that loads this file gets it too, and may need another window");
            }
        }
        let releases = self.releases.iter().map(|(query, _)| query.request.client).collect();
        let mut found =
            WindowViolation::new(DOES_NOT_FIT, self.client, self.id, query, releases, &details, inventory);
        // If no timeout fits, the fix only writes the best available one.
        let violation = &mut found.violation;
        if let Some(remedy) = answer.mends.first() {
            let change = remedy.change(&answer.inputs, answer.driver);
            let step = Clause::Note(format!("{change}, because {}", answer.describe_shortage()));
            violation.advice.add_after_edit(step, &mut violation.finding);
        }
        if let Some(risk) = risk {
            violation.finding.fix.iter_mut().for_each(|fix| fix.safe = false);
            violation.advise(Clause::Caution(format!("but {risk}")));
        }
        let problems = self.releases.iter().flat_map(|(_, solution)| Misfit::all(solution));
        WindowViolation { problems: problems.map(|misfit| misfit.name.to_owned()).collect(), ..found }
    }
}

impl WindowViolation {
    /// Reports a client whose known inputs already prove a problem. `missing` names the other inputs.
    pub(super) fn if_proved(
        located: &LocatedPipeline,
        client: &SizedClient,
        id: ClientId,
        missing: &str,
        inventory: &Inventory,
    ) -> Option<Self> {
        let overview = Overview::of(client).ok()?;
        let problem = overview.proved_problem()?;
        let details = Details::new([
            (
                Argument::Value,
                overview.timeout.map_or_else(|| "the timeout".into(), |own| format!("the timeout of {own}")),
            ),
            (Argument::Owner, located.config_path.clone().unwrap_or_default()),
            (Argument::Accepted, "even without its missing inputs".into()),
            (Argument::Fault, problem.into()),
            (Argument::Remedy, format!("add {missing} to [pipeline.transaction] to get the value to set")),
        ]);
        let found =
            Self::new(DOES_NOT_FIT, client, id, client.newest(), client.listed.releases, &details, inventory);
        Some(Self { problems: [problem.replace(' ', "-")].into(), ..found })
    }

    /// Reports a client whose saved pause reaches its own limits, as they are on the newest such release.
    pub(super) fn of_pause(
        located: &LocatedPipeline,
        client: &SizedClient,
        id: ClientId,
        solved: &[(&Query, Solution)],
        inventory: &Inventory,
    ) -> Option<Self> {
        let reached = solved
            .iter()
            .filter_map(|(query, solution)| Some((query, solution, solution.pause_limits.as_ref()?)));
        let (query, solution, limits) = reached.clone().next_back()?;
        let details = Details::new([
            (Argument::Fault, limits.describe(solution.answer().inputs.restart)),
            (Argument::Owner, located.config_path.clone().unwrap_or_default()),
            (Argument::Remedy, limits.remedy_with_price()),
        ]);
        let releases = reached.map(|(query, ..)| query.request.client).collect();
        let mut found =
            Self::new(FileRule::PauseReachesClientLimit, client, id, query, releases, &details, inventory);
        found.problems = limits.limits.iter().map(|limit| limit.key.clone()).collect();
        found.violation.finding.keys = found.problems.iter().cloned().collect();
        Some(found)
    }

    fn new(
        rule: FileRule,
        client: &SizedClient,
        id: ClientId,
        query: &Query,
        releases: VersionSet,
        details: &Details,
        inventory: &Inventory,
    ) -> Self {
        let (file, span) = place(client, query, inventory)
            .map_or((id.file, client.listed.span), |(file, span)| (file, Some(span)));
        let finding = Finding {
            keys: vec![query.request.timeout_key.unwrap_or(key::TRANSACTION_TIMEOUT_MS.name()).into()],
            roles: query.owner().map(|owner| owner.role).into_iter().collect(),
            clients: releases,
            ..engine_finding(rule, FileId(file), span, details)
        };
        let violation = Violation { client: id.part, ..Violation::new(finding, client.listed.evidence) };
        Self { clients: [vec![id], client.merged.clone()].concat(), violation, problems: BTreeSet::new() }
    }
}

/// Returns the line that sets the timeout, or else the one that makes the client transactional.
fn place(client: &SizedClient, query: &Query, inventory: &Inventory) -> Option<(usize, Span)> {
    let owner = query.owner()?;
    let release = query.request.client;
    let entry_place = |entry: Entry<'_>| {
        let (source, span) = entry.document().locate(entry.span());
        Some((inventory.index_of(source)?, span)).filter(|_| !span.is_empty())
    };
    let worker = query.participants.iter().filter(|one| one.role == Role::ConnectWorker);
    let mut timeouts = [owner].into_iter().chain(worker).filter_map(|one| one.timeout_entry(release));
    let mut switches = TRANSACTION_SWITCHES.iter().filter_map(|key| owner.document.last(key));
    let sink = || {
        let at = &ExactlyOnceSink::of(&owner.document)?.guarantee;
        Some((inventory.index_of(&at.source)?, at.span))
    };
    let deciding = || {
        let mut guarantees = client.listed.guarantees.iter();
        let (path, span, _) =
            guarantees.find(|one| one.guarantee == DeliveryGuarantee::Transactional)?.location.as_ref()?;
        Some((inventory.index_named(path)?, *span)).filter(|_| !span.is_empty())
    };
    timeouts.find_map(entry_place).or_else(sink).or_else(|| switches.find_map(entry_place)).or_else(deciding)
}

/// The settings with which a framework creates transactional producers.
const TRANSACTION_SWITCHES: [&str; 4] =
    ["processing.guarantee", "exactly.once.support", "transaction.boundary", "exactly.once.source.support"];
