//! Tests of the `explain`, `rules` and `schema` commands.

use crate::{
    generated::assert_snapshot,
    project::{Project, Run},
    sample::one_in,
};

fn explain(name: &str) -> Run {
    Project::new().run(&["explain", name])
}

#[test]
fn explaining_a_key_shows_its_release_history() {
    let run = explain("linger.ms");
    assert_eq!((run.status, run.err.as_str()), (0, ""));
    let (key, rules) = run.out.split_once("\nrelated rules").unwrap();
    assert!(rules.contains("\n   delivery-timeout-too-short\n"), "{rules}");
    assert_snapshot(
        key,
        snapbox::str![[r#"
linger.ms: a setting of producers

How long a batch waits for more records before it is sent. A longer wait gives
larger batches and more latency.

producer
 releases          type  default  values      importance
 0.9.0.0 to 2.0.1  LONG  0        at least 0  medium
 2.1.0 to 2.2.0    INT   0        at least 0  medium
 2.2.1 to 3.9.2    LONG  0        at least 0  medium
 4.0.0 to 4.4.0    LONG  5        at least 0  medium
   2.1.0   type LONG → INT
   2.2.1   type INT → LONG
   4.0.0   default 0 → 5

"#]],
    );
}

#[test]
fn explaining_a_key_lists_related_rules() {
    let related_rules = |key: &str| {
        let run = explain(key);
        let rules =
            run.out.split_once("\nrelated rules (ackward explain RULE)\n").map(|(_, rules)| rules.to_owned());
        rules
            .unwrap_or_default()
            .lines()
            .map_while(|line| line.strip_prefix("   ").map(str::to_owned))
            .collect::<Vec<_>>()
    };
    assert_eq!(related_rules("linger.ms"), ["delivery-timeout-too-short"]);
    assert_eq!(related_rules("client.id"), ["client-id-no-jmx-name"]);
    let idle = related_rules("connections.max.idle.ms");
    assert_eq!(
        idle,
        [
            "azure-idle-connections",
            "idle-connection-below-poll-interval",
            "idle-connection-below-request-timeout"
        ]
    );
    let acks = related_rules("acks");
    assert!(acks.contains(&"idempotence-without-acks-all".to_owned()), "{acks:?}");
    let idempotence = related_rules("enable.idempotence");
    for rule in ["idempotence-silently-off", "idempotence-default-not-applied"] {
        assert!(idempotence.contains(&rule.to_owned()), "{idempotence:?}");
    }
    for unrelated in
        ["bootstrap-address-malformed", "client-id-no-jmx-name", "list-empty", "value-not-accepted"]
    {
        assert!(!acks.contains(&unrelated.to_owned()), "{unrelated} is about no key, or about another");
    }
}

#[test]
fn explaining_a_rule_shows_its_rationale_and_examples() {
    assert_snapshot(
        explain("delivery-timeout-too-short").out,
        snapbox::str![[r#"
delivery-timeout-too-short: delivery.timeout.ms is shorter than one send attempt
  severity  error
  outcome   a failure at start-up
  checks    producer
  releases  kafka-clients 2.1.0 and later; kafka-python (all)
  selector  group:producer
  fix       unsafe (--fix --unsafe-fixes)

One attempt can take linger.ms in the batch plus request.timeout.ms in flight.
If a shorter delivery timeout is set explicitly, the producer throws
`ConfigException: delivery.timeout.ms should be equal to or larger than
linger.ms + request.timeout.ms`. Otherwise it raises the timeout. Since 4.0.0
linger.ms defaults to 5, so delivery.timeout.ms=30000 alone is no longer valid.

when
  the client fails to start: delivery.timeout.ms below linger.ms +
  request.timeout.ms (KIP-91)

wrong (--client 4.4.0)
  producer:
    delivery.timeout.ms=20000
  error: delivery.timeout.ms (20000) is below linger.ms (5) + request.timeout.ms
    (30000): the producer fails to start (ConfigException)
  help: raise delivery.timeout.ms to at least that sum, or remove it so that the
    client raises it automatically

corrected
  producer:
    delivery.timeout.ms=120000

sources
  KIP-91
  KafkaProducer.configureDeliveryTimeout, 2.1.0 to 4.4.0

"#]],
    );
}

#[test]
fn a_name_shared_by_a_key_and_a_topic_explains_both() {
    let run = explain("acks");
    assert!(
        run.out.starts_with("acks: a setting of producers\n")
            && run.out.contains("\nacks: which replicas must have a record"),
        "{}",
        run.out
    );
}

#[test]
fn framework_keys_are_explained_like_client_keys() {
    let run = explain("offset.flush.interval.ms");
    assert_eq!((run.status, run.err.as_str()), (0, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
offset.flush.interval.ms: a setting of distributed Connect workers and
  standalone Connect workers

How often a Connect worker commits the offsets of its tasks.

distributed Connect workers and standalone Connect workers
 releases        type  default  values
 1.0.0 to 4.4.0  LONG  60000    any

related rules (ackward explain RULE)
   connect-key-in-client

"#]],
    );
    assert_snapshot(
        explain("processing.guarantee").out,
        snapbox::str![[r#"
processing.guarantee: a setting of Kafka Streams

Whether Streams may repeat results after a failure, or commits results and
offsets together in transactions.

Kafka Streams
 releases           type    default        values
 0.11.0.0 to 2.5.1  STRING  at_least_once  at_least_once, exactly_once
 2.6.0 to 2.8.2     STRING  at_least_once  at_least_once, exactly_once,
                                           exactly_once_beta
 3.0.0 to 3.9.2     STRING  at_least_once  at_least_once, exactly_once,
                                           exactly_once_beta, exactly_once_v2
 4.0.0 to 4.4.0     STRING  at_least_once  at_least_once, exactly_once_v2
   2.6.0   values at_least_once, exactly_once → at_least_once, exactly_once,
           exactly_once_beta
   3.0.0   values at_least_once, exactly_once, exactly_once_beta →
           at_least_once, exactly_once, exactly_once_beta, exactly_once_v2
   4.0.0   values at_least_once, exactly_once, exactly_once_beta,
           exactly_once_v2 → at_least_once, exactly_once_v2

related rules (ackward explain RULE)
   streams-guarantee-unknown
   streams-key-in-client

"#]],
    );
    assert_snapshot(
        explain("zookeeper.connect").out,
        snapbox::str![[r#"
zookeeper.connect: a setting of Kafka Streams, brokers up to 3.9.2 and the Scala
  consumer (removed after 1.1.1)

Kafka Streams
 releases           type    default  values
 0.10.0.0 to 1.1.1  STRING  ""       any

the Java clients use bootstrap.servers instead

related rules (ackward explain RULE)
   old-client-name

"#]],
    );
    assert_snapshot(
        explain("spring.kafka.listener.ack-mode").out,
        snapbox::str![[r#"
spring.kafka.listener.ack-mode: a Spring Boot property, not passed to any client

Spring Boot
 with kafka-clients  value
 0.10.1.1 to 4.4.0   record (commit after each record), batch (after each
                     poll's records; the default), time, count or count_time
                     (after a batch, once ack-time or ack-count is reached),
                     manual (after a batch, what the listener acknowledged) or
                     manual_immediate (when it acknowledges)

"#]],
    );
}

#[test]
fn an_explanation_first_names_the_component_that_uses_the_key() {
    for (name, expected) in [
        ("num.stream.threads", "a setting of Kafka Streams"),
        ("plugin.path", "a setting of distributed Connect workers and standalone Connect workers"),
        ("tasks.max", "a setting of source connectors and sink connectors"),
        ("emit.checkpoints.interval.seconds", "a setting of MirrorMaker 2"),
        ("transaction.max.timeout.ms", "a setting of brokers"),
        ("log.retention.hours", "a setting of brokers"),
        ("queue.buffering.max.ms", "a setting of the Scala producer (removed after 1.1.1)"),
        ("producer.override.linger.ms", "linger.ms for the producer of source connectors"),
        ("spring.kafka.producer.acks", "a Spring Boot property, passed to producers as acks"),
    ] {
        let out = explain(name).out.replace("\n  ", " ");
        assert!(out.starts_with(&format!("{name}: {expected}")), "{out}");
    }
    // The client setting that the property maps to is explained as well.
    assert!(explain("spring.kafka.producer.acks").out.contains("\nacks: a setting of producers\n"));
}

#[test]
fn every_topic_and_every_rule_can_be_explained() {
    for topic in [
        "idempotence",
        "acks",
        "ordering",
        "metrics",
        "transactions",
        "exactly-once",
        "transaction.max.timeout.ms",
    ] {
        assert_eq!(explain(topic).status, 0, "{topic}");
    }
    for rule in one_in(7, Project::new().run(&["rules", "--format", "list"]).out.lines()) {
        let run = explain(rule);
        assert!(
            run.status == 0 && run.out.starts_with(rule) && run.out.contains("\nwrong"),
            "{rule}: {}",
            run.err
        );
    }
}

#[test]
fn an_unknown_name_gets_suggestions() {
    let run = explain("lingr.ms");
    assert_eq!(
        (run.status, run.line()),
        (2, "error: unknown error, rule, setting or topic `lingr.ms`; did you mean linger.ms?")
    );
    for (word, suggestion) in [("transaction", "transactions"), ("ack", "acks")] {
        let run = explain(word);
        assert!(
            run.status == 0 && run.out.contains(&format!("similar names\n  - {suggestion}\n")),
            "{}",
            run.out
        );
    }
    for (typo, suggestion) in [
        ("num.stream.thread", "num.stream.threads"),
        ("plugins.path", "plugin.path"),
        ("spring.kafka.producer.ackz", "spring.kafka.producer.acks"),
    ] {
        let line = explain(typo).line().to_owned();
        assert!(line.contains(&format!("did you mean {suggestion}")), "{line}");
    }
    assert_eq!(explain("\u{1b}[31m").line(), "error: unknown error, rule, setting or topic `\\u001b[31m`");
}

#[test]
fn rules_are_listed_by_name() {
    let project = Project::new();
    let run = project.run(&["rules", "two-phase"]);
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
group:transactions
two-phase-commit-does-nothing: info
    two-phase commit setting has no effect
two-phase-commit-with-timeout: error
    transaction.timeout.ms with two-phase commit

"#]],
    );
    let list = project.run(&["rules", "--format", "list"]).out;
    assert!(list.lines().is_sorted() && list.lines().count() >= 60);
    let json = project.run(&["rules", "--format", "json"]).json();
    assert_eq!(json.as_array().unwrap().len(), list.lines().count());
    let none = project.run(&["rules", "nothing like it"]);
    assert_eq!((none.status, none.line()), (0, "note: no rule matches `nothing like it`"));
}

#[test]
fn json_output_satisfies_its_schema() {
    let project = Project::with(&[
        ("a.properties", crate::project::MISSPELT),
        ("b.properties", crate::project::PRODUCER),
    ]);
    for (command, args) in [
        ("check", &["check", ".", "--client", "all", "--format", "json"][..]),
        ("effective", &["effective", ".", "--client", "all", "--format", "json"]),
        (
            "txn-window",
            &[
                "txn-window",
                "--commit-interval",
                "30s",
                "--commit-latency",
                "1s",
                "--restart",
                "60s",
                "--format",
                "json",
            ],
        ),
    ] {
        let schema = project.run(&["schema", command]).json();
        let run = project.run(args);
        let validator = jsonschema::validator_for(&schema).unwrap();
        let errors: Vec<String> = validator.iter_errors(&run.json()).map(|error| error.to_string()).collect();
        assert!(errors.is_empty(), "{command}: {errors:?}");
    }
}

#[test]
fn every_description_is_shown_for_its_setting() {
    for row in one_in(18, include_str!("../../../src/kafka/descriptions.tsv").lines()) {
        let (name, description) = row.split_once('\t').unwrap();
        let shown = explain(name).out.replace('\n', " ");
        assert!(shown.contains(description), "{name}: {shown}");
    }
}

#[test]
fn a_library_without_known_ranges_gets_no_column_of_values() {
    let out = explain("acks").out;
    let header = |library: &str| {
        let (_, table) = out.split_once(&format!("acks: a setting of {library}")).unwrap();
        table.lines().find(|line| line.starts_with(" releases")).unwrap()
    };
    assert!(header("librdkafka").ends_with("values"), "{out}");
    assert!(header("aiokafka").ends_with("default"), "{out}");
}
