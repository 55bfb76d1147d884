//! Matches findings with the entries of a baseline, including entries that another version wrote.
//!
//! Another version may use another rule id, list other keys, hide other values or report at a related place.
//! Its entry still covers a finding if they share a key and the file has every value that the entry recorded.

use std::collections::{BTreeMap, HashMap};

use super::entry::{BaselineRoot, Known};
use crate::{
    analysis::finding::{FileId, Finding},
    analysis::report::{Report, keys::short_digest},
    analysis::rule::former_ids::current_and_former_ids,
    input::document::{Document, Entry},
};

/// Returns, for each finding, whether the baseline covers it. `known` lists the findings as baseline entries.
/// Each match decrements its count in `unused`.
pub(super) fn match_findings(
    unused: &mut BTreeMap<Known, usize>,
    report: &Report,
    base: &BaselineRoot,
    known: &[Known],
) -> Vec<bool> {
    let mut covered: Vec<bool> =
        known.iter().map(|known| unused.get_mut(known).is_some_and(try_decrement)).collect();
    let mut rest: Vec<(&Known, &mut usize)> = unused.iter_mut().filter(|(_, count)| **count > 0).collect();
    let functions = report.client_functions();
    let mut by_key: HashMap<[&str; 3], Vec<usize>> = HashMap::new();
    for (index, &(entry, _)) in rest.iter().enumerate() {
        for key in lookup_keys(entry) {
            by_key.entry([&entry.path, &entry.rule, key]).or_default().push(index);
        }
    }
    for ((finding, current), is_covered) in report.findings.iter().zip(known).zip(&mut covered) {
        let mut files =
            std::iter::once(finding.file).chain(finding.related.iter().map(|related| related.file));
        *is_covered = *is_covered
            || files.any(|file| {
                let document = &report.file(file).document;
                let path = &base.relative_path(document.source().name());
                // An older version may have recorded a key that this one hides.
                let names = || lookup_keys(current).chain(finding.keys.iter().map(String::as_str));
                let lookups = current_and_former_ids(finding)
                    .flat_map(|id| names().map(move |key| [path.as_str(), id, key]));
                lookups.filter_map(|lookup| by_key.get(&lookup)).flatten().any(|index| {
                    let (entry, count) = &mut rest[*index];
                    entry.reach.covers(&current.reach, &functions)
                        && is_unchanged(entry, current, finding, (file, document))
                        && try_decrement(count)
                })
            });
    }
    // An entry for an unread client covers all findings at the overrides that its gap lists.
    let mut covered_gaps = HashMap::new();
    for ((finding, current), is_covered) in report.findings.iter().zip(known).zip(&mut covered) {
        let Some(gap) = report.overridden_gap(finding).filter(|_| !*is_covered) else { continue };
        *is_covered = *covered_gaps.entry((finding.file, gap)).or_insert_with(|| {
            let entries = by_key.get(&[&*current.path, finding.rule, ""]);
            entries.into_iter().flatten().any(|index| try_decrement(rest[*index].1))
        });
    }
    covered
}

/// Returns the setting names under which a baseline entry is indexed. An entry without keys is indexed under
/// the empty string.
fn lookup_keys(entry: &Known) -> impl Iterator<Item = &str> {
    entry.keys.keys().map(String::as_str).chain(entry.keys.is_empty().then_some(""))
}

fn try_decrement(count: &mut usize) -> bool {
    let is_available = *count > 0;
    *count -= usize::from(is_available);
    is_available
}

/// Whether the file still has the values that an entry recorded.
fn is_unchanged(
    stored: &Known,
    current: &Known,
    finding: &Finding,
    (file, document): (FileId, &Document),
) -> bool {
    let is_primary = file == finding.file;
    let related = finding.related.iter().filter(|related| related.file == file);
    let spans = finding.span.filter(|_| is_primary).into_iter().chain(related.map(|related| related.span));
    let marked: Vec<Entry<'_>> = spans.filter_map(|span| document.entry_at(span.start)).collect();
    stored.keys.iter().all(|(key, value)| {
        let mut entries: Vec<Entry<'_>> =
            marked.iter().copied().filter(|entry| entry.raw_key() == key).collect();
        if entries.is_empty() {
            entries.extend(document.last_by_raw_key(key));
        }
        is_primary && current.keys.get(key) == Some(value)
            || value.as_ref().map_or(entries.is_empty(), |value| {
                entries.iter().any(|entry| matches_stored_value(value, key, entry.value))
            })
    })
}

/// Whether `stored` equals `value`, or ends with the digest that is recorded for a redacted or truncated
/// value.
fn matches_stored_value(stored: &str, key: &str, value: &str) -> bool {
    stored == value || stored.rsplit_once(' ').is_some_and(|(_, trace)| trace == short_digest(key, value))
}
