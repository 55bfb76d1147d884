//! Merges flags, saved inputs, measurements and the values of files into the queries of a client.

use std::sync::Arc;

use super::{
    brokers,
    error::SizingError,
    findings, flink,
    input_consumer::{FoundInput, match_environments},
    librdkafka, offset_reset,
    participant::{Participant, timeout_owner},
    pipeline::LocatedPipeline,
    project_brokers::BrokerLimits,
    query::Query,
    sizer::Sizer,
    supplied, transactional, values,
};
use crate::{
    analysis::{
        rule::BrokerFacts,
        txn_window::{
            driver::Driver,
            inputs::InputName,
            measurements::Measurements,
            millis::{Millis, group_thousands},
            note::Note,
            request::{Request, Sample},
            sources::Origin,
        },
    },
    base::version::{Version, VersionSet},
    engine::{request::files::Input, rules::deployed::DeployedClient},
    workspace::project::pipeline::{Duration, Transaction},
};

/// The broker settings that apply to a window.
struct WindowBrokers {
    /// The settings that the inputs and the rules use.
    facts: BrokerFacts,
    /// Those settings, and the limits that the project's broker puts on a session. The rules do not get these, as in `check`.
    with_sessions: BrokerFacts,
    differing_maxima: Vec<(String, Millis)>,
}

/// The contents of the file given with `--latencies`.
struct LatencyFile {
    sample: Sample,
    measurements: Measurements,
}

impl Sizer<'_> {
    /// Builds one query for each release of a pipeline. `client` supplies the broker and the consumer that were not named.
    pub(crate) fn queries_by_release(
        &mut self,
        located: &Arc<LocatedPipeline>,
        mut participants: Vec<Participant>,
        releases: VersionSet,
        client: Option<&DeployedClient>,
    ) -> Result<Vec<Query>, SizingError> {
        let mut environments = match_environments(&mut participants, self)?;
        if let Some(writer) = timeout_owner(&participants).cloned() {
            for client in &mut participants {
                client.keep_inputs_of(&writer);
            }
        }

        let brokers = self.find_brokers(located, &participants, client)?;
        let measured = self.read_latency_file(located)?;
        let driver = self.given_inputs(located).find_map(|inputs| inputs.driver);

        // The rules need the releases and the roles.
        set_releases_and_roles(&mut participants, releases);
        let notes = self.lint_participants(located, &participants, driver, &brokers.facts);

        let mut writer_variants = client.map_or_default(transactional::writer_variants);
        for client in participants.iter_mut().chain(&mut environments).chain(&mut writer_variants) {
            self.choose_file_for_new_lines(client);
        }

        // A consumer that was not given is added only now, so it is not linted.
        let FoundInput { shortest, others: other_consumers, unknown_poll, is_ruled_out } =
            self.decide_input(located, &mut participants, environments, client, driver);
        let named_count = participants.len();
        participants.extend(shortest);

        let query_for = |release: Version| {
            let mut query = Query {
                participants: participants.clone(),
                other_consumers: other_consumers.clone(),
                writer_variants: writer_variants.clone(),
                pipeline: located.config_path.is_some().then(|| Arc::clone(located)),
                evidence: client.map_or_default(|client| client.listed.evidence),
                brokers: brokers.with_sessions.clone(),
                differing_maxima: brokers.differing_maxima.clone(),
                ..Query::from(self.request_with_given_inputs(located, release, driver, &notes))
            };

            // The first step that finds the type of application decides it. Of two values with equal precedence, the
            // first wins.
            flink::add_inputs(&mut query, &participants);
            if query.request.sources.get(InputName::MaxPollInterval).is_none() {
                query.request.notes.extend(unknown_poll.clone());
            }
            values::add_inputs(&mut query.request, &participants[..named_count]);
            self.doubt_ignored_timeout(&mut query);
            values::add_paired_consumer(&mut query.request, participants.get(named_count));
            if let Some(measured) = &measured {
                measured.add_inputs(&mut query);
            }
            brokers::add_inputs(&mut query.request, &brokers.facts);

            // These steps need all candidate values.
            supplied::apply(&mut query, &brokers.facts);
            librdkafka::add_key_and_notes(&mut query.request, &participants);
            query.request.notes.extend(offset_reset::warn_of_default(&query));
            if is_ruled_out && query.is_for_loop() {
                query.request.without_default.push(InputName::MaxPollInterval);
                let message = "the input is none of the known consumers, so its limits are not checked";
                query.request.notes.push(Note::info(message));
            }
            query
        };
        Ok(releases.iter().map(query_for).collect())
    }

    /// Returns the inputs of the flags, and then the saved ones.
    fn given_inputs<'a>(&'a self, located: &'a LocatedPipeline) -> impl Iterator<Item = &'a Transaction> {
        self.flags.transaction.iter().chain(&located.pipeline.transaction)
    }

    /// Takes the broker that the user specified, or else that of `client`. The project's brokers supply the missing limits.
    fn find_brokers(
        &mut self,
        located: &LocatedPipeline,
        participants: &[Participant],
        client: Option<&DeployedClient>,
    ) -> Result<WindowBrokers, SizingError> {
        let mut facts = self.broker_facts(located, participants)?;
        if let Some(client) = client
            && facts == *BrokerFacts::NONE
        {
            facts.clone_from(&client.brokers);
        }

        let mut in_project = BrokerLimits::default();
        if self.flags.broker.is_none()
            && let Some(broker) =
                self.project_brokers.fill_missing_limits(&mut facts, participants, located, &self.lookup)
        {
            in_project.clone_from(broker);
        }

        let BrokerLimits { mut settings, differing_maxima } = in_project;
        settings.extend(facts.settings.clone());
        let with_sessions = BrokerFacts { settings, ..facts.clone() };
        Ok(WindowBrokers { facts, with_sessions, differing_maxima })
    }

    /// Runs the rules with what the given inputs tell about the broker's maximum and the transactional id.
    fn lint_participants(
        &self,
        located: &LocatedPipeline,
        participants: &[Participant],
        driver: Option<Driver>,
        facts: &BrokerFacts,
    ) -> Vec<(VersionSet, Note)> {
        let maximum = self.given_inputs(located).find_map(|inputs| inputs.broker_max);
        let facts =
            findings::with_broker_max(facts.clone(), maximum.map(|Duration(duration)| duration.millis));

        let may_get_id = |client: &Participant| client.has_plain_files() && client.may_get_transactional_id();
        let is_saved = located.pipeline.transaction.is_some();
        let has_saved_writer = || is_saved && participants.iter().any(may_get_id);
        let gets_id_elsewhere = driver.is_some_and(Driver::generates_transactional_id) || has_saved_writer();

        findings::check_files(participants, facts, gets_id_elsewhere, &self.lookup.here)
    }

    /// Starts a request with the flags, the saved inputs, and those `notes` that apply to `release`.
    fn request_with_given_inputs(
        &self,
        located: &LocatedPipeline,
        release: Version,
        driver: Option<Driver>,
        notes: &[(VersionSet, Note)],
    ) -> Request {
        let mut request = Request::new(release);
        request.driver = driver;
        request.pipeline = located.config_path.is_some().then(|| located.pipeline.name.clone());
        let on_release = notes.iter().filter(|(releases, _)| releases.contains(release));
        request.notes = on_release.map(|(_, note)| note.clone()).collect();

        if let Some(flags) = &self.flags.transaction {
            flags.offer(&mut request, |key| Origin::Flag(key.to_owned()));
        }
        if let (Some(saved), Some(path)) = (&located.pipeline.transaction, &located.config_path) {
            let origin = Origin::Project { path: path.clone(), pipeline: located.pipeline.name.clone() };
            saved.offer(&mut request, |_| origin.clone());
        }
        request
    }

    fn read_latency_file(&self, located: &LocatedPipeline) -> Result<Option<LatencyFile>, SizingError> {
        let from_flag = self.flags.transaction.as_ref().and_then(|flags| flags.latencies.clone());
        let saved = located.pipeline.transaction.as_ref().and_then(|saved| saved.latencies.as_ref());
        let Some(path) = from_flag.or_else(|| saved.map(|path| located.directory.join(path))) else {
            return Ok(None);
        };

        let given = || self.given_inputs(located);
        let column = given().find_map(|inputs| inputs.latency_column.as_deref());
        let percentile = given().find_map(|inputs| inputs.latency_percentile).unwrap_or_default();
        let unit = given().find_map(|inputs| inputs.latency_unit);

        let source = self.read(&self.input(&path))?.decode_utf16();
        let path = source.name().to_owned();
        match Measurements::read(source.decoded().as_str(), column, unit) {
            Ok(measurements) => {
                let sample = Sample { latencies: measurements.latencies.clone(), percentile, path };
                Ok(Some(LatencyFile { sample, measurements }))
            }
            Err(error) => Err(SizingError::Latencies { path, error }),
        }
    }
}

/// Sets the releases to check, and gives each file the role of its participant, unless it has several.
fn set_releases_and_roles(participants: &mut [Participant], releases: VersionSet) {
    let inputs: Vec<Input> = participants.iter().map(|participant| participant.input.clone()).collect();
    for participant in participants {
        let has_one_role = inputs.iter().filter(|input| **input == participant.input).count() == 1;
        participant.set_releases(releases, has_one_role);
    }
}

impl LatencyFile {
    fn add_inputs(&self, query: &mut Query) {
        let Self { sample, measurements } = self;
        let Sample { latencies, percentile, path } = sample;
        let request = &mut query.request;

        let count = group_thousands(i64::try_from(latencies.samples()).unwrap_or(i64::MAX));
        let origin = Origin::Measured(format!("{} of {count} in {path}", percentile.name()));
        request.sources.offer_time(InputName::CommitLatency, latencies.at(*percentile), origin);
        request.sample = Some(sample.clone());
        request.notes.extend(
            measurements
                .warnings
                .iter()
                .map(|note| Note { message: format!("{path}: {}", note.message), ..note.clone() }),
        );
        request.driver = request.driver.or(measurements.driver);

        for (input, value, label) in [
            (InputName::CommitInterval, measurements.longest_interval, "time between checkpoints"),
            (InputName::Restart, measurements.longest_restart, "restart"),
        ] {
            let Some(value) = value else { continue };
            let origin = Origin::Measured(format!("the longest {label} in {path}"));
            // The measurement supplies a missing input, and is a lower bound for one that has a value.
            match query.request.sources.time(input) {
                None => query.request.sources.offer_time(input, value, origin),
                // Allow 10% for timers firing late.
                Some(supplied)
                    if input == InputName::CommitInterval && value.wide() * 10 <= supplied.wide() * 11 => {}
                Some(_) => query.lower_bounds.push((input, value, origin)),
            }
        }
    }
}
