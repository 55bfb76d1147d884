//! Links the kustomizations of a project. Unlike the search for inputs, this skips what it cannot follow.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::kustomization::{FILE_NAMES, Kustomization, Purpose, Reference, manifests_in};
use crate::{
    base::source::{Source, file_name, normalize_path},
    input::layout::directories,
    input::{assembly::Files, client::FileSpan},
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
            contents.references.iter().map(|one| (source.clone(), one.clone())).collect();
        let configurations = contents.references.iter().filter(|one| one.purpose == Purpose::Configuration);
        let mut pending: Vec<_> = configurations.filter_map(|one| resolve(directory, one)).collect();
        let mut seen = HashSet::new();
        let mut unread_step = contents.unread_step.map(|span| FileSpan { source, span });
        while let Some(path) = pending.pop() {
            let nested = manifests_in(&path, &**files.file_system()).pop();
            let source = files.scan(nested.as_ref().unwrap_or(&path)).ok();
            let Some(source) = source.filter(|_| seen.len() < MAX_LINKED && seen.insert(path.clone())) else {
                continue;
            };
            if nested.is_some() {
                pending.extend(
                    Kustomization::read(source.bytes())
                        .references
                        .iter()
                        .filter_map(|one| resolve(&path, one)),
                );
            } else {
                let read = Kustomization::read_configurations(source.bytes());
                unread_step =
                    unread_step.or(read.unread_step.map(|span| FileSpan { source: source.clone(), span }));
                references.extend(read.references.into_iter().map(|one| (source.clone(), one)));
            }
        }
        Some(Self { directory: directory.into(), manifest, contents, references, unread_step })
    }

    /// Returns the files and directories that the kustomization refers to, if `follows` accepts the reference's
    /// purpose.
    pub(super) fn paths(&self, follows: fn(Purpose) -> bool) -> impl Iterator<Item = PathBuf> {
        let references = self.references.iter().filter(move |(_, one)| follows(one.purpose));
        references.filter_map(|(_, one)| resolve(&self.directory, one))
    }

    pub(super) fn children(&self, follows: fn(Purpose) -> bool, files: &Files) -> Vec<Arc<Self>> {
        let directories = self.paths(follows).filter(|path| files.file_system().is_directory(path));
        directories.filter_map(|path| Self::at(&path, files)).collect()
    }

    /// Returns this kustomization, followed by those that it uses, directly or indirectly.
    pub(super) fn closure(self: &Arc<Self>, follows: fn(Purpose) -> bool, files: &Files) -> Vec<Arc<Self>> {
        let mut found = vec![Arc::clone(self)];
        let mut next = 0;
        let mut seen = HashSet::from([self.directory.clone()]);
        while next < found.len().min(MAX_LINKED) {
            let children = found[next].children(follows, files);
            found.extend(children.into_iter().filter(|child| seen.insert(child.directory.clone())));
            next += 1;
        }
        found
    }
}

/// Returns the project's files that `file` uses, directly or indirectly, if it is a kustomization.
pub(crate) fn files_used_by(file: &Path, files: &Files) -> Vec<PathBuf> {
    let directory = file.parent().filter(|_| FILE_NAMES.contains(&file_name(file)));
    let found =
        directory.and_then(|directory| Overlay::at(directory, files).zip(files.project().root(directory)));
    let Some((overlay, root)) = found else { return Vec::new() };
    let used = overlay.closure(|_| true, files);
    let paths = used.iter().flat_map(|one| one.paths(|_| true).chain([one.manifest.clone()]));
    paths.filter(|path| path.starts_with(&root) && files.file_system().is_file(path)).collect()
}

/// The number of references to follow from one kustomization. Symbolic links can make them endless.
const MAX_LINKED: usize = 20_000;

pub(super) fn resolve(directory: &Path, reference: &Reference) -> Option<PathBuf> {
    Some(normalize_path(directory.join(reference.path.as_ref()?)))
}
