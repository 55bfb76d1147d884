//! The dialogue's question for each input, and a hint on where to find its value.

use crate::analysis::txn_window::{driver::Driver, inputs::InputName};

pub(super) fn question(input: InputName, driver: Option<Driver>) -> String {
    let (name, meaning) = match (input, driver) {
        (InputName::CommitInterval, Some(Driver::Plain | Driver::Loop)) => {
            (input.description(), "from the first send to the start of the commit")
        }
        (InputName::CommitInterval, Some(Driver::Spring)) => {
            (input.description(), "the longest run of the listener")
        }
        (InputName::CommitInterval, Some(Driver::Flink)) => (input.description(), "the checkpoint interval"),
        (InputName::CommitInterval, _) => (input.description(), "the longest time between two commits"),
        (InputName::CommitLatency, Some(Driver::Plain | Driver::Loop | Driver::Spring)) => {
            (input.description(), "the slowest commitTransaction()")
        }
        (InputName::CommitLatency, Some(Driver::Flink)) => (input.description(), "the longest checkpoint"),
        (InputName::CommitLatency, _) => (input.description(), "the slowest commit"),
        (InputName::Restart, Some(Driver::Flink)) => {
            ("longest restart to survive", "a longer one loses records")
        }
        (InputName::Restart, _) => ("longest pause or restart", "GC, an outage or a new process"),
        (InputName::Visibility, _) => (input.description(), "the longest delay that consumers accept"),
        (InputName::Timeout, _) => return "current timeout?".into(),
        _ => return format!("{}?", input.description()),
    };
    format!("{name} ({meaning})?")
}

pub(super) const fn input_hint(input: InputName, driver: Option<Driver>) -> &'static str {
    match (input, driver) {
        (InputName::CommitInterval, Some(Driver::Flink)) => {
            "see execution.checkpointing.interval or enableCheckpointing(); in batch mode, give the longest run of the job"
        }
        (InputName::CommitInterval, Some(Driver::Streams | Driver::Connect))
        | (InputName::Timeout | InputName::MaxPollInterval, _) => {
            "see the application's configuration or start-up log"
        }
        (InputName::CommitInterval, _) => "measure from the first send() to commitTransaction()",
        (InputName::CommitLatency, Some(Driver::Flink)) => {
            "see End to End Duration under Checkpoints in Flink's web UI, or pass the JSON of /jobs/ID/checkpoints to --latencies"
        }
        (InputName::CommitLatency, Some(Driver::Streams)) => "see the metric commit-latency-max",
        (InputName::CommitLatency, Some(Driver::Connect)) => "see the metric offset-commit-max-time-ms",
        (InputName::CommitLatency, _) => {
            "measure each commitTransaction(), and pass the times to --latencies"
        }
        (InputName::Restart, Some(Driver::Flink)) => {
            "pass a JobManager log with a failover to --latencies, and allow for heartbeat.timeout (50 s by default); a guess that is too low loses records"
        }
        (InputName::Restart, _) => {
            "see the GC logs and past outages for a pause, or the time until a replacement process runs for a restart"
        }
        (InputName::Visibility, _) => {
            "take the deadline of the read_committed consumers minus their own processing, such as 600 s − 120 s; their owners know both"
        }
        (InputName::Sweep | InputName::BrokerMax, _) => "see kafka-configs.sh --describe --all for a broker",
        (InputName::Headroom, _) => "use more if the other inputs are estimates",
    }
}
