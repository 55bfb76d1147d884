//! Every changed Kafka setting has a row, changes no value, or is in a file that is named as not compared.

use proptest::{collection::vec, prelude::*};
use rayon::prelude::*;
use serde_json::json;

use super::{
    CLIENT, DELETED, HOOK, staged,
    value_changes::{edited, table},
};
use crate::{
    project::Project,
    sample::{generated_cases, sample_size},
};

fn changed(path: &str, before: &str, after: &str) -> Project {
    staged(&[CLIENT, (path, before)], &[(path, after)])
}

#[test]
fn a_file_without_a_role_has_rows() {
    let tls = "bootstrap.servers=k:9093\nsecurity.protocol=SSL\n";
    let project = changed("client.properties", tls, "bootstrap.servers=k:9093\n");
    assert_eq!(table(&project, ""), ["security.protocol SSL → PLAINTEXT client.properties"]);
    assert_eq!(project.json(HOOK)["changes"][0]["role"], "unknown");

    // The defaults of the other role are no change.
    let project = changed("client.properties", tls, &format!("{tls}linger.ms=9\nacks=all\n"));
    assert_eq!(table(&project, ""), ["linger.ms 0 → 9 client.properties"]);
}

#[test]
fn the_keys_of_a_framework_and_of_serializers_count_but_not_the_applications() {
    let streams = "bootstrap.servers=k:9092\napplication.id=orders\n";
    let project =
        changed("streams.properties", streams, &format!("{streams}processing.guarantee=exactly_once_v2\n"));
    let rows = table(&project, "-v").join("\n");
    assert!(rows.contains("processing.guarantee at_least_once → exactly_once_v2"), "{rows}");
    assert!(rows.contains("commit.interval.ms 30000 → 100"), "{rows}");

    let project = changed("streams.properties", streams, &format!("{streams}num.stream.threads=1\n"));
    assert_eq!(table(&project, ""), [""; 0]);

    let project = edited("topic=a\nacks=all", "topic=b\nacks=all\nschema.registry.url=http://registry");
    assert_eq!(table(&project, ""), ["schema.registry.url unset → http://registry producer.properties"]);
}

#[test]
fn only_a_changed_setting_of_an_unread_file_is_named() {
    let loader = "name: loader\nclient: |\n  bootstrap.servers=k:9092\nproducerSettings: |\n  acks=all\n  linger.ms=5\n";
    let project = changed("loader.yaml", loader, &loader.replace("ms=5", "ms=50"));
    assert_eq!(table(&project, ""), ["Not compared: changed Kafka settings in 1 file: loader.yaml:6"]);
    assert_eq!(project.json(HOOK)["not_compared"], json!([{"path": "loader.yaml", "lines": [6]}]));
    assert!(project.run_line(&format!("{HOOK} --format markdown")).out.contains("1 file: `loader.yaml`."));

    for after in [format!("# nightly\n{loader}"), loader.replace("name: loader", "name: other")] {
        assert_eq!(table(&changed("loader.yaml", loader, &after), ""), [""; 0]);
    }
    for path in ["src/test/resources/loader.yaml", "docs/loader.yaml"] {
        assert_eq!(table(&changed(path, loader, &loader.replace("ms=5", "ms=50")), ""), [""; 0]);
    }
    assert_eq!(changed("loader.yaml", loader, DELETED).json(HOOK)["not_compared"][0]["lines"], json!([]));
}

#[test]
fn the_settings_of_brokers_topics_and_variables_are_named() {
    for (path, text) in [
        ("server.properties", "node.id=1\nprocess.roles=broker\nlog.dirs=/d\nlog.retention.hours=168\n"),
        ("streams.properties", "bootstrap.servers=k:9092\napplication.id=a\ntopic.retention.ms=168\n"),
        (
            "topic.yaml",
            "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec:\n  config:\n    retention.ms: 168\n",
        ),
        (".env", "BOOTSTRAP_SERVERS=k:9092\nMAX_POLL_RECORDS=168\n"),
    ] {
        let report = changed(path, text, &text.replace("168", "1")).json(HOOK);
        assert_eq!(report["not_compared"][0]["path"], path);
    }

    let text = "BOOTSTRAP_SERVERS=k:9092\nCLIENT_ID=168\nPORT=168\n";
    assert_eq!(changed(".env", text, &text.replace("168", "1")).json(HOOK)["not_compared"], json!([]));
}

/// A file, its text without settings, and the line of a setting. `{KEY}` is the key as a variable.
const FILES: [(&str, &str, &str); 11] = [
    ("producer.properties", "acks=all\n", "{key}={value}"),
    ("client.properties", "", "{key}={value}"),
    ("admin.properties", "default.api.timeout.ms=90000\n", "{key}={value}"),
    ("streams.properties", "application.id=a\n", "{key}={value}"),
    ("streams.properties", "application.id=a\n", "restore.consumer.{key}={value}"),
    ("application.properties", "spring.kafka.producer.acks=all\n", "spring.kafka.properties.{key}={value}"),
    (
        "application.yml",
        "spring:\n  kafka:\n    producer:\n      acks: all\n      properties:\n",
        "        {key}: {value}",
    ),
    (
        "application.properties",
        "mp.messaging.outgoing.a.connector=smallrye-kafka\n",
        "mp.messaging.outgoing.a.{key}={value}",
    ),
    (
        "compose.yaml",
        "services:\n  connect:\n    image: confluentinc/cp-kafka-connect:7.5.3\n    environment:\n      CONNECT_GROUP_ID: c\n",
        "      CONNECT_PRODUCER_{KEY}: {value}",
    ),
    (
        "deployment.yaml",
        "kind: Deployment\nspec:\n  template:\n    spec:\n      containers:\n        - image: shop/app\n          env:\n",
        "            - name: KAFKA_{KEY}\n              value: '{value}'",
    ),
    ("loader.yaml", "name: loader\nproducerSettings: |\n  acks=all\n", "  {key}={value}"),
];

/// Keys with values that all differ, and none of which is a default. The empty one leaves the line out.
const SETTINGS: [(&str, [&str; 4]); 5] = [
    ("bootstrap.servers", ["a:9092", "b:9092", "${BROKERS}", "${OTHER_BROKERS}"]),
    ("request.timeout.ms", ["", "20000", "25000", "${TIMEOUT}"]),
    ("security.protocol", ["", "SSL", "${PROTOCOL}", "${OTHER_PROTOCOL}"]),
    ("ssl.truststore.location", ["", "/a.jks", "/${ENV}/a.jks", "/${ENV}/b.jks"]),
    ("schema.registry.url", ["", "http://a", "http://b", "${REGISTRY}"]),
];

#[test]
fn no_changed_setting_goes_unmentioned() {
    let choices = || vec(0..4_usize, SETTINGS.len());
    let cases = generated_cases(11, sample_size(22, 660), &(choices(), choices(), any::<[bool; 5]>()));
    let counts = cases.par_iter().enumerate().map(|(index, (old, new, is_edited))| {
        let (path, start, line) = FILES[index % FILES.len()];
        let new: Vec<_> =
            (0..SETTINGS.len()).map(|at| if is_edited[at] { new[at] } else { old[at] }).collect();
        let [before, after] = [old, &new].map(|choices| {
            let settings = SETTINGS.iter().zip(choices).map(|((key, values), choice)| (key, values[*choice]));
            let lines = settings.filter(|(_, value)| !value.is_empty()).map(|(key, value)| {
                let variable = key.to_uppercase().replace('.', "_");
                line.replace("{key}", key).replace("{KEY}", &variable).replace("{value}", value) + "\n"
            });
            start.to_owned() + &lines.collect::<String>()
        });

        let report = changed(path, &before, &after).json(HOOK);
        let changes = report["changes"].as_array().unwrap();
        let settings: Vec<_> =
            changes.iter().flat_map(|change| change["settings"].as_array().unwrap()).collect();
        let is_named = report["not_compared"][0]["path"] == path;
        let context = format!("{path}\n{before}\n{after}\n{}\n{}", report["changes"], report["not_compared"]);

        let mut counts = [0; 2];
        for ((key, _), (old, new)) in SETTINGS.iter().zip(old.iter().zip(&new)) {
            let has_row = settings.iter().any(|setting| setting["key"].as_str().unwrap().ends_with(key));
            assert!(if old == new { !has_row } else { has_row || is_named }, "{key} in {context}");
            counts[usize::from(!has_row)] += usize::from(old != new);
        }
        assert!(before != after || (changes.is_empty() && !is_named), "{context}");
        counts
    });

    let [listed, named] = counts.reduce(|| [0; 2], |left, right| [left[0] + right[0], left[1] + right[1]]);
    println!("{} changes: {listed} settings have a row, and {named} are in a named file", cases.len());
    assert!(listed > named && named > 0);
}
