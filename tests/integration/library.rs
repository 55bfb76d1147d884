//! The library without its command: texts at hand, and a folder with its configuration.

use ackward::{
    finding::{Finding, Severity},
    lint::{Check, Error, Notices, Overrides, Scope, lint, lint_all},
    report::Report,
    source::Source,
};

use crate::project::Project;

/// `producer.properties:2 idempotence-silently-off`, for each finding.
fn found(report: &Report) -> Vec<String> {
    let line = |finding| report.position(finding).map_or(0, |position| position.line);
    let name = |finding: &Finding| report.file(finding.file).source().name();
    report
        .findings
        .iter()
        .map(|finding| format!("{}:{} {}", name(finding), line(finding), finding.rule))
        .collect()
}

#[test]
fn a_text_is_judged_as_the_named_release_reads_it() {
    let on = |client: &str| {
        found(&lint("a.properties", "bootstrap.servers=b:9092\nacks=1\nlinger.ms=5\n", client).unwrap())
    };
    assert_eq!(on("3.9.1"), ["a.properties:2 idempotence-silently-off"]);
    assert_eq!(on("2.8.2"), ["a.properties:2 retries-without-idempotence"]);
}

#[test]
fn settings_that_name_nothing_are_refused() {
    assert!(matches!(lint("a.properties", "acks=1\n", "3.9.77"), Err(Error::UnknownRelease { .. })));
    let select = Overrides { select: vec!["no-such-rule".into()], ..Overrides::default() };
    assert!(matches!(lint("a.properties", "acks=1\n", select), Err(Error::UnknownRule { .. })));
}

#[test]
fn texts_that_belong_together_are_judged_together() {
    let producer = "bootstrap.servers=b:9092\ntransactional.id=t\nkey.serializer=S\nvalue.serializer=S\n";
    let consumer = "bootstrap.servers=b:9092\ngroup.id=g\nenable.auto.commit=false\n";
    let texts = [("producer.properties", producer), ("consumer.properties", consumer)];
    let texts = texts.map(|(name, text)| Source::new(name, text.into()));
    let report = lint_all(texts, "3.9.1").unwrap();
    assert_eq!(report.files.len(), 2);
    assert_eq!(found(&report), ["consumer.properties:2 read-uncommitted-behind-transactions"]);
    assert!(lint_all([], "3.9.1").unwrap().files.is_empty());
}

/// Keeps what a run has to say.
#[derive(Default)]
struct Heard(Vec<String>);

impl Notices for Heard {
    fn note(&mut self, text: &str) {
        self.0.push(text.into());
    }

    fn warning(&mut self, text: &str) {
        self.0.push(text.into());
    }

    fn error(&mut self, error: &Error) {
        self.0.push(error.to_string());
    }
}

#[test]
fn a_folder_is_judged_as_its_configuration_says() {
    let text = "bootstrap.servers=b:9092\nacks=1\nlinger.ms=5\nlinger.ms=6\n";
    let folder = Project::with(&[
        ("ackward.toml", "client = \"3.9\"\nexclude = [\"old/\"]\nignore = [\"duplicate-key\"]\n"),
        ("producer.properties", text),
        ("old/producer.properties", text),
        ("words.properties", "message=text of an application\n"),
    ]);
    let mut heard = Heard::default();
    let scope = Scope { here: folder.path().into(), ..Scope::default() };
    let run = Check { scope, ..Check::default() }.run(&mut heard).unwrap();
    assert_eq!(found(&run.report), ["producer.properties:2 idempotence-silently-off"]);
    assert_eq!(run.report.findings[0].severity, Severity::Warning);
    assert!(run.fails());
    assert_eq!(heard.0, ["3.9 read as 3.9.2, the newest of 3.9.0 to 3.9.2"]);
}
