//! The conventional paths of an application's configuration files.

use std::path::PathBuf;

use crate::input::frameworks::config_source::{ConfigFiles, ResourceLayout, is_application_file};

/// Returns the configuration files that the framework loads by naming convention, or the layout's single
/// file.
pub(super) fn application_files(layout: &ResourceLayout, files: &dyn ConfigFiles) -> Vec<PathBuf> {
    if let Some(path) = &layout.single_file {
        return vec![path.clone()];
    }
    let in_directory = |directory: PathBuf| {
        files
            .file_names(&directory)
            .into_iter()
            .filter(|name| is_application_file(name))
            .map(move |name| directory.join(name))
    };
    layout.config_directories().into_iter().flat_map(in_directory).collect()
}
