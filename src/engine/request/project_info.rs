//! Gives the assemblers access to flags, `ackward.toml` and build files.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::{Arc, PoisonError},
};

use super::{
    applied::{ReleaseOrigin, is_complete_for_requirements},
    files,
    lookup::Lookup,
    walk::with_tracked_files,
};
use crate::{
    analysis::txn_window::keys::PAUSE_KEYS,
    base::{
        sort::sorted_unique,
        source::{FileSpan, Source, Span, file_name},
    },
    engine::notices::NoNotices,
    input::{
        assembly::{ConfigServer, DeclaredService, EditorTexts, Files, FrameworkVersion, ProjectInfo},
        document::DeclaredReleases,
        layout::is_in_test_environment,
        overlays::varying_mention,
    },
    kafka::{KeyId, Role},
    workspace::build_files::Detector,
};

/// These methods ignore errors, which are reported when the file's settings are looked up.
impl ProjectInfo for Lookup {
    fn profiles(&self) -> Option<&[String]> {
        self.profiles.as_deref()
    }

    fn required_profiles(&self, file: &Path) -> Option<Vec<String>> {
        self.project(file.parent()?).ok()?.required_profiles(file)
    }

    fn frameworks(&self, file: &Path) -> Vec<FrameworkVersion> {
        self.query_build_files(file, Detector::frameworks).unwrap_or_default()
    }

    fn editor_texts(&self) -> Option<&EditorTexts> {
        self.editor_texts.as_deref()
    }

    fn reads_build_files(&self) -> bool {
        !self.isolated
    }

    fn release(&self, file: &Path) -> Option<DeclaredReleases> {
        let applied = self.settings_for(&files::named_input(file, &self.here), &mut NoNotices).ok()?;
        matches!(applied.client_from, ReleaseOrigin::Settings | ReleaseOrigin::BuildFiles).then(|| {
            DeclaredReleases { releases: applied.releases, because: applied.client_because.to_string() }
        })
    }

    fn root(&self, directory: &Path) -> Option<PathBuf> {
        let project = self.project(directory).ok()?;
        let candidates =
            [&project.top, &self.here].into_iter().chain(project.layers.first().map(|layer| &layer.folder));
        candidates
            .chain(self.roots.iter())
            .find(|root| root.parent().is_some() && directory.starts_with(root))
            .cloned()
    }

    fn varying_assignment(&self, variable: &str) -> Option<FileSpan> {
        let mut renders: Vec<_> = self.renders.files.values().map(|file| &file.render).collect();
        renders.dedup_by(|a, b| a.unit.manifest == b.unit.manifest);
        renders.iter().flat_map(|render| render.texts()).find_map(|(path, text)| {
            let span = Span::at(text.contains(variable).then(|| varying_mention(&text, variable))??);
            Some(FileSpan { source: Source::new(file_name(path), text.into_bytes()), span })
        })
    }

    fn is_requested(&self, directory: &Path) -> bool {
        self.roots.iter().any(|root| directory.starts_with(root))
    }

    fn has_tracked_files(&self, directory: &Path, files: &Files) -> bool {
        struct TrackedDirectories(HashSet<PathBuf>);
        let Some(top) = files.ancestors(directory).last() else { return false };
        let tracked = files.cached(top, || {
            let ((), paths) = with_tracked_files(top, &*self.file_system, || ());
            let paths = paths.unwrap_or_default();
            let directories: HashSet<&Path> =
                paths.iter().flat_map(|path| path.ancestors().skip(1)).collect();
            TrackedDirectories(directories.into_iter().map(Path::to_owned).collect())
        });
        tracked.0.contains(directory)
    }

    fn has_neighbours(&self) -> bool {
        true
    }

    fn modules(&self, directory: &Path, files: &Files) -> Vec<PathBuf> {
        crate::input::reader::project_modules(directory, files)
    }

    fn config_server(&self, file: &Path) -> Option<Arc<ConfigServer>> {
        self.project(file.parent()?).ok()?.config_server(file).cloned()
    }

    fn is_complete(&self, file: &Path) -> bool {
        // This does not use `settings_for`, which would search the build files for a release.
        let Some(Ok(project)) = file.parent().map(|directory| self.project(directory)) else { return false };
        is_complete_for_requirements(&self.overrides.apply_to(project.settings(file)), &project, file)
    }

    fn given_role(&self, file: &Path) -> Option<Role> {
        if let Some(role) = self.role_flag() {
            // The flag describes only the requested files. A run on standard input has no roots.
            return (self.roots.is_empty() || self.is_requested(file)).then_some(role);
        }

        let settings = self.project(file.parent()?).ok()?.settings(file);
        // A pipeline only selects some of the clients that a framework creates.
        if settings.has_role_from_pipeline() { None } else { settings.role.value }
    }

    fn declared_service(&self, file: &Path) -> Option<Arc<DeclaredService>> {
        self.project(file.parent()?).ok()?.service(file).cloned()
    }

    #[cfg(feature = "tree-sitter")]
    fn may_override(
        &self,
        default: &crate::input::assembly::WrittenDefault,
        directory: &Path,
        files: &Files,
    ) -> bool {
        crate::input::ownership::may_override(default, directory, files)
    }

    fn is_rendered(&self, file: &Path) -> bool {
        self.renders.replaced.contains(file)
    }

    fn rendered_from(&self, directory: &Path, reader: &Source) -> Vec<Source> {
        self.renders.rendered_from(directory, reader.name())
    }

    fn origin_of(&self, rendered: &Source) -> Option<PathBuf> {
        self.renders.files.get(rendered.name())?.origin.clone()
    }

    fn unrendered_files(&self) -> Option<Arc<dyn crate::base::vfs::FileSystem>> {
        Some(Arc::clone(&self.renders.files.values().next()?.render.file_system))
    }

    fn checked_keys(&self, file: &Path) -> Vec<&'static str> {
        let project = self.project(file.parent().unwrap_or(file));
        let mut keys = project.map_or_default(|project| project.checked_keys());

        if self.options().checks_timeout {
            keys.extend(PAUSE_KEYS.map(KeyId::name));
        }
        sorted_unique(keys)
    }

    fn is_excluded_or_test(&self, file: &Path) -> bool {
        let directory = file.parent().unwrap_or(file);
        self.is_run_by_test_task(file)
            || self.project(directory).is_ok_and(|project| {
                self.root(directory).is_some_and(|root| {
                    project.is_test_file(file, &root)
                        && !is_in_test_environment(file, &root, &*self.file_system)
                }) || project.exclusion(file).is_some()
            })
    }
}

impl Lookup {
    fn query_build_files<T>(
        &self,
        file: &Path,
        query: impl FnOnce(&mut Detector, &Path, &Path) -> T,
    ) -> Option<T> {
        if self.isolated {
            return None;
        }
        let directory = file.parent()?;
        let project = self.project(directory).ok()?;
        Some(query(
            &mut self.detector.lock().unwrap_or_else(PoisonError::into_inner),
            directory,
            &project.top,
        ))
    }

    /// Returns a copy that ignores `--profile` and `--exclude`.
    pub(crate) fn without_filters(&self) -> Self {
        let mut lookup = self.with_separate_notices();
        lookup.profiles = None;
        lookup.exclusions = ignore::gitignore::Gitignore::empty().into();
        lookup
    }
}
