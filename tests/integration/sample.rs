//! Runs a fixed sample of a large set of cases, or all of it under `ALL_CASES=1`, which `.ci/run` sets.
//! Use it only for recordings and generated cases. A case that someone wrote out always runs.

use std::env;

/// Returns `all` under `ALL_CASES`, and otherwise `sample`.
pub(crate) fn sample_size<T>(sample: T, all: T) -> T {
    if env::var_os("ALL_CASES").is_some() { all } else { sample }
}

/// Returns every case under `ALL_CASES`, and otherwise one in `step`, starting with the first.
pub(crate) fn one_in<I: IntoIterator>(step: usize, cases: I) -> impl Iterator<Item = I::Item> {
    cases.into_iter().step_by(sample_size(step, 1))
}
