//! A baseline keeps an entry while a file that decides its client cannot be read.

use crate::project::Project;

const PRUNE: &str = "--baseline ackward-baseline.json --write-baseline";
const PARENT: &str = "<project><groupId>x</groupId><artifactId>parent</artifactId><version>1</version>\
    <properties><kafka.version>3.0.0</kafka.version></properties></project>";
const CHILD: &str = "<project><parent><groupId>x</groupId><artifactId>parent</artifactId><version>1</version>\
    <relativePath>../parent</relativePath></parent><artifactId>orders</artifactId><dependencies><dependency>\
    <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version>\
    </dependency></dependencies></project>";
const PRODUCER: &str = "orders/src/main/resources/producer.properties";

fn with_baseline(files: &[(&str, &str)]) -> Project {
    let project = Project::with(files);
    project.run_line("--write-baseline").assert_status(0);
    project.commit();
    project
}

pub(super) fn on_the_release_with_the_bug() -> Project {
    with_baseline(&[
        ("parent/pom.xml", PARENT),
        ("orders/pom.xml", CHILD),
        (PRODUCER, "bootstrap.servers=k:9092\nacks=all\n"),
    ])
}

/// Whether the baseline has an entry for `rule` after it is pruned, and after it is written again.
fn keeps(project: &Project, rule: &str) -> [bool; 2] {
    [PRUNE, "--write-baseline"].map(|flags| {
        project.run_line(flags).completed();
        project.read("ackward-baseline.json").contains(rule)
    })
}

#[test]
fn a_typo_in_another_file_of_the_client_keeps_its_entry() {
    let shared = "spring:\n  kafka:\n    bootstrap-servers: k:9092\n    consumer:\n      group-id: g\n      \
        isolation-level: read_committed\n";
    let project = with_baseline(&[
        ("a/application.yml", shared),
        ("a/application-prod.yml", "spring.kafka.consumer.enable-auto-commit: true\n"),
        ("b/producer.properties", "acks=1\n"),
    ]);

    project.write("a/application.yml", format!("{shared}\tport: 1\n"));
    project.write("b/producer.properties", "enable.idempotence=true\n");
    assert_eq!(keeps(&project, "read-committed-with-auto-commit"), [true; 2]);
    assert_eq!(keeps(&project, "idempotence-silently-off"), [false; 2]);
}

#[test]
fn a_typo_in_a_parent_pom_keeps_the_entry() {
    let project = on_the_release_with_the_bug();
    project.write("parent/pom.xml", PARENT.replace("</properties>", "</propertie>"));
    assert_eq!(keeps(&project, "idempotence-default-not-applied"), [true; 2]);

    project.write("parent/pom.xml", PARENT.replace("3.0.0", "3.9.1"));
    assert_eq!(keeps(&project, "idempotence-default-not-applied"), [false; 2]);
}

#[test]
fn a_parent_pom_that_is_not_checked_out_keeps_the_entry() {
    let project = on_the_release_with_the_bug();
    project.git(&["sparse-checkout", "set", "--cone", "orders"]);
    assert_eq!(keeps(&project, "idempotence-default-not-applied"), [true; 2]);
}
