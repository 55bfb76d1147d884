//! The text and the place of a timeout that `--fix` writes into source code.

use super::{FITTING, run_in};
use crate::project::Project;

const PRODUCER_IMPORTS: &str = "import java.util.*;\nimport org.apache.kafka.clients.producer.*;\n";

/// Fixes a file that is written as a diff: `+` starts a line that the fix adds, and `-` one that it removes.
#[track_caller]
fn assert_fix(name: &str, diff: &str) {
    let without = |mark: char| -> String {
        let lines = diff.split_inclusive('\n').filter(|line| !line.starts_with(mark));
        lines.map(|line| line.trim_start_matches(['+', '-'])).collect()
    };
    let project = Project::repository(&[(name, &without('+'))]);

    run_in(
        &project,
        ". --commit-interval 190s --commit-latency 12s --pause 20s --visibility 8m --fix --unsafe-fixes",
    )
    .assert_status(0);
    assert_eq!(project.read(name), without('-'));
}

/// Returns a class that creates a producer from the variable `p` of the `statements`.
fn java_producer(statements: &str) -> String {
    format!(
        "{PRODUCER_IMPORTS}class App {{ Object create() {{\n{statements}return new KafkaProducer<>(p, k, v);\n}} }}\n"
    )
}

#[test]
fn a_new_call_copies_a_line_that_does_nothing_but_set_a_key() {
    let with_properties = r#"var p = new Properties();
p.setProperty("transactional.id", "a");
+p.setProperty("transaction.timeout.ms", "450000");
log(); p.setProperty("acks", "all");
"#;
    let with_builder = r#"var p = ImmutableMap.<String, Object>builder()
+    .put("transaction.timeout.ms", "450000")
    .put("transactional.id", "a")
    .put("acks", "all").put("linger.ms", "5")
    .build();
"#;

    for statements in [with_properties, with_builder] {
        assert_fix("App.java", &java_producer(statements));
    }
}

#[test]
fn a_new_call_does_not_split_a_statement() {
    let code = r#"import org.apache.kafka.clients.producer.*
fun create(): Any {
    val p = java.util.Properties()
    p.put("transactional.id", "a")
+    p.put("transaction.timeout.ms", "450000")
    p.put("acks", "all")
        .also { log(it) }
    return KafkaProducer(p, k, v)
}
"#;
    assert_fix("App.kt", code);
}

#[test]
fn a_new_call_stays_out_of_a_branch_even_if_that_is_not_indented() {
    let statements = r#"var p = new Properties();
p.put("transactional.id", "a");
+p.put("transaction.timeout.ms", "450000");
if (isBatch) {
p.put("linger.ms", "50");
}
"#;
    assert_fix("App.java", &java_producer(statements));
}

#[test]
fn a_new_call_stays_out_of_a_map_that_another_producer_uses() {
    let code = java_producer(
        r#"var p = new Properties();
p.put("transactional.id", "a");
var common = new Properties();
common.put("acks", "all");
p.putAll(common);
var q = new Properties();
q.put("transactional.id", "b");
q.putAll(common);
var till = new KafkaProducer<>(p, k, v);
var audit = new KafkaProducer<>(q, k, v);
"#,
    );
    let code = code.replace("return new KafkaProducer<>(p, k, v)", "return till");
    let project = Project::repository(&[("App.java", &code)]);

    run_in(&project, &format!("--producer App.java {FITTING} --fix")).assert_status(0);
    let expected = code.replace("var common", "p.put(\"transaction.timeout.ms\", \"450000\");\nvar common");
    assert_eq!(project.read("App.java"), expected);
}

#[test]
fn one_of_two_unnamed_producers_gets_no_line_that_both_would_use() {
    let code = java_producer("var p = new Properties();\np.put(\"transactional.id\", \"a\");\n");
    let call = "new KafkaProducer<>(p, k, v)";
    let code = code.replace(call, &format!("List.of({call}, {call})"));
    let project = Project::repository(&[("App.java", &code)]);

    let run = run_in(&project, &format!("--producer App.java {FITTING} --fix"));
    assert!(run.status == 1 && run.err.contains("several clients share this configuration"), "{}", run.err);
    assert_eq!(project.read("App.java"), code);
}

#[test]
fn a_dictionary_gets_an_assignment_or_an_item_like_its_others() {
    let with_assignments = r#"conf = {}
conf["transactional.id"] = "a"
+conf["transaction.timeout.ms"] = "450000"
producer = Producer(conf)
"#;
    let with_literal = r#"producer = Producer({
+    "transaction.timeout.ms": "450000",
    "transactional.id": "a",
})
"#;

    for statements in [with_assignments, with_literal] {
        assert_fix("app.py", &format!("from confluent_kafka import Producer\n{statements}"));
    }
}

#[test]
fn a_flink_builder_gets_a_call_on_a_line_of_its_own() {
    let code = r#"import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaSink;
class App { Object create() {
    return KafkaSink.builder()
        .setBootstrapServers("k:9092")
+        .setProperty("transaction.timeout.ms", "470000")
        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
        .build();
} }
"#;
    assert_fix("App.java", code);
}

#[test]
fn arithmetic_is_replaced_by_a_value_of_the_same_type() {
    for (old, new) in [("5 * 1000", "450000"), ("String.valueOf(5 * 1000)", "\"450000\"")] {
        let statements = format!(
            "var p = new Properties();\np.put(\"transactional.id\", \"a\");\n\
             -p.put(\"transaction.timeout.ms\", {old});\n+p.put(\"transaction.timeout.ms\", {new});\n"
        );
        assert_fix("App.java", &java_producer(&statements));
    }
}
