//! Finds the release of a client other than the Java client in Python, Go, .NET and Rust dependency files.

mod manifests;
mod project_references;
mod requirement;

use std::path::Path;

use self::manifests::Dependency;
pub(super) use self::manifests::manifest_patterns;
use crate::{
    base::{
        source::{decode, normalize_path, slash_path},
        version::VersionSet,
    },
    input::{
        assembly::Files,
        client::{ClientLibrary, ReleaseSource},
        document::DeclaredReleases,
        layout::vendored::kafka_python_version_file,
    },
};

/// The dependencies declared in one directory, ordered by [`Priority`].
struct DeclaredDependencies(Vec<(Dependency, String, Priority)>);

/// The precedence of a dependency file, by how closely it reflects the packages installed in production.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    /// A copy of the library, which Python imports before an installed one.
    Vendored,
    Lock,
    Main,
    Development,
}

/// A library release selected from dependency files.
pub(crate) struct SelectedRelease {
    pub(crate) release: DeclaredReleases,
    pub(crate) source: ReleaseSource,
    /// Whether the dependency is a fork of the library.
    pub(crate) is_fork: bool,
}

/// Detects the release of `library` from the dependency files in `directory` and its ancestors. The nearest
/// exact version takes precedence.
pub(crate) fn release_of(library: ClientLibrary, directory: &Path, files: &Files) -> Option<SelectedRelease> {
    let is_any_binding = matches!(library, ClientLibrary::Librdkafka | ClientLibrary::LibrdkafkaOrJava);
    let provides = |dependency: &Dependency| {
        dependency.library == library || (is_any_binding && dependency.library.family() == library.family())
    };

    let mut nearest = None;
    for directory in files.ancestors(directory) {
        let declared = files.cached(directory, || read_directory(directory, files));
        // Above the project that declares the dependency, only a workspace's lock file applies.
        let is_declared = nearest.is_some();
        let relevant = declared
            .0
            .iter()
            .filter(|(dependency, ..)| provides(dependency) && (dependency.is_central || !is_declared));
        for (dependency, location, priority) in relevant.clone() {
            let (version, explanation) = requirement::select_release(dependency);
            let fork = if dependency.is_fork { "a fork of " } else { "" };
            let because = format!("{location}: {fork}{}{explanation}", dependency.package);
            let release = DeclaredReleases { releases: VersionSet::one(version), because };

            let Some(exact) = requirement::exact_version(&dependency.requirement) else {
                nearest.get_or_insert(SelectedRelease {
                    release,
                    source: ReleaseSource::Allowed,
                    is_fork: dependency.is_fork,
                });
                continue;
            };

            // An exact version ends the search. It is only a guess if another declaration contradicts it.
            let contradicts = |(other, _, rank): &&(Dependency, String, Priority)| {
                let pins_other_version = rank == priority
                    && requirement::exact_version(&other.requirement).is_some_and(|pinned| pinned != exact);
                let is_closer_to_production = *priority == Priority::Development && rank < priority;
                other.package == dependency.package && (pins_other_version || is_closer_to_production)
            };
            if let Some((_, other, _)) = relevant.clone().find(contradicts) {
                let because = format!("a guess from {} ({other} allows another version)", release.because);
                return Some(SelectedRelease {
                    release: DeclaredReleases { because, ..release },
                    source: ReleaseSource::Allowed,
                    is_fork: false,
                });
            }

            let is_newer = requirement::is_newer_than_tables(dependency);
            let source = if is_newer { ReleaseSource::Newer } else { ReleaseSource::Pinned };
            return Some(SelectedRelease { release, source, is_fork: false });
        }
    }
    nearest
}

/// Returns the declaration that determines each library's release for the files in a directory.
pub(super) fn declarations_for(directory: &Path, files: &Files) -> Vec<Option<String>> {
    let declaration = |library| Some(release_of(library, directory, files)?.release.because);
    ClientLibrary::all().map(declaration).collect()
}

fn read_directory(directory: &Path, files: &Files) -> DeclaredDependencies {
    let mut paths: Vec<_> = files.list(directory).iter().map(|entry| entry.path.clone()).collect();
    let requirements = directory.join("requirements");
    if paths.contains(&requirements) {
        paths.extend(files.list(&requirements).iter().map(|entry| entry.path.clone()));
    }
    paths.extend(project_references::transitive_references(&paths, files));

    let mut declared = Vec::new();
    let mut next = 0;
    let listed = paths.len();
    while let Some(path) = paths.get(next).cloned() {
        next += 1;
        let name = slash_path(path.strip_prefix(directory).unwrap_or(&path));
        let Some(parse) = manifests::parser_for(&name) else { continue };
        let Ok(source) = files.scan(&path) else { continue };
        let text = decode(source.bytes());

        let is_listed = next <= listed;
        if is_listed {
            for reference in manifests::referenced_files(&text) {
                // In an image, the project is in a directory such as `/app`.
                let suffixes = [reference]
                    .into_iter()
                    .chain(reference.match_indices('/').map(|(at, _)| &reference[at + 1..]));
                let mut candidates = suffixes.map(|suffix| normalize_path(path.with_file_name(suffix)));
                let target =
                    candidates.find(|file| file.starts_with(directory) && files.file_system().is_file(file));
                paths.extend(target.filter(|target| !paths.contains(target)));
            }
        }

        for dependency in parse(&text) {
            let location = format!("{}:{}", source.name(), dependency.line);
            let priority = match dependency.is_central {
                true => Priority::Lock,
                false if is_development_manifest(&name) => Priority::Development,
                false => Priority::Main,
            };
            declared.push((dependency, location, priority));
        }
    }

    if let Some(source) = paths.iter().find_map(|path| kafka_python_version_file(path, files))
        && let Some(dependency) = manifests::parse_version_file(&decode(source.bytes()))
    {
        let location = format!("{}:{}", source.name(), dependency.line);
        declared.push((dependency, location, Priority::Vendored));
    }

    declared.sort_by_key(|(dependency, _, priority)| (dependency.is_fork, *priority));
    DeclaredDependencies(declared)
}

fn is_development_manifest(name: &str) -> bool {
    const WORDS: [&str; 10] =
        ["ci", "dev", "development", "doc", "docs", "lint", "local", "test", "tests", "tox"];
    !name.ends_with("proj") && name.split(['-', '_', '.', '/']).any(|word| WORDS.contains(&word))
}
