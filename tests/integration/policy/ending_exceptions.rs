//! After its last day, a comment or a baseline's entry covers nothing.

use serde_json::json;

use super::{
    FILE, QUIET_HOOK, WEAK, assert_has,
    baseline_fields::{entries, entry, project},
    output,
};
use crate::{
    hook::{CLIENT, staged},
    project::Project,
};

const ENDED: &str = "its exception ended on 2020-01-31";

fn commented(comments: &[&str]) -> String {
    let lines = comments.iter().map(|comment| ["# ackward: ", comment, "\n"].concat());
    WEAK.replace("acks", &(lines.collect::<String>() + "acks"))
}

#[test]
fn a_comment_covers_its_finding_until_its_day() {
    let check = |reasons: &[&str], status| {
        let comments: Vec<_> =
            reasons.iter().map(|reason| format!("ignore[idempotence-silently-off] {reason}")).collect();
        let text = commented(&comments.iter().map(String::as_str).collect::<Vec<_>>());
        output(&Project::with(&[CLIENT, (FILE, &text)]), "check --format concise --show-info", status)
    };
    check(&["until=9999-01-31 migrating"], 0);
    check(&["until 2020-01-31"], 0);
    check(&["until=2020-01-31 migrating", "until=9999-01-31 still migrating"], 0);

    let ended = check(&["until=2020-01-31 migrating"], 1);
    assert_has(&ended, ENDED);
    assert!(!ended.contains("suppression-unused"), "{ended}");

    let invalid = check(&["until=31.01.2099 migrating"], 1);
    assert_has(
        &invalid,
        "producer.properties:2:1: warning[suppression-malformed] `until=31.01.2099` is not a date",
    );
    assert_has(&invalid, "idempotence-silently-off");
}

#[test]
fn a_merged_finding_names_the_end_once() {
    let policy = "client = '3.9.1'\n[[require]]\nguarantees = ['idempotent']\n";
    let text =
        commented(&["ignore[idempotence-silently-off, requirement-not-met:idempotent] until=2020-01-31 why"]);
    let printed =
        output(&Project::with(&[("ackward.toml", policy), (FILE, &text)]), "check --format concise", 1);
    assert_eq!(printed.matches(ENDED).count(), 1, "{printed}");
}

#[test]
fn an_entry_that_has_ended_stays_until_a_reason_renews_it() {
    let ended = entry(&json!({ "until": "2020-01-31", "reason": "migrating", "ticket": 7 }));
    let project = project(std::slice::from_ref(&ended));
    let printed = output(&project, "check", 1);
    assert_has(&printed, ENDED);
    assert!(!printed.contains("stale"), "{printed}");

    for flags in ["", "--baseline ackward-baseline.json", "--reason undated"] {
        output(&project, &format!("check {flags} --write-baseline"), 1);
        assert_eq!(entries(&project), std::slice::from_ref(&ended), "{flags}");
    }
    project.run(&["--write-baseline", "--reason", "until=9999-01-31 delayed"]).assert_status(0);
    assert_eq!(
        entries(&project),
        [entry(&json!({ "until": "9999-01-31", "reason": "delayed", "ticket": 7 }))]
    );
}

#[test]
fn an_invalid_date_in_a_baseline_is_reported_at_its_line() {
    for date in [json!("next week"), json!(2099)] {
        let project = project(&[entry(&json!({ "until": date }))]);
        let line =
            project.read("ackward-baseline.json").lines().position(|line| line.contains("until")).unwrap()
                + 1;
        let printed = output(&project, "check", 1);
        assert_has(&printed, &format!("ackward-baseline.json:{line}: `until` is not a date"));
        assert_has(&printed, "its exception has an invalid date");
    }
}

#[test]
fn the_hook_names_an_ended_exception_and_blocks_no_other_change() {
    let text = commented(&["ignore[idempotence-silently-off] until=2020-01-31 migrating"]);
    let by_comment = Project::with(&[CLIENT, (FILE, &text)]);
    for project in [by_comment, project(&[entry(&json!({ "until": "2020-01-31" }))])] {
        project.write("README.md", "Orders\n");
        project.commit();
        for (path, line) in [("README.md", "More\n"), (FILE, "linger.ms=5\n")] {
            project.write(path, project.read(path) + line);
            project.git(&["add", "."]);
            let printed = output(&project, QUIET_HOOK, 0);
            assert_has(
                &printed,
                "producer.properties: exception ended: a plain run reports `idempotence-silently-off`",
            );
            assert_has(&printed, ENDED);
        }
    }
}

#[test]
fn a_later_day_is_a_new_exception() {
    let [before, after] = ["9998", "9999"]
        .map(|year| commented(&[&format!("ignore[idempotence-silently-off] until={year}-01-31 migrating")]));
    let project = staged(&[CLIENT, (FILE, &before)], &[(FILE, &after)]);
    assert_has(&output(&project, "check --diff-base HEAD --format markdown", 0), "until 9999-01-31");
    assert_eq!(output(&project, QUIET_HOOK, 0), "");
}

#[test]
fn neither_a_move_nor_a_baseline_renews_an_exception() {
    let moved = project(&[entry(&json!({ "until": "2020-01-31" }))]);
    moved.commit();
    moved.git(&["mv", FILE, "a-producer.properties"]);
    output(&moved, "check --diff-base HEAD --write-baseline", 0);
    assert_has(&output(&moved, "check --write-baseline", 1), ENDED);

    let by_comment = project(&[]);
    by_comment.write(FILE, commented(&["ignore[idempotence-silently-off] until=2020-01-31 migrating"]));
    assert_has(&output(&by_comment, "check --write-baseline", 1), ENDED);
    by_comment.run(&["--write-baseline", "--reason", "until=9999-01-31 delayed"]).assert_status(0);
}
