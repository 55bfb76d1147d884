//! A mounted file and its container are one client, and an operator's resource needs no settings to be one.

use crate::project::Project;

const MAP: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: files}\ndata:
  application.yml: |
    spring.kafka.producer:
      acks: ${DURABILITY:all}
      properties.enable.idempotence: true
";
const WEAK: &str = "env: [{name: SPRING_KAFKA_PRODUCER_ACKS, value: '1'}]";

fn pod(name: &str, image: &str, fields: &str) -> String {
    format!(
        "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\nspec:
  volumes: [{{name: config, configMap: {{name: files}}}}]
  containers:
  - name: app
    image: {image}
    volumeMounts: [{{name: config, mountPath: /config}}]
    {fields}\n"
    )
}

/// Returns the service of each client that has a cell for `guarantee`, with that cell.
fn cells(project: &Project, guarantee: &str) -> Vec<String> {
    let report = project.run_line("guarantees --format json").json();
    let rows = report["clients"].as_array().unwrap().iter();
    rows.filter_map(|row| Some(format!("{} {}", row["service"].as_str()?, row["guarantees"].get(guarantee)?)))
        .collect()
}

#[test]
fn variables_override_a_mounted_file_in_any_manifest_of_the_directory() {
    let map = MAP.replace("properties.enable.idempotence: true", "retries: 5");
    for (fields, expected) in [
        (WEAK, "orders false"),
        ("env: [{name: DURABILITY, value: '1'}]", "orders false"),
        ("args: [--spring.kafka.producer.acks=1]", "orders null"),
        ("envFrom: [{secretRef: {name: absent}}]", "orders null"),
        ("env: [{name: TZ, value: UTC}]", "files true"),
    ] {
        let pod = pod("orders", "orders", fields);
        for files in [&[("all.yaml", &*format!("{map}{pod}"))][..], &[("map.yaml", &map), ("pod.yaml", &pod)]]
        {
            assert_eq!(cells(&Project::with(files), "acks-all"), [expected], "{files:?}");
        }
    }
    let shared = map + &pod("orders", "orders", WEAK) + &pod("audit", "audit", "");
    let mut rows = cells(&Project::with(&[("all.yaml", &shared)]), "acks-all");
    rows.sort();
    assert_eq!(rows, ["files true", "orders false"]);
}

#[test]
fn a_conflict_is_found_from_either_manifest() {
    let project = Project::with(&[("map.yaml", MAP), ("pod.yaml", &pod("orders", "orders", WEAK))]);
    for path in [".", "map.yaml", "pod.yaml"] {
        assert_eq!(
            project.run(&[path, "--format", "json"]).findings(),
            ["idempotence-without-acks-all:11"],
            "{path}"
        );
    }
}

#[test]
fn a_command_that_runs_a_mounted_file_starts_one_worker() {
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: files}\ndata:\n  worker.properties: |
    bootstrap.servers=kafka:9092\n    group.id=a\n    offset.storage.topic=a\n    config.storage.topic=b\n    producer.acks=1\n";
    let fields = "command: [bin/connect-distributed.sh, /config/worker.properties]\n    env: [{name: BOOTSTRAP_SERVERS, value: 'kafka:9092'}]";
    let project =
        Project::with(&[("map.yaml", map), ("pod.yaml", &pod("worker", "debezium/connect:2.7", fields))]);
    assert_eq!(cells(&project, "acks-all"), ["files false"]);
}

#[test]
fn resources_without_settings_are_clients() {
    let connect = "apiVersion: platform.confluent.io/v1beta1\nkind: Connect\nmetadata: {name: a}\nspec:\n  image: {application: 'confluentinc/cp-server-connect:7.6.0'}\n";
    let project = Project::with(&[("a.yaml", connect)]);
    assert_eq!(cells(&project, "idempotent"), ["a false"]);
    project.run_line("--fail-on-unchecked").assert_status(0);
    let sink = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnector\nmetadata: {name: a}\nspec:\n  class: a.S3SinkConnector\n  config: {topics: a}\n";
    assert_eq!(cells(&Project::with(&[("a.yaml", sink)]), "manual-commit"), ["a true"]);
}

#[test]
fn strimzi_resources_need_no_config() {
    for (kind, spec, expected) in [
        ("KafkaConnect", "bootstrapServers: 'k:9092'", &["a true"][..]),
        (
            "KafkaMirrorMaker2",
            "connectCluster: b, clusters: [{alias: b, bootstrapServers: 'k:9092'}]",
            &["a true"],
        ),
        ("KafkaBridge", "bootstrapServers: 'k:9092'", &["a true"]),
        ("KafkaBridge", "bootstrapServers: 'k:9092', producer: {enabled: false}", &[]),
        ("KafkaConnector", "config: {database.hostname: h, database.server.name: s}", &["a null"]),
    ] {
        let text = format!(
            "apiVersion: kafka.strimzi.io/v1beta2\nkind: {kind}\nmetadata: {{name: a}}\nspec: {{{spec}}}\n"
        );
        let project = Project::with(&[("a.yaml", &text)]);
        assert_eq!(cells(&project, "acks-all"), expected, "{text}");
        assert_eq!(project.run_line("--fail-on warning").status, 0, "{text}");
    }
}

#[test]
fn a_connect_without_an_image_is_a_worker_unless_it_is_a_patch() {
    let connect = "apiVersion: platform.confluent.io/v1beta1\nkind: Connect\nmetadata: {name: a}\nspec:\n  replicas: 1\n";
    let project = Project::with(&[("a.yaml", connect)]);
    assert_eq!(cells(&project, "acks-all"), ["a null"]);
    project.write(
        "base.yaml",
        format!("{connect}  image: {{application: 'confluentinc/cp-server-connect:7.6.0'}}\n"),
    );
    project.write("kustomization.yaml", "resources: [base.yaml]\npatches: [{path: a.yaml}]\n");
    assert_eq!(cells(&project, "acks-all"), ["a true"]);
}

#[test]
fn a_file_that_is_mounted_over_a_module_proves_nothing_alone() {
    let pom = "<project><artifactId>orders</artifactId></project>";
    for (own, mounted, directory, fields, expected) in [
        ("all", "acks: all", "/config", WEAK, "files null"),
        ("1", "retries: 5", "/config", "", "files null"),
        ("all", "acks: 1", "/app", "", "orders null"),
        ("all", "acks: 1", "/config", "", "files false"),
    ] {
        let project = Project::with(&[
            ("ackward.toml", "client = \"3.9.1\"\n"),
            ("orders/pom.xml", pom),
            (
                "orders/src/main/resources/application.properties",
                &format!("spring.kafka.producer.acks={own}\n"),
            ),
            ("map.yaml", &format!("{}{mounted}\n", MAP.split_once("acks:").unwrap().0)),
            ("pod.yaml", &pod("orders", "orders", fields).replace("/config", directory)),
        ]);
        let rows = cells(&project, "acks-all");
        assert!(
            rows.contains(&expected.into()) && !rows.contains(&"files true".into()),
            "{mounted}: {rows:?}"
        );
    }
}

#[test]
fn a_templated_container_name_is_not_part_of_an_id() {
    let text = pod("a", "a", WEAK).replace("name: app", "name: {{ .Chart.Name }}-app");
    let report = Project::with(&[("templates/a.yaml", &text)]).run_line("guarantees --format json").json();
    assert_eq!(report["clients"][0]["id"], "templates/a.yaml/producer");
}

#[test]
fn an_argument_may_override_the_variables_of_a_container_without_files() {
    for (variable, argument, expected) in [
        ("-Xmx1g", "--spring.kafka.bootstrap-servers=k:1", "orders true"),
        ("-Xmx1g", "--spring.kafka.producer.acks=0", "orders null"),
        ("-Dspring.kafka.producer.acks=0", "--debug", "orders null"),
    ] {
        let pod = format!(
            "apiVersion: v1\nkind: Pod\nmetadata: {{name: orders}}\nspec:\n  containers:
  - name: app
    image: orders
    args: ['{argument}']
    env:
    - {{name: SPRING_KAFKA_PRODUCER_ACKS, value: all}}
    - {{name: JAVA_TOOL_OPTIONS, value: '{variable}'}}\n"
        );
        assert_eq!(cells(&Project::with(&[("pod.yaml", &pod)]), "acks-all"), [expected], "{pod}");
    }
}
