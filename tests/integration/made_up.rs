//! Findings and files that a test makes up. The library's result types are `#[non_exhaustive]`, so each starts as part
//! of a real report.

use std::sync::LazyLock;

use ackward::{
    document::Change,
    finding::{Edit, FileId, Finding, Fix, Outcome, Related, Severity},
    lint::lint,
    reader::read,
    report::{Report, ReportedFile},
    source::{FileSpan, Source},
    version::VersionSet,
};

/// Returns the report about a producer whose only finding has a related place and a fix.
fn real_report() -> Report {
    lint("producer.properties", "acks=all\nacks=all\n", "3.9.1").expect("a known release")
}

static REAL: LazyLock<Finding> = LazyLock::new(|| real_report().findings.remove(0));

/// Returns a producer's file with these contents.
pub(crate) fn file(source: Source, releases: VersionSet) -> ReportedFile {
    let mut file = real_report().files[FileId(0)].clone();
    file.parsed = read(source).into();
    file.role_because = String::new();
    file.releases = releases;
    file.client_because = "".into();
    file
}

/// Returns a producer's warning in the first file, on every release and without keys or texts.
pub(crate) fn finding(rule: &'static str, at: Option<FileSpan>) -> Finding {
    changed(REAL.clone(), |finding| {
        finding.rule = rule;
        finding.severity = Severity::Warning;
        finding.outcome = Outcome::Hygiene;
        finding.at = at;
        finding.keys.clear();
        finding.releases = VersionSet::ALL;
        finding.message = "".into();
        finding.label = None;
        finding.set_help(None);
        finding.related.clear();
        finding.fix = None;
    })
}

pub(crate) fn changed(mut finding: Finding, change: impl FnOnce(&mut Finding)) -> Finding {
    change(&mut finding);
    finding
}

pub(crate) fn related(file: FileId, at: &FileSpan, message: &'static str) -> Related {
    let mut related = REAL.related[0].clone();
    related.file = file;
    related.at = at.clone();
    related.message = message.into();
    related
}

pub(crate) fn fix(file: usize, safe: bool, edits: &[(&FileSpan, &str)]) -> Fix {
    let edit = |&(at, text): &(&FileSpan, &str)| {
        Edit::of(FileId(file), (at.source.clone(), Change { span: at.span, text: text.to_owned() }))
    };
    let mut fix = REAL.fix.clone().expect("a duplicate key has a fix");
    fix.safe = safe;
    fix.action = "write it as it is meant".into();
    fix.edits = edits.iter().map(edit).collect();
    fix
}
