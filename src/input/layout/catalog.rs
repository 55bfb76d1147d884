//! Parses a Gradle version catalogue, such as `gradle/libs.versions.toml`.

use std::{collections::BTreeMap, path::Path, sync::Arc};

use serde::Deserialize;
use toml::{Spanned, Value};

use crate::input::assembly::Files;

#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Catalog {
    pub(crate) versions: BTreeMap<String, Spanned<Value>>,
    pub(crate) plugins: BTreeMap<String, Spanned<Value>>,
    libraries: BTreeMap<String, Spanned<Value>>,
    bundles: BTreeMap<String, Vec<String>>,
}

/// A library of a catalogue, under one of the names by which a script can refer to it.
#[derive(Clone)]
pub(crate) struct CatalogLibrary<'a> {
    /// The name without that of the catalogue, such as `kafka.clients` or `bundles.messaging`.
    pub(crate) accessor: String,
    pub(crate) group: String,
    pub(crate) artifact: String,
    pub(crate) entry: &'a Spanned<Value>,
}

impl Catalog {
    /// Returns the catalogue in a file. A missing or invalid one is empty.
    pub(crate) fn of(path: &Path, files: &Files) -> Arc<Self> {
        let parse = || toml::from_str(&files.scan(path).ok()?.whole_text()).ok();
        files.cached(path, || parse().unwrap_or_default())
    }

    /// Converts a key such as `kafka-clients` to the spelling of scripts, `kafka.clients`.
    pub(crate) fn accessor(key: &str) -> String {
        key.replace(['-', '_'], ".")
    }

    /// Returns each library, and then each member of each bundle.
    pub(crate) fn libraries(&self) -> Vec<CatalogLibrary<'_>> {
        let libraries = self.libraries.iter().filter_map(|(key, entry)| {
            let (group, artifact) = coordinates(entry.get_ref())?;
            Some(CatalogLibrary { accessor: Self::accessor(key), group, artifact, entry })
        });
        let mut libraries: Vec<_> = libraries.collect();

        for (bundle, keys) in &self.bundles {
            let names = keys.iter().map(|key| Self::accessor(key)).collect::<Vec<_>>();
            let accessor = format!("bundles.{}", Self::accessor(bundle));
            let members = libraries.iter().filter(|library| names.contains(&library.accessor));
            let members: Vec<_> = members
                .map(|library| CatalogLibrary { accessor: accessor.clone(), ..library.clone() })
                .collect();
            libraries.extend(members);
        }
        libraries
    }
}

/// Parses the group and artifact ids of a library entry.
fn coordinates(library: &Value) -> Option<(String, String)> {
    let field = |name: &str| library.get(name).and_then(Value::as_str);
    let module = library.as_str().or_else(|| field("module"));
    let (group, artifact) = match module {
        Some(module) => module.split_once(':')?,
        None => (field("group")?, field("name")?),
    };
    Some((group.into(), artifact.split(':').next()?.into()))
}
