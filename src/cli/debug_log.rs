//! Prints the engine's decisions on standard error under `ACKWARD_LOG=debug`.

use std::{env, io::Write};

use super::Terminal;
use crate::{engine::notices::Notices, render::escaped};

pub(super) fn start(terminal: &mut Terminal) {
    let Some(level) = env::var("ACKWARD_LOG").ok().filter(|level| !level.is_empty()) else { return };
    let Ok(level) = level.parse() else {
        return terminal.warning("ACKWARD_LOG is ignored: set it to `debug`");
    };
    // Dependencies stay silent, because they may log the contents of files. A program that calls us keeps its own logger.
    let _ = env_logger::Builder::new()
        .filter_module("ackward", level)
        .format(|out, record| writeln!(out, "debug: {}", escaped(&record.args().to_string())))
        .try_init();
}
