//! Reads the name that an application gives itself.

use std::path::Path;

use super::module::{Application, application_files};
use crate::{
    base::{placeholder, source::file_name},
    input::{
        assembly::Files,
        frameworks::config_source::{ConfigFiles, ResourceLayout, is_yaml, profile_of},
        layout::MAIN_RESOURCES,
    },
};

/// Returns the framework's application name for a build module, or for a directory of application files.
pub(crate) fn application_name(directory: &Path, files: &Files) -> Option<String> {
    let has_files = |root: &Path| {
        files.file_system().is_directory(root)
            && !application_files(&ResourceLayout::for_source_set(root, files), files).is_empty()
    };
    let root =
        [directory.join(MAIN_RESOURCES), directory.to_owned()].into_iter().find(|root| has_files(root))?;
    let application = Application::for_root(&root, files);
    let environment = &application.scenarios.first()?.environment;
    ["spring", "quarkus", "micronaut"]
        .iter()
        .find_map(|framework| environment.text(&format!("{framework}.application.name")))
}

/// Returns the application names in a module's main files. This is cheaper than loading the application.
pub(crate) fn written_names(module: &Path, files: &Files) -> Vec<String> {
    let mut paths = application_files(&ResourceLayout::for_resources(&module.join(MAIN_RESOURCES)), files);
    paths.retain(|path| {
        profile_of(file_name(path)).is_none()
            && files.scan(path).is_ok_and(|source| source.contains_any(&["application.name", "application:"]))
    });
    let name = |path: &Path| {
        let file = files.load(path, is_yaml(path)).ok()?;
        let is_name = |key: &str| {
            matches!(key.strip_suffix(".application.name"), Some("spring" | "quarkus" | "micronaut"))
        };
        let value = file.document.entries().find(|entry| is_name(entry.key))?.marked_value().trim();
        let default = placeholder::body(value).and_then(|body| body.split_once(':'));
        Some(default.map_or(value, |(_, default)| default).to_owned())
    };
    paths.iter().filter_map(|path| name(path)).collect()
}
