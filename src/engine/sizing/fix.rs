//! Computes the edits of `txn-window`, and rejects those that would add a finding.

use super::options::Sizing;
use crate::{
    analysis::{finding::Severity, report::Report},
    base::source::Source,
    engine::lint::{
        Scope, check_with_overlay, new_errors,
        window::{
            self, Query, SizingError, TimeoutEdits,
            limit_edits::{self, LimitEdit},
        },
    },
    txn_window::{millis::Millis, pause::PauseLimit},
};

/// Computes the edits that set each query's timeout in its client's configuration.
pub(crate) fn write_timeouts(
    sizing: &Sizing,
    profiles: &[String],
    timeouts: &[(&Query, Millis)],
) -> Result<TimeoutEdits, SizingError> {
    window::write_timeouts(&sizing.sizer(profiles)?, timeouts, &|query, edits, [before, after]| {
        let known = check(sizing, query, edits, before)?;
        let report = check(sizing, query, edits, after)?;
        Ok(new_errors(&known, &report).into_values().min())
    })
}

/// Computes the edits that raise the limits which a pause reaches, for the files that get no new error or warning.
pub(crate) fn raise_limits<'a>(
    sizing: &Sizing,
    profiles: &[String],
    query: &'a Query,
    limits: &'a [PauseLimit],
    timeout_edits: &TimeoutEdits,
) -> Result<Vec<LimitEdit<'a>>, SizingError> {
    let mut harmless = Vec::new();
    for edit in limit_edits::find(&sizing.sizer(profiles)?, query, limits, timeout_edits)? {
        let known = check(sizing, query, timeout_edits, &edit.before)?;
        let report = check(sizing, query, timeout_edits, &edit.after)?;
        if !has_new_warning(&known, &report) {
            harmless.push(edit);
        }
    }
    Ok(harmless)
}

/// Whether a rule has more warnings or errors than before. Places do not count, because an edit moves them.
fn has_new_warning(before: &Report, after: &Report) -> bool {
    after.findings.iter().filter(|finding| finding.severity > Severity::Info).any(|finding| {
        let count = |report: &Report| {
            report
                .findings
                .iter()
                .filter(|one| one.rule == finding.rule && one.severity >= finding.severity)
                .count()
        };
        count(after) > count(before)
    })
}

/// Checks the files of a query with `edits` applied and `file` overlaid.
fn check(sizing: &Sizing, query: &Query, edits: &TimeoutEdits, file: &Source) -> Result<Report, SizingError> {
    let Sizing { here, config, isolated, given, .. } = sizing;
    let names = query.participants.iter().map(|one| &*one.input.shown).chain([file.name()]);
    let scope = Scope {
        here: here.clone(),
        paths: names.map(Into::into).collect(),
        given: Vec::new(),
        config: config.clone(),
        isolated: *isolated,
        overrides: sizing.overrides(&[]),
    };
    Ok(check_with_overlay(scope, given.iter().chain(edits.files.values().map(|[_, new]| new)).chain([file]))?)
}
