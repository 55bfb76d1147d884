//! Searches a directory tree for the files that can configure a client.

use std::{
    borrow::Cow,
    fs, io,
    path::{Path, PathBuf},
};

use foldhash::HashSet;
use ignore::gitignore::Gitignore;

use super::ignore_rules::IgnoreRules;
use crate::{
    base::{
        text::pluralize,
        vfs::{DirEntry, DiskCase, FileKind, FileSystem, Listings},
    },
    engine::{error::describe_io_error, parallel},
    input::{
        layout::{SkipReason, is_copy, skip_reason},
        reader::is_candidate,
        search::{HAS_TRIGGER_ONCE_DECODED, is_searched},
    },
};

/// A path found by a directory walk.
pub(crate) enum WalkEntry {
    /// A file to read.
    File(PathBuf),
    /// A note about a path that was skipped, completely or in part.
    Skipped(PathBuf, String),
    /// A link to a directory, which is not followed.
    LinkedDirectory(PathBuf),
    /// A directory that cannot be read.
    Unreadable(PathBuf, io::Error),
}

/// Searches a directory tree, and adds its directories to `listings`. Files that `.gitignore` matches are
/// skipped unless git tracks them.
pub(crate) fn walk(
    root: &Path,
    excluded: &Gitignore,
    file_system: &dyn FileSystem,
    listings: &mut Listings,
) -> Vec<WalkEntry> {
    let is_relevant = |entry: &DirEntry| {
        let is_file = entry.kind == FileKind::File
            || (entry.kind == FileKind::Other && !file_system.is_directory(&entry.path));
        if is_file {
            return may_configure_client(entry);
        }
        let reason = skip_reason(&entry.path, file_system);
        // Git's ignore rules tell which files in a build's output directory are generated.
        if let Some(reason) = reason.filter(|reason| *reason != SkipReason::BuildOutput) {
            log::debug!("{}: skipped: {}", entry.path.display(), reason.describe());
            return false;
        }
        !excluded.matched(&entry.path, true).is_ignore()
    };

    let (mut tree, tracked) =
        with_tracked_files(root, file_system, || Tree::read(root, file_system, is_relevant));
    let mut entries = std::mem::take(&mut tree.unreadable);

    // Add the files that git tracks, but the walk has skipped.
    let tracked = tracked.unwrap_or_else(|why| {
        if tree.ignored > 0 || tree.has_tool_directory(file_system) {
            let note = format!("ignored files are skipped even if git tracks them: {why}");
            entries.push(WalkEntry::Skipped(root.into(), note));
        }
        Vec::new()
    });
    let seen: HashSet<_> = tree.files.iter().map(|file| file.path.as_os_str()).collect();
    let case = DiskCase::default();
    let ignored = tracked
        .into_iter()
        .map(|path| DirEntry { path, kind: FileKind::Other })
        .filter(|file| may_configure_client(file) && !seen.contains(file.path.as_os_str()))
        // Git keeps the old name of a file whose case has changed on a disk that ignores case.
        .filter(|file| !seen.contains(case.respell(file_system, root, &file.path).as_os_str()))
        .filter(|file| !is_copy(&file.path, file_system))
        .collect::<Vec<_>>();
    tree.files.extend(ignored);

    for DirEntry { path, kind } in tree.listings.values().flatten() {
        if *kind == FileKind::Directory
            && skip_reason(path, file_system) == Some(SkipReason::Vendored)
            && !excluded.matched(path, true).is_ignore()
        {
            let note = "skipped vendored packages; name a directory to check it";
            entries.push(WalkEntry::Skipped(path.clone(), note.into()));
        }
    }
    listings.extend(tree.listings);

    entries.extend(parallel::map(tree.files, |file| classify_entry(file, file_system)).into_iter().flatten());
    // Outside a repository, nothing shows which of the ignored files belong to the project.
    let is_in_repository = || root.ancestors().any(|above| file_system.is_repository(above));
    let has_files = entries.iter().any(|entry| matches!(entry, WalkEntry::File(_)));
    if tree.ignored > 0 && !(has_files && is_in_repository()) {
        let note = format!(
            "skipped {} that ignore files match; name files to check them",
            pluralize(tree.ignored, "path")
        );
        entries.push(WalkEntry::Skipped(root.into(), note));
    }

    entries.sort_by(|a, b| a.path().as_os_str().cmp(b.path().as_os_str()));
    entries
}

/// Returns the reason why a search of `root` does not find `file`, if it does not.
#[cfg(feature = "system")]
pub(crate) fn why_not_found(file: &Path, root: &Path, file_system: &dyn FileSystem) -> Option<&'static str> {
    let entries = walk(root, &Gitignore::empty(), file_system, &mut Listings::default());
    if entries.iter().any(|entry| matches!(entry, WalkEntry::File(path) if path == file)) {
        return None;
    }

    // Go down from the root, and stop at the first path that a search skips.
    let mut below: Vec<_> = file.ancestors().take_while(|path| *path != root).collect();
    let mut parent = root;
    let mut rules = IgnoreRules::inherited_by(root, file_system);
    while let Some(path) = below.pop() {
        rules = rules.enter_directory(parent, |name| parent.join(name).exists(), file_system);

        let is_directory = path != file;
        if let Some(reason) = skip_reason(path, file_system)
            && is_directory
            && reason != SkipReason::BuildOutput
        {
            return Some(reason.describe());
        }
        if rules.ignores(path, is_directory) {
            return Some("an ignore file, such as .gitignore, matches it");
        }
        if is_directory && path.is_symlink() {
            return Some("it is below a symbolic link");
        }
        parent = path;
    }
    Some("no reader takes files of this name")
}

/// A directory tree without its ignored entries.
#[derive(Default)]
struct Tree {
    /// All entries except directories. Links to directories are not followed, so there are no loops.
    files: Vec<DirEntry>,
    listings: Listings,
    unreadable: Vec<WalkEntry>,
    /// The number of candidate files and directories excluded by ignore rules.
    ignored: usize,
}

impl Tree {
    /// Reads the directory tree under `root`, listing the directories of each level in parallel.
    fn read(
        root: &Path,
        file_system: &dyn FileSystem,
        is_relevant: impl Fn(&DirEntry) -> bool + Sync,
    ) -> Self {
        let list = |directory: &Path, inherited: IgnoreRules| -> io::Result<_> {
            let entries = file_system.list(directory)?;
            let rules = inherited.enter_directory(
                directory,
                |name| entries.iter().any(|entry| entry.name() == name),
                file_system,
            );

            let mut kept: Vec<DirEntry> =
                entries.iter().filter(|entry| is_relevant(entry)).cloned().collect();
            let unfiltered = kept.len();
            for ignored in
                kept.extract_if(.., |entry| rules.ignores(&entry.path, entry.kind == FileKind::Directory))
            {
                log::debug!(
                    "{}: skipped unless git tracks it: an ignore file matches",
                    ignored.path.display()
                );
            }
            Ok((entries, unfiltered - kept.len(), kept, rules))
        };

        let mut tree = Self::default();
        let mut level = vec![(root.to_owned(), IgnoreRules::inherited_by(root, file_system))];
        while !level.is_empty() {
            let listed =
                parallel::map(std::mem::take(&mut level), |(path, rules)| (list(&path, rules), path));

            for (result, directory) in listed {
                match result {
                    Ok((entries, ignored, kept, rules)) => {
                        tree.ignored += ignored;
                        tree.listings.insert(directory.into(), entries);
                        for entry in kept {
                            match entry.kind {
                                FileKind::Directory => level.push((entry.path, rules.clone())),
                                _ => tree.files.push(entry),
                            }
                        }
                    }
                    Err(error) => tree.unreadable.push(WalkEntry::Unreadable(directory, error)),
                }
            }
        }
        tree
    }

    /// Whether the walk skipped a tool directory that may contain tracked files.
    fn has_tool_directory(&self, file_system: &dyn FileSystem) -> bool {
        let mut entries = self.listings.values().flatten().filter(|entry| entry.name() != ".git");
        entries.any(|entry| skip_reason(&entry.path, file_system) == Some(SkipReason::Tool))
    }
}

/// Runs `work` while listing the git-tracked files under `root` in parallel, and returns both results.
#[cfg_attr(not(feature = "system"), allow(unused_variables, reason = "git needs an operating system"))]
pub(super) fn with_tracked_files<T>(
    root: &Path,
    file_system: &dyn FileSystem,
    work: impl FnOnce() -> T,
) -> (T, Result<Vec<PathBuf>, String>) {
    #[cfg(feature = "system")]
    if file_system.is_on_disk() {
        return std::thread::scope(|scope| {
            let git =
                scope.spawn(|| crate::workspace::git::tracked_files(root).map_err(|error| error.to_string()));
            (work(), git.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
        });
    }
    (work(), Ok(Vec::new()))
}

impl WalkEntry {
    fn path(&self) -> &Path {
        let (Self::File(path)
        | Self::Skipped(path, _)
        | Self::LinkedDirectory(path)
        | Self::Unreadable(path, _)) = self;
        path
    }
}

fn may_configure_client(file: &DirEntry) -> bool {
    let name = lossy_name(file);
    is_candidate(&name) || is_searched(&name)
}

/// Returns the file name with invalid Unicode replaced, so that its extension can still be matched.
fn lossy_name(file: &DirEntry) -> Cow<'_, str> {
    match file.name() {
        "" => file.path.file_name().unwrap_or_default().to_string_lossy(),
        name => name.into(),
    }
}

fn classify_entry(file: DirEntry, file_system: &dyn FileSystem) -> Option<WalkEntry> {
    if file.kind == FileKind::Other && file_system.is_directory(&file.path) {
        return Some(WalkEntry::LinkedDirectory(file.path));
    }
    if !is_candidate(&lossy_name(&file)) {
        // A file without a reader is only searched for signs of a client.
        let read = || file_system.read_source(&file.path, &lossy_name(&file));
        let source = (file.kind == FileKind::File).then(read)?.ok()?;
        return source.probe(&HAS_TRIGGER_ONCE_DECODED).then_some(WalkEntry::File(file.path));
    }
    if file.kind == FileKind::File || file_system.is_file(&file.path) {
        return Some(WalkEntry::File(file.path));
    }
    let is_link = file_system.is_on_disk() && file.path.is_symlink();
    let why = match is_link.then(|| fs::metadata(&file.path))?.err()? {
        error if error.kind() == io::ErrorKind::NotFound => "broken symbolic link".into(),
        error => describe_io_error(&error),
    };
    Some(WalkEntry::Skipped(file.path, format!("skipped: {why}")))
}
