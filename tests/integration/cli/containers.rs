//! Settings in JSON, YAML and environment files are reported and fixed at their position in those files.

use std::fs;

use crate::project::Project;

const CONNECTOR: &str = r#"{
  "name": "till",
  "config": {
    "connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector",
    "file": "/srv/till.txt",
    "topic": "till",
    "producer.override.linger.ms": 5,
    "producer.override.sasl.jaas.config": "x.Login required password=\"hunter2\";",
    "producer.override.acks": 2,
    "producer.override.linger.ms": 25
  }
}
"#;

fn concise_findings(project: &Project, args: &[&str]) -> Vec<String> {
    let run = project.run(&[&["--client", "3.9.1", "--format", "concise"], args].concat());
    run.out.lines().map(|line| line.split(" error").next().unwrap_or(line).to_owned()).collect()
}

#[test]
fn findings_in_connector_json_have_a_line_and_column() {
    let project = Project::with(&[("connector.json", CONNECTOR)]);
    for args in [&["connector.json"][..], &["."]] {
        let run = project.run(&[&["--client", "3.9.1", "--format", "json"], args].concat());
        run.assert_status(1);
        let report = run.json();
        assert_eq!(report["files"][0]["role"], "connector");
        let findings = report["findings"].as_array().unwrap();
        let locations: Vec<_> = findings
            .iter()
            .map(|finding| (finding["rule"].as_str().unwrap(), &finding["line"], &finding["column"]))
            .collect();
        assert_eq!(
            format!("{locations:?}"),
            r#"[("value-not-accepted", Number(9), Number(6)), ("duplicate-key", Number(10), Number(6))]"#
        );
    }
    let run = project.run(&["--client", "3.9.1", "connector.json"]);
    assert!(run.out.contains("\"producer.override.acks\": 2") && !run.out.contains("hunter2"), "{}", run.out);
}

#[test]
fn a_list_of_connectors_is_read_from_standard_input() {
    let project = Project::new();
    let list = format!("[{CONNECTOR}, {}]", CONNECTOR.replace("till", "safe"));
    let run = project.pipe(list.as_bytes(), &["-", "--client", "3.9.1", "--format", "concise"]);
    // A key that both connectors set is not a duplicate.
    assert_eq!(run.out.lines().count(), 4, "{}", run.out);
}

#[test]
fn json_supports_fixes_and_baselines_but_not_suppressions() {
    let project = Project::with(&[("connector.json", CONNECTOR)]);
    let run = project.run(&["--client", "3.9.1", "--add-suppressions=measured", "connector.json"]);
    assert!(run.err.contains("2 findings (JSON has no comments); use a baseline"), "{}", run.err);
    let run = project.run(&["--client", "3.9.1", "--fix", "connector.json"]);
    assert!(run.err.contains("fixed in 1 file"), "{}", run.err);
    let fixed = fs::read_to_string(project.path().join("connector.json")).unwrap();
    assert_eq!(fixed, CONNECTOR.replace("\n    \"producer.override.linger.ms\": 5,", ""));
    project.run(&["--client", "3.9.1", "--write-baseline", "known.json", "connector.json"]).assert_status(0);
    project.run(&["--client", "3.9.1", "--baseline", "known.json", "connector.json"]).assert_status(0);
}

#[test]
fn unrelated_json_is_skipped() {
    let project = Project::with(&[
        ("package.json", r#"{"name": "left-pad", "version": "1.0.0", "scripts": {"test": "exit 1"},}"#),
        ("tsconfig.json", "{ // comments\n \"compilerOptions\": {},\n}"),
        ("notes.json", r#"{"text": "set connector.class and bootstrap.servers""#),
        (
            "connector.json",
            &CONNECTOR.replace("linger.ms\": 5", "batch.size\": 5").replace("acks\": 2", "acks\": 1"),
        ),
    ]);
    assert_eq!(concise_findings(&project, &["."]), [] as [&str; 0]);
    let run = project.run(&["--client", "3.9.1", "package.json"]);
    assert_eq!((run.status, run.out.as_str()), (0, ""));
    assert!(run.err.contains("package.json: not a Kafka client configuration"), "{}", run.err);
}

/// Returns each finding as its source, line and first key.
fn findings(project: &Project, args: &[&str]) -> Vec<String> {
    let run = project.run(&[&["--client", "3.9.1", "--format", "json"], args].concat());
    let report = run.json();
    let findings = report["findings"].as_array().unwrap().iter();
    let text =
        |value: &serde_json::Value| value.as_str().map_or_else(|| value.to_string(), ToOwned::to_owned);
    findings
        .map(|finding| {
            ["source", "line"].map(|name| text(&finding[name])).join(" ") + " " + &text(&finding["keys"][0])
        })
        .collect()
}

const RESOURCES: &str = "\
apiVersion: v1
kind: ConfigMap
data:
  consumer.properties: |-
    bootstrap.servers=kafka:9092
    group.id=forge
    enable.auto.commit=false   # we commit ourselves
  application.yml: |
    acks: 2
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
spec:
  class: org.apache.kafka.connect.file.FileStreamSinkConnector
  config:
    topics: jetty
    max.poll.records: 100
    consumer.override.auto.offset.reset: smallest
    consumer.override.sasl.jaas.config: \"x.Login required password='hunter2';\"
---
kind: Secret
stringData:
  password: hunter3
  kafka.properties: |
    bootstrap.servers=kafka:9092
    acks=2
";

#[test]
fn findings_in_kubernetes_resources_point_to_the_setting() {
    let project = Project::with(&[("deploy/kafka.yaml", RESOURCES)]);
    let expected = [
        "configmap 7 enable.auto.commit",
        "strimzi 17 max.poll.records",
        "strimzi 18 consumer.override.auto.offset.reset",
        "secret 26 acks",
    ];
    let all = findings(&project, &["."]);
    for finding in expected {
        assert!(all.iter().any(|other| other == finding), "{finding} of {all:?}");
    }
    assert!(!all.iter().any(|finding| finding.contains(" 9 ")), "{all:?}");
    let run = project.run(&["--client", "3.9.1", "."]);
    assert!(!run.out.contains("hunter") && run.out.contains("acks=2"), "{}", run.out);
}

#[test]
fn fixes_and_suppressions_keep_the_indentation() {
    let project = Project::with(&[("kafka.yaml", RESOURCES)]);
    project.run(&["--client", "3.9.1", "--fix", "--unsafe-fixes", "kafka.yaml"]);
    let fixed = fs::read_to_string(project.path().join("kafka.yaml")).unwrap();
    assert!(
        fixed.contains(
            "    group.id=forge\n    # we commit ourselves\n    enable.auto.commit=false\n  application"
        ),
        "{fixed}"
    );
    let run = project.run(&["--client", "3.9.1", "--add-suppressions=measured", "kafka.yaml"]);
    let suppressed = fs::read_to_string(project.path().join("kafka.yaml")).unwrap();
    assert!(run.status == 0 && run.out.starts_with("No findings"), "{}\n{suppressed}", run.out);
    assert!(
        suppressed.contains(
            "\n    # ackward: ignore[connector-key-without-override] measured\n    max.poll.records"
        ),
        "{suppressed}"
    );
}

const COMPOSE: &str = "\
x-worker: &worker
  CONNECT_BOOTSTRAP_SERVERS: broker:9092
  CONNECT_GROUP_ID: silo
  CONNECT_CONFIG_STORAGE_TOPIC: silo-configs
  CONNECT_CONSUMER_AUTO_OFFSET_RESET: smallest
services:
  one: {image: 'confluentinc/cp-kafka-connect:7.9.1', environment: {<<: *worker}}
  two:
    image: confluentinc/cp-kafka-connect:7.9.1
    environment: *worker
  database:
    environment:
      - POSTGRES_PASSWORD=hunter2
  three:
    image: quay.io/debezium/connect:3.1
    environment:
      - BOOTSTRAP_SERVERS=broker:9092
      - \"CONNECT_PRODUCER_ACKS=2\"
      - CONNECT_OFFSET_FLUSH_INTERVALL_MS=10000
";

#[test]
fn findings_for_a_compose_worker_use_the_variable_names() {
    let project = Project::with(&[("compose.yml", COMPOSE)]);
    assert_eq!(
        findings(&project, &["compose.yml"]),
        [
            "compose 5 CONNECT_CONSUMER_AUTO_OFFSET_RESET",
            "compose 18 CONNECT_PRODUCER_ACKS",
            "compose 19 CONNECT_OFFSET_FLUSH_INTERVALL_MS"
        ]
    );
    let run = project.run(&["--client", "3.9.1", "compose.yml"]);
    assert!(!run.out.contains("hunter2"), "{}", run.out);
}

#[test]
fn spring_environment_variables_are_checked() {
    let compose = "\
services:
  pantry:
    build: .
    environment:
      SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET: smallest
      SPRING_KAFKA_CONSUMER_MAXPOLLRECORDS: 100
      SPRING_KAFKA_HOST: kafka
  till:
    environment:
      - SPRING_KAFKA_PRODUCER_LINGER_MS=5
      - SPRING_KAFKA_PRODUCER_PROPERTIES_LINGERR_MS=5
      - SPRING_KAFKA_PRODUCER_ACKS=${ACKS:-2}
";
    let pod = "\
kind: Pod
spec:
  containers:
    - image: till
      env:
        - {name: SPRING_KAFKA_PRODUCER_ACKS, value: '2'}
";
    let project = Project::with(&[
        ("compose.yml", compose),
        ("pod.yml", pod),
        ("till.env", "SPRING_KAFKA_PROPERTIES_SECURITY_PROTOCAL=SSL\n"),
    ]);
    assert_eq!(
        findings(&project, &["."]),
        [
            "spring 5 SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET",
            "spring 10 SPRING_KAFKA_PRODUCER_LINGER_MS",
            "spring 11 SPRING_KAFKA_PRODUCER_PROPERTIES_LINGERR_MS",
            "spring 12 SPRING_KAFKA_PRODUCER_ACKS",
            "spring 6 SPRING_KAFKA_PRODUCER_ACKS",
            "spring 1 SPRING_KAFKA_PROPERTIES_SECURITY_PROTOCAL",
        ]
    );
    let run = project.run(&["--client", "3.9.1", "compose.yml"]);
    assert!(run.out.contains("`SPRING_KAFKA_PRODUCER_PROPERTIES_LINGER_MS`?"), "{}", run.out);
}

const APPLICATIONS: &str = "\
kind: ConfigMap
data:
  application.yml: |
    spring:
      kafka:
        producer:
          acks: 1
          properties:
            enable.idempotence: true
  application-prod.yml: |
    spring.kafka.producer.acks: 0
  prometheus.yml: |
    global: {kafka: 1}
---
kind: Secret
stringData:
  application.properties: |
    # by hand
    spring.kafka.properties.sasl.jaas.config=x.Login required password=\"hunter2\";
    spring.kafka.producer.linger.ms=5
---
kind: ConfigMap
data:
  application.properties: |
    mp.messaging.outgoing.till.connector=smallrye-kafka
    mp.messaging.outgoing.till.lingerr.ms=5
---
kind: ConfigMap
data:
  \"application.yaml\": \"spring:\\n  kafka:\\n    producer:\\n      acks: 7\\n\"
";

#[test]
fn application_files_embedded_in_kubernetes_resources_are_checked() {
    let project = Project::with(&[("deploy.yaml", APPLICATIONS)]);
    let run = project.run(&["--client", "3.9.1", "--format", "json", "deploy.yaml"]);
    let report = run.json();
    let locations: Vec<_> = report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|finding| {
            let [source, line, column, profile] =
                ["source", "line", "column", "profile"].map(|name| &finding[name]);
            format!("{source} {line}:{column} {} {profile}", finding["keys"][0])
        })
        .collect();
    assert_eq!(
        locations,
        [
            r#""spring" 7:11 "spring.kafka.producer.acks" null"#,
            r#""spring" 11:5 "spring.kafka.producer.acks" "prod""#,
            r#""spring" 20:5 "spring.kafka.producer.linger.ms" null"#,
            r#"null 25:5 "acks" null"#,
            r#""quarkus" 26:5 "mp.messaging.outgoing.till.lingerr.ms" null"#,
            r#""spring" 30:64 "spring.kafka.producer.acks" null"#,
        ]
    );
    assert!(!project.run(&["--client", "3.9.1", "."]).out.contains("hunter2"));
    project.run(&["--client", "3.9.1", "--fix", "--unsafe-fixes", "deploy.yaml"]);
    let fixed = fs::read_to_string(project.path().join("deploy.yaml")).unwrap();
    assert!(fixed.contains("\n          acks: \"all\"\n          properties:"), "{fixed}");
}

#[test]
fn maps_of_kafka_keys_in_application_files_are_checked() {
    let application = "\
kafka:
  properties:
    acks: 2
    bootstrap.servers: localhost:9092
    key.serializer: org.apache.kafka.common.serialization.StringSerializer
orders:
  retries: 3
  consumer:
    group.id: orders
    auto.offset.reset: smallest
spring:
  kafka:
    consumer: {auto-offset-reset: smallest}
";
    let project = Project::with(&[("a/application.yml", application), ("b/other.yml", application)]);
    assert_eq!(
        findings(&project, &["."]),
        [
            "application 3 acks",
            "application 10 auto.offset.reset",
            "spring 13 spring.kafka.consumer.auto-offset-reset",
            "application 3 acks",
            "application 10 auto.offset.reset",
            "spring 13 spring.kafka.consumer.auto-offset-reset",
        ]
    );
}

#[test]
fn an_anchor_shared_by_many_services_is_reported_once() {
    let anchor = "x: &e {SPRING_KAFKA_PRODUCER_ACKS: 7}\n\
                  y: &w {CONNECT_BOOTSTRAP_SERVERS: 'a:1', CONNECT_PRODUCER_ACKS: 7}\nservices:\n";
    let services = |count: usize| {
        (0..count)
            .map(|at| format!("  s{at}: {{environment: *e}}\n  w{at}: {{environment: *w}}\n"))
            .collect::<String>()
    };
    let project = Project::with(&[("compose.yml", &format!("{anchor}{}", services(3000)))]);
    assert_eq!(
        findings(&project, &["compose.yml"]),
        ["spring 1 SPRING_KAFKA_PRODUCER_ACKS", "compose 2 CONNECT_PRODUCER_ACKS"]
    );
}

#[test]
fn variables_in_helm_values_and_workflows_are_checked() {
    let values = "\
image: {repository: example/till}
env:
  SPRING_KAFKA_PRODUCER_ACKS: 2
extraEnvVars:
  - {name: SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET, value: smallest}
cp-kafka-connect:
  imageTag: 7.4.0
  configurationOverrides:
    \"producer.compression.type\": brotli
";
    let workflow = "\
jobs:
  test:
    env: {SPRING_KAFKA_BOOTSTRAP_SERVERS: localhost}
";
    let project = Project::with(&[("chart/values.yaml", values), ("ci.yml", workflow)]);
    assert_eq!(
        findings(&project, &["."]),
        [
            "spring 3 SPRING_KAFKA_PRODUCER_ACKS",
            "spring 5 SPRING_KAFKA_CONSUMER_AUTO_OFFSET_RESET",
            "env 9 producer.compression.type",
            "spring 3 SPRING_KAFKA_BOOTSTRAP_SERVERS",
        ]
    );
}

#[test]
fn a_connector_fragment_is_recognised_by_its_override_keys() {
    let project = Project::with(&[
        ("raise.json", r#"{"producer.override.acks": 2}"#),
        (
            "ice.json",
            r#"{"config": {"iceberg.kafka.producer.override.acks": 1, "iceberg.kafka.admin.override.retries": 2}}"#,
        ),
    ]);
    assert_eq!(
        findings(&project, &["ice.json", "raise.json"]),
        ["null 1 iceberg.kafka.producer.override.acks", "null 1 producer.override.acks"]
    );
}

#[test]
fn an_unreadable_template_is_reported_as_not_checked() {
    let project = Project::with(&[(
        "templates/configmap.yaml",
        "{{- if .Values.kafka }}\nkind: ConfigMap\ndata: {KAFKA_ACKS: {{ .Values.acks }} }\n{{- end }}\n",
    )]);
    let run = project.run(&["--client", "3.9.1", "."]);
    assert_eq!((run.status, run.out.lines().next()), (0, Some("No client was checked.")));
    assert!(run.err.contains("configmap.yaml has settings that were not checked (templates)"), "{}", run.err);
}

#[test]
fn a_worker_in_an_explicit_env_file_is_checked() {
    let text = "TAG=1\nexport CONNECT_BOOTSTRAP_SERVERS=a:1\nCONNECT_GROUP_ID=g\n\
                CONNECT_CONFIG_STORAGE_TOPIC=c\nCONNECT_PRODUCER_COMPRESSION_TYPE='brotli'\n\
                DB_PASSWORD=hunter2\n";
    let project = Project::with(&[(".env", text)]);
    assert_eq!(findings(&project, &[".env"]), ["env 5 CONNECT_PRODUCER_COMPRESSION_TYPE"]);
    assert!(!project.run(&["--client", "3.9.1", ".env"]).out.contains("hunter2"));
}

#[test]
fn a_secret_without_its_key_is_still_redacted() {
    let text = CONNECTOR
        .replace("\"producer.override.sasl.jaas.config\": ", "")
        .replace("x.Login", "x.PlainLoginModule");
    let run = Project::with(&[("a.json", &text)]).run(&["--client", "3.9.1", "a.json"]);
    assert!(run.out.contains("missing colon after the key") && !run.out.contains("hunter2"), "{}", run.out);
}

#[test]
fn a_strimzi_worker_uses_its_spec_version() {
    let resource = |version: &str| {
        format!(
            "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\n\
             spec:\n  version: {version}\n  bootstrapServers: a:1\n  config:\n    \
             consumer.auto.offset.reset: by_duration:PT1H\n    security.protocol: SSL\n    ssl.protocol: \
             TLSv1.3\n"
        )
    };
    let project = Project::with(&[("old.yaml", &resource("3.8.1")), ("new.yaml", &resource("4.1.0"))]);
    let found = |file: &str, args: &[&str]| {
        let run = project.run(&[&[file, "--isolated", "--format", "concise"], args].concat());
        (run.out.contains("value-not-accepted"), run.out.contains("key-of-operator"))
    };
    assert_eq!((found("old.yaml", &[]), found("new.yaml", &[])), ((true, true), (false, true)));
    assert_eq!(found("old.yaml", &["--client", "4.1.0"]), (false, true));
}

#[test]
fn both_mirror_maker_1_clients_are_checked() {
    let text = "\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker
spec:
  version: 3.8.0
  consumer: {bootstrapServers: 'a:1', groupId: g, config: {auto.offset.reset: smallest}}
  producer:
    config: {acks: 2}
";
    assert_eq!(
        findings(&Project::with(&[("mirror.yaml", text)]), &["mirror.yaml"]),
        ["strimzi 5 auto.offset.reset", "strimzi 7 acks"]
    );
}

#[test]
fn missing_security_settings_are_not_reported_if_they_may_be_set_elsewhere() {
    let confluent = "apiVersion: platform.confluent.io/v1beta1\nkind: Connect\n\
                     spec:\n  configOverrides:\n    server:\n      - \
                     producer.ssl.truststore.location=/t\n      - sasl.mechanism=PLAIN\n";
    let strimzi = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\n\
                   spec:\n  bootstrapServers: a:1\n  tls: {}\n  config:\n    \
                   producer.ssl.truststore.location: /t\n";
    let compose = "services:\n  worker:\n    image: confluentinc/cp-kafka-connect\n    environment:\n      \
                   CONNECT_BOOTSTRAP_SERVERS: a:1\n      CONNECT_PRODUCER_SSL_TRUSTSTORE_LOCATION: /t\n";
    let pod = "kind: Pod\nspec:\n  containers:\n    - image: confluentinc/cp-kafka-connect\n      \
               env:\n        - {name: CONNECT_BOOTSTRAP_SERVERS, value: 'a:1'}\n        - {name: \
               CONNECT_PRODUCER_SSL_TRUSTSTORE_LOCATION, value: /t}\n";
    let with_env_file = format!("{compose}    env_file: worker.env\n");
    let secret = format!("{pod}      envFrom: [{{secretRef: {{name: worker}}}}]\n");
    for (text, expected) in
        [(confluent, 0), (strimzi, 0), (compose, 1), (&with_env_file, 0), (pod, 1), (&secret, 0)]
    {
        let run =
            Project::with(&[("a.yaml", text)]).run(&["--client", "3.9.1", "--format", "concise", "a.yaml"]);
        assert_eq!(run.out.matches("[security-").count(), expected, "{text}\n{}", run.out);
    }
}

#[test]
fn the_release_comes_from_the_image_tag_or_spec_version() {
    let compose = |tag: &str| {
        format!(
            "services:\n  worker:\n    image: confluentinc/cp-kafka-connect:{tag}\n    environment:\n      \
             CONNECT_BOOTSTRAP_SERVERS: b:9092\n      CONNECT_GROUP_ID: g\n      \
             CONNECT_PRODUCER_PARTITIONER_CLASS: \
             org.apache.kafka.clients.producer.internals.DefaultPartitioner\n"
        )
    };
    let strimzi = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\n\
                   spec:\n  version: 3.5.1\n  config: {group.id: c, producer.acks: 9}\n";
    let (known, latest) = (compose("7.5.0"), compose("latest"));
    let project = Project::with(&[("known.yml", &known), ("latest.yml", &latest), ("strimzi.yml", strimzi)]);
    let newest = "the newest known release, because none was specified";
    for (file, args, rule, reason) in [
        ("known.yml", &[][..], "partitioner-deprecated", "image confluentinc/cp-kafka-connect:7.5.0"),
        ("known.yml", &["--client", "4.4.0"], "class-not-found", "--client 4.4.0"),
        ("latest.yml", &[], "class-not-found", newest),
        ("strimzi.yml", &[], "value-not-accepted", "spec.version 3.5.1"),
    ] {
        let report = project.run(&[&[file, "--isolated", "--format", "json"], args].concat()).json();
        assert_eq!(
            (&report["findings"][0]["rule"], &report["files"][0]["client_because"]),
            (&rule.into(), &reason.into())
        );
        assert_eq!(report["findings"][0]["clients"], report["files"][0]["clients"], "{file}");
    }
    let run = project.run(&["strimzi.yml", "--isolated"]);
    assert!(
        run.out.contains("(for the tasks' producers)") && run.out.contains("kafka-clients 3.5.1"),
        "{}",
        run.out
    );
}

#[test]
fn settings_after_a_syntax_error_are_not_reported_as_missing() {
    let compose = "services:\n  worker:\n    image: confluentinc/cp-kafka-connect:7.5.0\n    \
                   environment:\n      CONNECT_BOOTSTRAP_SERVERS: b:9092\n      CONNECT_GROUP_ID: g\n      \
                   CONNECT_SECURITY_PROTOCOL: SASL_SSL\n      CONNECT_SASL_MECHANISM: PLAIN\n      \
                   CONNECT_SASL_JAAS_CONFIG: \"a.B required username=\\\"x\\\" password=\\\"y\";\"\n";
    let run = Project::with(&[("compose.yaml", compose)]).run(&["--isolated", "--format", "json"]);
    let report = run.json();
    let found = report["findings"].as_array().unwrap();
    let [one] = &found[..] else { panic!("{}", run.out) };
    // The image tag specifies the release, so it is not guessed.
    assert_eq!((&one["rule"], &one["severity"]), (&"broken-syntax".into(), &"error".into()));
    assert!(!one["message"].as_str().unwrap().contains("not on"));
    // Settings before the syntax error are still checked.
    let connector =
        r#"{"name":"a","config":{"connector.class":"com.example.Source","tasks.max":null,"x":[1],"#;
    let run = Project::with(&[("a.json", connector)]).run(&["--isolated", "--format", "json"]);
    let report = run.json();
    let rules: Vec<&str> =
        report["findings"].as_array().unwrap().iter().map(|one| one["rule"].as_str().unwrap()).collect();
    assert_eq!(rules, ["null-value", "nested-value", "broken-syntax"], "{}", run.out);
}

#[test]
fn a_comment_instead_of_a_value_is_treated_as_a_placeholder() {
    let connector = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnector\n\
                     spec:\n  class: com.example.Source\n  config:\n    topic.prefix: # TODO\n    \
                     topic.name:\n";
    let run = Project::with(&[("a.yaml", connector)]).run(&["--isolated", "--format", "concise"]);
    let is_info =
        |key: &str| run.out.lines().find(|line| line.contains(key)).map(|line| line.contains(" info["));
    assert_eq!((is_info("topic.prefix"), is_info("topic.name")), (Some(true), Some(false)), "{}", run.out);
}

#[test]
fn a_resource_with_only_empty_values_has_no_findings() {
    let spec = |class: &str| {
        format!(
            "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnector\n\
             spec:\n  class: \"{class}\"\n  tasksMax: \"\"\n"
        )
    };
    let found = |class: &str| {
        Project::with(&[("a.yaml", &spec(class))]).run(&["--isolated", "--format", "concise"]).out
    };
    assert_eq!(found(""), "");
    assert!(found("com.example.Source").contains("error[framework-value-refused]"));
}
