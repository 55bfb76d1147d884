//! In every supported kind of file, a mistake is reported at its position, fixed in the file's syntax, and
//! suppressed by a comment or a baseline.

use std::{fs, path::Path};

use crate::project::Project;

/// Test cases: a file name, its contents with `§` before the faulty setting, and the expected line after the
/// fix. The expected line is empty if the file cannot be edited reliably.
const KINDS: [(&str, &str, &str); 24] = [
    ("a.properties", "bootstrap.servers=a:1\n§acks=1\n", "acks=all"),
    (
        "behind-a-prefix.properties",
        "atlas.kafka.bootstrap.servers=a:1\n§atlas.kafka.acks=1\n",
        "atlas.kafka.acks=all",
    ),
    (
        "connector.json",
        "\
{\"name\": \"a\", \"config\": {\"file\": \"a\",
 \"connector.class\": \"org.apache.kafka.connect.file.FileStreamSourceConnector\",
 \"topic\": \"b\", \"producer.override.enable.idempotence\": true,
 \"§producer.override.acks\": \"1\"}}
",
        " \"producer.override.acks\": \"all\"}}",
    ),
    (
        "config-map.yaml",
        "kind: ConfigMap\ndata:\n  a.properties: |\n    bootstrap.servers=a:1\n    §acks=1\n",
        "    acks=all",
    ),
    (
        "in-quotes.yaml",
        "kind: ConfigMap\ndata:\n  a.properties: \"bootstrap.servers=a:1\\n§acks=1\\n\"\n",
        "",
    ),
    (
        "folded.yaml",
        "kind: ConfigMap\ndata:\n  a.properties: >\n    bootstrap.servers=a:1\n\n    §acks=1\n",
        "",
    ),
    ("single-keys.yaml", "kind: ConfigMap\ndata:\n  bootstrap.servers: a:1\n  §acks: '1'\n", "  acks: 'all'"),
    (
        "secret.yaml",
        "\
kind: List
items:
  - kind: Secret
    stringData:
      a.properties: |
        bootstrap.servers=a:1
        §acks=1
",
        "        acks=all",
    ),
    (
        "values.yaml",
        "app:\n  producer:\n    linger.ms: 5\n    bootstrap.servers: a:1\n    §acks: 1\n",
        "    acks: \"all\"",
    ),
    ("application.yml", "spring:\n  kafka:\n    producer:\n      §acks: 1\n", "      acks: \"all\""),
    (
        "application-prod.yml",
        "spring:\n  kafka:\n    producer: {§acks: 1}\n",
        "    producer: {acks: \"all\"}",
    ),
    (
        "application.properties",
        "spring.application.name=a\n§spring.kafka.producer.acks=1\n",
        "spring.kafka.producer.acks=all",
    ),
    (
        "application.yaml",
        "mp:\n  messaging:\n    outgoing:\n      a:\n        connector: smallrye-kafka\n        §acks: 0\n",
        "        acks: \"all\"",
    ),
    (
        "compose.yml",
        "\
services:
  a:
    image: confluentinc/cp-kafka-connect:7.9.1
    environment:
      CONNECT_PRODUCER_ENABLE_IDEMPOTENCE: 'true'
      §CONNECT_PRODUCER_ACKS: 1
",
        "      CONNECT_PRODUCER_ACKS: \"all\"",
    ),
    (
        "compose-list.yml",
        "\
services:
  a:
    image: confluentinc/cp-kafka-connect:7.9.1
    environment:
      - CONNECT_PRODUCER_ENABLE_IDEMPOTENCE=true
      - §CONNECT_PRODUCER_ACKS=1
",
        "      - CONNECT_PRODUCER_ACKS=all",
    ),
    (
        "compose-quotes.yml",
        "\
services:
  a:
    image: confluentinc/cp-kafka-connect:7.9.1
    environment:
      - CONNECT_PRODUCER_ENABLE_IDEMPOTENCE=true
      - \"§CONNECT_PRODUCER_ACKS=1\"
",
        "      - \"CONNECT_PRODUCER_ACKS=all\"",
    ),
    (
        "pod.yaml",
        "\
kind: Pod
spec:
  containers:
    - image: confluentinc/cp-kafka-connect:7.9.1
      env:
        - {name: CONNECT_PRODUCER_ENABLE_IDEMPOTENCE, value: 'true'}
        - name: §CONNECT_PRODUCER_ACKS
          value: '1'
",
        "          value: 'all'",
    ),
    (
        "worker.env",
        "\
CONNECT_GROUP_ID=a
CONNECT_PRODUCER_ENABLE_IDEMPOTENCE=true
CONNECT_BOOTSTRAP_SERVERS=a:1
§CONNECT_PRODUCER_ACKS=1
",
        "CONNECT_PRODUCER_ACKS=all",
    ),
    (
        "worker.container",
        "\
[Container]
Image=confluentinc/cp-kafka-connect:7.9.1
Environment=CONNECT_PRODUCER_ENABLE_IDEMPOTENCE=true
Environment=§CONNECT_PRODUCER_ACKS=1
",
        "Environment=CONNECT_PRODUCER_ACKS=all",
    ),
    (
        "strimzi-worker.yaml",
        "\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
spec:
  bootstrapServers: a:1
  config:
    producer.enable.idempotence: true
    §producer.acks: 1
",
        "    producer.acks: \"all\"",
    ),
    (
        "strimzi-bridge.yaml",
        "\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaBridge
spec:
  bootstrapServers: a:1
  producer:
    config:
      §acks: 1
",
        "      acks: \"all\"",
    ),
    (
        "strimzi-connector.yaml",
        "\
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
spec:
  class: org.apache.kafka.connect.file.FileStreamSourceConnector
  config:
    file: a
    topic: b
    producer.override.enable.idempotence: true
    §producer.override.acks: 1
",
        "    producer.override.acks: \"all\"",
    ),
    (
        "confluent-worker.yaml",
        "\
apiVersion: platform.confluent.io/v1beta1
kind: Connect
spec:
  configOverrides:
    server:
      - producer.enable.idempotence=true
      - §producer.acks=1
",
        "      - producer.acks=all",
    ),
    (
        "confluent-connector.yaml",
        "\
apiVersion: platform.confluent.io/v1beta1
kind: Connector
spec:
  class: org.apache.kafka.connect.file.FileStreamSourceConnector
  configs:
    file: a
    topic: b
    producer.override.enable.idempotence: 'true'
    §producer.override.acks: '1'
",
        "    producer.override.acks: 'all'",
    ),
];

/// Runs ackward with `--isolated` and a fixed release, and returns the exit status.
fn exit_status(project: &Project, args: &[&str]) -> i32 {
    project.run(&[&["--client", "3.9.1", "--isolated"], args].concat()).status
}

#[test]
fn mistakes_are_reported_fixed_and_suppressed_in_every_kind_of_file() {
    for (name, marked, fixed) in KINDS {
        let at = marked.find('§').unwrap();
        let before = &marked[..at];
        let column = at - before.rfind('\n').map_or(0, |end| end + 1) + 1;
        let position = [before.lines().count() + usize::from(before.ends_with('\n')), column];
        let text = marked.replace('§', "");
        let project = Project::with(&[(name, &text)]);
        let report = project.run(&["--client", "3.9.1", "--isolated", "--format", "json", name]).json();
        let findings = report["findings"].as_array().unwrap().iter();
        let found: Vec<_> = findings
            .filter(|finding| finding["severity"] != "info")
            .map(|finding| [&finding["line"], &finding["column"]])
            .collect();
        assert_eq!(
            format!("{found:?}"),
            format!("[[Number({}), Number({})]]", position[0], position[1]),
            "{name}"
        );
        assert_eq!(exit_status(&project, &["--write-baseline", "known.json", name]), 0, "{name}");
        assert_eq!(exit_status(&project, &["--baseline", "known.json", name]), 0, "{name}");
        exit_status(&project, &["--add-suppressions=measured", name]);
        let suppressed = fs::read_to_string(project.path().join(name)).unwrap();
        let is_silent = exit_status(&project, &[name]) == 0;
        let supports_comments = Path::new(name).extension() != Some("json".as_ref());
        assert_eq!(is_silent, supports_comments, "{name}\n{suppressed}");
        fs::write(project.path().join(name), &text).unwrap();
        // An inferred client has fixes only if its role is specified.
        let role = if report["findings"].to_string().contains("\"inferred\"") { "producer" } else { "auto" };
        assert_eq!(
            exit_status(&project, &["--fix", "--unsafe-fixes", "--role", role, name]),
            i32::from(fixed.is_empty()),
            "{name}"
        );
        let after = fs::read_to_string(project.path().join(name)).unwrap();
        let changed: Vec<&str> =
            after.lines().zip(text.lines()).filter(|(new, old)| new != old).map(|(new, _)| new).collect();
        assert_eq!(changed.concat(), fixed, "{name}");
    }
}

#[test]
fn rocketmq_connectors_and_helm_partials_get_no_findings() {
    let class = "org.apache.rocketmq.connect.file.FileSinkConnector";
    let partial = "{{- define \"app\" }}\napiVersion: v1\nspec:\n  bootstrap.servers: '{{ .Values.brokers }}'\n{{- end }}\n";
    let report = Project::repository(&[
        ("sink.properties", &format!("name=a\nconnector.class={class}\nconnect.topicnames=t\n")),
        ("sink.conf", &format!(r#"{{"connector.class": "{class}", "errors.tolerance": "ALL"}}"#)),
        ("templates/_app.tpl", partial),
    ])
    .json("check");
    assert_eq!(report["findings"], serde_json::json!([]));
    assert!(report["not_checked"].to_string().contains("_app.tpl"));
}
