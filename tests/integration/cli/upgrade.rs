//! Tests of `ackward upgrade` and `ackward diff`.

use crate::{
    generated::assert_snapshot,
    project::{PRODUCER, Project, Run},
};

fn run_upgrade(project: &Project, args: &[&str]) -> Run {
    project.run(&[&["upgrade"], args].concat())
}

/// Returns the exit status of `ackward upgrade` for one file and a pair of releases.
fn upgrade_status(name: &str, text: &str, from: &str, to: &str) -> i32 {
    let run = run_upgrade(&Project::with(&[(name, text)]), &[name, "--from", from, "--to", to]);
    assert_eq!(run.err, "");
    run.status
}

#[test]
fn text_output_explains_why_a_producer_will_not_start() {
    let text = format!("{PRODUCER}max.in.flight.requests.per.connection=10\nssl.key.password=hunter2\n");
    let project = Project::with(&[("producer.properties", &text)]);
    let run = run_upgrade(&project, &["producer.properties", "--from", "2.8.2", "--to", "4.4.0", "--pin"]);
    assert_eq!((run.status, run.err.as_str()), (1, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
producer.properties: a producer, from kafka-clients 2.8.2 to 4.4.0

 will not start  max.in.flight.requests.per.connection=10 exceeds   since 4.0.0
                 the limit of 5 for idempotence: the producer
                 fails to start (ConfigException) (line 4)
                 lower it to 5 or less
 safer           a send now succeeds when all in-sync replicas      since 3.0.0
                 have the record (previously only the leader)
                 acks 1 → all
 changes         partitioner.class DefaultPartitioner → null        since 3.3.0
                 which partition a record without a key goes to
                 linger.ms 0 → 5                                    since 4.0.0
                 how long a batch waits for more records
                 metadata.recovery.strategy none → rebootstrap      since 4.0.0
                 whether the client returns to bootstrap.servers
                 when no known broker responds
                 retry.backoff.max.ms 100 → 1000                    since 3.7.0
                 the maximum backoff between retries
 brokers         needs brokers 2.1.0 or later                       since 4.0.0
                 the client does not support older protocol
                 versions (KIP-896)
 java            needs Java 11 or newer                             since 4.0.0
                 older JVMs cannot load its classes
 (also changes: enable.metrics.push, but metrics are sent only if the broker
  requests them; metadata.cluster.check.enable, but only brokers since 4.4.0 use
  it)

to keep producer.properties unchanged:

# default changed since 3.0.0: which replicas must acknowledge a record; remove
# this line if code sets transactional.id or enable.idempotence
acks=1
# default changed since 4.0.0: whether the broker discards duplicates from
# retries; remove this line if code sets transactional.id or enable.idempotence
enable.idempotence=false
# default changed since 4.0.0: how long a batch waits for more records
linger.ms=0
# default changed since 4.0.0: whether the client returns to bootstrap.servers
# when no known broker responds
metadata.recovery.strategy=none
# default changed since 3.7.0: the maximum backoff between retries
retry.backoff.max.ms=100

 cannot pin         because
 partitioner.class  4.4.0 rejects it when it is set explicitly

1 client will not start.

"#]],
    );
}

#[test]
fn json_report_has_the_expected_fields_and_satisfies_its_schema() {
    let project = Project::with(&[(
        "c.properties",
        "bootstrap.servers=b:9092\ngroup.id=g\nauto.include.jmx.reporter=true\n",
    )]);
    let run =
        run_upgrade(&project, &["c.properties", "--from", "2.8.2", "--to", "3.9.2", "--format", "json"]);
    let json = run.json();
    assert_eq!((&json["version"], &json["from"], &json["to"]), (&1.into(), &"2.8.2".into(), &"3.9.2".into()));
    let file = &json["files"][0];
    assert_eq!(
        (&file["path"], &file["role"], &file["client_of"]),
        (&"c.properties".into(), &"consumer".into(), &().into())
    );
    let session =
        file["values"].as_array().unwrap().iter().find(|value| value["key"] == "session.timeout.ms").unwrap();
    let fields = ["from", "to", "since", "written", "line"].map(|field| session[field].to_string());
    assert_eq!(fields, ["\"10000\"", "\"45000\"", "\"3.0.0\"", "false", "null"]);
    let key = &file["keys"][0];
    let fields = ["key", "change", "since", "line"].map(|field| key[field].to_string());
    assert_eq!(fields, ["\"auto.include.jmx.reporter\"", "\"new\"", "\"3.4.0\"", "3"]);
    let schema: serde_json::Value = serde_json::from_str(&project.run(&["schema", "upgrade"]).out).unwrap();
    assert!(jsonschema::is_valid(&schema, &json));
}

#[test]
fn since_is_the_last_release_that_changed_the_guarantee() {
    let project = Project::with(&[("p.properties", PRODUCER)]);
    let since = |from: &str, to: &str| {
        let json =
            run_upgrade(&project, &["p.properties", "--from", from, "--to", to, "--format", "json"]).json();
        let changes = json["files"][0]["guarantees"].as_array().unwrap().clone();
        let idempotent = changes.into_iter().find(|change| change["name"] == "idempotent");
        idempotent.map(|change| change["since"].as_str().unwrap().to_owned())
    };
    assert_eq!(since("2.8.2", "4.4.0").as_deref(), Some("3.1.1"));
    assert_eq!(since("2.8.2", "3.0.2").as_deref(), Some("3.0.1"));
    assert_eq!(since("2.8.2", "3.1.0"), None);
    assert_eq!(since("4.4.0", "2.8.2").as_deref(), Some("3.0.0"));
}

#[test]
fn the_exit_status_is_1_only_for_a_regression() {
    let in_flight = format!("{PRODUCER}max.in.flight.requests.per.connection=10\n");
    assert_eq!(upgrade_status("p.properties", &in_flight, "3.9.2", "4.0.0"), 1, "starts, and will not");
    assert_eq!(upgrade_status("p.properties", &in_flight, "4.0.0", "4.4.0"), 0, "already fails");
    assert_eq!(upgrade_status("p.properties", PRODUCER, "2.8.2", "4.4.0"), 0, "safer");
    assert_eq!(upgrade_status("p.properties", PRODUCER, "3.0.2", "3.1.0"), 1, "idempotent no more");
    assert_eq!(upgrade_status("p.properties", PRODUCER, "4.4.0", "2.8.2"), 1, "a downgrade");
    assert_eq!(upgrade_status("p.properties", PRODUCER, "2.0.1", "2.1.0"), 1, "retries");
    let consumer = "bootstrap.servers=b:9092\nmax.poll.records=5\n";
    assert_eq!(upgrade_status("c.properties", consumer, "2.1.1", "2.2.0"), 0, "auto-commit");
    assert_eq!(
        upgrade_status(
            "c.properties",
            &format!("{consumer}isolation.level=read_committed\n"),
            "0.11.0.0",
            "0.10.2.2"
        ),
        1
    );
    assert_eq!(
        upgrade_status(
            "c.properties",
            &format!("{consumer}group.id=g\ngroup.protocol=consumer\n"),
            "3.6.2",
            "3.7.0"
        ),
        0
    );
}

#[test]
fn the_starting_release_defaults_to_the_project_release() {
    let project = Project::with(&[("p.properties", PRODUCER)]);
    let run = run_upgrade(&project, &["p.properties"]);
    run.assert_status(2);
    assert_eq!(
        run.line(),
        "error: p.properties: cannot detect the current kafka-clients release; use --from, or set client in ackward.toml"
    );
    project.write("ackward.toml", b"client = \"3.0.0\"\n");
    let json = run_upgrade(&project, &["p.properties", "--to", "3.0.1", "--format", "json"]).json();
    assert_eq!((&json["from"], &json["to"]), (&"3.0.0".into(), &"3.0.1".into()));
    let same = run_upgrade(&project, &["p.properties", "--to", "3.0.0"]);
    assert_eq!(same.out, "p.properties: a producer, from kafka-clients 3.0.0 to 3.0.0: nothing changes\n");
    assert_eq!(run_upgrade(&project, &["p.properties", "--to", "9.9"]).status, 2);
    for several in [["--from", "3.0.0..3.9.2"], ["--to", "all"]] {
        let run = run_upgrade(&project, &[&["p.properties"][..], &several].concat());
        assert_eq!((run.status, run.line().contains("selects several releases")), (2, true), "{}", run.err);
    }
}

#[test]
fn markdown_report_matches_the_snapshot() {
    let project = Project::with(&[
        ("p.properties", PRODUCER),
        (
            if cfg!(unix) { "a|b.properties" } else { "a.properties" },
            "bootstrap.servers=b:9092\ngroup.id=g\n",
        ),
    ]);
    let run = run_upgrade(&project, &["--from", "3.9.2", "--to", "4.0.0", "--format", "markdown"]);
    assert_eq!((run.status, run.err.as_str()), (0, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
<!-- ackward upgrade -->
### kafka-clients 3.9.2 to 4.0.0

both clients

| | | since |
|---|---|---|
| changes | metadata.recovery.strategy none → rebootstrap<br>whether the client returns to bootstrap.servers when no known broker responds | 4.0.0 |
| brokers | needs brokers 2.1.0 or later<br>the client does not support older protocol versions (KIP-896) | 4.0.0 |
| java | needs Java 11 or newer<br>older JVMs cannot load its classes | 4.0.0 |

<code>p.properties</code>: a producer

| | | since |
|---|---|---|
| changes | linger.ms 0 → 5<br>how long a batch waits for more records | 4.0.0 |

Found no client that fails to start or loses a guarantee.

"#]],
    );
}

#[test]
fn the_path_flag_lists_the_changes_of_each_intermediate_release() {
    let project = Project::with(&[("p.properties", PRODUCER)]);
    let json = run_upgrade(
        &project,
        &["p.properties", "--from", "2.8.2", "--to", "4.0.0", "--path", "--format", "json"],
    )
    .json();
    let steps = json["files"][0]["steps"].as_array().unwrap().iter();
    let keys = |step: &serde_json::Value| {
        let values = step["values"].as_array().unwrap().iter().filter(|value| value["idle"].is_null());
        values.map(|value| value["key"].as_str().unwrap().to_owned()).collect::<Vec<_>>().join(" ")
    };
    let steps: Vec<String> =
        steps.map(|step| format!("{} {}", step["client"].as_str().unwrap(), keys(step))).collect();
    assert_eq!(
        steps,
        [
            "3.0.0 acks",
            "3.0.1 enable.idempotence",
            "3.1.0 enable.idempotence",
            "3.1.1 enable.idempotence",
            "3.3.0 partitioner.class",
            "3.7.0 retry.backoff.max.ms",
            "4.0.0 linger.ms metadata.recovery.strategy",
        ]
    );
}

#[test]
fn the_want_flag_finds_the_first_release_with_a_guarantee() {
    let text = format!("{PRODUCER}max.in.flight.requests.per.connection=10\n");
    let project = Project::with(&[("p.properties", PRODUCER), ("ten.properties", &text)]);
    let file_report = |file: &str, args: &[&str]| {
        let all = [&[file, "--from", "2.8.2", "--format", "json"], args].concat();
        run_upgrade(&project, &all).json()["files"][0].clone()
    };
    assert_eq!(file_report("p.properties", &["--want", "idempotent"])["wanted"][0]["client"], "3.0.1");
    assert_eq!(file_report("p.properties", &["--want", "acknowledged_by"])["wanted"][0]["client"], "3.0.0");
    assert_eq!(
        file_report("ten.properties", &["--want", "idempotent"])["wanted"][0]["client"],
        serde_json::Value::Null
    );
    assert_eq!(file_report("ten.properties", &["--still-starts"])["still_starts"], "3.9.2");
    let run = run_upgrade(&project, &["p.properties", "--from", "2.8.2", "--want", "exactly-once"]);
    assert_eq!((run.status, run.err.contains("unknown guarantee `")), (2, true));
}

#[test]
fn pinned_settings_have_comments_and_preserve_behaviour() {
    let project = Project::with(&[("p.properties", "bootstrap.servers=b:9092\r\nbatch.size=1")]);
    let pin_args = ["p.properties", "--from", "3.9.2", "--to", "4.0.0", "--pin"];
    let shown = run_upgrade(&project, &[&pin_args[..], &["--diff"]].concat());
    assert!(shown.out.contains("+linger.ms=0"), "{}", shown.out);
    assert_eq!(run_upgrade(&project, &[&pin_args[..], &["--fix"]].concat()).err, "note: 1 file changed\n");
    let text = std::fs::read_to_string(project.path().join("p.properties")).unwrap();
    assert_eq!(
        text.split("\r\n").collect::<Vec<_>>(),
        [
            "bootstrap.servers=b:9092",
            "batch.size=1",
            "# default changed since 4.0.0: how long a batch waits for more records",
            "linger.ms=0",
            "# default changed since 4.0.0: whether the client returns to bootstrap.servers",
            "# when no known broker responds",
            "metadata.recovery.strategy=none",
        ]
    );
    let after = run_upgrade(&project, &[&pin_args[..5], &["--format", "json"]].concat()).json();
    let file = &after["files"][0];
    let remaining = file["values"].as_array().unwrap().iter().filter(|value| value["idle"].is_null()).count();
    assert_eq!((remaining, file["guarantees"].as_array().unwrap().len()), (0, 0));
    assert_eq!(
        run_upgrade(&project, &["p.properties", "--from", "3.9.2", "--fix"]).status,
        2,
        "it takes --pin or --adopt"
    );
}

#[test]
fn adopt_removes_settings_that_equal_the_new_default() {
    let text = "bootstrap.servers=b:9092\nacks=all\nenable.idempotence=true\nlinger.ms=5\nbatch.size=16384\n";
    let project = Project::with(&[("p.properties", text)]);
    let run =
        run_upgrade(&project, &["p.properties", "--from", "2.8.2", "--to", "4.4.0", "--adopt", "--fix"]);
    assert_eq!((run.status, run.err.as_str()), (0, "note: 1 file changed\n"));
    // `batch.size` stays, because its default is the same in both releases.
    let remaining = std::fs::read_to_string(project.path().join("p.properties")).unwrap();
    assert_eq!(remaining, "bootstrap.servers=b:9092\nbatch.size=16384\n");
}

#[test]
fn broker_requirements_are_listed_unless_already_met() {
    let project = Project::with(&[("p.properties", PRODUCER)]);
    let needs = |args: &[&str]| {
        let all = [&["p.properties", "--from", "2.8.2", "--to", "4.4.0", "--format", "json"], args].concat();
        let json = run_upgrade(&project, &all).json();
        let needs = json["files"][0]["brokers"].as_array().unwrap().clone();
        needs.iter().map(|need| format!("{} {}", need["need"], need["since"])).collect::<Vec<_>>()
    };
    let protocol = "\"brokers 2.1.0 or later\" \"4.0.0\"";
    let acl = "\"the IdempotentWrite cluster ACL on brokers before 2.8.0 that use ACLs\" \"3.1.1\"";
    assert_eq!(needs(&[]), [protocol, acl]);
    assert_eq!(needs(&["--broker-version", "2.0.1"]), [protocol, acl]);
    assert_eq!(needs(&["--broker-version", "2.7.2"]), [acl]);
    assert_eq!(needs(&["--broker-version", "3.9.1"]), [""; 0]);
}

#[test]
fn diff_compares_the_effective_values_of_two_files() {
    let project = Project::with(&[
        ("a.properties", "bootstrap.servers=b:9092\nbatch.size=5\nlinger.ms=5\nssl.key.password=one\n"),
        (
            "b.properties",
            "# says the same\nlinger.ms: 5\nbatch.size = 5\nbootstrap.servers=b:9092\nacks=1\n\
             ssl.key.password=two\n",
        ),
        ("c.properties", "bootstrap.servers=b:9092\nmax.poll.records=5\n"),
    ]);
    let run = project.run(&["diff", "a.properties", "b.properties", "--client", "4.4.0"]);
    assert_eq!((run.status, run.err.as_str()), (1, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
a.properties on 4.4.0 (left) and b.properties on 4.4.0 (right), as producer

                      left               right
 duplicates on retry  no                 yes
 idempotent           yes                no
 ordered              yes                no
 acknowledged by      all                leader
 acks                 all                1 (line 5)
 enable.idempotence   true               false
 ssl.key.password     [hidden] (line 4)  [hidden] (line 6)

"#]],
    );
    let json = project
        .run(&["diff", "b.properties", "a.properties", "--client", "4.4.0", "--format", "json"])
        .json();
    let acks = json["files"][0]["values"]
        .as_array()
        .unwrap()
        .iter()
        .find(|value| value["key"] == "acks")
        .unwrap()
        .clone();
    assert_eq!((&acks["left"], &acks["right"], &acks["since"]), (&"1".into(), &"-1".into(), &().into()));
    let schema: serde_json::Value = serde_json::from_str(&project.run(&["schema", "upgrade"]).out).unwrap();
    assert!(jsonschema::is_valid(&schema, &json));
    let one = project.run(&["diff", "a.properties", "--from", "2.8.2", "--to", "4.4.0"]);
    assert!(one.out.contains("acks") && one.status == 0, "{}", one.out);
    let none = project.run(&["diff", "a.properties", "c.properties", "--client", "4.4.0"]);
    assert_eq!(
        (none.status, none.line().ends_with("is a consumer setting) have no client type in common")),
        (2, true)
    );
}

#[test]
fn upgrade_includes_the_clients_that_a_framework_creates() {
    let streams =
        "application.id=a\nbootstrap.servers=b:9092\nproducer.max.in.flight.requests.per.connection=10\n";
    let project = Project::with(&[("streams.properties", streams)]);
    let run = run_upgrade(
        &project,
        &["streams.properties", "--from", "3.9.1", "--to", "4.0.0", "--format", "json"],
    );
    assert_eq!(run.status, 1, "{}", run.err);
    let json = run.json();
    let files = json["files"].as_array().unwrap();
    let client_named = |name: &str| files.iter().find(|file| file["client_name"] == name).unwrap();
    assert_eq!(
        (&client_named("producer")["role"], &client_named("producer")["client_of"]),
        (&"producer".into(), &"streams".into())
    );
    assert_eq!(client_named("producer")["construction"]["to"]["outcome"], "refuses");
    // Streams sets `linger.ms` to 100, whatever the producer's default is.
    let linger = |file: &serde_json::Value| {
        file["values"].as_array().unwrap().iter().any(|value| value["key"] == "linger.ms")
    };
    assert!(!linger(client_named("producer")));
    assert_eq!(client_named("main-consumer")["pins"][0]["key"], "main.consumer.metadata.recovery.strategy");
    let text =
        run_upgrade(&project, &["streams.properties", "--from", "3.9.1", "--to", "4.0.0", "--pin"]).out;
    assert!(text.contains("main.consumer.metadata.recovery.strategy=none"), "{text}");
}

#[test]
fn a_change_shared_by_many_clients_is_printed_once() {
    let consumer = "bootstrap.servers=b:9092\ngroup.id=g\n";
    let refused = format!("{PRODUCER}linger.ms=soon\n");
    let project = Project::with(&[
        ("a.properties", consumer),
        ("b.properties", consumer),
        ("p.properties", PRODUCER),
        ("refused.properties", &refused),
    ]);
    let run = run_upgrade(&project, &["--from", "3.9.2", "--to", "4.0.0"]);
    assert_eq!((run.status, run.err.as_str()), (0, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
from kafka-clients 3.9.2 to 4.0.0

all 3 clients that start now

 changes  metadata.recovery.strategy none → rebootstrap             since 4.0.0
          whether the client returns to bootstrap.servers when no
          known broker responds
 brokers  needs brokers 2.1.0 or later                              since 4.0.0
          the client does not support older protocol versions
          (KIP-896)
 java     needs Java 11 or newer                                    since 4.0.0
          older JVMs cannot load its classes

p.properties: a producer

 changes  linger.ms 0 → 5                          since 4.0.0
          how long a batch waits for more records

refused.properties: a producer

 already fails  linger.ms=soon is not an integer from 0 to
                9223372036854775807: the client fails to start
                (ConfigException) (line 4)
                use digits only, within the allowed range, without a unit,
                exponent or separator

1 client cannot start on either release.

"#]],
    );
}

#[test]
fn a_file_with_an_unknown_release_is_skipped() {
    let project = Project::with(&[
        ("a/build.gradle", "dependencies { implementation 'org.apache.kafka:kafka-clients:3.9.1' }\n"),
        ("a/p.properties", PRODUCER),
        ("b/p.properties", PRODUCER),
    ]);
    let run = run_upgrade(&project, &["--to", "4.0.0", "--format", "json"]);
    assert_eq!((run.status, run.json()["files"].as_array().unwrap().len()), (0, 1));
    assert_eq!(
        run.line(),
        "note: 1 file skipped: b/p.properties: cannot detect the current kafka-clients release; use --from, or set client in ackward.toml"
    );
    assert_eq!(
        run_upgrade(&project, &["b/p.properties", "a/p.properties"]).status,
        2,
        "this one was asked for"
    );
}

#[test]
fn a_value_that_streams_rejects_is_reported_with_its_line() {
    let text = "application.id=a\nbootstrap.servers=b:9092\nprocessing.guarantee=exactly_once\n";
    let project = Project::with(&[("streams.properties", text)]);
    let run = run_upgrade(&project, &["streams.properties", "--from", "3.9.2", "--to", "4.0.0"]);
    assert_eq!(run.status, 1, "{}", run.err);
    assert!(run.out.contains(" will not start  processing.guarantee=exactly_once is invalid"), "{}", run.out);
    assert!(run.out.contains("(line 3)") && !run.out.contains("no such client"), "{}", run.out);
}

#[test]
fn a_wanted_producer_guarantee_does_not_apply_to_consumers() {
    let project = Project::with(&[
        ("c.properties", "bootstrap.servers=b:9092\ngroup.id=g\n"),
        ("p.properties", PRODUCER),
    ]);
    let json = run_upgrade(
        &project,
        &["--from", "2.8.2", "--to", "4.0.0", "--want", "idempotent", "--format", "json"],
    )
    .json();
    let wanted: Vec<usize> = json["files"]
        .as_array()
        .unwrap()
        .iter()
        .map(|file| file["wanted"].as_array().unwrap().len())
        .collect();
    assert_eq!(wanted, [0, 1]);
}

#[test]
fn startup_failures_are_printed_first_and_only_once() {
    let text = format!(
        "{PRODUCER}acks=all\nmax.in.flight.requests.per.connection=10\n\
         partitioner.class=org.apache.kafka.clients.producer.internals.DefaultPartitioner\n"
    );
    let project = Project::with(&[("p.properties", &text)]);
    let run = run_upgrade(&project, &["p.properties", "--from", "3.9.2", "--to", "4.0.0"]);
    assert_eq!((run.status, run.err.as_str()), (1, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
p.properties: a producer, from kafka-clients 3.9.2 to 4.0.0

 will not start  partitioner.class names                            since 4.0.0
                 org.apache.kafka.clients.producer.internals.DefaultPartitioner,
                 which does not exist in this kafka-clients
                 release: the client fails to start
                 (ConfigException) (line 6)
                 remove the setting: since 3.3.0 the producer has
                 a built-in partitioner
                 max.in.flight.requests.per.connection=10 exceeds
                 the limit of 5 for idempotence: the producer
                 fails to start (ConfigException) (line 5)
                 lower it to 5 or less
 changes         linger.ms 0 → 5                                    since 4.0.0
                 how long a batch waits for more records
                 metadata.recovery.strategy none → rebootstrap      since 4.0.0
                 whether the client returns to bootstrap.servers
                 when no known broker responds
 brokers         needs brokers 2.1.0 or later                       since 4.0.0
                 the client does not support older protocol
                 versions (KIP-896)
 java            needs Java 11 or newer                             since 4.0.0
                 older JVMs cannot load its classes

1 client will not start.

"#]],
    );
}

#[test]
fn a_client_that_failed_to_start_has_no_guarantees_to_lose() {
    let text = format!("{PRODUCER}acks=all\nmax.in.flight.requests.per.connection=10\n");
    let project = Project::with(&[("p.properties", &text)]);
    let back = run_upgrade(&project, &["p.properties", "--from", "4.0.0", "--to", "3.9.2"]);
    assert_eq!(back.status, 0);
    // Each row starts with its kind, so a lost guarantee would add `weaker`.
    let kinds = back.out.lines().filter_map(|line| line.strip_prefix(' ')?.split("  ").next());
    let kinds: Vec<_> = kinds.filter(|kind| !kind.is_empty()).collect();
    assert_eq!(kinds, ["starts again", "changes", "new warning"], "{}", back.out);
}

#[test]
fn a_setting_with_a_new_warning_is_reported_once() {
    let text = format!("{PRODUCER}acks=all\nmax.in.flight.requests.per.connection=10\n");
    let project = Project::with(&[("p.properties", &text)]);
    let run = run_upgrade(&project, &["p.properties", "--from", "2.8.2", "--to", "3.9.2"]);
    assert!(run.out.contains("new warning") && !run.out.contains("only on 2.8.2"), "{}", run.out);
}

#[test]
fn a_spring_property_that_streams_rejects_is_reported_with_its_line() {
    let text = "spring.kafka.streams.application-id=a\nspring.kafka.bootstrap-servers=b:9092\n\
                spring.kafka.streams.properties.processing.guarantee=exactly_once\n";
    let project = Project::with(&[("application.properties", text)]);
    let run = run_upgrade(&project, &["application.properties", "--from", "3.9.2", "--to", "4.0.0"]);
    assert_eq!(run.status, 1, "{}", run.err);
    assert!(run.out.contains("processing.guarantee=exactly_once is invalid"), "{}", run.out);
    assert!(run.out.contains("(line 3)") && run.out.matches("ConfigException").count() == 1, "{}", run.out);
}

#[test]
fn a_file_with_several_profiles_is_listed_once() {
    let text = "spring.kafka.producer.batch-size=1000\n#---\nspring.config.activate.on-profile=prod\n\
                spring.kafka.producer.batch-size=2000\n";
    let project = Project::with(&[("application.properties", text)]);
    let run = run_upgrade(&project, &["application.properties", "--from", "3.9.2", "--to", "4.0.0"]);
    assert_eq!(run.out.matches("application.properties").count(), 1, "{}", run.out);
}

#[test]
fn a_change_to_every_client_of_a_role_is_shown_with_a_count() {
    let worker = "bootstrap.servers=b:9092\ngroup.id=c\nconfig.storage.topic=c\noffset.storage.topic=o\n\
                  status.storage.topic=s\nkey.converter=a\nvalue.converter=a\n";
    let names = ["a.properties", "b.properties", "c.properties", "d.properties"];
    let project = Project::with(&names.map(|name| (name, worker)));
    for format in ["text", "markdown"] {
        let run = run_upgrade(&project, &["--from", "2.8.2", "--to", "4.0.0", "--format", format]);
        assert!(run.out.contains("\nall 20 producers\n"), "{}", run.out);
        assert_eq!(run.out.matches("linger.ms").count(), 1, "{}", run.out);
        assert_eq!(run.out.matches(": task-consumer").count(), 4, "{}", run.out);
    }
}

#[test]
fn an_unrecognised_release_is_not_assumed_to_be_the_newest() {
    let gradle =
        |version| format!("dependencies {{ implementation 'org.apache.kafka:kafka-clients:{version}' }}\n");
    for (version, message) in
        [("$kafka", "it is not clear which is used"), ("0.8.2.2", "kafka-clients is 0.8.2.2")]
    {
        let project =
            Project::with(&[("build.gradle", gradle(version).as_str()), ("p.properties", PRODUCER)]);
        let run = run_upgrade(&project, &[]);
        assert_eq!(
            (run.status, run.out.as_str(), run.line().contains(message)),
            (2, "", true),
            "{}",
            run.err
        );
        assert!(run.line().contains("use --from"), "{}", run.err);
    }
}

#[test]
fn the_starting_release_can_come_from_an_image_tag() {
    let text = "services:\n  connect:\n    image: confluentinc/cp-kafka-connect:7.4.0\n    \
                environment:\n      \
                CONNECT_BOOTSTRAP_SERVERS: b:9092\n      CONNECT_GROUP_ID: c\n";
    let project = Project::with(&[("compose.yaml", text)]);
    let json = run_upgrade(&project, &["compose.yaml", "--to", "4.0.0", "--format", "json"]).json();
    assert_eq!(json["from"], "3.4.0");
}

#[test]
fn a_scala_client_file_gets_a_warning_but_no_startup_failure() {
    let project = Project::with(&[("a.properties", "zookeeper.connect=a:2181\ngroup.id=till\n")]);
    let run = project.run(&["upgrade", "a.properties", "--from", "1.1.1", "--to", "4.4.0"]);
    assert!(run.out.contains("new warning") && !run.out.contains("will not start"), "{}", run.out);
    run.assert_status(0);
}

#[test]
fn each_change_is_printed_once_for_modules_on_different_releases() {
    let project = Project::repository(&[]);
    for (module, release, extra) in [
        ("a", "3.6.2", ""),
        ("b", "3.6.2", "linger.ms=20\n"),
        ("c", "3.9.1", "max.in.flight.requests.per.connection=10\n"),
        ("d", "3.9.1", ""),
        ("e", "3.9.1", ""),
        ("f", "4.0.0", ""),
    ] {
        let build = format!("dependencies {{ implementation 'org.apache.kafka:kafka-clients:{release}' }}\n");
        project.write(&format!("{module}/build.gradle"), build);
        project.write(&format!("{module}/p.properties"), format!("{PRODUCER}{extra}"));
    }
    assert_snapshot(
        project.run_line("upgrade --to 4.0.0").out,
        snapbox::str![[r#"
on kafka-clients 3.9.1, moving to 4.0.0:
c/p.properties: a producer

 will not start  max.in.flight.requests.per.connection=10 exceeds   since 4.0.0
                 the limit of 5 for idempotence: the producer
                 fails to start (ConfigException) (line 4)
                 lower it to 5 or less

on kafka-clients 3.6.2 and 3.9.1, moving to 4.0.0:
all 5 producers

 changes  metadata.recovery.strategy none → rebootstrap             since 4.0.0
          whether the client returns to bootstrap.servers when no
          known broker responds
 brokers  needs brokers 2.1.0 or later                              since 4.0.0
          the client does not support older protocol versions
          (KIP-896)
 java     needs Java 11 or newer                                    since 4.0.0
          older JVMs cannot load its classes

on kafka-clients 3.6.2 and 3.9.1, moving to 4.0.0:
4 of 5 producers
except b/p.properties: a producer

 changes  linger.ms 0 → 5                          since 4.0.0
          how long a batch waits for more records

on kafka-clients 3.6.2, moving to 4.0.0:
a/p.properties: a producer
b/p.properties: a producer

 changes  retry.backoff.max.ms 100 → 1000      since 3.7.0
          the maximum backoff between retries

 (also changes for some clients: enable.metrics.push, but metrics are sent only
  if the broker requests them)

on kafka-clients 4.0.0, moving to 4.0.0:
f/p.properties: a producer

 nothing changes

1 client will not start.

"#]],
    );
}
