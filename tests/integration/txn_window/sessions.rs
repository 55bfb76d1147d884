//! A session is advised only with the conditions and within the bounds under which it works.

use super::{LEDGER, all_text, run_in};
use crate::project::Project;

const STREAMS: &str = "application.id=a\nprocessing.guarantee=exactly_once_v2\n";

#[test]
fn the_session_of_streams_has_a_condition_if_its_group_protocol_is_unknown() {
    for (protocol, has_condition) in [("${PROTOCOL:streams}", true), ("classic", false)] {
        let text = format!("bootstrap.servers=k:9092\n{STREAMS}group.protocol={protocol}\n");
        let project = Project::repository(&[("streams.properties", &text)]);

        let report = all_text(&run_in(&project, &format!("streams.properties {LEDGER} --client 4.2.0")));
        assert!(report.contains("session.timeout.ms=210000"), "{report}");
        assert_eq!(report.contains("if group.protocol is classic"), has_condition, "{report}");
    }
}

#[test]
fn event_hubs_bounds_the_session_under_each_domain_and_key() {
    for (key, host, library, is_bounded) in [
        ("bootstrap.servers", "a.servicebus.usgovcloudapi.net", "3.9.1", true),
        ("bootstrap.servers", "a.servicebus.chinacloudapi.cn", "3.9.1", true),
        ("metadata.broker.list", "a.servicebus.windows.net", "librdkafka-2.6.1", true),
        ("bootstrap.servers", "servicebus.example.net", "3.9.1", false),
    ] {
        let address = format!("{key}={host}:9093\n");
        let project = Project::repository(&[
            ("producer.properties", &format!("{address}transactional.id=a\n")),
            ("consumer.properties", &format!("{address}group.id=a\n")),
        ]);

        let flags =
            format!("--for loop --commit-interval 30s --commit-latency 12s --pause 5m --client {library}");
        let report = all_text(&run_in(&project, &format!("producer.properties consumer.properties {flags}")));
        assert_eq!(report.contains("no accepted session.timeout.ms is enough"), is_bounded, "{report}");
    }
}
