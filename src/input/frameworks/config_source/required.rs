//! Finds the profiles that requirements name for an application.

use std::collections::BTreeSet;

use super::layout::ResourceLayout;
use crate::{base::vfs::FileKind, input::assembly::Files, input::layout::MAIN_SOURCES};

/// Returns the profiles that are required of any of an application's configuration or source files.
pub(super) fn profiles(layout: &ResourceLayout, files: &Files) -> BTreeSet<String> {
    let first = layout.single_file.clone().unwrap_or_else(|| layout.resources.join("application"));
    let Some(names) = files.project().required_profiles(&first) else { return BTreeSet::new() };
    if layout.inherited.is_some() {
        return BTreeSet::new();
    }

    let mut names = BTreeSet::from_iter(names);
    if let Some(repository) = &layout.repository {
        let served = repository.files.iter().filter(|(_, owner)| {
            layout.served_name.is_none() || owner.is_none() || **owner == layout.served_name
        });
        names.extend(served.filter_map(|(path, _)| files.project().required_profiles(path)).flatten());
    }

    // Visit the files of the configuration directories, and everything below the main sources.
    let sources = layout.module.join(MAIN_SOURCES);
    let mut pending = Vec::new();
    if layout.single_file.is_none() {
        pending.extend(layout.config_directories().into_iter().filter(|path| !path.starts_with(&sources)));
        pending.push(sources.clone());
    }

    while let Some(directory) = pending.pop() {
        for entry in files.list(&directory).iter() {
            if entry.kind != FileKind::Directory {
                names.extend(files.project().required_profiles(&entry.path).into_iter().flatten());
            } else if directory.starts_with(&sources) {
                pending.push(entry.path.clone());
            }
        }
    }
    names
}
