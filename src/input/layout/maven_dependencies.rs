//! Collects the dependencies that a POM declares or inherits.

use std::{iter, path::Path, sync::Arc};

use super::{
    build_files::BuildFiles,
    dependency::Dependency,
    jvm_modules::modules_named,
    names::POM,
    pom::{Parent, Pom},
};
use crate::{base::source::normalize_path, input::assembly::Files};

/// The maximum length of a chain of parents or of property references, which guards against cycles.
const MAX_DEPTH: usize = 16;

/// Returns the dependencies of a module's production code in all profiles, and whether it has a parent outside the
/// project other than Spring's.
pub(super) fn declared(module: &Path, files: &Files) -> (Vec<Dependency>, bool) {
    let own = BuildFiles::of(module, files);
    if own.has_invalid_pom {
        return (vec![Dependency::Unresolved(POM.into())], false);
    }
    let parents = |build: &Arc<BuildFiles>| {
        let pom = build.pom.as_ref()?;
        find_parent(pom, own_parent(pom)?, files)
    };
    let chain: Vec<_> = iter::successors(Some(own), parents).take(MAX_DEPTH).collect();
    let poms = || chain.iter().filter_map(|build| build.pom.as_ref());
    let parts: Vec<&Pom> = poms().flat_map(|pom| iter::once(pom).chain(&pom.profiles)).collect();
    let declared = parts.iter().flat_map(|part| &part.dependencies).filter(|one| !one.is_test);
    let libraries = declared.map(|one| match expand(&one.artifact, &parts) {
        Some(artifact) => Dependency::Library {
            group: expand(&one.group, &parts).unwrap_or_else(|| one.group.clone()),
            artifact,
        },
        None => Dependency::Unresolved(one.artifact.clone()),
    });
    (libraries.collect(), poms().next_back().and_then(own_parent).is_some())
}

/// Returns a POM's parent, unless it is one of Spring's.
fn own_parent(pom: &Pom) -> Option<&Parent> {
    pom.parent.as_ref().filter(|parent| !parent.group.starts_with("org.springframework."))
}

/// Finds a POM's parent at its relative path, in a directory above it, or among the project's modules.
fn find_parent(pom: &Pom, parent: &Parent, files: &Files) -> Option<Arc<BuildFiles>> {
    let directory = pom.path.parent()?;
    let relative =
        parent.relative_path.iter().map(|path| normalize_path(directory.join(path.trim_end_matches(POM))));
    let above = files.ancestors(directory).skip(1).map(Path::to_owned);
    let named = iter::once_with(|| modules_named(&parent.artifact, directory, files)).flatten();
    let is_parent = |pom: &Pom| parent.artifact.is_empty() || pom.artifact.as_ref() == Some(&parent.artifact);
    let mut builds = relative.chain(above).chain(named).map(|directory| BuildFiles::of(&directory, files));
    builds.find(|build| build.pom.as_ref().is_some_and(is_parent))
}

/// Replaces each `${name}` with the first definition in `parts`. Returns `None` if there is none.
fn expand(text: &str, parts: &[&Pom]) -> Option<String> {
    let mut text = text.to_owned();
    for _ in 0..MAX_DEPTH {
        let Some((before, rest)) = text.split_once("${") else { return Some(text) };
        let (name, after) = rest.split_once('}')?;
        let (_, value) =
            parts.iter().find_map(|part| part.properties.iter().rfind(|(known, _)| known == name))?;
        text = format!("{before}{}{after}", value.text);
    }
    None
}
