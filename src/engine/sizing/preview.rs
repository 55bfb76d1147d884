//! Runs `check` on edits that are not written yet.

use std::path::PathBuf;

use super::options::Sizing;
use crate::{
    analysis::{finding::Severity, report::Report},
    base::{rule_id, sort::sorted_unique, source::Source},
    engine::lint::{
        check_with_overlay, new_findings,
        window::{Query, SizingError},
    },
};

/// A check of some clients' files. Each method takes new contents for any files, including `ackward.toml`.
pub(crate) struct Preview<'a> {
    sizing: &'a Sizing,
    paths: Vec<PathBuf>,
}

impl<'a> Preview<'a> {
    /// Checks the clients of the `queries`, and all others that read one of the `edited` files.
    pub(crate) fn new(sizing: &'a Sizing, queries: &[&Query], edited: &[&Source]) -> Self {
        let inputs = queries.iter().flat_map(|query| &query.participants).map(|one| &*one.input.shown);
        let paths = sorted_unique(inputs.chain(edited.iter().map(|file| file.name())).map(PathBuf::from));
        Self { sizing, paths }
    }

    /// Returns the rule of a finding that the `changed` files would add after the `earlier` ones.
    pub(crate) fn first_new_finding(
        &self,
        earlier: &[&Source],
        changed: &[&Source],
        least: Severity,
    ) -> Result<Option<&'static str>, SizingError> {
        let before = self.check(earlier)?;
        let after = self.check(&[earlier, changed].concat())?;
        Ok(new_findings(&before, &after, least).into_values().min())
    }

    /// Returns the rule of a new warning or error, or of a saved window that would still fail.
    pub(crate) fn objection(&self, changed: &[&Source]) -> Result<Option<&'static str>, SizingError> {
        let after = self.check(changed)?;
        if after.findings.iter().any(|finding| finding.rule == rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT) {
            return Ok(Some(rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT));
        }

        Ok(new_findings(&self.check(&[])?, &after, Severity::Warning).into_values().min())
    }

    fn check(&self, overlay: &[&Source]) -> Result<Report, SizingError> {
        let scope = self.sizing.scope(self.paths.clone(), &[]);
        Ok(check_with_overlay(scope, self.sizing.given.iter().chain(overlay.iter().copied()))?)
    }
}
