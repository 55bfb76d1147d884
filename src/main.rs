//! The `ackward` command.

use std::process::ExitCode;

// Without optimisation, it would be slower than the system's allocator.
#[cfg(all(feature = "mimalloc", not(debug_assertions), target_os = "linux", target_env = "gnu"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    ackward::cli::main(std::env::args_os())
}
