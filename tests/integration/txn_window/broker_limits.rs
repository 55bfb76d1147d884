//! The broker's default limits on timeouts apply to every client library.

use super::PRODUCER;
use crate::project::Project;

#[test]
fn the_default_limits_of_the_broker_apply_to_every_library() {
    let python = |module: &str, class: &str, arguments: &str| {
        ("a.py", format!("from {module} import {class}\n{class}({arguments})\n"))
    };
    let go = |path: &str, body: &str| {
        (
            "a.go",
            format!("package a\nimport (\n\"time\"\n\"github.com/{path}\"\n)\nfunc Run() {{\n{body}\n}}\n"),
        )
    };
    let keywords = "transactional_id='t', transaction_timeout_ms=3600000";
    let sarama = "c := sarama.NewConfig()\nc.Producer.Idempotent = true\nc.Producer.RequiredAcks = sarama.WaitForAll\nc.Net.MaxOpenRequests = 1\n\
                  c.Producer.Transaction.ID = \"t\"\nc.Producer.Transaction.Timeout = time.Hour\nsarama.NewAsyncProducer(nil, c)";
    let mut cases = vec![(
        "transaction-timeout-above-default-maximum",
        vec![
            ("producer.properties", format!("{PRODUCER}transaction.timeout.ms=3600000")),
            python(
                "confluent_kafka",
                "Producer",
                "{'transactional.id': 't', 'transaction.timeout.ms': 3600000}",
            ),
            python("kafka", "KafkaProducer", keywords),
            python("aiokafka", "AIOKafkaProducer", keywords),
            go("IBM/sarama", sarama),
            go(
                "twmb/franz-go/pkg/kgo",
                "kgo.NewClient(kgo.TransactionalID(\"t\"), kgo.TransactionTimeout(time.Hour))",
            ),
        ],
    )];
    for (rule, session) in [
        ("session-timeout-above-default-maximum", 3_600_000),
        ("session-timeout-below-default-minimum", 4_000),
    ] {
        let dotted =
            format!("'group.id': 'g', 'session.timeout.ms': {session}, 'max.poll.interval.ms': 3600000");
        let keywords = format!(
            "group_id='g', session_timeout_ms={session}, request_timeout_ms=3700000, connections_max_idle_ms=3800000"
        );
        let files = vec![
            ("consumer.properties", format!("group.id=g\nsession.timeout.ms={session}")),
            python("confluent_kafka", "Consumer", &format!("{{{dotted}}}")),
            python("kafka", "KafkaConsumer", &keywords),
            python("aiokafka", "AIOKafkaConsumer", &keywords),
        ];
        cases.push((rule, files));
    }
    for (rule, files) in cases {
        assert_eq!(files.len(), ackward::rule::rule(rule).unwrap().releases().families().count(), "{rule}");
        for (name, text) in &files {
            let out = Project::with(&[(name, text)]).run_line("--format concise").completed().out;
            assert!(out.contains(rule), "{rule}: {text}\n{out}");
        }
    }
}
