//! Tests that a mistake in an explicit setting is still reported if the rest of the client's configuration is
//! unknown.

use crate::project::{PRODUCER, Project};

const JSON: [&str; 4] = ["--client", "3.9.1", "--format", "json"];

/// Returns each warning and error as `severity evidence rule`.
fn failures(files: &[(&str, &str)]) -> Vec<String> {
    let report = Project::with(files).run(&JSON).json();
    let failing = report["findings"].as_array().unwrap().iter().filter(|one| one["severity"] != "info");
    failing
        .map(|one| ["severity", "evidence", "rule"].map(|field| one[field].as_str().unwrap()).join(" "))
        .collect()
}

fn java_source(statements: &str) -> String {
    format!(
        "import org.apache.kafka.clients.producer.KafkaProducer;\n\
         public class A {{ public Object open(java.util.Map<String, Object> extra) {{\n\
         var p = new java.util.Properties();\n{statements}\nreturn new KafkaProducer<>(p, a(), b());\n}} }}\n"
    )
}

#[test]
fn mistake_in_a_partly_read_client_is_an_inferred_warning() {
    for (name, template) in [
        (
            "application.properties",
            "spring.config.import=optional:configserver:\nspring.kafka.producer.KEY=VALUE\n",
        ),
        ("application.conf", "pekko.kafka.producer.kafka-clients {\n  KEY = VALUE\n}\ninclude \"site\"\n"),
        ("producer.properties", "linger.ms=5\nKEY=VALUE\n{% if a %}\nacks=all\nretries=5\n{% endif %}\n"),
        (
            "producer.properties",
            "linger.ms=5\n{% if a %}\nKEY=VALUE\n{% else %}\nacks=all\nretries=5\n{% endif %}\n",
        ),
        ("A.java", &java_source(r#"p.put("KEY", "VALUE"); p.putAll(extra);"#)),
        ("A.java", &java_source(r#"p.putAll(extra); p.put("KEY", "VALUE");"#)),
    ] {
        let found = |key, value| failures(&[(name, &template.replace("KEY", key).replace("VALUE", value))]);
        assert_eq!(found("acks", "1"), ["warning inferred idempotence-silently-off"], "{template}");
        assert_eq!(
            found("retries", "0"),
            ["warning inferred idempotence-silently-off-by-retries"],
            "{template}"
        );
        assert!(found("acks", "all").is_empty(), "{template}");
    }
}

#[test]
fn a_setting_meets_a_requirement_only_if_it_follows_the_unresolved_include() {
    let (acks, include) = ("pekko.kafka.producer.kafka-clients.acks = all\n", "include \"site\"\n");
    for (lines, status) in [([acks, include], 1), ([include, acks], 0)] {
        let project = Project::with(&[("application.conf", &lines.concat())]);
        assert_eq!(project.run_line("--client 3.9.1 --require acks-all").status, status);
    }
}

#[test]
fn a_test_resource_does_not_hide_a_main_file() {
    let main = "mp.messaging.incoming.a.connector=smallrye-kafka\nmp.messaging.incoming.a.isolation.level=committed\n";
    let found = failures(&[
        ("src/main/resources/META-INF/microprofile-config.properties", main),
        ("src/test/resources/application.properties", "quarkus.kafka.devservices.enabled=false\n"),
    ]);
    assert_eq!(found, ["error observed isolation-level-not-lower-case"]);
}

#[test]
fn standard_input_is_recognised_by_its_content() {
    let map = "kind: ConfigMap\napiVersion: v1\ndata:\n  SPRING_KAFKA_PRODUCER_ACKS: '1'\n";
    for text in [
        map,
        &format!("---\n# Source: orders/templates/env.yaml\n{map}"),
        &format!("\n# rendered\n{map}").replace('\n', "\r\n"),
        "services:\n  a:\n    image: shop\n    environment:\n      - SPRING_KAFKA_PRODUCER_ACKS=1\n",
        "spring:\n  kafka:\n    producer:\n      acks: 1\n",
        &format!("# --- orders ---\n{PRODUCER}acks=1\n"),
        "SPRING_KAFKA_PRODUCER_ACKS=1\n",
        "bootstrap.servers: b:9092\nacks: 1\n",
    ] {
        let found = Project::new().pipe(text.as_bytes(), &[&["-"][..], &JSON].concat()).findings();
        assert_eq!(found, [format!("idempotence-silently-off:{}", text.lines().count())], "{text}");
    }
}

#[test]
fn empty_standard_input_fails_if_checks_are_required() {
    for text in ["", "\n", "{}\n", "Error: chart not found\n", "---\n# Source: orders/templates/env.yaml\n"] {
        let project = Project::new();
        let status = |args: &[&str]| project.pipe(text.as_bytes(), args).status;
        assert_eq!(status(&["-"]), 0);
        assert_eq!(status(&["-", "--require", "idempotent"]), 2);
        assert_eq!(status(&["--stdin-filename", "rendered.yaml", "--fail-on-unchecked"]), 2);
        project.write("ackward.toml", "[[require]]\nguarantees = ['idempotent']\n");
        assert_eq!(status(&["-"]), 2);
    }
}

#[test]
fn only_application_defined_properties_may_have_custom_values() {
    for (line, count) in [
        ("kafka.config.acks=${ACKS:EVERY_REPLICA}", 0),
        ("kafka.config.acks=${ACKS:al}", 1),
        ("kafka.config.acks=${ACKS:2}", 1),
        ("spring.kafka.producer.acks=EVERY_REPLICA", 1),
    ] {
        assert_eq!(failures(&[("application.properties", line)]).len(), count, "{line}");
    }
}

#[test]
fn url_scheme_is_tolerated_only_in_a_localhost_fallback() {
    for (address, count) in [
        (r#"System.getenv("BROKERS") ?: "http://localhost:9092""#, 0),
        (r#"System.getenv("BROKERS") ?: "http://broker:9092""#, 1),
        (r#""http://localhost:9092""#, 1),
    ] {
        let code = format!(
            "import org.apache.kafka.clients.producer.KafkaProducer\nfun open() {{\nval brokers = {address}\n\
             KafkaProducer(mapOf(\"bootstrap.servers\" to brokers, \"security.protocol\" to \"SSL\"), a(), b())\n}}\n"
        );
        assert_eq!(failures(&[("A.kt", &code)]).len(), count, "{address}");
    }
}

#[test]
fn code_on_standard_input_needs_a_file_name() {
    for text in [
        "akka.kafka.producer.kafka-clients {\n  acks = 1\n}\n",
        &java_source(""),
        "CREATE TABLE t (a INT) WITH ('connector' = 'kafka');\n",
    ] {
        let run = Project::new().pipe(text.as_bytes(), &["-", "--require", "idempotent"]);
        assert!(run.status == 1 && run.out.contains("--stdin-filename"), "{}", run.out);
    }
}
