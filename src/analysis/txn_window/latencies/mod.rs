//! Reads measured commit latencies from a list or a CSV column, computes percentiles, and warns if the sample
//! is too small.

mod totals;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{decimal::Decimal, millis::Millis};

/// The latency percentile to use.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    Default,
    Serialize,
    Deserialize,
    JsonSchema,
    strum::IntoStaticStr,
    strum::EnumMessage,
    strum::VariantArray,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Percentile {
    /// The median
    #[strum(message = "the median")]
    P50,
    /// The 99th percentile
    #[strum(message = "the 99th percentile")]
    P99,
    /// The 99.9th percentile
    #[default]
    #[serde(rename = "p99.9")]
    #[strum(serialize = "p99.9", message = "the 99.9th percentile")]
    P999,
    /// The maximum
    #[strum(message = "the maximum")]
    Max,
}

impl Percentile {
    /// Returns the percentile's name, such as `p99.9`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns the percentile in thousandths, such as 999 for p99.9.
    const fn thousandths(self) -> usize {
        match self {
            Self::P50 => 500,
            Self::P99 => 990,
            Self::P999 => 999,
            Self::Max => 1_000,
        }
    }

    /// Returns the sample size at which the largest value reaches the true percentile with 95 % confidence: 3
    /// ÷ (1 − p), from 1 − p^n ≥ 0.95. Returns `None` for the maximum, which is not an estimate.
    #[must_use]
    pub const fn min_samples(self) -> Option<usize> {
        match self {
            Self::Max => None,
            percentile => Some(3_000 / (1_000 - percentile.thousandths())),
        }
    }
}

/// The unit for numbers without one.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    Default,
    Deserialize,
    JsonSchema,
    strum::EnumString,
    strum::IntoStaticStr,
    strum::EnumMessage,
    strum::VariantArray,
)]
pub enum Unit {
    /// Nanoseconds, the unit of Kafka's transaction timers
    #[serde(rename = "ns")]
    #[strum(to_string = "ns", message = "nanoseconds")]
    Nanos,
    /// Microseconds
    #[serde(rename = "us")]
    #[strum(to_string = "us", serialize = "µs", serialize = "μs", message = "microseconds")]
    Micros,
    /// Milliseconds
    #[default]
    #[serde(rename = "ms")]
    #[strum(to_string = "ms", message = "milliseconds")]
    Millis,
    /// Seconds
    #[serde(rename = "s")]
    #[strum(to_string = "s", message = "seconds")]
    Seconds,
}

impl Unit {
    const fn in_nanos(self) -> i64 {
        match self {
            Self::Nanos => 1,
            Self::Micros => 1_000,
            Self::Millis => 1_000_000,
            Self::Seconds => 1_000_000_000,
        }
    }
}

/// A sample of latencies, never empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Latencies {
    /// The latencies in ascending order.
    sorted: Vec<Millis>,
}

/// An error from reading a latency file.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}{problem}", .line.map_or_default(|line| format!("line {line}: ")))]
#[non_exhaustive]
pub struct LatencyError {
    /// The 1-based line number, if the error concerns a single line.
    pub line: Option<u64>,
    /// A description of the problem.
    pub problem: String,
}

impl Latencies {
    /// Parses one latency per line, or the table column with the specified name or 1-based number.
    ///
    /// Empty lines, lines that start with `#` and a heading are skipped. Numbers without a unit use `unit`,
    /// then the unit in the heading (`latency_ms`, `commit (s)`), then milliseconds. Values are rounded up to
    /// a whole millisecond.
    pub fn read(text: &str, column: Option<&str>, unit: Option<Unit>) -> Result<Self, LatencyError> {
        let series = Series::read(text, column, unit)?;
        series.reject_running_total()?;
        Self::of(series.values)
    }

    pub(crate) fn of(mut values: Vec<Millis>) -> Result<Self, LatencyError> {
        if values.is_empty() {
            return Err(LatencyError::new("contains no latencies"));
        }
        values.sort_unstable();
        Ok(Self { sorted: values })
    }

    /// Returns the number of measurements.
    #[must_use]
    pub const fn samples(&self) -> usize {
        self.sorted.len()
    }

    /// Returns the latency at a percentile. It uses the nearest-rank method, so the result is always a
    /// measured value.
    #[must_use]
    pub fn at(&self, percentile: Percentile) -> Millis {
        self.sorted[self.rank(percentile) - 1]
    }

    /// Returns the 1-based position of a percentile in the sorted sample.
    fn rank(&self, percentile: Percentile) -> usize {
        (self.sorted.len() * percentile.thousandths()).div_ceil(1_000).clamp(1, self.sorted.len())
    }

    /// Returns a warning if the sample is too small to estimate the percentile reliably.
    #[must_use]
    pub fn warning(&self, percentile: Percentile) -> Option<String> {
        let samples = self.samples();
        let required = percentile.min_samples().filter(|required| samples < *required)?;

        let name = percentile.name();
        let count = format_sample_count(samples);
        let beyond = samples - self.rank(percentile);
        if beyond == 0 {
            let largest = self.sorted[samples - 1];
            return Some(format!(
                "too little data ({count}) for a {name}: using the maximum, {largest} (needs {required} or more)"
            ));
        }

        let longer =
            if beyond == 1 { "only one is longer".to_owned() } else { format!("only {beyond} are longer") };
        Some(format!("{count} give an unreliable {name}: {longer} (needs {required} or more)"))
    }
}

impl LatencyError {
    pub(crate) fn new(problem: impl Into<String>) -> Self {
        Self { line: None, problem: problem.into() }
    }
}

/// A sequence of latencies in file order.
#[derive(Default)]
pub(crate) struct Series {
    /// The heading of the column, or the name of the metric.
    pub(crate) name: String,
    pub(crate) values: Vec<Millis>,
    /// Whether any value was assumed to be in milliseconds because no unit was specified.
    pub(crate) lacks_unit: bool,
}

impl Series {
    /// Reads a column as [`Latencies::read`] describes.
    pub(crate) fn read(text: &str, column: Option<&str>, unit: Option<Unit>) -> Result<Self, LatencyError> {
        // A spreadsheet's error value in the first column does not start a comment.
        let text = &["N/A", "REF!", "VALUE!", "DIV/0!", "NAME?", "NUM!", "NULL!"]
            .iter()
            .fold(text.to_owned(), |text, error| {
                text.replace(&format!("\n#{error}"), &format!("\n #{error}"))
            });
        let mut reader = csv::ReaderBuilder::new()
            .has_headers(false)
            .flexible(true)
            .comment(Some(b'#'))
            .delimiter(detect_delimiter(text))
            .trim(csv::Trim::All)
            .from_reader(text.trim_start_matches('\u{feff}').as_bytes());

        let mut selected_column = None;
        let mut width = 1;
        let mut unit = unit;
        let mut series = Self::default();
        let mut rows = Vec::new();
        for record in reader.records() {
            let record = record.map_err(|error| LatencyError {
                line: error.position().map(csv::Position::line),
                problem: "is not a valid table row".to_owned(),
            })?;
            let line = record.position().map(csv::Position::line);
            let invalid = |problem: String| LatencyError { line, problem };

            // The first row determines the column and the width of the table.
            let is_first_row = selected_column.is_none();
            let at = match selected_column {
                Some(at) => at,
                None => column_index(&record, column).map_err(invalid)?,
            };
            selected_column = Some(at);
            if is_first_row {
                width = record.len();
            } else if width == 1 && record.len() > 1 {
                // The comma is probably a decimal one, so the first field is only a part of the value.
                return Err(invalid(format!("has {} columns, but the first line has one", record.len())));
            }

            // The cell holds a latency, or the heading if this is the first row.
            let Some(field) = record.get(at).filter(|field| !field.is_empty()) else {
                if record.iter().all(str::is_empty) {
                    continue;
                }
                let problem = if at < record.len() { "has an empty cell in" } else { "has no" };
                return Err(invalid(format!("{problem} column {}", at + 1)));
            };
            match parse_latency(field, unit.unwrap_or_default()) {
                Ok(value) => {
                    series.lacks_unit |=
                        unit.is_none() && field.ends_with(|last: char| !last.is_alphabetic());
                    series.values.push(value);
                    rows.push(totals::LatencyRow::new(&record, field));
                }
                Err(_) if is_first_row && is_heading(field) => {
                    unit = unit.or(unit_of_heading(field));
                    field.clone_into(&mut series.name);
                }
                Err(problem) => return Err(invalid(problem)),
            }
        }

        match totals::find(&rows) {
            Some(row) => Err(LatencyError {
                line: row.line,
                problem: "is a total, not the latency of one commit; remove the row".into(),
            }),
            None => Ok(series),
        }
    }

    /// Whether the values increase monotonically, and there are enough of them to show a trend.
    pub(crate) fn is_increasing(&self) -> bool {
        self.values.len() >= 5 && self.values.is_sorted() && self.values.first() < self.values.last()
    }

    /// Rejects a series that looks like a running total. Only the name distinguishes one from sorted
    /// latencies.
    pub(crate) fn reject_running_total(&self) -> Result<(), LatencyError> {
        let name = self.name.to_lowercase();
        let last_word = name.rsplit(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty());
        let steps: Vec<i128> = self.values.windows(2).map(|pair| pair[1].wide() - pair[0].wide()).collect();
        // A counter falls only when its process restarts.
        let rarely_falls = steps.iter().filter(|step| **step < 0).count() * 10 <= steps.len();
        if matches!(last_word, Some("total" | "sum" | "count" | "bucket")) && rarely_falls {
            return Err(LatencyError::new(
                "is named like a running total and rarely falls; give the latency of each commit, or the slowest \
                 with --commit-latency",
            ));
        }
        Ok(())
    }
}

/// Whether a field is a column heading. Invalid values such as `-5`, `NaN` and `Infinity` are not.
fn is_heading(field: &str) -> bool {
    let bare = field.trim_start_matches(['-', '+']).to_ascii_lowercase();
    bare.starts_with(|c: char| !c.is_ascii_digit() && c != '.')
        && !matches!(bare.as_str(), "nan" | "inf" | "infinity" | "null")
}

/// Returns the unit named by the last word of a heading: `latency_ms`, `commit [s]`, `elapsed seconds`.
pub(crate) fn unit_of_heading(field: &str) -> Option<Unit> {
    let last = field.rsplit(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty())?;
    let is_suffix = last.len() < field.len();
    match last.to_lowercase().as_str() {
        "ns" | "nanos" | "nanoseconds" => Some(Unit::Nanos),
        "us" | "µs" | "μs" | "micros" | "microseconds" => Some(Unit::Micros),
        "ms" | "millis" | "milliseconds" => Some(Unit::Millis),
        "s" if is_suffix => Some(Unit::Seconds),
        "sec" | "secs" | "seconds" => Some(Unit::Seconds),
        _ => None,
    }
}

fn format_sample_count(samples: usize) -> String {
    if samples == 1 { "1 sample".to_owned() } else { format!("{samples} samples") }
}

/// Detects the column delimiter from the first line that is neither empty nor a comment.
fn detect_delimiter(text: &str) -> u8 {
    let first = text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#'));
    let first = first.unwrap_or_default();
    b"\t;,".iter().copied().find(|byte| first.as_bytes().contains(byte)).unwrap_or(b',')
}

fn column_index(first_row: &csv::StringRecord, column: Option<&str>) -> Result<usize, String> {
    let Some(column) = column else {
        return match first_row.len() {
            0 | 1 => Ok(0),
            columns => Err(format!("has {columns} columns: select one with --latency-column")),
        };
    };

    // A heading takes precedence over a column number.
    if let Some(at) = first_row.iter().position(|name| name == column) {
        return Ok(at);
    }
    match column.parse::<usize>() {
        Ok(number) if (1..=first_row.len()).contains(&number) => Ok(number - 1),
        _ => {
            let names: Vec<&str> = first_row.iter().collect();
            Err(format!("has no column {column:?}: the columns are {}", names.join(", ")))
        }
    }
}

/// Parses a latency such as `12.5`, `12.5ms`, `1.2s`, `350us` or `350000ns`, rounding up to a whole
/// millisecond.
pub(crate) fn parse_latency(field: &str, unit: Unit) -> Result<Millis, String> {
    // The file may be the wrong one, so text that could be a secret is not printed.
    let is_harmless = field.len() < 4 || (field.len() <= 12 && field.parse::<f64>().is_ok());
    let display_value = || if is_harmless { format!("{field:?}") } else { "the value".to_owned() };
    let invalid = || format!("{} is not a valid latency", display_value());
    if field.starts_with('-') {
        return Err(format!("{} is negative, which is not a valid latency", display_value()));
    }

    // Spreadsheets write large numbers with an exponent.
    let has_exponent = field.starts_with(|c: char| c.is_ascii_digit()) && field.contains(['e', 'E']);
    let expanded =
        if has_exponent { field.parse::<f64>().ok().map(|number| number.to_string()) } else { None };
    let field = expanded.as_deref().unwrap_or(field);

    let end = field.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(field.len());
    let (number, unit_name) = field.split_at(end);
    let unit = match unit_name.trim() {
        "" => unit,
        name => name.parse().map_err(|_| invalid())?,
    };

    let nanos =
        Decimal::parse(number).ok().and_then(|number| number.times(unit.in_nanos())).ok_or_else(invalid)?;
    let rounded = (nanos.whole + i128::from(!nanos.exact) + 999_999).div_euclid(1_000_000);
    Ok(Millis::from_wide(rounded))
}

#[cfg(test)]
mod tests;
