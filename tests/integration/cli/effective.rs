//! Tests of `ackward effective`, which shows the values that a client runs with.

use ackward::version::RELEASES;

use crate::{
    generated::assert_snapshot,
    project::{PRODUCER, Project, Run, unwrapped},
    single_file::{STREAMS, json},
};

fn run_effective(project: &Project, args: &[&str]) -> Run {
    project.run(&[&["effective"], args].concat())
}

const ACKS_1: &str = "bootstrap.servers=broker-1:9092\n\
                      key.serializer=org.apache.kafka.common.serialization.StringSerializer\nacks=1\n\
                      linger.ms=20\nssl.key.password=hunter2\n";

#[test]
fn text_output_lists_producer_guarantees_and_settings() {
    let project = Project::with(&[("producer.properties", ACKS_1)]);
    let run = run_effective(&project, &["producer.properties", "--client", "3.0.0"]);
    assert_eq!((run.status, run.err.as_str()), (0, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
producer.properties: a producer on kafka-clients 3.0.0. It starts (if broker-1
  resolves).

  acks-all       no
  idempotent     no
  ordered        no
  transactional  no

 key                                    value              from
 acks                                   1                  line 3
 bootstrap.servers                      [broker-1:9092]    line 1
 client.id                              producer-N
     from: generated because it is not set
 enable.idempotence                     false
     from: disabled by acks=1 and a bug in 3.0.0 and 3.1.0 (KAFKA-13598); the
       start-up log says true
 key.serializer                         …StringSerializer  line 2
 linger.ms                              20                 line 4
 max.in.flight.requests.per.connection  5                  default
 retries                                2147483647         default since 2.1.0
 ssl.key.password                       [hidden]           line 5
 transactional.id                       null               default
 (60 more at their defaults: --all)

"#]],
    );
}

#[test]
fn an_empty_value_in_the_startup_log_is_explained() {
    let project = Project::with(&[("producer.properties", ACKS_1)]);
    let run = run_effective(&project, &["producer.properties", "--client", "2.4.1", "--keys", "client.id"]);
    let text = unwrapped(&run.out);
    assert!(
        text.ends_with("generated because it is not set; the start-up log shows an empty value"),
        "{text}"
    );
}

#[test]
fn text_output_explains_why_a_consumer_fails_to_start() {
    let text = "bootstrap.servers=localhost:9092\ngroup.id=g\nheartbeat.interval.ms=9000\n\
                session.timeout.ms=8000\nisolation.level=read_committed\n";
    let project = Project::with(&[("c.properties", text)]);
    let run = run_effective(&project, &["c.properties", "--client", "3.9.1"]);
    run.assert_status(0);
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
c.properties: a consumer on kafka-clients 3.9.1. It does not start:
  KafkaException caused by IllegalArgumentException for heartbeat.interval.ms
  (ackward explain heartbeat-not-below-session).

 key                    value             from
 auto.offset.reset      latest            default
 bootstrap.servers      [localhost:9092]  line 1
 client.id              consumer-g-N      generated because it is not set
 enable.auto.commit     true              default
 group.id               g                 line 2
 heartbeat.interval.ms  9000              line 3
 isolation.level        read_committed    line 5
 session.timeout.ms     8000              line 4
 (90 more at their defaults: --all)

"#]],
    );
}

#[test]
fn json_groups_consecutive_releases_with_equal_results() {
    let project = Project::with(&[("producer.properties", PRODUCER)]);
    let keys = ["--keys", "acks,enable.idempotence,no.such.key"];
    let run = run_effective(
        &project,
        &[&["producer.properties", "--client", "2.8.0..3.1.1", "--format", "json"], &keys[..]].concat(),
    );
    let json = run.json();
    let clients = json["files"][0]["clients"].as_array().unwrap();
    let runs: Vec<String> = clients
        .iter()
        .map(|run| {
            format!("{}..{} {}", run["client"], run["client_to"], run["settings"][1]["value"])
                .replace('"', "")
        })
        .collect();
    assert_eq!(
        runs,
        [
            "2.8.0..2.8.2 false",
            "3.0.0..3.0.0 false",
            "3.0.1..3.0.2 true",
            "3.1.0..3.1.0 false",
            "3.1.1..3.1.1 true"
        ]
    );
}

#[test]
fn json_report_matches_the_snapshot() {
    let project = Project::with(&[("producer.properties", PRODUCER)]);
    let run = run_effective(
        &project,
        &["producer.properties", "--client", "3.0.0", "--format", "json", "--keys", "enable.idempotence"],
    );
    run.assert_status(0);
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
{
  "version": 1,
  "files": [
    {
      "path": "producer.properties",
      "role": "producer",
      "family": "java",
      "client_name": null,
      "client_of": null,
      "name": null,
      "service": "producer.properties",
      "id": "producer.properties/producer",
      "profile": null,
      "source": null,
      "open": [],
      "clients": [
        {
          "client": "3.0.0",
          "client_to": "3.0.0",
          "construction": {
            "outcome": "starts",
            "exception": null,
            "wrapped": null,
            "key": null,
            "reason": null,
            "rule": null,
            "if_resolves": [
              "broker-1"
            ]
          },
          "settings": [
            {
              "key": "enable.idempotence",
              "value": "false",
              "origin": "default",
              "declared": "true",
              "line": null,
              "because": "3.0.0 and 3.1.0 ignore their own default of true (KAFKA-13598), although the start-up log says true",
              "path": null,
              "written": null,
              "may_change": false,
              "overrides": []
            }
          ],
          "guarantees": {
            "idempotent": false,
            "transactional": false,
            "ordered": false,
            "acknowledged_by": "all",
            "duplicates_on_retry": true,
            "auto_commit": null,
            "reads": null,
            "group_protocol": null
          }
        }
      ],
      "not_measured": []
    }
  ]
}

"#]],
    );
}

#[test]
fn non_consecutive_releases_are_not_merged() {
    let project = Project::with(&[("producer.properties", PRODUCER)]);
    let json = run_effective(
        &project,
        &["producer.properties", "--client", "3.7.0,3.7.2", "--format", "json", "--keys", "acks"],
    )
    .json();
    assert_eq!(json["files"][0]["clients"].as_array().unwrap().len(), 2);
    let json = run_effective(
        &project,
        &["producer.properties", "--client", "3.7.0..3.7.2", "--format", "json", "--keys", "acks"],
    )
    .json();
    let clients = json["files"][0]["clients"].as_array().unwrap();
    assert_eq!(
        (clients.len(), &clients[0]["client"], &clients[0]["client_to"]),
        (1, &"3.7.0".into(), &"3.7.2".into())
    );
}

#[test]
fn a_file_for_several_clients_has_an_entry_for_each() {
    let project =
        Project::with(&[("a.properties", "bootstrap.servers=broker-1:9092\nacks=all\ngroup.id=g\n")]);
    let json = run_effective(
        &project,
        &["a.properties", "--client", "3.9.1", "--format", "json", "--keys", "acks,group.id"],
    )
    .json();
    let roles: Vec<&str> =
        json["files"].as_array().unwrap().iter().map(|file| file["role"].as_str().unwrap()).collect();
    assert_eq!(roles, ["producer", "consumer"]);
}

#[test]
fn a_missing_required_key_fails_only_with_the_complete_flag() {
    let project = Project::with(&[("a.properties", "acks=all\n")]);
    let outcome = |args: &[&str]| {
        let json = run_effective(
            &project,
            &[&["a.properties", "--client", "3.9.1", "--format", "json"], args].concat(),
        )
        .json();
        json["files"][0]["clients"][0]["construction"].clone()
    };
    assert_eq!(outcome(&[])["outcome"], "starts");
    let construction = outcome(&["--complete"]);
    assert_eq!((&construction["outcome"], &construction["reason"]), (&"refuses".into(), &"missing".into()));
    assert_eq!(
        (&construction["key"], &construction["rule"]),
        (&"key.serializer".into(), &"required-key-missing".into())
    );
}

#[test]
fn a_startup_failure_names_the_rule_that_reports_it() {
    let project = Project::with(&[(
        "a.properties",
        "bootstrap.servers=broker-1:9092\nacks=1\nenable.idempotence=true\n",
    )]);
    let json = run_effective(
        &project,
        &["a.properties", "--client", "2.8.2,3.9.1", "--format", "json", "--keys", "acks"],
    )
    .json();
    for run in json["files"][0]["clients"].as_array().unwrap() {
        assert_eq!(run["construction"]["reason"], "idempotence-needs-acks-all");
        assert_eq!(run["construction"]["rule"], "idempotence-without-acks-all");
    }
    let rules = project.run(&["a.properties", "--client", "3.9.1", "--format", "json"]).findings();
    assert!(rules.contains(&"idempotence-without-acks-all:2".to_owned()), "{rules:?}");
}

#[test]
fn a_malformed_escape_is_a_startup_failure() {
    for text in [
        "acks=all\nclient.id=\\u12\n",
        "acks=all\nretries=\\u00g0\n",
        "acks=all\n\\uzzzz=1\n",
        "acks=all\nx=a\\u\n",
    ] {
        let project = Project::with(&[("producer.properties", text)]);
        for complete in [&[][..], &["--complete"]] {
            let args = [&["producer.properties", "--client", "all", "--format", "json"], complete].concat();
            let effective: serde_json::Value =
                serde_json::from_str(&run_effective(&project, &args).out).expect("JSON");
            for client in effective["files"][0]["clients"].as_array().expect("releases") {
                assert_eq!(
                    client["construction"],
                    serde_json::json!({
                        "outcome": "refuses", "exception": "IllegalArgumentException", "wrapped": false,
                        "key": null, "reason": "malformed-escape", "rule": "malformed-escape",
                        "if_resolves": []
                    }),
                    "{text}"
                );
            }
            let found = project.run(&[&["check"], &args[..]].concat());
            let found: serde_json::Value = serde_json::from_str(&found.out).expect("JSON");
            let refusals: Vec<&serde_json::Value> = found["findings"]
                .as_array()
                .expect("findings")
                .iter()
                .filter(|it| it["outcome"] == "refuses-to-start")
                .collect();
            let escape_finding =
                refusals.iter().find(|it| it["rule"] == "malformed-escape").expect("the escape is reported");
            assert_eq!(escape_finding["clients"].as_array().map(Vec::len), Some(RELEASES.len()), "{text}");
            assert!(
                !complete.is_empty() || refusals.len() == 1,
                "what the value would be is nobody's guess: {refusals:?}"
            );
        }
    }
}

#[test]
fn a_syntax_error_is_a_startup_failure() {
    let connector = r#"{"name": "x", "config": {"connector.class": "FileStreamSource", "topic": "t","#;
    let application = "spring:\n  kafka:\n    producer:\n      acks: all\n     client-id: a\n";
    let project = Project::with(&[("c.json", connector), ("application.yml", application)]);
    for (file, exception) in [("c.json", "JsonParseException"), ("application.yml", "YAMLException")] {
        let json = run_effective(&project, &[file, "--client", "3.9.1", "--format", "json"]).json();
        let construction = &json["files"][0]["clients"][0]["construction"];
        assert_eq!(
            [&construction["outcome"], &construction["exception"], &construction["rule"]],
            ["refuses", exception, "broken-syntax"]
        );
    }
}

#[test]
fn properties_output_reproduces_the_effective_values() {
    for text in
        [ACKS_1, "group.id=g\ngroup.protocol=consumer\n", "group.id=g\nisolation.level=read_committed\n"]
    {
        let project = Project::with(&[("a.properties", text)]);
        let pinned =
            run_effective(&project, &["a.properties", "--client", "3.9.1", "--format", "properties"]);
        project.write("pinned.properties", pinned.out.as_bytes());
        let settings = |file: &str| {
            let mut json = run_effective(&project, &[file, "--client", "3.9.1", "--format", "json"]).json();
            assert_eq!(json["files"].as_array().unwrap().len(), 1, "{file}");
            let client = json["files"][0]["clients"][0].take();
            let values: Vec<(String, String)> = client["settings"]
                .as_array()
                .unwrap()
                .iter()
                .filter(|setting| setting["key"] != "ssl.key.password")
                .map(|setting| (setting["key"].to_string(), setting["value"].to_string()))
                .collect();
            (client["construction"]["outcome"].to_string(), values)
        };
        assert_eq!(settings("pinned.properties"), settings("a.properties"), "{}", pinned.out);
    }
}

#[test]
fn a_file_without_a_client_gets_a_note() {
    let project = Project::with(&[
        ("b.properties", "process.roles=broker\nnode.id=1\nlog.dirs=/var/kafka\n"),
        ("x.properties", "a=b\n"),
    ]);
    let run = run_effective(&project, &["b.properties", "x.properties", "--client", "3.9.1"]);
    assert_eq!((run.status, run.out.as_str()), (0, ""));
    assert!(
        run.err.contains("note: b.properties: no Kafka client (")
            && run.err.contains("note: x.properties: no Kafka client ("),
        "{}",
        run.err
    );
}

#[test]
fn oauth_client_startup_depends_on_the_token_endpoint() {
    let text = "security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n\
        sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;\n\
        sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler\n\
        sasl.oauthbearer.token.endpoint.url=https://id.example.test/token\nacks=all\n";
    let project = Project::with(&[("a.properties", text)]);
    let json = run_effective(&project, &["a.properties", "--client", "3.9.1", "--format", "json"]).json();
    let construction = &json["files"][0]["clients"][0]["construction"];
    assert_eq!((&construction["outcome"], &construction["reason"]), (&"depends".into(), &"login".into()));
}

#[test]
fn unset_passwords_are_null_and_set_passwords_are_hidden() {
    let project =
        Project::with(&[("a.properties", "acks=all\nssl.key.password=hunter2\nssl.keystore.password=\n")]);
    let keys = "ssl.key.password,ssl.keystore.password,ssl.truststore.password,sasl.jaas.config";
    let json = run_effective(
        &project,
        &["a.properties", "--role", "producer", "--client", "all", "--keys", keys, "--format", "json"],
    )
    .json();
    for client in json["files"][0]["clients"].as_array().unwrap() {
        for setting in client["settings"].as_array().unwrap() {
            let expected = if setting["line"].is_null() { "null" } else { "[hidden]" };
            assert_eq!(setting["value"], expected, "{setting}");
        }
    }
    let run =
        run_effective(&project, &["a.properties", "--role", "producer", "--client", "3.9.1", "--keys", keys]);
    assert_eq!(run.out.matches("null").count(), 2, "{}", run.out);
}

#[test]
fn startup_with_a_custom_class_depends_on_the_environment() {
    let project = Project::with(&[("a.properties", "acks=all\npartitioner.class=com.example.Partitioner\n")]);
    let run = run_effective(&project, &["a.properties", "--role", "producer", "--client", "3.9.1"]);
    let text = unwrapped(&run.out);
    assert!(
        text.contains("It starts only if the class for partitioner.class is on the class path."),
        "{text}"
    );
}

const WORKER: &str = "bootstrap.servers=broker-1:9092\ngroup.id=g\n\
    key.converter=com.example.C\nvalue.converter=com.example.C\n\
    offset.storage.topic=o\nconfig.storage.topic=c\nstatus.storage.topic=s\n\
    session.timeout.ms=20000\nacks=1\n\
    producer.retries=0\nproducer.enable.idempotence=true\nproducer.linger.ms=9\n";

#[test]
fn text_output_groups_the_clients_of_a_worker() {
    let project = Project::with(&[("connect-distributed.properties", WORKER)]);
    let run = run_effective(&project, &["connect-distributed.properties", "--client", "3.9.1"]);
    assert_eq!((run.status, run.err.as_str()), (0, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
connect-distributed.properties: 12 clients on kafka-clients 3.9.1. Not all of
  them start.

 admin, task-admin
    bootstrap.servers  [broker-1:9092]  line 1
 group-member, offset-topic-consumer, status-topic-consumer,
   config-topic-consumer
    bootstrap.servers   [broker-1:9092]  line 1
    group.id            g                line 2
    session.timeout.ms  20000            line 8
 offset-topic-producer, status-topic-producer, config-topic-producer
    bootstrap.servers  [broker-1:9092]  line 1
    acks               not set          line 9: Connect's internal topics
                                        require all replicas
 task-producer, dead-letter-producer. They do not start: ConfigException for
   retries (ackward explain idempotence-without-retries).
    enable.idempotence  true  line 11
    linger.ms           9     line 12
    retries             0     line 10
 task-consumer

 (use --all to show the other settings)

"#]],
    );
}

#[test]
fn each_framework_client_has_a_unique_name_and_a_startup_outcome() {
    let project = Project::with(&[
        ("connect-distributed.properties", WORKER),
        (
            "streams.properties",
            "application.id=orders\nbootstrap.servers=localhost:9092\nnum.stream.threads=x\n",
        ),
        (
            "mm2.properties",
            "clusters=a,b\na.bootstrap.servers=localhost:1\nb.bootstrap.servers=localhost:2\n\
             a->b.enabled=true\nb->a.enabled=true\n",
        ),
    ]);
    let files = ["connect-distributed.properties", "streams.properties", "mm2.properties"];
    let json =
        run_effective(&project, &[&files[..], &["--client", "3.9.1", "--format", "json"]].concat()).json();
    let clients = json["files"].as_array().unwrap();
    let outcome = |path: &str, name: &str| {
        let found =
            clients.iter().find(|client| client["path"] == path && client["client_name"] == name).unwrap();
        let construction = &found["clients"][0]["construction"];
        format!(
            "{} {} {} {} {}",
            found["role"],
            found["client_of"],
            construction["outcome"],
            construction["reason"],
            construction["key"]
        )
        .replace('"', "")
    };
    assert_eq!(outcome(files[0], "group-member"), "connect-worker worker starts null null");
    assert_eq!(
        outcome(files[0], "task-producer"),
        "producer tasks refuses idempotence-needs-retries retries"
    );
    assert_eq!(
        outcome(files[1], "main-consumer"),
        "consumer streams main consumer refuses framework-value-refused num.stream.threads"
    );
    assert_eq!(outcome(files[2], "a->b source-consumer"), "consumer a->b starts null null");
    let mut names: Vec<String> =
        clients.iter().map(|client| format!("{} {}", client["path"], client["client_name"])).collect();
    let all = names.len();
    names.sort();
    names.dedup();
    assert_eq!(names.len(), all, "names are unique in a file");
}

#[test]
fn unmeasured_releases_are_listed() {
    let project = Project::with(&[("connect-distributed.properties", WORKER)]);
    let args = ["connect-distributed.properties", "--client", "4.0.0..4.0.2"];
    assert!(
        run_effective(&project, &args)
            .out
            .contains("(not measured, assumed to match the adjacent releases: 4.0.1)")
    );
    let json = run_effective(&project, &[&args[..], &["--format", "json"]].concat()).json();
    assert_eq!(json["files"][0]["not_measured"], serde_json::json!(["4.0.1"]));
}

#[test]
fn a_value_set_by_a_framework_has_the_framework_origin() {
    let project = Project::with(&[("connect-distributed.properties", WORKER)]);
    let args = ["connect-distributed.properties", "--client", "3.9.1", "--format", "json", "--keys", "acks"];
    let json = run_effective(&project, &args).json();
    let topic = json["files"]
        .as_array()
        .unwrap()
        .iter()
        .find(|client| client["client_name"] == "config-topic-producer")
        .unwrap();
    assert_eq!(topic["not_measured"], serde_json::json!([]));
    let acks = &topic["clients"][0]["settings"][0];
    assert_eq!(
        (&acks["value"], &acks["origin"], &acks["line"]),
        (&"-1".into(), &"framework".into(), &serde_json::Value::Null)
    );
}

#[test]
fn unknown_requested_keys_are_omitted() {
    let project = Project::with(&[("a.properties", "acks=1\n")]);
    let run = run_effective(
        &project,
        &["a.properties", "--client", "3.9.1", "--keys", "log.dirs", "--format", "json"],
    );
    assert_eq!(run.json()["files"][0]["clients"][0]["settings"], serde_json::json!([]));
    assert!(run.err.contains("unknown client setting `log.dirs`"), "{}", run.err);
}

#[test]
fn the_producer_is_listed_even_if_the_processing_guarantee_is_invalid() {
    let project = Project::with(&[(
        "a.properties",
        "bootstrap.servers=b:9092\napplication.id=a\nprocessing.guarantee=exactly_once\n",
    )]);
    let json = run_effective(&project, &["a.properties", "--client", "4.0.0", "--format", "json"]).json();
    let producer =
        json["files"].as_array().unwrap().iter().find(|client| client["role"] == "producer").unwrap();
    assert_eq!(producer["clients"][0]["construction"]["outcome"], "refuses");
}

#[test]
fn prefix_removal_is_reported_as_an_assumption() {
    let text = "kafka.bootstrap.servers=b:9092\nkafka.consumer.isolation.level=read_committed\n";
    let run =
        run_effective(&Project::with(&[("a.properties", text)]), &["a.properties", "--client", "3.9.1"]);
    assert!(
        run.out.contains("(assumes that the application removes the prefix kafka.consumer.)"),
        "{}",
        run.out
    );
}

#[test]
fn a_runtime_value_is_not_reported_as_invalid() {
    let spring = "spring.kafka:\n  bootstrap-servers: ${KAFKA_SERVERS}\n  producer.acks: all\n";
    let python =
        "from kafka import KafkaProducer\nimport sys\nKafkaProducer(bootstrap_servers=sys.argv[1])\n";
    for (name, text, expected) in [
        ("application.yml", spring, "line 2: set at run time: ${KAFKA_SERVERS}"),
        ("send.py", python, "line 3: set at run time"),
        ("producer.properties", "linger.ms=soon\n", "line 1: the value is invalid"),
    ] {
        let out = Project::with(&[(name, text)]).run(&["effective"]).out;
        assert!(unwrapped(&out).contains(expected), "{out}");
    }
}

#[test]
fn profiles_are_printed_as_differences() {
    let project = Project::repository(&[
        (
            "src/application.properties",
            "spring.kafka.producer.acks=1\nspring.kafka.producer.retries=${A}\nspring.kafka.consumer.group-id=g\n\
             spring.kafka.streams.application-id=s\nspring.kafka.streams.properties.linger.ms=1\n",
        ),
        (
            "src/application-prod.properties",
            "spring.kafka.producer.acks=all\nspring.kafka.producer.retries=${B}\n\
             spring.kafka.streams.properties.linger.ms=2\n",
        ),
        ("src/application-test.properties", "spring.kafka.consumer.max-poll-records=5\n"),
    ]);
    assert_snapshot(
        project.run_line("effective --client 3.9.1").out,
        snapbox::str![[r#"
src/application.properties: a producer on kafka-clients 3.9.1. Whether it starts
  depends on the environment (retries: a value that is resolved at run time).

  acks-all       no
  idempotent     no
  ordered        unknown
  transactional  no

 key                                    value              from
 acks                                   1                  line 1
 bootstrap.servers                      [localhost:9092]
     from: Spring Boot's default
 client.id                              producer-N
     from: generated because it is not set
 enable.idempotence                     false              disabled by acks=1
 key.serializer                         …StringSerializer
     from: Spring Boot's default
 max.in.flight.requests.per.connection  5                  default
 retries                                ?
     from: line 2: set at run time: ${A}
 transactional.id                       null               default
 value.serializer                       …StringSerializer
     from: Spring Boot's default
 (86 more at their defaults: --all)

src/application-prod.properties (profile prod): a producer on kafka-clients
  3.9.1. Whether it starts depends on the environment (retries: a value that is
  resolved at run time).
  Differences from the producer without a profile:

  acks-all    yes
  idempotent  unknown

 key                 value  from
 acks                all    line 1; overrides 1 (application.properties:1)
 enable.idempotence  ?      a value that is not known may disable it
 retries             ?
     from: line 2: set at run time: ${B}; overrides an unknown value
       (application.properties:2)

src/application.properties: a consumer on kafka-clients 3.9.1. It starts.

  read-committed  no
  manual-commit   yes

 key                 value                from
 auto.offset.reset   latest               default
 bootstrap.servers   [localhost:9092]     Spring Boot's default
 client.id           consumer-g-N         generated because it is not set
 enable.auto.commit  false
     from: the listener container commits offsets
 group.id            g                    line 3
 isolation.level     read_uncommitted     Spring Boot's default
 key.deserializer    …StringDeserializer  Spring Boot's default
 value.deserializer  …StringDeserializer  Spring Boot's default
 (90 more at their defaults: --all)

src/application-test.properties (profile test): a consumer on kafka-clients
  3.9.1. It starts.
  Differences from the consumer without a profile:

 key               value  from
 max.poll.records  5      line 1

src/application.properties: 5 clients on kafka-clients 3.9.1. Some of them may
  not start.

 admin
 global-consumer, restore-consumer. Whether they start depends on the
   environment (bootstrap.servers: a value that is resolved at run time).
 producer. Whether it starts depends on the environment (bootstrap.servers: a
   value that is resolved at run time).
    acks                    all    default since 3.0.0
    enable.idempotence      true   default since 3.0.0
    linger.ms               1      line 5
    transaction.timeout.ms  60000  default
 main-consumer. Whether it starts depends on the environment (bootstrap.servers:
   a value that is resolved at run time).
    enable.auto.commit  false             Streams commits offsets every
                                          commit.interval.ms
    isolation.level     read_uncommitted  default

 (use --all to show the other settings)

src/application-prod.properties (profile prod): 5 clients on kafka-clients
  3.9.1. Some of them may not start.

 Differences from the clients without a profile:
 producer. Whether it starts depends on the environment (bootstrap.servers: a
   value that is resolved at run time).
    linger.ms  2  line 3; overrides 1 (application.properties:5)

 (use --all to show the other settings)

"#]],
    );
    for flag in ["--all", "--keys acks"] {
        let text = project.run_line(&format!("effective --client 3.9.1 {flag}")).out;
        assert!(text.contains("(profile prod)") && !text.contains("ifferences"), "{text}");
    }
}

#[test]
fn code_branches_are_printed_as_differences() {
    let code = "from confluent_kafka import Producer\n\nconfig = {'bootstrap.servers': 'b:9092'}\nif fast():\n    \
                config['acks'] = 0\nelse:\n    config['acks'] = 1\nProducer(config)\n";
    let text = Project::with(&[("app.py", code)]).run(&["effective"]).out;
    let (first, second) =
        text.split_once("Differences from the first producer created at this place:").unwrap();
    assert!(first.contains("line 5") != second.contains("line 5"), "{text}");
    assert!(second.contains("acks") && !second.contains("b:9092"), "{text}");
}

#[test]
fn transactional_producer_output_includes_its_timeout() {
    for client in ["3.9.1", "librdkafka-2.6.1"] {
        for (setting, is_shown) in [("transactional.id=a", true), ("acks=all", false)] {
            let project =
                Project::with(&[("producer.properties", &format!("bootstrap.servers=b:9092\n{setting}\n"))]);
            let out = project.run(&["effective", "--client", client]).out;
            assert_eq!(out.contains(" transaction.timeout.ms  "), is_shown, "{out}");
            assert_eq!(out.contains("transactional  yes"), is_shown, "{out}");
        }
    }
}

#[test]
fn streams_derives_client_ids_and_loads_the_users_serde() {
    let text = format!("{STREAMS}client.id=till\ndefault.key.serde=x.Y\n");
    for (client, thread) in [("3.9.1", "StreamThread"), ("4.0.0", "StateUpdater")] {
        let report =
            json("a.properties", &text, &format!("effective --complete --client {client} --keys client.id"));
        for id in ["till-admin", "till-StreamThread-N-producer", &format!("till-{thread}-N-restore-consumer")]
        {
            assert!(report.to_string().contains(id), "{id} is not in {report}");
        }
        assert_eq!(report["files"][0]["clients"][0]["construction"]["outcome"], "depends");
    }
}

#[test]
fn a_condition_for_the_start_of_several_clients_is_in_the_plural() {
    for (key, expected) in [
        ("metric.reporters", "4.1.1. They start only if the class"),
        ("consumer.metric.reporters", "restore-consumer. They start only if the class"),
        ("producer.metric.reporters", "producer. It starts only if the class"),
    ] {
        let text = format!("application.id=orders\nbootstrap.servers=kafka:9092\n{key}=com.acme.Reporter\n");
        let run = run_effective(&Project::with(&[("streams.properties", &text)]), &["--client", "4.1.1"]);

        assert!(unwrapped(&run.out).contains(expected), "{}", run.out);
    }
}

#[test]
fn an_invalid_policy_is_reported_although_its_directory_has_no_client() {
    let project = Project::repository(&[
        ("app/producer.properties", ACKS_1),
        ("mail/ackward.toml", "client = 'newest'\n"),
        ("mail/messages.properties", "greeting=Hello\n"),
    ]);
    let run = run_effective(&project, &[]);
    run.assert_status(2);
    assert!(run.err.contains("mail/ackward.toml:1"), "{}", run.err);
}

#[test]
fn an_invalid_pipeline_is_reported_although_its_files_have_no_settings() {
    let policy = "[[pipeline]]\nname = 'mail'\nproducer = 'out.properties'\nconsumer = 'in.properties'\nclient = 'newest'\n";
    let project = Project::repository(&[
        ("ackward.toml", policy),
        ("app/producer.properties", ACKS_1),
        ("in.properties", "greeting=Hello\n"),
        ("out.properties", "greeting=Hello\n"),
    ]);
    let run = run_effective(&project, &[]);
    run.assert_status(2);
    assert!(run.err.contains("ackward.toml:1"), "{}", run.err);
}

#[test]
fn an_origin_that_is_too_long_for_its_column_moves_below_its_row() {
    let project = Project::with(&[(
        "application.properties",
        "spring.kafka.bootstrap-servers=kafka-1.production.example.test:9092\n",
    )]);
    let origin = "line 1; overrides localhost:9092 (framework default)\n";

    for columns in ["80", "200"] {
        let mut command = project.command(&["effective", "--client", "3.9.1"]);
        let out = crate::project::Run::of(command.env("COLUMNS", columns), b"").out;
        assert!(
            out.contains(&format!("\n     from: {origin}")) && out.contains("  default since 3.0.0\n"),
            "{out}"
        );
    }
}
