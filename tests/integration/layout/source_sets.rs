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

#[test]
fn a_source_set_that_a_test_task_runs_is_exempt_from_requirements() {
    let code = "import org.apache.kafka.clients.producer.KafkaProducer;
class Load {
    void run() { new KafkaProducer<>(java.util.Map.of(\"bootstrap.servers\", \"kafka:9092\", \"acks\", \"1\")).flush(); }
}
";
    for (script, is_test) in [
        ("task e2e(type: Test) { testClassesDirs = sourceSets.e2e.output.classesDirs }", true),
        (
            "tasks.register<Test>(\"slow\") {\n testClassesDirs = sourceSets[\"e2e\"].output.classesDirs\n}",
            true,
        ),
        ("testing { suites { e2e(JvmTestSuite) {} } }", true),
        ("// testClassesDirs = sourceSets.e2e.output.classesDirs", false),
        ("task e2e(type: Test) { testClassesDirs = sourceSets.other.output.classesDirs }", false),
        ("task e2e(type: JavaExec) { classpath = sourceSets.e2e.runtimeClasspath }", false),
    ] {
        for file in [
            ("src/e2e/java/Load.java", code),
            ("src/e2e/resources/producer.properties", "bootstrap.servers=kafka:9092\nacks=1\n"),
        ] {
            let safe = ("producer.properties", "bootstrap.servers=kafka:9092\nenable.idempotence=true\n");
            let project = Project::repository(&[("build.gradle", script), file, safe]);
            let run = project.run_line("check --client 3.9.1 --require idempotent").completed();
            assert_eq!(run.out.contains("requirement-not"), !is_test, "{script}: {}", run.out);
        }
    }
}
