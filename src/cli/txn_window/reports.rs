//! Chooses the clients whose result is printed. The exit status still covers all clients.

use std::collections::HashMap;

use super::args::{WindowArgs, WindowFormat};
use crate::engine::txn_window::{Query, Target, WindowStatus};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reports {
    Each,
    /// JSON and SVG lead with one result for a named file, so it is the worst of its clients.
    WorstFirst,
}

impl Reports {
    pub(super) fn of(target: Target, args: &WindowArgs) -> Self {
        let has_one_result = matches!(args.format, WindowFormat::Json | WindowFormat::Svg) && !args.fix;
        if target == Target::Readers && has_one_result { Self::WorstFirst } else { Self::Each }
    }

    pub(super) fn order<T>(self, mut results: Vec<T>, status: impl Fn(&T) -> &WindowStatus) -> Vec<T> {
        if self == Self::WorstFirst {
            results.sort_by_key(|result| std::cmp::Reverse(concern(status(result))));
        }
        results
    }

    /// Keeps the results that a format has room for. Only JSON has a list beside the worst result.
    pub(super) fn limit<T>(self, results: &[T], format: WindowFormat) -> &[T] {
        if self == Self::WorstFirst && format != WindowFormat::Json {
            return &results[..results.len().min(1)];
        }
        results
    }
}

/// Leaves out the result of each file whose only loader has one too. The loader's is the more complete, unless the file's
/// verdict is worse.
pub(super) fn without_repeats<'a, T>(
    results: Vec<(&'a Query, T)>,
    status: impl Fn(&T) -> &WindowStatus,
) -> Vec<T> {
    let pipeline = |query: &'a Query| query.pipeline.as_ref().map(|located| &located.name);
    let mut by_writer = HashMap::new();
    for (query, result) in &results {
        let worst = by_writer.entry((pipeline(query), query.owner_key())).or_default();
        *worst = concern(status(result)).max(*worst);
    }

    let mut kept = Vec::new();
    for (query, result) in results {
        let of_loader = query.only_loader_key().and_then(|key| by_writer.get(&(pipeline(query), Some(key))));
        if of_loader.is_none_or(|of_loader| *of_loader < concern(status(&result))) {
            kept.push(result);
        }
    }
    kept
}

/// Orders the verdicts by how much the user needs to see them.
const fn concern(status: &WindowStatus) -> u8 {
    if status.fails() {
        return 3;
    }
    match status {
        WindowStatus::Uncertain(_) => 2,
        WindowStatus::Fits => 0,
        _ => 1,
    }
}
