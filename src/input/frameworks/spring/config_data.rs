//! Loads files and their imports in the order of Spring Boot's `ConfigDataEnvironment`.
//!
//! Documents form a tree of imports, which is built in two passes: before the active profiles are known, and
//! after. Imports override the document that names them, and the second pass overrides the first.

use std::{
    cell::RefCell,
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
    rc::Rc,
    sync::Arc,
};

use super::{
    config_server::{self, IMPORT_PREFIX, Request},
    expression, sources,
};
use crate::{
    base::source::{file_name, normalize_path},
    input::{
        client::LayerValue,
        document::{Gap, Limit, UNKNOWN},
        frameworks::config_source::{
            ConfigRepository, EXTENSIONS, Environment, LaunchContext, Level, Property, PropertySource,
            ServedScope, ServerOverride, are_outside_locations, is_yaml, path_for_profile, profile_of,
            split_list,
        },
        syntax::yaml::Shape,
    },
};

const IMPORT_DEPTH: Limit = Limit::new(64, "levels of nested imports");

/// One document of a Spring configuration file, with its activation condition and imports.
pub(super) struct ConfigDocument {
    pub(super) source: Arc<PropertySource>,
    pub(super) path: PathBuf,
    /// The profile expression that activates this document.
    pub(super) condition: Option<String>,
    /// The `spring.profiles` property, which was the activation condition before Spring Boot 2.4.
    pub(super) legacy_condition: Option<Property>,
    pub(super) import: Option<Property>,
}

impl ConfigDocument {
    fn new(source: PropertySource, path: &Path) -> Self {
        let find =
            |name: &str| source.get(name).last().filter(|property| !property.text.trim().is_empty()).cloned();
        let legacy_condition = find("spring.profiles");
        let profiles = find("spring.config.activate.on-profile").or_else(|| legacy_condition.clone());
        // A cloud platform is checked like a profile of that name.
        let condition = match (profiles, find("spring.config.activate.on-cloud-platform")) {
            (Some(profiles), Some(platform)) => {
                Some(format!("({}) & {}", profiles.text.replace(',', "|"), platform.text))
            }
            (profiles, platform) => profiles.or(platform).map(|property| property.text),
        };
        let import = find("spring.config.import");
        Self { source: Arc::new(source), path: path.into(), condition, legacy_condition, import }
    }

    pub(super) fn is_active(&self, profiles: Option<&[String]>) -> bool {
        self.condition
            .as_ref()
            .is_none_or(|condition| profiles.is_some_and(|active| expression::matches(condition, active)))
    }
}

/// The documents of each file, shared by all profile sets.
pub(super) type SectionCache = RefCell<HashMap<PathBuf, Vec<Rc<ConfigDocument>>>>;

/// A node in the import tree: a document and the documents that it imports.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a document, not states")]
pub(super) struct ImportNode {
    pub(super) section: Rc<ConfigDocument>,
    /// Whether the document is in a profile-specific file, such as `application-dev.yml`.
    pub(super) is_profile_file: bool,
    /// Whether the document is loaded only under some profiles.
    is_conditional: bool,
    /// Whether the node can still move up the tree. A profile-specific file moves up once, to take precedence
    /// over its importer's siblings.
    can_hoist: bool,
    /// Whether the document's location has a slash. If not, its relative imports start at the working
    /// directory.
    has_directory: bool,
    /// The scope of the document's file, if a config server sent it. The server sends only active documents.
    served: Option<ServedScope>,
    imports: Imports,
}

/// The documents imported in each loading pass, highest priority first.
#[derive(Clone, Default)]
struct Imports {
    first_pass: Vec<ImportNode>,
    second_pass: Vec<ImportNode>,
}

impl Imports {
    fn collect<'a>(&'a self, nodes: &mut Vec<&'a ImportNode>) {
        for node in self.second_pass.iter().chain(&self.first_pass) {
            node.imports.collect(nodes);
            nodes.push(node);
        }
    }
}

/// The candidate paths of a file that may or may not exist. On the class path, the first that exists hides
/// the others.
struct FileReference {
    paths: Vec<PathBuf>,
    is_yaml: bool,
    /// Whether the location has a slash. If not, the file's relative imports start at the working directory.
    has_directory: bool,
}

impl FileReference {
    fn file(roots: &[PathBuf], name: &str) -> Self {
        let (file, hint) =
            name.strip_suffix(']').and_then(|name| name.rsplit_once('[')).unwrap_or((name, name));
        Self {
            paths: roots.iter().map(|root| normalize_path(root.join(file))).collect(),
            is_yaml: is_yaml(format!("_{hint}").as_ref()),
            has_directory: true,
        }
    }

    fn in_directory(roots: &[PathBuf], stem: &str) -> [Self; 3] {
        EXTENSIONS.map(|extension| Self::file(roots, &format!("{stem}.{extension}")))
    }

    fn for_profile(&self, profile: &str) -> Self {
        Self { paths: self.paths.iter().map(|path| path_for_profile(path, profile)).collect(), ..*self }
    }
}

/// The candidate files for one configuration location, in increasing priority.
type ConfigLocation = Vec<FileReference>;

/// The import tree of an application's configuration documents.
///
/// `load` runs the first pass, before any profile is known. `activate` copies the result and runs the second
/// pass for one set of profiles, so all profile sets share the first pass.
#[derive(Clone)]
pub(super) struct ConfigData<'a> {
    context: &'a LaunchContext<'a>,
    cache: &'a SectionCache,
    /// The active profiles, or `None` during the first pass.
    profiles: Option<Vec<String>>,
    /// The documents loaded from each default location, highest priority first.
    roots: Vec<Imports>,
    loaded: HashSet<PathBuf>,
    /// The files whose imports are being loaded.
    importers: Vec<PathBuf>,
    /// On a config server, the directories to search and the application names, both in increasing priority.
    search: Option<(Vec<PathBuf>, Vec<String>)>,
    /// The config server's documents until an import takes them.
    answer: Imports,
    /// Whether the server's documents rank above environment variables, as in a bootstrap context.
    overrides_variables: bool,
    unreadable: Vec<Gap>,
    /// The environment variables, and the problems found so far.
    environment: Environment,
}

impl<'a> ConfigData<'a> {
    /// Runs the first pass, which loads the documents that do not depend on the active profiles.
    pub(super) fn load(context: &'a LaunchContext<'a>, cache: &'a SectionCache) -> Self {
        let data = Self::new(context, cache);
        match (&context.layout.repository, context.layout.served_name.as_slice()) {
            (Some(repository), names @ [_]) => data.on_server(repository, names, &[]).run_pass(),
            _ => data.run_pass(),
        }
    }

    fn on_server(self, repository: &ConfigRepository, names: &[String], profiles: &[String]) -> Self {
        let directories = repository.search(names, profiles).into_iter().map(|at| at.directory.clone());
        let names = ["application".to_owned()].into_iter().chain(names.iter().cloned());
        Self { search: Some((directories.collect(), names.collect())), ..self }
    }

    fn new(context: &'a LaunchContext<'a>, cache: &'a SectionCache) -> Self {
        let levels =
            sources::from_variables(context.variables).into_iter().map(|source| Level::new(source, false));
        Self {
            context,
            cache,
            profiles: None,
            roots: Vec::new(),
            loaded: HashSet::new(),
            importers: Vec::new(),
            search: None,
            answer: Imports::default(),
            overrides_variables: false,
            unreadable: Vec::new(),
            environment: Environment {
                levels: levels.collect(),
                is_fragment: context.layout.lacks_module,
                served_name: context.layout.served_name.clone(),
                ..Environment::default()
            },
        }
    }

    /// Runs the second pass on a copy, loading the documents for `profiles`.
    pub(super) fn activate(&self, profiles: Vec<String>) -> Self {
        let layout = self.context.layout;
        let mut local = match layout.served_name {
            Some(_) => Self { profiles: Some(profiles), ..Self::new(self.context, self.cache) },
            None => Self { profiles: Some(profiles), ..self.clone() }.run_pass(),
        };

        let environment = local.environment();
        if let Some(repository) = &layout.repository
            && let Some(request) = Request::of(&environment, repository, self.context)
        {
            return self.with_answer(local, repository, &request);
        }

        // The application may still use a config server, whose answer is then unknown.
        let import = if layout.repository.is_some() { config_server::import(&environment) } else { None };
        if let Some(definition) = import.or_else(|| config_server::bootstrap_address(&environment)) {
            let problem = "loads properties from a configuration server";
            local.environment.record_unread_source(definition.property, problem, layout.repository.is_none());
        }
        local
    }

    /// Adds a config server's documents to `data`, which is the result of the second pass without them.
    fn with_answer(&self, mut data: Self, repository: &ConfigRepository, request: &Request) -> Self {
        let Request { names, profiles, .. } = request;
        let mut unreadable = Vec::new();
        let mut ask = |profiles: &[String]| self.served_nodes(repository, names, profiles, &mut unreadable);
        let mut answer = Imports { second_pass: ask(profiles), ..Imports::default() };

        // Without the module, it is unknown whether the client asks once or twice.
        let single = (self.context.layout.served_name.is_some() && profiles[..] != ["default"])
            .then(|| answer.clone());
        if request.asks_for_default_first || single.is_some() {
            let Imports { first_pass, second_pass } = &mut answer;
            *first_pass = ask(&["default".into()]);
            first_pass.retain(|node| node.section.is_active(Some(profiles)));
            second_pass
                .retain(|node| first_pass.iter().all(|first| !Rc::ptr_eq(&first.section, &node.section)));
        }

        if let Some(single) = single {
            let both = std::mem::replace(&mut answer, single);
            let section = |node: &ImportNode| Rc::as_ptr(&node.section);
            let sections_of_both = both.second_pass.iter().chain(&both.first_pass).map(section);
            if sections_of_both.ne(answer.second_pass.iter().map(section)) {
                data.environment.if_imported =
                    Some(Arc::new(Self { roots: vec![both], ..data.clone() }.environment()));
            }
        }

        // An imported answer goes to the place of its import. Any other answer overrides all files.
        if request.is_imported {
            data = Self { profiles: data.profiles, answer, ..self.clone() }.run_pass();
        } else {
            data.roots.insert(0, answer);
            data.overrides_variables = self.context.layout.served_name.is_none();
        }

        let stacked = data.environment();
        unreadable.extend(request.doubts(&stacked, self.context.layout.served_name.is_none()));
        if repository.files.is_empty() {
            let subject = format!("the config server's directory `{}`", file_name(&repository.directory));
            unreadable.push(Gap::unresolved_import(&subject, "is missing or has no Spring files"));
        }
        data.unreadable.append(&mut unreadable);

        data.environment.levels.extend(override_level(repository, &stacked));
        data
    }

    /// Returns the documents with which the server answers one request, highest priority first.
    fn served_nodes(
        &self,
        repository: &ConfigRepository,
        names: &[String],
        profiles: &[String],
        unreadable: &mut Vec<Gap>,
    ) -> Vec<ImportNode> {
        let server = Self::new(self.context, self.cache).on_server(repository, names, profiles).run_pass();
        let mut server = Self { profiles: Some(profiles.into()), ..server }.run_pass();
        unreadable.append(&mut server.unreadable);
        let active = server.nodes().into_iter().filter(|node| node.section.is_active(Some(profiles)));
        let nodes = active.map(|node| {
            let scope = repository.scope(&node.section.path, names);
            ImportNode {
                is_conditional: node.is_conditional || scope.profile.is_some(),
                can_hoist: node.is_profile_file && scope.profile.as_deref() != Some("default"),
                served: Some(scope),
                imports: Imports::default(),
                ..node.clone()
            }
        });
        nodes.collect()
    }

    /// Returns all nodes of the import tree, including inactive ones, highest priority first.
    pub(super) fn nodes(&self) -> Vec<&ImportNode> {
        let mut nodes = Vec::new();
        for root in &self.roots {
            root.collect(&mut nodes);
        }
        nodes
    }

    /// Builds the environment from the active documents, overridden by the environment variables.
    pub(super) fn environment(&self) -> Environment {
        self.filtered_environment(|section| section.is_active(self.profiles.as_deref()))
    }

    pub(super) fn filtered_environment(&self, is_active: impl Fn(&ConfigDocument) -> bool) -> Environment {
        let active =
            self.nodes().into_iter().rev().filter(|node| node.served.is_some() || is_active(&node.section));
        let mut environment = self.environment.clone();
        environment.levels.splice(
            ..0,
            active.map(|node| Level {
                served: node.served.clone(),
                ..Level::new(Arc::clone(&node.section.source), node.is_conditional)
            }),
        );
        if self.overrides_variables {
            environment.levels.sort_by_key(|level| level.served.is_some());
        }
        environment.profiles = self.profiles.clone().unwrap_or_default();
        environment.with_unreadable_files(self.unreadable.clone())
    }

    fn run_pass(mut self) -> Self {
        let mut earlier = std::mem::take(&mut self.roots).into_iter();
        for location in self.default_locations() {
            let mut root = earlier.next().unwrap_or_default();
            self.import(&mut root, &[location], false);
            self.roots.push(root);
        }
        self
    }

    fn default_locations(&self) -> Vec<ConfigLocation> {
        let layout = self.context.layout;
        if let Some((directories, names)) = &self.search {
            let location = |directory| {
                names
                    .iter()
                    .flat_map(move |name| FileReference::in_directory(std::slice::from_ref(directory), name))
            };
            return vec![directories.iter().flat_map(location).collect()];
        }

        if let Some(path) = &layout.single_file {
            return vec![vec![FileReference {
                paths: vec![path.clone()],
                is_yaml: is_yaml(path),
                has_directory: true,
            }]];
        }

        let location = |roots: &[PathBuf], name: &str| -> ConfigLocation {
            ["", "config/"]
                .iter()
                .flat_map(|directory| FileReference::in_directory(roots, &format!("{directory}{name}")))
                .collect()
        };
        let classpath: Vec<PathBuf> = layout.classpath().cloned().collect();
        let external =
            layout.inherited.is_none().then(|| location(std::slice::from_ref(&layout.module), "application"));
        external
            .into_iter()
            .chain([location(&classpath, "application"), location(&classpath, "bootstrap")])
            .collect()
    }

    fn import(&mut self, imports: &mut Imports, locations: &[ConfigLocation], is_conditional: bool) {
        for node in &mut imports.first_pass {
            self.follow_imports(node);
        }

        // Read the files from the highest to the lowest priority.
        let mut nodes = Vec::new();
        let is_single_file =
            self.context.layout.single_file.is_some() && self.search.is_none() && self.importers.is_empty();
        let profiles = if is_single_file { Vec::new() } else { self.profiles.clone().unwrap_or_default() };
        for location in locations.iter().rev() {
            for profile in profiles.iter().rev() {
                for file in location.iter().rev() {
                    nodes.extend(self.read(&file.for_profile(profile), true));
                }
            }
            for file in location.iter().rev() {
                nodes.extend(self.read(file, false));
            }
        }

        for node in &mut nodes {
            node.is_conditional |= is_conditional;
            self.follow_imports(node);
        }
        if self.profiles.is_none() {
            imports.first_pass = nodes;
            return;
        }

        // In the second pass, a profile-specific import moves up to take precedence over its importer's siblings.
        for child in &mut imports.first_pass {
            let hoisted = child.imports.second_pass.extract_if(.., |node| node.can_hoist);
            imports.second_pass.extend(hoisted.map(|node| ImportNode { can_hoist: false, ..node }));
        }
        imports.second_pass.extend(nodes);
    }

    /// Loads the first readable candidate and returns its documents in reverse order. Returns an empty list
    /// if there is none, or if it was already loaded.
    fn read(&mut self, reference: &FileReference, is_profile_file: bool) -> Vec<ImportNode> {
        for path in &reference.paths {
            if self.loaded.contains(path) {
                break;
            }
            let Some(file) = self.context.load_as(path, reference.is_yaml, &mut self.unreadable) else {
                continue;
            };
            self.loaded.insert(path.clone());

            let parse = || {
                sources::from_file(&file)
                    .into_iter()
                    .map(|source| Rc::new(ConfigDocument::new(source, path)))
                    .collect()
            };
            let mut cache = self.cache.borrow_mut();
            let sections = cache.entry(path.clone()).or_insert_with(parse);

            let is_for_profile = is_profile_file
                || (self.importers.is_empty() && profile_of(file.document.source().file_name()).is_some());
            let node = |section: &Rc<ConfigDocument>| ImportNode {
                section: Rc::clone(section),
                is_profile_file,
                is_conditional: is_for_profile || section.condition.is_some(),
                can_hoist: is_profile_file,
                has_directory: reference.has_directory,
                served: None,
                imports: Imports::default(),
            };
            return sections.iter().rev().map(node).collect();
        }
        Vec::new()
    }

    /// Loads the files that a document imports.
    fn follow_imports(&mut self, node: &mut ImportNode) {
        let section = &node.section;
        let Some(import) = &section.import else { return };
        if !section.is_active(self.profiles.as_deref()) {
            return;
        }
        if self.importers.len() == IMPORT_DEPTH.max {
            self.environment.unresolved.push((import.file_span().source, IMPORT_DEPTH.exceeded()));
            return;
        }

        self.importers.push(section.path.clone());
        let mut scope = self.environment.clone();
        scope.levels.insert(0, Level::new(Arc::clone(&section.source), false));
        let mut locations = Vec::new();
        let mut answer = None;
        for name in split_list(&import.text.replace(';', ",")) {
            if name.contains(IMPORT_PREFIX) && self.context.layout.repository.is_some() {
                answer.get_or_insert_with(|| std::mem::take(&mut self.answer));
                continue;
            }

            let location = match scope.resolve(&name) {
                LayerValue::Known(name) => self.locate(&name, node),
                _ => Err("names a location that is only known at run time"),
            };
            // An optional `.env` file is a substitute for environment variables, which any application may
            // have.
            let is_dotenv = name.starts_with("optional:") && name.contains(".env[");
            if !is_dotenv
                && let Some(problem) = location
                    .as_ref()
                    .map_or_else(|problem| Some(*problem), |files| self.import_problem(files))
            {
                let is_outside = are_outside_locations(&name) || self.is_supplied_file(&name);
                let server = server_scheme(&name).map(|scheme| format!("loads properties from `{scheme}:`"));
                self.environment.record_unread_source(
                    import,
                    server.as_deref().unwrap_or(problem),
                    is_outside,
                );
            }
            locations.extend(location);
        }

        self.import(&mut node.imports, &locations, node.is_conditional);
        if let Some(Imports { first_pass, second_pass }) = answer {
            let inherit = |served: ImportNode| ImportNode {
                is_conditional: served.is_conditional || node.is_conditional,
                ..served
            };
            node.imports.first_pass.splice(..0, first_pass);
            node.imports.second_pass.splice(..0, second_pass.into_iter().map(inherit));
        }
        self.importers.pop();
    }

    fn locate(&self, name: &str, node: &ImportNode) -> Result<ConfigLocation, &'static str> {
        let layout = self.context.layout;
        let name = name.strip_prefix("optional:").unwrap_or(name);
        let importer = &node.section.path;
        let has_directory = name.contains('/') || (node.has_directory && !name.contains(':'));

        let (roots, name): (Vec<PathBuf>, _) = match name.split_once(':') {
            Some(("classpath", name)) => {
                (layout.classpath().cloned().collect(), name.trim_start_matches('/'))
            }
            Some(("file", name)) if !name.starts_with('/') => (vec![layout.module.clone()], name),
            None if name.starts_with('/') => return Err("names a location outside the project"),
            None if !node.has_directory => (vec![layout.module.clone()], name),
            None => match layout.classpath().find_map(|root| importer.parent()?.strip_prefix(root).ok()) {
                Some(directory) => (layout.classpath().map(|root| root.join(directory)).collect(), name),
                None => (importer.parent().map(Path::to_owned).into_iter().collect(), name),
            },
            Some(_) => return Err("names a location outside the project"),
        };

        let is_directory = name.is_empty() || name.ends_with('/');
        Ok(if is_directory {
            FileReference::in_directory(&roots, &format!("{name}application")).into()
        } else {
            vec![FileReference { has_directory, ..FileReference::file(&roots, name) }]
        })
    }

    /// Whether an import names a file that an operator supplies, because no working directory in the project has it.
    fn is_supplied_file(&self, name: &str) -> bool {
        let Some(path) = name.trim_start_matches("optional:").strip_prefix("file:") else { return false };
        let is_missing = |root: &Path| {
            let loaded = self.context.files.load(&root.join(path), false);
            loaded.is_err_and(|kind| kind == std::io::ErrorKind::NotFound)
        };
        !path.contains(['$', '[']) && self.context.layout.module.ancestors().all(is_missing)
    }

    fn import_problem(&self, location: &ConfigLocation) -> Option<&'static str> {
        let existing = |file: &FileReference| {
            file.paths.iter().find(|path| self.context.files.load(path, file.is_yaml).is_ok()).cloned()
        };
        match location.iter().find_map(existing) {
            Some(path) => self.importers.contains(&path).then_some("is circular"),
            None => Some("names a file that could not be read from this module"),
        }
    }
}

/// Returns the overrides of a config server that may change `environment`. Their values are unknown, because the profile
/// of the server is.
fn override_level(repository: &ConfigRepository, environment: &Environment) -> Option<Level> {
    let mut overrides = repository.overrides.clone();
    overrides.retain(|property| environment.text(&property.name).as_deref() != Some(property.text.trim()));
    if overrides.is_empty() {
        return None;
    }

    let properties = overrides.into_iter().map(|ServerOverride { name, location, .. }| Property {
        name,
        text: UNKNOWN.to_owned(),
        shape: Shape::Text,
        location,
    });
    let level = Level::new(Arc::new(PropertySource::new(None, properties)), false);
    Some(Level { served: Some(ServedScope { is_shared: true, profile: None }), ..level })
}

/// Returns the scheme of an import from a server, such as `vault`. The rest of the location may hold a secret.
fn server_scheme(name: &str) -> Option<&str> {
    let (scheme, _) = name.trim_start_matches("optional:").split_once(':')?;
    let is_word = scheme.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
    (is_word && !["classpath", "file"].contains(&scheme)).then_some(scheme)
}
