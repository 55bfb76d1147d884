//! The release, the name, the policy and the comments of a declared client.

use super::{COMMON, ORDERS, OWN, STRONG, WEAK, rows};
use crate::{
    hook::{HOOK, outcome, staged},
    project::Project,
};

const BLOCK: &str = "[[properties]]\nenvironments = ['dev', 'prod']\n\
    files = ['common/{name}.properties', '{service}/{name}.properties', 'deploy/{env}/{service}.properties']\n";
const OVERLAY: &str = "deploy/prod/orders.properties";

/// A block in which both environments of `orders` have a file outside its directory.
fn with_overlays(config: &str, further: &[(&str, &str)]) -> Project {
    let config = format!("{config}{}", BLOCK.replace("{name}", "producer"));
    let files = [
        ("ackward.toml", &*config),
        (COMMON, WEAK),
        (ORDERS, OWN),
        (OVERLAY, OWN),
        ("deploy/dev/orders.properties", OWN),
    ];
    Project::repository(&[&files, further].concat())
}

#[test]
fn a_service_block_names_the_client_in_every_environment() {
    let project = with_overlays("[[service]]\nname = 'shop'\npaths = ['orders/**']\n", &[]);
    assert_eq!(rows(&project), ["shop/producer/producer [dev,prod] false"]);
}

#[test]
fn each_setting_comes_from_the_last_own_file_that_has_it_set() {
    let config = "client = '3.9.1'\n[[override]]\npaths = ['deploy/prod/**']\nclient = '3.8.1'\n";
    let project = with_overlays(config, &[("orders/ackward.toml", "fail-on = 'error'\nclient = '3.7.2'\n")]);
    let run = project.run_line("--format json");
    assert_eq!(run.json()["findings"][0]["clients"].to_string(), r#"["3.7.2","3.8.1"]"#);
    run.assert_status(0);
    let shown = project.run(&["--show-settings", OVERLAY]).out;
    assert!(shown.contains("orders/ackward.toml:1"), "{shown}");
}

#[test]
fn an_override_for_a_shared_file_applies_unless_the_client_sets_the_same() {
    let shared = "[[override]]\npaths = ['common/**']\nseverity = { idempotence-silently-off = 'info' }\n";
    with_overlays(shared, &[]).run_line("check").assert_status(0);
    let own = shared.replace("common", "orders").replace("'info'", "'error'");
    with_overlays(&format!("{own}{shared}"), &[]).run_line("--fail-on error").assert_status(1);
}

#[test]
fn a_nested_project_cannot_weaken_a_requirement_through_an_earlier_own_file() {
    let pom = "<project><artifactId>orders</artifactId><dependencies><dependency><groupId>org.apache.kafka</groupId>\
               <artifactId>kafka-clients</artifactId><version>3.0.0</version></dependency></dependencies></project>";
    for nested in [
        "fail-on = 'never'",
        "client = '3.9.1'",
        "ignore = ['requirement-not-met', 'idempotence-default-not-applied']",
        "[[service]]\nname = 'shop'\npaths = ['**']",
        "[[override]]\npaths = ['**']\nrole = 'consumer'",
    ] {
        let files = [(COMMON, STRONG), ("orders/pom.xml", pom), ("orders/ackward.toml", nested)];
        let project =
            with_overlays("[[require]]\nservices = ['orders']\nguarantees = ['idempotent']\n", &files);
        let run = project.run_line("--format json");
        run.assert_status(1);
        assert!(run.findings().iter().any(|one| one.starts_with("requirement-not")), "{nested}: {}", run.out);
    }
}

#[test]
fn ignore_file_in_any_own_file_covers_the_environments_that_load_it() {
    let ignoring = format!("# ackward: ignore-file[idempotence-silently-off] clicks\n{OWN}");
    with_overlays("", &[(ORDERS, &ignoring)]).run_line("check").assert_status(0);
    with_overlays("", &[(OVERLAY, &ignoring)]).run_line("check").assert_status(1);
    let on_line = "# ackward: ignore[idempotence-silently-off] measured\nacks=0\n";
    with_overlays("", &[(ORDERS, &ignoring), (OVERLAY, on_line)]).run_line("check").assert_status(0);
}

#[test]
fn a_loss_through_a_shared_line_follows_the_policy_of_its_client() {
    let block = BLOCK.replace("{name}", "producer");
    let opt_out = [(COMMON, "bootstrap.servers=k:9092\nenable.idempotence=false\n")];
    for (root, own, status) in [("error", "warning", 1), ("warning", "error", 0)] {
        let config = format!(
            "client = '3.9.1'\nfail-on = '{root}'\n[[override]]\npaths = ['orders/**']\nfail-on = '{own}'\n{block}"
        );
        let before = [("ackward.toml", &*config), (COMMON, STRONG), (ORDERS, OWN), (OVERLAY, OWN)];
        staged(&before, &opt_out).run_line(HOOK).assert_status(status);
    }
}

#[test]
fn a_new_comment_in_an_own_file_accepts_the_loss_of_that_client_only() {
    let config = format!("client = '3.9.1'\n{}", BLOCK.replace("{name}", "producer"));
    let accepting = format!("# ackward: ignore-file[guarantee-lost] clicks\n{OWN}");
    let opt_out = (COMMON, "bootstrap.servers=k:9092\nenable.idempotence=false\n");
    let before = [("ackward.toml", &*config), (COMMON, STRONG), (ORDERS, OWN), (OVERLAY, OWN)];
    let blocked = "guarantee-lost producer.properties:2";
    assert_eq!(outcome(&before, &[opt_out, (ORDERS, &accepting)]), "");
    assert_eq!(outcome(&[&before[..], &[(ORDERS, &accepting)]].concat(), &[opt_out]), blocked);
    let with_other = [&before[..], &[("billing/producer.properties", OWN)]].concat();
    assert_eq!(outcome(&with_other, &[opt_out, (ORDERS, &accepting)]), blocked);
}

#[test]
fn a_copied_line_is_reported() {
    let project = with_overlays("client = '3.9.1'\n", &[("billing/producer.properties", "acks=all\n")]);
    let run = project.run_line("--require acks-all --add-suppressions=measured");
    assert!(run.err.contains(&format!("{OVERLAY}: copied acks=1 from {COMMON}")), "{}", run.err);
}
