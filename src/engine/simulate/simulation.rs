//! Finds the producers and consumers in the input files and simulates each fault for them.

use schemars::JsonSchema;
use serde::Serialize;

use super::{fault::Fault, run::FaultRun, setup::Setup};
use crate::{
    base::source::Source,
    engine::{
        error::Error,
        load::{reading::Reading, release_notices::note_releases},
        notices::{NoNotices, Notices},
        request::{
            brokers::Brokers,
            scope::{Overrides, Scope},
            task::Task,
        },
        rules::context::Context,
    },
    kafka::Role,
    model::resolve::{ClientConfig, Closeness, ResolvedClient},
};

/// The results of `ackward simulate`.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Simulation {
    /// The version of this format: 1.
    version: u8,
    /// One run for each producer, release and fault.
    pub(crate) runs: Vec<FaultRun>,
}

impl Simulation {
    /// Simulates the producers of files in memory. `settings` is a release, as for `--client`, or [`Overrides`].
    pub fn of_sources(
        sources: impl IntoIterator<Item = Source>,
        settings: impl Into<Overrides>,
        faults: &[Fault],
    ) -> Result<Self, Error> {
        let given = Vec::from_iter(sources);
        let scope = Scope { given, isolated: true, overrides: settings.into(), ..Scope::default() };
        if scope.given.is_empty() {
            return Ok(Self { version: 1, runs: Vec::new() });
        }
        Self::run(&mut Reading::prepare(&scope, &mut NoNotices)?, &Brokers::default(), faults, &mut NoNotices)
    }

    /// Reads the files in `reading`, and simulates each fault for every producer in them.
    pub fn run(
        reading: &mut Reading,
        brokers: &Brokers,
        faults: &[Fault],
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let context = Context::of(reading, brokers)?;
        let files = reading.read(notices);
        note_releases(files.iter().map(|(task, parsed)| task.applied.releases_for_file(parsed)), notices);

        let mut configs = Vec::new();
        for (task, parsed) in &files {
            let in_file = ClientConfig::all(parsed, &task.classify(parsed), task.applied.complete);
            configs.extend(in_file.into_iter().map(|config| (&**task, config)));
        }
        let consumers: Vec<_> =
            configs.iter().flat_map(|(task, config)| resolve(task, config, Role::Consumer)).collect();

        let mut runs = Vec::new();
        for (task, config) in &configs {
            let brokers = &context.options(task).facts;
            for producer in &resolve(task, config, Role::Producer) {
                for fault in faults {
                    let partners = if *fault == Fault::ConsumerCrash {
                        closest_consumers(producer, &consumers, task.input.named)
                    } else {
                        Vec::new()
                    };

                    let run_with = |consumer| FaultRun::new(&Setup { producer, consumer, brokers }, *fault);
                    if partners.is_empty() {
                        runs.push(run_with(None));
                    } else {
                        runs.extend(partners.into_iter().map(Some).map(run_with));
                    }
                }
            }
        }
        Ok(Self { version: 1, runs })
    }

    /// Whether the files configure no producer.
    pub fn is_empty(&self) -> bool {
        self.runs.is_empty()
    }

    /// Returns, for each run, the number of copies of the record that a read_committed consumer sees, if
    /// known.
    pub fn copies(&self) -> impl Iterator<Item = Option<usize>> {
        self.runs.iter().map(|run| run.copies)
    }
}

/// Resolves a configuration's clients with the given role on each of their releases.
fn resolve<'a>(task: &Task, config: &'a ClientConfig<'a>, role: Role) -> Vec<ResolvedClient<'a>> {
    let releases = task.applied.releases_for(config.client).releases;
    let clients = releases.iter().flat_map(|version| config.resolve(version));
    clients.filter(|client| client.effective.role == role && !client.effective.is_assigned).collect()
}

/// Returns the closest consumers that can feed a producer. Consumers in other directories count only if the
/// producer's file was named explicitly.
fn closest_consumers<'r, 'a>(
    producer: &ResolvedClient<'_>,
    consumers: &'r [ResolvedClient<'a>],
    is_named: bool,
) -> Vec<&'r ResolvedClient<'a>> {
    let closeness = |consumer: &ResolvedClient<'_>| {
        let same_release = consumer.effective.version == producer.effective.version;
        (Closeness::of(producer.configured, producer.inner.is_some(), consumer.configured), same_release)
    };
    let closest = consumers.iter().map(closeness).max().filter(|(best, _)| is_named || best.same_directory);
    consumers.iter().filter(|consumer| Some(closeness(consumer)) == closest).collect()
}
