//! A connector inherits the release and the override policy of its worker.

use super::{CONFLUENT, NONE, assert_findings, compose_service};
use crate::project::Project;

/// A sink connector whose `auto.offset.reset` override is valid only from Kafka 4.0.0.
const SINK: &str = r#"{"connector.class": "a.Sink", "topics": "a", "consumer.override.auto.offset.reset": "by_duration:P1D"}"#;

fn worker_properties(policy: &str) -> String {
    format!(
        "bootstrap.servers=kafka:9092\noffset.storage.topic=o\nconnector.client.config.override.policy={policy}\n"
    )
}

#[test]
fn the_override_policy_applies_whichever_file_is_checked() {
    let project =
        Project::repository(&[("worker.properties", &worker_properties("None")), ("sink.json", SINK)]);
    assert_findings(&project, &["worker.properties", "sink.json"], &["sink.json:1 override-not-allowed"]);
    project.write("other.properties", worker_properties("All"));
    assert_findings(&project, &["sink.json"], &NONE);
}

#[test]
fn the_override_policy_may_be_given_by_its_class() {
    let rejected = ["sink.json:1 override-not-allowed"];
    for package in ["", "org.apache.kafka.connect.connector.policy."] {
        for (alias, expected) in [("None", &rejected[..]), ("Principal", &rejected[..]), ("All", &NONE[..])] {
            let worker = worker_properties(&format!("{package}{alias}ConnectorClientConfigOverridePolicy"));
            let project = Project::repository(&[("worker.properties", &worker), ("sink.json", SINK)]);
            assert_findings(&project, &[], expected);
        }
    }
}

#[test]
fn the_release_comes_from_the_nearest_worker() {
    let project = Project::repository(&[
        ("shop/docker/compose.yaml", &compose_service(CONFLUENT, &["CONNECT_GROUP_ID: workers"])),
        ("shop/connectors/sink.json", SINK),
        ("unrelated/sink.json", SINK),
    ]);
    let paths = ["shop/docker/compose.yaml", "shop/connectors/sink.json"];
    assert_findings(&project, &paths, &["shop/connectors/sink.json:1 value-not-accepted"]);
}

#[test]
fn worker_release_is_detected_from_the_dockerfile_base_image() {
    let project = Project::repository(&[
        (
            "compose.yaml",
            &(compose_service("local", &["CONNECT_OFFSET_STORAGE_TOPIC: offsets"]) + "    build: image\n"),
        ),
        ("image/Dockerfile", "ARG TAG=7.6.0\nFROM confluentinc/cp-kafka-connect:${TAG} AS base\nFROM base\n"),
        ("sink.json", SINK),
    ]);
    assert_findings(&project, &["sink.json"], &["sink.json:1 value-not-accepted"]);
}

#[test]
fn an_application_build_file_does_not_set_a_connector_release() {
    let build = "dependencies { implementation 'org.apache.kafka:kafka-clients:3.6.1' }\n";
    let project = Project::repository(&[("build.gradle", build), ("sink.json", SINK)]);
    assert_findings(&project, &[], &NONE);
    project.write(
        "compose.yaml",
        compose_service("confluentinc/cp-kafka-connect:latest", &["CONNECT_GROUP_ID: workers"]),
    );
    assert_findings(&project, &[], &NONE);
}

#[test]
fn a_strimzi_connector_is_matched_to_its_cluster_by_label() {
    const API: &str = "apiVersion: kafka.strimzi.io/v1beta2";
    let cluster = format!(
        "{API}\nkind: KafkaConnect\nmetadata: {{name: strict}}\n\
         spec: {{version: 3.9.1, config: {{connector.client.config.override.policy: None}}}}\n"
    );
    let connector = |cluster: &str| {
        format!(
            "{API}\nkind: KafkaConnector\nmetadata: {{labels: {{strimzi.io/cluster: {cluster}}}}}\n\
         spec: {{class: a.Source, config: {{producer.override.linger.ms: 5}}}}\n"
        )
    };
    let project = Project::repository(&[
        ("cluster.yaml", &cluster),
        ("a.yaml", &connector("strict")),
        ("b.yaml", &connector("other")),
    ]);
    assert_findings(&project, &["cluster.yaml", "a.yaml"], &["a.yaml:4 override-not-allowed"]);
}

#[test]
fn a_connector_inherits_guarantees_from_its_worker() {
    for (worker_setting, connector_setting, guarantee, is_met) in [
        ("", "", "acks-all", true),
        ("producer.acks=1", "", "acks-all", false),
        ("producer.acks=1", "producer.override.acks=all", "acks-all", true),
        ("", "", "transactional", false),
        ("exactly.once.source.support=enabled", "", "transactional", true),
    ] {
        let project = Project::repository(&[
            ("worker.properties", &format!("{}group.id=g\n{worker_setting}", worker_properties("All"))),
            ("source.properties", &format!("name=a\nconnector.class=a.Source\n{connector_setting}")),
        ]);
        let output =
            project.run_line(&format!("check source.properties --client 3.9.1 --require {guarantee}"));
        assert_eq!(output.status == 0, is_met, "{worker_setting}: {}", output.out);
    }
}

#[test]
fn connectors_of_mirror_maker_run_on_the_worker_of_its_connect_cluster() {
    for (idempotence, status) in [("true", 0), ("false", 1)] {
        let resource = format!(
            "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaMirrorMaker2\nmetadata:\n  name: copy\nspec:\n  \
             version: 3.9.0\n  connectCluster: south\n  clusters:\n    \
             - alias: north\n      bootstrapServers: north:9092\n      config:\n        \
             offset.storage.replication.factor: 3\n    \
             - alias: south\n      bootstrapServers: south:9092\n      config:\n        \
             producer.enable.idempotence: {idempotence}\n  \
             mirrors:\n    - sourceCluster: north\n      targetCluster: south\n      \
             sourceConnector:\n        config:\n          replication.factor: 3\n"
        );
        let run = Project::repository(&[("copy.yaml", &resource)]).run_line("check --require idempotent");
        assert_eq!(run.status, status, "{}", run.out);
    }
}

#[test]
fn a_stray_connector_class_does_not_make_a_worker_a_connector() {
    let worker =
        "bootstrap.servers=kafka:9092\ngroup.id=workers\nconfig.storage.topic=c\noffset.storage.topic=o\n";

    for (lines, role) in [
        ("status.storage.topic=s\n", "connect-worker"),
        ("", "connector"),
        ("status.storage.topic=s\nname=meters\n", "connector"),
    ] {
        let project = Project::repository(&[(
            "meters.properties",
            &format!("{worker}{lines}connector.class=a.Source\n"),
        )]);
        assert_eq!(project.json("check --client 3.9.1")["files"][0]["role"], role, "{lines}");
    }

    let standalone = "bootstrap.servers=kafka:9092\noffset.storage.file.filename=o\nplugin.path=p\nconnector.class=a.Source\n";
    for (name, is_worker) in [("connect-standalone.properties", true), ("engine.properties", false)] {
        let report = Project::repository(&[(name, standalone)]).json("check --client 3.9.1");
        assert_eq!(report["files"][0]["role"] == "connect-worker", is_worker, "{name}");
    }
}
