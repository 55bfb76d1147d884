//! Which clients a pipeline's files stand for, and what it says if it cannot compare them.

use super::{AT_RISK, boundary_findings, printed};
use crate::project::Project;

const WRITER: &str = "bootstrap.servers=k:9092\ntransactional.id=a\n";
const APPLICATION: &str = "b/src/main/resources/application.properties";
const SPRING_READER: &str = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.consumer.group-id=g\n";
const POM: &str = "<project><artifactId>b</artifactId><parent><groupId>org.springframework.boot</groupId>\
    <artifactId>spring-boot-starter-parent</artifactId><version>3.5.5</version></parent><dependencies><dependency>\
    <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId></dependency></dependencies></project>";

fn pipeline(producer: &str, consumer: &str) -> String {
    format!("[[pipeline]]\nname = 'books'\nproducer = '{producer}'\nconsumer = '{consumer}'\n")
}

/// Creates a plain writer and a Spring reader, with a pipeline between them.
fn spring_reader() -> Project {
    Project::repository(&[
        ("ackward.toml", &pipeline("a/producer.properties", APPLICATION)),
        ("a/producer.properties", WRITER),
        ("b/pom.xml", POM),
        (APPLICATION, SPRING_READER),
    ])
}

/// Returns each finding of the rule as `severity path`.
fn places(project: &Project, line: &str) -> Vec<String> {
    let findings = boundary_findings(&project.run_line(&format!("{line} --format json")).completed());
    findings.iter().map(|one| format!("{} {}", one["severity"], one["path"]).replace('"', "")).collect()
}

fn listener(class: &str, properties: &str) -> String {
    format!(
        "import org.springframework.kafka.annotation.KafkaListener;\n\
         class {class} {{\n  @KafkaListener(topics = \"in\"{properties})\n  void read(String text) {{}}\n}}\n"
    )
}

#[test]
fn a_listener_file_stands_only_for_its_own_listeners() {
    let project = spring_reader();
    let [postings, weather] = ["b/src/main/java/Postings.java", "b/src/main/java/Weather.java"];
    project.write(postings, listener("Postings", ", properties = \"isolation.level=read_committed\""));
    project.write(weather, listener("Weather", ""));
    assert_eq!(places(&project, "").len(), 1);
    for (file, count) in [(postings, 0), (weather, 1)] {
        project.write("ackward.toml", pipeline("a/producer.properties", file));
        assert_eq!(places(&project, "").len(), count, "{file}");
        assert_eq!(places(&project, file), places(&project, ""), "{file}");
        assert!(!project.run(&[]).err.contains("pipeline books"), "{file}");
    }
}

#[test]
fn a_file_with_few_keys_is_a_client_if_a_pipeline_names_it() {
    let project = Project::repository(&[
        ("ackward.toml", &pipeline("a/out.properties", "b/in.properties")),
        ("a/out.properties", "transactional.id=a\n"),
        ("b/in.properties", "group.id=g\n"),
    ]);
    for line in ["", "a/out.properties", "b/in.properties"] {
        assert_eq!(places(&project, line), ["warning b/in.properties"], "{line}");
    }
}

#[test]
fn another_file_of_the_readers_module_leads_to_the_pipeline() {
    let project = spring_reader();
    let profile = "b/src/main/resources/application-prod.properties";
    project
        .write(APPLICATION, format!("{SPRING_READER}spring.kafka.consumer.isolation-level=read_committed\n"));
    project.write(profile, "spring.kafka.consumer.isolation-level=read_uncommitted\n");
    for line in ["", profile] {
        assert_eq!(places(&project, line), [format!("warning {profile}")], "{line}");
    }
}

#[test]
fn an_environment_meets_the_one_of_its_name_or_else_any() {
    let committed = "spring.kafka.consumer.isolation-level=read_committed\n";
    let uncommitted = "spring.kafka.consumer.isolation-level=read_uncommitted\n";
    // The writer uses transactions only in `prod`.
    for (base, profile, own, count) in [
        (committed, "dev", uncommitted, 0),
        (committed, "prod", uncommitted, 1),
        (committed, "eu", uncommitted, 1),
        ("", "prod", committed, 0),
        ("", "dev", committed, 1),
    ] {
        let project = Project::repository(&[
            ("ackward.toml", &pipeline("a/application.properties", "b/application.properties")),
            ("a/application.properties", "spring.kafka.producer.acks=all\n"),
            ("a/application-dev.properties", "spring.kafka.producer.batch-size=1\n"),
            ("a/application-prod.properties", "spring.kafka.producer.transaction-id-prefix=t-\n"),
            ("b/application.properties", &format!("{SPRING_READER}{base}")),
            (&format!("b/application-{profile}.properties"), own),
        ]);
        assert_eq!(places(&project, "").len(), count, "{base:?} with {own:?} in {profile}");
        project.write("ackward.toml", "");
        let is_named = printed(&project.run(&[])).contains(AT_RISK);
        assert_eq!(is_named, base.is_empty() && count == 1, "{base:?} with {own:?} in {profile}");
    }
}

#[test]
fn a_pair_that_another_rule_also_compares_is_reported_once() {
    let siblings = Project::repository(&[
        ("ackward.toml", &pipeline("producer.properties", "consumer.properties")),
        ("producer.properties", WRITER),
        ("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=g\nenable.auto.commit=false\n"),
    ]);
    assert_eq!(places(&siblings, ""), ["warning consumer.properties"]);

    let application = spring_reader();
    application
        .write(APPLICATION, format!("{SPRING_READER}spring.kafka.producer.transaction-id-prefix=t-\n"));
    application.write("ackward.toml", pipeline(APPLICATION, APPLICATION));
    assert_eq!(places(&application, ""), [format!("warning {APPLICATION}")]);
}

#[test]
fn a_plain_file_and_the_code_that_loads_it_are_reported_once() {
    let file = "b/src/main/resources/consumer.properties";
    let code = "import java.util.Properties;\nimport org.apache.kafka.clients.consumer.KafkaConsumer;\n\
        class Reader { void run() throws Exception {\n  Properties settings = new Properties();\n  \
        settings.load(Reader.class.getResourceAsStream(\"/consumer.properties\"));\n  new KafkaConsumer<>(settings);\n} }\n";
    let project = Project::repository(&[
        ("ackward.toml", &pipeline("a/producer.properties", file)),
        ("a/producer.properties", WRITER),
        ("b/src/main/java/Reader.java", code),
        (file, "bootstrap.servers=k:9092\ngroup.id=g\nenable.auto.commit=false\n"),
    ]);
    assert_eq!(places(&project, ""), [format!("warning {file}")]);
}

#[test]
fn a_streams_application_reads_the_producer_of_its_pipeline() {
    let streams = "bootstrap.servers=k:9092\napplication.id=s\nreplication.factor=3\n";
    let config = pipeline("a/producer.properties", "b/streams.properties");
    let project = Project::repository(&[("a/producer.properties", WRITER)]);
    for config in [config.replace("consumer =", "streams ="), config] {
        project.write("ackward.toml", &config);
        project.write("b/streams.properties", streams);
        assert_eq!(places(&project, ""), ["warning b/streams.properties"], "{config}");
        project.write("b/streams.properties", format!("{streams}processing.guarantee=exactly_once_v2\n"));
        assert_eq!(project.run_line("--format json").findings(), [""; 0], "{config}");
    }
}

#[test]
fn a_streams_file_that_is_listed_as_the_producer_is_sized_as_streams() {
    let project = Project::repository(&[
        (
            "a/streams.properties",
            "bootstrap.servers=k:9092\napplication.id=s\nprocessing.guarantee=exactly_once_v2\n",
        ),
        ("b/consumer.properties", "bootstrap.servers=k:9092\ngroup.id=g\n"),
    ]);
    let config = pipeline("a/streams.properties", "b/consumer.properties");
    let windows = [config.replace("producer =", "streams ="), config].map(|config| {
        project.write("ackward.toml", config);
        project.json("txn-window --pipeline books --commit-latency 2s --restart 20s")["inputs"].clone()
    });
    assert_eq!(windows[0], windows[1]);
}

#[test]
fn a_workers_file_stands_for_its_connectors_and_the_help_respects_its_policy() {
    let worker = "bootstrap.servers=k:9092\ngroup.id=c\nconfig.storage.topic=a\noffset.storage.topic=b\nstatus.storage.topic=c\n";
    let sink = "name=archive\nconnector.class=FileStreamSink\ntopics=postings\n";
    let project = Project::repository(&[
        ("ackward.toml", &pipeline("a/producer.properties", "b/worker.properties")),
        ("a/producer.properties", WRITER),
        ("b/sink.properties", sink),
        ("b/worker.properties", &format!("{worker}connector.client.config.override.policy=None\n")),
    ]);
    let findings = boundary_findings(&project.run_line("--format json"));
    assert_eq!(findings.len(), 1);
    assert_eq!(findings[0]["help"], "set consumer.isolation.level=read_committed for the worker");

    project.write("b/worker.properties", worker);
    project.run_line("--fix --unsafe-fixes").completed();
    assert_eq!(project.read("b/worker.properties"), worker);
    assert_eq!(
        project.read("b/sink.properties"),
        format!("{sink}consumer.override.isolation.level=read_committed\n")
    );
}

#[test]
fn a_file_without_a_client_of_its_role_gets_a_warning() {
    let project = spring_reader();
    project.write(APPLICATION, "spring.kafka.producer.acks=all\n");
    let run = project.run(&["--quiet"]);
    run.assert_status(0);
    assert_eq!(
        run.line(),
        format!("warning: pipeline books: {APPLICATION} has no consumer, so it was not compared")
    );
    assert!(project.run_line("--exclude b").err.contains("application.properties is excluded"));
}

#[test]
fn a_pipeline_says_that_a_producer_may_use_transactions() {
    let project = spring_reader();
    let code = "import org.apache.kafka.clients.producer.KafkaProducer;\n\
        class Writer { Object open() { return new KafkaProducer<>(Company.settings()); } }\n";
    project.write("a/Writer.java", code);
    project.write("ackward.toml", pipeline("a/Writer.java", APPLICATION));
    let has_note = |flags| project.run_line(flags).err.contains("pipeline books: no consumer was compared");
    assert_eq!([has_note(""), has_note("-v")], [true, true]);
    assert_eq!(places(&project, ""), [""; 0]);
}

#[test]
fn a_run_over_the_project_rejects_a_pipeline_whose_files_are_all_missing() {
    let project = spring_reader();
    project.commit();
    let config = pipeline("gone/producer.properties", "gone/consumer.properties");
    project.write("ackward.toml", &config);
    for line in ["", "--tracked --diff-base HEAD --quiet"] {
        let run = project.run_line(line);
        run.assert_status(2);
        assert!(run.line().contains("pipeline books: gone/producer.properties: no such file"), "{}", run.err);
    }
    project.run_line("a").assert_status(0);
    Project::repository(&[("ackward.toml", &config)]).run(&[]).assert_status(2);

    // The commit that repairs the pipeline is compared with a base whose files are missing.
    project.commit();
    project.write("ackward.toml", "");
    project.run_line("--tracked --diff-base HEAD").assert_status(0);
}

#[test]
fn a_pipeline_that_is_extended_from_another_directory_may_lack_its_files() {
    let project = Project::repository(&[
        ("ackward.toml", "extends = 'company/base.toml'"),
        ("company/base.toml", &pipeline("gone/producer.properties", "gone/consumer.properties")),
        ("producer.properties", WRITER),
    ]);
    project.run(&[]).assert_status(0);
}

#[test]
fn a_directory_a_glob_or_a_service_name_is_pointed_to_requirements() {
    let project = spring_reader();
    for (name, mistake) in
        [("b", "is a directory"), ("b/**", "patterns are not expanded"), ("ledger", "no such file")]
    {
        project.write("ackward.toml", pipeline(name, name));
        let run = project.run(&[]);
        run.assert_status(2);
        assert!(run.line().contains(&format!("{name}: {mistake}; a pipeline takes files")), "{}", run.err);
        assert!(run.line().ends_with("[[require]] takes services"), "{}", run.err);
    }
}
