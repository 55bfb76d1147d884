//! Kafka settings in places where Spring does not read them.

use crate::project::Project;

const FILE: &str = "app/src/main/resources/application.properties";

fn application(line: &str) -> Project {
    let base = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.consumer.max-poll-records=50\n";
    let line = line.replace('~', "cloud.stream.");
    Project::with(&[
        ("settings.gradle", "include 'app', 'lib'\n"),
        ("build.gradle", ""),
        (FILE, &format!("{base}spring.{line}\n")),
    ])
}

fn helps(project: &Project) -> Vec<String> {
    let report =
        project.json("check --client 3.9.1 --select key-unknown-to-spring,binding-setting-misplaced");
    report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .map(|finding| finding["help"].as_str().unwrap().into())
        .collect()
}

#[test]
fn a_stray_key_is_reported_once_with_a_place_that_works() {
    for (key, value, place) in [
        ("batch.enable-auto-commit", "true", "kafka.consumer.enable-auto-commit"),
        ("jpa.consumer.isolationLevel", "read_committed", "kafka.consumer.isolation-level"),
        ("application.kafka.producer.properties.linger.ms", "9", "kafka.producer.properties.linger.ms"),
        ("kafka.producer.auto-offset-reset", "earliest", "kafka.consumer.auto-offset-reset"),
        ("kafka.listener.auto-offset-reset", "earliest", "kafka.consumer.auto-offset-reset"),
        ("kafka.max-poll-records", "7", "kafka.consumer.max-poll-records"),
        ("kafka.consumer.ack-mode", "manual", "kafka.listener.ack-mode"),
        ("kafka.transaction-id-prefix", "tx-", "kafka.producer.transaction-id-prefix"),
        (
            "~kafka.bindings.binder.configuration.max.poll.records",
            "7",
            "~kafka.binder.consumer-properties.max.poll.records",
        ),
        ("~kafka.binder.acks", "all", "~kafka.binder.producer-properties.acks"),
        ("~kafka.binder.transaction-id-prefix", "tx-", "~kafka.binder.transaction.transaction-id-prefix"),
        ("~binder.configuration.security.protocol", "SSL", "~kafka.binder.configuration.security.protocol"),
        (
            "cloud.kafka.bindings.a-out-0.producer.configuration.acks",
            "0",
            "~kafka.bindings.a-out-0.producer.configuration.acks",
        ),
    ] {
        let project = application(&format!("{key}={value}"));
        let help = format!("move it to spring.{}, or remove it", place.replace('~', "cloud.stream."));
        let found = helps(&project);
        let without_steps: Vec<_> = found.iter().filter_map(|help| help.split("; ").next()).collect();
        assert_eq!(without_steps, [help], "{key}");
        assert!(helps(&application(&format!("{place}={value}"))).is_empty(), "{place}");
    }
}

#[test]
fn a_key_that_something_may_read_is_left_alone() {
    for line in [
        "~kafka.bindings.a-in-0.consumer.dlq-producer-properties.configuration.acks=all",
        "~kafka.bindings.a-out-0.producer.topic.properties.compression.type=lz4",
        "~kafka.bindings.a-in-0.consumer.ack-mode=manual",
        "~kafka.binder.required-acks=all",
        "~kafka.default.producer.configuration.acks=all",
        "~kafka.streams.binder.functions.f.configuration.producer.acks=all",
        "~binders.b.environment.spring.kafka.producer.acks=all",
        "~rabbit.bindings.a.consumer.batch-size=5",
        "kafka.template.transaction-id-prefix=tx-",
        "kafka.orders.consumer.enable-auto-commit=true",
        "kafka2.consumer.enable-auto-commit=true",
        "cloud.config.server.overrides.spring.kafka.producer.acks=all",
        "datasource.isolation-level=READ_COMMITTED",
        "security.oauth2.client-id=shop",
        "batch.max-poll-records=50",
        "batch.acks=0\nshop.level=${spring.batch.acks}",
    ] {
        assert_eq!(helps(&application(line)), [""; 0], "{line}");
    }
    for (annotation, expected) in [
        (r#"@Value("${spring.batch.enableAutoCommit}")"#, 0),
        (r#"@ConfigurationProperties("spring.batch")"#, 0),
        (r#"@Value("${spring.batch.enable}")"#, 1),
    ] {
        let project = application("batch.enable-auto-commit=true");
        project.write("app/src/main/java/App.java", "class App {}");
        project.write(
            "lib/src/main/java/Options.java",
            format!("class Options {{ {annotation} Object read() {{}} }}"),
        );
        assert_eq!(helps(&project).len(), expected, "{annotation}");
    }
}

#[test]
fn a_block_is_one_finding() {
    let text = "spring:\n  kafka:\n    bootstrap-servers: k:9092\n  jpa:\n    consumer:\n      max-poll-records: 9\n      auto-offset-reset: earliest\n";
    let run = Project::with(&[("application.yml", text)]).run_line("check --format json");
    assert_eq!(run.findings(), ["key-unknown-to-spring:6"]);
}

#[test]
fn a_key_that_xml_or_another_module_reads_is_not_reported() {
    for key in ["batch.max-poll-records", "kafka.consumer.session-timeout-ms"] {
        for path in ["app/src/main/resources/beans.xml", "lib/src/main/groovy/Reader.groovy"] {
            let project = application(&format!("{key}=30000"));
            project.write("app/src/main/java/App.java", "class App {}");
            assert_eq!(helps(&project).len(), 1);
            project.write(path, format!("value=\"${{spring.{key}}}\""));
            assert_eq!(helps(&project), [""; 0], "{key} {path}");
        }
    }
}

#[test]
fn the_only_address_is_left_to_code_that_is_not_in_the_project() {
    let deployed = "deploy/loans/loans-env.j2";
    let dotted = "server.port=8080\nspring.kafka.bootstrap.servers=k:9092\n";

    for (path, text, other, severity) in [
        (deployed, dotted, "notes.txt", "info"),
        (deployed, dotted, "loans/schema.sql", "info"),
        (deployed, dotted, "loans/Loans.java", "warning"),
        (deployed, dotted, "loans/Loans.groovy", "warning"),
        (deployed, dotted, "deploy/loans/build.gradle", "warning"),
        ("application.properties", dotted, "notes.txt", "warning"),
        (deployed, &dotted.replace("bootstrap.", "boostrap-"), "notes.txt", "warning"),
        (deployed, &dotted.replace("bootstrap.servers", "producer.linger.ms"), "notes.txt", "warning"),
    ] {
        let project = Project::repository(&[(path, text), (other, "")]);
        let report = project.json("check --client 3.9.1 --select key-unknown-to-spring");
        assert_eq!(report["findings"][0]["severity"], severity, "{path} and {other}: {text}");
    }
}

#[test]
fn a_served_address_is_left_to_the_code_only_if_there_is_no_other() {
    for (base, severity) in
        [("spring.kafka.bootstrap-servers=test:9092\n", "warning"), ("server.port=8080\n", "info")]
    {
        let project = Project::repository(&[
            ("loans.properties", "spring.kafka.consumer.group-id=loans\n"),
            ("application.properties", base),
            ("application-prod.properties", "spring.kafka.bootstrap.servers=live:9092\n"),
        ]);
        let report = project.json("check --client 3.9.1 --select key-unknown-to-spring");
        assert_eq!(report["findings"][0]["severity"], severity, "{base}");
    }
}
