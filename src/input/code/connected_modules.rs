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

use super::{
    build::{ModuleListing, ModuleRoots},
    changed_source::ChangedSource,
    languages::front_end,
    package_names::PackageSearch,
};
use crate::{
    base::{sort::sorted_unique, source::Source},
    input::{
        assembly::Files,
        frameworks::config_source::is_application_file,
        layout::{has_main_code, is_module_file, is_source_tree, subdirectories},
    },
};

/// Whether the module in the directory `user` may run the code of the one in `library`.
type Includes = fn(user: &Path, library: &Path, files: &Files) -> bool;

struct Module<'a> {
    root: PathBuf,
    /// The directory of a source tree's build file. Source files outside a tree have none.
    directory: Option<PathBuf>,
    changes: Vec<&'a ChangedSource>,
    packages: OnceCell<Packages>,
    files: &'a Files,
}

type Packages = BTreeMap<String, PackageFiles>;

/// The files that one module has in a package.
enum PackageFiles {
    /// Their names, which are the same in both revisions.
    Named(BTreeSet<OsString>),
    /// The change adds a file to the package, or removes one.
    Changing,
}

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

    // Each round starts from the modules that the last one reached.
    let mut round: Vec<_> = others.extract_if(.., |module| !module.changes.is_empty()).collect();
    while !round.is_empty() {
        let mut next = 0;
        while let Some(module) = round.get(next) {
            let related: Vec<_> =
                others.extract_if(.., |other| module.is_related_to(other, includes)).collect();
            round.extend(related);
            next += 1;
        }

        // If fewer than half of the modules are left, searching the code costs more than leaving them out saves.
        if others.len() * 2 < total {
            return Vec::new();
        }
        let Some(is_connected) = find_connections_in_code(&round, &others) else { return Vec::new() };
        let mut is_connected = is_connected.into_iter();
        round = others.extract_if(.., |_| is_connected.next() == Some(true)).collect();
    }
    others.iter().flat_map(Module::own_files).collect()
}

/// Returns, for each of `others`, whether it shares code with a `reached` module. `None` if there are too many packages to
/// search for.
fn find_connections_in_code(reached: &[Module<'_>], others: &[Module<'_>]) -> Option<Vec<bool>> {
    let of_reached = PackageSearch::new(all_packages(reached)).ok()?;
    let of_others = PackageSearch::new(all_packages(others)).ok()?;
    let used_by_reached: BTreeSet<&str> =
        reached.iter().flat_map(|module| module.foreign_packages(&of_others)).collect();

    let is_connected = |other: &Module<'_>| {
        other.packages().keys().any(|package| used_by_reached.contains(&**package))
            || reached.iter().any(|module| module.shares_package_with(other))
            || !other.foreign_packages(&of_reached).is_empty()
    };
    Some(others.iter().map(is_connected).collect())
}

fn all_packages<'m>(modules: &'m [Module<'_>]) -> BTreeSet<&'m str> {
    modules.iter().flat_map(|module| module.packages().keys()).map(String::as_str).collect()
}

impl<'a> Module<'a> {
    /// Returns `None` for a directory without JVM code.
    fn at(root: PathBuf, changes: &'a [ChangedSource], files: &'a Files) -> Option<Self> {
        let directory = if is_source_tree(&root, files) { root.parent().map(Path::to_owned) } else { None };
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

    /// Whether the two have different files in one package, which each may use without an import. If all names are the
    /// same, each module uses its own files.
    fn shares_package_with(&self, other: &Self) -> bool {
        other.packages().iter().any(|(package, theirs)| match (self.packages().get(package), theirs) {
            (None, _) => false,
            (Some(PackageFiles::Named(ours)), PackageFiles::Named(theirs)) => ours != theirs,
            _ => true,
        })
    }

    fn packages(&self) -> &Packages {
        self.packages.get_or_init(|| {
            let mut names = BTreeMap::<_, BTreeSet<_>>::new();
            for entry in &ModuleListing::for_root(&self.root, self.files).entries {
                if let (Some(package), Some(name)) = (&entry.package, entry.path.file_name()) {
                    names.entry(package.clone()).or_default().insert(name.into());
                }
            }
            let mut packages: Packages =
                names.into_iter().map(|(package, names)| (package, PackageFiles::Named(names))).collect();

            for change in &self.changes {
                let [old, now] = [&change.old, &change.now].map(|file| Some(file.as_ref()?.package()));
                if old != now {
                    packages
                        .extend(old.into_iter().chain(now).map(|package| (package, PackageFiles::Changing)));
                }
            }
            // The evaluator does not follow the unnamed package into another module.
            packages.remove("");
            packages
        })
    }

    /// Returns the packages of `search` that the module names and does not have itself.
    fn foreign_packages<'p>(&self, search: &PackageSearch<'p>) -> BTreeSet<&'p str> {
        let named = self.texts().into_iter().flat_map(|text| search.find(&text));
        named.filter(|package| !self.packages().contains_key(*package)).collect()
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
        let Some(directory) = &self.directory else { return Vec::new() };
        // A module without code may package any other module of its build.
        if !has_main_code(directory, self.files) {
            return Vec::new();
        }

        let listing = ModuleListing::for_root(&self.root, self.files);
        let code = listing.entries.iter().map(|entry| entry.path.clone());
        code.chain(self.application_files()).chain(self.files_in(directory, is_module_file)).collect()
    }
}
