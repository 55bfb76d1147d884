//! Loads a POM with its parents, expands its properties, and finds the other modules of its build.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    build_files::{BuildFiles, parse_gradle_properties, read_text},
    dependency::Dependency,
    jvm_modules::modules_named,
    names::POM,
    pom::{ElementText, Parent, Pom, PomDependency},
};
use crate::{
    base::source::{file_name, normalize_path},
    input::assembly::Files,
};

/// The maximum length of a chain of parents or property references, which guards against cycles.
const MAX_DEPTH: usize = 16;

/// A POM together with its ancestors in the repository.
///
/// `chain` starts with the POM itself, so it is never empty, and ends before the first external parent.
/// Properties and managed versions are looked up in that order, so a child overrides its parents.
#[derive(Clone)]
pub(crate) struct MavenProject {
    pub(crate) chain: Vec<Arc<Pom>>,
    /// The `-D` options of `.mvn/maven.config`. They override the properties of every POM, imported ones too.
    user_properties: Option<Arc<Pom>>,
}

/// A project with its default profiles. Each module that depends on it needs that, once for each of its own profiles.
struct DefaultProject(Option<MavenProject>);

/// A string with its properties expanded, and the name and location of the last property used.
pub(crate) struct ExpandedPomValue<'a> {
    pub(crate) text: String,
    pub(crate) path: &'a Path,
    pub(crate) line: usize,
    pub(crate) property: Option<String>,
}

impl MavenProject {
    /// Loads a POM with its parents. `path` is its file or its directory.
    pub(crate) fn read(path: &Path, files: &Files) -> Option<Self> {
        let pom = read_pom(path, files)?;
        let project = files.cached(&pom.path.clone(), || {
            let user_properties = Self::user_properties(&pom.path, files).map(Arc::new);
            let chain =
                std::iter::successors(Some(pom), |pom| find_parent(pom, files)).take(MAX_DEPTH).collect();
            let raw = Self { chain, user_properties };
            Self { chain: raw.chain.iter().map(|pom| raw.with_interpolated_names(pom)).collect(), ..raw }
        });
        Some(Self::clone(&project))
    }

    /// Reads the properties from `maven.config` in the nearest `.mvn` directory into an otherwise empty POM.
    fn user_properties(pom: &Path, files: &Files) -> Option<Pom> {
        let directory = files
            .ancestors(pom.parent()?)
            .map(|above| above.join(".mvn"))
            .find(|candidate| files.file_system().is_directory(candidate))?;
        let path = directory.join("maven.config");
        let text = read_text(&directory, "maven.config", files)?;
        let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim_start().starts_with('#'));
        let words = lines.flat_map(|(line, text)| text.split_whitespace().map(move |word| (line, word)));
        let properties = words.filter_map(|(line, word)| {
            // The `-D` may also be separated from its value by a space.
            let (name, value) =
                word.trim_start_matches("-D").trim_start_matches("--define=").split_once('=')?;
            Some((name.to_owned(), ElementText { text: value.into(), line }))
        });
        Some(Pom { properties: properties.collect(), path, ..Pom::default() })
    }

    /// Finds the module in this repository that a dependency refers to. Returns `None` if the versions
    /// differ, because the artifact then comes from a registry.
    pub(crate) fn find_module(&self, dependency: &PomDependency, files: &Files) -> Option<Self> {
        let PomDependency { group, artifact, .. } = dependency;
        let path = &find_pom(group, artifact, &self.chain[0], files)?.path;
        let module = files.cached(path, || {
            DefaultProject(Self::read(path, files).map(|module| module.with_default_profiles()))
        });
        let module = module.0.clone()?;

        let managed = || {
            let (_, entry) =
                self.managed_dependencies().find(|(_, entry)| entry.is_artifact(group, artifact))?;
            entry.version.as_ref()
        };
        let requested =
            dependency.version.as_ref().or_else(managed).and_then(|version| self.expand(&version.text));
        let is_other_version = requested
            .zip(module.expand("${project.version}"))
            .is_some_and(|(requested, actual)| requested != actual);
        (!is_other_version).then_some(module)
    }

    /// Expands properties in the group and artifact ids of dependencies. For example, the POM that Quarkus
    /// generates imports `${quarkus.platform.artifact-id}`.
    fn with_interpolated_names(&self, pom: &Arc<Pom>) -> Arc<Pom> {
        let parts = pom.profiles.iter().chain([&**pom]);
        let mut declared = parts.flat_map(|part| part.dependencies.iter().chain(&part.managed));
        if !declared.any(|dependency| dependency.group.contains('$') || dependency.artifact.contains('$')) {
            return Arc::clone(pom);
        }

        let mut expanded = Pom::clone(pom);
        let Pom { dependencies, managed, profiles, .. } = &mut expanded;
        let profile_dependencies = profiles
            .iter_mut()
            .flat_map(|profile| profile.dependencies.iter_mut().chain(&mut profile.managed));
        for dependency in dependencies.iter_mut().chain(managed).chain(profile_dependencies) {
            for name in [&mut dependency.group, &mut dependency.artifact] {
                if let Some(text) = self.expand(name) {
                    *name = text;
                }
            }
        }
        Arc::new(expanded)
    }

    pub(crate) fn with_default_profiles(&self) -> Self {
        let activate = |pom: &Arc<Pom>| {
            let active = pom.profiles.iter().filter(|profile| profile.is_active_by_default);
            active.fold(Arc::clone(pom), |pom, profile| Arc::new(pom.with_profile(profile)))
        };
        Self {
            chain: self.chain.iter().map(activate).collect(),
            user_properties: self.user_properties.clone(),
        }
    }

    /// Returns a variant of the project for each profile that can affect a version.
    pub(crate) fn with_each_profile(&self) -> impl Iterator<Item = Self> {
        self.chain.iter().enumerate().flat_map(move |(index, pom)| {
            let affects_versions = |profile: &&Pom| {
                !(profile.properties.is_empty()
                    && profile.dependencies.is_empty()
                    && profile.managed.is_empty())
            };
            pom.profiles.iter().filter(affects_versions).map(move |profile| {
                let mut project = self.with_default_profiles();
                project.chain[index] = Arc::new(pom.with_profile(profile));
                project
            })
        })
    }

    pub(crate) fn dependencies(&self) -> impl Iterator<Item = (&Pom, &PomDependency)> {
        self.chain.iter().flat_map(|pom| pom.dependencies.iter().map(move |dependency| (&**pom, dependency)))
    }

    pub(crate) fn managed_dependencies(&self) -> impl Iterator<Item = (&Pom, &PomDependency)> {
        self.chain.iter().flat_map(|pom| pom.managed.iter().map(move |dependency| (&**pom, dependency)))
    }

    /// Finds the nearest parent outside the repository. Returns the child POM and its `<parent>` element.
    pub(crate) fn external_parent(&self) -> Option<(&Pom, &Parent)> {
        let pom = self.chain.last()?;
        Some((pom, pom.parent.as_ref()?))
    }

    pub(crate) fn property(&self, name: &str) -> Option<(&Pom, &ElementText)> {
        self.user_property(name).or_else(|| self.chain.iter().find_map(|pom| property_of(pom, name)))
    }

    pub(crate) fn user_property(&self, name: &str) -> Option<(&Pom, &ElementText)> {
        property_of(self.user_properties.as_ref()?, name)
    }

    pub(super) fn expand(&self, text: &str) -> Option<String> {
        Some(self.interpolate(text, Path::new(""), 0)?.text)
    }

    /// Expands `${…}` references. Returns `None` if a property is not defined in the repository.
    pub(crate) fn interpolate<'a>(
        &'a self,
        text: &str,
        path: &'a Path,
        line: usize,
    ) -> Option<ExpandedPomValue<'a>> {
        let mut result = ExpandedPomValue { text: text.into(), path, line, property: None };
        for _ in 0..MAX_DEPTH {
            let Some(start) = result.text.find("${") else { return Some(result) };
            let end = start + result.text[start..].find('}')?;
            let name = result.text[start + 2..end].to_owned();
            if name == "project.groupId" {
                result.text.replace_range(start..=end, self.chain[0].effective_group()?);
                continue;
            }

            let (owner, value) = self.property(&name).or_else(|| self.builtin_version_property(&name))?;
            result.text.replace_range(start..=end, &value.text);
            result.path = &owner.path;
            result.line = value.line;
            result.property = Some(name);
        }
        None
    }

    /// Resolves the built-in properties `${project.version}` and `${project.parent.version}`.
    fn builtin_version_property(&self, name: &str) -> Option<(&Pom, &ElementText)> {
        let pom = &*self.chain[0];
        let inherited = pom.parent.as_ref().map(|parent| &parent.version);
        let version = match name {
            "project.version" | "pom.version" | "version" => pom.version.as_ref().or(inherited),
            "project.parent.version" => inherited,
            _ => None,
        };
        Some((pom, version?))
    }
}

fn property_of<'a>(pom: &'a Pom, name: &str) -> Option<(&'a Pom, &'a ElementText)> {
    pom.properties.iter().rfind(|(property, _)| property == name).map(|(_, text)| (pom, text))
}

/// Finds a POM's parent at its relative path, or among the project's modules. Maven downloads any other version.
fn find_parent(pom: &Pom, files: &Files) -> Option<Arc<Pom>> {
    let parent = pom.parent.as_ref()?;
    // Maven 4 infers the names that are left out, and a property or a range may match any.
    let agrees = |wanted: &str, actual: Option<&str>| {
        actual.is_none_or(|actual| {
            wanted.is_empty()
                || wanted == actual
                || [wanted, actual].iter().any(|text| text.contains(['$', '[', '(']))
        })
    };
    let is_parent = |candidate: &Arc<Pom>| {
        let version = candidate.version.as_ref().or(candidate.parent.as_ref().map(|above| &above.version));
        agrees(&parent.artifact, candidate.artifact.as_deref().or(Some("")))
            && agrees(&parent.group, candidate.effective_group())
            && agrees(&parent.version.text, version.map(|version| &*version.text))
    };

    let relative =
        parent.relative_path.as_ref().and_then(|path| read_pom(&pom.path.parent()?.join(path), files));
    relative
        .filter(is_parent)
        .or_else(|| find_pom(&parent.group, &parent.artifact, pom, files).filter(is_parent))
}

/// Finds the only POM of the project that has these coordinates and is nearest to `from`.
fn find_pom(group: &str, artifact: &str, from: &Pom, files: &Files) -> Option<Arc<Pom>> {
    let library = Dependency::Library { group: group.into(), artifact: artifact.into() };
    if library.is_well_known() && from.effective_group() != Some(group) {
        return None;
    }

    let directory = from.path.parent()?;
    let [module] = &modules_with(group, artifact, directory, files)[..] else { return None };
    read_pom(module, files).filter(|pom| pom.artifact.as_deref() == Some(artifact))
}

/// Returns the modules that may have these coordinates, other than `user`.
pub(super) fn modules_with(group: &str, artifact: &str, user: &Path, files: &Files) -> Vec<PathBuf> {
    struct Providers(Vec<PathBuf>);
    // Every module that depends on `user` asks again, once for each of its profiles.
    let key = user.join(format!("\0{group}\0{artifact}"));
    files.cached(&key, || Providers(search_modules_with(group, artifact, user, files))).0.clone()
}

fn search_modules_with(group: &str, artifact: &str, user: &Path, files: &Files) -> Vec<PathBuf> {
    if artifact.contains(['/', '\\']) || artifact.starts_with('.') {
        return Vec::new();
    }
    let is_in_group = |module: &PathBuf| {
        if module == user {
            return false;
        }
        let Some(pom) = &BuildFiles::of(module, files).pom else {
            return has_gradle_group(module, group, files);
        };
        group.contains("${")
            || pom.effective_group().is_some_and(|actual| actual == group || actual.contains("${"))
    };
    let named: Vec<_> = modules_named(artifact, user, files).into_iter().filter(is_in_group).collect();
    // Without a repository or a parent build, only the neighbouring directories can be found.
    let mut neighbours = files.ancestors(user).skip(1).map(|above| above.join(artifact));
    let mut neighbour =
        || neighbours.find(|path| files.file_system().is_directory(path) && is_in_group(path));
    if named.is_empty() { Vec::from_iter(neighbour()) } else { named }
}

/// Whether the Gradle files of a module, or those above it, set this group.
fn has_gradle_group(module: &Path, group: &str, files: &Files) -> bool {
    let sets_group = |line: &str| {
        line.split([' ', '\t', '=', '"', '\'']).filter(|word| !word.is_empty()).eq(["group", group])
    };
    files.ancestors(module).any(|above| {
        let properties = read_text(above, "gradle.properties", files).unwrap_or_default();
        BuildFiles::of(above, files).gradle.text.text().lines().any(sets_group)
            || parse_gradle_properties(&properties)
                .iter()
                .any(|(_, key, value)| key == "group" && value.trim_end() == group)
    })
}

fn read_pom(path: &Path, files: &Files) -> Option<Arc<Pom>> {
    let path = normalize_path(path);
    if path.extension().is_none_or(|extension| !extension.eq_ignore_ascii_case("xml")) {
        return BuildFiles::of(&path, files).pom.clone();
    }
    match file_name(&path) {
        POM => BuildFiles::of(path.parent()?, files).pom.clone(),
        name => Pom::parse(&path, &read_text(path.parent()?, name, files)?).map(Arc::new),
    }
}
