//! The hook and baselines compare each declared service and environment.

use super::{BILLING, COMMON, CONFIG, ORDERS, OWN, PROD, STRONG, WEAK};
use crate::{
    hook::{CLIENT, DELETED, HOOK, outcome, staged},
    project::Project,
};

const OFF: &str = "enable.idempotence=false\n";

#[test]
fn a_weaker_shared_line_is_one_loss() {
    let base = [CONFIG, (COMMON, STRONG), (ORDERS, OWN), (PROD, OWN), (BILLING, OWN)];
    assert_eq!(
        outcome(&base, &[(COMMON, &format!("{STRONG}{OFF}"))]),
        "guarantee-lost producer.properties:3"
    );
}

#[test]
fn a_line_may_move_to_a_shared_file_once_that_is_declared() {
    let (common, own) = ("common/consumer.properties", "a/consumer.properties");
    let base =
        [CLIENT, (common, "bootstrap.servers=k:9092\n"), (own, "group.id=a\nenable.auto.commit=false\n")];
    let moved =
        [(common, "bootstrap.servers=k:9092\nenable.auto.commit=false\n"), (own, "group.id=a\n"), CONFIG];
    assert!(staged(&base, &moved[..2]).run_line(HOOK).out.contains("[[properties]]"));
    assert_eq!(outcome(&base, &moved), "");
    assert_eq!(outcome(&[CONFIG, (COMMON, STRONG), (ORDERS, STRONG)], &[CLIENT]), "gate-weakened");
}

#[test]
fn a_new_environment_is_compared_with_the_files_that_would_apply_there() {
    let path = |name| PROD.replace("prod/", name);
    for (old, new, text, blocks) in [
        (None, "eu/", OFF, true),
        (None, "eu/", OWN, false),
        (Some("dev/"), "eu/", OFF, true),
        (Some("europe/"), "eu/", OFF, false),
        (Some("europe/"), "eu/", "acks=1\n", false),
    ] {
        let (old, new) = (old.map(path), path(new));
        let base = [CONFIG, (COMMON, STRONG), (ORDERS, OWN), (PROD, OWN)]
            .into_iter()
            .chain(old.as_deref().map(|old| (old, text)));
        let change = old.as_deref().map(|old| (old, DELETED)).into_iter().chain([(&*new, text)]);
        staged(&base.collect::<Vec<_>>(), &change.collect::<Vec<_>>())
            .run_line(HOOK)
            .assert_status(i32::from(blocks));
    }
}

#[test]
fn a_mistake_is_new_in_each_further_service() {
    let base = [CONFIG, (COMMON, WEAK), (ORDERS, OWN)];
    assert_eq!(outcome(&base, &[(PROD, OWN)]), "");
    assert_eq!(outcome(&base, &[(ORDERS, DELETED), (BILLING, OWN)]), "");
    assert_eq!(outcome(&base, &[(BILLING, OWN)]), "idempotence-silently-off producer.properties:2");
    let project = Project::repository(&base);
    project.run_line("check --write-baseline b.json");
    project.run_line("check --baseline b.json").assert_status(0);
    project.write(BILLING, OWN);
    project.run_line("check --baseline b.json").assert_status(1);
}

#[test]
fn a_baseline_keeps_the_entry_of_a_finding_that_spread() {
    let project = Project::with(&[CONFIG, (COMMON, WEAK), (ORDERS, OWN)]);
    project.run_line("--write-baseline").completed();
    let written = project.read("ackward-baseline.json");
    project.write(BILLING, OWN);
    project.run_line("--baseline ackward-baseline.json").assert_status(1);
    project.run_line("--baseline ackward-baseline.json --write-baseline").completed();
    assert_eq!(project.read("ackward-baseline.json"), written);
}

#[test]
fn an_unmet_requirement_names_its_services_once() {
    let config = format!("{}[[require]]\nguarantees = ['idempotent']\n", CONFIG.1);
    let project = Project::with(&[(CONFIG.0, &config), (COMMON, WEAK), (ORDERS, OWN), (BILLING, OWN)]);
    let out = project.run_line("--format concise").out;
    assert!(out.contains("silently disables"), "{out}");
    assert_eq!(out.matches("services billing and orders").count(), 1, "{out}");
}

#[test]
fn a_shared_line_that_stops_several_services_is_one_finding() {
    let config = format!(
        "{}[[require]]\nguarantees = ['idempotent']\n[[override]]\npaths = ['billing/**']\nclient = '2.8.2'\n",
        CONFIG.1
    );
    let own = "enable.idempotence=true\n";
    let base = [(CONFIG.0, &*config), (COMMON, STRONG), (ORDERS, own), (BILLING, own)];
    for broken in [WEAK, &format!("{STRONG}request.timeout.ms=30s\n")] {
        let out = staged(&base, &[(COMMON, broken)]).run_line("--diff-base HEAD --format concise").out;
        assert!(out.starts_with(COMMON) && out.lines().count() == 1, "{out}");
        for part in
            ["fails to start", "services billing and orders", "requires `idempotent`", "2.8.2", "3.9.1"]
        {
            assert_eq!(out.matches(part).count(), 1, "{out}");
        }
    }
}

#[test]
fn a_loss_names_each_of_its_environments() {
    let dev = ("billing/dev/producer.properties", OWN);
    for (prod, expected) in [
        ("billing/prod/producer.properties", "(service billing, environments dev and prod) lost"),
        (PROD, "this also affects orders and environment prod"),
    ] {
        let project = staged(&[CONFIG, (COMMON, STRONG), dev, (prod, OWN)], &[(COMMON, WEAK)]);
        let out = project.run_line("--diff-base HEAD --format concise").out;
        assert!(out.contains(expected), "{out}");
    }
}

#[test]
fn a_baseline_covers_a_new_environment_only_if_all_others_had_the_finding() {
    for (prod, status) in [(OWN, 0), ("acks=all\n", 1)] {
        let dev = ("orders/dev/producer.properties", OWN);
        let project = Project::with(&[CONFIG, (COMMON, STRONG), (ORDERS, "acks=1\n"), (PROD, prod), dev]);
        project.run_line("--write-baseline b.json").completed();
        project.write("billing/eu/producer.properties", OWN);
        project.run_line("--baseline b.json").assert_status(status);
    }
}

#[test]
fn a_saved_window_survives_the_renaming_of_an_environment() {
    let config = format!(
        "{}[[pipeline]]\nname = 'p'\nproducer = '{ORDERS}'\n\
         transaction = {{ commit-interval = '5s', commit-latency = '5s', restart = '20s' }}",
        CONFIG.1
    );
    let [dev, staging] = ["dev/", "staging/"].map(|name| PROD.replace("prod/", name));
    // The second timeout did not fit before either.
    for timeout in [60_000, 10_000] {
        let own = format!("{STRONG}transactional.id=t\ntransaction.timeout.ms={timeout}\n");
        let base = [(CONFIG.0, &*config), (ORDERS, &own), (&dev, OWN), (PROD, OWN)];
        assert_eq!(outcome(&base, &[(&dev, DELETED), (&staging, OWN)]), "");
        assert_eq!(outcome(&base, &[(PROD, DELETED)]), "");
    }
}

#[test]
fn files_that_share_an_id_are_paired_by_their_words_and_groups() {
    let plain = "bootstrap.servers=k:9092\ngroup.id=shop\nclient.id=team\n";
    let manual = &*format!("{plain}enable.auto.commit=false\n");
    for (config, strong) in [(CLIENT, "a"), (CLIENT, "z"), (CONFIG, "a"), (CONFIG, "z")] {
        let [own, other] = [strong, "m"]
            .map(|name| ["", "eu/", "us/"].map(|region| format!("{name}/{region}consumer.properties")));
        let base = [config, (&own[0], manual), (&other[0], plain)];
        for (last, status) in [(manual, 0), (plain, 1)] {
            let texts =
                [DELETED, manual, last, DELETED, plain, plain].map(|text| text.replace("k:", "region:"));
            let split: Vec<_> =
                own.iter().chain(&other).zip(&texts).map(|(path, text)| (&**path, &**text)).collect();
            staged(&base, &split).run_line(HOOK).assert_status(status);
        }
        let unrelated =
            ("search/indexer.properties", "bootstrap.servers=s:9092\ngroup.id=search\nclient.id=team\n");
        staged(&base, &[(&own[0], DELETED), unrelated]).run_line(HOOK).assert_status(0);
    }
}
