//! Parses the source files and builds the graph of imports between them.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
    sync::LazyLock,
};

use rayon::prelude::*;
use syn::{
    Attribute, Expr, Item, ItemMod, ItemUse, Macro, Token, UseTree, Visibility,
    punctuated::Punctuated,
    visit::{self, Visit},
};

/// The import graph of the files under `src/`.
///
/// Re-exports are followed, so each edge points to the file that defines an item.
pub(crate) struct ImportGraph {
    /// The path of every file, relative to `src/`.
    pub files: BTreeSet<String>,
    /// The imports between files.
    pub edges: BTreeSet<Edge>,
    /// The uses of unresolved paths, such as external crates, as `(file, first path segment)` pairs.
    pub external_uses: BTreeSet<(String, String)>,
}

/// A dependency of one file on an item that another file defines.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Edge {
    /// The file that uses the item.
    pub from: String,
    /// The file that defines the item.
    pub to: String,
    /// Whether the use is in a `#[cfg(test)]` module.
    pub in_tests: bool,
}

/// The segments of a Rust path.
type ItemPath = Vec<String>;

/// A marker segment that precedes the path of a `use` declaration. Such a path starts at a module or a crate,
/// never at a name imported by another `use`.
const USE: &str = "use";

/// The imports and path references of one module.
#[derive(Default)]
struct Module {
    file: String,
    is_test: bool,
    /// Maps each imported name to the path in its `use` declaration.
    imported: BTreeMap<String, ItemPath>,
    /// The paths that the module refers to, before resolution.
    used: Vec<ItemPath>,
}

impl ImportGraph {
    /// Returns the crate's import graph, which is built on first use.
    pub(crate) fn shared() -> &'static Self {
        static GRAPH: LazyLock<ImportGraph> = LazyLock::new(ImportGraph::from_source_tree);
        &GRAPH
    }

    fn from_source_tree() -> Self {
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
        let modules = read_module_file(&source, &source.join("lib.rs"), Vec::new(), false);
        let mut graph =
            Self { files: BTreeSet::new(), edges: BTreeSet::new(), external_uses: BTreeSet::new() };
        for (name, Module { file, is_test, used, .. }) in &modules {
            graph.files.insert(file.clone());
            for path in used {
                match defining_file(&modules, name, path, 0) {
                    Some(to) if to != *file => {
                        graph.edges.insert(Edge { from: file.clone(), to, in_tests: *is_test });
                    }
                    Some(_) => {}
                    None => {
                        graph.external_uses.insert((file.clone(), path[usize::from(path[0] == USE)].clone()));
                    }
                }
            }
        }
        graph
    }

    /// Returns each group of files that import one another, directly or indirectly. Test code is ignored.
    pub(crate) fn cycles(&self) -> Vec<BTreeSet<&str>> {
        let imports = self.imports();
        let reached: BTreeMap<&str, BTreeSet<&str>> =
            imports.keys().map(|file| (*file, reachable_files(&imports, file))).collect();
        let has_path = |from: &str, to: &str| reached.get(from).is_some_and(|reached| reached.contains(to));
        let mut cycles: Vec<BTreeSet<&str>> = Vec::new();
        for file in reached.keys().filter(|file| has_path(file, file)) {
            if !cycles.iter().any(|cycle| cycle.contains(file)) {
                cycles.push(reached[file].iter().copied().filter(|other| has_path(other, file)).collect());
            }
        }
        cycles
    }

    /// Maps each file to the files that it imports outside test code.
    fn imports(&self) -> BTreeMap<&str, Vec<&str>> {
        let mut imports: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for Edge { from, to, in_tests } in &self.edges {
            if !in_tests {
                imports.entry(from).or_default().push(to);
            }
        }
        imports
    }
}

/// Returns the files that `file` imports transitively. The result includes `file` only if it is part of a
/// cycle.
fn reachable_files<'a>(imports: &BTreeMap<&'a str, Vec<&'a str>>, file: &'a str) -> BTreeSet<&'a str> {
    let (mut reached, mut next) = (BTreeSet::new(), vec![file]);
    while let Some(from) = next.pop() {
        next.extend(imports.get(from).into_iter().flatten().copied().filter(|to| reached.insert(*to)));
    }
    reached
}

/// The modules of one file, and its declarations of modules that have a file of their own.
#[derive(Default)]
struct FileModules {
    inline: BTreeMap<ItemPath, Module>,
    /// The name of each declared module, and whether it is only for tests.
    declared: Vec<(ItemPath, bool)>,
}

/// Parses `file` and the files of its submodules, and returns all of their modules.
fn read_module_file(source: &Path, file: &Path, name: ItemPath, is_test: bool) -> BTreeMap<ItemPath, Module> {
    let parsed = syn::parse_file(&fs::read_to_string(file).unwrap()).unwrap();
    let relative_path = file.strip_prefix(source).unwrap().to_str().unwrap().replace('\\', "/");
    let mut found = FileModules::default();
    collect_modules(&relative_path, &parsed.items, name, is_test, &mut found);

    // Parsing takes most of the time of these tests.
    let children = found.declared.into_par_iter().flat_map_iter(|(name, is_test)| {
        let base_path = source.join(name.join("/"));
        let single_file = base_path.with_extension("rs");
        let file = if single_file.exists() { single_file } else { base_path.join("mod.rs") };
        read_module_file(source, &file, name, is_test)
    });
    found.inline.par_extend(children);
    found.inline
}

fn collect_modules(file: &str, items: &[Item], name: ItemPath, is_test: bool, found: &mut FileModules) {
    let mut module = Module { file: file.to_owned(), is_test, ..Module::default() };
    for item in items {
        let Item::Mod(child) = item else {
            module.visit_item(item);
            continue;
        };
        let is_test = is_test || has_cfg_test(&child.attrs);
        let child_name = [&name[..], &[child.ident.to_string()]].concat();
        match &child.content {
            Some((_, items)) => collect_modules(file, items, child_name, is_test, found),
            None => found.declared.push((child_name, is_test)),
        }
    }
    found.inline.insert(name, module);
}

fn has_cfg_test(attributes: &[Attribute]) -> bool {
    attributes.iter().any(|attribute| {
        attribute.path().is_ident("cfg")
            && attribute.parse_args::<syn::Path>().is_ok_and(|condition| condition.is_ident("test"))
    })
}

/// Returns the file that defines the item at `path`, resolved from the module `from`. Returns `None` if the
/// path leaves the crate or does not name a module's item.
///
/// A path to a module resolves to the file of `from`, because only the items used from that module count as
/// dependencies.
fn defining_file(
    modules: &BTreeMap<ItemPath, Module>,
    from: &[String],
    path: &[String],
    depth: usize,
) -> Option<String> {
    assert!(depth < 32, "{path:?} leads to itself");
    let (mut current, mut rest) = (from.to_vec(), path);
    while let Some((first, tail)) = rest.split_first() {
        match first.as_str() {
            "crate" => current.clear(),
            "self" | USE => {}
            "super" => drop(current.pop()),
            _ => break,
        }
        rest = tail;
    }
    let (is_rooted, is_use) = (rest.len() < path.len(), path.len() == rest.len() + 1 && path[0] == USE);
    if is_use && !modules.contains_key(&[&current[..], &rest[..1]].concat()) {
        return None;
    }
    for (index, name) in rest.iter().enumerate() {
        let child = [&current[..], std::slice::from_ref(name)].concat();
        let is_last = index + 1 == rest.len();
        let imported =
            modules[&current].imported.get(name).filter(|_| is_last || !modules.contains_key(&child));
        if let Some(imported) = imported {
            let file =
                defining_file(modules, &current, &[&imported[..], &rest[index + 1..]].concat(), depth + 1);
            // A module that the crate root re-exports does not count as a dependency either.
            return if current.is_empty() && (is_last || file.as_deref() == Some("lib.rs")) {
                Some(modules[from].file.clone())
            } else {
                file
            };
        }
        if !modules.contains_key(&child) {
            return (is_rooted || index > 0).then(|| modules[&current].file.clone());
        }
        current = child;
    }
    Some(modules[from].file.clone())
}

impl Module {
    /// Records the names that a `use` tree imports. A glob counts as a use of its module's contents.
    fn record_imports(&mut self, tree: &UseTree, prefix: &[String], is_reexport: bool) {
        let mut record = |name: String, path: ItemPath| {
            if !is_reexport {
                self.used.push(path.clone());
            }
            self.imported.insert(name, path);
        };
        let path_to = |name: &syn::Ident| [prefix, &[name.to_string()]].concat();
        match tree {
            UseTree::Path(path) => self.record_imports(&path.tree, &path_to(&path.ident), is_reexport),
            UseTree::Name(name) if name.ident == "self" => {
                record(prefix.last().unwrap().clone(), prefix.to_vec());
            }
            UseTree::Name(name) => record(name.ident.to_string(), path_to(&name.ident)),
            UseTree::Rename(name) => record(name.rename.to_string(), path_to(&name.ident)),
            UseTree::Glob(_) => record("*".to_owned(), [prefix, &["*".to_owned()]].concat()),
            UseTree::Group(group) => {
                group.items.iter().for_each(|tree| self.record_imports(tree, prefix, is_reexport));
            }
        }
    }
}

impl<'ast> Visit<'ast> for Module {
    fn visit_item_use(&mut self, item: &'ast ItemUse) {
        // A re-export does not make the module depend on the item.
        self.record_imports(&item.tree, &[USE.to_owned()], !matches!(item.vis, Visibility::Inherited));
    }

    fn visit_path(&mut self, path: &'ast syn::Path) {
        if path.segments.len() > 1 {
            self.used.push(path.segments.iter().map(|segment| segment.ident.to_string()).collect());
        }
        visit::visit_path(self, path);
    }

    /// Visits the arguments of a macro invocation if they parse like those of a function call.
    fn visit_macro(&mut self, call: &'ast Macro) {
        if let Ok(arguments) = call.parse_body_with(Punctuated::<Expr, Token![,]>::parse_terminated) {
            arguments.iter().for_each(|argument| self.visit_expr(argument));
        }
    }

    fn visit_item_mod(&mut self, _: &'ast ItemMod) {}
}
