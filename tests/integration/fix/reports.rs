//! `--output` writes a whole report or nothing, and writes a stream in place.

use std::{
    fs::File,
    io,
    process::{Command, Stdio},
};

use crate::project::{Project, Run};

const RULE: &str = "idempotence-silently-off";

#[test]
fn a_failed_write_leaves_no_partial_report() {
    let project = Project::with(&[("old.txt", "previous")]);

    for name in ["old.txt", "new.txt"] {
        // The limit on the size of a file has the effect of a full disk.
        let script = format!("trap '' XFSZ; ulimit -f 1; exec \"$0\" rules -o {name}");
        let mut shell = Command::new("sh");
        shell
            .args(["-c", &script, env!("CARGO_BIN_EXE_ackward")])
            .current_dir(project.path())
            .stdin(Stdio::null());
        Run::of(&mut shell, b"").assert_status(2);
    }

    assert_eq!(project.read("old.txt"), "previous");
    assert!(!project.path().join("new.txt").exists());
}

#[test]
fn a_file_that_standard_output_is_redirected_to_is_not_replaced() {
    let project = Project::new();
    let path = project.path().join("log.txt");
    let output = File::create(&path).unwrap();
    let reader = File::open(&path).unwrap();

    let status = project.command(&["rules", "-o", "/dev/stdout"]).stdout(output).status().unwrap();
    assert!(status.success());
    assert!(io::read_to_string(reader).unwrap().contains(RULE));
}

#[test]
fn nul_is_an_ordinary_file_name_on_unix() {
    let project = Project::new();

    project.run_line("rules -o NUL").assert_status(0);
    assert!(project.read("NUL").contains(RULE));
}
