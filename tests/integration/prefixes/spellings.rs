//! The four main checks apply under every prefix that is read, however its keys are spelled.

use serde_json::Value;

use crate::project::Project;

/// Each check as its rule, release, role and lines, and the line that its help must offer.
const CHECKS: [[&str; 5]; 5] = [
    ["idempotence-silently-off", "3.9.1", "producer", "acks=1", "enable.idempotence=false"],
    ["idempotence-default-not-applied", "3.0.0", "producer", "acks=all", "enable.idempotence=true"],
    [
        "idempotence-silently-off-by-in-flight",
        "3.9.1",
        "producer",
        "max.in.flight.requests.per.connection=6",
        "max.in.flight.requests.per.connection=5",
    ],
    [
        READ_COMMITTED,
        "3.9.1",
        "consumer",
        "group.id=a isolation.level=read_committed",
        "enable.auto.commit=false",
    ],
    [READ_COMMITTED, "3.9.1", "consumer", "isolation.level=read_committed", "enable.auto.commit=false"],
];
const READ_COMMITTED: &str = "read-committed-with-auto-commit";
const OTHER_CLIENT: &str = "audit.kafka.bootstrap.servers=k:9092\naudit.kafka.enable.idempotence=true\n";
/// Each spelling as its file, its prefix, the separator of a key's words, and the other lines of the file.
const SPELLINGS: [[&str; 4]; 12] = [
    ["kafka.properties", "", ".", ""],
    ["kafka.properties", "ROLE.", ".", ""],
    ["kafka.properties", "kafka.", ".", ""],
    ["kafka.properties", "shop.ROLE.", ".", ""],
    ["kafka.properties", "shop.ROLE.", ".", "batch.size=10\nretries=0\n"],
    ["kafka.properties", "dashboard.kafka.ROLE.", ".", OTHER_CLIENT],
    ["kafka.properties", "confluent.cloud.", ".", OTHER_CLIENT],
    ["kafka.properties", "shop.kafka.ROLE.", "-", ""],
    ["kafka.properties", "shop.kafka.", "_", OTHER_CLIENT],
    ["application.properties", "shop.kafka.ROLE.", "-", ""],
    ["application.properties", "shop.kafka.ROLE.", "", ""],
    ["application.properties", "shop.kafka.ROLE.", ".", "spring.kafka.consumer.group-id=b\n"],
];

/// Writes `line` under a prefix. Without a separator, its key is in camel case.
fn spell(line: &str, prefix: &str, separator: &str) -> String {
    let (key, value) = line.split_once('=').unwrap();
    let words = key.split('.').enumerate().map(|(index, word)| match (index, separator) {
        (1.., "") => word[..1].to_uppercase() + &word[1..],
        _ => word.into(),
    });
    format!("{prefix}{}={value}", words.collect::<Vec<_>>().join(separator))
}

fn findings_in<'a>(report: &'a Value, path: &str, rule: &str) -> Vec<&'a Value> {
    report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|one| one["path"] == path && one["rule"] == rule)
        .collect()
}

#[test]
fn each_check_fires_in_each_spelling_and_its_help_ends_it() {
    let mut failures = Vec::new();
    for [rule, release, role, lines, remedy] in CHECKS {
        let project = Project::new();
        let cases = SPELLINGS.iter().enumerate().map(|(index, [name, prefix, separator, others])| {
            let spell = |line| spell(line, &prefix.replace("ROLE", role), separator);
            let text: String = ["bootstrap.servers=k:9092"]
                .into_iter()
                .chain(lines.split(' '))
                .map(|line| spell(line) + "\n")
                .collect();
            project.write(&format!("bad-{index}/{name}"), format!("{others}{text}"));
            project.write(&format!("good-{index}/{name}"), format!("{others}{text}{}\n", spell(remedy)));
            (format!("{index}/{name}"), spell(remedy))
        });
        let cases: Vec<_> = cases.collect();
        let report = project.json(&format!("check --client {release}"));
        for (path, remedy) in cases {
            let [bad, good] =
                ["bad", "good"].map(|side| findings_in(&report, &format!("{side}-{path}"), rule));
            let helps: Vec<_> = bad.iter().map(|one| one["help"].as_str().unwrap()).collect();
            if !matches!(helps[..], [help] if help.contains(&format!("set {remedy}"))) || !good.is_empty() {
                failures.push(format!("{path}, {lines}: {helps:?}; {} after {remedy}", good.len()));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_missing_key_is_an_info_only_if_the_application_has_its_own_switch_for_it() {
    for (name, text, severity) in [
        (
            "application.properties",
            "@group-id=a\n@isolation.level=read_committed\n@auto-commit=false\n",
            "info",
        ),
        ("kafka.properties", "@group-id=a\n@isolation-level=READ_COMMITTED\n", "warning"),
        ("kafka.properties", "@bootstrap.servers=k:9092\n@isolation.level=read_committed\n", "warning"),
    ] {
        let report = Project::with(&[
            ("ackward.toml", "client = '3.9.1'"),
            (name, &text.replace('@', "shop.kafka.consumer.")),
        ])
        .json("check");
        let found: Vec<_> = findings_in(&report, name, READ_COMMITTED)
            .iter()
            .map(|one| one["severity"].as_str().unwrap())
            .collect();
        assert_eq!(found, [severity], "{text}");
    }
}
