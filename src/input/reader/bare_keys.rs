//! Assembles the plain client of a file that a framework reads too.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
};

#[cfg(feature = "tree-sitter")]
use crate::input::code::{has_placeholder_in_code, is_property_source};
use crate::{
    base::source::file_name,
    input::{
        assembly::{Assembler, Assembly, Files},
        client::{Client, LayeredClient},
        document::{Gap, GapKind, Syntax},
        frameworks::{
            application::{
                Application, Applications, FileUse, Loading, config_repository_of,
                file_with_both_kinds_of_keys, is_framework_key, is_only_for_clients, possible_client_keys,
            },
            config_source::{is_application_file, is_yaml},
        },
        layout::{MAIN_RESOURCES, is_properties},
        search::Weakening,
    },
    kafka::{KeyId, key},
};

/// Assembles the client that a file's bare keys form. The root is the file, because many applications may load it.
pub(super) struct BareKeys;

impl Assembler for BareKeys {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        Vec::from_iter(mixed_file(path, files).map(|_| path.into()))
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        let Some(file) = mixed_file(root, files) else { return Assembly::default() };

        // If no framework reads the file, it is checked like any other.
        let Some(loaders) = Loaders::of(root, files) else { return Assembly::default() };

        let is_read = |key: &str| loaders.have_placeholder(key, files);
        let loading = if loaders.roots.is_empty() { Loading::NotSeen } else { Loading::Seen(&is_read) };

        let role = files.project().given_role(root);
        let is_stated_client = role.is_some() && has_keys_beside_framework(root, files);
        let usage = if is_stated_client { FileUse::Both } else { FileUse::of(&file, loading) };

        let gap = match usage {
            FileUse::PlainClient | FileUse::Framework => None,
            FileUse::MaybeBoth => gap_for_served_weak_key(&file, root, loading, files),
            // No Kafka client loads YAML, so code must pass these keys on.
            FileUse::Both if is_yaml(root) => gap_for_served_weak_key(&file, root, loading, files)
                .or_else(|| Some(gap_of_kind(GapKind::UNCLAIMED_SETTING))),
            FileUse::Both => {
                let mut layer = file.to_layer();
                layer.settings.retain(|setting| !is_framework_key(&setting.key));

                let mut client = LayeredClient::of_files(file.document(), vec![layer]);
                client.role = role;
                return Assembly { clients: vec![client], ..Assembly::default() };
            }
        };
        Assembly { gaps: Vec::from_iter(gap.map(|gap| (file.source().clone(), gap))), ..Assembly::default() }
    }
}

/// Whether a framework reads a properties file that also has bare keys which no placeholder reads. If the user states
/// that the file is a plain client's, these keys form that client.
pub(crate) fn has_keys_beside_framework(path: &Path, files: &Files) -> bool {
    let Ok(file) = files.parsed(path) else { return false };
    let Some(loaders) = Loaders::of(path, files) else { return false };

    let is_read = |key: &str| loaders.have_placeholder(key, files);
    let mut keys = possible_client_keys(file.whole(), Loading::Seen(&is_read));

    // A module's own file also has the application's settings, such as the `client.id` of a login.
    let is_in_module = path.parent().is_some_and(|directory| directory.ends_with(MAIN_RESOURCES));
    if is_in_module && is_application_file(file_name(path)) {
        keys.retain(|key| *key == key::RETRIES || is_only_for_clients(*key));
    }
    file.syntax() == Syntax::Properties && !keys.is_empty()
}

/// Returns the file at `path`, if it may be both a plain client's and a framework's.
fn mixed_file(path: &Path, files: &Files) -> Option<Client> {
    if let Some(file) = file_with_both_kinds_of_keys(path, files) {
        return Some(file);
    }

    // A config server also serves a file whose Spring keys are not about Kafka.
    let mentions_spring = is_properties(file_name(path)) && files.scan(path).ok()?.contains_any(&["spring."]);
    if !mentions_spring || files.project().given_role(path).is_none() {
        return None;
    }
    files
        .parsed(path)
        .ok()
        .map(|file| file.whole().clone())
        .filter(|file| file.syntax() == Syntax::Properties)
}

fn gap_of_kind(kind: GapKind) -> Gap {
    let reason = "the file also has Kafka's own keys, but no client is known to receive them";
    Gap::new(kind, "settings of unknown clients", reason)
}

/// Returns a gap that fails a requirement, if a served file has a bare key with a weak value. Within a module, the text
/// search already offers such a line to the module's clients.
fn gap_for_served_weak_key(file: &Client, path: &Path, loading: Loading<'_>, files: &Files) -> Option<Gap> {
    config_repository_of(path, files)?;
    // The reader of YAML already takes a map with an address for a client.
    if is_yaml(path) && file.last(key::BOOTSTRAP_SERVERS.name()).is_some() {
        return None;
    }

    let names: HashSet<_> = possible_client_keys(file, loading).into_iter().map(KeyId::name).collect();
    let bare = file.entries().filter(|entry| names.contains(entry.key));
    let mut weak = bare
        .filter_map(|entry| Some((entry, Weakening::of(entry.key, entry.marked_value())?.guarantee.role())));
    let (entry, role) = weak.next()?;

    // A gap without a role concerns both producers and consumers.
    let role = weak.all(|(_, other)| other == role).then_some(role);
    Some(Gap { role, ..gap_of_kind(GapKind::UNREAD_PREFIX).at_key(entry) })
}

/// The applications that are seen to load a file.
struct Loaders {
    roots: Vec<PathBuf>,
    is_property_source: bool,
}

impl Loaders {
    /// Returns `None` if no framework reads the file at `path`.
    fn of(path: &Path, files: &Files) -> Option<Self> {
        let mut roots = Applications.roots(path, files);
        let is_property_source = is_property_source(path, files);
        if roots.is_empty() && !is_property_source {
            return None;
        }

        if config_repository_of(path, files).is_none() {
            roots.retain(|root| root != path);
        }
        if is_property_source {
            roots.extend(path.ancestors().find(|above| above.ends_with("resources")).map(Path::to_owned));
        }
        Some(Self { roots, is_property_source })
    }

    /// Whether a placeholder in their files or code reads `key`.
    fn have_placeholder(&self, key: &str, files: &Files) -> bool {
        self.roots.iter().any(|root| {
            Application::for_root(root, files).has_placeholder(key)
                || has_placeholder_in_code(root, key, !self.is_property_source, files)
        })
    }
}

#[cfg(not(feature = "tree-sitter"))]
fn is_property_source(_path: &Path, _files: &Files) -> bool {
    false
}

#[cfg(not(feature = "tree-sitter"))]
fn has_placeholder_in_code(_resources: &Path, _key: &str, _is_followed: bool, _files: &Files) -> bool {
    false
}
