//! `client-from` takes the release from each service's own file.

use super::{QUIET_HOOK, SAFE, assert_has, output};
use crate::{
    hook::staged,
    project::{Project, failing},
};

const POLICY: (&str, &str) =
    ("ackward.toml", "client = '3.9.1'\nclient-from = { file = 'service.yaml', key = 'kafka.client' }\n");
const CLIENT: (&str, &str) = ("orders/prod/producer.properties", SAFE);
const OLD: (&str, &str) = ("orders/service.yaml", "kafka:\n  client: 3.0.0\n");
const NEW: (&str, &str) = ("orders/service.yaml", "kafka:\n  client: 3.9.1\n");
const BUG: &str = "idempotence-default-not-applied producer.properties";

/// Returns the release of each client, sorted by path.
fn releases(project: &Project, flags: &str) -> Vec<String> {
    let report = project.json(&format!("guarantees {flags}"));
    report["clients"]
        .as_array()
        .unwrap()
        .iter()
        .map(|client| client["release"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn each_format_gives_its_value_as_text() {
    for (file, key, text, line) in [
        ("service.yaml", "kafka.client", "\u{feff}name: a\r\nkafka:\r\n  client: \"3.0.0\" # old\r\n", 3),
        ("service.yml", "kafka.client", "kind: Other\n---\nkafka.client: 3.0.0\n", 3),
        ("service.yaml", "kafka.client", "base: &base {client: 3.0.0}\nkafka: {<<: *base}\n", 1),
        ("deploy/service.json", "kafka.client", "\u{feff}{\"kafka\": {\n\"client\": \"3.0.0\"}}", 2),
        ("gradle.properties", "kafkaVersion", "a=b\nkafkaVersion = 3.0.0 \n", 2),
        (".env", "KAFKA_CLIENT", "export KAFKA_CLIENT='3.0.0'\n", 1),
    ] {
        let policy = format!("client-from = {{ file = '{file}', key = '{key}' }}\n");
        let project =
            Project::repository(&[("ackward.toml", &policy), CLIENT, (&format!("orders/{file}"), text)]);
        assert_eq!(releases(&project, ""), ["3.0.0"], "{text}");
        for command in ["effective", "check --show-settings"] {
            assert_has(
                &output(&project, &format!("{command} {}", CLIENT.0), 0),
                &format!("orders/{file}:{line}"),
            );
        }
    }
}

#[test]
fn the_nearest_file_comes_after_an_override_and_before_client() {
    let mut files = vec![POLICY, CLIENT, OLD, ("pay/producer.properties", SAFE)];
    assert_eq!(releases(&Project::repository(&files), ""), ["3.0.0", "3.9.1"]);
    assert_eq!(releases(&Project::repository(&files), "--client 4.0.0"), ["4.0.0", "4.0.0"]);

    files.extend([("service.yaml", "kafka.client: 3.8.1\n"), ("orders/ackward.toml", "client = '3.7.2'\n")]);
    assert_eq!(releases(&Project::repository(&files), ""), ["3.0.0", "3.8.1"]);

    files.push(("pay/ackward.toml", "[[override]]\npaths = ['*']\nclient = '2.8.2'\n"));
    assert_eq!(releases(&Project::repository(&files), ""), ["3.0.0", "2.8.2"]);
}

#[test]
fn a_known_build_is_checked_too() {
    let build =
        ("orders/build.gradle", "dependencies { implementation 'org.apache.kafka:kafka-clients:3.0.0' }\n");
    assert_has(&failing(&Project::repository(&[POLICY, CLIENT, NEW, build]), "check").concat(), BUG);
}

#[test]
fn an_inventory_names_services() {
    let policy = "client = '3.9.1'\nclient-from = { file = 'services.yaml', key = '{service}.kafka' }\n\
                  [[service]]\nname = 'billing'\npaths = ['b/**']\n\
                  [[properties]]\nfiles = ['d/{service}.properties']\n";
    let project = Project::repository(&[
        ("ackward.toml", policy),
        (
            "services.yaml",
            "shop: {kafka: 3.1.2}\nbilling: {kafka: 3.2.3}\nmail: {kafka: 3.3.2}\norders: {kafka: 3.4.1}\nc: {kafka: 2.8.2}\n",
        ),
        ("a/application.properties", "spring.application.name=shop\nspring.kafka.producer.acks=all\n"),
        ("b/producer.properties", SAFE),
        ("c/application.properties", "spring.application.name=unlisted\nspring.kafka.producer.acks=all\n"),
        ("d/mail.properties", SAFE),
        CLIENT,
    ]);
    assert_eq!(releases(&project, ""), ["3.1.2", "3.2.3", "3.9.1", "3.3.2", "3.4.1"]);
}

#[test]
fn the_hook_and_upgrade_see_the_release_change() {
    let project = staged(&[POLICY, CLIENT, NEW], &[OLD]);
    assert_has(&output(&project, QUIET_HOOK, 1), "3.0.0");
    assert_has(&failing(&project, "check orders/service.yaml").concat(), BUG);
    assert_has(&project.run_line("upgrade --to 3.9.1").completed().out, "3.0.0");

    // A commit that corrects the file does not fail on its base.
    let broken = staged(&[POLICY, CLIENT, (OLD.0, "kafka: [\n")], &[NEW]);
    output(&broken, QUIET_HOOK, 0);

    let removed = staged(&[POLICY, CLIENT, NEW], &[("ackward.toml", "client = '3.9.1'\n")]);
    assert_has(&output(&removed, QUIET_HOOK, 0), "gate weakened: `client-from` is removed or edited");
}

#[test]
fn a_nested_policy_inherits_the_file_and_cannot_overrule_it() {
    let policy = "client = '3.0.0'\nclient-from = { file = 'service.yaml', key = 'kafka.client' }\n\
                  [[require]]\nguarantees = ['idempotent']\n";
    let policy = ("ackward.toml", policy);
    output(&Project::repository(&[policy, CLIENT, NEW, ("orders/ackward.toml", "")]), "check", 0);

    let own = ("orders/ackward.toml", "client-from = { file = 'own.yaml', key = 'v' }\n");
    let project = Project::repository(&[policy, CLIENT, OLD, own, ("orders/own.yaml", "v: 3.9.1\n")]);
    assert_has(&failing(&project, "check").concat(), "requirement-not-proved producer.properties");
}

#[test]
fn a_key_that_gives_no_release_fails_the_whole_project() {
    for text in
        ["kafka:\n  version: 3.0.0\n", "name: {{ .Values.name }}\n{{- if .Values.a }}\nb: c\n{{- end }}\n"]
    {
        let project = Project::repository(&[POLICY, CLIENT, (OLD.0, text)]);
        assert_eq!(failing(&project, "check"), ["requirement-not-proved ackward.toml:2"]);
        output(&project, "check orders", 0);
        output(&project, "check --client 3.9.1", 0);
    }
}

#[test]
fn bad_input_is_an_error_at_its_line() {
    for (text, error) in [
        ("kafka:\n  client: 3.10\n", "orders/service.yaml:2: 3.10 is not a known release"),
        ("kafka:\n  client:\n", "orders/service.yaml:2: `kafka.client` must be a release"),
        ("kafka:\n  client: [3.9.1]\n", "orders/service.yaml:2: `kafka.client` must be a release"),
        ("kafka:\n\tclient: 'a\n", "cannot read the release for `client-from`"),
    ] {
        assert_has(&output(&Project::repository(&[POLICY, CLIENT, (OLD.0, text)]), "check", 2), error);
    }
    for table in
        ["file = 'a.txt', key = 'k'", "file = '../a.yaml', key = 'k'", "file = 'a.yaml', key = '{env}'"]
    {
        let policy = format!("client-from = {{ {table} }}\n");
        assert_has(
            &output(&Project::repository(&[("ackward.toml", &policy), CLIENT]), "check", 2),
            "ackward.toml:1:",
        );
    }
}

#[cfg(feature = "lsp")]
#[test]
fn the_editor_sees_the_file_change() {
    let project = Project::repository(&[POLICY, CLIENT, NEW]);
    let mut editor = crate::lsp::editor::Editor::new(project.path());
    editor.open(CLIENT.0, CLIENT.1);
    assert!(editor.diagnostic_codes(CLIENT.0).is_empty());

    project.write(OLD.0, OLD.1);
    let changes = serde_json::json!({ "changes": [{ "uri": editor.uri(OLD.0), "type": 2 }] });
    editor.notify("workspace/didChangeWatchedFiles", &changes);
    assert_eq!(editor.diagnostic_codes(CLIENT.0), ["idempotence-default-not-applied"]);
}

#[test]
fn each_container_of_one_file_has_its_own_release() {
    let container = |name| {
        format!(
            "  {name}:\n    image: example/{name}\n    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: all\n"
        )
    };
    let project = Project::repository(&[
        (
            "ackward.toml",
            "client-from = { file = 'services.yaml', key = '{service}' }\n[[require]]\nmin-client = '3.2.0'\n",
        ),
        ("services.yaml", "billing: 3.1.2\norders: 3.9.1\n"),
        ("compose.yaml", &format!("services:\n{}{}", container("billing"), container("orders"))),
    ]);
    assert_eq!(releases(&project, ""), ["3.1.2", "3.9.1"]);
    assert_eq!(failing(&project, "check"), ["requirement-not-met compose.yaml:5"]);
}

fn map(name: &str, file: &str, lines: &[&str]) -> String {
    let lines = lines.join("\n    ");
    format!(
        "---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\ndata:\n  {file}: |\n    {lines}\n"
    )
}

fn java(name: &str) -> String {
    map(name, "producer.properties", &["bootstrap.servers=k:9092", "acks=all"])
}

const INVENTORY: &str = "client = '3.9.1'\nclient-from = { file = 'services.yaml', key = '{service}' }\n";
const IDEMPOTENT: &str = "[[require]]\nguarantees = ['idempotent']\n";

#[test]
fn a_service_that_shares_its_file_is_judged_as_it_is_alone() {
    for (release, status) in [("3.8.1", 0), ("2.8.1", 1), ("librdkafka-2.6.1", 1), ("4.99.0", 1)] {
        for maps in [java("mail"), java("orders") + &java("mail")] {
            let project = Project::repository(&[
                ("ackward.toml", &format!("{INVENTORY}{IDEMPOTENT}")),
                ("services.yaml", &format!("orders: 3.9.1\nmail: {release}\n")),
                ("maps.yaml", &maps),
            ]);
            output(&project, "check", status);
        }
    }
}

#[test]
fn each_service_of_one_file_upgrades_from_its_own_release() {
    let project = Project::repository(&[
        ("ackward.toml", INVENTORY),
        ("services.yaml", "orders: 3.9.1\nmail: 2.8.1\n"),
        ("maps.yaml", &(java("orders") + &java("mail"))),
    ]);
    assert_has(&output(&project, "upgrade --to 3.1.0", 1), "3.9.1");
    project.commit();
    assert_has(&output(&project, "upgrade --from-base HEAD", 2), "several services");
}

#[test]
fn a_new_service_in_an_old_file_must_meet_a_requirement() {
    let policy = format!("client = '2.8.1'\n{IDEMPOTENT}");
    let before = [("ackward.toml", &*policy), ("maps.yaml", &java("orders"))];
    let text = output(&staged(&before, &[("maps.yaml", &(java("orders") + &java("mail")))]), QUIET_HOOK, 1);
    assert_has(&text, "new only for mail");
    assert!(!text.contains("load this line"), "{text}");
    output(&staged(&before, &[("maps.yaml", &java("renamed"))]), QUIET_HOOK, 0);
}

#[test]
fn the_inventory_replaces_client_for_every_kind_of_client_in_one_file() {
    let spring = map("shop", "application.properties", &["spring.kafka.producer.acks=all"]);
    let native = map("logs", "librdkafka.properties", &["group.id=logs", "enable.auto.offset.store=false"]);
    let project = Project::repository(&[
        (
            "ackward.toml",
            "client = '3.0.0,librdkafka-2.3.0'\nclient-from = { file = 'services.yaml', key = '{service}' }\n",
        ),
        ("services.yaml", "billing: 3.9.1\nshop: 3.8.1\nlogs: librdkafka-2.6.1\n"),
        ("maps.yaml", &[java("billing"), java("unlisted"), spring, native].concat()),
    ]);
    let mut found = releases(&project, "");
    found.sort();
    assert_eq!(found, ["2.6.1", "3.0.0", "3.8.1", "3.9.1"]);
    assert_eq!(failing(&project, "check"), ["idempotence-default-not-applied maps.yaml:18"]);
}

#[test]
fn the_hook_blames_the_service_whose_release_changes() {
    let maps = java("orders") + &java("mail");
    let project = staged(
        &[
            ("ackward.toml", INVENTORY),
            ("services.yaml", "orders: 3.9.1\nmail: 3.0.0\n"),
            ("maps.yaml", &maps),
        ],
        &[("services.yaml", "orders: 3.0.0\nmail: 3.0.0\n")],
    );
    assert_eq!(
        failing(&project, QUIET_HOOK),
        ["guarantee-lost maps.yaml:9", "idempotence-default-not-applied maps.yaml:9"]
    );
}

#[test]
fn an_upgrade_from_a_base_does_not_hide_the_change_of_the_newer_image() {
    let compose = |tags: [&str; 2]| {
        let service = |name: &str, tag: &str| {
            format!(
                "  {name}:\n    image: confluentinc/cp-kafka-connect:{tag}\n    environment:\n      CONNECT_BOOTSTRAP_SERVERS: k:9092\n      CONNECT_GROUP_ID: {name}\n"
            )
        };
        format!("services:\n{}{}", service("a", tags[0]), service("b", tags[1]))
    };
    for (before, after, is_refused) in [
        (["6.2.0", "7.9.0"], ["6.2.0", "8.0.0"], true),
        (["6.2.0", "7.9.0"], ["6.2.0", "7.9.0"], false),
        (["7.9.0", "7.9.0"], ["8.0.0", "8.0.0"], false),
    ] {
        let project = staged(&[("compose.yaml", &compose(before))], &[("compose.yaml", &compose(after))]);
        let run = project.run_line("upgrade --from-base HEAD");
        assert_eq!(run.err.contains("different releases"), is_refused, "{}", run.err);
    }

    let before = [("ackward.toml", "client = '3.9.1'\n"), ("compose.yaml", &compose(["7.9.0"; 2]))];
    let project = staged(&before, &[("ackward.toml", "client = '4.0.0'\n")]);
    assert_has(&project.run_line("upgrade --from-base HEAD").completed().out, "3.9.1 to 4.0.0");
}
