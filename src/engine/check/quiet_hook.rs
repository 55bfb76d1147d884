//! Runs the quiet hook, which needs no pass if the record of an earlier one shows that the commit cannot matter.

use std::sync::Arc;

use super::{driver::TrackedFiles, entry::Check};
use crate::{
    base::{source::normalize_path, vfs::Recording},
    engine::{
        compare::record::RecordFile, error::Error, notices::Notices, pass::run::Run,
        request::options::RunOptions,
    },
};

/// The dependencies of a run. They are worth keeping only if the run passes without a message.
pub(crate) struct NewRecord {
    file: RecordFile,
    recording: Arc<Recording>,
}

impl NewRecord {
    /// A record that cannot be written only costs time, so this does not fail.
    pub(crate) fn keep(&self) {
        if let Err(error) = self.file.write(&self.recording) {
            log::debug!("the record was not written: {error}");
        }
    }
}

impl Check {
    /// Like [`Self::run_with_options`], for any run of `check`. Returns `None` if it is the quiet hook, and is known to
    /// pass without output.
    pub(crate) fn run_unless_skipped(
        &self,
        options: RunOptions,
        notices: &mut dyn Notices,
    ) -> Result<Option<(Run, Option<NewRecord>)>, Error> {
        // This also runs the checks of the work tree, which no record replaces.
        let tracked = self.tracked_files(&options)?;
        let file = tracked.as_ref().and_then(|tracked| self.record_file(&options, tracked));
        match file.as_ref().map(|file| file.prove_silence(&self.scope.here)) {
            Some(Ok(())) => {
                log::debug!("no pass is needed, because no changed file matters");
                return Ok(None);
            }
            Some(Err(reason)) => log::debug!("a pass is needed, because {reason}"),
            None => {}
        }

        let mut request = self.find_files(tracked, options, notices)?;
        let run = self.run_all_steps(&mut request, notices)?;
        // A record describes one tree, so a pass that also read the base cannot leave one.
        let record = match (file, request.recording) {
            (Some(file), Some(recording)) if !request.reads_base => Some(NewRecord { file, recording }),
            _ => None,
        };
        Ok(Some((run, record)))
    }

    /// Returns the record of a run, if it is the quiet hook and reads only staged files and those outside the repository.
    /// `shows_only_new_problems` rules out `--render`, whose programs have inputs that no recording shows.
    fn record_file(&self, options: &RunOptions, (work_tree, staged): &TrackedFiles) -> Option<RecordFile> {
        let is_quiet_hook = options.reads_index
            && options.shows_only_new_problems
            && self.diff_base.as_deref() == Some("HEAD");
        let has_other_input = !self.scope.paths.is_empty()
            || !self.scope.given.is_empty()
            || self.brokers.given.is_some()
            || self.named_paths().any(|path| work_tree.is_untracked(&normalize_path(path)));
        if !is_quiet_hook || has_other_input {
            return None;
        }
        RecordFile::locate(&format!("{self:?} {options:?}"), work_tree, staged)
    }
}
