//! Gives both revisions of a comparison the same assumed blocks, so that a new or deleted layer renames no client.

use std::sync::Arc;

use super::base_pass::History;
use crate::{
    base::{source::file_name, vfs::FileSystem},
    engine::{
        load::assumed::layouts_of_revisions,
        request::{brokers::Brokers, file_request::FileRequest, scope::Scope},
    },
    input::layout::is_properties,
};

/// Makes a request derive its blocks from the files of both revisions. The comparison itself reports an error of git.
pub(crate) fn include_base_layout(
    revision: &str,
    scope: &Scope,
    brokers: &Brokers,
    request: &mut FileRequest,
) {
    let Ok(History { work_tree, .. }) = History::open(scope, brokers, request) else { return };
    let Ok(base) = work_tree.base(revision).and_then(|commit| work_tree.revision(&commit)) else { return };
    request.work_tree = Some(work_tree);

    // The current settings of the project decide for both, so an added block takes its files out of both layouts.
    let lookup = &request.lookup;
    let now = request.files_to_compare();
    let has_other_layout = base.changed.iter().any(|path| {
        (is_properties(file_name(path)) && base.files.read(path).ok() != now.read(path).ok())
            || (now.is_directory(path) != base.files.is_directory(path))
    });
    let earlier = has_other_layout.then(|| lookup.with_file_system(Arc::new(base.files)));

    let paths: Vec<_> = request.inputs.iter().map(|input| lookup.absolute(&input.shown)).collect();
    let revisions: Vec<_> = [lookup].into_iter().chain(&earlier).collect();
    request.reads_base = has_other_layout;
    request.lookup.compared_layouts = Some(layouts_of_revisions(&paths, &revisions));
}
