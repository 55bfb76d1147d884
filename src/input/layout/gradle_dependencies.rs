//! Collects the dependencies that Gradle's scripts give to one project.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::{HashMap, HashSet};

use super::{
    build_files::{BuildFiles, read_text},
    catalog::Catalog,
    dependency::Dependency,
    gradle_script::{GradleScript, Projects},
};
use crate::{
    base::source::{Source, normalize_path},
    input::assembly::Files,
};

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
    let mut collector =
        Collector { module, files, found: Vec::new(), variables: Vec::new(), applied: HashSet::default() };
    for directory in files.ancestors(module) {
        collector.add(&BuildFiles::of(directory, files).gradle, directory == module);
    }
    collector.found.iter().flat_map(|dependency| collector.resolve(dependency)).collect()
}

struct Collector<'a> {
    module: &'a Path,
    files: &'a Files,
    found: Vec<Dependency>,
    variables: Vec<(String, Dependency)>,
    /// The scripts that were applied, each with its `is_own`. Scripts may apply each other.
    applied: HashSet<(PathBuf, bool)>,
}

impl Collector<'_> {
    /// Adds a script's declarations. `is_own` is true if its top level configures the module, and not a parent.
    fn add(&mut self, script: &GradleScript, is_own: bool) {
        let (module, files) = (self.module, self.files);
        let applies = |projects: &Projects| projects.include(module, is_own);
        let declared = script.dependencies.iter().filter(|(projects, _)| applies(projects));
        self.found.extend(declared.map(|(_, dependency)| dependency.clone()));
        self.variables.extend_from_slice(&script.variables);
        for (projects, id) in &script.plugins {
            let in_build = |above| ConventionPlugins::of(above, files).0.get(id).cloned();
            if let Some(path) = files.ancestors(module).find_map(in_build) {
                self.apply(&path, applies(projects));
            }
        }
        for (projects, path) in &script.applied_scripts {
            // A path often starts with a variable, as in `$rootDir/gradle/kafka.gradle`.
            let below = path
                .rsplit_once('$')
                .map_or(&**path, |(_, rest)| rest.split_once('/').map_or("", |(_, below)| below));
            let mut candidates = files
                .ancestors(module)
                .map(|above| normalize_path(above.join(below.trim_start_matches('/'))));
            match candidates.find(|candidate| files.file_system().is_file(candidate)) {
                Some(found) => self.apply(&found, applies(projects)),
                None => self.found.extend(applies(projects).then(|| Dependency::Unresolved(path.clone()))),
            }
        }
    }

    /// Adds the script at `path`, unless it was added before.
    fn apply(&mut self, path: &Path, is_own: bool) {
        if self.applied.insert((path.into(), is_own)) {
            let parse = |source: Source| GradleScript::parse(&String::from_utf8_lossy(source.bytes()));
            let script = self.files.cached(path, || self.files.scan(path).map(parse).unwrap_or_default());
            self.add(&script, is_own);
        }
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
            let named = self.variables.iter().filter(|(name, _)| expression.rsplit('.').next() == Some(name));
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
            let catalog =
                Catalog::parse(&read_text(directory, "gradle/libs.versions.toml", files).unwrap_or_default());
            let mut aliases = HashMap::<_, Vec<_>>::default();
            for library in catalog.libraries() {
                let dependency = Dependency::Library { group: library.group, artifact: library.artifact };
                aliases.entry(library.accessor).or_default().push(dependency);
            }
            Self(aliases)
        })
    }
}
