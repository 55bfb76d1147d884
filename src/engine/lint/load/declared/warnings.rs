//! Finds the mistakes in a declaration that would otherwise change its clients without a message.

use crate::{
    engine::lint::request::lookup::Lookup,
    input::{
        assembly::Files,
        stack::{ClientFiles, Layout, Stack},
    },
    workspace::project::FILE_NAME,
};

pub(super) fn find_warnings(
    layout: &Layout,
    clients: &[ClientFiles],
    lookup: &Lookup,
    files: &Files,
) -> Vec<String> {
    let no_file = format!("{}: [[properties]] matches no file", layout.block.origin);
    if layout.is_empty() {
        return vec![no_file];
    }
    let unmatched =
        layout.unmatched_shared_patterns().map(|path| format!("{no_file} at {}", files.name(&path)));
    let stacks = clients.iter().flat_map(|client| &client.stacks);
    unmatched.chain(stacks.filter_map(|stack| describe_lost_release(stack, lookup, files))).collect()
}

/// Describes an `[[override]]` that sets the release of a client's first own file, but misses the last, which decides.
fn describe_lost_release(stack: &Stack, lookup: &Lookup, files: &Files) -> Option<String> {
    let mut own = stack.own_files();
    let (first, last) = (own.next()?, own.next_back()?);
    let project = lookup.project(last.parent()?).ok()?;
    let [intended, used] = [first, last].map(|path| project.settings(path).client);
    // An environment may have a release of its own.
    if intended.value == used.value
        || used.by != project.settings(&project.root(&lookup.here).join(FILE_NAME)).client.by
    {
        return None;
    }
    let [first, last] = [first, last].map(|path| files.name(path));
    Some(format!(
        "{}: the release of {first} does not apply where {last} follows it; add that path",
        intended.by
    ))
}
