//! One fault applied to one client on one release.

use schemars::JsonSchema;
use serde::Serialize;

use super::{
    behavior::{Behavior, Parameter},
    cause::DecidingSetting,
    event::Event,
    fault::Fault,
    outcome::{DeliveryOutcome, Trace},
    partition::LogEntry,
    scenario::TimedScenario,
    setup::{Obstacle, Setup},
};
use crate::{
    analysis::txn_window::millis::Millis,
    base::{text::join_and, version::Family},
    kafka::key,
    model::effective::Acknowledged,
};

/// The result of one fault for one producer on one release.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "Run")]
pub(crate) struct FaultRun {
    pub path: String,
    /// The producer's name, if the file configures several clients.
    pub name: Option<String>,
    /// The producer's id, as in `ackward guarantees`.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub id: String,
    /// The producer's service and name, for headings.
    #[serde(skip)]
    pub title: Option<String>,
    /// The client release.
    pub client: String,
    pub fault: Fault,
    /// The consumer that feeds the producer (consumer-crash only).
    pub consumer: Option<String>,
    /// How often a read_committed consumer sees record A. Null if the client fails to start or a deciding
    /// value is unknown.
    pub copies: Option<usize>,
    pub outcome: DeliveryOutcome,
    pub summary: String,
    /// Whether the first producer returns an error to the application.
    pub error_reported: Option<bool>,
    /// The records that a read_committed consumer sees, in order.
    pub visible: Vec<char>,
    /// The longest time that read_committed consumers are blocked. Null if they are never or indefinitely
    /// blocked.
    pub stall_ms: Option<i64>,
    pub decided_by: Vec<DecidingSetting>,
    pub variations: Vec<TimingVariation>,
    pub assumptions: Vec<String>,
    pub events: Vec<Event>,
    pub log: Vec<LogEntry>,
}

/// The result of injecting a run's fault at a different moment.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[schemars(rename = "Variation")]
pub(crate) struct TimingVariation {
    pub name: &'static str,
    pub condition: &'static str,
    pub copies: Option<usize>,
    pub summary: String,
}

impl FaultRun {
    /// Returns the timing variations with a different result, excluding those that deliver the record exactly
    /// once. Omitting these from a report would make "delivered once" overstate the guarantee.
    pub(crate) fn worse_variations(&self) -> impl Iterator<Item = &TimingVariation> {
        self.variations.iter().filter(|other| other.copies != self.copies && other.copies != Some(1))
    }

    pub(super) fn new(setup: &Setup<'_, '_>, fault: Fault) -> Self {
        let identity = setup.producer.configured.identity();
        let mut run = Self {
            path: setup.producer.path().to_owned(),
            name: setup.producer.name(),
            id: identity.id(
                Some(setup.producer.effective.role),
                setup.producer.inner.map(|inner| inner.qualified_name()),
            ),
            title: identity.qualify(setup.producer.name()),
            client: setup.producer.effective.version.to_string(),
            fault,
            consumer: setup.consumer.map(|consumer| match consumer.name() {
                Some(name) => format!("{}, {name}", consumer.path()),
                None => consumer.path().to_owned(),
            }),
            copies: None,
            outcome: DeliveryOutcome::Unknown,
            summary: String::new(),
            error_reported: None,
            visible: Vec::new(),
            stall_ms: None,
            decided_by: Vec::new(),
            variations: Vec::new(),
            assumptions: Vec::new(),
            events: Vec::new(),
            log: Vec::new(),
        };

        if let Err(Obstacle { outcome, summary, causes }) = run.simulate(setup) {
            run.outcome = outcome;
            run.summary = summary;
            run.decided_by = causes;
        }
        run
    }

    fn simulate(&mut self, setup: &Setup<'_, '_>) -> Result<(), Obstacle> {
        setup.check_start()?;
        if let Some(summary) = unmodelled_reason(setup, self.fault) {
            return Err(Obstacle::unknown(summary, setup.causes(&[Parameter::Transactional])));
        }
        if self.fault == Fault::ConsumerCrash && setup.consumer.is_none() {
            return Err(Obstacle::unknown("needs a consumer: pass its file too", Vec::new()));
        }

        let (behavior, trace) =
            simulate_all_candidates(setup, |behavior| TimedScenario::of(self.fault, behavior).0)?;
        self.summary = trace.summary();
        if trace.stalled {
            self.record_consumer_stall(setup)?;
        }

        self.copies = Some(trace.visible_copies());
        self.outcome = trace.outcome();
        self.error_reported = Some(trace.failed);
        self.visible = trace.cluster.partition.read_committed();
        self.decided_by = setup.causes(&trace.decided_by);
        self.variations = timing_variations(setup, self.fault, behavior);
        self.assumptions = assumptions(setup, self.fault, behavior);
        self.events = trace.cluster.events;
        self.log = trace.cluster.partition.log;
        Ok(())
    }

    fn record_consumer_stall(&mut self, setup: &Setup<'_, '_>) -> Result<(), Obstacle> {
        let timeout =
            setup.timeout_ms().ok_or_else(|| unknown_value_obstacle(setup, &[Parameter::Timeout]))?;
        let longest = timeout.saturating_add(setup.sweep_interval_ms()?);
        self.stall_ms = Some(longest);
        self.summary = format!(
            "{}; consumers are blocked for {} to {}",
            self.summary,
            Millis::new(timeout),
            Millis::new(longest)
        );
        Ok(())
    }
}

/// Returns the reason why the model cannot predict a fault for this client, or `None` if it can.
fn unmodelled_reason(setup: &Setup<'_, '_>, fault: Fault) -> Option<&'static str> {
    let guarantees = setup.producer.effective.guarantees;
    let is_unmodelled = |guarantee: Option<bool>| setup.family().is_go() && guarantee.is_none();

    match fault {
        Fault::Reorder if is_unmodelled(guarantees.ordered) => {
            Some("depends on how the library orders its retries, which is not modelled for these settings")
        }
        Fault::LostAck | Fault::LeaderFailover if is_unmodelled(guarantees.duplicates_on_retry) => {
            Some("depends on how often the library retries, which is not modelled for these settings")
        }
        Fault::Restart | Fault::PartialWrite | Fault::Zombie | Fault::ConsumerCrash
            if setup.producer.is_random(key::TRANSACTIONAL_ID) =>
        {
            Some(
                "depends on timing: the transactional id is random, so a replacement cannot fence the old producer",
            )
        }
        Fault::Reorder
            if setup.family() == Family::Librdkafka
                && setup.unknown_parameters().contains(&Parameter::Transactional) =>
        {
            Some("depends on whether transactional.id is set at run time")
        }
        Fault::Reorder if setup.family() == Family::Librdkafka && setup.behavior().transactional => Some(
            "depends on the application: librdkafka can fail the transaction on a sequence gap, and it must then be aborted and repeated",
        ),
        _ => None,
    }
}

/// Runs a scenario for every possible value of the unknown parameters, and returns the first trace. Fails if
/// the outcomes differ.
fn simulate_all_candidates(
    setup: &Setup<'_, '_>,
    scenario: impl Fn(Behavior) -> TimedScenario,
) -> Result<(Behavior, Trace), Obstacle> {
    let unknown = setup.unknown_parameters();
    let mut traces: Vec<_> = setup
        .behavior()
        .candidates(&unknown)
        .into_iter()
        .map(|behavior| (behavior, scenario(behavior).play(behavior)))
        .collect();
    let result = |(_, trace): &(Behavior, Trace)| (trace.outcome(), trace.failed);
    if traces.first().is_some_and(|first| traces.iter().all(|other| result(other) == result(first))) {
        return Ok(traces.swap_remove(0));
    }
    let mut deciding = unknown.clone();
    deciding.retain(|parameter| traces.iter().any(|(_, trace)| trace.decided_by.contains(parameter)));
    Err(unknown_value_obstacle(setup, if deciding.is_empty() { &unknown } else { &deciding }))
}

fn unknown_value_obstacle(setup: &Setup<'_, '_>, parameters: &[Parameter]) -> Obstacle {
    let causes = setup.causes(parameters);
    Obstacle::unknown(format!("depends on the run-time value of {}", format_key_list(&causes)), causes)
}

fn format_key_list(causes: &[DecidingSetting]) -> String {
    join_and(&causes.iter().map(|cause| &cause.key).collect::<Vec<_>>())
}

fn timing_variations(setup: &Setup<'_, '_>, fault: Fault, behavior: Behavior) -> Vec<TimingVariation> {
    // Only the Java producer is known to send further batches before its first is acknowledged.
    let applies =
        |scenario: &&TimedScenario| **scenario != TimedScenario::FirstBatch || setup.family() == Family::Java;
    let variation = |scenario: &TimedScenario| {
        let (copies, summary) = match simulate_all_candidates(setup, |_| *scenario) {
            Ok((_, trace)) => (Some(trace.visible_copies()), trace.summary()),
            Err(obstacle) => (None, obstacle.summary),
        };
        TimingVariation {
            name: scenario.into(),
            condition: scenario.condition(behavior.transactional),
            copies,
            summary,
        }
    };
    TimedScenario::of(fault, behavior).1.iter().filter(applies).map(variation).collect()
}

fn assumptions(setup: &Setup<'_, '_>, fault: Fault, behavior: Behavior) -> Vec<String> {
    let scenario = match (fault, behavior.transactional) {
        (Fault::Reorder, _) if behavior.acks == Acknowledged::Nobody => {
            Some("the broker reads B and C before it closes the connection")
        }
        (Fault::Reorder, _) if setup.family() == Family::Librdkafka => {
            Some("librdkafka has already queued one request beyond its in-flight limit")
        }
        (Fault::LostAck | Fault::Reorder | Fault::LeaderFailover, _) if behavior.retries > 0 => {
            Some("the brokers recover before the producer runs out of retries or time")
        }
        (Fault::Restart | Fault::PartialWrite | Fault::Zombie, true) => {
            Some("both instances use the same transactional id")
        }
        (Fault::ConsumerCrash, true) => Some(
            "the group has a committed offset; the loop polls twice in one transaction and sends its offsets to it",
        ),
        (Fault::ConsumerCrash, false) => {
            Some("the group has a committed offset; any manual commit follows the write")
        }
        _ => None,
    };

    let unknown = setup.causes(&setup.unknown_parameters());
    let example = (!unknown.is_empty()).then(|| {
        format!("example values for {}; every valid value gives this outcome", format_key_list(&unknown))
    });
    scenario.map(str::to_owned).into_iter().chain(example).collect()
}
