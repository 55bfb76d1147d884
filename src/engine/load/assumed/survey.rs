//! Finds the fragments of a project and their bases.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::plain_file::{Contents, PlainFile};
use crate::{
    base::{
        sort::{group_by_key, sorted_unique},
        source::{file_name, relative_path},
        stage::Stage,
        vfs::FileKind,
    },
    engine::{
        load::{
            assemble::{assemble, assembly_units_for},
            file_cache::cache_for,
        },
        parallel,
        request::lookup::Lookup,
    },
    input::{
        assembly::{AssembledFile, Files},
        deployments::declared::{LayerFile, Layout, LoadedLast},
        layout::{
            LoadRank, MAX_DIRECTORIES_ELSEWHERE, Walk, is_properties, possible_bases, reach_of_base,
            role_of_defaults,
        },
    },
    kafka::Role,
};

/// A search for layers below the root of one project.
pub(super) struct Survey<'a> {
    pub(super) root: &'a Path,
    pub(super) lookup: &'a Lookup,
    pub(super) files: &'a Files,
    /// Files that written blocks are known to match, which saves matching them again.
    pub(super) declared: &'a HashSet<PathBuf>,
}

/// The bases of each fragment, in the order of loading.
type Fragments = BTreeMap<PathBuf, Vec<PathBuf>>;

/// The possible layers that a framework or code reads.
#[derive(Default)]
struct OtherUses {
    /// The files that a framework reads, which are no layers at all.
    claimed: HashSet<PathBuf>,
    loaded_by_code: HashSet<PathBuf>,
}

impl Survey<'_> {
    /// Whether any fragment may share a client or a directory with one of `paths`. It searches only the directories that
    /// they reach, so that a run on one file seldom lists the whole project.
    pub(super) fn may_concern(&self, paths: &[&Path]) -> bool {
        let mut reaches = Vec::new();
        for path in paths {
            let Some(file) = self.plain(path) else { continue };
            // A defaults file may be anywhere.
            if !file.has_address || role_of_defaults(file_name(path)).is_some() {
                return true;
            }
            reaches.push(reach_of_base(path, self.root));
        }

        let mut reaches = sorted_unique(reaches);
        reaches.dedup_by(|inner, outer| inner.starts_with(outer));
        let near = reaches.into_iter().flat_map(|directory| self.settings_files(directory));
        near.into_iter().any(|path| !self.bases_of(&path, &HashMap::new(), &OtherUses::default()).is_empty())
    }

    /// Returns the layers of the project. `requested` files count even if a search skips their directories.
    pub(super) fn layout(&self, requested: &[&Path]) -> Layout {
        let requested = requested.iter().map(|path| path.to_path_buf());
        let mut paths = sorted_unique(self.settings_files(self.root).into_iter().chain(requested));
        let defaults = self.defaults_files(&paths);

        // Only the modules that have such files are assembled, which most projects do not need at all.
        let mut fragments = self.fragments(paths.iter(), &defaults, &OtherUses::default());
        let uses = self.other_uses(&fragments);
        if !uses.claimed.is_empty() || !uses.loaded_by_code.is_empty() {
            fragments = self.fragments(fragments.keys(), &defaults, &uses);
        }

        paths.retain(|path| !fragments.is_empty() && self.is_declared(path));
        Layout {
            root: self.root.into(),
            revision: cache_for(self.lookup),
            layers: self.layers(&fragments, &uses),
            declared: paths,
        }
    }

    fn settings_files(&self, directory: &Path) -> Vec<PathBuf> {
        // Outside a repository, the root may be a home directory.
        let is_project = self.files.is_repository(self.root) || self.files.project().is_requested(self.root);
        let limit = if is_project { usize::MAX } else { MAX_DIRECTORIES_ELSEWHERE };

        let mut paths = Vec::new();
        for directory in Walk::unlimited(directory, self.files, |_| true).take(limit) {
            let entries = self.files.list(&directory);
            let found =
                entries.iter().filter(|entry| entry.kind == FileKind::File && is_properties(entry.name()));
            paths.extend(found.map(|entry| entry.path.clone()));
        }
        paths
    }

    fn plain(&self, path: &Path) -> Option<Arc<PlainFile>> {
        PlainFile::of(path, self.lookup, self.files)
    }

    fn is_declared(&self, path: &Path) -> bool {
        let project = || self.lookup.project(path.parent()?).ok();
        self.declared.contains(path)
            || project().is_some_and(|project| project.properties_blocks().any(|block| block.matches(path)))
    }

    /// Returns the defaults file of each role that has exactly one.
    fn defaults_files(&self, paths: &[PathBuf]) -> HashMap<Role, PathBuf> {
        let named = paths.iter().filter_map(|path| Some((role_of_defaults(file_name(path))?, path)));
        let by_role = group_by_key(named.filter(|(_, path)| self.plain(path).is_some()));
        by_role
            .into_iter()
            .filter(|(_, paths)| paths.len() == 1)
            .map(|(role, paths)| (role, paths[0].clone()))
            .collect()
    }

    fn fragments<'p>(
        &self,
        paths: impl Iterator<Item = &'p PathBuf>,
        defaults: &HashMap<Role, PathBuf>,
        uses: &OtherUses,
    ) -> Fragments {
        let found = parallel::map(paths.collect(), |path| (path, self.bases_of(path, defaults, uses)));
        found
            .into_iter()
            .filter(|(_, bases)| !bases.is_empty())
            .map(|(path, bases)| (path.clone(), bases))
            .collect()
    }

    /// Returns the bases of a file, in the order of loading. It is empty unless the file is a fragment.
    fn bases_of(&self, path: &Path, defaults: &HashMap<Role, PathBuf>, uses: &OtherUses) -> Vec<PathBuf> {
        let has_other_use =
            [self.declared, &uses.claimed, &uses.loaded_by_code].iter().any(|paths| paths.contains(path));
        if has_other_use || self.lookup.layout_root(path).as_deref() != Some(self.root) {
            return Vec::new();
        }
        let possible = possible_bases(path, self.root, self.files);
        if possible.is_empty() && defaults.is_empty() {
            return Vec::new();
        }
        let Some(file) = self.plain(path).filter(|file| file.contents != Contents::Prefixed) else {
            return Vec::new();
        };

        let read = |base: PathBuf| {
            if uses.claimed.contains(&base) { None } else { Some((self.plain(&base)?, base)) }
        };
        let possible: Vec<_> = possible.into_iter().filter_map(read).collect();
        let below = |end: usize| possible[..end].iter().map(|(base, _)| &**base);
        let is_whole = file.is_whole(below(possible.len()));

        // Outside shared directories, two whole files are two configurations.
        let counts = |(index, (base, path)): &(usize, &(Arc<PlainFile>, PathBuf))| {
            !is_whole || !base.is_whole(below(*index)) || self.rank(path).is_shared()
        };
        let mut bases: Vec<_> =
            possible.iter().enumerate().filter(counts).map(|(_, base)| base.clone()).collect();

        // The lowest file decides, so that an overlay loads all that its base does.
        let lowest = bases.first().map_or(&file, |(base, _)| base);
        if !lowest.has_address
            && let Some(taken) = file.role.or(lowest.role).and_then(|role| defaults.get(&role))
            && taken != path
            && bases.iter().all(|(_, base)| base != taken)
            && let Some(first) = read(taken.clone())
        {
            bases.insert(0, first);
        }

        let is_client = |file: &PlainFile| file.contents == Contents::Client;
        let is_fragment = !bases.is_empty()
            && (is_client(&file) || bases.iter().any(|(base, _)| is_client(base)))
            && !self.is_declared(path)
            && !self.files.project().is_complete(path);
        if is_fragment { bases.into_iter().map(|(_, base)| base).collect() } else { Vec::new() }
    }

    fn rank(&self, path: &Path) -> LoadRank {
        LoadRank::of(path, self.root, self.files)
    }

    /// Assembles the applications and modules of the files, whether or not the run has requested them.
    fn other_uses(&self, fragments: &Fragments) -> OtherUses {
        let paths = sorted_unique(fragments.keys().chain(fragments.values().flatten()));
        let units = parallel::map(paths.clone(), |path| assembly_units_for(path, self.files));
        let by_file = assemble(units.concat(), paths.iter().map(|path| path.as_path()), self.files).by_file;

        let loaded = by_file.values().flat_map(AssembledFile::files_loaded_by_code);
        let is_claimed = |path: &&PathBuf| by_file.get(*path).is_some_and(AssembledFile::is_claimed);
        OtherUses {
            claimed: paths.into_iter().filter(is_claimed).cloned().collect(),
            loaded_by_code: loaded.map(|source| self.files.path(source)).collect(),
        }
    }

    /// Describes the fragments and their bases.
    fn layers(&self, fragments: &Fragments, uses: &OtherUses) -> BTreeMap<PathBuf, LayerFile> {
        let pairs = fragments.iter().flat_map(|(path, bases)| bases.iter().map(move |base| (base, &**path)));
        let above: HashMap<_, _> = group_by_key(pairs).into_iter().collect();

        let describe = |path: &PathBuf| {
            let file = self.plain(path)?;
            let bases = fragments.get(path).cloned().unwrap_or_default();
            let rank = self.rank(path);

            let loaded_last = match above.get(path) {
                None => LoadedLast::Always,
                Some(_) if uses.loaded_by_code.contains(path) || self.is_declared(path) => LoadedLast::Never,
                Some(above) if !self.stand_for(above, path, file.role) => LoadedLast::Always,
                Some(above) if rank.is_shared() => self.use_of_shared_file(path, above, !bases.is_empty()),
                Some(above) if self.may_run_alone(&file, &bases, above) => LoadedLast::Always,
                Some(_) => LoadedLast::Possibly,
            };
            Some((path.clone(), LayerFile { bases, rank, role: file.role, loaded_last }))
        };
        fragments.keys().chain(above.keys().copied()).filter_map(describe).collect()
    }

    /// Whether the files `above` a base can be all of its clients. They cannot if they lack one of its roles, or if only
    /// the base may be for production.
    fn stand_for(&self, above: &[&Path], base: &Path, role: Option<Role>) -> bool {
        let roles: Vec<_> = above.iter().filter_map(|path| self.plain(path)?.role).collect();
        let is_covered =
            |needed| roles.iter().any(|role| [needed, Role::Shared, Role::Streams].contains(role));
        let has_all_roles = roles.is_empty()
            || match role {
                Some(Role::Shared) => is_covered(Role::Producer) && is_covered(Role::Consumer),
                role => role.is_none_or(is_covered),
            };

        let is_early =
            |path: &&Path| Stage::preferring_production(&relative_path(path, self.root)).is_early();
        has_all_roles && (is_early(&base) || !above.iter().all(is_early))
    }

    /// Whether a base outside shared directories may also be loaded without the files `above` it.
    fn may_run_alone(&self, file: &PlainFile, bases: &[PathBuf], above: &[&Path]) -> bool {
        let lower: Vec<_> = bases.iter().filter_map(|base| self.plain(base)).collect();
        // If no layer has an address, code supplies it, and the lowest file is as complete as the others.
        let has_address = |path: &&Path| self.plain(path).is_some_and(|file| file.has_address);
        file.is_whole(lower.iter().map(|base| &**base))
            || (bases.is_empty() && !above.iter().any(has_address))
    }

    fn use_of_shared_file(&self, path: &Path, above: &[&Path], is_fragment: bool) -> LoadedLast {
        let project = path.parent().and_then(|directory| self.lookup.project(directory).ok());
        if project.is_some_and(|project| project.names_file(path, self.root, above)) {
            LoadedLast::Always
        } else if is_fragment {
            LoadedLast::Possibly
        } else {
            LoadedLast::Never
        }
    }
}
