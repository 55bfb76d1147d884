//! Order-preserving `map` functions that run in parallel if there are enough items.

#[cfg(feature = "system")]
use rayon::prelude::*;

use crate::engine::notices::Notices;

/// The minimum number of items to process in parallel. With fewer, starting threads costs more than it saves.
const THRESHOLD: usize = 32;

pub(super) fn map<T: Send, U: Send>(items: Vec<T>, work: impl Fn(T) -> U + Send + Sync) -> Vec<U> {
    #[cfg(feature = "system")]
    if items.len() >= THRESHOLD {
        return items.into_par_iter().map(work).collect();
    }
    items.into_iter().map(work).collect()
}

/// Like `map`, but tuned for slow items of widely varying cost, such as modules of source code.
pub(super) fn map_heavy<T: Send, U: Send>(items: Vec<T>, work: impl Fn(T) -> U + Send + Sync) -> Vec<U> {
    #[cfg(feature = "system")]
    if items.len() >= THRESHOLD / 8 {
        return items.into_par_iter().with_max_len(1).map(work).collect();
    }
    map(items, work)
}

pub(super) fn map_with_progress<T: Send, U: Send>(
    items: Vec<T>,
    notices: &mut dyn Notices,
    work: impl Fn(T) -> U + Send + Sync,
) -> Vec<U> {
    let progress = (items.len() >= THRESHOLD).then(|| notices.progress(items.len()));
    map(items, |item| {
        let result = work(item);
        if let Some(progress) = &progress {
            progress.step();
        }
        result
    })
}
