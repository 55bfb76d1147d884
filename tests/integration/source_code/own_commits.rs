//! Code that commits offsets while auto-commit is on, where no loop shows a loss.

use crate::project::Project;

/// Returns the severities of the findings, and checks that none claims a loss.
fn severities(files: &[(&str, &str)]) -> String {
    let report = Project::with(files).json("check");
    let findings = report["findings"].as_array().unwrap().iter();
    let own = findings.filter(|finding| finding["rule"] == "auto-commit-overtakes-commit");
    own.inspect(|finding| {
        assert!(finding["message"].as_str().unwrap().ends_with("without the code"), "{finding}");
    })
    .map(|finding| finding["severity"].as_str().unwrap())
    .collect()
}

const IMPORTS: &str = "package shop;\nimport java.util.Map;\nimport org.apache.kafka.clients.consumer.*;\n";
const LOOP: &str = "void run() { while (!stopped) { store(consumer.poll(WAIT)); STEP } }";

fn java(settings: &[&str], members: &str) -> String {
    let methods: Vec<_> = (0..).zip(settings).map(|(index, more)| {
        format!(r#"static Consumer<K, V> open{index}() {{ return new KafkaConsumer<>(Map.of("bootstrap.servers", "k:9092", "group.id", "g"{more}), k, v); }}"#)
    }).collect();
    severities(&[
        (
            "src/main/java/shop/Clients.java",
            &format!("{IMPORTS}class Clients {{\n{}\n}}", methods.join("\n")),
        ),
        (
            "src/main/java/shop/Worker.java",
            &format!("{IMPORTS}class Worker {{ Consumer<K, V> consumer;\n{members}\n}}"),
        ),
    ])
}

#[test]
fn all_consumers_of_the_module_must_commit_automatically() {
    let members = LOOP.replace("STEP", "consumer.commitSync();");
    for (settings, expected) in [
        (&[""][..], "warning"),
        (&["", ""], "warning"),
        (&[r#", "enable.auto.commit", true"#], "info"),
        (&["", r#", "enable.auto.commit", false"#], ""),
        (&["", r#", "enable.auto.commit", Flags.read()"#], ""),
        (&["", ", Flags.key(), false"], ""),
    ] {
        assert_eq!(java(settings, &members), expected, "{settings:?}");
    }
    for other in ["@KafkaListener void on(String text) {}", "void start() { consumer = Platform.connect(); }"]
    {
        assert_eq!(java(&[""], &format!("{members} {other}")), "", "{other}");
    }
}

#[test]
fn only_a_regular_commit_counts() {
    for (step, other, expected) in [
        ("save();", "void save() { COMMIT }", "warning"),
        ("if (count > 9) COMMIT", "", "warning"),
        ("if (!autoCommit) COMMIT", "", ""),
        ("save();", "void save() { if (isAutoCommit()) return; COMMIT }", ""),
        ("if (manualMode) save();", "void save() { COMMIT }", ""),
        ("if (done) { COMMIT break; }", "", ""),
        ("", "void close() { COMMIT }", ""),
        ("", "@PreDestroy void end() { save(); } void save() { COMMIT }", ""),
        ("", "void all() { try { run(); } finally { COMMIT consumer.close(); } }", ""),
        ("", "public void onPartitionsRevoked(Object all) { COMMIT }", ""),
        (
            "",
            "Object l = new ConsumerRebalanceListener() { public void onPartitionsRevoked(Object all) { COMMIT } };",
            "",
        ),
        ("", "void rewind() { consumer.seek(partition, 0); COMMIT }", ""),
    ] {
        let members = (LOOP.replace("STEP", step) + other).replace("COMMIT", "consumer.commitSync();");
        assert_eq!(java(&[""], &members), expected, "{members}");
    }
    assert_eq!(java(&[""], "void set() { consumer.commitSync(offsets); }"), "", "it never polls");
}

#[test]
fn a_python_variable_is_judged_by_its_own_construction() {
    for (import, keyword) in
        [("kafka import KafkaConsumer", ""), ("aiokafka import AIOKafkaConsumer", "async ")]
    {
        for (settings, step, expected) in [
            ("group_id='g'", "c.commit()", "warning"),
            ("group_id='g', enable_auto_commit=True", "c.commit()", "warning"),
            ("group_id='g', enable_auto_commit=False", "c.commit()", ""),
            ("group_id='g'", "session.commit()", ""),
        ] {
            let code = format!(
                "from {import} as C\ndef other():\n  return C(group_id='h', enable_auto_commit=False)\n\
                 {keyword}def run():\n  c = C(bootstrap_servers='k:9092', {settings})\n  {keyword}for m in c:\n    store(m)\n    {step}\n"
            );
            assert_eq!(severities(&[("worker.py", &code)]), expected, "{code}");
        }
    }
}

#[test]
fn the_search_ends_at_the_module() {
    let open = "from kafka import KafkaConsumer\ndef connect():\n  return KafkaConsumer(bootstrap_servers='k:9092', group_id='g')\n";
    let work =
        "import kafka\ndef run(consumer):\n  for m in consumer:\n    store(m)\n    consumer.commit()\n";
    for (build, expected) in [("pyproject.toml", "warning"), ("a/pyproject.toml", ""), ("notes.txt", "")] {
        assert_eq!(severities(&[(build, ""), ("a/open.py", open), ("b/work.py", work)]), expected, "{build}");
    }
    assert_eq!(severities(&[("open.py", open), ("work.py", work)]), "");
}

#[test]
fn go_consumers_are_found_in_a_struct() {
    let confluent = (
        "confluentinc/confluent-kafka-go/v2/kafka",
        r#", _ := kafka.NewConsumer(&kafka.ConfigMap{"bootstrap.servers": "k:9092", "group.id": "g", MORE})"#,
    );
    let segment = (
        "segmentio/kafka-go",
        r#" := kafka.NewReader(kafka.ReaderConfig{Brokers: brokers, Topic: "t", GroupID: "g"})"#,
    );
    let franz = (
        "twmb/franz-go/pkg/kgo",
        r#", _ := kgo.NewClient(kgo.SeedBrokers("k:9092"), kgo.ConsumeTopics("t"), kgo.ConsumerGroup("g"), MORE)"#,
    );
    for ((import, create), more, poll, commit, expected) in [
        (confluent, "", "ReadMessage", "in.c.CommitOffsets(x)", "warning"),
        (confluent, r#""enable.auto.offset.store": false"#, "ReadMessage", "in.c.CommitOffsets(x)", ""),
        (confluent, "", "Poll", "switch x.(type) {\ncase kafka.RevokedPartitions:\nin.c.Commit()\n}", ""),
        (segment, "", "ReadMessage", "in.c.CommitMessages(x)", "warning"),
        (segment, "", "FetchMessage", "in.c.CommitMessages(x)", ""),
        (franz, "", "PollFetches", "in.c.CommitRecords(x)", "warning"),
        (franz, "kgo.DisableAutoCommit()", "PollFetches", "in.c.CommitRecords(x)", ""),
        (franz, "kgo.AutoCommitMarks()", "PollFetches", "in.c.CommitRecords(x)", ""),
    ] {
        let code = format!(
            "package inbox\nimport \"github.com/{import}\"\nfunc Open() *Inbox {{\nc{create}\nreturn &Inbox{{c: c}}\n}}\n\
             func (in *Inbox) Next(x any) {{ in.c.{poll}(x) }}\nfunc (in *Inbox) Done(x any) {{\n{commit}\n}}\n"
        ).replace("MORE", more);
        assert_eq!(severities(&[("go.mod", "module inbox\n"), ("inbox.go", &code)]), expected, "{code}");
    }
}

#[test]
fn a_consumer_that_assigns_its_partitions_cannot_leave_a_group() {
    for (call, status) in [("assign", 0), ("subscribe", 1)] {
        let code = format!(
            r#"{IMPORTS}class A {{ void run() {{ new KafkaConsumer<>(Map.of("bootstrap.servers", "k:9092", "group.id", "g", "max.poll.interval.ms", 10000), k, v).{call}(all); }} }}"#
        );
        assert_eq!(Project::with(&[("A.java", &code)]).run_line("check").status, status);
    }
}

#[test]
fn a_helper_commits_regularly_but_a_listener_for_the_shutdown_does_not() {
    let code = "from confluent_kafka import Consumer\nc = Consumer({'group.id': 'g'})\ndef confirm(consumer):\n  consumer.commit()\nwhile True:\n  store(c.poll(1))\n  confirm(c)\n";
    assert_eq!(severities(&[("worker.py", code)]), "warning");
    let listener = "@EventListener(ContextClosedEvent.class) void save() { consumer.commitSync(); }";
    assert_eq!(java(&[""], &(LOOP.replace("STEP", "") + listener)), "");
}
