//! The solver inputs that a measurements file can supply.

use crate::analysis::txn_window::{
    driver::Driver,
    inputs::InputName,
    latencies::{Latencies, LatencyError, Series},
    millis::{Millis, ParsedDuration, SERIES_WITHOUT_UNIT},
    note::Note,
};

/// Measured commit latencies, plus the commit interval and restart time if the file records them.
pub(crate) struct Measurements {
    pub(crate) latencies: Latencies,
    /// The longest time from one successful commit to the next, without a restart between them.
    pub(crate) longest_interval: Option<Millis>,
    pub(crate) longest_restart: Option<Millis>,
    /// The application type implied by the file's format.
    pub(crate) driver: Option<Driver>,
    pub(crate) warnings: Vec<Note>,
}

impl Measurements {
    pub(super) fn from_series(series: Vec<Series>) -> Result<Self, LatencyError> {
        series.iter().try_for_each(Series::reject_running_total)?;

        let mut warnings = Vec::new();
        let without_unit = series.iter().filter(|series| series.lacks_unit).flat_map(|series| &series.values);
        if let Some(&millis) = without_unit.max() {
            // The largest value decides, because it may show that none is in seconds.
            if InputName::CommitLatency.require_unit(ParsedDuration { millis, bare: true }).is_err() {
                return Err(LatencyError::new(
                    "has values without a unit, which may be seconds; give --latency-unit, or save `latency-unit`",
                ));
            }
            warnings.push(Note { is_unit_warning: true, ..Note::warning(SERIES_WITHOUT_UNIT) });
        }
        if series.iter().any(Series::is_increasing) {
            warnings.push(Note::warning("the values only rise; make sure that they are not a running total"));
        }

        Ok(Self {
            latencies: Latencies::of(series.into_iter().flat_map(|series| series.values).collect())?,
            longest_interval: None,
            longest_restart: None,
            driver: None,
            warnings,
        })
    }
}
