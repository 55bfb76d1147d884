//! The patterns of `.gitignore` and related files that apply in a directory.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use ignore::{
    Match,
    gitignore::{Gitignore, GitignoreBuilder, gitconfig_excludes_path},
};

use crate::{base::source::normalize_path, base::vfs::FileSystem, workspace::git::repository_root_in};

/// The kinds of ignore file, from highest to lowest precedence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum IgnoreFile {
    Ignore,
    Gitignore,
    /// `.git/info/exclude`.
    Repository,
    /// `core.excludesFile`.
    User,
}

/// The ignore files of a directory and its parents, sorted by kind and then from nearest to farthest.
#[derive(Clone, Default)]
pub(crate) struct IgnoreRules(Arc<[(IgnoreFile, Arc<Gitignore>)]>);

impl IgnoreRules {
    /// Collects the ignore rules from a directory's parents and the user's git configuration. Ignore files
    /// that would exclude the whole directory are skipped, since the user requested it explicitly.
    pub(super) fn inherited_by(directory: &Path, file_system: &dyn FileSystem) -> Self {
        let parents: Vec<&Path> = directory.ancestors().skip(1).collect();
        let rules = parents
            .into_iter()
            .rev()
            .fold(Self::of_user(directory, file_system), |rules, parent| rules.look_up(parent, file_system));
        Self(rules.0.iter().filter(|(_, patterns)| !ignores_contents(patterns, directory)).cloned().collect())
    }

    /// Reads the user's own ignore file, whose patterns are relative to `directory`.
    fn of_user(directory: &Path, file_system: &dyn FileSystem) -> Self {
        // As in git, the home directory comes from the environment only. A static binary cannot look it up safely.
        let has_home = cfg!(not(unix)) || std::env::var_os("HOME").is_some_and(|home| !home.is_empty());
        let path = if has_home && file_system.is_on_disk() { gitconfig_excludes_path() } else { None };
        let user = path
            .and_then(|path| read_patterns(directory, &normalize_path(directory.join(path)), file_system));
        Self::default().with_patterns(IgnoreFile::User, user)
    }

    /// Adds the ignore files of a subdirectory that was not listed.
    fn look_up(self, directory: &Path, file_system: &dyn FileSystem) -> Self {
        self.enter_directory(directory, |name| file_system.kind(&directory.join(name)).is_some(), file_system)
    }

    /// Adds the ignore files of a subdirectory. `has_entry` tests whether the subdirectory contains a name.
    pub(super) fn enter_directory(
        mut self,
        directory: &Path,
        has_entry: impl Fn(&str) -> bool,
        file_system: &dyn FileSystem,
    ) -> Self {
        let read = |path: PathBuf| read_patterns(directory, &path, file_system);
        if has_entry(".git") {
            // As in git, the rules of an outer repository end here.
            let kept =
                self.0.iter().filter(|(kind, _)| matches!(kind, IgnoreFile::Ignore | IgnoreFile::User));
            let exclude = git_directory(directory, file_system).join("info/exclude");
            self = Self(kept.cloned().collect()).with_patterns(IgnoreFile::Repository, read(exclude));
        }
        for (kind, name) in [(IgnoreFile::Gitignore, ".gitignore"), (IgnoreFile::Ignore, ".ignore")] {
            if has_entry(name) {
                self = self.with_patterns(kind, read(directory.join(name)));
            }
        }
        self
    }

    pub(crate) fn ignores(&self, path: &Path, is_directory: bool) -> bool {
        let mut matches = self.0.iter().map(|(_, patterns)| patterns.matched(path, is_directory));
        matches.find(|verdict| !verdict.is_none()).as_ref().is_some_and(Match::is_ignore)
    }

    fn with_patterns(self, kind: IgnoreFile, patterns: Option<Gitignore>) -> Self {
        let Some(patterns) = patterns.filter(|patterns| !patterns.is_empty()) else { return self };
        let mut files = self.0.to_vec();
        files.insert(files.partition_point(|(other, _)| *other < kind), (kind, Arc::new(patterns)));
        Self(files.into())
    }
}

/// Whether git ignores the file at an absolute path, and does not track it. Outside a repository, only the `.gitignore` files
/// from `working_dir` downwards count.
pub(crate) fn is_ignored_by_git(file: &Path, working_dir: &Path, file_system: &dyn FileSystem) -> bool {
    let Some(directory) = file.parent() else { return false };
    let root = repository_root_in(file_system, directory);
    let (top, mut rules) = match root.parent() {
        Some(_) => (root, IgnoreRules::of_user(root, file_system)),
        None => (working_dir, IgnoreRules::default()),
    };
    let Ok(relative) = file.strip_prefix(top) else { return false };

    let mut path = top.to_owned();
    for name in relative {
        rules = rules.look_up(&path, file_system);
        path.push(name);

        let of_git = rules.0.iter().filter(|(kind, _)| *kind != IgnoreFile::Ignore);
        if IgnoreRules(of_git.cloned().collect()).ignores(&path, path != file) {
            return !is_tracked(file, directory);
        }
    }
    false
}

#[cfg(feature = "system")]
fn is_tracked(file: &Path, directory: &Path) -> bool {
    crate::workspace::git::tracked_files(directory)
        .is_ok_and(|tracked| tracked.iter().any(|path| path == file))
}

#[cfg(not(feature = "system"))]
const fn is_tracked(_: &Path, _: &Path) -> bool {
    false
}

/// Whether a pattern such as `rendered/*` matches everything in a directory.
fn ignores_contents(patterns: &Gitignore, directory: &Path) -> bool {
    let is_for_contents = |pattern: &str| pattern.ends_with("/*") || pattern.ends_with("/**");
    matches!(patterns.matched(directory.join("*"), false), Match::Ignore(glob) if is_for_contents(glob.original()))
}

/// Parses an ignore file whose patterns are relative to `root`. As in git, invalid lines match nothing.
fn read_patterns(root: &Path, path: &Path, file_system: &dyn FileSystem) -> Option<Gitignore> {
    let bytes = file_system.read(path).ok()?;
    let mut builder = GitignoreBuilder::new(root);
    for line in String::from_utf8_lossy(&bytes).trim_start_matches('\u{feff}').lines() {
        drop(builder.add_line(None, line));
    }
    builder.build().ok()
}

/// Returns a repository's git directory. In a submodule or linked work tree, `.git` is a file that points to
/// it.
fn git_directory(root: &Path, file_system: &dyn FileSystem) -> PathBuf {
    let follow = |directory: &Path, name: &str, prefix: &str| {
        let path = Some(directory.join(name)).filter(|path| file_system.is_file(path))?;
        let text = String::from_utf8(file_system.read(&path).ok()?).ok()?;
        Some(normalize_path(directory.join(text.strip_prefix(prefix)?.trim_end())))
    };
    let git_dir = follow(root, ".git", "gitdir: ").unwrap_or_else(|| root.join(".git"));
    follow(&git_dir, "commondir", "").unwrap_or(git_dir)
}
