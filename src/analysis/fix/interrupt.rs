//! Delays termination signals while temporary files exist, so that an interrupted run always removes them.

use std::{
    cell::Cell,
    sync::{
        Arc, LazyLock, Mutex, PoisonError,
        atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst},
    },
};

use signal_hook::{consts::TERM_SIGNALS, flag, low_level::emulate_default_handler};

/// Whether no write is in progress, so that a signal may end the process at once.
static IDLE: LazyLock<Arc<AtomicBool>> = LazyLock::new(|| Arc::new(true.into()));
/// The signal that arrived during a write, or 0.
static PENDING: LazyLock<Arc<AtomicUsize>> = LazyLock::new(Arc::default);
static WRITERS: Mutex<usize> = Mutex::new(0);

thread_local! {
    /// The number of guards that this thread holds.
    static HELD: Cell<usize> = const { Cell::new(0) };
}

/// Installs the signal handlers. They are process-wide, so only the command line calls this.
pub(crate) fn finish_writes_on_signal() {
    for &signal in TERM_SIGNALS {
        // Without a handler the original files are still safe, so a failure here does not stop the run.
        if flag::register_conditional_default(signal, Arc::clone(&IDLE)).is_ok() {
            let _ = flag::register_usize(signal, Arc::clone(&PENDING), signal.unsigned_abs() as usize);
        }
    }
    // Ignore SIGHUP, so that the run finishes if the terminal closes. Delivering it later would also end a
    // run under `nohup`.
    #[cfg(unix)]
    let _ = flag::register(signal_hook::consts::SIGHUP, Arc::default());
}

/// Whether a signal is being delayed, so that slow work under a [`WriteGuard`] should stop.
pub(crate) fn is_interrupted() -> bool {
    PENDING.load(SeqCst) != 0
}

/// A guard that delays termination signals while a file is being written. Dropping the last guard delivers
/// any pending signal.
pub(crate) struct WriteGuard(());

impl WriteGuard {
    /// Registers a write in progress. Never returns if a signal is pending, because the last running write
    /// then ends the process. A thread that holds a guard goes on, so one guard can cover several writes.
    pub(crate) fn acquire() -> Self {
        let is_nested = HELD.replace(HELD.get() + 1) > 0;
        // A signal can arrive just after the last write has ended. No write is then left to deliver it.
        while !is_nested && PENDING.load(SeqCst) != 0 && !IDLE.load(SeqCst) {
            std::thread::park();
        }
        let mut writers = WRITERS.lock().unwrap_or_else(PoisonError::into_inner);
        *writers += 1;
        IDLE.store(false, SeqCst);
        Self(())
    }
}

impl Drop for WriteGuard {
    fn drop(&mut self) {
        HELD.set(HELD.get() - 1);
        let mut writers = WRITERS.lock().unwrap_or_else(PoisonError::into_inner);
        *writers -= 1;
        if *writers == 0 {
            IDLE.store(true, SeqCst);
            if let Ok(signal @ 1..) = i32::try_from(PENDING.load(SeqCst)) {
                let _ = emulate_default_handler(signal);
            }
        }
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use std::{env, fs, os::unix::process::ExitStatusExt as _, process::Command};

    use signal_hook::{consts::SIGTERM, low_level::raise};

    use super::{WriteGuard, finish_writes_on_signal};

    /// The environment variable that names the file which the interrupted process writes.
    const OUTPUT: &str = "INTERRUPTED_OUTPUT";

    /// The signal ends the process, so this test runs itself again in a child process.
    #[test]
    fn a_signal_ends_the_process_after_the_last_write() {
        if let Some(path) = env::var_os(OUTPUT) {
            finish_writes_on_signal();
            let _guard = WriteGuard::acquire();
            raise(SIGTERM).unwrap();
            drop(WriteGuard::acquire());
            fs::write(path, "complete").unwrap();
            return;
        }

        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("output");
        let child = Command::new(env::current_exe().unwrap())
            .arg("a_signal_ends_the_process_after_the_last_write")
            .env(OUTPUT, &path)
            .output()
            .unwrap();

        assert_eq!(child.status.signal(), Some(SIGTERM), "{child:?}");
        assert_eq!(fs::read_to_string(&path).unwrap(), "complete");
    }
}
