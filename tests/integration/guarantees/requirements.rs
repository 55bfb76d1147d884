//! Tests of `[[require]]`, `--require` and `--fail-on-unchecked`.

use super::{JAVA, PRODUCER, TEMPLATE, application_yml, findings, pom};
use crate::project::Project;

const REQUIRE: &str = "[[require]]\nguarantees = [\"idempotent\"]\n";

fn requirement_findings(files: &[(&str, &str)], flags: &str) -> Vec<String> {
    findings(&Project::repository(files), flags, "requirement")
}

#[test]
fn implicit_defaults_can_fail_a_requirement() {
    let binder = "spring.cloud.stream.kafka.binder.brokers=kafka\nspring.cloud.stream.bindings.a-out-0.destination=a\n";
    for (name, text, release) in [
        ("producer.properties", PRODUCER, "3.0.0"),
        ("producer.properties", "bootstrap.servers=k:1\nenable.idempotence=false\n", "3.9.1"),
        ("app.py", "from confluent_kafka import Producer\nProducer({'bootstrap.servers': 'k:1'})\n", "3.9.1"),
        ("application.properties", binder, "3.9.1"),
        ("streams.properties", "application.id=a\nbootstrap.servers=k:1\nacks=1\n", "3.9.1"),
    ] {
        let found =
            requirement_findings(&[("ackward.toml", REQUIRE), (name, text), ("pom.xml", &pom(release))], "");
        assert!(
            matches!(&found[..], [one] if one.starts_with("error requirement-not-met")),
            "{name}: {found:?}"
        );
    }
    assert!(
        requirement_findings(
            &[("ackward.toml", REQUIRE), ("producer.properties", PRODUCER)],
            "--client 3.9.1"
        )
        .is_empty()
    );
}

#[test]
fn requirements_apply_with_any_selection_and_are_inherited() {
    for (config, flags) in [
        ("", "--require idempotent"),
        ("extends = \"base.toml\"", ""),
        ("extends = \"base.toml\"", "--select duplicate-key"),
    ] {
        let files = [("ackward.toml", config), ("base.toml", REQUIRE), ("producer.properties", PRODUCER)];
        assert_eq!(requirement_findings(&files, &format!("--client 2.8.2 {flags}")).len(), 1, "{config}");
    }
}

#[test]
fn an_unknown_guarantee_fails_a_requirement_except_in_tests() {
    let reader = ("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=a\n");
    let open = JAVA.replace("BODY", "p.put(\"enable.idempotence\", \"true\"); p.putAll(extra);");
    for (name, text, expected) in [
        ("A.java", &*open, 1),
        ("producer.properties.j2", "bootstrap.servers={{ b }}\n{% if x %}\nacks=1\n{% endif %}\n", 1),
        ("templates/map.yaml", TEMPLATE, 1),
        ("src/test/java/A.java", &open, 0),
    ] {
        let found = requirement_findings(&[(name, text), reader], "--require idempotent");
        assert_eq!(found.len(), expected, "{name}: {found:?}");
        assert!(found.iter().all(|one| one.starts_with("warning requirement-not-proved")), "{found:?}");
    }
}

#[test]
fn paths_and_profiles_select_the_clients() {
    let config = format!("client = \"3.9.1\"\n{REQUIRE}paths = [\"payments/**\"]\nprofiles = [\"prod\"]\n");
    for (text, lines) in [
        (application_yml("1", &[("prod", "all")]), &[][..]),
        (application_yml("all", &[("dev", "1")]), &[]),
        (application_yml("1", &[("dev", "all")]), &[2]),
        (application_yml("all", &[("dev | prod", "1")]), &[5]),
    ] {
        let other = application_yml("0", &[]);
        let files = [
            ("ackward.toml", &*config),
            ("payments/application.yml", &text),
            ("logs/application.yml", &other),
        ];
        let expected =
            lines.iter().map(|line| format!("error requirement-not-met payments/application.yml:{line}"));
        assert_eq!(requirement_findings(&files, ""), expected.collect::<Vec<_>>(), "{text}");
    }
}

#[test]
fn settings_are_compared_by_their_effective_value() {
    for (settings, is_met) in [
        ("acks = \"all\"", true),
        ("acks = -1, \"enable.idempotence\" = true", true),
        ("\"security.protocol\" = [\"SASL_SSL\", \"SSL\"]", false),
        ("\"delivery.timeout.ms\" = { min = 120000 }", true),
        ("\"linger.ms\" = { max = 4 }", false),
        ("\"max.poll.records\" = 1", true),
    ] {
        let config = format!("client = \"3.9.1\"\n[[require]]\nsettings = {{ {settings} }}\n");
        let found = requirement_findings(&[("ackward.toml", &config), ("producer.properties", PRODUCER)], "");
        assert_eq!(found.len(), usize::from(!is_met), "{settings}: {found:?}");
    }
}

#[test]
fn the_fix_for_an_unmet_requirement_needs_unsafe_fixes() {
    let python = "from confluent_kafka import Producer\nProducer({'bootstrap.servers': 'k:1', 'enable.idempotence': False})\n";
    for (name, text, release) in [
        ("producer.properties", PRODUCER, "3.0.0"),
        ("application.yml", &application_yml("1", &[]), "3.9.1"),
        ("app.py", python, "3.9.1"),
    ] {
        let project = Project::repository(&[(name, text)]);
        let flags = format!("--client {release} --require idempotent --select requirement-not-met");
        project.run_line(&format!("check {flags} --fix")).assert_status(1);
        assert_eq!(project.read(name), text);
        assert_eq!(project.run_line(&format!("check {flags} --fix --unsafe-fixes")).status, 0, "{name}");
        assert_eq!(
            project.json(&format!("guarantees --client {release}"))["clients"][0]["guarantees"]["idempotent"],
            true
        );
    }
}

#[test]
fn an_unmet_requirement_can_be_suppressed_or_baselined() {
    let line = "enable.idempotence=false\n";
    let suppressed = format!("{PRODUCER}# ackward: ignore[requirement-not-met] metrics only\n{line}");
    let project = Project::repository(&[("ackward.toml", REQUIRE), ("producer.properties", &suppressed)]);
    project.run_line("check").assert_status(0);
    project.write("producer.properties", format!("{PRODUCER}{line}"));
    project.run_line("check").assert_status(1);
    project.run_line("check --write-baseline");
    project.run_line("check --baseline ackward-baseline.json").assert_status(0);
}

#[test]
fn invalid_requirements_are_rejected_with_their_location() {
    for (config, expected) in [
        (
            "[[require]]\nguarantees = [\"idempotnt\"]",
            "ackward.toml:2:15: unknown guarantee `idempotnt`; did you mean `idempotent`?",
        ),
        ("[[require]]\nsettings = { \"lingr.ms\" = 5 }", "did you mean `linger.ms`?"),
        ("[[require]]\nsettings = { \"ssl.key.password\" = \"x\" }", "is a secret"),
        ("[[require]]\npaths = [\"a\"]", "`guarantees`, `settings` or `min-client` is missing"),
        ("[[require]]\nguarantee = []", "did you mean `guarantees`?"),
        ("[[requires]]\nguarantees = []", "did you mean `require`?"),
    ] {
        let run = Project::repository(&[("ackward.toml", config), ("producer.properties", PRODUCER)])
            .run_line("check");
        assert!(run.status == 2 && run.err.contains(expected), "{config}: {}", run.err);
    }
    let run = Project::new().run_line("check --require idempotnt");
    assert!(run.status == 2 && run.err.contains("did you mean `idempotent`?"), "{}", run.err);
}

#[test]
fn an_unmatched_glob_is_reported_only_when_checking_the_whole_project() {
    let config = format!("{REQUIRE}paths = [\"paymnts/**\", \"payments/**\"]\n");
    let project =
        Project::repository(&[("ackward.toml", &config), ("payments/producer.properties", PRODUCER)]);
    let warnings = |line: &str| project.json(line)["findings"].to_string().matches("matches no file").count();
    assert_eq!([warnings("check"), warnings("check payments/producer.properties")], [1, 0]);
}

#[test]
fn fail_on_unchecked_reports_gaps_that_can_be_ignored_or_baselined() {
    let files = [("A.java", &*JAVA.replace("BODY", "p.putAll(extra);")), ("templates/map.yaml", TEMPLATE)];
    let project = Project::repository(&files);
    project.run_line("check --client 3.9.1").assert_status(0);
    assert_eq!(project.run_line("check --format github").out.matches("title=not checked").count(), 2);
    assert_eq!(project.run_line("check --format junit").out.matches("<skipped ").count(), 2);
    assert_eq!(findings(&project, "--fail-on-unchecked", "not-checked").len(), 2);
    assert_eq!(
        project.json("check --fail-on-unchecked")["not_checked"],
        project.json("check")["not_checked"]
    );
    let config =
        "fail-on-unchecked = true\n[[override]]\npaths = [\"templates/\"]\nignore = [\"not-checked\"]\n";
    project.write("ackward.toml", config);
    assert_eq!(findings(&project, "", "not-checked"), ["error not-checked A.java:7"]);
    project.run_line("check --write-baseline");
    project.run_line("check --baseline ackward-baseline.json").assert_status(0);
}

#[test]
fn a_misspelt_profile_is_reported() {
    let project = Project::repository(&[
        ("ackward.toml", "[[require]]\nprofiles = [\"prdo\", \"staging\"]\nguarantees = [\"acks-all\"]\n"),
        ("application.properties", "spring.kafka.producer.acks=all\n"),
        ("application-prod.properties", "spring.kafka.producer.acks=0\n"),
    ]);
    let found = project.json("check")["findings"].to_string();
    assert!(found.contains("`prdo`; did you mean `prod`?") && !found.contains("staging"), "{found}");
}

#[cfg(feature = "lsp")]
#[test]
fn the_editor_shows_a_requirement_that_is_not_met() {
    let project = Project::repository(&[("ackward.toml", "[[require]]\nguarantees = [\"idempotent\"]\n")]);
    let mut editor = crate::lsp::editor::Editor::new(project.path());
    editor.open("producer.properties", "bootstrap.servers=kafka:9092\nenable.idempotence=false\n");
    assert!(editor.diagnostic_codes("producer.properties").contains(&"requirement-not-met".to_owned()));
}

#[test]
fn requirements_apply_to_clients_used_only_in_code() {
    let run = |properties: &str, field: &str, guarantee: &str| {
        let code = format!("class Orders {{ {field}<String, String> orders; }}");
        let files =
            [("src/main/resources/application.properties", properties), ("src/main/java/Orders.java", &code)];
        Project::repository(&files).json(&format!("check --client 3.0.0 --require {guarantee}"))["findings"]
            .to_string()
    };
    let consumer = "spring.kafka.consumer.group-id=orders\n";
    assert!(run(consumer, "KafkaTemplate", "idempotent").contains("requirement-not-met"));
    assert!(!run(consumer, "Map", "idempotent").contains("requirement-"));
    let channel = "mp.messaging.outgoing.orders.connector=smallrye-kafka\n";
    assert!(run(channel, "KafkaTransactions", "transactional").contains("requirement-not-proved"));
}
