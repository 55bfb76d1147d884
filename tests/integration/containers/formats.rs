//! Flat YAML, HOCON, Helm templates and shell scripts.

use super::{NONE, assert_findings, effective_values, problems, run_json};
use crate::project::Project;

/// Asserts that the file has one finding, on `line`, and that `--fix` leaves the file unchanged.
#[track_caller]
fn assert_read_only(name: &str, text: &str, line: usize) {
    let project = Project::repository(&[(name, text)]);
    assert_eq!(
        problems(&project, &["--fix", "--unsafe-fixes"]),
        [format!("{name}:{line} idempotence-without-acks-all")],
        "{text}"
    );
    assert_eq!(project.read(name), text);
}

fn helm_template(lines: &str) -> String {
    let header = "{{- if .Values.enabled }}\nkind: ConfigMap\nmetadata:\n  labels: {{- include \"x\" . | nindent 4 }}\n";
    format!(
        "{header}data:\n  producer.properties: |\n    {}\n{{{{- end }}}}\n",
        lines.replace('\n', "\n    ")
    )
}

#[test]
fn flat_yaml_is_checked() {
    let project = Project::repository(&[(
        "client.yaml",
        "bootstrap.servers: kafka:9092\nacks: 1\nenable.idempotence: true\n",
    )]);
    assert_findings(&project, &[], &["client.yaml:2 idempotence-without-acks-all"]);
}

#[test]
fn literal_values_in_a_template_are_checked() {
    assert_read_only(
        "a.yaml",
        &helm_template("linger.ms={{ .Values.linger }}\nacks=1\nenable.idempotence=true"),
        8,
    );
}

#[test]
fn an_operator_managed_key_is_reported_in_a_helm_template() {
    let text = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\nmetadata:\n  name: a\nspec:\n  \
                bootstrapServers: k:9092\n  config:\n    group.id: {{ .Values.group }}\n    rest.port: 8084\n";
    let report = run_json(&Project::repository(&[("a.yaml", text)]), &[]);
    assert!(report["findings"].to_string().contains("key-of-operator"), "{report:#}");
}

#[test]
fn a_mistake_that_a_template_may_override_is_reported() {
    let lines = "acks=1\n{{- range $key, $value := .Values.extra }}\n{{ $key }}={{ $value }}\n{{- end }}";
    let project = Project::repository(&[("a.yaml", &helm_template(lines))]);
    assert_eq!(problems(&project, &[]), ["a.yaml:7 idempotence-silently-off"]);
}

#[test]
fn values_computed_by_a_template_are_unknown() {
    for lines in [
        "enable.idempotence=true\nacks={{ if .Values.fast }}1{{ else }}all{{ end }}",
        "linger.ms=5\n{{- if .Values.fast }}\nacks=1\n{{- else }}\nenable.idempotence=true\n{{- end }}",
        "acks=all\n{{- range $key, $value := .Values.extra }}\n{{ $key }}={{ $value }}\n{{- end }}",
        "security.protocol=SASL_SSL\nsasl.jaas.config=a.Login required \\\n{{ .Values.options }};",
        "acks=all\nlinger.m{{ .Values.unit }}=5 {{/* }} é */}}",
    ] {
        let project = Project::repository(&[("a.yaml", &helm_template(lines))]);
        assert_eq!(problems(&project, &[]), NONE, "{lines}");
        assert!(run_json(&project, &[])["not_checked"].to_string().contains("template"), "{lines}");
    }
}

#[test]
fn connectors_are_found_in_every_kind_of_shell_quoting() {
    let body = r#"{"connector.class": "a.Source", "producer.override.linger.ms": "$linger",
        "producer.override.acks": "1", "producer.override.enable.idempotence": true}"#;
    for script in [
        format!("# it's a source\ncurl -d '{}' \"$URL\"\n", body.replace("$linger", "'\"$linger\"'")),
        format!("\nreply=$(curl --data=\"{}\")\n", body.replace('"', "\\\"")),
        format!("curl -d @- <<-EOF\n{body}\nEOF\n"),
        format!("curl -d @- <<'EOF'\n{}\nEOF\n", body.replace("$linger", "5")),
    ] {
        assert_read_only("register.sh", &script, 3);
    }
}

#[test]
fn a_jq_template_is_listed_as_not_checked() {
    let project = Project::repository(&[("a.sh", "jq -n '{\"connector.class\": $class}'\n")]);
    assert_findings(&project, &[], &NONE);
    assert_eq!(run_json(&project, &[])["not_checked"][0]["kind"], "script");
}

#[test]
fn hocon_is_merged_and_resolved() {
    for text in [
        "pekko.kafka.producer {\nkafka-clients { acks = 1 // fast\nenable { idempotence: true } }\n}",
        "orders: ${akka.kafka.producer} {\nkafka-clients.acks = ${level} }\nlevel = 1\n\
         akka.kafka.producer.kafka-clients { acks = all, enable.idempotence = true }",
        "sink { \"kafka.bootstrap.servers\" = [\"a:1\", \"b:1\"]\n\"kafka.acks\" = \"1\"\n\
         \"kafka.enable.idempotence\" = true, kafka.linger.ms = 5 ms }",
    ] {
        assert_read_only("application.conf", text, 2);
    }
}

#[test]
fn unresolved_hocon_substitutions_are_unknown() {
    for settings in ["acks = ${ACKS}", "acks = \"\"\nacks = ${?ACKS}", "acks = ${a}"] {
        let text = format!("a = ${{b}}\nb = ${{a}}\nakka.kafka.producer.kafka-clients {{\n{settings}\n}}");
        let project = Project::repository(&[("application.conf", &text)]);
        assert_eq!(problems(&project, &[]), NONE, "{settings}");
        assert_eq!(run_json(&project, &[])["files"][0]["role"], "producer");
    }
}

#[test]
fn alpakka_disables_auto_commit() {
    let text = "akka.kafka.consumer.kafka-clients { group.id = orders, isolation.level = read_committed }";
    assert_eq!(
        effective_values(&Project::repository(&[("application.conf", text)]), "enable.auto.commit"),
        ["false"]
    );
}

#[test]
fn a_value_with_a_custom_tag_is_unknown() {
    let file = |value: &str| format!("bootstrap.servers: kafka:9092\nretries: {value}\nacks: all\n");
    for value in ["!env RETRIES", "!Ref 'Retries'", "!If [Fast, 0, 5]", "!vault |\n  6231", "&a !env A"] {
        let project = Project::repository(&[("producer.yaml", &file(value))]);
        assert_eq!(problems(&project, &[]), NONE, "{value}");
    }
    let project = Project::repository(&[("producer.yaml", &file("!!str many"))]);
    assert_findings(&project, &[], &["producer.yaml:2 value-not-a-number"]);
}

#[test]
fn an_error_that_a_template_may_override_is_a_warning() {
    let conflict = "enable.idempotence=true\nacks=1";
    let condition = "{{- if .Values.safe }}\nacks=all\n{{- end }}";
    let extra = "{{- range $k, $v := .Values.extra }}\n{{ $k }}={{ $v }}\n{{- end }}";
    let other_file = "  other.properties: |\n    a=b\n    {{ .Values.other }}\n";
    let spring = "spring.kafka.producer.properties.enable.idempotence=true\nspring.kafka.producer.acks=1";
    let workload = "kind: Pod\nspec:\n  containers:\n  - image: shop\n    env:\n    \
        - {name: SPRING_KAFKA_PRODUCER_ACKS, value: '7'}\n";
    for (text, severity) in [
        (helm_template(&format!("{conflict}\n{condition}")), "warning"),
        (helm_template(&format!("{conflict}\n{extra}")), "warning"),
        (
            helm_template(&format!("{spring}\n{extra}"))
                .replace("producer.properties:", "application.properties:"),
            "warning",
        ),
        (format!("{workload}    {{{{- toYaml .Values.env | nindent 4 }}}}\n"), "warning"),
        (format!("{workload}    resources:\n      {{{{- toYaml .Values.size | nindent 6 }}}}\n"), "error"),
        (helm_template(&format!("linger.ms=5\n{extra}\n{conflict}")), "error"),
        (helm_template(conflict) + other_file, "error"),
    ] {
        let report = run_json(&Project::repository(&[("a.yaml", &text)]), &[]);
        assert_eq!(report["findings"][0]["severity"], severity, "{text}");
    }
}

#[test]
fn application_conf_overrides_reference_conf() {
    let producer = |settings: &str| format!("akka.kafka.producer.kafka-clients {{ {settings} }}\n");
    let names = ["application.conf", "reference.conf"];
    let project = Project::repository(&[
        (names[0], &producer("acks = all")),
        (names[1], &producer("acks = 1, enable.idempotence = true")),
    ]);
    assert_findings(&project, &names, &NONE);
    for application in [producer("linger.ms = 5"), "port = 80\n".to_owned()] {
        project.write(names[0], application);
        assert_findings(&project, &names, &["reference.conf:1 idempotence-without-acks-all"]);
        assert_eq!(effective_values(&project, "acks"), ["1"]);
    }
}

#[test]
fn yaml_merge_keys_are_applied_before_checking() {
    let defaults = "defaults: &d\n  bootstrap.servers: kafka:9092\n  enable.idempotence: true\n  acks: 1\n";
    let project = Project::repository(&[("a.yaml", &format!("{defaults}prod:\n  <<: *d\n  acks: all\n"))]);
    assert_findings(&project, &[], &NONE);
    for user in ["prod:\n  <<: *d\n  linger.ms: 5\n", "prod:\n  <<: *d\n", "prod: *d\n"] {
        project.write("a.yaml", format!("{defaults}{user}"));
        assert_findings(&project, &[], &["a.yaml:4 idempotence-without-acks-all"]);
    }
}

#[test]
fn a_map_that_spring_binds_is_not_treated_as_application_defined() {
    let text = "spring:\n  kafka:\n    properties:\n      security.protocol: SSL\n      client.id: shop\n";
    let report = super::run_json(&Project::repository(&[("kafka.yaml", text)]), &["."]);
    assert_eq!(report["files"][0]["source"], "spring");
}
