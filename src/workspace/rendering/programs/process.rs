//! Runs a program with limits on its time, output and memory.

use std::{
    io::{self, Read},
    process::{Child, Command, Stdio},
    sync::mpsc::{self, Receiver, RecvTimeoutError},
    thread,
    time::{Duration, Instant},
};

use crate::analysis::fix::is_interrupted;

const MAX_OUTPUT_MIB: usize = 16;
const MAX_ERROR_BYTES: u64 = 1 << 20;
/// The time between two checks for a timeout or a signal.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The reason why a program gave no result.
#[derive(Debug, thiserror::Error)]
pub(super) enum Failure {
    #[error("could not be run: {}", .0.kind())]
    Io(#[from] io::Error),
    #[error("was stopped after {} seconds", .0.as_secs())]
    Timeout(Duration),
    #[error("was stopped after more than {MAX_OUTPUT_MIB} MiB of output")]
    TooMuchOutput,
    /// The program reported an error, with this text.
    #[error("failed: {0}")]
    Reported(String),
}

/// A child process that is killed on drop.
struct Running {
    child: Child,
    start: Instant,
    timeout: Duration,
}

/// Runs a command without input, and returns its standard output.
pub(super) fn run(command: &mut Command, timeout: Duration) -> Result<String, Failure> {
    let child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let mut running = Running { child, start: Instant::now(), timeout };
    #[cfg(target_os = "linux")]
    limit_memory(&running.child);
    let pipes = running.child.stdout.take().zip(running.child.stderr.take());
    let (stdout, mut stderr) = pipes.ok_or(io::Error::from(io::ErrorKind::BrokenPipe))?;
    let output = in_background(move || read_at_most(stdout, (MAX_OUTPUT_MIB << 20) as u64 + 1))?;
    let errors = in_background(move || {
        let start = read_at_most(&mut stderr, MAX_ERROR_BYTES)?;
        io::copy(&mut stderr, &mut io::sink()).map(|_| start)
    })?;

    let output = running.receive(&output)?;
    if output.len() > MAX_OUTPUT_MIB << 20 {
        return Err(Failure::TooMuchOutput);
    }
    let errors = running.receive(&errors)?;
    loop {
        match running.child.try_wait()? {
            Some(status) if status.success() => return Ok(String::from_utf8_lossy(&output).into_owned()),
            Some(status) if errors.is_empty() => return Err(Failure::Reported(status.to_string())),
            Some(_) => return Err(Failure::Reported(String::from_utf8_lossy(&errors).into_owned())),
            None => running.check_deadline()?,
        }
        // Both pipes are closed, so the program is normally exiting already.
        thread::sleep(Duration::from_micros(200));
    }
}

impl Running {
    fn receive(&self, receiver: &Receiver<io::Result<Vec<u8>>>) -> Result<Vec<u8>, Failure> {
        loop {
            match receiver.recv_timeout(POLL_INTERVAL) {
                Err(RecvTimeoutError::Timeout) => self.check_deadline()?,
                result => return Ok(result.map_err(io::Error::other)??),
            }
        }
    }

    fn check_deadline(&self) -> Result<(), Failure> {
        if is_interrupted() {
            Err(Failure::Io(io::ErrorKind::Interrupted.into()))
        } else if self.start.elapsed() > self.timeout {
            Err(Failure::Timeout(self.timeout))
        } else {
            Ok(())
        }
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Starts a thread that is never joined, because a wrapper script's child may keep a pipe open.
fn in_background<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> io::Result<Receiver<T>> {
    let (sender, receiver) = mpsc::channel();
    thread::Builder::new().spawn(move || drop(sender.send(work())))?;
    Ok(receiver)
}

fn read_at_most(stream: impl Read, max: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    stream.take(max).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Limits a child's memory. Both programs build their whole output before they print any of it.
#[cfg(target_os = "linux")]
fn limit_memory(child: &Child) {
    use rustix::process::{Pid, Resource, Rlimit, getrlimit, prlimit};

    const MAX_MEMORY: u64 = 4 << 30;
    let max = Some(getrlimit(Resource::Data).current.map_or(MAX_MEMORY, |max| max.min(MAX_MEMORY)));
    // The time limit still applies where this is not permitted.
    let _ = prlimit(Some(Pid::from_child(child)), Resource::Data, Rlimit { current: max, maximum: max });
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_slow_program_is_stopped_even_if_it_closes_its_output() {
        for script in ["exec sleep 60", "exec sleep 60 >&- 2>&-"] {
            let result = run(Command::new("sh").args(["-c", script]), Duration::from_millis(100));
            assert!(matches!(result, Err(Failure::Timeout(_))), "{result:?}");
        }
    }
}
