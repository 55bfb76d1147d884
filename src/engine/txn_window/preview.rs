//! Runs `check` on edits that are not written yet.

use std::path::PathBuf;

use super::options::Sizing;
use crate::{
    analysis::{
        finding::{Finding, Severity},
        report::{Report, SecretsCache},
        txn_window::note::Note,
    },
    base::{rule_id, sort::sorted_unique, source::Source},
    engine::{
        check::entry::check_with_overlay,
        edit::new_errors::new_findings,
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
        // A file that an edit creates is checked with the client that loads it.
        let mut names: Vec<_> = edited.iter().map(|file| file.name()).collect();
        names.retain(|name| sizing.given.is_some() || sizing.here.join(name).exists());
        for client in queries.iter().flat_map(|query| &query.participants) {
            names.push(&client.input.shown);
            // A window that is saved for one environment covers the others that load its first own file.
            names.extend(
                client
                    .configured
                    .declared()
                    .and_then(|declared| declared.own_files().next())
                    .map(Source::name),
            );
        }

        let paths = sorted_unique(names.into_iter().map(PathBuf::from));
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

    /// Describes a saved window that would still fail, or else a new warning or error.
    pub(crate) fn objection(&self, changed: &[&Source]) -> Result<Option<String>, SizingError> {
        let after = self.check(changed)?;
        let mut first =
            after.findings.iter().find(|finding| finding.rule == rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT);
        if first.is_none() {
            let new = new_findings(&self.check(&[])?, &after, Severity::Warning);
            let file_of = |finding: &Finding| after.file(finding.file).source().name();
            first = after.findings.iter().find(|finding| new.get(file_of(finding)) == Some(&finding.rule));
        }
        let Some(finding) = first else { return Ok(None) };

        let help = finding.help().as_deref().map_or_default(|help| format!("; {help}"));
        let text = format!("{}: {}{help}", after.file(finding.file).source().name(), finding.message);
        Ok(Some(SecretsCache::new(&after).file(finding.file).scrub(&text).into_owned()))
    }

    /// Returns the rules that report something now, and nothing once the files are `changed`.
    pub(crate) fn ended_rules(&self, changed: &[&Source]) -> Result<Vec<&'static str>, SizingError> {
        let after = self.check(changed)?;
        let mut rules = sorted_unique(self.check(&[])?.findings.iter().map(|finding| finding.rule));

        rules.retain(|rule| after.findings.iter().all(|finding| finding.rule != *rule));
        Ok(rules)
    }

    /// Returns the errors and warnings that `check` reports for the clients of the `queries`, apart from those about
    /// their windows.
    pub(crate) fn findings_of(&self, queries: &[&Query]) -> Result<Vec<Note>, SizingError> {
        let report = self.check(&[])?;
        let mut secrets = SecretsCache::new(&report);

        let mut notes = Vec::new();
        for finding in &report.findings {
            let file = &report.file(finding.file).parsed;
            let is_sized = queries.iter().any(|query| query.is_affected_by(finding, file));
            if finding.severity < Severity::Warning
                || finding.rule == rule_id::TRANSACTION_TIMEOUT_DOES_NOT_FIT
                || !is_sized
            {
                continue;
            }

            let of_file = secrets.file(finding.file);
            let scrub = |text: &str| of_file.scrub(text).into_owned();
            let line = report.position(finding).map(|position| position.line);
            notes.push(Note {
                severity: finding.severity,
                rule: Some(finding.rule),
                help: finding.help().as_deref().map(scrub),
                place: Some((file.source().name().into(), line)),
                ..Note::info(scrub(&finding.message.to_string()))
            });
        }
        Ok(notes)
    }

    /// Leaves out the findings about limits, because a plan lists the lines that remain to be set.
    fn check(&self, overlay: &[&Source]) -> Result<Report, SizingError> {
        let scope = self.sizing.scope(self.paths.clone(), &[]);
        let mut report = check_with_overlay(scope, self.sizing.given.iter().chain(overlay.iter().copied()))?;
        report.findings.retain(|finding| finding.rule != rule_id::PAUSE_REACHES_CLIENT_LIMIT);
        Ok(report)
    }
}
