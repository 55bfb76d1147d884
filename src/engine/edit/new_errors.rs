//! Finds the errors, or also the warnings, that edits would cause. Every command that edits settings checks this before it writes.

use std::collections::HashMap;

use crate::analysis::{
    finding::{Finding, Severity},
    report::Report,
};

/// Finds the errors in `after` that are not in `before`. Returns a map from file name to rule id, which also
/// includes the other files of the affected clients.
pub(crate) fn new_errors<'a>(before: &Report, after: &'a Report) -> HashMap<&'a str, &'static str> {
    new_findings(before, after, Severity::Error)
}

/// Like [`new_errors`], for the findings that are at least as severe as `least`.
pub(crate) fn new_findings<'a>(
    before: &Report,
    after: &'a Report,
    least: Severity,
) -> HashMap<&'a str, &'static str> {
    let counts = |finding: &&Finding| finding.severity >= least;
    let mut allowances: HashMap<_, usize> = HashMap::new();
    for old in before.findings.iter().filter(counts) {
        let name = before.file(old.file).source().name();
        *allowances.entry((name, old.severity, Some(old.rule))).or_default() += 1;

        // Fixing an error may uncover another in the same setting, or anywhere in the file if the error has
        // no key.
        if old.severity == Severity::Error {
            let key = old.keys.first().map(String::as_str);
            *allowances.entry((name, old.severity, key)).or_default() +=
                if key.is_some() { 1 } else { after.findings.len() };
        }
    }

    let mut direct = HashMap::new();
    for new in after.findings.iter().filter(counts) {
        let name = after.file(new.file).source().name();
        let of_errors = [Some(new.rule), new.keys.first().map(String::as_str), None]
            .map(|subject| (name, Severity::Error, subject));

        // A finding that is not new uses up the first allowance that covers it.
        let is_known = [(name, new.severity, Some(new.rule))].iter().chain(&of_errors).any(|subject| {
            let Some(count) = allowances.get_mut(subject).filter(|count| **count > 0) else { return false };
            *count -= 1;
            true
        });
        if !is_known {
            direct.insert(name, new.rule);
        }
    }

    let mut affected = direct.clone();
    for file in after.files.iter() {
        if let Some(rule) = file.source_names().find_map(|name| direct.get(name)) {
            affected.extend(file.source_names().map(|name| (name, *rule)));
        }
    }
    affected
}
