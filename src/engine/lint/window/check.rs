//! The step of `check` that reports the clients whose timeout does not fit their saved window.

use std::{collections::BTreeSet, path::Path};

use super::{
    edit::find_edit,
    error::SizingError,
    misfit::{Misfit, describe_remedy, describe_timeout, describe_window},
    pipeline::LocatedPipeline,
    query::Query,
    saved::{SavedWindows, SizedClient},
    sizer::Sizer,
};
use crate::{
    analysis::{
        finding::{Edit, FileId, Finding},
        rule::{
            Rule, Violation,
            definition::{Argument, FileRule},
            engine_finding,
            message::Details,
        },
    },
    base::{source::Span, text::join_and},
    engine::lint::{
        Context, Error, NoNotices,
        deployed::DeployedClients,
        files::{Input, named_input},
        inventory::Inventory,
        loaded::ClientId,
        lookup::Purpose,
        request::FileRequest,
        services,
    },
    input::{
        client::{EvidenceLevel, ExactlyOnceSink},
        document::{Entry, Gap},
    },
    kafka::Role,
    model::resolve::DeliveryGuarantee,
    txn_window::{
        advice::{Advice, Solution},
        answer::SolveError,
        inputs::InputName,
        millis::Millis,
        sources::Origin,
    },
    workspace::{
        git::display_path_in,
        project::{ALWAYS_ISOLATED, Pipeline},
    },
};

/// The results of the saved windows in one pass. File ids are indices into the inventory.
#[derive(Default)]
pub(crate) struct WindowResults {
    pub(crate) violations: Vec<WindowViolation>,
    /// The clients whose window could not be checked.
    pub(crate) gaps: Vec<(ClientId, Gap)>,
    /// The pipelines that are invalid, by the file of their clients.
    pub(crate) errors: Vec<(Input, Error)>,
}

pub(crate) struct WindowViolation {
    pub(crate) client: ClientId,
    pub(crate) violation: Violation,
    /// The names of the reasons why the timeout does not fit.
    pub(crate) problems: BTreeSet<String>,
}

/// A client that `txn-window --check` rejects.
struct Rejected<'a> {
    located: &'a LocatedPipeline,
    client: &'a SizedClient,
    id: ClientId,
    /// The rejected releases, oldest first.
    releases: Vec<(&'a Query, Solution)>,
    /// The value to set, with the release that needs it.
    advised: Option<(&'a Query, Solution, Millis)>,
}

impl SavedWindows {
    /// Returns the saved windows that a check reports.
    pub(in crate::engine::lint) fn to_check(request: &FileRequest) -> Self {
        if ALWAYS_ISOLATED || request.lookup.gate.purpose == Purpose::Standings {
            return Self::default();
        }
        let (rule, lookup) =
            (Rule::of(FileRule::TransactionTimeoutDoesNotFit), request.lookup.with_separate_notices());
        Self::of(request).filter(|writer| {
            let input = input_at(writer, request);
            !request.excludes(&input)
                && lookup
                    .settings_for(&input, &mut NoNotices)
                    .is_ok_and(|applied| applied.selection.rules.contains(rule))
        })
    }

    pub(in crate::engine::lint) fn check(
        &self,
        inventory: &Inventory,
        request: &FileRequest,
        context: &Context,
    ) -> WindowResults {
        let mut results = WindowResults::default();
        if ALWAYS_ISOLATED || self.is_empty() {
            return results;
        }
        services::identify(inventory);
        let writers: BTreeSet<_> = self.writers().collect();
        let producers = DeployedClients::of(inventory, context, None, |path| writers.contains(path));
        let no_flags = Pipeline::default();
        let mut sizer =
            Sizer::new(request.lookup.without_gate(), &no_flags, None).with_brokers(context.facts.as_ref());
        let (mut all, mut rejected) = (Vec::new(), Vec::new());
        for (located, clients) in self.size(&mut sizer, &producers, &[], |_| true) {
            let Some((_, writer)) = located.writer() else { continue };
            let input = input_at(&writer, request);
            match clients {
                Ok(clients) => {
                    all.extend(clients.into_iter().map(|client| (located.clone(), input.clone(), client)));
                }
                Err(SizingError::Lint(error @ Error::Project(_))) => results.errors.push((input, error)),
                Err(error) => results.errors.push((input, located.error(&error.to_string()).into())),
            }
        }
        for (located, input, client) in &all {
            // A gap is listed under the pipeline's file, because the client's own may be a rendered one.
            let in_writer = inventory.index_named(&input.shown).map(|file| ClientId { file, part: 0 });
            let Some((id, in_writer)) = client.id.or(in_writer).zip(in_writer.or(client.id)) else {
                continue;
            };
            let gap = |reason: &str| {
                let reason = format!("pipeline {}: {reason}", located.name);
                (in_writer, Gap::new("saved-window", "saved windows", reason))
            };
            match client
                .queries
                .iter()
                .map(|query| Ok((query, query.solve()?)))
                .collect::<Result<Vec<_>, _>>()
            {
                Ok(solved) if solved.iter().all(|(_, solution)| solution.passes()) => {
                    let unread = solved.iter().find_map(|(_, solution)| solution.answer().unread.first());
                    results.gaps.extend(
                        unread.map(|(input, _)| gap(&format!("the {} is not certain", input.description()))),
                    );
                }
                Ok(solved) => rejected.push(Rejected::new(located, client, id, solved)),
                Err(error @ SolveError::Input(_, None | Some(Origin::Project { .. }))) => {
                    results.errors.push((input.clone(), located.error(&error.to_string()).into()));
                }
                Err(error @ SolveError::Input(..)) => results.gaps.push(gap(&error.to_string())),
                Err(SolveError::Missing(..) | SolveError::Unread(_)) => {
                    let missing = client.newest().missing_inputs();
                    let keys: Vec<_> = missing.iter().map(|input| format!("`{input}`")).collect();
                    results.gaps.push(gap(&format!("[pipeline.transaction] lacks {}", join_and(&keys))));
                }
            }
        }
        // The profiles of one client share their gaps.
        results.gaps.dedup_by(|(one, gap), (other, known)| (one.file, gap) == (other.file, known));
        let advised = rejected.iter().filter_map(|one| one.advised.as_ref());
        let timeouts: Vec<_> = advised.map(|(query, _, timeout)| (*query, *timeout)).collect();
        results.violations.extend(rejected.iter().map(|one| one.violation(&sizer, &timeouts, inventory)));
        results
    }
}

fn input_at(path: &Path, request: &FileRequest) -> Input {
    let lookup = &request.lookup;
    named_input(display_path_in(&*lookup.file_system, path, &lookup.here).as_ref(), &lookup.here)
}

impl<'a> Rejected<'a> {
    fn new(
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
    fn violation(
        &self,
        sizer: &Sizer<'_>,
        timeouts: &[(&Query, Millis)],
        inventory: &Inventory,
    ) -> WindowViolation {
        let (query, solution) = self.releases.last().expect("a rejected client has a rejected release");
        let (answer, misfits, listed) = (solution.answer(), Misfit::all(solution), &self.client.listed);
        let advised = self.advised.as_ref().map(|(.., timeout)| *timeout);
        let mut details = Details::new([
            (Argument::Value, describe_timeout(answer)),
            (Argument::Owner, self.located.name.clone()),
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
        }
        let (file, span) = self
            .place(query, inventory)
            .map_or((self.id.file, listed.span), |(file, span)| (file, Some(span)));
        let mut finding = Finding {
            keys: vec![answer.timeout_key.into()],
            roles: query.owner().map(|owner| owner.role).into_iter().collect(),
            clients: self.releases.iter().map(|(query, _)| query.request.client).collect(),
            ..engine_finding(FileRule::TransactionTimeoutDoesNotFit, FileId(file), span, &details)
        };
        if let Some(risk) = risk {
            finding.fix.iter_mut().for_each(|fix| fix.safe = false);
            finding.add_help(&format!("but {risk}"));
        }
        let problems = self.releases.iter().flat_map(|(_, solution)| Misfit::all(solution));
        WindowViolation {
            client: self.id,
            violation: Violation {
                finding,
                evidence: listed.evidence,
                client: self.id.part,
                shortfall: None,
            },
            problems: problems.map(|misfit| misfit.name.to_owned()).collect(),
        }
    }

    /// Returns the line that sets the timeout, or else the one that makes the client transactional.
    fn place(&self, query: &Query, inventory: &Inventory) -> Option<(usize, Span)> {
        let (owner, release) = (query.owner()?, query.request.client);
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
            let mut guarantees = self.client.listed.guarantees.iter();
            let (path, span, _) = guarantees
                .find(|one| one.guarantee == DeliveryGuarantee::Transactional)?
                .location
                .as_ref()?;
            Some((inventory.index_named(path)?, *span)).filter(|_| !span.is_empty())
        };
        timeouts
            .find_map(entry_place)
            .or_else(sink)
            .or_else(|| switches.find_map(entry_place))
            .or_else(deciding)
    }
}

/// The settings with which a framework creates transactional producers.
const TRANSACTION_SWITCHES: [&str; 4] =
    ["processing.guarantee", "exactly.once.support", "transaction.boundary", "exactly.once.source.support"];
