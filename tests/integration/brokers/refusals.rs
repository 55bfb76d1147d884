//! Tests that the rules predict which transaction timeouts are rejected, are ignored or never expire.

use std::collections::{BTreeMap, BTreeSet};

use ackward::{
    txn_window::{
        assessment::{Assessment, TimeoutProblem},
        inputs::{DEFAULT_TIMEOUT, KEY_LIMIT},
        millis::Millis,
    },
    version::release,
};
use serde::Deserialize;

use super::{inputs, rows, triggered_rules, version};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Refusal {
    brokers: Vec<String>,
    clients: Vec<String>,
    timeout: Option<i64>,
    throws: Option<String>,
    text: Option<String>,
    cause: Option<String>,
    when: Option<String>,
    logged: Option<String>,
    again: Option<String>,
}

/// The rules predict for which timeouts `initTransactions()` fails, and with which exception.
#[test]
fn rules_predict_rejected_timeouts() {
    const RULES: [(&str, &str, &str); 3] = [
        ("transaction-timeout-above-broker-maximum", "org.apache.kafka.common.KafkaException", "at once"),
        ("transaction-timeout-not-positive", "java.lang.IllegalArgumentException", "at once"),
        ("transaction-timeout-hangs", "org.apache.kafka.common.errors.TimeoutException", "max.block.ms"),
    ];
    for row in rows::<Refusal>("refusals") {
        let setting = row.timeout.map_or_default(|timeout| format!("transaction.timeout.ms={timeout}\n"));
        let assessment = Assessment::of(row.timeout.map_or(DEFAULT_TIMEOUT, Millis::new), &inputs(10_000, 1));
        let is_rejected = assessment.flaws.iter().any(|problem| {
            matches!(problem, TimeoutProblem::NotPositive | TimeoutProblem::AboveBrokerMax(_))
        });
        assert_eq!(is_rejected, row.throws.is_some(), "{:?}", row.timeout);
        assert_eq!(row.cause, None, "{:?} has a cause", row.timeout);
        // The producer is unusable after the failure.
        assert!(row.throws.is_none() || row.again.as_deref() != Some("ok"), "{:?}", row.timeout);
        let hangs = row.when.as_deref() == Some("max.block.ms");
        assert_eq!(hangs, row.logged.is_some(), "only the log tells why: {:?} {:?}", row.text, row.logged);
        for (broker, client) in
            row.brokers.iter().flat_map(|broker| row.clients.iter().map(move |client| (broker, client)))
        {
            let fired = triggered_rules(client, &format!("transactional.id=t\n{setting}"), broker, &[]);
            let expected = RULES.iter().find(|(rule, ..)| fired.contains(rule));
            let observed = row.throws.as_deref().zip(row.when.as_deref());
            assert_eq!(
                expected.map(|(_, throws, when)| (*throws, *when)),
                observed,
                "{client} on {broker}, {:?}",
                row.timeout
            );
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TwoPhase {
    brokers: Vec<String>,
    clients: Vec<String>,
    broker_flag: Option<bool>,
    broker_max: i64,
    init: String,
    timeout_ms: Option<i64>,
}

/// Enabling two-phase commit has no effect: the transaction gets the ordinary 60 s timeout, regardless of the
/// broker's setting.
#[test]
fn the_two_phase_flag_does_nothing() {
    let file = "transactional.id=t\ntransaction.two.phase.commit.enable=true\n";
    let mut flags = BTreeSet::new();
    for row in rows::<TwoPhase>("two-phase") {
        flags.insert(row.broker_flag);
        if DEFAULT_TIMEOUT.get() <= row.broker_max {
            assert_eq!(
                (row.init.as_str(), row.timeout_ms),
                ("ok", Some(DEFAULT_TIMEOUT.get())),
                "{:?}",
                row.broker_flag
            );
        } else {
            // A real two-phase commit request would have no timeout for the broker to reject.
            assert!(row.init.starts_with("KafkaException: ") && row.timeout_ms.is_none(), "{}", row.init);
        }
        for client in &row.clients {
            let fired = triggered_rules(client, file, &row.brokers[0], &[]);
            let has_key = version(client) >= release!("4.1.0");
            assert_eq!(fired.contains("two-phase-commit-does-nothing"), has_key, "{client}: {fired:?}");
        }
    }
    assert_eq!(flags.len(), 3, "on, off, and a broker without it");
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Expiry {
    brokers: Vec<String>,
    timeout_ms: Option<i64>,
    two_phase: bool,
    states: BTreeMap<String, String>,
}

/// A timeout of 2147483647 never expires on brokers 4.1.0 and later. Every other timeout does.
#[test]
fn the_largest_timeout_never_expires_from_4_1_on() {
    for row in rows::<Expiry>("expiry") {
        assert_eq!(row.two_phase, row.timeout_ms.is_none());
        let timeout = row.timeout_ms.unwrap_or(DEFAULT_TIMEOUT.get());
        for broker in &row.brokers {
            let never = timeout == KEY_LIMIT.get() && version(broker) >= release!("4.1.0");
            for (ahead, millis) in [
                ("+0", 0),
                ("+70 s", 70_000),
                ("+24 d", 24 * DAY),
                ("+25 d", 25 * DAY),
                ("+300 d", 300 * DAY),
            ] {
                let open = never || millis < timeout;
                let state = if open { "Ongoing" } else { "CompleteAbort" };
                assert_eq!(row.states[ahead], state, "{timeout} on {broker} {ahead}");
            }
            assert_eq!(row.states["replaced"], "Empty", "a replacement ends the transaction on {broker}");

            if let Some(timeout) = row.timeout_ms {
                let file = format!("transactional.id=t\ntransaction.timeout.ms={timeout}\n");
                let fired =
                    triggered_rules(broker, &file, broker, &[("transaction.max.timeout.ms", "2147483647")]);
                assert_eq!(
                    fired.contains("transaction-never-expires"),
                    timeout == KEY_LIMIT.get(),
                    "{timeout}: {fired:?}"
                );
            }
        }
    }
}

const DAY: i64 = 24 * 60 * 60 * 1_000;
