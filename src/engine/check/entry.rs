//! The library's entry points for `check`, and the steps that every build has. `driver.rs` adds those that need the `system`
//! feature, and runs them all in order.

use std::{io, sync::Arc};

use crate::{
    analysis::report::Report,
    base::{
        source::Source,
        vfs::{Disk, FileSystem, Memory},
    },
    engine::{
        edit::{applied_fixes::report_applied_fixes, fixes},
        error::Error,
        load::{moved_files::verify_pipeline_files, release_notices::report_releases},
        notices::{Detail, NoNotices, Notices},
        parallel,
        pass::{
            fixed_file::{FixOptions, replace},
            run::{Pass, Run},
        },
        request::{
            applied::ReleaseOrigin,
            brokers::Brokers,
            file_request::FileRequest,
            options::RunOptions,
            scope::{Overrides, Scope},
        },
        rules::context::Context,
    },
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
    let given = Vec::from_iter(sources);
    let overrides = settings.into();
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
    pub fixes: FixOptions,
    /// If set, adds a suppression comment with this reason for each finding that fails the run.
    #[cfg(feature = "system")]
    pub add_suppressions: Option<String>,
    /// If set, reports only findings that are new or worse since the merge base with this git revision.
    #[cfg(feature = "system")]
    pub diff_base: Option<String>,
    /// The baseline to apply or write.
    #[cfg(feature = "system")]
    pub baselines: crate::engine::compare::baseline::Baselines,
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
        let request = FileRequest::new(file_system, &self.scope, notices)?;
        self.run_request(request, notices)
    }

    #[cfg(not(feature = "system"))]
    pub(in crate::engine) fn run_request(
        &self,
        mut request: FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<Run, Error> {
        let (pass, context) = self.first_pass(&request, notices)?;
        let mut pass = self.fix(pass, &mut request, &context, notices)?;
        pass.emit_final_notices(&request, notices);
        Ok(self.finish(pass, &request, notices))
    }

    /// Checks the files as they are, before any fix.
    pub(in crate::engine) fn first_pass(
        &self,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<(Pass, Context), Error> {
        let context = Context::new(request.inputs.iter(), &request.lookup, &self.brokers)?;
        verify_pipeline_files(request)?;
        let pass = Pass::new(request, &context, notices)?;
        Ok((pass, context))
    }

    /// Emits the notes about releases, and returns the result of the last pass.
    pub(in crate::engine) fn finish(
        &self,
        pass: Pass,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Run {
        pass.run.differences.emit_notes(notices);
        emit_release_notes(&pass, request.lookup.options(), notices);

        let Pass { mut run, clients, assumed, .. } = pass;
        crate::engine::pass::assumed_order::ask_once(&mut run, &assumed, &request.lookup);
        crate::engine::pass::other_builds::mention_other_builds(&mut run, &request.lookup);
        run.report.add_policy_remarks();
        if !self.fixes.writes() {
            run.piped = None;
        }
        run.details.clients = clients;
        run
    }

    /// Applies the fixes of the findings that `pass` reports. If they are written, the result describes the fixed files.
    pub(in crate::engine) fn fix(
        &self,
        mut pass: Pass,
        request: &mut FileRequest,
        context: &Context,
        notices: &mut dyn Notices,
    ) -> Result<Pass, Error> {
        let Some(level) = self.fixes.which else { return Ok(pass) };
        let writes_to_disk = self.fixes.writes() && request.lookup.file_system.is_on_disk();

        // Fix the files in memory, then write them.
        let changes = fixes::apply(&pass, level, request, context, notices)?;
        let results = parallel::map(changes, |change| {
            let fixes::FileChange { input, file, mut applied, rejected } = change;
            if let Some(side_effect) = rejected {
                return Err(Error::Write { path: input.shown.into(), error: io::Error::other(side_effect) });
            }
            if !file.circular.is_empty() {
                applied.clear();
            } else if writes_to_disk {
                replace(&input, file.before.source(), file.after.source())?;
            }
            Ok((file, applied))
        });

        // A file that cannot be written does not stop the others, but makes the run incomplete.
        let failed = results.iter().any(Result::is_err);
        let mut fixed = Vec::new();
        let mut applied = Vec::new();
        for result in results {
            match result {
                Ok((file, applied_to_file)) => {
                    fixed.push(file);
                    applied.extend(applied_to_file);
                }
                Err(error) => notices.error(&error),
            }
        }
        report_applied_fixes(&applied, self.fixes.writes(), notices);

        let is_edited = self.fixes.writes() && !fixed.is_empty();
        if is_edited {
            request.lookup = request.lookup.with_overlay(fixed.iter().map(|file| file.after.source()));
        }
        // The run compares its last pass again, which must have all findings for that.
        if is_edited || request.lookup.options().has_base || pass.run.report.hidden().next().is_some() {
            pass = Pass::new(request, context, notices)?;
        }
        pass.run.incomplete |= failed;
        pass.run.fixed = fixed;
        Ok(pass)
    }
}

/// Emits the notes about the releases of the checked files, except what the output itself says.
fn emit_release_notes(
    Pass { run, owners, clients, .. }: &Pass,
    options: &RunOptions,
    notices: &mut dyn Notices,
) {
    // The output names the assumed release, and a brief run leaves the reason for it to `-v`.
    if options.names_assumed_release && options.detail == Detail::Brief {
        return;
    }

    let is_in_output =
        options.names_assumed_release && clients.iter().any(|client| client.is_release_assumed);
    let files = owners.iter().map(|id| (&*run.tasks[*id].applied, &*run.report.file(*id).parsed));
    // The output gives no reason, so a note about an unclear build file is still needed.
    let files = files.filter(|(applied, parsed)| {
        !is_in_output || applied.releases_for_file(parsed).from != ReleaseOrigin::Nobody
    });
    report_releases(files, options.detail, notices);
}

/// Checks a scope, with `sources` overlaid on the files on disk.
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
