//! A workload's variables can show that a finding is harmless.

use crate::{
    hook::CLIENT,
    poms::BOOT_POM,
    project::{Project, failing},
};

/// Returns a Deployment of the image `dues`, whose container ends with `rest`.
fn workload(name: &str, rest: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  template:\n    spec:\n      \
         containers:\n        - name: app\n          image: acme/dues:1\n          {rest}\n"
    )
}

fn workload_with(name: &str, variables: &[(&str, &str)]) -> String {
    let items: Vec<_> =
        variables.iter().map(|(name, value)| format!("{{ name: {name}, value: {value} }}")).collect();
    workload(name, &format!("env: [{}]", items.join(", ")))
}

#[test]
fn unused_sasl_settings_are_an_info_if_each_production_workload_sets_the_protocol() {
    let login = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=all\n\
                 spring.kafka.properties.sasl.mechanism=PLAIN\n\
                 spring.kafka.properties.sasl.jaas.config=${BUS_LOGIN}\n";
    let variable = "SPRING_KAFKA_PROPERTIES_SECURITY_PROTOCOL";
    let secure = (variable, "SASL_SSL");
    let profile = |name| ("SPRING_PROFILES_ACTIVE", name);
    let with_protocol = ("deploy/eu.yaml", workload_with("eu", &[secure]));
    let without = |path| (path, workload_with("us", &[("TZ", "UTC")]));
    let compose = |variable: &str| {
        ("compose.yaml", format!("services:\n  dues:\n    build: .\n    environment:\n      - {variable}\n"))
    };

    let in_eu = || vec![("deploy/eu.yaml", workload_with("eu", &[secure, profile("prod-eu")]))];

    // The two answers are for a literal protocol, and for the fallback of a variable.
    for (file, deployment, answers) in [
        ("application", vec![], [false, true]),
        ("application", vec![with_protocol.clone()], [true, true]),
        ("application", vec![with_protocol.clone(), without("deploy/us.yaml")], [false, false]),
        ("application", vec![with_protocol.clone(), compose("TZ=UTC")], [true, true]),
        ("application", vec![compose(&format!("{variable}=SASL_SSL"))], [false, true]),
        ("application", vec![("deploy/dev/eu.yaml", workload_with("eu", &[secure]))], [false, true]),
        ("application", vec![("deploy/eu.yaml", workload_with("eu", &[(variable, "SSL")]))], [false, false]),
        (
            "application",
            vec![("deploy/eu.yaml", workload("eu", "envFrom: [{ secretRef: { name: bus } }]"))],
            [false, true],
        ),
        ("application-prod-eu", in_eu(), [true, true]),
        ("application-prod-us", in_eu(), [false, true]),
    ] {
        let project = Project::repository(&[
            ("pom.xml", BOOT_POM),
            ("Dockerfile", "FROM eclipse-temurin:21\n"),
            ("src/main/resources/application.properties", "spring.application.name=dues\n"),
        ]);
        for (path, text) in &deployment {
            project.write(path, text);
        }

        for (protocol, is_excused) in ["PLAINTEXT", "${BUS_PROTOCOL:PLAINTEXT}"].into_iter().zip(answers) {
            let settings = format!("{login}spring.kafka.properties.security.protocol={protocol}\n");
            project.write(&format!("src/main/resources/{file}.properties"), settings);

            let findings = failing(&project, "check --select sasl-settings-unread");
            assert_eq!(
                findings.is_empty(),
                is_excused,
                "{protocol} in {file} with {deployment:?}: {findings:?}"
            );
        }
    }
}

#[test]
fn a_name_in_a_config_map_is_no_misspelt_key_if_it_becomes_a_variable() {
    let settings = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: bus\ndata:\n  bootstrap_servers: kafka:9092\n  \
                    max.poll.records: \"50\"\n  session.timeout.ms: \"30000\"\n";
    let project = Project::repository(&[CLIENT, ("deploy/bus.yaml", settings)]);
    assert_eq!(failing(&project, "check"), ["key-in-other-style bus.yaml:6"]);

    project.write("deploy/dues.yaml", workload("dues", "envFrom: [{ configMapRef: { name: bus } }]"));
    assert_eq!(failing(&project, "check"), [""; 0]);
}

#[test]
fn a_name_in_a_charts_config_map_is_no_misspelt_key_if_it_becomes_a_variable() {
    for name in ["bus", "{{ include \"dues.fullname\" . }}"] {
        let settings = format!(
            "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\ndata:\n  \
             bootstrap.servers: {{{{ .Values.address }}}}\n  group.id: dues\n  max_poll_records: \"50\"\n"
        );
        let project = Project::repository(&[
            CLIENT,
            ("chart/Chart.yaml", "name: dues\n"),
            ("chart/templates/bus.yaml", &settings),
        ]);
        assert_eq!(failing(&project, "check"), ["key-in-other-style bus.yaml:8"], "{name}");

        let reference = format!("envFrom:\n          - configMapRef:\n              name: {name}");
        project.write("chart/templates/dues.yaml", workload("dues", &reference));
        assert_eq!(failing(&project, "check"), [""; 0], "{name}");
    }
}

#[test]
fn a_compose_worker_that_starts_from_a_mounted_file_needs_no_variable() {
    let service = "services:\n  loader:\n    image: confluentinc/cp-kafka-connect:7.9.0\n    \
                   environment:\n      CONNECT_BOOTSTRAP_SERVERS: k:9092\n      CONNECT_GROUP_ID: loader\n      \
                   CONNECT_KEY_CONVERTER: a.Converter\n      CONNECT_VALUE_CONVERTER: a.Converter\n      \
                   CONNECT_STATUS_STORAGE_TOPIC: status\n      CONNECT_OFFSET_STORAGE_TOPIC: offsets\n    volumes:\n      - ./worker.properties:/conf/worker.properties\n";
    let worker = "bootstrap.servers=k:9092\noffset.storage.file.filename=/data/offsets\n\
                  key.converter=a.Converter\nvalue.converter=a.Converter\n";

    for (command, status) in [
        ("    command: connect-distributed /etc/kafka-connect/worker.properties\n", 1),
        ("    command: connect-standalone /conf/worker.properties\n", 0),
    ] {
        let project = Project::repository(&[
            ("compose.yaml", &format!("{service}{command}")),
            ("worker.properties", worker),
        ]);
        project.run_line("check --select worker-key-missing").assert_status(status);
    }
}
