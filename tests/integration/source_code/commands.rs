//! Fixes, suppressions, baselines and the other commands on source code.

use std::process::Command;

use super::support::{reported_rules, sender_class};
use crate::project::Project;

const WEAK: &str = r#"props.put("acks", "1");"#;

fn sender_project(statements: &str) -> Project {
    Project::with(&[("Sender.java", &sender_class(statements))])
}

#[test]
fn fixes_replace_only_literals_and_keep_the_type_valid() {
    let unchanged = |statements| (statements, statements);
    for (before, after) in [
        (r#"props.put("compression.type", "GZIP");"#, r#"props.put("compression.type", "gzip");"#),
        (r#"props.put("lingr.ms", 5);"#, r#"props.put("linger.ms", 5);"#),
        unchanged(r#"props.put("max.reqest.size", 5L);"#),
        unchanged(r#"String codec = "GZIP"; props.put("compression.type", codec);"#),
        unchanged(r#"props.put("producer.type", "sync");"#),
    ] {
        let project = sender_project(before);
        assert!(!reported_rules(&project, "").is_empty(), "{before}");
        project.json("check --client 3.9.1 --fix --unsafe-fixes");
        assert_eq!(project.read("Sender.java"), sender_class(after));
    }
}

#[test]
fn a_comment_above_or_after_a_put_call_suppresses_its_finding() {
    let comment = "// ackward: ignore[misspelt-key] read by our interceptor";
    let write = r#"props.put("lingr.ms", 5);"#;
    assert!(reported_rules(&sender_project(&format!("{comment}\n{write}")), "").is_empty());
    assert!(reported_rules(&sender_project(&format!("{write} {comment}")), "").is_empty());
    assert_eq!(
        reported_rules(&sender_project(&format!("String text = \"{comment}\";\n{write}")), ""),
        ["misspelt-key"]
    );
}

#[test]
fn removing_an_unused_comment_keeps_the_code_on_its_line() {
    let write = r#"props.put("linger.ms", 5);"#;
    let project = sender_project(&format!("{write} // ackward: ignore[misspelt-key] no longer"));
    project.json("check --client 3.9.1 --fix --unsafe-fixes");
    assert_eq!(project.read("Sender.java"), sender_class(write));
}

#[test]
fn a_baseline_and_a_base_commit_hide_only_known_findings() {
    let project = sender_project(WEAK);
    for command in ["init -q", "add .", "-c user.name=test -c user.email=test@example.test commit -qm base"] {
        assert!(
            Command::new("git")
                .current_dir(project.path())
                .args(command.split(' '))
                .status()
                .unwrap()
                .success()
        );
    }
    project.json("check --client 3.9.1 --write-baseline known.json");
    project.write("Sender.java", sender_class(&format!("props.put(\"lingr.ms\", 5);\n{WEAK}")));
    assert_eq!(reported_rules(&project, "--baseline known.json"), ["misspelt-key"]);
    assert_eq!(reported_rules(&project, "--diff-base HEAD"), ["misspelt-key"]);
}

#[test]
fn a_finding_in_shared_settings_is_reported_for_either_file() {
    let project = sender_project("Shared.fill(props);");
    project
        .write("Shared.java", r#"class Shared { static void fill(Properties p) { p.put("lingr.ms", 5); } }"#);
    for file in ["Sender.java", "Shared.java"] {
        assert_eq!(reported_rules(&project, file), ["misspelt-key"], "{file}");
    }
}

#[test]
fn effective_shows_one_client_for_each_branch() {
    let report = sender_project(r#"props.put("linger.ms", flag ? 1 : 2 * 3);"#)
        .json("effective Sender.java --client 3.9.1 --keys linger.ms");
    let files = report["files"].as_array().unwrap().iter();
    let values: Vec<_> =
        files.map(|file| file["clients"][0]["settings"][0]["value"].as_str().unwrap()).collect();
    assert_eq!(values, ["1", "6"]);
}

#[test]
fn upgrade_and_diff_read_source_code() {
    let project = sender_project(r#"props.put("max.in.flight.requests.per.connection", 9);"#);
    let upgrade = project.json("upgrade Sender.java --from 3.9.1 --to 4.0.0").to_string();
    assert!(upgrade.contains("idempotence-needs-in-flight-5"), "{upgrade}");
    project.write("Other.java", sender_class(r#"props.put("linger.ms", 4321);"#));
    let diff = project.json("diff Sender.java Other.java --client 3.9.1").to_string();
    assert!(diff.contains("4321"), "{diff}");
}

#[test]
fn effective_agrees_with_check_that_a_client_without_serializers_fails() {
    let code = r#"var p = new Properties(); p.put("bootstrap.servers", "b:9092"); new KafkaProducer<>(p);"#;
    let effective = Project::with(&[("Sender.java", code)]).json("effective --client 3.9.1");
    assert_eq!(effective["files"][0]["clients"][0]["construction"]["reason"], "missing");
}

#[test]
fn test_paths_are_detected_by_whole_words() {
    let code = sender_class(r#"props.put("acks", "1");"#);
    let is_reported =
        |path| !reported_rules(&Project::with(&[("pom.xml", "<project/>"), (path, &code)]), "").is_empty();
    for path in [
        "src/attestation/A.java",
        "src/latest/java/A.java",
        "src/it/acme/A.java",
        "app/AUDIT.java",
        "src/main/java/ATest.java",
    ] {
        assert!(is_reported(path), "{path}");
    }
    for path in [
        "src/test/java/A.java",
        "src/it/java/A.java",
        "src/it/scala-2.13/A.java",
        "src/integrationTest/java/A.java",
        "src/e2e-tests/java/A.java",
        "src/testFixtures/java/A.java",
        "src/itest/java/A.java",
        "app/SenderIT.java",
        "app/S3IT.java",
        "app/DLQTest.java",
    ] {
        assert!(!is_reported(path), "{path}");
    }
}
