//! Finds the JVM modules whose analysis cannot read a changed source file.
//!
//! The evaluator follows a declaration to its users as well as a use to its declaration. So a connection has no direction,
//! and a module can see every module that a chain of connections leads to. Two modules are connected if one is inside the
//! other, depends on it, or names one of its packages. They also are if they have different files in the same package.

use std::{
    cell::OnceCell,
    collections::{BTreeMap, BTreeSet},
    ffi::OsString,
    path::{Path, PathBuf},
};

use aho_corasick::AhoCorasick;

use super::{
    build::{ModuleListing, ModuleRoots},
    changed_source::ChangedSource,
    languages::front_end,
};
use crate::{
    base::{sort::sorted_unique, source::Source},
    input::{
        assembly::Files,
        config_source::is_application_file,
        layout::{is_module_file, is_source_tree, subdirectories},
    },
};

/// Whether the module in the first directory may run the code of that in the second.
type Includes = fn(&Path, &Path, &Files) -> bool;

struct Module<'a> {
    root: PathBuf,
    /// The directory of a source tree's build file. Source files outside a tree have none.
    directory: Option<PathBuf>,
    changes: Vec<&'a ChangedSource>,
    packages: OnceCell<Packages>,
    files: &'a Files,
}

/// The names of a module's files, by package. A package has `None` if the change adds or removes one.
type Packages = BTreeMap<String, Option<BTreeSet<OsString>>>;

/// Returns the code, the application files and the build files of the modules below `top` that are not connected to any
/// of the `changes`. Their other files may deploy or configure a module that is.
pub(crate) fn files_of_unconnected_modules(
    top: &Path,
    changes: &[ChangedSource],
    includes: Includes,
    files: &Files,
) -> Vec<PathBuf> {
    let changed_roots = changes.iter().map(|change| change.root.clone());
    let roots = sorted_unique(ModuleRoots::below(top, files).roots.into_iter().chain(changed_roots));
    let mut others: Vec<_> = roots.into_iter().filter_map(|root| Module::at(root, changes, files)).collect();
    let total = others.len();

    let mut reached: Vec<_> = others.extract_if(.., |module| !module.changes.is_empty()).collect();
    while !reached.is_empty() {
        // The build files are enough to connect most modules of one product.
        let mut next = 0;
        while let Some(module) = reached.get(next) {
            let related: Vec<_> =
                others.extract_if(.., |other| module.is_related_to(other, includes)).collect();
            reached.extend(related);
            next += 1;
        }

        // Searching the code would then cost more than leaving out the rest saves.
        if others.len() * 2 < total {
            return Vec::new();
        }
        let Some(connected) = take_connected_by_code(&reached, &mut others) else { return Vec::new() };
        reached = connected;
    }
    others.iter().flat_map(Module::own_files).collect()
}

/// Removes and returns the `others` that share code with a `reached` module. `None` if there are too many packages to search.
fn take_connected_by_code<'a>(
    reached: &[Module<'a>],
    others: &mut Vec<Module<'a>>,
) -> Option<Vec<Module<'a>>> {
    let of_reached = PackageSearch::new(reached)?;
    let of_others = PackageSearch::new(others)?;
    let used_by_reached: BTreeSet<&str> =
        reached.iter().flat_map(|module| of_others.used_by(module)).collect();

    let is_connected = |other: &mut Module<'a>| {
        other.packages().keys().any(|package| used_by_reached.contains(&**package))
            || reached.iter().any(|module| module.shares_package_with(other))
            || !of_reached.used_by(other).is_empty()
    };
    Some(others.extract_if(.., is_connected).collect())
}

impl<'a> Module<'a> {
    /// Returns `None` for a directory without JVM code.
    fn at(root: PathBuf, changes: &'a [ChangedSource], files: &'a Files) -> Option<Self> {
        let directory = root.parent().filter(|_| is_source_tree(&root, files)).map(Path::to_owned);
        let is_jvm = |name: &str| front_end(name).is_some_and(|front_end| front_end.dialect.is_jvm);
        if directory.is_none() && !files.list(&root).iter().any(|entry| is_jvm(entry.name())) {
            return None;
        }

        let changes = changes.iter().filter(|change| change.root == root).collect();
        Some(Self { root, directory, changes, packages: OnceCell::new(), files })
    }

    fn is_related_to(&self, other: &Self, includes: Includes) -> bool {
        let (Some(own), Some(other)) = (&self.directory, &other.directory) else { return false };
        own.starts_with(other)
            || other.starts_with(own)
            || includes(own, other, self.files)
            || includes(other, own, self.files)
    }

    /// Whether each module may use a file of the other without an import. One that has a file of the same name uses its own.
    fn shares_package_with(&self, other: &Self) -> bool {
        other.packages().iter().any(|(package, theirs)| {
            self.packages().get(package).is_some_and(|ours| ours.is_none() || ours != theirs)
        })
    }

    fn packages(&self) -> &Packages {
        self.packages.get_or_init(|| {
            let mut packages = Packages::new();
            for entry in &ModuleListing::for_root(&self.root, self.files).entries {
                if let (Some(package), Some(name)) = (&entry.package, entry.path.file_name()) {
                    packages.entry(package.clone()).or_default().get_or_insert_default().insert(name.into());
                }
            }

            for change in &self.changes {
                let [old, now] = [&change.old, &change.now].map(|file| Some(file.as_ref()?.package()));
                if old != now {
                    packages.extend(old.into_iter().chain(now).map(|package| (package, None)));
                }
            }
            // No other module can refer to the unnamed package.
            packages.remove("");
            packages
        })
    }

    /// Returns the texts that may name a class: the code of both revisions, and the application files.
    fn texts(&self) -> Vec<Source> {
        let listing = ModuleListing::for_root(&self.root, self.files);
        let current = listing.entries.iter().filter_map(|entry| listing.shared_file(entry, self.files));
        let code = current.chain(self.changes.iter().flat_map(|change| change.versions()));
        let applications =
            self.application_files().into_iter().filter_map(|path| self.files.scan(&path).ok());
        code.map(|file| file.source.clone()).chain(applications).collect()
    }

    fn application_files(&self) -> Vec<PathBuf> {
        let source_sets = subdirectories(&self.root, self.files);
        source_sets
            .iter()
            .flat_map(|set| self.files_in(&set.join("resources"), is_application_file))
            .collect()
    }

    fn files_in(&self, directory: &Path, is_wanted: fn(&str) -> bool) -> Vec<PathBuf> {
        let entries = self.files.list(directory);
        entries.iter().filter(|entry| is_wanted(entry.name())).map(|entry| entry.path.clone()).collect()
    }

    /// Returns the files that only concern this module and those that are connected to it.
    fn own_files(&self) -> Vec<PathBuf> {
        let listing = ModuleListing::for_root(&self.root, self.files);
        // A module without code may package any other module of its build.
        let main = self.root.join("main");
        let has_code =
            listing.entries.iter().any(|entry| entry.package.is_some() && entry.path.starts_with(&main));
        let Some(directory) = self.directory.as_ref().filter(|_| has_code) else { return Vec::new() };

        let code = listing.entries.iter().map(|entry| entry.path.clone());
        code.chain(self.application_files()).chain(self.files_in(directory, is_module_file)).collect()
    }
}

/// A search for the packages of some modules.
struct PackageSearch {
    packages: Vec<String>,
    automaton: AhoCorasick,
}

impl PackageSearch {
    fn new(modules: &[Module<'_>]) -> Option<Self> {
        let packages = sorted_unique(modules.iter().flat_map(|module| module.packages().keys().cloned()));
        Some(Self { automaton: AhoCorasick::new(&packages).ok()?, packages })
    }

    /// Returns the packages that a module names and does not have itself.
    fn used_by(&self, module: &Module<'_>) -> BTreeSet<&str> {
        let is_foreign = |package: &&str| !module.packages().contains_key(*package);
        let mut used = BTreeSet::new();
        for text in module.texts() {
            let matches = self.automaton.find_overlapping_iter(text.bytes());
            used.extend(matches.map(|found| &*self.packages[found.pattern()]).filter(is_foreign));
        }
        used
    }
}
