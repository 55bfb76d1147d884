//! Runs the tables of commits in this directory, and compares what a user sees. The README has the format.

use std::{fmt::Write as _, fs, path::Path};

use rayon::prelude::*;

use super::{CLIENT, DELETED, stage};
use crate::{
    generated::assert_generated,
    project::Project,
    sample::{one_in, sample_size},
};

const ROW: &str = "\n=== ";
const COMMAND: &str = "$ ackward ";
const HOOK: &str = "check --staged --diff-base HEAD --quiet";

/// The files and commands of one row, or those that all rows of a table share.
#[derive(Clone, Default)]
struct Commit<'a> {
    before: Vec<(&'a str, String)>,
    after: Vec<(&'a str, String)>,
    commands: Vec<&'a str>,
    /// Whether the hook also runs before the change, which may leave its record.
    has_record: bool,
}

impl<'a> Commit<'a> {
    /// Adds the sections of `text`. A later file replaces an earlier one with its path.
    fn with_sections(mut self, text: &'a str) -> Self {
        let mut contents = None;
        for line in text.lines() {
            if let Some(path) = line.strip_prefix("--- before: ") {
                self.before.push((path, String::new()));
                contents = self.before.last_mut().map(|(_, text)| text);
            } else if let Some(path) = line.strip_prefix("--- after: ") {
                self.after.push((path, String::new()));
                contents = self.after.last_mut().map(|(_, text)| text);
            } else if let Some(path) = line.strip_prefix("--- deleted: ") {
                contents = None;
                self.after.push((path, DELETED.into()));
            } else if let Some(arguments) = line.strip_prefix(COMMAND) {
                contents = None;
                self.commands.push(arguments);
            } else if let Some(text) = &mut contents {
                writeln!(text, "{line}").unwrap();
            }
        }
        self
    }

    fn stage(&self) -> Project {
        fn borrowed<'a>(files: &'a [(&str, String)]) -> Vec<(&'a str, &'a str)> {
            files.iter().map(|(path, text)| (*path, text.as_str())).collect()
        }
        let project = Project::with(&borrowed(&self.before));
        project.commit();
        if self.has_record {
            for arguments in self.commands.iter().filter(|arguments| arguments.starts_with(HOOK)).take(1) {
                project.run_line(arguments);
            }
        }
        stage(&project, &borrowed(&self.after));
        project
    }

    /// If the hook blocks this commit and prints a command, follows that advice. Returns the output if it does not help.
    fn failure_of_way_out(&self) -> Option<String> {
        let project = self.stage();
        let blocked = project.run_line(HOOK);
        let command = blocked.out.lines().last()?.strip_prefix("  ackward ")?;

        let accepted = project.run_line(&super::with_reason(command));
        project.git(&["add", "."]);
        let again = project.run_line(HOOK);
        (again.status != 0).then(|| format!("{command}\n{}{}{}", accepted.err, again.out, again.err))
    }

    /// Stages the change, and returns each command with its output and exit status.
    fn transcript(&self) -> String {
        let project = self.stage();
        let mut transcript = String::new();
        for arguments in &self.commands {
            let run = project.run_line(arguments);
            writeln!(transcript, "{COMMAND}{arguments}\n{}{}[exit {}]", run.out, run.err, run.status)
                .unwrap();
        }
        without_hashes(&transcript)
    }
}

/// Replaces each abbreviated commit hash, which differs between runs.
fn without_hashes(text: &str) -> String {
    let mut result = String::new();
    for piece in text.split_inclusive(|char: char| !char.is_ascii_alphanumeric()) {
        let word = piece.trim_end_matches(|char: char| !char.is_ascii_alphanumeric());
        let is_hash = word.len() == 9 && word.chars().all(|char| matches!(char, '0'..='9' | 'a'..='f'));

        result.push_str(if is_hash { "HASH" } else { word });
        result.push_str(&piece[word.len()..]);
    }
    result
}

/// Returns a row with the actual output of its commands.
fn with_actual_output(row: &str, shared: &Commit<'_>) -> String {
    let (files, _) = row.split_once(&format!("\n{COMMAND}")).expect(row);
    format!("{files}\n{}", shared.clone().with_sections(row).transcript())
}

fn check_table(name: &str) {
    let path = format!("tests/integration/hook/commits/{name}.txt");
    let table =
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(&path)).unwrap().replace("\r\n", "\n");
    let (heading, rows) = table.split_once(ROW).unwrap();

    let (config, settings) = CLIENT;
    let has_record = sample_size(name == "shortcut", true);
    let shared = Commit { before: vec![(config, settings.into())], has_record, ..Commit::default() }
        .with_sections(heading);

    let rows: Vec<_> = rows.split(ROW).collect();
    let actual: Vec<_> = rows.par_iter().map(|row| with_actual_output(row, &shared)).collect();
    assert_generated(path, &format!("{heading}{ROW}{}", actual.join(ROW)));

    let describe_failure = |row: &&str| {
        let failure = shared.clone().with_sections(row).failure_of_way_out()?;
        Some(format!("{}\n{failure}", row.lines().next()?))
    };
    // A row that shows no command may still get one from the hook, as in another format.
    let (mut followed, others): (Vec<_>, Vec<_>) = rows.iter().partition(|row| row.contains("\n  ackward "));
    followed.extend(one_in(10, others));
    let failures: Vec<_> = followed.into_par_iter().filter_map(describe_failure).collect();
    assert!(
        failures.is_empty(),
        "the printed command does not let these commits pass:\n\n{}",
        failures.join("\n")
    );
}

#[test]
fn base() {
    check_table("base");
}

#[test]
fn blame() {
    check_table("blame");
}

#[test]
fn comments() {
    check_table("comments");
}

#[test]
fn notices() {
    check_table("notices");
}

#[test]
fn old_findings() {
    check_table("old-findings");
}

#[test]
fn pairs() {
    check_table("pairs");
}

#[test]
fn shortcut() {
    check_table("shortcut");
}

#[test]
fn splits() {
    check_table("splits");
}

#[test]
fn transactions() {
    check_table("transactions");
}

#[test]
fn verdicts() {
    check_table("verdicts");
}

#[test]
fn weak_values() {
    check_table("weak-values");
}
