//! No limit of a search hides a release or a setting.

use std::fs;

use super::{BUG, RELIES_ON_DEFAULT, gradle, pom, rules};
use crate::project::Project;

/// The releases of 250 modules, of which only the last ignores the default for idempotence.
fn releases() -> Vec<(String, &'static str)> {
    let newer = ["3.2.0", "3.4.0", "3.6.0", "3.8.0", "3.9.1"].into_iter().cycle().take(249);
    newer.chain(["3.0.0"]).enumerate().map(|(index, release)| (format!("m{index:03}"), release)).collect()
}

#[test]
fn every_maven_module_is_read() {
    let project = Project::repository(&[("config/producer.properties", RELIES_ON_DEFAULT)]);
    let mut modules = Vec::new();
    for (name, release) in releases() {
        project.write(&format!("{name}/pom.xml"), pom(&name, release));
        modules.push(format!("<module>{name}</module>"));
    }
    // A module that lists its own parent must not make the search endless.
    modules.push("<module>m000/..</module>".into());
    project.write("pom.xml", format!("<project><modules>{}</modules></project>", modules.concat()));

    assert_eq!(rules(&project, "check"), [BUG]);
    assert!(project.json("check")["files"].to_string().contains("and 2 more"));
}

#[test]
fn every_gradle_project_is_read() {
    let project =
        Project::repository(&[("config/producer.properties", RELIES_ON_DEFAULT), ("build.gradle", "")]);
    let mut includes = Vec::new();
    for (name, release) in releases() {
        project.write(&format!("{name}/build.gradle"), gradle(release));
        includes.push(format!("include '{name}'\n"));
    }
    project.write("settings.gradle", includes.concat());
    assert_eq!(rules(&project, "check"), [BUG]);
}

#[test]
fn a_newer_guess_does_not_hide_the_bug() {
    let project = Project::repository(&[
        ("pom.xml", "<project><modules><module>a</module><module>b</module></modules></project>"),
        ("a/pom.xml", &pom("a", "3.0.0")),
        ("b/pom.xml", &pom("b", "4.9.0")),
        ("config/producer.properties", RELIES_ON_DEFAULT),
    ]);
    assert_eq!(rules(&project, "check"), [BUG]);
}

#[test]
fn a_client_is_compared_with_every_broker() {
    let broker = |index: usize| {
        let maximum = if index < 16 { 1000 } else { 900_000 };
        format!(
            "  kafka{index:02}:\n    image: apache/kafka:3.9.1\n    environment:\n      KAFKA_NODE_ID: {index}\n      \
             KAFKA_TRANSACTION_MAX_TIMEOUT_MS: {maximum}\n"
        )
    };
    let addresses: Vec<_> = (0..20).map(|index| format!("kafka{index:02}:9092")).collect();
    let client = format!(
        "  orders:\n    image: shop/orders\n    environment:\n      SPRING_KAFKA_BOOTSTRAP_SERVERS: {}\n      \
         SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX: orders\n      \
         SPRING_KAFKA_PRODUCER_PROPERTIES_TRANSACTION_TIMEOUT_MS: 60000\n",
        addresses.join(",")
    );
    let brokers: String = (0..20).map(broker).collect();
    let project = Project::repository(&[("compose.yaml", &format!("services:\n{brokers}{client}"))]);

    // The brokers differ, so their maximum is unknown.
    let findings = project.run_line("check --client 3.9.1 --format json").findings().join(" ");
    assert!(!findings.contains("transaction-timeout-above-broker-maximum"), "{findings}");

    project.write("compose.yaml", project.read("compose.yaml").replace("900000", "1000"));
    let findings = project.run_line("check --client 3.9.1 --format json").findings().join(" ");
    assert!(findings.contains("transaction-timeout-above-broker-maximum"), "{findings}");
}

#[test]
fn a_search_that_stops_outside_a_repository_is_a_gap_and_proves_nothing() {
    let project = Project::with(&[
        ("orders/pom.xml", "<project><artifactId>orders</artifactId></project>"),
        ("orders/src/main/resources/application.properties", "spring.kafka.producer.acks=all\n"),
    ]);
    let line = "check orders --client 3.9.1";
    assert_eq!(project.json(line)["not_checked"].to_string(), "[]");

    for index in 0..5001 {
        fs::create_dir(project.path().join(format!("d{index}"))).unwrap();
    }
    assert!(project.json(line)["not_checked"].to_string().contains("stopped after 5000 directories"));
    for gate in ["--require idempotent", "--fail-on-unchecked"] {
        project.run_line(&format!("{line} {gate}")).assert_status(2);
    }
    project.run_line("check . --client 3.9.1 --require idempotent").assert_status(0);
}

#[cfg(unix)]
#[test]
fn a_cycle_of_links_does_not_make_the_search_of_a_build_endless() {
    let modules = "<modules><module>x</module><module>y</module></modules></project>";
    let references = "<Project><ItemGroup><ProjectReference Include='x/a.csproj'/><ProjectReference Include='y/a.csproj'/>\
                      </ItemGroup></Project>";
    let project = Project::repository(&[
        ("pom.xml", &pom("orders", "3.0.0").replace("</project>", modules)),
        ("producer.properties", RELIES_ON_DEFAULT),
        ("a.csproj", references),
        ("appsettings.json", r#"{"Kafka": {"BootstrapServers": "kafka:9092", "Acks": "All"}}"#),
    ]);
    for link in ["x", "y"] {
        std::os::unix::fs::symlink(".", project.path().join(link)).unwrap();
    }
    assert_eq!(rules(&project, "check"), [BUG]);
}

const CONFLICT: &str = "idempotence-without-acks-all";
const FAR: &str = "teams/payments/europe/orders/v2/live";

#[test]
fn a_connector_gets_the_worker_above_it_at_any_distance() {
    let worker = "bootstrap.servers=kafka:9092\nkey.converter=a.B\nvalue.converter=a.B\ngroup.id=connect\n\
                  offset.storage.topic=o\nconfig.storage.topic=c\nstatus.storage.topic=s\n\
                  connector.client.config.override.policy=None\n";
    let connector = r#"{"name": "orders", "config": {"connector.class": "a.OrdersSourceConnector", "producer.override.acks": "all"}}"#;
    let project = Project::repository(&[
        ("connect-distributed.properties", worker),
        (&format!("{FAR}/orders.json"), connector),
    ]);
    for line in ["check --client 3.9.1", "check --client 3.9.1 connect-distributed.properties"] {
        assert_eq!(rules(&project, line), ["override-not-allowed"], "{line}");
    }

    project.write("teams/connect-distributed.properties", worker.replace("=None", "=All"));
    assert_eq!(rules(&project, "check --client 3.9.1"), [""; 0]);
}

#[test]
fn an_inferred_config_repository_has_any_depth() {
    let project = Project::repository(&[
        ("application.properties", "spring.kafka.producer.properties.enable.idempotence=true\n"),
        ("billing.properties", "spring.kafka.producer.acks=all\n"),
        (&format!("{FAR}/orders.properties"), "spring.kafka.producer.acks=1\n"),
    ]);
    assert_eq!(rules(&project, "check --client 3.9.1"), [CONFLICT]);
}

#[test]
fn an_environment_file_finds_its_compose_file_at_any_distance() {
    let path = format!("{FAR}/orders.env");
    let compose = format!(
        "services:\n  orders:\n    image: shop/orders\n    env_file: {path}\n    environment:\n      \
         SPRING_KAFKA_PRODUCER_PROPERTIES_ENABLE_IDEMPOTENCE: 'true'\n"
    );
    let project =
        Project::repository(&[("compose.yaml", &compose), (&path, "SPRING_KAFKA_PRODUCER_ACKS=1\n")]);
    assert_eq!(rules(&project, &format!("check --client 3.9.1 {path}")), [CONFLICT]);
}
