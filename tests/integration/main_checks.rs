//! The four main checks: `acks=1` disabling idempotence, the default bug of 3.0.0, more than 5 requests in flight,
//! and `read_committed` with auto-commit.

use rayon::prelude::*;

use crate::{
    applications::boot_module::{MAIN, SETTINGS, application, pom, sender},
    project::{Project, failing},
    sample::one_in,
    single_file::{STREAMS, WORKER, findings, json, run},
};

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
fn idempotence_default_bug_is_info_for_an_inferred_release_range() {
    let pom = "<project><properties><kafka>3.0.0</kafka></properties><dependencies><dependency>\
               <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka}</version>\
               </dependency></dependencies><profiles><profile><id>next</id>\
               <properties><kafka>3.0.1</kafka></properties></profile></profiles></project>";
    let report = Project::repository(&[("pom.xml", pom), ("a.properties", "acks=all")]).json("");
    assert_eq!(report["findings"][0]["rule"], "idempotence-default-not-applied");
    assert_eq!(report["findings"][0]["severity"], "info");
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
    for (code, preset, is_reported) in
        [(&sender(""), "2027.1", true), (&sender(""), "2026.6", false), (&listener, "2027.1", false)]
    {
        let config = ("ackward.toml", &*format!("preset = '{preset}'\n"));
        let run = Project::with(&[config, ("pom.xml", &pom("2.6.2", &[])), SETTINGS, (MAIN, code)])
            .run_line("check");
        assert_eq!(run.out.contains("idempotence-default-not-applied"), is_reported, "{preset}: {}", run.out);
    }
}

#[test]
fn the_default_bug_is_reported_for_streams_without_exactly_once() {
    let spring = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.streams.application-id=totals\n";
    let plain = |line: &str| format!("bootstrap.servers=k:9092\napplication.id=totals\n{line}\n");
    for (name, text, release, preset, is_reported) in [
        ("a.properties", plain(""), "3.0.0", "2027.1", true),
        ("a.properties", plain("producer.acks=all"), "3.1.0", "2027.4", true),
        ("application.properties", spring.into(), "3.0.0", "2027.4", true),
        ("a.properties", plain(""), "3.0.0", "2026.6", false),
        ("a.properties", plain(""), "3.0.1", "2027.4", false),
        ("a.properties", plain("processing.guarantee=exactly_once_v2"), "3.0.0", "2027.4", false),
        ("a.properties", plain("processing.guarantee=${MODE}"), "3.0.0", "2027.4", false),
        ("a.properties", plain("producer.enable.idempotence=true"), "3.0.0", "2027.4", false),
        ("a.properties", WORKER.into(), "3.0.0", "2027.4", false),
    ] {
        let config = format!("client = '{release}'\npreset = '{preset}'\n");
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
    one_in(2, cases).collect::<Vec<_>>().into_par_iter().for_each(
        |((role, release, mistake), (path, others))| {
            let plain = format!("bootstrap.servers=k:9092\n{mistake}\n");
            let by_flag = (String::new(), format!("check --client {release} --role {role} {path}"));
            let by_block =
                (format!("[[properties]]\nfiles = ['{path}']\n"), format!("check --client {release}"));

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
                let is_reported =
                    has_finding_or_gap(&project.json(&command), path, plain.lines().count() + 1);
                assert!(is_reported, "{config}{command}: {mistake} hides {WEAK} beside {others:?}");
            }
        },
    );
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

/// Whether a report has a warning or an error at a line, or a gap for that line's file.
fn has_finding_or_gap(report: &serde_json::Value, path: &str, line: usize) -> bool {
    let in_file = |field: &str| {
        let all = report[field].as_array().cloned().unwrap_or_default();
        all.into_iter().filter(|one| one["path"] == path).collect::<Vec<_>>()
    };

    !in_file("not_checked").is_empty()
        || in_file("findings").iter().any(|one| one["line"] == line && one["severity"] != "info")
}
