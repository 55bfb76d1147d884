//! Two laws of the hook, on seeded repositories and changes.

use std::collections::BTreeMap;

use proptest::{
    strategy::{Strategy, ValueTree},
    test_runner::{Config, RngSeed, TestRunner},
};
use serde_json::Value;

use crate::{
    hook::{DELETED, HOOK, staged},
    project::Project,
    sample::sample_size,
};

const BLOCK: &str = "[[properties]]\nfiles = ['common/{name}.properties', 'apps/{service}/{name}.properties', \
                     'apps/{service}/{env}/{name}.properties']\n";
const REQUIREMENT: &str = "[[require]]\nguarantees = ['idempotent', 'read-committed']\n";
const ENVIRONMENTS: [&str; 5] = ["dev", "prod", "prod-eu", "prod-us", "live"];

struct Dice(TestRunner);

impl Dice {
    fn new(seed: u64) -> Self {
        Self(TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() }))
    }

    fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[(0..choices.len()).new_tree(&mut self.0).unwrap().current()].clone()
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Values {
    Strong,
    Unset,
    /// Without the guarantee, and without a finding.
    Weak,
    Mistaken,
}

/// The service and the environment of a file. Either is empty if the file is for all of them.
type Place = (&'static str, &'static str);

#[derive(Clone, Debug)]
struct Repository {
    role: &'static str,
    /// The client's id and the values of each file.
    files: BTreeMap<Place, (&'static str, Values)>,
}

impl Repository {
    /// Creates services whose strong values are in the shared file, their own, or those of their environments.
    fn layered(dice: &mut Dice, strong_layer: u64) -> Self {
        let lower = dice.pick(&[Values::Unset, Values::Weak, Values::Mistaken]);
        let values = |layer: u64| match layer.cmp(&strong_layer) {
            std::cmp::Ordering::Less => lower,
            std::cmp::Ordering::Equal => Values::Strong,
            std::cmp::Ordering::Greater => Values::Unset,
        };
        let environments =
            dice.pick(&[&["prod"][..], &["dev", "prod"], &["dev", "prod-eu", "prod-us"], &["dev"]]);
        let mut files = BTreeMap::from([(("", ""), ("", values(0)))]);
        for service in dice.pick(&[&["mail", "orders"][..], &["audit", "mail", "orders"]]) {
            files.insert((service, ""), (service, values(1)));
            for environment in environments {
                let own =
                    if *environment == "dev" { dice.pick(&[values(2), Values::Weak]) } else { values(2) };
                if strong_layer == 2 || dice.pick(&[true, false]) {
                    files.insert((service, environment), (service, own));
                }
            }
        }
        Self { role: dice.pick(&["producer", "consumer"]), files }
    }

    /// Creates services that have either one file, or one for each environment.
    fn complete(dice: &mut Dice) -> Self {
        let mut files = BTreeMap::new();
        for service in dice.pick(&[&["mail", "orders"][..], &["audit", "mail", "orders"]]) {
            let id = dice.pick(&[service, "shop"]);
            for environment in dice.pick(&[&[""][..], &["prod"], &["dev", "prod"], &["prod-eu", "prod-us"]]) {
                files.insert(
                    (*service, *environment),
                    (id, dice.pick(&[Values::Strong, Values::Strong, Values::Weak, Values::Mistaken])),
                );
            }
        }
        Self { role: dice.pick(&["producer", "consumer"]), files }
    }

    /// Whether no file is loaded on top of another.
    fn is_complete(&self) -> bool {
        self.files
            .keys()
            .all(|(service, environment)| environment.is_empty() || !self.files.contains_key(&(service, "")))
    }

    fn changed(&self, dice: &mut Dice) -> Self {
        let places = self.files.keys().copied().collect::<Vec<_>>();
        let place @ (service, _) =
            dice.pick(&places.iter().copied().filter(|own| !own.0.is_empty()).collect::<Vec<_>>());
        let of_service = || places.iter().copied().filter(move |own| own.0 == service);
        let (any, new) = (dice.pick(&places), dice.pick(&ENVIRONMENTS));
        // Each move has the file that is copied, and the place of the copy.
        let to_service = |name| of_service().map(move |own| (own, (name, own.1)));
        let kinds = [
            "edit",
            "delete",
            "split",
            "split service",
            "merge",
            "rename",
            "rename service",
            "rename environment",
            "add service",
            "add environment",
        ];
        let kind = dice.pick(&kinds);
        let moves: Vec<(Place, Place)> = match kind {
            "edit" | "delete" => vec![(any, any)],
            "split" => vec![(place, (service, new)), (place, (service, "prod-us"))],
            "split service" => to_service("north").chain(to_service("south")).collect(),
            "merge" => of_service().map(|own| (own, (service, ""))).collect(),
            "rename" | "add environment" => vec![(place, (service, new))],
            "rename environment" => places
                .iter()
                .filter(|own| !own.0.is_empty() && own.1 == place.1)
                .map(|own| (*own, (own.0, new)))
                .collect(),
            _ => to_service("sales").collect(),
        };
        let mut files = self.files.clone();
        files.retain(|own, _| kind.starts_with("add") || moves.iter().all(|(from, _)| from != own));
        for (from, to) in moves.into_iter().filter(|_| kind != "delete") {
            let (id, old) = self.files[&from];
            let values = dice.pick(&[old, old, Values::Unset, Values::Unset, Values::Weak, Values::Mistaken]);
            files.insert(to, (if kind == "add service" { to.0 } else { id }, values));
        }
        Self { files, ..*self }
    }

    fn texts(&self, config: &str) -> BTreeMap<String, String> {
        let texts = self.files.iter().map(|((service, environment), (id, values))| {
            let directory =
                if service.is_empty() { "common".into() } else { format!("apps/{service}/{environment}") };
            let key = if self.role == "producer" { "client.id" } else { "group.id" };
            let id = if id.is_empty() { String::new() } else { format!("{key}={id}\n") };
            let lines = match (self.role, values) {
                (_, Values::Unset) => "",
                ("producer", Values::Strong) => "acks=all\nenable.idempotence=true\n",
                ("producer", Values::Weak) => "enable.idempotence=false\n",
                ("producer", Values::Mistaken) => "acks=1\n",
                (_, Values::Strong) => "isolation.level=read_committed\nenable.auto.commit=false\n",
                (_, Values::Weak) => "isolation.level=read_uncommitted\n",
                (_, Values::Mistaken) => "isolation.level=read_committed\n",
            };
            (
                format!("{}/{}.properties", directory.trim_end_matches('/'), self.role),
                format!("bootstrap.servers=kafka{environment}:9092\n{id}{lines}"),
            )
        });
        let used = ENVIRONMENTS
            .into_iter()
            .filter(|name| *name == "dev" || self.files.keys().any(|own| own.1 == *name));
        let config = format!(
            "client = '3.9.1'\n{}",
            config.replace("LIST", &format!("{:?}", used.collect::<Vec<_>>()))
        );
        texts.chain([("ackward.toml".into(), config)]).collect()
    }
}

fn borrowed(texts: &BTreeMap<String, String>) -> Vec<(&str, &str)> {
    texts.iter().map(|(path, text)| (&**path, &**text)).collect()
}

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
