//! Seeded repositories with declared services, plain files, a Spring application and a policy, and changes to them.

use std::{collections::BTreeMap, fmt::Write};

use super::generator::{BLOCK, Dice, ENVIRONMENTS, Repository, Values};

/// A block whose files for an environment lie outside the service's module.
const BLOCK_WITH_OVERLAYS: &str = "[[properties]]\nfiles = ['common/{name}.properties', \
    'apps/{service}/{name}.properties', 'deploy/{env}/{service}/{name}.properties']\n";

const ROOT_POLICIES: [&str; 2] = ["", "fail-on = 'error'\n"];
/// The contents of an `[[override]]` or a nested `ackward.toml`. Each sets `fail-on`, which a plain file does not inherit.
const POLICIES: [&str; 5] = [
    "fail-on = 'warning'\n",
    "fail-on = 'never'\n",
    "fail-on = 'warning'\nclient = '3.0.0'\n",
    "fail-on = 'warning'\nignore = ['idempotence-silently-off', 'read-committed-with-auto-commit']\n",
    "fail-on = 'error'\nseverity = { idempotence-silently-off = 'error', read-committed-with-auto-commit = 'error' }\n",
];
const DIRECTORIES: [&str; 4] = ["tools", "jobs", "strict", "nested"];

const SPRING_BUILD: &str = "plugins { id 'org.springframework.boot' version '3.4.1' }\n\
    dependencies { implementation 'org.springframework.kafka:spring-kafka' }\n";

/// A producer's file that no block declares.
#[derive(Clone, Debug)]
struct PlainFile {
    directory: &'static str,
    prefix: &'static str,
    id: &'static str,
    values: Values,
}

/// The producer of a Spring application, with its values in each profile. The base settings have the empty name.
#[derive(Clone, Debug)]
pub(super) struct Application {
    pub(super) profiles: BTreeMap<&'static str, Values>,
    has_one_file: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Monorepo {
    pub(super) declared: Repository,
    pub(super) has_overlays: bool,
    /// The release in the builds of `orders` and `mail`.
    release: &'static str,
    plain: PlainFile,
    application: Application,
    root_policy: &'static str,
    /// The override for `orders` and the directory `strict`.
    overriding: Option<&'static str>,
    /// The configuration of `mail` and of the directory `nested`.
    nested: Option<&'static str>,
    pub(super) has_baseline: bool,
}

impl Application {
    pub(super) fn new(dice: &mut Dice, values: &[Values]) -> Self {
        let names = dice.pick(&[&["", "dev", "prod"][..], &["", "dev", "staging", "prod"]]);
        let profiles = names.iter().map(|name| (*name, dice.pick(values))).collect();
        Self { profiles, has_one_file: dice.pick(&[true, false]) }
    }

    fn change(&mut self, dice: &mut Dice) {
        let name = dice.pick(&self.profiles.keys().copied().collect::<Vec<_>>());
        let new_name = dice.pick(&["uat", "eu", "live"]);
        match dice.pick(&["edit", "rename", "rename", "copy", "reformat"]) {
            "edit" => drop(self.profiles.insert(name, dice.pick(&Values::ALL))),
            "reformat" => self.has_one_file ^= true,
            kind => {
                self.profiles.insert(new_name, self.profiles[name]);
                self.profiles.retain(|own, _| kind == "copy" || own.is_empty() || *own != name);
            }
        }
    }

    pub(super) fn texts(&self) -> BTreeMap<String, String> {
        let mut texts = BTreeMap::from([("shop/build.gradle".to_owned(), SPRING_BUILD.to_owned())]);
        for (name, values) in &self.profiles {
            let is_own_file = !self.has_one_file && !name.is_empty();
            let suffix = if is_own_file { format!("-{name}") } else { String::new() };
            let text =
                texts.entry(format!("shop/src/main/resources/application{suffix}.properties")).or_default();
            if !is_own_file && !name.is_empty() {
                writeln!(text, "#---\nspring.config.activate.on-profile={name}").unwrap();
            }
            writeln!(text, "spring.kafka.producer.bootstrap-servers=kafka{name}:9092").unwrap();
            for line in values.lines("producer").lines() {
                let map = if line.starts_with("acks") { "" } else { "properties." };
                writeln!(text, "spring.kafka.producer.{map}{line}").unwrap();
            }
        }
        texts
    }
}

impl Monorepo {
    pub(super) fn new(dice: &mut Dice) -> Self {
        let has_baseline = dice.pick(&[true, true, false]);
        let root_policy = dice.pick(&ROOT_POLICIES);
        let accepts_mistakes = has_baseline || !root_policy.is_empty();
        let values: &[_] = if accepts_mistakes {
            &[Values::Mistaken, Values::Mistaken, Values::Strong, Values::Unset]
        } else {
            &[Values::Strong, Values::Unset]
        };
        let strong_layer = dice.pick(&[0, 1, 2]);
        let declared = Repository::layered(dice, strong_layer);
        let policy = |dice: &mut Dice| {
            let policy = dice.pick(&POLICIES);
            dice.pick(&[true, false]).then_some(policy)
        };
        Self {
            declared: if has_baseline { declared.with_new_values(dice) } else { declared },
            has_overlays: dice.pick(&[true, false]),
            release: dice.pick(&["3.9.1", "3.9.1", "3.0.0"]),
            plain: PlainFile {
                directory: dice.pick(&DIRECTORIES),
                prefix: dice.pick(&["", "", "kafka.producer."]),
                id: "import",
                values: dice.pick(values),
            },
            application: Application::new(dice, values),
            root_policy,
            overriding: policy(dice),
            nested: policy(dice),
            has_baseline,
        }
    }

    pub(super) fn changed(&self, dice: &mut Dice) -> Self {
        let mut new = self.clone();
        let kinds = [
            "declared", "declared", "declared", "release", "move", "move", "prefix", "id", "values",
            "profile", "profile", "override", "nested", "root", "baseline",
        ];
        match dice.pick(&kinds) {
            "declared" => new.declared = self.declared.changed(dice),
            "release" => new.release = dice.pick(&["3.0.0", "3.8.1"]),
            "move" => new.plain.directory = dice.pick(&DIRECTORIES),
            "prefix" => new.plain.prefix = dice.pick(&["mq.producer.", "kafka.producer."]),
            "id" => new.plain.id = "export",
            "values" => new.plain.values = dice.pick(&Values::ALL),
            "profile" => new.application.change(dice),
            "override" => new.overriding = dice.pick(&[None, Some(POLICIES[0])]),
            "nested" => new.nested = dice.pick(&[None, Some(POLICIES[0])]),
            "root" => new.root_policy = "",
            _ => new.has_baseline = false,
        }
        new
    }

    /// Returns all files, except the baseline.
    pub(super) fn texts(&self) -> BTreeMap<String, String> {
        let PlainFile { directory, prefix, id, values } = self.plain;
        let lines = format!("bootstrap.servers=k:9092\nclient.id={id}\n{}", values.lines("producer"));
        let prefixed: Vec<_> = lines.lines().map(|line| format!("{prefix}{line}\n")).collect();
        let mut texts = self.declared_texts();
        texts.insert(format!("{directory}/producer.properties"), prefixed.concat());
        texts.extend(self.application.texts());
        texts
    }

    /// Returns the files of the declared services, with their builds and the configuration.
    pub(super) fn declared_texts(&self) -> BTreeMap<String, String> {
        let block = if self.has_overlays { BLOCK_WITH_OVERLAYS } else { BLOCK };
        let mut texts = self.surroundings(&format!("{block}environments = {:?}\n", self.environments()));
        for (path, text) in self.declared.texts("").into_iter().filter(|(path, _)| path != "ackward.toml") {
            let path = match path.split('/').collect::<Vec<_>>()[..] {
                ["apps", service, environment, name] if self.has_overlays => {
                    format!("deploy/{environment}/{service}/{name}")
                }
                _ => path.clone(),
            };
            texts.insert(path, text);
        }
        texts
    }

    pub(super) fn environments(&self) -> Vec<&'static str> {
        let is_used =
            |name: &&str| *name == "prod" || self.declared.files.keys().any(|place| place.1 == *name);
        ENVIRONMENTS.into_iter().filter(is_used).collect()
    }

    /// Returns the builds and the configuration files. The root's ends with `block`.
    pub(super) fn surroundings(&self, block: &str) -> BTreeMap<String, String> {
        let baseline = if self.has_baseline { "baseline = 'baseline.json'\n" } else { "" };
        let overriding = self
            .overriding
            .map(|policy| format!("[[override]]\npaths = ['apps/orders/**', 'strict/**']\n{policy}"));
        let root = format!("{baseline}{}{}{block}", self.root_policy, overriding.unwrap_or_default());
        let mut texts =
            BTreeMap::from([("ackward.toml".to_owned(), root), ("pom.xml".to_owned(), pom("3.9.1"))]);
        for service in ["orders", "mail"] {
            texts.insert(format!("apps/{service}/pom.xml"), pom(self.release));
        }
        for directory in ["apps/mail", "nested"] {
            texts.extend(self.nested.map(|policy| (format!("{directory}/ackward.toml"), policy.to_owned())));
        }
        texts
    }
}

fn pom(release: &str) -> String {
    format!(
        "<project><artifactId>app</artifactId><dependencies><dependency><groupId>org.apache.kafka</groupId>\
         <artifactId>kafka-clients</artifactId><version>{release}</version></dependency></dependencies></project>"
    )
}
