//! Inputs from producer, broker, Streams, Connect and latency files, and from `ackward.toml`.

use serde_json::json;

use super::run_in;
use crate::project::{Project, Run};

const FLOOR: &str = "--isolated --commit-interval 30s --commit-latency 12s --restart 180s";

#[test]
fn a_producer_and_a_broker_file_make_a_gate() {
    let producer = "transactional.id=ledger\ntransaction.timeout.ms=60000\n";
    let broker = "process.roles=broker\ntransaction.max.timeout.ms=600000\ntransaction.timeout.ms=1\n";
    let folder = Project::repository(&[("producer.properties", producer), ("server.properties", broker)]);
    let run = run_in(
        &folder,
        &format!("{FLOOR} producer.properties server.properties --client 3.9.1 --check --format json"),
    );
    assert_eq!((run.status, run.err.as_str()), (1, ""));
    let given = run.json();
    assert_eq!(given["inputs"]["timeout_ms"], 60_000);
    assert_eq!(given["inputs"]["broker_max_ms"], 600_000);
    assert_eq!(given["origins"]["timeout"], "producer.properties:2 (transaction.timeout.ms)");
    let note =
        given["notes"].as_array().unwrap().iter().find(|note| note["path"] == "server.properties").unwrap();
    assert_eq!((&note["severity"], &note["line"]), (&json!("warning"), &json!(3)));
    assert_eq!(note["rule"], "client-key-in-broker");
}

#[test]
fn the_release_is_said_once_where_it_was_assumed() {
    let folder = Project::repository(&[("p.properties", "transactional.id=a\n")]);
    let run = run_in(&folder, &format!("{FLOOR} --producer p.properties"));
    assert!(
        run.err.starts_with("note: 1 file was read as kafka-clients ")
            && run.err.contains("the newest known"),
        "{}",
        run.err
    );
}

#[test]
fn conflicts_say_both_and_which_wins() {
    let folder = Project::repository(&[("server.properties", "transaction.max.timeout.ms=600000\n")]);
    let run = run_in(&folder, &format!("{FLOOR} --broker server.properties --broker-max 700s --format json"));
    assert_eq!(run.json()["inputs"]["broker_max_ms"], 700_000);
    assert!(run.out.contains(
        "the broker's maximum is 700 s from --broker-max and 600 s from server.properties:1 \
         (transaction.max.timeout.ms): using the first"
    ));
}

#[test]
fn a_broker_release_brings_its_defaults() {
    let folder = Project::repository(&[]);
    for (release, sweep) in [("2.4.1", 60_000), ("2.5.0", 10_000), ("4.1.2", 10_000)] {
        let run = run_in(&folder, &format!("{FLOOR} --broker-version {release} --format json"));
        assert_eq!(run.json()["inputs"]["sweep_ms"], sweep, "{release}");
    }
}

#[test]
fn a_value_that_cannot_be_is_said_at_its_line() {
    let folder = Project::repository(&[
        ("b.properties", "broker.id=0\ntransaction.max.timeout.ms=0\n"),
        ("s.properties", "commit.interval.ms=-1\n"),
    ]);
    let broker = run_in(&folder, &format!("{FLOOR} --broker b.properties"));
    assert_eq!(broker.status, 2);
    let says = "error: b.properties:2 (transaction.max.timeout.ms) is 0 ms: a broker accepts 1 to 2147483647 for \
         transaction.max.timeout.ms\n";
    assert_eq!(broker.err, says);
    let streams =
        run_in(&folder, "--isolated --streams s.properties --client 3.9.1 --commit-latency 1s --restart 1s");
    assert_eq!(
        streams.err,
        "error: s.properties:1 (commit.interval.ms) is −1 ms: a duration cannot be negative\n"
    );
}

#[test]
fn a_key_that_strayed_into_a_brokers_file_is_told_there() {
    let broker = "process.roles=broker\nnode.id=1\nlog.dirs=/x\ntransaction.timeout.ms=1000\n";
    let folder = Project::repository(&[("server.properties", broker)]);
    let run = run_in(&folder, &format!("{FLOOR} server.properties --format json"));
    assert_eq!(run.json()["inputs"]["timeout_ms"], json!(null));
    assert_eq!(run.json()["notes"][0]["line"], 4, "{}", run.out);
}

#[test]
fn a_gate_does_not_pass_over_what_it_cannot_read() {
    let folder =
        Project::repository(&[("p.properties", "transactional.id=a\ntransaction.timeout.ms=${env:T}\n")]);
    let flags = format!("{FLOOR} --visibility 480s --producer p.properties --client 4.1.2");
    let open = run_in(&folder, &flags);
    assert_eq!(open.status, 0);
    assert!(
        open.out.starts_with("transaction.timeout.ms=?  ") && open.out.contains("  unknown: keep it"),
        "{}",
        open.out
    );
    assert!(!open.out.contains("refuses"), "{}", open.out);
    let gate = run_in(&folder, &format!("{flags} --check"));
    assert_eq!(gate.status, 2);
    assert!(
        gate.err.contains(
            "p.properties:2: transaction.timeout.ms has an unknown value; specify it with --timeout"
        )
    );
    assert_eq!(run_in(&folder, &format!("{flags} --check --timeout 450s")).status, 0);
}

#[test]
fn a_release_refuses_the_guarantees_that_it_does_not_know() {
    let folder =
        Project::repository(&[("s.properties", "application.id=a\nprocessing.guarantee=exactly_once\n")]);
    let flags = "--isolated --streams s.properties --commit-latency 100ms --restart 1s --check";
    assert_eq!(run_in(&folder, &format!("{flags} --client 3.9.2")).status, 0);
    let gone = run_in(&folder, &format!("{flags} --client 4.0.0"));
    assert_eq!(gone.status, 1);
    assert!(gone.out.contains("[streams-guarantee-unknown]"), "{}", gone.out);
}

#[test]
fn streams_reads_only_its_prefix() {
    let bare = "application.id=a\nprocessing.guarantee=exactly_once_v2\ncommit.interval.ms=20000\n\
        transaction.timeout.ms=60000\n";
    let right = "application.id=a\nprocessing.guarantee=exactly_once_v2\ncommit.interval.ms=20000\n\
        producer.transaction.timeout.ms=60000\n";
    let folder = Project::repository(&[("bare.properties", bare), ("right.properties", right)]);
    let flags = "--isolated --commit-latency 2s --restart 5s --visibility 120s --check --client 3.9.1";
    let refused = run_in(&folder, &format!("{flags} bare.properties"));
    assert_eq!(refused.status, 1);
    assert!(refused.out.contains("[streams-commit-interval-too-long]"), "{}", refused.out);
    assert_eq!(run_in(&folder, &format!("{flags} right.properties")).status, 0);
}

#[test]
fn answers_differ_by_release_where_the_client_does() {
    let folder =
        Project::repository(&[("app.properties", "application.id=a\nprocessing.guarantee=exactly_once\n")]);
    let flags = "--isolated --commit-latency 2s --restart 5s --streams app.properties --client 2.4.0..2.8.2 \
        --format json";
    let given = run_in(&folder, flags).json();
    let timeouts: Vec<_> =
        given["answers"].as_array().unwrap().iter().map(|answer| &answer["inputs"]["timeout_ms"]).collect();
    assert_eq!(timeouts, [&json!(60_000), &json!(10_000)]);
    assert_eq!(given["answers"][1]["clients"][0], "2.6.0");
}

#[test]
fn a_connect_source_with_an_interval_boundary() {
    let connector = "connector.class=x.Y\ntransaction.boundary=interval\n";
    let worker = "group.id=c\nbootstrap.servers=a:1\nexactly.once.source.support=enabled\n\
        offset.flush.interval.ms=60000\n";
    let folder = Project::repository(&[("connector.properties", connector), ("worker.properties", worker)]);
    let flags = "--isolated --commit-latency 5s --restart 10s --worker worker.properties --connector \
        connector.properties --client 3.9.1";
    let run = run_in(&folder, &format!("{flags} --check --format json"));
    assert_eq!(run.status, 1, "a minute between commits does not fit into a minute's timeout");
    let given = run.json();
    assert_eq!(
        (&given["inputs"]["commit_interval_ms"], &given["inputs"]["timeout_ms"]),
        (&json!(60_000), &json!(60_000))
    );
    assert_eq!(given["timeout_key"], "producer.override.transaction.timeout.ms");
    let run = run_in(
        &folder,
        "--isolated --commit-latency 5s --restart 10s --worker worker.properties --client 3.9.1 --format json",
    );
    assert_eq!(run.json()["timeout_key"], "producer.transaction.timeout.ms", "as the worker's file has it");
}

#[test]
fn flinks_hour_is_above_the_brokers_quarter() {
    let folder = Project::repository(&[]);
    let run = run_in(
        &folder,
        "--isolated --for flink --checkpoint-interval 30s --longest-checkpoint 12s --restart 180s -v",
    );
    assert!(run.out.contains("the default of 3,600 s is above the broker's maximum"), "{}", run.out);
    assert!(run.out.contains("Flink resumes and commits the same transaction"), "{}", run.out);
}

#[test]
fn latencies_come_with_their_sample_size() {
    let rows: Vec<String> = (1..=1_000).map(|value| format!("{value},{}", value * 10)).collect();
    let table = format!("n,commit ms\n{}\n", rows.join("\n"));
    let folder = Project::repository(&[("l.csv", table.as_str())]);
    let flags = "--isolated --commit-interval 30s --restart 180s --latencies l.csv --format json";
    let given = run_in(&folder, &format!("{flags} --latency-column 2")).json();
    assert_eq!(given["inputs"]["commit_latency_ms"], 9_990);
    assert_eq!(given["latencies"]["samples"], 1_000);
    assert!(given["latencies"]["warning"].as_str().unwrap().contains("1000 samples"), "{given}");
    let p99 =
        run_in(&folder, &format!("{flags} --latency-column n --latency-percentile p99 --latency-unit s"))
            .json();
    assert_eq!(p99["inputs"]["commit_latency_ms"], 990_000);
    assert_eq!(p99["latencies"]["warning"], json!(null));
    assert_eq!(run_in(&folder, flags).status, 2, "which column?");
}

const PROJECT: &str = "\
[[pipeline]]
name = \"ledger\"
producer = \"conf/producer.properties\"
[pipeline.transaction]
commit-interval = \"30s\"
commit-latency = \"12s\"
restart = \"180s\"
visibility = \"480s\"

[[pipeline]]
name = \"no-transactions\"
";

#[test]
fn a_project_gates_its_pipelines() {
    let folder = Project::repository(&[("ackward.toml", PROJECT)]);
    let producer = "conf/producer.properties";
    folder.write(producer, "transactional.id=a\ntransaction.timeout.ms=450000\n");
    let passes = run_in(&folder, "--check --format json");
    assert_eq!(passes.status, 0, "{}{}", passes.out, passes.err);
    assert_eq!(passes.json()["pipeline"], "ledger");
    folder.write(producer, "transactional.id=a\n");
    let below =
        Run::of(folder.command(&["txn-window", "--check"]).current_dir(folder.path().join("conf")), b"");
    assert_eq!(below.status, 1, "found upwards, and the default is judged");
    let unknown = run_in(&folder, "--pipeline ledgre");
    assert_eq!(unknown.status, 2);
    assert!(
        unknown.err.contains("has no pipeline ledgre; it has ledger and no-transactions"),
        "{}",
        unknown.err
    );
}

#[test]
fn every_producer_of_a_pipeline_is_judged() {
    let one = PROJECT.replace("producer = \"conf/producer.properties\"", "producers = [\"a.properties\"]");
    let files = [
        ("ackward.toml", one.as_str()),
        ("a.properties", "transactional.id=a\ntransaction.timeout.ms=450000\n"),
        ("b.properties", "transactional.id=b\ntransaction.timeout.ms=990000\n"),
    ];
    let folder = Project::repository(&files);
    let run = run_in(&folder, "--check --format json");
    assert_eq!(
        (run.status, &run.json()["pipeline"], &run.json()["inputs"]["timeout_ms"]),
        (0, &json!("ledger"), &json!(450_000))
    );
    folder.write("ackward.toml", one.replace("[\"a.properties\"]", "[\"a.properties\", \"b.properties\"]"));
    let run = run_in(&folder, "--check");
    assert_eq!(run.status, 1, "{}", run.out);
    for said in
        ["ledger (a.properties)", "ledger (b.properties)", "above the default maximum, too long: 90 s"]
    {
        assert!(run.out.contains(said), "{said}: {}", run.out);
    }
}

#[test]
fn a_broken_project_is_named_with_its_line() {
    let folder = Project::repository(&[(
        "ackward.toml",
        "[[pipeline]]\nname = \"a\"\n[pipeline.transaction]\nrestart = \"3x\"\n",
    )]);
    let run = run_in(&folder, "--check");
    assert_eq!(run.status, 2);
    assert!(run.err.contains("ackward.toml:4:") && run.err.contains("unknown unit"), "{}", run.err);
}

#[test]
fn nothing_in_a_file_steers_the_terminal() {
    let folder =
        Project::repository(&[("p.properties", "transactional.id=a\ntransaction.timeout.ms=\\u001b[31m1\n")]);
    for format in ["text", "json", "markdown", "svg"] {
        let run = run_in(
            &folder,
            &format!("{FLOOR} --producer p.properties --client 3.9.1 --check --format {format}"),
        );
        assert_eq!(run.status, 1, "{format}: {}", run.err);
        assert!(!run.out.contains('\u{1b}'), "{format}");
        assert!(run.out.contains("is not an integer"), "{format}: {}", run.out);
    }
}

#[test]
fn the_release_comes_from_the_project_or_its_build_files() {
    let app = "application.id=a\nprocessing.guarantee=exactly_once\n";
    let pom = "<project><dependencies><dependency>\
               <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId>\
               <version>2.5.1</version></dependency></dependencies></project>\n";
    let flags = "--commit-latency 2s --restart 5s --streams app.properties --format json";
    let built = Project::repository(&[("app.properties", app), ("pom.xml", pom)]);
    let run = run_in(&built, flags);
    assert_eq!(run.json()["clients"], json!(["2.5.1"]));
    assert_eq!(run.json()["inputs"]["timeout_ms"], 60_000, "as Streams 2.5.1 has it");
    assert!(run.err.contains("read as kafka-clients 2.5.1 (pom.xml:1"), "{}", run.err);
    let said = Project::repository(&[
        ("app.properties", app),
        ("pom.xml", pom),
        ("ackward.toml", "client = \"2.8.2\"\n"),
    ]);
    let run = run_in(&said, flags);
    assert_eq!((run.json()["clients"].clone(), run.err.as_str()), (json!(["2.8.2"]), ""));
}
