//! With files, `explain` answers for the clients that are there.

use crate::project::{Project, unwrapped};

const CONSUMER: &str = "bootstrap.servers=k:9092\ngroup.id=g\nisolation.level=read_committed\n";

#[test]
fn the_question_about_exactly_once_starts_with_the_three_settings() {
    let project =
        Project::with(&[("consumer.properties", CONSUMER), ("producer.properties", "transactional.id=t\n")]);
    let out = unwrapped(&project.run(&["explain", "Do I have exactly-once?", ".", "--client", "3.9.1"]).out);
    let parts = [
        "producer.properties:1: transactional.id",
        "consumer.properties:3: isolation.level",
        "missing: consumer.properties",
        "sendOffsetsToTransaction",
    ];
    assert!(parts.iter().try_fold(&*out, |rest, part| Some(rest.split_once(part)?.1)).is_some(), "{out}");
    assert!(!out.contains("Streams") && !out.contains("Connect"), "{out}");
    assert!(project.run(&["explain", "what should I monitor?"]).out.starts_with("metrics:"));
}

#[test]
fn explain_speaks_only_of_the_clients_in_the_files() {
    let project = Project::with(&[
        (
            "streams/streams.properties",
            "application.id=a\nbootstrap.servers=k:9092\nprocessing.guarantee=exactly_once_v2\n",
        ),
        ("plain/producer.properties", "transactional.id=t\n"),
        ("spring/application.properties", "spring.kafka.producer.transaction-id-prefix=t-\n"),
    ]);
    let explain = |args: &[&str]| unwrapped(&project.run(&[&["explain"], args].concat()).out);
    for (query, advice, wanted, unwanted) in [
        ("ProducerFencedException", "its own stable transactional.id", "plain", "streams"),
        ("No transaction is in process", "@Transactional", "spring", "plain"),
    ] {
        assert!(explain(&[query]).contains(advice) && explain(&[query, wanted]).contains(advice), "{query}");
        assert!(!explain(&[query, unwanted]).contains(advice), "{query}");
        assert!(!explain(&[query, wanted]).contains("rules that find a cause"), "{query}");
    }
}

#[test]
fn every_part_of_an_answer_sees_standard_input() {
    let producer = b"bootstrap.servers=k:9092\nacks=1\ntransactional.id=a\n";
    let run = Project::new().pipe(producer, &["explain", "do I have exactly-once?", "-"]);
    assert!(run.out.contains("transactional-without-idempotence"), "{}{}", run.out, run.err);
}

#[test]
fn a_client_that_is_named_like_its_role_is_named_once() {
    let project = crate::project::Project::repository(&[
        ("pom.xml", "<project><artifactId>berths</artifactId></project>"),
        ("src/main/resources/producer.properties", "bootstrap.servers=k:9092\nacks=1\n"),
    ]);

    let output = project.run(&["explain", "duplicates", "."]).out;
    assert!(output.contains("berths: producer ("), "{output}");
}

#[test]
fn the_question_about_exactly_once_gives_each_consumer_its_own_way_to_commit() {
    let listener = "spring.kafka.consumer.group-id=g\nspring.kafka.listener.ack-mode=manual\n";
    for (file, release, step) in [
        (("consumer.properties", CONSUMER), "librdkafka-2.6.1", "commit its offsets: in the transaction"),
        (("application.properties", listener), "3.9.1", "every listener must acknowledge"),
    ] {
        let run =
            Project::with(&[file]).run(&["explain", "Do I have exactly-once?", ".", "--client", release]);

        let out = unwrapped(&run.out);
        let (_, duties) = out.split_once("what the code must still do").unwrap();
        assert!(duties.contains(step) && !duties.contains("with sendOffsetsToTransaction."), "{out}");
    }
}

#[test]
fn an_expired_transactional_id_gets_the_advice_of_its_framework() {
    let table = "CREATE TABLE t (a STRING) WITH ('connector' = 'kafka', 'topic' = 't', 'properties.bootstrap.servers' = 'k:9092',\n\
                 'sink.delivery-guarantee' = 'exactly-once', 'sink.transactional-id-prefix' = 't');\n";
    let spring = "spring.kafka.producer.transaction-id-prefix=t-\n";
    for (file, wanted, unwanted) in [
        (("job.sql", table), "For Flink", "maxAge"),
        (("application.properties", spring), "maxAge", "For Flink"),
    ] {
        let out =
            unwrapped(&Project::with(&[file]).run(&["explain", "InvalidPidMappingException", file.0]).out);
        assert!(out.contains(wanted) && !out.contains(unwanted), "{out}");
    }
}

#[test]
fn a_logged_retry_is_linked_to_missing_idempotence_but_not_as_its_cause() {
    let retry = "Got error produce response with correlation id 8 on topic-partition a-3, retrying (9 attempts left). Error:";

    for (error, settings, release, rule) in [
        ("NETWORK_EXCEPTION", "linger.ms=5", "3.0.0", Some("idempotence-default-not-applied")),
        ("NOT_LEADER_OR_FOLLOWER", "acks=1", "3.9.1", Some("idempotence-silently-off")),
        (
            "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
            "enable.idempotence=false",
            "3.9.1",
            Some("retries-without-idempotence"),
        ),
        ("NETWORK_EXCEPTION", "linger.ms=5", "3.9.1", None),
        ("TOPIC_AUTHORIZATION_FAILED", "linger.ms=5", "3.0.0", None),
    ] {
        let project = Project::with(&[
            ("producer.properties", &format!("bootstrap.servers=k:9092\n{settings}\n")),
            ("consumer.properties", CONSUMER),
        ]);
        let out = project.run(&["explain", &format!("{retry} {error}"), ".", "--client", release]).out;

        assert_eq!(out.contains("No finding is linked"), rule.is_none(), "{out}");
        assert!(rule.is_none_or(|rule| out.contains(&format!("[{rule}]"))), "{out}");
        assert!(!out.contains("possible causes in") && !out.contains("[read-committed"), "{out}");
    }
}
