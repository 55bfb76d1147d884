//! Reads baseline files, and updates one without losing what another run writes at the same time.

use std::{
    collections::HashSet,
    fs::{self, File},
    io,
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    analysis::{
        finding::FileMap,
        fix::{create_new, lock_directories, write_over},
        report::{Baseline, BaselineRoot},
    },
    base::{
        source::{Source, normalize_path, slash_path},
        text::pluralize,
        vfs::{FileSystem, read_unrestricted},
    },
    engine::{
        error::Error,
        notices::Notices,
        request::{lookup::Lookup, task::Task},
    },
    workspace::{build_files::is_build_file, git::paths_not_checked_out},
};

/// The baseline files, by their paths relative to the working directory.
pub(super) struct BaselineFiles<'a> {
    pub(super) file_system: Arc<dyn FileSystem>,
    pub(super) working_dir: &'a Path,
}

/// The right to write a baseline. Take it before reading the entries that the new contents depend on.
pub(super) struct BaselineUpdate {
    pub(super) path: PathBuf,
    absolute: PathBuf,
    old_bytes: Option<Vec<u8>>,
    _locks: Vec<File>,
}

impl BaselineFiles<'_> {
    pub(super) fn baseline_root(&self, path: &Path) -> BaselineRoot {
        BaselineRoot::in_file_system(Arc::clone(&self.file_system), path, self.working_dir)
    }

    /// Returns a root that tells which missing files of `baseline` were deleted, and which of the `tasks` lack their build. Only
    /// this one may decide that an entry is stale.
    pub(super) fn root_for_pruning(
        &self,
        path: &Path,
        baseline: &Baseline,
        tasks: &FileMap<Arc<Task>>,
    ) -> BaselineRoot {
        let root = self.baseline_root(path);
        let is_guessed = |task: &Arc<Task>| !task.applied.certainty.in_doubt.is_empty();

        // Asking git takes a process, so a run without a reason for doubt does not.
        let may_lack_files =
            baseline.has_missing_files(&root) || (!baseline.is_empty() && tasks.iter().any(is_guessed));
        let left_out = if self.file_system.is_on_disk() && may_lack_files {
            paths_not_checked_out(self.working_dir)
        } else {
            HashSet::new()
        };

        let lacks_build = left_out.iter().any(|path| is_build_file(&slash_path(path)));
        let unread =
            tasks.iter().filter(|task| task.applied.build.is_invalid || (lacks_build && is_guessed(task)));
        root.with_unread_builds(unread.map(|task| task.input.shown.clone()).collect())
            .with_paths_not_checked_out(left_out)
    }

    /// Reads a baseline, or returns `None` if the file does not exist.
    pub(super) fn read(&self, path: &Path) -> Result<Option<Baseline>, Error> {
        let display_name = slash_path(path);
        match read_unrestricted(&*self.file_system, &normalize_path(self.working_dir.join(path))) {
            Ok(bytes) => Ok(Some(Baseline::read(&Source::new(display_name, bytes))?)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(Error::Read { path: display_name, error }),
        }
    }

    /// Reads the entries that count in a comparison with the revision `base`, or all of them without one.
    pub(super) fn read_in_force(
        &self,
        path: &Path,
        base: Option<&Lookup>,
    ) -> Result<Option<Baseline>, Error> {
        let Some(baseline) = self.read(path)? else { return Ok(None) };
        let Some(base) = base else { return Ok(Some(baseline)) };

        // The base revision may have no valid baseline.
        let of_base =
            BaselineFiles { file_system: Arc::clone(&base.file_system), working_dir: self.working_dir };
        let project = base.project(self.working_dir).ok();
        // The change may rename the baseline.
        let mut paths = [path].into_iter().chain(project.as_ref().and_then(|project| project.baseline()));
        let earlier = paths.find_map(|path| of_base.read(path).ok()?).unwrap_or_default();
        Ok(Some(baseline.without_losses_of(&earlier)))
    }

    /// Waits until no other run updates the baseline at `path`.
    pub(super) fn begin_update(&self, path: PathBuf) -> Result<BaselineUpdate, Error> {
        if !self.file_system.is_on_disk() {
            return Err(Error::Write { path, error: io::ErrorKind::ReadOnlyFilesystem.into() });
        }

        let absolute = normalize_path(self.working_dir.join(&path));
        if !absolute.exists() && paths_not_checked_out(self.working_dir).contains(&absolute) {
            let error = io::Error::other("the sparse checkout leaves it out; check it out to update it");
            return Err(Error::Write { path, error });
        }

        let locks = lock_directories(&[absolute.clone()].into());
        Ok(BaselineUpdate { path, old_bytes: fs::read(&absolute).ok(), absolute, _locks: locks })
    }
}

impl BaselineUpdate {
    pub(super) fn write_and_note(&self, baseline: &Baseline, notices: &mut dyn Notices) -> Result<(), Error> {
        self.write(baseline)?;
        notices.note(&format!(
            "{}: {} written",
            slash_path(&self.path),
            pluralize(baseline.len(), "finding")
        ));
        Ok(())
    }

    /// Writes the baseline, unless the file has changed since the update began.
    pub(super) fn write(&self, baseline: &Baseline) -> Result<(), Error> {
        let mut bytes = Vec::new();
        baseline.write(&mut bytes).map_err(|error| Error::Write { path: self.path.clone(), error })?;

        let written = match &self.old_bytes {
            Some(old) if *old == bytes => Ok(()),
            Some(old) => write_over(&self.absolute, old, &bytes),
            None => create_new(&self.absolute, &bytes),
        };
        written.map_err(|error| Error::Replace { path: slash_path(&self.path), error })
    }
}
