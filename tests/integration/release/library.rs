//! One stray key does not choose the client library.

use super::{pom, rules};
use crate::project::{Project, unwrapped};

const STRAY: &str =
    "bootstrap.servers=kafka:9092\nacks=1\nsecurity.protocol=SASL_SSL\nsasl.mechanisms=PLAIN\n";
const JAVA: (&str, &str) = ("ackward.toml", "client = '3.9.1'\n");

fn is_read_as_java(files: &[(&str, &str)]) -> bool {
    rules(&Project::repository(files), "check").contains(&"idempotence-silently-off".to_owned())
}

#[test]
fn a_project_that_names_only_java_keeps_a_file_with_one_stray_key() {
    let inherited =
        "bootstrap.servers=kafka:9092\nacks=1\ncompression.codec=gzip\nqueue.buffering.max.ms=5\n";
    for text in [STRAY, inherited] {
        assert!(is_read_as_java(&[JAVA, ("producer.properties", text)]), "{text}");
        assert!(
            is_read_as_java(&[("pom.xml", &pom("orders", "3.9.1")), ("producer.properties", text)]),
            "{text}"
        );
    }
}

#[test]
fn more_evidence_of_librdkafka_wins() {
    let file = ("producer.properties", STRAY);
    assert!(!is_read_as_java(&[file]));
    assert!(!is_read_as_java(&[("ackward.toml", "client = '3.9.1,librdkafka-2.6.1'\n"), file]));
    assert!(!is_read_as_java(&[JAVA, ("requirements.txt", "confluent-kafka==2.6.1\n"), file]));
    assert!(!is_read_as_java(&[JAVA, ("rdkafka-producer.properties", STRAY)]));
    assert!(!is_read_as_java(&[JAVA, ("producer.properties", &format!("{STRAY}sasl.username=orders\n"))]));
}

#[test]
fn only_a_file_of_a_jvm_module_gets_fixes_for_the_keys_of_librdkafka() {
    let project = Project::repository(&[JAVA, ("producer.properties", STRAY)]);
    let run = project.run_line("check --fix --unsafe-fixes");
    assert_eq!(project.read("producer.properties"), STRAY);
    assert!(unwrapped(&run.out).contains("set `client = \"librdkafka-latest\"` for it in an [[override]]"));

    // The help works to the letter.
    project.write(
        "ackward.toml",
        format!("{}[[override]]\npaths = ['producer.properties']\nclient = 'librdkafka-latest'\n", JAVA.1),
    );
    assert!(!rules(&project, "check").contains(&"idempotence-silently-off".to_owned()));

    project.write("ackward.toml", JAVA.1);
    project.write("pom.xml", pom("orders", "3.9.1"));
    let run = project.run_line("check --fix --unsafe-fixes");
    assert!(project.read("producer.properties").contains("acks=all"));
    assert!(!run.out.contains("librdkafka-latest"));
}
