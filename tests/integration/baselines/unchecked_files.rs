//! A baseline loses an entry only if its finding is known to be gone.

use std::fs;

use crate::{
    hook::{CLIENT, java},
    project::Project,
};

const BASELINE: &str = "ackward-baseline.json";
const WEAK: &str = "bootstrap.servers=k:9092\nacks=1\n";
const BILLING: &str = "billing/src/main/resources/application.yml";
const WEAK_YAML: &str = "spring:\n  kafka:\n    bootstrap-servers: k:9092\n    producer:\n      acks: 1\n";

fn with_accepted_findings() -> Project {
    let project = Project::with(&[CLIENT, ("orders/producer.properties", WEAK), (BILLING, WEAK_YAML)]);
    project.run_line("--write-baseline").assert_status(0);
    project
}

/// Asserts whether each way to use the baseline keeps the finding of `BILLING`.
#[track_caller]
fn assert_keeps_billing(project: &Project, paths: &str, is_kept: bool) {
    let original = project.read(BASELINE);

    let run = project.run_line(&format!("{paths} --baseline {BASELINE}"));
    assert_eq!(!run.err.contains("stale"), is_kept, "{}", run.err);

    for flags in ["", "--baseline ackward-baseline.json", "--diff-base HEAD"] {
        let run = project.run_line(&format!("{paths} {flags} --write-baseline"));
        let has_entry = project.read(BASELINE).contains("spring.kafka.producer.acks");
        assert_eq!(has_entry, is_kept, "{flags}: {}", run.err);
        project.write(BASELINE, &original);
    }
}

#[test]
fn a_deleted_file_loses_its_entries_unless_the_run_fails() {
    let project = with_accepted_findings();
    project.commit();
    fs::remove_file(project.path().join(BILLING)).unwrap();

    assert_keeps_billing(&project, ".", false);
    assert_keeps_billing(&project, ". missing.properties", true);
}

#[test]
fn a_file_that_cannot_be_parsed_keeps_its_entries() {
    let project = with_accepted_findings();
    project.commit();
    project.write(BILLING, format!("{WEAK_YAML}     typo: [\n"));

    assert_keeps_billing(&project, ".", true);
}

#[test]
fn a_file_outside_a_sparse_checkout_keeps_its_entries() {
    let project = with_accepted_findings();
    project.commit();
    project.git(&["sparse-checkout", "set", "--cone", "orders"]);

    assert_keeps_billing(&project, ".", true);
}

#[test]
fn a_submodule_that_is_not_checked_out_keeps_its_entries() {
    let project = with_accepted_findings();
    project.git(&["init", "-q", "billing"]);
    project.git(&["-C", "billing", "add", "."]);
    project.git(&["-C", "billing", "commit", "-qm", "x"]);
    project.commit();

    fs::rename(project.path().join("billing"), project.path().join(".git/billing")).unwrap();
    fs::create_dir(project.path().join("billing")).unwrap();
    assert_keeps_billing(&project, ".", true);
}

#[test]
fn a_baseline_outside_a_sparse_checkout_is_not_replaced() {
    let project = with_accepted_findings();
    project.run_line("--write-baseline billing/known.json").assert_status(0);
    project.commit();
    project.git(&["sparse-checkout", "set", "--cone", "orders"]);

    let run = project.run_line("--write-baseline billing/known.json");
    run.assert_status(2);
    assert!(run.line().contains("sparse checkout"));
}

#[test]
fn a_typo_in_code_or_in_a_build_file_keeps_the_entries() {
    let pom = "<project><artifactId>a</artifactId><dependencies><dependency><groupId>org.apache.kafka</groupId>\
        <artifactId>kafka-clients</artifactId><version>3.0.0</version></dependency></dependencies></project>";
    let code = java("p.put(\"acks\", \"all\");");

    for (file, correct, typo) in
        [("pom.xml", "<dependencies>", "<dependencies"), ("src/main/java/A.java", "\"all\")", "\"all\"")]
    {
        let project = Project::repository(&[("pom.xml", pom), ("src/main/java/A.java", &code)]);
        project.run_line("--write-baseline").assert_status(0);
        project.write(file, project.read(file).replace(correct, typo));

        let run = project.run_line(&format!("--baseline {BASELINE} --write-baseline"));
        assert!(project.read(BASELINE).contains("idempotence-default-not-applied"), "{file}: {}", run.err);
    }
}
