//! A finding is a warning only if something is lost, and stays one if code confirms it.

use ackward::rule::{Foreign, KeyOwner};

use crate::{generated::assert_generated, project::Project};

const CLIENT: &str = "client = '3.9.1'\n";
const CONSUMER: &str = "bootstrap.servers=k:9092\ngroup.id=g\n";
const FILE: &str = "app/src/main/resources/consumer.properties";

fn module(lines: &str, other: (&str, &str)) -> Project {
    Project::repository(&[
        ("ackward.toml", CLIENT),
        ("app/pom.xml", "<project/>"),
        (FILE, &format!("{CONSUMER}{lines}")),
        other,
    ])
}

/// Returns the severity of a rule's first finding, followed by `+fix` if it has a fix.
fn grade(project: &Project, path: &str, rule: &str) -> String {
    let report = project.json(path);
    let finding = report["findings"].as_array().unwrap().iter().find(|one| one["rule"] == rule);
    finding.map_or(String::new(), |one| {
        format!("{}{}", one["severity"].as_str().unwrap(), if one["fix"].is_null() { "" } else { "+fix" })
    })
}

fn consumer_code(input: &str, statement: &str) -> String {
    format!(
        "import java.util.Properties;\nimport org.apache.kafka.clients.consumer.*;\n\
         class Main {{ public static void main(String[] args) throws Exception {{\nProperties p = new Properties();\n\
         p.load({input});\n{statement}\nnew KafkaConsumer<>(p); }} }}"
    )
}

#[test]
fn code_that_only_writes_the_weak_default_confirms_the_warning() {
    let rule = "read-committed-with-auto-commit";
    for (statement, expected) in [
        (r#"p.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "true");"#, "warning"),
        (r#"p.put("enable.auto.commit", true);"#, "warning"),
        (r#"p.put("enable.auto.commit", "false");"#, "info"),
        (r#"p.put("enable.auto.commit", args[1]);"#, "info"),
        (r#"p.computeIfAbsent("enable.auto.commit", key -> "false");"#, "info"),
    ] {
        let code = consumer_code("new java.io.FileReader(args[0])", statement);
        let project = module("isolation.level=read_committed", ("app/src/main/java/Main.java", &code));
        assert_eq!(grade(&project, ".", rule), expected, "{statement}");
    }
}

#[test]
fn a_key_that_its_module_looks_up_is_neither_ignored_nor_renamed() {
    for (path, text, expected) in [
        ("app/beans.xml", r#"<entry key="max.poll.records" value="${max.poll.record}"/>"#, ""),
        ("app/run.sh", "start --batch ${max.poll.record:5}", ""),
        ("app/src/main/java/A.java", r#"int n = Settings.number("max.poll.record");"#, "info"),
        ("app/beans.xml", r#"<entry key="max.poll.record" value="${max.poll.record}"/>"#, "warning"),
        ("app/src/main/java/A.java", "p.getProperty(\n  \"max.poll.record\"\n);", ""),
        (
            "app/src/main/java/A.java",
            "out.put(\"max.poll.record\",\n  p\n  .get(\"max.poll.record\"));",
            "warning",
        ),
        ("app/beans.xml", "<entry key=\"max.poll.record\"\n  value=\"${max.poll.record}\"/>", "warning"),
        ("app/beans.xml", "<prop key=\"max.poll.record\">\n  ${max.poll.record}\n</prop>", "warning"),
        ("app/src/main/java/A.java", "p.put(\"max.poll.record\", 5);\nn = p.get(\"max.poll.record\");", ""),
        ("app/src/main/java/A.java", r#"final String BATCH = "max.poll.record";"#, "info"),
        ("app/src/main/java/A.java", r#"builder.property("max.poll.record", "5");"#, "warning+fix"),
        ("app/src/main/java/A.java", r#"name.equals("max.poll.record");"#, "warning+fix"),
        ("app/beans.xml", "<!-- ${max.poll.record} --> ${max.poll.records}", "warning+fix"),
        ("app/src/main/java/A.java", r#"map.put("max.poll.record", 5);"#, "warning+fix"),
        ("app/src/test/java/A.java", r#"map.get("max.poll.record");"#, "warning+fix"),
        ("app/README.md", "${max.poll.record}", "warning+fix"),
        ("other/beans.xml", "${max.poll.record}", "warning+fix"),
    ] {
        let project = module("max.poll.record=5", (path, text));
        for named in [".", FILE] {
            assert_eq!(grade(&project, named, "misspelt-key"), expected, "{path}: {text}");
        }
    }
}

#[test]
fn a_delivery_typo_stays_if_the_whole_file_reaches_the_client() {
    let code = consumer_code(
        r#"Main.class.getResourceAsStream("/consumer.properties")"#,
        r#"p.getProperty("enable.auto.comit");"#,
    );
    let project = module("enable.auto.comit=false", ("app/src/main/java/Main.java", &code));
    assert_eq!(grade(&project, ".", "misspelt-key"), "warning");
}

#[test]
fn a_login_from_a_jaas_file_or_kerberos_is_an_info() {
    let option = "KAFKA_OPTS: -Djava.security.auth.login.config=/etc/login.conf";
    let broker = "services:\n  kafka:\n    environment:\n      KAFKA_ADVERTISED_LISTENERS: A://k:9092\n";
    let plain = "sasl.mechanism=PLAIN";
    for (line, path, text, expected) in [
        (plain, "app/login.conf", "KafkaClient {\n a.LoginModule required;\n};", "info"),
        (plain, "other/login.conf", "KafkaClient {\n a.LoginModule required;\n};", "warning"),
        (plain, "app/src/main/java/KafkaClient.java", "class KafkaClient {}", "warning"),
        (plain, "app/compose.yaml", &format!("{broker}      {option}"), "warning"),
        (plain, "app/compose.yaml", &format!("{broker}  app:\n    environment:\n      {option}"), "info"),
        (
            plain,
            "app/compose.yaml",
            &format!("services:\n  z:\n    image: zookeeper\n    environment:\n      {option}"),
            "warning",
        ),
        (plain, "app/todo.json", r#"["'java.security.auth.login.config' is not set"]"#, "warning"),
        ("sasl.kerberos.service.name=kafka", "a.txt", "", "info"),
        ("sasl.kerberos.service.name=kafka\nsasl.mechanism=PLAIN", "a.txt", "", "warning"),
        ("", "a.txt", "", "warning"),
    ] {
        let project = module(&format!("security.protocol=SASL_SSL\n{line}"), (path, text));
        assert_eq!(grade(&project, FILE, "jaas-config-missing"), expected, "{line}, {path}: {text}");
    }
}

/// Read each name that this snapshot gains in its library's documentation. None may concern delivery or security.
#[test]
fn only_the_reviewed_leftovers_are_infos() {
    let project = Project::repository(&[("ackward.toml", CLIENT)]);
    let is_of_client = |one: &&Foreign| {
        matches!(one.whose, KeyOwner::Librdkafka | KeyOwner::OldConsumer | KeyOwner::OldProducer)
    };
    for Foreign { name, meant, .. } in Foreign::all().iter().filter(is_of_client) {
        let text = format!(
            "key.serializer=org.apache.kafka.common.serialization.StringSerializer\nmax.poll.records=5\n{name}=1\n"
        );
        project.write(&format!("{name}.properties"), &text);
        if let Some(key) = meant {
            project.write(
                &format!("{name} beside {}.properties", key.name()),
                format!("{text}{}=2\n", key.name()),
            );
        }
    }
    let report = project.json("--role producer --select old-client-name,librdkafka-name");
    let infos = report["findings"].as_array().unwrap().iter().filter(|one| one["severity"] == "info");
    let names: String = infos.map(|one| one["path"].as_str().unwrap().replace(".properties", "\n")).collect();
    assert_generated("tests/integration/snapshots/harmless-leftovers.txt", &names);
}

#[test]
fn correct_files_get_no_warning_and_no_further_client() {
    for (name, text, clients) in [
        ("server.properties", "broker.id=3\nlisteners=PLAINTEXT://:9092\nlog.dir=/data\n", 0),
        (
            "app.properties",
            "kafka.producer.bootstrap.servers=k:9092\nkafka.producer.acks=all\nsolr.enableAutoCommit=true\n",
            1,
        ),
        // An unknown prefix may still be Kafka's, so it is listed as not checked.
        (
            "app.properties",
            "kafka.producer.bootstrap.servers=k:9092\nkafka.producer.acks=all\norders.enableAutoCommit=true\n",
            2,
        ),
        (
            "settings.tpl",
            "kafka:\n  consumer:\n    bootstrap.servers: \"k:9092\"\n    group.id: \"g\"\n    key.deserializer: \"a.B\"\n",
            1,
        ),
    ] {
        let project = Project::repository(&[("ackward.toml", CLIENT), (name, text)]);
        project.run(&[]).assert_status(0);
        assert_eq!(project.json("guarantees")["clients"].as_array().unwrap().len(), clients, "{name}");
    }
}

#[test]
fn a_container_runs_with_each_profile_that_maven_may_choose() {
    for (acks, status) in [("all", 0), ("1", 1)] {
        let project = Project::repository(&[
            ("ackward.toml", CLIENT),
            ("pom.xml", "<project/>"),
            (
                "src/main/resources/application.properties",
                "spring.profiles.active=@stage@\nspring.kafka.producer.retries=9",
            ),
            ("src/main/resources/application-prod.properties", &format!("spring.kafka.producer.acks={acks}")),
            (
                "compose.yaml",
                "services:\n  app:\n    build: .\n    environment:\n      SPRING_KAFKA_BOOTSTRAP_SERVERS: k:9092\n",
            ),
        ]);
        project.run_line("compose.yaml --require idempotent").assert_status(status);
    }
}

#[test]
fn a_comment_in_a_library_creates_no_listener() {
    let build = "plugins { id 'org.springframework.boot' version '3.4.4' }\n\
                 dependencies { implementation project(':lib'); implementation 'org.springframework.kafka:spring-kafka' }";
    let has_consumer = |library_class: &str| {
        let project = Project::repository(&[
            ("settings.gradle", "include 'app', 'lib'"),
            ("lib/build.gradle", ""),
            ("app/build.gradle", build),
            ("lib/src/main/java/a/Topics.java", &format!("package a;\n{library_class}")),
            (
                "app/src/main/java/a/App.java",
                "package a;\nimport org.springframework.boot.autoconfigure.*;\n@SpringBootApplication class App {}",
            ),
            ("app/src/main/resources/application.properties", "spring.application.name=app"),
        ]);
        let report = project.json("guarantees");
        report["clients"].as_array().unwrap().iter().any(|row| row["role"] == "consumer")
    };
    assert!(has_consumer(r#"class Topics { @KafkaListener(topics = "t") void read(String value) {} }"#));
    assert!(!has_consumer("/** For a {@code @KafkaListener}. */\nclass Topics {}"));
}

#[test]
fn a_registry_that_is_missing_only_without_a_profile_is_an_info() {
    let base = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.consumer.group-id=g\n\
                spring.kafka.consumer.value-deserializer=io.confluent.kafka.serializers.KafkaAvroDeserializer\n";
    let url = "spring.kafka.properties.schema.registry.url=https://schemas.test\n";
    let port = "server.port=8081\n";
    for (profiles, expected) in [
        ([("dev", url), ("prod", url)], "info"),
        ([("dev", url), ("prod", port)], "warning"),
        ([("dev", port), ("prod", url)], "warning"),
        ([("dev", url), ("qa", url)], "warning"),
    ] {
        let project = crate::guarantees::spring_service("3.5.6", base, "");
        for (name, line) in profiles {
            project.write(&format!("src/main/resources/application-{name}.properties"), line);
        }

        for path in [".", "src/main/resources/application.properties"] {
            assert_eq!(grade(&project, path, "serializer-setting-missing"), expected, "{profiles:?} {path}");
        }
    }
}

#[test]
fn an_ignored_line_that_asks_for_the_default_is_an_info() {
    let streams = "bootstrap.servers=k:9092\napplication.id=a\n";
    let spring = "spring.kafka.consumer.group-id=g\nspring.kafka.consumer.";

    for (settings, name, start, line, status) in [
        (CLIENT, "consumer", CONSUMER, "max.poll.record=500", 0),
        (CLIENT, "consumer", CONSUMER, "max.poll.record=50", 1),
        (CLIENT, "consumer", CONSUMER, "max.poll.record=500\nmax.poll.records=50", 1),
        (CLIENT, "consumer", CONSUMER, "enable.auto.comit=true", 1),
        ("", "consumer", CONSUMER, "max.poll.record=500", 1),
        ("", "consumer", CONSUMER, "fetch.max.waits.ms=500", 0),
        (CLIENT, "streams", streams, "max.poll.record=1000", 0),
        (CLIENT, "streams", streams, "max.poll.record=500", 1),
        (CLIENT, "streams", streams, "num.stream.thread=1", 0),
        (CLIENT, "streams", streams, "num.stream.thread=2", 1),
        (CLIENT, "streams", streams, "num.stream.thread=1\nnum.stream.threads=2", 1),
        (CLIENT, "application", spring, "session.timeout.ms=45000", 0),
        (CLIENT, "application", spring, "session.timeout.ms=30000", 1),
        (CLIENT, "application", spring, "session.timeout.ms=${SESSION:45000}", 1),
    ] {
        let file = format!("{name}.properties");
        let project = Project::with(&[("ackward.toml", settings), (&file, &format!("{start}{line}\n"))]);
        let run = project.run_line("check --format concise");
        assert_eq!(run.status, status, "{settings} {line}: {}", run.out);
    }
}

#[test]
fn a_long_key_with_a_wrong_last_word_is_a_typo() {
    for (name, expected) in [
        ("max.in.flights.requests.per.session", "warning+fix"),
        ("sasl.login.callback.handler.options", ""),
        ("socket.connection.setup.timeout.max.seconds", ""),
    ] {
        let text = format!("bootstrap.servers=k:9092\nenable.idempotence=false\n{name}=1\n");
        let project = Project::repository(&[("ackward.toml", CLIENT), ("producer.properties", &text)]);
        assert_eq!(grade(&project, ".", "misspelt-key"), expected, "{name}");
    }
}
