//! The quiet hook's notices for a changed id, and for the loss of TLS or SASL.

use super::{CLIENT, run_hook, staged};
use crate::project::unwrapped;

/// Returns what the quiet hook prints for a change that passes.
fn notices(before: &[(&str, &str)], after: &[(&str, &str)]) -> String {
    let run = run_hook(&staged(&[&[CLIENT], before].concat(), after), "");
    run.assert_status(0);
    unwrapped(&(run.out + &run.err))
}

fn notices_for(path: &str, [before, after]: [&str; 2]) -> String {
    let [before, after] = [before, after].map(|lines| format!("bootstrap.servers=k:9092\n{lines}\n"));
    notices(&[(path, &before)], &[(path, &after)])
}

#[test]
fn another_id_gets_one_notice_with_its_cost() {
    for (path, key, ids, cost) in [
        ("consumer.properties", "group.id", ["a", "b"], "loses its offsets"),
        ("streams.properties", "application.id", ["a", "b"], "empty state"),
        ("producer.properties", "transactional.id", ["a-${POD}", "b-${POD}"], "does not fence"),
    ] {
        let lines = ids.map(|id| format!("{key}={id}"));
        let text = notices_for(path, lines.each_ref().map(String::as_str));
        assert_eq!(text.matches("id changed").count(), 1, "{text}");
        assert!(
            text.contains(&format!("{path}: id changed: {key} changes from a")) && text.contains(cost),
            "{text}"
        );
    }
}

#[test]
fn an_id_that_may_stay_the_same_gets_no_notice() {
    for lines in [
        ["group.id=a", "group.id=${GROUP}"],
        ["group.id=a-${X}", "group.id=a-${Y}"],
        ["group.id=a", "group.id = a"],
    ] {
        assert_eq!(notices_for("consumer.properties", lines), "");
    }
}

#[test]
fn stages_before_production_and_new_profiles_get_no_notice() {
    let lines = ["group.id=a\nsecurity.protocol=SSL", "group.id=b"];
    for path in ["dev/consumer.properties", "src/test/resources/consumer.properties"] {
        assert_eq!(notices_for(path, lines), "");
    }

    let group = |name: &str| format!("spring.kafka.consumer.group-id={name}\n");
    let document = |profile: &str, name: &str| {
        format!("{}#---\nspring.config.activate.on-profile={profile}\n{}", group("a"), group(name))
    };
    let change = |before: &str, after: &str| {
        notices(&[("application.properties", before)], &[("application.properties", after)])
    };
    assert_eq!(change(&document("dev", "b"), &document("dev", "c")), "");
    assert_eq!(change(&group("a"), &document("eu", "c")), "");
    assert!(change(&document("eu", "b"), &document("eu", "c")).contains("from b to c"));
}

#[test]
fn a_protocol_gets_a_notice_if_it_loses_tls_or_sasl() {
    for path in ["producer.properties", "client.properties"] {
        for (before, after, cost) in [
            ("SSL", "", Some("not encrypted")),
            ("SASL_SSL", "SSL", Some("does not log in")),
            ("PLAINTEXT", "SSL", None),
            ("SSL", "${PROTOCOL}", None),
        ] {
            let [before, after] = [before, after].map(|name| {
                if name.is_empty() { String::new() } else { format!("security.protocol={name}") }
            });
            let text = notices_for(path, [&before, &after]);
            assert_eq!(text.matches("weaker line").count(), usize::from(cost.is_some()), "{text}");
            assert!(text.contains(cost.unwrap_or_default()), "{text}");
        }
    }
}

#[test]
fn a_protocol_that_no_reader_finds_gets_the_notice_too() {
    let loader = |name: &str| format!("name: loader\nkafka:\n  securityProtocol: {name}\n");
    let change = |after| notices(&[("loader.yaml", &loader("SASL_SSL"))], &[("loader.yaml", &loader(after))]);
    assert!(change("SASL_PLAINTEXT").contains("loader.yaml: weaker line: security.protocol changes"));
    assert!(!change("sasl_ssl").contains("weaker line"));
}

#[test]
fn an_id_with_a_slip_gets_its_notice_only_if_it_can_be_committed() {
    let file = |id: &str| format!("bootstrap.servers=k:9092\ngroup.id={id}\n");
    for slip in ["dues # shared with billing", "dues\\\nclient.id=x"] {
        let project = staged(
            &[CLIENT, ("consumer.properties", &file("dues"))],
            &[("consumer.properties", &file(slip))],
        );
        for (flags, status) in [("", 1), ("--fail-on never", 0)] {
            let run = run_hook(&project, flags);
            run.assert_status(status);
            assert_eq!((run.out + &run.err).contains("id changed"), status == 0);
        }
    }
}
