//! The summary's sentence about the readers that nothing compared with a writer.

use super::{AT_RISK, printed};
use crate::{generated::assert_snapshot, project::Project};

const WRITER: &str = "bootstrap.servers=k:9092\ntransactional.id=a\n";
const READER: &str = "bootstrap.servers=k:9092\ngroup.id=g\nenable.auto.commit=false\n";

fn pair() -> Project {
    Project::repository(&[("ledger/producer.properties", WRITER), ("recon/consumer.properties", READER)])
}

fn count_sentences(project: &Project, line: &str) -> usize {
    printed(&project.run_line(line).completed()).matches(AT_RISK).count()
}

#[test]
fn the_sentence_names_three_services_and_verbose_output_all() {
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'"),
        ("w/producer.properties", WRITER),
        ("a/consumer.properties", READER),
        ("b/consumer.properties", READER),
        ("c/consumer.properties", READER),
        ("d/consumer.properties", "bootstrap.servers=k:9092\ngroup.id=g\n"),
    ]);
    let sentence = |flags| {
        let output = printed(&project.run_line(flags));
        let lines = output.lines().skip_while(|line| !line.contains(AT_RISK));
        lines.take(2).collect::<Vec<_>>().join("\n") + "\n"
    };
    let mut transcript = sentence("") + &sentence("-v");
    project.write(
        "x/producer.properties",
        "bootstrap.servers=k:9092\ntransactional.id=x\ninclude=/etc/x.properties\n",
    );
    transcript += &sentence("w x a");
    assert_snapshot(
        &transcript,
        snapbox::str![[r#"
w/producer.properties writes in transactions, but consumers in a/consumer.properties, b/consumer.properties, c/consumer.properties and 1 more read aborted records too.
If they read its topics, set isolation.level=read_committed and enable.auto.commit=false, or pair them in a [[pipeline]].
w/producer.properties writes in transactions, but consumers in a/consumer.properties, b/consumer.properties, c/consumer.properties and d/consumer.properties read aborted records too.
If they read its topics, set isolation.level=read_committed and enable.auto.commit=false, or pair them in a [[pipeline]].
w/producer.properties and x/producer.properties may write in transactions, but consumers in a/consumer.properties read aborted records too.
If they read those topics, set isolation.level=read_committed, or pair them in a [[pipeline]].

"#]],
    );
}

#[test]
fn named_files_get_the_sentence_once_in_every_format() {
    let project = pair();
    for flags in ["", "-v", "--format json", "--format concise"] {
        let line = format!("ledger/producer.properties recon/consumer.properties {flags}");
        assert_eq!(count_sentences(&project, &line), 1, "{flags}");
        project.run_line(&line).assert_status(0);
    }
    assert_eq!(count_sentences(&project, "recon"), 0);
}

#[test]
fn the_sentence_is_left_out_if_the_team_has_decided_or_asks_for_less() {
    let project = pair();
    project.commit();
    assert_eq!(count_sentences(&project, ""), 1);
    for flags in [
        "--quiet",
        "--diff-base HEAD",
        "--require read-committed",
        "--ignore read-uncommitted-behind-transactions",
    ] {
        assert_eq!(count_sentences(&project, flags), 0, "{flags}");
    }
    project.write("ackward.toml", "[[require]]\npaths = ['other/**']\nguarantees = ['read-committed']");
    assert_eq!(count_sentences(&project, ""), 0);
}

#[test]
fn tests_are_neither_writers_nor_readers() {
    for [writer, reader] in [["src/test/resources", "recon"], ["ledger", "src/test/resources"]] {
        let project = Project::repository(&[
            (&format!("{writer}/producer.properties"), WRITER),
            (&format!("{reader}/consumer.properties"), READER),
        ]);
        assert_eq!(count_sentences(&project, ""), 0, "{writer}");
    }
}

#[test]
fn a_reader_that_a_rule_compared_is_not_named_again() {
    let project = Project::repository(&[("producer.properties", WRITER), ("consumer.properties", READER)]);
    assert_eq!(count_sentences(&project, ""), 0);
    project.run_line("--add-suppressions=accepted").completed();
    assert_eq!(count_sentences(&project, ""), 0);
}

#[test]
fn a_writer_that_is_paired_with_another_service_no_longer_counts() {
    let project = pair();
    project.write("weather/consumer.properties", READER);
    project.write("recon/consumer.properties", format!("{READER}isolation.level=read_committed\n"));
    let window = "[[pipeline]]\nname = 'p'\nproducer = 'ledger/producer.properties'\n";
    project.write("ackward.toml", window);
    assert_eq!(count_sentences(&project, ""), 1);
    project.write("ackward.toml", format!("{window}consumer = 'recon/consumer.properties'"));
    assert_eq!(count_sentences(&project, ""), 0);
}

#[test]
fn verbose_output_gives_the_place_of_each_reader() {
    let has_place =
        |line| printed(&pair().run_line(line)).contains("consumers are at recon/consumer.properties:2");

    let concise = "ledger/producer.properties recon/consumer.properties -v --format concise";

    assert_eq!(["check", "check -v", concise].map(has_place), [false, true, true]);
}

#[test]
fn the_step_for_auto_commit_is_also_for_a_reader_that_is_only_counted() {
    let project = Project::with(&[(
        "ledger/producer.properties",
        "bootstrap.servers=k:9092\ntransactional.id=ledger\n",
    )]);
    for (name, commits) in [("a", false), ("b", false), ("c", false), ("d", true)] {
        project.write(
            &format!("{name}/consumer.properties"),
            format!("bootstrap.servers=k:9092\ngroup.id={name}\nenable.auto.commit={commits}\n"),
        );
    }

    let output = printed(&project.run_line(""));
    assert!(output.contains("read_committed and enable.auto.commit=false"), "{output}");
}

#[test]
fn a_sink_is_advised_an_override_only_if_its_worker_allows_that() {
    let allowlist = "Allowlist\nconnector.client.config.override.allowlist=";
    for (policy, is_allowed) in [
        ("All".into(), true),
        ("None".into(), false),
        (format!("{allowlist}max.poll.records"), false),
        (format!("{allowlist}isolation.level"), true),
    ] {
        let worker =
            format!("{}connector.client.config.override.policy={policy}\n", crate::single_file::WORKER);
        let project = Project::repository(&[
            ("pay/producer.properties", "bootstrap.servers=k:9092\ntransactional.id=pay\n"),
            ("connect/sink.properties", "name=files\nconnector.class=FileStreamSink\ntopics=in\n"),
            ("connect/connect-distributed.properties", &worker),
        ]);

        for config in [
            "",
            "[[pipeline]]\nname = 'a'\nproducer = 'pay/producer.properties'\nconsumer = 'connect/sink.properties'",
        ] {
            project.write("ackward.toml", config);
            let output = printed(&project.run_line("--client 4.4.0"));
            assert_eq!(
                [output.contains("consumer.override."), !output.contains("the worker")],
                [is_allowed; 2],
                "{output}"
            );
        }
    }
}
