//! The interactive prompt, driven through a pseudo-terminal.

use std::process::Command;

use rexpect::{
    ReadUntil,
    session::{PtySession, spawn_command},
};

use crate::project::{Project, unwrapped};

const TIMEOUT_MS: Option<u64> = Some(20_000);
const TYPE: &str = "application?";
const INTERVAL: &str = "commit interval (";
const LATENCY: &str = "commit latency (";
const PAUSE: &str = " to survive (";
const VISIBILITY: &str = "visibility limit (";
const ESCAPE: &str = "\u{1b}";
const UP: &str = "\u{1b}[A";
const CTRL_A: &str = "\u{1}";
const CTRL_U: &str = "\u{15}";
const CTRL_W: &str = "\u{17}";

pub(super) fn start_session(project: &Project, flags: &[&str]) -> PtySession {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ackward"));
    command
        .arg("txn-window")
        .args(flags)
        .env("NO_COLOR", "1")
        .env("TERM", "xterm")
        .env("COLUMNS", "120")
        .current_dir(project.path());
    spawn_command(command, TIMEOUT_MS).unwrap()
}

/// Starts a session, and answers that the type of application is unknown.
fn start_without_type(project: &Project, flags: &[&str]) -> PtySession {
    let mut session = start_session(project, flags);
    session.exp_string(TYPE).unwrap();
    send_line(&mut session, "unknown");
    session
}

pub(super) fn send_line(session: &mut PtySession, text: &str) {
    session.send(text).unwrap();
    session.send("\r").unwrap();
    session.flush().unwrap();
}

fn reply_to(session: &mut PtySession, question: &str, reply: &str) {
    session.exp_string(question).unwrap();
    send_line(session, reply);
}

#[test]
fn the_prompt_collects_inputs_allows_changes_and_prints_the_command() {
    let project = Project::repository(&[]);
    let mut session = start_session(&project, &[]);
    session.exp_string(TYPE).unwrap();
    send_line(&mut session, "");
    session.exp_string(INTERVAL).unwrap();
    send_line(&mut session, "30x");
    session.exp_string("unknown unit").unwrap();
    session.exp_string(INTERVAL).unwrap();
    send_line(&mut session, "30s");
    session.exp_string(LATENCY).unwrap();
    send_line(&mut session, "12s");
    session.exp_string(PAUSE).unwrap();
    send_line(&mut session, "3m");
    session.exp_string(VISIBILITY).unwrap();
    send_line(&mut session, "480000");
    session.exp_string("add a unit").unwrap();
    session.exp_string(VISIBILITY).unwrap();
    send_line(&mut session, &format!("{UP}ms"));
    session.exp_string("Set these lines:\r\n  producer  transaction.timeout.ms=450000").unwrap();
    reply_to(&mut session, CHANGE, "yes");
    session.exp_string("what next?").unwrap();
    send_line(&mut session, "4");
    session.exp_string(PAUSE).unwrap();
    send_line(&mut session, "360s");
    // Match around the arrows between the numbers, because the session reads only ASCII.
    for moved in ["changed: floor 222 s ", " 402 s, best available 450 s ", " 470 s, stall 460 s "] {
        session.exp_string(moved).unwrap();
    }
    session.exp_string("what next?").unwrap();
    send_line(&mut session, "");
    reply_to(&mut session, WHICH, "");
    session
        .exp_string(
            "ackward txn-window --for plain --commit-interval 30s --commit-latency 12s --pause \
            360s --visibility 480s",
        )
        .unwrap();
    session.exp_eof().unwrap();
}

#[test]
fn escape_goes_back_and_invalid_input_repeats_the_prompt() {
    let project = Project::repository(&[]);
    let mut session = start_without_type(&project, &["--isolated", "--visibility", "480s"]);
    session.exp_string(INTERVAL).unwrap();
    send_line(&mut session, "5s");
    session.exp_string(LATENCY).unwrap();
    session.send(ESCAPE).unwrap();
    session.flush().unwrap();
    session.exp_string(INTERVAL).unwrap();
    send_line(&mut session, "0");
    for question in [LATENCY, PAUSE] {
        session.exp_string(question).unwrap();
        send_line(&mut session, "0");
    }
    session.exp_string("at least one must be positive").unwrap();
    session.exp_string(INTERVAL).unwrap();
    send_line(&mut session, "30s");
    session.exp_string("transaction.timeout.ms=60000").unwrap();
    reply_to(&mut session, CHANGE, "yes");
    session.exp_string("what next?").unwrap();
    send_line(&mut session, "2");
    session.exp_string(INTERVAL).unwrap();
    session.send(ESCAPE).unwrap();
    session.flush().unwrap();
    session.exp_string("what next?").unwrap();
    session.send(ESCAPE).unwrap();
    session.flush().unwrap();
    reply_to(&mut session, CHANGE, "");
    session
        .exp_string(
            "ackward txn-window --commit-interval 30s --commit-latency 0s --pause 0s --visibility 480s",
        )
        .unwrap();
    session.exp_eof().unwrap();
}

#[test]
fn an_answer_is_edited_as_in_a_shell() {
    let project = Project::repository(&[]);
    let flags = ["--isolated", "--commit-interval", "30s", "--commit-latency", "12s", "--visibility", "2h"];
    let mut session = start_without_type(&project, &flags);
    session.exp_string(PAUSE).unwrap();
    send_line(&mut session, &format!("oops{CTRL_U}1 h{CTRL_W}{CTRL_W}180s"));
    reply_to(&mut session, CHANGE, "yes");
    for (proposed, keys, floor) in
        [("180s", "20s".to_owned(), " 62 s"), ("20s", format!("{UP}{CTRL_A}7"), " 762 s")]
    {
        session.exp_string("what next?").unwrap();
        send_line(&mut session, "4");
        session.exp_string(&format!("restart)? [{proposed}]")).unwrap();
        send_line(&mut session, &keys);
        session.exp_string("changed: floor").unwrap();
        session.exp_string(floor).unwrap();
    }
    session.exp_string("what next?").unwrap();
    send_line(&mut session, "");
    reply_to(&mut session, WHICH, "");
    session.exp_string("--pause 720s").unwrap();
}

#[test]
fn a_hint_is_wrapped_between_words() {
    let project = Project::repository(&[]);
    let mut command =
        project.command(&["txn-window", "--isolated", "--for", "flink", "--commit-interval", "1s"]);
    command.stdin(std::process::Stdio::inherit()).env("TERM", "xterm").env("COLUMNS", "40");
    let mut session = spawn_command(command, TIMEOUT_MS).unwrap();
    session.exp_string("checkpoint)? ").unwrap();
    send_line(&mut session, "?");
    let hint = session.exp_string("checkpoint)? ").unwrap();
    assert!(
        hint.lines().filter(|line| line.starts_with("  ")).all(|line| line.trim_end().len() <= 40),
        "{hint}"
    );
    let words = unwrapped(&hint);
    assert!(words.contains("see End to End Duration under Checkpoints in Flink's web UI"), "{hint}");
}

#[test]
fn prompts_only_for_missing_inputs() {
    let project = Project::repository(&[]);
    let mut session = start_without_type(
        &project,
        &["--isolated", "--commit-interval", "30s", "--restart", "180s", "--visibility", "480s"],
    );
    session.exp_string(LATENCY).unwrap();
    send_line(&mut session, "12s");
    session.exp_string("transaction.timeout.ms=450000").unwrap();
    reply_to(&mut session, CHANGE, "");
    session.exp_string("--commit-latency 12s").unwrap();
    session.exp_eof().unwrap();
}

#[test]
fn ctrl_c_cancels_the_prompt() {
    let project = Project::repository(&[]);
    let mut session = start_session(&project, &["--isolated"]);
    session.exp_string(TYPE).unwrap();
    session.send("\u{3}").unwrap();
    session.flush().unwrap();
    let output = session.exp_eof().unwrap();
    assert!(output.contains("cancelled") && !output.contains("error"), "{output}");
}

#[test]
fn the_check_flag_disables_the_prompt() {
    let project = Project::repository(&[]);
    let mut session = start_session(&project, &["--isolated", "--check"]);
    session.exp_string("are missing").unwrap();
    session.exp_eof().unwrap();
}

#[test]
fn the_prompt_selects_a_client_and_has_no_defaults_for_measurements() {
    let project = Project::repository(&[("job.sql", &super::flink_job("", 900_000))]);
    let mut session = start_session(&project, &["."]);
    session.exp_string(LATENCY).unwrap();
    send_line(&mut session, "");
    session.exp_string(LATENCY).unwrap();
    send_line(&mut session, "2s");
    session.exp_string(PAUSE).unwrap();
    send_line(&mut session, "1m");
    session.exp_string(VISIBILITY).unwrap();
    send_line(&mut session, "");
    session.exp_string("keep properties.transaction.timeout.ms=900000").unwrap();
    session.exp_string(PLAN).unwrap();
    send_line(&mut session, "n");
    session.exp_string("--commit-latency 2s --restart 60s").unwrap();
    session.exp_eof().unwrap();
    assert!(!project.path().join("ackward.toml").exists());
}

#[test]
fn the_prompt_saves_the_inputs_of_the_chosen_client() {
    let job = super::flink_job("", 60_000) + &super::flink_job("", 60_000).replace("payouts", "refunds");
    let project = Project::repository(&[("job.sql", &job)]);
    let mut session = start_session(&project, &[]);
    for (question, reply) in [
        ("size which client's timeout?", "2"),
        (LATENCY, "12s"),
        (PAUSE, "3m"),
        (VISIBILITY, "8m"),
        (PLAN, "some"),
        (TIMEOUT, "no"),
        ("save the inputs? [no]", "yes"),
    ] {
        session.exp_string(question).unwrap();
        send_line(&mut session, reply);
    }
    session.exp_string("Wrote ackward.toml. The window does not fit yet").unwrap();
    session.exp_eof().unwrap();
    let report = project.json("check");
    let lines: Vec<_> = super::hook::misfits(&report).iter().map(|finding| &finding["line"]).collect();
    assert_eq!(lines, [16], "{}", project.read("ackward.toml"));
}

#[test]
fn the_prompt_discovers_the_flink_job_and_accepts_unknown_as_an_answer() {
    let project = Project::repository(&[("job.sql", &super::flink_job("", 900_000))]);
    let mut session = start_session(&project, &[]);
    for (question, reply) in [(LATENCY, "2s"), (PAUSE, "unknown"), (VISIBILITY, "unknown")] {
        session.exp_string(question).unwrap();
        send_line(&mut session, reply);
    }
    session.exp_string("No timeout can be recommended").unwrap();
    session.exp_string("--restart: pass a JobManager log").unwrap();
    session.exp_eof().unwrap();
}

const PASTED: &str = "30s\r12s\r3m\r8m";
pub(super) const PLAN: &str = "write this?";
pub(super) const CHANGE: &str = "change an input?";
pub(super) const WHICH: &str = "which is true, or can be made true?";
pub(super) const TIMEOUT: &str = "write the timeout?";
pub(super) const LIMITS: &str = "write the limits?";
pub(super) const SAVE: &str = "save the inputs?";

/// Gives each reply after its question, and returns the exit status and all output.
pub(super) fn converse(project: &Project, flags: &str, replies: &[(&str, &str)]) -> (i32, String) {
    let (mut session, mut output) =
        (start_session(project, &flags.split_whitespace().collect::<Vec<_>>()), String::new());
    for (question, reply) in replies {
        output += &session.exp_string(question).unwrap();
        send_line(&mut session, reply);
    }
    output += &session.exp_eof().unwrap();
    match session.process().wait().unwrap() {
        rexpect::process::WaitStatus::Exited(_, status) => (status, output),
        other => panic!("{other:?}"),
    }
}

/// Types the pause, and presses Enter at every other question.
pub(super) fn accept_defaults(project: &Project, flags: &str, pause: &str) -> String {
    answer_in_any_order(project, flags, pause, "")
}

/// Types the pause, and says yes to every offer.
pub(super) fn accept_all(project: &Project, flags: &str, pause: &str) -> String {
    answer_in_any_order(project, flags, pause, "yes")
}

/// Gives `reply` to each question whose default is no, and Enter to the others with a default. Returns all output, unwrapped.
fn answer_in_any_order(project: &Project, flags: &str, pause: &str, reply: &str) -> String {
    let mut session = start_session(project, &flags.split_whitespace().collect::<Vec<_>>());
    let mut pause = Some(pause);
    let mut output = String::new();
    loop {
        let mut ends = vec![ReadUntil::String("] ".into()), ReadUntil::EOF];
        ends.extend(pause.map(|_| ReadUntil::String(")? ".into())));
        let (before, end) = session.exp_any(ends).unwrap();
        output += &(before + &end);

        match &*end {
            "] " if output.ends_with("[no] ") => send_line(&mut session, reply),
            "] " => send_line(&mut session, ""),
            ")? " => send_line(&mut session, pause.take().unwrap()),
            _ => return unwrapped(&output),
        }
    }
}

fn unsized_producer() -> Project {
    Project::with(&[("producer.properties", "bootstrap.servers=kafka:9092\ntransactional.id=a\n")])
}

#[test]
fn pasted_answers_lead_to_a_written_timeout_and_saved_inputs() {
    for (flags, offers, is_edited, is_saved) in [
        ("producer.properties", &[(PLAN, "")][..], true, true),
        ("producer.properties", &[(PLAN, "no")], false, false),
        (".", &[(PLAN, "some"), (TIMEOUT, "no"), (SAVE, "y")], false, true),
        ("", &[(PLAN, "some"), (TIMEOUT, "yes"), (LIMITS, "no"), (SAVE, "no")], true, false),
        ("producer.properties --fix", &[(PLAN, "no")], true, false),
        ("--save", &[(PLAN, "no")], false, true),
        ("--fix --save", &[], true, true),
        ("--producer producer.properties --fix --save", &[], true, true),
        ("producer.properties --diff", &[], false, false),
    ] {
        let project = unsized_producer();
        let (status, output) =
            converse(&project, flags, &[&[(TYPE, ""), (INTERVAL, PASTED)], offers].concat());
        assert_eq!(status, 0, "{flags}: {output}");
        assert_eq!(
            project.read("producer.properties").contains("transaction.timeout.ms=450000"),
            is_edited,
            "{flags}"
        );
        assert_eq!(project.path().join("ackward.toml").exists(), is_saved, "{flags}");
        assert_eq!(project.run_line("check").status, i32::from(is_saved && !is_edited), "{flags}");
    }
}

#[test]
fn an_invalid_answer_drops_the_rest_of_a_paste() {
    let project = unsized_producer();
    let mut session = start_without_type(&project, &[]);
    session.exp_string(INTERVAL).unwrap();
    session.send("30\r1s\r2s\r3s\r").unwrap();
    session.flush().unwrap();
    session.exp_string("add a unit").unwrap();
    session.exp_string(INTERVAL).unwrap();
    send_line(&mut session, PASTED);
    session.exp_string("450000").unwrap();
}

#[test]
fn the_prompt_lowers_a_flink_timeout_only_if_the_user_accepts_its_price() {
    for (flags, offers, status, is_edited) in [
        ("--save", &[(PLAN, "")][..], 0, false),
        ("--save", &[(PLAN, "yes")], 0, true),
        ("--save --fix", &[], 1, false),
        ("--save --unsafe-fixes", &[(PLAN, "yes")], 0, true),
    ] {
        let project = Project::with(&[("job.sql", &super::flink_job("", 900_000))]);
        let (own, output) = converse(&project, flags, &[&[(LATENCY, "2s\r3m\r8m")], offers].concat());
        assert_eq!(
            (own, project.read("job.sql").contains("470000")),
            (status, is_edited),
            "{flags}: {output}"
        );
        let price = "the job survives an outage of 458 s instead of 888 s";
        assert_eq!(unwrapped(&output).matches(price).count(), 1, "{flags}: {output}");
        assert_eq!(output.contains("--unsafe-fixes"), offers.is_empty(), "{flags}: {output}");
    }
}

#[test]
fn the_chosen_type_counts_like_the_flag_and_a_question_mark_asks_again() {
    let project = unsized_producer();
    project
        .write("consumer.properties", "bootstrap.servers=kafka:9092\ngroup.id=g\nsession.timeout.ms=20000\n");
    let replies = [
        (TYPE, "loop"),
        ("offsets of consumer.properties? [no]", "yes"),
        (INTERVAL, "?"),
        (INTERVAL, PASTED),
        (PLAN, "?"),
        (PLAN, ""),
    ];
    let output = unwrapped(&converse(&project, "producer.properties", &replies).1);
    for text in
        ["Esc goes back", "measure from the first send()", "the broker's maximum, the sweep and the headroom"]
    {
        assert_eq!(output.matches(text).count(), 1, "{output}");
    }
    assert!(output.contains("session.timeout.ms 20000") && !output.contains("--for"), "{output}");
    assert!(project.read("ackward.toml").contains("for = \"loop\""));
}

#[test]
fn the_command_after_no_keeps_the_file() {
    let replies = [(TYPE, ""), (INTERVAL, PASTED), (PLAN, "no")];
    for arguments in ["", "producer.properties"] {
        let project = unsized_producer();
        let (_, output) = converse(&project, arguments, &replies);
        let (_, command) = output.rsplit_once("ackward txn-window ").unwrap();
        assert!(command.starts_with("producer.properties --for plain --commit-interval 30s"), "{output}");
        project.run_line(&format!("txn-window {} --fix", command.lines().next().unwrap())).assert_status(0);
        assert!(project.read("producer.properties").contains("transaction.timeout.ms=450000"));
    }
}

#[test]
fn profiles_with_the_window_of_their_base_are_one_choice() {
    let channel = "kafka.bootstrap.servers=k:9092\nmp.messaging.outgoing.a.connector=smallrye-kafka\n\
                   mp.messaging.outgoing.a.transactional.id=a\n%dev.mp.messaging.outgoing.a.linger.ms=5\n";

    for (production, first_question) in
        [("linger.ms=7", "Sizing src"), ("transaction.timeout.ms=9000", "size which")]
    {
        let text = format!("{channel}%prod.mp.messaging.outgoing.a.{production}\n");
        let project = Project::repository(&[("src/main/resources/application.properties", &text)]);

        start_session(&project, &["."]).exp_string(first_question).unwrap();
    }
}

#[test]
fn a_large_number_means_milliseconds_where_the_question_asks_for_a_setting() {
    let replies = [
        (LATENCY, "60000"),
        (LATENCY, "help"),
        (LATENCY, "12s"),
        (CHANGE, "yes"),
        ("what next?", "7"),
        ("? [900s]", "30"),
        ("? [900s]", "600000"),
        ("what next?", ""),
        (CHANGE, ""),
    ];
    let flags = "--isolated --for plain --commit-interval 30s --pause 20s --visibility 8m";
    let (_, output) = converse(&Project::new(), flags, &replies);

    assert_eq!(output.matches("add a unit").count(), 2, "{output}");
    assert_eq!(unwrapped(&output).matches("or type \"unknown\"").count(), 1, "{output}");
    assert!(output.contains("--pause 20s") && output.contains("--broker-max 600s"), "{output}");
}

#[test]
fn q_cancels_and_says_that_an_accepted_edit_was_not_written() {
    let project = unsized_producer();
    let replies =
        [(TYPE, ""), (INTERVAL, "30s\r12s\r20s\r8m"), (PLAN, "some"), (TIMEOUT, "yes"), (SAVE, "q")];
    let (_, output) = converse(&project, "", &replies);

    assert!(output.contains("cancelled; nothing was written"), "{output}");
    assert!(!project.read("producer.properties").contains("timeout"));
}

#[test]
fn a_wrong_answer_is_called_wrong_and_each_question_has_its_help() {
    let replies = [
        (TYPE, ""),
        (INTERVAL, PASTED),
        (PLAN, "yse"),
        (PLAN, "change"),
        ("what next?", "?"),
        ("what next?", ""),
        (PLAN, "some"),
        (TIMEOUT, ""),
        (LIMITS, "q"),
    ];
    let output = unwrapped(&converse(&unsized_producer(), "", &replies).1);

    assert!(output.contains("limits are max.block.ms and delivery.timeout.ms"), "{output}");
    assert!(
        output.contains("\"yse\" is not an answer") && output.contains("The sweep is how often"),
        "{output}"
    );
}

#[test]
fn escape_goes_back_to_the_choice_of_a_client_if_there_was_one() {
    let project = unsized_producer();
    let mut session = start_session(&project, &["."]);
    session.exp_string(TYPE).unwrap();
    session.send(ESCAPE).unwrap();
    session.flush().unwrap();
    session.exp_string("cancelled").unwrap();

    project.write("audit/producer.properties", "bootstrap.servers=kafka:9092\ntransactional.id=b\n");
    let mut session = start_session(&project, &["."]);
    reply_to(&mut session, "size which", "1");
    session.exp_string(TYPE).unwrap();
    session.send(ESCAPE).unwrap();
    session.flush().unwrap();
    reply_to(&mut session, "size which", "2");
    session.exp_string("Sizing producer.properties").unwrap();
}
