//! Each prefix of a properties file is a client, and a stray key is none.

use std::{collections::BTreeSet, fmt::Write as _};

use proptest::{prelude::*, sample::select, test_runner::RngSeed};
use serde_json::Value;

use crate::{project::Project, sample::sample_size};

const FILE: &str = "kafka.properties";
const ADDRESS: &str = "bootstrap.servers=k:9092";
/// Prefixes of which none lies under another.
const PREFIXES: [&str; 4] = ["kafka.orders.", "app.", "shop.events.", "billing.kafka."];
const PRODUCER: [&[&str]; 4] = [
    &["acks=1", "acks=all", "acks=2"],
    &["", "enable.idempotence=true", "enable.idempotence=false"],
    &["", "max.in.flight.requests.per.connection=6", "transactional.id=a"],
    &["", "linger.ms=soon", "lingr.ms=5", "batch.size=1\n@batch.size=2"],
];
const CONSUMER: [&[&str]; 4] = [
    &["enable.auto.commit=true", "enable.auto.commit=false", "isolation.level=read_committed"],
    &["", "group.id=a"],
    &["", "heartbeat.interval.ms=50000"],
    &["", "sesion.timeout.ms=10000", "auto.offset.reset=oldest"],
];

fn project(name: &str, text: &str) -> Project {
    Project::with(&[("ackward.toml", "client = '3.9.1'\n"), (name, text)])
}

/// Returns the lines of one client, with `@` for its prefix. The second line is a delivery setting.
fn client() -> impl Strategy<Value = String> {
    let lines = |(role, choices): (&'static str, [&'static [&'static str]; 4])| {
        (select(vec!["", role]), choices.map(select)).prop_map(|(role, lines)| {
            let lines = [ADDRESS].into_iter().chain(lines).filter(|line| !line.is_empty());
            lines.fold(String::new(), |text, line| text + "@" + line + "\n").replace('@', &format!("@{role}"))
        })
    };
    select(vec![("producer.", PRODUCER), ("consumer.", CONSUMER)]).prop_flat_map(lines)
}

fn findings(text: &str) -> BTreeSet<String> {
    let report = project(FILE, text).json("check -v");
    let all = report["findings"].as_array().unwrap().iter();
    all.map(|one| format!("{} {} {}", one["line"], one["rule"], one["severity"])).collect()
}

/// Returns each row as its name and role, and its answer for `guarantee` if it has one.
fn rows(project: &Project, guarantee: &str) -> Vec<String> {
    let report = project.json("guarantees");
    let row = |row: &Value| {
        let mut text =
            format!("{} {}", row["name"].as_str().unwrap_or("-"), row["role"].as_str().unwrap_or("unread"));
        row["guarantees"].get(guarantee).inspect(|cell| write!(text, " {cell}").unwrap());
        text
    };
    let mut rows: Vec<_> = report["clients"].as_array().unwrap().iter().map(row).collect();
    rows.sort();
    rows
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(12, 96), rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default()
    })]

    #[test]
    fn a_second_prefix_loses_no_finding(
        prefixes in prop::sample::subsequence(&PREFIXES[..], 2).prop_shuffle(),
        is_nested: bool,
        [first, second] in [client(), client()],
    ) {
        let other = if is_nested { format!("{}audit.", prefixes[0]) } else { prefixes[1].into() };
        let first = first.replace('@', prefixes[0]);
        let (alone, together) = (findings(&first), findings(&format!("{first}{}", second.replace('@', &other))));
        prop_assert!(alone.is_subset(&together), "{:?}", &alone - &together);
    }

    #[test]
    fn every_delivery_setting_has_a_row_or_a_gap(
        root in select(&["", "bootstrap.servers=k:9092\n", "bootstrap.servers=k:9092\ngroup.id=a\n", "server.port=80\n"][..]),
        prefixes in prop::sample::subsequence(&["kafka.", "kafka.orders.", "kafka.orders.retry.", "shop.events-", "app."][..], 2..=3),
        has_addresses in prop::array::uniform3(any::<bool>()),
        weak in 0..2_usize,
    ) {
        let mut text = root.to_owned();
        for (index, prefix) in prefixes.iter().enumerate() {
            if has_addresses[index] {
                writeln!(text, "{prefix}producer.{ADDRESS}").unwrap();
            }
            writeln!(text, "{prefix}producer.acks={}", if index == weak { "0" } else { "all" }).unwrap();
        }
        let project = project(FILE, &text);
        let rows = rows(&project, "acks-all");
        prop_assert_eq!(rows.iter().filter(|row| row.contains(" producer ")).count(), prefixes.len(), "{:?}", rows);
        prop_assert_eq!(rows.iter().filter(|row| row.ends_with("producer false")).count(), 1, "{:?}", rows);
    }
}

#[test]
fn a_prefix_inherits_from_a_parent_that_is_no_client() {
    for (parent, shared) in
        [("kafka.", "linger.ms=5"), ("kafka.", "client.id=a"), ("", "linger.ms=5"), ("", "client.id=a")]
    {
        let text = format!(
            "{parent}{ADDRESS}\n{parent}{shared}\n{parent}orders.acks=1\n{parent}audit.acks=all\n{parent}http.retries=0\n"
        );
        let project = project(FILE, &text);
        assert_eq!(
            rows(&project, "acks-all"),
            [format!("{parent}audit producer true"), format!("{parent}orders producer false")]
        );
        assert_eq!(project.run_line("check --format json").findings().len(), 1);
        assert!(project.run_line(&format!("effective {FILE}")).out.contains("k:9092"));
    }
}

#[test]
fn a_parent_with_a_client_of_its_own_keeps_its_row() {
    let text = "kafka.bootstrap.servers=k:9092\nkafka.consumer.group.id=a\nkafka.receipts.producer.acks=1\n";
    assert_eq!(rows(&project(FILE, text), "acks-all"), ["kafka consumer", "kafka.receipts producer false"]);
}

#[test]
fn a_prefix_that_is_not_read_has_a_gap() {
    let text = "a.bootstrap.servers=k:9092\na.acks=all\nb.bootstrap.servers=k:9092\nb.application.id=b\n";
    assert_eq!(rows(&project(FILE, text), "acks-all"), ["- unread", "a producer true"]);
}

#[test]
fn a_prefix_is_read_beside_the_keys_of_a_framework() {
    let text = "spring.kafka.consumer.group-id=a\nkafka.orders.producer.acks=1\n";
    assert_eq!(
        rows(&project("application.properties", text), "acks-all"),
        ["- consumer", "kafka.orders.producer producer false"]
    );
}

#[test]
fn a_parent_gets_no_finding_about_defaults() {
    let text = "kafka.bootstrap.servers=k:9092\nkafka.linger.ms=5\nkafka.a.enable.idempotence=true\nkafka.b.enable.idempotence=true\n";
    project(FILE, text).run_line("check --client 3.0.0").assert_status(0);
}

#[test]
fn a_prefix_that_shows_its_role_is_a_client() {
    let serializer = "value.serializer=org.apache.kafka.common.serialization.StringSerializer";
    for (lines, expected) in [
        ("kafka.a.acks=all\nkafka.b.group.id=b".into(), &["kafka.a producer true", "kafka.b consumer"][..]),
        (
            format!("kafka.a.acks=all\nkafka.b.retries=0\nkafka.b.{serializer}"),
            &["kafka.a producer true", "kafka.b producer null"],
        ),
        (format!("kafka.{serializer}\nkafka.a.acks=all"), &["kafka producer null", "kafka.a producer true"]),
        (
            "kafka.common.bootstrap.servers=k:1\nkafka.producer.acks=all\ndb.isolation.level=READ_COMMITTED"
                .into(),
            &["kafka producer true"],
        ),
        ("kafka.linger.ms=5\nkafka.producer.acks=1".into(), &["- producer false"]),
    ] {
        assert_eq!(
            rows(&project(FILE, &format!("kafka.{ADDRESS}\n{lines}\n")), "acks-all"),
            expected,
            "{lines}"
        );
    }
}

#[test]
fn a_requirement_names_the_key_with_its_prefix() {
    let text = "kafka.bootstrap.servers=k:9092\nkafka.a.enable.idempotence=true\nkafka.b.acks=all\n";
    let finding = &project(FILE, text).json("check --require idempotent")["findings"][0];
    assert_eq!(finding["line"], 3);
    assert!(
        finding["help"].as_str().unwrap().starts_with("set kafka.b.enable.idempotence=true"),
        "{finding}"
    );
}

#[test]
fn a_weak_value_fails_a_file_with_two_prefixes() {
    let project = project(FILE, "a.bootstrap.servers=k:1\na.acks=1\nb.bootstrap.servers=k:1\nb.acks=1\n");
    project.run_line("check").assert_status(1);
}

#[test]
fn a_stray_key_is_no_client() {
    let deserializer = "value.deserializer=org.apache.kafka.common.serialization.StringDeserializer";
    for (name, lines, has_producer) in [
        ("consumer.properties", format!("{deserializer}\nmax.block.ms=1\nlinger.ms=1"), false),
        (
            "consumer.properties",
            format!("{deserializer}\nmax.block.ms=1\nlinger.ms=1\nbuffer.memory=1"),
            true,
        ),
        ("consumer.properties", format!("{deserializer}\nacks=1"), true),
        (
            "consumer.properties",
            format!("{deserializer}\n{}", deserializer.replace("deser", "ser").replace("Deser", "Ser")),
            true,
        ),
        ("consumer.properties", "max.block.ms=1".into(), true),
        (FILE, format!("{deserializer}\nmax.block.ms=1"), true),
    ] {
        let project = project(name, &format!("{ADDRESS}\ngroup.id=a\n{lines}\n"));
        assert_eq!(rows(&project, "").contains(&"- producer".into()), has_producer, "{name}: {lines}");
        assert_eq!(
            project.run_line("check -v").out.contains("key-of-other-client"),
            !has_producer,
            "{name}: {lines}"
        );
    }
}

#[test]
fn a_stray_key_counts_for_the_code_that_loads_its_file() {
    let text = "bootstrap.servers=k:9092\ngroup.id=a\nmax.block.ms=1\n\
                value.deserializer=org.apache.kafka.common.serialization.StringDeserializer\n";
    let project = project("src/main/resources/consumer.properties", text);
    project.write("pom.xml", "<project/>");
    project.write(
        "src/main/java/A.java",
        "import org.apache.kafka.clients.producer.*;\nclass A { Object open() throws Exception { var p = new java.util.Properties();\n\
         p.load(A.class.getResourceAsStream(\"/consumer.properties\")); return new KafkaProducer<>(p, a, b); } }\n",
    );
    assert!(rows(&project, "").iter().any(|row| row.ends_with(" producer")));
    assert!(!project.run_line("check -v").out.contains("max.block.ms is a setting of"));
}

#[test]
fn bare_keys_beside_a_prefix_must_show_a_client() {
    let prefixed = "tides.consumer.bootstrap.servers=k:9092\ntides.consumer.enable.auto.commit=false";
    for (name, line, count) in [
        ("consumer.properties", "session.timeout.ms=20000", 1),
        (FILE, "retries=0\nbatch.size=5", 1),
        ("producer.properties", "batch.size=5", 2),
        (FILE, "acks=all", 2),
        (FILE, "group.id=a", 2),
    ] {
        let project = project(name, &format!("{prefixed}\n{line}\n"));
        assert_eq!(rows(&project, "").len(), count, "{name}: {line}");
    }
}

#[test]
fn a_prefix_is_ignored_only_beside_a_bare_client() {
    for (name, rule) in
        [("producer.properties", "prefixed-key-ignored:2"), ("app.properties", "idempotence-silently-off:2")]
    {
        for prefix in ["kafka.", "producer."] {
            let run =
                project(name, &format!("linger.ms=5\n{prefix}acks=1\n")).run_line("check --format json");
            assert_eq!(run.findings(), [rule], "{name}: {prefix}");
        }
    }
}

#[test]
fn a_key_that_kafka_defines_has_no_prefix() {
    for key in ["share.isolation.level", "default.interactive.query.isolation.level"] {
        let project = project(FILE, &format!("{ADDRESS}\ngroup.id=a\n{key}=read_committed\n"));
        assert_eq!(rows(&project, "read-committed"), ["- consumer false"], "{key}");
    }
}

#[test]
fn auto_commit_is_no_consumer_in_a_producers_file() {
    let loader = "import org.apache.kafka.clients.producer.*;\nclass A { Object open() throws Exception { var p = new java.util.Properties();\n\
                  p.load(A.class.getResourceAsStream(\"/kafka.properties\")); return new KafkaProducer<>(p, a, b); } }\n";
    for (name, line, code, has_consumer) in [
        ("producer.properties", "", "", false),
        ("producer.properties", "group.id=a", "", true),
        (FILE, "", "", true),
        (FILE, "", loader, false),
        (FILE, "group.id=a", loader, true),
    ] {
        let project = project(
            &format!("src/main/resources/{name}"),
            &format!("{ADDRESS}\nacks=all\nenable.auto.commit=false\n{line}"),
        );
        project.write("pom.xml", "<project/>");
        project.write("src/main/java/A.java", code);
        assert_eq!(rows(&project, "").contains(&"- consumer".into()), has_consumer, "{name}: {line} {code}");
    }
}
