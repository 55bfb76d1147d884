//! For every supported input, diagnostics equal the findings of `ackward check`, and half-typed text causes
//! no server error.

use std::{fs, path::Path};

use proptest::{
    prelude::any,
    sample::{Index, select},
    strategy::{Strategy, ValueTree},
    test_runner::TestRunner,
};
use serde_json::{Value, json};

use super::{Editor, editor::end_position, start_editor};
use crate::sample::sample_size;

/// Returns the relative path and contents of each file in the given subdirectories of `fixtures`.
fn read_fixtures(directories: &[&str]) -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures");
    let walk = |name| {
        ignore::WalkBuilder::new(root.join(name)).standard_filters(false).sort_by_file_path(Ord::cmp).build()
    };
    let paths = directories
        .iter()
        .flat_map(walk)
        .map(|entry| entry.unwrap().into_path())
        .filter(|path| path.is_file());
    paths
        .map(|path| {
            (
                ackward::source::slash_path(path.strip_prefix(&root).unwrap()),
                fs::read_to_string(path).unwrap(),
            )
        })
        .collect()
}

/// Asserts that the diagnostics of a file match its findings in the `check` report, and returns their number.
pub(crate) fn assert_matches_report(editor: &mut Editor, name: &str, report: &Value) -> usize {
    let findings: Vec<_> =
        report["findings"].as_array().unwrap().iter().filter(|one| one["path"] == name).collect();
    let rules: Vec<_> = findings.iter().map(|finding| finding["rule"].as_str().unwrap()).collect();
    assert_eq!(editor.diagnostic_codes(name), rules, "{name}");
    for (diagnostic, finding) in editor.diagnostics(name).iter().zip(findings) {
        let severity = ["error", "warning", "info"].iter().position(|name| finding["severity"] == *name);
        assert_eq!(diagnostic["severity"], severity.unwrap() + 1);
        for text in [&finding["message"], &finding["help"]].into_iter().filter_map(Value::as_str) {
            assert!(
                diagnostic["message"].as_str().unwrap().contains(&*ackward::source::escaped(text)),
                "{name}: {text}"
            );
        }
        for (end, line, column) in [("start", "line", "column"), ("end", "end_line", "end_column")] {
            if let Some((line, column)) = finding[line].as_u64().zip(finding[column].as_u64()) {
                assert_eq!(
                    diagnostic["range"][end],
                    json!({ "line": line - 1, "character": column - 1 }),
                    "{name}"
                );
            }
        }
        let count = |list: &Value| list.as_array().map_or(0, Vec::len);
        assert_eq!(count(&diagnostic["relatedInformation"]), count(&finding["related"]), "{name}");
    }
    rules.len()
}

#[test]
fn diagnostics_equal_the_findings_of_check() {
    let files = read_fixtures(&["secrets", "inputs", "source-code", "shop", "flink/job.sql"]);
    let (project, mut editor) =
        start_editor(&files.iter().map(|(name, text)| (&**name, &**text)).collect::<Vec<_>>());
    let logs = files.iter().map(|(name, _)| &**name).filter(|name| name.starts_with("secrets/log/"));
    let report = project.run(&["--format", "json", "."].into_iter().chain(logs).collect::<Vec<_>>()).json();
    let mut compared = 0;
    for (name, text) in &files {
        // Only the buffer has the text, so a reader that bypasses it fails.
        project.write(name, b"");
        editor.open(name, text);
        compared += assert_matches_report(&mut editor, name, &report);
        editor.close(name);
        project.write(name, text.as_bytes());
    }
    assert_eq!(compared, report["findings"].as_array().unwrap().len());
    assert!(compared > 50, "{compared}");
}

#[test]
fn half_typed_files_cause_no_error_and_no_range_outside_the_text() {
    let typed = [
        "", "\"", "'", "\\", "\\u0", "${", "{", "[", ":", "=", ".", "- ", "\t", "\r\n", "\n  a", "😀",
        "\u{feff}", "/*",
    ];
    let cases = (
        select(read_fixtures(&["secrets"])),
        any::<Index>(),
        select(typed.to_vec()),
        select(vec![0, 1, 9, usize::MAX]),
    );
    let (_project, mut editor) = start_editor(&[]);
    let mut runner = TestRunner::deterministic();
    for _ in 0..case_count() {
        let ((name, text), cut, typed, deleted) = cases.new_tree(&mut runner).unwrap().current();
        let mut characters = text.chars();
        let before = characters.by_ref().take(cut.index(text.len())).collect::<String>() + typed;
        let text: String = before.chars().chain(characters.skip(deleted)).collect();
        editor.open(&name, &text);
        let mut ranges = Vec::new();
        for diagnostic in editor.diagnostics(&name) {
            assert!(diagnostic["code"].is_string(), "{name}: {diagnostic}\n{text}");
            ranges.push(diagnostic["range"].clone());
        }
        let [hover, completion, _] = ["hover", "completion", "codeAction"]
            .map(|feature| editor.request_at(feature, &name, &end_position(&before)));
        ranges.extend([hover["range"].clone(), completion["items"][0]["textEdit"]["range"].clone()]);
        for end in ranges.iter().filter(|range| !range.is_null()).map(|range| &range["end"]) {
            let line = text.split('\n').zip(0..).find(|(_, number)| end["line"] == *number).unwrap().0;
            assert!(
                end["character"].as_u64() <= end_position(line)["character"].as_u64(),
                "{name}: {end}\n{text}"
            );
        }
        editor.close(&name);
        editor.received.clear();
    }
}

#[test]
fn cached_analysis_equals_a_fresh_run_after_each_edit() {
    let files = read_fixtures(&["source-code/java", "source-code/spring"]);
    let (project, mut editor) =
        start_editor(&files.iter().map(|(name, text)| (&**name, &**text)).collect::<Vec<_>>());
    for (name, text) in &files {
        editor.open(name, text);
    }
    let (edits, mut runner) = ((select(files.clone()), any::<Index>()), TestRunner::deterministic());
    for _ in 0..case_count() / 20 {
        let ((name, text), deleted) = edits.new_tree(&mut runner).unwrap().current();
        let mut lines: Vec<&str> = text.split_inclusive('\n').collect();
        lines.remove(deleted.index(lines.len()));
        editor.change(&name, &lines.concat());
        project.write(&name, lines.concat().as_bytes());
        let report = project.run(&["--format", "json"]).json();
        assert!(
            files.iter().map(|(name, _)| assert_matches_report(&mut editor, name, &report)).sum::<usize>()
                > 0
        );
    }
}

/// Returns the number of random cases to run. Set `LSP_CASES` for a longer run.
fn case_count() -> usize {
    std::env::var("LSP_CASES").map_or(sample_size(40, 120), |count| count.parse().unwrap())
}
