//! The source files → which file imports what from which.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
    sync::LazyLock,
};

use syn::{
    Attribute, Expr, Item, ItemMod, ItemUse, Macro, Token, UseTree, Visibility,
    punctuated::Punctuated,
    visit::{self, Visit},
};

/// The files under `src/`, and what ties them.
pub(crate) struct House {
    /// Every file, as `lint/judge.rs`.
    pub files: BTreeSet<String>,
    /// Who uses what another file defines.
    pub arrows: BTreeSet<Arrow>,
    /// The files with the crates that they use.
    pub others: BTreeSet<(String, String)>,
}

/// One file uses what another defines.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Arrow {
    /// The file that uses it.
    pub from: String,
    /// The file that defines it.
    pub to: String,
    /// Whether only tests do.
    pub in_tests: bool,
}

/// A way to a name, one module after the other.
type Names = Vec<String>;

/// Stands before a way that a `use` names: it begins at a module or a crate, never at a name that another
/// `use` brings.
const USE: &str = "use";

/// What stands in a module.
#[derive(Default)]
struct Module {
    file: String,
    is_test: bool,
    /// Names that come from elsewhere, with the way as it is written.
    imported: BTreeMap<String, Names>,
    /// What is used, as it is written.
    used: Vec<Names>,
}

impl House {
    /// Reads all of them, once.
    pub(crate) fn read() -> &'static Self {
        static HOUSE: LazyLock<House> = LazyLock::new(House::of_source);
        &HOUSE
    }

    fn of_source() -> Self {
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
        let mut modules = BTreeMap::new();
        read(&source, &source.join("lib.rs"), Vec::new(), false, &mut modules);
        let mut house = Self { files: BTreeSet::new(), arrows: BTreeSet::new(), others: BTreeSet::new() };
        for (name, Module { file, is_test, used, .. }) in &modules {
            house.files.insert(file.clone());
            for way in used {
                match definer(&modules, name, way, 0) {
                    // Frozen public types appear in the signatures of every layer.
                    Some(to) if to != *file && !to.starts_with("compat/") => {
                        house.arrows.insert(Arrow { from: file.clone(), to, in_tests: *is_test });
                    }
                    Some(_) => {}
                    None => {
                        house.others.insert((file.clone(), way[usize::from(way[0] == USE)].clone()));
                    }
                }
            }
        }
        house
    }

    /// The groups of files each of which leads to every other of them, tests left out.
    pub(crate) fn circles(&self) -> Vec<BTreeSet<&str>> {
        let arrows = self.imports();
        let reached: BTreeMap<&str, BTreeSet<&str>> =
            arrows.keys().map(|file| (*file, reached(&arrows, file))).collect();
        let leads = |from: &str, to: &str| reached.get(from).is_some_and(|reached| reached.contains(to));
        let mut circles: Vec<BTreeSet<&str>> = Vec::new();
        for file in reached.keys().filter(|file| leads(file, file)) {
            if !circles.iter().any(|circle| circle.contains(file)) {
                circles.push(reached[file].iter().copied().filter(|other| leads(other, file)).collect());
            }
        }
        circles
    }

    /// Each file with those that it imports, tests left out.
    fn imports(&self) -> BTreeMap<&str, Vec<&str>> {
        let mut imports: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for Arrow { from, to, in_tests } in &self.arrows {
            if !in_tests {
                imports.entry(from).or_default().push(to);
            }
        }
        imports
    }
}

/// What a file leads to by arrows, itself only where a circle leads back.
fn reached<'a>(arrows: &BTreeMap<&'a str, Vec<&'a str>>, file: &'a str) -> BTreeSet<&'a str> {
    let (mut reached, mut next) = (BTreeSet::new(), vec![file]);
    while let Some(from) = next.pop() {
        next.extend(arrows.get(from).into_iter().flatten().copied().filter(|to| reached.insert(*to)));
    }
    reached
}

/// Reads a file and those of the modules that it declares.
fn read(source: &Path, file: &Path, name: Names, is_test: bool, modules: &mut BTreeMap<Names, Module>) {
    let parsed = syn::parse_file(&fs::read_to_string(file).unwrap()).unwrap();
    let shown = file.strip_prefix(source).unwrap().to_str().unwrap().replace('\\', "/");
    collect(source, &shown, &parsed.items, name, is_test, modules);
}

fn collect(
    source: &Path,
    file: &str,
    items: &[Item],
    name: Names,
    is_test: bool,
    modules: &mut BTreeMap<Names, Module>,
) {
    let mut module = Module { file: file.to_owned(), is_test, ..Module::default() };
    for item in items {
        let Item::Mod(child) = item else {
            module.visit_item(item);
            continue;
        };
        let is_test = is_test || is_for_tests(&child.attrs);
        let child_name = [&name[..], &[child.ident.to_string()]].concat();
        if let Some((_, items)) = &child.content {
            collect(source, file, items, child_name, is_test, modules);
        } else {
            let place = source.join(child_name.join("/"));
            let [alone, folder] = [place.with_extension("rs"), place.join("mod.rs")];
            read(source, if alone.exists() { &alone } else { &folder }, child_name, is_test, modules);
        }
    }
    modules.insert(name, module);
}

fn is_for_tests(attributes: &[Attribute]) -> bool {
    attributes.iter().any(|attribute| {
        attribute.path().is_ident("cfg")
            && attribute.parse_args::<syn::Path>().is_ok_and(|condition| condition.is_ident("test"))
    })
}

/// The file that defines what `way` leads to from a module; `None` where it leads out of the crate, or to no
/// name of a module at all. A module itself is no definition: what is used of it stands elsewhere.
fn definer(
    modules: &BTreeMap<Names, Module>,
    from: &[String],
    way: &[String],
    steps: usize,
) -> Option<String> {
    assert!(steps < 32, "{way:?} leads to itself");
    let (mut at, mut rest) = (from.to_vec(), way);
    while let Some((first, behind)) = rest.split_first() {
        match first.as_str() {
            "crate" => at.clear(),
            "self" | USE => {}
            "super" => drop(at.pop()),
            _ => break,
        }
        rest = behind;
    }
    let (is_rooted, is_use) = (rest.len() < way.len(), way.len() == rest.len() + 1 && way[0] == USE);
    if is_use && !modules.contains_key(&[&at[..], &rest[..1]].concat()) {
        return None;
    }
    for (index, name) in rest.iter().enumerate() {
        let child = [&at[..], std::slice::from_ref(name)].concat();
        let is_last = index + 1 == rest.len();
        let imported = modules[&at].imported.get(name).filter(|_| is_last || !modules.contains_key(&child));
        if let Some(imported) = imported {
            let file = definer(modules, &at, &[&imported[..], &rest[index + 1..]].concat(), steps + 1);
            // A module that the crate root re-exports is no definition either.
            return if at.is_empty() && (is_last || file.as_deref() == Some("lib.rs")) {
                Some(modules[from].file.clone())
            } else {
                file
            };
        }
        if !modules.contains_key(&child) {
            return (is_rooted || index > 0).then(|| modules[&at].file.clone());
        }
        at = child;
    }
    Some(modules[from].file.clone())
}

impl Module {
    /// The names that a `use` brings; a star brings what stands in its module.
    fn import(&mut self, tree: &UseTree, before: &[String], hands_on: bool) {
        let mut take = |name: String, way: Names| {
            if !hands_on {
                self.used.push(way.clone());
            }
            self.imported.insert(name, way);
        };
        let with = |name: &syn::Ident| [before, &[name.to_string()]].concat();
        match tree {
            UseTree::Path(path) => self.import(&path.tree, &with(&path.ident), hands_on),
            UseTree::Name(name) if name.ident == "self" => {
                take(before.last().unwrap().clone(), before.to_vec());
            }
            UseTree::Name(name) => take(name.ident.to_string(), with(&name.ident)),
            UseTree::Rename(name) => take(name.rename.to_string(), with(&name.ident)),
            UseTree::Glob(_) => take("*".to_owned(), [before, &["*".to_owned()]].concat()),
            UseTree::Group(group) => group.items.iter().for_each(|tree| self.import(tree, before, hands_on)),
        }
    }
}

impl<'ast> Visit<'ast> for Module {
    fn visit_item_use(&mut self, item: &'ast ItemUse) {
        // What a module only hands on, it does not need itself.
        self.import(&item.tree, &[USE.to_owned()], !matches!(item.vis, Visibility::Inherited));
    }

    fn visit_path(&mut self, path: &'ast syn::Path) {
        if path.segments.len() > 1 {
            self.used.push(path.segments.iter().map(|segment| segment.ident.to_string()).collect());
        }
        visit::visit_path(self, path);
    }

    /// What looks like a call is read like one.
    fn visit_macro(&mut self, call: &'ast Macro) {
        if let Ok(arguments) = call.parse_body_with(Punctuated::<Expr, Token![,]>::parse_terminated) {
            arguments.iter().for_each(|argument| self.visit_expr(argument));
        }
    }

    fn visit_item_mod(&mut self, _: &'ast ItemMod) {}
}
