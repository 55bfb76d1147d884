//! A terminal progress bar for slow runs.

use std::{
    io::{self, IsTerminal},
    panic::RefUnwindSafe,
    sync::{
        Mutex, OnceLock, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
    time::{Duration, Instant},
};

use indicatif::ProgressBar;

use crate::engine::notices::Progress;

/// The time before the progress bar appears.
const DISPLAY_DELAY: Duration = Duration::from_millis(700);

/// A progress bar that appears after a delay and is cleared on drop.
pub(super) struct DelayedProgressBar {
    start: Instant,
    total: u64,
    done: AtomicU64,
    bar: OnceLock<ProgressBar>,
}

impl DelayedProgressBar {
    /// Creates a bar for `total` files.
    pub(super) fn new(total: usize) -> Self {
        Self { start: Instant::now(), total: total as u64, done: AtomicU64::new(0), bar: OnceLock::new() }
    }
}

impl Progress for DelayedProgressBar {
    fn step(&self) {
        let done = self.done.fetch_add(1, Ordering::Relaxed) + 1;
        if done.is_multiple_of(64) && self.start.elapsed() > DISPLAY_DELAY && io::stderr().is_terminal() {
            self.bar.get_or_init(|| ProgressBar::new(self.total)).set_position(done);
        }
    }
}

impl Drop for DelayedProgressBar {
    fn drop(&mut self) {
        if let Some(bar) = self.bar.get() {
            bar.finish_and_clear();
        }
    }
}

/// Returns a callback that shows the number of finished renders, if standard error is a terminal.
pub(super) fn render_progress(quiet: bool) -> impl Fn(usize, usize) + Send + Sync + RefUnwindSafe {
    let bar = Mutex::new(None);
    move |done, total| {
        let mut bar = bar.lock().unwrap_or_else(PoisonError::into_inner);
        if done == total {
            bar.take().inspect(ProgressBar::finish_and_clear);
        } else if !quiet && io::stderr().is_terminal() {
            bar.get_or_insert_with(|| ProgressBar::new(total as u64)).set_position(done as u64);
        }
    }
}
