//! Gives a path from the command line or an editor the spelling that the project's other paths have.

use std::path::{self, Component, Path, PathBuf, Prefix};

use super::config::FILE_NAME;
use crate::base::{
    source::{normalize_path, relative_path},
    vfs::{Disk, DiskCase, FileSystem},
};

/// Spells paths like a known directory of a project, because patterns, baselines and caches compare them as text.
pub(crate) struct PathSpeller {
    /// The top directory of the project. Links below it are part of the project's layout, and are kept.
    root: PathBuf,
    case: DiskCase,
}

impl PathSpeller {
    /// Creates a speller for the project that contains `directory`, which is absolute.
    pub(crate) fn new(directory: &Path) -> Self {
        let repository = directory.ancestors().find(|above| Disk.is_repository(above));
        let configured = || directory.ancestors().filter(|above| above.join(FILE_NAME).is_file()).last();
        Self { root: repository.or_else(configured).unwrap_or(directory).into(), case: DiskCase::default() }
    }

    /// Respells a path. A relative one stays relative to `working_dir`.
    pub(crate) fn respell(&self, typed: &Path, working_dir: &Path) -> PathBuf {
        let path = self.case.respell(&Disk, working_dir, &with_plain_drive(typed));
        let joined = working_dir.join(&path);
        let absolute = normalize_path(&joined);
        // After a link, `..` leads to the parent of its target, which normalising does not know.
        if absolute.starts_with(&self.root) || absolute.canonicalize().ok() != joined.canonicalize().ok() {
            return path;
        }
        match self.through_root(&absolute).filter(|respelled| *respelled != absolute) {
            Some(respelled) if path.is_absolute() => respelled,
            Some(respelled) => Path::new(".").join(relative_path(&respelled, working_dir)),
            None => path,
        }
    }

    /// Replaces the first directory of `path` that leads into the project, or else the last that leads above it.
    fn through_root(&self, path: &Path) -> Option<PathBuf> {
        let root_steps = real_directories(&self.root);
        let steps = real_directories(path);
        let (root, real_root) = root_steps.first()?;
        let inside = steps
            .iter()
            .rev()
            .find_map(|(step, real)| Some((step, root.join(real.strip_prefix(real_root).ok()?))));
        let spelling_of = |real: &Path| {
            let (spelling, _) = root_steps.iter().find(|(_, canonical)| canonical == real)?;
            Some(spelling.to_path_buf())
        };
        let (step, respelled) =
            inside.or_else(|| steps.iter().find_map(|(step, real)| Some((step, spelling_of(real)?))))?;
        Some(normalize_path(respelled.join(path.strip_prefix(step).ok()?)))
    }
}

/// Spells an absolute path as the disk does, and keeps its links.
pub(crate) fn spell_as_on_disk(path: &Path) -> PathBuf {
    DiskCase::default().respell(&Disk, Path::new(""), &with_plain_drive(path))
}

/// Returns each directory of a path with its canonical form, the innermost first.
fn real_directories(path: &Path) -> Vec<(&Path, PathBuf)> {
    path.ancestors()
        .filter(|step| step.is_dir())
        .filter_map(|step| Some((step, step.canonicalize().ok()?)))
        .collect()
}

/// Turns the Windows forms `c:/a`, `\a`, `C:a` and `\\?\C:\a` into an ordinary absolute path.
fn with_plain_drive(path: &Path) -> PathBuf {
    let mut parts = path.components();
    let absolute = || normalize_path(path::absolute(path).unwrap_or_else(|_| path.into()));
    match parts.next() {
        Some(Component::Prefix(prefix)) => match prefix.kind() {
            Prefix::VerbatimDisk(drive) => Path::new(&format!("{}:", char::from(drive))).join(parts),
            Prefix::Disk(_) => absolute(),
            _ => path.into(),
        },
        Some(Component::RootDir) if cfg!(windows) => absolute(),
        _ => path.into(),
    }
}
