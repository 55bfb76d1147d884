//! Merges flags, saved inputs, measurements and the values of files into the queries of a client.

use std::sync::Arc;

use super::{
    brokers, consumer,
    error::SizingError,
    findings, flink, librdkafka, offset_reset,
    participant::{Participant, timeout_owner},
    pipeline::LocatedPipeline,
    project_brokers::BrokerLimits,
    query::Query,
    sizer::Sizer,
    supplied, transactional, values,
};
use crate::{
    analysis::rule::BrokerFacts,
    base::version::VersionSet,
    engine::lint::{request::files::Input, rules::deployed::DeployedClient},
    txn_window::{
        driver::Driver,
        inputs::InputName,
        measurements::Measurements,
        millis::group_thousands,
        note::Note,
        request::{Request, Sample},
        sources::Origin,
    },
    workspace::project::pipeline::{Duration, Transaction},
};

/// The contents of the file given with `--latencies`.
struct LatencyFile {
    sample: Sample,
    measurements: Measurements,
}

impl Sizer<'_> {
    /// Builds one query for each release of a pipeline. `client` supplies the broker and the consumer that were not named.
    pub(crate) fn queries(
        &mut self,
        located: &Arc<LocatedPipeline>,
        mut participants: Vec<Participant>,
        releases: VersionSet,
        client: Option<&DeployedClient>,
    ) -> Result<Vec<Query>, SizingError> {
        let mut other_consumers = consumer::match_environments(&mut participants, self)?;
        if let Some(writer) = timeout_owner(&participants).cloned() {
            for client in &mut participants {
                client.keep_inputs_of(&writer);
            }
        }

        let mut facts = self.broker_facts(located, &participants)?;
        if let Some(client) = client.filter(|_| facts == *BrokerFacts::NONE) {
            facts.clone_from(&client.brokers);
        }
        let mut in_project = BrokerLimits::default();
        if self.flags.broker.is_none()
            && let Some(broker) =
                self.project_brokers.fill_missing_limits(&mut facts, &participants, located, &self.lookup)
        {
            in_project.clone_from(broker);
        }
        let BrokerLimits { mut settings, differing_maxima } = in_project;
        // The project's broker also bounds a session. The rules do not get those settings, as in `check`.
        settings.extend(facts.settings.clone());
        let with_sessions = BrokerFacts { settings, ..facts.clone() };

        let measured = self.read_latency_file(located)?;
        let inputs: Vec<Input> = participants.iter().map(|one| one.input.clone()).collect();
        for participant in &mut participants {
            let has_one_role = inputs.iter().filter(|input| **input == participant.input).count() == 1;
            participant.set_releases(releases, has_one_role);
        }
        let flags = self.flags.transaction.as_ref();
        let configured = located.pipeline.transaction.as_ref();
        let driver = flags.and_then(|flags| flags.driver).or_else(|| configured?.driver);
        let maximum = flags.and_then(|flags| flags.broker_max).or_else(|| configured?.broker_max);
        let known =
            findings::with_broker_max(facts.clone(), maximum.map(|Duration(duration)| duration.millis));
        let is_saved_writer = |one: &Participant| one.has_plain_files() && one.may_get_transactional_id();
        let gets_id_elsewhere = driver.is_some_and(Driver::generates_transactional_id)
            || configured.is_some() && participants.iter().any(is_saved_writer);
        let found = findings::check_files(&participants, known, gets_id_elsewhere, &self.lookup.here);
        let named = participants.len();
        let unknown_poll = client
            .and_then(|client| consumer::add_paired(&mut participants, &mut other_consumers, client, driver));
        let mut writer_variants = client.map(transactional::writer_variants).unwrap_or_default();
        for client in participants.iter_mut().chain(&mut other_consumers).chain(&mut writer_variants) {
            self.choose_file_for_new_lines(client);
        }

        let query = |release| {
            let mut request = Request::new(release);
            request.driver = driver;
            request.pipeline = located.config_path.as_ref().map(|_| located.pipeline.name.clone());
            let on_release = found.iter().filter(|(releases, _)| releases.contains(release));
            request.notes = on_release.map(|(_, note)| note.clone()).collect();
            if let Some(flags) = flags {
                flags.offer(&mut request, |input| Origin::Flag(input.name().to_owned()));
            }
            if let (Some(configured), Some(path)) = (configured, &located.config_path) {
                let origin = Origin::Project { path: path.clone(), pipeline: located.pipeline.name.clone() };
                configured.offer(&mut request, |_| origin.clone());
            }
            let mut query = Query {
                participants: participants.clone(),
                other_consumers: other_consumers.clone(),
                writer_variants: writer_variants.clone(),
                pipeline: located.config_path.is_some().then(|| Arc::clone(located)),
                evidence: client.map(|client| client.listed.evidence).unwrap_or_default(),
                brokers: with_sessions.clone(),
                differing_maxima: differing_maxima.clone(),
                ..request.into()
            };
            flink::add_inputs(&mut query, &participants);
            if query.request.sources.get(InputName::MaxPollInterval).is_none() {
                query.request.notes.extend(unknown_poll.clone());
            }
            values::add_inputs(&mut query.request, &participants[..named]);
            self.doubt_ignored_timeout(&mut query);
            values::add_paired_consumer(&mut query.request, participants.get(named));
            if let Some(measured) = &measured {
                measured.add_inputs(&mut query);
            }
            brokers::add_inputs(&mut query.request, &facts);
            supplied::apply(&mut query, &facts);
            librdkafka::add_key_and_notes(&mut query.request, &participants);
            query.request.notes.extend(offset_reset::warn_of_default(&query));
            query
        };
        Ok(releases.iter().map(query).collect())
    }

    fn read_latency_file(&self, located: &LocatedPipeline) -> Result<Option<LatencyFile>, SizingError> {
        let both = [self.flags.transaction.as_ref(), located.pipeline.transaction.as_ref()];
        let [flag, configured] = both.map(|inputs: Option<&Transaction>| inputs?.latencies.clone());
        let Some(path) = flag.or_else(|| configured.map(|path| located.directory.join(path))) else {
            return Ok(None);
        };
        let both = || both.iter().flatten();
        let column = both().find_map(|inputs| inputs.latency_column.as_deref());
        let percentile = both().find_map(|inputs| inputs.latency_percentile).unwrap_or_default();
        let unit = both().find_map(|inputs| inputs.latency_unit);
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

impl LatencyFile {
    fn add_inputs(&self, query: &mut Query) {
        let Self { sample, measurements } = self;
        let Sample { latencies, percentile, path } = sample;
        let request = &mut query.request;
        let count = group_thousands(i64::try_from(latencies.samples()).unwrap_or(i64::MAX));
        let origin = Origin::Measured(format!("{} of {count} in {path}", percentile.name()));
        request.sources.offer_time(InputName::CommitLatency, latencies.at(*percentile), origin);
        request.sample = Some(sample.clone());
        request
            .notes
            .extend(measurements.warnings.iter().map(|text| Note::warning(format!("{path}: {text}"))));
        request.driver = request.driver.or(measurements.driver);
        for (input, value, label) in [
            (InputName::CommitInterval, measurements.longest_interval, "time between checkpoints"),
            (InputName::Restart, measurements.longest_restart, "restart"),
        ] {
            let Some(value) = value else { continue };
            let origin = Origin::Measured(format!("the longest {label} in {path}"));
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
