//! The limits of a client whose code loads its properties file, and then changes it.

use super::{
    hook::misfits,
    prompt::{LIMITS, SAVE, accept_all, accept_defaults},
    prompt_limits::{CONSUMER, INPUTS, PRODUCER, reply},
    reach::saved_window,
};
use crate::{
    hook::HOOK,
    poms::pom,
    project::{Project, unwrapped},
};

const PRODUCER_FILE: &str = "src/main/resources/producer.properties";
const CONSUMER_FILE: &str = "src/main/resources/consumer.properties";
const STREAMS_FILE: &str = "src/main/resources/streams.properties";
const SHORT_SESSION: &str = "p.put(\"session.timeout.ms\", \"10000\");";
const SHORT_POLL: &str = "p.put(\"max.poll.interval.ms\", \"20000\");";
const LONG_POLL: &str = "p.put(\"max.poll.interval.ms\", \"400000\");";
const SHORT_LINE: &str = "max.poll.interval.ms=20000";
const UNKNOWN_POLL: &str = "p.put(\"max.poll.interval.ms\", System.getenv(\"POLL\"));";
const OTHER_GROUP: &str = "p.put(\"group.id\", \"audit\");";
const SENDS_OFFSETS: &str =
    "client.poll(1); producer.sendOffsetsToTransaction(offsets, client.groupMetadata());";
const UNREAD_CHANGES: &str = "p.putAll(Platform.overrides());";

/// Adds a class that loads the file of a `role`, runs `statement`, creates `client`, and then runs `usage`.
fn add_loader(project: &Project, class: &str, role: &str, statement: &str, usage: &str) {
    let package = role.to_lowercase();
    let code = format!(
        "import org.apache.kafka.clients.{package}.*;\nclass {class} {{ void run() throws Exception {{\n\
         var p = new java.util.Properties();\np.load({class}.class.getResourceAsStream(\"/{package}.properties\"));\n\
         {statement}\nvar client = new Kafka{role}<>(p, keys, values);\n{usage}\n}} }}\n"
    );
    project.write(&format!("src/main/java/{class}.java"), code);
}

/// Returns a loop whose consumer's file has `line`, and is loaded once for each of the `statements`.
fn loop_with_loaders(line: &str, statements: &[&str]) -> Project {
    let project = Project::repository(&[
        ("pom.xml", &pom("kafka-clients")),
        (PRODUCER_FILE, PRODUCER),
        (CONSUMER_FILE, &format!("bootstrap.servers=k:9092\n{CONSUMER}{line}\n")),
    ]);
    for (index, statement) in statements.iter().enumerate() {
        add_loader(&project, &format!("Till{index}"), "Consumer", statement, "client.poll(1);");
    }
    project
}

/// Checks the window with the consumer's file named, and with that file found beside the producer's.
fn assert_check_status(project: &Project, status: i32) {
    for consumer in [CONSUMER_FILE, ""] {
        let flags = format!("--for loop {INPUTS} --pause 4s --timeout 450s --check");
        project.run_line(&format!("txn-window {PRODUCER_FILE} {consumer} {flags}")).assert_status(status);
    }
}

#[test]
fn the_shortest_known_poll_interval_of_the_loaders_counts() {
    let in_other_group = format!("{OTHER_GROUP}\n{SHORT_POLL}");

    for (line, statements, status) in [
        ("", &[SHORT_POLL][..], 1),
        ("", &["", SHORT_POLL], 1),
        ("", &[UNKNOWN_POLL], 0),
        ("", &[UNREAD_CHANGES], 0),
        (SHORT_LINE, &[UNREAD_CHANGES], 1),
        // The loop itself may load the file in a way that cannot be followed.
        (SHORT_LINE, &[LONG_POLL], 1),
        ("", &["", &*in_other_group], 0),
    ] {
        assert_check_status(&loop_with_loaders(line, statements), status);
    }
}

#[test]
fn only_the_loader_whose_offsets_are_sent_counts() {
    let in_other_group = format!("{OTHER_GROUP}\n{SHORT_POLL}");

    for (line, in_loop, in_other, status) in
        [("", "", SHORT_POLL, 0), ("", &*in_other_group, "", 1), (SHORT_LINE, LONG_POLL, "", 0)]
    {
        let project = loop_with_loaders(line, &[in_other]);
        add_loader(&project, "Loop", "Consumer", in_loop, SENDS_OFFSETS);
        assert_check_status(&project, status);
    }
}

#[test]
fn an_unknown_value_in_code_keeps_the_advice_for_the_file() {
    let project = loop_with_loaders(SHORT_LINE, &[]);
    add_loader(&project, "Loop", "Consumer", UNKNOWN_POLL, SENDS_OFFSETS);

    let report = unwrapped(
        &project.run_line(&format!("txn-window {PRODUCER_FILE} --for loop {INPUTS} --pause 3m")).out,
    );
    assert!(report.contains("max.poll.interval.ms=270000"), "{report}");
    assert!(
        report.contains("max.poll.interval.ms is unknown") && !report.contains("was not checked"),
        "{report}"
    );
}

#[test]
fn a_limit_that_code_replaces_is_not_written_to_the_file() {
    for statements in [&[SHORT_SESSION][..], &["", SHORT_SESSION], &[SHORT_SESSION, SHORT_SESSION]] {
        let project = loop_with_loaders("", statements);

        let arguments = format!("{PRODUCER_FILE} {CONSUMER_FILE} --for loop");
        let (_, output) = reply(&project, &arguments, &[(LIMITS, "yes"), (SAVE, "no")]);
        assert!(!project.read(CONSUMER_FILE).contains("session.timeout.ms"), "{output}");
        assert!(output.contains("survives a pause of at most 5 s"), "{output}");

        for (index, statement) in statements.iter().enumerate() {
            let place = format!("yourself in src/main/java/Till{index}.java: line 5");
            assert_eq!(output.contains(&place), !statement.is_empty(), "{output}");
        }
    }
}

#[test]
fn a_limit_that_code_leaves_alone_is_written_to_the_file() {
    for statements in [&["", ""][..], &[LONG_POLL]] {
        let project = loop_with_loaders("", statements);

        let arguments = format!("{PRODUCER_FILE} {CONSUMER_FILE} --for loop");
        let (_, output) = reply(&project, &arguments, &[(LIMITS, "yes"), (SAVE, "no")]);
        assert!(project.read(CONSUMER_FILE).contains("session.timeout.ms=210000"), "{output}");
        assert!(!output.contains("p.put") && !output.contains("survives a pause"), "{output}");
    }
}

#[test]
fn the_limit_that_code_gives_a_transactional_producer_counts() {
    for (removal, pause) in [("", "5 s"), ("p.remove(\"transactional.id\");", "25 s")] {
        let project = loop_with_loaders("", &[]);
        let statements = format!("p.put(\"max.block.ms\", \"10000\");\n{removal}");
        add_loader(&project, "Till", "Producer", &statements, "client.send(record);");

        let run = project
            .run_line(&format!("txn-window {PRODUCER_FILE} {CONSUMER_FILE} --for loop {INPUTS} --pause 3m"));
        assert!(
            unwrapped(&run.out).contains(&format!("allow a pause of at most {pause}")),
            "{}{}",
            run.out,
            run.err
        );
    }
}

#[test]
fn the_lowest_limit_of_two_branches_counts_in_one_report() {
    for [first, second] in [[30_000, 10_000], [10_000, 30_000]] {
        let project = loop_with_loaders("", &[]);
        let branches = format!(
            "if (Platform.isBatch()) p.put(\"max.block.ms\", \"{first}\"); else p.put(\"max.block.ms\", \"{second}\");"
        );
        add_loader(&project, "Till", "Producer", &branches, "client.send(record);");

        let run =
            project.run_line(&format!("txn-window src/main/java/Till.java --for plain {INPUTS} --pause 3m"));
        let report = unwrapped(&run.out);
        assert_eq!(report.matches("allow a pause of at most").count(), 1, "{report}");
        assert!(report.contains("now 10000 at src/main/java/Till.java:5"), "{report}");
        assert!(report.contains("allow a pause of at most 5 s"), "{report}");
    }
}

fn streams_with_loader(statements: &str) -> Project {
    let code = format!(
        "import org.apache.kafka.streams.*;\nclass Till {{ void run() throws Exception {{\n\
         var p = new java.util.Properties();\np.load(Till.class.getResourceAsStream(\"/streams.properties\"));\n\
         {statements}\nnew KafkaStreams(topology, p).start();\n}} }}\n"
    );
    Project::repository(&[
        ("pom.xml", &pom("kafka-streams")),
        (
            STREAMS_FILE,
            "bootstrap.servers=k:9092\napplication.id=till\nprocessing.guarantee=exactly_once_v2\n",
        ),
        ("src/main/java/Till.java", &code),
    ])
}

#[test]
fn the_session_of_streams_code_counts_only_with_exactly_once() {
    for (guarantee, pause) in [("exactly_once_v2", "5 s"), ("at_least_once", "25 s")] {
        let project = streams_with_loader(&format!(
            "{SHORT_SESSION}\np.put(\"processing.guarantee\", \"{guarantee}\");"
        ));

        let report =
            unwrapped(&project.run_line(&format!("txn-window {STREAMS_FILE} {INPUTS} --pause 3m")).out);
        assert!(report.contains(&format!("allow a pause of at most {pause}")), "{report}");
    }
}

#[test]
fn a_warning_about_the_poll_interval_of_streams_leaves_its_window_checked() {
    let project = streams_with_loader(SHORT_POLL);
    project.run_line(&format!("txn-window {STREAMS_FILE} {INPUTS} --pause 3m --save --fix"));
    assert!(project.read("ackward.toml").contains("[pipeline.transaction]"));

    let report = project.json("check").to_string();
    assert!(report.contains("poll-interval-below-session"), "{report}");
    assert!(!report.contains("the poll interval is unknown"), "{report}");
}

#[test]
fn a_prefixed_line_for_streams_also_raises_the_limit_in_code() {
    let project = streams_with_loader(SHORT_SESSION);

    let (_, output) =
        reply(&project, &format!("--streams {STREAMS_FILE}"), &[(LIMITS, "yes"), (SAVE, "yes")]);
    assert!(!output.contains("survives a pause of at most"), "{output}");
    assert!(!project.run_line("txn-window").out.contains("the client's limits"));
}

/// Sizes and saves a file and the code that loads it, with the `path` of either.
fn size_loaded_file(path: &str) -> (Project, String) {
    let project = loop_with_loaders("", &[]);
    add_loader(&project, "Till", "Producer", "p.put(\"max.block.ms\", \"10000\");", "client.send(record);");
    project.write(PRODUCER_FILE, format!("{PRODUCER}transaction.timeout.ms=150000\n"));

    let output = accept_defaults(&project, &format!("{path} --for plain {INPUTS}"), "3m");
    assert!(output.contains("The timeout fits, but") && !output.contains("which client"), "{output}");
    (project, output)
}

/// Returns a file and its only loader, with a window whose `id` names the file.
fn window_with_id_of_file() -> Project {
    let (project, _) = size_loaded_file(PRODUCER_FILE);
    let window = saved_window("till", PRODUCER_FILE)
        .replace("producer =", "id = 'dues/producer/producer'\nproducer =");

    project.write("ackward.toml", window);
    project
}

#[test]
fn after_enter_an_application_that_loads_its_files_has_nothing_left_to_do() {
    for path in [".", PRODUCER_FILE, "src/main/java/Till.java"] {
        for own_timeout in ["", "p.put(\"transaction.timeout.ms\", \"20000\");"] {
            let project = loop_with_loaders("", &[""]);
            add_loader(&project, "Till", "Producer", own_timeout, "client.send(record);");

            let output = accept_defaults(&project, &format!("{path} --for loop {INPUTS}"), "3m");
            assert!(output.contains("The window fits.") && !output.contains("at most"), "{path}: {output}");
            assert_eq!(project.read(PRODUCER_FILE).contains("450000"), own_timeout.is_empty(), "{output}");
            assert!(project.read(CONSUMER_FILE).contains("session.timeout.ms=210000"), "{output}");

            let again = project.json("txn-window");
            assert!(
                again["advice"]["action"] == "keep" && again["pause_limits"].is_null(),
                "{output}\n{again}"
            );
            project.run_line("check").assert_status(0);
        }
    }
}

#[test]
fn check_holds_the_window_that_was_saved_for_a_file_or_its_loader() {
    for path in ["src/main/java/Till.java", PRODUCER_FILE] {
        let (project, _) = size_loaded_file(path);
        assert!(project.json("txn-window")["floor_ms"].is_number(), "{path}: JSON has one result");

        for (in_file, in_code, expected) in
            [(450_000, None, 0), (150_000, None, 1), (150_000, Some(450_000), 0)]
        {
            let statement = in_code.map(|value| format!("p.put(\"transaction.timeout.ms\", \"{value}\");"));
            add_loader(&project, "Till", "Producer", &statement.unwrap_or_default(), "client.send(record);");
            project.write(PRODUCER_FILE, format!("{PRODUCER}transaction.timeout.ms={in_file}\nmax.block.ms=210000\ndelivery.timeout.ms=210000\n"));

            assert_eq!(misfits(&project.json("check")).len(), expected, "{path}: {in_file}, {in_code:?}");
            project.run_line("txn-window --check").assert_status(i32::from(expected > 0));
        }
    }
}

#[test]
fn code_with_its_own_timeout_is_named_but_not_held_to_the_window_of_its_file() {
    let project = window_with_id_of_file();
    add_loader(
        &project,
        "Audit",
        "Producer",
        "p.put(\"transaction.timeout.ms\", \"20000\");",
        "client.send(record);",
    );

    assert_eq!(misfits(&project.json("check")).len(), 0);
    let notes = unwrapped(&project.run_line("txn-window --fix").err);
    assert!(notes.contains("leaves out") && notes.contains("Audit.java"), "{notes}");
    assert!(project.read("src/main/java/Audit.java").contains("20000"));
}

#[test]
fn a_timeout_that_only_code_without_transactions_keeps_is_not_reported() {
    let project = window_with_id_of_file();
    let statements = "p.put(\"transactional.id\", \"till\"); p.put(\"transaction.timeout.ms\", \"450000\");";
    project.write(PRODUCER_FILE, "bootstrap.servers=k:9092\n");
    add_loader(&project, "Till", "Producer", statements, "client.send(record);");

    for (in_other, expected) in [("", 0), ("p.put(\"transactional.id\", \"audit\");", 1)] {
        add_loader(&project, "Audit", "Producer", in_other, "client.send(record);");
        assert_eq!(misfits(&project.json("check")).len(), expected, "{in_other}");
    }
}

#[test]
fn a_new_timeout_for_code_that_was_not_sized_is_an_unsafe_fix() {
    let project = window_with_id_of_file();
    project.write(PRODUCER_FILE, PRODUCER);
    add_loader(&project, "Audit", "Producer", "", "client.send(record);");

    project.run_line("check --fix").assert_status(1);
    project.run_line("txn-window --fix").assert_status(1);
    assert_eq!(project.read(PRODUCER_FILE), PRODUCER);

    project.run_line("check --fix --unsafe-fixes");
    assert!(project.read(PRODUCER_FILE).contains("transaction.timeout.ms=450000"));
}

#[test]
fn a_file_and_its_loader_survive_the_same_pause() {
    for path in ["src/main/java/Till.java", PRODUCER_FILE] {
        let (_, output) = size_loaded_file(path);

        assert!(output.contains("survives a pause of at most 5 s"), "{output}");
        assert!(output.contains("yourself in src/main/java/Till.java: line 5"), "{output}");
    }
}

#[test]
fn only_a_loop_without_an_offset_reset_is_told_that_it_can_lose_records() {
    let in_code = "p.put(\"auto.offset.reset\", \"earliest\");";

    for (line, statements, driver, is_warned) in [
        ("", &[][..], "loop", true),
        ("", &[], "plain", false),
        ("auto.offset.reset=latest", &[], "loop", false),
        ("auto.offset.reset=${RESET}", &[], "loop", false),
        ("", &[in_code], "loop", false),
        ("", &[in_code, ""], "loop", true),
    ] {
        let project = loop_with_loaders(line, statements);
        let before = project.read(CONSUMER_FILE);

        let flags = format!("{PRODUCER_FILE} --for {driver} {INPUTS} --pause 3m --save --fix");
        let report = unwrapped(&project.run_line(&format!("txn-window {flags}")).out);
        let advice = "set auto.offset.reset=earliest; a new group then reads the whole topic";
        assert_eq!(report.contains(advice), is_warned, "{line} {statements:?}: {report}");

        assert_eq!(project.read(CONSUMER_FILE), before);
        assert!(!project.json("check").to_string().contains("until its first commit"));
    }
}

#[test]
fn the_timeout_and_the_limits_of_code_go_in_the_file_that_it_loads() {
    let project = loop_with_loaders("", &[]);
    add_loader(&project, "Till", "Producer", "", "client.send(record);");
    let code = project.read("src/main/java/Till.java");

    let output = accept_all(&project, &format!("src/main/java/Till.java --for plain {INPUTS}"), "3m");
    let lines = "transaction.timeout.ms=450000\nmax.block.ms=210000\ndelivery.timeout.ms=210000\n";
    assert_eq!(project.read(PRODUCER_FILE), format!("{PRODUCER}{lines}"), "{output}");
    assert_eq!(project.read("src/main/java/Till.java"), code);
    assert!(!output.contains("survives a pause of at most"), "{output}");
}

#[test]
fn a_file_that_is_not_always_loaded_does_not_get_the_timeout() {
    let project = loop_with_loaders("", &[]);
    add_loader(
        &project,
        "Till",
        "Producer",
        "p.put(\"transactional.id\", \"till\");",
        "client.send(record);",
    );
    let path = "src/main/java/Till.java";
    project.write(path, project.read(path).replace("p.load(", "if (Platform.isLocal()) p.load("));

    project
        .run_line(&format!("txn-window {path} --commit-interval 190s --commit-latency 12s --pause 20s --fix"))
        .assert_status(0);
    assert_eq!(project.read(PRODUCER_FILE), PRODUCER);
    assert!(project.read(path).contains("450000"));
}

#[test]
fn a_new_line_is_unsafe_if_another_writer_outside_tests_loads_the_file() {
    for (directory, status) in [("main", 1), ("test", 0)] {
        let project = loop_with_loaders("", &[]);
        add_loader(&project, "Till", "Producer", "", "client.send(record);");
        let other = project.read("src/main/java/Till.java").replace("Till", "Audit");
        project.write(&format!("src/{directory}/java/Audit.java"), other);

        project
            .run_line(&format!("txn-window src/main/java/Till.java {INPUTS} --pause 3m --fix"))
            .assert_status(status);
        assert_eq!(project.read(PRODUCER_FILE).contains("450000"), status == 0, "{directory}");
    }
}

#[test]
fn the_timeout_may_move_between_a_file_and_its_only_loader() {
    let in_code = "p.put(\"transaction.timeout.ms\", \"450000\");";

    for [before, after] in [["", in_code], [in_code, ""]] {
        let project = window_with_id_of_file();
        add_loader(&project, "Till", "Producer", before, "client.send(record);");
        project.run_line("txn-window --check --fail-on-unchecked").assert_status(0);
        project.commit();

        add_loader(&project, "Till", "Producer", after, "client.send(record);");
        project.git(&["add", "."]);
        project.run_line(HOOK).assert_status(0);

        add_loader(&project, "Audit", "Producer", "", "client.send(record);");
        project.git(&["add", "."]);
        let report = project.json(HOOK).to_string();
        assert!(
            report.contains("no longer covers this code") && !report.contains("\"not-checked\""),
            "{report}"
        );
    }
}

#[test]
fn enter_chooses_a_loop_if_the_code_that_loads_the_file_sends_offsets() {
    let project = loop_with_loaders("", &[]);
    let consumer = "var q = new java.util.Properties(); q.load(Till.class.getResourceAsStream(\"/consumer.properties\"));\n\
        var reader = new org.apache.kafka.clients.consumer.KafkaConsumer<>(q, keys, values);\n\
        reader.poll(1); client.sendOffsetsToTransaction(offsets, reader.groupMetadata());";
    // The unread changes make the dialogue size the file, whose own type is unknown.
    add_loader(&project, "Till", "Producer", UNREAD_CHANGES, consumer);

    let output = accept_defaults(&project, &format!(". {INPUTS}"), "3m");
    assert!(output.contains("application? [loop]"), "{output}");
    assert!(project.read(CONSUMER_FILE).contains("session.timeout.ms=210000"), "{output}");
}
