//! Layered files that no block declares.

use super::generator::Dice;
use crate::project::{Project, failing, unwrapped};

const RELEASE: (&str, &str) = ("ackward.toml", "client = '3.9.1'\n");
const WEAK_BASE: &str = "bootstrap.servers=k:9092\nacks=1\n";
const TUNING: &str = "linger.ms=5\n";
const STEP: &str = "Declare the order with [[properties]]";

fn repository(files: &[(&str, &str)]) -> Project {
    Project::repository(&[&[RELEASE], files].concat())
}

/// Returns a guarantee of the row of one file.
fn answer(project: &Project, path: &str, guarantee: &str) -> Option<bool> {
    let report = project.json("guarantees");
    let row = report["clients"].as_array().unwrap().iter().find(|row| row["path"] == path);
    row.unwrap_or_else(|| panic!("no row for {path}"))["guarantees"][guarantee].as_bool()
}

#[test]
fn only_a_file_with_the_same_name_above_or_in_a_shared_directory_is_a_base() {
    for (base, fragment, is_base) in [
        ("producer.properties", "prod/producer.properties", true),
        ("producer.properties", "producer-prod.properties", true),
        ("common/producer.properties", "prod/mail/producer.prod-eu.properties", true),
        ("envs/defaults/producer.properties", "envs/prod/producer.properties", true),
        ("shared/mail/producer.properties", "prod/mail/producer.properties", true),
        ("base/producer.properties", "base/mail/producer.properties", true),
        ("shared/clicks/producer.properties", "prod/mail/producer.properties", false),
        ("envs/common/producer.properties", "apps/producer.properties", false),
        ("dev/producer.properties", "prod/producer.properties", false),
        ("producer-dev.properties", "producer-prod.properties", false),
        ("producer.properties", "producer-mail.properties", false),
        ("producer.properties", "common/producer.properties", false),
    ] {
        let project = repository(&[(base, WEAK_BASE), (fragment, TUNING)]);
        let expected = if is_base { None } else { Some(true) };
        assert_eq!(answer(&project, fragment, "idempotent"), expected, "{base} below {fragment}");
        assert_eq!(unwrapped(&project.run_line("check").out).contains(STEP), is_base, "{fragment}");
    }
}

#[test]
fn a_whole_file_has_a_base_only_in_a_shared_directory() {
    let whole = ("prod/producer.properties", "bootstrap.servers=p:9092\n");
    for (base, expected) in [("producer.properties", Some(true)), ("common/producer.properties", None)] {
        assert_eq!(
            answer(&repository(&[(base, WEAK_BASE), whole]), whole.0, "idempotent"),
            expected,
            "{base}"
        );
    }
}

#[test]
fn a_module_an_excluded_file_a_broker_and_a_complete_file_are_no_layers() {
    let fragment = ("prod/kafka-producer.properties", TUNING);
    let base = ("common/kafka-producer.properties", WEAK_BASE);
    for extra in [
        ("common/pom.xml", "<project/>"),
        ("ackward.toml", "client = '3.9.1'\nexclude = ['common/**']\n"),
        ("ackward.toml", "client = '3.9.1'\ncomplete = true\n"),
    ] {
        let project = repository(&[base, fragment, extra]);
        assert!(!project.run_line("guarantees -v").out.contains("loaded first"), "{extra:?}");
    }

    let broker = ("kafka.properties", "broker.id=1\nlog.dirs=/data\ncompression.type=gzip\n");
    let project = repository(&[broker, ("mail/kafka.properties", "bootstrap.servers=k:9092\nacks=all\n")]);
    assert!(!project.run_line("effective mail/kafka.properties").out.contains("may differ"));
}

#[test]
fn a_cell_that_differs_names_the_line_and_one_that_agrees_stays() {
    let path = "prod/producer.properties";
    let project = repository(&[("common/producer.properties", WEAK_BASE), (path, TUNING)]);
    assert_eq!(answer(&project, path, "transactional"), Some(false));
    let out = unwrapped(&project.run_line("guarantees prod -v").out);
    assert!(out.contains("common/producer.properties:2 sets acks, and may be loaded first"), "{out}");
    project.run_line("check prod --require idempotent").assert_status(1);

    project.write(path, "acks=all\n");
    assert_eq!(answer(&project, path, "idempotent"), Some(true));
    assert!(!project.run_line("check prod").out.contains("[[properties]]"));
}

#[test]
fn a_base_of_another_library_makes_every_cell_unknown() {
    let base = ("common/producer.properties", "bootstrap.servers=k:9092\nqueue.buffering.max.messages=9\n");
    let project = Project::repository(&[base, ("prod/producer.properties", TUNING)]);
    assert_eq!(answer(&project, "prod/producer.properties", "idempotent"), None);
}

#[test]
fn a_value_that_a_base_changes_is_not_shown_as_the_default() {
    let base = ("common/producer.properties", "bootstrap.servers=k:9092\ntransaction.timeout.ms=1000\n");
    let project = repository(&[base, ("prod/producer.properties", "transactional.id=mail\n")]);
    let report = project.json("effective prod/producer.properties --keys transaction.timeout.ms");
    assert!(report["files"][0]["clients"][0]["settings"][0]["value"].is_null(), "{report}");

    let sizing = "--check --commit-interval 5s --commit-latency 1s --pause 5s --visibility 10m";
    let run = project.run_line(&format!("txn-window prod/producer.properties {sizing}"));
    assert!(
        run.status == 2 && format!("{}{}", run.out, run.err).contains("--timeout"),
        "{}{}",
        run.out,
        run.err
    );
}

#[test]
fn a_finding_only_alone_is_an_info_unless_the_file_may_replace_its_base() {
    let base = ("common/consumer.properties", "bootstrap.servers=k:9092\nenable.auto.commit=false\n");
    let own = "group.id=audit\nisolation.level=read_committed\n";
    let project = repository(&[base, ("prod/consumer.properties", own)]);
    let findings = &project.json("check prod")["findings"];
    assert_eq!(findings[0]["rule"], "read-committed-with-auto-commit");
    assert!(findings[0]["severity"] == "info" && findings[0]["fix"].is_null(), "{findings}");

    project.write("prod/consumer.properties", format!("{own}bootstrap.servers=p:9092\n"));
    assert_eq!(failing(&project, "check"), ["read-committed-with-auto-commit consumer.properties:2"]);
}

#[test]
fn a_mistake_only_above_the_base_is_a_warning_at_the_line_of_the_fragment() {
    let base = "bootstrap.servers=k:9092\nenable.idempotence=true\nacks=all\n";
    let project =
        repository(&[("common/producer.properties", base), ("prod/producer.properties", "a=b\nacks=1\n")]);
    assert_eq!(failing(&project, "check"), ["idempotence-without-acks-all producer.properties:2"]);
    let out = unwrapped(&project.run_line("check").out);
    assert!(
        out.contains("enable.idempotence from common/producer.properties:2") && out.contains(STEP),
        "{out}"
    );

    project.run_line("check --add-suppressions=never-layered").assert_status(0);
    project.run_line("check").assert_status(0);
}

#[test]
fn no_fix_brings_back_the_value_of_a_base() {
    let project = repository(&[("prod/producer.properties", "enable.idempotence=true\nretries=0\n")]);
    let removes = || project.run_line("check prod --diff --unsafe-fixes").out.contains("-retries=0");
    assert!(removes());
    project.write("common/producer.properties", "retries=1\n");
    assert!(!removes());
}

#[test]
fn a_fragment_of_librdkafka_or_with_client_prefixes_is_compared_too() {
    let own = "bootstrap.servers=k:9092\nlinger.ms=5\n";
    let prefixed = "bootstrap.servers=k:9092\nproducer.linger.ms=5\nconsumer.max.poll.records=5\n";
    for (name, release, base, text) in [
        ("producer.properties", "librdkafka-2.6.1", "acks=1\n", own),
        ("kafka.properties", "3.9.1", "producer.acks=1\n", prefixed),
    ] {
        let config = format!("client = '{release}'\n");
        let project = repository(&[("ackward.toml", &config), (&format!("prod/{name}"), text)]);
        project.run_line("check prod --require acks-all").assert_status(0);
        project.write(&format!("common/{name}"), base);
        project.run_line("check prod --require acks-all").assert_status(1);
    }
}

#[test]
fn a_weak_default_is_compared_with_the_bases_too() {
    let base = ("common/producer.properties", "enable.idempotence=false\n");
    let project =
        repository(&[base, ("a/producer.properties", "bootstrap.servers=k:9092\nacks=${ACKS:1}\n")]);
    assert_eq!(failing(&project, "check a"), [""; 0]);
}

#[test]
fn the_weak_line_of_a_fragment_is_blamed() {
    let base = ("common/producer.properties", "enable.idempotence=false\n");
    let own = "bootstrap.servers=k:9092\nacks=all\nmax.in.flight.requests.per.connection=10\n";
    let project = repository(&[base, ("prod/producer.properties", own)]);
    assert_eq!(failing(&project, "check prod"), ["reordering-possible producer.properties:3"]);
}

const LAYOUTS: [&[&str]; 3] = [
    &["common/{name}", "common/{service}/{name}", "{env}/{service}/{name}"],
    &["common/{name}", "services/{service}/{name}", "services/{service}/{env}/{name}"],
    &["apps/{service}/{name}", "apps/{service}/{name}-{env}"],
];
const SERVICES: [&str; 2] = ["billing", "mail"];

fn stack(layout: &[&str], service: &str, role: &str, environment: &str) -> Vec<String> {
    let path = |pattern: &&str| {
        pattern.replace("{name}", role).replace("{service}", service).replace("{env}", environment)
            + ".properties"
    };
    layout.iter().map(path).collect()
}

fn append(project: &Project, path: &str, line: &str) {
    let old = if project.path().join(path).exists() { project.read(path) } else { String::new() };
    if !old.contains(line.split('=').next().unwrap()) {
        project.write(path, format!("{old}{line}\n"));
    }
}

/// Builds a correct repository. Its consumers turn auto-commit off in their lowest layer.
fn generate(layout: &[&str], dice: &mut Dice) -> Project {
    let project = repository(&[]);
    for service in SERVICES {
        for environment in ["dev", "prod"] {
            let producer = stack(layout, service, "producer", environment);
            append(&project, &producer[0], "bootstrap.servers=k:9092");
            for path in &producer[1..] {
                append(
                    &project,
                    path,
                    dice.pick(&["linger.ms=20", "batch.size=65536", "compression.type=lz4"]),
                );
            }

            let consumer = stack(layout, service, "consumer", environment);
            append(&project, &consumer[0], "bootstrap.servers=k:9092");
            append(&project, &consumer[0], "enable.auto.commit=false");
            append(&project, &consumer[consumer.len() - 2], &format!("group.id={service}"));
            append(&project, &dice.pick(&consumer), "isolation.level=read_committed");
            append(
                &project,
                consumer.last().unwrap(),
                dice.pick(&["max.poll.records=50", "fetch.min.bytes=9"]),
            );
        }
    }
    project
}

#[test]
fn a_generated_repository_passes_and_shows_each_planted_mistake() {
    for (seed, layout) in (0..12).zip(LAYOUTS.into_iter().cycle()) {
        let dice = &mut Dice::new(seed);
        let project = generate(layout, dice);
        assert_eq!(failing(&project, "check"), Vec::<String>::new(), "seed {seed}");

        let consumer = stack(layout, dice.pick(&SERVICES), "consumer", "prod").pop().unwrap();
        append(&project, &consumer, "enable.auto.commit=true");
        let report = project.json("check");
        let mut findings = report["findings"].as_array().unwrap().clone();
        findings.retain(|finding| finding["severity"] != "info");
        let places: Vec<_> = findings.iter().map(|finding| (&finding["rule"], &finding["path"])).collect();
        assert_eq!(places, [(&"read-committed-with-auto-commit".into(), &consumer.into())], "seed {seed}");

        let mut producer = stack(layout, dice.pick(&SERVICES), "producer", "prod");
        let top = producer.pop().unwrap();
        assert_eq!(answer(&project, &top, "idempotent"), Some(true), "seed {seed}");
        append(&project, &dice.pick(&producer), "acks=1");
        assert_eq!(answer(&project, &top, "idempotent"), None, "seed {seed}");
    }
}
