//! Finds the kafka-clients release of a Maven module.

mod resolve;

use std::{
    collections::{HashSet, VecDeque},
    iter,
    path::{Path, PathBuf},
};

use super::{
    libraries::Library,
    release_line::{ArtifactKind, DeclaredRelease, ReleaseLine},
};
use crate::{
    base::source::normalize_path,
    input::{
        assembly::Files,
        layout::{MavenProject, POM, Pom},
    },
};

/// Detects the releases of the POM in a directory. A POM with modules has no code, so those of its modules that use Kafka
/// come first, and its other modules last.
pub(super) fn read(directory: &Path, files: &Files) -> Vec<ReleaseLine> {
    let path = directory.join(POM);
    let Some(project) = MavenProject::read(&path, files) else {
        return Vec::from_iter(invalid_pom(&path, files));
    };
    let modules = modules_of(&project, directory, files);
    let with_kafka = modules.iter().filter(|module| resolve::may_use_kafka(module, files));
    let groups = [with_kafka.collect(), vec![&project], Vec::from_iter(&modules)];

    let releases_of = |group: Vec<&MavenProject>| {
        group.into_iter().flat_map(|project| releases_per_profile(project, files)).collect()
    };
    let releases = ReleaseLine::first_understood(groups.into_iter().map(releases_of));

    let is_certain =
        releases.iter().any(|release| release.says != DeclaredRelease::Unclear && !release.is_guess);
    if !is_certain && let Some(invalid) = invalid_parent(&project, files) {
        return vec![invalid];
    }
    releases
}

/// Returns the syntax error of a POM that exists.
fn invalid_pom(path: &Path, files: &Files) -> Option<ReleaseLine> {
    let (line, cause) = Pom::syntax_error(&files.scan(path).ok()?.whole_text())?;
    Some(ReleaseLine::invalid_xml(path, line, &cause))
}

/// Returns the syntax error that ends the chain of a project's parents. Such a parent would otherwise pass for an external one.
fn invalid_parent(project: &MavenProject, files: &Files) -> Option<ReleaseLine> {
    let (child, parent) = project.external_parent()?;
    let path = normalize_path(child.path.parent()?.join(parent.relative_path.as_ref()?));
    invalid_pom(&if files.file_system().is_directory(&path) { path.join(POM) } else { path }, files)
}

/// Returns the modules of the project in a directory, including those of its default profiles, and theirs.
fn modules_of(project: &MavenProject, directory: &Path, files: &Files) -> Vec<MavenProject> {
    let listed_in = |project: &MavenProject, directory: &Path| -> Vec<PathBuf> {
        project.with_default_profiles().chain[0].modules.iter().map(|name| directory.join(name)).collect()
    };

    // Modules may list each other. A cycle of links gives a POM endless paths, so its text identifies it.
    let text_of = |project: &MavenProject| Some(files.scan(&project.chain[0].path).ok()?.bytes().to_vec());

    let mut pending = VecDeque::from(listed_in(project, directory));
    let mut modules = Vec::new();
    let mut seen = HashSet::from([text_of(project)]);
    while let Some(directory) = pending.pop_front() {
        let Some(module) = MavenProject::read(&normalize_path(&directory), files) else { continue };
        if !seen.insert(text_of(&module)) {
            continue;
        }
        pending.extend(listed_in(&module, &directory));
        modules.push(module);
    }
    modules
}

/// Resolves the release with the default profiles, and then with each profile in turn. The active profile
/// depends on Maven's command line, which is unknown.
fn releases_per_profile(project: &MavenProject, files: &Files) -> Vec<ReleaseLine> {
    let variants = iter::once(project.with_default_profiles()).chain(project.with_each_profile());
    let releases: Vec<_> = variants.filter_map(|variant| resolve::resolve_release(&variant, files)).collect();
    let is_any_unclear = releases.iter().any(|release| release.says == DeclaredRelease::Unclear);
    let guess_reason = is_any_unclear.then_some("it depends on the profile");
    releases.into_iter().map(|release| release.mark_as_guess(guess_reason)).collect()
}

/// Returns the framework versions that the POM in `directory` declares as dependencies, imports or parents.
pub(super) fn frameworks(directory: &Path, files: &Files) -> Vec<ReleaseLine> {
    let Some(project) = MavenProject::read(&directory.join(POM), files) else { return Vec::new() };
    let mut versions = Vec::new();
    for pom in &project.chain {
        let dependencies = pom.dependencies.iter().chain(&pom.managed);
        let dependencies =
            dependencies.filter_map(|entry| Some((&entry.group, &entry.artifact, entry.version.as_ref()?)));
        let parent = pom.parent.iter().map(|parent| (&parent.group, &parent.artifact, &parent.version));
        versions.extend(dependencies.chain(parent).filter_map(|(group, artifact, version)| {
            let library = Library::of(group, artifact).or_else(|| Library::binder_bom(group, artifact))?;
            Some(project.release_line(pom, version, artifact, ArtifactKind::Library(library)))
        }));
    }
    versions
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::build_files::files::BuildFileCache;

    fn files(texts: &[(&str, &str)]) -> BuildFileCache {
        BuildFileCache::in_memory(texts.iter().map(|(path, text)| (PathBuf::from(path), (*text).to_owned())))
    }

    fn detect(texts: &[(&str, &str)]) -> String {
        let files = files(texts);
        let found: Vec<String> = read(Path::new("app"), &files.layout)
            .iter()
            .map(|release_line| {
                format!("{}:{}", crate::base::source::slash_path(&release_line.path), release_line.reason())
            })
            .collect();
        found.join(" | ")
    }

    const BOOT: &str = "<parent><groupId>org.springframework.boot</groupId>\n\
                        <artifactId>spring-boot-starter-parent</artifactId>\
                        <version>3.2.1</version></parent>";

    fn pom(body: &str) -> String {
        format!(
            "<?xml version=\"1.0\"?>\n<project xmlns=\"http://maven.apache.org/POM/4.0.0\">\n{body}\n\
             </project>"
        )
    }

    fn dependency(artifact: &str, version: &str) -> String {
        let (group, artifact) = artifact.split_once(':').unwrap();
        format!(
            "<dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId>\n\
             <version>{version}</version></dependency>"
        )
    }

    #[test]
    fn dependency_version_can_be_a_literal_or_a_property() {
        let clients = dependency("org.apache.kafka:kafka-clients", "3.9.1");
        let text = pom(&format!("<dependencies>{clients}</dependencies>"));
        assert_eq!(detect(&[("app/pom.xml", &text)]), "app/pom.xml:4: kafka-clients is 3.9.1");
        let clients = dependency("org.apache.kafka:kafka-clients", "${kafka.version}");
        let text = pom(&format!(
            "<properties>\n\
             <kafka.version>3.8.0</kafka.version></properties><dependencies>{clients}</dependencies>"
        ));
        assert_eq!(detect(&[("app/pom.xml", &text)]), "app/pom.xml:4: kafka.version is 3.8.0");
        let undefined = pom(&format!("<dependencies>{clients}</dependencies>"));
        assert_eq!(
            detect(&[("app/pom.xml", &undefined)]),
            "app/pom.xml:4: kafka-clients is ${kafka.version}"
        );
    }

    #[test]
    fn child_property_overrides_a_parent_in_the_repository() {
        let clients = dependency("org.apache.kafka:kafka-clients", "${kafka.version}");
        let parent = pom(&format!(
            "<groupId>g</groupId><artifactId>top</artifactId>\
             <properties><kafka.version>3.0.0</kafka.version></properties>\n\
             <dependencyManagement><dependencies>{clients}</dependencies></dependencyManagement>"
        ));
        let reference =
            "<parent><groupId>g</groupId><artifactId>top</artifactId><version>1</version></parent>";
        let plain = pom(reference);
        assert_eq!(
            detect(&[("app/pom.xml", &plain), ("pom.xml", &parent)]),
            "pom.xml:3: kafka.version is 3.0.0"
        );
        let own = pom(&format!("{reference}<properties><kafka.version>3.1.0</kafka.version></properties>"));
        assert_eq!(
            detect(&[("app/pom.xml", &own), ("pom.xml", &parent)]),
            "app/pom.xml:3: kafka.version is 3.1.0"
        );
        let unrelated = parent.replace("<artifactId>top", "<artifactId>other");
        assert_eq!(detect(&[("app/pom.xml", &plain), ("pom.xml", &unrelated)]), "");
    }

    #[test]
    fn property_overrides_spring_boot_parent_but_not_imported_bom() {
        assert_eq!(
            detect(&[("app/pom.xml", &pom(BOOT))]),
            "app/pom.xml:4: spring-boot-starter-parent 3.2.1 uses kafka-clients 3.6.1"
        );
        let property = "<properties><kafka.version>3.9.0</kafka.version></properties>";
        assert_eq!(
            detect(&[("app/pom.xml", &pom(&format!("{BOOT}{property}")))]),
            "app/pom.xml:4: kafka.version is 3.9.0"
        );
        let import = "<dependencyManagement><dependencies><dependency>\
                      <groupId>org.springframework.boot</groupId>\
                      <artifactId>spring-boot-dependencies</artifactId><version>3.3.0</version>\
                      <type>pom</type><scope>import</scope>\
                      </dependency></dependencies></dependencyManagement>";
        assert_eq!(
            detect(&[("app/pom.xml", &pom(&format!("{import}{property}")))]),
            "app/pom.xml:3: spring-boot-dependencies 3.3.0 uses kafka-clients 3.7.0"
        );
    }

    #[test]
    fn dependency_coordinates_can_use_properties() {
        let import = dependency("${platform.group}:${platform.artifact}", "${platform.version}");
        let import = import.replace("</dependency>", "<type>pom</type><scope>import</scope></dependency>");
        let text = pom(&format!(
            "<properties><platform.group>io.quarkus.platform</platform.group>\n\
             <platform.artifact>quarkus-bom</platform.artifact>\n\
             <platform.version>3.33.3</platform.version></properties>\n\
             <dependencyManagement><dependencies>{import}</dependencies></dependencyManagement>"
        ));
        assert_eq!(
            detect(&[("app/pom.xml", &text)]),
            "app/pom.xml:5: quarkus-bom 3.33.3 uses kafka-clients 4.1.2"
        );
    }

    #[test]
    fn managed_version_overrides_transitive_version() {
        let streams = dependency("org.apache.kafka:kafka-streams", "4.0.0");
        let text = pom(&format!("{BOOT}<dependencies>{streams}</dependencies>"));
        assert_eq!(
            detect(&[("app/pom.xml", &text)]),
            "app/pom.xml:4: spring-boot-starter-parent 3.2.1 uses kafka-clients 3.6.1"
        );
        let text = pom(&format!("<dependencies>{streams}</dependencies>"));
        assert_eq!(detect(&[("app/pom.xml", &text)]), "app/pom.xml:4: kafka-streams is 4.0.0");
        let spring = dependency("org.springframework.kafka:spring-kafka", "3.1.0");
        let text = pom(&format!("<dependencies>{spring}</dependencies>"));
        assert_eq!(
            detect(&[("app/pom.xml", &text)]),
            "app/pom.xml:4: spring-kafka 3.1.0 uses kafka-clients 3.6.0"
        );
    }

    #[test]
    fn aggregator_without_a_release_uses_its_modules() {
        let top = pom("<modules><module>a</module><module>b</module><module>c</module></modules>");
        let module = |version| {
            pom(&format!(
                "<dependencies>{}</dependencies>",
                dependency("org.apache.kafka:kafka-clients", version)
            ))
        };
        assert_eq!(
            detect(&[
                ("app/pom.xml", &top),
                ("app/a/pom.xml", &module("3.0.0")),
                ("app/b/pom.xml", &module("3.9.1"))
            ]),
            "app/a/pom.xml:4: kafka-clients is 3.0.0 | app/b/pom.xml:4: kafka-clients is 3.9.1"
        );
    }

    #[test]
    fn each_profile_adds_a_possible_release() {
        let clients = |version| dependency("org.apache.kafka:kafka-clients", version);
        let profiles = "<profiles><profile><properties>\n\
                        <kafka.version>3.0.0</kafka.version></properties></profile>\
                        <profile><properties>\n\
                        <kafka.version>3.9.1</kafka.version></properties></profile></profiles>";
        let text = pom(&format!("<dependencies>{}</dependencies>{profiles}", clients("${kafka.version}")));
        assert_eq!(
            detect(&[("app/pom.xml", &text)]),
            "app/pom.xml:5: kafka.version is 3.0.0 | app/pom.xml:6: kafka.version is 3.9.1"
        );
        let own = format!(
            "<profiles><profile><dependencies>{}</dependencies></profile></profiles>",
            clients("2.8.2")
        );
        let text = pom(&format!("<dependencies>{}</dependencies>{own}", clients("3.9.1")));
        assert_eq!(
            detect(&[("app/pom.xml", &text)]),
            "app/pom.xml:4: kafka-clients is 3.9.1 | app/pom.xml:5: kafka-clients is 2.8.2"
        );
    }

    #[test]
    fn invalid_xml_is_reported() {
        assert_eq!(detect(&[("app/pom.xml", "<project><dependencies>")]), "app/pom.xml:1: invalid XML");
    }

    #[test]
    fn missing_unrelated_or_cyclic_pom_gives_no_release() {
        assert_eq!(detect(&[("app/pom.xml", "<html/>")]), "");
        assert_eq!(detect(&[]), "");
        let cyclic = pom("<parent><groupId>g</groupId><artifactId>a</artifactId><version>1</version>\
             <relativePath>pom.xml</relativePath></parent><artifactId>a</artifactId>");
        assert_eq!(detect(&[("app/pom.xml", &cyclic)]), "");
    }
}
