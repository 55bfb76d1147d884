//! Reads a rule's bad examples and their ways out from its file, and runs them with the binary.

use std::{collections::BTreeMap, fs};

use ackward::rule::Rule;
use serde::Deserialize;
use toml::{Table, Value};

use crate::{project::Project, snapshots::corpus::example_files};

/// A `[[bad]]` table. The fields of its `shown` table replace its own.
#[derive(Clone)]
pub(super) struct Example(Table);

/// One alternative of a help, and its result.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct WayOut {
    /// The quote from the help. It is empty for the shown correction, which follows the first alternative.
    pub(super) step: String,
    corrected: BTreeMap<String, String>,
    removed: Vec<String>,
    client: Option<String>,
    args: Option<Vec<String>>,
    pub(super) outside: Option<String>,
}

pub(super) fn read_rule_file(rule: &Rule) -> Table {
    fs::read_to_string(format!("rules/{}/{}.toml", rule.category, rule.id)).unwrap().parse().unwrap()
}

/// Splits a help into its alternatives, as ranges of bytes. A bound such as `5 or less` is one alternative.
pub(super) fn alternatives(help: &str) -> Vec<std::ops::Range<usize>> {
    const BOUNDS: [&str; 6] = ["less", "more", "later", "newer", "lower", "higher"];
    let is_choice = |at: &usize| {
        let rest = &help[at + " or".len()..];
        let next = rest.trim_start_matches([',', ' ']).split(|c: char| !c.is_alphabetic()).next().unwrap();
        // `or lower the timeout` starts an alternative, and `5 or lower` does not.
        rest.starts_with([' ', ',']) && (!BOUNDS.contains(&next) || help[..*at].ends_with([',', ';']))
    };
    let mut starts = vec![0];
    starts.extend(help.match_indices(" or").map(|(at, _)| at).filter(is_choice));
    let ends = starts.iter().skip(1).copied().chain([help.len()]);
    starts
        .iter()
        .zip(ends)
        .map(|(start, end)| if *start == 0 { 0..end } else { start + " or ".len()..end })
        .collect()
}

impl Example {
    pub(super) fn all_bad(file: &Table) -> impl Iterator<Item = Self> {
        file["bad"].as_array().unwrap().iter().map(|example| {
            let mut fields = example.as_table().unwrap().clone();
            fields.extend(example.get("shown").and_then(Value::as_table).cloned().unwrap_or_default());
            Self(fields)
        })
    }

    pub(super) fn has(&self, field: &str) -> bool {
        self.0.contains_key(field)
    }

    pub(super) fn text(&self, field: &str) -> Option<&str> {
        self.0.get(field).and_then(Value::as_str)
    }

    /// Returns the shown correction, if there is one, and then the other ways out.
    pub(super) fn ways_out(&self) -> Vec<WayOut> {
        let corrected = self.0.get("corrected").map(|files| files.clone().try_into().unwrap());
        let shown = corrected.map(|corrected| WayOut { corrected, ..WayOut::default() });
        let others: Vec<WayOut> =
            self.0.get("way-out").map_or_else(Vec::new, |all| all.clone().try_into().unwrap());
        shown.into_iter().chain(others).collect()
    }

    /// Returns the example after a user has followed a way out.
    pub(super) fn after(&self, way: &WayOut) -> Self {
        let mut fields = self.0.clone();
        fields.extend(way.client.clone().map(|client| ("client".into(), client.into())));
        fields.extend(way.args.clone().map(|args| ("args".into(), args.into())));
        let texts = if self.has("files") { fields["files"].as_table_mut().unwrap() } else { &mut fields };
        texts.extend(way.corrected.iter().map(|(name, text)| (name.clone(), text.as_str().into())));
        texts.retain(|name, _| way.removed.iter().all(|removed| removed != name));
        Self(fields)
    }

    /// Writes the example's files.
    pub(super) fn write(&self, project: &Project) {
        if let Some(files) = self.0.get("files") {
            return write_all(files, project);
        }
        for (path, text) in example_files(&Value::Table(self.0.clone())) {
            if self.has("latin1") {
                project
                    .write(&path, text.chars().map(|char| u8::try_from(char).unwrap()).collect::<Vec<_>>());
            } else {
                project.write(&path, text);
            }
        }
    }

    /// Returns the arguments of `ackward check` that the example needs.
    pub(super) fn args(&self) -> Vec<String> {
        let mut args: Vec<String> =
            self.0.get("args").map_or_else(Vec::new, |all| all.clone().try_into().unwrap());
        if !self.has("files") {
            args.extend(
                example_files(&Value::Table(self.0.clone()))
                    .into_keys()
                    .filter(|path| path != "ackward.toml"),
            );
        }
        args
    }

    /// Returns a new directory with the example's files, and its commit if it has one.
    pub(super) fn project(&self) -> Project {
        let project = Project::new();
        if let Some(files) = self.0.get("committed") {
            write_all(files, &project);
            project.commit();
        }
        self.write(&project);
        project
    }

    /// Returns a new directory with only the files of the example's commit, if it has one.
    pub(super) fn committed(&self) -> Option<Project> {
        let files = self.0.get("committed")?;
        let project = Project::new();
        write_all(files, &project);
        Some(project)
    }

    /// Checks the example in a new directory, and returns its findings.
    pub(super) fn check(&self) -> Vec<serde_json::Value> {
        let project = self.project();
        let own = self.args();
        let args =
            ["check", "--preview", "--format", "json"].into_iter().chain(own.iter().map(String::as_str));
        let report = project.run(&args.collect::<Vec<_>>()).json();
        assert_ne!(report["summary"]["files"], 0, "no file of {:?} was checked", self.0);
        report["findings"].as_array().unwrap().clone()
    }
}

fn write_all(files: &Value, project: &Project) {
    for (path, text) in files.as_table().unwrap() {
        project.write(path, text.as_str().unwrap());
    }
}
