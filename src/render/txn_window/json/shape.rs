//! The types that define the JSON output of `ackward txn-window` and its schema.
#![allow(missing_docs, reason = "the field names are self-explanatory")]

use schemars::JsonSchema;
use serde::Serialize;

use crate::analysis::txn_window::{
    assessment::FlawName,
    driver::Driver,
    inputs::InputName,
    interruption::Interruption,
    latencies::Percentile,
    millis::Millis,
    window::{Bound, Verdict},
};

/// The output of `ackward txn-window --format json`. All times are whole milliseconds.
#[derive(Serialize, JsonSchema)]
#[serde(untagged)]
#[schemars(rename = "TxnWindow")]
pub(super) enum Output {
    #[cfg_attr(not(feature = "system"), allow(dead_code, reason = "only the command reads files"))]
    OfFiles(Box<AnswersOfFiles>),
    One(Box<TxnWindowJson>),
    Several(Answers),
    #[cfg_attr(not(feature = "system"), allow(dead_code, reason = "only the command lists clients"))]
    Clients(ClientsJson),
}

/// The results for clients that come from files. The top level repeats the first answer that fails, or else the first.
#[derive(Serialize, JsonSchema)]
pub(super) struct AnswersOfFiles {
    #[serde(flatten)]
    pub first: TxnWindowJson,
    pub answers: Vec<TxnWindowJson>,
}

/// The transactional clients found, listed if there are too few inputs to compute a window.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Clients")]
pub(super) struct ClientsJson {
    /// The version of this format.
    pub version: u8,
    pub clients: Vec<TxnClientJson>,
    /// Clients that were not read well enough to tell whether they are transactional, as `path:line`.
    pub undecided: Vec<String>,
    /// The answers of the clients that have all inputs.
    pub answers: Vec<TxnWindowJson>,
}

/// The configuration of one transactional client. Null means unknown.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Client")]
pub(super) struct TxnClientJson {
    pub path: String,
    pub line: Option<usize>,
    pub name: Option<String>,
    /// The client's id, as in `ackward guarantees`.
    pub id: String,
    pub profile: Option<String>,
    /// The type of application that runs the producer.
    pub preset: Driver,
    pub timeout_key: &'static str,
    pub timeout_ms: Option<Millis>,
    /// Whether the broker accepts the timeout; null if the timeout or the broker's maximum is unknown.
    pub broker_accepts: Option<bool>,
    /// The broker's maximum timeout, or Kafka's default if it is not known.
    pub broker_max_ms: Millis,
    /// The timeout minus the known parts of the commit interval and the commit latency.
    pub survives_at_most_ms: Option<Millis>,
    /// The specified restart time, or the job's restart delay.
    pub shortest_restart_ms: Option<Millis>,
    pub stall_ms: Option<Millis>,
    pub origins: OriginsJson,
    /// The inputs still needed to compute the window.
    pub missing: Vec<InputName>,
    pub advice: AdviceJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pause_limits: Option<PauseLimitsJson>,
    pub notes: Vec<NoteJson>,
    /// Whether `--check` passes; false if the files show a definite problem.
    pub passes: bool,
}

/// The client's own limits that the pause reaches. Absent if it is not known to reach any.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "PauseLimits")]
pub(super) struct PauseLimitsJson {
    /// The longest pause that reaches none of them.
    pub longest_pause_ms: Millis,
    pub limits: Vec<PauseLimitJson>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "PauseLimit")]
pub(super) struct PauseLimitJson {
    /// `producer` or `consumer`.
    pub client: &'static str,
    /// The file that has the setting, or that takes it.
    pub path: Option<String>,
    /// The key as that file has to spell it.
    pub key: String,
    /// The current value; for `retries`, the shortest time that they last.
    pub current_ms: Millis,
    /// A value that is enough; null for `retries`, and if the broker sets the session, or accepts none that is long enough.
    pub required_ms: Option<Millis>,
    /// Only for a setting that is a number of retries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retries: Option<RetriesJson>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Retries")]
pub(super) struct RetriesJson {
    pub current: i64,
    /// A number that is enough.
    pub required: i64,
}

/// The recommended action for the timeout.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Advice")]
pub(super) struct AdviceJson {
    pub action: ActionJson,
    pub timeout_ms: Option<Millis>,
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
#[schemars(rename = "Action")]
pub(super) enum ActionJson {
    /// The current timeout fits.
    Keep,
    /// Another timeout is needed.
    Set,
    /// No value is valid, or there is too little information.
    None,
}

/// The window after raising inputs to the lower bounds found in the files.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Raised")]
#[expect(clippy::struct_field_names, reason = "the names of the JSON fields")]
pub(super) struct RaisedJson {
    pub commit_interval_ms: Millis,
    pub restart_ms: Millis,
    pub floor_ms: Millis,
    pub required_ms: Millis,
}

/// The results for several pipelines, or for releases with different results.
#[derive(Serialize, JsonSchema)]
pub(super) struct Answers {
    /// The version of this format.
    pub version: u8,
    pub answers: Vec<TxnWindowJson>,
}

/// The transaction window of one pipeline.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Answer")]
pub(super) struct TxnWindowJson {
    /// The version of this format.
    pub version: u8,
    /// The name of the pipeline.
    pub pipeline: Option<String>,
    /// The heading of the text report, which tells the clients of a run apart. Its wording may change.
    pub title: Option<String>,
    /// The type of application that runs the producer.
    #[serde(rename = "preset")]
    pub driver: Option<Driver>,
    /// The client releases that the answer applies to.
    pub clients: Vec<String>,
    pub inputs: InputsJson,
    /// The sum of the commit interval, commit latency and restart time.
    pub floor_ms: Millis,
    /// The visibility limit minus the sweep interval, or the broker's maximum if that is lower.
    pub ceiling_ms: Millis,
    pub ceiling_from: Bound,
    /// The floor times the headroom.
    pub required_ms: Millis,
    pub recommended_ms: Option<Millis>,
    pub advice: AdviceJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pause_limits: Option<PauseLimitsJson>,
    /// The values used for `advice` and `passes`, if an input is below a lower bound found in the files.
    pub raised: Option<RaisedJson>,
    /// The name of the timeout setting in this application.
    pub timeout_key: &'static str,
    /// The worst consumer stall for the checked timeout, or else for the recommended one.
    pub stall_ms: Option<Millis>,
    pub typical_stall_ms: Option<Millis>,
    /// The visibility limit minus the worst stall.
    pub spare_ms: Option<Millis>,
    pub critical_commit_interval_ms: Option<Millis>,
    pub largest_headroom: Option<f64>,
    pub shares: SharesJson,
    pub verdict: Verdict,
    pub exceeds: ExcessJson,
    /// The default timeout.
    pub default_timeout_ms: Millis,
    pub solves: InputLimitsJson,
    /// Changes that would make the timeout fit, cheapest first.
    #[serde(rename = "mends")]
    pub remedies: Vec<RemedyJson>,
    pub judged: Option<AssessmentJson>,
    /// Constraints in addition to the window.
    pub demands: Vec<ConstraintJson>,
    /// The max.poll.interval.ms to set if the work between two polls exceeds the current value.
    pub recommended_max_poll_interval_ms: Option<Millis>,
    pub latencies: Option<LatenciesJson>,
    /// One table for each `--vary`.
    pub variations: Vec<VariationJson>,
    pub origins: OriginsJson,
    /// Missing inputs that would make the answer more complete.
    pub missing: Vec<InputName>,
    /// An explanation of which interruptions a transaction can outlast.
    pub restart_buys: &'static str,
    pub notes: Vec<NoteJson>,
    /// Whether `--check` passes.
    pub passes: bool,
}

/// The inputs of the calculation.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Inputs")]
pub(super) struct InputsJson {
    pub commit_interval_ms: Millis,
    pub commit_latency_ms: Millis,
    /// The longest pause or restart.
    pub restart_ms: Millis,
    /// Which of the two that is.
    pub interruption: Interruption,
    pub visibility_ms: Option<Millis>,
    pub sweep_ms: Millis,
    pub broker_max_ms: Millis,
    pub headroom: f64,
    pub timeout_ms: Option<Millis>,
}

/// Each input's share of the floor.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Shares")]
pub(super) struct SharesJson {
    pub commit_interval: f64,
    pub commit_latency: f64,
    pub restart: f64,
}

/// The amount by which a timeout exceeds each bound; null if it does not.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "ExcessMs")]
pub(super) struct ExcessJson {
    pub visibility_ms: Option<Millis>,
    pub broker_max_ms: Option<Millis>,
}

/// The limit of each input at which the timeout still fits, with the other inputs fixed.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Solves")]
pub(super) struct InputLimitsJson {
    pub largest_commit_interval_ms: Option<Millis>,
    pub largest_commit_latency_ms: Option<Millis>,
    pub largest_restart_ms: Option<Millis>,
    pub smallest_visibility_ms: Option<Millis>,
    pub largest_sweep_ms: Option<Millis>,
    pub smallest_broker_max_ms: Option<Millis>,
    pub largest_headroom: Option<f64>,
}

/// One change that alone makes the requested headroom fit.
#[derive(Serialize, JsonSchema)]
#[serde(tag = "change", rename_all = "kebab-case")]
#[schemars(rename = "Mend")]
pub(super) enum RemedyJson {
    CommitInterval { to_ms: Millis, message: String },
    Restart { to_ms: Millis, message: String },
    Visibility { to_ms: Millis, message: String },
    BrokerMax { to_ms: Millis, message: String },
    VisibilityAndBrokerMax { visibility_ms: Millis, broker_max_ms: Millis, message: String },
    Headroom { to: f64, message: String },
}

/// The result of checking a timeout.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Judged")]
pub(super) struct AssessmentJson {
    pub timeout_ms: Millis,
    /// Whether the timeout is inside the window.
    pub legal: bool,
    pub enough_headroom: bool,
    /// The timeout divided by the floor.
    pub headroom: Option<f64>,
    /// Why the timeout is outside the window.
    pub because: Vec<TimeoutProblemJson>,
    pub exceeds: ExcessJson,
    pub below_floor_ms: Option<Millis>,
    /// The longest pause that the timeout allows.
    pub survives_ms: Option<Millis>,
    /// How far the slowest transaction exceeds the timeout.
    pub overrun_ms: Option<Millis>,
    /// The fraction of late transactions that the broker aborts.
    pub aborted_share: Option<f64>,
}

/// One reason why a timeout is outside the window.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Flaw")]
pub(super) struct TimeoutProblemJson {
    pub flaw: FlawName,
    pub message: String,
}

/// A constraint in addition to the window.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Demand")]
pub(super) struct ConstraintJson {
    pub holds: bool,
    pub message: String,
}

/// The sample that the commit latency comes from.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Latencies")]
pub(super) struct LatenciesJson {
    pub path: String,
    pub samples: usize,
    pub p50_ms: Millis,
    pub p99_ms: Millis,
    pub p99_9_ms: Millis,
    pub max_ms: Millis,
    /// The percentile used.
    pub used: Percentile,
    /// Why the percentile is unreliable.
    pub warning: Option<String>,
}

/// The results of varying one input, with the others fixed.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Variation")]
pub(super) struct VariationJson {
    pub input: InputName,
    pub rows: Vec<RowJson>,
    /// The exact values at which the verdict changes.
    pub crossings: Vec<CrossingJson>,
}

/// A value of the varied input: a duration in `at_ms`, or a factor in `at`.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "At")]
pub(super) struct VariedValueJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_ms: Option<Millis>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<f64>,
}

/// The window for one value of the varied input.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Row")]
pub(super) struct RowJson {
    #[serde(flatten)]
    pub at: VariedValueJson,
    pub required_ms: Millis,
    pub stall_ms: Millis,
    pub spare_ms: Option<Millis>,
    pub exceeds: ExcessJson,
    pub verdict: Verdict,
}

/// A threshold: the last input value before the verdict gets worse.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Crossing")]
pub(super) struct CrossingJson {
    #[serde(flatten)]
    pub at: VariedValueJson,
    pub verdict: Verdict,
    pub holds: CrossingSideJson,
    pub message: String,
}

/// Whether the verdict applies below or above a threshold.
#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "Holds")]
pub(super) enum CrossingSideJson {
    UpTo,
    From,
}

/// The origin of each input; omitted if the input has no value.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Origins")]
pub(super) struct OriginsJson {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit_interval: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit_latency: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restart: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub visibility: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sweep: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub broker_max: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub headroom: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_poll_interval: Option<String>,
}

/// A finding in a file, or a warning about the inputs.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Note")]
pub(super) struct NoteJson {
    /// `error`: it will not work; `warning`: the answer is unreliable or a setting is ignored; `info`.
    pub severity: &'static str,
    /// The rule id, if a rule reports it.
    pub rule: Option<&'static str>,
    pub message: String,
    pub help: Option<String>,
    pub path: Option<String>,
    pub line: Option<usize>,
}
