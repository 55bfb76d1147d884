//! Merges `appsettings.ENVIRONMENT.json` over `appsettings.json`, key by key, as the default .NET host does.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{dotnet, section::Section};
use crate::{
    base::{source::file_name, version::Family},
    input::{
        assembly::{Assembler, Assembly, Files},
        client::{LayerSetting, LayeredClient, ParsedFile},
    },
    kafka::KeyId,
};

const BASE: &str = "appsettings.json";

/// Assembles the clients of an `appsettings.ENVIRONMENT.json` file. Each such file is the root of one unit.
pub(crate) struct DotnetEnvironments;

impl Assembler for DotnetEnvironments {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        let name = file_name(path);
        if name != BASE && environment_name(name).is_none() {
            return Vec::new();
        }
        let Some(directory) = path.parent() else { return Vec::new() };

        let listing = files.list(directory);
        let overlays = listing.iter().filter(|entry| {
            environment_name(entry.name()).is_some() && (name == BASE || entry.name() == name)
        });
        overlays.map(|entry| entry.path.clone()).collect()
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        let (Ok(base), Ok(overlay)) = (files.parsed(&root.with_file_name(BASE)), files.parsed(root)) else {
            return Assembly::default();
        };

        let clients = merged_clients(&base, &overlay);
        if clients.is_empty() {
            return Assembly::default();
        }
        Assembly {
            clients,
            claimed: vec![Arc::clone(&overlay)],
            borrowed: vec![base.source().clone()],
            ..Assembly::default()
        }
    }
}

/// Extracts the environment from a file name: `Production` for `appsettings.Production.json`.
fn environment_name(name: &str) -> Option<&str> {
    name.strip_prefix("appsettings.")?.strip_suffix(".json")
}

/// Builds a client for each section of an environment file, merged over `base`. Returns none if the file uses
/// native librdkafka keys, because such a file is read separately.
fn merged_clients(base: &ParsedFile, overlay: &ParsedFile) -> Vec<LayeredClient> {
    let lower = Section::from_maps(base);
    let upper = Section::from_maps(overlay);
    let is_native = |key: &str| key.contains('.') && KeyId::named_in(Family::Librdkafka, key).is_some();
    if overlay.document().has_parse_error()
        || base.document().has_parse_error()
        || !overlay.parts().is_empty()
        || upper.iter().flat_map(Section::keys).any(is_native)
    {
        return Vec::new();
    }

    let merge = |section: Section<'_>| {
        let mut same = lower.iter().filter(|other| other.name.eq_ignore_ascii_case(section.name));
        // The items of a list share a name.
        let inherited = match (same.next(), same.next()) {
            (Some(base_section), None) => base_section.entries.as_slice(),
            _ => &[],
        };
        let is_kept =
            |(key, _): &&(&str, _)| !section.keys().any(|overlay| overlay.eq_ignore_ascii_case(key));
        let entries = inherited.iter().filter(is_kept).chain(&section.entries).copied().collect();
        let client = dotnet::client(&Section { entries, inherited: Vec::new(), ..section })?;

        let is_changed = client
            .settings()
            .filter_map(LayerSetting::location)
            .any(|at| at.source().name() == overlay.source().name());
        is_changed.then_some(client)
    };
    upper.into_iter().filter_map(merge).collect()
}
