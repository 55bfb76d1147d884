//! Selects the version of kafka-clients as Maven does. A direct dependency's version takes precedence,
//! followed by the managed version and then the nearest transitive dependency.

use std::{collections::VecDeque, path::PathBuf};

use foldhash::HashSet;

use crate::{
    input::assembly::Files,
    input::layout::{ElementText, ExpandedPomValue, MavenProject, Parent, Pom, PomDependency},
    workspace::build_files::{
        libraries::{
            CLIENTS, KAFKA_GROUP, Library, depends_directly, may_depend_on_clients, may_manage_clients,
        },
        release_line::{ArtifactKind, DeclaredRelease, ReleaseLine},
    },
};

pub(super) fn resolve_release(project: &MavenProject, files: &Files) -> Option<ReleaseLine> {
    let direct = project.dependencies().find(|(_, dependency)| dependency.is_artifact(KAFKA_GROUP, CLIENTS));
    if let Some((pom, dependency)) = direct
        && let Some(declared) = declared_version(project, pom, dependency, ArtifactKind::Clients)
    {
        return Some(declared);
    }

    // A version that is managed for Apache's artifact does not apply to a fork.
    if direct.is_none() {
        for (pom, fork) in
            project.dependencies().filter(|(_, dependency)| is_fork(project, dependency, files))
        {
            if let Some(declared) = declared_version(project, pom, fork, ArtifactKind::Fork)
                && declared.says != DeclaredRelease::Unclear
            {
                return Some(declared);
            }
        }
    }

    let ManagedVersion { version, unread, spring_boot_1, .. } =
        ManagedVersion::of(project, KAFKA_GROUP, CLIENTS, files);
    let resolved = version.or_else(|| nearest_transitive_release(project, files));
    let is_unclear =
        resolved.as_ref().is_none_or(|release_line| release_line.says == DeclaredRelease::Unclear);
    let release = if is_unclear { spring_boot_1.or(resolved) } else { resolved };
    Some(release?.mark_as_guess(unread.map(|name| format!("{name} may manage another version"))))
}

/// Whether a dependency outside of tests may bring kafka-clients to a project. A managed version alone brings nothing.
pub(super) fn may_use_kafka(project: &MavenProject, files: &Files) -> bool {
    !find_candidates(project, |dependency| !dependency.is_test, files).is_empty()
}

/// Whether a dependency is named like a fork of Kafka and is not a module of the repository.
fn is_fork(project: &MavenProject, dependency: &PomDependency, files: &Files) -> bool {
    matches!(ArtifactKind::of(&dependency.group, &dependency.artifact), Some(ArtifactKind::Fork))
        && project.find_module(dependency, files).is_none()
}

/// Returns the version declared in a `<dependency>`, unless it only refers to the version that an external
/// parent manages.
fn declared_version(
    project: &MavenProject,
    pom: &Pom,
    dependency: &PomDependency,
    kind: ArtifactKind,
) -> Option<ReleaseLine> {
    let is_inherited = |version: &&ElementText| {
        if dependency.artifact != CLIENTS {
            return false;
        }
        let library =
            project.external_parent().and_then(|(_, parent)| Library::of(&parent.group, &parent.artifact));
        let property = library.and_then(|library| library.property);
        property
            .is_some_and(|name| version.text == format!("${{{name}}}") && project.property(name).is_none())
    };
    let version = dependency.version.as_ref().filter(|version| !is_inherited(version))?;
    Some(project.release_line(pom, version, &dependency.artifact, kind))
}

/// The result of looking up one artifact in `<dependencyManagement>`.
#[derive(Default)]
struct ManagedVersion {
    version: Option<ReleaseLine>,
    excludes_clients: bool,
    /// An unknown parent or BOM that takes precedence over `version`.
    unread: Option<String>,
    /// The release implied by a Spring Boot 1 BOM. It is only a fallback, because that BOM manages
    /// spring-kafka but not kafka-clients.
    spring_boot_1: Option<ReleaseLine>,
    /// The BOMs of the repository that have been searched.
    visited: HashSet<PathBuf>,
}

impl ManagedVersion {
    fn of(project: &MavenProject, group: &str, artifact: &str, files: &Files) -> Self {
        let mut management = Self::default();
        if let Some(kind) = ArtifactKind::of(group, artifact) {
            management.search(project, (group, artifact, kind), files);
        }
        management
    }

    /// Searches for an artifact's managed version: first in the project and its parents, then in the imported
    /// BOMs in order.
    fn search(&mut self, project: &MavenProject, target: (&str, &str, ArtifactKind), files: &Files) {
        let (group, artifact, kind) = target;
        if let Some((pom, entry)) =
            project.managed_dependencies().find(|(_, entry)| entry.is_artifact(group, artifact))
        {
            self.version = declared_version(project, pom, entry, kind);
            self.excludes_clients = entry.excludes(KAFKA_GROUP, CLIENTS);
        }

        let is_clients = artifact == CLIENTS;
        if is_clients
            && self.version.is_none()
            && let Some((pom, parent)) = project.external_parent()
        {
            self.add_external_bom(project, pom, &parent.group, &parent.artifact, &parent.version);
            self.apply_version_property(project, &parent.group, &parent.artifact, MavenProject::property);
        }

        for (pom, import) in project.managed_dependencies().filter(|(_, entry)| entry.is_import) {
            if self.version.is_some() {
                return;
            }
            match (project.find_module(import, files), &import.version) {
                (Some(bom), _) if self.visited.insert(bom.chain[0].path.clone()) => {
                    self.search(&bom, target, files);
                }
                (None, Some(version)) if is_clients => {
                    self.add_external_bom(project, pom, &import.group, &import.artifact, version);
                    // A POM's properties do not apply to a BOM that it imports.
                    self.apply_version_property(
                        project,
                        &import.group,
                        &import.artifact,
                        MavenProject::user_property,
                    );
                }
                _ => {}
            }
        }
    }

    /// Overrides the kafka-clients version managed by an external parent or BOM, if the project sets the
    /// corresponding version property.
    fn apply_version_property(
        &mut self,
        project: &MavenProject,
        group: &str,
        artifact: &str,
        lookup: for<'a> fn(&'a MavenProject, &str) -> Option<(&'a Pom, &'a ElementText)>,
    ) {
        let name = Library::of(group, artifact).and_then(|library| library.property);
        if let Some((name, (owner, text))) = name.and_then(|name| Some((name, lookup(project, name)?))) {
            self.version =
                self.version.take().map(|_| project.release_line(owner, text, name, ArtifactKind::Clients));
        }
    }

    fn add_external_bom(
        &mut self,
        project: &MavenProject,
        pom: &Pom,
        group: &str,
        artifact: &str,
        version: &ElementText,
    ) {
        match ArtifactKind::of(group, artifact).filter(|kind| kind.is_bom()) {
            Some(kind) => {
                let release_line = project.release_line(pom, version, artifact, kind);
                if group == "org.springframework.boot" && release_line.version.starts_with("1.") {
                    self.spring_boot_1 = Some(release_line);
                } else {
                    self.version = Some(release_line);
                }
            }
            None if may_manage_clients(group, artifact) => {
                self.unread.get_or_insert_with(|| format!("{group}:{artifact}"));
            }
            None => {}
        }
    }
}

/// A dependency that may pull in kafka-clients, directly or transitively.
struct DependencyPath {
    artifact: String,
    /// The release that the dependency implies, or `None` if it is not a known library.
    release_line: Option<ReleaseLine>,
    /// Whether the artifact is known to depend on kafka-clients directly.
    is_direct: bool,
    /// The minimum depth of kafka-clients in the dependency tree along this path.
    depth: usize,
    /// The index of each dependency along this path.
    position: Vec<usize>,
}

/// Returns the release from the nearest dependency in the tree. At equal depth, the first one declared wins.
fn nearest_transitive_release(project: &MavenProject, files: &Files) -> Option<ReleaseLine> {
    let candidates = find_candidates(project, |_| true, files);
    let with_lines = || candidates.iter().filter_map(|path| Some((path, path.release_line.as_ref()?)));
    let recognised = with_lines().filter(|(_, release_line)| release_line.says != DeclaredRelease::Unclear);
    let (winner, release_line) =
        recognised.min_by_key(|(path, _)| !path.is_direct).or_else(|| with_lines().next())?;

    let differs = |other: &&DependencyPath| {
        other.release_line.as_ref().is_none_or(|other| other.says != release_line.says)
    };
    let competing = candidates.iter().take_while(|other| !(winner.is_direct && std::ptr::eq(*other, winner)));

    // Dependency management also applies to the intermediate artifacts of a longer path.
    let between = project.managed_dependencies().map(|(_, entry)| entry).filter(|entry| {
        !winner.is_direct
            && entry.artifact != winner.artifact
            && may_depend_on_clients(&entry.group, &entry.artifact)
    });
    let conflict = competing
        .filter(differs)
        .map(|path| &path.artifact)
        .chain(between.map(|entry| &entry.artifact))
        .next();
    Some(release_line.clone().mark_as_guess(conflict.map(|name| format!("{name} may bring another version"))))
}

/// Finds the dependencies that may pull in kafka-clients, searching breadth first through the build's
/// modules. The search starts at those dependencies of `root` that `is_start` accepts.
fn find_candidates(
    root: &MavenProject,
    is_start: fn(&PomDependency) -> bool,
    files: &Files,
) -> Vec<DependencyPath> {
    let mut candidates = Vec::new();
    let mut seen = HashSet::default();
    let mut pending = VecDeque::from([(root.clone(), Vec::new())]);
    while let Some((project, path)) = pending.pop_front() {
        let is_root = path.is_empty();
        let level = path.len() + 1;
        let mut dependencies: Vec<_> = project
            .dependencies()
            .filter(|(_, dependency)| if is_root { is_start(dependency) } else { dependency.is_exported })
            .collect();
        // A variant of kafka-clients does not depend on the main artifact.
        dependencies.retain(|(_, dependency)| !(dependency.is_variant && dependency.artifact == CLIENTS));

        for (index, (pom, dependency)) in dependencies.into_iter().enumerate() {
            let position = [&path[..], &[index]].concat();
            let PomDependency { group, artifact, .. } = dependency;
            if !seen.insert((group.clone(), artifact.clone(), dependency.is_variant)) {
                continue;
            }

            let is_excluded = artifact != CLIENTS && dependency.excludes(KAFKA_GROUP, CLIENTS);
            let is_library = |kind: &ArtifactKind| match kind {
                ArtifactKind::Fork => is_fork(&project, dependency, files),
                _ => !kind.is_bom(),
            };
            let Some(kind) = ArtifactKind::of(group, artifact).filter(is_library) else {
                let module = project.find_module(dependency, files);
                if is_excluded {
                    continue;
                }
                if let Some(module) = module {
                    pending.push_back((module, position));
                } else if may_depend_on_clients(group, artifact) {
                    candidates.push(DependencyPath {
                        artifact: artifact.clone(),
                        release_line: None,
                        is_direct: false,
                        depth: level + 1,
                        position,
                    });
                }
                continue;
            };

            let management = ManagedVersion::of(&project, group, artifact, files);
            let overriding = if is_root {
                ManagedVersion::default()
            } else {
                ManagedVersion::of(root, group, artifact, files)
            };
            // A dependency's own exclusions replace the managed ones.
            let inherits_exclusion = management.excludes_clients && dependency.exclusions.is_empty();
            let is_excluded_by_management = inherits_exclusion || overriding.excludes_clients;
            if is_excluded || (artifact != CLIENTS && is_excluded_by_management) {
                continue;
            }

            // Spring Boot 1 manages the spring-kafka that another module brings in.
            let from_boot = || {
                (!is_root && artifact == "spring-kafka").then_some(())?;
                let implied = ManagedVersion::of(root, KAFKA_GROUP, CLIENTS, files).spring_boot_1?;
                Some(implied.mark_as_guess(Some("Spring Boot may manage another version")))
            };
            let version = overriding
                .version
                .or_else(from_boot)
                .or_else(|| declared_version(&project, pom, dependency, kind))
                .or(management.version);

            let missing =
                || project.undefined_version(pom, dependency.line, format!("{artifact} has no version here"));
            candidates.push(DependencyPath {
                artifact: artifact.clone(),
                release_line: Some(version.unwrap_or_else(missing)),
                is_direct: depends_directly(group, artifact),
                depth: level + usize::from(artifact != CLIENTS),
                position,
            });
        }
    }

    candidates.sort_by(|a, b| (a.depth, &a.position).cmp(&(b.depth, &b.position)));
    candidates
}

impl MavenProject {
    /// Expands a version from one of the project's POMs and derives its kafka-clients release.
    pub(super) fn release_line(
        &self,
        pom: &Pom,
        version: &ElementText,
        artifact: &str,
        kind: ArtifactKind,
    ) -> ReleaseLine {
        match self.interpolate(&version.text, &pom.path, version.line) {
            Some(ExpandedPomValue { text, path, line, property }) => {
                ReleaseLine::new(kind, artifact, &text, path, line, property.as_deref())
            }
            None => self.undefined_version(pom, version.line, format!("{artifact} is {}", version.text)),
        }
    }

    /// Creates evidence that the release is unknown because the version is defined outside the repository.
    pub(super) fn undefined_version(&self, pom: &Pom, line: usize, description: String) -> ReleaseLine {
        let reason = match self.external_parent() {
            Some((_, Parent { group, artifact, .. })) => {
                format!("the parent {group}:{artifact} is not in this repository")
            }
            None => "the version is not specified in this repository".into(),
        };
        ReleaseLine::unclear(ArtifactKind::Clients, &pom.path, line, description, &reason)
    }
}
