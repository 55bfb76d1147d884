//! Reads the file given with `--latencies`: a column of numbers, a Prometheus query result, or Flink's checkpoint
//! statistics or JobManager log.

mod flink;
mod prometheus;
mod values;

use serde_json::Value;

pub(crate) use self::values::Measurements;
use super::latencies::{LatencyError, Series, Unit};

impl Measurements {
    /// Parses a measurements file, detecting its format from the content.
    pub(crate) fn read(text: &str, column: Option<&str>, unit: Option<Unit>) -> Result<Self, LatencyError> {
        let text = text.trim_start_matches('\u{feff}');
        if flink::is_log(text) {
            return flink::read_log(text);
        }
        if !text.trim_start().starts_with('{') {
            return Self::from_series(vec![Series::read(text, column, unit)?]);
        }

        let json: Value = serde_json::from_str(text).map_err(|error| LatencyError {
            line: u64::try_from(error.line()).ok(),
            problem: "is not valid JSON".into(),
        })?;
        if json["history"].is_array() {
            flink::read_statistics(&json)
        } else if json["status"].is_string() {
            Self::from_series(prometheus::read(&json, unit)?)
        } else {
            Err(LatencyError::new(
                "is neither Flink's checkpoint statistics nor the result of a Prometheus query",
            ))
        }
    }
}

#[cfg(test)]
mod tests;
