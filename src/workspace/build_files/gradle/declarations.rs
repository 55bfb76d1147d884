//! Collects the statements about Kafka's version that apply to one Gradle project.

use std::path::PathBuf;

use super::sources::{GradleSources, VisibleScript};
use crate::{
    input::assembly::Files,
    input::layout::{GradleProject, GradleStatement},
    workspace::build_files::{
        coordinates::Coordinates,
        libraries::{
            CLIENTS, KAFKA_GROUP, Library, SPRING_BOOT_PLUGIN, may_depend_on_clients, may_manage_clients,
        },
        release_line::{ArtifactKind, ReleaseLine},
    },
};

const MANAGEMENT_PLUGIN: &str = "io.spring.dependency-management";

/// How a statement affects the version of an artifact.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Usage {
    Dependency,
    /// A constraint or platform, which requests a version without adding a dependency.
    Constraint,
    /// A version forced with `resolutionStrategy.force`.
    Forced,
    /// A version replaced with `useVersion`, `useTarget` or `substitute`.
    Substituted,
    /// A version set by a `dependency` entry in Spring's `dependencyManagement` block.
    Managed,
    /// A BOM imported with `mavenBom` in Spring's `dependencyManagement` block.
    ImportedBom,
    /// Spring Boot's plugin. Its BOM applies only if Spring's dependency management is enabled.
    BootPlugin,
}

/// A build script statement that can affect the version of kafka-clients.
///
/// Dependencies, constraints, BOMs and resolution rules are all reduced to this form, so that version
/// selection does not depend on Groovy or Kotlin syntax.
#[derive(Clone, Debug)]
pub(super) struct Declaration {
    /// The artifact whose version the declaration affects. For a BOM, this is kafka-clients.
    pub(super) artifact: String,
    pub(super) usage: Usage,
    pub(super) version: GradleVersion,
    /// Whether the version is declared with `strictly` or comes from an enforced platform.
    pub(super) is_strict: bool,
    pub(super) excludes_clients: bool,
    pub(super) scope: GradleScope,
}

#[derive(Clone, Debug)]
pub(super) enum GradleVersion {
    Known(ReleaseLine),
    /// The name of a library or BOM that is not in the version table.
    Unlisted(String),
    /// No version is declared, so another declaration must provide one.
    Missing,
}

/// The conditions under which a declaration applies.
#[derive(Clone, Copy, Debug)]
pub(super) struct GradleScope {
    /// Whether the declaration is for the runtime class path, rather than for tests or the compiler.
    pub(super) is_runtime: bool,
    /// Whether the declaration definitely applies. False in conditional or unrecognised code.
    pub(super) is_certain: bool,
    /// Whether the declaration comes from this project, rather than from a project that it depends on.
    pub(super) is_local: bool,
}

#[derive(Default, Debug)]
pub(super) struct Declarations {
    pub(super) all: Vec<Declaration>,
    /// The directories of the projects that this project depends on.
    pub(super) projects: Vec<(PathBuf, GradleScope)>,
    /// Those of `projects` that it uses as an enforced platform.
    pub(super) enforced_projects: Vec<PathBuf>,
    /// The project's dependencies on unrecognised artifacts, which an included build may provide.
    pub(super) artifacts: Vec<(String, GradleScope)>,
    /// Whether the project uses Spring's dependency management.
    pub(super) is_managed: bool,
}

impl Declarations {
    pub(super) fn of(sources: &GradleSources, files: &Files) -> Self {
        let mut collector = GradleCollector { sources, declarations: Self::default() };

        // Any project may apply the classes in `buildSrc`.
        let is_class = |script: &&VisibleScript| {
            script.owner.starts_with(&sources.root) && !sources.file_name(script).contains(".gradle")
        };
        for class in sources.scripts.iter().rev().filter(is_class) {
            collector.visit(class, true, false);
        }

        let directories = sources.directory.ancestors().take_while(|above| above.starts_with(&sources.root));
        let mut before_management = 0;
        for applied in GradleProject::of(&sources.directory, directories, files).scripts {
            if let Some(script) = sources
                .scripts
                .iter()
                .find(|script| sources.variables.scripts[script.index].0 == applied.path)
            {
                collector.visit(script, applied.is_own, !applied.is_conditional);
            }
            if !applied.is_own && !collector.declarations.is_managed {
                before_management = collector.declarations.all.len();
            }
        }

        // Spring's dependency management is a resolution rule too, and may override the earlier rule of a parent script.
        let Self { all, is_managed, .. } = &mut collector.declarations;
        for rule in all[..before_management].iter_mut().filter(|rule| rule.usage == Usage::Substituted) {
            rule.scope.is_certain &= !*is_managed;
        }
        collector.declarations
    }
}

struct GradleCollector<'a> {
    sources: &'a GradleSources,
    declarations: Declarations,
}

impl GradleCollector<'_> {
    /// Collects the declarations of a script. `is_own` is true if its top level configures this project.
    fn visit(&mut self, script: &VisibleScript, is_own: bool, is_certain: bool) {
        for (statement, context) in script.model.statements_for(&self.sources.directory, is_own) {
            let is_certain = is_certain && !context.is_conditional;
            let scope = GradleScope { is_runtime: !context.is_for_tests, is_certain, is_local: true };
            self.add_statement(script, statement, &context.project_paths, scope);
        }
    }

    fn add_statement(
        &mut self,
        script: &VisibleScript,
        statement: GradleStatement<'_>,
        project_paths: &[String],
        mut scope: GradleScope,
    ) {
        let first = statement.identifiers().next().unwrap_or_default();
        self.declarations.is_managed |= first == "dependencyManagement";

        let is_unapplied_plugin = statement.has_word(&["false"]) && statement.has_word(&["apply"]);
        if first == "exclude" || is_unapplied_plugin {
            return;
        }
        if statement.has_word(&["useVersion", "dependencySet"]) {
            return self.add_group_rule(script, statement, scope);
        }

        let usage = if statement.has_word(&["force", "forcedModules", "setForcedModules"])
            && !statement.has_word(&["true"])
        {
            Usage::Forced
        } else if statement.has_word(&["useTarget", "substitute"]) {
            Usage::Substituted
        } else if statement.has_word(&["mavenBom"]) {
            Usage::ImportedBom
        } else if statement.is_inside(&["dependencyManagement"]) {
            Usage::Managed
        } else {
            match first {
                "implementation" | "api" | "runtimeOnly" | "compile" | "runtime" | "id" | "alias"
                | "apply" => {}
                "compileOnly" | "compileOnlyApi" | "provided" | "annotationProcessor" | "kapt" | "ksp" => {
                    scope.is_runtime = false;
                }
                _ => scope.is_certain &= !scope.is_runtime,
            }
            let is_constraint = statement.is_inside(&["constraints"])
                || statement.has_word(&["platform", "enforcedPlatform"]);
            if is_constraint { Usage::Constraint } else { Usage::Dependency }
        };

        let declaration = Declaration {
            artifact: CLIENTS.into(),
            usage,
            version: GradleVersion::Missing,
            is_strict: statement.has_word(&["enforcedPlatform"]),
            excludes_clients: false,
            scope,
        };
        if statement.has_word(&["BOM_COORDINATES"]) {
            self.add_spring_boot_bom(&declaration);
        }
        for coordinates in self.sources.coordinates_in(script, statement) {
            self.add_coordinates(script, statement, coordinates, declaration.clone());
        }

        if !project_paths.is_empty() && !self.excludes_clients(script, statement) {
            let directories = project_paths.iter().map(|path| self.sources.root.join(path));
            if declaration.is_strict {
                self.declarations.enforced_projects.extend(directories.clone());
            }
            self.declarations.projects.extend(directories.map(|directory| (directory, scope)));
        }
    }

    fn add_coordinates(
        &mut self,
        script: &VisibleScript,
        statement: GradleStatement<'_>,
        coordinates: &Coordinates,
        mut declaration: Declaration,
    ) {
        let Coordinates { group, artifact, has_version, release_line } = coordinates;
        if artifact.is_empty() {
            return self.add_plugin(group, declaration);
        }

        let is_bom = statement.has_word(&["platform", "enforcedPlatform", "mavenBom"]);
        let has_release = release_line.as_ref().and_then(ReleaseLine::newest_release).is_some();
        let kind = ArtifactKind::of(group, artifact)
            .filter(|kind| has_release || !matches!(kind, ArtifactKind::Fork));
        if kind.is_none()
            && !self.excludes_clients(script, statement)
            && (is_bom || declaration.usage == Usage::Dependency)
        {
            self.declarations.artifacts.push((artifact.clone(), declaration.scope));
        }

        declaration.version = match kind {
            Some(kind) if kind.is_bom() != is_bom => return,
            Some(kind) => {
                let rich = ["strictly", "require", "prefer"].into_iter().find_map(|word| {
                    Some((word, statement.descendants().find_map(|inner| inner.offset_after(word))?))
                });
                let rich_evidence = rich.map(|(word, at)| {
                    let mut release_line =
                        self.sources.variables.version_after(script.index, at, kind, artifact);
                    declaration.is_strict |= word == "strictly";
                    if word == "prefer" {
                        release_line.version.insert_str(0, "+!!");
                    }
                    release_line
                });
                rich_evidence
                    .or_else(|| release_line.clone())
                    .map_or(GradleVersion::Missing, GradleVersion::Known)
            }
            None if is_bom && may_manage_clients(group, artifact) => {
                GradleVersion::Unlisted(artifact.clone())
            }
            None if is_bom || !may_depend_on_clients(group, artifact) => return,
            None if *has_version => GradleVersion::Unlisted(artifact.clone()),
            None => GradleVersion::Missing,
        };

        if let GradleVersion::Known(release_line) = &mut declaration.version {
            let is_forced = |inner: GradleStatement<'_>| {
                inner.has_word(&["force", "isForce"]) && inner.has_word(&["true"])
            };
            declaration.is_strict |=
                release_line.version.ends_with("!!") || statement.descendants().any(is_forced);
            if declaration.usage == Usage::ImportedBom {
                self.apply_property(release_line);
            }
        }

        // A versionless Micronaut library implies that Micronaut's plugin is applied, perhaps by another
        // plugin.
        if artifact.ends_with("micronaut-kafka")
            && matches!(declaration.version, GradleVersion::Missing)
            && let Some(platform) = self.micronaut_platform()
        {
            let version = GradleVersion::Known(platform);
            self.declarations.all.push(Declaration {
                usage: Usage::Constraint,
                version,
                ..declaration.clone()
            });
        }

        if !is_bom {
            declaration.artifact.clone_from(artifact);
            declaration.excludes_clients = artifact != CLIENTS && self.excludes_clients(script, statement);
        }
        self.declarations.all.push(declaration);
    }

    fn add_plugin(&mut self, id: &str, declaration: Declaration) {
        self.declarations.is_managed |= id == MANAGEMENT_PLUGIN;
        if id == SPRING_BOOT_PLUGIN {
            self.add_spring_boot_bom(&Declaration { usage: Usage::BootPlugin, ..declaration });
        } else if id.starts_with("io.micronaut.") {
            let version = self
                .micronaut_platform()
                .map_or_else(|| GradleVersion::Unlisted(id.into()), GradleVersion::Known);
            self.declarations.all.push(Declaration { usage: Usage::Constraint, version, ..declaration });
        }
    }

    /// Returns the platform that Micronaut's plugin adds, taking its version from a build variable.
    fn micronaut_platform(&self) -> Option<ReleaseLine> {
        let kind = || Some(ArtifactKind::Library(Library::named("micronaut")?));
        let names = ["micronautVersion", "libs.versions.micronaut"];
        names.iter().find_map(|name| self.sources.variables.version_in_variable(name, kind()?, "Micronaut"))
    }

    /// Adds Spring Boot's BOM with the version of its plugin, which any script may declare.
    fn add_spring_boot_bom(&mut self, declaration: &Declaration) {
        let GradleSources { scripts, aliases, boot_plugin, .. } = self.sources;
        let inline =
            scripts.iter().flat_map(|script| &script.coordinates).map(|(_, coordinates)| coordinates);
        let is_plugin = |Coordinates { group, artifact, .. }: &&Coordinates| {
            group == SPRING_BOOT_PLUGIN
                && (artifact.is_empty() || artifact.replace('.', "-").ends_with("-gradle-plugin"))
        };
        let declared = inline
            .chain(aliases.iter().map(|alias| &alias.coordinates))
            .filter(is_plugin)
            .find_map(|plugin| plugin.release_line.clone());
        let plugin = boot_plugin.clone().or(declared);

        let version =
            plugin.map_or(GradleVersion::Unlisted(SPRING_BOOT_PLUGIN.into()), |mut release_line| {
                if declaration.usage != Usage::Constraint {
                    self.apply_property(&mut release_line);
                }
                GradleVersion::Known(release_line)
            });
        self.declarations.all.push(Declaration { version, ..declaration.clone() });
    }

    /// Overrides a BOM's Kafka version with a project property, as Spring's dependency management does.
    fn apply_property(&self, bom: &mut ReleaseLine) {
        let library = bom.framework.as_ref().and_then(|framework| Library::named(framework.library));
        let Some(name) = library.map_or(Some("kafka.version"), |library| library.property) else { return };

        let GradleSources { scripts, variables, .. } = self.sources;
        let assigned = scripts.iter().find_map(|script| {
            memchr::memmem::find(self.sources.script(script).text().as_bytes(), name.as_bytes())?;
            let literals = self.sources.script(script).literals();
            let is_in_assignment = |at| {
                let statement = script.model.statements.innermost_at(at);
                statement.is_some_and(|statement| statement.has_word(&["ext", "extra", "set"]))
            };
            let key =
                literals.iter().find(|literal| literal.text == name && is_in_assignment(literal.start))?;
            Some(variables.version_after(script.index, key.end, ArtifactKind::Clients, CLIENTS))
        });

        let literal = variables
            .version_in_variable(name, ArtifactKind::Clients, CLIENTS)
            .filter(|release_line| release_line.path.extension() != Some("toml".as_ref()));
        if let Some(release_line) = literal.or(assigned) {
            *bom = release_line;
        }
    }

    /// Records a rule that sets the version of a whole group: Spring's `dependencySet`, or `if
    /// (requested.group == "org.apache.kafka") useVersion("3.9.1")`.
    fn add_group_rule(
        &mut self,
        script: &VisibleScript,
        statement: GradleStatement<'_>,
        mut scope: GradleScope,
    ) {
        let conditions: Vec<_> = statement.ancestors().filter(|block| block.has_word(&["if"])).collect();
        let heads = || conditions.iter().chain([&statement]);
        let end = statement.offset_after("useVersion");
        let names: Vec<_> = heads()
            .flat_map(|head| {
                let span = head.head_span();
                self.sources.literals(script, span.start..span.end.min(end.unwrap_or(usize::MAX)))
            })
            .collect();
        if !names.iter().any(|name| name.starts_with(KAFKA_GROUP) || name.starts_with("kafka")) {
            return;
        }

        scope.is_certain &= end.is_some()
            && names.iter().all(|name| [KAFKA_GROUP, CLIENTS].contains(name))
            && !heads().any(|head| head.head().contains('!'));

        let at = end.or_else(|| statement.offset_after("version")).unwrap_or(statement.span().start);
        let version = self.sources.variables.version_after(script.index, at, ArtifactKind::Clients, CLIENTS);
        self.declarations.all.push(Declaration {
            artifact: CLIENTS.into(),
            usage: if end.is_some() { Usage::Substituted } else { Usage::Managed },
            version: GradleVersion::Known(version),
            is_strict: false,
            excludes_clients: false,
            scope,
        });
    }

    fn excludes_clients(&self, script: &VisibleScript, dependency: GradleStatement<'_>) -> bool {
        dependency.descendants().any(|inner| {
            if inner.has_word(&["transitive", "isTransitive"]) && inner.has_word(&["false"]) {
                return true;
            }
            if !inner.has_word(&["exclude"]) {
                return false;
            }
            let names = self.sources.literals(script, inner.head_span());
            !names.is_empty() && names.iter().all(|name| [KAFKA_GROUP, CLIENTS, "*"].contains(name))
        })
    }
}
