//! Plans the edits of `txn-window`, and rejects those that would add a finding.

use std::{collections::HashSet, path::PathBuf};

use super::{options::Sizing, preview::Preview};
use crate::{
    analysis::finding::Severity,
    base::{
        sort::{sorted_unique, unique_in_order},
        source::Source,
    },
    engine::{
        check::queries::listing::Listing,
        notices::NoNotices,
        window::{
            CheckedWindow, EditPlan, EditedFiles, Participant, Planner, Query, Selection, SizedClient,
            SizingError,
            limit_edits::{self, LimitEdit, LimitPlan, LimitRefusal},
            select,
        },
    },
    workspace::project::Pipeline,
};

#[derive(Clone, Copy)]
pub(crate) struct PlanOptions<'a> {
    pub(crate) profiles: &'a [String],
    pub(crate) accepts_risk: bool,
    /// Whether the inputs of the windows to fix count instead of their saved ones, because the user may still save them.
    pub(crate) replaces_saved_inputs: bool,
}

/// The edits that make windows fit. `--fix` and the dialogue write the same plan.
#[derive(Default)]
pub(crate) struct Plan {
    pub(crate) timeouts: EditPlan,
    /// The edits of the limits, which follow those of the timeouts.
    pub(crate) limits: LimitPlan,
}

impl Plan {
    /// Returns a message for each edit that is not made.
    pub(crate) fn refusals(&self) -> Vec<String> {
        let of_limits = self.limits.refusals.iter().map(LimitRefusal::describe);
        unique_in_order(self.timeouts.refusals.iter().cloned().chain(of_limits))
    }

    /// Returns the files before and after all edits.
    pub(crate) fn files(&self) -> EditedFiles {
        let mut files = self.timeouts.files.clone();
        for LimitEdit { before, after, .. } in &self.limits.edits {
            let [_, text] =
                files.entry(after.name().into()).or_insert_with(|| [before.clone(), before.clone()]);
            *text = after.clone();
        }
        files
    }
}

impl Sizing {
    /// Plans the advised timeouts, and the limits of each window whose timeout then fits.
    pub(crate) fn plan(
        &self,
        to_fix: &[CheckedWindow<'_>],
        options: PlanOptions<'_>,
    ) -> Result<Plan, SizingError> {
        let timeouts = self.plan_timeouts(to_fix, options)?;

        let mut fitting = Vec::new();
        for (index, window) in to_fix.iter().enumerate() {
            if window.fits_with(timeouts.timeout_of(index)) {
                fitting.push(window);
            }
        }
        let limits = self.plan_limits(&fitting, &timeouts, options)?;
        Ok(Plan { timeouts, limits })
    }

    /// Plans the edits that give each window its advised timeout, and that break no saved window.
    fn plan_timeouts(
        &self,
        to_fix: &[CheckedWindow<'_>],
        options: PlanOptions<'_>,
    ) -> Result<EditPlan, SizingError> {
        // The planner skips the windows that need no edit. Leaving them out here only saves loading their files.
        let queries: Vec<_> = to_fix
            .iter()
            .filter(|window| window.new_timeout().is_some())
            .map(CheckedWindow::newest)
            .collect();
        if queries.is_empty() {
            return Ok(EditPlan::default());
        }

        let saved = self.saved_windows_to_suit(&queries, options)?;
        let saved: Vec<_> = saved.iter().map(SizedClient::judge).collect();

        let sizer = self.sizer(options.profiles)?;
        let planner = Planner::new(&sizer, &Vec::from_iter(to_fix), &saved);
        let mut plan = planner.plan(to_fix, options.accepts_risk)?;

        let edited: Vec<_> = plan.files.values().map(|[_, new]| new).collect();
        for (name, rule) in self.harmful_files(&queries, Vec::new(), &edited, Severity::Error)? {
            plan.refuse_file(&name, &format!("the edit would cause the error {rule}"));
        }
        Ok(plan)
    }

    /// Plans the edits that raise the limits which a pause reaches, for the files that get no new error or warning.
    fn plan_limits(
        &self,
        windows: &[&CheckedWindow<'_>],
        timeouts: &EditPlan,
        options: PlanOptions<'_>,
    ) -> Result<LimitPlan, SizingError> {
        let mut solutions = windows.iter().flat_map(|window| &window.solutions);
        if solutions.all(|solution| solution.pause_limits.is_none()) {
            return Ok(LimitPlan::default());
        }

        let queries: Vec<_> = windows.iter().map(|window| window.newest()).collect();
        let saved = self.saved_windows_to_suit(&queries, options)?;
        let saved: Vec<_> = saved.iter().map(SizedClient::judge).collect();
        let sizer = self.sizer(options.profiles)?;
        let mut plan = limit_edits::find(&sizer, windows, &Vec::from_iter(&saved), &timeouts.files)?;

        let earlier: Vec<_> = timeouts.files.values().map(|[_, new]| new).collect();
        let edited: Vec<_> = plan.edits.iter().map(|edit| &edit.after).collect();
        for (name, rule) in self.harmful_files(&queries, earlier, &edited, Severity::Warning)? {
            plan.edits.retain(|edit| edit.after.name() != name);
            plan.refusals
                .push(LimitRefusal { file: name, reason: format!("they would cause the finding {rule}") });
        }
        Ok(plan)
    }

    /// Returns the saved windows that an edit for these `queries` must not break.
    fn saved_windows_to_suit(
        &self,
        queries: &[&Query],
        options: PlanOptions<'_>,
    ) -> Result<Vec<SizedClient>, SizingError> {
        let mut saved = self.saved_windows_of(queries)?;
        if options.replaces_saved_inputs {
            let name_of = |query: &Query| Some((query.pipeline.as_ref()?.name.clone(), query.owner()?.key()));
            let sized: HashSet<_> = queries.iter().map(|query| name_of(query)).collect();
            saved.retain(|client| !sized.contains(&name_of(client.newest())));
        }
        Ok(saved)
    }

    /// Sizes the saved windows of all clients that share a file with these writers or their consumers, as `check` would.
    pub(crate) fn saved_windows_of(&self, queries: &[&Query]) -> Result<Vec<SizedClient>, SizingError> {
        let clients = queries.iter().flat_map(|query| query.owner().into_iter().chain(query.consumers()));
        let sources = clients.flat_map(Participant::sources);
        let paths = sorted_unique(sources.map(|source| PathBuf::from(source.name())));
        let flags = Pipeline { client: self.flags.client.clone(), ..Pipeline::default() };
        let without_flags = Self { flags, given: None, input: None, ..self.with_paths(Vec::new()) };

        let mut sizer = without_flags.sizer(&[])?;
        let listing = Listing::of_files(&paths, None, &sizer.lookup, &mut NoNotices)?;
        let selected = select(&Selection::default(), &listing.saved, &listing.producers, &mut sizer)?;
        Ok(selected.windows.into_iter().flat_map(|window| window.clients.unwrap_or_default()).collect())
    }

    /// Returns each of the `edited` files that adds a finding to the `kept` ones, with the finding's rule. It tests them
    /// all at once, and one by one only if that finds something.
    fn harmful_files<'a>(
        &self,
        queries: &[&Query],
        mut kept: Vec<&'a Source>,
        edited: &[&'a Source],
        least: Severity,
    ) -> Result<Vec<(String, &'static str)>, SizingError> {
        let preview = Preview::new(self, queries, edited);
        if edited.is_empty() || preview.first_new_finding(&kept, edited, least)?.is_none() {
            return Ok(Vec::new());
        }

        let mut harmful = Vec::new();
        for file in edited {
            match preview.first_new_finding(&kept, &[file], least)? {
                Some(rule) => harmful.push((file.name().into(), rule)),
                None => kept.push(file),
            }
        }
        Ok(harmful)
    }
}
