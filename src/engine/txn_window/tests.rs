use super::{CaseOptions, Sizing};
use crate::{
    analysis::{
        finding::Severity,
        txn_window::{
            answer::Answer, driver::Driver, inputs::InputName, millis::Millis, request::Request,
            sources::Origin,
        },
    },
    base::version::Version,
    engine::{
        notices::NoNotices,
        window::{answer_for, brokers},
    },
    workspace::project::pipeline::{Pipeline, Transaction},
};

/// Builds the request for one release from pairs of role and file contents.
fn build_request(client: &str, files: &[(&str, &str)], driver: Option<Driver>) -> Request {
    let project = tempfile::tempdir().unwrap();
    let mut flags = Pipeline { client: Some(client.to_owned()), ..Pipeline::default() };
    flags.transaction = driver.map(|driver| Transaction { driver: Some(driver), ..Transaction::default() });
    for (role, text) in files {
        let path = project.path().join(role);
        std::fs::write(&path, text).unwrap();
        let slot = match *role {
            "producer" => &mut flags.producer,
            "consumer" => &mut flags.consumer,
            "streams" => &mut flags.streams,
            "worker" => &mut flags.worker,
            "connector" => &mut flags.connector,
            _ => &mut flags.broker,
        };
        *slot = Some(path);
    }
    let sizing = Sizing { here: project.path().to_owned(), flags, isolated: true, ..Sizing::default() };
    sizing.cases(CaseOptions::default(), &mut NoNotices).unwrap().windows.remove(0).queries.remove(0).request
}

fn input_millis(request: &Request, input: InputName) -> Option<i64> {
    request.sources.time(input).map(Millis::get)
}

/// Solves a request, using one second for a missing commit interval, latency or restart time.
fn solve_with_defaults(mut request: Request) -> Answer {
    for input in InputName::FLOOR {
        if request.sources.get(input).is_none() {
            request.sources.offer_time(input, Millis::seconds(1), Origin::Prompt);
        }
    }
    answer_for(request, None).unwrap()
}

fn reported_rules(answer: &Answer) -> Vec<&'static str> {
    answer.notes.iter().filter_map(|note| note.rule).collect()
}

#[test]
fn timeout_is_the_last_value_set_or_the_default() {
    let timeout =
        |text| input_millis(&build_request("3.9.1", &[("producer", text)], None), InputName::Timeout);
    assert_eq!(
        timeout("transactional.id=a\ntransaction.timeout.ms=1\ntransaction.timeout.ms=450000\n"),
        Some(450_000)
    );
    assert_eq!(timeout("transactional.id=a\n"), Some(60_000));
    assert_eq!(
        timeout(
            "spring.kafka.properties.transaction.timeout.ms=1000\n\
             spring.kafka.producer.properties[transaction.timeout.ms]=2000\n"
        ),
        Some(2_000)
    );
    assert_eq!(
        timeout("producer.transactional.id=a\nproducer.transaction.timeout.ms=2000\nconsumer.group.id=g\n"),
        Some(2_000)
    );
}

#[test]
fn flink_needs_no_transactional_id_in_the_file() {
    let mentions_id = |driver, text| {
        let answer = solve_with_defaults(build_request("3.9.1", &[("producer", text)], driver));
        answer.notes.iter().any(|note| note.message.contains("transactional.id"))
    };
    for text in ["acks=all\n", "transaction.timeout.ms=60000\n"] {
        assert!(mentions_id(None, text) && mentions_id(Some(Driver::Plain), text), "{text}");
        assert!(!mentions_id(Some(Driver::Flink), text), "{text}");
    }
    let hour = build_request("3.9.1", &[("producer", "acks=all\n")], Some(Driver::Flink));
    assert_eq!(input_millis(&hour, InputName::Timeout), Some(3_600_000), "Flink's own default");
}

#[test]
fn rules_report_invalid_window_settings() {
    for (client, role, text, rule) in [
        ("3.9.1", "producer", "transactional.id=a\ntransaction.timeout.ms=60s\n", "value-not-a-number"),
        ("3.9.1", "producer", "transactional.id=a\nacks=1\n", "transactional-without-idempotence"),
        ("3.9.1", "producer", "transactional.id=a\ntransaction.timeout.ms=\\uzz\n", "malformed-escape"),
        ("3.9.1", "producer", "transactional.id=a\ntransaction.timout.ms=1\n", "misspelt-key"),
        ("4.4.0", "streams", "processing.guarantee=exactly_once\n", "streams-guarantee-unknown"),
        (
            "3.9.1",
            "streams",
            "processing.guarantee=exactly_once_v2\ncommit.interval.ms=10001\n",
            "streams-commit-interval-too-long",
        ),
        (
            "3.9.1",
            "worker",
            "exactly.once.source.support=enabled\noffset.flush.interval.ms=60s\n",
            "framework-value-refused",
        ),
    ] {
        let answer = solve_with_defaults(build_request(client, &[(role, text)], None));
        assert!(reported_rules(&answer).contains(&rule), "{text}: {:?}", answer.notes);
        assert!(!answer.transactions_work(), "{text}");
    }
    let other = solve_with_defaults(build_request(
        "3.9.1",
        &[("producer", "transactional.id=a\nsession.timeout.ms=a\nlinger.ms=-1\n")],
        None,
    ));
    assert_eq!(reported_rules(&other), [""; 0], "what does not touch the window is for `check`");
}

#[test]
fn flag_values_are_checked_by_the_rules() {
    let rules_for = |client, driver, timeout| {
        let mut request = build_request(client, &[], Some(driver));
        request.sources.offer_time(InputName::Timeout, Millis::new(timeout), Origin::Flag("timeout".into()));
        request.sources.offer_time(
            InputName::CommitInterval,
            Millis::seconds(20),
            Origin::Flag("commit-interval".into()),
        );
        reported_rules(&solve_with_defaults(request))
    };
    assert_eq!(rules_for("4.4.0", Driver::Plain, 0), ["transaction-timeout-hangs"]);
    assert_eq!(rules_for("2.2.2", Driver::Plain, 0), ["transaction-timeout-not-positive"]);
    assert_eq!(rules_for("4.4.0", Driver::Plain, 3_000_000_000), ["value-not-a-number"]);
    assert_eq!(rules_for("4.4.0", Driver::Plain, 900_001), ["transaction-timeout-above-default-maximum"]);
    assert_eq!(rules_for("4.4.0", Driver::Streams, 19_999), ["streams-commit-interval-too-long"]);
    assert_eq!(rules_for("2.8.2", Driver::Streams, 19_999), ["streams-commit-interval-too-long"]);
    assert_eq!(rules_for("4.4.0", Driver::Streams, 60_000), [""; 0]);
}

#[test]
fn flag_overrides_an_invalid_value_in_a_file() {
    let text = "processing.guarantee=exactly_once_v2\ncommit.interval.ms=20000\n";
    let mut request = build_request("3.9.1", &[("streams", text)], None);
    assert!(!solve_with_defaults(request.clone()).transactions_work());
    request.sources.offer_time(
        InputName::CommitInterval,
        Millis::seconds(1),
        Origin::Flag("commit-interval".into()),
    );
    assert!(solve_with_defaults(request).transactions_work());
}

#[test]
fn connect_commit_interval_follows_the_transaction_boundary() {
    let worker = "exactly.once.source.support=enabled\noffset.flush.interval.ms=5000\n\
        producer.transaction.timeout.ms=90000\n";
    let both = |connector| build_request("3.9.1", &[("worker", worker), ("connector", connector)], None);
    let interval = both("transaction.boundary=INTERVAL\nproducer.override.transaction.timeout.ms=70000\n");
    assert_eq!(
        (input_millis(&interval, InputName::CommitInterval), input_millis(&interval, InputName::Timeout)),
        (Some(5_000), Some(70_000))
    );
    let overridden = both("transaction.boundary=interval\ntransaction.boundary.interval.ms=30000\n");
    assert_eq!(
        (input_millis(&overridden, InputName::CommitInterval), input_millis(&overridden, InputName::Timeout)),
        (Some(30_000), Some(90_000))
    );
    for text in ["transaction.boundary=poll\n", "", "transaction.boundary=connector\n"] {
        assert_eq!(both(text).without_default, [InputName::CommitInterval], "{text}");
    }
    let alone = build_request("3.9.1", &[("worker", "exactly.once.source.support=enabled")], None);
    assert_eq!(input_millis(&alone, InputName::CommitInterval), None, "the default boundary is poll");
    let old = solve_with_defaults(build_request("3.2.3", &[("worker", worker)], None));
    assert!(!old.has_transactions, "they came to sources with 3.3.0");
}

#[test]
fn broker_limits_come_from_settings_or_release_defaults() {
    let sweep = "transaction.abort.timed.out.transaction.cleanup.interval.ms";
    let request = build_request(
        "3.9.1",
        &[("broker", &format!("transaction.max.timeout.ms=1200000\n{sweep} = 5000 \n"))],
        None,
    );
    assert_eq!(
        (input_millis(&request, InputName::BrokerMax), input_millis(&request, InputName::Sweep)),
        (Some(1_200_000), Some(5_000))
    );
    let origin = request.sources.get(InputName::Sweep).unwrap().origin.to_string();
    assert!(origin.ends_with(&format!("broker:2 ({sweep})")), "{origin}");
    let request_for = |release: &str, settings: &[(&str, &str)]| {
        let mut request = Request::new(Version::NEWEST);
        let fact =
            |value: &str| crate::analysis::rule::Fact { value: value.to_owned(), origin: "b:1".to_owned() };
        let facts = crate::analysis::rule::BrokerFacts {
            count: None,
            settings: settings.iter().map(|(key, value)| ((*key).to_owned(), fact(value))).collect(),
            version: Version::parse(release),
            whole_file: false,
        };
        brokers::add_inputs(&mut request, &facts);
        request
    };
    for (release, millis) in [("2.4.1", 60_000), ("2.5.0", 10_000)] {
        assert_eq!(input_millis(&request_for(release, &[]), InputName::Sweep), Some(millis), "{release}");
    }
    let fixed_sweep = request_for("0.11.0.1", &[(sweep, "5000")]);
    assert_eq!(
        input_millis(&fixed_sweep, InputName::Sweep),
        Some(60_000),
        "the first brokers do not read theirs"
    );
    assert_eq!(fixed_sweep.notes[0].severity, Severity::Warning);
    let invalid = request_for("3.9.1", &[("transaction.max.timeout.ms", "15m")]);
    assert_eq!(
        invalid.notes[0].line(),
        "b:1: transaction.max.timeout.ms=15m is not a valid number for the broker"
    );
    assert!(request_for("0.10.2.2", &[]).notes[0].message.contains("do not support transactions"));
    assert_eq!(
        request_for("3.9.1", &[("transaction.max.timeout.ms", "${MAX}")]).unread[0].0,
        InputName::BrokerMax
    );
}
