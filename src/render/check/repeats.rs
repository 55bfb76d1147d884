//! Keeps human-readable output short when a rule fires many times in one file, by printing the first findings
//! and counting the rest.

use std::collections::HashMap;

use crate::analysis::{
    finding::{FileId, Finding},
    txn_window::millis::group_thousands,
};

/// The maximum number of findings per rule and file that are printed without truncation.
const MAX_REPEATS: usize = 20;

/// The number of findings to print if there are more than `MAX_REPEATS`.
const TRUNCATED_LEN: usize = 10;

/// An item of output after repeated findings have been truncated.
pub(super) enum OutputItem<T> {
    /// A finding to print in full.
    Finding(T),
    /// The first omitted finding, and the number omitted including that one.
    Omitted(T, usize),
}

/// Truncates repeated findings, preserving their order. `finding` extracts the finding from an item.
pub(super) fn truncate_repeats<T>(
    items: Vec<T>,
    finding: impl Fn(&T) -> &Finding,
) -> impl Iterator<Item = OutputItem<T>> {
    let group_key = move |item: &T| -> (FileId, &'static str) {
        let finding = finding(item);
        (finding.file, finding.rule)
    };

    // The total for each file and rule, and the number visited so far.
    let mut counts: HashMap<(FileId, &str), (usize, usize)> = HashMap::new();
    for item in &items {
        counts.entry(group_key(item)).or_default().0 += 1;
    }

    items.into_iter().filter_map(move |item| {
        let (count, visited) = counts.get_mut(&group_key(&item))?;
        *visited += 1;
        if *count <= MAX_REPEATS || *visited <= TRUNCATED_LEN {
            Some(OutputItem::Finding(item))
        } else if *visited == TRUNCATED_LEN + 1 {
            Some(OutputItem::Omitted(item, *count - TRUNCATED_LEN))
        } else {
            None
        }
    })
}

/// Formats the count of omitted findings, such as `and 99,989 more duplicate-key findings in this file`.
pub(super) fn format_omitted(finding: &Finding, count: usize) -> String {
    format!(
        "and {} more {} findings in this file",
        group_thousands(i64::try_from(count).unwrap_or(i64::MAX)),
        finding.rule
    )
}
