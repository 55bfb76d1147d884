//! A finding needs a client that runs, and that really has the mistake.

use super::{BOOT_POM, failing, pom};
use crate::{hook::CLIENT, project::Project};

#[test]
fn a_line_is_ignored_only_if_no_client_of_its_file_reads_it() {
    let class = |name: &str, creation: &str| {
        format!(
            "import java.util.*;\nimport org.apache.kafka.clients.admin.*;\nimport org.apache.kafka.clients.producer.*;\n\
             import org.apache.kafka.streams.*;\nclass {name} {{ Object open() throws Exception {{\nvar all = new Properties();\n\
             all.load({name}.class.getResourceAsStream(\"/depot.properties\"));\n{creation}\n}} }}\n"
        )
    };
    let streams = "all.put(\"application.id\", \"tally\");\nreturn new KafkaStreams(Graph.build(), all);";

    for other in ["return Admin.create(all);", "return new KafkaProducer<>(all, keys, values);"] {
        let project = Project::repository(&[
            ("pom.xml", &pom("kafka-streams")),
            ("src/main/resources/depot.properties", "bootstrap.servers=k:9092\nreplication.factor=3\n"),
            ("src/main/java/Other.java", &class("Other", other)),
        ]);
        assert_eq!(failing(&project, "check"), ["topic-key-in-client depot.properties:2"], "{other}");

        project.write("src/main/java/Tally.java", class("Tally", streams));
        assert_eq!(project.json("check")["findings"], serde_json::json!([]), "{other}");
    }
}
