//! The options of a Flink job that decide how long a sink's transaction stays open.

use super::connector::RestartDefaults;
use crate::{
    base::source::FileSpan,
    input::{
        client::{JobLimits, Period},
        document::Entry,
    },
};

/// A Flink option that controls checkpoints or restarts.
#[derive(Clone, Copy, PartialEq, Eq, strum::VariantArray, strum::EnumCount)]
pub(crate) enum JobOption {
    Interval,
    MinPause,
    BacklogInterval,
    CheckpointTimeout,
    TolerableFailures,
    RestartStrategy,
    FixedDelay,
    FailureRateDelay,
    InitialBackoff,
    MaxBackoff,
    Mode,
    RuntimeMode,
    /// The `flinkVersion` of a `FlinkDeployment`.
    FlinkVersion,
}

impl JobOption {
    pub(crate) const COUNT: usize = <Self as strum::EnumCount>::COUNT;
    pub(crate) const ALL: &[Self] = <Self as strum::VariantArray>::VARIANTS;

    /// Looks up an option by its key or by the name of its constant in Flink.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Some(match name {
            "execution.checkpointing.interval" | "CHECKPOINTING_INTERVAL" => Self::Interval,
            "execution.checkpointing.min-pause" | "MIN_PAUSE_BETWEEN_CHECKPOINTS" => Self::MinPause,
            "execution.checkpointing.interval-during-backlog" | "CHECKPOINTING_INTERVAL_DURING_BACKLOG" => {
                Self::BacklogInterval
            }
            "execution.checkpointing.timeout" | "CHECKPOINTING_TIMEOUT" => Self::CheckpointTimeout,
            "execution.checkpointing.tolerable-failed-checkpoints" | "TOLERABLE_FAILURE_NUMBER" => {
                Self::TolerableFailures
            }
            "restart-strategy.type" | "restart-strategy" | "RESTART_STRATEGY" => Self::RestartStrategy,
            "restart-strategy.fixed-delay.delay" | "RESTART_STRATEGY_FIXED_DELAY_DELAY" => Self::FixedDelay,
            "restart-strategy.failure-rate.delay" | "RESTART_STRATEGY_FAILURE_RATE_DELAY" => {
                Self::FailureRateDelay
            }
            "restart-strategy.exponential-delay.initial-backoff"
            | "RESTART_STRATEGY_EXPONENTIAL_DELAY_INITIAL_BACKOFF" => Self::InitialBackoff,
            "restart-strategy.exponential-delay.max-backoff"
            | "RESTART_STRATEGY_EXPONENTIAL_DELAY_MAX_BACKOFF" => Self::MaxBackoff,
            "execution.checkpointing.mode" | "CHECKPOINTING_MODE" | "CHECKPOINTING_CONSISTENCY_MODE" => {
                Self::Mode
            }
            "execution.runtime-mode" | "RUNTIME_MODE" => Self::RuntimeMode,
            _ => return None,
        })
    }
}

/// The value of a job option, with the location that sets it.
#[derive(Clone)]
pub(crate) struct OptionValue {
    /// The key or method that sets the option.
    pub(crate) name: String,
    pub(crate) at: FileSpan,
    /// The value, or `None` if it is unknown.
    pub(crate) text: Option<String>,
}

impl From<Entry<'_>> for OptionValue {
    fn from(entry: Entry<'_>) -> Self {
        Self { name: entry.key.into(), at: entry.into(), text: Some(entry.marked_value().into()) }
    }
}

/// The job options from one configuration source, indexed by [`JobOption`].
#[derive(Clone, Default)]
pub(crate) struct JobOptions(pub(crate) [Option<OptionValue>; JobOption::COUNT]);

impl JobOptions {
    /// Collects the options from entries whose keys start with `prefix`. The last entry for an option wins.
    pub(super) fn from_entries<'a>(entries: impl Iterator<Item = Entry<'a>>, prefix: &str) -> Self {
        let mut options = Self::default();
        for entry in entries {
            let Some(name) = entry.key.strip_prefix(prefix) else { continue };
            if let Some(option) = JobOption::from_name(name) {
                options.0[option as usize] = Some(OptionValue { name: name.into(), ..entry.into() });
            }
        }
        options
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.iter().all(Option::is_none)
    }

    /// Fills in unset options from a source of lower precedence.
    pub(crate) fn with_fallback(mut self, lower: &Self) -> Self {
        for (slot, lower) in self.0.iter_mut().zip(&lower.0).filter(|(slot, _)| slot.is_none()) {
            slot.clone_from(lower);
        }
        self
    }

    /// Computes the job's checkpoint and restart timings. `defaults` are the restart defaults that the build
    /// files imply.
    pub(crate) fn limits(&self, defaults: Option<RestartDefaults>) -> JobLimits {
        let strategy = self.0[JobOption::RestartStrategy as usize].as_ref();
        let name =
            strategy.map(|value| value.text.as_deref().unwrap_or("?").trim().replace('-', "").to_lowercase());
        // Flink reads only the delay of the selected strategy.
        let (first, longest) = match name.as_deref() {
            Some("fixeddelay") => (self.period(JobOption::FixedDelay), None),
            Some("failurerate") => (self.period(JobOption::FailureRateDelay), None),
            Some("exponentialdelay") => {
                (self.period(JobOption::InitialBackoff), self.period(JobOption::MaxBackoff))
            }
            None | Some("none" | "off" | "disable") => (None, None),
            Some(_) => (
                self.period(JobOption::RestartStrategy).map(|period| Period { millis: None, ..period }),
                None,
            ),
        };

        let deployed = self.text(JobOption::FlinkVersion).and_then(RestartDefaults::from_flink_version);
        let backoff = |assumed| match (name.as_deref(), deployed.or(defaults).unwrap_or(assumed)) {
            (Some("exponentialdelay"), RestartDefaults::Before1_19) => 300_000,
            (Some("exponentialdelay") | None, RestartDefaults::Since1_19) => 60_000,
            _ => 0,
        };
        // The default maximum applies only if the job sets none.
        let [old, new] = if longest.is_some() {
            [0, 0]
        } else {
            [RestartDefaults::Before1_19, RestartDefaults::Since1_19].map(backoff)
        };

        let is_at_least_once =
            self.text(JobOption::Mode).is_some_and(|mode| mode.eq_ignore_ascii_case("AT_LEAST_ONCE"));
        let at_least_once = match &self.0[JobOption::Mode as usize] {
            Some(mode) if is_at_least_once => Some(mode.at.clone()),
            _ => None,
        };
        let is_batch = match self.text(JobOption::RuntimeMode).map(str::to_lowercase).as_deref() {
            Some("batch") => Some(true),
            Some("streaming") => Some(false),
            _ => self.0[JobOption::RuntimeMode as usize].is_none().then_some(false),
        };

        JobLimits {
            default_backoff: [old.min(new), old.max(new)],
            min_pause: self.period(JobOption::MinPause),
            backlog_interval: self.period(JobOption::BacklogInterval),
            at_least_once,
            is_batch,
            commit_interval: self.commit_interval(),
            restart_delay: first,
            longest_restart_delay: longest,
            checkpoint_timeout: self.period(JobOption::CheckpointTimeout),
            tolerable_failures: self.period(JobOption::TolerableFailures),
        }
    }

    fn text(&self, option: JobOption) -> Option<&str> {
        self.0[option as usize].as_ref()?.text.as_deref().map(str::trim)
    }

    fn period(&self, option: JobOption) -> Option<Period> {
        let OptionValue { name, at, text } = self.0[option as usize].clone()?;
        Some(Period { name, at, millis: text.as_deref().and_then(parse_duration) })
    }

    /// Returns the longest of the checkpoint intervals and the minimum pause; an unknown one counts as
    /// longest. Returns `None` if no interval is set, because the cluster may still supply one.
    fn commit_interval(&self) -> Option<Period> {
        self.period(JobOption::Interval).filter(|interval| interval.millis != Some(0))?;
        let options = [JobOption::BacklogInterval, JobOption::MinPause, JobOption::Interval];
        let periods = options.into_iter().filter_map(|option| self.period(option));
        periods.max_by_key(|period| period.millis.unwrap_or(i64::MAX))
    }
}

/// Parses a duration as Flink's `TimeUtils` does: an integer and one unit.
fn parse_duration(text: &str) -> Option<i64> {
    let text = text.trim();
    let (number, unit) = text.split_at(text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()));
    let millis = match unit.trim().to_ascii_lowercase().as_str() {
        "" | "ms" | "milli" | "millis" | "millisecond" | "milliseconds" => 1,
        "s" | "sec" | "secs" | "second" | "seconds" => 1_000,
        "m" | "min" | "minute" | "minutes" => 60_000,
        "h" | "hour" | "hours" => 3_600_000,
        "d" | "day" | "days" => 86_400_000,
        _ => return None,
    };
    number.parse::<i64>().ok()?.checked_mul(millis)
}
