//! Log shippers, Argo CD, Flux and prefixed variables are listed, and similar files without a client are not.

use crate::project::Project;

/// Returns the kinds of gap in a project, and whether it fails a requirement.
fn listed(files: &[(&str, &str)]) -> (String, bool) {
    let project = Project::with(files);
    project.write("producer.properties", "bootstrap.servers=broker:9092\nacks=all\n");
    let report = project.run_line("--format json").json();
    let kinds: Vec<_> =
        report["not_checked"].as_array().unwrap().iter().map(|gap| gap["kind"].as_str().unwrap()).collect();
    assert_eq!(
        project.run_line("--client 3.9.1 --fail-on-unchecked").status,
        i32::from(!kinds.is_empty()),
        "{files:?}"
    );
    (kinds.join(" "), project.run_line("--client 3.9.1 --require acks-all").status == 1)
}

fn nested(header: &str, indent: usize, text: &str) -> String {
    let line_break = format!("\n{}", " ".repeat(indent));
    format!("{header}{line_break}{}\n", text.trim_end().replace('\n', &line_break))
}

const FILEBEAT: &str = "output.kafka:\n  hosts: [kafka:9092]\n  required_acks: 1\n";
const ARGO: &str = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec:\n  source:\n    path: Shop\n";

#[test]
fn a_shipper_fails_no_requirement_wherever_it_is_configured() {
    for (name, text) in [
        ("filebeat.yml", FILEBEAT),
        (
            "fluent-bit.conf",
            "[OUTPUT]\n  Match *\n  Name kafka\n  Brokers kafka:9092\n  rdkafka.request.required.acks 1\n",
        ),
        ("fluent.conf", "<match app.**>\n  @type kafka2\n  brokers kafka:9092\n</match>\n"),
        (
            "logstash.conf",
            "output {\n  if [a] {\n    kafka {\n      bootstrap_servers => \"kafka:9092\"\n      topic_id => \"a\"\n      acks => \"1\"\n    }\n  }\n}\n",
        ),
        (
            "otel.yaml",
            "exporters:\n  kafka/logs:\n    brokers: [kafka:9092]\nservice:\n  pipelines:\n    logs: {exporters: [kafka/logs]}\n",
        ),
        ("telegraf.toml", "[[outputs.kafka]]\nbrokers = [\"kafka:9092\"]\nrequired_acks = 1\n"),
        ("vector.toml", "[sinks.out]\nbootstrap_servers = \"kafka:9092\"\ntype = \"kafka\"\n"),
    ] {
        let kind = if name == "logstash.conf" { "logstash" } else { "log-shipper" };
        let map = nested(&format!("apiVersion: v1\nkind: ConfigMap\ndata:\n  {name}: |"), 4, text);
        for file in [(name, text), ("map.yaml", &map), ("values.yaml", &nested("config: |", 2, text))] {
            assert_eq!(listed(&[file]), (kind.into(), false), "{file:?}");
        }
    }
}

#[test]
fn a_shipper_hides_no_other_client() {
    let text = format!("{FILEBEAT}env:\n  KAFKA_BOOTSTRAP_SERVERS: kafka:9092\n");
    assert_eq!(listed(&[("values.yaml", &text)]), ("environment log-shipper".into(), true));
}

#[test]
fn overrides_and_other_tools_fail_requirements() {
    let flux = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nspec:\n";
    for (kind, name, text) in [
        (
            "gitops",
            "a.yaml",
            format!(
                "{ARGO}    helm:\n      values: |\n        env:\n        - name: SPRING_KAFKA_PRODUCER_ACKS\n"
            ),
        ),
        (
            "gitops",
            "application.yaml",
            format!("{ARGO}    helm:\n      parameters:\n      - {{name: queue.acks, value: '1'}}\n"),
        ),
        ("gitops", "a.yaml", format!("{ARGO}    helm:\n      values: \"a: 1\\nacks: 1\\n\"\n")),
        ("gitops", "a.yaml", format!("{flux}  values:\n    kafka:\n      acks: 1\n")),
        (
            "other-tool",
            "main.tf",
            "resource \"aws_mskconnect_connector\" \"a\" {\n  connector_configuration = var.a\n}\n".into(),
        ),
        (
            "unclaimed-variable",
            "a.yaml",
            "apiVersion: v1\nkind: ConfigMap\ndata:\n  SHOP_KAFKA_ACKS: '1'\n".into(),
        ),
        ("other-tool", "a.json", r#"{"connectorConfiguration": {"connector.class": "a.Sink"}}"#.into()),
        ("unclaimed-variable", "values.yaml", "env:\n- name: SHOP_KAFKA_ACKS\n  value: '1'\n".into()),
    ] {
        assert_eq!(listed(&[(name, &text)]), (kind.into(), true), "{text}");
    }
}

#[test]
fn a_patch_by_position_is_listed_if_its_target_has_a_client() {
    let patch = format!(
        "{ARGO}    kustomize:\n      patches:\n      - patch: |\n          - op: remove\n            path: /spec/template/spec/containers/0/env/1\n"
    );
    assert_eq!(listed(&[("apps/a.yaml", &patch), ("Shop/a.yaml", "env:\n  PORT: '80'\n")]).0, "");
    assert_eq!(
        listed(&[("apps/a.yaml", &patch), ("Shop/a.yaml", "env:\n  SPRING_KAFKA_PRODUCER_ACKS: all\n")]).0,
        "gitops"
    );
}

#[test]
fn files_without_a_client_are_not_listed() {
    for text in [
        "#output.kafka:\n#  hosts: [kafka:9092]\n",
        "output.kafka:\n  enabled: false\n  hosts: [kafka:9092]\n",
        "receivers:\n  kafkametrics:\n    brokers: [kafka:9092]\nservice:\n  pipelines: {}\n",
        "env:\n  QUEUE: KAFKA\n  DB_ISOLATION_LEVEL: serializable\n",
        &format!("{ARGO}    chart: kafka\n    helm:\n      valuesObject: {{replicas: 3, stacks: 2}}\n"),
    ] {
        assert_eq!(listed(&[("a.yaml", text)]), (String::new(), false), "{text}");
    }
}

/// The name in a gap's reason, a file extension and the contents, for each tool that no test above covers.
const TOOLS: &[(&str, &str, &str)] = &[
    ("Beats consumer", "yml", "filebeat.inputs:\n- type: kafka"),
    ("Fluent Bit consumer", "conf", "[INPUT]\n  Name kafka\n  Brokers k"),
    (
        "Fluent Operator producer",
        "yml",
        "apiVersion: fluentbit.fluent.io/v1alpha2\nspec:\n  kafka:\n    brokers: k",
    ),
    ("Fluentd consumer", "conf", "<source>\n  @type kafka_group\n</source>"),
    ("Log4j producer", "xml", "<Appenders>\n  <Kafka name='a' topic='a'/>\n</Appenders>"),
    ("Logback producer", "xml", "<appender class='com.github.danielwegener.logback.kafka.KafkaAppender'/>"),
    (
        "Logging operator producer",
        "yml",
        "apiVersion: logging.banzaicloud.io/v1beta1\nspec:\n  kafka:\n    brokers: k",
    ),
    ("Logstash consumer", "conf", "input {\n  kafka {\n    topics => ['a']\n  }\n}"),
    (
        "OpenShift Logging producer",
        "yml",
        "kind: ClusterLogForwarder\nspec:\n  outputs:\n  - {name: a, type: kafka}",
    ),
    ("Collector producer", "yml", "exporters:\n  kafka: {}\nservice:\n  pipelines: {}"),
    ("Collector consumer", "yml", "receivers:\n  kafka: {}\nservice:\n  pipelines: {}"),
    ("Collector producer", "yml", "exporters:\n  kafka:\n    brokers: [k]"),
    ("Collector consumer", "yml", "receivers:\n  kafka:\n    brokers: [k]"),
    ("adapter producer", "yml", "image: telefonica/prometheus-kafka-adapter:1.8.0"),
    ("Promtail consumer", "yml", "scrape_configs:\n- kafka:\n    brokers: [k]"),
    ("Telegraf consumer", "toml", "[[inputs.kafka_consumer]]\nbrokers = ['k']"),
    ("Vector consumer", "toml", "[sources.a]\ntype = 'kafka'\nbootstrap_servers = 'k'"),
    ("Argo Events consumer", "yml", "kind: EventSource\nspec:\n  kafka: {}"),
    ("Argo Events producer", "yml", "kind: Sensor\nspec:\n  triggers:\n  - template:\n      kafka: {}"),
    ("REST Proxy", "yml", "apiVersion: platform.confluent.io/v1beta1\nkind: KafkaRestProxy"),
    ("Dapr", "yml", "apiVersion: dapr.io/v1alpha1\nspec:\n  type: pubsub.kafka"),
    (
        "Knative",
        "yml",
        "apiVersion: sources.knative.dev/v1\nkind: KafkaSource\nspec: {bootstrapServers: [k], topics: [a]}",
    ),
    ("ksqlDB", "yml", "apiVersion: platform.confluent.io/v1beta1\nkind: KsqlDB"),
    ("MSK Connect", "tf", "resource \"awscc_kafkaconnect_connector\" \"a\" {\n}"),
    ("MSK Connect", "yml", "Resources:\n  A:\n    Type: AWS::KafkaConnect::Connector"),
    ("Terraform connector", "tf", "resource \"confluent_connector\" \"a\" {\n}"),
    ("Trino", "properties", "connector.name=kafka\nkafka.nodes=k:9092"),
    (
        "argocd app",
        "yml",
        "apiVersion: argoproj.io/v1alpha1\nkind: ApplicationSet\nspec:\n  generators:\n  - list:\n      elements:\n      - acks: 1",
    ),
    (
        "flux build",
        "yml",
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec:\n  postBuild:\n    substitute: {KAFKA_ACKS: '1'}",
    ),
];

#[test]
fn each_tool_is_listed_once_by_name() {
    for (name, extension, text) in TOOLS {
        let report = Project::with(&[(&*format!("a.{extension}"), *text)]).run_line("--format json").json();
        let gaps = report["not_checked"].as_array().unwrap();
        assert!(gaps.len() == 1 && gaps[0]["because"].as_str().unwrap().contains(name), "{text}: {gaps:?}");
    }
}

#[test]
fn any_resource_with_a_broker_address_is_listed() {
    let resource = |kind: &str, spec: &str| {
        format!("apiVersion: v1\nkind: {kind}\nmetadata: {{name: a}}\nspec:\n  {spec}\n")
    };
    let pod = |names: &[&str]| {
        let variables: Vec<_> =
            names.iter().map(|name| format!("{{name: {name}, value: 'k:9092'}}")).collect();
        resource("Pod", &format!("containers: [{{image: a, env: [{}]}}]", variables.join(", ")))
    };
    let (spec, consumer) =
        ("kafka: {brokers: [k], consumerGroupId: a}", pod(&["KAFKA_BROKERS", "KAFKA_CONSUMER_GROUP"]));
    for (text, expected) in [
        (resource("Worker", spec), "other-tool"),
        (resource("Integration", "content: from('kafka:a?brokers=k:9092')"), "other-tool"),
        (consumer.clone(), "other-tool"),
        (pod(&["KSQL_BOOTSTRAP_SERVERS"]), "other-tool"),
        (pod(&["KAFKA_BROKERS"]), "other-tool"),
        (pod(&["KAFKA_TOPIC"]).replace("k:9092", "orders"), ""),
        (pod(&["KAFKA_TARGET"]), "other-tool"),
        (pod(&["SPRING_KAFKA_BOOTSTRAP_SERVERS", "SPRING_KAFKA_CONSUMER_GROUP_ID"]), ""),
        (resource("ScaledObject", spec), ""),
        (resource("Worker", "mqtt: {broker: k, topic: a}"), ""),
    ] {
        assert_eq!(listed(&[("a.yaml", &text)]).0, expected, "{text}");
    }
    assert_eq!(listed(&[("a.yaml", &consumer), ("b/go.mod", "module b\n")]).0, "other-tool");
}

#[test]
fn templates_of_metrics_rules_and_external_secrets_are_not_listed() {
    for body in [
        "kind: ConfigMap\ndata:\n  jmx.yml: |\n    whitelistObjectNames:\n    - kafka.connect:type=connect-metrics\n",
        "kind: ExternalSecret\nspec:\n  data:\n  - remoteRef: {key: KAFKA_BOOTSTRAP_SERVERS}\n",
    ] {
        let text = format!("apiVersion: v1\nmetadata:\n  name: {{{{ .Release.Name }}}}-a\n{body}");
        assert_eq!(listed(&[("a/Chart.yaml", "name: a\n"), ("a/templates/a.yaml", &text)]).0, "", "{text}");
    }
}

#[test]
fn a_patch_of_another_programs_batch_size_is_not_listed() {
    let header = "apiVersion: v1\nkind: Workflow\nmetadata: {name: a}\nspec:\n";
    for (name, expected) in [("batch-size", "other-tool"), ("KAFKA_BATCH_SIZE", "other-tool unknown-value")] {
        let found = listed(&[
            ("a/kustomization.yaml", "resources: [base.yaml]\npatches: [{path: patch.yaml}]\n"),
            ("a/base.yaml", &format!("{header}  bootstrapServers: k\n")),
            ("a/patch.yaml", &format!("{header}  parameters: [{{name: {name}, value: '1'}}]\n")),
        ]);
        assert_eq!(found.0, expected);
    }
}
