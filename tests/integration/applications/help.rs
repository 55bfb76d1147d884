//! Help names what the user has to change.

use super::text;
use crate::project::Project;

fn first_help(properties: &str) -> String {
    let report = Project::repository(&[("application.properties", properties)]).json("check --client 3.9.1");
    text(&report["findings"][0]["help"]).to_owned()
}

#[test]
fn a_corrected_shared_property_still_applies_to_every_client() {
    let help =
        first_help("spring.kafka.properties.security.protocal=SSL\nspring.kafka.consumer.group-id=g\n");
    assert!(help.ends_with(" spring.kafka.properties.security.protocol"), "{help}");
}

#[test]
fn both_names_of_a_split_channel_are_given() {
    let help = first_help(
        "mp.messaging.incoming.orders.connector=smallrye-kafka\nmp.messaging.incoming.order.topic=t\n",
    );
    assert!(help.contains("`order`") && help.contains("`orders`"), "{help}");
}

#[test]
fn a_misnamed_address_leaves_the_default_of_spring_boot() {
    let properties = "spring.kafka.properties.bootstrap-servers=b:9092\nspring.kafka.consumer.group-id=g\n";
    let report = Project::repository(&[("application.properties", properties)]).json("check --client 3.9.1");
    assert_eq!(report["findings"][0]["outcome"], "silently-different");
    assert_eq!(report["findings"][0]["help"], "rename it to spring.kafka.properties.bootstrap.servers");
}
