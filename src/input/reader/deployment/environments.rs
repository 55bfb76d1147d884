//! Assembles the clients of a build module in each container that runs it.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
};

use super::{
    directory::{compose_files_containing, extension, has_containers, is_compose, scan},
    parse::deployment,
    project_tree::{ProjectTree, is_runnable},
};
#[cfg(feature = "tree-sitter")]
use crate::input::code;
use crate::input::{
    application::{MAIN_RESOURCES, ModuleEnvironment, as_application, environment_clients, may_use_kafka},
    assembly::{Assembly, Files, InputKind},
    client::LayeredClient,
    config_source::EXTENSIONS,
    container::{Deployment, ModuleLink, report_shared_ids},
};

/// Returns the module whose clients a source file or a main resource may configure.
pub(super) fn module_of(path: &Path, files: &Files) -> Option<PathBuf> {
    struct Owner(Option<PathBuf>);
    let directory = path.parent()?;
    #[cfg(feature = "tree-sitter")]
    let is_code = code::SourceCode::supports_file(super::directory::file_name(path));
    #[cfg(not(feature = "tree-sitter"))]
    let is_code = false;
    let is_resource = || {
        EXTENSIONS.contains(&extension(path))
            && directory.ancestors().any(|above| above.ends_with(MAIN_RESOURCES))
    };
    let find = || {
        let jvm =
            directory.ancestors().find(|above| above.ends_with("src/main") || above.ends_with("src/test"));
        let start = jvm.and_then(|set| set.ancestors().nth(2)).unwrap_or(directory);
        Owner(files.ancestors(start).find(|above| is_runnable(above, files)).map(Path::to_owned))
    };
    (is_code || is_resource()).then(|| files.cached(directory, find).0.clone())?
}

/// Assembles the clients of a module in all of its environments.
pub(super) fn assemble_module(module: &Path, files: &Files) -> Assembly {
    let (mut clients, mut environments, mut borrowed) = (Vec::new(), Vec::new(), Vec::new());
    for path in manifests(module, files) {
        let Some(deployment) = &*deployment(&path, files) else { continue };
        for (&index, link) in
            deployment.modules.iter().filter(|(_, link)| link.modules.iter().any(|one| one == module))
        {
            let container = as_application(&deployment.clients[index], index);
            if !is_followed(link, &path, files) {
                borrowed.push(container.file);
                continue;
            }
            let environment = ModuleEnvironment::new(container, link, module, files);
            if let Some(application) = &environment.application {
                #[cfg(feature = "tree-sitter")]
                let mut created = code::framework_clients(application, module, files);
                #[cfg(not(feature = "tree-sitter"))]
                let mut created = application.clients();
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
    borrowed.extend(clients.iter().flat_map(|client| client.depends_on.clone()));
    Assembly { clients, borrowed, ..Assembly::default() }
}

/// Whether the preset of `manifest` makes a linked container an environment of its module.
fn is_followed(link: &ModuleLink, manifest: &Path, files: &Files) -> bool {
    link.is_plain_build || files.project().inputs(manifest).contains(InputKind::ModuleEnvironments)
}

#[cfg(feature = "tree-sitter")]
fn clients_in_code(module: &Path, environments: &[ModuleEnvironment], files: &Files) -> Vec<LayeredClient> {
    // These clients are listed under their source files, so the manifest's own status would not reach them.
    let is_checked =
        |one: &&ModuleEnvironment| !files.project().is_excluded_or_test(&files.path(&one.container.file));
    let environments: Vec<_> = environments.iter().filter(is_checked).collect();
    let roots = match environments.first() {
        None => Vec::new(),
        Some(first) if first.application.is_some() => vec![module.join("src")],
        Some(_) => super::project_tree::directories(module, files, |below| !is_runnable(below, files)),
    };
    roots.iter().flat_map(|root| code::clients_in_environments(root, &environments, files)).collect()
}

/// Returns the clients of the linked containers in `manifest` whose settings no module accounts for.
pub(super) fn unaccounted_clients(
    deployment: &Deployment,
    manifest: &Path,
    files: &Files,
) -> Vec<LayeredClient> {
    let clients = deployment.modules.iter().filter_map(|(&index, link)| {
        let (container, module) = (as_application(&deployment.clients[index], index), &link.modules[0]);
        let mut clients = Some(environment_clients(&container)).filter(|clients| !clients.is_empty())?;
        let is_accounted = link.is_certain
            && is_followed(link, manifest, files)
            && manifests(module, files).contains(manifest)
            && ModuleEnvironment::binds_variables(&container, module, files);
        // A pin in the module's files must not override one of these variables.
        for client in clients.iter_mut().filter(|_| !is_accounted) {
            client.depends_on.extend(ModuleEnvironment::application_files(module, files));
        }
        (!is_accounted).then_some(clients)
    });
    clients.flatten().collect()
}

/// Returns the files whose containers may run a module. A JVM module that does not use Kafka has none.
fn manifests(module: &Path, files: &Files) -> BTreeSet<PathBuf> {
    struct Manifests(HashMap<PathBuf, BTreeSet<PathBuf>>);
    let may_have_clients = !files.file_system().is_directory(&module.join("src/main"))
        || may_use_kafka(&module.join(MAIN_RESOURCES), files);
    #[cfg(feature = "tree-sitter")]
    let may_have_clients = may_have_clients || code::mentions_kafka(&module.join("src"), files);
    if !may_have_clients {
        return BTreeSet::new();
    }
    let tree = ProjectTree::around(module, files);
    let index = files.cached(&tree.root, || {
        let mut index = HashMap::<_, BTreeSet<_>>::new();
        for path in &tree.yaml_files {
            if scan(path, files).is_some_and(|source| is_compose(&source) || has_containers(&source)) {
                for module in linked_modules(path, files) {
                    index.entry(module).or_default().insert(path.clone());
                }
            }
        }
        Manifests(index)
    });
    let mut found = index.0.get(module).cloned().unwrap_or_default();
    if tree.root == module || tree.modules.is_empty() {
        // Outside a repository, the project may extend above the working directory.
        found.extend(compose_files_containing(&["build:", "include:"], module, files));
    }
    found
}

/// Returns the modules that the containers of a file may run.
pub(super) fn linked_modules(manifest: &Path, files: &Files) -> Vec<PathBuf> {
    let deployment = deployment(manifest, files);
    deployment.iter().flat_map(|found| found.modules.values()).flat_map(|link| link.modules.clone()).collect()
}
