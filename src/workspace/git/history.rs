//! Runs `git` to read the files of a revision and to find the files renamed since then.

use std::{
    env,
    ffi::OsStr,
    io,
    path::{Component, Path, PathBuf},
    process::{Child, Command, Stdio},
};

use thiserror::Error;

use super::{
    listing::{fields, to_path},
    repository::{is_repository_root, repository},
};
use crate::base::source::normalize_path;

/// The variables that git sets for a hook. They do not apply to other repositories, such as submodules.
const REPOSITORY_VARIABLES: [&str; 5] =
    ["GIT_COMMON_DIR", "GIT_DIR", "GIT_INDEX_FILE", "GIT_OBJECT_DIRECTORY", "GIT_WORK_TREE"];

/// A handle to a git repository, used to compare the working tree with earlier revisions.
///
/// Queries run the `git` command in the repository's root and do not modify the repository.
#[derive(Clone, Debug)]
pub(crate) struct Git {
    pub(crate) root: PathBuf,
}

/// An error from running `git`.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
#[error("{0}")]
pub struct GitError(pub(crate) String);

impl Git {
    /// Opens the repository that contains `directory`.
    pub(crate) fn at(directory: &Path) -> Result<Self, GitError> {
        let root = run_git(directory, ["rev-parse", "--show-toplevel"])?;
        let root = PathBuf::from(String::from_utf8_lossy(&root).trim_end_matches(['\r', '\n']));
        Ok(Self { root })
    }

    /// Returns the root directory of the working tree.
    pub(crate) fn top(&self) -> &Path {
        &self.root
    }

    /// Returns the directory of the hooks, which linked worktrees share.
    pub(crate) fn hooks_directory(&self) -> Result<PathBuf, GitError> {
        self.path_in_git_directory("hooks")
    }

    /// Returns the path of an entry of git's directory. A linked worktree has its own, unless git shares that entry.
    pub(crate) fn path_in_git_directory(&self, name: &str) -> Result<PathBuf, GitError> {
        let path = run_git(&self.root, ["rev-parse", "--git-path", name])?;
        Ok(normalize_path(self.root.join(to_path(path.trim_ascii_end()))))
    }

    /// Whether any of git's configuration files moves the hooks.
    pub(crate) fn has_hooks_path(&self) -> bool {
        run_git(&self.root, ["config", "--get", "core.hooksPath"]).is_ok()
    }

    /// Whether git ignores the file at an absolute path.
    pub(crate) fn ignores(&self, file: &Path) -> bool {
        let relative = file.strip_prefix(&self.root).unwrap_or(file);
        run_git(
            &self.root,
            [OsStr::new("check-ignore"), "--quiet".as_ref(), "--".as_ref(), relative.as_ref()],
        )
        .is_ok()
    }

    /// Returns the merge base of `revision` and `HEAD`.
    pub(crate) fn base(&self, revision: &str) -> Result<String, GitError> {
        let commit = self.commit_named(revision);
        if revision == "HEAD" {
            // Before the first commit, everything is new.
            let empty_tree = || run_git(&self.root, ["hash-object", "-t", "tree", "--stdin"]);
            return commit.map_or_else(|| Ok(trimmed_output(&empty_tree()?)), Ok);
        }
        let revision_error = |message: String| {
            let detail = if self.is_shallow() {
                "; this clone is shallow: fetch the whole history (fetch-depth: 0)"
            } else {
                ""
            };
            GitError(message + detail)
        };
        let Some(commit) = commit else {
            // A checkout in CI has the other branches only under the name of its remote.
            let remote = format!("origin/{revision}");
            let hint = if self.commit_named(&remote).is_some() {
                format!(" (did you mean `{remote}`?)")
            } else {
                String::new()
            };
            return Err(revision_error(format!("unknown git revision `{revision}`{hint}")));
        };
        let base = run_git(&self.root, ["merge-base", &commit, "HEAD"]);
        base.map(|base| trimmed_output(&base))
            .map_err(|_| revision_error(format!("`{revision}` and HEAD have no commit in common")))
    }

    /// Returns the commit being merged into `HEAD`, if a merge is in progress.
    pub(crate) fn merge_head(&self) -> Option<String> {
        // A `pre-merge-commit` hook runs before git writes MERGE_HEAD. Only the name of a variable has the commit then.
        let in_hook =
            env::vars_os().filter_map(|(name, _)| Some(name.to_str()?.strip_prefix("GITHEAD_")?.to_owned()));
        ["MERGE_HEAD".to_owned()].into_iter().chain(in_hook).find_map(|name| self.commit_named(&name))
    }

    /// Whether `revision` names the commit that is checked out.
    pub(crate) fn is_head(&self, revision: &str) -> bool {
        self.commit_named(revision).is_some_and(|commit| self.commit_named("HEAD") == Some(commit))
    }

    pub(crate) fn is_shallow(&self) -> bool {
        run_git(&self.root, ["rev-parse", "--is-shallow-repository"])
            .is_ok_and(|output| trimmed_output(&output) == "true")
    }

    /// Whether the commit that is checked out is `revision`, or descends from it.
    pub(crate) fn is_ancestor_of_head(&self, revision: &str) -> bool {
        let Some(commit) = self.commit_named(revision) else { return false };
        run_git(&self.root, ["merge-base", "--is-ancestor", &commit, "HEAD"]).is_ok()
    }

    /// Returns the branch that `origin/HEAD` names.
    pub(crate) fn default_branch(&self) -> Option<String> {
        let target = run_git(&self.root, ["symbolic-ref", "refs/remotes/origin/HEAD"]).ok()?;
        trimmed_output(&target).strip_prefix("refs/remotes/origin/").map(str::to_owned)
    }

    pub(crate) fn commit_named(&self, revision: &str) -> Option<String> {
        let arguments =
            ["rev-parse", "--verify", "--quiet", "--end-of-options", &format!("{revision}^{{commit}}")];
        run_git(&self.root, arguments).ok().map(|commit| trimmed_output(&commit))
    }

    /// Whether the index has exactly the files of `commit`.
    pub(crate) fn has_staged(&self, commit: &str) -> bool {
        run_git(&self.root, ["diff-index", "--cached", "--quiet", "--end-of-options", commit, "--"]).is_ok()
    }

    /// Returns the path and pinned commit of each submodule in `commit`.
    pub(crate) fn submodules(&self, commit: &str) -> Result<Vec<(String, String)>, GitError> {
        let listing = run_git(&self.root, ["ls-tree", "-r", "-d", "-z", "--full-tree", commit])?;
        let submodule = |line: &str| {
            let (commit, path) = line.strip_prefix("160000 commit ")?.split_once('\t')?;
            let is_inside = Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
            is_inside.then(|| (path.to_owned(), commit.to_owned()))
        };
        Ok(String::from_utf8_lossy(&listing).split('\0').filter_map(submodule).collect())
    }
}

/// Returns the tracked files below a directory. The list is empty outside a repository.
pub(crate) fn tracked_files(directory: &Path) -> Result<Vec<PathBuf>, GitError> {
    if !directory.canonicalize().is_ok_and(|path| path.ancestors().any(is_repository_root)) {
        return Ok(Vec::new());
    }
    let listing = run_git(directory, ["ls-files", "-z"])?;
    Ok(String::from_utf8_lossy(&listing)
        .split_terminator('\0')
        .map(|path| normalize_path(directory.join(path)))
        .collect())
}

/// Returns the absolute paths of the files with unstaged changes in the repository around `directory`.
pub(crate) fn unstaged_files(directory: &Path) -> Result<Vec<PathBuf>, GitError> {
    let listing = run_git(directory, ["ls-files", "-z", "--modified", "--", ":/"])?;
    Ok(fields(&listing).map(|path| normalize_path(directory.join(to_path(path)))).collect())
}

/// Whether `other` was in the last commit that had the missing file `old`, and so is not its new name.
pub(crate) fn existed_together(directory: &Path, old: &Path, other: &Path) -> bool {
    object_in(directory, &last_commit_with(directory, old), other).is_some()
}

/// Returns the contents of a missing file in the last commit that had it.
pub(crate) fn last_contents(directory: &Path, old: &Path) -> Option<Vec<u8>> {
    let object = object_in(directory, &last_commit_with(directory, old), old)?;
    run_git(directory, ["cat-file", "blob", &object]).ok()
}

fn last_commit_with(directory: &Path, missing: &Path) -> String {
    match object_in(directory, "HEAD", missing) {
        Some(_) => "HEAD".into(),
        None => output_for_path(directory, &["rev-list", "-1", "HEAD"], missing) + "^",
    }
}

fn object_in(directory: &Path, commit: &str, path: &Path) -> Option<String> {
    output_for_path(directory, &["ls-tree", commit], path).split_whitespace().nth(2).map(str::to_owned)
}

fn output_for_path(directory: &Path, arguments: &[&str], path: &Path) -> String {
    let with_path = arguments.iter().map(OsStr::new).chain(["--".as_ref(), path.as_os_str()]);
    trimmed_output(&run_git(directory, with_path).unwrap_or_default())
}

pub(crate) fn git_command(directory: &Path) -> Command {
    let mut command = Command::new("git");
    command.arg("-C").arg(directory).env("LC_ALL", "C").env("GIT_OPTIONAL_LOCKS", "0");
    // Disable the file system monitor, which would run a program chosen by the repository's configuration.
    command.args(["-c", "core.fsmonitor="]);
    if REPOSITORY_VARIABLES.iter().any(|name| env::var_os(name).is_some()) {
        let root_of = |path: &Path| path.canonicalize().ok().map(|path| repository(&path));
        let root = root_of(directory).filter(|root| is_repository_root(root));
        if root.is_some() && root != root_of(Path::new(".")) {
            for name in REPOSITORY_VARIABLES {
                command.env_remove(name);
            }
        } else if root.is_some() && env::var_os("GIT_WORK_TREE").is_none() && directory.is_absolute() {
            // With only `GIT_DIR`, git would take `directory` for the root.
            let root = directory.ancestors().find(|root| is_repository_root(root));
            command.envs(root.map(|root| ("GIT_WORK_TREE", root)));
        }
    }
    command
}

pub(super) fn run_git<I: IntoIterator<Item = S>, S: AsRef<OsStr>>(
    directory: &Path,
    args: I,
) -> Result<Vec<u8>, GitError> {
    finish_git(start_git(directory, args)?)
}

/// Starts git without waiting for it.
pub(super) fn start_git<I: IntoIterator<Item = S>, S: AsRef<OsStr>>(
    directory: &Path,
    args: I,
) -> Result<Child, GitError> {
    let mut command = git_command(directory);
    command.args(args).stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command.spawn().map_err(|error| spawn_error(&error))
}

/// Waits for a process of [`start_git`], and returns its standard output.
pub(super) fn finish_git(git: Child) -> Result<Vec<u8>, GitError> {
    let output = git.wait_with_output().map_err(|error| spawn_error(&error))?;
    if output.status.success() {
        return Ok(output.stdout);
    }
    let message = String::from_utf8_lossy(&output.stderr);
    let message = message.lines().next().unwrap_or("git failed").trim_start_matches("fatal: ");
    Err(GitError(format!("git: {message}")))
}

pub(crate) fn spawn_error(error: &io::Error) -> GitError {
    let detail =
        if error.kind() == io::ErrorKind::NotFound { "command not found".into() } else { error.to_string() };
    GitError(format!("git cannot be run: {detail}"))
}

fn trimmed_output(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn git(directory: &Path, args: &[&str]) {
        let mut command = git_command(directory);
        for role in ["AUTHOR", "COMMITTER"] {
            command
                .env(format!("GIT_{role}_NAME"), "t")
                .env(format!("GIT_{role}_EMAIL"), "t@example.invalid");
        }
        let output = command.args(args).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    #[test]
    fn git_errors_explain_their_cause() {
        let directory = tempfile::tempdir().unwrap();
        assert!(Git::at(directory.path()).unwrap_err().to_string().starts_with("git: not a git repository"));
        git(directory.path(), &["init", "-q", "-b", "main"]);
        let repository = Git::at(directory.path()).unwrap();
        assert_eq!(repository.base("nowhere").unwrap_err().to_string(), "unknown git revision `nowhere`");
        assert_eq!(repository.base("--help").unwrap_err().to_string(), "unknown git revision `--help`");
        git(directory.path(), &["commit", "-q", "--allow-empty", "-m", "one"]);
        git(directory.path(), &["commit", "-q", "--allow-empty", "-m", "two"]);
        let origin = directory.path().to_string_lossy().replace('\\', "/");
        let origin = format!("file:///{}", origin.trim_start_matches('/'));
        let clone = tempfile::tempdir().unwrap();
        git(clone.path(), &["clone", "-q", "--depth", "1", &origin, "."]);
        let message = Git::at(clone.path()).unwrap().base("HEAD~1").unwrap_err().to_string();
        assert!(
            message.ends_with("`HEAD~1`; this clone is shallow: fetch the whole history (fetch-depth: 0)"),
            "{message}"
        );
    }
}
