//! Finds the total row that a spreadsheet adds to a column of latencies.

/// The minimum number of positive values that must precede an unlabelled total. With fewer, the last row
/// could equal their sum by chance.
const MIN_SUMMED_ROWS: usize = 5;

/// A row of a latency table, with the data needed to recognise a total.
pub(super) struct LatencyRow {
    pub(super) line: Option<u64>,
    has_total_label: bool,
    /// The unrounded latency, or `None` if the cell has a unit suffix.
    number: Option<f64>,
}

impl LatencyRow {
    pub(super) fn new(record: &csv::StringRecord, latency: &str) -> Self {
        let is_label = |cell: &str| {
            let labels = ["total", "totals", "subtotal", "grand total", "sum"];
            labels.iter().any(|label| cell.trim_end_matches(':').eq_ignore_ascii_case(label))
        };
        Self {
            line: record.position().map(csv::Position::line),
            has_total_label: record.iter().any(is_label),
            number: latency.parse().ok(),
        }
    }
}

/// Returns the first row that is labelled as a total, or else the last row if it is the sum of the others.
pub(super) fn find(rows: &[LatencyRow]) -> Option<&LatencyRow> {
    // If every row has the label, it is the name of the measurement and does not mark a total.
    if rows.iter().all(|row| row.has_total_label) {
        return None;
    }
    rows.iter().find(|row| row.has_total_label).or_else(|| {
        let (last, others) = rows.split_last()?;
        let sum = others.iter().map(|row| row.number).sum::<Option<f64>>()?;
        let count = others.iter().filter(|row| row.number > Some(0.0)).count();
        (count >= MIN_SUMMED_ROWS && (last.number? - sum).abs() < sum * 1e-9).then_some(last)
    })
}
