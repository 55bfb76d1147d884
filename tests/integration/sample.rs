//! Runs a fixed sample of a large set of cases, or all of it under `ALL_CASES=1`, which `.ci/full` sets.
//! Use it only for recordings, generated cases, grids and laws over all rules. A case that someone wrote out always runs.

use std::{cell::RefCell, env};

use ackward::rule::{Rule, rules};
use proptest::{
    strategy::Strategy,
    test_runner::{Config, RngSeed, TestRunner},
};

/// Returns `all` under `ALL_CASES`, and otherwise `sample`.
pub(crate) fn sample_size<T>(sample: T, all: T) -> T {
    if env::var_os("ALL_CASES").is_some() { all } else { sample }
}

/// Returns every case under `ALL_CASES`, and otherwise one in `step`, starting with the first.
pub(crate) fn one_in<I: IntoIterator>(step: usize, cases: I) -> impl Iterator<Item = I::Item> {
    cases.into_iter().step_by(sample_size(step, 1))
}

/// Like [`one_in`], for row number `row` of a grid. Each row starts at another column, so the sample has every column.
pub(crate) fn one_in_row<I: IntoIterator>(
    step: usize,
    row: usize,
    cases: I,
) -> impl Iterator<Item = I::Item> {
    one_in(step, cases.into_iter().skip(sample_size(row % step, 0)))
}

/// Returns every rule under `ALL_CASES`. Otherwise, returns the four main checks, the rules in `kept` and one in `step`.
pub(crate) fn sampled_rules(step: usize, kept: &[&str]) -> Vec<&'static Rule> {
    const MAIN_CHECKS: [&str; 4] = [
        "idempotence-silently-off",
        "idempotence-default-not-applied",
        "idempotence-silently-off-by-in-flight",
        "read-committed-with-auto-commit",
    ];

    let mut sample: Vec<&Rule> = one_in(step, rules()).collect();
    for id in MAIN_CHECKS.iter().chain(kept) {
        if sample.iter().all(|rule| rule.id != *id) {
            sample.push(ackward::rule::rule(id).expect(id));
        }
    }
    sample
}

/// Returns the first `count` values of a strategy for a seed. A slow property tests them in parallel, which proptest's own
/// runner cannot do. A failing case is not shrunk, so its assertion must show it.
pub(crate) fn generated_cases<S: Strategy>(seed: u64, count: u32, strategy: &S) -> Vec<S::Value> {
    let config = Config {
        cases: count,
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: None,
        ..Config::default()
    };
    let cases = RefCell::new(Vec::new());
    let collect = |case| {
        cases.borrow_mut().push(case);
        Ok(())
    };
    TestRunner::new(config).run(strategy, collect).unwrap();
    cases.into_inner()
}
