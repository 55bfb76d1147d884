//! The ways to make an exception to a requirement, those that must not work, and the advice that leads to them.

use super::pom;
use crate::project::{Project, unwrapped};

const REQUIRE: &str = "[[require]]\nguarantees = ['idempotent']\n";
const FILE: &str = "pay/producer.properties";
const NESTED: &str = "pay/ackward.toml";
const SPRING: &str = "pay/src/main/resources/application.properties";
const OFF: &str = "bootstrap.servers=k:1\nenable.idempotence=false\n";

fn project(selection: &str, files: &[(&str, &str)]) -> Project {
    Project::repository(
        &[&[("ackward.toml", &*format!("{REQUIRE}{selection}")), ("pay/pom.xml", &pom("3.9.1"))], files]
            .concat(),
    )
}

#[track_caller]
fn assert_run(project: &Project, line: &str, status: i32, expected: &str) {
    let run = project.run_line(line);
    let text = unwrapped(&format!("{} {}", run.out, run.err));
    assert!(run.status == status && text.contains(expected), "{}: {text}", run.status);
}

#[test]
fn a_nested_role_does_not_hide_a_client() {
    for role in ["admin", "consumer"] {
        let block = format!("[[override]]\npaths = ['*.properties']\nrole = '{role}'\n");
        let project = project("", &[(FILE, OFF)]);
        project.commit();
        project.write(NESTED, &block);
        assert_run(&project, "check", 1, "pay/ackward.toml changes its role from `producer`");
        project.write("ackward.toml", format!("{REQUIRE}{block}"));
        assert_run(
            &project,
            "check --fail-on error --diff-base HEAD",
            0,
            "a changed `role` removes the producer",
        );
    }
}

#[test]
fn an_inherited_requirement_must_hold_on_the_release_of_the_build() {
    let project = project(
        "",
        &[
            (FILE, "bootstrap.servers=k:1\nacks=all"),
            (NESTED, "[[override]]\npaths = ['*']\nclient = '3.7.1,kafka-python-latest'"),
        ],
    );
    assert_run(&project, "check", 0, "");
    project.write("pay/pom.xml", pom("2.8.2"));
    assert_run(&project, "check", 1, "a nested `client` replaces kafka-clients 2.8.2");
    project.write("pay/requirements.txt", "kafka-python==2.0.2");
    project.write("pay/a.py", "from kafka import KafkaProducer\nKafkaProducer(bootstrap_servers='k:1')");
    assert_run(&project, "check pay/a.py", 1, "a nested `client` replaces kafka-python");
}

#[test]
fn a_nested_file_does_not_rename_a_required_service() {
    for selection in
        ["services = ['pay']", "services = ['books']\n[[service]]\nname = 'books'\npaths = ['pay/**']"]
    {
        let project = project(
            selection,
            &[
                (SPRING, "spring.kafka.producer.acks=1"),
                (NESTED, "[[service]]\nname = 'other'\npaths = ['*']"),
            ],
        );
        assert_run(&project, "check pay", 1, "requirement-not-met");
    }
}

#[test]
fn a_comment_excepts_one_unread_client() {
    for (name, head, client) in [
        ("a.ts", "import {kafka} from './k';\n", "kafka.consumer({});\n"),
        ("a.py", "from faststream.kafka import KafkaBroker\n", "b = KafkaBroker('k:1')\n"),
        (
            "pay/src/main/java/L.java",
            "import org.springframework.kafka.annotation.*;\n",
            "class L { @KafkaListener(topics = \"a\") void on(String s) {} }\n",
        ),
    ] {
        let project = project("", &[(name, &format!("{head}{client}"))]);
        assert_run(&project, "check --require read-committed --add-suppressions=reviewed", 0, "suppressed");
        assert!(project.read(name).ends_with(&format!("read-committed] reviewed\n{client}")));
        assert_run(&project, "check --require manual-commit", 1, "was not checked");
        project.write(name, project.read(name) + client);
        if name == "a.ts" {
            assert_run(&project, "check --require read-committed", 1, "a.ts:4");
        }
    }
    let in_string = project("", &[("a.ts", "const s = `\nkafka.producer()`;\n")]);
    assert_run(&in_string, "check --add-suppressions=reviewed", 1, "no comment can be added");
}

#[test]
fn a_similar_profile_can_be_accepted() {
    let other = SPRING.replace(".prop", "-producer.prop");
    let project =
        project("profiles = ['prod']", &[(SPRING, "spring.kafka.producer.acks=all"), (&other, "x=1")]);
    let comment = "# ackward: ignore[requirement-not-proved] REASON";
    assert_run(&project, "check", 1, comment);
    assert_run(&project, "check --profile producer", 0, "required profile `prod` was not checked");
    project.write("ackward.toml", format!("{REQUIRE}{comment}\nprofiles = ['prod']"));
    assert_run(&project, "check", 0, "1 finding was suppressed");
    project.write(SPRING, "spring.kafka.producer.acks=1");
    assert_run(&project, "check", 1, "requirement-not-met");
}

#[test]
fn an_empty_selection_shows_its_glob_and_its_cause() {
    let project = project("paths = ['./pay/**']", &[(FILE, OFF), (NESTED, "root = true")]);
    assert_run(
        &project,
        "check",
        1,
        "`./pay/**` matches only clients that `root = true` in pay/ackward.toml",
    );
    project.write(
        "ackward.toml",
        format!("service = [{{ name = 'a', paths = ['x/**'], env = {{ A = 'hunter2' }} }}]\n{REQUIRE}"),
    );
    assert_run(&project, "check", 1, "= ['x/**']");
    assert!(!project.run_line("check").out.contains("hunter2"));
}

#[test]
fn a_conflict_or_a_syntax_error_is_one_finding() {
    let project = project("", &[(FILE, "bootstrap.servers=k:1\nacks=all\nenable.idempotence=true")]);
    project.commit();
    project.write(FILE, project.read(FILE).replace("=all", "=1"));
    assert_run(&project, "check --require acks-all --diff-base HEAD", 1, "1 error in");
    project.write(
        "pay/src/main/resources/application.yml",
        "spring:\n  kafka:\n    producer:\n      acks: [1\n  x: {",
    );
    assert_run(&project, "check pay/src", 1, "1 error in");
}

#[test]
fn the_help_names_each_value_and_an_exception_counts_once() {
    let project = project(
        "",
        &[(FILE, &format!("{OFF}acks=1")), ("producer.properties", "bootstrap.servers=k:1\nacks=all")],
    );
    assert_run(&project, "check pay", 1, "set acks=all and enable.idempotence=true");
    assert_run(&project, "check producer.properties", 1, "set enable.idempotence=true, or name the release");
    project.write(FILE, "bootstrap.servers=k:1\nacks=1");
    assert_run(
        &project,
        "check pay --add-suppressions=metrics",
        0,
        "(with acks=1) on kafka-clients 3.9.1. 1 finding was suppressed",
    );
}

#[test]
fn an_exception_for_another_value_is_new() {
    let text = "acks=all\n# ackward: ignore[requirement-not-met] mutual TLS\nsecurity.protocol=SSL";
    let project = project("settings = { 'security.protocol' = 'SASL_SSL' }", &[(FILE, text)]);
    project.commit();
    project.write(FILE, text.replace("=SSL", "=PLAINTEXT"));
    assert_run(&project, "check --diff-base HEAD --format markdown", 0, "mutual TLS");
}
