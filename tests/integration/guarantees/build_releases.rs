//! Releases that are detected through another build in the repository, or from a fork of Kafka.

use super::{PRODUCER, guarantee_cells};
use crate::project::Project;

fn pom(name: &str, dependency: &str) -> String {
    let [group, artifact, version] = dependency.split(':').collect::<Vec<_>>().try_into().unwrap();
    format!(
        "<project><groupId>com.acme</groupId><artifactId>{name}</artifactId><version>1.0</version>\
         <dependencies><dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId>\
         <version>{version}</version></dependency></dependencies></project>"
    )
}

fn gradle_build_file(dependency: &str) -> String {
    format!("dependencies {{\n    implementation '{dependency}'\n}}\n")
}

/// Whether the producer in `shop` resolves to a release that is not idempotent by default.
fn resolves_to_old_release(files: &[(&str, &str)]) -> bool {
    let project = Project::repository(files);
    project.write("shop/producer.properties", PRODUCER);
    guarantee_cells(&project, "", &["idempotent"]) == "no"
}

#[test]
fn a_sibling_build_supplies_the_release() {
    let clients = "org.apache.kafka:kafka-clients:2.6.0";
    for (name, version, expected) in
        [("bus", "1.0", true), ("kafka-clients", "1.0", true), ("bus", "0.9", false)]
    {
        let shop = pom("shop", &format!("com.acme:{name}:{version}"));
        assert_eq!(
            resolves_to_old_release(&[("libs/bus/pom.xml", &pom(name, clients)), ("shop/pom.xml", &shop)]),
            expected,
            "{shop}"
        );
    }
    let without_git = Project::with(&[
        ("bus/pom.xml", &pom("bus", clients)),
        ("shop/pom.xml", &pom("shop", "com.acme:bus:1.0")),
        ("shop/producer.properties", PRODUCER),
    ]);
    assert_eq!(guarantee_cells(&without_git, "", &["idempotent"]), "no");
    assert!(resolves_to_old_release(&[
        ("lib/settings.gradle", "rootProject.name = 'bus'\n"),
        ("lib/build.gradle", &gradle_build_file(clients)),
        ("shop/settings.gradle", "includeBuild('../lib')\n"),
        ("shop/build.gradle", &gradle_build_file("com.acme:bus:1.0")),
    ]));
}

#[test]
fn a_fork_version_maps_to_its_upstream_release() {
    for (dependency, expected) in [
        ("com.linkedin.kafka:kafka-clients:2.0.0.37", true),
        ("com.linkedin.kafka:kafka_2.12:2.4.1.57", true),
        ("com.acme:kafka-clients:2.8.1-acme3", true),
        ("com.acme:kafka-clients:1.0.0", false),
        ("com.acme:kafka-clients:1.0.0-SNAPSHOT", false),
    ] {
        assert_eq!(
            resolves_to_old_release(&[("shop/pom.xml", &pom("shop", dependency))]),
            expected,
            "{dependency}"
        );
        assert_eq!(
            resolves_to_old_release(&[("shop/build.gradle", &gradle_build_file(dependency))]),
            expected,
            "{dependency}"
        );
    }
}

#[test]
fn release_newer_than_the_tables_is_named_and_assumed() {
    let project = Project::repository(&[("pom.xml", &super::pom("99.0.0"))]);
    let check = |line: &str, flags: &str| {
        project.write("producer.properties", format!("bootstrap.servers=kafka:9092\nacks=all\n{line}\n"));
        project.run_line(&format!("check --format concise {flags}"))
    };
    assert!(check("", "").err.contains("99.0.0"));
    assert!(check("", "--require idempotent").out.contains("requirement-not-proved"));
    assert!(check("sasl.mechanisn=PLAIN", "").out.contains("warning[misspelt-key]"));
    // Older releases would accept this, but the build has none of them.
    assert!(check("max.in.flight.requests.per.connection=6", "").out.contains("error["));

    let code =
        "from confluent_kafka import Producer\nProducer({'bootstrap.servers': 'k:1', 'new.option': 1})\n";
    for (release, severity) in [("2.6.1", "error"), ("99.0.0", "info")] {
        let pin = format!("confluent-kafka=={release}\n");
        let run = Project::repository(&[("requirements.txt", &pin), ("a.py", code)])
            .run_line("check -v --format concise");
        assert!(run.out.contains(&format!("{severity}[unknown-key-rejected]")), "{}", run.out);
        assert!(run.err.contains(release), "{}", run.err);
    }
}
