//! The output of `ackward check`.

use ackward::version::Version;

use crate::{
    generated::assert_snapshot,
    project::{Project, unwrapped},
};

const ACKS_1: &str = "\
bootstrap.servers=broker-1:9092
key.serializer=org.apache.kafka.common.serialization.StringSerializer
value.serializer=org.apache.kafka.common.serialization.StringSerializer
acks=1
";

#[test]
fn text_output_shows_the_snippet_help_and_summary() {
    let project = Project::with(&[("producer.properties", ACKS_1)]);
    let run = project.run(&["producer.properties", "--client", "3.9.1"]);
    assert_eq!((run.status, run.err.as_str()), (1, ""));
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
warning[idempotence-silently-off]: acks=1 silently disables idempotence
   ╭─[producer.properties:4:1]
 3 │ value.serializer=org.apache.kafka.common.serialization.StringSerializer
 4 │ acks=1
   · ───┬──
   ·    ╰── retries can write duplicates
   ╰────
  help: set acks=all, or set enable.idempotence=false if this is intended
        ackward explain idempotence-silently-off

Found 1 warning in 1 file. Checked 1 producer on kafka-clients 3.9.1.
1 finding can be fixed with --fix --unsafe-fixes.

"#]],
    );
}

#[test]
fn a_finding_shared_by_framework_clients_is_reported_once() {
    let streams =
        "application.id=a\nbootstrap.servers=b:9092\nconsumer.max.poll.records=0\nrequest.timeout.ms=soon\n";
    let worker = "group.id=g\nconfig.storage.topic=c\nproducer.enable.idempotence=true\nproducer.acks=1\n";
    let project = Project::with(&[("streams.properties", streams), ("worker.properties", worker)]);
    let report = project.run(&["--client", "3.9.1", "--format", "json", "."]).json();
    let found = report["findings"].as_array().unwrap().iter().map(|finding| {
        let owners = finding["client_of"]
            .as_array()
            .map_or_else(|| finding["client_of"].to_string(), |all| all.len().to_string());
        format!("{}:{} {} {owners}", finding["role"], finding["line"], finding["outcome"])
    });
    assert_eq!(
        found.collect::<Vec<_>>(),
        [
            r#""streams":3 "refuses-to-start" 3"#,
            r#""streams":4 "refuses-to-start" 4"#,
            r#""connect-worker":4 "fails-later" "tasks""#,
        ]
    );
    let text = project.run(&["--client", "3.9.1", "--format", "concise", "worker.properties"]).out;
    assert!(text.contains("(for the tasks' producers)"), "{text}");
}

#[test]
fn a_finding_lists_the_affected_releases() {
    let project = Project::with(&[("producer.properties", ACKS_1)]);
    let run = project.run(&["producer.properties", "--client", "2.8.2..", "--format", "concise"]);
    run.assert_status(1);
    assert!(run.out.contains(&format!("(on 3.0.0 to {})", Version::NEWEST)), "{}", run.out);
}

#[test]
fn json_report_matches_the_snapshot() {
    let project = Project::with(&[("producer.properties", ACKS_1)]);
    let run = project.run(&["producer.properties", "--client", "3.0.0,3.0.1", "--format", "json"]);
    run.assert_status(1);
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
{
  "version": 1,
  "files": [
    {
      "path": "producer.properties",
      "role": "producer",
      "role_because": "key.serializer on line 2 is a producer setting",
      "family": "java",
      "clients": [
        "3.0.0",
        "3.0.1"
      ],
      "client_because": "--client 3.0.0,3.0.1"
    }
  ],
  "findings": [
    {
      "rule": "idempotence-silently-off",
      "severity": "warning",
      "outcome": "weaker-guarantee",
      "evidence": "observed",
      "path": "producer.properties",
      "line": 4,
      "column": 1,
      "end_line": 4,
      "end_column": 7,
      "keys": [
        "acks",
        "enable.idempotence"
      ],
      "role": "producer",
      "roles": [
        "producer"
      ],
      "family": "java",
      "clients": [
        "3.0.0",
        "3.0.1"
      ],
      "message": "acks=1 silently disables idempotence, as does a bug in 3.0.0 (KAFKA-13598)",
      "help": "set acks=all and set enable.idempotence=true, or set enable.idempotence=false if this is intended",
      "url": null,
      "related": [],
      "fix": {
        "safe": false,
        "title": "set acks=all and set enable.idempotence=true",
        "edits": [
          {
            "path": "producer.properties",
            "start": 179,
            "end": 180,
            "text": "all"
          },
          {
            "path": "producer.properties",
            "start": 181,
            "end": 181,
            "text": "enable.idempotence=true/n"
          }
        ]
      }
    }
  ],
  "not_checked": [],
  "summary": {
    "files": 1,
    "errors": 0,
    "warnings": 1,
    "infos": 0,
    "not_checked": 0
  }
}

"#]],
    );
}

#[test]
fn columns_count_characters_and_edits_count_bytes() {
    let project = Project::with(&[(
        "p.properties",
        "client.id=gr\u{fc}\u{df}e\n  acks = all\n  acks = 1\nlinger.ms=5\n",
    )]);
    let json = project
        .run(&["p.properties", "--client", "3.9.1", "--select", "duplicate-key", "--format", "json"])
        .json();
    let finding = &json["findings"][0];
    assert_eq!(
        (&finding["line"], &finding["column"], &finding["end_column"]),
        (&3.into(), &3.into(), &11.into())
    );
    assert_eq!(finding["fix"]["edits"][0]["start"], 18);
}

#[test]
fn sibling_files_are_paired_automatically() {
    let producer = format!("{}transactional.id=t-1\nacks=all\n", ACKS_1.replace("acks=1\n", ""));
    let consumer = "bootstrap.servers=broker-1:9092\ngroup.id=g\nenable.auto.commit=false\n";
    let project = Project::with(&[
        ("p.properties", &producer),
        ("c.properties", consumer),
        ("other/c.properties", consumer),
    ]);
    let rules = |paths: &[&str]| {
        project
            .run(
                &[
                    paths,
                    &[
                        "--client",
                        "3.9.1",
                        "--format",
                        "json",
                        "--select",
                        "read-uncommitted-behind-transactions",
                    ],
                ]
                .concat(),
            )
            .findings()
    };
    assert_eq!(rules(&["."]).len(), 1);
    assert_eq!(rules(&["c.properties"]), rules(&["."]));
    assert!(rules(&["other/c.properties"]).is_empty());
}

#[test]
fn broker_settings_come_from_a_file_a_flag_or_a_release() {
    let text = format!(
        "{}transactional.id=t-1\nacks=all\ntransaction.timeout.ms=120000\n",
        ACKS_1.replace("acks=1\n", "")
    );
    let project = Project::with(&[
        ("p.properties", &text),
        ("ops/server.properties", "process.roles=broker\ntransaction.max.timeout.ms=60000\n"),
    ]);
    let find = |args: &[&str]| {
        project.run(&[&["p.properties", "--client", "3.9.1", "--format", "json"], args].concat()).findings()
    };
    let expected = "transaction-timeout-above-broker-maximum:6".to_owned();
    assert!(!find(&[]).contains(&expected));
    assert!(find(&["--broker", "ops/server.properties"]).contains(&expected));
    assert!(find(&["--broker-set", "transaction.max.timeout.ms=60000"]).contains(&expected));
    assert!(
        !find(&["--broker", "ops/server.properties", "--broker-set", "transaction.max.timeout.ms=900000"])
            .contains(&expected)
    );
    assert!(!find(&["--broker-version", "3.9.1"]).contains(&expected));
    for (args, message) in [
        (["--broker", "nowhere"], "error: nowhere: no such file or directory"),
        (["--broker-version", "9.9.9"], "error: 9.9.9 is not a known release of kafka-clients"),
    ] {
        let run = project.run(&[&["p.properties", "--client", "3.9.1"], &args[..]].concat());
        run.assert_status(2);
        assert!(run.line().starts_with(message), "{}", run.err);
    }
    project.run(&["p.properties", "--broker-set", "nothing"]).assert_status(2);
}

#[test]
fn text_fits_eighty_columns() {
    let name = "\u{65e5}\u{672c}\u{8a9e}".repeat(14);
    let typos = format!(
        "acks=all # quick\nenable.idempotent=true\nssl.key.password=x\nsasl.mechanism=PLAIN\n\
         client.id={name}\nclient.id=x\n"
    );
    let project = Project::with(&[("p.properties", ACKS_1), ("q.properties", &typos)]);
    for args in
        [&["."][..], &["effective", "."], &["effective", ".", "--all"], &["rules"], &["explain", "ordering"]]
    {
        let run = project.run(
            &[
                args,
                if args[0] == "rules" || args[0] == "explain" { &[][..] } else { &["--client", "3.9.1"] },
            ]
            .concat(),
        );
        for line in run.out.lines() {
            assert!(textwrap::core::display_width(line) <= 80, "{args:?}: {line}");
        }
    }
}

#[test]
fn admin_keys_are_not_reported_on_releases_without_an_admin_client() {
    let project =
        Project::with(&[("a.properties", "bootstrap.servers=b:9092\ndefault.api.timeout.ms=90000\n")]);
    let run = project.run_line("check a.properties --role admin --client 0.9.0.0..0.11.0.0 --format json");
    assert_eq!(run.findings(), ["key-of-later-release:2"]);
}

/// Checks `text` and returns each finding as `rule severity role: roles`.
fn findings_with_roles(text: &str, args: &[&str]) -> Vec<String> {
    let project = Project::with(&[("kafka.properties", text)]);
    let run = project.run(&[&["check", "kafka.properties", "--format", "json"], args].concat());
    let json: serde_json::Value = serde_json::from_str(&run.out).expect("JSON");
    let findings = json["findings"].as_array().expect("findings");
    let summaries = findings.iter().map(|it| {
        let roles: Vec<&str> =
            it["roles"].as_array().expect("roles").iter().filter_map(|role| role.as_str()).collect();
        let field = |key: &str| it[key].as_str().unwrap_or_default().to_owned();
        format!("{} {} {}: {}", field("rule"), field("severity"), field("role"), roles.join(" "))
    });
    summaries.collect()
}

#[test]
fn a_finding_in_a_shared_file_lists_the_affected_roles() {
    let common = "bootstrap.servers=localhost:9092\nrequest.timeout.ms=30000\n";
    // 3.0.0 does not apply the producer's idempotence default, but this file is not known to configure a
    // producer.
    assert_eq!(findings_with_roles(common, &["--client", "3.0.0"]), [""; 0]);
    assert_eq!(
        findings_with_roles(common, &["--client", "0.10.0.0"]),
        ["request-timeout-below-session warning consumer: consumer"],
        "only a consumer refuses, and nothing says that it is one"
    );
    assert_eq!(
        findings_with_roles(
            "bootstrap.servers=localhost\nrequest.timeout.ms=30000\n",
            &["--client", "0.10.0.0.."]
        )[0],
        "bootstrap-address-malformed error shared: producer consumer admin",
        "that some releases have no admin client makes it no other finding"
    );
    let complete = findings_with_roles(
        "bootstrap.servers=localhost:9092\ndefault.api.timeout.ms=1\n",
        &["--client", "3.9.1", "--complete"],
    );
    assert_eq!(
        complete,
        [
            "required-key-missing error producer: producer",
            "required-key-missing error producer: producer",
            "required-key-missing error consumer: consumer",
            "required-key-missing error consumer: consumer",
            "default-api-timeout-too-short error admin: admin",
        ]
    );
    let shared = findings_with_roles(
        "acks=all\ngroup.id=g\nretry.backoff.ms=x\nbatch.size=y\n",
        &["--client", "3.9.1"],
    );
    assert_eq!(
        shared,
        ["value-not-a-number error shared: producer consumer", "value-not-a-number error producer: producer"]
    );
}

#[test]
fn a_message_names_the_role_if_the_file_has_several() {
    let project =
        Project::with(&[("kafka.properties", "bootstrap.servers=localhost:9092\nacks=all\ngroup.id=g\n")]);
    let run = project.run(&["check", "kafka.properties", "--client", "3.9.1", "--complete"]);
    let text = unwrapped(&run.out);
    assert!(
        text.contains(
            "required setting value.serializer is missing: the client fails to start (ConfigException) \
             (for a producer)"
        ),
        "{text}"
    );
}

#[test]
fn release_dependent_values_are_listed_with_their_releases() {
    for (name, text, expected) in [
        (
            "consumer.properties",
            "group.id=g\nsession.timeout.ms=2000000\nrequest.timeout.ms=3000000\n",
            "exceeds the default broker maximum (1800000 (2.3.0 to NEWEST), 300000 (0.10.0.0 to 2.2.2), \
             30000 (0.9.0.0 to 0.9.0.1)): the consumer",
        ),
        (
            "streams.properties",
            "application.id=a\nbootstrap.servers=a:1\nprocessing.guarantee=exactly_twice\n",
            "expected one of at_least_once, exactly_once_v2 (4.0.0 to NEWEST); at_least_once, exactly_once, \
             exactly_once_beta, exactly_once_v2 (3.0.0 to 3.9.2); at_least_once, exactly_once, \
             exactly_once_beta (2.6.0 to 2.8.2); at_least_once, exactly_once (0.11.0.0 to 2.5.1)",
        ),
        (
            "producer.properties",
            "acks=all\nretries=1\ncompression.type=zst\n",
            "one of none, gzip, snappy, lz4, zstd (2.1.0 to NEWEST); none, gzip, snappy, lz4 (0.9.0.0 to \
             2.0.1)): the client fails to start (ConfigException (3.3.0 to NEWEST), IllegalArgumentException \
             (0.9.0.0 to 3.2.3))",
        ),
    ] {
        let project = Project::with(&[(name, text)]);
        let run = project.run(&["check", name, "--client", "all", "--format", "concise"]);
        let expected = &expected.replace("NEWEST", &Version::NEWEST.to_string());
        assert!(run.out.contains(expected), "{}{}", run.out, run.err);
        assert_eq!(run.out.lines().filter(|line| line.contains(expected)).count(), 1);
    }
}

#[test]
fn acks_zero_is_reported_as_loss_and_not_as_duplicates() {
    for client in ["3.9.1", "kafka-python-latest"] {
        let args = ["-", "--client", client, "--role", "producer"];
        let [zero, one] = [b"acks=0\n", b"acks=1\n"].map(|text| Project::new().pipe(text, &args).out);
        assert!(zero.contains("records can be lost without an error"), "{zero}");
        assert!(!zero.contains("duplicates") && !zero.contains("idempotence=false"), "{zero}");
        assert!(one.contains("retries can write duplicates"), "{one}");
    }
}

#[test]
fn help_for_a_misspelt_login_module_suggests_only_the_class_name() {
    let text = "bootstrap.servers=b:9092\nacks=all\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n\
                sasl.jaas.config=org.apache.kafka.common.securty.plain.PlainLoginModule required \
                username=\"a\" password=\"b\";\n";
    let report = Project::new().pipe(text.as_bytes(), &["-", "--client", "3.9.1", "--format", "json"]).json();
    let help = report["findings"][0]["help"].as_str().unwrap();
    assert_eq!(help, "use org.apache.kafka.common.security.plain.PlainLoginModule");
}

#[test]
fn a_patch_ends_a_name_with_a_space_with_a_tab() {
    let project = Project::with(&[("my app/producer.properties", "bootstrap.servers=k:9092\nacks=1\n")]);

    let run = project.run_line("--client 3.9.1 --diff --unsafe-fixes");
    let header = "--- ./my app/producer.properties\t\n+++ ./my app/producer.properties\t\n";
    assert!(run.out.starts_with(header), "{}", run.out);
}

#[test]
fn the_hint_at_unsafe_fixes_follows_the_findings() {
    let project = Project::with(&[("producer.properties", "bootstrap.servers=k:9092\nacks=1\n")]);
    let screen = tempfile::NamedTempFile::new().unwrap();
    let stream = || screen.as_file().try_clone().unwrap();

    project.command(&["--client", "3.9.1", "--fix"]).stdout(stream()).stderr(stream()).status().unwrap();
    let text = std::fs::read_to_string(screen.path()).unwrap();
    assert!(text.ends_with("note: --unsafe-fixes would fix 1 remaining finding\n"), "{text}");
}
