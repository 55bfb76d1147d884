//! Finds the kafka-clients release of a Gradle project.

mod catalog;
mod declarations;
mod resolve;
mod settings;
mod sources;

use std::{
    iter,
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::{HashMap, HashSet};

use self::{
    declarations::{Declaration, Declarations, GradleScope, GradleVersion, Usage},
    sources::{Directories, GradleSources, catalogs_in, scripts_in},
};
use super::{coordinates::Coordinates, files::BuildFileCache, locks, release_line::ReleaseLine};
use crate::{
    base::source::{file_name, normalize_path},
    input::layout::{Comments, GRADLE_SETTINGS, Script, project_path},
};

/// A cache of parsed Gradle projects.
#[derive(Debug, Default)]
pub(super) struct GradleProjects {
    declarations: HashMap<PathBuf, Arc<Declarations>>,
    directories: Directories,
    /// The result of [`included_projects`] for each root project.
    included: HashMap<PathBuf, HashMap<String, PathBuf>>,
}

impl GradleProjects {
    /// Detects the release of the project in a directory. Falls back to the releases of its subprojects, and
    /// then to any version in its files.
    pub(super) fn read(
        &mut self,
        directory: &Path,
        top: &Path,
        files: &mut BuildFileCache,
    ) -> Vec<ReleaseLine> {
        let locked = locks::read_gradle(directory, files);
        if !locked.is_empty() {
            return locked;
        }
        if scripts_in(directory, files).is_empty() && catalogs_in(directory, files).is_empty() {
            return Vec::new();
        }

        let project_release = Vec::from_iter(self.resolve_release(directory, top, files));
        let subproject_releases = || {
            let directories = subprojects(directory, files);
            directories.iter().filter_map(|subproject| self.resolve_release(subproject, top, files)).collect()
        };
        let resolved = ReleaseLine::first_understood(
            iter::once(project_release).chain(iter::once_with(subproject_releases)),
        );
        if resolved.is_empty() {
            fallback_lines(&GradleSources::read(directory, top, files, &mut self.directories))
        } else {
            resolved
        }
    }

    pub(super) fn resolve_release(
        &mut self,
        directory: &Path,
        top: &Path,
        files: &mut BuildFileCache,
    ) -> Option<ReleaseLine> {
        let local = self.declarations(directory, top, files);
        let mut applicable = local.all.clone();

        let mut pending = local.projects.clone();
        let mut seen = HashSet::default();
        while let Some((project, outer)) = pending.pop() {
            if !seen.insert((project.clone(), outer.is_runtime, outer.is_certain))
                || !project.starts_with(top)
            {
                continue;
            }

            let other = self.declarations(&project, top, files);
            let inherited = |scope: GradleScope| {
                scope.is_runtime.then_some(GradleScope {
                    is_certain: scope.is_certain && outer.is_certain,
                    is_local: false,
                    ..outer
                })
            };

            // Resolution rules and Spring's management only apply to the project that has them.
            let exported = other
                .all
                .iter()
                .filter(|declaration| matches!(declaration.usage, Usage::Dependency | Usage::Constraint));
            applicable.extend(exported.filter_map(|declaration| {
                let is_strict = declaration.is_strict || local.enforced_projects.contains(&project);
                Some(Declaration { scope: inherited(declaration.scope)?, is_strict, ..declaration.clone() })
            }));
            pending.extend(
                other.projects.iter().filter_map(|(next, scope)| Some((next.clone(), inherited(*scope)?))),
            );
        }

        resolve::resolve_release(&applicable, local.is_managed)
    }

    fn declarations(
        &mut self,
        directory: &Path,
        top: &Path,
        files: &mut BuildFileCache,
    ) -> Arc<Declarations> {
        let read = || {
            let sources = GradleSources::read(directory, top, files, &mut self.directories);
            let mut declarations = Declarations::of(&sources, &files.layout);

            let included = self
                .included
                .entry(sources.root.clone())
                .or_insert_with(|| included_projects(&sources.root, top, files));
            let substituted = declarations
                .artifacts
                .iter()
                .filter_map(|(name, scope)| Some((included.get(name)?.clone(), *scope)));
            declarations.projects.extend(substituted);
            Arc::new(declarations)
        };
        Arc::clone(self.declarations.entry(directory.to_owned()).or_insert_with(read))
    }

    /// Returns the dependency versions that apply to the project in `directory`, followed by every version
    /// declared in its build files.
    pub(super) fn dependency_versions(
        &mut self,
        directory: &Path,
        top: &Path,
        files: &mut BuildFileCache,
    ) -> Vec<ReleaseLine> {
        let declarations = self.declarations(directory, top, files);
        let applied = declarations.all.iter().filter_map(|declaration| match &declaration.version {
            GradleVersion::Known(release_line) => Some(release_line.clone()),
            _ => None,
        });
        let sources = GradleSources::read(directory, top, files, &mut self.directories);
        let declared =
            declared_coordinates(&sources).filter_map(|coordinates| coordinates.release_line.clone());
        applied.chain(declared).collect()
    }
}

/// Returns every artifact declared in the project's own files, excluding those of its parents.
fn declared_coordinates(sources: &GradleSources) -> impl DoubleEndedIterator<Item = &Coordinates> + Clone {
    let scripts = sources.scripts.iter().filter(|script| script.owner == sources.directory);
    let aliases = sources.aliases.iter().filter(|alias| alias.owner == sources.directory);
    let inline = scripts.flat_map(|script| &script.coordinates).map(|(_, coordinates)| coordinates);
    inline.chain(aliases.map(|alias| &alias.coordinates))
}

/// Returns the highest declared version as a guess, or else the lines that mention Kafka. This is the
/// fallback if no project appears to use a version.
fn fallback_lines(sources: &GradleSources) -> Vec<ReleaseLine> {
    let declared = declared_coordinates(sources).filter_map(Coordinates::release_line);
    if let Some(highest) = ReleaseLine::highest(declared) {
        return vec![highest.mark_as_guess(Some("no project is seen to use it"))];
    }
    let scripts = sources.scripts.iter().filter(|script| script.owner == sources.directory);
    scripts.filter_map(|script| sources.variables.first_kafka_mention(script.index)).collect()
}

/// Returns the directories of the subprojects listed in the Gradle settings file.
fn subprojects(directory: &Path, files: &mut BuildFileCache) -> Vec<PathBuf> {
    let Some(text) = GRADLE_SETTINGS.iter().find_map(|name| files.text(&directory.join(name))) else {
        return Vec::new();
    };
    let script = Script::new(&text, Comments::Slashes);
    let names = script.literals().into_iter().map(|literal| project_path(literal.text));
    let paths =
        names.filter(|name| !name.is_empty() && !name.contains(['$', '\\'])).map(|name| directory.join(name));
    paths.filter(|path| !files.entries(path).is_empty()).collect()
}

/// Maps the name of each project in a build added by `includeBuild` to its directory.
fn included_projects(root: &Path, top: &Path, files: &mut BuildFileCache) -> HashMap<String, PathBuf> {
    let mut projects = HashMap::default();
    let builds =
        settings_values(root, "includeBuild", files).into_iter().map(|path| normalize_path(root.join(path)));
    for build in builds.filter(|build| build.starts_with(top)) {
        projects
            .extend(subprojects(&build, files).into_iter().map(|path| (file_name(&path).to_owned(), path)));
        let name = settings_values(&build, "rootProject.name", files).pop();
        projects.insert(name.unwrap_or_else(|| file_name(&build).to_owned()), build);
    }
    projects
}

/// Returns the strings that a settings file passes to the function, or assigns to the property, called
/// `name`.
fn settings_values(directory: &Path, name: &str, files: &mut BuildFileCache) -> Vec<String> {
    let text = GRADLE_SETTINGS.iter().find_map(|file| files.text(&directory.join(file))).unwrap_or_default();
    let script = Script::new(&text, Comments::Slashes);
    let follows_name = |at| script.text()[..at].trim_end_matches([' ', '(', '=']).ends_with(name);
    script
        .literals()
        .iter()
        .filter(|literal| follows_name(literal.start))
        .map(|literal| literal.text.to_owned())
        .collect()
}
