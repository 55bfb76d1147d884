//! A framework's keys and Kafka's own keys in one file do not hide each other.

use rayon::prelude::*;

use crate::{
    hook::CLIENT,
    poms::BOOT_POM,
    project::{Project, SERIALIZER, failing},
    sample::one_in,
};

const WEAK: &str = "bootstrap.servers=k:9092\nacks=1\n";
const WARNING: &str = "idempotence-silently-off producer.properties:2";

#[test]
fn a_frameworks_key_does_not_hide_the_bare_keys_and_is_not_called_ignored() {
    for line in [
        "spring.kafka.consumer.group-id=parcels",
        "spring.kafka.producer.acks=all",
        "spring.kafka.properties.bootstrap.servers=k:9092",
        "mp.messaging.outgoing.parcels.topic=parcels",
        "quarkus.kafka.health.enabled=true",
    ] {
        let project = Project::repository(&[CLIENT, ("producer.properties", &format!("{WEAK}{line}\n"))]);

        assert_eq!(failing(&project, "check"), [WARNING], "{line}");
        assert_eq!(failing(&project, "check producer.properties"), [WARNING], "{line}");
    }
}

#[test]
fn a_file_without_an_address_keeps_its_bare_keys_if_it_is_named_for_a_role() {
    for line in ["spring.kafka.consumer.group-id=parcels", "mp.messaging.outgoing.parcels.topic=parcels"] {
        let text = format!("linger.ms=5\nacks=1\n{line}\n");
        let project = Project::repository(&[CLIENT, ("producer.properties", &text)]);

        assert_eq!(failing(&project, "check"), [WARNING], "{line}");
    }
}

#[test]
fn the_bare_keys_do_not_hide_a_frameworks_weak_value() {
    let channel =
        "mp.messaging.outgoing.parcels.connector=smallrye-kafka\nmp.messaging.outgoing.parcels.acks=1";
    for lines in ["spring.kafka.producer.acks=1", channel] {
        let text = format!("bootstrap.servers=k:9092\nacks=all\n{lines}\n");
        let project = Project::repository(&[CLIENT, ("kafka.properties", &text)]);

        project
            .run_line("check --require acks-all --select requirement-not-met,requirement-not-proved")
            .assert_status(1);
    }
}

#[test]
fn bare_keys_that_only_fill_placeholders_are_no_client() {
    let text = "bootstrap.servers=k:9092\nacks=1\nspring.kafka.producer.properties.level=${acks}\n";
    let project = Project::repository(&[CLIENT, ("shared.properties", text)]);

    assert_eq!(failing(&project, "check"), [""; 0]);
}

#[test]
fn bare_keys_in_an_imported_file_fail_a_requirement_only_if_they_are_weak() {
    for (acks, status) in [("all", 0), ("1", 1)] {
        let imported = format!("bootstrap.servers=k:9092\nacks={acks}\nspring.kafka.producer.acks=all\n");
        let project = Project::repository(&[
            ("pom.xml", BOOT_POM),
            (
                "src/main/resources/application.properties",
                "spring.config.import=classpath:kafka.properties\n",
            ),
            ("src/main/resources/kafka.properties", &imported),
        ]);

        project.run_line("check --require acks-all").assert_status(status);
    }
}

#[test]
fn the_plain_client_of_an_imported_file_does_not_receive_the_frameworks_keys() {
    let file = "src/main/resources/kafka.properties";
    let project = Project::repository(&[
        ("pom.xml", BOOT_POM),
        ("src/main/resources/application.properties", "spring.config.import=classpath:kafka.properties\n"),
        (file, "bootstrap.servers=k:9092\nacks=all\nspring.kafka.producer.acks=all\n"),
    ]);

    assert_eq!(failing(&project, &format!("check --role producer {file}")), [""; 0]);
}

#[test]
fn an_unrelated_line_ends_no_warning_of_a_main_check_without_a_gap() {
    let mistakes = [
        ("3.9.1", "acks=1", "idempotence-silently-off"),
        ("3.0.0", "acks=all", "idempotence-default-not-applied"),
        ("3.9.1", "max.in.flight.requests.per.connection=10", "idempotence-silently-off-by-in-flight"),
        ("3.9.1", "group.id=dues\nisolation.level=read_committed", "read-committed-with-auto-commit"),
    ];
    let serializers = format!("kafka.key.serializer={SERIALIZER}\nkafka.value.serializer={SERIALIZER}");
    let unrelated = [
        "spring.kafka.consumer.group-id=parcels",
        "spring.cloud.stream.kafka.binder.brokers=k:9092",
        "spring.application.name=depot",
        "mp.messaging.outgoing.parcels.topic=parcels",
        "quarkus.kafka.health.enabled=true",
        "audit.kafka.bootstrap.servers=other:9092\naudit.kafka.group.id=audit",
        &serializers,
    ];
    let path = "conf/kafka.properties";
    let application = ("src/main/resources/application.properties", "spring.kafka.producer.acks=all\n");

    let cases = mistakes.iter().flat_map(|mistake| unrelated.iter().map(move |line| (mistake, line)));
    one_in(4, cases).collect::<Vec<_>>().into_par_iter().for_each(|((release, mistake, rule), line)| {
        for surroundings in [&[CLIENT][..], &[("pom.xml", BOOT_POM), application]] {
            let project = Project::repository(surroundings);
            let is_told = |lines: &str| {
                project.write(path, format!("bootstrap.servers=k:9092\n{mistake}\n{lines}\n"));
                let report = project.json(&format!("check --client {release}"));
                let all = |field: &str| report[field].as_array().cloned().unwrap_or_default().into_iter();
                all("findings")
                    .any(|one| one["path"] == path && one["rule"] == *rule && one["severity"] != "info")
                    || !lines.is_empty() && all("not_checked").any(|gap| gap["path"] == path)
            };

            assert!(is_told(""), "{mistake} has no warning");
            assert!(is_told(line), "{line} hides {mistake} beside {surroundings:?}");
        }
    });
}

#[test]
fn a_pasted_line_does_not_make_a_directory_a_config_repository() {
    let text = "bootstrap.servers=k:9092\nretries=0\nspring.kafka.producer.batch-size=100\n";
    let project = Project::repository(&[CLIENT, ("conf/mail-producer.properties", text)]);

    assert_eq!(
        failing(&project, "check"),
        ["idempotence-silently-off-by-retries mail-producer.properties:2"]
    );
}

#[test]
fn a_bare_weak_value_is_not_outvoted_by_a_line_of_spring() {
    let lone =
        Project::repository(&[CLIENT, ("client.properties", "acks=1\nspring.kafka.producer.acks=all\n")]);
    lone.run_line("--require idempotent").assert_status(1);

    let beside_served_file = Project::repository(&[
        CLIENT,
        ("config/application.yml", "spring.kafka.bootstrap-servers: k:9092\n"),
        ("config/producer.properties", "bootstrap.servers=k:9092\nretries=0\nspring.application.name=dues\n"),
    ]);
    beside_served_file.run_line("check").assert_status(1);
}

#[test]
fn a_bare_value_that_code_hands_to_a_producer_keeps_its_warning() {
    let code = "import org.springframework.context.annotation.PropertySource;\nimport org.apache.kafka.clients.producer.*;\n\
                @PropertySource(\"classpath:producer.properties\") @org.springframework.boot.autoconfigure.SpringBootApplication\n\
                class App { @Value(\"${acks}\") String level; Object open() { var all = new java.util.Properties();\n\
                all.put(ProducerConfig.ACKS_CONFIG, level); return new KafkaProducer<>(all, keys, values); } }\n";
    let project = Project::repository(&[
        ("pom.xml", BOOT_POM),
        ("src/main/java/App.java", code),
        (
            "src/main/resources/producer.properties",
            "spring.kafka.producer.acks=all\nbootstrap.servers=k:9092\nacks=1\n",
        ),
    ]);

    project.run_line("--select idempotence-silently-off").assert_status(1);
}

#[test]
fn a_stated_client_outranks_a_guessed_config_server() {
    let text = "bootstrap.servers=k:9092\nretries=0\nspring.kafka.bootstrap-servers=k:9092\n";
    for (config, flags) in [
        ("", "dues.properties --role producer"),
        ("[[override]]\npaths = ['dues.properties']\nrole = 'producer'\n", ""),
        ("[[properties]]\nfiles = ['dues.properties']\n", ""),
    ] {
        let config = format!("{}{config}", CLIENT.1);
        let project = Project::repository(&[(CLIENT.0, &config), ("dues.properties", text)]);

        assert_eq!(
            failing(&project, &format!("check {flags}")),
            ["idempotence-silently-off-by-retries dues.properties:2"],
            "{config}{flags}"
        );
    }
}

#[test]
fn a_key_for_a_deserializer_is_no_sign_of_spring() {
    for line in [
        "spring.json.trusted.packages=org.depot",
        "spring.deserializer.value.function=org.depot.Fallback",
        "spring.message.value.parser=org.depot.Parcel.parse",
    ] {
        let project = Project::repository(&[
            CLIENT,
            ("conf/application.yml", "spring.kafka.bootstrap-servers: k:9092\n"),
            ("conf/consumer.properties", &format!("group.id=dues\nauto.offset.reset=first\n{line}\n")),
        ]);

        assert_eq!(failing(&project, "check"), ["value-not-accepted consumer.properties:2"], "{line}");
    }
}

#[test]
fn the_bare_keys_of_a_module_form_a_client_of_the_stated_role_only_with_a_delivery_setting() {
    let path = "src/main/resources/application.properties";
    let spring = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=all\n";

    for (bare, producers, status) in
        [("client.id=login\n", 1, 0), ("retries=0\ngroup.id=g\nauto.offset.reset=earliest\n", 2, 1)]
    {
        let project = Project::repository(&[
            ("pom.xml", &super::boot_module::pom("3.3.4", &[])),
            (path, &format!("{spring}{bare}")),
        ]);

        let flags = format!("--client 3.9.1 --role producer {path}");
        project.run_line(&format!("check {flags} --require idempotent")).assert_status(status);

        let report = project.json(&format!("guarantees {flags}"));
        let roles: Vec<_> = report["clients"].as_array().unwrap().iter().map(|row| &row["role"]).collect();
        assert_eq!(roles, vec!["producer"; producers], "{bare}");
    }
}
