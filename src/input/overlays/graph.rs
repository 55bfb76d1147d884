//! Links the kustomizations of a project. Unlike the search for inputs, this skips what it cannot follow.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::kustomization::{FILE_NAMES, Kustomization, Purpose, Reference, manifests_in};
use crate::{
    base::source::{FileSpan, Source, file_name, normalize_path},
    input::{assembly::Files, layout::directories},
};

/// A directory with a kustomization file.
pub(super) struct Overlay {
    pub(super) directory: PathBuf,
    pub(super) manifest: PathBuf,
    pub(super) contents: Kustomization,
    /// The references of the kustomization and of its builtin configurations, each with the file that contains it.
    pub(super) references: Vec<(Source, Reference)>,
    /// A step whose effect is not in the project.
    pub(super) unread_step: Option<FileSpan>,
}

impl Overlay {
    pub(super) fn at(directory: &Path, files: &Files) -> Option<Arc<Self>> {
        (*files.cached(directory, || Self::read(directory, files).map(Arc::new))).clone()
    }

    pub(super) fn all_below(root: &Path, files: &Files) -> Vec<Arc<Self>> {
        directories(root, files, |_| true).filter_map(|directory| Self::at(&directory, files)).collect()
    }

    fn read(directory: &Path, files: &Files) -> Option<Self> {
        let manifest = manifests_in(directory, &**files.file_system()).into_iter().next()?;
        let source = files.scan(&manifest).ok()?;
        let contents = Kustomization::read(source.bytes());
        let mut references: Vec<_> =
            contents.references.iter().map(|reference| (source.clone(), reference.clone())).collect();

        // Follow the builtin configurations, which may be files or whole kustomizations.
        let configurations =
            contents.references.iter().filter(|reference| reference.purpose == Purpose::Configuration);
        let mut pending: Vec<_> =
            configurations.filter_map(|reference| resolve(directory, reference)).collect();
        let mut seen = HashSet::new();
        let mut unread_step = contents.unread_step.map(|span| FileSpan { source, span });
        while let Some(path) = pending.pop() {
            let nested = manifests_in(&path, &**files.file_system()).pop();
            let Ok(source) = files.scan(nested.as_ref().unwrap_or(&path)) else { continue };
            if seen.len() >= MAX_LINKED || !seen.insert(path.clone()) {
                continue;
            }

            if nested.is_some() {
                pending.extend(
                    Kustomization::read(source.bytes())
                        .references
                        .iter()
                        .filter_map(|reference| resolve(&path, reference)),
                );
            } else {
                let read = Kustomization::read_configurations(source.bytes());
                unread_step =
                    unread_step.or(read.unread_step.map(|span| FileSpan { source: source.clone(), span }));
                references.extend(read.references.into_iter().map(|reference| (source.clone(), reference)));
            }
        }

        Some(Self { directory: directory.into(), manifest, contents, references, unread_step })
    }

    /// Returns the files and directories that the kustomization refers to, if `follows` accepts the reference's
    /// purpose.
    pub(super) fn paths(&self, follows: fn(Purpose) -> bool) -> impl Iterator<Item = PathBuf> {
        let references = self.references.iter().filter(move |(_, reference)| follows(reference.purpose));
        references.filter_map(|(_, reference)| resolve(&self.directory, reference))
    }

    pub(super) fn children(&self, follows: fn(Purpose) -> bool, files: &Files) -> Vec<Arc<Self>> {
        let directories = self.paths(follows).filter(|path| files.file_system().is_directory(path));
        directories.filter_map(|path| Self::at(&path, files)).collect()
    }

    /// Returns this kustomization, followed by those that it uses, directly or indirectly.
    pub(super) fn closure(self: &Arc<Self>, follows: fn(Purpose) -> bool, files: &Files) -> Vec<Arc<Self>> {
        let mut overlays = vec![Arc::clone(self)];
        let mut next = 0;
        let mut seen = HashSet::from([self.directory.clone()]);
        while next < overlays.len().min(MAX_LINKED) {
            let children = overlays[next].children(follows, files);
            overlays.extend(children.into_iter().filter(|child| seen.insert(child.directory.clone())));
            next += 1;
        }
        overlays
    }
}

/// Returns the project's files that `file` uses, directly or indirectly, if it is a kustomization.
pub(crate) fn files_used_by(file: &Path, files: &Files) -> Vec<PathBuf> {
    if !FILE_NAMES.contains(&file_name(file)) {
        return Vec::new();
    }
    let Some(directory) = file.parent() else { return Vec::new() };
    let overlay = Overlay::at(directory, files);
    let root = files.project().root(directory);
    let (Some(overlay), Some(root)) = (overlay, root) else { return Vec::new() };

    let used = overlay.closure(|_| true, files);
    let paths = used.iter().flat_map(|overlay| overlay.paths(|_| true).chain([overlay.manifest.clone()]));
    paths.filter(|path| path.starts_with(&root) && files.file_system().is_file(path)).collect()
}

/// The number of references to follow from one kustomization. Symbolic links can make them endless.
const MAX_LINKED: usize = 20_000;

pub(super) fn resolve(directory: &Path, reference: &Reference) -> Option<PathBuf> {
    Some(normalize_path(directory.join(reference.path.as_ref()?)))
}
