//! Assembles the plain client of a file that a framework reads too.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

#[cfg(feature = "tree-sitter")]
use crate::input::code::{has_placeholder_in_code, is_property_source};
use crate::input::{
    application::{
        Application, Applications, FileUse, Loading, config_repository_of, file_with_both_kinds_of_keys,
        is_framework_key,
    },
    assembly::{Assembler, Assembly, Files},
    client::{ClientLayer, LayeredClient},
    config_source::is_yaml,
    document::{Document, Gap},
};

/// Assembles the client that a file's bare keys form. The root is the file, because many applications may load it.
pub(super) struct BareKeys;

impl Assembler for BareKeys {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        Vec::from_iter(file_with_both_kinds_of_keys(path, files).map(|_| path.into()))
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        let Some(file) = file_of_both(root, files) else { return Assembly::default() };

        // No Kafka client loads YAML, so code must pass these keys on.
        if is_yaml(root) {
            let reason = "the file also has Kafka's own keys, but no client is known to receive them";
            let gap = Gap::new("unclaimed-setting", "settings of unknown clients", reason);
            return Assembly { gaps: vec![(file.source().clone(), gap)], ..Assembly::default() };
        }

        let mut layer = ClientLayer::of(&file);
        layer.settings.retain(|setting| !is_framework_key(&setting.key));
        Assembly { clients: vec![LayeredClient::of_files(&file, vec![layer])], ..Assembly::default() }
    }
}

/// Returns the file at `path` if a framework reads it, and its bare keys are a client too.
fn file_of_both(path: &Path, files: &Files) -> Option<Arc<Document>> {
    let file = file_with_both_kinds_of_keys(path, files)?;

    let mut loaders = Applications.roots(path, files);
    let is_property_source = is_property_source(path, files);
    // No framework reads this file, so it is checked like any other.
    if loaders.is_empty() && !is_property_source {
        return None;
    }
    if config_repository_of(path, files).is_none() {
        loaders.retain(|root| root != path);
    }
    if is_property_source {
        loaders.extend(path.ancestors().find(|above| above.ends_with("resources")).map(Path::to_owned));
    }

    let is_read = |key: &str| {
        loaders.iter().any(|root| {
            Application::for_root(root, files).has_placeholder(key)
                || has_placeholder_in_code(root, key, !is_property_source, files)
        })
    };
    let loading = if loaders.is_empty() { Loading::NotSeen } else { Loading::Seen(&is_read) };
    (FileUse::of(&file, loading) == FileUse::Both).then_some(file)
}

#[cfg(not(feature = "tree-sitter"))]
fn is_property_source(_path: &Path, _files: &Files) -> bool {
    false
}

#[cfg(not(feature = "tree-sitter"))]
fn has_placeholder_in_code(_resources: &Path, _key: &str, _is_followed: bool, _files: &Files) -> bool {
    false
}
