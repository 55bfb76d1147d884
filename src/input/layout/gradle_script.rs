//! Reads the dependencies and plugins that a Gradle build script declares, and the projects that get them.

use std::{path::Path, sync::Arc};

use super::{
    dependency::Dependency,
    script::{Comments, Script, ScriptLiteral},
    statements::{GradleStatement, Statements},
};
use crate::input::assembly::Files;

/// The words that mark a statement which names a source set of tests, as in
/// `testClassesDirs = sourceSets.e2e.output.classesDirs`.
pub(super) const TEST_TASK_WORDS: [&str; 4] =
    ["testClassesDir", "testClassesDirs", "setTestClassesDirs", "JvmTestSuite"];

/// The declarations of one `build.gradle` or `build.gradle.kts`.
#[derive(Debug, Default)]
pub(crate) struct GradleScript {
    pub(crate) text: Arc<Script>,
    pub(crate) statements: Statements,
    /// The scope of each statement, or `None` if it configures the build itself.
    scopes: Vec<Option<StatementScope>>,
    pub(crate) dependencies: Vec<(Projects, Dependency)>,
    /// The coordinates that are assigned to a variable or a map key, with its name.
    pub(crate) variables: Vec<(String, Dependency)>,
    /// The ids of the plugins that the script applies.
    pub(super) plugins: Vec<(Projects, String)>,
    /// The paths of the scripts that it applies with `apply from`. A path that is not a literal is empty.
    pub(super) applied_scripts: Vec<(Projects, String)>,
    /// The plugins and scripts that it applies only under a condition.
    pub(super) conditional: Vec<String>,
    pub(super) has_compile_only_project: bool,
    /// Whether the script calls `expand`, which runs files through a template engine.
    pub(super) expands_files: bool,
    /// The names in the statements that give tests to a `Test` task or declare a test suite.
    pub(super) test_source_sets: Vec<(Projects, String)>,
}

/// The projects and the code that a statement applies to.
#[derive(Clone, Debug)]
pub(crate) struct StatementScope {
    projects: Projects,
    pub(crate) is_conditional: bool,
    pub(crate) is_for_tests: bool,
    /// The default directories of the projects that it adds as dependencies.
    pub(crate) project_paths: Vec<String>,
}

/// The projects that a statement configures.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Projects {
    Own,
    Subprojects,
    All,
    Named(String),
}

impl Projects {
    /// Whether these include the project in `module`. `is_own` is true if the script is in that directory.
    pub(crate) fn include(&self, module: &Path, is_own: bool) -> bool {
        match self {
            Self::Own => is_own,
            Self::Subprojects => !is_own,
            Self::All => true,
            Self::Named(path) => module.ends_with(path),
        }
    }
}

/// A statement with the string literals that come before its first block.
#[derive(Clone, Copy)]
struct Call<'a> {
    statement: GradleStatement<'a>,
    literals: &'a [ScriptLiteral<'a>],
}

impl GradleScript {
    /// Returns the script in a file. One that cannot be read is empty.
    pub(crate) fn of(path: &Path, files: &Files) -> Arc<Self> {
        files.cached(path, || files.scan(path).map_or_default(|file| Self::parse(&file.whole_text())))
    }

    /// Returns the statements that configure `module`. `is_own` is true if the top level does.
    pub(crate) fn statements_for(
        &self,
        module: &Path,
        is_own: bool,
    ) -> impl Iterator<Item = (GradleStatement<'_>, &StatementScope)> {
        self.statements.iter().zip(&self.scopes).filter_map(move |(statement, scope)| {
            Some((statement, scope.as_ref().filter(|scope| scope.projects.include(module, is_own))?))
        })
    }

    pub(crate) fn parse(text: &str) -> Self {
        let script = Script::new(text, Comments::Slashes);
        let statements = Statements::new(script.masked_text());
        let literals = script.literals();

        let mut parsed = Self::default();
        for statement in statements.iter() {
            let call = Call::new(statement, &literals);
            let scope = call.scope(script.text());
            parsed.scopes.push(scope.clone());
            if let Some(scope) = scope
                && !statement.is_inside(&["dependencyManagement", "constraints"])
            {
                parsed.add_declarations(call, &scope);
            }
        }
        Self { text: script.into(), statements, ..parsed }
    }

    /// Records the plugins, scripts, test source sets, dependencies and variables that one statement declares.
    fn add_declarations(&mut self, call: Call<'_>, scope: &StatementScope) {
        let statement = call.statement;
        let projects = &scope.projects;

        if scope.is_conditional && statement.has_word(&["apply"]) {
            self.conditional.extend(call.literals.iter().map(|literal| literal.text.to_owned()));
        }
        // `apply false` declares a plugin without applying it.
        if !statement.has_word(&["false"]) {
            let plugin = ["id", "plugin", "apply"].into_iter().find_map(|word| call.argument(word));
            self.plugins.extend(plugin.map(|id| (projects.clone(), id.to_owned())));
        }
        if statement.has_word(&["apply"]) && statement.has_word(&["from"]) {
            let path = call.literals.last().map_or("", |literal| literal.text);
            self.applied_scripts.push((projects.clone(), path.to_owned()));
        }

        self.has_compile_only_project |=
            statement.has_word(&["compileOnly"]) && statement.has_word(&["project", "projects"]);
        self.expands_files |= statement.has_word(&["expand"]);
        if statement.has_word(&TEST_TASK_WORDS) {
            let names = statement.identifiers().chain(call.literals.iter().map(|literal| literal.text));
            self.test_source_sets.extend(names.map(|name| (projects.clone(), name.to_owned())));
        }

        if !call.declares_dependencies() {
            self.variables.extend(call.literals.iter().filter_map(|literal| {
                Some((call.word_before(literal)?.to_owned(), Dependency::from_coordinates(literal.text)?))
            }));
        } else if !scope.is_for_tests {
            let declared = call.dependencies().into_iter();
            self.dependencies.extend(declared.map(|dependency| (projects.clone(), dependency)));
        }
    }
}

fn first_word(statement: GradleStatement<'_>) -> &str {
    statement.identifiers().next().unwrap_or_default()
}

fn is_control_flow(statement: GradleStatement<'_>) -> bool {
    matches!(first_word(statement), "if" | "else" | "for" | "when" | "switch" | "try")
}

/// Returns the projects that a statement configures, and whether that depends on a condition. Returns `None` if it
/// configures the build itself. `text` is the script with its strings.
fn configured_projects(statement: GradleStatement<'_>, text: &str) -> Option<(Projects, bool)> {
    let mut innermost = None;
    let mut is_conditional = false;
    for block in statement.ancestors() {
        // In a resolution rule, the condition only selects the dependency.
        is_conditional |= match first_word(block) {
            "if" => !block.is_inside(&["eachDependency"]),
            word => matches!(word, "else" | "when" | "switch"),
        };

        let projects = match (first_word(block), text[block.head_span()].split(['"', '\'']).nth(1)) {
            ("buildscript" | "pluginManagement", _) => return None,
            ("subprojects", _) => Projects::Subprojects,
            ("allprojects", _) => Projects::All,
            // `configure(javaProjects)` may select any project, whereas `configure<Extension>` selects none.
            ("configure", _) if !block.head().contains('<') => {
                is_conditional = true;
                Projects::All
            }
            ("project", Some(path)) if !block.head().starts_with("project.") => {
                Projects::Named(project_path(path))
            }
            _ => continue,
        };
        innermost.get_or_insert(projects);
    }
    Some((innermost.unwrap_or(Projects::Own), is_conditional))
}

/// Converts a project path such as `:a:b` to its default directory.
pub(crate) fn project_path(path: &str) -> String {
    path.trim_start_matches(':').replace(':', "/")
}

/// Converts a project accessor, as in `projects.common.kafkaClient`, to its default directory.
fn accessor_path(accessor: &str) -> String {
    let mut path = String::new();
    for char in accessor.chars() {
        if char.is_uppercase() {
            path.push('-');
        }
        path.push(if char == '.' { '/' } else { char.to_ascii_lowercase() });
    }
    path
}

impl<'a> Call<'a> {
    fn new(statement: GradleStatement<'a>, script_literals: &'a [ScriptLiteral<'a>]) -> Self {
        let span = statement.head_span();
        let position = |at| script_literals.partition_point(|literal| literal.start < at);
        Self { statement, literals: &script_literals[position(span.start)..position(span.end)] }
    }

    /// Returns the last identifier before a literal, such as `group` in `group: 'org.apache.kafka'`.
    fn word_before(self, literal: &ScriptLiteral<'_>) -> Option<&'a str> {
        let before = self.statement.head().get(..literal.start - self.statement.span().start)?;
        before.rsplit(|c: char| !c.is_alphanumeric() && c != '_').find(|word| !word.is_empty())
    }

    fn argument(self, name: &str) -> Option<&'a str> {
        self.literals
            .iter()
            .find(|literal| self.word_before(literal) == Some(name))
            .map(|literal| literal.text)
    }

    fn scope(self, text: &str) -> Option<StatementScope> {
        let (projects, is_conditional) = configured_projects(self.statement, text)?;
        let project_paths = if self.declares_dependencies() { self.project_paths() } else { Vec::new() };
        Some(StatementScope { projects, is_conditional, is_for_tests: self.is_for_tests(), project_paths })
    }

    /// Whether its configuration or a block around it is that of tests, such as `testImplementation`.
    fn is_for_tests(self) -> bool {
        let Self { statement, literals } = self;
        // A configuration may be named by a string, as in `"testImplementation"(…)` and `add("testImplementation", …)`.
        let is_quoted = statement.head().starts_with('"') || statement.has_word(&["add"]);
        let quoted_name = if is_quoted { literals.first().map(|literal| literal.text) } else { None };
        let configuration = quoted_name.or(statement.dotted_names().next()).unwrap_or_default();

        let blocks = statement
            .ancestors()
            .filter(|block| !is_control_flow(*block) && first_word(*block) != "configure");
        let mut names = configuration.split('.').take(2).chain(blocks.flat_map(GradleStatement::identifiers));
        names.any(|name| name.starts_with("test") || name.contains("Test"))
    }

    fn project_paths(self) -> Vec<String> {
        let inline = self
            .literals
            .iter()
            .filter(|literal| matches!(self.word_before(literal), Some("project" | "path")));
        let accessors = self.statement.dotted_names().filter_map(|name| name.strip_prefix("projects."));
        inline.map(|literal| project_path(literal.text)).chain(accessors.map(accessor_path)).collect()
    }

    /// Whether the statement is directly in a `dependencies` block, is a call such as `dependencies.add(…)`, or
    /// substitutes a project for a library.
    fn declares_dependencies(self) -> bool {
        let statement = self.statement;
        let is_call = statement.head().contains("dependencies.") && statement.head_span() == statement.span();
        let is_substitution = || statement.has_word(&["substitute"]) && statement.head().contains("project(");
        let is_entry_of_block = || {
            let block = statement.ancestors().find(|block| !is_control_flow(*block));
            block.is_some_and(|block| block.has_word(&["dependencies"]))
                && !matches!(first_word(statement), "def" | "val" | "var" | "String")
        };
        is_call || is_substitution() || is_entry_of_block()
    }

    /// Returns the dependencies that the statement adds. A platform only manages versions, unless
    /// it is one of the project's own.
    fn dependencies(self) -> Vec<Dependency> {
        let Self { statement, literals } = self;
        if statement.has_word(&["platform", "enforcedPlatform"])
            && !statement.has_word(&["project", "projects"])
        {
            return Vec::new();
        }

        let mut declared: Vec<_> =
            literals.iter().filter_map(|literal| self.dependency_in(literal)).collect();
        let projects = self.project_paths();
        declared.extend(
            projects.iter().filter_map(|path| Some(Dependency::Project(path.rsplit('/').next()?.into()))),
        );

        // The first name is that of the configuration, unless a string names it.
        let names: Vec<_> =
            statement.dotted_names().skip(usize::from(!statement.head().starts_with('"'))).collect();
        let aliases =
            names.iter().filter(|name| name.starts_with("libs.") && !name.starts_with("libs.versions."));
        declared.extend(aliases.map(|name| Dependency::Unresolved((*name).into())));

        if declared.is_empty() && !is_control_flow(statement) {
            let words = names.into_iter().chain(literals.iter().map(|literal| literal.text));
            declared.extend(words.map(|word| Dependency::Unresolved(word.into())));
        }
        declared
    }

    fn dependency_in(self, literal: &ScriptLiteral<'_>) -> Option<Dependency> {
        let library = |group: &str, artifact: &str| Dependency::Library {
            group: group.into(),
            artifact: artifact.into(),
        };
        match self.word_before(literal).unwrap_or_default() {
            "project" | "path" => None,
            "name" => Some(library(self.argument("group").unwrap_or_default(), literal.text)),
            "kotlin" => Some(library("org.jetbrains.kotlin", literal.text)),
            _ => Dependency::from_coordinates(literal.text),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dependencies(text: &str) -> String {
        let describe = |(_, dependency): &(Projects, Dependency)| match dependency {
            Dependency::Library { group, artifact } => format!("{group}:{artifact}"),
            Dependency::Project(name) => format!(":{name}"),
            Dependency::Unresolved(name) => format!("?{name}"),
        };
        GradleScript::parse(text).dependencies.iter().map(describe).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn reads_each_notation_of_a_dependency() {
        for (statement, expected) in [
            ("implementation 'a.b:c:1', 'd:e'", "a.b:c d:e"),
            ("implementation(\"a:b:${property(\"v\")}\") { exclude(group = \"x\", module = \"y\") }", "a:b"),
            ("api group: 'a', name: 'b', version: v", "a:b"),
            ("api(project(\":libraries:events\"))", ":events"),
            ("api project(path: ':events', configuration: 'shadow')", ":events"),
            ("api(projects.libraries.orderEvents)", ":order-events"),
            ("implementation(libs.spring.kafka)", "?libs.spring.kafka"),
            ("implementation deps.kafka", "?deps.kafka"),
            ("implementation(kotlin(\"reflect\"))", "org.jetbrains.kotlin:reflect"),
            ("if (withBus) {\n runtimeOnly 'a:b'\n}", "a:b"),
            ("\"implementation\"(\"a:b\")", "a:b"),
            ("testImplementation 'a:b'\n\"integrationTestImplementation\"(\"a:b\")", ""),
            ("implementation platform('a:bom:1')\nconstraints { api 'a:b:1' }", ""),
            ("// none\rapi 'a:b'\rtestImplementation 'c:d'", "a:b"),
            ("// api 'a:b'\n/* api 'c:d' */", ""),
        ] {
            assert_eq!(dependencies(&format!("dependencies {{\n{statement}\n}}")), expected, "{statement}");
        }
        assert_eq!(dependencies("buildscript { dependencies { classpath 'a:b:1' } }"), "");
    }
}
