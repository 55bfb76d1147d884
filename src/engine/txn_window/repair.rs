//! Repairs the pipelines whose files were moved or deleted, as the first step of `--save`.

use std::path::PathBuf;

use super::{config_file::EditedConfig, options::Sizing};
use crate::{
    analysis::fix::lock_directories,
    base::source::{normalize_path, relative_path},
    engine::{
        load::moved_files::MissingFile,
        notices::Notices,
        window::{LocatedPipeline, SizingError},
    },
    kafka::Role,
    workspace::project::pipeline::{
        repair::{comment_out, replace_path},
        role_key,
    },
};

impl Sizing {
    /// Points pipelines to the new paths of their files. Returns whether anything was changed.
    ///
    /// A deleted file is dropped only from the pipeline that `--pipeline` names. A path that only served to repair that
    /// pipeline is removed from the options, because it is not a client to size.
    pub(crate) fn repair_pipelines(&mut self, notices: &mut dyn Notices) -> Result<bool, SizingError> {
        let named = self.paths.iter().map(PathBuf::as_path).chain(self.flags.files().map(|(_, path)| path));
        let named: Vec<_> = named.map(|path| normalize_path(self.here.join(path))).collect();
        let directory = named.iter().flat_map(|path| path.ancestors()).find(|path| path.is_dir());
        let project = self.sizer(&[])?.lookup.project(directory.unwrap_or(&self.here))?;
        let pipelines = project.enclosing_layers().flat_map(|(_, layer)| LocatedPipeline::all_in(layer));

        let mut is_changed = false;
        let mut only_for_repair = Vec::new();
        for located in
            pipelines.filter(|located| self.pipeline.as_ref().is_none_or(|name| *name == located.name))
        {
            // A new lookup sees the earlier repairs, so that two pipelines do not take the same file.
            for missing in MissingFile::all(&located.pipeline, &located.directory, &self.sizer(&[])?.lookup) {
                let successor = self.successor(&missing, &named);
                let is_sized = located.pipeline.transaction.is_some() && missing.role != Role::Consumer;
                if let Some(path) = successor
                    && self.pipeline.is_some()
                    && !is_sized
                {
                    only_for_repair.push(path.clone());
                }

                let new = successor.map(|path| relative_path(path, &located.directory));
                let should_drop =
                    self.pipeline.is_some() && named.is_empty() && missing.candidates.is_empty();
                if new.is_some() || should_drop {
                    notices.note(&self.repair(&located, &missing, new.as_deref())?);
                    is_changed = true;
                }
            }
        }

        self.paths.retain(|path| !only_for_repair.contains(&normalize_path(self.here.join(path))));
        Ok(is_changed)
    }

    /// Returns the file that replaces a missing one: the only candidate under the `named` paths. Unless it resembles
    /// the missing file, the user must name both it and the pipeline.
    fn successor<'a>(&self, missing: &'a MissingFile, named: &[PathBuf]) -> Option<&'a PathBuf> {
        let mut selected = missing
            .candidates
            .iter()
            .filter(|path| named.is_empty() || named.iter().any(|root| path.starts_with(root)));
        let only = selected.next()?;
        if selected.next().is_some() {
            return None;
        }

        let is_chosen_by_user = self.pipeline.is_some() && named.contains(only);
        (missing.are_similar || is_chosen_by_user).then_some(only)
    }

    /// Replaces or removes one file of a pipeline, and describes the change.
    fn repair(
        &self,
        located: &LocatedPipeline,
        missing: &MissingFile,
        new: Option<&str>,
    ) -> Result<String, SizingError> {
        let config = located.config_file().unwrap_or_default();
        let name = &located.name;
        let old = missing.written.to_string_lossy();
        let _locks = lock_directories(&[config.clone()].into());

        let is_only_writer = located.pipeline.writers().map(|(_, path)| path).eq([&missing.written]);
        if new.is_none() && is_only_writer {
            EditedConfig::new(&config, &self.here, |text| comment_out(text, name))?.write()?;
            return Ok(format!("commented out pipeline {name}, because {old} no longer exists"));
        }

        let edit = |text: &str| replace_path(text, name, role_key(missing.role), &old, new);
        EditedConfig::new(&config, &self.here, edit)?.write()?;
        Ok(match new {
            Some(new) => format!("replaced {old} with {new} in pipeline {name}"),
            None => format!("removed {old} from pipeline {name}"),
        })
    }
}
