//! A Compose service or a workload that runs a module is an environment of it.

use crate::project::{Project, unwrapped};

const SETTINGS: &str = "app/src/main/resources/application.properties";
const PLACEHOLDER: (&str, &str) =
    (SETTINGS, "spring.application.name=ledger\nspring.kafka.producer.acks=${LEDGER_ACKS:all}\n");
const POM: (&str, &str) = ("app/pom.xml", "<project><artifactId>books</artifactId></project>");
const MANIFEST: &str = "ops/eu/prod/app.yaml";
const WEAK: &str = "env: [{name: LEDGER_ACKS, value: '1'}]";
const DEFAULT_ROW: &str = "ledger/producer in default: true";
const UNKNOWN_ROW: &str = "ledger/producer in default: null";
const FACTORY: &str = r#"import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.core.*;
@SpringBootApplication class App {
  @Bean ProducerFactory<String, String> factory(@Value("${app.acks}") String acks, @Value("${spring.kafka.bootstrap-servers}") String servers) {
    return new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", servers, "acks", acks));
  }
  @Bean KafkaTemplate<String, String> template(ProducerFactory<String, String> factory) { return new KafkaTemplate<>(factory); }
  void send(KafkaTemplate<String, String> template) { template.send("a", "b"); }
}"#;

fn workload(name: &str, image: &str, fields: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\nspec:\n  template:\n    spec:\n      \
         containers:\n      - {{name: main, image: '{image}', {fields}}}\n"
    )
}

/// Returns the id, the environments and the `acks-all` cell of each row.
fn rows(files: &[(&str, &str)]) -> Vec<String> {
    rows_of(&Project::repository(files))
}

fn rows_of(project: &Project) -> Vec<String> {
    let report = project.json("guarantees");
    let rows = report["clients"].as_array().unwrap().iter().map(|row| {
        format!("{} in {}: {}", row["id"], row["environments"], row["guarantees"]["acks-all"])
            .replace(['"', '[', ']'], "")
    });
    rows.collect()
}

#[test]
fn a_workload_is_linked_by_the_application_the_artifact_or_the_directory() {
    for (name, image) in [("ledger", "x"), ("api", "host:5000/team/books:1"), ("app", "x")] {
        let found = rows(&[POM, PLACEHOLDER, (MANIFEST, &workload(name, image, WEAK))]);
        assert_eq!(found, [DEFAULT_ROW, &format!("ledger/producer in workload {name}: false")]);
    }
    let with = |name, image| rows(&[POM, PLACEHOLDER, (MANIFEST, &workload(name, image, WEAK))]);
    assert_eq!(with("other", "other"), [DEFAULT_ROW, "other/producer in default: null"]);
    assert_eq!(
        with("ledger", "postgres:17"),
        ["ledger (app)/producer in default: true", "ledger (ops/eu/prod)/producer in default: null"]
    );
}

#[test]
fn the_project_links_images_and_manifests() {
    for keys in ["paths = ['app']\nimages = ['team/x']", "paths = ['app', 'ops/**']"] {
        let (config, manifest) =
            (format!("[[service]]\nname = 'pay'\n{keys}\n"), workload("y", "host/team/x:2", WEAK));
        let found = rows(&[PLACEHOLDER, (MANIFEST, &manifest), ("ackward.toml", &config)]);
        assert_eq!(found, ["pay/producer in default: true", "pay/producer in workload y: false"]);
    }
}

#[test]
fn an_address_gives_no_row_and_no_unknown() {
    let manifest = workload("ledger", "x", "env: [{name: SPRING_KAFKA_BOOTSTRAP_SERVERS, value: 'k:1'}]");
    let files = [PLACEHOLDER, (MANIFEST, &manifest)];
    assert_eq!(rows(&files), ["ledger/producer in default,workload ledger: true"]);
    Project::repository(&files).run_line("--require acks-all --client 3.9.1").assert_status(0);
}

#[test]
fn variables_and_arguments_select_profiles() {
    let profile = ("app/src/main/resources/application-fast.properties", "spring.kafka.producer.acks=1\n");
    for fields in
        ["env: [{name: SPRING_PROFILES_ACTIVE, value: fast}]", "args: [--spring.profiles.active=fast]"]
    {
        let found = rows(&[PLACEHOLDER, profile, (MANIFEST, &workload("ledger", "x", fields))]);
        assert!(found.contains(&"ledger/producer in fast,workload ledger: false".into()), "{found:?}");
    }
}

#[test]
fn unread_sources_give_unknown() {
    for fields in [
        "env: [{name: LEDGER_ACKS, valueFrom: {secretKeyRef: {name: a, key: b}}}]",
        "envFrom: [{configMapRef: {name: elsewhere}}]",
        "args: [--spring.kafka.producer.acks=1]",
        "volumeMounts: [{name: a, mountPath: /app/config}]",
    ] {
        let found = rows(&[PLACEHOLDER, (MANIFEST, &workload("ledger", "x", fields))]);
        assert_eq!(found, [DEFAULT_ROW, "ledger/producer in workload ledger: null"], "{fields}");
    }
}

#[test]
fn an_encoded_secret_hides_only_its_own_variables() {
    let manifest = workload("ledger", "x", "envFrom: [{secretRef: {name: a}}]");
    for (name, expected) in
        [("DB_PASSWORD", "default,workload ledger: true"), ("LEDGER_ACKS", "workload ledger: null")]
    {
        let secret = format!("kind: Secret\nmetadata: {{name: a}}\ndata: {{{name}: MQ==}}\n");
        let found = rows(&[PLACEHOLDER, (MANIFEST, &manifest), ("ops/eu/prod/secret.yaml", &secret)]);
        assert_eq!(found.last(), Some(&format!("ledger/producer in {expected}")));
    }
}

#[test]
fn an_ambiguous_link_gives_unknown() {
    let twin = ("twin/src/main/resources/application.properties", PLACEHOLDER.1);
    let found = rows(&[PLACEHOLDER, twin, (MANIFEST, &workload("ledger", "x", WEAK))]);
    assert_eq!(found.iter().filter(|row| row.ends_with("workload ledger: null")).count(), 2, "{found:?}");
}

#[test]
fn every_contributing_file_leads_to_the_finding() {
    let map = ("ops/eu/prod/map.yaml", "kind: ConfigMap\nmetadata: {name: a}\ndata: {LEDGER_ACKS: '1'}\n");
    let manifest = workload("ledger", "x", "envFrom: [{configMapRef: {name: a}}]");
    let project =
        Project::repository(&[PLACEHOLDER, map, (MANIFEST, &manifest), ("ackward.toml", "client = '3.9.1'")]);
    let expected = project.json("check")["findings"].clone();
    assert_eq!(expected[0]["rule"], "idempotence-silently-off");
    for path in [SETTINGS, MANIFEST, map.0] {
        assert_eq!(project.json(&format!("check {path}"))["findings"], expected, "{path}");
    }
}

#[test]
fn variables_reach_a_factory_in_code() {
    let compose = "services:\n  same: {build: app, environment: ['SPRING_KAFKA_BOOTSTRAP_SERVERS=k:1']}\n  \
                   weak: {build: app, environment: [APP_ACKS=1]}\n";
    let settings = (SETTINGS, "spring.kafka.bootstrap-servers=a:1\napp.acks=all\n");
    let found = rows(&[POM, settings, ("app/src/main/java/App.java", FACTORY), ("compose.yaml", compose)]);
    let id = found[0].split(" in ").next().unwrap();
    assert_eq!(found, [format!("{id} in default: true"), format!("{id} in service weak: false")]);
}

#[test]
fn variables_replace_the_default_of_getenv() {
    let python = |call| {
        format!(
            "import os\nfrom confluent_kafka import Producer\np = Producer({{'acks': {call}('LEDGER_ACKS', 'all')}})\n"
        )
    };
    let java =
        super::JAVA.replace("BODY", r#"p.put("acks", System.getenv().getOrDefault("LEDGER_ACKS", "all"));"#);
    let go = "package main\nimport (\n\"os\"\n\"github.com/confluentinc/confluent-kafka-go/v2/kafka\"\n)\nfunc main() {\n\
              acks := os.Getenv(\"LEDGER_ACKS\")\nif acks == \"\" { acks = \"all\" }\nkafka.NewProducer(&kafka.ConfigMap{\"acks\": acks})\n}\n";
    for (build, path, code) in [
        ("app/requirements.txt", "app/lib/send.py", python("os.getenv")),
        ("app/requirements.txt", "app/send.py", python("os.environ.get")),
        ("app/build.gradle", "app/src/main/java/A.java", java),
        ("app/go.mod", "app/main.go", go.into()),
    ] {
        let found = rows(&[(build, ""), (path, &code), (MANIFEST, &workload("app", "x", WEAK))]);
        assert!(found.iter().any(|row| row.ends_with("in workload app: false")), "{path}: {found:?}");
        assert!(found.iter().any(|row| row.ends_with("in default: true")), "{path}: {found:?}");
    }
}

fn declaring(variables: &str) -> Project {
    let config = format!("[[service]]\nname = 'pay'\npaths = ['app']\nenv = {{ {variables} }}\n");
    Project::repository(&[
        (SETTINGS, "spring.kafka.producer.acks=${LEDGER_ACKS}\n"),
        ("ackward.toml", &config),
    ])
}

#[test]
fn a_declared_value_counts_and_is_shown_as_declared() {
    let project = declaring("LEDGER_ACKS = 'all'");
    project.run_line("--require acks-all --client 3.9.1").assert_status(0);
    for command in ["guarantees --format json", "effective"] {
        let out = unwrapped(&project.run_line(command).out);
        assert!(out.contains("declared in ackward.toml:4"), "{out}");
    }
    project.write(MANIFEST, workload("pay", "x", WEAK));
    project.run_line("--require acks-all --client 3.9.1").assert_status(1);
}

#[test]
fn a_declared_value_is_never_edited_and_its_neighbours_stay_secret() {
    for name in ["LEDGER_ACKS", "SPRING_KAFKA_PRODUCER_ACKS"] {
        let project = declaring(&format!("{name} = '1', DB_PASSWORD = 'hunter2'"));
        let contents = || [project.read("ackward.toml"), project.read(SETTINGS)];
        let (before, run) = (contents(), project.run_line("--require acks-all --fix --unsafe-fixes"));
        assert_eq!((run.status, contents()), (1, before));
        assert!(!run.out.contains("hunter2"), "{}", run.out);
    }
}

#[test]
fn invalid_declarations_are_rejected_at_their_line() {
    for variables in ["'A=B' = 'c'", "A = 1"] {
        let run = declaring(variables).run_line("guarantees");
        assert!(run.status == 2 && run.err.contains("ackward.toml:4"), "{}", run.err);
    }
}

#[test]
fn an_unapplied_variable_makes_a_default_unknown() {
    for (text, expected) in [
        ("env:\n  LEDGER_ACKS: '1'\n", UNKNOWN_ROW),
        ("- name: LEDGER_ACKS\n  value: {{ .Values.acks }}\n", UNKNOWN_ROW),
        ("configMapGenerator:\n- literals: [LEDGER_ACKS=1]\n", UNKNOWN_ROW),
        ("env:\n  LEDGER_ACKS: '-1'\n  OLD_LEDGER_ACKS: '1'\n# LEDGER_ACKS: 0\n", DEFAULT_ROW),
        (&workload("other", "x", WEAK), DEFAULT_ROW),
    ] {
        assert_eq!(rows(&[PLACEHOLDER, ("other/go.mod", ""), (MANIFEST, text)]), [expected], "{text}");
    }
}

#[test]
fn a_positional_patch_is_named_as_the_reason() {
    let base = workload("ledger", "x", "env: [{name: LEDGER_ACKS, value: all}]");
    let patch = "- op: replace\n  path: /spec/template/spec/containers/0/env/0/value\n  value: '1'\n";
    let run = Project::repository(&[PLACEHOLDER, (MANIFEST, &base), ("patch.yaml", patch)])
        .run_line("--require acks-all --format concise");
    assert!(run.status == 1 && run.out.contains("patch.yaml:2"), "{}", run.out);
}

#[test]
fn a_weak_default_is_reported_despite_an_unapplied_variable() {
    let project = Project::repository(&[
        (SETTINGS, "spring.kafka.producer.acks=${A:1}\n"),
        (MANIFEST, "env:\n  A: all\n"),
    ]);
    assert_eq!(project.json("check")["findings"][0]["rule"], "idempotence-silently-off");
}

#[test]
fn the_container_of_another_module_may_override_a_default_in_a_library() {
    let code = FACTORY.replace("app.acks", "app.acks:all").replace("SpringBootApplication", "Configuration");
    let compose = ("compose.yaml", "services:\n  app: {build: app, environment: [APP_ACKS=1]}\n");
    let found = rows_of(&Project::with(&[
        (
            POM.0,
            "<project><dependencies><dependency><groupId>acme</groupId><artifactId>lib</artifactId></dependency></dependencies></project>",
        ),
        PLACEHOLDER,
        compose,
        ("lib/pom.xml", "<project/>"),
        ("lib/src/main/java/App.java", &code),
    ]));
    assert!(found.iter().any(|row| row.starts_with("lib/") && row.ends_with("null")), "{found:?}");
}

#[test]
fn a_syntax_error_in_a_linked_manifest_fails_a_requirement() {
    let compose = ("compose.yaml", "services:\n  app:\n    build: app\n    environment:\n\tA: b\n");
    let run = Project::repository(&[PLACEHOLDER, compose]).run_line("--require acks-all --format concise");
    assert!(run.status == 1 && run.out.contains("syntax error"), "{}", run.out);
}

#[test]
fn a_linked_container_does_not_hide_its_unread_neighbour() {
    let compose = "services:\n  app: {build: app, environment: [KAFKA_TOPIC=a]}\n  \
                   other: {image: x, environment: {KAFKA_BOOTSTRAP_SERVERS: 'k:1'}}\n";
    let report = Project::repository(&[PLACEHOLDER, ("compose.yaml", compose)]).json("check").to_string();
    assert!(
        report.contains("a container has a broker's address, but no client is known to use it (line 3)"),
        "{report}"
    );
}

#[test]
fn a_fix_keeps_a_placeholder_that_one_container_fills_wrongly() {
    let text =
        "spring.kafka.producer.properties.enable.idempotence=true\nspring.kafka.producer.retries=${N:5}\n";
    let project = Project::repository(&[
        (SETTINGS, text),
        (MANIFEST, &workload("app", "x", "env: [{name: N, value: '0'}]")),
    ]);
    project.run_line("--fix --unsafe-fixes").assert_status(1);
    assert_eq!(project.read(SETTINGS), text);
}

#[test]
fn a_service_path_that_matches_nothing_gets_a_warning() {
    let config = ("ackward.toml", "[[service]]\nname = 'pay'\npaths = ['ap/**', 'ops/**']\n");
    let err = Project::repository(&[PLACEHOLDER, config, (MANIFEST, "a: b\n")]).run_line("check").err;
    assert!(err.contains("`ap/**` matches no file") && !err.contains("ops/**"), "{err}");
}

#[test]
fn an_unapplied_variable_is_a_loss_only_when_it_is_new() {
    let project = Project::repository(&[PLACEHOLDER]);
    project.commit();
    project.write("main.tf", "LEDGER_ACKS = \"1\"\n");
    project.run_line("--diff-base HEAD").assert_status(1);
    project.commit();
    project.run_line("--diff-base HEAD").assert_status(0);
}

#[test]
fn a_container_is_read_in_any_pod_template() {
    let container = format!("{{name: main, image: books, {WEAK}}}");
    let sidecar = container.replace("name: main", "name: main, restartPolicy: Always");
    let pod = format!("{{kind: Pod, metadata: {{name: job}}, spec: {{containers: [{container}]}}}}");
    for (kind, body) in [
        ("Pod", format!("spec: {{containers: [{{name: web, image: nginx}}], initContainers: [{sidecar}]}}")),
        (
            "ScaledJob",
            format!("spec: {{jobTargetRef: {{template: {{spec: {{containers: [{container}]}}}}}}}}"),
        ),
        ("Cluster", format!("spec: {{groups: [{{template: {{spec: {{containers: [{container}]}}}}}}]}}")),
        ("Template", format!("objects: [{pod}]")),
    ] {
        let manifest = format!("apiVersion: v1\nkind: {kind}\nmetadata: {{name: job}}\n{body}\n");
        let found = rows(&[POM, PLACEHOLDER, (MANIFEST, &manifest)]);
        assert_eq!(found, [DEFAULT_ROW, "ledger/producer in workload job: false"], "{kind}");
    }
}

#[test]
fn a_native_sidecar_does_not_make_the_link_by_name_uncertain() {
    let manifest = workload("ledger", "x", WEAK)
        + "      initContainers: [{name: proxy, image: y, restartPolicy: Always}]\n";
    let found = rows(&[POM, PLACEHOLDER, (MANIFEST, &manifest)]);
    assert_eq!(found, [DEFAULT_ROW, "ledger/producer in workload ledger: false"]);
}

#[test]
fn the_dockerfile_of_a_module_counts_wherever_its_image_runs() {
    let quick = ("app/src/main/resources/application-quick.properties", "spring.kafka.producer.acks=1\n");
    let compose = "services:\n  ledger:\n    image: books\n".to_owned();
    for (path, manifest) in [(MANIFEST, workload("ledger", "x", "")), ("compose.yaml", compose)] {
        for (line, expected) in [
            ("ENV SPRING_KAFKA_PRODUCER_ACKS=1", Some("null")),
            ("ENV SPRING_PROFILES_ACTIVE=quick", Some("false")),
            ("ENV TZ=UTC", Some("true")),
        ] {
            let dockerfile = format!("FROM eclipse-temurin:21\n{line}\n");
            let found = rows(&[POM, PLACEHOLDER, quick, ("app/Dockerfile", &dockerfile), (path, &manifest)]);
            // A container that changes nothing has no row of its own.
            let deployed =
                [" ledger", "in default"].iter().find_map(|name| found.iter().find(|row| row.contains(name)));
            assert_eq!(
                deployed.and_then(|row| row.rsplit(' ').next()),
                expected,
                "{path}: {line}: {found:?}"
            );
        }
    }
}
