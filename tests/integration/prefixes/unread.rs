//! Reading one client of a properties file never hides another.

use proptest::{
    prelude::*,
    sample::{select, subsequence},
    test_runner::RngSeed,
};

use crate::{project::Project, sample::sample_size};

const ADDRESSES: [&str; 5] = [
    "",
    "bootstrap.servers=k:9092",
    "kafka.bootstrap.servers=k:9092",
    "kafka.common.bootstrap.servers=k:9092",
    "kafka.brokers=k:9092",
];
const PREFIXES: [&str; 5] =
    ["kafka.orders.", "kafka.refunds.", "billing.kafka.", "dashboard.kafka.", "shop.kafka.events."];
/// Clients that lack their guarantee, as the end of their prefix, their lines and the line that strengthens them.
const CLIENTS: [[&str; 3]; 11] = [
    ["consumer.", "group.id=a", READ_COMMITTED],
    ["consumer.", "max.poll.records=5", READ_COMMITTED],
    ["consumer.", "group-id=a", "isolation-level=read_committed"],
    ["consumer.", "bootstrap.servers=k:9092", READ_COMMITTED],
    ["", "group.id=a", READ_COMMITTED],
    ["", "key.deserializer=a.B value.deserializer=a.B", READ_COMMITTED],
    ["", "enable.auto.commit=false", READ_COMMITTED],
    ["producer.", "linger.ms=5", "acks=all"],
    ["producer.", "client.id=a", "acks=all"],
    ["", "key.serializer=a.B value.serializer=a.B", "acks=all"],
    ["", "acks=1", "acks=all"],
];
const READ_COMMITTED: &str = "isolation.level=read_committed";

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(24, 256), rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default()
    })]

    #[test]
    fn strengthening_one_client_lets_no_other_pass(
        name in select(&["kafka.properties", "app.properties", "application.properties"][..]),
        address in select(&ADDRESSES[..]),
        prefixes in subsequence(&PREFIXES[..], 1..=4).prop_shuffle(),
        clients in prop::array::uniform4(select(&CLIENTS[..])),
    ) {
        // Directory N has the file with its first N clients strengthened.
        let project = Project::new();
        for strong in 1..=prefixes.len() {
            let lines = prefixes.iter().zip(clients).enumerate().flat_map(|(index, (prefix, [role, lines, remedy]))| {
                lines.split(' ').chain((index < strong).then_some(remedy)).map(move |line| format!("{prefix}{role}{line}\n"))
            });
            project.write(&format!("{strong}/{name}"), format!("{address}\n{}", lines.collect::<String>()));
        }
        let report = project.json("check --client 2.8.2 --require acks-all,read-committed");
        let findings = report["findings"].as_array().unwrap();
        for strong in 1..=prefixes.len() {
            let path = format!("{strong}/{name}");
            let unmet = findings.iter().filter(|one| one["path"] == path && one["rule"].as_str().unwrap().starts_with("requirement"));
            let unmet: String = unmet.map(|one| one["message"].as_str().unwrap()).collect();
            for [.., remedy] in &clients[strong..prefixes.len()] {
                let guarantee = if *remedy == "acks=all" { "`acks-all`" } else { "`read-committed`" };
                prop_assert!(unmet.contains(guarantee), "{}", project.read(&path));
            }
            let is_ignored = findings.iter().any(|one| one["rule"] == "prefixed-key-ignored");
            prop_assert!(strong < prefixes.len() || is_ignored || !unmet.contains("are not read"), "{}", project.read(&path));
        }
    }
}

#[test]
fn only_a_prefix_that_looks_like_a_client_is_a_gap() {
    let split = "kafka.common.bootstrap.servers=k:9092\nkafka.a.consumer.enable.auto.commit=false";
    let plain = "bootstrap.servers=k:9092\nenable.auto.commit=false";
    let others = "b.consumer.max.poll.records=1\nc.consumer.max.poll.records=1";
    for (client, lines, gaps) in [
        (split, others, 1),
        (plain, others, 1),
        (split, "ldap.admin.group.id=42\nexport.batch.size=500\nb.consumer.threads=2", 0),
        (split, "kafka.b.group.id=b", 1),
        (split, "pay.bootstrap-servers=k:9092\npay.group-id=b", 1),
        (split, "pay.group.id=b\npay.auto.offset.reset=earliest", 1),
        (plain, "kafka.group.id=a", 0),
        (plain, "group.id=a\nkafka.group.id=b", 1),
        (plain, "group.consumer.session.timeout.ms=45000", 0),
    ] {
        let project = Project::with(&[("ferry.properties", &format!("{client}\n{lines}\n"))]);
        let run = project.run_line("check --fail-on-unchecked --format concise");
        assert_eq!(run.out.matches("[not-checked]").count(), gaps, "{lines}\n{}", run.out);
    }
}

#[test]
fn a_role_proves_nothing_about_keys_that_are_not_read() {
    let own = "relay.mq.servers=k:9092\nrelay.mq.lingerMs=5\n";
    let project = Project::with(&[("relay.properties", own)]);
    let arguments = "relay.properties --role producer --client 3.9.1";
    let cells = &project.json(&format!("guarantees {arguments}"))["clients"][0]["guarantees"];
    assert!(cells.as_object().unwrap().values().all(serde_json::Value::is_null), "{cells}");
    for (lines, status) in [("", 1), ("retries=2\nrelay.mq.acks=1", 1), ("bootstrap.servers=k:9092", 0)] {
        project.write("relay.properties", format!("{own}{lines}"));
        project.run_line(&format!("check {arguments} --require idempotent")).assert_status(status);
    }
}
