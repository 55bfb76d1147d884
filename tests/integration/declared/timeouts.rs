//! Environments with the same window are sized once, and the result applies to each of them.

use super::{CONFIG, ORDERS, OWN, PROD, STRONG};
use crate::{hook::HOOK, project::Project};

const BLOCK: &str =
    "client = '3.9.1'\n[[properties]]\nfiles = ['env/{env}.properties', '{service}/producer.properties']\n";
const PIPELINE: &str = "[[pipeline]]\nname = 'p'\nproducer = 'orders/producer.properties'\n\
                        [pipeline.transaction]\ncommit-interval = '5s'\ncommit-latency = '5s'\nrestart = '20s'\n";
const DEV: &str = "env/dev.properties";

fn project_with_timeout(timeout: u32, tables: &str) -> Project {
    Project::repository(&[
        (CONFIG.0, &format!("{BLOCK}{tables}")),
        (DEV, STRONG),
        ("env/prod.properties", STRONG),
        (ORDERS, &format!("transactional.id=t\ntransaction.timeout.ms={timeout}\n")),
    ])
}

fn messages(project: &Project) -> Vec<String> {
    let report = project.json("check");
    report["findings"].as_array().unwrap().iter().map(|one| one["message"].to_string()).collect()
}

#[test]
fn a_misfit_is_reported_and_accepted_for_each_environment() {
    let project = project_with_timeout(10_000, PIPELINE);
    let messages = messages(&project);
    assert!(messages.len() == 1 && messages[0].contains("dev and prod"), "{messages:?}");
    for (path, status) in [(DEV, 1), (".", 0)] {
        project.run(&[path, "--write-baseline=b.json"]).assert_status(0);
        project.run_line("--baseline b.json").assert_status(status);
        project.run_line("--baseline b.json --profile prod").assert_status(status);
    }
    project.run_line("--fix --unsafe-fixes").assert_status(0);
}

#[test]
fn renaming_or_adding_an_environment_keeps_the_result_of_a_window() {
    for timeout in [60_000, 10_000] {
        let project = project_with_timeout(timeout, PIPELINE);
        project.commit();
        project.git(&["mv", DEV, "env/staging.properties"]);
        project.run_line(HOOK).assert_status(0);
        project.write("env/prod-us.properties", STRONG);
        project.git(&["add", "."]);
        project.run_line(HOOK).assert_status(0);
    }
}

#[test]
fn a_profile_keeps_the_window_of_a_file_that_looks_like_a_consumer() {
    let block = "client = '3.9.1'\n[[properties]]\nfiles = ['base.properties', '{env}.properties']\n";
    let pipeline = PIPELINE.replace(ORDERS, "base.properties").replace("'5s'", "'50s'");
    let project = Project::with(&[
        (CONFIG.0, &format!("{block}{pipeline}")),
        ("base.properties", "bootstrap.servers=k:9092\ngroup.id=g\n"),
        ("prod.properties", "client.id=prod\n"),
    ]);
    assert!(project.run_line("--profile prod").out.contains("transaction-timeout-does-not-fit"));
}

#[test]
fn a_known_broker_maximum_applies_to_each_environment() {
    let saved = project_with_timeout(1_000_000, &format!("{PIPELINE}broker-max = '1h'\n"));
    assert_eq!(messages(&saved), [""; 0]);

    let project = project_with_timeout(1_000_000, "");
    assert_eq!(messages(&project).len(), 1);
    project.write(
        "kafka/server.properties",
        "broker.id=1\nlog.dirs=/data\ntransaction.max.timeout.ms=3600000\n",
    );
    assert_eq!(messages(&project), [""; 0]);
}

#[test]
fn a_window_is_not_checked_if_a_profile_leaves_out_its_environment() {
    let project = Project::with(&[
        (CONFIG.0, &format!("{}{}", CONFIG.1, PIPELINE.replace(ORDERS, PROD))),
        (ORDERS, STRONG),
        ("orders/dev/producer.properties", OWN),
        (PROD, "transactional.id=t\ntransaction.timeout.ms=10000\n"),
    ]);
    project.run_line("--profile dev").assert_status(0);
    project.run_line("--profile prod").assert_status(1);
    for (selection, status) in [("--pipeline=p", 0), (PROD, 2)] {
        let run = project.run(&["txn-window", selection, "--profile=dev"]);
        run.assert_status(status);
        assert!(run.err.contains("--profile leaves out its environment"), "{}", run.err);
    }
}
