//! Creates the cache through which readers see the files of a run.

use std::{path::Path, sync::Arc};

use crate::{
    engine::request::{file_request::FileRequest, logs, lookup::Lookup},
    input::assembly::Files,
};

pub(crate) fn file_cache(request: &FileRequest) -> Files {
    let files = cache_for(&request.lookup);
    let has_absolute_names = request.inputs.iter().any(|input| Path::new(&input.shown).is_absolute());
    if has_absolute_names { files.with_absolute_names() } else { files }
}

/// Returns a cache for the revision of `lookup`.
pub(super) fn cache_for(lookup: &Lookup) -> Files {
    let project = Arc::new(lookup.with_separate_notices());
    Files::new(Arc::clone(&lookup.file_system), &lookup.here, project, logs::parse)
}
