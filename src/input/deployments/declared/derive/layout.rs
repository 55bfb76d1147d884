//! The layered files of a project, in one revision or in several together.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
};

use crate::{
    input::{assembly::Files, layout::LoadRank},
    kafka::Role,
};

/// The fragments and the bases of one project in one revision.
#[derive(Debug)]
pub(crate) struct Layout {
    pub(crate) root: PathBuf,
    /// The files of the revision.
    pub(crate) revision: Files,
    pub(crate) layers: BTreeMap<PathBuf, LayerFile>,
    /// The files that written blocks match. They count for the names of services and environments, so that writing one
    /// block does not rename the clients of another.
    pub(crate) declared: Vec<PathBuf>,
}

/// A fragment or a base.
#[derive(Clone, Debug)]
pub(crate) struct LayerFile {
    /// The files that are loaded before it, in that order.
    pub(crate) bases: Vec<PathBuf>,
    pub(crate) rank: LoadRank,
    pub(crate) role: Option<Role>,
    pub(crate) loaded_last: LoadedLast,
}

/// Whether a file is the last one that some derived client loads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LoadedLast {
    Never,
    /// Only in an environment for which its client has no later file.
    Possibly,
    Always,
}

/// The layers of several revisions. A file has every base that it has in any of them.
pub(super) struct MergedLayers<'a>(pub(super) BTreeMap<&'a Path, LayerFile>);

impl<'a> MergedLayers<'a> {
    pub(super) fn of(layouts: &[&'a Layout]) -> Self {
        let mut merged = BTreeMap::<_, LayerFile>::new();
        for (path, file) in layouts.iter().flat_map(|layout| &layout.layers) {
            merged
                .entry(&**path)
                .and_modify(|known| known.bases.extend_from_slice(&file.bases))
                .or_insert_with(|| file.clone());
        }

        let ranks: BTreeMap<_, _> = merged.iter().map(|(path, file)| (*path, file.rank.clone())).collect();
        for file in merged.values_mut() {
            file.bases.sort_by(|a, b| (&ranks[&**a], a).cmp(&(&ranks[&**b], b)));
            file.bases.dedup();
        }
        Self(merged)
    }

    /// Returns the bases of a file, and then the file.
    pub(super) fn stack<'b>(&'b self, last: &'b Path) -> impl Iterator<Item = &'b Path> {
        self.0[last].bases.iter().map(PathBuf::as_path).chain([last])
    }
}
