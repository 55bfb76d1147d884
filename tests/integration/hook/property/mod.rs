//! The commit hook blocks exactly if a running client lost a guarantee or a finding is new.
//!
//! `PROPTEST_CASES` sets the number of commits, and `PROPTEST_RNG_SEED` the seed of the first one.

mod expected;
mod generate;
mod model;
mod render;
mod shrink;
mod surroundings;

use std::{
    collections::{BTreeMap, BTreeSet},
    env, fs,
};

use rayon::prelude::*;

use self::{
    expected::{Effect, effect, has_findings},
    generate::{Case, Edit},
    model::{Kind, Repository},
    render::files,
    shrink::shrink,
};
use crate::{hook::HOOK, project::Project, sample::sample_size};

const CASES: usize = 6 * Edit::ALL.len();

/// Commits the first revision and stages the second.
fn stage(revisions: &[Repository; 2]) -> Project {
    let [before, after] = revisions.each_ref().map(files);
    stage_files(&before, &after)
}

fn stage_files(before: &BTreeMap<String, String>, after: &BTreeMap<String, String>) -> Project {
    let project = Project::new();
    for (path, text) in before {
        project.write(path, text);
    }
    project.commit();
    for path in before.keys().filter(|path| !after.contains_key(*path)) {
        fs::remove_file(project.path().join(path)).unwrap();
    }
    for (path, text) in after.iter().filter(|(path, text)| before.get(*path) != Some(text)) {
        project.write(path, text);
    }
    project.git(&["add", "."]);
    project
}

/// Whether the hook has the wrong exit status, misses a loss or reports a false one.
fn hook_is_wrong(revisions: &[Repository; 2]) -> bool {
    let run = stage(revisions).run_line(&format!("{HOOK} --format json"));
    let (effect, _) = effect(revisions);
    let has_right_status = match effect {
        Effect::Harmless => run.status == 0,
        Effect::OtherCause => matches!(run.status, 0 | 1),
        Effect::NewFinding | Effect::Loss => run.status == 1,
    };
    let reports_loss = || run.findings().iter().any(|finding| finding.starts_with("guarantee-lost:"));
    !has_right_status || reports_loss() != (effect == Effect::Loss)
}

/// Describes a failing case in its smallest form.
fn describe(seed: usize) -> String {
    let Case { edits, revisions } = Case::new(seed);
    let revisions = shrink(revisions, hook_is_wrong);
    let project = stage(&revisions);
    let run = project.run_line(&format!("{HOOK} --format concise"));
    project.git(&["diff", "--cached", "--unified=100", "--output=.git/staged.diff"]);
    let [before, after] = revisions.each_ref().map(files);
    let unchanged = before.iter().filter(|(path, text)| after.get(*path) == Some(text));
    let unchanged: Vec<_> = unchanged.map(|(path, text)| format!("unchanged {path}\n{text}")).collect();
    format!(
        "PROPTEST_RNG_SEED={seed} PROPTEST_CASES=1\nedits: {edits:?}\nexpected: {:?}\nexit status: {}\n{}{}\n{}{}",
        effect(&revisions),
        run.status,
        run.out,
        run.err,
        project.read(".git/staged.diff"),
        unchanged.concat(),
    )
}

#[test]
fn the_hook_blocks_exactly_losses_and_new_findings() {
    let number = |name, default| env::var(name).map_or(default, |text| text.parse().unwrap());
    let first = number("PROPTEST_RNG_SEED", 0);
    let seeds =
        (first..first + number("PROPTEST_CASES", sample_size(Edit::ALL.len(), CASES))).into_par_iter();
    let failed: Vec<_> = seeds.filter(|seed| hook_is_wrong(&Case::new(*seed).revisions)).collect();
    assert!(failed.is_empty(), "failing seeds: {failed:?}\n{}", describe(failed[0]));
}

#[test]
fn the_default_cases_have_every_edit_and_answer() {
    let cases: Vec<_> = (0..CASES).map(Case::new).collect();
    let (edits, kinds): (BTreeSet<_>, BTreeSet<_>) = cases.iter().flat_map(|case| case.edits.clone()).unzip();
    assert_eq!(edits, Edit::ALL.into());
    assert_eq!(kinds, Kind::ALL.into());
    let with = |wanted| cases.iter().filter(move |case| effect(&case.revisions).0 == wanted);
    for wanted in [Effect::Harmless, Effect::NewFinding, Effect::Loss] {
        let requirements: BTreeSet<_> =
            with(wanted).map(|case| case.revisions[0].required.is_empty()).collect();
        assert_eq!(requirements.len(), 2, "{wanted:?} must occur with and without a requirement");
    }
    assert!(with(Effect::Loss).count() >= CASES / 6);
    assert!(with(Effect::Harmless).filter(|case| has_findings(&case.revisions[1])).count() >= CASES / 6);
    assert!(with(Effect::OtherCause).count() <= CASES / 12);
}
