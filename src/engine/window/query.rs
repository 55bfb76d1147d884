//! Solves a request, and adapts the advice to the constraints in the client's files.

use std::sync::Arc;

use super::{
    findings, job_limits,
    participant::{Participant, ParticipantKey, timeout_in_code, timeout_owner},
    pause_limits::{PausedClients, check_pause, needs_type},
    pipeline::LocatedPipeline,
    problems::Problem,
    requirements,
    transactional::TransactionUse,
};
use crate::{
    analysis::{
        rule::BrokerFacts,
        txn_window::{
            advice::{Advice, Solution},
            answer::{Answer, SolveError},
            driver::Driver,
            inputs::InputName,
            millis::Millis,
            note::Note,
            quantity::Quantity,
            request::Request,
            sources::{Candidate, Origin},
        },
    },
    base::{text::join_and, version::Version},
    input::{
        client::{EvidenceLevel, Override},
        document::Host,
    },
    kafka::{KeyId, Role},
};

/// A solver request together with the clients and constraints that it was derived from.
///
/// The solver uses only the input values. A query keeps the clients as well, so that the advice respects
/// their other settings and can be written back to their files.
#[derive(Clone)]
pub(crate) struct Query {
    pub(crate) request: Request,
    pub(crate) participants: Vec<Participant>,
    /// Further consumers whose offsets the transactions may commit.
    pub(crate) other_consumers: Vec<Participant>,
    /// The writer in its further environments and branches that have the same window.
    pub(crate) writer_variants: Vec<Participant>,
    /// The pipeline of `ackward.toml` that supplies inputs.
    pub(crate) pipeline: Option<Arc<LocatedPipeline>>,
    /// Whether that pipeline's window covers the writer. Otherwise it only lends its inputs to a named file.
    pub(crate) is_covered: bool,
    /// Whether the user chose this writer among several that read its file, so that the others must not get its inputs.
    pub(crate) is_one_of_several: bool,
    /// Whether the window covers the writer only because its code refers to the pipeline's class.
    pub(super) is_referrer: bool,
    /// The place of code that may replace the writer's timeout, and that the run does not size.
    pub(crate) unsized_code_place: Option<String>,
    /// The lines that may replace the timeout or a limit, in files that the run did not load.
    pub(crate) overrides_elsewhere: Vec<Override>,
    /// The timeout that an edit writes instead of the advised one, because it suits all windows of its line.
    pub(crate) shared_timeout: Option<Millis>,
    /// The evidence that the writer gets the settings of its files.
    pub(super) evidence: EvidenceLevel,
    /// The values that the files supply, even if another source overrides them.
    pub(crate) supplied: Vec<(InputName, Candidate)>,
    /// Minimum values of inputs, which apply even if a flag specifies less.
    pub(crate) lower_bounds: Vec<(InputName, Millis, Origin)>,
    pub(crate) brokers: BrokerFacts,
    /// The place and the maximum timeout of each of the project's brokers, if they differ.
    pub(super) differing_maxima: Vec<(String, Millis)>,
}

impl From<Request> for Query {
    fn from(request: Request) -> Self {
        Self {
            request,
            participants: Vec::new(),
            other_consumers: Vec::new(),
            writer_variants: Vec::new(),
            pipeline: None,
            is_covered: false,
            is_one_of_several: false,
            is_referrer: false,
            unsized_code_place: None,
            overrides_elsewhere: Vec::new(),
            shared_timeout: None,
            evidence: EvidenceLevel::Observed,
            supplied: Vec::new(),
            lower_bounds: Vec::new(),
            brokers: BrokerFacts::default(),
            differing_maxima: Vec::new(),
        }
    }
}

/// Solves a request, and adds the findings that a configuration with its values would have.
pub(crate) fn answer_for(request: Request, owner: Option<&Participant>) -> Result<Answer, SolveError> {
    let entry = owner.and_then(|owner| owner.timeout_entry(request.client));
    let mut answer = Answer::of(request)?;
    let notes = findings::check_values(&answer, entry.map_or(answer.timeout_key, |entry| entry.key));
    answer.add_notes(notes);
    Ok(answer)
}

impl Query {
    /// Returns the client or framework whose configuration sets the timeout.
    pub(crate) fn owner(&self) -> Option<&Participant> {
        timeout_owner(&self.participants)
    }

    /// Returns the client or framework that writes in transactions. Its worker may own the timeout.
    pub(crate) fn writer(&self) -> Option<&Participant> {
        self.participants
            .iter()
            .find(|participant| participant.role == Role::Connector)
            .or_else(|| self.owner())
    }

    /// Whether a client of the window comes from a file.
    #[cfg(feature = "system")]
    pub(crate) fn has_files(&self) -> bool {
        self.participants.iter().any(|participant| participant.role != Role::Broker)
    }

    /// Returns the writer if it is a connector whose worker has to set the timeout.
    pub(super) fn connector_on_owning_worker(&self) -> Option<&Participant> {
        let writer = self.writer()?;
        (writer.role != self.owner()?.role).then_some(writer)
    }

    /// Whether `other` is about the same writer, although its files may have been edited.
    pub(crate) fn has_same_writer(&self, other: &Self) -> bool {
        self.writer().is_some_and(|writer| other.writer().map(Participant::key) == Some(writer.key()))
    }

    pub(crate) fn owner_key(&self) -> Option<ParticipantKey> {
        self.owner().map(Participant::key)
    }

    /// Identifies the only code that loads this writer's file.
    pub(crate) fn only_loader_key(&self) -> Option<ParticipantKey> {
        self.owner()?.only_loader().map(Participant::key)
    }

    /// Whether the writer of `other` is the only code that loads this writer's file.
    pub(crate) fn has_as_only_loader(&self, other: &Self) -> bool {
        self.only_loader_key().is_some_and(|key| other.owner_key() == Some(key))
    }

    /// Whether the writer's timeout is unknown, or may be replaced by settings that were not read.
    pub(crate) fn has_uncertain_timeout(&self) -> bool {
        self.request.unread.iter().any(|(input, _)| *input == InputName::Timeout)
    }

    /// Returns a line that may replace `key`, in a file that the run did not load.
    pub(crate) fn override_elsewhere(&self, key: KeyId) -> Option<&Override> {
        self.overrides_elsewhere.iter().find(|line| line.key == key.name())
    }

    /// Returns the file and line at which code sets the writer's timeout.
    pub(crate) fn place_of_timeout_in_code(&self) -> Option<String> {
        let entry = timeout_in_code(&self.owner()?.configured)?;
        Some(format!("{}:{}", entry.source().name(), entry.line))
    }

    /// Whether the writer is in code, or is a plain file that code loads.
    pub(crate) fn involves_code(&self) -> bool {
        self.owner().is_some_and(|owner| owner.is_in_main_code() || !owner.loaders.is_empty())
    }

    /// Returns the participants, with the further consumers and the writer's variants.
    pub(super) fn all_participants(&self) -> impl Iterator<Item = &Participant> {
        self.participants.iter().chain(&self.other_consumers).chain(&self.writer_variants)
    }

    /// Whether the window takes figures from an input consumer, if it has one.
    pub(super) fn is_for_loop(&self) -> bool {
        self.request.driver.is_some_and(Driver::has_input)
    }

    /// Returns the reasons why `--check` rejects the timeout of a solution.
    pub(super) fn problems_of_timeout(&self, solution: &Solution) -> Vec<Problem> {
        Problem::of_timeout(solution, self.consumers().next())
    }

    /// Returns the consumers whose offsets the transactions may commit.
    pub(crate) fn consumers(&self) -> impl Iterator<Item = &Participant> {
        self.participants
            .iter()
            .chain(&self.other_consumers)
            .filter(|participant| participant.role == Role::Consumer)
    }

    /// Returns the writer's file if it was sized with the inputs of a pipeline that is for other files.
    #[cfg(feature = "system")]
    pub(crate) fn file_outside_pipeline(&self) -> Option<&str> {
        let located = self.pipeline.as_ref()?;
        let writer = self.writer()?;

        (!self.is_covered && located.writer().is_some()).then_some(&writer.input.shown)
    }

    /// Whether the writer takes settings from the file with this display path.
    pub(crate) fn reads(&self, name: &str) -> bool {
        self.writer().is_some_and(|writer| writer.sources().any(|source| source.name() == name))
    }

    /// Returns the writer's id, as a pipeline's `id` names it.
    pub(crate) fn client_id(&self) -> Option<String> {
        let writer = self.writer()?;
        let inner = writer
            .resolve(self.request.client, |_, client| client.inner.map(|inner| inner.qualified_name()))?;
        let identity = writer.configured.identity();
        Some(identity.without_location(&identity.id(Some(Role::Producer), inner)))
    }

    /// Whether the writer is a Flink sink, even if `--for` names another application.
    pub(super) fn is_for_flink(&self) -> bool {
        self.request.driver == Some(Driver::Flink) || self.owner().is_some_and(Participant::is_flink)
    }

    /// Returns what a Flink job gives up if its timeout is lowered as advised. `None` for any other advice.
    pub(crate) fn lowering_warning(&self, solution: &Solution) -> Option<Note> {
        if !solution.lowers_timeout() || !self.is_for_flink() {
            return None;
        }
        job_limits::lowered_timeout_warning(solution)
    }

    /// Says which of the project's differing brokers would reject a timeout. A maximum that the user gave settles which
    /// broker counts.
    pub(super) fn rejection_by_brokers(&self, timeout: Millis) -> Option<String> {
        if self.request.sources.get(InputName::BrokerMax).is_some_and(|given| given.origin.is_override()) {
            return None;
        }

        let rejecting = self.differing_maxima.iter().filter(|(_, maximum)| *maximum < timeout);
        let limits: Vec<_> =
            rejecting.map(|(place, maximum)| format!("{place} allows only {maximum}")).collect();
        (!limits.is_empty()).then(|| format!("a broker would reject {timeout}: {}", join_and(&limits)))
    }

    /// Whether the producer may be transactional. Always true for a plain client file, because code often
    /// adds the transactional id.
    pub(crate) fn may_have_transactions(&self) -> bool {
        let Some(owner) = self.owner() else { return false };
        owner.configured.host().is_none_or(Host::only_holds_settings)
            || TransactionUse::of_settings(owner, Some(self.request.client)).is_possible()
    }

    /// Returns the missing inputs that are required to compute the minimum timeout.
    pub(crate) fn missing_inputs(&self) -> Vec<InputName> {
        self.request.sources.inputs().err().unwrap_or_default()
    }

    /// Solves the window without adapting the advice to the client's settings or adding warnings about it.
    pub(crate) fn solve_window(&self) -> Result<Solution, SolveError> {
        let raised = self.request_with_lower_bounds();
        let mut requested = self.request.clone();
        requested.notes.clone_from(&raised.as_ref().unwrap_or(&self.request).notes);
        let answer = |request| answer_for(request, self.owner());
        let solution = Solution::new(answer(requested)?, raised.map(answer).transpose()?);

        let input = self.consumers().next().map(|consumer| consumer.poll_interval_owner(self.request.client));
        Ok(Solution {
            pipeline: self.pipeline.as_ref().map(|located| located.name.clone()),
            input_file: input.map(|consumer| consumer.configured.source().name().into()),
            ..solution
        })
    }

    /// Solves the window, and adapts the advice to the project and to the clients.
    pub(crate) fn solve(&self) -> Result<Solution, SolveError> {
        let mut solution = self.solve_window()?;
        if let Some(numbers) = self.missing_units() {
            solution.withhold_advice(&format!(
                "add a unit to {numbers} in [pipeline.transaction], such as \"30s\""
            ));
            solution.missing_units = Some(numbers);
            for answer in solution.answers_mut() {
                answer.remedies.clear();
            }
            return Ok(solution);
        }

        if let Some(owner) = self.owner() {
            // The second step searches within the range that the first one allows.
            requirements::constrain_advice(&mut solution, owner);
            keep_client_running(&mut solution, owner, self.request.client);
        }

        if let Some(timeout) = self.shared_timeout {
            solution.recommend_timeout(timeout);
            solution.add_note(&Note::info(format!("{timeout} is advised because it also suits the saved inputs, and any other window of this line")));
        }

        // The limits and the notes depend on the final advice.
        self.add_pause_limits(&mut solution);
        self.add_notes_on_advice(&mut solution);
        Ok(solution)
    }

    /// Names the saved numbers that lack a unit, unless the user has replaced them.
    pub(crate) fn missing_units(&self) -> Option<String> {
        let saved = self.pipeline.as_ref()?.pipeline.transaction.as_ref()?;
        let mut numbers = Vec::new();
        for (input, number) in saved.missing_units() {
            let origin = self.request.sources.get(input).map(|winner| &winner.origin);
            if !matches!(origin, None | Some(Origin::Flag(_) | Origin::Prompt)) {
                numbers.push(number);
            }
        }
        (!numbers.is_empty()).then(|| join_and(&numbers))
    }

    fn add_pause_limits(&self, solution: &mut Solution) {
        let Self { request, participants, other_consumers, writer_variants, brokers, .. } = self;
        let clients = PausedClients {
            request,
            participants,
            other_consumers,
            writer_variants,
            brokers,
            overrides: &self.overrides_elsewhere,
            advised_timeout: solution.advice.timeout(),
        };

        let (reached, unknown_limits) = check_pause(&clients, solution.answer());
        solution.needs_type_for_limits = reached.is_none() && needs_type(&clients, solution.answer());
        solution.set_pause_limits(reached);
        solution.unknown_limits = unknown_limits;
    }

    fn add_notes_on_advice(&self, solution: &mut Solution) {
        let answer = solution.answer();
        let rejection = solution.advice.timeout().and_then(|timeout| self.rejection_by_brokers(timeout));
        let problems = [self.problems_of_timeout(solution), Problem::of_limits(solution)].concat();
        let covering = if self.is_covered { solution.pipeline.as_deref() } else { None };
        let notes = [
            rejection.map(|message| Note {
                help: Some("the project's brokers differ; name this client's with --broker".into()),
                ..Note::warning(message)
            }),
            self.lowering_warning(solution),
            job_limits::raised_timeout_warning(solution),
            job_limits::uncovered_backoff_warning(solution, self.owner()),
            solution.pause_limits.as_ref().map(|limits| limits.note(answer.inputs.restart)),
            Problem::ask_for_input(&problems, covering).map(Note::info),
            solution.unknown_limits.clone(),
        ];

        for note in notes.iter().flatten() {
            solution.add_note(note);
        }
    }

    /// Returns the highest lower bound recorded for `input`, with its origin.
    pub(crate) fn lower_bound(&self, input: InputName) -> Option<(Millis, &Origin)> {
        let bounds = self.lower_bounds.iter().filter(|(name, ..)| *name == input);
        bounds.map(|(_, value, origin)| (*value, origin)).max_by_key(|(value, _)| *value)
    }

    pub(super) fn raised_request(&self) -> Request {
        self.request_with_lower_bounds().unwrap_or_else(|| self.request.clone())
    }

    /// Returns the notes of an unsolved request, the most severe first. A finding about a replaced value is left out.
    pub(super) fn applicable_notes(&self) -> Vec<Note> {
        let Request { mut notes, sources, .. } = self.raised_request();
        notes.retain(|note| {
            note.rule.is_none() || !note.about.is_some_and(|input| sources.overrides_file_value(input))
        });
        notes.sort_by_key(|note| std::cmp::Reverse(note.severity));
        notes
    }

    /// Returns the request with each input raised to its lower bound, or `None` if none needs raising.
    fn request_with_lower_bounds(&self) -> Option<Request> {
        let mut raised = None;
        for input in InputName::FLOOR {
            let Some(supplied) = self.request.sources.get(input) else { continue };
            let Quantity::Time(value) = supplied.value else { continue };

            let job_bound = job_limits::lower_bound(input, &self.request, self.owner());
            let bounds =
                job_bound.iter().map(|(bound, origin)| (*bound, origin)).chain(self.lower_bound(input));
            let Some((bound, origin)) = bounds.max_by_key(|(bound, _)| *bound) else { continue };

            if value < bound {
                let request: &mut Request = raised.get_or_insert_with(|| self.request.clone());
                request.sources.replace(input, Quantity::Time(bound), origin.clone());
                request.notes.push(Note::warning(format!(
                    "the {} of {value} from {} is below the {bound} from {origin}: the advice and --check use {bound}",
                    input.description(),
                    supplied.origin
                )));
            }
        }
        raised
    }
}

/// Limits the advice to the timeouts with which the client still starts.
fn keep_client_running(solution: &mut Solution, owner: &Participant, release: Version) {
    let Some(advised) = solution.advice.timeout() else { return };

    if owner.uses_two_phase_commit(release) {
        let keeps_default =
            matches!(solution.advice, Advice::Keep(_)) && advised == solution.answer().default_timeout;
        if keeps_default && owner.timeout_entry(release).is_none() {
            solution.allowed = [advised; 2];
        } else {
            solution.withhold_advice("first remove transaction.two.phase.commit.enable, because the producer fails to start if it also has a timeout");
        }
        return;
    }

    let window = &solution.answer().window;
    let [min, max] = solution.allowed;
    let from = window.required.max(min).min(advised);
    let to = window.ceiling.min(max);
    let Some(lowest) = owner.lowest_accepted_timeout(release, from, to) else {
        return solution.withhold_advice("the client's other settings reject every timeout that fits");
    };
    solution.allowed[0] = lowest;
    solution.recommend_timeout(advised.max(lowest));
}
