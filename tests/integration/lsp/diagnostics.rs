//! Diagnostics are updated when unsaved buffers, files on disk or project settings change.

use serde_json::json;

use super::{
    Editor, NONE, PRODUCER, SILENTLY_OFF,
    editor::{BINARY, byte_range},
    start_editor,
};
use crate::project::Project;

const BASE: &str = "application.properties";
const PROFILE: &str = "application-prod.properties";
const PROFILE_TEXT: &str = "spring.kafka.producer.acks=1\n";
const NOT_IDEMPOTENT: &str = "spring.kafka.producer.properties.enable.idempotence=false\n";
const RETRIES: &str = "spring.kafka.producer.retries=5\n";

#[test]
fn diagnostics_of_an_unsaved_file_are_published_and_cleared() {
    let (_project, mut editor) = start_editor(&[]);
    for name in
        ["new größe #1%/producer.properties", "untitled:Untitled-1", "git:/a/producer.properties?HEAD"]
    {
        editor.open(name, "acks=1\n");
        assert_eq!(editor.diagnostic_codes(name), SILENTLY_OFF, "{name}");
        let version = editor.change(name, "acks=all\nenable.idempotence=true\n");
        let published = editor.wait_for(|message| message["params"]["version"] == version);
        assert_eq!(
            published["params"],
            json!({ "uri": editor.uri(name), "version": version, "diagnostics": [] })
        );
        editor.change(name, "acks=1\n");
        assert_eq!(editor.diagnostic_codes(name), SILENTLY_OFF);
        editor.close(name);
        assert_eq!(editor.diagnostic_codes(name), NONE);
    }
}

#[test]
fn an_unsaved_base_file_updates_open_and_closed_profiles() {
    let (_project, mut editor) = start_editor(&[(BASE, NOT_IDEMPOTENT), (PROFILE, PROFILE_TEXT)]);
    for _ in ["closed", "open"] {
        editor.open(BASE, NOT_IDEMPOTENT);
        let saved = editor.diagnostic_codes(PROFILE);
        assert_ne!(saved, SILENTLY_OFF);
        editor.change(BASE, RETRIES);
        assert_eq!(editor.diagnostic_codes(PROFILE), SILENTLY_OFF);
        editor.close(BASE);
        assert_eq!(editor.diagnostic_codes(PROFILE), saved);
        editor.open(PROFILE, PROFILE_TEXT);
    }
}

#[test]
fn unsaved_build_and_project_files_update_diagnostics() {
    let pom = "<project><dependencies><dependency><groupId>org.apache.kafka</groupId>\
        <artifactId>kafka-clients</artifactId><version>3.9.1</version></dependency></dependencies></project>";
    let (_project, mut editor) =
        start_editor(&[("ackward.toml", ""), ("pom.xml", pom), ("other.properties", "acks=7")]);
    editor.open(PRODUCER, "max.in.flight.requests.per.connection=6\n");
    assert_eq!(editor.diagnostic_codes(PRODUCER), ["idempotence-silently-off-by-in-flight"]);
    editor.open("pom.xml", &pom.replace("3.9.1", "4.0.0"));
    assert_eq!(editor.diagnostic_codes(PRODUCER), ["idempotence-above-five-in-flight"]);
    assert_eq!(editor.diagnostic_codes("other.properties"), NONE);
    editor.open("ackward.toml", "[[override]]\npaths = ['*']\nclient = \"2.8.2\"\n");
    assert_eq!(editor.diagnostic_codes(PRODUCER), ["reordering-possible"]);
    editor.change("ackward.toml", "exclude = [\"prod*\"]\n");
    assert_eq!(editor.diagnostic_codes(PRODUCER), NONE);
}

#[test]
fn code_is_rechecked_when_a_file_that_it_uses_changes() {
    let constant = "class Limits { static final String ACKS = \"VALUE\"; }";
    for (statement, name, text) in [
        ("p.put(\"acks\", Limits.ACKS);", "src/main/java/Limits.java", constant),
        (
            "p.put(\"acks\", acks);",
            "src/main/resources/application.properties",
            "spring.application.name=a\nmy.level=VALUE",
        ),
        (
            "p.load(A.class.getResourceAsStream(\"/a.properties\"));",
            "src/main/resources/a.properties",
            "acks=VALUE",
        ),
    ] {
        let (_project, mut editor) = start_editor(&[]);
        let java = "src/main/java/A.java";
        let code = format!(
            "import org.apache.kafka.clients.producer.KafkaProducer;\n\
            import org.springframework.beans.factory.annotation.Value;\n\
            class A {{ @Value(\"${{my.level}}\") String acks; void a() {{ var p = new java.util.Properties();\n\
            {statement} p.put(\"enable.idempotence\", true); new KafkaProducer<>(p); }} }}"
        );
        editor.open(java, &code);
        let has_conflict = |editor: &mut Editor| {
            [editor.diagnostic_codes(java), editor.diagnostic_codes(name)]
                .concat()
                .contains(&"idempotence-without-acks-all".into())
        };
        assert!(!has_conflict(&mut editor), "{name}");
        for value in ["1", "all", "1"] {
            editor.open(name, &text.replace("VALUE", value));
            assert_eq!(has_conflict(&mut editor), value == "1", "{name}");
        }
        editor.close(name);
        assert!(!has_conflict(&mut editor), "{name}");
    }
}

#[test]
fn disk_changes_are_picked_up_on_a_watcher_event_or_save() {
    let (project, mut editor) = start_editor(&[]);
    editor.open(PROFILE, PROFILE_TEXT);
    assert_eq!(editor.diagnostic_codes(PROFILE), SILENTLY_OFF);
    assert_eq!(editor.count_messages("client/registerCapability"), 1);
    for (kind, text) in [(1, Some(NOT_IDEMPOTENT)), (2, Some(RETRIES)), (2, Some(NOT_IDEMPOTENT)), (3, None)]
    {
        match text {
            Some(text) => project.write(BASE, text.as_bytes()),
            None => std::fs::remove_file(project.path().join(BASE)).unwrap(),
        }
        let changes = json!({ "changes": [{ "uri": editor.uri(BASE), "type": kind }] });
        editor.notify("workspace/didChangeWatchedFiles", &changes);
        assert_eq!(editor.diagnostic_codes(PROFILE) == SILENTLY_OFF, text != Some(NOT_IDEMPOTENT), "{kind}");
    }
    project.write(BASE, NOT_IDEMPOTENT.as_bytes());
    editor.notify("textDocument/didSave", &json!({ "textDocument": { "uri": editor.uri(PROFILE) } }));
    assert_ne!(editor.diagnostic_codes(PROFILE), SILENTLY_OFF);
}

#[test]
fn a_changed_source_file_changes_the_finding_of_a_misspelt_key() {
    const SETTINGS: &str = "src/main/resources/consumer.properties";
    const CODE: &str = "src/main/java/Batch.java";
    let [reads, ignores] =
        ["class Batch { int n = file.getProperty(\"max.poll.record\"); }", "class Batch {}"];
    let (project, mut editor) = start_editor(&[("pom.xml", "<project/>"), (CODE, ignores)]);
    let text = "bootstrap.servers=k:9092\ngroup.id=g\nmax.poll.record=5\n";
    // The second check of an unchanged module does not read its files, but still depends on them.
    let is_reported = |editor: &mut Editor| {
        let before_edit = editor.diagnostic_codes(SETTINGS);
        editor.change(SETTINGS, text);
        assert_eq!(editor.diagnostic_codes(SETTINGS), before_edit);
        before_edit.contains(&"misspelt-key".into())
    };
    editor.open(SETTINGS, text);
    assert!(is_reported(&mut editor));
    editor.open(CODE, ignores);
    for code in [reads, ignores, reads] {
        editor.change(CODE, code);
        assert_eq!(is_reported(&mut editor), code == ignores, "{code} in the editor");
    }
    editor.close(CODE);
    assert!(is_reported(&mut editor));
    for (name, kind, code) in
        [(CODE, 2, reads), (CODE, 2, ignores), ("src/main/java/new/Batch.java", 1, reads)]
    {
        project.write(name, code);
        editor.notify(
            "workspace/didChangeWatchedFiles",
            &json!({ "changes": [{ "uri": editor.uri(name), "type": kind }] }),
        );
        assert_eq!(is_reported(&mut editor), code == ignores, "{code} on disk");
    }
    project.write("src/main/java/new/Batch.java", ignores);
    editor.notify("textDocument/didSave", &json!({ "textDocument": { "uri": editor.uri(SETTINGS) } }));
    assert!(is_reported(&mut editor));
}

#[test]
fn an_invalid_project_file_is_reported_once_with_its_location() {
    for (text, marked) in
        [("\n  clinet = \"3.9.1\"\n", "clinet = \"3.9.1\""), ("\nclient = \"9\"\n", "client = \"9\"")]
    {
        let (_project, mut editor) = start_editor(&[("ackward.toml", text)]);
        for name in [PRODUCER, "a/producer.properties"] {
            editor.open(name, "acks=1\n");
            assert_eq!(editor.diagnostic_codes(name), NONE);
        }
        let [error] = &editor.diagnostics("ackward.toml")[..] else { panic!("{:?}", editor.received) };
        assert_eq!(&text[byte_range(text, &error["range"])], marked);
        assert_eq!(editor.count_messages("window/showMessage"), 1);
        editor.open("ackward.toml", "");
        assert_eq!(editor.diagnostic_codes("ackward.toml"), NONE);
        assert_eq!(editor.diagnostic_codes(PRODUCER), SILENTLY_OFF);
    }
}

#[test]
fn a_baseline_applies_only_within_its_workspace_root() {
    let name = "a/producer.properties";
    let project = Project::with(&[(name, "acks=1\n")]);
    project.run(&["--write-baseline", "known.json"]);
    let mut editor = Editor::spawn(BINARY, project.path(), &["--baseline", "known.json"]);
    editor.initialize(&json!({}));
    editor.open(name, "lingr.ms=5\nacks=1\n");
    assert_eq!(editor.diagnostic_codes(name), ["misspelt-key"]);
    project.write("known.json", b"{");
    editor.change(name, "acks=1\n");
    assert!(editor.diagnostic_codes("known.json")[0].contains("invalid baseline"));
    let event = json!({ "added": [{ "uri": editor.uri("a"), "name": "a" }], "removed": [] });
    editor.notify("workspace/didChangeWorkspaceFolders", &json!({ "event": event }));
    assert_eq!(editor.diagnostic_codes(name), SILENTLY_OFF);
}

#[test]
fn unrelated_files_have_no_diagnostics_even_with_a_configured_role() {
    for config in ["", "[[override]]\npaths = [\"**\"]\nrole = \"producer\"\n"] {
        let (_project, mut editor) = start_editor(&[("ackward.toml", config)]);
        for (name, text) in [
            ("log4j.properties", "log4j.rootLogger=INFO\nlog4j.rootLogger=WARN\n"),
            ("ci.yml", "jobs: [\n"),
            ("package.json", "{\"name\": "),
            ("Main.java", "class Main { void main( }"),
            ("README.md", "Do not use\nacks=1\n"),
        ] {
            editor.open(name, text);
            assert_eq!(editor.diagnostic_codes(name), NONE, "{name}");
        }
        assert_eq!(editor.count_messages("window/showMessage"), 0);
    }
}

#[test]
fn an_exceeded_limit_is_an_error() {
    let (_project, mut editor) = start_editor(&[]);
    editor.open("sink.json", &format!("{{\"connector.class\": \"a\", \"a\": {}", "[".repeat(5000)));
    assert!(editor.diagnostic_codes("sink.json").concat().contains("limit exceeded"));
}

#[test]
fn columns_count_utf16_units() {
    let (_project, mut editor) = start_editor(&[]);
    for start in ["", "\u{feff}", "# 日本\r\n\r\n"] {
        let text = format!("{start}spring.kafka.producer: {{client-id: 😀é日, acks: 1}}\r\n");
        editor.open("application.yml", &text);
        let found =
            editor.diagnostics("application.yml").into_iter().find(|one| one["code"] == SILENTLY_OFF[0]);
        assert_eq!(&text[byte_range(&text, &found.unwrap()["range"])], "acks: 1");
    }
}

#[test]
fn a_buffer_is_checked_in_the_encoding_of_its_file() {
    let (project, mut editor) = start_editor(&[]);
    let text = "client.id=café\nacks=1\n";
    for saved in [text.as_bytes(), b"client.id=caf\xe9\nacks=1\n", format!("\u{feff}{text}").as_bytes()] {
        project.write(PRODUCER, saved);
        editor.open(PRODUCER, text);
        super::fixtures::assert_matches_report(
            &mut editor,
            PRODUCER,
            &project.run(&["--format", "json"]).json(),
        );
    }
}

#[test]
fn findings_stay_while_a_line_is_half_typed() {
    let (name, yaml) =
        ("application.yml", |line| format!("spring:\n  kafka:\n{line}    producer:\n      acks: 1\n"));
    let (_project, mut editor) = start_editor(&[]);
    editor.open(name, &yaml(""));
    assert_eq!(editor.diagnostic_codes(name), SILENTLY_OFF);
    let version = editor.change(name, &yaml("    client-id: a\n    bootstr\n"));
    let published = editor.wait_for(|message| message["params"]["version"] == version);
    let [syntax, kept] = &published["params"]["diagnostics"].as_array().unwrap()[..] else {
        panic!("{published}")
    };
    assert_eq!(syntax["code"], "broken-syntax");
    assert_eq!((&kept["code"], &kept["range"]["start"]["line"]), (&json!(SILENTLY_OFF[0]), &json!(5)));
}

#[test]
fn a_baseline_set_in_ackward_toml_hides_known_findings() {
    let (project, mut editor) =
        start_editor(&[(PRODUCER, "acks=1\n"), ("ackward.toml", "baseline = \"known.json\"\n")]);
    project.run_line("--write-baseline").assert_status(0);
    editor.open(PRODUCER, "acks=1\n");
    assert_eq!(editor.diagnostic_codes(PRODUCER), NONE);
}

#[cfg(unix)]
#[test]
fn an_unsaved_file_that_is_opened_through_a_link_belongs_to_the_workspace() {
    let idempotent = "spring.kafka.producer.properties.enable.idempotence=true\n";
    let project =
        Project::with(&[("real/application.properties", ""), ("real/application-p.properties", "")]);
    std::os::unix::fs::symlink("real", project.path().join("link")).unwrap();
    let mut editor = Editor::new(&project.path().join("real"));
    editor.open("../link/application.properties", idempotent);
    editor.open("application-p.properties", "spring.kafka.producer.acks=1\n");
    assert_eq!(editor.diagnostic_codes("application-p.properties"), ["idempotence-without-acks-all"]);
}
