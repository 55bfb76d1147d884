//! The entry points of `check`, which run every step from paths to the report.

use std::{io, sync::Arc};

use super::{
    Error, NoNotices, Notices,
    edit::fixes,
    load::release_notices::report_releases,
    parallel,
    pass::{
        fixed_file::{FixOptions, write},
        run::{Pass, Run},
    },
    request::{
        brokers::Brokers,
        file_request::FileRequest,
        scope::{Overrides, Scope},
    },
    rules::context::Context,
};
#[cfg(feature = "system")]
use super::{
    compare::{
        baseline::{Baselines, Coverage},
        diff_base,
        review::{Comparison, review},
    },
    edit::suppressions,
    request::lookup::GateOptions,
};
#[cfg(feature = "system")]
use crate::analysis::report::{NotChecked, Review};
use crate::{
    analysis::report::Report,
    analysis::rule::ListedClient,
    base::source::Source,
    base::vfs::{Disk, FileSystem, Memory},
};

/// Checks one configuration in memory. `name` is its display path. `settings` is either a release in the
/// syntax of `--client`, or [`Overrides`] for further options.
///
/// No files are read, not even the project configuration or build files.
///
/// # Errors
/// Fails if `settings` contains an unknown release or rule.
pub fn lint(
    name: impl Into<String>,
    text: impl Into<Vec<u8>>,
    settings: impl Into<Overrides>,
) -> Result<Report, Error> {
    lint_all([Source::new(name, text.into())], settings)
}

/// Checks several configurations like [`lint`], and also runs the cross-file rules on sources in the same
/// directory.
pub fn lint_all(
    sources: impl IntoIterator<Item = Source>,
    settings: impl Into<Overrides>,
) -> Result<Report, Error> {
    let (given, overrides) = (Vec::from_iter(sources), settings.into());
    overrides.check_names(&mut NoNotices)?;
    if given.is_empty() {
        return Ok(Report::default());
    }
    let scope = Scope { given, isolated: true, overrides, ..Scope::default() };
    Check { scope, ..Check::default() }
        .run_in(Arc::new(Memory::default()), &mut NoNotices)
        .map(|run| run.report)
}

/// The inputs and options of a lint run: the library equivalent of `ackward check`.
///
/// Start from the default, set the fields that you need and call `run` or `run_in`. Files are only modified
/// if fixes, suppression comments or a new baseline are requested.
#[derive(Debug, Default)]
pub struct Check {
    /// The files, and the settings that apply to them.
    pub scope: Scope,
    /// The broker configuration to check the clients against.
    pub brokers: Brokers,
    /// Which fixes to apply, and whether to write them.
    pub mending: FixOptions,
    /// If set, adds a suppression comment with this reason for each finding.
    #[cfg(feature = "system")]
    pub add_suppressions: Option<String>,
    /// If set, reports only findings that are new or worse since the merge base with this git revision.
    #[cfg(feature = "system")]
    pub diff_base: Option<String>,
    /// The baseline to apply or write.
    #[cfg(feature = "system")]
    pub baselines: Baselines,
}

/// The clients found in a run, and what a reviewer needs to know about it.
pub(crate) struct GateResult {
    /// The clients with their guarantees. Empty unless the options or `diff_base` require them.
    #[cfg_attr(not(feature = "system"), expect(dead_code, reason = "only the command line reads it"))]
    pub(crate) clients: Vec<ListedClient>,
    #[cfg(feature = "system")]
    pub(crate) review: Review,
    /// The gaps that the base revision does not have.
    #[cfg(feature = "system")]
    pub(crate) new_gaps: Vec<NotChecked>,
}

impl Check {
    /// Checks files on the disk.
    pub fn run(&self, notices: &mut dyn Notices) -> Result<Run, Error> {
        self.run_in(Arc::new(Disk), notices)
    }

    /// Checks files in any file system. Wrap it in a [`Recording`](crate::vfs::Recording) to learn which files
    /// the result depends on.
    ///
    /// Fixes and baselines are written only if the file system is on the disk. `diff_base` runs git on the disk.
    pub fn run_in(&self, file_system: Arc<dyn FileSystem>, notices: &mut dyn Notices) -> Result<Run, Error> {
        self.run_request(FileRequest::new(file_system, &self.scope, notices)?, notices)
    }

    /// Checks files on disk, with additional options that cannot be added to `Check` without a breaking
    /// change.
    #[cfg(feature = "system")]
    pub(crate) fn run_with_gate_options(
        &self,
        gate: GateOptions,
        notices: &mut dyn Notices,
    ) -> Result<(Run, GateResult), Error> {
        let open = || crate::workspace::git::WorkTree::at(&self.scope.here).map(Arc::new);
        let work_tree = gate.tracked_only.then(open).transpose()?;
        let file_system: Arc<dyn FileSystem> = if let Some(work_tree) = &work_tree {
            let options = [&self.scope.config, &self.brokers.file, &self.baselines.known];
            let named = self.scope.paths.iter().chain(options.into_iter().flatten());
            let mut tracked = work_tree.tracked_files(named.map(|path| self.scope.here.join(path)))?;
            if gate.renderer.is_some() {
                super::request::rendering::built_dependencies::reveal_downloads(work_tree, &mut tracked);
            }
            Arc::new(tracked)
        } else {
            Arc::new(Disk)
        };
        let find = if self.diff_base.is_some() { FileRequest::recorded } else { FileRequest::new };
        let mut request = FileRequest { work_tree, ..find(file_system, &self.scope, notices)? };
        request.lookup.gate = gate;
        request.reject_empty_input()?;
        self.run_all_stages(request, notices)
    }

    pub(super) fn run_request(&self, request: FileRequest, notices: &mut dyn Notices) -> Result<Run, Error> {
        self.run_all_stages(request, notices).map(|(run, _)| run)
    }

    fn run_all_stages(
        &self,
        mut request: FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<(Run, GateResult), Error> {
        #[cfg(feature = "system")]
        {
            request.lookup.gate.lists_clients |= self.diff_base.is_some();
        }
        let context = Context::new(request.inputs.iter(), &request.lookup, &self.brokers)?;
        let pass = Pass::new(&request, &context, notices)?;
        let mut pass = self.fix(pass, &mut request, &context, notices)?;
        #[cfg(feature = "system")]
        if let Some(reason) = &self.add_suppressions {
            let check = |request: &FileRequest| {
                self.with_lost_guarantees(Pass::new(request, &context, &mut NoNotices)?, request)
            };
            let first = self.with_lost_guarantees(pass, &request)?;
            let changed = suppressions::add_suppressions(first, reason, &request, check, notices)?;
            request.lookup = request.lookup.with_overlay(changed.iter());
            pass = Pass::new(&request, &context, notices)?;
        }
        pass.emit_final_notices(&request, notices);
        #[cfg(feature = "system")]
        let comparison = self.suppress_existing_findings(&mut pass, &request, notices)?;
        #[cfg(feature = "system")]
        let (review, new_gaps) = review(comparison, &self.baselines, &request, &mut pass);
        let Pass { run, owners, clients, .. } = pass;
        run.differences.emit_notes(notices);
        let files = owners.iter().map(|id| (&*run.tasks[id.0].applied, &*run.report.file(*id).document));
        report_releases(files, request.lookup.gate.detail, notices);
        let result = GateResult {
            clients,
            #[cfg(feature = "system")]
            review,
            #[cfg(feature = "system")]
            new_gaps,
        };
        Ok((Run { piped: run.piped.filter(|_| self.mending.writes()), ..run }, result))
    }

    /// Applies fixes. If they are written, the result describes the fixed files.
    fn fix(
        &self,
        mut pass: Pass,
        request: &mut FileRequest,
        context: &Context,
        notices: &mut dyn Notices,
    ) -> Result<Pass, Error> {
        let Some(level) = self.mending.which else { return Ok(pass) };
        let writes = self.mending.writes() && request.lookup.file_system.is_on_disk();
        let results = parallel::map(fixes::apply(&pass, level, request, context, notices)?, |change| {
            let fixes::FileChange { input, file, rejected } = change;
            if let Some(side_effect) = rejected {
                return Err(Error::Write { path: input.shown.into(), error: io::Error::other(side_effect) });
            }
            if writes && file.circular.is_empty() {
                write(&input, file.before.source(), file.after.source())?;
            }
            Ok(file)
        });
        let failed = results.iter().any(Result::is_err);
        let fixed: Vec<_> = results
            .into_iter()
            .filter_map(|result| result.map_err(|error| notices.error(&error)).ok())
            .collect();
        if self.mending.writes() && !fixed.is_empty() {
            request.lookup = request.lookup.with_overlay(fixed.iter().map(|file| file.after.source()));
            pass = Pass::new(request, context, notices)?;
        }
        pass.run.incomplete |= failed;
        pass.run.mended = fixed;
        Ok(pass)
    }

    /// Adds the guarantees that were lost since the base revision to all other findings, old or new.
    #[cfg(feature = "system")]
    fn with_lost_guarantees(&self, mut pass: Pass, request: &FileRequest) -> Result<Pass, Error> {
        if let Some(revision) = &self.diff_base {
            let others = pass.run.report.findings.clone();
            diff_base::apply(revision, &self.scope, &self.brokers, request, &mut pass, &mut NoNotices)?;
            let is_new_gap = |finding: &crate::analysis::finding::Finding| {
                finding.rule == "not-checked" && !others.contains(finding)
            };
            pass.run
                .report
                .findings
                .retain(|finding| finding.rule == "guarantee-lost" || is_new_gap(finding));
            pass.run.report.findings.extend(others);
        }
        Ok(pass)
    }

    /// Drops the findings that the base revision or the baseline already has.
    #[cfg(feature = "system")]
    fn suppress_existing_findings(
        &self,
        pass: &mut Pass,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<Comparison, Error> {
        let comparison = match &self.diff_base {
            Some(revision) => {
                self.baselines.record_as_inputs(&request.lookup, &pass.run);
                diff_base::apply(revision, &self.scope, &self.brokers, request, pass, notices)?
            }
            None => Comparison::default(),
        };
        let coverage = match self.diff_base {
            Some(_) => Coverage::NewFindings,
            None if self.scope.overrides.filters_rules() => Coverage::SomeRules,
            None => Coverage::All,
        };
        pass.apply_baselines(&self.baselines, coverage, request, notices)?;
        Ok(comparison)
    }
}

/// Checks a scope, with `sources` overlaid on the files on disk.
#[cfg(feature = "system")]
pub(crate) fn check_with_overlay<'a>(
    scope: Scope,
    sources: impl IntoIterator<Item = &'a Source>,
) -> Result<Report, Error> {
    let mut files = Memory::over(Arc::new(Disk));
    for source in sources {
        files.insert(scope.here.join(source.name()), source.bytes());
    }
    Ok(Check { scope, ..Check::default() }.run_in(Arc::new(files), &mut NoNotices)?.report)
}
