//! A move must not change a client's release unnoticed.

use super::{RELIES_ON_DEFAULT, UNKNOWN, pom, rules};
use crate::project::{Project, unwrapped};

const CONFIG: &str = "client = '3.9.1'\n[[override]]\npaths = ['refunds/**']\nclient = '3.6.2'\n";
const HOOK: &str = "check --staged --diff-base HEAD";

/// Commits `files`, and then stages the move of the service `refunds` to `returns`.
fn moved(files: &[(&str, &str)]) -> Project {
    let project = Project::repository(
        &[&[("ackward.toml", CONFIG), ("refunds/producer.properties", RELIES_ON_DEFAULT)], files].concat(),
    );
    project.commit();
    project.git(&["mv", "refunds", "returns"]);
    project
}

fn stage(project: &Project, name: &str, text: &str) {
    project.write(name, text);
    project.git(&["add", name]);
}

#[test]
fn a_move_out_of_an_override_is_blocked_with_both_releases() {
    let project =
        moved(&[("refunds/consumer.properties", "bootstrap.servers=kafka:9092\ngroup.id=refunds\n")]);
    assert_eq!(rules(&project, HOOK), [UNKNOWN; 2]);

    let out = unwrapped(&project.run_line(HOOK).out);
    assert_eq!(out.matches("kafka-clients 3.9.1 replaces kafka-clients 3.6.2").count(), 2, "{out}");
}

#[test]
fn a_move_passes_if_the_override_is_edited_or_removed() {
    for config in
        [&CONFIG.replace("refunds", "returns"), &CONFIG.replace("3.6.2", "3.7.0"), "client = '3.9.1'\n"]
    {
        let project = moved(&[]);
        stage(&project, "ackward.toml", config);
        assert_eq!(rules(&project, HOOK), [""; 0], "{config}");
    }
}

#[test]
fn a_move_passes_only_if_it_edits_the_own_build() {
    let project = moved(&[("refunds/pom.xml", &pom("refunds", "3.7.0"))]);
    assert_eq!(rules(&project, HOOK), [UNKNOWN]);

    stage(&project, "returns/pom.xml", &pom("refunds", "3.9.1"));
    assert_eq!(rules(&project, HOOK), [""; 0]);
}

#[test]
fn only_a_new_comment_accepts_a_move() {
    let commented =
        format!("# ackward: ignore-file[{UNKNOWN}] the service was upgraded\n{RELIES_ON_DEFAULT}");
    let project = moved(&[]);
    stage(&project, "returns/producer.properties", &commented);
    project.run_line(HOOK).assert_status(0);

    let project = moved(&[("refunds/producer.properties", &commented)]);
    assert_eq!(rules(&project, HOOK), [UNKNOWN]);
}

#[test]
fn the_command_that_the_hook_prints_accepts_a_move() {
    let project = moved(&[]);
    project.run_line("check --diff-base HEAD --add-suppressions=upgraded");
    project.git(&["add", "."]);
    project.run_line(HOOK).assert_status(0);
}

#[test]
fn a_move_passes_if_the_release_stays_or_the_client_is_a_test() {
    let project = moved(&[("ackward.toml", &CONFIG.replace("3.6.2", "3.9.1"))]);
    project.run_line(HOOK).assert_status(0);

    let project = Project::repository(&[
        ("ackward.toml", CONFIG),
        ("refunds/src/test/resources/producer.properties", RELIES_ON_DEFAULT),
    ]);
    project.commit();
    project.git(&["mv", "refunds", "returns"]);
    project.run_line(HOOK).assert_status(0);
}

#[test]
fn only_a_move_excuses_an_override_that_matches_no_file() {
    let project = moved(&[("ackward.toml", &CONFIG.replace("3.6.2", "3.9.1"))]);
    assert!(project.run_line(HOOK).err.contains("`refunds/**` matches no file"));
    assert_eq!(rules(&project, "check"), ["requirement-not-proved"]);

    stage(&project, "ackward.toml", &CONFIG.replace("3.6.2", "3.9.1").replace("refunds", "retruns"));
    assert_eq!(rules(&project, HOOK), ["requirement-not-proved"]);

    project.git(&["reset", "--hard"]);
    project.git(&["rm", "-r", "refunds"]);
    assert_eq!(rules(&project, HOOK), ["requirement-not-proved"]);
}

#[test]
fn a_later_override_for_a_client_that_stays_is_no_move() {
    let project =
        Project::repository(&[("ackward.toml", CONFIG), ("refunds/producer.properties", RELIES_ON_DEFAULT)]);
    project.commit();
    stage(
        &project,
        "ackward.toml",
        &format!("{CONFIG}[[override]]\npaths = ['*.properties']\nclient = '3.7.0'\n"),
    );
    project.run_line(HOOK).assert_status(0);
}

#[test]
fn a_merge_does_not_introduce_the_move_of_its_other_parent() {
    let project =
        Project::repository(&[("ackward.toml", CONFIG), ("refunds/producer.properties", RELIES_ON_DEFAULT)]);
    project.commit();
    project.git(&["switch", "-c", "rename"]);
    project.git(&["mv", "refunds", "returns"]);
    project.commit();
    project.git(&["switch", "-"]);
    project.git(&["merge", "--no-ff", "--no-commit", "rename"]);
    project.run_line(HOOK).assert_status(0);
}
