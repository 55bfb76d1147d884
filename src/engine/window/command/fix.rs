//! Plans the edits of `txn-window`, and rejects those that would add a finding.

use std::{collections::HashSet, path::PathBuf};

use super::{options::Sizing, preview::Preview};
use crate::{
    analysis::finding::Severity,
    base::sort::sorted_unique,
    engine::{
        lint::{Listing, NoNotices},
        window::{
            CheckedWindow, EditPlan, Participant, Planner, Query, Selection, SizedClient, SizingError,
            limit_edits::{self, LimitPlan},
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

        // The planner skips the windows that need no edit. Leaving them out here only saves loading their files.
        let queries: Vec<_> = to_fix
            .iter()
            .filter(|window| window.new_timeout().is_some())
            .map(CheckedWindow::newest)
            .collect();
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
        let planner = Planner::new(&sizer, &Vec::from_iter(to_fix), &saved);
        let mut plan = planner.plan(to_fix, accepts_risk)?;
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
    ) -> Result<LimitPlan<'a>, SizingError> {
        let earlier: Vec<_> = timeouts.files.values().map(|[_, new]| new).collect();
        let LimitPlan { edits, refusals } =
            limit_edits::find(&self.sizer(profiles)?, query, limits, &timeouts.files)?;

        let mut harmless = Vec::new();
        for edit in edits {
            let preview = Preview::new(self, &[query], &[&edit.after]);
            if preview.first_new_finding(&earlier, &[&edit.after], Severity::Warning)?.is_none() {
                harmless.push(edit);
            }
        }
        Ok(LimitPlan { edits: harmless, refusals })
    }

    /// Sizes the saved windows of all clients that share a file with these writers, as `check` would.
    pub(crate) fn saved_windows_of(&self, queries: &[&Query]) -> Result<Vec<SizedClient>, SizingError> {
        let sources = queries.iter().filter_map(|query| query.owner()).flat_map(Participant::sources);
        let paths = sorted_unique(sources.map(|source| PathBuf::from(source.name())));
        let flags = Pipeline { client: self.flags.client.clone(), ..Pipeline::default() };
        let without_flags = Self { flags, given: None, ..self.with_paths(Vec::new()) };

        let mut sizer = without_flags.sizer(&[])?;
        let listing = Listing::of_files(&paths, None, &sizer.lookup, &mut NoNotices)?;
        let selected = select(&Selection::default(), &listing.saved, &listing.producers, &mut sizer)?;
        Ok(selected.windows.into_iter().flat_map(|window| window.clients.unwrap_or_default()).collect())
    }

    /// Tests the whole plan once. Only if that finds an error, it tests each file to find the cause.
    fn drop_edits_that_cause_errors(
        &self,
        plan: &mut EditPlan,
        queries: &[&Query],
    ) -> Result<(), SizingError> {
        // The texts are copies, because refusing a file changes the plan.
        let new_texts: Vec<_> = plan.files.values().map(|[_, new]| new.clone()).collect();
        let edited: Vec<_> = new_texts.iter().collect();
        let preview = Preview::new(self, queries, &edited);
        if edited.is_empty() || preview.first_new_finding(&[], &edited, Severity::Error)?.is_none() {
            return Ok(());
        }

        let mut kept = Vec::new();
        for file in edited {
            match preview.first_new_finding(&kept, &[file], Severity::Error)? {
                Some(rule) => {
                    plan.refuse_file(file.name(), &format!("the edit would cause the error {rule}"));
                }
                None => kept.push(file),
            }
        }
        Ok(())
    }
}
