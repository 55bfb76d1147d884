//! Suppresses the findings in baseline files, and writes new baselines.

use std::{
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    analysis::fix::write_new,
    analysis::report::Report,
    analysis::report::{Baseline, BaselineRoot, DEFAULT_FILE, Known},
    analysis::rule::{RuleSet, rule},
    analysis::suppress::{Suppressed, SuppressedBy},
    base::sort::sorted_unique,
    base::source::{Source, normalize_path, slash_path},
    base::text::pluralize,
    base::vfs::{Disk, FileSystem, read_unrestricted},
    engine::lint::{
        Error, Notices,
        pass::run::{Pass, Run},
        request::{file_request::FileRequest, lookup::Lookup},
    },
    workspace::git::display_path_in,
};

/// Options for reading and writing a baseline of accepted findings.
#[derive(Clone, Debug, Default)]
pub struct Baselines {
    /// The baseline file to read.
    pub known: Option<PathBuf>,
    /// Whether to write the findings to a baseline. If the `known` file exists, only removes its fixed
    /// findings.
    pub write: bool,
    /// The file to write, if it differs from the default.
    pub target: Option<PathBuf>,
}

/// The completeness of a report, used to decide which unmatched baseline entries are stale.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Coverage {
    All,
    /// `--select` or `--ignore` left out rules.
    SomeRules,
    /// `--diff-base` left out the findings that the base commit already has.
    NewFindings,
}

impl Coverage {
    /// Returns a predicate that tests whether `run` contains all findings of a rule. It is false for a rule
    /// disabled in any file, since unreported findings may exist.
    fn fully_checked_rules(self, run: &Run) -> impl Fn(&str) -> bool + Copy + use<> {
        let rules =
            run.tasks.iter().fold(RuleSet::ALL, |rules, task| rules.and(task.applied.selection.rules));
        move |id| self != Self::NewFindings && rule(id).is_some_and(|rule| rules.contains(rule))
    }
}

impl Pass {
    /// Suppresses the findings that a baseline has.
    pub(crate) fn apply_baselines(
        &mut self,
        baselines: &Baselines,
        coverage: Coverage,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let Self { run, unaffected, .. } = self;
        // The baseline needs every finding of a listed file, or it would treat the missing ones as fixed.
        run.report.findings.extend(unaffected.iter().cloned());
        let result = baselines.apply_project_baselines(&request.lookup, coverage, run, notices);
        run.report.findings.retain(|finding| !unaffected.contains(finding));
        run.report.suppressed.retain(|known| !unaffected.contains(&known.finding));
        result
    }
}

impl Baselines {
    /// Suppresses the findings in the baseline, reports stale entries, and writes the baseline if requested.
    pub fn apply(&self, run: &mut Run, working_dir: &Path, notices: &mut dyn Notices) -> Result<(), Error> {
        self.apply_in(Arc::new(Disk), Coverage::All, run, working_dir, notices)
    }

    /// Applies the explicitly specified baseline, or else the baselines configured in the run's
    /// `ackward.toml` files.
    fn apply_project_baselines(
        &self,
        lookup: &Lookup,
        coverage: Coverage,
        run: &mut Run,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let files = &lookup.file_system;
        let working_dir = &lookup.here;
        if self.write {
            let configured = configured_paths(lookup, run);
            let only = configured.first().filter(|_| configured.len() == 1 && self.known.is_none());
            let target = self.target.as_ref().or(only).cloned();
            let path = target.clone().or_else(|| self.known.clone()).unwrap_or_else(|| DEFAULT_FILE.into());
            Self { target, ..self.clone() }.apply_in(
                Arc::clone(files),
                coverage,
                run,
                working_dir,
                notices,
            )?;
            let is_configured = configured
                .iter()
                .any(|one| normalize_path(working_dir.join(one)) == normalize_path(working_dir.join(&path)));
            let display_name = slash_path(&path);
            if is_configured {
                notices.note(&format!("next, commit {display_name}"));
            } else if self.known.is_none() {
                notices.note(&format!(
                    "next, add `baseline = {display_name:?}` to ackward.toml and commit both files"
                ));
            }
            return Ok(());
        }
        let baselines = self.paths_to_read(lookup, run);
        for path in baselines.iter().filter(|_| lookup.gate.tracked_only) {
            let file = normalize_path(working_dir.join(path));
            if Disk.is_file(&file) && !files.is_file(&file) {
                notices.note(&format!("--tracked hides {}; add it to git", slash_path(path)));
            }
        }
        let files = BaselineFiles { file_system: Arc::clone(files), working_dir };
        let ran = coverage.fully_checked_rules(run);
        if baselines.is_empty() {
            return Ok(());
        }
        // Compare each baseline with all findings, so that an entry does not look stale because another
        // baseline covers it too.
        let mut covered = restore_old_findings(&mut run.report);
        for path in &baselines {
            let missing =
                || if self.known.is_some() { not_found_error(path) } else { not_written_error(path) };
            let comparison =
                files.read(path)?.ok_or_else(missing)?.compare(&run.report, &files.baseline_root(path), ran);
            covered.iter_mut().zip(comparison.covered).for_each(|(by_any, by_this)| *by_any |= by_this);
            if coverage != Coverage::NewFindings {
                report_stale(path, &comparison.stale, notices);
            }
        }
        Baseline::suppress(&mut run.report, &covered);
        Ok(())
    }

    pub(super) fn paths_to_read(&self, lookup: &Lookup, run: &Run) -> Vec<PathBuf> {
        match &self.known {
            Some(named) => vec![named.clone()],
            None if lookup.gate.ignores_baseline => Vec::new(),
            None => configured_paths(lookup, run),
        }
    }

    /// Accesses the baseline files, so that a change to one of them alone is compared with the base revision.
    pub(crate) fn record_as_inputs(&self, lookup: &Lookup, run: &Run) {
        for path in self.paths_to_read(lookup, run) {
            drop(lookup.file_system.read(&normalize_path(lookup.here.join(path))));
        }
    }

    /// Returns, for each finding, whether a valid baseline covers it.
    pub(super) fn covered(&self, lookup: &Lookup, run: &Run) -> Vec<bool> {
        let files = BaselineFiles { file_system: Arc::clone(&lookup.file_system), working_dir: &lookup.here };
        let compare = |path: PathBuf| {
            Some(
                files.read(&path).ok()??.compare(&run.report, &files.baseline_root(&path), |_| false).covered,
            )
        };
        let each: Vec<_> = self.paths_to_read(lookup, run).into_iter().filter_map(compare).collect();
        (0..run.report.findings.len()).map(|index| each.iter().any(|covered| covered[index])).collect()
    }

    /// Like [`Self::covered`], but an entry that fits several findings goes to one that `is_old` marks.
    pub(super) fn covered_with_old_first(
        &self,
        lookup: &Lookup,
        run: &mut Run,
        is_old: &[bool],
    ) -> Vec<bool> {
        let mut order: Vec<usize> = (0..is_old.len()).collect();
        order.sort_by_key(|index| !is_old[*index]);

        let reordered = order.iter().map(|index| run.report.findings[*index].clone()).collect();
        let original = std::mem::replace(&mut run.report.findings, reordered);
        let results = self.covered(lookup, run);
        run.report.findings = original;

        let mut covered = vec![false; order.len()];
        for (index, is_covered) in order.into_iter().zip(results) {
            covered[index] = is_covered;
        }
        covered
    }

    /// Returns the findings that a comment or a baseline file accepts. `run` is left unchanged.
    ///
    /// The report marks the findings that the base revision already had as suppressed by a baseline too. To tell the
    /// two kinds apart, this matches the baseline files again.
    pub(crate) fn exceptions(&self, lookup: &Lookup, run: &mut Run) -> Vec<Suppressed> {
        let files = BaselineFiles { file_system: Arc::clone(&lookup.file_system), working_dir: &lookup.here };
        let paths = self.paths_to_read(lookup, run);
        let report = &mut run.report;
        let suppressed_by = |by| report.suppressed.iter().filter(move |one| one.by == by);
        let mut exceptions: Vec<_> = suppressed_by(SuppressedBy::Comment).cloned().collect();
        if paths.is_empty() {
            return exceptions;
        }
        let hidden = suppressed_by(SuppressedBy::Baseline).map(|one| &one.finding);
        let all = hidden.chain(&report.findings).cloned().collect();
        let reported = std::mem::replace(&mut report.findings, all);
        for path in paths {
            // The base revision may have no valid baseline.
            let Ok(Some(baseline)) = files.read(&path) else { continue };
            let start = report.suppressed.len();
            baseline.apply(report, &files.baseline_root(&path), |_| false);
            exceptions.extend(report.suppressed.drain(start..));
        }
        report.findings = reported;
        exceptions
    }

    fn apply_in(
        &self,
        file_system: Arc<dyn FileSystem>,
        coverage: Coverage,
        run: &mut Run,
        working_dir: &Path,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let files = BaselineFiles { file_system, working_dir };
        let ran = coverage.fully_checked_rules(run);
        let report = &mut run.report;
        let known =
            self.known.as_ref().map(|path| files.read(path).map(|known| (path, known))).transpose()?;
        match known {
            Some((path, Some(known))) => {
                let stale = known.apply(report, &files.baseline_root(path), ran);
                if self.write {
                    self.write_pruned(&files, path, &known.without(&stale), stale.len(), notices)
                } else {
                    report_stale(path, &stale, notices);
                    Ok(())
                }
            }
            Some((path, None)) if !self.write => Err(not_found_error(path)),
            _ if self.write => {
                let path = self
                    .target
                    .clone()
                    .or_else(|| self.known.clone())
                    .unwrap_or_else(|| PathBuf::from(DEFAULT_FILE));
                let base = files.baseline_root(&path);
                let mut found = Baseline::of(report, &base);
                if let Some(earlier) = files.read(&path)? {
                    let (of_checked_rules, of_other_rules) =
                        earlier.split_by_rule(|id| coverage == Coverage::All || ran(id));
                    found =
                        found.with_unchecked_files(&of_checked_rules, report, &base).union(of_other_rules);
                }
                files.write(&path, &found)?;
                notices.note(&format!(
                    "{}: {} written",
                    slash_path(&path),
                    pluralize(found.len(), "finding")
                ));
                found.apply(report, &base, ran);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn write_pruned(
        &self,
        files: &BaselineFiles<'_>,
        path: &Path,
        remaining: &Baseline,
        dropped: usize,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let path = self.target.clone().unwrap_or_else(|| path.to_owned());
        files.write(&path, remaining)?;
        notices.note(&format!(
            "{}: {} left, {dropped} dropped",
            slash_path(&path),
            pluralize(remaining.len(), "finding")
        ));
        Ok(())
    }
}

/// Moves the findings that a base revision had back among the others, and returns for each finding whether it is one.
///
/// They come first, so that they use up their baseline entries. Otherwise such an entry would cover a new copy.
fn restore_old_findings(report: &mut Report) -> Vec<bool> {
    let old = report.suppressed.extract_if(.., |one| one.by == SuppressedBy::Baseline);
    let old: Vec<_> = old.map(|one| one.finding).collect();

    let was_old = [vec![true; old.len()], vec![false; report.findings.len()]].concat();
    report.findings.splice(..0, old);
    was_old
}

/// Returns the baselines that the run's `ackward.toml` files name.
fn configured_paths(lookup: &Lookup, run: &Run) -> Vec<PathBuf> {
    let paths = sorted_unique(run.tasks.iter().filter_map(|task| task.applied.project.baseline()));
    paths.into_iter().map(|path| display_path_in(&*lookup.file_system, path, &lookup.here).into()).collect()
}

fn not_found_error(path: &Path) -> Error {
    Error::NoSuchPath { path: slash_path(path), named: path.into() }
}

/// Returns the error for a baseline that `ackward.toml` names before it exists.
fn not_written_error(path: &Path) -> Error {
    let message = "no such file or directory; run `ackward --write-baseline` to create it";
    Error::Read { path: slash_path(path), error: io::Error::new(io::ErrorKind::NotFound, message) }
}

/// Reports baseline entries that no longer match a finding.
fn report_stale(path: &Path, stale: &[Known], notices: &mut dyn Notices) {
    for entry in stale {
        notices.note(&format!("{}: stale baseline entry: {entry}", slash_path(path)));
    }
    if !stale.is_empty() {
        notices.note("use --write-baseline with --baseline to remove stale entries");
    }
}

/// Reads and writes baseline files relative to the working directory.
struct BaselineFiles<'a> {
    file_system: Arc<dyn FileSystem>,
    working_dir: &'a Path,
}

impl BaselineFiles<'_> {
    fn baseline_root(&self, path: &Path) -> BaselineRoot {
        BaselineRoot::in_file_system(Arc::clone(&self.file_system), path, self.working_dir)
    }

    /// Reads a baseline, or returns `None` if the file does not exist.
    fn read(&self, path: &Path) -> Result<Option<Baseline>, Error> {
        let display_name = slash_path(path);
        match read_unrestricted(&*self.file_system, &normalize_path(self.working_dir.join(path))) {
            Ok(bytes) => Ok(Some(Baseline::read(&Source::new(display_name, bytes))?)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(Error::Read { path: display_name, error }),
        }
    }

    fn write(&self, path: &Path, baseline: &Baseline) -> Result<(), Error> {
        if !self.file_system.is_on_disk() {
            return Err(Error::Write { path: path.into(), error: io::ErrorKind::ReadOnlyFilesystem.into() });
        }
        let mut bytes = Vec::new();
        baseline.write(&mut bytes).map_err(|error| Error::Write { path: path.into(), error })?;
        write_new(&normalize_path(self.working_dir.join(path)), &bytes)
            .map_err(|error| Error::Mend { path: slash_path(path), error })
    }
}
