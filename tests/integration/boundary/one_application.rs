//! An application that writes in transactions, and also reads.

use crate::{project::Project, single_file::findings};

#[test]
fn a_transactional_application_must_read_committed() {
    let producer = "spring.kafka.bootstrap-servers=b:9092\nspring.kafka.producer.transaction-id-prefix=a-\n";
    let check = |more: &str| findings("application.properties", &format!("{producer}{more}"), "3.9.1");
    let consumer = "spring.kafka.consumer.group-id=g\n";
    assert_eq!(check(consumer), ["2 warning read-uncommitted-behind-transactions"]);
    assert_eq!(check(""), [""; 0]);
    for setting in ["isolation-level=read_committed", "bootstrap-servers=other:9092"] {
        assert_eq!(check(&format!("{consumer}spring.kafka.consumer.{setting}")), [""; 0]);
    }
}

#[test]
fn a_listener_on_other_topics_may_read_uncommitted() {
    let properties = "spring.kafka.producer.transaction-id-prefix=a-\nspring.kafka.consumer.group-id=g\n";
    for (topics, body, severity) in [
        (r#""in""#, r#"t.send("out", s);"#, "info"),
        (r#"{"in", "out"}"#, r#"t.send("out", s);"#, "warning"),
        (r#""${topic}""#, r#"t.send("out", s);"#, "warning"),
        ("Unknown.TOPIC", r#"t.send("out", s);"#, "warning"),
        (r#""in""#, r#"t.send("out", s); t.send("i" + s, s);"#, "warning"),
        (r#""in""#, r#"t.send("out", s); t.sendDefault(s);"#, "warning"),
    ] {
        let code = format!(
            "@SpringBootApplication class A {{ KafkaTemplate<String, String> t;\n\
             @KafkaListener(topics = {topics}) void receive(String s) {{ {body} }} }}"
        );
        let files =
            [("src/main/resources/application.properties", properties), ("src/main/java/A.java", &code)];
        let report = Project::with(&files).json("check --select read-uncommitted-behind-transactions");
        assert_eq!(report["findings"][0]["severity"], severity, "{code}");
    }
}
