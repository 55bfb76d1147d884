//! Finds the bindings of Spring Cloud Stream that an application gets from its library modules.
//!
//! A starter declares them in a properties file that its `@PropertySource` adds below the application's own files.
//! Only the bindings themselves are taken. A file that also has Kafka's settings is checked on its own, because a
//! condition may keep it from being loaded, and so it proves nothing.

use std::{path::Path, sync::Arc};

use crate::input::{
    assembly::Files,
    frameworks::{
        config_source::{ConfigFile, ConfigFiles, Level, is_application_file},
        spring::binding_properties,
    },
    layout::{Dependencies, MAIN_RESOURCES},
};

/// Returns the levels with the bindings of the libraries that the application in `resources` includes.
pub(super) fn levels(resources: &Path, files: &Files) -> Vec<Level> {
    if !resources.ends_with(MAIN_RESOURCES) || !files.project().reads_build_files() {
        return Vec::new();
    }
    let Some(module) = resources.ancestors().nth(3) else { return Vec::new() };

    // Only an application with the Kafka binder reads the bindings of its libraries.
    let dependencies = Dependencies::transitive(module, files);
    if !dependencies.has_library(&["binder-kafka", "stream-kafka"]) {
        return Vec::new();
    }

    let libraries = dependencies.modules.iter();
    let binding_files =
        libraries.flat_map(|library| files.cached(library, || BindingFiles::of(library, files)).0.clone());
    binding_files
        .map(|file| Level { is_from_library: true, ..Level::new(Arc::new(binding_properties(&file)), false) })
        .collect()
}

struct BindingFiles(Vec<Arc<ConfigFile>>);

impl BindingFiles {
    fn of(library: &Path, files: &Files) -> Self {
        let resources = library.join(MAIN_RESOURCES);
        let listings = [files.list(&resources), files.list(&resources.join("config"))];
        let candidates = listings.iter().flat_map(|entries| entries.iter()).filter(|entry| {
            entry.path.extension().is_some_and(|extension| extension == "properties")
                && !is_application_file(entry.name())
                && files.scan(&entry.path).is_ok_and(|source| {
                    source.contains_any(&["spring.cloud.stream.bindings."])
                        && !source.contains_any(&["kafka."])
                })
        });
        Self(candidates.filter_map(|entry| files.load(&entry.path, false).ok()).collect())
    }
}
