//! A client has the same findings whether the run checks its directory, any one of its files, or an unsaved
//! buffer.

use std::{collections::BTreeSet, path::Path, sync::Arc};

use ackward::{
    finding::Finding,
    lint::{Check, NoNotices, Scope},
    source::Source,
    vfs::{Disk, FileSystem, Memory, Recording},
};
use proptest::{prelude::*, sample::select, test_runner::RngSeed};

use super::support::{SINK, WORKER, output};
use crate::{project::Project, sample::sample_size};

type Settings = Vec<(&'static str, &'static str)>;
type Files = Vec<(&'static str, String)>;

const ALPAKKA: &str = "akka.kafka.producer.kafka-clients.";
const DOCKERFILE: &str = "FROM eclipse-temurin:17-jre\n";

const SETTINGS: &[(&str, &str)] = &[
    ("acks", "1"),
    ("acks", "all"),
    ("acks", "7"),
    ("enable.idempotence", "true"),
    ("retries", "0"),
    ("linger.ms", "200000"),
    ("delivery.timeout.ms", "40000"),
    ("lingr.ms", "5"),
    ("max.in.flight.requests.per.connection", "6"),
    ("compression.type", "lz5"),
];

fn property_lines(prefix: &str, settings: &Settings) -> String {
    settings.iter().flat_map(|(key, value)| [prefix, key, "=", value, "\n"]).collect()
}

fn connect_variables(prefix: &str, properties: &str) -> String {
    let pairs = properties.lines().filter_map(|line| line.split_once('='));
    let lines = pairs
        .map(|(key, value)| format!("{prefix}CONNECT_{}={value}\n", key.to_uppercase().replace('.', "_")));
    lines.collect::<Vec<_>>().concat()
}

/// Returns projects in which every file contributes to every client that has a finding. Each project has at
/// least one finding.
fn sample_projects([low, middle, high]: &[Settings; 3]) -> Vec<Files> {
    let spring = |settings| property_lines("spring.kafka.producer.properties.", settings);
    let service = "services:\n  connect:\n    image: confluentinc/cp-kafka-connect:7.6.0\n    env_file: env/connect.vars\n    environment:\n      - CONNECT_PRODUCER_BATCH_SIZE=x\n";
    let producer = "bootstrap.servers=b:9092\ntransactional.id=t\ntransaction.timeout.ms=120000\n";
    vec![
        vec![
            (
                "app/application.properties",
                format!("spring.config.import=classpath:kafka.properties\n{}", spring(low)),
            ),
            (
                "app/kafka.properties",
                format!("spring.kafka.producer.properties.batch.size=x\n{}", spring(middle)),
            ),
            ("app/application-prod.properties", spring(high)),
        ],
        vec![
            (
                "compose.yaml",
                service.to_owned() + &connect_variables("      - ", &property_lines("producer.", high)),
            ),
            (
                "env/connect.vars",
                connect_variables("", &format!("{WORKER}{}", property_lines("producer.", low))),
            ),
        ],
        vec![
            (
                "compose.yaml",
                "include: [kafka/inner.yaml]\nservices:\n  connect:\n    environment:\n".to_owned()
                    + &connect_variables("      - ", &property_lines("producer.", high)),
            ),
            ("kafka/inner.yaml", service.into()),
            (
                "kafka/env/connect.vars",
                connect_variables("", &format!("{WORKER}{}", property_lines("producer.", low))),
            ),
        ],
        vec![
            ("deploy/compose.yaml", "services:\n  app: {build: ../app, env_file: app.list}\n".into()),
            (
                "deploy/app.list",
                "SIZE=x\n".to_owned() + &connect_variables("", &spring(high)).replace("CONNECT_", ""),
            ),
            ("app/Dockerfile", DOCKERFILE.into()),
            (
                "app/src/main/resources/application.properties",
                spring(&vec![("batch.size", "${SIZE}"), ("enable.idempotence", "true")]),
            ),
        ],
        vec![
            ("application.conf", "include \"more/kafka\"\n".to_owned() + &property_lines(ALPAKKA, high)),
            ("more/kafka.conf", format!("{ALPAKKA}batch.size=x\n{}", property_lines(ALPAKKA, low))),
        ],
        vec![
            ("worker.properties", format!("{WORKER}connector.client.config.override.policy=None\n")),
            ("sink.json", SINK.into()),
        ],
        vec![
            ("producer.properties", producer.into()),
            (
                "consumer.properties",
                "bootstrap.servers=b:9092\ngroup.id=g\nenable.auto.commit=false\n".into(),
            ),
        ],
        vec![
            (
                "ackward.toml",
                "[[pipeline]]\nname = 'p'\nproducer = 'a/p.properties'\nbroker = 'b/server.properties'\n"
                    .into(),
            ),
            ("a/p.properties", producer.to_owned() + &property_lines("", low)),
            ("b/server.properties", "broker.id=1\nlog.dirs=/d\ntransaction.max.timeout.ms=60000\n".into()),
        ],
    ]
}

fn findings(file_system: Arc<dyn FileSystem>, mut scope: Scope, working_dir: &Path) -> BTreeSet<String> {
    scope.here = working_dir.into();
    scope.overrides.profiles = Some(vec!["prod".into()]);
    let run = Check { scope, ..Check::default() }.run_in(file_system, &mut NoNotices).unwrap();
    assert!(!run.incomplete);
    let describe = |Finding { file, at, rule, severity, releases, message, .. }: &Finding| {
        let span = at.as_ref().map(|at| at.span);
        format!(
            "{} {span:?} {rule} {severity:?} {releases} {message}",
            run.report.file(*file).source().name()
        )
    };
    run.report.findings.iter().map(describe).collect()
}

fn memory_file_system(files: &[(&str, String)], working_dir: &Path) -> Memory {
    let mut memory = Memory::default();
    for (name, text) in files {
        memory.insert(working_dir.join(name), text);
    }
    memory
}

fn scope_for_file(file: &str) -> Scope {
    Scope { paths: vec![file.into()], ..Scope::default() }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: sample_size(1, 8), rng_seed: RngSeed::Fixed(1), failure_persistence: None, max_shrink_iters: 16, ..ProptestConfig::default() })]

    #[test]
    fn findings_do_not_depend_on_how_the_client_is_reached(
        layers in prop::array::uniform3(prop::collection::vec(select(SETTINGS), 1..4)),
    ) {
        for files in sample_projects(&layers) {
            let project = project_with(&files);
            let working_dir = project.path();
            let expected = findings(Arc::new(Disk), Scope::default(), working_dir);
            prop_assert!(!expected.is_empty(), "{files:?}");
            let virtual_root = Path::new("/project");
            let from_memory = findings(Arc::new(memory_file_system(&files, virtual_root)), Scope::default(), virtual_root);
            prop_assert_eq!(&from_memory, &expected, "from memory");
            for (name, text) in &files {
                prop_assert_eq!(&findings(Arc::new(Disk), scope_for_file(name), working_dir), &expected, "naming {}", name);
                project.write(name, "");
                let unsaved = Scope { given: vec![Source::new(*name, text.clone().into())], ..Scope::default() };
                prop_assert_eq!(&findings(Arc::new(Disk), unsaved, working_dir), &expected, "unsaved {}", name);
                project.write(name, text);
            }
        }
    }
}

#[test]
fn a_run_records_the_files_it_depends_on_and_reads_no_unrelated_directory() {
    let working_dir = Path::new("/project");
    let mut files = sample_projects(&[(); 3].map(|()| vec![("acks", "1")])).remove(0);
    files.push(("other/application.properties", "spring.kafka.producer.acks=7\n".into()));
    let recording = Arc::new(Recording::new(Arc::new(memory_file_system(&files, working_dir))));
    findings(recording.clone(), scope_for_file("app/application-prod.properties"), working_dir);
    let paths = recording.paths();
    for needed in ["app/application.properties", "app/kafka.properties", "ackward.toml"] {
        assert!(paths.contains(&working_dir.join(needed)), "{needed} is not among {paths:?}");
    }
    assert!(!paths.contains(&working_dir.join("other/application.properties")));
}

#[test]
fn checking_a_module_does_not_load_other_modules_of_its_compose_file() {
    let (working_dir, requested, other) = (
        Path::new("/project"),
        "a/src/main/resources/application.yml",
        "b/src/main/resources/application.yml",
    );
    let compose =
        "services:\n  a: {build: a, environment: [CODEC=7]}\n  b: {build: b, environment: [CODEC=7]}\n";
    let mut files = vec![("compose.yaml", compose.into()), ("ackward.toml", "client = '3.9.1'".into())];
    files.extend(["a/Dockerfile", "b/Dockerfile"].map(|name| (name, DOCKERFILE.into())));
    // The variable of a delivery setting would be searched for in every file.
    files.extend(
        [requested, other].map(|name| (name, "spring.kafka.producer.compression-type: ${CODEC}\n".into())),
    );
    let recording = Arc::new(Recording::new(Arc::new(memory_file_system(&files, working_dir))));
    assert_eq!(findings(recording.clone(), scope_for_file(requested), working_dir).len(), 1);
    assert!(!recording.paths().contains(&working_dir.join(other)));
}

#[test]
fn a_baseline_is_read_from_the_file_system_of_the_run() {
    let mut files = vec![("producer.properties", "acks=7\n".to_owned())];
    let project = project_with(&files);
    output(&project, "--write-baseline known.json");
    files.push(("known.json", project.read("known.json")));
    let mut check = Check::default();
    (check.scope.here, check.baselines.known) = ("/project".into(), Some("known.json".into()));
    let report =
        check.run_in(Arc::new(memory_file_system(&files, &check.scope.here)), &mut NoNotices).unwrap().report;
    assert_eq!((report.findings.len(), report.suppressed.len()), (0, 1));
}

fn project_with(files: &[(&str, String)]) -> Project {
    Project::repository(&files.iter().map(|(name, text)| (*name, text.as_str())).collect::<Vec<_>>())
}

#[test]
fn a_file_outside_any_project_does_not_load_the_whole_directory_tree() {
    let working_dir = Path::new("/home");
    let names: Vec<_> = (0..300).map(|index| format!("other{index}/tool.py")).collect();
    let client = "from kafka import KafkaProducer\nSETTINGS = {'acks': 1}\n\
                  def main():\n    KafkaProducer(bootstrap_servers='a:1', **SETTINGS)\n";
    for (build_file, reads_all) in [("notes.txt", false), ("requirements.txt", true)] {
        let mut files = vec![("send.py", client.to_owned()), (build_file, String::new())];
        files.extend(names.iter().map(|name| (name.as_str(), "import os\n".to_owned())));
        let recording = Arc::new(Recording::new(Arc::new(memory_file_system(&files, working_dir))));
        findings(recording.clone(), scope_for_file("send.py"), working_dir);
        let paths = recording.paths();
        assert_eq!(
            names.iter().all(|name| paths.contains(&working_dir.join(name))),
            reads_all,
            "{build_file}"
        );
    }
}
