//! Suppresses the findings in baseline files, and writes new baselines.

use std::{
    collections::HashSet,
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    baseline_files::{BaselineFiles, BaselineUpdate},
    baseline_moves::find_moves,
};
use crate::{
    analysis::{
        finding::Finding,
        report::{Baseline, Cover, DEFAULT_FILE, Known, Report, SecretsCache},
        rule::{RuleSet, rule},
        suppress::{Suppressed, SuppressedBy, Terms},
    },
    base::{
        rule_id,
        sort::sorted_unique,
        source::{normalize_path, slash_path},
        text::pluralize,
        vfs::{Disk, FileSystem},
    },
    engine::{
        error::Error,
        notices::Notices,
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
    /// Suppresses the findings that a baseline has. `base` is the revision that the run was compared with.
    pub(crate) fn apply_baselines(
        &mut self,
        baselines: &Baselines,
        coverage: Coverage,
        base: Option<&Lookup>,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let Self { run, unaffected, assumed, .. } = self;
        let lookup = &request.lookup;

        // A new file can rename the clients of an assumed block, so their entries are for whole files.
        let layered: HashSet<_> = assumed.files().collect();
        if !layered.is_empty() {
            for finding in run.report.findings.iter_mut().chain(&mut *unaffected) {
                if layered.contains(&lookup.absolute(run.report.files[finding.file].source().name())) {
                    finding.reach.forget_declared_clients();
                }
            }
        }

        // With a named baseline, writing only removes entries.
        let is_adding = baselines.write && baselines.known.is_none() && coverage == Coverage::NewFindings;

        let files = BaselineFiles { file_system: files_for_writing(lookup), working_dir: &lookup.here };
        let update =
            is_adding.then(|| files.begin_update(baselines.path_to_write(lookup, run))).transpose()?;

        // The baseline needs every finding of a listed file, or it would treat the missing ones as fixed.
        run.report.findings.extend(unaffected.iter().cloned());
        let result = if baselines.write && !is_adding {
            baselines.rewrite(lookup, coverage, run, notices)
        } else {
            baselines.suppress_known(lookup, base, coverage, run, notices)
        };
        run.report.findings.retain(|finding| !unaffected.contains(finding));
        run.report.suppressed.retain(|suppressed| !unaffected.contains(&suppressed.finding));
        result?;

        if let Some(update) = update {
            let terms = &lookup.options().terms_of_new_entries;
            add_blocking_findings(&update, &files, terms, unaffected, run, notices)?;
            baselines.note_next_step(&update.path, lookup, run, notices);
        }
        Ok(())
    }
}

impl Baselines {
    /// Suppresses the findings in the baseline, reports stale entries, and writes the baseline if requested.
    pub fn apply(&self, run: &mut Run, working_dir: &Path, notices: &mut dyn Notices) -> Result<(), Error> {
        let files = BaselineFiles { file_system: Arc::new(Disk), working_dir };
        self.apply_in(&files, Coverage::All, &Terms::default(), run, notices)
    }

    /// Replaces the entries of the checked files, or removes the stale ones from the `known` baseline.
    fn rewrite(
        &self,
        lookup: &Lookup,
        coverage: Coverage,
        run: &mut Run,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let path = self.path_to_write(lookup, run);
        let with_target = Self { target: Some(path.clone()), ..self.clone() };
        let files = BaselineFiles { file_system: files_for_writing(lookup), working_dir: &lookup.here };
        with_target.apply_in(&files, coverage, &lookup.options().terms_of_new_entries, run, notices)?;

        self.note_next_step(&path, lookup, run, notices);
        Ok(())
    }

    fn path_to_write(&self, lookup: &Lookup, run: &Run) -> PathBuf {
        let configured = configured_paths(lookup, run);
        let only = if let [only] = &configured[..] { Some(only) } else { None };

        self.target.as_ref().or(self.known.as_ref()).or(only).cloned().unwrap_or_else(|| DEFAULT_FILE.into())
    }

    fn note_next_step(&self, written: &Path, lookup: &Lookup, run: &Run, notices: &mut dyn Notices) {
        let absolute = |path: &Path| normalize_path(lookup.here.join(path));
        let is_configured =
            configured_paths(lookup, run).iter().any(|path| absolute(path) == absolute(written));

        let name = slash_path(written);
        if is_configured {
            notices.note(&format!("next, commit {name}"));
        } else if self.known.is_none() {
            notices.note(&format!("next, add `baseline = {name:?}` to ackward.toml and commit both files"));
        }
    }

    /// Applies the explicitly specified baseline, or else the baselines configured in the run's
    /// `ackward.toml` files.
    fn suppress_known(
        &self,
        lookup: &Lookup,
        base: Option<&Lookup>,
        coverage: Coverage,
        run: &mut Run,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let file_system =
            if self.write { files_for_writing(lookup) } else { Arc::clone(&lookup.file_system) };
        let working_dir = &lookup.here;
        let baselines = self.paths_to_read(lookup, run);
        if baselines.is_empty() {
            return Ok(());
        }

        if lookup.options().tracked_only {
            let flag = if lookup.options().reads_index { "--staged" } else { "--tracked" };
            for path in &baselines {
                let file = normalize_path(working_dir.join(path));
                if Disk.is_file(&file) && !file_system.is_file(&file) {
                    notices.note(&format!("{flag} hides {}; add it to git", slash_path(path)));
                }
            }
        }

        let files = BaselineFiles { file_system, working_dir };
        let ran = coverage.fully_checked_rules(run);

        // Compare each baseline with all findings, so that an entry does not look stale because another
        // baseline covers it too.
        let old = restore_old_findings(&mut run.report);
        let mut covers = vec![Cover::Missing; run.report.findings.len()];
        for path in &baselines {
            let baseline = match files.read_in_force(path, base)? {
                Some(baseline) => baseline,
                None if self.write => continue,
                None if self.known.is_some() => return Err(not_found_error(path)),
                None => return Err(not_written_error(path)),
            };

            let comparison =
                baseline.compare(&run.report, &files.root_for_pruning(path, &baseline, &run.tasks), ran);
            for (by_any, by_this) in covers.iter_mut().zip(comparison.covers) {
                by_any.add(by_this);
            }
            report_invalid_dates(path, &baseline, notices);
            if coverage != Coverage::NewFindings && !run.incomplete {
                report_stale(path, &comparison.stale, notices);
            }
        }

        // An old finding stays hidden, even if its entry has ended.
        let uncovered_old = covers[..old].iter().filter(|cover| !cover.is_in_force()).count();
        Baseline::apply_covers(&mut run.report, covers);
        let is_old: Vec<_> = (0..run.report.findings.len()).map(|index| index < uncovered_old).collect();
        Baseline::suppress(&mut run.report, &is_old);
        Ok(())
    }

    pub(super) fn paths_to_read(&self, lookup: &Lookup, run: &Run) -> Vec<PathBuf> {
        match &self.known {
            Some(named) => vec![named.clone()],
            None if lookup.options().ignores_baseline => Vec::new(),
            // The baseline that gains entries decides which findings it lacks.
            None if self.write => sorted_unique(
                configured_paths(lookup, run).into_iter().chain([self.path_to_write(lookup, run)]),
            ),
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
            Some(files.read(&path).ok()??.compare(&run.report, &files.baseline_root(&path), |_| false).covers)
        };
        let each: Vec<_> = self.paths_to_read(lookup, run).into_iter().filter_map(compare).collect();
        (0..run.report.findings.len())
            .map(|index| each.iter().any(|covers| covers[index].is_in_force()))
            .collect()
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
    pub(crate) fn exceptions(
        &self,
        lookup: &Lookup,
        base: Option<&Lookup>,
        run: &mut Run,
    ) -> Vec<Suppressed> {
        let files = BaselineFiles { file_system: Arc::clone(&lookup.file_system), working_dir: &lookup.here };
        let paths = self.paths_to_read(lookup, run);
        let report = &mut run.report;
        let by_comment = report.suppressed.iter().filter(|suppressed| suppressed.by == SuppressedBy::Comment);
        let mut exceptions: Vec<_> = by_comment.cloned().collect();
        if paths.is_empty() {
            return exceptions;
        }

        let with_hidden = report.hidden().chain(&report.findings).cloned().collect();
        let reported = std::mem::replace(&mut report.findings, with_hidden);
        for path in paths {
            // The base revision may have no valid baseline.
            let Ok(Some(baseline)) = files.read_in_force(&path, base) else { continue };
            let start = report.suppressed.len();
            baseline.apply(report, &files.baseline_root(&path), |_| false);
            exceptions.extend(report.suppressed.drain(start..));
        }
        report.findings = reported;
        exceptions
    }

    fn apply_in(
        &self,
        files: &BaselineFiles<'_>,
        coverage: Coverage,
        terms: &Terms,
        run: &mut Run,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let ran = coverage.fully_checked_rules(run);
        let report = &mut run.report;

        let target =
            self.target.as_ref().or(self.known.as_ref()).cloned().unwrap_or_else(|| DEFAULT_FILE.into());
        let update = self.write.then(|| files.begin_update(target)).transpose()?;
        let existing =
            self.known.as_ref().map(|path| files.read(path).map(|baseline| (path, baseline))).transpose()?;

        // An incomplete run may lack any finding, so it removes no entry.
        let mut stale_entries = |baseline: &Baseline, path: &Path| {
            let stale = baseline.apply(report, &files.root_for_pruning(path, baseline, &run.tasks), ran);
            if run.incomplete { Vec::new() } else { stale }
        };

        match (existing, update) {
            (Some((path, Some(baseline))), None) => {
                report_stale(path, &stale_entries(&baseline, path), notices);
            }
            (Some((path, Some(baseline))), Some(update)) => {
                let stale = stale_entries(&baseline, path);
                let remaining = baseline.without(&stale);
                update.write(&remaining)?;

                let left = pluralize(remaining.len(), "finding");
                notices.note(&format!("{}: {left} left, {} dropped", slash_path(&update.path), stale.len()));
            }
            (_, Some(update)) => {
                let earlier = files.read(&update.path)?.unwrap_or_default();
                let base = files.root_for_pruning(&update.path, &earlier, &run.tasks);
                let is_checked = |id: &str| !run.incomplete && (coverage == Coverage::All || ran(id));
                let (of_checked_rules, of_other_rules) = earlier.split_by_rule(is_checked);

                let moves = find_moves(&earlier, terms, &base, report, files.working_dir);
                let rewritten = Baseline::of(report, &base)
                    .with_unchecked_files(&of_checked_rules, report, &base)
                    .union(of_other_rules)
                    .with_notes_of(&earlier, &moves, terms, report, &base);
                let rewritten = match terms.until {
                    Some(_) => rewritten.renewed(terms, report, &base),
                    None => rewritten.without_ended_comments(&earlier, report, &base),
                };
                update.write_and_note(&rewritten, notices)?;
                rewritten.apply(report, &base, ran);
            }
            (Some((path, None)), None) => return Err(not_found_error(path)),
            (None, None) => {}
        }
        Ok(())
    }
}

/// Adds the findings that block a change to a baseline. It loses the entries that they replace, and those of deleted
/// files. `unaffected` has the findings that the report leaves out because their clients were not requested.
fn add_blocking_findings(
    update: &BaselineUpdate,
    files: &BaselineFiles<'_>,
    terms: &Terms,
    unaffected: &[Finding],
    run: &mut Run,
    notices: &mut dyn Notices,
) -> Result<(), Error> {
    let mut is_accepted: Vec<_> =
        run.report.findings.iter().map(|finding| run.is_failed_by(finding)).collect();
    // If nothing blocks, as under `fail-on = "never"`, the user can only mean the findings that are new.
    if !is_accepted.contains(&true) {
        is_accepted.fill(true);
    }

    let report = &mut run.report;
    let earlier = files.read(&update.path)?.unwrap_or_default();
    let mut baseline = earlier.clone();
    let root = files.root_for_pruning(&update.path, &baseline, &run.tasks);
    let mut added = Baseline::default();
    added.add(report, &root, &is_accepted);
    baseline.add(report, &root, &is_accepted);

    // An entry is still needed if any finding matches it, including one that this run does not show.
    let hidden = report.suppressed.iter().map(|suppressed| &suppressed.finding).chain(unaffected);
    let old_parts = report.findings.iter().filter_map(|finding| {
        Some(Finding { reach: finding.subject.as_ref()?.old_reach.clone()?, ..finding.clone() })
    });
    let hidden: Vec<_> = hidden.cloned().chain(old_parts).collect();
    report.findings.extend(hidden);
    let mut replaced = if run.incomplete { Vec::new() } else { baseline.replaced_by(&added, report, &root) };
    // The finding of an entry that has ended is old, so no new entry would take over its date after a move.
    replaced.retain(|entry| !earlier.has_ended(entry));
    report.findings.truncate(is_accepted.len());

    let moves = find_moves(&earlier, terms, &root, report, files.working_dir);
    update.write_and_note(
        &baseline.without(&replaced).with_notes_of(&earlier, &moves, terms, report, &root),
        notices,
    )?;
    name_accepted_findings(report, &is_accepted, notices);
    Baseline::suppress(report, &is_accepted);
    Ok(())
}

/// Names the accepted findings, losses first. The command also sees unstaged edits, which the hook did not show.
fn name_accepted_findings(report: &Report, is_accepted: &[bool], notices: &mut dyn Notices) {
    /// The number of findings that fill a screen.
    const MAX_NAMED: usize = 10;

    let mut accepted: Vec<_> = report.findings.iter().zip(is_accepted).filter(|(_, is)| **is).collect();
    accepted.sort_by_key(|(finding, _)| finding.rule != rule_id::GUARANTEE_LOST);

    let mut secrets = SecretsCache::new(report);
    for (finding, _) in accepted.iter().take(MAX_NAMED) {
        let source = report.file(finding.file).source();
        let line = finding.span().map_or_default(|span| format!(":{}", source.line_at(span.start)));
        let message = secrets.file(finding.file).scrub(&finding.message.to_string()).into_owned();
        notices.note(&format!("{}{line}: accepted {}: {message}", source.name(), finding.rule));
    }
    if accepted.len() > MAX_NAMED {
        notices.note(&format!("and {}", pluralize(accepted.len() - MAX_NAMED, "more finding")));
    }
}

/// Moves the findings that a base revision had back among the others, and returns their number.
///
/// They come first, so that they use up their baseline entries. Otherwise such an entry would cover a new copy.
fn restore_old_findings(report: &mut Report) -> usize {
    let old = report.suppressed.extract_if(.., |suppressed| suppressed.by == SuppressedBy::Baseline);
    let old: Vec<_> = old.map(|suppressed| suppressed.finding).collect();

    let count = old.len();
    report.findings.splice(..0, old);
    count
}

/// Returns the files that decide what a new baseline keeps. `--tracked` hides untracked files, whose entries would then
/// be dropped like those of deleted ones. It may even hide the baseline.
fn files_for_writing(lookup: &Lookup) -> Arc<dyn FileSystem> {
    if lookup.options().tracked_only { Arc::new(Disk) } else { Arc::clone(&lookup.file_system) }
}

/// Returns the baselines that the run's `ackward.toml` files name.
fn configured_paths(lookup: &Lookup, run: &Run) -> Vec<PathBuf> {
    let paths = sorted_unique(run.tasks.iter().flat_map(|task| task.applied.project.baselines()));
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

fn report_invalid_dates(path: &Path, baseline: &Baseline, notices: &mut dyn Notices) {
    for line in &baseline.lines_of_invalid_dates {
        let path = slash_path(path);
        notices.warning(&format!(
            "{path}:{line}: `until` is not a date such as 2027-03-31, so the entry covers nothing"
        ));
    }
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
