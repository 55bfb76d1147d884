//! `--add-suppressions` never writes a comment into a value.

use crate::project::Project;

const GATE: &str = "check --client 3.9.1 --require read-committed,acks-all";
const JSON: &str = "{\n  \"spring.kafka.bootstrap-servers\": \"kafka:9092\",\n  \
                    \"spring.kafka.consumer.isolation-level\": \"read_uncommitted\"\n}\n";

fn indented(text: &str, spaces: usize) -> String {
    text.lines().flat_map(|line| [" ".repeat(spaces), line.into(), "\n".into()]).collect()
}

/// Adds suppressions to a project with one file, and returns the file and the gate's status afterwards.
fn suppress(name: &str, text: &str) -> (String, i32) {
    let project = Project::with(&[(name, text)]);
    assert_eq!(project.run_line(GATE).status, 1, "{text}");
    let run = project.run_line(&format!("{GATE} --add-suppressions=accepted"));
    assert!(run.status < 2, "{}", run.err);
    (project.read(name), project.run_line(GATE).status)
}

#[test]
fn json_in_a_manifest_stays_valid() {
    for style in ["|", "|-", ">", ">-"] {
        let json = format!("{style}\n{}", indented(JSON, 12));
        let manifest = format!(
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: orders\nspec:\n  containers:\n    - name: orders\n      \
             env:\n        - name: SPRING_KAFKA_PRODUCER_ACKS\n          value: \"1\"\n        \
             - name: SPRING_APPLICATION_JSON\n          value: {json}"
        );
        let (after, status) = suppress("orders.yaml", &manifest);
        assert!(after.contains(&json) && after.contains("acks-all"), "{after}");
        assert!(status == 0 || style.starts_with('>'), "{after}");
    }
}

#[test]
fn other_multi_line_values_stay_unchanged() {
    let compose = "services:\n  orders:\n    image: orders\n    environment:\n      ";
    let options = "-Dspring.kafka.bootstrap-servers=kafka:9092\n-Dspring.kafka.producer.acks=1\n";
    let producer = "      SPRING_KAFKA_PRODUCER_ACKS: \"1\"\n";
    for (name, start, value, end) in [
        ("compose.yaml", compose, format!("SPRING_APPLICATION_JSON: |\n{}", indented(JSON, 8)), ""),
        (
            "compose.yaml",
            compose,
            format!("SPRING_APPLICATION_JSON: '\n{}        '\n", indented(JSON, 8)),
            "",
        ),
        ("compose.yaml", compose, format!("JAVA_TOOL_OPTIONS: |\n{}", indented(options, 8)), producer),
        (".env", "SPRING_KAFKA_PRODUCER_ACKS=1\n", format!("SPRING_APPLICATION_JSON='\n{JSON}'\n"), ""),
    ] {
        let (after, _) = suppress(name, &format!("{start}{value}{end}"));
        assert!(after.contains(&value), "{after}");
    }
}

#[test]
fn an_embedded_file_with_comments_gets_one() {
    let map = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: orders\ndata:\n";
    for file in [
        "producer.properties: |\n  bootstrap.servers=kafka:9092\n  acks=1\n",
        "application.yml: |\n  spring:\n    kafka:\n      producer:\n        acks: \"1\"\n",
    ] {
        let (after, status) = suppress("orders.yaml", &format!("{map}{}", indented(file, 2)));
        assert!(status == 0 && after.contains("    # ackward: ignore["), "{after}");
    }
}
