//! The four main checks: `acks=1` disabling idempotence, the default bug of 3.0.0, more than 5 requests in flight,
//! and `read_committed` with auto-commit.

use ackward::{
    finding::Finding,
    lint::{Overrides, lint},
};
use rayon::prelude::*;

use crate::{
    applications::boot_module::{MAIN, SETTINGS, application, pom, sender},
    project::{Project, failing},
    single_file::{STREAMS, WORKER, findings, json, run},
};

const BY_ACKS: &str = "idempotence-silently-off";
const BY_IN_FLIGHT: &str = "idempotence-silently-off-by-in-flight";
const BY_RETRIES: &str = "idempotence-silently-off-by-retries";
const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";

#[test]
fn essential_checks_fire_on_a_file_with_one_setting() {
    let in_flight = "max.in.flight.requests.per.connection=6";
    for (setting, client, expected) in [
        ("acks=1", "3.9.1", "warning idempotence-silently-off"),
        ("acks=all", "3.0.0", "warning idempotence-default-not-applied"),
        ("linger.ms=5", "3.1.0,3.9.1", "warning idempotence-default-not-applied"),
        (in_flight, "2.8.2", "warning reordering-possible"),
        (in_flight, "3.0.0", "warning idempotence-silently-off-by-in-flight"),
        (in_flight, "3.9.1", "warning idempotence-silently-off-by-in-flight"),
        (in_flight, "4.0.0", "error idempotence-above-five-in-flight"),
        ("isolation.level=read_committed", "3.9.1", "warning read-committed-with-auto-commit"),
    ] {
        let text = format!("{}{setting}\n", "\n".repeat(76));
        assert_eq!(
            findings("a.properties", &text, client),
            [format!("77 {expected}")],
            "{setting} on {client}"
        );
        for (format, line) in [
            ("text", ":77:1"),
            ("concise", ":77:1"),
            ("sarif", "\"startLine\":77"),
            ("github", "line=77"),
            ("gitlab", ":77"),
            ("junit", ":77:1"),
            ("checkstyle", "line=\"77\""),
            ("rdjson", "\"line\":77"),
            ("markdown", ":77`|"),
        ] {
            let output = run("a.properties", &text, &format!("--client {client} --format {format}"));
            assert!(output.replace(' ', "").contains(line), "{output}");
        }
    }
}

#[test]
fn idempotence_default_bug_is_a_warning_if_one_maven_profile_has_it() {
    let pom = "<project><properties><kafka>3.0.0</kafka></properties><dependencies><dependency>\
               <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka}</version>\
               </dependency></dependencies><profiles><profile><id>next</id>\
               <properties><kafka>3.0.1</kafka></properties></profile></profiles></project>";
    let report = Project::repository(&[("pom.xml", pom), ("a.properties", "acks=all")]).json("");
    assert_eq!(report["findings"][0]["rule"], "idempotence-default-not-applied");
    assert_eq!(report["findings"][0]["severity"], "warning");
}

#[test]
fn read_committed_is_accepted_if_the_framework_disables_auto_commit() {
    for (name, text) in [
        ("a.properties", format!("{STREAMS}isolation.level=read_committed")),
        ("a.properties", format!("{WORKER}consumer.isolation.level=read_committed")),
        ("application.properties", "spring.kafka.consumer.isolation-level=read_committed".into()),
        ("application.properties", "mp.messaging.incoming.a.connector=smallrye-kafka\nmp.messaging.incoming.a.isolation.level=read_committed".into()),
    ] {
        assert_eq!(findings(name, &text, "3.9.1"), [""; 0], "{text}");
    }
}

#[test]
fn help_uses_the_key_syntax_of_the_file() {
    let variables = "CONNECT_BOOTSTRAP_SERVERS=b:9092\nCONNECT_GROUP_ID=c\nCONNECT_CONFIG_STORAGE_TOPIC=a\n";
    for (name, base, setting, expected) in [
        (
            "a.env",
            variables,
            "CONNECT_PRODUCER_COMPRESSION_TYPE=lz5",
            " CONNECT_PRODUCER_COMPRESSION_TYPE=lz4",
        ),
        (
            "a.env",
            variables,
            "CONNECT_CONSUMER_ISOLATION_LEVEL=READ_COMMITTED",
            " CONNECT_CONSUMER_ISOLATION_LEVEL=read_committed",
        ),
        ("a.env", variables, "CONNECT_STATUS_STORAGE_PARTITONS=3", " CONNECT_STATUS_STORAGE_PARTITIONS"),
        ("a.properties", STREAMS, "producer.acks=1", " producer.enable.idempotence=false"),
        ("application.properties", "", "spring.kafka.producer.acks=1", " spring.kafka.producer.acks=all"),
        (
            "application.properties",
            "",
            "spring.kafka.producer.acks=1",
            " spring.kafka.producer.properties.enable.idempotence=false",
        ),
    ] {
        let report = json(name, &format!("{base}{setting}\n"), "--client 3.9.1");
        let help = report["findings"][0]["help"].to_string();
        assert!(help.contains(expected), "{setting}: {help}");
    }
}

#[test]
fn the_default_bug_is_reported_for_a_producer_that_no_line_configures() {
    let listener = application("@KafkaListener(topics = \"a\", groupId = \"a\") void take(String record) {}");
    for (code, is_reported) in [(&sender(""), true), (&listener, false)] {
        let run = Project::with(&[("pom.xml", &pom("2.6.2", &[])), SETTINGS, (MAIN, code)]).run_line("check");
        assert_eq!(run.out.contains("idempotence-default-not-applied"), is_reported, "{}", run.out);
    }
}

#[test]
fn the_default_bug_is_reported_for_streams_without_exactly_once() {
    let spring = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.streams.application-id=totals\n";
    let plain = |line: &str| format!("bootstrap.servers=k:9092\napplication.id=totals\n{line}\n");
    for (name, text, release, is_reported) in [
        ("a.properties", plain(""), "3.0.0", true),
        ("a.properties", plain("producer.acks=all"), "3.1.0", true),
        ("application.properties", spring.into(), "3.0.0", true),
        ("a.properties", plain(""), "3.0.1", false),
        ("a.properties", plain("processing.guarantee=exactly_once_v2"), "3.0.0", false),
        ("a.properties", plain("processing.guarantee=${MODE}"), "3.0.0", false),
        ("a.properties", plain("producer.enable.idempotence=true"), "3.0.0", false),
        ("a.properties", WORKER.into(), "3.0.0", false),
    ] {
        let config = format!("client = '{release}'\n");
        let project = Project::with(&[("ackward.toml", &config), (name, &text)]);

        let out = project.run_line("check").out;
        assert_eq!(
            out.contains("warning[idempotence-default-not-applied]"),
            is_reported,
            "{config}{text}{out}"
        );
        if is_reported {
            project.run_line("--fix --unsafe-fixes").assert_status(0);
        }
    }
}

#[test]
fn a_spring_key_hides_nothing_in_a_file_whose_client_is_stated() {
    const WEAK: &str = "spring.kafka.producer.acks=1";
    let mistakes = [
        ("producer", "3.9.1", "acks=1"),
        ("producer", "3.9.1", "retries=0"),
        ("producer", "3.0.0", "acks=all"),
        ("producer", "3.9.1", "max.in.flight.requests.per.connection=10"),
        ("consumer", "3.9.1", "group.id=dues\nisolation.level=read_committed"),
    ];
    let spring_lines = [
        "spring.application.name=dues",
        "spring.cloud.stream.kafka.binder.brokers=k:9092",
        "spring.json.trusted.packages=org.depot",
        "spring.kafka.bootstrap-servers=k:9092",
        "spring.kafka.producer.acks=all",
        WEAK,
    ];
    let shared = [("conf/application.yml", "spring.kafka.bootstrap-servers: k:9092\n")];
    let layouts = [
        ("conf/dues.properties", &shared[..0]),
        ("conf/dues.properties", &shared[..]),
        ("conf/application.properties", &shared[..0]),
    ];

    let cases = mistakes.iter().flat_map(|mistake| layouts.iter().map(move |layout| (mistake, layout)));
    cases.collect::<Vec<_>>().into_par_iter().for_each(|((role, release, mistake), (path, others))| {
        let plain = format!("bootstrap.servers=k:9092\n{mistake}\n");
        let by_flag = (String::new(), format!("check --client {release} --role {role} {path}"));
        let by_block = (format!("[[properties]]\nfiles = ['{path}']\n"), format!("check --client {release}"));

        for (config, command) in [by_flag, by_block] {
            let project = Project::repository(others);
            project.write("ackward.toml", &config);
            project.write(path, &plain);
            let before = failing(&project, &command);
            assert!(!before.is_empty(), "{config}{command}: {mistake} has no warning");

            for line in spring_lines {
                project.write(path, format!("{plain}{line}\n"));
                let after = failing(&project, &command);
                let is_kept = before.iter().all(|finding| after.contains(finding));
                assert!(
                    is_kept,
                    "{config}{command}: {line} turns {before:?} into {after:?} beside {others:?}"
                );
            }

            project.write(path, format!("{plain}{WEAK}\n"));
            let is_reported = has_finding_or_gap(&project.json(&command), path, plain.lines().count() + 1);
            assert!(is_reported, "{config}{command}: {mistake} hides {WEAK} beside {others:?}");
        }
    });
}

#[test]
fn a_spring_key_hides_nothing_in_a_declared_file_without_an_address() {
    for line in ["", "spring.application.name=dues", "spring.kafka.producer.acks=all"] {
        let project = Project::repository(&[
            ("ackward.toml", "[[properties]]\nfiles = ['dues.properties']\n"),
            ("dues.properties", &format!("retries=0\n{line}\n")),
        ]);

        let report = project.run_line("check --client 3.9.1 --format concise").out;
        assert!(report.contains("idempotence-silently-off-by-retries"), "{line}: {report}");
        project.run_line("check --client 3.9.1 --require idempotent").assert_status(1);
    }
}

#[test]
fn opting_out_is_offered_unless_explicit_requests_in_flight_could_reorder_records() {
    for (in_flight, help) in
        [(1, "set acks=all, or set enable.idempotence=false if this is intended"), (2, "set acks=all")]
    {
        let finding = only_finding(BY_ACKS, "3.9.1", &format!("acks=1\n{IN_FLIGHT}={in_flight}"));
        assert_eq!(finding.help().as_deref(), Some(help), "{in_flight}");
    }
}

#[test]
fn a_producer_that_never_retries_is_not_warned_about_duplicates() {
    for (retries, ending) in [(0, ", as does retries=0"), (3, ": retries can duplicate and reorder records")]
    {
        let finding = only_finding(BY_IN_FLIGHT, "3.9.1", &format!("retries={retries}\n{IN_FLIGHT}=6"));
        assert_eq!(finding.message.to_string(), format!("{IN_FLIGHT}=6 disables idempotence{ending}"));
    }
}

/// Baselines and fingerprints identify a finding by its keys.
#[test]
fn a_finding_lists_its_causes_and_an_explicit_acks_as_its_keys() {
    for (rule, release, settings, keys) in [
        (BY_ACKS, "3.9.1", "acks=1", "acks enable.idempotence"),
        (BY_ACKS, "3.9.1", "acks=1\nretries=0", "acks retries enable.idempotence"),
        (BY_ACKS, "3.9.1", "acks=1\nretries=3", "acks enable.idempotence"),
        (BY_RETRIES, "3.9.1", "retries=0", "retries enable.idempotence"),
        (BY_RETRIES, "3.9.1", "acks=all\nretries=0", "retries acks enable.idempotence"),
        ("idempotence-default-not-applied", "3.0.0", "acks=all", "enable.idempotence acks"),
    ] {
        assert_eq!(only_finding(rule, release, settings).keys.join(" "), keys, "{settings}");
    }
}

#[test]
fn an_unknown_value_prevents_a_fix_only_if_it_could_then_stop_the_producer() {
    for (release, fix) in [("3.9.1", Some("set acks=all")), ("3.0.0", None)] {
        let finding = only_finding(BY_ACKS, release, "acks=1\nretries=${RETRIES}");
        assert_eq!(fix_title(&finding), fix, "{release}");
    }
}

#[test]
fn a_cause_in_one_branch_of_the_code_is_named_only_by_its_own_finding() {
    let code = r#"
        import java.util.Properties;
        import org.apache.kafka.clients.producer.KafkaProducer;

        class Sender {
            KafkaProducer<String, String> create(boolean fast) {
                Properties props = new Properties();
                props.put("bootstrap.servers", "k:9092");
                props.put("acks", "1");
                if (fast) {
                    props.put("retries", "0");
                }
                return new KafkaProducer<>(props);
            }
        }"#;

    let report = json("Sender.java", code, &format!("--client 3.9.1 --select {BY_ACKS},{BY_RETRIES}"));
    let findings = report["findings"].as_array().unwrap();
    let helps: Vec<_> = findings.iter().map(|finding| finding["help"].as_str().unwrap()).collect();
    assert_eq!(
        helps,
        [
            "set acks=all, or set enable.idempotence=false if this is intended",
            "set acks=all and remove retries=0; limit the time with delivery.timeout.ms",
        ]
    );
}

#[test]
fn a_transactional_producer_is_told_to_change_only_the_lines_that_stop_it() {
    for (release, settings, help, has_fix) in [
        ("2.8.2", "enable.idempotence=false", "set enable.idempotence=true", false),
        ("3.9.1", "enable.idempotence=false\nacks=all", "set enable.idempotence=true", false),
        ("3.9.1", "enable.idempotence=false\nacks=1", "set acks=all and set enable.idempotence=true", false),
        ("3.9.1", "acks=1\nretries=3", "set acks=all", true),
    ] {
        let settings = format!("transactional.id=ledger\n{settings}");
        let finding = only_finding("transactional-without-idempotence", release, &settings);
        assert_eq!(finding.help().as_deref(), Some(help), "{settings}");
        assert_eq!(finding.fix.is_some(), has_fix, "{settings}");
    }
}

#[test]
fn the_help_for_a_conflict_covers_other_conflicts_but_its_fix_does_not() {
    for (other, help) in [
        ("linger.ms=soon", "lower it to 5 or less"),
        ("acks=1", "set acks=all and set max.in.flight.requests.per.connection=5"),
    ] {
        let settings = format!("transactional.id=ledger\n{IN_FLIGHT}=6\n{other}");
        let finding = only_finding("idempotence-above-five-in-flight", "2.8.2", &settings);
        assert_eq!(finding.help().as_deref(), Some(help), "{other}");
        assert_eq!(fix_title(&finding), Some("set max.in.flight.requests.per.connection=5"), "{other}");
    }
}

#[test]
fn acks_counts_as_opting_out_only_if_it_is_1_on_a_java_client_before_3_0() {
    for (release, settings, blamed) in [
        ("2.8.2", "acks=1", &["acks"][..]),
        ("2.8.2", "acks=all", &[]),
        ("2.8.2", "acks=1\nenable.idempotence=false", &["enable.idempotence"]),
        ("librdkafka-2.6.1", "acks=1", &[]),
    ] {
        let findings = findings_of_rule("retries-without-idempotence", release, settings);
        let keys: Vec<_> = findings.iter().map(|finding| finding.keys[0].as_str()).collect();
        assert_eq!(keys, blamed, "{settings} on {release}");
    }
}

#[test]
fn advice_to_enable_idempotence_keeps_to_the_in_flight_limit_of_kafka_python() {
    for (release, in_flight, first_step) in [
        ("2.2.15", 1, ""),
        ("2.2.15", 5, "set max_in_flight_requests_per_connection=1 and "),
        ("3.0.0", 5, ""),
        ("3.0.0", 6, "set max_in_flight_requests_per_connection=5 and "),
    ] {
        let code = format!(
            "from kafka import KafkaProducer\n\
             producer = KafkaProducer(bootstrap_servers='k:9092', enable_idempotence=False, retries=3, \
             max_in_flight_requests_per_connection={in_flight})\n"
        );
        let args = format!("--client kafka-python-{release} --select retries-without-idempotence");

        let report = json("producer.py", &code, &args);
        let expected = format!("{first_step}set enable_idempotence=True, unless duplicates are acceptable");
        assert_eq!(report["findings"][0]["help"], expected, "{in_flight} on {release}");
    }
}

/// Runs one rule on a producer with these settings.
fn findings_of_rule(rule: &str, release: &str, settings: &str) -> Vec<Finding> {
    let overrides = Overrides { select: vec![rule.into()], ..Overrides::from(release) };
    let text = format!("bootstrap.servers=k:9092\n{settings}\n");
    lint("producer.properties", text, overrides).unwrap().findings
}

/// Like [`findings_of_rule`], but asserts that there is exactly one finding.
#[track_caller]
fn only_finding(rule: &str, release: &str, settings: &str) -> Finding {
    let mut findings = findings_of_rule(rule, release, settings);
    assert_eq!(findings.len(), 1, "{settings} on {release}: {findings:?}");
    findings.remove(0)
}

fn fix_title(finding: &Finding) -> Option<&str> {
    finding.fix.as_ref().map(|fix| &*fix.action)
}

/// Whether a report has a warning or an error at a line, or a gap for that line's file.
fn has_finding_or_gap(report: &serde_json::Value, path: &str, line: usize) -> bool {
    let in_file = |field: &str| {
        let all = report[field].as_array().cloned().unwrap_or_default();
        all.into_iter().filter(|one| one["path"] == path).collect::<Vec<_>>()
    };

    !in_file("not_checked").is_empty()
        || in_file("findings").iter().any(|one| one["line"] == line && one["severity"] != "info")
}

#[test]
fn a_stray_group_id_does_not_hide_the_default_bug_in_a_producers_file() {
    for (name, more, has_bug) in [
        ("producer.properties", "", true),
        ("producer.properties", "auto.offset.reset=earliest\n", false),
        ("consumer.properties", "", false),
        ("kafka.properties", "", false),
    ] {
        let project =
            Project::with(&[(name, &format!("bootstrap.servers=k:9092\ngroup.id=invoices\n{more}"))]);

        let expected = has_bug.then(|| format!("idempotence-default-not-applied {name}:1"));
        assert_eq!(failing(&project, "check --client 3.0.0"), Vec::from_iter(expected), "{name} {more}");
        assert_eq!(failing(&project, "check --client 3.9.1"), [""; 0], "{name} {more}");
    }
}
