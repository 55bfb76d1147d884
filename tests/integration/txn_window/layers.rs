//! A properties file that only writers in code load is a layer of those writers, and not a further client.

use super::{
    FITTING, all_text,
    prompt::accept_defaults,
    prompt_limits::INPUTS,
    reach::{SHARED, TILL, client, module, saved_window},
    run_in,
};
use crate::project::{Project, failing};

const WITH_ID: &str = "transactional.id=a\nacks=all\n";
const SHORT: &str = "transactional.id=a\ntransaction.timeout.ms=5000\n";
const SETS_FITTING: &str = "outSettings.put(\"transaction.timeout.ms\", \"450000\");";
const OWN_ID: &str = "outSettings.put(\"transactional.id\", \"a\");";
const UNREAD_CHANGES: &str = "Platform.adjust(outSettings);";

/// Returns the statements of a producer that loads the shared file, and then runs `statement`.
pub(super) fn loader(statement: &str) -> String {
    client("out", "KafkaProducer", &[]).replace("var out =", &format!("{statement}\nvar out ="))
}

fn count_answers(project: &Project, arguments: &str) -> usize {
    let run = run_in(project, &format!("{arguments} --format json"));
    run.json()["answers"].as_array().unwrap().len()
}

#[test]
fn a_timeout_that_every_loader_replaces_fails_no_window() {
    let project = module(SHORT, &[("Till", &loader(SETS_FITTING)), ("Audit", &loader(SETS_FITTING))]);
    run_in(&project, &format!(". {FITTING} --check")).assert_status(0);
    assert_eq!(count_answers(&project, &format!(". {FITTING}")), 2);

    project.write("ackward.toml", saved_window("till", SHARED));
    let run = run_in(&project, "--check --fail-on-unchecked");
    run.assert_status(0);
    assert!(!run.err.contains("leaves out"), "{}", run.err);
    project.run_line("check").assert_status(0);
}

#[test]
fn the_file_stays_a_client_if_its_timeout_may_reach_a_loader_unseen() {
    let under_unknown_condition = format!("if (Platform.isBatch(\"till\")) {SETS_FITTING}");
    let may_be_writer = loader(
        "outSettings.put(\"transactional.id\", System.getenv(\"ID\")); outSettings.remove(Platform.key());",
    );

    for (lines, till, audit, is_checked) in [
        (WITH_ID, loader(UNREAD_CHANGES), String::new(), true),
        (SHORT, loader(&format!("{SETS_FITTING} {UNREAD_CHANGES}")), String::new(), false),
        (SHORT, loader(&under_unknown_condition), String::new(), true),
        (WITH_ID, loader(&under_unknown_condition), String::new(), false),
        (SHORT, loader(SETS_FITTING), loader("outSettings.remove(\"transactional.id\");"), false),
        (SHORT, loader(SETS_FITTING), may_be_writer, true),
        (SHORT, String::new(), client("in", "KafkaConsumer", &[]), true),
    ] {
        let project = module(lines, &[("Till", &till), ("Audit", &audit)]);

        let run = run_in(&project, &format!(". {FITTING} --check"));
        assert_eq!(run.status == 1, is_checked, "{lines}{till}{audit}{}", all_text(&run));
    }
}

#[test]
fn a_window_guards_the_timeout_that_a_loader_passes_on() {
    let read = "outSettings.getProperty(\"transaction.timeout.ms\")";

    for value in
        [format!("Integer.parseInt({read})"), format!("System.getenv().getOrDefault(\"TIMEOUT\", {read})")]
    {
        let statement = format!("outSettings.put(\"transaction.timeout.ms\", {value});");
        let project = module(SHORT, &[("Till", &loader(&statement))]);

        let text = all_text(&run_in(&project, &format!("{SHARED} {FITTING} --fix --save")));
        assert!(project.read(SHARED).contains("=450000"), "{text}");

        project.write(SHARED, project.read(SHARED).replace("=450000", "=5000"));
        project.run_line("check").assert_status(1);
    }
}

#[test]
fn the_file_needs_no_window_once_its_writers_have_one() {
    for statement in ["", SETS_FITTING, UNREAD_CHANGES] {
        let lines = format!("{WITH_ID}transaction.timeout.ms=450000\n");
        let project = module(&lines, &[("Till", &loader(statement))]);
        project.write("ackward.toml", saved_window("till", TILL) + "timeout = '450s'\n");

        run_in(&project, "--check --fail-on-unchecked").assert_status(0);
    }
}

#[test]
fn check_suggests_no_sizing_for_the_file_of_a_writer_with_a_window() {
    let project = module(&format!("{WITH_ID}transaction.timeout.ms=450000\n"), &[("Till", &loader(""))]);
    assert!(project.run_line("check").out.contains("txn-window"));

    for file in [SHARED, TILL] {
        project.write("ackward.toml", saved_window("till", file));

        let run = project.run_line("check");
        assert!(!run.out.contains("txn-window"), "{file}: {}", run.out);
    }
}

#[test]
fn the_saved_maximum_of_a_writer_also_counts_for_the_file_that_it_loads() {
    let project = module(&format!("{WITH_ID}transaction.timeout.ms=1200000\n"), &[("Till", &loader(""))]);

    for file in [SHARED, TILL] {
        project.write("ackward.toml", saved_window("till", file).replace("'8m'", "'1h'\nbroker-max = '1h'"));
        assert_eq!(failing(&project, "check"), [""; 0], "{file}");
    }
}

#[test]
fn naming_the_file_with_its_consumer_or_by_a_flag_also_sizes_its_writers() {
    let sets_short = SETS_FITTING.replace("450000", "6000");

    for target in [format!("{SHARED} consumer.properties"), format!("--producer {SHARED}")] {
        for (lines, id) in [(WITH_ID, ""), ("acks=all\n", OWN_ID)] {
            let classes = [("Till", &*loader(&format!("{id}{sets_short}"))), ("Audit", &loader(id))];
            let project = module(lines, &classes);
            project.write("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=a\nenable.auto.commit=false\nisolation.level=read_committed\n");

            let text = all_text(&run_in(&project, &format!("{target} {FITTING} --fix --save")));
            assert!(
                project.read(TILL).contains("450000") && project.read(SHARED).contains("450000"),
                "{text}"
            );
            assert!(
                text.contains("src/main/java/Audit.java:8 set") && !text.contains("using one of"),
                "{text}"
            );
            run_in(&project, "--check --fail-on-unchecked").assert_status(0);
        }
    }
}

#[test]
fn under_a_flag_an_unknown_timeout_in_code_is_a_warning_unless_that_writer_was_picked() {
    let unknown = "outSettings.put(\"transaction.timeout.ms\", System.getenv(\"TIMEOUT\"));";

    for (id_line, id, status) in [("transactional.id=a\n", "", 0), ("", OWN_ID, 2)] {
        let lines = format!("acks=all\n{id_line}transaction.timeout.ms=450000\n");
        let project = module(&lines, &[("Till", &loader(&format!("{id}{unknown}"))), ("Vault", &loader(id))]);

        let run = run_in(&project, &format!("--producer {SHARED} {FITTING} --check"));
        run.assert_status(status);
        assert!(run.err.contains("src/main/java/Till.java:7"), "{}", run.err);
    }
}

#[test]
fn the_dialogue_for_a_flag_sizes_one_of_several_writers() {
    let project = module("acks=all\n", &[("Till", &loader(OWN_ID)), ("Audit", &loader(OWN_ID))]);

    let output = accept_defaults(&project, &format!("--producer {SHARED} --for plain {INPUTS}"), "3m");
    assert!(project.read("src/main/java/Audit.java").contains("450000"), "{output}");
    assert!(output.contains("using one of its 2 writers"), "{output}");
}

#[test]
fn a_loop_finds_the_consumer_beside_a_file_without_a_transactional_id() {
    for (class, targets) in [(String::new(), &[SHARED][..]), (loader(OWN_ID), &[SHARED, TILL])] {
        let project = module("acks=all\ntransaction.timeout.ms=450000\n", &[("Till", &class)]);
        let consumer = "bootstrap.servers=k:9092\ngroup.id=a\nmax.poll.interval.ms=30000\n";
        project.write("src/main/resources/consumer.properties", consumer);

        for target in targets {
            run_in(&project, &format!("{target} {FITTING} --for loop --check")).assert_status(1);
            run_in(&project, &format!("{target} {FITTING} --for plain --check")).assert_status(0);
        }
    }
}
