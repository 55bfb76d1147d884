//! Finds the root of a repository, and formats paths for display.

use std::path::{Path, PathBuf};

use crate::{
    base::source::slash_path,
    base::vfs::{Disk, FileSystem},
};

/// Returns the nearest directory at or above `directory` that contains `.git`, or the file system root if
/// there is none.
pub(crate) fn repository(directory: &Path) -> PathBuf {
    repository_root_in(&Disk, directory).to_owned()
}

pub(crate) fn repository_root_in<'p>(file_system: &dyn FileSystem, directory: &'p Path) -> &'p Path {
    directory
        .ancestors()
        .find(|ancestor| ancestor.parent().is_none() || file_system.is_repository(ancestor))
        .unwrap_or(directory)
}

/// Whether a directory is the root of a git repository.
pub(crate) fn is_repository_root(directory: &Path) -> bool {
    Disk.is_repository(directory)
}

/// Formats a path for display, with `/` separators. The result is relative to `working_dir` if the path is in
/// the same repository.
pub(crate) fn display_path(path: &Path, working_dir: &Path) -> String {
    display_path_in(&Disk, path, working_dir)
}

pub(crate) fn display_path_in(file_system: &dyn FileSystem, path: &Path, working_dir: &Path) -> String {
    let relative = path.strip_prefix(working_dir).map(Path::to_owned).or_else(|_| {
        // For a path elsewhere in the repository, `../ackward.toml` is clearer than the absolute path.
        let root = repository_root_in(file_system, working_dir);
        let common = working_dir
            .ancestors()
            .take_while(|ancestor| ancestor.starts_with(root))
            .find(|ancestor| path.starts_with(ancestor));
        let common = common.ok_or(())?;
        let up = working_dir.strip_prefix(common).map_or(0, |suffix| suffix.components().count());
        path.strip_prefix(common)
            .map(|suffix| std::iter::repeat_n("..", up).collect::<PathBuf>().join(suffix))
            .map_err(drop)
    });
    slash_path(relative.as_deref().unwrap_or(path))
}
