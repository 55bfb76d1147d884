//! Evidence of a client that no reader accounts for fails a requirement, and nothing else does.

use proptest::{prelude::*, sample::select};
use rayon::prelude::*;

use super::spring_service;
use crate::{
    project::Project,
    sample::{generated_cases, sample_size},
};

pub(super) const GATE: &str = "check --client 3.9.1 --require idempotent,read-committed --format concise";
pub(super) const POM: &str = "<project><artifactId>freight</artifactId><dependencies><dependency>\
    <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency></dependencies></project>";
const SENDER: &str = "package shop;\nimport org.springframework.kafka.core.KafkaTemplate;\n\
    @org.springframework.stereotype.Service class Sender { Sender(KafkaTemplate<String, String> out) {} }\n";
pub(super) const SETTINGS: &str = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=all\n\
    spring.kafka.consumer.group-id=a\nspring.kafka.consumer.isolation-level=read_committed\n";

/// Returns a repository whose service passes [`GATE`], with more files.
pub(super) fn service(files: &[(&str, &str)]) -> Project {
    let own = [
        ("freight/pom.xml", POM),
        ("freight/src/main/java/shop/Sender.java", SENDER),
        ("freight/src/main/resources/application.properties", SETTINGS),
    ];
    Project::repository(&[&own, files].concat())
}

/// Returns the path, line and reason of each unread client.
pub(super) fn unread(project: &Project) -> Vec<String> {
    let report = project.json("guarantees");
    let rows = report["clients"].as_array().unwrap().iter().filter(|row| row["not_read"].is_string());
    rows.map(|row| format!("{}:{} {}", row["path"], row["line"], row["not_read"]).replace('"', "")).collect()
}

/// The words of a setting's name, and a value that takes a required guarantee away.
const WEAK_SETTINGS: [(&str, &str); 8] = [
    ("spring kafka producer acks", "1"),
    ("spring kafka producer retries", "0"),
    ("spring kafka producer properties enable idempotence", "false"),
    ("spring kafka consumer isolation level", "read_uncommitted"),
    ("freight kafka acks", "0"),
    ("kafka producer max in flight requests per connection", "10"),
    ("kafka idempotence enabled", "false"),
    ("mp messaging outgoing orders acks", "1"),
];

fn spelled(words: &str, style: usize) -> String {
    let capitalized = |word: &str| word[..1].to_uppercase() + &word[1..];
    match style {
        0 => words.replace(' ', "."),
        1 => words.replace(' ', "_").to_uppercase(),
        2 => words.replace(' ', "_"),
        3 => words.replace(' ', "-"),
        4 => words.replace(' ', "__").to_uppercase(),
        _ => words.split(' ').map(capitalized).collect(),
    }
}

/// Ways to write a setting.
pub(super) const FORMS: [&str; 14] = [
    "%name%=%value%",
    "%name% = \"%value%\"",
    "%name%: '%value%'",
    "%name% => %value%,",
    "ENV %name% %value%",
    "export %name%=\"%value%\"",
    "(set %name% %value%)",
    "task \"app\" {\n  env {\n    %name% = \"%value%\"\n  }\n}",
    "{\"environment\": [{\"name\": \"%name%\", \"value\": \"%value%\"}]}",
    "- name: %name%\n  value: \"%value%\"",
    "<property name=\"%name%\" value=\"%value%\"/>",
    "<entry>\n  <key>%name%</key>\n  <value>%value%</value>\n</entry>",
    "[service]\nEnvironment=\"%name%=%value%\"",
    "exec java -jar app.jar --%name%=%value%",
];

fn weak_setting() -> impl Strategy<Value = String> {
    (select(&WEAK_SETTINGS[..]), 0..6_usize, select(&FORMS[..]), select(&["\n", "\r\n"][..])).prop_map(
        |((words, value), style, form, line_end)| {
            format!("{form}\n")
                .replace("%name%", &spelled(words, style))
                .replace("%value%", value)
                .replace('\n', line_end)
        },
    )
}

pub(super) fn file_name() -> impl Strategy<Value = String> {
    let known = [
        "Dockerfile",
        "job.nomad",
        "task.json",
        "main.tf",
        "run.sh",
        "values.yaml",
        "app.xml",
        "a.toml",
        "Procfile",
    ];
    prop_oneof![select(known.to_vec()).prop_map(String::from), "[a-z]{3,8}\\.q[a-z]{2,4}"]
}

/// Code that sends with an invented library, as `(file, text)`.
fn invented_library() -> impl Strategy<Value = (String, String)> {
    let forms = [
        ("src/main/java/shop/Out.java", "import io.P.kafka.C;\nclass Out { Object out = new C(); }\n"),
        ("src/main/java/shop/Out.java", "import io.P.kafka.*;\nclass Out { KafkaC out; }\n"),
        ("src/main/kotlin/Out.kt", "import io.P.kafka.client.C\nval out = C.builder().build()\n"),
        ("out.py", "from P_kafka import C\nout = C()\n"),
        ("out.py", "import P.kafka as bus\nout = bus.C()\n"),
        ("out.go", "package out\nimport bus \"example.test/P/kafka/v2\"\nvar out = bus.NewC()\n"),
        ("out.ts", "import {\n  C,\n} from '@P/kafka';\nconst out = new C();\n"),
        ("Out.cs", "using P.Kafka;\nclass Out { object o = new KafkaC(); }\n"),
    ];
    (select(forms.to_vec()), "q[a-z]{3,6}", "Q[a-z]{3,6}(Producer|Sender|Publisher|KafkaClient)").prop_map(
        |((name, text), package, class)| {
            let text = text.replace('C', "\0").replace('P', &package).replace('\0', &class);
            (name.to_owned(), text)
        },
    )
}

pub(super) fn commented(text: &str, marker: &str) -> String {
    text.lines().flat_map(|line| [marker, line, "\n"]).collect()
}

#[test]
fn a_weak_setting_in_any_format_fails_the_requirement() {
    let cases = generated_cases(1, sample_size(6, 300), &(file_name(), weak_setting()));
    cases.into_par_iter().for_each(|(name, text)| {
        let path = format!("deploy/{name}");
        let run = service(&[(&path, &text)]).run_line(GATE);
        assert!(run.status == 1 && run.out.contains(&path), "{name}: {text}\n{}{}", run.out, run.err);

        let harmless = [
            (path, commented(&text, "# ")),
            (format!("tests/{name}"), text.clone()),
            (format!("docs/{name}.txt"), text.clone()),
            ("README.md".into(), text.clone()),
        ];
        let run = service(&harmless.each_ref().map(|(path, text)| (&**path, &**text)))
            .run_line(&format!("{GATE} --fail-on-unchecked"));
        assert!(run.status == 0, "{name}: {text}\n{}{}", run.out, run.err);
    });
}

#[test]
fn an_invented_library_fails_the_requirement() {
    let cases = generated_cases(1, sample_size(6, 300), &invented_library());
    cases.into_par_iter().for_each(|(name, text)| {
        let path = format!("freight/{name}");
        let run = service(&[(&path, &text)]).run_line(GATE);
        assert!(run.status == 1 && run.out.contains(&path), "{name}: {text}\n{}{}", run.out, run.err);

        let marker = if name.ends_with("py") { "# " } else { "// " };
        let test = format!("freight/src/test/{}", name.trim_start_matches("src/main/"));
        let run = service(&[(&path, &commented(&text, marker)), (&test, &text)]).run_line(GATE);
        assert!(run.status == 0, "{name}: {text}\n{}{}", run.out, run.err);
    });
}

#[test]
fn words_that_configure_no_client_are_no_evidence() {
    for file in [
        (
            "log4j2.xml",
            "<Logger name=\"org.apache.kafka.clients.producer.ProducerConfig\" level=\"error\"/>\n",
        ),
        ("app.yaml", "kafka:\n  pool: {{ pool }}\n{{#each hosts as |host|}}\n"),
        (
            "a.yaml",
            "kafka:\n  topic: a\nhttp:\n  retries: 3\nalerts: {acks: 0}\ndatasource:\n  auto-commit: true\n",
        ),
        ("compose.yaml", "services:\n  kafka:\n    healthcheck:\n      retries: 5\n"),
        (
            "compose.yaml",
            "services:\n  ui:\n    image: a/kafka-ui\n    environment: [BOOTSTRAP_SERVERS=k:9092]\n",
        ),
        ("topics.sh", "kafka-topics.sh --bootstrap-server k:9092 --list\necho \"$KAFKA_ACKS\"\n"),
        (".github/workflows/ci.yml", "env:\n  KAFKA_BOOTSTRAP_SERVERS: localhost:9092\n"),
        ("freight/.env", "KAFKA_BROKERS=k:9092\n"),
        ("tail.sh", "kafka-console-consumer.sh --topic a \\\n  --isolation-level read_uncommitted\n"),
        ("send.sh", "echo a | kcat -b kafka:9092 -X enable.idempotence=false\n"),
        (
            "a.conf",
            "kafka-topic = a\npekko.http.pool.max-open-requests = 256\ndatastax.default-idempotence = false\n",
        ),
        ("beans.yaml.j2", "- bean: 'kafka.server:type=ReplicaManager'\n"),
        ("firewall.rb", "bootstrap_server = node['installer']\n"),
        ("Out.java.orig", "kafka.put(ProducerConfig.ACKS_CONFIG, \"1\");\n"),
        (
            "guard/Guard.java",
            "import org.apache.kafka.common.network.ListenerName;\nclass Guard { Object a = new ListenerName(b); }\n",
        ),
        ("deploy/job.nomad", "job \"freight\" {\n  env {\n    KAFKA_BROKERS = \"k:9092\"\n  }\n}\n"),
        (
            "freight/src/main/java/A.java",
            "import io.acme.kafka.ProducerRecord;\nclass A { ProducerRecord r; }\n",
        ),
    ] {
        let run = service(&[file]).run_line(&format!("{GATE} --fail-on-unchecked"));
        assert_eq!(run.status, 0, "{file:?}\n{}", run.out);
    }
}

#[test]
fn a_library_is_one_unread_client_for_each_role_unless_the_project_has_its_code() {
    let uses = |class: &str| {
        format!("import io.acme.kafka.*;\nclass {class} {{ KafkaSender s; KafkaListener l; }}\n")
    };
    let project = service(&[
        ("freight/src/main/java/A.java", &uses("A")),
        ("freight/src/main/java/B.java", &uses("B")),
    ]);
    assert_eq!(
        unread(&project),
        [
            "freight/src/main/java/A.java:2 KafkaSender is a producer from io.acme.kafka, whose settings are not read",
            "freight/src/main/java/A.java:2 KafkaListener is a consumer from io.acme.kafka, whose settings are not read",
        ]
    );
    project.write("bus/src/main/java/KafkaSender.java", "package io.acme.kafka;\nclass KafkaSender {}\n");
    assert_eq!(unread(&project), [""; 0]);
}

#[test]
fn a_dependency_without_any_client_is_unread() {
    let module = "module a\n\nrequire github.com/IBM/sarama v1.43.3\n";
    let project = Project::repository(&[("go.mod", module), ("main.go", "package main\n")]);
    assert_eq!(
        unread(&project),
        ["go.mod:3 the service depends on sarama, but no client was found in its code"]
    );
    project.write(
        "main.go",
        "package main\nimport \"github.com/IBM/sarama\"\nvar a, _ = sarama.NewClusterAdmin(nil, nil)\n",
    );
    assert_eq!(unread(&project), [""; 0]);
}

#[test]
fn a_setting_elsewhere_counts_for_the_service_that_it_names() {
    let job =
        |name| format!("job \"{name}\" {{\n  env {{\n    SPRING_KAFKA_PRODUCER_ACKS = \"1\"\n  }}\n}}\n");
    for (name, status) in [("freight", 1), ("other", 0)] {
        let project =
            service(&[("deploy/job.nomad", &job(name)), ("lone/producer.properties", "acks=all\n")]);
        assert_eq!(project.run_line(&format!("{GATE} freight")).status, status);
        project.run_line(&format!("{GATE} lone/producer.properties")).assert_status(0);
        for selection in ["paths = ['freight/**']", "services = ['freight']"] {
            project.write(
                "ackward.toml",
                format!("client = '3.9.1'\n[[require]]\n{selection}\nguarantees = ['idempotent']\n"),
            );
            assert_eq!(project.run_line("check").status, status, "{name} {selection}");
        }
    }
}

const FOR_FREIGHT: &str =
    "client = '3.9.1'\n[[require]]\nservices = ['freight']\nguarantees = ['idempotent']\n";

#[test]
fn an_override_counts_for_a_required_service_unless_it_names_another() {
    let command = |jar| format!("java -Dspring.kafka.producer.acks=1 -jar {jar}.jar\n");
    let values = "env:\n  SPRING_KAFKA_PRODUCER_ACKS: '1'\n";
    for (path, text, status) in [
        ("deploy/run.sh", command("freight"), 1),
        ("deploy/run.sh", command("app"), 1),
        ("deploy/run.sh", command("tolls"), 0),
        ("freight/.env", "SPRING_KAFKA_PRODUCER_ACKS=1\n".into(), 1),
        ("deploy/run.sh", "java -jar tolls.jar --spring.kafka.producer.acks=1\n".into(), 0),
        ("deploy/common.env", "TOLLS_URL=a\nSPRING_KAFKA_PRODUCER_ACKS=1\n".into(), 1),
        ("infra/main.tf", "locals {\n  env = {\n    SPRING_KAFKA_PRODUCER_ACKS = \"1\"\n  }\n}\n".into(), 1),
        ("charts/tolls/values.yaml", values.replace("env:", "env: &env") + "freight:\n  env: *env\n", 1),
        ("tolls/.env", "SPRING_KAFKA_PRODUCER_ACKS=1\n".into(), 0),
        ("charts/freight/values.yaml", values.into(), 1),
        ("charts/tolls/values.yaml", values.into(), 0),
    ] {
        let project = service(&[
            ("tolls/pom.xml", &POM.replace("freight", "tolls")),
            ("tolls/src/main/resources/application.properties", SETTINGS),
            ("charts/freight/Chart.yaml", "apiVersion: v2\nname: freight\nversion: 1.0.0\n"),
            ("charts/tolls/Chart.yaml", "apiVersion: v2\nname: tolls\nversion: 1.0.0\n"),
            (path, &text),
        ]);
        for selector in ["services = ['freight']", "paths = ['freight/**']"] {
            project.write("ackward.toml", FOR_FREIGHT.replace("services = ['freight']", selector));
            let run = project.run_line("check --ignore idempotence-silently-off");
            assert_eq!(run.status, status, "{selector} {path} {text}{}", run.out);
        }
    }
}

#[test]
fn an_override_counts_for_the_module_that_it_is_in() {
    let project = Project::repository(&[
        ("ackward.toml", FOR_FREIGHT),
        ("pom.xml", POM),
        ("src/main/resources/application.properties", SETTINGS),
        ("Dockerfile", "FROM eclipse-temurin:21\nENV SPRING_KAFKA_PRODUCER_ACKS=1\n"),
    ]);
    project.run_line("check").assert_status(1);
    assert_eq!(project.json("guarantees")["clients"][0]["service"], "freight");
}

#[test]
fn an_unread_override_of_a_required_setting_fails_the_requirement() {
    let required = "client = '3.9.1'\n[[require]]\nsettings = { 'security.protocol' = ['SSL'] }\n";
    let settings = format!("{SETTINGS}spring.kafka.security.protocol=${{PROTOCOL:SSL}}\n");
    for (path, text, status) in [
        ("freight/Dockerfile", "FROM a\nENV SPRING_KAFKA_SECURITY_PROTOCOL=PLAINTEXT\n", 1),
        ("freight/run.sh", "java -Dkafka.security.protocol=PLAINTEXT -jar a.jar\n", 1),
        ("infra/freight.tf", "env = {\n  PROTOCOL = \"PLAINTEXT\"\n}\n", 1),
        ("freight/Dockerfile", r#"ENV A='{"spring":{"kafka":{"security":{"protocol":"PLAINTEXT"}}}}'"#, 1),
        ("freight/run.sh", "java -Dmail.security.protocol=PLAINTEXT -jar a.jar\n", 0),
    ] {
        let project = service(&[("ackward.toml", required), (path, text)]);
        project.write("freight/src/main/resources/application.properties", &settings);
        assert_eq!(project.run_line("check").status, status, "{text}");
        project.write("ackward.toml", FOR_FREIGHT);
        assert_eq!(project.run_line("check").status, 0, "{text}");
    }
}

#[test]
fn an_import_in_another_file_of_a_listed_client_is_no_client() {
    let bootstrap = "freight/src/main/resources/bootstrap.properties";
    let project = service(&[(bootstrap, "spring.cloud.vault.uri=https://vault\n")]);
    assert_eq!(unread(&project), Vec::<String>::new());
    project.run_line(GATE).assert_status(1);
    project.run_line(&format!("{GATE} --as-written")).assert_status(0);
}

#[test]
fn a_gap_fails_only_the_requirements_of_its_role() {
    let project = service(&[("Dockerfile", "ENV SPRING_KAFKA_PRODUCER_ACKS=1\n")]);
    project.write("ackward.toml", "ignore = ['idempotence-silently-off']\n");
    project.run_line("check --client 3.9.1").assert_status(0);
    project.run_line("check --client 3.9.1 --require read-committed").assert_status(0);
    project.run_line(GATE).assert_status(1);
}

#[test]
fn a_comment_above_any_line_of_an_unread_client_covers_it() {
    let comment = "# ackward: ignore[requirement-not-proved] reviewed";
    let text = format!("env:\n  SHOP_KAFKA_ACKS: '1'\n  {comment}\n  SHOP_KAFKA_IDEMPOTENCE: 'false'\n");
    service(&[("values.yaml", &text)]).run_line(GATE).assert_status(0);
}

#[test]
fn evidence_is_told_from_text_that_only_resembles_it() {
    let java = |import: &str, body: &str| format!("import {import};\nclass B {{ {body} }}\n");
    let source = "src/main/java/B.java";
    for (path, text, status) in [
        (
            "a.tf",
            "setting {\n  name = \"SPRING_KAFKA_PRODUCER_ACKS\"\n  scope = \"app\"\n  value = \"1\"\n}\n"
                .into(),
            1,
        ),
        (
            "a.tf",
            "parameter {\n  name = \"/config/a/spring.kafka.producer.acks\"\n  value = \"1\"\n}\n".into(),
            1,
        ),
        (
            "b.nomad",
            "task {\nconfig { image = \"corp/tolls\" }\nenv {\n KAFKA_BOOTSTRAP_SERVERS = \"k:9092\"\n}}\n"
                .into(),
            1,
        ),
        (source, java("com.corp.kafka.*", "EventPublisher out;"), 1),
        (source, java("static com.corp.kafka.Producers.create", "void a() { create(); }"), 1),
        (source, java("com.corp.platform.KafkaClient", "KafkaClient out;"), 1),
        (source, java("com.corp.kafka.registry.Client", "Client schemas;"), 0),
        (source, java("software.amazon.awssdk.services.kafka.KafkaClient", "KafkaClient clusters;"), 0),
        ("big.launch", "(wait)\n".repeat(200_000) + "(SPRING_KAFKA_PRODUCER_ACKS 1)\n", 1),
        (source, java("org.apache.kafka.clients.admin.ConsumerGroupListing", "ConsumerGroupListing a;"), 0),
        (source, java("com.corp.kafka.avro.ConsumerAddress", "ConsumerAddress a;"), 0),
        ("alerts.yaml", "rules:\n- description: Kafka producers with acks=all will fail\n".into(), 0),
        ("board.json", "{\"tags\": [\"kafka\"], \"title\": \"Kafka latency (acks=all)\"}\n".into(), 0),
    ] {
        let project = spring_service("3.5.6", "spring.kafka.producer.acks=all\n", "");
        project.write(path, &text);
        let run = project.run_line("check --require idempotent,manual-commit");
        assert_eq!(run.status, status, "{text:.200}{}", run.out);
    }
}

#[test]
fn a_producer_does_not_account_for_an_address_beside_a_group_id() {
    let own = "kafka.bootstrap-servers=k:9092\n";
    for (group, rows) in [("", 0), ("kafka.group-id=mail\n", 1)] {
        let text = format!("spring.kafka.producer.acks=all\n{own}{group}");
        let project = Project::repository(&[
            ("application.yml", "server.port: 1\n"),
            ("mail.properties", &text),
            ("billing.yml", "spring.application.name: billing\n"),
        ]);
        assert_eq!(unread(&project).len(), rows, "{group}");
    }
}

#[test]
fn a_property_between_a_setting_and_its_variable_is_no_client() {
    let project = spring_service("3.5.6", "spring.kafka.producer.acks=${my.acks}\nmy.acks=${LEVEL}\n", "");
    project.write("ackward.toml", "[[service]]\nname = \"a\"\npaths = [\"**\"]\nenv = { LEVEL = \"all\" }\n");
    assert_eq!(unread(&project), Vec::<String>::new());
}

#[test]
fn a_json_report_in_the_repository_is_no_client() {
    for command in ["check", "guarantees", "effective", "upgrade --from 2.8.2", "simulate"] {
        let project = Project::repository(&[(
            "producer.properties",
            "bootstrap.servers=k:1\nacks=all\ntransactional.id=t\n",
        )]);
        project.run_line(&format!("{command} --format json -o out.json")).completed();
        assert_eq!(unread(&project), Vec::<String>::new(), "{command}");
    }
}

#[test]
fn a_setting_in_a_large_file_is_found_at_its_line() {
    let filler = "other: some words that are no setting at all\n".repeat(15_000);
    let project = service(&[("site.dat", &format!("{filler}producer:\n  acks: 1\n{filler}"))]);
    let run = project.run_line(GATE);
    assert!(run.status == 1 && run.out.starts_with("site.dat:15002:3"), "{}", run.out);
}

#[test]
fn a_prefixed_connector_class_needs_a_value_that_may_be_a_class() {
    for (value, expected) in
        [("button button-wide", 0), ("com.example.LedgerSink", 1), ("FileStreamSink", 1), ("${SINK}", 1)]
    {
        let text = format!("new_connector.class={value}\nnew_connector.caption=New\n");
        let project = service(&[("freight/src/main/resources/menu.properties", &text)]);
        assert_eq!(unread(&project).len(), expected, "{value}");
    }
}
