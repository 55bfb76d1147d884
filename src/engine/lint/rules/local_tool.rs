//! Recognises a client that may be a developer's tool, so that a failed requirement can offer to exclude it.

use std::path::Path;

use crate::{
    analysis::rule::Violation,
    input::{document::Document, layout::is_source_code},
    kafka::key,
};

const TOOL_DIRECTORIES: [&str; 6] = ["demo", "examples", "hack", "samples", "scripts", "tools"];

/// Adds `exclude` to the help of each failed requirement in `file` whose client may be a local tool.
pub(super) fn offer_exclude(violations: &mut [Violation], file: &Document) {
    for violation in violations.iter_mut().filter(|violation| violation.shortfall.is_some()) {
        if may_be_local_tool(file, &file.parts_or_self()[violation.client]) {
            violation
                .finding
                .add_help("or, if this is only a local tool, add its file to `exclude` in ackward.toml");
        }
    }
}

fn may_be_local_tool(file: &Document, client: &Document) -> bool {
    let name = file.source().name();
    if !is_source_code(name) {
        return false;
    }
    if Path::new(name).iter().any(|part| TOOL_DIRECTORIES.iter().any(|directory| part == *directory)) {
        return true;
    }
    // A framework's file often has a local address that each deployment replaces. Nothing replaces a literal in code.
    let address = client.last(key::BOOTSTRAP_SERVERS.name()).filter(|entry| entry.source().name() == name);
    address.is_some_and(|entry| {
        let text = client.text(entry.value_span);
        let text = text.trim_start_matches(['[', '"', '\'']);
        text.starts_with("localhost:") || text.starts_with("127.0.0.1:")
    })
}
