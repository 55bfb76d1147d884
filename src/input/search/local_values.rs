//! Recognises the values that stay in a script or in a test run, and so are not known to reach a service.

use super::{
    comments::without_comments,
    names::{is_listed, squash, words},
    occurrence::Name,
    outline::Outline,
};
use crate::base::source::Source;

/// The greatest number of bytes that are examined for one value. In a longer file, no value counts as local.
const MAX_BYTES: usize = 1 << 15;
/// The greatest number of lines between a variable and the argument that it copies, or the end of its block.
const MAX_DISTANCE: usize = 32;
/// The keys under which CI pipelines have their commands.
const COMMANDS: &str = "after_script bash before_script pwsh run script";
/// The keys with which a CI pipeline runs something that it does not show.
const OTHER_WORK: &str = "include task template trigger uses";

/// Whether the setting at an offset is a variable of a CI step or job that runs nothing but tests.
pub(crate) fn only_configures_tests(source: &Source, offset: usize) -> bool {
    if source.bytes().len() > MAX_BYTES || !source.contains_any(&["run:", "script:"]) {
        return false;
    }
    let text = without_comments(source.file_name(), source.bytes());
    let outline = Outline::new(&text);
    outline
        .lines
        .iter()
        .position(|line| offset < line.span.end)
        .is_some_and(|index| outline.is_for_tests(index))
}

impl Outline<'_> {
    /// Whether a line resets a variable that its script counts with and does not export, as `RETRIES=0` does before a
    /// loop. Any other variable keeps its value, because the image or the caller may have exported it.
    pub(super) fn starts_counter(&self, name: &Name<'_>) -> bool {
        if !matches!(name.lead, "" | "local ")
            || name.after.replace(['"', '\'', ';'], "") != "=0"
            || self.is_too_long()
        {
            return false;
        }
        let mut lines = self.lines.iter().map(|line| line.code);
        lines.clone().any(|code| counts_with(code, name.text)) && !lines.any(|code| exports(code, name.text))
    }

    /// Whether a name can be skipped, because it only repeats another line's value or only tests get it.
    pub(super) fn has_no_effect(&self, name: &Name<'_>) -> bool {
        name.lead.ends_with("</")
            || self.only_repeats_variable(name)
            || self.exports_assigned_variable(name)
            || self.is_for_tests(name.line)
            || self.is_in_test_task(name)
    }

    /// Whether a line only exports a variable that an earlier line assigns, with no sourced file in between.
    fn exports_assigned_variable(&self, name: &Name<'_>) -> bool {
        if !name.lead.starts_with("export ") || name.lead.contains('=') || name.after.contains('=') {
            return false;
        }
        let above = self.lines[..name.line].iter().rev().take(MAX_DISTANCE);
        above.take_while(|line| !line.code.split(' ').any(|word| is_listed(word, ". eval source"))).any(
            |line| {
                let rest = line.code.trim_start_matches([':', ' ', '"', '$', '{']).strip_prefix(name.text);
                rest.is_some_and(|rest| rest.trim_start_matches(':').starts_with('='))
            },
        )
    }

    /// Whether a name is in the configuration of Maven's test plugins, or is a variable of Gradle's test task.
    fn is_in_test_task(&self, name: &Name<'_>) -> bool {
        const PLUGINS: [&str; 2] = [">maven-failsafe-plugin<", ">maven-surefire-plugin<"];
        const TASKS: &str = "test tasksnamedtest taskstest taskswithtypetest taskswithtypetestconfigureeach";
        if ["environment", "systemProperty"].iter().any(|call| name.lead.starts_with(call)) {
            let task = self.path(name.line).nth(1).and_then(|line| line.code.strip_suffix('{'));
            return task.is_some_and(|task| is_listed(&squash(&words(task).collect::<String>()), TASKS));
        }
        let above = self.lines[..name.line].iter().rev().take(MAX_DISTANCE).map(|line| line.code);
        name.lead.starts_with('<')
            && [name.lead]
                .into_iter()
                .chain(above)
                .take_while(|code| !code.contains("</plugin>"))
                .any(|code| PLUGINS.iter().any(|plugin| code.contains(plugin)))
    }

    /// Whether a line only prints a variable, or copies a Dockerfile's argument, as in `ENV ACKS=$ACKS`.
    fn only_repeats_variable(&self, name: &Name<'_>) -> bool {
        let reference = name
            .after
            .strip_prefix("=$")
            .and_then(|rest| rest.trim_start_matches('{').strip_prefix(name.text));
        if reference
            .is_none_or(|rest| !matches!(rest.trim_end_matches(['}', '"']).bytes().next(), None | Some(b' ')))
        {
            return false;
        }

        if name.lead == "ENV " {
            let argument = format!("ARG {}=", name.text);
            let mut above = self.lines[..name.line].iter().rev().take(MAX_DISTANCE);
            return above.any(|line| line.code.starts_with(&argument));
        }

        let is_redirected = self.lines[name.line..]
            .iter()
            .take(MAX_DISTANCE)
            .any(|line| line.code.starts_with(['}', ')']) && line.code.contains(['>', '|']));
        name.lead.starts_with("echo ") && !name.after.contains(['>', '|']) && !is_redirected
    }

    /// Whether a line is a test command, or a variable of a CI step or job that runs nothing but tests.
    fn is_for_tests(&self, index: usize) -> bool {
        if self.is_too_long() {
            return false;
        }

        let code = self.lines[index].code;
        let block = self.path(index).skip(1).find(|line| is_listed(line.key(), "env variables"));
        // A build may write its options into the artifact.
        let goals = if block.is_none() || code.contains("-D") {
            "check clean test"
        } else {
            "build check clean test verify"
        };
        let Some(block) = block else { return runs_tests(code.strip_prefix("run:").unwrap_or(code), goals) };

        // Another job may inherit the variables.
        if self.lines.iter().any(|line| {
            line.key() == "extends" || line.code.contains(": *") || line.code.contains("!reference")
        }) {
            return false;
        }

        let job = self.group_span(block);
        let mut has_tests = false;
        for line in self.lines[block.group..].iter().take_while(|line| line.span.start < job.end) {
            let is_action = line
                .value_of("uses")
                .is_some_and(|action| action.starts_with("actions/") || action.starts_with("gradle/"));
            if is_listed(line.key(), OTHER_WORK) && !is_action {
                return false;
            }

            let is_in_script =
                line.parent.is_some_and(|parent| is_listed(self.lines[parent].key(), COMMANDS));
            let inline = if is_listed(line.key(), COMMANDS) { line.value_of(line.key()) } else { None };
            match inline.or(is_in_script.then_some(line.code)) {
                None | Some("" | "|" | ">") => {}
                Some(command) if runs_tests(command, goals) => has_tests = true,
                Some(_) => return false,
            }
        }
        has_tests
    }

    fn is_too_long(&self) -> bool {
        self.lines.last().is_some_and(|last| last.span.end > MAX_BYTES)
    }
}

/// Whether a line of a shell script counts with a variable, as `N=$((N + 1))` and `curl --retry $N` do.
fn counts_with(code: &str, variable: &str) -> bool {
    if words(code).skip_while(|word| *word != "--retry").nth(1) == Some(variable) {
        return true;
    }
    if !["((", "expr ", "let "].iter().any(|arithmetic| code.contains(arithmetic)) {
        return false;
    }

    let uses = code
        .split(|next: char| !next.is_ascii_alphanumeric() && next != '_')
        .filter(|word| *word == variable)
        .count();
    let has = |form: &str| code.replace(' ', "").contains(&form.replace('@', variable));
    let is_computed_from_itself = uses > 1 && has("@=");
    is_computed_from_itself || (uses > 0 && ["@++", "++@", "@+=", "@--", "--@", "@-="].into_iter().any(has))
}

/// Whether a line of a shell script exports a variable. `set -a` exports every variable.
fn exports(code: &str, variable: &str) -> bool {
    if code.starts_with("set -") {
        return words(code).any(|word| word == "allexport" || (word.starts_with('-') && word.contains('a')));
    }
    // A name on a line of its own continues the list of an `export`.
    code.trim_end_matches([' ', '\\']) == variable
        || words(code).skip_while(|word| *word != "export").any(|word| word == variable)
}

/// Whether a command starts a test runner, or a build tool for nothing but tests and the listed `goals`.
fn runs_tests(command: &str, goals: &str) -> bool {
    let mut words = command.split_whitespace().filter(|word| !word.starts_with('-') && !word.contains('='));
    let program = words.next().map(|program| program.trim_start_matches("./"));
    let runs_only_tests = match program {
        Some("pytest" | "tox") => true,
        Some("go" | "make") => words.next() == Some("test") && words.all(|word| word.starts_with("./")),
        Some("gradle" | "gradlew" | "mvn" | "mvnw" | "sbt") => {
            // Gradle names a task by its project's path, but `jib:build` is the goal of a Maven plugin.
            let is_gradle = program.is_some_and(|name| name.starts_with("gradle"));
            let named: Vec<_> = words
                .map(|word| if is_gradle { word.rsplit(':').next().unwrap_or(word) } else { word })
                .collect();
            let is_test_task = |goal: &str| goal.ends_with("Test") && !goal.contains("eploy");
            !named.is_empty() && named.iter().all(|goal| is_listed(goal, goals) || is_test_task(goal))
        }
        _ => false,
    };
    runs_only_tests && !command.contains(['&', ';', '|', '\\'])
}
