//! `ackward lsp`, tested over the protocol. `tests/lsp/run` tests it in Neovim.
#![cfg(feature = "lsp")]
#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod actions;
mod completion;
mod diagnostics;
mod editor;
mod fixtures;
#[path = "../cli/folder.rs"]
mod folder;
mod hover;
mod protocol;

use editor::Editor;
use folder::Folder;

const PRODUCER: &str = "producer.properties";
const SILENTLY_OFF: [&str; 1] = ["idempotence-silently-off"];
const NONE: [&str; 0] = [];

/// An editor in a workspace with these files. The release is 3.9.1 unless they include `ackward.toml`.
fn start(files: &[(&str, &str)]) -> (Folder, Editor) {
    let folder = Folder::with(&[&[("ackward.toml", "client = \"3.9.1\"\n")], files].concat());
    let editor = Editor::new(folder.path());
    (folder, editor)
}
