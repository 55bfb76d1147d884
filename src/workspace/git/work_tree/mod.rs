//! Finds where a work tree differs from a commit, the index or the tracked files, and builds snapshots of those.

mod stored_index;

use std::{
    cell::LazyCell,
    collections::{BTreeMap, HashSet},
    path::{Path, PathBuf},
    sync::{Arc, OnceLock},
};

use super::{
    Git, GitError,
    history::{finish_git, run_git, start_git},
    is_repository_root,
    listing::{ABSENT, LINK, PathChange, SUBMODULE, changes, fields, record, to_path},
    objects::{Objects, StoredFile, read_error},
    snapshot::{Entry, Snapshot},
};
use crate::{
    base::vfs::{Disk, DiskCase},
    base::{
        source::{normalize_path, slash_path},
        vfs::FileSystem,
    },
};

/// A file of `git add -N` is not committed, so it has to count as added and not as empty.
const LIST_UNSTAGED: [&str; 6] =
    ["diff-files", "--raw", "-z", "--no-abbrev", "--ignore-submodules", "--ita-invisible-in-index"];

/// A repository with its index and its untracked paths. Paths in the fields are relative to its root.
pub(crate) struct WorkTree {
    pub(crate) git: Git,
    objects: Arc<Objects>,
    tracked: Vec<PathBuf>,
    /// The listing of the index, with one entry for each of the `tracked` paths.
    index: Vec<u8>,
    /// The paths of all submodules, whether they are checked out or not.
    gitlinks: Vec<PathBuf>,
    /// Includes ignored paths. A directory without tracked files is one entry.
    untracked: Vec<PathBuf>,
    links: Vec<PathBuf>,
    /// The staged objects of files with `skip-worktree` or `assume-unchanged`, whose edits git does not report.
    unwatched: BTreeMap<PathBuf, String>,
    /// The files that snapshots take from git although a sparse checkout leaves them out.
    included: HashSet<PathBuf>,
    /// The submodules that are checked out, each with its staged commit.
    submodules: Vec<(WorkTree, String)>,
    /// The changes that are not staged. They are only read if the index stands for the current files.
    unstaged: Option<Vec<PathChange>>,
    case: DiskCase,
    /// The first revision that was asked for, with its merge base. Several steps of a run need it, and git is slow to start.
    first_base: OnceLock<(String, String)>,
    /// Likewise, the first commit that the index was compared with, and the listing of their differences.
    first_staged_diff: OnceLock<(String, Vec<u8>)>,
}

/// The files of a commit, and how they differ from the work tree. All paths are absolute.
pub(crate) struct Revision {
    pub(crate) files: Snapshot,
    /// The files and directories that may differ.
    pub(crate) changed: Vec<PathBuf>,
    /// Whether the files may differ in a way that `files` does not show: in a link, or in a submodule's staged commit.
    pub(crate) has_hidden_changes: bool,
    /// Maps old paths to current ones.
    pub(crate) renames: BTreeMap<PathBuf, PathBuf>,
    /// The submodules that lack the recorded commit, as in a shallow clone, each with that commit. They are hidden.
    pub(crate) missing: Vec<(PathBuf, String)>,
}

/// The commit that is checked out.
pub(crate) struct Head {
    /// The address of the remote `origin`, or else the name of the directory.
    pub(crate) repository: String,
    pub(crate) commit: String,
    /// The committer's date, as in `2026-03-14`.
    pub(crate) date: String,
    pub(crate) is_modified: bool,
}

/// Returns the answer of git to a `question`, and keeps the first one.
fn remember_first<T: Clone>(
    first: &OnceLock<(String, T)>,
    question: &str,
    ask: impl FnOnce() -> Result<T, GitError>,
) -> Result<T, GitError> {
    if let Some((_, answer)) = first.get().filter(|(asked, _)| asked == question) {
        return Ok(answer.clone());
    }
    let answer = ask()?;
    first.get_or_init(|| (question.into(), answer.clone()));
    Ok(answer)
}

/// Returns the host and path of a remote, without the credentials that CI systems put in it. `None` for a local path.
fn public_address(remote: &str) -> Option<String> {
    let (scheme, rest) =
        remote.split_once("://").map_or((None, remote), |(scheme, rest)| (Some(scheme), rest));
    let address = rest.rsplit('@').next()?.split(['?', '#']).next()?;
    let address = match scheme {
        Some("file") => return None,
        Some(_) => address.to_owned(),
        None => address
            .split_once(':')
            .filter(|(host, _)| host.len() > 1)
            .map(|(host, path)| format!("{host}/{path}"))?,
    };
    Some(address.trim_end_matches('/').trim_end_matches(".git").into())
}

impl Revision {
    fn new(root: &Path) -> Self {
        let (changed, renames, missing) = Default::default();
        Self { files: Snapshot::new(root), changed, has_hidden_changes: false, renames, missing }
    }

    fn replace(&mut self, path: PathBuf, entry: Entry) {
        self.has_hidden_changes |= matches!(entry, Entry::Link(_));
        self.files.set(&path, entry);
        self.changed.push(path);
    }
}

impl WorkTree {
    /// Opens the repository that contains `directory`, and spells its root as `directory` does.
    pub(crate) fn at(directory: &Path) -> Result<Self, GitError> {
        Self::open(root_of(directory)?)
    }

    /// Like [`Self::at`], but the index stands for the current files, as if the unstaged changes were stashed.
    pub(crate) fn staged_at(directory: &Path) -> Result<Self, GitError> {
        let root = root_of(directory)?;

        // In a small repository, the hook spends most of its time waiting for git, so this listing runs beside the others.
        let listing = start_git(&root, LIST_UNSTAGED)?;
        let work_tree = Self::open(root)?;
        let unstaged = changes(&finish_git(listing)?);

        if let Some(PathChange { path, .. }) = unstaged.iter().find(|change| change.is_unmerged) {
            return Err(GitError(format!("{} has a conflict; resolve and stage it first", slash_path(path))));
        }
        Ok(Self { unstaged: Some(unstaged), ..work_tree })
    }

    fn open(root: PathBuf) -> Result<Self, GitError> {
        let others = run_git(&root, ["ls-files", "-z", "--others", "--directory"])?;

        let mut tracked = Vec::new();
        let mut links = Vec::new();
        let mut gitlinks = Vec::new();
        let mut submodules = Vec::new();
        let mut unwatched = BTreeMap::new();
        // The format is `<tag> <mode> <object> <stage>\t<path>`.
        let index = run_git(&root, ["ls-files", "-z", "-v", "--stage"])?;
        for line in fields(&index) {
            let Some(([tag, mode, id], path)) = record(line) else { continue };
            if mode == SUBMODULE {
                gitlinks.push(path.clone());
            }
            if mode == LINK {
                links.push(path.clone());
            } else if mode == SUBMODULE && is_checked_out(&root.join(&path)) {
                submodules.push((Self::open(normalize_path(root.join(&path)))?, id.to_owned()));
            } else if matches!(tag, "S" | "s" | "h") {
                unwatched.insert(path.clone(), id.to_owned());
            }
            tracked.push(path);
        }

        let objects = Objects::new(&root, None);
        let untracked = fields(&others).map(to_path).collect();
        Ok(Self {
            git: Git { root },
            objects,
            tracked,
            index,
            gitlinks,
            untracked,
            links,
            unwatched,
            included: HashSet::new(),
            submodules,
            unstaged: None,
            case: DiskCase::default(),
            first_base: OnceLock::new(),
            first_staged_diff: OnceLock::new(),
        })
    }

    /// Returns the merge base of `revision` and `HEAD`.
    pub(crate) fn base(&self, revision: &str) -> Result<String, GitError> {
        remember_first(&self.first_base, revision, || self.git.base(revision))
    }

    /// Returns the current commit. An ignored file modifies it only if it is one of the absolute paths in `read`.
    /// HTML and Markdown files never do, because the shell creates a report's file before the run.
    pub(crate) fn head(&self, read: &[PathBuf]) -> Result<Head, GitError> {
        let text = |bytes: Vec<u8>| String::from_utf8_lossy(&bytes).trim().to_owned();
        let log = text(run_git(self.git.top(), ["log", "-1", "--no-show-signature", "--format=%H %cs"])?);
        let (commit, date) = log.split_once(' ').unwrap_or((&log, ""));
        let origin = run_git(self.git.top(), ["config", "--get", "remote.origin.url"]).ok().map(text);
        let directory = || self.git.top().file_name().unwrap_or_default().to_string_lossy().into();
        let repository = origin.as_deref().and_then(public_address).unwrap_or_else(directory);
        let status = ["status", "--porcelain", "--untracked-files=all", "--", ".", ":!*.html", ":!*.md"];
        let untracked: HashSet<_> = self.untracked.iter().map(|path| self.absolute(path)).collect();
        let is_modified = !run_git(self.git.top(), status)?.is_empty()
            || read.iter().flat_map(|path| path.ancestors()).any(|path| untracked.contains(path));
        Ok(Head { repository, commit: commit.into(), date: date.into(), is_modified })
    }

    /// Whether the tracked files are those of `HEAD`.
    pub(crate) fn is_unchanged(&self) -> bool {
        if self.unstaged.is_some() {
            return self.git.has_staged("HEAD");
        }
        run_git(self.git.top(), ["diff", "--quiet", "--no-ext-diff", "HEAD", "--"]).is_ok()
    }

    /// Returns the absolute paths of the tracked files with this name.
    pub(crate) fn files_named(&self, name: &str) -> impl Iterator<Item = PathBuf> {
        self.tracked.iter().filter(move |path| path.ends_with(name)).map(|path| self.absolute(path))
    }

    /// Returns the absolute paths of the untracked files with this name, in the directories that have tracked files.
    pub(crate) fn untracked_files_named(&self, name: &str) -> impl Iterator<Item = PathBuf> {
        self.untracked.iter().filter(move |path| path.ends_with(name)).map(|path| self.absolute(path))
    }

    /// Returns the absolute paths of the tracked files that a sparse checkout has.
    pub(crate) fn checked_out_files(&self) -> impl Iterator<Item = PathBuf> {
        self.tracked.iter().filter(|path| !self.is_left_out(path)).map(|path| self.absolute(path))
    }

    /// Whether git does not track the file or directory at an absolute path.
    pub(crate) fn is_untracked(&self, path: &Path) -> bool {
        path.strip_prefix(self.git.top())
            .is_ok_and(|path| self.untracked.iter().any(|untracked| path.starts_with(untracked)))
    }

    /// Returns the files without the local state that git would not commit. An untracked path stays visible if
    /// it is, or contains, one of the `requested` paths.
    pub(crate) fn tracked_files(
        &self,
        requested: impl Iterator<Item = PathBuf>,
    ) -> Result<Snapshot, GitError> {
        let mut revision = Revision::new(self.git.top());
        self.undo_local_state(&mut revision)?;
        for (submodule, staged) in &self.submodules {
            submodule.restore(submodule.commit_or_head(staged), &mut revision)?;
        }

        for path in &revision.changed {
            drop(revision.files.read(path));
        }
        revision.files.verify()?;

        let missing = revision.missing.into_iter().map(|(path, _)| path);
        for path in requested.chain(missing) {
            revision.files.reveal(&path);
        }
        Ok(revision.files)
    }

    /// Returns the current files and those that a sparse checkout leaves out, or `None` if it leaves out none.
    pub(crate) fn with_left_out_files(&self) -> Result<Option<Snapshot>, GitError> {
        if !self.unwatched.keys().any(|path| self.is_left_out(path)) {
            return Ok(None);
        }

        let mut revision = Revision::new(self.git.top());
        self.undo_local_state(&mut revision)?;
        for (path, id) in &self.unwatched {
            revision
                .files
                .set(&self.git.top().join(path), Entry::File(StoredFile::new(&self.objects, id, path)));
        }
        Ok(Some(revision.files))
    }

    /// Makes later snapshots have the file at an absolute path, even if a sparse checkout leaves it out.
    pub(crate) fn include(&mut self, file: &Path) {
        self.included.extend(file.strip_prefix(self.git.top()).map(Path::to_owned));
    }

    /// Returns the files of a commit, except those that a sparse checkout leaves out.
    pub(crate) fn revision(&self, commit: &str) -> Result<Revision, GitError> {
        let mut revision = Revision::new(self.git.top());
        self.restore(commit, &mut revision)?;
        Ok(revision)
    }

    /// Returns the path as a directory search spells it. The index may have it in another case.
    fn absolute(&self, path: &Path) -> PathBuf {
        normalize_path(self.git.top().join(self.case.respell(&Disk, self.git.top(), path)))
    }

    /// Whether a sparse checkout leaves out a tracked file.
    fn is_left_out(&self, path: &Path) -> bool {
        self.unwatched.contains_key(path) && !self.included.contains(path) && !self.absolute(path).exists()
    }

    fn undo_local_state(&self, revision: &mut Revision) -> Result<(), GitError> {
        for path in &self.untracked {
            revision.replace(self.absolute(path), Entry::Hidden);
        }
        let is_shown = |path: &Path| self.included.contains(path) || self.absolute(path).is_file();
        for (path, id) in self.unwatched.iter().filter(|(path, _)| is_shown(path)) {
            revision.replace(self.absolute(path), Entry::File(StoredFile::new(&self.objects, id, path)));
        }
        // An unchanged link can lead to a changed file.
        for path in self.links.iter().map(|path| self.absolute(path)) {
            if let Ok(target) = path.read_link() {
                revision.files.set(&path, link(&path, &target));
            }
        }
        self.undo(self.unstaged.as_deref().unwrap_or_default(), &self.objects, revision)
    }

    fn restore(&self, commit: &str, revision: &mut Revision) -> Result<(), GitError> {
        self.undo_local_state(revision)?;
        let options = ["--raw", "-z", "--no-abbrev", "-M", "-l10000", "--no-ext-diff", "--ignore-submodules"];
        let command: &[_] = if self.unstaged.is_some() { &["diff", "--cached"] } else { &["diff"] };
        let diff = || run_git(self.git.top(), [command, &options[..], &[commit, "--"]].concat());
        // A fix may change the work tree during the run, but never the index.
        let listing = if self.unstaged.is_some() {
            remember_first(&self.first_staged_diff, commit, diff)
        } else {
            diff()
        }?;
        let changes = changes(&listing);

        let paths = changes.iter().flat_map(|change| [&change.path].into_iter().chain(&change.renamed_to));
        let has_other_attributes = paths.chain(&self.untracked).any(|path| path.ends_with(".gitattributes"));
        let objects = Objects::new(self.git.top(), has_other_attributes.then_some(commit));

        self.undo(&changes, &objects, revision)?;
        self.restore_submodules(commit, self.git.top(), revision)
    }

    /// Shows the old state of each changed path.
    fn undo(
        &self,
        changes: &[PathChange],
        objects: &Arc<Objects>,
        revision: &mut Revision,
    ) -> Result<(), GitError> {
        let mut added = HashSet::new();
        let mut restored = Vec::new();
        for PathChange { mode, id, path: old, renamed_to, is_deleted, .. } in changes {
            if self.is_left_out(renamed_to.as_ref().unwrap_or(old)) {
                continue;
            }

            // A name that is gone keeps its case, because the change may be a rename to another case.
            let is_gone = *is_deleted || renamed_to.is_some();
            let path = if is_gone { normalize_path(self.git.top().join(old)) } else { self.absolute(old) };
            if let Some(new) = renamed_to {
                revision.renames.insert(path.clone(), self.absolute(new));
                added.insert(new.clone());
            }
            match mode.as_str() {
                ABSENT | SUBMODULE => drop(added.insert(old.clone())),
                _ => restored.push((stored(objects, mode, id, old, &path)?, path)),
            }
        }

        self.hide_added(&added, revision);
        for (entry, path) in restored {
            revision.replace(path, entry);
        }
        Ok(())
    }

    /// Restores a commit of a submodule at `old_root`, from where it has moved.
    fn restore_moved(&self, commit: &str, old_root: &Path, revision: &mut Revision) -> Result<(), GitError> {
        let objects = Objects::new(self.git.top(), Some(commit));
        let renames = self.revision(commit)?.renames;
        revision.replace(self.git.top().into(), Entry::Hidden);
        revision.files.mark_repository(old_root);

        let listing = run_git(self.git.top(), ["ls-tree", "-r", "-z", commit])?;
        for ([mode, _, id], path) in fields(&listing).filter_map(record) {
            if mode != SUBMODULE && !self.is_left_out(&path) {
                let old = normalize_path(old_root.join(&path));
                let current = self.absolute(&path);
                revision.replace(old.clone(), stored(&objects, mode, id, &path, &old)?);
                let current = renames.get(&current).cloned().unwrap_or(current);
                if current.exists() {
                    revision.renames.insert(old, current);
                }
            }
        }
        self.restore_submodules(commit, old_root, revision)
    }

    /// Hides new files, and the directories that contain only new files.
    fn hide_added(&self, added: &HashSet<PathBuf>, revision: &mut Revision) {
        let old_directories = LazyCell::new(|| {
            let mut directories = HashSet::from([Path::new("")]);
            for path in self.tracked.iter().filter(|path| !added.contains(*path)) {
                path.ancestors().skip(1).all(|directory| directories.insert(directory));
            }
            directories
        });
        for path in
            added.iter().flat_map(|path| path.ancestors().take_while(|path| !old_directories.contains(path)))
        {
            revision.replace(self.absolute(path), Entry::Hidden);
        }
    }

    fn restore_submodules(
        &self,
        commit: &str,
        old_root: &Path,
        revision: &mut Revision,
    ) -> Result<(), GitError> {
        let recorded = if self.submodules.is_empty() { Vec::new() } else { self.git.submodules(commit)? };
        let (kept, mut removed): (Vec<_>, Vec<_>) =
            recorded.iter().partition(|(path, _)| self.tracked.iter().any(|now| now == Path::new(path)));

        for (submodule, staged) in &self.submodules {
            let root = submodule.git.top();
            let in_place = kept.iter().copied().find(|(path, _)| self.git.top().join(path) == root);
            let moved = || {
                let same = removed.iter().position(|(_, old)| old == staged);
                let index = same.or_else(|| removed.iter().position(|(_, old)| submodule.has_commit(old)))?;
                Some(removed.remove(index))
            };

            match in_place.or_else(moved) {
                Some((path, old)) if old == staged || submodule.has_commit(old) => {
                    // The submodule's directory may have the old commit, although another one is staged.
                    if old != staged {
                        revision
                            .changed
                            .extend(submodule.revision(submodule.commit_or_head(staged))?.changed);
                        revision.has_hidden_changes = true;
                    }

                    let old = submodule.commit_or_head(old);
                    let old_root = old_root.join(path);
                    if old_root == root {
                        submodule.restore(old, revision)?;
                    } else {
                        submodule.restore_moved(old, &old_root, revision)?;
                    }
                }
                old => {
                    revision.replace(root.into(), Entry::Hidden);
                    revision.missing.extend(old.map(|(_, old)| (root.into(), old.clone())));
                }
            }
        }
        Ok(())
    }

    fn has_commit(&self, commit: &str) -> bool {
        run_git(self.git.top(), ["cat-file", "-e", commit]).is_ok()
    }

    /// Returns `commit`, or `HEAD` for a submodule that has not fetched it yet.
    fn commit_or_head<'a>(&self, commit: &'a str) -> &'a str {
        if self.has_commit(commit) { commit } else { "HEAD" }
    }
}

/// Returns the root of the repository that contains `directory`, spelt as `directory` is.
fn root_of(directory: &Path) -> Result<PathBuf, GitError> {
    let git = Git::at(directory)?;
    let real = git.top().canonicalize().ok();
    let root = directory.ancestors().find(|root| root.is_absolute() && root.canonicalize().ok() == real);
    Ok(normalize_path(root.unwrap_or(git.top())))
}

/// Returns the absolute paths that the repository around `directory` tracks but has not checked out: the files outside a sparse
/// checkout, and submodules.
pub(crate) fn paths_not_checked_out(directory: &Path) -> HashSet<PathBuf> {
    let listing = run_git(directory, ["ls-files", "-z", "-t", "--stage", "--", ":/"]).unwrap_or_default();

    let mut paths = HashSet::new();
    for ([tag, mode, _], path) in fields(&listing).filter_map(record) {
        let path = normalize_path(directory.join(path));
        let is_missing =
            if mode == SUBMODULE { !is_checked_out(&path) } else { tag == "S" && !path.exists() };
        if is_missing {
            paths.insert(path);
        }
    }
    paths
}

/// Whether a submodule has a valid repository. Without one, git would answer for the superproject.
fn is_checked_out(submodule: &Path) -> bool {
    is_repository_root(submodule) && run_git(submodule, ["rev-parse", "--resolve-git-dir", ".git"]).is_ok()
}

/// Returns the file or link that a commit has at `path`, to be shown at `absolute`.
fn stored(
    objects: &Arc<Objects>,
    mode: &str,
    id: &str,
    path: &Path,
    absolute: &Path,
) -> Result<Entry, GitError> {
    if mode != LINK {
        return Ok(Entry::File(StoredFile::new(objects, id, path)));
    }
    let target = objects.read(id).map_err(|error| read_error(path, &error))?;
    Ok(link(absolute, &to_path(&target)))
}

fn link(path: &Path, target: &Path) -> Entry {
    Entry::Link(normalize_path(path.parent().unwrap_or(path).join(target)))
}
