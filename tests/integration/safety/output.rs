//! Tests of report destinations and of the accuracy of the summary.

use std::process::Stdio;

use super::INVALID;
use crate::project::Project;

#[test]
fn a_closed_pipe_keeps_the_status_and_the_report_files() {
    let project = Project::with(&[("producer.properties", INVALID)]);
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let mut command = project.command(&["--format", "text", "--format", "sarif=new/report.sarif"]);
    assert_eq!(command.stdout(writer).stderr(Stdio::null()).status().unwrap().code(), Some(1));
    assert!(project.read("new/report.sarif").contains("producer.properties"));
}

#[test]
fn a_report_may_overwrite_a_report_but_never_an_input() {
    let inputs =
        [("producer.properties", "bootstrap.servers=b\n"), ("ackward.toml", ""), ("pom.xml", "<project/>")];
    let project = Project::with(&inputs);
    for (name, text) in inputs {
        assert_eq!((project.run(&["-o", name]).status, &*project.read(name)), (2, text));
    }
    for _ in 0..2 {
        let run = project.run(&["--format=json=a.json", "--format=junit=a.xml", "--format=checkstyle=b.xml"]);
        assert!(run.status == 1 && !run.err.contains("not checked"), "{}", run.err);
    }
}

#[test]
fn baselined_findings_are_counted_but_omitted_from_code_scanning() {
    let project = Project::with(&[("producer.properties", INVALID)]);
    let summary = project.run(&["--write-baseline"]).out.replace("\n  ", " ");
    assert!(summary.starts_with("No new findings") && summary.contains("1 existing finding"), "{summary}");
    let results = |flag| {
        let log = project.run(&["--baseline=ackward-baseline.json", "--format=sarif", flag]).json();
        log["runs"][0]["results"].as_array().unwrap().len()
    };
    assert_eq!((results("--quiet"), results("--code-scanning")), (1, 0));
}

#[test]
fn a_directory_run_hides_infos_unless_requested() {
    let project =
        Project::with(&[("producer.properties", "enable.idempotence=true\ntransaction.timeout.ms=9000\n")]);
    let text = project.run(&[]).out;
    assert!(text.starts_with("No findings") && text.contains("1 info was hidden"), "{text}");
    for argument in ["--show-info", "-v", "producer.properties", "--fail-on=info", "--format=concise"] {
        assert!(project.run(&[argument]).out.contains("info["), "{argument}");
    }
}
