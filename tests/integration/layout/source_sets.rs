//! Tests which source sets hold tests.

use crate::project::Project;

#[test]
fn every_test_source_set_inherits_the_main_resources() {
    for set in ["test", "integrationTest", "it"] {
        let path = format!("src/{set}/resources/application-it.properties");
        let project = Project::repository(&[
            ("src/main/resources/application.properties", "spring.kafka.producer.acks=1\n"),
            (&path, "spring.kafka.producer.client-id=it\n"),
        ]);
        let report = project.json("guarantees --tests --client 3.9.1");
        let rows = report["clients"].as_array().unwrap();
        let row = rows.iter().find(|row| row["path"] == *path && row["role"] == "producer").unwrap();
        assert_eq!(row["guarantees"]["idempotent"], false, "{set}");
    }
}
