//! Decides which build module a container runs.

use std::{
    collections::HashMap,
    path::{Path, PathBuf},
};

use super::{
    directory::{file_name, parent},
    project_tree::ProjectTree,
};
use crate::input::{
    assembly::Files,
    deployments::container::ModuleQuery,
    frameworks::{application::written_names, config_source::relaxed_name},
    layout::{MAIN_RESOURCES, artifact_name, is_runnable},
};

/// The publishers and names of common images that run no module of the project, even one of the same name.
const THIRD_PARTY_IMAGES: [&str; 18] = [
    "bitnami",
    "cassandra",
    "confluentinc",
    "debezium",
    "elasticsearch",
    "grafana",
    "kafdrop",
    "kafka-ui",
    "keycloak",
    "mariadb",
    "mongo",
    "mysql",
    "nginx",
    "postgres",
    "prometheus",
    "rabbitmq",
    "redis",
    "zookeeper",
];

/// Returns the modules that a container in `manifest` may run. There are several if its name is ambiguous.
pub(super) fn find_modules(container: &ModuleQuery<'_>, manifest: &Path, files: &Files) -> Vec<PathBuf> {
    if let Some(built) = container.build.iter().find(|directory| is_runnable(directory, files)) {
        return vec![built.clone()];
    }

    let image = without_tag(container.image);
    if image.split('/').any(|part| THIRD_PARTY_IMAGES.contains(&part)) {
        return Vec::new();
    }

    let tree = ProjectTree::around(parent(manifest), files);
    let index = files.cached(&tree.root, || ModuleNames::of(&tree, files));
    let owner =
        files.project().declared_service(manifest).and_then(|service| index.services.get(&service.name));
    let sole_owner = if container.is_alone { owner } else { None };
    let by_declared_image = index.by_image(image);
    let by_image_name = index.by_name(image.rsplit('/').next().unwrap_or(image));
    let by_container_name = index.by_name(container.name.trim_end_matches("-deployment"));
    let Some(best_match) = by_declared_image.or(sole_owner).or(by_image_name).or(by_container_name) else {
        return Vec::new();
    };

    // Each further name narrows the choice, unless that would leave no module.
    let mut modules = best_match.clone();
    for other in [by_image_name, by_container_name, owner].into_iter().flatten() {
        if modules.iter().any(|module| other.contains(module)) {
            modules.retain(|module| other.contains(module));
        }
    }

    // Separate projects in one repository often use the same names.
    let nearness = |module: &PathBuf| module.iter().zip(manifest).take_while(|(a, b)| a == b).count();
    let nearest = modules.iter().map(nearness).max();
    modules.retain(|module| Some(nearness(module)) == nearest);
    modules
}

/// Whether a text contains a name or an image by which a container is linked to `module`.
pub(crate) fn may_name_module(text: &str, module: &Path, files: &Files) -> bool {
    let tree = ProjectTree::around(module, files);
    let text = relaxed_name(text);
    let index = files.cached(&tree.root, || ModuleNames::of(&tree, files));
    let mut names = index.names.iter().chain(&index.images);
    names.any(|(name, modules)| {
        modules.iter().any(|named| named == module) && text.contains(&relaxed_name(name))
    })
}

/// Returns the modules that a text, or the path of its `file`, names by whole words. A `[[service]]` block that
/// matches the file names its modules too.
pub(crate) fn modules_named_in_text_or_path(text: &str, file: &Path, files: &Files) -> Vec<PathBuf> {
    let path = file.strip_prefix(&ProjectTree::around(parent(file), files).root).unwrap_or(file);
    modules_named_in_text(&format!("{text} {}", path.display()), file, files)
}

/// Like [`modules_named_in_text_or_path`], but the words of the path do not count.
pub(crate) fn modules_named_in_text(text: &str, file: &Path, files: &Files) -> Vec<PathBuf> {
    /// The most words that a module's name is expected to have.
    const MAX_WORDS: usize = 8;

    let tree = ProjectTree::around(parent(file), files);
    let index = files.cached(&tree.root, || ModuleNames::of(&tree, files));
    let declared =
        files.project().declared_service(file).and_then(|service| index.services.get(&service.name));

    let mut modules: Vec<&PathBuf> = declared.into_iter().flatten().collect();
    for token in text.split(|next: char| next.is_whitespace() || "\"',".contains(next)) {
        modules.extend(index.by_image(without_tag(token)).into_iter().flatten());

        // Any run of words may be a name: `deploy-order-service` names `order-service`.
        for name in token.split(|next: char| !next.is_ascii_alphanumeric() && !"-_".contains(next)) {
            let words: Vec<&str> = name.split(['-', '_']).collect();
            let runs = (1..=MAX_WORDS).flat_map(|length| words.windows(length));
            modules.extend(runs.filter_map(|run| index.by_name(&run.concat())).flatten());
        }
    }
    crate::base::sort::sorted_unique(modules.into_iter().cloned())
}

fn without_tag(image: &str) -> &str {
    let name = image.rfind('/').unwrap_or(0);
    image[name..].find([':', '@']).map_or(image, |end| &image[..name + end])
}

/// The modules of a project, by what a container may call them.
#[derive(Default)]
struct ModuleNames {
    /// By the relaxed name of the service, the application, the artifact and the directory.
    names: HashMap<String, Vec<PathBuf>>,
    /// By the `images` of their `[[service]]` block.
    images: HashMap<String, Vec<PathBuf>>,
    /// By the `name` of their `[[service]]` block.
    services: HashMap<String, Vec<PathBuf>>,
}

impl ModuleNames {
    fn of(tree: &ProjectTree, files: &Files) -> Self {
        let mut index = Self::default();
        for module in &tree.modules {
            let add = |map: &mut HashMap<String, Vec<PathBuf>>, name: String| {
                let modules = map.entry(name).or_default();
                if modules.last() != Some(module) {
                    modules.push(module.clone());
                }
            };

            let mut names = written_names(module, files);
            names.extend(artifact_name(module, files));
            // The name of the checkout differs between machines.
            if *module != tree.root {
                names.push(file_name(module).to_owned());
            }

            if let Some(service) = files.project().declared_service(&module.join(MAIN_RESOURCES)) {
                names.push(service.name.clone());
                add(&mut index.services, service.name.clone());
                for image in &service.images {
                    add(&mut index.images, image.clone());
                }
            }
            for name in names.iter().filter(|name| !name.is_empty()) {
                add(&mut index.names, relaxed_name(name));
            }
        }
        index
    }

    fn by_name(&self, name: &str) -> Option<&Vec<PathBuf>> {
        self.names.get(&relaxed_name(name))
    }

    /// Looks up the longest declared suffix of an image: `registry/team/app`, then `team/app`, then `app`.
    fn by_image(&self, image: &str) -> Option<&Vec<PathBuf>> {
        let mut suffixes = std::iter::successors(Some(image), |suffix| Some(suffix.split_once('/')?.1));
        suffixes.find_map(|suffix| self.images.get(suffix))
    }
}
