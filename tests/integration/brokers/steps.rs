//! Replays the edits that went wrong on a real broker until their user took a further step.

use serde::Deserialize;
use serde_json::Value;

use crate::project::Project;

/// A line of `steps.jsonl`.
#[derive(Deserialize)]
struct Case {
    #[serde(rename = "case")]
    name: String,
    file: String,
    before: String,
    after: String,
    trials: Vec<Trial>,
}

#[derive(Deserialize)]
struct Trial {
    variant: String,
    is_right: bool,
}

impl Case {
    fn all() -> impl Iterator<Item = Self> {
        include_str!("../../../fixtures/brokers/steps.jsonl")
            .lines()
            .map(|line| serde_json::from_str(line).unwrap())
    }

    fn named(name: &str) -> Self {
        Self::all().find(|one| one.name == name).unwrap()
    }

    fn is_right(&self, variant: &str) -> bool {
        self.trials.iter().find(|trial| trial.variant == variant).unwrap().is_right
    }

    /// Creates a project with the file before the edit, and `others`.
    fn project(&self, others: &[(&str, &str)]) -> Project {
        Project::with(&[&[(self.file.as_str(), self.before.as_str())], others].concat())
    }
}

fn helps(project: &Project) -> String {
    let report = project.json("--client 4.4.0");
    let findings = report["findings"].as_array().unwrap().iter();
    findings.map(|finding| &finding["help"]).filter_map(Value::as_str).collect::<Vec<_>>().join("\n")
}

#[test]
fn the_help_names_each_step_without_which_the_application_went_wrong() {
    for (name, step, has_fix) in [
        ("auto-commit", "the code must commit its offsets", true),
        ("ack-mode", "every listener must acknowledge", false),
        ("transactional-id", "must send in transactions, and each instance needs its own id", true),
        ("exactly-once", "an ACL for the transactional id, and the cluster needs three brokers", false),
        ("group-id", "the new group has no offsets: stop the consumer, then copy them", true),
    ] {
        let case = Case::named(name);
        assert_eq!(
            ["before", "edit-alone", "edit-and-step"].map(|variant| case.is_right(variant)),
            [true, false, true]
        );

        let project = case.project(&[]);
        assert!(helps(&project).contains(step), "{name}: {}", helps(&project));

        project.run_line("--client 4.4.0 --fix --unsafe-fixes").completed();
        assert_eq!(project.read(&case.file), if has_fix { case.after } else { case.before }, "{name}");
    }
}

#[test]
fn a_stateful_job_is_not_told_to_copy_its_offsets() {
    let case = Case::named("application-id");
    assert!(!case.is_right("edit-alone") && !case.is_right("edit-and-copied-offsets"));

    let project = Project::with(&[
        ("dues-streams.properties", &case.before),
        ("fees-streams.properties", &case.before),
    ]);
    assert_eq!(
        helps(&project).lines().find(|help| help.starts_with("give each application")),
        Some(
            "give each application a unique id; if the application already ran under the present id, the application \
             starts with empty state and reads its input again"
        )
    );
}

#[test]
fn the_fix_for_streams_is_the_line_that_kept_aborted_records_out_of_every_table() {
    let case = Case::named("streams-tables");
    assert!(case.is_right("edit-alone") && !case.is_right("main-consumer-prefix"));

    let project = case.project(&[]);
    project.run_line("--client 4.4.0 --require read-committed --fix --unsafe-fixes").completed();
    assert_eq!(project.read(&case.file), case.after);
}
