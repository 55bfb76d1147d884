//! Finds the releases of other libraries than the Java client that build files name, even if no client uses them yet.

use std::{path::PathBuf, sync::Arc};

use super::{
    applied::{ReleaseOrigin, ReleaseSelection},
    logs,
    lookup::Lookup,
};
use crate::{
    input::{
        assembly::Files,
        client::{ClientLibrary, ReleaseSource},
    },
    workspace::build_files::bindings::release_of,
};

impl Lookup {
    /// Returns the releases that the build files give to the `directories`, whose paths are absolute.
    pub(crate) fn non_java_releases(&self, directories: &[PathBuf]) -> Vec<ReleaseSelection> {
        let files = Files::new(
            Arc::clone(&self.file_system),
            &self.here,
            Arc::new(self.with_separate_notices()),
            logs::parse,
        );

        let mut releases = Vec::new();
        for directory in directories {
            for selected in ClientLibrary::all().filter_map(|library| release_of(library, directory, &files))
            {
                if selected.source != ReleaseSource::Newer {
                    releases.push(ReleaseSelection {
                        releases: selected.release.releases,
                        because: selected.release.because.into(),
                        from: ReleaseOrigin::BuildFiles,
                    });
                }
            }
        }
        releases
    }
}
