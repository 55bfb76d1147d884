//! Tests settings under application-defined keys, and in the files of other modules and environments.

use crate::project::Project;

/// Returns each warning and error as `rule path`.
fn warnings_and_errors(project: &Project, arguments: &str) -> Vec<String> {
    let report = project.json(&format!("check --client 3.9.1 {arguments}"));
    let findings = report["findings"].as_array().unwrap().iter().filter(|found| found["severity"] != "info");
    findings.map(|found| format!("{} {}", found["rule"], found["path"]).replace('"', "")).collect()
}

#[test]
fn custom_producer_block_may_have_hyphens_and_placeholders() {
    for (name, text, is_reported) in [
        ("application.conf", "shop.kafka.producer { acks = 1, linger-ms = 5 }", true),
        ("application.conf", "shop.queue.producer { acks = 1, linger-ms = 5 }", false),
        ("application.yml", "shop.kafka.producer:\n  acks: 1\n  request-timeout-ms: 20s\n", true),
        (
            "application.yml",
            "shop.kafka.producer:\n  acks: ${ACKS:1}\n  linger.ms: 5\n  batch.size: 9\n",
            true,
        ),
        ("application.yml", "shop.kafka.producer:\n  acks: ${ACKS:ALL}\n", false),
        ("application.yml", "shop.kafka:\n  acks: 1\n  lingerMs: 5\n  groupId: a\n", true),
        ("application.yml", "shop.kafka:\n  acks: 1\n  lingerMs: 5\n  idempotence: false\n", false),
        ("application.yml", "shop.kafka:\n  retries: 0\n  lingerMs: 5\n", false),
        ("application.yml", "shop.kafka:\n  acks: 1\n  retries: 3\n  lingerMs: 5\n", true),
        (
            "application.yml",
            "shop.kafka:\n  retries: 0\n  idempotence: false\n  max.in.flight.requests.per.connection: 5\n",
            false,
        ),
        ("application.yml", "shop.kafka.producer:\n  retries: ${RETRIES:0}\n", false),
        ("application.properties", "shop.acks=1\nshop.kafka.producer.acks=${shop.acks}\n", true),
        ("application.properties", "shop.kafka.consumer.isolation-level=READ_COMMITTED\n", false),
    ] {
        let expected = Vec::from_iter(is_reported.then(|| format!("idempotence-silently-off {name}")));
        assert_eq!(warnings_and_errors(&Project::repository(&[(name, text)]), "."), expected, "{text}");
    }
}

#[test]
fn custom_block_has_no_warning_if_code_may_disable_idempotence() {
    let code = "import org.apache.kafka.clients.producer.KafkaProducer;\n\
        class A { void a(java.util.Map<String, Object> p) { p.put(\"enable.idempotence\", false); new KafkaProducer<>(p); } }";
    let project = Project::repository(&[
        ("src/main/resources/application.yml", "shop.kafka:\n  acks: 1\n  lingerMs: 5\n"),
        ("src/main/java/A.java", code),
    ]);
    assert_eq!(warnings_and_errors(&project, "."), [""; 0]);
}

#[test]
fn delivery_setting_without_a_client_is_listed_as_unchecked() {
    let text =
        "db:\n  isolation_level: read_committed\nkafka:\n  stacks: 2\n  writer:\n    requiredAcks: 1\n";
    let project = Project::repository(&[("config.yaml", text), ("tests/config.yaml", text)]);
    let report = project.json("check .");
    let gaps = report["not_checked"].as_array().into_iter().flatten();
    let listed: Vec<_> =
        gaps.map(|gap| format!("{} {}", gap["path"], gap["because"]).replace('"', "")).collect();
    assert_eq!(listed, ["config.yaml acks is set, but no client is known to receive it (line 6)"]);
}

#[test]
fn hocon_include_resolves_to_a_unique_file_in_another_module() {
    let (local, shared) = ("app/src/main/resources/app.conf", "libs/a/src/main/resources/shared.conf");
    let text = "out.kafka-clients { linger.ms = 5, acks = 1 }\ninclude \"shared.conf\"\n";
    let project = Project::repository(&[("build.sbt", ""), (local, text), (shared, "limit = 1")]);
    for path in [".", local, shared] {
        assert_eq!(
            warnings_and_errors(&project, path),
            [format!("idempotence-silently-off {local}")],
            "{path}"
        );
    }
    project.write(&shared.replace("/a/", "/b/"), "out.kafka-clients.acks = all");
    let finding = &project.run(&[local, "--format", "json"]).json()["findings"][0];
    assert_eq!([&finding["rule"], &finding["evidence"]], ["idempotence-silently-off", "inferred"]);
}

#[test]
fn a_dotnet_environment_file_overrides_the_base_file_key_by_key() {
    let (base, production) = ("appsettings.json", "appsettings.Production.json");
    let project = Project::repository(&[
        (base, r#"{"Kafka": {"BootstrapServers": "kafka:9092", "EnableIdempotence": true}}"#),
        (production, r#"{"kafka": {"Acks": "Leader"}}"#),
    ]);
    for path in [".", base, production] {
        assert_eq!(
            warnings_and_errors(&project, path),
            [format!("idempotence-without-acks-all {production}")],
            "{path}"
        );
    }
    project.write(production, r#"{"Kafka": {"Acks": "Leader", "enableIdempotence": false}}"#);
    assert_eq!(warnings_and_errors(&project, "."), [""; 0]);
}

#[test]
fn the_replicas_of_a_quarkus_application_need_their_own_transactional_ids() {
    let is_reported = |line: &str, id: &str| {
        let text = format!("{line}\nmp.messaging.outgoing.a.connector=smallrye-kafka\n{id}\n");
        let found = warnings_and_errors(&Project::repository(&[("application.properties", &text)]), ".");
        found.iter().any(|finding| finding.starts_with("transactional-id-shared"))
    };
    let id = "mp.messaging.outgoing.a.transactional.id=shop";
    assert!(is_reported("%prod.quarkus.kubernetes.replicas=3", id));
    assert!(!is_reported("quarkus.kubernetes.replicas=1", id));
    assert!(!is_reported("quarkus.kubernetes.replicas=3", &format!("{id}-${{HOSTNAME}}")));
    assert!(!is_reported("quarkus.kubernetes.replicas=3", &format!("%dev.{id}")));
}

/// Returns each client's name, followed by whether the guarantee `name` holds for it.
fn guarantee_by_client(project: &Project, name: &str) -> Vec<String> {
    let report = project.json("guarantees --client 3.9.1");
    let clients = report["clients"].as_array().unwrap().iter();
    let answers = clients.filter_map(|client| Some((&client["name"], client["guarantees"].get(name)?)));
    answers.map(|(client, holds)| format!("{client} {holds}").replace('"', "")).collect()
}

#[test]
fn a_camel_endpoint_can_override_its_component() {
    let route =
        |options: &str| format!("class R {{ void r() {{ from(\"direct:a\").to(\"kafka:t?{options}\"); }} }}");
    let project = Project::repository(&[
        ("src/main/resources/application.properties", "camel.component.kafka.request-required-acks=all\n"),
        ("src/main/java/R.java", &route("key=a")),
        ("routes.yaml", "- from:\n    uri: \"kafka:orders\"\n"),
    ]);
    assert_eq!(guarantee_by_client(&project, "acks-all"), ["null true"]);
    assert!(project.json("check")["not_checked"].to_string().contains("a Camel endpoint"));
    project.write("src/main/java/R.java", route("requestRequiredAcks=0"));
    assert_eq!(guarantee_by_client(&project, "acks-all"), ["null null"]);
}

#[test]
fn listener_annotation_overrides_apply_to_a_compose_service() {
    let listener = "import org.springframework.kafka.annotation.KafkaListener;\n\
        class L { @KafkaListener(topics = \"t\", properties = \"isolation.level=read_uncommitted\") void on(String m) {} }";
    let compose =
        "services:\n  shop:\n    build: shop\n    environment:\n      SPRING_KAFKA_CONSUMER_GROUP_ID: b\n";
    let project = Project::repository(&[
        ("compose.yaml", compose),
        ("shop/Dockerfile", "FROM eclipse-temurin:17\nCOPY target/a.jar a.jar\n"),
        ("shop/pom.xml", "<project/>"),
        (
            "shop/src/main/resources/application.properties",
            "spring.kafka.consumer.isolation-level=read_committed\n",
        ),
        ("shop/src/main/java/L.java", listener),
    ]);
    assert_eq!(guarantee_by_client(&project, "read-committed"), ["listener L.on false"]);
    assert_eq!(project.json("guarantees")["clients"][0]["environments"][1], "service shop");
}

#[test]
fn conf_resource_with_a_quoted_value_is_parsed_as_hocon() {
    let text = "bootstrap.servers = \"kafka:9092\"\nacks = 1\ncompression.type = lz4\n";
    let resource = "src/main/resources/kafka-producer.conf";
    let found = warnings_and_errors(&Project::repository(&[(resource, text)]), ".");
    assert_eq!(found, [format!("idempotence-silently-off {resource}")]);
    let found = warnings_and_errors(&Project::repository(&[("kafka-producer.conf", text)]), ".");
    assert!(found.contains(&"bootstrap-address-malformed kafka-producer.conf".to_owned()), "{found:?}");
}

#[test]
fn a_quarkus_channel_that_a_placeholder_can_enable_is_checked() {
    for (flag, is_checked) in [("false", false), ("${ORDERS_ENABLED:false}", true)] {
        let channel = "mp.messaging.outgoing.orders";
        let text =
            format!("{channel}.connector=smallrye-kafka\n{channel}.enabled={flag}\n{channel}.acks=7\n");
        let found = warnings_and_errors(&Project::repository(&[("application.properties", &text)]), ".");
        assert_eq!(
            found.contains(&"value-not-accepted application.properties".to_owned()),
            is_checked,
            "{found:?}"
        );
    }
}

#[test]
fn a_shared_spring_property_is_checked_for_the_role_that_reads_it() {
    for (local, shared, rule) in [
        ("consumer.group-id=orders", "acks=1", "idempotence-silently-off"),
        ("producer.acks=all", "enable.auto.commit=maybe", "value-not-a-boolean"),
    ] {
        let text = format!("spring.kafka.{local}\nspring.kafka.properties.{shared}\n");
        let found = warnings_and_errors(&Project::repository(&[("application.properties", &text)]), ".");
        assert_eq!(found, [format!("{rule} application.properties")], "{text}");
    }
}
