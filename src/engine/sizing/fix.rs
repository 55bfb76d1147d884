//! Computes the edits of `txn-window --fix`, and rejects those that would cause an error.

use super::options::Sizing;
use crate::{
    analysis::report::Report,
    base::source::Source,
    engine::lint::{
        Scope, check_with_overlay, new_errors,
        window::{self, Query, SizingError, TimeoutEdits},
    },
    txn_window::millis::Millis,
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
