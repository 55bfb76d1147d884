//! `min-client`, `matches`, `message` and `enforce` of `[[require]]`.

use super::{FILE, QUIET_HOOK, SAFE, WEAK, assert_has, output};
use crate::{
    hook::staged,
    project::{Project, failing},
};

fn policy(block: &str) -> String {
    format!("client = '3.9.1'\n[[require]]\n{block}\n")
}

/// Returns `met`, `not-met` or `not-proved`.
fn verdict(files: &[(&str, &str)]) -> String {
    let findings = failing(&Project::repository(files), "check");
    let verdict = findings.iter().find_map(|finding| finding.split(' ').next()?.strip_prefix("requirement-"));
    verdict.unwrap_or("met").into()
}

#[test]
fn a_minimum_release_is_proved_only_by_a_known_one() {
    for (client, minimum, expected) in [
        ("3.2.0", "3.2.0", "met"),
        ("3.2", "3.2", "met"),
        ("3.1.2", "3.2.0", "not-met"),
        ("2.8.0..3.1.2", "3.2.0", "not-met"),
        ("3.1.2..3.9.1", "3.2.0", "not-proved"),
        ("3.2", "3.2.1", "not-proved"),
        ("auto", "3.2.0", "not-proved"),
        ("librdkafka-2.6.1", "3.2.0", "met"),
    ] {
        let policy = format!("client = '{client}'\n[[require]]\nmin-client = '{minimum}'\n");
        assert_eq!(verdict(&[("ackward.toml", &policy), (FILE, SAFE)]), expected, "{client} {minimum}");
    }

    let policy = ("ackward.toml", "[[require]]\nmin-client = '3.2.0'\n");
    let unread = (
        "Sender.groovy",
        "import org.apache.kafka.clients.producer.KafkaProducer\nnew KafkaProducer(load())\n",
    );
    for (release, expected) in
        [("0.8.2.1", "not-met"), ("3.1.2", "not-met"), ("3.9.1", "met"), ("9.0.0", "met")]
    {
        let build = format!("dependencies {{ implementation 'org.apache.kafka:kafka-clients:{release}' }}\n");
        for client in [(FILE, SAFE), unread] {
            assert_eq!(
                verdict(&[policy, ("build.gradle", &build), client]),
                expected,
                "{release} {}",
                client.0
            );
        }
    }
    let script = ("index.js", "const { Kafka } = require('kafkajs')\nnew Kafka({}).producer()\n");
    assert_eq!(verdict(&[policy, script]), "met");
}

#[test]
fn a_nested_release_does_not_meet_an_inherited_minimum() {
    let root = ("ackward.toml", "client = '3.1.2'\n[[require]]\nmin-client = '3.2.0'\n");
    let files = [root, ("pay/ackward.toml", "client = '3.9.1'\n"), ("pay/producer.properties", SAFE)];
    assert_eq!(verdict(&files), "not-proved");
}

#[test]
fn a_pattern_matches_the_whole_effective_value() {
    for (key, pattern, line, expected) in [
        ("client.id", "[a-z]+(-[a-z]+)*", "client.id=mail-out", "met"),
        ("client.id", "[a-z]+(-[a-z]+)*", "client.id=Mail", "not-met"),
        ("client.id", "a|b", "client.id=ab", "not-met"),
        ("client.id", ".*", "", "not-met"),
        ("client.id", ".*", "client.id=${NAME}", "not-proved"),
        ("ssl.truststore.location", ".*", "", "not-met"),
        ("compression.type", "LZ4|ZSTD", "compression.type=lz4", "met"),
        ("acks", "all", "", "met"),
        ("bootstrap.servers", "(k[0-9]:9093,?)+", "bootstrap.servers=k1:9093, k2:9093", "met"),
        ("schema.registry.url", "https://.*", "schema.registry.url=https://registry", "met"),
        ("schema.registry.url", "https://.*", "schema.registry.url=http://registry", "not-met"),
        ("schema.registry.url", "https://.*", "schema.registry.url=${URL}", "not-proved"),
        ("schema.registry.url", "https://.*", "", "not-met"),
        ("specific.avro.reader", "true", "", "met"),
    ] {
        let policy = policy(&format!("settings = {{ '{key}' = {{ matches = '{pattern}' }} }}"));
        let text = format!("{SAFE}{line}\n");
        assert_eq!(verdict(&[("ackward.toml", &policy), (FILE, &text)]), expected, "{pattern} {line}");
    }
}

#[test]
fn a_serializer_key_follows_its_framework_and_overrides() {
    let policy = policy("settings = { 'auto.register.schemas' = false }");
    let application = "spring.kafka.producer.acks=all\nspring.kafka.properties.auto.register.schemas=false\n";
    let check = |other| verdict(&[("ackward.toml", &policy), ("application.properties", application), other]);
    assert_eq!(check(("README.md", "")), "met");
    let profile = "spring.kafka.producer.properties.auto.register.schemas=true\n";
    assert_eq!(check(("application-prod.properties", profile)), "not-met");
    let script = "export SPRING_KAFKA_PROPERTIES_AUTO_REGISTER_SCHEMAS=true\njava -jar shop.jar\n";
    assert_eq!(check(("deploy/run.sh", script)), "not-proved");
}

#[test]
fn the_teams_message_is_text_in_every_format() {
    let policy = policy(
        "guarantees = ['idempotent', 'ordered']\nmessage = \"See <b>guide</b>\\n::error::\\u001b[2J 4.\"",
    );
    let project = Project::with(&[("ackward.toml", &policy), (FILE, WEAK)]);
    let checks = ["text", "concise", "json", "markdown", "sarif", "github", "gitlab"]
        .map(|name| format!("check --format {name}"));
    for command in
        checks.iter().map(String::as_str).chain(["guarantees --failing", "guarantees --format html"])
    {
        let printed = project.run_line(command).completed().out;
        assert_has(&printed, "guide");
        assert!(!printed.contains(['\u{1b}']) && !printed.contains("\n::error::"), "{command}\n{printed}");
        let is_markup = command.ends_with("html") || command.ends_with("markdown");
        assert!(!(is_markup && printed.contains("<b>guide")), "{command}\n{printed}");
    }
    assert_eq!(output(&project, "check --format concise", 1).matches("guide").count(), 1);
}

#[test]
fn a_requirement_that_is_not_enforced_is_shown_and_fails_nothing() {
    let block =
        "paths = ['*.properties', 'planned/**']\nsettings = { 'security.protocol' = 'SSL' }\nenforce = false";
    let text = policy(block) + "[severity]\nrequirement-not-met = 'error'\n";
    let project = Project::with(&[("ackward.toml", &text), (FILE, SAFE)]);
    let printed = output(&project, "check --format concise --fail-on info", 0);
    assert_has(&printed, "info[requirement-not-met]");
    assert_has(&output(&project, "check", 0), "(not enforced)");
    assert_has(&output(&project, "guarantees", 0), "0 of 1 producer meets the policy (1 not enforced)");
    assert_eq!(project.json("guarantees")["clients"][0]["policy"], "not-enforced");

    // The finding that fails the run is not merged with it.
    let project = Project::with(&[
        ("ackward.toml", &policy("guarantees = ['idempotent']\nenforce = false")),
        (FILE, WEAK),
    ]);
    let printed = output(&project, "check --format concise", 1);
    assert_has(&printed, "warning[idempotence-silently-off] acks=1");
    assert_has(&printed, "info[requirement-not-met]");
}

#[test]
fn a_nested_file_cannot_stop_the_enforcement() {
    let block = "settings = { 'security.protocol' = 'SSL' }";
    let nested = format!("extends = '../ackward.toml'\n[[require]]\n{block}\nenforce = false\n");
    let files =
        [("ackward.toml", &*policy(block)), ("pay/ackward.toml", &nested), ("pay/producer.properties", SAFE)];
    output(&Project::repository(&files), "check", 1);
}

#[test]
fn loosening_a_check_weakens_the_gate() {
    let pattern = |pattern: &str| format!("settings = {{ 'client.id' = {{ matches = '{pattern}' }} }}");
    let minimum = "min-client = '3.2.0'";
    for (before, after, notice) in [
        (minimum, "min-client = '3.1.0'", Some("kafka-clients 3.2.0 or later is no longer required")),
        (minimum, "min-client = '3.3.1'", None),
        (minimum, &*format!("{minimum}\nenforce = false"), Some("`min-client` is no longer enforced")),
        (&*format!("{minimum}\nenforce = false"), "guarantees = ['acks-all']", None),
        (&*format!("{minimum}\nmessage = 'Ask us'"), minimum, Some("no longer has a `message`")),
        (&*pattern("[a-z]+"), &*pattern(".+"), Some("`client.id` is no longer required to be of the form")),
        (&*pattern("[a-z]+"), &*format!("{}\n{minimum}", pattern("[a-z]+")), None),
        (&*pattern("[a-z]+"), "settings = { 'client.id' = 'mail' }", None),
    ] {
        let client = (FILE, &*format!("{SAFE}client.id=mail\n"));
        let project =
            staged(&[("ackward.toml", &policy(before)), client], &[("ackward.toml", &policy(after))]);
        let printed = output(&project, QUIET_HOOK, 0);
        assert_eq!(printed.contains("gate weakened"), notice.is_some(), "{after}: {printed}");
        assert_has(&printed, notice.unwrap_or_default());
    }
}

#[test]
fn an_exception_can_name_each_check() {
    let block = "min-client = '4.0.0'\nsettings = { 'client.id' = { matches = 'a' }, 'schema.registry.url' = { matches = 'b' } }";
    let project = Project::with(&[("ackward.toml", &policy(block)), (FILE, SAFE)]);
    output(&project, "check --write-baseline", 0);
    output(&project, "check --baseline ackward-baseline.json", 0);
    output(&project, "check --add-suppressions=legacy", 0);
    for demand in ["min-client", "client.id", "schema.registry.url"] {
        assert_has(&project.read(FILE), &format!("requirement-not-met:{demand}"));
    }
}

#[test]
fn invalid_checks_are_errors_at_their_line() {
    for (block, cause) in [
        ("min-client = '3.10'", "`3.10` is not a release"),
        ("min-client = '7.4.0'", "`7.4.0` is not a release"),
        (
            "settings = { 'client.id' = { matches = 'a)|(b' } }",
            "invalid pattern for `client.id`: unopened group",
        ),
        ("settings = { 'client.id' = { matches = '(?=a)' } }", "invalid pattern"),
        ("settings = { 'ssl.key.password' = { matches = '.+' } }", "is a secret"),
        ("settings = { 'basic.auth.user.info' = { matches = '.+' } }", "is a secret"),
        ("settings = { 'schema.registry.ulr' = 'a' }", "did you mean `schema.registry.url`?"),
    ] {
        let printed = output(&Project::with(&[("ackward.toml", &policy(block)), (FILE, SAFE)]), "check", 2);
        assert_has(&printed, "ackward.toml:3:");
        assert_has(&printed, cause);
    }
}

#[test]
fn an_exception_for_an_old_release_covers_a_new_profile_but_no_older_release() {
    for accept in ["--write-baseline", "--add-suppressions=legacy"] {
        let policy = |release: &str| {
            format!("client = '{release}'\nbaseline = 'base.json'\n[[require]]\nmin-client = '3.2.0'\n")
        };
        let project = Project::with(&[
            ("ackward.toml", &policy("3.1.2")),
            ("base.json", r#"{"version": 1, "findings": []}"#),
            (
                "application.properties",
                "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=all\n",
            ),
        ]);
        output(&project, &format!("check {accept}"), 0);
        project.commit();
        project.write("application-dev.properties", "spring.kafka.bootstrap-servers=dev:9092\n");
        let first_line = "spring.kafka.producer.batch-size=1000\n";
        project
            .write("application.properties", first_line.to_owned() + &project.read("application.properties"));
        project.git(&["add", "."]);
        output(&project, QUIET_HOOK, 0);
        output(&project, "check", 0);

        project.write("ackward.toml", policy("3.0.2"));
        output(&project, "check", i32::from(accept == "--write-baseline"));
    }
}

#[test]
fn a_pattern_applies_to_the_id_that_streams_is_given() {
    let policy = policy("settings = { 'client.id' = { matches = '[a-z]+' } }");
    for (line, expected) in [("client.id=orders", "met"), ("client.id=orders_1", "not-met"), ("", "not-met")]
    {
        let text = format!("bootstrap.servers=k:9092\napplication.id=x\n{line}\n");
        assert_eq!(verdict(&[("ackward.toml", &policy), ("streams.properties", &text)]), expected, "{line}");
    }
}

#[test]
fn a_required_list_in_yaml_does_not_override_itself() {
    let policy = policy("settings = { 'bootstrap.servers' = { matches = 'a:9092,b:9092' } }");
    let text = "spring:\n  kafka:\n    bootstrap-servers:\n      - a:9092\n      - b:9092\n    producer:\n      acks: all\n";
    assert_eq!(verdict(&[("ackward.toml", &policy), ("src/main/resources/application.yml", text)]), "met");
}
