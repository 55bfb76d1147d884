//! Hints for the interactive prompt on where to find each input.

use crate::txn_window::{driver::Driver, inputs::InputName};

pub(super) const fn input_hint(input: InputName, driver: Option<Driver>) -> &'static str {
    match (input, driver) {
        (InputName::CommitInterval, Some(Driver::Flink)) => {
            "see execution.checkpointing.interval or enableCheckpointing(); in batch mode, give the longest run of the job"
        }
        (InputName::CommitInterval, Some(Driver::Streams | Driver::Connect))
        | (InputName::Timeout | InputName::MaxPollInterval, _) => {
            "see the application's configuration or start-up log"
        }
        (InputName::CommitInterval, _) => "measure from beginTransaction() to commitTransaction()",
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
        (InputName::Restart, None) => {
            "see the GC logs and past network outages; a restart counts only for Flink, because it aborts any other transaction"
        }
        (InputName::Restart, Some(_)) => {
            "see the GC logs and past network outages; only a pause of the same process counts, because a restart aborts the transaction anyway"
        }
        (InputName::Visibility, _) => "ask the owners of the read_committed consumers",
        (InputName::Sweep | InputName::BrokerMax, _) => "see kafka-configs.sh --describe --all for a broker",
        (InputName::Headroom, _) => "use more if the other inputs are estimates",
    }
}
