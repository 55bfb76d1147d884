//! Finds the applications that load a file, and assembles each application's clients.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    detect,
    mixed_files::{FileUse, Loading},
    module::{Application, application_files},
    served::{config_repository_of, repository_for_client, served_roots},
};
use crate::{
    base::sort::sorted_unique,
    input::{
        assembly::{Assembler, Assembly, Files, SOURCE_CODE},
        client::{LayerSetting, LayeredClient, ParsedFile, SettingLocation},
        document::{Host, Syntax},
        frameworks::{
            config_source::{
                ConfigFile, ConfigFiles, EXTENSIONS, ResourceLayout, is_application_file, is_yaml,
            },
            micronaut::AnnotatedClient,
            spring::RequestedClients,
        },
        layout::{MAIN_RESOURCES, SourceSet, subdirectories},
        syntax::yaml::is_unnamed_yaml,
    },
};

/// Assembles Spring Boot, Quarkus, Micronaut and Camel applications. A root is a resources directory, the first
/// file of an application in a config repository, or a file with framework properties that no application loads.
pub(crate) struct Applications;

impl Assembler for Applications {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        let Some(directory) = path.parent() else { return Vec::new() };
        let served =
            served_roots(path, files, &|root| loads_file(&Application::for_root(root, files), path, files));
        if !served.is_empty() {
            return served;
        }

        let has_standard_name =
            path.file_name().and_then(|name| name.to_str()).is_some_and(is_application_file);
        let is_importable = path.extension().is_none_or(|extension| {
            EXTENSIONS.iter().chain(&["env"]).any(|importable| extension == *importable)
        });
        let mut roots = if is_importable {
            files.cached(directory, || NearbyRoots::of(directory, files)).0.clone()
        } else {
            Vec::new()
        };
        if has_standard_name {
            roots.extend(main_and_test_roots(application_root(directory, files), files));
            roots.sort_unstable();
            roots.dedup();
        }

        roots.retain(|root| {
            may_use_kafka(root, files) && loads_file(&Application::for_root(root, files), path, files)
        });

        // Tests read the main resources too, but leave their clients to the main application.
        let only_inherits = |root: &PathBuf| {
            ResourceLayout::for_source_set(root, files).inherited.is_some() && !path.starts_with(root)
        };
        if roots.iter().all(only_inherits) && is_standalone_config(path, has_standard_name, files) {
            roots.push(path.into());
        }
        roots
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        Self::assemble_with_code_clients(root, files, &[], &RequestedClients::default())
    }
}

impl Applications {
    /// Assembles an application whose code declares some clients.
    pub(crate) fn assemble_with_code_clients(
        root: &Path,
        files: &Files,
        annotated: &[AnnotatedClient],
        declared: &RequestedClients,
    ) -> Assembly {
        let application = Application::for_root(root, files);
        let mut clients = application.clients_including_code(annotated, declared);
        let is_test = application.layout.inherited.is_some();
        let is_own = |source| !is_test || files.path(source).starts_with(root);
        if is_test {
            // Clients without any test configuration belong to the main application.
            clients.retain(|client| {
                client
                    .settings()
                    .filter_map(LayerSetting::location)
                    .map(SettingLocation::source)
                    .chain([&client.file])
                    .any(|source| files.path(source).starts_with(root))
            });
            for client in &mut clients {
                client.is_test = true;
            }
        }
        let has_server = application.layout.repository.is_some();
        if !has_server && root.ends_with(MAIN_RESOURCES) {
            // A server also loads the shared files in its `config` directory, but they are for its clients.
            clients.retain(|client| config_repository_of(&files.path(&client.file), files).is_none());
        }

        let used = used_lines(&clients);
        let members = application.members.iter().filter(|(_, file)| is_own(file.document.source()));
        let claimed = members
            .filter(|(name, file)| used.contains_key(name.as_str()) || is_for_framework(file, &application));
        let claimed = claimed
            .map(|(name, file)| parse_application_file(file, used.get(name.as_str()), files))
            .collect();
        Assembly {
            claimed,
            // The module's own files link a served file to the module's code and containers.
            borrowed: application.own_files(files).take_while(|_| has_server).cloned().collect(),
            profiles: application.profiles.clone(),
            gaps: application.gaps(!clients.is_empty()),
            clients,
            ..Assembly::default()
        }
    }
}

/// Returns the root of the application whose files are in a directory.
fn application_root(directory: &Path, files: &Files) -> PathBuf {
    let directory = match directory.parent() {
        Some(parent) if directory.ends_with("config") => parent,
        _ => directory,
    };
    let resources = directory.join(MAIN_RESOURCES);
    if files.file_system().is_directory(&resources) { resources } else { directory.into() }
}

/// Returns `root` and, if it holds a module's main resources, the resources of the module's tests.
fn main_and_test_roots(root: PathBuf, files: &Files) -> Vec<PathBuf> {
    if !root.ends_with(MAIN_RESOURCES) {
        return vec![root];
    }

    let sources = root.ancestors().nth(2);
    let sets = sources.map_or_default(|sources| subdirectories(sources, files));
    let tests = sets.iter().filter(|set| SourceSet::at(set).is_some_and(|set| set.is_test(files)));
    [root].into_iter().chain(tests.map(|set| set.join("resources"))).collect()
}

/// The roots of the applications that may import the files of a directory.
struct NearbyRoots(Vec<PathBuf>);

impl NearbyRoots {
    fn of(directory: &Path, files: &Files) -> Self {
        /// The cached application root for a directory, if any. It is found by probing file names, which is
        /// cheaper than listing a large directory.
        struct Root(Option<PathBuf>);

        let probe = |directory: &Path| {
            let root = application_root(directory, files);
            let has_main_file = || {
                EXTENSIONS.iter().any(|extension| {
                    ["", "config/"].iter().any(|subdirectory| {
                        files
                            .file_system()
                            .is_file(&directory.join(format!("{subdirectory}application.{extension}")))
                    })
                })
            };
            Root((root.ends_with("resources") || has_main_file()).then_some(root))
        };

        let resources =
            directory.ancestors().find(|ancestor| ancestor.ends_with("resources")).map(Path::to_owned);
        let nearest = || {
            directory
                .ancestors()
                .take(3)
                .find_map(|ancestor| files.cached(ancestor, || probe(ancestor)).0.clone())
        };
        Self(sorted_unique(
            resources.into_iter().chain(nearest()).flat_map(|root| main_and_test_roots(root, files)),
        ))
    }
}

/// Whether an application's files mention Kafka or an import. This text search avoids parsing most
/// applications.
pub(crate) fn may_use_kafka(root: &Path, files: &Files) -> bool {
    struct MayUseKafka(bool);

    let search = || {
        let layout = ResourceLayout::for_source_set(root, files);
        let paths = application_files(&layout, files);
        let mentions = |path: &PathBuf| {
            files.source(path).is_ok_and(|source| {
                detect::mentions_any(
                    &source,
                    &["afka", "messaging", "bindings", "definition", "import", "locations"],
                )
            })
        };
        if paths.iter().any(mentions) || repository_for_client(root, files).is_some() {
            return MayUseKafka(true);
        }

        let has_library_bindings = || !super::library_bindings::levels(root, files).is_empty();
        let inherits_kafka = || layout.inherited.is_some_and(|main| may_use_kafka(&main, files));
        MayUseKafka(!paths.is_empty() && (has_library_bindings() || inherits_kafka()))
    };
    files.cached(root, search).0
}

/// Whether `application` loads the file at `path`. Files intended for another framework are excluded.
fn loads_file(application: &Application, path: &Path, files: &Files) -> bool {
    application
        .members
        .get(&files.name(path))
        .is_some_and(|file| !detect::is_for_other_framework(file, application.framework))
}

/// Whether a file holds a self-contained framework configuration.
fn is_standalone_config(path: &Path, has_standard_name: bool, files: &Files) -> bool {
    let is_code = path
        .extension()
        .is_some_and(|extension| SOURCE_CODE.iter().chain(&["json", "xml"]).any(|code| extension == *code));
    if is_code || !files.scan(path).is_ok_and(|source| detect::may_have_framework_properties(&source)) {
        return false;
    }

    let is_yaml_or_properties = is_yaml(path)
        || files.scan(path).is_ok_and(|source| is_unnamed_yaml(&source))
        || files.parsed(path).is_ok_and(|document| document.syntax() == Syntax::Properties);
    if !is_yaml_or_properties {
        return false;
    }

    let Ok(file) = files.load(path, is_yaml(path)) else { return false };
    // Any property may follow the place where reading stopped.
    if file.exceeds_limit() {
        return true;
    }

    let Some(framework) = detect::framework_from_properties(&[&file]) else { return false };
    if has_standard_name {
        return true;
    }
    detect::configures_kafka(&file)
        && (framework.host() != Host::Spring
            || FileUse::of(&file.as_client(), Loading::NotSeen) == FileUse::Framework)
}

/// Whether a file has Kafka properties for the framework, even if no client uses them under the chosen profiles.
fn is_for_framework(file: &ConfigFile, application: &Application) -> bool {
    if file.exceeds_limit() && detect::may_have_framework_properties(file.document.source()) {
        return true;
    }
    let has_shared_map =
        application.framework.host() != Host::Spring && detect::has_prefix(file, &["kafka."]);
    has_shared_map || detect::has_kafka_properties(file)
}

/// Returns the line numbers from which the clients get their settings, by file name.
fn used_lines(clients: &[LayeredClient]) -> HashMap<&str, HashSet<usize>> {
    let mut used: HashMap<&str, HashSet<usize>> =
        clients.iter().map(|client| (client.file.name(), HashSet::new())).collect();
    for location in clients.iter().flat_map(LayeredClient::settings).filter_map(LayerSetting::location) {
        used.entry(location.source().name()).or_default().insert(location.entry().line);
    }
    used
}

/// Builds the `ParsedFile` to check for a file that an application has claimed. It keeps only the maps of Kafka
/// settings under application-defined names as parts.
fn parse_application_file(
    file: &ConfigFile,
    used: Option<&HashSet<usize>>,
    files: &Files,
) -> Arc<ParsedFile> {
    let document = &file.document;
    if document.syntax() != Syntax::Yaml {
        return Arc::new(document.clone().into());
    }
    let parsed = files.parsed(&files.path(document.source())).ok();
    let Some(parsed) = parsed.filter(|parsed| !parsed.parts().is_empty()) else {
        return Arc::new(document.clone().into());
    };

    let framework_entries = document
        .entries()
        .filter(|entry| ["spring.", "camel.", "mp.", "%"].iter().any(|prefix| entry.key.starts_with(prefix)));
    let consumed_lines: HashSet<usize> =
        framework_entries.map(|entry| entry.line).chain(used.into_iter().flatten().copied()).collect();
    let mut kept = parsed.parts().to_vec();
    kept.retain(|part| !part.entries().any(|entry| consumed_lines.contains(&entry.line)));
    Arc::new(if kept.is_empty() { document.clone().into() } else { parsed.with_parts(kept) })
}
