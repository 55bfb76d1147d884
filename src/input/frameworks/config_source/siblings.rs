//! Finds the files for a profile in the other modules of a Maven or Gradle build.

use std::path::{Path, PathBuf};

use super::layout::{is_application_file, profile_of};
use crate::{
    input::assembly::Files,
    input::layout::{JvmModules, MAIN_RESOURCES, build_root},
};

/// A file such as `application-kafka.yml` in the main resources of a module.
#[derive(Clone)]
pub(crate) struct ProfileFile {
    /// The file's path as displayed in output.
    pub(crate) name: String,
    /// Whether the file's module has no main configuration file, and so is probably not an application.
    pub(crate) is_in_library: bool,
    path: PathBuf,
    module: PathBuf,
    profile: String,
}

/// Finds the files for `profile` in the build's other modules, keeping those that may configure Kafka.
pub(super) fn profile_files(module: &Path, profile: &str, files: &Files) -> Vec<ProfileFile> {
    let Some(root) = build_root(module, files) else { return Vec::new() };
    let files_in_build = files.cached(root, || -> Vec<ProfileFile> {
        JvmModules::below(root, files)
            .0
            .iter()
            .flat_map(|module| module_profile_files(module, files))
            .collect()
    });
    let may_configure_kafka = |file: &&ProfileFile| {
        files.scan(&file.path).ok().is_none_or(|source| source.contains_any(&["afka", "bindings", "import"]))
    };
    let others = files_in_build.iter().filter(|file| file.profile == profile && file.module != module);
    others.filter(may_configure_kafka).cloned().collect()
}

fn module_profile_files(module: &Path, files: &Files) -> Vec<ProfileFile> {
    let resources = module.join(MAIN_RESOURCES);
    let listings = [files.list(&resources), files.list(&resources.join("config"))];
    let entries = || listings.iter().flat_map(|listing| listing.iter());
    let is_in_library =
        !entries().any(|entry| is_application_file(entry.name()) && profile_of(entry.name()).is_none());
    let profile_files = entries().filter_map(|entry| {
        Some(ProfileFile {
            profile: profile_of(entry.name())?.to_owned(),
            name: files.name(&entry.path),
            is_in_library,
            path: entry.path.clone(),
            module: module.into(),
        })
    });
    profile_files.collect()
}
