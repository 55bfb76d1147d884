//! Tells the Spring files of a directory from the other YAML and properties files in it.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    base::{source::file_name, vfs::FileKind},
    input::{
        assembly::Files,
        document::Host,
        frameworks::{
            application::{
                detect,
                mixed_files::{FileUse, Loading},
            },
            config_source::{
                ConfigFile, ConfigFiles, EXTENSIONS, is_application_file, is_bootstrap_file, is_yaml,
            },
        },
    },
    kafka::KeyId,
};

/// Whether a config server could serve a file with this name.
pub(super) fn has_served_name(path: &Path) -> bool {
    let name = file_name(path);
    name.rsplit_once('.').is_some_and(|(_, extension)| EXTENSIONS.contains(&extension))
        && !name.starts_with('.')
        && !(is_bootstrap_file(name) && is_application_file(name))
}

/// Loads a file, unless it is a manifest, a plain client's file or a file of another framework.
pub(super) fn load(path: &Path, files: &Files) -> Option<Arc<ConfigFile>> {
    load_with_client_keys(path, files)
        .filter(|file| FileUse::of(&file.as_client(), Loading::Seen(&|_| false)) != FileUse::PlainClient)
}

/// Loads a file, unless it is a manifest or a file of another framework.
pub(super) fn load_with_client_keys(path: &Path, files: &Files) -> Option<Arc<ConfigFile>> {
    let file = files.load(path, is_yaml(path)).ok()?;
    let is_foreign = match detect::framework_from_properties(&[&file]) {
        Some(framework) => framework.host() != Host::Spring,
        None => detect::has_prefix(&file, &["apiversion"]) || file_name(path).contains("compose"),
    };
    (!is_foreign).then_some(file)
}

/// Finds a key of Kafka's own that starts a line of a properties file without Spring's keys. It does not parse the file.
pub(super) fn first_client_key(path: &Path, files: &Files) -> Option<KeyId> {
    let source = files.scan(path).ok().filter(|text| !is_yaml(path) && !text.contains_any(&["spring."]))?;
    let text = source.whole_text();
    // The line after a backslash may be part of a value.
    let mut lines = text.split('\\').next()?.lines();
    lines.find_map(|line| KeyId::named(line.split_once(['=', ':'])?.0.trim_ascii()))
}

pub(super) fn is_spring_file(path: &Path, files: &Files) -> bool {
    files.scan(path).is_ok_and(|source| source.contains_any(&["spring.", "spring:"]))
        && load(path, files).is_some_and(|file| detect::has_prefix(&file, &["spring."]))
}

/// Lists the files of a directory that have the name of a served file.
pub(super) fn candidates(directory: &Path, files: &Files) -> Vec<PathBuf> {
    let entries = files.list(directory);
    let named = entries.iter().filter(|entry| entry.kind == FileKind::File && has_served_name(&entry.path));
    named.map(|entry| entry.path.clone()).collect()
}
