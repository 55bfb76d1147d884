//! Clients of wrapper libraries are listed as unread, and meet no requirement.

use crate::project::Project;

const CLIENTS: [(&str, &str); 9] = [
    ("app.py", "from swh.journal.writer import get_journal_writer\nw = get_journal_writer(cls='kafka')\n"),
    (
        "A.java",
        "import org.apache.storm.kafka.bolt.KafkaBolt;\nclass A { Object b = new KafkaBolt<K, V>(); }\n",
    ),
    ("Setup.cs", "using KafkaFlow;\nclass A { void F() => c.AddProducer<Orders>(p => p); }\n"),
    ("send.py", "from arroyo.backends.kafka import KafkaProducer\np = KafkaProducer(load())\n"),
    ("app.py", "from faststream.kafka import KafkaBroker\nb = KafkaBroker('k:1')\n"),
    ("app.py", "import faust\napp = faust.App('shop')\n"),
    (
        "a.go",
        "package a\nimport \"github.com/cloudevents/sdk-go/protocol/kafka_sarama/v2\"\nvar s = kafka_sarama.NewSender(b, c, t)\n",
    ),
    ("A.scala", "import zio.kafka.producer._\nobject A { val p = Producer.make(ProducerSettings(b)) }\n"),
    (
        "A.java",
        "import org.apache.beam.sdk.io.kafka.KafkaIO;\nclass A { Object w = KafkaIO\n.<Void, List<T>>write(); }\n",
    ),
];

fn unread_count(project: &Project) -> usize {
    project.json("check")["not_checked"].as_array().map_or(0, Vec::len)
}

#[test]
fn wrapped_producers_are_unread() {
    for file in CLIENTS {
        let project = Project::with(&[file]);
        assert_eq!(unread_count(&project), 1, "{file:?}");
        assert_eq!(
            super::findings(&project, "--require acks-all", "requirement-not-proved").len(),
            1,
            "{file:?}"
        );
    }
}

#[test]
fn a_topology_that_a_library_starts_is_unread() {
    let code = |import: &str, member: &str| {
        format!("import org.apache.kafka.streams.{import};\nclass Sorter extends Launcher {{ {member} }}\n")
    };
    let topology = code("StreamsBuilder", r#"void define(StreamsBuilder b) { b.stream("a").to("b"); }"#);
    let serdes = code("kstream.Consumed", "Object consumed() { return Consumed.with(a(), b()); }");
    let settings = "application.id=sorter\nbootstrap.servers=k:9092\n";

    for (code, file, expected) in [
        (&topology, "", 1),
        (&serdes, "", 0),
        (&topology, "sorter/src/main/resources/streams.properties", 0),
        (&topology, "config/streams.properties", 0),
        (&topology, "other/src/main/resources/streams.properties", 1),
    ] {
        let project = Project::repository(&[
            ("sorter/pom.xml", "<project/>"),
            ("sorter/src/main/java/Sorter.java", code),
            ("other/pom.xml", "<project/>"),
        ]);
        if !file.is_empty() {
            project.write(file, settings);
        }
        assert_eq!(unread_count(&project), expected, "{code}{file}");
    }
}

#[test]
fn imports_comments_other_names_and_tests_are_not_clients() {
    let code = "from faststream.kafka import KafkaBroker\n# KafkaBroker()\nb = TestKafkaBroker(a)\n";
    assert_eq!(unread_count(&Project::with(&[("a.py", code), ("test_a.py", CLIENTS[2].1)])), 0);
}

#[test]
fn renamed_classes_and_unknown_properties_meet_no_requirement() {
    let compose =
        "services:\n  a:\n    image: x/a\n    environment: [KAFKA_HOST=k, 'SPRING_APPLICATION_JSON=${J}']\n";
    for (file, status) in [
        (("compose.yaml", compose), 1),
        (("bus.py", "from kafka import KafkaProducer as Sender\n__all__ = ['Sender']\n"), 1),
        (("bus.py", "from kafka import KafkaProducer as Sender\ndef close(p: Sender): p.close()\n"), 0),
    ] {
        let project = Project::with(&[file, ("producer.properties", "bootstrap.servers=k:1\nacks=all\n")]);
        assert_eq!(project.run_line("check --require acks-all --client 3.9.1").status, status, "{file:?}");
    }
}

#[test]
fn a_storm_spout_is_one_unread_consumer() {
    let code = "import org.apache.storm.kafka.spout.*;\nclass A { Object s = new KafkaSpout<>(getKafkaSpoutConfig()); }\n";
    let project = Project::with(&[("A.java", code)]);
    assert_eq!(super::findings(&project, "--require read-committed", "requirement-not-proved").len(), 1);
}

#[test]
fn an_unread_library_may_replace_the_factory_of_spring_boot() {
    let sender = "package shop;\nimport com.acme.kafka.EventWriter;\nimport org.springframework.kafka.core.KafkaTemplate;\n\
                  class Sender { EventWriter writer; KafkaTemplate<String, String> template; }\n";
    let project = super::spring_service("3.5.6", "spring.kafka.producer.acks=all\n", "");
    project.write("src/main/java/shop/Sender.java", sender);
    let answers = || {
        let report = project.json("guarantees");
        let rows = report["clients"].as_array().unwrap().iter().filter(|row| row["not_read"].is_null());
        rows.filter_map(|row| Some(row["as_written"].get("acks-all")?.as_bool())).collect::<Vec<_>>()
    };
    assert_eq!(answers(), [None]);
    project.write(
        "src/main/java/com/acme/kafka/EventWriter.java",
        "package com.acme.kafka;\npublic class EventWriter {}\n",
    );
    assert_eq!(answers(), [Some(true)]);
}

#[test]
fn a_weak_value_that_leads_to_no_known_client_meets_no_requirement() {
    for (acks, guarantee, expected) in
        [("1", "idempotent", 1), ("1", "read-committed", 0), ("all", "idempotent", 0)]
    {
        let code = format!(
            "import com.example.Journal\nimport org.apache.kafka.clients.producer.ProducerConfig\n\
             class Setup(val journal: Journal = Journal(mapOf(ProducerConfig.ACKS_CONFIG to \"{acks}\")))\n"
        );
        let project = Project::with(&[
            ("ackward.toml", "client = '3.9.1'\n"),
            ("producer.properties", "bootstrap.servers=k:1\nacks=all\nenable.idempotence=true\n"),
            ("consumer.properties", "bootstrap.servers=k:1\ngroup.id=g\nisolation.level=read_committed\n"),
            ("Setup.kt", &code),
        ]);

        let found = super::findings(&project, &format!("--require {guarantee}"), "requirement-not-proved");
        assert_eq!(found.len(), expected, "{acks} {guarantee}: {found:?}");
    }
}

#[test]
fn a_counter_that_is_named_like_a_key_fails_no_requirement() {
    let project = Project::with(&[
        ("producer.properties", "bootstrap.servers=k:1\nacks=all\nenable.idempotence=true\n"),
        ("tally.py", "from confluent_kafka import Producer\ntally = {'acks': 0, 'errors': 0}\n"),
    ]);

    project.run_line("check --client 3.9.1 --require idempotent").assert_status(0);
}

#[test]
fn the_options_of_an_sql_table_are_no_mention_of_another_client() {
    let source = r#"import org.apache.flink.connector.kafka.source.KafkaSource;
class Orders { Object source = KafkaSource.builder().setBootstrapServers("k:9092").setGroupId("g").build(); }"#;

    let table = r#"return " WITH ('connector' = 'kafka', 'topic' = '" + topic + "',"
        + " 'properties.bootstrap.servers' = 'k:9092')";"#;

    for (statement, status) in [(table, 1), (r#"return other.set("bootstrap.servers", topic);"#, 0)] {
        let project = Project::repository(&[
            ("ackward.toml", "client = '3.9.1'\n"),
            ("pom.xml", "<project/>"),
            ("src/main/java/Orders.java", source),
            (
                "src/main/java/Clauses.java",
                &format!("class Clauses {{ String sink(String topic) {{\n{statement} }} }}"),
            ),
        ]);
        project.run_line("check --require idempotent").assert_status(status);
    }
}

#[test]
fn a_rotated_log_and_zookeeper_take_no_guarantee_away() {
    for (name, line, status) in [
        ("kafka/server.log.2024-03-01-10", "max.in.flight.requests.per.connection = 10", 0),
        ("kafka/server.2024-03-01-10", "max.in.flight.requests.per.connection = 10", 1),
        ("kafka/server.2024-03-01-10", "zookeeper.max.in.flight.requests = 10", 0),
    ] {
        let project = Project::repository(&[
            ("producer.properties", "bootstrap.servers=k:1\nacks=all\n"),
            (name, &format!("KafkaConfig values:\n\t{line}\n")),
        ]);

        project.run_line("check --client 3.9.1 --require idempotent").assert_status(status);
    }
}
