//! Converts a simulation to the data that the web page displays.

use std::collections::BTreeSet;

use serde::Serialize;

use super::{
    diagram::actors,
    text::{conclusions, title},
};
use crate::engine::simulate::{Actor, DeliveryOutcome, Event, Fault, FaultRun, Simulation};

/// The simulated fault scenarios of one producer.
#[derive(Serialize)]
pub(crate) struct SimulatedProducer {
    title: String,
    scenarios: Vec<FaultScenario>,
}

#[derive(Serialize)]
struct FaultScenario {
    fault: Fault,
    description: &'static str,
    outcome: DeliveryOutcome,
    /// Whether different timing gives a worse outcome.
    can_be_worse: bool,
    actors: BTreeSet<Actor>,
    events: Vec<Event>,
    conclusions: Vec<(&'static str, String)>,
}

/// Groups the runs by producer.
pub(crate) fn group_by_producer(simulation: &Simulation) -> Vec<SimulatedProducer> {
    let groups = simulation.runs.chunk_by(|run, next| title(run) == title(next));
    groups
        .map(|runs| SimulatedProducer {
            title: title(&runs[0]),
            scenarios: runs.iter().map(scenario).collect(),
        })
        .collect()
}

fn scenario(run: &FaultRun) -> FaultScenario {
    FaultScenario {
        fault: run.fault,
        description: run.fault.description(),
        outcome: run.outcome,
        can_be_worse: run.worse_variations().next().is_some(),
        actors: actors(&run.events),
        events: run.events.iter().map(|event| Event { text: event.label(), ..event.clone() }).collect(),
        conclusions: conclusions(run),
    }
}
