//! `ackward upgrade --pin` writes settings in each file's syntax, at a position where its clients read them.

use std::{collections::BTreeSet, fs};

use rayon::prelude::*;
use serde_json::Value;

use crate::{project::Project, sample::one_in};

/// Test cases: a file name, its contents, and lines expected in this order after `--pin --fix`. Generated
/// comments are omitted.
const FILES: [(&str, &str, &[&str]); 15] = [
    (
        "application.yml",
        "spring:\n  kafka:\n    bootstrap-servers: b:9092\n    producer:\n      # the batch\n      \
         batch-size: 1000\n    \
         consumer:\n      group-id: g\n      properties:\n        max.poll.interval.ms: 1000\n",
        &[
            "    producer:",
            "      properties:",
            "        linger.ms: 0",
            "      # the batch",
            "      properties:",
            "        session.timeout.ms: 10000",
            "        max.poll.interval.ms: 1000",
        ],
    ),
    (
        "application.properties",
        "spring.kafka.bootstrap-servers=b:9092\nspring.kafka.producer.batch-size=1000\n",
        &["spring.kafka.producer.properties.linger.ms=0"],
    ),
    (
        "profiles/application.properties",
        "spring.kafka.producer.batch-size=1000\n#---\nspring.config.activate.on-profile=prod\n\
         server.port=1\n",
        &["spring.kafka.producer.properties.linger.ms=0", "spring.config.activate.on-profile=prod"],
    ),
    (
        "quarkus/application.properties",
        "kafka.bootstrap.servers=b:9092\nmp.messaging.outgoing.orders.connector=smallrye-kafka\n\
         mp.messaging.outgoing.orders.batch.size=1000\n",
        &["mp.messaging.outgoing.orders.linger.ms=0"],
    ),
    (
        "channel/application.properties",
        "kafka.bootstrap.servers=b:9092\nmp.messaging.outgoing.orders.connector=smallrye-kafka\n\
         mp.messaging.incoming.paid.connector=smallrye-kafka\nmp.messaging.incoming.paid.topic=x\n",
        &["mp.messaging.outgoing.orders.linger.ms=0", "mp.messaging.incoming.paid.session.timeout.ms=10000"],
    ),
    (
        "quarkus/application.yaml",
        "mp:\n  messaging:\n    outgoing:\n      orders:\n        connector: smallrye-kafka\n        \
         batch:\n          \
         size: 1000\n",
        &["        linger:", "          ms: 0"],
    ),
    (
        "worker.env",
        "export CONNECT_BOOTSTRAP_SERVERS=b:9092\nexport CONNECT_GROUP_ID=c\n\
         export CONNECT_CONFIG_STORAGE_TOPIC=c",
        &["export CONNECT_LINGER_MS=0", "export CONNECT_PRODUCER_LINGER_MS=0"],
    ),
    (
        "compose.yaml",
        "services:\n  connect:\n    image: confluentinc/cp-kafka-connect\n    environment:\n      \
         CONNECT_BOOTSTRAP_SERVERS: b:9092\n      CONNECT_GROUP_ID: c\n    ports: [8083]\n",
        &["      CONNECT_PRODUCER_LINGER_MS: \"0\"", "    ports: [8083]"],
    ),
    (
        "list/compose.yaml",
        "services:\n  connect:\n    image: confluentinc/cp-kafka-connect\n    environment:\n      \
         - \"CONNECT_BOOTSTRAP_SERVERS=b:9092\"\n      - \"CONNECT_GROUP_ID=c\"\n",
        &["      - \"CONNECT_PRODUCER_LINGER_MS=0\""],
    ),
    (
        "deployment.yaml",
        "apiVersion: apps/v1\nkind: Deployment\nspec:\n  template:\n    spec:\n      containers:\n        \
         - image: confluentinc/cp-kafka-connect\n          env:\n            - name: \
         CONNECT_BOOTSTRAP_SERVERS\n              \
         value: b:9092\n            - name: CONNECT_GROUP_ID\n              value: c\n",
        &["            - name: CONNECT_PRODUCER_LINGER_MS", "              value: \"0\""],
    ),
    (
        "connector.json",
        "{\n  \"config\": {\n    \"connector.class\": \"FileStreamSource\",\n    \"topic\": \"t\"\n  },\n  \
         \"name\": \"n\"\n}\n",
        &["    \"topic\": \"t\",", "    \"producer.override.linger.ms\": \"0\","],
    ),
    (
        "configmap.yaml",
        "apiVersion: v1\nkind: ConfigMap\ndata:\n  producer.properties: |\n    bootstrap.servers=b:9092\n    \
         batch.size=1000\n  other.txt: x\n",
        &["    linger.ms=0", "  other.txt: x"],
    ),
    (
        "strimzi.yaml",
        "apiVersion: kafka.strimzi.io/v1\nkind: KafkaConnect\n\
         spec:\n  config:\n    offset.flush.interval.ms: 1000\n  \
         bootstrapServers: b:9092\n  groupId: c\n",
        &["    linger.ms: 0", "    producer.linger.ms: 0", "  bootstrapServers: b:9092"],
    ),
    (
        "app/configmap.yaml",
        "apiVersion: v1\nkind: ConfigMap\ndata:\n  application.yml: |\n    spring:\n      kafka:\n        \
         producer:\n          \
         batch-size: 1000\n  other: x\n",
        &["        producer:", "          properties:", "            linger.ms: 0", "  other: x"],
    ),
    (
        "mirrors.properties",
        "clusters=a,b\na.bootstrap.servers=a:9092\nb.bootstrap.servers=b:9092\na->b.enabled=true\n",
        &["a->b.producer.override.linger.ms=0"],
    ),
];

#[test]
fn pins_need_no_manual_step_and_leave_no_unexpected_change() {
    for (name, text, _) in one_in(8, FILES) {
        let project = Project::with(&[(name, text)]);
        let upgrade = format!("upgrade {name} --from 2.8.2 --to 4.4.0");
        let before = project.json(&upgrade);

        let preview = project.run_line(&format!("{upgrade} --pin")).out;
        assert!(!preview.contains("add these manually"), "{name}:\n{preview}");

        project.run_line(&format!("{upgrade} --pin --fix"));
        assert_eq!(
            unexpected_changes(&project.json(&upgrade), &before),
            BTreeSet::new(),
            "{}",
            project.read(name)
        );
    }
}

#[test]
fn pinned_settings_are_inserted_where_their_clients_read_them() {
    FILES.into_par_iter().for_each(|(name, text, expected)| {
        let project = Project::with(&[(name, text)]);
        let written = project.run_line(&format!("upgrade {name} --from 2.8.2 --to 4.4.0 --pin --fix"));
        assert_eq!(written.err, "note: 1 file changed\n", "{name}");
        let now = fs::read_to_string(project.path().join(name)).unwrap();
        let is_comment = |line: &&str| line.trim_start().starts_with("# ") && *line != "      # the batch";
        let lines: Vec<&str> = now.lines().filter(|line| !is_comment(line)).collect();
        let mut rest = lines.iter();
        for line in expected {
            assert!(rest.any(|other| other == line), "{name} has no {line:?} there:\n{now}");
        }
        // Every original line is preserved, in order.
        let mut rest = now.lines();
        for old in text.lines() {
            let is_same_line = |new: &str| new == old || new.strip_suffix(',') == Some(old);
            assert!(rest.any(is_same_line), "{name} lost {old:?}:\n{now}");
        }
    });
}

/// Returns the values and guarantees that still change in the report `now`, except those that `before` lists
/// as unpinnable.
fn unexpected_changes(now: &Value, before: &Value) -> BTreeSet<String> {
    let files = |json: &Value| json["files"].as_array().unwrap().clone();
    let names = |file: &Value, list: &str, name: &str| -> BTreeSet<String> {
        let all = file[list].as_array().unwrap().iter();
        all.filter(|one| one["idle"].is_null())
            .filter_map(|one| one[name].as_str().map(str::to_owned))
            .collect()
    };
    let mut changed = BTreeSet::new();
    for (now, before) in files(now).iter().zip(files(before)) {
        let unpinnable = &names(&before, "unpinnable", "key") | &names(&before, "unpinnable", "name");
        let found = &names(now, "values", "key") | &names(now, "guarantees", "name");
        let client = format!("{} {}", now["role"], now["client_name"]);
        changed.extend(found.difference(&unpinnable).map(|name| format!("{client}: {name}")));
    }
    changed
}

#[test]
fn pins_are_printed_if_they_cannot_be_inserted_safely() {
    let text = "spring: {kafka: {producer: {batch-size: 1000}}}\n";
    let project = Project::with(&[("application.yml", text)]);
    let upgrade_args = ["upgrade", "application.yml", "--from", "3.9.2", "--to", "4.0.0", "--pin"];
    let preview = project.run(&upgrade_args).out;
    assert!(preview.contains("add these manually"), "{preview}");
    assert!(preview.contains("\nspring.kafka.producer.properties.linger.ms: 0\n"), "{preview}");
    assert_eq!(project.run(&[&upgrade_args[..], &["--fix"]].concat()).err, "note: 0 files changed\n");
    assert_eq!(fs::read_to_string(project.path().join("application.yml")).unwrap(), text);
}

#[test]
fn adopt_removes_a_spring_property_that_equals_the_new_default() {
    let text = "spring.kafka.consumer.group-id=g\nspring.kafka.producer.batch-size=1000\n\
                spring.kafka.producer.properties.linger.ms=5\nserver.port=8080\n";
    let project = Project::with(&[("application.properties", text)]);
    let upgrade_args =
        ["upgrade", "application.properties", "--from", "3.9.2", "--to", "4.0.0", "--adopt", "--fix"];
    assert_eq!(project.run(&upgrade_args).err, "note: 1 file changed\n");
    let now = fs::read_to_string(project.path().join("application.properties")).unwrap();
    assert_eq!(now, text.replace("spring.kafka.producer.properties.linger.ms=5\n", ""));
}
