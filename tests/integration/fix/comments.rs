//! `--add-suppressions` writes only harmless comments, and reports the findings that it leaves.

use crate::project::{Project, unwrapped};

const SUPPRESS: &str = "--client 3.9.1 --add-suppressions=accepted";
const COMMENT: &str = "# ackward: ignore[idempotence-silently-off] accepted\n";

/// A ConfigMap with a finding in a value that may be JAAS text, in which `#` starts no comment.
const JAAS_MAP: &str = "apiVersion: v1\nkind: ConfigMap\ndata:\n  jaas.properties: |\n    bootstrap.servers=k:9092\n    acks=1\n";

#[test]
fn a_yaml_value_gets_no_comment_whatever_the_file_is_named() {
    for (name, start) in
        [("map.yaml", "---\n"), ("Kustomization", "---\n"), ("map", "---\n"), ("map.txt", "")]
    {
        let text = format!("{start}{JAAS_MAP}");
        let project = Project::repository(&[(name, &text)]);

        project.run_line(&format!("{SUPPRESS} {name}")).assert_status(1);
        assert_eq!(project.read(name), text);
    }
}

#[test]
fn a_harmful_comment_does_not_block_the_others_in_its_file() {
    let start = format!("{JAAS_MAP}  producer.properties: |\n    bootstrap.servers=k:9092\n");
    let project = Project::repository(&[("map.yaml", &format!("{start}    acks=1\n"))]);

    project.run_line(SUPPRESS).assert_status(1);
    assert_eq!(project.read("map.yaml"), format!("{start}    {COMMENT}    acks=1\n"));
}

#[test]
fn a_file_that_already_has_a_gap_gets_its_comment() {
    let import = "spring.config.import=vault://\n";
    let acks = "spring.kafka.producer.acks=1\n";
    let project = Project::repository(&[("application.properties", &format!("{import}{acks}"))]);

    project.run_line(SUPPRESS).assert_status(0);
    assert_eq!(project.read("application.properties"), format!("{import}{COMMENT}{acks}"));
}

#[test]
fn a_comment_that_would_stop_a_file_from_being_checked_is_left_out() {
    // One more line would exceed the limit.
    let longest = format!("acks=1{}", "\n".repeat(1_000_000));
    let project =
        Project::repository(&[("a/producer.properties", &longest), ("b/producer.properties", "acks=1\n")]);

    project.run_line(SUPPRESS).assert_status(1);
    assert_eq!(project.read("a/producer.properties").len(), longest.len());
    assert_eq!(project.read("b/producer.properties"), format!("{COMMENT}acks=1\n"));
}

#[test]
fn only_the_named_files_get_comments() {
    let base = "spring.kafka.producer.acks=1\n";
    let project = Project::repository(&[
        ("application.properties", base),
        ("application-prod.properties", "spring.kafka.producer.retries=5\n"),
    ]);

    project.run_line(&format!("{SUPPRESS} application-prod.properties")).assert_status(1);
    assert_eq!(project.read("application.properties"), base);
}

#[test]
fn comments_cannot_be_added_to_standard_input() {
    let run = Project::new().pipe(b"acks=1\n", &["--client", "3.9.1", "--add-suppressions=accepted", "-"]);

    run.assert_status(2);
    assert!(unwrapped(&run.err).contains("cannot add suppression comments to standard input"), "{}", run.err);
}

#[test]
fn a_finding_without_a_comment_is_reported_if_it_fails_the_run() {
    let connector = r#"{"name":"a","config":{"connector.class":"a.ASinkConnector","topics":"a","consumer.override.max.poll.record":"9"}}"#;
    let note = "sink.json: no comment can be added for 1 finding (JSON has no comments)";

    for (severity, threshold, is_reported) in [
        ("warning", "warning", true),
        ("warning", "error", false),
        ("info", "info", true),
        ("info", "warning", false),
    ] {
        let config = format!("[severity]\nmisspelt-key = '{severity}'\n");
        let project = Project::repository(&[("ackward.toml", &config), ("sink.json", connector)]);

        let messages =
            unwrapped(&project.run_line(&format!("{SUPPRESS} --fail-on {threshold}")).completed().err);
        assert_eq!(messages.contains(note), is_reported, "{severity} {threshold}: {messages}");
    }
}

#[test]
fn only_a_run_without_findings_or_a_base_suggests_a_base() {
    let project = Project::with(&[("producer.properties", "bootstrap.servers=k:9092\nacks=all\n")]);
    project.commit();

    for (acks, flags, is_suggested) in
        [("all", "", true), ("all", "--diff-base HEAD", false), ("1", "", false)]
    {
        project.write("producer.properties", format!("bootstrap.servers=k:9092\nacks={acks}\n"));

        let run = project.run_line(&format!("{SUPPRESS} {flags}"));
        run.assert_status(0);
        assert_eq!(unwrapped(&run.err).contains("add --diff-base HEAD"), is_suggested, "{}", run.err);
    }
}
