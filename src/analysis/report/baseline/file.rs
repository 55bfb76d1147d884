//! The JSON form of a baseline.

use std::{
    collections::BTreeMap,
    io::{self, Write},
};

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use thiserror::Error;

use super::{Baseline, Known, note::Note};
use crate::{
    analysis::{finding::AffectedClients, report::write_json},
    base::source::{Source, decode},
    input::syntax::json::parse_embedded,
};

/// The current version of the baseline format.
const VERSION: u32 = 1;

#[derive(Serialize, Deserialize)]
struct File {
    version: u32,
    #[serde(flatten)]
    other_fields: Map<String, Value>,
    findings: Vec<Entry>,
}

#[derive(Serialize, Deserialize)]
struct Entry {
    path: String,
    rule: String,
    role: String,
    keys: BTreeMap<String, Option<String>>,
    #[serde(flatten)]
    reach: AffectedClients,
    /// The number of identical findings that this entry covers.
    #[serde(default = "one", skip_serializing_if = "is_one")]
    count: usize,
    #[serde(flatten)]
    other_fields: Map<String, Value>,
}

const fn one() -> usize {
    1
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde requires this signature")]
const fn is_one(count: &usize) -> bool {
    *count == 1
}

/// Why a file cannot be used as a baseline.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
#[non_exhaustive]
pub enum BaselineError {
    /// The file is not valid baseline JSON.
    #[error("{path}: invalid baseline: {why}")]
    NoBaseline {
        /// The path of the baseline file.
        path: String,
        /// The JSON parser's error message.
        why: String,
    },
    /// The file has an unsupported format version.
    #[error("{path}: unsupported baseline version {version}; this release reads version {VERSION}")]
    Version {
        /// The path of the baseline file.
        path: String,
        /// The format version that the file declares.
        version: u32,
    },
}

impl Baseline {
    /// Parses a baseline file.
    ///
    /// # Errors
    /// Fails if the file is not a valid baseline, or has an unsupported version.
    pub fn read(source: &Source) -> Result<Self, BaselineError> {
        let path = || source.name().to_owned();
        let text = decode(source.bytes());
        let file: File = serde_json::from_str(&text)
            .map_err(|error| BaselineError::NoBaseline { path: path(), why: error.to_string() })?;
        if file.version != VERSION {
            return Err(BaselineError::Version { path: path(), version: file.version });
        }

        let mut baseline = Self { other_fields: file.other_fields, ..Self::default() };
        let mut invalid_dates = Vec::new();
        for (index, entry) in file.findings.into_iter().enumerate() {
            let Entry { path, rule, role, keys, reach, count, other_fields } = entry;
            let note = Note(without_fields_of(&reach, other_fields));
            if note.terms().is_none() {
                invalid_dates.push(index);
            }
            baseline.add_entry(Known { path, rule, role, keys, reach }, count, note);
        }
        baseline.lines_of_invalid_dates = lines_of_dates(&text, &invalid_dates);
        Ok(baseline)
    }

    /// Writes the baseline as sorted, indented JSON, so that changes are easy to review.
    pub fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        let mut findings = Vec::new();
        for known in self.entries.keys() {
            for (Note(fields), count) in self.notes_of(known) {
                let Known { path, rule, role, keys, reach } = known.clone();
                let other_fields = without_fields_of(&reach, fields.clone());
                findings.push(Entry { path, rule, role, keys, reach, count, other_fields });
            }
        }
        write_json(&File { version: VERSION, other_fields: self.other_fields.clone(), findings }, out)
    }
}

/// Serde gives the same fields to each flattened part of an entry, so those of `reach` would be written twice.
fn without_fields_of(reach: &AffectedClients, mut fields: Map<String, Value>) -> Map<String, Value> {
    if !fields.is_empty()
        && let Ok(Value::Object(own)) = serde_json::to_value(reach)
    {
        fields.retain(|name, _| !own.contains_key(name));
    }
    fields
}

/// Returns the line of `until` in each of the entries with these indexes. Serde keeps no positions.
fn lines_of_dates(text: &str, indexes: &[usize]) -> Vec<usize> {
    if indexes.is_empty() {
        return Vec::new();
    }
    let source = Source::new("", text.into());
    let root = parse_embedded(text).ok();
    let offset =
        |index: usize| Some(root.as_ref()?.get("findings")?.items().get(index)?.get("until")?.span.start);
    indexes.iter().map(|index| source.line_at(offset(*index).unwrap_or_default())).collect()
}
