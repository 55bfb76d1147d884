//! The laws of the hook, on seeded repositories and changes.

use rayon::prelude::*;
use serde_json::Value;

use super::{
    generator::{BLOCK, Dice, Place, REQUIREMENT, Repository, Values, borrowed},
    monorepo::Monorepo,
};
use crate::{
    hook::{DELETED, HOOK, staged},
    project::Project,
    sample::sample_size,
};

fn stage(before: &Repository, after: &Repository, config: &str) -> Project {
    let (old, mut new) = (before.texts(config), after.texts(config));
    for path in old.keys() {
        new.entry(path.clone()).or_insert_with(|| DELETED.into());
    }
    staged(&borrowed(&old), &borrowed(&new))
}

/// Returns the errors and warnings of a run.
fn failures(project: &Project, command: &str) -> Vec<Value> {
    let mut findings = project.json(command)["findings"].as_array().unwrap().clone();
    findings.retain(|one| one["severity"] != "info");
    findings
}

fn is_in_development(finding: &Value) -> bool {
    finding["path"].as_str().unwrap().contains("/dev/")
}

/// Asserts that enough seeds turn a plain run red, and that the hook misses none of them. For such a seed, `trial` returns
/// the case as an error if the hook passed.
fn assert_hook_blocks_red_changes(
    cases: u64,
    trial: impl Fn(u64) -> Option<Result<(), String>> + Send + Sync,
) {
    let red: Vec<_> = (0..cases).into_par_iter().filter_map(trial).collect();
    let turned_red = red.len() as u64;

    let missed: Vec<String> = red.into_iter().filter_map(Result::err).collect();
    assert!(missed.is_empty(), "{} of {turned_red} passed:\n{}", missed.len(), missed.join("\n"));
    assert!(turned_red > cases / 10, "only {turned_red} changes turned a plain run red");
}

#[test]
fn a_change_that_passes_the_hook_keeps_a_plain_run_green() {
    assert_hook_blocks_red_changes(sample_size(15, 450), |seed| {
        let dice = &mut Dice::new(seed);
        let block = dice.pick(&["", BLOCK, BLOCK, &format!("{BLOCK}environments = LIST\n")]).to_owned();
        let config = block + dice.pick(&["", REQUIREMENT, &format!("{REQUIREMENT}profiles = ['prod']\n")]);
        let before =
            if seed % 4 == 3 { Repository::complete(dice) } else { Repository::layered(dice, seed % 4) };
        if !failures(&Project::repository(&borrowed(&before.texts(&config))), "check").is_empty() {
            return None;
        }
        let after = before.changed(dice);
        let project = stage(&before, &after, &config);
        // The law's exception is a weaker copy of a deleted file, for a stage before production.
        let has_deleted_file = before.files.keys().any(|place| !after.files.contains_key(place));
        let is_excused = |one: &Value| {
            has_deleted_file
                && is_in_development(one)
                && one["outcome"] == "weaker-guarantee"
                && one["rule"] != "requirement-not-met"
        };
        if failures(&project, "check").iter().all(is_excused) {
            return None;
        }

        let is_blocked = !failures(&project, HOOK).is_empty();
        Some(if is_blocked { Ok(()) } else { Err(format!("seed {seed}: {config:?}\n{before:?}\n{after:?}")) })
    });
}

/// Commits `before` with its baseline, and stages `after`. Returns `None` if a plain run fails on `before`.
fn stage_on_green_base(before: &Monorepo, after: &Monorepo) -> Option<Project> {
    let old = before.texts();
    let project = Project::with(&borrowed(&old));
    project.commit();
    if before.has_baseline {
        project.run_line("--write-baseline").assert_status(0);
        project.commit();
    } else if project.run_line("check").completed().status == 1 {
        return None;
    }
    let new = after.texts();
    for path in old.keys().filter(|path| !new.contains_key(*path)) {
        project.git(&["rm", "-q", path]);
    }
    for (path, text) in &new {
        project.write(path, text);
    }
    project.git(&["add", "."]);
    Some(project)
}

#[test]
fn the_hook_keeps_a_plain_run_green_under_any_baseline_and_policy() {
    assert_hook_blocks_red_changes(sample_size(9, 400), |seed| {
        let dice = &mut Dice::new(seed);
        let before = Monorepo::new(dice);
        let after = before.changed(dice);
        let project = stage_on_green_base(&before, &after)?;
        if project.run_line("check").completed().status == 0 {
            return None;
        }
        if project.run_line(HOOK).completed().status == 1 {
            return Some(Ok(()));
        }

        // The law's exception is a weaker copy of a deleted file, for a stage before production.
        let is_new_copy = |place: &Place| place.1 == "dev" && !before.declared.files.contains_key(place);
        let has_deleted_file =
            before.declared.files.keys().any(|place| !after.declared.files.contains_key(place));
        let is_excused = has_deleted_file
            && after.declared.files.keys().any(is_new_copy)
            && project.run_line("check --exclude dev").completed().status == 0;
        Some(if is_excused { Ok(()) } else { Err(format!("seed {seed}:\n{before:?}\n{after:?}")) })
    });
}

#[test]
fn declaring_complete_files_does_not_change_the_verdict_on_production() {
    let cases = sample_size(8, 250);
    // Returns whether the hook blocks the undeclared files, and the case if declaring them changes that.
    let trial = |seed| {
        let dice = &mut Dice::new(seed);
        let (before, requirement) = (Repository::complete(dice), dice.pick(&["", REQUIREMENT]));
        let after = std::iter::repeat_with(|| before.changed(dice)).find(Repository::is_complete).unwrap();
        let [alone, declared] = ["", BLOCK].map(|block| {
            !failures(&stage(&before, &after, &format!("{block}{requirement}")), HOOK)
                .iter()
                .all(is_in_development)
        });
        // The law's exception is stricter: a declared `dev` file that moves to production takes no old finding with it.
        let leaves_development = before.files.iter().any(|(place @ (service, environment), (_, values))| {
            let is_promoted = |new: &Place| new.0 == *service && !before.files.contains_key(new);
            *environment == "dev"
                && *values != Values::Strong
                && !after.files.contains_key(place)
                && after.files.keys().any(is_promoted)
        });
        let differs = alone != declared && !(declared && leaves_development);
        (
            alone,
            differs.then(|| {
                format!(
                    "seed {seed}: blocked if declared: {declared}, {requirement:?}\n{before:?}\n{after:?}"
                )
            }),
        )
    };
    let results: Vec<_> = (0..cases).into_par_iter().map(trial).collect();

    let blocked = results.iter().filter(|(is_blocked, _)| *is_blocked).count() as u64;
    let differing: Vec<String> = results.into_iter().filter_map(|(_, case)| case).collect();
    assert!(differing.is_empty(), "{} differ, {blocked} blocked:\n{}", differing.len(), differing.join("\n"));
    assert!((cases / 5..cases * 4 / 5).contains(&blocked), "{blocked} changes were blocked");
}
