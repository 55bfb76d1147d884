//! The answers that `explain` gives from the user's files.

use super::run_ackward;
use crate::project::unwrapped;

/// Returns the output of a successful `explain` on one line.
fn explain(args: &[&str], files: &[(&str, &str)]) -> String {
    let run = run_ackward(&[&["explain"], args].concat(), files);
    assert_eq!(run.status, 0, "{args:?}: {}", run.err);
    unwrapped(&run.out)
}

#[test]
fn each_client_gets_a_verdict_and_its_deciding_line_before_the_general_text() {
    const ROUND_ROBIN: &str = "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner";
    const NO: &str = "no";
    for (query, role, release, settings, verdict, line) in [
        ("duplicates", "producer", "3.9.1", "enable.idempotence=false", "yes", "2: enable.idempotence=false"),
        ("duplicates", "producer", "3.9.1", "acks=1", "yes", "2: acks=1"),
        ("duplicates", "producer", "2.8.2", "", "yes", "1: enable.idempotence defaults to false"),
        ("duplicates", "producer", "2.8.2,3.9.1", "", "yes", "1: enable.idempotence defaults to false"),
        ("duplicates", "producer", "3.9.1", "retries=0", NO, "2: retries=0"),
        ("duplicates", "producer", "3.9.1", "", NO, "enable.idempotence"),
        ("duplicates", "producer", "3.9.1", "enable.idempotence=${X}", "unknown", "2"),
        ("duplicates", "consumer", "3.9.1", "enable.auto.commit=false", "yes", "2"),
        ("duplicates", "streams", "3.9.1", "application.id=a", "yes", ""),
        ("lost", "producer", "3.9.1", "acks=0", "yes", "2: acks=0"),
        ("lost", "producer", "3.9.1", "retries=0", "unknown", "2: retries=0"),
        ("lost", "consumer", "3.9.1", "group.id=g", "yes", "2: enable.auto.commit defaults to true"),
        ("lost", "consumer", "3.9.1", "enable.auto.commit=false\nauto.offset.reset=latest", "yes", "3"),
        ("lost", "consumer", "3.9.1", "enable.auto.commit=false\nauto.offset.reset=earliest", NO, "2"),
        ("ordering", "producer", "3.9.1", "enable.idempotence=false", "yes", "2"),
        ("order", "producer", "3.9.1", "acks=1\nmax.in.flight.requests.per.connection=1", NO, "3"),
        ("order", "producer", "3.9.1", "acks=0", "unknown", "2: acks=0"),
        ("order", "producer", "2.8.2", "enable.idempotence=true", NO, "2"),
        ("order", "producer", "3.9.1", "partitioner.ignore.keys=true", "yes", "2"),
        ("order", "producer", "3.9.1", "partitioner.class=com.example.ByRegion", "unknown", "2"),
        ("order", "producer", "3.9.1", ROUND_ROBIN, "yes", "2"),
        ("lost", "producer", "3.9.1", "acks=all", NO, "2: acks=all"),
        ("lost", "streams", "3.9.1", "application.id=a\nreplication.factor=1", "unknown", "3"),
        ("acks-all", "producer", "3.9.1", "acks=1", "no", "2: acks=1"),
    ] {
        let file = format!("bootstrap.servers=b:9092\n{settings}\n");
        let out = explain(
            &[query, "c.properties", "--role", role, "--client", release],
            &[("c.properties", &file)],
        );
        let first = out.split(" - ").nth(1).unwrap();
        let start = if line.starts_with(char::is_alphabetic) { " (" } else { ". c.properties:" };
        assert!(first.contains(&format!(": {verdict}{start}{line}")), "{settings}: {out}");
    }
}

#[test]
fn unread_clients_are_unknown_and_defaults_of_a_guessed_release_are_marked() {
    let script =
        "import { Kafka } from 'kafkajs';\nconst p = new Kafka({ brokers: ['b:9092'] }).producer();\n";
    for file in [("send.ts", script), ("producer.properties", "bootstrap.servers=b:9092\nlinger.ms=5\n")] {
        let out = explain(&["."], &[file]);
        let is_unread = file.0 == "send.ts";
        let answer = if is_unread { "unknown" } else { "no*" };
        // A default has no line.
        assert_eq!(out.contains(&format!("{answer}. {}", file.0)), is_unread, "{out}");
        assert_eq!(out.contains("* depends on a default of the assumed release"), !is_unread, "{out}");
        for risk in ["lose", "duplicate", "reorder"] {
            assert!(
                out.contains(&format!("can {risk}: {answer}{}", if is_unread { ". " } else { " (" })),
                "{out}"
            );
        }
    }
}

#[test]
fn an_asynchronous_writer_can_lose_records() {
    for (value, expected) in
        [("true", "yes. a.go:6: Async=true"), ("false", "no. a.go:5"), ("fast", "unknown. a.go:6")]
    {
        let code = format!(
            "package a\nimport \"github.com/segmentio/kafka-go\"\nfunc New(fast bool) *kafka.Writer {{\n\
             return &kafka.Writer{{\nRequiredAcks: kafka.RequireAll,\nAsync: {value},\n}}\n}}\n"
        );
        let files =
            [("a.go", &*code), ("go.mod", "module a\nrequire github.com/segmentio/kafka-go v0.4.47\n")];
        let out = explain(&["lost messages", "."], &files);
        assert!(out.contains(&format!("can lose: {expected}")), "{out}");
        assert!(out.contains("can reorder: unknown"), "{out}");
    }
}

#[test]
fn a_sentence_shows_the_value_and_findings_of_its_setting() {
    let file = "spring.kafka.consumer.group-id=g\nspring.kafka.consumer.max.poll.records=20\n";
    for name in [
        "max.poll.records",
        "spring.kafka.consumer.max-poll-records",
        "MAX_POLL_RECORDS_CONFIG",
        "max poll records",
    ] {
        let out = explain(&[&format!("why is {name} ignored?"), "."], &[("application.properties", file)]);
        assert!(out.contains("[key-unknown-to-spring]") && out.contains("records defaults to 500"), "{out}");
    }
}

#[test]
fn without_a_finding_the_relevant_values_are_shown() {
    let files = [("producer.properties", "bootstrap.servers=b:9092\nlinger.ms=5\n")];
    let out = explain(&["ClusterAuthorizationException", ".", "--client", "3.0.1"], &files);
    assert!(out.contains("No finding is linked") && out.contains("idempotence defaults to true"), "{out}");
}

#[test]
fn a_file_of_errors_is_read_unless_its_name_is_known() {
    let trace = "ProducerFencedException: password=SECRET";
    let files = [("trace.txt", trace), ("duplicates", trace), ("acks", trace)];
    for (what, start) in [
        ("trace.txt", "producer-fenced"),
        ("./acks", "producer-fenced"),
        ("duplicates", "duplicates"),
        ("acks", "acks"),
    ] {
        let out = explain(&[what], &files);
        assert!(out.starts_with(start) && !out.contains("SECRET"), "{out}");
    }
    let run = run_ackward(&["explain", "token"], &[("token", "SECRET")]);
    assert!(run.status == 2 && !run.err.contains("SECRET"), "{}", run.err);
}

#[test]
fn values_do_not_reveal_secrets() {
    let file = "acks=1\nbootstrap.servers=ssl://me:SECRET1@b:9092\nssl.key.password=SECRET2\n";
    let out = explain(
        &["is ssl.key.password=SECRET3 or bootstrap.servers wrong?", "."],
        &[("producer.properties", file)],
    );
    assert!(out.contains("ssl.key.password=[hidden]") && !out.contains("SECRET"), "{out}");
}

#[test]
fn each_guarantee_is_defined_with_its_limits() {
    for name in ["acks-all", "idempotent", "ordered", "transactional", "read-committed", "manual-commit"] {
        let out = explain(&[name], &[]);
        assert!(
            out.starts_with(&format!("{name}: a guarantee")) && out.contains("It does not cover"),
            "{out}"
        );
    }
    assert_eq!(explain(&["exactly once"], &[]), explain(&["exactly-once"], &[]));
}

#[test]
fn ordinary_phrasings_get_the_right_symptom_or_none() {
    let rows = include_str!("phrasings.tsv").lines().map(|row| row.split_once('\t').unwrap());
    let wrong: Vec<_> = rows
        .filter_map(|(expected, question)| {
            let out = run_ackward(&["explain", question], &[]).out;
            let answer = out.split_once([':', ' ']).filter(|_| !out.starts_with("No exact match"));
            let found = answer.map_or("none", |(id, _)| id);
            (found != expected).then(|| format!("{question}: {found}"))
        })
        .collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_skipping_handler_rules_out_a_no_for_its_own_service() {
    let [skips, fails] = ["Continue", "Fail"].map(|action| {
        format!(
            "application.id={action}\nbootstrap.servers=b:9092\ndefault.deserialization.exception.handler=\
             org.apache.kafka.streams.errors.LogAnd{action}ExceptionHandler\n"
        )
    });
    let files = [("a/streams.properties", &*skips), ("b/streams.properties", &*fails)];
    let out = explain(&["lost", ".", "--client", "3.9.1"], &files);
    assert_eq!(out.matches("can lose: unknown").count(), 1, "{out}");
    assert!(out.contains("unknown. a/streams.properties:3") && out.contains("covers - can lose"), "{out}");
}

#[test]
fn a_relevant_finding_rules_out_a_no() {
    let files = [("producer.properties", "bootstrap.servers=b:9092\nacks=all\nbuffer.memory=1000\n")];
    let out = explain(&[".", "--client", "3.9.1"], &files);
    assert!(out.contains("can lose: unknown") && out.contains("has the finding"), "{out}");
}

#[test]
fn only_a_question_about_kafka_gets_unlinked_findings() {
    let files = [("producer.properties", "bootstrap.servers=b:9092\nacks=1\n")];
    let out = explain(&["the producer is odd on Mondays", "."], &files);
    assert!(out.contains("No rule links") && out.contains("[idempotence-silently-off]"), "{out}");
    for query in ["xyzzy plugh", "consumer-factory-ignord", "tls-handshake-faild"] {
        assert_eq!(run_ackward(&["explain", query, "."], &files).status, 2, "{query}");
    }
}

#[test]
fn an_answer_without_a_linked_finding_lists_the_others() {
    let files = [("producer.properties", "bootstrap.servers=b:9092\nacks=1\n")];
    for query in ["InvalidTxnTimeoutException", "is linger.ms too long?"] {
        let out = explain(&[query, "."], &files);
        assert!(out.contains("producer.properties:2: idempotence-silently-off"), "{out}");
    }
}

#[test]
fn a_property_of_spring_boot_is_also_found_under_a_binding() {
    let text = "spring.cloud.stream.kafka.binder.brokers=k:9092\nspring.cloud.stream.bindings.a-in-0.group=g\n\
                spring.cloud.stream.bindings.a-in-0.consumer.ackMode=MANUAL\n";
    let out =
        explain(&["ackMode MANUAL has no effect on my binding", "."], &[("application.properties", text)]);
    assert!(out.contains("[key-unknown-to-spring]") && !out.contains("No finding is linked"), "{out}");
}

#[test]
fn a_reader_of_kafka_go_can_lose_records_only_if_its_group_starts_at_the_end() {
    for (fields, can_lose) in [
        ("GroupID: \"g\", StartOffset: kafka.LastOffset", true),
        ("GroupID: \"g\", StartOffset: kafka.FirstOffset", false),
        ("GroupID: \"g\"", false),
        ("StartOffset: kafka.LastOffset", false),
    ] {
        let code = format!(
            "package main\nimport \"github.com/segmentio/kafka-go\"\nfunc main() {{\n\
             r := kafka.NewReader(kafka.ReaderConfig{{Brokers: hosts, {fields}}})\n\
             m, _ := r.FetchMessage(ctx)\nr.CommitMessages(ctx, m)\n}}\n"
        );
        let files =
            [("go.mod", "module m\nrequire github.com/segmentio/kafka-go v0.4.47\n"), ("main.go", &*code)];
        let out = explain(&["lost-records", "."], &files);
        let expected = if can_lose { "can lose: yes. main.go:4: StartOffset=-1" } else { "can lose: no" };
        assert!(
            out.contains(expected) && out.contains("acks is RequiredAcks in kafka-go"),
            "{fields}: {out}"
        );
    }
}

#[test]
fn a_setting_that_causes_the_symptom_is_the_whole_answer() {
    let project =
        crate::project::Project::with(&[("producer.properties", "bootstrap.servers=k:1\nacks=1\n")]);
    let out = project.run(&["explain", "why are messages lost?", ".", "--client", "3.9.1"]).out;
    assert!(
        out.contains("producer.properties:2: acks=1") && !out.contains("causes in the configuration"),
        "{out}"
    );
}

#[test]
fn a_finding_leaves_out_the_clients_that_cannot_cause_the_symptom() {
    let files = [("weak.properties", "acks=1\n"), ("safe.properties", "acks=all\nenable.idempotence=true\n")];
    let out = explain(&["duplicates", "."], &files);
    assert!(out.contains("weak.properties: producer") && !out.contains("safe.properties"), "{out}");
    assert!(explain(&["duplicates", ".", "-v"], &files).contains("safe.properties: producer"));
}
