//! Errors and warnings need evidence: a guessed release, a guessed role or a key that code may set is not enough.

use crate::project::Project;

const SERVERS: &str = "bootstrap.servers=kafka:9092\n";

/// Returns each finding as `severity rule`.
fn findings(project: &Project, args: &[&str]) -> Vec<String> {
    let report = project.run(&[args, &["--format", "json"]].concat()).json();
    let all = report["findings"].as_array().unwrap().iter();
    all.map(|finding| format!("{} {}", finding["severity"], finding["rule"]).replace('"', "")).collect()
}

#[track_caller]
fn assert_reports(project: &Project, args: &[&str], expected: &str) {
    let found = findings(project, args);
    assert!(found.iter().any(|finding| finding == expected), "{expected} is not in {found:?}");
}

fn project_with_settings(settings: &str) -> Project {
    Project::with(&[("a.properties", &format!("{SERVERS}{settings}"))])
}

#[test]
fn a_guessed_release_gives_a_warning_only_if_every_likely_release_has_a_problem() {
    for (settings, rule, guessed, known) in [
        ("key.converter=a.B\nplugin.path=", "framework-value-refused", "info", "error"),
        ("key.converter=a.B\nrest.host.name=a", "key-of-earlier-release", "info", "warning"),
        (
            "socket.connection.setup.timeout.ms=60000\nacks=all",
            "setup-timeout-above-maximum",
            "info",
            "warning",
        ),
        ("max.in.flight.requests.per.connection=6", "idempotence-above-five-in-flight", "warning", "error"),
        ("acks=1", "idempotence-silently-off", "warning", "warning"),
    ] {
        let project = project_with_settings(settings);
        assert_reports(&project, &[], &format!("{guessed} {rule}"));
        assert_reports(&project, &["--client", "4.4.0"], &format!("{known} {rule}"));
    }
}

#[test]
fn scala_client_config_fails_only_if_the_release_is_known() {
    let project =
        Project::with(&[("producer.properties", "metadata.broker.list=a:9092\nproducer.type=sync\n")]);
    project.run(&[]).assert_status(0);
    project.run(&["--client", "3.9.1"]).assert_status(1);
}

#[test]
fn removed_streams_keys_alone_do_not_imply_the_streams_role() {
    for (more, role) in [("", "consumer"), ("application.id=a", "streams")] {
        let project = project_with_settings(&format!("group.id=g\nkey.serde=a.B\nvalue.serde=a.B\n{more}"));
        assert_eq!(project.run(&["--format", "json"]).json()["files"][0]["role"], role);
    }
}

#[test]
fn old_framework_versions_resolve_to_old_kafka_releases() {
    let micronaut = "<project><parent><groupId>io.micronaut</groupId><artifactId>micronaut-parent</artifactId>\
                     <version>3.10.4</version></parent></project>";
    for (name, text, expected) in [
        ("pom.xml", micronaut, "2.8.2 (pom.xml:1"),
        (
            "build.gradle",
            "implementation('io.micronaut.kafka:micronaut-kafka')",
            "2.8.2 (gradle.properties:1",
        ),
        (
            "build.gradle",
            "dependencies { implementation platform('io.quarkus:quarkus-bom:1.9.0.Final') }",
            "2.5.0 (build.gradle:1",
        ),
        (
            "build.gradle",
            "dependencies { implementation platform('io.quarkus:quarkus-bom:0.15.0') }",
            "2.1.0, the newest release that",
        ),
    ] {
        let project = project_with_settings("acks=1");
        project.write("gradle.properties", b"micronautVersion=3.10.4");
        project.write(name, text.as_bytes());
        let run = project.run(&["-v"]);
        assert!(run.status == 0 && run.err.contains(expected), "{}", run.err);
    }
}

#[test]
fn a_missing_key_is_an_info_if_code_may_supply_it() {
    let put = "p.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, name);";
    for (directory, statements, severity) in [
        ("main", format!("{put} new KafkaProducer<>(p);"), "info"),
        ("main", "new KafkaProducer<>(p, keys, values);".into(), "info"),
        ("main", format!("p = Library.load(\"producer.properties\"); {put} Library.send(p);"), "info"),
        ("main", "new KafkaProducer<>(p);".into(), "warning"),
        ("main", format!("p = new Properties(); {put} new KafkaProducer<>(p);"), "warning"),
        ("test", format!("{put} new KafkaProducer<>(p);"), "warning"),
    ] {
        let code = format!(
            "import org.apache.kafka.clients.producer.*;\nclass A {{ void run(Properties p) {{ {statements} }} }}"
        );
        for file in ["src/main/resources/producer.properties", "config/producer.properties"] {
            let project = Project::with(&[
                (file, &format!("{SERVERS}key.serializer=a.B")),
                (&format!("src/{directory}/java/A.java"), &code),
            ]);
            for path in [".", file] {
                assert_reports(&project, &[path], &format!("{severity} serializer-of-pair-missing"));
            }
        }
    }
}

#[test]
fn a_password_placeholder_is_not_a_jaas_syntax_error() {
    for (password, is_error) in
        [("<>;", false), ("<...>;", false), ("****;", false), ("\"a<>b\"", true), ("\"****\"", true)]
    {
        let project = project_with_settings(&format!(
            "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config=a.B required password={password}"
        ));
        let found = findings(&project, &[]);
        assert_eq!(found.contains(&"error jaas-config-malformed".into()), is_error, "{password}: {found:?}");
    }
}

#[test]
fn spring_environment_lookups_resolve_application_properties() {
    for (call, is_known) in [
        (r#"getProperty("app.acks")"#, true),
        (r#"getRequiredProperty("app.acks")"#, true),
        (r#"getProperty("app.acks", "all")"#, true),
        (r#"getProperty("app.other", "1")"#, false),
    ] {
        let code = format!(
            r#"import org.springframework.core.env.Environment;
            import org.springframework.kafka.core.*;
            class A {{
                @Autowired Environment env;
                @Bean Object factory() {{
                    return new DefaultKafkaProducerFactory<>(Map.of("enable.idempotence", true, "acks", env.{call}));
                }}
            }}"#
        );
        let project = Project::with(&[
            ("src/main/resources/application.properties", "spring.application.name=a\napp.acks=1"),
            ("src/main/java/A.java", &code),
        ]);
        let found = findings(&project, &["--client", "3.9.1"]);
        assert_eq!(
            found.contains(&"error idempotence-without-acks-all".into()),
            is_known,
            "{call}: {found:?}"
        );
    }
}

#[test]
fn spring_property_references_are_not_counted_as_unchecked() {
    for (name, text, unchecked) in [
        ("pom.xml", "<project><spring.kafka.version>3.2.4</spring.kafka.version></project>", 0),
        ("A.java", r#"@KafkaListener(groupId = "${spring.kafka.consumer.group-id}") class A {}"#, 0),
        ("A.java", r#"@SpringBootTest(properties = "spring.kafka.producer.acks=1") class A {}"#, 1),
    ] {
        let project = project_with_settings("");
        project.write(name, text.as_bytes());
        assert_eq!(project.run(&["--format", "json"]).json()["summary"]["not_checked"], unchecked, "{text}");
    }
}
