//! Lets a unit test run a fixed sample of a grid, or all of it under `ALL_CASES=1`, which `.ci/full` sets.

use std::{env, fs, path::Path};

/// Rewriting a snapshot also needs every case.
fn runs_all_cases() -> bool {
    env::var_os("ALL_CASES").is_some() || env::var_os("SNAPSHOTS").is_some()
}

/// Whether to run a cell of a grid. The sample has one cell of each row, and takes the `width` columns in turn.
pub(crate) fn is_sampled(row: usize, column: usize, width: usize) -> bool {
    runs_all_cases() || row % width == column
}

/// Asserts that `results` is the snapshot at `path`. In a sample, each line must be in the snapshot, and an indented
/// line must be below the same heading.
pub(crate) fn assert_recorded(results: &str, path: &Path) {
    if runs_all_cases() {
        snapbox::assert_data_eq!(results, snapbox::Data::read_from(path, None).raw());
        return;
    }

    let text = fs::read_to_string(path).expect("a snapshot");
    let recorded = lines_with_headings(&text);
    for line in lines_with_headings(results) {
        assert!(recorded.contains(&line), "{} lacks {line:?}", path.display());
    }
}

fn lines_with_headings(text: &str) -> Vec<(&str, &str)> {
    let mut heading = "";
    let mut lines = Vec::new();
    for line in text.lines() {
        if !line.starts_with(' ') {
            heading = line;
        }
        lines.push((heading, line));
    }
    lines
}
