use super::{Sizing, answer, brokers};
use crate::analysis::finding::Severity;
use crate::base::version::Version;
use crate::engine::lint::Unheard;
use crate::txn_window::answer::Answer;
use crate::txn_window::driver::Driver;
use crate::txn_window::inputs::InputName;
use crate::txn_window::millis::Millis;
use crate::txn_window::request::Request;
use crate::txn_window::sources::Origin;
use crate::workspace::project::pipeline::{Pipeline, Transaction};

/// What is asked where these files say it, on one release.
fn asked(client: &str, files: &[(&str, &str)], driver: Option<Driver>) -> Request {
    let folder = tempfile::tempdir().unwrap();
    let mut said = Pipeline { client: Some(client.to_owned()), ..Pipeline::default() };
    said.transaction = driver.map(|driver| Transaction { driver: Some(driver), ..Transaction::default() });
    for (part, text) in files {
        let path = folder.path().join(part);
        std::fs::write(&path, text).unwrap();
        let slot = match *part {
            "producer" => &mut said.producer,
            "consumer" => &mut said.consumer,
            "streams" => &mut said.streams,
            "worker" => &mut said.worker,
            "connector" => &mut said.connector,
            _ => &mut said.broker,
        };
        *slot = Some(path);
    }
    let sizing = Sizing { here: folder.path().to_owned(), said, isolated: true, ..Sizing::default() };
    sizing.requests(&mut Unheard).unwrap().remove(0).remove(0)
}

fn time(request: &Request, input: InputName) -> Option<i64> {
    request.sources.time(input).map(Millis::get)
}

/// The answer where latency and restart are a second, and the commit interval too unless a file says it.
fn answered(mut request: Request) -> Answer {
    for input in InputName::FLOOR {
        if request.sources.get(input).is_none() {
            request.sources.offer_time(input, Millis::seconds(1), Origin::Prompt);
        }
    }
    answer(request).unwrap()
}

fn rules(answer: &Answer) -> Vec<&'static str> {
    answer.notes.iter().filter_map(|note| note.rule).collect()
}

#[test]
fn the_last_written_timeout_counts_else_the_default() {
    let timeout = |text| time(&asked("3.9.1", &[("producer", text)], None), InputName::Timeout);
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
fn who_names_the_transactions_by_itself_needs_no_id_in_the_file() {
    let says = |driver, text| {
        let answer = answered(asked("3.9.1", &[("producer", text)], driver));
        answer.notes.iter().any(|note| note.message.contains("transactional.id"))
    };
    for text in ["acks=all\n", "transaction.timeout.ms=60000\n"] {
        assert!(says(None, text) && says(Some(Driver::Plain), text), "{text}");
        assert!(!says(Some(Driver::Flink), text), "{text}");
    }
    let hour = asked("3.9.1", &[("producer", "acks=all\n")], Some(Driver::Flink));
    assert_eq!(time(&hour, InputName::Timeout), Some(3_600_000), "Flink's own default");
}

#[test]
fn what_is_refused_is_said_by_the_rules() {
    for (client, part, text, rule) in [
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
        let answer = answered(asked(client, &[(part, text)], None));
        assert!(rules(&answer).contains(&rule), "{text}: {:?}", answer.notes);
        assert!(!answer.works(), "{text}");
    }
    let other = answered(asked(
        "3.9.1",
        &[("producer", "transactional.id=a\nsession.timeout.ms=a\nlinger.ms=-1\n")],
        None,
    ));
    assert_eq!(rules(&other), [""; 0], "what does not touch the window is for `check`");
}

#[test]
fn a_typed_value_is_held_against_the_same_rules() {
    let judged = |client, driver, timeout| {
        let mut request = asked(client, &[], Some(driver));
        request.sources.offer_time(InputName::Timeout, Millis::new(timeout), Origin::Flag("timeout".into()));
        request.sources.offer_time(
            InputName::CommitInterval,
            Millis::seconds(20),
            Origin::Flag("commit-interval".into()),
        );
        rules(&answered(request))
    };
    assert_eq!(judged("4.4.0", Driver::Plain, 0), ["transaction-timeout-hangs"]);
    assert_eq!(judged("2.2.2", Driver::Plain, 0), ["transaction-timeout-not-positive"]);
    assert_eq!(judged("4.4.0", Driver::Plain, 3_000_000_000), ["value-not-a-number"]);
    assert_eq!(judged("4.4.0", Driver::Plain, 900_001), ["transaction-timeout-above-default-maximum"]);
    assert_eq!(judged("4.4.0", Driver::Streams, 19_999), ["streams-commit-interval-too-long"]);
    assert_eq!(judged("2.8.2", Driver::Streams, 19_999), [""; 0], "compared since 3.0.0");
    assert_eq!(judged("4.4.0", Driver::Streams, 60_000), [""; 0]);
}

#[test]
fn a_typed_value_takes_the_place_of_what_is_wrong_in_a_file() {
    let text = "processing.guarantee=exactly_once_v2\ncommit.interval.ms=20000\n";
    let mut request = asked("3.9.1", &[("streams", text)], None);
    assert!(!answered(request.clone()).works());
    request.sources.offer_time(
        InputName::CommitInterval,
        Millis::seconds(1),
        Origin::Flag("commit-interval".into()),
    );
    assert!(answered(request).works());
}

#[test]
fn a_connect_task_commits_at_its_boundary() {
    let worker = "exactly.once.source.support=enabled\noffset.flush.interval.ms=5000\n\
        producer.transaction.timeout.ms=90000\n";
    let both = |connector| asked("3.9.1", &[("worker", worker), ("connector", connector)], None);
    let interval = both("transaction.boundary=INTERVAL\nproducer.override.transaction.timeout.ms=70000\n");
    assert_eq!(
        (time(&interval, InputName::CommitInterval), time(&interval, InputName::Timeout)),
        (Some(5_000), Some(70_000))
    );
    let own = both("transaction.boundary=interval\ntransaction.boundary.interval.ms=30000\n");
    assert_eq!(
        (time(&own, InputName::CommitInterval), time(&own, InputName::Timeout)),
        (Some(30_000), Some(90_000))
    );
    for text in ["transaction.boundary=poll\n", "", "transaction.boundary=connector\n"] {
        assert_eq!(both(text).without_default, [InputName::CommitInterval], "{text}");
    }
    let alone = asked("3.9.1", &[("worker", "exactly.once.source.support=enabled")], None);
    assert_eq!(time(&alone, InputName::CommitInterval), None, "the default boundary is poll");
    let old = answered(asked("3.2.3", &[("worker", worker)], None));
    assert!(!old.has_transactions, "they came to sources with 3.3.0");
}

#[test]
fn brokers_give_both_numbers_or_their_release_does() {
    let sweep = "transaction.abort.timed.out.transaction.cleanup.interval.ms";
    let request = asked(
        "3.9.1",
        &[("broker", &format!("transaction.max.timeout.ms=1200000\n{sweep} = 5000 \n"))],
        None,
    );
    assert_eq!(
        (time(&request, InputName::BrokerMax), time(&request, InputName::Sweep)),
        (Some(1_200_000), Some(5_000))
    );
    let origin = request.sources.get(InputName::Sweep).unwrap().origin.to_string();
    assert!(origin.ends_with(&format!("broker:2 ({sweep})")), "{origin}");
    let of = |release: &str, settings: &[(&str, &str)]| {
        let mut request = Request::new(Version::NEWEST);
        let fact =
            |value: &str| crate::analysis::rule::Fact { value: value.to_owned(), origin: "b:1".to_owned() };
        let facts = crate::analysis::rule::BrokerFacts {
            settings: settings.iter().map(|(key, value)| ((*key).to_owned(), fact(value))).collect(),
            version: Version::parse(release),
            whole_file: false,
        };
        brokers::offer(&mut request, &facts);
        request
    };
    for (release, millis) in [("2.4.1", 60_000), ("2.5.0", 10_000)] {
        assert_eq!(time(&of(release, &[]), InputName::Sweep), Some(millis), "{release}");
    }
    let deaf = of("0.11.0.1", &[(sweep, "5000")]);
    assert_eq!(time(&deaf, InputName::Sweep), Some(60_000), "the first brokers do not read theirs");
    assert_eq!(deaf.notes[0].severity, Severity::Warning);
    let refused = of("3.9.1", &[("transaction.max.timeout.ms", "15m")]);
    assert_eq!(
        refused.notes[0].line(),
        "b:1: transaction.max.timeout.ms=15m is not a valid number for the broker"
    );
    assert!(of("0.10.2.2", &[]).notes[0].message.contains("do not support transactions"));
    assert_eq!(of("3.9.1", &[("transaction.max.timeout.ms", "${MAX}")]).unread[0].0, InputName::BrokerMax);
}
