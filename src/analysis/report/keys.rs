//! Looks up the keys and values that identify a finding across runs.

use std::collections::HashMap;

use super::Report;
use crate::{
    analysis::finding::{FileId, Finding, short_digest},
    input::document::Entry,
};

/// Looks up and formats the setting values that a report's findings refer to.
///
/// Many findings can refer to one long value, so long values are cached, and shortened to a prefix and a
/// digest.
pub struct Values<'a> {
    report: &'a Report,
    long_values: HashMap<(FileId, usize), String>,
}

/// The length in bytes above which a value is truncated.
const MAX_VALUE_LEN: usize = 500;

impl<'a> Values<'a> {
    /// Creates a value look-up for `report`.
    pub fn of(report: &'a Report) -> Self {
        Self { report, long_values: HashMap::new() }
    }

    /// Returns the keys of a finding with their values. Uses the entry at the finding's span if it has the
    /// key, and otherwise the key's last entry, which takes effect. `render` converts a key's value to the
    /// form to store.
    pub fn by_key(
        &mut self,
        finding: &Finding,
        mut render: impl FnMut(&str, &str) -> String,
    ) -> Vec<(String, Option<String>)> {
        let file = &self.report.file(finding.file).parsed;
        let flagged = finding.span().and_then(|span| file.document().entry_at(span.start));
        let mut value = |key: &String| {
            let entry = flagged
                .filter(|entry| entry.raw_key() == key)
                .or_else(|| file.document().last_by_raw_key(key))?;
            Some(self.render_value(finding.file, entry, key, &mut render))
        };
        finding.keys.iter().map(|key| (key.clone(), value(key))).collect()
    }

    fn render_value(
        &mut self,
        file: FileId,
        entry: Entry<'_>,
        key: &str,
        render: &mut impl FnMut(&str, &str) -> String,
    ) -> String {
        if entry.marked_value().len() <= MAX_VALUE_LEN {
            return render(key, entry.marked_value());
        }
        let long = self.long_values.entry((file, entry.index)).or_insert_with(|| {
            let rendered = render(key, entry.marked_value());
            let prefix: String = rendered.chars().take(MAX_VALUE_LEN).collect();
            if prefix == rendered {
                rendered
            } else {
                format!("{prefix}… {}", short_digest(key, &rendered))
            }
        });
        long.clone()
    }
}
