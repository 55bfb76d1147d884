//! Findings that are known already are kept back, or become known.

use std::{
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{Error, Notices, lookup::Lookup, run::Run};
use crate::{
    analysis::fix::write_new,
    analysis::report::{Base, Baseline, DEFAULT_FILE, Known},
    analysis::rule::{RuleSet, rule},
    base::sort::sorted_unique,
    base::source::{Source, plain, slashed},
    base::spoken::counted,
    base::vfs::{Disk, FileSystem, read_named},
    workspace::git::shown_in,
};

/// Which findings are known already, and which are to be.
#[derive(Clone, Debug, Default)]
pub struct Baselines {
    /// The file of those that are known.
    pub known: Option<PathBuf>,
    /// Whether what is found is written to a file; beside `known`, what is mended is dropped from it.
    pub write: bool,
    /// The file that is written, where it has another name than usual.
    pub target: Option<PathBuf>,
}

/// Which of the findings in its files a report has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Coverage {
    All,
    /// `--select` or `--ignore` left out rules.
    SomeRules,
    /// `--diff-base` left out the findings of a commit.
    NewFindings,
}

impl Coverage {
    /// Tells whether a run has all findings of a rule. If a file disables the rule, they are not known to be gone.
    fn rules_of(self, run: &Run) -> impl Fn(&str) -> bool + Copy + use<> {
        let rules =
            run.tasks.iter().fold(RuleSet::ALL, |rules, task| rules.and(task.applied.selection.rules));
        move |id| self != Self::NewFindings && rule(id).is_some_and(|rule| rules.contains(rule))
    }
}

impl Baselines {
    /// Keeps back what is known, says what is known and no longer found, and writes what is to be known.
    pub fn apply(&self, run: &mut Run, here: &Path, notices: &mut dyn Notices) -> Result<(), Error> {
        self.apply_in(Arc::new(Disk), Coverage::All, run, here, notices)
    }

    /// Applies the named baseline, or else those that the `ackward.toml` files of the run name.
    pub(super) fn apply_with_configured(
        &self,
        lookup: &Lookup,
        coverage: Coverage,
        run: &mut Run,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let (files, here) = (&lookup.file_system, &lookup.here);
        let paths = sorted_unique(run.tasks.iter().filter_map(|task| task.applied.project.baseline()));
        let configured: Vec<PathBuf> =
            paths.into_iter().map(|path| shown_in(&**files, path, here).into()).collect();
        if self.write {
            let only = configured.first().filter(|_| configured.len() == 1 && self.known.is_none());
            let target = self.target.as_ref().or(only).cloned();
            let path = target.clone().or_else(|| self.known.clone()).unwrap_or_else(|| DEFAULT_FILE.into());
            Self { target, ..self.clone() }.apply_in(Arc::clone(files), coverage, run, here, notices)?;
            let is_configured = configured.iter().any(|one| plain(here.join(one)) == plain(here.join(&path)));
            let shown = slashed(&path);
            if is_configured {
                notices.note(&format!("next, commit {shown}"));
            } else if self.known.is_none() {
                notices
                    .note(&format!("next, add `baseline = {shown:?}` to ackward.toml and commit both files"));
            }
            return Ok(());
        }
        let baselines = match &self.known {
            Some(named) => vec![named.clone()],
            None if lookup.gate.ignores_baseline => Vec::new(),
            None => configured,
        };
        for path in baselines.iter().filter(|_| lookup.gate.tracked_only) {
            let file = plain(here.join(path));
            if Disk.is_file(&file) && !files.is_file(&file) {
                notices.note(&format!("--tracked hides {}; add it to git", slashed(path)));
            }
        }
        let (files, ran) = (BaselineFiles { file_system: Arc::clone(files), here }, coverage.rules_of(run));
        // An entry is not stale because another baseline covers its finding, so each is compared with all findings.
        let mut covered = vec![false; run.report.findings.len()];
        for path in &baselines {
            let comparison =
                files.read(path)?.ok_or_else(|| missing(path))?.compare(&run.report, &files.base(path), ran);
            covered.iter_mut().zip(comparison.covered).for_each(|(by_any, by_this)| *by_any |= by_this);
            if coverage != Coverage::NewFindings {
                tell_stale(path, &comparison.stale, notices);
            }
        }
        Baseline::suppress(&mut run.report, &covered);
        Ok(())
    }

    fn apply_in(
        &self,
        file_system: Arc<dyn FileSystem>,
        coverage: Coverage,
        run: &mut Run,
        here: &Path,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let files = BaselineFiles { file_system, here };
        let ran = coverage.rules_of(run);
        let report = &mut run.report;
        let known =
            self.known.as_ref().map(|path| files.read(path).map(|known| (path, known))).transpose()?;
        match known {
            Some((path, Some(known))) => {
                let stale = known.apply(report, &files.base(path), ran);
                if self.write {
                    self.shrink(&files, path, &known.without(&stale), stale.len(), notices)
                } else {
                    tell_stale(path, &stale, notices);
                    Ok(())
                }
            }
            Some((path, None)) if !self.write => Err(missing(path)),
            _ if self.write => {
                let path = self
                    .target
                    .clone()
                    .or_else(|| self.known.clone())
                    .unwrap_or_else(|| PathBuf::from(DEFAULT_FILE));
                let base = files.base(&path);
                let mut found = Baseline::of(report, &base);
                if let Some(earlier) = files.read(&path)? {
                    found = found.keeping(&earlier, report, &base);
                    found.keep_rules(&earlier, |id| coverage != Coverage::All && !ran(id));
                }
                files.write(&path, &found)?;
                notices.note(&format!("{}: {} written", slashed(&path), counted(found.len(), "finding")));
                found.apply(report, &base, ran);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn shrink(
        &self,
        files: &BaselineFiles<'_>,
        path: &Path,
        left: &Baseline,
        dropped: usize,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let path = self.target.clone().unwrap_or_else(|| path.to_owned());
        files.write(&path, left)?;
        notices.note(&format!(
            "{}: {} left, {dropped} dropped",
            slashed(&path),
            counted(left.len(), "finding")
        ));
        Ok(())
    }
}

fn missing(path: &Path) -> Error {
    Error::NoSuchPath { path: slashed(path), named: path.into() }
}

/// Says what is known and was not found.
fn tell_stale(path: &Path, stale: &[Known], notices: &mut dyn Notices) {
    for entry in stale {
        notices.note(&format!("{}: stale baseline entry: {entry}", slashed(path)));
    }
    if !stale.is_empty() {
        notices.note("use --write-baseline with --baseline to remove stale entries");
    }
}

/// Access to baselines by the paths that the user gave.
struct BaselineFiles<'a> {
    file_system: Arc<dyn FileSystem>,
    here: &'a Path,
}

impl BaselineFiles<'_> {
    fn base(&self, path: &Path) -> Base {
        Base::in_file_system(Arc::clone(&self.file_system), path, self.here)
    }

    /// The baseline in a file; `None` where there is no such file.
    fn read(&self, path: &Path) -> Result<Option<Baseline>, Error> {
        let shown = slashed(path);
        match read_named(&*self.file_system, &plain(self.here.join(path))) {
            Ok(bytes) => Ok(Some(Baseline::read(&Source::new(shown, bytes))?)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(Error::Read { path: shown, error }),
        }
    }

    fn write(&self, path: &Path, baseline: &Baseline) -> Result<(), Error> {
        if !self.file_system.is_on_disk() {
            return Err(Error::Write { path: path.into(), error: io::ErrorKind::ReadOnlyFilesystem.into() });
        }
        let mut bytes = Vec::new();
        baseline.write(&mut bytes).map_err(|error| Error::Write { path: path.into(), error })?;
        write_new(&plain(self.here.join(path)), &bytes)
            .map_err(|error| Error::Mend { path: slashed(path), error })
    }
}
