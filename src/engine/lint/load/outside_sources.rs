//! Checks the sources that readers take to be outside the repository against the whole project.
//!
//! A reader sees one application or one source file. If the project has a file that may be the unread source, the
//! analysis has lost it, and the written answer must not ignore it.

use std::path::{Path, PathBuf};

use super::coverage::evidence_in;
use crate::{
    base::vfs::FileKind,
    input::{
        assembly::Files,
        client::{ClientLayer, FileSpan, LayeredClient},
        config_source::APPLICATION_FILES,
        evidence::{Spelling, Subject, guarantee_key, is_searched},
        layout::{MAIN_RESOURCES, MAIN_SOURCES, deployed_module, directories, is_properties, is_source_code},
        reader::{modules_named_in, project_modules},
    },
};

/// Marks each outside source of a client as lost if the project may have it.
pub(super) fn verify(client: &mut LayeredClient, files: &Files) {
    if client.unread_sources().all(|source| !source.is_outside) {
        return;
    }
    let path = files.path(&client.file);
    let has_module = client.lacks_application_files && may_have_module(client, &path, files);
    let is_in_code = client.call.is_some();
    for layer in &mut client.layers {
        let Some(source) = layer.open.as_mut().filter(|source| source.is_outside) else { continue };
        source.is_outside = if source.reason == APPLICATION_FILES {
            !has_module
        } else {
            let is_loaded_by_code =
                is_in_code && layer.opened_at.iter().any(|at| is_source_code(at.source.file_name()));
            !(is_loaded_by_code && has_settings_file(&path, files))
        };
    }
    if !client.lacks_application_files && client.unread_sources().any(|source| source.is_outside) {
        add_loadable_values(client, &path, files);
    }
}

/// A weak value of a framework's property in a file outside any module's sources, such as a ConfigMap.
struct LoadableValue {
    key: &'static str,
    at: FileSpan,
    /// The modules that it names. Empty if it may be for any.
    modules: Vec<PathBuf>,
}

/// Adds an open layer for each weak value that an outside source of `client` may load from the project.
fn add_loadable_values(client: &mut LayeredClient, path: &Path, files: &Files) {
    let directory = path.parent().unwrap_or(path);
    let Some(root) = files.project().root(directory) else { return };
    let values = files.cached(&root, || loadable_values(&root, files));
    let module = client.deployed_module.clone().or_else(|| deployed_module(directory, files));
    let is_loadable = |value: &&LoadableValue| {
        (value.modules.is_empty() || module.as_ref().is_some_and(|own| value.modules.contains(own)))
            && client.sources().all(|source| source.name() != value.at.source.name())
    };
    let layers = values.iter().filter(is_loadable).map(|value| ClientLayer {
        opened_at: Some(value.at.clone()),
        ..ClientLayer::open_for(vec![value.key.into()], "an outside source may load a file of the repository")
    });
    let layers: Vec<_> = layers.collect();
    // A value that is above every outside source stays certain.
    let top =
        client.layers.iter().rposition(|layer| layer.open.as_ref().is_some_and(|source| source.is_outside));
    let top = top.unwrap_or_default();
    client.layers.splice(top..top, layers);
}

fn loadable_values(root: &Path, files: &Files) -> Vec<LoadableValue> {
    let mut values = Vec::new();
    for path in project_files(root, files, |name| is_searched(name) && !is_source_code(name)) {
        let is_in_sources = || path.ancestors().any(|above| above.ends_with(MAIN_SOURCES));
        let Some(source) = files.scan(&path).ok().filter(|_| !is_in_sources()) else { continue };
        for evidence in evidence_in(&source, files).iter() {
            if let Subject::Setting { key, spelling: Spelling::Property, weakening: Some(_) } =
                evidence.subject
            {
                let at = FileSpan { source: source.clone(), span: evidence.span };
                values.push(LoadableValue {
                    key,
                    at,
                    modules: modules_named_in(&evidence.section.title, &path, files),
                });
            }
        }
    }
    values
}

/// Returns the project's files outside tests whose names `is_wanted` accepts.
fn project_files(root: &Path, files: &Files, is_wanted: fn(&str) -> bool) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for directory in directories(root, files, |_| true) {
        let entries = files.list(&directory);
        let wanted = entries.iter().filter(|entry| entry.kind == FileKind::File && is_wanted(entry.name()));
        paths.extend(
            wanted.map(|entry| entry.path.clone()).filter(|path| !files.project().is_excluded_or_test(path)),
        );
    }
    paths
}

/// Whether the project may have the code of an application that is only known by its variables or served files.
fn may_have_module(client: &LayeredClient, path: &Path, files: &Files) -> bool {
    let modules = match &client.served_name {
        Some(name) => modules_named_in(name, &path.with_file_name(name), files),
        None => project_modules(path.parent().unwrap_or(path), files),
    };
    let has_resources = |module: &Path| files.file_system().is_directory(&module.join(MAIN_RESOURCES));
    modules.iter().any(|module| has_resources(module) && !path.starts_with(module.join(MAIN_RESOURCES)))
}

/// Whether the project has a properties file with a delivery setting, which code may load at run time.
fn has_settings_file(code: &Path, files: &Files) -> bool {
    struct HasSettingsFile(bool);
    let Some(root) = files.project().root(code.parent().unwrap_or(code)) else { return false };
    let has_setting = |path: &PathBuf| {
        let text = files
            .scan(path)
            .map(|source| String::from_utf8_lossy(source.bytes()).into_owned())
            .unwrap_or_default();
        let mut keys = text.lines().filter_map(|line| line.trim_start().split([' ', ':', '=']).next());
        keys.any(|key| !key.starts_with(['#', '!']) && guarantee_key(key).is_some())
    };
    files
        .cached(&root, || HasSettingsFile(project_files(&root, files, is_properties).iter().any(has_setting)))
        .0
}
