//! Describes a producer whose transactions are committed by a stream processor.

use crate::base::source::FileSpan;

/// A sink that commits one Kafka transaction per checkpoint.
pub(crate) struct ExactlyOnceSink {
    /// The option or call that selects exactly-once.
    pub(crate) guarantee: FileSpan,
    pub(crate) prefix: TransactionalIdPrefix,
    /// The name of the option or method that sets the transactional id prefix.
    pub(crate) prefix_name: &'static str,
    pub(crate) limits: JobLimits,
    /// Whether the job may run without checkpoints although `limits` has an interval.
    pub(crate) may_skip_checkpoints: bool,
    /// The job that the sink belongs to. Sinks of one job run concurrently. `None` if the sink may not run at
    /// all.
    pub(crate) job: Option<String>,
    /// Whether `job` is a script or a main function, rather than a function that other jobs may call.
    pub(crate) is_whole_job: bool,
    /// The topic that the sink writes to, if known.
    pub(crate) topic: Option<String>,
}

/// A job's checkpoint and restart options, which constrain its transactions.
pub(crate) struct JobLimits {
    /// Whether the job runs in batch mode, which takes no checkpoints. `None` if that is decided at run time.
    pub(crate) is_batch: Option<bool>,
    pub(crate) commit_interval: Option<Period>,
    /// The delay before the first restart. Its value is unknown if the restart strategy is unknown.
    pub(crate) restart_delay: Option<Period>,
    /// The maximum delay before later restarts, if the delay grows and the job limits it.
    pub(crate) longest_restart_delay: Option<Period>,
    /// The lowest and the highest default for the maximum restart delay among the releases that the job may
    /// run on. 0 if none applies.
    pub(crate) default_backoff: [i64; 2],
    pub(crate) min_pause: Option<Period>,
    pub(crate) backlog_interval: Option<Period>,
    /// The option or call that selects at-least-once checkpoints.
    pub(crate) at_least_once: Option<FileSpan>,
    pub(crate) checkpoint_timeout: Option<Period>,
    /// The number of tolerated checkpoint failures. This is a count, not a duration.
    pub(crate) tolerable_failures: Option<Period>,
}

impl JobLimits {
    /// Returns the time between checkpoints, unless batch mode disables them.
    pub(crate) fn active_interval(&self) -> Option<&Period> {
        if self.is_batch == Some(true) { None } else { self.commit_interval.as_ref() }
    }

    pub(crate) fn periods(&self) -> impl Iterator<Item = &Period> {
        [
            &self.commit_interval,
            &self.restart_delay,
            &self.longest_restart_delay,
            &self.min_pause,
            &self.backlog_interval,
            &self.checkpoint_timeout,
            &self.tolerable_failures,
        ]
        .into_iter()
        .flatten()
    }
}

/// The prefix of a sink's transactional ids.
pub(crate) enum TransactionalIdPrefix {
    Known(String, FileSpan),
    Unknown,
    /// The prefix is required but not set. Holds the exception that Flink throws.
    Missing(&'static str),
}

/// The value of a duration option of a job.
#[derive(Clone)]
pub(crate) struct Period {
    /// The name of the option or method that sets the duration.
    pub(crate) name: String,
    pub(crate) at: FileSpan,
    /// The duration in milliseconds, or `None` if it is unknown or invalid.
    pub(crate) millis: Option<i64>,
}
