//! Drives a run of `check`: runs the rules, edits the files, drops the existing findings and builds the result.
//!
//! The command line, the language server and the library all reach `Check::run_all_steps`. A build without the `system`
//! feature has no git and writes no files, so it uses the shorter `run_request` in `entry.rs`.

use std::{collections::HashSet, path::PathBuf, sync::Arc};

use crate::{
    analysis::{
        rows::ListedClient,
        rule::{Evaluation, Proof},
    },
    base::{
        sort::sorted_unique,
        text::pluralize,
        version::VersionSet,
        vfs::{Disk, FileSystem},
    },
    engine::{
        check::entry::Check,
        compare::{
            base_pass::History,
            baseline::Coverage,
            diff_base,
            layouts::include_base_layout,
            newly_failing::baseline_step,
            previous_push,
            review::{Comparison, review},
        },
        edit::{fixes, suppressions},
        error::Error,
        notices::{NoNotices, Notices},
        pass::{
            details::RunDetails,
            run::{Pass, Run},
        },
        request::{
            applied::ReleaseProblem,
            file_request::FileRequest,
            options::RunOptions,
            rendering::built_dependencies::reveal_downloads,
            work_tree::{WorkTreeOptions, reject_unadded_policy},
        },
        rules::context::Context,
    },
    input::client::EvidenceLevel,
    kafka::Role,
    workspace::git::{Snapshot, WorkTree},
};

/// A repository, and the files of it that a run sees.
pub(super) type TrackedFiles = (Arc<WorkTree>, Arc<Snapshot>);

impl Check {
    /// Checks files on disk, with the options that only the commands have.
    pub(crate) fn run_with_options(
        &self,
        options: RunOptions,
        notices: &mut dyn Notices,
    ) -> Result<Run, Error> {
        let tracked = self.tracked_files(&options)?;
        self.run_all_steps(&mut self.find_files(tracked, options, notices)?, notices)
    }

    pub(in crate::engine) fn run_request(
        &self,
        mut request: FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<Run, Error> {
        request.lookup = request.lookup.with_options(self.complete_options(RunOptions::default()));
        self.run_all_steps(&mut request, notices)
    }

    /// Returns `options` with those that follow from the check's own.
    fn complete_options(&self, options: RunOptions) -> RunOptions {
        // A comparison pairs the clients of two revisions, and `--require` needs at least one, so the pass must list them.
        let has_base = self.diff_base.is_some();
        let lists_clients = options.lists_clients || has_base || options.required.is_some();
        RunOptions { lists_clients, has_base, ..options }
    }

    /// Turns the requested files into the result of the run.
    pub(super) fn run_all_steps(
        &self,
        request: &mut FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<Run, Error> {
        if let Some(revision) = &self.diff_base {
            include_base_layout(revision, &self.scope, &self.brokers, request);
        }
        let (mut pass, context) = self.first_pass(request, notices)?;

        // Edit the files. A step that writes them returns a new pass, which describes the edited files.
        if self.fixes.which.is_some() {
            self.keep_reported_findings(&mut pass, request, &context)?;
        }
        pass = self.fix(pass, request, &context, notices)?;
        pass = self.add_suppression_comments(pass, request, &context, notices)?;

        let comparison = self.drop_known_findings(&mut pass, request, &context, notices)?;
        if self.diff_base.is_some() {
            fixes::remove_declined(&mut pass, request, &context)?;
        }
        if self.requires_nothing(&pass, request) {
            notices.error(&Error::NothingRequired);
            pass.run.incomplete = true;
        }
        Ok(self.build_result(pass, comparison, request, notices))
    }

    /// Whether `--require` was given for directories without a producer or consumer. A comparison or a list of files may have none,
    /// because a commit need not touch one.
    fn requires_nothing(&self, pass: &Pass, request: &FileRequest) -> bool {
        let lookup = &request.lookup;
        lookup.options().required.is_some()
            && self.diff_base.is_none()
            && self
                .scope
                .roots()
                .iter()
                .any(|root| lookup.file_system.is_directory(&self.scope.here.join(root)))
            && pass.clients.iter().all(|client| client.evidence == EvidenceLevel::Test)
    }

    /// Applies the base revision and the baselines to the last pass of a run.
    fn drop_known_findings(
        &self,
        pass: &mut Pass,
        request: &FileRequest,
        context: &Context,
        notices: &mut dyn Notices,
    ) -> Result<Comparison, Error> {
        // These come after the edits, so that they appear once and describe the final files.
        pass.emit_final_notices(request, notices);

        let comparison = self.compare_with_base(pass, request, context, notices)?;
        pass.apply_baselines(&self.baselines, self.coverage(), comparison.base_lookup(), request, notices)?;
        self.compare_with_previous_push(pass, request, context, notices)?;
        Ok(comparison)
    }

    /// Finds the files to check, among the `tracked` ones or else on the disk.
    pub(super) fn find_files(
        &self,
        tracked: Option<TrackedFiles>,
        options: RunOptions,
        notices: &mut dyn Notices,
    ) -> Result<FileRequest, Error> {
        let (work_tree, file_system): (_, Arc<dyn FileSystem>) = match tracked {
            Some((work_tree, files)) => (Some(work_tree), files),
            None => (None, Arc::new(Disk)),
        };

        // With a record of its inputs, a comparison can skip a base revision in which none of them differs.
        let find = if self.diff_base.is_some() { FileRequest::recorded } else { FileRequest::new };
        let mut request = find(file_system, &self.scope, notices)?;
        request.work_tree = work_tree;
        request.lookup = request.lookup.with_options(self.complete_options(options));

        request.reject_empty_input()?;
        Ok(request)
    }

    /// Returns the absolute paths that the command line names.
    pub(super) fn named_paths(&self) -> impl Iterator<Item = PathBuf> {
        let of_flags = [&self.scope.config, &self.brokers.file, &self.baselines.known];
        self.scope.paths.iter().chain(of_flags.into_iter().flatten()).map(|path| self.scope.here.join(path))
    }

    /// Returns the files that git tracks, and the untracked ones that the user named or a render needs. `None` if the run
    /// reads all files on the disk.
    pub(super) fn tracked_files(&self, options: &RunOptions) -> Result<Option<TrackedFiles>, Error> {
        if !options.tracked_only {
            return Ok(None);
        }
        let in_work_tree = WorkTreeOptions {
            here: &self.scope.here,
            reads_index: options.reads_index,
            config: self.scope.config.as_deref(),
            baseline: self.baselines.known.as_deref(),
        };
        let work_tree = in_work_tree.open()?;

        let mut tracked = work_tree.tracked_files(self.named_paths())?;
        if options.reads_index && self.scope.config.is_none() && !self.scope.isolated {
            reject_unadded_policy(&work_tree, &tracked, &self.scope.here)?;
        }
        if options.renderer.is_some() {
            reveal_downloads(&work_tree, &mut tracked);
        }
        Ok(Some((Arc::new(work_tree), Arc::new(tracked))))
    }

    /// Applies `--add-suppressions`, and checks the files again with their new comments.
    fn add_suppression_comments(
        &self,
        pass: Pass,
        request: &mut FileRequest,
        context: &Context,
        notices: &mut dyn Notices,
    ) -> Result<Pass, Error> {
        let Some(reason) = &self.add_suppressions else { return Ok(pass) };
        // A missing path may be a word of a reason without quotes.
        if request.failed {
            return Ok(pass);
        }

        let recheck = |request: &FileRequest| {
            self.findings_to_accept(Pass::new(request, context, &mut NoNotices)?, request, context)
        };
        let mut to_accept = self.findings_to_accept(pass, request, context)?;
        suppressions::reject_if_forbidden(&to_accept.run, request)?;
        let had_findings = !to_accept.run.report.findings.is_empty();

        // In a comparison, an error that is accepted uncovers the losses that it stood for.
        let mut changed_files = HashSet::new();
        let rounds = if self.diff_base.is_some() { 2 } else { 1 };
        for round in 1..=rounds {
            let notices: &mut dyn Notices = if round == 1 { notices } else { &mut NoNotices };
            let changed = suppressions::add_suppressions(to_accept, reason, request, recheck, notices)?;
            changed_files.extend(changed.iter().map(|source| source.name().to_owned()));
            request.lookup = request.lookup.with_overlay(changed.iter());
            if changed.is_empty() || round == rounds {
                break;
            }

            to_accept = recheck(request)?;
            if to_accept.run.report.findings.is_empty() {
                break;
            }
        }

        let hint = if had_findings || self.diff_base.is_some() {
            ""
        } else {
            ", because no finding fails this run; to accept a loss that the hook reports, add --diff-base HEAD"
        };
        notices.note(&format!("comments added to {}{hint}", pluralize(changed_files.len(), "file")));
        Pass::new(request, context, notices)
    }

    /// Hides the findings that the run would not report. Every edit starts from this result.
    fn keep_reported_findings(
        &self,
        pass: &mut Pass,
        request: &FileRequest,
        context: &Context,
    ) -> Result<(), Error> {
        let comparison = self.compare_with_base(pass, request, context, &mut NoNotices)?;
        self.hide_baseline_entries(pass, &comparison, request)?;
        self.compare_with_previous_push(pass, request, context, &mut NoNotices)
    }

    /// Applies the baselines without writing or reporting anything.
    fn hide_baseline_entries(
        &self,
        pass: &mut Pass,
        comparison: &Comparison,
        request: &FileRequest,
    ) -> Result<(), Error> {
        // A baseline that this run writes may not exist yet.
        if self.baselines.write {
            return Ok(());
        }
        pass.apply_baselines(
            &self.baselines,
            self.coverage(),
            comparison.base_lookup(),
            request,
            &mut NoNotices,
        )
    }

    /// Keeps only the findings that fail the run. With a base revision, those are the ones that block the change.
    fn findings_to_accept(
        &self,
        mut pass: Pass,
        request: &FileRequest,
        context: &Context,
    ) -> Result<Pass, Error> {
        self.keep_reported_findings(&mut pass, request, context)?;

        let findings = std::mem::take(&mut pass.run.report.findings);
        pass.run.report.findings =
            findings.into_iter().filter(|finding| pass.run.is_failed_by(finding)).collect();
        Ok(pass)
    }

    /// Drops the findings that the base revision already has, if there is one, and adds the lost guarantees.
    fn compare_with_base(
        &self,
        pass: &mut Pass,
        request: &FileRequest,
        context: &Context,
        notices: &mut dyn Notices,
    ) -> Result<Comparison, Error> {
        let Some(revision) = &self.diff_base else { return Ok(Comparison::default()) };
        self.baselines.record_as_inputs(&request.lookup, &pass.run);
        let history = History::open(&self.scope, &self.brokers, request)?;
        diff_base::apply(revision, &history, &self.baselines, context, pass, notices)
    }

    /// Adds the findings that fail a comparison with the commit before a push, if the run has that second base.
    fn compare_with_previous_push(
        &self,
        pass: &mut Pass,
        request: &FileRequest,
        context: &Context,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let Some(commit) = &request.lookup.options().before_push else { return Ok(()) };

        let mut since_push = Pass::new(request, context, &mut NoNotices)?;
        let history = History::open(&self.scope, &self.brokers, request)?;
        let comparison =
            diff_base::apply(commit, &history, &self.baselines, context, &mut since_push, &mut NoNotices)?;
        self.hide_baseline_entries(&mut since_push, &comparison, request)?;

        previous_push::add_failures(&since_push, pass);
        notices.note(&format!("also compared with {commit:.9}, the commit before this push"));
        Ok(())
    }

    fn coverage(&self) -> Coverage {
        match self.diff_base {
            Some(_) => Coverage::NewFindings,
            None if self.scope.overrides.filters_rules() => Coverage::SomeRules,
            None => Coverage::All,
        }
    }

    /// Builds the result from the last pass: the report, and the facts for its summary and its review.
    fn build_result(
        &self,
        mut pass: Pass,
        comparison: Comparison,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Run {
        let baseline_step =
            self.diff_base.as_ref().and_then(|_| baseline_step(&self.baselines, &request.lookup, &pass.run));
        let (review, new_gaps) = review(comparison, &self.baselines, request, &mut pass);

        let met_as_written = count_met_as_written(&pass.clients, &pass.evaluations);
        let unapplied = unapplied_requirements(&pass, request);
        let (assumed, release_problem) = assumed_releases(&pass);
        let readers_at_risk = pass.readers_at_risk.take();

        let mut run = self.finish(pass, request, notices);
        run.details = RunDetails {
            met_as_written,
            unapplied,
            readers_at_risk,
            assumed,
            release_problem,
            review,
            new_gaps,
            baseline_step,
            ..run.details
        };
        run
    }
}

/// Returns the releases that were assumed for the checked files, except those of brokers, and the first problem among
/// their reasons.
fn assumed_releases(Pass { run, owners, .. }: &Pass) -> (VersionSet, Option<ReleaseProblem>) {
    let mut files = owners
        .iter()
        .map(|id| (&run.tasks[*id].applied, run.report.file(*id)))
        .filter(|(_, file)| file.roles != [Role::Broker]);
    let guessed = files.clone().filter_map(|(applied, file)| applied.guessed_releases(&file.parsed));
    let problem = files.find_map(|(applied, file)| applied.release_problem(&file.parsed));
    (guessed.fold(VersionSet::NONE, |releases, guess| releases.union(guess.releases)), problem)
}

/// Returns the origin and the role of each required guarantee that applied to no client.
fn unapplied_requirements(pass: &Pass, request: &FileRequest) -> Vec<(String, Role)> {
    let of_flag = request.lookup.options().required.clone();
    let of_files =
        pass.run.tasks.iter().flat_map(|task| task.applied.project.requirements(task.input.shown.as_ref()));
    let mut seen = HashSet::new();
    let requirements =
        of_flag.into_iter().chain(of_files).filter(|requirement| seen.insert(Arc::as_ptr(requirement)));

    let applied: HashSet<_> = pass
        .evaluations
        .iter()
        .flat_map(|evaluation| &evaluation.applied)
        .map(|(origin, role)| (&**origin, *role))
        .collect();

    let mut unapplied = Vec::new();
    for requirement in requirements {
        // A client that was not read has a finding of its own.
        let guarantees = requirement.guarantees.iter().filter(|guarantee| {
            !applied.contains(&(&*requirement.origin, guarantee.role()))
                && !pass.clients.iter().any(|row| row.role.is_none() && row.may_need(**guarantee))
        });
        unapplied.extend(guarantees.map(|guarantee| (requirement.origin.clone(), guarantee.role())));
    }
    sorted_unique(unapplied)
}

fn count_met_as_written(clients: &[ListedClient], evaluations: &[Evaluation]) -> usize {
    let demands = evaluations.iter().flat_map(|evaluation| &evaluation.demands);
    let keys: HashSet<_> =
        demands.filter(|(.., proof)| *proof == Proof::AsWritten).map(|(key, ..)| key).collect();
    let rows =
        clients.iter().filter(|row| !row.is_redundant && row.keys.iter().any(|key| keys.contains(key)));
    rows.map(ListedClient::id).collect::<HashSet<_>>().len()
}
