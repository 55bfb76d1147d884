//! A comment or a baseline for one service leaves the others alone.

use super::{BILLING, COMMON, CONFIG, ORDERS, OWN, STRONG, WEAK};
use crate::{hook::HOOK, project::Project};

const REQUIRE: &str = "[[require]]\nguarantees = ['idempotent']\n";

#[test]
fn a_shared_line_gets_a_comment_only_if_all_its_clients_have_the_finding() {
    for requirement in ["", REQUIRE] {
        for (billing, selection, is_shared) in [
            (OWN, ".", true),
            (STRONG, ".", false),
            (OWN, "orders", false),
            (OWN, "--exclude=billing", false),
        ] {
            let config = format!("{}{requirement}", CONFIG.1);
            let project =
                Project::with(&[(CONFIG.0, &config), (COMMON, WEAK), (ORDERS, OWN), (BILLING, billing)]);
            project.run(&[selection, "--add-suppressions=accepted"]).assert_status(0);
            assert_eq!(project.read(COMMON) != WEAK, is_shared);
            assert_eq!(project.read(ORDERS).contains("\nacks=1\n"), !is_shared && !requirement.is_empty());
            project.write(BILLING, OWN);
            project.run(&[]).assert_status(i32::from(!is_shared));
        }
    }
}

#[test]
fn a_comment_for_one_environment_goes_in_the_file_of_that_environment() {
    let [base, dev, prod] = ["conf/base.properties", "conf/dev.properties", "conf/prod.properties"];
    for requirement in ["", REQUIRE] {
        let config = format!(
            "client = '3.9.1'\n{requirement}[[properties]]\nfiles = ['{base}', 'conf/{{env}}.properties']"
        );
        for selection in [dev, "--profile=dev", "--exclude=prod.properties"] {
            let project = Project::with(&[(CONFIG.0, &config), (base, WEAK), (dev, OWN), (prod, OWN)]);
            project.run(&[selection, "--add-suppressions=accepted"]).assert_status(0);
            assert_eq!(project.read(base), WEAK);
            project.run(&[prod]).assert_status(1);
        }
    }
}

#[test]
fn no_line_is_repeated_if_that_would_change_another_environment() {
    let config = format!(
        "client = '3.9.1'\n{REQUIRE}[[properties]]\nfiles = ['{{env}}.properties', '{{service}}/producer.properties']"
    );
    let project = Project::with(&[
        (CONFIG.0, &config),
        ("dev.properties", "enable.idempotence=false\n"),
        ("prod.properties", STRONG),
        (ORDERS, OWN),
        (BILLING, "enable.idempotence=true\n"),
    ]);
    let run = project.run_line("--add-suppressions=accepted");
    run.assert_status(1);
    assert!(run.err.contains("change the value of another environment"), "{}", run.err);
    assert!(
        !project.read(ORDERS).contains("enable.idempotence") && !project.read(ORDERS).contains("requirement")
    );
}

#[test]
fn a_baseline_for_one_service_keeps_the_entries_of_the_others() {
    let project = Project::with(&[CONFIG, (COMMON, WEAK), (ORDERS, OWN), (BILLING, OWN)]);
    for (service, status) in [("orders", 1), ("billing", 0)] {
        project.run(&[service, "--write-baseline=b.json"]).assert_status(0);
        project.run_line("--baseline b.json").assert_status(status);
    }
    project.run_line("--write-baseline=b.json").assert_status(0);
    let whole = project.read("b.json");
    project.run_line("orders --write-baseline=b.json").assert_status(0);
    assert_eq!(project.read("b.json"), whole);

    project.write(ORDERS, STRONG);
    for command in ["orders --baseline b.json --write-baseline", "orders --write-baseline=b.json"] {
        project.run_line(command).assert_status(0);
        project.run_line("--baseline b.json").assert_status(0);
    }
    assert!(!project.read("b.json").contains("orders"));
}

#[test]
fn a_baseline_for_one_service_does_not_accept_the_service_beside_it() {
    let config =
        "client = '3.9.1'\n[[properties]]\nfiles = ['base.properties', '{service}-producer.properties']";
    let [orders, billing] = ["orders-producer.properties", "billing-producer.properties"];
    let project =
        Project::with(&[(CONFIG.0, config), ("base.properties", WEAK), (orders, OWN), (billing, OWN)]);
    project.run(&[orders, "--write-baseline=b.json"]).assert_status(0);
    for (path, status) in [(orders, 0), (billing, 1), (".", 1)] {
        project.run(&[path, "--baseline=b.json"]).assert_status(status);
    }
}

#[test]
fn the_entry_of_a_fixed_service_is_stale_only_in_its_own_run() {
    let project = Project::with(&[CONFIG, (COMMON, WEAK), (ORDERS, OWN), (BILLING, STRONG)]);
    project.run_line("--write-baseline=b.json").assert_status(0);
    project.write(ORDERS, STRONG);
    for (selection, is_kept) in [("billing", true), ("--exclude orders", true), ("orders", false)] {
        project.run_line(&format!("{selection} --baseline b.json --write-baseline")).assert_status(0);
        assert_eq!(project.read("b.json").contains("orders"), is_kept, "{selection}");
    }
}

#[test]
fn an_entry_from_before_the_declaration_stays_for_the_other_services() {
    let project =
        Project::with(&[(CONFIG.0, "client = '3.9.1'"), (COMMON, WEAK), (ORDERS, OWN), (BILLING, OWN)]);
    project.run_line("--write-baseline=b.json").assert_status(0);
    let whole = project.read("b.json");
    project.write(CONFIG.0, CONFIG.1);
    for text in [OWN, STRONG] {
        project.write(ORDERS, text);
        project.run_line("orders --write-baseline=b.json").assert_status(0);
        assert_eq!(project.read("b.json"), whole);
        project.run_line("--baseline b.json").assert_status(0);
    }
}

#[test]
fn a_baseline_for_one_service_keeps_the_other_entries_of_its_partner() {
    let consumer = "billing/consumer.properties";
    let config =
        format!("{}[[pipeline]]\nname = 'p'\nproducer = '{ORDERS}'\nconsumers = ['{consumer}']", CONFIG.1);
    let project = Project::with(&[
        (CONFIG.0, &config),
        (COMMON, STRONG),
        (ORDERS, "transactional.id=t\n"),
        (
            consumer,
            "bootstrap.servers=k:9092\ngroup.id=g\nisolation.level=read_uncommitted\nmax.poll.record=5\n",
        ),
    ]);
    project.run_line("orders").assert_status(1);
    project.run_line("--write-baseline=b.json").assert_status(0);
    let whole = project.read("b.json");
    assert_eq!(whole.matches(consumer).count(), 2, "{whole}");
    project.run_line("orders --write-baseline=b.json").assert_status(0);
    assert_eq!(project.read("b.json"), whole);
}

#[test]
fn a_baseline_keeps_the_entries_of_an_excluded_shared_file() {
    let project = Project::with(&[CONFIG, (COMMON, WEAK), (ORDERS, OWN)]);
    project.run_line("--write-baseline=b.json").assert_status(0);
    let whole = project.read("b.json");
    project.run(&["--exclude", COMMON, "--write-baseline=b.json"]).assert_status(0);
    assert_eq!(project.read("b.json"), whole);
}

#[test]
fn a_baseline_for_one_environment_keeps_the_entries_of_the_others() {
    for [common, own] in [[WEAK, OWN], [STRONG, WEAK]] {
        let dev = "orders/dev/producer.properties";
        let project = Project::with(&[CONFIG, (COMMON, common), (ORDERS, own), (dev, OWN), (BILLING, OWN)]);
        project.run_line("--write-baseline=b.json").assert_status(0);
        for text in [OWN, STRONG] {
            project.write(dev, text);
            project.run(&[dev, "--write-baseline=b.json"]).assert_status(0);
            project.run_line("--baseline b.json").assert_status(0);
        }
    }
}

#[test]
fn the_hook_blocks_a_change_that_takes_a_finding_out_of_its_baseline() {
    let config = format!("baseline = 'b.json'\n{}", CONFIG.1);
    let project = Project::with(&[(CONFIG.0, &config), (COMMON, WEAK), (ORDERS, OWN)]);
    project.run_line("--write-baseline").assert_status(0);
    project.commit();
    project.git(&["mv", "orders", "sales"]);
    project.run_line(HOOK).assert_status(1);
    project.run_line("--write-baseline").assert_status(0);
    project.run_line(HOOK).assert_status(0);
}
