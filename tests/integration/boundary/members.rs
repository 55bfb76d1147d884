//! The commands agree about the members of a pipeline, and say when it checks less.

use super::{boundary_findings, law::sized_timeouts, printed};
use crate::{
    hook::{HOOK, staged},
    project::Project,
};

const POM: &str = "<project><artifactId>NAME</artifactId><parent><groupId>org.springframework.boot</groupId>\
    <artifactId>spring-boot-starter-parent</artifactId><version>3.5.5</version></parent><dependencies><dependency>\
    <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency></dependencies></project>";
const WRITER: &str = "ledger/src/main/resources/application.properties";
const READER: &str = "audit/src/main/resources/application.properties";
const ADDRESS: &str = "spring.kafka.bootstrap-servers=k:9092\n";
const TRANSACTIONS: &str = "spring.kafka.producer.transaction-id-prefix=ledger-${HOSTNAME}-\n";
const GROUP: &str = "spring.kafka.consumer.group-id=audit\n";
const COMMITTED: &str = "spring.kafka.consumer.isolation-level=read_committed\n";
const APPLICATION: &str = "@org.springframework.boot.autoconfigure.SpringBootApplication class Main {}";
const LISTENER: &str = "@org.springframework.stereotype.Component class Inbox {\n\
    @org.springframework.kafka.annotation.KafkaListener(topics = \"${topic}\") void take(String line) {} }";
const INPUTS: &str = "--commit-interval 1s --commit-latency 1s --restart 1s";

fn pipeline(rest: &str) -> String {
    format!("[[pipeline]]\nname = 'books'\nproducer = '{WRITER}'\n{rest}\n")
}

/// Returns two Spring modules with these settings, and a pipeline between them.
fn services(writer: &str, reader: &str, window: &str) -> Project {
    Project::repository(&[
        ("ledger/pom.xml", &POM.replace("NAME", "ledger")),
        ("audit/pom.xml", &POM.replace("NAME", "audit")),
        ("audit/src/main/java/Inbox.java", LISTENER),
        (WRITER, &format!("{ADDRESS}{writer}")),
        (READER, &format!("{ADDRESS}{GROUP}{reader}")),
        ("ackward.toml", &pipeline(&format!("consumer = '{READER}'\n{window}"))),
    ])
}

fn java_producer(class: &str, statements: &str) -> String {
    format!(
        "import java.util.*;\nimport org.apache.kafka.clients.producer.*;\nclass {class} {{ static void run() {{\n\
         var p = new Properties();\np.put(\"bootstrap.servers\", \"k:9092\");\n{statements}\n\
         new KafkaProducer<>(p, a, b);\n}} }}\n"
    )
}

fn streams_job(statements: &str) -> String {
    format!(
        "import java.util.*;\nimport org.apache.kafka.streams.*;\nclass Totals {{ static void run() {{\n\
         var p = new Properties();\np.put(\"bootstrap.servers\", \"k:9092\");\np.put(\"application.id\", \"totals\");\n\
         {statements}\nnew KafkaStreams(Graph.build(), p).start();\n}} }}\n"
    )
}

#[test]
fn a_reader_is_the_writers_input_unless_both_start_as_applications() {
    let window = "[pipeline.transaction]\ncommit-interval = '70s'\ncommit-latency = '2s'\nrestart = '2s'";
    let writer = format!("{TRANSACTIONS}spring.kafka.producer.properties.transaction.timeout.ms=200000");
    let reader = format!("{COMMITTED}spring.kafka.consumer.properties.max.poll.interval.ms=60000");
    for applications in [&[][..], &["ledger"], &["audit"], &["ledger", "audit"]] {
        let project = services(&writer, &reader, window);
        for module in applications {
            project.write(&format!("{module}/src/main/java/Main.java"), APPLICATION);
        }

        let expected = i32::from(applications.len() < 2);
        let by_reader = format!("txn-window {READER} --pipeline books --check");
        let statuses = ["check", "txn-window --check", &by_reader].map(|line| project.run_line(line).status);
        assert_eq!(statuses, [expected; 3], "{applications:?}");
        assert_eq!(
            project.run_line(&format!("txn-window --pipeline books --check --consumer {READER}")).status,
            1
        );
    }
}

#[test]
fn the_window_names_a_writer_that_it_leaves_out_and_an_id_selects_it() {
    let project = services(TRANSACTIONS, COMMITTED, "");
    let tool = "p.put(\"transactional.id\", \"backfill\");\np.put(\"transaction.timeout.ms\", 7000);";
    project.write("ledger/src/main/java/Backfill.java", java_producer("Backfill", tool));
    let size = || printed(&project.run_line(&format!("txn-window --pipeline books {INPUTS}")).completed());

    let output = size();
    assert!(output.contains("leaves out the writer at ledger/src/main/java/Backfill.java"), "{output}");
    assert!(!output.contains("7000"), "{output}");

    project.write("ackward.toml", pipeline("id = 'ledger/producer/Backfill.run'"));
    let output = size();
    assert!(
        output.contains("7000") && output.contains(&format!("leaves out the writer at {WRITER}")),
        "{output}"
    );
}

/// Returns the services, with a ledger whose only writer is created in code and has a timeout of 7 s.
fn services_with_writer_in_code() -> Project {
    let project = services("spring.kafka.producer.acks=all\n", COMMITTED, "");
    let tool = "p.put(\"transactional.id\", \"backfill\");\np.put(\"transaction.timeout.ms\", 7000);";
    project.write("ledger/src/main/java/Backfill.java", java_producer("Backfill", tool));
    project
}

#[test]
fn naming_only_the_reader_sizes_the_writer_of_the_pipeline() {
    let project = services_with_writer_in_code();

    for path in ["", WRITER, READER] {
        let run = project.run_line(&format!("txn-window {path} --pipeline books {INPUTS} --format json"));
        assert_eq!(run.json()["inputs"]["timeout_ms"], 7000, "{path}: {}", printed(&run));
    }
}

#[test]
fn saving_says_that_a_window_is_not_checked_only_if_the_pipeline_does_not_cover_its_writer() {
    for (path, is_covered) in [(WRITER, true), (READER, true), ("other/producer.properties", false)] {
        let project = services_with_writer_in_code();
        project.write("other/producer.properties", "bootstrap.servers=k:9092\ntransactional.id=other\n");

        let run =
            project.run_line(&format!("txn-window {path} --pipeline books {INPUTS} --save")).completed();
        assert_eq!(!printed(&run).contains("is for another file"), is_covered, "{path}: {}", printed(&run));
    }
}

#[test]
fn a_window_keeps_a_producer_that_is_seen_to_use_transactions() {
    for (call, expected) in
        [("executeInTransaction(one -> one.send(\"t\", \"v\"))", 2), ("send(\"t\", \"v\")", 1)]
    {
        let project = services("", COMMITTED, "");
        let outbox = format!(
            "import org.springframework.kafka.core.KafkaTemplate;\n@org.springframework.stereotype.Component\n\
             class Outbox {{ KafkaTemplate<String, String> template; void post() {{ template.{call}; }} }}"
        );
        project.write("ledger/src/main/java/Outbox.java", outbox);
        project.write(
            "ledger/src/main/java/Backfill.java",
            java_producer("Backfill", "p.put(\"transactional.id\", \"b\");"),
        );

        let report = project.run_line(&format!("txn-window --pipeline books {INPUTS} --format json")).json();
        assert_eq!(report["answers"].as_array().map_or(1, Vec::len), expected, "{call}: {report}");
    }
}

#[test]
fn a_window_keeps_a_producer_with_a_written_timeout() {
    let project = services_with_writer_in_code();
    project.write(WRITER, format!("{ADDRESS}spring.kafka.producer.properties.transaction.timeout.ms=9000\n"));
    project.write(
        "ledger/src/main/java/Outbox.java",
        "@org.springframework.stereotype.Component\nclass Outbox { org.springframework.kafka.core.KafkaTemplate<String, String> template; }",
    );

    let run = project.run_line(&format!("txn-window --pipeline books {INPUTS} --format json"));
    assert_eq!(sized_timeouts(&run), [7000, 9000].into(), "{}", printed(&run));
}

#[test]
fn a_window_leaves_out_a_producer_in_tests_beside_a_real_one() {
    let project = services(TRANSACTIONS, COMMITTED, "");
    project.write(
        "ledger/src/test/resources/application-it.properties",
        "spring.kafka.producer.properties.transaction.timeout.ms=1000\n",
    );

    let run = project.run_line(&format!("txn-window --pipeline books {INPUTS} --format json"));
    assert_eq!(sized_timeouts(&run), [60_000].into(), "{}", printed(&run));
}

#[test]
fn txn_window_sees_the_overrides_that_check_sees() {
    let config = "[[pipeline]]\nname = 'totals'\nstreams = 'src/main/java/Totals.java'\n\
                  [pipeline.transaction]\ncommit-interval = '1s'\ncommit-latency = '1s'\nrestart = '1s'\n";
    let job = streams_job("p.put(\"processing.guarantee\", \"exactly_once_v2\");");
    let project = Project::repository(&[
        ("pom.xml", POM),
        ("ackward.toml", config),
        ("src/main/java/Totals.java", &job),
    ]);
    assert_eq!(project.run_line("txn-window --check").status, 0);

    project.write("start.sh", "export KAFKA_TRANSACTION_TIMEOUT_MS=1000\njava -jar target/totals.jar\n");
    for line in ["txn-window --check", "txn-window --check --pipeline totals"] {
        let run = project.run_line(line);
        assert!(run.status == 2 && printed(&run).contains("cannot be read"), "{line}: {}", printed(&run));
    }
}

#[test]
fn the_broker_in_a_compose_file_is_not_taken_for_the_application_file() {
    let streams = "spring.kafka.streams.application-id=ledger\n\
                   spring.kafka.streams.properties.processing.guarantee=exactly_once_v2\n";
    let project = services(streams, COMMITTED, "");
    project.write("ledger/Dockerfile", "FROM eclipse-temurin:21\n");
    project.write(
        "compose.yaml",
        "services:\n  kafka:\n    image: apache/kafka:3.9.1\n    environment:\n      KAFKA_NODE_ID: 1\n      \
         KAFKA_TRANSACTION_MAX_TIMEOUT_MS: 123000\n  ledger:\n    build: ./ledger\n    environment:\n      \
         SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:9092\n",
    );

    let run = project.run_line(&format!("txn-window {WRITER} {INPUTS}"));
    assert!(run.status == 0 && printed(&run).contains("123 s"), "{}", printed(&run));
}

#[test]
fn streams_may_move_exactly_once_but_not_give_it_up() {
    const ON: &str = "p.put(\"processing.guarantee\", \"exactly_once_v2\");";
    const LIBRARY: &str = "com.example.Platform.configure(p);";
    let path = "src/main/java/Totals.java";
    for (after, variable, status) in [
        (format!("{LIBRARY}\n{}", ON.replace("exactly_once_v2", "at_least_once")), "", 1),
        (LIBRARY.into(), "", 1),
        (LIBRARY.into(), "processing.guarantee=exactly_once_v2", 0),
        (format!("{LIBRARY}\np.put(\"processing.guarantee\", System.getenv(\"MODE\"));"), "", 0),
    ] {
        let before = streams_job(&format!("{LIBRARY}\n{ON}"));
        let project = staged(
            &[("pom.xml", POM), (path, &before)],
            &[(path, &streams_job(&after)), ("src/main/resources/platform.conf", variable)],
        );

        let run = project.run_line(HOOK);
        assert_eq!(run.status, status, "{after} {variable}: {}", printed(&run));
        assert_eq!(printed(&run).contains("guarantee-lost"), status == 1, "{}", printed(&run));
    }
}

#[test]
fn a_weaker_mode_of_either_flink_sink_is_blocked_as_a_replacement() {
    for sink in [
        "KafkaSink.builder().setBootstrapServers(\"k:9092\").setTransactionalIdPrefix(\"t\").setDeliveryGuarantee(DeliveryGuarantee.MODE).build()",
        "new FlinkKafkaProducer<>(\"t\", schema, settings, FlinkKafkaProducer.Semantic.MODE)",
    ] {
        let [before, after] = ["EXACTLY_ONCE", "AT_LEAST_ONCE"].map(|mode| {
            format!(
                "import org.apache.flink.connector.base.*;\nimport org.apache.flink.connector.kafka.sink.*;\n\
                 import org.apache.flink.streaming.connectors.kafka.*;\npublic class Sinks {{ public static Object open() {{\n\
                 var settings = new java.util.Properties();\nsettings.put(\"bootstrap.servers\", \"k:9092\");\nreturn {};\n}} }}\n",
                sink.replace("MODE", mode)
            )
        });

        let run = staged(&[("Sinks.java", &before)], &[("Sinks.java", &after)])
            .run_line(&format!("{HOOK} --format concise"));
        assert!(
            run.status == 1 && run.out.contains("replaces exactly-once with a weaker mode"),
            "{}",
            printed(&run)
        );
    }
}

#[test]
fn a_pipeline_warns_if_its_writer_is_unknown_and_a_reader_is_at_risk() {
    for (reader, warns) in [("", true), (COMMITTED, false)] {
        let project = services("", reader, "");
        let code = java_producer("Postings", "com.example.Platform.configure(p);");
        project.write("ledger/src/main/java/Postings.java", code);

        let run = project.run_line("");
        assert_eq!(
            run.err.contains("warning: pipeline books: no consumer was compared"),
            warns,
            "{}",
            run.err
        );
    }
}

#[test]
fn the_hook_notices_a_client_that_leaves_every_pipeline() {
    let other = pipeline(&format!("consumer = '{READER}'")).replace("books", "renamed");
    for (config, expected) in [
        (String::new(), Some("1 more client")),
        (pipeline(""), Some("no longer checks the consumer in audit/")),
        (other, None),
    ] {
        let project = services(TRANSACTIONS, COMMITTED, "");
        project.commit();
        project.write("ackward.toml", &config);

        let output = printed(&project.run_line(HOOK).completed());
        assert_eq!(output.contains("gate weakened"), expected.is_some(), "{config}: {output}");
        assert!(output.contains(expected.unwrap_or_default()), "{output}");
    }
}

#[test]
fn a_finding_within_one_application_has_the_readers_fix() {
    let factory = "import java.util.*;\nimport org.springframework.kafka.core.*;\n\
        @org.springframework.context.annotation.Configuration class Wiring {\n\
        @org.springframework.context.annotation.Bean ProducerFactory<String, String> postings() {\n\
        var p = new HashMap<String, Object>();\np.put(\"bootstrap.servers\", \"k:9092\");\n\
        p.put(\"transactional.id\", System.getenv(\"ID\"));\nreturn new DefaultKafkaProducerFactory<>(p, a, b); } }";
    let project = services(&format!("{GROUP}spring.kafka.consumer.enable-auto-commit=false\n"), "", "");
    project.write("ledger/src/main/java/Wiring.java", factory);
    project.write("ledger/src/main/java/Inbox.java", LISTENER);
    project.write("ackward.toml", pipeline(&format!("consumer = '{WRITER}'")));

    let findings = boundary_findings(&project.run_line("--format json"));
    assert!(
        [WRITER, "Wiring.java"].iter().all(|file| findings[0].to_string().contains(file)),
        "{}",
        findings[0]
    );

    project.run_line("--fix --unsafe-fixes").completed();
    assert!(project.read(WRITER).contains("read_committed"));
}

#[test]
fn each_renamed_input_of_a_function_is_a_consumer() {
    let function = "import java.util.function.Function;\nimport reactor.core.publisher.Flux;\nimport reactor.util.function.Tuple2;\n\
        @org.springframework.boot.autoconfigure.SpringBootApplication class Main { @org.springframework.context.annotation.Bean\n\
        Function<Tuple2<Flux<String>, Flux<String>>, Flux<String>> join() { return null; } }";
    let settings = "spring.cloud.stream.kafka.binder.brokers=k:9092\n\
        spring.cloud.stream.function.bindings.join-in-0=tills\nspring.cloud.stream.function.bindings.join-in-1=refunds\n\
        spring.cloud.stream.bindings.tills.destination=a\nspring.cloud.stream.bindings.refunds.destination=b\n";
    let project = Project::repository(&[
        ("pom.xml", &POM.replace("spring-kafka", "spring-cloud-stream-binder-kafka")),
        ("src/main/java/Main.java", function),
        ("src/main/resources/application.properties", settings),
    ]);

    let report = project.json("guarantees");
    let rows = report["clients"].as_array().unwrap().iter();
    assert_eq!(rows.filter(|row| row["role"] == "consumer").count(), 2, "{report}");
}

#[test]
fn the_summary_does_not_pair_production_with_an_earlier_stage() {
    let reader = "bootstrap.servers=k:9092\ngroup.id=audit\n";
    let project = Project::with(&[
        ("prod/producer.properties", "bootstrap.servers=k:9092\ntransactional.id=ledger\n"),
        ("prod/audit/consumer.properties", reader),
        ("dev/audit/consumer.properties", reader),
        ("mail/consumer.properties", reader),
    ]);

    let output = printed(&project.run_line(""));
    assert_eq!(
        ["prod/audit", "mail/", "dev/"].map(|name| output.contains(name)),
        [true, true, false],
        "{output}"
    );
}

#[test]
fn the_repair_of_a_renamed_reader_succeeds_and_keeps_its_key() {
    let window = "[pipeline.transaction]\ncommit-interval = '1s'\ncommit-latency = '1s'\nrestart = '1s'";
    for window in ["", window] {
        let project = services(TRANSACTIONS, COMMITTED, "");
        let old = READER.replace("application.", "application-default.");
        project.write("ackward.toml", pipeline(&format!("consumers = ['{old}']\n{window}")));

        let run = project.run_line(&format!("txn-window {READER} --pipeline books --save"));
        let config = project.read("ackward.toml");
        assert_eq!((run.status, config.matches(READER).count()), (0, 1), "{config}{}", printed(&run));
    }
}
