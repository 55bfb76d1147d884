//! A gate that judged nothing does not pass.

use crate::project::{Project, failing};

const PRODUCER: &str = "bootstrap.servers=k:9092\nenable.idempotence=true\n";
const RELEASE: &str = "client = '3.9.1'\n";

#[test]
fn a_requirement_over_directories_needs_a_client_outside_tests() {
    let project = Project::with(&[
        ("ackward.toml", RELEASE),
        ("config/README.md", "Moved.\n"),
        ("conf/producer.properties", PRODUCER),
        ("tests/producer.properties", PRODUCER),
    ]);
    project.commit();
    for (arguments, status) in [
        ("config --require idempotent", 2),
        ("config --require idempotent --quiet --format concise", 2),
        ("tests --require idempotent", 2),
        ("conf --require idempotent --quiet --format concise", 0),
        ("config", 0),
        ("config/README.md --require idempotent", 0),
        ("config --require idempotent --diff-base HEAD", 0),
    ] {
        project.run_line(&format!("check {arguments}")).assert_status(status);
    }
}

#[test]
fn a_check_of_the_window_needs_a_window() {
    const INPUTS: &str = "--commit-interval 1s --commit-latency 1s --pause 5s";
    let project = Project::repository(&[
        ("ackward.toml", RELEASE),
        ("plain/producer.properties", PRODUCER),
        ("ledger/producer.properties", "bootstrap.servers=k:9092\ntransactional.id=ledger\n"),
    ]);
    for arguments in ["ledger/producer.properties", "ledger", "plain", &format!("plain {INPUTS}")] {
        project.run_line(&format!("txn-window {arguments} --check")).assert_status(2);
    }
    project.run_line(&format!("txn-window ledger {INPUTS} --check")).assert_status(0);
}

#[test]
fn a_block_that_decides_how_clients_are_read_must_match_a_file() {
    for (block, fails) in [
        ("[[override]]\npaths = ['biling/**']\nclient = '3.0.0'", true),
        ("[[override]]\npaths = ['biling/**']\nrole = 'producer'", true),
        ("[[override]]\npaths = ['biling/**']\nignore = ['duplicate-key']", false),
        ("[[override]]\npaths = ['billing/**']\nclient = '3.0.0'", false),
        ("[[properties]]\nfiles = ['biling/{name}.properties']", true),
        ("[[properties]]\nfiles = ['comon.properties', 'billing/{name}.properties']", true),
        ("[[properties]]\nfiles = ['comon/{name}.properties', '{service}/{name}.properties']", false),
        ("[[properties]]\nfiles = ['billing/{name}.properties', 'local.properties']", false),
    ] {
        let policy = format!("{RELEASE}{block}\n");
        let project =
            Project::repository(&[("ackward.toml", &policy), ("billing/producer.properties", PRODUCER)]);
        let expected = Vec::from_iter(fails.then_some("requirement-not-proved ackward.toml:3"));
        assert_eq!(failing(&project, "check"), expected, "{block}");

        // A run over a part of the project cannot know that.
        project.run_line("check billing").assert_status(0);

        let excused =
            policy.replacen("]]\n", "]]\n# ackward: ignore[requirement-not-proved] comes later\n", 1);
        project.write("ackward.toml", excused);
        project.run_line("check").assert_status(0);
    }
}
