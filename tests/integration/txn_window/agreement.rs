//! `check` reports exactly the saved windows that `txn-window --check` rejects, and its fix gives the same files.

use std::{collections::BTreeSet, fmt::Write as _};

use proptest::{option, prelude::*, sample::select};
use rayon::prelude::*;

use super::{flink_job, hook::misfits, run_in};
use crate::{
    project::Project,
    sample::{generated_cases, sample_size},
};

const COMPOSE_BROKER: &str = "services:\n  dev:\n    image: apache/kafka:3.9.1\n    environment:\n      \
    KAFKA_PROCESS_ROLES: broker\n      KAFKA_TRANSACTION_MAX_TIMEOUT_MS: 7200000\n";

#[derive(Clone, Copy, Debug)]
enum Application {
    Plain,
    Loop,
    Spring,
    Streams,
    Connect,
    Flink,
    Java,
}

/// A project with one saved window. Durations are in seconds.
#[derive(Debug)]
struct Case {
    application: Application,
    releases: &'static str,
    timeout: Option<u32>,
    interval: u32,
    broker_max: Option<u32>,
    saved: String,
    is_repository: bool,
    has_consumer: bool,
    has_compose_broker: bool,
}

impl Case {
    /// Returns the keys of the pipeline that name files, and the files. The first file sets the timeout.
    fn files(&self) -> (&'static str, Vec<(&'static str, String)>) {
        let timeout = |prefix: &str| {
            self.timeout
                .map(|seconds| format!("{prefix}transaction.timeout.ms={seconds}000\n"))
                .unwrap_or_default()
        };
        let (interval, plain) = (self.interval * 1000, format!("transactional.id=a\n{}", timeout("")));
        let consumer = |text: String| if self.has_consumer { text } else { String::new() };
        match self.application {
            Application::Plain => ("producer = 'a/p.properties'", vec![("a/p.properties", plain)]),
            Application::Loop => (
                "producer = 'a/p.properties'\nconsumer = 'a/c.properties'",
                vec![
                    ("a/p.properties", plain),
                    ("a/c.properties", format!("group.id=g\nmax.poll.interval.ms={interval}\n")),
                ],
            ),
            Application::Spring => (
                "producer = 'a/application.properties'",
                vec![
                    ("a/application-prod.properties", timeout("spring.kafka.producer.properties.")),
                    (
                        "a/application.properties",
                        "spring.kafka.producer.transaction-id-prefix=a\n\
                         spring.kafka.producer.properties.transaction.timeout.ms=450000\n"
                            .to_owned()
                            + &consumer(format!(
                                "spring.kafka.consumer.properties.max.poll.interval.ms={interval}\n"
                            )),
                    ),
                ],
            ),
            Application::Streams => {
                let start = "application.id=a\nprocessing.guarantee=exactly_once_v2";
                let text = format!("{start}\ncommit.interval.ms={interval}\n{}", timeout("producer."));
                ("streams = 'a/s.properties'", vec![("a/s.properties", text)])
            }
            Application::Connect => {
                let connector =
                    "name=c\nconnector.class=x.Source\ntransaction.boundary=interval\n".to_owned();
                let worker = format!(
                    "group.id=c\nconfig.storage.topic=t\nexactly.once.source.support=enabled\noffset.flush.interval.ms={interval}\n"
                );
                (
                    "connector = 'a/source.properties'\nworker = 'w/worker.properties'",
                    vec![
                        ("a/source.properties", connector + &timeout("producer.override.")),
                        ("w/worker.properties", worker),
                    ],
                )
            }
            Application::Flink => {
                let job = flink_job("", self.timeout.unwrap_or(3_600) * 1000)
                    .replace("'10s'", &format!("'{interval}ms'"));
                ("producer = 'a/job.sql'", vec![("a/job.sql", job)])
            }
            Application::Java => {
                let put = self
                    .timeout
                    .map(|seconds| format!("    p.put(\"transaction.timeout.ms\", \"{seconds}000\");\n"));
                let code = format!(
                    "import java.util.Properties;\nimport org.apache.kafka.clients.producer.KafkaProducer;\n\
                     class A {{\n  void run() {{\n    Properties p = new Properties();\n    \
                     p.put(\"transactional.id\", \"a\");\n{}    var out = new KafkaProducer<>(p);\n{}  }}\n}}\n",
                    put.unwrap_or_default(),
                    consumer(format!(
                        "    var in = new org.apache.kafka.clients.consumer.KafkaConsumer<>(\
                         java.util.Map.of(\"max.poll.interval.ms\", \"{interval}\"));\n    \
                         out.sendOffsetsToTransaction(offsets, in.groupMetadata());\n"
                    ))
                );
                ("producer = 'a/A.java'", vec![("a/A.java", code)])
            }
        }
    }

    fn project(&self) -> Project {
        let project = if self.is_repository { Project::repository(&[]) } else { Project::new() };
        let (keys, files) = self.files();
        for (name, text) in files {
            project.write(name, text);
        }
        let Self { releases, saved, .. } = self;
        project.write(
            "ackward.toml",
            format!(
                "client = '{releases}'\n[[pipeline]]\nname = 'a'\n{keys}\n[pipeline.transaction]\n{saved}"
            ),
        );
        if let Some(maximum) = self.broker_max {
            project.write(
                "ops/server.properties",
                format!("process.roles=broker\ntransaction.max.timeout.ms={maximum}000\n"),
            );
        }
        if self.has_compose_broker {
            project.write("compose.yaml", COMPOSE_BROKER);
        }
        project
    }
}

fn saved_inputs() -> impl Strategy<Value = String> {
    let seconds = |values: &'static [u32]| select(values).prop_map(Some);
    let optional = |values: &'static [u32]| option::weighted(0.3, select(values));
    let values = (
        seconds(&[1, 30]),
        seconds(&[2, 12]),
        seconds(&[5, 180, 180, 360]),
        option::of(select(&[480, 1_200][..])),
        optional(&[400, 3_600]),
        optional(&[450]),
    );
    values.prop_map(|values| {
        let keys = ["commit-interval", "commit-latency", "restart", "visibility", "broker-max", "timeout"];
        let mut text = String::new();
        for (key, value) in keys.into_iter().zip(<[Option<u32>; 6]>::from(values)) {
            value.inspect(|seconds| writeln!(text, "{key} = '{seconds}s'").unwrap());
        }
        text
    })
}

fn case(application: Application) -> impl Strategy<Value = Case> {
    let releases = select(&["3.9.1", "3.3.1,4.1.2", "auto"][..]);
    let timeout = option::weighted(0.8, select(&[60, 300, 450, 450, 470, 900, 1_000][..]));
    let broker_max = option::weighted(0.4, select(&[300, 900, 3_600][..]));
    (releases, timeout, select(&[10, 30, 100][..]), broker_max, saved_inputs(), any::<[bool; 3]>()).prop_map(
        move |(
            releases,
            timeout,
            interval,
            broker_max,
            saved,
            [is_repository, has_consumer, has_compose_broker],
        )| Case {
            application,
            releases,
            timeout,
            interval,
            broker_max,
            saved,
            is_repository,
            has_consumer,
            has_compose_broker,
        },
    )
}

#[test]
fn check_and_txn_window_agree() {
    use Application::{Connect, Flink, Java, Loop, Plain, Spring, Streams};
    let applications = [Plain, Loop, Spring, Streams, Connect, Flink, Java];
    let cases_of = |(seed, application)| generated_cases(seed, sample_size(1, 24), &case(application));
    let cases: Vec<Case> = (5..).zip(applications).flat_map(cases_of).collect();

    let verdicts: BTreeSet<bool> = cases.par_iter().map(assert_commands_agree).collect();
    assert!(verdicts.len() >= sample_size(1, 2), "the cases must include both verdicts");
}

/// Returns whether `check` reports the window of the case.
fn assert_commands_agree(case: &Case) -> bool {
    let project = case.project();
    let (config, files) = case.files();
    let is_reported = !misfits(&project.json("check")).is_empty();

    let writer = files
        .iter()
        .map(|(name, _)| *name)
        .rfind(|name| config.lines().next().unwrap().contains(name))
        .unwrap();
    assert_eq!(!misfits(&project.json(&format!("check {writer}"))).is_empty(), is_reported, "{case:?}");
    for path in ["", ".", "a", "--pipeline a", writer] {
        let run = run_in(&project, &format!("{path} --check"));
        assert_eq!(run.status, i32::from(is_reported), "{case:?}\n{path}: {}{}", run.out, run.err);
    }

    let other = case.project();
    project.run_line("check --select transaction-timeout-does-not-fit --fix").completed();
    run_in(&other, "--fix").completed();
    for (name, _) in files {
        assert_eq!(project.read(name), other.read(name), "{case:?}\n{name}");
    }
    is_reported
}

#[test]
fn both_commands_use_the_deployed_broker_without_a_saved_window() {
    for (timeout, maximum, is_rejected) in [(3_600_000, 3_600_000, false), (450_000, 120_000, true)] {
        let project = Project::repository(&[
            ("a/producer.properties", &super::ledger_producer(timeout)),
            ("ops/server.properties", &format!("process.roles=broker\ntransaction.max.timeout.ms={maximum}")),
            ("compose.yaml", COMPOSE_BROKER),
        ]);
        for path in ["a", "a/producer.properties"] {
            let check = project.run_line(&format!("{path} --format concise"));
            assert_eq!(
                [check.status, run_in(&project, &format!("{path} --check")).status],
                [i32::from(is_rejected); 2]
            );
            assert_eq!(check.out.contains("ops/server.properties:2"), is_rejected, "{}", check.out);
        }
        project.write("ackward.toml", "preset = '2026.5'");
        project.run_line("a").assert_status(0);
    }
}
