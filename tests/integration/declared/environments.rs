//! The key `environments`, and the warnings and errors about a block that does not fit its files.

use super::{BILLING, COMMON, CONFIG, ORDERS, OWN, PROD, STRONG, WEAK, rows};
use crate::{
    hook::{HOOK, outcome, staged},
    project::Project,
};

const FLAT: &str =
    "client = '3.9.1'\n[[properties]]\nfiles = ['{service}.properties', '{service}-{env}.properties']\n";

fn flat(rest: &str, name: &str) -> Project {
    let config = format!("{FLAT}{rest}");
    Project::with(&[(CONFIG.0, &config), ("mail.properties", WEAK), (&format!("{name}.properties"), STRONG)])
}

#[test]
fn exactly_the_listed_environments_exist() {
    let list = "environments = ['eu', 'live-eu']";
    assert_eq!(
        rows(&flat(list, "mail-live-eu")),
        ["mail/producer [eu] false", "mail/producer [live-eu] true"]
    );
    assert_eq!(
        rows(&flat(list, "mail-export")),
        ["mail-export/producer [eu,live-eu] true", "mail/producer [eu,live-eu] false"]
    );
}

#[test]
fn only_an_unclear_name_asks_for_the_list() {
    for (rest, name, asks) in
        [("", "mail-export", true), ("", "mail-qa", false), ("environments = ['eu']", "mail-eu", false)]
    {
        assert_eq!(flat(rest, name).run_line("--quiet").err.contains("`environments`"), asks, "{name}");
    }
}

#[test]
fn a_file_for_an_unlisted_environment_stops_the_run_unless_it_is_excluded() {
    let list = "environments = ['dev']";
    let nested = Project::with(&[
        (CONFIG.0, &format!("{}{list}", CONFIG.1)),
        (ORDERS, STRONG),
        ("orders/prod-us/producer.properties", OWN),
        ("orders/logs/log4j.properties", "a=b"),
    ]);
    for project in [nested, flat(list, "mail-prod-us")] {
        let run = project.run(&[]);
        run.assert_status(2);
        assert!(run.err.contains("environment `prod-us`"), "{}", run.err);
        project.run_line("--exclude *prod-us*").completed();
    }
    flat("environments = []", "other").run(&[]).assert_status(2);
}

#[test]
fn a_list_without_production_does_not_avoid_its_requirement() {
    let project = flat(
        "environments = ['dev']\n[[require]]\nprofiles = ['prod']\nguarantees = ['acks-all']",
        "mail-dev",
    );
    assert!(project.run(&[]).out.contains("requirement-not-met"));
}

#[test]
fn only_a_shorter_list_weakens_the_gate() {
    let [one, two] = ["['prod']", "['prod', 'eu']"].map(|list| format!("{}environments = {list}", CONFIG.1));
    for (old, new, expected) in [(&one, &two, ""), (&two, &one, "gate-weakened")] {
        assert_eq!(outcome(&[(CONFIG.0, old), (ORDERS, WEAK)], &[(CONFIG.0, new)]), expected);
    }
}

#[test]
fn a_finding_in_a_new_environment_names_the_file_that_adds_it() {
    let base = [CONFIG, (ORDERS, WEAK), (PROD, STRONG), (BILLING, STRONG)];
    let report = staged(&base, &[("billing/eu/producer.properties", OWN)]).json(HOOK);
    let help = report["findings"][0]["help"].as_str().unwrap();
    assert!(help.contains("billing/eu/producer.properties adds environment eu"), "{help}");
}

#[test]
fn a_literal_path_is_no_environment() {
    let config = "client = '3.9.1'\n[[properties]]\nfiles = ['base.properties', '{env}.properties']";
    let project = Project::with(&[(CONFIG.0, config), ("base.properties", WEAK), ("prod.properties", OWN)]);
    assert_eq!(rows(&project), ["base.properties/producer [prod] false"]);
}

#[test]
fn a_pattern_or_prefix_without_a_match_warns_but_passes() {
    let config = format!("{}prefixes = ['', 'mq.']", CONFIG.1);
    let project = Project::with(&[(CONFIG.0, &config), (COMMON, STRONG), (ORDERS, OWN)]);
    let run = project.run_line("--quiet");
    run.assert_status(0);
    assert!(
        run.err.contains("no file at */*/*.properties") && run.err.contains("prefix `mq.`"),
        "{}",
        run.err
    );
    project.write(CONFIG.0, config.replace("{env}", "${env}"));
    project.run(&[]).assert_status(2);
}
