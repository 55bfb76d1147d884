//! Lets a unit test run a fixed sample of its cases.
//! `ALL_CASES=1`, which `.ci/run` sets, and `SNAPSHOTS=overwrite` run them all.

use std::{env, fs, path::Path};

fn runs_all() -> bool {
    ["ALL_CASES", "SNAPSHOTS"].into_iter().any(|name| env::var_os(name).is_some())
}

pub(crate) fn one_in<I: IntoIterator>(step: usize, cases: I) -> impl Iterator<Item = I::Item> {
    cases.into_iter().step_by(if runs_all() { 1 } else { step })
}

/// Compares the results of the cases that ran with a file that has those of all.
pub(crate) fn assert_recorded(results: &[String], path: &Path) {
    if runs_all() {
        snapbox::assert_data_eq!(results.concat(), snapbox::Data::read_from(path, None).raw());
    }
    let recorded = fs::read_to_string(path).unwrap();
    for result in results {
        assert!(recorded.contains(result), "{} does not have:\n{result}", path.display());
    }
}
