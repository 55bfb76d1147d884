//! Declared services with one transactional id.

use super::{BILLING, COMMON, CONFIG, ORDERS, PROD, STRONG};
use crate::project::{Project, failing};

#[test]
fn two_services_may_not_share_an_id_on_the_same_brokers() {
    for (orders, is_shared) in [
        ("transactional.id=tx\n", true),
        ("transactional.id=orders\n", false),
        ("transactional.id=tx\nbootstrap.servers=other:9092\n", false),
    ] {
        let project = Project::repository(&[
            CONFIG,
            (COMMON, STRONG),
            (BILLING, "transactional.id=tx\n"),
            (ORDERS, orders),
        ]);
        let expected = Vec::from_iter(is_shared.then_some("transactional-id-shared producer.properties:1"));
        for command in ["check", "check orders"] {
            assert_eq!(failing(&project, command), expected, "{command}: {orders}");
        }
    }
}

#[test]
fn a_placeholder_or_another_environment_is_no_shared_id() {
    let marker = "transactional.id=__ID__\n";
    let id = "transactional.id=tx\n";
    for files in
        [[(BILLING, marker), (ORDERS, marker)], [("billing/dev/producer.properties", id), (PROD, id)]]
    {
        let project = Project::repository(&[CONFIG, (COMMON, STRONG), files[0], files[1]]);
        assert_eq!(failing(&project, "check"), Vec::<String>::new());
    }
}

#[test]
fn an_id_in_a_shared_file_is_one_finding() {
    let common = format!("{STRONG}transactional.id=tx\n");
    let project = Project::repository(&[
        CONFIG,
        (COMMON, &common),
        (BILLING, ""),
        (ORDERS, ""),
        ("mail/producer.properties", ""),
    ]);
    assert_eq!(failing(&project, "check"), ["transactional-id-shared producer.properties:3"]);
}

#[test]
fn an_upgrade_counts_a_client_once_for_all_environments() {
    let project = Project::repository(&[
        CONFIG,
        (COMMON, "bootstrap.servers=k:9092\nmax.in.flight.requests.per.connection=9\n"),
        (PROD, "linger.ms=5\n"),
        ("orders/dev/producer.properties", "linger.ms=1\n"),
    ]);
    let out = project.run_line("upgrade --to 4.0.0").out;
    assert!(out.contains("1 client will not start"), "{out}");
}
