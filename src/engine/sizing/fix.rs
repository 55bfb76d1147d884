//! Plans the edits of `txn-window`, and rejects those that would add a finding.

use std::{collections::HashSet, path::PathBuf};

use super::options::Sizing;
use crate::{
    analysis::{finding::Severity, report::Report},
    base::{sort::sorted_unique, source::Source},
    engine::lint::{
        Listing, NoNotices, check_with_overlay, new_findings,
        window::{
            CheckedWindow, EditPlan, Participant, Planner, Query, Selection, SizedClient, SizingError,
            limit_edits::{self, LimitEdit},
            select,
        },
    },
    txn_window::pause::PauseLimit,
    workspace::project::Pipeline,
};

#[derive(Clone, Copy)]
pub(crate) struct PlanOptions<'a> {
    pub(crate) profiles: &'a [String],
    pub(crate) accepts_risk: bool,
    /// Whether the inputs of the windows to fix count instead of their saved ones, because the user may still save them.
    pub(crate) replaces_saved_inputs: bool,
}

impl Sizing {
    /// Plans the edits that give each window its advised timeout, and that break no saved window.
    pub(crate) fn plan_timeouts(
        &self,
        to_fix: &[CheckedWindow<'_>],
        options: PlanOptions<'_>,
    ) -> Result<EditPlan, SizingError> {
        let PlanOptions { profiles, accepts_risk, replaces_saved_inputs } = options;
        let queries: Vec<_> =
            to_fix.iter().filter(|one| one.new_timeout().is_some()).map(CheckedWindow::newest).collect();
        if queries.is_empty() {
            return Ok(EditPlan::default());
        }

        let mut saved = self.saved_windows_of(&queries)?;
        if replaces_saved_inputs {
            let name_of = |query: &Query| Some((query.pipeline.as_ref()?.name.clone(), query.owner()?.key()));
            let sized: HashSet<_> = queries.iter().map(|query| name_of(query)).collect();
            saved.retain(|client| !sized.contains(&name_of(client.newest())));
        }
        let saved: Vec<_> = saved.iter().map(SizedClient::judge).collect();

        let sizer = self.sizer(profiles)?;
        let mut plan = Planner::new(&sizer, to_fix.iter().chain(&saved)).plan(to_fix, accepts_risk)?;
        self.drop_edits_that_cause_errors(&mut plan, &queries)?;
        Ok(plan)
    }

    /// Plans the edits that raise the limits which a pause reaches, for the files that get no new error or warning.
    pub(crate) fn plan_limits<'a>(
        &self,
        profiles: &[String],
        query: &'a Query,
        limits: &'a [PauseLimit],
        timeouts: &EditPlan,
    ) -> Result<Vec<LimitEdit<'a>>, SizingError> {
        let earlier: Vec<_> = timeouts.files.values().map(|[_, new]| new).collect();
        let mut harmless = Vec::new();
        for edit in limit_edits::find(&self.sizer(profiles)?, query, limits, &timeouts.files)? {
            if self.first_new_finding(&[query], &earlier, &[&edit.after], Severity::Warning)?.is_none() {
                harmless.push(edit);
            }
        }
        Ok(harmless)
    }

    /// Sizes the saved windows of all clients that share a file with these writers, as `check` would.
    pub(crate) fn saved_windows_of(&self, queries: &[&Query]) -> Result<Vec<SizedClient>, SizingError> {
        let sources = queries.iter().filter_map(|query| query.owner()).flat_map(Participant::sources);
        let paths = sorted_unique(sources.map(|source| PathBuf::from(source.name())));
        let said = Pipeline { client: self.said.client.clone(), ..Pipeline::default() };
        let without_flags = Self { said, given: None, ..self.with_paths(Vec::new()) };

        let mut sizer = without_flags.sizer(&[])?;
        let Some(listing) = Listing::with_windows(&paths, None, &sizer.lookup, &mut NoNotices)? else {
            return Ok(Vec::new());
        };
        let selected = select(&Selection::default(), &listing.saved, &listing.producers, &mut sizer)?;
        Ok(selected.windows.into_iter().flat_map(|window| window.clients.unwrap_or_default()).collect())
    }

    /// Tests the whole plan once. Only if that finds an error, it tests each file to find the cause.
    fn drop_edits_that_cause_errors(
        &self,
        plan: &mut EditPlan,
        queries: &[&Query],
    ) -> Result<(), SizingError> {
        let edited: Vec<_> = plan.files.values().map(|[_, new]| new.clone()).collect();
        let all: Vec<_> = edited.iter().collect();
        if all.is_empty() || self.first_new_finding(queries, &[], &all, Severity::Error)?.is_none() {
            return Ok(());
        }

        let mut kept = Vec::new();
        for file in all {
            match self.first_new_finding(queries, &kept, &[file], Severity::Error)? {
                Some(rule) => {
                    plan.refuse_file(file.name(), &format!("the edit would cause the error {rule}"));
                }
                None => kept.push(file),
            }
        }
        Ok(())
    }

    /// Returns the rule of a finding that the `changed` files would add after the `earlier` ones.
    fn first_new_finding(
        &self,
        queries: &[&Query],
        earlier: &[&Source],
        changed: &[&Source],
        least: Severity,
    ) -> Result<Option<&'static str>, SizingError> {
        let inputs = queries.iter().flat_map(|query| &query.participants).map(|one| &*one.input.shown);
        let paths = sorted_unique(inputs.chain(changed.iter().map(|file| file.name())).map(PathBuf::from));

        let before = self.check_with(&paths, earlier)?;
        let after = self.check_with(&paths, &[earlier, changed].concat())?;
        Ok(new_findings(&before, &after, least).into_values().min())
    }

    fn check_with(&self, paths: &[PathBuf], overlay: &[&Source]) -> Result<Report, SizingError> {
        let scope = self.scope(paths.to_vec(), &[]);
        Ok(check_with_overlay(scope, self.given.iter().chain(overlay.iter().copied()))?)
    }
}
