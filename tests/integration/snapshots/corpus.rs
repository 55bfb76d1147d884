//! Copies many small projects into one temporary directory.

use std::{collections::BTreeMap, fs, path::Path};

use toml::{Table, Value};

use crate::project::Project;

/// File contents by path.
type Files = BTreeMap<String, String>;

/// The fields of a rule example that contain a file, as `(field, role, key in a [[pipeline]] table)`.
const ROLES: [(&str, &str, Option<&str>); 11] = [
    ("producer", "producer", Some("producer")),
    ("consumer", "consumer", Some("consumer")),
    ("share-consumer", "share-consumer", None),
    ("admin", "admin", None),
    ("shared", "auto", None),
    ("streams", "streams", Some("streams")),
    ("other-streams", "streams", None),
    ("connect-worker", "connect-worker", Some("worker")),
    ("connector", "connector", Some("connector")),
    ("mirror-maker", "mirror-maker", None),
    ("broker", "broker", Some("broker")),
];

/// Many small projects in one temporary directory. Each has its own `.git`, which isolates it from the
/// others.
pub(super) struct Corpus {
    pub(super) project: Project,
    files: Files,
}

impl Corpus {
    /// Builds a corpus of the rule examples whose name, such as `bad0` or `good2`, satisfies `is_selected`.
    pub(super) fn rule_examples(is_selected: fn(&str) -> bool) -> Self {
        let mut corpus = Self::new();
        for (path, text) in read_directory("rules") {
            let rule: Table = text.parse().unwrap();
            let id = path.rsplit('/').next().unwrap().trim_end_matches(".toml");
            for kind in ["bad", "good"] {
                for (index, example) in rule[kind].as_array().unwrap().iter().enumerate() {
                    let name = format!("{kind}{index}");
                    if is_selected(&name) {
                        corpus.add(&format!("{id}.{name}"), example_files(example));
                    }
                }
            }
        }
        corpus
    }

    /// Builds a corpus of the fixture directories and the projects in `fixtures/applications/*.txt`.
    pub(super) fn fixture_projects() -> Self {
        let mut corpus = Self::new();
        for name in ["inputs", "logs", "shop", "source-code"] {
            corpus.add(name, read_directory(&format!("fixtures/{name}")));
        }
        for (path, text) in read_directory("fixtures/secrets") {
            let (form, name) = path.split_once('/').unwrap();
            corpus.add(&format!("secrets.{form}"), [(name.to_owned(), text)]);
        }
        for (name, text) in read_directory("fixtures/applications") {
            let Some(name) = name.strip_suffix(".txt") else { continue };
            for (index, example) in text.split("\n=== ").enumerate() {
                let files = example.split("\n$ ").next().unwrap().split("\n--- ").skip(1);
                let files = files.filter_map(|file| file.split_once('\n'));
                let files = files.map(|(path, text)| (path.to_owned(), format!("{text}\n")));
                corpus.add(&format!("{name}.{index:02}"), files);
            }
        }
        corpus
    }

    /// Builds a corpus with one project for each sample file in `fixtures/silent`.
    pub(super) fn silent_fixtures() -> Self {
        let mut corpus = Self::new();
        for (name, text) in read_directory("fixtures/silent") {
            let Some(name) = name.strip_suffix(".txt") else { continue };
            for (index, file) in text.split("==> ").skip(1).enumerate() {
                let (head, text) = file.split_once('\n').unwrap();
                let (path, releases) = head.split_once(" <==").unwrap();
                let releases = if releases.is_empty() { "3.9.1" } else { releases.trim() };
                let files = [(path, text), ("ackward.toml", &format!("client = '{releases}'"))]
                    .map(|(path, text)| (path.to_owned(), text.to_owned()));
                corpus.add(&format!("{name}.{index:02}"), files);
            }
        }
        corpus
    }

    pub(super) fn paths_containing(&self, words: &[&str]) -> Vec<&str> {
        let files = self.files.iter().filter(|(path, text)| {
            !path.ends_with("/ackward.toml") && words.iter().any(|word| text.contains(word))
        });
        files.map(|(path, _)| path.as_str()).collect()
    }

    fn new() -> Self {
        Self { project: Project::repository(&[]), files: Files::new() }
    }

    fn add(&mut self, directory: &str, files: impl IntoIterator<Item = (String, String)>) {
        fs::create_dir_all(self.project.path().join(directory).join(".git")).unwrap();
        for (name, text) in files {
            let path = format!("{directory}/{name}");
            self.project.write(&path, &text);
            self.files.insert(path, text);
        }
    }
}

/// Reads every file under a directory of the repository, normalising line endings to LF.
pub(crate) fn read_directory(directory: &str) -> Files {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join(directory);
    let entries = ignore::WalkBuilder::new(&root).standard_filters(false).build().map(Result::unwrap);
    entries
        .filter(|entry| entry.path().is_file())
        .map(|entry| {
            let name = entry.path().strip_prefix(&root).unwrap().to_str().unwrap().replace('\\', "/");
            (name, fs::read_to_string(entry.path()).unwrap().replace("\r\n", "\n"))
        })
        .collect()
}

/// Returns the files of a rule example, and an `ackward.toml` with its release, roles and broker facts. Only
/// `--client` and `--complete` are taken from the example's `args`.
pub(crate) fn example_files(example: &Value) -> Files {
    let text = |field: &str| example.get(field).and_then(Value::as_str);
    let args = example.get("args").and_then(Value::as_array).into_iter().flatten();
    let args: Vec<&str> = args.filter_map(Value::as_str).collect();
    let client = text("client").or_else(|| args.iter().copied().skip_while(|arg| *arg != "--client").nth(1));
    let complete = args.contains(&"--complete") || example.get("complete") == Some(&Value::Boolean(true));
    let mut config = vec![format!("complete = {complete}")];
    config.extend(client.map(|client| format!("client = '{client}'")));

    let mut files: Files = example.get("files").map_or_default(|files| files.clone().try_into().unwrap());
    let mut pipeline = Vec::new();
    for (field, role, member) in ROLES {
        let Some(text) = text(field) else { continue };
        let name = format!("{field}.{}", if text.starts_with("services:") { "yml" } else { "properties" });
        config.push(format!("[[override]]\npaths = ['{name}']\nrole = '{role}'"));
        pipeline.extend(member.map(|member| format!("{member} = '{name}'")));
        files.insert(name, text.to_owned());
    }
    for fact in text("broker-facts").unwrap_or_default().lines() {
        pipeline.push(match fact.split_once('=').unwrap() {
            ("release", release) => format!("broker-version = '{release}'"),
            (key, value) => format!("broker-set.'{}' = '{}'", key.trim(), value.trim()),
        });
    }
    if pipeline.len() > 1 {
        config.push(format!("[[pipeline]]\nname = 'example'\n{}", pipeline.join("\n")));
    }
    files.entry("ackward.toml".to_owned()).or_insert_with(|| config.join("\n"));
    files
}
