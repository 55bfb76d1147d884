//! Finds the old findings that block a change because they would now fail a plain run.
//!
//! A finding stays old if its file moves or its profile is renamed. Its baseline entry does not follow, and the new
//! place may have a stricter `fail-on`. If the hook let that pass, the main branch would fail afterwards.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    path::{Path, PathBuf},
};

use super::{base_pass::BasePass, baseline::Baselines, old_findings::is_only_about_added_inputs};
use crate::{
    analysis::{
        finding::Finding,
        report::{BaselineStep, DEFAULT_FILE, match_in_place},
    },
    base::{sort::sorted_unique, source::slash_path},
    engine::{
        edit::shared_lines::needing_baseline, pass::run::Run, request::lookup::Lookup, window::WindowFits,
    },
    workspace::{
        git::{display_path_in, repository_root_in},
        project::{FILE_NAME, Layer},
    },
};

/// The effect that a finding had on a plain run, from the mildest to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum PlainResult {
    BelowThreshold,
    InBaseline,
    Failed,
}

/// The effects of the findings in a base revision.
struct OldEffects {
    each: Vec<PlainResult>,
    /// The worst effect of each rule, among the findings that are no longer in their place.
    moved: HashMap<&'static str, PlainResult>,
    /// The worst effect of each rule.
    by_rule: HashMap<&'static str, PlainResult>,
    worst: Option<PlainResult>,
}

/// Clears `is_old` for each finding that only the baseline of `base` covers, or that fails only the current run.
///
/// `is_old` has a flag for each finding of `run`. A finding without it is reported, and so blocks the commit.
pub(super) fn reopen(
    baselines: &Baselines,
    base: &BasePass,
    lookup: &Lookup,
    fits: &WindowFits,
    run: &mut Run,
    is_old: &mut [bool],
) {
    if !is_old.contains(&true) {
        return;
    }

    let is_covered = baselines.covered_with_old_first(lookup, run, is_old);
    let matches = match_in_place(
        (&base.pass.run.report, &base.root, &base.renames),
        (&run.report, &base.root, &BTreeMap::new()),
    );
    let effects = OldEffects::of(baselines, base, &matches);

    for (index, matched) in matches.into_iter().enumerate() {
        if !is_old[index] || is_covered[index] {
            continue;
        }
        let finding = &run.report.findings[index];
        if is_only_about_added_inputs(finding, [&base.pass.fits, fits]) {
            continue;
        }
        let help = match effects.of_predecessor(finding, matched) {
            Some(PlainResult::InBaseline) => {
                run.report.findings[index].has_left_baseline = true;
                "the baseline no longer covers this old finding; to accept every finding that blocks, use --write-baseline with --diff-base"
            }
            Some(PlainResult::BelowThreshold) if run.is_failed_by(finding) => {
                "this finding is old, but only now meets the `fail-on` threshold"
            }
            // The base failed on this finding too, or no run fails on it. Either way, this change is not to blame.
            _ => continue,
        };
        is_old[index] = false;
        run.report.findings[index].add_note(help);
    }
}

/// Returns how a baseline accepts the findings that block a change, if no comment can or needs to.
pub(crate) fn baseline_step(baselines: &Baselines, lookup: &Lookup, run: &Run) -> Option<BaselineStep> {
    let blocking: Vec<_> = run.report.findings.iter().filter(|finding| run.is_failed_by(finding)).collect();
    if blocking.is_empty() {
        return None;
    }
    let project_of = |finding: &Finding| &run.tasks[finding.file].applied.project;
    let shown = |path: &Path| PathBuf::from(display_path_in(&*lookup.file_system, path, &lookup.here));

    let paths = baselines.paths_to_read(lookup, run);
    let baseline_of = |finding: &&Finding| {
        let configured = project_of(finding).enclosing_layers().find_map(|(project, _)| project.baseline());
        baselines.known.clone().or(configured.map(shown)).filter(|path| paths.contains(path))
    };

    if blocking.iter().all(|finding| finding.has_left_baseline) {
        // One command writes one baseline.
        if let [Some(path)] = &sorted_unique(blocking.iter().map(baseline_of))[..] {
            return Some(BaselineStep::Renew(path.clone()));
        }
    }

    let forbidding = blocking.iter().find_map(|finding| project_of(finding).forbidding_comments());
    let project = forbidding.or_else(|| Some(&**project_of(needing_baseline(&run.report, &blocking)?)))?;
    if let Some(path) = baselines.known.clone().or(project.baseline().map(shown)) {
        return Some(BaselineStep::Extend(path));
    }
    let root = || repository_root_in(&*lookup.file_system, &lookup.here).join(FILE_NAME);
    let policy = project.layers.first().map_or_else(root, Layer::path);
    Some(BaselineStep::Create {
        path: shown(&policy.with_file_name(DEFAULT_FILE)),
        policy: slash_path(&shown(&policy)),
    })
}

impl OldEffects {
    /// `matches` has, for each current finding, the index of the same finding in the same place of `base`.
    fn of(baselines: &Baselines, base: &BasePass, matches: &[Option<usize>]) -> Self {
        let run = &base.pass.run;
        let effect = |(finding, is_covered): (&Finding, bool)| {
            if is_covered {
                return PlainResult::InBaseline;
            }
            if run.is_failed_by(finding) { PlainResult::Failed } else { PlainResult::BelowThreshold }
        };
        let is_covered = baselines.covered(&base.request.lookup, run);
        let each: Vec<_> = run.report.findings.iter().zip(is_covered).map(effect).collect();

        let in_place: HashSet<_> = matches.iter().flatten().collect();
        let mut moved = HashMap::new();
        let mut by_rule = HashMap::new();
        for (index, (finding, effect)) in run.report.findings.iter().zip(&each).enumerate() {
            keep_worst(&mut by_rule, finding.rule, *effect);
            if !in_place.contains(&index) {
                keep_worst(&mut moved, finding.rule, *effect);
            }
        }
        Self { worst: each.iter().max().copied(), each, moved, by_rule }
    }

    /// Returns the effect that an old finding had. If it is not known which finding that was, the worst candidate
    /// counts. A base that passed has no `Failed` one, so this never lets a passing run start to fail.
    fn of_predecessor(&self, finding: &Finding, matched: Option<usize>) -> Option<PlainResult> {
        if let Some(index) = matched {
            return Some(self.each[index]);
        }
        self.moved.get(finding.rule).or(self.by_rule.get(finding.rule)).copied().or(self.worst)
    }
}

fn keep_worst(effects: &mut HashMap<&'static str, PlainResult>, rule: &'static str, effect: PlainResult) {
    let worst = effects.entry(rule).or_insert(effect);
    *worst = effect.max(*worst);
}
