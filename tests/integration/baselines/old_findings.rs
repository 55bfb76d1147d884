//! A baseline's entries under `--diff-base`, where findings can also be old without one.

use crate::{
    guarantees::{PRODUCER, findings},
    hook::{
        HOOK,
        review::{FILE, REQUIRE, assert_shows, committed, output},
        staged,
    },
    project::failing,
};

const WEAK: &str = "bootstrap.servers=k:9092\nclient.id=clicks\nacks=1\n";
const OLD: &str = "clicks/producer.properties";

#[test]
fn a_stale_entry_blocks_although_another_finding_of_its_rule_already_failed() {
    let project = staged(&[("ackward.toml", "client = '3.9.1'\nbaseline = 'b.json'\n"), (OLD, WEAK)], &[]);
    project.run_line("--write-baseline").assert_status(0);
    project.write("audit/producer.properties", WEAK.replace("clicks", "audit"));
    project.commit();
    project.git(&["mv", "clicks", "views"]);
    let report = project.json(HOOK);
    let paths: Vec<_> =
        report["findings"].as_array().unwrap().iter().map(|finding| &finding["path"]).collect();
    assert_eq!(paths, ["views/producer.properties"]);
}

#[test]
fn the_entry_of_an_old_finding_does_not_cover_its_copy() {
    let with_typos =
        |count| format!("bootstrap.servers=k:9092\nacks=all\n{}", "linger.mss=5\n".repeat(count));
    let config = ("ackward.toml", "client = '3.9.1'\nbaseline = 'b.json'\nignore = ['duplicate-key']\n");
    let project = staged(&[config, (OLD, &with_typos(1))], &[]);
    project.run_line("--write-baseline").assert_status(0);
    project.commit();
    project.write(OLD, with_typos(2));
    project.run_line("check").assert_status(1);
    project.run_line(HOOK).assert_status(1);
}

#[test]
fn findings_are_matched_by_profile_unless_the_baseline_omits_it() {
    let base = ("application.properties", "spring.kafka.bootstrap-servers=k:1\n");
    let project = staged(&[base, ("application-dev.properties", "spring.kafka.producer.acks=1\n")], &[]);
    project.run_line("check --write-baseline");
    let mut baseline: serde_json::Value =
        serde_json::from_str(&project.read("ackward-baseline.json")).unwrap();
    assert!(baseline["findings"][0].as_object_mut().unwrap().remove("profiles").is_some(), "{baseline}");
    project.write("old.json", baseline.to_string());
    project.run_line("check --baseline old.json").assert_status(0);
    project.git(&["mv", "application-dev.properties", "application-prod.properties"]);
    assert_eq!(findings(&project, "--diff-base HEAD", "idempotence-silently-off").len(), 1);
}

#[test]
fn a_baseline_entry_is_an_exception_but_an_old_finding_is_not() {
    let project = committed(&format!("client = '3.9.1'\nbaseline = 'ackward-baseline.json'\n{REQUIRE}"));
    project.run_line("check --write-baseline");
    project.write(FILE, format!("{PRODUCER}enable.idempotence=false\n"));
    project.commit();
    assert!(!output(&project, "concise --show-suppressed").contains("suppressed["));
    project.run_line("check --write-baseline");
    assert_shows(&project, "markdown", "| in the baseline |");
    project.commit();
    assert_shows(&project, "markdown", "### ackward: no new findings\n");
    assert_shows(&project, "concise --show-suppressed", "suppressed[requirement-not-met]");
    let json = project.json("check --show-suppressed");
    assert_eq!(json["suppressed"][0]["by"], "baseline");
    assert_eq!(json["summary"]["suppressed"], json["suppressed"].as_array().unwrap().len());
}

#[test]
fn an_entry_that_fits_an_old_and_a_new_finding_covers_the_old_one() {
    let config = (
        "ackward.toml",
        "client = '3.9.1'\nbaseline = 'b.json'\n[[require]]\nguarantees = ['read-committed']\n",
    );
    let channel = |name| format!("mp.messaging.incoming.{name}.connector=smallrye-kafka\n");
    let path = "application.properties";
    let project = staged(&[config, (path, &channel("tolls"))], &[]);
    project.run_line("--write-baseline").assert_status(0);

    // Before 0.10.1, entries did not name their clients.
    let mut baseline: serde_json::Value = serde_json::from_str(&project.read("b.json")).unwrap();
    assert!(baseline["findings"][0].as_object_mut().unwrap().remove("clients").is_some(), "{baseline}");
    project.write("b.json", baseline.to_string());
    project.commit();

    project.write(path, channel("fines") + &channel("tolls"));
    assert_eq!(failing(&project, HOOK), ["requirement-not-met application.properties:1"]);
}
