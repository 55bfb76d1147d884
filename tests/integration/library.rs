//! Tests the library API on in-memory sources and on a directory with an `ackward.toml`.

use ackward::{
    finding::{Finding, Severity},
    lint::{Check, Error, Notices, Overrides, Scope, lint, lint_all},
    report::Report,
    source::Source,
};

use crate::project::Project;

/// Formats each finding as `file:line rule`, such as `producer.properties:2 idempotence-silently-off`.
fn finding_summaries(report: &Report) -> Vec<String> {
    let line = |finding| report.position(finding).map_or(0, |position| position.line);
    let name = |finding: &Finding| report.file(finding.file).source().name();
    report
        .findings
        .iter()
        .map(|finding| format!("{}:{} {}", name(finding), line(finding), finding.rule))
        .collect()
}

#[test]
fn source_is_checked_against_the_specified_release() {
    let findings_on = |client: &str| {
        finding_summaries(
            &lint("a.properties", "bootstrap.servers=b:9092\nacks=1\nlinger.ms=5\n", client).unwrap(),
        )
    };
    assert_eq!(findings_on("3.9.1"), ["a.properties:2 idempotence-silently-off"]);
    assert_eq!(findings_on("2.8.2"), ["a.properties:2 retries-without-idempotence"]);
}

#[test]
fn unknown_release_or_rule_is_an_error() {
    assert!(matches!(lint("a.properties", "acks=1\n", "3.77.0"), Err(Error::UnknownRelease { .. })));
    let select = Overrides { select: vec!["no-such-rule".into()], ..Overrides::default() };
    assert!(matches!(lint("a.properties", "acks=1\n", select), Err(Error::UnknownRule { .. })));
}

#[test]
fn related_sources_are_checked_together() {
    let producer = "bootstrap.servers=b:9092\ntransactional.id=t\nkey.serializer=S\nvalue.serializer=S\n";
    let consumer = "bootstrap.servers=b:9092\ngroup.id=g\nenable.auto.commit=false\n";
    let sources = [("producer.properties", producer), ("consumer.properties", consumer)];
    let sources = sources.map(|(name, text)| Source::new(name, text.into()));
    let report = lint_all(sources, "3.9.1").unwrap();
    assert_eq!(report.files.len(), 2);
    assert_eq!(finding_summaries(&report), ["consumer.properties:2 read-uncommitted-behind-transactions"]);
    assert!(lint_all([], "3.9.1").unwrap().files.is_empty());
}

/// Collects the notes, warnings and errors of a run.
#[derive(Default)]
struct RecordedNotices(Vec<String>);

impl Notices for RecordedNotices {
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
fn directory_is_checked_with_its_project_configuration() {
    let text = "bootstrap.servers=b:9092\nacks=1\nlinger.ms=5\nlinger.ms=6\n";
    let project = Project::with(&[
        ("ackward.toml", "client = \"3.9\"\nexclude = [\"old/\"]\nignore = [\"duplicate-key\"]\n"),
        ("producer.properties", text),
        ("old/producer.properties", text),
        ("words.properties", "message=text of an application\n"),
    ]);
    let mut notices = RecordedNotices::default();
    let scope = Scope { here: project.path().into(), ..Scope::default() };
    let run = Check { scope, ..Check::default() }.run(&mut notices).unwrap();
    assert_eq!(finding_summaries(&run.report), ["producer.properties:2 idempotence-silently-off"]);
    assert_eq!(run.report.findings[0].severity, Severity::Warning);
    assert!(run.fails());
    assert_eq!(notices.0, ["3.9 read as 3.9.2, the newest of 3.9.0 to 3.9.2"]);
}
