//! Workloads, ConfigMaps and Strimzi's resources.

use super::{CONFLUENT, NONE, assert_findings, effective_values, run_json};
use crate::project::Project;

fn pod_manifest(container: &str) -> String {
    format!("kind: Pod\nspec:\n  containers:\n  - image: {CONFLUENT}\n    {container}\n")
}

fn config_map(data: &str) -> String {
    format!("kind: ConfigMap\nmetadata: {{name: worker}}\ndata:\n  {data}\n")
}

fn strimzi_project(kind: &str, spec: &str) -> Project {
    Project::repository(&[(
        "a.yaml",
        &format!("apiVersion: kafka.strimzi.io/v1beta2\nkind: {kind}\nspec: {{{spec}}}\n"),
    )])
}

#[test]
fn env_is_merged_over_a_config_map_in_another_file() {
    let workload =
        |env: &str| pod_manifest(&format!("envFrom: [{{configMapRef: {{name: worker}}}}]\n    env: [{env}]"));
    let project = Project::repository(&[(
        "map.yaml",
        &config_map("CONNECT_CONSUMER_AUTO_OFFSET_RESET: by_duration:P1D"),
    )]);
    for index in 0..70 {
        project.write(&format!("{index}.yaml"), "kind: Service\n");
    }
    project.write("pod.yaml", workload(""));
    assert_findings(&project, &["map.yaml", "pod.yaml"], &["map.yaml:4 value-not-accepted"]);
    assert_eq!(run_json(&project, &["effective", "map.yaml"])["files"][0]["clients"][0]["client"], "3.6.0");
    project.write("pod.yaml", workload("{name: CONNECT_CONSUMER_AUTO_OFFSET_RESET, value: latest}"));
    assert_findings(&project, &["map.yaml", "pod.yaml"], &NONE);
}

#[test]
fn key_references_and_earlier_variables_are_resolved() {
    let reference = "valueFrom: {configMapKeyRef: {name: worker, key: level}}";
    for env in [
        format!("{{name: CONNECT_PRODUCER_ACKS, {reference}}}"),
        format!("{{name: A, {reference}}}, {{name: CONNECT_PRODUCER_ACKS, value: $(A)}}"),
    ] {
        let map = config_map("level: '7'");
        let project =
            Project::repository(&[("map.yaml", &map), ("pod.yaml", &pod_manifest(&format!("env: [{env}]")))]);
        assert_findings(&project, &["map.yaml", "pod.yaml"], &["pod.yaml:5 value-not-accepted"]);
    }
}

#[test]
fn a_value_that_the_command_rewrites_is_unknown() {
    let map = config_map("producer.properties: |\n    linger.ms=later");
    let project = Project::repository(&[("a.yaml", &map), ("ackward.toml", "client = '3.9.1'")]);
    assert_findings(&project, &[], &["a.yaml:5 value-not-a-number"]);
    project.write(
        "a.yaml",
        format!("{map}---\n{}", pod_manifest("command: [sh, -c, 'sed -i s/^linger.ms=.*/linger.ms=5/ f']")),
    );
    assert_findings(&project, &[], &NONE);
}

#[test]
fn a_broker_setting_that_the_command_overrides_is_unknown() {
    let settings = [
        ("process.roles", "broker,controller"),
        ("node.id", "ordinal"),
        ("controller.quorum.voters", "0@kafka:9093"),
        ("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093"),
        ("controller.listener.names", "CONTROLLER"),
    ];
    let lines = settings.map(|(key, value)| format!("{key}={value}")).join("\n    ");
    let variables =
        settings.map(|(key, value)| format!("KAFKA_{}: '{value}'", key.to_uppercase().replace('.', "_")));
    for (data, in_pod, in_container) in [
        (format!("server.properties: |\n    {lines}"), "volumes: [{configMap: {name: worker}}]", ""),
        (variables.join("\n  "), "", "envFrom: [{configMapRef: {name: worker}}]"),
    ] {
        for (arguments, is_silent) in [
            ("--override node.id=$ID", true),
            ("--override log.dirs=/data --override \"node.id=${HOSTNAME##*-}\"", true),
            ("--override=node.id=0", true),
            ("--override log.dirs=/data", false),
        ] {
            let broker = format!(
                "kind: Pod\nspec:\n  {in_pod}\n  containers:\n  - image: apache/kafka:3.9.1\n    {in_container}\n    \
                 command: [sh, -c, 'kafka-server-start.sh server.properties {arguments}']\n"
            );
            let map = config_map(&data);
            let together = format!("{map}---\n{broker}");
            for files in [&[("map.yaml", &*map), ("pod.yaml", &*broker)][..], &[("map.yaml", &*together)]] {
                let project = Project::repository(files);
                for path in [".", "map.yaml"] {
                    let findings = run_json(&project, &[path])["findings"].to_string();
                    let is_reported = findings.contains("node.id") || findings.contains("NODE_ID");
                    assert_eq!(is_reported, !is_silent, "{files:?} {path}: {findings}");
                }
            }
        }
    }
}

#[test]
fn the_size_limit_applies_per_yaml_document() {
    let filler = format!("---\ntext: >\n  a{}  b\n", "\n".repeat(150_000));
    let text = config_map("producer.properties: |\n    acks=7") + &filler.repeat(2);
    assert_findings(&Project::repository(&[("all.yaml", &text)]), &[], &["all.yaml:5 value-not-accepted"]);
}

#[test]
fn security_protocol_is_derived_from_the_strimzi_spec() {
    for (spec, protocol, findings) in [
        ("tls: {}", "SSL", &NONE[..]),
        ("tls: {}, authentication: {type: scram-sha-512}", "SASL_SSL", &NONE),
        ("tls: {}, authentication: {type: oauth}", "SASL_SSL", &NONE),
        ("config: {producer.security.protocol: SSL}", "PLAINTEXT", &["a.yaml:3 key-of-operator"]),
    ] {
        let project = strimzi_project("KafkaConnect", &format!("bootstrapServers: 'kafka:9093', {spec}"));
        assert_eq!(effective_values(&project, "security.protocol"), [protocol]);
        assert_findings(&project, &[], findings);
    }
}

#[test]
fn the_strimzi_operator_drops_tasks_max() {
    assert_findings(
        &strimzi_project("KafkaConnector", "class: a.Source, config: {tasks.max: 4}"),
        &[],
        &["a.yaml:3 key-of-operator"],
    );
}

#[test]
fn mirror_connectors_get_their_cluster_settings_and_overrides() {
    let spec = "clusters: [{alias: a, config: {security.protocol: SASL_SSL, sasl.mechanism: PLAIN}}], \
                mirrors: [{topicsPattern: orders, sourceConnector: {config: \
                {consumer.auto.offset.reset: latest, producer.override.acks: 7}}}]";
    assert_findings(&strimzi_project("KafkaMirrorMaker2", spec), &[], &["a.yaml:3 value-not-accepted"]);
}

#[test]
fn the_replica_count_is_ignored_on_releases_with_node_pools() {
    let cluster = |version| {
        strimzi_project(
            "Kafka",
            &format!(
                "kafka: {{version: {version}, replicas: 1, config: {{offsets.topic.replication.factor: 3}}}}"
            ),
        )
    };
    assert_findings(&cluster("3.8.0"), &[], &["a.yaml:3 copies-above-brokers"]);
    assert_findings(&cluster("4.1.0"), &[], &NONE);
}

fn strimzi_resource(api: &str, kind: &str, name: &str, spec: &str) -> String {
    format!(
        "apiVersion: kafka.strimzi.io/{api}\nkind: {kind}\nmetadata: {{name: {name}}}\nspec: {{{spec}}}\n"
    )
}

#[test]
fn connect_clusters_in_one_directory_need_their_own_group_and_topics() {
    let cluster = |name, fields| {
        strimzi_resource("v1beta2", "KafkaConnect", name, &format!("bootstrapServers: 'k:9092', {fields}"))
    };
    let project = Project::repository(&[("a.yaml", &cluster("a", ""))]);
    for fields in ["", "groupId: b"] {
        project.write("b.yaml", cluster("b", fields));
        assert_findings(&project, &["a.yaml", "b.yaml"], &["b.yaml:4 connect-clusters-share-group"]);
    }
    project.write("b.yaml", cluster("a", ""));
    assert_findings(&project, &[], &NONE);
}

#[test]
fn a_v1_worker_requires_a_group_id_unless_it_may_be_a_patch() {
    for (fields, expected) in
        [("replicas: 1, version: 4.1.0", &["a.yaml:4 strimzi-field-missing"][..]), ("", &[])]
    {
        let worker =
            strimzi_resource("v1", "KafkaConnect", "a", &format!("bootstrapServers: 'k:9092', {fields}"));
        assert_findings(&Project::repository(&[("a.yaml", &worker)]), &[], expected);
    }
}

#[test]
fn a_connector_spec_version_is_not_a_kafka_release() {
    let config = "connector.plugin.version: 3.2.0, consumer.override.group.protocol: consumer";
    let spec = format!("class: a.FileSinkConnector, version: 3.3.1, config: {{topics: t, {config}}}");
    assert_findings(&strimzi_project("KafkaConnector", &spec), &[], &["a.yaml:3 key-of-operator"]);
}

#[test]
fn quota_settings_are_allowed_on_older_strimzi_releases() {
    assert_findings(
        &strimzi_project(
            "Kafka",
            "kafka: {version: 3.6.1, config: {client.quota.callback.static.produce: 5}}",
        ),
        &[],
        &NONE,
    );
}
