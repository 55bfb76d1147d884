//! Builds the findings for a saved window: a timeout that does not fit, and a pause that reaches the client's limits.

use std::collections::BTreeSet;

use super::{
    misfit::{Misfit, describe_remedy, describe_timeout, describe_window},
    obstacles::Obstacle,
    pipeline::LocatedPipeline,
    plan::{Planner, Refusal, risks_of},
    proved::{ProvedProblem, TimeoutBounds},
    query::Query,
    risk::Risk,
    select::SizedClient,
    verdict::CheckedWindow,
};
use crate::{
    analysis::rule::Clause,
    analysis::{
        finding::{Edit, FileId, Finding, Severity},
        rule::{
            Violation,
            definition::{Argument, FileRule},
            engine_finding,
            message::Details,
        },
    },
    base::{source::Span, version::VersionSet},
    engine::lint::load::{inventory::Inventory, loaded::ClientId},
    input::{client::ExactlyOnceSink, document::Entry},
    kafka::{DeliveryGuarantee, Role, key},
};

const DOES_NOT_FIT: FileRule = FileRule::TransactionTimeoutDoesNotFit;

pub(crate) struct WindowViolation {
    /// The producer, once for each of its declared environments that have this window.
    pub(crate) clients: Vec<ClientId>,
    pub(crate) violation: Violation,
    /// The names of the reasons why the timeout does not fit.
    pub(crate) problems: BTreeSet<String>,
    /// The rule and the file of an error that is the only reason, so that its own finding says all.
    pub(crate) only_cause: Option<(&'static str, FileId)>,
}

/// A client with one of its saved windows.
pub(super) struct SavedClient<'a> {
    pub(super) located: &'a LocatedPipeline,
    pub(super) client: &'a SizedClient,
    pub(super) id: ClientId,
    pub(super) window: CheckedWindow<'a>,
}

impl SavedClient<'_> {
    /// Reports a timeout that does not fit.
    pub(super) fn rejection(&self, planner: &Planner<'_>, inventory: &Inventory) -> Option<WindowViolation> {
        let rejected = self.window.solved().filter(|(_, solution)| !solution.passes());
        let (query, solution) = rejected.clone().next_back()?;
        let answer = solution.answer();

        let found = planner.fix_for(&self.window).ok();
        let edit = found.iter().flatten().flatten().map(|planned| &planned.edit).next();
        let advised = edit.map(|edit| edit.timeout).or(self.window.new_timeout());
        let remedy = match &found {
            Some(Err(conflict @ Refusal::Conflict(_))) => {
                format!(
                    "change the saved inputs, or give each client its own timeout, because {}",
                    conflict.reason()
                )
            }
            _ => describe_remedy(solution, advised, &self.located.name),
        };

        let fault = Misfit::all(solution).into_iter().next().map(|misfit| misfit.description);
        let mut details = self.details(fault.unwrap_or_default(), remedy);
        details.arguments.push((Argument::Value, describe_timeout(answer)));
        details.arguments.push((Argument::Accepted, describe_window(answer)));
        if let Some(edit) = edit {
            let file = inventory.index_of(&edit.source);
            details.edits.extend(file.map(|file| Edit::of(FileId(file), edit.change.clone())));
            details.arguments.push((Argument::Meant, edit.timeout.format_assignment(answer.timeout_key)));
        }

        let releases = rejected.clone().map(|(query, _)| query.request.client).collect();
        let mut result = self.violation(DOES_NOT_FIT, query, releases, &details, inventory);
        let problems = rejected.flat_map(|(_, solution)| Misfit::all(solution));
        result.problems = problems.map(|misfit| misfit.name.to_owned()).collect();
        if result.problems.iter().all(|name| name == Misfit::WILL_NOT_WORK) {
            let error = answer.notes.iter().find(|note| note.severity == Severity::Error);
            result.only_cause = error
                .and_then(|note| Some((note.rule?, FileId(inventory.index_named(&note.place.as_ref()?.0)?))));
        }

        // If no timeout fits, the fix only writes the best available one.
        let violation = &mut result.violation;
        if let Some(remedy) = answer.mends.first() {
            let change = remedy.change(&answer.inputs, answer.driver);
            let step = Clause::Note(format!("{change}, because {}", answer.describe_shortage()));
            violation.advice.add_after_edit(step, &mut violation.finding);
        }
        if let Some(Err(Refusal::Obstacle(Obstacle::Replaced(reason)))) = &found {
            violation.advise(Clause::Note(reason.clone()));
        }
        let risks = found.map(|found| risks_of(&self.window, &found)).unwrap_or_default();
        if !risks.is_empty() {
            violation.finding.fix.iter_mut().for_each(|fix| fix.safe = false);
            violation.advise(Clause::Caution(format!("but {}", Risk::describe(&risks))));
        }
        Some(result)
    }

    /// Reports a problem that the known inputs already prove. `missing` names the other inputs.
    pub(super) fn proved_problem(
        &self,
        problem: ProvedProblem,
        missing: &str,
        inventory: &Inventory,
    ) -> WindowViolation {
        let query = self.window.newest();
        let timeout = TimeoutBounds::of(query).current;
        let remedy = format!("add {missing} to [pipeline.transaction] to get the value to set");

        let mut details = self.details(problem.label().into(), remedy);
        details.arguments.extend([
            (
                Argument::Value,
                timeout.map_or_else(|| "the timeout".into(), |own| format!("the timeout of {own}")),
            ),
            (Argument::Accepted, "even without its missing inputs".into()),
        ]);
        let found = self.violation(DOES_NOT_FIT, query, self.client.listed.releases, &details, inventory);
        WindowViolation { problems: [problem.baseline_name().into()].into(), ..found }
    }

    /// Reports a saved pause that reaches the client's own limits, as they are on the newest such release.
    pub(super) fn reached_limits(&self, inventory: &Inventory) -> Option<WindowViolation> {
        let reached = self
            .window
            .solved()
            .filter_map(|(query, solution)| Some((query, solution, solution.pause_limits.as_ref()?)));
        let (query, solution, limits) = reached.clone().next_back()?;
        let details =
            self.details(limits.describe(solution.answer().inputs.restart), limits.remedy_with_price());

        let releases = reached.map(|(query, ..)| query.request.client).collect();
        let mut found =
            self.violation(FileRule::PauseReachesClientLimit, query, releases, &details, inventory);
        found.problems = limits.limits.iter().map(|limit| limit.key.clone()).collect();
        found.violation.finding.keys = found.problems.iter().cloned().collect();
        Some(found)
    }

    fn details(&self, fault: String, remedy: String) -> Details {
        let config = self.located.config_path.clone().unwrap_or_default();
        Details::new([(Argument::Fault, fault), (Argument::Owner, config), (Argument::Remedy, remedy)])
    }

    fn violation(
        &self,
        rule: FileRule,
        query: &Query,
        releases: VersionSet,
        details: &Details,
        inventory: &Inventory,
    ) -> WindowViolation {
        let Self { client, id, .. } = *self;
        let (file, span) = place(client, query, inventory)
            .map_or((id.file, client.listed.span), |(file, span)| (file, Some(span)));
        let finding = Finding {
            keys: vec![query.request.timeout_key.unwrap_or(key::TRANSACTION_TIMEOUT_MS.name()).into()],
            roles: query.owner().map(|owner| owner.role).into_iter().collect(),
            clients: releases,
            ..engine_finding(rule, FileId(file), span, details)
        };
        let violation = Violation { client: id.part, ..Violation::new(finding, client.listed.evidence) };
        WindowViolation {
            clients: [vec![id], client.merged.clone()].concat(),
            violation,
            problems: BTreeSet::new(),
            only_cause: None,
        }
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
