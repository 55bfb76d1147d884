//! Checks a single file with the same results as a directory run, but without searching the directory.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    analysis::report::Report,
    base::vfs::FileSystem,
    engine::{
        check::entry::Check,
        compare::baseline::Baselines,
        error::Error,
        load::reading::load_requested,
        notices::{NoNotices, Notices},
        request::{
            applied::FileSettings,
            file_request::FileRequest,
            files,
            lookup::Lookup,
            scope::{Overrides, Scope},
            task::Task,
        },
    },
    input::{assembly::EditorTexts, client::ParsedFile, reader::is_candidate},
};

/// A file that is open in an editor. Unlike on the command line, a build file does not select its whole
/// directory.
pub(crate) struct SingleFile {
    request: FileRequest,
    settings: Option<Arc<FileSettings>>,
}

impl SingleFile {
    /// Prepares a check of `path`. Both paths must be absolute. Fails if the project configuration is
    /// invalid.
    pub(crate) fn new(
        file_system: Arc<dyn FileSystem>,
        working_dir: &Path,
        path: &Path,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let lookup = Lookup::new_in(file_system, working_dir, None, false, Overrides::default())?;
        let mut request = FileRequest::for_inputs(lookup, Vec::new());
        let mut input = files::named_input(path, working_dir);
        if request.excludes(&input) {
            return Ok(Self { request, settings: None });
        }

        let settings = request.lookup.settings_for(&input, notices)?;
        // Logs and files with unusual names are read only if they are marked as named. Do not mark the file if a role
        // is configured, because the role would turn any named file into a client.
        input.named =
            settings.role.is_none() && !is_candidate(&path.file_name().unwrap_or_default().to_string_lossy());
        request.inputs.push(input);
        request.lookup.roots = [path.into()].into();
        Ok(Self { request, settings: Some(settings) })
    }

    /// Lets the check reuse the texts of whole modules, instead of reading them again.
    pub(crate) fn with_texts(mut self, texts: Arc<EditorTexts>) -> Self {
        self.request.lookup.editor_texts = Some(texts);
        self
    }

    /// The settings that apply to the file. `None` if it is excluded.
    pub(crate) fn settings(&self) -> Option<Arc<FileSettings>> {
        self.settings.clone()
    }

    /// Checks every client that takes settings from this file.
    pub(crate) fn check(self, baseline: Option<PathBuf>, notices: &mut dyn Notices) -> Result<Report, Error> {
        let scope = Scope { here: self.request.lookup.here.clone(), ..Scope::default() };
        let baselines = Baselines { known: baseline, ..Baselines::default() };
        Ok(Check { scope, baselines, ..Check::default() }.run_request(self.request, notices)?.report)
    }

    /// Loads every client that takes settings from this file, grouped by owning file. Returns `None` if
    /// loading fails.
    pub(crate) fn clients(&self) -> Option<Vec<(Arc<Task>, Arc<ParsedFile>)>> {
        Some(load_requested(&self.request, &mut NoNotices).ok()?.0)
    }
}
