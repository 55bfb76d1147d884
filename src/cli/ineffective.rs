//! Warns about valid input that does not do what users of other linters expect.

use std::{
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
};

use crate::{
    analysis::{report::Report, rule::rule},
    base::{sort::sorted_unique, source::slash_path},
    input::layout::{PYPROJECT, is_properties},
    workspace::project::MISNAMED_FILE,
};

const REPORT_EXTENSIONS: [&str; 7] = ["csv", "html", "json", "md", "sarif", "svg", "xml"];
const OTHER_CONFIGURATIONS: [&str; 10] = [
    ".ackward.json",
    MISNAMED_FILE,
    ".ackward.yaml",
    ".ackward.yml",
    ".ackwardignore",
    ".ackwardrc",
    ".ackwardrc.json",
    "ackward.config.js",
    "ackward.yaml",
    "ackward.yml",
];
const FOREIGN_DIRECTIVES: [&str; 7] = ["noqa", "disable", "ignore", "nolint", "nosec", "skip", "suppress"];

/// Returns the warnings about a command line, and about the configuration in its directories.
pub(super) fn in_arguments(args: &[OsString]) -> Vec<String> {
    let words: Vec<&str> =
        args.iter().flat_map(|arg| arg.to_str().unwrap_or_default().splitn(2, '=')).collect();

    let is_report =
        |file: &str| file.rsplit_once('.').is_some_and(|(_, end)| REPORT_EXTENSIONS.contains(&end));
    let flags = words.windows(2).filter_map(|pair| match *pair {
        ["--exclude", name] if name.split(',').any(|id| rule(id).is_some()) => {
            Some(format!("--exclude takes paths; to disable a rule, use --ignore {name}"))
        }
        ["-o" | "--output", file] if is_report(file) && !words.contains(&"--format") => {
            Some(format!("{file} is written as text; choose its format with --format"))
        }
        _ => None,
    });

    let hidden = [""]
        .iter()
        .chain(&words)
        .flat_map(|directory| OTHER_CONFIGURATIONS.map(|name| Path::new(directory).join(name)))
        .find(|path| !words.contains(&"--config") && path.is_file());
    let has_table = fs::read_to_string(PYPROJECT).is_ok_and(|text| text.contains("[tool.ackward"));
    let unread = hidden.map(|path| slash_path(&path)).or(has_table.then(|| "[tool.ackward]".into()));
    flags.chain(unread.as_deref().map(describe_unread)).collect()
}

/// Returns a warning for each `.ackward.toml` above a checked file. [`in_arguments`] covers the `named` directories.
pub(super) fn in_subdirectories(report: &Report, named: &[PathBuf]) -> Vec<String> {
    let above = report.files.iter().flat_map(|file| Path::new(file.source().name()).ancestors().skip(1));
    let directories = above.filter(|directory| directory.file_name().is_some());
    let unnamed = sorted_unique(directories)
        .into_iter()
        .filter(|directory| !named.iter().any(|path| path == directory));
    let hidden = unnamed.map(|directory| directory.join(MISNAMED_FILE)).filter(|path| path.is_file());
    hidden.map(|path| describe_unread(&slash_path(&path))).collect()
}

fn describe_unread(name: &str) -> String {
    format!("{name} is not read; put its settings in ackward.toml")
}

/// Returns a warning for each reported rule that its file tries to suppress with another linter's comment.
pub(super) fn in_comments(report: &Report) -> Vec<String> {
    let mut reported = sorted_unique(report.findings.iter().map(|finding| (finding.file, finding.rule)));
    reported.sort_by_key(|(file, _)| report.files.position(*file));
    let warnings = reported.into_iter().filter_map(|(file, id)| {
        let source = report.file(file).source();
        // In source code, a bare noqa belongs to another linter.
        let bare_noqa = is_properties(source.file_name()).then_some(" noqa");
        let mut markers =
            [id, "ackward-disable", "ackward-ignore", "ackward disable"].into_iter().chain(bare_noqa);
        let at = markers.find_map(|marker| memchr::memmem::find(source.bytes(), marker.as_bytes()))?;

        let line = source.text(source.whole_line(at)).to_lowercase().replace(id, "");
        let is_foreign =
            !line.contains("ackward:") && FOREIGN_DIRECTIVES.iter().any(|word| line.contains(word));
        let help = format!("write `ackward: ignore[{id}] REASON` in a comment above the setting");
        is_foreign
            .then(|| format!("{}:{}: this suppresses nothing; {help}", source.name(), source.line_at(at)))
    });
    warnings.collect()
}
