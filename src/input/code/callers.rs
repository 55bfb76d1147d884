//! Finds the files that get a client from a factory in another file, by searching for the factory's name.

use std::path::{Path, PathBuf};

use super::{module::Module, source_file::SourceFile};
use crate::{
    base::source::file_name,
    input::layout::source_root,
    input::{assembly::Files, client::LayeredClient},
};

/// Returns the non-test files that may get `client` from its factory. Such a file imports the client's file, and
/// mentions the function or variable that provides the client.
pub(crate) fn factory_callers(client: &LayeredClient, files: &Files) -> Vec<PathBuf> {
    struct Importers(Vec<SourceFile>);
    let Some(call) = &client.code.call else { return Vec::new() };
    let provider = match &client.code.variable {
        Some(variable) if call.caller.is_empty() => variable,
        _ => &call.caller,
    };
    // Constructors are called by the name of their class.
    let names: Vec<_> = provider.split('.').filter(|name| name.starts_with(char::is_alphabetic)).collect();
    if names.last().is_none_or(|name| *name == "main") {
        return Vec::new();
    }

    let path = files.path(&client.file);
    let importers = files.cached(&path, || Importers(importers(&path, files).unwrap_or_default()));
    let callers = importers.0.iter().filter(|file| names.iter().all(|name| file.has_word(name)));
    callers.map(|file| file.path.clone()).collect()
}

fn importers(path: &Path, files: &Files) -> Option<Vec<SourceFile>> {
    let directory = path.parent()?;
    let stem = path.file_stem()?.to_str()?;
    let module = Module::read(source_root(directory, files), files);
    let factory_file = module.sources.iter().find(|file| file.path == path)?;
    let dialect = &factory_file.front_end.dialect;
    let folder = file_name(directory);
    let package = if dialect.is_jvm { factory_file.package() } else { folder.to_owned() };

    let imports = |file: &&SourceFile| {
        if file.path.parent() == Some(directory) {
            return dialect.name == "go" || file.has_word(stem);
        }
        // Services often have packages of the same name, and each imports its own.
        let mut copies =
            files.ancestors(&file.path).skip(1).map(|above| above.join(folder).join(file_name(path)));
        file.source.contains_any(&[package.as_str()])
            && copies.find(|copy| files.file_system().is_file(copy)).is_none_or(|copy| copy == path)
    };

    let outside = module.importers(path, &package, &[stem]);
    let candidates =
        module.sources.iter().chain(outside.into_iter().filter_map(|id| module.build().file(id, files)));
    let importers = candidates.filter(|file| !file.is_test && file.path != path).filter(imports);
    Some(importers.map(SourceFile::detached_copy).collect())
}
