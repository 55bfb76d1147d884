//! An old finding blocks only if its mistake changes, or if it would now fail a plain run.

use super::{CLIENT, DELETED, HOOK, edit, outcome, run_hook, staged};
use crate::project::unwrapped;

const WEAK: &str = "bootstrap.servers=k:9092\nclient.id=clicks\nacks=1\n";
const OLD: &str = "clicks/producer.properties";

#[test]
fn another_id_or_another_value_of_an_ignored_line_is_the_same_mistake() {
    let spring = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.consumer.group-id=a\n";
    let transactions = |prefix| format!("{spring}spring.kafka.producer.transaction-id-prefix={prefix}\n");
    assert_eq!(edit("application.properties", &transactions("tx1."), &transactions("tx.")), "id-changed");
    let misspelt = |value| format!("bootstrap.servers=k:9092\nacks=all\nlinger.mss={value}\n");
    assert_eq!(edit(OLD, &misspelt(5), &misspelt(10)), "");
    let invalid = |value| format!("bootstrap.servers=k:9092\nacks=all\nlinger.ms={value}\n");
    assert!(edit(OLD, &invalid(-5), &invalid(-10)).ends_with("producer.properties:3"));
}

#[test]
fn another_id_still_breaks_a_requirement_for_that_id() {
    let config = ("ackward.toml", "client = '3.9.1'\n[[require]]\nsettings = { 'client.id' = 'shop' }\n");
    let file = |id| format!("bootstrap.servers=k:9092\nacks=all\nclient.id={id}\n");
    assert_eq!(
        outcome(&[config, (OLD, &file("a"))], &[(OLD, &file("b"))]),
        "requirement-not-met producer.properties:3"
    );
}

#[test]
fn an_old_finding_blocks_where_it_first_meets_the_threshold() {
    let config =
        "client = '3.9.1'\nfail-on = 'error'\n[[override]]\npaths = ['payments/**']\nfail-on = 'warning'\n";
    for (new, status) in [("views/producer.properties", 0), ("payments/producer.properties", 1)] {
        let project = staged(&[("ackward.toml", config), (OLD, WEAK)], &[(OLD, DELETED), (new, WEAK)]);
        project.run_line("check").assert_status(status);
        project.run_line(HOOK).assert_status(status);
    }
}

#[test]
fn a_finding_that_already_failed_may_move() {
    assert_eq!(outcome(&[CLIENT, (OLD, WEAK)], &[(OLD, DELETED), ("views/producer.properties", WEAK)]), "");
}

#[test]
fn a_strong_line_leaves_a_mistake_old() {
    let producer =
        |lines: &str| format!("bootstrap.servers=k:9092\nkey.serializer=a.B\nvalue.serializer=a.B\n{lines}");
    let in_flight = |count| format!("max.in.flight.requests.per.connection={count}\n");
    let old = producer(&in_flight(10));

    assert_eq!(edit(OLD, &old, &format!("{old}acks=all\n")), "");
    assert_eq!(
        edit(OLD, &old, &producer(&(in_flight(50) + "acks=all\n"))),
        "idempotence-silently-off-by-in-flight producer.properties:4"
    );
}

#[test]
fn a_mistake_beside_a_strong_line_is_new_if_its_severity_rises() {
    let settings = "bootstrap.servers=k:9092\nmax.in.flight.requests.per.connection=10\n";
    let with_strong_line = format!("{settings}acks=all\n");

    for (severity, status) in [("warning", 0), ("error", 1)] {
        let config = format!("{}\nseverity.idempotence-silently-off-by-in-flight = '{severity}'\n", CLIENT.1);
        let project =
            staged(&[CLIENT, (OLD, settings)], &[("ackward.toml", &config), (OLD, &with_strong_line)]);

        project.run_line(HOOK).assert_status(status);
    }
}

#[test]
fn a_strong_line_that_is_a_mistake_itself_is_new() {
    let old = "bootstrap.servers=k:9092\nlinger.ms=1\nlinger.ms=2\nacks=1\n";

    assert!(edit(OLD, old, &format!("{old}acks=all\n")).starts_with("duplicate-key"));
}

#[test]
fn a_finding_that_a_new_release_causes_names_the_build_file_or_the_assumption() {
    let pom = |version: &str| {
        format!(
            "<project><artifactId>a</artifactId><dependencies><dependency><groupId>org.apache.kafka</groupId>\
             <artifactId>kafka-clients</artifactId>{version}</dependency></dependencies></project>"
        )
    };
    let file = "src/main/resources/producer.properties";
    let output = |old_text: &str, version: &str| {
        let before = [("pom.xml", &*pom("<version>2.8.2</version>")), (file, old_text)];
        let run =
            staged(&before, &[("pom.xml", &pom(version)), (file, WEAK)]).run_line(&format!("{HOOK} --quiet"));
        run.assert_status(1);
        unwrapped(&run.out)
    };

    let named = output(WEAK, "<version>3.9.1</version>");
    assert!(
        named.contains("new because kafka-clients 3.9.1 replaces kafka-clients 2.8.2 (pom.xml:1"),
        "{named}"
    );
    let assumed = output(WEAK, "");
    assert!(assumed.contains("new because the assumed kafka-clients"), "{assumed}");
    let with_new_line = output(&WEAK.replace("acks=1\n", ""), "<version>3.9.1</version>");
    assert!(!with_new_line.contains("new because"), "{with_new_line}");
}

#[test]
fn a_variable_keeps_its_value_if_its_prefix_is_written_out() {
    let chart = ("shop/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
    let path = "shop/templates/_env.tpl";
    let template = |prefix: &str, acks: &str| {
        format!(
            "- name: {prefix}_KAFKA_BROKERS\n  value: k:9092\n- name: {prefix}_KAFKA_ACKS\n  value: \"{acks}\"\n"
        )
    };
    for (old_value, status) in [("1", 0), ("all", 1)] {
        let before = template("{{ .Values.prefix }}", old_value);
        run_hook(&staged(&[chart, (path, &before)], &[(path, &template("SHOP", "1"))]), "")
            .assert_status(status);
    }
}
