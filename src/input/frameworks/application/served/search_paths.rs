//! Expands the placeholders and wildcards in a config server's search paths to existing directories.

use std::path::{Path, PathBuf};

use crate::{
    base::vfs::FileKind,
    input::{assembly::Files, frameworks::config_source::SearchLocation, layout::is_hidden},
};

/// The most wildcards that the name of one directory may have. Matching takes exponential time in their number.
const MAX_WILDCARDS: usize = 3;

/// Returns the part of a search path before its first placeholder or wildcard.
pub(super) fn fixed_part(pattern: &Path) -> PathBuf {
    pattern.iter().take_while(|part| !part.to_string_lossy().contains(['{', '*'])).collect()
}

/// Whether [`expand`] finds exactly the directories that the server would search.
pub(super) fn is_supported(pattern: &Path) -> bool {
    pattern.iter().map(|part| part.to_string_lossy()).all(|part| {
        !part.contains("{label}") && !part.contains("**") && part.matches(['{', '*']).count() <= MAX_WILDCARDS
    })
}

pub(super) fn expand(pattern: &Path, order: usize, files: &Files) -> Vec<SearchLocation> {
    let directory = fixed_part(pattern);
    let parts = pattern.iter().skip(directory.iter().count());
    let mut locations = vec![SearchLocation { directory, order, ..SearchLocation::default() }];
    for part in parts.map(|part| part.to_string_lossy()) {
        if part.matches(['{', '*']).count() > MAX_WILDCARDS {
            return Vec::new();
        }
        for parent in std::mem::take(&mut locations) {
            // The server also searches the directories that the layout skips, such as `build`.
            let entries = files.list(&parent.directory);
            let visible =
                entries.iter().filter(|entry| entry.kind == FileKind::Directory && !is_hidden(&entry.path));
            locations.extend(visible.filter_map(|entry| {
                Some(SearchLocation { directory: entry.path.clone(), ..bind(&part, entry.name(), &parent)? })
            }));
        }
    }
    locations
}

/// Matches a directory's name, and returns `parent` with the values of the placeholders. Earlier ones are greedy.
fn bind(pattern: &str, name: &str, parent: &SearchLocation) -> Option<SearchLocation> {
    let Some(start) = pattern.find(['{', '*']) else { return (pattern == name).then(|| parent.clone()) };
    let name = name.strip_prefix(&pattern[..start])?;
    let (wildcard, rest) = pattern[start..].split_at(pattern[start..].find(['}', '*'])? + 1);
    (usize::from(wildcard != "*")..=name.len()).rev().find_map(|end| {
        let (value, after) = name.split_at_checked(end)?;
        let mut bound = bind(rest, after, parent)?;
        let slot = match wildcard {
            "{application}" => &mut bound.application,
            "{profile}" => &mut bound.profile,
            _ => return Some(bound),
        };
        (slot.get_or_insert_with(|| value.into()) == value).then_some(bound)
    })
}
