//! Clients whose settings are spread over YAML anchors, environment files or resources that refer to each
//! other.

use crate::project::Project;

/// Returns each finding as `path:line rule release`, with the first release that it applies to.
fn findings(project: &Project, args: &[&str]) -> Vec<String> {
    let report = project.run(&[&["--isolated", "--format", "json"], args].concat()).json();
    let findings = report["findings"].as_array().unwrap().iter();
    findings
        .map(|finding| {
            let clients = finding["clients"].as_array().unwrap();
            let [path, rule] = ["path", "rule"].map(|name| finding[name].as_str().unwrap());
            format!("{path}:{} {rule} {}", finding["line"], clients[0].as_str().unwrap())
        })
        .collect()
}

#[test]
fn a_finding_at_a_yaml_anchor_lists_its_aliases() {
    let compose = "\
x-worker: &worker
  CONNECT_BOOTSTRAP_SERVERS: broker:9092
  CONNECT_PRODUCER_ACKS: 2
services:
  one: {image: 'confluentinc/cp-kafka-connect:7.9.1', environment: {<<: *worker}}
  two:
    image: confluentinc/cp-kafka-connect:7.9.1
    environment: *worker
";
    let report = Project::with(&[("compose.yml", compose)]).run(&["--format", "json", "compose.yml"]).json();
    let [finding] = &report["findings"].as_array().unwrap()[..] else { panic!("{report}") };
    assert_eq!((&finding["line"], &finding["column"]), (&3.into(), &3.into()));
    let uses: Vec<_> = finding["related"]
        .as_array()
        .unwrap()
        .iter()
        .map(|place| [&place["line"], &place["column"]])
        .collect();
    assert_eq!(format!("{uses:?}"), "[[Number(5), Number(73)], [Number(8), Number(18)]]");
}

#[test]
fn an_env_file_is_checked_with_its_container() {
    let compose = "\
services:
  worker:
    image: confluentinc/cp-kafka-connect:7.5.0
    env_file: [env/worker.env]
    environment: {CONNECT_BOOTSTRAP_SERVERS: 'broker:9092', CONNECT_PRODUCER_SECURITY_PROTOCOL: $P}
";
    let variables = "\
CONNECT_GROUP_ID=a
CONNECT_PRODUCER_SASL_JAAS_CONFIG=x.Login required;
CONNECT_PRODUCER_ACKS=2
CONNECT_PRODUCER_LINGER__MS=5
";
    let project = Project::with(&[("compose.yml", compose), ("env/worker.env", variables)]);
    for args in [&["."][..], &["env/worker.env"]] {
        assert_eq!(
            findings(&project, args),
            ["env/worker.env:3 value-not-accepted 3.5.0", "env/worker.env:4 key-in-other-style 3.5.0"]
        );
    }
}

#[test]
fn env_from_sources_use_the_release_of_the_container_image() {
    let config_map = "\
kind: ConfigMap
metadata: {name: worker}
data:
  CONNECT_PRODUCER_ACKS: '2'
  CONNECT_GROUP_ID: a
";
    let secret =
        "kind: Secret\nmetadata: {name: worker}\nstringData: {CONNECT_CONSUMER_MAX_POLL_RECORDS: many}\n";
    let workload = "\
kind: Deployment
spec:
  template:
    spec:
      containers:
        - image: confluentinc/cp-kafka-connect:7.5.0
          envFrom: [{configMapRef: {name: worker}}, {secretRef: {name: worker}}]
          env: [{name: CONNECT_BOOTSTRAP_SERVERS, value: 'broker:9092'}]
";
    let separate_files =
        Project::with(&[("map.yaml", config_map), ("secret.yaml", secret), ("work.yaml", workload)]);
    assert_eq!(
        findings(&separate_files, &["."]),
        ["map.yaml:4 value-not-accepted 3.5.0", "secret.yaml:3 value-not-a-number 3.5.0"]
    );
    let together = [config_map, secret, workload].join("---\n");
    assert_eq!(
        findings(&Project::with(&[("all.yaml", &together)]), &["all.yaml"]),
        ["all.yaml:4 value-not-accepted 3.5.0", "all.yaml:9 value-not-a-number 3.5.0"]
    );
}

#[test]
fn a_connector_uses_the_release_and_brokers_of_its_worker() {
    let resources = "\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: till}
spec: {kafka: {version: 3.7.0, config: {message.max.bytes: 1000000}}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata: {name: worker}
spec: {version: 3.7.0, bootstrapServers: 'till-kafka-bootstrap:9092', groupId: a, config: {group.id: a}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata:
  name: bills
  labels: {strimzi.io/cluster: worker}
spec:
  class: org.apache.kafka.connect.file.FileStreamSourceConnector
  tasksMax: 1
  config: {file: a, topic: b, tasks.max: 1, producer.override.max.request.size: 5000000}
";
    assert_eq!(
        findings(&Project::with(&[("all.yaml", resources)]), &["all.yaml"]),
        ["all.yaml:19 request-size-above-broker-maximum 3.7.0"]
    );
}

#[test]
fn global_quarkus_kafka_settings_are_checked_without_declared_channels() {
    let application = "quarkus.http.port=80\nkafka.security.protocol=SSSL\n";
    assert_eq!(
        findings(&Project::with(&[("application.properties", application)]), &["--client", "3.9.1", "."]),
        ["application.properties:2 value-not-accepted 3.9.1"]
    );
}

#[test]
fn helm_values_with_bootstrap_servers_are_checked_as_a_client() {
    let values = "image: me/app\nkafka:\n  config: {bootstrap.servers: 'a:1', acks: 2}\n";
    assert_eq!(
        findings(&Project::with(&[("values.yaml", values)]), &["--client", "3.9.1", "."]),
        ["values.yaml:3 value-not-accepted 3.9.1"]
    );
}

#[test]
fn placeholders_and_unused_settings_do_not_fail_the_check() {
    let connector = r#"{"name": "a", "config": {"tasks.max": "%d", "topics": "a",
 "connector.class": "org.apache.kafka.connect.file.FileStreamSinkConnector"}}"#;
    let channel = "\
mp.messaging.incoming.a.connector=smallrye-kafka
mp.messaging.incoming.a.security.protocol=PLAINTEXT
mp.messaging.incoming.a.sasl.jaas.config=\"\"
";
    let project = Project::with(&[("connector.json", connector), ("application.properties", channel)]);
    let run = project.run(&["--isolated", "--client", "3.9.1", "--format", "concise"]);
    assert_eq!(run.status, 0, "{}", run.out);
}
