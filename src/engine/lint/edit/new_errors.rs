//! Finds the errors that edits would cause. Every command that edits settings checks this before it writes.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::{Finding, Severity},
        report::Report,
    },
    base::source::Source,
    input::document::SourceMap,
};

/// Finds the errors in `after` that are not in `before`. Returns a map from file name to rule id, which also
/// includes the other files of the affected clients.
pub(crate) fn new_errors<'a>(before: &Report, after: &'a Report) -> HashMap<&'a str, &'static str> {
    let is_error = |finding: &&Finding| finding.severity == Severity::Error;
    let mut known: HashMap<_, usize> = HashMap::new();
    for error in before.findings.iter().filter(is_error) {
        let name = before.file(error.file).source().name();
        // Fixing an error may uncover another in the same setting, or anywhere in the file if the error has
        // no key.
        for subject in [Some(error.rule), error.keys.first().map(String::as_str)] {
            *known.entry((name, subject)).or_default() +=
                if subject.is_some() { 1 } else { after.findings.len() };
        }
    }
    let mut direct = HashMap::new();
    for error in after.findings.iter().filter(is_error) {
        let name = after.file(error.file).source().name();
        let is_known =
            [Some(error.rule), error.keys.first().map(String::as_str), None].into_iter().any(|subject| {
                known.get_mut(&(name, subject)).filter(|count| **count > 0).map(|count| *count -= 1).is_some()
            });
        if !is_known {
            direct.insert(name, error.rule);
        }
    }
    let mut all = direct.clone();
    for file in &after.files {
        let names = || file.document.source_map().into_iter().flat_map(SourceMap::sources).map(Source::name);
        if let Some(rule) = names().find_map(|name| direct.get(name)) {
            all.extend(names().map(|name| (name, *rule)));
        }
    }
    all
}
