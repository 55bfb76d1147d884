//! Checks whether the project has the files of an application that a reader takes to be outside the repository.

use std::path::Path;

use crate::input::{
    assembly::Files,
    client::LayeredClient,
    layout::MAIN_RESOURCES,
    reader::{modules_named_in_text_or_path, project_modules},
};

/// Marks the application's files as lost if the project may have them. The written answer then does not ignore them.
pub(super) fn verify(client: &mut LayeredClient, files: &Files) {
    if client.application.lacks_own_files && may_have_module(client, &files.path(&client.file), files) {
        for source in client.layers.iter_mut().flat_map(|layer| &mut layer.open) {
            source.is_outside &= !source.is_application_files;
        }
    }
}

/// Whether the project may have the code of an application that is only known by its variables or served files.
fn may_have_module(client: &LayeredClient, path: &Path, files: &Files) -> bool {
    let modules = match &client.application.served_name {
        Some(name) => modules_named_in_text_or_path(name, &path.with_file_name(name), files),
        None => project_modules(path.parent().unwrap_or(path), files),
    };
    let has_resources = |module: &Path| files.file_system().is_directory(&module.join(MAIN_RESOURCES));
    modules.iter().any(|module| has_resources(module) && !path.starts_with(module.join(MAIN_RESOURCES)))
}
