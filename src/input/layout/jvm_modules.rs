//! Lists the Maven, Gradle and sbt modules below a directory, and finds them by name.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::HashMap;

use super::{
    build_files::BuildFiles,
    modules::{is_source_tree, search_root},
    names::has_jvm_build_file,
    skipped::is_hidden,
    walk::directories,
};
use crate::{base::sort::sorted_unique, base::source::file_name, input::assembly::Files};

/// The directories of the JVM modules at or below one directory, sorted.
pub(crate) struct JvmModules(pub(crate) Vec<PathBuf>);

impl JvmModules {
    pub(crate) fn below(root: &Path, files: &Files) -> Arc<Self> {
        let is_module = |directory: &PathBuf| {
            let entries = files.list(directory);
            if has_jvm_build_file(&entries) {
                return true;
            }
            let sources = directory.join("src");
            entries.iter().any(|entry| entry.name() == "src")
                && (is_source_tree(&sources, files)
                    || files.file_system().is_directory(&sources.join("main")))
        };
        files.cached(root, || {
            Self(sorted_unique(directories(root, files, |below| !is_hidden(below)).filter(is_module)))
        })
    }
}

/// Returns the other modules called `name` that are nearest to the module `from`. The name of a module is its
/// artifact id, or else that of its directory. A property in an artifact id matches any text.
pub(super) fn modules_named(name: &str, from: &Path, files: &Files) -> Vec<PathBuf> {
    #[derive(Default)]
    struct Names {
        literal: HashMap<String, Vec<PathBuf>>,
        /// The modules whose artifact id has a property, each with the text before it.
        by_prefix: Vec<(String, PathBuf)>,
    }

    let root = search_root(from, files);
    let index = files.cached(root, || {
        let mut names = Names::default();
        for module in &JvmModules::below(root, files).0 {
            let build = BuildFiles::of(module, files);
            let name = build
                .pom
                .as_ref()
                .and_then(|pom| pom.artifact.as_deref())
                .unwrap_or_else(|| file_name(module));
            match name.split_once("${") {
                Some((prefix, _)) => names.by_prefix.push((prefix.into(), module.clone())),
                None => names.literal.entry(normalized(name)).or_default().push(module.clone()),
            }
        }
        names
    });

    let by_name = index.literal.get(&normalized(name)).into_iter().flatten();
    let by_prefix =
        index.by_prefix.iter().filter(|(prefix, _)| name.starts_with(prefix)).map(|(_, module)| module);
    let named = by_name.chain(by_prefix).filter(|other| *other != from);

    let nearest = from.ancestors().find(|above| named.clone().any(|other| other.starts_with(above)));
    named.filter(|other| nearest.is_some_and(|above| other.starts_with(above))).cloned().collect()
}

/// Removes the differences between a name such as `order-events` and Gradle's accessor `orderEvents`.
fn normalized(name: &str) -> String {
    name.replace(|next: char| !next.is_alphanumeric(), "").to_lowercase()
}
