//! A requirement does not pass on a client that does not exist or is overridden, and a pass says what it saw.

use crate::hook::{CLIENT, HOOK, outcome, staged};
use crate::project::Project;

const SETTINGS: (&str, &str) =
    ("src/main/resources/application.properties", "spring.kafka.bootstrap-servers=k:9092\n");
const MAIN: &str = "src/main/java/App.java";
const REQUIRE: &str = "check --require idempotent";

fn pom(boot: &str, libraries: &[&str]) -> String {
    let dependency = |coordinates: &&str| {
        let (group, artifact) = coordinates.split_once(':').unwrap();
        format!("<dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId></dependency>")
    };
    let all: String =
        ["org.springframework.kafka:spring-kafka"].iter().chain(libraries).map(dependency).collect();
    format!(
        "<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>\
         <version>{boot}</version></parent><artifactId>orders</artifactId><dependencies>{all}</dependencies></project>\n"
    )
}

fn application(members: &str) -> String {
    format!(
        "import org.springframework.boot.autoconfigure.SpringBootApplication;\nimport org.springframework.context.annotation.Bean;\n\
         import org.springframework.kafka.annotation.KafkaListener;\nimport org.springframework.kafka.core.*;\n\
         @SpringBootApplication\nclass App {{\n{members}\n}}\n"
    )
}

fn sender(members: &str) -> String {
    application(&format!(
        "App(KafkaTemplate<String, String> template) {{ template.send(\"a\", \"b\"); }}\n{members}"
    ))
}

#[test]
fn spring_boot_4_has_no_default_client_without_its_kafka_module() {
    let factory = "@Bean ProducerFactory<String, String> factory() { return new DefaultKafkaProducerFactory<>(\
                   java.util.Map.of(\"bootstrap.servers\", \"k:9092\"), a, b); }";
    for (boot, library, members, is_missing) in [
        ("4.0.2", "org.slf4j:slf4j-api", "", true),
        ("4.0.2", "tools.jackson.core:jackson-databind", "", true),
        ("3.5.6", "org.slf4j:slf4j-api", "", false),
        ("4.0.2", "org.springframework.boot:spring-boot-starter-kafka", "", false),
        ("4.0.2", "org.springframework.boot:spring-boot-starter-classic", "", false),
        ("4.0.2", "com.acme:platform", "", false),
        ("4.0.2", "org.slf4j:slf4j-api", factory, false),
    ] {
        let run = Project::with(&[("pom.xml", &pom(boot, &[library])), SETTINGS, (MAIN, &sender(members))])
            .run_line(REQUIRE);
        assert_eq!(
            run.out.contains("spring-boot-starter-kafka"),
            is_missing,
            "{boot} {library}: {}",
            run.out
        );
        run.assert_status(is_missing.into());
    }
}

#[test]
fn the_hook_names_the_starter_that_an_upgrade_needs() {
    let listener = application("@KafkaListener(topics = \"a\", groupId = \"a\") void take(String record) {}");
    let before = [("pom.xml", &*pom("3.5.6", &[])), SETTINGS, (MAIN, &listener)];
    let run = staged(&before, &[("pom.xml", &pom("4.0.2", &[]))]).run_line(&format!("{HOOK} --quiet"));
    assert!(run.err.contains("spring-boot-starter-kafka"), "{}{}", run.out, run.err);
}

#[test]
fn a_system_property_overrides_the_files() {
    let main = |key| {
        sender(&format!("public static void main(String[] all) {{ System.setProperty(\"{key}\", \"1\"); }}"))
    };
    let before = [("pom.xml", &*pom("3.5.6", &[])), SETTINGS, (MAIN, &sender(""))];
    assert_eq!(outcome(&before, &[(MAIN, &main("spring.kafka.producer.acks"))]), "guarantee-lost App.java:8");
    assert_eq!(outcome(&before, &[(MAIN, &main("spring.rabbitmq.retries"))]), "");
}

#[test]
fn a_file_that_an_expression_mounts_overrides_the_module() {
    for (variable, status) in
        [("value: prod", 1), ("value: dev", 0), ("valueFrom: {fieldRef: {fieldPath: metadata.namespace}}", 1)]
    {
        let manifest = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: orders}}\nspec:\n  template:\n    spec:\n      containers:\n        \
             - name: orders\n          image: acme/orders:1\n          env: [{{name: STAGE, {variable}}}]\n          volumeMounts:\n            \
             - {{name: c, mountPath: /config/application.properties, subPathExpr: $(STAGE).properties}}\n      \
             volumes: [{{name: c, configMap: {{name: settings}}}}]\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: settings}}\n\
             data:\n  dev.properties: |\n    server.port=1\n  prod.properties: |\n    spring.kafka.producer.acks=1\n"
        );
        let project = Project::with(&[
            ("pom.xml", &pom("3.5.6", &[])),
            SETTINGS,
            (MAIN, &sender("")),
            ("k8s/app.yaml", &manifest),
        ]);
        let report = project.json("guarantees");
        let mut rows = report["clients"].as_array().unwrap().iter();
        let is_open = rows.any(|row| {
            row["service"] == "orders" && row["guarantees"]["acks-all"] != true && row["role"] == "producer"
        });
        assert_eq!(i32::from(is_open), status, "{variable}: {report}");
    }
}

#[test]
fn the_verdict_says_if_a_requirement_applied_to_no_client() {
    let consumer =
        ("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=a\nenable.auto.commit=false\n");
    let project = Project::with(&[CLIENT, consumer]);
    let run = project.run_line("check --require idempotent,manual-commit");
    run.assert_status(0);
    assert!(
        run.out.ends_with("The requirement of the command line applied to no producer.\n"),
        "{}",
        run.out
    );
    project.write("ackward.toml", format!("{}[[require]]\nguarantees = ['acks-all']\n", CLIENT.1));
    assert!(
        project.run_line("check").out.contains("The requirement of ackward.toml:2 applied to no producer.")
    );
    project.write("producer.properties", "bootstrap.servers=k:9092\nacks=all\n");
    assert!(!project.run_line(REQUIRE).out.contains("applied to no"));
}

#[test]
fn a_workload_with_an_address_for_a_role_is_not_checked() {
    for (name, value, status) in [
        ("kafka.publisher.host", "hub", 1),
        ("KAFKA_EVENTS_URL", "hub:9092", 1),
        ("KAFKA_CONSOLE_HOST", "ui:8080", 0),
    ] {
        let manifest = format!(
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: mailer\nspec:\n  containers:\n    - name: mailer\n      image: acme/mailer:1\n      \
             env:\n        - name: {name}\n          value: {value}\n"
        );
        let project = Project::with(&[CLIENT, ("mailer.yaml", &manifest)]);
        project.run_line(REQUIRE).assert_status(status);
        project.write("ackward.toml", "preset = '2026.6'\n");
        project.run_line(REQUIRE).assert_status(0);
    }
}

#[test]
fn the_default_bug_is_reported_for_a_producer_that_no_line_configures() {
    let listener = application("@KafkaListener(topics = \"a\", groupId = \"a\") void take(String record) {}");
    for (code, preset, is_reported) in
        [(&sender(""), "2027.1", true), (&sender(""), "2026.6", false), (&listener, "2027.1", false)]
    {
        let config = ("ackward.toml", &*format!("preset = '{preset}'\n"));
        let run = Project::with(&[config, ("pom.xml", &pom("2.6.2", &[])), SETTINGS, (MAIN, code)])
            .run_line("check");
        assert_eq!(run.out.contains("idempotence-default-not-applied"), is_reported, "{preset}: {}", run.out);
    }
}

#[test]
fn a_poll_interval_below_every_session_is_reported_beside_unknown_settings() {
    for (interval, status) in [(2000, 1), (20000, 0)] {
        let code = format!(
            "import org.apache.kafka.clients.consumer.*;\npublic class A {{ public Object open(java.util.Properties p) {{\n\
             p.put(\"max.poll.interval.ms\", {interval});\nreturn new KafkaConsumer<>(p, a, b); }} }}\n"
        );
        Project::with(&[CLIENT, ("A.java", &code)]).run_line("check").assert_status(status);
    }
}

#[test]
fn the_key_of_a_config_map_is_no_value() {
    let values = |name| {
        format!(
            "{name}:\n  facts:\n    CONNECT_BOOTSTRAP_SERVERS: broker_list\n    CONNECT_SECURITY_PROTOCOL: protocol\n"
        )
    };
    for (name, status) in [("envFromConfigMapKeys", 0), ("secretKeyRefs", 0), ("env", 1)] {
        Project::with(&[CLIENT, ("values.yaml", &values(name))]).run_line("check").assert_status(status);
    }
}

#[test]
fn unused_sasl_settings_fail_only_if_production_loses_a_login() {
    let login = "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"b\";";
    for (directory, line, status) in [("prod", login, 1), ("dev", login, 0), ("prod", "", 0)] {
        let text = format!(
            "bootstrap.servers=k:9092\nacks=all\nsecurity.protocol=SSL\nsasl.mechanism=PLAIN\n{line}\n"
        );
        let run = Project::with(&[CLIENT, (&format!("{directory}/producer.properties"), &text)])
            .run_line("check -v");
        assert!(run.out.contains("sasl-settings-unread"), "{}", run.out);
        run.assert_status(status);
    }
}

#[test]
fn a_host_with_a_brokers_port_is_an_address_under_any_name_with_kafka() {
    for (line, preset, status) in [
        ("KAFKA_LETTERS_BINDER_BROKER: 'bus.example.test:9093'", "2027.2", 1),
        ("KAFKA_TARGET: a:9092,b:9092", "2027.2", 1),
        ("KAFKA_TARGET: a:9092", "2027.1", 0),
        ("KAFKA_METRICS: prometheus:9090", "2027.2", 0),
        ("KAFKA_PORTS: 9092:9092", "2027.2", 0),
    ] {
        let values = format!("app:\n  image: example/mailer:1\n  env:\n    {line}\n");
        let project = Project::repository(&[
            ("ackward.toml", &format!("preset = '{preset}'")),
            ("mailer/values.yaml", &values),
        ]);
        assert_eq!(project.run_line(REQUIRE).status, status, "{line} under {preset}");
    }
}

#[test]
fn a_directory_above_the_repository_is_no_stage() {
    let text = "bootstrap.servers=k:9092\nacks=all\nsecurity.protocol=SSL\nsasl.mechanism=PLAIN\n\
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required;\n";
    let project = Project::with(&[
        ("dev/shop/.git/HEAD", ""),
        ("dev/shop/producer.properties", text),
        ("dev/shop/qa/producer.properties", text),
    ]);
    let severities = super::findings(&project, "dev/shop", "sasl-settings-unread");
    assert_eq!(
        severities.iter().map(|line| line.split(' ').next().unwrap()).collect::<Vec<_>>(),
        ["warning", "info"]
    );
}
