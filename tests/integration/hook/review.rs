//! A reviewer sees a weakened gate, new exceptions and new gaps, and nothing that is old.

use crate::guarantees::PRODUCER;
use crate::project::{Project, Run};

pub(crate) const REQUIRE: &str = "[[require]]\nguarantees = ['idempotent']\n";
pub(crate) const FILE: &str = "pay/producer.properties";
const UNREAD: &str = "import { Kafka } from 'kafkajs';\nconst kafka = new Kafka({ brokers: ['k:1'] });\n\
                      export const producer = kafka.producer();\n";

pub(crate) fn committed(config: &str) -> Project {
    let project = Project::with(&[("ackward.toml", config), (FILE, PRODUCER)]);
    project.commit();
    project
}

/// Returns both output streams of a passing comparison with the last commit.
pub(crate) fn output(project: &Project, format: &str) -> String {
    let run = project.run_line(&format!("check --client 3.9.1 --diff-base HEAD --format {format}"));
    assert_eq!(run.status, 0, "{}{}", run.out, run.err);
    run.out + &run.err
}

pub(crate) fn assert_shows(project: &Project, format: &str, expected: &str) {
    let text = output(project, format);
    assert!(text.contains(expected) && !text.contains("nothing to report"), "{expected}\n{text}");
}

fn require_linger(allowed: &str) -> String {
    format!("[[require]]\nsettings = {{ 'linger.ms' = {allowed} }}\n")
}

#[test]
fn a_weaker_policy_is_a_notice_and_a_stricter_one_is_not() {
    for (strict, weak, expected) in [
        (REQUIRE, "", "`idempotent` is no longer required for pay/producer.properties"),
        (REQUIRE, &*REQUIRE.replace("idempotent", "acks-all"), "`idempotent` is no longer required"),
        (REQUIRE, &format!("{REQUIRE}profiles = ['prod']"), "no longer required in every profile"),
        (&require_linger("{ min = 2, max = 9 }"), &require_linger("{ max = 9 }"), "to be at least 2"),
        (&require_linger("5"), &require_linger("[5, 6]"), "`linger.ms` is no longer required to be 5"),
        ("", "ignore = ['guarantee-lost']", "`guarantee-lost` is disabled"),
        ("", "select = ['duplicate-key']", "more are disabled"),
        ("", "severity = { guarantee-lost = 'info' }", "the severity of `guarantee-lost` is lower"),
        ("", "fail-on = 'error'", "`fail-on` is `error` instead of `warning`"),
        ("", "[[override]]\npaths = ['pay/**']\nfail-on = 'never'", "`fail-on` is `never`"),
        ("", "exclude = ['pay/']", "excluding `pay/`"),
        ("fail-on-unchecked = true", "", "`fail-on-unchecked` is no longer set"),
    ] {
        let project = committed(strict);
        project.write("ackward.toml", weak);
        assert_shows(&project, "concise", expected);
        project.commit();
        project.write("ackward.toml", strict);
        assert!(!output(&project, "concise").contains("weakened"), "{weak} to {strict}");
    }
}

#[test]
fn an_equivalent_policy_is_no_notice() {
    let project = committed(&(require_linger("{ min = 2, max = 9 }") + REQUIRE));
    let bounds = require_linger("{ max = 9 }") + &require_linger("{ min = 2 }");
    project.write("ackward.toml", format!("{REQUIRE}services = ['{FILE}']\n{bounds}paths = ['pay/**']"));
    assert!(!output(&project, "concise").contains("weakened"));
}

#[test]
fn every_way_out_of_a_requirement_is_shown_in_every_review_format() {
    let edits: [fn(&Project); 4] = [
        |project| project.git(&["rm", "-q", "ackward.toml"]),
        |project| project.write("pay/ackward.toml", "root = true"),
        |project| project.git(&["mv", FILE, "producer.properties"]),
        |project| project.write("ackward.toml", format!("{REQUIRE}services = ['b/pay/producer.properties']")),
    ];
    for edit in edits {
        let project = committed(&format!("{REQUIRE}paths = ['pay/']"));
        project.write("b/pay/producer.properties", "bootstrap.servers=other:1\nacks=all\n");
        project.commit();
        edit(&project);
        assert_shows(&project, "markdown", "### ackward: gate weakened\n");
        assert_shows(&project, "github", "ackward.toml,title=gate weakened::`idempotent`");
        assert_shows(&project, "json", "\"kind\": \"gate-weakened\"");
    }
}

#[test]
fn a_first_configuration_cannot_hide_a_new_file_unnoticed() {
    let project = Project::with(&[(FILE, PRODUCER)]);
    project.commit();
    project.write("ackward.toml", "exclude = ['new/']");
    project.write("new/producer.properties", "acks=0\n");
    assert_shows(&project, "text", "disables all checks for new/producer.properties");
}

#[test]
fn ignored_losses_and_requirements_stay_visible() {
    let project = committed(&format!("ignore = ['guarantee-lost', 'requirement-not-met']\n{REQUIRE}"));
    project.write(FILE, format!("{PRODUCER}enable.idempotence=false\n"));
    assert_shows(&project, "markdown", "### ackward: 1 info, guarantee lost, requirement ignored\n");
    assert_shows(&project, "text", "guarantee lost: the producer lost `idempotent`");
}

#[test]
fn only_new_gaps_are_notices() {
    let project = committed("");
    project.write("web/send.ts", UNREAD);
    assert_shows(&project, "github", "::notice file=web/send.ts");
    project.commit();
    let assert_silent = || {
        for format in ["text", "concise", "github", "markdown"] {
            assert!(!output(&project, format).contains("not checked"), "{format}");
        }
        assert_shows(&project, "json", "\"not_checked\": 1");
    };
    assert_silent();
    project.git(&["mv", "web", "site"]);
    project.write("site/send.ts", format!("\n\n{UNREAD}"));
    assert_silent();
    let mut command = project.command(&["check", "--diff-base=HEAD", "--format=github"]);
    assert_eq!(
        Run::of(command.arg(project.path()).current_dir(project.path().join("site")), b"").completed().out,
        ""
    );
}

#[test]
fn a_comment_is_listed_once_by_the_change_that_adds_it() {
    let project = committed(REQUIRE);
    let comment = "# ackward: ignore[idempotence-silently-off, requirement-not-met, guarantee-lost] @a | *b*";
    project.write(FILE, format!("{PRODUCER}{comment}\nacks=1\n"));
    assert_shows(&project, "markdown", "### ackward: 1 new exception\n");
    assert_shows(&project, "markdown", "| &#64;a \\| \\*b\\* |\n");
    project.commit();
    project.git(&["mv", "pay", "books"]);
    assert_shows(&project, "markdown", "### ackward: no new findings\n");
}

#[test]
fn a_huge_change_fits_in_a_comment_with_its_error_first() {
    let project = committed("");
    for number in 0..200 {
        let comment = format!("# ackward: ignore[idempotence-silently-off] {}", "#".repeat(900));
        project.write(
            &format!("s{number}/producer.properties"),
            format!("{PRODUCER}retrys=1\n{comment}\nacks=1\n"),
        );
    }
    project.write("z/application.yml", "spring.application.name: ledger\nspring.kafka.producer.acks: 7\n");
    let text = output(&project, "markdown --fail-on never");
    assert!(text.len() < 65_536 && text.contains("200 new exceptions") && !text.contains("\\`"), "{text}");
    assert!(text.contains("---|\n| ledger<br>`z/application.yml:2` | error |"), "{text}");
}

#[test]
fn a_comparison_shows_the_selector_that_selects_nothing() {
    let policy = "[[require]]\npaths = ['nope/**']\nguarantees = ['ordered']\n";
    let [before, after] = ["fail-on = 'never'\n", ""].map(|line| format!("client = '3.9.1'\n{line}{policy}"));
    let project = super::staged(
        &[("ackward.toml", &before), ("producer.properties", "acks=all\n")],
        &[("ackward.toml", &after)],
    );
    let out = project.run_line(super::HOOK).out;
    assert!(out.contains("paths = ['nope/**']"), "{out}");
}
