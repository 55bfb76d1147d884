//! Collects what a JVM module depends on at run time, without running its build tool.

use std::{
    iter,
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::HashMap;

use super::{
    build_files::BuildFiles,
    dependency::Dependency,
    file_type::is_source_code,
    gradle_dependencies,
    jvm_modules::{JvmModules, modules_named},
    maven_project::{MavenProject, modules_with},
    modules::build_root,
    modules::search_root,
    names::{MAIN_SOURCES, POM},
    walk::Walk,
};
use crate::{base::source::file_name, input::assembly::Files};

/// The plugins that make a module an application.
const PACKAGERS: [&str; 6] = [
    "application",
    "io.quarkus",
    "maven-shade-plugin",
    "org.springframework.boot",
    "quarkus-maven-plugin",
    "spring-boot-maven-plugin",
];
/// The plugins with which a module may run by itself. Libraries use some of them too.
const DISTRIBUTORS: [&str; 7] = [
    "com.google.cloud.tools.jib",
    "com.gradleup.shadow",
    "com.github.johnrengelman.shadow",
    "jib-maven-plugin",
    "maven-assembly-plugin",
    "maven-publish",
    "war",
];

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
            let (mut libraries, has_outside_parent) = declared_in_pom(module, files);
            libraries.extend(gradle_dependencies::declared(module, files));
            Direct(Arc::new(Self { libraries, modules: Vec::new(), has_outside_parent }))
        };
        Arc::clone(&files.cached(module, collect).0)
    }

    /// Returns the direct dependencies of a module, and those of the project's own modules among them.
    pub(crate) fn transitive(module: &Path, files: &Files) -> Arc<Self> {
        files.cached(module, || {
            let has_outside_parent = Self::direct(module, files).has_outside_parent;
            let mut reached = Self { has_outside_parent, ..Self::default() };

            let mut pending = vec![module.to_owned()];
            while let Some(user) = pending.pop() {
                for dependency in &Self::direct(&user, files).libraries {
                    let providers = providers(dependency, &user, files);
                    if providers.is_empty() {
                        reached.libraries.push(dependency.clone());
                    }
                    for provider in providers {
                        if provider != module && !reached.modules.contains(&provider) {
                            reached.modules.push(provider.clone());
                            pending.push(provider);
                        }
                    }
                }
            }
            reached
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

    /// Whether a dependency could not be resolved, and so may be any module of the project.
    pub(crate) fn may_hide_module(&self) -> bool {
        self.libraries.iter().any(|library| library.group().is_none())
    }

    /// Whether the name of any library contains one of `parts`.
    pub(crate) fn has_library(&self, parts: &[&str]) -> bool {
        self.libraries.iter().any(|library| library.name_contains(parts))
    }

    /// Whether any library may be the organisation's own, which can wrap Kafka's clients under any name.
    pub(crate) fn has_unfamiliar_library(&self) -> bool {
        !self.libraries.iter().all(Dependency::is_well_known)
    }
}

/// Returns the project's own modules that a dependency of the module `user` may mean.
fn providers(dependency: &Dependency, user: &Path, files: &Files) -> Vec<PathBuf> {
    match dependency {
        // Settings often add a prefix to the name of each directory, as in `acme-events`.
        Dependency::Project(name) => iter::successors(Some(&**name), |name| Some(name.split_once('-')?.1))
            .map(|name| modules_named(name, user, files))
            .find(|modules| !modules.is_empty())
            .unwrap_or_default(),
        Dependency::Library { group, artifact } if !dependency.is_well_known() => {
            modules_with(group, artifact, user, files)
        }
        _ => Vec::new(),
    }
}

/// Returns a POM's dependencies in all profiles, and whether it has a parent outside the project other than Spring's.
fn declared_in_pom(module: &Path, files: &Files) -> (Vec<Dependency>, bool) {
    let Some(project) = MavenProject::read(&module.join(POM), files) else {
        let invalid =
            BuildFiles::of(module, files).has_invalid_pom.then(|| Dependency::Unresolved(POM.into()));
        return (Vec::from_iter(invalid), false);
    };

    let parts = project.chain.iter().flat_map(|pom| iter::once(&**pom).chain(&pom.profiles));
    let declared = parts.flat_map(|part| &part.dependencies).filter(|dependency| !dependency.is_test);
    let libraries = declared.map(|dependency| {
        let in_profile =
            || project.with_each_profile().find_map(|variant| variant.expand(&dependency.artifact));
        match project.expand(&dependency.artifact).or_else(in_profile) {
            Some(artifact) => Dependency::Library { group: dependency.group.clone(), artifact },
            None => Dependency::Unresolved(dependency.artifact.clone()),
        }
    });

    let has_outside_parent = project
        .external_parent()
        .is_some_and(|(_, parent)| !parent.group.starts_with("org.springframework."));
    (libraries.collect(), has_outside_parent)
}

/// Returns the modules of the project that run the code of `library`: those that are packaged as an application,
/// or that no other module's code includes.
pub(crate) fn applications_of(library: &Path, files: &Files) -> Vec<PathBuf> {
    const NOT_DEPLOYED: [&str; 3] = ["jacoco-maven-plugin", "jacoco-report-aggregation", "java-platform"];
    struct UsersByLibrary(HashMap<PathBuf, Vec<PathBuf>>);
    let is_packaged = |module: &Path| BuildFiles::of(module, files).has_plugin(&PACKAGERS);
    let has_code =
        |module: &Path| is_packaged(module) || files.file_system().is_directory(&module.join(MAIN_SOURCES));

    let root = search_root(library, files);
    if root == library {
        return Vec::new();
    }
    let index = files.cached(root, || {
        let mut users = HashMap::<_, Vec<_>>::default();
        let modules = &JvmModules::below(root, files).0;
        for (index, user) in modules.iter().enumerate() {
            // A module without code assembles a distribution, unless it is a parent or only tests or reports.
            let is_distribution = || {
                modules.get(index + 1).is_none_or(|next| !next.starts_with(user))
                    && files.list(&user.join("src")).iter().all(|entry| entry.name().starts_with("assembl"))
                    && !BuildFiles::of(user, files).has_plugin(&NOT_DEPLOYED)
            };
            if has_code(user) || is_distribution() {
                for used in Dependencies::transitive(user, files).modules.iter().filter(|used| *used != user)
                {
                    users.entry(used.clone()).or_default().push(user.clone());
                }
            }
        }
        UsersByLibrary(users)
    });

    let Some(users) = index.0.get(library) else { return Vec::new() };
    let candidates = users.iter().cloned().chain([library.to_owned()]);
    let is_included = |module: &PathBuf| index.0.get(module).into_iter().flatten().any(|user| has_code(user));
    candidates.filter(|module| is_packaged(module) || !is_included(module)).collect()
}

/// Returns the other modules whose code may read the settings of `module`: its dependencies or, if it only packages the
/// application and has no code, its whole build.
pub(crate) fn modules_sharing_settings(module: &Path, files: &Files) -> Vec<PathBuf> {
    match build_root(module, files) {
        None => Vec::new(),
        Some(_) if has_main_code(module, files) => Dependencies::transitive(module, files).modules.clone(),
        Some(root) if root == module => Vec::new(),
        Some(root) => vec![root.to_owned()],
    }
}

/// Whether a module has one of the usual directories of JVM code.
fn has_main_code(module: &Path, files: &Files) -> bool {
    let main = module.join(MAIN_SOURCES);
    ["java", "kotlin", "scala"]
        .into_iter()
        .any(|language| files.file_system().is_directory(&main.join(language)))
}

/// Whether a JVM module may run without the modules that include it: it is packaged, published or has a main function.
pub(crate) fn may_run_by_itself(module: &Path, files: &Files) -> bool {
    let build = BuildFiles::of(module, files);
    if build.pom.as_ref().is_some_and(|pom| pom.is_war)
        || build.has_plugin(&DISTRIBUTORS)
        || files.file_system().is_file(&module.join("Dockerfile"))
    {
        return true;
    }
    let has_main = |path: &Path| {
        is_source_code(file_name(path))
            && files
                .scan(path)
                .is_ok_and(|source| source.contains_any(&[" main(", " main (", "@main", "extends App"]))
    };
    Walk::new(&module.join(MAIN_SOURCES), files, |_| true)
        .any(|directory| files.list(&directory).iter().any(|entry| has_main(&entry.path)))
}

/// Returns the project's modules that are surely on a module's class path. An indirect one may be optional or excluded.
#[cfg(feature = "tree-sitter")]
pub(crate) fn runtime_modules(module: &Path, files: &Files) -> Vec<PathBuf> {
    let is_limited =
        files.ancestors(module).any(|above| BuildFiles::of(above, files).gradle.has_compile_only_project);
    let direct = Dependencies::direct(module, files);
    if is_limited {
        return Vec::new();
    }
    direct.libraries.iter().flat_map(|dependency| providers(dependency, module, files)).collect()
}
