//! Follows the references between .NET projects. A project gets the packages of the projects that it references.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
};

use crate::{base::source::normalize_path, input::assembly::Files};

/// Returns the projects that are referenced, directly or transitively, by the projects in `paths`, nearest
/// first.
pub(super) fn transitive_references(paths: &[PathBuf], files: &Files) -> Vec<PathBuf> {
    let mut level: Vec<PathBuf> = paths.iter().filter(|path| is_project(path)).cloned().collect();
    let mut seen: HashSet<PathBuf> = level.iter().cloned().collect();
    let mut referenced = Vec::new();
    // A cycle of links gives a project endless paths, so its name and text decide whether it was followed.
    let mut followed = HashSet::new();
    while !level.is_empty() {
        level.retain(|project| {
            let text = files.scan(project).ok().map(|source| source.bytes().to_vec());
            followed.insert((project.file_name().map(ToOwned::to_owned), text))
        });
        let next = level.iter().filter_map(|project| direct_references(project, files)).flatten();
        level = next.filter(|project| seen.insert(project.clone())).collect();
        referenced.extend_from_slice(&level);
    }
    referenced
}

fn is_project(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "csproj" || extension == "fsproj")
}

/// Returns the paths in a project's `<ProjectReference>` elements, excluding any outside the repository.
fn direct_references(project: &Path, files: &Files) -> Option<Vec<PathBuf>> {
    let directory = project.parent()?;
    let root = files.ancestors(directory).last()?;
    let source = files.scan(project).ok()?;
    let text = source.whole_text();
    let document = roxmltree::Document::parse(&text).ok()?;
    let paths =
        document.descendants().filter(|node| node.has_tag_name("ProjectReference")).filter_map(|node| {
            Some(normalize_path(directory.join(node.attribute("Include")?.replace('\\', "/"))))
        });
    Some(paths.filter(|path| is_project(path) && path.starts_with(root)).collect())
}
