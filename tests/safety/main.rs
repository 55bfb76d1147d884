//! What a CI gate relies on: no printed secret, no false pass, no harmful write.
#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod coverage;
#[cfg(feature = "lsp")]
#[path = "../lsp/editor.rs"]
mod editor;
mod fixes;
#[path = "../cli/folder.rs"]
mod folder;
mod fuzzing;
#[path = "../fuzz/harness.rs"]
#[allow(unreachable_pub, reason = "it is also the library of the fuzz crate")]
mod harness;
mod limits;
mod output;
mod secrets;

use std::{fs, process::Command};

use folder::{Folder, Run};

/// A producer with exactly one error.
const INVALID: &str = "bootstrap.servers=b:9092\nacks=7\n";

/// Runs `check` with JSON output, with git on the path.
fn check(folder: &Folder, args: &[&str]) -> Run {
    let mut command = folder.command(&[&["--client", "3.9.1", "--format", "json"], args].concat());
    Run::of(command.env("PATH", std::env::var_os("PATH").unwrap()), b"")
}

/// One field of every element of a list in the JSON report.
fn column(run: &Run, list: &str, field: &str) -> Vec<String> {
    run.json()[list].as_array().unwrap().iter().map(|row| row[field].as_str().unwrap().to_owned()).collect()
}

fn read(folder: &Folder, name: &str) -> String {
    fs::read_to_string(folder.path().join(name)).unwrap()
}

fn git(folder: &Folder, args: &[&str]) {
    let output = Command::new("git")
        .args(["-c", "core.autocrlf=false"])
        .args(args)
        .current_dir(folder.path())
        .output()
        .unwrap();
    assert!(output.status.success(), "git {args:?}: {}", String::from_utf8_lossy(&output.stderr));
}
