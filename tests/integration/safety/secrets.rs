//! Plants secrets in every input format, then searches all output and generated files for them.
//!
//! To add a format, add a directory to `fixtures/secrets` whose files give at least one finding, with
//! `SECRET` wherever that format can contain one. `SECRETS_SEED` and `SECRETS_VARIANTS` select a different or
//! longer run.

use std::{collections::BTreeSet, env, fs, path::Path};

use ackward::render::check::Format;
use rayon::prelude::*;
use sha2::{Digest, Sha256};

use super::{check, field_values};
use crate::{
    project::{Project, Run},
    sample::{one_in, sample_size},
};

/// Lines that contain a secret. Each may be inserted into any fixture, even if that causes a syntax error.
const SECRET_LINES: &[&str] = &[
    "DB_PASS=SECRET",
    "MAIDEN_NAME=SECRET",
    "OAUTH_CLIENT_ID: SECRET",
    "ssl.keystore.kye=SECRET",
    "export STRIPE_KEY='SECRET'",
    "vendor.account: SECRET",
    "\"master.key\": \"SECRET\",",
    "- HOOK_URL=https://chat.example/SECRET",
    "# the old one was SECRET",
    "// login: SECRET",
    "Authorization: Basic SECRET==",
    "command: curl -u admin:SECRET",
    "signing: *SECRET",
    "\tssl.key.password: SECRET",
    "ssl.keystore.password=SECRET",
    "var phrase = \"SECRET\";",
];

const COMMANDS: &[&str] = &[
    "--diff --unsafe-fixes",
    "--write-baseline out/baseline.json",
    "effective",
    "effective --all",
    "effective --format json",
    "effective --format properties",
    "guarantees --verbose --require idempotent",
    "guarantees --require idempotent --format html",
    "guarantees --require idempotent --format markdown",
    "guarantees --require idempotent --format json",
    "upgrade --from 2.8.2 --to 3.9.1",
    "upgrade --from 2.8.2 --to 3.9.1 --format json",
    "upgrade --from 2.8.2 --to 3.9.1 --pin --format markdown",
    "upgrade --from 2.8.2 --to 3.9.1 --pin --diff",
    "simulate",
    "simulate --fault lost-ack --format json",
    "explain SaslAuthenticationException",
    "explain ConfigException",
];

/// Commands that accept a single file. They run only on the fixtures without inserted lines.
const SINGLE_FILE_COMMANDS: &[&str] = &[
    "diff clean/kcat.conf",
    "diff --format json clean/kcat.conf",
    "diff --format markdown clean/kcat.conf",
    "diff --format json clean/producer.properties",
    "txn-window",
];

/// The prefix of every planted secret, so that one search finds them all.
const SECRET_PREFIX: &str = "zqx";

/// Generates secrets deterministically from a seed, and records where each one is planted.
struct Planter {
    seed: usize,
    draws: usize,
    /// Each planted secret with the path of its file.
    planted: Vec<(String, String)>,
}

impl Planter {
    fn random_index(&mut self, bound: usize) -> usize {
        self.draws += 1;
        let digest = Sha256::digest(format!("{} {}", self.seed, self.draws));
        usize::from(u16::from_le_bytes([digest[0], digest[1]])) % bound
    }

    /// Inserts one of `SECRET_LINES` before a random line, with the same indentation.
    fn insert_secret_line(&mut self, text: &str) -> String {
        let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
        let mut at = self.random_index(lines.len());
        // After a backslash, the inserted line would continue the previous setting's value.
        while at > 0 && lines[at - 1].ends_with('\\') {
            at -= 1;
        }
        let indent = " ".repeat(lines[at].len() - lines[at].trim_start().len());
        lines.insert(at, indent + SECRET_LINES[self.random_index(SECRET_LINES.len())]);
        lines.join("\n") + "\n"
    }

    /// Replaces each `SECRET` with a different plain word or token.
    fn plant_secrets(&mut self, path: &str, mut text: String) -> String {
        while text.contains("SECRET") {
            let alphabet = [b"abcdefghij", b"aBcDe12345"][self.random_index(2)];
            let secret: String = SECRET_PREFIX
                .chars()
                .chain((0..9).map(|_| char::from(alphabet[self.random_index(10)])))
                .collect();
            text = text.replacen("SECRET", &secret, 1);
            self.planted.push((secret, path.to_owned()));
        }
        text
    }

    /// Writes each fixture in its original layout (variant 0) and with inserted secret lines. Returns the
    /// names of the fixture directories.
    fn write_fixtures(&mut self, project: &Project, variants: usize) -> BTreeSet<String> {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/secrets");
        let walk =
            ignore::WalkBuilder::new(&root).standard_filters(false).sort_by_file_path(Ord::cmp).build();
        let mut forms = BTreeSet::new();
        for file in walk.map(|entry| entry.unwrap().into_path()).filter(|path| path.is_file()) {
            let name = ackward::source::slash_path(file.strip_prefix(&root).unwrap());
            let sample = fs::read_to_string(&file).unwrap();
            for variant in 0..variants {
                let text = if variant > 0 && sample.contains("SECRET") {
                    self.insert_secret_line(&sample)
                } else {
                    sample.clone()
                };
                let path = format!("{variant}/{name}");
                project.write(&path, self.plant_secrets(&path, text).as_bytes());
            }
            forms.insert(name.split('/').next().unwrap().to_owned());
        }
        forms
    }
}

/// A sample needs one file for which `txn-window` has a result.
const TRANSACTIONAL_FILE: &str = "0/java-expression/Sender.java";

#[test]
fn no_output_contains_a_planted_secret() {
    let number = |name, default| env::var(name).map_or(default, |text| text.parse().unwrap());
    let (project, mut planter) =
        (Project::new(), Planter { seed: number("SECRETS_SEED", 1), draws: 0, planted: Vec::new() });
    let forms = planter.write_fixtures(&project, number("SECRETS_VARIANTS", sample_size(1, 4)));
    // Unlike --client, this leaves the files of other libraries to their own readers.
    project.write("ackward.toml", b"client = \"3.9.1\"\n");
    // The commands run in parallel, and --write-baseline does not create its directory.
    fs::create_dir(project.path().join("out")).unwrap();
    // Pass each file explicitly, because a directory run does not read every format.
    let paths: BTreeSet<&str> = planter.planted.iter().map(|(_, path)| path.as_str()).collect();
    let formats = Format::ALL.map(|format| format!("--format {format}=out/{format}")).join(" ");

    let commands = COMMANDS[..2].iter().chain(one_in(12, &COMMANDS[2..])).copied();
    let commands: Vec<&str> = [formats.as_str()].into_iter().chain(commands).collect();
    let run_on_all_files = |command: &str| {
        let run =
            run_with_log(&project, &command.split(' ').chain(paths.iter().copied()).collect::<Vec<_>>());
        // A named file without a client is an error for some commands, which still report the others.
        assert!(run.status < 2 || run.status == 2 && !run.out.is_empty(), "{command}: {}", run.err);
        (command.to_owned(), run.out + &run.err)
    };
    let mut outputs: Vec<_> = commands.into_par_iter().map(run_on_all_files).collect();

    project.write("clean/kcat.conf", b"bootstrap.servers=kafka:9092\n");
    project.write("clean/producer.properties", b"bootstrap.servers=kafka:9092\nacks=all\n");
    let originals: Vec<&str> = one_in(16, paths.iter().copied().filter(|path| path.starts_with("0/")))
        .chain([TRANSACTIONAL_FILE])
        .collect();
    for command in one_in(4, SINGLE_FILE_COMMANDS) {
        let run_on_file = |path: &&str| {
            let run = run_with_log(&project, &command.split(' ').chain([*path]).collect::<Vec<_>>());
            assert!(run.status <= 2, "{command} {path}: {}", run.err);
            run.out + &run.err
        };
        let output: String = originals.par_iter().map(run_on_file).collect();
        assert!(output.contains("0/"), "{command}: {output}");
        outputs.push(((*command).to_owned(), output));
    }
    for name in Format::ALL.map(Format::name).into_iter().chain(["baseline.json"]) {
        outputs.push((name.to_owned(), project.read(&format!("out/{name}"))));
    }
    #[cfg(feature = "lsp")]
    outputs.push(("lsp".to_owned(), language_server_output(&project, &paths)));
    let findings = project.read("out/concise");
    for form in forms {
        assert!(findings.lines().any(|line| line.starts_with(&format!("0/{form}/"))), "no finding in {form}");
    }
    let mut leaks = Vec::new();
    for (name, output) in &outputs {
        for line in output.lines().filter(|line| line.contains(SECRET_PREFIX)) {
            let path = planter.planted.iter().find(|(secret, _)| line.contains(secret)).map(|(_, path)| path);
            leaks.push(format!("{name}: {path:?}: {line}"));
        }
    }
    println!("{} secrets planted", planter.planted.len());
    assert!(leaks.is_empty(), "{}", leaks.join("\n"));
}

#[test]
fn no_output_quotes_a_secret_from_a_deleted_line() {
    let (project, mut planter) = (Project::new(), Planter { seed: 1, draws: 0, planted: Vec::new() });
    planter.write_fixtures(&project, 1);
    for (index, line) in SECRET_LINES.iter().enumerate() {
        let path = format!("joined/{index}/producer.properties");
        let text = format!("bootstrap.servers=k:9092\nlinger.ms=5\ntransactional.id=orders\\\n{line}\n");
        project.write(&path, planter.plant_secrets(&path, text));
    }
    project.write("ackward.toml", "client = '2.8.2'");
    project.commit();
    for (_, path) in &planter.planted {
        let is_deleted = |line: &str| {
            [SECRET_PREFIX, "transactional", "acks", "isolation"].iter().any(|word| line.contains(word))
        };
        project.write(
            path,
            project.read(path).split_inclusive('\n').filter(|line| !is_deleted(line)).collect::<String>(),
        );
    }
    let formats = Format::ALL.map(|format| format!("--format {format}=out/{format}")).join(" ");
    let run = project.run_line(&format!("check --diff-base HEAD -v {formats}")).completed();
    assert_eq!(project.read("out/concise").matches("deletes `transactional.id`").count(), SECRET_LINES.len());
    for output in
        Format::ALL.map(|format| project.read(&format!("out/{format}"))).into_iter().chain([run.out, run.err])
    {
        assert_eq!(output.lines().find(|line| line.contains(SECRET_PREFIX)), None);
    }
}

#[test]
fn no_output_quotes_a_secret_that_changed() {
    let project = Project::new();
    let plant = |seed| Planter { seed, draws: 0, planted: Vec::new() }.write_fixtures(&project, 1);
    plant(1);
    project.commit();
    plant(2);

    let formats = Format::ALL.map(|format| format!("--format {format}=out/{format}")).join(" ");
    project.run_line(&format!("check --diff-base HEAD -v {formats}")).completed();
    assert!(project.read("out/text").contains("[hidden] → [hidden]"));
    for output in Format::ALL.map(|format| project.read(&format!("out/{format}"))) {
        assert_eq!(output.lines().find(|line| line.contains(SECRET_PREFIX)), None);
    }
}

/// Returns every message that the language server sends for `paths`, one per line. For variant 0, also
/// requests hover and completion at each secret.
#[cfg(feature = "lsp")]
fn language_server_output(project: &Project, paths: &BTreeSet<&str>) -> String {
    let mut editor = crate::lsp::editor::Editor::new(project.path());
    for path in paths {
        let text = project.read(path);
        editor.open(path, &text);
        for diagnostic in editor.diagnostics(path) {
            editor.request_at("codeAction", path, &diagnostic["range"]["start"]);
        }
        for (offset, _) in text.match_indices(SECRET_PREFIX).filter(|_| path.starts_with("0/")) {
            for feature in ["hover", "completion"] {
                editor.request_at(
                    feature,
                    path,
                    &crate::lsp::editor::end_position(&text[..offset + SECRET_PREFIX.len()]),
                );
            }
        }
        editor.close(path);
    }
    let output = editor.received.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n");
    assert!(output.contains("`[hidden]`") && output.contains("newText"));
    output
}

#[test]
fn snippets_do_not_redact_non_secret_settings_or_referenced_properties() {
    let text = "spring.kafka.producer.compression-type=lz5\n\
        my.durability=none\nspring.kafka.producer.acks=${my.durability}\n\
        spring.kafka.producer.retries=many\nmy.vendor=hunter\n";
    let run = Project::with(&[("application.properties", text)]).run(&["--client", "3.9.1"]);
    assert!(run.out.contains("my.durability=none"), "{}", run.out);
    assert!(run.out.contains("│ spring.kafka.producer.acks=${my.durability}"), "{}", run.out);
    assert!(!run.out.contains("my.vendor") && !run.out.contains("[hidden]"), "{}", run.out);
}

/// Returns the text report for one file, whose lines must be short enough not to be truncated.
fn text_report(name: &str, text: &str) -> String {
    Project::with(&[(name, text), ("ackward.toml", "client = \"3.9.1\"\n")]).run(&[name]).out
}

#[test]
fn code_snippets_show_identifiers_and_only_non_secret_literals() {
    for (statement, shown) in [
        ("// a note", "// [hidden]"),
        ("new FlinkKafkaConsumer011<>();", "new FlinkKafkaConsumer011<>();"),
        (r#"p2024.put("ssl.key.password", word);"#, r#"password", word);"#),
        (r#"p2024.put("ssl.key.password", 4711);"#, r#"password", [hidden]);"#),
        (r#"p2024.put("client.id", "a" + v.f("b"));"#, r#""a" + v.f("[hidden]"));"#),
        (r#"p2024.put("linger.ms", 3600000);"#, r#""linger.ms", 3600000);"#),
        ("unlock(47114711, 3, 'x');", "unlock([hidden], 3, '[hidden]');"),
    ] {
        let text = format!(
            "import org.apache.kafka.clients.producer.KafkaProducer;\nclass A {{ void f(Vault v) {{\n\
            var p2024 = new Properties(); var word = \"word\";\np2024.put(\"acks\", \"7\"); {statement}\n\
            new KafkaProducer<>(p2024);\n}} }}\n"
        );
        let out = text_report("A.java", &text);
        assert!(out.contains(r#"│ p2024.put("acks", "7"); "#) && out.contains(shown), "{out}");
        assert!(!out.contains("var p2024"), "a line with a hidden literal is not context: {out}");
    }
}

#[test]
fn a_constant_is_shown_only_if_it_holds_a_short_number_or_a_word_of_kafka() {
    for (owner, statements, value, shown) in [
        ("Own", r#"p.put("acks", Own.VALUE);"#, "1", "1"),
        ("Shared", r#"p.put("acks", Shared.VALUE);"#, "1", "1"),
        ("Shared", r#"p.put("acks", Shared.VALUE);"#, "false", "false"),
        ("Shared", r#"p.put("acks", Shared.VALUE);"#, "plum-otter", "[hidden]"),
        (
            "Shared",
            r#"p.put("acks", Shared.VALUE); p.put("ssl.key.password", Shared.VALUE);"#,
            "4711",
            "[hidden]",
        ),
        ("Own", r#"p.put("acks", Own.VALUE); p.put("ssl.key.password", Own.VALUE);"#, "471147", "[hidden]"),
    ] {
        let constants =
            format!("class {owner} {{\nstatic final String VALUE = \"{value}\", PIN = \"7\";\n}}\n");
        let (own, shared) = if owner == "Own" { (&*constants, "") } else { ("", &*constants) };
        let sender = format!(
            "import org.apache.kafka.clients.producer.KafkaProducer;\nclass A {{ void f() {{\n\
             var p = new Properties();\n{statements}\nnew KafkaProducer<>(p, k, v);\n}} }}\n{own}"
        );
        let project = Project::repository(&[
            ("pom.xml", "<project/>"),
            ("src/main/java/A.java", &sender),
            ("src/main/java/Shared.java", shared),
        ]);

        let out = project.run_line("check --client 3.9.1").out;
        assert!(out.contains(&format!(r#"VALUE = "{shown}", PIN = "[hidden]";"#)), "{value}: {out}");
    }
}

#[test]
fn a_line_with_a_syntax_error_is_hidden() {
    let text = "from kafka import KafkaProducer\nKafkaProducer(acks=7)\nlogin(hunter two?)\n";
    let out = text_report("app.py", text);
    assert!(out.contains("│ KafkaProducer(acks=7)") && !out.contains("hunter"), "{out}");
}

#[test]
fn sql_snippets_show_the_statement_before_an_option() {
    let out =
        text_report("job.sql", "CREATE TABLE t2024 WITH ('connector'='kafka', 'properties.acks'='7');\n");
    assert!(out.contains("CREATE TABLE t2024 WITH (") && !out.contains("[hidden]"), "{out}");
}

#[test]
fn a_misspelt_key_after_a_secret_is_still_named() {
    let project =
        Project::with(&[("kcat.conf", "bootstrap.servers=k:9092\nsasl.password=hunter2\nakcs=1\n")]);
    for (command, named) in [("check", "setting `akcs`"), ("effective", "error for akcs")] {
        let out = project.run(&[command, "kcat.conf"]).out;
        assert!(out.contains(named), "{out}");
    }
}

#[test]
fn the_event_hubs_user_name_is_not_hidden_in_help() {
    let text = "services:\n  connect:\n    image: confluentinc/cp-kafka-connect:7.6.0\n    environment:\n      \
        CONNECT_BOOTSTRAP_SERVERS: a.servicebus.windows.net:9093\n      CONNECT_SECURITY_PROTOCOL: SASL_SSL\n      \
        CONNECT_SASL_MECHANISM: PLAIN\n      CONNECT_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.\
        PlainLoginModule required username=\"$ConnectionString\" password=\"Endpoint=sb://a/\";\n";
    let run = check(&Project::with(&[("compose.yml", text)]), &[]);
    assert!(!field_values(&run, "findings", "rule").is_empty());
    assert!(run.out.contains("$ConnectionString") && !run.out.contains("[hidden]"), "{}", run.out);
}

#[test]
fn only_the_key_determines_whether_a_value_is_redacted() {
    for (key, value, is_shown) in [
        ("card.cvv", "737", false),
        ("audit.bypass", "true", false),
        ("maiden.name", "smith", false),
        ("oauth.client.id", "smith", false),
        ("ssl.keystore.kye", "smith", false),
        ("max.pool.records", "737", true),
        ("schemas.enable", "true", true),
    ] {
        let text = format!("acks=7\n{key}={value}\n");
        let run = Project::with(&[("producer.properties", &text)]).run(&["--client", "3.9.1"]);
        assert!(run.out.contains("acks=7"), "{}", run.out);
        assert_eq!(run.out.contains(&format!("{key}={value}")), is_shown, "{}", run.out);
        assert_eq!(run.out.contains(value), is_shown, "{}", run.out);
    }
}

fn run_with_log(project: &Project, args: &[&str]) -> Run {
    Run::of(project.command(args).env("ACKWARD_LOG", "debug"), b"")
}

#[test]
fn a_password_that_has_slipped_into_a_group_is_hidden() {
    let project =
        Project::with(&[("consumer.properties", "group.id=fines\\\nssl.key.password=Tulip77Harbour\n")]);

    for format in ["json", "csv"] {
        let out = project.run(&["guarantees", "--format", format]).out;
        assert!(out.contains("fines") && !out.contains("Tulip77"), "{out}");
    }
}
