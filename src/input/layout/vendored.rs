//! Recognises a copy of kafka-python among a project's own files.

use std::path::Path;

use crate::{base::source::Source, input::assembly::Files};

/// Returns the `version.py` of kafka-python if `directory` is that library's package.
pub(crate) fn kafka_python_version_file(directory: &Path, files: &Files) -> Option<Source> {
    let read = |name| files.scan(&directory.join(name)).ok();
    let is_library =
        directory.ends_with("kafka") && read("__init__.py")?.contains_any(&["from kafka.producer import"]);
    is_library.then(|| read("version.py"))?
}
