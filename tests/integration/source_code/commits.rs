//! Poll loops that commit after processing while auto-commit is on.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::{project::Project, sample::one_in};

const RULE: &str = "auto-commit-overtakes-commit";

/// A consumer that ran against a broker.
#[derive(Deserialize)]
struct Recording {
    name: String,
    processed: u32,
    committed: u32,
    files: BTreeMap<String, String>,
}

fn reports_loss(project: &Project) -> bool {
    let run = project.run_line("check --client 3.9.1 --format concise");
    run.completed().out.lines().any(|line| line.contains(RULE) && line.contains(" lost"))
}

#[test]
fn exactly_the_consumers_that_lost_records_are_reported() {
    for line in one_in(3, include_str!("../../../fixtures/wiring/commits/poll-loops.jsonl").lines()) {
        let Recording { name, processed, committed, files } = serde_json::from_str(line).unwrap();
        let files: Vec<_> = files.iter().map(|(path, text)| (&**path, &**text)).collect();
        assert_eq!(reports_loss(&Project::with(&files)), committed > processed, "{name}");
    }
}

const CREATE: &str = "Consumer({'bootstrap.servers': 'kafka:9092', 'group.id': 'ledger'})";

fn python(code: &str) -> Project {
    Project::with(&[(
        "worker.py",
        &format!("from confluent_kafka import Consumer\n{}", code.replace("CREATE", CREATE)),
    )])
}

#[test]
fn only_a_regular_commit_after_the_processing_counts() {
    for (steps, expected) in [
        ("store(m.value())\nc.commit()", true),
        ("data = parse(m.value())\nstore(data)\nc.commit(m)\nlog.info(data)", true),
        ("try:\n  store(m)\n  c.commit(m)\nexcept Exception:\n  raise", true),
        ("store(m)", false),
        ("c.commit()\nstore(m)", false),
        ("data = parse(m.value())\nc.commit()\nstore(data)", false),
        ("count(m.offset())\nc.commit()", false),
        ("store(m)\ndatabase.commit()", false),
        ("store(m)\nif done():\n  c.commit()\n  break", false),
        ("try:\n  store(m)\nexcept Exception:\n  c.commit()", false),
    ] {
        let steps = steps.replace('\n', "\n  ");
        let code =
            format!("c = CREATE\nwhile True:\n  m = c.poll(1)\n  if m.error():\n    continue\n  {steps}\n");
        assert_eq!(reports_loss(&python(&code)), expected, "{code}");
    }
    let at_shutdown = "c = CREATE\nwhile True:\n  try:\n    while True:\n      store(c.poll(1))\n  finally:\n    c.commit()\n";
    assert!(!reports_loss(&python(at_shutdown)));
}

#[test]
fn the_loop_must_use_the_consumer_that_has_auto_commit() {
    let manual = CREATE.replace('}', ", 'enable.auto.commit': False}");
    for (code, expected) in [
        ("def main():\n  c = CREATE\n  LOOP", true),
        ("c = CREATE\ndef main():\n  LOOP", true),
        ("def create():\n  return CREATE\ndef main():\n  c = create()\n  LOOP", true),
        ("def run(c):\n  LOOP\ndef main():\n  c = CREATE\n  run(c)", true),
        ("def run(c):\n  LOOP\ndef main():\n  c = CREATE", false),
        ("def other():\n  c = CREATE\ndef main():\n  c = MANUAL\n  LOOP", false),
        ("def main():\n  c = CREATE\n  c = MANUAL\n  LOOP", false),
        ("def main(more):\n  c = Consumer({'group.id': 'ledger', **more})\n  LOOP", false),
    ] {
        let code = code
            .replace("LOOP", "while True:\n    store(c.poll(1))\n    c.commit()")
            .replace("MANUAL", &manual);
        assert_eq!(reports_loss(&python(&code)), expected, "{code}");
    }
    let class = "class Worker:\n  def __init__(self):\n    self.c = CREATE\n  def run(self):\n    while True:\n      \
                 for m in self.c.consume(9):\n        self.store(m)\n      self.c.commit()\n";
    assert!(reports_loss(&python(class)));
}

#[test]
fn an_option_that_chooses_between_the_two_is_left_alone() {
    for (setting, expected) in [
        ("settings['enable.auto.commit'] = True", true),
        ("settings['enable.auto.commit'] = auto", false),
        ("if not auto: settings['enable.auto.commit'] = False", false),
    ] {
        let code = format!(
            "def run(auto=True):\n  settings = {{'group.id': 'ledger'}}\n  {setting}\n  c = Consumer(settings)\n  \
             while True:\n    store(c.poll(1))\n    if not auto: c.commit()\n"
        );
        let code = if expected { code.replace("if not auto: ", "") } else { code };
        assert_eq!(reports_loss(&python(&code)), expected, "{code}");
    }
}

#[test]
fn a_java_loop_shows_no_loss_if_disabling_auto_commit_would_change_nothing() {
    let process = "for (var record : consumer.poll(WAIT)) store(record);";
    for (body, cleanup, expected) in [
        (format!("{process} consumer.commitSync();"), "consumer.close();", true),
        (format!("{process} consumer.commitAsync();"), "consumer.commitSync(); consumer.close();", false),
        (format!("try {{ {process} }} catch (Exception e) {{ skip(); }} consumer.commitSync();"), "consumer.close();", false),
        ("for (var record : consumer.poll(WAIT)) batch.add(record); if (batch.size() > 0) consumer.commitSync();".into(), "", false),
    ] {
        let code = format!(
            "import org.apache.kafka.clients.consumer.KafkaConsumer;\nimport java.util.Map;\n\
             class Worker {{\n  private final KafkaConsumer<String, String> consumer =\n    \
             new KafkaConsumer<>(Map.of(\"bootstrap.servers\", \"kafka:9092\", \"group.id\", \"ledger\"));\n  \
             void run() {{ try {{ while (true) {{ {body} }} }} finally {{ {cleanup} }} }}\n}}\n"
        );
        assert_eq!(reports_loss(&Project::with(&[("Worker.java", &code)])), expected, "{code}");
    }
}

#[test]
fn go_has_the_same_timer() {
    let code = "package main\nimport \"github.com/confluentinc/confluent-kafka-go/v2/kafka\"\nfunc main() {\n\
                c, _ := kafka.NewConsumer(&kafka.ConfigMap{\"bootstrap.servers\": \"kafka:9092\", \"group.id\": \"ledger\"})\n\
                for {\nm, err := c.ReadMessage(-1)\nif err == nil {\nstore(m.Value)\nc.CommitMessage(m)\n}\n}\n}\n";
    assert!(reports_loss(&Project::with(&[("main.go", code)])));
}

#[test]
fn a_consumer_without_a_group_in_any_branch_does_not_commit() {
    for (statement, is_reported) in [
        (r#"if (name != null) p.put("client.id", name);"#, false),
        (r#"if (name != null) p.put("group.id", name);"#, true),
    ] {
        let code = format!(
            r#"import org.apache.kafka.clients.consumer.KafkaConsumer;
class Replies {{
    Object open(String name) {{
        var p = new java.util.Properties();
        p.put("bootstrap.servers", "k:9092");
        p.put("isolation.level", "read_committed");
        {statement}
        return new KafkaConsumer<>(p, keys(), values());
    }}
}}"#
        );

        let project = crate::project::Project::repository(&[("Replies.java", &code)]);
        let out = project.run_line("check --client 3.9.1").out;
        assert_eq!(out.contains("read-committed-with-auto-commit"), is_reported, "{out}");
    }
}

#[test]
fn a_go_commit_that_ends_a_batch_is_a_regular_one() {
    let code = r#"package main
import "github.com/confluentinc/confluent-kafka-go/v2/kafka"
func main() {
    c, _ := kafka.NewConsumer(&kafka.ConfigMap{"bootstrap.servers": "kafka:9092", "group.id": "ledger"})
    for ctx.Err() == nil {
    batch:
        for {
            m, _ := c.ReadMessage(-1)
            store(ctx, m.Value)
            if full() {
                c.Commit()
                break batch
            }
        }
    }
}
"#;

    assert!(reports_loss(&Project::with(&[("main.go", code)])));
}

#[test]
fn a_go_commit_before_a_labelled_continue_is_a_regular_one() {
    let code = r#"package main
import "github.com/confluentinc/confluent-kafka-go/v2/kafka"
func main() {
    c, _ := kafka.NewConsumer(&kafka.ConfigMap{"bootstrap.servers": "kafka:9092", "group.id": "ledger"})
poll:
    for {
        m, _ := c.ReadMessage(-1)
        store(m.Value)
        if done() {
            c.Commit()
            continue poll
        }
    }
}
"#;

    assert!(reports_loss(&Project::with(&[("main.go", code)])));
}

#[test]
fn a_labelled_break_in_go_that_stays_in_the_poll_loop_does_not_end_it() {
    let code = r#"package main
import "github.com/confluentinc/confluent-kafka-go/v2/kafka"
func main() {
    c, _ := kafka.NewConsumer(&kafka.ConfigMap{"bootstrap.servers": "kafka:9092", "group.id": "ledger"})
    for {
        m, _ := c.ReadMessage(-1)
    retry:
        for {
            if store(m.Value) == nil {
                c.CommitMessage(m)
                break retry
            }
        }
    }
}
"#;

    assert!(reports_loss(&Project::with(&[("main.go", code)])));
}

#[test]
fn a_commit_before_a_labelled_break_is_regular_only_if_the_poll_loop_goes_on() {
    for (label, is_reported) in [("retry", true), ("poll", false), ("reconnect", false)] {
        let code = format!(
            r#"import org.apache.kafka.clients.consumer.KafkaConsumer;
class Ledger {{
    void run() {{
        var p = new java.util.Properties();
        p.put("bootstrap.servers", "k:9092");
        p.put("group.id", "ledger");
        reconnect: while (running) {{
            var consumer = new KafkaConsumer<>(p, keys(), values());
            poll: while (true) {{
                var records = consumer.poll(timeout());
                retry: while (true) {{
                    if (store(records)) {{ consumer.commitSync(); break {label}; }}
                }}
            }}
            consumer.close();
        }}
    }}
}}"#
        );

        let run = Project::with(&[("Ledger.java", &code)]).run_line("check --client 3.9.1 --format concise");
        assert_eq!(run.completed().out.contains(RULE), is_reported, "{label}");
    }
}
