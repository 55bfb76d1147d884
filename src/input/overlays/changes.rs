//! Pairs the patches, replacements, generators and values files of a project with the places that they may change.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    change::{OverlayChange, names_client, place, text_of},
    chart::{chart_of_values, documents},
    digest::{digest, flatten},
    edits::{Edit, Touched, is_pattern},
    graph::{Overlay, resolve},
    kustomization::{Purpose, Reference, items},
    strict_yaml::{Tree, parse},
    values::values_changes,
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{FileSpan, Source, Span},
    },
    input::{
        assembly::Files,
        search::{has_client_settings, mentions},
    },
};

const IMAGE_CHANGE: &str = "new image";

/// The changes that each file holds or receives, by the file's name.
#[derive(Default)]
struct ChangeIndex(HashMap<String, Vec<Arc<OverlayChange>>>);

/// Returns the changes that a file holds or receives.
pub(super) fn changes_of(file: &Path, files: &Files) -> Vec<Arc<OverlayChange>> {
    struct ValuesChanges(Vec<Arc<OverlayChange>>);
    if let Some(chart) = chart_of_values(file, files) {
        return files.cached(chart, || ValuesChanges(values_changes(chart, files))).0.clone();
    }
    // A kustomization can name only the files below it.
    let mut above = files.ancestors(file.parent().unwrap_or(file));
    let Some(nearest) = above.find(|directory| Overlay::at(directory, files).is_some()) else {
        return Vec::new();
    };
    let root = files.project().root(nearest).unwrap_or_else(|| nearest.into());
    files
        .cached(&root, || ChangeIndex::read(&root, files))
        .0
        .get(&files.name(file))
        .cloned()
        .unwrap_or_default()
}

/// Whether a kustomization applies `file` as a patch.
pub(crate) fn is_patch(file: &Path, files: &Files) -> bool {
    changes_of(file, files)
        .iter()
        .any(|change| change.noun == "patch" && files.path(&change.at.source) == file)
}

/// Returns the places in `file` that a kustomization applies as patches. Their effect is reported by itself.
pub(crate) fn patches_in(file: &Path, files: &Files) -> Vec<Span> {
    let in_file = changes_of(file, files).into_iter().filter(|change| files.path(&change.at.source) == file);
    in_file
        .filter(|change| change.noun == "patch" && change.is_near_client)
        .map(|change| change.at.span)
        .collect()
}

/// Returns the changes in `file`, each with the names that it touches.
pub(crate) fn touched_names(file: &Path, files: &Files) -> Vec<(FileSpan, BTreeSet<String>)> {
    let in_file = changes_of(file, files).into_iter().filter(|change| files.path(&change.at.source) == file);
    in_file
        .filter(|change| !change.places.is_empty() && change.noun != IMAGE_CHANGE)
        .map(|change| (change.at.clone(), change.names.clone()))
        .collect()
}

impl ChangeIndex {
    fn read(root: &Path, files: &Files) -> Self {
        let mut index = Self::default();
        for overlay in Overlay::all_below(root, files) {
            if overlay.contents.is_component || files.project().is_excluded_or_test(&overlay.manifest) {
                continue;
            }

            let steps_in = |overlays: &[Arc<Overlay>]| {
                overlays.iter().map(|overlay| steps(overlay, files)).collect::<Vec<_>>()
            };
            let own_steps = steps_in(&overlay.closure(|purpose| purpose == Purpose::Component, files));
            if own_steps.iter().all(|steps| steps.is_empty()) {
                continue;
            }

            let used = overlay.closure(|purpose| purpose != Purpose::Configuration, files);
            let all_steps = steps_in(&used);
            let lists = used.iter().map(|overlay| resources(overlay, files)).collect::<Vec<_>>();
            let resources: Vec<_> = lists.iter().flat_map(|list| list.iter()).collect();

            for step in own_steps.iter().flat_map(|steps| steps.iter()) {
                let change = Arc::new(step.change(&resources, &all_steps));
                let places = change.places.iter().map(|(place, _)| place).chain([&change.at]);
                for name in sorted_unique(places.map(|place| place.source.name())) {
                    index.0.entry(name.into()).or_default().push(Arc::clone(&change));
                }
            }
        }
        index
    }
}

/// A Kubernetes resource, or the generator of one.
struct Resource {
    tree: Arc<Tree>,
    /// Its definition, followed by the files of a generator.
    places: Vec<FileSpan>,
    is_generated: bool,
    has_client: bool,
    /// The names of the ConfigMaps and Secrets that it loads or mounts.
    imports: Vec<String>,
}

impl Resource {
    fn new(tree: &Arc<Tree>, places: Vec<FileSpan>, is_generated: bool) -> Self {
        let mut imports = Vec::new();
        tree.walk(&mut |key, node| {
            if key.starts_with("configMap") || key.starts_with("secret") {
                imports.push(node.get("name").unwrap_or(node).text.clone());
            }
        });
        let has_client =
            tree.string("kind") != "CustomResourceDefinition" && has_client_settings(&text_of(&places));
        Self { tree: Arc::clone(tree), places, is_generated, has_client, imports }
    }

    fn holds_data(&self) -> bool {
        self.is_generated || matches!(self.tree.string("kind"), "ConfigMap" | "Secret")
    }

    fn loads(&self, other: &Self) -> bool {
        other.holds_data() && self.imports.iter().any(|name| name == other.tree.name())
    }
}

fn whole_file(source: &Source) -> FileSpan {
    place(source, Span::new(0, source.bytes().len()))
}

fn generator_places(
    overlay: &Overlay,
    source: &Source,
    generator: &Reference,
    files: &Files,
) -> Vec<FileSpan> {
    let of_generator =
        overlay.references.iter().filter(|(_, reference)| Arc::ptr_eq(&reference.owner, &generator.node));
    let read =
        of_generator.filter_map(|(_, reference)| files.scan(&resolve(&overlay.directory, reference)?).ok());
    [place(source, generator.span)].into_iter().chain(read.map(|source| whole_file(&source))).collect()
}

fn resources(overlay: &Overlay, files: &Files) -> Arc<Vec<Resource>> {
    files.cached(&overlay.directory, || {
        let mut resources = Vec::new();
        for path in overlay.paths(|purpose| purpose == Purpose::Resource) {
            let Ok(source) = files.scan(&path) else { continue };
            let documents = documents(&path, files);
            if documents.is_none() {
                resources.push(Resource::new(&Arc::default(), vec![whole_file(&source)], false));
            }
            for tree in documents.iter().flatten().flat_map(|root| root.list("items").chain([root])) {
                resources.push(Resource::new(tree, vec![place(&source, tree.span())], false));
            }
        }

        for (source, reference) in &overlay.references {
            if reference.purpose == Purpose::Generator && reference.path.is_none() {
                resources.push(Resource::new(
                    &reference.node,
                    generator_places(overlay, source, reference, files),
                    true,
                ));
            }
        }
        resources
    })
}

/// An edit and the resources that it selects.
struct Step {
    at: FileSpan,
    noun: &'static str,
    /// A map with the kind and name to select. Labels and namespaces are assumed to match.
    target: Arc<Tree>,
    edit: Edit,
    /// The patch, operation or replacement as it is written.
    node: Arc<Tree>,
}

fn steps(overlay: &Overlay, files: &Files) -> Arc<Vec<Step>> {
    files.cached(&overlay.directory, || {
        let mut steps = Vec::new();
        for (source, reference) in &overlay.references {
            let behavior = reference.node.string("behavior");
            if matches!(reference.purpose, Purpose::Patch | Purpose::Replacement) {
                add_patch_steps(source, reference, resolve(&overlay.directory, reference), files, &mut steps);
            } else if matches!(behavior, "merge" | "replace") {
                let entries = text_of(&generator_places(overlay, source, reference, files));
                // A file replaces the whole file of the same name.
                let edit = Edit::Generate {
                    entries,
                    replaces: behavior == "replace" || reference.node.get("files").is_some(),
                };
                steps.push(Step {
                    at: place(source, reference.span),
                    noun: "generator",
                    target: Arc::clone(&reference.node),
                    node: Arc::default(),
                    edit,
                });
            }
        }

        if let Some(at) = overlay.unread_step.clone() {
            let noun =
                if overlay.contents.is_unparsed() { "kustomization that cannot be parsed" } else { "patch" };
            steps.push(Step {
                at,
                noun,
                target: Arc::default(),
                edit: Edit::Unreadable,
                node: Arc::default(),
            });
        }

        for image in
            overlay.contents.images.iter().filter(|image| mentions(image.name(), "kafka connect debezium"))
        {
            steps.extend(files.scan(&overlay.manifest).map(|source| Step {
                at: place(&source, image.span()),
                noun: IMAGE_CHANGE,
                target: Arc::default(),
                edit: Edit::Image(image.name().into()),
                node: Arc::clone(image),
            }));
        }
        steps
    })
}

fn add_patch_steps(
    source: &Source,
    reference: &Reference,
    path: Option<PathBuf>,
    files: &Files,
    steps: &mut Vec<Step>,
) {
    let is_patch = reference.purpose == Purpose::Patch;
    let file = path.as_ref().and_then(|path| files.scan(path).ok());
    let parsed = match path {
        Some(path) => (*documents(&path, files)).clone(),
        None if is_patch => parse(reference.node.text.as_bytes()),
        None => Some(vec![Arc::clone(&reference.node)]),
    };

    let mut add = |node: Option<&Tree>, target: Option<&Arc<Tree>>, edit, written: &Arc<Tree>| {
        let at = match (&file, node) {
            (Some(file), Some(node)) => place(file, node.span()),
            _ => place(source, reference.span),
        };
        let noun = if is_patch { "patch" } else { "replacement" };
        steps.push(Step {
            at,
            noun,
            target: target.cloned().unwrap_or_default(),
            edit,
            node: Arc::clone(written),
        });
    };

    let target = reference.owner.all("target").next_back();
    let Some(parsed) = parsed else { return add(None, target, Edit::Unreadable, &reference.node) };
    let nodes = parsed.iter().flat_map(|root| items(root.all("items").next().unwrap_or(root)));
    for node in nodes {
        if !is_patch {
            for target in node.list("targets") {
                for path in target.list("fieldPaths") {
                    add(Some(path), target.all("select").next(), Edit::from_field_path(&path.text), node);
                }
            }
        } else if node.get("op").is_some() {
            for edit in Edit::from_operation(node) {
                add(Some(node), target, edit, node);
            }
        } else {
            add(Some(node), target.or(Some(node)), Edit::Merge(Arc::clone(node)), node);
        }
    }
}

impl Step {
    fn may_select(&self, resource: &Resource) -> bool {
        let kind = self.target.string("kind");
        let name = self.target.name();
        let has_kind = match &self.edit {
            Edit::Image(name) => text_of(&resource.places).contains(name),
            Edit::Generate { .. } => resource.holds_data() && !Arc::ptr_eq(&self.target, &resource.tree),
            Edit::Merge(_) | Edit::Field { .. } | Edit::Unreadable => {
                if kind.is_empty() || is_pattern(kind) || resource.tree.is_scalar() {
                    true
                } else if resource.is_generated {
                    matches!(kind, "ConfigMap" | "Secret")
                } else {
                    kind == resource.tree.string("kind")
                }
            }
        };
        // A base may have added a prefix or a suffix to the name.
        has_kind && (name.is_empty() || is_pattern(name) || name.contains(resource.tree.name()))
    }

    fn change(&self, resources: &[&Resource], all_steps: &[Arc<Vec<Self>>]) -> OverlayChange {
        let mut selected: Vec<&Resource> =
            resources.iter().copied().filter(|resource| self.may_select(resource)).collect();
        let is_named =
            |resource: &&Resource| !resource.tree.is_scalar() && resource.tree.name() == self.target.name();
        if !self.target.name().is_empty() && selected.iter().any(is_named) {
            selected.retain(is_named);
        }

        let mut touched = Touched::default();
        // The target may be in a remote base.
        let unseen = selected.is_empty().then(|| Resource::new(&Arc::default(), Vec::new(), false));
        for resource in selected.iter().copied().chain(&unseen) {
            self.touch(resource, all_steps, &mut touched);
        }

        let has = |name: &str| touched.0.contains(name);
        let has_file = touched.0.iter().any(|name| matches!(name.rsplit_once('.'), Some((_, "properties"))));
        let passes_file = has_file && (has("command") || has("args"));
        let mounts_client = || {
            has("volumes")
                && (has("configMap") || has("secret"))
                && resources
                    .iter()
                    .any(|data| data.has_client && selected.iter().any(|user| user.loads(data)))
        };
        let is_opaque =
            matches!(self.edit, Edit::Unreadable) || has("envFrom") || passes_file || mounts_client();

        // The change also reaches the resources that load a selected one, and may reach those that a selected one loads.
        let reaches_loaded = is_opaque || has("env");
        let is_linked = |other: &&&Resource| {
            selected.iter().any(|target| other.loads(target) || (reaches_loaded && target.loads(other)))
        };
        let reached = || selected.iter().chain(resources.iter().filter(is_linked));
        let places = reached()
            .flat_map(|resource| {
                resource.places.iter().map(|at| (at.clone(), resource.tree.name().to_owned()))
            })
            .collect();
        let is_near_client = reached().any(|resource| resource.has_client) || names_client(&touched);

        // The variable is named only by its position, which another step may change.
        let mut variable_value = self.edit.variable_value();
        if variable_value.is_some()
            && selected.iter().any(|target| self.is_reordered("env", target, all_steps))
        {
            variable_value = None;
        }

        let digest = digest(self.values(resources), is_opaque || self.node.get("targets").is_some());
        OverlayChange {
            at: self.at.clone(),
            noun: self.noun,
            names: touched.0,
            variable_value,
            is_opaque,
            places,
            is_near_client,
            digest,
        }
    }

    /// Returns the values that the step writes, including those that a replacement copies.
    fn values(&self, resources: &[&Resource]) -> Vec<String> {
        let mut lines = match &self.edit {
            Edit::Generate { entries, .. } => entries.lines().map(str::to_owned).collect(),
            Edit::Unreadable => vec![self.at.source.text(self.at.span).into()],
            _ => flatten(&self.node, self.node.string("path")),
        };
        if let Some(source) = self.node.get("source") {
            let field =
                source.string("fieldPath").rsplit('.').next().unwrap_or_default().trim_matches(['[', ']']);
            for resource in resources.iter().filter(|resource| resource.tree.name().contains(source.name())) {
                lines.extend(
                    text_of(&resource.places).lines().filter(|line| line.contains(field)).map(str::to_owned),
                );
            }
        }
        lines
    }

    /// Whether another step may move the items of a resource's list.
    fn is_reordered(&self, list: &str, resource: &Resource, all_steps: &[Arc<Vec<Self>>]) -> bool {
        let mut steps = all_steps.iter().flat_map(|steps| steps.iter());
        let reorders = |step: &Self| step.may_select(resource) && step.edit.reorders(list);
        if steps.by_ref().take_while(|step| !std::ptr::eq(*step, self)).any(reorders) {
            return true;
        }
        // The later operations of the same patch run too late to matter.
        steps.skip_while(|step| Arc::ptr_eq(&step.target, &self.target)).any(reorders)
    }

    fn touch(&self, resource: &Resource, all_steps: &[Arc<Vec<Self>>], touched: &mut Touched) {
        match &self.edit {
            Edit::Merge(patch) => touched.add_patch(patch, &resource.tree),
            Edit::Field { path, operation, value } => {
                let is_reordered = |list: &str| self.is_reordered(list, resource, all_steps);
                touched.add_field(&resource.tree, path, operation == "add", value.as_deref(), &is_reordered);
            }
            Edit::Generate { entries, .. } => touched.add_text(entries),
            Edit::Image(_) => touched.add_text("image"),
            Edit::Unreadable => {}
        }

        let may_replace_all = match &self.edit {
            Edit::Generate { replaces, .. } => *replaces,
            Edit::Image(_) => false,
            Edit::Field { path, .. } if resource.is_generated && path.len() < 2 => true,
            _ => {
                resource.tree.is_scalar()
                    || (resource.tree.get("files").is_some() && touched.0.contains("data"))
            }
        };
        if may_replace_all {
            touched.add_text(&text_of(&resource.places));
        }
    }
}
