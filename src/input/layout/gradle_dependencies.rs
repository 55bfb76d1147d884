//! Collects the dependencies that Gradle's scripts give to one project.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::{HashMap, HashSet};

use super::{build_files::BuildFiles, catalog::Catalog, dependency::Dependency, gradle_script::GradleScript};
use crate::{base::source::normalize_path, input::assembly::Files};

/// The directories of a build that hold its convention plugins.
const PLUGIN_DIRECTORIES: [&str; 4] = [
    "buildSrc/src/main/kotlin",
    "buildSrc/src/main/groovy",
    "build-logic/src/main/kotlin",
    "build-logic/src/main/groovy",
];

/// Returns the dependencies of a project's production code. They come from its own script, from blocks such as
/// `subprojects` in the scripts above it, and from the scripts and convention plugins that those apply.
pub(super) fn declared(module: &Path, files: &Files) -> Vec<Dependency> {
    let project = GradleProject::of(module, files.ancestors(module), files);
    let declared = project.scripts.iter().rev().flat_map(|applied| {
        applied.script.dependencies.iter().filter(|(projects, _)| projects.include(module, applied.is_own))
    });
    declared.flat_map(|(_, dependency)| project.resolve(dependency)).chain(project.missing.clone()).collect()
}

/// The scripts that configure one project.
pub(crate) struct GradleProject<'a> {
    module: &'a Path,
    files: &'a Files,
    /// The outermost script comes first, after those that it applies.
    pub(crate) scripts: Vec<AppliedScript>,
    missing: Vec<Dependency>,
    /// Scripts may apply each other.
    visited: HashSet<(PathBuf, bool)>,
}

pub(crate) struct AppliedScript {
    pub(crate) path: PathBuf,
    script: Arc<GradleScript>,
    /// Whether its top level configures the project, and not a parent.
    pub(crate) is_own: bool,
    pub(crate) is_conditional: bool,
}

impl<'a> GradleProject<'a> {
    /// Finds the scripts in `directories`, which are the module's and those above it, and all that they apply.
    pub(crate) fn of(
        module: &'a Path,
        directories: impl Iterator<Item = &'a Path>,
        files: &'a Files,
    ) -> Self {
        let mut project =
            Self { module, files, scripts: Vec::new(), missing: Vec::new(), visited: HashSet::default() };
        for directory in directories.collect::<Vec<_>>().into_iter().rev() {
            let build = BuildFiles::of(directory, files);
            if let Some(path) = build.gradle_path.clone() {
                project.add(AppliedScript {
                    path,
                    script: Arc::clone(&build.gradle),
                    is_own: directory == module,
                    is_conditional: false,
                });
            }
        }
        project
    }

    fn add(&mut self, applied: AppliedScript) {
        let module = self.module;
        let files = self.files;
        let script = &applied.script;
        if !self.visited.insert((applied.path.clone(), applied.is_own)) {
            return;
        }

        let plugins = script.plugins.iter().filter_map(|(projects, id)| {
            let path = files
                .ancestors(module)
                .find_map(|above| ConventionPlugins::of(above, files).0.get(id).cloned())?;
            Some((projects, id, Some(path)))
        });
        let scripts = script.applied_scripts.iter().map(|(projects, path)| {
            // A path often starts with a variable, as in `$rootDir/gradle/kafka.gradle`.
            let below = path
                .rsplit_once('$')
                .map_or(&**path, |(_, rest)| rest.split_once('/').map_or("", |(_, below)| below));
            let mut candidates = files
                .ancestors(module)
                .chain(applied.path.parent())
                .map(|above| normalize_path(above.join(below.trim_start_matches('/'))));
            (projects, path, candidates.find(|candidate| files.file_system().is_file(candidate)))
        });

        for (projects, name, path) in plugins.chain(scripts) {
            let is_own = projects.include(module, applied.is_own);
            let Some(path) = path else {
                if is_own {
                    self.missing.push(Dependency::Unresolved(name.clone()));
                }
                continue;
            };
            let is_conditional = applied.is_conditional || script.conditional.contains(name);
            let script = GradleScript::of(&path, files);
            self.add(AppliedScript { path, script, is_own, is_conditional });
        }
        self.scripts.push(applied);
    }

    /// Replaces an alias from the version catalogue with its libraries. Any other expression stays, and gets the
    /// libraries of the variables that it may mean.
    fn resolve(&self, dependency: &Dependency) -> Vec<Dependency> {
        let Dependency::Unresolved(expression) = dependency else { return vec![dependency.clone()] };
        let alias = expression
            .strip_prefix("libs.")
            .map(|alias| alias.trim_end_matches(".get").trim_end_matches(".asProvider"));
        let in_catalog = alias.and_then(|alias| {
            self.files
                .ancestors(self.module)
                .find_map(|above| Aliases::of(above, self.files).0.get(alias).cloned())
        });

        in_catalog.unwrap_or_else(|| {
            let named = self
                .scripts
                .iter()
                .flat_map(|applied| &applied.script.variables)
                .filter(|(name, _)| expression.rsplit('.').next() == Some(name));
            named.map(|(_, library)| library).chain([dependency]).cloned().collect()
        })
    }
}

/// The scripts of a build's convention plugins, by plugin id.
struct ConventionPlugins(HashMap<String, PathBuf>);

impl ConventionPlugins {
    fn of(build: &Path, files: &Files) -> Arc<Self> {
        files.cached(build, || {
            let listings = PLUGIN_DIRECTORIES.map(|directory| files.list(&build.join(directory)));
            // The first directory wins, so it is collected last.
            let scripts = listings.iter().rev().flat_map(|entries| entries.iter()).filter_map(|entry| {
                let id = entry.name().trim_end_matches(".kts").strip_suffix(".gradle")?;
                Some((id.to_owned(), entry.path.clone()))
            });
            Self(scripts.collect())
        })
    }
}

/// The libraries of a build's default catalogue, by accessor.
struct Aliases(HashMap<String, Vec<Dependency>>);

impl Aliases {
    fn of(directory: &Path, files: &Files) -> Arc<Self> {
        files.cached(directory, || {
            let catalog = Catalog::of(&directory.join("gradle/libs.versions.toml"), files);
            let mut aliases = HashMap::<_, Vec<_>>::default();
            for library in catalog.libraries() {
                let dependency = Dependency::Library { group: library.group, artifact: library.artifact };
                aliases.entry(library.accessor).or_default().push(dependency);
            }
            Self(aliases)
        })
    }
}
