//! Loads the scripts, properties and version catalogues that are visible to a Gradle project.

use std::{
    ops::Range,
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::HashMap;

use super::catalog;
use super::settings::SettingsScript;
use crate::{
    base::source::file_name,
    input::layout::{
        Catalog, GRADLE_SETTINGS, GradleScript, GradleStatement, PLUGIN_SOURCES, Script,
        parse_gradle_properties,
    },
    workspace::build_files::release_line::ReleaseLine,
    workspace::build_files::{
        coordinates::{Coordinates, Scripts},
        files::BuildFileCache,
    },
};

/// The build files visible to one Gradle project: those in its directory and in each ancestor. The nearest
/// come first, so their definitions take precedence.
pub(super) struct GradleSources {
    pub(super) directory: PathBuf,
    /// The directory of the settings file.
    pub(super) root: PathBuf,
    pub(super) variables: Scripts,
    /// The scripts in the project's directory, followed by those in its ancestors.
    pub(super) scripts: Vec<VisibleScript>,
    /// The named dependency coordinates defined in version catalogues and variables.
    pub(super) aliases: Vec<Alias>,
    /// The version that a rule in the settings script gives Spring Boot's plugin. It overrides a declared one.
    pub(super) boot_plugin: Option<ReleaseLine>,
}

pub(super) struct VisibleScript {
    /// The script's index in [`GradleSources::variables`].
    pub(super) index: usize,
    /// The directory of the project that the script belongs to.
    pub(super) owner: PathBuf,
    pub(super) model: Arc<GradleScript>,
    /// The coordinates that are not assigned to a variable, by offset.
    pub(super) coordinates: Vec<(usize, Coordinates)>,
}

#[derive(Clone, Debug)]
pub(super) struct Alias {
    /// A catalogue accessor such as `libs.kafka.clients`, or the last part of a variable's name.
    pub(super) name: String,
    pub(super) owner: PathBuf,
    pub(super) coordinates: Coordinates,
}

/// The parsed files of each directory. All projects below a directory share them.
#[derive(Debug, Default)]
pub(super) struct Directories(HashMap<PathBuf, GradleDirectory>);

#[derive(Debug, Default)]
struct GradleDirectory {
    /// The directory's scripts, followed by its properties and catalogues.
    variables: Scripts,
    scripts: Vec<ParsedScript>,
    aliases: Vec<Alias>,
    boot_plugin: Option<ReleaseLine>,
}

/// The parts of a script that are the same for every project.
#[derive(Clone, Debug)]
struct ParsedScript {
    model: Arc<GradleScript>,
    /// The offsets of the literals that may be coordinates. A settings file has many others, one for each project.
    candidates: Arc<[usize]>,
}

impl GradleDirectory {
    fn read(owner: &Path, files: &mut BuildFileCache) -> Self {
        let mut variables = Scripts::default();
        let paths = scripts_in(owner, files);
        let models: Vec<_> = paths.iter().map(|path| GradleScript::of(path, &files.layout)).collect();
        variables.scripts.extend(paths.into_iter().zip(models.iter().map(|model| Arc::clone(&model.text))));
        let parse =
            |(index, model)| ParsedScript { model, candidates: variables.candidate_offsets(index).into() };
        let scripts: Vec<_> = models.into_iter().enumerate().map(parse).collect();

        let mut settings = variables.scripts.clone();
        settings.retain(|(_, script)| script.text().contains("versionCatalogs"));
        let is_overridden =
            |name: &str| settings.iter().any(|(_, script)| script.assigned_literals(name).next().is_some());

        let mut assign = |path: &Path, rows: Vec<(usize, String, String)>| {
            variables.add_variables(path, rows.iter().map(|(line, name, value)| (*line, &**name, &**value)));
        };
        let path = owner.join("gradle.properties");
        if let Some(text) = files.text(&path) {
            assign(&path, parse_gradle_properties(&text));
        }

        let mut aliases = Vec::new();
        let to_alias = |(name, coordinates)| Alias { name, owner: owner.into(), coordinates };
        for path in catalogs_in(owner, files) {
            let Some(text) = files.text(&path) else { continue };
            let parsed = Catalog::of(&path, &files.layout);
            assign(&path, catalog::versions(&parsed, &text));
            aliases.extend(catalog::read(&parsed, &path, &text, is_overridden).into_iter().map(to_alias));
        }

        let mut boot_plugin = None;
        for (index, ParsedScript { model, .. }) in scripts.iter().enumerate() {
            let script = SettingsScript { model, variables: &variables, index };
            let entries = script.catalog_entries();
            aliases.retain(|alias| entries.iter().all(|(name, _)| *name != alias.name));
            aliases.extend(entries.into_iter().map(to_alias));
            boot_plugin = script.boot_plugin_version().or(boot_plugin);
        }
        Self { variables, scripts, aliases, boot_plugin }
    }
}

impl GradleSources {
    pub(super) fn read(
        directory: &Path,
        top: &Path,
        files: &mut BuildFileCache,
        cache: &mut Directories,
    ) -> Self {
        let parents =
            || directory.ancestors().take_while(|parent| parent.starts_with(top) || *parent == directory);
        let root = parents()
            .find(|parent| GRADLE_SETTINGS.iter().any(|name| files.text(&parent.join(name)).is_some()));

        let mut variables = Scripts::default();
        let mut owners = Vec::new();
        let mut aliases = Vec::new();
        for owner in parents() {
            let parsed_directory =
                cache.0.entry(owner.to_owned()).or_insert_with(|| GradleDirectory::read(owner, files));
            for (index, script) in (variables.scripts.len()..).zip(&parsed_directory.scripts) {
                owners.push((index, owner.to_owned(), script.clone()));
            }
            variables.scripts.extend_from_slice(&parsed_directory.variables.scripts);
            aliases.extend_from_slice(&parsed_directory.aliases);
        }

        // Coordinates that are assigned to a variable become an alias. The others stay with their script.
        let mut scripts = Vec::new();
        for (index, owner, ParsedScript { model, candidates }) in owners {
            let mut inline = Vec::new();
            for (at, coordinates) in variables.coordinates_at(index, &candidates) {
                match model.statements.innermost_at(at).and_then(|statement| assigned_name(statement, at)) {
                    Some(name) => {
                        aliases.push(Alias { name: name.into(), owner: owner.clone(), coordinates });
                    }
                    None => inline.push((at, coordinates)),
                }
            }
            scripts.push(VisibleScript { index, owner, model, coordinates: inline });
        }

        let boot_plugin = root.and_then(|root| cache.0.get(root)?.boot_plugin.clone());
        Self {
            directory: directory.into(),
            root: root.unwrap_or(top).into(),
            variables,
            scripts,
            aliases,
            boot_plugin,
        }
    }

    pub(super) fn file_name(&self, script: &VisibleScript) -> &str {
        file_name(&self.variables.scripts[script.index].0)
    }

    pub(super) fn script(&self, script: &VisibleScript) -> &Script {
        &self.variables.scripts[script.index].1
    }

    /// Returns the quoted strings in a span of a script.
    pub(super) fn literals(&self, script: &VisibleScript, span: Range<usize>) -> Vec<&str> {
        self.script(script).text()[span].split(['"', '\'']).skip(1).step_by(2).collect()
    }

    /// Returns the coordinates in the head of a statement, whether inline or referenced by an alias.
    pub(super) fn coordinates_in<'a>(
        &'a self,
        script: &'a VisibleScript,
        statement: GradleStatement<'_>,
    ) -> Vec<&'a Coordinates> {
        let span = statement.head_span();
        let first = script.coordinates.partition_point(|(at, _)| *at < span.start);
        let inline = script.coordinates[first..].iter().take_while(|(at, _)| *at < span.end);
        let mut mentioned: Vec<_> = inline.map(|(_, coordinates)| coordinates).collect();
        if statement.head().contains('=') {
            return mentioned;
        }

        for name in statement.dotted_names().skip(1) {
            let name = name.trim_end_matches(".get").trim_end_matches(".asProvider");
            let is_named = |alias: &&Alias| {
                name.strip_suffix(&alias.name).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
            };
            // The nearest definition shadows the others.
            let Some(nearest) = self.aliases.iter().find(is_named) else { continue };
            let same = self
                .aliases
                .iter()
                .filter(|alias| alias.name == nearest.name && alias.owner == nearest.owner);
            mentioned.extend(same.map(|alias| &alias.coordinates));
        }
        mentioned
    }
}

/// Returns the name of the variable or map key to which the literal at offset `at` is assigned.
fn assigned_name(statement: GradleStatement<'_>, at: usize) -> Option<&str> {
    let before = statement.head().get(..at - statement.span().start)?;
    let mut names = before.rmatch_indices([':', '=']).filter_map(|(sign, _)| {
        before[..sign].trim_end_matches([' ', '+']).rsplit(|c: char| !c.is_alphanumeric() && c != '_').next()
    });

    // Skip type annotations and the names of arguments.
    let is_variable =
        |name: &&str| !["", "String", "group", "name", "version", "plugin", "module"].contains(name);
    let name = names.find(is_variable)?;
    if statement.has_word(&["forcedModules"]) { None } else { Some(name) }
}

pub(super) fn catalogs_in(directory: &Path, files: &BuildFileCache) -> Vec<PathBuf> {
    files.find_by_suffix(&directory.join("gradle"), &[".versions.toml"])
}

/// Lists the build scripts in a directory and in its `gradle`, `buildSrc` and `build-logic` subdirectories.
pub(super) fn scripts_in(directory: &Path, files: &BuildFileCache) -> Vec<PathBuf> {
    let endings = [".gradle", ".gradle.kts"];
    let mut scripts = files.find_by_suffix(directory, &endings);
    scripts.extend(files.find_by_suffix(&directory.join("gradle"), &endings));
    for source in PLUGIN_SOURCES {
        let source_endings = [".gradle", ".kts", ".kt", ".groovy", ".java"];
        scripts.extend(files.find_by_suffix(&directory.join("buildSrc").join(source), &source_endings));
        scripts.extend(files.find_by_suffix(&directory.join("build-logic").join(source), &endings));
    }
    scripts
}
