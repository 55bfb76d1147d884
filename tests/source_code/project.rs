//! A temporary directory with source files.

use std::{fs, path::Path, process::Command};

use serde_json::Value;

pub(crate) struct Project(tempfile::TempDir);

impl Project {
    pub(crate) fn with(files: &[(&str, &str)]) -> Self {
        let project = Self(tempfile::tempdir().unwrap());
        for (name, text) in files {
            project.write(name, text);
        }
        project
    }

    pub(crate) fn path(&self) -> &Path {
        self.0.path()
    }

    pub(crate) fn write(&self, name: &str, text: &str) {
        let path = self.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path().join(name)).unwrap()
    }

    pub(crate) fn json(&self, command: &str) -> Value {
        json_in(self.path(), command)
    }

    /// The rules of the warnings and errors.
    pub(crate) fn check(&self, arguments: &str) -> Vec<String> {
        let report = self.json(&format!("check --client 3.9.1 {arguments}"));
        problems(&report).map(|finding| finding["rule"].as_str().unwrap().to_owned()).collect()
    }
}

pub(crate) fn json_in(directory: &Path, command: &str) -> Value {
    let arguments = command.split_whitespace().chain(["--format", "json"]);
    let output =
        Command::new(env!("CARGO_BIN_EXE_ackward")).current_dir(directory).args(arguments).output().unwrap();
    assert!(
        matches!(output.status.code(), Some(0 | 1)),
        "{command}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    serde_json::from_slice(&output.stdout).unwrap_or_default()
}

pub(crate) fn problems(report: &Value) -> impl Iterator<Item = &Value> {
    report["findings"].as_array().unwrap().iter().filter(|finding| finding["severity"] != "info")
}

/// A Java class that runs some statements on `props` and then creates a producer.
pub(crate) fn sender(statements: &str) -> String {
    format!(
        r#"import org.apache.kafka.clients.producer.*;
class Sender {{
    void start(boolean flag) {{
        Properties props = new Properties();
        props.put("bootstrap.servers", "kafka:9092");
        {statements}
        new KafkaProducer<>(props, keys, values);
    }}
}}
"#
    )
}
