//! The entry points of the fuzz targets. An input is a file name, a line feed, and the contents of the file.

use std::{io::sink, sync::Arc};

use ackward::{
    fix::FixLevel,
    lint::{Check, FixOptions, NoNotices, ReleaseSpec, Run, Scope},
    render::{
        TextStyle,
        check::{Format, diff},
    },
    source::Source,
    txn_window::{headroom::parse_headroom, latencies::Latencies, millis::parse_duration, vary::parse_range},
    vfs::Memory,
};

/// Lints the input and renders its findings, if its file name has one of `extensions`.
pub fn check(input: &[u8], extensions: &[&str]) {
    let Some(source) = file(input) else { return };
    if extensions.iter().any(|extension| source.name().ends_with(extension))
        && let Some(run) = run(source, FixOptions::default())
    {
        for format in [Format::Text, Format::Rdjson] {
            format.write(&run.report, TextStyle::default(), &mut sink()).unwrap();
        }
    }
}

/// Applies all fixes. They must not break the syntax, and a second run must change nothing.
pub fn fix(input: &[u8]) {
    let fixes = FixOptions { which: Some(FixLevel::All), only_shows: true };
    let Some(first) = file(input).and_then(|source| run(source, fixes)) else { return };
    for fixed in &first.fixed {
        diff(&fixed.before, &fixed.after, TextStyle::default(), &mut sink()).unwrap();
        assert!(
            fixed.before.document().has_parse_error() || !fixed.after.document().has_parse_error(),
            "a fix broke the syntax"
        );
        let second = run(fixed.after.source().clone(), fixes);
        assert!(second.iter().flat_map(|run| &run.fixed).all(|again| again.fixes == 0), "not idempotent");
    }
}

/// Exercises release detection by checking a producer configuration with the input as its build file.
pub fn detect_release(input: &[u8]) {
    let Some(source) = file(input).filter(|source| ackward::build_files::is_build_file(source.name())) else {
        return;
    };
    let mut files = Memory::default();
    files.insert(format!("/project/{}", source.name()), source.bytes());
    let given = vec![Source::new("producer.properties", b"acks=all\n".to_vec())];
    let scope = Scope { here: "/project".into(), given, ..Scope::default() };
    let _ = Check { scope, ..Check::default() }.run_in(Arc::new(files), &mut NoNotices);
}

/// Parses the whole input as each kind of command-line value.
pub fn parse_arguments(input: &[u8]) {
    let text = &*String::from_utf8_lossy(input);
    let _ = (parse_duration(text), parse_headroom(text), parse_range(text));
    let _ = (ReleaseSpec::parse(text), Latencies::read(text, None, None));
}

fn file(input: &[u8]) -> Option<Source> {
    let (name, contents) = input.split_at(input.iter().position(|byte| *byte == b'\n')?);
    let is_valid =
        name.len() > 2 && name.iter().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(byte));
    is_valid.then(|| Source::new(String::from_utf8_lossy(name), contents[1..].to_vec()))
}

/// Lints `source` on an empty in-memory file system, which keeps fuzz inputs from accessing real files.
fn run(source: Source, fixes: FixOptions) -> Option<Run> {
    let scope = Scope { here: "/project".into(), given: vec![source], ..Scope::default() };
    Check { scope, fixes, ..Check::default() }.run_in(Arc::new(Memory::default()), &mut NoNotices).ok()
}
