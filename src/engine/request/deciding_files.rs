//! The files whose paths decide the project settings and the release of a client.

use std::path::{Path, PathBuf};

use crate::{
    input::{assembly::Files, layout::module_of},
    workspace::project::{ProjectError, Projects, Settings},
};

/// One file that is read alone, or the own files of a declared client.
pub(super) struct DecidingFiles<'a> {
    /// The file under which the client is listed.
    pub(super) last: &'a Path,
    /// The file whose build gives the release.
    pub(super) in_module: &'a Path,
    /// The own files before the last one, in the order of loading.
    earlier: &'a [PathBuf],
    /// The directory of the block, if the client is declared.
    block_directory: Option<&'a Path>,
}

impl<'a> DecidingFiles<'a> {
    pub(super) const fn alone(path: &'a Path) -> Self {
        Self { last: path, in_module: path, earlier: &[], block_directory: None }
    }

    /// Returns `None` if `own_files` is empty.
    pub(super) fn declared(
        own_files: &'a [PathBuf],
        block_directory: &'a Path,
        files: &Files,
    ) -> Option<Self> {
        let depth = |path: &&PathBuf| Some(module_of(path.parent()?, files)?.components().count());
        let (last, earlier) = own_files.split_last()?;
        let in_module = own_files.iter().max_by_key(depth)?;
        Some(Self { last, in_module, earlier, block_directory: Some(block_directory) })
    }

    pub(super) fn own_files(&self) -> Vec<&Path> {
        self.earlier.iter().map(PathBuf::as_path).chain([self.last]).collect()
    }

    /// Returns the project settings. For each one, the last file that has it set wins, and then the block's project.
    pub(super) fn settings(&self, projects: &Projects) -> Result<Settings, ProjectError> {
        let project = projects.of(self.last)?;
        let Some(directory) = self.block_directory else { return Ok(project.settings(self.last)) };
        let general = project.declaring_project(directory).general_settings();
        let mut settings = general.clone();
        for path in self.earlier {
            settings.add_file(&projects.of(path)?.settings_of_own_file(path), &general);
        }
        settings.add_file(&project.settings(self.last), &general);
        Ok(settings)
    }
}
