//! Renders findings as JUnit XML for CI servers, with a suite for each file and a test case for each finding.
//!
//! An error or warning is a failed case. An info passes, with its message as output. A file without findings
//! has one passing case, and each gap is a skipped case.

use std::io::{self, Write};

use super::display::{DisplayFinding, path_from_root, source_path};
use crate::{
    analysis::finding::{Finding, Severity},
    analysis::report::{Report, SecretsCache},
    render::escape_xml,
};

/// Writes the report as JUnit XML.
pub(super) fn write(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let files = report.files.iter().zip(report.by_file());
    let suites: Vec<Suite<'_>> = files
        .map(|(file, cases)| Suite { name: escape_xml(&source_path(report, file.source())), cases })
        .collect();

    writeln!(out, r#"<?xml version="1.0" encoding="UTF-8"?>"#)?;
    let gaps = report.gaps_without_finding();
    let tests: usize = suites.iter().map(Suite::test_count).sum::<usize>() + gaps.len();
    let failures: usize = suites.iter().map(Suite::failure_count).sum();
    writeln!(out, r#"<testsuites name="ackward" tests="{tests}" failures="{failures}" errors="0">"#)?;

    let mut secrets = SecretsCache::new(report);
    for suite in &suites {
        suite.write(report, &mut secrets, out)?;
    }

    if !gaps.is_empty() {
        let count = gaps.len();
        writeln!(
            out,
            r#"  <testsuite name="not checked" tests="{count}" failures="0" errors="0" skipped="{count}">"#
        )?;
        for gap in gaps {
            let name = escape_xml(gap.title);
            let path = escape_xml(&path_from_root(report, &gap.path));
            writeln!(out, r#"    <testcase name="{name}" classname="{path}" file="{path}">"#)?;
            writeln!(out, "      <skipped message=\"{}\"/>\n    </testcase>", escape_xml(&gap.because))?;
        }
        writeln!(out, "  </testsuite>")?;
    }
    writeln!(out, "</testsuites>")
}

struct Suite<'a> {
    name: String,
    cases: Vec<&'a Finding>,
}

impl<'a> Suite<'a> {
    fn test_count(&self) -> usize {
        self.cases.len().max(1)
    }

    fn failure_count(&self) -> usize {
        self.cases.iter().filter(|case| case.severity > Severity::Info).count()
    }

    fn write(
        &self,
        report: &'a Report,
        secrets: &mut SecretsCache<'a>,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let Self { name, .. } = self;
        let tests = self.test_count();
        let failures = self.failure_count();
        writeln!(
            out,
            r#"  <testsuite name="{name}" tests="{tests}" failures="{failures}" errors="0" file="{name}">"#
        )?;
        if self.cases.is_empty() {
            writeln!(out, r#"    <testcase name="nothing to report" classname="{name}" file="{name}"/>"#)?;
        }

        for finding in &self.cases {
            let case = DisplayFinding::of(report, finding, secrets);
            let severity = case.finding.severity;
            let rule = case.finding.rule;
            write!(
                out,
                r#"    <testcase name="{}" classname="{name}" file="{name}""#,
                escape_xml(&case_name(&case))
            )?;
            if let Some(start) = case.start {
                write!(out, r#" line="{}""#, start.line)?;
            }
            writeln!(out, ">")?;

            let place = case.start.map_or_else(|| name.clone(), |start| format!("{name}:{start}"));
            let help = case.help.as_ref().map_or_default(|help| format!("\nhelp: {}", escape_xml(help)));
            let message = escape_xml(&case.message);
            let kind = severity.name();

            if severity > Severity::Info {
                write!(out, r#"      <failure type="{kind}" message="{message}">"#)?;
                writeln!(out, "{place}: {kind}[{rule}] {message}{help}</failure>")?;
            } else {
                writeln!(out, "      <system-out>{place}: {kind}[{rule}] {message}{help}</system-out>")?;
            }
            writeln!(out, "    </testcase>")?;
        }
        writeln!(out, "  </testsuite>")
    }
}

/// Returns a test case name such as `idempotence-silently-off: acks, enable.idempotence`. It omits the line
/// so that CI servers can match it across runs.
fn case_name(case: &DisplayFinding<'_>) -> String {
    if case.keys.is_empty() {
        case.finding.rule.to_owned()
    } else {
        format!("{}: {}", case.finding.rule, case.keys.join(", "))
    }
}
