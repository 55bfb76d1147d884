//! Compares the settings that real brokers report with the table of broker settings.

use std::collections::BTreeSet;

use ackward::kafka::BrokerSetting;
use serde::Deserialize;

use super::{rows, version};
use crate::project::Project;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Setting {
    brokers: Vec<String>,
    key: String,
    default: String,
    read_only: bool,
    altered: Option<Altered>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Altered {
    broker: String,
    cluster: String,
}

/// The brokers' defaults match the table, and read-only settings cannot be altered.
#[test]
fn broker_settings_match_the_table() {
    const READ_ONLY: [&str; 3] = [
        "transaction.max.timeout.ms",
        "transaction.abort.timed.out.transaction.cleanup.interval.ms",
        "transaction.two.phase.commit.enable",
    ];
    let mut seen = BTreeSet::new();
    let rows = rows::<Setting>("settings");
    for row in &rows {
        for broker in &row.brokers {
            let setting = BrokerSetting::of(&row.key, version(broker));
            let default = setting.map(|setting| setting.default.value().to_string());
            assert_eq!(default.as_ref(), Some(&row.default), "{} on {broker}", row.key);
            seen.insert((row.key.as_str(), broker.as_str()));
        }
        if READ_ONLY.contains(&row.key.as_str()) {
            assert!(row.read_only, "{}", row.key);
        }
        if let Some(altered) = &row.altered {
            let answer = if row.read_only { "InvalidRequestException" } else { "ok" };
            assert_eq!([&altered.broker, &altered.cluster], [answer; 2], "{}", row.key);
        }
    }
    // Every setting that the table lists for a release must exist on that broker.
    let brokers: BTreeSet<&String> = rows.iter().flat_map(|row| &row.brokers).collect();
    for broker in brokers {
        for setting in
            BrokerSetting::all().iter().filter(|setting| setting.releases.contains(version(broker)))
        {
            assert!(
                seen.contains(&(setting.name, broker.as_str())),
                "{broker} does not know {}",
                setting.name
            );
        }
    }
}

#[test]
fn acks_of_librdkafka_is_reported_exactly_if_the_broker_stores_nothing() {
    #[derive(Deserialize)]
    struct Row {
        acks: String,
        copies: u32,
        clients: Vec<String>,
    }

    for Row { acks, copies, clients } in rows("acks") {
        let project =
            Project::with(&[("producer.properties", &format!("bootstrap.servers=k:9092\nacks={acks}\n"))]);
        for client in clients {
            project
                .run(&["--client", &client, "--select", "value-rejected-later"])
                .assert_status(i32::from(copies == 0));
        }
    }
}
