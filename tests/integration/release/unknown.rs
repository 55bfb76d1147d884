//! When `client-release-unknown` asks for a release, and how it is shown.

use super::{BUG, RELIES_ON_DEFAULT, UNKNOWN, gradle, pom, rules};
use crate::project::{Project, unwrapped};

#[test]
fn only_a_producer_that_relies_on_the_default_needs_a_release() {
    const OLD_PARTITIONER: &str =
        "partitioner.class=org.apache.kafka.clients.producer.internals.DefaultPartitioner\n";
    let spring = "spring.kafka.producer.acks=all\n";
    let streams = "application.id=orders\nbootstrap.servers=kafka:9092\n";
    for (name, text, is_asked) in [
        ("producer.properties", RELIES_ON_DEFAULT.to_owned(), true),
        ("producer.properties", format!("{RELIES_ON_DEFAULT}enable.idempotence=true\n"), false),
        ("producer.properties", format!("{RELIES_ON_DEFAULT}enable.idempotence=false\n"), false),
        ("producer.properties", format!("{RELIES_ON_DEFAULT}transactional.id=orders\n"), false),
        ("producer.properties", "bootstrap.servers=kafka:9092\nacks=1\n".into(), false),
        ("producer.properties", "bootstrap.servers=kafka:9092\nacks=${ACKS}\n".into(), false),
        ("producer.properties", format!("{RELIES_ON_DEFAULT}linger.ms=later\n"), false),
        ("producer.properties", "metadata.broker.list=kafka:9092\nproducer.type=sync\n".into(), false),
        ("src/test/resources/producer.properties", RELIES_ON_DEFAULT.into(), false),
        ("orders.properties", "shop.kafka.bootstrap.servers=kafka:9092\nshop.kafka.acks=all\n".into(), true),
        ("producer.properties", format!("{RELIES_ON_DEFAULT}{OLD_PARTITIONER}"), true),
        ("application.properties", spring.into(), true),
        ("application.properties", format!("{spring}spring.config.import=vault://\n"), true),
        ("application.properties", format!("{spring}spring.kafka.producer.transaction-id-prefix=a\n"), false),
        ("streams.properties", streams.into(), true),
        ("streams.properties", format!("{streams}processing.guarantee=exactly_once_v2\n"), false),
    ] {
        let project = Project::repository(&[(name, &text)]);
        let findings = project.run_line("check --format json").findings().join(" ");
        assert_eq!(findings.contains(UNKNOWN), is_asked, "{name}: {text}{findings}");
    }
}

#[test]
fn a_file_that_code_may_complete_needs_no_release() {
    let code = "import org.apache.kafka.clients.producer.ProducerConfig;\n\
                class Defaults { void add(java.util.Properties settings) {\n\
                settings.load(Defaults.class.getResourceAsStream(\"/producer.properties\"));\n\
                settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true); } }\n";
    let project = Project::repository(&[
        ("pom.xml", "<project><artifactId>orders</artifactId></project>"),
        ("src/main/java/Defaults.java", code),
        ("src/main/resources/producer.properties", RELIES_ON_DEFAULT),
    ]);
    assert!(!project.run_line("check --format json").findings().join(" ").contains(UNKNOWN));
}

#[test]
fn a_build_that_leaves_the_release_open_is_asked_for_it_unless_it_is_newer_than_all() {
    let boot = "plugins { id 'org.springframework.boot' version '9.0.0'; id 'io.spring.dependency-management' }\n\
                dependencies { implementation 'org.springframework.kafka:spring-kafka' }\n";
    for (build, expected) in [
        (
            gradle("${kafkaVersion}").replace("'org.apache", "\"org.apache").replace("}' }", "}\" }"),
            &[UNKNOWN][..],
        ),
        (gradle("7.0.1-ccs"), &[UNKNOWN]),
        (gradle("7.6.1-ccs"), &[]),
        (gradle("3.0.0"), &[BUG]),
        (gradle("4.9.0"), &[]),
        (boot.into(), &[]),
    ] {
        let project =
            Project::repository(&[("build.gradle", &build), ("producer.properties", RELIES_ON_DEFAULT)]);
        assert_eq!(rules(&project, "check"), expected, "{build}");
    }
}

#[test]
fn a_range_that_the_user_names_is_in_use() {
    let project = Project::repository(&[("producer.properties", RELIES_ON_DEFAULT)]);
    assert_eq!(rules(&project, "check --client 3.0.0..3.0.2"), [BUG]);
    project.write("ackward.toml", "client = '3.0.0..3.0.2'\n");
    assert_eq!(rules(&project, "check"), [BUG]);
}

#[test]
fn a_partial_or_a_vendors_version_is_a_range_wherever_it_is_named() {
    let project = Project::repository(&[("producer.properties", RELIES_ON_DEFAULT)]);
    for client in ["7.0.1-ccs", "3.0", "3.1", "3"] {
        assert_eq!(rules(&project, &format!("check --client {client}")), [UNKNOWN], "{client}");
    }
    let out = unwrapped(&project.run_line("check --client 3").out);
    assert!(out.contains("as a range, and 3.0.0 is not idempotent"), "{out}");
    for client in ["7.6.1-ccs", "3.9", "3.9.3"] {
        project.run_line(&format!("check --client {client}")).assert_status(0);
    }
}

#[test]
fn init_asks_for_a_release_within_a_range_and_accepts_one() {
    let files = [("build.gradle", &*gradle("7.0.1-ccs")), ("producer.properties", RELIES_ON_DEFAULT)];
    assert!(Project::repository(&files).run_line("init").err.contains("next, set `client`"));

    let project = Project::repository(&files);
    project.run_line("init --client 3.0.1").assert_status(0);
    project.run_line("check").assert_status(0);
}

#[test]
fn a_comment_about_the_bug_covers_the_question_about_a_range() {
    let file = format!("# ackward: ignore-file[{BUG}] this build has the fix\n{RELIES_ON_DEFAULT}");
    let project =
        Project::repository(&[("build.gradle", &gradle("7.0.1-ccs")), ("producer.properties", &file)]);
    project.run_line("check").assert_status(0);
}

#[test]
fn a_build_that_does_not_hold_the_file_is_only_mentioned() {
    let project = Project::repository(&[
        ("services/java/orders/pom.xml", &pom("orders", "3.9.1")),
        ("config/producer.properties", RELIES_ON_DEFAULT),
    ]);
    assert_eq!(rules(&project, "check"), [UNKNOWN]);
    let out = unwrapped(&project.run_line("check").out);
    assert!(out.contains("other builds in this project use 3.9.1 (services/java/orders/pom.xml:1)"), "{out}");
    assert!(!project.run_line("check --isolated").out.contains("other builds"));

    for release in ["2.6.0", "2.7.0", "2.8.0", "2.8.1", "3.1.0"] {
        project.write(&format!("v{release}/pom.xml"), pom("old", release));
    }
    let out = unwrapped(&project.run_line("check").out);
    assert!(out.contains("use 3.1.0 (v3.1.0/pom.xml:1), 2.6.0"), "{out}");
}

#[test]
fn text_and_markdown_ask_once_and_call_no_producer_idempotent() {
    let project = Project::repository(&[
        ("billing/producer.properties", RELIES_ON_DEFAULT),
        ("mail/producer.properties", RELIES_ON_DEFAULT),
        ("orders/producer.properties", RELIES_ON_DEFAULT),
    ]);
    assert_eq!(rules(&project, "check"), [UNKNOWN; 3]);
    for format in ["text", "markdown"] {
        let out = unwrapped(&project.run_line(&format!("check --format {format}")).out).replace('\\', "");
        assert_eq!(out.matches("the client release is unknown").count(), 1, "{out}");
        assert!(out.contains("by default (3 producers)"), "{out}");
    }

    let out = unwrapped(&project.run_line("check").out);
    assert!(out.contains("Checked 3 producers."), "{out}");
    assert_eq!(out.matches("--client").count(), 1, "{out}");
    assert_eq!(project.json("guarantees")["clients"][0]["guarantees"]["idempotent"], true);
    assert!(project.run_line("guarantees").out.contains("3 producers, 0 idempotent"));
    assert!(project.run_line("guarantees --client 3.9.1").out.contains("3 producers, 3 idempotent"));
}

#[test]
fn a_comparison_of_releases_reads_a_partial_version_as_its_newest_patch() {
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.0'\n"),
        ("producer.properties", RELIES_ON_DEFAULT),
    ]);
    for arguments in ["--from 3.0 --to 2.8.2", "--to 2.8.2"] {
        let run = project.run_line(&format!("upgrade {arguments}"));
        assert!(run.status == 1 && run.out.contains("from kafka-clients 3.0.2"), "{}", run.out);
    }
}

#[test]
fn the_question_counts_producers_as_the_summary_does_and_names_no_profile() {
    let text = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=all\n";
    let project = Project::repository(&[("application.properties", "server.port=8080\n")]);
    for name in ["loans-dev", "loans-prod", "fees-dev", "fees-prod"] {
        project.write(&format!("{name}.properties"), text);
    }
    let out = unwrapped(&project.run_line("check").out);
    assert!(out.contains("by default (2 producers)") && out.contains("Checked 2 producers"), "{out}");
}

#[test]
fn the_hook_blocks_only_the_change_that_creates_the_dependence() {
    let project = Project::repository(&[(
        "producer.properties",
        &format!("{RELIES_ON_DEFAULT}enable.idempotence=true\n"),
    )]);
    project.commit();
    project.write("producer.properties", RELIES_ON_DEFAULT);
    assert_eq!(rules(&project, "check --diff-base HEAD"), [UNKNOWN]);

    project.commit();
    for line in ["linger.ms=5", "retries=3", "retries=10", "max.in.flight.requests.per.connection=2", ""] {
        project.write("producer.properties", format!("{RELIES_ON_DEFAULT}{line}\n"));
        project.run_line("check --diff-base HEAD").assert_status(0);
        project.commit();
    }
}

#[test]
fn a_comparison_of_releases_does_not_ask_for_one() {
    let project = Project::repository(&[
        ("a/producer.properties", RELIES_ON_DEFAULT),
        ("b/producer.properties", &format!("{RELIES_ON_DEFAULT}enable.idempotence=true\n")),
    ]);
    let run = project.run_line("diff b/producer.properties a/producer.properties --format json");
    assert!(run.status == 0 && !run.out.contains(UNKNOWN), "{}", run.out);
}

#[test]
fn init_writes_client_if_a_file_has_no_build() {
    let project = Project::repository(&[
        ("app/pom.xml", &pom("app", "3.6.2")),
        ("app/src/main/resources/producer.properties", RELIES_ON_DEFAULT),
        ("config/producer.properties", RELIES_ON_DEFAULT),
    ]);
    project.run_line("init --client 3.9.1").assert_status(0);
    project.run_line("check").assert_status(0);
}
