//! Seeded repositories of several services, and changes to them.

use std::collections::BTreeMap;

use proptest::{
    strategy::{Strategy, ValueTree},
    test_runner::{Config, RngSeed, TestRunner},
};

pub(super) const BLOCK: &str = "[[properties]]\nfiles = ['common/{name}.properties', 'apps/{service}/{name}.properties', \
                     'apps/{service}/{env}/{name}.properties']\n";
pub(super) const REQUIREMENT: &str = "[[require]]\nguarantees = ['idempotent', 'read-committed']\n";
pub(super) const ENVIRONMENTS: [&str; 5] = ["dev", "prod", "prod-eu", "prod-us", "live"];

pub(super) struct Dice(TestRunner);

impl Dice {
    pub(super) fn new(seed: u64) -> Self {
        Self(TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() }))
    }

    pub(super) fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[(0..choices.len()).new_tree(&mut self.0).unwrap().current()].clone()
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Values {
    Strong,
    Unset,
    /// Without the guarantee, and without a finding.
    Weak,
    Mistaken,
}

impl Values {
    pub(super) const ALL: [Self; 4] = [Self::Strong, Self::Unset, Self::Weak, Self::Mistaken];

    pub(super) fn lines(self, role: &str) -> &'static str {
        match (role, self) {
            (_, Self::Unset) => "",
            ("producer", Self::Strong) => "acks=all\nenable.idempotence=true\n",
            ("producer", Self::Weak) => "enable.idempotence=false\n",
            ("producer", Self::Mistaken) => "acks=1\n",
            (_, Self::Strong) => "isolation.level=read_committed\nenable.auto.commit=false\n",
            (_, Self::Weak) => "isolation.level=read_uncommitted\n",
            (_, Self::Mistaken) => "isolation.level=read_committed\n",
        }
    }
}

/// The service and the environment of a file. Either is empty if the file is for all of them.
pub(super) type Place = (&'static str, &'static str);

#[derive(Clone, Debug)]
pub(super) struct Repository {
    pub(super) role: &'static str,
    /// The client's id and the values of each file.
    pub(super) files: BTreeMap<Place, (&'static str, Values)>,
}

impl Repository {
    /// Creates services whose strong values are in the shared file, their own, or those of their environments.
    pub(super) fn layered(dice: &mut Dice, strong_layer: u64) -> Self {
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
    pub(super) fn complete(dice: &mut Dice) -> Self {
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
    pub(super) fn is_complete(&self) -> bool {
        self.files
            .keys()
            .all(|(service, environment)| environment.is_empty() || !self.files.contains_key(&(service, "")))
    }

    /// Returns the same files with other values. Most files of a service inherit theirs.
    pub(super) fn with_new_values(&self, dice: &mut Dice) -> Self {
        let mut files = self.files.clone();
        for ((service, _), (_, values)) in &mut files {
            let usual = if service.is_empty() { Values::Mistaken } else { Values::Unset };
            *values = dice.pick(&[usual, usual, usual, Values::Strong, Values::Weak, Values::Mistaken]);
        }
        Self { files, ..*self }
    }

    pub(super) fn changed(&self, dice: &mut Dice) -> Self {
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

    pub(super) fn texts(&self, config: &str) -> BTreeMap<String, String> {
        let texts = self.files.iter().map(|((service, environment), (id, values))| {
            let directory =
                if service.is_empty() { "common".into() } else { format!("apps/{service}/{environment}") };
            let key = if self.role == "producer" { "client.id" } else { "group.id" };
            let id = if id.is_empty() { String::new() } else { format!("{key}={id}\n") };
            let lines = values.lines(self.role);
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

pub(super) fn borrowed(texts: &BTreeMap<String, String>) -> Vec<(&str, &str)> {
    texts.iter().map(|(path, text)| (&**path, &**text)).collect()
}
