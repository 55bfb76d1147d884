//! A guarantee is unknown only if something unknown can change it, and its reason names that cause.

use super::{JAVA, guarantee_cells};
use crate::project::Project;

const IDEMPOTENT: &str = "c := sarama.NewConfig()\nc.Producer.Idempotent = true\n\
                          c.Producer.RequiredAcks = sarama.WaitForAll\nc.Net.MaxOpenRequests = 1\n";

fn java(body: &str) -> Project {
    Project::with(&[("A.java", &JAVA.replace("BODY", body))])
}

fn go(library: &str, declarations: &str) -> Project {
    Project::with(&[("a.go", &go_file(library, declarations))])
}

fn go_file(library: &str, declarations: &str) -> String {
    format!("package a\nimport \"fmt\"\nimport \"github.com/{library}\"\n{declarations}\n")
}

fn cell(project: &Project, name: &str) -> String {
    guarantee_cells(project, "", &[name])
}

#[track_caller]
fn assert_reason(project: &Project, reason: &str) {
    let report = project.json("guarantees").to_string();
    assert!(report.contains(reason), "{report}");
}

#[test]
fn unknown_group_does_not_change_who_commits() {
    for (line, expected) in
        [("enable.auto.commit=false", "yes"), ("", "no"), ("enable.auto.commit=${A}", "unknown")]
    {
        let text = format!("bootstrap.servers=k:1\ngroup.id=${{GROUP}}\n{line}\n");
        assert_eq!(cell(&Project::with(&[("consumer.properties", &text)]), "manual-commit"), expected);
    }
}

#[test]
fn unknown_retries_can_disable_only_default_idempotence() {
    let retries = "p.put(\"retries\", System.getenv(\"R\"));";
    assert_eq!(cell(&java(retries), "idempotent"), "unknown");
    assert_reason(&java(retries), "retries is set at run time");
    assert_eq!(cell(&java(&format!("{retries} p.put(\"enable.idempotence\", true);")), "idempotent"), "yes");
}

#[test]
fn reasons_name_the_line_and_the_analysis_limit() {
    assert_reason(&java("p.putAll(extra);"), "only known at run time); see A.java:6");
    let chain = (0..20).map(|n| format!("def f{n}(): return f{}()\n", n + 1)).collect::<Vec<_>>().concat();
    let code =
        format!("from confluent_kafka import Producer\n{chain}def f20(): return {{}}\nProducer(f0())\n");
    assert_reason(&Project::with(&[("a.py", &code)]), "exceeds the limits of the analysis");
}

#[test]
fn empty_default_address_is_left_to_the_deployment() {
    let text =
        "spring.cloud.stream.kafka.binder.brokers=${BROKERS:}\nspring.cloud.stream.bindings.a-in-0.group=g\n";
    assert_eq!(cell(&Project::with(&[("application.properties", text)]), "manual-commit"), "yes");
}

#[test]
fn reactor_commits_manually_unless_it_acknowledges_on_receipt() {
    for (calls, expected) in [
        ("r.receive();\n// r.receiveAutoAck();\n", "yes"),
        ("r.receiveAutoAck();", "no"),
        ("r.receiveAtmostOnce();", "no"),
        ("r.receive(); other.receiveAutoAck();", "unknown"),
    ] {
        let code = format!(
            "import reactor.kafka.receiver.*;\nimport java.util.Map;\nclass A {{ void f() {{\n\
             var r = KafkaReceiver.create(ReceiverOptions.create(Map.of(\"group.id\", \"g\")));\n{calls} }} }}"
        );
        assert_eq!(cell(&Project::with(&[("A.java", &code)]), "manual-commit"), expected, "{calls}");
    }
}

#[test]
fn pydantic_argument_replaces_the_default() {
    for arguments in ["acks='1'", "**load()"] {
        let code = format!(
            "from confluent_kafka import Producer\nfrom pydantic_settings import BaseSettings\n\
             class S(BaseSettings):\n    acks: str = 'all'\ns = S({arguments})\nProducer({{'acks': s.acks}})\n"
        );
        assert_eq!(cell(&Project::with(&[("a.py", &code)]), "acks-all"), "unknown");
    }
}

#[test]
fn asynchronous_sarama_producer_keeps_order_from_1_48() {
    for (kind, release, expected) in
        [("Async", "1.43.3", "unknown"), ("Async", "1.50.2", "yes"), ("Sync", "1.43.3", "yes")]
    {
        let code = format!(
            "func F() {{\n{IDEMPOTENT}c.Producer.Return.Successes = true\nsarama.New{kind}Producer(b, c) }}"
        );
        let flags = format!("--client sarama-{release}");
        assert_eq!(guarantee_cells(&go("IBM/sarama", &code), &flags, &["ordered"]), expected);
    }
}

#[test]
fn order_of_sarama_agrees_with_the_recorded_runs() {
    let project = go("IBM/sarama", &format!("func F() {{\n{IDEMPOTENT}sarama.NewAsyncProducer(b, c) }}"));
    let mut unproved = Vec::new();
    for line in include_str!("../../../fixtures/families/sarama-order.jsonl").lines() {
        let runs: serde_json::Value = serde_json::from_str(line).unwrap();
        let release = runs["release"].as_str().unwrap().replace('-', " v");
        project.write("go.mod", format!("module a\nrequire github.com/IBM/{release}\n"));
        if runs["reordered"] != 0 {
            assert_eq!(cell(&project, "ordered"), "unknown", "{line}");
        } else if cell(&project, "ordered") != "yes" {
            unproved.push(release);
        }
    }
    // This release is checked as 1.43.3, the nearest known one.
    assert_eq!(unproved, ["sarama v1.48.0"]);
}

#[test]
fn go_reasons_name_the_limitation_of_the_library() {
    let sarama = go("IBM/sarama", "func F() { sarama.NewAsyncProducer(b, sarama.NewConfig()) }");
    assert_reason(&sarama, "without Producer.Idempotent");
    assert_reason(&sarama, "Producer.Transaction.ID is not set");
    let writer = go("segmentio/kafka-go", "func F() any { return &kafka.Writer{Topic: \"t\"} }");
    assert_reason(&writer, "different connections");
}

#[test]
fn go_configuration_is_followed_through_embedding_formats_and_copies() {
    for (format, expected) in [("a-%03d", "yes"), ("%s", "unknown")] {
        let code = format!(
            "type B struct{{}}\ntype S struct{{ *B }}\nfunc (b *B) C() *sarama.Config {{\n{IDEMPOTENT}return c }}\n\
             func (s *S) F(n any) {{ c := s.C()\nc.Producer.Transaction.ID = fmt.Sprintf(\"{format}\", n)\n\
             sarama.NewAsyncProducer(b, c) }}"
        );
        assert_eq!(cell(&go("IBM/sarama", &code), "transactional"), expected);
    }
    for (argument, expected) in [("c", "no"), ("&c", "unknown")] {
        let code = format!(
            "func F() {{ c := kafka.ReaderConfig{{GroupID: \"g\"}}\nlib.Use({argument})\nkafka.NewReader(c).ReadMessage(x) }}"
        );
        assert_eq!(cell(&go("segmentio/kafka-go", &code), "manual-commit"), expected);
    }
    let unread = go("IBM/sarama", "func F(c sarama.Client) { sarama.NewConsumerFromClient(c) }");
    assert_eq!(cell(&unread, "manual-commit"), "yes");
}

#[test]
fn franz_consumer_is_a_producer_only_if_producing_code_can_reach_it() {
    const KGO: &str = "twmb/franz-go/pkg/kgo";
    let project = go(KGO, "func Reader() any { c, _ := kgo.NewClient(kgo.ConsumerGroup(\"g\"))\nreturn c }");
    for (receiver, expected) in [("c", "no"), ("Reader()", "no, yes")] {
        let code = format!(
            "func W() {{ c, _ := kgo.NewClient(kgo.DisableIdempotentWrite())\n{receiver}.Produce(x, r, nil) }}"
        );
        project.write("b.go", go_file(KGO, &code));
        assert_eq!(cell(&project, "idempotent"), expected);
    }
}

#[test]
fn flink_producer_without_a_map_has_the_defaults() {
    for (arguments, expected) in [("b, \"t\", schema", "yes"), ("\"t\", schema, p", "unknown")] {
        let code = format!(
            "import org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer;\n\
             class A {{ Object f(String b, Properties p) {{ return new FlinkKafkaProducer<>({arguments}); }} }}"
        );
        assert_eq!(cell(&Project::with(&[("A.java", &code)]), "acks-all"), expected);
    }
}

#[test]
fn hocon_section_named_after_a_role_has_only_that_role() {
    let text = "kafka {\n producerConf {\n \"bootstrap.servers\": \"k:1\"\n \"client.id\": a\n }\n}\n";
    let project = Project::with(&[("application.conf", text)]);
    assert_eq!(guarantee_cells(&project, "", &["acks-all", "manual-commit"]), "unknown");
}

#[test]
fn a_connector_that_requires_exactly_once_depends_on_its_worker() {
    let worker = "bootstrap.servers=k:9092\ngroup.id=workers\nconfig.storage.topic=c\noffset.storage.topic=o\n\
                  status.storage.topic=s\nexactly.once.source.support=enabled\n";

    for (lines, has_worker, expected) in [
        ("exactly.once.support=required", false, "unknown/unknown"),
        ("exactly.once.support=required\nproducer.override.enable.idempotence=true", false, "yes/unknown"),
        ("exactly.once.support=requested", false, "no/no"),
        ("exactly.once.support=required", true, "yes/yes"),
    ] {
        let connector = format!("name=meters\nconnector.class=com.shop.MeterSourceConnector\n{lines}\n");
        let project = Project::repository(&[("meters.properties", &connector)]);
        if has_worker {
            project.write("connect-distributed.properties", worker);
        }

        let cells = super::guarantee_cells(
            &project,
            "meters.properties --client 3.9.1",
            &["idempotent", "transactional"],
        );
        assert_eq!(cells, expected, "{lines}");

        // Connect chooses the id, so setting one would not help.
        let run = project.run_line("check meters.properties --client 3.9.1 --require transactional");
        assert!(!run.out.contains("help: set"), "{}", run.out);
    }
}

#[test]
fn an_answer_names_the_setting_that_decides_it_although_its_own_key_is_unknown() {
    for (key, value, guarantee, reason) in [
        ("acks", "0", "idempotent", "acks=0"),
        ("retries", "0", "idempotent", "retries=0"),
        ("acks", "1", "transactional", "acks=1"),
    ] {
        let code = format!(
            "import org.apache.kafka.clients.producer.*;\npublic class Pulse {{ public Object open(java.util.Map<String, Object> settings) {{\n\
             settings.put(\"{key}\", \"{value}\"); return new KafkaProducer<>(settings); }} }}\n"
        );
        let project = Project::repository(&[("Pulse.java", &code)]);

        let report =
            project.json(&format!("check --client 2.5.0 --require {guarantee} --select requirement-not-met"));
        let message = report["findings"][0]["message"].as_str().unwrap();
        assert!(message.contains(&format!("does not meet: {reason} rules it out")), "{message}");
    }
}

#[test]
fn the_default_is_named_if_no_setting_rules_idempotence_out() {
    let code = "import org.apache.kafka.clients.producer.*;\nclass Pulse { Object open() { var settings = new java.util.Properties();\n\
                settings.put(\"retries\", System.getenv().getOrDefault(\"KAFKA_RETRIES\", \"10\"));\n\
                settings.put(\"bootstrap.servers\", \"k:9092\"); return new KafkaProducer<>(settings, a, b); } }\n";
    let project = Project::repository(&[
        ("pom.xml", "<project/>"),
        ("src/main/java/Pulse.java", code),
        ("run.sh", "export KAFKA_RETRIES=$N\n"),
    ]);

    let rows = project.json("guarantees --client 2.0.0");
    assert_eq!(
        rows["clients"][0]["decided_by"]["idempotent"]["because"],
        "enable.idempotence defaults to false in this release of kafka-clients"
    );
}
