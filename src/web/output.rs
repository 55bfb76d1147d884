//! Captures the output and notices that the command-line tool would print.

use std::io::{self, Write};

use serde::Serialize;

use crate::engine::{error::Error, notices::Notices};

/// Runs a renderer and returns its output as a string.
pub(super) fn capture(render: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> io::Result<String> {
    let mut bytes = Vec::new();
    render(&mut bytes)?;
    String::from_utf8(bytes).map_err(io::Error::other)
}

/// The notices from a run, as pairs of severity and message.
#[derive(Default, Serialize)]
pub(super) struct CapturedNotices(Vec<(&'static str, String)>);

impl Notices for CapturedNotices {
    fn note(&mut self, text: &str) {
        self.0.push(("info", text.to_owned()));
    }

    fn warning(&mut self, text: &str) {
        self.0.push(("warning", text.to_owned()));
    }

    fn error(&mut self, error: &Error) {
        self.0.push(("error", error.to_string()));
    }
}
