//! Reads what a kustomization names. A field that is not listed here is a reason not to run Kustomize.

use std::{
    path::{Component, Path, PathBuf},
    sync::Arc,
};

use super::strict_yaml::{Tree, parse};
use crate::base::source::decode;
use crate::base::{sort::sorted_unique, source::Span, vfs::FileSystem};

pub(super) const FILE_NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
const UNPARSED: &str = "it is not valid YAML, or uses tags or characters that parsers read differently";
const PLUGIN: &str = "it uses a plugin";
const REMOTE: &str = "it names a remote file or repository";
pub(super) const OUTSIDE: &str = "it names a path outside the project";

/// The fields of a kustomization that neither name a file nor patch a resource.
const DATA_FIELDS: &str = "buildmetadata commonannotations commonlabels generatoroptions labels \
    nameprefix namespace namesuffix replicas sortoptions vars";
/// The fields of patches, generators and builtin configurations that name no file.
const NESTED_DATA_FIELDS: &str = "annotations apiversion behavior fieldspecs imagetag kind labels literals \
    metadata name namespace options prefix replica setrolebindingsubjects sortoptions source sourcevalue suffix \
    target targets type unsetonly value version";
/// The builtin transformers that apply no patch.
const SIMPLE_TRANSFORMERS: &str =
    "Annotations Hash ImageTag Label Namespace Prefix PrefixSuffix ReplicaCount SortOrder Suffix ValueAdd";

/// The purpose of a reference, from the highest precedence to the lowest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Purpose {
    /// The configurations of transformers, generators or validators.
    Configuration,
    Replacement,
    Patch,
    Component,
    Generator,
    Resource,
    Schema,
}

/// A file or directory that a kustomization names, or the inline content in its place.
#[derive(Clone)]
pub(super) struct Reference {
    pub(super) purpose: Purpose,
    /// The relative path. `None` for inline content.
    pub(super) path: Option<String>,
    pub(super) node: Arc<Tree>,
    /// The map that holds `node`, and the target of a patch.
    pub(super) owner: Arc<Tree>,
    pub(super) span: Span,
}

/// The contents of a kustomization file, or of a file of builtin configurations.
#[derive(Default)]
pub(super) struct Kustomization {
    /// The references, highest precedence first.
    pub(super) references: Vec<Reference>,
    pub(super) is_component: bool,
    /// Whether it does more than list resources.
    pub(super) transforms: bool,
    /// The first reason not to run Kustomize.
    pub(super) refusal: Option<(Option<Span>, &'static str)>,
    /// The place of a remote patch, Component or transformer, or of a transformer plugin.
    pub(super) unread_step: Option<Span>,
    /// The entries of `images`.
    pub(super) images: Vec<Arc<Tree>>,
    /// The span of the inline configuration that is being read.
    inline: Option<Span>,
}

/// Returns the kustomization files of a directory. Kustomize requires exactly one.
pub(super) fn manifests_in(directory: &Path, file_system: &dyn FileSystem) -> Vec<PathBuf> {
    FILE_NAMES.iter().map(|name| directory.join(name)).filter(|path| file_system.is_file(path)).collect()
}

pub(super) fn is_listed(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

impl Kustomization {
    pub(super) fn read(bytes: &[u8]) -> Self {
        let mut read = Self::read_with(bytes, Self::add_fields);
        if read.is_unparsed() {
            // Any word may name a resource, and the file may hold settings itself.
            let text = decode(bytes);
            let node = Arc::default();
            let words = text.split(|c: char| c.is_whitespace() || ",=[]{}'\"".contains(c));
            for word in sorted_unique(words.chain(FILE_NAMES)) {
                read.add_path(Purpose::Resource, word, &node, &node);
            }
            read.unread_step = Some(Span::new(0, bytes.len()));
        }
        read
    }

    pub(super) fn is_unparsed(&self) -> bool {
        self.refusal == Some((None, UNPARSED))
    }

    pub(super) fn read_configurations(bytes: &[u8]) -> Self {
        Self::read_with(bytes, Self::add_configuration)
    }

    fn read_with(bytes: &[u8], add: fn(&mut Self, &Arc<Tree>)) -> Self {
        let mut read = Self::default();
        match parse(bytes).filter(|documents| are_maps(documents)) {
            Some(documents) => {
                for document in &documents {
                    add(&mut read, document);
                }
            }
            None => read.refusal = Some((None, UNPARSED)),
        }
        read.references.reverse();
        read.references.sort_by_key(|reference| reference.purpose);
        read
    }

    fn refuse(&mut self, node: &Tree, reason: &'static str) {
        self.refusal.get_or_insert((self.inline.or(Some(node.span())), reason));
    }

    fn add_fields(&mut self, root: &Arc<Tree>) {
        self.is_component |= root.string("kind") == "Component";
        for (key, value) in &root.members {
            let name = key.text.to_ascii_lowercase();
            self.transforms |= !is_listed(&name, "apiversion kind metadata resources bases");

            for item in items(value) {
                match name.as_str() {
                    "apiversion" | "kind" | "metadata" => {}
                    "resources" | "bases" => self.add_path(Purpose::Resource, &item.text, item, root),
                    "components" => self.add_path(Purpose::Component, &item.text, item, root),
                    "crds" | "configurations" => self.add_path(Purpose::Schema, &item.text, item, root),
                    "images" | "imagetags" => self.images.push(Arc::clone(item)),
                    "openapi" => self.add_map(Purpose::Schema, item),
                    "patches" | "patchesjson6902" => self.add_map(Purpose::Patch, item),
                    "patchesstrategicmerge" => self.add_path_or_inline(Purpose::Patch, item, root),
                    "replacements" => self.add_map(Purpose::Replacement, item),
                    "configmapgenerator" | "secretgenerator" => self.add_map(Purpose::Generator, item),
                    "generators" | "transformers" | "validators" => {
                        self.add_path_or_inline(Purpose::Configuration, item, root);
                    }
                    "helmcharts" | "helmglobals" | "helmchartinflationgenerator" => {
                        self.refuse(key, "it uses helmCharts, which may download a chart");
                    }
                    name if is_listed(name, DATA_FIELDS) => {}
                    _ => self.refuse(key, "it has an unknown field"),
                }
            }
        }
    }

    fn add_configuration(&mut self, root: &Arc<Tree>) {
        let kind = root.string("kind");
        let always_is = |name, text: &str| root.all(name).all(|value| value.text == text);
        if root.get("apiVersion").is_none() || !always_is("apiVersion", "builtin") || !always_is("kind", kind)
        {
            if !kind.ends_with("Generator") && kind != "ksops" {
                self.unread_step = self.inline.or(Some(root.span()));
            }
            return self.refuse(root, PLUGIN);
        }

        match kind.strip_suffix("Transformer").unwrap_or(kind) {
            "ConfigMapGenerator" | "SecretGenerator" => self.add_map(Purpose::Generator, root),
            "Patch" | "PatchJson6902" | "PatchStrategicMerge" | "Replacement" => {
                self.add_map(Purpose::Patch, root);
            }
            kind if is_listed(kind, SIMPLE_TRANSFORMERS) => self.add_map(Purpose::Schema, root),
            _ => self.refuse(root, PLUGIN),
        }
    }

    /// Reads a patch, a replacement, a generator or a builtin configuration.
    fn add_map(&mut self, purpose: Purpose, map: &Arc<Tree>) {
        if map.members.is_empty() {
            // Before version 5, `patches` could be a list of paths.
            return self.add_path_or_inline(purpose, map, map);
        }
        if matches!(purpose, Purpose::Generator | Purpose::Replacement) {
            self.add(purpose, None, map, map);
        }
        for (key, value) in &map.members {
            for item in items(value) {
                match key.text.to_ascii_lowercase().as_str() {
                    "path" | "env" | "envs" | "targetfilepath" => {
                        self.add_path(purpose, &item.text, item, map);
                    }
                    "files" => {
                        let path = item.text.split_once('=').map_or(&*item.text, |(_, path)| path);
                        self.add_path(purpose, path, item, map);
                    }
                    "paths" => self.add_path_or_inline(purpose, item, map),
                    "patch" | "patches" | "jsonop" => self.add(purpose, None, item, map),
                    "replacements" => self.add_map(Purpose::Replacement, item),
                    name if is_listed(name, NESTED_DATA_FIELDS) => {}
                    _ => self.refuse(key, "it has an unknown field"),
                }
            }
        }
    }

    /// Reads a string that Kustomize uses as a path if it rejects it as content, so it must be harmless as both.
    fn add_path_or_inline(&mut self, purpose: Purpose, node: &Arc<Tree>, owner: &Arc<Tree>) {
        let documents = parse(node.text.as_bytes()).unwrap_or_default();
        if documents.is_empty() || !are_maps(&documents) || is_remote(&node.text) {
            return self.add_path(purpose, &node.text, node, owner);
        }
        self.add(purpose, None, node, owner);
        if purpose == Purpose::Configuration {
            if node.text.split(['/', '\\']).any(|part| part == "..") {
                self.refuse(node, OUTSIDE);
            }
            self.inline = Some(node.span());
            for document in &documents {
                self.add_configuration(document);
            }
            self.inline = None;
        }
    }

    fn add_path(&mut self, purpose: Purpose, path: &str, node: &Arc<Tree>, owner: &Arc<Tree>) {
        if is_remote(path) || path.contains("://") {
            if purpose <= Purpose::Component {
                self.unread_step = self.inline.or(Some(node.span()));
            }
            self.refuse(node, REMOTE);
        } else if matches!(
            Path::new(path).components().next(),
            Some(Component::RootDir | Component::Prefix(_))
        ) {
            self.refuse(node, OUTSIDE);
        } else if path.is_empty()
            || path.contains(|c: char| c.is_control() || "\\{".contains(c))
            || path.contains(": ")
        {
            self.refuse(node, "it has an entry that is neither a plain path nor valid inline content");
        } else {
            self.add(purpose, Some(path.into()), node, owner);
        }
    }

    fn add(&mut self, purpose: Purpose, path: Option<String>, node: &Arc<Tree>, owner: &Arc<Tree>) {
        let span = self.inline.unwrap_or(node.span());
        self.references.push(Reference {
            purpose,
            path,
            node: Arc::clone(node),
            owner: Arc::clone(owner),
            span,
        });
    }
}

fn are_maps(documents: &[Arc<Tree>]) -> bool {
    documents.iter().all(|document| !document.members.is_empty())
}

/// Returns the items of a list, or any other value as the only item.
pub(super) fn items(value: &Arc<Tree>) -> &[Arc<Tree>] {
    if value.text.is_empty() && value.members.is_empty() { &value.items } else { std::slice::from_ref(value) }
}

/// Whether Kustomize may take a string for a URL or a git repository, even if a file has that name.
fn is_remote(text: &str) -> bool {
    // Go lowers a dotted capital I to a plain i.
    let text = text.trim_start().replace('\u{130}', "i").to_lowercase();
    ["http:", "https:", "ssh:", "file:", "git::", "gh:", "github.com"]
        .iter()
        .any(|start| text.starts_with(start))
        || text.trim_start_matches(|c: char| c.is_alphanumeric() || c == '-').starts_with('@')
}
