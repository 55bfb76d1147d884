//! Bad input: a clear answer and the right exit status.

use std::{fs, io, path::Path, process::Stdio, sync::Arc};

use ackward::{
    lint::{Check, Error, Notices, Scope},
    version::Version,
    vfs::{DirEntry, FileKind, FileSystem, Memory},
};

use crate::project::{MISSPELT, PRODUCER, Project, Run};

const CLIENT: [&str; 2] = ["--client", "3.9.1"];

fn check(folder: &Project, paths: &[&str]) -> Run {
    folder.run(&[paths, &CLIENT[..]].concat())
}

#[test]
fn a_missing_path_is_an_error() {
    let run = check(&Project::new(), &["nowhere.properties"]);
    assert_eq!((run.status, run.line()), (2, "error: nowhere.properties: no such file or directory"));
}

#[test]
fn a_missing_path_does_not_hide_the_others() {
    let run = check(&Project::with(&[("a.properties", MISSPELT)]), &["nowhere.properties", "a.properties"]);
    assert_eq!(run.status, 2);
    assert!(run.out.contains("warning[misspelt-key]"), "{}", run.out);
}

#[test]
fn a_misspelt_command_is_told_from_a_path() {
    let run = check(&Project::new(), &["chek"]);
    assert_eq!(
        (run.status, run.line()),
        (2, "error: chek: no such file or directory; did you mean the command `check`?")
    );
}

#[test]
fn an_unknown_release_is_an_error_with_the_nearest() {
    let folder = Project::with(&[("a.properties", PRODUCER)]);
    for (spec, says) in [
        (
            "99.9.9",
            format!(
                "99.9.9 is not a known release of kafka-clients; the newest known is {}",
                Version::NEWEST
            )
            .as_str(),
        ),
        ("3.9.9", "3.9.9 is not a known release of kafka-clients; the nearest are 3.9.2 and 4.0.0"),
        (
            "banana",
            format!(
                "`banana` is not a kafka-clients release; known releases are 0.9.0.0 to {}",
                Version::NEWEST
            )
            .as_str(),
        ),
        ("4.0.0..3.0.0", "4.0.0..3.0.0 is a reversed range"),
        ("", "`` is not a kafka-clients release"),
    ] {
        for command in ["check", "effective"] {
            let run = folder.run(&[command, "a.properties", "--client", spec]);
            assert_eq!((run.status, run.out.as_str()), (2, ""), "{spec}");
            assert!(run.line().starts_with(&format!("error: {says}")), "{}", run.err);
        }
    }
}

#[test]
fn an_empty_file_is_fine() {
    let folder = Project::with(&[("a.properties", "")]);
    let run = check(&folder, &["a.properties"]);
    assert_eq!((run.status, run.out.as_str()), (0, ""));
    assert!(run.line().starts_with("note: a.properties: not a Kafka client configuration"), "{}", run.err);
    assert_eq!(check(&folder, &["a.properties", "--format", "json"]).json()["summary"]["files"], 0);
}

#[test]
fn an_empty_file_said_to_be_complete_lacks_everything() {
    let folder = Project::with(&[("a.properties", "")]);
    let run = check(&folder, &["a.properties", "--role", "producer"]);
    assert_eq!(run.status, 0, "{}", run.out);
    let run = check(&folder, &["a.properties", "--role", "producer", "--complete", "--format", "json"]);
    assert_eq!(run.status, 1);
    assert!(run.json()["findings"].as_array().unwrap().iter().all(|finding| finding["line"].is_null()));
}

#[test]
fn any_bytes_get_an_answer() {
    let folder = Project::new();
    let all: Vec<u8> = (0..=255).cycle().take(100_000).collect();
    folder.write("all.properties", &all);
    folder.write("zero.properties", [0; 4096]);
    folder.write(
        "latin.properties",
        b"bootstrap.servers=broker-1:9092\nacks=all\nclient.id=caf\xe9\nenable.idempotent=true\n",
    );
    folder.write("class.properties", b"\xca\xfe\xba\xbe\x00\x00\x00\x3d");
    folder.write("utf16.properties", b"\xff\xfea\x00c\x00k\x00s\x00=\x001\x00");
    folder.write(
        "malformed.properties",
        b"bootstrap.servers=broker-1:9092\nacks=all\nclient.id=\\u12\nlinger.ms=\xf0\x9f\n",
    );
    for name in ["all", "zero", "class"] {
        let run = check(&folder, &[&format!("{name}.properties")]);
        assert_eq!((run.status, run.out.as_str()), (0, ""), "{name}");
        assert!(run.line().contains("not a Kafka client configuration"), "{}", run.err);
    }
    assert_eq!(check(&folder, &["latin.properties", "--format", "json"]).findings(), ["misspelt-key:4"]);
    for name in ["utf16", "malformed"] {
        assert!(check(&folder, &[&format!("{name}.properties")]).status < 2);
    }
    assert!(check(&folder, &["."]).status < 2);
}

#[test]
fn a_clients_file_in_utf16_does_not_pass() {
    let text = "\u{feff}bootstrap.servers=b:9092\nkey.serializer=x.Y\nvalue.serializer=x.Y\n";
    let folder = Project::with(&[]);
    folder.write("p.properties", text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>());
    for args in [&["p.properties"][..], &["."], &["p.properties", "--complete"]] {
        let run = check(&folder, &[args, &["--format", "json"]].concat());
        assert_eq!((run.status, run.findings()), (1, vec!["utf16:1".to_owned()]), "{args:?}: {}", run.err);
    }
}

/// A text as Windows PowerShell 5 saves it.
fn utf16(text: &str) -> Vec<u8> {
    "\u{feff}"
        .encode_utf16()
        .chain(text.replace('\n', "\r\n").encode_utf16())
        .flat_map(u16::to_le_bytes)
        .collect()
}

const LOG: &str = include_str!("../../../fixtures/logs/3.0.0.log");
const SQL: &str = include_str!("../../../fixtures/secrets/flink-sql/job.sql");
const JAVA: &str = include_str!("../../../fixtures/secrets/source-code/Sender.java");

#[test]
fn utf16_gives_the_same_report_as_utf8() {
    let rust = "config.set(\"bootstrap.servers\", brokers);\n";
    for (name, text, path) in [
        ("app.log", LOG, "app.log"),
        ("app.log", LOG, "-"),
        ("job.sql", SQL, "."),
        ("job.sql", SQL, "job.sql"),
        ("Sender.java", JAVA, "."),
        ("Sender.java", JAVA, "Sender.java"),
        ("main.rs", rust, "."),
    ] {
        let report = |bytes: &[u8]| {
            let folder = Project::new();
            folder.write(name, bytes);
            folder.pipe(bytes, &[path, "--format", "json"]).json()
        };
        let expected = report(text.replace('\n', "\r\n").as_bytes());
        assert!(expected["findings"][0].is_object() || expected["not_checked"][0].is_object(), "{name}");
        let big_endian: Vec<u8> = utf16(text).chunks(2).flat_map(|pair| [pair[1], pair[0]]).collect();
        for bytes in [&utf16(text)[..], &utf16(text)[2..], &big_endian] {
            assert_eq!(report(bytes), expected, "{name} as {path}");
        }
    }
}

#[test]
fn a_log_in_utf16_may_exceed_the_size_limit() {
    let folder = Project::new();
    folder.write("app.log", utf16(&(format!("INFO {}\n", "x".repeat(1000)).repeat(9000) + LOG)));
    let findings = folder.run(&["app.log", "--format", "json"]).findings();
    assert!(findings.contains(&"idempotence-default-not-applied:9012".to_owned()), "{findings:?}");
}

#[test]
fn a_file_in_utf16_is_never_edited() {
    let yaml = "spring:\n  kafka:\n    producer:\n      acks: 1\n";
    for (name, text) in
        [("job.sql", SQL), ("Sender.java", JAVA), ("application.yml", yaml), ("a.properties", MISSPELT)]
    {
        for bytes in [&utf16(text)[..], &utf16(text)[2..]] {
            let folder = Project::new();
            folder.write(name, bytes);
            for flags in [&["--fix", "--unsafe-fixes"][..], &["--add-suppressions"]] {
                let run = check(&folder, flags);
                assert_ne!(run.status, 0, "{name} {flags:?}: {}", run.err);
                assert!(fs::read(folder.path().join(name)).unwrap() == bytes, "{name} {flags:?}");
            }
        }
    }
    let folder = Project::new();
    folder.write("Sender.java", utf16(&JAVA.replace("ssl.keystore.pasword", "client.idd")));
    let run = check(&folder, &["--fix", "--unsafe-fixes"]);
    assert_eq!(run.status, 2);
    assert!(run.err.contains("Sender.java: not changed: the file is UTF-16"), "{}", run.err);
}

#[test]
fn explain_reads_utf16() {
    let trace = "org.apache.kafka.common.errors.ProducerFencedException: fenced\n\tat a.B.c(B.java:1)\n";
    let run = Project::new().pipe(&utf16(trace), &["explain", "-"]);
    assert!(run.status == 0 && run.out.starts_with("producer-fenced"), "{}", run.err);
}

#[test]
fn a_baseline_may_have_a_byte_order_mark() {
    let folder = Project::with(&[("a.properties", MISSPELT)]);
    check(&folder, &["--write-baseline", "known.json"]);
    let text = fs::read_to_string(folder.path().join("known.json")).unwrap();
    for bytes in [format!("\u{feff}{text}").into_bytes(), utf16(&text)] {
        folder.write("known.json", &bytes);
        assert_eq!(check(&folder, &["--baseline", "known.json"]).status, 0);
        assert_eq!(check(&folder, &["--baseline", "known.json", "--write-baseline"]).status, 0);
    }
}

#[test]
fn a_broker_configuration_must_have_a_broker_setting() {
    let folder = Project::with(&[("p.properties", "bootstrap.servers=b:9092\nmax.request.size=3000000\n")]);
    let runs = |bytes: &[u8]| {
        folder.write("server.properties", bytes);
        folder.write("broker.txt", bytes);
        ["-", "server.properties", "broker.txt"]
            .map(|broker| folder.pipe(bytes, &["p.properties", "--broker", broker, "--format", "json"]))
    };
    for text in [
        "",
        "# comment\n",
        "Dynamic configs for broker 1 are:\n",
        "bash: kafka-configs.sh: command not found\n",
        "Error while executing config command\njava.util.concurrent.TimeoutException\n\tat a.B.c(B.java:1)\n",
        PRODUCER,
    ] {
        for run in runs(text.as_bytes()) {
            assert_eq!((run.status, run.out.as_str()), (2, ""), "{text}");
            assert!(run.line().contains(": no broker setting found"), "{}", run.err);
        }
    }
    for run in runs(b"log.retention.ms=1000\n") {
        assert_ne!(run.status, 2, "{}", run.err);
    }
    let described =
        "All configs for broker 1 are:\n  message.max.bytes=2000000 sensitive=false synonyms={}\n";
    for run in runs(&utf16(described)) {
        assert_eq!(run.findings(), ["request-size-above-broker-maximum:2"]);
    }
}

#[cfg(unix)]
#[test]
fn a_linked_directory_is_named_unless_its_files_are_read() {
    let folder = Project::with(&[("shared/a.properties", MISSPELT), ("app/own/b.properties", PRODUCER)]);
    for (target, link) in [("../shared", "config"), ("own", "alias"), ("../shared", "node_modules")] {
        std::os::unix::fs::symlink(target, folder.path().join("app").join(link)).unwrap();
    }
    assert_eq!(
        check(&folder, &["app"]).line(),
        "note: app/config: skipped: symbolic link to a directory; add it to the paths to check it"
    );
    for (args, status) in [(&["."][..], 1), (&["app", "app/config"], 1), (&["app", "--exclude", "config"], 0)]
    {
        let run = check(&folder, args);
        assert_eq!((run.status, run.err.as_str()), (status, ""), "{args:?}");
    }
}

#[test]
fn standard_input_without_end_is_not_read_without_end() {
    let folder = Project::new();
    let mut child = folder
        .command(&["-", "--client", "3.9.1"])
        .stdin(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut stdin = child.stdin.take().unwrap();
    let feed =
        std::thread::spawn(
            move || while std::io::Write::write_all(&mut stdin, &vec![b'x'; 1 << 16]).is_ok() {},
        );
    let output = child.wait_with_output().unwrap();
    feed.join().unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert!(
        String::from_utf8_lossy(&output.stderr)
            .starts_with("error: <stdin>: larger than the limit of 16 MiB")
    );
}

#[test]
fn a_line_of_a_mebibyte_is_cut() {
    let folder = Project::new();
    let long = format!("{MISSPELT}client.id={}\nclient.id={}\n", "x".repeat(1 << 20), "y".repeat(1 << 20));
    folder.write("a.properties", long.as_bytes());
    let run = check(&folder, &["a.properties"]);
    assert_eq!(run.status, 1);
    assert!(run.out.contains("client.id=xxxx") && run.out.contains("x…"), "{}", run.out.len());
    assert!(run.out.len() < 20_000, "{}", run.out.len());
}

#[test]
fn a_folder_named_like_a_file_is_a_folder() {
    let folder = Project::with(&[("x.properties/inner.properties", MISSPELT)]);
    for path in ["x.properties", "."] {
        let run = check(&folder, &[path, "--format", "concise"]);
        assert_eq!(run.status, 1);
        assert!(
            run.out.starts_with("x.properties/inner.properties:3:1: warning[misspelt-key]"),
            "{}",
            run.out
        );
    }
}

#[cfg(unix)]
#[test]
fn links_that_lead_nowhere_or_in_a_circle_are_said() {
    use std::os::unix::fs::symlink;
    let folder = Project::with(&[("a.properties", MISSPELT)]);
    let at = |name: &str| folder.path().join(name);
    symlink("nowhere", at("dangling.properties")).unwrap();
    symlink("two.properties", at("one.properties")).unwrap();
    symlink("one.properties", at("two.properties")).unwrap();
    fs::create_dir(at("sub")).unwrap();
    symlink("..", at("sub/loop.properties")).unwrap();
    symlink("../a.properties", at("sub/linked.properties")).unwrap();

    let run = check(&folder, &["dangling.properties"]);
    assert_eq!(run.status, 2);
    assert_eq!(run.line(), "error: dangling.properties: symbolic link to nowhere, which does not exist");
    let run = check(&folder, &["one.properties"]);
    assert_eq!(run.status, 2);
    assert!(run.line().starts_with("error: one.properties: "), "{}", run.err);

    // In a folder they are passed over aloud; a link to a file is followed, one to a folder is not.
    let run = check(&folder, &[".", "--format", "concise"]);
    assert_eq!(run.status, 1);
    assert_eq!(run.out.lines().count(), 2, "{}", run.out);
    assert!(run.out.contains("sub/linked.properties:3:1:"), "{}", run.out);
    assert_eq!(run.err.lines().filter(|line| line.starts_with("note: ")).count(), 3, "{}", run.err);
    assert!(run.err.contains("note: dangling.properties: skipped: broken symbolic link"), "{}", run.err);
    assert!(
        run.err.contains("note: one.properties: skipped: too many levels of symbolic links"),
        "{}",
        run.err
    );
}

/// Denies access to every path named `locked`. Permissions on the disk would not stop root.
#[derive(Debug)]
struct Locked(Memory);

impl Locked {
    fn open(&self, path: &Path) -> io::Result<&Memory> {
        let is_locked = path.file_stem().is_some_and(|name| name == "locked");
        if is_locked { Err(io::ErrorKind::PermissionDenied.into()) } else { Ok(&self.0) }
    }
}

impl FileSystem for Locked {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.open(path)?.read(path)
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        self.open(directory)?.list(directory)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        self.0.kind(path)
    }
}

struct Errors(Vec<String>);

impl Notices for Errors {
    fn note(&mut self, _: &str) {}

    fn warning(&mut self, _: &str) {}

    fn error(&mut self, error: &Error) {
        self.0.push(error.to_string());
    }
}

#[test]
fn what_cannot_be_read_is_an_error_beside_the_findings() {
    let mut files = Memory::default();
    for name in ["a.properties", "locked.properties", "locked/b.properties"] {
        files.insert(Path::new("/project").join(name), MISSPELT);
    }
    let files = Arc::new(Locked(files));
    let (directory, file) = ("locked: permission denied", "locked.properties: permission denied");
    for (path, expected, findings) in
        [(".", &[directory, file][..], 1), ("locked.properties", &[file], 0), ("locked", &[directory], 0)]
    {
        let scope = Scope { here: "/project".into(), paths: vec![path.into()], ..Scope::default() };
        let mut errors = Errors(Vec::new());
        let run = Check { scope, ..Check::default() }.run_in(files.clone(), &mut errors).unwrap();
        assert_eq!(errors.0, expected);
        assert_eq!((run.incomplete, run.report.findings.len()), (true, findings), "{path}");
    }
}

#[test]
fn control_characters_never_reach_a_terminal_raw() {
    let folder = Project::new();
    let evil = "bootstrap.servers=broker-1:9092\nacks=all\n\
                enable.idempotent=\u{1b}[31mred\u{7}\u{9b}x\u{202e}y\u{7f}\nclient.id=\u{1b}]0;title\u{7}\n\
                client.id=\\u001b[2J\n";
    folder.write("a.properties", evil.as_bytes());
    folder.write("b\u{1b}[7m.properties", evil.as_bytes());
    for format in ["text", "concise", "json"] {
        for color in ["always", "never"] {
            let run = folder.run(&[".", "--client", "3.9.1", "--format", format, "--color", color]);
            assert_eq!(run.status, 1);
            let own = [
                "\u{1b}[0m",
                "\u{1b}[1m",
                "\u{1b}[2m",
                "\u{1b}[33m",
                "\u{1b}[36m",
                "\u{1b}[33;1m",
                "\u{1b}[36;1;4m",
                "\u{1b}[36;1m",
            ];
            let rest = own.iter().fold(run.out + &run.err, |text, code| text.replace(code, ""));
            let raw: Vec<char> = rest
                .chars()
                .filter(|c| (c.is_control() && *c != '\n') || matches!(c, '\u{202a}'..='\u{202e}'))
                .collect();
            assert!(raw.is_empty(), "{format} {color}: {raw:?}\n{rest}");
        }
    }
    let run = folder.run(&["effective", ".", "--client", "3.9.1"]);
    assert!(!run.out.contains('\u{1b}') && run.out.contains("\\u001b"), "{}", run.out);
    let run = folder.run(&["no\u{1b}[31msuch"]);
    assert!(!run.err.contains('\u{1b}'), "{}", run.err);
}

#[test]
fn a_closed_pipe_is_silent_and_keeps_the_status() {
    let folder = Project::new();
    let many: String = (0..300).map(|n| format!("acks=all\nenable.idempotent{}=true\n", n % 2)).collect();
    folder.write("a.properties", many.as_bytes());
    for args in
        [["check", "a.properties", "--client", "3.9.1"], ["effective", "a.properties", "--client", "all"]]
    {
        let mut child = folder.command(&args).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        drop(child.stdout.take());
        let output = child.wait_with_output().unwrap();
        assert_eq!(
            (output.status.code(), String::from_utf8_lossy(&output.stderr).as_ref()),
            (Some(i32::from(args[0] == "check")), "")
        );
    }
}
