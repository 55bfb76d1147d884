//! Loads a POM with its parents, expands its properties, and finds the other modules of its build.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::{HashMap, HashSet};

use crate::{
    base::source::normalize_path,
    input::layout::{ElementText, POM, Parent, Pom, PomDependency},
    workspace::build_files::{
        evidence::{ArtifactKind, Evidence},
        files::BuildFileCache,
        libraries::Library,
    },
};

/// The maximum length of a chain of parents or property references, which guards against cycles.
const MAX_DEPTH: usize = 16;
/// The maximum number of modules to visit. A cycle of symbolic links could otherwise make the search endless.
const MAX_REACTOR_SIZE: usize = 5000;

/// A POM together with its ancestors in the repository.
///
/// `chain` starts with the POM itself, so it is never empty, and ends before the first external parent.
/// Properties and managed versions are looked up in that order, so a child overrides its parents.
#[derive(Clone)]
pub(super) struct MavenProject {
    pub(super) chain: Vec<Arc<Pom>>,
    /// The `-D` options of `.mvn/maven.config`. They override the properties of every POM, imported ones too.
    user_properties: Option<Arc<Pom>>,
}

/// POMs by group and artifact.
type ModuleIndex = HashMap<(String, String), Arc<Pom>>;

/// A cache of the module indexes of Maven builds (reactors).
#[derive(Debug, Default)]
pub(in crate::workspace::build_files) struct Reactors {
    /// The modules of each build, keyed by the directory of its root POM.
    by_build: HashMap<PathBuf, ModuleIndex>,
    /// The modules of all builds below a directory.
    by_ancestor: HashMap<PathBuf, ModuleIndex>,
}

/// Looks up the POMs in the repository whose root is `top`.
pub(super) struct Repository<'a> {
    pub(super) top: &'a Path,
    pub(super) files: &'a mut BuildFileCache,
    pub(super) reactors: &'a mut Reactors,
}

/// A string with its properties expanded, and the name and location of the last property used.
struct ExpandedPomValue<'a> {
    text: String,
    path: &'a Path,
    line: usize,
    property: Option<String>,
}

impl Repository<'_> {
    /// Loads a POM with its parents. A parent that is not at its relative path is looked up among the
    /// repository's modules.
    pub(super) fn project(&mut self, path: &Path) -> Option<MavenProject> {
        let pom = self.files.pom(path)?;
        let project = MavenProject::with_parents(pom, |pom| {
            relative_parent(pom, self.files).or_else(|| {
                let parent = pom.parent.as_ref()?;
                self.find_in_same_build(&pom.path, &parent.group, &parent.artifact).or_else(|| {
                    let found = self.find_in_other_build(pom, &parent.group, &parent.artifact)?;
                    (found.version.as_ref()?.text == parent.version.text).then_some(found)
                })
            })
        });
        Some(MavenProject { user_properties: self.user_properties(path).map(Arc::new), ..project })
    }

    /// Reads the properties from `maven.config` in the nearest `.mvn` directory into an otherwise empty POM.
    fn user_properties(&mut self, pom: &Path) -> Option<Pom> {
        let mut directories = pom.ancestors().skip(1).take_while(|directory| directory.starts_with(self.top));
        let path =
            directories.find(|directory| self.files.contains(directory, ".mvn"))?.join(".mvn/maven.config");
        let text = self.files.text(&path)?;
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
    pub(super) fn find_module(
        &mut self,
        dependent: &MavenProject,
        dependency: &PomDependency,
    ) -> Option<MavenProject> {
        let (from, PomDependency { group, artifact, .. }) = (&dependent.chain[0], dependency);
        let pom = self
            .find_in_same_build(&from.path, group, artifact)
            .or_else(|| self.find_in_other_build(from, group, artifact))?;
        let module = self.project(&pom.path)?.with_default_profiles();
        let managed = || {
            dependent
                .managed_dependencies()
                .find(|(_, item)| item.is_artifact(group, artifact))?
                .1
                .version
                .as_ref()
        };
        let requested =
            dependency.version.as_ref().or_else(managed).and_then(|version| dependent.expand(&version.text));
        let is_other_version =
            requested.zip(module.expand("${project.version}")).is_some_and(|(a, b)| a != b);
        (!is_other_version).then_some(module)
    }

    /// Finds a module in the nearest other build. The search is slow, so it is limited to the same
    /// organisation's groups.
    fn find_in_other_build(&mut self, from: &Pom, group: &str, artifact: &str) -> Option<Arc<Pom>> {
        let is_related = from.effective_group()?.split('.').take(2).eq(group.split('.').take(2));
        if !is_related || Library::of(group, artifact).is_some() {
            return None;
        }
        let name = (group.to_owned(), artifact.to_owned());
        // Outside a repository, `top` is the file system root, so search only the adjacent directories.
        let (height, depth) = if self.top.parent().is_some() { (usize::MAX, 2) } else { (2, 1) };
        let directories = from.path.ancestors().skip(1).take(height);
        directories.take_while(|directory| directory.starts_with(self.top)).find_map(|directory| {
            let index = || index_nested_builds(directory, depth, self.files);
            self.reactors.by_ancestor.entry(directory.to_owned()).or_insert_with(index).get(&name).cloned()
        })
    }

    fn find_in_same_build(&mut self, from: &Path, group: &str, artifact: &str) -> Option<Arc<Pom>> {
        if Library::of(group, artifact).is_some() {
            return None;
        }
        let name = (group.to_owned(), artifact.to_owned());
        let directories = from.ancestors().skip(1).take_while(|directory| directory.starts_with(self.top));
        directories.into_iter().find_map(|directory| {
            let index = || index_modules(directory, self.files);
            self.reactors.by_build.entry(directory.to_owned()).or_insert_with(index).get(&name).cloned()
        })
    }
}

/// Indexes the modules of the builds up to `depth` levels below a directory. Ambiguous names are omitted.
fn index_nested_builds(directory: &Path, depth: usize, files: &mut BuildFileCache) -> ModuleIndex {
    let mut levels = vec![files.source_directories(directory)];
    for level in 1..depth {
        levels.push(levels[level - 1].iter().flat_map(|parent| files.source_directories(parent)).collect());
    }
    let (mut found, mut ambiguous) = (ModuleIndex::default(), HashSet::default());
    for build in levels.iter().flatten().take(MAX_REACTOR_SIZE) {
        for (name, pom) in index_modules(build, files) {
            if found.insert(name.clone(), Arc::clone(&pom)).is_some_and(|other| other.path != pom.path) {
                ambiguous.insert(name);
            }
        }
    }
    found.retain(|name, _| !ambiguous.contains(name));
    found
}

/// Indexes the POM in a directory and all its nested modules by group and artifact.
fn index_modules(directory: &Path, files: &mut BuildFileCache) -> ModuleIndex {
    let (mut found, mut seen) = (HashMap::default(), HashSet::default());
    let mut pending = vec![directory.join(POM)];
    while let Some(path) = pending.pop().filter(|_| seen.len() < MAX_REACTOR_SIZE) {
        let Some(pom) = files.pom(&path).filter(|_| seen.insert(path.clone())) else { continue };
        let listed = pom.profiles.iter().chain([&*pom]).flat_map(|part| &part.modules);
        pending.extend(listed.map(|module| pom_path(&path.with_file_name(module))));
        if let Some((group, artifact)) = pom.effective_group().zip(pom.artifact.clone()) {
            found.insert((group.to_owned(), artifact), Arc::clone(&pom));
        }
    }
    found
}

impl MavenProject {
    /// Loads a POM and the parents that can be found at their relative paths.
    pub(super) fn read(path: &Path, files: &mut BuildFileCache) -> Option<Self> {
        Some(Self::with_parents(files.pom(path)?, |pom| relative_parent(pom, files)))
    }

    fn with_parents(pom: Arc<Pom>, mut parent: impl FnMut(&Pom) -> Option<Arc<Pom>>) -> Self {
        let chain = std::iter::successors(Some(pom), |pom| parent(pom)).take(MAX_DEPTH).collect();
        let raw = Self { chain, user_properties: None };
        Self { chain: raw.chain.iter().map(|pom| raw.with_interpolated_names(pom)).collect(), ..raw }
    }

    /// Expands properties in the group and artifact ids of dependencies. For example, the POM that Quarkus
    /// generates imports `${quarkus.platform.artifact-id}`.
    fn with_interpolated_names(&self, pom: &Arc<Pom>) -> Arc<Pom> {
        let parts = pom.profiles.iter().chain([&**pom]);
        let mut all = parts.flat_map(|part| part.dependencies.iter().chain(&part.managed));
        if !all.any(|item| item.group.contains('$') || item.artifact.contains('$')) {
            return Arc::clone(pom);
        }
        let mut expanded = Pom::clone(pom);
        let Pom { dependencies, managed, profiles, .. } = &mut expanded;
        let profile_dependencies =
            profiles.iter_mut().flat_map(|item| item.dependencies.iter_mut().chain(&mut item.managed));
        for item in dependencies.iter_mut().chain(managed).chain(profile_dependencies) {
            for name in [&mut item.group, &mut item.artifact] {
                if let Some(text) = self.expand(name) {
                    *name = text;
                }
            }
        }
        Arc::new(expanded)
    }

    pub(super) fn with_default_profiles(&self) -> Self {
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
    pub(super) fn with_each_profile(&self) -> impl Iterator<Item = Self> {
        self.chain.iter().enumerate().flat_map(move |(index, pom)| {
            let affects_versions = |item: &&Pom| {
                !(item.properties.is_empty() && item.dependencies.is_empty() && item.managed.is_empty())
            };
            pom.profiles.iter().filter(affects_versions).map(move |profile| {
                let mut project = self.with_default_profiles();
                project.chain[index] = Arc::new(pom.with_profile(profile));
                project
            })
        })
    }

    pub(super) fn dependencies(&self) -> impl Iterator<Item = (&Pom, &PomDependency)> {
        self.chain.iter().flat_map(|pom| pom.dependencies.iter().map(move |item| (&**pom, item)))
    }

    pub(super) fn managed_dependencies(&self) -> impl Iterator<Item = (&Pom, &PomDependency)> {
        self.chain.iter().flat_map(|pom| pom.managed.iter().map(move |item| (&**pom, item)))
    }

    /// Finds the nearest parent outside the repository. Returns the child POM and its `<parent>` element.
    pub(super) fn external_parent(&self) -> Option<(&Pom, &Parent)> {
        let pom = self.chain.last()?;
        Some((pom, pom.parent.as_ref()?))
    }

    /// Expands a version from one of the project's POMs and derives its kafka-clients release.
    pub(super) fn evidence(
        &self,
        pom: &Pom,
        version: &ElementText,
        artifact: &str,
        kind: ArtifactKind,
    ) -> Evidence {
        match self.interpolate(&version.text, &pom.path, version.line) {
            Some(ExpandedPomValue { text, path, line, property }) => {
                Evidence::new(kind, artifact, &text, path, line, property.as_deref())
            }
            None => self.undefined_version(pom, version.line, format!("{artifact} is {}", version.text)),
        }
    }

    /// Creates evidence that the release is unknown because the version is defined outside the repository.
    pub(super) fn undefined_version(&self, pom: &Pom, line: usize, description: String) -> Evidence {
        let reason = match self.external_parent() {
            Some((_, Parent { group, artifact, .. })) => {
                format!("the parent {group}:{artifact} is not in this repository")
            }
            None => "the version is not specified in this repository".into(),
        };
        Evidence::unclear(ArtifactKind::Clients, &pom.path, line, description, &reason)
    }

    pub(super) fn property(&self, name: &str) -> Option<(&Pom, &ElementText)> {
        self.user_property(name).or_else(|| self.chain.iter().find_map(|pom| property_of(pom, name)))
    }

    pub(super) fn user_property(&self, name: &str) -> Option<(&Pom, &ElementText)> {
        property_of(self.user_properties.as_ref()?, name)
    }

    fn expand(&self, text: &str) -> Option<String> {
        Some(self.interpolate(text, Path::new(""), 0)?.text)
    }

    /// Expands `${…}` references. Returns `None` if a property is not defined in the repository.
    fn interpolate<'a>(&'a self, text: &str, path: &'a Path, line: usize) -> Option<ExpandedPomValue<'a>> {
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
            (result.path, result.line, result.property) = (&owner.path, value.line, Some(name));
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
    pom.properties.iter().rfind(|(known, _)| known == name).map(|(_, text)| (pom, text))
}

/// Returns the POM at the parent's relative path, if its group and artifact match the `<parent>` element.
fn relative_parent(pom: &Pom, files: &mut BuildFileCache) -> Option<Arc<Pom>> {
    let parent = pom.parent.as_ref()?;
    let found = files.pom(&pom_path(&pom.path.parent()?.join(parent.relative_path.as_ref()?)))?;
    (found.artifact.as_deref() == Some(&parent.artifact) && found.effective_group() == Some(&parent.group))
        .then_some(found)
}

/// Returns the POM file of a module or parent, whose path may refer to the file or to its directory.
pub(super) fn pom_path(path: &Path) -> PathBuf {
    let path = normalize_path(path);
    if path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("xml")) {
        path
    } else {
        path.join(POM)
    }
}
