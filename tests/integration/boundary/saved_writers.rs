//! A saved window states that the producer of a plain file uses transactions.

use super::{boundary_findings, printed};
use crate::project::Project;

const PIPELINE: &str = "client = '3.9.1'\n[[pipeline]]\nname = 'books'\nproducer = 'till/producer.properties'\n\
                        consumer = 'books/consumer.properties'\n";
const WINDOW: &str =
    "[pipeline.transaction]\ncommit-interval = '1s'\ncommit-latency = '1s'\nrestart = '1s'\n";
const IGNORED: &str = "transaction-timeout-without-transactional-id";

fn project(config: &str, line: &str) -> Project {
    Project::repository(&[
        ("ackward.toml", config),
        (
            "till/producer.properties",
            &format!("bootstrap.servers=k:9092\ntransaction.timeout.ms=30000\n{line}\n"),
        ),
        ("books/consumer.properties", "bootstrap.servers=k:9092\ngroup.id=books\nenable.auto.commit=false\n"),
    ])
}

#[test]
fn the_reader_is_reported_and_the_timeout_is_not_whichever_file_is_named() {
    let saved = project(&format!("{PIPELINE}{WINDOW}"), "");

    for arguments in
        ["", "till", "books/consumer.properties", "--select read-uncommitted-behind-transactions"]
    {
        let run = saved.run_line(&format!("{arguments} --format json"));
        run.assert_status(1);
        assert!(boundary_findings(&run).len() == 1 && !run.out.contains(IGNORED), "{arguments}: {}", run.out);
    }
    assert!(!printed(&saved.run_line("txn-window")).contains("is ignored"));

    let cells = |project: &Project| project.run_line("guarantees till --format csv").out;
    assert_eq!(cells(&saved), cells(&project(PIPELINE, "")));
}

#[test]
fn a_producer_that_cannot_get_an_id_is_no_writer() {
    for (config, line) in [
        (PIPELINE.to_owned(), ""),
        (format!("complete = true\n{PIPELINE}{WINDOW}"), ""),
        (format!("{PIPELINE}{WINDOW}"), "enable.idempotence=false"),
        (format!("{PIPELINE}{WINDOW}"), "acks=1"),
        (format!("{PIPELINE}{WINDOW}"), "application.id=till\nprocessing.guarantee=at_least_once"),
    ] {
        let run = project(&config, line).run_line("--format json").completed();
        assert!(boundary_findings(&run).is_empty(), "{config}{line}");
    }
}

#[test]
fn code_that_loads_the_file_decides_if_all_of_it_is_followed() {
    for (statement, is_writer) in [
        ("", false),
        ("settings.putAll(more);", true),
        ("settings.put(\"transactional.id\", \"till\");", true),
    ] {
        let project =
            project(&format!("{PIPELINE}{WINDOW}").replace("till/", "till/src/main/resources/"), "");
        project
            .write("till/src/main/resources/producer.properties", project.read("till/producer.properties"));
        project.write("till/producer.properties", "");
        let code = format!(
            "import org.apache.kafka.clients.producer.KafkaProducer;\n\
             public class Till {{ public void start(java.util.Map<String, String> more) throws Exception {{\n\
             var settings = new java.util.Properties();\n\
             settings.load(Till.class.getResourceAsStream(\"/producer.properties\"));\n\
             {statement}\nnew KafkaProducer<>(settings, codec, codec);\n}} }}\n"
        );
        project.write("till/src/main/java/Till.java", code);

        let run = project.run_line("--format json").completed();
        assert_eq!(boundary_findings(&run).len(), usize::from(is_writer), "{}", printed(&run));
        assert_eq!(run.out.contains(IGNORED), !is_writer, "{}", run.out);
    }
}

#[test]
fn a_producer_of_librdkafka_is_a_writer_too() {
    let project = project(&format!("{PIPELINE}{WINDOW}").replace("3.9.1", "librdkafka-2.6.1"), "");
    project.write("books/consumer.properties", "group.id=books\nisolation.level=read_uncommitted\n");

    let run = project.run_line("--format json").completed();
    assert!(boundary_findings(&run).len() == 1 && !run.out.contains(IGNORED), "{}", run.out);
}
