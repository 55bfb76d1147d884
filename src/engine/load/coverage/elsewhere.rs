//! Finds the files outside the requested paths that have signs for a requested service.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use crate::{
    base::{
        sort::sorted_unique,
        source::{Source, file_name},
    },
    engine::{parallel, request::file_request::FileRequest},
    input::{
        assembly::Files,
        layout::{deployed_module, is_source_code},
        ownership::{OwnedLine, ProjectSearch, signs_in},
        reader::configured_module,
        search::{Sign, Subject, Support},
    },
};

/// Returns the files, sorted, that have a delivery setting or an unread library for a module of the `requested` files.
///
/// This reads the whole project, so it is only done if a gap can fail the run. A properties file outside a module's
/// resources belongs to no module, and starts no search.
pub(in super::super) fn files_naming_requested_services<'a>(
    requested: impl Iterator<Item = &'a Path>,
    request: &FileRequest,
    files: &Files,
) -> Vec<PathBuf> {
    let lookup = &request.lookup;
    if files.project().root(&lookup.here).is_some_and(|root| request.covers(&root)) {
        return Vec::new();
    }

    let has_gate = |module: &PathBuf| {
        lookup.options().required.is_some()
            || lookup.options().fails_on_unchecked
            || lookup.project(module).is_ok_and(|project| {
                project.fails_on_unchecked()
                    || project.enclosing_layers().any(|(enclosing, _)| enclosing.has_requirements())
            })
    };
    let mut modules: BTreeSet<PathBuf> =
        requested.filter_map(|path| configured_module(path, files)).collect();
    modules.retain(has_gate);

    // Source code is searched only in the modules with a gate, and other files throughout the project.
    let is_in_module = |path: &Path| {
        path.parent()
            .and_then(|directory| deployed_module(directory, files))
            .is_some_and(|module| modules.contains(&module))
    };
    // The outermost `ackward.toml` marks the project, which may be only a part of its repository.
    let root_of = |module: &PathBuf| {
        let configured =
            lookup.project(module).ok().and_then(|project| Some(project.layers.first()?.folder.clone()));
        configured.or_else(|| files.project().root(module))
    };
    let mut paths = Vec::new();
    for root in sorted_unique(modules.iter().filter_map(root_of)) {
        let search = ProjectSearch::around(&root, files);
        let unrequested = search.paths.iter().filter(|path| path.starts_with(&root) && !request.covers(path));
        paths.extend(
            unrequested.filter(|path| !is_source_code(file_name(path)) || is_in_module(path)).cloned(),
        );
    }

    let names_module = |source: &Source, sign: &Sign| match &sign.subject {
        Subject::Setting { .. } => {
            let line = OwnedLine::of(sign, source, files);
            line.weakens_every_application()
                || line.owner.modules().iter().any(|module| modules.contains(module))
        }
        Subject::Use(used) => used.library.is_none_or(|library| library.support != Support::Read),
        _ => false,
    };
    let naming = parallel::map(paths, |path| {
        let source = files.scan(&path).ok()?;
        let is_named = signs_in(&source, files).iter().any(|sign| names_module(&source, sign));
        (is_named && !files.project().is_excluded_or_test(&path)).then_some(path)
    });
    sorted_unique(naming.into_iter().flatten())
}
