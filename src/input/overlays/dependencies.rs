//! Finds the dependencies of a chart, which `helm dependency build` copies or downloads into `charts`.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
};

use super::{chart::MANIFEST, strict_yaml::parse};
use crate::base::{source::normalize_path, vfs::FileSystem};

const MAX_CHARTS: usize = 500;
const LOCAL: &str = "file://";

/// The directory of a chart, and its path relative to the copy of the chart that is rendered.
type ChartCopy = (PathBuf, PathBuf);

/// The fields of a dependency that decide what `helm dependency build` puts into `charts`.
#[derive(PartialEq, Eq)]
pub(crate) struct Dependency {
    /// The file that declares it.
    file: PathBuf,
    name: String,
    version: String,
    repository: String,
}

pub(crate) fn declared_dependencies(chart: &Path, file_system: &dyn FileSystem) -> Vec<Dependency> {
    let mut dependencies = Vec::new();
    for file in [MANIFEST, "requirements.yaml"].map(|name| chart.join(name)) {
        let roots = file_system.read(&file).ok().and_then(|bytes| parse(&bytes)).unwrap_or_default();
        for dependency in roots.iter().flat_map(|root| root.list("dependencies")) {
            let [name, version, repository] =
                ["name", "version", "repository"].map(|field| dependency.string(field).to_owned());
            dependencies.push(Dependency { file: file.clone(), name, version, repository });
        }
    }
    dependencies
}

/// Returns the entries of `charts` in `built` for the remote dependencies that a chart declares and lacks in `bare`.
pub(crate) fn downloads_for(chart: &Path, bare: &dyn FileSystem, built: &dyn FileSystem) -> Vec<PathBuf> {
    absent_dependencies(chart, bare)
        .iter()
        .filter(|dependency| !dependency.repository.is_empty())
        .flat_map(|dependency| packages_of(&dependency.name, chart, built))
        .collect()
}

/// Returns the dependencies that a chart has neither in `charts` nor elsewhere in the project.
pub(crate) fn absent_dependencies(chart: &Path, file_system: &dyn FileSystem) -> Vec<Dependency> {
    let mut declared = declared_dependencies(chart, file_system);
    declared.retain(|dependency| {
        !dependency.repository.starts_with(LOCAL)
            && packages_of(&dependency.name, chart, file_system).is_empty()
    });
    declared
}

/// Returns the directories and archives in `charts` that hold the dependency `name`.
fn packages_of(name: &str, chart: &Path, file_system: &dyn FileSystem) -> Vec<PathBuf> {
    let is_version = |rest: &str| rest.trim_start_matches('v').starts_with(|c: char| c.is_ascii_digit());
    let is_ending = |rest: &str| rest.is_empty() || rest.strip_prefix('-').is_some_and(is_version);
    let entries = file_system.list(&chart.join("charts")).unwrap_or_default().into_iter();
    entries
        .filter(|entry| entry.name().strip_prefix(name).is_some_and(is_ending))
        .map(|entry| entry.path)
        .collect()
}

/// Returns a chart and its local dependencies, without checking that they are in the project.
pub(crate) fn chart_copies(chart: &Path, file_system: &dyn FileSystem) -> Vec<ChartCopy> {
    resolve_copies(chart, file_system, &|user, path| Ok(normalize_path(user.join(path)))).unwrap_or_default()
}

/// Returns a chart, followed by the direct and indirect local dependencies that are not yet in `charts`. An error has
/// the file that names a dependency, and the reason to refuse it.
pub(super) fn resolve_copies(
    chart: &Path,
    file_system: &dyn FileSystem,
    resolve: &dyn Fn(&Path, &str) -> Result<PathBuf, &'static str>,
) -> Result<Vec<ChartCopy>, (PathBuf, &'static str)> {
    let mut copies = vec![(chart.to_owned(), PathBuf::new())];
    let mut seen = HashSet::new();
    let mut next = 0;
    while let Some((user, place)) = copies.get(next).cloned() {
        for Dependency { file, name, repository, .. } in declared_dependencies(&user, file_system) {
            let Some(path) = repository.strip_prefix(LOCAL) else { continue };
            if !packages_of(&name, &user, file_system).is_empty() {
                continue;
            }

            let directory = resolve(&user, path).map_err(|reason| (file.clone(), reason))?;
            if !file_system.is_file(&directory.join(MANIFEST)) {
                return Err((file, "a local dependency does not exist"));
            } else if !name.starts_with(char::is_alphanumeric) || name.contains(['/', '\\', ':']) {
                return Err((file, "a local dependency has an invalid name"));
            } else if copies.len() > MAX_CHARTS {
                return Err((file, "its local dependencies form a cycle, or are too many"));
            }

            let copy = (directory, place.join("charts").join(name));
            if copy.0.parent() != Some(&user.join("charts")) && seen.insert(copy.clone()) {
                copies.push(copy);
            }
        }
        next += 1;
    }
    Ok(copies)
}

/// Returns the directory of the dependency of `chart` with this name or alias. `inputs` are the files of its render.
pub(crate) fn dependency_directory<'p>(
    chart: &Path,
    name: &str,
    inputs: &'p [PathBuf],
    file_system: &dyn FileSystem,
) -> Option<&'p Path> {
    let read = |path: &'p PathBuf| Some((path.parent()?, parse(&file_system.read(path).ok()?)?.pop()?));
    let manifests: Vec<_> = inputs.iter().filter(|path| path.ends_with(MANIFEST)).filter_map(read).collect();
    let mut dependencies = manifests.iter().flat_map(|(_, root)| root.list("dependencies"));
    let aliased = dependencies.find(|dependency| dependency.string("alias") == name);
    let name = aliased.map_or(name, |dependency| dependency.string("name"));

    let (directory, _) =
        manifests.iter().find(|(directory, root)| *directory != chart && root.string("name") == name)?;
    Some(*directory)
}
