//! Collects what a JVM module depends on at run time, without running its build tool.

use std::{
    iter,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    build_files::BuildFiles,
    dependency::Dependency,
    jvm_modules::modules_named,
    names::POM,
    pom::{Parent, Pom},
};
use crate::{
    base::source::{file_name, normalize_path},
    input::assembly::Files,
};

/// The maximum length of a chain of parent POMs, which guards against cycles.
const MAX_PARENTS: usize = 16;

/// The dependencies of a module's production code. Those of every Maven profile and every condition count.
#[derive(Default)]
pub(crate) struct Dependencies {
    /// The dependencies that are not among `modules`.
    pub(crate) libraries: Vec<Dependency>,
    /// The directories of the project's own modules that this one depends on.
    pub(crate) modules: Vec<PathBuf>,
    /// Whether a parent POM is not in the project, and may add any library. Spring's parents add none.
    pub(crate) has_outside_parent: bool,
}

impl Dependencies {
    /// Returns the dependencies that a module declares or inherits. It does not look for the project's own modules
    /// among them, so all are in `libraries`.
    pub(crate) fn direct(module: &Path, files: &Files) -> Arc<Self> {
        struct Direct(Arc<Dependencies>);
        let collect = || {
            let mut found = Self::default();
            found.add_maven(module, files);
            found.add_gradle(module, files);
            Direct(Arc::new(found))
        };
        Arc::clone(&files.cached(module, collect).0)
    }

    /// Returns the direct dependencies of a module, and those of the project's own modules among them.
    pub(crate) fn transitive(module: &Path, files: &Files) -> Arc<Self> {
        files.cached(module, || {
            let has_outside_parent = Self::direct(module, files).has_outside_parent;
            let (mut all, mut pending) =
                (Self { has_outside_parent, ..Self::default() }, vec![module.to_owned()]);
            while let Some(user) = pending.pop() {
                for dependency in &Self::direct(&user, files).libraries {
                    let providers = providers(dependency, &user, files);
                    if providers.is_empty() {
                        all.libraries.push(dependency.clone());
                    }
                    for provider in providers {
                        if provider != module && !all.modules.contains(&provider) {
                            all.modules.push(provider.clone());
                            pending.push(provider);
                        }
                    }
                }
            }
            all
        })
    }

    /// Whether the module in the directory `other` may be a dependency. A separate build may publish it as a library,
    /// such as `acme-events` for the directory `events`.
    pub(crate) fn may_include(&self, other: &Path) -> bool {
        let is_published = |library: &Dependency| {
            let prefix = library.name().strip_suffix(file_name(other));
            prefix.is_some_and(|prefix| prefix.is_empty() || prefix.ends_with(['-', '.']))
                && !library.is_well_known()
        };
        self.modules.iter().any(|module| module == other) || self.libraries.iter().any(is_published)
    }

    /// Whether the name of any library contains one of `parts`.
    pub(crate) fn has_library(&self, parts: &[&str]) -> bool {
        self.libraries.iter().any(|library| library.name_contains(parts))
    }

    /// Whether any library may be the organisation's own, which can wrap Kafka's clients under any name.
    pub(crate) fn has_unfamiliar_library(&self) -> bool {
        !self.libraries.iter().all(Dependency::is_well_known)
    }

    fn add_maven(&mut self, module: &Path, files: &Files) {
        let mut build = BuildFiles::of(module, files);
        if build.has_invalid_pom {
            self.libraries.push(Dependency::Unresolved(POM.into()));
        }
        for _ in 0..MAX_PARENTS {
            let Some(pom) = &build.pom else { return };
            let declared = iter::once(pom).chain(&pom.profiles).flat_map(|part| &part.dependencies);
            self.libraries.extend(
                declared.filter(|one| !one.is_test).map(|one| Dependency::Library {
                    group: one.group.clone(),
                    artifact: one.artifact.clone(),
                }),
            );
            let Some(parent) =
                pom.parent.as_ref().filter(|parent| !parent.group.starts_with("org.springframework."))
            else {
                return;
            };
            let Some(next) = find_parent(pom, parent, files) else { break };
            build = next;
        }
        self.has_outside_parent = true;
    }

    /// Adds the dependencies from the module's script, and from blocks such as `subprojects` in the scripts above it.
    fn add_gradle(&mut self, module: &Path, files: &Files) {
        let builds: Vec<_> = files.ancestors(module).map(|above| BuildFiles::of(above, files)).collect();
        for (level, build) in builds.iter().enumerate() {
            for (projects, dependency) in &build.gradle.dependencies {
                if !projects.include(module, level == 0) {
                    continue;
                }
                self.libraries.push(dependency.clone());
                // A variable of the same name may be what the expression means. The expression stays, in case it is not.
                if let Dependency::Unresolved(expression) = dependency {
                    let variables = builds.iter().flat_map(|build| &build.gradle.variables);
                    let named = variables.filter(|(name, _)| expression.rsplit('.').next() == Some(name));
                    self.libraries.extend(named.map(|(_, library)| library.clone()));
                }
            }
        }
    }
}

/// Finds a POM's parent at its relative path, in a directory above it, or among the project's modules.
fn find_parent(pom: &Pom, parent: &Parent, files: &Files) -> Option<Arc<BuildFiles>> {
    let directory = pom.path.parent()?;
    let relative =
        parent.relative_path.iter().map(|path| normalize_path(directory.join(path.trim_end_matches(POM))));
    let above = files.ancestors(directory).skip(1).map(Path::to_owned);
    let named = iter::once_with(|| modules_named(&parent.artifact, directory, files)).flatten();
    let mut builds = relative.chain(above).chain(named).map(|directory| BuildFiles::of(&directory, files));
    builds.find(|build| {
        build
            .pom
            .as_ref()
            .is_some_and(|pom| parent.artifact.is_empty() || pom.artifact.as_ref() == Some(&parent.artifact))
    })
}

/// Returns the project's own modules that a dependency of the module `user` may mean.
fn providers(dependency: &Dependency, user: &Path, files: &Files) -> Vec<PathBuf> {
    match dependency {
        // Settings often add a prefix to the name of each directory, as in `acme-events`.
        Dependency::Project(name) => iter::successors(Some(&**name), |name| Some(name.split_once('-')?.1))
            .map(|name| modules_named(name, user, files))
            .find(|found| !found.is_empty())
            .unwrap_or_default(),
        Dependency::Library { group, artifact }
            if !dependency.is_well_known()
                && !artifact.contains(['/', '\\'])
                && !artifact.starts_with('.') =>
        {
            let is_in_group = |module: &PathBuf| {
                let build = BuildFiles::of(module, files);
                module != user
                    && build.pom.as_ref().is_some_and(|pom| {
                        group.starts_with("${project.") || pom.effective_group() == Some(group)
                    })
            };
            // Without a repository or a parent build, only the neighbouring directories can be found.
            let neighbour = files.ancestors(user).skip(1).map(|above| above.join(artifact)).find(is_in_group);
            modules_named(artifact, user, files).into_iter().filter(is_in_group).chain(neighbour).collect()
        }
        _ => Vec::new(),
    }
}
