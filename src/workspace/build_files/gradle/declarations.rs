//! Collects the statements about Kafka's version that apply to one Gradle project.

use std::path::PathBuf;

use super::{
    sources::{Parsed, Sources, names},
    statements::Statement,
};
use crate::{
    base::source::file_name,
    workspace::build_files::{
        coordinates::Coordinates,
        evidence::{Evidence, Kind},
        libraries::{
            CLIENTS, KAFKA_GROUP, Library, SPRING_BOOT_PLUGIN, may_depend_on_clients, may_manage_clients,
        },
    },
};

const MANAGEMENT_PLUGIN: &str = "io.spring.dependency-management";

/// How a statement affects the version of an artifact.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Usage {
    Dependency,
    /// A constraint or a platform: it requests a version without adding the artifact.
    Constraint,
    /// `resolutionStrategy.force`.
    Forced,
    /// `useVersion`, `useTarget` or `substitute`.
    Substituted,
    /// `dependency` in Spring's `dependencyManagement`.
    Managed,
    /// `mavenBom` in Spring's `dependencyManagement`.
    ImportedBom,
    /// Spring Boot's plugin, whose BOM needs Spring's dependency management.
    BootPlugin,
}

#[derive(Clone, Debug)]
pub(super) struct Declaration {
    /// The artifact whose version it affects. That is kafka-clients for a BOM.
    pub(super) artifact: String,
    pub(super) usage: Usage,
    pub(super) version: Version,
    /// Whether it is `strictly` or an enforced platform.
    pub(super) is_strict: bool,
    pub(super) excludes_clients: bool,
    pub(super) scope: Scope,
}

#[derive(Clone, Debug)]
pub(super) enum Version {
    Known(Evidence),
    /// The name of a library or BOM that is not in the table.
    Unlisted(String),
    /// Something else has to provide it.
    Missing,
}

/// Where a statement applies.
#[derive(Clone, Copy, Debug)]
pub(super) struct Scope {
    /// Whether it is for the runtime class path, rather than for tests or the compiler.
    pub(super) is_runtime: bool,
    /// False under a condition, and in code that is not understood.
    pub(super) is_certain: bool,
    /// False if it comes from a project that this one depends on.
    pub(super) is_own: bool,
}

#[derive(Default, Debug)]
pub(super) struct Declarations {
    pub(super) all: Vec<Declaration>,
    /// The directories of the projects that it depends on.
    pub(super) projects: Vec<(PathBuf, Scope)>,
    /// The other artifacts that it depends on. An included build may provide them.
    pub(super) artifacts: Vec<(String, Scope)>,
    /// Whether it uses Spring's dependency management.
    pub(super) is_managed: bool,
}

impl Declarations {
    pub(super) fn of(sources: &Sources) -> Self {
        let mut collector = Collector { sources, found: Self::default(), visited: Vec::new() };
        for script in sources.scripts.iter().rev().filter(|script| script.owner.starts_with(&sources.root)) {
            let path = &sources.variables.scripts[script.index].0;
            let name = sources.file_name(script).trim_end_matches(".kts");
            match name.strip_suffix(".gradle") {
                Some(stem)
                    if path.parent() == Some(&script.owner)
                        && ["build", file_name(&script.owner)].contains(&stem) =>
                {
                    collector.visit(script, script.owner == sources.directory, true);
                }
                Some(_) => {}
                // Any project may apply the classes in `buildSrc`.
                None => collector.visit(script, true, false),
            }
        }
        collector.found
    }
}

struct Collector<'a> {
    sources: &'a Sources,
    found: Declarations,
    visited: Vec<(usize, bool)>,
}

impl Collector<'_> {
    /// `is_own` says whether the script's top level configures this project, rather than one of its parents.
    fn visit(&mut self, script: &Parsed, is_own: bool, is_certain: bool) {
        if self.visited.contains(&(script.index, is_own)) {
            return;
        }
        self.visited.push((script.index, is_own));
        let sources = self.sources;
        for statement in script.statements.iter() {
            let scope = self
                .scope(script, statement, is_own)
                .map(|scope| Scope { is_certain: scope.is_certain && is_certain, ..scope });
            if statement.has_word(&["apply", "id"]) && !statement.has_word(&["false"]) {
                for name in sources.literals(script, statement.head_span()) {
                    let name = name.rsplit('/').next().unwrap_or(name);
                    let applied = sources.scripts.iter().find(|other| {
                        let file = sources.file_name(other);
                        file == name || file.trim_end_matches(".kts").strip_suffix(".gradle") == Some(name)
                    });
                    if let Some(applied) = applied {
                        self.visit(
                            applied,
                            scope.is_some(),
                            scope.map_or(is_certain, |scope| scope.is_certain),
                        );
                    }
                }
            }
            if let Some(scope) = scope {
                self.add_statement(script, statement, scope);
            }
        }
    }

    /// `None` if the blocks around a statement are for another project or for the build itself.
    fn scope(&self, script: &Parsed, statement: Statement<'_>, is_own: bool) -> Option<Scope> {
        let (mut applies, mut is_certain) = (None, true);
        for block in statement.blocks() {
            match block.words().next().unwrap_or_default() {
                "buildscript" | "pluginManagement" => return None,
                "allprojects" => applies = applies.or(Some(true)),
                "subprojects" => applies = applies.or(Some(!is_own)),
                "configure" if !block.head().contains('<') => {
                    (applies, is_certain) = (applies.or(Some(true)), false);
                }
                "project" if block.head().contains('"') && !block.head().contains('.') => {
                    let paths = self.sources.literals(script, block.head_span());
                    applies = applies.or(Some(
                        paths.iter().any(|path| self.sources.directory.ends_with(project_path(path))),
                    ));
                }
                // The condition of a rule selects the dependency.
                "if" if block.is_inside(&["eachDependency"]) => {}
                "if" | "else" | "when" | "switch" => is_certain = false,
                _ => {}
            }
        }
        let is_test = |word: &str| word.starts_with("test") || word.contains("Test");
        let is_runtime = !statement.blocks().flat_map(Statement::words).any(is_test)
            && !statement.words().take_while(|word| *word != "libs").take(2).any(is_test);
        applies.unwrap_or(is_own).then_some(Scope { is_runtime, is_certain, is_own: true })
    }

    fn add_statement(&mut self, script: &Parsed, statement: Statement<'_>, mut scope: Scope) {
        let first = statement.words().next().unwrap_or_default();
        self.found.is_managed |= first == "dependencyManagement";
        let usage = if first == "exclude" || statement.has_word(&["false"]) && statement.has_word(&["apply"])
        {
            return;
        } else if statement.has_word(&["useVersion", "dependencySet"]) {
            return self.add_group_rule(script, statement, scope);
        } else if statement.has_word(&["force", "forcedModules", "setForcedModules"])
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
            version: Version::Missing,
            is_strict: statement.has_word(&["enforcedPlatform"]),
            excludes_clients: false,
            scope,
        };
        if statement.has_word(&["BOM_COORDINATES"]) {
            self.add_boot(&declaration);
        }
        for coordinates in self.sources.named_in(script, statement) {
            self.add_coordinates(script, statement, coordinates, declaration.clone());
        }
        if statement.is_inside(&["dependencies"])
            && statement.has_word(&["project", "projects"])
            && !self.excludes_clients(script, statement)
        {
            let written =
                self.sources.literals(script, statement.head_span()).first().map(|path| project_path(path));
            let accessor =
                names(statement).find_map(|name| name.strip_prefix("projects.")).map(accessor_path);
            self.found
                .projects
                .extend(accessor.or(written).map(|path| (self.sources.root.join(path), scope)));
        }
    }

    fn add_coordinates(
        &mut self,
        script: &Parsed,
        statement: Statement<'_>,
        coordinates: &Coordinates,
        mut declaration: Declaration,
    ) {
        let Coordinates { group, artifact, has_version, evidence } = coordinates;
        if artifact.is_empty() {
            return self.add_plugin(group, declaration);
        }
        let is_bom = statement.has_word(&["platform", "enforcedPlatform", "mavenBom"]);
        let has_release = evidence.as_ref().is_some_and(|one| one.newest().is_some());
        let kind = Kind::of(group, artifact).filter(|kind| has_release || !matches!(kind, Kind::Fork));
        if kind.is_none()
            && !self.excludes_clients(script, statement)
            && (is_bom || declaration.usage == Usage::Dependency)
        {
            self.found.artifacts.push((artifact.clone(), declaration.scope));
        }
        declaration.version = match (kind, evidence) {
            (Some(kind), _) if kind.is_bom() != is_bom => return,
            (Some(kind), _) => {
                let rich = ["strictly", "require", "prefer"].into_iter().find_map(|word| {
                    Some((word, statement.descendants().find_map(|inner| inner.end_of(word))?))
                });
                let own = rich.map(|(word, at)| {
                    let mut evidence = self.sources.variables.version_after(script.index, at, kind, artifact);
                    declaration.is_strict |= word == "strictly";
                    evidence.version.insert_str(0, if word == "prefer" { "+!!" } else { "" });
                    evidence
                });
                own.or_else(|| evidence.clone()).map_or(Version::Missing, Version::Known)
            }
            _ if is_bom && may_manage_clients(group, artifact) => Version::Unlisted(artifact.clone()),
            _ if is_bom || !may_depend_on_clients(group, artifact) => return,
            _ if *has_version => Version::Unlisted(artifact.clone()),
            _ => Version::Missing,
        };
        if let Version::Known(evidence) = &mut declaration.version {
            let is_forced =
                |inner: Statement<'_>| inner.has_word(&["force", "isForce"]) && inner.has_word(&["true"]);
            declaration.is_strict |=
                evidence.version.ends_with("!!") || statement.descendants().any(is_forced);
            if declaration.usage == Usage::ImportedBom {
                self.apply_property(evidence);
            }
        }
        // Without a version, Micronaut's library shows that its plugin is applied, perhaps by another plugin.
        if artifact.ends_with("micronaut-kafka")
            && matches!(declaration.version, Version::Missing)
            && let Some(platform) = self.micronaut_platform()
        {
            let version = Version::Known(platform);
            self.found.all.push(Declaration { usage: Usage::Constraint, version, ..declaration.clone() });
        }
        if !is_bom {
            declaration.artifact.clone_from(artifact);
            declaration.excludes_clients = artifact != CLIENTS && self.excludes_clients(script, statement);
        }
        self.found.all.push(declaration);
    }

    fn add_plugin(&mut self, id: &str, declaration: Declaration) {
        self.found.is_managed |= id == MANAGEMENT_PLUGIN;
        if id == SPRING_BOOT_PLUGIN {
            self.add_boot(&Declaration { usage: Usage::BootPlugin, ..declaration });
        } else if id.starts_with("io.micronaut.") {
            let version =
                self.micronaut_platform().map_or_else(|| Version::Unlisted(id.into()), Version::Known);
            self.found.all.push(Declaration { usage: Usage::Constraint, version, ..declaration });
        }
    }

    /// The platform that Micronaut's plugin adds, in the version that a variable names.
    fn micronaut_platform(&self) -> Option<Evidence> {
        let kind = || Some(Kind::Library(Library::named("micronaut")?));
        let names = ["micronautVersion", "libs.versions.micronaut"];
        names.iter().find_map(|name| self.sources.variables.version_in(name, kind()?, "Micronaut"))
    }

    /// Adds Spring Boot's BOM in the version of its plugin, which any script may name.
    fn add_boot(&mut self, declaration: &Declaration) {
        let Sources { scripts, aliases, .. } = self.sources;
        let written = scripts.iter().flat_map(|script| &script.coordinates).map(|(_, one)| one);
        let plugin = written.chain(aliases.iter().map(|alias| &alias.coordinates)).find_map(|one| {
            let is_plugin = one.group == SPRING_BOOT_PLUGIN
                && ["", "spring-boot-gradle-plugin"].contains(&&*one.artifact);
            one.evidence.clone().filter(|_| is_plugin)
        });
        let version = plugin.map_or(Version::Unlisted(SPRING_BOOT_PLUGIN.into()), |mut evidence| {
            if declaration.usage != Usage::Constraint {
                self.apply_property(&mut evidence);
            }
            Version::Known(evidence)
        });
        self.found.all.push(Declaration { version, ..declaration.clone() });
    }

    /// Spring's dependency management lets a project property replace that of a BOM.
    fn apply_property(&self, bom: &mut Evidence) {
        let library = bom.framework.as_ref().and_then(|framework| Library::named(framework.library));
        let Some(name) = library.map_or(Some("kafka.version"), |library| library.property) else { return };
        let Sources { scripts, variables, .. } = self.sources;
        let assigned = scripts.iter().find_map(|script| {
            let literals = self.sources.script(script).literals();
            let statement =
                |at| script.statements.at(at).filter(|one| one.has_word(&["ext", "extra", "set"]));
            let key =
                literals.iter().find(|literal| literal.text == name && statement(literal.start).is_some())?;
            Some(variables.version_after(script.index, key.end, Kind::Clients, CLIENTS))
        });
        let literal = variables
            .version_in(name, Kind::Clients, CLIENTS)
            .filter(|one| one.path.extension() != Some("toml".as_ref()));
        if let Some(evidence) = literal.or(assigned) {
            *bom = evidence;
        }
    }

    /// `if (requested.group == "org.apache.kafka") useVersion("3.9.1")`, and Spring's `dependencySet`.
    fn add_group_rule(&mut self, script: &Parsed, statement: Statement<'_>, mut scope: Scope) {
        let conditions: Vec<_> = statement.blocks().filter(|block| block.has_word(&["if"])).collect();
        let heads = || conditions.iter().chain([&statement]);
        let end = statement.end_of("useVersion");
        let names: Vec<_> = heads()
            .flat_map(|one| {
                self.sources.literals(
                    script,
                    one.head_span().start..one.head_span().end.min(end.unwrap_or(usize::MAX)),
                )
            })
            .collect();
        if !names.iter().any(|name| name.starts_with(KAFKA_GROUP) || name.starts_with("kafka")) {
            return;
        }
        scope.is_certain &= end.is_some()
            && names.iter().all(|name| [KAFKA_GROUP, CLIENTS].contains(name))
            && !heads().any(|one| one.head().contains('!'));
        let at = end.or_else(|| statement.end_of("version")).unwrap_or(statement.span().start);
        self.found.all.push(Declaration {
            artifact: CLIENTS.into(),
            usage: if end.is_some() { Usage::Substituted } else { Usage::Managed },
            version: Version::Known(self.sources.variables.version_after(
                script.index,
                at,
                Kind::Clients,
                CLIENTS,
            )),
            is_strict: false,
            excludes_clients: false,
            scope,
        });
    }

    fn excludes_clients(&self, script: &Parsed, dependency: Statement<'_>) -> bool {
        dependency.descendants().any(|inner| {
            let names = || self.sources.literals(script, inner.head_span());
            inner.has_word(&["transitive", "isTransitive"]) && inner.has_word(&["false"])
                || inner.has_word(&["exclude"])
                    && !names().is_empty()
                    && names().iter().all(|name| [KAFKA_GROUP, CLIENTS, "*"].contains(name))
        })
    }
}

/// The default directory of the project `:a:b`.
pub(super) fn project_path(path: &str) -> String {
    path.trim_start_matches(':').replace(':', "/")
}

/// The default directory of `projects.common.kafkaClient`.
fn accessor_path(accessor: &str) -> String {
    let mut path = String::new();
    for char in accessor.chars() {
        path.extend(char.is_uppercase().then_some('-'));
        path.push(if char == '.' { '/' } else { char.to_ascii_lowercase() });
    }
    path
}
