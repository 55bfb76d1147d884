//! Finds the files that a change to source code cannot affect.

use std::path::Path;

use foldhash::HashSet;

use super::{change::ChangedContents, policy::Policy, text_search::matching_files};
use crate::{
    analysis::suppress::may_have_comment,
    base::source::{Source, file_name},
    engine::{compare::weaker_lines::delivery_values, request::file_request::FileRequest},
    input::{
        assembly::Files,
        code::{ChangedSource, files_of_unconnected_modules},
        layout::{is_source_code, is_test_code, source_root},
        ownership::{includes, may_set_names},
        search::{SearchScope, Subject, search},
    },
    kafka::Role,
    workspace::build_files::is_build_file,
};

/// Returns the names of the files of the modules that cannot see a changed file, and of the untouched tests. Fails unless
/// every changed file is JVM code that only its own and the connected modules read.
pub(super) fn unaffected_files(
    changed: &[ChangedContents],
    policy: &Policy,
    request: &FileRequest,
    files: &Files,
) -> Result<HashSet<String>, &'static str> {
    let mut sources = Vec::new();
    for file in changed {
        sources.push(
            local_code(file, files)
                .inspect_err(|_| log::debug!("{} may affect any client", files.name(&file.path)))?,
        );
    }
    let unconnected = files_of_unconnected_modules(&request.lookup.here, &sources, includes, files);
    let mut unaffected: HashSet<_> = unconnected.iter().map(|path| files.name(path)).collect();

    let changed_names: HashSet<_> = changed.iter().map(|file| files.name(&file.path)).collect();
    if !policy.may_show_tests {
        let connected = request.inputs.iter().filter(|input| !unaffected.contains(&input.shown));
        let (touched, untouched): (Vec<_>, Vec<_>) =
            connected.partition(|input| changed_names.contains(&input.shown));
        let tests: Vec<_> =
            untouched.into_iter().filter(|input| is_test(&input.path(&request.lookup.here), files)).collect();

        // The findings of a test are infos. But a suppression comment in it, or in a changed helper, can get a warning.
        if matching_files([&tests[..], &touched].concat(), &request.lookup, may_have_comment).is_empty() {
            unaffected.extend(tests.iter().map(|input| input.shown.clone()));
        }
    }
    Ok(unaffected)
}

/// Returns a changed file as source code. Fails with the reason if a module that is not connected to it may see the change.
fn local_code(changed: &ChangedContents, files: &Files) -> Result<ChangedSource, &'static str> {
    let name = files.name(&changed.path);
    if is_build_file(&name) {
        return Err("a build file changes");
    }

    let [old, now] =
        [&changed.old, &changed.now].map(|bytes| Some(Source::new(&name, bytes.clone()?).decode_utf16()));
    let code = ChangedSource::new(&changed.path, old.clone(), now.clone(), files)
        .ok_or("a changed file is neither a document nor JVM code")?;
    if code.may_affect_whole_build() {
        return Err("code changes its use of Kafka's classes, Spring's properties or settings files");
    }

    let [old_text, text] = [old, now].map(|source| source.unwrap_or_else(|| Source::new(&name, Vec::new())));
    let checked_keys = files.project().checked_keys(&changed.path);
    let [Some(old_uses), Some(uses)] = [&old_text, &text].map(|source| uses_of_kafka(source, &checked_keys))
    else {
        return Err("changed code may set variables or properties for other modules");
    };
    if old_uses != uses || delivery_values(&old_text) != delivery_values(&text) {
        return Err("code changes a delivery setting, or its use of a Kafka library");
    }
    Ok(code)
}

/// Returns the text and the role of each sign, or `None` if the code may set a variable or a property.
fn uses_of_kafka(source: &Source, checked_keys: &[&'static str]) -> Option<Vec<(String, Option<Role>)>> {
    let signs = search(source, source.name(), SearchScope::BesideCodeReader, checked_keys);
    if may_set_names(source) || signs.iter().any(|piece| matches!(piece.subject, Subject::Setting { .. })) {
        return None;
    }
    Some(signs.iter().map(|piece| (source.text(piece.span).into_owned(), piece.role)).collect())
}

fn is_test(path: &Path, files: &Files) -> bool {
    let directory = path.parent().unwrap_or(path);
    is_source_code(file_name(path)) && is_test_code(path, source_root(directory, files), files)
}
