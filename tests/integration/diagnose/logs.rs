//! Start-up logs, recorded by `tests/harness/StartupLogs.java`.

use serde_json::{Value, json};

use super::{json_array, json_str, read_fixture, run_ackward};

const DOWNGRADED: &str = "producer acks=1";

/// Returns the log of the first recorded client whose description starts with `client`.
fn recorded_log(release: &str, client: &str) -> String {
    let all = read_fixture(&format!("logs/{release}.log"));
    all.split("## ")
        .find(|section| section.starts_with(client))
        .unwrap()
        .split_once('\n')
        .unwrap()
        .1
        .to_owned()
}

/// Returns the release, start-up outcome, guarantees and values of each client.
fn effective_clients(name: &str, contents: &str, flags: &[&str]) -> Vec<Value> {
    let output =
        run_ackward(&[&["effective", name, "--format=json", "--all"], flags].concat(), &[(name, contents)])
            .json();
    let summary = |client: &Value| {
        let values: Value = json_array(&client["settings"])
            .iter()
            .map(|setting| (json_str(&setting["key"]), setting["value"].clone()))
            .collect();
        json!([client["client"], client["construction"]["outcome"], client["guarantees"], values])
    };
    json_array(&output["files"]).iter().flat_map(|file| json_array(&file["clients"])).map(summary).collect()
}

/// Returns the rule and line of each warning and error.
fn findings(log: &str, flags: &[&str]) -> Vec<(String, usize)> {
    let output = run_ackward(&[&["app.log", "--format=json"], flags].concat(), &[("app.log", log)]).json();
    let findings = json_array(&output["findings"]).iter().filter(|finding| finding["severity"] != "info");
    findings
        .map(|finding| {
            (json_str(&finding["rule"]).to_owned(), finding["line"].as_u64().unwrap().try_into().unwrap())
        })
        .collect()
}

fn finding_at(rule: &str, log: &str, part: &str) -> (String, usize) {
    (rule.to_owned(), log.lines().position(|line| line.contains(part)).unwrap() + 1)
}

fn map_lines(log: &str, change: impl Fn(&str) -> String) -> String {
    log.lines().map(|line| change(line) + "\n").collect()
}

#[test]
fn a_log_gives_the_same_effective_values_as_its_configuration() {
    for release in ["0.10.2.2", "1.1.1", "2.4.1", "2.8.2", "3.0.0", "3.9.1", "4.4.0"] {
        for section in read_fixture(&format!("logs/{release}.log")).split("## ").skip(1) {
            let (description, log) = section.split_once('\n').unwrap();
            let (role, settings) = description.split_once(' ').unwrap();
            let common = log
                .lines()
                .filter(|line| line.contains("serializer = ") || line.contains("bootstrap.servers = "));
            let file = common
                .chain(settings.split(' '))
                .collect::<Vec<_>>()
                .join("\n")
                .replace(['[', ']'], "")
                .replace("class ", "");
            let expected = effective_clients(
                "c.properties",
                &file,
                &["--complete", "--client", release, "--role", role],
            );
            assert_eq!(effective_clients("-", log, &[]), expected, "{release} {description}");
        }
    }
}

#[test]
fn log_prefixes_and_json_wrappers_do_not_change_the_result() {
    for plain in [recorded_log("3.9.1", DOWNGRADED), recorded_log("3.0.0", "producer enable.idempotence")] {
        let events = |separator: &str| plain.replace("\n\t", separator);
        let json_events =
            map_lines(&events("¶"), |event| json!({ "message": event.replace('¶', "\n\t") }).to_string());
        let docker = |log: &str| map_lines(log, |line| json!({ "log": format!("{line}\n") }).to_string());
        let rules = |log: &str| {
            findings(log, &[]).into_iter().map(|(rule, _)| rule).collect::<std::collections::BTreeSet<_>>()
        };
        let expected = (effective_clients("-", &plain, &[]), rules(&plain));
        for reformatted in [
            map_lines(&plain, |line| format!("\u{1b}[36mshop-1  |\u{1b}[0m {line}\ndb-1    | retries = 0")),
            map_lines(&plain, |line| format!("[pod/shop-7d9/app] 2026-01-01T10:00:{}Z {line}", line.len())),
            map_lines(&plain, |line| format!("2026-01-01T10:00:00Z stdout F {line}")),
            map_lines(&plain, |line| format!("Jan 01 10:00:00 host java[7]: {line}")),
            map_lines(&plain, |line| format!("{}\r", line.trim())),
            map_lines(&json_events, |line| format!("shop-1  | {line}")),
            plain.replace("batch.size = 16384", "batch.size = 16384   <-- the default"),
            events(" "),
            plain.replace(['\n', '\t'], " "),
            events("#012#011"),
            docker(&plain),
            docker(&json_events),
        ] {
            assert_eq!(
                (effective_clients("-", &reformatted, &[]), rules(&reformatted)),
                expected,
                "{}",
                &reformatted[..400]
            );
        }
    }
}

#[test]
fn interleaved_containers_keep_their_own_releases() {
    let logs = [recorded_log("3.0.0", "producer"), recorded_log("3.9.1", "producer")];
    let line = |container: usize, index| {
        Some(format!("shop-{container} | {}\n", logs[container].lines().nth(index)?))
    };
    let mixed: String = (0..200).flat_map(|index| [line(0, index), line(1, index)]).flatten().collect();
    assert_eq!(
        effective_clients("-", &mixed, &["--client=4.4.0"]),
        logs.map(|log| effective_clients("-", &log, &[])).concat()
    );
}

#[test]
fn findings_point_at_the_logged_lines_and_nothing_is_fixed() {
    for (release, client, rule, part) in [
        ("3.0.0", "producer", "idempotence-default-not-applied", "enable.idempotence = true"),
        ("3.9.1", DOWNGRADED, "idempotence-silently-off", "acks = 1"),
        ("3.9.1", DOWNGRADED, "misspelt-key", "lingr.ms"),
    ] {
        let log = recorded_log(release, client);
        for flags in [&["--fix", "--unsafe-fixes"][..], &["--client=2.8.2"], &["--add-suppressions=known"]] {
            let found = findings(&log, flags);
            assert!(found.contains(&finding_at(rule, &log, part)), "{rule} {flags:?}: {found:?}");
        }
    }
}

#[test]
fn a_client_that_started_gets_no_startup_failure() {
    let started = recorded_log("3.9.1", "consumer group.id")
        .replace("heartbeat.interval.ms = 3000", "heartbeat.interval.ms = 50000");
    let failed = started.replace("Kafka version", "");
    assert_eq!(effective_clients("-", &started, &[])[0][1], "starts");
    assert_eq!(effective_clients("-", &failed, &[])[0][1], "refuses");
    let finding = finding_at("heartbeat-not-below-session", &started, "heartbeat.interval.ms");
    assert!(findings(&failed, &[]).contains(&finding) && !findings(&started, &[]).contains(&finding));
}

#[test]
fn keys_missing_from_a_truncated_dump_are_unknown() {
    let shortened = recorded_log("3.9.1", "consumer group.id").replace("\tenable.auto.commit = true", "...");
    assert_eq!(findings(&shortened, &[]), []);
    assert_eq!(effective_clients("-", &shortened, &[])[0][2]["auto_commit"], Value::Null);
}

#[test]
fn a_log_above_the_file_size_limit_is_streamed_and_repeats_are_merged() {
    let log =
        format!("INFO {}\n", "x".repeat(4090)).repeat(4200) + &recorded_log("3.9.1", DOWNGRADED).repeat(3);
    assert!(findings(&log, &[]).contains(&finding_at("idempotence-silently-off", &log, "acks = 1")));
    assert_eq!(effective_clients("-", &log, &[]).len(), 1);
}

#[test]
fn too_many_distinct_dumps_fail_the_run() {
    let dumps: Vec<_> = (0..501)
        .map(|size| format!("ProducerConfig values:\n\tbatch.size = {size}\nKafka version: 3.9.1\n"))
        .collect();
    assert_eq!(run_ackward(&["app.log"], &[("app.log", &dumps.concat())]).status, 2);
}

#[test]
fn logs_are_read_only_when_named() {
    let log = recorded_log("3.9.1", DOWNGRADED);
    assert_eq!(run_ackward(&["."], &[("app.log", &log)]).status, 0);
    assert_eq!(run_ackward(&["app.log"], &[("app.log", &log)]).status, 1);
}

#[test]
fn diff_compares_a_file_with_each_logged_client_on_the_logged_release() {
    let log = recorded_log("3.9.1", "producer enable.idempotence") + &recorded_log("3.9.1", DOWNGRADED);
    let output = run_ackward(
        &["diff", "producer.properties", "app.log"],
        &[("producer.properties", "acks=all\n"), ("app.log", &log)],
    );
    assert!(
        output.status == 1 && output.out.contains("acks") && !output.out.contains("linger.ms  "),
        "{}",
        output.out
    );
}

#[test]
fn logged_idempotence_is_unchecked_only_if_the_release_may_misreport_it() {
    let dump = |release| {
        let log = recorded_log(release, "producer enable.idempotence");
        let lines =
            log.lines().filter(|line| line.starts_with('\t') || line.contains("ProducerConfig values"));
        lines.collect::<Vec<_>>().join("\n")
    };
    let excerpt = "ProducerConfig values:\n\tacks = -1\n\tenable.idempotence = true\n";
    for (log, flags, has_gap) in [
        (dump("3.9.1"), &[][..], false),
        (dump("3.9.1"), &["--client=3.9.1"], false),
        (dump("2.8.2"), &[], false),
        (dump("3.0.0"), &[], true),
        (dump("3.0.0"), &["--client=3.0.0"], true),
        (excerpt.to_owned(), &["--client=3.1.0"], true),
        (excerpt.to_owned(), &["--client=3.9.1"], false),
        (format!("{excerpt}\tpartitioner.ignore.keys = false\n"), &[], false),
    ] {
        assert_eq!(findings(&log, flags), [], "{flags:?} {log}");
        let report =
            run_ackward(&[&["app.log", "--format=json"], flags].concat(), &[("app.log", &log)]).json();
        let gaps = report["not_checked"].to_string();
        assert_eq!(gaps.contains("enable.idempotence"), has_gap, "{flags:?} {log}");
    }
}

#[test]
fn idempotence_is_tracked_per_producer_in_any_log_layout() {
    let [default, explicit] =
        ["producer", "producer enable.idempotence"].map(|client| recorded_log("3.0.0", client));
    for plain in [format!("{default}{explicit}"), format!("{explicit}{default}")] {
        let plain = plain.replace("3.0.0", "3.1.0");
        let json_events = map_lines(&plain.replace("\n\t", "¶"), |event| {
            format!("[pod/shop-7d9/app] {}", json!({ "message": event.replace('¶', "\n\t") }))
        });
        for reformatted in [json_events, plain.replace(['\n', '\t'], " ")] {
            assert_eq!(effective_clients("-", &reformatted, &[]), effective_clients("-", &plain, &[]));
            let rules: Vec<String> = findings(&reformatted, &[]).into_iter().map(|(rule, _)| rule).collect();
            assert_eq!(rules, ["idempotence-default-not-applied"]);
        }
    }
}
