//! A poll interval bounds only the producer that commits its consumer's offsets.

use super::{LEDGER, LEDGER_PIPELINE, hook::misfits, run_in};
use crate::project::Project;

const INPUTS: &str = "--commit-interval 30s --commit-latency 12s --pause 10s";
const APPLICATION: &str = "src/main/resources/application.properties";
const PRODUCER: &str = "spring.kafka.producer.transaction-id-prefix=a\nspring.kafka.producer.properties.transaction.timeout.ms=450000\n";
const CONSUMER: &str =
    "spring.kafka.consumer.group-id=a\nspring.kafka.consumer.properties.max.poll.interval.ms=30000\n";

/// Asserts that every way to name the first file's producer gives `status`, for a commit cycle of 42 s.
fn assert_status(files: &[(&str, &str)], flags: &str, status: i32) {
    let (project, file) = (Project::repository(files), files[0].0);
    let check = |arguments: &str| {
        let run = run_in(&project, &format!("{arguments} --check"));
        assert_eq!(run.status, status, "{arguments}: {files:?}\n{}{}", run.out, run.err);
        assert_eq!(run.out.contains("max.poll.interval.ms=30000"), status == 1, "{}", run.out);
    };
    for path in [".", file] {
        check(&format!("{path} {INPUTS} {flags}"));
    }
    run_in(&project, &format!("{file} {INPUTS} {flags} --save --pipeline a")).completed();
    for path in [".", file, "--pipeline a"] {
        check(path);
    }
    assert_eq!(misfits(&project.json("check")).is_empty(), status == 0);
}

/// Returns a class with a slow and a fast consumer, and a producer that runs `statement`.
fn relay(statement: &str) -> String {
    format!(
        "import java.util.*;\nimport org.apache.kafka.clients.consumer.*;\nimport org.apache.kafka.clients.producer.*;\n\
         class Relay {{ void run() {{\n\
         var fast = new KafkaConsumer<>(Map.of(\"group.id\", \"a\", \"max.poll.interval.ms\", \"30000\"));\n\
         var slow = new KafkaConsumer<>(Map.of(\"group.id\", \"b\"));\n\
         var out = new KafkaProducer<>(Map.of(\"transactional.id\", \"a\", \"transaction.timeout.ms\", \"450000\"));\n\
         {statement}\n}} }}\n"
    )
}

#[test]
fn code_pairs_a_producer_with_the_consumer_whose_offsets_it_sends() {
    for (statement, status) in [
        ("out.sendOffsetsToTransaction(offsets, fast.groupMetadata());", 1),
        ("fast.poll(1); out.sendOffsetsToTransaction(offsets, \"a\");", 1),
        ("fast.poll(1); out.sendOffsetsToTransaction(offsets, slow.groupMetadata());", 0),
        ("fast.poll(1); out.commitTransaction();", 0),
    ] {
        assert_status(&[("Relay.java", &relay(statement))], "", status);
    }
}

#[test]
fn an_unknown_consumer_is_reported() {
    let project = Project::with(&[("Relay.java", &relay("out.sendOffsetsToTransaction(offsets, group);"))]);
    assert!(run_in(&project, &format!(". {LEDGER}")).out.contains("max.poll.interval.ms was not checked"));
    project.write("ackward.toml", LEDGER_PIPELINE.replace("producer.properties", "Relay.java"));
    project
        .run_line("--select not-checked,transaction-timeout-does-not-fit --fail-on-unchecked")
        .assert_status(1);
}

#[test]
fn frameworks_pair_their_own_consumers() {
    let input =
        "spring.cloud.stream.kafka.bindings.a-in-0.consumer.configuration.max.poll.interval.ms=30000\n";
    let binder = "spring.cloud.stream.bindings.a-out-0.destination=b\nspring.cloud.stream.kafka.binder.required-acks=all\n\
        spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=a\n\
        spring.cloud.stream.kafka.binder.transaction.producer.configuration.transaction.timeout.ms=450000\n";
    let channels = "mp.messaging.outgoing.b.connector=smallrye-kafka\nmp.messaging.outgoing.b.transactional.id=a\n\
        mp.messaging.outgoing.b.transaction.timeout.ms=450000\nmp.messaging.incoming.a.connector=smallrye-kafka\n\
        mp.messaging.incoming.a.max.poll.interval.ms=30000\n";
    for (parts, status) in [
        ([PRODUCER, CONSUMER], 1),
        ([PRODUCER, input], 0),
        ([binder, input], 1),
        ([channels, "mp.messaging.incoming.a.commit-strategy=ignore"], 1),
        ([channels, ""], 0),
    ] {
        assert_status(&[(APPLICATION, &parts.concat())], "", status);
    }
}

#[test]
fn a_container_without_a_transaction_manager_sends_no_offsets() {
    for (statement, status) in
        [("", 0), ("f.getContainerProperties().setKafkaAwareTransactionManager(m);", 1)]
    {
        let code = format!(
            "import org.springframework.kafka.annotation.KafkaListener;\nimport org.springframework.kafka.core.*;\n\
             @SpringBootApplication class App {{\n@Autowired KafkaTemplate<String, String> template;\n\
             @KafkaListener(topics = \"a\") void on(String a) {{ template.send(\"b\", a); }}\n\
             @Bean ConcurrentKafkaListenerContainerFactory<?, ?> kafkaListenerContainerFactory(ConsumerFactory<?, ?> c) {{\n\
             var f = new ConcurrentKafkaListenerContainerFactory<>(); f.setConsumerFactory(c); {statement} return f; }} }}"
        );
        assert_status(
            &[(APPLICATION, &[PRODUCER, CONSUMER].concat()), ("src/main/java/App.java", &code)],
            "",
            status,
        );
    }
}

#[test]
fn a_service_that_only_sends_has_no_poll_interval() {
    let saved = LEDGER_PIPELINE
        .replace("producer.properties", APPLICATION)
        .replace("30s", "6m")
        .replace("172s", "12s");
    let project = Project::with(&[(APPLICATION, PRODUCER), ("ackward.toml", &(saved + "headroom = 1"))]);
    run_in(&project, "--check").assert_status(0);
    run_in(&project, "--pipeline ledger --for spring --check").assert_status(1);
}

#[test]
fn a_neighbouring_consumer_counts_only_for_a_loop() {
    let (producer, consumer) = (
        super::ledger_producer(450_000),
        "bootstrap.servers=kafka:9092\ngroup.id=a\nmax.poll.interval.ms=30000",
    );
    for (flags, status) in [("", 0), ("--for loop", 1), ("consumer.properties", 1)] {
        assert_status(
            &[("producer.properties", &producer), ("consumer.properties", consumer)],
            flags,
            status,
        );
    }
}

#[test]
fn a_named_file_is_checked_in_all_its_profiles() {
    let text = format!(
        "{PRODUCER}spring.kafka.consumer.group-id=a\n#---\nspring.config.activate.on-profile=prod\n{CONSUMER}"
    );
    assert_status(&[(APPLICATION, &text)], "", 1);
    let run = run_in(
        &Project::with(&[(APPLICATION, &text)]),
        &format!("{APPLICATION} {LEDGER} --check --format json"),
    );
    assert_eq!((run.status, run.json()["floor_ms"].as_i64()), (1, Some(222_000)));
}
