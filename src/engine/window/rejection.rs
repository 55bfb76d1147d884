//! Builds the findings for a saved window: a timeout that does not fit, and a pause that reaches the client's limits.

use std::collections::BTreeMap;

use super::{
    limit_edits::{LimitPlan, LimitRefusal},
    misfit::{Misfit, describe_remedy, describe_timeout, describe_window},
    obstacles::Obstacle,
    pipeline::LocatedPipeline,
    plan::{EditRefusal, FoundEdit, Planner, risks_of},
    problems::Problem,
    proved::{ProvedProblem, TimeoutBounds},
    query::Query,
    risk::Risk,
    select::SizedClient,
    verdict::CheckedWindow,
};
use crate::{
    analysis::{
        finding::{Clause, ClientId, Edit, FileId, Finding, Severity},
        rule::{
            DowngradeReason,
            definition::{Argument, FileRule},
            engine_finding,
            message::Details,
        },
        txn_window::{advice::Solution, answer::Answer, pause::PauseLimit},
    },
    base::{
        sort::unique_in_order,
        source::{FileSpan, Span},
        text::join_and,
        version::VersionSet,
    },
    engine::load::inventory::Inventory,
    input::client::{ClientEntry, ExactlyOnceSink},
    kafka::{DeliveryGuarantee, Role, key},
};

const DOES_NOT_FIT: FileRule = FileRule::TransactionTimeoutDoesNotFit;

pub(crate) struct WindowFinding {
    /// The producer, once for each of its declared environments that have this window.
    pub(crate) clients: Vec<ClientId>,
    pub(crate) finding: Finding,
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
    pub(super) fn rejection(&self, planner: &Planner<'_>, inventory: &Inventory) -> Option<WindowFinding> {
        let rejected = self.window.solved().filter(|(_, solution)| !solution.accepts_timeout());
        let (query, solution) = rejected.clone().next_back()?;

        // The finding is reported even if the search for its edit fails.
        let outcome = planner.fix_for(&self.window).ok();
        let details = self.rejection_details(solution, outcome.as_ref(), inventory);
        let releases = rejected.clone().map(|(query, _)| query.request.client).collect();
        let mut result = self.finding(DOES_NOT_FIT, query, releases, &details, inventory);

        let problems: Vec<_> =
            rejected.flat_map(|(query, solution)| query.problems_of_timeout(solution)).collect();
        self.ask_for_input(&problems, &mut result.finding);
        result.finding.reach.causes.problems = problems.into_iter().map(|problem| problem.name).collect();
        if result.finding.reach.causes.problems.iter().all(|name| name == Misfit::WILL_NOT_WORK) {
            result.only_cause = first_error(solution.answer(), inventory);
        }

        self.add_caveats(&mut result.finding, solution.answer(), outcome.as_ref());
        Some(result)
    }

    /// Returns the arguments of a rejection's message, with the edit if one was planned.
    fn rejection_details(
        &self,
        solution: &Solution,
        outcome: Option<&FoundEdit>,
        inventory: &Inventory,
    ) -> Details {
        let answer = solution.answer();
        let edit = match outcome {
            Some(FoundEdit::Planned(planned)) => Some(&planned.edit),
            _ => None,
        };

        // An edit of a shared line may have the value that another window advises.
        let advised = edit.map(|edit| edit.timeout).or(self.window.new_timeout());
        let remedy = match outcome {
            Some(FoundEdit::Refused(conflict @ EditRefusal::Conflict(_))) => {
                format!(
                    "change the saved inputs, or give each client its own timeout, because {}",
                    conflict.reason()
                )
            }
            Some(FoundEdit::Refused(EditRefusal::Shortens(others))) if answer.remedies.is_empty() => {
                let line = advised.unwrap_or_default().format_assignment(answer.timeout_key);
                format!(
                    "give only this client {line}, because its present line also sets the timeout of {others}"
                )
            }
            _ => describe_remedy(solution, advised, &self.located.name),
        };

        let fault = Misfit::all(solution).into_iter().next().map(|misfit| misfit.description);
        let mut details = self.details(fault.unwrap_or_default(), remedy);
        details.arguments.push((Argument::Value, describe_timeout(answer)));
        details.arguments.push((Argument::Accepted, describe_window(solution)));
        if let Some(edit) = edit {
            let file = inventory.id_of(&edit.source);
            details.edits.extend(file.map(|file| Edit::of(file, (edit.source.clone(), edit.change.clone()))));
            details.arguments.push((Argument::Meant, edit.timeout.format_assignment(answer.timeout_key)));
        }
        details
    }

    /// Adds what the new timeout does not solve, and what it risks. A risk makes the fix unsafe.
    fn add_caveats(&self, finding: &mut Finding, answer: &Answer, outcome: Option<&FoundEdit>) {
        // If no timeout fits, the fix only writes the best available one.
        if let Some(remedy) = answer.remedies.first()
            && let Some(fix) = &mut finding.fix
        {
            let change = remedy.change(&answer.inputs, answer.interruption);
            let step = Clause::Note(format!("{change}, because {}", answer.describe_shortage()));
            fix.steps.push(step);
        }

        let Some(outcome) = outcome else { return };
        if let FoundEdit::Refused(EditRefusal::Obstacle(Obstacle::Replaced(reason))) = outcome {
            finding.advise(Clause::Note(reason.clone()));
        }

        let risks = risks_of(&self.window, outcome);
        if !risks.is_empty() {
            if let Some(fix) = &mut finding.fix {
                fix.safe = false;
            }
            finding.advise(Clause::Caution(format!("but {}", Risk::describe(&risks))));
        }
    }

    /// Reports a problem that the known inputs already prove. `missing` names the other inputs.
    pub(super) fn proved_problem(
        &self,
        problem: ProvedProblem,
        missing: &str,
        inventory: &Inventory,
    ) -> WindowFinding {
        let query = self.window.newest();
        let timeout = match TimeoutBounds::of(query).current {
            Some(current) => format!("the timeout of {current}"),
            None => "the timeout".into(),
        };
        let remedy = format!("add {missing} to [pipeline.transaction] to get the value to set");

        let mut details = self.details(problem.label().into(), remedy);
        details.arguments.extend([
            (Argument::Value, timeout),
            (Argument::Accepted, "even without its missing inputs".into()),
        ]);

        let mut result = self.finding(DOES_NOT_FIT, query, self.client.listed.releases, &details, inventory);
        result.finding.reach.causes.problems = [problem.baseline_name().into()].into();
        result
    }

    /// Reports a saved pause that reaches the client's own limits, as they are on the newest such release.
    pub(super) fn reached_limits(&self, plan: &LimitPlan, inventory: &Inventory) -> Option<WindowFinding> {
        // If a limit is known, the finding is only about the known ones.
        let is_known = self.window.gives_up_sooner();
        let reached = self
            .window
            .solved()
            .filter(|(_, solution)| !is_known || solution.gives_up_sooner())
            .filter_map(|(query, solution)| Some((query, solution, solution.pause_limits.as_ref()?)));
        let (query, solution, limits) = reached.clone().next_back()?;
        let mut limits = limits.clone();
        if is_known {
            limits.keep_certain();
        }

        // A line for one environment may belong in a file that does not exist yet.
        let mut creates_file = false;
        for limit in &mut limits.limits {
            let edits = plan.edits_raising(limit, query).unwrap_or_default();
            if let Some(new_file) = edits.iter().find(|edit| edit.created_for.is_some()) {
                limit.path = Some(new_file.after.name().into());
                creates_file = true;
            }
        }

        let is_its_file = |refusal: &&LimitRefusal| {
            limits.limits.iter().any(|limit| limit.path.as_ref() == Some(&refusal.file))
        };
        let remedy = match plan.refusals.iter().find(is_its_file) {
            Some(refusal) if limits.can_raise() => {
                let lines = unique_in_order(limits.limits.iter().map(PauseLimit::setting));
                format!("give only this client {}; {}", join_and(&lines), refusal.describe())
            }
            _ => limits.remedy_with_price(),
        };
        let mut details = self.details(limits.describe(solution.answer().inputs.restart), remedy);
        if is_known && self.window.fits_with(None) {
            details.edits = edits_of_limits(&limits.limits, query, plan, inventory).unwrap_or_default();
            details.arguments.push((Argument::Meant, limits.lines_by_file()));
        }

        let releases = reached.map(|(query, ..)| query.request.client).collect();
        let mut result =
            self.finding(FileRule::PauseReachesClientLimit, query, releases, &details, inventory);
        result.finding.reach.causes.problems = limits.limits.iter().map(|limit| limit.key.clone()).collect();
        result.finding.keys = result.finding.reach.causes.problems.iter().cloned().collect();
        if creates_file {
            result.finding.advise(Clause::NoFix("only `ackward txn-window --fix` creates a file"));
        }
        self.ask_for_input(&Problem::of_limits(solution), &mut result.finding);
        if !is_known {
            result.finding.downgrade(DowngradeReason::UncertainLimit);
        }
        Some(result)
    }

    fn ask_for_input(&self, problems: &[Problem], finding: &mut Finding) {
        if let Some(step) = Problem::ask_for_input(problems, Some(&self.located.name)) {
            finding.add_note(step);
        }
    }

    fn details(&self, fault: String, remedy: String) -> Details {
        let config = self.located.config_path.clone().unwrap_or_default();
        Details::new([(Argument::Fault, fault), (Argument::Owner, config), (Argument::Remedy, remedy)])
    }

    fn finding(
        &self,
        rule: FileRule,
        query: &Query,
        releases: VersionSet,
        details: &Details,
        inventory: &Inventory,
    ) -> WindowFinding {
        let Self { client, id, .. } = *self;
        let (file, span) = match place(client, query, inventory) {
            Some((file, span)) => (file, Some(span)),
            None => (id.file, client.listed.span),
        };

        let finding = Finding {
            client: id,
            evidence: client.listed.evidence,
            keys: vec![query.request.timeout_key.unwrap_or(key::TRANSACTION_TIMEOUT_MS.name()).into()],
            roles: query.owner().map(|owner| owner.role).into_iter().collect(),
            releases,
            ..engine_finding(
                rule,
                file,
                span.map(|span| inventory.files[file].parsed.source().at(span)),
                details,
            )
        };

        WindowFinding { clients: [vec![id], client.merged.clone()].concat(), finding, only_cause: None }
    }
}

/// Returns the edits that raise the `limits`, or `None` if the plan leaves one out.
fn edits_of_limits(
    limits: &[PauseLimit],
    query: &Query,
    plan: &LimitPlan,
    inventory: &Inventory,
) -> Option<Vec<Edit>> {
    let mut by_file = BTreeMap::new();
    for limit in limits {
        for edit in plan.edits_raising(limit, query)? {
            by_file.insert(inventory.id_of(&edit.before)?, edit);
        }
    }

    let mut edits = Vec::new();
    for (file, edit) in by_file {
        edits.extend(edit.changes.iter().map(|change| Edit::of(file, (edit.before.clone(), change.clone()))));
    }
    Some(edits)
}

/// Returns the rule and the file of an answer's first error, if it has both.
fn first_error(answer: &Answer, inventory: &Inventory) -> Option<(&'static str, FileId)> {
    let error = answer.notes.iter().find(|note| note.severity == Severity::Error)?;
    let (path, _) = error.place.as_ref()?;
    Some((error.rule?, inventory.id_named(path)?))
}

/// Returns the line that sets the timeout, or else the one that makes the client transactional.
fn place(client: &SizedClient, query: &Query, inventory: &Inventory) -> Option<(FileId, Span)> {
    let owner = query.owner()?;
    let release = query.request.client;
    let entry_place = |entry: ClientEntry<'_>| {
        let FileSpan { source, span } = entry.location();
        if span.is_empty() { None } else { Some((inventory.id_of(&source)?, span)) }
    };

    let worker = query.participants.iter().filter(|participant| participant.role == Role::ConnectWorker);
    let mut timeouts =
        [owner].into_iter().chain(worker).filter_map(|participant| participant.timeout_entry(release));
    let mut switches = TRANSACTION_SWITCHES.iter().filter_map(|key| owner.configured.last(key));
    let sink = || {
        let at = &ExactlyOnceSink::of(&owner.configured)?.guarantee;
        Some((inventory.id_of(&at.source)?, at.span))
    };
    let deciding = || {
        let mut guarantees = client.listed.guarantees.iter();
        let transactional = guarantees.find(|status| status.guarantee == DeliveryGuarantee::Transactional)?;
        let (path, span, _) = transactional.location.as_ref()?;
        if span.is_empty() { None } else { Some((inventory.id_named(path)?, *span)) }
    };

    timeouts.find_map(entry_place).or_else(sink).or_else(|| switches.find_map(entry_place)).or_else(deciding)
}

/// The settings with which a framework creates transactional producers.
const TRANSACTION_SWITCHES: [&str; 4] =
    ["processing.guarantee", "exactly.once.support", "transaction.boundary", "exactly.once.source.support"];
