//! The written answer: what a client gets if the sources outside the repository set nothing.

use super::{guarantee_cells, spring_service};
use crate::project::Project;

const VAULT: &str = "spring.config.import=vault://\n";
const ACKS: &str = "spring.kafka.producer.acks=all\n";

/// Returns the proved and the written answer of each row that has the guarantee, such as `unknown/yes`.
fn answers(project: &Project, guarantee: &str) -> String {
    let report = project.json("guarantees --client 3.9.1");
    let word =
        |cell: &serde_json::Value| cell.as_bool().map_or("unknown", |holds| if holds { "yes" } else { "no" });
    let rows = report["clients"].as_array().unwrap().iter();
    let cells = rows.filter_map(|row| {
        Some([row["guarantees"].get(guarantee)?, &row["as_written"][guarantee]].map(word).join("/"))
    });
    let mut cells: Vec<_> = cells.collect();
    cells.sort();
    cells.join(", ")
}

/// Returns a service whose Deployment has `container` in its container and `pod` in its pod.
fn deployed(properties: &str, container: &str, pod: &str) -> Project {
    let project = spring_service("3.5.6", properties, "");
    project.write(
        "k8s/orders.yaml",
        format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: orders}}\nspec:\n  template:\n    spec:\n      {pod}\n      containers:\n\
             \x20     - name: orders\n        image: acme/orders\n        {container}\n"
        ),
    );
    project
}

#[test]
fn only_a_source_outside_the_repository_leaves_a_written_answer() {
    for (properties, expected) in [
        (format!("{VAULT}{ACKS}"), "unknown/yes"),
        (format!("{VAULT}spring.kafka.producer.acks=1\n"), "unknown/no"),
        (format!("{VAULT}spring.kafka.producer.acks=${{ACKS:all}}\n"), "unknown/yes"),
        (format!("{VAULT}spring.kafka.producer.acks=${{ACKS}}\n"), "unknown/unknown"),
        (format!("spring.config.import=optional:configserver:${{URL}}\n{ACKS}"), "unknown/yes"),
        (format!("spring.config.import=optional:file:./secrets.properties\n{ACKS}"), "unknown/yes"),
        (format!("spring.config.import=classpath:${{STAGE}}.yml\n{ACKS}"), "unknown/unknown"),
        (format!("spring.config.import=vault://,classpath:shared.yml\n{ACKS}"), "unknown/unknown"),
    ] {
        assert_eq!(
            answers(&spring_service("3.5.6", &properties, ""), "idempotent"),
            expected,
            "{properties}"
        );
    }
}

#[test]
fn a_secret_is_outside_unless_the_repository_shows_its_keys() {
    let external = |rest: &str| {
        format!(
            "apiVersion: external-secrets.io/v1\nkind: ExternalSecret\nmetadata: {{name: db}}\nspec:\n  {rest}\n"
        )
    };
    let sealed = "apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nmetadata: {name: db}\nspec:\n  encryptedData: {DB_PASSWORD: AgB}\n";
    for (path, text, expected) in [
        ("k8s/other.yaml", String::new(), "unknown/yes, yes/yes"),
        ("k8s/db.yaml", external("data: [{secretKey: DB_PASSWORD}]"), "yes/yes"),
        ("k8s/db.yaml", sealed.into(), "yes/yes"),
        (
            "k8s/db.yaml",
            external("data: [{secretKey: SPRING_KAFKA_PRODUCER_ACKS}]"),
            "unknown/unknown, yes/yes",
        ),
        ("k8s/db.yaml", external("dataFrom: [{extract: {key: db}}]"), "unknown/yes, yes/yes"),
        (
            "k8s/db.yaml",
            external("dataFrom: [{extract: {key: db}}]\n  data: [{secretKey: SPRING_KAFKA_PRODUCER_ACKS}]"),
            "unknown/unknown, yes/yes",
        ),
        (
            "prod/kustomization.yaml",
            "secretGenerator: [{name: db, literals: [DB_PASSWORD=a]}]\n".into(),
            "unknown/yes, yes/yes",
        ),
        (
            "prod/kustomization.yaml",
            "secretGenerator: [{name: db, envs: [db.txt]}]\n".into(),
            "unknown/unknown, yes/yes",
        ),
    ] {
        let project = deployed(ACKS, "envFrom: [{secretRef: {name: db}}]", "");
        project.write(path, &text);
        assert_eq!(answers(&project, "acks-all"), expected, "{text}");
    }
}

#[test]
fn a_mounted_config_map_of_the_project_is_no_outside_source() {
    let properties = "level=all\nspring.kafka.producer.acks=${level}\n";
    for (file, expected) in [
        (None, "unknown/yes, yes/yes"),
        (Some("server.port: 80"), "yes/yes"),
        (Some("level: 1"), "unknown/unknown, unknown/unknown"),
    ] {
        let project = deployed(
            properties,
            "volumeMounts: [{name: a, mountPath: /app/config}]",
            "volumes: [{name: a, configMap: {name: extra}}]",
        );
        if let Some(line) = file {
            let map = format!(
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: extra}}\ndata:\n  application.yml: |\n    a: b\n    {line}\n"
            );
            project.write("k8s/extra.yaml", map);
        }
        assert_eq!(answers(&project, "acks-all"), expected, "{file:?}");
    }
}

#[test]
fn the_jar_of_a_served_application_is_outside_unless_its_module_is_in_the_project() {
    let project = Project::repository(&[
        ("config/application.yml", "a: b\n"),
        ("config/tolls.yml", "spring.kafka.producer.acks: all\n"),
    ]);
    assert_eq!(answers(&project, "idempotent"), "unknown/yes");
    project.write("tolls/pom.xml", "<project><artifactId>tolls</artifactId></project>");
    project.write("tolls/src/main/resources/application.yml", "spring.application.name: tolls\n");
    assert_eq!(answers(&project, "idempotent"), "unknown/unknown");
}

#[test]
fn a_map_is_outside_only_if_nothing_in_the_project_can_supply_it() {
    let class = |source: &str| {
        format!(
            "import java.util.*;\nimport org.apache.kafka.clients.producer.*;\npublic class A {{\n\
             public Object open(Properties given, java.io.Reader in) {{ Properties p = new Properties();\n\
             p.put(\"acks\", \"all\"); {source} return new KafkaProducer<>(p); }} }}\n"
        )
    };
    for (source, other, expected) in [
        ("p.putAll(given);", ("B.java", ""), "unknown/yes"),
        (
            "p.putAll(given);",
            ("B.java", "class B { void run(A a) { a.open(Lib.load(), null); } }"),
            "unknown/unknown",
        ),
        ("p.putAll(Lib.load());", ("B.java", ""), "unknown/unknown"),
        ("p.load(in);", ("B.java", ""), "unknown/yes"),
        ("p.load(in);", ("etc/tuning.properties", "acks=0\n"), "unknown/unknown"),
    ] {
        let project = Project::repository(&[("A.java", &class(source)), other]);
        assert!(
            answers(&project, "acks-all").ends_with(expected),
            "{source} {other:?}: {}",
            answers(&project, "acks-all")
        );
    }
}

#[test]
fn a_dependency_alone_can_enable_an_outside_source() {
    for (bootstrap, expected) in [("", "unknown/yes"), ("spring.cloud.config.enabled=false\n", "yes/yes")] {
        let project = spring_service("3.5.6", ACKS, "");
        let dependency = |name| {
            format!(
                "<dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-starter-{name}</artifactId></dependency>"
            )
        };
        let dependencies = format!(
            "<dependencies>{}{}</dependencies></project>",
            dependency("config"),
            dependency("bootstrap")
        );
        project.write("pom.xml", project.read("pom.xml").replace("</project>", &dependencies));
        project.write("src/main/resources/bootstrap.properties", bootstrap);
        assert_eq!(answers(&project, "acks-all"), expected);
    }
}

#[test]
fn a_customizer_that_only_adds_a_listener_changes_nothing() {
    for (body, expected) in
        [("f.addListener(new Meter());", "yes/yes"), ("f.addListener(new Meter(f));", "unknown/unknown")]
    {
        let bean =
            format!("@Bean DefaultKafkaProducerFactoryCustomizer meter() {{ return f -> {{ {body} }}; }}");
        assert_eq!(answers(&spring_service("3.5.6", ACKS, &bean), "idempotent"), expected, "{body}");
    }
}

/// `javap` shows that `IsolationLevel` has its own `toString` in 3.8.0, but not in 3.7.2.
#[test]
fn the_text_of_an_isolation_level_is_in_lower_case_from_3_8_0() {
    for (call, release, expected) in [
        ("toString()", "3.8.0", "yes"),
        ("toString()", "3.7.2", "unknown"),
        ("toString().toLowerCase()", "3.7.2", "yes"),
    ] {
        let source = format!(
            "import java.util.*;\nimport org.apache.kafka.clients.consumer.*;\nimport org.apache.kafka.common.IsolationLevel;\n\
             class A {{ Object open(Codec c) {{ Properties p = new Properties(); p.put(\"bootstrap.servers\", \"k:1\");\n\
             p.put(\"isolation.level\", IsolationLevel.READ_COMMITTED.{call});\nreturn new KafkaConsumer<>(p, c, c); }} }}\n"
        );
        let project = Project::with(&[("A.java", &source)]);
        assert_eq!(
            guarantee_cells(&project, &format!("--client {release}"), &["read-committed"]),
            expected,
            "{call} {release}"
        );
    }
}

#[test]
fn a_requirement_accepts_the_written_answer_only_if_it_says_so() {
    let project = spring_service("3.5.6", &format!("{VAULT}{ACKS}"), "");
    let strict = project.run_line("check --require idempotent");
    assert!(strict.status == 1 && strict.out.contains("--as-written"), "{}", strict.out);
    let run = project.run_line("check --require idempotent --as-written");
    assert!(run.status == 0 && run.out.contains("met as written, but not proved"), "{}", run.out);
    project.write("ackward.toml", "[[require]]\nguarantees = [\"idempotent\"]\nas-written = true\n");
    let report = project.json("guarantees");
    assert_eq!(report["clients"][0]["policy"], "meets-as-written");
    assert_eq!(
        [&report["policy_totals"][0]["meets"], &report["policy_totals"][0]["meets_as_written"]],
        [0, 1]
    );
    project.write("task.json", r#"{"environment": [{"name": "KAFKA_ACKS", "value": "1"}]}"#);
    project.run_line("check").assert_status(1);
}

#[test]
fn below_an_outside_source_a_written_no_is_not_met_and_a_default_is_not_proved() {
    for (line, rule) in [
        ("isolation-level=read_uncommitted", "requirement-not-met"),
        ("group-id=a", "requirement-not-proved"),
    ] {
        let project = spring_service("3.5.6", &format!("{VAULT}spring.kafka.consumer.{line}\n"), "");
        let found = super::findings(&project, "--require read-committed", "requirement-");
        assert!(found.len() == 1 && found[0].contains(rule), "{line}: {found:?}");
    }
}

#[test]
fn every_format_marks_a_written_answer_and_names_its_source() {
    let project = spring_service("3.5.6", &format!("{VAULT}{ACKS}"), "");
    for format in ["text", "markdown", "html"] {
        let out = project.run_line(&format!("guarantees --format {format}")).out;
        assert!(out.replace('\\', "").contains("(yes)") && out.contains("spring.config.import"), "{out}");
    }
    let csv = project.run_line("guarantees --format csv").out;
    assert!(csv.contains(",unknown,unknown,unknown,unknown,") && csv.contains(",yes,yes,yes,no,,,"), "{csv}");
}

#[test]
fn a_container_without_its_module_gets_the_defaults_of_its_framework() {
    let compose = "services:\n  a:\n    image: x/a\n    environment:\n      SPRING_KAFKA_CONSUMER_GROUP_ID: a\n      \
                   MP_MESSAGING_OUTGOING_A_CONNECTOR: smallrye-kafka\n";
    let project = Project::with(&[("compose.yaml", compose)]);
    assert_eq!(
        [answers(&project, "manual-commit"), answers(&project, "acks-all")],
        ["unknown/yes", "unknown/no"]
    );
}

#[test]
fn an_anonymous_customizer_that_only_wraps_the_client_changes_nothing() {
    for (body, expected) in
        [("f.addPostProcessor(tracer::wrap);", "yes/yes"), ("Tuning.apply(f);", "unknown/unknown")]
    {
        let bean = format!(
            "@Bean DefaultKafkaProducerFactoryCustomizer trace(Tracer tracer) {{ return new DefaultKafkaProducerFactoryCustomizer() {{\n\
             public void customize(DefaultKafkaProducerFactory<?, ?> f) {{ {body} }} }}; }}"
        );
        assert_eq!(answers(&spring_service("3.5.6", ACKS, &bean), "idempotent"), expected, "{body}");
    }
}

#[test]
fn a_weak_file_that_an_outside_source_may_load_makes_the_written_answer_unknown() {
    for (acks, expected) in [("all", Some(true)), ("0", None)] {
        let project =
            spring_service("3.5.6", &format!("spring.config.import=file:/etc/kafka.yml\n{ACKS}"), "");
        project
            .write("deploy/kafka.yml", format!("spring:\n  kafka:\n    producer:\n      acks: \"{acks}\"\n"));
        let report = project.json("guarantees src");
        assert_eq!(report["clients"][0]["as_written"]["acks-all"].as_bool(), expected, "{acks}");
    }
}
