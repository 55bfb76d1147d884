//! Fixes edit only configuration files, only as intended, and their diffs apply.

use std::sync::Arc;

use ackward::{
    fix::{FixLevel, fix_until_stable},
    lint::lint,
};

use crate::{
    project::Project,
    safety::{INVALID, check, run_git},
};

#[test]
fn scripts_and_logs_are_not_edited_as_properties() {
    let script = "curl --json @- \"$1\" <<BODY\n{\n  \"name\": \"a\",\n  \"config\": {\n    \
        \"connector.class\": \"a.ASinkConnector\",\n    \"topics\": \"a\"\n  }\n}\nBODY\n";
    let log = "INFO ProducerConfig values: \n\tacks = -1\n\tbootstrap.servers = [b:9092]\n\tsasl.jaas.config = null\n";
    for (name, text) in [("register.bash", script), ("register", script), ("app.log", log), ("app.txt", log)]
    {
        let project = Project::with(&[(name, text)]);
        let run = check(&project, &[name, "--fix", "--unsafe-fixes"]);
        assert_eq!((run.status, &*project.read(name)), (0, text), "{name}: {}", run.out);
    }
    assert_eq!(check(&Project::with(&[("client.txt", INVALID)]), &["client.txt"]).status, 1);
}

#[test]
fn a_fix_with_a_side_effect_is_not_applied() {
    let yaml = "spring.kafka.producer.acks: 1\nserver.port: 80\n";
    for (name, text, replacement, applied) in [
        ("producer.properties", "acks=1\nlinger.ms=5\n", "all", 1),
        ("producer.properties", "acks=1\nlinger.ms=5\n", "all\\", 0),
        ("producer.properties", "acks=1\nlinger.ms=5\n", "\\uall", 0),
        ("application.yml", yaml, "all", 1),
        ("application.yml", yaml, "\"all", 0),
    ] {
        let mut report = lint(name, text, "3.9.1").unwrap();
        report.findings[0].fix.as_mut().unwrap().edits[0].text = replacement.into();
        let document = Arc::clone(&report.files[ackward::finding::FileId(0)].parsed);
        let settled = fix_until_stable(&document, &report.findings, FixLevel::All, |_| Vec::new());
        assert_eq!(settled.applied.len(), applied, "{name}: {replacement}");
    }
}

#[test]
fn a_diff_omits_secret_lines_and_still_applies() {
    let lines = ["bootstrap.servers=b:9092\n", "linger.ms=5\n", "acks=1\n", "retries=9\n", "client.id=a\n"];
    for at in 0..=lines.len() {
        let text = [&lines[..at], &["vendor.key=hunter\n"], &lines[at..]].concat().concat();
        let project = Project::with(&[("producer.properties", &text)]);
        let run = project.run(&["--client", "3.9.1", "--diff", "--unsafe-fixes"]);
        assert!(!run.out.contains("vendor.key"), "{}", run.out);
        let needs_flag = run.err.contains("--unidiff-zero");
        assert_eq!(needs_flag, at == 3, "{}", run.err);
        project.write("fix.patch", run.out.as_bytes());
        run_git(&project, &["apply", if needs_flag { "--unidiff-zero" } else { "--" }, "fix.patch"]);
        assert_eq!(project.read("producer.properties"), text.replace("acks=1", "acks=all"));
    }
}

#[test]
fn a_diff_never_writes_redacted_text_into_a_file() {
    let project = Project::with(&[("producer.properties", "acks=all\n")]);
    let pins = project.run(&["upgrade", "--from", "3.9.1", "--to", "4.0.0", "--pin", "--diff"]).out;
    assert!(pins.contains("+# ") && !pins.contains("[hidden]"), "{pins}");

    let [old, new] = ["acks=all\n", "acks=all\nssl.key.password=hunter\n"]
        .map(|text| ackward::reader::read(ackward::source::Source::new("producer.properties", text.into())));
    let mut patch = Vec::new();
    ackward::render::check::diff(&old, &new, ackward::render::TextStyle::default(), &mut patch).unwrap();
    assert!(String::from_utf8(patch).unwrap().contains("@@ -1 +[hidden] @@"));
}

#[test]
fn connectors_in_a_list_are_pinned_like_standalone_connectors() {
    let sink = r#"{"name": "a", "config": {"connector.class": "a.ASinkConnector", "consumer.override.max.poll.records": "9"}}"#;
    let project = Project::with(&[("one.json", sink), ("list.json", &format!("[{sink}, {sink}]"))]);
    project.run(&["upgrade", "--from", "2.8.2", "--to", "4.0.0", "--pin", "--fix"]);
    let [one, list] = ["one.json", "list.json"].map(|name| project.read(name));
    assert_ne!(one, sink);
    assert_eq!(list, format!("[{one}, {one}]"));
}

#[cfg(unix)]
#[test]
fn an_interrupted_fix_leaves_whole_files_and_no_temporary_ones() {
    // A closed terminal lets the run finish.
    for (signal, finishes) in [("INT", false), ("TERM", false), ("HUP", true)] {
        // On a busy machine, the run may be almost done before the test can stop it.
        let unfixed = (0..20).find_map(|_| interrupt_a_fix(signal)).expect("every signal came too late");
        assert_eq!(unfixed == 0, finishes, "{signal} left {unfixed} files");
    }
}

/// Sends the signal while files are being fixed, and returns the number that stay unfixed. Returns `None` if more than half of
/// them were fixed before the signal.
#[cfg(unix)]
fn interrupt_a_fix(signal: &str) -> Option<usize> {
    use std::process::{Command, Stdio};

    let project = Project::new();
    let names: Vec<String> = (0..300).map(|index| format!("producer-{index:03}.properties")).collect();
    for name in &names {
        project.write(name, b"acks=1\n");
    }
    let count = |text: &str| names.iter().filter(|name| project.read(name) == text).count();

    let mut command = project.command(&["--client", "3.9.1", "--fix", "--unsafe-fixes", "--quiet"]);
    let mut child = command.stdout(Stdio::null()).spawn().unwrap();
    let process = child.id();
    let send = |signal: &str| {
        let status = Command::new("sh").args(["-c", &format!("kill -{signal} {process}")]).status();
        assert!(status.unwrap().success());
    };

    while project.read(&names[0]) == "acks=1\n" {
        if child.try_wait().unwrap().is_some() {
            return None;
        }
        std::thread::sleep(std::time::Duration::from_millis(1));
    }

    // A stopped run writes nothing, so the count holds when the signal arrives.
    send("STOP");
    let is_in_time = count("acks=1\n") > names.len() / 2;
    send(signal);
    send("CONT");
    child.wait().unwrap();

    let unfixed = count("acks=1\n");
    assert_eq!(project.path().read_dir().unwrap().count(), names.len());
    assert_eq!(unfixed + count("acks=all\n"), names.len());
    is_in_time.then_some(unfixed)
}

#[test]
fn the_examples_of_exceptions_in_the_manual_work() {
    let block = |language: &str| {
        include_str!("../../../docs/exceptions.md")
            .split("```")
            .find_map(|block| block.strip_prefix(language))
            .unwrap()
    };
    let project = Project::with(&[("producer.properties", block("properties"))]);
    assert_eq!(check(&project, &["--fail-on", "info"]).status, 0);
    project.write("producer.properties", INVALID.as_bytes());
    for line in block("sh").trim().lines() {
        let args: Vec<&str> = line.split_whitespace().skip(1).take_while(|word| *word != "#").collect();
        assert_eq!(project.run(&args).status, 0, "{line}");
    }
}

#[test]
fn git_applies_a_diff_of_several_directories() {
    let names = ["a.properties", "my app/conf/b.properties"];
    let project = Project::with(&names.map(|name| (name, "acks=1\nlinger.ms=5\n")));
    project.write("fix.patch", project.run(&["--diff", "--unsafe-fixes"]).out.as_bytes());
    run_git(&project, &["apply", "fix.patch"]);
    assert_eq!(names.map(|name| project.read(name)), ["acks=all\nlinger.ms=5\n"; 2]);
}

#[test]
fn the_sections_of_an_ini_file_are_separate_clients_and_are_not_edited() {
    let text = "[heartbeat]\nacks = 1\nlinger.ms = 0\n\n[producer]\nbootstrap.servers = kafka:9092\n\
                enable.idempotence = true\nlinger.ms = 200\nkey.serializer = a.Text\nvalue.serializer = a.Text\n";
    let fix = ["--fix", "--unsafe-fixes"];
    let project = Project::with(&[("station.config", text)]);
    assert_eq!(check(&project, &fix).findings(), ["idempotence-silently-off:2"]);
    project.write("requirements.txt", b"confluent-kafka==2.13.0\n");
    let run = project.run(&["--fix", "--unsafe-fixes", "--format", "json"]);
    assert!(run.findings().iter().all(|finding| !finding.starts_with("duplicate-key")));
    assert_eq!(project.read("station.config"), text);
    // Java does merge the sections of a properties file.
    let project = Project::with(&[("producer.properties", text)]);
    assert!(check(&project, &fix).findings().contains(&"duplicate-key:8".to_owned()));
    project.run(&["upgrade", "--from", "2.8.2", "--to", "4.0.0", "--pin", "--fix"]);
    assert_eq!(project.read("producer.properties"), text);
}

#[test]
fn fixes_do_not_merge_sections_with_unusual_headers() {
    for header in ["[[prod]]", "[prod] x", "[prod]// x", "[a[0]]", "ssl.ca.location=C:\\certs\\\n[prod]"] {
        let text =
            format!("bootstrap.servers=d:9092\nacks=all\n{header}\nbootstrap.servers=p:9092\nacks=all\n");
        let names = ["a/k.ini", "b/k.conf", "c/k.properties"];
        let project = Project::with(&names.map(|name| (name, &*text)));
        assert!(project.run(&["--fix", "--unsafe-fixes"]).status < 2);
        assert_eq!(names.map(|name| project.read(name)), [&*text; 3]);
    }
}

#[test]
fn a_suppression_is_inserted_above_a_multiline_literal_or_comment() {
    let java = |statements: &str| {
        format!(
            "import org.apache.kafka.clients.producer.*;\nclass A {{ void a() {{\n\
             Properties p = new Properties(); p.put(\"bootstrap.servers\", s);\n{statements}\nnew KafkaProducer<>(p, k, v);\n}} }}\n"
        )
    };
    let python = |statement: &str| format!("from kafka import KafkaProducer\n{statement}\n");
    let sql =
        |options: &str| format!("CREATE TABLE t (a INT) WITH (\n{options}\n);\nINSERT INTO t SELECT 1;\n");
    let cases = [
        ("a.py", python("§KafkaProducer(bootstrap_servers='k:9092', client_id='''a\nb''', acks=1)"), "#"),
        ("a.py", python("§p = \\\n  KafkaProducer(bootstrap_servers='k:9092', acks=1)"), "#"),
        (
            "a.go",
            "package a\nimport \"github.com/confluentinc/confluent-kafka-go/v2/kafka\"\nfunc a() {\n\
             kafka.NewProducer(&kafka.ConfigMap{\"bootstrap.servers\": \"k:9092\",\n\
             §\"ssl.ca.pem\": `a\nb`, \"acks\": \"2x\",\n})\n}\n"
                .to_owned(),
            "//",
        ),
        ("A.java", java("§/* a\nb */ p.put(\"acks\", \"1\");"), "//"),
        ("A.java", java("§p.put(\"client.id\", \"\"\"\n  a\"\"\"); p.put(\"acks\", \"1\");"), "//"),
        (
            "A.kt",
            "import org.apache.kafka.clients.producer.*\nfun a() {\n\
             §val p = mapOf(\"bootstrap.servers\" to s, \"client.id\" to \"\"\"a\nb\"\"\", \"acks\" to \"1\")\nKafkaProducer<String, String>(p, k, v)\n}\n"
                .to_owned(),
            "//",
        ),
        ("a.sql", sql("'topic' = 't',\n§'connector' = 'kafka', 'properties.acks' = '1'"), "--"),
        ("a.sql", sql("'connector' = 'kafka',\n§'topic' = 'a\nb', 'properties.acks' = '1'"), "--"),
        ("application.yml", "spring.kafka.producer:\n  client-id: |\n    a\n§  acks: 1\n".to_owned(), "#"),
        ("application.yml", "spring:\n§  kafka: {client-id: a, producer: {acks: 1}}\n".to_owned(), "#"),
    ];
    for (name, marked, comment_marker) in cases {
        let project = Project::with(&[(name, &marked.replace('§', ""))]);
        assert_eq!(project.run(&[]).status, 1, "{marked}");
        let run = project.run(&["--add-suppressions=known"]);
        assert_eq!(run.status, 0, "{marked}{}{}", run.out, run.err);
        let (before, after) = marked.split_once('§').unwrap();
        let edited = project.read(name);
        let comment = edited.strip_prefix(before).and_then(|rest| rest.strip_suffix(after)).unwrap().trim();
        assert!(
            comment.starts_with(&format!("{comment_marker} ackward: ignore[")) && !comment.contains('\n'),
            "{edited}"
        );
    }
}

#[test]
fn a_finding_with_a_line_is_never_suppressed_for_the_whole_file() {
    let text = "spring.kafka: {client-id: 'a\n  b', producer: {acks: 1}}\n";
    let project = Project::with(&[("application.yml", text)]);
    let run = check(&project, &["--add-suppressions=known"]);
    assert_eq!((run.status, &*project.read("application.yml")), (1, text));
    assert!(run.err.contains("application.yml: no comment can be added for 1 finding"), "{}", run.err);
}

#[test]
fn a_baseline_entry_still_matches_a_redacted_key() {
    let text = "bootstrap.servers=b:9092\nssl.key.pem=\n-----BEGIN PRIVATE KEY-----\n";
    let baseline = r#"{"version": 1, "findings": [{"path": "kcat.conf", "rule": "binding-rejects-setting",
        "role": "shared", "keys": {"-----BEGIN": "[hidden] 16a5"}}]}"#;
    let project = Project::with(&[("kcat.conf", text), ("known.json", baseline)]);
    project.run(&[]).assert_status(1);
    project.run(&["--baseline", "known.json"]).assert_status(0);
}
