//! Clients that are configured in Python and Go source code.

use super::support::{assert_findings, combined_output, problems, rows};
use crate::project::Project;

const ACKS: &str = "error idempotence-without-acks-all";

#[track_caller]
fn assert_confluent_python(code: &str, expected: &[&str]) {
    assert_findings("app.py", &format!("from confluent_kafka import *\n{code}\n"), "", expected);
}

#[track_caller]
fn assert_kafka_python(release: &str, call: &str, expected: &[&str]) {
    assert_findings(
        "app.py",
        &format!("import kafka\nkafka.{call}\n"),
        &format!("--client kafka-python-{release}"),
        expected,
    );
}

#[track_caller]
fn assert_confluent_go(body: &str, expected: &[&str]) {
    let head = r#"package app; import ("time"; k "github.com/confluentinc/confluent-kafka-go/v2/kafka")"#;
    assert_findings(
        "app.go",
        &format!("{head}; func run(n int64, safe bool) {{\n{body}\n}}\n"),
        "",
        expected,
    );
}

#[test]
fn only_settings_passed_to_the_constructor_are_checked() {
    let base = "BASE = {'acks': 1, 'enable.idempotence': True}";
    for invalid in [
        "Producer(BASE)",
        "Producer(**BASE)",
        "Producer(dict(BASE, retries=3))",
        "Producer({k: v for k, v in BASE.items() if k != 'topic'})",
        "def make(extra=None):\n  return Producer({**BASE, **(extra or {})})\nmake()",
        "class A:\n  def __init__(self):\n    self.c = BASE.copy()\n  def run(self):\n    Producer(self.c)",
        "def failed(error): pass\ntry:\n  p = Producer({'error_cb': failed, **BASE})\nexcept Exception:\n  raise",
    ] {
        assert_confluent_python(&format!("{base}\n{invalid}"), &[&format!("2 {ACKS}")]);
    }
    for correct in [
        "Producer(BASE | {'acks': 'all'})",
        "Producer(BASE, acks='all')",
        "del BASE['acks']\nProducer(BASE)",
        "BASE.update(acks=os.environ['ACKS'])\nProducer(BASE)",
        "c = {**BASE, 'topic': 't'}\nc.pop('topic')\nc['acks'] = -1\nProducer(c)",
        "def f(safe):\n  c = dict(BASE)\n  if safe:\n    c['acks'] = 'all'\n  else:\n    c['enable.idempotence'] = False\n  Producer(c)",
        "@dataclass\nclass S:\n  acks: int = 1\ndef f(s):\n  Producer({**BASE, 'acks': S(acks=s).acks})",
    ] {
        assert_confluent_python(&format!("{base}\n{correct}"), &[]);
    }
    // The outer map is never passed to a constructor, so it is only inferred to configure a client.
    let shadowed = "def f():\n  BASE = {'acks': 1}\n  Producer(BASE)";
    assert_confluent_python(&format!("{base}\n{shadowed}"), &["2 warning idempotence-without-acks-all"]);
}

#[test]
fn the_python_binding_adds_extra_keys_and_validation() {
    assert_confluent_python(
        "SerializingProducer({'key.serializer': s, 'on_delivery': f, 'client.id': None, 'linger.ms': 1e2})",
        &[],
    );
    assert_confluent_python("Producer({'key.serializer': s})", &["2 error unknown-key-rejected"]);
    assert_confluent_python("Producer({'acks': True})", &["2 error value-not-a-number"]);
    assert_confluent_python("Consumer({'bootstrap.servers': 'k'})", &["2 error binding-rejects-setting"]);
    assert_confluent_python("Consumer({'bootstrap.servers': 'k', **others()})", &[]);
    assert_confluent_python(
        "Consumer({'group.id': 'g', 'default.topic.config': {'auto.offset.reset': 'none'}})",
        &["2 error value-not-accepted"],
    );
    assert_confluent_python(
        "Producer({'transactional.id': f'orders-{uuid.uuid4()}'})",
        &["2 warning transactional-id-random"],
    );
}

#[test]
fn kafka_python_findings_depend_on_the_release() {
    assert_kafka_python("2.2.15", "KafkaProducer(acks=1)", &[]);
    assert_kafka_python(
        "3.0.13",
        "KafkaProducer(acks=1, retries=3)",
        &["2 warning idempotence-silently-off"],
    );
    assert_kafka_python("2.0.2", "KafkaProducer(enable_idempotence=True)", &["2 error unknown-key-rejected"]);
    assert_kafka_python("2.0.2", "KafkaProducer(retries=3)", &["2 warning reordering-possible"]);
    assert_kafka_python("2.0.2", "KafkaProducer(retries=3, max_in_flight_requests_per_connection=1)", &[]);
    assert_kafka_python(
        "2.2.15",
        "KafkaProducer(enable_idempotence=True, api_version=(0, 10))",
        &["2 error settings-incompatible"],
    );
    assert_kafka_python("2.2.15", "KafkaProducer(acks=1, transactional_id=settings.id)", &[]);
    assert_kafka_python(
        "2.2.15",
        "KafkaConsumer('t', group_id='g', request_timeout_ms=5000)",
        &["2 error request-timeout-below-session"],
    );
    assert_kafka_python("2.2.15", "KafkaConsumer('t', group_id=None, request_timeout_ms=5000)", &[]);
}

#[test]
fn go_config_maps_and_value_types_are_tracked() {
    let base = r#"c := k.ConfigMap{"acks": 1, "go.delivery.reports": false}"#;
    assert_confluent_go(
        &format!("{base}\n_ = c.SetKey(\"enable.idempotence\", true)\np, err := k.NewProducer(&c)"),
        &[&format!("2 {ACKS}")],
    );
    assert_confluent_go(
        &format!(
            "{base}\nif safe {{ c[\"enable.idempotence\"] = true; c.Set(\"acks=all\") }}\nk.NewProducer(&c)"
        ),
        &[],
    );
    assert_confluent_go(
        r#"k.NewProducer(&k.ConfigMap{"message.timeout.ms": 30 * time.Second})"#,
        &["2 warning number-misread"],
    );
    assert_confluent_go(
        r#"k.NewProducer(&k.ConfigMap{"linger.ms": 50 * time.Millisecond, "batch.size": int(n)})"#,
        &[],
    );
    assert_confluent_go(
        r#"k.NewProducer(&k.ConfigMap{"batch.size": n})"#,
        &["2 error binding-rejects-setting"],
    );
    assert_confluent_go(
        r#"k.NewProducer(&k.ConfigMap{"go.events.channel.enable": true})"#,
        &["2 error unknown-key-rejected"],
    );
    assert_confluent_go(
        r#"size := 0; flag.IntVar(&size, "s", 1, ""); k.NewProducer(&k.ConfigMap{"batch.size": size})"#,
        &[],
    );
}

#[test]
fn the_library_is_detected_per_client_in_a_mixed_repository() {
    let report = Project::repository(&[
        ("ackward.toml", "client = \"3.9.1\"\n"),
        ("a/producer.properties", "bootstrap.servers=k:9092\nacks=1\n"),
        ("b/requirements.txt", "confluent-kafka==2.6.1\naiokafka==0.12.0\n"),
        ("b/alias.py", "from confluent_kafka import Producer as KafkaProducer\nKafkaProducer({'acks': 1})\n"),
        ("b/async.py", "import aiokafka as k\nk.AIOKafkaProducer(acks=1)\n"),
        ("b/own.py", "import aiokafka\nfrom .kafka import KafkaProducer\nKafkaProducer(topic='t')\n"),
        ("c/main.go", "package c\nimport \"github.com/IBM/sarama\"\nvar c = sarama.NewConfig()\n"),
        (
            "c/w.go",
            "package c\nimport k \"github.com/segmentio/kafka-go\"\nvar w = k.Writer{RequiredAcks: 1}\n",
        ),
        ("d/Program.cs", "using Confluent.Kafka;\nvar p = new ProducerBuilder<int, int>(config);\n"),
    ])
    .json("check");
    assert_eq!(
        rows(&report["files"], &["path", "family", "clients"]),
        [
            "a/producer.properties java 3.9.1",
            "b/alias.py librdkafka librdkafka-2.6.1",
            "b/async.py aiokafka aiokafka-0.12.0",
            "c/w.go kafka-go kafka-go-0.4.51"
        ]
    );
    assert_eq!(
        rows(&report["findings"], &["path", "rule"]),
        ["a/producer.properties idempotence-silently-off"]
    );
    let skipped = report["not_checked"].to_string();
    assert!(skipped.contains("Confluent.Kafka"), "{skipped}");
}

#[test]
fn a_release_specific_keyword_is_an_error_only_if_the_release_is_pinned() {
    let code = ("app.py", "from kafka import KafkaProducer\nKafkaProducer(buffer_memory=1)\n");
    for (requirement, severity) in
        [("", "info"), ("kafka-python", "warning"), ("kafka-python==3.0.2", "error")]
    {
        let project = Project::repository(&[code, ("requirements.txt", requirement)]);
        let report = project.json("check --select unknown-key-rejected");
        assert_eq!(rows(&report["findings"], &["severity"]), [severity], "{requirement}");
    }

    let in_no_release = ("app.py", "from kafka import KafkaProducer\nKafkaProducer(buffer_bytes=1)\n");
    assert_eq!(problems(&Project::repository(&[in_no_release]), ""), ["2 error unknown-key-rejected"]);
}

#[test]
fn wrapper_keyword_arguments_are_not_treated_as_settings() {
    assert_confluent_python(
        "from confluent_kafka.avro import AvroProducer\nAvroProducer({}, default_key_schema=s)",
        &[],
    );
    assert_confluent_python("DeserializingConsumer(conf={'group.id': 'g'})", &[]);
}

#[test]
fn modifying_the_config_after_client_construction_is_reported() {
    assert_confluent_python(
        "def run():\n  c = {}\n  p = Producer(c)\n  c['acks'] = 'all'",
        &["5 warning write-after-construction"],
    );
}

#[test]
fn fixes_write_python_literals() {
    let code = "import kafka\nkafka.KafkaProducer(acks=1, enable_idempotence=True)\n";
    let project = Project::repository(&[("app.py", code)]);
    project.run_line("check --fix --unsafe-fixes");
    assert_eq!(project.read("app.py"), code.replace('1', "\"all\""));
}

#[test]
fn upgrade_reports_failures_per_client() {
    let code = "from kafka import KafkaProducer\nKafkaProducer(topic='t')\nKafkaProducer(buffer_memory=1)\n";
    let text = combined_output(
        &Project::repository(&[("app.py", code)]),
        "upgrade --from kafka-python-2.2.15 --to kafka-python-3.0.13",
    );
    assert_eq!(text.matches("`topic`").count(), 1, "{text}");
    assert!(text.contains("will not start") && text.contains("buffer_memory"), "{text}");
}

#[test]
fn a_fix_removes_the_quotes_of_a_boolean_keyword() {
    let code = "import kafka\nconsumer = kafka.KafkaConsumer(group_id='g', isolation_level='read_committed', \
                enable_auto_commit=False)\nconsumer.commit()\n";
    for string in ["'false'", "'True'"] {
        let project = Project::repository(&[("app.py", &code.replace("False", string))]);
        project.run_line("check --fix --unsafe-fixes");
        assert_eq!(project.read("app.py"), code);
    }
}

#[test]
fn the_go_binding_rejects_some_types_and_understands_the_topic_prefix() {
    let producer = |entries: &str, statement: &str| {
        let code = format!(
            "package main\nimport \"github.com/confluentinc/confluent-kafka-go/v2/kafka\"\n\
             func start(hosts []string, size uint, list string) {{\n\
             m := &kafka.ConfigMap{{\"client.id\": \"a\", {entries}}}\n{statement}\nkafka.NewProducer(m)\n}}\n"
        );
        Project::repository(&[("main.go", &code)])
    };
    for (entries, statement, fails) in [
        (r#""bootstrap.servers": hosts"#, "", true),
        (r#""bootstrap.servers": strings.Split(list, ",")"#, "", true),
        (r#""bootstrap.servers": strings.Join(hosts, ",")"#, "", false),
        (r#""bootstrap.servers": hosts"#, r#"m.SetKey("bootstrap.servers", list)"#, false),
        (r#""batch.size": size"#, "", true),
        (r#""batch.size": int(size)"#, "", false),
        (r#""linger.ms": wait.Milliseconds()"#, "", true),
        (r#""go.delivery.reports": "false""#, "", true),
        (r#""go.delivery.reports": false"#, "", false),
        (r#""delivery.report.only.error": true"#, "", true),
        (r#""{topic}.message.timeout.ms": 60000"#, "", true),
        ("", r#"m.SetKey("{topic}.message.timeout.ms", 60000)"#, false),
    ] {
        let report = producer(entries, statement).json("check --client librdkafka-2.6.1");
        assert_eq!(report["summary"]["errors"], usize::from(fails), "{entries} {statement}");
    }
    let nested =
        producer(r#""acks": 1, "default.topic.config": kafka.ConfigMap{"message.timeout.ms": 9000}"#, "");
    let report = nested.json("effective --client librdkafka-2.6.1");
    assert!(report["files"][0]["clients"][0]["guarantees"]["acknowledged_by"].is_null(), "{report}");

    let nested = r#""default.topic.config": kafka.ConfigMap{"acks": "all"}"#;
    for (entries, is_known) in [
        (nested.to_owned(), true),
        (format!(r#""acks": "all", {nested}"#), true),
        (format!(r#"{nested}, "acks": "all""#), true),
        (nested.replace("{\"acks", "{/* {} */ \"acks"), true),
        (format!(r#""acks": "1", {nested}"#), false),
        (format!(r#""request.required.acks": "1", {nested}"#), false),
        (format!(r#"{nested}, "acks": "1""#), false),
        (format!(r#"{}, "acks": "all""#, nested.replace("all", "1")), false),
    ] {
        let rows = producer(&entries, "").json("guarantees --client librdkafka-2.6.1");
        assert_eq!(
            rows["clients"][0]["guarantees"]["acks-all"].as_bool(),
            is_known.then_some(true),
            "{entries}"
        );
    }
}

#[test]
fn unknown_keywords_are_allowed_for_a_forked_library() {
    let code = ("app.py", "from aiokafka import AIOKafkaProducer\nAIOKafkaProducer(flush_spans=f)\n");
    for (requirements, expected) in [
        ("acme-aiokafka>=1.1", &[][..]),
        ("acme-aiokafka>=1.1\naiokafka>=0.10", &["2 error unknown-key-rejected"]),
        ("types-aiokafka", &["2 error unknown-key-rejected"]),
    ] {
        assert_eq!(problems(&Project::repository(&[code, ("requirements.txt", requirements)]), ""), expected);
    }
}

#[test]
fn an_old_keyword_gets_the_name_of_its_successor() {
    let code =
        "from kafka import KafkaConsumer\nKafkaConsumer('t', group_id='g', auto_commit_enable=False)\n";
    let report = Project::repository(&[("app.py", code)]).json("check --select unknown-key-rejected");
    assert_eq!(
        report["findings"][0]["help"],
        "use enable_auto_commit instead; without auto-commit, the code must commit its offsets: in the transaction if it \
         writes in transactions, and otherwise once a poll's records are processed and its sends have succeeded"
    );
}
