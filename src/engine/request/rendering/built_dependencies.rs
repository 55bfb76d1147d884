//! Shows what `helm dependency build` has downloaded in the snapshots of `--tracked` and `--diff-base`.
//!
//! Git usually ignores `charts/`, but a chart does not render without it.

use std::path::Path;

use crate::{
    base::vfs::{Disk, FileSystem},
    input::overlays::{declared_dependencies, downloads_for},
    workspace::git::{Snapshot, WorkTree},
};

const LOCK_FILES: [&str; 2] = ["Chart.lock", "requirements.lock"];

/// Makes the downloaded dependencies of charts visible in `snapshot`. This applies only to a chart whose declared
/// dependencies and lock file are the same in `snapshot` as on the disk.
pub(crate) fn reveal_downloads(work_tree: &WorkTree, snapshot: &mut Snapshot) {
    for manifest in work_tree.files_named("Chart.yaml") {
        let Some(chart) = manifest.parent() else { continue };
        let downloads = downloads_for(chart, snapshot, &Disk);
        if downloads.is_empty() {
            continue;
        }
        let has_same_lock = |name: &&str| {
            let lock = chart.join(name);
            let old = snapshot.read(&lock).ok();
            // A lock file that git ignores says nothing about the snapshot.
            (old.is_none() && work_tree.is_untracked(&lock)) || old == Disk.read(&lock).ok()
        };
        if LOCK_FILES.iter().all(has_same_lock)
            && declared_dependencies(chart, snapshot) == declared_dependencies(chart, &Disk)
        {
            for path in &downloads {
                snapshot.reveal_only(path);
            }
        }
    }
}

/// Whether `helm dependency build` may have written a file.
pub(crate) fn is_built(path: &Path, work_tree: &WorkTree) -> bool {
    let is_output = path
        .ancestors()
        .any(|above| above.ends_with("charts") && Disk.is_file(&above.with_file_name("Chart.yaml")));
    (is_output || is_lock(path)) && work_tree.is_untracked(path)
}

pub(crate) fn is_lock(path: &Path) -> bool {
    LOCK_FILES.iter().any(|name| path.ends_with(name))
}
