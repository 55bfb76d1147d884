//! Repeats a check on the files of an earlier commit, unless none of its inputs has changed.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::dependencies::Dependencies;
use crate::{
    analysis::report::BaselineRoot,
    base::{
        source::{file_name, normalize_path, slash_path},
        vfs::{FileKind, FileSystem, Memory},
    },
    engine::{
        error::Error,
        notices::{NoNotices, Notices},
        pass::run::{Pass, Run},
        request::{
            brokers::Brokers,
            file_request::FileRequest,
            files::{Input, InputSource},
            lookup::Lookup,
            rendering::built_dependencies::reveal_downloads,
            scope::Scope,
        },
        rules::context::Context,
    },
    input::{layout::is_copy, reader::is_candidate},
    workspace::{
        git::{Git, Revision, Snapshot, WorkTree, display_path},
        project::{FILE_NAME, Layer},
    },
};

/// A check of an earlier commit. Its paths are spelled as in the current check.
pub(crate) struct BasePass {
    pub(crate) commit: String,
    pub(crate) request: FileRequest,
    /// The result of the check. Its report also includes the findings of `Pass::unaffected`. The `path` of each
    /// client is the client's current path.
    pub(crate) pass: Pass,
    /// Maps old paths to current ones, both relative to the repository's root.
    pub(in crate::engine) renames: BTreeMap<String, String>,
    /// The absolute paths of the files and directories that may differ from the commit.
    pub(super) changed: Vec<PathBuf>,
    /// The repository's root, for both reports.
    pub(crate) root: BaselineRoot,
    /// Whether the current configuration replaced that of the commit. That happens if the commit has no valid
    /// one, or if `--config` names a file in the repository that the commit lacks.
    pub(super) uses_current_config: bool,
    /// Whether the commit has no configuration at all, so that its policy was the default one.
    pub(super) had_no_config: bool,
}

/// The current check, and the repository whose commits it can be repeated on.
pub(crate) struct History<'a> {
    pub(crate) git: Git,
    pub(crate) work_tree: Arc<WorkTree>,
    pub(super) scope: &'a Scope,
    brokers: &'a Brokers,
    pub(super) request: &'a FileRequest,
}

impl<'a> History<'a> {
    pub(crate) fn open(
        scope: &'a Scope,
        brokers: &'a Brokers,
        request: &'a FileRequest,
    ) -> Result<Self, Error> {
        let work_tree =
            request.work_tree.clone().map_or_else(|| WorkTree::at(&scope.here).map(Arc::new), Ok)?;
        Ok(Self { git: work_tree.git.clone(), work_tree, scope, brokers, request })
    }

    /// Checks a commit. `run` is the result of the current check.
    pub(crate) fn check(
        &self,
        commit: &str,
        run: &Run,
        notices: &mut dyn Notices,
    ) -> Result<BasePass, Error> {
        self.check_revision(commit, self.revision(commit, notices)?, run)
    }

    /// Checks a commit, or returns `None` if the result would be `run` again. A merge is always checked, because
    /// it can drop a change of its other parent.
    pub(super) fn check_if_changed(
        &self,
        commit: &str,
        run: &Run,
        notices: &mut dyn Notices,
    ) -> Result<Option<BasePass>, Error> {
        let revision = self.revision(commit, notices)?;
        if self.may_differ(&revision) || self.git.merge_head().is_some() {
            return self.check_revision(commit, revision, run).map(Some);
        }
        revision.files.verify()?;
        Ok(None)
    }

    /// Repeats the current check with further files, each given as its path and text.
    pub(super) fn check_with(&self, added: &[(&str, String)]) -> Result<Pass, Error> {
        let mut files = Memory::over(self.request.lookup.file_system.clone());
        for (path, text) in added {
            files.insert(self.absolute(path), text);
        }
        Ok(self.check_files(files, &self.scope.roots(), &[])?.1)
    }

    fn absolute(&self, path: impl AsRef<Path>) -> PathBuf {
        normalize_path(self.scope.here.join(path))
    }

    fn revision(&self, commit: &str, notices: &mut dyn Notices) -> Result<Revision, Error> {
        let mut revision = self.work_tree.revision(commit)?;
        for (submodule, commit) in &revision.missing {
            notices.warning(&format!(
                "the submodule {} lacks its base commit {commit:.9}: its findings count as new and its \
                 guarantees were not compared; fetch its whole history",
                display_path(submodule, &self.scope.here)
            ));
        }

        for root in &*self.request.lookup.roots {
            revision.files.accept_spelling(root);
        }
        if self.request.lookup.options().renderer.is_some() {
            reveal_downloads(&self.work_tree, &mut revision.files);
        }
        Ok(revision)
    }

    /// Whether anything that the current check read, listed or looked for may be different in `revision`.
    fn may_differ(&self, revision: &Revision) -> bool {
        let old = &revision.files;
        let Some(recording) = &self.request.recording else { return true };
        if !self.scope.given.is_empty()
            || self.request.lookup.roots.iter().any(|root| old.path_in_repository(root).is_none())
        {
            return true;
        }

        let replaced = recording.accesses(|path| old.replaces(path));
        let dependencies = Dependencies::new(&replaced, recording.looked_up_keys(), old);
        dependencies.may_differ(revision, self.request.files_to_compare(), &self.scope.here)
    }

    fn check_revision(&self, commit: &str, revision: Revision, run: &Run) -> Result<BasePass, Error> {
        let paths = self.paths_to_check(&revision, run);
        let Revision { files, changed, renames, .. } = revision;
        let snapshot = Arc::new(files);
        let mut files = Memory::over(snapshot.clone());

        // If the commit lacks a file that an option names, or any configuration, the current one stands in.
        let options = self.scope.config.iter().chain(&self.brokers.file).map(|path| self.absolute(path));
        self.copy_current(options.filter(|path| snapshot.kind(path).is_none()), &mut files);
        let mut configs = self.work_tree.files_named(FILE_NAME).chain(changed.iter().cloned());
        let has_named_config =
            self.scope.config.as_ref().is_some_and(|path| snapshot.is_file(&self.absolute(path)));
        let has_config =
            has_named_config || configs.any(|path| path.ends_with(FILE_NAME) && snapshot.is_file(&path));
        let mut uses_current_config = !has_config && self.copy_current(config_files(run), &mut files);

        let mut checked = self.check_files(files.clone(), &paths, &changed);
        // An invalid configuration in the old commit must not fail this run.
        if matches!(checked, Err(Error::Project(_))) {
            self.copy_current(config_files(run), &mut files);
            let now = &self.request.lookup.file_system;
            let is_deleted = |path: &&PathBuf| snapshot.is_file(path) && !now.is_file(path);
            for config in changed.iter().filter(|path| path.ends_with(FILE_NAME)).filter(is_deleted) {
                files.insert(config, "");
            }
            for path in
                changed.iter().filter(|path| self.request.lookup.directory_released_by(path).is_some())
            {
                files.insert(path, now.read(path).unwrap_or_default());
            }
            uses_current_config = true;
            checked = self.check_files(files, &paths, &changed);
        }
        snapshot.verify()?;
        let (request, mut pass) = checked?;
        pass.emit_final_notices(&request, &mut NoNotices);
        pass.run.report.findings.append(&mut pass.unaffected);

        // Give the rows and the renames the paths of the current check.
        let names = self.current_names(&snapshot, &renames, &pass.run, run);
        for client in &mut pass.clients {
            let renamed =
                || renames.get(&self.absolute(&client.path)).map(|path| display_path(path, &self.scope.here));
            if let Some(name) = names.get(&client.path).cloned().or_else(renamed) {
                client.former_path = Some(std::mem::replace(&mut client.path, name));
            }
        }
        let root = BaselineRoot::of(&self.git.top().join(FILE_NAME), &self.scope.here);
        let renames = renames.iter().map(|(old, new)| (slash_path(old), slash_path(new))).chain(names);
        let renames =
            renames.map(|(old, new)| (root.relative_path(&old), root.relative_path(&new))).collect();

        let had_no_config = !has_config && uses_current_config;
        uses_current_config |= self.scope.config.is_some() && !has_named_config;
        Ok(BasePass {
            commit: commit.into(),
            request,
            pass,
            renames,
            changed,
            root,
            uses_current_config,
            had_no_config,
        })
    }

    /// Copies the current versions of `paths` into `files`, and returns whether that changed any.
    fn copy_current(&self, paths: impl IntoIterator<Item = PathBuf>, files: &mut Memory) -> bool {
        let mut has_changed = false;
        for path in paths {
            if let Ok(content) = self.request.lookup.file_system.read(&path) {
                has_changed |= !files.read(&path).is_ok_and(|old| old == content);
                files.insert(path, content);
            }
        }
        has_changed
    }

    fn check_files(
        &self,
        files: Memory,
        paths: &[PathBuf],
        changed: &[PathBuf],
    ) -> Result<(FileRequest, Pass), Error> {
        let Scope { here, config, isolated, overrides, .. } = self.scope;
        let mut request = if paths.is_empty() {
            let lookup =
                Lookup::new_in(Arc::new(files), here, config.as_deref(), *isolated, overrides.clone())?;
            FileRequest::for_inputs(lookup, Vec::new())
        } else {
            FileRequest::new(Arc::new(files), &self.scope.with_roots(paths), &mut NoNotices)?
        };
        request.lookup = request.lookup.as_base_of(&self.request.lookup);
        add_ignored_files(&mut request, changed);
        let context = Context::new(request.inputs.iter(), &request.lookup, self.brokers)?;
        let pass = Pass::new(&request, &context, &mut NoNotices)?;
        Ok((request, pass))
    }

    /// Returns the paths to check in the commit: the requested paths and the files of the current report. A renamed
    /// file is listed under its old name. Paths that the commit does not have are omitted.
    fn paths_to_check(&self, Revision { files, renames, .. }: &Revision, run: &Run) -> Vec<PathBuf> {
        let is_in_commit = |path: &PathBuf| {
            let path = self.absolute(path);
            // Omit a file that cannot be read from the commit. If it were named, the check would read it from the
            // disk.
            files.path_in_repository(&path).is_some()
                && files.kind(&path).is_some_and(|kind| {
                    kind == FileKind::Directory || !files.replaces(&path) || files.read(&path).is_ok()
                })
        };
        let mut paths: Vec<PathBuf> = self.scope.roots().into_iter().filter(is_in_commit).collect();

        let real = |path: &Path| Some(self.git.top().join(files.path_in_repository(&self.absolute(path))?));
        let roots: HashSet<PathBuf> = paths.iter().filter_map(|path| real(path)).collect();
        let old_paths: HashMap<_, _> = renames.iter().map(|(old, new)| (new, old)).collect();
        // A new file can share a client with old ones, whose findings are not new.
        for shown in run.tasks.iter().map(|task| Path::new(&task.input.shown)) {
            let Some(current) = real(shown) else { continue };
            let old = old_paths.get(&current).copied();
            if !old.unwrap_or(&current).ancestors().any(|path| roots.contains(path)) {
                let path = old.map_or_else(|| shown.into(), |old| display_path(old, &self.scope.here).into());
                paths.extend(Some(path).filter(is_in_commit));
            }
        }
        paths
    }

    /// Maps the display path of each renamed file in `old` to the one in `now`.
    fn current_names(
        &self,
        files: &Snapshot,
        renames: &BTreeMap<PathBuf, PathBuf>,
        old: &Run,
        now: &Run,
    ) -> HashMap<String, String> {
        if renames.is_empty() {
            return HashMap::new();
        }
        let [old, now] = [old, now].map(|run| -> HashMap<PathBuf, &String> {
            let real =
                |shown| Some((self.git.top().join(files.path_in_repository(&self.absolute(shown))?), shown));
            run.tasks.iter().map(|task| &task.input.shown).filter_map(real).collect()
        });
        renames
            .iter()
            .filter_map(|(from, to)| Some(((*old.get(from)?).clone(), (*now.get(to)?).clone())))
            .collect()
    }
}

/// Returns the configuration files that apply to the files of a run.
fn config_files(run: &Run) -> HashSet<PathBuf> {
    let layers = run.tasks.iter().flat_map(|task| &task.applied.project.layers);
    layers.map(Layer::path).collect()
}

/// Adds the commit's files that the search skipped as ignored, because git no longer tracks them.
fn add_ignored_files(request: &mut FileRequest, changed: &[PathBuf]) {
    let Lookup { here, file_system, .. } = &request.lookup;
    let listed: HashSet<PathBuf> = request.inputs.iter().map(|input| input.path(here)).collect();
    let skipped = changed.iter().filter(|path| {
        is_candidate(file_name(path))
            && !listed.contains(*path)
            && request.covers(path)
            && file_system.is_file(path)
            && !is_copy(path, &**file_system)
    });

    let input = |path: &PathBuf| Input {
        shown: display_path(path, here),
        place: InputSource::Disk(path.clone()),
        named: false,
    };
    let inputs: Vec<Input> = skipped.map(input).filter(|input| !request.excludes(input)).collect();
    request.inputs.extend(inputs);
    request.inputs.sort_by(|a, b| a.shown.cmp(&b.shown));
    request.inputs.dedup();
}
