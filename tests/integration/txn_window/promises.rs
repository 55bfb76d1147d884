//! `txn-window` promises only what holds: about pauses, about a timeout that does not fit, and after an edit.

use crate::project::{Project, Run, unwrapped};

const PRODUCER: &str = "bootstrap.servers=k:9092\ntransactional.id=t\n";
const FITTING: &str = "--commit-interval 30s --commit-latency 12s --restart 3m --visibility 8m";
const SPRING: &str = "spring.kafka.producer.transaction-id-prefix=t-\n";

fn all_text(run: &Run) -> String {
    unwrapped(&format!("{}{}", run.out, run.err))
}

#[test]
fn only_flink_or_an_unknown_application_is_sized_for_a_restart() {
    let project = Project::new();
    for (driver, has_restart) in
        [("", true), ("--for flink", true), ("--for plain", false), ("--for streams", false)]
    {
        for format in ["text -v", "markdown", "svg"] {
            let inputs =
                "--commit-interval 30s --commit-latency 12s --restart 6m --visibility 8m --timeout 100s";
            let out =
                all_text(&project.run_line(&format!(
                    "txn-window {inputs} {driver} --vary restart=1m,2m --format {format}"
                )));
            assert_eq!(out.contains("the restart"), has_restart, "{driver} {format}: {out}");
        }
    }
}

#[test]
fn a_timeout_that_does_not_fit_is_never_recommended_or_kept() {
    let inputs = "--commit-interval 90s --commit-latency 8s --restart 1m --visibility 5m";
    for flags in ["", "--format svg", "--format markdown", "--timeout 290s", "--timeout 60s"] {
        let out = all_text(&Project::new().run_line(&format!("txn-window {inputs} {flags}")));
        assert!(
            out.contains("best available") && !out.contains("recommended") && !out.contains("keep t"),
            "{out}"
        );
    }
}

#[test]
fn the_last_line_of_an_edit_says_whether_a_plain_run_passes() {
    let (profile, timeout) =
        ("application-prod.properties", "spring.kafka.producer.properties.transaction.timeout.ms");
    let too_long = "--commit-interval 90s --commit-latency 8s --restart 1m --visibility 5m";
    for (file, text, of_profile, flags, last) in [
        ("producer.properties", PRODUCER, "", format!("{FITTING} --save --fix"), "`ackward` now passes"),
        (
            "producer.properties",
            PRODUCER,
            "",
            format!("{FITTING} --save"),
            "set transaction.timeout.ms=450000",
        ),
        (
            "producer.properties",
            PRODUCER,
            "",
            format!("{too_long} --save --fix"),
            "--commit-interval 77s --save",
        ),
        (
            "application.properties",
            SPRING,
            &*format!("{timeout}=90000"),
            format!("{FITTING} --save --fix"),
            "yet; still to do: application-prod",
        ),
    ] {
        let project =
            Project::with(&[(file, text), (profile, of_profile), ("ackward.toml", "client = '3.9.1'")]);
        let run = project.run_line(&format!("txn-window {file} {flags}"));
        let text = all_text(&run);
        assert!(text.rsplit("note: ").next().unwrap().contains(last), "{text}");
        assert_eq!(project.run_line("").status == 0, text.contains("now passes"), "{text}");
    }
}

#[test]
fn a_fix_names_the_line_that_it_wrote() {
    let run = Project::with(&[("producer.properties", PRODUCER)])
        .run_line(&format!("txn-window producer.properties {FITTING} --fix"));
    assert!(run.err.contains("producer.properties:3: set transaction.timeout.ms=450000"), "{}", run.err);
}

#[test]
fn profiles_with_the_same_window_share_it() {
    let project = Project::with(&[
        ("application.properties", SPRING),
        ("application-dev.properties", "spring.kafka.bootstrap-servers=localhost:9092"),
        ("application-prod.properties", "spring.kafka.producer.properties.transaction.timeout.ms=90000"),
    ]);
    for format in ["text", "markdown"] {
        let out = project.run_line(&format!("txn-window . {FITTING} --format {format}")).out;
        assert!(out.matches("window: 222 s").count() == 2 && out.contains("profile dev"), "{out}");
        let out = project.run_line(&format!("txn-window . --format {format}")).out;
        assert!(out.matches("to complete the window").count() == 2 && out.contains("profile dev"), "{out}");
    }
}

#[test]
fn quarkus_profiles_share_a_window_and_the_fix_names_the_key_that_it_wrote() {
    let text = "quarkus.kafka-streams.application-id=a\nkafka-streams.processing.guarantee=exactly_once_v2\n\
                %dev.kafka-streams.state.dir=a\n%test.kafka-streams.state.dir=b\n";
    let project = Project::with(&[("src/main/resources/application.properties", text)]);
    let run = project.run_line("txn-window . --commit-latency 2s --restart 20s --fix");
    assert_eq!(run.out.matches("window: ").count(), 1, "{}", run.out);
    assert!(run.err.contains(": set kafka-streams.producer.transaction.timeout.ms=45000"), "{}", run.err);
}

#[test]
fn a_client_that_cannot_be_sized_does_not_stop_the_others() {
    let streams = |interval| {
        format!(
            "bootstrap.servers=k:9092\napplication.id=a{}\nprocessing.guarantee=exactly_once_v2\ncommit.interval.ms={interval}\n",
            str::len(interval)
        )
    };
    let project = Project::with(&[
        ("a/streams.properties", &streams("1000")),
        ("b/streams.properties", &streams("${INTERVAL}")),
    ]);
    let run = project.run_line("txn-window . --commit-latency 2s --restart 20s --save --fix");
    assert!(run.status == 2 && run.err.contains("error: b/streams.properties"), "{}", run.err);
    assert!(project.read("a/streams.properties").contains("transaction.timeout.ms=46000"));
    assert!(project.read("ackward.toml").contains("a/streams.properties"));
}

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
        for ((name, text), preset) in files.iter().flat_map(|file| [(file, "2027.1"), (file, "2026.6")]) {
            let project = Project::with(&[(name, text), ("ackward.toml", &format!("preset = '{preset}'"))]);
            let out = project.run_line("--format concise").completed().out;
            assert_eq!(
                out.contains(rule),
                preset == "2027.1" || name.ends_with("properties"),
                "{rule}, {preset}: {text}\n{out}"
            );
        }
    }
}

#[test]
fn a_timeout_that_the_streams_binder_uses_is_not_called_ignored() {
    let binder = "spring.cloud.stream.kafka.streams.binder";
    let text = format!(
        "{binder}.application-id=a\n{binder}.configuration.processing.guarantee=exactly_once_v2\n\
         spring.cloud.stream.bindings.a-in-0.destination=a\nspring.kafka.producer.properties.transaction.timeout.ms=60000\n"
    );
    let out =
        Project::with(&[("application.properties", &text)]).run_line("--format concise").completed().out;
    assert!(!out.contains("without-transactional-id"), "{out}");
}

#[test]
fn the_last_line_names_a_file_that_the_pipeline_did_not_add() {
    let project = Project::repository(&[("producer.properties", PRODUCER), ("other.properties", PRODUCER)]);
    let last_line = |file: &str| {
        let run = project.run_line(&format!("txn-window {file} {FITTING} --pipeline ledger --save --fix"));
        run.completed().err.lines().last().unwrap().to_owned()
    };
    for _ in 0..2 {
        let line = last_line("producer.properties");
        assert!(line.starts_with("note: `ackward` now passes") && !line.contains("not checked"), "{line}");
    }
    assert!(last_line("other.properties").contains("the window of other.properties is not checked"));
}

#[test]
fn if_no_timeout_fits_a_saved_window_the_help_is_a_command_that_works() {
    let project = Project::repository(&[("producer.properties", PRODUCER)]);
    let inputs = "--commit-interval 5s --commit-latency 2s --restart 55s --visibility 100s";
    project.run_line(&format!("txn-window producer.properties {inputs} --save")).completed();
    let report = project.json("check");
    let finding = super::hook::misfits(&report)[0];
    assert!(finding["fix"]["title"].to_string().contains("; then shorten the"), "{finding}");
    let command = finding["help"].as_str().unwrap().split('`').nth(1).unwrap();
    let run = project.run_line(command.strip_prefix("ackward ").unwrap());
    assert!(run.err.contains("`ackward` now passes"), "{command}: {}", run.err);
}

#[test]
fn a_directory_finds_a_producer_that_may_be_transactional() {
    let code = r#"import org.apache.kafka.clients.producer.KafkaProducer;
        class A { Object open(java.util.Map<String, String> more) {
            var settings = new java.util.Properties();
            settings.put("bootstrap.servers", "k:9092");
            if (Boolean.getBoolean("atomic")) { settings.put("transactional.id", "t"); }
            settings.putAll(more);
            return new KafkaProducer<>(settings);
        } }"#;
    let text = all_text(&Project::with(&[("A.java", code)]).run_line(&format!("txn-window . {FITTING}")));
    assert!(text.contains("window: 222 s") && text.contains("may be transactional"), "{text}");
}

#[test]
fn after_a_rename_the_error_offers_only_a_repair_that_works() {
    let config = "[[pipeline]]\nname = 'p'\nproducer = 'old/eu/producer.properties'\nconsumer = 'old/eu/consumer.properties'\n\
                  [pipeline.transaction]\ncommit-interval = '1s'\ncommit-latency = '1s'\nrestart = '5s'\n";
    for (directories, successor) in [(["ap", "eu"], Some("eu")), (["ap", "us"], None), (["dev", "qa"], None)]
    {
        let project = Project::with(&[("ackward.toml", config)]);
        for directory in directories {
            project.write(&format!("new/{directory}/producer.properties"), PRODUCER);
            project.write(&format!("new/{directory}/consumer.properties"), "group.id=g\n");
        }
        let error = project.run_line("check").err;
        let Some(successor) = successor else {
            assert!(error.contains("NEW_PATH") && !error.contains("new/"), "{error}");
            continue;
        };
        project
            .run_line(error.split('`').find_map(|text| text.strip_prefix("ackward ")).unwrap())
            .assert_status(0);
        assert_eq!(project.read("ackward.toml").matches(&format!("new/{successor}/")).count(), 2);
    }
}

#[test]
fn a_refused_fix_does_not_say_that_a_run_now_passes() {
    let project = Project::with(&[("producer.properties", "bootstrap.servers=k:9092\ntransactional.id=a\n")]);
    let inputs = "--commit-interval 30s --commit-latency 12s --restart 180s --visibility 480s";
    let run = project.run_line(&format!("txn-window producer.properties --for flink {inputs} --fix"));
    run.assert_status(1);
    assert!(run.err.contains("not changed") && !run.err.contains("now passes"), "{}", run.err);
}
