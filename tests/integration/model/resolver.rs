//! The values, start-up failures and guarantees of Java clients, on both sides of the releases that changed them.
//!
//! The expected values and failures follow the recordings in `fixtures/oracle`, of which a plain run replays a sample.

use ackward::{
    effective::{Effective, GroupProtocol, Guarantees, RawSetting, Reads, Reason, ValueOrigin, resolve},
    kafka::{Role, key},
    version::Version,
};

/// Resolves settings that are given as `key=value` lines.
fn resolve_lines<'a>(role: Role, release: &str, lines: &'a str, is_complete: bool) -> Effective<'a> {
    let mut settings = Vec::new();
    for (index, line) in lines.lines().enumerate() {
        let (name, value) = line.split_once('=').unwrap();
        settings.push(RawSetting::from_entry(name, value, index));
    }

    resolve(role, Version::parse(release).unwrap(), &settings, is_complete).unwrap()
}

fn producer<'a>(release: &str, lines: &'a str) -> Effective<'a> {
    resolve_lines(Role::Producer, release, lines, false)
}

fn consumer<'a>(release: &str, lines: &'a str) -> Effective<'a> {
    resolve_lines(Role::Consumer, release, lines, false)
}

/// Returns the reason why a client fails to start, or may fail.
fn failure(client: &Effective<'_>) -> Option<Reason> {
    client.construction().refusal.map(|refusal| refusal.reason)
}

#[test]
fn an_unknown_value_makes_idempotence_unknown_only_if_it_could_silently_disable_it() {
    for (release, settings, expected) in [
        ("3.9.1", "acks=${ACKS}", "?"),
        ("3.9.1", "acks=${ACKS}\nenable.idempotence=true", "true"),
        ("3.9.1", "acks=${ACKS}\ntransactional.id=ledger", "true"),
        ("3.9.1", "max.in.flight.requests.per.connection=${REQUESTS}", "?"),
        ("4.0.0", "max.in.flight.requests.per.connection=${REQUESTS}", "true"),
    ] {
        let value = producer(release, settings).value(key::ENABLE_IDEMPOTENCE).unwrap().to_string();
        assert_eq!(value, expected, "{settings} on {release}");
    }
}

#[test]
fn explicit_idempotence_is_guaranteed_with_an_unknown_value_but_not_with_an_invalid_value() {
    for (settings, expected) in
        [("enable.idempotence=true\nacks=${ACKS}", Some(true)), ("enable.idempotence=true\nacks=2", None)]
    {
        assert_eq!(producer("3.9.1", settings).guarantees.idempotent, expected, "{settings}");
    }
}

#[test]
fn a_transactional_id_overrides_only_a_default_that_disables_idempotence() {
    for (release, settings, expected) in [
        ("2.4.1", "transactional.id=ledger", ValueOrigin::Override),
        ("2.4.1", "transactional.id=ledger\nenable.idempotence=true", ValueOrigin::Written),
        ("2.8.2", "transactional.id=ledger", ValueOrigin::Override),
        ("2.8.2", "transactional.id=ledger\nenable.idempotence=true", ValueOrigin::Written),
        ("3.0.0", "transactional.id=ledger", ValueOrigin::Default),
    ] {
        let origin = producer(release, settings).setting(key::ENABLE_IDEMPOTENCE).unwrap().origin;
        assert_eq!(origin, expected, "{settings} on {release}");
    }
}

#[test]
fn the_default_bug_explains_only_the_default_of_an_affected_release() {
    let bug =
        "3.0.0 and 3.1.0 ignore their own default of true (KAFKA-13598), although the start-up log says true";

    for (release, settings, expected) in [
        ("3.0.0", "acks=all", Some(bug)),
        ("3.0.0", "enable.idempotence=false", None),
        ("2.8.2", "acks=all", None),
        ("3.0.1", "acks=1", Some("disabled by acks=1")),
    ] {
        let because = producer(release, settings).setting(key::ENABLE_IDEMPOTENCE).unwrap().because;
        assert_eq!(
            because.map(|because| because.to_string()).as_deref(),
            expected,
            "{settings} on {release}"
        );
    }
}

/// KAFKA-3197 was fixed in 0.10.0.0.
#[test]
fn a_single_request_in_flight_keeps_the_order_from_0_10() {
    for (release, is_ordered) in [("0.9.0.1", false), ("0.10.0.0", true)] {
        let client = producer(release, "retries=3\nmax.in.flight.requests.per.connection=1");
        assert_eq!(client.guarantees.ordered, Some(is_ordered), "{release}");
    }
}

#[test]
fn a_producer_generates_its_client_id_as_its_release_does() {
    for (release, settings, expected) in [
        ("2.4.1", "client.id=", "producer-N"),
        ("2.5.0", "client.id=", ""),
        ("2.3.1", "transactional.id=x ", "producer-N"),
        ("2.4.0", "transactional.id=x ", "producer-x "),
        ("2.5.0", "transactional.id=x ", "producer-x"),
        ("2.5.0", "transactional.id=${ID}", "?"),
    ] {
        let id = producer(release, settings).value(key::CLIENT_ID).unwrap().to_string();
        assert_eq!(id, expected, "{settings} on {release}");
    }
}

#[test]
fn incremental_allocation_needs_a_batch_size_of_16_kib() {
    for (size, expected) in [("16383", "full"), ("16384", "incremental"), ("${SIZE}", "?")] {
        let settings = format!("buffer.memory.allocation.strategy=incremental\nbatch.size={size}");
        let client = producer("4.4.0", &settings);
        let strategy = client.value(key::BUFFER_MEMORY_ALLOCATION_STRATEGY).unwrap();
        assert_eq!(strategy.to_string(), expected, "{size}");
    }
}

#[test]
fn a_group_instance_id_above_249_characters_is_a_single_failure() {
    for (release, length, expected) in [("2.5.1", 250, 1), ("2.6.0", 250, 1), ("2.6.0", 249, 0)] {
        let settings = format!("group.id=g\ngroup.instance.id={}", "a".repeat(length));
        let client = consumer(release, &settings);
        let failures =
            client.refusals.iter().filter(|refusal| refusal.reason == Reason::GroupInstanceIdInvalid);
        assert_eq!(failures.count(), expected, "{length} on {release}");
    }
}

#[test]
fn the_group_protocol_decides_which_checks_a_consumer_makes_and_in_which_order() {
    let empty_group = "bootstrap.servers=localhost\ngroup.id=";
    let no_time = "group.id=g\ndefault.api.timeout.ms=0";
    let short_name = "group.id=g\npartition.assignment.strategy=range";

    for (release, protocol, settings, expected) in [
        ("4.0.0", "classic", empty_group, Some(Reason::GroupIdEmpty)),
        ("4.0.0", "consumer", empty_group, Some(Reason::BadAddress)),
        ("3.7.0", "classic", "group.id=", None),
        ("3.7.0", "consumer", "group.id=", Some(Reason::GroupIdEmpty)),
        ("4.2.0", "classic", no_time, None),
        ("4.1.2", "consumer", no_time, None),
        ("4.2.0", "consumer", no_time, Some(Reason::NetworkThreadLate)),
        ("3.7.2", "consumer", short_name, Some(Reason::ClassNotFoundLate)),
        ("3.8.0", "consumer", short_name, None),
    ] {
        let settings = format!("group.protocol={protocol}\n{settings}");
        assert_eq!(failure(&consumer(release, &settings)), expected, "{settings} on {release}");
    }
}

#[test]
fn the_heartbeat_is_checked_whatever_the_group_before_2_2() {
    for (release, settings, expected) in [
        ("2.1.1", "heartbeat.interval.ms=50000", Some(Reason::HeartbeatNotBelowSession)),
        ("2.1.1", "heartbeat.interval.ms=50000\ngroup.id=${GROUP}", Some(Reason::HeartbeatNotBelowSession)),
        ("2.2.0", "heartbeat.interval.ms=50000", None),
    ] {
        assert_eq!(failure(&consumer(release, settings)), expected, "{settings} on {release}");
    }
}

#[test]
fn a_share_consumer_lacks_a_group_only_if_its_configuration_is_complete() {
    let settings = "bootstrap.servers=localhost:9092\n\
                    key.deserializer=org.apache.kafka.common.serialization.StringDeserializer\n\
                    value.deserializer=org.apache.kafka.common.serialization.StringDeserializer";

    for (is_complete, expected) in [(true, Some(Reason::GroupIdMissing)), (false, None)] {
        let client = resolve_lines(Role::ShareConsumer, "4.1.0", settings, is_complete);
        assert_eq!(failure(&client), expected, "{is_complete}");
    }
}

#[test]
fn a_share_consumer_has_neither_assignors_nor_the_guarantees_of_a_consumer() {
    let client =
        resolve_lines(Role::ShareConsumer, "3.9.0", "group.id=g\npartition.assignment.strategy=x", false);
    assert_eq!(failure(&client), None);
    assert_eq!(client.guarantees, Guarantees::default());
}

#[test]
fn a_consumer_uses_the_classic_protocol_unless_it_selects_the_other_from_3_7() {
    for (release, settings, expected) in [
        ("3.6.2", "group.protocol=consumer", GroupProtocol::Classic),
        ("3.7.0", "group.protocol=consumer", GroupProtocol::Consumer),
        ("3.7.0", "group.protocol=classic", GroupProtocol::Classic),
    ] {
        let protocol = consumer(release, settings).guarantees.group_protocol;
        assert_eq!(protocol, Some(expected), "{settings} on {release}");
    }
}

#[test]
fn a_consumer_reads_uncommitted_records_if_its_release_has_no_isolation_level() {
    for (release, settings, expected) in [
        ("0.10.2.2", "isolation.level=read_committed", Some(Reads::Uncommitted)),
        ("0.11.0.0", "isolation.level=read_committed", Some(Reads::Committed)),
        ("0.11.0.0", "isolation.level=${LEVEL}", None),
    ] {
        assert_eq!(consumer(release, settings).guarantees.reads, expected, "{settings} on {release}");
    }
}
