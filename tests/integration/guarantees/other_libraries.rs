//! A required value is advised only to a client whose library takes it.

use crate::project::Project;

const LIBRDKAFKA_KEYS: &str = include_str!("../../../src/kafka/family/librdkafka.tsv");
const JAVA_PRODUCER: (&str, &str) =
    ("java/producer.properties", "bootstrap.servers=k:9092\nbuffer.memory=33554432\n");
const JAVA_CONSUMER: (&str, &str) =
    ("java/consumer.properties", "bootstrap.servers=k:9092\ngroup.id=g\nmax.poll.records=500\n");
const NATIVE_PRODUCER: (&str, &str) =
    ("native/rdkafka-producer.properties", "bootstrap.servers=k:9092\nqueue.buffering.max.kbytes=9000\n");
const NATIVE_CONSUMER: (&str, &str) = (
    "native/rdkafka-consumer.properties",
    "bootstrap.servers=k:9092\ngroup.id=g\nqueued.min.messages=9000\n",
);
const STICKY_CLASS: &str = "org.apache.kafka.clients.consumer.CooperativeStickyAssignor";

fn requiring(key: &str, value: &str, files: &[(&str, &str)]) -> Project {
    let project = Project::repository(files);
    let policy =
        format!("client = '3.9.1,librdkafka-2.15.1'\n[[require]]\nsettings = {{ '{key}' = '{value}' }}\n");
    project.write("ackward.toml", policy);
    project
}

/// Returns the helps of the findings about the requirement.
fn helps(project: &Project) -> Vec<String> {
    let report = project.json("check --select requirement-not-met,requirement-not-proved");
    let findings =
        report["findings"].as_array().unwrap().iter().filter(|finding| finding["path"] != "ackward.toml");
    findings.map(|finding| finding["help"].as_str().unwrap().into()).collect()
}

#[test]
fn librdkafkas_partitioner_concerns_only_its_producers() {
    assert_eq!(
        helps(&requiring(
            "partitioner",
            "murmur2_random",
            &[JAVA_PRODUCER, NATIVE_PRODUCER, NATIVE_CONSUMER]
        )),
        ["set partitioner=murmur2_random"]
    );
}

#[test]
fn a_comment_still_names_the_partitioner_by_either_key() {
    for demand in ["partitioner", "partitioner.class"] {
        let (name, settings) = NATIVE_PRODUCER;
        let excused = format!("# ackward: ignore-file[requirement-not-met:{demand}] no keys\n{settings}");

        requiring("partitioner", "murmur2_random", &[(name, &excused)]).run_line("check").assert_status(0);
    }
}

#[test]
fn a_value_is_advised_only_to_the_library_that_takes_it() {
    for (key, value, taker, other) in [
        ("partitioner.class", "com.shop.ByRegion", JAVA_PRODUCER, NATIVE_PRODUCER),
        ("partitioner.class", "murmur2_random", NATIVE_PRODUCER, JAVA_PRODUCER),
        ("partition.assignment.strategy", STICKY_CLASS, JAVA_CONSUMER, NATIVE_CONSUMER),
        ("partition.assignment.strategy", "cooperative-sticky", NATIVE_CONSUMER, JAVA_CONSUMER),
        ("topic.metadata.refresh.interval.ms", "0", NATIVE_PRODUCER, JAVA_PRODUCER),
        ("ssl.endpoint.identification.algorithm", "none", NATIVE_PRODUCER, JAVA_PRODUCER),
        ("ssl.cipher.suites", "ECDHE-RSA-AES256-GCM-SHA384", NATIVE_PRODUCER, JAVA_PRODUCER),
    ] {
        for (file, is_advised) in [(taker, true), (other, false)] {
            let helps = helps(&requiring(key, value, &[file]));
            assert_eq!(
                helps[0].contains(&format!("={value}")),
                is_advised,
                "{key} for {}: {helps:?}",
                file.0
            );
        }
    }
}

#[test]
fn a_value_that_would_stop_the_client_is_not_advised_for_an_unknown_one() {
    let (name, settings) = JAVA_CONSUMER;
    let settings = format!("{settings}auto.offset.reset=${{RESET}}\n");

    for (value, help) in
        [("earliest", "set auto.offset.reset=earliest"), ("smallest", "set auto.offset.reset explicitly")]
    {
        assert_eq!(helps(&requiring("auto.offset.reset", value, &[(name, &settings)])), [help]);
    }
}

/// Requires each value that librdkafka lists for a key, and compares the fixed Java client with the values that it accepts.
#[test]
fn no_listed_value_of_librdkafka_stops_a_fixed_java_client() {
    let rows = LIBRDKAFKA_KEYS.lines().map(|row| row.split('\t').collect::<Vec<_>>());
    let with_words =
        rows.filter(|row| row.last() == Some(&"newest") && row[3].contains(',') && row[0] != "debug");

    let project = Project::repository(&[]);
    let mut directories = Vec::new();
    for row in with_words {
        for value in row[3].split(',') {
            let directory = format!("{}-{}", directories.len(), row[0]);
            let policy =
                format!("client = '3.9.1'\n[[require]]\nsettings = {{ '{}' = '{value}' }}\n", row[0]);
            project.write(&format!("{directory}/ackward.toml"), policy);
            for (name, settings) in [JAVA_PRODUCER, JAVA_CONSUMER] {
                project.write(&format!("{directory}/{name}"), settings);
            }
            directories.push(directory);
        }
    }
    project.run_line("check --fix --unsafe-fixes").assert_status(1);
    assert!(directories.len() > 30, "{directories:?}");

    let report = project.json("check");
    for finding in report["findings"].as_array().unwrap() {
        // A SASL protocol is a value of both libraries, and needs a login in both.
        assert!(
            finding["outcome"] != "refuses-to-start" || finding["rule"] == "jaas-config-missing",
            "{finding}"
        );
    }
    // ackward cannot tell whether a class exists.
    for directory in directories {
        assert!(
            !project.read(&format!("{directory}/{}", JAVA_PRODUCER.0)).contains(".class="),
            "{directory}"
        );
    }
}
