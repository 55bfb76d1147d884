//! Solves a request, producing the result that every output format renders.

use super::{
    assessment::Assessment,
    driver::{DEFAULT_RESTART_EXPLANATION, Driver},
    inputs::{InputError, InputName, Inputs},
    interruption::Interruption,
    inverse::Extremes,
    millis::Millis,
    note::Note,
    poll::PollGap,
    remedy::{Remedy, remedies},
    request::{Request, Sample},
    sources::{Candidate, Origin},
    vary::Variation,
    warnings::input_warnings_for,
    window::{Verdict, Window},
};
use crate::{analysis::finding::Severity, base::rule_id, base::version::VersionSet};

/// The solver's result for one pipeline.
///
/// An answer contains the validated inputs and their origins, the window of suitable timeouts, an assessment
/// of the current timeout, and any remedies and notes. Every output format renders this value, so all formats
/// report the same figures.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Answer {
    /// The pipeline's name in the project, if any.
    pub pipeline: Option<String>,
    /// The type of application that runs the producer.
    pub driver: Option<Driver>,
    pub(crate) interruption: Interruption,
    /// The configuration key that sets the timeout in this application.
    pub timeout_key: &'static str,
    /// The client releases that this answer applies to.
    pub releases: VersionSet,
    /// The input values used in the calculation.
    pub inputs: Inputs,
    /// The selected value and origin of each input, in `InputName` order.
    pub origins: Vec<(InputName, Candidate)>,
    /// The range of suitable timeouts.
    pub window: Window,
    /// How far each input can change before the required timeout no longer fits.
    pub extremes: Extremes,
    /// The assessment of the current timeout, if one was supplied.
    pub judgement: Option<Assessment>,
    /// The timeout that applies if none is set.
    pub default_timeout: Millis,
    /// Inputs that depend on configuration that could not be read, each with a note that gives the location.
    /// Such an input has its default value, or none.
    pub unread: Vec<(InputName, Note)>,
    /// Whether the releases support transactions for this type of application.
    pub has_transactions: bool,
    /// The worst-case time between two polls, if the application has a consumer loop.
    pub poll: Option<PollGap>,
    /// Changes to the inputs that would each make the required timeout fit.
    pub remedies: Vec<Remedy>,
    /// The sample that the commit latency comes from.
    pub sample: Option<Sample>,
    /// One table for each `--vary` range.
    pub variations: Vec<Variation>,
    /// Findings, conflicts between sources, warnings and informational notes, most severe first.
    pub notes: Vec<Note>,
}

/// An error that prevents the window from being computed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SolveError {
    /// Inputs needed for the floor are missing. The application type determines how they are described.
    #[error("{}", missing_inputs_message(.0, *.1))]
    Missing(Vec<InputName>, Option<Driver>),
    /// An input is invalid. Includes the origin of its value.
    #[error("{}{}", input_error_prefix(*.0, .1.as_ref()), .0)]
    Input(InputError, Option<Origin>),
    /// A required input depends on configuration that could not be read.
    #[error("{0}")]
    Unread(String),
}

fn missing_inputs_message(names: &[InputName], driver: Option<Driver>) -> String {
    let kind = Interruption::of(driver, None);
    let flag = |name: &InputName| match driver.and_then(|driver| driver.meaning_of(*name)) {
        Some(meaning) => format!("{} ({meaning})", name.flag(kind)),
        None => name.flag(kind),
    };
    let flags: Vec<String> = names.iter().map(flag).collect();
    let (are, them) = if flags.len() == 1 { ("is", "it") } else { ("are", "them") };
    format!("{} {are} missing: the floor cannot be calculated without {them}", flags.join(", "))
}

fn input_error_prefix(error: InputError, origin: Option<&Origin>) -> String {
    match (origin, error.input()) {
        (Some(origin @ (Origin::Flag(_) | Origin::File { .. } | Origin::Project { .. })), _) => {
            format!("{origin} ")
        }
        (_, Some(name)) => format!("{} ", name.flag(None)),
        (_, None) => String::new(),
    }
}

impl Answer {
    /// Solves a request. Unspecified broker settings use Kafka's defaults, and other unspecified inputs use
    /// the documented defaults of the application type.
    pub fn of(mut request: Request) -> Result<Self, SolveError> {
        // Select a value for each input, and validate the values.
        offer_defaults(&mut request);
        drop_settled_unread_inputs(&mut request);
        let inputs = validated_inputs(&request)?;
        let interruption = request.interruption().unwrap_or_default();

        let Request {
            pipeline, driver, timeout_key, client, sources, unread, sample, vary, mut notes, ..
        } = request;

        // Drop findings about a file's value if that value has been overridden.
        notes.retain(|note| {
            note.rule.is_none() || !note.about.is_some_and(|input| sources.overrides_file_value(input))
        });

        // Add the warnings about the inputs, and put the most severe notes first.
        notes.extend(sources.conflicts());
        notes.extend(input_warnings_for(Some(interruption), &inputs, sample.as_ref()));
        if interruption == Interruption::Restart && driver != Some(Driver::Flink) {
            notes.push(Note::info("only Flink resumes a transaction after a restart; others abort it"));
        }
        notes.sort_by_key(|note| std::cmp::Reverse(note.severity));

        // Compute the window, and assess the current timeout.
        let window = Window::of(&inputs);
        let judgement = sources.time(InputName::Timeout).map(|timeout| Assessment::of(timeout, &inputs));

        // Check the time between polls. A poll interval without an application type implies a consumer loop.
        let has_consumer_loop = driver.is_none_or(Driver::has_input);
        let poll_interval = if has_consumer_loop { sources.time(InputName::MaxPollInterval) } else { None };
        let poll = poll_interval.map(|allowed| PollGap::of(allowed, &inputs));

        // Build the answer. An unknown application type has the key and the defaults of a plain producer.
        let application = driver.unwrap_or(Driver::Plain);
        Ok(Self {
            pipeline,
            driver,
            interruption,
            timeout_key: timeout_key.unwrap_or_else(|| application.timeout_key()),
            releases: VersionSet::one(client),
            inputs,
            origins: sources.winners().map(|(input, candidate)| (input, candidate.clone())).collect(),
            window,
            extremes: Extremes::of(&inputs),
            judgement,
            default_timeout: application.default_timeout(client),
            unread,
            has_transactions: client >= application.first_transactional_release(client.family()),
            poll,
            remedies: remedies(&inputs),
            sample,
            variations: vary.iter().map(|range| Variation::of(range, &inputs)).collect(),
            notes,
        })
    }

    /// Whether the check passes: the timeout fits, transactions work, and any consumer polls in time.
    #[must_use]
    pub fn passes(&self) -> bool {
        self.fits() && self.transactions_work() && self.poll.is_none_or(|poll| poll.is_within_limit())
    }

    /// Whether the current timeout is in the window and has the requested headroom. If no timeout was
    /// supplied, whether such a value exists.
    #[must_use]
    pub fn fits(&self) -> bool {
        self.judgement.as_ref().map_or(self.window.verdict == Verdict::Fits, Assessment::passes)
    }

    /// Whether the release supports transactions, and both client and broker accept their configuration.
    #[must_use]
    pub fn transactions_work(&self) -> bool {
        self.has_transactions && self.notes.iter().all(|note| note.severity != Severity::Error)
    }

    /// Adds notes, keeping the most severe first.
    pub fn add_notes(&mut self, notes: impl IntoIterator<Item = Note>) {
        self.notes.extend(notes);
        self.notes.sort_by_key(|note| std::cmp::Reverse(note.severity));
    }

    /// Whether both answers have the same result, ignoring which releases they apply to.
    #[must_use]
    pub fn is_same_as(&self, other: &Self) -> bool {
        let summary = |answer: &Self| {
            let values =
                answer.origins.iter().map(|(input, candidate)| (*input, candidate.value)).collect::<Vec<_>>();
            let note_kinds = answer.notes.iter().map(|note| (note.rule, note.severity)).collect::<Vec<_>>();
            (
                answer.pipeline.clone(),
                (answer.driver, answer.interruption),
                values,
                answer.default_timeout,
                answer.has_transactions,
                note_kinds,
            )
        };
        summary(self) == summary(other)
    }

    /// Whether the files may set a timeout that could not be read, so that the default may not apply.
    pub(crate) fn is_timeout_unknown(&self) -> bool {
        self.judgement.is_none() && self.unread.iter().any(|(input, _)| *input == InputName::Timeout)
    }

    /// Whether the broker's maximum timeout is unspecified, so that Kafka's default is assumed.
    pub(crate) fn is_maximum_assumed(&self) -> bool {
        matches!(self.origin(InputName::BrokerMax), None | Some(Origin::Default(_)))
    }

    /// Whether no timeout fits until an input changes.
    #[cfg(feature = "system")]
    pub(crate) const fn needs_other_inputs(&self) -> bool {
        !self.remedies.is_empty()
    }

    /// Describes the cheapest change of an input after which a timeout fits. `None` if one fits already.
    pub(crate) fn input_to_change(&self) -> Option<String> {
        Some(self.remedies.first()?.describe(&self.inputs, self.interruption))
    }

    /// Returns the reason why an input must change, such as `these inputs leave too little headroom`.
    pub(crate) fn describe_shortage(&self) -> String {
        format!("these inputs leave {}", self.window.verdict.description())
    }

    /// Returns the word for an input, which is the name that the user gave for the interruption.
    pub(crate) fn word_for(&self, input: InputName) -> &'static str {
        input.word(Some(self.interruption))
    }

    /// Whether a transaction that times out loses its records, as in Flink. Other applications resend them.
    pub(crate) fn abort_loses_records(&self) -> bool {
        self.driver == Some(Driver::Flink)
    }

    /// Returns the timeout used to compute the stall and the spare time: the current one if supplied,
    /// otherwise the recommended one.
    #[must_use]
    pub fn timeout(&self) -> Option<Millis> {
        self.judgement.as_ref().map(|judgement| judgement.timeout).or(self.window.recommended)
    }

    /// Returns a short explanation of which interruptions a transaction can outlast.
    #[must_use]
    pub fn restart_explanation(&self) -> &'static str {
        if self.notes.iter().any(|note| note.rule == Some(rule_id::TRANSACTIONAL_ID_RANDOM)) {
            return "a transaction outlasts only a pause of a running producer; a replacement has another transactional.id, \
                    so after a crash consumers are blocked for the whole stall";
        }
        self.driver.map_or(DEFAULT_RESTART_EXPLANATION, Driver::restart_explanation)
    }

    /// Returns the origin of an input's value.
    #[must_use]
    pub fn origin(&self, input: InputName) -> Option<&Origin> {
        self.origins.iter().find(|(name, _)| *name == input).map(|(_, candidate)| &candidate.origin)
    }
}

/// Offers the defaults of the application type, the start of each `--vary` range, and the general defaults.
/// A default has the lowest precedence, so it never replaces a value that was offered earlier.
fn offer_defaults(request: &mut Request) {
    let sources = &mut request.sources;
    if let Some(driver) = request.driver {
        for (input, _) in driver.inputs() {
            let is_unread = request.unread.iter().any(|(unread, _)| unread == input);
            let has_default = !request.without_default.contains(input) && !is_unread;
            if has_default && let Some((value, from)) = driver.default_of(*input, request.client) {
                sources.offer_time(*input, value, Origin::Default(from));
            }
        }
    }

    for range in &request.vary {
        let (input, value) = range.start();
        if InputName::FLOOR.contains(&input) {
            if range.interruption.is_some() && sources.get(input).is_none() {
                sources.interruption = range.interruption;
            }
            sources.offer(input, value, Origin::Default("the start of its --vary range".to_owned()));
        }
    }

    sources.fill_defaults();
}

/// Removes the inputs that have a definitive value from `request.unread`, together with their notes.
fn drop_settled_unread_inputs(request: &mut Request) {
    request.unread.retain(|(input, unread_note)| {
        // A timeout from a file remains uncertain if unread settings may replace it.
        let is_definitive =
            if *input == InputName::Timeout { Origin::is_override } else { Origin::is_explicit };
        let is_settled = request.sources.get(*input).is_some_and(|winner| is_definitive(&winner.origin));
        if is_settled {
            request.notes.retain(|note| note != unread_note);
        }
        !is_settled
    });
}

/// Returns the selected value of each input. Fails if a required input is missing or a value is invalid.
fn validated_inputs(request: &Request) -> Result<Inputs, SolveError> {
    let Request { sources, unread, driver, .. } = request;
    let inputs = sources.inputs().map_err(|missing| {
        match unread.iter().find(|(input, _)| missing.contains(input)) {
            Some((_, unread_note)) => SolveError::Unread(unread_note.line()),
            None => SolveError::Missing(missing, *driver),
        }
    })?;

    inputs.validate().map_err(|error| {
        let winner = error.input().and_then(|input| sources.get(input));
        SolveError::Input(error, winner.map(|winner| winner.origin.clone()))
    })?;
    Ok(inputs)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        analysis::txn_window::{
            quantity::Quantity,
            testing::{example_request, example_request_with},
            vary::parse_range,
        },
        base::version::Version,
    };

    #[test]
    fn check_uses_the_timeout_or_falls_back_to_the_window() {
        let passes = |millis: Option<i64>| {
            let mut request = example_request();
            if let Some(millis) = millis {
                request.sources.offer_time(
                    InputName::Timeout,
                    Millis::new(millis),
                    Origin::Flag("timeout".into()),
                );
            }
            Answer::of(request).unwrap().passes()
        };
        assert!(passes(None));
        assert!(passes(Some(450_000)));
        assert!(!passes(Some(443_999)));
        assert!(!passes(Some(60_000)));
    }

    #[test]
    fn application_type_supplies_its_documented_defaults() {
        let mut request = Request::new(Version::NEWEST);
        request.driver = Some(Driver::Streams);
        let missing = Answer::of(request.clone()).unwrap_err();
        assert_eq!(
            missing,
            SolveError::Missing(vec![InputName::CommitLatency, InputName::Restart], Some(Driver::Streams))
        );
        assert_eq!(
            missing.to_string(),
            "--commit-latency (slowest task commit, including flushing its stores and producer), --pause \
             (longest pause that the same instance recovers from) are missing: the floor cannot be \
             calculated without them"
        );
        for input in [InputName::CommitLatency, InputName::Restart] {
            request.sources.offer_time(input, Millis::seconds(1), Origin::Prompt);
        }
        let answer = Answer::of(request).unwrap();
        assert_eq!(answer.inputs.commit_interval, Millis::new(100));
        assert_eq!(answer.default_timeout, Millis::seconds(10));
        assert_eq!(answer.judgement, None, "a default that nobody uses is not judged");
    }

    #[test]
    fn varied_input_defaults_to_the_start_of_its_range() {
        let mut request = example_request();
        request.sources.withdraw(InputName::Restart);
        request.vary = vec![parse_range("restart=60s..720s/60s").unwrap()];
        let answer = Answer::of(request).unwrap();
        assert_eq!(answer.inputs.restart, Millis::seconds(60));
        assert_eq!(answer.origin(InputName::Restart).unwrap().to_string(), "the start of its --vary range");
        assert_eq!(answer.variations[0].rows.len(), 12);
    }

    #[test]
    fn a_supplied_value_overrides_the_default_and_the_start_of_a_range() {
        let mut request = example_request();
        request.driver = Some(Driver::Streams);
        request.vary = vec![parse_range("restart=60s..720s/60s").unwrap()];

        let answer = Answer::of(request).unwrap();

        assert_eq!(answer.inputs.commit_interval, Millis::seconds(30));
        assert_eq!(answer.inputs.restart, Millis::seconds(180));
        assert_eq!(answer.notes, []);
    }

    #[test]
    fn varying_an_optional_input_does_not_change_the_window() {
        let mut request = example_request();
        request.sources.withdraw(InputName::Visibility);
        request.vary =
            vec![parse_range("visibility=60s,480s").unwrap(), parse_range("headroom=1,3").unwrap()];

        let answer = Answer::of(request).unwrap();

        assert_eq!(answer.window.ceiling, Millis::seconds(900));
        assert_eq!(answer.window.required, Millis::seconds(444));
    }

    #[test]
    fn an_assumed_input_is_reported_as_a_default() {
        let answer = Answer::of(example_request()).unwrap();

        for (input, source) in [
            (InputName::Sweep, "the broker default since 2.5.0"),
            (InputName::BrokerMax, "the broker default"),
            (InputName::Headroom, "ackward's default"),
        ] {
            assert_eq!(answer.origin(input), Some(&Origin::Default(source.into())), "{input}");
        }
    }

    #[test]
    fn overriding_a_value_in_a_file_drops_its_finding_but_keeps_other_warnings() {
        let warning = Note::warning("timeout is 450 without a unit").about(InputName::Timeout);
        let finding = Note {
            rule: Some(rule_id::TRANSACTION_TIMEOUT_ABOVE_BROKER_MAXIMUM),
            ..Note::error("the broker rejects this timeout").about(InputName::Timeout)
        };
        let file =
            Origin::File { place: "producer.properties:3".into(), key: "transaction.timeout.ms".into() };
        let mut request = example_request();
        request.sources.offer_time(InputName::Timeout, Millis::seconds(3_600), file);
        request.notes = vec![warning.clone(), finding.clone()];
        assert!(Answer::of(request.clone()).unwrap().notes.contains(&finding));

        request.sources.offer_time(InputName::Timeout, Millis::new(450), Origin::Flag("timeout".into()));
        let notes = Answer::of(request).unwrap().notes;

        assert!(notes.contains(&warning), "{notes:?}");
        assert!(!notes.contains(&finding), "{notes:?}");
    }

    #[test]
    fn invalid_input_error_names_the_source_file() {
        let mut request = example_request();
        let origin =
            Origin::File { place: "server.properties:3".into(), key: "transaction.max.timeout.ms".into() };
        request.sources.offer_time(InputName::BrokerMax, Millis::ZERO, origin);
        assert_eq!(
            Answer::of(request).unwrap_err().to_string(),
            "server.properties:3 (transaction.max.timeout.ms) is 0 ms: a broker accepts 1 to 2147483647 for \
             transaction.max.timeout.ms"
        );
    }

    #[test]
    fn exceeding_the_poll_interval_fails_the_check_only_for_a_consumer_loop() {
        for (driver, passes) in [
            (None, false),
            (Some(Driver::Loop), false),
            (Some(Driver::Spring), false),
            (Some(Driver::Plain), true),
            (Some(Driver::Streams), true),
            (Some(Driver::Connect), true),
            (Some(Driver::Flink), true),
        ] {
            let request = Request { driver, ..example_request_with(&[(InputName::MaxPollInterval, 30)]) };
            assert_eq!(Answer::of(request).unwrap().passes(), passes, "{driver:?}");
        }
    }

    #[test]
    fn input_warnings_are_included_in_the_notes() {
        let mut request = example_request();
        request.sources.replace(InputName::Visibility, Quantity::Time(Millis::seconds(5)), Origin::Prompt);
        let answer = Answer::of(request).unwrap();
        assert!(
            answer.notes[0].severity == Severity::Warning
                && answer.notes[0].message.contains("does not exceed the sweep")
        );
        assert_eq!(answer.window.verdict, Verdict::NoLegalValue);
    }
}
