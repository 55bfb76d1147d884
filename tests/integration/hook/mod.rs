//! Tests of `--diff-base`, as the pre-commit hook runs it.

mod advice;
mod auto_base;
mod base_revision;
mod blame;
mod changed_secrets;
mod changes;
mod commits;
mod compared_clients;
mod connections;
mod doubt;
mod first_clients;
mod listed_settings;
mod losses;
mod moved_exactly_once;
mod new_findings;
mod nothing_worse;
mod old_findings;
mod own_commands;
mod own_prefixes;
mod pasted_steps;
mod property;
mod real_values;
mod record;
pub(crate) mod review;
#[cfg(unix)]
mod set_up;
mod several_clients;
mod shared_ids;
mod sparse_checkout;
mod split_files;
mod staged;
mod unchanged_files;
mod undecided_entries;
mod value_changes;
mod weaker_lines;
mod whole_reports;
mod written_losses;

use crate::project::{Project, Run};

pub(crate) const HOOK: &str = "check --tracked --diff-base HEAD";
pub(crate) const CLIENT: (&str, &str) = ("ackward.toml", "client = '3.9.1'\n");
/// Stands for the text of a file that the change deletes.
pub(crate) const DELETED: &str = "\0";

pub(crate) fn staged(before: &[(&str, &str)], after: &[(&str, &str)]) -> Project {
    let project = Project::with(before);
    project.commit();
    stage(&project, after);
    project
}

fn stage(project: &Project, change: &[(&str, &str)]) {
    for (path, text) in change {
        if *text == DELETED {
            project.git(&["rm", "-q", path]);
        } else {
            project.write(path, text);
        }
    }
    project.git(&["add", "."]);
}

/// Returns the hook's warnings and errors as `rule file:line`, and then the kinds of its notices.
pub(crate) fn outcome(before: &[(&str, &str)], after: &[(&str, &str)]) -> String {
    let report = staged(before, after).json(HOOK);
    let findings =
        report["findings"].as_array().unwrap().iter().filter(|one| one["severity"] != "info").map(|one| {
            format!(
                "{} {}:{}",
                one["rule"],
                one["path"].as_str().unwrap().rsplit('/').next().unwrap(),
                one["line"]
            )
        });
    let notices = report["notices"].as_array().into_iter().flatten().map(|one| one["kind"].to_string());
    findings.chain(notices).collect::<Vec<_>>().join(", ").replace('"', "")
}

pub(crate) fn edit(path: &str, before: &str, after: &str) -> String {
    outcome(&[CLIENT, (path, before)], &[(path, after)])
}

pub(crate) fn java(statements: &str) -> String {
    format!(
        "import org.apache.kafka.clients.producer.*;\nclass A {{ Object open() {{ var p = new java.util.Properties();\np.put(\"bootstrap.servers\", \"k:1\");\n{statements}\nreturn new KafkaProducer<>(p, a, b); }} }}\n"
    )
}

pub(crate) fn run_hook(project: &Project, flags: &str) -> Run {
    let line = format!("{HOOK} --quiet {flags}");
    let arguments: Vec<_> = line.split_whitespace().collect();
    Run::of(project.command(&arguments).env("COLUMNS", "80"), b"")
}

/// Runs the command on the last line of a blocked change's output, and stages what it writes.
pub(crate) fn paste_command(project: &Project, flags: &str) {
    let run = run_hook(project, flags);
    run.assert_status(1);
    let command = run.out.lines().last().unwrap().trim().strip_prefix("ackward ").expect(&run.out);
    project.run_line(&with_reason(command)).assert_status(0);
    project.git(&["add", "."]);
}

/// Replaces the placeholder in a printed command or comment.
pub(crate) fn with_reason(text: &str) -> String {
    text.replace("\"REASON\"", "intended").replace("REASON", "intended")
}
