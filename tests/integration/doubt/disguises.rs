//! The law of disguises. A disguise changes where and how a Java client's file is written, but not what the client runs with.
//!
//! In any disguise, a mistake fails a plain run and the hook, and its corrected twin has no finding of a main check.

use std::collections::BTreeMap;

use proptest::{option, sample::select};
use rayon::prelude::*;

use super::{AUTO_COMMIT, QUESTION, pom, rules_of};
use crate::{
    project::Project,
    sample::{generated_cases, one_in_row, sample_size},
};

#[derive(Clone, Copy, Debug)]
struct Mistake {
    role: &'static str,
    release: &'static str,
    wrong: &'static str,
    corrected: &'static str,
}

const IDEMPOTENT: &str = "acks=all enable.idempotence=true";
const MISTAKES: [Mistake; 6] = [
    Mistake { role: "producer", release: "3.9.1", wrong: "acks=1", corrected: IDEMPOTENT },
    Mistake { role: "producer", release: "3.0.0", wrong: "acks=all", corrected: IDEMPOTENT },
    in_flight("2.8.2"),
    in_flight("3.4.1"),
    in_flight("4.1.0"),
    Mistake {
        role: "consumer",
        release: "3.9.1",
        wrong: "isolation.level=read_committed",
        corrected: "isolation.level=read_committed enable.auto.commit=false",
    },
];

const fn in_flight(release: &'static str) -> Mistake {
    Mistake {
        role: "producer",
        release,
        wrong: "max.in.flight.requests.per.connection=10",
        corrected: IDEMPOTENT,
    }
}

#[derive(Clone, Copy, Debug)]
enum Disguise {
    UnnamedRelease,
    MinorRelease,
    ReleaseOfBuild,
    Prefix(&'static str),
    Name(&'static str),
    Directory(&'static str),
    /// The directory `test`, beside this stage with the same file.
    TestBeside(&'static str),
    NoAddress,
    /// Further keys of the client.
    Keys(&'static str),
    /// Further keys, if the client is a producer.
    ProducerKeys(&'static str),
    /// The application's own lines.
    OwnLines(&'static str),
}

/// A case takes at most one disguise of each group. `ROLE` stands for the client's role.
const GROUPS: [&[Disguise]; 7] = {
    use Disguise::{
        Directory, Keys, MinorRelease, Name, NoAddress, OwnLines, Prefix, ProducerKeys, ReleaseOfBuild,
        TestBeside, UnnamedRelease,
    };
    [
        &[UnnamedRelease, MinorRelease, ReleaseOfBuild],
        &[Prefix("kafka."), Prefix("kafka.ROLE."), Prefix("shop.events.kafka."), Prefix("ROLE.")],
        &[
            Name("orders.properties"),
            Name("ROLE.properties.prod"),
            Name("ROLE.properties.staging"),
            Name("ROLE.properties.example"),
            Name("ROLE-defaults.properties"),
            Name("share-price-ROLE.properties"),
            Name("market-share.properties"),
            Name("admin-events-ROLE.properties"),
            Name("ROLE.config"),
        ],
        &[Directory("src/main/resources"), Directory("examples"), TestBeside("staging"), TestBeside("live")],
        &[NoAddress, Keys("bootstrap.servers=${BROKERS}")],
        &[
            Keys("topic=orders"),
            Keys("client-id=orders"),
            Keys("sasl.username=orders sasl.password=example"),
            Keys("socket.keepalive.enable=true"),
            ProducerKeys("compression.codec=gzip"),
            ProducerKeys("partitioner.class=org.apache.kafka.clients.producer.internals.DefaultPartitioner"),
        ],
        &[
            OwnLines("db.url=jdbc:postgresql://db/orders db.autoCommit=false"),
            OwnLines("include=/etc/orders/secrets.properties"),
        ],
    ]
};

#[derive(Debug)]
struct Case {
    mistake: Mistake,
    disguises: Vec<Disguise>,
}

impl Case {
    fn write(&self, deciding: &str, project: &Project) {
        let Mistake { role, release, .. } = self.mistake;
        let mut policy = Some(release);
        let mut prefix = "";
        let mut name = "ROLE.properties";
        let mut directory = "config";
        let mut neighbour = None;
        let mut own_lines = "";
        let mut keys =
            vec!["bootstrap.servers=k:9092", if role == "consumer" { "group.id=a" } else { "linger.ms=0" }];

        for disguise in &self.disguises {
            match *disguise {
                Disguise::UnnamedRelease => policy = None,
                Disguise::MinorRelease => policy = Some(&release[..3]),
                Disguise::ReleaseOfBuild => {
                    policy = None;
                    project.write("pom.xml", pom(release));
                }
                Disguise::Prefix(text) => prefix = text,
                Disguise::Name(text) => name = text,
                Disguise::Directory(text) => directory = text,
                Disguise::TestBeside(stage) => {
                    directory = "test";
                    neighbour = Some(stage);
                }
                Disguise::NoAddress => drop(keys.remove(0)),
                Disguise::Keys(text) => keys.push(text),
                Disguise::ProducerKeys(text) => keys.extend((role == "producer").then_some(text)),
                Disguise::OwnLines(text) => own_lines = text,
            }
        }

        let name = name.replace("ROLE", role);
        if let Some(release) = policy {
            project.write("ackward.toml", format!("client = '{release}'\n"));
        }
        if let Some(stage) = neighbour {
            project
                .write(&format!("{stage}/{name}"), "bootstrap.servers=other:9092\nenable.idempotence=true\n");
        }

        let pairs = keys.into_iter().chain([deciding]).flat_map(|text| text.split(' '));
        let settings: BTreeMap<_, _> = pairs.map(|pair| pair.split_once('=').unwrap()).collect();
        let prefix = prefix.replace("ROLE", role);
        let lines = settings.iter().map(|(key, value)| format!("{prefix}{key}={value}"));
        let lines: Vec<_> = own_lines.split_whitespace().map(str::to_owned).chain(lines).collect();
        project.write(&format!("{directory}/{name}"), lines.join("\n") + "\n");
    }

    /// Returns the part of the law that the case breaks, if any.
    fn broken_law(&self) -> Option<String> {
        let is_main = |rule: &String| {
            rule.starts_with("idempotence-")
                || [AUTO_COMMIT, QUESTION, "reordering-possible"].contains(&&**rule)
        };
        let project = Project::new();
        self.write(self.mistake.corrected, &project);
        project.commit();
        let before = rules_of(&project);

        self.write(self.mistake.wrong, &project);
        project.git(&["add", "."]);
        let after = rules_of(&project);

        let law = if before.iter().any(is_main) {
            "the twin has a finding"
        } else if !after.iter().any(is_main) {
            "the mistake has no finding"
        } else if project.run_line("check --staged --diff-base HEAD --quiet").status != 1 {
            "the hook passes"
        } else {
            return None;
        };
        Some(format!("{law}: {self:?}: {before:?}, then {after:?}"))
    }
}

fn assert_law(cases: &[Case]) {
    let failures: Vec<_> = cases.par_iter().filter_map(Case::broken_law).collect();
    assert!(failures.is_empty(), "{} of {} cases:\n{}", failures.len(), cases.len(), failures.join("\n"));
}

#[test]
fn no_single_disguise_hides_a_mistake() {
    let cases_of = |(row, disguise)| {
        one_in_row(MISTAKES.len(), row, MISTAKES)
            .map(move |mistake| Case { mistake, disguises: vec![disguise] })
    };
    assert_law(&GROUPS.concat().into_iter().enumerate().flat_map(cases_of).collect::<Vec<_>>());
}

#[test]
fn no_mixture_of_disguises_hides_a_mistake() {
    let disguises = GROUPS.map(|group| option::weighted(0.5, select(group))).to_vec();
    let cases = generated_cases(2027, sample_size(18, 500), &(select(&MISTAKES[..]), disguises));
    let case =
        |(mistake, chosen): (_, Vec<_>)| Case { mistake, disguises: chosen.into_iter().flatten().collect() };
    assert_law(&cases.into_iter().map(case).collect::<Vec<_>>());
}
