//! Helpers for creating a temporary project and running the binary in it.

use std::{
    env, fs,
    io::Write,
    path::Path,
    process::{Command, Stdio},
};

use serde_json::Value;
use tempfile::TempDir;

/// A temporary directory for one test.
pub(crate) struct Project(TempDir);

/// The exit status and output of a run.
pub(crate) struct Run {
    pub(crate) status: i32,
    pub(crate) out: String,
    pub(crate) err: String,
    /// The arguments, for failed assertions.
    arguments: String,
}

impl Project {
    pub(crate) fn new() -> Self {
        Self(TempDir::new().unwrap())
    }

    /// Creates a project that contains these files.
    pub(crate) fn with(files: &[(&str, &str)]) -> Self {
        let project = Self::new();
        for (name, text) in files {
            project.write(name, text);
        }
        project
    }

    /// Creates a project with these files and an empty `.git`, which stops the search for neighbouring files.
    pub(crate) fn repository(files: &[(&str, &str)]) -> Self {
        let project = Self::with(files);
        fs::create_dir_all(project.path().join(".git")).unwrap();
        project
    }

    /// Runs git in this directory, without the machine's configuration.
    pub(crate) fn git(&self, args: &[&str]) {
        let mut git = Command::new("git");
        git.arg("-C").arg(self.path()).env("GIT_CONFIG_NOSYSTEM", "1").env("HOME", self.path());
        for who in ["AUTHOR", "COMMITTER"] {
            git.env(format!("GIT_{who}_NAME"), "t").env(format!("GIT_{who}_EMAIL"), "t@example.invalid");
        }
        for inherited in ["GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE"] {
            git.env_remove(inherited);
        }
        let output = git.args(args).output().unwrap();
        assert!(output.status.success(), "git {args:?}: {}", String::from_utf8_lossy(&output.stderr));
    }

    /// Commits all files, initialising a git repository first if necessary.
    pub(crate) fn commit(&self) {
        self.git(&["init", "-q", "-b", "main"]);
        self.git(&["add", "."]);
        self.git(&["commit", "-q", "--allow-empty", "-m", "x"]);
    }

    pub(crate) fn path(&self) -> &Path {
        self.0.path()
    }

    pub(crate) fn write(&self, name: &str, contents: impl AsRef<[u8]>) {
        let path = self.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, contents).unwrap();
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path().join(name)).unwrap()
    }

    /// Builds a command that runs the binary in this directory, with no input and only the variables that
    /// it needs to start programs and create temporary files.
    pub(crate) fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_ackward"));
        command.current_dir(self.path()).args(args).stdin(Stdio::null());
        let kept = ["PATH", "SystemRoot", "TEMP", "TMP"]
            .into_iter()
            .filter_map(|name| Some((name, env::var_os(name)?)));
        command.env_clear().envs(kept);
        command
    }

    pub(crate) fn run(&self, args: &[&str]) -> Run {
        Run::of(&mut self.command(args), b"")
    }

    /// Runs the binary with space-separated arguments.
    pub(crate) fn run_line(&self, line: &str) -> Run {
        self.run(&line.split_whitespace().collect::<Vec<_>>())
    }

    /// Runs the binary with `input` on standard input.
    pub(crate) fn pipe(&self, input: &[u8], args: &[&str]) -> Run {
        Run::of(self.command(args).stdin(Stdio::piped()), input)
    }

    /// Runs a command line and returns its JSON report. Asserts that the exit status is 0 or 1.
    #[track_caller]
    pub(crate) fn json(&self, line: &str) -> Value {
        self.run_line(&format!("{line} --format json")).completed().json()
    }
}

impl Run {
    pub(crate) fn of(command: &mut Command, input: &[u8]) -> Self {
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        if let Some(mut stdin) = child.stdin.take() {
            // The program may exit before it has read everything.
            let _ = stdin.write_all(input);
        }
        let output = child.wait_with_output().unwrap();
        Self {
            arguments: format!("{:?}", command.get_args().collect::<Vec<_>>()),
            status: output.status.code().unwrap(),
            out: String::from_utf8(output.stdout).unwrap(),
            err: String::from_utf8(output.stderr).unwrap(),
        }
    }

    /// Asserts the exit status. A failure shows the arguments and both streams.
    #[track_caller]
    pub(crate) fn assert_status(&self, expected: i32) {
        assert_eq!(self.status, expected, "{}\n{}{}", self.arguments, self.out, self.err);
    }

    /// Asserts that the exit status is 0 or 1.
    #[track_caller]
    pub(crate) fn completed(self) -> Self {
        assert!(matches!(self.status, 0 | 1), "exit status {}: {}", self.status, self.err);
        self
    }

    /// Asserts that standard error has exactly one line, and returns it.
    #[track_caller]
    pub(crate) fn line(&self) -> &str {
        assert_eq!(self.err.lines().count(), 1, "{}", self.err);
        self.err.trim_end()
    }

    #[track_caller]
    pub(crate) fn json(&self) -> Value {
        match serde_json::from_str(&self.out) {
            Ok(json) => json,
            Err(error) => panic!("{error}: {}{}", self.out, self.err),
        }
    }

    /// Returns each finding in the JSON report as `rule:line`.
    pub(crate) fn findings(&self) -> Vec<String> {
        let json = self.json();
        let findings = json["findings"].as_array().unwrap();
        findings
            .iter()
            .map(|finding| format!("{}:{}", finding["rule"].as_str().unwrap(), finding["line"]))
            .collect()
    }
}

/// Joins the words of a text with single spaces, so that an assertion does not depend on where lines wrap.
pub(crate) fn unwrapped(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// A producer configuration without findings.
pub(crate) const PRODUCER: &str = "bootstrap.servers=broker-1:9092\n\
                                   key.serializer=org.apache.kafka.common.serialization.StringSerializer\n\
                                   value.serializer=org.apache.kafka.common.serialization.StringSerializer\n";

/// A producer configuration with a misspelt key.
pub(crate) const MISSPELT: &str = "bootstrap.servers=broker-1:9092\nacks=all\nenable.idempotent=true\n";

pub(crate) const SERIALIZER: &str = "org.apache.kafka.common.serialization.StringSerializer";

/// Returns the errors and warnings of a command as `rule file:line`.
pub(crate) fn failing(project: &Project, line: &str) -> Vec<String> {
    let report = project.json(line);
    let findings = report["findings"].as_array().unwrap().iter().filter(|one| one["severity"] != "info");

    let describe = |one: &Value| {
        let file = one["path"].as_str().unwrap().rsplit('/').next().unwrap();
        format!("{} {file}:{}", one["rule"].as_str().unwrap(), one["line"])
    };
    findings.map(describe).collect()
}

/// Encodes `text` as Windows PowerShell 5 saves it: UTF-16LE with a byte order mark and CRLF line endings.
pub(crate) fn encode_utf16(text: &str) -> Vec<u8> {
    "\u{feff}"
        .encode_utf16()
        .chain(text.replace('\n', "\r\n").encode_utf16())
        .flat_map(u16::to_le_bytes)
        .collect()
}
