//! The laws of the hook, on seeded repositories and changes.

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

#[test]
fn a_change_that_passes_the_hook_keeps_a_plain_run_green() {
    let (mut turned_red, mut missed, cases) = (0, Vec::new(), sample_size(45, 450));
    for seed in 0..cases {
        let dice = &mut Dice::new(seed);
        let block = dice.pick(&["", BLOCK, BLOCK, &format!("{BLOCK}environments = LIST\n")]).to_owned();
        let config = block + dice.pick(&["", REQUIREMENT, &format!("{REQUIREMENT}profiles = ['prod']\n")]);
        let before =
            if seed % 4 == 3 { Repository::complete(dice) } else { Repository::layered(dice, seed % 4) };
        if !failures(&Project::repository(&borrowed(&before.texts(&config))), "check").is_empty() {
            continue;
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
            continue;
        }
        turned_red += 1;
        if failures(&project, HOOK).is_empty() {
            missed.push(format!("seed {seed}: {config:?}\n{before:?}\n{after:?}"));
        }
    }
    assert!(missed.is_empty(), "{} of {turned_red} passed:\n{}", missed.len(), missed.join("\n"));
    assert!(turned_red > cases / 10, "only {turned_red} changes turned a plain run red");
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
    let cases = sample_size(40, 400);
    let mut turned_red = 0;
    let mut missed = Vec::new();
    for seed in 0..cases {
        let dice = &mut Dice::new(seed);
        let before = Monorepo::new(dice);
        let after = before.changed(dice);
        let Some(project) = stage_on_green_base(&before, &after) else { continue };
        if project.run_line("check").completed().status == 0 {
            continue;
        }
        turned_red += 1;
        if project.run_line(HOOK).completed().status == 1 {
            continue;
        }
        // The law's exception is a weaker copy of a deleted file, for a stage before production.
        let is_new_copy = |place: &Place| place.1 == "dev" && !before.declared.files.contains_key(place);
        let has_deleted_file =
            before.declared.files.keys().any(|place| !after.declared.files.contains_key(place));
        let is_excused = has_deleted_file
            && after.declared.files.keys().any(is_new_copy)
            && project.run_line("check --exclude dev").completed().status == 0;
        if !is_excused {
            missed.push(format!("seed {seed}:\n{before:?}\n{after:?}"));
        }
    }
    assert!(missed.is_empty(), "{} of {turned_red} passed:\n{}", missed.len(), missed.join("\n"));
    assert!(turned_red > cases / 10, "only {turned_red} changes turned a plain run red");
}

#[test]
fn declaring_complete_files_does_not_change_the_verdict_on_production() {
    let (mut blocked, mut differing, cases) = (0, Vec::new(), sample_size(20, 250));
    for seed in 0..cases {
        let dice = &mut Dice::new(seed);
        let (before, requirement) = (Repository::complete(dice), dice.pick(&["", REQUIREMENT]));
        let after = std::iter::repeat_with(|| before.changed(dice)).find(Repository::is_complete).unwrap();
        let [alone, declared] = ["", BLOCK].map(|block| {
            !failures(&stage(&before, &after, &format!("{block}{requirement}")), HOOK)
                .iter()
                .all(is_in_development)
        });
        blocked += u64::from(alone);
        // The law's exception is stricter: a declared `dev` file that moves to production takes no old finding with it.
        let leaves_development = before.files.iter().any(|(place @ (service, environment), (_, values))| {
            let is_promoted = |new: &Place| new.0 == *service && !before.files.contains_key(new);
            *environment == "dev"
                && *values != Values::Strong
                && !after.files.contains_key(place)
                && after.files.keys().any(is_promoted)
        });
        if alone != declared && !(declared && leaves_development) {
            differing.push(format!(
                "seed {seed}: blocked if declared: {declared}, {requirement:?}\n{before:?}\n{after:?}"
            ));
        }
    }
    assert!(differing.is_empty(), "{} differ, {blocked} blocked:\n{}", differing.len(), differing.join("\n"));
    assert!((cases / 5..cases * 4 / 5).contains(&blocked), "{blocked} changes were blocked");
}
