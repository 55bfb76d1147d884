//! Assembles the clients of a build module in each container that runs it.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    directory::{compose_files_containing, extension, file_name, has_containers, is_compose, scan},
    parse::deployment,
    project_tree::ProjectTree,
};
#[cfg(feature = "tree-sitter")]
use crate::input::code;
use crate::{
    base::source::FileSpan,
    input::{
        assembly::{Assembly, Files},
        client::{LayerSetting, LayeredClient},
        deployments::{
            container::{Deployment, report_shared_ids},
            files::yaml_file,
        },
        document::{ContainerId, Gap, GapKind},
        frameworks::{
            application::{ModuleEnvironment, as_application, environment_clients, may_use_kafka},
            config_source::EXTENSIONS,
        },
        layout::{MAIN_RESOURCES, MAIN_SOURCES, deployed_module, is_runnable},
    },
};

/// Returns the module whose clients a source file or a main resource may configure.
pub(crate) fn configured_module(path: &Path, files: &Files) -> Option<PathBuf> {
    let directory = path.parent()?;
    #[cfg(feature = "tree-sitter")]
    let is_code = code::SourceCode::supports_file(file_name(path));
    #[cfg(not(feature = "tree-sitter"))]
    let is_code = false;
    let is_resource = || {
        EXTENSIONS.contains(&extension(path))
            && directory.ancestors().any(|above| above.ends_with(MAIN_RESOURCES))
    };
    (is_code || is_resource()).then(|| deployed_module(directory, files))?
}

/// Assembles the clients of a module in all of its environments.
pub(super) fn assemble_module(module: &Path, files: &Files) -> Assembly {
    let mut clients = Vec::new();
    let mut environments = Vec::new();
    let mut gaps = Vec::new();
    for path in manifests(module, files) {
        if has_syntax_error(&path, files) {
            let gap = Gap::new(
                GapKind::OTHER_SYNTAX,
                "unsupported formats",
                "a syntax error may hide the variables of a module's container",
            );
            gaps.extend(scan(&path, files).map(|source| (source, gap)));
        }

        let Some(deployment) = &*deployment(&path, files) else { continue };
        let links =
            deployment.modules.iter().filter(|(_, link)| link.modules.iter().any(|linked| linked == module));
        for (&index, link) in links {
            let container = as_application(&deployment.clients[index], index);
            let environment = ModuleEnvironment::new(container, link, module, files);
            if let Some(application) = &environment.application {
                #[cfg(feature = "tree-sitter")]
                let mut created = code::framework_clients(application, module, files);
                #[cfg(not(feature = "tree-sitter"))]
                let mut created = application.clients();
                // Code may give each instance a prefix of its own.
                #[cfg(feature = "tree-sitter")]
                if environment.container.deployment.replicas.is_some()
                    && code::main_code_contains(module, &["ransactionIdPrefix"], files)
                {
                    for client in &mut created {
                        client.deployment.replicas = None;
                    }
                }
                environment.finish_framework_clients(&mut created);
                for client in &mut created {
                    deployment.link_brokers(client);
                }
                clients.append(&mut created);
            }
            environments.push(environment);
        }
    }

    report_shared_ids(&mut clients);
    #[cfg(feature = "tree-sitter")]
    clients.extend(clients_in_code(module, &environments, files));
    let borrowed = clients.iter().flat_map(|client| client.depends_on.clone()).collect();
    Assembly { clients, borrowed, gaps, ..Assembly::default() }
}

/// Returns the containers that run the module of a source file.
pub(crate) fn containers_running(path: &Path, files: &Files) -> Arc<[ContainerId]> {
    struct Containers(Arc<[ContainerId]>);
    let Some(module) = configured_module(path, files) else { return Arc::default() };
    let find = || {
        let mut ids = Vec::new();
        for path in manifests(&module, files).iter().filter(|path| !files.project().is_excluded_or_test(path))
        {
            let Some(deployment) = &*deployment(path, files) else { continue };
            let links = deployment.modules.iter().filter(|(_, link)| link.modules.contains(&module));
            ids.extend(links.filter_map(|(index, _)| deployment.clients[*index].container_id()));
        }
        Containers(ids.into())
    };
    Arc::clone(&files.cached(&module, find).0)
}

#[cfg(feature = "tree-sitter")]
fn clients_in_code(module: &Path, environments: &[ModuleEnvironment], files: &Files) -> Vec<LayeredClient> {
    // Skip excluded and test manifests here. These clients are listed under their source files, so the manifest's
    // exclusion would not apply to them later.
    let is_checked = |environment: &&ModuleEnvironment| {
        !files.project().is_excluded_or_test(&files.path(&environment.container.file))
    };
    let environments: Vec<_> = environments.iter().filter(is_checked).collect();
    let roots = match environments.first() {
        None => Vec::new(),
        Some(first) if first.application.is_some() => vec![module.join("src")],
        Some(_) => {
            crate::input::layout::directories(module, files, |below| !is_runnable(below, files)).collect()
        }
    };
    roots.iter().flat_map(|root| code::clients_in_environments(root, &environments, files)).collect()
}

/// Returns the clients of the linked containers in `manifest` whose settings no module accounts for.
pub(super) fn unaccounted_clients(
    deployment: &Deployment,
    manifest: &Path,
    files: &Files,
) -> Vec<LayeredClient> {
    let mut unaccounted = Vec::new();
    for (&index, link) in &deployment.modules {
        let container = as_application(&deployment.clients[index], index);
        let module = &link.modules[0];
        let mut clients = environment_clients(&container);
        if clients.is_empty() {
            continue;
        }

        let is_accounted = link.is_certain
            && manifests(module, files).contains(manifest)
            && ModuleEnvironment::binds_variables(&container, module, files);
        if is_accounted {
            continue;
        }

        // Depend on the module's files, because a value pinned there must not override one of these variables.
        for client in &mut clients {
            client.depends_on.extend(ModuleEnvironment::application_files(module, files));
        }
        unaccounted.append(&mut clients);
    }
    unaccounted
}

/// Returns the files whose containers may run a module. A JVM module that does not use Kafka has none.
fn manifests(module: &Path, files: &Files) -> BTreeSet<PathBuf> {
    struct Manifests(HashMap<PathBuf, BTreeSet<PathBuf>>);
    let may_have_clients = !files.file_system().is_directory(&module.join(MAIN_SOURCES))
        || may_use_kafka(&module.join(MAIN_RESOURCES), files);
    #[cfg(feature = "tree-sitter")]
    let may_have_clients = may_have_clients || code::mentions_kafka(&module.join("src"), files);
    if !may_have_clients {
        return BTreeSet::new();
    }

    let tree = ProjectTree::around(module, files);
    let index = files.cached(&tree.root, || {
        let mut index = HashMap::<_, BTreeSet<_>>::new();
        for path in container_files(&tree, files) {
            for module in linked_modules(path, files) {
                index.entry(module).or_default().insert(path.clone());
            }
        }
        Manifests(index)
    });

    let mut paths = index.0.get(module).cloned().unwrap_or_default();
    if tree.root == module || tree.modules.is_empty() {
        // Outside a repository, the project may extend above the working directory.
        paths.extend(compose_files_containing(&["build:", "include:"], module, files));
    }
    paths
}

/// Returns the modules that the containers of a file may run.
pub(crate) fn linked_modules(manifest: &Path, files: &Files) -> Vec<PathBuf> {
    let deployment = deployment(manifest, files);
    let links = deployment.iter().flat_map(|deployment| deployment.modules.values());
    let mut modules: Vec<_> = links.flat_map(|link| link.modules.clone()).collect();
    if has_syntax_error(manifest, files)
        && let Some(source) = scan(manifest, files)
        && let Some(directory) = manifest.parent()
    {
        // The syntax error may hide the line that links a container to its module.
        let may_run =
            |module: &&PathBuf| manifest.starts_with(module) || source.contains_any(&[file_name(module)]);
        modules.extend(ProjectTree::around(directory, files).modules.iter().filter(may_run).cloned());
    }
    modules
}

/// Whether a file with containers is invalid YAML.
fn has_syntax_error(manifest: &Path, files: &Files) -> bool {
    struct IsInvalid(bool);
    let probe = || {
        deployment(manifest, files).iter().all(|deployment| deployment.document.has_parse_error())
            && scan(manifest, files).is_some_and(|source| {
                (is_compose(&source) || has_containers(&source)) && yaml_file::is_invalid_manifest(&source)
            })
    };
    files.cached(manifest, || IsInvalid(probe())).0
}

/// Returns the places that define a container's variable and its value.
fn definitions(variable: &LayerSetting) -> impl Iterator<Item = FileSpan> {
    variable
        .location()
        .into_iter()
        .flat_map(|at| [FileSpan::from(at.entry())].into_iter().chain(at.via.clone()))
}

/// Returns the environment variables that a line of `file` sets for containers that run a module. Each variable is
/// paired with that module. `directory` selects the project.
pub(crate) fn linked_variables(
    file: &Path,
    line: usize,
    directory: &Path,
    files: &Files,
) -> Vec<(String, PathBuf)> {
    /// The name and the module of each variable, by file and line.
    #[derive(Default)]
    struct Variables(HashMap<(PathBuf, usize), Vec<(String, PathBuf)>>);

    let tree = ProjectTree::around(directory, files);
    let index = files.cached(&tree.root, || {
        let mut variables = Variables::default();
        for path in container_files(&tree, files).filter(|path| !files.project().is_excluded_or_test(path)) {
            let Some(deployment) = &*deployment(path, files) else { continue };

            for (index, link) in &deployment.modules {
                for variable in deployment.clients[*index].settings() {
                    for at in definitions(variable) {
                        let on_line = variables.0.entry((files.path(&at.source), at.line())).or_default();
                        on_line
                            .extend(link.modules.iter().map(|module| (variable.key.clone(), module.clone())));
                    }
                }
            }
        }
        variables
    });
    index.0.get(&(file.into(), line)).cloned().unwrap_or_default()
}

fn container_files<'a>(tree: &'a ProjectTree, files: &'a Files) -> impl Iterator<Item = &'a PathBuf> {
    tree.yaml_files
        .iter()
        .filter(|path| scan(path, files).is_some_and(|source| is_compose(&source) || has_containers(&source)))
}
