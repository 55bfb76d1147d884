//! A baseline that is written for some clients changes exactly their entries, on seeded repositories.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{
    generator::{BLOCK, Dice, REQUIREMENT, Repository, Values, borrowed},
    monorepo::Application,
};
use crate::{project::Project, sample::sample_size};

/// One finding of one client in one environment.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Accepted {
    client: String,
    path: String,
    finding: String,
}

/// The arguments of a run, and whether that run checks a finding.
type Selection = (&'static str, fn(&Accepted) -> bool);

const SELECTIONS: [Selection; 8] = [
    ("apps/orders", |one| one.client.starts_with("orders/")),
    ("apps/orders/dev", |one| one.client.starts_with("orders/") && one.client.ends_with(" in dev")),
    ("common", |_| true),
    ("--exclude apps/mail", |one| !one.client.starts_with("mail/")),
    ("--exclude common", |one| !one.path.starts_with("common/")),
    ("apps/orders --exclude common", |one| one.path.starts_with("apps/orders/")),
    ("apps/orders --ignore idempotence-silently-off", |one| {
        one.client.starts_with("orders/") && !one.finding.contains("idempotence-silently-off")
    }),
    ("--profile dev", |one| one.client.ends_with(" in dev")),
];

fn write_baseline(project: &Project, selection: &str, file: &str) -> BTreeSet<Accepted> {
    project.run_line(&format!("{selection} --write-baseline={file}")).assert_status(0);
    let baseline: Value = serde_json::from_str(&project.read(file)).unwrap();
    let per_client = baseline["findings"].as_array().unwrap().iter().flat_map(|entry| {
        entry["declared"].as_array().unwrap().iter().map(|client| Accepted {
            client: client.as_str().unwrap().into(),
            path: entry["path"].as_str().unwrap().into(),
            finding: format!("{} {}", entry["rule"], entry["keys"]),
        })
    });
    per_client.collect()
}

#[test]
fn a_baseline_is_rewritten_for_the_checked_clients_and_kept_for_the_others() {
    let (mut mixed, mut wrong, cases) = (0, Vec::new(), sample_size(8, 160));
    for (seed, (selection, is_checked)) in (0..cases).zip(SELECTIONS.into_iter().cycle()) {
        let dice = &mut Dice::new(seed);
        let config = format!("{BLOCK}{}", dice.pick(&["", REQUIREMENT]));
        let mut repository = Repository::layered(dice, 0);
        repository.files.insert(("orders", "dev"), ("orders", Values::Unset));
        let before = repository.with_new_values(dice).texts(&config);
        let project = Project::with(&borrowed(&before));
        let old = write_baseline(&project, ".", "b.json");
        for (path, text) in repository.with_new_values(dice).texts(&config) {
            project.write(&path, &text);
        }
        let new = write_baseline(&project, ".", "whole.json");
        let kept = old.iter().filter(|one| !is_checked(one));
        let expected: BTreeSet<_> = new.iter().filter(|one| is_checked(one)).chain(kept).cloned().collect();
        mixed += u64::from(expected != old && expected != new);

        let written = write_baseline(&project, selection, "b.json");
        if written != expected {
            let (lost, extra) = (&expected - &written, &written - &expected);
            wrong.push(format!("seed {seed}, {selection}: lost {lost:?}, extra {extra:?}"));
        }
        let run = project.run_line(&format!("{selection} --baseline b.json"));
        run.assert_status(0);
        assert!(!run.err.contains("stale"), "seed {seed}: {}", run.err);
        let text = project.read("b.json");
        write_baseline(&project, selection, "b.json");
        assert_eq!(project.read("b.json"), text, "seed {seed}");
    }
    assert!(wrong.is_empty(), "{} are wrong:\n{}", wrong.len(), wrong.join("\n"));
    assert!(mixed > cases / 4, "only {mixed} baselines mix old and new entries");
}

#[test]
fn a_baseline_is_rewritten_for_the_selected_profile_and_kept_for_the_others() {
    const VALUES: [Values; 4] = [Values::Mistaken, Values::Mistaken, Values::Strong, Values::Unset];
    let cases = sample_size(3, 100);
    let mut with_others = 0;
    let mut wrong = Vec::new();
    for seed in 0..cases {
        let dice = &mut Dice::new(seed);
        let mut application = Application::new(dice, &VALUES);
        let flags = dice.pick(&["", "--require idempotent"]);
        let project = Project::repository(&borrowed(&application.texts()));
        project.run_line(&format!("{flags} --write-baseline=b.json")).assert_status(0);
        with_others += u64::from(project.run_line(&format!("{flags} --profile prod")).status == 1);

        let profile = dice.pick(&["dev", "dev", "prod"]);
        application.profiles.insert(profile, dice.pick(&VALUES));
        for (path, text) in application.texts() {
            project.write(&path, &text);
        }
        project.run_line(&format!("{flags} --profile {profile} --write-baseline=b.json")).assert_status(0);
        for selection in ["", "--profile dev", "--profile prod"] {
            if project.run_line(&format!("{flags} {selection} --baseline b.json")).completed().status == 1 {
                wrong
                    .push(format!("seed {seed}: {flags} {selection} fails after {profile}: {application:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{} are wrong:\n{}", wrong.len(), wrong.join("\n"));
    assert!(with_others > cases / 4, "only {with_others} baselines have an entry for production");
}
