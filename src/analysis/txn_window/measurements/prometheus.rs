//! Reads latencies from the JSON result of a Prometheus query.

use serde_json::Value;

use crate::analysis::txn_window::latencies::{LatencyError, Series, Unit, parse_latency, unit_of_heading};

/// Reads every series in the result of a range query or an instant query.
pub(super) fn read(json: &Value, unit: Option<Unit>) -> Result<Vec<Series>, LatencyError> {
    let failed = || LatencyError::new("is the result of a Prometheus query that failed");
    if json["status"] != "success" {
        return Err(failed());
    }
    let result = json["data"]["result"].as_array().ok_or_else(failed)?;
    result.iter().map(|series| read_series(series, unit)).collect()
}

fn read_series(series: &Value, unit: Option<Unit>) -> Result<Series, LatencyError> {
    let name = series["metric"]["__name__"].as_str().unwrap_or_default();
    let flink_unit = name.ends_with("lastCheckpointDuration").then_some(Unit::Millis);
    let unit = unit.or(flink_unit).or_else(|| unit_of_heading(name.trim_end_matches("_max")));
    let points = series["values"].as_array().map_or(std::slice::from_ref(&series["value"]), Vec::as_slice);
    let mut values = Vec::new();
    for point in points {
        let number = point[1].as_str().and_then(|text| text.parse::<f64>().ok());
        let number = number.ok_or_else(|| LatencyError::new("has a sample that is not [time, \"value\"]"))?;
        // A quantile is NaN while there is no traffic.
        if !number.is_nan() {
            values.push(
                parse_latency(&format!("{number:.9}"), unit.unwrap_or_default())
                    .map_err(LatencyError::new)?,
            );
        }
    }
    Ok(Series { name: name.to_owned(), values, lacks_unit: unit.is_none() })
}
