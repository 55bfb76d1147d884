//! Answers the assemblers' questions about flags, `ackward.toml` and build files.

use std::{path::Path, sync::PoisonError};

use super::applied::Lookup;
use crate::{
    assembly::{FrameworkVersion, ProjectInfo},
    project::{ALWAYS_ISOLATED, preset::Edition},
};

/// Errors are left to the lookup of the file itself, which reports them.
impl ProjectInfo for Lookup {
    fn profiles(&self) -> Option<&[String]> {
        self.profiles.as_deref()
    }

    fn frameworks(&self, file: &Path) -> Vec<FrameworkVersion> {
        if ALWAYS_ISOLATED || self.isolated {
            return Vec::new();
        }
        let found = file.parent().and_then(|directory| {
            let project = self.project(directory).ok()?;
            Some(
                self.detector
                    .lock()
                    .unwrap_or_else(PoisonError::into_inner)
                    .frameworks(directory, &project.top),
            )
        });
        found.unwrap_or_default()
    }

    fn has_2026_2(&self, file: &Path) -> bool {
        let project = file.parent().and_then(|directory| self.project(directory).ok());
        project.is_none_or(|project| {
            project.layers.is_empty() || project.settings(file).preset.value.includes(Edition::V2026_2)
        })
    }
}

impl Lookup {
    /// The same lookup without `--profile`.
    pub(crate) fn with_all_profiles(&self) -> Self {
        let mut lookup = self.silent();
        lookup.profiles = None;
        lookup
    }
}
