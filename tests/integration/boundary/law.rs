//! The laws of the boundary, over a grid of every kind of writer and reader.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write,
    fs,
};

use rayon::prelude::*;
use serde::Deserialize;

use super::{AT_RISK, boundary_findings, printed};
use crate::{
    project::{Project, Run},
    sample::{one_in, sample_size},
};

#[derive(Deserialize)]
struct Grid {
    build: BTreeMap<String, String>,
    writer: Vec<Client>,
    reader: Vec<Client>,
}

#[derive(Deserialize)]
struct Client {
    name: String,
    key: String,
    file: String,
    build: Option<String>,
    /// The lines of `ackward.toml` that the client needs.
    config: Option<String>,
    states: BTreeMap<String, String>,
    shorter: Option<String>,
    timeout: Option<u64>,
    #[serde(default)]
    has_unread_files: bool,
    files: BTreeMap<String, String>,
}

#[derive(Clone, Copy)]
struct Case<'a> {
    grid: &'a Grid,
    writer: &'a Client,
    reader: &'a Client,
    uses_transactions: bool,
    isolation: &'a str,
}

impl Grid {
    fn load() -> Self {
        toml::from_str(&fs::read_to_string("fixtures/boundary/clients.toml").unwrap()).unwrap()
    }

    /// Returns each transactional writer with each reader of aborted records, and then every other state of each
    /// client with one partner.
    fn cases(&self) -> Vec<Case<'_>> {
        let mut cases = Vec::new();
        for (writer, partner) in self.writer.iter().zip(self.reader.iter().cycle()) {
            cases.extend(self.reader.iter().map(|reader| self.broken(writer, reader)));
            cases.push(Case { uses_transactions: false, ..self.broken(writer, partner) });
        }
        for (reader, partner) in self.reader.iter().zip(self.writer.iter().cycle()) {
            let case = self.broken(partner, reader);
            let others = reader.states.keys().filter(|state| *state != case.isolation);
            cases.extend(others.map(|isolation| Case { isolation, ..case }));
        }
        cases
    }

    /// Returns each writer with a reader that skips aborted records.
    fn sound_cases(&self) -> Vec<Case<'_>> {
        let readers = self.reader.iter().filter(|reader| reader.states.contains_key("committed"));
        let pairs = self.writer.iter().zip(readers.cycle());
        pairs.map(|(writer, reader)| Case { isolation: "committed", ..self.broken(writer, reader) }).collect()
    }

    fn broken<'a>(&'a self, writer: &'a Client, reader: &'a Client) -> Case<'a> {
        let isolation = if reader.states.contains_key("default") { "default" } else { "uncommitted" };
        Case { grid: self, writer, reader, uses_transactions: true, isolation }
    }
}

impl Case<'_> {
    fn describe(&self) -> String {
        let Self { writer, reader, uses_transactions, isolation, .. } = self;
        format!("{} (transactions: {uses_transactions}) to {} ({isolation})", writer.name, reader.name)
    }

    fn files(&self) -> [String; 2] {
        [format!("ledger/{}", self.writer.file), format!("statements/{}", self.reader.file)]
    }

    fn project(&self, has_pipeline: bool) -> Project {
        let project = Project::repository(&[]);
        self.write_clients(&project);

        let mut config = String::new();
        for client in [self.writer, self.reader] {
            writeln!(config, "{}", client.config.as_deref().unwrap_or_default()).unwrap();
        }
        if has_pipeline {
            let [written, read] = self.files();
            writeln!(config, "[[pipeline]]\nname = 'books'").unwrap();
            writeln!(config, "{} = '{written}'\n{} = '{read}'", self.writer.key, self.reader.key).unwrap();
        }
        project.write("ackward.toml", config);
        project
    }

    fn write_clients(&self, project: &Project) {
        let writer_state = if self.uses_transactions { "on" } else { "off" };
        for (service, client, state) in
            [("ledger", self.writer, writer_state), ("statements", self.reader, self.isolation)]
        {
            for (path, text) in &client.files {
                project.write(&format!("{service}/{path}"), text.replace("@@", &client.states[state]));
            }
            if let Some(build) = &client.build {
                project.write(&format!("{service}/pom.xml"), self.grid.build[build].replace("NAME", service));
            }
        }
    }

    /// Gives the writer a timeout of at most 2 s.
    fn shorten_timeout(&self, project: &Project) {
        let line = self.writer.shorter.as_ref().unwrap_or(&self.writer.states["on"]);
        for (path, text) in &self.writer.files {
            let text = text.replace("@@", line).replace(&self.timeout().to_string(), "1000");
            project.write(&format!("ledger/{path}"), text);
        }
    }

    fn timeout(&self) -> u64 {
        self.writer.timeout.unwrap_or(60_000)
    }

    fn is_broken(&self) -> bool {
        self.uses_transactions && matches!(self.isolation, "default" | "uncommitted")
    }
}

/// Runs `check` on a sample of the cases, and reports all failures at once.
fn assert_for_cases(step: usize, check: impl Fn(Case<'_>) -> Result<(), String>) {
    let grid = Grid::load();
    let cases = grid.cases();
    assert!(cases.len() > 200, "the grid has only {} cases", cases.len());
    let failures =
        one_in(step, cases).filter_map(|case| Some(format!("{}: {}", case.describe(), check(case).err()?)));
    let failures: Vec<_> = failures.collect();
    assert!(failures.is_empty(), "{} cases fail:\n{}", failures.len(), failures.join("\n"));
}

fn require(holds: bool, describe: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(describe()) }
}

#[test]
fn a_pipeline_reports_exactly_the_readers_of_aborted_records_whichever_file_is_named() {
    assert_for_cases(29, |case| {
        let project = case.project(true);
        let whole = project.run_line("--format json").completed();
        let findings = boundary_findings(&whole);
        require(findings.len() == usize::from(case.is_broken()), || {
            format!("{} findings; {}", findings.len(), whole.err)
        })?;
        for finding in &findings {
            let is_in_reader = finding["path"].as_str().unwrap().starts_with("statements/");
            require(is_in_reader && finding["severity"] == "warning", || finding.to_string())?;
        }
        let is_unknown =
            if case.uses_transactions { case.isolation == "unknown" } else { case.writer.has_unread_files };
        require(whole.err.contains("pipeline books") == is_unknown, || whole.err.clone())?;
        for file in case.files() {
            let named = project.run(&[&file, "--format", "json"]).completed();
            let own = boundary_findings(&named);
            require(own == findings, || format!("{file} gives {own:?} instead of {findings:?}"))?;
            require(named.err.contains("pipeline books") == is_unknown, || format!("{file}: {}", named.err))?;
        }
        Ok(())
    });
}

#[test]
fn the_summary_names_exactly_the_readers_by_default_and_each_step_ends_it() {
    assert_for_cases(37, |case| {
        let output = printed(&case.project(false).run(&[]).completed());
        let is_at_risk = case.uses_transactions && case.isolation == "default";
        require(output.contains(AT_RISK) == is_at_risk, || output.clone())?;
        if !is_at_risk {
            return Ok(());
        }
        let (writers, readers) = output.split_once("in transactions, but consumers in").unwrap();
        let is_named =
            writers.lines().last().unwrap().contains("ledger") && readers.starts_with(" statements");
        require(is_named, || output.clone())?;
        for after in [case.project(true), Case { isolation: "committed", ..case }.project(false)] {
            let output = printed(&after.run(&[]).completed());
            require(!output.contains(AT_RISK), || format!("after a step: {output}"))?;
        }
        Ok(())
    });
}

#[test]
fn a_fix_a_comment_and_a_baseline_each_end_the_finding_of_every_reader() {
    let grid = Grid::load();
    let cases = grid.cases();
    let mut fixed = 0;
    for case in one_in(7, cases.iter().filter(|case| case.is_broken() && case.writer.name == "Spring")) {
        let context = case.describe();
        let remaining = |project: &Project, line: &str| {
            let run = project
                .run_line(&format!("{line} --ignore client-release-unknown --format json"))
                .completed();
            assert_eq!(run.status, 0, "{context}: {line}: {}", run.out);
            boundary_findings(&run).len()
        };
        let project = case.project(true);
        let has_fix = !boundary_findings(&project.run_line("--format json"))[0]["fix"].is_null();
        project.run_line("--write-baseline").completed();
        assert_eq!(remaining(&project, "--baseline ackward-baseline.json"), 0, "{context}");
        project.run_line("--add-suppressions=accepted").completed();
        assert_eq!(remaining(&project, ""), 0, "{context}");
        if has_fix {
            let project = case.project(true);
            project.run_line("--fix --unsafe-fixes").completed();
            assert_eq!(remaining(&project, ""), 0, "{context}");
            fixed += 1;
        }
    }
    assert!(fixed >= sample_size(1, 8), "only {fixed} readers have a fix");
}

#[test]
fn the_hook_blocks_the_commit_that_starts_transactions_and_no_later_one() {
    let grid = Grid::load();
    let cases = grid.cases();
    let by_default = cases.iter().filter(|case| case.uses_transactions && case.isolation == "default");
    for case in one_in(5, by_default.step_by(11)) {
        let context = case.describe();
        let project = Case { uses_transactions: false, ..*case }.project(true);
        project.commit();
        for (path, text) in &case.writer.files {
            project.write(&format!("ledger/{path}"), text.replace("@@", &case.writer.states["on"]));
        }
        let hook = || project.run_line("--tracked --diff-base HEAD --format json").completed();
        assert_eq!(boundary_findings(&hook()).len(), 1, "{context}");
        project.commit();
        project.write("ackward.toml", project.read("ackward.toml") + "# edited\n");
        assert_eq!(hook().status, 0, "{context}");
    }
}

const INPUTS: &str = "--commit-interval 1s --commit-latency 1s --restart 1s --visibility 14m";

/// Runs `check` on a sample of the grid's writers, and reports all failures at once.
fn assert_for_writers(check: impl Fn(Case<'_>) -> Result<(), String> + Sync) {
    let grid = Grid::load();
    let describe = |case: Case<'_>| Some(format!("{}: {}", case.describe(), check(case).err()?));

    let cases: Vec<_> = one_in(10, grid.sound_cases()).collect();
    let failures: Vec<_> = cases.into_par_iter().filter_map(describe).collect();
    assert!(failures.is_empty(), "{} writers fail:\n{}", failures.len(), failures.join("\n"));
}

/// Returns the distinct timeouts that `txn-window` has sized.
pub(super) fn sized_timeouts(run: &Run) -> BTreeSet<u64> {
    let report: serde_json::Value = serde_json::from_str(&run.out).unwrap_or_default();
    let answers = report["answers"].as_array().cloned().unwrap_or_else(|| vec![report]);
    answers.iter().filter_map(|answer| answer["inputs"]["timeout_ms"].as_u64()).collect()
}

#[test]
fn every_command_sizes_the_writer_of_a_pipeline_before_and_after_saving() {
    assert_for_writers(|case| {
        let project = case.project(true);
        let has_timeout = |flags: &str| {
            let run = project.run_line(&format!("txn-window --pipeline books --format json {flags}"));
            require(sized_timeouts(&run) == [case.timeout()].into(), || format!("{flags}: {}", printed(&run)))
        };

        has_timeout(INPUTS)?;
        has_timeout(&format!("{} {INPUTS}", case.files()[0]))?;
        has_timeout(&format!("{INPUTS} --save"))?;
        has_timeout("")?;

        let report = project.run_line("guarantees --format markdown").out;
        let seconds = format!("{} s", case.timeout() / 1000);
        let is_sized =
            |line: &str| line.contains("ledger") && line.contains(&seconds) && line.contains("fitting range");
        require(report.lines().any(is_sized), || report.clone())?;

        let is_rejected = || project.run_line("--format concise").out.contains("does-not-fit");
        require(!is_rejected(), || "`check` rejects the timeout".into())?;
        case.shorten_timeout(&project);
        require(is_rejected(), || "`check` accepts a shorter timeout".into())
    });
}

#[test]
fn the_hook_blocks_a_shorter_timeout_a_weaker_reader_and_a_writer_that_gives_up() {
    assert_for_writers(|case| {
        let saved = case.project(true);
        saved.run_line(&format!("txn-window --pipeline books {INPUTS} --save"));
        let config = saved.read("ackward.toml");

        let blocks = |rule: &str, change: &dyn Fn(&Project)| {
            let project = case.project(true);
            project.write("ackward.toml", &config);
            project.commit();
            change(&project);

            let run = project.run_line("--tracked --diff-base HEAD --format concise");
            require(run.status == 1 && run.out.contains(rule), || format!("no {rule}: {}", printed(&run)))
        };

        blocks("transaction-timeout-does-not-fit", &|project| case.shorten_timeout(project))?;
        blocks("guarantee-lost", &|project| {
            case.grid.broken(case.writer, case.reader).write_clients(project);
        })?;
        blocks("guarantee-lost", &|project| Case { uses_transactions: false, ..case }.write_clients(project))
    });
}

#[test]
fn the_reader_of_another_application_does_not_change_the_window() {
    let grid = Grid::load();
    let writer = grid.writer.iter().find(|one| one.name.starts_with("a factory")).unwrap();
    let readers: Vec<_> = grid.reader.iter().filter(|one| one.name.starts_with("an application")).collect();
    assert_eq!(readers.len(), 2);

    for reader in readers {
        let case = Case { isolation: "committed", ..grid.broken(writer, reader) };
        let alone = case.project(false).json(&format!("txn-window ledger {INPUTS}"));
        let paired = case.project(true).json(&format!("txn-window --pipeline books {INPUTS}"));
        for field in ["inputs", "demands", "notes"] {
            assert_eq!(paired.get(field).unwrap(), &alone[field], "{}", case.describe());
        }
    }
}

#[test]
fn an_input_is_saved_if_any_covered_writer_needs_it() {
    let grid = Grid::load();
    let case = grid.sound_cases().into_iter().find(|case| case.writer.name.ends_with("a second writer"));
    let project = case.unwrap().project(true);

    project.run_line(&format!("txn-window --pipeline books {INPUTS} --save")).assert_status(0);
    assert!(project.read("ackward.toml").contains("commit-interval"));
    project.run_line("txn-window --pipeline books --check").assert_status(0);
}
